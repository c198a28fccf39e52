//! The routes of a proxy, as a person reads them.
use std::net::Ipv4Addr;

use super::routing::{Route, Routing};
use super::rule::Rule;
use super::{Action, Destination, Upstream};
use crate::model::{ProxyProblem, ServiceId, TaskId};

/// A route that a proxy has, or that labels ask for in vain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedRoute {
    /// The requests that it applies to: `shop.example.com /api*`. `*` stands for all, `?` for what is not simulated.
    pub rule: String,
    /// The service for which it is meant.
    pub service: Option<ServiceId>,
    /// Where it leads. Empty if the proxy answers itself.
    pub upstreams: Vec<ListedUpstream>,
    /// Why it does not work.
    pub problem: Option<ProxyProblem>,
}

/// An address behind a proxy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedUpstream {
    /// The task that had the address at the last poll. `None` for a virtual IP and a name.
    pub task: Option<TaskId>,
    /// The address. `None` for a name, and on a network that the proxy cannot use.
    pub address: Option<Ipv4Addr>,
    /// The port.
    pub port: u16,
}

impl Routing {
    /// Its routes, and those that are missing for a service.
    pub(super) fn listing(&self) -> Vec<ListedRoute> {
        let refusal = |problem| Route::new(Rule::Always(true), 0, Action::Refuse(problem, None));
        let missing = self.missing.iter().map(route).filter(|missing| missing.service.is_some());
        let unusable = self.unusable.map(|problem| route(&refusal(problem)));
        self.routes.iter().map(route).chain(missing).chain(unusable).collect()
    }
}

fn route(route: &Route) -> ListedRoute {
    let (owner, upstreams, problem) = match &route.action {
        Action::Answer => (None, &[][..], None),
        Action::Forward(forward) => {
            let first = &forward.upstreams[0];
            let problem = if let Destination::Elsewhere { problem, .. } = first.destination {
                Some(problem)
            } else {
                None
            };
            (first.owner.as_ref(), &*forward.upstreams, problem)
        }
        Action::Refuse(problem, owner) => (owner.as_ref(), &[][..], Some(*problem)),
    };
    let upstreams = upstreams.iter().map(upstream).collect();
    ListedRoute { rule: text(&route.rule), service: owner.map(|owner| owner.id), upstreams, problem }
}

fn upstream(upstream: &Upstream) -> ListedUpstream {
    let (task, address) = match upstream.destination {
        Destination::Task { task, address, .. } => (Some(task), Some(address)),
        Destination::VirtualIp { address, .. } => (None, Some(address)),
        Destination::Name(_) => (None, None),
        Destination::Elsewhere { task, .. } => (task.map(|(task, _)| task), None),
    };
    ListedUpstream { task, address, port: upstream.port }
}

fn text(rule: &Rule) -> String {
    match rule {
        Rule::Always(true) => "*".to_owned(),
        Rule::Always(false) => "!*".to_owned(),
        Rule::Host(part) | Rule::Path(part) => part.clone(),
        Rule::PathPrefix(prefix) => format!("{prefix}*"),
        Rule::Unknown => "?".to_owned(),
        Rule::Not(rule) => format!("!({})", text(rule)),
        Rule::All(rules) => {
            let part = |rule: &Rule| {
                let is_choice = matches!(rule, Rule::Any(choices) if choices.len() > 1) && rules.len() > 1;
                if is_choice { format!("({})", text(rule)) } else { text(rule) }
            };
            let parts: Vec<String> =
                rules.iter().filter(|rule| **rule != Rule::Always(true)).map(part).collect();
            if parts.is_empty() { "*".to_owned() } else { parts.join(" ") }
        }
        Rule::Any(rules) => rules.iter().map(text).collect::<Vec<_>>().join(" | "),
    }
}
