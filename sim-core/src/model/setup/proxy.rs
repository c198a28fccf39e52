//! Programs that forward requests to other services, and what requests ask them for.
use super::{Setup, by_image};
use crate::kernel::{SimDuration, SimTime};

/// A kind of reverse proxy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProxyKind {
    /// Traefik 2 or 3, which polls the labels and tasks of services.
    Traefik,
    /// caddy-docker-proxy, which polls as well, and listens to the events of its engine.
    Caddy,
    /// nginx, which looks up names.
    Nginx,
    /// HAProxy, which looks up names.
    HaProxy,
}

impl ProxyKind {
    /// All kinds.
    pub const ALL: &[ProxyKind] =
        &[ProxyKind::Traefik, ProxyKind::Caddy, ProxyKind::Nginx, ProxyKind::HaProxy];

    /// Its name in scenario files.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            ProxyKind::Traefik => "traefik",
            ProxyKind::Caddy => "caddy",
            ProxyKind::Nginx => "nginx",
            ProxyKind::HaProxy => "haproxy",
        }
    }

    /// True if its routes come from the labels of services, and not from [`ProxySetup::routes`].
    #[must_use]
    pub fn reads_labels(self) -> bool {
        matches!(self, ProxyKind::Traefik | ProxyKind::Caddy)
    }
}

/// The proxy in an image. The settings stand for its configuration file, which is not read. They take precedence over the
/// arguments, variables and labels of services.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProxySetup {
    /// Which program it is.
    pub kind: ProxyKind,
    /// The time between two polls, or between two look-ups of its names. Default: that of the program. nginx and HAProxy
    /// look up names only once.
    pub poll: Option<SimDuration>,
    /// A time of the run at which it polls; the polls before it are whole intervals away. Default: polls are counted from
    /// the start of each task.
    pub poll_at: Option<SimTime>,
    /// Moves its regular polls by this share of an interval, to see whether a result depends on their phase. Default: 0.
    pub poll_shift_percent: u8,
    /// How long it waits for a connection to a task. Default: that of the program.
    pub connect_timeout: Option<SimDuration>,
    /// Further attempts to connect, on all routes. Default: what the program does.
    pub retries: Option<u8>,
    /// The routes of a proxy that reads no labels. Without any, it answers all requests itself.
    pub routes: Vec<FixedRoute>,
}

impl ProxySetup {
    /// A proxy with the defaults of its program.
    #[must_use]
    pub fn new(kind: ProxyKind) -> Self {
        ProxySetup {
            kind,
            poll: None,
            poll_at: None,
            poll_shift_percent: 0,
            connect_timeout: None,
            retries: None,
            routes: Vec::new(),
        }
    }

    /// True if it forwards requests at all.
    #[must_use]
    pub fn forwards(&self) -> bool {
        self.kind.reads_labels() || !self.routes.is_empty()
    }
}

/// A route in the configuration of a proxy.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FixedRoute {
    /// The host name that requests must ask for, in lower case. Default: any.
    pub host: Option<String>,
    /// What their path must begin with. Default: anything.
    pub path: String,
    /// The name that the proxy looks up, such as `web` or `tasks.web`.
    pub name: String,
    /// The port that it connects to.
    pub port: u16,
}

/// What the requests of a source ask a proxy for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestUrl {
    /// The host name, in lower case. Empty if clients use an address.
    pub host: String,
    /// The path, with its first slash.
    pub path: String,
}

impl RequestUrl {
    /// The length of the longest host name in DNS.
    pub const HOST_MAX: usize = 253;

    /// The URL with this host name and path.
    #[must_use]
    pub fn new(host: &str, path: &str) -> Self {
        RequestUrl { host: host.to_ascii_lowercase(), path: path.to_owned() }
    }
}

impl Setup {
    /// The proxy in an image. An entry for the full reference takes precedence over one for the name.
    #[must_use]
    pub fn proxy_of(&self, reference: &str) -> Option<&ProxySetup> {
        by_image(&self.proxies, reference)
    }
}
