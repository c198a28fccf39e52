//! `docker`: the simulated client, and the wait for it to end.
use std::cell::RefCell;
use std::collections::BTreeMap;

use shell::internal::{call, with_environment};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::command::SwarmCommand;
use sim_core::model::{CommandId, DockerCommand, HostId, ServiceId, UpdateState};
use sim_core::progress::{ProgressEnd, ServiceProgress};
use stacks::Client;

use super::super::action::{Deed, DockerDeed};
use super::super::job::{INTERRUPTED, Job, Outcome, Stop};
use super::owned;
use crate::cluster::{ANSWER_TIMEOUT, Cluster};
use crate::docker::{self, CommandError, CommandProblem, ParsedCommand};
use crate::shell::quote;

/// How long the shell lets a client wait for a service that makes no progress, before it presses Ctrl-C.
const WAIT_TIMEOUT: SimDuration = SimDuration::from_secs(60);
/// The longest wait for a rolling update that goes on.
const UPDATE_MAX: SimDuration = SimDuration::from_secs(3_600);
/// The exit code of docker for a wrong command line.
const WRONG_USAGE: u8 = 125;

pub(super) fn docker(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    match arguments {
        ["-H" | "--host", target, rest @ ..] => {
            let variable = vec![("DOCKER_HOST".to_owned(), (*target).to_owned())];
            with_environment(job, variable, |job| call(job, &[&["docker"], rest].concat()))
        }
        [flag, rest @ ..] if flag.starts_with("-H=") || flag.starts_with("--host=") => {
            docker(job, "", &[&flag.splitn(2, '=').collect::<Vec<_>>(), rest].concat())
        }
        ["-v" | "--version"] => {
            docker(job, "", &["version", "--format", "Docker version {{.Client.Version}}"])
        }
        ["exec", rest @ ..] | ["container", "exec", rest @ ..] => super::exec::exec(job, rest),
        ["pull", _] | ["image", "pull", _] | ["login" | "logout", ..] => {
            job.note("shell-images-exist", &[]);
            Ok(0)
        }
        ["help", rest @ ..] => Ok(job.docker_usage(&owned(rest))),
        _ => {
            let words = owned(arguments);
            let known = docker::command_words(&words).split_whitespace().count();
            let is_group = || docker::next_words(&words).iter().any(|word| !word.starts_with('-'));
            match arguments[known..] {
                ["--help" | "-h"] => Ok(job.docker_usage(&words)),
                [] if is_group() => Ok(job.docker_usage(&words)),
                _ => job.docker_host().map_or(Ok(1), |host| job.run_docker(host, words)),
            }
        }
    }
}

/// A command line that parses, and the files of the shell that it has read.
struct ReadCommand {
    parsed: ParsedCommand,
    files: BTreeMap<String, String>,
}

