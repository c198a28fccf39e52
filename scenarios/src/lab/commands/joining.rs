//! Lets the `swarm init` and `swarm join` of a tutorial work as printed, although its addresses and tokens are those of
//! another cluster.
use std::net::{IpAddr, Ipv4Addr};

use sim_core::kernel::SimDuration;
use sim_core::model::command::{JoinToken, SwarmCommand};
use sim_core::model::token::join_token;
use sim_core::model::{DockerCommand, HostId, NodeRole};

use super::super::job::{Job, Stop};
use super::super::page::{SOME_ADDRESS, SOME_TOKEN, listed_nodes, needs_manager};
use super::super::prose::{self, Place};
use super::super::shell::TYPING;
use super::super::statements::{Members, Statement};
use crate::Cluster;

/// How join tokens begin.
const TOKEN_PREFIX: &str = "SWMTKN-";
/// The time in which a swarm with the usual settings notices the loss of a node, even of its leader, and replaces its tasks.
const RECOVERY_TIME: SimDuration = SimDuration::from_secs(60);

/// The address that a host adopts with a command: the one that it advertises as it creates or joins a swarm, if no host
/// has it.
#[must_use]
pub fn adopted_address(cluster: &Cluster, host: HostId, command: &DockerCommand) -> Option<Ipv4Addr> {
    let DockerCommand::Swarm(SwarmCommand::Init { advertise, .. } | SwarmCommand::Join { advertise, .. }) =
        command
    else {
        return None;
    };
    let address: Ipv4Addr = advertise.as_ref()?.text.split(':').next()?.parse().ok()?;
    let is_free = !address.is_loopback() && cluster.host_at(IpAddr::V4(address)).is_none();
    (is_free && cluster.simulation().engine(host).is_ok() && !is_member(cluster, host)).then_some(address)
}

/// True if the engine of a host runs and is in a swarm.
pub(super) fn is_member(cluster: &Cluster, host: HostId) -> bool {
    cluster.simulation().engine(host).is_ok_and(|engine| engine.membership().node.is_some())
}

/// True if the page shows an error as the output of a statement.
pub(super) fn shows_error(statement: &Statement) -> bool {
    statement.pasted_output.first().is_some_and(|line| line.trim_start().starts_with("Error"))
}

