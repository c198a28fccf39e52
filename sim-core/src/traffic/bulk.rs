//! Counts the requests of a steady period in bulk, for fast-forward.
//!
//! While the cluster jumps, its sources first go on as usual. The requests that end meanwhile are a *sample*. Then the sources
//! pause, and each gets as many copies of its sample as it would have sent. A pause ends where a sample no longer holds: when a
//! program begins to listen or to hang, a source ends, or the rate has changed enough to change the queues. Programs that are
//! nearly saturated have no steady state that a sample could show, so their requests are all simulated.
use std::ops::Range;

use super::losses::Losses;
use super::meter::LoadIntegrals;
use super::server::Server;
use super::source::RequestSource;
use super::tally::Tally;
use super::{Step, TrafficEngine};
use crate::kernel::{SimDuration, SimTime, SortedMap};
use crate::model::setup::Load;
use crate::model::{Failure, ObjectId, TrafficId};

const SECOND: SimDuration = SimDuration::from_secs(1);
/// The fewest requests in a sample, and the fewest of each source.
const SAMPLE_MIN: u64 = 840;
const SOURCE_SAMPLE_MIN: u64 = 24;
/// A sample is large enough for about so many of the errors that programs make at random, unless that takes more than `SAMPLE_MAX`.
const ERRORS_PER_SAMPLE: u64 = 200;
const SAMPLE_MAX: u64 = 200_000;
/// The pause between two looks at a sample.
const LOOK_INTERVAL: SimDuration = SimDuration::from_secs(2);
/// The utilization in percent up to which queues hardly matter, and that from which a program counts as saturated.
const IDLE_PERCENT: u64 = 25;
const SATURATED_PERCENT: u64 = 80;
/// By how many percent the rate may differ from that of its sample if queues matter.
const RATE_TOLERANCE_PERCENT: u64 = 10;
/// A rate that varies is counted in parts of this length, or longer ones if they would have fewer than `COPIES_MIN` samples.
const PART_LENGTH: SimDuration = SimDuration::from_secs(1_800);
const COPIES_MIN: u64 = 8;

/// The state of counting in bulk.
#[derive(Clone, Debug)]
pub(super) struct Bulk {
    /// The end of the cluster's jump.
    until: SimTime,
    /// The latest period in which the sources have paused.
    pub(super) pause: Range<SimTime>,
    start: Option<Box<SampleStart>>,
}

impl Default for Bulk {
    fn default() -> Self {
        Bulk { until: SimTime::ZERO, pause: SimTime::ZERO..SimTime::ZERO, start: None }
    }
}

impl Bulk {
    pub(super) fn pause_length(&self) -> SimDuration {
        self.pause.end.since(self.pause.start)
    }
}

/// All counts at the beginning of a sample.
#[derive(Clone, Debug)]
struct SampleStart {
    time: SimTime,
    tallies: Vec<Tally>,
    losses: Losses,
    loads: LoadIntegrals,
}

/// The requests that have ended in a period.
struct Sample {
    period: Range<SimTime>,
    /// One for each source.
    tallies: Vec<Tally>,
    losses: Losses,
}

impl TrafficEngine {
    /// The cluster jumps by `length`, and its proxies do not poll meanwhile.
    pub(crate) fn postpone_polls(&mut self, length: SimDuration) {
        for proxy in self.proxies.values_mut() {
            proxy.next_poll = proxy.next_poll.map(|next| next + length);
        }
    }

    /// The cluster does not change from `now` on for `length`.
    pub(crate) fn fast_forward(&mut self, now: SimTime, length: SimDuration) {
        self.bulk.until = now + length;
        self.bulk.start = None;
        if self.has_sources() {
            self.look_again(now.rounded_down(SECOND) + SECOND);
        }
    }

    /// Begins a sample, lets it grow, or counts the coming period from it.
    pub(super) fn look_at_sample(&mut self) {
        let now = self.now;
        if !self.sources.iter().any(|source| self.will_send(source)) {
            return;
        }
        let Some(start) = self.bulk.start.take() else { return self.begin_sample() };
        if !self.is_large_enough(&start) {
            self.bulk.start = Some(start);
            return self.look_again(now + LOOK_INTERVAL);
        }
        let tallies =
            self.sources.iter().zip(&start.tallies).map(|(source, earlier)| source.tally.since(earlier));
        let sample = Sample {
            period: start.time..now,
            tallies: tallies.collect(),
            losses: self.losses.since(&start.losses),
        };
        let end = self.end_of_whole_copies(&sample, self.end_of_validity(&sample).rounded_down(SECOND));
        // A pause of a few samples would save little.
        if end.since(now) < now.since(start.time).times(2) {
            return self.begin_sample();
        }
        self.bulk.pause = now..end;
        self.count_in_bulk(&sample, &start.loads);
        self.later(end, Step::EndsPause);
    }

