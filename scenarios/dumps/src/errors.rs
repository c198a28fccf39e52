//! Docker's errors: their classes, and what may be printed of them. A real cluster has only their text, and this is its reader.
//!
//! The phrases are those of Docker Engine 17.06 to 29, SwarmKit, libnetwork, containerd and runc.
use sim_core::model::initial_state::FailureScope;

/// Stands for a value, or a part of one, that may be secret.
pub use masking::HIDDEN;

/// What an error says, whichever engine has worded it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "the phrases of each variant document it")]
pub enum ErrorClass {
    NoLeader,
    Locked,
    NotManager,
    SwarmCertificate,
    NoEngine,
    OldClient,
    NewClient,
    RaftLog,
    MissedHeartbeat,
    BulkSync,
    UnknownName,
    ConnectionRefused,
    ConnectionTimeout,
    ProgramDenied,
    ProxyPort,
    ProxyProvider,
    UnknownContainer,
    UnknownService,
    NameTaken,
    NoDigest,
    JoinRefused,
    JoinerUnreachable,
    AlreadyMember,
    UnknownNetwork,
    PortPublished,
    UnknownFile,
    FileChanged,
    SpecRefused,
    SocketDenied,
    UnknownFlag,
    StackKey,
    StackValue,
    StackVersion,
    StackSyntax,
    StackImage,
    AdvertiseAddress,
    LiveRestore,
    NetworkScope,
    NoIngress,
    InUse,
    NodeRemoval,
    Handshake,
    ManagerUnreachable,
    Heartbeat,
    OutOfSequence,
    UpdatePaused,
    RolledBack,
    Resources,
    HostPort,
    MaxReplicas,
    Platform,
    Plugin,
    ClusterVolume,
    Constraints,
    Unavailable,
    NoNode,
    Evicted,
    DiskFull,
    NoAddress,
    RateLimit,
    ImagePlatform,
    RegistryTls,
    RegistryUnreachable,
    Unauthorized,
    Denied,
    NotFound,
    NoImage,
    BindSource,
    Mount,
    PortInUse,
    Overlap,
    GatewayBridge,
    KernelModule,
    Network,
    Limit,
    Logging,
    Files,
    NoUser,
    NoProgram,
    NotStarted,
    Unhealthy,
    Killed,
    Exit,
    NoContainer,
}

