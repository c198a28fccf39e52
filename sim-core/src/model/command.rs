//! Docker commands as a client sends them: typed, with the client's own defaults filled in.
//!
//! The parser of scenario files creates them, the simulated client runs them. Names of services, nodes and networks
//! are still text: the manager that answers a command resolves them when the command runs. Flags that only change
//! what a waiting client prints are kept; flags that the simulator does not support are rejected by the parser.
mod apply;
mod change;
pub mod created;
mod file;
mod format;
mod logs;
mod node;
mod options;
mod service;
mod stack;
mod swarm;
mod volume;

use super::standalone::LocalCommand;
use super::{ContainerAction, Labels, NetworkSpec};
pub use apply::{ChangeError, scale};
pub use change::{ListChange, SpecChange, UpdateConfigChange};
pub use file::FileCommand;
pub use format::{FieldPath, FieldUse, ListFormat, Template, TemplateError};
pub use logs::{LogMoment, LogOptions, LogPrefix};
pub use node::{NodeChange, NodeCommand, NodeReference};
pub use service::{ClientWait, NetworkReference, ServiceCommand, ServiceCreate};
pub use stack::{ResolveImage, STACK_IMAGE_LABEL, STACK_LABEL, StackCommand, StackDeploy};
pub use swarm::{Advertised, JoinToken, RemoteAddress, SwarmChange, SwarmCommand, SwarmUpdate, UnlockKey};
pub use volume::VolumeCommand;

/// The words after `docker`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DockerCommand {
    /// `docker service ...`.
    Service(ServiceCommand),
    /// `docker node ...`.
    Node(NodeCommand),
    /// `docker network ...`.
    Network(NetworkCommand),
    /// `docker swarm ...`.
    Swarm(SwarmCommand),
    /// `docker info`.
    Info,
    /// `docker info --format`.
    FormattedInfo(Template),
    /// `docker version`, with its `--format`.
    Version(Option<Template>),
    /// `docker ps`: the containers of the client's own host.
    ContainerList {
        /// `--all`: include containers that have ended.
        all: bool,
        /// Options of the output.
        listing: Listing,
    },
    /// Other commands about the containers of the client's own host.
    Container(ContainerCommand),
    /// `docker secret ...` and `docker config ...`.
    File(FileCommand),
    /// `docker stack ...`.
    Stack(StackCommand),
    /// `docker volume ...`.
    Volume(VolumeCommand),
    /// `docker run` and the other commands that only concern the client's own engine.
    Local(Box<LocalCommand>),
}

impl From<LocalCommand> for DockerCommand {
    fn from(command: LocalCommand) -> Self {
        DockerCommand::Local(Box::new(command))
    }
}

/// A command about containers of the client's own host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ContainerCommand {
    /// `docker ps --last`.
    Latest {
        /// How many containers are listed, whatever their state.
        count: usize,
        /// Options of the output.
        listing: Listing,
    },
    /// `docker logs`.
    Logs {
        /// Name or id.
        container: String,
        /// Which lines are printed, and how.
        options: LogOptions,
    },
    /// `docker kill`.
    Kill {
        /// Names or ids.
        containers: Vec<String>,
    },
    /// `docker stop`, `docker restart`, and `docker kill` with a signal that programs can handle.
    Act {
        /// Names or ids.
        containers: Vec<String>,
        /// What is done to each container.
        action: ContainerAction,
    },
    /// `docker rm`.
    Remove {
        /// Names or ids.
        containers: Vec<String>,
        /// `--force`: a running container is killed first, and one that does not exist is not an error.
        force: bool,
    },
}

/// A command of `docker network`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NetworkCommand {
    /// `create`.
    Create {
        /// The network to create.
        spec: Box<NetworkSpec>,
    },
    /// `ls`.
    List(Listing),
    /// `rm`.
    Remove {
        /// Names or ids.
        networks: Vec<String>,
        /// `--force`: networks that do not exist are not an error.
        force: bool,
    },
    /// `inspect`.
    Inspect {
        /// Names or ids.
        networks: Vec<String>,
        /// How they are printed.
        format: InspectFormat,
    },
}

/// Options that decide what a list command prints.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Listing {
    /// `--quiet`: ids only.
    pub quiet: bool,
    /// `--no-trunc`: nothing is shortened.
    pub no_trunc: bool,
    /// `--no-resolve`: ids in place of names.
    pub no_resolve: bool,
    /// `--filter`, as (key, value), in the order given.
    pub filters: Vec<(String, String)>,
    /// `--format`; none: the usual table.
    pub format: Option<ListFormat>,
}

/// How `inspect` prints objects.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum InspectFormat {
    /// As indented JSON.
    #[default]
    Json,
    /// `--format json`: without white space.
    CompactJson,
    /// `--pretty`: readable text.
    Pretty,
    /// `--format TEMPLATE`.
    Template(Template),
}

/// Labels to add and to remove.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LabelChange {
    /// Labels to set, whether they exist or not.
    pub add: Labels,
    /// Labels to remove, by name.
    pub remove: Vec<String>,
}
