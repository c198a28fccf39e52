//! Judges what an event has done to each service. [`super::cause`] reads why.
use std::ops::Range;

use sim_core::kernel::{SimDuration, SortedMap};
use sim_core::metrics::impact::is_user_outage;
use sim_core::metrics::obstacles::Trigger;
use sim_core::model::DataEvent;
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use trials::{FINAL_WINDOW, Recovery, whole_seconds};

pub(super) use super::cause::Cause;
use super::cause::{Evidence, LostNode, Subject};
use super::data::{data_harm, harmed_places};
use super::events::{Event, Kind};
use super::model::{Model, Service};
use super::trial::{Outcome, REQUEST_TIMEOUT, SecondCounts, SiteTraffic};

/// How long an outage lasts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Length {
    Seconds(u64),
    /// The trial ended after so many seconds of it, while the cluster was still working on it.
    AtLeast(u64),
    /// Until the host or the registry is back.
    UntilRepair,
    /// Until an operator acts.
    Forever,
}

/// The harm of an event to a service or to the swarm. A worse harm compares as greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Harm {
    /// A part of the requests fail.
    Errors(Length),
    /// The tasks of a replica fail again and again, while the service is up most of the time.
    CrashLoop,
    /// The managers cannot change anything.
    NoQuorum,
    /// No replica serves, or nearly all requests fail.
    Down(Length),
    /// Two tasks have one copy of data open, and what that does is not known.
    TwoWriters,
    /// A task starts without the data of its predecessor.
    DataLost,
    /// Two tasks write to data that does not allow for it.
    DataDamaged,
}

impl Harm {
    pub(super) fn is_of_data(self) -> bool {
        self >= Harm::TwoWriters
    }

    /// The length of an outage.
    pub(super) fn length(self) -> Option<Length> {
        if let Harm::Errors(length) | Harm::Down(length) = self { Some(length) } else { None }
    }

    /// The seconds of an outage that ends by itself. None for any other harm.
    pub(super) fn seconds(self) -> Option<u64> {
        if let Length::Seconds(seconds) = self.length()? { Some(seconds) } else { None }
    }

    /// This harm with its seconds set to zero, so that outages which differ only in their seconds are equal.
    pub(super) fn class(self) -> Harm {
        let class = if matches!(self, Harm::Down(_)) { Harm::Down } else { Harm::Errors };
        match self.length() {
            Some(Length::Seconds(_)) => class(Length::Seconds(0)),
            Some(Length::AtLeast(_)) => class(Length::AtLeast(0)),
            Some(Length::UntilRepair | Length::Forever) | None => self,
        }
    }
}

/// What a scenario can check to show a harm. Seconds count from the start of the event.
#[derive(Clone, Debug)]
pub(super) enum Proof {
    Data,
    NoLeader,
    /// A task is missing at times, in the second half of the event.
    MissingTask,
    /// A service is down for about `downtime` of these seconds.
    Downtime {
        seconds: Range<usize>,
        downtime: u64,
    },
    /// Requests to a site fail.
    Requests {
        site: usize,
        seconds: Range<usize>,
        failed: u64,
    },
}

/// What one event does to one service, or to the swarm.
#[derive(Clone, Debug)]
pub(super) struct Case {
    /// The index of the event.
    pub(super) event: usize,
    pub(super) service: Option<String>,
    pub(super) harm: Harm,
    /// True if the harm lasts only because a crash loop is assumed to go on: in the trial, it paused or ended.
    pub(super) is_assumed_to_last: bool,
    pub(super) cause: Cause,
    pub(super) evidence: Evidence,
    pub(super) lost_node: LostNode,
    pub(super) proof: Proof,
    /// For how many seconds requests failed, if the service was down and both ended by themselves.
    pub(super) failing_seconds: Option<u64>,
    /// The indices of the sites whose requests fail.
    pub(super) sites: Vec<usize>,
    /// The volumes and paths with the data.
    pub(super) places: Vec<String>,
}

impl Case {
    /// True if it does the harm of `other` to the same service, or a worse outage. Seconds are not compared.
    pub(super) fn is_as_bad_as(&self, other: &Case) -> bool {
        let is_of_data = self.harm.is_of_data() || other.harm.is_of_data();
        self.service == other.service
            && (self.harm == other.harm || !is_of_data && self.harm.class() >= other.harm.class())
    }

