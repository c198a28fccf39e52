//! What the topics say about a subject, and whether that still holds.
//!
//! Each topic has a file. It says nothing unless the run shows its case.

use sim_core::Recording;
use sim_core::internal::{Event, Events, FaultKind, Faults};
use sim_core::kernel::{SimDuration, SortedMap};
use sim_core::model::{
    Availability, CommandId, Fact, FactRecord, NodeId, NodeState, ProxyFact, ServiceId, ServiceMode, Subject,
    TaskId, UpdateState, constraint,
};

use super::history::{kind_of_end, lifetimes};
use super::restart_loops::restart_loops;
use super::state::service_of;
use super::{
    addresses, aliases, commands, hangs, needs, obstacles, overlaps, quorum, roots, traffic, updates,
};
use crate::locale::Locale;
use crate::losses::answered;
use crate::remarks::Remark;
use crate::remarks::proxies::is_still_noticed;
use crate::story::Narrator;
use crate::updates::origin;
use crate::{Run, data, say};

/// Maximum number of services of one command that get conclusions.
const SERVICES_MAX: usize = 3;
/// For how long after the end of a task its trouble is not taken to be over.
const TASK_TROUBLE_WINDOW: SimDuration = SimDuration::from_secs(60);
/// For how long the end of a task counts as a trouble of its node. It is short, as the next task may go elsewhere.
const NODE_TROUBLE_WINDOW: SimDuration = SimDuration::from_secs(15);

/// Sentences about a subject.
#[derive(Default)]
pub(super) struct Conclusions {
    /// What is wrong now, the most important first.
    pub(super) present: Vec<String>,
    /// What has happened.
    pub(super) past: Vec<String>,
}

/// Asks each topic that applies to a subject for its sentences.
pub(super) fn conclusions(subject: Subject, run: &Run<'_>, narrator: &Narrator<'_>) -> Conclusions {
    let locale = narrator.locale;
    let present = match subject {
        Subject::Service(service) => {
            let mut conclusions = of_service(service, run, narrator);
            conclusions.present.extend(commands::last_failure(service, run, locale));
            conclusions.present.extend(aliases::of_service(service, run.recording, locale));
            return conclusions;
        }
        Subject::Task(task) => return of_task(task, run, narrator),
        Subject::Node(node) => {
            let tasks = || run.recording.census.tasks().filter(|(_, task)| task.node == Some(node));
            let starts = obstacles::failed_starts(tasks().map(|(task, _)| task), run, narrator);
            let goes_on = tasks().any(|(task, entry)| {
                !entry.has_run && has_ended_recently(task, run.recording, NODE_TROUBLE_WINDOW)
            });
            return Conclusions { present: if goes_on { starts.clone() } else { Vec::new() }, past: starts };
        }
        Subject::Command(command) => {
            let services = last_changed_by(command, run.recording).into_iter();
            let by_service = services
                .map(|service| of_service(service, run, narrator))
                .map(|conclusions| [conclusions.present, conclusions.past].concat());
            let of_services =
                by_service.filter(|sentences| !sentences.is_empty()).take(SERVICES_MAX).flatten();
            commands::failure(command, run, narrator).into_iter().chain(of_services).collect()
        }
        Subject::Traffic(source) => aliases::of_traffic(source, run, locale)
            .into_iter()
            .chain(traffic::causes(source, run, narrator))
            .collect(),
        Subject::Run => [quorum::now(run, narrator), needs::of_run(run.recording, locale)].concat(),
        Subject::Host(_) | Subject::Network(_) => Vec::new(),
    };
    Conclusions { present, past: Vec::new() }
}

/// True if a warning is about something that is still there, or about tasks that keep ending.
pub(super) fn still_holds(remark: &Remark, subject: Subject, run: &Run<'_>, locale: Locale) -> bool {
    let recording = run.recording;
    !is_resolved(remark, run, locale)
        && remark.about.iter().any(|about| match (*about, subject) {
            (Subject::Task(task), Subject::Host(_) | Subject::Node(_)) => {
                has_ended_recently(task, recording, NODE_TROUBLE_WINDOW)
            }
            (Subject::Task(task), _) => {
                recording.census.task(task).is_some_and(|task| task.ended.is_none() && !task.removed)
                    || has_ended_recently(task, recording, TASK_TROUBLE_WINDOW)
            }
            (Subject::Host(_) | Subject::Node(_) | Subject::Run, _) => false,
            (Subject::Service(_) | Subject::Network(_) | Subject::Command(_) | Subject::Traffic(_), _) => {
                true
            }
        })
}

