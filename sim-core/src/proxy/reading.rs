//! What a poll has read, so that the next one need not build the same routes again.
use std::cell::{Cell, RefCell};
use std::sync::Arc;

use super::routing::Routing;
use super::{Address, ListedService, Proxy, Surroundings};
use crate::kernel::{SortedMap, Stream};
use crate::model::NetworkId;

/// All that the routes of a poll follow from.
#[derive(Debug)]
pub(super) struct Reading {
    /// Each service, and whether its tasks matter to the proxy.
    services: Vec<(ListedService, bool)>,
    /// The networks that the proxy has asked about, and whether it was attached to them.
    attachments: SortedMap<NetworkId, bool>,
}

impl Reading {
    /// The routes of a poll, and what they follow from. That is None if they also depend on chance or on a lookup of a name.
    pub(super) fn of(
        program: &dyn Proxy,
        surroundings: &Surroundings<'_>,
        rng: &mut Stream,
    ) -> (Routing, Option<Self>) {
        let (attachments, has_resolved, drawn) =
            (RefCell::new(SortedMap::new()), Cell::new(false), rng.drawn());
        let is_attached = |network| {
            *attachments.borrow_mut().entry(network).or_insert_with(|| (surroundings.is_attached)(network))
        };
        let resolve = |name: &str| {
            has_resolved.set(true);
            (surroundings.resolve)(name)
        };
        let watched =
            Surroundings { services: surroundings.services, is_attached: &is_attached, resolve: &resolve };
        let routing = program.read(&watched, rng);
        if has_resolved.get() || rng.drawn() != drawn {
            return (routing, None);
        }
        let remember = |service: &ListedService| (service.clone(), program.may_list(&service.owner.spec));
        let services = surroundings.services.iter().map(remember).collect();
        (routing, Some(Reading { services, attachments: attachments.into_inner() }))
    }

    /// True if a poll of these surroundings would give the same routes.
    pub(super) fn is_current(&self, surroundings: &Surroundings<'_>) -> bool {
        let is_same = |((old, has_tasks), new): (&(ListedService, bool), &ListedService)| {
            (old.owner.id, old.owner.changed_by) == (new.owner.id, new.owner.changed_by)
                && Arc::ptr_eq(&old.owner.spec, &new.owner.spec)
                && old.virtual_ips == new.virtual_ips
                && (!has_tasks || old.running_tasks().eq(new.running_tasks()))
        };
        self.services.len() == surroundings.services.len()
            && self.services.iter().zip(surroundings.services).all(is_same)
            && self.attachments.iter().all(|(network, was)| (surroundings.is_attached)(*network) == *was)
    }
}

/// Equal only with the very same version of a network, which is quick to compare.
impl PartialEq for Address {
    fn eq(&self, other: &Self) -> bool {
        self.address == other.address && Arc::ptr_eq(&self.network, &other.network)
    }
}
