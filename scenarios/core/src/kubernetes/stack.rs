//! What a stack goes through under both systems. Its first deployment alone would show none of their waits.
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use side_by_side::{End, Measure, Settings, Value};
use sim_core::Keep;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::{EntryCheck, Origin, Stimulus, Ties};
use sim_core::model::{ServiceMode, ServiceSpec, TaskState};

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
    // The loss of the leader would add an election that Kubernetes does not have. Other ties put the tasks elsewhere.
    let others = (1..=OTHER_TIES).filter(|_| !hits_service).map(|tie_seed| {
        let mut other = first.clone();
        other.setup.settings.ties = Ties::Seeded;
        other.setup.extensions_mut().tie_seed = tie_seed;
        extended(&other)
    });
    others.into_iter().find(|(_, hits_service)| *hits_service).map_or(scenario, |(other, _)| other)
}

/// The longer scenario, and false if its lost node has none of the services that can be compared.
fn extended(first: &Scenario) -> (Scenario, bool) {
    let mut scenario = Scenario { expectations: Vec::new(), ..first.clone() };
    let mut cluster = Cluster::new(Arc::new(scenario.setup.clone()), scenario.seed, Keep::default());
    cluster.run_for(compare(&scenario, End::WhenSettled).ended().since(cluster.now()));
    let services = cluster.objects().services().filter(|(_, own)| !own.removed && !own.mode.is_job());
    let mut services: Vec<_> = services.map(|(_, own)| (own.name.clone(), own.mode)).collect();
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
        *mode != ServiceMode::Global && metric.is_some_and(|own| own.kubernetes != Value::NotSimulated)
    });
    let specs = known_images::services_of(&first.setup);
    let has_data = |spec: &&ServiceSpec| {
        spec.task.container.mounts.iter().any(|mount| {
            let (storage, source) = mount.place(&first.setup);
            mount.seems_to_hold_data(storage, &source)
        })
    };
    let with_data: BTreeSet<&String> =
        specs.iter().filter(has_data).map(|spec| &spec.annotations.name).collect();
    let victim = victim(&cluster, services.iter().map(|(name, _)| (name, with_data.contains(name))));
    victim.iter().for_each(|(host, _)| cluster.crash(host));
    let hits_service = services.is_empty() || victim.is_none_or(|(_, has_services)| has_services);
    let setup = &mut scenario.setup;
    *setup = cluster.simulation().view().setup().clone();
    setup.until = cluster.now() + AFTER_LOSS;
    for entry in &setup.timeline {
        let Stimulus::Traffic(id) = entry.stimulus else { continue };
        let source = &mut setup.traffic[id.0 as usize];
        source.lasts = setup.until.since(entry.at);
        if let Origin::Outside { check, .. } = &mut source.origin {
            *check = Some(CHECK);
        }
    }
    let mut settings = Settings::of(setup);
    settings.loses_counterpart = true;
    settings.override_in(setup);
    (scenario, hits_service)
}

/// The host with the most of these services that have no data, if possible a worker, and whether it has any of them. Neither
/// the leader, nor one that the quorum needs.
fn victim<'a>(
    cluster: &Cluster,
    services: impl Iterator<Item = (&'a String, bool)>,
) -> Option<(String, bool)> {
    let (managers, nodes) = (cluster.managers(), cluster.objects().names().hosts());
    let mut hosts: BTreeMap<&str, [BTreeSet<&String>; 2]> =
        nodes.map(|(_, name)| (name, Default::default())).collect();
    for (service, has_data) in services {
        let tasks = cluster.tasks(service).into_iter().filter(|task| task.state == TaskState::Running);
        for host in tasks.filter_map(|task| task.host) {
            hosts
                .get_mut(host.as_str())
                .into_iter()
                .for_each(|own| _ = own[usize::from(has_data)].insert(service));
        }
    }
    hosts.retain(|host, _| {
        (managers.len() > 2 || !managers.contains(host)) && cluster.leader() != Some(*host)
    });
    let best = hosts.into_iter().rev().max_by_key(|(host, [movable, with_data])| {
        (
            !movable.is_empty(),
            with_data.is_empty() != movable.is_empty(),
            !managers.contains(host),
            movable.len(),
        )
    });
    best.map(|(host, services)| (host.to_owned(), services.iter().any(|own| !own.is_empty())))
}
