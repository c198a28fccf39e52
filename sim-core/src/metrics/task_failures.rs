//! Number of tasks of a service that failed: in reality, and as far as the managers know.
use super::{Metric, MetricContext, MetricKind, Reading, RunEnd, Source, keys};
use crate::kernel::BitSet;
use crate::model::{ContainerEvent, Fact, FactRecord, IdMap, ObjectId, ServiceId, TaskId, TaskState};

pub(super) const KIND: MetricKind = MetricKind {
    name: keys::TASK_FAILURES,
    label: "task failures",
    meaning: "Tasks of the service that were rejected, failed, turned unhealthy or were lost with their host.",
    source: Source::Facts(|| Box::new(TaskFailures { sees_containers: true, ..TaskFailures::default() })),
};

pub(super) const LISTED: MetricKind = MetricKind {
    name: keys::TASK_FAILURES_LISTED,
    label: "tasks listed as failed",
    meaning: "Tasks of the service that the managers have listed as FAILED or REJECTED.",
    source: Source::Facts(|| Box::new(TaskFailures::default())),
};

#[derive(Clone, Debug, Default)]
struct TaskFailures {
    /// True if a failure counts before the managers hear of it.
    sees_containers: bool,
    /// Tasks whose containers have received the stop signal.
    signalled: BitSet,
    failed: BitSet,
    counts: IdMap<ServiceId, u64>,
}

impl Metric for TaskFailures {
    fn event(&mut self, record: &FactRecord, context: MetricContext<'_>) {
        if let Fact::TaskState { task, to: TaskState::Failed | TaskState::Rejected, .. } = record.fact {
            self.count(task, context);
        } else if let Fact::Container { task, event, .. } = record.fact
            && self.sees_containers
        {
            // The exit code of a task that the managers stop says nothing.
            let is_stopped = || self.signalled.contains(task.index()) && !context.objects.is_wanted(task);
            if matches!(event, ContainerEvent::Lost | ContainerEvent::Unhealthy)
                || matches!(event, ContainerEvent::Exited { code } if code != 0 && !is_stopped())
            {
                self.count(task, context);
            } else if event == ContainerEvent::StopSignal {
                self.signalled.insert(task.index());
            }
        }
    }

    fn read(&self, end: &RunEnd<'_>) -> Vec<Reading> {
        end.per_service(&self.counts)
    }
}

impl TaskFailures {
    fn count(&mut self, task: TaskId, context: MetricContext<'_>) {
        let service = context.objects.task(task).and_then(|task| task.service);
        if let Some(service) = service.filter(|_| !self.failed.contains(task.index())) {
            self.failed.insert(task.index());
            *self.counts.get_or_insert_with(service, || 0) += 1;
        }
    }
}
