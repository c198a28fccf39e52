//! What becomes of the requests of a subject at the end of a run.

use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedSet};
use sim_core::model::{
    Fact, FactRecord, Failure, FailureDetail, HostId, ObjectId, ProxyFact, PublishMode, RequestsFailed,
    ServiceId, ServiceSpec, Subject, TrafficId,
};
use sim_core::traffic::{Counts, Tally};

use super::{LossKey, Losses, LostRequests, Reason, is_call};
use crate::Run;
use crate::analysis::blame::{Evidence, Flaw, has_route, is_client};

/// Requests still fail if they have done so this shortly before the end of a run.
const ONGOING: SimDuration = SimDuration::from_secs(2);
/// A source has recovered if it has been answered for this long, even if older requests are yet to time out.
const RECOVERY_SECONDS: u64 = 9;
/// How many seconds ago the latest requests were sent that have had the time to be answered.
const ANSWERED_WINDOW_SECONDS_AGO: [u64; 2] = [12, 2];

/// The requests of a source that still fail for one reason at the end of the run.
pub(crate) struct OngoingLoss {
    pub(crate) key: LossKey,
    /// The latest way in which they fail, with only the tasks and nodes at which they have last done so.
    pub(crate) latest: LostRequests,
    /// How many have failed in the same incident, in any way.
    pub(crate) count: u64,
    /// When the first of those was sent.
    pub(crate) since: SimTime,
    /// True if the source has stopped sending, although its requests would still fail.
    pub(crate) is_over: bool,
}

/// Decides which losses concern a subject.
struct Scope<'a> {
    run: &'a Run<'a>,
    subject: Subject,
    /// The host that the subject is, if any.
    host: Option<HostId>,
    /// The service that the subject is, or of which it is a task that has not ended.
    service: Option<ServiceId>,
    /// The last spec of `service`.
    spec: Option<&'a ServiceSpec>,
    /// The sources whose requests are meant for `service`.
    sources: SortedSet<TrafficId>,
}

impl<'a> Scope<'a> {
    fn of(subject: Subject, host: Option<HostId>, run: &'a Run<'a>) -> Self {
        let objects = &run.recording.census;
        let service = if let Subject::Service(service) = subject {
            Some(service)
        } else if let Subject::Task(task) = subject {
            objects.task(task).filter(|task| task.ended.is_none()).and_then(|task| task.service)
        } else {
            None
        };
        let sources =
            service.into_iter().flat_map(|service| sources(service, run)).map(|(id, _)| id).collect();
        let spec = service.and_then(|service| {
            run.recording.specs.until(&objects.service(service)?.name, run.recording.ended).next_back()
        });
        Scope { run, subject, host, service, spec, sources }
    }

    /// True if the subject sends the lost requests, should answer them, or is where they fail. `last` is their last fact.
    fn includes(&self, key: &LossKey, loss: &LostRequests, last: &RequestsFailed) -> bool {
        let source = &self.run.view.setup().traffic[key.traffic.index()];
        let latest = at_latest_places(loss, self.run);
        let is_sender = self.spec.is_some_and(|spec| is_client(spec, source));
        let is_target = loss.target.map(Subject::Service) == Some(self.subject);
        let fails_at_task = latest.tasks.iter().any(|task| Subject::Task(*task) == self.subject);
        let fails_at_host = self.host.is_some() && last.host.or(last.entry) == self.host;
        is_sender || is_target || fails_at_task || fails_at_host || self.should_answer(key, &latest, last)
    }

    /// True if the lost requests are meant for the service, and not for another task of it than the subject.
    fn should_answer(&self, key: &LossKey, latest: &LostRequests, last: &RequestsFailed) -> bool {
        if !self.sources.contains(&key.traffic) {
            return false;
        }
        let objects = &self.run.recording.census;
        let Subject::Task(task) = self.subject else { return true };
        // What fails at no task of the service concerns them all.
        let is_shared = last.task.and_then(|task| objects.task(task)?.service) != self.service;
        // Except at a port in host mode, which only leads to the task on its node.
        let source = &self.run.view.setup().traffic[key.traffic.index()];
        let mut ports =
            self.spec.into_iter().flat_map(|spec| &spec.endpoint).flat_map(|endpoint| &endpoint.ports);
        let task_host = objects.task(task).and_then(|task| Some(objects.node(task.node?)?.host));
        let is_elsewhere = key.via.is_none()
            && ports.any(|port| port.publish_mode == PublishMode::Host && port.published_port == source.port)
            && task_host.is_some_and(|host| !latest.entries.contains(&host));
        is_shared && !is_elsewhere
    }
}

