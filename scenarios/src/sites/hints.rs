//! What stack files say about sites, and docker does not pass on to the swarm.
use sim_core::kernel::SortedMap;

/// Evidence and corrections from stack files. Services have their full names. A dump has none.
#[derive(Clone, Debug, Default)]
pub struct SiteHints {
    /// The `depends_on` of each service.
    pub depends_on: SortedMap<String, Vec<String>>,
    /// What may be host names in the configuration files of each service.
    pub hosts_in_files: SortedMap<String, Vec<String>>,
    /// The stated needs of a service, which replace the derived ones. Of each inner list, one service is enough.
    pub needs: SortedMap<String, Vec<Vec<String>>>,
    /// Whether a service is stated to be a site.
    pub is_site: SortedMap<String, bool>,
    /// Whether sites are stated to need the data of a service.
    pub has_data: SortedMap<String, bool>,
    /// Whether a load balancer checks all nodes, if that is stated.
    pub load_balancer: Option<bool>,
}
