//! Standalone containers, which clients create as `docker run` does.
use docker_api::{ContainerCreateRequest, HostConfig, RawHostConfig};
use serde_json::{Value, json};
use sim_core::client::human_duration;
use sim_core::kernel::SimTime;
use sim_core::model::HostId;

use super::shell::Output;
use super::{hex_id, unique};
use crate::container::{Container, Endpoint, PublishedPort, short_id};
use crate::filters::{Filters, has_label};
use crate::http::{Request, Response, merge_patch};

/// The exit codes of processes that were ended by SIGKILL and SIGTERM.
const KILLED: i32 = 137;
const TERMINATED: i32 = 143;

/// The standalone containers of all hosts in order of creation, including removed ones.
#[derive(Clone, Debug, Default)]
pub(crate) struct StandaloneContainers(Vec<Standalone>);

#[derive(Clone, Debug)]
pub(crate) struct Standalone {
    pub(super) host: HostId,
    /// Its status is not kept up to date, and its ports are listed even while it does not run.
    pub(super) container: Container,
    pub(crate) output: Vec<u8>,
    auto_remove: bool,
    is_removed: bool,
}

impl StandaloneContainers {
    /// The containers of all hosts that have not been removed.
    pub(super) fn existing(&self) -> impl Iterator<Item = &Standalone> {
        self.0.iter().filter(|standalone| !standalone.is_removed)
    }

    pub(crate) fn on(&self, host: HostId) -> impl Iterator<Item = &Standalone> {
        self.existing().filter(move |standalone| standalone.host == host)
    }

    /// A container by its name, its id, or a unique prefix of its id.
    pub(crate) fn find(&self, host: HostId, reference: &str) -> Option<&Standalone> {
        let reference = reference.trim_start_matches('/');
        let named = self.on(host).find(|standalone| standalone.container.name == reference);
        let has_prefix = |standalone: &&Standalone| {
            !reference.is_empty() && standalone.container.id.starts_with(reference)
        };
        named.or_else(|| unique(self.on(host).filter(has_prefix)))
    }

    /// The container with this full id, which a lookup has returned.
    pub(crate) fn get_mut(&mut self, id: &str) -> &mut Standalone {
        self.0
            .iter_mut()
            .find(|standalone| standalone.container.id == id)
            .expect("containers are never forgotten")
    }

    /// The exit code of a container, once it has exited or is gone.
    pub(crate) fn exit_code(&self, id: &str) -> Option<i32> {
        let Some(standalone) = self.0.iter().find(|standalone| standalone.container.id == id) else {
            return Some(KILLED);
        };
        standalone.container.exit_code().or(standalone.is_removed.then_some(KILLED))
    }

    /// The id that the next container of a host gets.
    pub(crate) fn next_id(&self, host: HostId) -> String {
        hex_id(&format!("container:{}-{}", host.0, self.0.len()))
    }

    /// Creates the container of a request from an image of the host.
    pub(crate) fn create(
        &mut self,
        host: HostId,
        request: &Request,
        image: String,
        endpoints: Vec<Endpoint>,
        now: SimTime,
    ) -> Result<Response, Response> {
        let spec: ContainerCreateRequest = request.json()?;
        let name = request.parameter("name").map(|name| name.trim_start_matches('/').to_owned());
        let name = name.unwrap_or_else(|| format!("container_{}", self.0.len() + 1));
        self.check_name(host, &name)?;
        // `docker inspect` shows the request as it was sent.
        let mut config: Value = request.json()?;
        merge_patch(&mut config, json!({ "HostConfig": null, "NetworkingConfig": null }));
        let mut host_config = request.json::<RawHostConfig>()?.host_config;
        if spec.host_config.log_config.r#type.is_empty() {
            merge_patch(&mut host_config, json!({ "LogConfig": { "Type": "json-file", "Config": {} } }));
        }
        let id = self.next_id(host);
        let response = Response::json(201, &json!({ "Id": id, "Warnings": [] }));
        let container = Container {
            hostname: if spec.hostname.is_empty() { short_id(&id).to_owned() } else { spec.hostname },
            id,
            name,
            image,
            command: [spec.entrypoint.0, spec.cmd.0].concat(),
            env: spec.env,
            has_terminal: spec.tty,
            labels: spec.labels,
            created_at: now,
            ports: published_ports(&spec.host_config),
            network_mode: network_mode(&spec.host_config).to_owned(),
            endpoints,
            config,
            host_config,
            ..Container::default()
        };
        let auto_remove = spec.host_config.auto_remove;
        self.0.push(Standalone { host, container, output: Vec::new(), auto_remove, is_removed: false });
        Ok(response)
    }

    pub(crate) fn rename(
        &mut self,
        host: HostId,
        id: &str,
        name: Option<&str>,
    ) -> Result<Response, Response> {
        let name = name.map(|name| name.trim_start_matches('/')).filter(|name| !name.is_empty());
        let name = name.ok_or_else(|| Response::error(400, "Neither old nor new names may be empty"))?;
        self.check_name(host, name)?;
        name.clone_into(&mut self.get_mut(id).container.name);
        Ok(Response::empty(204))
    }

    /// Removes the stopped containers of a host that have the labels.
    pub(crate) fn prune(&mut self, host: HostId, labels: &Filters) -> Vec<String> {
        let stopped = self.on(host).map(|standalone| &standalone.container).filter(|container| {
            !container.is_running() && labels.accept(|_, label| has_label(&container.labels, label))
        });
        let ids: Vec<String> = stopped.map(|container| container.id.clone()).collect();
        for id in &ids {
            self.get_mut(id).is_removed = true;
        }
        ids
    }

    fn check_name(&self, host: HostId, name: &str) -> Result<(), Response> {
        let Some(other) = self.on(host).find(|other| other.container.name == name) else { return Ok(()) };
        let problem = format!(
            "Conflict. The container name \"/{name}\" is already in use by container \"{}\". You have to remove (or rename) that container to be able to reuse that name.",
            other.container.id
        );
        Err(Response::error(409, &problem))
    }
}

