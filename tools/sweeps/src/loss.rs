//! What one loss of hosts does to the services of a cluster.
use std::fmt;

use rayon::iter::{IntoParallelIterator, ParallelIterator};
use reports::counted;
use reports::document::{Block, terminal};
use scenarios::Scenario;
use scenarios::budget::Meter;
use scenarios::cluster::SimDuration;
use sim_core::kernel::SortedMap;
use trials::{Base, Impact, Recovery, Trial, whole_seconds};

use crate::end_state::{run_to_end, running_on, with_random_ties};
use crate::format::printable;
use crate::serving::{Lack, Serving};

/// The number of placements with which two stacks are compared.
const SEEDS: u64 = 5;

/// What a loss does to a service, the worst last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Effect {
    /// The service serves all the time.
    Unharmed,
    /// The service serves again after so many seconds.
    Pause(u64),
    /// The service was still on its way back when the trial ended, after so many seconds.
    Unfinished(u64),
    /// The service cannot recover while the hosts are down.
    Lasting(Lack),
}

impl fmt::Display for Effect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Effect::Unharmed => f.write_str("keeps a task"),
            Effect::Pause(seconds) => write!(f, "is down for {seconds} s"),
            Effect::Unfinished(seconds) => write!(f, "is down for more than {seconds} s"),
            Effect::Lasting(Lack::Requirement(_)) => f.write_str("stays without what its site needs"),
            Effect::Lasting(Lack::Replicas) => f.write_str("stays down"),
            Effect::Lasting(Lack::Data) => f.write_str("starts elsewhere without its data"),
        }
    }
}

/// What the simultaneous crash of hosts does to each service that serves, and the impact on all services.
pub(crate) fn effects(
    base: &Base,
    serving: &Serving,
    hosts: Vec<String>,
) -> (SortedMap<String, Effect>, SortedMap<String, Impact>) {
    let mut trial = Trial::new(base.fork());
    let services: Vec<String> = {
        let health = serving.health(trial.cluster());
        trial.cluster().services().filter(|service| health(service).is_ok()).map(str::to_owned).collect()
    };
    trial.crash(hosts);
    // Each service has a verdict of its own.
    let _ = trial.wait();
    let impacts = trial.impacts(base);
    let health = serving.health(trial.cluster());
    let mut effects = SortedMap::new();
    for service in services {
        let Some(impact) = impacts.get(&service) else { continue };
        let periods = serving.periods(&service, &impacts).into_iter();
        let too_few = periods.filter(|period| period.reachable < serving.least(&service));
        let time = too_few.fold(SimDuration::ZERO, |sum, period| sum + period.length);
        let seconds = whole_seconds(time.saturating_sub(serving.downtime_anyway(&service, &impacts)));
        let is_on_its_way = |lack| {
            let of_owner = serving.owner(&service, lack).and_then(|owner| impacts.get(owner));
            of_owner.unwrap_or(impact).recovery == Recovery::NotYet
        };
        let effect = match health(&service) {
            Err(lack) if is_on_its_way(lack) => Effect::Unfinished(seconds),
            Err(lack) => Effect::Lasting(lack),
            Ok(_) if seconds == 0 => Effect::Unharmed,
            Ok(_) => Effect::Pause(seconds),
        };
        effects.insert(service, effect);
    }
    (effects, impacts)
}

/// The worst that the loss of one host does to each service of two scenarios after their end, as a table of the services
/// for which that differs. `names` head the columns.
#[must_use]
pub fn compare_losses(names: [&str; 2], scenarios: [&Scenario; 2]) -> String {
    terminal::text(&loss_comparison(names, scenarios, Meter::SILENT)).to_string()
}

/// The content of [`compare_losses`]. The meter counts the losses.
#[must_use]
pub fn loss_comparison(names: [&str; 2], scenarios: [&Scenario; 2], meter: Meter<'_>) -> Vec<Block> {
    (meter.expect)(scenarios.iter().map(|scenario| SEEDS * scenario.setup.hosts.len() as u64).sum());
    let [left, right] = scenarios.map(|scenario| worst_effects(scenario, meter));
    let [first, second] = names.map(printable);
    let mut rows = Vec::new();
    for (service, before) in &left {
        let Some(after) = right.get(service) else { continue };
        let (before, after) = (before.comparable_with(after), after.comparable_with(before));
        let differs = match (before, after) {
            (Effect::Pause(before), Effect::Pause(after)) => before.abs_diff(after) * 4 > before.max(after),
            _ => before != after,
        };
        if differs {
            rows.push(vec![printable(service), before.to_string(), after.to_string()]);
        }
    }
    let tried = format!("The loss of each host was tried with {}", counted(SEEDS, "placement"));
    if rows.is_empty() {
        return vec![Block::plain(format!("{tried}: the services in common are down about equally long."))];
    }
    let table = Block::table(["if a host is lost, at worst", &first, &second], rows);
    vec![table, Block::Gap, Block::faint(format!("{tried}."))]
}

/// The worst that a service has suffered in any placement.
#[derive(Clone, Copy, Default)]
struct WorstEffect {
    /// From the loss of the leader. None if it never had a task there.
    on_leader: Option<Effect>,
    /// From the loss of another host. None if it never had a task on one.
    elsewhere: Option<Effect>,
}

impl WorstEffect {
    /// The worse of the two. The loss of the leader takes longest, so it is left out if only chance has put one side there.
    fn comparable_with(&self, other: &WorstEffect) -> Effect {
        let is_by_chance = other.on_leader.is_none() && self.elsewhere.is_some();
        self.on_leader.filter(|_| !is_by_chance).max(self.elsewhere).unwrap_or(Effect::Unharmed)
    }
}

/// What the loss of one host has done to a service with a task there.
struct Loss {
    service: String,
    is_of_leader: bool,
    effect: Effect,
}

fn worst_effects(scenario: &Scenario, meter: Meter<'_>) -> SortedMap<String, WorstEffect> {
    let losses: Vec<Loss> =
        (0..SEEDS).into_par_iter().flat_map_iter(|seed| single_losses(scenario, seed, meter)).collect();
    let mut worst: SortedMap<String, WorstEffect> = SortedMap::new();
    for Loss { service, is_of_leader, effect } in losses {
        let known = worst.entry(service).or_default();
        let known = if is_of_leader { &mut known.on_leader } else { &mut known.elsewhere };
        *known = Some(effect).max(*known);
    }
    worst
}

/// Loses each host in a trial of its own. All seeds but the first choose among equal nodes at random.
fn single_losses(scenario: &Scenario, seed: u64, meter: Meter<'_>) -> Vec<Loss> {
    let cluster = if seed == 0 {
        run_to_end(scenario, seed)
    } else {
        run_to_end(&with_random_ties(scenario, seed), seed)
    };
    // A proxy or a database has a row of its own, and would hide what differs in the services that need it.
    let serving = Serving::of(&cluster).without_requirements();
    let hosts_of: SortedMap<&str, _> =
        cluster.services().map(|name| (name, running_on(&cluster, name))).collect();
    let base = Base::new(cluster.fork());
    let mut losses = Vec::new();
    for host in scenario.setup.hosts.values().map(|host| &host.name) {
        for (service, effect) in effects(&base, &serving, vec![host.clone()]).0 {
            if hosts_of[service.as_str()].contains(host) || effect != Effect::Unharmed {
                losses.push(Loss { service, is_of_leader: cluster.leader() == Some(host), effect });
            }
        }
        (meter.tick)();
    }
    losses
}
