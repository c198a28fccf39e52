//! Network objects, endpoints and addresses (spec networking 2 to 5).
use std::fmt;
use std::net::Ipv4Addr;
use std::sync::Arc;

use super::network_extras::NetworkExtras;
use super::spec::{Annotations, EndpointSpec, Labels, PortConfig};
use super::{Meta, NetworkId};
use crate::kernel::StateDigest;

/// A range of addresses: `10.9.0.0/29`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub struct Subnet {
    /// The first address.
    pub address: Ipv4Addr,
    /// Number of leading bits that all its addresses share.
    pub prefix_bits: u8,
}

/// The subnet of `docker0`, the default bridge of every engine.
pub(crate) const BRIDGE_SUBNET: Subnet = Subnet { address: Ipv4Addr::new(172, 17, 0, 0), prefix_bits: 16 };
/// The usual subnet of `docker_gwbridge`, which every engine in a swarm has.
pub(crate) const GATEWAY_SUBNET: Subnet = Subnet { address: Ipv4Addr::new(172, 18, 0, 0), prefix_bits: 16 };

/// The first subnet for a bridge that overlaps none of these. The last of docker's large pools has the usual addresses of
/// the hosts, and is left out.
pub(crate) fn free_bridge_subnet(taken: &[Subnet]) -> Option<Subnet> {
    let large = (18..31).map(|second| Subnet { address: Ipv4Addr::new(172, second, 0, 0), prefix_bits: 16 });
    let small =
        (0..16).map(|index| Subnet { address: Ipv4Addr::new(192, 168, 16 * index, 0), prefix_bits: 20 });
    large.chain(small).find(|subnet| !taken.iter().any(|other| other.overlaps(*subnet)))
}

impl Subnet {
    /// The range that contains the address, aligned to its prefix: `10.9.0.0/29` for `10.9.0.5/29`.
    #[must_use]
    pub fn aligned(self) -> Self {
        let others = u32::MAX.checked_shr(u32::from(self.prefix_bits)).unwrap_or(0);
        Subnet { address: Ipv4Addr::from_bits(self.address.to_bits() & !others), ..self }
    }

    /// The last address.
    #[must_use]
    pub fn last(self) -> Ipv4Addr {
        Ipv4Addr::from_bits(
            self.address.to_bits() | (u32::MAX.checked_shr(u32::from(self.prefix_bits)).unwrap_or(0)),
        )
    }

    /// True if the address belongs to the range.
    #[must_use]
    pub fn contains(self, address: Ipv4Addr) -> bool {
        (self.address..=self.last()).contains(&address)
    }

    /// True for the first and the last address, which cannot be assigned unless the range has no others (spec
    /// networking 4.2).
    #[must_use]
    pub fn reserves(self, address: Ipv4Addr) -> bool {
        self.prefix_bits < 31 && (address == self.address || address == self.last())
    }

    /// True if the ranges have an address in common.
    #[must_use]
    pub fn overlaps(self, other: Subnet) -> bool {
        self.contains(other.address) || other.contains(self.address)
    }
}

impl fmt::Display for Subnet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.address, self.prefix_bits)
    }
}

/// A request for a range of addresses of a network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SubnetSpec {
    /// The range. The address `0.0.0.0` stands for any range of this size.
    pub subnet: Subnet,
    /// The gateway; absent: the first address of the range.
    pub gateway: Option<Ipv4Addr>,
}

/// A network as the user wants it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NetworkSpec {
    /// Name and labels.
    pub annotations: Annotations,
    /// Driver name; empty: `overlay`.
    pub driver: String,
    /// Driver options.
    pub options: Labels,
    /// True for the network of the routing mesh.
    pub ingress: bool,
    /// True if containers outside the swarm may join.
    pub attachable: bool,
    /// True if it has no connection to the outside (`--internal`).
    pub internal: bool,
    /// Name of the driver that manages its addresses; empty: `default`.
    pub ipam_driver: String,
    /// Its ranges of addresses; empty: the swarm chooses one.
    pub subnets: Vec<SubnetSpec>,
    /// What is only kept and shown.
    pub extras: NetworkExtras,
}

impl NetworkSpec {
    /// The driver that connects its containers, with the default applied.
    #[must_use]
    pub fn driver(&self) -> &str {
        if self.driver.is_empty() { OVERLAY } else { &self.driver }
    }
}

/// The driver of networks that span the nodes of the swarm.
pub const OVERLAY: &str = "overlay";
/// The label of predefined networks, which exist on every node independently of the swarm (spec networking 2).
pub const PREDEFINED_LABEL: &str = "com.docker.swarm.predefined";

/// A range of addresses that was allocated to a network.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
pub struct AllocatedSubnet {
    /// The range.
    pub subnet: Subnet,
    /// The gateway.
    pub gateway: Ipv4Addr,
    /// The VXLAN id of its tunnels between nodes.
    pub vxlan: u32,
}

