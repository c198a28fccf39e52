//! The availability of a cluster whose hosts fail one at a time.
pub(crate) mod attempt;
pub(crate) mod updates;

use std::collections::BTreeSet;

use rayon::iter::{IntoParallelIterator, ParallelIterator};
use scenarios::Scenario;
use scenarios::cluster::{Cluster, SimDuration};
use sim_core::model::ServiceMode;

use crate::end_state::{run_to_end, running_on};
use crate::serving::{DownReason, Serving};

/// The time to repair a host.
const REPAIR_TIME: SimDuration = SimDuration::from_secs(3_600);
const DAY: f64 = 86_400.0;

/// The expected availability of a cluster: the proportion of the desired replica time in which tasks run, with the data in
/// their mounts and behind a proxy that runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Availability {
    /// The availability of all tasks together, from 0 to 1.
    pub part: f64,
    /// The service with the lowest availability; the first one of several. Empty if there is no service.
    pub weakest: String,
    /// The availability of this service, from 0 to 1.
    pub weakest_part: f64,
}

/// An availability, and what lowers it besides tasks that do not run.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Sizing {
    /// The expected availability.
    pub availability: Availability,
    /// The services that start without their data after the loss of some host. They count as down until it is back.
    pub without_data: Vec<String>,
    /// The services of `without_data`, and those that count as up although a replica starts without its data: that was in an
    /// anonymous volume, or other replicas have theirs.
    pub without_some_data: Vec<String>,
    /// The services that lose the proxy in front of them with some host. They count as down until a proxy runs.
    pub without_proxy: Vec<String>,
}

/// What the loss of a host costs a service.
struct Cost {
    host: String,
    service: String,
    is_global: bool,
    /// The fewest of its tasks that have run, and those that run at the end.
    fewest: u64,
    last: u64,
    replica_seconds: f64,
    reasons: BTreeSet<DownReason>,
    /// True if any replica starts without its data, even if the service still serves.
    leaves_data: bool,
}

impl Cost {
    fn running(&self, is_lasting: bool) -> u64 {
        if is_lasting { self.last } else { self.fewest }
    }
}

/// The availability of the services of a scenario if each host fails once in `days` days and is repaired after an hour.
/// None if not all tasks run at the end of the scenario.
#[must_use]
pub fn availability(scenario: &Scenario, days: f64) -> Option<Availability> {
    sizing(scenario, days).map(|sizing| sizing.availability)
}

/// Like [`availability`], with the services that suffer from lost data or a lost proxy.
#[must_use]
pub fn sizing(scenario: &Scenario, days: f64) -> Option<Sizing> {
    with_costs(scenario, days).map(|(sizing, _)| sizing)
}

fn with_costs(scenario: &Scenario, days: f64) -> Option<(Sizing, Vec<Cost>)> {
    let cluster = run_to_end(scenario, scenario.seed);
    let services: Vec<String> = cluster.services().map(str::to_owned).collect();
    let statuses = cluster.service_statuses();
    if !statuses.values().all(|status| status.is_complete()) {
        return None;
    }
    let desired: Vec<u64> = services.iter().map(|name| statuses[name.as_str()].wanted()).collect();
    let hosts = scenario.setup.hosts.values();
    let copies: Vec<(String, Cluster)> = hosts.map(|host| (host.name.clone(), cluster.fork())).collect();
    let by_host: Vec<Vec<Cost>> =
        copies.into_par_iter().map(|(host, cluster)| costs(cluster, &host, &services, &desired)).collect();
    // Summed in the order of the hosts, so that rounding is the same everywhere.
    let lost: Vec<f64> = (0..services.len())
        .map(|index| by_host.iter().map(|costs| costs[index].replica_seconds).sum())
        .collect();
    #[expect(clippy::cast_precision_loss, reason = "clusters have few tasks")]
    let proportion = |lost: f64, tasks: u64| 1.0 - lost / tasks.max(1) as f64 / (days * DAY);
    let by_service = lost.iter().zip(&desired).map(|(lost, tasks)| proportion(*lost, *tasks));
    let weakest =
        services.iter().cloned().zip(by_service).min_by(|(_, left), (_, right)| left.total_cmp(right));
    let (weakest, weakest_part) = weakest.unwrap_or((String::new(), 1.0));
    let suffering = |is_hurt: &dyn Fn(&Cost) -> bool| {
        let suffers = |index: &usize| by_host.iter().any(|costs| is_hurt(&costs[*index]));
        (0..services.len()).filter(suffers).map(|index| services[index].clone()).collect()
    };
    let sizing = Sizing {
        availability: Availability {
            part: proportion(lost.iter().sum(), desired.iter().sum()),
            weakest,
            weakest_part,
        },
        without_data: suffering(&|cost| cost.reasons.contains(&DownReason::DataLeft)),
        without_some_data: suffering(&|cost| cost.leaves_data),
        without_proxy: suffering(&|cost| cost.reasons.contains(&DownReason::ProxyDown)),
    };
    Some((sizing, by_host.into_iter().flatten().collect()))
}

