//! The objects of a new swarm. Every leader creates those that are missing (spec control-plane 5.1, 8.2): the
//! first leader of a swarm, and a member that was forced to form a new cluster before it had received them.
use std::sync::Arc;

use super::Manager;
use crate::model::network::{OVERLAY, PREDEFINED_LABEL};
use crate::model::{
    Annotations, Availability, Cluster, ClusterId, ClusterSpec, HostId, Network, NetworkId, NetworkSpec,
    Node, NodeId, NodeRole, NodeSpec,
};
use crate::protocol::{Effects, StoreEntry};
use crate::store::Transaction;

/// Networks that exist on every engine.
pub(crate) const PREDEFINED_NETWORKS: [&str; 2] = ["bridge", "host"];

/// The initial objects of a swarm. They include the engine's first settings, which docker sends a moment later.
#[derive(Clone, Debug)]
pub(crate) struct Bootstrap {
    pub(crate) cluster: ClusterId,
    pub(crate) spec: ClusterSpec,
    /// The availability of the leader's own node.
    pub(crate) availability: Availability,
}

impl Manager {
    /// Creates the objects that the loops need and the leader's own node, in one transaction. The loops start
    /// when it is applied. False if nothing is missing.
    pub(super) fn bootstrap_swarm(&mut self, effects: &mut Effects) -> bool {
        let is_founded = self.store.cluster().is_some();
        if is_founded && self.store.node(self.resources.node).is_some() {
            return false;
        }
        let Some(bootstrap) = self.resources.bootstrap.clone() else { return !is_founded };
        let (now, cause, host) = (effects.now(), effects.cause(), self.host);
        let version = self.raft.commit_index();
        let mut transaction =
            Transaction::new(&mut self.store, &mut effects.ids.objects, now, version, cause);
        let node = first_node(self.resources.node, bootstrap.availability, host);
        transaction.create_node(node).expect("the node does not exist yet");
        if !is_founded {
            let cluster = Cluster::new(bootstrap.cluster, Arc::new(bootstrap.spec));
            transaction.create_cluster(cluster).expect("the store is empty");
            let ingress = ingress_network(transaction.mint_network());
            transaction.create_network(ingress).expect("the store is empty");
            for name in PREDEFINED_NETWORKS {
                let network = predefined_network(transaction.mint_network(), name);
                transaction.create_network(network).expect("the names differ");
            }
        }
        self.raft.propose(StoreEntry(transaction.into_changes())).expect("a lone leader may propose");
        true
    }
}

/// The ingress network. The allocator gives it a subnet (spec networking 2, 3.2).
pub(crate) fn ingress_network(id: NetworkId) -> Network {
    let annotations = Annotations { name: "ingress".to_owned(), ..Annotations::default() };
    let spec =
        NetworkSpec { annotations, driver: OVERLAY.to_owned(), ingress: true, ..NetworkSpec::default() };
    Network::new(id, spec)
}

/// A network that exists on every engine.
pub(crate) fn predefined_network(id: NetworkId, name: &str) -> Network {
    let labels = [(PREDEFINED_LABEL.to_owned(), "true".to_owned())].into();
    let annotations = Annotations { name: name.to_owned(), labels };
    let spec = NetworkSpec { annotations, driver: name.to_owned(), ..NetworkSpec::default() };
    Network { allocated: Some(Vec::new()), ..Network::new(id, spec) }
}

/// The node of the leader, without the description that its agent reports later.
fn first_node(id: NodeId, availability: Availability, host: HostId) -> Node {
    let role = NodeRole::Manager;
    Node {
        spec: Arc::new(NodeSpec { desired_role: role, availability, ..NodeSpec::default() }),
        ..Node::new(id, host, role)
    }
}
