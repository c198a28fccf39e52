//! The same metrics for both systems, computed by the same code.
use std::fmt;

use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedSet};

use crate::sides::{Interval, ServiceRun, Side, Update};
use crate::translation::Gaps;
use crate::words::{System, span};

/// With more nodes, only the lowest and the highest count are printed.
pub(crate) const NODES_LISTED_MAX: usize = 10;
/// A smaller difference between two times can come from the phases of timers alone.
const NOTICEABLE: SimDuration = SimDuration::from_secs(3);

/// What is measured.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Measure {
    /// The longest time in which a service lacked a replica that had served before.
    TimeToHeal,
    /// The fewest replicas that served at any time after the first start of the service.
    FewestServing,
    /// The time in which replicas were lacking and none served.
    Downtime,
    /// The time for which each replica was lacking, added up.
    ReplicaTimeLost,
    /// From the beginning of the latest update until all replicas are new and serve.
    TimeToUpdate,
    /// The most tasks or pods at once that have not ended, as far as the control plane knows.
    MostAtOnce,
    /// The tasks or pods that were created.
    Created,
    /// How often a container was started.
    Starts,
    /// The containers of a job that ended with success.
    Completions,
    /// The replicas that serve at the end.
    ServingAtEnd,
    /// The containers that run at the end on each host that has had one in either system, in the order of the hosts.
    PerNode,
    /// The requests that a source has sent.
    RequestsSent,
    /// The requests of a source that failed.
    RequestsLost,
}

impl Measure {
    /// Its key in JSON, and its label in tables.
    #[must_use]
    pub fn names(self) -> (&'static str, &'static str) {
        match self {
            Measure::TimeToHeal => ("time_to_heal", "time to heal"),
            Measure::FewestServing => ("fewest_serving", "fewest serving"),
            Measure::Downtime => ("downtime", "downtime"),
            Measure::ReplicaTimeLost => ("replica_time_lost", "replica time lost"),
            Measure::TimeToUpdate => ("time_to_update", "time to update"),
            Measure::MostAtOnce => ("most_at_once", "most tasks or pods at once"),
            Measure::Created => ("created", "tasks or pods created"),
            Measure::Starts => ("container_starts", "container starts"),
            Measure::Completions => ("completions", "completions"),
            Measure::ServingAtEnd => ("serving_at_end", "serving at the end"),
            Measure::PerNode => ("per_node", "per node at the end"),
            Measure::RequestsSent => ("requests_sent", "requests sent"),
            Measure::RequestsLost => ("requests_lost", "requests lost"),
        }
    }
}

/// The value of a metric under one system.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Value {
    /// A number.
    Count(u64),
    /// A span of virtual time.
    Time(SimDuration),
    /// A number for each of some hosts.
    PerNode(Vec<u64>),
    /// It was not over when the run ended.
    Unfinished,
    /// The update has paused.
    Paused,
    /// The update was rolled back.
    RolledBack,
    /// There was no update.
    NoUpdate,
    /// The model of Kubernetes lacks something that decides it.
    NotSimulated,
    /// The service has never served, so it had nothing to lose.
    NeverServed,
}

impl Value {
    /// A copy in which the numbers of [`Value::PerNode`] are in ascending order.
    #[must_use]
    pub fn regardless_of_order(&self) -> Value {
        let mut value = self.clone();
        if let Value::PerNode(counts) = &mut value {
            counts.sort_indirect();
        }
        value
    }

    /// True if another value differs by more than timers and random choices of a backend can explain.
    pub(crate) fn differs(&self, other: &Value) -> bool {
        match (self, other) {
            (Value::Time(left), Value::Time(right)) => {
                let difference = left.max(right).saturating_sub(*left.min(right));
                difference >= NOTICEABLE && difference.times(10) > *left.max(right)
            }
            (Value::Count(left), Value::Count(right)) => {
                left.abs_diff(*right) * 5 > *left.max(right) || *left.min(right) < 20 && left != right
            }
            (Value::PerNode(_), Value::PerNode(_)) => self.spread() != other.spread(),
            _ => self != other,
        }
    }

