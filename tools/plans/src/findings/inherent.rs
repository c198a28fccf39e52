//! The one rule for outages that come with a setup. Plans and audits report them as notes, and never fail for them.
use scenarios::profile::keeps_data;
use sim_core::model::{ServiceSpec, Setup};

/// An outage that may be inherent.
#[derive(Clone, Copy)]
pub(crate) enum Outage<'a> {
    /// A good or bad release interrupts a service.
    Release {
        spec: &'a ServiceSpec,
        /// True if a setting that is safe for data may prevent the outage.
        is_avoidable: bool,
    },
    /// A service waits for the only node that can run it.
    TiedToNode,
}

impl Outage<'_> {
    /// True if no setting avoids the outage: a second task would endanger data, or the cluster has no second node.
    pub(crate) fn is_inherent(self, setup: &Setup) -> bool {
        match self {
            Outage::Release { spec, is_avoidable } => !is_avoidable && keeps_data(setup, spec),
            Outage::TiedToNode => setup.hosts.len() == 1,
        }
    }
}
