//! The events of an engine as `docker events` shows them.
use super::container::swarm_labels;
use super::network_json::find_local_network;
use super::words::pinned_image;
use crate::kernel::SimTime;
use crate::model::{ContainerSpec, EndSignal, Labels, Network, Node, Service, ServiceMode, TaskId};
use crate::protocol::{ContainerChange, EventSubject, LoggedEvent, LoggedTask};
use crate::store::{Delta, ObjectChange};
use crate::volumes::VolumeChange;

/// The signals of Linux, from number 1 on.
const SIGNALS: [&str; 31] = [
    "HUP", "INT", "QUIT", "ILL", "TRAP", "ABRT", "BUS", "FPE", "KILL", "USR1", "SEGV", "USR2", "PIPE",
    "ALRM", "TERM", "STKFLT", "CHLD", "CONT", "STOP", "TSTP", "TTIN", "TTOU", "URG", "XCPU", "XFSZ",
    "VTALRM", "PROF", "WINCH", "IO", "PWR", "SYS",
];

/// An event of an engine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EngineEvent {
    /// When the engine reported it.
    pub time: SimTime,
    /// The kind of its object: `container`, `volume`, `network`, `service`, `node`, `secret` or `config`.
    pub kind: &'static str,
    /// What happened, such as `create` or `health_status: healthy`.
    pub action: &'static str,
    /// The id of the object, or the name of a volume.
    pub id: String,
    /// Its attributes, such as `name`, and the old and new values of what has changed.
    pub attributes: Labels,
    /// `swarm` for a change of the managers' store, otherwise `local`.
    pub scope: &'static str,
}

/// The kind, the action, the id and the attributes of an event.
type Parts = (&'static str, &'static str, String, Labels);

impl EngineEvent {
    pub(crate) fn of(event: &LoggedEvent, seed: u64) -> Option<Self> {
        let (kind, action, id, attributes) = match &event.subject {
            EventSubject::Object(change) => of_object(change, seed)?,
            EventSubject::Container(task, change) => of_container(task, *change, seed),
            EventSubject::Connection { task, node, network, connects } => {
                let (id, name, driver) = match network.as_deref() {
                    Some(network) => (network.id.text(seed), network.name(), network.spec.driver()),
                    None => (find_local_network("bridge", *node, &[], seed)?.summary.id, "bridge", "bridge"),
                };
                let attributes =
                    pairs(&[("container", &task.container_id(seed)), ("name", name), ("type", driver)]);
                ("network", if *connects { "connect" } else { "disconnect" }, id, attributes)
            }
            EventSubject::Volume(change) => of_volume(change, seed),
        };
        let scope = if matches!(event.subject, EventSubject::Object(_)) { "swarm" } else { "local" };
        Some(EngineEvent { time: event.time, kind, action, id, attributes, scope })
    }
}

fn pairs(pairs: &[(&str, &str)]) -> Labels {
    pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect()
}

fn of_object(change: &ObjectChange, seed: u64) -> Option<Parts> {
    fn action<T>(delta: &Delta<T>) -> &'static str {
        match (&delta.old, &delta.new) {
            (None, _) => "create",
            (Some(_), Some(_)) => "update",
            (Some(_), None) => "remove",
        }
    }
    let named = |name: &str| pairs(&[("name", name)]);
    Some(match change {
        ObjectChange::Node(delta) => {
            let node = delta.object();
            let given = &node.spec.annotations.name;
            let mut attributes = named(if given.is_empty() { node.hostname() } else { given });
            add_changes(&mut attributes, delta, node_values);
            ("node", action(delta), node.id.text(seed), attributes)
        }
        ObjectChange::Service(delta) => {
            let mut attributes = named(delta.object().name());
            add_changes(&mut attributes, delta, service_values);
            ("service", action(delta), delta.object().id.text(seed), attributes)
        }
        ObjectChange::Network(delta) => {
            let network: &Network = delta.object();
            ("network", action(delta), network.id.text(seed), named(network.name()))
        }
        ObjectChange::File(delta) => {
            let file = delta.object();
            (file.spec.kind.name(), action(delta), file.id.text(seed), named(file.name()))
        }
        ObjectChange::Cluster(_) | ObjectChange::Task(_) => return None,
    })
}

