//! The progress that a docker client without `--detach` shows while it waits for a service.
//!
//! After the API has answered, the client of `service create`, `update`, `scale` and `rollback` polls the
//! service five times a second, until all tasks have been running for the monitor period of updates. Here the
//! client is an observer. Its output and its end follow exactly from the facts, but it sends no messages, so
//! nothing in the simulation depends on it. This leads to two simplifications: its requests take no time, and
//! a request that finds no leader is repeated as soon as there is one.
mod display;
mod screen;
mod standing;
mod wait;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use self::wait::{Awaited, Wait};
use crate::cluster::{LeaderAnswer, View};
use crate::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use crate::manager::api::find_service;
use crate::model::command::{ClientWait, DockerCommand, ServiceCommand, ServiceCreate, StackCommand};
use crate::model::details::ObjectChange;
use crate::model::{CommandId, Fact, FactRecord, Fault, HostId, ServiceId, Setup, Stimulus};
use crate::store::Store;

/// The progress that one client showed while it waited for one service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceProgress {
    /// The command whose client waited.
    pub command: CommandId,
    /// The service it waited for.
    pub service: ServiceId,
    /// When the API had answered and the client began to wait.
    pub began: SimTime,
    /// When and why it stopped waiting; none if it still waits.
    pub end: Option<(SimTime, ProgressEnd)>,
    /// The last state of the lines on its terminal. Empty with `--quiet`.
    pub lines: Vec<String>,
}

/// Why a client stopped waiting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProgressEnd {
    /// All tasks were running for the monitor period.
    Converged,
    /// The job has all its completions.
    JobComplete,
    /// The update was completed, but tasks no longer run: the client exits without a message.
    UpdateOver,
    /// The client exited with code 1 and this error.
    Failed(String),
    /// The client died with its host.
    Lost,
}

/// The state of a client after the API's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientState<'a> {
    /// It is not waiting, and everything that it waited for succeeded.
    Done,
    /// It still waits.
    Waiting,
    /// It exited with code 1 and this error.
    Failed(&'a str),
    /// It died with its host.
    Lost,
}

/// All docker clients that wait or have waited for services.
#[derive(Clone, Debug)]
pub struct Clients {
    commands: BTreeMap<CommandId, Arc<DockerCommand>>,
    hosts: BTreeMap<CommandId, HostId>,
    /// Time after which an engine ends a call that gets no answer.
    call_limit: SimDuration,
    /// By the number of their answer.
    waiting: SortedMap<u64, Client>,
    /// The next poll of each waiting client.
    polls: SortedSet<(SimTime, u64)>,
    /// Who waits for each service, now or later.
    by_service: SortedSet<(ServiceId, u64)>,
    /// The answer that all waiting clients of a host get. `None` if that has to be found out.
    reaches: SortedMap<HostId, Option<LeaderAnswer>>,
    over: Vec<ServiceProgress>,
}

/// A client that waits for its services one after the other, now for the first one.
#[derive(Clone, Debug)]
struct Client {
    command: CommandId,
    host: HostId,
    /// The answer that its requests get.
    reach: LeaderAnswer,
    /// Since when they get this answer.
    since: SimTime,
    waits: VecDeque<Wait>,
}

impl Clients {
    /// Starts without any waiting client.
    pub(crate) fn new(setup: &Setup) -> Self {
        let mut commands = BTreeMap::new();
        for entry in &setup.timeline {
            let Stimulus::Commands { commands: typed, .. } = &entry.stimulus else { continue };
            for typed in typed {
                commands.insert(typed.id, Arc::clone(&typed.command));
            }
        }
        Clients { commands, ..Clients::empty(setup.settings.call_limit) }
    }

    fn empty(call_limit: SimDuration) -> Self {
        Clients {
            commands: BTreeMap::new(),
            hosts: BTreeMap::new(),
            call_limit,
            waiting: SortedMap::new(),
            polls: SortedSet::new(),
            by_service: SortedSet::new(),
            reaches: SortedMap::new(),
            over: Vec::new(),
        }
    }

    fn add(&mut self, number: u64, client: Client) {
        self.polls.insert((client.waits[0].next_look, number));
        self.by_service.extend(client.waits.iter().map(|wait| (wait.id(), number)));
        let known = self.reaches.entry(client.host).or_default();
        known.take_if(|known| *known != client.reach);
        self.waiting.insert(number, client);
    }

