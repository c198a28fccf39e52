//! A task is assigned only to a node for whose platform its image exists (spec scheduler 7.2).
use super::{Demand, Filter};
use crate::invariants::ledger::Load;

pub(crate) const FILTER: Filter =
    Filter { admits, objection: "has another platform than the image", builtin: None };

fn admits(demand: &Demand<'_>, load: &Load) -> bool {
    let wanted = demand.task.spec.placement.as_ref().map_or(&[][..], |placement| &placement.platforms);
    let Some(own) = load.node.description.as_ref().and_then(|description| description.platform.as_ref())
    else {
        return wanted.is_empty();
    };
    let mut of_os = wanted.iter().filter(|platform| platform.os.is_empty() || platform.os == own.os);
    wanted.is_empty() || of_os.any(|platform| runs_on(&platform.architecture, &own.architecture))
}

fn runs_on(image: &str, node: &str) -> bool {
    const SYNONYMS: [[&str; 2]; 2] = [["amd64", "x86_64"], ["arm64", "aarch64"]];
    image.is_empty()
        || image == node
        || SYNONYMS.iter().any(|names| names.contains(&image) && names.contains(&node))
}