    /// True if a service whose data may be lost starts without it.
    pub(super) fn is_loss_of_cache(&self, model: &Model) -> bool {
        self.harm == Harm::DataLost && self.service.iter().any(|name| model.services[name].is_cache())
    }

    /// True if only requests show its harm.
    pub(super) fn needs_users(&self) -> bool {
        matches!(self.proof, Proof::Requests { .. })
    }

    fn new(event: usize, service: Option<&str>, harm: Harm, cause: Cause, proof: Proof) -> Self {
        Case {
            event,
            service: service.map(str::to_owned),
            harm,
            is_assumed_to_last: false,
            cause,
            evidence: Evidence::default(),
            lost_node: LostNode::Own,
            proof,
            failing_seconds: None,
            sites: Vec::new(),
            places: Vec::new(),
        }
    }
}

/// An outage, the seconds that show it, and the requests that failed in them.
#[derive(Clone)]
struct Outage {
    harm: Harm,
    seconds: Range<usize>,
    failed: u64,
}

/// All cases of an event: a lost quorum, and for each judged service the harm to its data, its worst outage and a crash loop.
pub(super) fn cases(model: &Model, event_index: usize, event: &Event, outcome: &Outcome) -> Vec<Case> {
    let mut cases = Vec::new();
    if !outcome.has_quorum && model.hosts.len() > 1 {
        let case = Case::new(event_index, None, Harm::NoQuorum, Cause::NoQuorum, Proof::NoLeader);
        cases.push(Case { evidence: Evidence::of_managers(outcome), ..case });
    }
    let mut failing = failing_sites(model, event, outcome);
    for (name, service) in model.services.iter().filter(|(_, service)| service.is_judged) {
        if is_replaced_needlessly(service, event, outcome) {
            continue;
        }
        let subject = Subject { model, name, service, event, outcome };
        let sites = failing.remove(name.as_str()).unwrap_or_default();
        if subject.is_bystander() {
            cases.extend(
                outage_case(subject, event_index, &sites)
                    .filter(|case| event.kind.bad_tag().is_some() && case.evidence.provider.is_some()),
            );
            continue;
        }
        let data = data_case(subject, event_index);
        let mut outage = outage_case(subject, event_index, &sites);
        // Beside harm to data, the pause of a move is not worth a row.
        outage.take_if(|case| {
            data.is_some()
                && case.harm.seconds().is_some()
                && case.cause != Cause::NoImage
                && !service.is_proxy
        });
        let stays_down = outage.as_ref().is_some_and(|case| case.harm >= Harm::Down(Length::AtLeast(0)));
        let crash_loop = loop_case(subject, event_index).filter(|_| !stays_down);
        outage.take_if(|case| crash_loop.is_some() && case.harm < Harm::CrashLoop);
        for case in [data, outage, crash_loop].into_iter().flatten() {
            cases.push(Case { lost_node: subject.lost_node(&case), ..case });
        }
    }
    cases
}

/// True if a service had no task on a lost host, and a new leader has replaced one because its node registered too late. That
/// is chance and can hit any service, so it is a caveat and no case.
pub(super) fn is_replaced_needlessly(service: &Service, event: &Event, outcome: &Outcome) -> bool {
    let first = outcome.obstacles.gaps(service.id).find(|gap| gap.period.start >= outcome.time_of(0));
    event.kind == Kind::Loss
        && outcome.has_quorum
        && first.is_some_and(|gap| {
            gap.intervals[0].old_task_runs && matches!(gap.trigger, Trigger::Fault(_) | Trigger::NodeLost(_))
        })
}

fn data_case(subject: Subject<'_>, event_index: usize) -> Option<Case> {
    let Subject { model, name, service, event, outcome } = subject;
    // A broken program writes nothing, and where a replaced task comes back is what an update shows.
    let worst = data_harm(model, name, service, outcome)
        .filter(|_| event.kind.bad_tag().is_none() && event.kind != Kind::TaskFailures)?;
    let places = harmed_places(model, name, outcome, &worst);
    Some(Case { places, ..Case::new(event_index, Some(name), worst.harm, worst.cause, Proof::Data) })
}

