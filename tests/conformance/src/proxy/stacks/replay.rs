//! Runs the steps of a recording on a simulated engine, each at its recorded time.
use std::cell::Cell;
use std::collections::BTreeMap;

use docker_commands::{CommandError, CommandProblem, Surroundings, parse_command};
use scenarios::cluster::{Cluster, CommandFailure, SimDuration, SimTime, millis, secs};
use scenarios::{Scenario, ScenarioOptions};
use serde_json::{Value, json};
use sim_core::model::{DockerCommand, HostId, TaskId};
use sim_core::record::Keep;
use stacks::{Client, FileError};

use super::StepVerdict;
use super::containers::VolumeFiles;
use super::outputs::Subnets;
use super::programs::{Programs, without_marks};
use super::recording::{CommandResult, StackRecording, Step, StepKind};

/// The only host.
pub(super) const HOST: HostId = HostId(0);
/// The time between two attempts to find a recorded answer.
pub(super) const ATTEMPT_INTERVAL: SimDuration = millis(100);
/// How much later a list of tasks may be the recorded one: a restart loop can be in any phase.
const RESTART_PERIOD: SimDuration = secs(6);
/// The commands that change nothing, by their first or second word.
const READING: [&str; 7] = ["ls", "ps", "inspect", "logs", "services", "info", "version"];

/// A run that is being replayed.
pub(super) struct Replay<'a> {
    pub(super) cluster: Cluster,
    /// The cluster just after the last command that has changed something.
    after_change: Cluster,
    /// The files beside the client, by their paths.
    files: BTreeMap<String, String>,
    programs: &'a mut Programs,
    subnets: Subnets,
    /// The service that a command has named last. Steps about a task or container mean one of its own.
    pub(super) service: String,
    /// The simulated task for each recorded id of a task or container.
    pub(super) tasks: BTreeMap<String, TaskId>,
    pub(super) volume_files: VolumeFiles,
    /// The last command that has listed networks.
    network_list: Option<(String, DockerCommand)>,
    /// True after a change that could not be simulated.
    has_diverged: bool,
}

/// The verdicts on all steps that have a result.
pub(super) fn run(recording: &StackRecording) -> Result<Vec<(String, StepVerdict)>, String> {
    let steps = recording.steps()?;
    let mut programs = Programs::default();
    // The images of a cluster are fixed at its start, so a run that meets new behaviours is repeated with them.
    loop {
        let known = programs.count();
        let mut replay = Replay::new(recording, &mut programs)?;
        let verdicts: Vec<_> =
            steps.iter().filter_map(|step| Some((step.title(), replay.step(step)?))).collect();
        if programs.count() == known {
            return Ok(verdicts);
        }
    }
}

impl<'a> Replay<'a> {
    fn new(recording: &StackRecording, programs: &'a mut Programs) -> Result<Self, String> {
        let text = json!({
            "name": "recording",
            "cluster": { "managers": [{ "name": "h1", "cpus": recording.cpus() }] },
            "images": programs.images(recording),
        });
        let scenario = Scenario::parse(&text.to_string(), "its scenario", &ScenarioOptions::default());
        let mut setup = scenario.map_err(|errors| errors.to_string())?.setup;
        (setup.until, setup.expects_traffic) = (SimTime::FAR_FUTURE, true);
        let cluster = Cluster::new(setup.into(), 0, Keep::Facts);
        Ok(Replay {
            after_change: cluster.fork(),
            cluster,
            files: BTreeMap::new(),
            programs,
            subnets: Subnets::default(),
            service: String::new(),
            tasks: BTreeMap::new(),
            volume_files: VolumeFiles::default(),
            network_list: None,
            has_diverged: false,
        })
    }

    /// None for a step without a result.
    fn step(&mut self, step: &Step) -> Option<StepVerdict> {
        let at = step.ms.map_or(SimTime::ZERO, SimTime::from_millis).max(self.cluster.now());
        self.cluster.run_for(at.since(self.cluster.now()));
        Some(match &step.kind {
            StepKind::File { name, content } => {
                self.files.insert(Client::without_files().path_of(name), content.clone());
                return None;
            }
            _ if self.has_diverged => {
                StepVerdict::NotCompared("an earlier change was not simulated".to_owned())
            }
            StepKind::Command { line, result } => self.command(line, result),
            StepKind::Post { path, body, answer } => self.post(path, body, answer),
            StepKind::Lookups { names, answers, task } => self.lookups(names, answers, task).into(),
            StepKind::Seen(text) => self.seen(text),
            StepKind::Objects(objects) => self.objects(objects),
        })
    }

