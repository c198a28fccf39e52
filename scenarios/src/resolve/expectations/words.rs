//! Parses the words of expectations: task names, numbers of replicas, and docker's words for states.
use sim_core::model::{NodeState, TaskState, UpdateState};

use super::super::names::PlaceNames;
use super::super::reader::{Read, Reader};
use crate::error::{Location, NameKind};
use crate::expect::{ManagerCondition, Replica, ServiceCondition, TaskName};

/// The word for a missing subject or state.
pub(super) const NONE: &str = "none";

/// `web.2`, or `agent.w1` for a global service.
pub(in crate::resolve) fn task_name(
    reader: &mut Reader<'_>,
    text: &str,
    at: &Location,
    names: &PlaceNames,
) -> Option<TaskName> {
    let Some((service, replica)) = text.split_once('.').filter(|(service, _)| !service.is_empty()) else {
        let help = "write the service and the replica, such as `web.2`, or `agent.w1` for a global service";
        return reader.invalid(text, at, "task name", help);
    };
    let host = || names.hosts.get(replica).map(|host| Replica::Host(*host));
    let slot = replica.parse().ok().map(Replica::Slot);
    let Some(replica) = host().or(slot) else {
        return reader.unknown(
            replica,
            &reader.narrowed(at, replica),
            NameKind::Host,
            names.hosts.keys(),
            "hosts",
        );
    };
    Some(TaskName { service: service.to_owned(), replica })
}

/// `6/8`.
pub(super) fn replicas(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<ServiceCondition> {
    let parts = text.split_once('/');
    let parts = parts
        .and_then(|(running, desired)| Some((running.trim().parse().ok()?, desired.trim().parse().ok()?)));
    let Some((running, desired)) = parts else {
        let help = "write running and desired replicas as docker does, such as `6/6`";
        return reader.invalid(text, at, "number of replicas", help);
    };
    Some(ServiceCondition::Replicas { running, desired })
}

pub(super) fn update_state() -> impl Read<Option<UpdateState>> {
    word_or_none("update state", &UpdateState::ALL.map(|state| (state.name(), state)))
}

pub(super) fn node_state() -> impl Read<Option<NodeState>> {
    let states = [NodeState::Unknown, NodeState::Down, NodeState::Ready, NodeState::Disconnected];
    word_or_none("node status", &states.map(|state| (state.name(), state)))
}

pub(super) fn manager_status() -> impl Read<Option<ManagerCondition>> {
    let states = [ManagerCondition::Leader, ManagerCondition::Reachable, ManagerCondition::Unreachable];
    word_or_none("manager status", &states.map(|state| (state.word(), state)))
}

pub(super) fn task_state(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<TaskState> {
    let words = TaskState::ALL.map(|state| (state.name(), state));
    reader.word(text, at, "task state", &words)
}

/// Reads one of these words, or `none`.
fn word_or_none<T: Copy>(what: &'static str, words: &[(&'static str, T)]) -> impl Read<Option<T>> + use<T> {
    let words: Vec<_> =
        words.iter().map(|(word, meaning)| (*word, Some(*meaning))).chain([(NONE, None)]).collect();
    move |reader, text, at| reader.word(text, at, what, &words)
}
