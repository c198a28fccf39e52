//! Lost requests, and the update or fault that caused the loss.
//!
//! Facts record failures second by second. Here, all requests of one source that failed in the same way for the same
//! reason are one entry. The reason is what `blame` says, told as an update if that was under way.
mod context;

mod delays;
mod ongoing;

use std::sync::Arc;

use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::setup::{Load, Traffic};
use sim_core::model::{
    Fact, FactId, FactRecord, Failure, FailureDetail, HostId, NetworkId, ObjectId, ProxyFailure,
    ProxyProblem, RequestsFailed, ServiceId, TaskId, TrafficId,
};

pub(crate) use self::ongoing::{OngoingLoss, Overdue, answered, overdue, sources};

use crate::Run;
use crate::analysis::backends::{NodeBackend, StaleBackends, stale};
use crate::analysis::blame::{
    AffectedRequests, Blame, Blames, Cause, Experiments, Measure, Unit, second_of, target,
};
use crate::analysis::fault_groups::FaultIndex;
use crate::analysis::updates::{ServiceUpdate, updates};

/// How long after an update a proxy can still lose requests during it, as far as readers are concerned.
const PROXY_LAG: SimDuration = SimDuration::from_secs(60);

/// The properties that lost requests of one entry share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LossKey {
    pub(crate) reason: Reason,
    pub(crate) traffic: TrafficId,
    pub(crate) failure: Failure,
    pub(crate) detail: Option<FailureDetail>,
    pub(crate) via: Option<TrafficId>,
    pub(crate) at_proxy: Option<ProxyPart>,
}

/// What the failures at a proxy share that are reported together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ProxyPart {
    pub(crate) service: Option<ServiceId>,
    status: Option<u16>,
    problems: [Option<ProxyProblem>; 2],
    network: Option<NetworkId>,
    has_ended: bool,
}

impl ProxyPart {
    pub(crate) fn of(failure: &ProxyFailure) -> Self {
        let ProxyFailure { service, status, problem, poll_problem, network, ended, .. } = *failure;
        ProxyPart { service, status, problems: [problem, poll_problem], network, has_ended: ended.is_some() }
    }
}

impl LossKey {
    fn of(record: &FactRecord, failed: &RequestsFailed, reason: Reason, run: &Run<'_>) -> Self {
        LossKey {
            reason,
            traffic: failed.traffic,
            failure: failed.failure,
            detail: failed.detail(),
            via: failed.via,
            at_proxy: run.recording.proxy_failure(record.id).map(ProxyPart::of),
        }
    }

    /// The source whose request failed. It can be a call made to answer the lost requests.
    pub(crate) fn failing_source<'a>(&self, run: &Run<'a>) -> &'a Traffic {
        &run.view.setup().traffic[self.via.unwrap_or(self.traffic).index()]
    }
}

/// Why requests were lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Reason {
    pub(crate) blame: Blame,
    /// The update that the blamed command has begun, by its index, if the requests were sent during it.
    pub(crate) update: Option<usize>,
}

/// Requests that were lost in the same way.
#[derive(Clone, Debug, Default)]
pub(crate) struct LostRequests {
    pub(crate) sent: AffectedRequests,
    /// The service that failed to answer.
    pub(crate) target: Option<ServiceId>,
    pub(crate) first_sent: SimTime,
    pub(crate) last_sent: SimTime,
    pub(crate) tasks: SortedSet<TaskId>,
    pub(crate) entries: SortedSet<HostId>,
    /// The outdated backends of nodes, each with the time of the last request sent to it.
    pub(crate) stale: SortedMap<NodeBackend, SimTime>,
    /// The last fact about these requests.
    pub(crate) last: FactId,
    /// All facts about them.
    pub(crate) facts: Vec<FactId>,
}

/// All losses of a run, or of one of its sources.
#[derive(Clone)]
pub(crate) struct Losses<'a> {
    pub(crate) run: &'a Run<'a>,
    /// The source to which the losses are restricted, if any.
    pub(crate) only_source: Option<TrafficId>,
    pub(crate) updates: Vec<ServiceUpdate>,
    pub(crate) stale: StaleBackends,
    /// All faults of the run, even if nothing was lost.
    pub(crate) faults: FaultIndex,
    experiments: Option<Arc<Experiments<'a>>>,
    /// In the order of their first requests.
    pub(crate) by_key: Vec<(LossKey, LostRequests)>,
}

/// The requests of users that have failed for one reason.
pub(crate) struct UsersLoss<'a> {
    pub(crate) cause: Cause<'a>,
    pub(crate) requests: AffectedRequests,
    /// The facts about them, in order.
    pub(crate) facts: Vec<FactId>,
    pub(crate) reason: Reason,
}