    /// The containers on the nodes that have any, in ascending order.
    fn spread(&self) -> Vec<u64> {
        let Value::PerNode(counts) = self.regardless_of_order() else { return Vec::new() };
        counts.into_iter().filter(|count| *count > 0).collect()
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Count(count) => write!(f, "{count}"),
            Value::Time(time) => f.write_str(&span(*time)),
            Value::PerNode(counts) if counts.len() > NODES_LISTED_MAX => {
                let lowest = counts.iter().min().unwrap_or(&0);
                let highest = counts.iter().max().unwrap_or(&0);
                write!(f, "{lowest} to {highest}")
            }
            Value::PerNode(counts) if counts.is_empty() => f.write_str("none"),
            Value::PerNode(counts) => {
                f.write_str(&counts.iter().map(u64::to_string).collect::<Vec<_>>().join("/"))
            }
            Value::Unfinished => f.write_str("not by the end"),
            Value::Paused => f.write_str("paused"),
            Value::RolledBack => f.write_str("rolled back"),
            Value::NoUpdate => f.write_str("no update"),
            Value::NotSimulated => f.write_str("not simulated"),
            Value::NeverServed => f.write_str("never served"),
        }
    }
}

/// One metric of a service or a source of requests.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Metric {
    /// What is measured.
    pub measure: Measure,
    /// The name of the service or source.
    pub subject: String,
    /// Its value under Swarm.
    pub swarm: Value,
    /// Its value under Kubernetes.
    pub kubernetes: Value,
}

impl Metric {
    pub(crate) fn value(&self, system: System) -> &Value {
        system.pick([&self.swarm, &self.kubernetes])
    }

    /// True if `other` has the same value as this metric under each system.
    pub(crate) fn has_values_of(&self, other: &Metric) -> bool {
        self.swarm == other.swarm && self.kubernetes == other.kubernetes
    }
}

/// The hosts that have run a container of a service in either system.
pub(crate) fn hosts_of(sides: [&Side; 2], name: &str) -> SortedSet<usize> {
    sides
        .iter()
        .filter_map(|side| side.services.get(name))
        .flat_map(|run| run.containers.keys().copied())
        .collect()
}

/// The metrics of each service, and then of each source of requests. What `gaps` withholds is not simulated for
/// Kubernetes.
pub(crate) fn of(swarm: &Side, kubernetes: &Side, gaps: &Gaps) -> Vec<Metric> {
    let mut metrics = Vec::new();
    let mut add = |measure, subject: &str, values: [Option<Value>; 2]| {
        let [swarm, kubernetes] = values.map(|value| value.unwrap_or(Value::NotSimulated));
        metrics.push(Metric { measure, subject: subject.to_owned(), swarm, kubernetes });
    };
    let never_created = ServiceRun::default();
    let services: SortedSet<&String> = swarm.services.keys().chain(kubernetes.services.keys()).collect();
    for name in services {
        let hosts = hosts_of([swarm, kubernetes], name);
        let swarm_run = swarm.services.get(name).unwrap_or(&never_created);
        let kubernetes_run = kubernetes.services.get(name).filter(|_| !gaps.withholds_service(name));
        for &measure in measures_of([swarm, kubernetes], name) {
            let swarm_value = swarm_run.measure(measure, swarm.ended, &hosts);
            let kubernetes_value =
                kubernetes_run.and_then(|run| run.measure(measure, kubernetes.ended, &hosts));
            add(measure, name, [swarm_value, kubernetes_value]);
        }
    }
    for (name, swarm_run) in &swarm.sources {
        let runs = [Some(swarm_run), kubernetes.sources.get(name).filter(|_| !gaps.withholds_source(name))];
        add(Measure::RequestsSent, name, runs.map(|run| Some(Value::Count(run?.sent))));
        add(Measure::RequestsLost, name, runs.map(|run| Some(Value::Count(run?.lost.values().sum()))));
    }
    metrics
}

/// The measures that apply to a service, which depend on whether it is a job or was updated in either system.
fn measures_of(sides: [&Side; 2], service: &str) -> &'static [Measure] {
    use Measure::{
        Completions, Created, Downtime, FewestServing, MostAtOnce, PerNode, ReplicaTimeLost, ServingAtEnd,
        Starts, TimeToHeal, TimeToUpdate,
    };
    let runs = || sides.iter().filter_map(|side| side.services.get(service));
    if runs().any(|run| run.is_job) {
        &[Completions, Created]
    } else if runs().any(|run| run.update.is_some()) {
        &[
            TimeToUpdate,
            TimeToHeal,
            FewestServing,
            Downtime,
            ReplicaTimeLost,
            MostAtOnce,
            Created,
            Starts,
            ServingAtEnd,
            PerNode,
        ]
    } else {
        &[TimeToHeal, FewestServing, Downtime, ReplicaTimeLost, Created, Starts, ServingAtEnd, PerNode]
    }
}

