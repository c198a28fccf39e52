//! The repairs that `run` advises for the setbacks of a run, with or without traffic.
//!
//! `problems` finds the rows of the table for a setback, `evidence` the values for their rules, and `effect` reads from the
//! record of a trial what has become of the obstacle. `anomalies` does all three for the anomalies of the run.
mod anomalies;
mod effect;
mod evidence;
mod problems;
mod rollback;

use std::cell::OnceCell;
use std::sync::Arc;

use reports::analysis::anomalies::Anomaly;
use reports::analysis::losses::depends_on_polls;
use reports::analysis::repairs::{RepairEffect, RepairNote, RepairSubject, RepairVerdict};
use reports::analysis::roles::Roles;
use reports::analysis::run::is_long_run;
use reports::analysis::setbacks::Setback;
use reports::{LossCounts, Remedy};
use scenarios::Scenario;
use scenarios::budget::work;
use scenarios::profile::Profiles;
use scenarios::runner::RunOutcome;
use scenarios::runner::further::Purpose;
use sim_core::kernel::SortedMap;
use sim_core::metrics::counterfactual::Counterfactual;
use sim_core::model::obstacle::Obstacle;

use self::anomalies::Findings;
use self::effect::Goal;
use crate::evidence::Evidence;
use crate::repairs::{AnomalyProblem, Problem, repairs_for};
use crate::rules::{Rule, placement, restarts};
use crate::safety::{DataRisk, Situation, withheld};
use crate::trial::baseline::Baseline;
use crate::trial::{Trial, losses_of};

/// A repair is run as written, and again with another timing.
const RUNS_PER_TRIAL: usize = 2;

/// The rules after which the service need not end as in the first run: they add an update, or make it wait for its node.
const CHANGE_THE_END: &[Rule] =
    &[placement::MOVE_BEFORE_DRAIN, placement::PIN_TO_NODE, restarts::FORCE_UPDATE];

/// A setback that is worth a repair.
struct Target {
    setback: Setback,
    /// Empty for the managers.
    service: String,
    /// The root cause comes first.
    problems: Vec<Problem>,
}

/// The runs that test one repair.
pub struct RepairTrial {
    /// The changed scenario.
    pub trial: Trial,
    /// The problems of all targets, because one change often repairs several.
    goals: Arc<[Goal]>,
    anomalies: Arc<[Anomaly]>,
}

/// What both runs of a repair have shown.
pub struct RepairResult {
    /// The effect on each goal, and then on each anomaly.
    effects: Vec<Option<RepairEffect>>,
    /// Only the first remedy that is made of a trial gets its losses.
    losses: Option<LossCounts>,
}

/// The repairs for the setbacks and anomalies of a run, and the number of runs that they were charged. `run` calls [`RepairTrial::run`].
pub fn find_repairs(
    scenario: &Scenario,
    outcome: &RunOutcome,
    run: &mut dyn FnMut(RepairTrial) -> Option<RepairResult>,
) -> (Vec<Remedy>, usize) {
    let recording = &outcome.recording;
    let roles = Roles::of(recording, outcome.simulation.view());
    let anomalies: Arc<[Anomaly]> = anomalies::worst(outcome, &roles).into();
    let targets = problems::targets(outcome, &roles, &anomalies);
    let mut search = RepairSearch {
        scenario,
        outcome,
        run,
        targets: &targets,
        goals: Goal::all(&targets, &roles, recording).into(),
        anomalies: Arc::clone(&anomalies),
        baseline: None,
        profiles: OnceCell::new(),
        trials_max: trials_max(outcome),
        tried: SortedMap::new(),
    };
    let mut remedies = Vec::new();
    for (index, anomaly) in anomalies.iter().enumerate() {
        remedies.extend(search.repair_anomaly(anomaly, search.goals.len() + index));
    }
    let mut first_goal = 0;
    for target in &targets {
        remedies.extend(search.repair(target, first_goal));
        first_goal += target.problems.len();
    }
    for (service, problems) in problems::of_data(recording) {
        for problem in problems {
            remedies.extend(untested(RepairSubject::Data, &service, problem, true));
        }
    }
    (remedies, search.tried.len() * RUNS_PER_TRIAL)
}

/// How many repairs can be tried: none in a long run. With traffic, half of the budget is left for the advice against lost requests.
fn trials_max(outcome: &RunOutcome) -> usize {
    if is_long_run(outcome.simulation.view().setup()) {
        return 0;
    }
    let spent = Counterfactual::all(&outcome.recording).map_or(0, <[_]>::len);
    let trials = Purpose::Advice.runs(work(&outcome.simulation)).saturating_sub(spent) / RUNS_PER_TRIAL;
    if outcome.recording.tallies.is_empty() { trials } else { trials.div_ceil(2) }
}

