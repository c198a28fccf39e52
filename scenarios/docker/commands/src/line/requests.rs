//! Requests for containers that belong to no service, and for networks of one host.
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use docker_api::{ContainerCreateRequest, EndpointConfig, NetworkConnectRequest};
use sim_core::kernel::SortIndirect;
use sim_core::model::spec::{ContainerOptions, HealthConfig, Mount};
use sim_core::model::standalone::{BridgeSpec, HostPort, LocalCommand, NetworkRequest, StandaloneSpec};
use sim_core::model::{ContainerSpec, HostId, Subnet, SubnetSpec, TaskSpec};

use super::run::{host_ports, link, publish_all, restart, tmpfs, volume};
use crate::api::convert::{address_range, health_config};
use crate::api::read;

/// The command for such a request. `None` for any other.
pub(super) fn parse(request: &str, body: &str) -> Option<Result<LocalCommand, String>> {
    Some(match request.split(' ').collect::<Vec<_>>()[..] {
        ["container", "create", ref words @ ..] => {
            let name = words.iter().find(|word| !word.starts_with("--")).copied().unwrap_or_default();
            container(name, words.contains(&"--interpreted"), body)
                .map(|spec| LocalCommand::Create(Arc::new(spec)))
        }
        ["container", "exit", container, code] => code
            .parse()
            .map(|code| LocalCommand::Exit { container: container.to_owned(), code, output: body.to_owned() })
            .map_err(|_| format!("invalid exit code `{code}`")),
        ["host", "missing-paths"] => serde_json::from_str::<Vec<(u32, String)>>(body)
            .map(|paths| {
                LocalCommand::MissingPaths(
                    paths.into_iter().map(|(host, path)| (HostId(host), path)).collect(),
                )
            })
            .map_err(|error| error.to_string()),
        ["bridge", "create", ..] => bridge(body).map(|spec| LocalCommand::CreateNetwork(Arc::new(spec))),
        ["network", "connect", network] => read(body).and_then(|sent: NetworkConnectRequest| {
            Ok(LocalCommand::Connect {
                network: endpoint(network, &sent.endpoint_config)?,
                container: sent.container,
            })
        }),
        _ => return None,
    })
}

/// Converts the body of `POST /containers/create`. An error is the message of the engine.
fn container(name: &str, is_interpreted: bool, body: &str) -> Result<StandaloneSpec, String> {
    let sent: ContainerCreateRequest = read(body)?;
    let more: docker_api::ContainerBehaviour = read(body)?;
    let mut ports = bound_ports(&sent)?;
    let mut networks = requested_networks(&sent)?;
    let config = &more.host_config;
    let mut options = ContainerOptions::default();
    for text in &config.links {
        networks[0].links.push(link(text)?);
    }
    options.tty = sent.tty;
    options.open_stdin = more.open_stdin;
    options.read_only = config.read_only;
    options.init = config.init.filter(|init| *init).or(options.init);
    if config.publish_all_ports {
        publish_all(&mut ports, &sent.image, &[]);
    }
    let mounts = requested_mounts(config)?;
    let extra_host = |text: &String| {
        super::values::extra_host(text)
            .map_err(|reason| format!("invalid entry of ExtraHosts: {text}: {reason}"))
    };
    let container = ContainerSpec {
        image: sent.image,
        command: sent.entrypoint.0.into_iter().filter(|word| !word.is_empty()).collect(),
        args: sent.cmd.0,
        env: sent.env,
        labels: sent.labels,
        hostname: sent.hostname,
        mounts,
        user: more.user,
        directory: more.working_dir,
        hosts: config.extra_hosts.iter().map(extra_host).collect::<Result<_, _>>()?,
        health: more.healthcheck.as_ref().map(health_config).filter(states_check),
        other: options.to_text(),
        ..ContainerSpec::default()
    };
    let restart = match &config.restart_policy {
        policy if policy.name == "on-failure" => {
            restart(&format!("on-failure:{}", policy.maximum_retry_count))
        }
        policy => restart(&policy.name),
    };
    Ok(StandaloneSpec {
        name: name.to_owned(),
        task: Arc::new(TaskSpec { container, ..TaskSpec::default() }),
        ports,
        publishes_all: config.publish_all_ports,
        networks,
        restart: restart.map_err(|reason| format!("invalid restart policy: {reason}"))?,
        auto_remove: sent.host_config.auto_remove,
        is_interpreted,
        request: body.to_owned(),
    })
}

