//! All faults and repairs, in one enum (decisions: messages and faults).
use std::net::Ipv4Addr;

use super::{ContainerAction, Firewall, HostId, LogOnFullDisk, Place, RegistryState, SwarmPort};
use crate::kernel::{Ppm, SimDuration};

/// A fault of hosts, engines, disks, links or containers, or its repair.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the released enums in `compat/faults.rs` document each variant")]
pub enum FaultKind {
    Crash { hosts: Vec<HostId> },
    LoseDisk { hosts: Vec<HostId> },
    Kill { hosts: Vec<HostId>, containers_survive: bool },
    Stop { hosts: Vec<HostId> },
    Restart { hosts: Vec<HostId> },
    Readdress { host: HostId, address: Ipv4Addr },
    Freeze { hosts: Vec<HostId> },
    Thaw { hosts: Vec<HostId> },
    SlowDisk { hosts: Vec<HostId>, by: SimDuration },
    DiskFull { hosts: Vec<HostId>, log: LogOnFullDisk },
    FreeDisk { hosts: Vec<HostId> },
    Cut { from: Place, to: Place, one_way: bool },
    Heal { from: Place, to: Place, one_way: bool },
    Slow { from: Place, to: Place, one_way: bool, by: SimDuration },
    Loss { from: Place, to: Place, one_way: bool, rate: Ppm },
    Block { from: Place, to: Place, one_way: bool, port: SwarmPort },
    GossipLoss { from: Place, to: Place, one_way: bool, rate: Ppm },
    BlockPackets(Firewall),
    UnblockPackets(Firewall),
    KillTask { task: String },
    ByHand { task: String, action: ContainerAction },
    Push { image: String },
    Registry { name: String, state: RegistryState },
}

impl FaultKind {
    /// For a fault of one link, both ends of its link, and whether it affects only this direction.
    #[must_use]
    pub fn link(&self) -> Option<(Place, Place, bool)> {
        let (FaultKind::Cut { from, to, one_way }
        | FaultKind::Heal { from, to, one_way }
        | FaultKind::Slow { from, to, one_way, .. }
        | FaultKind::Loss { from, to, one_way, .. }
        | FaultKind::Block { from, to, one_way, .. }
        | FaultKind::GossipLoss { from, to, one_way, .. }) = self
        else {
            return None;
        };
        Some((*from, *to, *one_way))
    }

    /// The hosts that it affects. Faults of links and of single containers affect none.
    #[must_use]
    pub fn hosts(&self) -> &[HostId] {
        match self {
            FaultKind::Crash { hosts }
            | FaultKind::LoseDisk { hosts }
            | FaultKind::Kill { hosts, .. }
            | FaultKind::Stop { hosts }
            | FaultKind::Restart { hosts }
            | FaultKind::Freeze { hosts }
            | FaultKind::Thaw { hosts }
            | FaultKind::DiskFull { hosts, .. }
            | FaultKind::FreeDisk { hosts }
            | FaultKind::SlowDisk { hosts, .. } => hosts,
            FaultKind::Readdress { host, .. } => std::slice::from_ref(host),
            FaultKind::Cut { .. }
            | FaultKind::Heal { .. }
            | FaultKind::Slow { .. }
            | FaultKind::Loss { .. }
            | FaultKind::Block { .. }
            | FaultKind::GossipLoss { .. }
            | FaultKind::KillTask { .. }
            | FaultKind::ByHand { .. }
            | FaultKind::Registry { .. }
            | FaultKind::BlockPackets(_)
            | FaultKind::UnblockPackets(_)
            | FaultKind::Push { .. } => &[],
        }
    }

    /// True if it repairs what another fault broke.
    #[must_use]
    pub fn is_repair(&self) -> bool {
        match self {
            FaultKind::Restart { .. }
            | FaultKind::Thaw { .. }
            | FaultKind::Heal { .. }
            | FaultKind::FreeDisk { .. }
            | FaultKind::UnblockPackets(_) => true,
            // No added time means that the disk is as fast as before.
            FaultKind::SlowDisk { by, .. } => *by == SimDuration::ZERO,
            FaultKind::Registry { state, .. } => *state == RegistryState::Well,
            FaultKind::Crash { .. }
            | FaultKind::LoseDisk { .. }
            | FaultKind::Kill { .. }
            | FaultKind::Stop { .. }
            | FaultKind::Freeze { .. }
            | FaultKind::Cut { .. }
            | FaultKind::Slow { .. }
            | FaultKind::Loss { .. }
            | FaultKind::Block { .. }
            | FaultKind::GossipLoss { .. }
            | FaultKind::KillTask { .. }
            | FaultKind::ByHand { .. }
            | FaultKind::Readdress { .. }
            | FaultKind::DiskFull { .. }
            | FaultKind::BlockPackets(_)
            | FaultKind::Push { .. } => false,
        }
    }

    /// True if this repair undoes an earlier fault of one of its hosts. A restart frees no space on a disk.
    #[must_use]
    pub fn undoes(&self, earlier: &FaultKind) -> bool {
        let does_damage = !earlier.is_repair() && !matches!(earlier, FaultKind::Readdress { .. });
        does_damage
            && matches!(self, FaultKind::FreeDisk { .. }) == matches!(earlier, FaultKind::DiskFull { .. })
            && self.hosts().iter().any(|host| earlier.hosts().contains(host))
    }

