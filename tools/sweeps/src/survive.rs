//! How many hosts or zones can be lost until a service no longer serves.
mod bounds;
mod in_turn;
mod orders;
mod report;

use std::cmp::Reverse;
use std::ops::Range;

use rayon::iter::{IntoParallelIterator, ParallelIterator};
use reports::counted;
use reports::phrases::joined;
use scenarios::budget::{Meter, Share, work};
use scenarios::cluster::{Cluster, SimDuration};
use scenarios::sites::SiteList;
use scenarios::{Scenario, ScenarioErrors, edit};
use serde_json::json;
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::obstacles::Breakdown;
use sim_core::model::obstacle::Obstacle;
use trials::Base;

use crate::end_state::{hosts_of_tasks, run_to_end, running_on};
use crate::loss::{Effect, effects};
use crate::serving::{Lack, Replicas, Requirement, Role, Serving};
use crate::shortfall::Shortfall;
use crate::witness::{Sequel, Witnesses, time};

/// The time between two losses, unless a service that is down is still on its way back then.
const RECOVERY_TIME: SimDuration = SimDuration::from_secs(120);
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
    lack: Lack,
    /// The requirement that the lack is about.
    missing: Option<Requirement>,
    /// What keeps the missing replicas from coming back. None for a lack of data, and for losses at once, which are only counted.
    obstacle: Option<Obstacle>,
}

/// What a service survives.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Service {
    name: String,
    /// The number of replicas that it must keep.
    least: u64,
    /// The smallest fatal set of simultaneous losses.
    at_once: FatalLoss,
    /// The shortest fatal sequence of losses, with time to recover between them.
    in_turn: Option<FatalLoss>,
    /// The shortest sequence of losses after which it runs without its data.
    without_data: Option<FatalLoss>,
    /// The proxies through which users reach it.
    proxies: Vec<String>,
    /// What its sites lack before any loss.
    unmet: Vec<Requirement>,
}

/// What the services of a scenario survive, from its end on.
#[derive(Clone, Debug)]
pub struct Survival {
    unit: Unit,
    domains: usize,
    services: Vec<Service>,
    sites: SiteList,
    keep: Replicas,
    /// The services that lack tasks before any loss, each with its worst seed if others are better.
    shortfalls: SortedMap<String, (Shortfall, Option<u64>)>,
    seeds: usize,
    /// The seeds for which the budget was spent.
    untried_seeds: Range<u64>,
    orders: Orders,
    /// What its smallest fatal loss does to the weakest service.
    effect: Effect,
    /// The requirement that this service then lacks for good.
    missing: Option<Requirement>,
    /// What that service, or the one that it lacks, then waits for in the end, or else for the longest time.
    obstacle: Option<Obstacle>,
    /// Where the downtime of that service, or of the one that it lacks, goes.
    breakdown: Breakdown,
}

/// The orders of losses that are tried with each seed.
#[derive(Clone, Copy, Debug)]
enum Orders {
    /// All permutations.
    Exhaustive,
    /// So many random ones, and two adversarial ones for each service.
    Sampled(usize),
}

/// Fatal losses by service.
type FatalLosses = SortedMap<String, FatalLoss>;

/// What losses in turn lead to.
#[derive(Clone, Default)]
struct InTurn {
    fatal: FatalLosses,
    /// Services with a replica that runs without the data that it had.
    without_data: FatalLosses,
}

/// What one seed has shown.
struct SeedResult {
    seed: u64,
    at_once: FatalLosses,
    /// The shortest ones of all orders.
    in_turn: InTurn,
    shortfalls: Vec<Shortfall>,
    serving: Serving,
    work: u64,
}

/// What to try.
#[derive(Clone, Debug)]
pub struct SurvivalOptions {
    /// The replicas that each service must keep.
    pub keep: Replicas,
    /// The failure domain.
    pub unit: Unit,
    /// Each of them places the tasks differently.
    pub seeds: Range<u64>,
    /// True to leave out the seeds that the budget does not afford.
    pub has_budget: bool,
    /// The number of random orders per seed, if there are more than five hosts or zones. Otherwise all orders are tried.
    pub orders: usize,
}

