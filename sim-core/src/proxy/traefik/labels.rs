//! What the labels of one service ask of Traefik. Polls, findings and advice all read them here.
use super::keys::{self, PORT, ROOT, Section, Spelling};
use super::matcher;
use crate::kernel::SortedMap;
use crate::model::Labels;
use crate::proxy::rule::Rule;
use crate::proxy::{Declared, DeclaredPort, DeclaredRoute, RouteKind, values};

pub(super) const HTTP: &str = "http";
/// The protocols besides HTTP, which are not simulated.
pub(super) const STREAMS: [&str; 2] = ["tcp", "udp"];

/// The options of a router, service or middleware, by the rest of their key in lower case.
pub(super) type Fields = SortedMap<String, String>;

/// The labels that begin with `traefik.`.
#[derive(Debug, Default)]
pub struct TraefikLabels<'a> {
    /// The keys as they are written and the values, by the [`keys::path`].
    by_path: SortedMap<String, (&'a str, &'a str)>,
    /// By protocol, kind and name.
    definitions: SortedMap<(&'static str, Section, String), Fields>,
}

impl<'a> TraefikLabels<'a> {
    /// Parses the labels of a service that are meant for Traefik.
    #[must_use]
    pub fn of(labels: &'a Labels) -> Self {
        let mut parsed = TraefikLabels::default();
        for (key, value) in labels {
            let Some(path) = keys::path(key) else { continue };
            if let [protocol, section, name, field] = path.splitn(4, '.').collect::<Vec<_>>()[..]
                && let Some(protocol) = STREAMS.into_iter().chain([HTTP]).find(|known| *known == protocol)
                && let Some(section) = Section::named(section)
            {
                let fields = parsed.definitions.entry((protocol, section, name.to_owned())).or_default();
                fields.insert(field.to_owned(), value.clone());
            }
            parsed.by_path.insert(path, (key, value));
        }
        parsed
    }

    pub(super) fn is_empty(&self) -> bool {
        self.by_path.is_empty()
    }

    /// True if they define anything for a protocol.
    pub(super) fn define(&self, protocol: &str) -> bool {
        self.definitions.keys().any(|(defined_protocol, ..)| *defined_protocol == protocol)
    }

