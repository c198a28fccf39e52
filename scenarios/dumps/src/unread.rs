//! The parts of a cluster that its engine did not answer for.
use std::collections::BTreeMap;
use std::fmt;

use docker_api as api;
use serde_json::Value;
use sim_core::kernel::SortedSet;

use crate::Dump;

/// The key under which the output of `docker info` in a dump lists these parts.
const KEY: &str = "Unread";

/// What one request asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "`name` describes each")]
pub enum Part {
    Engine,
    Info,
    Services,
    Defaults,
    Tasks,
    Nodes,
    Networks,
    Peers,
    Configs,
    Secrets,
}

const NAMES: [(Part, &str); 10] = [
    (Part::Engine, "engine"),
    (Part::Info, "output of `docker info`"),
    (Part::Services, "services"),
    (Part::Defaults, "defaults of services"),
    (Part::Tasks, "tasks"),
    (Part::Nodes, "nodes"),
    (Part::Networks, "networks"),
    (Part::Peers, "peers of the ingress network"),
    (Part::Configs, "configs"),
    (Part::Secrets, "secrets"),
];

impl Part {
    /// Its name in sentences and in dumps.
    #[must_use]
    pub fn name(self) -> &'static str {
        NAMES.iter().find(|(part, _)| *part == self).map_or("", |(_, name)| name)
    }

    /// True if a copy of the cluster would be wrong without it.
    #[must_use]
    pub fn is_essential(self) -> bool {
        self < Part::Peers
    }
}

/// Why a part was not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unread {
    /// The engine did not answer in time.
    Timeout,
    /// It answered with this status of HTTP.
    Status(u16),
    /// The connection ended.
    Closed,
    /// The answer is not what an engine sends.
    Invalid,
    /// The answer exceeds the limit of a dump.
    TooLarge,
    /// A docker command has reported an error.
    Failed,
}

const REASONS: [(Unread, &str); 5] = [
    (Unread::Timeout, "no answer in time"),
    (Unread::Closed, "the connection was closed"),
    (Unread::Invalid, "not the answer of an engine"),
    (Unread::TooLarge, "too large for a dump"),
    (Unread::Failed, "docker reported an error"),
];

impl fmt::Display for Unread {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Unread::Status(status) => write!(f, "HTTP status {status}"),
            Unread::Timeout | Unread::Closed | Unread::Invalid | Unread::TooLarge | Unread::Failed => {
                f.write_str(REASONS.iter().find(|(reason, _)| reason == self).map_or("", |(_, text)| text))
            }
        }
    }
}

/// Adds the parts that were not read to the output of `docker info`, which must be an object.
pub fn note_unread(info: &mut Value, unread: &BTreeMap<Part, Unread>) {
    for (part, reason) in unread {
        info[KEY][part.name()] =
            if let Unread::Status(status) = reason { (*status).into() } else { reason.to_string().into() };
    }
}

/// The parts that [`note_unread`] has added. A part with an unknown reason is still missing.
pub(crate) fn unread_in(info: &Value) -> BTreeMap<Part, Unread> {
    let reason = |value: &Value| {
        let status = value.as_u64().and_then(|status| status.try_into().ok()).map(Unread::Status);
        status
            .or(REASONS.iter().find(|(_, text)| value == text).map(|(reason, _)| *reason))
            .unwrap_or(Unread::Invalid)
    };
    NAMES.iter().filter_map(|(part, name)| Some((*part, reason(info[KEY].get(name)?)))).collect()
}

/// If secrets or configs were not read, assumes that those exist which services refer to.
pub(crate) fn assume_files(dump: &mut Dump, unread: &BTreeMap<Part, Unread>) {
    let containers = || dump.services.iter().map(|service| &service.spec.task_template.container_spec);
    let secrets: SortedSet<String> =
        containers().flat_map(|spec| &spec.secrets).map(|file| file.secret_name.clone()).collect();
    let configs: SortedSet<String> =
        containers().flat_map(|spec| &spec.configs).map(|file| file.config_name.clone()).collect();
    if unread.contains_key(&Part::Secrets) {
        dump.secrets =
            secrets.into_iter().map(|name| api::SecretSpec { name, ..api::SecretSpec::default() }).collect();
    }
    if unread.contains_key(&Part::Configs) {
        dump.configs =
            configs.into_iter().map(|name| api::ConfigSpec { name, ..api::ConfigSpec::default() }).collect();
    }
    for (part, reason) in unread.iter().filter(|(part, _)| matches!(part, Part::Secrets | Part::Configs)) {
        dump.remarks.push(format!(
            "the {} could not be read ({reason}), so only those in use are known",
            part.name()
        ));
    }
}
