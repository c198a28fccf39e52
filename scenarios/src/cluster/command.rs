//! Docker commands on a running cluster.
use std::cell::Cell;
use std::fmt;
use std::sync::Arc;

use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::details::CommandDetails;
use sim_core::model::setup::{ClientCommand, Stimulus};
use sim_core::model::{CommandId, DockerCommand, Fact, FactRecord, HostId, Service, ServiceSpec};
use sim_core::record::Recorder;
use stacks::Client;

use super::{Cluster, Watcher, secs};
use crate::docker::{self, CommandError, PastedText, ReplicaCount, Surroundings};
use crate::known_images::Fitting;
use crate::prompt::{ClientHost, client_host};
use crate::specs::{specs_after, standalone_spec};

/// How long a client waits for its engine. A real one has no timeout.
pub(crate) const ANSWER_TIMEOUT: SimDuration = secs(120);

/// A docker client with the files of the working directory.
pub(crate) fn local_client() -> Client<'static> {
    Client::on_disk(&std::env::current_dir().unwrap_or_default().to_string_lossy())
}

/// What a docker command printed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CommandOutput {
    /// Its exit code.
    pub exit: u8,
    /// Standard output.
    pub stdout: String,
    /// Standard error.
    pub stderr: String,
    /// How long it took.
    pub took: SimDuration,
}

/// Why a docker command did not succeed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommandFailure {
    /// The line was not understood, so nothing happened.
    Refused {
        /// What is wrong.
        problem: String,
        /// How to fix it; may be empty.
        help: String,
    },
    /// Docker answered with an error.
    Failed(CommandOutput),
    /// The engine did not answer within two minutes. The client keeps waiting.
    NoAnswer,
}

impl fmt::Display for CommandFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CommandFailure::Refused { problem, help } if help.is_empty() => write!(f, "{problem}"),
            CommandFailure::Refused { problem, help } => write!(f, "{problem} ({help})"),
            CommandFailure::Failed(output) => write!(f, "{}", output.stderr.trim_end()),
            CommandFailure::NoAnswer => write!(f, "the engine does not answer"),
        }
    }
}

impl std::error::Error for CommandFailure {}

impl From<CommandError> for CommandFailure {
    fn from(error: CommandError) -> Self {
        CommandFailure::Refused { problem: error.problem.to_string(), help: error.help }
    }
}

/// Waits for the answer to a command.
struct Awaited {
    command: CommandId,
    output: Option<CommandOutput>,
}

impl Watcher for Awaited {
    fn fact(&mut self, record: &FactRecord, _recorder: &Recorder) {
        if let Some(output) = answer_in(record, self.command) {
            self.output = Some(output);
        }
    }
}

/// What a command printed, if this fact is its answer.
fn answer_in(record: &FactRecord, command: CommandId) -> Option<CommandOutput> {
    let Fact::Answer { command: answered, exit, stdout, stderr, took } = &record.fact else { return None };
    (*answered == command).then(|| CommandOutput {
        exit: *exit,
        stdout: stdout.to_string(),
        stderr: stderr.to_string(),
        took: *took,
    })
}

impl Cluster {
    /// Runs docker commands on a manager: one, with or without `docker`, or a pasted block with one on each line. Time
    /// passes until they are answered, as with `--detach`: nothing waits for tasks. Returns what they print. Stack files are
    /// relative to the working directory of the program.
    ///
    /// # Errors
    /// The first command that is not understood or fails. Those after it do not run.
    pub fn docker(&mut self, text: &str) -> Result<String, CommandFailure> {
        self.docker_commands(None, text, None)
    }

    /// Like [`Cluster::docker`], with standard input, for commands such as `docker stack deploy -c - shop`.
    ///
    /// # Errors
    /// As for [`Cluster::docker`].
    pub fn docker_with_input(&mut self, text: &str, input: &str) -> Result<String, CommandFailure> {
        self.docker_commands(None, text, Some(input))
    }

    /// Like [`Cluster::docker`], on the named host, for commands such as `docker ps` and `docker swarm join`.
    ///
    /// # Errors
    /// As for [`Cluster::docker`].
    ///
    /// # Panics
    /// If the cluster has no such host.
    pub fn docker_on(&mut self, host: &str, text: &str) -> Result<String, CommandFailure> {
        self.docker_commands(Some(self.host(host)), text, None)
    }

    fn docker_commands(
        &mut self,
        host: Option<HostId>,
        text: &str,
        input: Option<&str>,
    ) -> Result<String, CommandFailure> {
        let pasted = PastedText::read(text, true);
        if pasted.commands.is_empty() {
            return Err(docker::no_command().into());
        }
        for remark in &pasted.remarks {
            self.stimulate(Stimulus::Note(remark.as_str().into()));
        }
        let mut printed = String::new();
        for command in &pasted.commands {
            docker::check_shell(&command.line)?;
            let parsed = self.parse_with(&command.line, input, &local_client())?;
            let hosts = &self.simulation.view().setup().hosts;
            let ClientHost { host, note } = client_host(command, &parsed, host, hosts)?;
            if let Some(note) = note {
                self.stimulate(Stimulus::Note(note.into()));
            }
            self.inputs.extend(input.map(|input| (CommandId(self.commands), input.to_owned())));
            let output = self.run_command(host, &command.line, parsed)?;
            printed.push_str(&output.stdout);
        }
        Ok(printed)
    }

