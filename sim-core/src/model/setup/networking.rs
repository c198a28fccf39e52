//! The network settings of `swarm init`, which cannot be changed later (spec hosts-and-networks 3).
use std::net::Ipv4Addr;

use crate::model::{Subnet, SwarmPort};

/// The pool from which networks get their subnets if the swarm has no other.
const DEFAULT_POOL: Subnet = Subnet { address: Ipv4Addr::new(10, 0, 0, 0), prefix_bits: 8 };
/// The prefix length of the subnets that are cut from a pool.
const DEFAULT_SUBNET_BITS: u8 = 24;
/// The longest prefix that the engine accepts for the subnets of a pool.
const SUBNET_BITS_MAX: u8 = 29;
/// The largest cluster that starts with the default ingress network, whose 253 addresses are shared by nodes, services and
/// tasks.
const INGRESS_NODES_MAX: usize = 20;

/// The options of `docker swarm init` for overlay networks. What is not set has docker's default.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct SwarmNetworking {
    /// `--data-path-port`: the UDP port for packets between containers.
    pub data_path_port: Option<u16>,
    /// `--default-addr-pool`: the ranges from which networks get their subnets.
    pub pools: Vec<Subnet>,
    /// `--default-addr-pool-mask-length`: the prefix length of these subnets. It has no effect without pools.
    pub subnet_bits: Option<u8>,
}

impl SwarmNetworking {
    /// Docker's defaults.
    pub const DEFAULT: SwarmNetworking =
        SwarmNetworking { data_path_port: None, pools: Vec::new(), subnet_bits: None };

    /// The port for packets between containers.
    #[must_use]
    pub fn port(&self) -> u16 {
        self.data_path_port.unwrap_or(SwarmPort::Data.number())
    }

    /// The data path port, unless it is the default one.
    #[must_use]
    pub fn moved_port(&self) -> Option<u16> {
        self.data_path_port.filter(|port| *port != SwarmPort::Data.number())
    }

    /// The pools in use, and the prefix length of the subnets that are cut from them.
    #[must_use]
    pub fn blocks(&self) -> (&[Subnet], u8) {
        match self.pools.is_empty() {
            true => (&[DEFAULT_POOL], DEFAULT_SUBNET_BITS),
            false => (&self.pools, self.subnet_bits.unwrap_or(DEFAULT_SUBNET_BITS)),
        }
    }

    /// The subnet of the ingress network in a swarm that has this many nodes at the start of a run: the first one of the
    /// lowest pool. With the default pool, a large cluster gets a larger one, as an operator would have to give it.
    #[must_use]
    pub fn ingress_at_start(&self, nodes: usize) -> Subnet {
        let (pools, bits) = self.blocks();
        let lowest = pools.iter().min().unwrap_or(&DEFAULT_POOL);
        let is_enlarged = self.pools.is_empty() && nodes > INGRESS_NODES_MAX;
        Subnet { address: lowest.address, prefix_bits: if is_enlarged { 16 } else { bits } }
    }

    /// The engine's error, if it refuses to create a swarm with these options.
    #[must_use]
    pub fn refusal(&self) -> Option<String> {
        let (pools, bits) = self.blocks();
        if bits > SUBNET_BITS_MAX {
            return Some(format!("subnet size is out of range: {bits}"));
        }
        if let Some(pool) = pools.iter().find(|pool| bits < pool.prefix_bits) {
            return Some(format!("invalid CIDR: \"{pool}\". Subnet size is too small for pool: {bits}"));
        }
        let port = self.port();
        (!(1024..=49151).contains(&port))
            .then(|| format!("Datapath port number is not in valid range (1024-49151) : {port}"))
    }

    /// A copy in which the options that are not set are taken from `others`.
    pub(crate) fn or(&self, others: &SwarmNetworking) -> SwarmNetworking {
        let pools = if self.pools.is_empty() { &others.pools } else { &self.pools };
        SwarmNetworking {
            data_path_port: self.data_path_port.or(others.data_path_port),
            pools: pools.clone(),
            subnet_bits: self.subnet_bits.or(others.subnet_bits),
        }
    }
}
