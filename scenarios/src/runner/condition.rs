//! Checks conditions at one instant.
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use sim_core::View;
use sim_core::client::pretty;
use sim_core::metrics::{NodeEntry, ObjectIndex, ServiceEntry};
use sim_core::model::{CommandId, HostId, NodeId, ServiceId, Task};
use sim_core::progress::{ClientState, Clients};
use sim_core::traffic::{Counts, Tally};

use super::judge::Answered;
use super::text;
use crate::expect::latency_key;
use crate::{
    Bounds, ClusterCondition, CommandOutcome, ExpectationSubject, ManagerCondition, NodeCondition, Replica,
    RequestCount, ServiceCondition, TaskCondition, TaskName, TrafficCondition,
};

/// The state that conditions can refer to.
pub(super) struct ConditionContext<'a> {
    pub(super) objects: &'a ObjectIndex,
    pub(super) view: View<'a>,
    pub(super) answers: &'a BTreeMap<CommandId, Answered>,
    /// The commands that have been run.
    pub(super) begun: &'a BTreeSet<CommandId>,
    /// The waiting clients, if there is an expectation about a command.
    pub(super) clients: Option<&'a Clients>,
}

/// The observation at one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Observation {
    pub(super) holds: bool,
    /// The observed values in words.
    pub(super) seen: String,
    /// True if there is no result yet: the command has no answer, or its client is still waiting.
    pub(super) undecided: bool,
}

/// The subjects of the facts at one instant, in addition to those in the index.
#[derive(Clone, Debug, Default)]
pub(super) struct Changes {
    /// There was at least one fact.
    pub(super) any: bool,
    /// A fact about Raft, or about something that can make a leader unreachable.
    pub(super) leaders: bool,
    /// A command was answered, or its client stopped waiting.
    pub(super) answers: bool,
    /// Requests failed.
    pub(super) traffic: bool,
}

impl Changes {
    /// True if the answer to a condition on this subject may have changed.
    pub(super) fn concern(&self, subject: &ExpectationSubject, objects: &ObjectIndex) -> bool {
        match subject {
            ExpectationSubject::Service { name, .. } => touched_service(name, objects),
            ExpectationSubject::Task { task, .. } => touched_service(&task.service, objects),
            ExpectationSubject::Node { conditions, host, .. } => {
                // No fact records whether managers can reach each other.
                let of_raft = conditions.iter().any(|one| matches!(one, NodeCondition::Manager(_)));
                let touched = |node| objects.node(node).is_some_and(|entry| entry.host == *host);
                self.any && of_raft || objects.touched_nodes().any(touched)
            }
            ExpectationSubject::Cluster { .. } => self.leaders || objects.touched_nodes().next().is_some(),
            ExpectationSubject::Command { .. } => self.answers,
            ExpectationSubject::Traffic { .. } => self.traffic,
        }
    }
}

fn touched_service(name: &str, objects: &ObjectIndex) -> bool {
    objects.touched().any(|id| objects.service(id).is_some_and(|service| service.name == name))
}

/// Checks all conditions on a subject.
pub(super) fn observe(subject: &ExpectationSubject, scene: &ConditionContext<'_>) -> Observation {
    match subject {
        ExpectationSubject::Service { name, conditions } => match service(name, scene.objects) {
            None => absent(format!("no service {name}")),
            Some((id, entry)) => all(conditions, |one| service_condition(one, id, entry, scene)),
        },
        ExpectationSubject::Node { host, number, conditions } => {
            let node = node(*host, *number, scene.objects);
            all(conditions, |one| node_condition(one, node, scene))
        }
        ExpectationSubject::Task { task, conditions } => match newest_task(task, scene) {
            None => absent("no such task".to_owned()),
            Some(task) => all(conditions, |one| task_condition(one, &task, scene)),
        },
        ExpectationSubject::Cluster { conditions } => all(conditions, |one| cluster_condition(one, scene)),
        ExpectationSubject::Command { commands, outcome, .. } => command(commands, outcome, scene),
        ExpectationSubject::Traffic { traffic, over, conditions, .. } => {
            let (_, tally) = scene
                .view
                .tallies()
                .find(|(id, _)| id == traffic)
                .expect("traffic has a tally from the start");
            let counts = over.map_or(*tally.total(), |(from, to)| tally.between(from, to));
            all(conditions, |one| traffic_condition(one, &counts, tally))
        }
    }
}

fn absent(seen: String) -> Observation {
    Observation { holds: false, seen, undecided: false }
}

