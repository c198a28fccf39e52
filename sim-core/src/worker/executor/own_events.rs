//! Container events that programs cause, and that the engine cannot compute in advance.
use std::sync::Arc;

use super::container::Owner;
use super::health::HealthVerdict;
use super::{Executor, act_on};
use crate::kernel::SimDuration;
use crate::model::{Task, TaskId};
use crate::protocol::Effects;
use crate::worker::reporter::Reporter;

impl Executor {
    /// A task that has a container here.
    pub(crate) fn task_of_container(&self, task: TaskId) -> Option<&Arc<Task>> {
        Some(self.tasks.get(&task)?.container()?.0)
    }

    /// Ends the process of a task with an exit code. If the agent does not run, the task reacts later.
    pub(in crate::worker) fn end_process(
        &mut self,
        task: TaskId,
        code: i32,
        agent_notices: bool,
        reporter: &mut Reporter,
        effects: &mut Effects,
    ) {
        let (tasks, mut context) = self.split(reporter, effects);
        act_on(tasks, task, |task| task.end_process(code, agent_notices, &mut context));
        self.free_resources();
    }

    /// Schedules a change of the health of a task's process.
    pub(crate) fn change_health(
        &mut self,
        task: TaskId,
        verdict: HealthVerdict,
        after: SimDuration,
        effects: &mut Effects,
    ) {
        if let Some((task, container)) = self.tasks.get_mut(&task).and_then(|task| task.container_mut()) {
            container.change_health(verdict, after, Owner { task, site: &self.site }, effects);
        }
    }
}
