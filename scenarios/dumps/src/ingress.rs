//! Finds out which ingress network the cluster of a dump has.
//!
//! A dump without one may be of a swarm that has removed it, or may only lack some networks.
use docker_api::{Network, Service};
use sim_core::model::setup::SwarmNetworking;
use sim_core::proxy::INGRESS;

use crate::Dump;
use crate::objects::VXLAN_OPTION;

/// The ingress network of a dumped cluster.
pub(crate) enum Ingress<'a> {
    /// The network that a simulated swarm has by default. It is also assumed if the dump does not tell.
    Standard,
    /// A network with another name, subnet or options.
    Custom(&'a Network),
    /// The swarm needs one that the dump does not list, and an ordinary network has the usual name.
    Unlisted,
    /// The swarm has none.
    Absent,
}

impl<'a> Ingress<'a> {
    pub(crate) fn of(dump: &'a Dump) -> Self {
        let networks = || dump.networks.iter().filter(|network| network.scope == "swarm");
        if let Some(network) = networks().rfind(|network| network.ingress) {
            return if is_standard(network, dump.nodes.len()) {
                Ingress::Standard
            } else {
                Ingress::Custom(network)
            };
        }
        let is_name_taken = networks().any(|network| network.name.eq_ignore_ascii_case(INGRESS));
        // Docker refuses to remove the ingress network while a service needs it.
        let is_in_use = dump.services.iter().any(|service| uses_mesh(dump, service));
        match (is_in_use, is_name_taken) {
            (true, true) => Ingress::Unlisted,
            (false, true) => Ingress::Absent,
            (false, false) if dump.has_all_networks => Ingress::Absent,
            (_, false) => Ingress::Standard,
        }
    }
}

/// True if a simulated swarm of this size has such an ingress network by default.
fn is_standard(network: &Network, node_count: usize) -> bool {
    let subnet = SwarmNetworking::DEFAULT.ingress_at_start(node_count).to_string();
    network.name == INGRESS
        && network.ipam.config.iter().all(|pool| pool.subnet == subnet)
        && network.options.keys().all(|option| option == VXLAN_OPTION)
}

/// True if a service publishes a port in the routing mesh, unless all its tasks still wait for their addresses.
fn uses_mesh(dump: &Dump, service: &Service) -> bool {
    let mut tasks = dump.tasks.iter().filter(|task| task.service_id == service.id).peekable();
    service.spec.endpoint_spec.ports.iter().any(|port| port.publish_mode != "host")
        && (tasks.peek().is_none() || tasks.any(|task| task.status.state != "new"))
}
