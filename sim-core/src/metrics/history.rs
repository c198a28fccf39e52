//! The exact numbers of replicas of each service over time. Impact and time series are both read from them.
//!
//! Services are known by name here, so one that is removed and created again has one history, and two runs can be compared.
use std::ops::Range;

use super::{Label, Measurement, ObjectIndex, keys};
use crate::kernel::sort::SortIndirect;
use crate::kernel::{SimTime, SortedMap};
use crate::model::ServiceId;

/// The numbers of replicas of a service at one moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReplicaCounts {
    /// Tasks that should run.
    pub desired: u64,
    /// Tasks that the managers list as running.
    pub listed: u64,
    /// Tasks whose containers really run.
    pub alive: u64,
    /// Replicas that can answer requests.
    pub serving: u64,
    /// Replicas that have served, are still wanted, and do not serve.
    pub lost: u64,
}

/// Selects one of the counts.
type Field = fn(&mut ReplicaCounts) -> &mut u64;

/// The metric that has the history of each count.
const FIELDS: [(&str, Field); 5] = [
    (keys::TASKS_DESIRED, |counts| &mut counts.desired),
    (keys::TASKS_LISTED_AS_RUNNING, |counts| &mut counts.listed),
    (keys::TASKS_ALIVE, |counts| &mut counts.alive),
    (keys::REPLICAS_SERVING, |counts| &mut counts.serving),
    (keys::REPLICAS_LOST, |counts| &mut counts.lost),
];

/// The change of one count of one service.
struct Change {
    time: SimTime,
    field: Field,
    from: u64,
    to: u64,
}

/// The replicas of all services that have had one name.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ServiceHistory {
    /// The name.
    pub name: String,
    /// The services with that name, the oldest first.
    pub ids: Vec<ServiceId>,
    /// The counts after each instant at which one of them changed, from the creation of the service on.
    pub changes: Vec<(SimTime, ReplicaCounts)>,
}

impl ServiceHistory {
    /// The histories of all services, in the order of their creation.
    pub(crate) fn all(objects: &ObjectIndex, measurements: &[Measurement]) -> Vec<ServiceHistory> {
        let mut changes: SortedMap<&str, Vec<Change>> = SortedMap::new();
        for measurement in measurements {
            let [Label::Service(id)] = measurement.labels[..] else { continue };
            let field = FIELDS.into_iter().find(|(metric, _)| *metric == measurement.kind().name);
            let (Some((_, field)), Some(service)) = (field, objects.service(id)) else { continue };
            let changes = changes.entry(&service.name).or_default();
            let mut from = 0;
            for &(time, to) in &measurement.history {
                changes.push(Change { time, field, from, to });
                from = to;
            }
        }
        let mut histories = Vec::new();
        for (_, service) in objects.services() {
            if let Some(changes) = changes.remove(service.name.as_str()) {
                let ids = objects.namesakes(&service.name).collect();
                histories.push(ServiceHistory {
                    name: service.name.clone(),
                    ids,
                    changes: accumulate(changes),
                });
            }
        }
        histories
    }

    /// The parts of a period in which the counts are constant. The time before the service was created is left out.
    pub fn spans(&self, period: Range<SimTime>) -> impl Iterator<Item = (Range<SimTime>, ReplicaCounts)> {
        let first = self.changes.partition_point(|(time, _)| *time <= period.start).saturating_sub(1);
        let changes = &self.changes[first..];
        let ends = changes.iter().skip(1).map(|(time, _)| *time).chain([period.end]);
        let spans = changes.iter().zip(ends);
        spans
            .map(move |((start, counts), end)| (period.start.max(*start)..period.end.min(end), *counts))
            .take_while(|(span, _)| !span.is_empty())
    }
}

fn accumulate(mut changes: Vec<Change>) -> Vec<(SimTime, ReplicaCounts)> {
    changes.sort_indirect_by_key(|change| change.time);
    let (mut counts, mut history) = (ReplicaCounts::default(), Vec::new());
    for instant in changes.chunk_by(|first, second| first.time == second.time) {
        for change in instant {
            let count = (change.field)(&mut counts);
            *count = *count + change.to - change.from;
        }
        history.push((instant[0].time, counts));
    }
    history
}
