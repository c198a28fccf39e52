//! How many hosts or zones can be lost until a service has no task.
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rayon::iter::{IntoParallelIterator, ParallelIterator};
use scenarios::cluster::{Cluster, SimDuration, TaskState};
use scenarios::{Scenario, ScenarioErrors, edit};
use serde_json::json;
use sim_core::metrics::TaskEntry;
use sim_core::model::Setup;
use sim_core::model::setup::Stimulus;
use sim_core::record::Keep;

use crate::table::{Table, counted};

/// How long the cluster has to replace what was lost.
const HEALS_IN: SimDuration = SimDuration::from_secs(120);
/// All orders of so many hosts are tried; of more, only some.
const ORDERS_ALL: usize = 5;

/// What hosts have in common that are lost together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Nothing: each is lost alone.
    Host,
    /// Their zone.
    Zone,
}

/// What a service survives.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Service {
    name: String,
    /// The smallest set whose loss at once stops all its tasks, and the seed with which that happens.
    at_once: (Vec<String>, u64),
    /// The shortest order of losses, with time to recover between them, after which it has no task.
    in_turn: Option<(Vec<String>, u64)>,
}

/// What the services of a scenario survive, from its end on.
#[derive(Clone, Debug)]
pub struct Survival {
    unit: Unit,
    units: usize,
    services: Vec<Service>,
    /// Services that have no running task to lose.
    idle: BTreeSet<String>,
    seeds: usize,
    /// The number of tried orders, and whether these are all.
    orders: (usize, bool),
}

/// What was lost when each service had no task any more, and the seed.
type Fatal = BTreeMap<String, (Vec<String>, u64)>;

/// The losses that were found with a seed.
struct Losses {
    at_once: Fatal,
    /// One for each order.
    in_turn: Vec<Fatal>,
    /// The services that want tasks, but have none.
    idle: Vec<String>,
}

/// A cluster at the end of its scenario, and what can be lost in it.
struct Settled {
    cluster: Cluster,
    seed: u64,
    units: BTreeMap<String, Vec<String>>,
}

impl Survival {
    /// Looks for the smallest fatal losses with each of the seeds. `orders` is the number of orders that are tried with each if
    /// there are too many for all.
    #[must_use]
    pub fn new(scenario: &Scenario, unit: Unit, seeds: std::ops::Range<u64>, orders: usize) -> Self {
        let units = units(scenario, unit).len();
        let is_complete = units <= ORDERS_ALL;
        let orders = if is_complete { (1..=units).product() } else { orders };
        let count = seeds.clone().count();
        let tried: Vec<Losses> = seeds
            .into_par_iter()
            .map(|seed| {
                let settled = Settled::new(scenario, unit, seed);
                let names: Vec<&String> = settled.units.keys().collect();
                let order = |number| match is_complete {
                    true => arranged(names.clone(), number),
                    false => shuffled(names.clone(), mixed(seed, number)),
                };
                let random = (0..orders as u64).map(|number| {
                    let mut order = order(number).into_iter();
                    settled.lose_in_turn(|_, _| order.next())
                });
                let at_once = settled.places();
                let dangerous = at_once.keys().filter(|_| !is_complete).map(|service| {
                    settled.lose_in_turn(|cluster, lost| settled.most_dangerous(cluster, service, lost))
                });
                let in_turn = random.chain(dangerous).collect();
                let has_none =
                    |name: &&str| !at_once.contains_key(*name) && settled.cluster.service(name).wanted() > 0;
                let idle = settled.cluster.services().filter(has_none).map(str::to_owned).collect();
                Losses { at_once, in_turn, idle }
            })
            .collect();
        let shortest = |losses: &mut dyn Iterator<Item = &(Vec<String>, u64)>| {
            losses.min_by_key(|(lost, seed)| (lost.len(), *seed, lost.clone())).cloned()
        };
        let names: BTreeSet<&String> = tried.iter().flat_map(|tried| tried.at_once.keys()).collect();
        let service = |name: &String| {
            let mut at_once = tried.iter().filter_map(|tried| tried.at_once.get(name));
            let mut in_turn = tried.iter().flat_map(|tried| &tried.in_turn).filter_map(|lost| lost.get(name));
            let (at_once, in_turn) = (shortest(&mut at_once)?, shortest(&mut in_turn));
            Some(Service { name: name.clone(), at_once, in_turn })
        };
        let idle = tried.iter().flat_map(|tried| &tried.idle).filter(|name| !names.contains(name));
        Survival {
            unit,
            units,
            idle: idle.cloned().collect(),
            services: names.iter().filter_map(|name| service(name)).collect(),
            seeds: count,
            orders: (orders, is_complete),
        }
    }

