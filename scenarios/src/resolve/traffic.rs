//! `traffic` in the timeline, and the `calls` of programs: senders, targets and client behaviour.
use std::sync::Arc;

use sim_core::kernel::SimDuration;
use sim_core::model::TransportProtocol;
use sim_core::model::setup::{ClientBehaviour, EntryCheck, Load, Origin, Spread, Traffic};
use stacks::Client;

use super::names::PlaceNames;
use super::reader::{HERE, Reader, number, position, positive, unit, word};
use super::{client_network, rates};
use crate::error::{Location, Problem};
use crate::file::{self, CallFile, CheckFile, TextOrTable, TrafficFile, YamlText};
use crate::units;
use crate::yaml::Spanned;

const CLIENTS_MAX: u64 = crate::limits::CLIENTS.max;
const RETRIES_MAX: u64 = crate::limits::RETRIES.max;
const PROTOCOLS: &[(&str, TransportProtocol)] =
    &[("tcp", TransportProtocol::Tcp), ("udp", TransportProtocol::Udp)];
/// The prefix for the addresses of all tasks of a service.
const TASKS_PREFIX: &str = "tasks.";
/// Default check of nodes, as in common load balancers: the interval, and how many results mark a node as down or up.
const CHECK: EntryCheck = EntryCheck { every: SimDuration::from_secs(2), falls: 3, rises: 2 };

/// The target of requests.
#[derive(Debug)]
pub(super) struct TrafficTarget {
    /// The name that clients inside the swarm resolve.
    pub(super) address: String,
    pub(super) service: String,
    pub(super) port: u16,
    pub(super) protocol: TransportProtocol,
    pub(crate) at: Location,
    /// The place of `host` or `path`, which only a proxy understands.
    pub(super) url_at: Option<Location>,
}

/// A traffic source of the timeline. The caller checks its name and target, because it knows all of them. Without
/// `for`, it lasts for `rest_of_run`.
pub(crate) fn source(
    reader: &mut Reader<'_>,
    file: &Spanned<TrafficFile>,
    names: &PlaceNames,
    files: &Client<'_>,
    rest_of_run: Option<SimDuration>,
) -> Option<(Traffic, TrafficTarget)> {
    let at = reader.place(file.at, HERE);
    let file = &file.value;
    let name = reader.given(&file.name, "name", Reader::plain_name);
    let target = target(reader, &file.to, file.protocol.as_ref());
    let protocol = target.as_ref().map_or(TransportProtocol::Tcp, |target| target.protocol);
    let origin = origin(reader, file, names, &at);
    let lasts = match &file.lasts {
        Some(text) => reader.given(text, "for", Reader::positive_duration),
        None => rest_of_run.or_else(|| {
            reader.reject(
                &at,
                Problem::MissingKey("for"),
                "write how long the source sends, such as `for: 30s`",
            )
        }),
    };
    let curve = rates::curve(reader, name.as_deref().unwrap_or_default(), file, files, lasts);
    let load = load(reader, file, curve.as_ref().map(rates::shortest_interval), &at);
    reader.setup.rate_curves.extend(name.clone().zip(curve.map(Arc::new)));
    let TrafficFile { keep_alive, dns, timeout, connect_timeout, retries, .. } = file;
    let keys = ClientFile { keep_alive, dns, timeout, connect_timeout, retries };
    let client = client(reader, keys, protocol);
    check_keys(reader, file, protocol);
    let client = ClientBehaviour { kept_connections: clients(reader, file, &client), ..client };
    client_network::of_source(reader, name.as_deref().unwrap_or_default(), file, protocol);
    let mut target = target?;
    let origin = origin?;
    let url = [file.host.as_ref(), file.path.as_ref()];
    super::proxy::of_source(reader, name.as_deref().unwrap_or_default(), url, &mut target);
    let TrafficTarget { address, service, port, .. } = &target;
    let address = address.clone();
    let service = service.clone();
    let port = *port;
    let name = name?;
    let load = load?;
    let lasts = lasts?;
    let traffic = Traffic { name, address, service, port, protocol, origin, load, client, lasts };
    Some((traffic, target))
}

