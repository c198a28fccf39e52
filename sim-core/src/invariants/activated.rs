//! A node sends connections only to backends that were activated by their owners and that it does not know to
//! be disabled (spec networking 11, I6).

use super::Invariant;
use crate::cluster::SimulatedCluster;
use crate::kernel::{SortedMap, SortedSet};
use crate::model::{
    BackendEvent, ContainerEvent, Fact, FactId, FactRecord, Fault, HostId, NetworkId, TaskId,
};

/// How many disabled backends a sweep looks up in their load balancers.
const SAMPLE: usize = 4;

/// Follows the facts about backends.
#[derive(Clone, Debug, Default)]
pub(super) struct ActivatedBackends {
    /// Host on which each container runs or has run.
    owners: SortedMap<TaskId, HostId>,
    activated: SortedSet<(NetworkId, TaskId)>,
    /// Backends that each node knows to be disabled.
    disabled: SortedSet<(HostId, NetworkId, TaskId)>,
    /// The latest fault that has ended or started the engine of each host.
    restarts: SortedMap<HostId, FactId>,
}

impl Invariant for ActivatedBackends {
    fn after_fact(&mut self, record: &FactRecord) -> Result<(), String> {
        if let Fact::Container { task, host, event: ContainerEvent::Started } = &record.fact {
            self.owners.insert(*task, *host);
        }
        if let Fact::Fault { fault } = &record.fact {
            self.forget(fault, record.id);
        }
        let Fact::Backends { host, network, event, tasks, .. } = &record.fact else {
            return Ok(());
        };
        // Containers that run from the start have no fact of their own.
        if record.cause == FactId::START {
            for task in tasks.iter() {
                self.owners.insert(*task, *host);
            }
        }
        // A restarted engine counts its Lamport time from zero, so a record of its previous process about a container that has
        // survived can overwrite its own (moby: `networkdb/delegate.go`, `handleTableEvent`).
        for task in tasks.iter().filter(|_| *event == BackendEvent::Added) {
            if self.owners.get(task).and_then(|owner| self.restarts.get(owner)) > Some(&record.cause) {
                self.disabled.remove(&(*host, *network, *task));
            }
        }
        tasks.iter().try_for_each(|task| self.follow(*host, *network, *event, *task))
    }

    fn sweep(&mut self, cluster: &SimulatedCluster) -> Result<(), String> {
        for (host, network, task) in self.disabled.iter().take(SAMPLE) {
            let mesh = &cluster.hosts.get(*host).expect("facts name existing hosts").mesh;
            if mesh.has_enabled_backend(*task)
                && mesh.backends(*network).any(|backend| backend.task == *task && !backend.disabled)
            {
                return Err(format!("{host:?} sends connections to {task:?}, which it knows to be disabled"));
            }
        }
        Ok(())
    }
}

impl ActivatedBackends {
    fn follow(
        &mut self,
        host: HostId,
        network: NetworkId,
        event: BackendEvent,
        task: TaskId,
    ) -> Result<(), String> {
        match event {
            BackendEvent::Added => {
                if self.owners.get(&task) == Some(&host) {
                    self.activated.insert((network, task));
                }
                if !self.activated.contains(&(network, task)) {
                    return Err(format!(
                        "{host:?} knows {task:?} on {network:?} before its owner has activated it"
                    ));
                }
                if self.disabled.contains(&(host, network, task)) {
                    return Err(format!(
                        "{host:?} adds {task:?} on {network:?}, which it knows to be disabled"
                    ));
                }
            }
            BackendEvent::Disabled => {
                self.disabled.insert((host, network, task));
            }
            BackendEvent::Removed => {
                self.disabled.remove(&(host, network, task));
            }
        }
        Ok(())
    }

    /// A restarted engine no longer knows which backends are disabled.
    fn forget(&mut self, fault: &Fault, id: FactId) {
        let (Fault::Crash { hosts }
        | Fault::Kill { hosts, .. }
        | Fault::LoseDisk { hosts }
        | Fault::Stop { hosts }
        | Fault::Shutdown { hosts, .. }
        | Fault::Restart { hosts }) = fault
        else {
            return;
        };
        self.disabled.retain(|(host, ..)| !hosts.contains(host));
        self.restarts.extend(hosts.iter().map(|host| (*host, id)));
    }
}
