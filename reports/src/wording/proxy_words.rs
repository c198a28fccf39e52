//! The problems of proxies, and the requests that they lose, in words.
use sim_core::metrics::ObjectIndex;
use sim_core::model::{ContainerSpec, ProxyFailure, ProxyProblem, Setup, TaskId};

use crate::say;
use crate::wording::locale::Locale;

/// The name of the service that a proxy is a task of.
pub(crate) fn proxy_name(proxy: TaskId, objects: &ObjectIndex) -> String {
    let service = objects.task(proxy).and_then(|task| task.service);
    service.map_or_else(|| objects.task_name(proxy), |service| objects.service_name(service))
}

/// Where lost requests went.
#[derive(Clone, Copy)]
pub(crate) enum LostAt<'a> {
    /// The names of tasks, and their number.
    Tasks(&'a str, usize),
    /// The name of a replica whose tasks end again and again.
    Loop(&'a str),
}

/// Why requests failed at a proxy or behind it. `plain` says it without the proxy. Of several failures, `failure` is the
/// last.
pub(crate) fn failure(
    failure: &ProxyFailure,
    plain: &str,
    lost_at: LostAt<'_>,
    objects: &ObjectIndex,
    locale: Locale,
) -> String {
    let proxy = proxy_name(failure.proxy, objects);
    let service = failure.service.map(|service| objects.service_name(service));
    let (tasks, count, repeats) = match lost_at {
        LostAt::Tasks(tasks, count) => (tasks, count, false),
        LostAt::Loop(replica) => (replica, 1, true),
    };
    let poll = match (failure.poll_problem, failure.next_poll.map(|next| locale.time(next))) {
        (Some(problem), _) => say!(locale, "proxy-cannot-poll", obstacle = obstacle(problem, locale)),
        (None, Some(_)) if repeats => say!(locale, "proxy-until-poll"),
        (None, Some(next)) if failure.hears_events => say!(locale, "proxy-polls-at-event", next),
        (None, Some(next)) if count > 1 && failure.ended.is_some() => {
            say!(locale, "proxy-each-stays", next)
        }
        (None, Some(next)) => say!(locale, "proxy-next-poll", next),
        (None, None) => say!(locale, "proxy-never-polls"),
    };
    let why = match (failure.problem, failure.ended.filter(|_| failure.is_direct)) {
        (Some(problem @ ProxyProblem::NoTask), _) => {
            sentence(problem, &proxy, service.as_deref(), "", locale) + "; " + &poll
        }
        (Some(problem), _) => match failure.network {
            Some(network) => {
                let network = objects.network_name(network).unwrap_or_default();
                unusable_network(problem, &proxy, service.as_deref(), network, locale)
            }
            None => sentence(problem, &proxy, service.as_deref(), "", locale),
        },
        (None, Some(_)) if repeats => say!(locale, "proxy-lists-task-of-loop", proxy, tasks, poll),
        (None, Some(_)) if count > 1 => say!(locale, "proxy-lists-ended-tasks", proxy, tasks, poll),
        (None, Some(ended)) => {
            say!(locale, "proxy-lists-ended-task", proxy, tasks, at = locale.time(ended), poll)
        }
        (None, None) if failure.poll_problem.is_some() => {
            say!(locale, "proxy-behind-without-poll", proxy, plain, poll)
        }
        (None, None) => say!(locale, "proxy-behind", proxy, plain),
    };
    failure.status.map_or_else(String::new, |status| format!("{status}: ")) + &why
}

/// That a proxy cannot use a network, and the `problem` for which it has chosen it.
pub(crate) fn unusable_network(
    problem: ProxyProblem,
    proxy: &str,
    service: Option<&str>,
    network: &str,
    locale: Locale,
) -> String {
    let sentence = sentence(ProxyProblem::OtherNetwork, proxy, service, network, locale);
    if problem == ProxyProblem::UnknownNetwork {
        say!(locale, "proxy-took-any-network", sentence)
    } else if problem == ProxyProblem::RandomNetwork {
        say!(locale, "proxy-drew-network", sentence)
    } else {
        sentence
    }
}

/// Why the proxy in a container of a service exits at its start. None if it starts, or if there is no proxy.
#[must_use]
pub fn why_proxy_exits(setup: &Setup, service: &str, container: &ContainerSpec) -> Option<String> {
    let (problem, flag) = sim_core::proxy::rejection(setup, container)?;
    Some(sentence(problem, service, None, &flag, Locale::ENGLISH))
}

/// Why a poll fails.
pub(crate) fn obstacle(problem: ProxyProblem, locale: Locale) -> String {
    if problem == ProxyProblem::NotOnManager {
        say!(locale, "proxy-not-on-manager")
    } else if problem == ProxyProblem::NoLeader {
        say!(locale, "proxy-no-leader")
    } else {
        say!(locale, "proxy-no-engine")
    }
}

/// A problem of a proxy. `name` is the router, network, label or flag concerned, or empty if that is not known.
#[must_use]
pub fn proxy_sentence(problem: ProxyProblem, proxy: &str, service: Option<&str>, name: &str) -> String {
    sentence(problem, proxy, service, name, Locale::ENGLISH)
}

/// Like [`proxy_sentence`], in a language.
pub(crate) fn sentence(
    problem: ProxyProblem,
    proxy: &str,
    service: Option<&str>,
    name: &str,
    locale: Locale,
) -> String {
    let name = crate::on_one_line(name);
    let name = (!name.is_empty()).then_some(&*name);
    match problem {
        ProxyProblem::NotOnManager | ProxyProblem::NoLeader | ProxyProblem::NoEngine => {
            say!(locale, "proxy-cannot-list", proxy, obstacle = obstacle(problem, locale))
        }
        ProxyProblem::NoRoute => say!(locale, "proxy-no-route", proxy),
        ProxyProblem::NoEntryPoint => say!(locale, "proxy-no-entry-point", proxy),
        ProxyProblem::NoTask => say!(locale, "proxy-no-task", proxy, service),
        ProxyProblem::AllFailed => {
            say!(locale, "proxy-all-failed", proxy, service)
        }
        ProxyProblem::NoName if name.is_none() => say!(locale, "proxy-no-name", proxy, service),
        ProxyProblem::NoName => say!(locale, "proxy-no-name-at-start", proxy, name),
        ProxyProblem::LabelsOnContainers => {
            say!(locale, "proxy-labels-on-containers", proxy, service)
        }
        ProxyProblem::NotEnabled => {
            say!(locale, "proxy-not-enabled", proxy, service)
        }
        ProxyProblem::Constrained => {
            say!(locale, "proxy-constrained", proxy, service)
        }
        ProxyProblem::PortMissing => {
            say!(locale, "proxy-port-missing", proxy, service, label = name.unwrap_or("NAME"))
        }
        ProxyProblem::BothSpellings => {
            say!(locale, "proxy-both-spellings", proxy, service)
        }
        ProxyProblem::InvalidValue => say!(locale, "proxy-invalid-value", proxy, name, service),
        ProxyProblem::RouterConflict => say!(locale, "proxy-router-conflict", proxy, name, service),
        ProxyProblem::DefinitionConflict => say!(locale, "proxy-definition-conflict", proxy, service, name),
        ProxyProblem::AmbiguousService => {
            say!(locale, "proxy-ambiguous-service", proxy, name, service)
        }
        ProxyProblem::MissingReference => say!(locale, "proxy-missing-reference", proxy, service, name),
        ProxyProblem::SharedService => say!(locale, "proxy-shared-service", proxy, service, name),
        ProxyProblem::UnknownNetwork => say!(locale, "proxy-unknown-network", proxy, name, service),
        ProxyProblem::RandomNetwork => say!(locale, "proxy-random-network", proxy, service, name),
        ProxyProblem::OtherNetwork => {
            say!(locale, "proxy-other-network", proxy, service, name)
        }
        ProxyProblem::NoSwarmProvider => say!(locale, "proxy-no-swarm-provider", proxy),
        ProxyProblem::ContainersNotSimulated => {
            say!(locale, "proxy-containers-not-simulated", proxy, service)
        }
        ProxyProblem::FlagRemoved => say!(
            locale,
            "proxy-flag-removed",
            proxy,
            name,
            swarm = name.is_some_and(|name| name.starts_with("--providers.docker.swarm"))
        ),
        ProxyProblem::UnknownFlag => say!(locale, "proxy-unknown-flag", proxy, name),
        ProxyProblem::PortTaken => say!(locale, "proxy-port-taken", proxy, name),
        ProxyProblem::FlagTooNew => say!(locale, "proxy-flag-too-new", proxy, name),
        ProxyProblem::UnknownLabel => {
            say!(locale, "proxy-unknown-label", proxy, service, name)
        }
        ProxyProblem::MissingProvider => say!(locale, "proxy-missing-provider", proxy, service, name),
        ProxyProblem::NoSocket => say!(locale, "proxy-no-socket", proxy, path = name.unwrap_or_default()),
        ProxyProblem::ConfigurationFolder => {
            say!(locale, "proxy-configuration-folder", path = name.unwrap_or_default(), proxy)
        }
        ProxyProblem::ConfigurationFile if name.is_none() => {
            say!(locale, "proxy-no-provider", proxy)
        }
        ProxyProblem::ConfigurationFile => {
            say!(locale, "proxy-configuration-file", name, proxy)
        }
        ProxyProblem::Ignored => {
            say!(locale, "proxy-ignored", name, service, proxy)
        }
        ProxyProblem::NotSimulated if name.is_none() => {
            say!(locale, "proxy-target-not-simulated", proxy)
        }
        ProxyProblem::NotSimulated => {
            say!(locale, "proxy-not-simulated", name, service, proxy)
        }
        other => format!("{proxy}: {}", other.name().replace('-', " ")),
    }
}
