//! Entries with docker commands.
use std::cell::{Cell, RefCell};
use std::sync::Arc;

use sim_core::kernel::SimTime;
use sim_core::model::command::created::created_services;
use sim_core::model::command::{JoinToken, ServiceCommand, SpecChange, StackCommand, SwarmCommand};
use sim_core::model::setup::{ClientCommand, Stimulus};
use sim_core::model::{CommandId, DockerCommand, HostId};

use super::super::cluster::read_address;
use super::super::reader::Reader;
use super::super::{names, parameters};
use super::Timeline;
use crate::declared::DeclaredCommand;
use crate::docker::{self, CommandError, PastedText, Surroundings};
use crate::error::{Location, NameKind, Problem};
use crate::file::{EntryFile, TextOrList, YamlText};
use crate::prompt::{ClientHost, client_host};
use crate::source_file::TextPosition;
use crate::statements::read_statements;

/// The remark about a join token that was copied.
const FOREIGN_TOKEN: &str = "a copied join token fits only the swarm and the seed that printed it; in any other run, \
                             write `worker-token` or `manager-token` after `--token`";

/// What the commands of an entry read besides their lines.
struct Input {
    /// What the user types.
    text: Option<String>,
    /// The file that has this text, and where.
    place: (String, TextPosition),
    /// True once a command has read the text.
    is_read: Cell<bool>,
    /// True if stack files get placeholders for unset variables and missing files.
    has_placeholders: bool,
}

/// Gives the `input` of an entry to its `swarm unlock` commands, unless a command has read it already. Reports unused input.
fn supply_input(
    reader: &mut Reader<'_>,
    commands: &mut [ClientCommand],
    input: &YamlText,
    mut is_read: bool,
) {
    if is_read {
        return;
    }
    let Some(text) = reader.given(input, "input", Reader::text) else { return };
    for command in commands {
        if let DockerCommand::Swarm(SwarmCommand::Unlock { key }) = Arc::make_mut(&mut command.command) {
            *key = docker::typed_key(&text);
            is_read = true;
        }
    }
    if !is_read {
        reader.forbid("input", Some(input.at), "none of these commands asks for input", "");
    }
}

/// True if a host joins with a token that was copied from somewhere. Short ones are made up on purpose.
fn has_foreign_token(command: &DockerCommand) -> bool {
    const SHORT: usize = 50;
    let DockerCommand::Swarm(SwarmCommand::Join { token: JoinToken::Text(text), .. }) = command else {
        return false;
    };
    text.len() > SHORT
}

