//! What chance has decided, and not a rule of either system: where a replica was, who had to pull, how far a rollout got.

use kubernetes::setup::Kind;
use reports::{on_one_line, phrases};
use sim_core::kernel::{SimTime, SortedSet};

use crate::sides::ServiceRun;
use crate::words::System;
use crate::{Comparison, Measure, Metric, Value};

impl Comparison {
    /// A caveat about the figures that differ by chance: only one system had replicas where a fault struck, only
    /// one had to pull an image, or timing decided how far a failing update got. `None` if there are no such
    /// figures.
    pub(crate) fn placement_caveat(&self) -> Option<String> {
        let differing = self
            .metrics
            .iter()
            .filter(|metric| depends_on_placement(metric.measure) && self.is_significant(metric));
        let services: SortedSet<&str> = differing.map(|metric| self.service_of(metric)).collect();
        let mut sentences = Vec::new();
        sentences.extend(self.spared_sentence(&services));
        sentences.extend(self.unequal_hits_sentence(&services));
        sentences.extend(self.lone_pulls());
        sentences.extend(self.failing_update_sentence());
        (!sentences.is_empty()).then(|| on_one_line(&sentences.join(" ")))
    }

    /// A sentence about the `services` that had replicas on the affected hosts in only one system.
    fn spared_sentence(&self, services: &SortedSet<&str>) -> Option<String> {
        let mut clauses = Vec::new();
        for system in System::BOTH {
            let hit =
                services.iter().copied().filter(|name| self.spared_system(name) == Some(system.other()));
            if let Some(names) = list_if_any(hit) {
                clauses.push(format!("only {} had replicas of {names}", system.name()));
            }
        }
        let clauses = clauses.join(", and ");
        (!clauses.is_empty())
            .then(|| format!("Placement decides, not healing: on the affected hosts, {clauses}."))
    }

    /// A sentence about the `services` that neither system was spared for, but that some fault hit in only one of them.
    fn unequal_hits_sentence(&self, services: &SortedSet<&str>) -> Option<String> {
        let mut clauses = Vec::new();
        for system in System::BOTH {
            let has_extra_hit = |name: &str| {
                let times = self.hit_times(name, system).zip(self.hit_times(name, system.other()));
                times.is_some_and(|(times, other_times)| !times.is_subset(&other_times))
            };
            let hit = services
                .iter()
                .copied()
                .filter(|name| self.spared_system(name).is_none() && has_extra_hit(name));
            if let Some(names) = list_if_any(hit) {
                clauses.push(format!("one of the faults or drains met {names} only under {}", system.name()));
            }
        }
        (!clauses.is_empty()).then(|| format!("Placement plays a part: {}.", clauses.join(", and ")))
    }

    /// A sentence about the services whose new version began to fail while Kubernetes was still rolling it out.
    fn failing_update_sentence(&self) -> Option<String> {
        let failing = self.failing_updates().filter(|name| self.kubernetes.services[*name].fails_in_update);
        let names = list_if_any(failing.map(String::as_str))?;
        Some(format!(
            "Timing decides how far Kubernetes gets with the failing version of {names}: `compare` tries many seeds."
        ))
    }

    /// A sentence for each system that does worse because only it had to pull an image.
    #[doc(hidden)]
    #[must_use]
    pub fn lone_pulls(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        for system in System::BOTH {
            let slowed = self
                .metrics
                .iter()
                .filter(|metric| self.is_significant(metric) && self.slowed_by_pull(metric) == Some(system));
            let services: SortedSet<&str> = slowed.map(|metric| self.service_of(metric)).collect();
            if let Some(names) = list_if_any(services) {
                let system = system.name();
                let sentence =
                    format!("Only {system} has moved {names} to a node that had to pull the image.");
                sentences.push(on_one_line(&sentence));
            }
        }
        sentences
    }

