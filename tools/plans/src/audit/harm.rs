//! Judges what an event has done to each service, and why.
use std::ops::Range;

use sim_core::DataNote;
use sim_core::internal::unix_path;
use sim_core::kernel::SortedMap;
use sim_core::model::setup::SecondWriter;
use sim_core::model::spec::Mount;
use sim_core::model::{DataCertainty, DataEvent, Storage};
use trials::internal::{FINAL_WINDOW, Recovery, whole_seconds};

use super::events::{Event, Kind};
use super::model::{Model, Service};
use super::sharing;
use super::trial::{Outcome, REQUEST_TIMEOUT, SecondCounts};
use crate::specs::restarts_always;

/// Folders of a container for sockets, caches and temporary files. A volume there holds nothing that has to last.
const SCRATCH_FOLDERS: [&str; 5] = ["/run", "/var/run", "/tmp", "/var/tmp", "/var/cache"];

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

/// Why a service suffers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Cause {
    LocalVolume,
    HostPath,
    InContainer,
    FolderPerHostname,
    StartFirst,
    SharedByReplicas,
    /// Its constraints leave no other node.
    Tied,
    /// Its constraints allow other nodes, but the scheduler finds no room there.
    NoRoom,
    NoQuorum,
    NoImage,
    HostPort,
    NotRestarted,
    SingleReplica,
    /// All its tasks are on the hosts that are hit.
    Together,
    /// Requests go to a task that has ended, or does not listen yet.
    StaleRoute,
    NoRollback,
    SlowRollback,
    /// None of the others.
    Unknown,
}

/// What a scenario can check to show a harm. Seconds count from the start of the event.
#[derive(Clone, Debug)]
pub(super) enum Proof {
    Data,
    NoLeader,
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
    pub(super) proof: Proof,
    /// For how many seconds requests failed, if the service was down and both ended by themselves.
    pub(super) failing_seconds: Option<u64>,
    /// The indices of the sites whose requests fail.
    pub(super) sites: Vec<usize>,
    /// The volume or path with the data.
    pub(super) place: String,
}

impl Case {
    fn new(event: usize, service: Option<&str>, harm: Harm, cause: Cause, proof: Proof) -> Self {
        Case {
            event,
            service: service.map(str::to_owned),
            harm,
            is_assumed_to_last: false,
            cause,
            proof,
            failing_seconds: None,
            sites: Vec::new(),
            place: String::new(),
        }
    }
}

/// Harm to the data of a service, with the note of the run that shows it.
pub(super) struct DataHarm<'a> {
    pub(super) harm: Harm,
    cause: Cause,
    note: &'a DataNote,
}

/// An outage, the seconds that show it, and the requests that failed in them.
#[derive(Clone)]
struct Outage {
    harm: Harm,
    seconds: Range<usize>,
    failed: u64,
}

