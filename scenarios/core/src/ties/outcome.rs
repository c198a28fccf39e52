//! The outcome of a run, reduced to what users act on, and how another run differs from it.
//!
//! Runs with other ties have other task ids, so everything is matched by name.
use std::collections::{BTreeMap, BTreeSet};

use sim_core::Recording;
use sim_core::internal::Events;
use sim_core::metrics::TaskEntry;
use sim_core::model::{ContainerEvent, Fact, ObjectId, Subject, TaskId, TaskState};

use super::Scope;
use crate::Scenario;
use crate::runner::{RunOutcome, Verdict};
use crate::words::{Words, words};

/// Two numbers of lost requests above zero differ if one is this many times the other, and larger by [`LOSS_MARGIN`].
const LOSS_FACTOR: u64 = 2;
const LOSS_MARGIN: u64 = 10;

/// A part of the outcome. The more important ones sort first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Aspect {
    /// The node of a task, which is the `generation`-th with its name, from 0.
    Node { task: String, generation: usize },
    /// The verdict of the expectation with this index.
    Expectation(usize),
    /// The failed requests of the traffic source with this index.
    LostRequests(usize),
    /// The running tasks of a service at the end.
    Running(String),
    /// Whether a replica of a service with local data has run on several nodes.
    DataLeft(String),
    /// Whether a fault has ended a task of a service.
    FaultHit(String),
}

/// What a run has for an [`Aspect`].
#[derive(Clone, Debug, PartialEq, Eq)]
enum State {
    Node(Option<String>),
    Verdict(Verdict),
    Count(u64),
    Happened(bool),
}

/// The aspects that are compared, with their states in the first run.
#[derive(Debug, Default)]
pub(super) struct Outcome(BTreeMap<Aspect, State>);

impl Aspect {
    /// Its name in JSON.
    pub(super) fn kind(&self) -> &'static str {
        match self {
            Aspect::Node { .. } => "node",
            Aspect::Expectation(_) => "expectation",
            Aspect::LostRequests(_) => "lost requests",
            Aspect::Running(_) => "running tasks",
            Aspect::DataLeft(_) => "volume",
            Aspect::FaultHit(_) => "fault",
        }
    }
}

impl Outcome {
    pub(super) fn within(scope: Scope, scenario: &Scenario, run: &RunOutcome) -> Self {
        let census = &run.recording.census;
        let services: BTreeSet<&str> = census.services().map(|(_, service)| service.name.as_str()).collect();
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
            sources.map(|(index, _)| Aspect::LostRequests(index)).chain(aspects).collect()
        };
        let aspects: Vec<Aspect> = match scope {
            Scope::Expectations => expectations.collect(),
            Scope::Run => expectations.chain(of_service(None)).collect(),
            Scope::Subject(Subject::Traffic(traffic)) => vec![Aspect::LostRequests(traffic.index())],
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
        let states = States::new(run);
        Outcome(aspects.into_iter().map(|aspect| (aspect.clone(), states.of(&aspect))).collect())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The aspects in which another run differs, each with a clause that says what happens there.
    pub(super) fn differences(&self, scenario: &Scenario, other: &RunOutcome) -> BTreeMap<Aspect, Words> {
        let states = States::new(other);
        let difference = |(aspect, first): (&Aspect, &State)| {
            let second = Some(states.of(aspect)).filter(|second| second != first)?;
            Some((aspect.clone(), clause(aspect, first, &second, scenario, other)?))
        };
        self.0.iter().filter_map(difference).collect()
    }
}

/// What happens in the other run, whose state is `second`. None if the difference is too small to matter.
fn clause(
    aspect: &Aspect,
    first: &State,
    second: &State,
    scenario: &Scenario,
    other: &RunOutcome,
) -> Option<Words> {
    Some(match (aspect, first, second) {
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
            words!(key, line = other.judgements[*index].at.line.to_string())
        }
        (Aspect::LostRequests(index), State::Count(first), State::Count(second)) => {
            let (few, many) = (*first.min(second), *first.max(second));
            if few > 0 && (many < few * LOSS_FACTOR || many < few + LOSS_MARGIN) {
                return None;
            }
            let source = &scenario.setup.traffic[*index].name;
            words!("tie-losses", source = &**source, count = *second, first = *first)
        }
        (Aspect::Running(service), State::Count(first), State::Count(second)) => {
            words!("tie-running", service = &**service, count = *second, first = *first)
        }
        (Aspect::DataLeft(service), _, State::Happened(true)) => {
            words!("tie-leaves-data", service = &**service)
        }
        (Aspect::DataLeft(service), ..) => words!("tie-keeps-data", service = &**service),
        (Aspect::FaultHit(service), _, State::Happened(true)) => words!("tie-hit", service = &**service),
        (Aspect::FaultHit(service), ..) => words!("tie-not-hit", service = &**service),
        _ => unreachable!("each aspect has one kind of state"),
    })
}

/// Looks up the states of a run.
struct States<'a> {
    run: &'a RunOutcome,
    running: BTreeMap<&'a str, u64>,
    left_data: BTreeSet<&'a str>,
    hit: BTreeSet<&'a str>,
}

impl<'a> States<'a> {
    fn new(run: &'a RunOutcome) -> Self {
        let recording = &run.recording;
        let present = recording.census.services().filter(|(_, service)| !service.removed);
        let running = present.map(|(_, service)| (service.name.as_str(), service.counts.running)).collect();
        States { run, running, left_data: services_that_left_data(recording), hit: services_hit(recording) }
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
            Aspect::LostRequests(index) => {
                State::Count(recording.tallies.get(*index).map_or(0, |tally| tally.total().failed()))
            }
            Aspect::Running(service) => {
                State::Count(self.running.get(service.as_str()).copied().unwrap_or(0))
            }
            Aspect::DataLeft(service) => State::Happened(self.left_data.contains(service.as_str())),
            Aspect::FaultHit(service) => State::Happened(self.hit.contains(service.as_str())),
        }
    }
}

/// The tasks with a name such as `web.2`, oldest first.
fn tasks_named<'a>(recording: &'a Recording, name: &'a str) -> impl Iterator<Item = (TaskId, &'a TaskEntry)> {
    recording.census.tasks().filter(move |(task, _)| recording.census.task_name(*task) == name)
}

/// The services with a task that was lost or told to end because of a fault.
fn services_hit(recording: &Recording) -> BTreeSet<&str> {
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
fn services_that_left_data(recording: &Recording) -> BTreeSet<&str> {
    let census = &recording.census;
    let facts = recording.volumes().notes().iter().map(|note| &note.fact);
    let moved = facts.filter(|fact| fact.event.left().is_some_and(|left| left.copy.host != fact.copy.host));
    moved.filter_map(|fact| Some(census.service(census.task(fact.task)?.service?)?.name.as_str())).collect()
}
