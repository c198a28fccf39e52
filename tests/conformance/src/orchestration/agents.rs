//! The node agents that were used for the recordings: a model with fixed times, not the worker of the simulation.
//!
//! A task goes through phases. Each phase ends with an alarm of the bench; then the agent reports a state,
//! and the report starts the next phase. While a node is not ready, its agent neither acts nor reports. When
//! it is ready again, the current phase starts again.
use std::collections::BTreeMap;
use std::sync::Arc;

use sim_core::bench::{Bench, ChangeSet, Delta, ObjectChange, StoreError, World};
use sim_core::kernel::SimDuration;
use sim_core::model::{Node, NodeId, NodeState, ServiceId, Task, TaskId, TaskState, TaskStatus};

use super::case::{AgentModel, ImageModel};
use super::journal::Journal;

/// Anything that would take longer than a year never happens.
const LATE_MS: u64 = 31_536_000_000;

/// The agents of all nodes, and the journal of the replay.
pub(super) struct Agents {
    model: AgentModel,
    pub(super) journal: Journal,
    tasks: BTreeMap<TaskId, WorkingTask>,
    /// Number of tasks per service and image that have reached PREPARING.
    prepared: BTreeMap<(ServiceId, String), u64>,
    /// The task and phase that each alarm is for.
    alarms: Vec<(TaskId, u64)>,
}

/// A task that an agent works on.
struct WorkingTask {
    node: NodeId,
    phase: Phase,
    /// Incremented with each phase, so that alarms of earlier phases can be ignored.
    number: u64,
    /// The behaviour that its image defines.
    outcome: TaskOutcome,
}

/// An agent's current work on a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Dispatching,
    Preparing,
    /// It is prepared, but must not start yet.
    Ready,
    Starting,
    Running,
    Stopping,
    /// It has exited by itself, and the agent has not reported this yet.
    Exited(&'static str),
    Over,
}

/// The behaviour that the image of a task defines, determined when the task reaches PREPARING.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct TaskOutcome {
    rejected: bool,
    start_fails: bool,
    ends: Option<(SimDuration, TaskState)>,
}

impl Agents {
    pub(super) fn new(model: AgentModel, journal: Journal) -> Self {
        Agents { model, journal, tasks: BTreeMap::new(), prepared: BTreeMap::new(), alarms: Vec::new() }
    }

    /// Lets a running container exit with an error. Its agent reports this at once, or when its node is ready again.
    pub(super) fn fail(&mut self, task: TaskId, bench: &mut Bench) {
        let Some(working) = self.tasks.get_mut(&task).filter(|working| working.phase == Phase::Running)
        else {
            return;
        };
        working.phase = Phase::Exited("task: non-zero exit (137)");
        working.number += 1;
        if is_ready(bench, working.node) {
            self.end_phase(task, bench);
        }
    }

    fn handle_task(&mut self, delta: &Delta<Task>, bench: &mut Bench) {
        let id = delta.id();
        let Some(task) = &delta.new else {
            self.tasks.remove(&id);
            return;
        };
        let Some(node) = task.node else { return };
        let is_new = !self.tasks.contains_key(&id) && task.status.state == TaskState::Assigned;
        if is_new {
            let working =
                WorkingTask { node, phase: Phase::Dispatching, number: 0, outcome: TaskOutcome::default() };
            self.tasks.insert(id, working);
        }
        let Some(working) = self.tasks.get_mut(&id) else { return };
        if task.status.state.is_terminal() {
            // Another component may have ended it.
            working.phase = Phase::Over;
            working.number += 1;
        } else if is_new {
            self.begin_phase(task, bench);
        } else if is_ready(bench, node) {
            self.obey(task, bench);
        }
    }

    /// Applies a change of a task's desired state.
    fn obey(&mut self, task: &Task, bench: &mut Bench) {
        let phase = self.tasks[&task.id].phase;
        let stops = task.desired_state >= TaskState::Shutdown;
        let may_start = phase == Phase::Ready && task.desired_state > TaskState::Ready;
        if may_start || (stops && !matches!(phase, Phase::Stopping | Phase::Exited(_) | Phase::Over)) {
            self.begin_phase(task, bench);
        }
    }

    /// Starts the current phase of a task, or stops the task if that is desired.
    fn begin_phase(&mut self, task: &Task, bench: &mut Bench) {
        let working = self.tasks.get_mut(&task.id).expect("only known tasks have phases");
        working.number += 1;
        if task.desired_state >= TaskState::Shutdown
            && !matches!(working.phase, Phase::Exited(_) | Phase::Over)
        {
            working.phase = Phase::Stopping;
        }
        if !is_ready(bench, working.node) {
            return;
        }
        let millis = SimDuration::from_millis;
        let duration = match working.phase {
            Phase::Dispatching => millis(self.model.dispatch_ms),
            Phase::Preparing => millis(self.model.prepare_ms),
            Phase::Ready if task.desired_state > TaskState::Ready => SimDuration::ZERO,
            Phase::Starting => millis(self.model.start_ms),
            Phase::Stopping if task.status.state >= TaskState::Starting => millis(self.model.stop_ms),
            Phase::Stopping | Phase::Exited(_) => SimDuration::ZERO,
            Phase::Running => match working.outcome.ends {
                Some((after, _)) => after,
                None => return,
            },
            Phase::Ready | Phase::Over => return,
        };
        self.alarms.push((task.id, working.number));
        bench.set_alarm(self.alarms.len() as u64 - 1, bench.now() + duration);
    }

