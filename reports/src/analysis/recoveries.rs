//! The recoveries that are worth a line, which says where their time went.
use std::cmp::Reverse;

use sim_core::Recording;
use sim_core::kernel::SortIndirect;
use sim_core::metrics::obstacles::Recovery;

use crate::analysis::setbacks::is_notable;

/// The recoveries that an answer or a chart shows, the longest first.
pub(crate) fn notable(recording: &Recording) -> Vec<Recovery> {
    let mut recoveries = recording.recoveries();
    recoveries.retain(|recovery| is_notable(recovery, recording));
    recoveries.sort_indirect_by_key(|recovery| Reverse(recovery.breakdown.total()));
    recoveries
}