impl Losses<'_> {
    /// The losses that go on at the end of the run, if they concern a subject, or the host that it is. Calls are only
    /// among them if no request of a user is.
    pub(crate) fn ongoing(&self, subject: Subject, host: Option<HostId>) -> Vec<OngoingLoss> {
        let run = self.run;
        let scope = Scope::of(subject, host, run);
        let mut ongoing = Vec::new();
        for (key, loss) in &self.by_key {
            if let Some(FactRecord { time, fact: Fact::RequestsFailed(last), .. }) =
                run.recording.fact(loss.last)
                && (is_recent(*time, run) || would_still_fail(last, run))
                && !has_recovered(last, run)
                && scope.includes(key, loss, last)
            {
                ongoing.push((key, loss));
            }
        }
        // The requests of users come first, and among them the latest and largest losses.
        ongoing.sort_indirect_by_key(|(key, loss)| {
            let last_second = loss.last_sent.since(SimTime::ZERO).as_secs();
            (is_call(key.traffic, run), std::cmp::Reverse((last_second, loss.sent.count)))
        });
        let only_calls = ongoing.first().is_some_and(|(key, _)| is_call(key.traffic, run));
        let mut listed = SortedSet::new();
        ongoing.retain(|(key, _)| {
            is_call(key.traffic, run) == only_calls && listed.insert((key.traffic, key.reason))
        });
        ongoing.into_iter().map(|(key, loss)| self.ongoing_loss(key, loss)).collect()
    }

    fn ongoing_loss(&self, key: &LossKey, loss: &LostRequests) -> OngoingLoss {
        let mut count = 0;
        let mut since = loss.first_sent;
        for (other_key, other_loss) in &self.by_key {
            if other_key.traffic == key.traffic && self.is_same_incident(other_key.reason, key.reason) {
                count += other_loss.sent.count;
                since = since.min(other_loss.first_sent);
            }
        }
        let is_over = self.run.recording.fact(loss.last).is_some_and(|last| !is_recent(last.time, self.run));
        OngoingLoss { key: *key, latest: at_latest_places(loss, self.run), count, since, is_over }
    }

    /// True if two reasons are equal, or both come from the set-up, whichever entries alter the symptom.
    fn is_same_incident(&self, left: Reason, right: Reason) -> bool {
        let is_inherent = |reason| matches!(self.cause(reason).evidence(), Some(Evidence::Inherent { .. }));
        let blames_setup = [left.blame.flaw, right.blame.flaw].contains(&Some(Flaw::Setup));
        left == right || blames_setup && is_inherent(left) && is_inherent(right)
    }
}

fn is_recent(time: SimTime, run: &Run<'_>) -> bool {
    run.recording.ended.since(time) <= ONGOING
}

/// A copy of `loss` with only the tasks and nodes at which its requests have last failed. Tasks and nodes take turns,
/// so the last fact alone does not show them all.
fn at_latest_places(loss: &LostRequests, run: &Run<'_>) -> LostRequests {
    let facts = run.recording.place(loss.last).map_or(&[][..], |place| &run.recording.facts[..=place]);
    let latest_facts =
        facts.iter().rev().take_while(|record| facts[facts.len() - 1].time <= record.time + ONGOING);
    let mut tasks = SortedSet::new();
    let mut entries = SortedSet::new();
    let mut last_kind = None;
    for record in latest_facts {
        let Fact::RequestsFailed(failed) = &record.fact else { continue };
        let kind = (failed.traffic, failed.via, failed.failure);
        if kind == *last_kind.get_or_insert(kind) {
            tasks.extend(failed.task.filter(|task| loss.tasks.contains(task)));
            entries.extend(failed.entry.filter(|host| loss.entries.contains(host)));
        }
    }
    LostRequests { tasks, entries, ..loss.clone() }
}

