//! An assumed cluster as a dump would describe it, so that it can be written as a scenario.
use docker_api as api;
use dumps::Dump;
use scenarios::sites::{Port, published_ports};
use serde_json::{Map, Value, json};
use sim_core::kernel::SortedSet;
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::{HostSetup, SwarmPart};
use sim_core::model::{FileKind, GenericResource, Setup};

use super::is_proxy;
use crate::specs::existing;

/// Gives a dump what a set-up is assumed to have besides: nodes if it has none, networks, secrets and configs. `networks` are
/// those that stack files describe.
pub fn complete(dump: &mut Dump, setup: &Setup, networks: &[api::NetworkSpec]) {
    if dump.nodes.is_empty() {
        dump.nodes = setup.hosts.values().map(node).collect();
    }
    let existing = &setup.initial.existing;
    let known: SortedSet<String> = dump.networks.iter().map(|network| network.name.clone()).collect();
    for name in existing
        .networks
        .iter()
        .map(|network| &network.annotations.name)
        .filter(|name| !known.contains(*name))
    {
        let external =
            api::NetworkSpec { name: name.clone(), attachable: true, ..api::NetworkSpec::default() };
        dump.networks
            .push(network(networks.iter().find(|spec| spec.name == *name).cloned().unwrap_or(external)));
    }
    for file in &existing.files {
        let name = file.annotations.name.clone();
        if file.kind == FileKind::Secret && dump.secrets.iter().all(|secret| secret.name != name) {
            dump.secrets.push(api::SecretSpec { name, ..Default::default() });
        } else if file.kind == FileKind::Config && dump.configs.iter().all(|config| config.name != name) {
            dump.configs.push(api::ConfigSpec { name, ..Default::default() });
        }
    }
}

/// Gives a dump the assumed proxies of a set-up with their tasks. The two have their nodes in the same order, managers first.
pub fn add_proxies(dump: &mut Dump, setup: &Setup) {
    let (managers, workers): (Vec<_>, Vec<_>) = dump.nodes.iter().partition(|node| node.is_manager());
    let nodes = [managers, workers].concat();
    for service in setup.initial.existing.services.iter().filter(|service| is_proxy(&service.create.spec)) {
        let spec = proxy(&service.create);
        let hosts = service.tasks.iter().filter_map(|task| nodes.get(task.host.0 as usize));
        dump.tasks.extend(hosts.map(|node| running_task(&spec, node.id.clone(), 0)));
        dump.services.push(api::Service { id: spec.name.clone(), spec, ..api::Service::default() });
    }
}

/// The entries of `images` for the assumed proxies, whose services have the same names.
pub fn proxy_images(setup: &Setup) -> Map<String, Value> {
    let images = existing(setup)
        .filter(|create| is_proxy(&create.spec))
        .map(|create| &create.spec.task.container.image);
    let kind = |image: &str| setup.proxy_of(image).map(|proxy| proxy.kind.name());
    images.map(|image| (image.clone(), json!({ "proxy": kind(image) }))).collect()
}

/// A task of a service whose ID is its name.
pub fn running_task(spec: &api::ServiceSpec, node_id: String, slot: u32) -> api::Task {
    let mut task = api::Task {
        spec: spec.task_template.clone(),
        service_id: spec.name.clone(),
        node_id,
        slot: if spec.mode.global.is_some() { 0 } else { slot },
        desired_state: "running".to_owned(),
        ..api::Task::default()
    };
    "running".clone_into(&mut task.status.state);
    task
}

/// A simulated host as a node of a dump. Its ID is its name.
fn node(host: &HostSetup) -> api::Node {
    let mut node = api::Node { id: host.name.clone(), ..api::Node::default() };
    node.spec.role = if host.part == SwarmPart::Manager { "manager" } else { "worker" }.to_owned();
    node.spec.labels.clone_from(&host.labels);
    let description = &mut node.description;
    description.hostname = host.hostname.clone().unwrap_or_else(|| host.name.clone());
    description.engine.labels.clone_from(&host.engine_labels);
    description.resources.nano_cpus = host.resources.nano_cpus;
    description.resources.memory_bytes = host.resources.memory_bytes;
    let generic = host.resources.generic.iter().filter_map(|resource| match resource {
        GenericResource::Discrete { kind, value } => {
            Some(api::DiscreteResource { kind: kind.clone(), value: *value })
        }
        GenericResource::Named { .. } => None,
    });
    let generic = generic.map(|amount| api::GenericResource {
        discrete_resource_spec: Some(amount),
        ..api::GenericResource::default()
    });
    description.resources.generic_resources = generic.collect();
    description.platform.os.clone_from(&host.platform.os);
    description.platform.architecture.clone_from(&host.platform.architecture);
    for (kind, name) in &host.plugins {
        description.engine.plugins.push(Default::default());
        if let Some(plugin) = description.engine.plugins.last_mut() {
            plugin.r#type = kind.clone();
            plugin.name = name.clone();
        }
    }
    node
}

/// A network of a stack as a network of a dump. Its ID is its name.
pub fn network(spec: api::NetworkSpec) -> api::Network {
    let api::NetworkSpec { name, driver, options, labels, ipam, internal, attachable, .. } = spec;
    let id = name.clone();
    let scope = "swarm".to_owned();
    let ipam = ipam.unwrap_or_default();
    api::Network {
        id,
        name,
        scope,
        driver,
        ingress: false,
        internal,
        attachable,
        labels,
        options,
        ipam,
        ..api::Network::default()
    }
}

/// The spec of an assumed proxy.
fn proxy(create: &ServiceCreate) -> api::ServiceSpec {
    let mut spec =
        api::ServiceSpec { name: create.spec.annotations.name.clone(), ..api::ServiceSpec::default() };
    spec.labels.clone_from(&create.spec.annotations.labels);
    spec.mode.global = Some(api::Global::default());
    let task = &mut spec.task_template;
    let simulated = &create.spec.task;
    task.container_spec.image.clone_from(&simulated.container.image);
    task.container_spec.args.clone_from(&simulated.container.args);
    task.placement.constraints =
        simulated.placement.iter().flat_map(|placement| placement.constraints.clone()).collect();
    let attachment = |name: &String| api::NetworkAttachment { target: name.clone(), ..Default::default() };
    task.networks = create.networks.iter().map(|network| attachment(&network.network)).collect();
    let port = |port: Port| api::PortConfig {
        protocol: "tcp".to_owned(),
        target_port: port.target.into(),
        published_port: port.published.into(),
        publish_mode: "host".to_owned(),
        ..api::PortConfig::default()
    };
    spec.endpoint_spec.ports = published_ports(&create.spec).into_iter().map(port).collect();
    spec
}
