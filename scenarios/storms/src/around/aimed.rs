//! The search around a scenario with controllers: single faults, then pairs, until the first one that breaks something.
//!
//! Each case starts the programs anew, so those that reach something new in a controller come first.
use reports::analysis::controllers::{ControllerDefect, ControllerLog, InterruptKind, Tick, TickEnd};
use reports::analysis::untested::{Untested, UntestedKind};
use sim_core::kernel::{SimTime, SortIndirect, SortedMap, SortedSet};

use super::base::Base;
use super::budget::Budget;
use super::case::{Case, Outcome};
use super::interrupts::RECOVERY_TICKS;
use super::search::{Found, Level, Report, Run};
use super::step::exact_seconds;
use super::tally::entry;

/// The number of cases that a search of controllers tries by default.
pub const CONTROLLER_RUNS: usize = 300;
/// So many cases run between two looks for a finding. It is fixed, so that no result depends on the number of threads.
const BATCH: usize = 8;

/// What a search has learned about its controllers, besides its findings.
#[derive(Clone, Debug, Default)]
pub struct ControllerReport {
    /// What they have done in the run that fails, or else in the run without faults.
    pub logs: Vec<ControllerLog>,
    /// The case in which one could not be tested, and why. The search has ended there.
    pub defect: Option<(Case, ControllerDefect)>,
    /// What the search has not tested.
    pub untested: Vec<Untested>,
    /// True if they update objects, but no command of the scenario comes while they run, so that no other update can be lost.
    pub lacks_rival: bool,
    /// The cases that were not judged, because the managers have recovered too late.
    pub recovered_late: usize,
    /// The number of cases that were not judged, because a fault has made a docker command of the timeline fail.
    pub lost_command: usize,
}

/// A case, and what it reaches: the requests of a tick so far, with the fault that follows.
type Candidate = (String, Case);

struct Search<'a> {
    base: &'a Base,
    run: Run<'a>,
    budget: Budget,
    reference: Outcome,
    /// The properties that hold without a fault.
    unbroken: Vec<usize>,
    /// The properties that any case could have broken.
    judged: SortedSet<usize>,
    /// How many candidates have reached each place.
    visits: SortedMap<String, usize>,
    report: Report,
    controllers: ControllerReport,
}

/// Tries cases against so many `properties`. `reference` is the outcome of the case without faults.
pub fn search_controllers(
    base: &Base,
    reference: Outcome,
    properties: usize,
    budget: Budget,
    run: Run<'_>,
) -> Report {
    let first_tick = base.controllers().iter().map(|controller| controller.from).min().unwrap_or_default();
    let mut requests =
        reference.controllers.logs.iter().flat_map(|log| &log.ticks).flat_map(|tick| &tick.requests);
    let has_update = requests.any(|request| request.summary.rival_change.is_some());
    let mut search = Search {
        base,
        run,
        budget,
        unbroken: (0..properties).filter(|property| !reference.broken.contains(property)).collect(),
        judged: SortedSet::new(),
        visits: SortedMap::new(),
        report: Report { broken_anyway: reference.broken.clone(), ..Report::default() },
        controllers: ControllerReport {
            logs: reference.controllers.logs.clone(),
            defect: defect_of(&reference),
            untested: Vec::new(),
            lacks_rival: has_update && base.command_times().all(|time| time <= first_tick),
            recovered_late: 0,
            lost_command: 0,
        },
        reference,
    };
    // A controller that fails without any fault has to be repaired first.
    if search.controllers.defect.is_none() && search.report.broken_anyway.is_empty() {
        search.try_levels(budget.runs);
    }
    if search.controllers.defect.is_none() {
        search.repeat_decisive_run();
    }
    let needed = search.report.levels.iter().map(|level| level.all.unwrap_or(level.tried)).sum::<usize>();
    Report { controllers: Some(search.controllers), to_repeat: budget.to_repeat(2 * needed), ..search.report }
}

