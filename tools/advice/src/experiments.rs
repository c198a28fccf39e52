//! The search of `run` for fixes: it tries the candidates with the seed of the run, and confirms the best with further seeds.
use std::cell::RefCell;

use reports::analysis::fix::EditKind;
use reports::analysis::impact::Impact;
use reports::analysis::remedy::{Goal, HarmMeasure, TriedFix};
use scenarios::runner::further::Purpose;
use sim_core::kernel::{SimDuration, SortedMap};

use crate::candidates::Candidates;
use crate::harm::RunHarm;
use crate::judge::{Effect, RunPair, figures, holds_with_seeds};
use crate::rules::RULES;
use crate::search::{Experiment, Subject, search};
use crate::trial::{Relevance, Step, Trial, TrialRun};

/// The most further seeds with which a fix is confirmed.
pub(crate) const SEEDS_MAX: usize = 7;
/// One in so many runs of the budget is kept for further seeds.
const RESERVED_ONE_IN: usize = 3;
/// The most changes that are confirmed for one goal before it is given up.
const ATTEMPTS_MAX: usize = 4;

/// Makes runs, in parallel and with progress if it can. It calls [`TrialRun::run`] for each, and keeps their order.
pub type Runner<'a> = &'a mut dyn FnMut(Vec<TrialRun<'_>>) -> Vec<Option<RunHarm>>;

/// The changes among which the best is looked for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Cluster,
    /// Those of the cluster that the table of repairs has for a recorded obstacle.
    Repair,
    Clients,
}

/// A trial, and its harm with the seed of the run and with further seeds.
struct Tried {
    trial: Trial,
    runs: Vec<RunHarm>,
}

pub(crate) struct Experiments<'a> {
    candidates: &'a Candidates<'a>,
    runner: Runner<'a>,
    work: u64,
    runs_left: usize,
    /// The harm of the unchanged scenario, with the seed of the run and with further seeds.
    unchanged: Vec<RunHarm>,
    tried: Vec<Tried>,
    /// The steps of each change that was proposed, by its description. Rules give equal changes for several services or setbacks.
    proposed: RefCell<SortedMap<String, Vec<Step>>>,
}

impl<'a> Experiments<'a> {
    /// `first` is the harm of the first run, which took so much `work`.
    pub(crate) fn new(
        candidates: &'a Candidates<'a>,
        runner: Runner<'a>,
        first: RunHarm,
        work: u64,
        runs_left: usize,
    ) -> Self {
        Experiments {
            candidates,
            runner,
            work,
            runs_left,
            unchanged: vec![first],
            tried: Vec::new(),
            proposed: RefCell::default(),
        }
    }

    /// For each goal, the best change of the cluster and the best of the clients, as far as any helps.
    pub(crate) fn fixes(mut self, goals: &[Goal]) -> Vec<TriedFix> {
        self.try_candidates();

        // The unchanged scenario needs the further seeds too.
        let helped = goals
            .iter()
            .filter(|goal| self.tried.iter().any(|tried| self.effect(goal, tried).is_some()))
            .count();
        let seeds = (self.runs_left / (2 * helped + 1)).clamp(1, SEEDS_MAX).min(self.runs_left / 2);

        let mut fixes: Vec<TriedFix> = Vec::new();
        for goal in goals {
            let of_cluster = self.best(goal, Kind::Cluster, seeds);

            // Another replica can hide a restart delay, say. The user also learns how to remove the recorded cause itself.
            let is_repair = |fix: &TriedFix| {
                self.tried.iter().any(|tried| tried.trial.with == fix.with && tried.trial.repairs_obstacle())
            };
            let of_cause = if of_cluster.as_ref().is_some_and(is_repair) {
                None
            } else {
                self.best(goal, Kind::Repair, seeds)
            };
            let least_harmed = of_cluster.as_ref().and_then(harmed_requests);

            // Clients often cannot be changed, so that has to save clearly more.
            let of_clients =
                if least_harmed == Some(0) { None } else { self.best(goal, Kind::Clients, seeds) };
            let of_clients = of_clients.filter(|fix| {
                least_harmed.is_none_or(|least| harmed_requests(fix).is_some_and(|own| own * 2 < least))
            });

            for fix in [of_cause, of_cluster, of_clients].into_iter().flatten() {
                if !fixes.iter().any(|known| (known.finding, &known.with) == (fix.finding, &fix.with)) {
                    fixes.push(fix);
                }
            }
        }

        // The services of one finding can each get a part of the same fix.
        let is_part = |part: &TriedFix, whole: &TriedFix| {
            part.finding == whole.finding
                && part.steps.len() < whole.steps.len()
                && part.steps.iter().all(|step| whole.steps.contains(step))
        };
        fixes.iter().filter(|fix| !fixes.iter().any(|other| is_part(fix, other))).cloned().collect()
    }

