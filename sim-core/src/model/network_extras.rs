//! Settings of a network that are kept and shown, but have no effect in the simulation.
//!
//! [`NetworkSpec::options`] stores them under reserved names. This module is the only one that knows those names.
use std::collections::BTreeMap;

use super::{Labels, NetworkSpec};

const PREFIX: &str = "swarm-sim.extra.";
const IPV6: &str = "ipv6";
const CONFIG_ONLY: &str = "config-only";
const CONFIG_FROM: &str = "config-from";
const IPAM_OPTION: &str = "ipam-opt";
const IP_RANGE: &str = "ip-range";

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
}

impl NetworkExtras {
    /// Adds the settings to a network. Defaults leave it as it is.
    pub fn add_to(self, spec: &mut NetworkSpec) {
        let NetworkExtras { ipv6, config_only, config_from, ipam_options, ip_ranges } = self;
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
    }

    /// Takes the settings out of the options of a network, which leaves those of its driver.
    pub(crate) fn take_from(options: &mut Labels) -> Self {
        let mut extras = NetworkExtras::default();
        options.retain(|name, value| {
            let Some(name) = name.strip_prefix(PREFIX) else { return true };
            match name.split_once('.').unwrap_or((name, "")) {
                (IPV6, _) => extras.ipv6 = true,
                (CONFIG_ONLY, _) => extras.config_only = true,
                (CONFIG_FROM, _) => extras.config_from.clone_from(value),
                (IPAM_OPTION, option) => extras.ipam_options.extend([(option.to_owned(), value.clone())]),
                (IP_RANGE, index) => {
                    extras.ip_ranges.extend(index.parse::<usize>().ok().map(|index| (index, value.clone())));
                }
                _ => return true,
            }
            false
        });
        extras
    }
}
