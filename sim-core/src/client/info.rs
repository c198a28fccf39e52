//! `docker info`: the swarm section, and what every simulated engine has in common. What depends on the machine, such as
//! its kernel and its disks, is missing.
use std::fmt::Write;

use super::node_json::authority_json;
use super::service_json::{driver_json, labels_json, meta};
use super::words::{bytes_size, human_duration};
use crate::kernel::SortIndirect;
use crate::model::json::{Json, Object};
use crate::model::setup::SwarmNetworking;
use crate::model::version::ENGINE_VERSION;
use crate::model::{Cluster, ClusterSpec, EngineDescription, ExternalCa, NodeDescription};
use crate::protocol::{EngineInfo, LocalState};

/// Information from the manager: the swarm, and the numbers of its nodes and managers.
#[derive(Clone, Debug, Default)]
pub(super) struct SwarmInfo {
    pub(super) cluster: Option<std::sync::Arc<Cluster>>,
    pub(super) nodes: Option<(usize, usize)>,
    pub(super) error: Option<String>,
}

/// Docker's warning about a swarm with two managers.
const TWO_MANAGERS: &str =
    "WARNING: Running Swarm in a two-manager configuration. This configuration provides
         no fault tolerance, and poses a high risk to lose control over the cluster.
         Refer to https://docs.docker.com/engine/swarm/admin_guide/ to configure the
         Swarm for fault-tolerance.
";

/// The fields of `docker info` that do not depend on what is missing here.
pub(super) const FIELDS: [&str; 26] = [
    "Containers",
    "ContainersRunning",
    "ContainersPaused",
    "ContainersStopped",
    "Driver",
    "DriverStatus",
    "Plugins",
    "Debug",
    "LoggingDriver",
    "OSType",
    "Architecture",
    "IndexServerAddress",
    "RegistryConfig",
    "NCPU",
    "MemTotal",
    "DockerRootDir",
    "Name",
    "Labels",
    "ExperimentalBuild",
    "ServerVersion",
    "DefaultRuntime",
    "Swarm",
    "LiveRestoreEnabled",
    "InitBinary",
    "SecurityOptions",
    "CDISpecDirs",
];

/// Directories with descriptions of devices.
const DEVICE_DIRECTORIES: [&str; 2] = ["/etc/cdi", "/var/run/cdi"];
/// Registries that need no certificate: those on the same host.
const INSECURE_REGISTRIES: [&str; 2] = ["::1/128", "127.0.0.0/8"];

/// The information as the engine's API returns it.
pub(super) fn info_json(
    engine: &EngineInfo,
    swarm: &SwarmInfo,
    networking: &SwarmNetworking,
    seed: u64,
) -> Json {
    let NodeDescription { hostname, platform, resources, engine: version } = &engine.description;
    let (platform, resources) = (platform.clone().unwrap_or_default(), resources.clone().unwrap_or_default());
    let EngineDescription { version, labels: _, plugins } = version.clone().unwrap_or_default();
    let kind =
        |kind: &str| plugins.iter().filter(|(of, _)| of == kind).map(|(_, name)| name).collect::<Json>();
    let plugins = Object::new()
        .set("Volume", kind("Volume"))
        .set("Network", kind("Network"))
        .set("Authorization", Json::Null)
        .set("Log", kind("Log"));
    let driver_status: Json = ["driver-type", "io.containerd.snapshotter.v1"].into_iter().collect();
    let registries =
        Object::new().set("InsecureRegistryCIDRs", INSECURE_REGISTRIES.into_iter().collect::<Json>());
    Object::new()
        .set("Containers", (engine.running + engine.stopped) as u64)
        .set("ContainersRunning", engine.running as u64)
        .set("ContainersPaused", 0u64)
        .set("ContainersStopped", engine.stopped as u64)
        .set("Driver", "overlayfs")
        .set("DriverStatus", Json::List(vec![driver_status]))
        .set("Plugins", plugins)
        .set("Debug", false)
        .set("LoggingDriver", "json-file")
        .set("OSType", &platform.os)
        .set("Architecture", &platform.architecture)
        .set("IndexServerAddress", "https://index.docker.io/v1/")
        .set("RegistryConfig", registries)
        .set("NCPU", resources.nano_cpus / 1_000_000_000)
        .set("MemTotal", resources.memory_bytes)
        .set("DockerRootDir", "/var/lib/docker")
        .set("Name", hostname)
        .set("Labels", Json::List(Vec::new()))
        .set("ExperimentalBuild", false)
        .set("ServerVersion", version)
        .set("DefaultRuntime", "runc")
        .set("Swarm", swarm_json(engine, swarm, networking, seed))
        .set("LiveRestoreEnabled", engine.live_restore)
        .set("InitBinary", "docker-init")
        .set("SecurityOptions", ["name=seccomp,profile=builtin"].into_iter().collect::<Json>())
        .set("CDISpecDirs", DEVICE_DIRECTORIES.into_iter().collect::<Json>())
        .into()
}

