//! The static configuration of Traefik: the flags of its container, or else its variables.
use super::keys::Spelling;
use super::start::{self, Source};
use super::version::Version;
use crate::kernel::{SimDuration, SortedMap};
use crate::model::ProxyProblem;
use crate::model::command::STACK_LABEL;
use crate::model::setup::ProxySetup;
use crate::model::spec::ContainerSpec;
use crate::proxy::{Informant, POLL_MIN, ProxySettings, values};

const POLL: SimDuration = SimDuration::from_secs(15);
const DIAL_TIMEOUT: SimDuration = SimDuration::from_secs(30);
const DASHBOARD_PORT: u16 = 8080;
/// The entry point that Traefik adds for its dashboard, its ping and its metrics.
const OWN_ENTRY_POINT: &str = "traefik";
/// The services of the provider `internal`, each with the flag that it needs.
const INTERNAL_SERVICES: [(&str, Option<&str>); 7] = [
    ("api", Some("api")),
    ("dashboard", Some("api")),
    ("ping", Some("ping")),
    ("prometheus", Some("metrics.prometheus")),
    ("rest", Some("providers.rest")),
    ("acme-http", None),
    ("noop", None),
];
const SOCKET: &str = "/var/run/docker.sock";
/// The function that stands in a rule for a template, which is not simulated.
pub(super) const TEMPLATE: &str = "defaultrule";

/// What decides the routes.
#[derive(Debug)]
pub(super) struct Options {
    pub(super) provider: Provider,
    pub(super) asks: Informant,
    pub(super) interval: Option<SimDuration>,
    pub(super) dial_timeout: SimDuration,
    pub(super) exposes_by_default: bool,
    pub(super) network: Option<String>,
    pub(super) constraints: Option<String>,
    pub(super) has_default_rule: bool,
    /// True if rules have the syntax of Traefik 2.
    pub(super) has_old_rules: bool,
    /// The first number of its version, if the tag shows it.
    major: Option<u32>,
    /// Whether it reads the labels `traefik.swarm.*`, if the tag or the provider shows it.
    pub(super) reads_swarm_labels: Option<bool>,
    resolvers: Vec<String>,
    /// True if a file, which is not read, may have other settings.
    pub(super) may_have_file: bool,
    /// True if a provider may read the labels of containers.
    pub(super) may_read_containers: bool,
    /// True if a flag enables the provider that reads routes from files.
    pub(super) has_file_provider: bool,
    /// The option because of which it exits at its start.
    pub(super) rejection: Option<(ProxyProblem, String)>,
    /// False if its version may have labels that are not known here.
    pub(super) has_known_labels: bool,
    /// The internal services that no flag enables. Empty if a file may do that.
    disabled_services: Vec<&'static str>,
    /// True with `--api.insecure`.
    has_open_dashboard: bool,
    socket: String,
    entry_points: SortedMap<String, EntryPoint>,
    pub(super) notices: Vec<(ProxyProblem, String)>,
}

/// What reads labels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Provider {
    /// `--providers.swarm` of Traefik 3.
    Swarm,
    /// `--providers.docker.swarmMode` of Traefik 2.
    SwarmMode,
    /// `--providers.docker` without `swarmMode`, which reads the labels of containers. Only a review has it.
    Docker {
        /// True if the provider for Swarm runs too, or may.
        has_swarm: bool,
    },
    /// No flag names one. It is assumed that a file does, for either version.
    Assumed,
    Unusable(ProxyProblem),
}

#[derive(Debug, Default)]
struct EntryPoint {
    /// None for UDP.
    port: Option<u16>,
    is_default: bool,
    redirects: bool,
    middlewares: String,
}

/// The name of an entry point as its flags write it. Routers must use the same case; variables give lower case.
fn as_spelt(name: String, container: &ContainerSpec) -> String {
    const FLAG: &str = "--entrypoints.";
    let spelt = container.command.iter().chain(&container.args).find_map(|word| {
        let start = word.to_ascii_lowercase().find(&format!("{FLAG}{name}."))? + FLAG.len();
        Some(word[start..start + name.len()].to_owned())
    });
    spelt.unwrap_or(name)
}

impl Options {
    /// The options for the labels of services.
    pub(super) fn new(setup: &ProxySetup, container: &ContainerSpec) -> Self {
        Options::with_provider(setup, container, None)
    }

    /// The options for the labels of containers. None if Traefik certainly does not read those, or is of version 1.
    pub(super) fn for_containers(setup: &ProxySetup, container: &ContainerSpec) -> Option<Self> {
        let usual = Options::new(setup, container);
        let has_swarm = match usual.provider {
            Provider::Unusable(ProxyProblem::NoSwarmProvider) => false,
            Provider::Swarm | Provider::Assumed if usual.may_read_containers && usual.major != Some(1) => {
                true
            }
            Provider::Swarm
            | Provider::SwarmMode
            | Provider::Docker { .. }
            | Provider::Assumed
            | Provider::Unusable(_) => return None,
        };
        let options = Options::with_provider(setup, container, Some(Provider::Docker { has_swarm }));
        Some(Options { has_old_rules: usual.has_old_rules, reads_swarm_labels: Some(false), ..options })
    }

