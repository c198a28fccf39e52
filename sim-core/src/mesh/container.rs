//! A container of the mesh's own node: its networks, and the records that other nodes receive about it (spec
//! networking 6.2).
use std::sync::Arc;

use crate::kernel::StateDigest;
use crate::model::{AttachedNetwork, EndpointRecord, PortConfig};

/// A container of this node.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct Container {
    #[digest(debug)]
    pub(super) networks: Vec<AttachedNetwork>,
    /// Its ports in host mode.
    pub(super) host_ports: Vec<PortConfig>,
    /// The published records. Empty while the container is not part of load balancing.
    pub(super) records: Vec<Arc<EndpointRecord>>,
}

impl Container {
    /// True if it has neither networks nor ports.
    pub(super) fn is_unconnected(&self) -> bool {
        self.networks.is_empty() && self.host_ports.is_empty() && self.records.is_empty()
    }

    /// Sets the endpoints of a container that joins load balancing. Returns each record with its predecessor.
    pub(super) fn enable(
        &mut self,
        records: Vec<EndpointRecord>,
    ) -> Vec<(Option<Arc<EndpointRecord>>, Arc<EndpointRecord>)> {
        let before = std::mem::replace(&mut self.records, records.into_iter().map(Arc::new).collect());
        let earlier = |id| before.iter().find(|known| known.id == id).cloned();
        self.records.iter().map(|record| (earlier(record.id), Arc::clone(record))).collect()
    }

    /// Disables all endpoints. Returns each changed record before and after the change.
    pub(super) fn disable(&mut self) -> Vec<(Arc<EndpointRecord>, Arc<EndpointRecord>)> {
        let mut changed = Vec::new();
        for record in self.records.iter_mut().filter(|record| !record.disabled) {
            let after = Arc::new(EndpointRecord { disabled: true, ..EndpointRecord::clone(record) });
            changed.push((std::mem::replace(record, Arc::clone(&after)), after));
        }
        changed
    }
}
