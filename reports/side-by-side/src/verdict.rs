//! The result in one sentence: the largest differences, in the order in which an operator would ask about them.
use reports::{counted, on_one_line, phrases};

use crate::sides::{ServiceRun, Side};
use crate::words::System;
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
/// The measures that the verdict falls back on if none of [`MAIN`] differs.
const LESSER: [Measure; 4] = [Measure::FewestServing, Measure::Starts, Measure::Created, Measure::PerNode];
const DIFFERENCES_MAX: usize = 3;
/// Fewer requests are lost or saved by the random choice of a backend.
const REQUESTS_MIN: u64 = 5;

impl Comparison {
    /// The result in one sentence. It says nothing about what has no figures: see [`Comparison::withheld`].
    #[must_use]
    pub fn verdict(&self) -> String {
        let differences = self.differences();
        if !differences.is_empty() {
            let [swarm, kubernetes] = System::BOTH.map(|system| self.clauses(&differences, system));
            return on_one_line(&format!("Swarm {swarm}; Kubernetes {kubernetes}."));
        }
        match self.placement_caveat() {
            Some(caveat) => caveat,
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

    /// The half of the verdict that is about `system`: `heals web in 20 s and loses 7 requests`.
    fn clauses(&self, differences: &[&Metric], system: System) -> String {
        let about_services = differences.iter().filter(|metric| metric.measure != Measure::RequestsLost);
        let services: Vec<&str> = about_services.map(|metric| metric.subject.as_str()).collect();
        let is_single = services.iter().all(|name| *name == services[0]);
        let mut clauses = Vec::new();
        for (index, metric) in differences.iter().enumerate() {
            let is_repeated = is_single && system == System::Kubernetes
                || index > 0 && differences[index - 1].subject == metric.subject;
            let predicate = self.predicate(metric, system, if is_repeated { "it" } else { &metric.subject });
            // Requests to another service than those of the sentence were not lost by what it says.
            let service = self.service_of(metric);
            if metric.measure == Measure::RequestsLost && services.iter().any(|name| *name != service) {
                clauses.push(format!("{predicate} to {service} in the whole run"));
            } else {
                clauses.push(predicate);
            }
        }
        phrases::joined(&clauses, "and")
    }

    /// True if any metric has a value under Kubernetes.
    pub(crate) fn has_figures(&self) -> bool {
        self.metrics.iter().any(|metric| metric.kubernetes != Value::NotSimulated)
    }

    /// The metric of `measure` that differs most, apart from those that chance explains or that repeat one of `chosen`.
    fn largest_difference(&self, measure: Measure, chosen: &[&Metric]) -> Option<&Metric> {
        let all =
            self.metrics.iter().filter(|metric| metric.measure == measure && self.is_significant(metric));
        // A service that ends with too few replicas has not healed, and a single replica is down until it has.
        let is_new = |metric: &&Metric| {
            !matches!(metric.measure, Measure::TimeToHeal | Measure::Downtime)
                || !chosen.iter().any(|earlier| {
                    earlier.measure == Measure::ServingAtEnd && earlier.subject == metric.subject
                })
        };
        let is_fair = |metric: &&Metric| {
            // A pull may explain only a part of the lost requests.
            self.hit_in_one(metric).is_none()
                && (metric.measure == Measure::RequestsLost || self.slowed_by_pull(metric).is_none())
        };
        all.filter(is_new).filter(is_fair).rev().max_by_key(|metric| distance(metric))
    }

    /// The metrics that the verdict is about.
    pub(crate) fn differences(&self) -> Vec<&Metric> {
        let mut chosen: Vec<&Metric> = Vec::new();
        for measure in MAIN {
            chosen.extend(self.largest_difference(measure, &chosen));
        }
        let has_verdict = !chosen.is_empty() || self.placement_caveat().is_some();
        if !has_verdict || chosen.last().is_some_and(|metric| self.keeps_failing(&metric.subject)) {
            chosen.extend(LESSER.into_iter().find_map(|measure| self.largest_difference(measure, &[])));
        }
        chosen.truncate(DIFFERENCES_MAX);
        chosen
    }

    /// True if a metric differs, and not merely by chance or because another one does.
    pub(crate) fn is_significant(&self, metric: &Metric) -> bool {
        let Metric { measure, subject, swarm, kubernetes } = metric;
        let lacking = |side: &Side| {
            side.services.get(subject).map_or(0, |run| run.desired.last().saturating_sub(run.serving.last()))
        };
        let keeps_failing = self.keeps_failing(subject);
        let is_job = self.metric(Measure::Completions, subject).is_some();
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
                    let time_to_heal = self.metric(Measure::TimeToHeal, subject);
                    !keeps_failing
                        && swarm.differs(kubernetes)
                        && !time_to_heal.is_some_and(|healing| healing.has_values_of(metric))
                }
                Measure::TimeToUpdate | Measure::Completions => swarm.differs(kubernetes),
                Measure::ReplicaTimeLost | Measure::MostAtOnce | Measure::RequestsSent => false,
            }
    }

