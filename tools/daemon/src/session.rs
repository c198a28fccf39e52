//! The served cluster, the commands and faults that clients have given it, and the way back to earlier moments.
//!
//! An earlier moment is a checkpoint on which the script is replayed. Everything that a fork must keep is in one [`Branch`].
mod checkpoints;
mod recordings;
mod script;
mod settle;
mod shell;
mod transcript;
mod waiting;

use std::collections::{BTreeMap, VecDeque};
use std::fmt;
use std::ops::RangeInclusive;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use reports::locale::Locale;
use reports::{Run, ScenarioInfo, page_json_in};
use scenarios::cluster::{Cluster, CommandFailure, CommandOutput, QueryError, SimDuration, SimTime};
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions, lab};
use sim_core::kernel::SortIndirect;
use sim_core::model::command::{SwarmCommand, UnlockKey};
use sim_core::model::setup::ShellSession;
use sim_core::model::{CommandId, DockerCommand, Fault, HostId};
use stacks::Client;

use self::checkpoints::{Checkpoints, Moment};
use self::script::{Action, Entry, Origin};
use self::shell::ShellHistory;
pub(crate) use self::shell::words_of;
pub(crate) use self::transcript::{Serial, Transcript, TranscriptEntry};
use self::waiting::Waiting;
pub(crate) use self::waiting::{DEFAULT_MONITOR, is_changing};
use crate::clock::Clock;

/// The number of earlier states outside the simulation that are kept. They cannot be replayed.
const EXTRAS_MAX: usize = 1_000;
/// How long time passes for a command that waits for its answer.
pub(crate) const ANSWER_TIMEOUT: SimDuration = SimDuration::from_secs(120);
const NANOSECOND: SimDuration = SimDuration::from_nanos(1);

/// Why a session cannot do what a client asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SessionError(pub String);

impl fmt::Display for SessionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for SessionError {}

/// A cluster with its past. `Extra` is state outside the simulation that goes back in time with it.
pub(crate) struct SessionState<Extra> {
    origin: Origin,
    /// The scenario with which the session began, for reports.
    info: ScenarioInfo,
    /// The real time at virtual time zero, since the beginning of 2026.
    epoch: SimDuration,
    branch: Branch<Extra>,
    forks: BTreeMap<String, Branch<Extra>>,
    /// True if time stands still, except for clients that wait.
    pub(crate) runs_on_demand: bool,
    waiting: Waiting,
    /// The serial number of the latest command in a transcript.
    serial: Serial,
}

/// A moment with its past.
#[derive(Clone)]
struct Branch<Extra> {
    present: Moment,
    checkpoints: Checkpoints,
    /// What clients have done, in order.
    script: Vec<Arc<Entry>>,
    /// The states outside the simulation, each with the time from which it holds, oldest first. Never empty.
    extras: VecDeque<(SimTime, Arc<Extra>)>,
    shell: ShellHistory,
    transcript: Transcript,
    /// Set if the engine has panicked. The present is then in the middle of an event, and cannot continue.
    failure: Option<SessionError>,
}

/// A command that a client has sent.
#[derive(Clone, Debug)]
pub(crate) struct SentCommand {
    pub(crate) id: CommandId,
    at: SimTime,
    /// Its entry in the script, if it belongs to a session.
    entry: Option<Arc<Entry>>,
}

impl SentCommand {
    /// The command of a controller.
    pub(crate) fn of_run(id: CommandId, at: SimTime) -> Self {
        SentCommand { id, at, entry: None }
    }

    pub(crate) fn sent_at(&self) -> SimTime {
        self.at
    }
}

/// Parses a command. It cannot read files of this machine.
pub(crate) fn parse_command(
    cluster: &Cluster,
    line: &str,
    input: Option<&str>,
) -> Result<DockerCommand, SessionError> {
    let parsed = cluster.parse_command_beside(line, input, &Client::without_files());
    let mut parsed = parsed.map_err(|failure| match failure {
        CommandFailure::Refused { problem, .. } => SessionError(problem),
        CommandFailure::Failed(_) | CommandFailure::NoAnswer => SessionError(failure.to_string()),
    })?;
    if let (DockerCommand::Swarm(SwarmCommand::Unlock { key }), Some(typed)) = (&mut parsed, input) {
        *key = UnlockKey::Text(typed.trim().to_owned());
    }
    Ok(parsed)
}

