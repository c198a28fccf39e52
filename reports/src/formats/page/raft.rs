//! The data of the Raft view: roles, timers, logs and messages. `views/RaftData.ts` of the page reads it.
mod detail;
mod entries;

use serde_json::Value;
use sim_core::capture::{Fate, LogState, ManagerState, MessageBody, RaftCapture, RaftMessage, TimerRun};
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap};
use sim_core::model::HostId;

use self::detail::Detail;
use super::json::{Json, Table, object};
use super::micros;
use super::rows::{Distinct, NONE, differences, id, number, time};
use crate::Run;

/// The number of messages that decide who leads, and of runs of timers, that the page has at most: the latest ones.
const LATEST_MAX: usize = 3_000;

/// The data of the Raft view. Null unless the run was captured.
pub(super) fn raft(run: &Run<'_>) -> Json {
    let Some((capture, _)) = run.view.capture() else { return Value::Null.into() };
    let capture = &capture.raft;
    let detail = Detail::of(run, capture);
    let (messages, votes_since) = messages(capture, &detail);
    let (entries, says, changes) = entries::entries(run, capture, &detail);
    let mut voters = Distinct::default();
    let states = capture.managers.iter().map(|(at, host, state)| manager(at, host, state, &mut voters));
    object! {
        "states": differences(states),
        "groups": voters.values,
        "timers": timers(capture),
        "logs": logs(capture, &detail),
        "entries": entries,
        "says": says,
        "changes": changes,
        "messages": messages,
        "gaps": detail.gaps.iter().map(|(from, to)| [micros(*from), micros(*to)]).collect::<Vec<_>>(),
        "since": micros(votes_since.max(capture.managers.since()).max(capture.logs.since())),
    }
}

/// Time, host, role (none if it does not run), term, vote, leader, and the groups of those that have voted for it, of
/// those that have refused, and of the voters.
fn manager(
    at: SimTime,
    host: HostId,
    state: Option<&ManagerState>,
    groups: &mut Distinct<Vec<i64>>,
) -> [i64; 9] {
    let Some(state) = state else { return [time(at), id(host), NONE, 0, NONE, NONE, NONE, NONE, NONE] };
    let [granted, refused] = [true, false].map(|answer| {
        let ballots = state.ballots.iter().filter(|(_, is_granted)| *is_granted == answer);
        groups.index(ballots.map(|(voter, _)| id(*voter)).collect())
    });
    let voters = groups.index(state.voters.iter().map(|voter| id(*voter)).collect());
    let [vote, leader] = [state.vote, state.leader].map(|host| host.map_or(NONE, id));
    [time(at), id(host), state.role as i64, number(state.term), vote, leader, granted, refused, voters]
}

/// A row for each run of a timer: when it was set, how much later it fires, host, full length, repeats, interval.
fn timers(capture: &RaftCapture) -> Table {
    let span = |span: SimDuration| number(span.as_nanos() / 1_000);
    let mut runs: Vec<&TimerRun> = capture.timers().collect();
    runs.drain(..runs.len().saturating_sub(LATEST_MAX));
    runs.sort_indirect_by_key(|run| run.set);
    differences(runs.iter().map(|run| {
        let set = time(run.set);
        let fires = time(run.fires);
        [set, fires - set, id(run.host), span(run.length), number(run.repeats), span(run.every)]
    }))
}

/// For each host: time, the last index in memory and on the disk, the commit index, the terms of the first two, the
/// snapshot, and the history (none without a log).
fn logs(capture: &RaftCapture, detail: &Detail) -> Json {
    let mut by_host: SortedMap<HostId, Vec<(SimTime, Option<&LogState>)>> = SortedMap::new();
    for (at, host, state) in capture.logs.iter() {
        by_host.entry(host).or_default().push((at, state));
    }
    let row = |(at, state): (SimTime, Option<&LogState>)| {
        let Some(LogState { log, last, stored, commit, snapshot, .. }) = state else {
            return [time(at), 0, 0, 0, 0, 0, 0, NONE];
        };
        let values = [last.index, stored.index, *commit, last.term, stored.term, *snapshot, (*log).into()];
        std::array::from_fn(|place| if place == 0 { time(at) } else { number(values[place - 1]) })
    };
    let hosts = by_host.len();
    let of_host = |(host, states)| {
        Json::List(vec![id(host).into(), differences(detail.thin(states, hosts).map(row)).into()])
    };
    Json::List(by_host.into_iter().map(of_host).collect())
}

/// The messages in the order in which they were sent, and the time from which none about leadership is missing.
fn messages(capture: &RaftCapture, detail: &Detail) -> (Table, SimTime) {
    let (mut votes, others): (Vec<&RaftMessage>, Vec<&RaftMessage>) =
        capture.messages().partition(|message| message.body.is_about_leadership());
    let dropped = votes.drain(..votes.len().saturating_sub(LATEST_MAX)).map(|message| message.sent).max();
    let since = dropped.unwrap_or_default().max(capture.messages_since()[0]);
    votes.extend(others.into_iter().filter(|message| detail.covers(message.sent)));
    votes.sort_indirect_by_key(|message| message.sent);
    (differences(votes.into_iter().map(message)), since)
}

/// The row of a message: when it was sent, receiver, sender, kind, index, number of entries, how many of the last
/// entries are not committed, how long it took (none if it has not arrived), fate and term.
fn message(message: &RaftMessage) -> [i64; 10] {
    let (kind, values) = match message.body {
        MessageBody::Vote { last } => (0, [last, 0, 0]),
        MessageBody::Ballot { granted } => (1, [granted.into(), 0, 0]),
        MessageBody::Append { previous, count, commit } => {
            (2, [previous, count, previous + count - commit.min(previous + count)])
        }
        MessageBody::Accepted { index } => (3, [index, 0, 0]),
        MessageBody::Rejected { index } => (4, [index, 0, 0]),
        MessageBody::Heartbeat { commit } => (5, [commit, 0, 0]),
        MessageBody::Snapshot { last } => (6, [last, 0, 0]),
        MessageBody::TimeoutNow => (7, [0, 0, 0]),
    };
    let fate = match message.fate {
        Fate::Handled => 0,
        Fate::Missing => 1,
        Fate::Unsent => 2,
        Fate::Stale => 3,
        Fate::InLease => 4,
        Fate::Unverified => 5,
        Fate::Refused => 6,
    };
    let sent = time(message.sent);
    let [index, count, open] = values.map(number);
    let took = message.arrived.map_or(NONE, |arrived| time(arrived) - sent);
    [sent, id(message.to), id(message.from), kind, index, count, open, took, fate, number(message.term)]
}
