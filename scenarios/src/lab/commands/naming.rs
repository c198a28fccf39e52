//! Gives hosts the names that a tutorial has for them.
//!
//! The hosts of the playground are placeholders until a line names them. One that gets another name has it from the start,
//! for which the session is played again. So nothing here may depend on the name that a placeholder has in the set-up.
use sim_core::model::{HostId, NodeRole};

use super::super::job::{Job, Outcome, Stop};
use super::super::page::needs_manager;
use super::super::prose;
use super::super::shell::{MissingHost, PLACEHOLDERS};
use super::super::statements::Statement;
use super::joining::{is_member, shows_error};

impl Job<'_> {
    /// Renames a placeholder, which interrupts the session to replay it. Any other host only gets an alias, unknown to docker.
    fn give_name(&mut self, host: HostId, name: &str) -> Result<(), Stop> {
        match self.shell.placeholders.remove(&host) {
            Some(_) if self.name_of(host) != name => {
                return Err(Stop::Interrupted(MissingHost {
                    name: name.to_owned(),
                    address: None,
                    renames: Some(host),
                }));
            }
            Some(old) if old != name => {
                self.shell.aliases.insert(old.to_owned(), host);
                self.note("shell-renamed", &[("host", old), ("name", name)]);
            }
            Some(_) => {}
            None => {
                self.shell.aliases.insert(name.to_owned(), host);
                self.note("shell-alias", &[("host", &self.name_of(host)), ("name", name)]);
            }
        }
        Ok(())
    }

    /// Lets the placeholders that a text mentions keep their names.
    pub(in crate::lab) fn keep_named_hosts(&mut self, text: &str) -> Result<(), Stop> {
        // These lines define hosts, and may have the same names for them.
        let defines = |call: &shell::Call| {
            let words: Vec<&str> = call.words.iter().map(String::as_str).collect();
            matches!(words[..], ["docker-machine", "create", ..] | ["vagrant", "up", ..])
        };
        let is_file_of_hosts = ["Vagrantfile", "/etc/hosts"].iter().any(|name| text.contains(name));
        if self.shell.placeholders.is_empty() || is_file_of_hosts || shell::outline(text).iter().any(defines)
        {
            return Ok(());
        }
        for (host, name) in self.shell.placeholders.clone() {
            if text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-').any(|word| word == name) {
                self.give_name(host, name)?;
            }
        }
        Ok(())
    }

    /// If a page's `docker node` command names an unknown node, gives that name to a placeholder whose role fits it.
    pub(in crate::lab) fn adopt_node_name(&mut self, statement: &Statement) -> Result<(), Stop> {
        let words: Vec<&str> = statement
            .text
            .split(" #")
            .next()
            .unwrap_or_default()
            .split_whitespace()
            .skip_while(|word| *word == "sudo")
            .collect();
        let ["docker", "node", "demote" | "inspect" | "promote" | "ps" | "rm" | "update", ref rest @ ..] =
            words[..]
        else {
            return Ok(());
        };
        let shows_error = statement.pasted_output.iter().any(|line| line.contains("not found"));
        let names = rest.iter().rev().take(if words[2] == "update" { 1 } else { rest.len() }).rev();
        for name in names.filter(|_| statement.is_of_page && !shows_error) {
            let is_outside =
                |host: &HostId| self.cluster().objects().nodes().all(|(_, node)| node.host != *host);
            if self.find_host(name).filter(is_outside).is_some() {
                self.note("shell-page-not-joined", &[("name", name)]);
            }
            let role = prose::role_in_name(name);
            // An id has digits anywhere.
            let stem = name.trim_end_matches(|c: char| c.is_ascii_digit() || c == '-');
            let is_numbered = stem.len() < name.len() && !stem.contains(|c: char| c.is_ascii_digit());
            if !(role.is_some() && name.contains(|c: char| !c.is_ascii_alphabetic()) || is_numbered)
                || !self.is_host_name(name)
                || self.find_host(name).is_some()
                || self.is_misspelt(name)
                || self.host_like(name).is_some()
            {
                continue;
            }
            let number: Option<u32> = name[stem.len()..].trim_start_matches('-').parse().ok();
            let is_first = number == Some(1);
            let wanted = role.unwrap_or(if is_first { NodeRole::Manager } else { NodeRole::Worker });
            let nodes = || self.view().store().into_iter().flat_map(|store| store.nodes());
            let fits = |host: &HostId| nodes().any(|node| node.host == *host && node.role == wanted);
            // The second worker is the third host.
            let preferred =
                number.map(|number| HostId(number.saturating_sub(u32::from(role != Some(NodeRole::Worker)))));
            if let Some(host) = self
                .shell
                .placeholders
                .keys()
                .copied()
                .filter(fits)
                .min_by_key(|host| Some(*host) != preferred)
            {
                self.give_name(host, name)?;
                self.shell.prompted.insert(host);
            } else {
                let names: Vec<String> = self.hosts().into_iter().map(|host| self.name_of(host)).collect();
                self.note("shell-hosts", &[("names", &names.join(", "))]);
            }
        }
        Ok(())
    }

    /// The name of the only host that differs from an unknown name by a prefix, a suffix or capitals: `swarm-node1` for `node1`.
    fn host_like(&self, name: &str) -> Option<String> {
        let extends = |long: &str, short: &str| {
            long.strip_suffix(short).is_some_and(|rest| rest.ends_with('-'))
                || long.strip_prefix(short).is_some_and(|rest| rest.starts_with(['-', '.']))
        };
        let named = self.hosts().into_iter().filter(|host| !self.shell.placeholders.contains_key(host));
        let mut alike = named.map(|host| self.name_of(host)).filter(|host_name| {
            extends(host_name, name) || extends(name, host_name) || host_name.eq_ignore_ascii_case(name)
        });
        alike.next().filter(|_| alike.next().is_none() && self.view().setup().host(name).is_none())
    }

    /// Replaces an unknown node name at the end of a page's `docker node` command by the result of [`Job::host_like`].
    pub(super) fn adapt_node_name(&mut self, words: &mut [String]) {
        if let [first, _, .., name] = words
            && self.is_of_page
            && first == "node"
            && let Some(host_name) = self.host_like(name)
        {
            self.note("shell-page-node", &[("name", name), ("host", &host_name)]);
            *name = host_name;
        }
    }

    /// Removes the hosts of a playground that is still unused. Returns true if it did.
    pub(super) fn clear_playground(&mut self) -> bool {
        let is_used = |host: HostId| {
            let engine = self.host_view(host);
            is_member(self.cluster(), host)
                || !engine.containers().is_empty()
                || !engine.images().is_empty()
                || engine.bridges().next().is_some()
                || self.view().volumes_of_host(host).next().is_some()
        };
        let is_untouched = Some(self.shell.placeholders.len()) == self.shell.host_count
            && !self.shell.placeholders.is_empty()
            && self.shell.host == HostId(0)
            && self.shell.came_from.is_empty()
            && self.shell.firewalls.keys().all(|host| *host == HostId(0))
            && !self.hosts().into_iter().any(is_used);
        if is_untouched {
            self.shell.host_count = Some(0);
            self.shell.placeholders = Default::default();
            // What has run so far has run on the user's own computer.
            self.shell.steps.iter_mut().for_each(|step| step.host = None);
            self.note("shell-own-hosts", &[]);
        }
        is_untouched
    }

    /// Moves to the host that a pasted prompt names. An unknown name goes to the current host or to a placeholder, whichever
    /// no earlier prompt has named, or else to a new host.
    pub(in crate::lab) fn follow_prompt(&mut self, statement: &Statement) -> Result<(), Stop> {
        let names = &statement.host_names;
        let Some(first) =
            names.first().filter(|_| self.shell.inside.is_none() && !statement.has_container_prompt)
        else {
            return Ok(());
        };
        // These run on the reader's own computer.
        if ["docker-machine ", "vagrant "].iter().any(|tool| statement.text.starts_with(tool))
            && self.find_host(first).is_none()
        {
            return Ok(());
        }
        self.keep_named_hosts(first)?;
        // A tutorial may use the name that a host had before the same tutorial gave it another.
        if PLACEHOLDERS.contains(&first.as_str())
            && self.shell.aliases.get(first).is_some_and(|host| self.shell.prompted.contains(host))
        {
            self.shell.aliases.remove(first);
        }
        let current = self.shell.host;
        // The `node5` of a sentence is not the host that has created the swarm.
        let number = first.trim_start_matches(|c: char| !c.is_ascii_digit()).parse().unwrap_or(0_u32);
        let is_later = statement.place.is_some() && number > 1;
        let is_free = |host: &HostId| {
            !(self.shell.prompted.contains(host)
                || is_later && self.view().leader() == Some(*host)
                || statement.is_on_joiner && is_member(self.cluster(), *host))
        };
        // A prompt such as `Leader-Node$` names a role.
        let is_role = prose::role_in_name(first) == Some(NodeRole::Manager)
            && !first.contains(|c: char| c.is_ascii_digit())
            && !statement.is_on_joiner
            && needs_manager(&statement.text);
        // The shell may have chosen a worker for the previous line of a page.
        let leaves_worker = statement.is_of_page
            && needs_manager(&statement.text)
            && self.has_role(current, "worker")
            && !shows_error(statement);
        let unnamed = (self.view().leader().filter(|leader| is_role || leaves_worker && is_free(leader)))
            .or([current].into_iter().chain(self.shell.placeholders.keys().copied()).find(is_free));
        let host = match (names.iter().find_map(|name| self.find_host(name)), unnamed) {
            // The reader's own computer stays the same.
            _ if first == "localhost" => Some(*self.shell.aliases.entry(first.clone()).or_insert(current)),
            (Some(host), _) => Some(host),
            (None, Some(host)) if self.is_host_name(first) && !self.is_misspelt(first) => {
                self.give_name(host, first)?;
                Some(host)
            }
            (None, _) => self.host_of_tutorial(first)?,
        };
        self.shell.prompted.extend(host);
        match host {
            Some(host) if !self.answers(host) => {
                self.exchange.host = host;
                return Err(Stop::Abort(self.no_route(host)));
            }
            Some(host) if host != current => self.shell.move_to(host),
            Some(_) => {}
            None => self.note("shell-unknown-prompt", &[("name", first), ("host", &self.name_of(current))]),
        }
        Ok(())
    }
}

