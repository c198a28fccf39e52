//! The served cluster, the commands and faults that clients have given it, and the checkpoints to which it can return.
//!
//! Everything that going back must restore is in one [`Moment`], which is only ever copied as a whole.
mod script;
mod settle;

use std::collections::BTreeMap;
use std::fmt;
use std::ops::RangeInclusive;
use std::sync::Arc;

use reports::{PageView, Run, ScenarioInfo, page_json};
use scenarios::cluster::{Cluster, CommandFailure, CommandOutput, SimDuration, SimTime};
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions};
use sim_core::model::command::{SwarmCommand, UnlockKey};
use sim_core::model::{CommandId, DockerCommand, Fault, HostId, Stimulus};
use sim_core::record::Keep;
use stacks::Client;

use self::script::{Action, Entry, Origin};
use crate::clock::Clock;

/// The number of checkpoints that are kept.
const CHECKPOINTS_MAX: usize = 1_000;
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
    present: Moment<Extra>,
    /// Earlier moments that lead to the present, oldest first. Never empty.
    checkpoints: Vec<Moment<Extra>>,
    /// For each named fork, the checkpoints that lead to it. The last one is the fork.
    forks: BTreeMap<String, Vec<Moment<Extra>>>,
}

#[derive(Clone)]
struct Moment<Extra> {
    cluster: Cluster,
    /// What clients have done, in order.
    script: Vec<Arc<Entry>>,
    page: Arc<PageView>,
    extra: Extra,
}

