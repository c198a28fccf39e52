//! The requests about containers. Responses are not modelled, because clients expect their empty fields too.
use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::Value;

use crate::{FromJson, Pairs, ReadError, Scalars};

objects! {
    /// The body of `POST /containers/create`.
    struct ContainerCreateRequest {
        /// The image reference.
        "Image" image: String,
        /// The entry point.
        "Entrypoint" entrypoint: CommandWords,
        /// The command, or the arguments of the entry point.
        "Cmd" cmd: CommandWords,
        /// Environment variables, as `NAME=value`.
        "Env" env: Vec<String>,
        /// The hostname; empty for the short ID.
        "Hostname" hostname: String,
        /// True if it has a terminal.
        "Tty" tty: bool,
        /// Its labels.
        "Labels" labels: Pairs,
        /// Settings that depend on the host.
        "HostConfig" host_config: HostConfig,
        /// The networks to connect it to.
        "NetworkingConfig" networking_config: NetworkingConfig,
    }

    /// The field `HostConfig` of [`ContainerCreateRequest`] with all that a client has sent, to show it again.
    struct RawHostConfig {
        /// Any JSON.
        "HostConfig" host_config: Value,
    }

    /// The settings of a container that depend on its host.
    struct HostConfig {
        /// Its first network, or `container:NAME`; empty or `default` for `bridge`.
        "NetworkMode" network_mode: String,
        /// True if it is removed when it exits.
        "AutoRemove" auto_remove: bool,
        /// The published ports, by container port such as `80/tcp`.
        "PortBindings" port_bindings: BTreeMap<String, Vec<PortBinding>>,
        /// Its log driver.
        "LogConfig" log_config: LogConfig,
    }

    /// The further parts of the body of `POST /containers/create` that affect the container, and of a request for an exec.
    struct ContainerBehaviour {
        /// True if standard input stays open.
        "OpenStdin" open_stdin: bool,
        /// True if the client waits for the output.
        "AttachStdout" attach_stdout: bool,
        /// Environment variables, as `NAME=VALUE`.
        "Env" env: Vec<String>,
        /// The user of its program.
        "User" user: String,
        /// The working directory of its program.
        "WorkingDir" working_dir: String,
        /// Its health check.
        "Healthcheck" healthcheck: Option<crate::Healthcheck>,
        /// What depends on the host.
        "HostConfig" host_config: HostBehaviour,
    }

    /// The further parts of `HostConfig`, in the body of `POST /containers/create`, that affect the container.
    struct HostBehaviour {
        /// Mounts as `SOURCE:TARGET`.
        "Binds" binds: Vec<String>,
        /// Further mounts.
        "Mounts" mounts: Vec<crate::Mount>,
        /// Other containers as `NAME:ALIAS`.
        "Links" links: Vec<String>,
        /// Folders in memory, with their options.
        "Tmpfs" tmpfs: BTreeMap<String, String>,
        /// Entries of `/etc/hosts` as `NAME:ADDRESS`.
        "ExtraHosts" extra_hosts: Vec<String>,
        /// True if an init process passes signals on to its program.
        "Init" init: Option<bool>,
        /// True if only its mounts can be written.
        "ReadonlyRootfs" read_only: bool,
        /// True if all exposed ports are published.
        "PublishAllPorts" publish_all_ports: bool,
        /// When the engine starts it again.
        "RestartPolicy" restart_policy: ContainerRestartPolicy,
    }

    /// When an engine starts a container again.
    struct ContainerRestartPolicy {
        /// `no`, `always`, `unless-stopped` or `on-failure`.
        "Name" name: String,
        /// The limit for `on-failure`; 0 for none.
        "MaximumRetryCount" maximum_retry_count: u64,
    }

    /// An address of the host at which a port is published.
    struct PortBinding {
        /// The IP address; empty for all.
        "HostIp" host_ip: String,
        /// The port; empty for any free one.
        "HostPort" host_port: String,
    }

    /// The log driver of a container.
    struct LogConfig {
        /// Its name; empty for the default.
        "Type" r#type: String,
    }

    /// The networks of a new container.
    struct NetworkingConfig {
        /// The endpoints, by network.
        "EndpointsConfig" endpoints_config: BTreeMap<String, EndpointConfig>,
    }

    /// What a client asks for when it connects a container to a network.
    struct EndpointConfig {
        /// Fixed addresses.
        "IPAMConfig" ipam_config: Option<EndpointIpamConfig>,
        /// Other containers and their aliases, as `NAME:ALIAS`.
        "Links" links: Option<Vec<String>>,
        /// Further DNS names of the container.
        "Aliases" aliases: Option<Vec<String>>,
        /// The MAC address; empty for a generated one.
        "MacAddress" mac_address: String,
        /// Options of the network driver.
        "DriverOpts" driver_opts: Option<Pairs>,
    }

    /// The fixed addresses of an endpoint.
    struct EndpointIpamConfig {
        /// The IPv4 address; empty for any free one.
        "IPv4Address" ipv4_address: String,
        /// The IPv6 address.
        "IPv6Address" ipv6_address: String,
        /// Link-local addresses.
        "LinkLocalIPs" link_local_ips: Vec<String>,
    }

    /// The body of `POST /networks/ID/connect` and `POST /networks/ID/disconnect`.
    struct NetworkConnectRequest {
        /// The name or ID of the container.
        "Container" container: String,
        /// The endpoint to create.
        "EndpointConfig" endpoint_config: EndpointConfig,
    }

    /// The body of `POST /containers/ID/exec`.
    struct ExecCreateRequest {
        /// The command.
        "Cmd" cmd: CommandWords,
        /// True if it has a terminal.
        "Tty" tty: bool,
    }
}

/// A command and its arguments. Clients may send a single word as a string.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CommandWords(pub Vec<String>);

impl FromJson for CommandWords {
    fn read(&mut self, value: &Value, scalars: Scalars) -> Result<(), ReadError> {
        let Some(word) = value.as_str() else { return self.0.read(value, scalars) };
        self.0 = vec![word.to_owned()];
        Ok(())
    }
}
