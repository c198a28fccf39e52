//! The engine's answers to `docker run` and the other commands for its own containers.
use std::sync::Arc;

use super::life::{KILLED, NOT_FOUND};
use super::{Awaited, SimulatedCluster, WaitingClient, wake_at};
use crate::client::EngineError;
use crate::kernel::{Digest, SimDuration};
use crate::model::details::{ErrorKind, LogRemark};
use crate::model::program::usual::has_other_stop_signal;
use crate::model::setup::tagged;
use crate::model::standalone::{
    Connection, ContainerRestart, ImageCommand, LocalCommand, NetworkRequest, Phase, PowerLoss, Standalone,
    StandaloneSpec,
};
use crate::model::{ContainerAction, HostId, TaskId};
use crate::protocol::{
    CallId, ContainerChange, ContainerListing, Effects, EngineRequest, EngineResponse, HostRequest,
    LocalAnswer,
};
use crate::volumes::VolumeSite;

/// The exit code of `docker run` if the container does not start.
const NOT_STARTED: u8 = 125;
/// The longest time for which a client stays attached to a program whose end is known.
const ATTACHED_MAX: SimDuration = SimDuration::from_secs(100);
/// The parts of the names that an engine chooses.
const ADJECTIVES: [&str; 12] = [
    "bold", "brave", "calm", "eager", "gentle", "happy", "jolly", "keen", "lucid", "nifty", "quirky",
    "zealous",
];
const ANIMALS: [&str; 12] = [
    "badger", "crane", "dolphin", "falcon", "gecko", "heron", "ibex", "lynx", "marten", "otter", "puffin",
    "walrus",
];

/// The answer to a request, or what it has to wait for.
type Step = Result<LocalAnswer, Awaited>;

impl SimulatedCluster {
    /// Handles a request that does not concern the swarm or its tasks. Returns any other.
    pub(in crate::cluster) fn local_request(
        &mut self,
        host: HostId,
        call: CallId,
        request: EngineRequest,
        effects: &mut Effects,
    ) -> Option<EngineRequest> {
        let EngineRequest::Host(asked) = &request else { return Some(request) };
        let standalone = |name: &str| {
            self.standalones.on(host).next()?;
            self.find_listing(host, name, effects)?.standalone.map(|container| container.id)
        };
        let step = if let HostRequest::Local(command) = asked {
            if let LocalCommand::Image(ImageCommand::Pull(image)) = command.as_ref() {
                self.learn_registry(host, image, effects);
            } else if let LocalCommand::Create(spec) | LocalCommand::Run { spec, .. } = command.as_ref() {
                self.learn_registry(host, &spec.task.container.image, effects);
            }
            self.follow_registries(host, effects);
            self.begin_command(host, command, effects)
        } else if let HostRequest::KillContainer(name) = asked
            && let Some(id) = standalone(name)
        {
            Ok(self.kill(id, name, effects).into())
        } else if let HostRequest::ActOnContainer(name, action) = asked
            && let Some(id) = standalone(name)
        {
            self.act(id, name, *action, effects)
        } else if let HostRequest::RemoveContainer(name, force) = asked
            && let Some(id) = standalone(name)
        {
            Ok(self.remove(id, name, *force, effects).into())
        } else {
            return Some(request);
        };
        self.go_on(host, call, String::new(), step);
        self.answer_waiting(host, effects);
        None
    }

    fn go_on(&mut self, host: HostId, call: CallId, progress: String, step: Step) {
        match step {
            Ok(mut answer) => {
                answer.stderr.insert_str(0, &progress);
                self.host_mut(host).node.answer(call, EngineResponse::Local(Box::new(answer)));
            }
            Err(until) => self.standalones.waiting.push(WaitingClient { host, call, until, progress }),
        }
    }

    /// Begins with a pull, if the command needs one.
    fn begin_command(&mut self, host: HostId, command: &LocalCommand, effects: &mut Effects) -> Step {
        let lacking = if let LocalCommand::Create(spec) | LocalCommand::Run { spec, .. } = command {
            Some(&spec.task.container.image)
                .filter(|image| self.present_image(host, image, effects).is_none())
        } else if let LocalCommand::Image(ImageCommand::Pull(image)) = command {
            Some(image)
        } else {
            None
        };
        let Some(image) = lacking else { return self.command(host, command, effects) };
        let at = effects.now() + self.pull_time(host, image, effects);
        wake_at(at, effects);
        Err(Awaited::Pull(at, Box::new(command.clone())))
    }

