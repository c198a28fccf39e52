//! How much of its running time a cluster keeps when hosts fail.
use rayon::iter::{IntoParallelIterator, ParallelIterator};
use scenarios::Scenario;
use scenarios::cluster::{Cluster, SimDuration};

use sim_core::model::ServiceMode;

use crate::survive::{running_on, settled};

/// A host that has failed is back after this time.
const REPAIRED_AFTER: SimDuration = SimDuration::from_secs(3_600);
const DAY: f64 = 86_400.0;

/// How much of its running time a cluster keeps.
#[derive(Clone, Debug, PartialEq)]
pub struct Kept {
    /// The part of the time for which tasks run that should, from 0 to 1.
    pub part: f64,
    /// The service that loses the most.
    pub weakest: String,
    /// The same part for this service alone.
    pub weakest_part: f64,
}

/// What the services of a scenario keep if each host fails once in `days` days. None if not all tasks run at its end.
#[must_use]
pub fn kept(scenario: &Scenario, days: f64) -> Option<Kept> {
    let cluster = settled(scenario, scenario.seed);
    let services: Vec<String> = cluster.services().map(str::to_owned).collect();
    if !services.iter().all(|name| cluster.service(name).is_complete()) {
        return None;
    }
    let wanted: Vec<u64> = services.iter().map(|name| cluster.service(name).wanted()).collect();
    let hosts = scenario.setup.hosts.values();
    let copies: Vec<(String, Cluster)> = hosts.map(|host| (host.name.clone(), cluster.fork())).collect();
    let after: Vec<Vec<f64>> =
        copies.into_par_iter().map(|(host, cluster)| lost_seconds(cluster, &host, &services)).collect();
    // Summed in the order of the hosts, so that rounding is the same everywhere.
    let lost = |service: usize| after.iter().map(|after| after[service]).sum::<f64>();
    let lost: Vec<f64> = (0..services.len()).map(lost).collect();
    #[expect(clippy::cast_precision_loss, reason = "clusters have few tasks")]
    let part = |lost: f64, tasks: u64| 1.0 - lost / tasks.max(1) as f64 / (days * DAY);
    let weakest = (0..services.len()).max_by(|one, other| lost[*one].total_cmp(&lost[*other]));
    Some(Kept {
        part: part(lost.iter().sum(), wanted.iter().sum()),
        weakest: weakest.map_or(String::new(), |service| services[service].clone()),
        weakest_part: weakest.map_or(1.0, |service| part(lost[service], wanted[service])),
    })
}

/// Missing tasks of each service, times the seconds that they are missing while a host is down. A task is missing as soon as
/// its container is gone, long before the managers notice; without a majority of them, nothing replaces it.
fn lost_seconds(mut cluster: Cluster, host: &str, services: &[String]) -> Vec<f64> {
    let (second, minute) = (SimDuration::from_secs(1), SimDuration::from_secs(60));
    let mut running: Vec<(SimDuration, Vec<u64>)> = Vec::new();
    let on_host = |name: &String| (cluster.service(name).wanted(), running_on(&cluster, name).contains(host));
    let before: Vec<(u64, bool)> = services.iter().map(on_host).collect();
    let crashed = cluster.now();
    cluster.crash(host);
    while cluster.now().since(crashed) < REPAIRED_AFTER {
        let step = if cluster.now().since(crashed) < minute.times(3) { second } else { minute };
        running.push((step, services.iter().map(|name| cluster.service(name).running()).collect()));
        cluster.run_for(step);
    }
    // A service with one task for each node wants none on the lost host, even if no manager is left to say so.
    let is_global = |name: &str| {
        let mut services = cluster.objects().services();
        services.any(|(_, service)| service.name == name && service.mode == ServiceMode::Global)
    };
    let wanted = services
        .iter()
        .zip(&before)
        .map(|(name, (wanted, is_there))| wanted - u64::from(*is_there && is_global(name)));
    let lost = |(place, wanted): (usize, u64)| {
        let missing = running.iter().map(|(step, running)| {
            #[expect(clippy::cast_precision_loss, reason = "an hour has few seconds")]
            let seconds = (wanted.saturating_sub(running[place]) * step.as_secs()) as f64;
            seconds
        });
        missing.sum()
    };
    wanted.enumerate().map(lost).collect()
}