impl Timeline<'_> {
    /// Where the `input` of an entry is in the scenario. An alias has the lines of the earlier input that it repeats.
    fn position_of(&mut self, reader: &Reader<'_>, input: &YamlText) -> TextPosition {
        let place = reader.place(input.at, "input");
        if input.at.is_block && !reader.is_alias(input.at) {
            let line = reader.row(&place, 0).line;
            self.input_lines.insert(input.value.clone(), line);
            return TextPosition::Block(line);
        }
        let repeated = self.input_lines.get(&input.value).filter(|_| input.at.is_block);
        repeated.map_or(TextPosition::String(place.line), |line| TextPosition::Block(*line))
    }

    /// Adds the commands of a `docker` entry as one list, which a single client runs in order.
    pub(super) fn add_commands(
        &mut self,
        reader: &mut Reader<'_>,
        time: SimTime,
        lines: &TextOrList<YamlText>,
        entry: &EntryFile,
    ) {
        let EntryFile { id, on, ip, input, placeholders, .. } = entry;
        let host = reader.given(on, "on", names::host(self.names));
        let mut adopted_address = None;
        if let Some((text, host)) = ip.as_ref().zip(host)
            && let Some(address) = reader.given(ip, "ip", read_address)
        {
            self.addresses.change(time, host, address, reader.place(text.at, "ip"));
            adopted_address = Some(address);
        }
        let mut placed = Vec::new();
        let typed = input.as_ref().map(|text| reader.with_known_parameters(text, "input"));
        let has_placeholders = reader.given(placeholders, "placeholders", Reader::boolean) == Some(true);
        let place = input
            .as_ref()
            .map(|input| (reader.place(input.at, "input").file, self.position_of(reader, input)));
        let typed = Input {
            text: typed,
            place: place.unwrap_or_default(),
            is_read: Cell::new(false),
            has_placeholders,
        };
        for text in lines.texts() {
            placed.extend(self.commands(reader, time, text, host, &typed));
        }
        let (hosts, mut commands): (Vec<Option<HostId>>, Vec<ClientCommand>) = placed.into_iter().unzip();
        if let Some(first) = commands.first_mut() {
            first.adopts_address = adopted_address;
        }
        for (pair, command) in hosts.windows(2).zip(commands.iter_mut().skip(1)) {
            command.moves_to = (pair[0] != pair[1]).then_some(pair[1]);
        }
        let host = hosts.first().copied().flatten();
        if let TextOrList::List(list) = lines
            && list.value.is_empty()
        {
            let at = reader.place(list.at, "docker");
            reader.fail(at, Problem::Contradiction("this list of commands is empty"), "");
        }
        if let Some(input) = input {
            supply_input(reader, &mut commands, input, typed.is_read.get());
            if self.expects_effect && !has_placeholders {
                self.declare_undefined(reader, input, &commands);
            }
        }
        let ids: Vec<CommandId> = commands.iter().map(|command| command.id).collect();
        self.push(time, Stimulus::Commands { host, commands });
        let Some(id) = id else { return };
        let at = reader.place(id.at, "id");
        let Some(name) = reader.given(id, "id", Reader::plain_name) else { return };
        if self.resolved.command_names.insert(name.clone(), ids).is_some() {
            let problem = Problem::DuplicateName { kind: NameKind::Command, name };
            reader.fail(at, problem, "every `id` must be unique");
        }
    }

    /// Declares each `${name}` in the stack file of `input` that neither a parameter nor a variable fills.
    fn declare_undefined(&self, reader: &mut Reader<'_>, input: &YamlText, commands: &[ClientCommand]) {
        let deploys = |command: &ClientCommand| {
            matches!(*command.command, DockerCommand::Stack(StackCommand::Deploy(_)))
        };
        if !commands.iter().any(deploys) {
            return;
        }
        let place = reader.place(input.at, "input");
        let first_line =
            if input.at.is_block { reader.row(&place, 0).joined_line() } else { place.joined_line() };
        for (row, text) in input.value.trim_start_matches('\n').lines().enumerate() {
            let code = if text.starts_with('#') { "" } else { text.split(" #").next().unwrap_or_default() };
            for name in parameters::references(code) {
                let assignment = format!("{name}=");
                let mut words = commands.iter().flat_map(|command| command.line.split_whitespace());
                let is_variable = self.client.variables.contains_key(name)
                    || words.any(|word| word.starts_with(&assignment));
                if !is_variable && !reader.parameters.contains_key(name) {
                    let line = first_line + if input.at.is_block { row } else { 0 };
                    reader.declared.gaps.push(parameters::undefined(name, line, &reader.parameters));
                }
            }
        }
    }

    /// The commands of a text, each with its host. `on` is the host that the entry names.
    fn commands(
        &mut self,
        reader: &mut Reader<'_>,
        time: SimTime,
        text: &YamlText,
        on: Option<HostId>,
        input: &Input,
    ) -> Vec<(Option<HostId>, ClientCommand)> {
        let place = reader.place(text.at, "docker");
        let pasted = PastedText::read(&text.value, text.at.is_block);
        for remark in &pasted.remarks {
            self.push(time, Stimulus::Note(remark.as_str().into()));
        }
        if pasted.commands.is_empty() {
            let error = docker::no_command();
            reader.fail(place.clone(), Problem::Command(error.problem), error.help);
        }
        let mut commands = Vec::new();
        let first_line =
            if text.at.is_block { reader.row(&place, 0).joined_line() } else { place.joined_line() };
        for pasted_command in &pasted.commands {
            // Only an error needs the place of a single line, which takes time in a long block.
            let place = |reader: &Reader<'_>| match text.at.is_block {
                true => reader.row(&place, pasted_command.row),
                false => place.clone(),
            };
            let errors = reader.errors.len();
            let placed =
                self.command(reader, time, &pasted_command.line, input, &place).and_then(|command| {
                    let Some(command) = command else { return Ok(None) };
                    Ok(Some((client_host(pasted_command, &command.command, on, self.hosts)?, command)))
                });
            match placed {
                Ok(None) => {}
                Ok(Some((ClientHost { host, note }, command))) => {
                    if let Some(note) = note {
                        self.push(time, Stimulus::Note(note.into()));
                    }
                    self.note_pitfalls(time, &command);
                    let line = first_line + if text.at.is_block { pasted_command.row } else { 0 };
                    let declared = DeclaredCommand { line, expects_effect: self.expects_effect };
                    reader.declared.commands.insert(command.id.0, declared);
                    commands.push((host, command));
                }
                // The host of this name or address has been refused.
                Err(error) if reader.is_undefined(error.part.split(':').next().unwrap_or_default()) => {}
                Err(error) => {
                    let at = place(reader);
                    let at = reader.narrowed(&at, &error.part);
                    let help = pasted.hint_at_output(pasted_command).map_or(error.help, str::to_owned);
                    reader.fail(at, Problem::Command(error.problem), help);
                }
            }
            reader.mention_set_flags(&pasted_command.line, errors);
            if reader.errors.len() > errors {
                self.add_wrong_command(reader, &pasted_command.line);
            }
        }
        commands
    }

    /// Adds notes on a copied join token, and on images whose containers have nothing to do.
    fn note_pitfalls(&mut self, time: SimTime, command: &ClientCommand) {
        if has_foreign_token(&command.command) {
            self.push(time, Stimulus::Note(FOREIGN_TOKEN.into()));
        }
        for image in self.images_that_exit_at_once(command) {
            let note = format!(
                "containers of {image} end at once, because their program has neither a command nor input; \
                 add a command such as `sleep 1d`, or an entry under `images` if yours run on"
            );
            self.push(time, Stimulus::Note(note.into()));
        }
    }

    fn images_that_exit_at_once(&self, command: &ClientCommand) -> Vec<String> {
        let containers = created_services(&command.command).iter().map(|create| &create.spec.task.container);
        let idle = containers.filter(|container| self.images.ends_at_once(container));
        idle.map(|container| container.image.clone()).collect()
    }

    /// Parses one line, gives it the next id, and records the services that it creates. `Ok(None)` if a parameter in it is
    /// wrong, which has been reported.
    fn command(
        &mut self,
        reader: &mut Reader<'_>,
        time: SimTime,
        line: &str,
        input: &Input,
        place: &dyn Fn(&Reader<'_>) -> Location,
    ) -> Result<Option<ClientCommand>, CommandError> {
        docker::check_shell(line)?;
        let line = match line.contains('$') {
            true => {
                let at = place(reader);
                let Some(line) = reader.filled(line, &at) else { return Ok(None) };
                line
            }
            false => line.to_owned(),
        };
        let find_host = |text: &str| self.addresses.host_of(text);
        let stack_files = RefCell::default();
        let client = self.client.in_folder(&self.folder);
        let surroundings = Surroundings::new(&find_host, &client, input.text.as_deref(), &input.is_read)
            .with_placeholders(input.has_placeholders)
            .keeping_stack_files(&stack_files);
        let command = docker::parse_command(&line, &surroundings)?;
        created_services(&command).iter().for_each(|create| self.add_service(create));
        self.replicas.apply(&command)?;
        let (stack_files, stack) = stack_files.take().unzip();
        if let (Some(stack), DockerCommand::Stack(StackCommand::Deploy(deploy))) = (&stack, &command) {
            reader.setup.statements.add(&read_statements(stack, deploy).map_err(docker::stack_refusal)?);
        }
        if let DockerCommand::Service(ServiceCommand::Update { service, changes, .. }) = &command {
            for change in changes {
                if let SpecChange::Hostname(hostname) = change {
                    self.add_task_names(service, hostname);
                }
            }
        }
        for note in docker::ignored_flags(&line) {
            self.push(time, Stimulus::Note(note.into()));
        }
        let id = CommandId(self.commands);
        self.commands += 1;
        self.stack_files.declare(
            id,
            &stack_files.unwrap_or_default(),
            &input.place,
            &self.folder,
            &mut reader.declared,
        );
        reader.data_path_ports.extend(super::super::infrastructure::moved_port(&command));
        Ok(Some(ClientCommand::new(id, &line, command)))
    }

    /// Guesses which service an invalid command would have created, so that references to it cause no further errors.
    fn add_wrong_command(&mut self, reader: &mut Reader<'_>, line: &str) {
        let words: Vec<&str> = line.split_whitespace().collect();
        let next = words.iter().zip(words.iter().skip(1)).find(|(flag, _)| **flag == "--name");
        let name = next
            .map(|(_, name)| *name)
            .or_else(|| words.iter().find_map(|word| word.strip_prefix("--name=")));
        let creates_nothing = match words[..] {
            ["service", command, ..] => {
                ["ls", "ps", "rm", "scale", "update", "inspect", "rollback", "logs"].contains(&command)
            }
            ["stack", command, ..] => !["deploy", "up"].contains(&command),
            [first, ..] => [
                "node",
                "network",
                "secret",
                "config",
                "swarm",
                "info",
                "ps",
                "logs",
                "kill",
                "stop",
                "restart",
                "rm",
                "version",
                "container",
            ]
            .contains(&first),
            [] => false,
        };
        match name {
            Some(name) => {
                self.resolved.services.insert(name.trim_matches(['"', '\'']).to_owned());
            }
            None if creates_nothing => {}
            None => reader.leave_services_undefined(),
        }
    }
}
