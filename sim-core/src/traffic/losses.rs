//! Groups failed requests, so that one fact covers all equal ones within a second.
//!
//! Requests are equal if they share source, failure, task, entry node and call. The fact names the cause of the first
//! one, as the earliest sign of the problem.
use std::ops::Range;

use super::request::{FailedAttempt, TrafficRequest};
use crate::kernel::{SimDuration, SimTime, SortedMap, StateDigest};
use crate::model::{FactId, Failure, HostId, ProxyFailure, RequestsFailed, TaskId, TrafficId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    traffic: TrafficId,
    failure: Failure,
    via: Option<TrafficId>,
    task: Option<TaskId>,
    entry: Option<HostId>,
    at_proxy: Option<ProxyFailure>,
    is_error_response: bool,
}

#[derive(Clone, Copy, Debug)]
struct Group {
    count: u64,
    first_sent: SimTime,
    last_sent: SimTime,
    failed_attempt: FailedAttempt,
}

/// The failures that no fact has recorded yet.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct Losses(
    #[digest(items = _0.iter().map(|(key, group)| (key.traffic, (key.failure.name(), group.count))))]
    SortedMap<Key, Group>,
);

impl Losses {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn add(&mut self, request: &TrafficRequest, failed_attempt: FailedAttempt) {
        let (traffic, sent) = (request.source, request.first_sent);
        let at_proxy = request.proxy_failure(failed_attempt);
        let FailedAttempt { failure, entry, target, via, is_error_response, .. } = failed_attempt;
        let key = Key {
            traffic,
            failure,
            via,
            task: target.map(|target| target.task),
            entry,
            at_proxy,
            is_error_response,
        };
        let empty = Group { count: 0, first_sent: sent, last_sent: sent, failed_attempt };
        let group = self.0.entry(key).or_insert(empty);
        group.count += 1;
        group.first_sent = group.first_sent.min(sent);
        group.last_sent = group.last_sent.max(sent);
    }

    /// The failures that were added after it was as `earlier`.
    pub(super) fn since(&self, earlier: &Losses) -> Losses {
        let mut added = Losses::default();
        for (key, group) in self.0.iter() {
            let count = group.count - earlier.0.get(key).map_or(0, |group| group.count);
            added.0.extend((count > 0).then_some((*key, Group { count, ..*group })));
        }
        added
    }

    /// True if a request has failed in one of these ways.
    pub(super) fn has_any(&self, failures: &[Failure]) -> bool {
        self.0.keys().any(|key| failures.contains(&key.failure))
    }

    /// Adds the failures of a source in a `sample`, which was taken from these, as often as each of the `parts` of a pause says.
    pub(super) fn add_copies(&mut self, sample: &Losses, source: TrafficId, parts: &[(Range<SimTime>, u64)]) {
        let Some((last, _)) = parts.last() else { return };
        let copies: u64 = parts.iter().map(|(_, copies)| copies).sum();
        for (key, sampled) in sample.0.iter().filter(|(key, _)| key.traffic == source) {
            let group = self.0.get_mut(key).expect("no fact records failures during a jump");
            group.count += sampled.count * copies;
            group.last_sent = last.end - SimDuration::from_millis(1);
        }
    }

    /// The number of failures per source.
    pub(super) fn counts(&self) -> SortedMap<TrafficId, u64> {
        let mut counts = SortedMap::new();
        self.0.iter().for_each(|(key, group)| *counts.entry(key.traffic).or_default() += group.count);
        counts
    }

    /// Takes all groups with their causes, in a fixed order.
    pub(super) fn take(&mut self) -> Vec<(FactId, RequestsFailed, Option<ProxyFailure>)> {
        let groups = std::mem::take(&mut self.0);
        let fact = |(key, group): (Key, Group)| {
            let FailedAttempt { because, target, .. } = group.failed_attempt;
            let failed = RequestsFailed {
                traffic: key.traffic,
                failure: key.failure,
                via: key.via,
                count: group.count,
                first_sent: group.first_sent,
                last_sent: group.last_sent,
                entry: key.entry,
                task: key.task,
                host: target.map(|target| target.host),
                // This is how `RequestsFailed::detail` recognizes an error response.
                address: target.filter(|_| !key.is_error_response).map(|target| target.address),
            };
            (because, failed, key.at_proxy)
        };
        groups.into_iter().map(fact).collect()
    }
}
