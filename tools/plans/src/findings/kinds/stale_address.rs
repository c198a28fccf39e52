//! nginx or HAProxy keeps the addresses of tasks that the deployment replaces.
use from_stack::inputs::config_files::{ConfigFile, hosts_in};
use from_stack::specs::replicas;
use from_stack::words::{grouped, list};
use scenarios::known_images;
use scenarios::profile::names::has_word;
use scenarios::sites::calls::{self, Directory};
use sim_core::model::EndpointMode;
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::image_name;

use crate::findings::commands::file_name;
use crate::findings::deployed::{self, DeployedService};
use crate::findings::reach::{self, full_name, listening, share_network};
use crate::findings::{Evidence, Finding, Kind, Level, Topic, claim};

pub(crate) const KIND: Kind = Kind {
    code: "stale-address",
    level: Level::Warning,
    topic: Topic::Reachability,
    meaning: &[
        "tasks behind `dnsrr` or `tasks.NAME` are replaced, and nginx or HAProxy [keeps their old addresses](../swarm/proxies.md#4-nginx-and-haproxy)",
    ],
    find,
};

#[derive(Clone, Copy, PartialEq)]
enum Program {
    Nginx,
    HaProxy,
}

/// When a proxy resolves the names of its backends. A proxy that does so often has no such value.
#[derive(Clone, Copy, PartialEq)]
enum Lookup {
    AtStart,
    /// When the answer of Docker's DNS expires.
    OnExpiry,
    Unknown,
}

struct Proxy<'a> {
    service: &'a ServiceCreate,
    program: Program,
    files: Vec<ConfigFile<'a>>,
}

fn find(evidence: &Evidence<'_>) -> Vec<Finding> {
    let prepared = evidence.runs.prepared;
    let services = deployed::all(evidence);
    let (_, layout) = reach::layouts(prepared);
    let directory = Directory::of(&layout.services);
    let mut findings = Vec::new();
    for &service in &layout.services {
        let is_restarted = |planned: &DeployedService<'_>| {
            planned.after.annotations.name == full_name(service) && planned.plan.kept == 0
        };
        let Some(program) = program(service) else { continue };
        if services.iter().any(is_restarted) || replicas(&service.spec) == Some(0) {
            continue;
        }
        let proxy = Proxy { service, program, files: prepared.source().config_files(service) };
        let stale = services
            .iter()
            .filter(|planned| planned.plan.replaced > 0 && !planned.runs_once())
            .filter_map(|planned| {
                let backend = layout.service(&planned.after.annotations.name)?;
                let ports = listening::of_image(backend, &layout).unwrap_or_default();
                let is_database = ports.iter().any(|port| listening::internal_program(*port).is_some());
                let is_likely = !is_database || program == Program::HaProxy;
                Some((proxy.lookup(backend, &directory, is_likely)?, planned.name))
            });
        let name = layout.name(service);
        findings.extend(
            grouped(stale).iter().map(|(lookup, backends)| finding(&name, program, *lookup, backends)),
        );
    }
    findings
}

/// Recognizes nginx or HAProxy by the end of the image name, which leaves out `nginx-exporter` and proxies that watch
/// the engine.
fn program(service: &ServiceCreate) -> Option<Program> {
    let image = file_name(image_name(service.spec.task.container.image.split('@').next()?));
    match image
        .rsplit(['-', '_'])
        .find(|word| !["alpine", "debian", "ubuntu", "unprivileged"].contains(word))?
    {
        "nginx" | "openresty" => Some(Program::Nginx),
        "haproxy" => Some(Program::HaProxy),
        _ => None,
    }
}

