//! Networks without a free address.
use docker_api::Network;
use docker_commands::api::convert::address_range;
use dumps::Dump;
use dumps::errors::ErrorClass;
use dumps::history::ServiceHistory;
use dumps::objects::{VXLAN_OPTION, unused_name};
use from_stack::dump::{Digests, has_digest, with_digests};
use from_stack::words::{distinct, list, variable_name};
use sim_core::kernel::SortedSet;
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{PublishMode, TaskState};

use crate::doctor::Topic;
use crate::doctor::case::Case;
use crate::doctor::commands::words;
use crate::doctor::draft::{Advice, Candidate, Draft, Kind};
use crate::doctor::group::Group;

pub(super) const KIND: Kind = Kind {
    code: "subnet-full",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::NoAddress],
    text: "A network of {services} has no free address.",
    causes: &[(
        "Each task, each service and each node on a network takes an address.",
        "docker network inspect --verbose {network}",
    )],
    advice: Advice::Table(Obstacle::NoAddress),
};

/// A network of a service whose addresses are all taken in the dump, with the number of its usable addresses.
pub(super) fn full<'a>(case: &Case<'a>, service: &ServiceHistory<'a>) -> Option<(&'a Network, u64)> {
    let mut attached = case.dump.networks.iter().filter(|network| is_attached(case, service, network));
    attached.find_map(|network| {
        let bits =
            network.ipam.config.iter().filter_map(|pool| 32_u8.checked_sub(address_range(&pool.subnet)?.1));
        let usable: u64 = bits.map(|bits| (1_u64 << bits).saturating_sub(3)).sum();
        let services: Vec<_> =
            case.services.iter().filter(|member| is_attached(case, member, network)).collect();
        let tasks = services
            .iter()
            .flat_map(|member| member.tasks())
            .filter(|task| (TaskState::Pending..=TaskState::Running).contains(&task.state));
        let nodes: SortedSet<_> =
            tasks.clone().map(|record| &record.task.node_id).filter(|node| !node.is_empty()).collect();
        let nodes = if network.ingress { case.dump.nodes.len() } else { nodes.len() };
        let with_address =
            services.iter().filter(|member| member.service.spec.endpoint_spec.mode != "dnsrr").count();
        (usable > 0 && (tasks.count() + nodes + with_address) as u64 >= usable).then_some((network, usable))
    })
}

/// True if a service is on a network. A port in the routing mesh puts it on the ingress network.
pub(super) fn is_attached(case: &Case<'_>, service: &ServiceHistory<'_>, network: &Network) -> bool {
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

/// Names the full network, and offers a move to a larger one unless it is the ingress network.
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
pub(super) fn relocation(group: &Group<'_, '_>, network: &Network) -> Option<Candidate> {
    let case = group.case;
    let is_free = |start: &String| {
        case.dump
            .networks
            .iter()
            .flat_map(|existing| &existing.ipam.config)
            .all(|pool| !pool.subnet.starts_with(start))
    };
    let subnet = (200..255).map(|number| format!("10.{number}.")).find(is_free)? + "0.0/22";
    let name = unused_name(&network.name, |name| {
        case.dump.networks.iter().any(|existing| existing.name.eq_ignore_ascii_case(name))
    });
    let mut create = words(&["network", "create", "-d", "overlay", "--subnet", &subnet]);
    let mut left_out = copy_settings(network, &mut create);
    create.push(name.clone());
    let mut commands = vec![create];
    for service in case.services.iter().filter(|member| is_attached(case, member, network)) {
        let mut fields = vec![format!("name={name}")];
        for attachment in service
            .service
            .spec
            .task_template
            .networks
            .iter()
            .filter(|attachment| attachment.target == network.id)
        {
            fields.extend(attachment.aliases.iter().map(|alias| format!("alias={alias}")));
            for option in attachment.driver_opts.keys() {
                left_out.push(format!("the driver option {} of {}", variable_name(option), service.name()));
            }
        }
        commands
            .push(case.update(service, &["--network-rm", &network.name, "--network-add", &fields.join(",")]));
    }
    let mut text = "Move its services to a new network with a large subnet. Their tasks are replaced, and cannot all reach each other meanwhile. Let each command finish before the next.".to_owned();
    if !left_out.is_empty() {
        text += &format!(
            " First add to the commands what is concealed or not simulated, as `docker inspect` shows it: {}.",
            distinct(left_out).join(", ")
        );
    }
    let candidate = group.assumed(text, "nothing else uses that subnet or names the old network", &[]);
    Some(Candidate { commands, assumes_success: false, ..candidate })
}

/// Adds the flags to `network create` that give a new network the settings of an old one, except for its IPv4 subnets and VXLAN IDs.
/// Returns the settings that it leaves out, because their values may be secret or cannot be tried.
fn copy_settings(network: &Network, create: &mut Vec<String>) -> Vec<String> {
    create.extend(network.attachable.then(|| "--attachable".to_owned()));
    create.extend(network.internal.then(|| "--internal".to_owned()));
    // The answers of an engine have all values in clear text. Only those that a dump would show are printed.
    let concealed =
        with_digests(Dump { networks: vec![network.clone()], ..Dump::default() }, &Digests::numbered());
    let mut left_out = Vec::new();
    for (option, value) in network.options.iter().filter(|(option, _)| *option != VXLAN_OPTION) {
        let shown = concealed.networks[0].options.get(option);
        // The overlay driver ignores the value of `encrypted`.
        if option == "encrypted" || value.is_empty() && shown.is_some() {
            create.push(format!("--opt={option}"));
        } else if shown == Some(value) && !has_digest(value) {
            create.push(format!("--opt={option}={value}"));
        } else {
            left_out.push(format!("the option {}", variable_name(option)));
        }
    }
    let labels = network.labels.keys().filter(|label| !label.starts_with("com.docker."));
    left_out.extend(labels.map(|label| format!("the label {}", variable_name(label))));
    if network.ipam.config.iter().any(|pool| pool.subnet.contains(':')) {
        left_out.push("`--ipv6` with a new subnet".to_owned());
    }
    if !matches!(network.ipam.driver.as_str(), "" | "default") {
        left_out.push("the IPAM driver".to_owned());
    }
    left_out
}
