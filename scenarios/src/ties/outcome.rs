//! The outcome of a run, reduced to what users act on, and how another run differs from it.
//!
//! Runs with other ties or another timeline have other ids, so everything is matched by name.
mod impact;

use std::cell::OnceCell;

use reports::locale::Locale;
use serde_json::{Value, json};
use sim_core::Recording;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::metrics::impact::ServiceImpact;
use sim_core::metrics::{TaskEntry, keys};
use sim_core::model::{ContainerEvent, DataState, Fact, ObjectId, Subject, TaskId, TaskState};
use sim_core::record::Keep;

use super::Scope;
use crate::Scenario;
use crate::runner::{RunOutcome, Verdict};
use crate::words::{Words, words};

/// Two numbers of lost requests above zero differ if one is this many times the other, and larger by [`LOSS_MARGIN`].
const LOSS_FACTOR: u64 = 2;
const LOSS_MARGIN: u64 = 10;
/// Stands for the sources `curl-1`, `curl-2` and so on, whose numbers depend on the timeline.
const CURLS: &str = "curl-*";

/// A part of the outcome. The more important ones sort first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Aspect {
    /// The node of a task, which is the `generation`-th with its name, from 0.
    Node { task: String, generation: usize },
    /// How often a command with this line has failed.
    Command(String),
    /// The verdict of the expectation with this index.
    Expectation(usize),
    /// The failed requests of a traffic source, with its place in the order of sources, and its name.
    LostRequests(usize, String),
    /// The milliseconds for which a service had lost all its replicas.
    Downtime(String),
    /// The milliseconds for which replicas of a service were lost, added up.
    Lost(String),
    /// The milliseconds for which replicas of a service were listed as missing, added up.
    Missing(String),
    /// The running tasks of a service at the end.
    Running(String),
    /// Whether a replica of a service with local data has run on several nodes.
    DataLeft(String),
    /// What has become of the data of a service.
    Data(String),
    /// How often a task of a service has started without its data.
    StartsWithoutData(String),
    /// Whether a fault has ended a task of a service.
    FaultHit(String),
}

/// The value of an [`Aspect`] in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
enum State {
    Node(Option<String>),
    Verdict(Verdict),
    Count(u64),
    Millis(u64),
    Happened(bool),
    Data(DataState),
}

/// The aspects that are compared, with their states in the first run.
#[derive(Debug, Default)]
pub(super) struct Outcome(SortedMap<Aspect, State>);

impl Aspect {
    /// Its name in JSON.
    pub(super) fn kind(&self) -> &'static str {
        match self {
            Aspect::Node { .. } => "node",
            Aspect::Expectation(_) => "expectation",
            Aspect::Command(_) => "failed command",
            Aspect::LostRequests(..) => "lost requests",
            Aspect::Downtime(_) => "downtime",
            Aspect::Lost(_) => "lost replicas",
            Aspect::Missing(_) => "missing replicas",
            Aspect::Running(_) => "running tasks",
            Aspect::DataLeft(_) => "volume",
            Aspect::Data(_) => "data",
            Aspect::StartsWithoutData(_) => "starts without data",
            Aspect::FaultHit(_) => "fault",
        }
    }
}

