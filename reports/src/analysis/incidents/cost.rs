//! What an incident has cost.
use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::impact::{LatencyRise, RequestOutcomes};
use sim_core::model::{Fact, ObjectId, TrafficId};
use sim_core::traffic::Tally;

use super::parts::RequestPart;
use crate::analysis::last_requests::failing_at_end;

const SECOND: SimDuration = SimDuration::from_secs(1);

/// The requests of this time before the end of a run may have no outcome yet.
const LAST_SECONDS: SimDuration = SimDuration::from_secs(5);

/// What an incident has cost. Services are given by name.
#[derive(Clone, Default)]
pub(crate) struct Cost {
    /// The requests of users that were not answered in time.
    pub(crate) requests: RequestOutcomes,
    /// The time for which each service was down for its users.
    pub(crate) user_outages: SortedMap<String, SimDuration>,
    pub(crate) downtime: SortedMap<String, SimDuration>,
    pub(crate) failed_starts: SortedMap<String, SimDuration>,
    /// The highest rise among its slow periods.
    pub(crate) latency: Option<LatencyRise>,
    /// The services whose data is left behind, destroyed or damaged.
    pub(crate) lost_data: SortedSet<String>,
    /// True if some of the lost data is damaged.
    pub(crate) has_damage: bool,
}

impl Cost {
    pub(crate) fn add(&mut self, other: &Cost) {
        self.requests.add(&other.requests);
        for (sums, times) in [
            (&mut self.user_outages, &other.user_outages),
            (&mut self.downtime, &other.downtime),
            (&mut self.failed_starts, &other.failed_starts),
        ] {
            for (service, time) in times {
                let sum = sums.entry(service.clone()).or_default();
                *sum = *sum + *time;
            }
        }
        self.latency = self.latency.into_iter().chain(other.latency).max_by_key(|rise| rise.to);
        self.has_damage |= other.has_damage;
        self.lost_data.extend(other.lost_data.iter().cloned());
    }

    /// Takes out what concerns requests.
    pub(crate) fn take_requests(&mut self) -> Cost {
        Cost {
            requests: std::mem::take(&mut self.requests),
            user_outages: std::mem::take(&mut self.user_outages),
            latency: self.latency.take(),
            ..Cost::default()
        }
    }

    /// Takes out the downtime and the failed starts of some services.
    pub(crate) fn take_outages(&mut self, is_taken: impl Fn(&str) -> bool) -> Cost {
        let take = |times: &mut SortedMap<String, SimDuration>| {
            let (taken, kept) = std::mem::take(times).into_iter().partition(|(service, _)| is_taken(service));
            *times = kept;
            taken
        };
        Cost {
            downtime: take(&mut self.downtime),
            failed_starts: take(&mut self.failed_starts),
            ..Cost::default()
        }
    }

    /// The longest time for which any one service was down or failed to start.
    pub(crate) fn longest_outage(&self) -> SimDuration {
        self.downtime.values().chain(self.failed_starts.values()).max().copied().unwrap_or_default()
    }

    /// A key to sort by: lost data, then requests, unavailable time and latency.
    pub(crate) fn severity(&self) -> [u64; 4] {
        let times = self.downtime.values().chain(self.failed_starts.values());
        let unavailable = times.map(|time| time.as_millis()).sum();
        let latency = self.latency.map_or(0, |rise| rise.to.as_nanos());
        [self.lost_data.len() as u64, self.requests.harmed(), unavailable, latency]
    }
}

/// How the harmed requests of an incident compare with all that their users sent.
#[derive(Clone)]
pub(crate) struct RequestLoss {
    /// The harmed sources.
    pub(crate) sources: SortedSet<TrafficId>,
    /// From the first harmed request to the last. If any have failed, only those count.
    pub(crate) period: Range<SimTime>,
    /// When the first failure was recorded, which is at most a second after it happened.
    pub(crate) first_failure: Option<SimTime>,
    /// The length of the period, or of all periods if it stands for several incidents.
    pub(crate) duration: SimDuration,
    /// All requests that the sources sent in that time.
    pub(crate) sent: u64,
    /// True if it stands for several incidents.
    pub(crate) is_merged: bool,
    /// True if no request was answered in that time.
    pub(crate) is_total: bool,
    /// True if a source was still losing requests when it stopped, or when the run ended.
    pub(crate) is_lasting: bool,
}

/// True if any request of a period was answered. It looks at the start first, because a long run may ask for thousands of incidents.
fn has_answer(tally: &Tally, period: Range<SimTime>) -> bool {
    let mut span = SECOND;
    loop {
        let end = period.end.min(period.start + span);
        let is_answered = tally.between(period.start, end).answered > 0;
        if is_answered || end == period.end {
            return is_answered;
        }
        span = span.times(8);
    }
}

