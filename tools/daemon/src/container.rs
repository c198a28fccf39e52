//! A container as clients see it, whether it belongs to a task or is standalone.
mod mounts;

use std::net::Ipv4Addr;
use std::sync::Arc;

use docker_api::{
    ContainerCreateRequest, EndpointConfig, EndpointIpamConfig, Healthcheck, Nanoseconds, RawHostConfig,
};
use serde_json::{Map, Value, json};
use sim_core::View;
use sim_core::client::{ContainerDetails, ContainerEndpoint, has_terminal, with_digest};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::program::image_defaults::{exposed_ports, full_command};
use sim_core::model::program::usual::command_line;
use sim_core::model::spec::HealthConfig;
use sim_core::model::standalone::{CheckRun, HealthRecord, HostPort, NetworkRequest, Standalone};
use sim_core::model::{HostId, Labels, NetworkAttachment, Task};

use self::mounts::MountPoint;
use crate::clock::Clock;
use crate::http::merge_patch;

/// Go's zero time, which stands for "not yet".
const NEVER: &str = "0001-01-01T00:00:00Z";

#[derive(Clone, Debug)]
pub(crate) struct Container {
    pub(crate) id: String,
    /// Without a leading slash.
    pub(crate) name: String,
    pub(crate) image: String,
    pub(crate) command: Vec<String>,
    /// As `NAME=value`.
    pub(crate) env: Vec<String>,
    pub(crate) hostname: String,
    pub(crate) has_terminal: bool,
    pub(crate) labels: Labels,
    pub(crate) created_at: SimTime,
    pub(crate) started_at: Option<SimTime>,
    /// When it exited, and with which code.
    pub(crate) exited: Option<(SimTime, i32)>,
    pub(crate) oom_killed: bool,
    pub(crate) health: Option<&'static str>,
    /// Empty for the container of a task.
    pub(crate) checks: HealthRecord,
    /// The column `STATUS` of `docker ps`.
    pub(crate) status: String,
    pub(crate) ports: Vec<PublishedPort>,
    pub(crate) network_mode: String,
    pub(crate) endpoints: Vec<Endpoint>,
    pub(crate) mounts: Vec<MountPoint>,
    /// The task that the container runs. A standalone container has a made-up one.
    pub(crate) task: Arc<Task>,
    pub(crate) standalone: Option<Arc<Standalone>>,
    pub(crate) state: &'static str,
    pub(crate) image_id: String,
    /// Further fields of `Config`, which are only shown.
    pub(crate) config: Value,
    /// `HostConfig`, which is only shown.
    pub(crate) host_config: Value,
}

#[derive(Clone, Debug)]
pub(crate) struct PublishedPort {
    pub(crate) host_ip: String,
    pub(crate) host_port: u16,
    pub(crate) container_port: u16,
    pub(crate) protocol: String,
}

/// The connection of a container to a network.
#[derive(Clone, Debug, Default)]
pub(crate) struct Endpoint {
    pub(crate) id: String,
    pub(crate) network_id: String,
    pub(crate) network_name: String,
    pub(crate) address: Option<Ipv4Addr>,
    pub(crate) prefix_bits: u8,
    pub(crate) gateway: Option<Ipv4Addr>,
    pub(crate) config: EndpointConfig,
}

impl Container {
    pub(crate) fn of(details: ContainerDetails, host: HostId, view: View<'_>) -> Self {
        let state = details.state();
        let standalone = details.standalone.as_deref();
        let container = &details.container;
        let task = &details.container.task;
        let spec = &task.spec.container;
        let ports = details.ports.iter().map(|HostPort { address, port }| PublishedPort {
            host_ip: address.to_string(),
            host_port: port.published_port,
            container_port: port.target_port,
            protocol: port.protocol.name().to_owned(),
        });
        let words = [&spec.command[..], &spec.args].concat();
        let mut config = json!({ "User": spec.user, "WorkingDir": spec.directory, "Cmd": words });
        merge_patch(&mut config, json!({ "Healthcheck": spec.health.as_ref().map(healthcheck) }));
        let mode = standalone.map_or("default", |standalone| {
            standalone.spec.networks.first().map_or("bridge", |first| &first.network)
        });
        let (config, host_config) = standalone
            .and_then(|standalone| as_sent(&standalone.spec.request))
            .unwrap_or((config, json!({ "NetworkMode": mode })));
        let endpoints = match standalone {
            Some(standalone) => standalone
                .connections
                .iter()
                .zip(&details.endpoints)
                .map(|(connection, place)| Endpoint::of(&container.id, &connection.request, place))
                .collect(),
            None => task.networks.iter().map(|network| Endpoint::of_task(network, view.seed())).collect(),
        };
        Container {
            has_terminal: has_terminal(spec),
            ports: ports.collect(),
            endpoints,
            mounts: MountPoint::of_task(task, host, view),
            network_mode: mode.to_owned(),
            host_config,
            config,
            state,
            image_id: format!("sha256:{}", details.image_id),
            task: Arc::clone(task),
            standalone: details.standalone,
            hostname: details.hostname,
            env: details.env,
            id: details.container.id,
            name: details.container.name,
            image: details.container.image,
            command: details.container.command,
            labels: details.container.labels,
            created_at: details.container.created_at,
            started_at: details.container.started_at,
            exited: details.container.exited,
            oom_killed: details.container.oom_killed,
            health: details.container.health,
            checks: details.checks.unwrap_or_default(),
            status: details.container.status,
        }
    }

