//! Commands of `docker service`.
use std::fmt;
use std::sync::Arc;

use super::{InspectFormat, Listing, LogOptions, LogPrefix, SpecChange};
use crate::model::network::debug_attachment;
use crate::model::{Labels, Platform, ServiceSpec};

/// What a client does after the API has answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientWait {
    /// `--detach`: it ends.
    Detach,
    /// `--quiet`: it waits for the tasks, but prints only errors.
    Quiet,
    /// It waits for the tasks and shows their progress.
    Progress,
}

/// A command of `docker service`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServiceCommand {
    /// `create`.
    Create(Box<ServiceCreate>),
    /// `update`: the client reads the service, applies the changes in this order and sends the whole spec back.
    Update {
        /// Name, id, or beginning of an id.
        service: String,
        /// In the order in which docker applies them, which is not the order of the command line.
        changes: Vec<SpecChange>,
        /// Whether the client waits for the tasks.
        wait: ClientWait,
        /// False with `--no-resolve-image`: the engine does not ask the registry for the image's digest.
        resolve_image: bool,
    },
    /// Not a command of docker's client, but what other clients of the API do: they send a whole spec for the service of
    /// this name.
    Replace(Box<ServiceCreate>),
    /// `scale`: one update per service, one after the other.
    Scale {
        /// Each service with its new number of replicas.
        replicas: Vec<(String, u64)>,
        /// Whether the client waits for the tasks.
        wait: ClientWait,
    },
    /// `rollback`, or `update --rollback`.
    Rollback {
        /// Name, id, or beginning of an id.
        service: String,
        /// Whether the client waits for the tasks.
        wait: ClientWait,
    },
    /// `rm`.
    Remove {
        /// Names, ids, or beginnings of ids.
        services: Vec<String>,
    },
    /// `ls`.
    List(Listing),
    /// `ps`.
    Tasks {
        /// Names, ids, or beginnings of ids.
        services: Vec<String>,
        /// Options of the output.
        listing: Listing,
    },
    /// `inspect`.
    Inspect {
        /// Names, ids, or beginnings of ids.
        services: Vec<String>,
        /// How they are printed.
        format: InspectFormat,
    },
    /// `logs`.
    Logs {
        /// Name, id, or beginning of an id.
        service: String,
        /// Which lines are printed, and how.
        options: LogOptions,
        /// How tasks are named in front of their lines.
        prefix: LogPrefix,
    },
}

impl ServiceCommand {
    /// The image whose digest the engine requests from the registry.
    #[must_use]
    pub fn asked_image(&self) -> Option<&str> {
        if let ServiceCommand::Create(create) = self {
            return create.resolve_image.then_some(&create.spec.task.container.image);
        }
        let ServiceCommand::Update { changes, resolve_image: true, .. } = self else { return None };
        changes.iter().find_map(|change| {
            let SpecChange::Image(image) = change else { return None };
            Some(image.as_str())
        })
    }

    /// True with `--with-registry-auth`.
    pub(crate) fn brings_credentials(&self) -> bool {
        if let ServiceCommand::Create(create) = self {
            return create.spec.task.container.pull_options.is_some();
        }
        matches!(self, ServiceCommand::Update { changes, .. } if changes.contains(&SpecChange::RegistryAuth))
    }

    /// Adds the digest that the registry has given, if it has.
    pub(crate) fn set_digest(&mut self, digest: Option<u32>) {
        if let ServiceCommand::Create(create) = self {
            create.set_digest(digest);
        } else if let ServiceCommand::Update { changes, .. } = self {
            changes.push(SpecChange::Digest(digest));
        }
    }

    /// Adds the platforms of the image that was requested from the registry to the service (spec scheduler 7.2).
    pub(crate) fn set_platforms(&mut self, platforms: &[Platform]) {
        if let ServiceCommand::Update { changes, .. } = self {
            changes.push(SpecChange::Platforms(platforms.to_vec()));
        } else if let ServiceCommand::Create(create) = self {
            create.set_platforms(platforms);
        }
    }

    /// Whether the client waits for tasks. Commands that change no tasks never wait.
    #[must_use]
    pub fn wait(&self) -> ClientWait {
        match self {
            ServiceCommand::Create(create) | ServiceCommand::Replace(create) => create.wait,
            ServiceCommand::Update { wait, .. }
            | ServiceCommand::Scale { wait, .. }
            | ServiceCommand::Rollback { wait, .. } => *wait,
            ServiceCommand::Remove { .. }
            | ServiceCommand::List(_)
            | ServiceCommand::Tasks { .. }
            | ServiceCommand::Inspect { .. }
            | ServiceCommand::Logs { .. } => ClientWait::Detach,
        }
    }

    /// The services to which it refers, as the user wrote them. Empty for a new service without a name,
    /// and for a list of all services.
    #[must_use]
    pub fn services(&self) -> Vec<String> {
        match self {
            ServiceCommand::Create(create) | ServiceCommand::Replace(create) => {
                let name = &create.spec.annotations.name;
                Some(name.clone()).filter(|name| !name.is_empty()).into_iter().collect()
            }
            ServiceCommand::Update { service, .. }
            | ServiceCommand::Rollback { service, .. }
            | ServiceCommand::Logs { service, .. } => vec![service.clone()],
            ServiceCommand::Scale { replicas, .. } => {
                replicas.iter().map(|(service, _)| service.clone()).collect()
            }
            ServiceCommand::Remove { services }
            | ServiceCommand::Tasks { services, .. }
            | ServiceCommand::Inspect { services, .. } => services.clone(),
            ServiceCommand::List(_) => Vec::new(),
        }
    }
}

/// The arguments of `docker service create`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceCreate {
    /// The service, without its networks. If its name is empty, the manager chooses one.
    pub spec: ServiceSpec,
    /// Networks to which the tasks are attached.
    pub networks: Vec<NetworkReference>,
    /// Whether the client waits for the tasks.
    pub wait: ClientWait,
    /// False with `--no-resolve-image`: the engine does not ask the registry for the image's digest.
    pub resolve_image: bool,
}

impl ServiceCreate {
    /// `--with-registry-auth`: nodes get the credentials of the client.
    pub fn send_credentials(&mut self) {
        Arc::make_mut(&mut self.spec.task).container.pull_options = Some("client".to_owned());
    }

    /// Adds the digest of the image, if the registry has given one.
    pub(crate) fn set_digest(&mut self, digest: Option<u32>) {
        Arc::make_mut(&mut self.spec.task).container.digest = digest;
    }

    /// Adds the platforms of the image.
    pub(crate) fn set_platforms(&mut self, platforms: &[Platform]) {
        if !platforms.is_empty() {
            let placement = &mut Arc::make_mut(&mut self.spec.task).placement;
            placement.get_or_insert_default().platforms = platforms.to_vec();
        }
    }
}

/// A request to attach tasks to a network, given by name or id.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct NetworkReference {
    /// Name or id of the network.
    pub network: String,
    /// Additional DNS names of the task on this network.
    pub aliases: Vec<String>,
    /// Options for the network driver.
    pub driver_options: Labels,
}

impl fmt::Debug for NetworkReference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { network, aliases, driver_options } = self;
        debug_attachment(f, "NetworkReference", network, (aliases, driver_options))
    }
}