impl<'a> Losses<'a> {
    /// Groups the failed requests of a run, and sorts the groups by their first request.
    pub(crate) fn collect(run: &'a Run<'a>) -> Self {
        let faults = FaultIndex::of(run.recording);
        let only_source = None;
        if run.recording.tallies.iter().all(|tally| tally.total().failed() == 0) {
            let (updates, stale, experiments, by_key) = Default::default();
            return Losses { run, only_source, updates, stale, faults, experiments, by_key };
        }
        let updates = updates(run.recording);
        let blames = Blames::of(run.recording);
        let mut by_key = SortedMap::<LossKey, LostRequests>::new();
        let with_reason = |record: &'a FactRecord| {
            let Fact::RequestsFailed(failed) = &record.fact else { return None };
            let blame = blames.of_requests(record.id);
            let target = target(record, failed, run.recording);
            let lag = run.recording.proxy_failure(record.id).map_or(SimDuration::ZERO, |_| PROXY_LAG);
            let is_during = |update: &ServiceUpdate| {
                update.command.map(Blame::on) == Some(blame) && update.concerns(target, failed, lag)
            };
            Some((record, failed, target, Reason { blame, update: updates.iter().position(is_during) }))
        };
        let failures: Vec<_> = run.recording.facts.iter().filter_map(with_reason).collect();
        // A command whose losses outlast its update has one heading for them all.
        let outlasting: SortedSet<Blame> = failures
            .iter()
            .filter(|(.., reason)| reason.update.is_none())
            .map(|(.., reason)| reason.blame)
            .collect();
        for (record, failed, target, reason) in failures {
            let update = reason.update.filter(|_| !outlasting.contains(&reason.blame));
            let key = LossKey::of(record, failed, Reason { update, ..reason }, run);
            let new = || LostRequests { target, first_sent: failed.first_sent, ..LostRequests::default() };
            let lost = by_key.entry(key).or_insert_with(new);
            lost.add(record, failed);
            lost.tasks
                .extend(run.recording.repetitions().merged_into(record.id).into_iter().flatten().copied());
        }
        let mut by_key: Vec<(LossKey, LostRequests)> = by_key.into_iter().collect();
        by_key.sort_indirect_by_key(|(key, loss)| (loss.first_sent, *key));
        let stale = StaleBackends::of(run.recording, None);
        let experiments = blames.experiments(run.recording).map(Arc::new);
        Losses { run, only_source, updates, stale, faults, experiments, by_key }
    }

    /// A copy without the losses of all other sources.
    pub(crate) fn only(&self, source: TrafficId) -> Self {
        let mut copy = Losses { only_source: Some(source), ..self.clone() };
        copy.by_key.retain(|(key, _)| key.traffic == source);
        copy
    }

    /// The failed requests of users, by reason. Those of the last second have no fact yet, and go with the latest loss of
    /// their source if that was still going on. The others are returned beside the losses.
    pub(crate) fn of_users(&self) -> (Vec<UsersLoss<'_>>, AffectedRequests) {
        let recording = self.run.recording;
        let mut by_reason = SortedMap::<Reason, AffectedRequests>::new();
        let mut unexplained = AffectedRequests::default();
        for (index, tally) in recording.tallies.iter().enumerate() {
            let source = TrafficId::from_index(index);
            let failing = tally.seconds().filter(|(_, counts)| counts.failed() > 0);
            let Some((last, _)) = failing.last().filter(|_| !is_call(source, self.run)) else { continue };
            let losses = || self.by_key.iter().filter(|(key, _)| key.traffic == source);
            let mut unlisted = tally.total().failed();
            for (key, loss) in losses() {
                let requests = by_reason.entry(key.reason).or_default();
                *requests = std::mem::take(requests).join(&loss.sent);
                unlisted = unlisted.saturating_sub(loss.sent.count);
            }
            if unlisted > 0 {
                let second = second_of(last);
                let ongoing = losses()
                    .filter(|(_, loss)| loss.sent.is_near((source, second)))
                    .max_by_key(|(_, loss)| loss.last);
                let requests = ongoing.and_then(|(key, _)| by_reason.get_mut(&key.reason));
                requests.unwrap_or(&mut unexplained).add_seconds(source, second..second + 1, unlisted);
            }
        }
        let facts = |reason| {
            let of_users = self.of_reason(reason).filter(|(key, _)| !is_call(key.traffic, self.run));
            let mut facts: Vec<FactId> = of_users.flat_map(|(_, loss)| &loss.facts).copied().collect();
            facts.sort_indirect();
            facts
        };
        let loss = |(reason, requests)| UsersLoss {
            cause: self.cause(reason),
            requests,
            facts: facts(reason),
            reason,
        };
        (by_reason.into_iter().map(loss).collect(), unexplained)
    }

    pub(crate) fn of_reason(&self, reason: Reason) -> impl Iterator<Item = &(LossKey, LostRequests)> {
        self.by_key.iter().filter(move |(key, _)| key.reason == reason)
    }

    pub(crate) fn most_common_failure(&self, reason: Reason) -> Option<&(LossKey, LostRequests)> {
        self.of_reason(reason).max_by_key(|(_, loss)| loss.sent.count)
    }

    /// The number of requests and calls that a reason has cost.
    pub(crate) fn count(&self, reason: Reason) -> u64 {
        self.of_reason(reason).map(|(_, loss)| loss.sent.count).sum()
    }

    /// The reason that has cost the most. None if nothing was lost.
    pub(crate) fn main_reason(&self) -> Option<Reason> {
        self.reasons().into_iter().max_by_key(|reason| self.count(*reason))
    }

    /// The number of failed requests that have no fact yet. Failures become facts at the end of their second.
    pub(crate) fn unlisted(&self) -> u64 {
        let tallies = self.run.recording.tallies.iter().enumerate();
        let tallies =
            tallies.filter(|(index, _)| self.only_source.is_none_or(|source| source.index() == *index));
        let failed: u64 = tallies.map(|(_, tally)| tally.total().failed()).sum();
        failed.saturating_sub(self.by_key.iter().map(|(_, lost)| lost.sent.count).sum())
    }

    /// The update during which, or before the end of which, some requests were first lost.
    pub(crate) fn update_of(&self, key: &LossKey, loss: &LostRequests) -> Option<&ServiceUpdate> {
        let is_its_update = |update: &&ServiceUpdate| {
            update.command == key.reason.blame.entry && update.ended.is_none_or(|end| loss.first_sent <= end)
        };
        key.reason
            .update
            .map(|index| &self.updates[index])
            .or_else(|| self.updates.iter().find(is_its_update))
    }

    /// The blame of a reason, with the evidence of the experiments for all requests that it has cost.
    pub(crate) fn cause(&self, reason: Reason) -> Cause<'_> {
        let check = |runs: &Experiments<'_>| runs.checked(reason.blame, &self.failed_requests(reason, None));
        Cause {
            blame: reason.blame,
            checked: self.experiments.as_deref().map(check),
            unit: Unit::Requests(Measure::Failed),
            recording: self.run.recording,
            faults: &self.faults,
        }
    }

    /// What led to the losses, in order of the first lost request.
    pub(crate) fn reasons(&self) -> Vec<Reason> {
        let mut seen = SortedSet::new();
        self.by_key.iter().map(|(key, _)| key.reason).filter(|reason| seen.insert(*reason)).collect()
    }

    /// The number of requests that the source sent in the affected seconds.
    pub(crate) fn sent(&self, key: &LossKey, loss: &LostRequests) -> u64 {
        let second = SimDuration::from_secs(1);
        let begin = SimTime::from_secs(loss.first_sent.as_nanos() / second.as_nanos());
        let tally = &self.run.recording.tallies[key.traffic.index()];
        tally.between(begin, loss.last_sent + SimDuration::from_nanos(1)).sent
    }

    /// The name of the target service.
    pub(crate) fn service(&self, key: &LossKey) -> &str {
        let behind_proxy = key.at_proxy.and_then(|part| self.run.recording.census.service(part.service?));
        behind_proxy.map_or(&key.failing_source(self.run).service, |service| &service.name)
    }

    /// The requests that a reason has cost `only_source`, or all sources. Calls only count if no request of a user
    /// failed.
    pub(crate) fn failed_requests(&self, reason: Reason, only_source: Option<TrafficId>) -> AffectedRequests {
        let is_selected =
            |key: &LossKey| key.reason == reason && only_source.is_none_or(|source| source == key.traffic);
        let losses = self.by_key.iter().filter(|(key, _)| is_selected(key));
        let (calls, others): (Vec<_>, Vec<_>) = losses.partition(|(key, _)| is_call(key.traffic, self.run));
        let counted = if others.is_empty() { calls } else { others };
        counted.into_iter().fold(AffectedRequests::default(), |all, (_, loss)| all.join(&loss.sent))
    }
}

impl LostRequests {
    fn add(&mut self, record: &FactRecord, failed: &RequestsFailed) {
        self.last = record.id;
        self.facts.push(record.id);
        self.sent.add(failed);
        self.first_sent = self.first_sent.min(failed.first_sent);
        self.last_sent = self.last_sent.max(failed.last_sent);
        self.tasks.extend(failed.task);
        self.entries.extend(failed.entry);
        if let Some(known) = stale(failed) {
            let sent = self.stale.entry(known).or_insert(failed.first_sent);
            *sent = failed.first_sent.max(*sent);
        }
    }
}

/// True for requests that programs send to answer others.
pub(crate) fn is_call(source: TrafficId, run: &Run<'_>) -> bool {
    run.view.setup().traffic[source.index()].load == Load::OnDemand
}