/// A cluster at the end of its scenario.
struct Experiment {
    cluster: Cluster,
    base: Base,
    serving: Serving,
    seed: u64,
    /// The hosts of each failure domain.
    domains: SortedMap<String, Vec<String>>,
    domain_of_host: SortedMap<String, String>,
}

impl Survival {
    /// Looks for the smallest fatal losses with each of the seeds. The meter counts orders.
    #[must_use]
    pub fn search(scenario: &Scenario, options: &SurvivalOptions, meter: Meter<'_>) -> Self {
        let SurvivalOptions { keep, unit, .. } = *options;
        let domains = failure_domains(scenario, unit).len();
        let orders =
            if domains <= EXHAUSTIVE_MAX { Orders::Exhaustive } else { Orders::Sampled(options.orders) };
        let (results, untried_seeds) = try_seeds(scenario, options, orders, meter);
        let names: SortedSet<&String> = results.iter().flat_map(|result| result.at_once.keys()).collect();
        let services = names.iter().filter_map(|name| Service::worst_case(name, &results)).collect();
        let shortfalls = worst_shortfalls(&results);
        let mut survival = Survival {
            unit,
            domains,
            services,
            sites: results.first().map(|result| result.serving.sites.clone()).unwrap_or_default(),
            missing: None,
            keep,
            shortfalls,
            seeds: results.len(),
            untried_seeds,
            orders,
            effect: Effect::Unharmed,
            obstacle: None,
            breakdown: Breakdown::default(),
        };
        if let Some(Service { name, at_once, .. }) = survival.weakest().cloned() {
            let Experiment { base, serving, domains, .. } =
                Experiment::new(scenario, unit, keep, at_once.seed);
            let hosts = at_once.domains.iter().flat_map(|domain| &domains[domain]).cloned().collect();
            let (effects, impacts) = effects(&base, &serving, hosts);
            survival.effect = effects.get(&name).copied().unwrap_or(Effect::Unharmed);
            let lasting = if let Effect::Lasting(lack) = survival.effect { Some(lack) } else { None };
            survival.missing = lasting.and_then(|lack| serving.missing(&name, lack)).cloned();
            if let Some(impact) =
                serving.owner(&name, lasting.unwrap_or(at_once.lack)).and_then(|owner| impacts.get(owner))
            {
                survival.obstacle =
                    lasting.and(impact.remaining).or(impact.breakdown.main()).map(|part| part.obstacle);
                survival.breakdown.clone_from(&impact.breakdown);
            }
        }
        survival
    }

    /// The sites whose needs were counted.
    #[must_use]
    pub fn sites(&self) -> &SiteList {
        &self.sites
    }