impl Outcome {
    /// The aspects of a run that lie within `scope`, with their values.
    pub(super) fn within(scope: Scope, scenario: &Scenario, run: &RunOutcome) -> Self {
        let census = &run.recording.census;
        let services: SortedSet<&str> = census.services().map(|(_, service)| service.name.as_str()).collect();
        let expectations = (0..run.judgements.len()).map(Aspect::Expectation);
        // Of one service, or of all.
        let of_service = |name: Option<&str>| -> Vec<Aspect> {
            let is_meant = |service: &str| name.is_none_or(|name| name == service);
            let sources = scenario.setup.traffic.iter().enumerate();
            let sources = sources.filter(|(_, source)| is_meant(&source.service));
            let aspects = services.iter().filter(|service| is_meant(service)).flat_map(|service| {
                [Aspect::Running, Aspect::DataLeft, Aspect::FaultHit]
                    .map(|aspect| aspect((*service).to_owned()))
            });
            sources
                .map(|(index, source)| Aspect::LostRequests(index, source.name.clone()))
                .chain(aspects)
                .collect()
        };
        let aspects: Vec<Aspect> = match scope {
            Scope::Expectations => expectations.collect(),
            Scope::Run => expectations.chain(of_service(None)).collect(),
            Scope::Subject(Subject::Traffic(traffic)) => vec![Aspect::LostRequests(
                traffic.index(),
                scenario.setup.traffic[traffic.index()].name.clone(),
            )],
            Scope::Subject(Subject::Service(service)) => of_service(Some(&census.service_name(service))),
            Scope::Subject(Subject::Task(task)) => {
                let name = census.task_name(task);
                let generation = tasks_named(&run.recording, &name).take_while(|(id, _)| *id != task).count();
                vec![Aspect::Node { task: name, generation }]
            }
            Scope::Subject(Subject::Run | Subject::Host(_) | Subject::Node(_) | Subject::Command(_)) => {
                of_service(None)
            }
            Scope::Subject(Subject::Network(_)) => Vec::new(),
        };
        let states = States::new(scenario, run);
        Outcome(aspects.into_iter().map(|aspect| (aspect.clone(), states.of(&aspect))).collect())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// What another run has to keep to be compared with this one.
    pub(super) fn needs(&self) -> Keep {
        let reads_facts = self.0.keys().any(|aspect| matches!(aspect, Aspect::FaultHit(_)));
        if reads_facts { Keep::Facts } else { Keep::Nothing }
    }

    /// The aspects in which another run differs, each with a clause that says what happens there.
    pub(super) fn differences(&self, scenario: &Scenario, other: &RunOutcome) -> SortedMap<Aspect, Words> {
        let states = States::new(scenario, other);
        let difference = |(aspect, first): (&Aspect, &State)| {
            let second = states.of(aspect);
            matters(aspect, first, &second).then(|| (aspect.clone(), clause(aspect, first, &second, other)))
        };
        self.0.iter().filter_map(difference).collect()
    }
}

/// One thing in which a run without some entries of the timeline differs from the full run.
#[derive(Debug)]
pub struct Difference {
    kind: &'static str,
    subject: Value,
    /// In the full run, and in the other.
    states: [Value; 2],
    words: Words,
    /// Further keys of its JSON.
    details: Vec<(&'static str, Value)>,
}

impl Difference {
    /// All differences, however small, but of latency only large ones.
    /// Both scenarios have the same expectations, and both runs have kept their facts.
    #[must_use]
    pub fn all(full: (&Scenario, &RunOutcome), without: (&Scenario, &RunOutcome)) -> Vec<Difference> {
        let before = States::new(full.0, full.1);
        let after = States::new(without.0, without.1);
        let aspects = aspects_to_compare(&before, &after);
        let differences = aspects.iter().filter_map(|aspect| Difference::in_aspect(aspect, &before, &after));
        differences.chain(impact::differences([&before, &after])).collect()
    }

    /// How the run `after` the omission differs from the full run `before` it. `None` if the aspect is equal in both.
    fn in_aspect(aspect: &Aspect, before: &States<'_>, after: &States<'_>) -> Option<Difference> {
        let first = before.of(aspect);
        let second = after.of(aspect);
        if first == second {
            return None;
        }
        let words = omission_clause(aspect, &first, &second, after);
        let subject = match aspect {
            Aspect::Expectation(index) => json!(before.run.judgements[*index].at.line),
            Aspect::Node { task: name, .. }
            | Aspect::Command(name)
            | Aspect::LostRequests(_, name)
            | Aspect::Downtime(name)
            | Aspect::Lost(name)
            | Aspect::Missing(name)
            | Aspect::Running(name)
            | Aspect::DataLeft(name)
            | Aspect::Data(name)
            | Aspect::StartsWithoutData(name)
            | Aspect::FaultHit(name) => json!(name),
        };
        let states = [first.json(), second.json()];
        Some(Difference { kind: aspect.kind(), subject, states, words, details: Vec::new() })
    }

    /// What happens without the entries, as a clause.
    #[must_use]
    pub fn say(&self, locale: Locale) -> String {
        self.words.say(locale)
    }

