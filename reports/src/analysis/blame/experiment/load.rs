//! Load and retries as causes of requests that have waited too long.
//!
//! A run without a source trivially lacks the harm to that source. So only what it saves of other sources counts as proof.
//! A source that harms only itself is tested with a tenth of the load, by the share of its requests that is still harmed.
use sim_core::metrics::counterfactual::{Counterfactual, Omitted};
use sim_core::model::{FactId, ObjectId};

use super::{Evidence, Experiments, OTHER_ENTRIES_MAX, REQUESTS_MIN, SIGNIFICANT_SHARE_DIVISOR};
use crate::analysis::blame::affected::{AffectedRequests, Measure, second_of, sent_in};
use crate::analysis::blame::effect::Effect;
use crate::analysis::blame::entries::TrafficStart;
use crate::analysis::blame::{Blame, Flaw};

/// Of fewer requests, a tenth can be spared by chance.
const SAMPLE_MIN: u64 = 30;
const SIGNIFICANT_PERCENT: u64 = 100 / SIGNIFICANT_SHARE_DIVISOR;
const MOST_PERCENT: u64 = 66;

impl Experiments<'_> {
    /// The source whose load harms these requests: the latest one that most of the harm depends on, or else the one that
    /// the largest part does. None if there is none, or a run is missing.
    pub(super) fn blame_for_load(&self, requests: &AffectedRequests) -> Option<Blame> {
        let blame = |start: &TrafficStart| Blame { entry: Some(start.fact), flaw: Some(Flaw::Overload) };
        let mut contributors = Vec::new();
        for start in self.starts_before(requests).take(OTHER_ENTRIES_MAX) {
            let saved = self.percent_saved_without(start, requests)?;
            if saved >= MOST_PERCENT {
                return Some(blame(start));
            } else if saved >= SIGNIFICANT_PERCENT {
                contributors.push((saved, blame(start)));
            }
        }
        contributors.into_iter().max().map(|(_, blame)| blame).or_else(|| {
            let spans = requests.spans();
            let own = self.starts_before(requests).find(|start| spans.contains_key(&start.source))?;
            self.needs_load(requests, self.run_without(vec![Omitted::MostLoad])?).then(|| blame(own))
        })
    }

    /// Judges a blame on the source that `entry` has started. None if a run is missing.
    pub(super) fn judge_load(&self, entry: FactId, requests: &AffectedRequests) -> Option<Evidence> {
        let start = self.traffic.iter().find(|start| start.fact == entry)?;
        if self.percent_saved_without(start, requests)? >= SIGNIFICANT_PERCENT {
            let without = requests.amount_in(self.run_without(vec![Omitted::Entry(entry)])?).in_span;
            return Some(Evidence::Confirmed { without, together_with: None });
        }
        let lighter = self.run_without(vec![Omitted::MostLoad])?;
        Some(match self.needs_load(requests, lighter) {
            true => Evidence::Overloaded { with_less_load: requests.amount_in(lighter).in_span },
            false => Evidence::Refuted { without: requests.amount_in(&self.baseline).in_span, instead: None },
        })
    }

    /// The start of additional load on which most of these requests depend, beside a command or a fault.
    pub(super) fn joint_load(&self, requests: &AffectedRequests) -> Option<FactId> {
        let first = self.traffic.first()?.time;
        let mut added =
            self.starts_before(requests).filter(|start| start.time > first).take(OTHER_ENTRIES_MAX);
        added
            .find(|start| self.percent_saved_without(start, requests) >= Some(MOST_PERCENT))
            .map(|start| start.fact)
    }

    /// The amount in a run without retries, if that answers at least half of these requests in time: a retry storm.
    pub(super) fn amount_without_retries(&self, requests: &AffectedRequests) -> Option<u64> {
        if self.baseline.tallies.iter().all(|tally| tally.retries() == 0) {
            return None;
        }
        let run = self.run_without(vec![Omitted::Retries])?;
        let harmed = AffectedRequests::new(requests.measure.max(Measure::NotInTime)).join(requests);
        let saved = harmed.amount_in(&self.baseline).prevented_in(harmed.amount_in(run));
        (2 * saved >= requests.count).then(|| requests.amount_in(run).in_span)
    }

    /// The sources that began before the last of these requests, the latest first.
    fn starts_before(&self, requests: &AffectedRequests) -> impl Iterator<Item = &TrafficStart> {
        let end = requests.period().end;
        self.traffic.iter().rev().filter(move |start| start.time < end)
    }

    /// The part of the harm to other sources that a run without one source lacks. None if that run is missing.
    fn percent_saved_without(&self, start: &TrafficStart, requests: &AffectedRequests) -> Option<u64> {
        let mut victims = requests.spans();
        victims.retain(|source, _| {
            *source != start.source && self.traffic.iter().any(|other| other.source == *source)
        });
        if victims.is_empty() {
            let period = requests.period();
            let others = self.traffic.iter().filter(|other| other.source != start.source);
            victims
                .extend(others.map(|other| (other.source, second_of(period.start)..second_of(period.end))));
        }
        let harm = |run: &Counterfactual| -> u64 {
            victims.iter().map(|(source, span)| requests.measure.count(run, *source, span)).sum()
        };
        let with = harm(&self.baseline);
        if with < REQUESTS_MIN {
            return Some(0);
        }
        let without = harm(self.run_without(vec![Omitted::Entry(start.fact)])?);
        Some(100 * with.saturating_sub(without) / with)
    }

    /// True if the share of harmed requests falls to a quarter in the `lighter` run. For a few requests, it must also do
    /// so over the whole run.
    fn needs_load(&self, requests: &AffectedRequests, lighter: &Counterfactual) -> bool {
        let spans = requests.spans();
        let runs = [&self.baseline, lighter];
        let [with, without] = runs.map(|run| requests.amount_in(run));
        let sent_in_span =
            runs.map(|run| spans.iter().map(|(source, span)| sent_in(run, *source, span).sent).sum());
        let sent = runs.map(|run| spans.keys().map(|source| run.tallies[source.index()].total().sent).sum());
        let is_no_chance = with.in_span >= SAMPLE_MIN
            || with.total >= SAMPLE_MIN && share_falls([with.total, without.total], sent);
        is_no_chance && share_falls([with.in_span, without.in_span], sent_in_span)
    }
}

/// True if the share of harmed requests in the second of two runs is at most a quarter of that in the first.
fn share_falls(harmed: [u64; 2], sent: [u64; 2]) -> bool {
    let [harmed, sent] = [harmed, sent].map(|pair| pair.map(u128::from));
    4 * harmed[1] * sent[0] <= harmed[0] * sent[1]
}