    /// True if this ends an earlier fault of the same host or link: as its repair, or by emptying a full disk.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other repairs end one kind of fault")]
    pub(crate) fn ends(&self, earlier: &FaultKind) -> bool {
        if let (FaultKind::LoseDisk { .. }, FaultKind::DiskFull { .. }) = (self, earlier) {
            return true;
        }
        let Some(repair) = earlier.repair().filter(|_| self.is_repair()) else { return false };
        let is_same = |(from, to, _): &(Place, Place, bool)| {
            self.links().iter().any(|(near, far, _)| [(near, far), (far, near)].contains(&(from, to)))
        };
        match self {
            // A host that starts is no longer frozen, and a heal also opens a firewall.
            FaultKind::Restart { .. } => matches!(repair, FaultKind::Restart { .. } | FaultKind::Thaw { .. }),
            FaultKind::Heal { .. } => earlier.links().iter().any(is_same),
            FaultKind::UnblockPackets(_) => repair == *self,
            other => std::mem::discriminant(other) == std::mem::discriminant(&repair),
        }
    }

    /// What ends it when its duration is over, if anything does.
    #[must_use]
    pub fn repair(&self) -> Option<FaultKind> {
        Some(match self.clone() {
            FaultKind::Crash { hosts }
            | FaultKind::LoseDisk { hosts }
            | FaultKind::Kill { hosts, .. }
            | FaultKind::Stop { hosts } => FaultKind::Restart { hosts },
            FaultKind::Freeze { hosts } => FaultKind::Thaw { hosts },
            FaultKind::SlowDisk { hosts, .. } => FaultKind::SlowDisk { hosts, by: SimDuration::ZERO },
            FaultKind::DiskFull { hosts, .. } => FaultKind::FreeDisk { hosts },
            FaultKind::Cut { from, to, one_way }
            | FaultKind::Slow { from, to, one_way, .. }
            | FaultKind::Loss { from, to, one_way, .. }
            | FaultKind::Block { from, to, one_way, .. }
            | FaultKind::GossipLoss { from, to, one_way, .. } => FaultKind::Heal { from, to, one_way },
            FaultKind::BlockPackets(firewall) => FaultKind::UnblockPackets(firewall),
            FaultKind::Registry { name, .. } => FaultKind::Registry { name, state: RegistryState::Well },
            FaultKind::Restart { .. }
            | FaultKind::Thaw { .. }
            | FaultKind::FreeDisk { .. }
            | FaultKind::Heal { .. }
            | FaultKind::UnblockPackets(_)
            | FaultKind::KillTask { .. }
            | FaultKind::ByHand { .. }
            | FaultKind::Readdress { .. }
            | FaultKind::Push { .. } => return None,
        })
    }

    /// A copy of the fault that targets host `new` instead of `old`. None if it would then affect a link from a host to itself.
    #[must_use]
    pub fn replacing_host(&self, old: HostId, new: HostId) -> Option<FaultKind> {
        let replace = |place: &mut Place| {
            if *place == Place::Host(old) {
                *place = Place::Host(new);
            }
        };
        let mut fault = self.clone();
        match &mut fault {
            FaultKind::Crash { hosts }
            | FaultKind::LoseDisk { hosts }
            | FaultKind::Kill { hosts, .. }
            | FaultKind::Stop { hosts }
            | FaultKind::Restart { hosts }
            | FaultKind::Freeze { hosts }
            | FaultKind::Thaw { hosts }
            | FaultKind::DiskFull { hosts, .. }
            | FaultKind::FreeDisk { hosts }
            | FaultKind::SlowDisk { hosts, .. } => {
                let has_new = hosts.contains(&new);
                hosts.retain(|host| *host != old || !has_new);
                hosts.iter_mut().filter(|host| **host == old).for_each(|host| *host = new);
            }
            FaultKind::Cut { from, to, .. }
            | FaultKind::Heal { from, to, .. }
            | FaultKind::Slow { from, to, .. }
            | FaultKind::Loss { from, to, .. }
            | FaultKind::Block { from, to, .. }
            | FaultKind::GossipLoss { from, to, .. } => {
                replace(from);
                replace(to);
                if (*from, *to) == (Place::Host(new), Place::Host(new)) {
                    return None;
                }
            }
            FaultKind::BlockPackets(rule) | FaultKind::UnblockPackets(rule) => {
                rule.links.iter_mut().flat_map(|(from, to)| [from, to]).for_each(replace);
                rule.links.retain(|link| *link != (Place::Host(new), Place::Host(new)));
            }
            FaultKind::Readdress { host, .. } if *host == old => *host = new,
            FaultKind::Readdress { .. }
            | FaultKind::KillTask { .. }
            | FaultKind::ByHand { .. }
            | FaultKind::Registry { .. }
            | FaultKind::Push { .. } => {}
        }
        Some(fault)
    }

    /// The links that it affects, each as both ends and whether only this direction is meant.
    #[must_use]
    pub fn links(&self) -> Vec<(Place, Place, bool)> {
        if let FaultKind::BlockPackets(rule) | FaultKind::UnblockPackets(rule) = self {
            return rule.links.iter().map(|(from, to)| (*from, *to, rule.one_way)).collect();
        }
        self.link().into_iter().collect()
    }
}
