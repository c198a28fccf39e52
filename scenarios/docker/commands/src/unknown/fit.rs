//! Gives each placeholder the form that docker requires in its place.
//!
//! A placeholder, or "word", is a run of letters that stands for an unknown value. [`Unknown::fitted`] puts fixed text around one.
use std::cell::RefCell;

use sim_core::proxy::traefik::keys;
use stacks::{Place, Placeholders};

use super::{Missing, Unknown, UnknownSetting, hash};

/// Settings of services that cannot hold a word: the path, the value that stands in, and the place in the spec.
const SETTINGS: &[(&str, &str, &str)] = &[
    ("deploy.replicas", "1", "/Mode"),
    ("deploy.mode", "replicated", "/Mode"),
    ("deploy.endpoint_mode", "vip", "/EndpointSpec/Mode"),
    ("deploy.placement.max_replicas_per_node", "0", "/TaskTemplate/Placement/MaxReplicas"),
    ("deploy.update_config.parallelism", "1", "/UpdateConfig/Parallelism"),
    ("deploy.update_config.delay", "0s", "/UpdateConfig/Delay"),
    ("deploy.update_config.monitor", "5s", "/UpdateConfig/Monitor"),
    ("deploy.update_config.failure_action", "pause", "/UpdateConfig/FailureAction"),
    ("deploy.update_config.max_failure_ratio", "0", "/UpdateConfig/MaxFailureRatio"),
    ("deploy.update_config.order", "stop-first", "/UpdateConfig/Order"),
    ("deploy.rollback_config.parallelism", "1", "/RollbackConfig/Parallelism"),
    ("deploy.rollback_config.delay", "0s", "/RollbackConfig/Delay"),
    ("deploy.rollback_config.monitor", "5s", "/RollbackConfig/Monitor"),
    ("deploy.rollback_config.failure_action", "pause", "/RollbackConfig/FailureAction"),
    ("deploy.rollback_config.max_failure_ratio", "0", "/RollbackConfig/MaxFailureRatio"),
    ("deploy.rollback_config.order", "stop-first", "/RollbackConfig/Order"),
    ("deploy.restart_policy.condition", "any", "/TaskTemplate/RestartPolicy/Condition"),
    ("deploy.restart_policy.delay", "5s", "/TaskTemplate/RestartPolicy/Delay"),
    ("deploy.restart_policy.max_attempts", "0", "/TaskTemplate/RestartPolicy/MaxAttempts"),
    ("deploy.restart_policy.window", "0s", "/TaskTemplate/RestartPolicy/Window"),
    ("restart", "always", "/TaskTemplate/RestartPolicy"),
    ("logging.driver", "json-file", "/TaskTemplate/LogDriver/Name"),
    ("healthcheck.disable", "false", "/TaskTemplate/ContainerSpec/Healthcheck/Test"),
    ("healthcheck.interval", "30s", "/TaskTemplate/ContainerSpec/Healthcheck/Interval"),
    ("healthcheck.timeout", "30s", "/TaskTemplate/ContainerSpec/Healthcheck/Timeout"),
    ("healthcheck.retries", "3", "/TaskTemplate/ContainerSpec/Healthcheck/Retries"),
    // Long enough that no program fails because of it.
    ("healthcheck.start_period", "5m", "/TaskTemplate/ContainerSpec/Healthcheck/StartPeriod"),
    ("healthcheck.start_interval", "5s", "/TaskTemplate/ContainerSpec/Healthcheck/StartInterval"),
    ("stop_grace_period", "10s", "/TaskTemplate/ContainerSpec/StopGracePeriod"),
    ("stop_signal", "SIGTERM", "/TaskTemplate/ContainerSpec/StopSignal"),
    ("isolation", "default", "/TaskTemplate/ContainerSpec/Isolation"),
    ("read_only", "false", "/TaskTemplate/ContainerSpec/ReadOnly"),
    ("stdin_open", "false", "/TaskTemplate/ContainerSpec/OpenStdin"),
    ("tty", "false", "/TaskTemplate/ContainerSpec/TTY"),
    ("ports.[].mode", "ingress", ""),
    ("ports.[].protocol", "tcp", ""),
    ("volumes.[].type", "bind", ""),
    ("volumes.[].read_only", "false", ""),
    ("volumes.[].volume.nocopy", "false", ""),
    ("volumes.[].bind.propagation", "rprivate", ""),
    ("configs.[].mode", "292", ""),
    ("secrets.[].mode", "292", ""),
    ("privileged", "false", ""),
    ("oom_score_adj", "0", ""),
    ("shm_size", "64m", ""),
];

/// The placeholders of one reading of the files.
pub(super) struct Fitter<'a> {
    pub(super) unknown: &'a RefCell<Unknown>,
    pub(super) settings: RefCell<Vec<UnknownSetting>>,
}

