//! Faults and their repairs (decisions: messages and faults).
mod log;
mod parameters;

use std::net::Ipv4Addr;

pub use self::log::{AppliedFault, FaultLog};
pub(crate) use self::parameters::Heading;
pub use self::parameters::{
    ContainerAction, EndSignal, Firewall, LogOnFullDisk, Packets, Place, RegistryState, SwarmPort,
};
use super::HostId;
use crate::kernel::{Ppm, SimDuration};

/// A fault of hosts, engines, disks, links or containers, or its repair.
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
    /// The disks have no space left: nothing can be pulled, and no container can be created or started.
    DiskFull {
        hosts: Vec<HostId>,
        /// What that does to the Raft log of a manager.
        log: LogOnFullDisk,
    },
    /// The disks have space again.
    FreeDisk { hosts: Vec<HostId> },
    /// A firewall drops packets that [`SwarmPort`] has no name for.
    BlockPackets(Firewall),
    /// A firewall lets the packets pass that it has dropped since [`Fault::BlockPackets`].
    UnblockPackets(Firewall),
    /// The engines stop in an orderly way, and each host loses power once its engine has ended.
    Shutdown {
        hosts: Vec<HostId>,
        /// True if that is the first half of a reboot.
        reboots: bool,
    },
}

impl Fault {
    /// A copy that is equal for all faults that differ only in their hosts, task or link.
    #[must_use]
    pub fn without_target(&self) -> Fault {
        let mut fault = self.clone();
        match &mut fault {
            Fault::Crash { hosts }
            | Fault::LoseDisk { hosts }
            | Fault::Kill { hosts, .. }
            | Fault::Stop { hosts }
            | Fault::Shutdown { hosts, .. }
            | Fault::Restart { hosts }
            | Fault::Freeze { hosts }
            | Fault::Thaw { hosts }
            | Fault::DiskFull { hosts, .. }
            | Fault::FreeDisk { hosts }
            | Fault::SlowDisk { hosts, .. } => hosts.clear(),
            Fault::Cut { from, to, .. }
            | Fault::Heal { from, to, .. }
            | Fault::Slow { from, to, .. }
            | Fault::Loss { from, to, .. }
            | Fault::Block { from, to, .. }
            | Fault::GossipLoss { from, to, .. } => [*from, *to] = [Place::Host(HostId(0)); 2],
            Fault::KillTask { task } | Fault::ByHand { task, .. } => task.clear(),
            Fault::Readdress { .. }
            | Fault::Push { .. }
            | Fault::Registry { .. }
            | Fault::BlockPackets(_)
            | Fault::UnblockPackets(_) => {}
        }
        fault
    }

