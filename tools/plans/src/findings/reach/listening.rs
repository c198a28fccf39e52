//! What shows on which ports the program of a service listens.
use sim_core::model::command::ServiceCreate;
use sim_core::model::{ContainerSpec, FileReference, HostId, PortConfig, ServiceSpec, TransportProtocol};

use super::{Layout, variable};

/// Variables that give many programs their port.
const PORT_VARIABLES: [&str; 5] = ["PORT", "HTTP_PORT", "SERVER_PORT", "APP_PORT", "LISTEN_PORT"];
/// The usual ports of programs that only other services should reach.
const INTERNAL_PORTS: [(u16, &str); 12] = [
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
pub(crate) fn internal_program(port: u16) -> Option<&'static str> {
    INTERNAL_PORTS.iter().find(|(usual_port, _)| *usual_port == port).map(|(_, name)| *name)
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
    ports.extend(ports_after(&check, &["localhost:", "127.0.0.1:"]).map(|port| (port, "its health check")));
    if ["//localhost/", "//127.0.0.1/"].iter().any(|url| format!("{check}/").contains(&format!("http:{url}")))
    {
        ports.push((80, "its health check"));
    }
    ports
}

/// The ports that the command tells the program to listen on, each with the words `its command`.
fn of_command(container: &ContainerSpec) -> Vec<(u16, &'static str)> {
    let command = [&container.command[..], &container.args[..]].concat().join(" ");
    ports_after(&command, &["0.0.0.0:", "--port=", "--port "]).map(|port| (port, "its command")).collect()
}

/// The ports in the command, and in variables that seem to be about the program itself, each with its setting.
fn configured_ports(container: &ContainerSpec) -> Vec<(u16, &str)> {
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

/// If a setting moves the program away from `port`: a clause that says so, and the new port.
pub(crate) fn moved(old: &ServiceSpec, new: &ServiceSpec, port: u16) -> Option<(String, u16)> {
    let before = configured_ports(&old.task.container);
    let now = configured_ports(&new.task.container);
    // Programs are also told their published port, for the links that they make.
    let is_announced = |number: u16| {
        let mut published = new.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        published.any(|mapping| (mapping.published_port, mapping.target_port) == (number, port))
    };
    let is_successor = |(number, setting): &&(u16, &str)| {
        before.contains(&(port, setting)) && (!is_announced(*number) || *setting == "PORT")
    };
    let (number, setting) =
        now.iter().find(is_successor).filter(|_| now.iter().all(|(new_port, _)| *new_port != port))?;
    Some((format!("{setting} changes from {port} to {number}"), *number))
}

/// The port numbers in `text` that directly follow one of `marks`.
fn ports_after<'a>(text: &'a str, marks: &'a [&str]) -> impl Iterator<Item = u16> + 'a {
    let rests = marks.iter().flat_map(move |mark| text.split(*mark).skip(1));
    rests.filter_map(|rest| rest.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok())
}

/// True if the number `port` occurs in a variable, the command or the health check of `service`.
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

/// The target port to which the published `port` leads. `None` if the container may also listen on `port` itself.
pub(crate) fn mapped_target(service: &ServiceCreate, port: u16) -> Option<u16> {
    let is_container_port =
        published(service).any(|mapping| mapping.target_port == port) || mentions(service, port);
    published(service)
        .find(|mapping| mapping.published_port == port && !is_container_port)
        .map(|mapping| mapping.target_port)
}

/// True if nothing differs that could make the program listen elsewhere.
pub(crate) fn is_same_program(left: &ServiceCreate, right: &ServiceCreate) -> bool {
    let left = &left.spec.task.container;
    let right = &right.spec.task.container;
    let names = |files: &[FileReference]| files.iter().map(|file| file.name.clone()).collect();
    let configs: [Vec<String>; 2] = [names(&left.configs), names(&right.configs)];
    (&left.image, &left.command, &left.args) == (&right.image, &right.command, &right.args)
        && left.env.len() == right.env.len()
        && left.env.iter().all(|variable| right.env.contains(variable))
        && left.mounts.iter().map(|mount| &mount.target).eq(right.mounts.iter().map(|mount| &mount.target))
        && configs[0] == configs[1]
}