impl Placeholders for Fitter<'_> {
    fn variable(&self, name: &str, text: &str) -> String {
        // In `pa$word` or the hash `$apr1$salt$...`, the name is a part of a secret.
        let bare = format!("${name}");
        let begins_word = |(at, _): (usize, &str)| !text[..at].ends_with(char::is_alphanumeric);
        let is_usual = !name.contains(char::is_lowercase) && text.match_indices(&bare).any(begins_word);
        let is_plain = text.contains(&format!("${{{name}")) || is_usual || text == bare && name.contains('_');
        let missing = if is_plain { Missing::Variable } else { Missing::Unnamed };
        self.unknown.borrow_mut().word(missing(name.to_owned()))
    }

    fn fit(&self, place: &Place<'_>, text: &str) -> Option<String> {
        if !self.unknown.borrow().has_word(text) {
            return None;
        }
        let keys: Vec<&str> = place.keys.iter().map(String::as_str).collect();
        let fitted = match keys.as_slice() {
            ["services", service, keys @ ..] => self.in_service(service, keys, place, text),
            ["networks", _, "driver"] => Some("overlay".to_owned()),
            ["networks", _, "ipam", "driver"] => Some("default".to_owned()),
            ["networks", .., "subnet"] => Some(format!("172.31.{}.0/24", hash(text) % 256)),
            ["networks", _, "attachable"] | ["networks" | "secrets" | "configs", _, "external"] => {
                Some("true".to_owned())
            }
            ["networks", _, "internal"] | ["volumes", _, "external"] => Some("false".to_owned()),
            _ => None,
        };
        Some(fitted.unwrap_or_else(|| text.to_owned()))
    }
}

impl Fitter<'_> {
    /// A valid value for the setting at `keys` below a service. None if `text` can stay as it is. A setting whose
    /// placeholder gives way to a fixed value is recorded in `settings`.
    fn in_service(&self, service: &str, keys: &[&str], place: &Place<'_>, text: &str) -> Option<String> {
        let path = keys.join(".");
        let note = |path: &str, pointer: &str, text: &str, is_distinct| {
            self.settings.borrow_mut().push(UnknownSetting {
                service: service.to_owned(),
                path: path.to_owned(),
                pointer: (!pointer.is_empty()).then(|| pointer.to_owned()),
                text: text.to_owned(),
                is_distinct,
            });
        };
        if let Some((_, value, pointer)) = SETTINGS.iter().find(|(setting_path, ..)| *setting_path == path) {
            note(&path, pointer, text, false);
            return Some((*value).to_owned());
        }
        let unknown = &mut *self.unknown.borrow_mut();
        match keys {
            ["image"] => Some(image(unknown, text)),
            ["deploy", "resources", kind, amount @ ("memory" | "cpus")] => {
                let is_limit = *kind == "limits";
                let is_memory = *amount == "memory";
                let kind = if is_limit { "Limits" } else { "Reservations" };
                let amount = if is_memory { "MemoryBytes" } else { "NanoCPUs" };
                note(&path, &format!("/TaskTemplate/Resources/{kind}/{amount}"), text, true);
                Some(resource(is_limit, is_memory, text))
            }
            ["deploy", "placement", "constraints", _] => constraint(unknown, text),
            ["deploy", "labels", key] => {
                let (name, written) = if *key == "[]" { text.split_once('=')? } else { (*key, text) };
                let value = label(unknown, name, written)?;
                if !unknown.has_word(&value) {
                    note(&format!("deploy.labels.{name}"), &format!("/Labels/{name}"), written, false);
                }
                Some(if *key == "[]" { format!("{name}={value}") } else { value })
            }
            ["ulimits", ..] => {
                note("ulimits", "/TaskTemplate/ContainerSpec/Ulimits", text, true);
                Some("65535".to_owned())
            }
            ["ports", _] => Some(ports(unknown, text)),
            ["ports", _, "target" | "published"] => Some(unknown.port(text).to_string()),
            ["volumes", _] => Some(mount(unknown, place, text)),
            ["volumes", _, "source"] if place.kind == Some("volume") => {
                declared(unknown, place, "volumes", text)
            }
            ["volumes", _, "source" | "target"] => Some(absolute(unknown, text)),
            [section @ ("networks" | "secrets" | "configs"), _]
            | [section @ ("secrets" | "configs"), _, "source"] => declared(unknown, place, section, text),
            _ => None,
        }
    }
}

/// A limit that no program reaches, or a reservation that fits anywhere. Other texts get slightly different amounts.
fn resource(is_limit: bool, is_memory: bool, text: &str) -> String {
    let offset = hash(text) % 1_000;
    match (is_limit, is_memory) {
        (true, true) => format!("{}m", 65_536 + offset),
        (false, true) => format!("{}k", 6_144 + offset),
        (true, false) => format!("0.999{offset:03}"),
        (false, false) => format!("0.001{offset:03}"),
    }
}

