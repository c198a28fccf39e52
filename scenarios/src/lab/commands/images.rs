//! Remarks on what the simulator assumes of images, and of the programs in them.
use shell::script_at;
use sim_core::model::command::created::created_services;
use sim_core::model::command::{ServiceCommand, SpecChange, SwarmCommand};
use sim_core::model::details::LogRemark;
use sim_core::model::image::ImageReference;
use sim_core::model::program::image_defaults::full_command;
use sim_core::model::program::usual::{is_known_program, is_listener, usual_ports};
use sim_core::model::setup::by_image::image_key;
use sim_core::model::setup::image_name;
use sim_core::model::spec::ContainerOptions;
use sim_core::model::standalone::{ImageCommand, LocalCommand, StandaloneSpec};
use sim_core::model::{
    ContainerSpec, DockerCommand, EndpointMode, HostId, NodeRole, NodeState, PortConfig, PublishMode,
    TaskSpec,
};

use super::super::job::Job;
use super::containers::is_toolbox;
use super::dns::Resolved;
use super::docker::local;

/// The tags without a digit that well-known images have.
const USUAL_TAGS: [&str; 7] = ["", "latest", "alpine", "stable", "mainline", "slim", "lts"];

/// The flags that beginners write after the image.
const RUN_FLAGS: [&str; 13] = [
    "-d",
    "-e",
    "-it",
    "-p",
    "-v",
    "--detach",
    "--env",
    "--name",
    "--net",
    "--network",
    "--publish",
    "--restart",
    "--rm",
];

/// True for a script that is not plainly endless.
fn is_unclear(script: &str) -> bool {
    !["while true", "while :", "while sleep", "sleep inf", "tail -f"]
        .iter()
        .any(|endless| script.contains(endless))
}

/// True for the visualizer and swarmpit.
fn is_viewer(image: &str) -> bool {
    let name = image_name(image);
    name.contains("visualizer") || ["swarmpit/swarmpit", "swarmpit/install"].contains(&name)
}

