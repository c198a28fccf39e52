//! A command of the user as the program of a controller. It runs once for each tick, and its requests come through private sockets.
use std::fs;
use std::io;
use std::path::PathBuf;
use std::sync::mpsc::{self, Receiver};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use daemon::ControllerApi;
use reports::analysis::controllers::ControllerDefect;
use reports::wording::time::time_as_written;
use scenarios::cluster::processes::seam::{EngineApi, Process, Program, Resume, Yield};
use scenarios::controllers::DeclaredController;
use scenarios::limits::{self, Limit};
use sim_core::kernel::SimTime;
use sim_core::model::{HostId, Setup};

use super::child::{ChildEvent, RunningChild};
use super::isolation::Isolation;
use super::sockets::{Asked, Reply, Sockets};
use crate::files::Temporary;

/// The first so many hosts have a socket, besides the one that `DOCKER_HOST` names.
const SOCKETS_MAX: usize = 64;

/// A line for `sh -c`.
#[derive(Clone)]
pub(super) struct ShellCommand {
    line: String,
    isolation: Isolation,
    /// What the first tick of all runs has shown: that it finds the simulated engine, or else why no run may go on.
    first_tick: Arc<OnceLock<Result<(), ControllerDefect>>>,
    /// The real time that it may take for one tick.
    patience: Duration,
}

/// What the command of a tick does.
enum Event {
    Asked(Asked),
    Child(ChildEvent),
}

impl From<Asked> for Event {
    fn from(asked: Asked) -> Self {
        Event::Asked(asked)
    }
}

/// A command in one run. Its fields are dropped in this order, so nothing writes into the folder while that is removed.
struct CommandProcess {
    name: String,
    command: ShellCommand,
    /// The hosts with a socket, beginning with that of `DOCKER_HOST`.
    hosts: Vec<(HostId, String)>,
    ticks: u64,
    round: Option<Round>,
    folder: Temporary,
}

/// A tick in progress.
struct Round {
    at: SimTime,
    child: RunningChild,
    _sockets: Sockets,
    events: Receiver<Event>,
    /// Takes the response to the request that the run is working on.
    reply: Option<Reply>,
    time_left: Duration,
}

impl ShellCommand {
    pub(super) fn new(line: &str, isolation: Isolation) -> Self {
        let patience = Duration::from_secs(limits::CONTROLLER_SECONDS.max);
        ShellCommand { line: line.to_owned(), isolation, first_tick: Arc::default(), patience }
    }
}

impl Program for ShellCommand {
    fn start(
        &self,
        controller: &DeclaredController,
        setup: &Setup,
    ) -> Result<Box<dyn Process>, ControllerDefect> {
        let name = controller.name.clone();
        let others = setup.hosts.ids().take(SOCKETS_MAX).filter(|host| *host != controller.engine);
        let hosts =
            [controller.engine].into_iter().chain(others).map(|host| (host, setup.hosts[host].name.clone()));
        let folder = Temporary::scratch_folder().map_err(|error| cannot_start(&name, &error))?;
        Ok(Box::new(CommandProcess {
            name,
            command: self.clone(),
            hosts: hosts.collect(),
            ticks: 0,
            round: None,
            folder,
        }))
    }

    fn engine_api(&self) -> Box<dyn EngineApi> {
        Box::<ControllerApi>::default()
    }
}

impl CommandProcess {
    fn disk(&self) -> PathBuf {
        self.folder.path().join("disk")
    }

    fn begin_tick(&mut self, at: SimTime) -> io::Result<Round> {
        // Each tick has new sockets, so whatever outlives one cannot reach the cluster any more.
        self.ticks += 1;
        let (sender, events) = mpsc::channel();
        let sockets = Sockets::bind(self.folder.path().join(self.ticks.to_string()), &self.hosts, &sender)?;
        let config = self.folder.path().join("docker");
        crate::signals::uninterrupted(|| {
            fs::create_dir_all(&config).and_then(|()| fs::create_dir_all(self.disk()))
        })?;
        let mut command = (self.command.isolation.shell)(&sockets.path_of(&self.hosts[0].1));
        command.arg("-c").arg(&self.command.line);
        for (name, _) in
            std::env::vars_os().filter(|(name, _)| name.as_encoded_bytes().starts_with(b"DOCKER_"))
        {
            command.env_remove(name);
        }
        command
            .env("DOCKER_HOST", sockets.url_of(&self.hosts[0].1))
            .env("SWARM_SIM_SOCKETS", sockets.folder());
        command.env("DOCKER_CONFIG", config).env("TMPDIR", self.disk());
        let child = RunningChild::spawn(command, move |event| drop(sender.send(Event::Child(event))))?;
        Ok(Round { at, child, _sockets: sockets, events, reply: None, time_left: self.command.patience })
    }

