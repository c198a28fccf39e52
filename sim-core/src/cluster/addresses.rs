//! Where messages go if nodes are known by addresses that are not theirs (spec control-plane 8.2).
//!
//! The managers call each other at the advertised addresses, and agents find their next manager there. Only a host that
//! joins uses the address that it was given, and connections that exist go on.
use super::SimulatedCluster;
use crate::model::HostId;
use crate::protocol::{Effects, RaftRequest, Request, RpcMessage};

impl SimulatedCluster {
    /// The host that a message to `to` reaches. `None` if it gets lost on its way to an address that leads nowhere.
    pub(super) fn reached(
        &self,
        from: HostId,
        to: HostId,
        message: &RpcMessage,
        effects: &Effects,
    ) -> Option<HostId> {
        let (Some(foreign), RpcMessage::Request { request, .. }) = (effects.addresses.listed(to), message)
        else {
            return Some(to);
        };
        let uses_advertised = match request {
            // Another member rejects messages that are not meant for it.
            Request::Raft { request: RaftRequest::Message(_), .. } if from != to => return None,
            Request::Raft { .. } | Request::Forwarded { .. } => true,
            Request::Dispatcher(_) | Request::Ca(_) | Request::JoinRaft { .. } | Request::Api(_) => {
                request.opens_connection()
                    && !self.hosts.get(from).is_some_and(|host| host.node.uses_given_address())
            }
        };
        if uses_advertised && from != to { foreign.leads_to } else { Some(to) }
    }

    /// The managers through which the gossip of a host finds the others.
    pub(super) fn gossip_seeds(&self, local_host: HostId, effects: &Effects) -> Vec<HostId> {
        let mut managers = self.manager_hosts();
        managers.retain(|host| *host != local_host && !effects.addresses.is_lost_in_gossip(*host));
        if effects.addresses.is_lost_in_gossip(local_host) { Vec::new() } else { managers }
    }

    /// True if gossip does not connect a host with the others: it advertises a foreign address, or all managers do.
    pub(super) fn is_alone_in_gossip(&self, local_host: HostId, effects: &Effects) -> bool {
        let is_found = |host: &HostId| !effects.addresses.is_lost_in_gossip(*host);
        let all_are_found = effects.addresses.all_gossip();
        !(all_are_found || is_found(&local_host) && self.manager_hosts().iter().any(is_found))
    }
}
