//! The state of the shell that lasts from line to line.
use std::collections::BTreeMap;
use std::net::Ipv4Addr;

use shell::{Dialect, Scope};
use side_by_side::Settings;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::Exchange;
use sim_core::model::{HostId, NodeRole, ServiceId};
use stacks::Client;

use super::action::Workbench;
use super::commands::{BindMounts, Firewall, Inside, Overrides};
use super::extraction::Step;
use super::job::{Job, Stop};
use super::statements::{self, Statement};
use crate::limits::{self, Budget};

/// The time from the end of a line that has done something to the beginning of the next one.
pub(super) const TYPING: SimDuration = SimDuration::from_secs(1);

/// The hosts of the playground.
pub(super) const PLACEHOLDERS: [&str; 3] = ["manager1", "worker1", "worker2"];

/// The lab shell. It runs nothing on this machine: all its commands work on the cluster of a [`Workbench`].
#[derive(Clone, Debug)]
pub struct Shell {
    pub(super) host: HostId,
    /// The hosts to which `exit` returns, the last one first.
    pub(super) came_from: Vec<HostId>,
    /// The number of hosts that exist so far, if the shell can add some. The others are there from the start, unseen.
    pub(super) host_count: Option<usize>,
    pub(super) added_hosts: u64,
    /// The first hosts that still give way to those of a tutorial, each with the name that it has until then.
    pub(super) placeholders: BTreeMap<HostId, &'static str>,
    /// The names that prompts and `hostname` have given to hosts, and those that placeholders had.
    pub(super) aliases: BTreeMap<String, HostId>,
    /// The names that `hostname` has set.
    pub(super) hostnames: BTreeMap<HostId, String>,
    /// The hosts that a prompt has named.
    pub(super) prompted: SortedSet<HostId>,
    /// The container in which lines run.
    pub(super) inside: Option<Inside>,
    /// The containers that the shell has left without `exit`, each with its host.
    pub(super) left_inside: Vec<(HostId, Inside)>,
    /// The name of the folder of the last `cd`, after which Compose names its project.
    pub(super) folder: String,
    /// How many connections each load balancer has had that were no requests of the simulation.
    pub(super) connections: BTreeMap<(HostId, ServiceId), usize>,
    /// How often each name with several addresses has been used for such a connection.
    pub(super) lookups: BTreeMap<String, usize>,
    /// How many passwords `openssl rand` has made. It seeds the next one.
    pub(super) passwords: u64,
    pub(super) scope: Scope,
    /// The files that the shell has written, by their places; see `commands/places.rs`.
    pub(super) files: BTreeMap<String, String>,
    /// The places of the folders that it has made.
    pub(super) folders: SortedSet<String>,
    pub(super) bind_mounts: BindMounts,
    /// The commands that it has run for the current text.
    pub(super) steps: Vec<Step>,
    /// The first line of each statement of that text which it could not run, although a real machine may.
    pub(super) not_understood: Vec<String>,
    pub(super) firewalls: BTreeMap<HostId, Firewall>,
    /// The role for which each copied join token is taken.
    pub(super) token_roles: BTreeMap<String, NodeRole>,
    /// The role of the join token that was printed last.
    pub(super) last_token: NodeRole,
    /// The services that its commands have tried to create.
    pub(crate) created: Vec<ServiceCreate>,
    /// The variables that lines have read while they were not set.
    pub(super) unset_variables: SortedSet<String>,
    /// The settings of Kubernetes, if a line has changed them.
    pub(crate) kubernetes: Option<Settings>,
    pub(super) has_ended: bool,
    /// When the next line can begin.
    pub(super) ready: SimTime,
    pub(super) commands: Budget,
    pub(super) text: Budget,
}

/// A host that a statement is about to create or rename, and that the cluster lacks.
#[derive(Debug)]
pub(super) struct MissingHost {
    pub(super) name: String,
    pub(super) address: Option<Ipv4Addr>,
    /// The host that is to have the name, if it is not a new one.
    pub(super) renames: Option<HostId>,
}

