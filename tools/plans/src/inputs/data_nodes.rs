//! Which nodes have the local data of a service, as far as the tasks in a dump show it.
use std::collections::{BTreeMap, BTreeSet};

use scenarios::dump::Dump;
use scenarios::dump::internal::ErrorClass;

use crate::words::{list, plain};

/// What to do if it is not certain which node has the data.
pub(crate) const CHECK_COPIES: &str =
    "Each node has its own copy, and a new one starts empty: check which copy is the right one";

/// The nodes with a copy of the volumes and host paths of a service.
#[derive(Clone, Debug, Default)]
pub(crate) struct DataNodes {
    /// Those on which its tasks run.
    pub(crate) now: BTreeSet<String>,
    /// The others on which an earlier task had one of its mounts.
    pub(crate) earlier: BTreeSet<String>,
}

/// The nodes of each service, by its full name.
pub(crate) fn of(dump: &Dump) -> BTreeMap<String, DataNodes> {
    let hostnames: BTreeMap<&String, &String> =
        dump.nodes.iter().map(|node| (&node.id, &node.description.hostname)).collect();
    let mut by_id: BTreeMap<_, _> =
        dump.services.iter().map(|service| (&service.id, (&service.spec, DataNodes::default()))).collect();
    for task in dump.tasks.iter().filter(|task| !task.node_id.is_empty()) {
        let Some((spec, nodes)) = by_id.get_mut(&task.service_id) else { continue };
        let node = plain(hostnames.get(&task.node_id).map_or("a removed node", |name| name.as_str()));
        let present = &spec.task_template.container_spec.mounts;
        let mut sources = task.spec.container_spec.mounts.iter().map(|mount| &mount.source);
        let may_have_run =
            matches!(task.status.state.as_str(), "running" | "complete" | "shutdown" | "failed" | "orphaned")
                || ErrorClass::of(&task.status.err) == Some(ErrorClass::Evicted);
        if task.is_running() {
            nodes.now.insert(node);
        } else if may_have_run && sources.any(|source| present.iter().any(|mount| mount.source == *source)) {
            nodes.earlier.insert(node);
        }
    }
    let named = by_id.into_values().map(|(spec, DataNodes { now, earlier })| {
        (spec.name.clone(), DataNodes { earlier: &earlier - &now, now })
    });
    named.collect()
}

impl DataNodes {
    /// True if its tasks run, and none is known to have run elsewhere.
    pub(crate) fn is_certain(&self) -> bool {
        !self.now.is_empty() && self.earlier.is_empty()
    }

    /// `db runs on w1 but ran on w3 before`.
    pub(crate) fn history(&self, name: &str) -> String {
        let [now, earlier] = [&self.now, &self.earlier].map(|nodes| list(&Vec::from_iter(nodes)));
        match (self.now.is_empty(), self.earlier.is_empty()) {
            (false, false) => format!("{name} runs on {now} but ran on {earlier} before"),
            (false, true) => format!("{name} runs on {now} in the dump"),
            (true, false) => format!("{name} has no running task but ran on {earlier} before"),
            (true, true) => format!("{name} has no running task in the dump"),
        }
    }
}
