//! The trials of `run`: each is the scenario with rules that may prevent its failed requests.
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::mem::{Discriminant, discriminant};
use std::sync::Arc;

use reports::internal::{Impact, depends_on_polls};
use scenarios_core::Scenario;
use scenarios_core::internal::{Purpose, WithoutRepetitions, work};
use scenarios_core::runner::RunOutcome;
use sim_core::Recording;
use sim_core::internal::Counterfactual;
use sim_core::kernel::SimTime;
use sim_core::model::{DataEvent, Fact, Failure, ObjectId, ServiceSpec, TaskSpec, TrafficId, UpdateState};
use sim_core::record::{Existence, Keep};

use super::change::{Change, Syntax};
use super::draft::Draft;
use super::rules::RULES;
use super::safety::{data_notes, is_harm};
use super::search::{self, Experiment, Subject};

/// By how many percent of their interval the polls of proxies are moved in the further runs of a trial.
const POLL_SHIFTS: [u8; 2] = [33, 66];

/// A scenario with one or more changes that concern one service.
#[derive(Clone, Debug)]
pub struct Trial {
    /// The changes in words, such as `--update-order start-first`.
    pub with: String,
    /// The service, or the one whose clients change.
    pub service: String,
    /// The number of changes.
    pub changes: usize,
    with_service: String,
    scenario: Scenario,
    steps: Vec<AppliedRule>,
    baseline: Arc<Baseline>,
}

/// One rule, applied to one service and its clients.
#[derive(Clone, Debug, PartialEq, Eq)]
struct AppliedRule {
    /// Its index in [`RULES`].
    rule: usize,
    service: String,
    /// The sources whose requests it may save.
    sources: Vec<TrafficId>,
}

/// A service, and what has happened to its data.
type DataHarm = (String, Discriminant<DataEvent>);

/// What the first run has shown.
#[derive(Debug)]
struct Baseline {
    /// The services that had all their tasks and no update under way at its end. A trial only counts if they still do:
    /// an update that never ends would lose no requests either.
    complete: BTreeMap<String, Completed>,
    /// Its [`stuck_services`]. A trial with another one does not count.
    stuck: BTreeSet<String>,
    /// Its failed requests.
    failed: u64,
    /// Its requests that were [`overdue`] at its end.
    overdue: u64,
    /// What has happened to the data of services. A trial with any further harm does not count.
    data_harms: Vec<DataHarm>,
    /// True if a proxy has lost requests.
    has_proxy: bool,
    /// Its events and requests.
    work: u64,
    /// The number of runs that have checked its causes.
    experiments: usize,
    /// All specs of each service to which requests failed.
    specs: BTreeMap<String, Vec<ServiceSpec>>,
}

/// The state of a service that has all its tasks and no update under way.
#[derive(Debug)]
struct Completed {
    /// The outcome of the last update.
    update: Option<UpdateState>,
    /// The latest spec of its tasks.
    task: Option<TaskSpec>,
}

/// The requests to a service that failed in one way.
#[derive(Debug, Default)]
struct Lost {
    count: u64,
    sources: BTreeSet<TrafficId>,
}

/// Searches for changes that prevent the losses of a run, which must have kept its facts. `measure` runs trials and
/// returns the number of requests that each of them lost, or None for those that do not count.
///
/// At first, every change is tried alone. Then those to the cluster are combined: the best one with each of the others,
/// and so on as long as that helps. At last, changes that have become unnecessary are taken away. Nothing
/// is tried if no request was lost, or if the run was too long.
pub fn search(scenario: &Scenario, outcome: &RunOutcome, measure: impl FnMut(&[Trial]) -> Vec<Option<u64>>) {
    let lost = losses(scenario, outcome);
    let baseline = Arc::new(Baseline::new(outcome, lost.keys().copied()));
    // Changes to the clients, which an operator often cannot make, are a subject of their own and are not combined.
    let owners: Vec<(&str, bool)> =
        lost.keys().flat_map(|service| [(*service, false), (service, true)]).collect();
    let before = Impact::of_requests(baseline.failed);
    let mut subjects: Vec<_> =
        owners.iter().map(|(_, is_for_clients)| Subject::new(before, !is_for_clients)).collect();
    let as_candidate = |step: AppliedRule| {
        let owner = (step.service.as_str(), RULES[step.rule].is_for_clients);
        Some((owners.iter().position(|known| *known == owner)?, vec![step]))
    };
    let singles = steps(&lost).into_iter().filter_map(as_candidate).collect();
    search::search(&mut Reruns { scenario, baseline, measure }, &mut subjects, vec![singles]);
}

