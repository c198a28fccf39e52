//! How many hosts or zones can be lost until a service no longer serves.
mod orders;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use rayon::iter::{IntoParallelIterator, ParallelIterator};
use reports::phrases::joined;
use reports::{Table, counted, plural};
use scenarios::cluster::Cluster;
use scenarios::{Scenario, ScenarioErrors, edit};
use serde_json::json;

use self::orders::{nth_permutation, shuffle, splitmix64, worse_at_most};
use crate::end_state::{run_to_end, running_on};
use crate::format::COLUMN_GAP;
use crate::loss::{Effect, RECOVERY_TIME, effects};
use crate::serving::{Harm, Serving};
use crate::shortfall::Shortfall;

/// Up to this many failure domains, all permutations are tried. Above, they are sampled.
const EXHAUSTIVE_MAX: usize = 5;

/// The failure domain: the hosts that are lost together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A single host.
    Host,
    /// All hosts of a zone.
    Zone,
}

/// Failure domains after whose loss a service does not serve.
#[derive(Clone, Debug, PartialEq, Eq)]
struct FatalLoss {
    domains: Vec<String>,
    /// The seed with which that happens.
    seed: u64,
    harm: Harm,
}

/// What a service survives.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Service {
    name: String,
    /// The smallest fatal set of simultaneous losses.
    at_once: FatalLoss,
    /// The shortest fatal sequence of losses, with time to recover between them.
    in_turn: Option<FatalLoss>,
    /// The shortest sequence of losses after which it runs without its data.
    without_data: Option<FatalLoss>,
    /// The proxies through which users reach it.
    proxies: Vec<String>,
}

/// What the services of a scenario survive, from its end on.
#[derive(Clone, Debug)]
pub struct Survival {
    unit: Unit,
    domains: usize,
    services: Vec<Service>,
    /// Services that have no running task to lose.
    idle: BTreeMap<String, Shortfall>,
    seeds: usize,
    orders: Orders,
    /// What its smallest fatal loss does to the weakest service.
    effect: Effect,
}

/// The orders of losses that are tried with each seed.
#[derive(Clone, Copy, Debug)]
enum Orders {
    /// All permutations.
    Exhaustive,
    /// So many random ones, and two adversarial ones for each service.
    Sampled(usize),
}

/// What an adversarial order takes first.
#[derive(Clone, Copy, Debug)]
enum Target {
    /// Managers until the quorum is lost, so that nothing is replaced any more.
    Managers,
    /// The hosts with tasks of a service, until no suitable node is left.
    Tasks,
}

/// Fatal losses by service.
type FatalLosses = BTreeMap<String, FatalLoss>;

/// What losses in turn lead to.
#[derive(Default)]
struct InTurn {
    fatal: FatalLosses,
    /// Services with a replica that runs without the data that it had.
    without_data: FatalLosses,
}

/// What one seed has shown.
struct SeedResult {
    at_once: FatalLosses,
    /// The shortest ones of all orders.
    in_turn: InTurn,
    /// The services that should have tasks, but have none.
    idle: Vec<Shortfall>,
    serving: Serving,
}

/// A cluster at the end of its scenario.
struct Experiment {
    cluster: Cluster,
    serving: Serving,
    seed: u64,
    /// The hosts of each failure domain.
    domains: BTreeMap<String, Vec<String>>,
}

impl Survival {
    /// Looks for the smallest fatal losses with each of the seeds. `orders` is the number of random orders per seed, if
    /// there are more than five hosts or zones. Otherwise all orders are tried.
    #[must_use]
    pub fn new(scenario: &Scenario, unit: Unit, seeds: std::ops::Range<u64>, orders: usize) -> Self {
        let domains = failure_domains(scenario, unit).len();
        let orders = if domains <= EXHAUSTIVE_MAX { Orders::Exhaustive } else { Orders::Sampled(orders) };
        let results: Vec<SeedResult> =
            seeds.into_par_iter().map(|seed| Experiment::new(scenario, unit, seed).run(orders)).collect();
        let names: BTreeSet<&String> = results.iter().flat_map(|result| result.at_once.keys()).collect();
        let services = names.iter().filter_map(|name| Service::worst_case(name, &results)).collect();
        let idle =
            results.iter().flat_map(|result| &result.idle).filter(|idle| !names.contains(&idle.service));
        let idle = idle.map(|idle| (idle.service.clone(), idle.clone())).collect();
        let mut survival = Survival {
            unit,
            domains,
            services,
            idle,
            seeds: results.len(),
            orders,
            effect: Effect::Unharmed,
        };
        if let Some(Service { name, at_once, .. }) = survival.weakest() {
            let Experiment { cluster, serving, domains, .. } = Experiment::new(scenario, unit, at_once.seed);
            let hosts: Vec<&String> = at_once.domains.iter().flat_map(|domain| &domains[domain]).collect();
            survival.effect =
                effects(&cluster, &serving, &hosts).get(name).copied().unwrap_or(Effect::Unharmed);
        }
        survival
    }

