//! The sites of a stack: what its users ask for, and which services and data each site needs.
pub mod availability;
pub mod fixes;

use sim_core::View;
pub use sim_core::model::setup::sites::{Need, Site, SiteList};
use sim_core::model::{DataCertainty, DataCopy};

use crate::analysis::mounts::MountUse;

/// True if the loss of a copy of a service's data matters. Beside a volume, a mounted folder more likely has settings or logs.
#[must_use]
pub fn must_last(view: View<'_>, service: &str, copy: &DataCopy, certainty: DataCertainty) -> bool {
    let stored = view.store().and_then(|store| store.service_by_name(service));
    let mut mounts = stored.into_iter().flat_map(|stored| &stored.spec.task.container.mounts);
    let is_likely = certainty >= DataCertainty::Likely
        || view.volumes().replicas_of(service).all(|replica| replica.certainty == certainty);
    certainty == DataCertainty::Declared
        || is_likely && !mounts.any(|mount| mount.source == *copy.source && MountUse::is_expendable(mount))
}

/// The name of a service or a volume without that of its stack: `web` for `shop_web`.
#[must_use]
pub fn key_in_stack<'a>(stack: &str, name: &'a str) -> &'a str {
    name.strip_prefix(stack).and_then(|rest| rest.strip_prefix('_')).unwrap_or(name)
}
