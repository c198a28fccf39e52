//! A scenario to begin with: the first deployment of a stack, with what it leads to as expectations.
use std::fmt::Write;

use sim_core::model::Setup;
use sim_core::model::setup::{HostSetup, SwarmPart};

use crate::findings::remedy;
use crate::plan::trial;
use crate::question::{PlanError, Question};
use crate::words::key;

/// How long users send requests after the deployment.
const REQUESTS_LAST: u64 = 30;

/// Writes a scenario that deploys the files of a question. `paths` are their names beside the scenario.
///
/// # Errors
/// If docker refuses the files.
pub fn first_scenario(question: &Question<'_>, paths: &[String]) -> Result<String, PlanError> {
    let prepared = question.prepare()?;
    let stack = &prepared.deploy.stack;
    let outcome = trial(&prepared, 1).run();
    if let Some(refusal) = outcome.refusal {
        let problem = format!("docker refuses the deployment: {}", refusal.error);
        let help = remedy(&refusal.error).unwrap_or("`swarm-sim plan -c FILE` says what it leaves behind");
        return Err(PlanError::Refused { problem, help: help.to_owned() });
    }
    let mut text = format!(
        "# The first deployment of a stack. Add commands, faults, requests and expectations to see what happens.\n\
         name: {}\nabout: {}\ncluster:\n",
        word(stack),
        word(&format!("The stack {stack} is deployed to a new cluster"))
    );
    hosts(&prepared.setup, &mut text);
    let existing = &prepared.setup.initial.existing;
    let list = |key: &str, names: Vec<String>, text: &mut String| {
        if !names.is_empty() {
            let _ = writeln!(text, "  {key}: [{}]", names.join(", "));
        }
    };
    let networks = existing
        .networks
        .iter()
        .map(|network| format!("{{Name: {}, Attachable: true}}", word(&network.annotations.name)));
    list("networks", networks.collect(), &mut text);
    for kind in sim_core::model::FileKind::ALL {
        let files = existing.files.iter().filter(|file| file.kind == kind);
        let key = format!("{}s", kind.name());
        list(&key, files.map(|file| word(&file.annotations.name)).collect(), &mut text);
    }
    text.push_str("# No host has these images yet. Write how long yours take: {cached: none, pull: 20s, start: 2s}.\nimages:\n");
    let mut images: Vec<&String> =
        prepared.deploy.services.iter().map(|create| &create.spec.task.container.image).collect();
    images.sort();
    images.dedup();
    for image in images {
        let _ = writeln!(text, "  {}: {{cached: none}}", word(image));
    }
    let files: Vec<String> = paths.iter().map(|path| format!("-c {}", shell(path))).collect();
    let line = format!("stack deploy {} {stack}", files.join(" "));
    let _ = write!(text, "timeline:\n  - {{at: 0s, docker: {}}}\n", word(&line));
    let took = outcome.services.values().map(|service| service.took).max().unwrap_or_default();
    let ready = took.as_nanos().div_ceil(1_000_000_000) + 5;
    for (name, service) in &outcome.services {
        let ports = service.after.iter().flat_map(|spec| &spec.endpoint).flat_map(|endpoint| &endpoint.ports);
        let tcp = ports.filter(|port| port.protocol.name() == "tcp" && port.published_port > 0);
        for port in tcp.map(|port| port.published_port) {
            let source = word(&format!("users-of-{}-{port}", key(stack, name)));
            let to = word(&format!("{name}:{port}"));
            let _ = writeln!(
                text,
                "  - {{at: {ready}s, traffic: {{name: {source}, to: {to}, through: all, rate: 10/s, for: {REQUESTS_LAST}s}}}}"
            );
        }
    }
    let _ = writeln!(text, "  # - {{at: {}s, fault: {{crash: worker-1}}}}", ready + 10);
    let _ = write!(text, "until: {}s\nexpect:\n", ready + REQUESTS_LAST + 10);
    for (name, service) in &outcome.services {
        let _ = writeln!(text, "  - {{by: {ready}s, service: {}, running: {}}}", word(name), service.new);
    }
    Ok(text)
}

fn hosts(setup: &Setup, text: &mut String) {
    for (key, part) in [("managers", SwarmPart::Manager), ("workers", SwarmPart::Worker)] {
        let hosts: Vec<&HostSetup> = setup.hosts.values().filter(|host| host.part == part).collect();
        if hosts.iter().all(|host| host.labels.is_empty() && host.hostname.is_none()) {
            let _ = writeln!(text, "  {key}: {}", hosts.len());
            continue;
        }
        let _ = writeln!(text, "  {key}:");
        for host in hosts {
            let mut entry = format!("name: {}", word(&host.name));
            if let Some(hostname) = &host.hostname {
                let _ = write!(entry, ", hostname: {}", word(hostname));
            }
            if !host.labels.is_empty() {
                let labels =
                    host.labels.iter().map(|(name, value)| format!("{}: {}", word(name), word(value)));
                let _ = write!(entry, ", labels: {{{}}}", labels.collect::<Vec<_>>().join(", "));
            }
            let _ = writeln!(text, "    - {{{entry}}}");
        }
    }
}

/// A text as YAML reads it, in quotes if it needs them.
fn word(text: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.' | '/');
    let begins = text.starts_with(|c: char| c.is_ascii_alphabetic());
    let means_more = ["true", "false", "null", "yes", "no", "on", "off", "y", "n"];
    match begins && text.chars().all(is_plain) && !means_more.contains(&text.to_lowercase().as_str()) {
        true => text.to_owned(),
        false => serde_json::Value::from(text).to_string(),
    }
}

/// A path as a shell reads it.
fn shell(path: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_./:=,@+".contains(c);
    match !path.is_empty() && path.chars().all(is_plain) {
        true => path.to_owned(),
        false => format!("'{}'", path.replace('\'', r"'\''")),
    }
}
