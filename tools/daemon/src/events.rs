//! `docker events`: what happens to the objects of the swarm, and to the containers of a host.
use scenarios::cluster::SimTime;
use serde_json::{Map, Value, json};
use sim_core::model::{
    ContainerEvent, Fact, FactRecord, HostId, NodeId, ServiceId, ServiceMode, ServiceSpec, Subject, TaskId,
    UpdateState,
};

use crate::filters::{has_label, matches};
use crate::http::{Request, Response};
use crate::session::Session;

/// Events that a client listens to.
#[derive(Clone, Debug)]
pub struct Events {
    host: HostId,
    filters: Vec<(String, String)>,
    /// The fact that comes next.
    next: usize,
    /// When they end.
    until: Option<SimTime>,
}

impl Session {
    /// The events that a client asks for.
    pub(crate) fn listen(&self, host: HostId, request: &Request) -> Result<Events, Response> {
        let time = |name| self.virtual_time(request.parameter(name)?);
        let facts = self.cluster().facts();
        let next = time("since").map_or(facts.len(), |since| facts.partition_point(|fact| fact.time < since));
        Ok(Events { host, filters: request.filters()?, next, until: time("until") })
    }

    /// The events since the last look, one JSON object per line. `None` at their end.
    #[must_use]
    pub fn more_events(&self, events: &mut Events) -> Option<String> {
        let facts = self.cluster().facts();
        let is_over = |time: SimTime| events.until.is_some_and(|until| time > until);
        let new = facts.get(events.next..).unwrap_or_default();
        let shown = new.iter().take_while(|record| !is_over(record.time));
        let shown = shown.filter_map(|record| self.event(events.host, record));
        let lines: String = shown
            .filter(|event| is_meant(event, &events.filters))
            .map(|event| event.to_string() + "\n")
            .collect();
        let has_ended = events.until.is_some_and(|until| self.cluster().now() >= until);
        let is_last = has_ended && lines.is_empty();
        events.next = facts.len();
        (!is_last).then_some(lines)
    }

    fn event(&self, host: HostId, record: &FactRecord) -> Option<Value> {
        let view = self.cluster().simulation().view();
        let (objects, seed) = (self.cluster().objects(), view.seed());
        let (kind, id, action, attributes) = if let Fact::Container { task, host: of, event } = &record.fact {
            let (action, exit) = container_action(*event).filter(|_| *of == host)?;
            let mut attributes = self.container_attributes(*task);
            attributes.extend(exit.map(|exit| ("exitCode".to_owned(), exit.to_string().into())));
            ("container", task.container_id(seed), action, attributes)
        } else {
            // Only managers tell about the swarm.
            view.node_of_host(host).filter(|node| self.is_manager(*node))?;
            let (action, mut attributes) = self.swarm_action(&record.fact)?;
            let (kind, id, name) = match record.fact.subject() {
                Subject::Node(node) => {
                    // Later nodes of a host have a number in the simulator's own output.
                    let name = objects.node_name(node);
                    ("node", node.text(seed), name.split('#').next().unwrap_or_default().to_owned())
                }
                Subject::Service(service) => ("service", service.text(seed), objects.service_name(service)),
                Subject::Network(network) => {
                    let name = objects.network_name(network).unwrap_or_default().to_owned();
                    ("network", network.text(seed), name)
                }
                Subject::Run
                | Subject::Host(_)
                | Subject::Task(_)
                | Subject::Command(_)
                | Subject::Traffic(_) => return None,
            };
            attributes.insert("name".to_owned(), name.into());
            (kind, id, action, attributes)
        };
        let nanoseconds = self.nanoseconds(record.time);
        Some(json!({
            "Type": kind,
            "Action": action,
            "Actor": { "ID": id, "Attributes": attributes },
            "scope": if kind == "container" { "local" } else { "swarm" },
            "time": nanoseconds / 1_000_000_000,
            "timeNano": nanoseconds,
        }))
    }

    fn is_manager(&self, node: NodeId) -> bool {
        let store = self.cluster().simulation().view().store();
        let node = store.and_then(|store| store.node(node));
        node.is_some_and(|node| node.role == scenarios::cluster::NodeRole::Manager)
    }