impl RequestLoss {
    /// None if no request has failed or was late.
    pub(crate) fn of(parts: &[RequestPart], cost: &Cost, recording: &Recording) -> Option<Self> {
        let is_counted = |part: &&RequestPart| {
            if cost.requests.failed > 0 { part.outcomes.failed > 0 } else { part.outcomes.harmed() > 0 }
        };
        let mut spans = SortedMap::<TrafficId, Range<u64>>::new();
        for part in parts.iter().filter(is_counted) {
            for (source, seconds) in part.requests.spans() {
                let span = spans.entry(source).or_insert(seconds.clone());
                *span = span.start.min(seconds.start)..span.end.max(seconds.end);
            }
        }
        let first = SimTime::from_secs(spans.values().map(|span| span.start).min()?);
        let last_second = SimTime::from_secs(spans.values().map(|span| span.end).max()? - 1);
        let period = exact_period(parts, first..(last_second + SECOND).min(recording.ended), recording);
        let (mut sent, mut is_total, mut is_lasting) = (0, true, false);
        for (source, seconds) in &spans {
            let tally = &recording.tallies[source.index()];
            // A source that was harmed only briefly counts for the whole period, of which the share is told.
            let counts = tally.between(first, last_second + SECOND);
            // Requests in flight at the end of the run have no outcome yet.
            sent += counts.answered + counts.failed();
            // The first and the last second also have requests from before and after.
            is_total &= tally.between(first + SECOND, last_second).answered == 0;
            let [start, end] = [seconds.start, seconds.end].map(SimTime::from_secs);
            let is_answered_after = |time: SimTime| has_answer(tally, time..recording.ended + SECOND);
            // If only a share of the requests fails, the last few can be answered.
            let fails_at_end = || {
                !is_answered_after(end + LAST_SECONDS)
                    && failing_at_end(tally).is_some_and(|(first, _)| first < end)
            };
            is_lasting |= end.since(start) > SECOND && (!is_answered_after(end) || fails_at_end());
        }
        let sources = parts.iter().flat_map(|part| part.requests.spans().into_keys()).collect();
        let sent = sent + cost.requests.overdue;
        let failures = parts.iter().flat_map(|part| &part.facts).filter_map(|fact| recording.fact(*fact));
        Some(RequestLoss {
            first_failure: failures
                .filter(|record| matches!(record.fact, Fact::RequestsFailed(_)))
                .map(|record| record.time)
                .min(),
            sources,
            duration: period.end.since(period.start),
            period,
            sent,
            is_merged: false,
            is_total,
            is_lasting,
        })
    }

    /// Adds the requests of another incident.
    pub(crate) fn add(&mut self, other: &RequestLoss) {
        let overlap = self.period.end.min(other.period.end).since(self.period.start.max(other.period.start));
        self.duration = self.duration + other.duration.saturating_sub(overlap);
        self.sent = if overlap.is_zero() { self.sent + other.sent } else { self.sent.max(other.sent) };
        self.period = self.period.start.min(other.period.start)..self.period.end.max(other.period.end);
        self.first_failure = self.first_failure.into_iter().chain(other.first_failure).min();
        self.sources.extend(other.sources.iter().copied());
        self.is_merged = true;
        self.is_total &= other.is_total;
        self.is_lasting |= other.is_lasting;
    }

    /// Counts each source for the whole period, if it stands for incidents that follow each other without a pause.
    pub(crate) fn count_all_sources(&mut self, overdue: u64, recording: &Recording) {
        if !self.is_merged || !self.is_continuous() {
            return;
        }
        let [first, last_second] = [self.period.start, self.period.end]
            .map(|time| SimTime::from_secs(time.since(SimTime::ZERO).as_millis() / 1_000));
        self.sent = overdue;
        for source in &self.sources {
            let tally = &recording.tallies[source.index()];
            let counts = tally.between(first, last_second + SECOND);
            self.sent += counts.answered + counts.failed();
            self.is_total &= tally.between(first + SECOND, last_second).answered == 0;
        }
    }

    /// True if its requests are still harmed in the last seconds of the run, or all later ones still wait for their timeout.
    pub(crate) fn goes_on(&self, recording: &Recording) -> bool {
        let still_waits = |source: &TrafficId| {
            let tally = &recording.tallies[source.index()];
            let later = tally.between(self.period.end + SECOND, recording.ended + SECOND);
            later.answered == 0 && later.under_way() > 0
        };
        self.is_lasting
            && (recording.ended.since(self.period.end) <= LAST_SECONDS
                || self.sources.iter().any(still_waits))
    }

    /// Its duration, with the time up to the end of the run if the later requests still wait for their timeout.
    pub(crate) fn duration_so_far(&self, recording: &Recording) -> SimDuration {
        let wait = recording.ended.since(self.period.end);
        if wait > LAST_SECONDS && self.goes_on(recording) { self.duration + wait } else { self.duration }
    }

    /// False if it stands for scattered incidents, which have no common period to speak of.
    pub(crate) fn is_continuous(&self) -> bool {
        self.duration.times(10) >= self.period.end.since(self.period.start).times(9)
    }

    /// All requests of its sources in the whole run.
    pub(crate) fn sent_in_run(&self, recording: &Recording) -> u64 {
        self.sources.iter().map(|source| recording.tallies[source.index()].total().sent).sum()
    }
}

/// Narrows whole seconds to the first and the last failed request, where facts have those.
fn exact_period(parts: &[RequestPart], seconds: Range<SimTime>, recording: &Recording) -> Range<SimTime> {
    let (mut first, mut last) = (SimTime::FAR_FUTURE, SimTime::ZERO);
    for record in parts.iter().flat_map(|part| &part.facts).filter_map(|fact| recording.fact(*fact)) {
        if let Fact::RequestsFailed(failed) = &record.fact {
            (first, last) = (first.min(failed.first_sent), last.max(failed.last_sent));
        }
    }
    let start =
        if seconds.contains(&first) && first < seconds.start + SECOND { first } else { seconds.start };
    let end = if seconds.contains(&last) && seconds.end <= last + SECOND { last } else { seconds.end };
    start..end
}