    pub(crate) fn is_running(&self) -> bool {
        self.started_at.is_some() && self.exited.is_none()
    }

    pub(crate) fn exit_code(&self) -> Option<i32> {
        self.exited.map(|(_, code)| code)
    }

    pub(crate) fn endpoint(&self, network_id: &str) -> Option<&Endpoint> {
        self.endpoints.iter().find(|endpoint| endpoint.network_id == network_id)
    }

    /// The TCP ports that its image exposes and that are not published, while it runs.
    pub(crate) fn exposed_ports(&self) -> impl Iterator<Item = u16> {
        let is_published =
            |number| self.ports.iter().any(|port| port.container_port == number && port.protocol == "tcp");
        exposed_ports(&self.image)
            .iter()
            .copied()
            .filter(move |port| self.is_running() && !is_published(*port))
    }

    /// An item of `GET /containers/json`.
    pub(crate) fn summary_json(&self, clock: Clock) -> Value {
        let ports = self.ports.iter().map(|port| {
            json!({
                "IP": port.host_ip, "PrivatePort": port.container_port, "PublicPort": port.host_port,
                "Type": port.protocol,
            })
        });
        let exposed = self.exposed_ports().map(|port| json!({ "PrivatePort": port, "Type": "tcp" }));
        json!({
            "Id": self.id, "Names": [format!("/{}", self.name)], "Image": self.image, "ImageID": self.image_id,
            "Command": command_line(&full_command(&self.image, &self.command, &[])), "Created": clock.unix_seconds(self.created_at),
            "Ports": Value::from_iter(exposed.chain(ports)), "Labels": self.labels, "State": self.state, "Status": self.status,
            "HostConfig": { "NetworkMode": self.network_mode },
            "NetworkSettings": { "Networks": self.networks_json() }, "Mounts": self.mounts_json(),
        })
    }

    /// The response to `GET /containers/ID/json`.
    pub(crate) fn inspect_json(&self, clock: Clock) -> Value {
        let time = |time: Option<SimTime>| time.map_or(NEVER.to_owned(), |time| clock.rfc3339(time));
        let mut state = json!({
            "Status": self.state, "Running": self.is_running(), "Paused": false, "Restarting": self.state == "restarting",
            "OOMKilled": self.oom_killed, "Dead": false, "Pid": 0, "ExitCode": self.exit_code().unwrap_or(0),
            "Error": "",
            "StartedAt": time(self.started_at), "FinishedAt": time(self.exited.map(|(time, _)| time)),
        });
        let health = self.health.map(|status| self.health_json(status, clock));
        merge_patch(&mut state, json!({ "Health": health }));
        let mut config = self.config.clone();
        let known = json!({
            "Hostname": self.hostname, "Env": self.env, "Image": self.image, "Labels": self.labels,
            "Tty": self.has_terminal,
        });
        merge_patch(&mut config, known);
        let ports = self.ports.iter().map(|port| {
            let binding = json!({ "HostIp": port.host_ip, "HostPort": port.host_port.to_string() });
            (format!("{}/{}", port.container_port, port.protocol), json!([binding]))
        });
        let (path, args) =
            self.command.split_first().map_or(("", &[][..]), |(path, args)| (path.as_str(), args));
        json!({
            "Id": self.id, "Created": clock.rfc3339(self.created_at), "Path": path, "Args": args, "State": state,
            "Image": self.image_id, "Name": format!("/{}", self.name), "RestartCount": self.standalone.as_ref().map_or(0, |standalone| standalone.restart_count()),
            "HostConfig": self.host_config, "Mounts": self.mounts_json(), "Config": config,
            "NetworkSettings": { "Ports": Map::from_iter(ports), "Networks": self.networks_json() },
        })
    }

    fn health_json(&self, status: &str, clock: Clock) -> Value {
        let entry = |run: &CheckRun| {
            json!({
                "Start": clock.rfc3339(run.start), "End": clock.rfc3339(run.end),
                "ExitCode": run.result.exit_code(), "Output": run.result.output(),
            })
        };
        let log: Value = self.checks.log.iter().map(entry).collect();
        json!({ "Status": status, "FailingStreak": self.checks.failing_streak, "Log": log })
    }

