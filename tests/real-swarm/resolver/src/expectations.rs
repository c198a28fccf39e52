//! The expectations, each as a time, a subject and conditions on named values.
use std::sync::Arc;

use scenarios::{
    Bounds, Cluster, ClusterCondition, CommandOutcome, DataCondition, Expectation, ExpectationSubject,
    GroupCondition, ManagerCondition, NodeCondition, Replica, Scenario, ServiceCondition, TaskCondition,
    When,
};
use serde_json::{Value, json};
use sim_core::Keep;
use sim_core::kernel::SimTime;
use sim_core::model::{HostId, Setup};

use crate::instant;

pub(crate) fn json(expectation: &Expectation, scenario: &Scenario) -> Value {
    let setup = &scenario.setup;
    let (form, first, last) = match expectation.when {
        When::At(time) | When::By(time) => ("at", time, time),
        When::Between(first, last) => ("between", first, last),
        When::Always(first, last) => ("always", first, last),
        When::Never(first, last) => ("never", first, last),
        When::Sometimes(first, last) => ("sometimes", first, last),
        When::Over(first, last) => ("over", first, last),
        When::AtEnd => ("at", setup.until, setup.until),
    };
    // The player sends no requests, and counts no standalone containers.
    let is_unplayable = expectation.objectives().next().is_some()
        || matches!(&expectation.subject, ExpectationSubject::Cluster { conditions } if matches!(conditions[..], [ClusterCondition::Containers(_)]));
    let (subject, mut conditions) = subject_json(&expectation.subject, setup);
    if let ExpectationSubject::Service { name, conditions: all } = &expectation.subject {
        for condition in all {
            if let ServiceCondition::PerGroup(group) = condition {
                conditions.push(of_groups(condition.key(), group, name, last, scenario));
            }
        }
    }
    let subject = if is_unplayable { json!({ "kind": "requests" }) } else { subject };
    json!({
        "line": expectation.at.line,
        "form": form,
        "first": instant(first),
        "last": instant(last),
        "subject": subject,
        "conditions": conditions,
    })
}

fn subject_json(subject: &ExpectationSubject, setup: &Setup) -> (Value, Vec<Value>) {
    match subject {
        ExpectationSubject::Service { name, conditions } => {
            (json!({ "kind": "service", "name": name }), conditions.iter().filter_map(of_service).collect())
        }
        ExpectationSubject::Node { host, number, conditions } => (
            json!({ "kind": "node", "name": setup.hosts[*host].name, "number": number }),
            conditions.iter().map(of_node).collect(),
        ),
        ExpectationSubject::Task { task, conditions } => {
            let replica = match task.replica {
                Replica::Slot(slot) => json!(slot),
                Replica::Host(host) => json!(setup.hosts[host].name),
            };
            (
                json!({ "kind": "task", "name": task.service, "replica": replica }),
                conditions.iter().map(|condition| of_task(condition, setup)).collect(),
            )
        }
        ExpectationSubject::Cluster { conditions } => (
            json!({ "kind": "cluster" }),
            conditions.iter().filter_map(|condition| of_cluster(condition, setup)).collect(),
        ),
        ExpectationSubject::Command { name, commands, outcome } => {
            let ids: Vec<_> = commands.iter().map(|command| command.0).collect();
            (json!({ "kind": "command", "name": name, "ids": ids }), of_command(outcome))
        }
        ExpectationSubject::Traffic { .. } => (json!({ "kind": "requests" }), Vec::new()),
    }
}

#[allow(clippy::wildcard_enum_match_arm, reason = "objectives and new conditions are not checked")]
fn of_service(condition: &ServiceCondition) -> Option<Value> {
    Some(match condition {
        ServiceCondition::Running(bounds) => within("running", *bounds),
        ServiceCondition::Completed(bounds) => within("completed", *bounds),
        ServiceCondition::Replicas { running, desired } => is("replicas", &format!("{running}/{desired}")),
        ServiceCondition::Pending(bounds) => within("pending", *bounds),
        ServiceCondition::Tasks(bounds) => within("tasks", *bounds),
        ServiceCondition::Update(state) => {
            one_of("update", state.iter().map(|state| state.map_or("none", |state| state.name())))
        }
        ServiceCondition::Alive(bounds) => within("alive", *bounds),
        ServiceCondition::Data(data) => {
            let words = |data: &DataCondition| {
                if *data == DataCondition::Lost { vec!["empty", "older"] } else { vec![data.word()] }
            };
            one_of("data", data.iter().flat_map(words))
        }
        _ => return None,
    })
}

