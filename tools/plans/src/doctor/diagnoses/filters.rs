//! The filters of the scheduler, and what gets a task past each.
use dumps::errors::ErrorClass;
use dumps::history::{ServiceHistory, TaskRecord, is_away};
use dumps::objects::is_active;
use from_stack::specs::starts_first;
use from_stack::words::{distinct, list};
use scenarios::Cluster;
use scenarios::profile::keeps_data;
use sim_core::model::obstacle::{Obstacle, PlacementFilter, PlacementRefusal};
use sim_core::model::setup::by_image::image_key;
use sim_core::model::{HostId, PortConfig, PublishMode, Task, TaskState};

use super::nearest::Nearest;
use super::reservations;
use crate::doctor::case::{Case, wanted};
use crate::doctor::commands::words;
use crate::doctor::draft::{Advice, Candidate, Draft, Kind};
use crate::doctor::group::{Group, image};
use crate::doctor::{Topic, settings};

pub(super) const UNAVAILABLE: Kind = Kind {
    code: "no-node-available",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::Unavailable],
    text: "No node can take the tasks of {services}: the nodes for them are not available.",
    causes: &[("Nodes are Down, drained or paused.", "docker node ls")],
    advice: Advice::Table(obstacle(PlacementFilter::Ready)),
};

pub(super) const RESOURCES: Kind = Kind {
    code: "no-node-resources",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::Resources],
    text: "No node can take the tasks of {services}: insufficient resources.",
    causes: &[(
        "The reservation is larger than what other reservations have left of a node. Actual use does not count.",
        "docker service inspect --pretty {service}",
    )],
    advice: Advice::Table(obstacle(PlacementFilter::Resources)),
};

pub(super) const PLUGIN: Kind = Kind {
    code: "no-node-plugin",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::Plugin],
    text: "No node can take the tasks of {services}: a plugin is missing.",
    causes: &[(
        "A volume, network or log driver is misspelt, or not installed on the nodes.",
        "docker node inspect --pretty {node}",
    )],
    advice: Advice::Table(obstacle(PlacementFilter::Plugins)),
};

pub(super) const CONSTRAINTS: Kind = Kind {
    code: "no-node-constraints",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::Constraints, ErrorClass::Evicted],
    text: "No node can take the tasks of {services}: a constraint is not met.",
    causes: &[(
        "A node lacks the label, the constraint is misspelt, or the node for it has not joined.",
        "docker service inspect --pretty {service}",
    )],
    advice: Advice::Table(obstacle(PlacementFilter::Constraints)),
};

pub(super) const PLATFORM: Kind = Kind {
    code: "no-node-platform",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::Platform],
    text: "No node can take the tasks of {services}: the image is for another platform.",
    causes: &[
        (
            "The image was not built for the architecture or system of the nodes.",
            "docker manifest inspect --verbose {image}",
        ),
        (
            "The image calls the architecture `arm`, and the node `armv7l`. Then `--no-resolve-image` helps.",
            "docker node inspect --pretty {node}",
        ),
    ],
    advice: Advice::Table(obstacle(PlacementFilter::Platform)),
};

pub(super) const HOST_PORT: Kind = Kind {
    code: "no-node-port",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::HostPort],
    text: "No node can take the tasks of {services}: a port in host mode is taken.",
    causes: &[(
        "A node can give the port to one task. Another replica or service has it, or with start-first the old task.",
        "docker service ps --no-trunc {service}",
    )],
    advice: Advice::Text(
        "Update with `stop-first`, run at most one replica on each node, or publish another port.",
    ),
};

pub(super) const MAX_REPLICAS: Kind = Kind {
    code: "no-node-max-replicas",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::MaxReplicas],
    text: "No node can take the tasks of {services}: the limit of replicas per node is reached.",
    causes: &[(
        "There are too few nodes for the replicas, or for the additional task of start-first.",
        "docker service inspect --pretty {service}",
    )],
    advice: Advice::Text("Update with `stop-first`, raise `--replicas-max-per-node`, or add a node."),
};

pub(super) const VOLUME: Kind = Kind {
    code: "no-node-volume",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::ClusterVolume],
    text: "No node can take the tasks of {services}: a cluster volume is not available.",
    causes: &[(
        "The volume does not exist, is drained, or is in use on another node.",
        "docker volume ls --cluster",
    )],
    advice: Advice::Table(obstacle(PlacementFilter::Volumes)),
};