/// A valid image reference for one whose registry port, tag or digest may be unknown.
fn image(unknown: &mut Unknown, text: &str) -> String {
    let has_unknown_digest = text.split_once('@').is_some_and(|(_, digest)| unknown.has_word(digest));
    if has_unknown_digest && let Some((name, _)) = text.split_once('@') {
        let has_tag = name.rsplit('/').next().is_some_and(|last| last.contains(':'));
        return format!("{name}{}", unknown.fitted(if has_tag { "-" } else { ":" }, &text[name.len()..], ""));
    }
    let (registry, rest) = text.split_once('/').unwrap_or(("", text));
    let start = match registry.split_once(':') {
        Some((_, port)) if unknown.has_word(port) => format!("{}/", unknown.fitted("", registry, "")),
        _ => text[..text.len() - rest.len()].to_owned(),
    };
    let (folders, last) = rest.split_at(rest.rfind('/').map_or(0, |at| at + 1));
    // The tag may be a part of what is unknown.
    let may_have_tag = unknown.has_word(last) && !last.contains([':', '@']);
    let last = if may_have_tag { unknown.fitted("", last, ":latest") } else { last.to_owned() };
    format!("{start}{folders}{last}")
}

/// Turns a constraint with an unknown part into one on a label, which an assumed cluster can provide. None if it can stay:
/// it asks for a label or a host name already, or has `!=`.
fn constraint(unknown: &mut Unknown, text: &str) -> Option<String> {
    let key = text.split_once("==").map(|(key, _)| key.trim());
    let is_provided = key.is_some_and(|key| key == "node.hostname" || key.starts_with("node.labels."));
    (!is_provided && !text.contains("!=")).then(|| unknown.fitted("node.labels.", text, "==true"))
}

/// A valid value for a label of Traefik that cannot hold a placeholder. None for other labels.
fn label(unknown: &mut Unknown, name: &str, value: &str) -> Option<String> {
    let path = keys::path(name)?;
    match path.rsplit('.').next()? {
        _ if !unknown.has_word(value) => None,
        "rule" if !value.contains('(') && path.starts_with("http.") => {
            Some(unknown.fitted("Host(`", value, "`)"))
        }
        "port" => Some(unknown.port(value).to_string()),
        "enable" | "tls" => Some("true".to_owned()),
        "lbswarm" => Some("false".to_owned()),
        "priority" => Some("1".to_owned()),
        _ => None,
    }
}

/// A valid `[ADDRESS:][PUBLISHED:]TARGET[/PROTOCOL]`, with reserved numbers for unknown ports and without an unknown
/// address.
fn ports(unknown: &mut Unknown, text: &str) -> String {
    let (rest, protocol) = text
        .rsplit_once('/')
        .filter(|(_, protocol)| !unknown.has_word(protocol))
        .unwrap_or((text.split('/').next().unwrap_or_default(), "tcp"));
    let mut parts: Vec<&str> = rest.rsplitn(3, ':').collect();
    if parts.get(2).is_some_and(|address| unknown.has_word(address)) {
        parts.pop();
    }
    let has_unknown_port = parts.iter().any(|part| unknown.has_word(part));
    let port = |(index, part): (usize, &&str)| match part.split_once('-') {
        _ if unknown.has_word(part) => unknown.port(part).to_string(),
        // Ranges must have the same length.
        Some((first, _)) if has_unknown_port && index < 2 => first.to_owned(),
        _ => (*part).to_owned(),
    };
    let parts: Vec<String> = parts.iter().enumerate().rev().map(port).collect();
    format!("{}/{protocol}", parts.join(":"))
}

/// A valid `[SOURCE:]TARGET[:OPTIONS]`. An unknown source becomes a declared volume or an absolute path.
fn mount(unknown: &mut Unknown, place: &Place<'_>, text: &str) -> String {
    let Some((source, rest)) = text.split_once(':') else { return absolute(unknown, text) };
    // `${DATA}` is usually a path, unless a volume has the very same name. `${PREFIX}data` can be the volume `data`.
    let is_path = unknown.starts_with_word(source)
        && !is_known_text(unknown, Unknown::split_word(source).1)
        && place.declared("volumes").all(|name| name != source);
    let volume =
        if is_path || source.contains('/') { None } else { declared(unknown, place, "volumes", source) };
    let source = volume.unwrap_or_else(|| absolute(unknown, source));
    format!("{source}:{}", absolute(unknown, rest))
}

fn is_known_text(unknown: &Unknown, text: &str) -> bool {
    !text.is_empty() && !unknown.has_word(text)
}

/// Puts a slash before a path that begins with a placeholder.
fn absolute(unknown: &mut Unknown, path: &str) -> String {
    if !unknown.starts_with_word(path) {
        return path.to_owned();
    }
    let (word, rest) = Unknown::split_word(path);
    format!("{}{rest}", unknown.fitted("/", word, ""))
}

/// The first key of a top-level section that a reference can mean.
fn declared(unknown: &Unknown, place: &Place<'_>, section: &str, text: &str) -> Option<String> {
    let same = place.declared(section).find(|name| *name == text);
    same.or_else(|| place.declared(section).find(|name| unknown.matches(text, name))).map(str::to_owned)
}