    /// Tries each candidate alone, and then those of the cluster in combinations. Changes of clients are never combined.
    fn try_candidates(&mut self) {
        let owners: Vec<(&str, bool)> =
            self.candidates.services().flat_map(|service| [(service, false), (service, true)]).collect();
        let subject = |(service, is_for_clients): &(&str, bool)| {
            Subject::new(impact(&self.unchanged[0], service), !is_for_clients)
        };
        let mut subjects: Vec<Subject<Self>> = owners.iter().map(subject).collect();

        let mut round = Vec::new();
        for steps in self.candidates.steps() {
            let owner = (steps[0].service.as_str(), RULES[steps[0].rule].is_for_clients);
            round.extend(owners.iter().position(|known| *known == owner).map(|index| (index, steps)));
        }
        search(self, &mut subjects, vec![round]);
    }

    /// What a trial has achieved for a goal. None if it is about another service.
    fn effect(&self, goal: &Goal, tried: &Tried) -> Option<Effect> {
        let is_related = tried.trial.service == goal.service || tried.trial.is_of_cluster();
        let runs = RunPair { before: &self.unchanged[0], after: is_related.then_some(&tried.runs[0])? };
        match tried.trial.only_for_requests() {
            None => Effect::of(goal, runs, |_| true),
            Some(Relevance::None) if !is_about_availability(goal.aims[0].measure) => None,
            Some(_) => Effect::of(goal, runs, is_about_availability),
        }
    }

    /// The simplest of the changes that help the most, if it also helps with further seeds.
    fn best(&mut self, goal: &Goal, kind: Kind, seeds: usize) -> Option<TriedFix> {
        let is_for_clients = kind == Kind::Clients;
        let mut helping = Vec::new();
        for (index, tried) in self.tried.iter().enumerate() {
            let is_for_whom = tried.trial.rules().any(|rule| rule.is_for_clients) == is_for_clients;
            if is_for_whom && (kind != Kind::Repair || tried.trial.repairs_obstacle()) {
                helping.extend(self.effect(goal, tried).map(|effect| (index, effect)));
            }
        }

        for _ in 0..ATTEMPTS_MAX {
            let (_, most) = helping.iter().min_by_key(|(_, effect)| (effect.helped, effect.remaining()))?;
            let close = (0..helping.len()).filter(|rank| helping[*rank].1.is_close_to(most, goal));
            let price = |rank: &usize| {
                (helping[*rank].1.drawbacks.len(), self.tried[helping[*rank].0].trial.weight())
            };
            let (index, effect) = helping.remove(close.min_by_key(price)?);

            if self.add_seeds(index, seeds) && self.is_confirmed(goal, &effect, &self.tried[index]) {
                return Some(self.fix(goal, effect, &self.tried[index], is_for_clients));
            }
        }
        None
    }

    /// Runs a trial and the unchanged scenario with further seeds, unless that was done. False if they cannot be afforded or compared.
    fn add_seeds(&mut self, index: usize, seeds: usize) -> bool {
        let run = |with, scenario, seed_number: usize| TrialRun {
            with,
            scenario,
            seed_number: seed_number as u64,
            first_work: self.work,
        };
        let Tried { trial, runs: known } = &self.tried[index];
        let mut runs: Vec<_> = (self.unchanged.len()..=seeds)
            .map(|number| run(None, self.candidates.scenario, number))
            .collect();
        let unchanged_count = runs.len();
        runs.extend((known.len()..=seeds).map(|number| run(Some(&trial.with), &trial.scenario, number)));

        let Some(runs_left) = self.runs_left.checked_sub(runs.len()) else { return false };
        self.runs_left = runs_left;
        let Some(mut harms) = (self.runner)(runs).into_iter().collect::<Option<Vec<RunHarm>>>() else {
            return false;
        };
        self.tried[index].runs.extend(harms.split_off(unchanged_count));
        self.unchanged.extend(harms);
        true
    }

    fn pairs<'s>(&'s self, tried: &'s Tried) -> Vec<RunPair<'s>> {
        self.unchanged.iter().zip(&tried.runs).map(|(before, after)| RunPair { before, after }).collect()
    }

    fn is_confirmed(&self, goal: &Goal, effect: &Effect, tried: &Tried) -> bool {
        // A change that moves tasks has shown nothing against a fault that has never hit them since.
        let is_struck = |run: &RunHarm| run.struck.contains(&goal.service);
        let has_evaded = tried.trial.rules().any(|rule| rule.moves_tasks())
            && is_struck(&self.unchanged[0])
            && !tried.runs.iter().any(is_struck);
        !has_evaded && holds_with_seeds(goal, effect, &self.pairs(tried))
    }