/// True if the run shows that a warning is over: its proxy no longer finds the problem or polls again, or its service has
/// got other labels or networks and answers its requests.
fn is_resolved(remark: &Remark, run: &Run<'_>, locale: Locale) -> bool {
    if let Some(is_noticed) = is_still_noticed(remark, run, locale) {
        return !is_noticed;
    }
    let recording = run.recording;
    let has_changed = |about: &Subject| {
        let Subject::Service(service) = about else { return false };
        let name = recording.census.service_name(*service);
        let [then, now] = [remark.at, recording.ended].map(|time| {
            recording
                .specs
                .until(&name, time)
                .next_back()
                .map(|spec| (&spec.annotations.labels, &spec.task.networks))
        });
        then != now && answered(*service, run, locale).is_some()
    };
    let is_poll_of_proxy = |event: Event<'_>| {
        let Event::Proxy(ProxyFact::PollFails { proxy, .. } | ProxyFact::PollSucceeds { proxy }) = event
        else {
            return false;
        };
        remark.about.contains(&Subject::Task(*proxy))
    };
    let polls = recording.further_events().filter(|record| is_poll_of_proxy(record.fact));
    let mut polls = polls.skip_while(|record| record.time != remark.at).skip(1);
    remark.about.iter().any(has_changed) || polls.next().is_some()
}

/// True if a task has ended by itself within some time before the end of the run, and nobody has repaired or changed anything since.
fn has_ended_recently(task: TaskId, recording: &Recording, within: SimDuration) -> bool {
    let Some(end) = recording.census.task(task).and_then(|task| recording.fact(task.ended?)) else {
        return false;
    };
    let may_resolve = |record: &FactRecord| {
        matches!(
            record.fact,
            Fact::ServiceUpdated { .. } | Fact::ServiceCreated { .. } | Fact::ServiceRemoved { .. }
        ) || recording.census.fault(record).is_some_and(FaultKind::is_repair)
    };
    kind_of_end(&end.fact).is_some()
        && recording.ended.since(end.time) <= within
        && !recording.facts.iter().rev().take_while(|record| end.id < record.id).any(may_resolve)
}

/// A sentence about the restart loops of a service, or of the replica of a task, if there are any.
pub(super) fn restart_loop(subject: Subject, run: &Run<'_>, locale: Locale) -> Option<String> {
    let service = run.view.store()?.service(service_of(subject, run.recording)?)?;
    let only_task = if let Subject::Task(task) = subject { Some(task) } else { None };
    restart_loops(service, only_task, run.recording, locale)
}

/// Where the data of a service or of a task's service is now, if it does not have all of it.
pub(super) fn whereabouts(subject: Subject, recording: &Recording, locale: Locale) -> Vec<String> {
    let objects = &recording.census;
    let Some(service) = service_of(subject, recording).and_then(|service| objects.service(service)) else {
        return Vec::new();
    };
    let trouble = data::troubles(recording).into_iter().find(|trouble| trouble.service == service.name);
    let Some(trouble) = trouble else { return Vec::new() };
    let mut lines = trouble.whereabouts(recording, locale);
    if let Some(line) = lines.first_mut() {
        *line = format!("{}: {line}", trouble.verdict(false, locale));
    }
    lines
}

fn of_service(service: ServiceId, run: &Run<'_>, narrator: &Narrator<'_>) -> Conclusions {
    let locale = narrator.locale;
    let objects = &run.recording.census;
    let entries = objects.tasks().filter(|(_, task)| task.service == Some(service));
    let tasks: Vec<TaskId> = entries.map(|(task, _)| task).collect();
    let entry = objects.service(service);
    let lacks_tasks =
        entry.is_some_and(|entry| entry.mode.is_job() || entry.counts.running < entry.desired());
    // After a failed update with `start-first`, the old tasks run beside those that keep failing.
    let has_more = entry.is_some_and(|entry| entry.counts.wanted > entry.counts.running);
    let has_not_started = |task: &TaskId| {
        objects.task(*task).is_some_and(|task| !task.has_run)
            && has_ended_recently(*task, run.recording, TASK_TROUBLE_WINDOW)
    };
    let still_fails = (lacks_tasks || has_more) && tasks.iter().any(has_not_started);
    let mut present = needs::of_service(service, run.recording, locale);
    present.extend(roots::of_service(service, run, narrator));
    present.extend(addresses::of_service(service, run, locale));
    if still_fails {
        present.extend(roots::recent_warnings(service, run.recording, locale).pop());
    }
    present.extend(obstacles::of_service(service, if still_fails { &tasks } else { &[] }, run, narrator));
    let mut past = Vec::from_iter(updates::failure_action(service, None, run, narrator));
    if entry.is_some_and(|entry| entry.update == Some(UpdateState::RollbackStarted)) {
        present.append(&mut past);
    }
    past.extend(obstacles::failed_starts(tasks.iter().copied().filter(|_| !still_fails), run, narrator));
    Conclusions { present, past }.with_containers(&tasks, &tasks, run, narrator)
}

