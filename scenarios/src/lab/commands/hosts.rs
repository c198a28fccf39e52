//! Which hosts there are, and on which one the shell is.
use std::net::{IpAddr, Ipv4Addr};

use shell::{evaluate, in_subshell};
use sim_core::model::HostId;
use sim_core::model::setup::{HostSetup, Start};
use sim_core::run::HostState;

use super::super::job::{Job, Outcome, Stop};
use super::super::prose;
use super::super::shell::MissingHost;
use super::{Arguments, Flags};
use crate::prompt::only_host;
use crate::{limits, suggest};

/// The exit code of `ssh` if it cannot connect.
const SSH_FAILED: u8 = 255;

impl Job<'_> {
    /// The hosts that exist so far.
    pub(in crate::lab) fn hosts(&self) -> Vec<HostId> {
        self.view().setup().hosts.ids().take(self.shell.host_count.unwrap_or(usize::MAX)).collect()
    }

    /// The hosts without those that only a later line names, which have that name from the start.
    pub(super) fn hosts_so_far(&self) -> Vec<HostId> {
        let is_known =
            |host: &HostId| self.shell.placeholders.get(host).is_none_or(|name| *name == self.name_of(*host));
        self.hosts().into_iter().filter(is_known).collect()
    }

    pub(super) fn address_of(&self, host: HostId) -> IpAddr {
        self.cluster().simulation().address_of(host)
    }

    pub(in crate::lab) fn hostname(&self) -> String {
        if let Some(inside) = &self.shell.inside {
            return inside.hostname.clone();
        } else if let Some(name) = self.shell.hostnames.get(&self.shell.host) {
            return name.clone();
        }
        self.view()
            .setup()
            .hosts
            .get(self.shell.host)
            .map(|host| host.hostname().to_owned())
            .unwrap_or_default()
    }

    /// The host with this name or address.
    pub(super) fn find_host(&self, name: &str) -> Option<HostId> {
        let found = match name.parse::<IpAddr>() {
            Ok(address) if address.is_loopback() || address.is_unspecified() => Some(self.shell.host),
            Ok(address) => self.cluster().host_at(address),
            Err(_) if name == "localhost" => Some(self.shell.host),
            Err(_) => self.host_called(name),
        };
        found.filter(|host| (host.0 as usize) < self.shell.host_count.unwrap_or(usize::MAX))
    }

    /// The host with this name: its placeholder name, its own name, an alias, or a name like `ip-10-0-0-1`, in that order.
    fn host_called(&self, name: &str) -> Option<HostId> {
        let setup = self.view().setup();
        let placeholders = &self.shell.placeholders;
        let placeholder = placeholders
            .iter()
            .find(|(_, placeholder_name)| **placeholder_name == name)
            .map(|(host, _)| *host);
        // Cloud providers name hosts after their addresses.
        let by_address = || self.cluster().host_at(name.strip_prefix("ip-")?.replace('-', ".").parse().ok()?);
        let known = || {
            setup
                .host(name)
                .or_else(|| only_host(name, &setup.hosts))
                .filter(|host| !placeholders.contains_key(host))
        };
        let found =
            placeholder.or_else(known).or_else(|| self.shell.aliases.get(name).copied()).or_else(by_address);
        found.filter(|host| setup.hosts.get(*host).is_some())
    }

    /// True if a new host could have this name.
    pub(super) fn is_host_name(&self, name: &str) -> bool {
        name.len() <= 63
            && name.starts_with(|c: char| c.is_ascii_alphabetic())
            && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
            && !["all", "self", "localhost"].contains(&name)
            && !self.view().setup().zones.values().any(|zone| zone == name)
    }

    /// True if a name is nearly that of a host, and does not only differ in its number or letter: `host-a`, `hostB`.
    pub(super) fn is_misspelt(&self, name: &str) -> bool {
        let letters = |name: &str| {
            let is_lettered =
                matches!(name.as_bytes(), [.., b'-' | b'_', _] | [.., b'a'..=b'z', b'A'..=b'Z']);
            name[..name.len() - usize::from(is_lettered)].replace(|c: char| c.is_ascii_digit(), "")
        };
        let named = self.hosts().into_iter().filter(|host| !self.shell.placeholders.contains_key(host));
        let known: Vec<String> = named.map(|host| letters(&self.name_of(host))).collect();
        let closest = suggest::closest(&letters(name), &known.iter().map(String::as_str).collect::<Vec<_>>());
        // `worker2` is not meant for `docker`.
        let role = prose::role_in_name(name);
        closest.is_some_and(|closest| {
            closest != letters(name) && (role.is_none() || role == prose::role_in_name(closest))
        })
    }

    /// Reports a name that no host has.
    pub(super) fn unknown_host(&mut self, problem: &str, name: &str) -> u8 {
        let names: Vec<String> = self.hosts_so_far().into_iter().map(|host| self.name_of(host)).collect();
        if names.is_empty() {
            return self.fail(problem);
        }
        let exit = self.mistake(problem, "shell-hosts", &[("names", &names.join(", "))]);
        if let Some(closest) = suggest::closest(name, &names.iter().map(String::as_str).collect::<Vec<_>>()) {
            self.note("shell-did-you-mean", &[("name", closest)]);
        }
        exit
    }

    /// Adds a host that is in no swarm. `None` after an error.
    pub(super) fn create_host(
        &mut self,
        name: &str,
        address: Option<Ipv4Addr>,
    ) -> Result<Option<HostId>, Stop> {
        let setup = self.view().setup();
        let is_valid = self.is_host_name(name);
        let (Some(count), true) = (self.shell.host_count, is_valid) else {
            let key = if is_valid { "shell-hosts-are-fixed" } else { "shell-host-name" };
            self.mistake(&format!("Error creating machine: cannot create \"{name}\""), key, &[]);
            return Ok(None);
        };
        let address = address.filter(|address| self.find_host(&address.to_string()).is_none());
        let fits =
            |host: &HostSetup| host.name == name && address.is_none_or(|address| address == host.address);
        let host = setup.hosts.iter().nth(count).filter(|(_, host)| fits(host)).map(|(id, _)| id);
        self.within(limits::ADDED_HOSTS.check(self.shell.added_hosts + 1))?;
        let host = host.ok_or_else(|| {
            Stop::Interrupted(MissingHost { name: name.to_owned(), address, renames: None })
        })?;
        self.shell.host_count = Some(count + 1);
        self.shell.added_hosts += 1;
        Ok(Some(host))
    }

    /// The host with this name. In a cluster that began empty, a tutorial's host is created when it is first named, unless
    /// the name looks misspelt.
    pub(super) fn host_of_tutorial(&mut self, name: &str) -> Result<Option<HostId>, Stop> {
        if let Some(host) = self.find_host(name) {
            return Ok(Some(host));
        }
        let can_grow = self.view().setup().start == Start::Empty && self.shell.host_count.is_some();
        if self.is_misspelt(name) || !can_grow || name.parse::<IpAddr>().is_ok() {
            return Ok(None);
        }
        let host = self.create_host(name, None)?;
        if host.is_some() {
            self.note("shell-host-added", &[("host", name)]);
        }
        Ok(host)
    }

    /// True if a person can log in to a host.
    pub(in crate::lab) fn answers(&self, host: HostId) -> bool {
        !matches!(self.state_of(host), HostState::Off | HostState::Frozen)
    }

    /// Prints the error of `ssh` for a host that does not answer, and returns its exit code.
    pub(super) fn no_route(&mut self, host: HostId) -> u8 {
        let name = self.name_of(host);
        self.fail(&format!("ssh: connect to host {name} port 22: No route to host"));
        let key =
            if self.state_of(host) == HostState::Off { "shell-host-is-off" } else { "shell-host-is-frozen" };
        self.note(key, &[("host", &name)]);
        SSH_FAILED
    }

    /// If the host of the shell does not answer, moves to the one that it came from, or else to a manager, or to any.
    pub(in crate::lab) fn leave_dead_host(&mut self) {
        let dead = self.shell.host;
        if self.answers(dead) || self.shell.inside.is_some() {
            return;
        }
        let managers = self.view().raft_members().into_iter().map(|member| member.host);
        let mut others = self.shell.came_from.iter().rev().copied().chain(managers).chain(self.hosts());
        let Some(host) = others.find(|host| self.answers(*host)) else { return };
        let kept = self.shell.came_from.iter().rposition(|earlier| *earlier == host);
        self.shell.came_from.truncate(kept.unwrap_or_default());
        self.shell.move_to(host);
        self.note("shell-moved", &[("dead", &self.name_of(dead)), ("host", &self.name_of(host))]);
    }

    /// Runs a command on a host, or without one stays there until `exit`.
    pub(super) fn log_in(&mut self, host: HostId, command: &[&str]) -> Outcome {
        if !self.answers(host) {
            return Ok(self.no_route(host));
        }
        if command.is_empty() {
            self.shell.came_from.push(self.shell.host);
            self.shell.move_to(host);
            return Ok(0);
        }
        in_subshell(self, |job| {
            job.shell.move_to(host);
            evaluate(job, &command.join(" "))
        })
    }
}