    /// `for_docker` replaces the provider that the flags select for the labels of services.
    fn with_provider(setup: &ProxySetup, container: &ContainerSpec, for_docker: Option<Provider>) -> Self {
        let flags = values::flags(container);
        let version = Version::of(&container.image);
        let (source, major) = (Source::of(container, &flags), version.map(Version::major));
        let mut settings = flags.clone();
        if settings.is_empty() {
            let variables = values::variables(container, "TRAEFIK_").into_iter();
            settings = variables.map(|(name, value)| (name.replace('_', "."), value)).collect();
        }
        let rejection = start::rejection(major, &source, &flags, &settings)
            .or_else(|| start::unknown_flag(version, &source, container, &flags));
        if matches!(source, Source::File(_)) {
            settings.clear();
        }
        let (provider, prefix) = match provider(&settings) {
            _ if let Some(provider) = for_docker => (provider, "providers.docker."),
            (Provider::Swarm | Provider::SwarmMode, prefix) if major == Some(1) => {
                (Provider::Unusable(ProxyProblem::NotSimulated), prefix)
            }
            named => named,
        };
        let may_have_file = source != Source::Settings;
        let is_only_for_docker = provider == Provider::Unusable(ProxyProblem::NoSwarmProvider);
        let has_new_rules = provider == Provider::Swarm || is_only_for_docker && major >= Some(3);
        let mut options = Options {
            provider,
            asks: Informant::OwnEngine,
            interval: Some(POLL),
            dial_timeout: DIAL_TIMEOUT,
            exposes_by_default: true,
            network: None,
            constraints: None,
            has_default_rule: false,
            has_old_rules: !has_new_rules,
            major,
            reads_swarm_labels: version
                .map(|version| version.reads(Spelling::Swarm))
                .or((provider == Provider::SwarmMode).then_some(false)),
            resolvers: Vec::new(),
            may_have_file,
            may_read_containers: may_have_file
                || provider == Provider::Swarm && has(&settings, "providers.docker"),
            has_file_provider: has(&settings, "providers.file"),
            rejection,
            has_known_labels: version.is_none_or(Version::is_in_tables),
            disabled_services: Vec::new(),
            has_open_dashboard: false,
            socket: SOCKET.to_owned(),
            entry_points: SortedMap::new(),
            notices: Vec::new(),
        };
        for (name, value) in &settings {
            let is_valid = match name.strip_prefix(prefix) {
                Some(option) => options.set_for_provider(option, value),
                None => options.set(name, value),
            };
            if is_valid.is_none() {
                options.notices.push((ProxyProblem::InvalidValue, format!("--{name}={value}")));
            }
        }
        if settings.iter().any(|(name, value)| name.strip_prefix(prefix) == Some("watch") && is_off(value)) {
            options.interval = None;
        }
        let defined = std::mem::take(&mut options.entry_points).into_iter().filter(|_| !may_have_file);
        options.entry_points =
            defined.map(|(name, entry_point)| (as_spelt(name, container), entry_point)).collect();
        if !may_have_file && provider != Provider::Assumed {
            options.apply_defaults(&settings);
        }
        if let Some((problem, flag)) = options.rejection.clone() {
            (options.provider, options.asks) = (Provider::Unusable(problem), Informant::Resolver);
            options.notices = vec![(problem, flag)];
        } else if let Provider::Unusable(problem) = provider {
            options.asks = Informant::Resolver;
            options.notices.push((problem, format!("--{}", prefix.trim_end_matches('.'))));
        } else {
            options.assume(source, container);
        }
        options.interval = setup.poll.or(options.interval).map(|interval| interval.max(POLL_MIN));
        options.dial_timeout = setup.connect_timeout.unwrap_or(options.dial_timeout);
        options
    }

    pub(super) fn settings(&self) -> ProxySettings {
        ProxySettings {
            major: self.major,
            may_have_file: self.may_have_file || self.provider == Provider::Assumed,
            has_file_provider: self.has_file_provider,
            entry_points: self.entry_points.keys().cloned().collect(),
            resolvers: self.resolvers.clone(),
            networks: self.network.iter().cloned().collect(),
            needs_enable: !self.exposes_by_default,
            constraints: self.constraints.clone(),
            has_new_rules: !self.has_old_rules,
            reads_swarm_labels: self.reads_swarm_labels,
        }
    }

