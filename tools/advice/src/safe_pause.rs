//! The shortest pause with which a round of maintenance does no harm by its pace.
//!
//! A run with the longest pause shows which harm is due to the pace, and how much of it remains anyway. A pause is *safe* if none of its
//! runs has more of that harm.
use reports::analysis::fix::{FixAction, FixStep};
use reports::analysis::remedy::{Figure, Goal, HarmMeasure, TriedFix};
use reports::wording::time::time_as_written;
use scenarios::Scenario;
use scenarios::longer_pause::with_pause;
use scenarios::maintenance::{Pause, rounds};
use scenarios::source_map::SourceMap;
use sim_core::kernel::{SimDuration, SimTime};

use crate::experiments::{Runner, SEEDS_MAX};
use crate::fix::key_of;
use crate::harm::RunHarm;
use crate::judge::noise;
use crate::trial::TrialRun;

/// The pauses that are tried, in seconds.
const PAUSES: [u64; 12] = [5, 10, 15, 20, 30, 40, 50, 60, 90, 120, 180, 300];

/// A kind of harm that a long pause reduces, and the most of it that is not due to the pace.
struct Allowance {
    measure: HarmMeasure,
    services: Vec<String>,
    most: u64,
}

/// The runs that try pauses for the rounds of a scenario.
pub(crate) struct PauseSearch<'a> {
    pub(crate) scenario: &'a Scenario,
    /// The harm of its first run.
    pub(crate) first: &'a RunHarm,
    pub(crate) work: u64,
    pub(crate) runner: Runner<'a>,
    pub(crate) runs_left: usize,
}

