//! Outages and lost data of services, and the blame for them. They need no traffic to show.
use std::collections::{BTreeMap, BTreeSet};

use sim_core::Recording;
use sim_core::internal::{Conditions, Counterfactual, Events, Faults};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::{Label, keys};
use sim_core::model::{DataEvent, DataState, Fact, FactId, ServiceId};

use super::Blame;
use super::experiment::{Amount, Effect, SHIFT_MAX};
use super::tasks::Tasks;
use crate::data::{self, DataTrouble};

/// For how many services each kind of harm is explained.
const SERVICES_MAX: usize = 12;
/// How far the same start of a task can be apart in two runs, whose heartbeats and pulls differ.
const MOVE_SHIFT_MAX: SimDuration = SimDuration::from_secs(15);

/// What one cause has done to a service.
pub(crate) struct Harm {
    pub(crate) service: String,
    pub(crate) blame: Blame,
    pub(crate) kind: HarmKind,
}

pub(crate) enum HarmKind {
    /// No replica served in these spans of time. Its amount is in milliseconds.
    Outages(Vec<[SimTime; 2]>),
    /// The service has lacked data since this time. The data may be destroyed or damaged. The amount is 1.
    Data { since: SimTime, is_permanent: bool, is_damaged: bool },
    /// A task has left further data behind at this time. Its amount is 1.
    Move(SimTime),
}

impl Harm {
    /// Merges the outages of `other` into this harm if both have the same service and blame. Returns true if it did.
    pub(super) fn absorbs(&mut self, other: &Harm) -> bool {
        let (HarmKind::Outages(spans), HarmKind::Outages(more)) = (&mut self.kind, &other.kind) else {
            return false;
        };
        if (&self.service, self.blame) != (&other.service, other.blame) {
            return false;
        }
        spans.extend(more);
        spans.sort_unstable();
        spans.dedup_by(|next, span| {
            let goes_on = span[1] == next[0];
            if goes_on {
                span[1] = next[1];
            }
            goes_on
        });
        true
    }
}

/// The harms of a run, blamed by the rules. Outages are left out if failed requests tell of them.
pub(super) fn by_rules(recording: &Recording) -> Vec<Harm> {
    let Some(setup) = recording.setup() else { return Vec::new() };
    let has_lost_requests = |service: &ServiceId| {
        let name = recording.census.service_name(*service);
        let mut sources = setup.traffic.iter().zip(&recording.tallies);
        sources.any(|(source, tally)| source.service == name && tally.total().failed() > 0)
    };
    let down: Vec<ServiceId> = services_with_downtime(recording)
        .filter(|service| !has_lost_requests(service))
        .take(SERVICES_MAX)
        .collect();
    let troubles = data::troubles(recording);
    if down.is_empty() && troubles.is_empty() {
        return Vec::new();
    }
    let tasks = Tasks::of(recording, setup);
    let mut harms = Vec::new();
    for service in down {
        harms.extend(outage_harms(service, &tasks));
    }
    for trouble in troubles.iter().take(SERVICES_MAX) {
        harms.push(data_harm(trouble, &tasks));
    }
    for trouble in troubles.iter().take(SERVICES_MAX) {
        harms.extend(later_data_harm(trouble, &tasks));
    }
    harms
}

/// The outages of a service as one harm for each blame, the earliest first.
fn outage_harms(service: ServiceId, tasks: &Tasks<'_>) -> Vec<Harm> {
    // What can prolong an outage: a task that ends by a flaw of its release, or that a fault keeps from getting a node.
    let mut setbacks = BTreeSet::new();
    for life in tasks.lives.values().filter(|life| life.service == service) {
        let bad_release = life.retired.filter(|(_, blame)| blame.flaw.is_some() && blame.entry.is_some());
        setbacks.extend(bad_release.or(life.scheduling_blocked_by));
    }
    let mut by_blame = BTreeMap::<Blame, Vec<[SimTime; 2]>>::new();
    for outage in outages(service, tasks.recording) {
        for (blame, span) in phases(service, outage, &setbacks, tasks) {
            by_blame.entry(blame).or_default().push(span);
        }
    }
    let mut by_start: Vec<_> = by_blame.into_iter().collect();
    by_start.sort_by_key(|(_, spans)| spans[0]);
    let name = tasks.recording.census.service_name(service);
    let harm = |(blame, spans)| Harm { service: name.clone(), blame, kind: HarmKind::Outages(spans) };
    by_start.into_iter().map(harm).collect()
}