/// All cases of an event: a lost quorum, and for each judged service the harm to its data and its worst outage.
pub(super) fn cases(model: &Model, event_index: usize, event: &Event, outcome: &Outcome) -> Vec<Case> {
    let mut cases = Vec::new();
    if !outcome.has_quorum && model.hosts.len() > 1 {
        cases.push(Case::new(event_index, None, Harm::NoQuorum, Cause::NoQuorum, Proof::NoLeader));
    }
    let mut failing = failing_sites(model, event, outcome);
    for (name, service) in model.services.iter().filter(|(_, service)| service.is_judged) {
        if !event.services.is_empty() && !event.services.contains(name) {
            continue;
        }
        // A broken program writes nothing, and where the old one comes back is what an update shows.
        let data = data_harm(model, name, service, outcome).filter(|_| event.kind.bad_tag().is_none());
        if let Some(DataHarm { harm, cause, note }) = &data {
            let place = note.fact.copy.source.to_string();
            cases.push(Case { place, ..Case::new(event_index, Some(name), *harm, *cause, Proof::Data) });
        }
        let sites = failing.remove(name.as_str()).unwrap_or_default();
        let of_requests = sites.iter().max_by_key(|(_, outage)| outage.harm).map(|(site, outage)| {
            let Outage { harm, seconds, failed } = outage.clone();
            (harm, Proof::Requests { site: *site, seconds, failed })
        });
        let of_replicas = downtime_outage(name, outcome)
            .map(|outage| (outage.harm, proof_of_downtime(name, &outage, outcome)));
        let has_no_gap = of_replicas.is_none();
        let failing_seconds =
            of_requests.as_ref().and_then(|(harm, _)| harm.seconds()).filter(|_| !has_no_gap);
        // Downtime is the measure. Requests only decide if they show a worse kind of harm, such as a port that has moved.
        let worst = match (of_requests, of_replicas) {
            (Some(requests), Some(replicas))
                if requests.0.class() > replicas.0.class()
                    && !matches!(replicas.0, Harm::Down(Length::AtLeast(_))) =>
            {
                Some(requests)
            }
            (requests, replicas) => replicas.or(requests),
        };
        let Some((mut observed, proof)) = worst else { continue };
        // How many requests meet the broken replicas beside one that serves is chance.
        if has_no_gap && event.kind == Kind::BrokenImage && !service.has_host_port() {
            observed = observed.length().map_or(observed, Harm::Errors);
        }
        // A program that is restarted again and again gets requests each time, unless a health check keeps them away.
        let is_looping = outcome.looping.contains(name);
        // The host does not come back in this event, so what waits for it outlasts the outage of the registry.
        let is_host_missing =
            event.lacks_registry && event.kind == Kind::Loss && observed.length() == Some(Length::Forever);
        let is_tied = service.eligible.iter().all(|host| event.hosts.contains(host));
        let waits_for_host = is_host_missing && outcome.recovered_with_hosts.contains(name);
        let lacks_room = waits_for_host && outcome.pending.contains(name);
        let harm = match (matches!(observed, Harm::Down(_)), observed.length()) {
            (true, _) if lacks_room && !is_tied => Harm::Down(Length::UntilRepair),
            // The case for the loss of the host alone reports this, or the case of the service that it waits for.
            _ if waits_for_host || is_host_missing && is_tied => continue,
            // No old task is left, and the new ones only take turns.
            (true, Some(Length::Seconds(_))) if is_looping && !has_no_gap => Harm::Down(Length::Forever),
            (true, Some(Length::AtLeast(_))) if outcome.broken.contains(name) => Harm::Down(Length::Forever),
            (_, Some(Length::Seconds(_))) if is_looping && service.retries_forever() => {
                Harm::Errors(Length::Forever)
            }
            // A few requests in a row can all meet the one replica that is lost.
            (true, Some(length @ Length::Seconds(_)))
                if has_no_gap && (!event.hosts.is_empty() || event.kind == Kind::MissingImage) =>
            {
                Harm::Errors(length)
            }
            _ => observed,
        };
        let is_assumed_to_last = harm != observed && harm.length() == Some(Length::Forever);
        let is_short = harm.seconds().is_some();
        // An update is what plans are for, and no setting keeps a service up while all hosts are off. Whether the
        // scheduler then first tries nodes without the image is chance, which the assumptions say.
        let is_locked_out =
            event.kind == Kind::Update && service.starts_first() && is_locked_out(name, outcome);
        let is_expected =
            event.kind == Kind::Update && !is_locked_out || event.kind == Kind::ColdStart && is_short;
        let cause = match (lacks_room, is_locked_out) {
            (true, _) => Cause::NoRoom,
            (false, true) => Cause::StartFirst,
            (false, false) => outage_cause(name, service, harm, event, outcome),
        };
        if !is_expected && (cause == Cause::NoImage || data.is_none() || !is_short || service.is_proxy) {
            let is_part_of_harm = |outage: &Outage| {
                let ends_by_itself = matches!(harm, Harm::Down(Length::Seconds(_) | Length::AtLeast(_)));
                ends_by_itself && !has_no_gap || outage.harm.class() == harm.class()
            };
            let sites = sites.iter().filter(|(_, outage)| is_part_of_harm(outage));
            cases.push(Case {
                is_assumed_to_last,
                failing_seconds: failing_seconds.filter(|_| is_short),
                sites: sites.map(|(site, _)| *site).collect(),
                ..Case::new(event_index, Some(name), harm, cause, proof)
            });
        }
    }
    cases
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
    let mut of_sites =
        outcome.visits.iter().filter_map(|visits| outage(&visits.seconds, visits.round, outcome));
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
        let Some(mut outage) = outage(&visits.seconds, visits.round, outcome) else { continue };
        let of_proxy = downtime_outage(&site.entry, outcome).map(|outage| outage.harm.class());
        let of_service = downtime_outage(&site.service, outcome).map(|outage| outage.harm.class());
        let has_moved =
            site.is_host_port && is_hit(&site.entry) && Some(outage.harm.class()) > of_service.max(of_proxy);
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
    let length = match impact.recovery {
        Recovery::Never => Length::Forever,
        Recovery::NotYet => Length::AtLeast(seconds),
        Recovery::Recovered if outcome.down_at_repair.contains(service) => Length::UntilRepair,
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

/// Finds the outage in the requests of each second, and how long it lasts. It counts as down if at least three in four requests
/// fail. A lasting failure may show only once in `round` seconds.
fn outage(seconds: &[SecondCounts], round: usize, outcome: &Outcome) -> Option<Outage> {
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
    let short = (Length::Seconds((until - first) as u64), first..until);
    let judge = |(length, window): (Length, Range<usize>)| {
        let (tried, failed) = seconds[window.clone()]
            .iter()
            .fold((0, 0), |sum, second| (sum.0 + second.tried, sum.1 + second.failed));
        let is_total = failed * 4 >= tried * 3 && tried >= 2 * seconds[first].tried;
        let harm = if is_total { Harm::Down(length) } else { Harm::Errors(length) };
        Outage { harm, seconds: window, failed }
    };
    let worst = at_end.into_iter().chain(at_repair).map(judge).max_by_key(|outage| outage.harm);
    worst.or_else(|| Some(judge(short)))
}

/// The worst that has happened to the data of a service.
pub(super) fn data_harm<'a>(
    model: &Model,
    name: &str,
    service: &Service,
    outcome: &'a Outcome,
) -> Option<DataHarm<'a>> {
    let harms =
        outcome.impacts.get(name)?.data.iter().filter_map(|note| judge_data_note(model, service, note));
    harms.max_by_key(|data| (data.harm, data.note.certainty, std::cmp::Reverse(data.cause)))
}