    /// Passes a fact to the waits that it may concern.
    fn tell(&mut self, fact: &Fact, store: &Store, seed: u64) {
        let tell =
            |client: &mut Client| client.waits.iter_mut().for_each(|wait| wait.fact(fact, store, seed));
        let Some(service) = wait::only_service(fact, store) else {
            return self.waiting.values_mut().for_each(tell);
        };
        for (_, number) in self.by_service.range((service, 0)..=(service, u64::MAX)) {
            let waits = self.waiting.get_mut(number).into_iter().flat_map(|client| &mut client.waits);
            waits.filter(|wait| wait.id() == service).for_each(|wait| wait.fact(fact, store, seed));
        }
    }

    /// Processes a fact. All polls due before its time come first, because they see the state before it.
    pub(crate) fn fact(&mut self, record: &FactRecord, view: View<'_>) {
        self.look_before(record.time, view.seed());
        let fact = &record.fact;
        if !self.waiting.is_empty()
            && wait::may_concern(fact)
            && let Some(store) = view.store()
        {
            self.tell(fact, store, view.seed());
        }
        if let Fact::Command { command, host, .. } = fact {
            self.hosts.insert(*command, *host);
            if let Some(typed) = view.command(*command) {
                self.commands.insert(*command, Arc::clone(typed));
            }
        } else if let Fact::Answer { command, exit, .. } = fact {
            self.begin(*command, *exit == 0, record, view);
        } else if let Fact::Fault { fault } = fact {
            self.apply_fault(fault, record.time);
        }
    }

    /// Ends an instant: runs all polls that are due. True if a client has finished.
    pub(crate) fn instant_over(&mut self, time: SimTime, view: View<'_>) -> bool {
        let ended = self.over.len();
        self.look_before(time, view.seed());
        if self.waiting.is_empty() {
            self.reaches.clear();
            self.by_service.clear();
        }
        for (host, known) in self.reaches.iter_mut() {
            let reach = view.reach(*host);
            if known.as_ref() != Some(&reach) {
                for client in
                    self.waiting.values_mut().filter(|client| client.host == *host && client.reach != reach)
                {
                    (client.reach, client.since) = (reach.clone(), time);
                }
                *known = Some(reach);
            }
        }
        self.look_before(time + SimDuration::from_nanos(1), view.seed());
        self.over.len() > ended
    }