    fn fix(&self, goal: &Goal, effect: Effect, tried: &Tried, is_for_clients: bool) -> TriedFix {
        let Tried { trial, runs } = tried;
        let mut edits = trial.fix.iter().flat_map(|step| &step.edits);
        let adds_command = edits.any(|edit| edit.kind == EditKind::Item && edit.place.is_none());

        // A drawback that is an aim too has its figure already.
        let figures = figures(goal, &self.pairs(tried));
        let mut drawbacks = effect.drawbacks;
        drawbacks.retain(|drawback| {
            !figures
                .iter()
                .any(|known| (known.measure, &known.services) == (drawback.measure, &drawback.services))
        });

        TriedFix {
            finding: goal.finding,
            service: if trial.is_of_cluster() { String::new() } else { trial.service.clone() },
            with: trial.with.clone(),
            steps: trial.fix.clone(),
            figures,
            drawbacks,
            caveat: trial.rules().find_map(|rule| rule.caveat),
            other_seeds: runs.len() - 1,
            is_for_clients,
            resolves: goal.aims[..effect.helped].iter().all(|aim| aim.measure >= HarmMeasure::Downtime),
            replaces: self.candidates.repairs_replaced_by(trial),
            is_prevention: !adds_command || trial.rules().any(|rule| rule.is_precaution),
        }
    }
}

impl Experiment for Experiments<'_> {
    type Step = Step;
    type Remedy = Trial;
    type Harm = u64;
    const SHARES_TRIALS: bool = false;

    fn work(&self) -> u64 {
        self.work
    }

    fn spent(&self) -> usize {
        Purpose::Advice.runs(self.work) - self.runs_left + self.runs_left / RESERVED_ONE_IN
    }

    fn remedy(&self, _: usize, steps: &[Step]) -> Option<Trial> {
        // Steps that have done next to nothing are not worth a further one.
        let (_, earlier) = steps.split_last()?;
        if let Some(tried) = self.tried.iter().find(|tried| tried.trial.steps == earlier) {
            let [before, after] =
                [&self.unchanged[0], &tried.runs[0]].map(|run| impact(run, &tried.trial.service));
            let is_less = |after: u64, before: u64| after < before - before / 10;
            let has_effect = after.kind < before.kind
                || is_less(after.outage.as_nanos(), before.outage.as_nanos())
                || is_less(after.failed_requests, before.failed_requests);
            if !has_effect {
                return None;
            }
        }

        let trial = self.candidates.trial(steps)?;
        let is_new =
            *self.proposed.borrow_mut().entry(trial.with.clone()).or_insert_with(|| steps.to_vec()) == steps;
        is_new.then_some(trial)
    }

    fn optional_steps(&self, trial: &Trial) -> Vec<Step> {
        trial.steps.iter().rev().cloned().collect()
    }

    fn measure(&mut self, trials: &[Trial], _: &[&Trial]) -> Vec<Option<Impact<u64>>> {
        let runs = trials.iter().map(|trial| TrialRun {
            with: Some(&trial.with),
            scenario: &trial.scenario,
            seed_number: 0,
            first_work: self.work,
        });
        let harms = (self.runner)(runs.collect());
        self.runs_left -= trials.len();

        let mut impacts = Vec::new();
        for (trial, harm) in trials.iter().zip(harms) {
            let harm = harm.filter(|harm| !harm.harms_more_data_than(&self.unchanged[0]));
            impacts.push(harm.as_ref().map(|harm| impact(harm, &trial.service)));
            self.tried.extend(harm.map(|harm| Tried { trial: trial.clone(), runs: vec![harm] }));
        }
        impacts
    }
}

/// What combinations of changes for a service reduce: the services that stay broken, its outage, and the harmed requests of all users.
fn impact(run: &RunHarm, service: &str) -> Impact<u64> {
    let of_all = |wanted: HarmMeasure| -> u64 {
        let harmed = run.kinds().filter(|(measure, _)| *measure == wanted);
        harmed.map(|(_, service)| run.total(wanted, std::slice::from_ref(service))).sum()
    };
    let outage = run.total(HarmMeasure::Downtime, &[service.to_owned()]) + of_all(HarmMeasure::NoQuorum);
    Impact {
        kind: of_all(HarmMeasure::Unrecovered),
        outage: SimDuration::from_nanos(outage),
        failed_requests: of_all(HarmMeasure::Requests),
    }
}

fn is_about_availability(measure: HarmMeasure) -> bool {
    use HarmMeasure::{Downtime, Expectation, Latency, NoQuorum, Requests};
    matches!(measure, NoQuorum | Downtime | Requests | Latency | Expectation(_))
}

fn harmed_requests(fix: &TriedFix) -> Option<u64> {
    fix.figures.iter().find(|figure| figure.measure == HarmMeasure::Requests).map(|figure| figure.after)
}
