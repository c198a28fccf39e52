//! `docker events`: what happens to the objects of the swarm, and to the containers of a host.
use std::cell::OnceCell;
use std::collections::BTreeMap;

use scenarios::Cluster;
use scenarios::cluster::{NodeRole, SimDuration, SimTime};
use serde_json::{Value, json};
use sim_core::model::{
    ContainerEvent, Fact, FactRecord, HostId, Labels, ServiceId, ServiceMode, ServiceSpec, Subject, TaskId,
    UpdateState,
};
use sim_core::record::SpecHistory;

use super::{Engine, State};
use crate::clock::Clock;
use crate::filters::{Filters, has_label};
use crate::http::{Request, Response};

/// Events that a client listens to.
#[derive(Clone, Debug)]
pub struct Events {
    host: HostId,
    filters: Filters,
    /// The index of the next fact.
    next: usize,
    /// The end of the stream.
    until: Option<SimTime>,
    /// True for API versions in which events of containers also have `status`, `id` and `from`.
    has_legacy_fields: bool,
}

struct Event {
    /// `container`, `service`, `node` or `network`.
    kind: &'static str,
    action: &'static str,
    id: String,
    name: String,
    /// The image of a container.
    image: Option<String>,
    /// All attributes but the name and the image.
    attributes: Labels,
}

impl Events {
    pub(super) fn open(engine: Engine<'_>, request: &Request) -> Result<Self, Response> {
        let (since, until) = (engine.time(request, "since")?, engine.time(request, "until")?);
        if since.zip(until).is_some_and(|(since, until)| since > until) {
            return Err(Response::error(400, "`since` time cannot be after `until` time"));
        }
        let facts = engine.cluster.facts();
        // Either parameter asks for past events.
        let next = match request.parameter("since").or(request.parameter("until")) {
            Some(_) => facts.partition_point(|fact| fact.time < since.unwrap_or_default()),
            None => facts.len(),
        };
        Ok(Events {
            host: engine.host,
            filters: Filters::of(request)?,
            next,
            until,
            has_legacy_fields: request.predates(52),
        })
    }

    pub(crate) fn poll(&mut self, state: &State, real_time: SimDuration) -> Option<String> {
        // The stream ends with its engine.
        let Engine { cluster, clock, .. } = Engine::of(state, self.host).ok()?;
        let (facts, past) = (cluster.facts(), Past::of(cluster));
        // The session may have gone back in time, to fewer facts.
        let new = facts.get(self.next..).unwrap_or_default();
        let mut lines = String::new();
        for record in new.iter().take_while(|record| self.until.is_none_or(|until| record.time <= until)) {
            if let Some(event) =
                Event::of(record, self.host, &past).filter(|event| event.matches(&self.filters))
            {
                lines += &format!("{}\n", event.json(record.time, clock, self.has_legacy_fields));
            }
        }
        self.next = facts.len();
        let has_ended = self.until.is_some_and(|until| clock.has_reached(until, real_time));
        (!has_ended || !lines.is_empty()).then_some(lines)
    }
}

/// What the store has forgotten. It is costly to collect, so that happens on first use.
struct Past<'a> {
    cluster: &'a Cluster,
    specs: OnceCell<SpecHistory>,
    created: OnceCell<BTreeMap<TaskId, SimTime>>,
}

impl<'a> Past<'a> {
    fn of(cluster: &'a Cluster) -> Self {
        Past { cluster, specs: OnceCell::new(), created: OnceCell::new() }
    }

    /// The specs of a service up to a time at which it existed, in order.
    fn specs(&self, service: ServiceId, time: SimTime) -> impl Iterator<Item = &ServiceSpec> {
        let specs = self.specs.get_or_init(|| self.cluster.recording().specs);
        let entry = self.cluster.objects().service(service);
        entry.into_iter().flat_map(move |entry| specs.until(&entry.name, time))
    }

