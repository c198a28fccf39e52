//! A stack file as the docker client understands it: short syntax is expanded, defaults are not filled in.
//!
//! Each group of keys is a struct whose fields have the names of the keys. [`Part`] says how a field is read, what a later
//! file does to it, and how `docker stack config` prints it.
mod kinds;
mod part;
mod short;

use std::collections::BTreeMap;

use crate::Nanoseconds;
use crate::value::{Key, Node, Path, Value};
pub(crate) use kinds::{Bytes, Environment, Extensions, External, Keyed, Pairs, Ulimit};
pub(crate) use part::{Part, Reader};

/// Defines groups of keys. `join` names a function for groups that merge in their own way.
macro_rules! groups {
    ($($(#[$doc:meta])* $(join $join:ident)? struct $name:ident { $($field:ident: $type:ty,)* })*) => {$(
        $(#[$doc])*
        #[derive(Clone, Debug, Default, PartialEq)]
        pub(crate) struct $name {
            $(pub(crate) $field: $type,)*
        }

        impl Part for $name {
            fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
                if !reader.expects_map(node, path) {
                    return Self::default();
                }
                $name { $($field: <$type>::read_key(node, key_of(stringify!($field)), path, reader),)* }
            }

            #[allow(unreachable_code, reason = "some groups merge in their own way")]
            fn merge_with(&mut self, later: Self) {
                $(return $join(self, later);)?
                $(self.$field.merge_with(later.$field);)*
            }

            fn print(&self) -> Value {
                let mut entries = Vec::new();
                $(self.$field.print_key(key_of(stringify!($field)), &mut entries);)*
                Value::Map(entries)
            }
        }
    )*};
}

/// The key in the file for the name of a field.
fn key_of(field: &str) -> &str {
    match field {
        "x_cluster_spec" => "x-cluster-spec",
        _ => field.trim_start_matches("r#"),
    }
}

/// All files of a stack, merged.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Compose {
    pub(crate) version: String,
    pub(crate) services: BTreeMap<String, Service>,
    pub(crate) networks: BTreeMap<String, Network>,
    pub(crate) volumes: BTreeMap<String, Volume>,
    pub(crate) secrets: BTreeMap<String, FileObject>,
    pub(crate) configs: BTreeMap<String, FileObject>,
    pub(crate) extensions: Extensions,
}

impl Compose {
    /// Adds a later file. Services are merged; networks, volumes, secrets and configs are replaced.
    pub(crate) fn merge(&mut self, later: Compose) {
        for (name, service) in later.services {
            match self.services.get_mut(&name) {
                Some(earlier) => earlier.merge_with(service),
                None => drop(self.services.insert(name, service)),
            }
        }
        self.networks.extend(later.networks);
        self.volumes.extend(later.volumes);
        self.secrets.extend(later.secrets);
        self.configs.extend(later.configs);
    }

    /// As `docker stack config` prints it.
    pub(crate) fn print(&self) -> Value {
        let mut entries = vec![
            (Key::from("version"), Node::from(Value::Text(self.version.clone()))),
            (Key::from("services"), Node::from(self.services.print())),
        ];
        self.networks.print_key("networks", &mut entries);
        self.volumes.print_key("volumes", &mut entries);
        self.secrets.print_key("secrets", &mut entries);
        self.configs.print_key("configs", &mut entries);
        self.extensions.print_key("", &mut entries);
        Value::Map(entries)
    }
}