/// A call that a program of an image makes. `number` counts the calls of the image, starting at one.
pub(super) fn call(
    reader: &mut Reader<'_>,
    file: &TextOrTable<CallFile>,
    image: &str,
    number: usize,
) -> Option<(Traffic, TrafficTarget)> {
    let (TextOrTable::Text(to) | TextOrTable::Table(Spanned { value: CallFile { to, .. }, .. })) = file;
    let mut target = target(reader, to, None)?;
    let mut behaviour = ClientBehaviour::default();
    let again = if number > 1 { format!("#{number}") } else { String::new() };
    let name = format!("{image}->{}{again}", target.service);
    if let TextOrTable::Table(call) = file {
        let CallFile { keep_alive, dns, timeout, connect_timeout, retries, .. } = &call.value;
        let keys = ClientFile { keep_alive, dns, timeout, connect_timeout, retries };
        behaviour = client(reader, keys, target.protocol);
        client_network::of_call(reader, &name, &call.value, target.protocol);
        let url = [call.value.host.as_ref(), call.value.path.as_ref()];
        super::proxy::of_source(reader, &name, url, &mut target);
    }
    let TrafficTarget { address, service, port, .. } = &target;
    let traffic = Traffic {
        name,
        address: address.clone(),
        service: service.clone(),
        port: *port,
        protocol: target.protocol,
        origin: Origin::Calls { image: image.to_owned() },
        load: Load::OnDemand,
        client: behaviour,
        lasts: SimDuration::ZERO,
    };
    Some((traffic, target))
}

/// A duration, or a distribution of durations.
pub(super) fn spread(reader: &mut Reader<'_>, spread: &file::DurationOrSpread) -> Option<Spread> {
    let table = match spread {
        TextOrTable::Text(text) => {
            return reader.given(text, HERE, Reader::duration).map(Spread::Constant);
        }
        TextOrTable::Table(table) => table,
    };
    let at = reader.place(table.at, HERE);
    let keys =
        [("uniform", table.value.uniform.is_some()), ("exponential", table.value.exponential.is_some())];
    reader.exactly_one(&keys, &at, "for a constant time, write only the time, such as `20ms`")?;
    match &table.value.uniform {
        Some(bounds) => {
            let (low, high) = reader.durations(bounds, "uniform", "[10ms, 30ms]")?;
            Some(Spread::Uniform(low, high))
        }
        None => {
            let mean = table.value.exponential.as_ref();
            let mean = reader.given(mean, "exponential", Reader::positive_duration);
            mean.map(Spread::Exponential)
        }
    }
}

/// `web:8080`, `dns:53/udp`; inside the swarm also `tasks.web:80` and `web.backend:80`. The protocol can also be a key
/// of its own.
pub(super) fn target(
    reader: &mut Reader<'_>,
    to: &YamlText,
    key: Option<&YamlText>,
) -> Option<TrafficTarget> {
    let key = reader.given(key, "protocol", protocol);
    reader.given(to, "to", |reader, text, at| {
        if let Some((scheme, _)) = text.split_once("://") {
            let help = format!("write a service and a port without `{scheme}://`, such as `web:80`");
            return reader.invalid(text, at, "traffic target", help);
        }
        let (text, suffix) = match text.rsplit_once('/') {
            Some((text, suffix)) => (text, Some(protocol(reader, suffix, at)?)),
            None => (text, None),
        };
        if key.zip(suffix).is_some_and(|(key, suffix)| key != suffix) {
            let problem = Problem::Contradiction("`to` and `protocol` name different protocols");
            reader.fail(at.clone(), problem, "remove one of them");
        }
        let protocol = suffix.or(key).unwrap_or_default();
        let parts = text.rsplit_once(':').filter(|(name, _)| !name.is_empty());
        let parts = parts.and_then(|(name, port)| Some((name, port.parse().ok().filter(|port| *port > 0)?)));
        let Some((address, port)) = parts else {
            let help = "write a service and a port from 1 to 65535, such as `web:8080`";
            return reader.invalid(text, at, "traffic target", help);
        };
        let service = address.strip_prefix(TASKS_PREFIX).unwrap_or(address);
        let service = service.split('.').next().unwrap_or(service).to_owned();
        Some(TrafficTarget {
            address: address.to_owned(),
            service,
            port,
            protocol,
            at: at.clone(),
            url_at: None,
        })
    })
}

