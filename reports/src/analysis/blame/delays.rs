//! Late answers and slow periods, and the blame for them.
//!
//! No fact says why an answer was late. So the suspect is what requests failed for at that time, or else the latest command or
//! fault, and the experiments decide.

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap};
use sim_core::metrics::impact::{LatencyRise, RequestOutcomes};
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::model::{Fact, ObjectId, TrafficId};

use super::affected::{AffectedRequests, Measure, count_slower, second_of, users};
use super::entries::{entries, traffic_starts};
use super::experiment::{Checked, Experiments, Wanted};
use super::{Blame, Blames};

/// Users' requests that one cause has delayed: either all that were late, or those of one slow period.
#[derive(Default)]
pub(crate) struct Delay {
    pub(crate) blame: Blame,
    pub(crate) requests: AffectedRequests,
    /// The late and the overdue requests. A slow period has none, so that each is counted once.
    pub(crate) outcomes: RequestOutcomes,
    /// The rise in a slow period.
    pub(crate) rise: Option<LatencyRise>,
    /// None unless the causes of this run are checked.
    pub(crate) checked: Option<Checked>,
}

/// The delays of a run in order, and the runs that are still needed to check them.
pub(crate) fn checked_delays(recording: &Recording) -> (Vec<Delay>, Wanted) {
    let mut delays = with_suspects(recording);
    let blames: Vec<Blame> = delays.iter().map(|delay| delay.blame).collect();
    let Some(experiments) = Experiments::of(recording, &blames) else { return (merged(delays), Vec::new()) };
    for delay in &mut delays {
        delay.blame = experiments.corrected(delay.blame, &delay.requests).unwrap_or(delay.blame);
    }
    let mut delays = merged(delays);
    for delay in &mut delays {
        delay.checked = Some(experiments.checked(delay.blame, &delay.requests));
    }
    (delays, experiments.into_wanted())
}

/// The slow periods, and the late requests of each source from one timeline entry to the next, each with its suspect.
fn with_suspects(recording: &Recording) -> Vec<Delay> {
    let late = late_requests(recording);
    let slow = slow_answers(recording);
    if late.is_empty() && slow.is_empty() {
        return Vec::new();
    }
    let suspects = Suspects::of(recording);
    let mut by_phase = SortedMap::<_, Delay>::new();
    for ((source, second), outcomes) in late {
        let delay = by_phase.entry((source, suspects.phase(second))).or_insert_with(|| Delay {
            blame: suspects.at(source, second),
            requests: AffectedRequests::new(Measure::NotInTime),
            ..Delay::default()
        });
        delay.requests.add_seconds(source, second..second + 1, outcomes.harmed());
        delay.outcomes.add(&outcomes);
    }
    let mut delays: Vec<Delay> = by_phase.into_values().collect();
    let step = recording.series().map_or(1, |series| series.step().as_secs());
    for (requests, rise) in slow {
        let Some((source, span)) = requests.spans().pop_first() else { continue };
        let blame = suspects.at(source, span.start + step - 1);
        delays.push(Delay { blame, requests, rise: Some(rise), ..Delay::default() });
    }
    delays
}

/// Joins the late requests that have the same blame, and sorts all delays by their start.
fn merged(mut delays: Vec<Delay>) -> Vec<Delay> {
    delays.sort_indirect_by_key(|delay| (delay.rise.is_some(), delay.blame));
    delays.dedup_by(|next, delay| {
        let is_alike = next.rise.is_none() && next.blame == delay.blame;
        if is_alike {
            delay.requests = std::mem::take(&mut delay.requests).join(&next.requests);
            delay.outcomes.add(&next.outcomes);
        }
        is_alike
    });
    delays.sort_by_cached_key(|delay| delay.requests.period().start);
    delays
}

/// What may have delayed requests. A phase lasts from one command, fault or start of traffic to the next.
struct Suspects {
    /// The first second of each phase, in order.
    phases: Vec<u64>,
    /// The commands and faults, by their seconds.
    entries: SortedMap<u64, Blame>,
    /// The blame for the first failed requests of each source in each phase.
    failures: SortedMap<(TrafficId, usize), Blame>,
}

