//! The parameters of full disks and of firewalls.
use super::Place;
pub use crate::compat::faults::ExtendedFault;

/// What a full disk does to the Raft log of a manager (spec hosts-and-networks 1.2).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum LogOnFullDisk {
    /// The next write fails halfway. The manager repairs its log as soon as there is space.
    #[default]
    Repairable,
    /// The next write fails halfway, and the manager can never read its log again, as in older engines.
    Irreparable,
    /// The space that the log has reserved lasts as long as the disk is full.
    Spared,
}

/// A rule of a firewall between hosts.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Firewall {
    /// The links, each from one place to another.
    pub links: Vec<(Place, Place)>,
    /// True if the opposite directions stay open.
    pub one_way: bool,
    /// What it drops.
    pub packets: Packets,
}

/// Packets that carry the traffic of overlay networks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Packets {
    /// IP protocol 50, in which the packets of encrypted networks travel.
    Esp,
    /// Datagrams to a port that `--data-path-port` has chosen.
    DataPathPort(u16),
}

impl Packets {
    /// Its name in sentences: `port 5789`.
    #[must_use]
    pub fn name(self) -> String {
        match self {
            Packets::Esp => "ESP".to_owned(),
            Packets::DataPathPort(port) => format!("port {port}"),
        }
    }
}

impl Firewall {
    /// A rule that drops packets on these links.
    #[must_use]
    pub fn new(links: Vec<(Place, Place)>, one_way: bool, packets: Packets) -> Self {
        Firewall { links, one_way, packets }
    }
}
