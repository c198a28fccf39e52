//! Number of tasks that a service should run.
use super::series::ServiceSeries;
use super::{Metric, MetricContext, MetricKind, Reading, Totals};
use crate::kernel::SimTime;

pub(super) const KIND: MetricKind = MetricKind {
    name: "tasks_desired",
    label: "tasks desired",
    meaning: "Tasks of the service that should run; 0 once it is removed.",
    make: || Box::new(TasksDesired::default()),
};

#[derive(Clone, Debug, Default)]
struct TasksDesired(ServiceSeries);

impl Metric for TasksDesired {
    fn instant_over(&mut self, time: SimTime, scene: MetricContext<'_>) {
        self.0.sample(time, scene, |service| service.desired());
    }

    fn read(&self, _end: SimTime, _gained: Totals<'_>) -> Vec<Reading> {
        self.0.read()
    }
}
