//! The places and parameters of faults (decisions: messages and faults).
use super::{HostId, ZoneId};
pub use crate::compat::faults::Fault;
use crate::kernel::SimDuration;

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