    /// Without a namespace, a command that has sent no request may have sent them all to a real engine.
    fn check_first_tick(&self, code: i32, last_line: &str) -> Result<(), ControllerDefect> {
        if self.command.isolation.has_namespace {
            return Ok(());
        }
        let silence = || {
            let printed = if last_line.is_empty() { String::new() } else { format!(": {last_line}") };
            Err(ControllerDefect {
                problem: format!(
                    "the controller {} has sent no request to Docker in its first tick; it ended with exit code {code}{printed}",
                    self.name
                ),
                help: "it must ask the engine of DOCKER_HOST in its first tick, if only for `docker info`. Otherwise it may be \
                       acting on a real engine"
                    .to_owned(),
            })
        };
        self.command.first_tick.get_or_init(silence).clone()
    }

    fn beyond(&self, limit: &'static Limit, what: &str, round: &Round) -> ControllerDefect {
        let (at, exceeded) = (time_as_written(round.at), limit.exceeded());
        let problem = format!("the controller {} {what} in its tick at {at}: {exceeded}", self.name);
        ControllerDefect { problem, help: exceeded.help().to_owned() }
    }
}

impl Process for CommandProcess {
    fn resume(&mut self, now: SimTime, reason: Resume) -> Result<Yield, ControllerDefect> {
        self.command.first_tick.get().cloned().transpose()?;
        let mut round = match self.round.take() {
            Some(round) => round,
            None => self.begin_tick(now).map_err(|error| cannot_start(&self.name, &error))?,
        };
        if let (Resume::Response(result), Some(reply)) = (reason, round.reply.take()) {
            // The client may have given up.
            let _ = reply.send(result);
        }
        let began = Instant::now();
        let event = round.events.recv_timeout(round.time_left);
        round.time_left = round.time_left.saturating_sub(began.elapsed());
        match event {
            Ok(Event::Asked(Asked { host, request, reply })) if !round.time_left.is_zero() => {
                self.command.first_tick.get_or_init(|| Ok(()));
                round.reply = Some(reply);
                self.round = Some(round);
                Ok(Yield::Request(host, request))
            }
            Ok(Event::Child(ChildEvent::Exited(code))) => {
                let last_line = masking::mask(&round.child.last_line()).into_owned();
                self.check_first_tick(code, &last_line)?;
                Ok(Yield::Done { code, last_line })
            }
            Ok(Event::Child(ChildEvent::Flooded)) => {
                Err(self.beyond(&limits::CONTROLLER_OUTPUT, "prints too much", &round))
            }
            Ok(Event::Asked(_)) | Err(_) => {
                Err(self.beyond(&limits::CONTROLLER_SECONDS, "does not exit", &round))
            }
        }
    }

    fn kill(&mut self) {
        self.round = None;
    }

    fn lose_disk(&mut self) {
        // A later tick reports it if the folder cannot be used.
        let _ = fs::remove_dir_all(self.disk());
    }
}

fn cannot_start(name: &str, error: &io::Error) -> ControllerDefect {
    ControllerDefect {
        problem: format!("the controller {name} cannot start: {error}"),
        help: "it needs /bin/sh, and a short, writable folder in TMPDIR for its sockets".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use scenarios::{Scenario, ScenarioOptions};

    use super::*;

    #[test]
    fn a_command_that_hangs_is_killed_at_the_limit() {
        let text =
            "name: a\ncluster: { managers: 1 }\ncontrollers: [{ name: idle, on: manager-1, every: 5s }]";
        let scenario = Scenario::parse(text, "a.yaml", &ScenarioOptions::default()).expect("it is valid");
        let isolation = Isolation { has_namespace: false, shell: |_| std::process::Command::new("/bin/sh") };
        let command = ShellCommand {
            patience: Duration::from_millis(50),
            ..ShellCommand::new("sleep 1000", isolation)
        };
        let mut process = command.start(&scenario.controllers[0], &scenario.setup).expect("it starts");
        let defect = process.resume(SimTime::from_secs(5), Resume::Tick).expect_err("it hangs");
        assert_eq!(
            defect.problem,
            "the controller idle does not exit in its tick at 5s: the maximum number of real seconds that the command of a \
             controller takes for one tick is 30"
        );
    }
}
