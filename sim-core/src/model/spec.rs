//! Service and task specs: what a user asks for (spec orchestration 1.2, 3.1).
//!
//! An absent list, map or number is equivalent to an empty one or to zero, so these are plain fields. A block that is
//! present but all zero differs from an absent one, so blocks are `Option`s (spec orchestration 5.2).
mod digest;
mod equivalence;
mod form;
mod options;

use std::collections::BTreeMap;
use std::sync::Arc;

pub use self::digest::with_digest;
pub(crate) use self::digest::{hex_id, pinned_image};
pub use self::form::{ContainerBlocks, MountBlock};
pub use self::options::{ContainerOptions, SecurityProfiles, Ulimit};
pub(crate) use self::options::{join_list, split_list};
use super::constraint::{self, Constraint};
use super::file::FileReference;
pub use super::network::NetworkAttachmentConfig;
use super::resources::{Platform, Reservations};
use crate::kernel::{SimDuration, StateDigest};

/// Default time between the end of a task and the start of its replacement: 5 s (spec orchestration 3.1).
pub const DEFAULT_RESTART_DELAY: SimDuration = SimDuration::from_secs(5);
/// Default time after the start of a task in which its failure counts in an update: 5 s (spec orchestration 3.2).
pub const DEFAULT_MONITOR: SimDuration = SimDuration::from_secs(5);

/// User labels, in order of their names.
pub type Labels = BTreeMap<String, String>;

/// Name and labels of an object.
#[derive(Clone, Debug, Default, PartialEq, Eq, StateDigest)]
#[digest(debug)]
pub struct Annotations {
    /// The name. Unique among objects of a kind, regardless of case.
    pub name: String,
    /// User labels.
    pub labels: Labels,
}

/// How many tasks a service has, and of what kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceMode {
    /// A number of tasks, on any nodes.
    Replicated {
        /// The desired number of tasks.
        replicas: u64,
    },
    /// One task on every eligible node.
    Global,
    /// Tasks that run to completion, on any nodes.
    ReplicatedJob {
        /// How many run at one time.
        max_concurrent: u64,
        /// How many must complete.
        total_completions: u64,
    },
    /// One task that runs to completion on every eligible node.
    GlobalJob,
}

impl ServiceMode {
    /// Docker's name: `replicated-job`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            ServiceMode::Replicated { .. } => "replicated",
            ServiceMode::Global => "global",
            ServiceMode::ReplicatedJob { .. } => "replicated-job",
            ServiceMode::GlobalJob => "global-job",
        }
    }

    /// True for the two modes with one task per node.
    pub(crate) fn is_per_node(self) -> bool {
        matches!(self, ServiceMode::Global | ServiceMode::GlobalJob)
    }

    /// True for the two modes whose tasks run to completion.
    #[must_use]
    pub fn is_job(self) -> bool {
        matches!(self, ServiceMode::ReplicatedJob { .. } | ServiceMode::GlobalJob)
    }
}

/// A service as the user wants it.
#[derive(Clone, Debug, PartialEq, Eq, StateDigest)]
#[digest(debug)]
pub struct ServiceSpec {
    /// Name and labels.
    pub annotations: Annotations,
    /// What each task runs.
    pub task: Arc<TaskSpec>,
    /// How many tasks it has, and of what kind.
    pub mode: ServiceMode,
    /// How an update proceeds. Absent: [`UpdateConfig::default`].
    pub update: Option<UpdateConfig>,
    /// How a rollback proceeds. Absent: [`UpdateConfig::default`].
    pub rollback: Option<UpdateConfig>,
    /// Published ports and endpoint mode.
    pub endpoint: Option<EndpointSpec>,
}

