//! Loses hosts or zones one after the other, in many orders. Orders that begin alike share that part of their run, and an order ends
//! once it is longer than all the losses that it could replace.
use std::cell::LazyCell;
use std::cmp::Reverse;

use scenarios::cluster::Cluster;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::{Storage, constraint};
use trials::internal::{Trial, is_under_way, remaining_obstacles};

use super::orders::{nth_permutation, shuffle, splitmix64};
use super::{Experiment, FatalLoss, FatalLosses, InTurn, Orders, RECOVERY_TIME};
use crate::end_state::running_on;
use crate::serving::Lack;

/// What decides on each next loss.
enum Order<'a> {
    Fixed(Vec<String>),
    /// The loss that is most dangerous for a service.
    Adversarial(&'a str, Target),
}

/// What an adversarial order takes first.
#[derive(Clone, Copy, Debug)]
enum Target {
    /// Managers until the quorum is lost, so that nothing is replaced any more.
    Managers,
    /// The hosts with tasks of a service, until no suitable node is left.
    Tasks,
}

/// A cluster after some losses.
#[derive(Clone)]
struct Branch<'a> {
    trial: Trial,
    lost: Vec<String>,
    /// The services that have outlasted all of them.
    serving: Vec<&'a str>,
}

struct Search<'a> {
    experiment: &'a Experiment,
    /// The services of which a replica could ever start without its data.
    may_leave_data: SortedSet<&'a str>,
    shortest: InTurn,
}

/// For each service, the shortest beginning of any of the orders after which it no longer serves, or is without its data. The services in
/// `at_once` get adversarial orders.
pub(super) fn shortest_losses(experiment: &Experiment, orders: Orders, at_once: &FatalLosses) -> InTurn {
    let names: Vec<&String> = experiment.domains.keys().collect();
    let orders: Vec<Order<'_>> = match orders {
        Orders::Exhaustive => (0..(1..=names.len() as u64).product())
            .map(|number| Order::Fixed(nth_permutation(names.clone(), number)))
            .collect(),
        Orders::Sampled(count) => {
            let adversarial = at_once.keys().flat_map(|service| {
                [Target::Managers, Target::Tasks].map(|target| Order::Adversarial(service, target))
            });
            let random = (0..count as u64)
                .map(|number| Order::Fixed(shuffle(names.clone(), splitmix64(experiment.seed, number))));
            adversarial.chain(random).collect()
        }
    };
    let cluster = &experiment.cluster;
    let health = experiment.serving.health(cluster);
    let serving: Vec<&str> =
        cluster.services().filter(|service| health(service) != Err(Lack::Replicas)).collect();
    let may_leave_data = serving.iter().copied().filter(|service| may_leave_data(cluster, service)).collect();
    let mut search = Search { experiment, may_leave_data, shortest: InTurn::default() };
    let start = Branch { trial: Trial::new(experiment.base.fork()), lost: Vec::new(), serving };
    search.run(start, orders.iter().collect());
    search.shortest
}

/// False if a service has no data, or if each of its tasks finds the same volume on the same node.
fn may_leave_data(cluster: &Cluster, service: &str) -> bool {
    let storages = || cluster.volumes().replicas_of(service).map(|replica| replica.copy.storage);
    if storages().next().is_none() {
        return false;
    }
    let Some(store) = cluster.store() else { return true };
    let Some(stored) = store.services().find(|stored| stored.name() == service) else { return true };
    let (view, task) = (cluster.simulation().view(), &stored.spec.task);
    let constraints = task.constraints();
    let is_pinned =
        store.nodes().filter(|node| constraint::node_matches(&constraints, node, view.seed())).count() <= 1;
    let has_place_per_task = task.container.mounts.iter().any(|mount| mount.source.contains("{{"))
        || view.setup().extensions().data_of(&task.container.image).is_some_and(|data| data.per_hostname);
    let is_mounted = storages().all(|storage| matches!(storage, Storage::NamedVolume | Storage::HostPath));
    !is_pinned || has_place_per_task || !is_mounted
}

impl<'a> Search<'a> {
    /// Follows the orders depth first, in their sequence. The short adversarial ones thus limit the random ones.
    fn run(&mut self, start: Branch<'a>, orders: Vec<&Order<'_>>) {
        let mut pending = vec![(self.next_losses(&start, orders).into_iter(), start)];
        while let Some((next_losses, branch)) = pending.last_mut() {
            let Some((domain, orders)) = next_losses.next().filter(|_| self.can_improve(branch)) else {
                pending.pop();
                continue;
            };
            let mut longer = branch.clone();
            if next_losses.len() == 0 {
                pending.pop();
            }
            self.lose(&mut longer, domain);
            if self.can_improve(&longer) {
                pending.push((self.next_losses(&longer, orders).into_iter(), longer));
            }
        }
    }

