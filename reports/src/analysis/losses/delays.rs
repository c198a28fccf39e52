//! Selects the late answers and slow periods that are told beside the lost requests.
use sim_core::kernel::SortIndirect;
use sim_core::metrics::counterfactual::Counterfactual;
use sim_core::model::TrafficId;

use super::Losses;
use crate::analysis::blame::{Delay, checked_delays};

impl Losses<'_> {
    /// The delays of all sources, or of one, the largest first. Empty unless the causes of the run are checked.
    pub(crate) fn delays(&self, only_source: Option<TrafficId>) -> Vec<Delay> {
        let recording = self.run.recording;
        let mut delays =
            Counterfactual::all(recording).map(|_| checked_delays(recording).0).unwrap_or_default();
        delays.retain(|delay| only_source.is_none_or(|source| delay.requests.spans().contains_key(&source)));
        let is_told: Vec<bool> = delays.iter().map(|delay| !is_side_effect(delay, &delays, self)).collect();
        let mut told: Vec<Delay> =
            delays.into_iter().zip(is_told).filter(|(_, is_told)| *is_told).map(|(delay, _)| delay).collect();
        told.sort_indirect_by_key(|delay| std::cmp::Reverse(delay.requests.count));
        told
    }
}

/// True if the same cause has done something worse to at least half as many requests, which the report tells instead.
fn is_side_effect(delay: &Delay, all: &[Delay], losses: &Losses<'_>) -> bool {
    let failed = losses.by_key.iter().filter(|(key, _)| key.reason.blame.entry == delay.blame.entry);
    let late = all.iter().filter(|other| delay.rise.is_some() && other.blame == delay.blame);
    let worse: u64 =
        failed.map(|(_, loss)| loss.sent.count).chain(late.map(|other| other.outcomes.harmed())).sum();
    2 * worse >= delay.requests.count
}