    /// Adds what Traefik does by itself if `settings` are all that it has.
    fn apply_defaults(&mut self, settings: &start::Settings) {
        let disabled =
            INTERNAL_SERVICES.iter().filter(|(_, flag)| flag.is_some_and(|flag| !has(settings, flag)));
        self.disabled_services = disabled.map(|(name, _)| *name).collect();

        if self.entry_points.keys().all(|name| name == OWN_ENTRY_POINT) {
            self.entry_points
                .insert("http".to_owned(), EntryPoint { port: Some(80), ..EntryPoint::default() });
        }

        // These get an entry point of their own, unless they are given another one.
        let is_moved = |flag: &str| {
            has(settings, &format!("{flag}.entrypoint")) || has(settings, &format!("{flag}.manualrouting"))
        };
        let needs_port = |flag: &&str| has(settings, flag) && !is_moved(flag);
        let is_taken = self.entry_points.values().any(|entry_point| entry_point.port == Some(DASHBOARD_PORT));
        if is_taken && !self.entry_points.contains_key(OWN_ENTRY_POINT) && self.rejection.is_none() {
            let flag = ["api.insecure", "ping", "metrics.prometheus"].into_iter().find(needs_port);
            self.rejection = flag.map(|flag| (ProxyProblem::PortTaken, format!("--{flag}")));
        }
    }

    /// True if it certainly has no service `NAME@internal`.
    pub(super) fn lacks_internal_service(&self, name: &str) -> bool {
        let is_unknown = self.has_known_labels && INTERNAL_SERVICES.iter().all(|(known, _)| *known != name);
        is_unknown || self.disabled_services.contains(&name)
    }

    /// Notes what is assumed about the file and the socket.
    fn assume(&mut self, source: Source, container: &ContainerSpec) {
        let lacks_socket = self.asks == Informant::OwnEngine && !start::has_socket(container, &self.socket);
        if lacks_socket && self.may_have_file {
            // The file has to name another endpoint.
            self.asks = Informant::AnyManager;
        } else if lacks_socket
            && self.provider != Provider::Assumed
            && container.labels.contains_key(STACK_LABEL)
        {
            self.notices.push((ProxyProblem::NoSocket, self.socket.clone()));
        }
        self.notices.extend(match source {
            Source::File(file) => Some((ProxyProblem::ConfigurationFile, file)),
            Source::Folder(folder) => Some((ProxyProblem::ConfigurationFolder, folder)),
            Source::Settings => {
                (self.provider == Provider::Assumed).then(|| (ProxyProblem::ConfigurationFile, String::new()))
            }
        });
    }

    /// True if its provider reads the labels of containers in place of those of services.
    pub(super) fn is_for_containers(&self) -> bool {
        matches!(self.provider, Provider::Docker { .. })
    }

    /// True if the provider that reads the labels has this name.
    pub(super) fn is_label_provider(&self, name: &str) -> bool {
        match (self.provider, self.major) {
            (Provider::Swarm, _) | (Provider::Assumed, Some(3)) => name == "swarm",
            (Provider::SwarmMode | Provider::Docker { .. }, _) | (Provider::Assumed, Some(2)) => {
                name == "docker"
            }
            (Provider::Assumed | Provider::Unusable(_), _) => matches!(name, "swarm" | "docker"),
        }
    }

    /// True if another provider with this name certainly does not run.
    pub(super) fn lacks_provider(&self, name: &str) -> bool {
        let is_certain = !self.may_have_file && self.provider != Provider::Assumed;
        match name {
            "swarm" => self.provider != Provider::Docker { has_swarm: true },
            "docker" => is_certain && !self.may_read_containers,
            "file" => is_certain && !self.has_file_provider,
            _ => false,
        }
    }

    /// None if the value is invalid.
    fn set_for_provider(&mut self, option: &str, value: &str) -> Option<()> {
        match option {
            "refreshseconds" | "swarmmoderefreshseconds" => {
                self.interval = Some(values::duration(value).filter(|interval| !interval.is_zero())?);
            }
            "exposedbydefault" => self.exposes_by_default = values::boolean(value)?,
            "network" => self.network = Some(value.to_owned()).filter(|name| !name.is_empty()),
            "constraints" => self.constraints = Some(value.to_owned()).filter(|text| !text.is_empty()),
            "defaultrule" => self.has_default_rule = true,
            "endpoint" => match value.strip_prefix("unix://") {
                Some(path) => path.clone_into(&mut self.socket),
                None => self.asks = Informant::AnyManager,
            },
            _ => {}
        }
        Some(())
    }

