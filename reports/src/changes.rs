//! What a new spec of a service changes in its tasks. Only these changes make an update replace them.
use std::collections::BTreeSet;

use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::model::command::{DockerCommand, ServiceCommand};
use sim_core::model::spec::DEFAULT_RESTART_DELAY;
use sim_core::model::{
    CommandId, ContainerSpec, Fact, Placement, RestartCondition, RestartPolicy, ServiceId, ServiceSpec,
};

use crate::words::conjoin;

/// The difference between the spec that a service got at a time and the one before: `new image and ports`. None if the
/// tasks do not change.
pub(crate) fn changes_at(service: ServiceId, time: SimTime, recording: &Recording) -> Option<String> {
    let [before, after] = specs_at(service, time, recording)?;
    changes(before, after)
}

/// True if the spec that a service got at a time publishes other ports than the one before.
pub(crate) fn changes_ports_at(service: ServiceId, time: SimTime, recording: &Recording) -> bool {
    let ports = |spec: &ServiceSpec| spec.endpoint.clone().unwrap_or_default().ports;
    specs_at(service, time, recording).is_some_and(|[before, after]| ports(before) != ports(after))
}

/// True if the spec that a service got at a time changes who can reach it: its ports or networks.
pub(crate) fn changes_access_at(service: ServiceId, time: SimTime, recording: &Recording) -> bool {
    let differs = |[before, after]: [&ServiceSpec; 2]| before.task.networks != after.task.networks;
    changes_ports_at(service, time, recording) || specs_at(service, time, recording).is_some_and(differs)
}

/// The spec that a service has at a time, and the one before.
fn specs_at(service: ServiceId, time: SimTime, recording: &Recording) -> Option<[&ServiceSpec; 2]> {
    let name = &recording.census.service(service)?.name;
    let specs: Vec<&ServiceSpec> = recording.specs.until(name, time).collect();
    let [.., before, after] = specs[..] else { return None };
    Some([before, after])
}

/// True if a command at this time should have changed services, succeeded, and left them all as they were.
pub(crate) fn changes_nothing(command: CommandId, time: SimTime, recording: &Recording) -> bool {
    let Some(DockerCommand::Service(ServiceCommand::Update { .. } | ServiceCommand::Scale { .. })) =
        recording.census.names().command(command)
    else {
        return false;
    };
    let start = recording.facts.partition_point(|record| record.time < time);
    let is_typed = |fact: &Fact| matches!(fact, Fact::Command { command: of, .. } if *of == command);
    let mut later = recording.facts[start..].iter().skip_while(|record| !is_typed(&record.fact));
    let Some(typed) = later.next().map(|record| record.id) else { return false };
    let decides = |fact: &Fact| {
        let answer = if let Fact::Answer { exit, .. } = fact { Some(*exit == 0) } else { None };
        answer.or_else(|| matches!(fact, Fact::ServiceUpdated { .. }).then_some(false))
    };
    let is_own = |fact: &Fact| matches!(fact, Fact::Answer { command: of, .. } if *of == command);
    let mut own = later.filter(|record| record.cause == typed || is_own(&record.fact));
    own.find_map(|record| decides(&record.fact)).unwrap_or(false)
}

/// What a new spec changes in the tasks. None if they stay as they are.
pub(crate) fn changes(before: &ServiceSpec, after: &ServiceSpec) -> Option<String> {
    let (old, new) = (&*before.task, &*after.task);
    let mut parts = container_changes(&old.container, &new.container);
    let (was, is) = (placement(old.placement.as_ref()), placement(new.placement.as_ref()));
    let endpoints = [before, after].map(|spec| spec.endpoint.clone().unwrap_or_default());
    let others = [
        ("ports", endpoints[0].ports != endpoints[1].ports),
        ("endpoint mode", endpoints[0].mode != endpoints[1].mode),
        ("constraints", was.constraints != is.constraints),
        ("placement preferences", was.preferences != is.preferences),
        ("limit of replicas per node", was.max_replicas != is.max_replicas),
        ("networks", old.networks != new.networks),
        ("log driver", old.log_driver != new.log_driver),
    ];
    parts.extend(others.into_iter().filter(|(_, differs)| *differs).map(|(name, _)| name.to_owned()));
    if old.resources != new.resources {
        let is_same = old.resources.clone().unwrap_or_default() == new.resources.clone().unwrap_or_default();
        parts.push(written_out("resources", is_same));
    }
    if old.restart != new.restart {
        parts.push(written_out("restart policy", explicit(old.restart) == explicit(new.restart)));
    }
    let new_parts = (!parts.is_empty()).then(|| format!("new {}", conjoin(&parts)));
    let forced = (old.force_update != new.force_update).then(|| "forced".to_owned());
    let all: Vec<String> = new_parts.into_iter().chain(forced).collect();
    (!all.is_empty()).then(|| all.join(", "))
}

fn container_changes(old: &ContainerSpec, new: &ContainerSpec) -> Vec<String> {
    let sorted = |env: &[String]| env.iter().cloned().collect::<BTreeSet<_>>();
    let has_other_entries = sorted(&old.env) != sorted(&new.env);
    let parts = [
        ("image", old.image != new.image),
        ("image digest", old.image == new.image && old.digest != new.digest),
        ("container labels", old.labels != new.labels),
        ("entrypoint", old.command != new.command),
        ("args", old.args != new.args),
        ("hostname", old.hostname != new.hostname),
        ("environment variables", has_other_entries),
        ("order of environment variables", old.env != new.env && !has_other_entries),
        ("user", old.user != new.user),
        ("working directory", old.directory != new.directory),
        ("mounts", old.mounts != new.mounts),
        ("stop signal", old.stop_signal != new.stop_signal),
        ("stop grace period", old.stop_grace_period != new.stop_grace_period),
        ("health check", old.health != new.health),
        ("hosts", old.hosts != new.hosts),
        ("DNS settings", old.dns != new.dns),
        ("secrets", old.secrets != new.secrets),
        ("configs", old.configs != new.configs),
    ];
    let mut names: Vec<String> =
        parts.into_iter().filter(|(_, differs)| *differs).map(|(name, _)| name.to_owned()).collect();
    let all = old.other.iter().chain(new.other.iter());
    for (name, _) in all.filter(|(name, _)| old.other.get(*name) != new.other.get(*name)) {
        if !names.contains(name) {
            names.push(name.clone());
        }
    }
    names
}

fn placement(placement: Option<&Placement>) -> Placement {
    placement.cloned().unwrap_or_default()
}

/// A restart policy with all values. Swarm compares them as written, so the same policy can still be a change.
fn explicit(policy: Option<RestartPolicy>) -> RestartPolicy {
    let policy =
        policy.unwrap_or(RestartPolicy { condition: RestartCondition::Any, ..RestartPolicy::default() });
    RestartPolicy {
        delay: Some(policy.delay.unwrap_or(DEFAULT_RESTART_DELAY)),
        window: policy.window.filter(|window| !window.is_zero()),
        ..policy
    }
}

fn written_out(name: &str, is_same: bool) -> String {
    if is_same { format!("{name} with the same values written out") } else { name.to_owned() }
}
