//! Which values cannot be secret, where dumps, the table of a plan, its diffs and its errors decide alike.
//!
//! Dumps, tables and diffs show a value only if a rule allows it. The line of an error may have any key, also a misspelt
//! one, so it is shown unless [`is_secret_key`] forbids it.
pub(crate) mod proxies;

/// Stands for a value, or a part of one, that may be secret.
pub(crate) const HIDDEN: &str = "(hidden)";
/// The keys of stack files whose values may be secret. Extensions hold the anchors that they refer to.
const SECRET_KEYS: [&str; 11] = [
    "environment",
    "labels",
    "command",
    "entrypoint",
    "healthcheck",
    "options",
    "driver_opts",
    "sysctls",
    "credential_spec",
    "args",
    "x-",
];

/// True if a word of a stack file begins with a key whose values may be secret.
pub(crate) fn is_secret_key(word: &str) -> bool {
    SECRET_KEYS.iter().any(|key| word.starts_with(key))
}

/// True for settings whose values cannot be secret.
pub(crate) fn is_printable(path: &str) -> bool {
    const EXACT: [&str; 14] = [
        "image",
        "ports",
        "networks",
        "configs",
        "secrets",
        "stop_grace_period",
        "deploy.replicas",
        "deploy.mode",
        "deploy.endpoint_mode",
        "healthcheck.interval",
        "healthcheck.timeout",
        "healthcheck.retries",
        "healthcheck.start_period",
        "healthcheck.start_interval",
    ];
    const STARTS: [&str; 6] = [
        "volumes.",
        "deploy.resources.",
        "deploy.placement.",
        "deploy.update_config.",
        "deploy.rollback_config.",
        "deploy.restart_policy.",
    ];
    EXACT.contains(&path) || STARTS.iter().any(|start| path.starts_with(start))
}

/// True for a label of a proxy if none of its values can be secret.
pub(crate) fn is_route(path: &str, values: [Option<&String>; 2]) -> bool {
    let label = path.strip_prefix("deploy.").unwrap_or(path).strip_prefix("labels.");
    label.is_some_and(|label| {
        values.into_iter().flatten().all(|value| proxies::is_readable_label(label, value))
    })
}

/// True if the values below these keys, from the top of a file, cannot be secret.
pub(crate) fn may_be_shown(keys: &[&str]) -> bool {
    match keys {
        ["version"] | ["services", _, "volumes"] | ["networks" | "volumes", _, "external" | "driver"] => true,
        ["services", _, below @ ..] => (1..=below.len()).any(|count| is_printable(&below[..count].join("."))),
        _ => false,
    }
}

/// True for a path or an address without a login or options. It may have a template.
pub(crate) fn is_place(value: &str) -> bool {
    readable_place(value) == value
}

/// The beginning of a path or an address, up to where a login or options may begin.
pub(crate) fn readable_place(value: &str) -> &str {
    &value[..value.find(|c: char| !c.is_alphanumeric() && !"/:._-{} ".contains(c)).unwrap_or(value.len())]
}