/// Combines conditions: all must hold, and the observed value of each is shown.
fn all<C>(conditions: &[C], look: impl Fn(&C) -> (bool, String)) -> Observation {
    let both =
        |(holds, seen): (bool, String), (too, more): (bool, String)| (holds && too, seen + ", " + &more);
    let (holds, seen) = conditions.iter().map(look).reduce(both).unwrap_or((true, String::new()));
    Observation { holds, seen, undecided: false }
}

/// The current service with this name.
fn service<'a>(name: &str, objects: &'a ObjectIndex) -> Option<(ServiceId, &'a ServiceEntry)> {
    objects.services().filter(|(_, service)| service.name == name && !service.removed).last()
}

fn service_condition(
    condition: &ServiceCondition,
    id: ServiceId,
    entry: &ServiceEntry,
    scene: &ConditionContext<'_>,
) -> (bool, String) {
    let counts = entry.counts;
    match condition {
        ServiceCondition::Running(bounds) => number(*bounds, "running", counts.running),
        ServiceCondition::Completed(bounds) => {
            number(*bounds, "completed", scene.view.completed_of_job(id).unwrap_or(0))
        }
        ServiceCondition::Pending(bounds) => number(*bounds, "pending", counts.pending),
        ServiceCondition::Tasks(bounds) => number(*bounds, "tasks", counts.tasks),
        ServiceCondition::Replicas { running, desired } => {
            match entry.replicas().or_else(|| scene.view.service_replicas(id)) {
                Some(replicas) => {
                    (replicas == (*running, *desired), format!("replicas {}/{}", replicas.0, replicas.1))
                }
                None => (false, "no manager runs".to_owned()),
            }
        }
        ServiceCondition::Update(state) => {
            (entry.update == *state, format!("update {}", text::update(entry.update)))
        }
    }
}

fn number(bounds: Bounds, word: &str, number: u64) -> (bool, String) {
    (bounds.contain(number), format!("{word} {number}"))
}

/// The node object of a host: the one with this number, or the last one.
fn node(host: HostId, number: Option<u32>, objects: &ObjectIndex) -> Option<(NodeId, &NodeEntry)> {
    let id = match number {
        None => objects.node_of_host(host)?,
        Some(number) => {
            let wanted = |(_, node): &(NodeId, &NodeEntry)| node.host == host && node.number == number;
            objects.nodes().find(wanted)?.0
        }
    };
    objects.node(id).filter(|node| !node.removed).map(|node| (id, node))
}

fn node_condition(
    condition: &NodeCondition,
    node: Option<(NodeId, &NodeEntry)>,
    scene: &ConditionContext<'_>,
) -> (bool, String) {
    if let (NodeCondition::Status(wanted), None) = (condition, node) {
        return (wanted.is_none(), "status none".to_owned());
    }
    let Some((id, entry)) = node else { return (false, "no such node".to_owned()) };
    match condition {
        NodeCondition::Status(wanted) => {
            (*wanted == Some(entry.state), format!("status {}", pretty(entry.state.name())))
        }
        NodeCondition::Availability(wanted) => {
            (*wanted == entry.availability, format!("availability {}", pretty(entry.availability.name())))
        }
        NodeCondition::Running(bounds) => number(*bounds, "running", entry.running),
        NodeCondition::Manager(wanted) => {
            let status = scene.view.manager_status(id);
            let status = status.map(|status| ManagerCondition::of(status.leader, status.reachable));
            (*wanted == status, format!("manager {}", text::manager(status)))
        }
    }
}

/// The newest task of a replica. Ids are assigned in order of creation.
fn newest_task(name: &TaskName, scene: &ConditionContext<'_>) -> Option<Arc<Task>> {
    let store = scene.view.store()?;
    let (id, _) = service(&name.service, scene.objects)?;
    let task = match name.replica {
        Replica::Slot(slot) => store.tasks_of_slot(id, sim_core::model::Slot(slot)).last(),
        Replica::Host(host) => {
            let node = scene.objects.node_of_host(host)?;
            store.tasks_of_node(node).filter(|task| task.service == Some(id)).last()
        }
    };
    task.cloned()
}

fn task_condition(condition: &TaskCondition, task: &Task, scene: &ConditionContext<'_>) -> (bool, String) {
    match condition {
        TaskCondition::State(state) => {
            (task.status.state == *state, format!("state {}", pretty(task.status.state.name())))
        }
        TaskCondition::Desired(state) => {
            (task.desired_state == *state, format!("desired {}", pretty(task.desired_state.name())))
        }
        TaskCondition::Node(hosts) => {
            let node = task.node.and_then(|node| Some((node, scene.objects.node(node)?)));
            let name = node.map_or("none".to_owned(), |(node, _)| scene.objects.node_name(node));
            (node.is_some_and(|(_, entry)| hosts.contains(&entry.host)), format!("node {name}"))
        }
        TaskCondition::Error(part) => {
            (task.status.err.contains(part), format!("error {:?}", task.status.err))
        }
    }
}

