//! Number of messages between components.
use super::{Metric, MetricKind, Reading, Totals};
use crate::kernel::SimTime;

pub(super) const KIND: MetricKind = MetricKind {
    name: "messages_total",
    label: "messages",
    meaning: "Messages delivered, without periodic keep-alives.",
    make: || Box::new(Messages),
};

#[derive(Clone, Debug)]
struct Messages;

impl Metric for Messages {
    fn read(&self, _end: SimTime, gained: Totals<'_>) -> Vec<Reading> {
        vec![Reading::new(Vec::new(), gained.messages)]
    }
}
