//! Number of leadership changes.
use super::{Metric, MetricContext, MetricKind, Reading, RunEnd, Source};
use crate::model::{Fact, FactRecord};

pub(super) const KIND: MetricKind = MetricKind {
    name: "leader_changes_total",
    label: "leader changes",
    meaning: "Times that the control loops of a manager started after the start of the run.",
    source: Source::Facts(|| Box::new(LeaderChanges::default())),
};

#[derive(Clone, Debug, Default)]
struct LeaderChanges(u64);

impl Metric for LeaderChanges {
    fn event(&mut self, record: &FactRecord, _context: MetricContext<'_>) {
        self.0 += u64::from(matches!(record.fact, Fact::Leadership { active: true, .. }));
    }

    fn read(&self, _end: &RunEnd<'_>) -> Vec<Reading> {
        vec![Reading::new(Vec::new(), self.0)]
    }
}
