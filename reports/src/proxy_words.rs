//! The problems of proxies, and the requests that they lose, in words.
use serde_json::{Value, json};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{ContainerSpec, NetworkId, ProxyFailure, ProxyProblem, ServiceId, Setup, TaskId};

use crate::time;

/// What the failures at a proxy share that are reported together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ProxyPart {
    pub(crate) service: Option<ServiceId>,
    status: Option<u16>,
    problems: [Option<ProxyProblem>; 2],
    network: Option<NetworkId>,
    has_ended: bool,
}

impl ProxyPart {
    pub(crate) fn of(failure: &ProxyFailure) -> Self {
        let ProxyFailure { service, status, problem, poll_problem, network, ended, .. } = *failure;
        ProxyPart { service, status, problems: [problem, poll_problem], network, has_ended: ended.is_some() }
    }
}

/// The name of the service that a proxy is a task of.
pub(crate) fn proxy_name(proxy: TaskId, objects: &ObjectIndex) -> String {
    let service = objects.task(proxy).and_then(|task| task.service);
    service.map_or_else(|| objects.task_name(proxy), |service| objects.service_name(service))
}

/// The part of a proxy in a loss, as JSON.
pub(crate) fn json(failure: &ProxyFailure, objects: &ObjectIndex) -> Value {
    json!({
        "name": proxy_name(failure.proxy, objects),
        "status": failure.status,
        "service": failure.service.map(|service| objects.service_name(service)),
        "problem": failure.problem.map(ProxyProblem::name),
    })
}

/// Why requests failed at a proxy or behind it. `plain` says it without the proxy; `tasks` names those that the requests
/// went to, with their number. Of several failures, `failure` is the last.
pub(crate) fn failure(
    failure: &ProxyFailure,
    plain: &str,
    tasks: (&str, usize),
    objects: &ObjectIndex,
) -> String {
    let proxy = proxy_name(failure.proxy, objects);
    let service = failure.service.map(|service| objects.service_name(service));
    let (tasks, count) = tasks;
    let poll = match (failure.poll_problem, failure.next_poll.map(time::short)) {
        (Some(problem), _) => format!("; it cannot poll, because {}", obstacle(problem)),
        (None, Some(next)) if failure.hears_events => format!("; it polls at the next event, or at {next}"),
        (None, Some(next)) if count > 1 && failure.ended.is_some() => {
            format!("; each stays until a poll, the last until {next}")
        }
        (None, Some(next)) => format!("; its next poll is at {next}"),
        (None, None) => "; it never asks again".to_owned(),
    };
    let why = match (failure.problem, failure.ended.filter(|_| failure.is_direct)) {
        (Some(problem @ ProxyProblem::NoTask), _) => {
            sentence(problem, &proxy, service.as_deref(), "") + &poll
        }
        (Some(problem), _) => match failure.network {
            Some(network) => {
                let network = objects.network_name(network).unwrap_or_default();
                sentence(ProxyProblem::OtherNetwork, &proxy, service.as_deref(), network)
                    + why_chosen(problem)
            }
            None => sentence(problem, &proxy, service.as_deref(), ""),
        },
        (None, Some(_)) if count > 1 => format!("{proxy} still lists {tasks}, which have ended{poll}"),
        (None, Some(ended)) => {
            format!("{proxy} still lists {tasks}, which ended at {}{poll}", time::short(ended))
        }
        (None, None) if failure.poll_problem.is_some() => format!("behind {proxy}, {plain}{poll}"),
        (None, None) => format!("behind {proxy}, {plain}"),
    };
    failure.status.map_or_else(String::new, |status| format!("{status}: ")) + &why
}

/// Why a proxy has chosen a network that it cannot use.
fn why_chosen(problem: ProxyProblem) -> &'static str {
    if problem == ProxyProblem::UnknownNetwork {
        ", which it took because it could not find the one that is named (is the stack's prefix missing?)"
    } else if problem == ProxyProblem::RandomNetwork {
        ", which it drew because no label names one"
    } else {
        ""
    }
}

/// Why the proxy in a container of a service exits at its start. None if it starts, or if there is no proxy.
#[must_use]
pub fn why_proxy_exits(setup: &Setup, service: &str, container: &ContainerSpec) -> Option<String> {
    let (problem, flag) = sim_core::proxy::rejection(setup.extensions(), container)?;
    Some(sentence(problem, service, None, &flag))
}

/// Why a poll fails.
pub(crate) fn obstacle(problem: ProxyProblem) -> &'static str {
    if problem == ProxyProblem::NotOnManager {
        "its node is not a manager"
    } else if problem == ProxyProblem::NoLeader {
        "its manager finds no leader"
    } else {
        "the engine does not answer"
    }
}

