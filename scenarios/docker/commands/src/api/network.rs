//! Converts the spec of a network.
use std::net::{IpAddr, Ipv6Addr};

use docker_api as api;
use sim_core::model::network_extras::NetworkExtras;
use sim_core::model::{NetworkSpec, Subnet, SubnetSpec};

use super::convert::annotations;

/// A network. Its IPv6 subnets are only kept and shown.
///
/// # Errors
/// If a subnet or gateway is malformed.
pub fn network(spec: &api::NetworkSpec) -> Result<NetworkSpec, String> {
    let mut subnets = Vec::new();
    let mut extras = NetworkExtras::default();
    for (index, pool) in pools(spec) {
        let invalid_gateway = |_| format!("invalid gateway {}", pool.gateway);
        let gateway = Some(&pool.gateway).filter(|gateway| !gateway.is_empty());
        match address_range(&pool.subnet) {
            Some((IpAddr::V4(address), prefix_bits)) => {
                let gateway = gateway.map(|text| text.parse()).transpose().map_err(invalid_gateway)?;
                subnets.push(SubnetSpec { subnet: Subnet { address, prefix_bits }, gateway });
            }
            Some((IpAddr::V6(address), _)) => {
                let first = Ipv6Addr::from_bits(address.to_bits() | 1);
                let gateway = gateway.map_or(Ok(first), |text| text.parse()).map_err(invalid_gateway)?;
                extras.ipv6_subnets.insert(index, (pool.subnet.clone(), gateway.to_string()));
            }
            None => return Err(format!("invalid subnet {}: expected one such as 10.9.0.0/24", pool.subnet)),
        }
    }
    Ok(NetworkSpec {
        annotations: annotations(&spec.name, &spec.labels),
        driver: spec.driver.clone(),
        options: spec.options.clone().into_iter().collect(),
        ingress: spec.ingress,
        attachable: spec.attachable,
        internal: spec.internal,
        ipam_driver: spec.ipam.as_ref().map_or(String::new(), |ipam| ipam.driver.clone()),
        subnets,
        extras,
    })
}

/// Adds the settings that [`network`] leaves out, because only requests of the API have them.
pub(super) fn add_extras(spec: &api::NetworkSpec, extras: &mut NetworkExtras) -> Result<(), String> {
    extras.ipv6 = spec.enable_ipv6;
    extras.config_only = spec.config_only;
    extras.config_from.clone_from(&spec.config_from.network);
    extras.ipam_options = spec.ipam.as_ref().map(|ipam| ipam.options.clone()).unwrap_or_default();
    for (index, pool) in pools(spec) {
        if !pool.auxiliary_addresses.is_empty() {
            extras.auxiliary_addresses.insert(index, pool.auxiliary_addresses.clone());
        }
        if !pool.ip_range.is_empty() {
            address_range(&pool.ip_range).ok_or_else(|| {
                format!("invalid IP range {}: expected one such as 10.9.0.0/25", pool.ip_range)
            })?;
            extras.ip_ranges.insert(index, pool.ip_range.clone());
        }
    }
    Ok(())
}

fn pools(spec: &api::NetworkSpec) -> impl Iterator<Item = (usize, &api::IpamPool)> {
    spec.ipam.iter().flat_map(|ipam| &ipam.config).enumerate()
}

/// The address and the prefix length of `ADDRESS/BITS`.
#[must_use]
pub fn address_range(text: &str) -> Option<(IpAddr, u8)> {
    let (address, bits) = text.split_once('/')?;
    let (address, bits): (IpAddr, u8) = (address.parse().ok()?, bits.parse().ok()?);
    (bits <= if address.is_ipv4() { 32 } else { 128 }).then_some((address, bits))
}
