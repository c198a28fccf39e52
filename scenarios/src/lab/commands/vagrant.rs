//! `vagrant`: the hosts of a Vagrantfile.
use sim_core::run::HostState;

use super::super::job::{Job, Outcome};
use super::super::vagrantfile::{self, Machine, Unclear};
use super::machine::{create, docker_machine};

const USAGE: &str = "vagrant status|up|halt|reload|destroy [HOST...], or vagrant ssh HOST [-c COMMAND]";

pub(super) fn vagrant(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let Some((verb, rest)) = arguments.split_first() else { return job.usage(USAGE) };
    let names: Vec<&str> = rest.iter().copied().filter(|word| !word.starts_with('-')).collect();
    let action = match (*verb, rest) {
        ("ssh", []) if job.find_host("default").is_some() => {
            return docker_machine(job, "", &["ssh", "default"]);
        }
        ("ssh", [name]) => return docker_machine(job, "", &["ssh", name]),
        ("ssh", [name, "-c", command] | ["-c", command, name]) => {
            return docker_machine(job, "", &["ssh", name, command]);
        }
        ("ssh", [name, "--", command @ ..]) => {
            return docker_machine(job, "", &[&["ssh", name], command].concat());
        }
        ("status", []) => return Ok(status(job)),
        ("up", _) if names.is_empty() || job.contents("Vagrantfile").is_some() => return up(job, &names),
        ("up", _) => "start",
        ("halt", _) => "stop",
        ("reload", _) => "restart",
        ("destroy", _) => "rm",
        _ => return job.usage(USAGE),
    };
    if !names.is_empty() {
        return docker_machine(job, "", &[&[action], &names[..]].concat());
    }
    let Some((_, machines)) = read(job) else { return Ok(1) };
    let mut exit = 0;
    for Machine { name, .. } in &machines {
        match job.find_host(name).filter(|host| !job.shell.placeholders.contains_key(host)) {
            Some(_) => exit = exit.max(docker_machine(job, "", &[action, name])?),
            None => job.print(&format!("==> {name}: VM not created. Moving on...\n")),
        }
    }
    Ok(exit)
}

/// The Vagrantfile and its machines. `None` after an error.
fn read(job: &mut Job<'_>) -> Option<(String, Vec<Machine>)> {
    let text = job.read_file("vagrant", "Vagrantfile")?;
    match vagrantfile::machines(&text) {
        Ok(machines) => Some((text, machines)),
        Err(Unclear(number)) => {
            let line = text.lines().nth(number - 1).unwrap_or_default().trim();
            job.mistake(
                &format!("vagrant: Vagrantfile:{number}: cannot evaluate `{line}`"),
                "shell-vagrantfile",
                &[],
            );
            None
        }
    }
}

fn status(job: &mut Job<'_>) -> u8 {
    job.print("Current machine states:\n\n");
    for host in job.hosts() {
        let state = if job.state_of(host) == HostState::Off { "poweroff" } else { "running" };
        job.print(&format!("{:25} {state} (virtualbox)\n", job.name_of(host)));
    }
    0
}

/// Creates all hosts of the file, and starts those that are named. Without names it starts all.
fn up(job: &mut Job<'_>, names: &[&str]) -> Outcome {
    let Some((text, machines)) = read(job) else { return Ok(1) };
    if let Some(name) = names.iter().find(|name| machines.iter().all(|machine| machine.name != **name)) {
        return Ok(job.fail(&format!(
            "The machine with the name '{name}' was not found configured for this Vagrant environment."
        )));
    }
    job.clear_playground();
    for machine in machines.iter().filter(|machine| !machine.is_manual || names.contains(&&*machine.name)) {
        let hostname = machine.hostname.as_ref().unwrap_or(&machine.name);
        let exit = match job.find_host(hostname) {
            Some(host) if job.answers(host) && !job.shell.placeholders.contains_key(&host) => 0,
            Some(host) if !job.answers(host) && (names.is_empty() || names.contains(&&*machine.name)) => {
                docker_machine(job, "", &["start", hostname])?
            }
            Some(_) | None => create(job, hostname, machine.address)?,
        };
        let Some(host) = job.find_host(hostname).filter(|_| exit == 0) else { return Ok(exit) };
        if let Some(address) = machine.address.filter(|address| job.address_of(host) != *address) {
            job.note("shell-other-address", &[("host", hostname), ("address", &address.to_string())]);
        }
        job.shell.aliases.insert(machine.name.clone(), host);
    }
    if text.contains(".provision") {
        job.note("shell-provisioners", &[]);
    }
    Ok(0)
}
