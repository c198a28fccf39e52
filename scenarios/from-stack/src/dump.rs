//! Dumps that can be shared: values that may be secret are replaced by salted digests.
//!
//! [`conceal`] writes such a dump. It has the format of `docker inspect`, and only what [`Dump::read`] reads. A plan
//! computes the digests of the values in the stack files, and so learns which of them the cluster has.
mod digest;
mod recognize;
mod unchanged;

use dumps::Dump;
use dumps::engine::LocalEngine;
use dumps::read::MARK;
use dumps::secrets::Addresses;
use scenarios::api::convert;
use scenarios::sites::calls;
use serde_json::{Value, json};
use sim_core::kernel::SortedMap;

pub use self::digest::{Digests, KEY_VARIABLE};
pub use self::recognize::has_digest;
pub(crate) use self::recognize::{recognize, take_unknown};
pub(crate) use self::unchanged::{adopt_defaults, name_predefined_networks};

/// How far into a file the mark is looked for. A formatter may have indented it.
const MARK_BYTES_MAX: usize = 128;

/// The text of a dump with digests in place of values that may be secret: a JSON array with one object on each line.
#[must_use]
pub fn conceal(dump: Dump, digests: &Digests) -> String {
    conceal_with_engine(dump, &LocalEngine::default(), digests)
}

/// Like [`conceal`], and adds what the engine knows by itself, such as its state, its managers and its peers.
#[must_use]
pub fn conceal_with_engine(dump: Dump, engine: &LocalEngine, digests: &Digests) -> String {
    let dump = with_digests(dump, digests);
    let settings = json!({
        "Orchestration": { "TaskHistoryRetentionLimit": dump.settings.get("history") },
        "Dispatcher": { "HeartbeatPeriod": dump.settings.get("heartbeat") },
    });
    // Readers tell the output of `docker info` by `ServerVersion`, networks by `Driver`, and secrets by `Version`.
    let mut info = json!({
        MARK: 1,
        "ServerVersion": "",
        "SystemTime": dump.taken_at.map(|time| humantime::format_rfc3339_seconds(time).to_string()),
        "Name": engine.name,
        "Swarm": {
            "Cluster": { "Spec": settings },
            "LocalNodeState": engine.state,
            "ControlAvailable": engine.is_manager,
            "Error": engine.error,
            "NodeAddr": engine.address,
            "RemoteManagers": engine.managers.iter().map(|address| json!({ "Addr": address })).collect::<Value>(),
            "RootExpiry": engine.root_expiry.map(|time| humantime::format_rfc3339_seconds(time).to_string()),
        },
    });
    if engine.has_autolock {
        info["Swarm"]["Cluster"]["Spec"]["EncryptionConfig"] = json!({ "AutoLockManagers": true });
    }
    if !engine.registry.is_empty() {
        info["RegistryAnswers"] = json!(engine.registry);
    }
    dumps::unread::note_unread(&mut info, &engine.unread);
    let networks = dump.networks.iter().map(|network| {
        let mut object = json!(network);
        object["Driver"] = network.driver.as_str().into();
        if let Some(peers) = engine.peers.get(&network.id) {
            object["Peers"] = peers.iter().map(|address| json!({ "IP": address })).collect();
        }
        object
    });
    let services = dump.services.iter().map(|service| {
        let mut object = json!(service);
        if let Some(time) = engine.updated.get(&service.id) {
            object["UpdatedAt"] = humantime::format_rfc3339(*time).to_string().into();
        }
        object
    });
    let objects = std::iter::once(info)
        .chain(dump.nodes.iter().map(|node| json!(node)))
        .chain(networks)
        .chain(dump.secrets.iter().map(|spec| json!({ "Version": {}, "Spec": spec })))
        .chain(dump.configs.iter().map(|spec| match spec.data.is_empty() {
            true => json!({ "Config": spec.name }),
            false => json!({ "Spec": spec }),
        }))
        .chain(services)
        .chain(dump.tasks.iter().map(|task| json!(task)));
    format!("[\n{}\n]\n", objects.map(|object: Value| object.to_string()).collect::<Vec<_>>().join(",\n"))
}

/// Replaces the values that may be secret by digests. The services that variables name stay readable, so that a plan
/// can send requests between them.
pub fn with_digests(mut dump: Dump, digests: &Digests) -> Dump {
    let converted = dump.services.iter().filter_map(|service| convert::service(&service.spec).ok());
    let converted: Vec<_> = converted.collect();
    let by_name: SortedMap<&String, _> =
        dump.services.iter().map(|service| (&service.spec.name, service)).collect();
    let mut addresses = Addresses::new();
    for call in calls::of(&converted.iter().collect::<Vec<_>>()) {
        let caller = by_name[&call.caller];
        let start = format!("{}=", call.variable);
        let env = &caller.spec.task_template.container_spec.env;
        let Some(entry) = env.iter().rfind(|entry| entry.starts_with(&start)) else { continue };
        let port = call.port.map_or(String::new(), |port| format!(":{port}"));
        addresses
            .entry((caller.id.clone(), entry.clone()))
            .or_default()
            .extend(["tcp://", &call.host, &port, ","]);
    }
    dumps::secrets::conceal(&mut dump, &|name, value| digests.of(name, value), &addresses);
    dump
}

/// True if a file, in UTF-8 or UTF-16, begins as [`conceal`] writes it.
#[must_use]
pub fn is_concealed(contents: &[u8]) -> bool {
    let start = contents.iter().take(MARK_BYTES_MAX).filter(|byte| byte.is_ascii_graphic());
    start.map(|byte| char::from(*byte)).collect::<String>().starts_with(&format!("[{{\"{MARK}\":"))
}
