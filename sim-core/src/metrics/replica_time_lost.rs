//! The time for which a service lacked replicas: in reality, and as far as the managers knew.
use super::availability::ServiceReplicas;
use super::impact::is_down;
use super::series::ServiceSeries;
use super::{Label, MetricKind, Reading, RunEnd, Source, keys};
use crate::kernel::SimTime;

pub(super) const KIND: MetricKind = MetricKind {
    name: keys::REPLICA_TIME_LOST,
    label: "replica time lost",
    meaning: "From the end of each container until its replacement serves, added up. First starts do not count.",
    source: Source::End(|end| {
        per_service(end, |replicas, end| replicas.lost.integral(SimTime::ZERO, end, |lost| lost))
    }),
};

pub(super) const DOWNTIME: MetricKind = MetricKind {
    name: keys::DOWNTIME,
    label: "downtime",
    meaning: "Time in which the service had lost replicas and none served.",
    source: Source::End(|end| per_service(end, downtime)),
};

pub(super) const LISTED_AS_MISSING: MetricKind = MetricKind {
    name: keys::REPLICA_TIME_LISTED_AS_MISSING,
    label: "replica time listed as missing",
    meaning: "Tasks that the managers list as missing times the time they did, from the creation of the service on.",
    source: Source::Facts(|| ServiceSeries::integral(|_, service, _| service.missing())),
};

fn per_service(end: &RunEnd<'_>, value: fn(&ServiceReplicas, SimTime) -> u64) -> Vec<Reading> {
    let services = end.availability.services();
    services.map(|(id, replicas)| Reading::new(vec![Label::Service(id)], value(replicas, end.time))).collect()
}

fn downtime(replicas: &ServiceReplicas, end: SimTime) -> u64 {
    let down_in =
        |(from, to, serving)| replicas.lost.integral(from, to, |lost| is_down(serving, lost).into());
    replicas.serving.steps(end).map(down_in).sum()
}