/// False for `NONE`, and for the empty object that some clients send.
fn states_check(check: &HealthConfig) -> bool {
    *check != HealthConfig::default() && check.test.first().is_none_or(|kind| kind != "NONE")
}

/// The IPv4 ports of the host that a new container binds. Of a range, it gets the first.
fn bound_ports(sent: &ContainerCreateRequest) -> Result<Vec<HostPort>, String> {
    let mut ports = Vec::new();
    for (port, bindings) in &sent.host_config.port_bindings {
        for binding in bindings.iter().filter(|binding| !binding.host_ip.contains(':')) {
            let number = binding.host_port.split('-').next().unwrap_or_default();
            ports.extend(host_ports(&format!("{}:{number}:{port}", binding.host_ip))?);
        }
    }
    Ok(ports)
}

/// The networks of a new container, beginning with the one that its `NetworkMode` names. Never empty.
fn requested_networks(sent: &ContainerCreateRequest) -> Result<Vec<NetworkRequest>, String> {
    let first = match sent.host_config.network_mode.as_str() {
        "" | "default" => "bridge",
        mode if mode.starts_with("container:") => "none",
        mode => mode,
    };
    let mut networks = Vec::new();
    for (network, config) in &sent.networking_config.endpoints_config {
        networks.push(endpoint(if network == "default" { "bridge" } else { network }, config)?);
    }
    if networks.iter().all(|known| known.network != first) {
        networks.push(endpoint(first, &EndpointConfig::default())?);
    }
    networks.sort_indirect_by_key(|known| known.network != first);
    Ok(networks)
}

/// The mounts of a new container, from `Binds`, `Mounts` and `Tmpfs` in that order.
fn requested_mounts(config: &docker_api::HostBehaviour) -> Result<Vec<Mount>, String> {
    let mut mounts = Vec::new();
    for bind in &config.binds {
        mounts.push(volume(bind)?);
    }
    for mount in config.mounts.iter().filter(|mount| ["bind", "volume"].contains(&mount.r#type.as_str())) {
        let access = if mount.read_only { "ro" } else { "rw" };
        mounts.push(volume(&format!("{}:{}:{access}", mount.source, mount.target))?);
    }
    for path in config.tmpfs.keys() {
        mounts.push(tmpfs(path)?);
    }
    Ok(mounts)
}

fn endpoint(network: &str, config: &EndpointConfig) -> Result<NetworkRequest, String> {
    let fixed = config.ipam_config.as_ref().map(|ipam| &ipam.ipv4_address).filter(|text| !text.is_empty());
    Ok(NetworkRequest {
        network: network.to_owned(),
        aliases: config.aliases.clone().unwrap_or_default(),
        links: config.links.iter().flatten().map(|text| link(text)).collect::<Result<_, _>>()?,
        address: fixed
            .map(|text| text.parse().map_err(|_| format!("invalid IPv4 address: {text}")))
            .transpose()?,
        request: serde_json::to_string(config).expect("it has only texts"),
    })
}

fn bridge(body: &str) -> Result<BridgeSpec, String> {
    let sent: docker_api::NetworkSpec = read(body)?;
    let mut subnets = Vec::new();
    for pool in sent.ipam.iter().flat_map(|ipam| &ipam.config).filter(|pool| !pool.subnet.contains(':')) {
        let Some((IpAddr::V4(address), prefix_bits @ ..=30)) = address_range(&pool.subnet) else {
            return Err(format!("invalid subnet {:?}: expected one such as 172.28.0.0/16", pool.subnet));
        };
        let gateway =
            Some(&pool.gateway).filter(|text| !text.is_empty()).map(|text| text.parse::<Ipv4Addr>());
        let gateway = gateway.transpose().map_err(|_| format!("invalid gateway {}", pool.gateway))?;
        subnets.push(SubnetSpec { subnet: Subnet { address, prefix_bits }, gateway });
    }
    let driver = match sent.driver.as_str() {
        _ if sent.config_only => "null",
        "" => "bridge",
        driver => driver,
    };
    Ok(BridgeSpec {
        driver: driver.to_owned(),
        name: sent.name,
        subnets,
        labels: sent.labels,
        options: sent.options,
        internal: sent.internal,
        attachable: sent.attachable,
        request: body.to_owned(),
    })
}