    /// The answer, and a table of all services.
    #[must_use]
    pub fn text(&self) -> String {
        let domains = |count: usize| match self.unit {
            Unit::Host => counted(count as u64, "host"),
            Unit::Zone => counted(count as u64, "zone"),
        };
        let idle: String = self.idle.values().map(|shortfall| format!("{shortfall}\n")).collect();
        let Some(weakest) = self.weakest() else {
            return format!("No service has a running task at the end of the scenario.\n{idle}");
        };
        let mut text = self.headline(weakest, &domains(weakest.at_once.domains.len() - 1));
        let mut table = Table::with_header([
            "service",
            "survives at once",
            "one after the other",
            "worst order tried",
            "then",
        ])
        .gap(COLUMN_GAP);
        for Service { name, at_once, in_turn, .. } in &self.services {
            let (in_turn, order, then) = match in_turn {
                Some(FatalLoss { domains: lost, seed, harm }) => {
                    (domains(lost.len() - 1), format!("{} (seed {seed})", lost.join(", ")), harm.name())
                }
                None => (format!("all {}", domains(self.domains)), "-".to_owned(), "-"),
            };
            table.row([name.clone(), domains(at_once.domains.len() - 1), in_turn, order, then.to_owned()]);
        }
        for name in self.idle.keys() {
            table.row([name.as_str(), "no task runs", "-", "-", "-"]);
        }
        text += &table.to_string();
        text += &format!("\n{idle}{}", self.remarks());
        let seeds = counted(self.seeds as u64, "seed");
        text += &match self.orders {
            Orders::Exhaustive => {
                format!("All orders were tried with {seeds}. Other seeds may place tasks less favourably.")
            }
            Orders::Sampled(orders) => {
                let samples = (orders * self.seeds) as u64;
                format!(
                    "The figures are upper bounds: other orders and seeds may be fatal sooner.\n{} {} tried with {seeds}, \
                     and for each service one that takes the managers first and one that takes its tasks first.\nWith 95 % \
                     confidence, at most {:.2} % of all orders are worse.",
                    counted(samples, "random order"),
                    plural(samples, "was", "were"),
                    worse_at_most(orders * self.seeds)
                )
            }
        };
        text + "\nAt once: some task runs all the time. One after the other: the cluster has two minutes after each loss to \
                replace the tasks,\nwhich takes a quorum of managers. A service also needs the data in its mounts, and its proxy.\n"
    }

    /// What the smallest fatal loss does to the weakest service. `fewer` is what that survives.
    fn headline(&self, weakest: &Service, fewer: &str) -> String {
        let FatalLoss { domains, seed, harm } = &weakest.at_once;
        let (name, lost) = (&weakest.name, joined(domains, "and"));
        let loses = if *harm == Harm::ProxyDown { "the proxy in front of it" } else { "all its tasks" };
        let first = match domains.len() {
            1 => format!("{name} loses {loses} if {lost} is lost (seed {seed})."),
            _ => format!(
                "{name} survives the loss of any {fewer} at once, but not that of {lost} (seed {seed})."
            ),
        };
        let then = match self.effect {
            Effect::Unharmed => String::new(),
            Effect::Pause(seconds) => format!("\nIt is back after {seconds} s."),
            Effect::Lasting(Harm::DataLeft) => "\nIt starts elsewhere without its data.".to_owned(),
            Effect::Lasting(Harm::ProxyDown | Harm::TasksDown) => {
                "\nIt is still down two minutes later.".to_owned()
            }
        };
        format!("{first}{then}\n\n")
    }

