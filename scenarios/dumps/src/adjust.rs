//! Adjusts what a simulated cluster cannot have, so that one odd value does not stop all plans and trials.
//!
//! Each adjustment comes with a remark. Specs that docker would refuse are left to the errors of the scenario.
use std::collections::BTreeMap;

use docker_api::Task;
use sim_core::kernel::SortedSet;
use sim_core::model::HEARTBEAT_EPSILON;
use sim_core::model::constraint::Constraint;
use sim_core::model::initial_state::is_hostname;

use crate::Dump;
use crate::history::is_away;
use crate::ingress::Ingress;
use crate::objects::node_names;

/// The heartbeat period in place of one that is too short.
const SHORT_HEARTBEAT_NANOS: i64 = 1_000_000_000;

/// Says in which ways the simulated copy of a dump is unusual or differs from the dump, with one line for each.
#[must_use]
pub fn adjustments(dump: &Dump) -> Vec<String> {
    adjust(&mut dump.clone())
}

/// Makes a dump fit for a scenario, and returns the remarks.
pub(crate) fn adjust(dump: &mut Dump) -> Vec<String> {
    let mut remarks = Vec::new();
    lengthen_heartbeat(dump, &mut remarks);
    simplify_hostnames(dump, &mut remarks);
    complete_nodes(dump, &mut remarks);
    drop_shared_addresses(dump, &mut remarks);
    revive_a_manager(dump, &mut remarks);
    correct_service_names(dump, &mut remarks);
    drop_replaced_services(dump, &mut remarks);
    drop_replaced_networks(dump, &mut remarks);
    correct_slots(dump, &mut remarks);
    match Ingress::of(dump) {
        Ingress::Absent => remarks
            .push("the swarm has no ingress network, so ports can only be published in host mode".to_owned()),
        Ingress::Unlisted => {
            remarks.push("the dump lacks the ingress network that its services use: one was added".to_owned())
        }
        Ingress::Standard | Ingress::Custom(_) => {}
    }
    remarks.iter().map(|remark| remark.replace(char::is_control, " ")).collect()
}

/// The dispatcher shortens each period by up to [`HEARTBEAT_EPSILON`], and something has to remain.
fn lengthen_heartbeat(dump: &mut Dump, remarks: &mut Vec<String>) {
    if let Some(nanos) = dump.settings.get_mut("heartbeat")
        && *nanos <= HEARTBEAT_EPSILON.as_nanos().cast_signed()
    {
        remarks.push(format!(
            "the heartbeat period of {} ms is too short to simulate: 1 s is used",
            *nanos / 1_000_000
        ));
        *nanos = SHORT_HEARTBEAT_NANOS;
    }
}

/// Gives a node whose hostname cannot be simulated its name in the scenario instead, also in constraints.
fn simplify_hostnames(dump: &mut Dump, remarks: &mut Vec<String>) {
    let names = node_names(&dump.nodes);
    let mut replacements = BTreeMap::new();
    for node in dump.nodes.iter().filter(|node| !node.description.hostname.is_empty()) {
        let hostname = &node.description.hostname;
        let name = &names[node.id.as_str()];
        // Several nodes with one hostname are usual, and need no remark.
        if name != hostname && !names.values().any(|other| other == hostname) {
            remarks.push(format!("the node with the hostname {hostname} is called {name} in the simulation"));
        }
        if !is_hostname(hostname) {
            replacements.entry(hostname.clone()).or_insert_with(|| name.clone());
        }
    }
    if replacements.is_empty() {
        return;
    }
    for node in &mut dump.nodes {
        if let Some(name) = replacements.get(&node.description.hostname) {
            node.description.hostname.clone_from(name);
        }
    }
    let specs = dump
        .services
        .iter_mut()
        .flat_map(|service| service.previous_spec.iter_mut().chain([&mut service.spec]));
    let templates =
        specs.map(|spec| &mut spec.task_template).chain(dump.tasks.iter_mut().map(|task| &mut task.spec));
    for constraint in templates.flat_map(|template| &mut template.placement.constraints) {
        if let Some(replaced) = with_replaced_hostname(constraint, &replacements) {
            *constraint = replaced;
        }
    }
}

/// A constraint on `node.hostname` with the replacement of its value. None if it needs no change.
fn with_replaced_hostname(constraint: &str, replacements: &BTreeMap<String, String>) -> Option<String> {
    let parsed = Constraint::parse(constraint)
        .ok()
        .filter(|parsed| parsed.key().eq_ignore_ascii_case("node.hostname"))?;
    let (_, name) =
        replacements.iter().find(|(hostname, _)| hostname.eq_ignore_ascii_case(parsed.value()))?;
    Some(format!("{}{name}", constraint.trim_end().strip_suffix(parsed.value())?))
}

/// Replaces an unknown availability or operating system by the usual one.
fn complete_nodes(dump: &mut Dump, remarks: &mut Vec<String>) {
    for node in &mut dump.nodes {
        let hostname = &node.description.hostname;
        if !node.spec.availability.is_empty() && crate::objects::availability(node).is_none() {
            remarks.push(format!("the node {hostname} has an unknown availability: `active` is used"));
            "active".clone_into(&mut node.spec.availability);
        }
        let platform = &mut node.description.platform;
        if platform.os.is_empty() && !platform.architecture.is_empty() {
            remarks.push(format!("the node {hostname} names no operating system: `linux` is used"));
            "linux".clone_into(&mut platform.os);
        }
    }
}

