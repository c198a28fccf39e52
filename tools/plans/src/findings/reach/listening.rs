//! What shows on which ports the program of a service listens.
use sim_core::model::command::ServiceCreate;
use sim_core::model::{ContainerSpec, FileReference, HostId, PortConfig, ServiceSpec, TransportProtocol};

use super::{Layout, variable};

/// Variables that give many programs their port.
const PORT_VARIABLES: [&str; 5] = ["PORT", "HTTP_PORT", "SERVER_PORT", "APP_PORT", "LISTEN_PORT"];
/// The usual ports of programs that only other services should reach.
const INNER_PORTS: [(u16, &str); 12] = [
    (1433, "SQL Server"),
    (2181, "ZooKeeper"),
    (2375, "the Docker API"),
    (3306, "MySQL"),
    (4222, "NATS"),
    (5432, "PostgreSQL"),
    (5672, "RabbitMQ"),
    (5984, "CouchDB"),
    (6379, "Redis"),
    (9200, "Elasticsearch"),
    (11211, "Memcached"),
    (27017, "MongoDB"),
];

/// The database, cache or queue that usually has a port.
pub(crate) fn inner_program(port: u16) -> Option<&'static str> {
    INNER_PORTS.iter().find(|(own, _)| *own == port).map(|(_, name)| *name)
}

/// All TCP ports of a known or described image. None if they are unknown, or if the service may move them.
pub(crate) fn of_image(service: &ServiceCreate, layout: &Layout<'_>) -> Option<Vec<u16>> {
    let profile = layout.setup.images.profile(&service.spec.task.container.image, HostId(0));
    let tcp =
        profile.server.ports.as_ref()?.iter().filter(|(protocol, _)| *protocol == TransportProtocol::Tcp);
    Some(tcp.map(|(_, port)| *port).collect::<Vec<_>>()).filter(|ports| !ports.is_empty())
}

/// The ports that the settings of a service give its program, each with the setting.
pub(crate) fn of_settings(service: &ServiceCreate) -> Vec<(u16, &'static str)> {
    let container = &service.spec.task.container;
    let of_variable = |name: &'static str| Some((variable(service, name)?.parse().ok()?, name));
    let mut ports: Vec<(u16, &str)> = PORT_VARIABLES.into_iter().filter_map(of_variable).collect();
    ports.extend(of_command(container));
    let check = container.health.as_ref().map(|check| check.test.join(" ")).unwrap_or_default();
    ports.extend(after(&check, &["localhost:", "127.0.0.1:"]).map(|port| (port, "its health check")));
    if ["//localhost/", "//127.0.0.1/"].iter().any(|url| format!("{check}/").contains(&format!("http:{url}")))
    {
        ports.push((80, "its health check"));
    }
    ports
}

fn of_command(container: &ContainerSpec) -> Vec<(u16, &'static str)> {
    let command = [&container.command[..], &container.args[..]].concat().join(" ");
    after(&command, &["0.0.0.0:", "--port=", "--port "]).map(|port| (port, "its command")).collect()
}

/// The ports in the command, and in variables that seem to be about the program itself, each with its setting.
fn own_ports(container: &ContainerSpec) -> Vec<(u16, &str)> {
    let variables = || container.env.iter().filter_map(|variable| variable.split_once('='));
    let is_for_peer = |name: &str| {
        let prefix = name.strip_suffix("PORT").filter(|prefix| !prefix.is_empty());
        let is_host = |other: &str| {
            matches!(
                prefix.and_then(|prefix| other.strip_prefix(prefix)),
                Some("HOST" | "HOSTNAME" | "SERVER")
            )
        };
        variables().any(|(other, value)| is_host(other) && value != "0.0.0.0")
    };
    let mut ports: Vec<(u16, &str)> = of_command(container);
    for (name, value) in variables() {
        let is_port = name.split(['_', '.']).any(|word| word.eq_ignore_ascii_case("port"));
        let number = match value.rsplit_once(':') {
            Some(("" | "0.0.0.0" | "http://0.0.0.0" | "http://+" | "http://*", number)) => Some(number),
            Some(_) | None => {
                Some(value).filter(|value| is_port && value.parse::<u16>().is_ok() && !is_for_peer(name))
            }
        };
        ports.extend(number.and_then(|number| number.parse().ok()).map(|port| (port, name)));
    }
    ports
}

/// If a setting has moved the program away from a port: that in words, and the new port.
pub(crate) fn moved(old: &ServiceSpec, new: &ServiceSpec, port: u16) -> Option<(String, u16)> {
    let (before, now) = (own_ports(&old.task.container), own_ports(&new.task.container));
    // Programs are also told their published port, for the links that they make.
    let is_announced = |number: u16| {
        let mut published = new.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        published.any(|own| (own.published_port, own.target_port) == (number, port))
    };
    let is_successor = |(number, setting): &&(u16, &str)| {
        before.contains(&(port, setting)) && (!is_announced(*number) || *setting == "PORT")
    };
    let (number, setting) =
        now.iter().find(is_successor).filter(|_| now.iter().all(|(own, _)| *own != port))?;
    Some((format!("{setting} changes from {port} to {number}"), *number))
}

/// The numbers that follow one of some marks.
fn after<'a>(text: &'a str, marks: &'a [&str]) -> impl Iterator<Item = u16> + 'a {
    let rests = marks.iter().flat_map(move |mark| text.split(*mark).skip(1));
    rests.filter_map(|rest| rest.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok())
}

/// True if a variable, the command or the health check of a service has a number.
pub(crate) fn mentions(service: &ServiceCreate, port: u16) -> bool {
    let container = &service.spec.task.container;
    let check = container.health.iter().flat_map(|check| &check.test);
    let texts = container.env.iter().chain(&container.command).chain(&container.args).chain(check);
    texts.flat_map(|text| text.split(|c: char| !c.is_ascii_digit())).any(|number| number.parse() == Ok(port))
}

/// The ports that a service publishes.
pub(crate) fn published(service: &ServiceCreate) -> impl Iterator<Item = &PortConfig> {
    service.spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports)
}

/// The port of the container behind a number that is only a published one.
pub(crate) fn behind(service: &ServiceCreate, port: u16) -> Option<u16> {
    let is_own = published(service).any(|own| own.target_port == port) || mentions(service, port);
    published(service).find(|own| own.published_port == port && !is_own).map(|own| own.target_port)
}

/// True if nothing differs that could make the program listen elsewhere.
pub(crate) fn is_same_program(one: &ServiceCreate, other: &ServiceCreate) -> bool {
    let (one, other) = (&one.spec.task.container, &other.spec.task.container);
    let names = |files: &[FileReference]| files.iter().map(|file| file.name.clone()).collect();
    let configs: [Vec<String>; 2] = [names(&one.configs), names(&other.configs)];
    (&one.image, &one.command, &one.args) == (&other.image, &other.command, &other.args)
        && one.env.len() == other.env.len()
        && one.env.iter().all(|variable| other.env.contains(variable))
        && one.mounts.iter().map(|mount| &mount.target).eq(other.mounts.iter().map(|mount| &mount.target))
        && configs[0] == configs[1]
}