    /// The services that run without their data, and those that depend on a proxy.
    fn remarks(&self) -> String {
        let data = |service: &Service| {
            let FatalLoss { domains, seed, .. } = service.without_data.as_ref()?;
            let (name, lost) = (&service.name, joined(domains, "and"));
            Some(format!("{name} runs without its data after the loss of {lost} (seed {seed}).\n"))
        };
        let mut lines: String = self.services.iter().filter_map(data).collect();
        if !lines.is_empty() {
            lines += "A folder of a host is assumed not to be shared, unless the scenario lists it in `shared_folders`.\n";
        }
        let mut behind: BTreeMap<&[String], Vec<String>> = BTreeMap::new();
        for service in self.services.iter().filter(|service| !service.proxies.is_empty()) {
            behind.entry(&service.proxies).or_default().push(service.name.clone());
        }
        for (proxies, services) in behind {
            lines += &format!(
                "Users reach {} only through {}.\n",
                joined(&services, "and"),
                joined(proxies, "or")
            );
        }
        if lines.is_empty() { lines } else { lines + "\n" }
    }

    /// The service that stops serving first. Of several, it is the one that suffers most.
    fn weakest(&self) -> Option<&Service> {
        self.services.iter().min_by_key(|service| {
            let in_turn = service.in_turn.as_ref().map(|loss| (loss.domains.len(), Reverse(loss.harm)));
            (service.at_once.domains.len(), in_turn.is_none(), in_turn)
        })
    }

    /// The scenario that shows the most dangerous loss: its text continues with the crash of these hosts.
    ///
    /// # Errors
    /// Never: the text was read before.
    pub fn fatal_scenario(&self, text: &str, scenario: &Scenario) -> Result<Option<String>, ScenarioErrors> {
        let Some(weakest) = self.weakest() else { return Ok(None) };
        let domains = failure_domains(scenario, self.unit);
        let hosts: Vec<&String> =
            weakest.at_once.domains.iter().flat_map(|domain| &domains[domain]).collect();
        let until = scenario.setup.until;
        let text = edit::with_end(text, "scenario", until + RECOVERY_TIME)?;
        let at = until.to_string().replace(' ', "");
        let text = edit::with_entry(&text, "scenario", &json!({ "at": at, "fault": { "crash": hosts } }))?;
        edit::with_seed(&text, "scenario", weakest.at_once.seed).map(Some)
    }
}

impl Service {
    /// The smallest fatal losses of a service with any seed. None if it never has a task.
    fn worst_case(name: &str, results: &[SeedResult]) -> Option<Self> {
        fn smallest<'a>(losses: impl Iterator<Item = &'a FatalLoss>) -> Option<FatalLoss> {
            losses
                .min_by_key(|&loss| (loss.domains.len(), Reverse(loss.harm), loss.seed, &loss.domains))
                .cloned()
        }
        let at_once = smallest(results.iter().filter_map(|result| result.at_once.get(name)))?;
        let in_turn = smallest(results.iter().filter_map(|result| result.in_turn.fatal.get(name)));
        let without_data =
            smallest(results.iter().filter_map(|result| result.in_turn.without_data.get(name)));
        let proxies = results.first()?.serving.proxies_of(name).to_vec();
        Some(Service { name: name.to_owned(), at_once, in_turn, without_data, proxies })
    }
}

impl Experiment {
    fn new(scenario: &Scenario, unit: Unit, seed: u64) -> Self {
        let cluster = run_to_end(scenario, seed);
        Experiment { serving: Serving::of(&cluster), cluster, seed, domains: failure_domains(scenario, unit) }
    }

    fn run(self, orders: Orders) -> SeedResult {
        let at_once = self.lose_at_once();
        let names: Vec<&String> = self.domains.keys().collect();
        let mut in_turn = InTurn::default();
        let mut keep_shortest = |losses: InTurn| {
            keep_shorter(&mut in_turn.fatal, losses.fatal);
            keep_shorter(&mut in_turn.without_data, losses.without_data);
        };
        match orders {
            Orders::Exhaustive => {
                for number in 0..(1..=names.len() as u64).product() {
                    keep_shortest(self.lose_in_order(nth_permutation(names.clone(), number)));
                }
            }
            Orders::Sampled(count) => {
                for number in 0..count as u64 {
                    keep_shortest(self.lose_in_order(shuffle(names.clone(), splitmix64(self.seed, number))));
                }
                for service in at_once.keys() {
                    for target in [Target::Managers, Target::Tasks] {
                        keep_shortest(self.lose_in_turn(|cluster, lost| {
                            self.most_dangerous(cluster, service, lost, target)
                        }));
                    }
                }
            }
        }
        let idle =
            Shortfall::all(&self.cluster).filter(|idle| !at_once.contains_key(&idle.service)).collect();
        SeedResult { at_once, in_turn, idle, serving: self.serving }
    }