/// A network of the swarm.
#[derive(Clone, Debug, PartialEq, Eq, StateDigest)]
pub struct Network {
    /// Its id.
    pub id: NetworkId,
    /// Version and times.
    pub meta: Meta,
    /// What the user wants.
    #[digest(debug = (spec, allocated))]
    pub spec: Arc<NetworkSpec>,
    /// The allocated ranges, once there are any; empty for a network whose driver is local to each node.
    #[digest(skip = "added with `spec`")]
    pub allocated: Option<Vec<AllocatedSubnet>>,
}

impl Network {
    /// A network for which nothing has been allocated yet.
    #[must_use]
    pub fn new(id: NetworkId, spec: NetworkSpec) -> Self {
        Network { id, meta: Meta::default(), spec: Arc::new(spec), allocated: None }
    }

    /// The ranges that it has got.
    pub fn subnets(&self) -> impl Iterator<Item = Subnet> + '_ {
        self.allocated.iter().flatten().map(|allocated| allocated.subnet)
    }

    /// True if its packets between hosts are encrypted. The value of the option is ignored, even `false`.
    #[must_use]
    pub fn is_encrypted(&self) -> bool {
        self.spec.options.contains_key("encrypted")
    }

    /// Its name.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.spec.annotations.name
    }

    /// True if it exists on every node independently of the swarm. Docker lists it as a network of the node, not of
    /// the swarm.
    #[must_use]
    pub fn is_predefined(&self) -> bool {
        self.spec.annotations.labels.get(PREDEFINED_LABEL).is_some_and(|value| value == "true")
    }

    /// True if it connects containers of different nodes.
    #[must_use]
    pub fn is_overlay(&self) -> bool {
        self.spec.driver() == OVERLAY
    }

    /// Its first range of addresses.
    #[must_use]
    pub fn subnet(&self) -> Option<Subnet> {
        Some(self.allocated.as_ref()?.first()?.subnet)
    }

    /// An address of this network with its prefix length: `10.0.1.5/24`.
    #[must_use]
    pub fn with_prefix(&self, address: Ipv4Addr) -> String {
        let prefix = self.subnets().find(|subnet| subnet.contains(address));
        prefix.map_or_else(|| address.to_string(), |subnet| format!("{address}/{}", subnet.prefix_bits))
    }
}

/// A virtual address of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
pub struct VirtualIp {
    /// The network.
    pub network: NetworkId,
    /// The address; absent with DNS round robin.
    pub address: Option<Ipv4Addr>,
}

/// How clients reach a service: what the user asked for, and what was allocated.
#[derive(Clone, Debug, Default, PartialEq, Eq, StateDigest)]
pub struct Endpoint {
    /// What the user asked for.
    pub spec: EndpointSpec,
    /// Published ports, with their numbers.
    pub ports: Vec<PortConfig>,
    /// Virtual addresses.
    pub virtual_ips: Vec<VirtualIp>,
}

/// A request to attach a task to a network.
#[derive(Clone, PartialEq, Eq)]
pub struct NetworkAttachmentConfig {
    /// The network.
    pub network: NetworkId,
    /// Additional DNS names of the task on this network.
    pub aliases: Vec<String>,
    /// Options for the network driver. They do not affect the simulation, but changing them makes tasks outdated.
    pub driver_options: Labels,
}

impl fmt::Debug for NetworkAttachmentConfig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { network, aliases, driver_options } = self;
        debug_attachment(f, "NetworkAttachmentConfig", network, (aliases, driver_options))
    }
}

/// The `Debug` text of a request for a network. State hashes are made from it, so it leaves out options that nobody has
/// set.
pub(crate) fn debug_attachment(
    f: &mut fmt::Formatter<'_>,
    name: &str,
    network: &dyn fmt::Debug,
    (aliases, driver_options): (&Vec<String>, &Labels),
) -> fmt::Result {
    let mut text = f.debug_struct(name);
    text.field("network", network).field("aliases", aliases);
    if !driver_options.is_empty() {
        text.field("driver_options", driver_options);
    }
    text.finish()
}

/// An address on a network, assigned to a task or to a node's load balancers.
#[derive(Clone, Debug, PartialEq, Eq, StateDigest)]
pub struct NetworkAttachment {
    /// The network as it was when the address was assigned.
    #[digest(value = network.id)]
    pub network: Arc<Network>,
    /// The addresses; empty on a network whose driver is local to each node.
    pub addresses: Vec<Ipv4Addr>,
    /// Further DNS names of the task there.
    pub aliases: Vec<String>,
}

impl NetworkAttachment {
    /// An attachment without an address.
    #[must_use]
    pub fn to(network: Arc<Network>) -> Self {
        NetworkAttachment { network, addresses: Vec::new(), aliases: Vec::new() }
    }
}