impl<Extra: Clone + Default> SessionState<Extra> {
    /// Starts the cluster of a scenario. `client` has the files that its timeline refers to.
    pub(crate) fn new(
        text: &str,
        label: &str,
        epoch: SimDuration,
        client: &Client<'_>,
    ) -> Result<Self, ScenarioErrors> {
        let scenario = Scenario::parse_beside(text, label, &ScenarioOptions::default(), client)?;
        let info = scenarios::reporting::describe(&scenario, label);
        let expects_traffic = scenario.setup.expects_traffic;
        let origin = Origin::new(text, label, scenario);
        let present = origin.start(expects_traffic);
        let branch = Branch {
            checkpoints: Checkpoints::new(present.clone()),
            present,
            script: Vec::new(),
            extras: VecDeque::from([(SimTime::ZERO, Arc::default())]),
            shell: ShellHistory::default(),
            transcript: Transcript::default(),
            failure: None,
        };
        Ok(SessionState {
            origin,
            info,
            epoch,
            branch,
            forks: BTreeMap::new(),
            runs_on_demand: false,
            waiting: Waiting::default(),
            serial: Serial::default(),
        })
    }

    pub(crate) fn cluster(&self) -> &Cluster {
        &self.branch.present.cluster
    }

    pub(crate) fn extra(&self) -> &Extra {
        &self.branch.extras.back().expect("there is always a state").1
    }

    pub(crate) fn extra_mut(&mut self) -> &mut Extra {
        let now = self.cluster().now();
        let extras = &mut self.branch.extras;
        if let Some((_, earlier)) = extras.back().filter(|(since, _)| *since < now) {
            extras.push_back((now, Arc::clone(earlier)));
        }
        if extras.len() > EXTRAS_MAX {
            extras.pop_front();
        }
        Arc::make_mut(&mut extras.back_mut().expect("there is always a state").1)
    }

    /// Fails from a panic of the engine until the session goes back.
    pub(crate) fn check_engine(&self) -> Result<(), SessionError> {
        self.branch.failure.clone().map_or(Ok(()), Err)
    }

    /// Changes the present, unless the engine has panicked or does so now.
    fn simulate<T>(&mut self, change: impl FnOnce(&mut Moment) -> T) -> Result<T, SessionError> {
        self.check_engine()?;
        let Branch { present, checkpoints, transcript, failure, .. } = &mut self.branch;
        let outcome = catch_unwind(AssertUnwindSafe(|| change(present))).map_err(|panic| {
            let text = panic.downcast_ref::<String>().map(String::as_str);
            let text = text.or_else(|| panic.downcast_ref::<&str>().copied()).unwrap_or("no message");
            let error = SessionError(format!(
                "internal error of the simulator at {}: {text}\n`swarm-sim ctl save FILE` saves the session for a bug \
                 report, and `swarm-sim ctl back 1m` returns to an earlier moment",
                present.cluster.now().in_seconds()
            ));
            failure.insert(error).clone()
        })?;
        checkpoints.offer(present);
        transcript.collect_answers(&present.cluster);
        Ok(outcome)
    }

    /// Lets the engine panic.
    #[cfg(test)]
    pub(crate) fn break_engine(&mut self) {
        let _ = self.simulate(|present| present.cluster.crash("nowhere"));
    }

    /// Lets a short session forget as a long one does.
    #[cfg(test)]
    pub(crate) fn remember_only(&mut self, facts: usize) {
        self.branch.present.recent_facts = facts;
        self.branch.checkpoints = Checkpoints::new(self.branch.present.clone());
    }

    pub(crate) fn clock(&self) -> Clock {
        Clock { now: self.cluster().now(), epoch: self.epoch }
    }

    pub(crate) fn run_for(&mut self, span: SimDuration) {
        self.advance_to(self.cluster().now() + span);
    }

    /// Runs up to a time, unless it has passed.
    pub(crate) fn advance_to(&mut self, time: SimTime) {
        // `check_engine` reports a failure.
        let _ = self.simulate(|present| present.advance_to(time));
    }

