//! Counts the replicas that commands ask for, and enforces their limits.
use std::collections::BTreeMap;

use sim_core::model::command::{STACK_LABEL, ServiceCommand, SpecChange, StackCommand};
use sim_core::model::{DockerCommand, ServiceMode, ServiceSpec};
use stacks::limits::{self, Exceeded};

use crate::CommandError;

/// The replicas of the services of a cluster, assuming that every command succeeds.
#[derive(Clone, Debug)]
pub struct ReplicaCount {
    hosts: u64,
    services: BTreeMap<String, Counted>,
    total: u64,
}

#[derive(Clone, Debug, Default)]
struct Counted {
    /// The number of tasks that run at once.
    replicas: u64,
    stack: Option<String>,
}

impl From<Exceeded> for CommandError {
    fn from(exceeded: Exceeded) -> Self {
        let hint = crate::error::Hint { key: "shell-limit", kind: exceeded.limit.name, names: String::new() };
        CommandError::usage(&exceeded.to_string()).of_simulator().with_variant(hint, exceeded.help())
    }
}

impl ReplicaCount {
    /// A cluster without services. A global service has a replica on each of its hosts.
    #[must_use]
    pub fn new(hosts: usize) -> Self {
        ReplicaCount { hosts: hosts as u64, services: BTreeMap::new(), total: 0 }
    }

    /// A cluster with these services. They count even if they exceed the total.
    #[must_use]
    pub fn with_services<'a>(hosts: usize, specs: impl IntoIterator<Item = &'a ServiceSpec>) -> Self {
        let mut count = ReplicaCount::new(hosts);
        for spec in specs {
            let _ = count.insert(spec);
        }
        count
    }

    /// Adds a service, or replaces the one of its name.
    ///
    /// # Errors
    /// If it has more than [`limits::REPLICAS`], or raises the total above [`limits::TASKS`].
    pub fn insert(&mut self, spec: &ServiceSpec) -> Result<(), Exceeded> {
        // A negative number, which was cast, is left to the manager: it refuses it in docker's words.
        let checked =
            |count: u64| if count.cast_signed() < 0 { Ok(0) } else { limits::REPLICAS.check(count) };
        let replicas = match spec.mode {
            ServiceMode::Replicated { replicas } => checked(replicas)?,
            ServiceMode::ReplicatedJob { max_concurrent, total_completions } => {
                checked(max_concurrent)?.min(checked(total_completions)?)
            }
            ServiceMode::Global | ServiceMode::GlobalJob => self.hosts,
        };
        let name = &spec.annotations.name;
        self.services.entry(name.clone()).or_default().stack =
            spec.annotations.labels.get(STACK_LABEL).cloned();
        self.scale(name, replicas)
    }

    /// Counts what a command adds or removes.
    ///
    /// # Errors
    /// As for [`ReplicaCount::insert`].
    pub fn apply(&mut self, command: &DockerCommand) -> Result<(), Exceeded> {
        if let DockerCommand::Service(command) = command {
            return self.apply_to_service(command);
        }
        if let DockerCommand::Stack(StackCommand::Deploy(deploy)) = command {
            if deploy.prune {
                self.remove_stack(&deploy.stack);
            }
            // A service may grow by what a later one shrinks.
            deploy.services.iter().for_each(|create| self.remove(&create.spec.annotations.name));
            return deploy.services.iter().try_for_each(|create| self.insert(&create.spec));
        }
        if let DockerCommand::Stack(StackCommand::Remove { stacks }) = command {
            stacks.iter().for_each(|stack| self.remove_stack(stack));
        }
        Ok(())
    }

    fn apply_to_service(&mut self, command: &ServiceCommand) -> Result<(), Exceeded> {
        match command {
            ServiceCommand::Create(create) if create.spec.annotations.name.is_empty() => {
                // The manager makes a name up, so this service replaces none.
                self.services.remove("");
                self.insert(&create.spec)
            }
            ServiceCommand::Create(create) | ServiceCommand::Replace(create) => self.insert(&create.spec),
            ServiceCommand::Update { service, changes, .. } => changes.iter().try_for_each(|change| {
                if let SpecChange::Replicas(replicas) = change {
                    self.scale(service, *replicas)
                } else {
                    Ok(())
                }
            }),
            ServiceCommand::Scale { replicas, .. } => {
                replicas.iter().try_for_each(|(service, replicas)| self.scale(service, *replicas))
            }
            ServiceCommand::Remove { services } => {
                services.iter().for_each(|service| self.remove(service));
                Ok(())
            }
            ServiceCommand::Rollback { .. }
            | ServiceCommand::List(_)
            | ServiceCommand::Tasks { .. }
            | ServiceCommand::Inspect { .. }
            | ServiceCommand::Logs { .. } => Ok(()),
        }
    }

    fn scale(&mut self, service: &str, replicas: u64) -> Result<(), Exceeded> {
        let counted = self.services.entry(service.to_owned()).or_default();
        let before = std::mem::replace(&mut counted.replicas, limits::REPLICAS.check(replicas)?);
        self.total = self.total - before + replicas;
        if replicas > before { limits::TASKS.check(self.total).map(drop) } else { Ok(()) }
    }

    fn remove(&mut self, service: &str) {
        self.total -= self.services.remove(service).map_or(0, |counted| counted.replicas);
    }

    fn remove_stack(&mut self, stack: &str) {
        let removed = self.services.extract_if(.., |_, counted| counted.stack.as_deref() == Some(stack));
        self.total -= removed.map(|(_, counted)| counted.replicas).sum::<u64>();
    }
}