/// Further runs of a scenario.
struct Reruns<'a, M> {
    scenario: &'a Scenario,
    baseline: Arc<Baseline>,
    measure: M,
}

impl<M: FnMut(&[Trial]) -> Vec<Option<u64>>> Experiment for Reruns<'_, M> {
    type Step = AppliedRule;
    type Remedy = Trial;
    type Harm = ();
    const SHARES_TRIALS: bool = false;

    fn work(&self) -> u64 {
        self.baseline.work * (1 + self.baseline.poll_shifts().len() as u64)
    }

    fn spent(&self) -> usize {
        self.baseline.experiments / (1 + self.baseline.poll_shifts().len())
    }

    fn remedy(&self, _: usize, steps: &[AppliedRule]) -> Option<Trial> {
        Trial::new(self.scenario, steps, &self.baseline)
    }

    fn optional_steps(&self, trial: &Trial) -> Vec<AppliedRule> {
        trial.steps.iter().rev().cloned().collect()
    }

    fn measure(&mut self, trials: &[Trial], _: &[&Trial]) -> Vec<Option<Impact>> {
        (self.measure)(trials).into_iter().map(|lost| lost.map(Impact::of_requests)).collect()
    }
}

impl Baseline {
    fn new<'a>(outcome: &RunOutcome, services: impl Iterator<Item = &'a str>) -> Self {
        let recording = &outcome.recording;
        // A name can have belonged to several services, so each is looked up at the time of its removal as well.
        let removals =
            recording.facts.iter().filter(|record| matches!(record.fact, Fact::ServiceRemoved { .. }));
        let times: Vec<_> = removals.map(|record| record.time).chain([recording.ended]).collect();
        let specs = |service: &str| {
            let specs = times.iter().flat_map(|time| recording.specs.until(service, *time));
            (service.to_owned(), specs.cloned().collect())
        };
        Baseline {
            complete: complete_services(recording),
            stuck: stuck_services(recording),
            failed: failed(recording),
            overdue: overdue(recording),
            data_harms: data_harms(recording).collect(),
            has_proxy: depends_on_polls(recording),
            work: work(&outcome.simulation).max(1),
            experiments: Counterfactual::all(recording).map_or(0, <[_]>::len),
            specs: services.map(specs).collect(),
        }
    }

    /// The shifts of the polls for the further runs of each trial. Empty unless a proxy has lost requests.
    fn poll_shifts(&self) -> &'static [u8] {
        if self.has_proxy { &POLL_SHIFTS } else { &[] }
    }

    /// True if the run of a trial harms data in a way that the first run did not, or more often.
    fn has_new_data_harm(&self, trial: &Recording) -> bool {
        let mut unmatched = self.data_harms.clone();
        for harm in data_harms(trial) {
            let Some(index) = unmatched.iter().position(|known| *known == harm) else { return true };
            unmatched.swap_remove(index);
        }
        false
    }

    /// True if so many more requests still wait at the end of a trial that their failure would change its figure much.
    fn postpones_failures(&self, trial: &Recording) -> bool {
        let still_failing = failed(trial);
        let saved = self.failed.saturating_sub(still_failing);
        let tolerance = (saved / 10).min(still_failing / 4);
        overdue(trial) > self.overdue + tolerance
    }
}

