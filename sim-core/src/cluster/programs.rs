//! The programs in containers, as far as they depend on more than their image: on other services, and on memory (spec
//! programs).
//!
//! A program belongs to its machine, not to the engine: it goes on while the engine is down, and stands still while the
//! machine is frozen. Programs are only followed if an image has needs or uses memory, or once a proxy rejects
//! its flags.
mod checks;
mod lookup;
mod memory;
mod start;

use std::sync::Arc;

use self::memory::{HostMemory, Usage};
use self::start::StartProgress;
use super::SimulatedCluster;
use crate::kernel::queue::TimerId;
use crate::kernel::{Shared, SimDuration, SimTime, SortedMap, SortedSet, StateDigest};
use crate::model::{Absence, FactId, HostId, ServiceId, Setup, Task, TaskId};
use crate::protocol::{Effects, Event, NetworkOrder, ProgramTimer};
use crate::worker::CheckSeries;

/// All running programs.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct Programs {
    running: SortedMap<TaskId, RunningProgram>,
    #[digest(skip = "follows from the programs")]
    by_host: SortedSet<(HostId, TaskId)>,
    #[digest(skip = "follows from the programs")]
    by_service: SortedSet<(ServiceId, Visibility, TaskId)>,
    /// Why each service last lost a program.
    #[digest(skip = "causes do not affect the run")]
    last_loss: SortedMap<ServiceId, FactId>,
    #[digest(skip = "follows from the programs")]
    memory: SortedMap<HostId, HostMemory>,
    /// The timers that have expired on frozen machines.
    #[digest(value = held.len())]
    held: Vec<(HostId, ProgramTimer)>,
}

/// The process of one container.
#[derive(Clone, Debug, StateDigest)]
struct RunningProgram {
    #[digest(skip = "never changes")]
    task: Arc<Task>,
    host: HostId,
    started: SimTime,
    started_by: FactId,
    visibility: Visibility,
    start: StartProgress,
    /// From when it accepts connections. `None` until that is known, and once it has closed its port.
    listens_at: Option<SimTime>,
    /// Its health checks, if they depend on other services.
    checks: Option<CheckSeries>,
    /// What the last check found of the needs. `None` before the first one.
    last_check: Option<Finding>,
    memory: Option<Usage>,
    /// Its latest timer of each kind.
    #[digest(skip = "they are in the event queue")]
    timers: Vec<(ProgramTimer, TimerId)>,
}

/// Whether the names of a container resolve. The most useful state comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
enum Visibility {
    Announced,
    NotYet,
    Withdrawn,
}

/// The result of looking for needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
enum Finding {
    AllThere,
    /// The position of the first one that is missing, and why it is.
    Missing(usize, Absence),
}

impl Programs {
    /// An empty table of programs, or `None` if no image of the set-up has needs or uses memory.
    pub(super) fn of(setup: &Setup) -> Option<Shared<Programs>> {
        let has_needs = setup.needs.values().any(|needs| !needs.is_empty());
        let uses_memory = setup.memory.values().any(|memory| !memory.is_none());
        (has_needs || uses_memory).then(Shared::default)
    }

    fn get_mut(&mut self, task: TaskId) -> &mut RunningProgram {
        self.running.get_mut(&task).expect("the timers of a program end with it")
    }

    /// Sets a timer of a program.
    fn wake(&mut self, task: TaskId, timer: ProgramTimer, at: SimTime, effects: &mut Effects) {
        let program = self.get_mut(task);
        let id = effects.queue.push(at, Event::Program { host: program.host, timer });
        program.timers.retain(|(earlier, _)| *earlier != timer);
        program.timers.push((timer, id));
    }

    /// Cancels a timer of a program.
    fn cancel(&mut self, task: TaskId, timer: ProgramTimer, effects: &mut Effects) {
        let timers = self.get_mut(task).timers.iter();
        timers.filter(|(set, _)| *set == timer).for_each(|(_, id)| effects.cancel_timer(*id));
    }

    fn set_visibility(&mut self, task: TaskId, visibility: Visibility, because: FactId) {
        let Some(program) = self.running.get_mut(&task) else { return };
        let before = std::mem::replace(&mut program.visibility, visibility);
        let Some(service) = program.task.service else { return };
        self.by_service.remove(&(service, before, task));
        self.by_service.insert((service, visibility, task));
        if before == Visibility::Announced && visibility == Visibility::Withdrawn {
            self.last_loss.insert(service, because);
        }
    }

    fn on_host(&self, host: HostId) -> impl Iterator<Item = TaskId> {
        self.by_host.range((host, TaskId(0))..=(host, TaskId(u32::MAX))).map(|(_, task)| *task)
    }

    /// Forgets a program that has ended.
    fn end(&mut self, task: TaskId, because: FactId, effects: &mut Effects) {
        if !self.running.contains_key(&task) {
            return;
        }
        self.set_visibility(task, Visibility::Withdrawn, because);
        self.set_usage(task, None, effects);
        let program = self.running.remove(&task).expect("checked above");
        self.by_host.remove(&(program.host, task));
        if let Some(service) = program.task.service {
            self.by_service.remove(&(service, Visibility::Withdrawn, task));
        }
        for (timer, id) in program.timers {
            effects.cancel_timer(id);
            self.held.retain(|(_, held)| *held != timer);
        }
    }
}

impl SimulatedCluster {
    fn programs(&self) -> &Programs {
        self.programs.as_deref().expect("programs are followed")
    }

    fn programs_mut(&mut self) -> &mut Programs {
        self.programs.as_deref_mut().expect("programs are followed")
    }

