//! The faults that are in force at some moment, and which of them is to blame for what follows from another one.
use std::ops::Range;

use super::ObjectIndex;
use crate::kernel::SimTime;
use crate::model::{AppliedFault, FactId, Fault, HostId, NodeRole, Place};

/// The faults and repairs up to some moment.
#[derive(Clone, Copy)]
pub struct Conditions<'a> {
    faults: &'a [AppliedFault],
    objects: &'a ObjectIndex,
}

impl<'a> Conditions<'a> {
    /// The conditions after all faults and repairs up to and including `time`.
    #[must_use]
    pub fn at(time: SimTime, objects: &'a ObjectIndex) -> Self {
        let all = objects.faults.all();
        Conditions { faults: &all[..all.partition_point(|fault| fault.time <= time)], objects }
    }

    /// The conditions just before `event`.
    #[must_use]
    pub fn before(event: FactId, objects: &'a ObjectIndex) -> Self {
        Conditions { faults: objects.faults.before(event), objects }
    }

    /// The oldest fault that keeps the engine of a host from working.
    #[must_use]
    #[expect(clippy::wildcard_enum_match_arm, reason = "other faults leave the engine working")]
    pub fn of_host(self, host: HostId) -> Option<&'a AppliedFault> {
        let (mut frozen, mut ended) = (None, None);
        for fault in self.since_last_start(host).iter().filter(|fault| fault.kind.hosts().contains(&host)) {
            match *fault.kind {
                Fault::Freeze { .. } if ended.is_none() => frozen = frozen.or(Some(fault)),
                Fault::Thaw { .. } => frozen = None,
                Fault::Restart { .. } if ended.is_some() => (frozen, ended) = (None, None),
                _ if matches!(fault.kind.repair(), Some(Fault::Restart { .. })) => {
                    ended = ended.or(Some(fault));
                }
                _ => {}
            }
        }
        frozen.or(ended)
    }

    /// The faults after the last restart that has ended an outage of a host. Earlier ones no longer keep its engine from working.
    fn since_last_start(self, host: HostId) -> &'a [AppliedFault] {
        let mut restart = None;
        for (index, fault) in
            self.faults.iter().enumerate().rev().filter(|(_, fault)| fault.kind.hosts().contains(&host))
        {
            if matches!(*fault.kind, Fault::Restart { .. }) {
                restart = Some(index);
            } else if let (Some(restart), Some(Fault::Restart { .. })) = (restart, fault.kind.repair()) {
                return &self.faults[restart + 1..];
            }
        }
        self.faults
    }

    /// The faults of the link between two hosts, in either direction, the oldest first.
    #[must_use]
    pub fn between(self, hosts: [HostId; 2]) -> Vec<&'a AppliedFault> {
        let mut in_force: Vec<&AppliedFault> = Vec::new();
        if !self.objects.faults.has_link_faults() {
            return in_force;
        }
        for fault in self.faults.iter().filter(|fault| self.connects(fault, hosts)) {
            if fault.kind.is_repair() {
                // The end of a fault with a duration leaves the others in force.
                in_force.retain(|other| fault.ends.is_some_and(|ended| ended != other.id));
            } else {
                in_force.push(fault);
            }
        }
        in_force
    }

    /// All faults in force on a host, its disk or its links, the oldest first.
    #[must_use]
    pub fn around(self, host: HostId) -> Vec<&'a AppliedFault> {
        let has = |place: Place| place == Place::Host(host) || self.objects.is_in(host, place);
        let concerns = |fault: &&AppliedFault| {
            fault.kind.hosts().contains(&host)
                || fault.kind.links().iter().any(|(from, to, _)| has(*from) || has(*to))
        };
        let mut in_force: Vec<&AppliedFault> = Vec::new();
        for fault in self.faults.iter().filter(concerns) {
            let is_ended = |older: &&AppliedFault| match fault.ends {
                Some(ended) if fault.kind.hosts().is_empty() => older.id == ended,
                _ => fault.kind.ends(&older.kind),
            };
            in_force.retain(|older| !is_ended(older));
            in_force.extend(fault.kind.repair().filter(|_| !fault.kind.is_repair()).map(|_| fault));
        }
        in_force
    }

    /// The fault that has last begun or ended, of one host or else of any host or link.
    #[must_use]
    pub fn latest(self, host: Option<HostId>) -> Option<&'a AppliedFault> {
        let hits = |kind: &Fault| match host {
            Some(host) => kind.hosts().contains(&host),
            None => !kind.hosts().is_empty() || !kind.links().is_empty(),
        };
        self.blamed(self.faults.iter().rfind(|fault| hits(&fault.kind))?)
    }

    /// The slow disk to blame if a change of leader leads back to a fault of workers, which has only brought a write.
    #[must_use]
    pub fn behind_write(self, fault: &AppliedFault) -> Option<&'a AppliedFault> {
        // The index may be that of the end of the run, so only a role that has never changed counts.
        let is_worker = |host: &HostId| {
            let node =
                self.objects.node_of_host(*host).filter(|node| !self.objects.changed_roles.contains(node));
            node.and_then(|node| self.objects.node(node))
                .is_some_and(|node| node.role == NodeRole::Worker && node.number == 1)
        };
        let spares_managers = fault.kind.hosts().iter().all(is_worker)
            && fault.kind.link().is_none_or(|(from, to, _)| {
                [from, to].iter().any(|place| matches!(place, Place::Host(host) if is_worker(host)))
            });
        let is_slow = |slow: &&AppliedFault| {
            let is_in_force = |host: &HostId| self.around(*host).iter().any(|fault| fault.id == slow.id);
            matches!(*slow.kind, Fault::SlowDisk { .. }) && slow.kind.hosts().iter().any(is_in_force)
        };
        spares_managers.then(|| self.faults.iter().rfind(is_slow))?
    }

    fn connects(self, fault: &AppliedFault, [first, second]: [HostId; 2]) -> bool {
        let has = |place: Place, host: HostId| place == Place::Host(host) || self.objects.is_in(host, place);
        let Some((from, to, _)) = fault.kind.link().filter(|_| first != second) else { return false };
        has(from, first) && has(to, second) || has(from, second) && has(to, first)
    }

    /// The fault to blame now for what follows from this one. A repair is never blamed, but the fault that it ends; none
    /// if it ends nothing. Nor is a fault that strikes a host while an older one keeps it silent.
    #[must_use]
    pub fn blamed(self, fault: &'a AppliedFault) -> Option<&'a AppliedFault> {
        let then = Conditions::before(fault.id, self.objects);
        if fault.kind.is_repair() {
            return then.blamed(then.ended_by(fault)?);
        }
        let later = &self.faults[self.faults.partition_point(|other| other.id <= fault.id)..];
        let end = later.iter().find(|later| later.ends == Some(fault.id));
        let last = end.map_or(self, |end| Conditions::before(end.id, self.objects));
        let lasting = |find: fn(Self, HostId) -> Option<&'a AppliedFault>, host: HostId| {
            find(then, host).filter(|older| find(last, host).is_some_and(|still| still.id == older.id))
        };
        let older = if let Some((from, to, _)) = fault.kind.link() {
            let host = |place| if let Place::Host(host) = place { Some(host) } else { None };
            [from, to].into_iter().find_map(|place| lasting(Self::of_host, host(place)?))
        } else {
            let silenced = |host: &HostId| {
                let older = [lasting(Self::of_host, *host), lasting(Self::isolating, *host)];
                older.into_iter().flatten().min_by_key(|older| older.id)
            };
            let all: Option<Vec<_>> = fault.kind.hosts().iter().map(silenced).collect();
            all.and_then(|all| all.into_iter().max_by_key(|older| older.id))
        };
        Some(older.unwrap_or(fault))
    }

    /// The oldest fault that a repair at this moment would end.
    fn ended_by(self, repair: &AppliedFault) -> Option<&'a AppliedFault> {
        if let Fault::Restart { hosts } | Fault::Thaw { hosts } = &*repair.kind {
            return hosts.iter().filter_map(|host| self.of_host(*host)).min_by_key(|fault| fault.id);
        }
        let is_ended = |fault: &&AppliedFault| match repair.ends {
            Some(ended) => fault.id == ended,
            None => repair.kind.undoes(&fault.kind) || fault.kind.repair().as_ref() == Some(&repair.kind),
        };
        self.faults.iter().rfind(is_ended)
    }

    /// The periods of a run in which no manager runs and reaches a majority of the managers, itself included. The managers are those
    /// of the index, and the last period can last to `ended`.
    #[must_use]
    pub fn quorum_losses(objects: &ObjectIndex, ended: SimTime) -> Vec<Range<SimTime>> {
        let all = objects.faults.all();
        let managers: Vec<HostId> = Conditions { faults: all, objects }.managers().collect();
        let (mut losses, mut lost_at) = (Vec::new(), None);
        // The faults before the start of the window no longer affect any manager.
        let mut window = 0..0;
        for simultaneous in all.chunk_by(|first, second| first.time == second.time) {
            window.end += simultaneous.len();
            let conditions = Conditions { faults: &all[window.clone()], objects };
            let running: Vec<HostId> =
                managers.iter().copied().filter(|host| conditions.of_host(*host).is_none()).collect();
            let reached_by = |host: &HostId| {
                running.iter().filter(|other| conditions.cut_between([*host, **other]).is_none()).count()
            };
            if running.iter().any(|host| 2 * reached_by(host) > managers.len()) {
                losses.extend(lost_at.take().map(|start| start..simultaneous[0].time));
            } else if !managers.is_empty() {
                lost_at = lost_at.or(Some(simultaneous[0].time));
            }
            if running.len() == managers.len()
                && running.iter().all(|host| reached_by(host) == managers.len())
            {
                window.start = window.end;
            }
        }
        losses.extend(lost_at.map(|start| start..ended));
        losses
    }

    /// The cut that has taken the last other manager away from a host.
    fn isolating(self, host: HostId) -> Option<&'a AppliedFault> {
        let others = self.managers().filter(|manager| *manager != host);
        let cuts: Option<Vec<_>> = others.map(|manager| self.cut_between([host, manager])).collect();
        cuts?.into_iter().max_by_key(|cut| cut.id)
    }

    /// The oldest fault that closes the link between two hosts in both directions.
    pub(super) fn cut_between(self, hosts: [HostId; 2]) -> Option<&'a AppliedFault> {
        self.between(hosts).into_iter().find(|fault| matches!(*fault.kind, Fault::Cut { one_way: false, .. }))
    }

    pub(super) fn managers(self) -> impl Iterator<Item = HostId> {
        let nodes = self.objects.nodes().map(|(_, node)| node);
        nodes.filter(|node| node.role == NodeRole::Manager && !node.removed).map(|node| node.host)
    }
}
