//! The networks that exist on one host only.
use std::net::Ipv4Addr;
use std::sync::Arc;

use super::SimulatedCluster;
use super::networks::refusal;
use crate::client::{EngineError, NetworkSummary, local_networks};
use crate::cluster::View;
use crate::model::details::ErrorKind;
use crate::model::network::free_bridge_subnet;
use crate::model::spec::hex_id;
use crate::model::standalone::{Bridge, BridgeSpec};
use crate::model::{HostId, Subnet};
use crate::node::Engine;
use crate::protocol::Effects;

impl SimulatedCluster {
    /// The networks that exist on a host only: the predefined ones, and those of users.
    pub(in crate::cluster) fn local_networks(&self, host: HostId) -> Vec<NetworkSummary> {
        let own_node = self.host(host).node.identity().map(|identity| identity.node);
        let bridges: Vec<_> = self.standalones.bridges_on(host).cloned().collect();
        local_networks(own_node, &bridges, self.seed).into_iter().map(|network| network.summary).collect()
    }

    /// Finds a local network of `host` by its name, its id, or a prefix of its id.
    pub(super) fn local_network(&self, host: HostId, reference: &str) -> Option<NetworkSummary> {
        let networks = self.local_networks(host);
        let by_id =
            || networks.iter().find(|network| reference.len() >= 3 && network.id.starts_with(reference));
        networks.iter().find(|network| network.name == reference).or_else(by_id).cloned()
    }

    pub(super) fn create_bridge(
        &mut self,
        host: HostId,
        spec: &Arc<BridgeSpec>,
        effects: &Effects,
    ) -> Result<String, EngineError> {
        let known = self.local_networks(host);
        let state = self.engine_state(host, effects);
        let store = View::new(self).store().filter(|_| state.engine == Engine::Manager);
        let is_of_swarm = store
            .into_iter()
            .flat_map(|store| store.networks())
            .chain(&state.networks)
            .any(|network| network.name() == spec.name);
        if is_of_swarm || known.iter().any(|network| network.name == spec.name) {
            return refusal(ErrorKind::Conflict, format!("network with name {} already exists", spec.name));
        }
        let taken: Vec<Subnet> =
            known.iter().flat_map(|network| &network.subnets).map(|(subnet, _)| *subnet).collect();
        let is_free = |subnet: &Subnet| !taken.iter().any(|other| other.overlaps(*subnet));
        let first_host = |subnet: Subnet| Ipv4Addr::from_bits(subnet.address.to_bits().saturating_add(1));
        let wanted = spec.subnets.iter().map(|config| (config.subnet.aligned(), config.gateway));
        let mut subnets: Vec<_> =
            wanted.map(|(subnet, gateway)| (subnet, gateway.unwrap_or(first_host(subnet)))).collect();
        if spec.driver == "null" {
            subnets.clear();
        } else if subnets.is_empty() {
            let Some(subnet) = free_bridge_subnet(&taken) else {
                return refusal(
                    ErrorKind::Invalid,
                    "all predefined address pools have been fully subnetted".to_owned(),
                );
            };
            subnets.push((subnet, first_host(subnet)));
        } else if !subnets.iter().all(|(subnet, _)| is_free(subnet)) {
            let message = "invalid pool request: Pool overlaps with other one on this address space";
            return refusal(ErrorKind::Forbidden, message.to_owned());
        }
        self.standalones.created_bridges += 1;
        let id = hex_id(self.seed, "bridge network", &[self.standalones.created_bridges]);
        let bridge =
            Bridge { id: id.clone(), host, spec: Arc::clone(spec), subnets, created_at: effects.now() };
        self.standalones.bridges.push(Arc::new(bridge));
        Ok(id)
    }

    pub(super) fn remove_bridge(&mut self, host: HostId, reference: &str) -> Result<(), EngineError> {
        let Some(network) = self.local_network(host, reference) else {
            return refusal(ErrorKind::NotFound, format!("network {reference} not found"));
        };
        let is_user = |container: &&Arc<super::Standalone>| {
            container.is_alive()
                && container.connections.iter().any(|connection| connection.request.network == network.name)
        };
        let endpoint = |user: &Arc<super::Standalone>| {
            format!("name:\"{}\" id:\"{}\"", user.name, &user.id.container_id(self.seed)[..12])
        };
        let endpoints: Vec<String> = self.standalones.on(host).filter(is_user).map(endpoint).collect();
        if !endpoints.is_empty() {
            let message = format!(
                "error while removing network: network {} has active endpoints ({})",
                network.name,
                endpoints.join(", ")
            );
            return refusal(ErrorKind::Forbidden, message);
        }
        self.standalones.bridges.retain(|bridge| bridge.id != network.id);
        Ok(())
    }
}
