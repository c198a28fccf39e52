//! Time from the end of a container until its replacement serves.
//!
//! A service has one value for each fault that cost it replicas, from the first loss to the last replacement. It has one
//! for each drained node, counted from the drain, and one for the longest of its other outages. Updates have none. If a
//! replica has not come back, or the user gave it up instead, the value is `None`.
use super::availability::{OutageCause, OutageEnd};
use super::{Label, MetricKind, Reading, RunEnd, Source, keys};
use crate::kernel::{SimTime, SortedMap};

pub(super) const KIND: MetricKind = MetricKind {
    name: keys::TIME_TO_HEAL,
    label: "time to heal",
    meaning: "From the end of the first container that a fault takes, or from a drain, until all replacements serve.",
    source: Source::End(read),
};

fn read(end: &RunEnd<'_>) -> Vec<Reading> {
    let mut readings = Vec::new();
    for (service, replicas) in end.availability.services() {
        let mut first_losses: SortedMap<OutageCause, SimTime> = SortedMap::new();
        for outage in replicas.outages() {
            let first = first_losses.entry(outage.cause).or_insert(outage.since);
            *first = outage.since.min(*first);
        }
        let mut longest: SortedMap<Option<Label>, Option<u64>> = SortedMap::new();
        for outage in replicas.outages() {
            let (label, start) = match outage.cause {
                OutageCause::Fault(fault) => {
                    let first = first_losses.get(&outage.cause).expect("every cause has a first loss");
                    (Some(Label::Fault(fault)), *first)
                }
                OutageCause::Drain(node, time) => (Some(Label::Node(node)), time),
                OutageCause::Other => (None, outage.since),
                OutageCause::Planned => continue,
            };
            let took = match outage.end {
                OutageEnd::Healed(time) => Some(time.since(start).as_nanos()),
                OutageEnd::Open | OutageEnd::Dropped => None,
            };
            let known = longest.entry(label).or_insert(took);
            *known = known.zip(took).map(|(known, took)| known.max(took));
        }
        for (label, took) in longest.iter() {
            readings
                .push(Reading::new(label.iter().copied().chain([Label::Service(service)]).collect(), *took));
        }
    }
    readings
}