/// The harm that one note about the data of a service shows. None if the note is harmless.
fn judge_data_note<'a>(model: &Model, service: &Service, note: &'a DataNote) -> Option<DataHarm<'a>> {
    let opened = &note.fact.copy;
    let mut mounts = service.spec.task.container.mounts.iter().filter(|mount| mount.source == *opened.source);
    if note.certainty != DataCertainty::Declared && mounts.any(is_scratch) {
        return None;
    }
    if let DataEvent::SecondWriter { outcome, .. } = &note.fact.event {
        let harm = match outcome {
            Some(SecondWriter::Damages) => Harm::DataDamaged,
            Some(_) => return None,
            None => Harm::TwoWriters,
        };
        let cause = second_writer_cause(model, service, harm, &opened.source)?;
        return Some(DataHarm { harm, cause, note });
    }
    let left_behind = &note.fact.event.left()?.copy;
    let cause = match left_behind.storage {
        Storage::AnonymousVolume | Storage::Container => Cause::InContainer,
        _ if left_behind.folder != opened.folder || left_behind.host == opened.host => {
            Cause::FolderPerHostname
        }
        Storage::HostPath => Cause::HostPath,
        Storage::NamedVolume | Storage::NetworkShare | Storage::SharedFolder | Storage::Plugin | _ => {
            Cause::LocalVolume
        }
    };
    Some(DataHarm { harm: Harm::DataLost, cause, note })
}

fn is_scratch(mount: &Mount) -> bool {
    SCRATCH_FOLDERS.iter().any(|folder| unix_path::is_within(&mount.target, folder))
}

/// Why two tasks of a service write to the volume or path `source` at once. None if that is not worth reporting.
fn second_writer_cause(model: &Model, service: &Service, harm: Harm, source: &str) -> Option<Cause> {
    let has_one_task_per_host = service.hosts.windows(2).all(|pair| pair[0] != pair[1]);
    let is_update = service.starts_first() && has_one_task_per_host;
    let is_shared = sharing::is_shared_by_replicas(&model.setup, service, source);
    // An update adds nothing where several tasks write all the time.
    if is_update
        && harm == Harm::TwoWriters
        && (is_shared || sharing::has_other_writer(model, service, source))
    {
        return None;
    }
    Some(if is_update && !is_shared { Cause::StartFirst } else { Cause::SharedByReplicas })
}

/// Why a service is down or fails requests in an event. The first rule that matches decides.
fn outage_cause(name: &str, service: &Service, harm: Harm, event: &Event, outcome: &Outcome) -> Cause {
    let is_hit = |host: &String| event.hosts.contains(host);
    let is_lasting = matches!(harm, Harm::Down(Length::UntilRepair | Length::Forever));
    match harm {
        Harm::Errors(Length::Seconds(_)) if event.kind.bad_tag().is_none() => Cause::StaleRoute,
        _ if event.kind.bad_tag().is_some() && service.rolls_back() => Cause::SlowRollback,
        _ if event.kind.bad_tag().is_some() => Cause::NoRollback,
        Harm::Errors(_) if !outcome.has_quorum => Cause::NoQuorum,
        Harm::Errors(_) => Cause::StaleRoute,
        Harm::Down(Length::Forever)
            if service.has_host_port()
                && downtime_outage(name, outcome).is_none_or(|outage| outage.harm < harm) =>
        {
            Cause::HostPort
        }
        Harm::Down(Length::Forever) if event.lacks_registry && outcome.pending.contains(name) => {
            Cause::NoRoom
        }
        Harm::Down(Length::Forever) if !restarts_always(&service.spec) => Cause::NotRestarted,
        Harm::Down(Length::UntilRepair) if event.lacks_registry => Cause::NoImage,
        Harm::Down(Length::Seconds(_)) if event.lacks_registry && outcome.rejected.contains(&service.id) => {
            Cause::NoImage
        }
        Harm::Down(Length::UntilRepair) if service.eligible.iter().all(is_hit) => Cause::Tied,
        _ if is_lasting && !outcome.has_quorum => Cause::NoQuorum,
        _ if is_lasting && outcome.pending.contains(name) => Cause::NoRoom,
        _ if is_lasting => Cause::Unknown,
        _ if !service.hosts.iter().all(is_hit) => Cause::StaleRoute,
        _ if service.hosts.len() == 1 => Cause::SingleReplica,
        Harm::Down(_) | Harm::NoQuorum | Harm::TwoWriters | Harm::DataLost | Harm::DataDamaged => {
            Cause::Together
        }
    }
}