    /// Sends a command line with its standard input from the client of a host, and waits up to `limit` for the answer.
    pub(crate) fn send(
        &mut self,
        host: HostId,
        line: &str,
        input: Option<&str>,
        limit: SimDuration,
    ) -> Result<SentCommand, SessionError> {
        let command = parse_command(self.cluster(), line, input)?;
        // Scenario files reject input that no command reads.
        let input = input
            .filter(|_| parse_command(self.cluster(), line, None).as_ref() != Ok(&command))
            .map(str::to_owned);
        let address = lab::adopted_address(self.cluster(), host, &command);
        let line = line.to_owned();
        let command = Box::new(command);
        let entry = self.record(Action::Docker { host, address, line, input, command })?;
        let id = self.simulate(|present| entry.apply(present))?.command.expect("a command has an id");
        self.simulate(|present| {
            // The caller learns from `output` whether the answer has come.
            let _ = present.cluster.run_until(|cluster| cluster.answer_to(id, entry.at).is_some(), limit);
        })?;
        let now = self.cluster().now();
        self.waiting.note_elapsed(entry.at, now);
        Ok(SentCommand { id, at: entry.at, entry: Some(entry) })
    }

    /// The output of a command, once it has been answered.
    ///
    /// # Errors
    /// If the session has gone back to before the command. Its id may belong to another command by now.
    pub(crate) fn output(&self, command: &SentCommand) -> Result<Option<CommandOutput>, SessionError> {
        let is_entry_of_command =
            |entry| command.entry.as_ref().is_some_and(|sent_entry| Arc::ptr_eq(entry, sent_entry));
        if !self.branch.script.iter().rev().any(is_entry_of_command) {
            return Err(SessionError("the cluster has gone back to a time before this request".to_owned()));
        }
        Ok(self.cluster().answer_to(command.id, command.at))
    }

    /// Injects a fault, written as in a scenario file. An invalid one changes nothing.
    pub(crate) fn fault(&mut self, text: &str) -> Result<(), SessionError> {
        for fault in self.cluster().parse_fault(text).map_err(|errors| SessionError(errors.to_string()))? {
            if let Fault::KillTask { task } | Fault::ByHand { task, .. } = &fault {
                self.check_task_name(task)?;
            }
        }
        let entry = self.record(Action::Fault(text.to_owned()))?;
        self.simulate(|present| entry.apply(present)).map(drop)
    }

    /// Scenario files reject tasks of services that have never existed, so the saved session would not run.
    fn check_task_name(&self, task: &str) -> Result<(), SessionError> {
        let mut services = self.cluster().objects().services();
        let is_known = |name: &str| services.any(|(_, service)| service.name == name);
        match task.split_once('.').map(|(service, _)| service).is_some_and(is_known) {
            true => Ok(()),
            false => Err(SessionError(format!(
                "unknown task `{task}`: write SERVICE.SLOT or SERVICE.HOST, as `docker service ps` shows it"
            ))),
        }
    }

    /// Adds what a client is about to do to the script.
    fn record(&mut self, action: Action) -> Result<Arc<Entry>, SessionError> {
        self.check_engine()?;
        // In the saved scenario, entries of the original timeline and repairs come first at their instant.
        let now = self.cluster().now();
        if self.cluster().simulation().next_stimulus_time() == Some(now) {
            self.run_for(NANOSECOND);
            return self.record(action);
        }
        let entry = Arc::new(Entry { at: now, action });
        self.branch.script.push(Arc::clone(&entry));
        self.waiting.reset_monitored();
        Ok(entry)
    }

    /// Returns to a time, or to the oldest state outside the simulation if that is later. What clients did afterwards is
    /// undone.
    pub(crate) fn back_to(&mut self, time: SimTime) {
        self.waiting = Waiting::default();
        let Branch { script, extras, shell, transcript, .. } = &mut self.branch;
        let time = time.max(extras[0].0);
        extras.retain(|(since, _)| *since <= time);
        script.retain(|entry| entry.at <= time);
        shell.forget_after(time);
        transcript.forget_after(time);
        self.return_to(time);
    }

    /// Replays the script from the last checkpoint before a time.
    fn return_to(&mut self, time: SimTime) {
        let Branch { present, checkpoints, script, failure, .. } = &mut self.branch;
        checkpoints.forget_after(time);
        (*present, *failure) = (checkpoints.last_until(time).clone(), None);
        let entries = script[present.entries..].to_vec();
        for entry in entries {
            // `check_engine` reports a failure.
            let _ = self.simulate(|present| entry.apply(present));
        }
        self.advance_to(time);
    }