/// The replica seconds that each service loses while a host is down. A task is missing as soon as
/// its container is gone, long before the managers notice; without a quorum, nothing replaces it.
fn costs(mut cluster: Cluster, host: &str, services: &[String], desired: &[u64]) -> Vec<Cost> {
    let serving = Serving::of(&cluster);
    let mut reasons = vec![BTreeSet::new(); services.len()];
    let mut leaves_data = vec![false; services.len()];
    let second = SimDuration::from_secs(1);
    let minute = SimDuration::from_secs(60);
    let mut running: Vec<(SimDuration, Vec<u64>)> = Vec::new();
    // A global service needs no task on the lost host, even if no manager is left to say so, unless that is its only one.
    let global = cluster.objects().services().filter(|(_, service)| service.mode == ServiceMode::Global);
    let global: BTreeSet<String> = global.map(|(_, service)| service.name.clone()).collect();
    let names = global.iter();
    let is_spared: BTreeSet<String> =
        names.filter(|name| running_on(&cluster, name).contains(host)).cloned().collect();
    let mut fewest = desired.to_vec();
    let mut last = desired.to_vec();
    let crashed = cluster.now();
    let mut seen = None;
    cluster.crash(host);
    while cluster.now().since(crashed) < REPAIR_TIME {
        let step = if cluster.now().since(crashed) < minute.times(3) { second } else { minute };
        let changes = Some(cluster.simulation().change_count());
        if let Some((span, _)) = running.last_mut().filter(|_| seen == changes) {
            *span = *span + step;
        } else {
            let statuses = cluster.service_statuses();
            last = services
                .iter()
                .map(|name| statuses.get(name.as_str()).map_or(0, |status| status.alive()))
                .collect();
            fewest.iter_mut().zip(&last).for_each(|(fewest, now)| *fewest = (*fewest).min(*now));
            leaves_data
                .iter_mut()
                .zip(services)
                .for_each(|(left, name)| *left |= serving.has_left_any_data(&cluster, name));
            let health = serving.health(&cluster);
            let serve = |(name, reasons): (&String, &mut BTreeSet<DownReason>)| {
                health(name).inspect_err(|reason| _ = reasons.insert(*reason)).unwrap_or(0)
            };
            running.push((step, services.iter().zip(&mut reasons).map(serve).collect()));
        }
        seen = changes;
        cluster.run_for(step);
    }
    let wanted = services
        .iter()
        .zip(desired)
        .map(|(name, wanted)| wanted - u64::from(*wanted > 1 && is_spared.contains(name)));
    let lost = |(index, wanted): (usize, u64)| {
        let missing = running.iter().map(|(step, running)| {
            #[expect(clippy::cast_precision_loss, reason = "an hour has few seconds")]
            let seconds = (wanted.saturating_sub(running[index]) * step.as_secs()) as f64;
            seconds
        });
        missing.sum()
    };
    wanted
        .enumerate()
        .map(lost)
        .zip(reasons)
        .enumerate()
        .map(|(index, (replica_seconds, reasons))| Cost {
            host: host.to_owned(),
            service: services[index].clone(),
            is_global: global.contains(&services[index]),
            fewest: fewest[index],
            last: last[index],
            replica_seconds,
            reasons,
            leaves_data: leaves_data[index],
        })
        .collect()
}
