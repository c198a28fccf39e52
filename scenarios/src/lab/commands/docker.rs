//! `docker`: the simulated client, and the wait for it to end.
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr};

use shell::{call, with_environment};
use sim_core::cluster::probe::{Reach, Silence};
use sim_core::kernel::SimDuration;
use sim_core::model::command::{ServiceCommand, StackCommand, SwarmCommand};
use sim_core::model::details::ErrorKind;
use sim_core::model::spec::ContainerOptions;
use sim_core::model::standalone::LocalCommand;
use sim_core::model::{CommandId, DockerCommand, HostId, TransportProtocol};
use stacks::Client;

use super::super::action::{ActionKind, DockerAction};
use super::super::job::{INTERRUPTED, Job, Outcome, Stop};
use super::containers::{self, ShellRole};
use super::{Arguments, Flags, owned};
use crate::cluster::{ANSWER_TIMEOUT, CommandOutput};
use crate::docker::{self, CommandError};
use crate::shell::quote;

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
        ["exec", rest @ ..] | ["container", "exec", rest @ ..] => containers::exec(job, rest),
        ["attach", rest @ ..] | ["container", "attach", rest @ ..] => containers::attach(job, rest),
        ["start", rest @ ..] | ["container", "start", rest @ ..]
            if let Some(read) = Arguments::read(rest, "a i attach interactive", Flags::Anywhere)
                && let ([name], true) = (&read.rest[..], read.has("i interactive")) =>
        {
            let Some(host) = job.docker_host() else { return Ok(1) };
            if job.send_quietly(host, &owned(&["start", name]))? {
                containers::attach(job, &[name])
            } else {
                Ok(1)
            }
        }
        ["system", "prune", rest @ ..] => super::prune::system_prune(job, rest),
        ["compose", rest @ ..] => super::compose::compose(job, "docker compose", rest),
        ["login" | "logout", ..] => {
            job.note("shell-logged-in", &[]);
            Ok(0)
        }
        ["help", rest @ ..] => Ok(job.docker_usage(&owned(rest))),
        _ => {
            let words = owned(arguments);
            let known = docker::command_words(&words).split_whitespace().count();
            let is_group = || docker::next_words(&words).iter().any(|word| !word.starts_with('-'));
            let is_offered = || {
                arguments[..known] != ["swarm", "ca"] || docker::next_words(&words[..1]).contains(&words[1])
            };
            match arguments[known..] {
                ["--help" | "-h"] => Ok(job.docker_usage(if is_offered() { &words } else { &words[..1] })),
                [] if is_group() => Ok(job.docker_usage(&words)),
                // The client refuses an unknown command before it connects.
                _ if known == 0 => job.run_docker(job.shell.host, words),
                _ => job.docker_host().map_or(Ok(1), |host| job.run_docker(host, words)),
            }
        }
    }
}

/// A command line that parses, and the files of the shell that it has read.
struct ReadCommand {
    parsed: DockerCommand,
    files: BTreeMap<String, String>,
}