impl Proxy<'_> {
    /// When the proxy resolves the task addresses of `backend`. `None` if it does not keep them. `is_likely` says
    /// that an unknown configuration may well name the backend.
    fn lookup(&self, backend: &ServiceCreate, directory: &Directory<'_>, is_likely: bool) -> Option<Lookup> {
        let is_dnsrr =
            backend.spec.endpoint.iter().any(|endpoint| endpoint.mode == EndpointMode::DnsRoundRobin);
        let resolves_to_tasks = |host: &str| {
            (is_dnsrr || host.starts_with("tasks."))
                && directory
                    .find(self.service, host)
                    .is_some_and(|(callee, resolves)| resolves && full_name(callee) == full_name(backend))
        };
        let settings = || self.files.iter().flat_map(ConfigFile::settings);
        let hosts: Vec<_> = self
            .files
            .iter()
            .flat_map(ConfigFile::hosts)
            .filter(|(host, _)| resolves_to_tasks(host))
            .collect();
        let mut uses =
            settings().filter(|setting| hosts_in(*setting).iter().any(|host| hosts.contains(host)));
        let resolver = settings().find(|(name, _)| ["resolver", "resolvers"].contains(name));
        let is_resolved_once = |(name, value): (&str, &str)| match self.program {
            Program::Nginx => {
                name.ends_with("_pass") && !value.contains('$')
                    || name == "server" && !has_word(value, &["resolve"])
            }
            Program::HaProxy => {
                name.starts_with("server") && !settings().any(|(_, value)| has_word(value, &["resolvers"]))
            }
        };
        if uses.any(is_resolved_once) {
            return Some(Lookup::AtStart);
        }
        if let Some((_, options)) = resolver {
            let is_set =
                |(name, value): (&str, &str)| name == "set" && value.split([' ', '"']).any(resolves_to_tasks);
            let is_named = !hosts.is_empty() || settings().any(is_set);
            return (self.program == Program::Nginx && is_named && !options.contains("valid="))
                .then_some(Lookup::OnExpiry);
        }
        let is_in_variable = calls::hosts(&self.service.spec.task.container)
            .iter()
            .any(|(_, host, _)| resolves_to_tasks(host));
        let is_dnsrr_peer =
            is_dnsrr && share_network(self.service, backend) && full_name(backend) != full_name(self.service);
        (is_in_variable || is_likely && is_dnsrr_peer && self.has_unknown_configuration())
            .then_some(Lookup::Unknown)
    }

    /// True if the proxy mounts a configuration that cannot be read, or if its image may have one built in.
    fn has_unknown_configuration(&self) -> bool {
        let container = &self.service.spec.task.container;
        let files = container.configs.iter().chain(&container.secrets).flat_map(|file| &file.target);
        let mut targets =
            files.map(|target| &target.name).chain(container.mounts.iter().map(|mount| &mount.target));
        let is_unread = |path: &String| {
            (has_word(file_name(path), &["conf", "cfg", "templates", "sites"])
                || ["/etc/nginx", "/etc/haproxy"].iter().any(|end| path.trim_end_matches('/').ends_with(end)))
                && self.files.iter().all(|file| file.target != Some(path))
        };
        targets.any(is_unread)
            || self.files.is_empty() && known_images::of_reference(&container.image).is_none()
    }
}

/// The finding for a proxy that keeps the old task addresses of `backends`. It points at the first of them.
fn finding(proxy: &str, program: Program, lookup: Lookup, backends: &[&str]) -> Finding {
    let (verb, rest) = match lookup {
        Lookup::AtStart => {
            ("keeps", " until it is restarted: it looks up their addresses only at its start.")
        }
        Lookup::OnExpiry => ("keeps", " for up to 10 min: its resolver has no valid=."),
        Lookup::Unknown => ("may keep", ": by default, it looks up their addresses only at its start."),
    };
    let setting = match program {
        Program::Nginx => "`resolver 127.0.0.11 valid=10s` and the name in a variable",
        Program::HaProxy => "`resolvers` and `server-template`",
    };
    let text = claim(format!("{proxy} {verb} sending requests to the old tasks of {}", list(backends)), rest);
    let remedy = format!("Use the name of the service with endpoint_mode: vip, or give {proxy} {setting}.");
    KIND.finding(backends.first().copied(), text)
        .at_keys(&["deploy", "endpoint_mode"])
        .about(proxy)
        .because([remedy])
}