/// An error has the first class of which it has a pattern. ` … ` stands for any text, and `#` for a number.
#[rustfmt::skip]
const CLASSES: &[(ErrorClass, &[&str])] = { use ErrorClass::*; &[
    (NoLeader, &["The swarm does not have a leader", "no elected cluster leader"]),
    (Locked, &["Swarm is encrypted and needs to be unlocked"]),
    (ManagerUnreachable, &["Manager is being prepared or has trouble connecting to the cluster"]),
    (NotManager, &["This node is not a swarm manager"]),
    (SocketDenied, &["permission denied while trying to connect to the Docker"]),
    (NoEngine, &["Cannot connect to the Docker daemon", "failed to connect to the docker API", "error during connect"]),
    (OldClient, &["is too old. Minimum supported API version"]),
    (NewClient, &["is too new. Maximum supported API version"]),
    (RaftLog, &["Was the raft log corrupted, truncated, or lost", "irreparable WAL error", "WAL error cannot be repaired", "wal: crc mismatch", "failed to read WAL", "wal: max entry size limit exceeded"]),
    (MissedHeartbeat, &["heartbeat to manager"]),
    (BulkSync, &["Bulk sync to node", "memberlist … no acks received", "memberlist … but other probes failed", "Failed to join memberlist"]),
    (UnknownContainer, &["Error response from daemon: No such container", "Error: No such container"]),
    (NameTaken, &["name conflicts with an existing object"]),
    (NoDigest, &["could not be accessed on a registry"]),
    (JoinerUnreachable, &["could not connect to prospective new cluster member"]),
    (JoinRefused, &["invalid join token", "A valid join token is necessary", "remote CA does not match fingerprint", "rpc error … tls: bad certificate"]),
    (AlreadyMember, &["This node is already part of a swarm"]),
    (AdvertiseAddress, &["must specify a listening address", "could not choose an IP address to advertise", "could not find the system's IP address",
        "advertise address must be a non-zero IP address", "2377: bind: cannot assign requested address"]),
    (LiveRestore, &["live-restore daemon configuration is incompatible with swarm mode"]),
    (NodeRemoval, &["attempting to demote the last manager", "is a cluster manager and is a member of the raft cluster", "is not down and can't be removed",
        "attempting to leave the swarm on a node that is participating as a manager", "would result in a loss of quorum"]),
    (InUse, &["is in use by the following service", "is in use by the following services", "network … is in use by service", "network … is in use by task",
        "has active endpoints"]),
    (NetworkScope, &["not manually attachable", "cannot be used with services", "but it is not in the right scope"]),
    (NoIngress, &["but no ingress network is present"]),
    (UnknownFlag, &["unknown flag: --", "unknown shorthand flag"]),
    (StackKey, &["Additional property … is not allowed", "additional properties … not allowed", "Compose file contains unsupported options"]),
    (StackValue, &["services. … must be a", "networks. … must be a", "volumes. … must be a", "services. … Does not match format",
        "services. … must be an", "networks. … must be an", "volumes. … must be an", "services. … is not valid ports", "services. … is not valid duration"]),
    (StackVersion, &["unsupported Compose file version"]),
    (StackSyntax, &["yaml: line #", "Top-level object must be a mapping", "invalid interpolation format", "required variable … is missing a value",
        "service … undefined network", "service … undefined volume", "service … undefined secret", "service … undefined config"]),
    (StackImage, &["image reference must be provided", "is not a valid repository/tag", "invalid reference format"]),
    (UnknownNetwork, &["failed to create service … network … not found", "network … is declared as external"]),
    (PortPublished, &["is already in use by service"]),
    (UnknownFile, &["secret not found", "config not found"]),
    (FileChanged, &["only updates to Labels are allowed"]),
    (SpecRefused, &["service mode change is not allowed", "failed to create service … InvalidArgument", "failed to update service … InvalidArgument", "failed to create service … Mount denied"]),
    (Heartbeat, &["heartbeat failure"]),
    (OutOfSequence, &["update out of sequence"]),
    (UpdatePaused, &["paused due to failure or early termination of task"]),
    (RolledBack, &["rolled back due to failure or early termination of task", "rollback completed"]),
    (HostPort, &["host-mode port already in use"]),
    (MaxReplicas, &["max replicas per node limit exceed"]),
    (Platform, &["unsupported platform"]),
    (ClusterVolume, &["cannot fulfill requested CSI volume mounts"]),
    (Resources, &["insufficient resources"]),
    (Plugin, &["missing plugin"]),
    (Constraints, &["scheduling constraints not satisfied"]),
    (Unavailable, &["not available for new tasks"]),
    (NoNode, &["no suitable node"]),
    (Evicted, &["assigned node no longer meets constraints"]),
    (DiskFull, &["no space left on device", "disk quota exceeded"]),
    (NoAddress, &["node is missing network attachments", "could not find an available IP", "no available IPv4 addresses",
        "no available addresses on this pool"]),
    (Logging, &["failed to initialize logging driver", "error looking up logging plugin", "no log driver named", "unknown log opt"]),
    (BindSource, &["bind source path does not exist", "bind mount source path does not exist", "source path not found",
        "invalid bind mount source, source path not found", "The source path … doesn't exist"]),
    (Mount, &["invalid mount config", "invalid mount target", "invalid bind mount source", "failed to mount local volume", "error while mounting volume",
        "failed to populate volume", "error mounting", "error while creating mount source path", "VolumeDriver", "invalid volume mount source",
        "is not a shared mount", "Mount denied", "Mounts denied", "lchown", "chown", "error looking up volume plugin",
        "SELinux relabeling"]),
    (RateLimit, &["toomanyrequests", "429 Too Many Requests"]),
    (ImagePlatform, &["no matching manifest", "no match for platform in manifest", "cannot be used on this platform", "exec format error"]),
    (RegistryTls, &["server gave HTTP response to HTTPS client", "/v2/ … x509"]),
    (SwarmCertificate, &["Swarm certificates have expired", "certificate has expired or is not yet valid", "error while loading TLS certificate"]),
    (RegistryUnreachable, &["/v2/ … dial tcp", "/v2/ … net/http", "failed to resolve reference … failed to do request"]),
    (Unauthorized, &["authorization token has expired", "no basic auth credentials", "authentication required", "401 Unauthorized", "403 Forbidden"]),
    (Denied, &["pull access denied", "does not exist or no pull access", "requested access to the resource is denied"]),
    (NotFound, &["manifest unknown", "manifest for … not found", "name unknown", "failed to resolve reference … not found"]),
    (NoImage, &["No such image", "failed to resolve reference"]),
    (PortInUse, &["port is already allocated", "bind: address already in use", "failed to bind host port", "starting userland proxy"]),
    (Overlap, &["Pool overlaps with other one on this address space", "invalid pool request", "networks have overlapping IPv4"]),
    (GatewayBridge, &["endpoint create on GW Network failed", "on network docker_gwbridge"]),
    (KernelModule, &["error creating vxlan interface: operation not supported", "Could not get ipvs family information", "Native loadbalancing will not work"]),
    (Network, &["network sandbox join failed", "subnet sandbox join failed", "error creating vxlan interface", "failed to set up container networking",
        "Address already in use", "failed to allocate gateway", "failed to get network during CreateEndpoint", "error creating external connectivity network",
        "Unable to complete atomic operation", "attaching to network failed", "already exists in network", "network … not found", "network … already exists",
        "fatal task error … network … exists"]),
    (Limit, &["Minimum memory limit allowed", "Minimum memory limit can not be less than memory reservation limit", "range of CPUs is from", "error setting cgroup config"]),
    (Files, &["unable to get secret from secret store", "unable to get config from config"]),
    (NoUser, &["unable to find user", "unable to find group"]),
    (NoProgram, &["executable file not found", "exec … no such file or directory", "exec … permission denied", "no command specified"]),
    (NotStarted, &["starting container failed", "OCI runtime create failed", "oci runtime error", "could not select device driver"]),
    (Unhealthy, &["dockerexec: unhealthy container", "Health check exceeded timeout"]),
    (Killed, &["task: non-zero exit (137)"]),
    (Exit, &["task: non-zero exit (#)", "task: non-zero exit"]),
    (NoContainer, &["No such container", "dockerexec: container destroyed"]),
    (Handshake, &["authentication handshake failed … x509", "authentication handshake failed … tls:"]),
    (ManagerUnreachable, &["Timeout was reached before node", "code = DeadlineExceeded", "code = 4 desc = context deadline exceeded", "code = Unavailable"]),
    (UnknownService, &["Error response from daemon: service … not found", "no such service"]),
    (UnknownName, &["getaddrinfo ENOTFOUND", "getaddrinfo EAI_AGAIN", "host not found in upstream", "could not translate host name", "on 127.0.0.11:53: no such host",
        "UnknownHostException"]),
    (ProxyProvider, &["swarmMode … has been removed in v3", "field not found, node: swarm"]),
    (ProgramDenied, &["EACCES", "cannot create … Permission denied", "open … permission denied", "open … operation not permitted",
        "changing ownership of … Operation not permitted"]),
    (ProxyPort, &["service … error: port is missing"]),
    (ConnectionTimeout, &["ETIMEDOUT", "CONNECT_TIMEOUT", "EHOSTUNREACH", "upstream timed out", "dial tcp … i/o timeout", "dial tcp … no route to host"]),
    (ConnectionRefused, &["ECONNREFUSED", "Connection refused) while connecting to upstream", "dial tcp … connection refused"]),
]};

