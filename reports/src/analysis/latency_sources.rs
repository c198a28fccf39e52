//! Selects the traffic sources whose latency the charts and the page show over time.
use sim_core::Recording;
use sim_core::kernel::SimDuration;
use sim_core::metrics::impact::is_from_users;
use sim_core::model::setup::Traffic;
use sim_core::model::{ObjectId, TrafficId};

/// True for users who send for more than a second. That leaves out each `curl`, which is a source of its own.
#[must_use]
pub fn has_latency_history(source: &Traffic) -> bool {
    is_from_users(source) && source.lasts > SimDuration::from_secs(1)
}

/// The sources with such a history that got an answer.
pub(crate) fn latency_sources(recording: &Recording) -> Vec<TrafficId> {
    let sources = recording.setup.traffic.iter();
    let mut selected = Vec::new();
    for (index, (source, tally)) in sources.zip(&recording.tallies).enumerate() {
        if has_latency_history(source) && tally.total().answered > 0 {
            selected.push(TrafficId::from_index(index));
        }
    }
    selected
}