/// What a task runs and what it needs.
#[derive(Clone, Debug, Default, PartialEq, Eq, StateDigest)]
#[digest(debug)]
pub struct TaskSpec {
    /// The container.
    pub container: ContainerSpec,
    /// Limits and reservations.
    pub resources: Option<ResourceRequirements>,
    /// What happens when the task ends. Absent: it is always replaced, after 5 s.
    pub restart: Option<RestartPolicy>,
    /// Where it may run.
    pub placement: Option<Placement>,
    /// Networks to which it is attached, besides ingress.
    pub networks: Vec<NetworkAttachmentConfig>,
    /// Log driver; absent: the cluster's default.
    pub log_driver: Option<Driver>,
    /// Raising this counter makes every task out of date (`--force`).
    pub force_update: u64,
}

impl TaskSpec {
    /// The constraints on nodes. None if the list does not parse (spec scheduler 7, orchestration 5.2, 8).
    #[must_use]
    pub fn constraints(&self) -> Vec<Constraint> {
        let expressions = self.placement.iter().flat_map(|placement| &placement.constraints);
        constraint::parse(expressions.map(String::as_str)).unwrap_or_default()
    }
}

/// A driver by name, with options.
#[derive(Clone, Debug, Default, PartialEq, Eq, StateDigest)]
#[digest(debug)]
pub struct Driver {
    /// The plugin's name; empty: the default.
    pub name: String,
    /// Driver options.
    pub options: Labels,
}

/// The container of a task.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ContainerSpec {
    /// Image reference.
    pub image: String,
    /// The digest, if the engine has added it: how often another image had got the tag before.
    pub digest: Option<u32>,
    /// Container labels.
    pub labels: Labels,
    /// Entry point that replaces the image's.
    pub command: Vec<String>,
    /// Arguments.
    pub args: Vec<String>,
    /// Host name inside the container.
    pub hostname: String,
    /// Environment, `NAME=value`.
    pub env: Vec<String>,
    /// User inside the container.
    pub user: String,
    /// Working directory inside the container.
    pub directory: String,
    /// Mounts.
    pub mounts: Vec<Mount>,
    /// Signal that asks the process to end; empty: SIGTERM.
    pub stop_signal: String,
    /// How long the process may take to end before it is killed. Default 10 s.
    pub stop_grace_period: Option<SimDuration>,
    /// Registry credentials, identified by their digest. A difference here alone replaces no running task.
    pub pull_options: Option<String>,
    /// Health check.
    pub health: Option<HealthConfig>,
    /// Additional `/etc/hosts` lines.
    pub hosts: Vec<String>,
    /// Resolver settings for names that the engine does not answer itself.
    pub dns: DnsConfig,
    /// Secrets given to the container.
    pub secrets: Vec<FileReference>,
    /// Configs given to the container.
    pub configs: Vec<FileReference>,
    /// Options that mostly do not affect the simulation (such as `sysctl` or `read-only`), by name. [`ContainerOptions`] reads
    /// and writes them.
    pub other: Labels,
}

/// Resolver settings of a container. They only matter for names outside the swarm, which no simulated program looks
/// up.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DnsConfig {
    /// Addresses of name servers.
    pub nameservers: Vec<String>,
    /// Domains that are appended to a name.
    pub search: Vec<String>,
    /// Options of the resolver, such as `ndots:2`.
    pub options: Vec<String>,
}

/// A file system mounted into a container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mount {
    /// Kind of mount.
    pub kind: MountKind,
    /// Volume name or host path.
    pub source: String,
    /// Path inside the container.
    pub target: String,
    /// True if the container cannot write to it.
    pub read_only: bool,
    /// Volume driver; empty or `local`: the engine's own.
    pub driver: String,
    /// Options that do not affect the simulation.
    pub options: MountOptions,
}

/// Options of a mount that are only kept and shown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MountOptions {
    /// `volume-opt`: options of the volume driver, such as the address of an NFS server.
    pub driver: Labels,
    /// `volume-label`.
    pub labels: Labels,
    /// All others, by the names that they have in `--mount`.
    pub other: Labels,
}

