//! What a trial can do to a cluster, and how a scenario file says the same.
use scenarios::Cluster;
use scenarios::cluster::{Availability, CommandFailure, SimTime};
use scenarios::edit::yaml::inline;
use scenarios::shell::quote;
use serde_json::{Value, json};
use sim_core::model::{Fault, HostId};

/// A fault, a repair or a docker command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// These hosts lose power.
    Crash(Vec<String>),
    /// The engines of these hosts shut down gracefully.
    Stop(Vec<String>),
    /// These hosts or their engines are started again.
    Restart(Vec<String>),
    /// The container of a task, such as `web.1`, is killed.
    KillTask(String),
    /// A registry goes down, or comes back.
    Registry {
        /// Its host name.
        name: String,
        /// True if it answers from now on.
        is_reachable: bool,
    },
    /// `docker node update --availability`.
    SetAvailability {
        /// The node, as docker commands name it.
        node: String,
        /// Its new availability.
        availability: Availability,
    },
    /// All tasks of this service are replaced, with `docker service update --force`.
    ForceUpdate(String),
    /// A service gets another image.
    Release {
        /// The service.
        service: String,
        /// The reference of the image.
        image: String,
    },
    /// Any other command, without the word `docker`.
    Command(String),
}

/// An action as a timeline has it.
enum Entry {
    Fault(Value),
    Docker(String),
}

impl Action {
    /// The entry of a scenario's timeline that does the same at this time.
    #[must_use]
    pub fn timeline_entry(&self, at: SimTime) -> Value {
        match self.entry() {
            Entry::Fault(fault) => json!({ "at": at.to_string(), "fault": fault }),
            Entry::Docker(line) => json!({ "at": at.to_string(), "docker": line }),
        }
    }

    /// Does it now. Time passes until docker has answered a command.
    pub(crate) fn apply_to(&self, cluster: &mut Cluster) -> Result<(), CommandFailure> {
        match (self, self.entry()) {
            (_, Entry::Docker(line)) => return cluster.docker(&line).map(drop),
            (Action::Crash(hosts), _) => cluster.inject(Fault::Crash { hosts: host_ids(hosts, cluster) }),
            (Action::Restart(hosts), _) => cluster.inject(Fault::Restart { hosts: host_ids(hosts, cluster) }),
            (_, Entry::Fault(fault)) => {
                let keys = fault.as_object().into_iter().flatten();
                let keys: Vec<String> =
                    keys.map(|(key, value)| format!("{key}: {}", inline(value))).collect();
                cluster
                    .fault(&keys.join(", "))
                    .expect("the caller names hosts, a task or a registry of the cluster");
            }
        }
        Ok(())
    }

    fn entry(&self) -> Entry {
        match self {
            Action::Crash(hosts) => Entry::Fault(json!({ "crash": hosts })),
            Action::Stop(hosts) => Entry::Fault(json!({ "stop": hosts })),
            Action::Restart(hosts) => Entry::Fault(json!({ "restart": hosts })),
            Action::KillTask(task) => Entry::Fault(json!({ "kill_task": task })),
            Action::Registry { name, is_reachable } => {
                Entry::Fault(json!({ "registry": name, "is": if *is_reachable { "well" } else { "away" } }))
            }
            Action::SetAvailability { node, availability } => {
                let word = match availability {
                    Availability::Active => "active",
                    Availability::Pause => "pause",
                    Availability::Drain => "drain",
                };
                Entry::Docker(format!("node update --availability {word} {}", quote(node)))
            }
            Action::ForceUpdate(service) => {
                Entry::Docker(format!("service update --detach --force {}", quote(service)))
            }
            Action::Release { service, image } => {
                Entry::Docker(format!("service update --detach --image {} {}", quote(image), quote(service)))
            }
            Action::Command(line) => Entry::Docker(line.clone()),
        }
    }
}

fn host_ids(names: &[String], cluster: &Cluster) -> Vec<HostId> {
    let setup = cluster.simulation().view().setup();
    names.iter().map(|name| setup.host(name).expect("the caller names hosts of the cluster")).collect()
}
