//! What happened to the requests of a trial, and why.
use std::cmp::Reverse;
use std::collections::BTreeMap;

use scenarios::cluster::secs;
use scenarios::sites::{Source, Way};
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::setup::ProxyKind;
use sim_core::model::{Fact, Failure, ObjectId, ProxyFailure, ProxyProblem, ServiceId, TaskState, TrafficId};
use sim_core::record::Recording;

use super::traffic::{CLIENT_TIMEOUT, DeclaredIn, PORT_LOAD, Stream};
use super::{End, ServiceOutcome};

/// The fewest requests in a row whose failure shows that a service does not answer at all.
const CONSECUTIVE_FAILURES_MIN: u64 = 10;
const NANOS_PER_SECOND: u64 = 1_000_000_000;
/// The problems of a proxy with which requests may not fail in reality.
const NOT_SIMULATED: [ProxyProblem; 3] =
    [ProxyProblem::NotSimulated, ProxyProblem::NoSwarmProvider, ProxyProblem::ContainersNotSimulated];

/// What happened to the requests to a service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestLoss {
    /// Requests per second.
    pub rate: u64,
    /// Requests sent in the seconds from the first to the last failure.
    pub sent: u64,
    /// How many of the `sent` requests were not answered.
    pub lost: u64,
    /// How many failed for each cause.
    pub causes: BTreeMap<&'static str, u64>,
    /// From when to when requests failed, counted from the deployment.
    pub span: (SimDuration, SimDuration),
    /// How long no request was answered at all.
    pub silence: SimDuration,
    /// True if requests still failed at the end.
    pub is_lasting: bool,
}

impl RequestLoss {
    /// True if the loss is negligible: fewer requests than are sent in a fifth of a second.
    #[must_use]
    pub fn is_small(&self) -> bool {
        self.lost * 5 < self.rate.max(PORT_LOAD / 2)
    }

    /// The time from the first to the last failure.
    #[must_use]
    pub fn length(&self) -> SimDuration {
        SimDuration::from_nanos(self.span.1.as_nanos() - self.span.0.as_nanos())
    }
}

/// What happened to the requests on one way to a service: a port, a route or a call. Absent for untested ways, whose
/// requests failed before the deployment, depend on something that is not simulated, or lost their sender or entry
/// node.
#[derive(Clone, Debug)]
pub struct WayOutcome {
    pub source: Source,
    pub traffic: TrafficId,
    /// Whether the old files, the new files or both declare the way. A new way fails until it opens.
    pub declared_in: DeclaredIn,
    pub loss: RequestLoss,
    /// True if no request was answered in the last second.
    pub ends_silent: bool,
    /// Why its requests failed, the most frequent cause first.
    pub causes: Vec<Cause>,
    /// Why a route or a call that worked before fails for good, although the service has all its tasks.
    pub cut_off: Option<Cause>,
}

/// Why requests failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    /// The proxy sent them to a task that had ended since its last poll.
    StillListed,
    /// The last poll of the proxy had found no running task.
    NotListed,
    /// The proxy had no working route.
    Proxy(ProxyProblem),
    /// They failed on the way to a task, or there.
    Other(Failure),
}

impl WayOutcome {
    /// True if failures on this way count as downtime of the deployment: the way is meant to stay, and is not cut
    /// off.
    pub fn counts(&self) -> bool {
        self.declared_in == DeclaredIn::Both && self.cut_off.is_none()
    }
}

impl Cause {
    fn of(failure: Failure, at_proxy: Option<&ProxyFailure>) -> Self {
        match at_proxy.map(|report| (report.problem, report.is_direct && report.ended.is_some())) {
            Some((Some(ProxyProblem::NoTask), _)) => Cause::NotListed,
            Some((Some(problem), _)) => Cause::Proxy(problem),
            Some((None, true)) => Cause::StillListed,
            Some((None, false)) | None => Cause::Other(failure),
        }
    }
}

/// The failed requests of one source that were sent in one second, and failed alike.
#[derive(Clone)]
pub struct FailureBatch {
    /// The second of the run.
    pub second: u64,
    count: u64,
    pub failure: Failure,
    pub cause: Cause,
    /// The service that was to answer in the end, behind any proxy or call. None if no task or route was chosen.
    pub upstream: Option<ServiceId>,
    /// True if a call of the program that got the requests has failed.
    pub is_of_call: bool,
    /// True if a proxy sent them to the address of a task that the managers no longer want at the end of the run.
    pub has_stale_address: bool,
    has_reached_proxy: bool,
}

/// The requests that were sent in one second, as far as they say something about the service.
#[derive(Clone, Copy)]
struct SecondTally {
    begins: SimTime,
    answered: u64,
    failed: u64,
}

