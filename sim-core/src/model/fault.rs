//! Faults, and how they are repaired (decisions: messages and faults).
use std::net::Ipv4Addr;

use super::{HostId, ZoneId};
use crate::kernel::{Ppm, SimDuration};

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
    /// As usual.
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

/// A fault of hosts, engines, links or containers, or its repair.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "`host`, `hosts`, `from`, `to` and `port` explain themselves")]
pub enum Fault {
    /// The hosts lose power: they do not answer, their containers are lost, and their disks are kept.
    Crash { hosts: Vec<HostId> },
    /// The hosts lose power and the contents of their disks, so they belong to no swarm when they run again.
    LoseDisk { hosts: Vec<HostId> },
    /// The engine processes die: peers get a connection reset at once. The next start stops the containers, unless
    /// they survive.
    Kill {
        hosts: Vec<HostId>,
        /// True if the containers keep running without their engine.
        containers_survive: bool,
    },
    /// The engines are shut down in an orderly way: their nodes end first, and they end with their last containers.
    Stop { hosts: Vec<HostId> },
    /// The engines start again, at this instant.
    Restart { hosts: Vec<HostId> },
    /// A host that is off, or whose engine is, has another address when its engine starts the next time.
    Readdress {
        host: HostId,
        /// Its new address, which no other host has by then.
        address: Ipv4Addr,
    },
    /// The engines are suspended. Messages to them wait.
    Freeze { hosts: Vec<HostId> },
    /// Frozen engines resume, and handle the messages that have arrived.
    Thaw { hosts: Vec<HostId> },
    /// No messages pass between two places.
    Cut {
        from: Place,
        to: Place,
        /// True if the opposite direction stays open.
        one_way: bool,
    },
    /// Links between two places return to their configured state: they are no longer cut, slow or lossy.
    Heal {
        from: Place,
        to: Place,
        /// True if only messages from `from` to `to` are affected.
        one_way: bool,
    },
    /// Messages between two places take longer.
    Slow {
        from: Place,
        to: Place,
        /// True if the opposite direction keeps its latency.
        one_way: bool,
        /// Added latency, one way.
        by: SimDuration,
    },
    /// Some of the messages between two places are lost.
    Loss {
        from: Place,
        to: Place,
        /// True if the opposite direction loses no additional messages.
        one_way: bool,
        /// Chance of loss per packet.
        rate: Ppm,
    },
    /// No messages pass between two places on one port.
    Block {
        from: Place,
        to: Place,
        /// True if the opposite direction stays open.
        one_way: bool,
        port: SwarmPort,
    },
    /// Some of the gossip datagrams between two places are lost. Gossip over TCP is not affected.
    GossipLoss {
        from: Place,
        to: Place,
        /// True if the opposite direction loses no additional datagrams.
        one_way: bool,
        /// Chance of loss per datagram.
        rate: Ppm,
    },
    /// One container ends with exit code 137.
    KillTask {
        /// The task's name: `web.2`, or `web.w1` for a global service.
        task: String,
    },
    /// Somebody ends or restarts one container with docker, without asking the managers.
    ByHand {
        /// The task's name, as in `KillTask`.
        task: String,
        action: ContainerAction,
    },
    /// A tag stands for another image from now on. Services keep the digest of the old one.
    Push {
        /// The image with its tag.
        image: String,
    },
    /// A registry can no longer be reached, answers slowly, or is well again.
    Registry {
        /// Its name in image references: `docker.io`, or `registry.example:5000`.
        name: String,
        state: RegistryState,
    },
    /// Every fsync on the hosts' disks takes longer.
    SlowDisk {
        hosts: Vec<HostId>,
        /// Added time.
        by: SimDuration,
    },
}

impl Fault {
    /// For a fault of the network, both ends of its link, and whether it affects only this direction.
    #[must_use]
    pub fn link(&self) -> Option<(Place, Place, bool)> {
        let (Fault::Cut { from, to, one_way }
        | Fault::Heal { from, to, one_way }
        | Fault::Slow { from, to, one_way, .. }
        | Fault::Loss { from, to, one_way, .. }
        | Fault::Block { from, to, one_way, .. }
        | Fault::GossipLoss { from, to, one_way, .. }) = self
        else {
            return None;
        };
        Some((*from, *to, *one_way))
    }

    /// The hosts that it affects. Faults of links and of single containers affect none.
    #[must_use]
    pub fn hosts(&self) -> &[HostId] {
        match self {
            Fault::Crash { hosts }
            | Fault::LoseDisk { hosts }
            | Fault::Kill { hosts, .. }
            | Fault::Stop { hosts }
            | Fault::Restart { hosts }
            | Fault::Freeze { hosts }
            | Fault::Thaw { hosts }
            | Fault::SlowDisk { hosts, .. } => hosts,
            Fault::Readdress { host, .. } => std::slice::from_ref(host),
            Fault::Cut { .. }
            | Fault::Heal { .. }
            | Fault::Slow { .. }
            | Fault::Loss { .. }
            | Fault::Block { .. }
            | Fault::GossipLoss { .. }
            | Fault::KillTask { .. }
            | Fault::ByHand { .. }
            | Fault::Registry { .. }
            | Fault::Push { .. } => &[],
        }
    }

    /// True if it repairs what another fault broke.
    #[must_use]
    pub fn is_repair(&self) -> bool {
        match self {
            Fault::Restart { .. } | Fault::Thaw { .. } | Fault::Heal { .. } => true,
            // No added time means that the disk is as fast as before.
            Fault::SlowDisk { by, .. } => *by == SimDuration::ZERO,
            Fault::Registry { state, .. } => *state == RegistryState::Well,
            Fault::Crash { .. }
            | Fault::LoseDisk { .. }
            | Fault::Kill { .. }
            | Fault::Stop { .. }
            | Fault::Freeze { .. }
            | Fault::Cut { .. }
            | Fault::Slow { .. }
            | Fault::Loss { .. }
            | Fault::Block { .. }
            | Fault::GossipLoss { .. }
            | Fault::KillTask { .. }
            | Fault::ByHand { .. }
            | Fault::Readdress { .. }
            | Fault::Push { .. } => false,
        }
    }
}