    /// The answer, and a table of all services.
    #[must_use]
    pub fn text(&self) -> String {
        let word = |count: usize| match self.unit {
            Unit::Host => counted(count, "host"),
            Unit::Zone => counted(count, "zone"),
        };
        let Some(weakest) = self.weakest() else {
            return "No service has a running task at the end of the scenario.\n".to_owned();
        };
        let (fatal, seed) = &weakest.at_once;
        let mut text = match &fatal[..] {
            [only] => format!("{} loses all its tasks if {only} is lost (seed {seed}).\n\n", weakest.name),
            _ => format!(
                "{} survives the loss of any {} at once, but not that of {} (seed {seed}).\n\n",
                weakest.name,
                word(fatal.len() - 1),
                listed(fatal)
            ),
        };
        let headings = ["service", "survives at once", "one after the other", "fatal order"];
        let mut table = Table::new(headings.map(str::to_owned).into());
        for Service { name, at_once, in_turn } in &self.services {
            let (in_turn, order) = match in_turn {
                Some((lost, seed)) => (word(lost.len() - 1), format!("{} (seed {seed})", lost.join(", "))),
                None => (format!("all {}", word(self.units)), "-".to_owned()),
            };
            table.add(vec![name.clone(), word(at_once.0.len() - 1), in_turn, order]);
        }
        for name in &self.idle {
            table.add(vec![name.clone(), "no task runs".to_owned(), "-".to_owned(), "-".to_owned()]);
        }
        text += &table.text();
        let (orders, is_complete) = self.orders;
        let tried = orders * self.seeds;
        text += &match is_complete {
            true => format!("\nAll orders were tried with {}.", counted(self.seeds, "seed")),
            false => format!(
                "\n{} tried, and for each service one that takes the managers first.\nWith 95 % certainty, at most {:.2} % \
                 of all orders are worse.",
                if tried == 1 {
                    "1 random order was".to_owned()
                } else {
                    format!("{tried} random orders were")
                },
                worse_at_most(tried)
            ),
        };
        text + "\nAt once: some task runs all the time. One after the other: the cluster has two minutes after each loss to \
                replace the tasks,\nwhich takes a majority of the managers.\n"
    }

    /// The service that loses all its tasks first.
    fn weakest(&self) -> Option<&Service> {
        let in_turn = |service: &Service| service.in_turn.as_ref().map_or(usize::MAX, |(lost, _)| lost.len());
        self.services.iter().min_by_key(|service| (service.at_once.0.len(), in_turn(service)))
    }

    /// The scenario that shows the most dangerous loss: its text goes on with the crash of these hosts.
    ///
    /// # Errors
    /// Never: the text was read before.
    pub fn fatal_scenario(&self, text: &str, scenario: &Scenario) -> Result<Option<String>, ScenarioErrors> {
        let Some(weakest) = self.weakest() else { return Ok(None) };
        let units = units(scenario, self.unit);
        let hosts: Vec<&String> = weakest.at_once.0.iter().flat_map(|unit| &units[unit]).collect();
        let until = scenario.setup.until;
        let text = edit::with_end(text, "scenario", until + HEALS_IN)?;
        let at = until.to_string().replace(' ', "");
        let text = edit::with_entry(&text, "scenario", &json!({ "at": at, "fault": { "crash": hosts } }))?;
        edit::with_seed(&text, "scenario", weakest.at_once.1).map(Some)
    }
}

impl Settled {
    fn new(scenario: &Scenario, unit: Unit, seed: u64) -> Self {
        Settled { cluster: settled(scenario, seed), seed, units: units(scenario, unit) }
    }

    /// What must be lost at once to stop all tasks of each service that has some.
    fn places(&self) -> Fatal {
        let places = |service: &str| {
            let hosts = running_on(&self.cluster, service);
            let units =
                self.units.iter().filter(|(_, members)| members.iter().any(|host| hosts.contains(host)));
            let units: Vec<String> = units.map(|(name, _)| name.clone()).collect();
            (!units.is_empty()).then(|| (service.to_owned(), (units, self.seed)))
        };
        self.cluster.services().filter_map(places).collect()
    }

    /// The loss that threatens a service the most: managers until they have no majority, so that nothing is replaced any
    /// more, and then the hosts with its tasks.
    fn most_dangerous(&self, cluster: &Cluster, service: &str, lost: &[String]) -> Option<String> {
        let (managers, running) = (cluster.managers(), running_on(cluster, service));
        let is_led = cluster.leader().is_some();
        let danger = |members: &[String]| {
            let manages = is_led && members.iter().any(|host| managers.contains(&host.as_str()));
            (manages, members.iter().any(|host| running.contains(host)))
        };
        let left = self.units.iter().filter(|(name, _)| !lost.contains(name));
        left.max_by_key(|(_, members)| danger(members)).map(|(name, _)| name.clone())
    }

    /// Loses one after the other. `next` chooses from the cluster and what is lost already. Returns what was lost when each
    /// service did not come back.
    fn lose_in_turn(&self, mut next: impl FnMut(&Cluster, &[String]) -> Option<String>) -> Fatal {
        let services: Vec<&str> = self
            .cluster
            .services()
            .filter(|service| !running_on(&self.cluster, service).is_empty())
            .collect();
        let (mut cluster, mut gone, mut lost) = (self.cluster.fork(), BTreeMap::new(), Vec::new());
        while let Some(unit) = next(&cluster, &lost) {
            self.units[&unit].iter().for_each(|host| cluster.crash(host));
            lost.push(unit);
            cluster.run_for(HEALS_IN);
            for service in &services {
                if !gone.contains_key(*service) && cluster.service(service).running() == 0 {
                    gone.insert((*service).to_owned(), (lost.clone(), self.seed));
                }
            }
            if gone.len() == services.len() {
                break;
            }
        }
        gone
    }
}

