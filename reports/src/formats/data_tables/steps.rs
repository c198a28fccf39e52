//! The tables with rows for each step: traffic, latency, services, nodes and the cluster.
use std::iter;
use std::ops::Range;
use std::rc::Rc;

use sim_core::Recording;
use sim_core::kernel::{Ratio, SimDuration, SimTime, SortedSet};
use sim_core::metrics::time_series::{ClusterSample, NodeSample, ServiceSample, TimeSeries, TrafficSample};
use sim_core::model::{FailureCause, ObjectId, TrafficId};
use sim_core::traffic::LatencyHistogram;

use super::schema::Export::{Counter, CounterByCause, Gauge, Label, States};
use super::schema::{Rows, Schema};

/// The upper bounds of the first ten latency buckets, in microseconds. Each further decade has them times ten.
const FIRST_BOUNDS_MICROS: [u64; 10] = [100, 125, 150, 200, 250, 300, 400, 500, 600, 800];
const DECADES: u32 = 8;

/// One object in one step. A table has all steps of one object before those of the next.
pub(crate) struct Step<Sample> {
    pub(crate) object: Rc<str>,
    pub(crate) period: Range<SimTime>,
    pub(crate) sample: Sample,
}

/// A sample of a traffic source, with its target.
pub(crate) struct Source {
    service: String,
    is_from_users: bool,
    pub(crate) requests: TrafficSample,
}

/// The answers that took longer than `above`, and at most `up_to`.
pub(crate) struct Bucket {
    pub(crate) above: SimDuration,
    pub(crate) up_to: Option<SimDuration>,
    count: u64,
}

/// A sample of the cluster, with the name of its leader.
pub(crate) struct Managers {
    leader: Option<String>,
    raft: ClusterSample,
}

pub(crate) fn traffic() -> Schema<Step<Source>> {
    let mut table = with_period("traffic", traffic_rows)
        .column("traffic", "The source.", |row| row.object.to_string())
        .export(Label)
        .column("service", "The service that it sends to.", |row| row.sample.service.clone())
        .column("from_users", "Whether the source is users, not calls between services.", |row| {
            row.sample.is_from_users
        })
        .export(Gauge("traffic_from_users"))
        .column("sent", "Requests first sent in the step.", |row| row.sample.requests.counts.sent)
        .export(Counter("requests_sent_total"))
        .column("answered", "Those answered, even late.", |row| row.sample.requests.counts.answered)
        .export(Counter("requests_answered_total"))
        .column("late", "Those answered late.", |row| row.sample.requests.counts.late())
        .export(Counter("requests_late_total"))
        .column("failed", "Those that failed.", |row| row.sample.requests.counts.failed());
    for cause in FailureCause::ALL {
        let name = format!("failed_{}", cause.name());
        table = table
            .column(&name, "Those that failed for this cause.", move |row| {
                row.sample.requests.counts.failed_by(cause)
            })
            .export(CounterByCause("requests_failed_total", cause.name()));
    }
    table = table
        .column("under_way", "Those in flight when the run ended.", |row| {
            row.sample.requests.counts.under_way()
        })
        .column("retried", "Their attempts after a failed one.", |row| row.sample.requests.retries)
        .export(Counter("requests_retried_total"))
        .column("closed_connections", "Keep-alive connections that stopping tasks closed.", |row| {
            row.sample.requests.closed_connections
        })
        .export(Counter("connections_closed_total"))
        .column("latency_mean_ns", "The mean latency of the answers.", |row| {
            mean(&row.sample.requests.latency)
        });
    for (name, percent) in [("p50", 50), ("p90", 90), ("p95", 95), ("p99", 99), ("max", 100)] {
        let name = format!("latency_{name}_ns");
        table = table.column(&name, "This percentile of the latency of the answers.", move |row| {
            row.sample.requests.latency.percentile(percent)
        });
    }
    table
}

