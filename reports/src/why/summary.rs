//! The conclusions with which an answer begins: what is wrong with the subject, or happened against expectation.
//!
//! Each topic has a file. It says nothing unless the run shows its case.
use std::collections::BTreeMap;

use sim_core::Recording;
use sim_core::kernel::SimDuration;
use sim_core::metrics::TaskEntry;
use sim_core::model::{
    Availability, CommandId, Fact, FactRecord, NodeId, NodeState, ServiceId, ServiceMode, Subject, TaskId,
};

use super::history::kind_of_end;
use super::present::Troubles;
use super::restart_loops::restart_loops;
use super::{
    addresses, aliases, commands, hangs, needs, obstacles, overlaps, present, quorum, roots, traffic,
    updates, waits,
};
use crate::locale::Locale;
use crate::remarks::{Remark, latest_warnings};
use crate::story::Narrator;
use crate::updates::origin;
use crate::{Run, data, say};

/// Maximum number of services of one command that get conclusions.
const SERVICES_MAX: usize = 3;
/// For how long after the end of a task its trouble is not taken to be over.
const RECENT: SimDuration = SimDuration::from_secs(60);
/// Maximum number of the story's warnings among the conclusions.
const WARNINGS_MAX: usize = 4;

/// The conclusions about a subject: what is wrong now, and then what has happened. `state` is said if there is nothing else.
pub(super) fn summary(
    subject: Subject,
    state: &[String],
    run: &Run<'_>,
    narrator: &Narrator<'_>,
) -> Vec<String> {
    let locale = narrator.locale;
    let objects = &run.recording.census;
    let has_state =
        matches!(subject, Subject::Host(_) | Subject::Node(_) | Subject::Service(_) | Subject::Task(_));
    let Troubles { acute: mut sentences, latent } =
        if has_state { present::troubles(subject, run, narrator) } else { Troubles::default() };
    if let Subject::Service(service) = subject {
        // No repair of a fault helps these.
        sentences.splice(..0, waits::given_up(service, run, locale).unwrap_or_default());
    }
    if subject == Subject::Run || has_state && !quorum::can_commit(run) {
        sentences.extend(quorum::now(run, narrator));
    }
    sentences.extend(whereabouts(subject, run.recording, locale));
    let mut history = Vec::new();
    match subject {
        Subject::Service(service) => {
            sentences.extend(commands::last_failure(service, run, locale));
            sentences.extend(of_service(service, run, narrator));
            sentences.extend(aliases::of_service(service, run.recording, locale));
            // A warning says what ends the tasks of a loop, if the run shows that.
            history.extend(restart_loop(service, run, locale));
        }
        Subject::Task(task) => sentences.extend(of_task(task, run, narrator)),
        Subject::Node(node) => {
            let tasks = objects.tasks().filter(|(_, task)| task.node == Some(node)).map(|(task, _)| task);
            history = obstacles::failed_starts(tasks, run, narrator);
            sentences.extend(without_tasks(node, run, locale));
        }
        Subject::Command(command) => {
            sentences.extend(commands::failure(command, run, narrator));
            let services = last_changed_by(command, run.recording).into_iter();
            let conclusions = services.map(|service| of_service(service, run, narrator));
            sentences
                .extend(conclusions.filter(|sentences| !sentences.is_empty()).take(SERVICES_MAX).flatten());
        }
        Subject::Traffic(source) => {
            sentences.extend(aliases::of_traffic(source, run, locale));
            sentences.extend(traffic::causes(source, run, narrator));
        }
        Subject::Run => sentences.extend(needs::of_run(run.recording, locale)),
        Subject::Host(_) | Subject::Network(_) => {}
    }
    let concerns = |remark: &Remark| remark.concerns(subject, run.recording);
    history.splice(..0, latest_warnings(WARNINGS_MAX, concerns, run.recording, locale));
    let is_lasting = |about: &Subject| match about {
        Subject::Task(task) => objects.task(*task).is_some_and(|task| task.ended.is_none()),
        Subject::Host(_) | Subject::Node(_) | Subject::Run => false,
        Subject::Service(_) | Subject::Network(_) | Subject::Command(_) | Subject::Traffic(_) => true,
    };
    let still_holds = |remark: &Remark| concerns(remark) && remark.about.iter().any(is_lasting);
    if sentences.is_empty() && latest_warnings(1, still_holds, run.recording, locale).is_empty() {
        match present::all_is_well(subject, !history.is_empty(), run, narrator) {
            Some(all_is_well) => {
                let is_over = history.is_empty() || !has_lost_task_lately(subject, run.recording);
                sentences.extend((latent.is_empty() && is_over).then_some(all_is_well));
            }
            // The first sentence about a service counts its tasks, and the next one says why some are missing.
            None if matches!(subject, Subject::Service(_)) && history.is_empty() => {
                sentences.extend(state.get(..2).map(|both| both.join("; ")));
            }
            None if has_state && history.is_empty() && latent.is_empty() => {
                sentences.extend(state.first().cloned())
            }
            None => {}
        }
    }
    history.retain(|sentence| !sentences.contains(sentence));
    [sentences, latent, history].concat()
}

