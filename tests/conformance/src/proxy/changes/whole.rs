//! The whole simulation, with its polls in the recorded phase: which statuses come between which polls, and that their
//! windows end at a poll.
use std::collections::{BTreeMap, BTreeSet};

use sim_core::Recording;
use sim_core::model::{ContainerEvent, Fact, TaskState};

use super::{ChangeRun, Kind, Span, late, recorded};
use crate::cases::Comparison;

/// A program that ends this close to a poll may lose a request or not, and one poll's losses may reach this far into the
/// time of the next.
const MARGIN_MS: i64 = 1_000;

/// What happens to a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Change {
    Runs,
    ToldToStop,
    Ends,
}

/// One poll in the recording and in the simulation.
#[derive(Clone, Copy)]
struct Poll {
    asked: i64,
    in_use: i64,
    simulated: i64,
}

/// None if the machine's load has moved a change of a task across a poll, or if a program ended too close to one.
pub(super) fn compare(run: &ChangeRun, recording: &Recording) -> Option<Comparison> {
    let polls = polls(run);
    let (real, ours) = (recorded_changes(run), simulated_changes(run, recording));
    let is_close = |changes: &[(Change, i64)], from: i64, to: i64| {
        changes.iter().any(|(change, at)| *change == Change::Ends && (from - MARGIN_MS..=to).contains(at))
    };
    let before = |changes: &[(Change, i64)], time: i64| {
        let mut counts = BTreeMap::<Change, usize>::new();
        changes
            .iter()
            .filter(|(_, at)| *at < time)
            .for_each(|(change, _)| *counts.entry(*change).or_default() += 1);
        counts
    };
    let is_alike = |poll: &Poll| {
        before(&real, poll.asked) == before(&ours, poll.simulated)
            && !is_close(&real, poll.asked, poll.in_use + MARGIN_MS)
            && !is_close(&ours, poll.simulated, poll.simulated)
    };
    if !polls.iter().all(is_alike) {
        return None;
    }
    let (real, ours) = (run.spans(), simulated_spans(recording));
    let mut comparison = Comparison::default();
    for pair in polls.windows(2) {
        let [earlier, poll] = [pair[0], pair[1]];
        // Without retries, failures are known exactly; late answers only by the second.
        let margin = if run.has_retries() { MARGIN_MS } else { 0 };
        let expected = kinds(&real, earlier.in_use + MARGIN_MS, poll.asked);
        let found = kinds(&ours, earlier.simulated + margin, poll.simulated - 1);
        let is_long_enough = earlier.in_use + MARGIN_MS < poll.asked;
        if is_long_enough {
            comparison.expect(expected == found, "statuses before a poll", || {
                format!("until {} ms: recorded {expected:?}, simulated {found:?}", poll.asked)
            });
        }
        let at_the_end = kinds(&real, poll.asked - MARGIN_MS, poll.asked);
        let ours_at_the_end = kinds(&ours, poll.simulated - MARGIN_MS - margin, poll.simulated - 1);
        if is_long_enough && earlier.in_use + 2 * MARGIN_MS < poll.asked {
            comparison.expect(at_the_end == ours_at_the_end, "statuses that last until a poll", || {
                format!("at {} ms: recorded {at_the_end:?}, simulated {ours_at_the_end:?}", poll.asked)
            });
        }
    }
    (comparison != Comparison::default()).then_some(comparison)
}

/// Checks that the recorded losses of each kind are within those of the simulation in several phases. A loaded machine
/// makes windows longer, so half as many again are allowed, and two margins.
pub(super) fn compare_counts(run: &ChangeRun, recordings: &[Recording]) -> Comparison {
    let mut comparison = Comparison::default();
    let simulated: Vec<Vec<Span>> = recordings.iter().map(simulated_spans).collect();
    let slack = u64::from(run.rate) * (2 * MARGIN_MS / 1_000).cast_unsigned();
    for kind in [Kind::NoRoute, Kind::Gateway] {
        let count = |spans: &Vec<Span>| {
            spans.iter().filter(|span| span.kind == kind).map(|span| span.count).sum::<u64>()
        };
        let (real, ours): (u64, Vec<u64>) = (count(&run.spans()), simulated.iter().map(count).collect());
        let is_within = ours.iter().any(|ours| real <= ours * 3 / 2 + slack)
            && ours.iter().any(|ours| *ours <= real * 3 / 2 + slack);
        comparison.expect(is_within, "number of requests", || {
            format!("{kind:?}: recorded {real}, simulated {ours:?}")
        });
    }
    comparison
}

/// The recorded polls during the requests, and the one before.
fn polls(run: &ChangeRun) -> Vec<Poll> {
    let (interval, phase) = (i64::from(run.poll_s) * 1_000, run.phase());
    let asks: Vec<i64> = run.asks().filter(|asked| *asked <= run.requests.last).collect();
    let poll = |(place, asked): (usize, &i64)| {
        let next = asks.get(place + 1).copied().unwrap_or(i64::MAX);
        let mut changes =
            run.servers.iter().filter_map(|servers| Some((servers.ms?, ChangeRun::in_use(servers)?)));
        let change = changes.find(|(seen, _)| (*asked..next).contains(&i64::from(*seen)));
        let simulated = phase + (asked - phase + interval / 2).div_euclid(interval) * interval;
        Poll { asked: *asked, in_use: change.map_or(*asked, |(_, in_use)| in_use.max(*asked)), simulated }
    };
    asks.iter().enumerate().map(poll).collect()
}

fn recorded_changes(run: &ChangeRun) -> Vec<(Change, i64)> {
    let of_task = |(name, task): (&String, &super::recording::Task)| {
        let times = [task.runs_from(), task.runs_until(), run.end_of(name)];
        let changes = [Change::Runs, Change::ToldToStop, Change::Ends].into_iter().zip(times);
        changes.filter_map(|(change, at)| Some((change, at?)))
    };
    run.tasks.iter().flat_map(of_task).collect()
}

fn simulated_changes(run: &ChangeRun, recording: &Recording) -> Vec<(Change, i64)> {
    let mut changes = BTreeMap::new();
    for record in recording.facts.iter().filter(|record| recorded(record.time) >= run.requests.first) {
        let change = if let Fact::TaskState { task, to: TaskState::Running, .. } = record.fact {
            (task, Change::Runs)
        } else if let Fact::TaskDesired { task, to: TaskState::Shutdown | TaskState::Remove, .. } =
            record.fact
        {
            (task, Change::ToldToStop)
        } else if let Fact::Container { task, event: ContainerEvent::Exited { .. }, .. } = record.fact {
            (task, Change::Ends)
        } else {
            continue;
        };
        changes.entry(change).or_insert(recorded(record.time));
    }
    changes.into_iter().map(|((_, change), at)| (change, at)).collect()
}

fn simulated_spans(recording: &Recording) -> Vec<Span> {
    let failed = recording.facts.iter().filter_map(|record| {
        let Fact::RequestsFailed(failed) = &record.fact else { return None };
        let kind = Kind::of(recording.proxy_failure(record.id).and_then(|failure| failure.status));
        Some(Span {
            kind,
            from: recorded(failed.first_sent),
            to: recorded(failed.last_sent),
            count: failed.count,
        })
    });
    failed.chain(recording.tallies.iter().flat_map(late)).collect()
}

/// The kinds of requests that were sent in a period.
fn kinds(spans: &[Span], from: i64, to: i64) -> BTreeSet<Kind> {
    spans.iter().filter(|span| span.from <= to && from <= span.to).map(|span| span.kind).collect()
}