    fn command(&mut self, host: HostId, command: &LocalCommand, effects: &mut Effects) -> Step {
        let done = |()| String::new();
        Ok(match command {
            LocalCommand::Create(spec) => match self.create(host, spec, effects) {
                Ok(id) => self.created(id, id.container_id(self.seed) + "\n"),
                Err(error) => Err(error).into(),
            },
            LocalCommand::Run { spec, detach } => return self.run(host, spec, *detach, effects),
            // The client sends one request for each container.
            LocalCommand::Start(names) => return self.start(host, &names[0], effects),
            LocalCommand::Rename { container, name } => {
                self.rename(host, container, name, effects).map(done).into()
            }
            LocalCommand::Port { container, port } => self.ports_text(host, container, *port, effects).into(),
            LocalCommand::Prune { .. } => {
                unreachable!("the client lists the containers and removes them one by one")
            }
            LocalCommand::Inspect { references, format, only } => {
                self.inspect(host, references, format, *only, effects)
            }
            LocalCommand::Exit { container, code, output } => {
                let found = self.own_container(host, container, effects);
                found.map(|id| self.report_exit(id, *code, output, effects)).map(done).into()
            }
            LocalCommand::CreateNetwork(spec) => match self.create_bridge(host, spec, effects) {
                Ok(id) => LocalAnswer { created: Some(id.clone()), ..LocalAnswer::printing(id + "\n") },
                Err(error) => Err(error).into(),
            },
            LocalCommand::RemoveNetwork(name) => {
                self.remove_bridge(host, name).map(|()| format!("{name}\n")).into()
            }
            LocalCommand::Connect { container, network } => {
                let found = self.own_container(host, container, effects);
                found.and_then(|id| self.connect(id, network, effects)).map(done).into()
            }
            LocalCommand::Disconnect { container, network } => {
                let found = self.own_container(host, container, effects);
                found.and_then(|id| self.disconnect(id, network, effects)).map(done).into()
            }
            LocalCommand::Image(command) => self.image_command(host, command, effects),
            LocalCommand::InspectNetworks { networks, format } => {
                self.inspect_networks(host, networks, format, effects)
            }
            LocalCommand::MissingPaths(paths) => {
                effects.infrastructure.missing_paths = paths.iter().cloned().collect();
                LocalAnswer::default()
            }
        })
    }

    /// Answers the clients of a host whose waits are over.
    pub(super) fn answer_waiting(&mut self, host: HostId, effects: &mut Effects) {
        let is_over = |cluster: &Self, until: &Awaited, now| match *until {
            Awaited::Pull(at, _) => at <= now,
            Awaited::Start(id, _) | Awaited::Attach(id) => {
                !matches!(cluster.standalone(id).phase, Phase::Starting(_))
            }
            Awaited::Output(id) | Awaited::Stop(id, ..) => !cluster.standalone(id).runs(),
        };
        while let Some(place) = self
            .standalones
            .waiting
            .iter()
            .position(|client| client.host == host && is_over(self, &client.until, effects.now()))
        {
            let WaitingClient { call, until, mut progress, .. } = self.standalones.waiting.remove(place);
            let step = match until {
                Awaited::Pull(_, command) => self.pulled(host, &command, &mut progress, effects),
                Awaited::Start(id, line) => Ok(self.created(id, line)),
                Awaited::Attach(id) => match self.standalone(id).phase {
                    Phase::Running(Some((end, _))) if end <= effects.now() + ATTACHED_MAX => {
                        Err(Awaited::Output(id))
                    }
                    Phase::Idle
                    | Phase::Starting(_)
                    | Phase::Running(_)
                    | Phase::Restarting(_)
                    | Phase::Removed => Ok(self.attached(id, effects)),
                },
                Awaited::Output(id) => Ok(self.attached(id, effects)),
                Awaited::Stop(id, true, line) => self.start_by_hand(id, line, effects),
                Awaited::Stop(_, false, line) => Ok(LocalAnswer::printing(line)),
            };
            self.go_on(host, call, progress, step);
        }
    }

