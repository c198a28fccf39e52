//! The hosts that services name in their environment and their commands, whether or not a service has that name.
use std::sync::Arc;

use scenarios::sites::calls::{self, Call};
use sim_core::kernel::SortedMap;
use sim_core::model::command::ServiceCreate;

use super::{Layout, full_name};
use crate::findings::{Finding, Level};

/// The text in place of the name of a variable if the host is in the command.
const COMMAND: &str = "command";

/// A host in the settings of a service.
pub(crate) struct Mention<'a> {
    pub(crate) caller: &'a ServiceCreate,
    /// The name of the variable or flag, or `command`.
    pub(crate) setting: String,
    /// In lower case, without `tasks.`. It is a part of a value that may be secret.
    pub(crate) host: String,
    pub(crate) port: Option<u16>,
    /// The service that it means, and whether the name resolves.
    pub(crate) callee: Option<(&'a ServiceCreate, bool)>,
}

impl Mention<'_> {
    /// The keys of its line below the service.
    pub(crate) fn keys(&self) -> Vec<&str> {
        match self.setting.as_str() {
            COMMAND => vec![COMMAND],
            flag if flag.starts_with("--") => vec![COMMAND, flag],
            variable => vec!["environment", variable],
        }
    }

    /// Where the host is named, for the start of a sentence: `DATABASE_URL of api`.
    pub(crate) fn place(&self, layout: &Layout<'_>) -> String {
        let setting = if self.setting == COMMAND { "The command" } else { &self.setting };
        format!("{setting} of {}", layout.name(self.caller))
    }

    /// Makes a finding about this host a warning at most, if its variable is from an env file that other services load too.
    pub(crate) fn doubt_if_shared(&self, mut finding: Finding, layout: &Layout<'_>) -> Finding {
        let caller = full_name(self.caller);
        if !layout
            .source_of(self.caller)
            .is_some_and(|source| source.is_shared_variable(caller, &self.setting))
        {
            return finding;
        }
        finding.level = finding.level.min(Level::Warning);
        let reason = format!(
            "The variable is from an env file that other services load too, so {} may not use it.",
            layout.name(self.caller)
        );
        finding.reasons.insert(0, reason);
        finding
    }

    pub(crate) fn is_local(&self) -> bool {
        ["localhost", "127.0.0.1"].contains(&self.host.as_str())
    }

    /// True if only Docker's DNS can resolve its host.
    pub(crate) fn is_for_swarm(&self) -> bool {
        let container = &self.caller.spec.task.container;
        let is_mentioned_host = |name: &str| name.eq_ignore_ascii_case(&self.host);
        let aliases = self.caller.networks.iter().flat_map(|network| &network.aliases).map(String::as_str);
        let extra_hosts = container.hosts.iter().flat_map(|line| line.split([' ', ':']));
        self.host.starts_with(|c: char| c.is_ascii_alphabetic())
            && self.host.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_'))
            && !["localhost", "true", "false", "none", "null", "auto"].contains(&self.host.as_str())
            && container.dns.search.is_empty()
            && !aliases
                .chain(extra_hosts)
                .chain([container.hostname.as_str(), full_name(self.caller)])
                .any(is_mentioned_host)
    }
}

/// A copy of `service` whose flags and remaining command are also environment variables, so that one search finds the
/// hosts in both.
fn with_command(service: &ServiceCreate) -> ServiceCreate {
    let mut service = service.clone();
    let container = &mut Arc::make_mut(&mut service.spec.task).container;
    let is_flag = |word: &&String| {
        let name = word.split_once('=').and_then(|(name, _)| name.strip_prefix("--"));
        name.is_some_and(|name| name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c)))
    };
    let (flags, rest): (Vec<&String>, Vec<&String>) =
        container.command.iter().chain(&container.args).partition(is_flag);
    let rest = format!("{COMMAND}={}", rest.into_iter().cloned().collect::<Vec<_>>().join(" "));
    let more: Vec<String> = flags.into_iter().cloned().chain([rest]).collect();
    container.env.extend(more);
    service
}

/// All hosts that the services of `layout` name, in the order of the callers. Unknown values are left out.
pub(crate) fn of<'a>(layout: &Layout<'a>) -> Vec<Mention<'a>> {
    let services: Vec<ServiceCreate> = layout.services.iter().map(|service| with_command(service)).collect();
    let calls = calls::of(&services.iter().collect::<Vec<_>>());
    let calls: SortedMap<(&str, &str), &Call> =
        calls.iter().map(|call| ((call.caller.as_str(), call.host.as_str()), call)).collect();
    let mut mentions = Vec::new();
    for (caller, service) in layout.services.iter().zip(&services) {
        for (setting, host, port) in calls::hosts(&service.spec.task.container) {
            let call = calls.get(&(full_name(caller), host));
            mentions.extend((!layout.is_unknown(host) && !layout.is_unknown(setting)).then(|| Mention {
                caller,
                setting: setting.to_owned(),
                host: host.strip_prefix("tasks.").unwrap_or(host).to_ascii_lowercase(),
                port: port.filter(|port| !layout.unknown.is_port(*port)),
                callee: call.and_then(|call| Some((layout.service(&call.service)?, call.resolves))),
            }));
        }
    }
    mentions
}
