//! The machines as they really are: their power, who reaches whom, and whether the control plane has a majority.
use std::collections::BTreeMap;

use sim_core::kernel::trace::FactId;
use sim_core::kernel::{SimDuration, SimTime, Stream};

use crate::agenda::Ticker;
use crate::setup::{Place, Setup};
use crate::store::{NodeId, Store};

/// How often a kubelet renews its lease.
const LEASE_PERIOD: SimDuration = SimDuration::from_secs(10);

#[derive(Clone, Debug)]
pub(crate) struct Host {
    pub(crate) has_power: bool,
    pub(crate) is_frozen: bool,
    /// False while the kubelet and the member of the control plane are stopped.
    pub(crate) has_kubelet: bool,
    /// While the kubelet has no connection to the API: its last renewal, and the fact that ended the connection.
    pub(crate) silence: Option<(SimTime, FactId)>,
    pub(crate) renewals: Ticker,
    site: u32,
}

impl Host {
    pub(crate) fn answers(&self) -> bool {
        self.has_power && !self.is_frozen
    }

    pub(crate) fn kubelet_runs(&self) -> bool {
        self.answers() && self.has_kubelet
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Hosts {
    hosts: Vec<Host>,
    /// The latest change of each direction between two places: its number, and whether it was a cut.
    links: BTreeMap<(Place, Place), (usize, bool)>,
    changes: usize,
    is_external: bool,
    /// The members of the control plane that are part of a majority.
    majority: Vec<NodeId>,
}

impl std::ops::Index<NodeId> for Hosts {
    type Output = Host;
    fn index(&self, node: NodeId) -> &Host {
        &self.hosts[node.0]
    }
}

impl std::ops::IndexMut<NodeId> for Hosts {
    fn index_mut(&mut self, node: NodeId) -> &mut Host {
        &mut self.hosts[node.0]
    }
}

impl Hosts {
    pub(crate) fn new(setup: &Setup, seed: u64) -> Self {
        let mut rng = Stream::named(seed, "kubernetes/leases");
        let hosts = setup.nodes.iter().map(|spec| Host {
            has_power: !spec.is_off,
            is_frozen: false,
            has_kubelet: true,
            silence: None,
            renewals: Ticker::at_or_random(spec.renews_at, LEASE_PERIOD, &mut rng),
            site: spec.site,
        });
        let is_external = setup.has_external_control_plane;
        Hosts {
            hosts: hosts.collect(),
            links: BTreeMap::new(),
            changes: 0,
            is_external,
            majority: Vec::new(),
        }
    }

    pub(crate) fn set_link(&mut self, from: Place, to: Place, is_cut: bool) {
        self.changes += 1;
        self.links.insert((from, to), (self.changes, is_cut));
    }

    fn places(&self, node: NodeId) -> [Place; 2] {
        [Place::Node(node), Place::Site(self[node].site)]
    }

    fn is_open(&self, near_end: &[Place], far_end: &[Place]) -> bool {
        let is_cut = |from: &[Place], to: &[Place]| {
            let pairs = from.iter().flat_map(|from| to.iter().map(move |to| (*from, *to)));
            pairs.filter_map(|pair| self.links.get(&pair)).max().is_some_and(|(_, is_cut)| *is_cut)
        };
        !is_cut(near_end, far_end) && !is_cut(far_end, near_end)
    }

    /// True if the second machine answers the first one.
    pub(crate) fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        self[to].answers()
            && (self.links.is_empty() || from == to || self.is_open(&self.places(from), &self.places(to)))
    }

    /// Finds the members of the control plane that work. Call it after each change of machines, links or members.
    pub(crate) fn find_majority(&mut self, store: &Store) {
        let members = store.nodes().filter(|(_, node)| node.exists && node.spec.is_control_plane);
        let members: Vec<NodeId> = members.map(|(id, _)| id).collect();
        let running = || members.iter().copied().filter(|member| self[*member].kubelet_runs());
        let peers = |member: NodeId| running().filter(|peer| self.reaches(member, *peer)).count();
        self.majority = running().filter(|member| 2 * peers(*member) > members.len()).collect();
    }

    pub(crate) fn majority(&self) -> &[NodeId] {
        &self.majority
    }

    pub(crate) fn is_external(&self) -> bool {
        self.is_external
    }

    pub(crate) fn api_works(&self) -> bool {
        self.is_external || !self.majority.is_empty()
    }

    /// True if a program on this machine gets answers from the API.
    pub(crate) fn reaches_api(&self, node: NodeId) -> bool {
        self[node].answers()
            && match self.is_external {
                true => self.is_open(&self.places(node), &[Place::ControlPlane]),
                false => self.majority.iter().any(|member| self.reaches(node, *member)),
            }
    }
}