/// True if the `failed` requests have only timed out late: all that their source has sent since were answered.
fn has_recovered(failed: &RequestsFailed, run: &Run<'_>) -> bool {
    let [sent, now] = [failed.last_sent, run.recording.ended].map(|time| time.since(SimTime::ZERO).as_secs());
    let from = SimTime::from_secs((sent + 1).max(now.saturating_sub(RECOVERY_SECONDS)));
    // The latest ones may still be under way.
    [now, now.saturating_sub(ONGOING.as_secs())].map(SimTime::from_secs).into_iter().any(|to| {
        let later = run.recording.tallies[failed.traffic.index()].between(from, to.max(from));
        from + ONGOING <= to && later.sent > 0 && later.answered == later.sent
    })
}

/// True if the `failed` requests were among the last of their source, and nothing has happened since that could save
/// the next ones.
fn would_still_fail(failed: &RequestsFailed, run: &Run<'_>) -> bool {
    let recording = run.recording;
    let since = (failed.last_sent + SimDuration::from_secs(1)).min(recording.ended);
    let mut later = recording.facts.iter().rev().take_while(|record| failed.last_sent < record.time);
    let is_change = |record: &FactRecord| {
        matches!(record.fact, Fact::Container { .. } | Fact::Backends { .. } | Fact::ServiceUpdated { .. })
            || record.fact.fault().is_some()
    };
    // Time alone heals the others.
    let lasts = failed.detail() == Some(FailureDetail::NoRoute)
        || matches!(
            failed.failure,
            Failure::WrongPort
                | Failure::NoName
                | Failure::PortClosed
                | Failure::Hangs
                | Failure::Unreachable
                | Failure::EntrySilent
        );
    lasts
        && recording.tallies[failed.traffic.index()].between(since, recording.ended).sent == 0
        && !later.any(is_change)
        && recording.details().all(|event| {
            event.time <= failed.last_sent || !matches!(event.fact, Fact::Proxy(ProxyFact::Lists { .. }))
        })
}

/// The latest requests to a service, if they were all answered.
pub(crate) fn answered(service: ServiceId, run: &Run<'_>) -> Option<Counts> {
    let now = run.recording.ended.since(SimTime::ZERO).as_secs();
    let mut counts = Counts::default();
    let [from, to] = ANSWERED_WINDOW_SECONDS_AGO.map(|ago| SimTime::from_secs(now.saturating_sub(ago)));
    sources(service, run).for_each(|(_, tally)| counts.add(&tally.between(from, to)));
    (counts.sent > 0 && counts.answered == counts.sent).then_some(counts)
}

/// Requests that have waited much longer than usual. They only fail when their clients give up.
pub(crate) struct Overdue {
    pub(crate) source: TrafficId,
    pub(crate) count: u64,
    pub(crate) since: SimTime,
}

/// The overdue requests of the first source of a service that has any.
pub(crate) fn overdue(service: ServiceId, run: &Run<'_>) -> Option<Overdue> {
    sources(service, run).find_map(|(source, tally)| {
        let overdue_after = ONGOING + tally.latency(50).unwrap_or_default().times(2);
        let waiting = || {
            tally.seconds().filter(|(sent, counts)| {
                counts.under_way() > 0 && *sent + overdue_after <= run.recording.ended
            })
        };
        let since = waiting().next()?.0;
        let count = waiting().map(|(_, counts)| counts.under_way()).sum::<u64>();
        Some(Overdue { source, count, since })
    })
}

/// The sources whose requests are meant for a service, directly or through a proxy.
pub(crate) fn sources<'a>(service: ServiceId, run: &Run<'a>) -> impl Iterator<Item = (TrafficId, &'a Tally)> {
    let recording = run.recording;
    let setup = run.view.setup();
    let name = run.recording.census.service_name(service);
    let all =
        recording.tallies.iter().enumerate().map(|(index, tally)| (TrafficId::from_index(index), tally));
    all.filter(move |(id, tally)| {
        let source = &setup.traffic[id.index()];
        let is_behind_proxy = || {
            let mut routes =
                recording.specs.until(&name, recording.ended).map(|spec| has_route(spec, source, recording));
            let had_route = routes.try_fold(false, |any, has| Some(any | has?))?;
            let Some((task, _)) = tally.answered_by().next_back() else { return Some(had_route) };
            Some(recording.census.task(task)?.service == Some(service))
        };
        source.service == name || is_behind_proxy() == Some(true)
    })
}