    /// The system that alone has pulled an image after the first deployment, if the pull can explain its worse
    /// `metric`.
    pub(crate) fn slowed_by_pull(&self, metric: &Metric) -> Option<System> {
        let service = self.service_of(metric);
        let system = only_system(System::BOTH.map(|system| {
            self.side(system)
                .services
                .get(service)
                .is_some_and(|run| run.last_pull > run.first_fully_serving())
        }))?;
        let store = &self.outcome.store;
        let pull_time = store[store.find(service)?].spec.template.program.pull?;
        let explains = match (metric.value(system), metric.value(system.other())) {
            (&Value::Time(time), &Value::Time(other_time)) => {
                let without_pull = Value::Time(time.saturating_sub(pull_time));
                time > other_time
                    && (time < other_time + pull_time || !without_pull.differs(&Value::Time(other_time)))
            }
            // While other replicas serve, a pull costs no request.
            (Value::Count(lost), Value::Count(other_lost)) if metric.measure == Measure::RequestsLost => {
                lost > other_lost && self.side(system).services[service].was_down()
            }
            _ => false,
        };
        explains.then_some(system)
    }

    /// The service of a metric, if a fault has met it in only one system, so that placement decides the metric.
    #[doc(hidden)]
    #[must_use]
    pub fn hit_in_one<'a>(&'a self, metric: &'a Metric) -> Option<&'a str> {
        Some(self.service_of(metric))
            .filter(|service| depends_on_placement(metric.measure) && self.spared_system(service).is_some())
    }

    /// The system that had no replica of `service` on the hosts that failed or were drained, while the other system
    /// had. `None` if it has lost a replica all the same, outside of updates.
    pub(crate) fn spared_system(&self, service: &str) -> Option<System> {
        let [swarm_hits, kubernetes_hits] = System::BOTH.map(|system| self.hit_times(service, system));
        let system = only_system([swarm_hits?.is_empty(), kubernetes_hits?.is_empty()])?;
        let run = &self.side(system).services[service];
        let other_run = &self.side(system.other()).services[service];
        let longest =
            |run: &ServiceRun| run.longest_shortfall(self.swarm.ended).map(|(from, to)| to.since(from));
        // A container that is killed, or fails by itself, has tested both.
        let mut losses = run.lost.0.iter().filter(|(_, lost)| *lost > 0);
        let is_unhurt =
            losses.all(|(time, _)| run.is_updating_at(*time)) && longest(run) <= longest(other_run);
        is_unhurt.then_some(system)
    }

    /// The times at which a fault or a drain hit a replica of `service` under `system`. A host on which its program
    /// fails counts as a hit at time zero. `None` if it never ran, or if its placement is no matter of chance.
    fn hit_times(&self, service: &str, system: System) -> Option<SortedSet<SimTime>> {
        // Nothing chooses the nodes of a global service, and a pod that a budget keeps on its node is not there by chance.
        let store = &self.outcome.store;
        if store.find(service).is_some_and(|id| store[id].spec.kind == Kind::DaemonSet)
            || self.kubernetes.services.get(service)?.was_protected
        {
            return None;
        }
        let run = self.side(system).services.get(service).filter(|run| run.starts > 0)?;
        let disruptions =
            self.translation.disruptions.iter().map(|(time, hosts)| (*time, system.pick(*hosts)));
        let mut times = run.hit_times(disruptions);
        let mut bad_hosts = self.translation.bad_hosts.get(service).into_iter().flatten();
        if bad_hosts.any(|host| run.containers.contains_key(host)) {
            times.insert(SimTime::ZERO);
        }
        Some(times)
    }
}

/// The system for which a condition holds, if it holds for exactly one.
fn only_system(holds: [bool; 2]) -> Option<System> {
    match holds {
        [true, false] => Some(System::Swarm),
        [false, true] => Some(System::Kubernetes),
        [true, true] | [false, false] => None,
    }
}

/// The names as a phrase such as `api and web`, or `None` if there are none.
fn list_if_any<'a>(names: impl IntoIterator<Item = &'a str>) -> Option<String> {
    let names: Vec<String> = names.into_iter().map(str::to_owned).collect();
    (!names.is_empty()).then(|| phrases::list(names))
}

/// True if a measure depends on whether a fault meets a replica.
fn depends_on_placement(measure: Measure) -> bool {
    !matches!(measure, Measure::TimeToUpdate | Measure::PerNode)
}