fn data_harms(recording: &Recording) -> impl Iterator<Item = DataHarm> {
    let notes = data_notes(recording.volumes().notes(), &recording.census).filter(|(_, note)| is_harm(note));
    notes.map(|(service, note)| (service.to_owned(), discriminant(&note.fact.event)))
}

/// The number of failed requests in a run.
fn failed(recording: &Recording) -> u64 {
    recording.tallies.iter().map(|tally| tally.total().failed()).sum()
}

/// The requests that have waited for more than a second at the end of a run. They may yet fail.
fn overdue(recording: &Recording) -> u64 {
    let recent = SimTime::from_secs((recording.ended.as_nanos() / 1_000_000_000).saturating_sub(1));
    recording.tallies.iter().map(|tally| tally.between(SimTime::ZERO, recent).under_way()).sum()
}

/// The lost requests by service and failure.
fn losses<'a>(scenario: &'a Scenario, outcome: &'a RunOutcome) -> BTreeMap<&'a str, BTreeMap<Failure, Lost>> {
    let mut services = BTreeMap::<&str, BTreeMap<Failure, Lost>>::new();
    for record in &outcome.recording.facts {
        // A request that failed because of a call is saved by whatever saves the call.
        let Fact::RequestsFailed(failed) = &record.fact else { continue };
        if failed.via.is_none() {
            let recording = &outcome.recording;
            let behind_proxy = recording
                .proxy_failure(record.id)
                .and_then(|failure| recording.census.service(failure.service?));
            let addressed = &scenario.setup.traffic[failed.traffic.index()].service;
            let service = behind_proxy.map_or(addressed, |service| &service.name).as_str();
            let lost = services.entry(service).or_default().entry(failed.failure).or_default();
            lost.count += failed.count;
            lost.sources.insert(failed.traffic);
        }
    }
    services
}

/// All steps that may save requests, those that may save most first.
fn steps(lost: &BTreeMap<&str, BTreeMap<Failure, Lost>>) -> Vec<AppliedRule> {
    let mut steps = Vec::new();
    for (service, failures) in lost {
        for (index, rule) in RULES.iter().enumerate() {
            let mut count = 0;
            let mut sources = BTreeSet::new();
            for (_, lost) in failures.iter().filter(|(failure, _)| rule.prevents.contains(failure)) {
                count += lost.count;
                sources.extend(lost.sources.iter().copied());
            }
            let sources: Vec<TrafficId> = sources.into_iter().collect();
            let size = if rule.is_per_source { 1 } else { sources.len().max(1) };
            for sources in sources.chunks(size) {
                steps.push((
                    count,
                    AppliedRule { rule: index, service: (*service).to_owned(), sources: sources.to_vec() },
                ));
            }
        }
    }
    steps.sort_by_key(|(count, _)| std::cmp::Reverse(*count));
    steps.into_iter().map(|(_, step)| step).collect()
}

