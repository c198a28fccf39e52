//! The hosts and the settings of the swarm.
use serde_json::{Value, json};
use sim_core::model::initial_state::InitialState;
use sim_core::model::setup::{HostSetup, Initial, PlacementStrategy, Settings, Start, SwarmPart};
use sim_core::model::{GenericResource, Setup};

use crate::{Refusals, seconds};

pub(crate) fn json(setup: &Setup, refusals: &mut Refusals) -> Value {
    let Setup {
        start,
        initial,
        hosts,
        links,
        settings,
        shared_folders,
        shell,
        initial_state,
        networking,
        // The rest describes images and requests, which other modules read, or only how the simulator runs.
        ..
    } = setup;
    refusals.add_if(!links.is_empty(), "the rig has no links with a latency of their own");
    refuse_initial_objects(initial, refusals);
    refuse_settings(settings, refusals);
    refusals.add_if(!shared_folders.is_empty(), "the rig has no file server");
    let adopts_address = setup.commands().any(|command| command.adopts_address.is_some());
    refusals.add_if(adopts_address, "a host of the rig keeps its address");
    refusals.add_if(shell.is_some(), "the player does not play scripts");
    refusals.add_if(
        *initial_state != InitialState::default(),
        "a real swarm starts with all nodes Ready and the standard ingress network",
    );

    json!({
        "start": match start {
            Start::Settled => "settled",
            Start::Empty => "empty",
            Start::Off => "off",
        },
        "hosts": hosts.iter().map(|(_, host)| host_json(host, refusals)).collect::<Vec<_>>(),
        "heartbeat": seconds(settings.cluster.heartbeat_period),
        "history": settings.cluster.task_history_retention_limit,
        "snapshot_interval": settings.cluster.raft.snapshot_interval,
        "data_path_port": networking.data_path_port,
        "pools": networking.pools.iter().map(ToString::to_string).collect::<Vec<_>>(),
        "subnet_bits": networking.subnet_bits,
    })
}

fn host_json(host: &HostSetup, refusals: &mut Refusals) -> Value {
    let HostSetup {
        name,
        hostname: _,
        zone,
        part,
        availability,
        labels,
        resources,
        platform,
        plugins,
        engine_labels,
        folders,
        live_restore,
        address,
        other_addresses,
    } = host;
    let usual = HostSetup::new(name, *zone, *address);
    refusals.add_if(*platform != usual.platform, "all hosts of the rig have the same platform");
    refusals.add_if(!plugins.is_empty(), "the rig has no plugins");
    refusals.add_if(!folders.is_empty(), "the player does not play `folders`");
    refusals.add_if(*live_restore, "the player does not play `live_restore`");
    refusals.add_if(!other_addresses.is_empty(), "a host of the rig has one address");
    let generic = resources.generic.iter().map(|resource| match resource {
        GenericResource::Discrete { kind, value } => format!("{kind}={value}"),
        GenericResource::Named { kind, value } => format!("{kind}={value}"),
    });
    json!({
        "name": name,
        "hostname": host.hostname(),
        "address": address.to_string(),
        "role": match part {
            SwarmPart::Manager => Some("manager"),
            SwarmPart::Worker => Some("worker"),
            SwarmPart::None => None,
        },
        "availability": availability.name().to_lowercase(),
        "labels": labels.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>(),
        "engine_labels": engine_labels.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>(),
        "nano_cpus": resources.nano_cpus,
        "memory_bytes": resources.memory_bytes,
        "generic": generic.collect::<Vec<_>>(),
    })
}

fn refuse_initial_objects(initial: &Initial, refusals: &mut Refusals) {
    let Initial { leader, heartbeats, sessions, services, existing } = initial;
    let has_state = leader.is_some() || !heartbeats.is_empty() || !sessions.is_empty();
    let has_services = !services.is_empty() || !existing.services.is_empty();
    let has_objects = has_services || !existing.networks.is_empty() || !existing.files.is_empty();
    refusals.add_if(has_state || has_objects, "a real swarm starts without services and other objects");
}

fn refuse_settings(settings: &Settings, refusals: &mut Refusals) {
    let Settings {
        cluster,
        scheduler,
        latency_same_zone,
        latency_between_zones,
        persist_min,
        persist_max,
        call_limit,
        // A real swarm breaks ties at random, and the rig's engine has only the classic store.
        ties: _,
        image_store: _,
        // Files cannot set these.
        bare_swarmkit: _,
        batch_lateness: _,
    } = settings;
    let usual = Settings::default();
    refusals.add_if(*scheduler != PlacementStrategy::Swarmkit, "swarm mode has no classic strategies");
    let has_usual_latency = *latency_same_zone == usual.latency_same_zone
        && *latency_between_zones == usual.latency_between_zones;
    refusals.add_if(!has_usual_latency, "the rig cannot delay packets");
    let has_usual_disks = *persist_min == usual.persist_min && *persist_max == usual.persist_max;
    refusals.add_if(!has_usual_disks, "the rig cannot slow down a disk");
    refusals.add_if(*call_limit != usual.call_limit, "a real engine has no setting for `call_limit`");
    refusals.add_if(
        cluster.raft.log_entries_for_slow_followers != usual.cluster.raft.log_entries_for_slow_followers,
        "docker has no flag for `slow_follower_entries`",
    );
}
