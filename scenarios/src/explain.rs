//! Finds the task that `--explain` refers to.
//!
//! Before a run, only the services that exist from the start or that the timeline creates are known, and the largest number of their replicas.
use sim_core::model::command::created::created_services;
use sim_core::model::command::{DockerCommand, ServiceCommand, ServiceCreate, SpecChange};
use sim_core::model::{ExplainRequest, ServiceMode, Slot};

use crate::specs::commands_of;
use crate::{Scenario, suggest};

/// A task that cannot exist in the scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoSuchTask {
    /// What is wrong.
    pub problem: String,
    /// How to fix it.
    pub help: String,
}

impl Scenario {
    /// A request to explain the placement of a task: `web.2`, or `agent.w1` for a global service.
    ///
    /// # Errors
    /// If no command of the timeline creates such a service or so many replicas, or a global one would need another
    /// host.
    pub fn explain_request(&self, task: &str) -> Result<ExplainRequest, NoSuchTask> {
        let Some((service, replica)) = task.split_once('.').filter(|(service, _)| !service.is_empty()) else {
            let help = "write the service and the replica, such as web.2, or agent.w1 for a global service"
                .to_owned();
            return Err(NoSuchTask { problem: format!("`{task}` is not a task name"), help });
        };
        let services = self.created_services();
        // A service without a name gets a random one during the run.
        if !services.contains(&service) && !services.contains(&"") {
            let help = suggest::help(service, services, "services of the timeline");
            return Err(NoSuchTask {
                problem: format!("the scenario does not create a service `{service}`"),
                help,
            });
        }
        if let Ok(slot) = replica.parse::<u32>() {
            if services.contains(&service)
                && let Some(most) = self.replicas_max(service)
                && !(1..=most).contains(&u64::from(slot))
            {
                let help = match most {
                    0 => format!("{service} is global or has no replicas"),
                    1 => format!("{service} has at most 1 replica"),
                    _ => format!("{service} has at most {most} replicas"),
                };
                return Err(NoSuchTask { problem: format!("unknown task `{task}`"), help });
            }
            return Ok(ExplainRequest { service: service.to_owned(), slot: Some(Slot(slot)) });
        }
        let mut hosts = self.setup.hosts.values().map(|host| host.name.as_str());
        if hosts.any(|host| host == replica) {
            return Ok(ExplainRequest { service: service.to_owned(), slot: None });
        }
        let hosts = self.setup.hosts.values().map(|host| host.name.as_str());
        let help = suggest::help(replica, hosts, "hosts");
        Err(NoSuchTask { problem: format!("`{replica}` is neither a replica number nor a host"), help })
    }

    /// The largest number of replicas that a command can give a service. None for jobs, whose slots begin at zero.
    fn replicas_max(&self, service: &str) -> Option<u64> {
        let services = self.created_services();
        // A command can also name the service by its id.
        let may_be = |name: &String| name == service || !services.contains(&name.as_str());
        let mut most = 0;
        for create in self.creations().filter(|create| create.spec.annotations.name == service) {
            most = most.max(match create.spec.mode {
                ServiceMode::Replicated { replicas } => replicas,
                ServiceMode::Global => 0,
                ServiceMode::ReplicatedJob { .. } | ServiceMode::GlobalJob => return None,
            });
        }
        for command in commands_of(&self.setup.timeline) {
            let DockerCommand::Service(command) = command else { continue };
            if let ServiceCommand::Scale { replicas, .. } = command {
                let matching = replicas.iter().filter(|(name, _)| may_be(name));
                most = matching.fold(most, |most, (_, replicas)| most.max(*replicas));
            }
            if let ServiceCommand::Update { service: name, changes, .. } = command
                && may_be(name)
            {
                for change in changes {
                    let SpecChange::Replicas(replicas) = change else { continue };
                    most = most.max(*replicas);
                }
            }
        }
        Some(most)
    }

    /// The unique names of all services of the scenario.
    fn created_services(&self) -> Vec<&str> {
        let mut names = Vec::new();
        for name in self.creations().map(|create| create.spec.annotations.name.as_str()) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    /// The services that exist from the start, also as they were before their last update, and those that the timeline
    /// creates.
    pub(crate) fn creations(&self) -> impl Iterator<Item = &ServiceCreate> {
        let existing = self.setup.initial.existing.services.iter();
        let existing = existing.flat_map(|service| std::iter::once(&service.create).chain(&service.previous));
        existing.chain(commands_of(&self.setup.timeline).flat_map(created_services))
    }
}