    /// True if a client waits for the end of a container in order to start it again.
    pub(super) fn is_restarted_by_hand(&self, id: TaskId) -> bool {
        self.standalones
            .waiting
            .iter()
            .any(|client| matches!(client.until, Awaited::Stop(other, true, _) if other == id))
    }

    fn pulled(
        &mut self,
        host: HostId,
        command: &LocalCommand,
        progress: &mut String,
        effects: &mut Effects,
    ) -> Step {
        self.follow_registries(host, effects);
        if let LocalCommand::Create(spec) | LocalCommand::Run { spec, .. } = command {
            let image = &spec.task.container.image;
            *progress = format!("Unable to find image '{}' locally\n", tagged(image));
            match self.pull(host, image, effects) {
                Ok(printed) => *progress += &printed,
                Err(error) if matches!(command, LocalCommand::Run { .. }) => return Ok(not_started(&error)),
                Err(error) => return Ok(Err(error).into()),
            }
        }
        self.command(host, command, effects)
    }

    fn created(&self, id: TaskId, line: String) -> LocalAnswer {
        LocalAnswer { created: Some(id.container_id(self.seed)), ..LocalAnswer::printing(line) }
    }

    /// What a client has shown that was attached to a container.
    fn attached(&self, id: TaskId, effects: &Effects) -> LocalAnswer {
        let container = self.standalone(id);
        let (output, mut remarks) = self.standalone_output(id, effects);
        remarks.extend(container.runs().then_some(LogRemark::Detached));
        let code = container.exited.filter(|_| !container.runs()).map_or(0, |(_, code)| code as u8);
        LocalAnswer { remarks, exit: Some(code), ..self.created(id, output) }
    }

    fn create(
        &mut self,
        host: HostId,
        spec: &Arc<StandaloneSpec>,
        effects: &mut Effects,
    ) -> Result<TaskId, EngineError> {
        let mut spec = Arc::clone(spec);
        let wanted = &spec.task.container.image;
        let image = self.present_image(host, wanted, effects).expect("it was there, or has just been pulled");
        // The program is that of the image's name, also if the user gives its id.
        if !image.name.is_empty() && image.name != tagged(wanted) {
            Arc::make_mut(&mut Arc::make_mut(&mut spec).task).container.image.clone_from(&image.name);
        }
        spec.task.container.health.as_ref().map_or(Ok(()), super::health::validate)?;
        self.check_name(host, &spec.name)?;
        let id = effects.ids.objects.mint_task();
        let name = if spec.name.is_empty() { self.free_name(host, id) } else { spec.name.clone() };
        let bridge = [NetworkRequest { network: "bridge".to_owned(), ..NetworkRequest::default() }];
        let mut connections: Vec<Connection> = Vec::new();
        for request in if spec.networks.is_empty() { &bridge[..] } else { &spec.networks } {
            let network = self
                .local_network(host, &request.network)
                .map_or(request.network.clone(), |local| local.name);
            // A client may name a network once by its id and once by its name.
            if connections.iter().all(|other| other.request.network != network) {
                connections.push(Connection {
                    request: NetworkRequest { network, ..request.clone() },
                    overlay: None,
                    address: None,
                });
            }
        }
        let container = Standalone {
            id,
            host,
            name,
            spec,
            image_id: image.id,
            connections,
            ports: Vec::new(),
            phase: Phase::Idle,
            created_at: effects.now(),
            started_at: None,
            exited: None,
            power_loss: PowerLoss::None,
            earlier: Vec::new(),
            exits: 0,
            restarts: 0,
            uncounted: 0,
            output: Vec::new(),
            is_stopped_by_hand: false,
            backoff: SimDuration::ZERO,
        };
        let (task, mounts) = (super::details::as_task(&container), &container.spec.task.container.mounts);
        let of_image = self.setup.data_or_variables_of(&task.spec.container.image);
        if !mounts.is_empty() || of_image.is_some_and(|data| !data.volumes.is_empty()) {
            let site = VolumeSite { setup: &self.setup, host, seed: self.seed, now: effects.now() };
            effects.change_volumes(|volumes| volumes.create_container(&task, mounts, &String::new, site));
        }
        self.standalones.containers.insert(id, Arc::new(container));
        self.log_standalone(id, ContainerChange::Create, effects);
        Ok(id)
    }