/// Gives each service the outcomes of its ways since `start`, and the requests of the worst one.
pub(super) fn add_to(
    services: &mut SortedMap<String, ServiceOutcome>,
    streams: &[Stream],
    recording: &Recording,
    start: SimTime,
) {
    let mut failures = failures(recording);
    for stream in streams {
        let Some(service) = services.get_mut(&stream.sender.source.service) else { continue };
        let mut failed = failures.remove(&stream.id).unwrap_or_default();
        failed.retain(|batch| batch.second >= stream.counts_from);
        // A caller that ends is not the fault of the service, and a proxy that is down counts at its own port.
        let is_routed = stream.sender.source.route().is_some();
        failed.retain(
            |batch| if is_routed { batch.has_reached_proxy } else { batch.failure != Failure::ClientGone },
        );
        service.ways.extend(way_outcome(stream, &failed, service, recording, start));
    }
    for service in services.values_mut() {
        service.requests = service.worst_way().map(|way| way.loss.clone());
    }
}

/// The failed requests of each source.
pub fn failures(recording: &Recording) -> SortedMap<TrafficId, Vec<FailureBatch>> {
    let mut by_source: SortedMap<TrafficId, Vec<FailureBatch>> = SortedMap::new();
    for record in &recording.facts {
        let Fact::RequestsFailed(fact) = &record.fact else { continue };
        let at_proxy = recording.proxy_failure(record.id);
        let (failure, cause) = (fact.failure, Cause::of(fact.failure, at_proxy));
        let task = fact.task.and_then(|task| recording.census.task(task));
        let has_stale_address = at_proxy.is_some_and(|report| report.is_direct)
            && task.is_some_and(|task| task.desired > TaskState::Running);
        let upstream = at_proxy.and_then(|report| report.service).or(task.and_then(|task| task.service));
        let (first, last) = (fact.first_sent.as_nanos(), fact.last_sent.as_nanos());
        // The requests of one fact are taken to be evenly spaced.
        let spacing_nanos = ((last - first) / fact.count.saturating_sub(1).max(1)).max(1);
        let mut assigned = 0;
        for second in first / NANOS_PER_SECOND..=last / NANOS_PER_SECOND {
            let is_last = second == last / NANOS_PER_SECOND;
            let until = if is_last {
                fact.count
            } else {
                ((second + 1) * NANOS_PER_SECOND - first).div_ceil(spacing_nanos)
            };
            let count = until.min(fact.count) - assigned;
            assigned += count;
            let failed = FailureBatch {
                second,
                count,
                failure,
                cause,
                upstream,
                has_stale_address,
                is_of_call: fact.via.is_some(),
                has_reached_proxy: at_proxy.is_some(),
            };
            by_source.entry(fact.traffic).or_default().extend((count > 0).then_some(failed));
        }
    }
    by_source
}

/// Measures the requests of `stream` since `start`. `None` if they say nothing about the service; see [`WayOutcome`].
fn way_outcome(
    stream: &Stream,
    failed: &[FailureBatch],
    service: &ServiceOutcome,
    recording: &Recording,
    start: SimTime,
) -> Option<WayOutcome> {
    let (source, declared_in) = (&stream.sender.source, stream.sender.declared_in);
    let first_second = start.as_nanos() / NANOS_PER_SECOND;
    let has_proxy_problem = |problem| failed.iter().any(|batch| batch.cause == Cause::Proxy(problem));
    let has_worked =
        has_answered(stream, recording, start) && failed.iter().all(|batch| batch.second >= first_second);
    let has_moved = !service.is_down && stream.nodes.iter().any(|node| !service.nodes.contains(node));
    if !has_worked && declared_in != DeclaredIn::NewFiles
        || has_moved
        || NOT_SIMULATED.into_iter().any(has_proxy_problem)
    {
        return None;
    }
    let (seconds, end) = seconds(stream, failed, recording, start);
    let last_active = seconds.iter().rfind(|second| second.answered + second.failed > 0)?;
    if last_active.begins + secs(2) < end {
        return None;
    }
    let loss = loss(stream, &seconds, failed, service, start);
    let causes = causes_by_frequency(failed.iter());
    let last_second = last_active.begins.as_nanos() / NANOS_PER_SECOND;
    let final_cause =
        causes_by_frequency(failed.iter().filter(|batch| batch.second + 2 > last_second)).first().copied();
    // Each poll draws a network anew, so such a route fails now and then.
    let erratic_cause =
        has_proxy_problem(ProxyProblem::RandomNetwork).then_some(Cause::Proxy(ProxyProblem::RandomNetwork));
    let is_complete = service.end == End::Converged && !service.is_down;
    let cut_off = final_cause.filter(|_| loss.is_lasting).or(erratic_cause);
    let cut_off = cut_off.filter(|_| is_complete && !matches!(source.way, Way::Port(_)));
    let ends_silent = last_active.answered == 0;
    Some(WayOutcome {
        source: source.clone(),
        traffic: stream.id,
        declared_in,
        loss,
        ends_silent,
        causes,
        cut_off,
    })
}

/// True if requests were answered before the deployment, and by the service that they are meant for.
fn has_answered(stream: &Stream, recording: &Recording, start: SimTime) -> bool {
    let (tally, census) = (&recording.tallies[stream.id.index()], &recording.census);
    let before = tally.between(SimTime::ZERO, start);
    let services: SortedSet<_> =
        tally.answered_by().filter_map(|(task, _)| census.task(task)?.service).collect();
    before.answered > 0 && services.into_iter().any(|id| census.service_name(id) == stream.sender.old_service)
}