    fn program(&self, task: TaskId) -> &RunningProgram {
        self.programs().running.get(&task).expect("the timers of a program end with it")
    }

    /// The time between the health checks of a running program. None if they may end differently, or add up to a verdict.
    pub(super) fn interval_of_steady_checks(&self, task: TaskId) -> Option<SimDuration> {
        let program = self.program(task);
        let profile = self.setup.images.profile(&program.task.spec.container.image, program.host);
        let passes =
            program.last_check == Some(Finding::AllThere) && profile.health.unhealthy_after.is_none();
        let is_steady = passes || self.host(program.host).power != super::Power::On;
        Some(program.checks.filter(|_| is_steady)?.pause(SimTime::FAR_FUTURE.since(program.started)))
    }

    /// Learns from an order to the networks of a host that a program starts, is announced, or ends.
    pub(super) fn programs_follow(
        &mut self,
        host: HostId,
        because: FactId,
        order: &NetworkOrder,
        effects: &mut Effects,
    ) {
        if let NetworkOrder::Start { program, .. } = order
            && self.programs.is_none()
            && crate::proxy::is_rejected(&self.setup, &program.spec.container)
        {
            self.programs = Some(Shared::default());
        }
        let Some(programs) = &mut self.programs else { return };
        match order {
            NetworkOrder::Start { task, .. } => self.add_program(*task, host, because, effects),
            NetworkOrder::Enable { task, .. } => {
                programs.set_visibility(*task, Visibility::Announced, because);
            }
            NetworkOrder::Disable { task } => programs.set_visibility(*task, Visibility::Withdrawn, because),
            NetworkOrder::Signal { task, .. } => {
                programs.running.get_mut(task).into_iter().for_each(|program| program.listens_at = None);
            }
            NetworkOrder::Remove { task } => programs.end(*task, because, effects),
            NetworkOrder::Configure(_)
            | NetworkOrder::Attach { .. }
            | NetworkOrder::Detach { .. }
            | NetworkOrder::LeaveSwarm => {}
        }
    }

    /// Follows a program, unless a new engine process has only found it again.
    fn add_program(&mut self, id: TaskId, host: HostId, started_by: FactId, effects: &mut Effects) {
        let task = self.host(host).node.agent.as_ref().and_then(|agent| agent.executor.task_of_container(id));
        let Some(task) = task.filter(|_| !self.programs().running.contains_key(&id)).cloned() else { return };
        let programs = self.programs_mut();
        programs.by_host.insert((host, id));
        programs.by_service.extend(task.service.map(|service| (service, Visibility::NotYet, id)));
        let program = RunningProgram {
            task,
            host,
            started: effects.now(),
            started_by,
            visibility: Visibility::NotYet,
            start: StartProgress::default(),
            listens_at: None,
            checks: None,
            last_check: None,
            memory: None,
            timers: Vec::new(),
        };
        programs.running.insert(id, program);
        // A container that runs from the start of the run has no times.
        let is_new = effects.history.container_times(id).is_some();
        self.begin_start(id, is_new, effects);
        self.begin_checks(id, is_new, effects);
        self.begin_memory(id, effects);
    }

    /// Ends the programs of a machine that has lost power.
    pub(crate) fn lose_programs(&mut self, host: HostId, effects: &mut Effects) {
        let Some(programs) = &mut self.programs else { return };
        let tasks: Vec<TaskId> = programs.on_host(host).collect();
        tasks.into_iter().for_each(|task| programs.end(task, effects.cause(), effects));
    }

    /// Lets the programs of machines that are no longer frozen catch up.
    pub(super) fn programs_follow_machines(&mut self, effects: &mut Effects) {
        let Some(programs) = self.programs.as_mut().filter(|programs| !programs.held.is_empty()) else {
            return;
        };
        for (host, timer) in std::mem::take(&mut programs.held) {
            match timer {
                _ if self.hosts.get(host).is_some_and(|host| host.frozen.is_some()) => {
                    programs.held.push((host, timer));
                }
                ProgramTimer::Attempt(task)
                | ProgramTimer::Exit(task, _)
                | ProgramTimer::Check(task)
                | ProgramTimer::Memory(task) => programs.wake(task, timer, effects.now(), effects),
                ProgramTimer::HostMemory => programs.watch_host(host, effects),
            }
        }
    }

    /// Handles an expired timer of a program.
    pub(super) fn wake_program(&mut self, host: HostId, timer: ProgramTimer, effects: &mut Effects) {
        self.disturb(effects.now());
        effects.enter(host, self.host(host).node.generations, FactId::START);
        if self.host(host).frozen.is_some() {
            return self.programs_mut().held.push((host, timer));
        }
        match timer {
            ProgramTimer::Attempt(task) => self.attempt_start(task, effects),
            ProgramTimer::Exit(task, code) => {
                effects.set_cause(self.program(task).started_by);
                self.end_program(task, code, effects);
            }
            ProgramTimer::Check(task) => self.run_check(task, effects),
            ProgramTimer::Memory(task) => self.use_memory(task, effects),
            ProgramTimer::HostMemory => self.relieve_host(host, None, effects),
        }
    }

    /// Ends the main process of a container with an exit code, for the current cause.
    fn end_program(&mut self, task: TaskId, code: u8, effects: &mut Effects) {
        let (host, cause) = (self.program(task).host, effects.cause());
        let node = &mut self.host_mut(host).node;
        if let Some(agent) = &mut node.agent {
            agent.end_process(task, i32::from(code), effects);
        }
        node.follow(false, effects);
        // Its memory is free at once, also for a kernel that looks for another victim in this step.
        self.follow_orders(effects);
        self.programs_mut().end(task, cause, effects);
    }
}