impl Search<'_> {
    fn try_levels(&mut self, runs: usize) {
        let reference = self.reference.clone();
        let mut singles = self.interrupted(&reference);
        singles.extend(self.before_ticks());
        let singles = self.ordered(singles);
        // Pairs get a quarter of the runs at least.
        let has_pairs = self.base.bounds.steps > 1;
        let passed = self.try_level(singles, if has_pairs { (runs * 3).div_ceil(4) } else { runs });
        self.report.moments = passed
            .iter()
            .map(|outcome| SimTime::from_secs(outcome.case.begin().as_nanos() / 1_000_000_000))
            .collect();
        if has_pairs && !self.is_over() && !self.budget.is_out_of_time() {
            let pairs = passed.iter().flat_map(|single| self.interrupted(single)).collect();
            let pairs = self.ordered(pairs);
            self.try_level(pairs, runs - passed.len());
        }
        if !self.is_over() {
            self.list_untested();
        }
    }

    fn is_over(&self) -> bool {
        !self.report.found.is_empty() || self.controllers.defect.is_some()
    }

    /// The cases that add an interrupt to a run, after its own faults have begun.
    fn interrupted(&self, parent: &Outcome) -> Vec<Candidate> {
        let mut candidates = Vec::new();
        if !self.base.bounds.interrupts {
            return candidates;
        }
        let earliest = match parent.case.step_count() {
            0 => SimTime::ZERO,
            _ if self.base.bounds.at_once == 1 => parent.case.end(),
            _ => parent.case.begin(),
        };
        for log in &parent.controllers.logs {
            for tick in &log.ticks {
                for (index, request) in tick.requests.iter().enumerate() {
                    if request.at < earliest || request.interrupt.is_some() {
                        continue;
                    }
                    let path = path_of(log, tick, index + 1);
                    for interrupt in self.base.interrupts(log, tick, index) {
                        let place = format!("{path} {}", interrupt.interruption.kind.word());
                        candidates.push((place, parent.case.with_interrupt(interrupt)));
                    }
                }
            }
        }
        candidates
    }

    /// The cases with a fault of a host or a task shortly before a tick.
    fn before_ticks(&self) -> Vec<Candidate> {
        let mut candidates = Vec::new();
        let mut seen = SortedSet::new();
        for log in &self.reference.controllers.logs {
            for tick in log.ticks.iter().filter(|tick| seen.insert(tick.at)) {
                let path = path_of(log, tick, tick.requests.len());
                for step in self.base.steps_before(tick) {
                    let lead = tick.at.since(step.time());
                    candidates.push((format!("{path} {lead} {}", step.description()), Case::of(vec![step])));
                }
            }
        }
        candidates
    }

    /// The cases that can break anything. Each place is reached once before any is reached twice.
    fn ordered(&mut self, candidates: Vec<Candidate>) -> Vec<Case> {
        let mut ranked = Vec::new();
        for (place, case) in candidates {
            if self.unbroken.iter().any(|property| self.base.can_judge(&case, &[], *property)) {
                let visits = self.visits.entry(place).or_default();
                ranked.push(((*visits, ranked.len()), case));
                *visits += 1;
            }
        }
        ranked.sort_indirect_by_key(|(rank, _)| *rank);
        ranked.into_iter().map(|(_, case)| case).collect()
    }

    /// Runs at most `share` of some cases, until one fails. Returns the outcomes of all that it has run.
    fn try_level(&mut self, cases: Vec<Case>, share: usize) -> Vec<Outcome> {
        let mut outcomes = Vec::new();
        for batch in cases[..share.min(cases.len())].chunks(BATCH) {
            let first = outcomes.len();
            for mut outcome in (self.run)(batch.to_vec()) {
                self.report.tally.add(std::mem::take(&mut outcome.exercise));
                let judged: Vec<usize> = self
                    .unbroken
                    .iter()
                    .copied()
                    .filter(|property| self.counts(&outcome, *property))
                    .collect();
                if self.has_lost_command(&outcome) {
                    self.controllers.lost_command += 1;
                } else if judged.is_empty() {
                    self.controllers.recovered_late += 1;
                }
                self.judged.extend(judged);
                outcomes.push(outcome);
            }
            self.controllers.defect = outcomes[first..].iter().find_map(defect_of);
            if let Some(failed) = outcomes[first..].iter().find(|outcome| !self.broken_by(outcome).is_empty())
            {
                self.add_finding(failed.clone());
            }
            if self.is_over() || self.budget.is_out_of_time() {
                break;
            }
        }
        if !outcomes.is_empty() {
            let is_known = self.report.levels.iter().all(|level| level.all == Some(level.tried));
            self.report.levels.push(Level { tried: outcomes.len(), all: is_known.then_some(cases.len()) });
        }
        outcomes
    }

    /// True if a fault of the cluster has defeated a command of the scenario, which is no failure of a controller.
    fn has_lost_command(&self, outcome: &Outcome) -> bool {
        outcome.controllers.own_commands < self.reference.controllers.own_commands
            && outcome.case.hits_cluster()
    }

    /// True if a property is judged in a run.
    fn counts(&self, outcome: &Outcome, property: usize) -> bool {
        !self.has_lost_command(outcome)
            && self.base.can_judge(&outcome.case, &outcome.controllers.elections, property)
    }

    /// The properties whose failure in a run counts.
    fn broken_by(&self, outcome: &Outcome) -> Vec<usize> {
        if defect_of(outcome).is_some() {
            return Vec::new();
        }
        outcome.broken.iter().copied().filter(|property| self.counts(outcome, *property)).collect()
    }

    /// Leaves out the faults that a failure does not need.
    fn add_finding(&mut self, mut failed: Outcome) {
        let property = self.broken_by(&failed)[0];
        if failed.case.step_count() > 1 {
            let singles = (self.run)(failed.case.single_faults());
            failed = singles
                .into_iter()
                .find(|single| self.broken_by(single).contains(&property))
                .unwrap_or(failed);
        }
        // The words of a request can differ from run to run, as with a time in a name. Then only its number finds it.
        let mut named = failed.case.clone();
        named.interrupts.iter_mut().for_each(|interrupt| interrupt.is_named = true);
        if named != failed.case {
            let again = (self.run)(vec![named]).into_iter().find(|again| again.broken == failed.broken);
            failed = again.unwrap_or(failed);
        }
        let broken = self.broken_by(&failed);
        self.controllers.logs = failed.controllers.logs.clone();
        self.report.found.push(Found { case: failed.case.clone(), broken, alike: 0, window: None });
        self.reference = failed;
    }

    /// Runs the finding again, or else the case without faults, and lists the controllers that do not repeat themselves.
    fn repeat_decisive_run(&mut self) {
        let first = &self.reference;
        let Some(second) = (self.run)(vec![first.case.clone()]).pop() else { return };
        let pairs = first.controllers.logs.iter().zip(&second.controllers.logs);
        let earliest = pairs.filter_map(|(log, other)| Some((log.first_difference(other)?, &log.name))).min();
        let (name, what) = match earliest {
            Some((time, name)) => (name, format!("from its tick at {} on", exact_seconds(time))),
            None if first.controllers.trace_hash == second.controllers.trace_hash => return,
            None => (&first.controllers.logs[0].name, "in what their requests contain".to_owned()),
        };
        let verdict = if first.broken == second.broken { "" } else { ", and their verdicts differ" };
        let problem = format!("{name} does not repeat itself: two runs of one case differ {what}{verdict}");
        let fix = "Keep the real clock, random numbers, parallel requests and files outside TMPDIR out of its decisions.";
        self.controllers.untested.push(entry(UntestedKind::Controller, name, &problem, fix));
    }

    fn list_untested(&mut self) {
        let base = self.base;
        let untested = &mut self.controllers.untested;
        untested.extend(base.untested.iter().cloned());
        for log in self.reference.controllers.logs.iter().filter(|log| !log.has_written()) {
            let problem = format!("{} changed nothing in the run without faults", log.name);
            untested.push(entry(
                UntestedKind::Controller,
                &log.name,
                &problem,
                "Give it something to do in the scenario.",
            ));
        }
        let expectations =
            base.scenario.expectations.iter().enumerate().filter(|_| base.keeps_expectations());
        for (_, expectation) in expectations.filter(|(index, _)| !self.judged.contains(index)) {
            let problem = "this expectation is due before the controllers could recover from any fault";
            let fix = format!("Expect it {RECOVERY_TICKS} ticks later, or leave it to `swarm-sim test`.");
            let mut gap = entry(UntestedKind::Expectation, "", problem, &fix);
            (gap.file, gap.line) = (expectation.at.file.clone(), expectation.at.line);
            untested.push(gap);
        }
        for log in self.reference.controllers.logs.iter().filter(|_| base.bounds.interrupts) {
            let is_unreached = |tick: &&Tick| {
                let last_write = tick.requests.iter().rposition(|request| request.summary.is_write);
                last_write.is_some_and(|index| {
                    !self.visits.contains_key(&format!(
                        "{} {}",
                        path_of(log, tick, index + 1),
                        InterruptKind::Kill.word()
                    ))
                })
            };
            // A controller that never comes to rest has something new in each tick, also in its last ones.
            let is_at_rest = log
                .ticks
                .last()
                .is_some_and(|tick| tick.requests.iter().all(|request| !request.summary.is_write));
            if let Some(tick) = log.ticks.iter().find(is_unreached).filter(|_| is_at_rest) {
                let problem =
                    format!("no fault was aimed at the writes of {} at {}", log.name, exact_seconds(tick.at));
                let fix = format!(
                    "Let the expectations come {RECOVERY_TICKS} ticks after that one, so that it can recover."
                );
                untested.push(entry(UntestedKind::Controller, &log.name, &problem, &fix));
            }
        }
    }
}

/// What a controller has asked and heard in the first requests of a tick, as a key. Ticks with equal keys take the same way through
/// its code, as far as anyone can see.
fn path_of(log: &ControllerLog, tick: &Tick, requests: usize) -> String {
    let mut path = format!("{} {}", log.name, tick.requests.len());
    for request in &tick.requests[..requests] {
        path += &format!(" {} {:?}", request.summary.words, std::mem::discriminant(&request.result));
    }
    if let TickEnd::Exited { code, .. } = tick.end {
        path += &format!(" {code}");
    }
    path
}

fn defect_of(outcome: &Outcome) -> Option<(Case, ControllerDefect)> {
    let defect = outcome.controllers.logs.iter().find_map(|log| log.defect.clone())?;
    Some((outcome.case.clone(), defect))
}