    fn mounts_json(&self) -> Value {
        self.mounts.iter().map(MountPoint::json).collect()
    }

    fn networks_json(&self) -> Value {
        self.endpoints.iter().map(|endpoint| (endpoint.network_name.clone(), endpoint.json())).collect()
    }
}

/// `Config` and `HostConfig` as a client of the API has sent them, if one has.
fn as_sent(request: &str) -> Option<(Value, Value)> {
    let mut config: Value = serde_json::from_str(request).ok()?;
    let mut host_config = docker_api::from_value::<RawHostConfig>(&config).ok()?.host_config;
    if docker_api::from_value::<ContainerCreateRequest>(&config)
        .ok()?
        .host_config
        .log_config
        .r#type
        .is_empty()
    {
        merge_patch(&mut host_config, json!({ "LogConfig": { "Type": "json-file", "Config": {} } }));
    }
    merge_patch(&mut config, json!({ "HostConfig": null, "NetworkingConfig": null }));
    Some((config, host_config))
}

impl Endpoint {
    fn of(container: &str, request: &NetworkRequest, place: &ContainerEndpoint) -> Self {
        let mut config: EndpointConfig = docker_api::from_str(&request.request).unwrap_or_default();
        config.aliases =
            config.aliases.or_else(|| Some(request.aliases.clone()).filter(|names| !names.is_empty()));
        if let Some([a, b, c, d]) =
            place.address.map(|(address, ..)| address.octets()).filter(|_| config.mac_address.is_empty())
        {
            config.mac_address = format!("02:42:{a:02x}:{b:02x}:{c:02x}:{d:02x}");
        }
        Endpoint {
            id: hex_id(&format!("endpoint:{container}-{}", place.network)),
            network_id: place.network_id.clone(),
            network_name: place.network.clone(),
            address: place.address.map(|(address, ..)| address),
            prefix_bits: place.address.map_or(0, |(_, subnet, _)| subnet.prefix_bits),
            gateway: place.address.map(|(.., gateway)| gateway),
            config,
        }
    }

    fn of_task(attachment: &NetworkAttachment, seed: u64) -> Self {
        let network = &attachment.network;
        let address = attachment.addresses.first().copied();
        let mut subnets = network.allocated.iter().flatten().map(|allocated| allocated.subnet);
        let subnet = address.and_then(|address| subnets.find(|subnet| subnet.contains(address)));
        let ipam =
            EndpointIpamConfig { ipv4_address: address_text(address), ..EndpointIpamConfig::default() };
        let config = EndpointConfig { ipam_config: Some(ipam), ..EndpointConfig::default() };
        Endpoint {
            network_id: network.id.text(seed),
            network_name: network.name().to_owned(),
            address,
            prefix_bits: subnet.map_or(0, |subnet| subnet.prefix_bits),
            config,
            ..Endpoint::default()
        }
    }

    /// The IPv6 address that the client has chosen; empty for none. Its prefix length is [`IPV6_PREFIX_BITS`].
    pub(crate) fn ipv6_address(&self) -> &str {
        self.config.ipam_config.as_ref().map_or("", |ipam| &ipam.ipv6_address)
    }

    fn json(&self) -> Value {
        let config = &self.config;
        json!({
            "IPAMConfig": config.ipam_config, "Links": config.links, "Aliases": config.aliases,
            "MacAddress": config.mac_address, "DriverOpts": config.driver_opts,
            "NetworkID": self.network_id, "EndpointID": self.id, "Gateway": address_text(self.gateway),
            "IPAddress": address_text(self.address), "IPPrefixLen": self.prefix_bits, "IPv6Gateway": "",
            "GlobalIPv6Address": self.ipv6_address(), "GlobalIPv6PrefixLen": IPV6_PREFIX_BITS,
        })
    }
}

pub(crate) const IPV6_PREFIX_BITS: u8 = 64;

/// A deterministic id of 64 hex digits.
pub(crate) fn hex_id(seed: &str) -> String {
    with_digest(seed, 0).rsplit_once(':').map_or(String::new(), |(_, digits)| digits.to_owned())
}

fn address_text(address: Option<Ipv4Addr>) -> String {
    address.map_or(String::new(), |address| address.to_string())
}

fn healthcheck(health: &HealthConfig) -> Healthcheck {
    let nanos = |span: Option<SimDuration>| {
        Nanoseconds(span.map_or(0, |span| i64::try_from(span.as_nanos()).unwrap_or(i64::MAX)))
    };
    let mut check = Healthcheck::default();
    check.test.clone_from(&health.test);
    check.interval = nanos(health.interval);
    check.timeout = nanos(health.timeout);
    check.start_period = nanos(health.start_period);
    check.start_interval = nanos(health.start_interval);
    check.retries = health.retries.into();
    check
}