impl Standalone {
    /// The container as clients see it now.
    pub(crate) fn snapshot(&self, now: SimTime) -> Container {
        let mut container = self.container.clone();
        container.status = match (container.started_at, container.exited) {
            (None, _) => "Created".to_owned(),
            (Some(started), None) => format!("Up {}", human_duration(now.since(started))),
            (Some(_), Some((time, code))) => {
                format!("Exited ({code}) {} ago", human_duration(now.since(time)))
            }
        };
        if !container.is_running() {
            container.ports.clear();
        }
        container
    }

    /// Starts or restarts the container. With the output of a command that the shell knows, it exits at once.
    pub(crate) fn start(&mut self, output: Option<Output>, now: SimTime) -> Response {
        (self.container.started_at, self.container.exited) = (Some(now), None);
        if let Some(output) = output {
            self.output.extend(output.bytes);
            self.exit(output.exit_code, now);
        }
        Response::empty(204)
    }

    pub(crate) fn stop(&mut self, now: SimTime) -> Response {
        if !self.container.is_running() {
            return Response::empty(304);
        }
        self.exit(TERMINATED, now);
        Response::empty(204)
    }

    /// Sends a signal, SIGKILL by default. Only KILL, TERM, INT and QUIT end the container.
    pub(crate) fn kill(&mut self, signal: Option<&str>, now: SimTime) -> Response {
        const FATAL: [&str; 8] = ["KILL", "9", "TERM", "15", "INT", "2", "QUIT", "3"];
        if !self.container.is_running() {
            let Container { name, id, .. } = &self.container;
            return Response::error(
                409,
                &format!("cannot kill container: {name}: container {id} is not running"),
            );
        }
        if signal.is_none_or(|signal| FATAL.contains(&signal.trim_start_matches("SIG"))) {
            self.exit(KILLED, now);
        }
        Response::empty(204)
    }

    pub(crate) fn remove(&mut self, force: bool) -> Response {
        if self.container.is_running() && !force {
            let problem = format!(
                "cannot remove container \"/{}\": container is running: stop the container before removing or force remove",
                self.container.name
            );
            return Response::error(409, &problem);
        }
        self.is_removed = true;
        Response::empty(204)
    }

    fn exit(&mut self, code: i32, now: SimTime) {
        self.container.exited = Some((now, code));
        self.is_removed |= self.auto_remove;
    }
}

/// The first network of a container, or `container:NAME`.
pub(super) fn network_mode(config: &HostConfig) -> &str {
    match config.network_mode.as_str() {
        "" | "default" => "bridge",
        mode => mode,
    }
}

/// The first binding of each port, if it names a port of the host.
fn published_ports(config: &HostConfig) -> Vec<PublishedPort> {
    let ports = config.port_bindings.iter().filter_map(|(port, bindings)| {
        let (number, protocol) = port.split_once('/').unwrap_or((port, "tcp"));
        let binding = bindings.first()?;
        Some(PublishedPort {
            host_ip: if binding.host_ip.is_empty() { "0.0.0.0" } else { &binding.host_ip }.to_owned(),
            host_port: binding.host_port.parse().ok()?,
            container_port: number.parse().ok()?,
            protocol: protocol.to_owned(),
        })
    });
    ports.collect()
}