fn swarm_json(engine: &EngineInfo, swarm: &SwarmInfo, networking: &SwarmNetworking, seed: u64) -> Object {
    let is_member = engine.state != LocalState::Inactive;
    let node = engine.node.filter(|_| is_member).map_or_else(String::new, |node| node.text(seed));
    let address = if is_member { engine.address.to_string() } else { String::new() };
    let error = swarm.error.as_ref().or(engine.error.as_ref()).cloned().unwrap_or_default();
    let mut addresses = engine.managers.clone();
    addresses.sort_indirect();
    let managers: Json = addresses.iter().map(|address| Object::new().set("Addr", address)).collect();
    let (nodes, leaders) = swarm.nodes.unwrap_or_default();
    Object::new()
        .set("NodeID", node)
        .set("NodeAddr", address)
        .set("LocalNodeState", engine.state.name())
        .set("ControlAvailable", engine.control_available)
        .set("Error", error)
        .set("RemoteManagers", if addresses.is_empty() { Json::Null } else { managers })
        .set_unless_empty("Nodes", nodes as u64)
        .set_unless_empty("Managers", leaders as u64)
        .set_some("Cluster", swarm.cluster.as_ref().map(|cluster| cluster_json(cluster, networking, seed)))
}

pub(super) fn cluster_json(cluster: &Cluster, networking: &SwarmNetworking, seed: u64) -> Object {
    let spec = &cluster.spec;
    let raft = Object::new()
        .set("SnapshotInterval", spec.raft.snapshot_interval)
        .set("KeepOldSnapshots", spec.keep_old_snapshots)
        .set("LogEntriesForSlowFollowers", spec.raft.log_entries_for_slow_followers)
        .set("ElectionTick", spec.election_tick)
        .set("HeartbeatTick", spec.heartbeat_tick);
    let history = Object::new().set("TaskHistoryRetentionLimit", spec.task_history_retention_limit);
    let external_ca = |ExternalCa { url, options, certificate }: &ExternalCa| {
        let ca = Object::new().set("Protocol", "cfssl").set("URL", url);
        ca.set_unless_empty("Options", labels_json(options)).set("CACert", certificate)
    };
    let authority = Object::new()
        .set("NodeCertExpiry", spec.certificate_validity)
        .set_list("ExternalCAs", spec.external_cas.iter().map(external_ca))
        .set_unless_empty("ForceRotate", spec.force_rotate);
    let task_defaults = spec
        .default_log_driver
        .clone()
        .map_or(Object::map(), |driver| Object::new().set("LogDriver", driver_json(&driver)));
    let heartbeat_period = spec.short_heartbeat_period.unwrap_or(spec.heartbeat_period);
    let spec = Object::new()
        .set("Name", "default")
        .set("Labels", labels_json(&spec.labels))
        .set("Orchestration", history)
        .set("Raft", raft)
        .set("Dispatcher", Object::new().set("HeartbeatPeriod", heartbeat_period))
        .set("CAConfig", authority)
        .set("TaskDefaults", task_defaults)
        .set("EncryptionConfig", Object::new().set("AutoLockManagers", spec.auto_lock));
    let json = meta(cluster.id.text(seed), cluster.meta)
        .set("Spec", spec)
        .set("TLSInfo", authority_json(&cluster.spec.root))
        .set("RootRotationInProgress", false)
        .set("DataPathPort", u64::from(networking.port()));
    if networking.pools.is_empty() { json } else { with_pools(json, networking) }
}

/// Adds the address pools to the JSON of a swarm.
pub(super) fn with_pools(cluster: Object, networking: &SwarmNetworking) -> Object {
    let (pools, bits) = networking.blocks();
    let pools: Json = pools.iter().map(ToString::to_string).collect();
    cluster.set("DefaultAddrPool", pools).set("SubnetSize", u64::from(bits))
}

/// The text for standard output, and the warnings for standard error.
pub(super) fn engine_info(
    engine: &EngineInfo,
    swarm: &SwarmInfo,
    networking: &SwarmNetworking,
    seed: u64,
) -> (String, String) {
    let (section, warnings) = swarm_section(engine, swarm, networking, seed);
    let client =
        format!("Client:\n Version:    {ENGINE_VERSION}\n Context:    default\n Debug Mode: false\n\n");
    (format!("{client}{}{section}{}", before_swarm(engine), after_swarm(engine)), warnings)
}

/// The lines of the engine before the swarm section.
fn before_swarm(engine: &EngineInfo) -> String {
    let EngineDescription { version, labels: _, plugins } =
        engine.description.engine.clone().unwrap_or_default();
    let names = |kind: &str| {
        let names = plugins.iter().filter(|(of, _)| of == kind).map(|(_, name)| name.as_str());
        names.collect::<Vec<_>>().join(" ")
    };
    let (running, stopped) = (engine.running, engine.stopped);
    format!(
        "Server:
 Containers: {}
  Running: {running}
  Paused: 0
  Stopped: {stopped}
 Server Version: {version}
 Storage Driver: overlayfs
  driver-type: io.containerd.snapshotter.v1
 Logging Driver: json-file
 Plugins:
  Volume: {}
  Network: {}
  Log: {}
 CDI spec directories:
  {}
",
        running + stopped,
        names("Volume"),
        names("Network"),
        names("Log"),
        DEVICE_DIRECTORIES.join("\n  ")
    )
}

