//! Which services name which in their environment. A service that names another one is taken to call it.
#![expect(clippy::must_use_candidate, reason = "only the crates of this workspace call these functions")]
use sim_core::kernel::SortedMap;
use sim_core::model::ContainerSpec;
use sim_core::model::command::{STACK_LABEL, ServiceCreate};

/// Words in the name of a variable that say that its value is a host.
const HOST_WORDS: [&str; 17] = [
    "ADDR",
    "ADDRESS",
    "ADDRESSES",
    "BROKER",
    "BROKERS",
    "CONNECT",
    "ENDPOINT",
    "ENDPOINTS",
    "HOSTNAME",
    "NODES",
    "PEERS",
    "SEEDS",
    "SERVER",
    "SERVERS",
    "UPSTREAM",
    "URI",
    "URL",
];
/// Words of variables that list names which the program accepts or announces, and does not connect to.
const NOT_CALLED_WORDS: [&str; 11] = [
    "ADVERTISE",
    "ADVERTISED",
    "ALLOW",
    "ALLOWED",
    "CORS",
    "LETSENCRYPT",
    "ORIGIN",
    "ORIGINS",
    "TRUSTED",
    "VIRTUAL",
    "WHITELIST",
];
/// Last words of variables in which `redis:7` or `admin:1234` is something else than a host with a port.
const NO_ADDRESS_WORDS: [&str; 10] =
    ["AUTH", "CREDENTIALS", "IMAGE", "OWNER", "PASS", "PASSWORD", "TAG", "USER", "USERS", "VERSION"];
/// Keys that give the host in a connection string such as `host=db port=5432`.
const HOST_KEYS: [&str; 3] = ["host", "server", "source"];
/// Schemes of URLs in which the part after `//` names a bucket or a file.
const SCHEMES_WITHOUT_HOST: [&str; 6] = ["file", "gs", "s3", "sqlite", "sqlite3", "unix"];

/// A variable of one service that names another service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    /// The full name of the service that has the variable.
    pub caller: String,
    /// The name of the variable.
    pub variable: String,
    /// The name in its value: `db`, `shop_db`, `tasks.db` or an alias.
    pub host: String,
    /// The port beside that name, or in the variable that goes with it: `DB_PORT` for `DB_HOST`.
    pub port: Option<u16>,
    /// The full name of the service that it means.
    pub service: String,
    /// True if that service has the name on a network of the caller. Otherwise the name does not resolve.
    pub resolves: bool,
}

/// Services by their names and aliases.
pub struct Directory<'a>(SortedMap<String, Vec<&'a ServiceCreate>>);

