//! The flags and labels from which the routes of Traefik and Caddy follow. They stay readable in dumps and plans.
use super::{HIDDEN, Secret};
use crate::Dump;

/// Flags of Traefik. `*` stands for one name.
const TRAEFIK_FLAGS: [&str; 20] = [
    "api.insecure",
    "configfile",
    "core.defaultrulesyntax",
    "docker",
    "entrypoints.*.address",
    "entrypoints.*.asdefault",
    "entrypoints.*.http.middlewares",
    "entrypoints.*.http.redirections.entrypoint.to",
    "providers.docker",
    "providers.file",
    "providers.swarm",
    "providers.docker.constraints",
    "providers.swarm.constraints",
    "providers.*.exposedbydefault",
    "providers.*.network",
    "providers.*.refreshseconds",
    "providers.*.swarmmode",
    "providers.*.swarmmoderefreshseconds",
    "providers.*.watch",
    "serverstransport.forwardingtimeouts.dialtimeout",
];
const CADDY_FLAGS: [&str; 6] = [
    "caddyfile-path",
    "event-throttle-interval",
    "ingress-networks",
    "label-prefix",
    "polling-interval",
    "proxy-service-tasks",
];
/// Flags with the address of an engine, which may have a password.
const ENGINE_FLAGS: [&str; 4] =
    ["providers.docker.endpoint", "providers.swarm.endpoint", "sockets", "docker-sockets"];

/// Labels of Traefik, except rules.
const TRAEFIK_LABELS: [&str; 20] = [
    "traefik.enable",
    "traefik.port",
    "traefik.*.port",
    "traefik.docker.lbswarm",
    "traefik.docker.network",
    "traefik.swarm.lbswarm",
    "traefik.swarm.network",
    "traefik.*.routers.*.entrypoints",
    "traefik.*.routers.*.middlewares",
    "traefik.*.routers.*.priority",
    "traefik.*.routers.*.rulesyntax",
    "traefik.*.routers.*.service",
    "traefik.*.routers.*.tls",
    "traefik.*.routers.*.tls.certresolver",
    "traefik.*.routers.*.tls.passthrough",
    "traefik.*.services.*.loadbalancer.server.port",
    "traefik.*.services.*.loadbalancer.server.scheme",
    "traefik.http.middlewares.*.chain.middlewares",
    "traefik.http.middlewares.*.retry.attempts",
    "traefik.http.middlewares.*.redirectscheme.scheme",
];
/// Functions of rules whose arguments are readable. Others, such as `Header` and `Query`, can ask for a token.
const RULE_FUNCTIONS: [&str; 8] =
    ["host", "hostheader", "hostregexp", "hostsni", "method", "path", "pathprefix", "pathregexp"];
const CADDY_DIRECTIVES: [&str; 7] =
    ["dial_timeout", "handle", "handle_path", "lb_policy", "lb_retries", "reverse_proxy", "route"];

fn matches(pattern: &str, name: &str) -> bool {
    let mut parts = name.split('.');
    let is_part =
        |wanted: &str| parts.next().is_some_and(|part| wanted == "*" || part.eq_ignore_ascii_case(wanted));
    pattern.split('.').all(is_part) && parts.next().is_none()
}

/// True if an address has a login or a query.
fn has_login(address: &str) -> bool {
    address.contains(['@', '?'])
}

/// True if the value of a flag, which is named without dashes, stays readable.
pub(super) fn is_readable_flag(name: &str, value: &str) -> bool {
    TRAEFIK_FLAGS.iter().any(|flag| matches(flag, name))
        || CADDY_FLAGS.contains(&name)
        || ENGINE_FLAGS.iter().any(|flag| matches(flag, name)) && !has_login(value)
        || name == "mode" && matches!(value, "server" | "controller" | "standalone")
}

/// The flag that an environment variable of a proxy stands for.
pub(super) fn flag_of(variable: &str) -> Option<String> {
    let traefik = variable.strip_prefix("TRAEFIK_").map(|name| name.replace('_', "."));
    let caddy =
        variable.strip_prefix("CADDY_").map(|name| name.trim_start_matches("DOCKER_").replace('_', "-"));
    traefik.or(caddy).map(|name| name.to_ascii_lowercase())
}

/// What the proxies of a cluster read of labels.
#[derive(Debug, Default)]
pub(crate) struct LabelReaders {
    /// The constraints of Traefik's providers, which select services by any label.
    constraints: Vec<String>,
    /// What Caddy's labels begin with, besides `caddy`.
    prefixes: Vec<String>,
}

impl LabelReaders {
    pub(crate) fn of(dump: &Dump) -> Self {
        let mut readers = LabelReaders::default();
        dump.services.iter().for_each(|service| readers.add(&service.spec.task_template.container_spec));
        readers
    }