    fn command(&mut self, line: &str, recorded: &CommandResult) -> StepVerdict {
        let words: Vec<&str> = line.split_whitespace().collect();
        if let Some(verdict) = self.container_command(&words, recorded) {
            return verdict;
        }
        let has_verb = |verb: &str| words.iter().take(2).any(|word| *word == verb);
        let only_reads = READING.into_iter().any(has_verb);
        if has_verb("logs") {
            return StepVerdict::NotCompared("what the recorded program prints is not simulated".to_owned());
        }
        let line = &self.with_simulated_containers(line);
        let command = match self.parse(line, None) {
            Ok(command) => command,
            Err(error) => return self.refused(&error, recorded, only_reads),
        };
        let mut subnets = std::mem::take(&mut self.subnets);
        let lists_tasks = has_verb("ps");
        let mut compare = |cluster: &mut Cluster| {
            subnets.compare(recorded, &answer(cluster, line, command.clone())?, lists_tasks)
        };
        let result = if only_reads {
            self.at_some_time(if lists_tasks { RESTART_PERIOD } else { SimDuration::ZERO }, &mut compare)
        } else {
            let result = compare(&mut self.cluster);
            self.after_change = self.cluster.fork();
            result
        };
        self.subnets = subnets;
        self.note_service(&words);
        if words.starts_with(&["network", "ls"]) {
            self.network_list = Some((line.clone(), command));
        }
        result.into()
    }

    fn parse(&mut self, line: &str, input: Option<&str>) -> Result<DockerCommand, CommandError> {
        let read = |path: &str| {
            self.files.get(path).map(|text| text.clone().into_bytes()).ok_or(FileError::NotFound)
        };
        let client = Client { files: &read, ..Client::without_files() };
        let mut parsed =
            parse_command(line, &Surroundings::new(&|_| None, &client, input, &Cell::new(false)))?;
        self.programs.assign(&mut parsed, &self.cluster);
        Ok(parsed)
    }

    /// The verdict on a line that the simulated client does not send.
    fn refused(&mut self, error: &CommandError, recorded: &CommandResult, only_reads: bool) -> StepVerdict {
        let reason = match &error.problem {
            CommandProblem::BadValue { flag, .. } if flag == "--format" => None,
            CommandProblem::Shell(_)
            | CommandProblem::UnsupportedCommand(_)
            | CommandProblem::UnsupportedFlag(_) => None,
            CommandProblem::BadValue { reason, .. } => Some(reason.clone()),
            CommandProblem::UnknownCommand(word) | CommandProblem::UnknownFlag(word) => Some(word.clone()),
            CommandProblem::Usage(text) => Some(text.clone()),
            // The simulator puts the place in the file before the words of the client.
            CommandProblem::StackFile(text) => text.rsplit(": ").next().map(|end| end.trim().to_owned()),
            CommandProblem::Empty | CommandProblem::UnclosedQuote => Some(error.to_string()),
        };
        match reason {
            None => self.not_simulated(error.to_string(), !only_reads && recorded.exit == 0),
            Some(reason) if recorded.exit != 0 && recorded.output.contains(&reason) => StepVerdict::Agrees,
            Some(_) => StepVerdict::Differs(format!(
                "recorded: exit code {}: {}\nsimulated: refused: {error}",
                recorded.exit, recorded.output
            )),
        }
    }

    /// The verdict on a step that cannot be simulated. If it has changed something, so are all later ones.
    pub(super) fn not_simulated(&mut self, reason: String, has_changed: bool) -> StepVerdict {
        self.has_diverged |= has_changed;
        StepVerdict::NotCompared(reason)
    }