/// A count in each group of hosts. Labels and constraints follow from the file, so the groups are those of the simulator at a time.
fn of_groups(
    key: &str,
    condition: &GroupCondition,
    service: &str,
    time: SimTime,
    scenario: &Scenario,
) -> Value {
    let mut cluster = Cluster::new(Arc::new(scenario.setup.clone()), scenario.seed, Keep::Nothing);
    cluster.run_for(time.since(SimTime::ZERO));
    let groups =
        cluster.tasks_per(service, &condition.per.to_string()).expect("the loader has read the grouping");

    let mut json = within(&format!("{key}_on"), condition.bounds);
    json["groups"] = groups.into_values().map(|group| group.hosts).collect();
    json
}

fn of_node(condition: &NodeCondition) -> Value {
    match condition {
        NodeCondition::Status(states) => {
            one_of("status", states.iter().map(|state| state.map_or("none", |state| state.name())))
        }
        NodeCondition::Availability(states) => {
            one_of("availability", states.iter().map(|state| state.name()))
        }
        NodeCondition::Manager(states) => one_of(
            "manager",
            states.iter().map(|state| match state {
                Some(ManagerCondition::Leader) => "leader",
                Some(ManagerCondition::Reachable) => "reachable",
                Some(ManagerCondition::Unreachable) => "unreachable",
                None => "none",
            }),
        ),
        NodeCondition::Alive(bounds) => within("alive", *bounds),
        NodeCondition::Running(bounds) => within("running", *bounds),
    }
}

fn of_task(condition: &TaskCondition, setup: &Setup) -> Value {
    match condition {
        TaskCondition::State(state) => one_of("state", state.iter().map(|state| state.name())),
        TaskCondition::Desired(state) => one_of("desired", state.iter().map(|state| state.name())),
        TaskCondition::Node(hosts) => one_of_hosts("node", hosts, setup),
        TaskCondition::Error(part) => contains("error", part),
    }
}

fn of_cluster(condition: &ClusterCondition, setup: &Setup) -> Option<Value> {
    Some(match condition {
        ClusterCondition::Leader(hosts) if hosts.is_empty() => json!({ "key": "leader", "one_of": [null] }),
        ClusterCondition::Leader(hosts) => one_of_hosts("leader", hosts, setup),
        ClusterCondition::Ready(bounds) => within("ready", *bounds),
        ClusterCondition::Containers(_) => return None,
    })
}

fn of_command(outcome: &CommandOutcome) -> Vec<Value> {
    match outcome {
        CommandOutcome::Succeeds => vec![is("outcome", "succeeds")],
        CommandOutcome::Fails(part) => vec![is("outcome", "fails"), contains("each_output", part)],
        CommandOutcome::Prints(parts) => {
            let printed = parts.iter().map(|part| contains("output", part));
            std::iter::once(is("outcome", "succeeds")).chain(printed).collect()
        }
        CommandOutcome::Waits => vec![is("outcome", "waits")],
    }
}

fn within(key: &str, Bounds { min, max }: Bounds) -> Value {
    json!({ "key": key, "min": min, "max": (max < u64::MAX).then_some(max) })
}

fn is(key: &str, word: &str) -> Value {
    json!({ "key": key, "one_of": [word.to_lowercase()] })
}

fn one_of<'a>(key: &str, words: impl Iterator<Item = &'a str>) -> Value {
    json!({ "key": key, "one_of": words.map(str::to_lowercase).collect::<Vec<_>>() })
}

fn one_of_hosts(key: &str, hosts: &[HostId], setup: &Setup) -> Value {
    json!({ "key": key, "one_of": hosts.iter().map(|host| &setup.hosts[*host].name).collect::<Vec<_>>() })
}

fn contains(key: &str, part: &str) -> Value {
    json!({ "key": key, "contains": part })
}
