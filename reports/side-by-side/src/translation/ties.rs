//! Among equal nodes, a pod goes where Swarm has a replica. Kubernetes could have chosen any of them, and so a fault
//! meets the same services in both systems wherever their rules allow it.
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use sim_core::internal::Faults;
use sim_core::kernel::SimTime;
use sim_core::model::{Fact, TaskState};

use super::Translator;
use super::nodes::node_of;

impl Translator<'_> {
    /// From each fault or change on, pods aim at the placement that Swarm has reached by the next one.
    pub(super) fn break_ties_like_swarm(&mut self) {
        let (census, goals) = (&self.recording.census, Arc::make_mut(&mut self.done.setup.tie_breaker));
        let mut count = |service: &str, host, since: SimTime, change: i32| {
            let steps = goals.entry(service.to_owned()).or_default().entry(node_of(host)).or_default();
            let pods = steps.last().map_or(0, |(_, pods): &(_, u32)| *pods).saturating_add_signed(change);
            // A service can take the name of one that was changed later.
            let since = steps.last().map_or(since, |(last, _)| since.max(*last));
            steps.pop_if(|(last, _)| *last == since);
            steps.push((since, pods));
        };
        for service in &self.swarm.initial.existing.services {
            for task in service.tasks.iter().filter(|task| task.state == TaskState::Running) {
                count(&service.create.spec.annotations.name, task.host, SimTime::ZERO, 1);
            }
        }
        let (mut command, mut disturbed) = (SimTime::ZERO, SimTime::ZERO);
        let (mut updated, mut retired) = (BTreeMap::new(), BTreeSet::new());
        for record in &self.recording.facts {
            #[expect(clippy::wildcard_enum_match_arm, reason = "other facts move no replica")]
            let change = match record.fact {
                Fact::TaskCreated { task, .. } => Some((task, 1)),
                Fact::TaskDesired { task, to, .. } if to > TaskState::Complete => {
                    retired.insert(task).then_some((task, -1))
                }
                // Kubernetes gets a command when it is sent.
                Fact::Command { .. } => {
                    command = record.time;
                    None
                }
                Fact::ServiceUpdated { service } => updated.insert(service, command).and(None),
                Fact::NodeAvailability { .. } => {
                    disturbed = disturbed.max(command);
                    None
                }
                _ => {
                    disturbed = census.fault(record).map_or(disturbed, |_| record.time);
                    None
                }
            };
            if let Some((task, change)) = change
                && let Some(task) = census.task(task)
                && let Some((id, node)) = task.service.zip(task.node.and_then(|node| census.node(node)))
                && let Some(service) = census.service(id)
            {
                let since = updated.get(&id).map_or(disturbed, |own| disturbed.max(*own));
                count(&service.name, node.host, since, change);
            }
        }
        self.done.assumed.add("among equal nodes, a pod goes where Swarm has a replica", "");
    }
}
