//! What a plan assumes about a cluster of which it has no dump.
pub mod dump;
mod equipment;
mod nodes;
mod proxy;

use docker_commands::unknown::Unknown;
use scenarios::known_images;
pub use scenarios::sites::is_assumed_proxy as is_proxy;
use sim_core::kernel::SortedMap;
use sim_core::model::command::StackDeploy;
use sim_core::model::setup::ProxyKind;
use sim_core::model::{Constraint, FileKind, FileSpec, NetworkSpec, ServiceSpec, Setup};

pub use self::equipment::{NodeSize, has_wrong_driver, usual_resources};
pub(crate) use self::nodes::as_written;
pub use self::nodes::{added, as_simulated, eligible, is_assumed, wanted};
pub use self::proxy::{proxy, proxy_name};
use super::stated::StatedCluster;
use crate::assumption::Assumption;

/// True if a constraint asks for a value of which it is not known whether a node has it.
pub fn is_open(constraint: &Constraint, stated: &StatedCluster, unknown: &Unknown) -> bool {
    is_assumed(constraint) && (!stated.decides(constraint) || unknown.is_in(&wanted(constraint)))
}

/// True if two secrets or configs have the same kind and name, whatever their content.
pub fn is_same(left: &FileSpec, right: &FileSpec) -> bool {
    left.kind == right.kind && left.annotations.name == right.annotations.name
}

/// The kind of proxy that a service runs, if it is a known one that asks an engine for the labels of services.
pub fn polling_kind(spec: &ServiceSpec) -> Option<ProxyKind> {
    match known_images::of_reference(&spec.task.container.image)?.name() {
        "traefik" => Some(ProxyKind::Traefik),
        "caddy-docker-proxy" => Some(ProxyKind::Caddy),
        _ => None,
    }
}

/// Gives a synthetic cluster what the new and the old files require: labels, plugins and resources of nodes, and external
/// networks, secrets and configs. Returns further constraints for the first placement of the old tasks, by service.
pub fn provide_prerequisites(
    setup: &mut Setup,
    deploy: &StackDeploy,
    was: Option<&StackDeploy>,
    (stated, unknown): (&StatedCluster, &Unknown),
    size: NodeSize,
    assumptions: &mut Vec<Assumption>,
) -> SortedMap<String, Vec<String>> {
    let deploys: Vec<&StackDeploy> = std::iter::once(deploy).chain(was).collect();
    let pins = nodes::meet_constraints(
        setup,
        deploy,
        was,
        &|constraint| is_open(constraint, stated, unknown),
        assumptions,
    );
    assumptions.extend(equipment::install_plugins(setup, &deploys));
    assumptions.extend(equipment::enlarge(setup, &deploys, stated, size));
    for deploy in deploys {
        provide_objects(setup, deploy, |_| true);
    }
    pins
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
