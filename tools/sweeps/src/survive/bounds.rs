//! The fewest further losses after which a service could stop serving, going by where its replicas run. Orders that cannot beat the
//! worst one so far need not be simulated.
use std::cmp::Reverse;

use scenarios::cluster::Cluster;
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::model::setup::{MemoryUse, Needs};
use trials::{is_under_way, profiles, serving_replicas};

use super::Experiment;
use crate::end_state::hosts_by_service;
use crate::serving::{Lack, Role};

/// One way in which a service can stop serving: by the loss of so many of some replicas.
pub(super) struct Threat<'a> {
    pub(super) lack: Lack,
    /// The number of these replicas in each failure domain.
    replicas: SortedMap<&'a str, u64>,
    /// Zero if any loss could be fatal.
    fatal: u64,
}

/// The failure domain of each serving replica, for the services that keep a replica as long as its host runs.
pub(super) struct Placement<'a> {
    experiment: &'a Experiment,
    domains: SortedMap<String, Vec<&'a str>>,
}

/// The services whose replicas serve as long as their hosts run: their programs do not end, fall ill, or need others.
pub(super) fn steady_services(cluster: &Cluster) -> SortedSet<String> {
    let setup = cluster.simulation().view().setup();
    let services = || cluster.store().into_iter().flat_map(|store| store.services());
    let uses_memory = |image: &str| setup.memory_of(image) != MemoryUse::default();
    if cluster.simulation().next_stimulus_time().is_some()
        || services().any(|service| uses_memory(&service.spec.task.container.image))
    {
        return SortedSet::new();
    }
    let mut steady = SortedSet::new();
    for service in services() {
        let image = &service.spec.task.container.image;
        let ends = profiles(setup, image)
            .any(|profile| profile.exit.is_some() || profile.health.unhealthy_after.is_some());
        let has_needs = *setup.needs_of(image) != Needs::default();
        if !ends && !has_needs && !is_under_way(service, cluster) {
            steady.insert(service.name().to_owned());
        }
    }
    steady
}

impl<'a> Placement<'a> {
    /// Reads where the replicas of the `steady` services are.
    pub(super) fn of(experiment: &'a Experiment, cluster: &Cluster, steady: &SortedSet<String>) -> Self {
        let mut hosts = hosts_by_service(cluster);
        let mut domains = SortedMap::new();
        for (id, count) in serving_replicas(cluster) {
            let Some(service) = cluster.objects().service(id) else { continue };
            let hosts = hosts.remove(&id).unwrap_or_default();
            if steady.contains(&service.name) && hosts.len() as u64 == count {
                let domain_of = |host: &&str| experiment.domain_of_host.get(*host).map(String::as_str);
                domains.insert(service.name.clone(), hosts.iter().filter_map(domain_of).collect());
            }
        }
        Placement { experiment, domains }
    }

    /// All ways in which a service can stop serving. A service in `may_leave_data` can start without its data after any loss.
    pub(super) fn threats(&self, service: &str, may_leave_data: &SortedSet<&str>) -> Vec<Threat<'a>> {
        let serving = &self.experiment.serving;
        let mut threats = vec![self.threat(Lack::Replicas, &[service], serving.least(service))];
        threats.extend(may_leave_data.contains(service).then(|| Threat::of_any_loss(Lack::Data)));
        for (index, required) in serving.requirements(service).iter().enumerate() {
            let lack = Lack::Requirement(index);
            if required.role != Role::Data {
                threats.push(self.threat(lack, &required.services, 1));
            } else if may_leave_data.contains(required.services[0].as_str()) {
                threats.push(Threat::of_any_loss(lack));
            }
        }
        threats
    }

    /// That some services together have fewer than `least` replicas.
    fn threat(&self, lack: Lack, services: &[impl AsRef<str>], least: u64) -> Threat<'a> {
        let mut replicas = SortedMap::new();
        for domain in services.iter().filter_map(|name| self.domains.get(name.as_ref())).flatten() {
            *replicas.entry(*domain).or_default() += 1;
        }
        let fatal = (replicas.values().sum::<u64>() + 1).saturating_sub(least);
        Threat { lack, replicas, fatal }
    }
}

impl Threat<'_> {
    pub(super) fn of_any_loss(lack: Lack) -> Self {
        Threat { lack, replicas: SortedMap::new(), fatal: 0 }
    }

    /// The fewest losses that could be fatal, if they begin with the `next` ones and go on as badly as possible.
    pub(super) fn fewest_losses(&self, next: &[String]) -> usize {
        let mut lost = 0;
        for (domain, count) in next.iter().zip(1..) {
            lost += self.replicas.get(domain.as_str()).copied().unwrap_or(0);
            if lost >= self.fatal {
                return count;
            }
        }
        let others = self.replicas.iter().filter(|(domain, _)| next.iter().all(|known| known != *domain));
        let mut others: Vec<u64> = others.map(|(_, replicas)| *replicas).collect();
        others.sort_indirect_by_key(|replicas| Reverse(*replicas));
        let mut count = next.len();
        for replicas in others {
            if lost < self.fatal {
                (lost, count) = (lost + replicas, count + 1);
            }
        }
        count.max(1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_order_is_fatal_no_sooner_than_it_has_taken_enough_replicas() {
        let threat = Threat {
            lack: Lack::Replicas,
            replicas: [("a", 1), ("b", 2), ("c", 1)].into_iter().collect(),
            fatal: 3,
        };
        let fewest =
            |next: &[&str]| threat.fewest_losses(&Vec::from_iter(next.iter().map(|name| (*name).to_owned())));
        assert_eq!(fewest(&[]), 2);
        assert_eq!(fewest(&["x"]), 3);
        assert_eq!(fewest(&["a"]), 2);
        assert_eq!(fewest(&["a", "c", "x", "b", "y"]), 4);
        assert_eq!(Threat::of_any_loss(Lack::Data).fewest_losses(&[]), 1);
    }
}