fn cluster_condition(condition: &ClusterCondition, scene: &ConditionContext<'_>) -> (bool, String) {
    match condition {
        ClusterCondition::Leader(hosts) => {
            let leader = scene.view.leader();
            let name = leader.map_or("none", |host| scene.objects.names().host(host));
            let holds = leader.map_or(hosts.is_empty(), |leader| hosts.contains(&leader));
            (holds, format!("leader {name}"))
        }
        ClusterCondition::Ready(bounds) => number(*bounds, "ready", scene.objects.ready()),
    }
}

fn traffic_condition(condition: &TrafficCondition, counts: &Counts, tally: &Tally) -> (bool, String) {
    match condition {
        TrafficCondition::Count(count, bounds) => {
            let seen = match count {
                RequestCount::Sent => counts.sent,
                RequestCount::Answered => counts.answered,
                RequestCount::Failed => counts.failed(),
                RequestCount::FailedBy(cause) => counts.failed_by(*cause),
                RequestCount::Retries => tally.retries(),
                RequestCount::Tasks => tally.answered_by().count() as u64,
            };
            number(*bounds, count.key(), seen)
        }
        TrafficCondition::Latency { percent, min, max } => {
            let key = latency_key(*percent);
            match tally.latency(*percent) {
                Some(latency) => ((*min..=*max).contains(&latency), format!("{key} {latency}")),
                None => (false, format!("no {key}, because no request was answered")),
            }
        }
    }
}

/// Every command must end as expected. The first one that does not is shown.
fn command(commands: &[CommandId], outcome: &CommandOutcome, scene: &ConditionContext<'_>) -> Observation {
    if *outcome == CommandOutcome::Waits {
        return waits(commands, scene);
    }
    let (mut printed, mut shown) = (String::new(), String::new());
    let undecided = |seen: &str| Observation { holds: false, seen: seen.to_owned(), undecided: true };
    for command in commands {
        let Some(Answered { exit, output }) = scene.answers.get(command) else {
            return undecided("no answer yet");
        };
        let clients = scene.clients.expect("clients are followed if an expectation needs them");
        let (exit, output) = match clients.state(*command) {
            ClientState::Done => (*exit, output.clone()),
            ClientState::Waiting => return undecided("answered, but with the client waiting"),
            ClientState::Failed(complaint) => (1, format!("{output}{complaint}")),
            ClientState::Lost => return absent("the client died with its host".to_owned()),
        };
        let holds = match outcome {
            CommandOutcome::Succeeds | CommandOutcome::Prints(_) | CommandOutcome::Waits => exit == 0,
            CommandOutcome::Fails(part) => exit != 0 && output.contains(part),
        };
        if !holds {
            return absent(format!("exit {exit}, {:?}", output.trim_end()));
        }
        printed.push_str(&output);
        shown.push_str(&clients.shown(*command));
    }
    if let CommandOutcome::Prints(parts) = outcome
        && !parts.iter().all(|part| printed.contains(part) || shown.contains(part))
    {
        return absent(format!("printed {:?}", printed.trim_end()));
    }
    let seen = match outcome {
        CommandOutcome::Succeeds => "it succeeded",
        CommandOutcome::Fails(_) => "it failed",
        CommandOutcome::Prints(_) | CommandOutcome::Waits => "it did",
    };
    Observation { holds: true, seen: seen.to_owned(), undecided: false }
}

/// True if one of the commands has begun and not ended.
fn waits(commands: &[CommandId], scene: &ConditionContext<'_>) -> Observation {
    let clients = scene.clients.expect("clients are followed if an expectation needs them");
    let mut seen = "it has not begun";
    for command in commands.iter().filter(|command| scene.begun.contains(command)) {
        let state = scene.answers.get(command).map(|answer| (answer.exit, clients.state(*command)));
        seen = match state {
            None => return Observation { holds: true, seen: "it has no answer".to_owned(), undecided: true },
            Some((_, ClientState::Waiting)) => {
                return Observation {
                    holds: true,
                    seen: "its client is waiting".to_owned(),
                    undecided: true,
                };
            }
            Some((0, ClientState::Done)) => "it succeeded",
            Some((_, ClientState::Done | ClientState::Failed(_))) => "it failed",
            Some((_, ClientState::Lost)) => "the client died with its host",
        };
    }
    absent(seen.to_owned())
}