    /// What happened to an object of the swarm, and the values that changed.
    #[expect(clippy::wildcard_enum_match_arm, reason = "docker has no events about anything else")]
    fn swarm_action(&self, fact: &Fact) -> Option<(&'static str, Map<String, Value>)> {
        let mut attributes = Map::new();
        let mut change = |name: &str, from: &str, to: &str| {
            let values = [("old", from), ("new", to)].into_iter().filter(|(_, value)| !value.is_empty());
            attributes
                .extend(values.map(|(age, value)| (format!("{name}.{age}"), value.to_lowercase().into())));
        };
        let action = match fact {
            Fact::NodeCreated { .. } | Fact::ServiceCreated { .. } | Fact::Network { created: true, .. } => {
                "create"
            }
            Fact::NodeRemoved { .. } | Fact::ServiceRemoved { .. } | Fact::Network { created: false, .. } => {
                "remove"
            }
            Fact::ServiceUpdated { service } => {
                for (name, from, to) in self.changed_spec(*service) {
                    change(name, &from, &to);
                }
                "update"
            }
            Fact::NodeStatus { from, to, .. } => {
                change("state", from.name(), to.name());
                "update"
            }
            Fact::NodeAvailability { from, to, .. } => {
                change("availability", from.name(), to.name());
                "update"
            }
            Fact::NodeRole { from, to, .. } => {
                change("role", from.name(), to.name());
                "update"
            }
            Fact::ServiceUpdateStatus { from, to, .. } => {
                let name = |state: Option<UpdateState>| state.map_or("", |state| state.name());
                change("updatestate", name(*from), name(*to));
                "update"
            }
            _ => return None,
        };
        Some((action, attributes))
    }

    /// The replicas and the image of a service, if its last update has changed them.
    fn changed_spec(&self, service: ServiceId) -> Vec<(&'static str, String, String)> {
        let store = self.cluster().simulation().view().store();
        let Some(service) = store.and_then(|store| store.service(service)) else { return Vec::new() };
        let Some(previous) = &service.previous_spec else { return Vec::new() };
        let replicas = |mode: &ServiceMode| match mode {
            ServiceMode::Replicated { replicas } => replicas.to_string(),
            ServiceMode::Global | ServiceMode::ReplicatedJob { .. } | ServiceMode::GlobalJob => String::new(),
        };
        let image = |spec: &ServiceSpec| spec.task.container.image.clone();
        let changes = [
            ("replicas", replicas(&previous.mode), replicas(&service.spec.mode)),
            ("image", image(previous), image(&service.spec)),
        ];
        changes.into_iter().filter(|(_, from, to)| from != to).collect()
    }

    fn container_attributes(&self, task: TaskId) -> Map<String, Value> {
        let (objects, view) = (self.cluster().objects(), self.cluster().simulation().view());
        // The container may outlive the task and its service.
        let stored = view.store().and_then(|store| store.task(task));
        let service = objects.task(task).and_then(|task| objects.service(task.service?));
        // Tasks without a number have the id of their node in their names.
        let node = objects.task(task).filter(|task| task.slot.0 == 0).and_then(|task| task.node);
        let of_node =
            node.zip(service).map(|(node, service)| format!("{}.{}", service.name, node.text(view.seed())));
        let name = of_node.unwrap_or_else(|| objects.task_name(task));
        let name = format!("{name}.{}", task.text(view.seed()));
        let image = stored.map(|task| &task.spec.container.image).or(service.map(|service| &service.image));
        let labels = stored.into_iter().flat_map(|task| &task.spec.container.labels);
        let mut attributes: Map<String, Value> =
            labels.map(|(name, value)| (name.clone(), value.as_str().into())).collect();
        let own = json!({
            "com.docker.swarm.service.name": service.map_or("", |service| &service.name),
            "com.docker.swarm.task": "", "com.docker.swarm.task.id": task.text(view.seed()),
            "com.docker.swarm.task.name": name, "image": image, "name": name,
        });
        attributes.extend(own.as_object().cloned().unwrap_or_default());
        attributes
    }
}

/// The word of docker for what happened to a container, and its exit code.
fn container_action(event: ContainerEvent) -> Option<(&'static str, Option<i32>)> {
    Some(match event {
        ContainerEvent::Created => ("create", None),
        ContainerEvent::Started => ("start", None),
        ContainerEvent::Healthy => ("health_status: healthy", None),
        ContainerEvent::Unhealthy => ("health_status: unhealthy", None),
        ContainerEvent::StopSignal | ContainerEvent::Killed => ("kill", None),
        ContainerEvent::Exited { code } => ("die", Some(code)),
        ContainerEvent::Pulling
        | ContainerEvent::Pulled
        | ContainerEvent::Lost
        | ContainerEvent::Unmanaged => {
            return None;
        }
    })
}

fn is_meant(event: &Value, filters: &[(String, String)]) -> bool {
    let actor = &event["Actor"];
    matches(filters, |filter, value| match filter {
        "type" => event["Type"] == value,
        "event" => {
            let action = event["Action"].as_str().unwrap_or_default();
            action == value || action.split(':').next() == Some(value)
        }
        "scope" => event["scope"] == value,
        "label" => has_label(&actor["Attributes"], value),
        "image" => {
            let image = actor["Attributes"]["image"].as_str().filter(|_| event["Type"] == "container");
            image.is_some_and(|image| image == value || image.split(['@', ':']).next() == Some(value))
        }
        "container" | "service" | "node" | "network" => {
            let id = actor["ID"].as_str().unwrap_or_default();
            event["Type"] == filter && (actor["Attributes"]["name"] == value || id.starts_with(value))
        }
        _ => false,
    })
}