    /// Parses a command line and its standard input, without running it. It can also be a request of the Engine API:
    /// `api service create web`, with the JSON as input.
    ///
    /// # Errors
    /// If the line is not understood.
    #[doc(hidden)]
    pub fn parse_command(&self, line: &str, input: Option<&str>) -> Result<DockerCommand, CommandFailure> {
        self.parse_command_beside(line, input, &local_client())
    }

    /// Like [`Cluster::parse_command`], with the files of `client` instead of the working directory.
    ///
    /// # Errors
    /// If the line is not understood.
    #[doc(hidden)]
    pub fn parse_command_beside(
        &self,
        line: &str,
        input: Option<&str>,
        client: &Client<'_>,
    ) -> Result<DockerCommand, CommandFailure> {
        Ok(self.parse_with(line, input, client)?)
    }

    /// Parses a line, and refuses a command that would take the cluster beyond the limit on replicas.
    pub(crate) fn parse_with(
        &self,
        line: &str,
        input: Option<&str>,
        client: &Client<'_>,
    ) -> Result<DockerCommand, CommandError> {
        let setup = self.simulation.view().setup();
        let find_host = |text: &str| setup.host(text).or_else(|| self.host_at(text.parse().ok()?));
        let input_is_read = Cell::new(false);
        let surroundings = Surroundings::new(&find_host, client, input, &input_is_read);
        let parsed = docker::parse_command(line, &surroundings)?;
        if matches!(parsed, DockerCommand::Service(_) | DockerCommand::Stack(_)) {
            let services = self.simulation.view().store().into_iter().flat_map(|store| store.services());
            let mut replicas =
                ReplicaCount::with_services(setup.hosts.len(), services.map(|service| &*service.spec));
            replicas.apply(&parsed).map_err(CommandError::from)?;
        }
        Ok(parsed)
    }

    /// Lets a client send a command now, without waiting for its answer.
    #[doc(hidden)]
    pub fn send_command(&mut self, host: Option<HostId>, line: &str, command: DockerCommand) -> CommandId {
        let client = self.next_command(line, command);
        let id = client.id;
        self.stimulate(Stimulus::Commands { host, commands: vec![client] });
        id
    }

    /// Describes the known images that a command needs.
    fn describe_images_of(&mut self, command: &DockerCommand) {
        let view = self.simulation.view();
        let before = |reference: &str| {
            let store = view.store()?;
            let has_id = |service: &&Arc<Service>| service.id.text(view.seed()).starts_with(reference);
            let service = store.service_by_name(reference).or_else(|| store.services().find(has_id))?;
            Some(ServiceSpec::clone(&service.spec))
        };
        let mut specs = specs_after(command, &before);
        specs.extend(standalone_spec(command));

        if let Some(fitting) = Fitting::of(view.setup(), specs) {
            let (simulation, recorder) = self.parts_mut();
            simulation.describe_images(|setup| fitting.apply(setup));
            recorder.use_images(simulation.view().setup());
        }
    }

    /// Gives a command its id, its known images, and the address that its host is to adopt.
    pub(super) fn next_command(&mut self, line: &str, command: DockerCommand) -> ClientCommand {
        self.describe_images_of(&command);
        let id = CommandId(self.commands);
        self.commands += 1;
        ClientCommand { adopts_address: self.adopted_address.take(), ..ClientCommand::new(id, line, command) }
    }

    /// The answer to a command that was sent at this time, if it has come. The cluster must keep its facts.
    #[must_use]
    pub fn answer_to(&self, command: CommandId, sent: SimTime) -> Option<CommandOutput> {
        self.facts_since(sent).iter().find_map(|record| answer_in(record, command))
    }

    /// The errors, changes and log lines of a command as values. Empty until it has been answered.
    #[must_use]
    pub fn command_details(&self, command: CommandId) -> &CommandDetails {
        self.simulation.view().command_details(command)
    }

    /// The details of the command that was given last, for example with [`Cluster::docker`]. After
    /// [`CommandFailure::Failed`], they have at least one error. A line that does not parse is not a command.
    #[must_use]
    pub fn last_command_details(&self) -> &CommandDetails {
        // Before the first command, there are no details under any id.
        self.command_details(CommandId(self.commands.saturating_sub(1)))
    }

    /// Runs a typed command. `line` is what reports show as its text.
    ///
    /// # Errors
    /// If it fails or gets no answer.
    #[doc(hidden)]
    pub fn run_command(
        &mut self,
        host: Option<HostId>,
        line: &str,
        command: DockerCommand,
    ) -> Result<CommandOutput, CommandFailure> {
        let client = self.next_command(line, command);
        let mut awaited = Awaited { command: client.id, output: None };
        self.enter(Stimulus::Commands { host, commands: vec![client] }, &mut awaited);
        let end = self.now() + ANSWER_TIMEOUT;
        while awaited.output.is_none() && self.now() < end {
            self.run_next_instant(end, &mut awaited);
        }
        match awaited.output {
            None => Err(CommandFailure::NoAnswer),
            Some(output) if output.exit != 0 => Err(CommandFailure::Failed(output)),
            Some(output) => Ok(output),
        }
    }
}
