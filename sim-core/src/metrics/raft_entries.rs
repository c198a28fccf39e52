//! Number of entries that managers committed to their Raft logs.
use super::{Metric, MetricKind, Reading, Totals};
use crate::kernel::SimTime;

pub(super) const KIND: MetricKind = MetricKind {
    name: "raft_entries_total",
    label: "Raft entries",
    meaning: "Entries that managers committed to their replicated logs after the start of the run.",
    make: || Box::new(RaftEntries),
};

#[derive(Clone, Debug)]
struct RaftEntries;

impl Metric for RaftEntries {
    fn read(&self, _end: SimTime, gained: Totals<'_>) -> Vec<Reading> {
        vec![Reading::new(Vec::new(), gained.entries)]
    }
}
