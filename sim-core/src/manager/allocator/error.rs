//! Why an allocation failed. The texts are those of the real system, which only logs them: users just see a
//! task that stays in state NEW.
use std::fmt;

use crate::model::{NetworkId, ServiceId, Subnet, TaskId};

/// Why an allocation failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum AllocationError {
    /// The requested number is taken.
    BitAllocated,
    /// All numbers are taken.
    NoBitAvailable,
    /// The requested number is outside the range.
    OutsideOfSet,
    /// No address is left for a task or a node.
    NoAddress,
    /// No address is left for the virtual address of a service.
    NoVirtualAddress,
    /// The requested gateway is outside its subnet.
    AddressOutOfRange,
    /// The requested gateway is the network or broadcast address of its subnet.
    AddressInUse,
    /// Every block of the pools is in use.
    PoolsExhausted,
    /// The requested subnet overlaps one that is in use.
    PoolOverlap,
    /// The requested VXLAN id of a subnet is in use.
    VxlanTaken { vxlan: u32, subnet: Subnet, reason: Box<AllocationError> },
    /// The network is already allocated.
    NetworkAllocated(NetworkId),
    /// The network is not allocated yet.
    NoNetworkState(NetworkId),
    /// The network driver does not exist.
    UnknownDriver(String),
    /// The IPAM driver does not exist.
    UnknownIpamDriver(String),
    /// A service publishes a port through the routing mesh, but there is no ingress network.
    NoIngressNetwork,
    /// The service of a task does not exist.
    NoService { service: ServiceId, task: TaskId },
    /// The service of a task is not fully allocated.
    ServicePending { service: ServiceId, task: TaskId },
    /// A network of a task does not exist.
    NoNetwork { network: NetworkId, task: TaskId },
    /// A network of a task is not allocated.
    NetworkPending { network: NetworkId, task: TaskId },
}

impl AllocationError {
    /// The text of the real system, with ids as they appear in the run with this seed.
    pub(crate) fn text(&self, seed: u64) -> String {
        match self {
            AllocationError::NetworkAllocated(network) => {
                format!("network {} already allocated", network.text(seed))
            }
            AllocationError::NoNetworkState(network) => {
                format!("could not find network state for {}", network.text(seed))
            }
            AllocationError::NoService { service, task } => {
                format!("could not find service {} for task {}", service.text(seed), task.text(seed))
            }
            AllocationError::ServicePending { service, task } => format!(
                "service {} to which task {} belongs has pending allocations",
                service.text(seed),
                task.text(seed)
            ),
            AllocationError::NoNetwork { network, task } => format!(
                "failed to retrieve network {} while allocating task {}",
                network.text(seed),
                task.text(seed)
            ),
            AllocationError::NetworkPending { network, task } => {
                format!(
                    "network {} attached to task {} not allocated yet",
                    network.text(seed),
                    task.text(seed)
                )
            }
            AllocationError::VxlanTaken { vxlan, subnet, reason } => {
                format!("could not assign vxlan id {vxlan} to pool {subnet}: {}", reason.text(seed))
            }
            AllocationError::UnknownDriver(name) => format!("could not resolve driver {name}"),
            AllocationError::UnknownIpamDriver(name) => format!("could not resolve IPAM driver {name}"),
            AllocationError::BitAllocated => "requested bit is already allocated".to_owned(),
            AllocationError::NoBitAvailable => "no bit available".to_owned(),
            AllocationError::OutsideOfSet => "requested id does not belong to the set".to_owned(),
            AllocationError::NoAddress => "could not find an available IP".to_owned(),
            AllocationError::NoVirtualAddress => {
                "could not find an available IP while allocating VIP".to_owned()
            }
            AllocationError::AddressOutOfRange => "requested address is out of range".to_owned(),
            AllocationError::AddressInUse => "Address already in use".to_owned(),
            AllocationError::PoolsExhausted => {
                "all predefined address pools have been fully subnetted".to_owned()
            }
            AllocationError::PoolOverlap => {
                "invalid pool request: Pool overlaps with other one on this address space".to_owned()
            }
            AllocationError::NoIngressNetwork => "ingress network is missing".to_owned(),
        }
    }
}

impl fmt::Display for AllocationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(0))
    }
}