struct RepairSearch<'a> {
    scenario: &'a Scenario,
    outcome: &'a RunOutcome,
    run: &'a mut dyn FnMut(RepairTrial) -> Option<RepairResult>,
    targets: &'a [Target],
    goals: Arc<[Goal]>,
    anomalies: Arc<[Anomaly]>,
    /// It is only made for the first trial.
    baseline: Option<Arc<Baseline>>,
    profiles: OnceCell<Profiles>,
    trials_max: usize,
    /// The result of each change, by its description.
    tried: SortedMap<String, Option<RepairResult>>,
}

impl RepairSearch<'_> {
    /// Goes through the problems of a target until a trial removes one.
    fn repair(&mut self, target: &Target, first_goal: usize) -> Vec<Remedy> {
        let subject = RepairSubject::of(&target.setback);
        let (mut remedies, mut last_resorts) = (Vec::new(), Vec::new());
        for (index, problem) in target.problems.iter().copied().enumerate() {
            let goal = first_goal + index;
            let outcome = self.outcome;
            let found =
                self.try_row(&target.service, problem, goal, &|| evidence::gather(target, problem, outcome));
            // Prevention neither brings a lost quorum back nor ends a failed update, and a constraint is there for a reason.
            let is_settled = found.as_ref().is_some_and(|(trial, _)| {
                !matches!(
                    problem,
                    Problem::Obstacle(Obstacle::NoQuorum { .. })
                        | Problem::QuorumGone
                        | Problem::SwarmGone
                        | Problem::FailedUpdate(_)
                ) && trial.rules().all(|rule| *rule != placement::REMOVE_CONSTRAINT)
            });
            let is_over = matches!(problem, Problem::FailedUpdate(_)) && !self.goals[goal].is_lasting();
            if !is_settled && !is_over {
                let has_data = self.has_data(&target.service, problem);
                // No trial has shown that the missing node would have room.
                let list = if problem == Problem::MissingNode { &mut last_resorts } else { &mut remedies };
                let is_too_late =
                    matches!(problem, Problem::FailedUpdate(_)) && rollback::is_futile(target, outcome);
                let problem = if is_too_late { Problem::FailedUpdateWithoutRollback } else { problem };
                list.extend(untested(subject, &target.service, problem, has_data));
            }
            if let Some((trial, effect)) = found {
                remedies.push(self.tested(subject, &trial, effect));
                // The node may have been drained on purpose.
                if effect.removes_obstacle() && problem != Problem::MissingNode {
                    break;
                }
            }
        }
        remedies.extend(last_resorts);
        remedies
    }

    /// The change that a trial has shown to prevent or end an anomaly, or else the sentence for it.
    fn repair_anomaly(&mut self, anomaly: &Anomaly, goal: usize) -> Option<Remedy> {
        let (subject, problem) = (RepairSubject::of_anomaly(anomaly), anomalies::problem(anomaly)?);
        let (service, outcome) = (&anomaly.service, self.outcome);
        match self.try_row(service, problem, goal, &|| anomalies::evidence(anomaly, outcome)) {
            Some((trial, effect)) => Some(self.tested(subject, &trial, effect)),
            None => untested(subject, service, problem, self.has_data(service, problem)),
        }
    }

    /// Tries the rules for a problem one by one, and then together, until one removes it. Otherwise returns the first that
    /// shortens it.
    fn try_row(
        &mut self,
        service: &str,
        problem: Problem,
        goal: usize,
        gather: &dyn Fn() -> Evidence,
    ) -> Option<(Trial, RepairEffect)> {
        let rules = repairs_for(problem).rules;
        if rules.is_empty() || self.trials_max == 0 {
            return None;
        }
        let evidence = gather();
        let (mut applicable, mut trials) = (Vec::new(), Vec::new());
        for rule in rules {
            if let Some(trial) = self.trial(service, &[rule], &evidence, goal) {
                applicable.push(rule);
                trials.push(trial);
            }
        }
        if applicable.len() > 1 {
            trials.extend(self.trial(service, &applicable, &evidence, goal));
        }
        let mut softening = None;
        for trial in trials {
            match self.effect(&trial, goal) {
                Some(effect) if effect.removes_obstacle() => return Some((trial, effect)),
                Some(effect) => softening = softening.or(Some((trial, effect))),
                None => {}
            }
        }
        softening
    }

    fn trial(
        &mut self,
        service: &str,
        rules: &[&'static Rule],
        evidence: &Evidence,
        goal: usize,
    ) -> Option<Trial> {
        let services = self.targets.iter().map(|target| target.service.as_str());
        let services = services.chain(self.anomalies.iter().map(|anomaly| anomaly.service.as_str()));
        let baseline = self
            .baseline
            .get_or_insert_with(|| Arc::new(Baseline::new(self.scenario, self.outcome, services)));
        let mut trial = Trial::of_repair(self.scenario, service, rules, evidence, baseline)?;
        trial.may_end_differently = self.goals.get(goal).is_some_and(Goal::is_unsuccessful)
            || rules.iter().any(|rule| CHANGE_THE_END.contains(rule));
        Some(trial)
    }

    /// The effect of a change on a goal. None if it has none, or if the budget is used up.
    fn effect(&mut self, trial: &Trial, goal: usize) -> Option<RepairEffect> {
        let key = trial.with_service();
        if !self.tried.contains_key(&key) && self.tried.len() < self.trials_max {
            let (goals, anomalies) = (Arc::clone(&self.goals), Arc::clone(&self.anomalies));
            let result = (self.run)(RepairTrial { trial: trial.clone(), goals, anomalies });
            self.tried.insert(key.clone(), result);
        }
        self.tried.get(&key)?.as_ref()?.effects[goal]
    }

    fn tested(&mut self, subject: RepairSubject, trial: &Trial, effect: RepairEffect) -> Remedy {
        let caveat = trial.rules().find_map(|rule| rule.caveat);
        // The search against lost requests tries its own rules, and with all timings of a proxy. Its lines have no room for a caveat.
        let is_new =
            trial.rules().any(|rule| rule.prevents.is_empty()) && !depends_on_polls(&self.outcome.recording);
        let result = self.tried.get_mut(&trial.with_service()).and_then(Option::as_mut);
        let losses = result.and_then(|result| result.losses.take());
        let verdict = RepairVerdict::Tested { effect, caveat };
        let note =
            RepairNote { subject, verdict, counts_requests: is_new && caveat.is_none() && losses.is_some() };
        Remedy { repair: Some(note), ..trial.remedy(losses.unwrap_or_default()) }
    }

    /// True if the sentence for a problem has to protect the data of the service.
    fn has_data(&self, service: &str, problem: Problem) -> bool {
        let profile =
            self.profiles.get_or_init(|| Profiles::of_scenario(&self.scenario.setup, [])).get(service);
        let risk = match problem {
            Problem::FailedUpdate(_)
            | Problem::FailedUpdateWithoutRollback
            | Problem::Obstacle(Obstacle::StrandedJob { .. })
            | Problem::Anomaly(
                AnomalyProblem::UnfinishedWork | AnomalyProblem::UnstartedWork | AnomalyProblem::FailedWork,
            ) => DataRisk::Downgrade,
            Problem::Drain => DataRisk::Concurrency,
            Problem::Obstacle(_)
            | Problem::Anomaly(_)
            | Problem::StrandedTask
            | Problem::FinishedInUpdate(_)
            | Problem::Eviction
            | Problem::Host(_)
            | Problem::MissingNode
            | Problem::QuorumGap
            | Problem::QuorumGone
            | Problem::SwarmGone
            | Problem::Replacement
            | Problem::Gathered
            | Problem::Deadlock
            | Problem::DeadlockOfChecks
            | Problem::LongStep(_)
            | Problem::ExpiredToken
            | Problem::DataNotMounted
            | Problem::DataInOtherFolder
            | Problem::DataOfOtherVersion
            | Problem::MissingVariable
            | Problem::DataLeftBehind
            | Problem::DataDestroyed => DataRisk::Relocation,
        };
        profile.is_some_and(|profile| withheld(risk, profile, Situation::default()).is_some())
    }
}

