//! What chance has decided, and not a rule of either system: where a replica was, who had to pull, how far a rollout got.
use std::collections::BTreeSet;

use kubernetes::setup::Kind;
use reports::{on_one_line, phrases};
use sim_core::kernel::SimTime;

use crate::sides::ServiceRun;
use crate::{Comparison, Measure, Metric, Value};

impl Comparison {
    /// A sentence about the services whose figures differ because only one system had replicas where a fault struck, or had to pull.
    pub(crate) fn luck(&self) -> Option<String> {
        let noticed =
            self.metrics.iter().filter(|metric| is_placement(metric.measure) && self.is_telling(metric));
        let services: BTreeSet<&str> = noticed.map(|metric| self.service_of(metric)).collect();
        let parts = [(1, "Swarm"), (0, "Kubernetes")].map(|(spared, system)| {
            let names: Vec<String> = services
                .iter()
                .filter(|name| self.spared(name) == Some(spared))
                .map(|name| (*name).to_owned())
                .collect();
            (!names.is_empty()).then(|| format!("only {system} had replicas of {}", phrases::list(names)))
        });
        let parts = parts.into_iter().flatten().reduce(|one, other| format!("{one}, and {other}"));
        let hits =
            parts.map(|parts| format!("Placement decides, not healing: on the affected hosts, {parts}."));
        let shares = [(0, "Swarm"), (1, "Kubernetes")].map(|(own, system)| {
            let is_met_alone = |name: &&&str| {
                self.spared(name).is_none()
                    && self.hits(name).is_some_and(|times| !times[own].is_subset(&times[1 - own]))
            };
            let names: Vec<String> =
                services.iter().filter(is_met_alone).map(|name| (*name).to_owned()).collect();
            names.first()?;
            Some(format!("one of the faults or drains met {} only under {system}", phrases::list(names)))
        });
        let shares = shares.into_iter().flatten().reduce(|one, other| format!("{one}, and {other}"));
        let shares = shares.map(|parts| format!("Placement plays a part: {parts}."));
        let racing = self.failing_updates().filter(|name| self.kubernetes.services[*name].fails_in_update);
        let racing: Vec<String> = racing.cloned().collect();
        let race = (!racing.is_empty()).then(|| {
            let names = phrases::list(racing);
            format!("Timing decides how far Kubernetes gets with the failing version of {names}: `compare` tries many seeds.")
        });
        let sentences: Vec<String> =
            hits.into_iter().chain(shares).chain(self.lone_pulls()).chain(race).collect();
        (!sentences.is_empty()).then(|| on_one_line(&sentences.join(" ")))
    }

    /// A sentence for each system that does worse because only it had to pull an image.
    #[doc(hidden)]
    #[must_use]
    pub fn lone_pulls(&self) -> Vec<String> {
        let pulls = [(0, "Swarm"), (1, "Kubernetes")].map(|(own, system)| {
            let slowed = self
                .metrics
                .iter()
                .filter(|metric| self.is_telling(metric) && self.pulls_alone(metric) == Some(own));
            let names: BTreeSet<String> = slowed.map(|metric| self.service_of(metric).to_owned()).collect();
            names.first()?;
            Some(format!(
                "Only {system} has moved {} to a node that had to pull the image.",
                phrases::list(names)
            ))
        });
        pulls.into_iter().flatten().map(|sentence| on_one_line(&sentence)).collect()
    }

    /// The system that does worse, if only that has pulled an image after the first deployment, and the pull can explain it.
    pub(crate) fn pulls_alone(&self, metric: &Metric) -> Option<usize> {
        let (service, store) = (self.service_of(metric), &self.outcome.store);
        let pulls = [&self.swarm, &self.kubernetes]
            .map(|side| side.services.get(service).is_some_and(|run| run.last_pull > run.first_complete()));
        if pulls[0] == pulls[1] {
            return None;
        }
        let (system, pull) = (usize::from(pulls[1]), store[store.find(service)?].spec.template.program.pull?);
        let values = [&metric.swarm, &metric.kubernetes];
        let explains = match (values[system], values[1 - system]) {
            (Value::Time(own), other @ Value::Time(less)) => {
                own > less && (*own < *less + pull || !Value::Time(own.saturating_sub(pull)).differs(other))
            }
            // While other replicas serve, a pull costs no request.
            (Value::Count(own), Value::Count(less)) if metric.measure == Measure::RequestsLost => {
                own > less && [&self.swarm, &self.kubernetes][system].services[service].was_down()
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
            .filter(|service| is_placement(metric.measure) && self.spared(service).is_some())
    }

    /// The system that had no replica of a service on the hosts that failed or were drained, if the other one had. It has
    /// lacked none, except in updates.
    pub(crate) fn spared(&self, service: &str) -> Option<usize> {
        let [swarm, kubernetes] = self.hits(service)?.map(|times| !times.is_empty());
        let (system, sides) = (usize::from(swarm), [&self.swarm, &self.kubernetes]);
        let [run, other] = [system, 1 - system].map(|system| &sides[system].services[service]);
        let longest = |run: &ServiceRun| run.longest_lack(self.swarm.ended).map(|(from, to)| to.since(from));
        // A container that is killed, or fails by itself, has tested both.
        let mut losses = run.lost.0.iter().filter(|(_, lost)| *lost > 0);
        let is_unhurt = losses.all(|(time, _)| run.is_updated_at(*time)) && longest(run) <= longest(other);
        (swarm != kubernetes && is_unhurt).then_some(system)
    }

    /// For each system, the times at which a fault or a drain has met a service. A host on which it fails counts from the start.
    fn hits(&self, service: &str) -> Option<[BTreeSet<SimTime>; 2]> {
        // Nothing chooses the nodes of a global service, and a pod that a budget keeps on its node is not there by chance.
        let store = &self.outcome.store;
        if store.find(service).is_some_and(|id| store[id].spec.kind == Kind::DaemonSet)
            || self.kubernetes.services.get(service)?.was_protected
        {
            return None;
        }
        let [swarm, kubernetes] = [(0, &self.swarm), (1, &self.kubernetes)].map(|(system, side)| {
            let run = side.services.get(service).filter(|run| run.starts > 0)?;
            let mut times =
                run.hits(self.translation.hits.iter().map(|(time, hosts)| (*time, hosts[system])));
            let mut bad_hosts = self.translation.bad_hosts.get(service).into_iter().flatten();
            times.extend(bad_hosts.any(|host| run.containers.contains_key(host)).then_some(SimTime::ZERO));
            Some(times)
        });
        Some([swarm?, kubernetes?])
    }
}

/// True if a measure depends on whether a fault meets a replica.
fn is_placement(measure: Measure) -> bool {
    !matches!(measure, Measure::TimeToUpdate | Measure::PerNode)
}
