//! The controllers of a run that are processes on its hosts. [`seam`] says how programs attach to them.
mod access;
mod exchange;
mod hosted;
pub mod seam;

use std::sync::{Mutex, PoisonError};

use reports::analysis::controllers::{ControllerDefect, ControllerLog, TickEnd};
use sim_core::kernel::{SimDuration, SimTime};

pub use self::access::EngineAccess;
use self::hosted::{Context, Hosted};
use super::{Cluster, Watcher};
use crate::controllers::DeclaredController;

/// The exit codes with which a shell says that it cannot run a command.
const CANNOT_RUN: [i32; 2] = [126, 127];

/// The processes of a cluster, and what they have done. A process cannot be forked, so a clone has only the logs.
#[derive(Default)]
pub(super) struct Processes {
    /// Each with the index of its log. The lock is never taken: it only lets threads share a cluster.
    running: Mutex<Vec<(usize, Hosted)>>,
    logs: Vec<ControllerLog>,
    /// When any of them has to act next.
    pub(super) due: Option<SimTime>,
}

impl Clone for Processes {
    fn clone(&self) -> Self {
        Processes { logs: self.logs.clone(), ..Processes::default() }
    }
}

impl Processes {
    fn take_running(&mut self) -> Vec<(usize, Hosted)> {
        std::mem::take(self.running.get_mut().unwrap_or_else(PoisonError::into_inner))
    }
}

impl Cluster {
    /// Starts a process for each declared controller that has a program. The cluster must be at time zero, and keep its facts.
    #[doc(hidden)]
    pub fn start_processes(
        &mut self,
        controllers: &[DeclaredController],
        programs: &[(String, seam::SharedProgram)],
    ) {
        let setup = self.simulation.view().setup();
        let (mut running, mut logs) = (Vec::new(), Vec::new());
        for declared in controllers {
            let program = programs.iter().find(|(name, _)| *name == declared.name);
            let Some((name, seam::SharedProgram(program))) = program else { continue };
            let host = setup.hosts[declared.host].name.clone();
            let mut log = ControllerLog { name: name.clone(), host, ..ControllerLog::default() };
            match program.start(declared, setup) {
                Ok(process) => {
                    running.push((logs.len(), Hosted::new(declared.clone(), process, program.engine_api())))
                }
                Err(defect) => log.defect = Some(defect),
            }
            logs.push(log);
        }
        if !logs.is_empty() {
            self.simulation.keep_engine_events();
            self.processes = Processes { running: Mutex::new(running), logs, due: Some(self.now()) };
        }
    }

    /// Lets the processes do what is due now. All of them stop once one has a defect, or a claim has failed.
    pub(super) fn run_processes(&mut self, watcher: &mut dyn Watcher) {
        let mut running = self.processes.take_running();
        self.processes.due = None;
        if self.has_failed() || self.processes.logs.iter().any(|log| log.defect.is_some()) {
            return;
        }
        let mut logs = std::mem::take(&mut self.processes.logs);
        let mut due = Some(SimTime::FAR_FUTURE);
        for (index, hosted) in &mut running {
            match hosted.act(&mut Context { cluster: self, watcher, log: &mut logs[*index] }) {
                Ok(time) => due = due.min(Some(time)),
                Err(defect) => {
                    logs[*index].defect = Some(defect);
                    self.processes.logs = logs;
                    return;
                }
            }
        }
        // Only an entry of the timeline changes the power of a host.
        if let Some(time) = self.simulation.next_stimulus_time() {
            due = due.min(Some(time + SimDuration::from_nanos(1)));
        }
        self.processes = Processes { running: Mutex::new(running), logs, due };
    }

    /// A fork in which the processes go on. This cluster loses them.
    pub(crate) fn fork_with_processes(&mut self) -> Cluster {
        let mut fork = self.fork();
        fork.processes.running = Mutex::new(self.processes.take_running());
        fork.processes.due = self.processes.due.take();
        fork
    }

    /// Ends the processes at the end of a run.
    pub(crate) fn end_processes(&mut self) {
        self.processes = self.processes.clone();
        for log in self.processes.logs.iter_mut().filter(|log| log.defect.is_none()) {
            log.defect = silence(log);
        }
    }

    /// What the processes have done so far.
    #[doc(hidden)]
    #[must_use]
    pub fn controller_logs(&self) -> &[ControllerLog] {
        &self.processes.logs
    }
}

/// The defect of a controller that has run, and never sent a request.
fn silence(log: &ControllerLog) -> Option<ControllerDefect> {
    if log.requests().next().is_some() {
        return None;
    }
    let (code, last_line) = log.ticks.iter().find_map(|tick| {
        if let TickEnd::Exited { code, last_line } = &tick.end { Some((*code, last_line)) } else { None }
    })?;
    let what = if CANNOT_RUN.contains(&code) { "cannot start" } else { "has sent no request to Docker" };
    let printed = if last_line.is_empty() { String::new() } else { format!(": {last_line}") };
    let problem = format!("the controller {} {what}; it ended with exit code {code}{printed}", log.name);
    let help = match code {
        0 => "it must reach the engine through DOCKER_HOST, and not through a fixed socket or a context",
        _ => "check its command, which runs from the current folder",
    };
    Some(ControllerDefect { problem, help: help.to_owned() })
}
