//! Chooses the times for which the page has every message and every change of a log.
//!
//! A long run has too many of them. What follows directly on a command, a fault or a change of role is worth the most, so
//! the same number is kept after each of these.
use sim_core::capture::RaftCapture;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect};
use sim_core::model::{Fact, FactRecord};

use crate::Run;

/// The number of messages and changes of logs that the page has in detail.
const ITEMS_MAX: usize = 6_000;
/// Replaces [`ITEMS_MAX`] in a run with very many facts, which fill the page.
const ITEMS_OF_LARGE_RUN_MAX: usize = 800;
const LARGE_RUN_FACTS: usize = 20_000;

/// The times without details.
pub(super) struct Detail {
    /// First and last time of each gap, in order.
    pub(super) gaps: Vec<(SimTime, SimTime)>,
    /// The number of items that the page has in detail.
    pub(super) budget: usize,
}

impl Detail {
    pub(super) fn of(run: &Run<'_>, capture: &RaftCapture) -> Self {
        let facts = &run.recording.facts;
        let budget = if facts.len() < LARGE_RUN_FACTS { ITEMS_MAX } else { ITEMS_OF_LARGE_RUN_MAX };
        let is_turning_point = |record: &FactRecord| {
            matches!(record.fact, Fact::Command { .. } | Fact::RaftRole { .. })
                || record.fact.fault().is_some()
        };
        let turning_points: Vec<SimTime> =
            facts.iter().filter(|record| is_turning_point(record)).map(|record| record.time).collect();
        let since = capture.messages_since()[1];
        let sent = capture
            .messages()
            .filter(|message| !message.body.is_about_leadership())
            .map(|message| message.sent);
        let mut times: Vec<SimTime> = sent.chain(capture.logs.iter().map(|(at, ..)| at)).collect();
        times.retain(|time| since == SimTime::ZERO || *time > since);
        // Both parts are nearly in order, which this sort makes use of.
        times.sort_indirect();
        let lost = (since > SimTime::ZERO).then_some((SimTime::ZERO, since));
        Detail { gaps: lost.into_iter().chain(gaps(&times, &turning_points, budget)).collect(), budget }
    }

    /// True if the page has all details of a time.
    pub(super) fn covers(&self, time: SimTime) -> bool {
        let next = self.gaps.partition_point(|(_, last)| *last < time);
        self.gaps.get(next).is_none_or(|(first, _)| time < *first)
    }

    /// The states of one of several logs that the page has. Of those within gaps, they are the ones that last longest.
    pub(super) fn thin<T>(
        &self,
        states: Vec<(SimTime, T)>,
        logs: usize,
    ) -> impl Iterator<Item = (SimTime, T)> {
        let is_covered: Vec<bool> = states.iter().map(|(at, _)| self.covers(*at)).collect();
        let duration_if_optional = |place: usize| {
            let at = states[place].0;
            let next = states.get(place + 1)?.0;
            (next == at || !is_covered[place] && !is_covered[place + 1]).then(|| next.since(at))
        };
        let optional: Vec<Option<SimDuration>> = (0..states.len()).map(duration_if_optional).collect();
        let mut spans: Vec<SimDuration> = optional.iter().flatten().copied().collect();
        let place = spans.len().checked_sub(self.budget / logs + 1);
        let too_short = place.map_or(SimDuration::ZERO, |place| *spans.select_nth_unstable(place).1);
        let kept = states.into_iter().zip(optional);
        kept.filter(move |(_, duration)| duration.is_none_or(|span| span > too_short)).map(|(state, _)| state)
    }
}

/// The spans that have to go so that at most `budget` of the times remain. Both lists are in order.
fn gaps(times: &[SimTime], turning_points: &[SimTime], budget: usize) -> Vec<(SimTime, SimTime)> {
    if times.len() <= budget {
        return Vec::new();
    }
    let inner = turning_points.iter().map(|turn| times.partition_point(|time| time < turn));
    let edges: Vec<usize> = [0].into_iter().chain(inner).chain([times.len()]).collect();
    let stretches: Vec<&[SimTime]> = edges.windows(2).map(|edges| &times[edges[0]..edges[1]]).collect();
    let fits = |kept_per_stretch: &usize| {
        stretches.iter().map(|stretch| stretch.len().min(*kept_per_stretch)).sum::<usize>() <= budget
    };
    let kept_per_stretch = (1..=budget).collect::<Vec<usize>>().partition_point(fits);
    stretches.iter().filter_map(|stretch| Some((*stretch.get(kept_per_stretch)?, *stretch.last()?))).collect()
}
