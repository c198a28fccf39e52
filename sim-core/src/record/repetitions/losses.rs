//! Merges the facts about requests that fail in the same way for the same reason.
use std::net::Ipv4Addr;

use super::loops::Replica;
use super::{Loops, QuietSpans, Repetitions, place};
use crate::kernel::{BitSet, SimTime, SortedMap};
use crate::metrics::Origins;
use crate::model::{
    Fact, FactId, FactRecord, Failure, HostId, ProxyFailure, RequestsFailed, TaskId, TrafficId,
};
use crate::record::lookups::proxy_failure;

/// What the facts that are merged have in common.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Kind {
    span: SimTime,
    origin: Option<FactId>,
    cause: Party<FactId>,
    sources: (TrafficId, Option<TrafficId>),
    failure: Failure,
    entry: Option<HostId>,
    backend: Party<(Option<TaskId>, Option<Ipv4Addr>)>,
    /// Only if the failure is about the way there.
    host: Option<HostId>,
    /// The failure at a proxy, without its times.
    at_proxy: Option<ProxyFailure>,
}

/// One thing, or the like of it at any task of a loop.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Party<T> {
    One(T),
    Loop(Replica),
}

/// Of each kind, keeps the first fact and the last, and merges those in between into the latest of them. Returns the indices
/// of the facts that are no longer needed.
pub(super) fn merge(
    facts: &mut [FactRecord],
    origins: &Origins,
    (spans, loops): (&QuietSpans, &Loops<'_>),
    repetitions: &mut Repetitions,
) -> BitSet {
    let kind = |record: &FactRecord| {
        let Fact::RequestsFailed(failed) = &record.fact else { return None };
        let cause = place(facts, record.cause).and_then(|index| loops.replica_of_fact(&facts[index].fact));
        let backend = failed.task.and_then(|task| loops.replica(task));
        let without_times = |at_proxy: &ProxyFailure| ProxyFailure {
            ended: at_proxy.ended.and(Some(SimTime::ZERO)),
            next_poll: at_proxy.next_poll.and(Some(SimTime::ZERO)),
            ..*at_proxy
        };
        Some(Kind {
            span: spans.around(failed.first_sent, record.time)?,
            origin: origins.nearest(record.id),
            cause: cause.map_or(Party::One(record.cause), Party::Loop),
            sources: (failed.traffic, failed.via),
            failure: failed.failure,
            entry: failed.entry,
            backend: backend.map_or(Party::One((failed.task, failed.address)), Party::Loop),
            host: failed.host.filter(|_| failed.failure == Failure::Unreachable),
            at_proxy: proxy_failure(facts, record.id).map(without_times),
        })
    };
    let mut kinds = SortedMap::<Kind, Vec<usize>>::new();
    for (index, record) in facts.iter().enumerate() {
        if let Some(kind) = kind(record) {
            kinds.entry(kind).or_default().push(index);
        }
    }
    let mut merged = BitSet::default();
    for indices in kinds.values() {
        let [_, others @ .., sum, _] = &indices[..] else { continue };
        let (earlier, [sum, ..]) = facts.split_at_mut(*sum) else { continue };
        let Fact::RequestsFailed(all) = &mut sum.fact else { continue };
        for index in others {
            let Fact::RequestsFailed(other) = &earlier[*index].fact else { continue };
            add(all, other);
            // The earlier list is the long one.
            let mut tasks = repetitions.merged.remove(&earlier[*index].id).unwrap_or_default();
            tasks.extend(other.task.filter(|task| Some(*task) != all.task));
            let known = repetitions.merged.entry(sum.id).or_default();
            if tasks.len() > known.len() {
                std::mem::swap(known, &mut tasks);
            }
            known.append(&mut tasks);
            merged.insert(*index);
        }
    }
    merged
}

fn add(all: &mut RequestsFailed, other: &RequestsFailed) {
    all.count += other.count;
    all.first_sent = all.first_sent.min(other.first_sent);
    all.last_sent = all.last_sent.max(other.last_sent);
    all.address = all.address.filter(|address| other.address == Some(*address));
    all.host = all.host.filter(|host| other.host == Some(*host));
}