    /// The service that stops serving first. Of several, it is the one that suffers most.
    fn weakest(&self) -> Option<&Service> {
        self.services.iter().min_by_key(|service| {
            let in_turn = service.in_turn.as_ref().map(FatalLoss::rank);
            (service.at_once.domains.len(), service.at_once.missing.is_some(), in_turn.is_none(), in_turn)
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
        let text =
            edit::with_entry(&text, "scenario", &json!({ "at": time(until), "fault": { "crash": hosts } }))?;
        edit::with_seed(&text, "scenario", weakest.at_once.seed).map(Some)
    }

    /// The scenarios in which the weakest service survives as many losses at once as the answer says, and not one more.
    /// `text` is that of the scenario.
    #[must_use]
    pub fn witnesses(&self, text: &str, scenario: &Scenario) -> Witnesses {
        let Some(Service { name, least, at_once, .. }) = self.weakest() else {
            return Witnesses::default();
        };
        let Experiment { cluster, domains, seed, .. } =
            Experiment::new(scenario, self.unit, self.keep, at_once.seed);
        let start = scenario.setup.until;
        let fatal = &at_once.domains[..];
        let end = start + RECOVERY_TIME;
        let (last, survived) = fatal.split_last().expect("a fatal loss is not empty");
        let is_last =
            |other: &&String| domains[last].iter().any(|host| running_on(&cluster, other).contains(host));
        let required = at_once.missing.iter().flat_map(|missing| &missing.services).find(is_last);
        let (service, least) = required.map_or((name, *least), |required| (required, 1));
        let write = |name, lost: &[String]| {
            let hosts: Vec<&String> = lost.iter().flat_map(|domain| &domains[domain]).collect();
            let events =
                (!hosts.is_empty()).then(|| json!({ "fault": { "crash": hosts } })).into_iter().collect();
            let expect = vec![
                json!({ "always": [time(start), time(end)], "service": service, "alive": { "min": least } }),
            ];
            let about = format!(
                "Does {service} keep {} without {}?",
                counted(least, "replica"),
                if lost.is_empty() { "any loss".to_owned() } else { joined(lost, "and") }
            );
            Sequel { text, scenario, seed, events, end, expect }.write(name, &about)
        };
        Witnesses { holds: write("holds", survived), fails: write("fails", fatal) }
    }
}

impl Service {
    /// The smallest fatal losses of a service with any seed. None if it never has a task.
    fn worst_case(name: &str, results: &[SeedResult]) -> Option<Self> {
        fn smallest<'a>(losses: impl Iterator<Item = &'a FatalLoss>) -> Option<FatalLoss> {
            losses.min_by_key(|&loss| (loss.rank(), loss.seed)).cloned()
        }
        let at_once = smallest(results.iter().filter_map(|result| result.at_once.get(name)))?;
        let in_turn = smallest(results.iter().filter_map(|result| result.in_turn.fatal.get(name)));
        let without_data =
            smallest(results.iter().filter_map(|result| result.in_turn.without_data.get(name)));
        let serving = &results.first()?.serving;
        let proxies = serving.requirements(name).iter().filter(|requirement| requirement.role == Role::Proxy);
        let proxies = proxies.flat_map(|proxy| proxy.services.clone()).collect();
        let unmet = serving.unmet.get(name).cloned().unwrap_or_default();
        Some(Service {
            name: name.to_owned(),
            least: serving.least(name),
            at_once,
            in_turn,
            without_data,
            proxies,
            unmet,
        })
    }
}

impl Experiment {
    fn new(scenario: &Scenario, unit: Unit, keep: Replicas, seed: u64) -> Self {
        let cluster = run_to_end(scenario, seed);
        let domains = failure_domains(scenario, unit);
        let members = domains
            .iter()
            .flat_map(|(domain, hosts)| hosts.iter().map(move |host| (host.clone(), domain.clone())));
        Experiment {
            domain_of_host: members.collect(),
            serving: Serving::of(&cluster).keeping(keep, &cluster),
            base: Base::new(cluster.fork()),
            cluster,
            seed,
            domains,
        }
    }

    fn run(self, orders: Orders, known: InTurn, meter: Meter<'_>) -> SeedResult {
        let at_once = self.lose_at_once();
        let (in_turn, of_losses) = in_turn::shortest_losses(&self, orders, &at_once, known, meter);
        SeedResult {
            work: work(self.cluster.simulation()) + of_losses,
            seed: self.seed,
            at_once,
            in_turn,
            shortfalls: Shortfall::all(&self.cluster).collect(),
            serving: self.serving,
        }
    }

    /// What must be lost at once to leave each service too few tasks, or without a service that it requires.
    fn lose_at_once(&self) -> FatalLosses {
        let mut losses = FatalLosses::new();
        for service in self.cluster.services() {
            let least = self.serving.least(service);
            let Some(mut smallest) = self.smallest_loss(&[service.to_owned()], least, Lack::Replicas) else {
                continue;
            };
            for (index, required) in self.serving.requirements(service).iter().enumerate() {
                if required.role != Role::Data
                    && let Some(loss) = self.smallest_loss(&required.services, 1, Lack::Requirement(index))
                    && loss.domains.len() < smallest.domains.len()
                {
                    smallest = FatalLoss { missing: Some(required.clone()), ..loss };
                }
            }
            losses.insert(service.to_owned(), smallest);
        }
        losses
    }

