//! What the index knows of the subnets of networks.
use std::sync::Arc;

use crate::kernel::SimTime;
use crate::model::{HostId, Network, Subnet};

/// A network as it was when it had got its subnets.
#[derive(Clone, Debug)]
pub struct AllocatedNetwork {
    /// When it was created.
    pub created: SimTime,
    /// The network.
    pub network: Arc<Network>,
    /// The subnets of the network that contain an address that a host had at the start, each with these hosts.
    pub overlaps: Vec<(Subnet, Vec<HostId>)>,
}
