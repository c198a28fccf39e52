//! Expectations in words.
//!
//! The text of an expectation repeats the keys of the file. Sweeps store it and lessons refer to it, so its English must not
//! change.
use sim_core::client::pretty;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::Names;
use sim_core::model::{FailureCause, HostId, NodeState, UpdateState};

use crate::expect::objective::ANY_SHARE;
use crate::expect::{DataCondition, latency_key};
use crate::words::{Words, words};
use crate::{
    Bounds, ClusterCondition, CommandOutcome, ContainerCount, Expectation, ExpectationSubject,
    ManagerCondition, NodeCondition, Objective, Replica, ServiceCondition, TaskCondition, TrafficCondition,
    When,
};

/// `at 29s, service web: running 6`
pub(super) fn expectation(expectation: &Expectation, names: &Names) -> Words {
    let (subject, conditions) = subject(&expectation.subject, names);
    let subject = expectation.site.as_deref().map_or(subject, |name| words!("expect-site", name));
    let subject = match expectation.counted_containers() {
        Some(ContainerCount { label, hosts, .. }) if hosts.is_empty() => {
            words!("expect-containers", label = &**label)
        }
        Some(ContainerCount { label, hosts, .. }) => {
            words!("expect-containers.on", label = &**label, host = any_of(hosts, names))
        }
        None => subject,
    };
    words!(
        "expect-text",
        when = when(expectation.when),
        subject,
        conditions = Words::Joined(", ", conditions)
    )
}

/// A key of the file with its value.
fn keyed(key: &str, value: impl Into<Words>) -> Words {
    Words::Joined(" ", vec![key.into(), value.into()])
}

fn when(when: When) -> Words {
    let span =
        |key, first: SimTime, last: SimTime| words!(key, first = first.to_string(), last = last.to_string());
    match when {
        When::At(time) => words!("expect-at", time = time.to_string()),
        When::By(time) => words!("expect-by", time = time.to_string()),
        When::Between(first, last) => span("expect-between", first, last),
        When::Always(first, last) => span("expect-always", first, last),
        When::Never(first, last) => span("expect-never", first, last),
        When::Sometimes(first, last) => span("expect-sometimes", first, last),
        When::Over(first, last) => span("expect-over", first, last),
        When::AtEnd => words!("expect-at-end"),
    }
}

fn range(bounds: Bounds) -> Words {
    match (bounds.min, bounds.max) {
        (min, max) if min == max => min.into(),
        (0, max) => words!("expect-at-most", max),
        (min, u64::MAX) => words!("expect-at-least", min),
        (first, last) => words!("list-range", first, last),
    }
}

/// The subject of an expectation in words, and each of its conditions.
fn subject(subject: &ExpectationSubject, names: &Names) -> (Words, Vec<Words>) {
    match subject {
        ExpectationSubject::Service { name, conditions } => {
            (words!("expect-service", name = &**name), conditions.iter().map(service_condition).collect())
        }
        ExpectationSubject::Node { host, number, conditions } => {
            let number = number.map_or(String::new(), |number| format!("#{number}"));
            let name = words!("expect-node", name = format!("{}{number}", names.host(*host)));
            (name, conditions.iter().map(node_condition).collect())
        }
        ExpectationSubject::Task { task, conditions } => {
            let replica = match task.replica {
                Replica::Slot(slot) => slot.to_string(),
                Replica::Host(host) => names.host(host).to_owned(),
            };
            let texts = conditions.iter().map(|condition| task_condition(condition, names)).collect();
            (words!("expect-task", name = format!("{}.{replica}", task.service)), texts)
        }
        ExpectationSubject::Cluster { conditions } => {
            let texts = conditions.iter().map(|condition| cluster_condition(condition, names)).collect();
            (words!("expect-cluster"), texts)
        }
        ExpectationSubject::Command { name, outcome, .. } => {
            let text = match outcome {
                CommandOutcome::Succeeds => words!("expect-succeeds"),
                CommandOutcome::Waits => words!("expect-waits"),
                CommandOutcome::Fails(part) if part.is_empty() => words!("expect-fails"),
                CommandOutcome::Fails(part) => words!("expect-fails-with", part = format!("{part:?}")),
                CommandOutcome::Prints(parts) => {
                    words!(
                        "expect-prints",
                        parts = chain("list-and", parts.iter().map(|part| format!("{part:?}")))
                    )
                }
            };
            (words!("expect-command", name = &**name), vec![text])
        }
        ExpectationSubject::Traffic { name, conditions, .. } => {
            (words!("expect-traffic", name = &**name), conditions.iter().map(traffic_condition).collect())
        }
    }
}

fn service_condition(condition: &ServiceCondition) -> Words {
    match condition {
        ServiceCondition::Running(bounds) => keyed("running", range(*bounds)),
        ServiceCondition::Replicas { running, desired } => keyed("replicas", format!("{running}/{desired}")),
        ServiceCondition::Completed(bounds) => keyed("completed", range(*bounds)),
        ServiceCondition::Pending(bounds) => keyed("pending", range(*bounds)),
        ServiceCondition::Tasks(bounds) => keyed("tasks", range(*bounds)),
        ServiceCondition::Alive(bounds) => keyed("alive", range(*bounds)),
        ServiceCondition::PerGroup(group) => {
            words!(
                "expect-per",
                condition = keyed(condition.key(), range(group.bounds)),
                per = group.per.to_string()
            )
        }
        ServiceCondition::Data(condition) => keyed("data", any_state(condition, DataCondition::word)),
        ServiceCondition::Objective(objective) => keyed(objective.key(), objective_range(objective)),
        ServiceCondition::Update(state) => keyed("update", any_state(state, update)),
    }
}

