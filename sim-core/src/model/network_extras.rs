//! Settings of a network that are kept and shown, but have no effect in the simulation.
use std::collections::BTreeMap;

use super::Labels;

/// The settings of a network that have no effect in the simulation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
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
