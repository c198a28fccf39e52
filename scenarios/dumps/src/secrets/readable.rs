//! What may be printed of a value. Nothing is, unless a rule allows it.
use super::{DIGEST_START, HIDDEN, Secret, is_readable_label};

impl Secret {
    /// The value of the setting at a path below a service, if it cannot be secret. That includes the routes of proxies.
    #[must_use]
    pub fn setting(&self, path: &str) -> Option<&str> {
        let label = path.strip_prefix("deploy.").unwrap_or(path).strip_prefix("labels.");
        (is_printable(path) || label.is_some_and(|label| is_readable_label(label, &self.0)))
            .then_some(&self.0)
    }

    /// A path or an address, up to where options may begin. Nothing of one that may begin with a login.
    #[must_use]
    pub fn address(&self) -> String {
        match self.0.split_once(ends_place) {
            None => self.0.clone(),
            Some(_) if self.0.contains('@') => HIDDEN.to_owned(),
            Some((start, _)) => format!("{start}{HIDDEN}"),
        }
    }

    /// The error of a real task, as far as it is known not to quote anything.
    #[must_use]
    pub fn task_error(&self) -> String {
        crate::errors::readable_error(&self.0)
    }

    /// An error of docker without this value, wherever it stands there as a whole, and without its quotes.
    #[must_use]
    pub fn omitted_from(&self, error: &str) -> String {
        let mut shown = String::new();
        let mut end = 0;
        for (start, value) in error.match_indices(&self.0).filter(|(_, value)| !value.is_empty()) {
            let before = &error[..start];
            let after = &error[start + value.len()..];
            if !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric) {
                let quote = usize::from(start > end && before.ends_with('"') && after.starts_with('"'));
                shown.extend([error.get(end..start - quote).unwrap_or_default(), HIDDEN]);
                end = start + value.len() + quote;
            }
        }
        shown + &error[end..]
    }
}

/// Splits the name of a variable, label or option that has a value in it, because it was written as `NAME:value` or
/// `NAME value` in a list. A name that a dump has concealed as a whole has an empty first part.
pub(super) fn split_name(name: &str) -> Option<(&str, &str)> {
    if name.starts_with(DIGEST_START) {
        return Some(("", name));
    }
    let separates = |c: char| c == ':' || c.is_whitespace();
    let rest = name.trim_start().trim_start_matches(|c| !separates(c));
    // A slash shows that a mount may be meant.
    let value = rest.trim_start_matches(|c| separates(c) || c == '/');
    (!value.is_empty()).then(|| name.split_at(name.len() - value.len()))
}

/// The name of a variable, label or option, without a value that it may have in it.
#[must_use]
pub fn readable_name(name: &str) -> String {
    split_name(name).map_or_else(|| name.to_owned(), |(start, _)| format!("{start}{HIDDEN}"))
}

/// True for settings whose values cannot be secret.
fn is_printable(path: &str) -> bool {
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

/// True if the values below these keys, from the top of a file, cannot be secret.
#[must_use]
pub fn may_be_shown(keys: &[&str]) -> bool {
    match keys {
        ["version"] | ["services", _, "volumes"] | ["networks" | "volumes", _, "external" | "driver"] => true,
        ["services", _, below @ ..] => (1..=below.len()).any(|count| is_printable(&below[..count].join("."))),
        _ => false,
    }
}

/// True for a path or an address without a login or options. It may have a template.
pub(super) fn is_place(value: &str) -> bool {
    !value.contains(ends_place)
}

fn ends_place(c: char) -> bool {
    !c.is_alphanumeric() && !"/:._-{} ".contains(c)
}
