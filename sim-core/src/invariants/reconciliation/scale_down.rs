//! Scaling down removes the replicas without a node first, then those on the nodes with the most replicas, and on one node
//! those that do not run (spec orchestration 7.3).
use std::sync::Arc;

use crate::cluster::SimulatedCluster;
use crate::invariants::ledger::{Act, Ledger, TaskChange, is_live};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::kernel::{SortedMap, SortedSet};
use crate::model::{NodeId, Service, ServiceId, Task, TaskId, TaskState};

#[derive(Clone, Debug, Default)]
pub(crate) struct ScaleDown {
    /// The scale-downs since the last rest, by service and its version. None if it is uncertain what the orchestrator saw.
    seen: SortedMap<(ServiceId, u64), Option<Choice>>,
}

/// The replicas among which an orchestrator has chosen.
#[derive(Clone, Debug)]
struct Choice {
    kept: SortedMap<TaskId, Arc<Task>>,
    removed: Vec<Arc<Task>>,
}

impl Rule for ScaleDown {
    fn task(&mut self, change: &TaskChange<'_>, ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        let (Act::Remove, Some(service)) = (change.act, ledger.service_of(change.task)) else {
            return Ok(());
        };
        let choice = self.seen.entry((service.id, service.meta.version));
        if let Some(choice) = choice.or_insert_with(|| Choice::before(change.task, service, ledger)) {
            choice.removed.extend(choice.kept.remove(&change.task.id));
        }
        Ok(())
    }

    fn at_rest(&mut self, _cluster: &SimulatedCluster, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        for ((service, version), choice) in std::mem::take(&mut self.seen) {
            let is_complete =
                ledger.store.service(service).is_some_and(|service| service.meta.version == version);
            if let Some(choice) = choice.filter(|choice| is_complete && !choice.kept.is_empty()) {
                tally.exercise();
                choice.check(ledger)?;
            }
        }
        Ok(())
    }
}

impl Choice {
    /// None unless each slot has one live task, and nothing has changed since the service was scaled.
    fn before(removed: &Task, service: &Service, ledger: &Ledger) -> Option<Self> {
        if ledger.recent_services(removed).count() != 2 || ledger.first_rest.is_none() {
            return None;
        }
        let mut kept = SortedMap::new();
        for mut tasks in ledger.slots_of(service.id)?.slots.into_values() {
            let is_unchanged = tasks.iter().all(|task| task.meta.version < service.meta.version);
            tasks.retain(|task| is_live(task));
            let (true, [task]) = (is_unchanged, &tasks[..]) else { return None };
            kept.insert(task.id, Arc::clone(ledger.store.task(task.id)?));
        }
        Some(Choice { kept, removed: Vec::new() })
    }

    fn check(&self, ledger: &Ledger) -> Verdict {
        let (mut replicas, mut with_idle_replica) =
            (SortedMap::<Option<NodeId>, u64>::new(), SortedSet::new());
        for task in self.kept.values() {
            *replicas.entry(task.node).or_default() += 1;
            with_idle_replica.extend((task.status.state != TaskState::Running).then_some(task.node));
        }
        let most = replicas.values().copied().max().unwrap_or(0);
        for task in self.removed.iter().filter(|task| task.node.is_some()) {
            let wrong = |kept: &str| format!("{} is removed, but {kept} is kept", ledger.name(task));
            ensure(!replicas.contains_key(&None), || wrong("a replica without a node"))?;
            ensure(most <= replicas.get(&task.node).copied().unwrap_or(0) + 1, || {
                wrong("a replica on a node with more replicas")
            })?;
            let runs = task.status.state == TaskState::Running;
            ensure(!runs || !with_idle_replica.contains(&task.node), || {
                wrong("a replica there that does not run")
            })?;
        }
        Ok(())
    }
}
