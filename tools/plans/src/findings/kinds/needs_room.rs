//! A service reserves more than a usual node has, and no dump shows that one is large enough.
use from_stack::inputs::assumed::usual_resources;
use from_stack::words::{cpus, list, memory};
use sim_core::model::ServiceSpec;

use crate::findings::deployed::{self, DeployedService};
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "needs-room",
    level: Level::Warning,
    topic: Topic::Rollout,
    meaning: &[
        "a task reserves more than before, and more than 4 CPUs or 8 GiB, and no dump shows a node that has that",
    ],
    find: |evidence| deployed::each(evidence, find),
};

fn find(service: &DeployedService<'_>) -> Option<Finding> {
    let reserved = |spec: Option<&ServiceSpec>| {
        spec.and_then(|spec| spec.task.resources.as_ref()?.reservations.clone()).unwrap_or_default()
    };
    let old = reserved(service.before);
    let new = reserved(service.outcomes[0].after.as_deref());
    let usual = usual_resources();
    let stated = &service.prepared.stated;
    let mut amounts = Vec::new();
    if new.nano_cpus > old.nano_cpus.max(usual.nano_cpus) && !stated.has_size("cpus") {
        amounts.push(format!("{} CPUs", cpus(new.nano_cpus)));
    }
    if new.memory_bytes > old.memory_bytes.max(usual.memory_bytes) && !stated.has_size("memory") {
        amounts.push(format!("{} of memory", memory(new.memory_bytes)));
    }
    if amounts.is_empty() || service.prepared.basis.cluster.is_some() {
        return None;
    }
    let text = format!("Each task of {} needs a node with {} free.", service.name, list(&amounts));
    let finding = KIND.finding(Some(service.name), text).at_keys(&["deploy", "resources", "reservations"]);
    Some(finding.because(["The plan assumes that there is one. If not, its new tasks never start."]))
}