    /// The services that Kubernetes has updated to a version which keeps failing.
    pub(crate) fn failing_updates(&self) -> impl Iterator<Item = &String> {
        let failing =
            self.kubernetes.services.iter().filter(|(_, run)| run.keeps_failing && run.update.is_some());
        failing.map(|(name, _)| name).filter(|name| !self.translation.gaps.withholds_service(name))
    }

    /// True if `service` ends in a crash loop under Kubernetes.
    pub(crate) fn keeps_failing(&self, service: &str) -> bool {
        self.kubernetes.services.get(service).is_some_and(|run| run.keeps_failing)
    }

    /// The service that a metric is about. For a source of requests, that is the service which they are sent to.
    pub(crate) fn service_of<'a>(&'a self, metric: &'a Metric) -> &'a str {
        let source =
            self.swarm.sources.get(&metric.subject).filter(|_| metric.measure >= Measure::RequestsSent);
        source.map_or(&metric.subject, |source| &source.service)
    }

    /// True if the longest lack of a replica, under either system, comes from an update. Nothing has to heal then.
    pub(crate) fn is_shortfall_from_update(&self, service: &str) -> bool {
        [&self.swarm, &self.kubernetes].iter().any(|side| {
            let run = side.services.get(service);
            run.is_some_and(|run| {
                run.longest_shortfall(side.ended).is_some_and(|(from, _)| run.is_updating_at(from))
            })
        })
    }

    /// What `system` does according to a metric, such as `heals web in 20 s`. `name` is the name of the service, or
    /// `it`.
    fn predicate(&self, metric: &Metric, system: System, name: &str) -> String {
        let side = self.side(system);
        let value = metric.value(system);
        let run = side.services.get(&metric.subject);
        let (desired, updates) = run.map_or((0, 0), |run| (run.desired.last(), run.updates.len()));
        let is_scaled_down = |run: &ServiceRun| {
            run.longest_shortfall(side.ended).is_some_and(|(from, to)| {
                run.desired.at(to) < run.desired.at(from) && run.serving.at(to) <= run.serving.at(from)
            })
        };
        let of = if name == "it" { String::new() } else { format!(" of {name}") };
        let unit = system.pick(["task", "pod"]);
        match (metric.measure, value) {
            (_, Value::NeverServed) => format!("never gets {name} to serve"),
            (Measure::TimeToHeal, Value::Time(time)) if time.is_zero() => {
                format!("loses no replica{of}")
            }
            (Measure::TimeToHeal, Value::Time(_)) if run.is_some_and(is_scaled_down) => {
                format!("lacks a replica{of} for {value}, until fewer are wanted")
            }
            (Measure::TimeToHeal, Value::Time(_)) if self.is_shortfall_from_update(&metric.subject) => {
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
        (Value::Time(swarm), Value::Time(kubernetes)) => swarm.as_nanos().abs_diff(kubernetes.as_nanos()),
        (Value::Count(swarm), Value::Count(kubernetes)) => swarm.abs_diff(*kubernetes),
        _ => u64::MAX,
    }
}