fn node_condition(condition: &NodeCondition) -> Words {
    match condition {
        NodeCondition::Alive(bounds) => keyed("alive", range(*bounds)),
        NodeCondition::Status(state) => keyed("status", any_state(state, status)),
        NodeCondition::Availability(availability) => {
            keyed("availability", any_state(availability, |state| pretty(state.name())))
        }
        NodeCondition::Manager(status) => keyed("manager", any_state(status, manager)),
        NodeCondition::Running(bounds) => keyed("running", range(*bounds)),
    }
}

fn task_condition(condition: &TaskCondition, names: &Names) -> Words {
    match condition {
        TaskCondition::State(state) => keyed("state", any_state(state, |state| pretty(state.name()))),
        TaskCondition::Desired(state) => keyed("desired", any_state(state, |state| pretty(state.name()))),
        TaskCondition::Node(hosts) => keyed("node", any_of(hosts, names)),
        TaskCondition::Error(part) => words!("expect-error-with", part = format!("{part:?}")),
    }
}

fn cluster_condition(condition: &ClusterCondition, names: &Names) -> Words {
    match condition {
        ClusterCondition::Leader(hosts) if hosts.is_empty() => keyed("leader", "none"),
        ClusterCondition::Leader(hosts) => keyed("leader", any_of(hosts, names)),
        ClusterCondition::Containers(count) => keyed("alive", range(count.alive)),
        ClusterCondition::Ready(bounds) => keyed("ready", range(*bounds)),
    }
}

fn traffic_condition(condition: &TrafficCondition) -> Words {
    match condition {
        TrafficCondition::Late(bounds) => keyed("late", range(*bounds)),
        TrafficCondition::Objective(objective) => keyed(objective.key(), objective_range(objective)),
        TrafficCondition::Count(count, bounds) => keyed(count.key(), range(*bounds)),
        TrafficCondition::Latency { percent, min, max } => {
            keyed(latency_key(*percent), duration_range(*min, *max))
        }
    }
}

/// The values that an objective allows: `at least 99.9%`.
pub(super) fn objective_range(objective: &Objective) -> Words {
    let (min, max) = match objective {
        Objective::Latency(_, allowed) | Objective::Downtime(allowed) => {
            return duration_range(*allowed.start(), *allowed.end());
        }
        Objective::Share(_, allowed) | Objective::LateShare(allowed) | Objective::Availability(allowed) => {
            (allowed.start(), allowed.end())
        }
    };
    if min == max {
        min.to_string().into()
    } else if min == ANY_SHARE.start() {
        words!("expect-at-most", max = max.to_string())
    } else if max == ANY_SHARE.end() {
        words!("expect-at-least", min = min.to_string())
    } else {
        words!("list-range", first = min.to_string(), last = max.to_string())
    }
}

/// `at most 5ms`
pub(super) fn duration_range(min: SimDuration, max: SimDuration) -> Words {
    match (min.is_zero(), max.as_nanos() == u64::MAX) {
        (_, true) => words!("expect-at-least", min = min.to_string()),
        (true, false) => words!("expect-at-most", max = max.to_string()),
        (false, false) => words!("list-range", first = min.to_string(), last = max.to_string()),
    }
}

/// `no failed request`, `at least 2 failed requests`
pub(super) fn amount(bounds: Bounds, noun: &'static str) -> Words {
    let Bounds { min, max } = bounds;
    let noun = words!(noun, count = if max == u64::MAX && min > 0 { min } else { max.max(1) });
    match (min, max) {
        (0, 0) => words!("seen-none-of", noun),
        _ if min == max => words!("seen-exactly", min, noun),
        (0, _) => words!("seen-at-most", max, noun),
        (_, u64::MAX) => words!("seen-at-least", min, noun),
        _ => words!("seen-range", min, max, noun),
    }
}

/// The key of the requests that failed for a cause.
pub(super) fn failed_requests(cause: FailureCause) -> &'static str {
    match cause {
        FailureCause::Refused => "count-refused",
        FailureCause::BlackHole => "count-black-hole",
        FailureCause::Reset => "count-reset",
        FailureCause::Timeout => "count-timeout",
        FailureCause::EntryDown => "count-entry-down",
        FailureCause::Unresolved => "count-unresolved",
    }
}

/// Docker's word for the status of a node.
pub(super) fn status(state: Option<NodeState>) -> String {
    state.map_or_else(|| "none".to_owned(), |state| pretty(state.name()))
}

pub(super) fn any_of(hosts: &[HostId], names: &Names) -> Words {
    chain("list-or", hosts.iter().map(|host| names.host(*host).to_owned()))
}

/// `Leader or Reachable`.
pub(super) fn any_state<T: Copy, W: Into<String>>(states: &[T], say: impl Fn(T) -> W) -> Words {
    chain("list-or", states.iter().map(|state| say(*state).into()))
}

/// Parts with the same conjunction between all of them.
fn chain(key: &'static str, parts: impl Iterator<Item = String>) -> Words {
    parts.map(Words::from).reduce(|names, last| words!(key, names, last)).unwrap_or_else(|| "".into())
}

/// Docker's word for the state of an update.
pub(super) fn update(state: Option<UpdateState>) -> &'static str {
    state.map_or("none", UpdateState::name)
}

/// Docker's word for a manager's status.
pub(super) fn manager(status: Option<ManagerCondition>) -> &'static str {
    status.map_or("none", ManagerCondition::word)
}
