//! What happened to the requests of a trial, and why.
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use scenarios::cluster::secs;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::ProxyKind;
use sim_core::model::{Fact, Failure, ObjectId, ProxyFailure, ProxyProblem, TrafficId};
use sim_core::record::Recording;

/// The fewest requests in a row whose failure shows that a service does not answer at all.
const SERIES_MIN: u64 = 10;
use super::traffic::{Asked, CLIENT_TIMEOUT, PORT_LOAD, Stream};
use super::{End, ServiceOutcome};
use crate::inputs::users::{Source, Way};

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
    /// Those of them that were not answered.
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

/// What a run has shown about one way to a service. Ways of which it has shown nothing have none: their requests failed
/// before the deployment already, depend on something that is not simulated, or lost their sender or their entry node.
#[derive(Clone, Debug)]
pub(crate) struct WayOutcome {
    pub(crate) source: Source,
    pub(crate) traffic: TrafficId,
    /// Which files ask for it. A way that only the new ones have fails until it opens.
    pub(crate) asked: Asked,
    pub(crate) loss: RequestLoss,
    /// True if no request was answered in the last second.
    pub(crate) ends_silent: bool,
    /// Why its requests failed, the most frequent cause first.
    pub(crate) causes: Vec<Cause>,
    /// Why a route or a call that worked before fails for good, although the service has all its tasks.
    pub(crate) cut_off: Option<Cause>,
}

/// Why requests failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cause {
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
    /// True if its failures are those of the deployment: the way is meant to stay, and it is not cut off.
    pub(crate) fn counts(&self) -> bool {
        self.asked == Asked::Always && self.cut_off.is_none()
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
struct Failed {
    second: u64,
    count: u64,
    failure: Failure,
    cause: Cause,
    has_reached_proxy: bool,
}

/// The requests that were sent in one second, as far as they say something about the service.
#[derive(Clone, Copy)]
struct Second {
    begins: SimTime,
    answered: u64,
    failed: u64,
}

/// Gives each service the outcomes of its ways since `start`, and the requests of the worst one.
pub(super) fn add_to(
    services: &mut BTreeMap<String, ServiceOutcome>,
    streams: &[Stream],
    recording: &Recording,
    start: SimTime,
) {
    let mut failures = failures(recording);
    for stream in streams {
        let Some(service) = services.get_mut(&stream.sender.source.service) else { continue };
        let mut failed = failures.remove(&stream.id).unwrap_or_default();
        // A caller that ends is not the fault of the service, and a proxy that is down counts at its own port.
        let is_routed = stream.sender.source.route().is_some();
        failed
            .retain(|one| if is_routed { one.has_reached_proxy } else { one.failure != Failure::ClientGone });
        service.ways.extend(way(stream, &failed, service, recording, start));
    }
    for service in services.values_mut() {
        service.requests = service.worst_way().map(|way| way.loss.clone());
    }
}

/// Why the requests of each source have failed, the most frequent cause first.
pub(crate) fn failure_causes(recording: &Recording) -> BTreeMap<TrafficId, Vec<Cause>> {
    failures(recording).into_iter().map(|(source, failed)| (source, ranked(failed.iter()))).collect()
}

/// The failed requests of each source.
fn failures(recording: &Recording) -> BTreeMap<TrafficId, Vec<Failed>> {
    let mut all: BTreeMap<TrafficId, Vec<Failed>> = BTreeMap::new();
    for record in &recording.facts {
        let Fact::RequestsFailed(fact) = &record.fact else { continue };
        let at_proxy = recording.proxy_failure(record.id);
        let (failure, cause) = (fact.failure, Cause::of(fact.failure, at_proxy));
        let (first, last) = (fact.first_sent.as_nanos(), fact.last_sent.as_nanos());
        // They are taken to be evenly spaced.
        let step = ((last - first) / fact.count.saturating_sub(1).max(1)).max(1);
        let mut done = 0;
        for second in first / NANOS_PER_SECOND..=last / NANOS_PER_SECOND {
            let is_last = second == last / NANOS_PER_SECOND;
            let until =
                if is_last { fact.count } else { ((second + 1) * NANOS_PER_SECOND - first).div_ceil(step) };
            let count = until.min(fact.count) - done;
            done += count;
            let failed = Failed { second, count, failure, cause, has_reached_proxy: at_proxy.is_some() };
            all.entry(fact.traffic).or_default().extend((count > 0).then_some(failed));
        }
    }
    all
}

fn way(
    stream: &Stream,
    failed: &[Failed],
    service: &ServiceOutcome,
    recording: &Recording,
    start: SimTime,
) -> Option<WayOutcome> {
    let (source, asked) = (&stream.sender.source, stream.sender.asked);
    let first = start.as_nanos() / NANOS_PER_SECOND;
    let has = |problem| failed.iter().any(|one| one.cause == Cause::Proxy(problem));
    let has_worked = has_answered(stream, recording, start) && failed.iter().all(|one| one.second >= first);
    let has_moved = !service.is_down && stream.nodes.iter().any(|node| !service.nodes.contains(node));
    if !has_worked && asked != Asked::After || has_moved || NOT_SIMULATED.into_iter().any(has) {
        return None;
    }
    let (seconds, end) = seconds(stream, failed, recording, start);
    let last_heard = seconds.iter().rfind(|second| second.answered + second.failed > 0)?;
    if last_heard.begins + secs(2) < end {
        return None;
    }
    let loss = loss(stream, &seconds, failed, service, start);
    let causes = ranked(failed.iter());
    let last = last_heard.begins.as_nanos() / NANOS_PER_SECOND;
    let lasting = ranked(failed.iter().filter(|one| one.second + 2 > last)).first().copied();
    // Each poll draws a network anew, so such a route fails now and then.
    let is_erratic = has(ProxyProblem::RandomNetwork).then_some(Cause::Proxy(ProxyProblem::RandomNetwork));
    let is_complete = service.end == End::Converged && !service.is_down;
    let cut_off = lasting.filter(|_| loss.is_lasting).or(is_erratic);
    let cut_off = cut_off.filter(|_| is_complete && !matches!(source.way, Way::Port(_)));
    let ends_silent = last_heard.answered == 0;
    Some(WayOutcome { source: source.clone(), traffic: stream.id, asked, loss, ends_silent, causes, cut_off })
}

/// True if requests were answered before the deployment, and by the service that they are meant for.
fn has_answered(stream: &Stream, recording: &Recording, start: SimTime) -> bool {
    let (tally, census) = (&recording.tallies[stream.id.index()], &recording.census);
    let before = tally.between(SimTime::ZERO, start);
    let services: BTreeSet<_> =
        tally.answered_by().filter_map(|(task, _)| census.task(task)?.service).collect();
    before.answered > 0 && services.into_iter().any(|id| census.service_name(id) == stream.sender.former)
}

/// The seconds since the deployment whose requests have all ended, and when the next one would begin.
fn seconds(
    stream: &Stream,
    failed: &[Failed],
    recording: &Recording,
    start: SimTime,
) -> (Vec<Second>, SimTime) {
    let mut counts: BTreeMap<u64, u64> = BTreeMap::new();
    failed.iter().for_each(|one| *counts.entry(one.second).or_default() += one.count);
    // Failures become facts up to a second later.
    let mut end = SimTime::from_secs((recording.ended.as_nanos() / NANOS_PER_SECOND).saturating_sub(1));
    let mut seconds = Vec::new();
    for (begins, tallied) in
        recording.tallies[stream.id.index()].seconds().filter(|(begins, _)| *begins >= start)
    {
        let failed = counts.get(&(begins.as_nanos() / NANOS_PER_SECOND)).copied().unwrap_or(0);
        let is_open = tallied.under_way() > 0 && begins + CLIENT_TIMEOUT > recording.ended;
        if is_open || begins >= end {
            end = end.min(begins);
            break;
        }
        seconds.push(Second { begins, answered: tallied.answered, failed });
    }
    (seconds, end)
}

/// The causes of some failures, the most frequent first.
fn ranked<'a>(failed: impl Iterator<Item = &'a Failed>) -> Vec<Cause> {
    let mut counts: BTreeMap<Cause, u64> = BTreeMap::new();
    failed.for_each(|one| *counts.entry(one.cause).or_default() += one.count);
    let mut causes: Vec<Cause> = counts.keys().copied().collect();
    causes.sort_by_key(|cause| Reverse(counts[cause]));
    causes
}