/// A command line that does not parse.
pub(super) struct Refusal {
    pub(super) error: CommandError,
    /// True if it has looked for a file that does not exist.
    pub(super) lacks_file: bool,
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
        if let Some(Silence::Dropped(from, to)) = host.and_then(|host| self.way_to_engine(host, &target)) {
            self.fail(&format!(
                "Cannot connect to the Docker daemon at {target}. Is the docker daemon running?"
            ));
            self.note_silence(Silence::Dropped(from, to));
            return None;
        }
        if host.is_none() {
            self.fail(&format!(
                "Cannot connect to the Docker daemon at {target}. Is the docker daemon running?"
            ));
            if self.find_host(name).is_none() {
                self.note("shell-engine-unknown", &[("name", name)]);
            }
        } else if let Some((_, port)) =
            target.rsplit_once(':').filter(|(_, port)| port.parse().is_ok_and(|port: u16| port != 2_376))
            && !target.starts_with("ssh:")
        {
            self.note("shell-engine-port", &[("port", port)]);
        }
        host
    }

    /// Why no answer comes from the port with which a URL reaches the engine of a host, if none does.
    fn way_to_engine(&self, host: HostId, url: &str) -> Option<Silence> {
        let IpAddr::V4(address) = self.address_of(host) else { return None };
        let usual = if url.starts_with("ssh:") { 22 } else { 2_375 };
        let port = url.rsplit_once(':').and_then(|(_, port)| port.parse().ok()).unwrap_or(usual);
        let Reach::Silent(silence) = self.probe(address, Some((TransportProtocol::Tcp, port))) else {
            return None;
        };
        Some(silence)
    }

    fn docker_usage(&mut self, words: &[String]) -> u8 {
        self.print(&docker::usage(words));
        self.note("shell-docker-help", &[]);
        0
    }

    /// Parses the words after `docker`, with the files and variables of the shell.
    fn read_command(&self, words: &[String], input: Option<&str>) -> Result<ReadCommand, Box<Refusal>> {
        let read = RefCell::new(BTreeMap::new());
        let lacks_file = Cell::new(false);
        let files = |path: &str| match self.shell.files.get(&self.place_on_host(path.to_owned())) {
            Some(text) => {
                read.borrow_mut().insert(path.to_owned(), text.clone());
                Ok(text.clone().into_bytes())
            }
            None => (self.client.files)(path).inspect_err(|_| lacks_file.set(true)),
        };
        let mut client = Client { files: &files, ..self.client.clone() };
        client.variables.extend(self.shell.scope.environment());
        let parsed = self.cluster().parse_with(&line_of(words), input, &client);
        let mut parsed = parsed.map_err(|error| Box::new(Refusal { error, lacks_file: lacks_file.get() }))?;
        if let (DockerCommand::Swarm(SwarmCommand::Unlock { key }), Some(typed)) = (&mut parsed, input) {
            *key = docker::typed_key(typed.trim());
        }
        Ok(ReadCommand { parsed, files: read.take() })
    }

    /// Runs a docker command on a host: adapts what a tutorial has copied from another cluster, sends the command, waits for
    /// its client, and adds notes. Returns the exit code.
    fn run_docker(&mut self, host: HostId, mut words: Vec<String>) -> Outcome {
        let input = self.execution.input.take();
        let typed = words.clone();
        self.advertise_listen_address(&mut words);
        self.adapt_node_name(&mut words);
        let mut read = self.read_command(&words, input.as_deref());
        if read.as_ref().is_ok_and(|read| self.adapt_join(host, &read.parsed, &mut words)) {
            read = self.read_command(&words, input.as_deref());
        }
        if words != typed {
            self.correct_step(self.with_token_of_leader(&line_of(&words)));
        }
        let role = read.as_ref().ok().and_then(|read| {
            let LocalCommand::Run { spec, detach } = local(&read.parsed)? else { return None };
            ShellRole::of(spec, *detach)
        });
        if let Some(LocalCommand::Run { spec, detach: false }) =
            read.as_ref().ok().and_then(|read| local(&read.parsed))
            && let options = ContainerOptions::of(&spec.task.container)
            && options.tty
            && options.open_stdin
            && input.is_some()
        {
            return Ok(self.fail(containers::NO_TERMINAL));
        }
        if role.is_some() {
            words.insert(1 + usize::from(words[0] == "container"), "--interpreted".to_owned());
            read = self.read_command(&words, None);
        }
        let read = match read {
            Ok(read) => read,
            Err(refusal) => {
                let exit = self.docker_error(&refusal, &words, input.is_some_and(|text| !text.is_empty()));
                for word in words.iter().filter(|_| refusal.lacks_file) {
                    self.note_file_elsewhere(word.rsplit('=').next().unwrap_or(word));
                }
                return Ok(exit);
            }
        };
        let parsed = read.parsed.clone();
        let command = &parsed;
        if let Some(source) = self.missing_source_of_container(host, &parsed, &words) {
            let error = "invalid mount config for type \"bind\": bind source path does not exist";
            self.fail(&format!("docker: Error response from daemon: {error}: {source}"));
            return Ok(125);
        }
        self.note_before_sending(host, &parsed, &words, input.is_some());
        self.shell.created.extend_from_slice(sim_core::model::command::created::created_services(command));
        let address = super::adopted_address(self.cluster(), host, command);
        if let Some(address) = address {
            self.note("shell-adopted", &[("host", &self.name_of(host)), ("address", &address.to_string())]);
        }
        let is_read =
            input.is_some() && !self.read_command(&words, None).is_ok_and(|read| read.parsed == parsed);
        // The next command of a loop gets the input that docker does not read.
        let (input, unread) = if is_read { (input, None) } else { (None, input) };
        let id = self.send(host, &words, read, input, address)?;
        let exit = self.wait_for_client(id, command)?;
        self.note_tokens(command, exit == 0);
        self.note_causes_of_failure(host, id, &parsed, &words, exit);
        if exit == 0 {
            self.note_result(&parsed, host);
            if self.is_of_page {
                let since = self.now();
                self.pause_as_reader(id, command)?;
                self.add_pause(since);
            }
        }
        let is_interactive = matches!(local(&parsed), Some(LocalCommand::Run { spec, .. }) if ContainerOptions::of(&spec.task.container).open_stdin);
        let (given, unread) = if is_interactive { (unread, None) } else { (None, unread) };
        let outcome = match (role, self.cluster().command_details(id).created.clone().filter(|_| exit == 0)) {
            (Some(role), Some(container)) => self.run_as_program(role, host, &container, given),
            (None, Some(container)) => self.check_ping(host, &container),
            (_, None) => Ok(exit),
        };
        self.execution.input = unread;
        outcome
    }

    /// In a line of a tutorial, adds `--advertise-addr` with the address of `--listen-addr`, so that the host adopts it.
    fn advertise_listen_address(&self, words: &mut Vec<String>) {
        // An engine advertises the address at which it listens, and the author's is not that of this host.
        if let Some(pair) = words
            .windows(2)
            .find(|pair| self.is_of_page && pair[0] == "--listen-addr" && !pair[1].starts_with("0.0.0.0"))
            && words.iter().all(|word| !word.starts_with("--advertise-addr"))
        {
            words.push(format!("--advertise-addr={}", pair[1]));
        }
    }

    /// Notes what the simulation ignores or assumes in a command that is about to be sent.
    fn note_before_sending(
        &mut self,
        host: HostId,
        parsed: &DockerCommand,
        words: &[String],
        has_input: bool,
    ) {
        let command = &parsed;
        for (flag, hint) in docker::line::ignored(&line_of(words)) {
            self.note(
                "shell-ignored-flag",
                &[("hint", &hint), ("kind", flag.trim_start_matches('-')), ("names", flag)],
            );
        }
        self.note_images(parsed);
        self.note_health_checks(command);
        if let Some(LocalCommand::Run { spec, .. } | LocalCommand::Create(spec)) = local(parsed) {
            self.note_standalone_check(spec, host);
        }
        if matches!(command, DockerCommand::Swarm(SwarmCommand::Unlock { .. })) && !has_input {
            self.note("shell-unlock", &[]);
        }
        self.note_interface(host, command);
        if matches!(command, DockerCommand::Service(_) | DockerCommand::Stack(_))
            && self.is_in_other_swarm(host)
        {
            self.note("shell-other-swarm", &[]);
        }
    }

    /// Notes the usual reasons why a command fails: a service on a bridge, an image without bash, a field that `inspect` lacks.
    fn note_causes_of_failure(
        &mut self,
        host: HostId,
        id: CommandId,
        parsed: &DockerCommand,
        words: &[String],
        exit: u8,
    ) {
        let names_bridge = self
            .host_view(host)
            .bridges()
            .any(|bridge| words.iter().any(|word| word.rsplit('=').next() == Some(&bridge.spec.name)));
        if exit != 0 && names_bridge && matches!(parsed, DockerCommand::Service(_)) {
            self.note("shell-bridge-service", &[]);
        }
        if let Some(LocalCommand::Run { spec, .. }) = local(parsed)
            && let container = &spec.task.container
            && let Some(program) = container.command.iter().chain(&container.args).next()
        {
            self.note_lack_of_bash(&container.image, program);
        }
        let has_found =
            self.cluster().command_details(id).errors.iter().all(|error| error.kind != ErrorKind::NotFound);
        if exit != 0 && has_found && matches!(local(parsed), Some(LocalCommand::Inspect { .. })) {
            self.note("shell-inspect-fields", &[]);
        }
    }

    /// Sends a command without waiting for its answer. The host first adopts `address`, if there is one.
    fn send(
        &mut self,
        host: HostId,
        words: &[String],
        read: ReadCommand,
        input: Option<String>,
        address: Option<Ipv4Addr>,
    ) -> Result<CommandId, Stop> {
        self.prepare_bind_mounts(host, &read.parsed)?;
        let as_entry = self.as_entry(words, input, &read.files);
        let action = DockerAction { host, line: line_of(words), command: read.parsed, address, as_entry };
        self.act(ActionKind::Docker(Box::new(action)))?.command.ok_or(Stop::Abort(1))
    }

    /// Tells the engine that the program of a container has ended, which the shell has run.
    pub(super) fn end_container(
        &mut self,
        host: HostId,
        id: &str,
        code: u8,
        output: String,
    ) -> Result<(), Stop> {
        self.report(
            host,
            &["container", "exit", id, &code.to_string()],
            Some(output).filter(|text| !text.is_empty()),
        )
    }

    /// Sends a request that tells the engine what only the shell knows. It is not recorded as a command.
    pub(super) fn report(
        &mut self,
        host: HostId,
        request: &[&str],
        body: Option<String>,
    ) -> Result<(), Stop> {
        let words = owned(&[&["api"], request].concat());
        let read = self.read_command(&words, body.as_deref()).ok().expect("the line is right");
        self.send(host, &words, read, body, None)?;
        self.pass(SimDuration::from_millis(1))
    }

    /// Runs a docker command as a step of another command, and prints only its errors. Returns true if it succeeds.
    pub(super) fn send_quietly(&mut self, host: HostId, words: &[String]) -> Result<bool, Stop> {
        self.count_command()?;
        let read = match self.read_command(words, None) {
            Ok(read) => read,
            Err(refusal) => return Ok(self.docker_error(&refusal, words, true) == 0),
        };
        let parsed = read.parsed.clone();
        let id = self.send(host, words, read, None, None)?;
        let sent = self.now();
        let answer = self.wait_for(ANSWER_TIMEOUT, |cluster| cluster.answer_to(id, sent))?;
        for error in self.cluster().command_details(id).errors.clone() {
            self.fail(&format!("Error response from daemon: {}", error.api_message));
        }
        let is_done = answer.is_some_and(|answer| answer.exit == 0);
        if is_done {
            self.note_result(&parsed, host);
        }
        Ok(is_done)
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

    /// Waits until the client of a command has ended, and prints what it has shown.
    fn wait_for_client(&mut self, command: CommandId, typed: &DockerCommand) -> Outcome {
        let sent = self.now();
        let Some(answer) = self.wait_for(ANSWER_TIMEOUT, |cluster| cluster.answer_to(command, sent))? else {
            self.note("shell-no-answer", &[("seconds", &ANSWER_TIMEOUT.as_secs().to_string())]);
            return Ok(INTERRUPTED);
        };
        self.print_answer(command, typed, &answer);
        self.wait_for_services(command)?;
        let mut exit = answer.exit;
        for wait in self.cluster().waits_of(command) {
            wait.lines.iter().for_each(|line| self.print(&format!("{line}\n")));
            exit = exit.max(self.end_of_wait(&wait, sent));
        }
        Ok(exit)
    }

    /// Prints the warnings, output and errors of a command in the order in which a terminal shows them.
    fn print_answer(&mut self, command: CommandId, typed: &DockerCommand, answer: &CommandOutput) {
        // Warnings come before the output.
        let warnings = if let DockerCommand::Stack(StackCommand::Deploy(deploy)) = typed {
            deploy.warnings.as_str()
        } else if let DockerCommand::Service(ServiceCommand::Create(_) | ServiceCommand::Update { .. }) =
            typed
            && answer.exit == 0
        {
            answer.stderr.as_str()
        } else {
            ""
        };
        let (early, stderr) = answer
            .stderr
            .split_once(warnings)
            .map_or(("", answer.stderr.clone()), |(before, after)| (warnings, format!("{before}{after}")));
        self.print_error(early);
        self.print(&answer.stdout);
        // The shell has its own words for the remarks with which standard error ends.
        let remarks = self.cluster().command_details(command).remarks.clone();
        let as_text: String = remarks.iter().map(|remark| format!("{remark}\n")).collect();
        self.print_error(stderr.strip_suffix(&as_text).unwrap_or(&stderr));
        remarks.iter().for_each(|remark| self.note_on_logs(remark));
    }
}

/// What a command asks of its own engine, if it does not concern the swarm.
pub(super) fn local(parsed: &DockerCommand) -> Option<&LocalCommand> {
    if let DockerCommand::Local(command) = parsed { Some(command) } else { None }
}

fn line_of(words: &[String]) -> String {
    words.iter().map(|word| quote(word)).collect::<Vec<_>>().join(" ")
}
