//! Services and their specs.
use crate::{Nanoseconds, Pairs, TaskSpec, Version};

objects! {
    /// A service, as `GET /services/ID` returns it.
    struct Service {
        /// Its ID.
        "ID" id: String,
        /// Its version, which an update must name.
        "Version" version: Version,
        /// When it was created, in RFC 3339.
        "CreatedAt" created_at: String,
        /// When it was last changed, in RFC 3339.
        "UpdatedAt" updated_at: String,
        /// Its spec.
        "Spec" spec: ServiceSpec,
        /// Its spec before the last update.
        "PreviousSpec" previous_spec: Option<ServiceSpec>,
        /// The ports and addresses that were allocated for it.
        "Endpoint" endpoint: Endpoint,
        /// The state of its last update.
        "UpdateStatus" update_status: Option<UpdateStatus>,
        /// Its task counts; only in lists that ask for them.
        "ServiceStatus" service_status: Option<ServiceStatus>,
        /// Present for jobs.
        "JobStatus" job_status: Option<JobStatus>,
    }

    /// The ports and addresses of a service.
    struct Endpoint {
        /// The spec for which they were allocated.
        "Spec" spec: EndpointSpec,
        /// Published ports, with the numbers that the manager has chosen.
        "Ports" ports: Vec<PortConfig>,
        /// One virtual IP address for each network.
        "VirtualIPs" virtual_ips: Vec<VirtualIp>,
    }

    /// The virtual IP address of a service on a network.
    struct VirtualIp {
        /// The network.
        "NetworkID" network_id: String,
        /// The address with its prefix length, such as `10.0.1.2/24`.
        "Addr" addr: String,
    }

    /// The state of an update.
    struct UpdateStatus {
        /// `updating`, `paused`, `completed`, `rollback_started`, `rollback_paused` or `rollback_completed`.
        "State" state: String,
        /// When it started, in RFC 3339.
        "StartedAt" started_at: String,
        /// When it completed, in RFC 3339; empty until then.
        "CompletedAt" completed_at: String,
        /// The manager's description of the state.
        "Message" message: String,
    }

    /// The task counts of a service.
    struct ServiceStatus {
        /// Tasks that run.
        "RunningTasks" running_tasks: u64,
        /// Tasks that should run.
        "DesiredTasks" desired_tasks: u64,
        /// Tasks of a job that have completed.
        "CompletedTasks" completed_tasks: u64,
    }

    /// The state of a job.
    struct JobStatus {
        /// Counts its executions.
        "JobIteration" job_iteration: Version,
        /// When it was last started, in RFC 3339.
        "LastExecution" last_execution: String,
    }

    /// The spec of a service.
    struct ServiceSpec {
        /// Its name.
        "Name" name: String,
        /// Labels of the service; those of its containers are elsewhere.
        "Labels" labels: Pairs,
        /// What its tasks run, and where.
        "TaskTemplate" task_template: TaskSpec,
        /// How many tasks it has.
        "Mode" mode: ServiceMode,
        /// How it is updated.
        "UpdateConfig" update_config: Option<UpdateConfig>,
        /// How an update is rolled back.
        "RollbackConfig" rollback_config: Option<UpdateConfig>,
        /// Its endpoint mode and published ports.
        "EndpointSpec" endpoint_spec: EndpointSpec,
    }

    /// The endpoint mode and published ports of a service.
    struct EndpointSpec {
        /// `vip` or `dnsrr`; empty for `vip`.
        "Mode" mode: String,
        /// Published ports.
        "Ports" ports: Vec<PortConfig>,
    }

    /// A published port.
    struct PortConfig {
        /// Its name; usually empty.
        "Name" name: String,
        /// `tcp`, `udp` or `sctp`; empty for `tcp`.
        "Protocol" protocol: String,
        /// The port of the container.
        "TargetPort" target_port: u32,
        /// The port of the nodes; zero if the manager chooses one.
        "PublishedPort" published_port: u32,
        /// `ingress` or `host`; empty for `ingress`.
        "PublishMode" publish_mode: String,
    }

    /// How many tasks a service has. One field is set.
    struct ServiceMode {
        /// A number of replicas.
        "Replicated" replicated: Option<Replicated>,
        /// One task on each node.
        "Global" global: Option<Global>,
        /// A number of tasks that end.
        "ReplicatedJob" replicated_job: Option<ReplicatedJob>,
        /// One task on each node that ends.
        "GlobalJob" global_job: Option<GlobalJob>,
    }

    /// A service with replicas.
    struct Replicated {
        /// Their number; none for 1.
        "Replicas" replicas: Option<u64>,
    }

    /// A service with one task on each node.
    struct Global {}

    /// A job with a number of tasks.
    struct ReplicatedJob {
        /// How many run at once; none for 1.
        "MaxConcurrent" max_concurrent: Option<u64>,
        /// How many must succeed; none for as many as may run at once.
        "TotalCompletions" total_completions: Option<u64>,
    }

    /// A job with one task on each node.
    struct GlobalJob {}

    /// How a service is updated.
    struct UpdateConfig {
        /// How many tasks are updated at once; zero for all.
        "Parallelism" parallelism: u64,
        /// The time between two groups of tasks.
        "Delay" delay: Nanoseconds,
        /// `pause`, `continue` or `rollback`; empty for `pause`.
        "FailureAction" failure_action: String,
        /// How long a new task is watched for failures; zero for 5 s.
        "Monitor" monitor: Nanoseconds,
        /// The fraction of tasks that may fail.
        "MaxFailureRatio" max_failure_ratio: f32,
        /// `stop-first` or `start-first`; empty for `stop-first`.
        "Order" order: String,
    }
}

objects! {
    /// The blocks in the JSON of a service's spec for which [`ServiceSpec`] cannot tell an empty one from an absent one.
    struct ServiceBlocks {
        /// The blocks in the task template.
        "TaskTemplate" task_template: TaskBlocks,
        /// Its endpoint.
        "EndpointSpec" endpoint_spec: Option<Block>,
    }

    /// See [`ServiceBlocks`].
    struct TaskBlocks {
        /// The blocks in the container spec.
        "ContainerSpec" container_spec: ContainerBlocks,
        /// Its limits and reservations.
        "Resources" resources: Option<Block>,
        /// Its placement.
        "Placement" placement: Option<Block>,
    }

    /// See [`ServiceBlocks`].
    struct ContainerBlocks {
        /// Its privileges.
        "Privileges" privileges: Option<Block>,
        /// Its DNS settings.
        "DNSConfig" dns_config: Option<Block>,
    }

    /// An object with any fields.
    struct Block {}
}