/// The services whose update waits for a task without a node at the end of a run.
fn stuck_services(recording: &Recording) -> BTreeSet<String> {
    let services = recording.census.services().map(|(_, service)| service);
    let stuck = services.filter(|service| {
        service.counts.pending > 0
            && matches!(service.update, Some(UpdateState::Updating | UpdateState::RollbackStarted))
    });
    stuck.map(|service| service.name.clone()).collect()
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
    /// The scenario with these rules applied. None if one of them does not apply.
    fn new(scenario: &Scenario, steps: &[AppliedRule], baseline: &Arc<Baseline>) -> Option<Self> {
        let service = steps.first()?.service.clone();
        let mut draft = Draft::of_run(scenario.setup.clone(), &service, baseline.specs[&service].clone());
        draft.has_harmed_data = !baseline.data_harms.is_empty();
        let mut changes = Vec::new();
        for step in steps {
            draft.sources.clone_from(&step.sources);
            let change = RULES[step.rule].apply(&mut draft)?;
            changes.push((draft.syntax_of(change.named_service().unwrap_or(&service)), change));
        }
        let later =
            if draft.overrules_commands { ", also where later commands set another value" } else { "" };
        Some(Trial {
            with: describe(&changes, &service, false) + later,
            with_service: describe(&changes, &service, true) + later,
            service,
            changes: steps.iter().map(|step| RULES[step.rule].weight).sum(),
            scenario: Scenario { setup: draft.setup, expectations: Vec::new(), ..scenario.clone() },
            steps: steps.to_vec(),
            baseline: Arc::clone(baseline),
        })
    }

    /// The changes in words, with the service that they concern.
    #[must_use]
    pub fn with_service(&self) -> String {
        self.with_service.clone()
    }

    /// Runs the changed scenario and keeps the facts that tell its story. None if that takes much more work than the first
    /// run, if a service does not get as far as it did there, if data suffers a new harm, or if failures are only put off beyond
    /// the end.
    ///
    /// Behind a proxy, a change can save requests merely because a poll then comes at the right moment. So it is also run
    /// with the polls at other times, and the run with the most failures counts.
    #[must_use]
    pub fn run(&self) -> Option<RunOutcome> {
        let runs: Option<Vec<_>> = (0..self.run_count()).map(|number| self.run_number(number)).collect();
        runs?.into_iter().rev().max_by_key(|outcome| failed(&outcome.recording))
    }

    /// The number of runs that [`Trial::run`] makes.
    #[doc(hidden)]
    #[must_use]
    pub fn run_count(&self) -> usize {
        1 + self.baseline.poll_shifts().len()
    }

    /// Makes one of the runs of [`Trial::run`], and returns None in the same cases. Number 0 has the usual polls.
    #[doc(hidden)]
    #[must_use]
    pub fn run_number(&self, number: usize) -> Option<RunOutcome> {
        let mut scenario = Cow::Borrowed(&self.scenario);
        if let Some(shift) = number.checked_sub(1) {
            let proxies = scenario.to_mut().setup.extensions_mut().proxies.values_mut();
            proxies.for_each(|proxy| proxy.poll_shift_percent = POLL_SHIFTS[shift]);
        }
        let outcome =
            Purpose::Advice.run(&scenario, Keep::Facts, self.baseline.work, &mut WithoutRepetitions)?;

        let gets_stuck = !stuck_services(&outcome.recording).is_subset(&self.baseline.stuck);
        if gets_stuck
            || self.baseline.has_new_data_harm(&outcome.recording)
            || self.baseline.postpones_failures(&outcome.recording)
        {
            return None;
        }
        let complete = complete_services(&outcome.recording);
        // An update can be superfluous if the service is right from the beginning.
        let is_reached = |(service, wanted): (&String, &Completed)| {
            complete.get(service).is_some_and(|now| now.update == wanted.update || now.task == wanted.task)
        };
        self.baseline.complete.iter().all(is_reached).then_some(outcome)
    }
}

/// Changes as a list: `A, B and C for web`. The service is named if `names_service` says so. If a change names a service of
/// its own, each of the others does too.
fn describe(changes: &[(Syntax, Change)], service: &str, names_service: bool) -> String {
    let each_names_it = changes.iter().any(|(_, change)| change.named_service().is_some());
    let last_implied = changes.iter().rposition(|(_, change)| change.implies_service()).unwrap_or(0);
    let texts = changes.iter().enumerate().map(|(index, (syntax, change))| {
        let is_named = each_names_it || names_service && index == last_implied;
        change.text(*syntax, is_named.then_some(service))
    });
    let mut texts: Vec<String> = texts.collect();
    let last = texts.pop().unwrap_or_default();
    if texts.is_empty() { last } else { format!("{} and {last}", texts.join(", ")) }
}