/// `hostname` and `hostnamectl`.
pub(super) fn hostname(job: &mut Job<'_>, program: &str, arguments: &[&str]) -> Outcome {
    let addresses = |job: &Job<'_>| {
        job.interfaces().into_iter().map(|(_, address, _)| address.to_string()).collect::<Vec<_>>()
    };
    let text = match (program, arguments) {
        ("hostname", [] | ["-f" | "-s"]) | ("hostnamectl", ["hostname"]) => job.hostname(),
        ("hostname", ["-i"]) if job.shell.inside.is_none() => job.address_of(job.shell.host).to_string(),
        ("hostname", ["-i" | "-I"]) => addresses(job).join(" "),
        ("hostnamectl", [] | ["status"]) => format!(" Static hostname: {}", job.hostname()),
        ("hostname", [name]) | ("hostnamectl", ["set-hostname" | "hostname", name])
            if job.shell.inside.is_none() && job.is_host_name(name) =>
        {
            if program == "hostname" && name.contains('_') {
                return Ok(job.fail("hostname: the specified hostname is invalid"));
            }
            let host = job.shell.host;
            match job.find_host(name) {
                Some(other) if other != host => {
                    job.note("shell-name-in-use", &[("name", name)]);
                    return Ok(job.fail(&format!("{program}: another host is called {name}")));
                }
                Some(_) => {}
                None => job.give_name(host, name)?,
            }
            job.shell.hostnames.insert(host, (*name).to_owned());
            return Ok(0);
        }
        ("hostname", _) => return job.usage("hostname [-i | NAME]"),
        _ => return job.usage("hostnamectl [set-hostname NAME]"),
    };
    job.print(&format!("{text}\n"));
    Ok(0)
}
