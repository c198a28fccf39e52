//! All that the shell does to a cluster.
use std::net::Ipv4Addr;

use serde_json::{Value, json};
use sim_core::kernel::SimTime;
use sim_core::model::{CommandId, DockerCommand, HostId, Setup, TrafficId};

use crate::{Cluster, edit};

/// A cluster that a shell works on. Its owner decides how time passes in it, and may keep the actions.
pub trait Workbench {
    /// The cluster as it is now. It must keep its facts, and expect traffic.
    fn cluster(&self) -> &Cluster;

    /// Handles everything before this time, unless it has passed.
    fn advance_to(&mut self, time: SimTime);

    /// Applies an action now. `None` if the cluster cannot go on.
    fn perform(&mut self, action: Action) -> Option<Performed>;

    /// The answer of `swarm-sim why` for this moment.
    ///
    /// # Errors
    /// The message for a name that nothing has.
    fn why(&self, name: &str) -> Result<String, String>;

    /// True if the cluster has all its facts since the start, and a copy of it can run on. `kubernetes` needs that.
    fn has_whole_past(&self) -> bool {
        false
    }
}

/// Something that the shell does to a cluster. It has been checked, so applying it cannot fail.
#[derive(Clone, Debug)]
pub struct Action(pub(super) ActionKind);

#[derive(Clone, Debug)]
pub(super) enum ActionKind {
    Docker(Box<DockerAction>),
    /// A fault, as a scenario file has it between the braces after `fault:`.
    Fault(String),
    /// The end of the last fault with this text.
    EndOfFault(String),
    /// A traffic source, as a scenario file has it between the braces after `traffic:`.
    Traffic(String),
}

#[derive(Clone, Debug)]
pub(super) struct DockerAction {
    pub(super) host: HostId,
    /// The words after `docker`.
    pub(super) line: String,
    pub(super) command: DockerCommand,
    /// The address that the host adopts first.
    pub(super) address: Option<Ipv4Addr>,
    /// The line and the input that mean the same in a `docker` entry, which has neither the files nor the variables of the
    /// shell. `None` if there are none.
    pub(super) as_entry: Option<(String, Option<String>)>,
}

/// What an action has begun.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Performed {
    /// The docker command that it has sent.
    pub command: Option<CommandId>,
    /// The traffic source that it has started.
    pub traffic: Option<TrafficId>,
}

impl Action {
    /// True if it sends requests, for which the cluster must expect traffic.
    #[must_use]
    pub fn starts_traffic(&self) -> bool {
        matches!(self.0, ActionKind::Traffic(_))
    }

    /// Applies the action to the cluster for which it was made, or to a copy at the same moment.
    ///
    /// # Panics
    /// If it does not fit the cluster.
    pub fn apply(&self, cluster: &mut Cluster) -> Performed {
        const CHECKED: &str = "the shell has checked it";
        let mut performed = Performed::default();
        match &self.0 {
            ActionKind::Docker(docker) => {
                if let Some(address) = docker.address {
                    cluster.adopt_address(address);
                }
                performed.command =
                    Some(cluster.send_command(Some(docker.host), &docker.line, docker.command.clone()));
            }
            ActionKind::Fault(text) => cluster.fault(text).expect(CHECKED),
            ActionKind::EndOfFault(text) => {
                cluster.parse_fault(text).expect(CHECKED).iter().for_each(|fault| cluster.end_fault(fault));
            }
            ActionKind::Traffic(text) => {
                performed.traffic = Some(cluster.start_traffic(text).expect(CHECKED))
            }
        }
        performed
    }

    /// Appends the entry that repeats this action to those of the earlier ones. `setup` has the names of the hosts.
    ///
    /// # Errors
    /// The line of a docker command that has read several files of the shell, which no such entry can do.
    pub fn write_entry(&self, at: SimTime, setup: &Setup, entries: &mut Vec<Value>) -> Result<(), String> {
        let table = |text: &str| edit::value(&format!("{{ {text} }}")).unwrap_or_default();
        let time = at.to_string();
        match &self.0 {
            ActionKind::Docker(docker) => {
                let (line, input) = docker.as_entry.as_ref().ok_or_else(|| docker.line.clone())?;
                let on = setup.hosts.get(docker.host).map(|host| &host.name);
                let mut entry = json!({ "at": time, "on": on, "docker": line });
                if let Some(input) = input {
                    entry["input"] = input.as_str().into();
                }
                if let Some(address) = docker.address {
                    entry["ip"] = address.to_string().into();
                }
                entries.push(entry);
            }
            ActionKind::Fault(text) => entries.push(json!({ "at": time, "fault": table(text) })),
            ActionKind::Traffic(text) => entries.push(json!({ "at": time, "traffic": table(text) })),
            ActionKind::EndOfFault(text) => {
                let fault = table(text);
                let begun = entries.iter_mut().rfind(|entry| entry["fault"] == fault);
                let since = |entry: &Value| crate::units::duration(entry["at"].as_str()?).ok();
                if let Some((since, entry)) = begun.and_then(|entry| Some((since(entry)?, entry))) {
                    entry["fault"]["for"] = at.since(SimTime::ZERO + since).to_string().into();
                }
            }
        }
        Ok(())
    }
}