pub(crate) fn latency() -> Schema<Step<Bucket>> {
    with_period("latency", latency_rows)
        .column("traffic", "The source.", |row| row.object.to_string())
        .column("above_ns", "The lower bound of the bucket, excluded.", |row| row.sample.above)
        .column("up_to_ns", "Its upper bound, included.", |row| row.sample.up_to)
        .column("answered", "Requests of the step with such a latency.", |row| row.sample.count)
}

/// The replicas are not exported from here, because OpenMetrics also gets their changes within a step.
pub(crate) fn services() -> Schema<Step<ServiceSample>> {
    with_period("services", service_rows)
        .column("service", "The service.", |row| row.object.to_string())
        .export(Label)
        .column("desired", "Tasks that should run.", |row| row.sample.replicas.desired)
        .column("listed", "Tasks that the managers list as running.", |row| row.sample.replicas.listed)
        .column("alive", "Tasks whose containers really run.", |row| row.sample.replicas.alive)
        .column("serving", "Replicas that can answer requests.", |row| row.sample.replicas.serving)
        .column("lost", "Wanted replicas that no longer serve.", |row| row.sample.replicas.lost)
        .column("pending", "Tasks that wait for a node.", |row| row.sample.pending)
        .export(Gauge("tasks_pending"))
        .column("downtime_ns", "Time in which the service was down.", |row| row.sample.downtime)
        .export(Counter("service_downtime_ns_total"))
        .column("queue_length", "The mean number of queued requests in the step.", |row| {
            row.sample.load.queue_length
        })
        .export(Gauge("service_queue_length"))
        .column("utilization", "How busy the tasks were in the step, from 0 to 1.", |row| {
            row.sample.load.utilization
        })
        .export(Gauge("service_utilization"))
}

pub(crate) fn nodes() -> Schema<Step<NodeSample>> {
    with_period("nodes", node_rows)
        .column("node", "The name of the host.", |row| row.object.to_string())
        .export(Label)
        .column("up", "Whether the host has power and is not frozen.", |row| row.sample.is_up)
        .export(Gauge("node_up"))
        .column("status", "The status that the managers list.", |row| {
            row.sample.status.map(|status| status.name())
        })
        .export(States("node_status"))
        .column("availability", "Whether the node is active, paused or drained.", |row| {
            row.sample.availability.map(|availability| availability.name())
        })
        .export(States("node_availability"))
        .column("listed", "Tasks that the managers list as running.", |row| row.sample.tasks_listed)
        .export(Gauge("node_tasks_listed_as_running"))
        .column("alive", "Tasks whose containers really run.", |row| row.sample.tasks_alive)
        .export(Gauge("node_tasks_running"))
        .column("cpus", "The CPUs of the host.", |row| cpus(row.sample.nano_cpus))
        .export(Gauge("node_cpus"))
        .column("reserved_cpus", "CPUs reserved for tasks.", |row| cpus(row.sample.reserved_nano_cpus))
        .export(Gauge("node_reserved_cpus"))
        .column("memory_bytes", "The memory of the host.", |row| row.sample.memory_bytes)
        .export(Gauge("node_memory_bytes"))
        .column("reserved_memory_bytes", "Memory reserved for tasks.", |row| row.sample.reserved_memory_bytes)
        .export(Gauge("node_reserved_memory_bytes"))
        .column("used_memory_bytes", "Memory that programs use.", |row| row.sample.used_memory_bytes)
        .export(Gauge("node_used_memory_bytes"))
}

pub(crate) fn cluster() -> Schema<Step<Managers>> {
    with_period("cluster", cluster_rows)
        .column("leader", "The manager that leads.", |row| row.sample.leader.clone())
        .export(States("leader"))
        .column("term", "The Raft term.", |row| row.sample.raft.term)
        .export(Gauge("raft_term"))
        .column("commit_index", "The last committed Raft entry.", |row| row.sample.raft.commit_index)
        .export(Gauge("raft_commit_index"))
}

