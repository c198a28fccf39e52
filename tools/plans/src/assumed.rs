//! What a plan assumes about a cluster of which it has no dump.
mod proxy;

use scenarios::known_images;
use sim_core::model::command::StackDeploy;
use sim_core::model::constraint::{self, Operator};
use sim_core::model::setup::SwarmPart;
use sim_core::model::{FileKind, FileSpec, HostId, NetworkSpec, ServiceMode, ServiceSpec, Setup};

pub(crate) use self::proxy::{is_proxy, proxy};

pub(crate) fn is_same(left: &FileSpec, right: &FileSpec) -> bool {
    left.kind == right.kind && left.annotations.name == right.annotations.name
}

/// True if a service runs a known proxy that asks an engine for the labels of services.
fn polls_engine(spec: &ServiceSpec) -> bool {
    let known = known_images::of_reference(&spec.task.container.image);
    known.is_some_and(|image| matches!(image.name(), "traefik" | "caddy-docker-proxy"))
}

/// Gives a synthetic cluster what a stack requires: CPUs for its limits, node labels, and external networks, secrets
/// and configs.
pub(crate) fn provide_prerequisites(setup: &mut Setup, deploy: &StackDeploy) {
    const CPU: i64 = 1_000_000_000;
    let limits =
        deploy.services.iter().filter_map(|create| create.spec.task.resources.as_ref()?.limits.as_ref());
    let largest = limits.map(|limits| limits.nano_cpus).max().unwrap_or(0);
    let whole_cpus = largest.saturating_add(CPU - 1) / CPU * CPU;
    for host in setup.hosts.values_mut() {
        host.resources.nano_cpus = host.resources.nano_cpus.max(whole_cpus);
    }
    // A proxy that polls its engine only works on a manager, so its labels go there, before others can ask for them.
    let (proxies, others): (Vec<_>, Vec<_>) =
        deploy.services.iter().partition(|create| polls_engine(&create.spec));
    for create in proxies.into_iter().chain(others) {
        let constraints = create.spec.task.constraints();
        let wanted = |name: &str| {
            constraints
                .iter()
                .find(|constraint| constraint.key() == name && constraint.operator() == Operator::Equal)
                .map(|constraint| constraint.value())
        };
        let labels: Vec<(String, String)> = constraints
            .iter()
            .filter(|constraint| constraint.operator() == Operator::Equal)
            .filter_map(|constraint| {
                let name = constraint::label_name(constraint.key(), "node.labels.")?;
                Some((name.to_owned(), constraint.value().to_owned()))
            })
            .collect();
        let hostname = wanted("node.hostname").map(str::to_owned);
        if labels.is_empty() && hostname.is_none() {
            continue;
        }
        let part = match wanted("node.role") {
            Some("manager") => SwarmPart::Manager,
            None if polls_engine(&create.spec) => SwarmPart::Manager,
            _ => SwarmPart::Worker,
        };
        let fits = |id: &HostId| {
            let host = setup.hosts.get(*id).expect("it is one of them");
            let has_room =
                |(name, value): &(String, String)| host.labels.get(name).is_none_or(|known| known == value);
            labels.iter().all(has_room)
                && hostname
                    .as_ref()
                    .is_none_or(|name| host.hostname.as_ref().is_none_or(|known| known == name))
        };
        let mut hosts: Vec<HostId> = setup.hosts.ids().filter(fits).collect();
        hosts.sort_by_key(|id| {
            let host = setup.hosts.get(*id).expect("it is one of them");
            let has = |(name, value): &(String, String)| host.labels.get(name) == Some(value);
            (!labels.iter().all(has), host.part != part, host.hostname != hostname, host.labels.len())
        });
        // With a limit for each node, one is not enough.
        let limit = create.spec.task.placement.as_ref().map_or(0, |placement| placement.max_replicas);
        let replicas = if let ServiceMode::Replicated { replicas } = create.spec.mode { replicas } else { 1 };
        let needed = if limit > 0 && hostname.is_none() { replicas.div_ceil(limit).max(1) } else { 1 };
        for id in hosts.into_iter().take(usize::try_from(needed).unwrap_or(usize::MAX)) {
            let host = setup.hosts.get_mut(id).expect("it is one of them");
            host.labels.extend(labels.iter().cloned());
            host.hostname = hostname.clone().or(host.hostname.take());
        }
    }
    provide_objects(setup, deploy, |_| true);
}

/// Gives a cluster the external networks, secrets and configs of a stack whose names are wanted.
pub(crate) fn provide_objects(setup: &mut Setup, deploy: &StackDeploy, is_wanted: impl Fn(&str) -> bool) {
    let existing = &mut setup.initial.existing;
    for name in deploy.external_networks.iter().filter(|name| is_wanted(name)) {
        if existing.networks.iter().all(|network| network.annotations.name != *name) {
            let mut network = NetworkSpec { attachable: true, ..NetworkSpec::default() };
            network.annotations.name.clone_from(name);
            existing.networks.push(network);
        }
    }
    for create in &deploy.services {
        for kind in FileKind::ALL {
            for reference in
                create.spec.task.container.files(kind).iter().filter(|file| is_wanted(&file.name))
            {
                let spec = FileSpec::new(kind, &reference.name, &[]);
                let is_known = |known: &FileSpec| is_same(known, &spec);
                if !deploy.files.iter().any(is_known) && !existing.files.iter().any(is_known) {
                    existing.files.push(spec);
                }
            }
        }
    }
}