/// The patterns that any program may print.
#[rustfmt::skip]
const COMMON: [&str; 17] = [
    "chown", "lchown", "error mounting", "401 Unauthorized", "403 Forbidden", "429 Too Many Requests", "authentication required", "name unknown",
    "Address already in use", "bind: address already in use", "no space left on device", "disk quota exceeded",
    "certificate has expired or is not yet valid", "unsupported platform", "missing plugin", "unable to find user", "unable to find group",
];

/// Further phrases that stay readable.
#[rustfmt::skip]
const DETAILS: [&str; 25] = [
    "on # nodes", "on # node", "# nodes not available for new tasks", "# node not available for new tasks", "for type \"bind\"", "must be an absolute path",
    "connection refused", "no route to host", "no such host", "i/o timeout", "context deadline exceeded", "certificate signed by unknown authority",
    "repository does not exist or may require", "ip addresses may be exhausted", "file exists", "read-only file system", "not a directory",
    "no matching entries in passwd file", "as there are only # CPUs available", "update in progress", "update completed", "update paused", "rollback paused",
    "for node in \"unknown\" state", "Node moved to \"unknown\" state due to leadership change in cluster",
];

impl ErrorClass {
    /// The class of one of docker's own errors, concealed or not.
    #[must_use]
    pub fn of(error: &str) -> Option<Self> {
        Self::all_of(error).find(|class| !class.is_of_program())
    }

