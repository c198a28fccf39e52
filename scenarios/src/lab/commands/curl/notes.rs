//! Remarks on a request that was answered: its way, and what was assumed.
use sim_core::model::setup::{Printed, image_name};
use sim_core::model::{HostId, PublishMode, TaskId};

use super::super::dns::Resolved;
use super::{Answer, Job, Url};

/// The well-known images whose programs have protocols of their own.
const WITHOUT_HTTP: [&str; 6] = ["mariadb", "memcached", "mongo", "mysql", "postgres", "redis"];

impl Job<'_> {
    /// Notes that a program has answered which does not speak HTTP.
    pub(super) fn note_protocol(&mut self, host: HostId, task: TaskId) {
        let container = self.host_view(host).container(&task.container_id(self.view().seed()));
        let image =
            container.as_ref().map_or("", |details| image_name(&details.container.task.spec.container.image));
        if WITHOUT_HTTP.contains(&image) {
            self.note("shell-curl-no-http", &[("image", image)]);
        }
    }

    /// Notes that a program has answered on a port that its well-known image does not expose. Without an entry under
    /// `images`, a program listens on all ports.
    pub(super) fn note_assumed_port(&mut self, task: TaskId, port: u16, is_inside: bool) {
        let Some(task) = self.view().store().and_then(|store| store.task(task)).cloned() else { return };
        let mut ports = task.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        let target = if is_inside {
            Some(port)
        } else {
            ports.find(|config| config.published_port == port).map(|config| config.target_port)
        };
        if let Some(target) = target {
            self.note_port_of(&task.spec.container.image, target);
        }
    }

    /// Like [`Job::note_assumed_port`], for a container that has answered without traffic. If `is_of_host`, `port` is a
    /// published port of its host.
    pub(in super::super) fn note_listener(
        &mut self,
        host: HostId,
        task: TaskId,
        port: u16,
        is_of_host: bool,
    ) {
        let Some(container) = self.host_view(host).container(&task.container_id(self.view().seed())) else {
            return;
        };
        let of_service = container.container.task.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        let ports = container.ports.iter().map(|binding| &binding.port).chain(of_service);
        let mut bound = ports.filter(|config| is_of_host && config.published_port == port);
        self.note_port_of(
            &container.container.task.spec.container.image,
            bound.next().map_or(port, |config| config.target_port),
        );
    }

    fn note_port_of(&mut self, image: &str, port: u16) {
        let usual = sim_core::model::program::usual::usual_ports(image);
        let is_given = self.view().setup().images.profile(image, HostId(0)).server.ports.is_some();
        if let Some(first) = usual.first().filter(|_| !is_given && !usual.contains(&port)) {
            let name = image_name(image);
            self.note(
                "shell-curl-assumed-port",
                &[("image", name), ("port", &port.to_string()), ("usual", &first.to_string())],
            );
        }
    }

    /// Notes that a well-known proxy has answered itself, because no entry under `images` makes it one.
    pub(super) fn note_plain_proxy(&mut self, task: TaskId) {
        let image =
            self.view().store().and_then(|store| store.task(task)).map(|task| &task.spec.container.image);
        let known = image
            .filter(|image| self.view().setup().proxy_of(image).is_none())
            .and_then(|image| crate::known_images::of_reference(image));
        if let Some(known) = known.filter(|known| ["traefik", "caddy-docker-proxy"].contains(&known.name())) {
            self.note("shell-curl-plain-proxy", &[("image", known.name())]);
        }
    }

    /// Notes the way of a request that was answered.
    pub(super) fn note_way(&mut self, url: &Url<'_>, answer: &Answer, is_inside: bool) {
        let (Answer::From(task, took), Some(request)) = (answer, self.exchange.request) else { return };
        let objects = self.cluster().objects();
        let target =
            self.view().setup().traffic.last().map(|source| source.service.clone()).unwrap_or_default();
        let service = objects.task(*task).and_then(|task| task.service);
        let stored = service.and_then(|id| self.view().store()?.service(id));
        let mut ports =
            stored.iter().flat_map(|service| &service.endpoint).flat_map(|endpoint| &endpoint.ports);
        let key = if service.and_then(|id| objects.service(id)).is_some_and(|service| service.name != target)
        {
            "shell-way-proxy"
        } else if is_inside {
            let virtual_ips = stored
                .iter()
                .flat_map(|service| &service.endpoint)
                .flat_map(|endpoint| &endpoint.virtual_ips);
            let is_balanced = matches!(self.resolve(url.host), Resolved::Addresses(addresses)
                if virtual_ips.filter_map(|ip| ip.address).any(|address| addresses.contains(&address)));
            match (url.host.parse::<std::net::IpAddr>().is_ok(), is_balanced) {
                // A request to the address of a task does not become traffic, so it does not get here.
                (true, _) => "shell-way-address",
                (false, true) => "shell-way-vip",
                (false, false) => "shell-way-inside",
            }
        } else if ports.any(|port| port.published_port == url.port && port.publish_mode == PublishMode::Host)
        {
            "shell-way-host"
        } else {
            "shell-way-mesh"
        };
        let micros = took.as_nanos() / 1_000;
        let values = [
            ("url", format!("{}:{}", url.host, url.port)),
            ("entry", self.name_of(request.entry)),
            ("proxy", target),
            ("task", objects.task_name(*task)),
            ("host", self.host_of_task(*task).map(|host| self.name_of(host)).unwrap_or_default()),
            ("time", format!("{}.{}", micros / 1_000, micros % 1_000 / 100)),
        ];
        self.exchange.output.push(Printed::Note(key, values.into()));
    }
}

/// `web:2` for `registry/team/web:2@sha256:…`. `None` for an image whose tag names no version.
pub(super) fn with_version(image: &str) -> Option<&str> {
    let name = image.split('@').next()?.rsplit('/').next()?;
    name.split_once(':').is_some_and(|(_, tag)| tag != "latest").then_some(name)
}