    /// None if the value is invalid.
    fn set(&mut self, name: &str, value: &str) -> Option<()> {
        if let Some((name, option)) = name.strip_prefix("entrypoints.").and_then(|rest| rest.split_once('.'))
        {
            let entry_point = self.entry_points.entry(name.to_owned()).or_default();
            match option {
                "address" if value.ends_with("/udp") => {}
                "address" => {
                    entry_point.port = Some(value.trim_end_matches("/tcp").rsplit_once(':')?.1.parse().ok()?)
                }
                "asdefault" => entry_point.is_default = values::boolean(value)?,
                "http.redirections.entrypoint.to" => entry_point.redirects = true,
                "http.middlewares" => value.clone_into(&mut entry_point.middlewares),
                _ => {}
            }
        }
        if let Some(resolver) =
            name.strip_prefix("certificatesresolvers.").and_then(|rest| rest.split('.').next())
            && self.resolvers.iter().all(|known| known != resolver)
        {
            self.resolvers.push(resolver.to_owned());
        }
        match name {
            "serverstransport.forwardingtimeouts.dialtimeout" => {
                let timeout = values::duration(value)?;
                self.dial_timeout = if timeout.is_zero() { values::FOREVER } else { timeout };
            }
            "api.insecure" => self.has_open_dashboard = values::boolean(value)?,
            "core.defaultrulesyntax" => self.has_old_rules = value == "v2",
            "serverstransport.forwardingtimeouts.responseheadertimeout"
            | "providers.providersthrottleduration"
            | "providers.file.directory"
            | "providers.file.filename" => self.notices.push((ProxyProblem::Ignored, format!("--{name}"))),
            _ => {}
        }
        Some(())
    }

    /// The ports of the entry points in a list, or of the default ones for an empty list. None if no flag defines any.
    pub(super) fn ports_of(&self, list: &str) -> Option<Vec<u16>> {
        let has_defaults = self.entry_points.values().any(|entry_point| entry_point.is_default);
        let is_meant = |(name, entry_point): &(&String, &EntryPoint)| match list {
            "" => entry_point.is_default || !has_defaults,
            _ => values::items(list).any(|item| item == *name),
        };
        let ports = self.entry_points.iter().filter(is_meant).filter_map(|(_, entry_point)| entry_point.port);
        self.ports().map(|_| ports.collect())
    }

    /// The ports of all entry points. None if no flag defines any.
    pub(super) fn ports(&self) -> Option<Vec<u16>> {
        let ports: Vec<u16> = self.entry_points.values().filter_map(|entry_point| entry_point.port).collect();
        (!ports.is_empty()).then_some(ports)
    }

    /// The port on which it shows its dashboard to everybody: that of the entry point `traefik`, which it adds if no flag defines it.
    pub(super) fn dashboard_port(&self) -> Option<u16> {
        let port =
            self.entry_points.get("traefik").map_or(Some(DASHBOARD_PORT), |entry_point| entry_point.port);
        let is_taken =
            |(name, entry_point): (&String, &EntryPoint)| name != "traefik" && entry_point.port == port;
        port.filter(|_| {
            self.has_open_dashboard && self.rejection.is_none() && !self.entry_points.iter().any(is_taken)
        })
    }

    /// The middlewares that the entry points with these ports give to their routers.
    pub(super) fn middlewares_on(&self, ports: Option<&[u16]>) -> Vec<&str> {
        let is_used = |entry_point: &&EntryPoint| {
            entry_point.port.zip(ports).is_some_and(|(port, ports)| ports.contains(&port))
        };
        self.entry_points
            .values()
            .filter(is_used)
            .flat_map(|entry_point| values::items(&entry_point.middlewares))
            .collect()
    }

    /// The ports that send all clients to another one.
    pub(super) fn redirected_ports(&self) -> impl Iterator<Item = u16> {
        self.entry_points
            .values()
            .filter(|entry_point| entry_point.redirects)
            .filter_map(|entry_point| entry_point.port)
    }
}

fn is_off(value: &str) -> bool {
    values::boolean(value) == Some(false)
}

/// True if a flag, or one below it, turns something on.
fn has(settings: &[(String, String)], flag: &str) -> bool {
    settings.iter().any(|(name, value)| match name.strip_prefix(flag) {
        Some("") => !is_off(value),
        Some(rest) => rest.starts_with('.'),
        None => false,
    })
}

/// The provider that flags select, and what its flags begin with.
fn provider(settings: &[(String, String)]) -> (Provider, &'static str) {
    let has = |flag| has(settings, flag);
    if has("providers.swarm") {
        (Provider::Swarm, "providers.swarm.")
    } else if has("providers.docker.swarmmode") {
        (Provider::SwarmMode, "providers.docker.")
    } else if has("providers.docker") {
        (Provider::Unusable(ProxyProblem::NoSwarmProvider), "providers.docker.")
    } else if has("docker") {
        (Provider::Unusable(ProxyProblem::NotSimulated), "docker.")
    } else {
        (Provider::Assumed, "providers.swarm.")
    }
}