impl Job<'_> {
    /// Creates the swarm that a page takes for granted, unless there is one.
    pub(in crate::lab) fn form_swarm(&mut self, members: Members, statement: &Statement) -> Result<(), Stop> {
        if !self.hosts().into_iter().any(|host| is_member(self.cluster(), host)) {
            self.note("shell-page-swarm", &[]);
            let is_joining = statement.calls_swarm("join") && !statement.host_names.is_empty();
            let is_called_manager = |host: &HostId| {
                !self.shell.placeholders.contains_key(host)
                    && prose::role_in_name(&self.name_of(*host)) == Some(NodeRole::Manager)
            };
            let named = std::iter::once(self.shell.host)
                .chain(self.hosts())
                .filter(|host| !is_joining || *host != self.shell.host)
                .find(is_called_manager);
            let other =
                named.or(self.hosts().into_iter().find(|host| is_joining && *host != self.shell.host));
            let host = other.unwrap_or(self.shell.host);
            self.add_step(Some(host), "docker swarm init".to_owned());
            self.send_quietly(host, &super::owned(&["swarm", "init"]))?;
            if members == Members::All {
                self.join_others()?;
            }
        }
        Ok(())
    }

    /// Lets all hosts that are in no swarm join that of the leader, with the token that was printed last.
    pub(in crate::lab) fn join_others(&mut self) -> Result<(), Stop> {
        let Some(leader) = self.view().leader() else { return Ok(()) };
        let token = if self.joins_as.unwrap_or(self.shell.last_token) == NodeRole::Manager {
            "manager-token"
        } else {
            "worker-token"
        };
        let words =
            super::owned(&["swarm", "join", "--token", token, &format!("{}:2377", self.address_of(leader))]);
        if self.hosts().len() == 1 {
            self.note("shell-page-alone", &[]);
        }
        for host in self.hosts() {
            if !is_member(self.cluster(), host) && self.answers(host) && self.send_quietly(host, &words)? {
                self.add_step(Some(host), self.with_token_of_leader(&words.join(" ")));
                self.note(
                    if token == "manager-token" { "shell-joins-as-manager" } else { "shell-joins" },
                    &[("host", &self.name_of(host))],
                );
            }
        }
        self.pass(TYPING)
    }

    /// The line for the words after `docker`, in which a join asks the leader for its token.
    pub(super) fn with_token_of_leader(&self, words: &str) -> String {
        let mut line = format!("docker {words}");
        let Some(leader) = self.view().leader().map(|host| self.name_of(host)) else { return line };
        for role in ["worker", "manager"] {
            line = line.replace(
                &format!("{role}-token"),
                &format!("$(ssh {leader} docker swarm join-token -q {role})"),
            );
        }
        line
    }

    /// Moves to the host on which a statement of a page is meant to run, if the page says that only in its prose: a join
    /// needs a host outside the swarm, and most other commands a manager.
    pub(in crate::lab) fn find_host_for(&mut self, statement: &Statement) {
        let is_chosen =
            !statement.host_names.is_empty() || self.shell.scope.variables.contains_key("DOCKER_HOST");
        if !statement.is_of_page || is_chosen || self.shell.inside.is_some() {
            return;
        }
        let names_worker = match &statement.place {
            Some(Place::Host(name)) => self.find_host(name).is_some_and(|host| self.has_role(host, "worker")),
            place => place.as_ref().and_then(Place::role) == Some(NodeRole::Worker),
        };
        // A page can show that a worker refuses a command.
        let host = if shows_error(statement) { None } else { self.intended_host(statement) };
        if let Some(host) = host {
            self.shell.move_to(host);
        }
        let names_other = matches!(&statement.place, Some(Place::Host(name)) if self.find_host(name) != Some(self.shell.host));
        if names_worker && needs_manager(&statement.text) && !shows_error(statement) {
            self.note("shell-page-needs-manager", &[("host", &self.name_of(self.shell.host))]);
        } else if host.is_some() || names_other && needs_manager(&statement.text) {
            self.note("shell-page-host", &[("host", &self.name_of(self.shell.host))]);
        }
    }

    /// True if the engine of a host runs as a `manager`, or as a `worker`.
    pub(super) fn has_role(&self, host: HostId, role: &str) -> bool {
        self.cluster().simulation().engine(host).is_ok_and(|engine| engine.membership().role == Some(role))
    }

    /// The first host that answers and is in no swarm.
    fn host_outside_swarm(&self) -> Option<HostId> {
        self.hosts().into_iter().find(|host| !is_member(self.cluster(), *host) && self.answers(*host))
    }

    /// Guesses the host for a statement from its command and the prose around it. `None` to stay on the current host.
    fn intended_host(&self, statement: &Statement) -> Option<HostId> {
        let simulation = self.cluster().simulation();
        let current = self.shell.host;
        let is_manager = self.has_role(current, "manager");
        let worker =
            self.hosts().into_iter().find(|host| self.has_role(*host, "worker") && self.answers(*host));
        let founder = self.cluster().objects().nodes().next().map(|(_, node)| node.host);
        let is_running_manager = |host: &HostId| self.has_role(*host, "manager") && self.answers(*host);
        let first = founder.filter(is_running_manager);
        let named = if let Some(Place::Host(name)) = &statement.place {
            self.find_host(name).filter(is_running_manager)
        } else {
            None
        };
        let wanted = statement.place.as_ref().and_then(Place::role);
        let words: Vec<&str> = statement.text.trim_start_matches("sudo ").split_whitespace().collect();
        match words[..] {
            // The host whose engine the page has stopped is still meant.
            [program, ..]
                if program != "docker"
                    && wanted.is_some()
                    && self.answers(current)
                    && simulation.engine(current).is_err() =>
            {
                None
            }
            ["docker", "swarm", "join", ..] if is_member(self.cluster(), current) => {
                self.host_outside_swarm()
            }
            _ if (statement.place == Some(Place::FirstManager)
                || wanted == Some(NodeRole::Manager) && self.shell.came_from.is_empty())
                && !statement.calls_swarm("join")
                && first.is_some() =>
            {
                first.filter(|host| *host != current)
            }
            _ if needs_manager(&statement.text) && named.is_some() => named.filter(|host| *host != current),
            _ if !is_manager && needs_manager(&statement.text) => {
                self.view().leader().into_iter().chain(self.hosts()).find(is_running_manager)
            }
            _ if needs_manager(&statement.text) || statement.calls_swarm("join") => None,
            _ if let Some(Place::Address(address)) = statement.place => {
                self.cluster().host_at(address.into()).filter(|host| *host != current && self.answers(*host))
            }
            // Before there is a swarm, the first host is meant to become its manager.
            _ if !is_manager && wanted == Some(NodeRole::Manager) => {
                let first = Some(HostId(0))
                    .filter(|host| founder.is_none() && *host != current && self.answers(*host));
                self.view().leader().or(first)
            }
            _ if is_manager && wanted == Some(NodeRole::Worker) => {
                worker.or_else(|| self.host_outside_swarm())
            }
            _ if !self.shell.came_from.is_empty() && is_member(self.cluster(), current) => None,
            ["docker", "swarm", "leave", ..]
                if wanted == Some(NodeRole::Worker) && !is_member(self.cluster(), current) =>
            {
                worker
            }
            // A manager refuses this.
            ["docker", "swarm", "leave"] if is_manager && statement.place.is_none() => worker,
            ["docker", "swarm", "leave", ..] if statement.place.is_none() => {
                if is_member(self.cluster(), current) {
                    Some(current)
                } else {
                    worker.or(self.view().leader())
                }
            }
            _ => None,
        }
    }

    /// The hosts of the swarm whose engines run.
    pub(in crate::lab) fn running_members(&self) -> Vec<HostId> {
        self.hosts().into_iter().filter(|host| is_member(self.cluster(), *host)).collect()
    }

    /// Waits as a reader does, if one of these hosts has stopped or left, and there are others to notice that.
    pub(in crate::lab) fn wait_after_loss(&mut self, members: &[HostId]) -> Result<(), Stop> {
        if members.len() > 1 && members.iter().any(|host| !is_member(self.cluster(), *host)) {
            self.note("shell-page-noticed", &[("seconds", &RECOVERY_TIME.as_secs().to_string())]);
            let since = self.now();
            self.pass(RECOVERY_TIME)?;
            self.add_pause(since);
        }
        Ok(())
    }

    /// True for a manager of another swarm than the one that the simulation shows.
    pub(super) fn is_in_other_swarm(&self, host: HostId) -> bool {
        self.view().managers_of_other_swarms().iter().flatten().any(|manager| *manager == host)
    }

    /// After a line that has succeeded, notes where its page may differ: an error, further joins, the number of nodes.
    pub(in crate::lab) fn compare_with_page(&mut self, statement: &Statement) {
        if shows_error(statement) {
            self.note("shell-page-error", &[]);
        }
        let is_outside = |host: &HostId| !is_member(self.cluster(), *host) && self.answers(*host);
        let outside: Vec<String> =
            self.hosts().into_iter().filter(is_outside).map(|host| self.name_of(host)).collect();
        if statement.is_last_join && !outside.is_empty() {
            self.note("shell-page-outside", &[("names", &outside.join(", "))]);
        }
        let simulated = self
            .view()
            .store()
            .filter(|_| !self.is_in_other_swarm(self.shell.host))
            .map(|store| store.nodes().count());
        if let Some((shown, simulated)) =
            listed_nodes(statement).zip(simulated).filter(|(shown, simulated)| shown != simulated)
        {
            self.note("shell-page-nodes", &[("shown", &shown.to_string()), ("own", &simulated.to_string())]);
        }
    }

    /// Notes that a host advertises an interface which it does not have, or a name.
    pub(super) fn note_interface(&mut self, host: HostId, command: &DockerCommand) {
        if let DockerCommand::Swarm(
            SwarmCommand::Init { advertise: Some(advertised), .. }
            | SwarmCommand::Join { advertise: Some(advertised), .. },
        ) = command
            && let Some(name) =
                advertised.text.split(':').next().filter(|name| name.starts_with(char::is_alphabetic))
            && self.interfaces().iter().all(|(interface, ..)| interface != name)
        {
            let key =
                if self.find_host(name).is_some() { "shell-advertised-name" } else { "shell-interface" };
            self.note(key, &[("name", name), ("host", &self.name_of(host))]);
        }
    }

    /// Remembers the role whose join token a command prints, and assigns that role to the tokens in its pasted output.
    pub(super) fn note_tokens(&mut self, command: &DockerCommand, has_succeeded: bool) {
        let role = if let DockerCommand::Swarm(SwarmCommand::JoinToken { role, .. }) = command {
            *role
        } else if let DockerCommand::Swarm(SwarmCommand::Init { .. }) = command {
            NodeRole::Worker
        } else {
            return;
        };
        if has_succeeded {
            self.shell.last_token = role;
        }
        let words = self.pasted_output.iter().flat_map(|line| line.split_whitespace());
        self.shell.token_roles.extend(
            words.filter(|word| word.starts_with(TOKEN_PREFIX)).map(|token| (token.to_owned(), role)),
        );
    }

    /// Replaces the token of another swarm in the words of a join by this swarm's, and an address that no host has by the
    /// leader's. Returns true if it did.
    pub(super) fn adapt_join(&mut self, host: HostId, command: &DockerCommand, words: &mut [String]) -> bool {
        let DockerCommand::Swarm(SwarmCommand::Join { token: JoinToken::Text(token), remote, .. }) = command
        else {
            return false;
        };
        if is_member(self.cluster(), host) {
            self.note("shell-join-elsewhere", &[("host", &self.name_of(host))]);
            return false;
        }
        let simulation = self.cluster().simulation();
        let seed = self.view().seed();
        let swarm_of = |host: HostId| simulation.engine(host).ok()?.swarm().ok();
        let is_issuer = |host: HostId| swarm_of(host).is_some_and(|swarm| swarm.has_issued(token, seed));
        let is_from_this_swarm = self
            .view()
            .store()
            .and_then(|store| store.cluster())
            .is_some_and(|swarm| swarm.has_issued(token, seed));
        let manager = remote.host.or(self.view().leader());
        let Some(manager) =
            manager.filter(|_| !is_from_this_swarm && !self.hosts().into_iter().any(is_issuer))
        else {
            return false;
        };
        // A swarm has two tokens.
        let knows_manager_token = self.shell.token_roles.values().any(|role| *role == NodeRole::Manager);
        let usual =
            if knows_manager_token && token != SOME_TOKEN { NodeRole::Worker } else { self.shell.last_token };
        let role = *self.shell.token_roles.entry(token.clone()).or_insert(self.joins_as.unwrap_or(usual));
        let role = self.joins_as.unwrap_or(role);
        self.shell.token_roles.remove(SOME_TOKEN);
        let (name, copied, filled_in) = match role {
            NodeRole::Worker => ("worker-token", "shell-copied-worker-token", "shell-page-worker"),
            NodeRole::Manager => ("manager-token", "shell-copied-manager-token", "shell-page-manager"),
        };
        let is_copied = token != SOME_TOKEN;
        // A page can show that a token is refused after its rotation.
        let is_refused = self.pasted_output.iter().any(|line| line.contains("A valid join token"));
        let old =
            self.view().store().and_then(|store| store.cluster()).filter(|_| is_refused).and_then(|swarm| {
                Some(join_token(swarm.id, role, swarm.token_generation(role).checked_sub(1)?, seed))
            });
        let key = if is_copied { copied } else { filled_in };
        self.note(if old.is_some() { "shell-copied-old-token" } else { key }, &[]);
        let name = old.as_deref().unwrap_or(name);
        let address = format!("{}:{}", self.address_of(manager), remote.port);
        if remote.host.is_none() && is_copied && remote.text != SOME_ADDRESS {
            self.note(
                "shell-copied-address",
                &[("given", &remote.text), ("address", &address), ("host", &self.name_of(manager))],
            );
        }
        for word in words {
            if *word == remote.text && remote.host.is_none() {
                word.clone_from(&address);
            } else if let Some(flag) = word.strip_suffix(token.as_str()) {
                *word = format!("{flag}{name}");
            }
        }
        true
    }
}