/// The first loss of, or damage to, the data of a service.
fn data_harm(trouble: &DataTrouble<'_>, tasks: &Tasks<'_>) -> Harm {
    Harm {
        service: trouble.service.to_owned(),
        blame: blame_for_data(trouble, tasks).unwrap_or_default(),
        kind: HarmKind::Data {
            since: trouble.since(tasks.recording),
            is_damaged: trouble.state == DataState::Damaged,
            is_permanent: trouble.is_permanent(tasks.recording),
        },
    }
}

/// The latest loss of further data, if another entry is to blame for it than for the first loss.
fn later_data_harm(trouble: &DataTrouble<'_>, tasks: &Tasks<'_>) -> Option<Harm> {
    let note = trouble.latest_data_loss(tasks.recording)?;
    let (_, blame) = tasks.lives.get(&note.fact.task)?.created;
    if blame.entry == blame_for_data(trouble, tasks)?.entry {
        return None;
    }
    Some(Harm { service: trouble.service.to_owned(), blame, kind: HarmKind::Move(note.time) })
}

/// The parts of an outage, each with its blame: a fault or a bad release can prolong what something else has begun.
fn phases(
    service: ServiceId,
    [start, end]: [SimTime; 2],
    setbacks: &BTreeSet<(SimTime, Blame)>,
    tasks: &Tasks<'_>,
) -> Vec<(Blame, [SimTime; 2])> {
    let blame_at = |time| tasks.blame_for_outage(service, None, time, 0);
    // What keeps the service down before and after a fault is not prolonged by it.
    let at_end = blame_at(SimTime::from_nanos(end.as_nanos() - 1)).filter(|blame| blame.flaw.is_some());
    let mut phases = vec![(blame_at(start).unwrap_or_default(), [start, end])];
    let faults = tasks.recording.census.faults().all().iter();

    let turning_points = faults
        .map(|fault| (fault.time, Blame::on(fault.id)))
        .chain(setbacks.range((start, Blame::default())..(end, Blame::default())).copied());
    for (time, next) in
        turning_points.filter(|(time, _)| start < *time && *time + SHIFT_MAX < end).collect::<BTreeSet<_>>()
    {
        if let Some((last, span)) = phases.last_mut()
            && span[0] < time
            && last.entry != next.entry
            && at_end.is_none_or(|at_end| at_end.entry != last.entry)
            && blame_at(time + SHIFT_MAX) == Some(next)
        {
            span[1] = time;
            phases.push((next, [time, end]));
        }
    }
    phases
}

/// What has destroyed the data, or else what has made the task necessary that lacks or damages it.
fn blame_for_data(trouble: &DataTrouble<'_>, tasks: &Tasks<'_>) -> Option<Blame> {
    let recording = tasks.recording;
    let note = trouble.beginning(recording)?;
    let life = tasks.lives.get(&note.fact.task)?;
    if matches!(note.fact.event, DataEvent::DiskLost) {
        let faults = Conditions::at(note.time, &recording.census).around(note.fact.copy.host?);
        faults.last().map(|fault| Blame::on(fault.id))
    } else if matches!(note.fact.event, DataEvent::Removed) {
        let earlier = &recording.facts[..recording.facts.partition_point(|record| record.time <= note.time)];
        let command = earlier.iter().rfind(|record| matches!(record.fact, Fact::Command { .. }));
        let command =
            command.filter(|command| command.time == note.time).map(|command| Blame::on(command.id));
        command.or(life.retired.map(|(_, blame)| blame))
    } else {
        Some(life.created.1)
    }
}

/// Measures the harm in `run`, which lacks the commands and faults that the facts `without` of the recorded run name.
#[must_use]
pub fn counterfactual(without: Vec<FactId>, run: &Recording) -> Counterfactual {
    let mut by_name = BTreeMap::<String, Vec<_>>::new();
    for service in services_with_downtime(run) {
        by_name.entry(run.census.service_name(service)).or_default().extend(outages(service, run));
    }
    let moves = data::moves(run).map(|(service, note)| (note.time, service.to_owned())).collect();
    Counterfactual {
        without,
        moves,
        tallies: run.tallies.clone(),
        outages: by_name,
        data: data::fates_of_data(run),
    }
}