    /// The fewest failure domains whose loss leaves these services fewer than `least` tasks in total. None if they have
    /// fewer already.
    fn smallest_loss(&self, services: &[String], least: u64, lack: Lack) -> Option<FatalLoss> {
        let hosts: Vec<String> =
            services.iter().flat_map(|name| hosts_of_tasks(&self.cluster, name)).collect();
        let tasks_on = |members: &[String]| hosts.iter().filter(|host| members.contains(host)).count() as u64;
        let mut fullest_first: Vec<_> =
            self.domains.iter().map(|(name, members)| (Reverse(tasks_on(members)), name)).collect();
        fullest_first.sort_indirect();
        let mut tasks_left = hosts.len() as u64;
        let mut domains = Vec::new();
        for (Reverse(tasks), name) in fullest_first {
            if tasks_left < least {
                break;
            }
            tasks_left -= tasks;
            domains.push(name.clone());
        }
        domains.sort_indirect();
        (!domains.is_empty()).then_some(FatalLoss {
            domains,
            seed: self.seed,
            lack,
            missing: None,
            obstacle: None,
        })
    }
}

/// Tries the seeds in rounds, and returns their results and the seeds beyond the budget. A round only looks for orders that are worse than
/// those of the earlier rounds. Their sizes double, and do not depend on the number of threads.
fn try_seeds(
    scenario: &Scenario,
    options: &SurvivalOptions,
    orders: Orders,
    meter: Meter<'_>,
) -> (Vec<SeedResult>, Range<u64>) {
    let mut results: Vec<SeedResult> = Vec::new();
    let mut known = InTurn::default();
    let mut untried = options.seeds.clone();
    while !untried.is_empty() {
        let mut count = (results.len() as u64 + 1).min(untried.end - untried.start);
        if let Some(last) = results.last().filter(|_| options.has_budget) {
            let spent: u64 = results.iter().map(|result| result.work).sum();
            count = count.min(Share::Losses.work_max().saturating_sub(spent) / last.work.max(1));
        }
        if count == 0 {
            break;
        }
        let run = |seed| {
            Experiment::new(scenario, options.unit, options.keep, seed).run(orders, known.clone(), meter)
        };
        let round: Vec<SeedResult> =
            (untried.start..untried.start + count).into_par_iter().map(run).collect();
        round.iter().for_each(|result| known.keep_worst(&result.in_turn));
        results.extend(round);
        untried.start += count;
    }
    (results, untried)
}

impl InTurn {
    /// Takes over the losses that are worse than its own.
    fn keep_worst(&mut self, other: &InTurn) {
        for (own, others) in [(&mut self.fatal, &other.fatal), (&mut self.without_data, &other.without_data)]
        {
            for (service, loss) in others {
                if own.get(service).is_none_or(|known| loss.rank() < known.rank()) {
                    own.insert(service.clone(), loss.clone());
                }
            }
        }
    }
}

impl FatalLoss {
    /// Lower is worse.
    fn rank(&self) -> (usize, Reverse<Lack>) {
        (self.domains.len(), Reverse(self.lack))
    }
}

/// For each service that lacks tasks before any loss: its worst shortfall, and the seed of that unless all seeds have it.
fn worst_shortfalls(results: &[SeedResult]) -> SortedMap<String, (Shortfall, Option<u64>)> {
    let mut with_seeds: Vec<(&Shortfall, u64)> = Vec::new();
    for result in results {
        with_seeds.extend(result.shortfalls.iter().map(|shortfall| (shortfall, result.seed)));
    }
    // The worst come last, and replace the others in the map.
    with_seeds.sort_indirect_by_key(|(shortfall, seed)| Reverse((shortfall.running, *seed)));
    let mut worst = SortedMap::new();
    for (shortfall, seed) in with_seeds {
        let is_alike =
            |other: &Shortfall| other.service == shortfall.service && other.running == shortfall.running;
        let is_general = results.iter().all(|result| result.shortfalls.iter().any(is_alike));
        worst.insert(shortfall.service.clone(), (shortfall.clone(), (!is_general).then_some(seed)));
    }
    worst
}

/// The hosts of each failure domain, by its name.
fn failure_domains(scenario: &Scenario, unit: Unit) -> SortedMap<String, Vec<String>> {
    let hosts = scenario.setup.hosts.values();
    match unit {
        Unit::Host => hosts.map(|host| (host.name.clone(), vec![host.name.clone()])).collect(),
        Unit::Zone => scenarios::zones::hosts(&scenario.setup).into_iter().collect(),
    }
}
