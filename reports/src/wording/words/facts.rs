//! Gives each fact its detail. Docker's own messages become plain words where they are known.
use sim_core::Recording;
use sim_core::client::pretty;
use sim_core::model::node::{CallFailure, NodeMessage};
use sim_core::model::task::NonZeroExit;
use sim_core::model::{
    ContainerEvent, Fact, FactRecord, HostId, Loss, RaftRole, SessionEvent, Subject, TaskId, TaskState,
    UpdateState,
};

use super::requests::requests_failed;
use super::{availability, typed};
use crate::analysis::fact_kinds::{FactKind, Weight, kind_of};
use crate::analysis::task_names::Age;
use crate::say;
use crate::wording::fault_groups::no_effect;
use crate::wording::locale::Locale;

impl Age {
    /// Names with the words that tell their age: `the old web.1`.
    pub(crate) fn of(self, names: &str, locale: Locale) -> String {
        match self {
            Age::Current => names.to_owned(),
            Age::Old | Age::Older => say!(locale, "name-old", names),
            Age::New => say!(locale, "name-new", names),
        }
    }
}

/// A fact in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Wording {
    pub(crate) kind: FactKind,
    pub(crate) subject: Subject,
    pub(crate) age: Age,
    pub(crate) detail: String,
}

/// A fact in words, as far as they do not depend on other facts. The narrator adds the rest: the names of faults, the
/// age of tasks, and what a new spec changes.
pub(crate) fn describe(record: &FactRecord, recording: &Recording, locale: Locale) -> Wording {
    let objects = &recording.census;
    let list = |tasks: &[TaskId]| locale.enumerate(tasks.iter().map(|task| objects.task_name(*task))).text;
    describe_naming(record, recording, &list, locale)
}

/// Like [`describe`], with a function that lists the tasks in the detail.
pub(crate) fn describe_naming(
    record: &FactRecord,
    recording: &Recording,
    list: &dyn Fn(&[TaskId]) -> String,
    locale: Locale,
) -> Wording {
    let kind = kind_of(record, &recording.census);
    let detail = detail(record, kind, recording, list, locale);
    Wording { kind, subject: record.fact.subject(), age: Age::Current, detail }
}

/// What the sentence of a fact says beyond its kind and its subject.
#[expect(clippy::wildcard_enum_match_arm, reason = "other facts have no detail")]
fn detail(
    record: &FactRecord,
    kind: FactKind,
    recording: &Recording,
    list: &dyn Fn(&[TaskId]) -> String,
    locale: Locale,
) -> String {
    let objects = &recording.census;
    let host = |host: &HostId| objects.names().host(*host).to_owned();
    match &record.fact {
        Fact::Command { line, host: on, .. } => {
            say!(locale, "detail-command", line = typed(line), host = host(on))
        }
        Fact::Answer { exit, took, .. } => {
            say!(locale, "detail-answer", exit, took = locale.span(took.as_nanos()))
        }
        Fact::WithoutEffect(reason) => no_effect(reason, objects.names(), locale),
        Fact::Note { text } => crate::on_one_line(text),
        Fact::RaftRole { role: RaftRole::Follower, leader: Some(leader), .. } => host(leader),
        Fact::RaftRole { term, .. } => term.to_string(),
        Fact::NodeFailed { error, .. } if CallFailure::of(error) == CallFailure::Unreachable => {
            say!(locale, "detail-no-manager")
        }
        Fact::NodeFailed { error, .. } => error.to_string(),
        Fact::Lost { loss: Loss::Reports { nodes, tasks }, .. } => {
            let lists =
                [locale.enumerate(nodes.iter().map(|node| objects.node_name(*node))).text, list(tasks)];
            let lists: Vec<String> = lists.into_iter().filter(|list| !list.is_empty()).collect();
            locale.conjoin(&lists)
        }
        Fact::NodeStatus { message, .. } if kind == FactKind::NodeDown => match NodeMessage::of(message) {
            Some(NodeMessage::NotRegistered) => say!(locale, "detail-not-registered"),
            _ => message.to_string(),
        },
        Fact::NodeStatus { to, .. } if kind == FactKind::NodeState => pretty(to.name()),
        Fact::NodeAvailability { to, .. } => availability(*to, locale),
        Fact::TaskAssigned { node, .. } => objects.node_name(*node),
        Fact::TaskState { to, .. } if kind == FactKind::TaskProgress => pretty(to.name()),
        Fact::TaskState { err, .. } if kind != FactKind::TaskNeverRan => {
            match NonZeroExit::of(err).filter(|_| kind == FactKind::TaskExited) {
                Some(exit) => {
                    say!(locale, "detail-exit", code = exit.code.to_string(), unhealthy = exit.unhealthy)
                }
                None => err.to_string(),
            }
        }
        Fact::TaskDesired { to, .. } if kind == FactKind::TaskRetired => pretty(to.name()),
        Fact::Container { event: ContainerEvent::Exited { code }, host: on, .. } => {
            say!(locale, "detail-exit-on", code = code.to_string(), host = host(on))
        }
        Fact::Container { host: on, .. } if kind.weight() == Weight::Step => host(on),
        Fact::RequestsFailed(failed) => requests_failed((record.id, failed), false, recording, list, locale),
        Fact::Backends { tasks, .. } => list(tasks),
        _ => String::new(),
    }
}

/// Docker's own message about a fact, if [`describe`] replaces it with other words. Operators search for it.
#[expect(clippy::wildcard_enum_match_arm, reason = "other facts have no message")]
pub(crate) fn docker_message(fact: &Fact) -> Option<&str> {
    match fact {
        Fact::Session { event: SessionEvent::Failed { error, .. }, .. } => Some(error),
        Fact::NodeFailed { error, .. } if CallFailure::of(error) == CallFailure::Unreachable => Some(error),
        Fact::NodeStatus { message, .. } => NodeMessage::of(message)
            .filter(|known| *known != NodeMessage::HeartbeatFailure)
            .map(NodeMessage::text),
        Fact::TaskState { to: TaskState::Failed, err, .. } if NonZeroExit::of(err).is_some() => Some(err),
        Fact::ServiceUpdateStatus {
            to: Some(UpdateState::Paused | UpdateState::RollbackStarted | UpdateState::RollbackPaused),
            message,
            ..
        } => Some(message),
        _ => None,
    }
}
