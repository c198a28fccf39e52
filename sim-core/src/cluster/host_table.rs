//! The hosts of a cluster by id.
use super::SimulatedCluster;
use super::host::Host;
use crate::kernel::StateDigest;
use crate::model::{HostId, ObjectId};

/// All hosts. Copies of the table share what is large in each host, so a copy of a large cluster is cheap.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct HostTable(#[digest(list = (0..).map(HostId).zip(_0))] Vec<Host>);

impl HostTable {
    /// A table of these hosts, in the order of their ids.
    pub(super) fn new(hosts: impl Iterator<Item = Host>) -> Self {
        HostTable(hosts.collect())
    }

    pub(crate) fn get(&self, id: HostId) -> Option<&Host> {
        self.0.get(id.index())
    }

    pub(crate) fn get_mut(&mut self, id: HostId) -> Option<&mut Host> {
        self.0.get_mut(id.index())
    }

    pub(crate) fn ids(&self) -> impl Iterator<Item = HostId> + use<> {
        (0..self.0.len()).map(HostId::from_index)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (HostId, &Host)> {
        self.ids().zip(self.values())
    }

    pub(crate) fn values(&self) -> impl Iterator<Item = &Host> {
        self.0.iter()
    }
}

impl SimulatedCluster {
    pub(super) fn host(&self, host: HostId) -> &Host {
        self.hosts.get(host).expect("hosts come from the set-up")
    }

    pub(crate) fn host_mut(&mut self, host: HostId) -> &mut Host {
        self.hosts.get_mut(host).expect("hosts come from the set-up")
    }
}