/// A port that a program listens on: `80`, `53/udp`.
pub(super) fn listened_port(
    reader: &mut Reader<'_>,
    text: &str,
    at: &Location,
) -> Option<(TransportProtocol, u16)> {
    let (port, protocol) = match text.rsplit_once('/') {
        Some((port, suffix)) => (port, protocol(reader, suffix, at)?),
        None => (text, TransportProtocol::Tcp),
    };
    let port = positive("port", u64::from(u16::MAX))(reader, port, at)?;
    Some((protocol, u16::try_from(port).expect("it is at most the greatest port")))
}

/// A protocol that requests can use.
fn protocol(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<TransportProtocol> {
    if text.eq_ignore_ascii_case("sctp") {
        let problem = Problem::Contradiction("requests over SCTP are not simulated");
        let help = "an `sctp` port can be published, but requests can only use `tcp` or `udp`";
        return reader.reject(at, problem, help);
    }
    reader.word(text, at, "protocol", PROTOCOLS)
}

/// The origin of requests: outside or inside the swarm.
fn origin(reader: &mut Reader<'_>, file: &TrafficFile, names: &PlaceNames, at: &Location) -> Option<Origin> {
    let keys = [("through", file.through.is_some()), ("from", file.from.is_some())];
    let help = "use `through` for requests from outside the swarm, or `from` for requests from the tasks of a service";
    reader.exactly_one(&keys, at, help)?;
    let Some(through) = &file.through else {
        let service = reader.given(&file.from, "from", Reader::plain_name)?;
        return Some(Origin::Tasks { service });
    };
    let errors = reader.errors.len();
    let through = reader.hosts(names, through, "through");
    if through.is_empty() {
        if reader.errors.len() == errors {
            let problem = Problem::Contradiction("the list of hosts is empty");
            reader.fail(at.clone(), problem, "add hosts, or write `all`");
        }
        return None;
    }
    let check = file.check.as_ref().map(|check| reader.within("check", |reader| check_of(reader, check)));
    Some(Origin::Outside { through, check })
}

fn check_of(reader: &mut Reader<'_>, file: &Spanned<CheckFile>) -> EntryCheck {
    let CheckFile { every, falls, rises } = &file.value;
    let every = reader.given(every, "every", Reader::check_interval);
    let mut count =
        |text: &Option<YamlText>, key| reader.given(text, key, positive("number of checks", 1_000));
    let falls = count(falls, "falls");
    let rises = count(rises, "rises");
    EntryCheck {
        every: every.unwrap_or(CHECK.every),
        falls: falls.unwrap_or(CHECK.falls),
        rises: rises.unwrap_or(CHECK.rises),
    }
}

/// A rate, or users who wait for answers. `peak_interval` is that of the source's `rates`.
fn load(
    reader: &mut Reader<'_>,
    file: &TrafficFile,
    peak_interval: Option<SimDuration>,
    at: &Location,
) -> Option<Load> {
    let keys =
        [("rate", file.rate.is_some()), ("rates", file.rates.is_some()), ("users", file.users.is_some())];
    let help = "use `rate` for a constant rate, `rates` for one that varies, or `users` for clients that wait for each answer";
    reader.exactly_one(&keys, at, help)?;
    if file.users.is_some() { users(reader, file, at) } else { rate(reader, file, peak_interval) }
}

/// Requests that do not wait for earlier ones.
fn rate(reader: &mut Reader<'_>, file: &TrafficFile, peak_interval: Option<SimDuration>) -> Option<Load> {
    let interval = reader.given(&file.rate, "rate", unit(units::rate)).or(peak_interval);
    let pattern = word("arrival pattern", &[("constant", false), ("poisson", true)]);
    let is_poisson = reader.given(&file.arrivals, "arrivals", pattern);
    let interval = interval?;
    Some(if is_poisson == Some(true) { Load::Poisson(interval) } else { Load::Constant(interval) })
}

/// Users who wait for each answer.
fn users(reader: &mut Reader<'_>, file: &TrafficFile, at: &Location) -> Option<Load> {
    let users = reader.given(&file.users, "users", positive("number of users", CLIENTS_MAX));
    let Some(think) = &file.think else {
        let help = "write how long users pause between an answer and their next request, such as `think: 1s`";
        return reader.reject(at, Problem::MissingKey("think"), help);
    };
    let think = reader.within("think", |reader| spread(reader, think))?;
    Some(Load::Users { users: users?, think })
}

/// Reports keys that do not apply here.
fn check_keys(reader: &mut Reader<'_>, file: &TrafficFile, protocol: TransportProtocol) {
    let inside = file.from.is_some();
    let (check, clients) = (position(&file.check), position(&file.clients));
    let think = file.think.as_ref().map(TextOrTable::at);
    let is_udp = protocol == TransportProtocol::Udp;
    let keys = [
        ("check", check, inside, "it requires `through`"),
        ("check", check, is_udp && !inside, "a UDP port cannot be checked by connecting to it"),
        ("dns", position(&file.dns), !inside, "it requires `from`"),
        (
            "arrivals",
            position(&file.arrivals),
            file.rate.is_none() && file.rates.is_none(),
            "it requires `rate`",
        ),
        ("repeat", position(&file.repeat), file.rates.is_none(), "it requires `rates`"),
        ("think", think, file.users.is_none(), "it requires `users`"),
        ("clients", clients, file.users.is_some(), "`users` already sets the number of clients"),
        ("clients", clients, inside, "with `from`, the tasks are the clients"),
    ];
    for (key, position, is_wrong, reason) in keys {
        reader.forbid(key, position.filter(|_| is_wrong), reason, "");
    }
}

/// The number of kept connections: one per client, if clients keep them.
fn clients(reader: &mut Reader<'_>, file: &TrafficFile, client: &ClientBehaviour) -> u32 {
    let clients = reader.given(&file.clients, "clients", positive("number of clients", CLIENTS_MAX));
    client.kept_connections * clients.unwrap_or(1)
}

/// The keys for the behaviour of a client.
struct ClientFile<'a> {
    keep_alive: &'a Option<YamlText>,
    dns: &'a Option<YamlText>,
    timeout: &'a Option<YamlText>,
    connect_timeout: &'a Option<YamlText>,
    retries: &'a Option<YamlText>,
}

