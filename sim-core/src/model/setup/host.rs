//! Machines and the links between their zones.
use std::net::Ipv4Addr;

use crate::kernel::{Ppm, SimDuration};
use crate::model::{Availability, Labels, Platform, Resources, ZoneId};

/// The role of a host at time zero.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SwarmPart {
    /// A manager.
    Manager,
    /// A worker.
    #[default]
    Worker,
    /// Not in the swarm. It may join later.
    None,
}

/// A machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostSetup {
    /// Its name in the set-up, which no other host has.
    pub name: String,
    /// Its hostname, which other hosts may have too. None: its name.
    pub hostname: Option<String>,
    /// The zone that it belongs to.
    pub zone: ZoneId,
    /// Its role at time zero.
    pub part: SwarmPart,
    /// Availability of its node at time zero.
    pub availability: Availability,
    /// Labels of its node at time zero.
    pub labels: Labels,
    /// The resources that its agent reports. Default 4 CPUs and 8 GiB.
    pub resources: Resources,
    /// Operating system and processor. Default linux/x86_64.
    pub platform: Platform,
    /// Plugins that were installed on its engine, as (type, name), such as (`Volume`, `rexray`). Default: none.
    pub plugins: Vec<(String, String)>,
    /// Labels of its engine. Default: none.
    pub engine_labels: Labels,
    /// The folders that exist on it, for bind mounts. If no host lists any, all folders exist everywhere.
    pub folders: Vec<String>,
    /// True if its engine runs with `--live-restore`, and so cannot be in a swarm. Default false.
    pub live_restore: bool,
    /// Its address. Default: 172.31.0.1 upwards.
    pub address: Ipv4Addr,
    /// Addresses of its other network interfaces. They lead to it too, but it uses none of them itself. Default: none.
    pub other_addresses: Vec<Ipv4Addr>,
}

impl HostSetup {
    /// The log, network and volume drivers that every engine reports.
    pub const BUILT_IN_PLUGINS: [(&str, &str); 16] = [
        ("Log", "awslogs"),
        ("Log", "fluentd"),
        ("Log", "gcplogs"),
        ("Log", "gelf"),
        ("Log", "journald"),
        ("Log", "json-file"),
        ("Log", "local"),
        ("Log", "splunk"),
        ("Log", "syslog"),
        ("Network", "bridge"),
        ("Network", "host"),
        ("Network", "ipvlan"),
        ("Network", "macvlan"),
        ("Network", "null"),
        ("Network", "overlay"),
        ("Volume", "local"),
    ];

    /// A worker with the defaults for everything but its name, zone and address.
    #[must_use]
    pub fn new(name: &str, zone: ZoneId, address: Ipv4Addr) -> Self {
        HostSetup {
            name: name.to_owned(),
            hostname: None,
            zone,
            part: SwarmPart::Worker,
            availability: Availability::Active,
            labels: Labels::new(),
            resources: Resources { nano_cpus: 4_000_000_000, memory_bytes: 8 << 30, generic: Vec::new() },
            platform: Platform { os: "linux".to_owned(), architecture: "x86_64".to_owned() },
            plugins: Vec::new(),
            engine_labels: Labels::new(),
            folders: Vec::new(),
            live_restore: false,
            address,
            other_addresses: Vec::new(),
        }
    }

    /// The name by which the machine knows itself, and under which its node is listed.
    #[must_use]
    pub fn hostname(&self) -> &str {
        self.hostname.as_deref().unwrap_or(&self.name)
    }
}

/// Properties of the links between two zones, or inside one, in both directions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinkSetup {
    /// The two zones; equal for links inside a zone.
    pub between: (ZoneId, ZoneId),
    /// Latency, one way.
    pub latency: SimDuration,
    /// The latency is up to this much longer or shorter.
    pub jitter: SimDuration,
    /// Chance that a packet is lost.
    pub loss: Ppm,
}