fn services_with_downtime(recording: &Recording) -> impl Iterator<Item = ServiceId> {
    let down = recording
        .measurements
        .iter()
        .filter(|measurement| measurement.value > Some(0) && measurement.kind().name == keys::DOWNTIME);
    down.filter_map(
        |measurement| {
            if let [Label::Service(service)] = measurement.labels[..] { Some(service) } else { None }
        },
    )
}

/// The spans of time that the metric of downtime adds up.
fn outages(service: ServiceId, recording: &Recording) -> Vec<[SimTime; 2]> {
    let [serving, lost] = [keys::REPLICAS_SERVING, keys::REPLICAS_LOST]
        .map(|key| recording.measurement(key, service).map_or(&[][..], |found| &found.history));
    let has_any = |history: &[(SimTime, u64)], time: SimTime| {
        history[..history.partition_point(|(at, _)| *at <= time)].last().is_some_and(|(_, count)| *count > 0)
    };
    let mut times: Vec<SimTime> = serving.iter().chain(lost).map(|(time, _)| *time).collect();
    times.sort_unstable();
    let is_down = |time: &SimTime| !has_any(serving, *time) && has_any(lost, *time);
    times.dedup_by_key(|time| is_down(time));
    let ends = times.iter().skip(1).copied().chain([recording.ended]);
    times
        .iter()
        .zip(ends)
        .filter(|(start, end)| is_down(start) && *start < end)
        .map(|(start, end)| [*start, end])
        .collect()
}

/// The milliseconds that two sorted lists of spans have in common.
fn overlap_millis(spans: &[[SimTime; 2]], others: &[[SimTime; 2]]) -> u64 {
    let common = spans.iter().flat_map(|[start, end]| {
        let later = &others[others.partition_point(|other| other[1] <= *start)..];
        let met = later.iter().take_while(move |other| other[0] < *end);
        met.map(move |other| other[1].min(*end).since(other[0].max(*start)).as_nanos())
    });
    // Like the metric, but no outage is rounded away.
    let nanos = common.sum::<u64>();
    (nanos / 1_000_000).max(nanos.min(1))
}

impl Effect for Harm {
    fn size(&self) -> u64 {
        match &self.kind {
            HarmKind::Outages(spans) => overlap_millis(spans, spans),
            HarmKind::Data { .. } | HarmKind::Move(_) => 1,
        }
    }

    fn is_final_state(&self) -> bool {
        matches!(self.kind, HarmKind::Data { .. })
    }

    fn is_large(&self) -> bool {
        !matches!(self.kind, HarmKind::Outages(_)) || self.size() >= 1_000
    }

    fn end(&self) -> Option<SimTime> {
        match &self.kind {
            HarmKind::Outages(spans) => spans.last().map(|span| span[1]),
            HarmKind::Data { since, .. } | HarmKind::Move(since) => {
                Some(SimTime::from_nanos(since.as_nanos() + 1))
            }
        }
    }

    fn amount_in(&self, run: &Counterfactual) -> Amount {
        let spans = match &self.kind {
            HarmKind::Outages(spans) => spans,
            HarmKind::Move(at) => {
                let is_near = |time: SimTime| time.max(*at).since(time.min(*at)) <= MOVE_SHIFT_MAX;
                let moves = u64::from(
                    run.moves.iter().any(|(time, service)| *service == self.service && is_near(*time)),
                );
                return Amount { in_span: moves, at_same_times: moves, around: moves };
            }
            HarmKind::Data { is_permanent, .. } => {
                let is_as_bad = |fate: &DataState| !is_permanent || *fate >= DataState::Destroyed;
                let lacks = u64::from(run.data.get(&self.service).is_some_and(is_as_bad));
                return Amount { in_span: lacks, at_same_times: lacks, around: lacks };
            }
        };
        let others = run.outages.get(&self.service).map_or(&[][..], Vec::as_slice);
        let whole = [spans[0][0], spans[spans.len() - 1][1]];
        let around = [
            SimTime::from_nanos(whole[0].as_nanos().saturating_sub(SHIFT_MAX.as_nanos())),
            whole[1] + SHIFT_MAX,
        ];
        Amount {
            around: overlap_millis(&[around], others),
            in_span: overlap_millis(&[whole], others),
            at_same_times: overlap_millis(spans, others),
        }
    }
}