pub(super) fn ssh(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let options = Arguments::read(arguments, "i= l= o= p= n t T q A", Flags::First);
    let Some((target, command)) = options.as_ref().and_then(|options| options.rest.split_first()) else {
        return job.usage("ssh [USER@]HOST [COMMAND]");
    };
    let name = target.rsplit('@').next().unwrap_or_default();
    let listed = job.in_hosts_file(name).and_then(|address| job.find_host(&address.to_string()));
    let Some(host) = listed.or_else(|| job.find_host(name)) else {
        job.unknown_host(&format!("ssh: Could not resolve hostname {name}: Name or service not known"), name);
        job.note("shell-create-host", &[]);
        return Ok(SSH_FAILED);
    };
    job.note_closed_ssh(host);
    // It reads all its input, whether the command needs that or not.
    let keeps_input = options.as_ref().is_some_and(|options| options.has("n"));
    let kept = job.execution.input.take_if(|_| keeps_input);
    let outcome = match job.execution.input.take_if(|_| command.is_empty()) {
        Some(script) => job.log_in(host, &[&script]),
        None => job.log_in(host, command),
    };
    if job.execution.input.as_mut().is_some_and(|rest| !std::mem::take(rest).is_empty()) {
        job.note("shell-ssh-input", &[]);
    }
    job.execution.input = kept.or(job.execution.input.take());
    outcome
}
