//! Time for which a service lacked tasks because of a fault.
//!
//! A fault hurts a service if it causes a change that leaves more tasks missing than before. The time counts
//! from the fault, not from its detection. The effects of a repair, such as the end of old containers, count
//! for the fault that it repairs. A service recovers when enough tasks run again. If the user scales it down
//! or removes it instead, it never recovers from this fault. The managers may notice the nodes lost by one
//! fault one after the other: each of them hurts the service again.

use super::{Label, Metric, MetricContext, MetricKind, Reading, Totals};
use crate::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use crate::model::{Fact, FactId, FactRecord, IdMap, NodeState, ServiceId, Subject};

pub(super) const KIND: MetricKind = MetricKind {
    name: "time_to_heal_ns",
    label: "time to heal",
    meaning: "From the fault until the service has as many running tasks as desired again.",
    make: || Box::new(TimeToHeal::default()),
};

#[derive(Clone, Debug, Default)]
struct TimeToHeal {
    /// Recovery time, by service and fault; none if the service has not recovered.
    recoveries: SortedMap<(ServiceId, FactId), Option<SimDuration>>,
    /// Services that have not recovered, with each fault and its time.
    open: SortedMap<ServiceId, Vec<(FactId, SimTime)>>,
    /// Missing tasks of each service, after the last fact about it.
    missing: IdMap<ServiceId, u64>,
    /// Facts that report the loss of a node.
    losses: SortedSet<FactId>,
}

impl Metric for TimeToHeal {
    fn fact(&mut self, record: &FactRecord, scene: MetricContext<'_>) {
        if let Fact::NodeStatus { to: NodeState::Down, .. } = record.fact {
            self.losses.insert(record.id);
        }
        let Some(id) = service_of(record, scene) else { return };
        let missing = scene.objects.service(id).map_or(0, |service| service.missing());
        let before = self.missing.insert(id, missing).unwrap_or(0);
        // During an update, a lost task may have been missing already.
        let takes_a_task =
            || matches!(record.fact, Fact::TaskDesired { .. }) && self.losses.contains(&record.cause);
        if missing > before || missing > 0 && takes_a_task() {
            self.recovery(id, record, scene);
        }
        let is_intended = matches!(record.fact, Fact::ServiceUpdated { .. } | Fact::ServiceRemoved { .. });
        if is_intended && missing == 0 {
            self.open.remove(&id);
        }
    }

    fn instant_over(&mut self, time: SimTime, scene: MetricContext<'_>) {
        if self.open.is_empty() {
            return;
        }
        for id in scene.objects.touched() {
            if scene.objects.service(id).is_some_and(|service| service.missing() == 0) {
                for (fault, struck) in self.open.remove(&id).into_iter().flatten() {
                    self.recoveries.insert((id, fault), Some(time.since(struck)));
                }
            }
        }
    }

    fn read(&self, _end: SimTime, _gained: Totals<'_>) -> Vec<Reading> {
        let reading = |((service, fault), time): (&(ServiceId, FactId), &Option<SimDuration>)| {
            Reading::new(
                vec![Label::Fault(*fault), Label::Service(*service)],
                time.map(SimDuration::as_nanos),
            )
        };
        self.recoveries.iter().map(reading).collect()
    }
}

impl TimeToHeal {
    /// Handles a fact that leaves more tasks missing, whether or not a fault caused it.
    fn recovery(&mut self, id: ServiceId, record: &FactRecord, scene: MetricContext<'_>) {
        if !matches!(record.fact, Fact::TaskState { .. } | Fact::TaskDesired { .. }) {
            return;
        }
        let Some(fault) =
            scene.origins.fault_record(record.id).and_then(|fault_record| scene.origins.damage(fault_record))
        else {
            return;
        };
        let is_of_lost_node = self.losses.contains(&record.cause);
        // A service that has recovered is hurt again only by the loss of another node.
        match self.recoveries.get(&(id, fault.id)) {
            Some(healed) if healed.is_none() || !is_of_lost_node => return,
            _ => self.recoveries.insert((id, fault.id), None),
        };
        self.open.entry(id).or_default().push((fault.id, fault.time));
    }
}

/// The service whose number of missing tasks a fact may change.
fn service_of(record: &FactRecord, scene: MetricContext<'_>) -> Option<ServiceId> {
    match record.fact.subject() {
        Subject::Task(task) => scene.objects.task(task)?.service,
        Subject::Service(service) => Some(service),
        Subject::Run
        | Subject::Host(_)
        | Subject::Node(_)
        | Subject::Network(_)
        | Subject::Command(_)
        | Subject::Traffic(_) => None,
    }
}