    /// The difference as JSON: its kind, its subject, the values in both runs, and the English clause.
    #[must_use]
    pub fn json(&self) -> Value {
        let Difference { kind, subject, states: [full, without], .. } = self;
        let mut object = json!({ "kind": kind, "subject": subject, "full": full, "without": without, "text": self.say(Locale::ENGLISH) });
        self.details.iter().for_each(|(key, value)| object[*key] = value.clone());
        object
    }
}

/// The aspects in which a run may differ after entries were omitted. A service gets at most one about its data and one
/// about lost time: the most important one that differs.
fn aspects_to_compare(before: &States<'_>, after: &States<'_>) -> SortedSet<Aspect> {
    let mut aspects: SortedSet<Aspect> = (0..before.run.judgements.len()).map(Aspect::Expectation).collect();
    for states in [before, after] {
        let sources = states.lost_requests.keys().filter(|name| !is_curl(name));
        aspects.extend(sources.map(|name| Aspect::LostRequests(0, (*name).to_owned())));
        for (_, service) in states.run.recording.census.services() {
            let name = || service.name.clone();
            aspects.insert(Aspect::Running(name()));
            let data = [Aspect::Data(name()), Aspect::StartsWithoutData(name())];
            aspects.extend(data.into_iter().find(|aspect| before.of(aspect) != after.of(aspect)));
            // Downtime leaves out first starts, and the loss of only some replicas.
            let times = [Aspect::Downtime(name()), Aspect::Lost(name()), Aspect::Missing(name())];
            aspects.extend(times.into_iter().find(|aspect| time_differs(aspect, before, after)));
        }
    }
    for (line, answers) in &after.answers {
        // Only more successes or more errors count: a command that was left out has not stopped failing.
        let has_more = before.answers.get(line).is_none_or(|full| {
            full.successes < answers.successes || full.errors.len() < answers.errors.len()
        });
        if has_more {
            aspects.insert(Aspect::Command((*line).to_owned()));
        }
    }
    aspects
}

/// True if a downtime differs at all between two runs, or another span of time by a second or more.
fn time_differs(aspect: &Aspect, before: &States<'_>, after: &States<'_>) -> bool {
    let (State::Millis(first), State::Millis(second)) = (before.of(aspect), after.of(aspect)) else {
        return false;
    };
    let threshold_millis = if matches!(aspect, Aspect::Downtime(_)) { 1 } else { 1_000 };
    first.abs_diff(second) >= threshold_millis
}

/// What happens in the run `after` an omission, where the aspect is `second` instead of `first`.
fn omission_clause(aspect: &Aspect, first: &State, second: &State, after: &States<'_>) -> Words {
    match (aspect, first, second) {
        (Aspect::Command(line), State::Count(first), State::Count(second)) => {
            match after.answers[line.as_str()].errors.last() {
                Some(error) if second > first => {
                    words!("without-command-fails", line = &**line, error = *error)
                }
                _ => words!("without-command-succeeds", line = &**line),
            }
        }
        (_, State::Verdict(verdict), _) => {
            let key = match verdict {
                Verdict::Passed => "without-held",
                Verdict::Failed => "without-failed",
                Verdict::NotReached => "without-not-reached",
            };
            words!(key, clause = clause(aspect, first, second, after.run))
        }
        (Aspect::Data(service), State::Data(first), State::Data(second)) => {
            let [first, second] =
                [first, second].map(|state| words!("without-data-state", state = state.name()));
            words!("without-data", service = &**service, first, second)
        }
        _ => clause(aspect, first, second, after.run),
    }
}

impl State {
    fn json(&self) -> Value {
        match self {
            State::Node(node) => json!(node),
            State::Verdict(Verdict::Passed) => json!("passed"),
            State::Verdict(Verdict::Failed) => json!("failed"),
            State::Verdict(Verdict::NotReached) => json!("not reached"),
            State::Count(count) => json!(count),
            State::Millis(millis) => json!(millis * 1_000_000),
            State::Happened(has_happened) => json!(has_happened),
            State::Data(state) => json!(state.name()),
        }
    }
}

/// False if two states are equal, or differ by no more than any two draws do.
fn matters(aspect: &Aspect, first: &State, second: &State) -> bool {
    if let (Aspect::LostRequests(..), State::Count(first), State::Count(second)) = (aspect, first, second) {
        let (few, many) = (*first.min(second), *first.max(second));
        if few > 0 && (many < few * LOSS_FACTOR || many < few + LOSS_MARGIN) {
            return false;
        }
    }
    first != second
}

/// What happens in the other run, whose state is `second`.
fn clause(aspect: &Aspect, first: &State, second: &State, other: &RunOutcome) -> Words {
    let times = |key, service: &str, millis: [u64; 2]| {
        let [first, time] = millis.map(SimTime::from_millis);
        words!(key, service, time, first)
    };
    match (aspect, first, second) {
        (Aspect::Node { task, .. }, State::Node(first), State::Node(second)) => {
            let name =
                |node: &Option<String>| node.clone().map_or_else(|| words!("tie-no-node"), Words::Plain);
            words!("tie-other-node", task = &**task, other = name(second), node = name(first))
        }
        (Aspect::Expectation(index), _, State::Verdict(verdict)) => {
            let key = match verdict {
                Verdict::Passed => "tie-holds",
                Verdict::Failed => "tie-fails",
                Verdict::NotReached => "tie-not-reached",
            };
            words!(key, line = other.judgements[*index].at.line_label())
        }
        (Aspect::Downtime(service), State::Millis(first), State::Millis(second)) => {
            times("without-downtime", service, [*first, *second])
        }
        (Aspect::Lost(service), State::Millis(first), State::Millis(second)) => {
            times("without-lost", service, [*first, *second])
        }
        (Aspect::Missing(service), State::Millis(first), State::Millis(second)) => {
            times("without-missing", service, [*first, *second])
        }
        (Aspect::LostRequests(_, source), State::Count(first), State::Count(second)) => {
            words!("tie-losses", source = &**source, count = *second, first = *first)
        }
        (Aspect::Running(service), State::Count(first), State::Count(second)) => {
            words!("tie-running", service = &**service, count = *second, first = *first)
        }
        (Aspect::StartsWithoutData(service), State::Count(first), State::Count(second)) => {
            words!("without-moves", service = &**service, count = *second, first = *first)
        }
        (Aspect::DataLeft(service), _, State::Happened(true)) => {
            words!("tie-leaves-data", service = &**service)
        }
        (Aspect::DataLeft(service), ..) => words!("tie-keeps-data", service = &**service),
        (Aspect::FaultHit(service), _, State::Happened(true)) => words!("tie-hit", service = &**service),
        (Aspect::FaultHit(service), ..) => words!("tie-not-hit", service = &**service),
        _ => unreachable!("each aspect has one kind of state"),
    }
}

/// How the commands with one command line have ended.
#[derive(Default)]
struct Answers<'a> {
    successes: u64,
    /// The first line of the first error of each failure.
    errors: Vec<&'a str>,
}

/// Looks up the states of a run.
struct States<'a> {
    run: &'a RunOutcome,
    /// By command line.
    answers: SortedMap<&'a str, Answers<'a>>,
    /// By the name of the traffic source. The fields below are by the name of the service.
    lost_requests: SortedMap<&'a str, u64>,
    running: SortedMap<&'a str, u64>,
    left_data: SortedSet<&'a str>,
    data: OnceCell<SortedMap<String, DataState>>,
    impacts: OnceCell<SortedMap<String, ServiceImpact>>,
    hit_by_fault: SortedSet<&'a str>,
}