/// True if a constraint asks for `node.ip`. Only then do simulated nodes get the addresses of the dump.
pub(crate) fn needs_node_addresses(dump: &Dump) -> bool {
    let constraints =
        dump.services.iter().flat_map(|service| &service.spec.task_template.placement.constraints);
    constraints
        .flat_map(|text| Constraint::parse(text))
        .any(|constraint| constraint.key().eq_ignore_ascii_case("node.ip"))
}

/// Nodes behind NAT show one address, which only one simulated host can have.
fn drop_shared_addresses(dump: &mut Dump, remarks: &mut Vec<String>) {
    if !needs_node_addresses(dump) {
        return;
    }
    let mut taken = SortedSet::new();
    for node in dump.nodes.iter_mut().filter(|node| !is_away(node)) {
        let address = &mut node.status.addr;
        if !matches!(address.as_str(), "" | "0.0.0.0") && !taken.insert(address.clone()) {
            remarks.push(format!(
                "the node {} shares the address {address}: it gets another one in the simulation",
                node.description.hostname
            ));
            address.clear();
        }
    }
}

/// A swarm cannot start with all its managers Down, and one of them has answered for the dump.
fn revive_a_manager(dump: &mut Dump, remarks: &mut Vec<String>) {
    if dump.nodes.iter().filter(|node| node.is_manager()).all(is_away)
        && let Some(manager) = dump.nodes.iter_mut().find(|node| node.is_manager())
    {
        remarks.push(format!(
            "all managers are Down in the dump: {} runs in the simulation",
            manager.description.hostname
        ));
        "ready".clone_into(&mut manager.status.state);
    }
}

/// Drops services that no command can name. Docker cannot rename a service, so a rollback must not do that either.
fn correct_service_names(dump: &mut Dump, remarks: &mut Vec<String>) {
    for service in dump.services.extract_if(.., |service| service.spec.name.is_empty()) {
        remarks.push(format!("the service {} was left out: it has no name", service.id));
    }
    let is_unsafe = |name: &str| name.starts_with('-') || name.contains(char::is_control);
    for service in dump.services.extract_if(.., |service| is_unsafe(&service.spec.name)) {
        remarks.push(format!("the service {} was left out: docker allows no such name", service.id));
    }
    for service in &mut dump.services {
        let name = &service.spec.name;
        if let Some(previous) = service.previous_spec.as_mut().filter(|previous| previous.name != *name) {
            remarks.push(format!("the previous spec of {name} has another name, which is ignored"));
            previous.name.clone_from(name);
        }
    }
}

/// Keeps the last service of each name. Files from different times have two if a service was created again.
fn drop_replaced_services(dump: &mut Dump, remarks: &mut Vec<String>) {
    let mut names = SortedSet::new();
    for index in (0..dump.services.len()).rev() {
        if !names.insert(dump.services[index].spec.name.to_lowercase()) {
            let name = dump.services.remove(index).spec.name;
            remarks.push(format!("several services are called {name}: only the last one is simulated"));
        }
    }
}

/// Keeps the last network of each name, and the last ingress network. The others become local, so that their IDs still have names.
fn drop_replaced_networks(dump: &mut Dump, remarks: &mut Vec<String>) {
    let mut names = SortedSet::from(["bridge", "host"].map(str::to_owned));
    let mut has_ingress = false;
    for network in dump.networks.iter_mut().rev().filter(|network| network.scope == "swarm") {
        if network.ingress && has_ingress || !names.insert(network.name.to_lowercase()) {
            remarks.push(format!(
                "a network called {} was left out: another one has its name or its role",
                network.name
            ));
            "local".clone_into(&mut network.scope);
        } else {
            has_ingress |= network.ingress;
        }
    }
}

/// Gives each task of a replicated service a slot, and takes it from each task of a global service.
fn correct_slots(dump: &mut Dump, remarks: &mut Vec<String>) {
    let mut by_service: BTreeMap<String, Vec<&mut Task>> = BTreeMap::new();
    for task in &mut dump.tasks {
        by_service.entry(task.service_id.clone()).or_default().push(task);
    }
    for service in &dump.services {
        let mode = &service.spec.mode;
        let is_global = mode.global.is_some() || mode.global_job.is_some();
        let tasks = by_service.remove(&service.id).unwrap_or_default();
        // The slots of a replicated job begin with 0.
        if mode.replicated_job.is_some() || tasks.iter().all(|task| (task.slot == 0) == is_global) {
            continue;
        }
        remarks.push(format!(
            "some tasks of {} have no valid slot: that was corrected for the simulation",
            service.spec.name
        ));
        if is_global {
            tasks.into_iter().for_each(|task| task.slot = 0);
        } else {
            fill_missing_slots(tasks);
        }
    }
}

/// A wanted task without a slot gets the lowest free one. Any other joins the history of the first slot.
fn fill_missing_slots(tasks: Vec<&mut Task>) {
    let is_wanted = |task: &Task| !matches!(task.desired_state.as_str(), "shutdown" | "remove");
    let taken: SortedSet<u32> = tasks.iter().filter(|task| is_wanted(task)).map(|task| task.slot).collect();
    let mut free = (1..).filter(|slot| !taken.contains(slot));
    for task in tasks.into_iter().filter(|task| task.slot == 0) {
        task.slot = if is_wanted(task) { free.next().expect("there are more slots than tasks") } else { 1 };
    }
}