    /// The spec of a task's service when the task was created.
    fn spec_of_task(&self, task: TaskId) -> Option<&ServiceSpec> {
        let creation = |record: &FactRecord| {
            let Fact::TaskCreated { task, .. } = record.fact else { return None };
            Some((task, record.time))
        };
        let created = self.created.get_or_init(|| self.cluster.facts().iter().filter_map(creation).collect());
        let service = self.cluster.objects().task(task)?.service?;
        self.specs(service, created.get(&task).copied().unwrap_or_default()).last()
    }
}

impl Event {
    /// The event that the engine of a host reports for a fact, if any.
    fn of(record: &FactRecord, host: HostId, past: &Past<'_>) -> Option<Self> {
        let cluster = past.cluster;
        if let Fact::Container { task, host: owner, event } = record.fact {
            return if owner == host { Event::of_container(task, event, past) } else { None };
        }
        let (objects, view) = (cluster.objects(), cluster.simulation().view());
        let (action, attributes) = swarm_action(record, past)?;
        // Only managers report events of the swarm.
        view.store()?.node(view.node_of_host(host)?).filter(|node| node.role == NodeRole::Manager)?;
        let (kind, id, name) = match record.fact.subject() {
            Subject::Node(node) => {
                ("node", node.text(view.seed()), view.host_name(objects.node(node)?.host).to_owned())
            }
            Subject::Service(service) => {
                ("service", service.text(view.seed()), objects.service_name(service))
            }
            Subject::Network(network) => (
                "network",
                network.text(view.seed()),
                objects.network_name(network).unwrap_or_default().to_owned(),
            ),
            Subject::Run
            | Subject::Host(_)
            | Subject::Task(_)
            | Subject::Command(_)
            | Subject::Traffic(_) => {
                return None;
            }
        };
        Some(Event { kind, action, id, name, image: None, attributes })
    }

    fn of_container(task: TaskId, event: ContainerEvent, past: &Past<'_>) -> Option<Self> {
        let cluster = past.cluster;
        let action = container_action(event)?;
        let (objects, view) = (cluster.objects(), cluster.simulation().view());
        let seed = view.seed();
        // The container may outlive its task and service in the store.
        let spec = view.store().and_then(|store| store.task(task)).map(|task| &task.spec.container);
        let spec = spec.or_else(|| past.spec_of_task(task).map(|spec| &spec.task.container));
        let entry = objects.task(task);
        let service = entry.and_then(|entry| objects.service(entry.service?));
        // Tasks of global services have the id of their node instead of a slot.
        let replica = match (service, entry.filter(|entry| entry.slot.0 == 0).and_then(|entry| entry.node)) {
            (Some(service), Some(node)) => format!("{}.{}", service.name, node.text(seed)),
            _ => objects.task_name(task),
        };
        let name = format!("{replica}.{}", task.text(seed));
        let mut attributes = spec.map_or_else(Labels::new, |spec| spec.labels.clone());
        let added = [
            ("com.docker.swarm.service.name", service.map_or(String::new(), |service| service.name.clone())),
            ("com.docker.swarm.task", String::new()),
            ("com.docker.swarm.task.id", task.text(seed)),
            ("com.docker.swarm.task.name", name.clone()),
        ];
        attributes.extend(added.map(|(name, value)| (name.to_owned(), value)));
        if let ContainerEvent::Exited { code } = event {
            attributes.insert("exitCode".to_owned(), code.to_string());
        }
        let image = spec.map(|spec| &spec.image).or(service.map(|service| &service.image)).cloned();
        Some(Event { kind: "container", action, id: task.container_id(seed), name, image, attributes })
    }