    /// The state of a command's client at its last poll.
    #[must_use]
    pub fn state(&self, command: CommandId) -> ClientState<'_> {
        if self.waiting.values().any(|client| client.command == command) {
            return ClientState::Waiting;
        }
        let ends = self.over.iter().filter(|progress| progress.command == command);
        let mut ends = ends.filter_map(|progress| progress.end.as_ref().map(|(_, end)| end));
        ends.find_map(|end| match end {
            ProgressEnd::Failed(text) => Some(ClientState::Failed(text)),
            ProgressEnd::Lost => Some(ClientState::Lost),
            ProgressEnd::Converged | ProgressEnd::JobComplete | ProgressEnd::UpdateOver => None,
        })
        .unwrap_or(ClientState::Done)
    }

    /// The lines that the client of a command has shown in the waits that are over.
    #[must_use]
    pub fn shown(&self, command: CommandId) -> String {
        let ended = self.over.iter().filter(|progress| progress.command == command);
        ended.flat_map(|progress| &progress.lines).map(|line| format!("{line}\n")).collect()
    }

    /// The waits of a command's client as they stand after all polls before `now`, in order. The last one has no end if
    /// the client still waits.
    #[must_use]
    pub fn waits_of(&self, command: CommandId, now: SimTime, seed: u64) -> Vec<ServiceProgress> {
        let over = self.over.iter().filter(|progress| progress.command == command).cloned().collect();
        let mut only = Clients { over, ..Clients::empty(self.call_limit) };
        for (number, client) in self.waiting.iter().filter(|(_, client)| client.command == command) {
            only.add(*number, client.clone());
        }
        only.look_before(now, seed);
        let waiting = only.waiting.values().map(|client| progress(command, &client.waits[0], None));
        only.over.iter().cloned().chain(waiting).collect()
    }

    /// Ends the run, after all facts up to and including `end`.
    pub(crate) fn finish(mut self, end: SimTime, seed: u64) -> Vec<ServiceProgress> {
        self.look_before(end + SimDuration::from_nanos(1), seed);
        for client in self.waiting.values() {
            self.over.push(progress(client.command, &client.waits[0], None));
        }
        self.over.sort_indirect_by_key(|progress| (progress.command, progress.began));
        self.over
    }

    /// After the API's answer, a client without `--detach` begins to wait for the services that it has changed.
    fn begin(&mut self, command: CommandId, all_well: bool, answer: &FactRecord, view: View<'_>) {
        let (Some(typed), Some(host)) = (self.commands.get(&command), self.hosts.get(&command)) else {
            return;
        };
        let (Some(store), now) = (view.store(), answer.time) else { return };
        let services = awaited(typed, all_well, &view.command_details(command).changes, store, view.seed());
        let waits: VecDeque<Wait> =
            services.into_iter().map(|awaited| Wait::begin(awaited, now, store, view.seed())).collect();
        if !waits.is_empty() {
            let client = Client { command, host: *host, reach: view.reach(*host), since: now, waits };
            self.add(answer.id.0, client);
        }
    }

    /// Runs all polls before a time. A client whose wait is over continues with its next service, or exits.
    fn look_before(&mut self, time: SimTime, seed: u64) {
        let mut due = Vec::new();
        while self.polls.first().is_some_and(|(next, _)| *next < time) {
            due.extend(self.polls.pop_first().map(|(_, number)| number));
        }
        for number in due {
            // A client that was lost with its host has left its poll behind.
            let Some(client) = self.waiting.get_mut(&number) else { continue };
            while let Some(wait) = client.waits.front_mut() {
                let reach = (&client.reach, client.since);
                let Some((at, end)) = wait.look_before(time, reach, self.call_limit, seed) else { break };
                self.over.push(progress(client.command, wait, Some((at, wait.with_printed_error(end)))));
                client.waits.pop_front();
                client.waits.front_mut().into_iter().for_each(|next| next.begin_looking(at));
            }
            match client.waits.front() {
                Some(wait) => _ = self.polls.insert((wait.next_look, number)),
                None => _ = self.waiting.remove(&number),
            }
        }
    }

    /// Ends the clients on hosts that lose power.
    fn apply_fault(&mut self, fault: &Fault, now: SimTime) {
        let (Fault::Crash { hosts } | Fault::LoseDisk { hosts }) = fault else { return };
        let over = &mut self.over;
        self.waiting.retain(|_, client| {
            let lives = !hosts.contains(&client.host);
            if !lives {
                over.push(progress(client.command, &client.waits[0], Some((now, ProgressEnd::Lost))));
            }
            lives
        });
    }
}

fn progress(command: CommandId, wait: &Wait, end: Option<(SimTime, ProgressEnd)>) -> ServiceProgress {
    ServiceProgress { command, service: wait.id(), began: wait.began, end, lines: wait.lines() }
}

/// The services that a client waits for, in order: those that its command changed, unless it is detached.
fn awaited(
    command: &DockerCommand,
    all_well: bool,
    changes: &[ObjectChange],
    store: &Store,
    seed: u64,
) -> Vec<Awaited> {
    if let DockerCommand::Stack(StackCommand::Deploy(deploy)) = command {
        let of_stack = |create: &ServiceCreate| {
            let id = store.service_by_name(&create.spec.annotations.name)?.id;
            let is_quiet = deploy.wait == ClientWait::Quiet;
            Some(Awaited { id, name: id.text(seed), is_scaled: true, is_quiet })
        };
        let waits = all_well && deploy.wait != ClientWait::Detach;
        return deploy.services.iter().filter(|_| waits).filter_map(of_stack).collect();
    }
    let DockerCommand::Service(command) = command else { return Vec::new() };
    let is_quiet = match command.wait() {
        ClientWait::Detach => return Vec::new(),
        ClientWait::Quiet => true,
        ClientWait::Progress => false,
    };
    let is_scaled = matches!(command, ServiceCommand::Scale { .. });
    let named = |name: &str| {
        let id = find_service(store, name, seed).ok()?.id;
        Some(Awaited { id, name: name.to_owned(), is_scaled, is_quiet })
    };
    if is_scaled {
        // It goes on after an error.
        return changes.iter().filter_map(|change| named(&change.name)).collect();
    }
    let changed =
        if let ServiceCommand::Update { service, .. } | ServiceCommand::Rollback { service, .. } = command {
            Some(service.as_str())
        } else {
            // The manager may have chosen the name of a new service.
            changes.iter().find_map(|change| change.id.as_deref())
        };
    changed.filter(|_| all_well).and_then(named).into_iter().collect()
}