/// Kind of a mount.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MountKind {
    /// A path of the host.
    Bind,
    /// A volume of the engine.
    Volume,
    /// A file system in memory.
    Tmpfs,
    /// A Windows pipe.
    NamedPipe,
    /// A CSI volume of the cluster.
    Cluster,
}

impl MountKind {
    /// Docker's name: `bind`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            MountKind::Bind => "bind",
            MountKind::Volume => "volume",
            MountKind::Tmpfs => "tmpfs",
            MountKind::NamedPipe => "npipe",
            MountKind::Cluster => "cluster",
        }
    }
}

/// A container's health check.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HealthConfig {
    /// The command; `["NONE"]` disables the image's check.
    pub test: Vec<String>,
    /// Time between checks. Default 30 s.
    pub interval: Option<SimDuration>,
    /// Time a check may take. Default 30 s.
    pub timeout: Option<SimDuration>,
    /// Consecutive failures that make the container unhealthy. Default 3.
    pub retries: u32,
    /// Time after the start in which failures do not count. Default 0 s.
    pub start_period: Option<SimDuration>,
    /// Time between checks during the start period. Default 5 s.
    pub start_interval: Option<SimDuration>,
}

/// Limits and reservations of a container.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResourceRequirements {
    /// Upper limits. They do not affect placement.
    pub limits: Option<Limits>,
    /// Resources that a node must have free.
    pub reservations: Option<Reservations>,
}

/// Upper limits of a container.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Limits {
    /// CPU time in billionths of a CPU; 0: no limit.
    pub nano_cpus: i64,
    /// Memory in bytes; 0: no limit.
    pub memory_bytes: i64,
    /// Processes; 0: no limit.
    pub pids: i64,
}

/// When a task that has ended is replaced. The default is `None` in a present block, and `Any` for an absent one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum RestartCondition {
    /// Never.
    #[default]
    None,
    /// Unless it completed with exit code 0.
    OnFailure,
    /// Always.
    Any,
}

/// What happens when a task ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RestartPolicy {
    /// When a replacement is created.
    pub condition: RestartCondition,
    /// Time between the end and the start of the replacement. Default [`DEFAULT_RESTART_DELAY`].
    pub delay: Option<SimDuration>,
    /// How many replacements a slot gets; 0: no limit.
    pub max_attempts: u64,
    /// Only replacements within this time count for `max_attempts`. Absent or zero: all count.
    pub window: Option<SimDuration>,
}

/// Where a task may run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Placement {
    /// Constraint expressions as the user wrote them.
    pub constraints: Vec<String>,
    /// Spread descriptors such as `node.labels.zone`, outermost first.
    pub preferences: Vec<String>,
    /// Maximum number of active tasks of the service per node; 0: no limit.
    pub max_replicas: u64,
    /// Platforms of the image; empty: any.
    pub platforms: Vec<Platform>,
}

/// What an update does when tasks fail.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum FailureAction {
    /// Stop and wait for the user.
    #[default]
    Pause,
    /// Continue.
    Continue,
    /// Return to the previous spec.
    Rollback,
}

impl FailureAction {
    /// Docker's name: `pause`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            FailureAction::Pause => "pause",
            FailureAction::Continue => "continue",
            FailureAction::Rollback => "rollback",
        }
    }
}

/// Whether the old or the new task of a slot comes first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum UpdateOrder {
    /// The old task ends before the new one starts.
    #[default]
    StopFirst,
    /// The new task runs before the old one ends.
    StartFirst,
}

impl UpdateOrder {
    /// Docker's name: `stop-first`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            UpdateOrder::StopFirst => "stop-first",
            UpdateOrder::StartFirst => "start-first",
        }
    }
}