/// The values whose changes an update shows, each with its name. Empty for one that the object lacks.
type Values = [(&'static str, String); 3];

/// Adds `NAME.old` and `NAME.new` for each value that has changed and is still there.
fn add_changes<T>(attributes: &mut Labels, delta: &Delta<T>, values: fn(&T) -> Values) {
    let (Some(old), Some(new)) = (&delta.old, &delta.new) else { return };
    for ((name, old), (_, new)) in values(old).into_iter().zip(values(new)) {
        if old != new && !new.is_empty() {
            attributes.insert(format!("{name}.new"), new);
            attributes.extend((!old.is_empty()).then(|| (format!("{name}.old"), old)));
        }
    }
}

fn node_values(node: &Node) -> Values {
    [
        ("availability", node.spec.availability.name()),
        ("role", node.role.name()),
        ("state", node.status.state.name()),
    ]
    .map(|(name, value)| (name, value.to_lowercase()))
}

fn service_values(service: &Service) -> Values {
    let replicas = match service.spec.mode {
        ServiceMode::Replicated { replicas } => replicas.to_string(),
        ServiceMode::Global | ServiceMode::ReplicatedJob { .. } | ServiceMode::GlobalJob => String::new(),
    };
    let state = service.update_status.as_ref().map_or("", |status| status.state.name());
    [
        ("image", pinned_image(&service.spec.task.container)),
        ("replicas", replicas),
        ("updatestate", state.to_lowercase()),
    ]
}

fn of_container(task: &LoggedTask, change: ContainerChange, seed: u64) -> Parts {
    let spec = &task.spec.container;
    let place = match (task.slot.0, task.node) {
        (0, Some(node)) => node.text(seed),
        (slot, _) => slot.to_string(),
    };
    let service = &task.service_annotations.name;
    let is_standalone = task.service.is_none();
    let name =
        if is_standalone { service.clone() } else { format!("{service}.{place}.{}", task.id.text(seed)) };
    let (action, mut attributes) = match change {
        ContainerChange::Create => ("create", Labels::new()),
        ContainerChange::Start => ("start", Labels::new()),
        ContainerChange::Restart => ("restart", Labels::new()),
        ContainerChange::Health { is_healthy: true } => ("health_status: healthy", Labels::new()),
        ContainerChange::Health { is_healthy: false } => ("health_status: unhealthy", Labels::new()),
        ContainerChange::Signal(signal) => ("kill", pairs(&[("signal", &signal_number(signal, spec))])),
        ContainerChange::Kill => ("kill", pairs(&[("signal", "9")])),
        ContainerChange::OutOfMemory => ("oom", Labels::new()),
        ContainerChange::Stop => ("stop", Labels::new()),
        ContainerChange::Die { code, ran_for } => (
            "die",
            pairs(&[("exitCode", &code.to_string()), ("execDuration", &ran_for.as_secs().to_string())]),
        ),
        ContainerChange::Destroy => ("destroy", Labels::new()),
    };
    attributes.extend(spec.labels.clone());
    if !is_standalone {
        attributes.extend(swarm_labels((task.id, &name), (task.service, service), task.node, seed));
    }
    attributes.extend(pairs(&[("image", &pinned_image(spec)), ("name", &name)]));
    ("container", action, task.id.container_id(seed), attributes)
}

/// The number of the signal that a user has chosen, or else of the stop signal in the spec.
fn signal_number(chosen: Option<EndSignal>, spec: &ContainerSpec) -> String {
    let name = chosen.map_or(spec.stop_signal.as_str(), |signal| signal.name()).to_uppercase();
    let name = if name.is_empty() { "TERM" } else { name.trim_start_matches("SIG") };
    SIGNALS
        .iter()
        .position(|known| *known == name)
        .map_or_else(|| name.to_owned(), |index| (index + 1).to_string())
}

fn of_volume(change: &VolumeChange, seed: u64) -> Parts {
    let used =
        |driver: &str, task: &TaskId| pairs(&[("driver", driver), ("container", &task.container_id(seed))]);
    let (action, name, attributes) = match change {
        VolumeChange::Create { name, driver } => ("create", name.as_str(), pairs(&[("driver", driver)])),
        VolumeChange::Destroy { name, driver } => ("destroy", name.as_str(), pairs(&[("driver", driver)])),
        VolumeChange::Mount { name, driver, task, target, is_writable } => {
            let mut attributes = used(driver, task);
            attributes.extend(pairs(&[
                ("destination", target),
                ("read/write", &is_writable.to_string()),
                ("propagation", ""),
            ]));
            ("mount", name.as_str(), attributes)
        }
        VolumeChange::Unmount { name, driver, task } => ("unmount", name.as_str(), used(driver, task)),
        VolumeChange::Prune => ("prune", "", pairs(&[("reclaimed", "0")])),
    };
    ("volume", action, name.to_owned(), attributes)
}