impl<'a> Directory<'a> {
    /// The names and aliases of these services.
    pub fn of(services: &[&'a ServiceCreate]) -> Self {
        let mut by_name: SortedMap<String, Vec<&ServiceCreate>> = SortedMap::new();
        for service in services {
            let aliases = service.networks.iter().flat_map(|network| &network.aliases);
            for name in aliases.chain([&service.spec.annotations.name]) {
                by_name.entry(name.to_ascii_lowercase()).or_default().push(service);
            }
        }
        Directory(by_name)
    }

    /// The other service that a caller means by a host, and whether the name resolves.
    pub fn find(&self, caller: &ServiceCreate, host: &str) -> Option<(&'a ServiceCreate, bool)> {
        let container = &caller.spec.task.container;
        let name = host.strip_prefix("tasks.").unwrap_or(host).to_ascii_lowercase();
        let is_local = container.hostname == host
            || container.hosts.iter().any(|line| line.split([' ', ':']).any(|word| word == host));
        let owners = self.0.get(&name).filter(|_| !is_local);
        resolve_name(caller, &name, owners?)
    }
}

/// The calls among these services, by caller. Of several variables with the same host and port, the first one counts.
/// The names and aliases of these services.
pub fn of(services: &[&ServiceCreate]) -> Vec<Call> {
    let directory = Directory::of(services);
    let mut calls: Vec<Call> = Vec::new();
    for caller in services {
        let first_of_caller = calls.len();
        let container = &caller.spec.task.container;
        let addresses = hosts(container).into_iter().map(|found| (found, true));
        for ((variable, host, port), is_address) in
            addresses.chain(namesakes(container).map(|found| (found, false)))
        {
            let Some((service, resolves)) = directory.find(caller, host) else {
                continue;
            };

            let is_new = calls[first_of_caller..]
                .iter()
                .all(|known| known.host != host || is_address && known.port != port);
            if is_new && (is_address || resolves) {
                calls.push(Call {
                    caller: caller.spec.annotations.name.clone(),
                    variable: variable.to_owned(),
                    host: host.to_owned(),
                    port,
                    service: service.spec.annotations.name.clone(),
                    resolves,
                });
            }
        }
    }
    calls
}

/// The calls that variables show, followed by the calls to addresses in commands, such as `db:5432`. The latter have no
/// variable. A command may also only wait for a service once, so they say what a program needs and not where requests
/// go.
pub fn with_commands(services: &[&ServiceCreate]) -> Vec<Call> {
    let directory = Directory::of(services);
    let mut calls = of(services);
    for caller in services {
        let container = &caller.spec.task.container;
        for (host, port) in
            container.command.iter().chain(&container.args).flat_map(|word| addresses("", word))
        {
            calls.extend(directory.find(caller, host).map(|(service, resolves)| Call {
                caller: caller.spec.annotations.name.clone(),
                variable: String::new(),
                host: host.to_owned(),
                port,
                service: service.spec.annotations.name.clone(),
                resolves,
            }));
        }
    }
    calls
}

/// What may be host names in the environment of a container, each as variable, host and port.
pub fn hosts(container: &ContainerSpec) -> Vec<(&str, &str, Option<u16>)> {
    let variables: SortedMap<&str, &str> =
        container.env.iter().filter_map(|variable| variable.split_once('=')).collect();
    let mut hosts = Vec::new();
    for (&variable, &value) in &variables {
        let found = addresses(variable, value).into_iter();
        hosts.extend(
            found.map(|(host, port)| (variable, host, port.or_else(|| port_beside(variable, &variables)))),
        );
    }
    hosts
}

/// The variables whose value is their own name, as in `DB=db`. That is a host only if it resolves.
fn namesakes(container: &ContainerSpec) -> impl Iterator<Item = (&str, &str, Option<u16>)> {
    let variables = container.env.iter().filter_map(|variable| variable.split_once('='));
    let is_namesake = |(variable, value): &(&str, &str)| {
        variable.eq_ignore_ascii_case(value)
            && !NO_ADDRESS_WORDS.iter().any(|word| word.eq_ignore_ascii_case(variable))
    };
    variables.filter(is_namesake).map(|(variable, value)| (variable, value, None))
}

/// The service that a caller means by a name, and whether the name resolves. None if it means itself, or none of these.
fn resolve_name<'a>(
    caller: &ServiceCreate,
    name: &str,
    owners: &[&'a ServiceCreate],
) -> Option<(&'a ServiceCreate, bool)> {
    let is_full_name = |owner: &ServiceCreate| owner.spec.annotations.name.eq_ignore_ascii_case(name);
    let resolves = |owner: &ServiceCreate| {
        owner.networks.iter().any(|network| {
            caller.networks.iter().any(|attachment| attachment.network == network.network)
                && (is_full_name(owner)
                    || network.aliases.iter().any(|alias| alias.eq_ignore_ascii_case(name)))
        })
    };
    let is_in_same_stack = |owner: &ServiceCreate| {
        owner.spec.annotations.labels.get(STACK_LABEL) == caller.spec.annotations.labels.get(STACK_LABEL)
    };
    if owners.iter().any(|owner| owner.spec.annotations.name == caller.spec.annotations.name) {
        return None;
    }
    let known =
        owners.iter().filter(|owner| resolves(owner) || is_in_same_stack(owner) || is_full_name(owner));
    let owner = known.min_by_key(|owner| (!resolves(owner), !is_in_same_stack(owner)))?;
    Some((owner, resolves(owner)))
}

/// What may be host names in the value of a variable, each with its port.
pub fn addresses<'a>(variable: &str, value: &'a str) -> Vec<(&'a str, Option<u16>)> {
    let variable = variable.to_ascii_uppercase();
    let words: Vec<&str> = variable.split(['_', '.', '-']).collect();
    let last = words.iter().rfind(|word| word.parse::<u32>().is_err()).copied().unwrap_or_default();
    if variable == "NO_PROXY" || words.iter().any(|word| NOT_CALLED_WORDS.contains(word)) {
        return Vec::new();
    }
    let is_host = variable != "HOSTNAME"
        && (HOST_WORDS.contains(&last) || last.ends_with("HOST") || last.ends_with("HOSTS"));
    let mut found = Vec::new();
    for item in value.split(|letter: char| letter.is_whitespace() || ",;\"'[]{}".contains(letter)) {
        let Some((address, is_certain)) = address_in(item, is_host) else { continue };
        match address.split_once(':').map(|(host, port)| (host, port.parse::<u16>().ok())) {
            Some((host, port)) if is_certain => found.push((host, port)),
            // Lower numbers are versions.
            Some((host, Some(port @ 21..))) if !NO_ADDRESS_WORDS.contains(&last) => {
                found.push((host, Some(port)))
            }
            None if is_certain => found.push((address, None)),
            Some(_) | None => {}
        }
    }
    found
}

/// The part of a URL, a connection string or a word that may be `host` or `host:port`, and whether it certainly is.
/// `is_host` says that the name of its variable promises a host. None for a URL that has no host.
fn address_in(item: &str, is_host: bool) -> Option<(&str, bool)> {
    let (address, is_certain) = if let Some((scheme, rest)) = item.split_once("://") {
        let scheme = scheme.rsplit(|letter: char| !letter.is_ascii_alphanumeric()).next().unwrap_or(scheme);
        if SCHEMES_WITHOUT_HOST.contains(&scheme) {
            return None;
        }
        // A password may contain a slash, and a query an at sign.
        let rest = rest.split('?').next().unwrap_or(rest);
        (rest.rsplit('@').next().unwrap_or(rest), true)
    } else if let Some((_, rest)) = item.split_once("tcp(") {
        (rest, true)
    } else if let Some((key, rest)) = item.split_once('=').filter(|(key, _)| !key.contains('?')) {
        (rest, HOST_KEYS.iter().any(|known| key.eq_ignore_ascii_case(known)))
    } else if let Some((_, rest)) = item.rsplit_once('@') {
        (rest, false)
    } else {
        (item, is_host && !item.contains('/'))
    };
    Some((address.split(['/', '#', ')']).next().unwrap_or(address), is_certain))
}

/// The value of `DB_PORT` for `DB_HOST`.
fn port_beside(variable: &str, variables: &SortedMap<&str, &str>) -> Option<u16> {
    let prefix =
        ["HOST", "HOSTNAME", "SERVER", "ADDR"].iter().find_map(|word| variable.strip_suffix(word))?;
    // `PORT` alone is where the program itself listens.
    variables.get(format!("{prefix}PORT").as_str()).filter(|_| !prefix.is_empty())?.parse().ok()
}
