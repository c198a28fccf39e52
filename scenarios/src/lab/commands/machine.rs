//! `docker-machine`, with which tutorials create their hosts and move between them.
use std::net::Ipv4Addr;

use sim_core::model::HostId;
use sim_core::run::HostState;

use super::super::job::{Job, Outcome, Stop};

const USAGE: &str =
    "docker-machine create|ls|ip|ssh|env|config|use|active|status|start|stop|restart|kill|rm [HOST]";
/// The flags of `docker-machine` that take no value, unlike the many flags of its drivers.
const SWITCHES: [&str; 7] = ["-f", "--force", "-y", "-q", "--quiet", "-u", "--unset"];

pub(super) fn docker_machine(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let Some((verb, arguments)) = arguments.split_first() else { return job.usage(USAGE) };
    if let ("ssh", [name, command @ ..]) = (*verb, arguments) {
        return machine(job, verb, name)?.map_or(Ok(1), |host| job.log_in(host, command));
    }
    let has = |flags: [&str; 2]| arguments.iter().any(|word| flags.contains(word));
    let has_value = |word: &str| word.starts_with('-') && !word.contains('=') && !SWITCHES.contains(&word);
    let is_name = |index: &usize| {
        !arguments[*index].starts_with('-') && (*index == 0 || !has_value(arguments[index - 1]))
    };
    let names: Vec<&str> = (0..arguments.len()).filter(is_name).map(|index| arguments[index]).collect();
    match (*verb, &names[..]) {
        ("create", _) => match names.last().or(arguments.last().filter(|name| !name.starts_with('-'))) {
            Some(name) => {
                let words: Vec<&str> = arguments.iter().flat_map(|word| word.split('=')).collect();
                let address = words.windows(2).find(|pair| pair[0] == "--generic-ip-address");
                create(job, name, address.and_then(|pair| pair[1].parse().ok()))
            }
            None => job.usage("docker-machine create [OPTIONS] HOST"),
        },
        ("ls", []) => {
            create_listed(job)?;
            Ok(list(job, has(["-q", "--quiet"])))
        }
        ("scp", _) => super::copying::scp(job, "scp", arguments),
        ("active", []) => {
            let Some(host) = active(job) else { return Ok(job.fail("No active host found")) };
            job.print(&format!("{}\n", job.name_of(host)));
            Ok(0)
        }
        ("env", []) if has(["-u", "--unset"]) => {
            job.print("unset DOCKER_TLS_VERIFY\nunset DOCKER_HOST\nunset DOCKER_CERT_PATH\nunset DOCKER_MACHINE_NAME\n");
            Ok(0)
        }
        (
            "ip" | "env" | "config" | "use" | "status" | "url" | "start" | "stop" | "restart" | "kill" | "rm",
            [_, ..],
        ) => {
            let mut exit = 0;
            for name in names {
                exit = exit.max(machine(job, verb, name)?.map_or(Ok(1), |host| on_host(job, verb, host))?);
            }
            Ok(exit)
        }
        _ => job.usage(USAGE),
    }
}

/// The host with this name, which is created if a tutorial wants to use it. `None` after an error.
fn machine(job: &mut Job<'_>, verb: &str, name: &str) -> Result<Option<HostId>, Stop> {
    let mut host = job.find_host(name);
    if host.is_none() && !["kill", "rm", "stop"].contains(&verb) {
        if job.is_host_name(name) && !job.is_misspelt(name) {
            job.clear_playground();
        }
        host = job.host_of_tutorial(name)?;
    }
    if host.is_none() {
        job.unknown_host(&format!("Host does not exist: \"{name}\""), name);
    }
    Ok(host)
}

/// Gives an unused playground the hosts in the output that was pasted with `docker-machine ls`.
fn create_listed(job: &mut Job<'_>) -> Result<(), Stop> {
    let row = |line: &String| {
        let address = line.split_once("tcp://")?.1.split(':').next()?.parse().ok()?;
        Some((line.split_whitespace().next().filter(|name| job.is_host_name(name))?.to_owned(), address))
    };
    let listed: Vec<(String, Ipv4Addr)> = job.pasted_output.iter().filter_map(row).collect();
    if !listed.is_empty() && job.clear_playground() {
        for (name, address) in listed {
            if job.find_host(&name).is_none() {
                job.create_host(&name, Some(address))?;
                job.add_step_before(format!("docker-machine create --generic-ip-address {address} {name}"));
            }
        }
    }
    Ok(())
}