    /// True for the errors that a program in a container prints, and docker does not.
    pub(crate) fn is_of_program(self) -> bool {
        (Self::UnknownName..=Self::ProxyProvider).contains(&self)
    }

    /// All classes that an error has a pattern of. The scheduler gives several reasons.
    pub fn all_of(error: &str) -> impl Iterator<Item = Self> {
        let has = |pattern: &&str| has_pattern(error, pattern);
        CLASSES.iter().filter(move |(_, patterns)| patterns.iter().any(has)).map(|(class, _)| *class)
    }

    /// True if an error has a pattern that other programs are unlikely to print.
    pub(crate) fn has_phrase_of_docker(error: &str) -> bool {
        let mut patterns =
            CLASSES.iter().filter(|(class, _)| !class.is_of_program()).flat_map(|(_, patterns)| *patterns);
        patterns.any(|pattern| !COMMON.contains(pattern) && has_pattern(error, pattern))
    }

    /// True for the errors of one container, as opposed to those of the swarm or of a host.
    pub(crate) fn is_about_container(self) -> bool {
        matches!(self, Self::UnknownContainer | Self::BindSource | Self::Mount) || self >= Self::Limit
    }

    /// The texts by which it is recognized.
    pub fn patterns(self) -> impl Iterator<Item = &'static str> {
        CLASSES
            .iter()
            .filter(move |(class, _)| *class == self)
            .flat_map(|(_, patterns)| patterns.iter().copied())
    }

    /// The part of a spec whose change can end such errors.
    #[must_use]
    pub fn scope(self) -> FailureScope {
        let scopes = [
            (Self::DiskFull..=Self::DiskFull, FailureScope::Node),
            (Self::RateLimit..=Self::NoImage, FailureScope::Image),
            (Self::BindSource..=Self::BindSource, FailureScope::Sources),
            (Self::Mount..=Self::Mount, FailureScope::Mounts),
            (Self::NoUser..=Self::NoUser, FailureScope::User),
            (Self::NoProgram..=Self::NoProgram, FailureScope::Program),
            (Self::PortInUse..=Self::PortInUse, FailureScope::Ports),
            (Self::Overlap..=Self::Network, FailureScope::Node),
            (Self::Limit..=Self::Limit, FailureScope::Limits),
        ];
        scopes
            .into_iter()
            .find(|(classes, _)| classes.contains(&self))
            .map_or(FailureScope::Container, |(_, scope)| scope)
    }
}

fn has_pattern(error: &str, pattern: &str) -> bool {
    let after = |from: usize, phrase| (from..error.len()).find_map(|start| end_of(phrase, error, start));
    pattern.split(" … ").try_fold(0, after).is_some()
}

fn phrases() -> impl Iterator<Item = &'static str> {
    static ALL: std::sync::LazyLock<Vec<&str>> = std::sync::LazyLock::new(|| {
        CLASSES
            .iter()
            .flat_map(|(_, patterns)| *patterns)
            .flat_map(|pattern| pattern.split(" … "))
            .chain(DETAILS)
            .collect()
    });
    ALL.iter().copied()
}

