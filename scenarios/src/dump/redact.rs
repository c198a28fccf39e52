//! Redacts what may be secret: values of environment variables, and whatever looks like credentials.
use std::collections::BTreeMap;

use stacks::api;

/// The placeholder for a redacted value.
pub(super) const REMOVED: &str = "(removed)";

/// If values that may be secret are copied from a dump.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Values {
    /// Variables, labels and arguments lose values that may be secret, and configs their content.
    #[default]
    Remove,
    /// Everything is copied.
    Keep,
}

/// Words in the names of credentials.
const SECRET_WORDS: [&str; 12] = [
    "password",
    "passwd",
    "passphrase",
    "secret",
    "token",
    "credential",
    "auth",
    "apikey",
    "api_key",
    "api-key",
    "private",
    "cert",
];
/// Prefixes of password hashes.
const HASHES: [&str; 6] = ["$apr1$", "$2a$", "$2b$", "$2y$", "$5$", "$6$"];

/// Redacts a service spec.
pub(super) fn service(spec: &mut api::ServiceSpec) {
    pairs(&mut spec.labels);
    task(&mut spec.task_template);
}

/// Redacts a task spec.
pub(super) fn task(spec: &mut api::TaskSpec) {
    let container = &mut spec.container_spec;
    pairs(&mut container.labels);
    for variable in &mut container.env {
        if let Some((name, _)) = variable.split_once('=') {
            *variable = format!("{name}={REMOVED}");
        }
    }
    words(&mut container.command);
    words(&mut container.args);
    if let Some(check) = &mut container.healthcheck {
        words(&mut check.test);
    }
    let mounts = container.mounts.iter_mut().filter_map(|mount| mount.volume_options.as_mut());
    let volumes = mounts.filter_map(|options| options.driver_config.as_mut());
    volumes.chain(&mut spec.log_driver).for_each(|driver| pairs(&mut driver.options));
}

fn pairs(pairs: &mut BTreeMap<String, String>) {
    for (name, value) in pairs {
        if is_secret_name(name) || is_secret_value(value) {
            REMOVED.clone_into(value);
        }
    }
}

/// Arguments such as `--password=x`, `--token x` and `https://user:x@host`.
fn words(words: &mut [String]) {
    let mut follows_name = false;
    for word in words {
        let value = word.split_once('=').map(|(name, _)| name.to_owned());
        if let Some(name) = value.filter(|name| is_secret_name(name)) {
            *word = format!("{name}={REMOVED}");
            follows_name = false;
        } else if follows_name && !word.starts_with('-') || is_secret_value(word) {
            REMOVED.clone_into(word);
            follows_name = false;
        } else {
            follows_name = word.starts_with('-') && is_secret_name(word);
        }
    }
}

fn is_secret_name(name: &str) -> bool {
    let name = name.to_lowercase();
    SECRET_WORDS.iter().any(|word| name.contains(word))
}

/// True for password hashes, PEM blocks, and URLs with a password.
fn is_secret_value(value: &str) -> bool {
    let has_password = value.split("://").skip(1).any(|address| {
        let end = address.find('/').unwrap_or(address.len());
        address[..end].split_once('@').is_some_and(|(user, _)| user.contains(':'))
    });
    has_password || HASHES.iter().any(|hash| value.contains(hash)) || value.contains("-----BEGIN")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn credentials_are_removed_and_the_rest_stays() {
        let mut args: Vec<String> =
            ["--name=web", "--db-password=x", "--token", "y", "-v", "https://a:b@c/d"]
                .map(str::to_owned)
                .into();
        words(&mut args);
        assert_eq!(args, ["--name=web", "--db-password=(removed)", "--token", REMOVED, "-v", REMOVED]);
        let mut labels = BTreeMap::from([
            ("traefik.users".to_owned(), "admin:$apr1$x".to_owned()),
            ("traefik.port".to_owned(), "80".to_owned()),
        ]);
        pairs(&mut labels);
        assert_eq!(labels["traefik.users"], REMOVED);
        assert_eq!(labels["traefik.port"], "80");
    }
}
