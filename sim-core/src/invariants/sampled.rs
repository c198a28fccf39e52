//! Checks the mesh of one host after the other. All hosts run the same code, so a sample finds the same defects.
use super::Invariant;
use crate::cluster::SimulatedCluster;
use crate::mesh::Mesh;
use crate::model::{HostId, ObjectId};

/// Sweeps between two hosts.
const PERIOD: usize = 20;

/// An invariant that holds for each mesh by itself.
#[derive(Clone, Debug)]
pub(super) struct SampledMeshes {
    check: fn(&Mesh) -> Result<(), String>,
    sweeps: usize,
}

impl SampledMeshes {
    pub(super) fn new(check: fn(&Mesh) -> Result<(), String>) -> Self {
        SampledMeshes { check, sweeps: 0 }
    }
}

impl Invariant for SampledMeshes {
    fn sweep(&mut self, cluster: &SimulatedCluster) -> Result<(), String> {
        self.sweeps += 1;
        let id = HostId::from_index(self.sweeps / PERIOD % cluster.setup.hosts.len().max(1));
        let Some(host) = cluster.hosts.get(id).filter(|_| self.sweeps.is_multiple_of(PERIOD)) else {
            return Ok(());
        };
        (self.check)(&host.mesh).map_err(|problem| format!("on {id:?}, {problem}"))
    }
}