impl PauseSearch<'_> {
    /// The safe pause of each round, as a fix for each finding against which it helps.
    pub(crate) fn fixes(&mut self, goals: &[Goal]) -> Vec<TriedFix> {
        let mut fixes = Vec::new();
        for (index, (round, played)) in rounds(&self.scenario.setup).enumerate() {
            let Some(end) = played.ended.filter(|_| round.hosts.len() > 1) else { continue };
            let overlaps = |goal: &&Goal| goal.period.start <= end && goal.period.end >= round.at;
            let goals: Vec<&Goal> = goals.iter().filter(overlaps).collect();
            if !goals.is_empty() {
                fixes.extend(self.of_round(index, round.pause, &goals).unwrap_or_default());
            }
        }
        fixes
    }

    fn of_round(&mut self, round: usize, written: Pause, goals: &[&Goal]) -> Option<Vec<TriedFix>> {
        let is_longer = |pause: &SimDuration| !matches!(written, Pause::Fixed(written) if *pause <= written);
        let pauses: Vec<SimDuration> =
            PAUSES.map(SimDuration::from_secs).into_iter().filter(is_longer).collect();
        let patient = self.run(round, *pauses.last()?, 0..=0)?.pop()?;
        let allowances = self.allowances(goals, &patient);
        if allowances.is_empty() {
            return None;
        }

        // Some pauses are safe with the first seed only, so the budget has to last for several attempts.
        let seeds = (self.runs_left.saturating_sub(pauses.len()) / 3).clamp(1, SEEDS_MAX) as u64;
        for pause in pauses {
            let mut runs = self.run(round, pause, 0..=0)?;
            if self.is_safe(&runs[0], round, &allowances) {
                runs.extend(self.run(round, pause, 1..=seeds)?);
                if runs.iter().all(|run| self.is_safe(run, round, &allowances)) {
                    return self.describe(round, pause, &runs, goals, &allowances);
                }
            }
        }
        None
    }

    /// The aims of which the run with the longest pause has clearly less than the first run.
    fn allowances(&self, goals: &[&Goal], patient: &RunHarm) -> Vec<Allowance> {
        use HarmMeasure::{Downtime, Expectation, NoQuorum, Requests, Unrecovered};
        let mut allowances = Vec::new();
        for aim in goals.iter().flat_map(|goal| &goal.aims) {
            let [before, remaining] = [self.first, patient].map(|run| run.total(aim.measure, &aim.services));
            // Any drain can cut off a few requests. An outage that a long pause prevents is never chance.
            let is_exact = remaining == 0 && aim.measure != Requests;
            let most = if is_exact { 0 } else { remaining + noise(aim.measure, remaining) };
            if before > most
                && matches!(aim.measure, Unrecovered | NoQuorum | Downtime | Requests | Expectation(_))
            {
                allowances.push(Allowance { measure: aim.measure, services: aim.services.clone(), most });
            }
        }
        allowances
    }

    fn is_safe(&self, run: &RunHarm, round: usize, allowances: &[Allowance]) -> bool {
        let is_new_lasting_harm = |(measure, service): &(HarmMeasure, String)| {
            *measure == HarmMeasure::Unrecovered
                && self.first.total(*measure, std::slice::from_ref(service)) == 0
        };
        run.round_lengths[round].is_some()
            && !run.harms_more_data_than(self.first)
            && !run.kinds().any(is_new_lasting_harm)
            && allowances.iter().all(|allowed| run.total(allowed.measure, &allowed.services) <= allowed.most)
    }

    /// The harm with a pause, for each of these seeds. None if the runs cannot be afforded.
    fn run(
        &mut self,
        round: usize,
        pause: SimDuration,
        seeds: std::ops::RangeInclusive<u64>,
    ) -> Option<Vec<RunHarm>> {
        let scenario = &with_pause(self.scenario, round, pause)?;
        self.runs_left = self.runs_left.checked_sub(seeds.clone().count())?;

        let lengthening =
            scenario.setup.until.as_nanos().div_ceil(self.scenario.setup.until.as_nanos().max(1));
        let (with, first_work) = (describe_pause(pause), self.work * lengthening);
        let runs = seeds.map(|seed_number| TrialRun { with: Some(&with), scenario, seed_number, first_work });
        (self.runner)(runs.collect()).into_iter().collect()
    }

    fn describe(
        &self,
        round: usize,
        pause: SimDuration,
        runs: &[RunHarm],
        goals: &[&Goal],
        allowances: &[Allowance],
    ) -> Option<Vec<TriedFix>> {
        let takes = runs.iter().filter_map(|run| run.round_lengths[round]).max()?;
        let table = SourceMap::of(self.scenario).round(round);
        let edit = table.map(|table| key_of(table, "pause", &time_as_written(SimTime::ZERO + pause)));
        let step = FixStep {
            action: FixAction::Pause { pause, takes, seeds: runs.len() },
            edits: Vec::from_iter(edit),
        };

        let mut fixes: Vec<TriedFix> = Vec::new();
        for goal in goals {
            let mut figures = Vec::new();
            for aim in &goal.aims {
                if allowances
                    .iter()
                    .any(|allowed| (allowed.measure, &allowed.services) == (aim.measure, &aim.services))
                {
                    let with_failures =
                        (aim.measure == HarmMeasure::Requests).then_some(HarmMeasure::FailedRequests);
                    let measures = [aim.measure].into_iter().chain(with_failures);
                    figures.extend(measures.map(|measure| self.figure(measure, &aim.services, runs)));
                }
            }

            if let Some(known) = fixes.iter_mut().find(|fix| fix.finding == goal.finding) {
                figures.retain(|figure| !known.figures.contains(figure));
                known.figures.extend(figures);
            } else if !figures.is_empty() {
                fixes.push(TriedFix {
                    finding: goal.finding,
                    service: String::new(),
                    with: describe_pause(pause),
                    steps: vec![step.clone()],
                    figures,
                    drawbacks: Vec::new(),
                    caveat: Some("caveat-longer-round"),
                    other_seeds: runs.len() - 1,
                    is_for_clients: false,
                    resolves: true,
                    is_prevention: true,
                    replaces: Vec::new(),
                });
            }
        }
        Some(fixes)
    }

    fn figure(&self, measure: HarmMeasure, services: &[String], runs: &[RunHarm]) -> Figure {
        let total = |run: &RunHarm| run.total(measure, services);
        let (before, after, worst) =
            (total(self.first), total(&runs[0]), runs.iter().map(total).max().unwrap_or(0));
        Figure { measure, services: services.to_vec(), before, after, worst, has_other_harm: false }
    }
}

fn describe_pause(pause: SimDuration) -> String {
    format!("a pause of {} s after each host", pause.as_secs())
}
