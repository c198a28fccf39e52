//! Settings of a network that are kept and shown, but have no effect in the simulation.
//!
//! [`NetworkSpec::options`] stores them under reserved names. This module is the only one that knows those names.
use std::collections::BTreeMap;

use super::reserved::PREFIX;
use super::{Labels, NetworkSpec};

const IPV6: &str = "ipv6";
const CONFIG_ONLY: &str = "config-only";
const CONFIG_FROM: &str = "config-from";
const IPAM_OPTION: &str = "ipam-opt";
const IP_RANGE: &str = "ip-range";
const IPV6_SUBNET: &str = "ipv6-subnet";
const IPV6_GATEWAY: &str = "ipv6-gateway";
const AUXILIARY_ADDRESS: &str = "aux-address";

/// The settings of a network that have no effect in the simulation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct NetworkExtras {
    /// `--ipv6`.
    pub ipv6: bool,
    /// `--config-only`.
    pub config_only: bool,
    /// `--config-from`; empty for none.
    pub config_from: String,
    /// `--ipam-opt`.
    pub ipam_options: Labels,
    /// `--ip-range`, by the index of its subnet.
    pub ip_ranges: BTreeMap<usize, String>,
    /// `--aux-address`, by the index of its subnet.
    pub auxiliary_addresses: BTreeMap<usize, Labels>,
    /// The IPv6 subnets with their gateways, by their index among all subnets.
    pub ipv6_subnets: BTreeMap<usize, (String, String)>,
}

impl NetworkExtras {
    /// Adds the settings to a network. Defaults leave it as it is.
    pub fn add_to(self, spec: &mut NetworkSpec) {
        let NetworkExtras {
            ipv6,
            config_only,
            config_from,
            ipam_options,
            ip_ranges,
            auxiliary_addresses,
            ipv6_subnets,
        } = self;
        let mut add = |name: &str, value: String| {
            spec.options.insert(format!("{PREFIX}{name}"), value);
        };
        if ipv6 {
            add(IPV6, String::new());
        }
        if config_only {
            add(CONFIG_ONLY, String::new());
        }
        if !config_from.is_empty() {
            add(CONFIG_FROM, config_from);
        }
        for (name, value) in ipam_options {
            add(&format!("{IPAM_OPTION}.{name}"), value);
        }
        for (index, range) in ip_ranges {
            add(&format!("{IP_RANGE}.{index}"), range);
        }
        for (index, addresses) in auxiliary_addresses {
            for (name, address) in addresses {
                add(&format!("{AUXILIARY_ADDRESS}.{index}.{name}"), address);
            }
        }
        for (index, (subnet, gateway)) in ipv6_subnets {
            add(&format!("{IPV6_SUBNET}.{index}"), subnet);
            add(&format!("{IPV6_GATEWAY}.{index}"), gateway);
        }
    }

    /// The settings among the options of a network.
    pub(crate) fn of(options: &Labels) -> Self {
        let mut extras = NetworkExtras::default();
        for (name, value) in options {
            let Some(name) = name.strip_prefix(PREFIX) else { continue };
            let (kind, key) = name.split_once('.').unwrap_or((name, ""));
            let (index, host) = key.split_once('.').unwrap_or((key, ""));
            let (index, value) = (index.parse().unwrap_or(0), value.clone());
            match kind {
                IPV6 => extras.ipv6 = true,
                CONFIG_ONLY => extras.config_only = true,
                CONFIG_FROM => extras.config_from = value,
                IPAM_OPTION => extras.ipam_options.extend([(key.to_owned(), value)]),
                IP_RANGE => extras.ip_ranges.extend([(index, value)]),
                AUXILIARY_ADDRESS => {
                    extras.auxiliary_addresses.entry(index).or_default().extend([(host.to_owned(), value)]);
                }
                IPV6_SUBNET => extras.ipv6_subnets.entry(index).or_default().0 = value,
                IPV6_GATEWAY => extras.ipv6_subnets.entry(index).or_default().1 = value,
                _ => {}
            }
        }
        extras
    }
}
