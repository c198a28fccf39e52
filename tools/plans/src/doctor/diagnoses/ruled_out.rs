//! Removes what the spec of a task rules out from the general causes of its diagnosis.
//!
//! A [`Kind`] lists all that its error can mean, for the manual and for pasted text. Each kind with a cause that presumes a
//! setting has a function here, unless its own file always replaces that cause.
use docker_api::{PortConfig, TaskSpec};
use dumps::history::{ServiceHistory, TaskRecord};

use super::{exits, filters, hosts, mounts, ports, starts, stuck};
use crate::doctor::case::Case;
use crate::doctor::draft::{Draft, Kind};

/// The task that a diagnosis is about.
struct Subject<'s> {
    case: &'s Case<'s>,
    service: &'s ServiceHistory<'s>,
    task: &'s TaskRecord<'s>,
    spec: &'s TaskSpec,
}

type Narrowing = fn(&Subject<'_>, &mut Draft);

const NARROWINGS: [(&Kind, Narrowing); 13] = [
    (&exits::COMPLETE, health_check),
    (&exits::KILLED, memory_limit),
    (&filters::CONSTRAINTS, labels),
    (&filters::PLATFORM, arm_image),
    (&filters::HOST_PORT, host_port),
    (&filters::MAX_REPLICAS, max_replicas),
    (&hosts::NETWORK, networks),
    (&mounts::OTHER, volumes),
    (&ports::KIND, routing_mesh),
    (&starts::LIMIT, limits),
    (&starts::LOGGING, log_server),
    (&stuck::NEW, ingress),
    (&stuck::PENDING, earlier_update),
];

/// Narrows the causes of a draft that still has those of its kind. Pasted text has no specs, and keeps them all.
pub(super) fn remove(
    case: &Case<'_>,
    service: &ServiceHistory<'_>,
    task: &TaskRecord<'_>,
    draft: &mut Draft,
) {
    let narrowing = NARROWINGS.iter().find(|(kind, _)| kind.code == draft.row.code);
    if let Some((_, narrow)) = narrowing.filter(|_| case.pasted.is_none()) {
        narrow(&Subject { case, service, task, spec: &task.task.spec }, draft);
    }
}

fn reword(draft: &mut Draft, cause: usize, text: &str) {
    text.clone_into(&mut draft.row.causes[cause].text);
}

fn health_check(subject: &Subject<'_>, draft: &mut Draft) {
    if !subject.task.may_have_failed_check() {
        draft.row.causes.truncate(1);
    }
}

fn memory_limit(subject: &Subject<'_>, draft: &mut Draft) {
    if subject.spec.resources.limits.as_ref().is_none_or(|limits| limits.memory_bytes == 0) {
        reword(
            draft,
            0,
            "The kernel kills them, because the node has no memory left. They have no memory limit.",
        );
    }
}

fn labels(subject: &Subject<'_>, draft: &mut Draft) {
    if !subject.spec.placement.constraints.iter().any(|text| text.to_lowercase().contains(".labels.")) {
        reword(draft, 0, "A constraint is wrong, or the node for it has not joined.");
    }
}

fn arm_image(subject: &Subject<'_>, draft: &mut Draft) {
    if subject.spec.placement.platforms.iter().all(|platform| platform.architecture != "arm") {
        draft.row.causes.truncate(1);
    }
}

fn may_start_first(service: &ServiceHistory<'_>) -> bool {
    let spec = &service.service.spec;
    spec.update_config.iter().chain(&spec.rollback_config).any(|config| config.order == "start-first")
}

fn host_port(subject: &Subject<'_>, draft: &mut Draft) {
    if !may_start_first(subject.service) {
        reword(draft, 0, "A node can give the port to one task, and another task has it.");
        "Run at most one task with that port on each node, or publish another port."
            .clone_into(&mut draft.advice);
    }
}

fn max_replicas(subject: &Subject<'_>, draft: &mut Draft) {
    if !may_start_first(subject.service) {
        reword(draft, 0, "There are too few nodes for the replicas.");
        "Raise `--replicas-max-per-node`, or add a node.".clone_into(&mut draft.advice);
    }
}

/// The ports that a service publishes through the routing mesh.
fn mesh_ports<'a>(service: &ServiceHistory<'a>) -> impl Iterator<Item = &'a PortConfig> + use<'a> {
    service.service.spec.endpoint_spec.ports.iter().filter(|port| port.publish_mode != "host")
}

fn networks(subject: &Subject<'_>, draft: &mut Draft) {
    let has_ingress = mesh_ports(subject.service).next().is_some();
    if subject.spec.networks.len() + usize::from(has_ingress) < 2 {
        reword(draft, 0, "The network is missing, or the address is taken.");
    }
    let is_local = |id: &String| {
        let network = subject.case.dump.networks.iter().find(|network| network.id == *id);
        network.is_some_and(|network| !matches!(&*network.driver, "" | "overlay"))
    };
    if !has_ingress && subject.spec.networks.iter().all(|attachment| is_local(&attachment.target)) {
        draft.row.causes.truncate(1);
    }
}

fn volumes(subject: &Subject<'_>, draft: &mut Draft) {
    let mounts = &subject.spec.container_spec.mounts;
    if mounts.iter().all(|mount| matches!(&*mount.r#type, "" | "bind" | "tmpfs")) {
        draft.row.causes.truncate(1);
        "Correct the mount, or its source on the node.".clone_into(&mut draft.advice);
    }
}

fn routing_mesh(subject: &Subject<'_>, draft: &mut Draft) {
    let wanted = &subject.service.service.spec.endpoint_spec.ports;
    // The allocator chooses the number of a port that has none in its spec.
    let may_clash = |in_mesh: &PortConfig| {
        in_mesh.published_port == 0 || wanted.iter().any(|port| port.published_port == in_mesh.published_port)
    };
    if subject.case.is_whole() && !subject.case.services.iter().flat_map(mesh_ports).any(may_clash) {
        reword(draft, 0, "A program of the host or a container outside the swarm has it.");
    }
}

fn limits(subject: &Subject<'_>, draft: &mut Draft) {
    match starts::invalid_limit(subject.case, subject.task) {
        Some(limit) => draft.set_cause(limit.cause),
        None => {
            let values = vec![("service", subject.service.name().to_owned())];
            draft.row.causes = starts::OTHER.draft(&values).row.causes;
        }
    }
}

fn log_server(subject: &Subject<'_>, draft: &mut Draft) {
    if subject.spec.log_driver.iter().any(|driver| matches!(&*driver.name, "json-file" | "local")) {
        reword(draft, 0, "An option of the driver is wrong, or it cannot write its file.");
        "Correct the options of the driver.".clone_into(&mut draft.advice);
    }
}

fn ingress(subject: &Subject<'_>, draft: &mut Draft) {
    let exists = subject.case.dump.networks.iter().any(|network| network.ingress);
    if exists || mesh_ports(subject.service).next().is_none() {
        draft.row.causes.truncate(1);
    }
}

fn earlier_update(subject: &Subject<'_>, draft: &mut Draft) {
    if subject.service.service.previous_spec.is_none() && subject.service.update.is_none() {
        reword(draft, 0, "The input does not show why the scheduler has not placed them.");
    }
}