/// A command that a client has sent.
#[derive(Clone, Debug)]
pub(crate) struct SentCommand {
    pub(crate) id: CommandId,
    entry: Arc<Entry>,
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
        let origin = Origin::new(text, label, &scenario);
        let info = scenarios::reporting::describe(&scenario, label);
        let cluster = Cluster::new(scenario.setup.into(), scenario.seed, Keep::Facts);
        let present = Moment { cluster, script: Vec::new(), page: Arc::default(), extra: Extra::default() };
        let mut state =
            SessionState { origin, info, epoch, present, checkpoints: Vec::new(), forks: BTreeMap::new() };
        state.run_for(NANOSECOND);
        state.checkpoint();
        Ok(state)
    }

    pub(crate) fn cluster(&self) -> &Cluster {
        &self.present.cluster
    }

    pub(crate) fn extra(&self) -> &Extra {
        &self.present.extra
    }

    /// Call [`Self::checkpoint`] after a change.
    pub(crate) fn extra_mut(&mut self) -> &mut Extra {
        &mut self.present.extra
    }

    pub(crate) fn clock(&self) -> Clock {
        Clock { now: self.cluster().now(), epoch: self.epoch }
    }

    pub(crate) fn run_for(&mut self, span: SimDuration) {
        let Moment { cluster, page, .. } = &mut self.present;
        cluster.run_for(span);
        Arc::make_mut(page).look(cluster.now(), cluster.simulation().view());
    }

    /// Runs up to a time, unless it has passed.
    pub(crate) fn advance_to(&mut self, time: SimTime) {
        if time > self.cluster().now() {
            self.run_for(time.since(self.cluster().now()));
        }
    }

    /// Sends a command line with its standard input from the client of a host, and waits up to `limit` for the answer.
    pub(crate) fn send(
        &mut self,
        host: HostId,
        line: &str,
        input: Option<&str>,
        limit: SimDuration,
    ) -> Result<SentCommand, SessionError> {
        let command = self.parse(line, input)?;
        // Scenario files reject input that no command reads.
        let input = input.filter(|_| self.parse(line, None).as_ref() != Ok(&command)).map(str::to_owned);
        let on = self.cluster().objects().names().host(host).to_owned();
        let entry = self.record(Action::Docker { on, line: line.to_owned(), input });
        let id = self.present.cluster.send_command(Some(host), line, command);
        self.checkpoint();
        // The caller learns from `output` whether the answer has come.
        let _ = self.present.cluster.run_until(|cluster| cluster.answer_to(id, entry.at).is_some(), limit);
        Ok(SentCommand { id, entry })
    }

    /// The output of a command, once it has been answered.
    ///
    /// # Errors
    /// If the session has gone back to before the command. Its id may belong to another command by now.
    pub(crate) fn output(&self, command: &SentCommand) -> Result<Option<CommandOutput>, SessionError> {
        if !self.present.script.iter().rev().any(|entry| Arc::ptr_eq(entry, &command.entry)) {
            return Err(SessionError("the cluster has gone back to a time before this request".to_owned()));
        }
        Ok(self.cluster().answer_to(command.id, command.entry.at))
    }

    /// Parses a command. It cannot read files of this machine.
    fn parse(&self, line: &str, input: Option<&str>) -> Result<DockerCommand, SessionError> {
        let command = self.cluster().parse_command_beside(line, input, &Client::without_files());
        let mut command = command.map_err(|failure| match failure {
            CommandFailure::Refused { problem, .. } => SessionError(problem),
            CommandFailure::Failed(_) | CommandFailure::NoAnswer => SessionError(failure.to_string()),
        })?;
        if let (DockerCommand::Swarm(SwarmCommand::Unlock { key }), Some(typed)) = (&mut command, input) {
            *key = UnlockKey::Text(typed.to_owned());
        }
        Ok(command)
    }

    /// Injects a fault, written as in a scenario file. An invalid one changes nothing.
    pub(crate) fn fault(&mut self, text: &str) -> Result<(), SessionError> {
        let invalid = |errors: ScenarioErrors| SessionError(errors.to_string());
        let mut trial = self.cluster().fork();
        trial.fault(text).map_err(invalid)?;
        let before = self.cluster().simulation().view().setup().timeline.len();
        for entry in &trial.simulation().view().setup().timeline[before..] {
            if let Stimulus::Fault(fault) = &entry.stimulus
                && let Fault::KillTask { task } | Fault::ByHand { task, .. } = &**fault
            {
                self.check_task_name(task)?;
            }
        }
        self.record(Action::Fault(text.to_owned()));
        self.present.cluster.fault(text).map_err(invalid)?;
        self.checkpoint();
        Ok(())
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
    fn record(&mut self, action: Action) -> Arc<Entry> {
        // In the saved scenario, entries of the original timeline and repairs come first at their instant.
        let now = self.cluster().now();
        let setup = self.cluster().simulation().view().setup();
        let mut timeline = setup.timeline.iter().enumerate();
        let is_due = timeline.any(|(index, entry)| {
            entry.at == now
                && (index < self.origin.entries
                    || matches!(entry.stimulus, Stimulus::Healing { .. })
                    || setup.extensions().is_end_of_fault(&entry.stimulus))
        });
        if is_due {
            self.run_for(NANOSECOND);
            return self.record(action);
        }
        let entry = Arc::new(Entry { at: now, action });
        self.present.script.push(Arc::clone(&entry));
        entry
    }

    /// Keeps the present moment to go back to.
    pub(crate) fn checkpoint(&mut self) {
        // Going back finds only the last checkpoint of an instant. The start is kept all the same.
        let is_same_instant =
            self.checkpoints.last().is_some_and(|last| last.cluster.now() == self.cluster().now());
        if is_same_instant && self.checkpoints.len() > 1 {
            self.checkpoints.pop();
        } else if self.checkpoints.len() == CHECKPOINTS_MAX {
            self.checkpoints.remove(0);
        }
        self.checkpoints.push(self.present.clone());
    }

    /// Returns to a time, or to the oldest checkpoint if that is later. What clients did afterwards is undone.
    pub(crate) fn back_to(&mut self, time: SimTime) {
        let last = self.checkpoints.iter().rposition(|moment| moment.cluster.now() <= time).unwrap_or(0);
        self.checkpoints.truncate(last + 1);
        self.restore_last_checkpoint();
        self.advance_to(time);
    }

    /// Keeps the present moment and its past under a name.
    pub(crate) fn fork(&mut self, name: &str) {
        self.checkpoint();
        self.forks.insert(name.to_owned(), self.checkpoints.clone());
    }

    pub(crate) fn fork_names(&self) -> impl Iterator<Item = &str> {
        self.forks.keys().map(String::as_str)
    }

    /// Returns to a named fork. False if there is none with this name.
    pub(crate) fn back_to_fork(&mut self, name: &str) -> bool {
        let Some(checkpoints) = self.forks.get(name) else { return false };
        self.checkpoints.clone_from(checkpoints);
        self.restore_last_checkpoint();
        true
    }

    fn restore_last_checkpoint(&mut self) {
        self.present = Moment::clone(self.checkpoints.last().expect("there is always a checkpoint"));
    }

    /// The answer of `swarm-sim why` for the present moment, without advice.
    pub(crate) fn why(&self, name: &str) -> Result<String, SessionError> {
        // There is a checkpoint after everything that a client does, so the run goes on by itself from each to the next.
        let replay = |span: RangeInclusive<SimTime>| {
            let times = || self.checkpoints.iter().map(|moment| moment.cluster.now());
            let first = times().rposition(|time| time <= *span.start()).unwrap_or(0);
            let moments = self.checkpoints[first..].iter().map(|moment| &moment.cluster);
            moments.take_while(|cluster| cluster.now() <= *span.end()).collect()
        };
        let answer = self.cluster().try_why_with(name, &self.info, replay);
        answer.map(|text| text.to_string()).map_err(|error| SessionError(error.to_string()))
    }

    /// The run so far as JSON for the page.
    pub(crate) fn page(&self) -> String {
        let (recording, simulation) = (self.cluster().recording(), self.cluster().simulation());
        let scenario = ScenarioInfo {
            name: self.origin.label.clone(),
            about: "A cluster that docker and other clients talk to.".to_owned(),
            seed: simulation.view().seed(),
            ..ScenarioInfo::default()
        };
        page_json(&Run::new(&scenario, &recording, simulation), &self.present.page, &[])
    }

    /// The text of a scenario that repeats the session so far.
    pub(crate) fn scenario(&self) -> Result<String, ScenarioErrors> {
        self.origin.with_script(&self.present.script, self.cluster().now())
    }
}
