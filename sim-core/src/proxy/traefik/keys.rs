//! How the keys of Traefik's labels are spelt, in any version from 2.0 to 3.8. They are not case-sensitive.
use crate::model::Labels;

/// The first part of each key.
pub const ROOT: &str = "traefik";
/// The label that shows a service to Traefik, or hides it.
pub const ENABLE: &str = "traefik.enable";
/// The field of a service with the port of its containers.
pub const PORT: &str = "loadbalancer.server.port";
/// The second parts of keys, each with the third parts that can follow it. Those of `http` are in [`Section`].
pub const SECOND_PARTS: [(&str, &[&str]); 7] = [
    ("enable", &[]),
    ("http", &[]),
    ("tcp", &["routers", "services", "middlewares"]),
    ("udp", &["routers", "services"]),
    ("tls", &[]),
    ("docker", &["network", "lbswarm", "allownonrunning"]),
    ("swarm", &["network", "lbswarm"]),
];

/// The fields below a path under `traefik.http`, in which `*` stands for a name that the user chooses. What is below other paths is not checked.
const FIELDS: [(&str, &str); 7] = [
    ("", "routers services middlewares models serverstransports"),
    (
        "routers.*",
        "entrypoints middlewares service rule parentrefs rulesyntax priority tls observability defaultrule respondingtimeouts",
    ),
    ("routers.*.tls", "options certresolver domains"),
    ("services.*", "loadbalancer middlewares highestrandomweight weighted mirroring failover"),
    (
        "services.*.loadbalancer",
        "server servers sticky strategy healthcheck passivehealthcheck passhostheader responseforwarding \
         serverstransport",
    ),
    ("services.*.loadbalancer.server", "port scheme url weight preservepath"),
    (
        "middlewares.*",
        "addprefix stripprefix stripprefixregex replacepath replacepathregex chain ipwhitelist ipallowlist headers \
         encodedcharacters errors ratelimit redirectregex redirectscheme basicauth digestauth forwardauth inflightreq \
         buffering circuitbreaker compress passtlsclientcert retry contenttype grpcweb plugin tap",
    ),
];

/// A kind of definition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "they are Traefik's terms")]
pub enum Section {
    Routers,
    Services,
    Middlewares,
}

impl Section {
    /// The section that a part of a key names, such as `routers`.
    #[must_use]
    pub fn named(part: &str) -> Option<Self> {
        [Section::Routers, Section::Services, Section::Middlewares]
            .into_iter()
            .find(|section| section.name() == part)
    }

    pub(super) fn name(self) -> &'static str {
        ["routers", "services", "middlewares"][self as usize]
    }

    /// `traefik.http.routers`.
    #[must_use]
    pub fn path(self) -> String {
        format!("{ROOT}.http.{}", self.name())
    }

    /// `traefik.http.routers.NAME.FIELD`.
    #[must_use]
    pub fn key(self, name: &str, field: &str) -> String {
        format!("{}.{name}.{field}", self.path())
    }
}

/// The two spellings of the labels for the provider. A version that knows both skips a service that has both.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spelling {
    /// `traefik.docker.*`, which all versions read.
    Docker,
    /// `traefik.swarm.*`.
    Swarm,
}

impl Spelling {
    /// The key of `network` or `lbswarm`, or with `*` of both.
    #[must_use]
    pub fn key(self, option: &str) -> String {
        format!("{ROOT}.{}.{option}", if self == Spelling::Swarm { "swarm" } else { "docker" })
    }

    /// True if a key has this spelling.
    #[must_use]
    pub fn is_of(self, key: &str) -> bool {
        key.to_ascii_lowercase().starts_with(&self.key(""))
    }
}

/// What follows `traefik.` in a key, in lower case. None for a label that is not Traefik's.
#[must_use]
pub fn path(key: &str) -> Option<String> {
    key.split_once('.')
        .filter(|(root, _)| root.eq_ignore_ascii_case(ROOT))
        .map(|(_, rest)| rest.to_ascii_lowercase())
}

/// The first label with a field that Traefik does not have. A version that does not read `traefik.swarm.*` ignores those.
pub(super) fn first_unknown(labels: &Labels, reads_swarm_labels: bool) -> Option<&String> {
    let has_unknown_field = |path: String| match path.split_once('.') {
        Some(("http", rest)) => is_unknown(rest),
        Some((provider, option)) if provider == "docker" || provider == "swarm" && reads_swarm_labels => {
            SECOND_PARTS.iter().any(|(name, options)| *name == provider && !options.contains(&option))
        }
        Some(_) | None => false,
    };
    labels.keys().find(|key| path(key).is_some_and(has_unknown_field))
}

fn is_unknown(key: &str) -> bool {
    let mut parts: Vec<&str> = key.split('.').map(|part| part.split('[').next().unwrap_or(part)).collect();
    if let Some(name) = parts.get_mut(1) {
        *name = "*";
    }
    (0..parts.len().min(5)).any(|depth| {
        let path = parts[..depth].join(".");
        let known = FIELDS.iter().find(|(known_path, _)| *known_path == path);
        known.is_some_and(|(_, fields)| !fields.split(' ').any(|field| field == parts[depth]))
    })
}
