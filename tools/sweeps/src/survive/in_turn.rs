//! Loses hosts or zones one after the other, in many orders. Orders that begin alike share that part of their run, and an order ends
//! once it cannot be worse for any service than the worst so far.
use std::cell::LazyCell;
use std::cmp::Reverse;

use scenarios::budget::{Meter, work};
use scenarios::cluster::Cluster;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::{Storage, constraint};
use trials::{Trial, is_under_way, remaining_obstacles};

use super::bounds::{Placement, Threat, steady_services};
use super::orders::{nth_permutation, shuffle, splitmix64};
use super::{Experiment, FatalLoss, FatalLosses, InTurn, Orders, RECOVERY_TIME};
use crate::end_state::hosts_by_service;
use crate::serving::Lack;

/// What decides on each next loss.
enum Order<'a> {
    Fixed(Vec<String>),
    /// The loss that is most dangerous for a service.
    Adversarial(&'a str, Target),
}

/// What an adversarial order takes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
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

/// A branch at which orders part.
struct Junction<'a, 'o, 's> {
    branch: Branch<'a>,
    /// The services for which a worse order may follow, each with the ways in which it can stop serving.
    threats: SortedMap<&'a str, Vec<Threat<'a>>>,
    /// Each next loss, with the orders that have it.
    next_losses: std::vec::IntoIter<(String, Vec<&'o Order<'s>>)>,
}

struct Search<'a> {
    experiment: &'a Experiment,
    /// The services of which a replica could ever start without its data.
    may_leave_data: SortedSet<&'a str>,
    /// The services for which the placement of their replicas bounds the fatal losses.
    steady: SortedSet<String>,
    shortest: InTurn,
    meter: Meter<'a>,
    work: u64,
}

/// For each service, the shortest beginning of any of the orders after which it no longer serves, or is without its data, unless the
/// `known` one is as bad. The services in `at_once` get adversarial orders. Also returns the work of the search.
pub(super) fn shortest_losses(
    experiment: &Experiment,
    orders: Orders,
    at_once: &FatalLosses,
    known: InTurn,
    meter: Meter<'_>,
) -> (InTurn, u64) {
    // "All orders" leaves no room for chance, as when an election makes managers give up a node that runs.
    let steady = if matches!(orders, Orders::Exhaustive) {
        SortedSet::new()
    } else {
        steady_services(&experiment.cluster)
    };
    let names: Vec<&String> = experiment.domains.keys().collect();
    let passes: Vec<Vec<Order<'_>>> = match orders {
        Orders::Exhaustive => {
            let all =
                (0..(1..=names.len() as u64).product()).map(|number| nth_permutation(names.clone(), number));
            vec![all.map(Order::Fixed).collect()]
        }
        Orders::Sampled(count) => {
            let random =
                (0..count as u64).map(|number| shuffle(names.clone(), splitmix64(experiment.seed, number)));
            adversarial_passes(at_once).chain([random.map(Order::Fixed).collect()]).collect()
        }
    };
    let cluster = &experiment.cluster;
    let health = experiment.serving.health(cluster);
    let serving: Vec<&str> =
        cluster.services().filter(|service| health(service) != Err(Lack::Replicas)).collect();
    let may_leave_data = cluster.services().filter(|service| may_leave_data(cluster, service)).collect();
    let mut search = Search { experiment, may_leave_data, steady, shortest: known, meter, work: 0 };
    (meter.expect)(passes.iter().map(Vec::len).sum::<usize>() as u64);
    let start = Branch { trial: Trial::new(experiment.base.fork()), lost: Vec::new(), serving };
    for orders in &passes {
        search.run(start.clone(), orders.iter().collect());
    }
    (search.shortest, search.work)
}

/// The adversarial orders, in passes that begin with the weakest services. What is fatal for those often is for the others too.
fn adversarial_passes(at_once: &FatalLosses) -> impl Iterator<Item = Vec<Order<'_>>> {
    let mut passes: SortedMap<_, Vec<Order<'_>>> = SortedMap::new();
    for (service, loss) in at_once {
        for target in [Target::Managers, Target::Tasks] {
            let pass = passes.entry((loss.domains.len(), loss.missing.is_some(), target)).or_default();
            pass.push(Order::Adversarial(service, target));
        }
    }
    passes.into_values()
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
        || view.setup().data_of(&task.container.image).is_some_and(|data| data.per_hostname);
    let is_mounted = storages().all(|storage| matches!(storage, Storage::NamedVolume | Storage::HostPath));
    !is_pinned || has_place_per_task || !is_mounted
}

impl<'a> Search<'a> {
    /// Follows the orders depth first, in their sequence.
    fn run(&mut self, start: Branch<'a>, orders: Vec<&Order<'_>>) {
        let mut pending = vec![self.junction(start, orders)];
        while let Some(junction) = pending.last_mut() {
            let Some((domain, mut orders)) = junction.next_losses.next() else {
                pending.pop();
                continue;
            };
            orders.retain(|order| {
                let is_open = self.is_open(order, junction, &domain);
                if !is_open {
                    (self.meter.tick)();
                }
                is_open
            });
            if !orders.is_empty() {
                let mut longer = junction.branch.clone();
                if junction.next_losses.len() == 0 {
                    pending.pop();
                }
                self.lose(&mut longer, domain);
                pending.push(self.junction(longer, orders));
            }
        }
    }

