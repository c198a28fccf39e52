//! While there is an ingress network, each node has an address on it; otherwise no node has one (spec
//! networking 11, I4). The allocator needs a leader and a moment for this, and a free address. On a network that is newer
//! than a node, it also needs an event of the node or of one of its tasks.

use super::Invariant;
use crate::cluster::{SimulatedCluster, View};
use crate::kernel::SortedMap;
use crate::model::{HostId, Network, NetworkId, Node, NodeId, NodeState};
use crate::store::Store;

/// Sweeps for which a leader may leave a node in the wrong state. With a slow disk, each of its writes takes
/// seconds, and they wait for each other.
const WRONG_SWEEPS_MAX: u32 = 180;

/// Checks the leader's store.
#[derive(Clone, Debug, Default)]
pub(super) struct IngressAttachments {
    leader: Option<HostId>,
    /// Number of sweeps for which each node has been in the wrong state.
    wrong: SortedMap<NodeId, u32>,
    /// The chain of the store at the last sweep, if no node was in the wrong state.
    in_order: Option<u64>,
    /// The ingress network, if it has had no address left for a node.
    exhausted: Option<NetworkId>,
}

impl Invariant for IngressAttachments {
    fn sweep(&mut self, cluster: &SimulatedCluster) -> Result<(), String> {
        let leader = View::new(cluster).leader();
        let host = leader.and_then(|host| cluster.hosts.get(host)).filter(|host| host.frozen.is_none());
        let store = host.and_then(|host| host.node.manager.as_ref()).map(|manager| manager.store());
        if leader != self.leader {
            self.wrong.clear();
        }
        self.leader = leader;
        store.map_or(Ok(()), |store| self.look(store))
    }
}

impl IngressAttachments {
    /// True if the allocator has had no occasion to attach a node, or no address for it.
    fn may_lack(&mut self, node: &Node, ingress: &Network, store: &Store) -> bool {
        let mut tasks = store.tasks_of_node(node.id);
        let is_older = |version| version < ingress.meta.version;
        if self.exhausted == Some(ingress.id)
            || is_older(node.meta.version) && tasks.all(|task| is_older(task.meta.version))
        {
            return true;
        }
        self.exhausted =
            store.address_use(ingress).is_some_and(crate::AddressUse::is_full).then_some(ingress.id);
        self.exhausted.is_some()
    }

    fn look(&mut self, store: &Store) -> Result<(), String> {
        if self.in_order == Some(store.chain()) {
            return Ok(());
        }
        let ingress = store.networks().find(|network| network.spec.ingress);
        let network = ingress.filter(|network| network.allocated.is_some());
        let ingress = network.map(|network| network.id);
        let wrong = std::mem::take(&mut self.wrong);
        for node in store.nodes() {
            let mut attached = node.attachments.iter().map(|attachment| &attachment.network);
            let attached = attached.find(|network| network.spec.ingress).map(|network| network.id);
            // If the allocator fails to write this for a new node, it only tries again when the node changes.
            let is_unheard_of = attached.is_none() && node.status.state == NodeState::Unknown;
            if attached == ingress || is_unheard_of {
                continue;
            }
            if attached.is_none() && network.is_some_and(|network| self.may_lack(node, network, store)) {
                continue;
            }
            let sweeps = wrong.get(&node.id).map_or(1, |sweeps| sweeps + 1);
            if sweeps > WRONG_SWEEPS_MAX {
                return Err(format!(
                    "{:?} has had {attached:?} instead of {ingress:?} for too long",
                    node.id
                ));
            }
            self.wrong.insert(node.id, sweeps);
        }
        self.in_order = self.wrong.is_empty().then(|| store.chain());
        Ok(())
    }
}