    /// For a fault of one link, both ends of its link, and whether it affects only this direction.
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
            | Fault::Shutdown { hosts, .. }
            | Fault::Restart { hosts }
            | Fault::Freeze { hosts }
            | Fault::Thaw { hosts }
            | Fault::DiskFull { hosts, .. }
            | Fault::FreeDisk { hosts }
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
            | Fault::BlockPackets(_)
            | Fault::UnblockPackets(_)
            | Fault::Push { .. } => &[],
        }
    }

    /// True if it repairs what another fault broke.
    #[must_use]
    pub fn is_repair(&self) -> bool {
        match self {
            Fault::Restart { .. }
            | Fault::Thaw { .. }
            | Fault::Heal { .. }
            | Fault::FreeDisk { .. }
            | Fault::UnblockPackets(_) => true,
            // No added time means that the disk is as fast as before.
            Fault::SlowDisk { by, .. } => *by == SimDuration::ZERO,
            Fault::Registry { state, .. } => *state == RegistryState::Well,
            Fault::Crash { .. }
            | Fault::LoseDisk { .. }
            | Fault::Kill { .. }
            | Fault::Stop { .. }
            | Fault::Shutdown { .. }
            | Fault::Freeze { .. }
            | Fault::Cut { .. }
            | Fault::Slow { .. }
            | Fault::Loss { .. }
            | Fault::Block { .. }
            | Fault::GossipLoss { .. }
            | Fault::KillTask { .. }
            | Fault::ByHand { .. }
            | Fault::Readdress { .. }
            | Fault::DiskFull { .. }
            | Fault::BlockPackets(_)
            | Fault::Push { .. } => false,
        }
    }

    /// True if this repair undoes an earlier fault of one of its hosts. A restart frees no space on a disk.
    #[must_use]
    pub fn undoes(&self, earlier: &Fault) -> bool {
        let does_damage = !earlier.is_repair() && !matches!(earlier, Fault::Readdress { .. });
        does_damage
            && matches!(self, Fault::FreeDisk { .. }) == matches!(earlier, Fault::DiskFull { .. })
            && self.hosts().iter().any(|host| earlier.hosts().contains(host))
    }

    /// True if this ends an earlier fault of the same host or link: as its repair, or by emptying a full disk.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other repairs end one kind of fault")]
    #[must_use]
    pub fn ends(&self, earlier: &Fault) -> bool {
        if let (Fault::LoseDisk { .. }, Fault::DiskFull { .. }) = (self, earlier) {
            return true;
        }
        let Some(repair) = earlier.repair().filter(|_| self.is_repair()) else { return false };
        let is_same = |(from, to, _): &(Place, Place, bool)| {
            self.links().iter().any(|(near, far, _)| [(near, far), (far, near)].contains(&(from, to)))
        };
        match self {
            // A host that starts is no longer frozen, and a heal also opens a firewall.
            Fault::Restart { .. } => matches!(repair, Fault::Restart { .. } | Fault::Thaw { .. }),
            Fault::Heal { .. } => earlier.links().iter().any(is_same),
            Fault::UnblockPackets(_) => repair == *self,
            other => std::mem::discriminant(other) == std::mem::discriminant(&repair),
        }
    }

    /// What ends it when its duration is over, if anything does.
    #[must_use]
    pub fn repair(&self) -> Option<Fault> {
        Some(match self.clone() {
            Fault::Crash { hosts }
            | Fault::LoseDisk { hosts }
            | Fault::Kill { hosts, .. }
            | Fault::Stop { hosts }
            | Fault::Shutdown { hosts, .. } => Fault::Restart { hosts },
            Fault::Freeze { hosts } => Fault::Thaw { hosts },
            Fault::SlowDisk { hosts, .. } => Fault::SlowDisk { hosts, by: SimDuration::ZERO },
            Fault::DiskFull { hosts, .. } => Fault::FreeDisk { hosts },
            Fault::Cut { from, to, one_way }
            | Fault::Slow { from, to, one_way, .. }
            | Fault::Loss { from, to, one_way, .. }
            | Fault::Block { from, to, one_way, .. }
            | Fault::GossipLoss { from, to, one_way, .. } => Fault::Heal { from, to, one_way },
            Fault::BlockPackets(firewall) => Fault::UnblockPackets(firewall),
            Fault::Registry { name, .. } => Fault::Registry { name, state: RegistryState::Well },
            Fault::Restart { .. }
            | Fault::Thaw { .. }
            | Fault::FreeDisk { .. }
            | Fault::Heal { .. }
            | Fault::UnblockPackets(_)
            | Fault::KillTask { .. }
            | Fault::ByHand { .. }
            | Fault::Readdress { .. }
            | Fault::Push { .. } => return None,
        })
    }

    /// A copy of the fault that targets host `new` instead of `old`. None if it would then affect a link from a host to itself.
    #[must_use]
    pub fn replacing_host(&self, old: HostId, new: HostId) -> Option<Fault> {
        let replace = |place: &mut Place| {
            if *place == Place::Host(old) {
                *place = Place::Host(new);
            }
        };
        let mut fault = self.clone();
        match &mut fault {
            Fault::Crash { hosts }
            | Fault::LoseDisk { hosts }
            | Fault::Kill { hosts, .. }
            | Fault::Stop { hosts }
            | Fault::Shutdown { hosts, .. }
            | Fault::Restart { hosts }
            | Fault::Freeze { hosts }
            | Fault::Thaw { hosts }
            | Fault::DiskFull { hosts, .. }
            | Fault::FreeDisk { hosts }
            | Fault::SlowDisk { hosts, .. } => {
                let has_new = hosts.contains(&new);
                hosts.retain(|host| *host != old || !has_new);
                hosts.iter_mut().filter(|host| **host == old).for_each(|host| *host = new);
            }
            Fault::Cut { from, to, .. }
            | Fault::Heal { from, to, .. }
            | Fault::Slow { from, to, .. }
            | Fault::Loss { from, to, .. }
            | Fault::Block { from, to, .. }
            | Fault::GossipLoss { from, to, .. } => {
                replace(from);
                replace(to);
                if (*from, *to) == (Place::Host(new), Place::Host(new)) {
                    return None;
                }
            }
            Fault::BlockPackets(rule) | Fault::UnblockPackets(rule) => {
                rule.links.iter_mut().flat_map(|(from, to)| [from, to]).for_each(replace);
                rule.links.retain(|link| *link != (Place::Host(new), Place::Host(new)));
            }
            Fault::Readdress { host, .. } if *host == old => *host = new,
            Fault::Readdress { .. }
            | Fault::KillTask { .. }
            | Fault::ByHand { .. }
            | Fault::Registry { .. }
            | Fault::Push { .. } => {}
        }
        Some(fault)
    }

    /// The links that it affects, each as both ends and whether only this direction is meant.
    #[must_use]
    pub fn links(&self) -> Vec<(Place, Place, bool)> {
        if let Fault::BlockPackets(rule) | Fault::UnblockPackets(rule) = self {
            return rule.links.iter().map(|(from, to)| (*from, *to, rule.one_way)).collect();
        }
        self.link().into_iter().collect()
    }
}