/// The case of a service whose tasks still fail when the cluster has settled after the loss or the drain of hosts.
fn loop_case(subject: Subject<'_>, event_index: usize) -> Option<Case> {
    let Subject { model, name, event, outcome, .. } = subject;
    let remaining = outcome.before_repair(name)?.remaining?;
    let is_new = model.obstacles.get(name).is_none_or(|before| before.kind != remaining.kind);
    let is_of_hosts = matches!(event.kind, Kind::Loss | Kind::Drain) && !event.lacks_registry;
    if !is_new || !is_of_hosts || subject.cause_of_obstacle(remaining.obstacle) != Cause::TasksFail {
        return None;
    }
    let evidence = Evidence {
        obstacle: Some(remaining.obstacle),
        breakdown: subject.breakdown_during(&(0..outcome.length)),
        ..Evidence::default()
    };
    Some(Case {
        evidence,
        ..Case::new(event_index, Some(name), Harm::CrashLoop, Cause::TasksFail, Proof::MissingTask)
    })
}

/// The worst outage of a service, from its downtime and from the failing `sites` for which it is to blame.
fn outage_case(subject: Subject<'_>, event_index: usize, sites: &[(usize, Outage)]) -> Option<Case> {
    let Subject { name, service, event, outcome, .. } = subject;
    let of_requests = sites.iter().max_by_key(|(_, outage)| outage.harm);
    let of_replicas = downtime_outage(name, outcome);
    let has_downtime = of_replicas.is_some();
    // Downtime is the measure. Requests only decide if they show a worse kind of harm, such as a port that has moved.
    let deciding = of_requests.filter(|(_, requests)| {
        of_replicas.as_ref().is_none_or(|replicas| {
            requests.harm.class() > replicas.harm.class()
                && !matches!(replicas.harm, Harm::Down(Length::AtLeast(_)))
        })
    });
    let (mut observed, proof) = match deciding.cloned() {
        Some((site, Outage { harm, seconds, failed })) => (harm, Proof::Requests { site, seconds, failed }),
        None => of_replicas.map(|outage| (outage.harm, proof_of_downtime(name, &outage, outcome)))?,
    };
    let failing_seconds =
        of_requests.and_then(|(_, outage)| outage.harm.seconds().and(Some(outage.seconds.len() as u64)));
    let evidence = subject.evidence(observed, &proof);
    // How many requests in a row meet a lost or broken replica beside one that serves is chance.
    let is_chance =
        if event.kind == Kind::BrokenImage { !service.has_host_port() } else { failing_seconds.is_some() };
    if !has_downtime && is_chance && !evidence.is_upstream {
        observed = Harm::Errors(failing_seconds.map(Length::Seconds).or(observed.length())?);
    }
    let harm = lasting_harm(subject, observed, has_downtime, &evidence)?;
    let is_short = harm.seconds().is_some();
    // An update is what plans are for, and no setting keeps a service up while all hosts are off. Whether the
    // scheduler then first tries nodes without the image is chance, which the assumptions say.
    let is_locked_out = event.kind == Kind::Update && service.starts_first() && is_locked_out(name, outcome);
    if event.kind == Kind::Update && !is_locked_out || event.ends_all_tasks() && is_short {
        return None;
    }
    let cause = if is_locked_out { Cause::StartFirst } else { subject.cause(harm, &evidence) };
    let is_passing_downtime =
        has_downtime && matches!(harm, Harm::Down(Length::Seconds(_) | Length::AtLeast(_)));
    let is_part_of_harm =
        |outage: &Outage| is_short || is_passing_downtime || outage.harm.class() == harm.class();
    Some(Case {
        is_assumed_to_last: harm != observed && harm.length() == Some(Length::Forever),
        failing_seconds: failing_seconds.filter(|_| is_short && has_downtime),
        sites: sites.iter().filter(|(_, outage)| is_part_of_harm(outage)).map(|(site, _)| *site).collect(),
        evidence,
        ..Case::new(event_index, Some(name), harm, cause, proof)
    })
}