pub(super) const UNKNOWN: Kind = Kind {
    code: "no-node",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::NoNode],
    text: "No node can take the tasks of {services}.",
    causes: &[("The whole error names the reasons.", "docker service ps --no-trunc {service}")],
    advice: Advice::Text(""),
};

/// The kind of diagnosis for a filter of the scheduler.
pub(super) fn kind(filter: PlacementFilter) -> &'static Kind {
    match filter {
        PlacementFilter::Constraints => &CONSTRAINTS,
        PlacementFilter::Platform => &PLATFORM,
        PlacementFilter::Plugins => &PLUGIN,
        PlacementFilter::Ready => &UNAVAILABLE,
        PlacementFilter::Volumes => &VOLUME,
        PlacementFilter::Resources => &RESOURCES,
        PlacementFilter::HostPorts => &HOST_PORT,
        PlacementFilter::MaxReplicas => &MAX_REPLICAS,
        PlacementFilter::Policy => &UNKNOWN,
    }
}

/// The obstacle under which the table of repairs lists a filter.
pub(super) const fn obstacle(filter: PlacementFilter) -> Obstacle {
    Obstacle::NoSuitableNode(PlacementRefusal {
        filter,
        nodes: 0,
        only_host: None,
        is_constrained: false,
        has_unavailable_node: false,
        is_final: false,
    })
}

/// Sets the cause to what keeps tasks from the nearest node, and adds the repairs for that filter. None if the copy
/// lacks something that this needs; the general cause then stays.
pub(super) fn explain(
    group: &Group<'_, '_>,
    nearest: &Nearest,
    cluster: &Cluster,
    draft: &mut Draft,
) -> Option<()> {
    let case = group.case;
    let service = group.service();
    let (host, filter) = (nearest.host, nearest.filter?);
    let spec = case.spec(service.name())?;
    let node = case.hostname(&nearest.node);
    let mut cause = format!("The closest match is {node}: {}.", nearest.details.join("; "));
    let is_in_own_way = service.is_updating() && starts_first(spec) && group.replica().working().is_some();
    if is_in_own_way && holds_what_it_lacks(service, filter) {
        cause += " With start-first, the old task keeps its place until the new one runs.";
    }
    let working = service.replicas.iter().filter(|replica| replica.working().is_some()).count();
    let candidates = &mut draft.candidates;
    candidates.extend(settings::candidates(group, obstacle(filter), &reservations::room(group, cluster)?));
    match filter {
        PlacementFilter::Ready => {
            candidates.push(activation(case, &nearest.node));
            draft.row.nodes.push(node);
        }
        PlacementFilter::Resources => {
            let holders = reservations::holders(cluster, host)?;
            if holders.iter().any(|name| *name != service.name()) {
                cause += &format!(" Tasks of {} have reservations there.", list(&holders));
            }
            candidates.push(reservations::larger_nodes(group, nearest)?);
        }
        PlacementFilter::Plugins => candidates.push(plugin_installation(group)),
        PlacementFilter::Platform => candidates.push(push_for_platform(group, &node)?),
        PlacementFilter::HostPorts => {
            let wanted_ports = host_ports(&nearest.task);
            let holders = port_holders(cluster, host, &wanted_ports)?;
            cause += &format!(" A task of {} has the port.", list(&holders));
            if let [port] = &wanted_ports[..]
                && holders.iter().all(|name| name != service.name())
            {
                candidates.extend(super::ports::other_port(group, port));
            }
        }
        PlacementFilter::Constraints
        | PlacementFilter::Volumes
        | PlacementFilter::MaxReplicas
        | PlacementFilter::Policy => {}
    }
    if counts_tasks(filter)
        && working > 0
        && wanted(service) > Some(working as u64)
        && !service.is_updating()
        && !keeps_data(&case.copy.as_ref()?.setup, spec)
    {
        candidates
            .push(group.updates("Run only as many replicas as fit.", &["--replicas", &working.to_string()]));
    }
    if case.has_one_writer(service)
        && (counts_tasks(filter) || filter == PlacementFilter::Resources)
        && wanted(service) > Some(working as u64)
        && working > 0
        && case.data_nodes(service).len() <= working
        && !is_in_own_way
    {
        let name = service.name();
        draft.advice = format!(
            "Run only the replicas of {name} that work. A further one would open the same files as another, or start with an empty volume."
        );
    }
    draft.set_cause(cause);
    Some(())
}