    /// Sorts the orders that have led to a branch by their next loss.
    fn junction<'o, 's>(&self, branch: Branch<'a>, orders: Vec<&'o Order<'s>>) -> Junction<'a, 'o, 's> {
        let cluster = branch.trial.cluster();
        let placement = Placement::of(self.experiment, cluster, &self.steady);
        let mut threats = SortedMap::new();
        for service in &branch.serving {
            let of_service = placement.threats(service, &self.may_leave_data);
            if self.can_improve(service, &of_service, branch.lost.len(), &[]) {
                threats.insert(*service, of_service);
            }
        }
        let dangers = LazyCell::new(|| Dangers::of(self.experiment, &branch));
        let mut places = SortedMap::new();
        let mut groups: Vec<(String, Vec<&Order<'_>>)> = Vec::new();
        for order in orders {
            let next = match order {
                _ if threats.is_empty() => None,
                Order::Fixed(domains) => domains.get(branch.lost.len()).cloned(),
                Order::Adversarial(service, target) => dangers.greatest(service, *target).map(str::to_owned),
            };
            let Some(next) = next else {
                (self.meter.tick)();
                continue;
            };
            let place = *places.entry(next.clone()).or_insert(groups.len());
            if place == groups.len() {
                groups.push((next, Vec::new()));
            }
            groups[place].1.push(order);
        }
        drop(dangers);
        Junction { branch, threats, next_losses: groups.into_iter() }
    }

    /// True if an order is worth its next loss. An adversarial one only counts for its own service.
    fn is_open(&self, order: &Order<'_>, junction: &Junction<'_, '_, '_>, next: &String) -> bool {
        let (threats, depth) = (&junction.threats, junction.branch.lost.len());
        match order {
            Order::Fixed(all) => threats
                .iter()
                .any(|(service, threats)| self.can_improve(service, threats, depth, &all[depth..])),
            Order::Adversarial(service, _) => threats
                .get(service)
                .is_some_and(|threats| self.can_improve(service, threats, depth, std::slice::from_ref(next))),
        }
    }

    /// True if an order could be worse for a service than the worst so far, if it goes on with the `next` losses after `depth` others.
    fn can_improve(&self, service: &str, threats: &[Threat<'_>], depth: usize, next: &[String]) -> bool {
        let beats = |known: &FatalLosses, threat: &Threat<'_>| {
            known.get(service).is_none_or(|loss| {
                // Later losses cannot matter.
                let next = &next[..next.len().min(loss.domains.len().saturating_sub(depth))];
                (depth + threat.fewest_losses(next), Reverse(threat.lack)) < loss.rank()
            })
        };
        threats.iter().any(|threat| beats(&self.shortest.fatal, threat))
            || self.may_leave_data.contains(service)
                && beats(&self.shortest.without_data, &Threat::of_any_loss(Lack::Data))
    }

    /// Loses a failure domain, lets the cluster recover, and notes the services that no longer serve or are without their data.
    fn lose(&mut self, branch: &mut Branch<'a>, domain: String) {
        let Experiment { serving, seed, domains, .. } = self.experiment;
        let Branch { trial, lost, serving: services } = branch;
        let work_before = work(trial.cluster().simulation());
        trial.crash(domains[&domain].clone());
        lost.push(domain);
        trial.run_for(RECOVERY_TIME);
        if self.experiment.is_recovering(trial.cluster()) {
            // Each service has a verdict of its own.
            let _ = trial.wait();
        }
        let cluster = trial.cluster();
        self.work += work(cluster.simulation()) - work_before;
        let health = serving.health(cluster);
        let remaining = LazyCell::new(|| remaining_obstacles(&cluster.recording()));
        let keep_if_shorter = |shortest: &mut FatalLosses, service: &str, lack: Lack| {
            let is_shorter = |known: &FatalLoss| (lost.len(), Reverse(lack)) < known.rank();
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

/// What the loss of each remaining failure domain would take away.
struct Dangers<'a> {
    /// Each domain, and whether it has a manager while there is a leader.
    remaining: Vec<(&'a str, bool)>,
    /// The domains with a running task of each service.
    with_tasks: SortedMap<&'a str, SortedSet<&'a str>>,
}

impl<'a> Dangers<'a> {
    fn of(experiment: &'a Experiment, branch: &'a Branch<'_>) -> Self {
        let cluster = branch.trial.cluster();
        let domains_of = |hosts: Vec<&str>| -> SortedSet<&str> {
            hosts.into_iter().filter_map(|host| Some(experiment.domain_of_host.get(host)?.as_str())).collect()
        };
        let managing = domains_of(if cluster.leader().is_some() { cluster.managers() } else { Vec::new() });
        let remaining = experiment.domains.keys().filter(|name| !branch.lost.contains(name));
        let mut with_tasks = SortedMap::new();
        for (id, hosts) in hosts_by_service(cluster) {
            let service = cluster.objects().service(id).filter(|service| !service.removed);
            with_tasks.extend(service.map(|service| (service.name.as_str(), domains_of(hosts))));
        }
        Dangers {
            remaining: remaining.map(|name| (name.as_str(), managing.contains(name.as_str()))).collect(),
            with_tasks,
        }
    }

    /// The next loss of an adversarial order for a service.
    fn greatest(&self, service: &str, target: Target) -> Option<&'a str> {
        let with_tasks = self.with_tasks.get(service);
        let danger = |(domain, manages): &&(&str, bool)| {
            let has_task = with_tasks.is_some_and(|domains| domains.contains(domain));
            match target {
                Target::Managers => (*manages, has_task),
                Target::Tasks => (has_task, *manages),
            }
        };
        self.remaining.iter().max_by_key(danger).map(|(domain, _)| *domain)
    }
}

impl Experiment {
    /// True if a service does not serve, and a task of it is on its way.
    fn is_recovering(&self, cluster: &Cluster) -> bool {
        let health = self.serving.health(cluster);
        let mut services = cluster.store().into_iter().flat_map(|store| store.services());
        services.any(|service| health(service.name()).is_err() && is_under_way(service, cluster))
    }
}
