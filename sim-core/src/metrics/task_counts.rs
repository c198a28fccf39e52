//! Numbers of tasks and replicas of a service over time: as they are, and as the managers list them.
use super::series::ServiceSeries;
use super::{MetricKind, Source, keys};

pub(super) const DESIRED: MetricKind = MetricKind {
    name: keys::TASKS_DESIRED,
    label: "tasks desired",
    meaning: "Tasks of the service that should run; 0 once it is removed.",
    source: Source::Facts(|| ServiceSeries::gauge(|_, service, _| service.desired())),
};

pub(super) const ALIVE: MetricKind = MetricKind {
    name: keys::TASKS_ALIVE,
    label: "tasks alive",
    meaning: "Tasks of the service whose containers really run, whatever the managers know.",
    source: Source::Facts(|| ServiceSeries::gauge(|id, _, objects| objects.alive_of_service(id))),
};

pub(super) const LISTED_AS_RUNNING: MetricKind = MetricKind {
    name: keys::TASKS_LISTED_AS_RUNNING,
    label: "tasks listed as running",
    meaning: "Tasks of the service that run and should run, as far as the managers know.",
    source: Source::Facts(|| ServiceSeries::gauge(|_, service, _| service.counts.running)),
};

pub(super) const SERVING: MetricKind = MetricKind {
    name: keys::REPLICAS_SERVING,
    label: "replicas serving",
    meaning: "Replicas with a container that listens, has passed its health check, and neither hangs nor is frozen.",
    source: Source::End(|end| {
        end.availability.services().map(|(service, replicas)| replicas.serving.reading(service)).collect()
    }),
};

pub(super) const LOST: MetricKind = MetricKind {
    name: keys::REPLICAS_LOST,
    label: "replicas lost",
    meaning: "Replicas that have served, are still wanted, and do not serve.",
    source: Source::End(|end| {
        end.availability.services().map(|(service, replicas)| replicas.lost.reading(service)).collect()
    }),
};