    /// Lets the sources go on. The next sample begins when as many requests are in flight as before.
    pub(super) fn end_pause(&mut self) {
        let length = self.bulk.pause_length();
        let mut longest_request = SimDuration::ZERO;
        for source in &mut self.sources {
            source.postpone_connections(length);
            let client = &source.plan.client;
            longest_request = longest_request.max(client.timeout.times(u64::from(client.retries) + 1));
        }
        self.look_again((self.now + longest_request).rounded_down(SECOND) + SECOND);
    }

    fn begin_sample(&mut self) {
        self.bulk.start = Some(Box::new(SampleStart {
            time: self.now,
            tallies: self.sources.iter().map(|source| source.tally.totals()).collect(),
            losses: self.losses.clone(),
            loads: self.meter.as_ref().map(|meter| meter.load_integrals(self.now)).unwrap_or_default(),
        }));
        self.look_again(self.now + LOOK_INTERVAL);
    }

    fn look_again(&mut self, time: SimTime) {
        if time < self.bulk.until {
            self.later(time, Step::Samples);
        }
    }

    /// True if a source of users sends requests during the rest of the jump.
    fn will_send(&self, source: &RequestSource) -> bool {
        self.now < source.ends
            && source.plan.load != Load::OnDemand
            && source.expected_requests(self.now, source.ends.min(self.bulk.until)) != Some(0)
    }

    fn is_large_enough(&self, start: &SampleStart) -> bool {
        let mut total = 0;
        for (source, earlier) in
            self.sources.iter().zip(&start.tallies).filter(|(source, _)| self.will_send(source))
        {
            // Clients in tasks send nothing while no task runs.
            let due = source.expected_requests(start.time, self.now).unwrap_or(0);
            let count = due.max(source.tally.total().sent - earlier.total().sent);
            if count < SOURCE_SAMPLE_MIN && self.now.since(start.time) < PART_LENGTH.times(48) {
                return false;
            }
            total += count.max(SOURCE_SAMPLE_MIN);
        }
        let error_rates = self.servers.all_running().map(|server| u64::from(server.error_rate.0));
        let rarest = error_rates.filter(|rate| *rate > 0).min();
        total >= rarest.map_or(0, |ppm| ERRORS_PER_SAMPLE * 1_000_000 / ppm).clamp(SAMPLE_MIN, SAMPLE_MAX)
    }

    /// The time up to which the requests will fare as those of a sample. It may be in the past.
    fn end_of_validity(&self, sample: &Sample) -> SimTime {
        let utilization = self.utilization_percent(sample);
        if utilization >= SATURATED_PERCENT || sample.losses.has_any(&[Failure::TooSlow, Failure::QueueFull])
        {
            return self.now;
        }
        let mut end = self.bulk.until;
        for server in self.servers.all_running() {
            end = end.min(server.next_change(sample.period.start).unwrap_or(end));
        }
        for source in self.sources.iter().filter(|source| sample.period.start < source.ends) {
            end = end.min(source.ends);
            if let Some(curve) = &source.curve
                && utilization > 0
            {
                let [from, to] = [sample.period.start, self.now].map(|time| time.since(source.began));
                let rate = curve.mean(from, to);
                let margin = rate * RATE_TOLERANCE_PERCENT / 100;
                let low = if utilization <= IDLE_PERCENT { 0 } else { rate - margin };
                let high = (rate + margin).max(rate * IDLE_PERCENT / utilization);
                end = end.min(curve.leaves(to, low, high).map_or(end, |age| source.began + age));
            }
        }
        end
    }

    /// The latest whole second up to `end` by which the busiest source of users would have sent a whole number of samples.
    fn end_of_whole_copies(&self, sample: &Sample, end: SimTime) -> SimTime {
        let sending = self.sources.iter().zip(&sample.tallies).filter(|(source, _)| self.will_send(source));
        let busiest =
            sending.map(|(source, tally)| (source, tally.total().sent)).max_by_key(|(_, sent)| *sent);
        let Some((source, sampled @ 1..)) = busiest.filter(|_| end > self.now) else { return end };
        let sample_seconds = sample.period.end.since(sample.period.start).as_secs();
        let copies_within =
            |seconds: u64| match source.expected_requests(self.now, self.now + SECOND.times(seconds)) {
                Some(expected) => expected / sampled,
                None => seconds / sample_seconds,
            };
        // A binary search for the second in which the last copy is complete.
        let (mut low, mut high) = (0, end.since(self.now).as_secs());
        let copies = copies_within(high);
        while low < high {
            let middle = low.midpoint(high);
            (low, high) = if copies_within(middle) < copies { (middle + 1, high) } else { (low, middle) };
        }
        self.now + SECOND.times(high)
    }

