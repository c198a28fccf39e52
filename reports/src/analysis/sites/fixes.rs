//! What the audit of a stack has found against the greatest cost of each site.
use sim_core::kernel::{Ratio, SortedMap};

/// What can be done about the obstacle that costs a site most.
#[derive(Clone, Debug)]
pub enum SiteFix {
    /// The audit's fix after the names of its services, and the availability with it on the same failures. None if that run was not made.
    Change(String, Option<Ratio>),
    /// The service has data, so only its program can provide a second replica.
    Application,
    /// Why the audit has no fix, in sentences.
    Withheld(String),
    /// The audit has no row about the obstacle.
    Unknown,
}

/// What further years with the same failure rates have shown.
#[derive(Clone, Debug, Default)]
pub struct SiteFixes {
    /// The fixes, by the names of their sites.
    pub by_site: SortedMap<String, SiteFix>,
    /// The availability of the worst site on a single node. None if the user has named a cluster, or the stack needs several nodes.
    pub on_single_node: Option<Ratio>,
}
