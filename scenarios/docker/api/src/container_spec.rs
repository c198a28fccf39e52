//! The container of a task: its process, mounts, health check, secrets and configs.
use crate::{Base64, Driver, Nanoseconds, Pairs};

objects! {
    /// A container.
    struct ContainerSpec {
        /// The image, with a tag.
        "Image" image: String,
        /// Labels of the container.
        "Labels" labels: Pairs,
        /// The entrypoint; `entrypoint` in a stack file.
        "Command" command: Vec<String>,
        /// Its arguments; `command` in a stack file.
        "Args" args: Vec<String>,
        /// Its hostname.
        "Hostname" hostname: String,
        /// Environment variables, as `NAME=value` or `NAME`.
        "Env" env: Vec<String>,
        /// Its working directory.
        "Dir" dir: String,
        /// The user, and perhaps the group.
        "User" user: String,
        /// Additional groups of the user.
        "Groups" groups: Vec<String>,
        /// Privileges.
        "Privileges" privileges: Privileges,
        /// If an init process runs as PID 1; none for the default of the engine.
        "Init" init: Option<bool>,
        /// The signal that stops it.
        "StopSignal" stop_signal: String,
        /// True if it has a TTY.
        "TTY" tty: bool,
        /// True if its standard input stays open.
        "OpenStdin" open_stdin: bool,
        /// True if its root file system is read-only.
        "ReadOnly" read_only: bool,
        /// Volumes, bind mounts and tmpfs mounts.
        "Mounts" mounts: Vec<Mount>,
        /// How long it may take to stop; none for 10 s.
        "StopGracePeriod" stop_grace_period: Option<Nanoseconds>,
        /// Its health check; none for that of the image.
        "Healthcheck" healthcheck: Option<Healthcheck>,
        /// Additional lines of `/etc/hosts`, as `ADDRESS NAME`.
        "Hosts" hosts: Vec<String>,
        /// Its DNS settings.
        "DNSConfig" dns_config: DnsConfig,
        /// Secrets.
        "Secrets" secrets: Vec<SecretReference>,
        /// Configs.
        "Configs" configs: Vec<ConfigReference>,
        /// How Windows isolates it.
        "Isolation" isolation: String,
        /// Kernel parameters.
        "Sysctls" sysctls: Pairs,
        /// Capabilities to add, such as `CAP_NET_ADMIN`.
        "CapabilityAdd" capability_add: Vec<String>,
        /// Capabilities to drop.
        "CapabilityDrop" capability_drop: Vec<String>,
        /// Ulimits.
        "Ulimits" ulimits: Vec<Ulimit>,
        /// Its adjustment of the OOM score, from -1000 to 1000.
        "OomScoreAdj" oom_score_adj: i64,
    }

    /// Privileges of a container.
    struct Privileges {
        /// Its credential spec, on Windows.
        "CredentialSpec" credential_spec: Option<CredentialSpec>,
        /// Its labels for SELinux.
        "SELinuxContext" selinux_context: Option<SelinuxContext>,
        /// Its seccomp profile.
        "Seccomp" seccomp: Option<Seccomp>,
        /// Its AppArmor profile.
        "AppArmor" app_armor: Option<AppArmor>,
        /// True if its processes cannot gain privileges.
        "NoNewPrivileges" no_new_privileges: bool,
    }

    /// The seccomp profile of a container.
    struct Seccomp {
        /// `default`, `unconfined` or `custom`.
        "Mode" mode: String,
        /// The custom profile.
        "Profile" profile: Base64,
    }

    /// The AppArmor profile of a container.
    struct AppArmor {
        /// `default` or `disabled`.
        "Mode" mode: String,
    }

    /// A mount.
    struct Mount {
        /// `bind`, `volume`, `tmpfs`, `npipe` or `cluster`.
        "Type" r#type: String,
        /// The name of a volume or the path on the node; empty for an anonymous volume.
        "Source" source: String,
        /// The path in the container.
        "Target" target: String,
        /// True if it is read-only.
        "ReadOnly" read_only: bool,
        /// How consistent a bind mount is on a Mac.
        "Consistency" consistency: String,
        /// Options of a bind mount.
        "BindOptions" bind_options: Option<BindOptions>,
        /// Options of a volume, including how to create it.
        "VolumeOptions" volume_options: Option<VolumeOptions>,
        /// Options of a tmpfs mount.
        "TmpfsOptions" tmpfs_options: Option<TmpfsOptions>,
        /// Options of a cluster volume: always empty.
        "ClusterOptions" cluster_options: Option<ClusterOptions>,
    }

    /// Options of a bind mount.
    struct BindOptions {
        /// How mounts below it propagate, such as `rshared`.
        "Propagation" propagation: String,
        /// True if submounts are left out.
        "NonRecursive" non_recursive: bool,
        /// True if a missing source is created.
        "CreateMountpoint" create_mountpoint: bool,
        /// True if submounts of a read-only mount stay writable.
        "ReadOnlyNonRecursive" read_only_non_recursive: bool,
        /// True if the mount fails unless submounts can be made read-only.
        "ReadOnlyForceRecursive" read_only_force_recursive: bool,
    }

    /// Options of a volume, including how to create it.
    struct VolumeOptions {
        /// True if files of the image are not copied into it.
        "NoCopy" no_copy: bool,
        /// Its labels.
        "Labels" labels: Pairs,
        /// The path inside the volume.
        "Subpath" subpath: String,
        /// Its driver; none for the default.
        "DriverConfig" driver_config: Option<Driver>,
    }

    /// Options of a tmpfs mount.
    struct TmpfsOptions {
        /// Its maximum size in bytes.
        "SizeBytes" size_bytes: i64,
        /// Its permissions: `0o1777` is 1023.
        "Mode" mode: u32,
        /// Options of the file system: each is a name, or a name and a value.
        "Options" options: Vec<Vec<String>>,
    }

    /// The labels of a container for SELinux.
    struct SelinuxContext {
        /// True if it has none.
        "Disable" disable: bool,
        /// The user.
        "User" user: String,
        /// The role.
        "Role" role: String,
        /// The type.
        "Type" r#type: String,
        /// The level.
        "Level" level: String,
    }

    /// The source of a Windows credential spec. One field is set.
    struct CredentialSpec {
        /// A config: its ID, or its name as long as the ID is not known.
        "Config" config: String,
        /// A file on the node.
        "File" file: String,
        /// A key in the registry of Windows.
        "Registry" registry: String,
    }

    /// Options of a cluster volume: there are none yet.
    struct ClusterOptions {}

    /// A health check.
    struct Healthcheck {
        /// The command, after `CMD` or `CMD-SHELL`; `NONE` for no check.
        "Test" test: Vec<String>,
        /// The time between two checks.
        "Interval" interval: Nanoseconds,
        /// How long a check may take.
        "Timeout" timeout: Nanoseconds,
        /// The time in which failures do not count.
        "StartPeriod" start_period: Nanoseconds,
        /// The time between two checks in the start period.
        "StartInterval" start_interval: Nanoseconds,
        /// The number of failures in a row that make it unhealthy.
        "Retries" retries: i64,
    }

    /// The DNS settings of a container.
    struct DnsConfig {
        /// Addresses of name servers.
        "Nameservers" nameservers: Vec<String>,
        /// Domains to search.
        "Search" search: Vec<String>,
        /// Options of the resolver, such as `ndots:2`.
        "Options" options: Vec<String>,
    }

    /// A secret in a container.
    struct SecretReference {
        /// The file as which it is mounted.
        "File" file: FileTarget,
        /// Its ID; empty as long as it is not known.
        "SecretID" secret_id: String,
        /// Its name.
        "SecretName" secret_name: String,
    }

    /// A config in a container.
    struct ConfigReference {
        /// The file as which it is mounted; none if only the engine uses it.
        "File" file: Option<FileTarget>,
        /// Set if only the engine uses it, as a credential spec.
        "Runtime" runtime: Option<RuntimeTarget>,
        /// Its ID; empty as long as it is not known.
        "ConfigID" config_id: String,
        /// Its name.
        "ConfigName" config_name: String,
    }

    /// Marks a config that only the engine uses.
    struct RuntimeTarget {}

    /// The file as which a secret or config is mounted.
    struct FileTarget {
        /// Its path, or its name in the usual folder.
        "Name" name: String,
        /// Its owner.
        "UID" uid: String,
        /// Its group.
        "GID" gid: String,
        /// Its permissions: `0o444` is 292.
        "Mode" mode: u32,
    }

    /// A ulimit.
    struct Ulimit {
        /// Its name, such as `nofile`.
        "Name" name: String,
        /// The hard limit.
        "Hard" hard: i64,
        /// The soft limit.
        "Soft" soft: i64,
    }
}