impl Default for Shell {
    /// A shell on the first host. It cannot add hosts.
    fn default() -> Self {
        Shell {
            host: HostId(0),
            came_from: Vec::new(),
            host_count: None,
            added_hosts: 0,
            unset_variables: SortedSet::new(),
            placeholders: BTreeMap::new(),
            aliases: BTreeMap::new(),
            hostnames: BTreeMap::new(),
            prompted: SortedSet::new(),
            inside: None,
            left_inside: Vec::new(),
            folder: "root".to_owned(),
            connections: BTreeMap::new(),
            lookups: BTreeMap::new(),
            passwords: 0,
            scope: Scope::new(BTreeMap::new(), Dialect::Bash),
            files: BTreeMap::new(),
            folders: SortedSet::new(),
            bind_mounts: BindMounts::default(),
            steps: Vec::new(),
            not_understood: Vec::new(),
            firewalls: BTreeMap::new(),
            token_roles: BTreeMap::new(),
            last_token: NodeRole::Worker,
            created: Vec::new(),
            kubernetes: None,
            has_ended: false,
            ready: SimTime::ZERO,
            commands: Budget::new(&limits::SHELL_SESSION),
            text: Budget::new(&limits::SHELL_MEMORY),
        }
    }
}

impl Shell {
    /// The variables that lines have read, and that are still not set.
    pub(crate) fn never_set_variables(&self) -> SortedSet<String> {
        self.unset_variables
            .iter()
            .filter(|name| !self.scope.variables.contains_key(*name))
            .cloned()
            .collect()
    }

    /// The host on which the next line runs.
    #[must_use]
    pub fn host(&self) -> HostId {
        self.host
    }

    /// The host name of the container in which the next line runs.
    #[must_use]
    pub fn container(&self) -> Option<String> {
        self.inside.as_ref().map(|inside| inside.hostname.clone())
    }

    /// True if its variables may change what a docker command does: those of the environment, or any that it refers to.
    #[must_use]
    pub fn has_variables_for(&self, line: &str) -> bool {
        self.scope.variables.keys().any(|name| self.scope.exported.contains(name) || line.contains('$'))
    }

    /// Moves to a host, as `docker-machine use` does.
    pub fn move_to(&mut self, host: HostId) {
        self.host = host;
        self.scope.variables.remove("DOCKER_HOST");
    }

    /// Runs the lines of a text, and lets time pass until the last one has ended. Docker reads the files of `client` that
    /// the shell has not written itself.
    pub fn enter(&mut self, text: &str, bench: &mut dyn Workbench, client: &Client<'_>) -> Vec<Exchange> {
        let statements = statements::split(text);
        self.begin_text();
        // Only the shell of a `Player` has a count of hosts, without which none can be missing.
        statements.iter().filter_map(|statement| self.run(statement, bench, client).ok()).collect()
    }

    /// Forgets what it has noted about the previous text.
    pub(super) fn begin_text(&mut self) {
        self.steps.clear();
        self.not_understood.clear();
    }

    /// Runs a program in a container of a host, as `docker exec` does.
    pub fn exec(
        host: HostId,
        container: &str,
        words: &[String],
        overrides: Overrides,
        bench: &mut dyn Workbench,
    ) -> Exchange {
        let mut shell = Shell { host, ..Shell::default() };
        let client = Client::without_files();
        let mut job = Job::new(&mut shell, bench, &client);
        let exit = match job.run_inside(
            host,
            container,
            &words.iter().map(String::as_str).collect::<Vec<_>>(),
            overrides,
        ) {
            Ok(exit) | Err(Stop::Abort(exit) | Stop::Exit(exit)) => exit,
            Err(Stop::Break(_) | Stop::Continue(_) | Stop::Interrupted(_)) => 0,
        };
        job.finish(exit)
    }

    /// Runs one statement.
    pub(super) fn run(
        &mut self,
        statement: &Statement,
        bench: &mut dyn Workbench,
        client: &Client<'_>,
    ) -> Result<Exchange, MissingHost> {
        bench.advance_to(self.ready);
        self.has_ended = false;
        let mut job = Job::new(self, bench, client);
        let outcome = job.statement(statement);
        let exit = match outcome {
            Ok(exit) | Err(Stop::Abort(exit) | Stop::Exit(exit)) => exit,
            Err(Stop::Break(_) | Stop::Continue(_)) => 0,
            Err(Stop::Interrupted(missing)) => return Err(missing),
        };
        Ok(job.finish(exit))
    }
}