/// Where a phrase ends, if the text has it from `start` on, in any case and as whole words.
fn end_of(phrase: &str, text: &str, start: usize) -> Option<usize> {
    let bytes = text.as_bytes();
    let mut end = start;
    for wanted in phrase.bytes() {
        end += match wanted {
            b'#' => {
                Some(bytes[end..].iter().take_while(|byte| byte.is_ascii_digit() || **byte == b'-').count())
                    .filter(|digits| (1..=10).contains(digits))?
            }
            _ => bytes.get(end)?.eq_ignore_ascii_case(&wanted).then_some(1)?,
        };
    }
    let splits_word = |at: usize| {
        at > 0 && bytes.get(at - 1..=at).is_some_and(|pair| pair.iter().all(u8::is_ascii_alphanumeric))
    };
    (!splits_word(start) && !splits_word(end)).then_some(end)
}

/// An error with only its known phrases. The rest may quote a command, a path or the options of a mount.
#[must_use]
pub fn readable_error(error: &str) -> String {
    let mut shown = String::new();
    let mut kept = 0;
    let is_punctuation = |gap: &str| gap.len() <= 3 && gap.chars().all(|c| " :;,.()".contains(c));
    for start in 0..error.len() {
        let Some(end) =
            phrases().filter_map(|phrase| end_of(phrase, error, start)).max().filter(|end| *end > kept)
        else {
            continue;
        };
        if start > kept && !is_punctuation(&error[kept..start]) {
            shown.extend([if kept == 0 { "" } else { ": " }, HIDDEN, ": "]);
            kept = start;
        }
        shown.push_str(&error[kept..end]);
        kept = end;
    }
    match &error[kept..] {
        rest if is_punctuation(rest) => shown + rest,
        _ => shown + if kept == 0 { "" } else { ": " } + HIDDEN,
    }
}

/// An error that a table has cut off, with its last phrase completed if only one is possible.
pub(crate) fn completed(error: &str) -> String {
    const LETTERS_MIN: usize = 6;
    const UNHEALTHY: &str = "dockerexec: unhealthy container";
    // The usual width of the column leaves only the first letters of what follows an exit code.
    if let Some((exit, rest)) = error.split_once("): ")
        && exit.starts_with("task: non-zero exit (")
        && UNHEALTHY.starts_with(rest)
    {
        return format!("{exit}): {UNHEALTHY}");
    }
    let starts = error
        .char_indices()
        .map(|(start, _)| start)
        .filter(|start| !error[..*start].ends_with(char::is_alphanumeric));
    for start in starts.filter(|start| error.len() - start >= LETTERS_MIN) {
        let fitting: Vec<_> =
            phrases().filter(|phrase| phrase.starts_with(&error[start..]) && !phrase.contains('#')).collect();
        // A detail may go on in ways that are not listed.
        let is_certain =
            |first: &&&str| fitting.iter().all(|other| other == *first) && !DETAILS.contains(first);
        if let Some(first) = fitting.first().filter(is_certain) {
            return format!("{}{first} …", &error[..start]);
        }
    }
    format!("{error} …")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_keeps_its_class_and_loses_its_free_text() {
        for (class, patterns) in CLASSES {
            for pattern in *patterns {
                let error =
                    format!("hunter2é: {} \"hunter2\"", pattern.replace('…', "hunter2").replace('#', "3"));
                let readable = readable_error(&error);
                assert_eq!(
                    [&error, &readable].map(|text| ErrorClass::all_of(text).next()),
                    [Some(*class); 2],
                    "{readable}"
                );
                assert!(!readable.contains("hunter"), "{readable}");
                assert_eq!(readable_error(&readable), readable);
            }
        }
    }

    #[test]
    fn the_reasons_of_the_scheduler_stay_whole() {
        let error =
            "no suitable node (insufficient resources on 2 nodes; 1 node not available for new tasks)";
        assert_eq!(readable_error(error), error);
    }
}