    /// The highest utilization during a sample among the programs that work on a limited number of requests, rounded up. A long
    /// queue counts as full, whatever keeps the program from its work.
    fn utilization_percent(&self, sample: &Sample) -> u64 {
        let length = u128::from(sample.period.end.since(sample.period.start).as_nanos());
        let mut answers = SortedMap::new();
        for (task, count) in sample.tallies.iter().flat_map(Tally::answered_by) {
            *answers.entry(task).or_insert(0) += count;
        }
        let mut highest = 0;
        for (task, count) in answers {
            let Some(server) = self.servers.get(task) else { continue };
            let Some(at_once) = server.behaviour.at_once else { continue };
            let busy = u128::from(count) * u128::from(server.behaviour.takes.mean().as_nanos());
            let percent = (100 * busy).div_ceil(length * u128::from(at_once.max(1))) as u64;
            let has_long_queue = server.waiting_count > at_once.saturating_mul(10).saturating_add(10);
            highest = highest.max(if has_long_queue { 100 } else { percent });
        }
        highest
    }

    /// Adds the copies of a sample that stand for the pause.
    fn count_in_bulk(&mut self, sample: &Sample, loads_before: &LoadIntegrals) {
        let pause = self.bulk.pause.clone();
        let (mut users_sampled, mut users_counted) = (0, 0);
        let mut all_parts = Vec::new();
        for (source, tally) in self.sources.iter().zip(&sample.tallies) {
            let parts =
                if self.will_send(source) { parts_of(source, tally, sample, &pause) } else { Vec::new() };
            if !parts.is_empty() {
                users_sampled += tally.total().sent;
                users_counted += tally.total().sent * parts.iter().map(|(_, copies)| copies).sum::<u64>();
            }
            all_parts.push(parts);
        }
        let mean_copies = rounded_quotient(users_counted, users_sampled);
        for (index, (mut parts, tally)) in all_parts.into_iter().zip(&sample.tallies).enumerate() {
            let (id, source) = (TrafficId::from_index(index), &mut self.sources[index]);
            // Programs call others as often as users call them.
            if source.plan.load == Load::OnDemand && tally.total().sent > 0 {
                parts.push((pause.clone(), mean_copies));
            }
            source.tally.add_copies(tally, &parts);
            self.losses.add_copies(&sample.losses, id, &parts);
            if let Some(meter) = &mut self.meter {
                meter.add_copies(id, tally, &parts);
            }
        }
        if let Some(meter) = &mut self.meter {
            meter.add_copies_of_load(loads_before, &pause, mean_copies);
        }
    }
}

/// The parts of a pause, each with the number of copies of its sample that a source of users would have sent in it.
fn parts_of(
    source: &RequestSource,
    tally: &Tally,
    sample: &Sample,
    pause: &Range<SimTime>,
) -> Vec<(Range<SimTime>, u64)> {
    let sampled = tally.total().sent;
    if sampled == 0 {
        return Vec::new();
    }
    let sample_length = sample.period.end.since(sample.period.start);
    let copies_until = |time: SimTime| match source.expected_requests(pause.start, time) {
        Some(expected) => rounded_quotient(expected, sampled),
        None => rounded_quotient(time.since(pause.start).as_secs(), sample_length.as_secs()),
    };
    let mut parts = Vec::new();
    let (mut start, mut end, mut earlier_copies) = (pause.start, pause.start, 0);
    while end < pause.end {
        end = if source.curve.is_some() { (end + PART_LENGTH).min(pause.end) } else { pause.end };
        let copies = copies_until(end) - earlier_copies;
        if copies >= COPIES_MIN || end == pause.end {
            parts.push((start..end, copies));
            (start, earlier_copies) = (end, earlier_copies + copies);
        }
    }
    parts
}

fn rounded_quotient(dividend: u64, divisor: u64) -> u64 {
    (dividend + divisor / 2).checked_div(divisor).unwrap_or(0)
}

impl Server {
    /// The first time after `since` at which it treats requests differently than before: it listens, warms up, or hangs.
    fn next_change(&self, since: SimTime) -> Option<SimTime> {
        let warm_up = self.behaviour.slow_start.map_or(SimDuration::ZERO, |start| start.lasts);
        let starts = (since < self.listens_from || since.since(self.listens_from) < warm_up)
            .then_some(self.listens_from);
        let hangs = self.behaviour.hangs_after.map(|age| self.started + age).filter(|time| since < *time);
        starts.into_iter().chain(hangs).min()
    }
}
