//! The filters of the scheduler, and what gets a task past each.
use std::collections::BTreeSet;

use scenarios::Cluster;
use scenarios::advice::keeps_data;
use scenarios::dump::internal::{ErrorClass, ServiceHistory, TaskRecord, is_away};
use sim_core::model::constraint::{Operator, label_name};
use sim_core::model::{GenericResource, Resources, Task, TaskSpec};
use sim_core::model::{PublishMode, TaskState};

use super::nearest::Nearest;
use super::nodes::successor;
use crate::doctor::Topic;
use crate::doctor::case::{Case, wanted};
use crate::doctor::commands::words;
use crate::doctor::copy;
use crate::doctor::draft::{Candidate, Draft, Kind};
use crate::doctor::group::{Group, image};
use crate::specs::starts_first;
use crate::trial::eligible_nodes;
use crate::words::{cpus, memory};
use crate::words::{distinct, list};

pub(super) const UNAVAILABLE: Kind = Kind {
    code: "no-node-available",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::Unavailable],
    text: "No node can take the tasks of {services}: the nodes for them are not available.",
    causes: &[("Nodes are Down, drained or paused.", "docker node ls")],
    advice: "Bring the node back, or set it to `--availability active`.",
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
    advice: "Reserve less, or add a node.",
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
    advice: "Install and enable the plugin, or correct its name.",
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
    advice: "Label or add the node that should run it, or correct the constraint. A service with data needs the node that has it.",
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
    advice: "Push the image for the platform of the nodes, and update the service with `--image`.",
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
    advice: "Update with `stop-first`, run at most one replica on each node, or publish another port.",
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
    advice: "Update with `stop-first`, raise `--replicas-max-per-node`, or add a node.",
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
    advice: "Create or free the volume.",
};

pub(super) const UNKNOWN: Kind = Kind {
    code: "no-node",
    topic: Topic::WaitingTasks,
    errors: &[ErrorClass::NoNode],
    text: "No node can take the tasks of {services}.",
    causes: &[("The whole error names the reasons.", "docker service ps --no-trunc {service}")],
    advice: "",
};

/// The kind for the name of a filter.
pub(super) fn kind(filter: &str) -> &'static Kind {
    let kinds = [
        ("ready", &UNAVAILABLE),
        ("resources", &RESOURCES),
        ("plugins", &PLUGIN),
        ("constraints", &CONSTRAINTS),
        ("platform", &PLATFORM),
        ("host ports", &HOST_PORT),
        ("max replicas", &MAX_REPLICAS),
        ("volumes", &VOLUME),
    ];
    kinds.into_iter().find(|(name, _)| *name == filter).map_or(&UNKNOWN, |(_, kind)| kind)
}