    /// Does something, and then undoes all of it.
    pub(crate) fn try_out<T>(&mut self, act: impl FnOnce(&mut Self) -> T) -> T {
        let before = (self.branch.clone(), std::mem::take(&mut self.waiting));
        let result = act(self);
        (self.branch, self.waiting) = before;
        result
    }

    /// Keeps the present moment and its past under a name.
    pub(crate) fn fork(&mut self, name: &str) {
        self.forks.insert(name.to_owned(), self.branch.clone());
    }

    pub(crate) fn fork_names(&self) -> impl Iterator<Item = &str> {
        self.forks.keys().map(String::as_str)
    }

    /// Returns to a named fork. False if there is none with this name.
    pub(crate) fn back_to_fork(&mut self, name: &str) -> bool {
        let Some(branch) = self.forks.get(name) else { return false };
        self.branch.clone_from(branch);
        self.waiting = Waiting::default();
        true
    }

    /// The answer of `swarm-sim why` for the present moment, without advice.
    pub(crate) fn why(&self, name: &str) -> Result<String, SessionError> {
        let replay = |span: RangeInclusive<SimTime>, prepare: &dyn Fn(&mut Cluster)| {
            let mut moment = self.branch.checkpoints.last_until(*span.start()).clone();
            self.replay(&mut moment, *span.start());
            prepare(&mut moment.cluster);
            self.replay(&mut moment, *span.end());
            Some(moment.cluster)
        };
        let answer = self.cluster().try_why_with(name, &self.info, replay);
        let problem = |error: QueryError| match self.cluster().objects().horizon() {
            None => error.to_string(),
            Some(horizon) => format!(
                "nothing that is remembered is named `{name}`\ntasks and services that were removed before {} are \
                 forgotten: `ctl save FILE` and `swarm-sim why FILE NAME` explain them",
                horizon.in_seconds()
            ),
        };
        answer.map(|text| text.to_string()).map_err(|error| SessionError(problem(error)))
    }

    /// Brings a copy of an earlier moment to a later time.
    fn replay(&self, moment: &mut Moment, time: SimTime) {
        for entry in self.branch.script[moment.entries..].iter().take_while(|entry| entry.at <= time) {
            entry.apply(moment);
        }
        moment.advance_to(time);
    }

    pub(crate) fn transcript(&self) -> &Transcript {
        &self.branch.transcript
    }

    /// Adds a command to the transcript, or replaces an earlier one.
    pub(crate) fn note(&mut self, replaced: Option<Serial>, noted: TranscriptEntry) -> Serial {
        self.serial.0 += 1;
        let serial = replaced.unwrap_or(self.serial);
        self.branch.transcript.put(serial, noted);
        serial
    }

    /// The lines of the scenario's own scripts so far, among the commands of clients.
    fn terminal(&self) -> ShellSession {
        let cluster = self.cluster();
        let of_scripts = cluster.simulation().view().setup().shell.iter().flat_map(|shell| &shell.exchanges);
        let exchanges =
            of_scripts.filter(|line| line.ended <= cluster.now()).chain(self.transcript().exchanges());
        let mut session = ShellSession {
            exchanges: exchanges.cloned().collect(),
            host: Some(self.shell().host()),
            container: self.shell().container(),
            ..ShellSession::default()
        };
        session.exchanges.sort_indirect_by_key(|exchange| exchange.at);
        session
    }

    /// The run so far as JSON for the page.
    pub(crate) fn page(&self, locale: Locale) -> String {
        let recording = self.cluster().recording();
        let simulation = self.cluster().simulation();
        let scenario = ScenarioInfo {
            name: self.origin.label.clone(),
            about: locale.say("serve-about", &[]),
            seed: simulation.view().seed(),
            ..ScenarioInfo::default()
        };
        let mut view = self.branch.present.page.clone();
        view.use_terminal(lab::words(self.cluster().objects()), Some(Arc::new(self.terminal())));
        page_json_in(&Run::new(&scenario, &recording, simulation), &view, &[], locale)
    }

    /// The text of a scenario that repeats the session so far.
    pub(crate) fn scenario(&self) -> Result<String, ScenarioErrors> {
        self.origin.with_script(&self.branch.script, self.cluster().now())
    }
}
