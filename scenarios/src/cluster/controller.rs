//! Controllers: functions that see the cluster at intervals, and give it docker commands.
use std::collections::BTreeMap;
use std::fmt;

use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::model::details::ErrorKind;
use sim_core::model::setup::{ClientCommand, Stimulus, TimelineEntry};
use sim_core::model::{CommandId, Fact, Setup};
use stacks::Client;

use super::closure::Closure;
use super::{Cluster, CommandFailure, Watcher, millis};
use crate::docker::{self, PastedText};
use crate::edit::yaml;
use crate::resolve::selected;

/// The name under which a wrong command fails the test.
pub(super) const ARE_VALID: &str = "the commands of controllers are valid";

/// How the `id` of an entry begins that stands for the commands of a controller.
const ID_PREFIX: &str = "controller-";

#[derive(Clone)]
pub(super) struct ClosureController {
    every: SimDuration,
    /// The number of whole intervals that had passed when it last ran; 0 before its first run.
    intervals_done: u64,
    decide: Closure<Vec<String>>,
}

impl ClosureController {
    pub(super) fn new<L: IntoIterator<Item: Into<String>>>(
        every: SimDuration,
        mut decide: impl FnMut(&Cluster) -> L + Clone + Send + Sync + 'static,
    ) -> Self {
        assert!(every >= millis(1), "a controller needs an interval of at least 1 ms, not {every}");
        let decide = Closure::new(move |cluster| decide(cluster).into_iter().map(Into::into).collect());
        ClosureController { every, intervals_done: 0, decide }
    }

    pub(super) fn every(&self) -> SimDuration {
        self.every
    }

    fn due(&self) -> SimTime {
        SimTime::ZERO + self.every.times(self.intervals_done + 1)
    }
}

impl fmt::Debug for ClosureController {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Controller").field(&self.every).finish()
    }
}

/// What a controller has sent at one moment.
#[derive(Clone, Debug)]
pub(super) struct SentCommands {
    pub(super) at: SimTime,
    /// The index of the controller.
    controller: usize,
    /// The position of the first command among all commands of controllers, from 1.
    number: usize,
    commands: Vec<(CommandId, String)>,
}

impl SentCommands {
    /// As an entry of a scenario file.
    pub(super) fn entry(&self) -> Value {
        let lines: Vec<&String> = self.commands.iter().map(|(_, line)| line).collect();
        let docker = if let [only] = lines[..] { json!(only) } else { json!(lines) };
        json!({ "at": self.at.to_string(), "id": format!("{ID_PREFIX}{}", self.number), "docker": docker })
    }

    pub(super) fn line(&self) -> String {
        format!("  - {}\n", yaml::inline(&self.entry()))
    }
}

/// The controllers of a cluster.
#[derive(Clone, Default)]
pub(super) struct Controllers {
    pub(super) list: Vec<ClosureController>,
    pub(super) sent: Vec<SentCommands>,
    /// All commands of controllers, also those that a scenario replays.
    commands: SortedSet<CommandId>,
    /// How many entries of `sent` have been checked for unknown names.
    checked: usize,
    /// No controller runs before this time.
    earliest: SimTime,
}

impl Controllers {
    /// The next time at which any controller runs.
    fn due(&self) -> Option<SimTime> {
        self.list.iter().map(ClosureController::due).min().map(|due| due.max(self.earliest))
    }

    /// Counts a command of a process among those of controllers.
    pub(super) fn adopt(&mut self, command: CommandId) {
        self.commands.insert(command);
    }

    pub(super) fn has_sent(&self, stimulus: &Stimulus) -> bool {
        matches!(stimulus, Stimulus::Commands { commands, .. } if commands.iter().any(|command| self.commands.contains(&command.id)))
    }

    pub(super) fn any_never_ran(&self) -> bool {
        self.list.iter().any(|controller| controller.intervals_done == 0)
    }
}

/// The timeline without the entries with an id like `controller-1`, which replay what controllers have sent in an earlier run.
pub(crate) fn without_replayed_commands(
    setup: &Setup,
    ids: &BTreeMap<String, Vec<CommandId>>,
) -> Vec<TimelineEntry> {
    let replayed = ids.iter().filter(|(id, _)| id.starts_with(ID_PREFIX));
    let replayed: SortedSet<CommandId> = replayed.flat_map(|(_, commands)| commands).copied().collect();
    let is_kept = |index: &usize| match &setup.timeline[*index].stimulus {
        Stimulus::Commands { commands, .. } => commands.iter().all(|command| !replayed.contains(&command.id)),
        Stimulus::Fault(_) | Stimulus::Healing { .. } | Stimulus::Traffic(_) | Stimulus::Note(_) => true,
    };
    selected(&setup.timeline, &(0..setup.timeline.len()).filter(is_kept).collect::<Vec<_>>())
}

