//! The result in one sentence: the largest differences, in the order in which an operator would ask about them.
use reports::{counted, on_one_line, phrases};

use crate::sides::{ServiceRun, Side};
use crate::{Comparison, Measure, Metric, Value};

/// What users of a service notice.
const MAIN: [Measure; 6] = [
    Measure::ServingAtEnd,
    Measure::TimeToUpdate,
    Measure::TimeToHeal,
    Measure::Downtime,
    Measure::Completions,
    Measure::RequestsLost,
];
/// What is said if none of those differs.
const LESSER: [Measure; 4] = [Measure::FewestServing, Measure::Starts, Measure::Created, Measure::PerNode];
const DIFFERENCES_MAX: usize = 3;
/// Fewer requests are lost or saved by the random choice of a backend.
const REQUESTS_MIN: u64 = 5;

impl Comparison {
    /// The result in one sentence. It says nothing about what has no figures: see [`Comparison::withheld`].
    #[must_use]
    pub fn verdict(&self) -> String {
        let differences = self.differences();
        let services =
            || differences.iter().filter(|own| own.measure != Measure::RequestsLost).map(|own| &own.subject);
        let is_single = services().all(|name| Some(name) == services().next());
        let [swarm, kubernetes] = [0, 1].map(|system| {
            let clause = |(place, metric): (usize, &&Metric)| {
                let is_repeated =
                    is_single && system == 1 || place > 0 && differences[place - 1].subject == metric.subject;
                let predicate =
                    self.predicate(metric, system, if is_repeated { "it" } else { &metric.subject });
                // Requests to another service than those of the sentence were not lost by what it says.
                let service = self.service_of(metric);
                match metric.measure == Measure::RequestsLost && services().any(|name| name != service) {
                    true => format!("{predicate} to {service} in the whole run"),
                    false => predicate,
                }
            };
            phrases::joined(&differences.iter().enumerate().map(clause).collect::<Vec<_>>(), "and")
        });
        match self.luck() {
            _ if !differences.is_empty() => on_one_line(&format!("Swarm {swarm}; Kubernetes {kubernetes}.")),
            Some(luck) => luck,
            None if self.metrics.is_empty() => "There is no service to compare.".to_owned(),
            None if !self.has_figures() => {
                "Not comparable: no service has figures under Kubernetes.".to_owned()
            }
            None if self.withheld().is_empty() => {
                "None of the main figures differs much between Swarm and Kubernetes.".to_owned()
            }
            None => "Of what can be compared, none of the main figures differs much.".to_owned(),
        }
    }

    pub(crate) fn has_figures(&self) -> bool {
        self.metrics.iter().any(|metric| metric.kubernetes != Value::NotSimulated)
    }

    /// The metrics that the verdict is about.
    pub(crate) fn differences(&self) -> Vec<&Metric> {
        let largest = |measure: &Measure, chosen: &[&Metric]| {
            let all =
                self.metrics.iter().filter(|metric| metric.measure == *measure && self.is_telling(metric));
            // A service that ends with too few replicas has not healed, and a single replica is down until it has.
            let is_new = |metric: &&Metric| {
                !matches!(metric.measure, Measure::TimeToHeal | Measure::Downtime)
                    || !chosen
                        .iter()
                        .any(|own| own.measure == Measure::ServingAtEnd && own.subject == metric.subject)
            };
            let is_fair = |metric: &&Metric| {
                // A pull may explain only a part of the lost requests.
                self.hit_in_one(metric).is_none()
                    && (metric.measure == Measure::RequestsLost || self.pulls_alone(metric).is_none())
            };
            all.filter(is_new).filter(is_fair).rev().max_by_key(|metric| distance(metric))
        };
        let mut chosen: Vec<&Metric> = Vec::new();
        for measure in &MAIN {
            chosen.extend(largest(measure, &chosen));
        }
        let has_said = !chosen.is_empty() || self.luck().is_some();
        if !has_said || chosen.last().is_some_and(|metric| self.keeps_failing(&metric.subject)) {
            chosen.extend(LESSER.iter().find_map(|measure| largest(measure, &[])));
        }
        chosen.truncate(DIFFERENCES_MAX);
        chosen
    }

