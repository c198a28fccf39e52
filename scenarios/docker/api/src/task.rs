//! Tasks and their specs.
use crate::{ContainerSpec, Driver, Nanoseconds, Pairs, SwarmNetwork, Version};

objects! {
    /// A task, as `GET /tasks/ID` returns it.
    struct Task {
        /// Its ID.
        "ID" id: String,
        /// Its version, which an update must name.
        "Version" version: Version,
        /// When it was created, in RFC 3339.
        "CreatedAt" created_at: String,
        /// When it was last changed, in RFC 3339.
        "UpdatedAt" updated_at: String,
        /// Its labels.
        "Labels" labels: Pairs,
        /// Its spec, without the defaults of the manager.
        "Spec" spec: TaskSpec,
        /// Its service.
        "ServiceID" service_id: String,
        /// Its slot; zero in global services.
        "Slot" slot: u32,
        /// Its node; empty until it is assigned.
        "NodeID" node_id: String,
        /// Its observed state.
        "Status" status: TaskStatus,
        /// Its desired state, such as `running` or `shutdown`.
        "DesiredState" desired_state: String,
        /// Its networks and addresses.
        "NetworksAttachments" networks_attachments: Vec<TaskAttachment>,
    }

    /// The observed state of a task.
    struct TaskStatus {
        /// When it reached this state, in RFC 3339.
        "Timestamp" timestamp: String,
        /// The observed state, such as `pending`, `running` or `failed`.
        "State" state: String,
        /// The description of the state.
        "Message" message: String,
        /// The error, if it failed or cannot be scheduled.
        "Err" err: String,
        /// Its container, once it has one.
        "ContainerStatus" container_status: Option<ContainerStatus>,
    }

    /// The container of a task.
    struct ContainerStatus {
        /// Its ID.
        "ContainerID" container_id: String,
        /// The ID of its main process.
        "PID" pid: i64,
        /// Its exit code, once it has ended.
        "ExitCode" exit_code: i64,
    }

    /// The attachment of a task to a network.
    struct TaskAttachment {
        /// The network.
        "Network" network: SwarmNetwork,
        /// The addresses of the task, each with its prefix length.
        "Addresses" addresses: Vec<String>,
    }

    /// What a task runs, and where.
    struct TaskSpec {
        /// The container.
        "ContainerSpec" container_spec: ContainerSpec,
        /// Its limits and reservations.
        "Resources" resources: ResourceRequirements,
        /// Its restart policy; none for the default of the manager, condition `any`.
        "RestartPolicy" restart_policy: Option<RestartPolicy>,
        /// Where it may run.
        "Placement" placement: Placement,
        /// Its networks.
        "Networks" networks: Vec<NetworkAttachment>,
        /// Its log driver; none for the default of the engine.
        "LogDriver" log_driver: Option<Driver>,
        /// A counter that only `docker service update --force` raises.
        "ForceUpdate" force_update: u64,
    }

    /// The limits and reservations of a task.
    struct ResourceRequirements {
        /// Its limits.
        "Limits" limits: Option<Resources>,
        /// Its reservations.
        "Reservations" reservations: Option<Resources>,
        /// Swap in bytes, in addition to the memory limit; -1 for no limit.
        "SwapBytes" swap_bytes: Option<i64>,
        /// Swappiness, from 0 to 100.
        "MemorySwappiness" memory_swappiness: Option<i64>,
    }

    /// An amount of CPU, memory and generic resources.
    struct Resources {
        /// Billionths of a CPU.
        "NanoCPUs" nano_cpus: i64,
        /// Memory in bytes.
        "MemoryBytes" memory_bytes: i64,
        /// The number of processes; only as a limit.
        "Pids" pids: i64,
        /// Generic resources; not as a limit.
        "GenericResources" generic_resources: Vec<GenericResource>,
    }

    /// A generic resource, such as a GPU. One field is set.
    struct GenericResource {
        /// How many there are of a kind.
        "DiscreteResourceSpec" discrete_resource_spec: Option<DiscreteResource>,
        /// One resource with a name.
        "NamedResourceSpec" named_resource_spec: Option<NamedResource>,
    }

    /// One generic resource with a name.
    struct NamedResource {
        /// The kind, such as `gpu`.
        "Kind" kind: String,
        /// The name.
        "Value" value: String,
    }

    /// A number of resources of one kind.
    struct DiscreteResource {
        /// The kind, such as `gpu`.
        "Kind" kind: String,
        /// The number.
        "Value" value: i64,
    }

    /// A restart policy.
    struct RestartPolicy {
        /// `any`, `on-failure` or `none`; empty for `any`.
        "Condition" condition: String,
        /// The time before a new task starts; none for 5 s.
        "Delay" delay: Option<Nanoseconds>,
        /// The maximum number of replacements; none or zero for any number.
        "MaxAttempts" max_attempts: Option<u64>,
        /// The time in which attempts are counted; without it, or with zero, all count.
        "Window" window: Option<Nanoseconds>,
    }

    /// Where a task may run.
    struct Placement {
        /// Constraints, such as `node.role == worker`.
        "Constraints" constraints: Vec<String>,
        /// What to spread tasks over.
        "Preferences" preferences: Vec<PlacementPreference>,
        /// The maximum number of tasks of the service on one node; zero for any number.
        "MaxReplicas" max_replicas: u64,
        /// The platforms of the image; empty for any.
        "Platforms" platforms: Vec<Platform>,
    }

    /// A platform that an image is built for.
    struct Platform {
        /// The CPU architecture, such as `amd64`.
        "Architecture" architecture: String,
        /// The operating system.
        "OS" os: String,
    }

    /// What to spread tasks over.
    struct PlacementPreference {
        /// The label.
        "Spread" spread: SpreadOver,
    }

    /// A label to spread tasks over.
    struct SpreadOver {
        /// Its name, such as `node.labels.zone`.
        "SpreadDescriptor" spread_descriptor: String,
    }

    /// A network of a service.
    struct NetworkAttachment {
        /// The name or ID of the network.
        "Target" target: String,
        /// Names of the service on this network.
        "Aliases" aliases: Vec<String>,
        /// Options of the driver.
        "DriverOpts" driver_opts: Pairs,
    }
}

impl Task {
    /// True if it runs and is meant to.
    #[must_use]
    pub fn is_running(&self) -> bool {
        self.status.state == "running" && self.desired_state == "running"
    }

    /// True if it has ended.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        matches!(self.status.state.as_str(), "complete" | "shutdown" | "failed" | "rejected")
    }
}