    fn free_name(&self, host: HostId, id: TaskId) -> String {
        let mut digest = Digest::new();
        [self.seed, u64::from(id.0)].into_iter().for_each(|part| digest.u64(part));
        let choice = (digest.finish() % (ADJECTIVES.len() * ANIMALS.len()) as u64) as usize;
        let name =
            format!("{}_{}", ADJECTIVES[choice % ADJECTIVES.len()], ANIMALS[choice / ADJECTIVES.len()]);
        if self.check_name(host, &name).is_ok() { name } else { format!("{name}{}", id.0) }
    }

    fn check_name(&self, host: HostId, name: &str) -> Result<(), EngineError> {
        let is_part = |c: char| c.is_ascii_alphanumeric() || "_.-".contains(c);
        if name.starts_with(['_', '.', '-']) || !name.chars().all(is_part) {
            let message =
                format!("Invalid container name ({name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed");
            return Err(EngineError::new(ErrorKind::Invalid, message));
        }
        let Some(other) = self.standalones.on(host).find(|other| other.name == name) else { return Ok(()) };
        let message = format!(
            "Conflict. The container name \"/{name}\" is already in use by container \"{}\". You have to remove (or rename) that container to be able to reuse that name.",
            other.id.container_id(self.seed)
        );
        Err(EngineError::new(ErrorKind::Conflict, message))
    }

    fn run(&mut self, host: HostId, spec: &Arc<StandaloneSpec>, detach: bool, effects: &mut Effects) -> Step {
        let id = match self.create(host, spec, effects) {
            Ok(id) => id,
            Err(error) => return Ok(not_started(&error)),
        };
        let line = if detach { id.container_id(self.seed) + "\n" } else { String::new() };
        match self.start_standalone(id, effects) {
            Ok(()) if detach || spec.is_interpreted => Err(Awaited::Start(id, line)),
            Ok(()) => Err(Awaited::Attach(id)),
            Err(error) => {
                let exit = Some(if self.missing_program(id).is_some() { NOT_FOUND } else { NOT_STARTED });
                if spec.auto_remove {
                    self.remove_standalone(id, effects);
                }
                Ok(LocalAnswer { stdout: line, exit, ..not_started(&error) })
            }
        }
    }

    pub(super) fn listing(
        &self,
        host: HostId,
        name: &str,
        effects: &Effects,
    ) -> Result<ContainerListing, EngineError> {
        self.find_listing(host, name, effects).ok_or_else(|| EngineError::no_such_container(name))
    }

    /// A standalone container, for a command that is not simulated for those of tasks.
    fn own_container(&self, host: HostId, name: &str, effects: &Effects) -> Result<TaskId, EngineError> {
        let of_task = || {
            EngineError::new(ErrorKind::Unimplemented, "this is not simulated for the container of a task")
        };
        Ok(self.listing(host, name, effects)?.standalone.ok_or_else(of_task)?.id)
    }

    fn start(&mut self, host: HostId, name: &str, effects: &mut Effects) -> Step {
        let line = format!("{name}\n");
        match self.own_container(host, name, effects) {
            Ok(id) if self.standalone(id).phase == Phase::Idle => self.start_by_hand(id, line, effects),
            Ok(id) => Err(Awaited::Start(id, line)),
            Err(error) => Ok(Err(error).into()),
        }
    }

    fn start_by_hand(&mut self, id: TaskId, line: String, effects: &mut Effects) -> Step {
        if self.standalone(id).phase == Phase::Removed {
            return Ok(Err(EngineError::no_such_container(line.trim())).into());
        }
        let container = self.standalone_mut(id);
        (container.restarts, container.uncounted, container.backoff) = (0, 0, SimDuration::ZERO);
        match self.start_standalone(id, effects) {
            Ok(()) => Err(Awaited::Start(id, line)),
            Err(error) => Ok(Err(error).into()),
        }
    }

    fn need_process(&self, id: TaskId, name: &str) -> Result<(), EngineError> {
        let message = || {
            format!("cannot kill container: {name}: container {} is not running", id.container_id(self.seed))
        };
        if matches!(self.standalone(id).phase, Phase::Running(_) | Phase::Restarting(_)) {
            Ok(())
        } else {
            Err(EngineError::new(ErrorKind::Conflict, message()))
        }
    }