/// The cluster at the end of its scenario. Nobody sends requests, which would take most of the time.
pub(crate) fn settled(scenario: &Scenario, seed: u64) -> Cluster {
    let mut setup = Setup { without_gossip: true, ..scenario.setup.clone() };
    // Other entries refer to faults by their place, so that nothing may be removed.
    for entry in &mut setup.timeline {
        if matches!(entry.stimulus, Stimulus::Traffic(_)) {
            entry.stimulus = Stimulus::Note("requests are left out".into());
        }
    }
    let mut cluster = Cluster::new(Arc::new(setup), seed, Keep::default());
    cluster.run_for(scenario.setup.until.since(cluster.now()));
    cluster
}

/// Names as a sentence lists them.
fn listed(names: &[String]) -> String {
    match names {
        [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        _ => names.concat(),
    }
}

/// The hosts on which a service has running tasks, whether a manager knows it or not.
pub(crate) fn running_on(cluster: &Cluster, service: &str) -> BTreeSet<String> {
    let (objects, view) = (cluster.objects(), cluster.simulation().view());
    let mut services = objects.services();
    let service = services.find(|(_, entry)| !entry.removed && entry.name == service).map(|(id, _)| id);
    let is_meant = |task: &TaskEntry| {
        task.service == service && task.state == TaskState::Running && task.desired == TaskState::Running
    };
    let tasks = objects.tasks().filter(|(_, task)| !task.removed && is_meant(task));
    let hosts = tasks.filter_map(|(id, task)| Some((id, objects.node(task.node?)?.host)));
    hosts
        .filter(|(id, host)| view.runs_task(*host, *id))
        .map(|(_, host)| view.host_name(host).to_owned())
        .collect()
}

/// The hosts of each unit, by its name.
fn units(scenario: &Scenario, unit: Unit) -> BTreeMap<String, Vec<String>> {
    let mut units: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for host in scenario.setup.hosts.values() {
        let name = match unit {
            Unit::Host => host.name.clone(),
            Unit::Zone => scenario.setup.zones.get(host.zone).cloned().unwrap_or_default(),
        };
        units.entry(name).or_default().push(host.name.clone());
    }
    units
}

/// One of all orders, by its number.
fn arranged(mut left: Vec<&String>, mut number: u64) -> Vec<String> {
    let mut order = Vec::new();
    while !left.is_empty() {
        let count = left.len() as u64;
        let place = usize::try_from(number % count).unwrap_or(0);
        order.push(left.remove(place).clone());
        number /= count;
    }
    order
}

/// A random order. Each place is drawn anew: one number is too small for the orders of more than 20 hosts.
fn shuffled(mut left: Vec<&String>, mut number: u64) -> Vec<String> {
    let mut order = Vec::new();
    while !left.is_empty() {
        let count = left.len() as u64;
        number = mixed(number, count);
        order.push(left.remove(usize::try_from(number % count).unwrap_or(0)).clone());
    }
    order
}

/// How many percent of all orders can be worse than the worst of so many random ones, with 95 % certainty.
fn worse_at_most(tried: usize) -> f64 {
    let tried = f64::from(u32::try_from(tried.max(1)).unwrap_or(u32::MAX));
    100.0 * (1.0 - 0.05_f64.powf(1.0 / tried))
}

/// Numbers without a pattern (splitmix64).
fn mixed(seed: u64, number: u64) -> u64 {
    // Without the 1, zeros would give zero.
    let mut value = seed
        .wrapping_add(1)
        .wrapping_mul(0x9e37_79b9_7f4a_7c15)
        .wrapping_add(number.wrapping_mul(0xbf58_476d_1ce4_e5b9));
    value = (value ^ (value >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    value = (value ^ (value >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    value ^ (value >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn random_orders_are_random_to_the_end() {
        let hosts: Vec<String> = (10..60).map(|host| format!("host-{host}")).collect();
        let orders: Vec<Vec<String>> =
            (0..200).map(|number| shuffled(hosts.iter().collect(), mixed(0, number))).collect();
        for place in [0, 25, 48] {
            let is_sorted = |order: &&Vec<String>| order[place] < order[place + 1];
            let sorted = orders.iter().filter(is_sorted).count();
            assert!((60..140).contains(&sorted), "{sorted} of 200 at {place}");
        }
        let different: BTreeSet<&Vec<String>> = orders.iter().collect();
        assert_eq!(different.len(), 200);
    }

    #[test]
    fn one_order_says_little() {
        assert_eq!(
            [1, 100, 1_000].map(|tried| format!("{:.2}", worse_at_most(tried))),
            ["95.00", "2.95", "0.30"]
        );
    }
}