/// The lines of the engine after it.
fn after_swarm(engine: &EngineInfo) -> String {
    let NodeDescription { hostname, platform, resources, engine: _ } = &engine.description;
    let (platform, resources) = (platform.clone().unwrap_or_default(), resources.clone().unwrap_or_default());
    format!(
        " Runtimes: io.containerd.runc.v2 runc
 Default Runtime: runc
 Init Binary: docker-init
 Security Options:
  seccomp
   Profile: builtin
 OSType: {}
 Architecture: {}
 CPUs: {}
 Total Memory: {}
 Name: {hostname}
 Docker Root Dir: /var/lib/docker
 Debug Mode: false
 Experimental: false
 Insecure Registries:
  {}
 Live Restore Enabled: {}
",
        platform.os,
        platform.architecture,
        resources.nano_cpus / 1_000_000_000,
        bytes_size(resources.memory_bytes),
        INSECURE_REGISTRIES.join("\n  "),
        engine.live_restore
    )
}

/// The swarm section, and the warnings.
fn swarm_section(
    engine: &EngineInfo,
    swarm: &SwarmInfo,
    networking: &SwarmNetworking,
    seed: u64,
) -> (String, String) {
    let mut text = format!(" Swarm: {}\n", engine.state.name());
    if matches!(engine.state, LocalState::Inactive | LocalState::Locked) {
        return (text, String::new());
    }
    let node = engine.node.map_or_else(String::new, |node| node.text(seed));
    let _ = writeln!(text, "  NodeID: {node}");
    let error = swarm.error.as_ref().or(engine.error.as_ref());
    let failed = engine.state == LocalState::Error;
    if let Some(error) = error {
        let _ = writeln!(text, "  Error: {error}");
    }
    let _ = writeln!(text, "  Is Manager: {}", engine.control_available);
    if let (Some(cluster), Some((nodes, managers)), None, false) =
        (&swarm.cluster, swarm.nodes, error, failed)
    {
        write_cluster(&mut text, cluster, networking, nodes, managers, seed);
    }
    let _ = writeln!(text, "  Node Address: {}", engine.address);
    let mut addresses = engine.managers.clone();
    addresses.sort_indirect();
    text.extend(addresses.first().map(|_| "  Manager Addresses:\n"));
    text.extend(addresses.iter().map(|address| format!("   {address}\n")));
    let two = !failed && swarm.nodes.is_some_and(|(_, managers)| managers == 2);
    (text, if two { TWO_MANAGERS.to_owned() } else { String::new() })
}

fn write_cluster(
    text: &mut String,
    cluster: &Cluster,
    networking: &SwarmNetworking,
    nodes: usize,
    managers: usize,
    seed: u64,
) {
    let spec = &cluster.spec;
    let _ = writeln!(text, "  ClusterID: {}", cluster.id.text(seed));
    let _ = writeln!(text, "  Managers: {managers}\n  Nodes: {nodes}");
    if !networking.pools.is_empty() {
        let (pools, bits) = networking.blocks();
        let pools: String = pools.iter().map(|pool| pool.to_string() + "  ").collect();
        let _ = writeln!(text, "  Default Address Pool: {pools}\n  SubnetSize: {bits}");
    }
    let _ = writeln!(text, "  Data Path Port: {}", networking.port());
    let ClusterSpec { keep_old_snapshots, heartbeat_tick, election_tick, force_rotate, .. } = &**spec;
    let (retention, snapshots) = (spec.task_history_retention_limit, spec.raft.snapshot_interval);
    let heartbeat_period = human_duration(spec.short_heartbeat_period.unwrap_or(spec.heartbeat_period));
    let expiry = human_duration(spec.certificate_validity);
    let _ = writeln!(text, "  Orchestration:\n   Task History Retention Limit: {retention}");
    let _ = writeln!(text, "  Raft:\n   Snapshot Interval: {snapshots}");
    let _ = writeln!(text, "   Number of Old Snapshots to Retain: {keep_old_snapshots}");
    let _ = writeln!(text, "   Heartbeat Tick: {heartbeat_tick}\n   Election Tick: {election_tick}");
    let _ = writeln!(text, "  Dispatcher:\n   Heartbeat Period: {heartbeat_period}");
    let _ =
        writeln!(text, "  CA Configuration:\n   Expiry Duration: {expiry}\n   Force Rotate: {force_rotate}");
    text.extend(spec.external_cas.first().map(|_| "   External CAs:\n"));
    text.extend(spec.external_cas.iter().map(|ca| format!("     cfssl: {}\n", ca.url)));
    let _ = writeln!(text, "  Autolock Managers: {}", spec.auto_lock);
    text.push_str("  Root Rotation In Progress: false\n");
}
