//! Nodes that are Ready, but keep losing their tasks.
use std::time::Duration;

use docker_api::Node;
use dumps::objects::is_active;
use from_stack::words::{age, distinct, list};
use sim_core::model::TaskState;

use crate::doctor::case::{Case, DAY};
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::doctor::{Repair, Topic};
use crate::findings::Level;

pub(super) const KIND: Kind = Kind {
    code: "node-loses-tasks",
    topic: Topic::Nodes,
    errors: &[dumps::errors::ErrorClass::MissedHeartbeat],
    text: "The managers miss the heartbeats of {nodes} now and then, and replace its tasks.",
    causes: &[
        (
            "The host stalls: its CPU load is too high, it swaps, or its virtual machine is paused.",
            "ssh {node} vmstat 1 5",
        ),
        (
            "The network to the managers loses packets, or the managers are overloaded.",
            "ssh {node} journalctl -u docker --grep heartbeat -n 20",
        ),
    ],
    advice: Advice::Text(
        "Take load off the host. `docker swarm update --dispatcher-heartbeat 20s` tolerates stalls of a minute, but then it takes as long to notice a dead node.",
    ),
};

/// How often a node must have lost its tasks within a day.
const LOSSES_MIN: usize = 3;
/// Tasks that are stopped within this time are one loss.
const TOGETHER: Duration = Duration::from_secs(60);

/// The warning for a node whose tasks were stopped again and again, although their services have not changed.
pub(super) fn find(case: &Case<'_>, node: &Node) -> Option<Draft> {
    if !case.is_whole() || node.status.state != "ready" || !is_active(node) {
        return None;
    }
    let mut losses: Vec<Duration> = Vec::new();
    let mut services = Vec::new();
    for (service, task) in case.tasks_on(&node.id).take_while(|(_, task)| task.age <= DAY) {
        if task.state == TaskState::Shutdown && task.is_current && !service.is_job() {
            services.push(service.name());
            losses.extend(losses.last().is_none_or(|later| task.age > *later + TOGETHER).then_some(task.age));
        }
    }
    let (last, first) = (*losses.first()?, *losses.last().filter(|_| losses.len() >= LOSSES_MIN)?);
    let name = case.hostname(&node.id);
    let mut draft = KIND.draft(&vec![("node", name.clone())]);
    draft.row.level = Level::Warning;
    draft.row.text = format!(
        "{name} has lost its tasks {} times in {}, although their services have not changed.",
        losses.len(),
        age(first)
    );
    draft.row.evidence.push(format!(
        "Tasks of {} on {name}: Shutdown, last {} ago",
        list(&distinct(services)),
        age(last)
    ));
    draft.row.notes.push("If you have drained or restarted it that often, that is the reason.".to_owned());
    draft.row.nodes.push(name);
    draft.row.repairs.push(Repair {
        text: "Take load off the host. Or tolerate stalls of a minute, at the price that it takes as long to notice a dead node.".to_owned(),
        commands: vec!["docker swarm update --dispatcher-heartbeat 20s".to_owned()],
        ..Repair::default()
    });
    Some(draft)
}