impl Suspects {
    fn of(recording: &Recording) -> Self {
        let entries = entries(recording, &[]).into_iter();
        let entries: SortedMap<_, _> =
            entries.map(|(id, entry)| (second_of(entry.time), Blame::on(id))).collect();
        let mut phases: Vec<u64> =
            traffic_starts(recording).iter().map(|start| second_of(start.time)).collect();
        phases.extend(entries.keys());
        phases.sort_indirect();
        let mut suspects = Suspects { phases, entries, failures: SortedMap::new() };
        let blames = Blames::of(recording);
        for record in &recording.facts {
            if let Fact::RequestsFailed(failed) = &record.fact {
                let phase = suspects.phase(second_of(failed.first_sent));
                suspects.failures.entry((failed.traffic, phase)).or_insert(blames.of_requests(record.id));
            }
        }
        suspects
    }

    fn phase(&self, second: u64) -> usize {
        self.phases.partition_point(|start| *start <= second)
    }

    fn at(&self, source: TrafficId, second: u64) -> Blame {
        let latest_entry = self.entries.range(..=second).next_back().map(|(_, blame)| blame);
        self.failures.get(&(source, self.phase(second))).or(latest_entry).copied().unwrap_or_default()
    }
}

/// The late and the overdue requests of users, by their source and the second in which they were sent.
pub(crate) fn late_requests(recording: &Recording) -> SortedMap<(TrafficId, u64), RequestOutcomes> {
    let mut late = SortedMap::new();
    if recording.tallies.iter().all(|tally| tally.total().late() + tally.total().under_way() == 0) {
        return late;
    }
    for (source, total) in recording.impact().into_iter().flat_map(|service| service.sources) {
        // The oldest of the requests in flight are taken to be the overdue ones.
        let mut overdue_left = total.overdue;
        for (start, counts) in recording.tallies[source.index()].seconds() {
            let mut outcomes = RequestOutcomes::default();
            outcomes.late = counts.late();
            outcomes.overdue = counts.under_way().min(overdue_left);
            overdue_left -= outcomes.overdue;
            if outcomes.harmed() > 0 {
                late.insert((source, second_of(start)), outcomes);
            }
        }
    }
    late
}

/// For each slow period of users' requests, its rise and the answers that are nearer to the raised latency than to the usual one.
pub(crate) fn slow_answers(recording: &Recording) -> Vec<(AffectedRequests, LatencyRise)> {
    let Some(series) = recording.series() else { return Vec::new() };
    let mut answers = Vec::new();
    for source in users(recording) {
        for slow in series.slow_periods(source) {
            let limit = round_limit(slow.rise);
            let last = SimTime::from_nanos(slow.period.end.as_nanos().saturating_sub(1));
            let seconds = second_of(slow.period.start)..second_of(last) + 1;
            let mut requests = AffectedRequests::new(Measure::SlowerThan(limit));
            requests.add_seconds(
                source,
                seconds,
                count_slower(&series.traffic_during(source, slow.period).latency, limit),
            );
            answers.push((requests, slow.rise));
        }
    }
    answers
}

/// The middle of a rise, rounded down to two significant digits.
fn round_limit(rise: LatencyRise) -> SimDuration {
    let middle = rise.from.as_millis().midpoint(rise.to.as_millis()).max(10);
    SimDuration::from_millis(middle - middle % 10_u64.pow(middle.ilog10() - 1))
}

/// The time series that further runs must record to be compared with this one. None unless it has a slow period.
#[must_use]
pub fn series_for_further_runs(recording: &Recording) -> Option<SeriesOptions> {
    let series = recording.series().filter(|_| !slow_answers(recording).is_empty())?;
    Some(SeriesOptions::with_step(series.step(), None, 0).ok()?.without_task_table())
}