pub(super) fn explain(
    group: &Group<'_, '_>,
    nearest: &Nearest,
    cluster: &Cluster,
    draft: &mut Draft,
) -> Option<()> {
    let (case, service, host) = (group.case, group.service(), nearest.host);
    let (spec, node) = (case.spec(service.name())?, case.hostname(&nearest.node));
    let mut cause = format!("The closest match is {node}: {}.", nearest.details.join("; "));
    let is_in_own_way = service.is_updating() && starts_first(spec) && group.members[0].1.working().is_some();
    let reserves = |record: &TaskRecord<'_>| {
        record.runs()
            && record.task.spec.resources.reservations.iter().any(|reserved| *reserved != Default::default())
    };
    let holds = match nearest.filter {
        "resources" => service.tasks().any(reserves),
        filter => ["host ports", "max replicas"].contains(&filter),
    };
    if is_in_own_way && holds {
        cause += " With start-first, the old task keeps its place until the new one runs.";
        let text = "Stop each old task first, at the price of a short gap.";
        draft.candidates.push(group.updates(text, &["--update-order", "stop-first", "--force"]));
    }
    let working = service.replicas.iter().filter(|replica| replica.working().is_some()).count();
    let candidates = &mut draft.candidates;
    match nearest.filter {
        "ready" => {
            candidates.push(activation(case, &nearest.node));
            draft.row.nodes.push(node);
        }
        "constraints" => {
            let repairs = for_constraints(case, &group.services(), &nearest.node, cluster)?;
            let with_data: Vec<_> =
                group.services().iter().flat_map(|service| case.data_nodes(service)).collect();
            let has_rejoined = |old: &&str| {
                case.node(old).and_then(|old| successor(case, old)).is_some_and(|new| new.id == nearest.node)
            };
            if !with_data.is_empty() && with_data.iter().all(has_rejoined) {
                let labels = repairs
                    .into_iter()
                    .filter(|candidate| candidate.commands.iter().all(|words| words[0] == "node"));
                candidates.extend(labels.map(|candidate| Candidate {
                    moves_to_data: true,
                    ..candidate.assuming(format!("you have checked that {node} still has the data"))
                }));
            } else {
                candidates.extend(repairs);
            }
        }
        "resources" => {
            let store = cluster.store()?;
            let holders =
                store.tasks_of_node(store.nodes().find(|stored| stored.host == host)?.id).filter(|task| {
                    task.status.state == TaskState::Running
                        && task
                            .spec
                            .resources
                            .as_ref()
                            .and_then(|resources| resources.reservations.as_ref())
                            .is_some_and(|reserved| *reserved != Default::default())
                });
            let holders = distinct(holders.map(|task| &task.service_annotations.name));
            if holders.iter().any(|name| *name != service.name()) {
                cause += &format!(" Tasks of {} have reservations there.", list(&holders));
            }
            candidates.extend(smaller_reservation(group, cluster));
            let (reserved, count) = (spec.task.resources.clone()?.reservations?, group.members.len() as i64);
            let hosts =
                if service.is_per_node() { case.allowed[service.name()].clone() } else { [host].into() };
            let larger = Candidate::new(
                if case.data_nodes(service).is_empty() {
                    "Give the nodes what they lack, or add one.".to_owned()
                } else {
                    format!("Give {node} what it lacks. A new node would not have the data.")
                },
                group.pins(),
            )
            .assuming("there is room then");
            candidates.push(larger.changing(move |setup| {
                for host in &hosts {
                    let Some(capacity) = setup.hosts.get_mut(*host).map(|host| &mut host.resources) else { continue };
                    capacity.nano_cpus = capacity.nano_cpus.saturating_add(reserved.nano_cpus.saturating_mul(count));
                    capacity.memory_bytes = capacity.memory_bytes.saturating_add(reserved.memory_bytes.saturating_mul(count));
                    for wanted in &reserved.generic {
                        if let GenericResource::Discrete { kind, .. } = wanted {
                            capacity.generic.retain(|(GenericResource::Discrete { kind: other, .. } | GenericResource::Named { kind: other, .. })| other != kind);
                            capacity.generic.push(GenericResource::Discrete { kind: kind.clone(), value: i32::MAX.into() });
                        }
                    }
                }
            }));
        }
        "plugins" => {
            let task = &service.service.spec.task_template;
            let volumes = task
                .container_spec
                .mounts
                .iter()
                .filter_map(|mount| mount.volume_options.as_ref()?.driver_config.as_ref());
            let plugins = volumes
                .map(|driver| ("Volume", driver))
                .chain(task.log_driver.iter().map(|driver| ("Log", driver)));
            let plugins: Vec<_> =
                plugins.map(|(kind, driver)| (kind.to_owned(), driver.name.clone())).collect();
            let install =
                Candidate::new("Install the plugin on the nodes with `docker plugin install`.", group.pins())
                    .assuming("its name is right");
            candidates.push(install.changing(move |setup| {
                setup.hosts.values_mut().for_each(|host| host.plugins.extend(plugins.clone()))
            }));
        }
        "platform" => {
            let (image, platforms) = (
                image(group.task()),
                case.copy
                    .as_ref()?
                    .setup
                    .hosts
                    .values()
                    .map(|host| host.platform.clone())
                    .collect::<Vec<_>>(),
            );
            let push = group.updates(
                format!("Push {image} for the platform of {node}, and resolve it again."),
                &["--image", image],
            );
            let image = image.to_owned();
            candidates.push(push.assuming("it can be built for that").changing(move |setup| {
                setup.images.listed.entry(image.clone()).or_default().profile.platforms.clone_from(&platforms)
            }));
        }
        "host ports" => {
            let ports = |task: &Task| {
                Vec::from_iter(
                    task.endpoint
                        .iter()
                        .flat_map(|endpoint| &endpoint.ports)
                        .filter(|port| port.publish_mode == PublishMode::Host)
                        .cloned(),
                )
            };
            let (store, wanted_ports) = (cluster.store()?, ports(&nearest.task));
            let here = store
                .tasks_of_node(store.nodes().find(|stored| stored.host == host)?.id)
                .filter(|task| !task.status.state.is_terminal() && task.status.state > TaskState::Pending);
            let holders = here.filter(|task| {
                ports(task).iter().any(|port| {
                    wanted_ports.iter().any(|wanted| {
                        (wanted.published_port, wanted.protocol) == (port.published_port, port.protocol)
                    })
                })
            });
            let holders = distinct(holders.map(|task| task.service_annotations.name.clone()));
            cause += &format!(" A task of {} has the port.", list(&holders));
            if let ([port], false) = (&wanted_ports[..], holders.iter().any(|name| name == service.name())) {
                candidates.extend(super::ports::other_port(group, port));
            }
        }
        "max replicas" if !keeps_data(&case.copy.as_ref()?.setup, spec) && !is_in_own_way => {
            let nodes =
                eligible_nodes(copy::service(cluster, service.name())?, cluster.store()?, 0).count().max(1);
            let limit = wanted(service)?.div_ceil(nodes as u64).to_string();
            candidates
                .push(group.updates("Allow more replicas on a node.", &["--replicas-max-per-node", &limit]));
        }
        _ => {}
    }
    if ["host ports", "max replicas"].contains(&nearest.filter)
        && working > 0
        && wanted(service) > Some(working as u64)
        && !service.is_updating()
        && !keeps_data(&case.copy.as_ref()?.setup, spec)
    {
        candidates
            .push(group.updates("Run only as many replicas as fit.", &["--replicas", &working.to_string()]));
    }
    if case.has_one_writer(service)
        && ["host ports", "max replicas", "resources"].contains(&nearest.filter)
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

