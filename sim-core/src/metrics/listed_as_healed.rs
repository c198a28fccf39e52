//! Time from a fault until the managers list all tasks of a service as running again.
//!
//! A fault hurts a service if it causes a change that leaves more tasks missing than before. The time counts
//! from the fault, not from its detection. The effects of a repair, such as the end of old containers, count
//! for the fault that it repairs. A service recovers when enough tasks run again. If the user scales it down
//! or removes it instead, it never recovers from this fault. The managers may notice the nodes lost by one
//! fault one after the other: each of them hurts the service again.

use super::{Label, Metric, MetricContext, MetricKind, Reading, RunEnd, Source, keys};
use crate::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use crate::model::{Fact, FactId, FactRecord, IdMap, NodeState, ServiceId, ServiceMode, Subject};

pub(super) const KIND: MetricKind = MetricKind {
    name: keys::TIME_UNTIL_LISTED_AS_HEALED,
    label: "time until listed as healed",
    meaning: "From the fault until the managers list as many running tasks of the service as desired again.",
    source: Source::Facts(|| Box::new(ListedAsHealed::default())),
};

#[derive(Clone, Debug, Default)]
struct ListedAsHealed {
    /// Recovery time, by service and fault; none if the service has not recovered.
    recoveries: SortedMap<(ServiceId, FactId), Option<SimDuration>>,
    /// Services that have not recovered, with each fault, its time, and the least number of tasks that have to run.
    open: SortedMap<ServiceId, Vec<(FactId, SimTime, u64)>>,
    /// Missing tasks of each service, after the last fact about it.
    missing: IdMap<ServiceId, u64>,
    /// Facts that report the loss of a node.
    losses: SortedSet<FactId>,
}

impl Metric for ListedAsHealed {
    fn event(&mut self, record: &FactRecord, context: MetricContext<'_>) {
        if let Fact::NodeStatus { to: NodeState::Down, .. } = record.fact {
            self.losses.insert(record.id);
        }
        let Some(id) = service_of(record, context) else { return };
        let missing = context.objects.service(id).map_or(0, |service| service.missing());
        let before = self.missing.insert(id, missing).unwrap_or(0);
        // During an update, a lost task may have been missing already.
        let takes_a_task =
            || matches!(record.fact, Fact::TaskDesired { .. }) && self.losses.contains(&record.cause);
        if missing > before || missing > 0 && takes_a_task() {
            self.recovery(id, record, context);
        }
        let is_intended = matches!(record.fact, Fact::ServiceUpdated { .. } | Fact::ServiceRemoved { .. });
        if is_intended && missing == 0 {
            self.open.remove(&id);
        }
    }

    fn instant_over(&mut self, time: SimTime, context: MetricContext<'_>) {
        if self.open.is_empty() {
            return;
        }
        for id in context.objects.touched() {
            let service = context.objects.service(id).filter(|service| service.missing() == 0);
            let (Some(service), Some(open)) = (service, self.open.get_mut(&id)) else { continue };
            for (fault, struck, _) in open.extract_if(.., |(.., needed)| service.counts.running >= *needed) {
                self.recoveries.insert((id, fault), Some(time.since(struck)));
            }
        }
    }

    fn read(&self, _end: &RunEnd<'_>) -> Vec<Reading> {
        let reading = |((service, fault), time): (&(ServiceId, FactId), &Option<SimDuration>)| {
            Reading::new(
                vec![Label::Fault(*fault), Label::Service(*service)],
                time.map(SimDuration::as_nanos),
            )
        };
        self.recoveries.iter().map(reading).collect()
    }
}

impl ListedAsHealed {
    /// Handles a fact that leaves more tasks missing, whether or not a fault caused it.
    fn recovery(&mut self, id: ServiceId, record: &FactRecord, context: MetricContext<'_>) {
        if !matches!(record.fact, Fact::TaskState { .. } | Fact::TaskDesired { .. }) {
            return;
        }
        let Some(fault) = context.fault_of_loss(record) else { return };
        let is_of_lost_node = self.losses.contains(&record.cause);
        // A service that has recovered is hurt again only by the loss of another node.
        match self.recoveries.get(&(id, fault.id)) {
            Some(healed) if healed.is_none() || !is_of_lost_node => return,
            _ => self.recoveries.insert((id, fault.id), None),
        };
        // A global service desires one task less if it does not replace the lost one, which heals nothing.
        let global = context.objects.service(id).filter(|service| service.mode == ServiceMode::Global);
        let needed = global.map_or(0, |service| service.desired());
        self.open.entry(id).or_default().push((fault.id, fault.time, needed));
    }
}

/// The service whose number of missing tasks a fact may change.
fn service_of(record: &FactRecord, context: MetricContext<'_>) -> Option<ServiceId> {
    if record.fact.is_detail() {
        return None;
    }
    match record.fact.subject() {
        Subject::Task(task) => context.objects.task(task)?.service,
        Subject::Service(service) => Some(service),
        Subject::Run
        | Subject::Host(_)
        | Subject::Node(_)
        | Subject::Network(_)
        | Subject::Command(_)
        | Subject::Traffic(_) => None,
    }
}