    /// The value of `traefik.enable`.
    pub(super) fn enable(&self) -> Option<&'a str> {
        self.get(keys::ENABLE).map(|(_, value)| value)
    }

    /// A label as it is written.
    fn get(&self, key: &str) -> Option<(&'a str, &'a str)> {
        self.by_path.get(&keys::path(key)?).copied()
    }

    /// True if a label has this spelling.
    #[must_use]
    pub fn has(&self, spelling: Spelling) -> bool {
        self.by_path.values().any(|(key, _)| spelling.is_of(key))
    }

    /// The key and the value of `network` or `lbswarm`, in a spelling that Traefik reads. An unknown version reads both.
    #[must_use]
    pub fn option(&self, name: &str, reads_swarm_labels: Option<bool>) -> Option<(&'a str, &'a str)> {
        // Most services have neither, and each poll asks.
        self.by_path.keys().find(|path| path.ends_with(name))?;
        let new = self.get(&Spelling::Swarm.key(name)).filter(|_| reads_swarm_labels != Some(false));
        new.or_else(|| self.get(&Spelling::Docker.key(name)))
    }

    /// The keys for which a Traefik before 3.2.2 is too old and that nothing replaces, each with the one that it would read.
    #[must_use]
    pub fn unread(labels: &'a Labels) -> Vec<(&'a str, String)> {
        let parsed = Self::of(labels);
        let unread =
            ["network", "lbswarm"].into_iter().filter(|name| parsed.option(name, Some(false)).is_none());
        unread.filter_map(|name| Some((parsed.option(name, None)?.0, Spelling::Docker.key(name)))).collect()
    }

    /// The spelling in which a further option works.
    #[must_use]
    pub fn spelling(&self, reads_swarm_labels: Option<bool>) -> Spelling {
        let is_new = reads_swarm_labels.unwrap_or_else(|| self.has(Spelling::Swarm));
        if is_new && !self.has(Spelling::Docker) { Spelling::Swarm } else { Spelling::Docker }
    }

    /// The definitions of one kind for HTTP, with their names.
    pub fn all(&self, section: Section) -> impl Iterator<Item = (&str, &Fields)> {
        self.all_for(HTTP, section)
    }

    fn all_for(&self, protocol: &'static str, section: Section) -> impl Iterator<Item = (&str, &Fields)> {
        let definitions = self.definitions.iter().filter(move |((defined_protocol, kind, _), _)| {
            (*defined_protocol, *kind) == (protocol, section)
        });
        definitions.map(|((.., name), fields)| (name.as_str(), fields))
    }

    /// The service of a router: the one that it names, or else the only one of these labels.
    pub(super) fn service_of<'s>(&'s self, protocol: &'static str, router: &'s Fields) -> Option<&'s str> {
        let mut services = self.all_for(protocol, Section::Services).map(|(name, _)| name);
        router
            .get("service")
            .map(String::as_str)
            .or_else(|| services.next().filter(|_| services.next().is_none()))
    }

    /// The ports of the containers to which Traefik sends requests or health checks, in any version.
    pub fn ports(&self) -> impl Iterator<Item = u16> {
        let is_port = |path: &str| path.rsplit('.').next() == Some("port") && !path.contains(".middlewares.");
        self.by_path
            .iter()
            .filter(move |(path, _)| is_port(path))
            .filter_map(|(_, (_, port))| port.parse().ok())
    }

    /// The names of the middlewares to which routers, services and chains refer, with their providers.
    pub fn used_middlewares(&self) -> impl Iterator<Item = &str> {
        let lists = self
            .by_path
            .iter()
            .filter(|(path, _)| path.starts_with("http.") && path.ends_with(".middlewares"));
        lists.flat_map(|(_, (_, names))| values::items(names))
    }

    /// What they ask for, whether or not it works. That includes a network in a spelling that Traefik does not read.
    pub(super) fn declared(&self, reads_swarm_labels: Option<bool>) -> Declared {
        let network = self.option("network", reads_swarm_labels).or_else(|| self.option("network", None));
        let mut declared = Declared {
            enable: self.enable().map(str::to_owned),
            network: network.map(|(key, name)| (key.to_owned(), name.to_owned())),
            ..Declared::default()
        };
        for (name, fields) in self.all(Section::Middlewares) {
            let kind = fields.keys().next().and_then(|field| field.split('.').next());
            declared.middlewares.push((name.to_owned(), kind.unwrap_or_default().to_owned()));
        }
        [HTTP].into_iter().chain(STREAMS).for_each(|protocol| self.add_routers(&mut declared, protocol));
        self.add_frontends(&mut declared);
        declared
    }

    fn add_routers(&self, declared: &mut Declared, protocol: &'static str) {
        // The services of each protocol have names of their own.
        let qualified = |name: &str| match protocol {
            HTTP => name.to_ascii_lowercase(),
            _ => format!("{protocol}:{}", name.to_ascii_lowercase()),
        };
        let written = |section: Section, name: &str, field: &str| {
            let key = format!("{ROOT}.{protocol}.{}.{name}.{field}", section.name());
            self.get(&key).map_or(key, |(written, _)| written.to_owned())
        };
        declared.ports.extend(self.all_for(protocol, Section::Services).map(|(name, fields)| DeclaredPort {
            name: qualified(name),
            label: written(Section::Services, name, PORT),
            port: port_of(fields),
        }));
        for (name, fields) in self.all_for(protocol, Section::Routers) {
            let (text, rule) = (field(fields, "rule"), rule_of(fields, true));
            let first = fields.keys().next().filter(|_| text.is_empty()).map_or("rule", String::as_str);
            let needs_old_syntax = field(fields, "rulesyntax") != "v2"
                && rule.is_some()
                && (rule_of(fields, false).is_none() || Rule::parse(text, &without_placeholders).is_none());
            let rule = rule.filter(|_| protocol == HTTP).unwrap_or(Rule::Unknown);
            let mut route = DeclaredRoute::new(name, &written(Section::Routers, name, first), text, rule);
            let list =
                |name| values::items(field(fields, name)).map(str::to_ascii_lowercase).collect::<Vec<_>>();
            route.kind = if protocol == HTTP { RouteKind::Http } else { RouteKind::Stream };
            route.needs_old_syntax = needs_old_syntax;
            route.entry_points = values::items(field(fields, "entrypoints")).map(str::to_owned).collect();
            route.middlewares = list("middlewares");
            route.service = self.service_of(protocol, fields).map(qualified);
            route.has_tls = fields.iter().any(|(field, value)| {
                field.starts_with("tls.") || field == "tls" && values::boolean(value) != Some(false)
            });
            route.resolver = list("tls.certresolver").pop();
            route.priority = fields.get("priority").cloned();
            declared.routes.push(route);
        }
    }

    /// Adds what Traefik 1 reads: `traefik.frontend.rule=Host:a,b;PathPrefix:/c` and `traefik.port`, also with the name of a
    /// segment after `traefik`.
    fn add_frontends(&self, declared: &mut Declared) {
        for (path, (key, value)) in self.by_path.iter() {
            let (name, is_port) = match path.split('.').collect::<Vec<_>>()[..] {
                [last @ "port"] | ["frontend", last @ "rule"] => (ROOT.to_owned(), last == "port"),
                [segment, last @ "port"] | [segment, "frontend", last @ "rule"] => {
                    (format!("{ROOT}.{segment}"), last == "port")
                }
                _ => continue,
            };
            if is_port {
                declared.ports.push(DeclaredPort {
                    name,
                    label: (*key).to_owned(),
                    port: value.parse().ok(),
                });
                continue;
            }
            let condition = |part: &str| {
                let (function, list) = part.split_once(':')?;
                let function = function.trim().to_ascii_lowercase();
                matcher(function.trim_end_matches("strip"), &values::items(list).collect::<Vec<_>>(), true)
            };
            let rule =
                Rule::All(value.split(';').map(|part| condition(part).unwrap_or(Rule::Unknown)).collect());
            let mut route = DeclaredRoute::new(&name, key, value, rule);
            (route.kind, route.service) = (RouteKind::Frontend, Some(name));
            declared.routes.push(route);
        }
    }
}

/// The value of a field, or the empty text.
pub(super) fn field<'a>(fields: &'a Fields, name: &str) -> &'a str {
    fields.get(name).map_or("", String::as_str)
}

/// The port of a service.
pub(super) fn port_of(service: &Fields) -> Option<u16> {
    field(service, PORT).parse().ok()
}

/// The rule of a router, in the syntax of Traefik 2 or 3. None if it is invalid.
pub(super) fn rule_of(router: &Fields, is_old: bool) -> Option<Rule> {
    Rule::parse(field(router, "rule"), &|name, arguments| matcher(name, arguments, is_old))
}

/// Refuses placeholders such as `{name:.+}`, which Traefik 3 takes literally.
fn without_placeholders(name: &str, arguments: &[&str]) -> Option<Rule> {
    let has_placeholder = |argument: &&str| {
        let mut parts = argument.split('{').skip(1);
        !argument.contains("{{") && parts.any(|rest| rest.starts_with(char::is_alphabetic))
    };
    let is_old =
        matches!(name, "hostregexp" | "path" | "pathprefix") && arguments.iter().any(has_placeholder);
    (!is_old).then_some(Rule::Unknown)
}
