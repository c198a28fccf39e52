//! Time for which the swarm had no working leader because of a fault. `None` if it has none at the end.

use super::conditions::Conditions;
use super::{Label, Metric, MetricContext, MetricKind, Reading, RunEnd, Source};
use crate::kernel::{SimDuration, SimTime, SortedMap};
use crate::model::{
    AppliedFault, Fact, FactId, FactRecord, Fault, HostId, InfrastructureEvent, ManagerEvent,
};

pub(super) const KIND: MetricKind = MetricKind {
    name: "time_to_lead_ns",
    label: "time without a leader",
    meaning: "From the fault to the start of the control loops on the next leader.",
    source: Source::Facts(|| Box::new(TimeToLead::default())),
};

#[derive(Clone, Debug, Default)]
struct TimeToLead {
    times: SortedMap<FactId, (HostId, SimDuration)>,
    /// The host that took over last, and the fact that says so. None while the first leader of the run leads.
    leader: Option<(HostId, FactId)>,
    /// The fault that made this leader step down.
    ousted_by: Option<AppliedFault>,
    /// The managers that a full disk has stopped, each with that fault.
    stopped: SortedMap<HostId, FactId>,
    /// The managers that have failed to start after a fault, such as locked ones, each with that fault and its time.
    failed: SortedMap<HostId, (FactId, SimTime)>,
    /// The fault that has cost the leader its quorum although no chain of causes shows it, and since when that counts.
    starved_by: Option<(FactId, SimTime)>,
}

impl TimeToLead {
    /// The fault since which a leader has reached too few managers, and its time. Later faults cannot cost it its office again.
    fn quorum_taken_by(
        &self,
        leader: HostId,
        now: FactId,
        context: MetricContext<'_>,
    ) -> Option<(FactId, SimTime)> {
        let conditions = Conditions::before(now, context.objects);
        let absence = |host: HostId| {
            let cut = conditions.cut_between([leader, host]);
            let faults = conditions.of_host(host).into_iter().chain(cut).map(|fault| (fault.id, fault.time));
            faults.chain(self.failed.get(&host).copied()).min()
        };
        let mut absences: Vec<_> = conditions.managers().filter_map(absence).collect();
        absences.sort_unstable();
        let decisive = *absences.get(conditions.managers().count().checked_sub(1)? / 2)?;
        let decisive = absence(leader).map_or(decisive, |leader_absence| leader_absence.min(decisive));
        let is_new = self.leader.is_none_or(|(_, took_over)| took_over < decisive.0);
        // After a promotion or demotion, the same faults count against another majority.
        (is_new && context.objects.changed_roles.is_empty()).then_some(decisive)
    }
}

