//! A task is assigned only to a node that has its volume, network and log drivers (spec scheduler 7.1). No simulated node
//! has a CSI plugin, so a task with a cluster volume is never assigned (spec scheduler 15).
use super::{Demand, Filter};
use crate::invariants::ledger::Load;
use crate::model::spec::MountKind;

pub(crate) const FILTER: Filter =
    Filter { admits, objection: "lacks a plugin that the task needs", builtin: None };

fn admits(demand: &Demand<'_>, load: &Load) -> bool {
    let (task, mounts) = (demand.task, &demand.task.spec.container.mounts);
    if mounts.iter().any(|mount| mount.kind == MountKind::Cluster) {
        return false;
    }
    let Some(engine) = load.node.description.as_ref().and_then(|description| description.engine.as_ref())
    else {
        return true;
    };
    let installed = |kind: &'static str| {
        engine.plugins.iter().filter(move |plugin| plugin.0 == kind).map(|plugin| &plugin.1)
    };
    let has = |kind, driver: &str| {
        installed(kind).any(|name| matches!(name.strip_prefix(driver), Some("" | ":latest")))
    };
    let mut volumes =
        mounts.iter().filter(|mount| mount.kind == MountKind::Volume).map(|mount| mount.driver.as_str());
    let log = task.spec.log_driver.as_ref().map_or("", |driver| &driver.name);
    volumes.all(|driver| matches!(driver, "" | "local") || has("Volume", driver))
        && task.networks.iter().all(|attachment| has("Network", attachment.network.spec.driver()))
        && (matches!(log, "" | "none") || installed("Log").next().is_none() || has("Log", log))
}