/// What becomes of the `observed` harm after the trial. None if the case of another event reports it.
fn lasting_harm(
    subject: Subject<'_>,
    observed: Harm,
    has_downtime: bool,
    evidence: &Evidence,
) -> Option<Harm> {
    let Subject { name, service, event, outcome, .. } = subject;
    // A program that is restarted again and again gets requests each time, unless a health check keeps them away.
    let is_looping = outcome.looping.contains(name);
    // The host does not come back in this event, so what waits for it outlasts the outage of the registry.
    let is_host_missing =
        event.lacks_registry && event.kind == Kind::Loss && observed.length() == Some(Length::Forever);
    let waits_for_host = is_host_missing && outcome.recovered_with_hosts.contains(name);
    let lacks_node = evidence.obstacle.map(Obstacle::kind) == Some(ObstacleKind::NoSuitableNode);
    Some(match (matches!(observed, Harm::Down(_)), observed.length()) {
        (true, _) if waits_for_host && lacks_node && !subject.is_tied() => Harm::Down(Length::UntilRepair),
        // The case for the loss of the host alone reports this, or the case of the service that it waits for.
        _ if waits_for_host || is_host_missing && subject.is_tied() => return None,
        // No old task is left, and the new ones only take turns.
        (true, Some(Length::Seconds(_))) if is_looping && has_downtime => Harm::Down(Length::Forever),
        (true, Some(Length::AtLeast(_))) if outcome.broken.contains(name) => Harm::Down(Length::Forever),
        (_, Some(Length::Seconds(_))) if is_looping && service.retries_forever() => {
            Harm::Errors(Length::Forever)
        }
        _ => observed,
    })
}

/// True if a new task of a service has exited because another one had locked its data.
fn is_locked_out(name: &str, outcome: &Outcome) -> bool {
    let mut events =
        outcome.impacts.get(name).into_iter().flat_map(|impact| &impact.data).map(|note| &note.fact.event);
    events.any(|event| matches!(event, DataEvent::SecondWriter { .. }) && event.ends_the_program())
}

/// True if the cases show that a service loses its data whenever its task is replaced.
pub(super) fn loses_data_on_restart(cases: &[Case], service: &str) -> bool {
    let mut of_service = cases.iter().filter(|case| case.service.as_deref() == Some(service));
    of_service.any(|case| matches!(case.cause, Cause::InContainer | Cause::FolderPerHostname))
}

/// The seconds until all services served again, and until no request failed any more. None if one stays down.
pub(super) fn time_to_recover(model: &Model, outcome: &Outcome) -> Option<(u64, u64)> {
    let judged = model.services.iter().filter(|(_, service)| service.is_judged);
    let mut of_tasks = judged.filter_map(|(name, _)| downtime_outage(name, outcome));
    let mut of_sites = outcome.visits.iter().filter_map(|visits| outage(visits, outcome));
    let latest_end =
        |latest: u64, outage: Outage| outage.harm.seconds().map(|_| latest.max(outage.seconds.end as u64));
    let tasks = of_tasks.try_fold(0, latest_end)?;
    Some((tasks, of_sites.try_fold(tasks, latest_end)?))
}

/// The sites with failed requests, by the service that is to blame: the proxy if it is down, or if it has lost a task
/// and the service behind it has not.
fn failing_sites<'a>(
    model: &'a Model,
    event: &Event,
    outcome: &Outcome,
) -> SortedMap<&'a str, Vec<(usize, Outage)>> {
    let mut failing: SortedMap<&str, Vec<(usize, Outage)>> = SortedMap::new();
    let is_hit = |name: &String| {
        event.services.contains(name)
            || model.services[name].hosts.iter().any(|host| event.hosts.contains(host))
    };
    for visits in &outcome.visits {
        let site = &model.sites[visits.site];
        let Some(mut outage) = outage(visits, outcome) else { continue };
        let of_proxy = downtime_outage(&site.entry, outcome).map(|outage| outage.harm.class());
        let of_service = downtime_outage(&site.service, outcome).map(|outage| outage.harm.class());
        let has_moved = site.has_fixed_nodes()
            && is_hit(&site.entry)
            && Some(outage.harm.class()) > of_service.max(of_proxy);
        let is_proxy_to_blame = of_proxy.is_some() && (of_proxy >= of_service || has_moved)
            || is_hit(&site.entry) && !is_hit(&site.service);
        // The tasks of a crash loop answer some requests, and how many is chance.
        if let Harm::Errors(length @ (Length::UntilRepair | Length::Forever)) = outage.harm
            && (if is_proxy_to_blame { of_proxy } else { of_service }) == Some(Harm::Down(length))
        {
            outage.harm = Harm::Down(length);
        }
        let blamed = if is_proxy_to_blame { &site.entry } else { &site.service };
        failing.entry(blamed).or_default().push((visits.site, outage));
    }
    failing
}