impl Metric for TimeToLead {
    fn event(&mut self, record: &FactRecord, context: MetricContext<'_>) {
        if let Fact::Infrastructure(InfrastructureEvent::LogTorn { host, .. }) = record.fact {
            let faults = Conditions::before(record.id, context.objects).around(host);
            let full = faults.into_iter().find(|fault| matches!(*fault.kind, Fault::DiskFull { .. }));
            full.into_iter().for_each(|fault| _ = self.stopped.insert(host, fault.id));
        } else if let Fact::Infrastructure(InfrastructureEvent::LogRepaired { host }) = record.fact {
            self.stopped.remove(&host);
        } else if let Fact::NodeFailed { host, .. } = record.fact {
            let fault = Conditions::before(record.id, context.objects).latest(Some(host));
            fault.into_iter().for_each(|fault| {
                if self.failed.get(&host).is_none() {
                    self.failed.insert(host, (fault.id, fault.time));
                }
            });
        } else if let Fact::Manager { host, event: ManagerEvent::Started, .. } = record.fact {
            self.failed.remove(&host);
        }
        // A leader that is ended does not step down.
        if context.objects.leader_lost.is_some_and(|(lost, _)| lost == record.id)
            && let Some(fatal) = context.fault_behind(record.id)
            && matches!(fatal.kind.repair(), Some(Fault::Restart { .. }))
            && let Some(leader) =
                self.leader.map(|(host, _)| host).or(fatal.kind.hosts().iter().min().copied())
        {
            self.starved_by = self.quorum_taken_by(leader, record.id, context);
        }
        let Fact::Leadership { host, active } = record.fact else { return };
        let origin = context.fault_behind(record.id);
        if !active {
            // A leader that is cut off may step down after its successor has taken over.
            if self.leader.is_none_or(|(leader, _)| leader == host) {
                self.ousted_by = origin.cloned();
                let latest = origin.map(|origin| origin.id).max(self.leader.map(|(_, took_over)| took_over));
                let full = self.stopped.values().copied().max().filter(|full| Some(*full) > latest);
                // A later command, such as a demotion, is a reason of its own.
                let latest = latest.max(context.origins.nearest(record.id));
                let failed = self.failed.values().copied().max().filter(|(fault, _)| Some(*fault) > latest);
                // A leader works on beside the slow disk of a follower, until a write needs that one.
                let is_of_follower = |fault: &&AppliedFault| {
                    matches!(*fault.kind, Fault::SlowDisk { .. })
                        && !fault.kind.is_repair()
                        && !fault.kind.hosts().contains(&host)
                };
                let slow = origin
                    .filter(is_of_follower)
                    .or_else(|| Conditions::before(record.id, context.objects).behind_write(origin?));
                self.starved_by = self
                    .quorum_taken_by(host, record.id, context)
                    .or(full.or(slow.map(|slow| slow.id)).map(|disk| (disk, record.time)))
                    .or(failed);
            }
            return;
        }
        let (previous, ousted_by) = (self.leader.replace((host, record.id)), self.ousted_by.take());
        if let Some((full, since)) = self.starved_by.take() {
            self.times.insert(full, (host, record.time.since(since)));
            return;
        }
        // An election leads back to no fault if the failed leader is up again by then.
        let Some(origin) = origin.or_else(|| context.fault_behind(context.objects.leader_lost?.0)) else {
            return;
        };
        // An election can lead back to an old cut although its repair ended the last leadership. Any other repair
        // that leads to an election counts for the fault that it repairs.
        let mut fault = match &ousted_by {
            Some(ousted_by) if ousted_by.id >= origin.id && ousted_by.kind.is_repair() => ousted_by,
            Some(ousted_by) if ousted_by.id >= origin.id => {
                context.blamed(ousted_by, record.id).unwrap_or(ousted_by)
            }
            _ => context.blamed(origin, record.id).unwrap_or(origin),
        };
        // The election can lead back to a fault that the leader has survived, or to one that only prolongs its absence.
        let is_new = |fact: FactId| previous.is_none_or(|(_, took_over)| took_over < fact);
        if let Some((lost, at)) = context.objects.leader_lost
            && let Some(fatal) = context.fault_behind(lost).and_then(|fatal| context.blamed(fatal, lost))
            && is_new(fatal.id)
            && (at < fault.time || fault.id < fatal.id)
        {
            fault = fatal;
        }
        let mut since = fault.time;
        if let Fault::DiskFull { .. } = *fault.kind {
            // A leader works on beside full disks, until a write fails or another fault ends it.
            let Some((lost, at)) = context.objects.leader_lost else { return };
            (fault, since) = (context.fault_behind(lost).unwrap_or(fault), at);
            fault = context.blamed(fault, record.id).unwrap_or(fault);
        }
        if let Fault::Heal { .. } | Fault::Restart { .. } = *fault.kind
            && let Some((_, at)) = context.objects.leader_lost
        {
            // A leader works on until the connections of the returning manager resume.
            since = since.max(at);
        }
        // If a leader has taken over since the fault, the time since then was not without one.
        if is_new(fault.id) {
            self.times.insert(fault.id, (host, record.time.since(since)));
        }
    }

    fn read(&self, end: &RunEnd<'_>) -> Vec<Reading> {
        let reading = |(fault, (host, time)): (&FactId, &(HostId, SimDuration))| {
            Reading::new(vec![Label::Fault(*fault), Label::Host(*host)], time.as_nanos())
        };
        let origin = end.leaderless_since.and_then(|fact| {
            self.starved_by.map(|(full, _)| full).or_else(|| Some(end.context.fault_behind(fact)?.id))
        });
        let unfinished = origin.map(|fault| Reading::new(vec![Label::Fault(fault)], None));
        self.times.iter().map(reading).chain(unfinished).collect()
    }
}
