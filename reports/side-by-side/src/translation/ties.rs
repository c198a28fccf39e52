//! Among equal nodes, a pod goes where Swarm has a replica. Kubernetes could have chosen any of them, and so a fault
//! meets the same services in both systems wherever their rules allow it.
use std::sync::Arc;

use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::model::{Fact, TaskState};

use super::Translator;
use super::nodes::node_of;

impl Translator<'_> {
    /// From each fault or change on, pods aim at the placement that Swarm has reached by the next one.
    pub(super) fn break_ties_like_swarm(&mut self) {
        let census = &self.recording.census;
        let goals = Arc::make_mut(&mut self.output.setup.tie_breaker);
        let mut adjust_goal = |service: &str, host, since: SimTime, change: i32| {
            let steps = goals.entry(service.to_owned()).or_default().entry(node_of(host)).or_default();
            let pods = steps.last().map_or(0, |(_, pods): &(_, u32)| *pods).saturating_add_signed(change);
            // A service can take the name of one that was changed later.
            let since = steps.last().map_or(since, |(last, _)| since.max(*last));
            steps.pop_if(|(last, _)| *last == since);
            steps.push((since, pods));
        };
        for service in &self.swarm.initial.existing.services {
            for task in service.tasks.iter().filter(|task| task.state == TaskState::Running) {
                adjust_goal(&service.create.spec.annotations.name, task.host, SimTime::ZERO, 1);
            }
        }
        let mut last_command = SimTime::ZERO;
        let mut last_disruption = SimTime::ZERO;
        let mut last_updates = SortedMap::new();
        let mut retired = SortedSet::new();
        for record in &self.recording.facts {
            #[expect(clippy::wildcard_enum_match_arm, reason = "other facts move no replica")]
            let change = match record.fact {
                Fact::TaskCreated { task, .. } => Some((task, 1)),
                Fact::TaskDesired { task, to, .. } if to > TaskState::Complete => {
                    retired.insert(task).then_some((task, -1))
                }
                // Kubernetes gets a command when it is sent.
                Fact::Command { .. } => {
                    last_command = record.time;
                    None
                }
                Fact::ServiceUpdated { service } => {
                    last_updates.insert(service, last_command);
                    None
                }
                Fact::NodeAvailability { .. } => {
                    last_disruption = last_disruption.max(last_command);
                    None
                }
                _ => {
                    last_disruption = record.fact.fault().map_or(last_disruption, |_| record.time);
                    None
                }
            };
            if let Some((task, change)) = change
                && let Some(task) = census.task(task)
                && let Some((id, node)) = task.service.zip(task.node.and_then(|node| census.node(node)))
                && let Some(service) = census.service(id)
            {
                let since =
                    last_updates.get(&id).map_or(last_disruption, |updated| last_disruption.max(*updated));
                adjust_goal(&service.name, node.host, since, change);
            }
        }
        self.output.assumed.add("among equal nodes, a pod goes where Swarm has a replica", "");
    }
}