/// Creates a host, unless it exists. The first one replaces the hosts of an unused playground.
pub(super) fn create(job: &mut Job<'_>, name: &str, address: Option<Ipv4Addr>) -> Outcome {
    if job.is_host_name(name) {
        job.clear_playground();
    }
    // Its name is certain from now on.
    job.keep_named_hosts(name)?;
    if let Some(host) = job.find_host(name) {
        job.note("shell-host-exists", &[("host", &job.name_of(host))]);
        return Ok(0);
    }
    let Some(host) = job.create_host(name, address)? else { return Ok(1) };
    job.print("Docker is up and running!\n");
    job.note("shell-host-created", &[("host", name), ("address", &job.address_of(host).to_string())]);
    Ok(0)
}

/// Runs a verb of `docker-machine` for one host. The last arm is `rm`.
fn on_host(job: &mut Job<'_>, verb: &str, host: HostId) -> Outcome {
    let (name, address) = (job.name_of(host), job.address_of(host));
    let printed = match verb {
        "ip" | "url" if job.state_of(host) == HostState::Off => return Ok(job.fail("Host is not running")),
        "start" if job.answers(host) && job.cluster().simulation().engine(host).is_ok() => {
            format!("Machine \"{name}\" is already running.")
        }
        "stop" if job.state_of(host) == HostState::Off => format!("Machine \"{name}\" is already stopped."),
        "ip" => address.to_string(),
        "url" => format!("tcp://{address}:2376"),
        "status" => state(job, host).to_owned(),
        "env" | "config" | "use" if !job.answers(host) => return Ok(job.fail("Host is not running")),
        // By name, because the host may still adopt another address.
        "env" => format!(
            "export DOCKER_TLS_VERIFY=\"1\"\nexport DOCKER_HOST=\"tcp://{name}:2376\"\n\
             export DOCKER_CERT_PATH=\"/root/.docker/machine/machines/{name}\"\nexport DOCKER_MACHINE_NAME=\"{name}\""
        ),
        "config" => format!("-H=tcp://{name}:2376"),
        "use" => {
            job.shell.move_to(host);
            job.shell.scope.variables.insert("DOCKER_MACHINE_NAME".to_owned(), name.clone());
            format!("Active machine: {name}")
        }
        "start" => {
            job.switch_on(host)?;
            format!("Machine \"{name}\" was started.")
        }
        "stop" | "kill" => {
            job.switch_off(host, verb == "kill")?;
            format!("Machine \"{name}\" was {}.", if verb == "kill" { "killed" } else { "stopped" })
        }
        "restart" => {
            job.reboot(host, false)?;
            format!("Machine \"{name}\" was restarted.")
        }
        _ => {
            job.inject(format!("lose_disk: {name}"))?;
            job.note("shell-host-removed", &[("host", &name)]);
            format!("Successfully removed {name}")
        }
    };
    job.print(&format!("{printed}\n"));
    Ok(0)
}

fn state(job: &Job<'_>, host: HostId) -> &'static str {
    let state = job.state_of(host);
    if state == HostState::Off {
        "Stopped"
    } else if state == HostState::Frozen {
        "Paused"
    } else {
        "Running"
    }
}

/// The machine that docker has been pointed at.
fn active(job: &mut Job<'_>) -> Option<HostId> {
    let variables = &job.shell.scope.variables;
    match variables.get("DOCKER_MACHINE_NAME") {
        Some(name) => job.find_host(name),
        None if variables.contains_key("DOCKER_HOST") => job.docker_host(),
        None => None,
    }
}

fn list(job: &mut Job<'_>, is_quiet: bool) -> u8 {
    let hosts = job.hosts_so_far();
    let active = active(job);
    let width = hosts.iter().map(|host| job.name_of(*host).len()).max().unwrap_or_default().max("NAME".len());
    if !is_quiet {
        job.print(&format!("{:width$}   ACTIVE   STATE     URL\n", "NAME"));
    }
    for host in hosts {
        let name = job.name_of(host);
        let mark = if active == Some(host) { "*" } else { "-" };
        let url =
            if job.answers(host) { format!("tcp://{}:2376", job.address_of(host)) } else { String::new() };
        let row = if is_quiet {
            name
        } else {
            format!("{name:width$}   {mark:6}   {:7}   {url}", state(job, host))
        };
        job.print(&format!("{}\n", row.trim_end()));
    }
    0
}
