//! Time for which the swarm had no working leader because of a fault. `None` if it has none at the end.

use super::{Label, Metric, MetricContext, MetricKind, Reading, RunEnd, Source};
use crate::kernel::{SimDuration, SortedMap};
use crate::model::{AppliedFault, Event, EventRecord, Fact, FactId, FaultKind, HostId};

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
}

impl Metric for TimeToLead {
    fn event(&mut self, record: &EventRecord<'_>, context: MetricContext<'_>) {
        let Event::Core(&Fact::Leadership { host, active }) = record.fact else { return };
        let origin = context.fault_behind(record.id);
        if !active {
            // A leader that is cut off may step down after its successor has taken over.
            if self.leader.is_none_or(|(leader, _)| leader == host) {
                self.ousted_by = origin.cloned();
            }
            return;
        }
        let (previous, ousted_by) = (self.leader.replace((host, record.id)), self.ousted_by.take());
        let Some(origin) = origin else { return };
        // An election can lead back to an old cut although its repair ended the last leadership. Any other repair
        // that leads to an election counts for the fault that it repairs.
        let mut fault = match &ousted_by {
            Some(ousted_by) if ousted_by.id >= origin.id => ousted_by,
            _ => context.damage(origin).unwrap_or(origin),
        };
        let mut since = fault.time;
        if let FaultKind::DiskFull { .. } = *fault.kind {
            // A leader works on beside full disks, until a write fails or another fault ends it.
            let Some((lost, at)) = context.objects.leader_lost else { return };
            (fault, since) = (context.fault_behind(lost).unwrap_or(fault), at);
            fault = context.damage(fault).unwrap_or(fault);
        }
        // If a leader has taken over since the fault, the time since then was not without one.
        if previous.is_none_or(|(_, took_over)| took_over < fault.id) {
            self.times.insert(fault.id, (host, record.time.since(since)));
        }
    }

    fn read(&self, end: &RunEnd<'_>) -> Vec<Reading> {
        let reading = |(fault, (host, time)): (&FactId, &(HostId, SimDuration))| {
            Reading::new(vec![Label::Fault(*fault), Label::Host(*host)], time.as_nanos())
        };
        let origin = end.leaderless_since.and_then(|fact| end.context.fault_behind(fact));
        let unfinished = origin.map(|fault| Reading::new(vec![Label::Fault(fault.id)], None));
        self.times.iter().map(reading).chain(unfinished).collect()
    }
}
