//! What an entry is blamed for, in a form that can be measured in any run of the scenario.
use sim_core::kernel::SimTime;
use sim_core::metrics::counterfactual::Counterfactual;
use sim_core::model::ObjectId;

use super::affected::{AffectedRequests, Measure, SHIFT_MAX, sent_in};

/// From this many requests on, a second cause is looked for that they depend on.
const LARGE_LOSS_MIN: u64 = 20;

/// Something that an entry is blamed for, and that can be measured in any run of the scenario.
pub(crate) trait Effect {
    /// The amount that is blamed on the entry, such as a number of requests or of milliseconds.
    fn size(&self) -> u64;
    /// True if the effect is too large to shrink to a third by coincidence.
    fn is_large(&self) -> bool;
    /// True if the effect is measured at the end of a run, so that any later entry can bring it about too.
    fn is_final_state(&self) -> bool {
        false
    }
    /// The requests, if the effect consists of some that may have waited in a queue.
    fn possible_overload(&self) -> Option<&AffectedRequests> {
        None
    }
    /// When the effect is over. None if it is empty.
    fn end(&self) -> Option<SimTime>;
    /// Measures the effect in `run`, whatever it is blamed on there.
    fn amount_in(&self, run: &Counterfactual) -> Amount;
}

/// The amount of an effect in one run. A difference between runs must show in both `in_span` and `at_same_times`: the
/// first can include other incidents, and the second falls if a crash loop merely has another phase.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Amount {
    /// The amount between the beginning and the end that the effect has in the recorded run.
    pub(super) in_span: u64,
    /// The amount at exactly the times at which the recorded run has the effect.
    pub(super) at_same_times: u64,
    /// The amount in the span of `in_span`, widened by [`SHIFT_MAX`] on both sides.
    pub(super) around: u64,
    /// The amount in the whole run.
    pub(super) total: u64,
    /// The part of `total` that has the same symptom as the effect, such as refused requests.
    pub(super) total_alike: u64,
}

impl Amount {
    /// The amount of an effect that has no duration.
    pub(super) fn timeless(amount: u64) -> Self {
        Amount { in_span: amount, at_same_times: amount, around: amount, total: amount, total_alike: amount }
    }

    /// How much less another run has, without having it at another time instead.
    pub(super) fn prevented_in(self, other: Amount) -> u64 {
        self.saved_in(other).min(self.total.saturating_sub(other.total))
    }

    /// Like [`Self::prevented_in`], but saving requests with another symptom does not count.
    pub(super) fn alike_prevented_in(self, other: Amount) -> u64 {
        self.prevented_in(other).min(self.total_alike.saturating_sub(other.total_alike))
    }

    /// How much less another run has at the time of the effect.
    pub(super) fn saved_in(self, other: Amount) -> u64 {
        self.in_span.saturating_sub(other.in_span).min(self.at_same_times.saturating_sub(other.at_same_times))
    }
}

impl Effect for AffectedRequests {
    fn size(&self) -> u64 {
        self.count
    }

    fn is_large(&self) -> bool {
        self.count >= LARGE_LOSS_MIN
    }

    fn possible_overload(&self) -> Option<&AffectedRequests> {
        (self.has_overload_failure || self.measure != Measure::Failed).then_some(self)
    }

    fn end(&self) -> Option<SimTime> {
        self.seconds.ranges().next().map(|_| self.period().end)
    }

    fn amount_in(&self, run: &Counterfactual) -> Amount {
        let mut amount = Amount::default();
        for (source, span) in self.spans() {
            let Some(tally) = run.tallies.get(source.index()) else { continue };
            let widened = span.start.saturating_sub(SHIFT_MAX.as_secs())..span.end + SHIFT_MAX.as_secs();
            amount.in_span += self.measure.count(run, source, &span);
            amount.around += self.measure.count(run, source, &widened);
            amount.total += self.measure.count_among(tally.total(), run, source, &(0..u64::MAX));
            amount.total_alike +=
                self.causes.iter().map(|cause| tally.total().failed_by(*cause)).sum::<u64>();
        }
        if self.causes.is_empty() {
            amount.total_alike = amount.total;
        }
        for (source, seconds) in self.seconds.ranges() {
            let sent = sent_in(run, source, &seconds);
            // A request that still waits at the end of a run is not saved.
            let waiting = if self.measure == Measure::NotInTime { 0 } else { sent.under_way() };
            amount.at_same_times += self.measure.count_among(&sent, run, source, &seconds) + waiting;
        }
        amount
    }
}