fn client(reader: &mut Reader<'_>, file: ClientFile<'_>, protocol: TransportProtocol) -> ClientBehaviour {
    let usual = ClientBehaviour::default();
    let timeout = reader.given(file.timeout, "timeout", Reader::positive_duration);
    let timeout = timeout.unwrap_or(usual.timeout);
    let connect = reader.given(file.connect_timeout, "connect_timeout", Reader::positive_duration);
    let keeps = reader.given(file.keep_alive, "keep_alive", Reader::boolean).unwrap_or(false);
    let mode = word("DNS mode", &[("each", false), ("cached", true)]);
    let keeps_addresses = reader.given(file.dns, "dns", mode);
    let retries = reader.given(file.retries, "retries", number("number of retries", RETRIES_MAX));
    if protocol == TransportProtocol::Udp {
        let reason = "UDP has no connections";
        let help = "use `timeout` instead";
        reader.forbid("connect_timeout", position(file.connect_timeout), reason, help);
    } else if let (Some(text), Some(connect)) = (file.connect_timeout, connect)
        && connect > timeout
    {
        let at = reader.place(text.at, "connect_timeout");
        let problem = Problem::Contradiction("`connect_timeout` is longer than `timeout`");
        reader.fail(at, problem, format!("`timeout` is {timeout} and includes the time to connect"));
    }
    ClientBehaviour {
        connect_timeout: connect.unwrap_or(usual.connect_timeout.min(timeout)),
        timeout,
        retries: retries.unwrap_or(0) as u8,
        kept_connections: u32::from(keeps),
        keeps_addresses: keeps_addresses.unwrap_or(false),
    }
}
