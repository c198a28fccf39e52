//! Which nodes have the local data of a service, as far as the tasks in a dump show it.
use dumps::Dump;
use dumps::history::{ReplicaHistory, ServiceHistory, TaskRecord, histories};
use sim_core::kernel::{SortedMap, SortedSet};

use crate::words::{list, plain};

/// What to do if it is not certain which node has the data.
pub const CHECK_COPIES: &str =
    "Each node has its own copy, and a new one starts empty: check which copy is the right one";

/// Stands for the hostname of a node that has left the swarm. Its host may have joined again.
pub const REMOVED_NODE: &str = "a removed node";

/// The hostnames of the nodes with a copy of the volumes and host paths of a service.
#[derive(Clone, Debug, Default)]
pub struct DataNodes {
    /// The nodes on which tasks of the service work now.
    pub now: SortedSet<String>,
    /// The other nodes on which an earlier task had one of the present mounts.
    pub earlier: SortedSet<String>,
    /// The nodes on which a task may have written data. The tasks of a crash loop have not.
    written: SortedSet<String>,
}

/// The nodes of each service, by its full name.
pub fn of(dump: &Dump) -> SortedMap<String, DataNodes> {
    let hostnames: SortedMap<&String, &String> =
        dump.nodes.iter().map(|node| (&node.id, &node.description.hostname)).collect();
    let node = |record: &TaskRecord<'_>| {
        plain(hostnames.get(&record.task.node_id).map_or(REMOVED_NODE, |name| name.as_str()))
    };
    let nodes = |service: &ServiceHistory<'_>| {
        let present = &service.service.spec.task_template.container_spec.mounts;
        let has_mount = |record: &&TaskRecord<'_>| {
            record
                .task
                .spec
                .container_spec
                .mounts
                .iter()
                .any(|old| present.iter().any(|new| new.source == old.source))
        };
        let now: SortedSet<String> =
            service.replicas.iter().filter_map(ReplicaHistory::working).map(node).collect();
        let all: SortedSet<String> =
            service.tasks().filter(|record| record.may_have_run()).filter(has_mount).map(node).collect();
        let written =
            service.replicas.iter().flat_map(ReplicaHistory::writers).filter(has_mount).map(node).collect();
        (
            service.name().to_owned(),
            DataNodes { earlier: all.difference(&now).cloned().collect(), now, written },
        )
    };
    histories(dump).iter().map(nodes).collect()
}

impl DataNodes {
    /// True if its tasks run, and none is known to have run elsewhere.
    pub fn is_certain(&self) -> bool {
        !self.now.is_empty() && self.earlier.is_empty()
    }

    /// True if the history has a task that may have worked.
    pub fn has_writers(&self) -> bool {
        !self.written.is_empty()
    }

    /// The nodes that may have the copy which counts. None if the history shows no task that has run.
    pub fn in_use(&self) -> Option<&SortedSet<String>> {
        [&self.now, &self.written, &self.earlier].into_iter().find(|nodes| !nodes.is_empty())
    }

    /// Says where a service runs and ran: `db runs on w1 but ran on w3 before`.
    pub fn history(&self, name: &str) -> String {
        let [now, earlier] = [&self.now, &self.earlier].map(|nodes| list(&Vec::from_iter(nodes)));
        match (self.now.is_empty(), self.earlier.is_empty()) {
            (false, false) => format!("{name} runs on {now} but ran on {earlier} before"),
            (false, true) => format!("{name} runs on {now} in the dump"),
            (true, false) => format!("{name} has no running task but ran on {earlier} before"),
            (true, true) => format!("{name} has no running task in the dump"),
        }
    }
}