/// The seconds since the deployment whose requests have all ended, and when the next one would begin.
fn seconds(
    stream: &Stream,
    failed: &[FailureBatch],
    recording: &Recording,
    start: SimTime,
) -> (Vec<SecondTally>, SimTime) {
    let mut counts: SortedMap<u64, u64> = SortedMap::new();
    failed.iter().for_each(|batch| *counts.entry(batch.second).or_default() += batch.count);
    // Failures become facts up to a second later.
    let mut end = SimTime::from_secs((recording.ended.as_nanos() / NANOS_PER_SECOND).saturating_sub(1));
    let mut seconds = Vec::new();
    for (begins, tallied) in
        recording.tallies[stream.id.index()].seconds().filter(|(begins, _)| *begins >= start)
    {
        let failed = counts.get(&(begins.as_nanos() / NANOS_PER_SECOND)).copied().unwrap_or(0);
        let has_requests_in_flight = tallied.under_way() > 0 && begins + CLIENT_TIMEOUT > recording.ended;
        if has_requests_in_flight || begins >= end {
            end = end.min(begins);
            break;
        }
        seconds.push(SecondTally { begins, answered: tallied.answered, failed });
    }
    (seconds, end)
}

/// The causes of some failures, the most frequent first.
pub fn causes_by_frequency<'a>(failed: impl Iterator<Item = &'a FailureBatch>) -> Vec<Cause> {
    let mut counts: SortedMap<Cause, u64> = SortedMap::new();
    failed.for_each(|batch| *counts.entry(batch.cause).or_default() += batch.count);
    let mut causes: Vec<Cause> = counts.keys().copied().collect();
    causes.sort_indirect_by_key(|cause| Reverse(counts[cause]));
    causes
}

/// Sums up the requests from the first to the last second with a failure.
fn loss(
    stream: &Stream,
    seconds: &[SecondTally],
    failed: &[FailureBatch],
    service: &ServiceOutcome,
    start: SimTime,
) -> RequestLoss {
    let silence = longest_outage(stream, seconds, service, start);
    let mut loss = RequestLoss { rate: stream.rate, silence, ..RequestLoss::default() };
    let has_failures = |second: &SecondTally| second.failed > 0;
    let (Some(first), Some(last)) =
        (seconds.iter().position(has_failures), seconds.iter().rposition(has_failures))
    else {
        return loss;
    };
    for second in &seconds[first..=last] {
        loss.sent += second.answered + second.failed;
        loss.lost += second.failed;
    }
    let span = seconds[first].begins..=seconds[last].begins;
    for batch in failed.iter().filter(|batch| span.contains(&SimTime::from_secs(batch.second))) {
        *loss.causes.entry(batch.failure.cause().name()).or_default() += batch.count;
    }
    loss.span = (span.start().since(start), span.end().since(start) + secs(1));
    loss.is_lasting = last + 2 >= seconds.len() || service.not_serving > 0;
    loss
}

/// The longest time without any answer: whole seconds, and the shares of failed requests in the seconds around them. A
/// second in which the sender could not ask counts if no task ran or served.
fn longest_outage(
    stream: &Stream,
    seconds: &[SecondTally],
    service: &ServiceOutcome,
    start: SimTime,
) -> SimDuration {
    let is_down = |second: &SecondTally| {
        let middle = second.begins.since(start) + SimDuration::from_millis(500);
        let gaps = [service.down, service.not_listening];
        gaps.iter().flatten().any(|gap| (gap.from..gap.from + gap.length).contains(&middle))
    };
    let is_silent = |second: &SecondTally| second.answered == 0 && (second.failed > 0 || is_down(second));
    let failed_millis = |second: Option<&SecondTally>| {
        second.map_or(0, |second| second.failed * 1_000 / (second.failed + second.answered).max(1))
    };
    // A proxy that chooses at random can hit an ended task a few times in a row.
    let is_random = stream.sender.source.route().is_some_and(|route| route.kind == ProxyKind::Caddy);
    let min_seconds_for_proxy = if is_random && service.down.is_none() { 3 } else { 1 };
    // While a task serves, a few failures in a row may all have hit the other tasks.
    let min_outage_seconds =
        if service.gap().is_none() { CONSECUTIVE_FAILURES_MIN.div_ceil(stream.rate) as usize } else { 1 };
    let (mut longest_millis, mut run_start) = (0, 0_usize);
    for run in seconds.split(|second| !is_silent(second)) {
        if run.len() >= min_outage_seconds.max(min_seconds_for_proxy) {
            let before = run_start.checked_sub(1).and_then(|index| seconds.get(index));
            longest_millis = longest_millis.max(
                run.len() as u64 * 1_000
                    + failed_millis(before)
                    + failed_millis(seconds.get(run_start + run.len())),
            );
        }
        run_start += run.len() + 1;
    }
    SimDuration::from_millis(longest_millis)
}