fn of_task(task: TaskId, run: &Run<'_>, narrator: &Narrator<'_>) -> Conclusions {
    let locale = narrator.locale;
    let entry = run.recording.census.task(task);
    let service = entry.and_then(|task| task.service);
    let obstacles = obstacles::of_task(task, run, narrator);
    let is_new = entry.is_some_and(|task| !task.has_run && task.ended.is_none());
    let (mut present, mut past) = if is_new { (obstacles, Vec::new()) } else { (Vec::new(), obstacles) };
    if let Some(service) = service {
        present.extend(needs::of_service(service, run.recording, locale));
        if entry.is_some_and(|task| task.ended.is_none()) {
            present.extend(roots::of_service(service, run, narrator));
        }
        past.extend(updates::failure_action(service, Some(task), run, narrator));
    }
    present.extend(addresses::of_task(task, run, locale));
    let successor =
        run.recording.census.tasks().find(|(other, _)| narrator.predecessor(*other) == Some(task));
    let both: Vec<TaskId> = [task].into_iter().chain(successor.map(|(successor, _)| successor)).collect();
    Conclusions { present, past }.with_containers(&[task], &both, run, narrator)
}

impl Conclusions {
    /// Adds the hangs of some tasks, and that one of `successors` has started beside its predecessor.
    fn with_containers(
        mut self,
        tasks: &[TaskId],
        successors: &[TaskId],
        run: &Run<'_>,
        narrator: &Narrator<'_>,
    ) -> Self {
        let lifetimes = lifetimes(run.recording);
        let is_over = |task: TaskId| lifetimes.get(&task).is_some_and(|life| life.end.is_some());
        // What concerns a container that has ended belongs to the past.
        for (sentences, over) in [(&mut self.present, false), (&mut self.past, true)] {
            let selected_tasks: Vec<TaskId> =
                tasks.iter().copied().filter(|task| is_over(*task) == over).collect();
            sentences.extend(hangs::hangs(&selected_tasks, run, narrator));
            let is_selected =
                |task: &TaskId| (is_over(*task) || narrator.predecessor(*task).is_some_and(is_over)) == over;
            let selected_successors: Vec<TaskId> = successors.iter().copied().filter(is_selected).collect();
            sentences.extend(overlaps::overlap(&selected_successors, run, narrator));
        }
        self
    }
}

/// The services whose present spec goes back to a command.
fn last_changed_by(command: CommandId, recording: &Recording) -> Vec<ServiceId> {
    let mut changes = SortedMap::new();
    for record in &recording.facts {
        if let Fact::ServiceCreated { service } | Fact::ServiceUpdated { service } = record.fact {
            changes.insert(service, record.id);
        }
    }
    let is_asked = |origin: &FactRecord| origin.fact.subject() == Subject::Command(command);
    changes.retain(|_, change| origin(recording, *change).is_some_and(is_asked));
    changes.into_keys().collect()
}

/// Why a node that has become available runs no replica, if no task has been placed since.
pub(super) fn without_tasks(node: NodeId, run: &Run<'_>, locale: Locale) -> Option<String> {
    let objects = &run.recording.census;
    let entry = objects.node(node).filter(|entry| !entry.removed)?;
    let is_available = entry.state == NodeState::Ready && entry.availability == Availability::Active;
    if !is_available || !has_replicas_only_elsewhere(node, run) {
        return None;
    }
    let makes_available = |record: &FactRecord| {
        let is_return = matches!(record.fact, Fact::NodeStatus { from: NodeState::Down, .. })
            || matches!(record.fact, Fact::NodeCreated { .. } | Fact::NodeAvailability { .. });
        is_return && record.fact.subject() == Subject::Node(node)
    };
    let is_placement = |record: &FactRecord| matches!(record.fact, Fact::TaskAssigned { .. });
    let last = run.recording.facts.iter().rfind(|record| makes_available(record) || is_placement(record))?;
    makes_available(last)
        .then(|| say!(locale, "why-no-replicas", node = objects.node_name(node), at = locale.time(last.time)))
}

/// True if the constraints of some replicated tasks allow a node, and all of these tasks are on other nodes.
fn has_replicas_only_elsewhere(node: NodeId, run: &Run<'_>) -> bool {
    let Some(store) = run.view.store() else { return false };
    let Some(stored_node) = store.node(node) else { return false };
    let is_replicated = |id: ServiceId| {
        run.recording
            .census
            .service(id)
            .is_some_and(|service| matches!(service.mode, ServiceMode::Replicated { .. }))
    };
    let mut any_fits = false;
    for task in store.tasks().filter(|task| task.is_active() && task.service.is_some_and(is_replicated)) {
        let fits = constraint::node_matches(&task.spec.constraints(), stored_node, run.view.seed());
        if task.node == Some(node) || fits && task.node.is_none() {
            return false;
        }
        any_fits |= fits;
    }
    any_fits
}