/// How an update or rollback proceeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
#[digest(debug)]
pub struct UpdateConfig {
    /// Number of slots updated at one time; 0: all.
    pub parallelism: u64,
    /// Pause after each slot, for each worker of the `Updater`.
    pub delay: SimDuration,
    /// What happens when too many tasks fail.
    pub failure_action: FailureAction,
    /// How long after its start a task's failure counts. Default [`DEFAULT_MONITOR`].
    pub monitor: Option<SimDuration>,
    /// Tolerated fraction of failed slots, in parts per billion.
    pub max_failure_ratio_ppb: u32,
    /// Whether the old or the new task comes first.
    pub order: UpdateOrder,
}

impl Default for UpdateConfig {
    /// The meaning of an absent block: one slot at a time, pause on the first failure.
    fn default() -> Self {
        UpdateConfig {
            parallelism: 1,
            delay: SimDuration::ZERO,
            failure_action: FailureAction::Pause,
            monitor: None,
            max_failure_ratio_ppb: 0,
            order: UpdateOrder::StopFirst,
        }
    }
}

/// How clients find the tasks of a service.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, StateDigest)]
pub enum EndpointMode {
    /// Through one virtual address.
    #[default]
    Vip,
    /// Through the addresses of the tasks.
    DnsRoundRobin,
}

impl EndpointMode {
    /// Docker's name: `vip`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            EndpointMode::Vip => "vip",
            EndpointMode::DnsRoundRobin => "dnsrr",
        }
    }
}

/// Endpoint mode and published ports as the user wants them.
#[derive(Clone, Debug, Default, PartialEq, Eq, StateDigest)]
pub struct EndpointSpec {
    /// How clients find the tasks.
    pub mode: EndpointMode,
    /// Published ports.
    pub ports: Vec<PortConfig>,
}

/// Transport protocol of a port.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub enum TransportProtocol {
    /// TCP.
    #[default]
    Tcp,
    /// UDP.
    Udp,
    /// SCTP.
    Sctp,
}

impl TransportProtocol {
    /// All protocols.
    pub const ALL: [TransportProtocol; 3] =
        [TransportProtocol::Tcp, TransportProtocol::Udp, TransportProtocol::Sctp];

    /// The protocol with this docker name.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|protocol| protocol.name() == name)
    }

    /// Docker's name: `tcp`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            TransportProtocol::Tcp => "tcp",
            TransportProtocol::Udp => "udp",
            TransportProtocol::Sctp => "sctp",
        }
    }
}

/// On which nodes a published port answers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub enum PublishMode {
    /// On every node, through the routing mesh.
    #[default]
    Ingress,
    /// On the task's node only.
    Host,
}

impl PublishMode {
    /// Docker's name: `ingress`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            PublishMode::Ingress => "ingress",
            PublishMode::Host => "host",
        }
    }
}

/// A published port.
#[derive(Clone, Debug, Default, PartialEq, Eq, StateDigest)]
pub struct PortConfig {
    /// Name of the port; usually empty.
    pub name: String,
    /// Protocol.
    pub protocol: TransportProtocol,
    /// Port inside the container.
    pub target_port: u16,
    /// Port outside; 0: the swarm chooses one.
    pub published_port: u16,
    /// On which nodes it answers.
    pub publish_mode: PublishMode,
}

impl ServiceSpec {
    /// A replicated service of an image, with defaults for everything else.
    #[must_use]
    pub fn replicated(name: &str, image: &str, replicas: u64) -> Self {
        let container = ContainerSpec { image: image.to_owned(), ..ContainerSpec::default() };
        ServiceSpec {
            annotations: Annotations { name: name.to_owned(), ..Annotations::default() },
            task: Arc::new(TaskSpec { container, ..TaskSpec::default() }),
            mode: ServiceMode::Replicated { replicas },
            update: None,
            rollback: None,
            endpoint: None,
        }
    }

    /// True if an ingress port is published.
    #[must_use]
    pub fn publishes_ingress_port(&self) -> bool {
        let ports = self.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        ports.into_iter().any(|port| port.publish_mode == PublishMode::Ingress)
    }
}
