//! The places and parameters of faults.
use crate::kernel::SimDuration;
use crate::model::{HostId, ZoneId};

/// One end of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Place {
    /// One host.
    Host(HostId),
    /// All hosts of a zone.
    Zone(ZoneId),
}

/// The ports over which nodes communicate. A firewall can close each of them separately.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SwarmPort {
    /// 2377: all traffic between agents and managers, and between managers.
    Management,
    /// 7946: gossip.
    Gossip,
    /// 4789: packets between containers, and from the routing mesh to containers.
    Data,
}

impl SwarmPort {
    /// All ports.
    pub const ALL: [SwarmPort; 3] = [SwarmPort::Management, SwarmPort::Gossip, SwarmPort::Data];

    /// The port number.
    #[must_use]
    pub fn number(self) -> u16 {
        match self {
            SwarmPort::Management => 2377,
            SwarmPort::Gossip => 7946,
            SwarmPort::Data => 4789,
        }
    }
}

/// The destination of a packet, which is all that a firewall checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Heading {
    /// To the process that listens on this port.
    To(SwarmPort),
    /// Back to the process that opened the connection, on an ephemeral port that no firewall closes.
    Back,
}

/// How a registry can be reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RegistryState {
    /// The registry works normally.
    Well,
    /// Each question takes this much longer.
    Slow(SimDuration),
    /// Its host does not answer.
    Away,
    /// Its host refuses connections.
    Closed,
}

/// What a user does to a container on its host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ContainerAction {
    /// `docker stop`: the stop signal, and the kill after this delay, whatever the service allows. Without a delay, the
    /// engine waits forever.
    Stop(Option<SimDuration>),
    /// `docker restart`: the same, and then the container starts again.
    Restart(Option<SimDuration>),
    /// `docker kill --signal`, with a signal that programs handle like their stop signal.
    Signal(EndSignal),
}

/// A signal that asks a program to end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names explain themselves")]
pub enum EndSignal {
    Int,
    Quit,
    Term,
}

impl ContainerAction {
    /// The delay before the kill if the user does not set one.
    pub const KILL_AFTER: Option<SimDuration> = Some(SimDuration::from_secs(10));
}

impl EndSignal {
    /// Its name without `SIG`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            EndSignal::Int => "INT",
            EndSignal::Quit => "QUIT",
            EndSignal::Term => "TERM",
        }
    }
}

/// What a full disk does to the Raft log of a manager (spec hosts-and-networks 1.2).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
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
