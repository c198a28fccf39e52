//! What the labels of one service ask of Traefik, in any of its versions.
use super::labels::{Fields, Section, TraefikLabels};
use super::matcher;
use crate::kernel::SortedMap;
use crate::model::Labels;
use crate::proxy::rule::Rule;
use crate::proxy::{Declared, DeclaredPort, DeclaredRoute, RouteKind, values};

const PORT: &str = "loadbalancer.server.port";

/// The keys of labels as they are written, by their lower case.
struct Keys<'a>(SortedMap<String, &'a str>);

impl Keys<'_> {
    fn written(&self, key: &str) -> String {
        self.0.get(key).map_or(key, |written| *written).to_owned()
    }
}

pub(super) fn of(labels: &Labels) -> Declared {
    let own = TraefikLabels::of(labels);
    let mut declared = Declared::default();
    if own.is_empty() {
        return declared;
    }
    let keys = Keys(labels.keys().map(|key| (key.to_ascii_lowercase(), key.as_str())).collect());
    declared.enable = own.get("enable").map(str::to_owned);
    declared.network = ["swarm.network", "docker.network"]
        .into_iter()
        .find_map(|key| Some((keys.written(&format!("traefik.{key}")), own.get(key)?.to_owned())));
    for (name, fields) in own.all(Section::Middlewares) {
        let kind = fields.keys().next().and_then(|field| field.split('.').next());
        declared.middlewares.push((name.to_owned(), kind.unwrap_or_default().to_owned()));
    }
    add_routers(&mut declared, "http", &own, &keys);
    for protocol in ["tcp", "udp"] {
        let prefix = format!("traefik.{protocol}.");
        let as_http = |(key, value): (&String, &String)| {
            let rest = key.to_ascii_lowercase().strip_prefix(&prefix)?.to_owned();
            Some((format!("traefik.http.{rest}"), value.clone()))
        };
        let streams = TraefikLabels::of(&labels.iter().filter_map(as_http).collect());
        add_routers(&mut declared, protocol, &streams, &keys);
    }
    add_frontends(&mut declared, labels, &keys);
    declared
}

fn add_routers(declared: &mut Declared, protocol: &str, labels: &TraefikLabels, keys: &Keys<'_>) {
    let services: Vec<(&str, &Fields)> = labels.all(Section::Services).collect();
    // The services of each protocol have names of their own.
    let qualified = |name: &str| match protocol {
        "http" => name.to_ascii_lowercase(),
        _ => format!("{protocol}:{}", name.to_ascii_lowercase()),
    };
    declared.ports.extend(services.iter().map(|(name, fields)| DeclaredPort {
        name: qualified(name),
        label: keys.written(&format!("traefik.{protocol}.services.{name}.{PORT}")),
        port: fields.get(PORT).and_then(|port| port.parse().ok()),
    }));
    for (name, fields) in labels.all(Section::Routers) {
        let text = fields.get("rule").map_or("", String::as_str);
        let parse = |is_old| Rule::parse(text, &|name, arguments| matcher(name, arguments, is_old));
        let rule = parse(true).filter(|_| protocol == "http").unwrap_or(Rule::Unknown);
        let first = fields.keys().next().filter(|_| text.is_empty()).map_or("rule", String::as_str);
        let label = keys.written(&format!("traefik.{protocol}.routers.{name}.{first}"));
        let mut route = DeclaredRoute::new(name, &label, text, rule);
        let list = |field: &str| -> Vec<String> {
            let text = fields.get(field).map_or("", String::as_str);
            values::items(text).map(str::to_ascii_lowercase).collect()
        };
        route.kind = if protocol == "http" { RouteKind::Http } else { RouteKind::Stream };
        route.needs_old_syntax = fields.get("rulesyntax").is_none_or(|syntax| syntax != "v2")
            && parse(true).is_some()
            && (parse(false).is_none() || Rule::parse(text, &without_old_matchers).is_none());
        route.entry_points = list("entrypoints");
        route.middlewares = list("middlewares");
        let only = if let [(only, _)] = services[..] { Some(only) } else { None };
        route.service = fields.get("service").map(String::as_str).or(only).map(qualified);
        route.has_tls = fields.iter().any(|(field, value)| {
            field.starts_with("tls.") || field == "tls" && values::boolean(value) != Some(false)
        });
        route.resolver = list("tls.certresolver").pop();
        route.priority = fields.get("priority").cloned();
        declared.routes.push(route);
    }
}

/// Refuses the matchers that Traefik 3 has renamed, and placeholders such as `{name:.+}`, which it takes literally.
fn without_old_matchers(name: &str, arguments: &[&str]) -> Option<Rule> {
    let has_placeholder = |argument: &&str| {
        let mut parts = argument.split('{').skip(1);
        !argument.contains("{{") && parts.any(|rest| rest.starts_with(char::is_alphabetic))
    };
    let is_old = match name {
        "headers" | "headersregexp" | "hostheader" => true,
        "hostregexp" | "path" | "pathprefix" => arguments.iter().any(has_placeholder),
        _ => false,
    };
    (!is_old).then_some(Rule::Unknown)
}

/// Adds what Traefik 1 reads: `traefik.frontend.rule=Host:a,b;PathPrefix:/c` and `traefik.port`, also with the name of a
/// segment after `traefik`.
fn add_frontends(declared: &mut Declared, labels: &Labels, keys: &Keys<'_>) {
    for (key, value) in labels {
        let lower = key.to_ascii_lowercase();
        let parts: Vec<&str> = lower.split('.').collect();
        let (["traefik", segment @ .., "frontend", "rule"] | ["traefik", segment @ .., "port"]) = &parts[..]
        else {
            continue;
        };
        if segment.len() > 1 {
            continue;
        }
        let name = ["traefik"].iter().chain(segment).copied().collect::<Vec<_>>().join(".");
        if lower.ends_with(".port") {
            declared.ports.push(DeclaredPort { name, label: keys.written(&lower), port: value.parse().ok() });
            continue;
        }
        let condition = |part: &str| {
            let (function, list) = part.split_once(':')?;
            let function = function.trim().to_ascii_lowercase();
            matcher(function.trim_end_matches("strip"), &values::items(list).collect::<Vec<_>>(), true)
        };
        let rule = Rule::All(value.split(';').map(|part| condition(part).unwrap_or(Rule::Unknown)).collect());
        let mut route = DeclaredRoute::new(&name, key, value, rule);
        (route.kind, route.service) = (RouteKind::Frontend, Some(name));
        declared.routes.push(route);
    }
}