    fn kill(&mut self, id: TaskId, name: &str, effects: &mut Effects) -> Result<String, EngineError> {
        if matches!(self.standalone(id).phase, Phase::Restarting(_)) {
            self.stop_standalone(id, None, effects);
            return Ok(format!("{name}\n"));
        }
        self.need_process(id, name)?;
        self.standalone_mut(id).is_stopped_by_hand = true;
        self.log_standalone(id, ContainerChange::Kill, effects);
        self.end_process(id, KILLED, effects);
        Ok(format!("{name}\n"))
    }

    fn act(&mut self, id: TaskId, name: &str, action: ContainerAction, effects: &mut Effects) -> Step {
        if let Some(log) = &mut effects.history.events {
            log.expect(id, action);
        }
        let line = format!("{name}\n");
        match action {
            ContainerAction::Stop(grace) | ContainerAction::Restart(grace) => {
                self.stop_standalone(id, grace, effects);
                Err(Awaited::Stop(id, matches!(action, ContainerAction::Restart(_)), line))
            }
            ContainerAction::Signal(signal) => {
                let signalled = self.need_process(id, name).map(|()| self.stop_standalone(id, None, effects));
                let container = self.standalone_mut(id);
                if container.runs() && has_other_stop_signal(&container.spec.task.container.image, signal) {
                    container.is_stopped_by_hand = container.spec.restart == ContainerRestart::UnlessStopped;
                }
                Ok(signalled.map(|_| line).into())
            }
        }
    }

    fn remove(
        &mut self,
        id: TaskId,
        name: &str,
        force: bool,
        effects: &mut Effects,
    ) -> Result<String, EngineError> {
        let state = if self.standalone(id).runs() { "running" } else { "restarting" };
        if !force && self.standalone(id).phase != Phase::Idle {
            let message = format!(
                "cannot remove container \"{name}\": container is {state}: stop the container before removing or force remove"
            );
            return Err(EngineError::new(ErrorKind::Conflict, message));
        }
        if self.standalone(id).runs() {
            self.kill(id, name, effects)?;
        }
        if self.standalone(id).phase != Phase::Removed {
            self.remove_standalone(id, effects);
        }
        Ok(format!("{name}\n"))
    }

    fn rename(
        &mut self,
        host: HostId,
        container: &str,
        name: &str,
        effects: &mut Effects,
    ) -> Result<(), EngineError> {
        let id = self.own_container(host, container, effects)?;
        if name.is_empty() {
            return Err(EngineError::new(ErrorKind::Invalid, "Neither old nor new names may be empty"));
        }
        self.check_name(host, name)?;
        name.clone_into(&mut self.standalone_mut(id).name);
        if self.standalone(id).runs() {
            self.announce(id, effects);
            self.record_standalone(id, crate::model::StandaloneEvent::Renamed, false, effects);
        }
        Ok(())
    }

    fn report_exit(&mut self, id: TaskId, code: i32, output: &str, effects: &mut Effects) {
        if self.standalone(id).runs() {
            let lines = output.lines().map(|line| (effects.now(), line.to_owned()));
            self.standalone_mut(id).output.extend(lines);
            self.end_process(id, code, effects);
        }
    }
}

/// The end of a `docker run` whose container does not start.
fn not_started(error: &EngineError) -> LocalAnswer {
    let mut error = error.details();
    error.printed = format!("docker: {}\n\nRun 'docker run --help' for more information", error.printed);
    LocalAnswer { errors: vec![error], exit: Some(NOT_STARTED), ..LocalAnswer::default() }
}

impl From<Result<String, EngineError>> for LocalAnswer {
    fn from(result: Result<String, EngineError>) -> Self {
        [result].into_iter().collect()
    }
}

impl FromIterator<Result<String, EngineError>> for LocalAnswer {
    fn from_iter<I: IntoIterator<Item = Result<String, EngineError>>>(results: I) -> Self {
        let mut answer = LocalAnswer::default();
        for result in results {
            match result {
                Ok(printed) => answer.stdout += &printed,
                Err(error) => answer.errors.push(error.details()),
            }
        }
        answer
    }
}