groups! {
    struct Service {
        build: kinds::BuildOrContext,
        cap_add: Vec<String>,
        cap_drop: Vec<String>,
        cgroupns_mode: String,
        cgroup_parent: String,
        command: kinds::Command,
        configs: Keyed<FileReference>,
        container_name: String,
        credential_spec: CredentialSpec,
        depends_on: Vec<String>,
        deploy: Deploy,
        devices: Vec<String>,
        dns: Vec<String>,
        dns_search: Vec<String>,
        domainname: String,
        entrypoint: kinds::Command,
        environment: Environment,
        env_file: Vec<String>,
        expose: kinds::Exposed,
        external_links: Vec<String>,
        extra_hosts: kinds::Hosts,
        hostname: String,
        healthcheck: Option<Healthcheck>,
        image: String,
        init: Option<bool>,
        ipc: String,
        isolation: String,
        labels: Pairs,
        links: Vec<String>,
        logging: Option<Logging>,
        mac_address: String,
        network_mode: String,
        networks: BTreeMap<String, Option<ServiceNetwork>>,
        pid: String,
        ports: Keyed<Port>,
        privileged: bool,
        read_only: bool,
        restart: String,
        secrets: Keyed<FileReference>,
        security_opt: Vec<String>,
        shm_size: String,
        stdin_open: bool,
        stop_grace_period: Option<Nanoseconds>,
        stop_signal: String,
        sysctls: Pairs,
        tmpfs: Vec<String>,
        tty: bool,
        ulimits: BTreeMap<String, Ulimit>,
        user: String,
        userns_mode: String,
        volumes: Keyed<Mount>,
        working_dir: String,
        extensions: Extensions,
    }

    struct Build {
        context: String,
        dockerfile: String,
        args: Environment,
        labels: Pairs,
        cache_from: Vec<String>,
        extra_hosts: kinds::Hosts,
        network: String,
        target: String,
    }

    struct CredentialSpec {
        config: String,
        file: String,
        registry: String,
    }

    join join_logging
    struct Logging {
        driver: String,
        options: Option<Pairs>,
    }

    struct Deploy {
        mode: String,
        replicas: Option<u64>,
        labels: Pairs,
        update_config: Option<UpdateConfig>,
        rollback_config: Option<UpdateConfig>,
        resources: Resources,
        restart_policy: Option<RestartPolicy>,
        placement: Placement,
        endpoint_mode: String,
    }

    struct Healthcheck {
        test: kinds::Test,
        timeout: Option<Nanoseconds>,
        interval: Option<Nanoseconds>,
        retries: Option<u64>,
        start_period: Option<Nanoseconds>,
        start_interval: Option<Nanoseconds>,
        disable: bool,
    }

    struct UpdateConfig {
        parallelism: Option<u64>,
        delay: Nanoseconds,
        failure_action: String,
        monitor: Nanoseconds,
        max_failure_ratio: f32,
        order: String,
    }

    struct Resources {
        limits: Option<Limits>,
        reservations: Option<Reservations>,
    }

    struct Limits {
        cpus: String,
        memory: Bytes,
        pids: i64,
    }

    struct Reservations {
        cpus: String,
        memory: Bytes,
        generic_resources: Vec<GenericResource>,
    }

    struct GenericResource {
        discrete_resource_spec: Option<kinds::DiscreteResource>,
    }

    struct RestartPolicy {
        condition: String,
        delay: Option<Nanoseconds>,
        max_attempts: Option<u64>,
        window: Option<Nanoseconds>,
    }

    struct Placement {
        constraints: Vec<String>,
        preferences: Vec<Preference>,
        max_replicas_per_node: kinds::Count,
    }

    struct Preference {
        spread: String,
    }

    join join_service_network
    struct ServiceNetwork {
        aliases: Vec<String>,
        driver_opts: Pairs,
        ipv4_address: String,
        ipv6_address: String,
    }

    struct Port {
        mode: String,
        target: u32,
        published: u32,
        protocol: String,
        address: kinds::HostAddress,
    }

    struct Mount {
        r#type: String,
        source: String,
        target: String,
        read_only: bool,
        consistency: String,
        bind: Option<Bind>,
        volume: Option<VolumeOptions>,
        tmpfs: Option<Tmpfs>,
    }

    struct Bind {
        propagation: String,
    }

    struct VolumeOptions {
        nocopy: bool,
        subpath: String,
    }

    struct Tmpfs {
        size: i64,
    }

    /// A config or secret of a service.
    struct FileReference {
        source: String,
        target: String,
        uid: String,
        gid: String,
        mode: Option<u32>,
    }

    struct Network {
        name: String,
        driver: String,
        driver_opts: Pairs,
        ipam: Ipam,
        external: External,
        internal: bool,
        attachable: bool,
        labels: Pairs,
        extensions: Extensions,
    }

    struct Ipam {
        driver: String,
        config: Vec<IpamPool>,
    }

    struct IpamPool {
        subnet: String,
    }

    struct Volume {
        name: String,
        driver: String,
        driver_opts: Pairs,
        external: External,
        labels: Pairs,
        x_cluster_spec: Option<ClusterVolume>,
        extensions: Extensions,
    }

    struct ClusterVolume {
        group: String,
        access_mode: Option<AccessMode>,
        accessibility_requirements: Option<TopologyRequirement>,
        capacity_range: Option<CapacityRange>,
        secrets: Vec<VolumeSecret>,
        availability: String,
    }

    struct AccessMode {
        scope: String,
        sharing: String,
        mount_volume: Option<MountVolume>,
        block_volume: Option<BlockVolume>,
    }

    struct MountVolume {
        fs_type: String,
        mount_flags: Vec<String>,
    }

    struct TopologyRequirement {
        requisite: Vec<Topology>,
        preferred: Vec<Topology>,
    }

    struct Topology {
        segments: Pairs,
    }

    struct CapacityRange {
        required_bytes: Bytes,
        limit_bytes: Bytes,
    }

    struct VolumeSecret {
        key: String,
        secret: String,
    }

    /// A config or secret.
    struct FileObject {
        name: String,
        file: String,
        external: External,
        labels: Pairs,
        driver: String,
        driver_opts: Pairs,
        template_driver: String,
        extensions: Extensions,
    }
}

/// Block volumes have no options.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct BlockVolume;

impl Part for BlockVolume {
    fn read(_: &Node, _: &Path<'_>, _: &mut Reader<'_>) -> Self {
        BlockVolume
    }

    fn print(&self) -> Value {
        Value::Map(Vec::new())
    }
}

/// Options of the same driver are merged. Options that the first file does not begin are lost, as in the client.
fn join_logging(earlier: &mut Logging, later: Logging) {
    if !earlier.driver.is_empty() && !later.driver.is_empty() && earlier.driver != later.driver {
        *earlier = later;
        return;
    }
    earlier.driver.merge_with(later.driver);
    if let (Some(earlier), Some(later)) = (&mut earlier.options, later.options) {
        earlier.merge_with(later);
    }
}

/// Aliases are replaced, even by none; options of the driver stay.
fn join_service_network(earlier: &mut ServiceNetwork, later: ServiceNetwork) {
    earlier.aliases = later.aliases;
    earlier.ipv4_address.merge_with(later.ipv4_address);
    earlier.ipv6_address.merge_with(later.ipv6_address);
}