    /// Ends a phase: reports the new state, which starts the next phase.
    fn end_phase(&mut self, id: TaskId, bench: &mut Bench) {
        let task = Arc::clone(bench.store().task(id).expect("agents drop deleted tasks"));
        let working = self.tasks.get_mut(&id).expect("only known tasks have phases");
        let (phase, state, err) = match working.phase {
            Phase::Dispatching => (Phase::Preparing, TaskState::Preparing, String::new()),
            Phase::Preparing if working.outcome.rejected => {
                let image = &task.spec.container.image;
                (Phase::Over, TaskState::Rejected, format!("No such image: {image}"))
            }
            Phase::Preparing => (Phase::Ready, TaskState::Ready, String::new()),
            Phase::Ready => (Phase::Starting, TaskState::Starting, String::new()),
            Phase::Starting if working.outcome.start_fails => {
                (Phase::Over, TaskState::Failed, "starting container failed".to_owned())
            }
            Phase::Starting => (Phase::Running, TaskState::Running, String::new()),
            Phase::Running => match working.outcome.ends {
                Some((_, TaskState::Complete)) => (Phase::Over, TaskState::Complete, String::new()),
                _ => (Phase::Over, TaskState::Failed, "task: non-zero exit (1)".to_owned()),
            },
            Phase::Exited(err) => (Phase::Over, TaskState::Failed, err.to_owned()),
            Phase::Stopping => (Phase::Over, TaskState::Shutdown, String::new()),
            Phase::Over => return,
        };
        working.phase = phase;
        if phase == Phase::Preparing {
            let outcome = self.outcome_of(&task);
            self.tasks.get_mut(&id).expect("found above").outcome = outcome;
        }
        report(&task, state, err, bench);
        let reported = Arc::clone(bench.store().task(id).expect("reported above"));
        self.begin_phase(&reported, bench);
    }

    fn outcome_of(&mut self, task: &Task) -> TaskOutcome {
        let image = &task.spec.container.image;
        let service = task.service.expect("every recorded task has a service");
        let count = self.prepared.entry((service, image.clone())).or_default();
        *count += 1;
        self.model.images.get(image).map_or(TaskOutcome::default(), |model| model.outcome(*count))
    }

    fn handle_node(&mut self, delta: &Delta<Node>, bench: &mut Bench) {
        let Some(node) = &delta.new else {
            self.tasks.retain(|_, working| working.node != delta.id());
            return;
        };
        let was_ready = delta.old.as_ref().is_some_and(|old| old.status.state == NodeState::Ready);
        let is_ready = node.status.state == NodeState::Ready;
        if was_ready == is_ready {
            return;
        }
        let on_node: Vec<TaskId> =
            self.tasks.iter().filter(|(_, working)| working.node == node.id).map(|(task, _)| *task).collect();
        for id in on_node {
            let task = Arc::clone(bench.store().task(id).expect("agents drop deleted tasks"));
            self.begin_phase(&task, bench);
        }
    }
}

impl World for Agents {
    fn committed(&mut self, changes: &ChangeSet, bench: &mut Bench) {
        self.journal.note(changes, bench.now());
        for change in changes.iter() {
            match &change.object {
                ObjectChange::Task(delta) => self.handle_task(delta, bench),
                ObjectChange::Node(delta) => self.handle_node(delta, bench),
                ObjectChange::Cluster(_)
                | ObjectChange::Service(_)
                | ObjectChange::Network(_)
                | ObjectChange::File(_) => {}
            }
        }
    }

    fn alarm(&mut self, alarm: u64, bench: &mut Bench) {
        let (task, number) = self.alarms[alarm as usize];
        if self.tasks.get(&task).is_some_and(|working| working.number == number) {
            self.end_phase(task, bench);
        }
    }
}

impl ImageModel {
    /// The behaviour of the `number`-th task of the image.
    fn outcome(&self, number: u64) -> TaskOutcome {
        let (first, after) = (self.first.unwrap_or(u64::MAX), self.after.unwrap_or(0));
        if number <= after || number > first {
            return TaskOutcome::default();
        }
        let staggered = (number - after - 1).saturating_mul(self.stagger_ms);
        let ends = self.fail_after_ms.map(|after| (after, TaskState::Failed));
        let ends = ends.or(self.complete_after_ms.map(|after| (after, TaskState::Complete)));
        let ends = ends.map(|(ends_ms, state)| {
            (SimDuration::from_millis(ends_ms.saturating_add(staggered).min(LATE_MS)), state)
        });
        TaskOutcome { rejected: self.reject, start_fails: self.start_fail, ends }
    }
}

fn is_ready(bench: &Bench, node: NodeId) -> bool {
    bench.store().node(node).is_some_and(|node| node.status.state == NodeState::Ready)
}

/// Writes an agent's report, as the dispatcher does.
fn report(task: &Task, state: TaskState, err: String, bench: &mut Bench) {
    let written = bench.transact(|transaction| {
        let status = TaskStatus {
            state,
            timestamp: Some(transaction.now()),
            applied_at: Some(transaction.now()),
            err: err.into(),
            ..TaskStatus::default()
        };
        transaction.update_task(Task { status, ..task.clone() })
    });
    let _: () = written.unwrap_or_else(|error: StoreError| panic!("cannot write a report: {error}"));
}
