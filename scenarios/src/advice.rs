//! Changes that may prevent lost requests, each tried in another run of the same scenario.
//!
//! `candidates` lists the changes. A change edits the set-up as its author would edit the file: a flag of a docker
//! command, the behaviour of clients, or that of a program. [`search`] chooses those that could prevent what was lost in
//! a run. The caller runs them and compares the losses.
//!
//! The work is limited by simulated events and requests, not by the clock, so equal runs get equal advice.
mod candidates;
mod edits;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use sim_core::model::{Fact, Failure, ObjectId, TaskSpec, TrafficId, UpdateState};
use sim_core::record::{Existence, Keep};
use sim_core::{Recording, Simulation};

use self::candidates::{CANDIDATES, Candidate, Target};
use self::edits::is_of_stack;
use crate::Scenario;
use crate::runner::{NoRunObserver, RunOptions, RunOutcome, ScenarioRun};

/// Maximum number of trials after a run.
const TRIALS_MAX: u64 = 100;
/// Maximum work of all trials together, if each takes as much as the first run: a few seconds on an ordinary machine.
const WORK_MAX: u64 = 10_000_000;
/// How many times the work of the first run a trial may take.
const WORK_GROWTH: u64 = 2;
/// Maximum number of changes in one trial.
const CHANGES_MAX: usize = 3;

/// The flags of docker commands that advice names, and the keys of stack files that mean the same.
const STACK_KEYS: [(&str, &str); 10] = [
    ("--update-order ", "deploy.update_config.order: "),
    ("--update-parallelism ", "deploy.update_config.parallelism: "),
    ("--update-delay ", "deploy.update_config.delay: "),
    ("--replicas ", "deploy.replicas: "),
    ("--stop-grace-period ", "stop_grace_period: "),
    ("--health-cmd (a query to the program) ", "healthcheck.test (a query to the program), "),
    ("--health-interval ", "healthcheck.interval: "),
    ("--health-timeout ", "healthcheck.timeout: "),
    ("--publish ", "ports: "),
    ("--network ", "networks: "),
];

/// Advice in the words of stack files.
fn in_stack_file(advice: &str) -> String {
    STACK_KEYS.iter().fold(advice.to_owned(), |advice, (flag, key)| advice.replace(flag, key))
}

/// A scenario with one or more changes that concern one service.
#[derive(Clone, Debug)]
pub struct Trial {
    /// The changes in words, such as `--update-order start-first`.
    pub with: String,
    /// The service, or the one whose clients change.
    pub service: String,
    /// The number of changes.
    pub changes: usize,
    scenario: Scenario,
    parts: Vec<Part>,
    goal: Arc<Goal>,
}

/// One candidate, applied to one service and its clients.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Part {
    /// Its index in the list.
    candidate: usize,
    service: String,
    /// The sources whose requests it may save.
    sources: Vec<TrafficId>,
}

/// What a trial must reach to count.
#[derive(Debug)]
struct Goal {
    /// The services that had all their tasks and no update under way at the end of the first run. An update that never
    /// ends would lose no requests either.
    complete: BTreeMap<String, Completed>,
    /// Events and requests of the first run.
    work: u64,
}

/// The state of a service that has all its tasks and no update under way.
#[derive(Debug)]
struct Completed {
    /// The outcome of the last update.
    update: Option<UpdateState>,
    /// The latest description of its tasks.
    task: Option<TaskSpec>,
}

/// The requests to a service that were lost in one way.
#[derive(Debug, Default)]
struct Lost {
    count: u64,
    sources: BTreeSet<TrafficId>,
}