    fn post(&mut self, path: &str, body: &Value, recorded: &Value) -> StepVerdict {
        let name = body["Name"].as_str().unwrap_or_default();
        let path = path.split('?').next().unwrap_or_default();
        let request = match path.split('/').skip(1).collect::<Vec<_>>()[..] {
            [kind @ ("services" | "networks" | "secrets" | "configs"), "create"] => {
                format!("{} create", kind.trim_end_matches('s'))
            }
            ["services", _, "update"] => "service update".to_owned(),
            _ => return self.not_simulated("the simulated client has no such request".to_owned(), true),
        };
        let line = format!("api {request} {name}");
        let command = self.parse(&line, Some(&body.to_string())).map_err(|error| error.to_string());
        let simulated = command.and_then(|command| answer(&mut self.cluster, &line, command));
        let error = simulated.map_or_else(Some, |result| (result.exit != 0).then_some(result.output));
        self.after_change = self.cluster.fork();
        self.note_service(&[name]);
        match (recorded["message"].as_str(), error) {
            (None, None) => StepVerdict::Agrees,
            (Some(message), Some(error)) if error.contains(message) => StepVerdict::Agrees,
            (_, error) => {
                let simulated = error.unwrap_or_else(|| "accepted".to_owned());
                StepVerdict::Differs(format!("recorded: {recorded}\nsimulated: {simulated}"))
            }
        }
    }

    /// The end of a wait for a removed network. The simulated list must have become empty by now, and not in less than a
    /// third of the time.
    fn seen(&mut self, text: &str) -> StepVerdict {
        let Some((line, command)) = self.network_list.clone().filter(|_| text.contains("no longer listed"))
        else {
            return StepVerdict::NotCompared("this observation is not known".to_owned());
        };
        let is_listed = |cluster: &mut Cluster| {
            answer(cluster, &line, command.clone()).is_ok_and(|list| !list.output.trim().is_empty())
        };
        let mut early = self.after_change.fork();
        let waited = self.cluster.now().since(early.now());
        early.run_for(SimDuration::from_nanos(waited.as_nanos() / 3).saturating_sub(secs(1)));
        if is_listed(&mut self.cluster.fork()) {
            StepVerdict::Differs(format!("simulated: it is still listed after {waited}"))
        } else if !is_listed(&mut early) {
            StepVerdict::Differs(format!("simulated: it is gone in less than a third of {waited}"))
        } else {
            StepVerdict::Agrees
        }
    }

    /// Compares something that changes nothing. The real machine was busy, so the simulation may also give the result
    /// earlier: from half the time since the last change on. It may take `longer`, too.
    pub(super) fn at_some_time(
        &self,
        longer: SimDuration,
        compare: &mut dyn FnMut(&mut Cluster) -> Result<(), String>,
    ) -> Result<(), String> {
        let Err(difference) = compare(&mut self.cluster.fork()) else { return Ok(()) };
        let mut cluster = self.after_change.fork();
        cluster.run_for(SimDuration::from_nanos(self.cluster.now().since(cluster.now()).as_nanos() / 2));
        while cluster.now() < self.cluster.now() + longer {
            if compare(&mut cluster.fork()).is_ok() {
                return Ok(());
            }
            cluster.run_for(ATTEMPT_INTERVAL);
        }
        Err(difference)
    }

    /// Remembers the last service that a line names, or a service of the stack that it names.
    fn note_service(&mut self, words: &[&str]) {
        let named = words.iter().rev().find_map(|word| {
            let word = word.split('=').next()?;
            let is_of_stack = |name: &&str| name.strip_prefix(word).is_some_and(|rest| rest.starts_with('_'));
            self.cluster
                .services()
                .find(|name| *name == word)
                .or_else(|| self.cluster.services().find(is_of_stack))
        });
        if let Some(name) = named {
            self.service = name.to_owned();
        }
    }
}

/// What the simulated client prints for a command.
fn answer(cluster: &mut Cluster, line: &str, parsed: DockerCommand) -> Result<CommandResult, String> {
    let result = cluster.run_command(Some(HOST), line, parsed);
    match result {
        Ok(output) | Err(CommandFailure::Failed(output)) => Ok(CommandResult {
            exit: output.exit,
            output: without_marks(&format!("{}\n{}", output.stdout, output.stderr)),
        }),
        Err(failure @ (CommandFailure::NoAnswer | CommandFailure::Refused { .. })) => {
            Err(format!("simulated: {failure}"))
        }
    }
}
