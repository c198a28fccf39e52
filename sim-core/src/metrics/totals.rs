//! Counters of the cluster that no fact reports.
use super::{MetricKind, Reading, Source};

pub(super) const RAFT_ENTRIES: MetricKind = MetricKind {
    name: "raft_entries_total",
    label: "Raft entries",
    meaning: "Entries that managers committed to their replicated logs after the start of the run.",
    source: Source::End(|end| vec![Reading::new(Vec::new(), end.totals.entries)]),
};

pub(super) const MESSAGES: MetricKind = MetricKind {
    name: "messages_total",
    label: "messages",
    meaning: "Messages delivered, without periodic keep-alives.",
    source: Source::End(|end| vec![Reading::new(Vec::new(), end.totals.messages)]),
};