impl ServiceRun {
    /// The beginning and the end of the longest time in which a replica was lacking.
    pub(crate) fn longest_shortfall(&self, end: SimTime) -> Option<(SimTime, SimTime)> {
        let lacking: Vec<_> = self.lost.intervals(end).filter(|lost| lost.value > 0).collect();
        lacking
            .chunk_by(|previous, next| previous.to == next.from)
            .map(|adjacent| (adjacent[0].from, adjacent[adjacent.len() - 1].to))
            .max_by_key(|(from, to)| to.since(*from))
    }

    /// The fewest replicas that served after the service had come up, while any were wanted.
    fn fewest_serving(&self, end: SimTime) -> u64 {
        let most = self.serving.0.iter().map(|(_, serving)| *serving).max().unwrap_or(0);
        let is_starting = |serving: &Interval| serving.value < most.min(self.desired.at(serving.from));
        let later = self.serving.intervals(end).skip_while(is_starting);
        let wanted = later.filter(|serving| self.desired.at(serving.from) > 0);
        wanted.map(|serving| serving.value).min().unwrap_or(0)
    }

    /// The total time in which replicas were lacking and none served.
    fn downtime(&self, end: SimTime) -> SimDuration {
        let outages = self
            .serving
            .intervals(end)
            .filter(|serving| serving.value == 0 && self.lost.at(serving.from) > 0);
        let length = |Interval { from, to, .. }| {
            // An outage also ends when the lost replicas are no longer wanted.
            let later = &self.lost.0[self.lost.0.partition_point(|(time, _)| *time <= from)..];
            let unwanted = later.iter().take_while(|(time, _)| *time < to).find(|(_, lost)| *lost == 0);
            unwanted.map_or(to, |(time, _)| *time).since(from)
        };
        outages.fold(SimDuration::ZERO, |total, outage| total + length(outage))
    }

    /// The time for which each replica was lacking, added up.
    fn replica_time_lost(&self, end: SimTime) -> SimDuration {
        let lacking = self.lost.intervals(end).filter(|lost| lost.value > 0);
        lacking.fold(SimDuration::ZERO, |total, lost| total + lost.to.since(lost.from).times(lost.value))
    }

    /// The value of `measure` for a run up to `end`. `None` for the measures of requests, which belong to a source.
    fn measure(&self, measure: Measure, end: SimTime, hosts: &SortedSet<usize>) -> Option<Value> {
        let has_never_served = self.serving.0.is_empty() && !self.desired.0.is_empty();
        Some(match measure {
            Measure::TimeToHeal | Measure::Downtime | Measure::ReplicaTimeLost if has_never_served => {
                Value::NeverServed
            }
            Measure::TimeToHeal if self.lost.last() > 0 => Value::Unfinished,
            Measure::TimeToHeal => {
                Value::Time(self.longest_shortfall(end).map(|(from, to)| to.since(from)).unwrap_or_default())
            }
            Measure::FewestServing => Value::Count(self.fewest_serving(end)),
            Measure::Downtime => Value::Time(self.downtime(end)),
            Measure::ReplicaTimeLost => Value::Time(self.replica_time_lost(end)),
            Measure::TimeToUpdate => match self.update {
                None => Value::NoUpdate,
                Some(Update::Unfinished) => Value::Unfinished,
                Some(Update::Paused) => Value::Paused,
                Some(Update::RolledBack) => Value::RolledBack,
                Some(Update::Took(time)) => Value::Time(time),
            },
            Measure::MostAtOnce => {
                Value::Count(self.existing.0.iter().map(|(_, count)| *count).max().unwrap_or(0))
            }
            Measure::Created => Value::Count(self.created),
            Measure::Starts => Value::Count(self.starts),
            Measure::Completions => Value::Count(self.completions),
            Measure::ServingAtEnd => Value::Count(self.serving.last()),
            Measure::PerNode => Value::PerNode(
                hosts.iter().map(|host| self.containers.get(host).copied().unwrap_or(0)).collect(),
            ),
            Measure::RequestsSent | Measure::RequestsLost => return None,
        })
    }
}