/// True if the running tasks of a service take up what this filter finds missing.
fn holds_what_it_lacks(service: &ServiceHistory<'_>, filter: PlacementFilter) -> bool {
    let reserves = |record: &TaskRecord<'_>| {
        record.runs()
            && record.task.spec.resources.reservations.iter().any(|reserved| *reserved != Default::default())
    };
    counts_tasks(filter) || filter == PlacementFilter::Resources && service.tasks().any(reserves)
}

/// True for the filters that limit the number of tasks on a node.
fn counts_tasks(filter: PlacementFilter) -> bool {
    matches!(filter, PlacementFilter::HostPorts | PlacementFilter::MaxReplicas)
}

/// The repair that gives all nodes the volume and log drivers of the group's first service.
fn plugin_installation(group: &Group<'_, '_>) -> Candidate {
    let task = &group.service().service.spec.task_template;
    let volume_drivers = task
        .container_spec
        .mounts
        .iter()
        .filter_map(|mount| mount.volume_options.as_ref()?.driver_config.as_ref());
    let mut plugins: Vec<_> =
        volume_drivers.map(|driver| ("Volume".to_owned(), driver.name.clone())).collect();
    plugins.extend(task.log_driver.iter().map(|driver| ("Log".to_owned(), driver.name.clone())));
    Candidate::new("Install the plugin on the nodes with `docker plugin install`.", group.pins())
        .assuming("its name is right")
        .changing(move |setup| setup.hosts.values_mut().for_each(|host| host.plugins.extend(plugins.clone())))
}

/// The repair that pushes the image for the platform of a node. In its trial, the image runs on all nodes.
fn push_for_platform(group: &Group<'_, '_>, hostname: &str) -> Option<Candidate> {
    let image = image(group.task()).to_owned();
    let platforms: Vec<_> =
        group.case.copy.as_ref()?.setup.hosts.values().map(|host| host.platform.clone()).collect();
    let push = group.updates(
        format!("Push {image} for the platform of {hostname}, and resolve it again."),
        &["--image", &image],
    );
    Some(push.assuming("it can be built for that").changing(move |setup| {
        setup
            .images
            .listed
            .entry(image_key(&image).into_owned())
            .or_default()
            .profile
            .platforms
            .clone_from(&platforms)
    }))
}

/// The ports that a task publishes in host mode.
fn host_ports(task: &Task) -> Vec<PortConfig> {
    let ports = task.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    ports.filter(|port| port.publish_mode == PublishMode::Host).cloned().collect()
}

/// The names of the services whose tasks have one of these ports on a host.
fn port_holders(cluster: &Cluster, host: HostId, wanted_ports: &[PortConfig]) -> Option<Vec<String>> {
    let store = cluster.store()?;
    let node = store.nodes().find(|node| node.host == host)?;
    let is_wanted = |port: &PortConfig| {
        wanted_ports
            .iter()
            .any(|wanted| wanted.published_port == port.published_port && wanted.protocol == port.protocol)
    };
    let holders = store
        .tasks_of_node(node.id)
        .filter(|task| !task.status.state.is_terminal() && task.status.state > TaskState::Pending)
        .filter(|task| host_ports(task).iter().any(is_wanted));
    Some(distinct(holders.map(|task| task.service_annotations.name.clone())))
}

/// The repair that lets the node with this ID take tasks again: bring it back, set it to `active`, or both.
pub(super) fn activation(case: &Case<'_>, node: &str) -> Candidate {
    if case.node(node).is_some_and(is_active) {
        let back = Candidate::new(format!("Bring {} back.", case.hostname(node)), []);
        return Candidate {
            returning: vec![node.to_owned()],
            ..back.assuming("disks and certificates are intact")
        };
    }
    let command = words(&["node", "update", "--availability", "active", &case.argument(node)]);
    let candidate = Candidate::new(
        format!("Let {} take tasks again, if its maintenance is over.", case.hostname(node)),
        [command],
    );
    if case.node(node).is_some_and(is_away) {
        Candidate { returning: vec![node.to_owned()], ..candidate.assuming("it is back") }
    } else {
        candidate
    }
}