impl<'a> States<'a> {
    fn new(scenario: &'a Scenario, run: &'a RunOutcome) -> Self {
        let recording = &run.recording;
        let present = recording.census.services().filter(|(_, service)| !service.removed);
        let running = present.map(|(_, service)| (service.name.as_str(), service.counts.running)).collect();
        let mut lost_requests = SortedMap::new();
        for (source, tally) in scenario.setup.traffic.iter().zip(&recording.tallies) {
            for name in [source.name.as_str()].into_iter().chain(is_curl(&source.name).then_some(CURLS)) {
                *lost_requests.entry(name).or_default() += tally.total().failed();
            }
        }
        States {
            run,
            answers: answers(recording),
            lost_requests,
            running,
            left_data: services_that_left_data(recording),
            data: OnceCell::new(),
            impacts: OnceCell::new(),
            hit_by_fault: services_hit(recording),
        }
    }

    fn impacts(&self) -> &SortedMap<String, ServiceImpact> {
        let by_name = |impact: ServiceImpact| (impact.name.clone(), impact);
        self.impacts.get_or_init(|| self.run.recording.impact().into_iter().map(by_name).collect())
    }

    /// The sum of a metric of time over the services of one name.
    fn total_time(&self, key: &str, name: &str) -> State {
        let recording = &self.run.recording;
        let services = recording.census.services().filter(|(_, service)| service.name == name);
        let spans = services.filter_map(|(id, _)| recording.measurement(key, id)?.value);
        State::Millis(spans.sum::<u64>() / 1_000_000)
    }

