//! Networks without a free address.
use std::collections::BTreeSet;

use scenarios::dump::DumpedNetwork;
use scenarios::dump::internal::{ErrorClass, ServiceHistory};
use sim_core::model::{PublishMode, TaskState};

use crate::doctor::Topic;
use crate::doctor::case::Case;
use crate::doctor::commands::words;
use crate::doctor::draft::{Candidate, Draft, Kind};
use crate::doctor::group::Group;
use crate::words::list;

pub(super) const KIND: Kind = Kind {
    code: "subnet-full",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::NoAddress],
    text: "A network of {services} has no free address.",
    causes: &[(
        "Each task, each service and each node on a network takes an address.",
        "docker network inspect --verbose {network}",
    )],
    advice: "Run fewer tasks on it, or move its services to a network with a larger subnet.",
};

/// A network of a service whose addresses are all taken, with their number. The copy has another ingress network, so this counts in the dump.
pub(super) fn full<'a>(case: &Case<'a>, service: &ServiceHistory<'a>) -> Option<(&'a DumpedNetwork, u64)> {
    let mut attached = case.dump.networks.iter().filter(|network| is_attached(case, service, network));
    attached.find_map(|network| {
        let bits = network
            .ipam
            .config
            .iter()
            .filter_map(|pool| 32_u32.checked_sub(pool.subnet.split_once('/')?.1.parse().ok()?));
        let usable: u64 = bits.map(|bits| (1_u64 << bits).saturating_sub(3)).sum();
        let services: Vec<_> =
            case.services.iter().filter(|member| is_attached(case, member, network)).collect();
        let tasks = services
            .iter()
            .flat_map(|member| member.tasks())
            .filter(|task| (TaskState::Pending..=TaskState::Running).contains(&task.state));
        let nodes: BTreeSet<_> =
            tasks.clone().map(|record| &record.task.node_id).filter(|node| !node.is_empty()).collect();
        let nodes = if network.ingress { case.dump.nodes.len() } else { nodes.len() };
        let with_address =
            services.iter().filter(|member| member.service.spec.endpoint_spec.mode != "dnsrr").count();
        (usable > 0 && (tasks.count() + nodes + with_address) as u64 >= usable).then_some((network, usable))
    })
}

fn is_attached(case: &Case<'_>, service: &ServiceHistory<'_>, network: &DumpedNetwork) -> bool {
    let ports = || {
        case.spec(service.name())
            .into_iter()
            .flat_map(|spec| &spec.endpoint)
            .flat_map(|endpoint| &endpoint.ports)
    };
    network.ingress && ports().any(|port| port.publish_mode != PublishMode::Host)
        || service
            .service
            .spec
            .task_template
            .networks
            .iter()
            .any(|attachment| attachment.target == network.id)
}

pub(super) fn explain(group: &Group<'_, '_>, draft: &mut Draft) {
    let case = group.case;
    let Some((network, usable)) = full(case, group.service()) else { return };
    let subnets: Vec<_> = network.ipam.config.iter().map(|pool| &pool.subnet).collect();
    draft.set_cause(format!(
        "{} ({}) has {usable} addresses, and each task, service and node on it takes one.",
        network.name,
        list(&subnets)
    ));
    if network.ingress {
        "Publish fewer tasks, or create the ingress network again with a larger subnet. No service may publish a port meanwhile.".clone_into(&mut draft.advice);
        return;
    }
    draft.candidates.extend(relocation(group, network));
}

/// Moves all services of a network to a new one.
pub(super) fn relocation(group: &Group<'_, '_>, network: &DumpedNetwork) -> Option<Candidate> {
    let case = group.case;
    let is_free = |start: &String| {
        case.dump
            .networks
            .iter()
            .flat_map(|existing| &existing.ipam.config)
            .all(|pool| !pool.subnet.starts_with(start))
    };
    let subnet = (200..255).map(|number| format!("10.{number}.")).find(is_free)? + "0.0/22";
    let name = format!("{}-2", network.name);
    let options = [
        (network.attachable, "--attachable"),
        (network.internal, "--internal"),
        (network.options.contains_key("encrypted"), "--opt=encrypted"),
    ];
    let options: Vec<&str> = options.into_iter().filter_map(|(has, flag)| has.then_some(flag)).collect();
    let mut commands = vec![words(
        &[&["network", "create", "-d", "overlay", "--subnet", &subnet], &options[..], &[&name]].concat(),
    )];
    for service in case.services.iter().filter(|member| is_attached(case, member, network)) {
        let attachments = service
            .service
            .spec
            .task_template
            .networks
            .iter()
            .filter(|attachment| attachment.target == network.id);
        let attachment = attachments
            .flat_map(|attachment| &attachment.aliases)
            .fold(format!("name={name}"), |all, alias| format!("{all},alias={alias}"));
        commands.push(case.update(service, &["--network-rm", &network.name, "--network-add", &attachment]));
    }
    let text = "Move its services to a new network with a large subnet. Their tasks are replaced, and cannot all reach each other meanwhile. Let each command finish before the next.";
    let candidate = group.assumed(text, "nothing else uses that subnet or names the old network", &[]);
    Some(Candidate { commands, ..candidate })
}