/// The sentence of the table for a problem, if it has one.
fn untested(subject: RepairSubject, service: &str, problem: Problem, has_data: bool) -> Option<Remedy> {
    let verdict = RepairVerdict::Untested { repair: repairs_for(problem).manual?, has_data };
    let note = RepairNote { subject, verdict, counts_requests: false };
    Some(Remedy { repair: Some(note), ..Remedy::untried(service) })
}

impl RepairTrial {
    /// Runs the change, and keeps the effects that it also has with another timing. None if a run does not count.
    #[must_use]
    pub fn run(self) -> Option<RepairResult> {
        let outcome = self.trial.run_number(0)?;
        let mut effects = self.effects(&outcome);
        if effects.iter().all(Option::is_none) {
            return None;
        }
        let repeated = self.effects(&self.trial.run_with_other_timing()?);
        for (effect, repeated) in effects.iter_mut().zip(repeated) {
            *effect = effect.zip(repeated).map(|(first, second)| {
                if first.removes_obstacle() && !second.removes_obstacle() { second } else { first }
            });
        }
        Some(RepairResult { effects, losses: Some(losses_of(&outcome)) })
    }

    fn effects(&self, outcome: &RunOutcome) -> Vec<Option<RepairEffect>> {
        let recording = &outcome.recording;
        let roles = Roles::of(recording, outcome.simulation.view());
        let setbacks = Setback::all(recording, &roles);
        let mut effects: Vec<_> = self.goals.iter().map(|goal| goal.effect(recording, &setbacks)).collect();
        if !self.anomalies.is_empty() {
            let findings =
                Findings { recording, setbacks: &setbacks, anomalies: anomalies::all(outcome, &roles) };
            effects.extend(self.anomalies.iter().map(|anomaly| findings.effect(anomaly, &self.anomalies)));
        }
        effects
    }
}
