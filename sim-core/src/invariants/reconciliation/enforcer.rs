//! When an Active node changes, or a leader starts, the tasks that break their constraints or exceed the node's resources
//! are rejected, and no others (spec scheduler 16).
use std::sync::Arc;

use crate::cluster::SimulatedCluster;
use crate::invariants::Exception;
use crate::invariants::ledger::{Act, Ledger, Load, TaskChange, is_open, meets, reserved};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::kernel::SortedMap;
use crate::model::{Availability, Node, NodeId, Task, TaskId};

#[derive(Clone, Debug, Default)]
pub(crate) struct Enforcer {
    /// The Active nodes that have changed since the last rest, with the tasks that they had then.
    changed: SortedMap<NodeId, Vec<TaskId>>,
}

impl Rule for Enforcer {
    fn node(&mut self, node: &Node, ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        self.changed.remove(&node.id);
        if node.spec.availability == Availability::Active {
            let tasks = ledger.store.tasks_of_node(node.id).filter(|task| is_open(task));
            self.changed.insert(node.id, tasks.map(|task| task.id).collect());
        }
        Ok(())
    }

    fn task(&mut self, change: &TaskChange<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        let (task, Act::Reject) = (change.task, change.act) else { return Ok(()) };
        tally.exercise();
        let has_reason = |node: &Node| {
            let ended = ledger.recent.ended.get(&node.id).into_iter().flatten();
            let neighbours = ledger.store.tasks_of_node(node.id).filter(|task| is_open(task)).chain(ended);
            ledger.recent_services(task).any(|service| !ledger.matches(service, node))
                || ledger.service_of(task).is_none()
                    && !meets(&task.spec.constraints(), node, ledger.settings.seed)
                || !task.assigned_generic.is_empty()
                || exceed(neighbours, node)
        };
        let mut active =
            ledger.recent_nodes(task).filter(|node| node.spec.availability == Availability::Active);
        ensure(active.any(has_reason), || format!("{} is rejected without a reason", ledger.name(task)))
    }

    fn at_rest(&mut self, _cluster: &SimulatedCluster, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        for (node, mut tasks) in std::mem::take(&mut self.changed) {
            let Some(node) = ledger.store.node(node).filter(|node| may_stay(&tasks, node, ledger).is_err())
            else {
                continue;
            };
            let ended = ledger.recent.ended.get(&node.id).into_iter().flatten();
            let last_checked =
                ended.filter(|task| !task.assigned_generic.is_empty()).map(|task| task.id).min();
            if tally.excuses(Exception::AbortedEnforcement, last_checked.is_some()) {
                tasks.retain(|task| Some(*task) < last_checked);
            }
            may_stay(&tasks, node, ledger)?;
        }
        Ok(())
    }
}

/// Checks that a node can keep those of some tasks that it still has.
fn may_stay(tasks: &[TaskId], node: &Node, ledger: &Ledger) -> Verdict {
    let left = tasks.iter().filter_map(|task| ledger.store.task(*task)).filter(|task| is_open(task));
    for task in left.clone().filter(|task| ledger.service_of(task).is_some()) {
        let matches = ledger.recent_services(task).any(|service| ledger.matches(service, node));
        ensure(matches, || {
            format!("{} stays, although the node no longer meets its constraints", ledger.name(task))
        })?;
    }
    ensure(!exceed(left, node), || format!("the tasks on {} still reserve more than it has", node.hostname()))
}

/// True if tasks reserve more CPU or memory than a node has.
fn exceed<'a>(tasks: impl Iterator<Item = &'a Arc<Task>>, node: &Node) -> bool {
    let (mut nano_cpus, mut memory_bytes) = (0_i64, 0_i64);
    for task in tasks {
        nano_cpus = nano_cpus.saturating_add(reserved(task).nano_cpus);
        memory_bytes = memory_bytes.saturating_add(reserved(task).memory_bytes);
    }
    nano_cpus > Load::capacity(node).nano_cpus || memory_bytes > Load::capacity(node).memory_bytes
}