/// A problem of a proxy. `name` is the router, network, label or flag concerned, or empty if that is not known.
#[must_use]
pub fn sentence(problem: ProxyProblem, proxy: &str, service: Option<&str>, name: &str) -> String {
    let of = service.map_or_else(String::new, |service| format!(" of {service}"));
    let service = service.unwrap_or("the service");
    let name = crate::on_one_line(name);
    let named = |before: &str, otherwise: &str| match name.is_empty() {
        true => otherwise.to_owned(),
        false => format!("{before}\"{name}\""),
    };
    match problem {
        ProxyProblem::NotOnManager | ProxyProblem::NoLeader | ProxyProblem::NoEngine => {
            format!("{proxy} cannot list the services, because {}", obstacle(problem))
        }
        ProxyProblem::NoRoute => format!("{proxy} has no route for this host and path"),
        ProxyProblem::NoEntryPoint => format!("{proxy} has no entry point on this port"),
        ProxyProblem::NoTask => format!("{proxy} found no running task{of}"),
        ProxyProblem::AllFailed => {
            format!("{proxy} leaves out all addresses{of}, because each has just failed")
        }
        ProxyProblem::NoName if name.is_empty() => format!("{proxy} could not resolve the name{of}"),
        ProxyProblem::NoName => format!(
            "{proxy} cannot resolve \"{name}\" at its start: the real program exits and is restarted, and the simulated \
             one refuses requests until the name resolves"
        ),
        ProxyProblem::LabelsOnContainers => {
            format!("{proxy} does not see the labels on the containers{of}: they belong under deploy.labels")
        }
        ProxyProblem::NotEnabled => {
            format!("{proxy} skips {service}, which lacks the label traefik.enable=true")
        }
        ProxyProblem::Constrained => {
            format!("{proxy} skips {service}, whose labels do not meet its constraints")
        }
        ProxyProblem::PortMissing => format!(
            "{proxy} skips {service}: port is missing (the label traefik.http.services.{}.loadbalancer.server.port)",
            if name.is_empty() { "NAME" } else { &name }
        ),
        ProxyProblem::BothSpellings => {
            format!(
                "{proxy} skips {service}: both Docker and Swarm labels are defined (keep only traefik.swarm.*)"
            )
        }
        ProxyProblem::InvalidValue => format!("{proxy} cannot use {}{of}", named("", "a label")),
        ProxyProblem::RouterConflict => format!(
            "{proxy} drops {}{of}: it is defined multiple times with different configurations",
            named("the router ", "the router")
        ),
        ProxyProblem::DefinitionConflict => format!(
            "{proxy} drops a router{of}: {} is defined multiple times with different configurations",
            named("", "its service or middleware")
        ),
        ProxyProblem::AmbiguousService => {
            format!(
                "{proxy} drops {}{of}: it must name one of several services",
                named("the router ", "a router")
            )
        }
        ProxyProblem::MissingReference => format!(
            "{proxy} drops a router{of}: {} does not exist",
            named("", "its service, middleware or entry point")
        ),
        ProxyProblem::SharedService => format!(
            "{proxy} mixes the tasks{of} with those of another service: both use {} in traefik.http.services",
            named("the name ", "one name")
        ),
        ProxyProblem::UnknownNetwork => format!(
            "{proxy} could not find {} for {service}, and takes any: is the stack's prefix missing?",
            named("a network named ", "the network")
        ),
        ProxyProblem::RandomNetwork => format!(
            "{proxy} draws a network{of} at each poll, and cannot use {}: set the label traefik.swarm.network \
             (traefik.docker.network in Traefik 2)",
            named("", "all")
        ),
        ProxyProblem::OtherNetwork => {
            format!(
                "{proxy} has no usable address{of}: it cannot use {}",
                named("the network ", "that network")
            )
        }
        ProxyProblem::NoSwarmProvider => format!(
            "{proxy} only reads the labels of containers, which is not simulated, so requests may not fail in reality; \
             those under deploy.labels need --providers.swarm (swarmMode in Traefik 2)"
        ),
        ProxyProblem::ContainersNotSimulated => format!(
            "{proxy} may read the labels on the containers{of}, which is not simulated, so requests may not fail in \
             reality; the provider for Swarm only reads deploy.labels"
        ),
        ProxyProblem::FlagRemoved => format!(
            "{proxy} exits at its start: {} has been removed in Traefik 3{}",
            named("", "a flag"),
            if name.starts_with("--providers.docker.swarm") { " (use --providers.swarm)" } else { "" }
        ),
        ProxyProblem::FlagTooNew => format!(
            "{proxy} exits at its start: Traefik 2 does not know {} (use --providers.docker.swarmMode)",
            named("", "a flag")
        ),
        ProxyProblem::UnknownLabel => {
            format!(
                "{proxy} skips {service}: field not found in {}",
                named("the label ", "one of its labels")
            )
        }
        ProxyProblem::MissingProvider => format!(
            "{proxy} drops a router{of}: {} does not exist, because the provider after the @ does not run (labels \
             are @swarm in Traefik 3, and @docker in Traefik 2)",
            named("", "its service or middleware")
        ),
        ProxyProblem::NoSocket => format!(
            "{proxy} has no mount for {name} and no other endpoint, so the real one gets no routes and answers 404; \
             this run assumes the socket"
        ),
        ProxyProblem::ConfigurationFolder => format!(
            "a file in {name} of {proxy} would replace its flags, and is not read: any entry point and provider is \
             assumed to exist"
        ),
        ProxyProblem::ConfigurationFile if name.is_empty() => {
            format!("no flag of {proxy} names a provider: the one for Swarm is assumed, with its defaults")
        }
        ProxyProblem::ConfigurationFile => {
            format!(
                "the file {name} of {proxy} replaces its flags, and is not read: the provider for Swarm is assumed, \
                 with any entry point and a network that works"
            )
        }
        ProxyProblem::Ignored => {
            format!("{}{of} is not simulated: {proxy} forwards as without it", named("", "a setting"))
        }
        ProxyProblem::NotSimulated if name.is_empty() => {
            format!("where {proxy} sends them is not simulated, so they may not fail in reality")
        }
        ProxyProblem::NotSimulated => {
            format!("\"{name}\"{of} is not simulated: requests to {proxy} that depend on it count as failed")
        }
        other => format!("{proxy}: {}", other.name().replace('-', " ")),
    }
}