fn restart_loop(service: ServiceId, run: &Run<'_>, locale: Locale) -> Option<String> {
    restart_loops(run.view.store()?.service(service)?, run.recording, locale)
}

/// True if a task of a service or on a node has recently ended by itself.
fn has_lost_task_lately(subject: Subject, recording: &Recording) -> bool {
    let mut recent =
        recording.facts.iter().rev().take_while(|record| recording.ended.since(record.time) <= RECENT);
    recent.any(|record| {
        let Subject::Task(task) = record.fact.subject() else { return false };
        let is_own = |task: &TaskEntry| {
            [task.service.map(Subject::Service), task.node.map(Subject::Node)].contains(&Some(subject))
        };
        kind_of_end(&record.fact).is_some() && recording.census.task(task).is_some_and(is_own)
    })
}

/// Where the data of a service or of a task's service is now, if it does not have all of it.
fn whereabouts(subject: Subject, recording: &Recording, locale: Locale) -> Vec<String> {
    let objects = &recording.census;
    let of_task = if let Subject::Task(task) = subject {
        objects.task(task).and_then(|task| task.service)
    } else {
        None
    };
    let service = if let Subject::Service(service) = subject { Some(service) } else { of_task };
    let Some(service) = service.and_then(|service| objects.service(service)) else { return Vec::new() };
    let own = data::troubles(recording).into_iter().find(|trouble| trouble.service == service.name);
    own.map_or_else(Vec::new, |trouble| trouble.whereabouts(objects, locale))
}

fn of_service(service: ServiceId, run: &Run<'_>, narrator: &Narrator<'_>) -> Vec<String> {
    let locale = narrator.locale;
    let own = run.recording.census.tasks().filter(|(_, task)| task.service == Some(service));
    let tasks: Vec<TaskId> = own.map(|(task, _)| task).collect();
    let mut sentences = needs::of_service(service, run.recording, locale);
    sentences.extend(roots::of_service(service, run, narrator));
    sentences.extend(addresses::of_service(service, run, locale));
    sentences.extend(obstacles::of_service(service, &tasks, run, narrator));
    sentences.extend(hangs::hangs(&tasks, run, narrator));
    if let Some(reaction) = updates::failure_action(service, None, run, narrator) {
        // What ends its tasks comes before what the update has done about that.
        let lacks_tasks =
            run.recording.census.service(service).is_some_and(|entry| entry.counts.running < entry.desired());
        if lacks_tasks || restart_loop(service, run, locale).is_some() {
            sentences.extend(roots::recent_warnings(service, run.recording, locale));
        }
        sentences.push(reaction);
    }
    sentences.extend(overlaps::overlap(&tasks, run, narrator));
    sentences
}

fn of_task(task: TaskId, run: &Run<'_>, narrator: &Narrator<'_>) -> Vec<String> {
    let locale = narrator.locale;
    let mut sentences = obstacles::of_task(task, run, narrator);
    sentences.extend(hangs::hangs(&[task], run, narrator));
    let entry = run.recording.census.task(task);
    let service = entry.and_then(|task| task.service);
    if let Some(service) = service {
        sentences.extend(needs::of_service(service, run.recording, locale));
        if entry.is_some_and(|task| task.ended.is_none()) {
            sentences.extend(roots::of_service(service, run, narrator));
        }
    }
    sentences.extend(addresses::of_task(task, run, locale));
    sentences.extend(service.and_then(|service| updates::failure_action(service, Some(task), run, narrator)));
    let successor =
        run.recording.census.tasks().find(|(other, _)| narrator.predecessor(*other) == Some(task));
    let tasks: Vec<TaskId> = [task].into_iter().chain(successor.map(|(successor, _)| successor)).collect();
    sentences.extend(overlaps::overlap(&tasks, run, narrator));
    sentences
}

/// The services whose present spec goes back to a command.
fn last_changed_by(command: CommandId, recording: &Recording) -> Vec<ServiceId> {
    let mut changes = BTreeMap::new();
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
fn without_tasks(node: NodeId, run: &Run<'_>, locale: Locale) -> Option<String> {
    let objects = &run.recording.census;
    let entry = objects.node(node).filter(|entry| !entry.removed)?;
    let is_available = entry.state == NodeState::Ready && entry.availability == Availability::Active;
    let is_replicated = |service: ServiceId| {
        objects.service(service).is_some_and(|service| matches!(service.mode, ServiceMode::Replicated { .. }))
    };
    let replicas: Vec<Option<NodeId>> = run
        .view
        .store()?
        .tasks()
        .filter(|task| task.is_active() && task.service.is_some_and(is_replicated))
        .map(|task| task.node)
        .collect();
    if !is_available || replicas.is_empty() || replicas.iter().any(|on| on.is_none_or(|on| on == node)) {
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