impl Cluster {
    /// Treats the commands of entries with an id like `controller-1`, which replay an earlier run, as sent by controllers.
    pub(crate) fn adopt_replayed_commands(
        &mut self,
        ids: &BTreeMap<String, Vec<CommandId>>,
        are_dropped: bool,
    ) {
        let replayed = ids.iter().filter(|(id, _)| id.starts_with(ID_PREFIX));
        self.controllers.commands.extend(replayed.flat_map(|(_, commands)| commands).copied());
        if are_dropped {
            // Their ids stay taken.
            self.commands += u32::try_from(self.controllers.commands.len()).expect("commands have such ids");
        }
    }

    /// For each controller, whether the facts have a successful answer to one of its commands.
    #[doc(hidden)]
    #[must_use]
    pub fn effective_controllers(&self) -> Vec<bool> {
        let mut succeeded = SortedSet::new();
        for record in self.facts() {
            if let Fact::Answer { command, exit: 0, .. } = record.fact {
                succeeded.insert(command);
            }
        }
        let mut effective = SortedSet::new();
        for sent in &self.controllers.sent {
            if sent.commands.iter().any(|(id, _)| succeeded.contains(id)) {
                effective.insert(sent.controller);
            }
        }
        (0..self.controllers.list.len()).map(|index| effective.contains(&index)).collect()
    }

    /// The next time at which a controller runs or the claims begin, whether or not anything else happens then.
    pub(super) fn next_control_time(&self) -> Option<SimTime> {
        let begin = Some(self.invariants.begin).filter(|begin| *begin > self.now());
        self.controllers.due().into_iter().chain(begin).chain(self.processes.due).min()
    }

    /// Runs the controllers and triggers that are due before `end`, and lets time pass up to each of their runs.
    pub(super) fn control_before(&mut self, end: SimTime, watcher: &mut dyn Watcher) {
        loop {
            let due = self.next_control_time().filter(|due| *due < end);
            self.follow_triggers(due.unwrap_or(end), watcher);
            let Some(due) = due else { return };
            self.advance(due, watcher);
            if self.processes.due == Some(due) {
                self.run_processes(watcher);
            }
            if self.controllers.due() != Some(due) {
                continue;
            }
            // A file has the entries of one instant in order, and the commands of a controller would come last there.
            if self.simulation.next_stimulus_time() == Some(due) {
                self.controllers.earliest = due + millis(1);
                continue;
            }
            self.check_names();
            let mut list = std::mem::take(&mut self.controllers.list);
            let mut decisions = Vec::new();
            if self.has_failed() {
                return;
            }
            for (index, controller) in list.iter_mut().enumerate().filter(|(_, next)| next.due() <= due) {
                controller.intervals_done = due.as_nanos() / controller.every.as_nanos();
                decisions.push((index, controller.decide.call(self)));
            }
            self.controllers.list = list;
            decisions.into_iter().for_each(|(index, lines)| self.send_lines(index, &lines, watcher));
        }
    }

    /// Lets one client run the commands of a controller in order, as in an entry of a timeline.
    fn send_lines(&mut self, controller: usize, texts: &[String], watcher: &mut dyn Watcher) {
        let mut commands = Vec::new();
        for command in texts.iter().flat_map(|text| PastedText::read(text, true).commands) {
            match self.prepare(&command.line) {
                Ok(prepared) => commands.push(prepared),
                Err(problem) => return self.blame_controller(self.now(), &command.line, &problem),
            }
        }
        if !commands.is_empty() {
            let at = self.now();
            let number = self.controllers.commands.len() + 1;
            self.controllers.commands.extend(commands.iter().map(|command| command.id));
            let lines = commands.iter().map(|command| (command.id, command.line.to_string())).collect();
            self.controllers.sent.push(SentCommands { at, controller, number, commands: lines });
            self.enter(Stimulus::Commands { host: None, commands }, watcher);
        }
    }

    pub(super) fn prepare(&mut self, line: &str) -> Result<ClientCommand, CommandFailure> {
        docker::check_shell(line)?;
        let command = self.parse_with(line, None, &Client::without_files())?;
        Ok(self.next_command(line, command))
    }

    /// Fails if docker has not found what a command names, unless that may have been removed.
    pub(super) fn check_names(&mut self) {
        let first = std::mem::replace(&mut self.controllers.checked, self.controllers.sent.len());
        let sent = self.controllers.sent[first..].iter();
        for (at, (id, line)) in sent.flat_map(|sent| sent.commands.iter().map(|command| (sent.at, command))) {
            let unknown =
                self.command_details(*id).errors.iter().find(|error| error.kind == ErrorKind::NotFound);
            let has_removals = || {
                self.objects().services().any(|(_, service)| service.removed)
                    || self.objects().nodes().any(|(_, node)| node.removed)
            };
            if let Some(error) = unknown.filter(|_| !has_removals()) {
                return self.blame_controller(at, line, &error.printed.trim());
            }
        }
    }

    fn blame_controller(&self, at: SimTime, line: &str, problem: &dyn fmt::Display) {
        self.fail(ARE_VALID.to_owned(), at, format!("`{line}`: {problem}"), String::new());
    }
}
