//! The two released enums of faults, and their translation from and to [`FaultKind`].
use std::net::Ipv4Addr;
use std::sync::Arc;

use crate::kernel::{Ppm, SimDuration, SortedSet};
use crate::model::{
    ContainerAction, FaultKind, Firewall, HostId, LogOnFullDisk, Place, RegistryState, SwarmPort,
};

/// The number of names that the note of a fault lists.
const NAMES_MAX: usize = 6;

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

/// A fault or a repair for which a note stands in the timeline. See
/// [`Extensions::add_fault`](crate::model::setup::Extensions::add_fault).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[expect(missing_docs, reason = "`hosts` and `log` explain themselves")]
pub enum ExtendedFault {
    /// The disks have no space left: nothing can be pulled, and no container can be created or started.
    DiskFull { hosts: Vec<HostId>, log: LogOnFullDisk },
    /// The disks have space again.
    FreeDisk { hosts: Vec<HostId> },
    /// A firewall drops packets that [`SwarmPort`](super::SwarmPort) has no name for.
    Block(Firewall),
    /// A firewall lets the packets pass that it has dropped since [`Self::Block`].
    Unblock(Firewall),
}

/// A fault as released programs see it, and as it is hashed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ReleasedFault {
    Plain(Arc<Fault>),
    /// A note with this text stands for it.
    Noted(Arc<str>, Arc<ExtendedFault>),
}

/// Translates the variants that [`Fault`] and [`FaultKind`] have in common, and those of [`ExtendedFault`].
macro_rules! translations {
    ($($variant:ident { $($field:ident),* }),* $(,)?) => {
        impl From<&Fault> for FaultKind {
            fn from(fault: &Fault) -> Self {
                match fault.clone() {
                    $(Fault::$variant { $($field),* } => FaultKind::$variant { $($field),* },)*
                }
            }
        }

        /// The released form of a fault: a [`Fault`] if that has a variant for it.
        pub(super) fn released(fault: FaultKind) -> Result<Fault, ExtendedFault> {
            match fault {
                $(FaultKind::$variant { $($field),* } => Ok(Fault::$variant { $($field),* }),)*
                FaultKind::DiskFull { hosts, log } => Err(ExtendedFault::DiskFull { hosts, log }),
                FaultKind::FreeDisk { hosts } => Err(ExtendedFault::FreeDisk { hosts }),
                FaultKind::BlockPackets(firewall) => Err(ExtendedFault::Block(firewall)),
                FaultKind::UnblockPackets(firewall) => Err(ExtendedFault::Unblock(firewall)),
            }
        }
    };
}

translations! {
    Crash { hosts },
    LoseDisk { hosts },
    Kill { hosts, containers_survive },
    Stop { hosts },
    Restart { hosts },
    Readdress { host, address },
    Freeze { hosts },
    Thaw { hosts },
    Cut { from, to, one_way },
    Heal { from, to, one_way },
    Slow { from, to, one_way, by },
    Loss { from, to, one_way, rate },
    Block { from, to, one_way, port },
    GossipLoss { from, to, one_way, rate },
    KillTask { task },
    ByHand { task, action },
    Push { image },
    Registry { name, state },
    SlowDisk { hosts, by },
}

impl From<&ExtendedFault> for FaultKind {
    fn from(fault: &ExtendedFault) -> Self {
        match fault.clone() {
            ExtendedFault::DiskFull { hosts, log } => FaultKind::DiskFull { hosts, log },
            ExtendedFault::FreeDisk { hosts } => FaultKind::FreeDisk { hosts },
            ExtendedFault::Block(firewall) => FaultKind::BlockPackets(firewall),
            ExtendedFault::Unblock(firewall) => FaultKind::UnblockPackets(firewall),
        }
    }
}

/// A fault as a [`Fault`], if that has a variant for it.
#[must_use]
pub fn plain_fault(fault: FaultKind) -> Option<Fault> {
    released(fault).ok()
}

impl ReleasedFault {
    pub(super) fn kind(&self) -> Arc<FaultKind> {
        Arc::new(match self {
            ReleasedFault::Plain(fault) => (&**fault).into(),
            ReleasedFault::Noted(_, fault) => (&**fault).into(),
        })
    }
}

impl Fault {
    /// For a fault of the network, both ends of its link, and whether it affects only this direction.
    #[must_use]
    pub fn link(&self) -> Option<(Place, Place, bool)> {
        FaultKind::from(self).link()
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
        FaultKind::from(self).is_repair()
    }
}

impl Firewall {
    fn words(&self, name: &dyn Fn(Place) -> String) -> String {
        let near = list(self.links.iter().map(|(from, _)| *from), name);
        let far = list(self.links.iter().map(|(_, to)| *to), name);
        let (before, between) = if self.one_way { ("from", "to") } else { ("between", "and") };
        format!("{} {before} {near} {between} {far}", self.packets.name())
    }
}

impl ExtendedFault {
    /// True if it repairs what another fault broke.
    #[must_use]
    pub fn is_repair(&self) -> bool {
        FaultKind::from(self).is_repair()
    }

    /// The fault that repairs it. `None` for a repair.
    #[must_use]
    pub fn repair(&self) -> Option<ExtendedFault> {
        released(FaultKind::from(self).repair()?).err()
    }

    /// The hosts that it affects. Faults of links affect none.
    #[must_use]
    pub fn hosts(&self) -> &[HostId] {
        match self {
            ExtendedFault::DiskFull { hosts, .. } | ExtendedFault::FreeDisk { hosts } => hosts,
            ExtendedFault::Block(_) | ExtendedFault::Unblock(_) => &[],
        }
    }

    /// The number of its hosts or links.
    #[must_use]
    pub fn target_count(&self) -> usize {
        match self {
            ExtendedFault::DiskFull { hosts, .. } | ExtendedFault::FreeDisk { hosts } => hosts.len(),
            ExtendedFault::Block(firewall) | ExtendedFault::Unblock(firewall) => firewall.links.len(),
        }
    }

    /// The name of its kind in trace files.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        match self {
            ExtendedFault::DiskFull { .. } => "disk-full",
            ExtendedFault::FreeDisk { .. } => "free-disk",
            ExtendedFault::Block(_) => "block",
            ExtendedFault::Unblock(_) => "unblock",
        }
    }

    /// The text of its note: `fault: full disk on w1`.
    pub(super) fn words(&self, name: &dyn Fn(Place) -> String) -> String {
        let hosts = || list(self.hosts().iter().map(|host| Place::Host(*host)), name);
        match self {
            ExtendedFault::DiskFull { .. } => format!("fault: full disk on {}", hosts()),
            ExtendedFault::FreeDisk { .. } => format!("repair: free space on {}", hosts()),
            ExtendedFault::Block(firewall) => format!("fault: block of {}", firewall.words(name)),
            ExtendedFault::Unblock(firewall) => {
                format!("repair: end of the block of {}", firewall.words(name))
            }
        }
    }
}

/// `w1`, or `[w1, w2]` as in a scenario file.
fn list(places: impl Iterator<Item = Place>, name: &dyn Fn(Place) -> String) -> String {
    let places: SortedSet<Place> = places.collect();
    let mut names: Vec<String> = places.iter().take(NAMES_MAX).map(|place| name(*place)).collect();
    if places.len() > NAMES_MAX {
        names.push(format!("{} more", places.len() - NAMES_MAX));
    }
    if places.len() == 1 { names.concat() } else { format!("[{}]", names.join(", ")) }
}
