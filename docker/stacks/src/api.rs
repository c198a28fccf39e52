//! What the docker client asks a manager to create, as in the Docker Engine API.
//!
//! Each type becomes the JSON of the API and is read from it. Zero and empty stand for the default, unless a field is an
//! [`Option`]: then zero is a value of its own, and only none stands for the default.
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::units::Nanoseconds;

/// Labels, options and the like.
pub type Pairs = BTreeMap<String, String>;

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// Defines types of the API: their fields may be absent in JSON, and are left out if they are empty.
macro_rules! types {
    ($($(#[$doc:meta])* struct $name:ident { $($(#[$note:meta])* $field:ident: $type:ty,)* })*) => {$(
        $(#[$doc])*
        #[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
        #[serde(rename_all = "PascalCase", default)]
        pub struct $name {
            $($(#[$note])* #[serde(skip_serializing_if = "is_default")] pub $field: $type,)*
        }
    )*};
}

types! {
    /// A network to create.
    struct NetworkSpec {
        /// Its name.
        name: String,
        /// Its driver; the client sends `overlay` if the file names none.
        driver: String,
        /// Options of the driver.
        options: Pairs,
        /// Its labels.
        labels: Pairs,
        /// How addresses are assigned; none for the default.
        #[serde(rename = "IPAM")]
        ipam: Option<Ipam>,
        /// True if it has no way out.
        internal: bool,
        /// True if containers outside of services may join.
        attachable: bool,
    }

    /// How a network assigns addresses.
    struct Ipam {
        /// The driver.
        driver: String,
        /// Ranges of addresses.
        config: Vec<IpamPool>,
    }

    /// A range of addresses.
    struct IpamPool {
        /// The subnet, such as `10.1.0.0/16`.
        subnet: String,
    }

    /// A secret to create.
    struct SecretSpec {
        /// Its name.
        name: String,
        /// Its labels.
        labels: Pairs,
        /// Its content; empty if a driver provides it.
        #[serde(with = "crate::base64")]
        data: Vec<u8>,
        /// The driver that provides it.
        driver: Option<Driver>,
        /// The driver that fills in its placeholders.
        templating: Option<Driver>,
    }

    /// A config to create.
    struct ConfigSpec {
        /// Its name.
        name: String,
        /// Its labels.
        labels: Pairs,
        /// Its content.
        #[serde(with = "crate::base64")]
        data: Vec<u8>,
        /// The driver that fills in its placeholders.
        templating: Option<Driver>,
    }

    /// A driver and its options.
    struct Driver {
        /// Its name.
        name: String,
        /// Its options.
        options: Pairs,
    }

    /// A service to create.
    struct ServiceSpec {
        /// Its name.
        name: String,
        /// Labels of the service; those of its containers are elsewhere.
        labels: Pairs,
        /// What its tasks run, and where.
        task_template: TaskSpec,
        /// How many tasks it has.
        mode: ServiceMode,
        /// How it is updated.
        update_config: Option<UpdateConfig>,
        /// How an update is undone.
        rollback_config: Option<UpdateConfig>,
        /// How it is reached.
        endpoint_spec: EndpointSpec,
    }

    /// What a task runs, and where.
    struct TaskSpec {
        /// The container.
        container_spec: ContainerSpec,
        /// What it may use, and what a node must have free for it.
        resources: ResourceRequirements,
        /// If it is replaced when it ends; none for the default of the manager, condition `any`.
        restart_policy: Option<RestartPolicy>,
        /// Where it may run.
        placement: Placement,
        /// Its networks, sorted by name.
        networks: Vec<NetworkAttachment>,
        /// Where its output goes; none for the default of the engine.
        log_driver: Option<Driver>,
        /// A counter that only `docker service update --force` raises.
        force_update: u64,
    }

    /// A container.
    struct ContainerSpec {
        /// The image, with a tag.
        image: String,
        /// Labels of the container.
        labels: Pairs,
        /// What the file calls `entrypoint`.
        command: Vec<String>,
        /// What the file calls `command`.
        args: Vec<String>,
        /// The name of its host.
        hostname: String,
        /// Variables, as `NAME=value` or `NAME`.
        env: Vec<String>,
        /// The folder in which it starts.
        dir: String,
        /// The user, and perhaps the group.
        user: String,
        /// Privileges.
        privileges: Privileges,
        /// If a small init process runs first; none for the default of the engine.
        init: Option<bool>,
        /// The signal that stops it.
        stop_signal: String,
        /// True if it has a terminal.
        #[serde(rename = "TTY")]
        tty: bool,
        /// True if its standard input stays open.
        open_stdin: bool,
        /// True if its root file system cannot be written.
        read_only: bool,
        /// Volumes, folders and the like.
        mounts: Vec<Mount>,
        /// How long it may take to stop; none for 10 s.
        stop_grace_period: Option<Nanoseconds>,
        /// How to find out if it is healthy; none for that of the image.
        healthcheck: Option<Healthcheck>,
        /// Names of hosts, as `ADDRESS NAME`.
        hosts: Vec<String>,
        /// How it resolves names.
        #[serde(rename = "DNSConfig")]
        dns_config: DnsConfig,
        /// Secrets, sorted by name.
        secrets: Vec<SecretReference>,
        /// Configs, sorted by name.
        configs: Vec<ConfigReference>,
        /// How Windows isolates it.
        isolation: String,
        /// Settings of the kernel.
        sysctls: Pairs,
        /// Capabilities to add, such as `CAP_NET_ADMIN`.
        capability_add: Vec<String>,
        /// Capabilities to take away.
        capability_drop: Vec<String>,
        /// Limits of its processes, sorted by name.
        ulimits: Vec<Ulimit>,
    }

    /// Privileges of a container.
    struct Privileges {
        /// The identity of a container on Windows.
        credential_spec: Option<CredentialSpec>,
        /// Its labels for SELinux.
        #[serde(rename = "SELinuxContext")]
        selinux_context: Option<SelinuxContext>,
        /// True if its processes cannot gain privileges.
        no_new_privileges: bool,
    }

    /// The labels of a container for SELinux.
    struct SelinuxContext {
        /// True if it has none.
        disable: bool,
        /// The user.
        user: String,
        /// The role.
        role: String,
        /// The type.
        r#type: String,
        /// The level.
        level: String,
    }

    /// Where the identity of a container on Windows comes from. One field is set.
    struct CredentialSpec {
        /// A config: its ID, or its name as long as the ID is not known.
        config: String,
        /// A file on the node.
        file: String,
        /// A key in the registry of Windows.
        registry: String,
    }

    /// Something that appears in the file system of a container.
    struct Mount {
        /// `bind`, `volume`, `tmpfs`, `npipe` or `cluster`.
        r#type: String,
        /// The name of a volume or the path on the node; empty for an anonymous volume.
        source: String,
        /// The path in the container.
        target: String,
        /// True if it cannot be written.
        read_only: bool,
        /// How consistent a bind mount is on a Mac.
        consistency: String,
        /// Options of a bind mount.
        bind_options: Option<BindOptions>,
        /// Options of a volume, including how to create it.
        volume_options: Option<VolumeOptions>,
        /// Options of a file system in memory.
        tmpfs_options: Option<TmpfsOptions>,
        /// Options of a cluster volume: always empty.
        cluster_options: Option<ClusterOptions>,
    }

    /// Options of a bind mount.
    struct BindOptions {
        /// How mounts below it propagate, such as `rshared`.
        propagation: String,
    }

    /// Options of a volume, including how to create it.
    struct VolumeOptions {
        /// True if files of the image are not copied into it.
        no_copy: bool,
        /// Its labels.
        labels: Pairs,
        /// The path inside the volume.
        subpath: String,
        /// Its driver; none for the default.
        driver_config: Option<Driver>,
    }

    /// Options of a file system in memory.
    struct TmpfsOptions {
        /// Its largest size in bytes.
        size_bytes: i64,
    }

    /// Options of a cluster volume: there are none yet.
    struct ClusterOptions {}

    /// How to find out if a container is healthy.
    struct Healthcheck {
        /// The command, after `CMD` or `CMD-SHELL`; `NONE` for no check.
        test: Vec<String>,
        /// The time between two checks.
        interval: Nanoseconds,
        /// How long a check may take.
        timeout: Nanoseconds,
        /// The time in which failures do not count.
        start_period: Nanoseconds,
        /// The time between two checks in the start period.
        start_interval: Nanoseconds,
        /// The number of failures in a row that make it unhealthy.
        retries: i64,
    }

    /// How a container resolves names.
    struct DnsConfig {
        /// Addresses of name servers.
        nameservers: Vec<String>,
        /// Domains to search.
        search: Vec<String>,
        /// Options of the resolver, such as `ndots:2`.
        options: Vec<String>,
    }

    /// A secret in a container.
    struct SecretReference {
        /// The file that shows it.
        file: FileTarget,
        /// Its ID; empty as long as it is not known.
        #[serde(rename = "SecretID")]
        secret_id: String,
        /// Its name.
        secret_name: String,
    }

    /// A config in a container.
    struct ConfigReference {
        /// The file that shows it; none if only the engine uses it.
        file: Option<FileTarget>,
        /// Set if only the engine uses it, as a credential spec.
        runtime: Option<RuntimeTarget>,
        /// Its ID; empty as long as it is not known.
        #[serde(rename = "ConfigID")]
        config_id: String,
        /// Its name.
        config_name: String,
    }

    /// Marks a config that only the engine uses.
    struct RuntimeTarget {}

    /// A file that shows a secret or config.
    struct FileTarget {
        /// Its path, or its name in the usual folder.
        name: String,
        /// Its owner.
        #[serde(rename = "UID")]
        uid: String,
        /// Its group.
        #[serde(rename = "GID")]
        gid: String,
        /// Its permissions: `0o444` is 292.
        mode: u32,
    }

    /// A limit of the processes in a container.
    struct Ulimit {
        /// Its name, such as `nofile`.
        name: String,
        /// The largest value that a process may set.
        hard: i64,
        /// The value at the start.
        soft: i64,
    }

    /// What a task may use, and what a node must have free for it.
    struct ResourceRequirements {
        /// What it may use.
        limits: Option<Resources>,
        /// What a node must have free.
        reservations: Option<Resources>,
    }

    /// Resources of a node.
    struct Resources {
        /// Billionths of a CPU.
        #[serde(rename = "NanoCPUs")]
        nano_cpus: i64,
        /// Memory in bytes.
        memory_bytes: i64,
        /// The number of processes; only as a limit.
        pids: i64,
        /// Resources that the user has defined; only as a reservation.
        generic_resources: Vec<GenericResource>,
    }

    /// A resource that the user has defined.
    struct GenericResource {
        /// How many there are of a kind.
        discrete_resource_spec: Option<DiscreteResource>,
    }

    /// A number of resources of one kind.
    struct DiscreteResource {
        /// The kind, such as `gpu`.
        kind: String,
        /// The number.
        value: i64,
    }

    /// If a task is replaced when it ends.
    struct RestartPolicy {
        /// `any`, `on-failure` or `none`; empty for `any`.
        condition: String,
        /// The time before a new task starts; none for 5 s.
        delay: Option<Nanoseconds>,
        /// The largest number of replacements; none or zero for any number.
        max_attempts: Option<u64>,
        /// The time in which attempts are counted; without it, or with zero, all count.
        window: Option<Nanoseconds>,
    }

    /// Where a task may run.
    struct Placement {
        /// Conditions, such as `node.role == worker`.
        constraints: Vec<String>,
        /// What to spread tasks over.
        preferences: Vec<PlacementPreference>,
        /// The largest number of tasks of the service on one node; zero for any number.
        max_replicas: u64,
        /// The platforms of the image; empty for any.
        platforms: Vec<Platform>,
    }

    /// A platform that an image is built for.
    struct Platform {
        /// The processor, such as `amd64`.
        architecture: String,
        /// The operating system.
        #[serde(rename = "OS")]
        os: String,
    }

    /// What to spread tasks over.
    struct PlacementPreference {
        /// The label.
        spread: SpreadOver,
    }

    /// A label to spread tasks over.
    struct SpreadOver {
        /// Its name, such as `node.labels.zone`.
        spread_descriptor: String,
    }

    /// A network of a service.
    struct NetworkAttachment {
        /// The name or ID of the network.
        target: String,
        /// Names of the service on this network.
        aliases: Vec<String>,
        /// Options of the driver.
        driver_opts: Pairs,
    }

    /// How many tasks a service has. One field is set.
    struct ServiceMode {
        /// A number of replicas.
        replicated: Option<Replicated>,
        /// One task on each node.
        global: Option<Global>,
        /// A number of tasks that end.
        replicated_job: Option<ReplicatedJob>,
        /// One task on each node that ends.
        global_job: Option<GlobalJob>,
    }

    /// A service with replicas.
    struct Replicated {
        /// Their number; none for 1.
        replicas: Option<u64>,
    }

    /// A service with one task on each node.
    struct Global {}

    /// A job with a number of tasks.
    struct ReplicatedJob {
        /// How many run at once; none for 1.
        max_concurrent: Option<u64>,
        /// How many must succeed; none for as many as may run at once.
        total_completions: Option<u64>,
    }

    /// A job with one task on each node.
    struct GlobalJob {}

    /// How a service is updated.
    struct UpdateConfig {
        /// How many tasks are updated at once; zero for all.
        parallelism: u64,
        /// The time between two groups of tasks.
        delay: Nanoseconds,
        /// `pause`, `continue` or `rollback`; empty for `pause`.
        failure_action: String,
        /// How long a new task is watched for failures; zero for 5 s.
        monitor: Nanoseconds,
        /// The part of tasks that may fail.
        max_failure_ratio: f32,
        /// `stop-first` or `start-first`; empty for `stop-first`.
        order: String,
    }

    /// How a service is reached.
    struct EndpointSpec {
        /// `vip` or `dnsrr`; empty for `vip`.
        mode: String,
        /// Published ports, sorted by their number outside.
        ports: Vec<PortConfig>,
    }

    /// A published port.
    struct PortConfig {
        /// `tcp`, `udp` or `sctp`; empty for `tcp`.
        protocol: String,
        /// The port of the container.
        target_port: u32,
        /// The port of the nodes; zero if the manager chooses one.
        published_port: u32,
        /// `ingress` or `host`; empty for `ingress`.
        publish_mode: String,
    }
}