    /// True if a metric differs, and not merely by chance or because another one does.
    pub(crate) fn is_telling(&self, metric: &Metric) -> bool {
        let Metric { measure, subject, swarm, kubernetes } = metric;
        let lacking = |side: &Side| {
            side.services.get(subject).map_or(0, |run| run.desired.last().saturating_sub(run.serving.last()))
        };
        let (keeps_failing, is_job) =
            (self.keeps_failing(subject), self.metric(Measure::Completions, subject).is_some());
        *kubernetes != Value::NotSimulated
            && match measure {
                Measure::ServingAtEnd => {
                    !keeps_failing && lacking(&self.swarm) != lacking(&self.kubernetes) && swarm != kubernetes
                }
                Measure::TimeToHeal => !keeps_failing && swarm.differs(kubernetes),
                Measure::RequestsLost => swarm.differs(kubernetes) && distance(metric) >= REQUESTS_MIN,
                Measure::Starts => keeps_failing && swarm.differs(kubernetes),
                // For other services it follows from where their replicas happened to be.
                Measure::Created => is_job && swarm.differs(kubernetes),
                Measure::PerNode => !keeps_failing && swarm.differs(kubernetes),
                // It also falls when a service is scaled.
                Measure::FewestServing => {
                    let most_lost = |side: &Side| {
                        side.services
                            .get(subject)
                            .and_then(|run| run.lost.0.iter().map(|(_, lost)| *lost).max())
                    };
                    most_lost(&self.swarm) != most_lost(&self.kubernetes) && swarm.differs(kubernetes)
                }
                Measure::Downtime => {
                    let is_healing = |own: &Metric| (&own.swarm, &own.kubernetes) == (swarm, kubernetes);
                    !keeps_failing
                        && swarm.differs(kubernetes)
                        && !self.metric(Measure::TimeToHeal, subject).is_some_and(is_healing)
                }
                Measure::TimeToUpdate | Measure::Completions => swarm.differs(kubernetes),
                Measure::ReplicaTimeLost | Measure::MostAtOnce | Measure::RequestsSent => false,
            }
    }

    /// The services that Kubernetes has updated to a version which keeps failing.
    pub(crate) fn failing_updates(&self) -> impl Iterator<Item = &String> {
        let failing =
            self.kubernetes.services.iter().filter(|(_, run)| run.keeps_failing && run.update.is_some());
        failing.map(|(name, _)| name).filter(|name| !self.translation.gaps.has_service(name))
    }

    pub(crate) fn keeps_failing(&self, service: &str) -> bool {
        self.kubernetes.services.get(service).is_some_and(|run| run.keeps_failing)
    }

    pub(crate) fn service_of<'a>(&'a self, metric: &'a Metric) -> &'a str {
        let source =
            self.swarm.sources.get(&metric.subject).filter(|_| metric.measure >= Measure::RequestsSent);
        source.map_or(&metric.subject, |source| &source.service)
    }

    /// True if the longest lack of a replica, under either system, comes from an update. Nothing has to heal then.
    pub(crate) fn lacks_in_update(&self, service: &str) -> bool {
        [&self.swarm, &self.kubernetes].iter().any(|side| {
            let run = side.services.get(service);
            run.is_some_and(|run| {
                run.longest_lack(side.ended).is_some_and(|(from, _)| run.is_updated_at(from))
            })
        })
    }