/// The outage in which no replica of a service served. None if one always did.
fn downtime_outage(service: &str, outcome: &Outcome) -> Option<Outage> {
    let impact = outcome.impacts.get(service).filter(|impact| !impact.downtime.is_zero())?;
    let seconds = whole_seconds(impact.downtime);
    let was_down_at_repair =
        outcome.at_repair.get(service).is_some_and(|impact| impact.recovery != Recovery::Recovered);
    let length = match impact.recovery {
        Recovery::Never => Length::Forever,
        Recovery::NotYet => Length::AtLeast(seconds),
        Recovery::Recovered if was_down_at_repair => Length::UntilRepair,
        Recovery::Recovered => Length::Seconds(seconds),
    };
    let first = outcome.second_of(impact.outages.first()?.start);
    let end = (outcome.second_of(impact.outages.last()?.end) + 1).min(outcome.length);
    Some(Outage { harm: Harm::Down(length), seconds: first..end.max(first + 1), failed: 0 })
}

fn proof_of_downtime(service: &str, outage: &Outage, outcome: &Outcome) -> Proof {
    Proof::Downtime {
        seconds: outage.seconds.clone(),
        downtime: whole_seconds(outcome.impacts[service].downtime),
    }
}

/// Finds out for how long requests to a site fail, and whether the engine counts that as an outage for its users.
fn outage(visits: &SiteTraffic, outcome: &Outcome) -> Option<Outage> {
    let seconds = &visits.seconds;
    // A lasting failure may show only once in each round.
    let round = visits.round;
    let has_failures = |second: &SecondCounts| second.failed > 0;
    let first = seconds.iter().position(has_failures)?;
    let last = seconds.iter().rposition(has_failures)?;
    let final_seconds = (FINAL_WINDOW.as_secs() as usize).max(2 * round);
    // The last seconds before an end, if failures go on until then. Requests of its last moments may be answered after it.
    let lasting = |end: usize| {
        let end = end.min(seconds.len()).saturating_sub(REQUEST_TIMEOUT.as_secs() as usize);
        let window = end.saturating_sub(final_seconds)..end;
        let has_failed = |range: Range<usize>| seconds[range].iter().any(has_failures);
        (has_failed(end.saturating_sub(round.max(3))..end)
            && has_failed(window.start..end.saturating_sub(final_seconds / 2)))
        .then_some(window)
    };
    let at_end =
        lasting(outcome.length).filter(|_| !outcome.is_healthy).map(|window| (Length::Forever, window));
    let at_repair = outcome.repaired_at.and_then(lasting).map(|window| (Length::UntilRepair, window));
    let until = outcome.repaired_at.filter(|repair| first < *repair).map_or(last + 1, |repair| {
        seconds[..repair.min(seconds.len())].iter().rposition(has_failures).map_or(repair, |last| last + 1)
    });
    let judge = |(length, window): (Length, Range<usize>)| {
        let (tried, failed) = seconds[window.clone()]
            .iter()
            .fold((0, 0), |sum, second| (sum.0 + second.tried, sum.1 + second.failed));
        let harm = if is_user_outage(failed, tried) { Harm::Down(length) } else { Harm::Errors(length) };
        Outage { harm, seconds: window, failed }
    };
    let worst = at_end.into_iter().chain(at_repair).map(judge).max_by_key(|outage| outage.harm);
    worst.or_else(|| Some(passing_outage(visits, first..until, outcome)))
}

/// The outage of a site whose requests have failed in these seconds, and were then answered again.
fn passing_outage(visits: &SiteTraffic, seconds: Range<usize>, outcome: &Outcome) -> Outage {
    let outages = visits.outages.iter().filter(|outage| outage.start < outcome.time_of(seconds.end));
    let down = outages.fold(SimDuration::ZERO, |sum, outage| sum + outage.end.since(outage.start));
    let harm = match whole_seconds(down) {
        0 => Harm::Errors(Length::Seconds(seconds.len() as u64)),
        down => Harm::Down(Length::Seconds(down)),
    };
    let failed = visits.seconds[seconds.clone()].iter().map(|second| second.failed).sum();
    Outage { harm, seconds, failed }
}
