//! A service reserves more than a usual node has, and no dump shows that one is large enough.
use sim_core::model::ServiceSpec;

use crate::findings::deployed::{self, Deployed};
use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::inputs::assumed::usual_resources;
use crate::words::{cpus, list, memory};

pub(crate) const KIND: Kind = Kind {
    code: "needs-room",
    level: Level::Warning,
    topic: Topic::Rollout,
    meaning: &[
        "a task reserves more than before, and more than 4 CPUs or 8 GiB, and no dump shows a node that has that",
    ],
    find: |evidence| deployed::each(evidence, find),
};

fn find(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let reserved = |spec: Option<&ServiceSpec>| {
        spec.and_then(|spec| spec.task.resources.as_ref()?.reservations.clone()).unwrap_or_default()
    };
    let (old, new, usual) =
        (reserved(service.before), reserved(service.seen[0].after.as_deref()), usual_resources());
    let amounts = [
        (new.nano_cpus > old.nano_cpus.max(usual.nano_cpus) && !service.prepared.stated.has_size("cpus"))
            .then(|| format!("{} CPUs", cpus(new.nano_cpus))),
        (new.memory_bytes > old.memory_bytes.max(usual.memory_bytes)
            && !service.prepared.stated.has_size("memory"))
        .then(|| format!("{} of memory", memory(new.memory_bytes))),
    ];
    let amounts: Vec<String> = amounts.into_iter().flatten().collect();
    if amounts.is_empty() || service.prepared.basis.cluster.is_some() {
        return None;
    }
    let text = format!("Each task of {} needs a node with {} free.", service.name, list(&amounts));
    let finding = KIND.finding(Some(service.name), text).at_keys(&["deploy", "resources", "reservations"]);
    Some(finding.because(["The plan assumes that there is one. If not, its new tasks never start."]))
}