    fn lose_in_order(&self, order: Vec<String>) -> InTurn {
        let mut order = order.into_iter();
        self.lose_in_turn(|_, _| order.next())
    }

    /// What must be lost at once to stop all tasks of each service that has some, or of its proxies.
    fn lose_at_once(&self) -> FatalLosses {
        let loss_of = |services: &[String], harm| {
            let hosts: BTreeSet<String> =
                services.iter().flat_map(|name| running_on(&self.cluster, name)).collect();
            let domains =
                self.domains.iter().filter(|(_, members)| members.iter().any(|host| hosts.contains(host)));
            let domains: Vec<String> = domains.map(|(name, _)| name.clone()).collect();
            (!domains.is_empty()).then_some(FatalLoss { domains, seed: self.seed, harm })
        };
        let fatal_loss = |service: &str| {
            let own = loss_of(&[service.to_owned()], Harm::TasksDown)?;
            let proxies = loss_of(self.serving.proxies_of(service), Harm::ProxyDown);
            Some((
                service.to_owned(),
                proxies.filter(|loss| loss.domains.len() < own.domains.len()).unwrap_or(own),
            ))
        };
        self.cluster.services().filter_map(fatal_loss).collect()
    }

    /// The next loss of an adversarial order for a service.
    fn most_dangerous(
        &self,
        cluster: &Cluster,
        service: &str,
        lost: &[String],
        target: Target,
    ) -> Option<String> {
        let (managers, running) = (cluster.managers(), running_on(cluster, service));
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

    /// Loses one after the other. `next` chooses from the cluster and what is lost already. Returns what was lost when each
    /// service no longer served, or a replica was without its data.
    fn lose_in_turn(&self, mut next: impl FnMut(&Cluster, &[String]) -> Option<String>) -> InTurn {
        let services: Vec<&str> = self
            .cluster
            .services()
            .filter(|service| !running_on(&self.cluster, service).is_empty())
            .collect();
        let (mut cluster, mut gone, mut lost) = (self.cluster.fork(), BTreeMap::new(), Vec::new());
        let mut without_data = FatalLosses::new();
        while let Some(domain) = next(&cluster, &lost) {
            self.domains[&domain].iter().for_each(|host| cluster.crash(host));
            lost.push(domain);
            cluster.run_for(RECOVERY_TIME);
            let look = self.serving.look(&cluster);
            for service in &services {
                if gone.contains_key(*service) {
                    continue;
                }
                let loss = |harm| FatalLoss { domains: lost.clone(), seed: self.seed, harm };
                let harm = look(service).err();
                gone.extend(harm.map(|harm| ((*service).to_owned(), loss(harm))));
                if harm != Some(Harm::TasksDown) && self.serving.has_left_any_data(&cluster, service) {
                    without_data.entry((*service).to_owned()).or_insert_with(|| loss(Harm::DataLeft));
                }
            }
            if gone.len() == services.len() {
                break;
            }
        }
        InTurn { fatal: gone, without_data }
    }
}

fn keep_shorter(shortest: &mut FatalLosses, losses: FatalLosses) {
    for (service, loss) in losses {
        let known = shortest.entry(service).or_insert_with(|| loss.clone());
        if (loss.domains.len(), Reverse(loss.harm), &loss.domains)
            < (known.domains.len(), Reverse(known.harm), &known.domains)
        {
            *known = loss;
        }
    }
}

/// The hosts of each failure domain, by its name.
fn failure_domains(scenario: &Scenario, unit: Unit) -> BTreeMap<String, Vec<String>> {
    let hosts = scenario.setup.hosts.values();
    match unit {
        Unit::Host => hosts.map(|host| (host.name.clone(), vec![host.name.clone()])).collect(),
        Unit::Zone => scenarios::zones::hosts(&scenario.setup),
    }
}