impl Job<'_> {
    /// The host whose engine docker talks to. `None` after an error.
    pub(super) fn docker_host(&mut self) -> Option<HostId> {
        let target = self
            .shell
            .scope
            .environment()
            .remove("DOCKER_HOST")
            .filter(|url| !url.is_empty() && !url.starts_with("unix:"));
        let Some(target) = target else { return Some(self.shell.host) };
        let name =
            target.rsplit(['/', '@']).next().and_then(|rest| rest.split(':').next()).unwrap_or_default();
        let host = self.find_host(name).filter(|host| self.answers(*host));
        if host.is_none() {
            self.fail(&format!(
                "Cannot connect to the Docker daemon at {target}. Is the docker daemon running?"
            ));
        }
        host
    }

    fn docker_usage(&mut self, words: &[String]) -> u8 {
        self.print(&docker::usage(words));
        self.note("shell-docker-help", &[]);
        0
    }

    fn read_command(&self, words: &[String], input: Option<&str>) -> Result<ReadCommand, CommandError> {
        let read = RefCell::new(BTreeMap::new());
        let files = |path: &str| match self.shell.files.get(path) {
            Some(text) => {
                read.borrow_mut().insert(path.to_owned(), text.clone());
                Ok(text.clone().into_bytes())
            }
            None => (self.client.files)(path),
        };
        let mut client = Client { files: &files, ..self.client.clone() };
        client.variables.extend(self.shell.scope.environment());
        let mut parsed =
            self.cluster().parse_with(&line_of(words), input, &client, docker::parse_extended)?;
        if let (DockerCommand::Swarm(SwarmCommand::Unlock { key }), Some(typed)) =
            (&mut parsed.command, input)
        {
            *key = docker::typed_key(typed.trim());
        }
        Ok(ReadCommand { parsed, files: read.take() })
    }

    fn run_docker(&mut self, host: HostId, mut words: Vec<String>) -> Outcome {
        let input = self.execution.input.take();
        let mut read = self.read_command(&words, input.as_deref());
        if read.as_ref().is_ok_and(|read| self.adapt_join(host, &read.parsed.command, &mut words)) {
            read = self.read_command(&words, input.as_deref());
        }
        let ReadCommand { parsed, files } = match read {
            Ok(read) => read,
            Err(error) => return Ok(self.docker_error(&error, &words)),
        };
        let (line, command) = (line_of(&words), parsed.command.clone());
        for hint in docker::ignored_flags(&line) {
            self.note("shell-hint", &[("hint", &hint)]);
        }
        self.note_images(&command);
        self.shell.created.extend_from_slice(sim_core::internal::created_services(&command));
        if matches!(command, DockerCommand::Swarm(SwarmCommand::Unlock { .. })) && input.is_none() {
            self.note("shell-unlock", &[]);
        }
        let address = super::adopted_address(self.cluster(), host, &command);
        if let Some(address) = address {
            self.note("shell-adopted", &[("host", &self.name_of(host)), ("address", &address.to_string())]);
        }
        let is_read = |_: &String| !self.read_command(&words, None).is_ok_and(|read| read.parsed == parsed);
        let input = input.filter(is_read);
        let as_entry = self.as_entry(&words, input, &files);
        let deed = DockerDeed { host, line, command: parsed, address, as_entry };
        let id = self.act(Deed::Docker(Box::new(deed)))?.command.ok_or(Stop::Abort(1))?;
        let exit = self.wait_for_client(id)?;
        self.note_tokens(&command, exit == 0);
        Ok(exit)
    }

    /// The line and the input with which a `docker` entry does the same: a file of the shell becomes the input.
    fn as_entry(
        &self,
        words: &[String],
        input: Option<String>,
        files: &BTreeMap<String, String>,
    ) -> Option<(String, Option<String>)> {
        let is_deploy = words.first().is_some_and(|word| word == "stack");
        let variables =
            self.shell.scope.environment().into_iter().filter(|(name, _)| is_deploy && name != "DOCKER_HOST");
        let variables = variables.map(|(name, value)| format!("{name}={value}"));
        let without_file = |word: &String| {
            let (flag, name) =
                word.split_at(word.find('=').filter(|_| word.starts_with('-')).map_or(0, |at| at + 1));
            if files.contains_key(&self.client.path_of(name)) { format!("{flag}-") } else { word.clone() }
        };
        let words: Vec<String> = variables.chain(words.iter().map(without_file)).collect();
        let mut inputs = input.into_iter().chain(files.values().cloned());
        let input = inputs.next();
        inputs.next().is_none().then(|| (line_of(&words), input))
    }

    /// Reports a wrong command line in the words of the docker client.
    fn docker_error(&mut self, error: &CommandError, words: &[String]) -> u8 {
        let command = format!("docker {}", docker::command_words(words));
        let more = format!("\n\nRun '{} --help' for more information", command.trim_end());
        let problem = match &error.problem {
            CommandProblem::UnknownCommand(name) => format!("docker: unknown command: docker {name}{more}"),
            CommandProblem::UnknownFlag(flag) if flag.starts_with("--") => {
                format!("unknown flag: {flag}{more}")
            }
            CommandProblem::UnknownFlag(flag) => {
                format!("unknown shorthand flag: '{}' in {flag}{more}", flag.trim_start_matches('-'))
            }
            CommandProblem::BadValue { flag, value, reason }
                if flag.starts_with('-') && !value.is_empty() =>
            {
                format!("invalid argument \"{value}\" for \"{flag}\" flag: {reason}")
            }
            CommandProblem::StackFile(problem) => problem.clone(),
            CommandProblem::Empty
            | CommandProblem::UnclosedQuote
            | CommandProblem::Shell(_)
            | CommandProblem::UnsupportedCommand(_)
            | CommandProblem::UnsupportedFlag(_)
            | CommandProblem::BadValue { .. }
            | CommandProblem::Usage(_) => format!("docker: {}", error.problem),
        };
        self.refuse(&problem, &error.help);
        let is_of_flag =
            matches!(error.problem, CommandProblem::UnknownFlag(_) | CommandProblem::BadValue { .. });
        if is_of_flag { WRONG_USAGE } else { 1 }
    }

    /// Waits until the client of a command has ended, and prints what it has shown.
    fn wait_for_client(&mut self, command: CommandId) -> Outcome {
        let sent = self.now();
        let Some(answer) = self.wait_for(ANSWER_TIMEOUT, |cluster| cluster.answer_to(command, sent))? else {
            self.note("shell-no-answer", &[("seconds", &ANSWER_TIMEOUT.as_secs().to_string())]);
            return Ok(INTERRUPTED);
        };
        self.print(&answer.stdout);
        self.print_error(&answer.stderr);
        let (mut seen, mut since) = (None, self.now());
        self.wait_for(UPDATE_MAX, |cluster| {
            let waits = cluster.waits_of(command);
            let Some(ServiceProgress { service, .. }) = waits.last().filter(|wait| wait.end.is_none()) else {
                return Some(());
            };
            let (progress, pause) = progress(cluster, *service);
            if seen.replace((*service, progress)) != Some((*service, progress)) {
                since = cluster.now();
            }
            (cluster.now() >= since + WAIT_TIMEOUT + pause).then_some(())
        })?;
        let mut exit = answer.exit;
        for wait in self.cluster().waits_of(command) {
            wait.lines.iter().for_each(|line| self.print(&format!("{line}\n")));
            exit = exit.max(self.end_of_wait(&wait, sent));
        }
        Ok(exit)
    }

    fn end_of_wait(&mut self, wait: &ServiceProgress, sent: SimTime) -> u8 {
        match wait.end.as_ref().map(|(_, end)| end) {
            Some(ProgressEnd::Converged | ProgressEnd::JobComplete | ProgressEnd::UpdateOver) => 0,
            Some(ProgressEnd::Failed(problem)) => self.fail(problem),
            Some(ProgressEnd::Lost) => 1,
            None => {
                let service =
                    self.cluster().objects().service(wait.service).map(|service| service.name.clone());
                let seconds = self.now().since(sent).as_secs().to_string();
                self.note(
                    "shell-still-waiting",
                    &[("service", &service.unwrap_or_default()), ("seconds", &seconds)],
                );
                INTERRUPTED
            }
        }
    }
}

/// A number that changes as a service's rolling update goes on, and how long the update may pause by its settings.
fn progress(cluster: &Cluster, id: ServiceId) -> (Option<u32>, SimDuration) {
    let of_update = || {
        let store = cluster.store()?;
        let service = store.service(id)?;
        let config = match service.update_status.as_ref()?.state {
            UpdateState::Updating => &service.spec.update,
            UpdateState::RollbackStarted => &service.spec.rollback,
            UpdateState::Paused
            | UpdateState::Completed
            | UpdateState::RollbackPaused
            | UpdateState::RollbackCompleted => return None,
        };
        let pause = config
            .as_ref()
            .map_or(SimDuration::ZERO, |config| config.delay + config.monitor.unwrap_or_default());
        Some((store.tasks_of_service(id).map(|task| task.id.0).max(), pause))
    };
    of_update().unwrap_or((None, SimDuration::ZERO))
}

fn line_of(words: &[String]) -> String {
    words.iter().map(|word| quote(word)).collect::<Vec<_>>().join(" ")
}