    /// Learns from the arguments and variables of a container.
    fn add(&mut self, container: &docker_api::ContainerSpec) {
        let line = container.command.iter().chain(&container.args).map(String::as_str).collect::<Vec<_>>();
        let line = line.join(" ");
        let flags = line.split("--").filter_map(|flag| flag.split_once(['=', ' ']));
        let variables = container.env.iter().filter_map(|variable| variable.split_once('='));
        let variables = variables.filter_map(|(name, value)| Some((flag_of(name)?, value)));
        for (name, value) in flags.map(|(name, value)| (name.to_owned(), value)).chain(variables) {
            if matches("providers.*.constraints", &name) {
                self.constraints.push(value.to_owned());
            } else if name == "label-prefix" {
                self.prefixes.push(value.trim().to_owned());
            }
        }
    }

    /// The value of a label for a proxy with `digest` in place of what may be secret. None for other labels.
    pub(super) fn label(&self, name: &str, value: &str, digest: &str) -> Option<String> {
        if matches("traefik.*.routers.*.rule", name) {
            return rule(value, digest);
        }
        // Traefik 1 has `traefik.frontend.rule`, perhaps with a segment: `Host:a.test;PathPrefix:/a`.
        if ["traefik.frontend.rule", "traefik.*.frontend.rule"].iter().any(|label| matches(label, name)) {
            let is_readable = |part: &str| {
                let function = part.split(':').next().unwrap_or(part).trim().to_ascii_lowercase();
                RULE_FUNCTIONS.contains(&function.trim_end_matches("strip"))
            };
            return value.split(';').all(is_readable).then(|| value.to_owned());
        }
        let selects = |constraint: &String| {
            ['`', '"'].iter().any(|quote| constraint.contains(&format!("({quote}{name}{quote}")))
        };
        let is_readable = TRAEFIK_LABELS.iter().any(|label| matches(label, name))
            || self.constraints.iter().any(selects)
            || self.is_caddy_route(name, value);
        is_readable.then(|| value.to_owned())
    }

    fn is_caddy_route(&self, name: &str, value: &str) -> bool {
        let parts: Vec<String> = name.split('.').map(without_number).collect();
        let Some((block, directives)) = parts.split_first() else { return false };
        // A word that begins with `@` names a matcher.
        let may_be_secret = value.split_whitespace().any(|word| has_login(word.trim_start_matches('@')));
        // The policy `cookie` is followed by its secret.
        let is_route =
            |last: &String| CADDY_DIRECTIVES.contains(&last.as_str()) && !value.starts_with("cookie");
        (block == "caddy" || self.prefixes.contains(block))
            && !may_be_secret
            && directives.last().is_none_or(is_route)
    }
}

/// Numbers order and separate the directives of Caddy: `caddy_1.0_route`.
fn without_number(part: &str) -> String {
    part.trim_matches(|c: char| c.is_ascii_digit() || c == '_').to_owned()
}

/// True for a label of a proxy whose value cannot be secret.
#[must_use]
pub fn is_readable_label(name: &str, value: &str) -> bool {
    LabelReaders::default().label(name, value, HIDDEN).is_some_and(|shown| shown == value)
}

impl Secret {
    /// What a proxy quotes of a flag, a label or a rule, with [`HIDDEN`] in place of what may be secret.
    #[must_use]
    pub fn proxy_setting(&self) -> String {
        let text = self.expose();
        if let Some((name, value)) = text.strip_prefix("--").and_then(|flag| flag.split_once('=')) {
            return format!("--{name}={}", if is_readable_flag(name, value) { value } else { HIDDEN });
        }
        let is_name = text.chars().all(|c| c.is_ascii_alphanumeric() || "._-@[]".contains(c))
            && (["traefik.", "caddy", "labels.", "docker.", "--"]
                .iter()
                .any(|start| text.starts_with(start))
                || ["@file", "@docker", "@swarm", "@internal"].iter().any(|end| text.ends_with(end))
                || text == "lbswarm");
        match is_name {
            true => text.to_owned(),
            false => rule(text, HIDDEN).unwrap_or_else(|| HIDDEN.to_owned()),
        }
    }
}

/// A rule without the arguments of other functions than [`RULE_FUNCTIONS`]. None if it is not made of functions.
fn rule(text: &str, digest: &str) -> Option<String> {
    let mut shown = String::new();
    let mut rest = text;
    let mut digest = Some(digest);
    let mut is_readable = false;
    while let Some(first) = rest.chars().next() {
        let length = if matches!(first, '`' | '"') {
            let length = rest[1..].find(first)? + 2;
            if !is_readable {
                shown.extend(["`", digest.take().unwrap_or(HIDDEN), "`"]);
                rest = &rest[length..];
                continue;
            }
            length
        } else if first.is_ascii_alphabetic() {
            let (function, _) = rest.split_once('(')?;
            function.trim_end().chars().all(|c| c.is_ascii_alphabetic()).then_some(())?;
            is_readable = RULE_FUNCTIONS.contains(&function.trim_end().to_ascii_lowercase().as_str());
            function.len()
        } else {
            (first.is_ascii_whitespace() || "()&|!,".contains(first)).then_some(1)?
        };
        shown.push_str(&rest[..length]);
        rest = &rest[length..];
    }
    Some(shown)
}