/// Searches for changes that prevent the losses of a run, which must have kept its facts. `measure` runs trials and
/// returns the number of requests that each of them lost, or None for those that do not count.
///
/// At first, every change is tried alone. Then those to the cluster are combined: the best one with each of the others,
/// and so on as long as that helps. Nothing is tried if no request was lost, or if the run was too long.
pub fn search(
    scenario: &Scenario,
    outcome: &RunOutcome,
    mut measure: impl FnMut(&[Trial]) -> Vec<Option<u64>>,
) {
    let lost = losses(scenario, outcome);
    let work = work(&outcome.simulation).max(1);
    let goal = Arc::new(Goal { complete: complete_services(&outcome.recording), work });
    let mut left = TRIALS_MAX.min(WORK_MAX / work) as usize;
    let trials = parts(&lost).into_iter().filter_map(|part| Trial::new(scenario, vec![part], &goal));
    let trials: Vec<Trial> = trials.take(left).collect();
    left -= trials.len();
    let results = measure(&trials);
    for service in lost.keys() {
        let is_option = |trial: &&Trial| trial.service == *service && !trial.is_of_clients();
        let options: Vec<&Trial> = trials.iter().filter(is_option).collect();
        let measured = trials.iter().zip(&results).filter(|(trial, _)| is_option(trial));
        let best = measured.filter_map(|(trial, lost)| Some(((*lost)?, trial.clone())));
        let Some((mut least, mut best)) = best.min_by_key(|(lost, _)| *lost) else { continue };
        while least > 0 && best.parts.len() < CHANGES_MAX {
            let more = options.iter().filter_map(|option| best.and(option, scenario));
            let more: Vec<Trial> = more.take(left).collect();
            left -= more.len();
            let results = measure(&more).into_iter().zip(more);
            let next = results.filter_map(|(lost, trial)| Some((lost?, trial))).min_by_key(|(lost, _)| *lost);
            let Some((lost, trial)) = next.filter(|(lost, _)| *lost < least) else { break };
            (least, best) = (lost, trial);
        }
    }
}

/// The lost requests by service and failure.
fn losses<'a>(scenario: &'a Scenario, outcome: &RunOutcome) -> BTreeMap<&'a str, BTreeMap<Failure, Lost>> {
    let mut services = BTreeMap::<&str, BTreeMap<Failure, Lost>>::new();
    for record in &outcome.recording.facts {
        // A request that failed because of a call is saved by whatever saves the call.
        let Fact::RequestsFailed(failed) = &record.fact else { continue };
        if failed.via.is_none() {
            let service = scenario.setup.traffic[failed.traffic.index()].service.as_str();
            let lost = services.entry(service).or_default().entry(failed.failure).or_default();
            lost.count += failed.count;
            lost.sources.insert(failed.traffic);
        }
    }
    services
}

/// All candidates that may save requests, those that may save most first.
fn parts(lost: &BTreeMap<&str, BTreeMap<Failure, Lost>>) -> Vec<Part> {
    let mut parts = Vec::new();
    for (service, failures) in lost {
        for (candidate, Candidate { against, is_for_one_source, .. }) in CANDIDATES.iter().enumerate() {
            let (mut count, mut sources) = (0, BTreeSet::new());
            for (_, lost) in failures.iter().filter(|(failure, _)| against.contains(failure)) {
                count += lost.count;
                sources.extend(lost.sources.iter().copied());
            }
            let sources: Vec<TrafficId> = sources.into_iter().collect();
            let size = if *is_for_one_source { 1 } else { sources.len().max(1) };
            for sources in sources.chunks(size) {
                let part = Part { candidate, service: (*service).to_owned(), sources: sources.to_vec() };
                parts.push((count, part));
            }
        }
    }
    parts.sort_by_key(|(count, _)| std::cmp::Reverse(*count));
    parts.into_iter().map(|(_, part)| part).collect()
}

