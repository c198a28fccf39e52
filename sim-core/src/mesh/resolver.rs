//! Name resolution of the DNS server inside containers (spec networking 9.2).
//!
//! Deliberately not modelled: IPv6, links between containers, forwarding to external servers, and the order of the
//! addresses, which the caller chooses at random.
use std::net::Ipv4Addr;

use super::network::MeshNetwork;
use crate::kernel::SimDuration;
use crate::model::NetworkId;

/// The time to live of an answer.
pub(crate) const RECORD_TTL: SimDuration = SimDuration::from_secs(600);

/// Resolves a name. `a.b.c` is looked up as a whole on every network, then as `a.b` on the network `c`, then as `a`
/// on the network `b.c`. Only names of networks are case-sensitive. Returns the network on which the name was found,
/// and its addresses.
pub(super) fn find<'a>(
    name: &str,
    networks: impl Iterator<Item = (NetworkId, &'a MeshNetwork)> + Clone,
) -> Option<(NetworkId, Vec<Ipv4Addr>)> {
    let name = name.trim_end_matches('.');
    let known = |(id, network): (NetworkId, &MeshNetwork), name| Some((id, network.names.addresses(name)?));
    let anywhere = networks.clone().find_map(|network| known(network, name));
    anywhere.or_else(|| {
        name.rmatch_indices('.').find_map(|(dot, _)| {
            let (host, domain) = (&name[..dot], &name[dot + 1..]);
            let mut named = networks.clone().filter(|(_, network)| network.name == domain);
            named.find_map(|network| known(network, host))
        })
    })
}