fn loss(
    stream: &Stream,
    seconds: &[Second],
    failed: &[Failed],
    service: &ServiceOutcome,
    start: SimTime,
) -> RequestLoss {
    let silence = longest_outage(stream, seconds, service, start);
    let mut loss = RequestLoss { rate: stream.rate, silence, ..RequestLoss::default() };
    let has_failures = |second: &Second| second.failed > 0;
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
    for one in failed.iter().filter(|one| span.contains(&SimTime::from_secs(one.second))) {
        *loss.causes.entry(one.failure.cause().name()).or_default() += one.count;
    }
    loss.span = (span.start().since(start), span.end().since(start) + secs(1));
    loss.is_lasting = last + 2 >= seconds.len() || service.not_serving > 0;
    loss
}

/// The longest time without any answer: whole seconds, and the shares of failed requests in the seconds around them. A
/// second in which the sender could not ask counts if no task ran or served.
fn longest_outage(
    stream: &Stream,
    seconds: &[Second],
    service: &ServiceOutcome,
    start: SimTime,
) -> SimDuration {
    let is_down = |second: &Second| {
        let middle = second.begins.since(start) + SimDuration::from_millis(500);
        let gaps = [service.down, service.not_listening];
        gaps.iter().flatten().any(|gap| (gap.from..gap.from + gap.length).contains(&middle))
    };
    let is_silent = |second: &Second| second.answered == 0 && (second.failed > 0 || is_down(second));
    let share = |second: Option<&Second>| {
        second.map_or(0, |second| second.failed * 1_000 / (second.failed + second.answered).max(1))
    };
    // A proxy that chooses at random can hit an ended task a few times in a row.
    let is_random = stream.sender.source.route().is_some_and(|route| route.kind == ProxyKind::Caddy);
    let shortest = if is_random && service.down.is_none() { 3 } else { 1 };
    // While a task serves, a few failures in a row are only those of the others.
    let telling = if service.gap().is_none() { SERIES_MIN.div_ceil(stream.rate) as usize } else { 1 };
    let (mut longest, mut place) = (0, 0_usize);
    for run in seconds.split(|second| !is_silent(second)) {
        if run.len() >= telling.max(shortest) {
            let before = place.checked_sub(1).and_then(|place| seconds.get(place));
            longest =
                longest.max(run.len() as u64 * 1_000 + share(before) + share(seconds.get(place + run.len())));
        }
        place += run.len() + 1;
    }
    SimDuration::from_millis(longest)
}
