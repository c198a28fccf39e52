//! What has really happened in a storm: one without tasks or faults passes whatever the simulator does.
use scenarios::runner::RunObserver;
use sim_core::kernel::SortedSet;
use sim_core::metrics::ObjectIndex;
use sim_core::model::{ContainerEvent, Fact, FactId, FactRecord};

use super::around::StepObserver;
use super::plan::StormPlan;

/// Counts the facts of a storm.
#[derive(Clone, Debug, Default)]
pub struct Activity {
    task_starts: usize,
    faults: SortedSet<FactId>,
    zone_outages: Option<StepObserver>,
}

impl Activity {
    pub(super) fn new(plan: &StormPlan) -> Self {
        Activity { zone_outages: plan.zone_outages.clone().map(StepObserver::new), ..Activity::default() }
    }

    /// How often the container of a task has started.
    #[must_use]
    pub fn task_starts(&self) -> usize {
        self.task_starts
    }

    /// The faults that have changed all their targets.
    #[must_use]
    pub fn faults(&self) -> usize {
        self.faults.len()
    }

    /// The outages of zones that have taken effect. None if none were asked for.
    #[must_use]
    pub fn zone_outages(&self) -> Option<usize> {
        self.zone_outages.as_ref().map(StepObserver::effective_count)
    }
}

impl RunObserver for Activity {
    fn fact(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        if let Some(outages) = &mut self.zone_outages {
            outages.fact(record, objects);
        }
        if let Fact::Container { event: ContainerEvent::Started, .. } = record.fact {
            self.task_starts += 1;
        } else if let Fact::WithoutEffect(_) = record.fact {
            self.faults.remove(&record.cause);
        } else if record.fact.fault().is_some_and(|fault| !fault.is_repair()) {
            self.faults.insert(record.id);
        }
    }
}