    fn scope(&self) -> &'static str {
        if self.kind == "container" { "local" } else { "swarm" }
    }

    fn all_attributes(&self) -> Labels {
        let mut attributes = self.attributes.clone();
        attributes.insert("name".to_owned(), self.name.clone());
        attributes.extend(self.image.clone().map(|image| ("image".to_owned(), image)));
        attributes
    }

    fn matches(&self, filters: &Filters) -> bool {
        filters.accept(|filter, value| match filter {
            "type" => self.kind == value,
            "event" => self.action == value || self.action.split(':').next() == Some(value),
            "scope" => self.scope() == value,
            "label" => has_label(&self.all_attributes(), value),
            "image" => self
                .image
                .as_ref()
                .is_some_and(|image| image == value || image.split(['@', ':']).next() == Some(value)),
            kind => self.kind == kind && (self.name == value || self.id.starts_with(value)),
        })
    }

    fn json(&self, time: SimTime, clock: Clock, has_legacy_fields: bool) -> Value {
        let mut event = json!({
            "Type": self.kind, "Action": self.action, "Actor": { "ID": self.id, "Attributes": self.all_attributes() },
            "scope": self.scope(), "time": clock.unix_seconds(time), "timeNano": clock.unix_nanos(time),
        });
        if has_legacy_fields && self.kind == "container" {
            event["status"] = json!(self.action);
            event["id"] = json!(self.id);
            event["from"] = json!(self.image.as_deref().unwrap_or_default());
        }
        event
    }
}

/// The action of an event of the swarm, and the old and new values of what has changed.
#[expect(clippy::wildcard_enum_match_arm, reason = "docker has no events about anything else")]
fn swarm_action(record: &FactRecord, past: &Past<'_>) -> Option<(&'static str, Labels)> {
    let update_state = |state: Option<UpdateState>| state.map_or("", |state| state.name());
    let attributes = match &record.fact {
        Fact::NodeCreated { .. } | Fact::ServiceCreated { .. } | Fact::Network { created: true, .. } => {
            return Some(("create", Labels::new()));
        }
        Fact::NodeRemoved { .. } | Fact::ServiceRemoved { .. } | Fact::Network { created: false, .. } => {
            return Some(("remove", Labels::new()));
        }
        Fact::ServiceUpdated { service } => spec_changes(*service, record.time, past).unwrap_or_default(),
        Fact::NodeUpdated { .. } | Fact::NodeDesiredRole { .. } => Labels::new(),
        Fact::NodeStatus { from, to, .. } => change("state", from.name(), to.name()),
        Fact::NodeAvailability { from, to, .. } => change("availability", from.name(), to.name()),
        Fact::NodeRole { from, to, .. } => change("role", from.name(), to.name()),
        Fact::ServiceUpdateStatus { from, to, .. } => {
            change("updatestate", update_state(*from), update_state(*to))
        }
        _ => return None,
    };
    Some(("update", attributes))
}

/// The attributes `NAME.old` and `NAME.new`, unless they are empty.
fn change(name: &str, old: &str, new: &str) -> Labels {
    let values = [("old", old), ("new", new)].into_iter().filter(|(_, value)| !value.is_empty());
    values.map(|(suffix, value)| (format!("{name}.{suffix}"), value.to_lowercase())).collect()
}

/// The replicas and the image of a service, if its update at this time has changed them.
fn spec_changes(service: ServiceId, time: SimTime, past: &Past<'_>) -> Option<Labels> {
    let specs: Vec<&ServiceSpec> = past.specs(service, time).collect();
    let [.., previous, spec] = specs[..] else { return None };
    let replicas = |spec: &ServiceSpec| match spec.mode {
        ServiceMode::Replicated { replicas } => replicas.to_string(),
        ServiceMode::Global | ServiceMode::ReplicatedJob { .. } | ServiceMode::GlobalJob => String::new(),
    };
    let image = |spec: &ServiceSpec| spec.task.container.image.clone();
    let values = [("replicas", replicas(previous), replicas(spec)), ("image", image(previous), image(spec))];
    Some(
        values
            .iter()
            .filter(|(_, old, new)| old != new)
            .flat_map(|(name, old, new)| change(name, old, new))
            .collect(),
    )
}

fn container_action(event: ContainerEvent) -> Option<&'static str> {
    Some(match event {
        ContainerEvent::Created => "create",
        ContainerEvent::Started => "start",
        ContainerEvent::Healthy => "health_status: healthy",
        ContainerEvent::Unhealthy => "health_status: unhealthy",
        ContainerEvent::StopSignal | ContainerEvent::Killed => "kill",
        ContainerEvent::Exited { .. } => "die",
        ContainerEvent::Pulling
        | ContainerEvent::Pulled
        | ContainerEvent::Lost
        | ContainerEvent::Unmanaged => {
            return None;
        }
    })
}
