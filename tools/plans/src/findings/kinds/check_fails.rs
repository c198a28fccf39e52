//! The command of a health check cannot pass. Runs show that for a closed port, and the rest follows from rules.
use from_stack::words::{list, plain};
use scenarios::health_checks;
use shell::Call;
use sim_core::kernel::SortIndirect;
use sim_core::model::{HostId, ServiceSpec, TransportProtocol};
use sim_core::proxy::traefik::labels::TraefikLabels;

use crate::findings::commands::{self, file_name};
use crate::findings::configured::ConfiguredService;
use crate::findings::reach::listening;
use crate::findings::versions::printable_image;
use crate::findings::{Finding, Kind, Level, Statement, Topic, claim, settings};

pub(crate) const KIND: Kind = Kind {
    code: "check-fails",
    level: Level::Warning,
    topic: Topic::Rollout,
    meaning: &[
        "a health check has shell syntax without a shell, calls a program that the image lacks or may lack, or asks another port or the name of its own service",
        "A problem if it cannot be run at all, or if the port is known to be closed",
    ],
    find: |evidence| settings::in_plan(evidence, rule),
};

/// The names by which a container reaches itself.
const LOCAL_HOSTS: [&str; 3] = ["localhost:", "127.0.0.1:", "0.0.0.0:"];

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    services.iter().filter_map(find).collect()
}

/// Reports the first rule that the health check breaks. Each rule returns the words that follow "The health check of
/// NAME".
fn find(service: &ConfiguredService<'_>) -> Option<Finding> {
    let (command, has_shell) = commands::check(service.container())?;
    let (subject, level, predicate) = shell_syntax_without_shell(service, command, has_shell)
        .map(|(level, predicate)| ("syntax", level, predicate))
        .or_else(|| Some(("port", Level::Problem, closed_port(service)?)))
        .or_else(|| Some(("program", KIND.level, missing_program(service, command, has_shell)?.into())))
        .or_else(|| Some(("program", KIND.level, curl_for_wget(service)?.into())))
        .or_else(|| Some(("address", KIND.level, localhost_for_address(service)?.into())))
        .or_else(|| Some(("name", KIND.level, asks_own_service(service)?)))
        .or_else(|| Some(("port", KIND.level, other_port(service)?.into())))?;
    let check = format!("The health check of {}", service.name);
    let text = Statement {
        claim: format!("{check} {}", predicate.claim),
        text: format!("{check} {}.", predicate.text),
    };
    let reason = "Swarm stops a task whose check fails, and starts the next one.";
    Some(
        service
            .finding(&KIND, text, &[reason])
            .at_keys(&["healthcheck", "test"])
            .about(subject)
            .at_level(level),
    )
}

/// Detects a check in the `CMD` form that is written for a shell.
fn shell_syntax_without_shell(
    service: &ConfiguredService<'_>,
    command: &[String],
    has_shell: bool,
) -> Option<(Level, Statement)> {
    if has_shell {
        return None;
    }
    if service.container().health.as_ref().is_some_and(|check| check.has_line_as_program()) {
        let predicate = "has a whole command line in place of a program".to_owned();
        return Some((Level::Problem, claim(predicate, ": write CMD-SHELL for CMD")));
    }
    let operator = commands::stray_operator(command)?;
    let predicate = format!("passes `{operator}` to its program, because CMD has no shell");
    Some((KIND.level, claim(predicate, ": write CMD-SHELL")))
}

/// Detects a check that cannot pass without a port on which the program is known not to listen.
fn closed_port(service: &ConfiguredService<'_>) -> Option<Statement> {
    let setup = service.context.setup;
    let port = health_checks::closed_port(service.after, setup)?;
    let image_ports =
        setup.images.profile(&service.container().image, HostId(0)).server.ports.iter().flatten();
    let tcp_ports = image_ports.filter(|(protocol, _)| *protocol == TransportProtocol::Tcp);
    let open: Vec<String> = tcp_ports.map(|(_, port)| port.to_string()).collect();
    let remedy = if open.is_empty() { String::new() } else { format!(": it listens on {}", list(&open)) };
    Some(claim(format!("asks port {port}, which its program does not open"), &remedy))
}

/// Detects a check that needs a shell or a program which the known image lacks.
fn missing_program(service: &ConfiguredService<'_>, command: &[String], has_shell: bool) -> Option<String> {
    let container = service.container();
    let image = service.known_image()?;
    let calls = commands::check_calls(container);
    // A script may install the program, and a check may have a second way to pass.
    let has_fallback = calls.iter().any(Call::is_fallback);
    if !container.command.is_empty() || commands::script_at(&container.args).is_some() {
        return None;
    }
    let first = calls.first().filter(|_| !has_fallback).map(Call::program);
    let is_mounted =
        |program: &&str| container.mounts.iter().any(|mount| file_name(&mount.target) == *program);
    let mut programs = [if has_shell { "sh" } else { file_name(&command[0]) }].into_iter().chain(first);
    let program = programs.find(|program| image.lacks(&container.image, program) && !is_mounted(program))?;
    Some(format!("needs {program}, which {} does not have", printable_image(&container.image)))
}