/// The services that have all their tasks and no update under way at the end of a run.
fn complete_services(recording: &Recording) -> BTreeMap<String, Completed> {
    let is_over =
        |update| matches!(update, None | Some(UpdateState::Completed | UpdateState::RollbackCompleted));
    let services = recording.census.services().map(|(_, service)| service);
    let complete = services.filter(|service| {
        !service.removed && service.counts.running >= service.desired() && is_over(service.update)
    });
    let completed = |name: &str, update| {
        let task = match recording.specs.at(name, recording.ended) {
            Existence::Present(spec) => Some(TaskSpec::clone(&spec.task)),
            Existence::NotYet | Existence::Removed => None,
        };
        Completed { update, task }
    };
    complete.map(|service| (service.name.clone(), completed(&service.name, service.update))).collect()
}

impl Trial {
    /// None if the scenario has nothing to change.
    fn new(scenario: &Scenario, parts: Vec<Part>, goal: &Arc<Goal>) -> Option<Self> {
        let service = parts.first()?.service.clone();
        let mut setup = scenario.setup.clone();
        let (mut words, mut applied, mut changes) = (Vec::new(), Vec::new(), 0);
        for part in parts {
            let target = Target { service: &part.service, sources: &part.sources };
            let candidate = &CANDIDATES[part.candidate];
            if let Some(one) = (candidate.change)(&mut setup, &target) {
                words.push(if is_of_stack(&setup, &part.service) { in_stack_file(&one) } else { one });
                changes += candidate.changes;
                applied.push(part);
            }
        }
        let last = words.pop()?;
        let with = if words.is_empty() { last } else { format!("{} and {last}", words.join(", ")) };
        let scenario = Scenario { setup, expectations: Vec::new(), ..scenario.clone() };
        Some(Trial { with, service, changes, scenario, parts: applied, goal: Arc::clone(goal) })
    }

    /// A trial with one more change. None if there is nothing more to change.
    fn and(&self, other: &Trial, scenario: &Scenario) -> Option<Self> {
        let parts: Vec<Part> = self.parts.iter().chain(&other.parts).cloned().collect();
        let is_new = other.parts.iter().all(|part| !self.parts.contains(part));
        let trial = is_new.then(|| Trial::new(scenario, parts, &self.goal)).flatten();
        trial.filter(|trial| trial.parts.len() > self.parts.len())
    }

    fn is_of_clients(&self) -> bool {
        self.parts.iter().any(|part| CANDIDATES[part.candidate].is_of_clients)
    }

    fn is_of_nodes(&self) -> bool {
        self.parts.iter().all(|part| CANDIDATES[part.candidate].is_of_nodes)
    }

    /// The changes in words, with the service that they concern.
    #[must_use]
    pub fn with_service(&self) -> String {
        let Trial { with, service, .. } = self;
        if self.is_of_clients() {
            with.replacen("clients", &format!("clients of {service}"), 1)
        } else if with.contains(" for ") || self.is_of_nodes() {
            with.clone()
        } else {
            format!("{with} for {service}")
        }
    }

    /// Runs the changed scenario and keeps the facts that tell its story. None if that takes much more work than the first run, or if a
    /// service does not get as far as it did there.
    #[must_use]
    pub fn run(&self) -> Option<RunOutcome> {
        let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
        let mut observer = NoRunObserver;
        let mut run = ScenarioRun::new(&self.scenario, options, &mut observer).for_story();
        while run.next_slice() {
            if work(run.simulation()) > self.goal.work * WORK_GROWTH {
                return None;
            }
        }
        let outcome = run.finish();
        let complete = complete_services(&outcome.recording);
        // An update can be superfluous if the service is right from the beginning.
        let is_reached = |(service, wanted): (&String, &Completed)| {
            complete.get(service).is_some_and(|now| now.update == wanted.update || now.task == wanted.task)
        };
        self.goal.complete.iter().all(is_reached).then_some(outcome)
    }
}

/// The number of events and requests so far.
fn work(simulation: &Simulation) -> u64 {
    let requests = simulation.view().tallies().map(|(_, tally)| tally.total().sent);
    simulation.events() + requests.sum::<u64>()
}
