//! Number of tasks of a service that run as desired.
use super::series::ServiceSeries;
use super::{Metric, MetricContext, MetricKind, Reading, Totals};
use crate::kernel::SimTime;

pub(super) const KIND: MetricKind = MetricKind {
    name: "tasks_running",
    label: "tasks listed as running",
    meaning: "Tasks of the service that run and should run, as far as the managers know.",
    make: || Box::new(TasksRunning::default()),
};

#[derive(Clone, Debug, Default)]
struct TasksRunning(ServiceSeries);

impl Metric for TasksRunning {
    fn instant_over(&mut self, time: SimTime, scene: MetricContext<'_>) {
        self.0.sample(time, scene, |service| service.counts.running);
    }

    fn read(&self, _end: SimTime, _gained: Totals<'_>) -> Vec<Reading> {
        self.0.read()
    }
}