    /// What the first or the second system does, in the words of a metric.
    fn predicate(&self, metric: &Metric, system: usize, name: &str) -> String {
        let (side, value) = [(&self.swarm, &metric.swarm), (&self.kubernetes, &metric.kubernetes)][system];
        let run = side.services.get(&metric.subject);
        let (desired, updates) = run.map_or((0, 0), |run| (run.desired.last(), run.updates.len()));
        let is_scaled_down = |run: &ServiceRun| {
            run.longest_lack(side.ended).is_some_and(|(from, to)| {
                run.desired.at(to) < run.desired.at(from) && run.serving.at(to) <= run.serving.at(from)
            })
        };
        let of = if name == "it" { String::new() } else { format!(" of {name}") };
        let unit = ["task", "pod"][system];
        match (metric.measure, value) {
            (_, Value::NeverServed) => format!("never gets {name} to serve"),
            (Measure::TimeToHeal, Value::Time(time)) if time.is_zero() => {
                format!("loses no replica{of}")
            }
            (Measure::TimeToHeal, Value::Time(_)) if run.is_some_and(is_scaled_down) => {
                format!("lacks a replica{of} for {value}, until fewer are wanted")
            }
            (Measure::TimeToHeal, Value::Time(_)) if self.lacks_in_update(&metric.subject) => {
                format!("lacks a replica{of} for {value}")
            }
            (Measure::TimeToHeal, Value::Time(_)) => format!("heals {name} in {value}"),
            (Measure::TimeToHeal, _) => format!("has not healed {name} by the end"),
            (Measure::TimeToUpdate, Value::Time(_)) if self.keeps_failing(&metric.subject) => {
                format!("rolls out a failing version{of} in {value}")
            }
            (Measure::TimeToUpdate, Value::Time(_)) if updates > 1 => {
                format!("takes {value} for the last update of {}", metric.subject)
            }
            (Measure::TimeToUpdate, Value::Time(_)) => format!("updates {name} in {value}"),
            (Measure::TimeToUpdate, Value::Paused) => format!("pauses the update of {}", metric.subject),
            (Measure::TimeToUpdate, Value::RolledBack) => format!("rolls {name} back"),
            (Measure::TimeToUpdate, Value::NoUpdate) => format!("replaces no {unit}{of}"),
            (Measure::TimeToUpdate, _) => format!("does not finish the update of {}", metric.subject),
            (Measure::Downtime, _) => format!("has {name} down for {value}"),
            (Measure::ServingAtEnd, _) => {
                format!("ends with {value} of {}{of}", counted(desired, "replica"))
            }
            (Measure::FewestServing, Value::Count(0)) => {
                format!("has a moment without any replica{of}")
            }
            (Measure::FewestServing, Value::Count(count)) => {
                format!("keeps at least {}{of}", counted(*count, "replica"))
            }
            (Measure::RequestsLost, Value::Count(count)) if self.swarm.sources.len() > 1 => {
                format!("loses {} from {}", counted(*count, "request"), metric.subject)
            }
            (Measure::RequestsLost, Value::Count(count)) => format!("loses {}", counted(*count, "request")),
            (Measure::Completions, Value::Count(count))
                if [&metric.swarm, &metric.kubernetes]
                    .iter()
                    .any(|other| matches!(other, Value::Count(more) if more > count)) =>
            {
                format!("has completed {}{of} by the end", counted(*count, unit))
            }
            (Measure::Completions, Value::Count(count)) => {
                format!("completes {}{of}", counted(*count, unit))
            }
            (Measure::Starts, Value::Count(count)) => {
                format!("starts {}{of}", counted(*count, "container"))
            }
            (Measure::Created, Value::Count(count)) => {
                format!("creates {} for {name}", counted(*count, unit))
            }
            _ => format!("spreads {name} over the nodes as {value}"),
        }
    }
}

/// How far the two values are apart, in their own unit. If one is not a number, that is the maximum.
fn distance(metric: &Metric) -> u64 {
    match (&metric.swarm, &metric.kubernetes) {
        (Value::Time(one), Value::Time(other)) => one.as_nanos().abs_diff(other.as_nanos()),
        (Value::Count(one), Value::Count(other)) => one.abs_diff(*other),
        _ => u64::MAX,
    }
}
