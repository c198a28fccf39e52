//! How the containers of each image behave on each host.
use std::collections::BTreeSet;

use serde_json::{Map, Value, json};
use sim_core::model::setup::by_image::find_by_image;
use sim_core::model::setup::{
    DataBehaviour, Exit, HealthBehaviour, ImageProfile, MemoryUse, Need, SecondWriter, image_name,
};
use sim_core::model::spec::HealthConfig;
use sim_core::model::{ContainerSpec, Setup, TransportProtocol};

use crate::{Refusals, seconds};

pub(crate) fn json(setup: &Setup, references: &BTreeSet<String>, refusals: &mut Refusals) -> Value {
    references.iter().map(|reference| image_json(setup, reference, references, refusals)).collect()
}

fn image_json(setup: &Setup, reference: &str, all: &BTreeSet<String>, refusals: &mut Refusals) -> Value {
    refusals.add_if(reference.contains('@'), "the player's images have other digests");
    let extensions = setup;
    let mut on = Map::new();
    let mut checks = Vec::new();
    for (id, host) in setup.hosts.iter() {
        let profile = setup.images.profile(reference, id);
        on.insert(host.name.clone(), profile_json(profile, refusals));
        checks.push(&profile.health.check);
    }
    checks.dedup();
    refusals.add_if(checks.len() > 1, "a real image has the same health check on all hosts");
    let bare = ContainerSpec { image: reference.to_owned(), ..ContainerSpec::default() };
    let needs = extensions.needs_of(reference);
    let start_needs = needs.start.iter().map(|start| {
        json!({
            "to": need_json(&start.need),
            "every": start.retry_every.map(seconds),
            "gives_up_after": start.gives_up_after.map(seconds),
        })
    });
    let MemoryUse { initial, growth_per_hour, ceiling, in_child, .. } = extensions.memory_of(reference);
    let memory =
        json!({ "initial": initial, "per_hour": growth_per_hour, "ceiling": ceiling, "in_child": in_child });
    json!({
        "reference": reference,
        "on": on,
        "check": checks.first().and_then(|check| check.as_ref()).map(check_json),
        "ending": setup.images.natural_end(&bare).as_ref().map(exit_json),
        "token_lasts": find_by_image(reference, |key| extensions.token_lifetimes.get(key)).copied().map(seconds),
        "start_needs": start_needs.collect::<Vec<_>>(),
        "health_needs": needs.health.iter().map(need_json).collect::<Vec<_>>(),
        "memory": (initial > 0 || growth_per_hour > 0).then_some(memory),
        "data": find_by_image(reference, |key| extensions.data.get(key))
            .map(|data| data_json(setup, data, reference, all)),
    })
}

fn profile_json(profile: &ImageProfile, refusals: &mut Refusals) -> Value {
    let ImageProfile {
        cached,
        missing,
        private,
        programs,
        // They only matter to health checks, and one that fails for that reason is refused.
        lacks: _,
        serves_with_any_command: _,
        users,
        platforms,
        pull,
        prepare,
        start,
        stop,
        stop_code,
        ignores_stop,
        exit,
        health: HealthBehaviour { healthy_after, unhealthy_after, hangs, check: _ },
        // Only its ports matter, since no requests are sent.
        server,
        logs,
    } = profile;
    let usual = ImageProfile::default();
    refusals
        .add_if(!programs.is_empty() || !users.is_empty(), "the player does not play `programs` and `users`");
    refusals.add_if(!platforms.is_empty(), "the player's images have one platform");
    refusals.add_if(logs.is_some(), "the player does not play `logs`");
    refusals.add_if(
        *prepare != usual.prepare || *start != usual.start,
        "the rig cannot change how long an engine takes to start a container",
    );
    let tcp_ports = server.ports.as_ref().map(|ports| {
        let over_tcp = ports.iter().filter(|(protocol, _)| *protocol == TransportProtocol::Tcp);
        over_tcp.map(|(_, port)| *port).collect::<Vec<_>>()
    });
    json!({
        "cached": cached,
        "missing": missing,
        "private": private,
        "pull": seconds(*pull),
        "stop": seconds(*stop),
        "stop_code": stop_code,
        "ignores_stop": ignores_stop,
        "exit": exit.as_ref().map(exit_json),
        "healthy_after": seconds(*healthy_after),
        "unhealthy_after": unhealthy_after.map(seconds),
        "check_hangs": hangs,
        "ports": tcp_ports,
        "listens_after": seconds(server.listens_after),
    })
}

pub(crate) fn exit_json(exit: &Exit) -> Value {
    json!({ "code": exit.code, "after": seconds(exit.after) })
}

fn need_json(need: &Need) -> Value {
    json!({ "name": need.name, "port": need.port })
}

/// The `Healthcheck` of an image's configuration, without its command. Times are nanoseconds, and 0 means the default.
fn check_json(check: &HealthConfig) -> Value {
    let HealthConfig { test: _, interval, timeout, retries, start_period, start_interval } = check;
    json!({
        "Interval": interval.unwrap_or_default().as_nanos(),
        "Timeout": timeout.unwrap_or_default().as_nanos(),
        "Retries": retries,
        "StartPeriod": start_period.unwrap_or_default().as_nanos(),
        "StartInterval": start_interval.unwrap_or_default().as_nanos(),
    })
}

fn data_json(setup: &Setup, data: &DataBehaviour, reference: &str, all: &BTreeSet<String>) -> Value {
    let DataBehaviour {
        paths,
        variable,
        per_hostname,
        commands,
        volumes,
        second_writer,
        reads,
        version: _,
        exit,
        requires,
        after_overlap,
        ..
    } = data;
    let is_unreadable = |writer: &&String| {
        let written = setup.data_of(writer).and_then(|of_writer| of_writer.version_of(writer));
        let versions = data.version_of(reference).zip(written);
        image_name(writer) == image_name(reference)
            && versions.is_some_and(|(reader, written)| !reads.allows(reader, written))
    };
    json!({
        "path": paths.first().or(volumes.first()),
        "variable": variable,
        "per_hostname": per_hostname,
        "commands": commands,
        "volumes": volumes,
        "second_writer": match second_writer {
            Some(SecondWriter::Fails) => "fails",
            Some(SecondWriter::Damages) => "damages",
            Some(_) | None => "shares",
        },
        "unreadable": all.iter().filter(is_unreadable).collect::<Vec<_>>(),
        "exit": exit_json(exit),
        "requires": requires,
        "after_overlap": after_overlap.as_ref().map(exit_json),
    })
}