/// Detects a check that switches from `wget` to `curl` in the same unknown image. Small images have only the `wget`
/// of BusyBox.
fn curl_for_wget(service: &ConfiguredService<'_>) -> Option<String> {
    let calls = |container, program: &str| {
        commands::check_calls(container)
            .iter()
            .flat_map(|call| &call.words)
            .any(|word| file_name(word) == program)
    };
    let old = service.old_container()?;
    let new = service.container();
    let switches = calls(old, "wget") && !calls(old, "curl") && calls(new, "curl") && !calls(new, "wget");
    let predicate = "calls curl in place of wget. Make sure that the image has it: Alpine does not";
    (switches && service.known_image().is_none() && service.images().is_none()).then(|| predicate.to_owned())
}

/// Detects a `wget` check that switches from 127.0.0.1 to localhost. The `wget` of BusyBox tries only the first
/// address of a name.
fn localhost_for_address(service: &ConfiguredService<'_>) -> Option<String> {
    let line = |container| Some(commands::check(container)?.0.join(" "));
    let old = line(service.old_container()?)?;
    let new = line(service.container())?;
    let predicate = "asks localhost in place of 127.0.0.1. The wget of Alpine takes that for ::1, where many programs do not listen";
    (old.contains("127.0.0.1")
        && !old.contains("localhost")
        && new.contains("wget")
        && new.contains("localhost"))
    .then(|| predicate.to_owned())
}

/// Detects a check that connects to the name of its own service.
fn asks_own_service(service: &ConfiguredService<'_>) -> Option<Statement> {
    let names = [service.key, &service.after.annotations.name];
    let hosts = reports::hosts_of_check(service.after);
    let predicate =
        "asks for the name of its own service, which resolves only once a task is healthy".to_owned();
    let is_asked = hosts.iter().any(|host| names.iter().any(|name| name.eq_ignore_ascii_case(host)));
    is_asked.then(|| claim(predicate, ": ask localhost"))
}

/// Detects a check that connects to a local port on which the program does not seem to listen.
fn other_port(service: &ConfiguredService<'_>) -> Option<String> {
    let container = service.container();
    let checked_port = port_of_check(service.after)?;
    let is_unknown = |port: u16| service.context.unknown.is_port(port);
    let moved = service.before.and_then(|before| listening::moved(before, service.after, checked_port));
    if let Some((reason, _)) = moved.filter(|(_, port)| !is_unknown(*port) && !is_unknown(checked_port)) {
        return Some(format!("asks port {checked_port}, but {}", plain(&reason)));
    }
    let values = commands::variables(container).map(|(_, value)| value).chain(commands::words(container));
    let mut numbers = values.flat_map(|value| value.split(|c: char| !c.is_ascii_digit()));
    if numbers.any(|number| number.parse() == Ok(checked_port)) {
        return None;
    }
    let profile = service.context.setup.images.profile(&container.image, HostId(0));
    let mut ports: Vec<u16> = match &profile.server.ports {
        Some(ports) => ports.iter().map(|(_, port)| *port).collect(),
        None if should_check_served_port(service, checked_port) => served_ports(service.after),
        None => Vec::new(),
    };
    ports.sort_indirect();
    ports.dedup();
    if ports.is_empty()
        || ports.contains(&checked_port)
        || ports.iter().copied().chain([checked_port]).any(is_unknown)
    {
        return None;
    }
    let texts: Vec<String> = ports.iter().map(u16::to_string).collect();
    Some(match profile.server.ports {
        Some(_) => {
            format!("asks port {checked_port}, but its container is known to listen on {} only", list(&texts))
        }
        None => format!("asks port {checked_port}, but requests go to {} only", list(&texts)),
    })
}

/// True if the health check is probably meant for a port that gets requests. Many programs have a port for checks
/// alone, so this takes a sign: the old check used a served port, or `checked_port` is a published one.
fn should_check_served_port(service: &ConfiguredService<'_>, checked_port: u16) -> bool {
    let was_served = |before| port_of_check(before).is_some_and(|port| served_ports(before).contains(&port));
    let mut published = service.after.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let is_for_served_port =
        service.before.is_some_and(was_served) || published.any(|port| port.published_port == checked_port);
    let new = service.container();
    // A check that has passed goes on passing, whatever the labels say.
    let is_unchanged = service.old_container().is_some_and(|old| {
        (&old.image, &old.command, &old.args, &old.env, &old.health)
            == (&new.image, &new.command, &new.args, &new.env, &new.health)
    });
    is_for_served_port && !is_unchanged
}

/// The local port that the health check connects to, if its command names one.
fn port_of_check(spec: &ServiceSpec) -> Option<u16> {
    let line = commands::check(&spec.task.container)?.0.join(" ");
    let (_, rest) = LOCAL_HOSTS.into_iter().find_map(|host| line.split_once(host))?;
    rest.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

/// The ports of the container that are published, or that a label gives to Traefik.
fn served_ports(spec: &ServiceSpec) -> Vec<u16> {
    let published = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports).map(|port| port.target_port);
    published.chain(TraefikLabels::of(&spec.annotations.labels).ports()).collect()
}