impl Job<'_> {
    /// Notes what the simulation assumes about the images and programs that a command names.
    pub(super) fn note_images(&mut self, parsed: &DockerCommand) {
        let command = &parsed;
        if let Some(LocalCommand::Run { spec, .. } | LocalCommand::Create(spec)) = local(parsed) {
            self.note_unknown_image(&spec.task.container.image, "shell-assumed-program");
            self.note_standalone_command(spec);
            self.note_sleep(&spec.task.container.args);
        }
        if let Some(LocalCommand::Image(ImageCommand::Push(image) | ImageCommand::Pull(image))) =
            local(parsed)
        {
            self.note_plain_registry(image);
            let name =
                image.split_once('/').and_then(|(domain, _)| domain.split_once(':')).map(|(name, _)| name);
            let is_unknown = |name: &&str| {
                *name != "localhost"
                    && name.starts_with(char::is_alphabetic)
                    && self.view().setup().host(name).is_none()
            };
            if let Some(name) = name.filter(is_unknown) {
                self.note("shell-registry-outside", &[("name", name)]);
            }
        }
        for task in created_services(command).iter().map(|create| &create.spec.task) {
            self.note_task_program(task);
        }
        if let DockerCommand::Service(ServiceCommand::Update { changes, .. }) = command {
            for change in changes {
                if let SpecChange::Image(image) = change {
                    self.note_unknown_image(image, "shell-assumed-image");
                } else if let SpecChange::EndpointMode(EndpointMode::DnsRoundRobin) = change {
                    self.note("shell-endpoint-mode", &[]);
                }
            }
        }
    }

    /// Notes what is assumed of the image and command of a new service.
    fn note_task_program(&mut self, task: &TaskSpec) {
        let container = &task.container;
        if self.view().setup().images.ends_at_once(container) {
            self.note("shell-ends-at-once", &[("image", &container.image)]);
        }
        self.note_unknown_image(&container.image, "shell-assumed-image");
        self.note_sleep(&container.args);
        match container.args.first() {
            Some(flag) if RUN_FLAGS.contains(&flag.as_str()) && container.command.is_empty() => {
                self.note("shell-flag-after-image", &[("name", flag)]);
            }
            Some(word)
                if !word.contains(|c: char| c.is_ascii_alphanumeric())
                    || container.command.is_empty()
                        && is_toolbox(&container.image)
                        && !is_known_program(word)
                        && !is_listener(&container.args) =>
            {
                self.note("shell-assumed-command", &[("name", word)])
            }
            Some(_) | None => self.note_script(container),
        }
        if let [program, .., name] = &[&container.command[..], &container.args].concat()[..]
            && program == "ping"
            && name.starts_with(char::is_alphabetic)
            && self.resolve(name) == Resolved::Unknown
            && (task.networks.is_empty()
                || !self.cluster().service(name.trim_start_matches("tasks.")).exists())
        {
            self.note("shell-task-pings", &[("name", name)]);
        }
    }

    /// Notes that a script is assumed to run forever, if it neither plainly does nor has a known end.
    fn note_script(&mut self, container: &ContainerSpec) {
        let words = [&container.command[..], &container.args].concat();
        if script_at(&words).is_some_and(|place| is_unclear(&words[place]))
            && self.view().setup().images.natural_end(container).is_none()
        {
            self.note("shell-assumed-script", &[]);
        }
    }

    /// Notes a `sleep` whose argument is not a time, which would fail in a real container.
    fn note_sleep(&mut self, words: &[String]) {
        if let [program, time] = words
            && program == "sleep"
            && !time.starts_with(|c: char| c.is_ascii_digit() || c == '.')
            && !time.starts_with("inf")
        {
            self.note("shell-sleep-fails", &[("name", time)]);
        }
    }

    /// Notes what is assumed of the command of a new container.
    fn note_standalone_command(&mut self, spec: &StandaloneSpec) {
        let container = &spec.task.container;
        let words = [&container.command[..], &container.args].concat();
        let is_usual = |program: &String| full_command(&container.image, &[], &[]).contains(program);
        match words.first().filter(|_| !spec.is_interpreted) {
            Some(flag) if RUN_FLAGS.contains(&flag.split('=').next().unwrap_or_default()) => {
                self.note("shell-flag-after-image", &[("name", flag)]);
            }
            Some(program)
                if !(program.starts_with('-')
                    || is_known_program(program)
                    || is_listener(&words)
                    || is_usual(program)) =>
            {
                self.note("shell-assumed-command", &[("name", program)]);
            }
            Some(_) => self.note_script(container),
            None => {}
        }
        if ContainerOptions::of(container).read_only && words.is_empty() {
            self.note("shell-read-only", &[("image", &container.image)]);
        }
        if spec.publishes_all
            && usual_ports(&container.image).is_empty()
            && full_command(&container.image, &[], &[]).is_empty()
        {
            self.note("shell-exposed-ports", &[("image", &container.image)]);
        }
        if spec.networks.iter().any(|network| network.network == "bridge" && !network.links.is_empty()) {
            self.note("shell-link-variables", &[]);
        }
    }

    /// Notes what a newcomer would not expect after a command that has succeeded on a host.
    pub(super) fn note_result(&mut self, parsed: &DockerCommand, host: HostId) {
        for create in created_services(parsed) {
            let mut ports = create.spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
            ports
                .clone()
                .filter(|port| port.publish_mode == PublishMode::Ingress)
                .for_each(|port| self.note_taken_port(port));
            self.note_viewer(
                &create.spec.task.container.image,
                host,
                ports.next().map(|port| port.published_port),
            );
        }
        if let Some(LocalCommand::Run { spec, .. }) = local(parsed) {
            if !spec.ports.is_empty() && spec.networks.iter().any(|request| request.network == "host") {
                self.print_error("WARNING: Published ports are discarded when using host network mode\n");
            }
            let image = &spec.task.container.image;
            // Its installer deploys a stack that has this port.
            let of_installer = (image_name(image) == "swarmpit/install").then_some(888);
            self.note_viewer(
                image,
                host,
                spec.ports.first().map(|binding| binding.port.published_port).or(of_installer),
            );
        } else if let Some(LocalCommand::Image(ImageCommand::Tag { source, target })) = local(parsed) {
            if !full_command(source, &[], &[]).is_empty() && image_name(source) != image_name(target) {
                self.note("shell-tagged", &[("image", source), ("name", target)]);
            }
        } else if let Some(LocalCommand::Image(ImageCommand::Build { .. })) = local(parsed) {
            self.note("shell-built", &[("host", &self.name_of(host))]);
        } else if matches!(parsed, DockerCommand::Swarm(SwarmCommand::Leave { .. }))
            && !self.is_of_page
            && self.view().store().is_some_and(|store| {
                store.nodes().any(|node| {
                    node.host == host
                        && node.role == NodeRole::Worker
                        && node.status.state == NodeState::Ready
                })
            })
        {
            self.note("shell-left", &[("host", &self.name_of(host))]);
        }
    }

    /// Notes the hosts on which a standalone container has a port of the routing mesh.
    fn note_taken_port(&mut self, port: &PortConfig) {
        for host in self.hosts() {
            let standalone =
                self.host_view(host).containers().into_iter().filter(|details| details.standalone.is_some());
            let is_same = |other: &PortConfig| {
                (other.protocol, other.published_port) == (port.protocol, port.published_port)
            };
            if standalone.flat_map(|details| details.ports).any(|binding| is_same(&binding.port)) {
                self.note(
                    "shell-port-clash",
                    &[("host", &self.name_of(host)), ("port", &port.published_port.to_string())],
                );
            }
        }
    }

    /// Notes that the page stands in for a program that shows the swarm. False for other images.
    pub(super) fn note_viewer(&mut self, image: &str, host: HostId, port: Option<u16>) -> bool {
        let Some(port) = port.filter(|port| *port > 0 && is_viewer(image)) else { return false };
        self.note(
            "shell-visualizer",
            &[("image", image_name(image)), ("host", &self.name_of(host)), ("port", &port.to_string())],
        );
        true
    }

    pub(super) fn note_on_logs(&mut self, remark: &LogRemark) {
        match remark {
            LogRemark::Cut(lines) => self.note("shell-logs-cut", &[("count", &lines.to_string())]),
            LogRemark::Lingers(_) => self.note("shell-logs-linger", &[]),
            LogRemark::Stuck(_) | LogRemark::TooLong => self.note("shell-logs-stuck", &[]),
            LogRemark::Unknown(image) => self.note("shell-logs-unknown", &[("image", image)]),
            LogRemark::Followed => self.note("shell-logs-followed", &[]),
            LogRemark::Detached => self.note("shell-run-detached", &[]),
        }
    }

    /// Notes a registry on a host of the cluster, which real engines only use with TLS or if they are told to.
    fn note_plain_registry(&mut self, image: &str) {
        let domain = image.split_once('/').map_or("", |(domain, _)| domain);
        let host = domain
            .split_once(':')
            .map(|(host, _)| host)
            .filter(|host| *host != "localhost" && !host.starts_with("127."));
        if host.is_some_and(|host| self.find_host(host).is_some()) {
            self.note("shell-insecure-registry", &[("name", domain)]);
        } else if host.is_some()
            && self.view().setup().images.listed.keys().all(|listed| !listed.starts_with(domain))
        {
            self.note("shell-outside-registry", &[("name", domain)]);
        }
    }

    /// Notes an image that may be misspelt: neither the scenario lists it, nor is it a well-known one with a usual tag.
    fn note_unknown_image(&mut self, image: &str, key: &'static str) {
        self.note_plain_registry(image);
        let name = image_name(image);
        let is_listed =
            self.view().setup().images.listed.keys().any(|listed| image_name(listed) == image_key(name));
        let tag = image[name.len()..].trim_start_matches(':');
        let is_usual = tag.contains(|c: char| c.is_ascii_digit()) || USUAL_TAGS.contains(&tag);
        let is_known =
            is_viewer(image) || name == "registry" || self.host_view(self.shell.host).is_own_image(image);
        let is_invalid = ImageReference::parse(image).is_none();
        if !(is_listed || is_known || is_invalid || is_usual && !full_command(image, &[], &[]).is_empty()) {
            self.note(key, &[("image", image)]);
        }
    }
}
