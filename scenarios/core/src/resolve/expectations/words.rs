//! Parses the words of expectations: task names, numbers of replicas, and docker's words for states.
use sim_core::model::{NodeState, TaskState, UpdateState};

use super::super::names::PlaceNames;
use super::super::reader::Reader;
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

pub(super) fn update_state(
    reader: &mut Reader<'_>,
    text: &str,
    at: &Location,
) -> Option<Option<UpdateState>> {
    let words = UpdateState::ALL.map(|state| (state.name(), Some(state)));
    reader.word(text, at, "update state", &with_none(&words))
}

pub(super) fn node_state(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<Option<NodeState>> {
    let states = [NodeState::Unknown, NodeState::Down, NodeState::Ready, NodeState::Disconnected];
    let words = states.map(|state| (state.name(), Some(state)));
    reader.word(text, at, "node status", &with_none(&words))
}

pub(super) fn manager_status(
    reader: &mut Reader<'_>,
    text: &str,
    at: &Location,
) -> Option<Option<ManagerCondition>> {
    let words = [
        ("Leader", Some(ManagerCondition::Leader)),
        ("Reachable", Some(ManagerCondition::Reachable)),
        ("Unreachable", Some(ManagerCondition::Unreachable)),
    ];
    reader.word(text, at, "manager status", &with_none(&words))
}

pub(super) fn task_state(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<TaskState> {
    let words = TaskState::ALL.map(|state| (state.name(), state));
    reader.word(text, at, "task state", &words)
}

fn with_none<'a, T: Copy>(words: &[(&'a str, Option<T>)]) -> Vec<(&'a str, Option<T>)> {
    words.iter().copied().chain([(NONE, None)]).collect()
}
