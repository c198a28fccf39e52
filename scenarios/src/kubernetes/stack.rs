//! What a stack goes through under both systems. Its first deployment alone would show none of their waits.
use std::sync::Arc;

use side_by_side::{End, Measure, Settings, Value};
use sim_core::Keep;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::model::setup::{EntryCheck, Origin, Stimulus, Ties};
use sim_core::model::{ServiceMode, ServiceSpec, Setup, TaskState};

use super::compare;
use crate::shell::quote;
use crate::{Cluster, Scenario, known_images};

/// How long requests go on after the loss. Kubernetes has replaced its pods by then.
const AFTER_LOSS: SimDuration = SimDuration::from_secs(380);
/// How many other ways to break ties are tried.
const OTHER_TIES: u64 = 4;
/// A load balancer in front of the nodes. Without one, both systems would lose the share of the dead node for ever.
const CHECK: EntryCheck = EntryCheck { every: SimDuration::from_secs(1), falls: 1, rises: 1 };

/// The first deployment of a stack, then an update of every service, and then the loss of a node. Each step waits until
/// both systems have settled.
#[must_use]
pub fn with_update_and_loss(first: &Scenario) -> Scenario {
    let (scenario, hits_service) = extended(first);
    if hits_service {
        return scenario;
    }
    // The loss of the leader would add an election that Kubernetes does not have. Other ties put the tasks elsewhere.
    for tie_seed in 1..=OTHER_TIES {
        let mut variant = first.clone();
        variant.setup.settings.ties = Ties::Seeded;
        variant.setup.tie_seed = tie_seed;
        let (candidate, hits_service) = extended(&variant);
        if hits_service {
            return candidate;
        }
    }
    scenario
}

/// The longer scenario, and false if its lost node has none of the services that can be compared.
fn extended(first: &Scenario) -> (Scenario, bool) {
    let mut scenario = Scenario { expectations: Vec::new(), ..first.clone() };
    let mut cluster = Cluster::new(Arc::new(scenario.setup.clone()), scenario.seed, Keep::default());
    cluster.run_for(compare(&scenario, End::WhenSettled).ended().since(cluster.now()));
    let services =
        cluster.objects().services().filter(|(_, service)| !service.removed && !service.mode.is_job());
    let mut services: Vec<_> = services.map(|(_, service)| (service.name.clone(), service.mode)).collect();
    // What has run once, or never runs, has nothing to update.
    services.retain(|(name, _)| cluster.service(name).running() > 0);
    for (name, _) in &services {
        // Both stories show a command that fails.
        _ = cluster.docker(&format!("service update --detach --force {}", quote(name)));
    }
    scenario.setup = cluster.simulation().view().setup().clone();
    scenario.setup.until = SimTime::from_secs(cluster.now().since(SimTime::ZERO).as_secs() + 30);
    let updated = compare(&scenario, End::WhenSettled);
    cluster.run_for(updated.ended().since(cluster.now()));
    services.retain(|(name, mode)| {
        let metric = updated.metric(Measure::ServingAtEnd, name);
        *mode != ServiceMode::Global
            && metric.is_some_and(|serving| serving.kubernetes != Value::NotSimulated)
    });
    let with_data = services_with_data(&first.setup);
    let victim = victim(&cluster, services.iter().map(|(name, _)| (name, with_data.contains(name))));
    if let Some((host, _)) = &victim {
        cluster.crash(host);
    }
    let hits_service = services.is_empty() || victim.is_none_or(|(_, has_services)| has_services);
    let setup = &mut scenario.setup;
    *setup = cluster.simulation().view().setup().clone();
    setup.until = cluster.now() + AFTER_LOSS;
    prolong_traffic(setup);
    let mut settings = Settings::of(setup);
    settings.loses_counterpart = true;
    setup.changed_kubernetes = Some(settings);
    (scenario, hits_service)
}

/// The names of the services that have a mount which seems to hold data.
fn services_with_data(setup: &Setup) -> SortedSet<String> {
    let has_data = |spec: &ServiceSpec| {
        spec.task.container.mounts.iter().any(|mount| {
            let (storage, source) = mount.place(setup);
            mount.seems_to_hold_data(storage, &source)
        })
    };
    known_images::services_of(setup).into_iter().filter(has_data).map(|spec| spec.annotations.name).collect()
}

/// Lets all traffic last until the end of the run. Traffic from outside goes through a load balancer with [`CHECK`].
fn prolong_traffic(setup: &mut Setup) {
    for entry in &setup.timeline {
        let Stimulus::Traffic(id) = entry.stimulus else { continue };
        let source = &mut setup.traffic[id.0 as usize];
        source.lasts = setup.until.since(entry.at);
        if let Origin::Outside { check, .. } = &mut source.origin {
            *check = Some(CHECK);
        }
    }
}

/// The services that have a running task on one host.
#[derive(Default)]
struct HostedServices<'a> {
    movable: SortedSet<&'a String>,
    with_data: SortedSet<&'a String>,
}

/// Chooses the host to crash, and says whether it runs any of `services`, which come with whether they have data.
///
/// It is never the leader or a manager that the quorum needs. The best host runs only services without data, is a worker,
/// and runs many of them.
fn victim<'a>(
    cluster: &Cluster,
    services: impl Iterator<Item = (&'a String, bool)>,
) -> Option<(String, bool)> {
    let managers = cluster.managers();
    let mut hosts: SortedMap<&str, HostedServices<'_>> =
        cluster.objects().names().hosts().map(|(_, name)| (name, HostedServices::default())).collect();
    for (service, has_data) in services {
        let tasks = cluster.tasks(service).into_iter().filter(|task| task.state == TaskState::Running);
        for host in tasks.filter_map(|task| task.host) {
            let Some(hosted) = hosts.get_mut(host.as_str()) else { continue };
            let group = if has_data { &mut hosted.with_data } else { &mut hosted.movable };
            group.insert(service);
        }
    }
    hosts.retain(|host, _| {
        (managers.len() > 2 || !managers.contains(host)) && cluster.leader() != Some(*host)
    });
    let best = hosts.into_iter().rev().max_by_key(|(host, HostedServices { movable, with_data })| {
        (
            !movable.is_empty(),
            with_data.is_empty() != movable.is_empty(),
            !managers.contains(host),
            movable.len(),
        )
    });
    best.map(|(host, hosted)| (host.to_owned(), !hosted.movable.is_empty() || !hosted.with_data.is_empty()))
}