pub(super) fn activation(case: &Case<'_>, node: &str) -> Candidate {
    if case.node(node).is_some_and(|dumped| dumped.spec.availability == "active") {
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

/// Labels for a node, or else the removal of the constraints that it does not meet.
pub(super) fn for_constraints<'a>(
    case: &Case<'a>,
    services: &[&ServiceHistory<'a>],
    node: &str,
    cluster: &Cluster,
) -> Option<Vec<Candidate>> {
    let host = case.copy.as_ref()?.host(node)?;
    let stored = cluster.store()?.nodes().find(|stored| stored.host == host)?;
    let (mut labels, mut removals, mut has_typo) = (BTreeSet::new(), Vec::new(), false);
    for service in services {
        let written = &service.service.spec.task_template.placement.constraints;
        let mut flags = Vec::new();
        for (constraint, text) in copy::service(cluster, service.name())?
            .spec
            .task
            .constraints()
            .iter()
            .zip(written)
            .filter(|(constraint, _)| !constraint.holds_for(stored, 0))
        {
            // Another value of the label may hold other services there.
            let label = label_name(constraint.key(), "node.labels.").filter(|_| {
                constraint.operator() == Operator::Equal && constraint.found_on(stored, 0).is_empty()
            });
            labels.insert(label.map(|label| format!("{label}={}", constraint.value())));
            flags.extend(words(&["--constraint-rm", text]));
            let found = constraint.found_on(stored, 0);
            if let Some(meant) = label.and_then(|label| similar_label(label, constraint.value(), cluster)) {
                has_typo = true;
                flags.extend([
                    "--constraint-add".to_owned(),
                    format!("node.labels.{meant}=={}", constraint.value()),
                ]);
            } else if constraint.operator() == Operator::Equal
                && !constraint.key().eq_ignore_ascii_case("node.id")
                && strsim::jaro(&found, constraint.value()) > 0.85
            {
                flags.extend(["--constraint-add".to_owned(), format!("{}=={found}", constraint.key())]);
            }
        }
        removals.push(case.update(service, &flags.iter().map(String::as_str).collect::<Vec<_>>()));
    }
    let is_unclear = services
        .iter()
        .any(|service| case.local_mount(service).is_some() && case.data_nodes(service).is_empty());
    let label = labels.into_iter().collect::<Option<Vec<String>>>().map(|labels| {
        let flags = labels.into_iter().flat_map(|label| ["--label-add".to_owned(), label]);
        let command =
            words(&["node", "update"]).into_iter().chain(flags).chain([case.argument(node)]).collect();
        if is_unclear {
            let text = "Add the label to a node. If the service has data from earlier, that must be the node that has it, which its history does not show: look with `docker volume ls` on each.";
            let candidate = Candidate::new(text, [command]).assuming(format!("that is {}", case.hostname(node)));
            return Candidate { stand_in: Some(case.argument(node)), ..candidate };
        }
        Candidate::new(format!("Add the label, if {} is the node that is meant.", case.hostname(node)), [command])
    });
    // Without its constraint, a global database would start empty on every other node.
    let setup = &case.copy.as_ref()?.setup;
    let would_spread = services.iter().any(|service| {
        service.is_per_node()
            && case
                .spec(service.name())
                .is_some_and(|spec| setup.extensions().data_of(&spec.task.container.image).is_some())
    });
    let change = (!is_unclear && !would_spread)
        .then(|| Candidate::new("Change the constraint, if it is a mistake.", removals));
    Some(if has_typo { [change, label] } else { [label, change] }.into_iter().flatten().collect())
}

/// The label that was probably meant: no node has `name`, and one has this value under a name that differs by one typo.
fn similar_label<'c>(name: &str, value: &str, cluster: &'c Cluster) -> Option<&'c str> {
    let labels = || {
        cluster
            .store()
            .into_iter()
            .flat_map(|store| store.nodes())
            .flat_map(|node| &node.spec.annotations.labels)
    };
    let is_similar = |label: &str| {
        // `db1` and `db2` are meant to differ.
        name.len() > 3
            && strsim::osa_distance(label, name) == 1
            && !name.ends_with(|c: char| c.is_ascii_digit())
    };
    let (meant, _) =
        labels().find(|(label, label_value)| is_similar(label) && label_value.eq_ignore_ascii_case(value))?;
    labels().all(|(label, _)| label != name).then_some(meant.as_str())
}