    fn of(&self, aspect: &Aspect) -> State {
        let recording = &self.run.recording;
        match aspect {
            Aspect::Node { task, generation } => {
                // With other ties, the slot may have needed fewer tasks.
                let entry = tasks_named(recording, task).take(generation + 1).last();
                State::Node(
                    entry.and_then(|(_, entry)| entry.node).map(|node| recording.census.node_name(node)),
                )
            }
            Aspect::Expectation(index) => State::Verdict(self.run.judgements[*index].verdict),
            Aspect::Command(line) => {
                State::Count(self.answers.get(line.as_str()).map_or(0, |answers| answers.errors.len() as u64))
            }
            Aspect::LostRequests(_, source) => {
                State::Count(self.lost_requests.get(source.as_str()).copied().unwrap_or(0))
            }
            Aspect::Downtime(name) => State::Millis(
                self.impacts().get(name).map_or(0, |impact| impact.downtime().as_nanos() / 1_000_000),
            ),
            Aspect::Lost(name) => self.total_time(keys::REPLICA_TIME_LOST, name),
            Aspect::Missing(name) => self.total_time(keys::REPLICA_TIME_LISTED_AS_MISSING, name),
            Aspect::Running(service) => {
                State::Count(self.running.get(service.as_str()).copied().unwrap_or(0))
            }
            Aspect::DataLeft(service) => State::Happened(self.left_data.contains(service.as_str())),
            Aspect::Data(service) => {
                let fates = self.data.get_or_init(|| reports::analysis::data::fates_of_data(recording));
                State::Data(fates.get(service).copied().unwrap_or(DataState::Kept))
            }
            Aspect::StartsWithoutData(name) => {
                let services = recording.census.services().filter(|(_, service)| service.name == *name);
                State::Count(
                    services
                        .filter_map(|(id, _)| recording.measurement(keys::STARTS_WITHOUT_DATA, id)?.value)
                        .sum(),
                )
            }
            Aspect::FaultHit(service) => State::Happened(self.hit_by_fault.contains(service.as_str())),
        }
    }
}

/// True for the source of a single request of `curl`.
fn is_curl(source: &str) -> bool {
    source.strip_prefix("curl-").is_some_and(|number| number.parse::<u32>().is_ok())
}

/// The successes and errors of each command line in a recording.
fn answers(recording: &Recording) -> SortedMap<&str, Answers<'_>> {
    let mut lines = SortedMap::new();
    let mut answers: SortedMap<&str, Answers<'_>> = SortedMap::new();
    for record in &recording.facts {
        if let Fact::Command { command, line, .. } = &record.fact {
            lines.insert(*command, &**line);
        } else if let Fact::Answer { command, .. } = &record.fact
            && let Some(line) = lines.get(command)
        {
            let Answers { successes, errors } = answers.entry(*line).or_default();
            match recording.command_details(*command).errors.first() {
                Some(error) => errors.push(error.description.lines().next().unwrap_or_default()),
                None => *successes += 1,
            }
        }
    }
    answers
}

/// The tasks with a name such as `web.2`, oldest first.
fn tasks_named<'a>(recording: &'a Recording, name: &'a str) -> impl Iterator<Item = (TaskId, &'a TaskEntry)> {
    recording.census.tasks().filter(move |(task, _)| recording.census.task_name(*task) == name)
}

/// The services with a task that was lost or told to end because of a fault.
fn services_hit(recording: &Recording) -> SortedSet<&str> {
    let census = &recording.census;
    let caused = recording.facts.iter().filter(|record| recording.fault_behind(record.id).is_some());
    let tasks = caused.filter_map(|record| {
        if let Fact::Container { task, event, .. } = record.fact {
            matches!(event, ContainerEvent::Lost | ContainerEvent::Exited { .. }).then_some(task)
        } else if let Fact::TaskDesired { task, to, .. } = record.fact {
            (to > TaskState::Running).then_some(task)
        } else {
            None
        }
    });
    tasks.filter_map(|task| Some(census.service(census.task(task)?.service?)?.name.as_str())).collect()
}

/// The services with a task that started on another host than the one that has its data.
fn services_that_left_data(recording: &Recording) -> SortedSet<&str> {
    let census = &recording.census;
    let facts = recording.volumes().notes().iter().map(|note| &note.fact);
    let moved = facts.filter(|fact| fact.event.left().is_some_and(|left| left.copy.host != fact.copy.host));
    moved.filter_map(|fact| Some(census.service(census.task(fact.task)?.service?)?.name.as_str())).collect()
}