    /// Each next loss of some orders, with the orders that have it.
    fn next_losses<'o, 's>(
        &self,
        branch: &Branch<'_>,
        orders: Vec<&'o Order<'s>>,
    ) -> Vec<(String, Vec<&'o Order<'s>>)> {
        let mut places = SortedMap::new();
        let mut groups: Vec<(String, Vec<&Order<'_>>)> = Vec::new();
        for order in orders {
            let next = match order {
                Order::Fixed(domains) => domains.get(branch.lost.len()).cloned(),
                Order::Adversarial(service, target) => {
                    self.experiment.most_dangerous(branch.trial.cluster(), service, &branch.lost, *target)
                }
            };
            let Some(next) = next else { continue };
            let place = *places.entry(next.clone()).or_insert(groups.len());
            if place == groups.len() {
                groups.push((next, Vec::new()));
            }
            groups[place].1.push(order);
        }
        groups
    }

    /// True if one more loss could be as short as the shortest known for some service. Equal lengths are still compared.
    fn can_improve(&self, branch: &Branch<'_>) -> bool {
        let is_open = |known: &FatalLosses, service: &str| {
            known.get(service).is_none_or(|loss| branch.lost.len() < loss.domains.len())
        };
        branch.serving.iter().any(|service| {
            is_open(&self.shortest.fatal, service)
                || self.may_leave_data.contains(service) && is_open(&self.shortest.without_data, service)
        })
    }

    /// Loses a failure domain, lets the cluster recover, and notes the services that no longer serve or are without their data.
    fn lose(&mut self, branch: &mut Branch<'a>, domain: String) {
        let Experiment { serving, seed, domains, .. } = self.experiment;
        let Branch { trial, lost, serving: services } = branch;
        trial.crash(domains[&domain].clone());
        lost.push(domain);
        trial.run_for(RECOVERY_TIME);
        if self.experiment.is_recovering(trial.cluster()) {
            // Each service has a verdict of its own.
            let _ = trial.wait();
        }
        let cluster = trial.cluster();
        let health = serving.health(cluster);
        let remaining = LazyCell::new(|| remaining_obstacles(&cluster.recording()));
        let keep_if_shorter = |shortest: &mut FatalLosses, service: &str, lack: Lack| {
            let is_shorter = |known: &FatalLoss| {
                (lost.len(), Reverse(lack), &*lost)
                    < (known.domains.len(), Reverse(known.lack), &known.domains)
            };
            if shortest.get(service).is_none_or(is_shorter) {
                let obstacle =
                    serving.owner(service, lack).and_then(|owner| Some(remaining.get(owner)?.obstacle));
                let missing = serving.missing(service, lack).cloned();
                shortest.insert(
                    service.to_owned(),
                    FatalLoss { domains: lost.clone(), seed: *seed, lack, missing, obstacle },
                );
            }
        };
        services.retain(|service| {
            let lack = health(service).err();
            if lack != Some(Lack::Replicas) && serving.has_left_any_data(cluster, service) {
                keep_if_shorter(&mut self.shortest.without_data, service, Lack::Data);
            }
            lack.inspect(|lack| keep_if_shorter(&mut self.shortest.fatal, service, *lack)).is_none()
        });
    }
}

impl Experiment {
    /// The next loss of an adversarial order for a service.
    fn most_dangerous(
        &self,
        cluster: &Cluster,
        service: &str,
        lost: &[String],
        target: Target,
    ) -> Option<String> {
        let managers = cluster.managers();
        let running = running_on(cluster, service);
        let has_leader = cluster.leader().is_some();
        let danger = |members: &[String]| {
            let manages = has_leader && members.iter().any(|host| managers.contains(&host.as_str()));
            let has_task = members.iter().any(|host| running.contains(host));
            match target {
                Target::Managers => (manages, has_task),
                Target::Tasks => (has_task, manages),
            }
        };
        let left = self.domains.iter().filter(|(name, _)| !lost.contains(name));
        left.max_by_key(|(_, members)| danger(members)).map(|(name, _)| name.clone())
    }

    /// True if a service does not serve, and a task of it is on its way.
    fn is_recovering(&self, cluster: &Cluster) -> bool {
        let health = self.serving.health(cluster);
        let mut services = cluster.store().into_iter().flat_map(|store| store.services());
        services.any(|service| health(service.name()).is_err() && is_under_way(service, cluster))
    }
}