/// Halves what a service reserves until all its replicas fit.
fn smaller_reservation(group: &Group<'_, '_>, cluster: &Cluster) -> Option<Candidate> {
    const HALVINGS_MAX: u32 = 12;
    let (store, service) = (cluster.store()?, copy::service(cluster, group.service().name())?);
    let fitting = |amount: fn(&Resources) -> i64, unit: i64| {
        let reserved = |spec: &TaskSpec| {
            spec.resources.as_ref().and_then(|resources| resources.reservations.as_ref()).map_or(0, amount)
        };
        let free = |with_own: bool| -> Vec<i64> {
            eligible_nodes(service, store, 0)
                .filter_map(|node| {
                    let others = store.tasks_of_node(node.id).filter(|task| {
                        (with_own || task.service != Some(service.id))
                            && (TaskState::Assigned..=TaskState::Running).contains(&task.status.state)
                    });
                    Some(
                        others
                            .fold(amount(node.description.as_ref()?.resources.as_ref()?), |free, task| {
                                free.saturating_sub(reserved(&task.spec))
                            })
                            .max(0),
                    )
                })
                .collect()
        };
        let (beside, free, present) = (free(true), free(false), reserved(&service.spec.task));
        let fits = |size: &i64| {
            *size > 0
                && wanted(group.service()).map_or(free.iter().all(|free| free >= size), |count| {
                    free.iter().map(|free| (free / size) as u64).sum::<u64>() >= count
                })
        };
        // An update may begin with the replicas that wait, while the others still hold their room.
        let waiting =
            group.service().replicas.iter().filter(|replica| replica.working().is_none()).count() as i64;
        let fits_beside = |size: &i64| beside.iter().map(|free| free / size).sum::<i64>() >= waiting;
        let mut sizes = (1..=HALVINGS_MAX).map(|times| (present >> times) / unit * unit).filter(fits);
        sizes.clone().find(fits_beside).or(sizes.next()).filter(|_| !fits(&present))
    };
    let reductions = [
        ("--reserve-memory", fitting(|resources| resources.memory_bytes, 8 << 20).map(memory)),
        ("--reserve-cpu", fitting(|resources| resources.nano_cpus, 10_000_000).map(cpus)),
    ];
    let flags: Vec<&str> =
        reductions.iter().filter_map(|(flag, value)| Some([*flag, value.as_deref()?])).flatten().collect();
    (!flags.is_empty()).then(|| group.updates("Reserve less.", &flags).assuming("the program needs no more"))
}
