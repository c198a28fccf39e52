//! Number of tasks of a service that started to run.
use super::{Metric, MetricContext, MetricKind, Reading, RunEnd, Source};
use crate::model::{Fact, FactRecord, IdMap, ServiceId, TaskState};

pub(super) const KIND: MetricKind = MetricKind {
    name: "task_starts_total",
    label: "task starts",
    meaning: "Tasks of the service that reached RUNNING.",
    source: Source::Facts(|| Box::new(TaskStarts::default())),
};

#[derive(Clone, Debug, Default)]
struct TaskStarts(IdMap<ServiceId, u64>);

impl Metric for TaskStarts {
    fn event(&mut self, record: &FactRecord, context: MetricContext<'_>) {
        let Fact::TaskState { task, from, to: TaskState::Running, .. } = record.fact else {
            return;
        };
        let service = context.objects.task(task).and_then(|task| task.service);
        if let (Some(service), true) = (service, from < TaskState::Running) {
            *self.0.get_or_insert_with(service, || 0) += 1;
        }
    }

    fn read(&self, end: &RunEnd<'_>) -> Vec<Reading> {
        end.per_service(&self.0)
    }
}
