//! The same metrics for both systems, computed by the same code.
use std::collections::BTreeSet;
use std::fmt;

use sim_core::kernel::{SimDuration, SimTime};

use crate::sides::{ServiceRun, Side, Update};
use crate::translation::Gaps;
use crate::words::span;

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
    /// Those that failed.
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
    /// The same value, with the numbers of [`Value::PerNode`] in ascending order.
    #[must_use]
    pub fn regardless_of_order(&self) -> Value {
        let mut value = self.clone();
        if let Value::PerNode(counts) = &mut value {
            counts.sort_unstable();
        }
        value
    }

    /// True if another value differs by more than timers and random choices of a backend can explain.
    pub(crate) fn differs(&self, other: &Value) -> bool {
        match (self, other) {
            (Value::Time(one), Value::Time(other)) => {
                let difference = one.max(other).saturating_sub(*one.min(other));
                difference >= NOTICEABLE && difference.times(10) > *one.max(other)
            }
            (Value::Count(one), Value::Count(other)) => {
                one.abs_diff(*other) * 5 > *one.max(other) || *one.min(other) < 20 && one != other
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
                let (lowest, highest) =
                    (counts.iter().min().unwrap_or(&0), counts.iter().max().unwrap_or(&0));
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

/// The hosts that have run a container of a service in either system.
pub(crate) fn hosts_of(sides: [&Side; 2], name: &str) -> BTreeSet<usize> {
    sides
        .iter()
        .filter_map(|side| side.services.get(name))
        .flat_map(|run| run.containers.keys().copied())
        .collect()
}

pub(crate) fn of(swarm: &Side, kubernetes: &Side, gaps: &Gaps) -> Vec<Metric> {
    use Measure::{
        Completions, Created, Downtime, FewestServing, MostAtOnce, PerNode, ReplicaTimeLost, RequestsLost,
        RequestsSent, ServingAtEnd, Starts, TimeToHeal, TimeToUpdate,
    };
    let (sides, empty, mut metrics) = ([swarm, kubernetes], ServiceRun::default(), Vec::new());
    let mut add = |measure, name: &String, value: &dyn Fn(&Side) -> Option<Value>| {
        let is_withheld =
            if measure >= RequestsSent { gaps.has_source(name) } else { gaps.has_service(name) };
        let values = [value(swarm), value(kubernetes).filter(|_| !is_withheld)];
        let [swarm, kubernetes] = values.map(|value| value.unwrap_or(Value::NotSimulated));
        metrics.push(Metric { measure, subject: name.clone(), swarm, kubernetes });
    };
    for name in sides.iter().flat_map(|side| side.services.keys()).collect::<BTreeSet<_>>() {
        let (runs, hosts) =
            (|| sides.iter().filter_map(|side| side.services.get(name)), hosts_of(sides, name));
        let measures: &[Measure] = if runs().any(|run| run.is_job) {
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
        };
        for measure in measures.iter().copied() {
            add(measure, name, &|side| {
                // Swarm may not have got as far as creating it.
                let run = side.services.get(name).or(std::ptr::eq(side, swarm).then_some(&empty))?;
                run.measure(measure, side.ended, &hosts)
            });
        }
    }
    for name in swarm.sources.keys() {
        add(RequestsSent, name, &|side| Some(Value::Count(side.sources.get(name)?.sent)));
        add(RequestsLost, name, &|side| Some(Value::Count(side.sources.get(name)?.lost.values().sum())));
    }
    metrics
}

impl ServiceRun {
    /// The beginning and the end of the longest time in which a replica was lacking.
    pub(crate) fn longest_lack(&self, end: SimTime) -> Option<(SimTime, SimTime)> {
        let steps: Vec<_> = self.lost.steps(end).filter(|(.., lost)| *lost > 0).collect();
        let stretches =
            steps.chunk_by(|one, next| one.1 == next.0).map(|steps| (steps[0].0, steps[steps.len() - 1].1));
        stretches.max_by_key(|(from, to)| to.since(*from))
    }

    fn measure(&self, measure: Measure, end: SimTime, hosts: &BTreeSet<usize>) -> Option<Value> {
        let lacking = || self.lost.steps(end).filter(|(.., lost)| *lost > 0);
        let sum = |spans: &mut dyn Iterator<Item = SimDuration>| {
            Value::Time(spans.fold(SimDuration::ZERO, |sum, span| sum + span))
        };
        let has_never_served = self.serving.0.is_empty() && !self.desired.0.is_empty();
        Some(match measure {
            Measure::TimeToHeal | Measure::Downtime | Measure::ReplicaTimeLost if has_never_served => {
                Value::NeverServed
            }
            Measure::TimeToHeal if self.lost.last() > 0 => Value::Unfinished,
            Measure::TimeToHeal => {
                Value::Time(self.longest_lack(end).map(|(from, to)| to.since(from)).unwrap_or_default())
            }
            Measure::FewestServing => {
                let most = self.serving.0.iter().map(|(_, serving)| *serving).max().unwrap_or(0);
                let is_starting = |(from, _, serving): &(SimTime, SimTime, u64)| {
                    *serving < most.min(self.desired.at(*from))
                };
                let later = self.serving.steps(end).skip_while(is_starting);
                let wanted = later.filter(|(from, ..)| self.desired.at(*from) > 0);
                Value::Count(wanted.map(|(.., serving)| serving).min().unwrap_or(0))
            }
            Measure::Downtime => {
                let without_any = self
                    .serving
                    .steps(end)
                    .filter(|(from, _, serving)| *serving == 0 && self.lost.at(*from) > 0);
                sum(&mut without_any.map(|(from, to, _)| {
                    let later = &self.lost.0[self.lost.0.partition_point(|(time, _)| *time <= from)..];
                    let unwanted =
                        later.iter().take_while(|(time, _)| *time < to).find(|(_, lost)| *lost == 0);
                    unwanted.map_or(to, |(time, _)| *time).since(from)
                }))
            }
            Measure::ReplicaTimeLost => {
                sum(&mut lacking().map(|(from, to, lost)| to.since(from).times(lost)))
            }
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
