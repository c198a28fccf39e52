//! The hosts, settings, images and requests of a set-up as a scenario file writes them. Defaults are left out.
use serde_json::{Map, Value, json};
use sim_core::kernel::SimDuration;
use sim_core::model::setup::{
    HostSetup, ImageProfile, Load, Origin, Settings, Spread, Start, SwarmPart, Traffic,
};
use sim_core::model::{GenericResource, ObjectId, Platform, Setup, TrafficId};

use crate::edit::ties_name;

/// The value of the key `cluster`.
pub(super) fn cluster(setup: &Setup) -> Value {
    let mut cluster = Map::new();
    if setup.start == Start::Empty {
        cluster.insert("start".to_owned(), "empty".into());
    }
    let last_manager = setup.hosts.iter().rfind(|(_, host)| host.part == SwarmPart::Manager);
    for (index, host) in setup.hosts.values().enumerate() {
        let key = if index <= last_manager.map_or(0, |(id, _)| id.index()) { "managers" } else { "workers" };
        let mut keys = Map::from_iter([("name".to_owned(), json!(host.name))]);
        let usual =
            HostSetup { part: SwarmPart::Worker, ..HostSetup::new(&host.name, host.zone, host.address) };
        if setup.zones.len() > 1 {
            keys.insert("zone".to_owned(), json!(setup.zones[host.zone]));
        }
        keys.extend(changed(host_keys(host), &host_keys(&usual)));
        let group = cluster.entry(key).or_insert(json!([]));
        group.as_array_mut().expect("it is a list").push(keys.into());
    }
    let settings = changed(settings_keys(&setup.settings), &settings_keys(&Settings::default()));
    if !settings.is_empty() {
        cluster.insert("settings".to_owned(), settings.into());
    }
    cluster.into()
}

/// The value of the key `images`, without the known images, which a file gets by itself.
pub(super) fn images(setup: &Setup) -> Map<String, Value> {
    let usual = image_keys(&setup.images.unlisted);
    let own = setup.images.listed.iter().filter(|(name, _)| !setup.fitted_images.contains_key(*name));
    own.map(|(name, image)| (name.clone(), changed(image_keys(&image.profile), &usual).into())).collect()
}

/// The value of the key `traffic`.
pub(super) fn traffic(setup: &Setup, source: TrafficId) -> Value {
    let Traffic { name, address, port, origin, load, client, lasts, .. } = &setup.traffic[source.index()];
    let mut keys = json!({ "name": name, "to": format!("{address}:{port}") });
    match origin {
        Origin::Outside { through, .. } => {
            keys["through"] = through.iter().map(|host| setup.hosts[*host].name.as_str()).collect();
        }
        Origin::Tasks { service } => keys["from"] = json!(service),
        Origin::Calls { .. } => {}
    }
    if let Load::Constant(interval) = load {
        keys["rate"] = rate(*interval).into();
    }
    if client.retries > 0 {
        keys["retries"] = client.retries.into();
    }
    if *lasts != SimDuration::from_nanos(u64::MAX) {
        keys["for"] = lasts.to_string().into();
    }
    keys
}

/// The rate with an interval, in the shortest unit that makes it a whole number.
fn rate(interval: SimDuration) -> String {
    let units =
        [("s", 1), ("m", 60), ("h", 3_600)].map(|(unit, seconds)| (unit, seconds * 1_000_000_000_u64));
    match units.into_iter().find(|(_, nanos)| nanos.is_multiple_of(interval.as_nanos())) {
        Some((unit, nanos)) => format!("{}/{unit}", nanos / interval.as_nanos()),
        // A file rounds the interval up, so the rate is rounded up too.
        None => format!("{}/h", (3.6e18 / interval.as_nanos() as f64).ceil() / 1e6),
    }
}

/// The keys of a table whose values differ from the usual ones, also within tables.
fn changed(keys: Value, usual: &Value) -> Map<String, Value> {
    let Value::Object(keys) = keys else { return Map::new() };
    let mut changed_keys = Map::new();
    for (key, value) in keys {
        let usual = &usual[&key];
        if value != *usual {
            changed_keys.insert(key, if value.is_object() { changed(value, usual).into() } else { value });
        }
    }
    changed_keys
}

fn platform(platform: &Platform) -> String {
    format!("{}/{}", platform.os, platform.architecture)
}

fn host_keys(host: &HostSetup) -> Value {
    let mut generic = Map::new();
    for resource in &host.resources.generic {
        if let GenericResource::Discrete { kind, value } = resource {
            generic.insert(kind.clone(), json!(value));
        }
    }
    json!({
        "hostname": host.hostname,
        "labels": host.labels.iter().map(|(name, value)| (name.clone(), json!(value))).collect::<Value>(),
        "engine_labels": host.engine_labels.iter().map(|(name, value)| (name.clone(), json!(value))).collect::<Value>(),
        "cpus": host.resources.nano_cpus as f64 / 1e9,
        "memory": format!("{}b", host.resources.memory_bytes),
        "generic": generic,
        "platform": platform(&host.platform),
        "availability": host.availability.name().to_lowercase(),
        "swarm": host.part != SwarmPart::None,
    })
}

fn settings_keys(settings: &Settings) -> Value {
    json!({
        "heartbeat": settings.cluster.heartbeat_period.to_string(),
        "history": settings.cluster.task_history_retention_limit,
        "ties": ties_name(settings.ties),
        "latency": settings.latency_same_zone.to_string(),
        "latency_between_zones": settings.latency_between_zones.to_string(),
        "persist": [settings.persist_min.to_string(), settings.persist_max.to_string()],
        "call_limit": settings.call_limit.to_string(),
    })
}

fn image_keys(image: &ImageProfile) -> Value {
    let takes = if let Spread::Constant(takes) = image.server.takes { Some(takes.to_string()) } else { None };
    json!({
        "cached": if image.cached { "all" } else { "none" },
        "missing": image.missing,
        "private": image.private,
        "platforms": image.platforms.iter().map(platform).collect::<Value>(),
        "pull": image.pull.to_string(),
        "prepare": image.prepare.to_string(),
        "start": image.start.to_string(),
        "stop": image.stop.to_string(),
        "stop_code": image.stop_code,
        "ignores_stop": image.ignores_stop,
        "exit": image.exit.map(|exit| json!({ "code": exit.code, "after": exit.after.to_string() })),
        "health": {
            "after": image.health.healthy_after.to_string(),
            "until": image.health.unhealthy_after.map(|until| until.to_string()),
            "hangs": image.health.hangs,
        },
        "server": {
            "listens_after": image.server.listens_after.to_string(),
            "takes": takes,
            "at_once": image.server.at_once,
            "queue": image.server.queue,
        },
    })
}