fn with_period<Sample: 'static>(
    name: &'static str,
    rows: fn(&Recording) -> Rows<'_, Step<Sample>>,
) -> Schema<Step<Sample>> {
    Schema::new(name, rows).column("start_ns", "The start of the step.", |row| row.period.start).column(
        "end_ns",
        "Its end, when states are sampled.",
        |row| row.period.end,
    )
}

fn traffic_rows(recording: &Recording) -> Rows<'_, Step<Source>> {
    let Some(series) = recording.series() else { return Box::new(iter::empty()) };
    let names = recording.census.names();
    let users: SortedSet<TrafficId> =
        recording.impact().into_iter().flat_map(|impact| impact.sources).map(|(id, _)| id).collect();
    Box::new((0..recording.tallies.len()).map(TrafficId::from_index).flat_map(move |id| {
        let is_from_users = users.contains(&id);
        let source =
            move |requests| Source { service: names.traffic_service(id).to_owned(), is_from_users, requests };
        steps_of(series, names.traffic(id), series.traffic(id).map(source))
    }))
}

fn latency_rows(recording: &Recording) -> Rows<'_, Step<Bucket>> {
    Box::new(traffic_rows(recording).flat_map(|Step { object, period, sample }| {
        let step = move |bucket| Step { object: Rc::clone(&object), period: period.clone(), sample: bucket };
        filled_buckets(&sample.requests.latency).into_iter().map(step)
    }))
}

fn service_rows(recording: &Recording) -> Rows<'_, Step<ServiceSample>> {
    let Some(series) = recording.series() else { return Box::new(iter::empty()) };
    let services = series.services().iter();
    Box::new(services.flat_map(move |service| steps_of(series, &service.name, series.service(service))))
}

fn node_rows(recording: &Recording) -> Rows<'_, Step<NodeSample>> {
    let Some(series) = recording.series() else { return Box::new(iter::empty()) };
    let hosts = recording.census.names().hosts();
    Box::new(hosts.flat_map(move |(host, name)| steps_of(series, name, series.node(host))))
}

fn cluster_rows(recording: &Recording) -> Rows<'_, Step<Managers>> {
    let Some(series) = recording.series() else { return Box::new(iter::empty()) };
    let name = move |host| recording.census.names().host(host).to_owned();
    let samples = series.cluster().map(move |raft| Managers { leader: raft.leader.map(name), raft });
    Box::new(steps_of(series, "", samples))
}

/// The rows of one object.
fn steps_of<Sample>(
    series: TimeSeries<'_>,
    name: &str,
    samples: impl Iterator<Item = Sample>,
) -> impl Iterator<Item = Step<Sample>> {
    let object: Rc<str> = name.into();
    series.periods().zip(samples).map(move |(period, sample)| Step {
        object: Rc::clone(&object),
        period,
        sample,
    })
}

/// The buckets that are not empty. Their bounds are the same in all runs.
fn filled_buckets(histogram: &LatencyHistogram) -> Vec<Bucket> {
    let micros = (0..DECADES).flat_map(|decade| FIRST_BOUNDS_MICROS.map(|bound| bound * 10_u64.pow(decade)));
    let mut bounds = micros.map(SimDuration::from_micros);
    let total = histogram.count();
    let mut buckets = Vec::new();
    let (mut above, mut counted) = (SimDuration::ZERO, 0);
    while counted < total {
        let up_to = bounds.next();
        let count = up_to.map_or(total, |bound| histogram.count_within(bound)) - counted;
        if count > 0 {
            buckets.push(Bucket { above, up_to, count });
        }
        counted += count;
        above = up_to.unwrap_or(above);
    }
    buckets
}

fn mean(histogram: &LatencyHistogram) -> Option<u64> {
    histogram.sum_nanos().checked_div(histogram.count().into())?.try_into().ok()
}

fn cpus(nano_cpus: u64) -> Option<Ratio> {
    Ratio::of(nano_cpus, 1_000_000_000)
}
