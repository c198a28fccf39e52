//! What one loss of hosts does to the services of a cluster.
use std::collections::BTreeMap;
use std::fmt;

use rayon::iter::{IntoParallelIterator, ParallelIterator};
use reports::{Table, counted};
use scenarios::Scenario;
use scenarios::cluster::{Cluster, SimDuration};

use crate::end_state::run_to_end;
use crate::format::{COLUMN_GAP, printable};
use crate::serving::{DownReason, Serving};

/// How long the cluster has to replace what was lost.
pub(crate) const RECOVERY_TIME: SimDuration = SimDuration::from_secs(120);
/// The number of placements with which two stacks are compared.
const SEEDS: u64 = 5;

/// What a loss does to a service, the worst last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Effect {
    /// The service serves all the time.
    Unharmed,
    /// The service serves again after so many seconds.
    Pause(u64),
    /// The service does not serve at the end of [`RECOVERY_TIME`].
    Lasting(DownReason),
}

impl fmt::Display for Effect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Effect::Unharmed => f.write_str("keeps a task"),
            Effect::Pause(seconds) => write!(f, "is down for {seconds} s"),
            Effect::Lasting(DownReason::ProxyDown) => f.write_str("stays without a proxy"),
            Effect::Lasting(DownReason::TasksDown) => f.write_str("stays down"),
            Effect::Lasting(DownReason::DataLeft) => f.write_str("starts elsewhere without its data"),
        }
    }
}

/// What the simultaneous crash of hosts does to each service that serves.
pub(crate) fn effects(cluster: &Cluster, serving: &Serving, hosts: &[&String]) -> BTreeMap<String, Effect> {
    let before = serving.health(cluster);
    let services = cluster.services().filter(|service| before(service).is_ok());
    let mut effects: BTreeMap<String, Effect> =
        services.map(|name| (name.to_owned(), Effect::Unharmed)).collect();
    let mut cluster = cluster.fork();
    hosts.iter().for_each(|host| cluster.crash(host));
    for second in 1..=RECOVERY_TIME.as_secs() {
        cluster.run_for(SimDuration::from_secs(1));
        let health = serving.health(&cluster);
        for (service, effect) in &mut effects {
            match (health(service).err(), *effect) {
                (Some(reason), _) => *effect = Effect::Lasting(reason),
                (None, Effect::Lasting(_)) => *effect = Effect::Pause(second),
                (None, Effect::Unharmed | Effect::Pause(_)) => {}
            }
        }
    }
    effects
}

/// The worst that the loss of one host does to each service of two scenarios after their end, as a table of the services
/// for which that differs. `names` head the columns.
#[must_use]
pub fn compare_losses(names: [&str; 2], scenarios: [&Scenario; 2]) -> String {
    let [left, right] = scenarios.map(worst_effects);
    let [first, second] = names.map(printable);
    let mut table = Table::with_header(["if a host is lost, at worst", &first, &second]).gap(COLUMN_GAP);
    for (service, effect) in &left {
        let differs = |other: &&Effect| match (effect, other) {
            (Effect::Pause(effect), Effect::Pause(other)) => effect.abs_diff(*other) * 4 > *effect.max(other),
            _ => effect != *other,
        };
        if let Some(other) = right.get(service).filter(differs) {
            table.row([printable(service), effect.to_string(), other.to_string()]);
        }
    }
    let tried = format!("The loss of each host was tried with {}", counted(SEEDS, "seed"));
    match table.is_empty() {
        true => format!("{tried}: the services in common are affected about equally.\n"),
        false => format!("{table}\n{tried}, and the cluster had two minutes to recover.\n"),
    }
}

fn worst_effects(scenario: &Scenario) -> BTreeMap<String, Effect> {
    let of_seed = |seed| {
        let cluster = run_to_end(scenario, seed);
        // A proxy has a row of its own, and would hide what differs behind it.
        let serving = Serving::of(&cluster).without_proxies();
        scenario
            .setup
            .hosts
            .values()
            .flat_map(|host| effects(&cluster, &serving, &[&host.name]))
            .collect::<Vec<_>>()
    };
    let mut worst = BTreeMap::new();
    for (service, effect) in (0..SEEDS).into_par_iter().flat_map_iter(of_seed).collect::<Vec<_>>() {
        let known = worst.entry(service).or_insert(effect);
        *known = effect.max(*known);
    }
    worst
}
