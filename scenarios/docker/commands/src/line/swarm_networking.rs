//! The flags of `docker swarm init` for overlay networks.
use clap::Args;
use sim_core::model::Subnet;
use sim_core::model::setup::SwarmNetworking;
use stacks::limits;

use super::values::{Refused, refused};
use super::{CommandError, network};

#[derive(Debug, Args)]
pub(super) struct NetworkingFlags {
    #[arg(long, value_parser = port)]
    data_path_port: Option<u16>,
    #[arg(long, value_parser = pool, value_delimiter = ',')]
    default_addr_pool: Vec<Subnet>,
    #[arg(long, value_parser = mask_length)]
    default_addr_pool_mask_length: Option<u8>,
}

impl NetworkingFlags {
    /// The networking that the flags ask for; none for the default. Refuses what docker's client accepts and the
    /// simulator does not.
    pub(super) fn into_networking(
        self,
        force_new_cluster: bool,
    ) -> Result<Option<SwarmNetworking>, CommandError> {
        limits::ADDRESS_POOLS.check(self.default_addr_pool.len() as u64)?;

        let mut networking = SwarmNetworking::DEFAULT;
        networking.data_path_port = self.data_path_port.filter(|port| *port != 0);
        networking.pools = self.default_addr_pool;
        networking.subnet_bits = self.default_addr_pool_mask_length.filter(|bits| *bits != 0);
        let is_default = networking == SwarmNetworking::DEFAULT;

        if force_new_cluster && !is_default {
            let error = CommandError::usage(
                "`--force-new-cluster` with another data path port or address pool is not simulated",
            );
            return Err(error.of_simulator().with_hint(
                "shell-hint-pools",
                "leave these flags out to keep those of the swarm; to change them, create a new swarm",
            ));
        }
        Ok((!is_default).then_some(networking))
    }
}

/// A range of addresses in CIDR notation, such as `10.20.0.0/16`, from which a swarm can cut subnets.
#[must_use]
pub fn address_pool(text: &str) -> Option<Subnet> {
    // The address 0.0.0.0 stands for any subnet in the specs of networks.
    network::subnet(text).ok().map(Subnet::aligned).filter(|pool| !pool.address.is_unspecified())
}

fn pool(text: &str) -> Result<Subnet, Refused> {
    address_pool(text).map_or_else(|| refused("expected a range of IPv4 addresses, such as 10.20.0.0/16"), Ok)
}

fn port(text: &str) -> Result<u16, Refused> {
    text.parse().or_else(|_| refused("expected a port from 1024 to 49151"))
}

fn mask_length(text: &str) -> Result<u8, Refused> {
    text.parse().or_else(|_| refused("expected a number of bits up to 29"))
}
