//! Outages and lost data of services, and the blame for them. They need no traffic to show.

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::conditions::Conditions;
use sim_core::metrics::counterfactual::{Counterfactual, Omitted};
use sim_core::metrics::impact::ServiceImpact;
use sim_core::model::{DataEvent, DataState, Fact, ServiceId};

use super::Blame;
use super::affected::{SHIFT_MAX, step_latencies};
use super::effect::{Amount, Effect};
use super::life::TaskLife;
use super::tasks::Tasks;
use crate::analysis::data;
use crate::analysis::data::DataTrouble;

/// For how many services each kind of harm is listed.
const SERVICES_MAX: usize = 12;
/// How far the same start of a task can be apart in two runs, whose heartbeats and pulls differ.
const MOVE_SHIFT_MAX: SimDuration = SimDuration::from_secs(15);

/// One of the two parts into which the harms of a run are divided.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Selection {
    /// The harms that reports list one by one.
    Listed,
    /// The harms that only count in incidents: outages that failed requests tell of, failed starts, and harms of further services.
    Unlisted,
}

/// What one cause has done to a service.
pub(crate) struct Harm {
    pub(crate) service: String,
    pub(crate) blame: Blame,
    pub(crate) kind: HarmKind,
}

pub(crate) enum HarmKind {
    /// No replica served in these spans of time. Its amount is in milliseconds.
    Outages(Vec<[SimTime; 2]>),
    /// The service has waited in vain for its first replica in this span of time. Its amount is in milliseconds.
    FailedStart([SimTime; 2]),
    /// The service has lacked data since this time. The data may be destroyed or damaged. The amount is 1.
    Data { since: SimTime, is_permanent: bool, is_damaged: bool },
    /// A task has left further data behind at this time. Its amount is 1.
    Move(SimTime),
}

impl Harm {
    /// The spans of time in which the service was unavailable. Empty for harm to data.
    pub(crate) fn spans(&self) -> &[[SimTime; 2]] {
        match &self.kind {
            HarmKind::Outages(spans) => spans,
            HarmKind::FailedStart(span) => std::slice::from_ref(span),
            HarmKind::Data { .. } | HarmKind::Move(_) => &[],
        }
    }

    /// When it began, and when it ended. Both are the same for harm to data.
    pub(crate) fn period(&self) -> [SimTime; 2] {
        match &self.kind {
            HarmKind::Outages(spans) => [spans[0][0], spans[spans.len() - 1][1]],
            HarmKind::FailedStart(span) => *span,
            HarmKind::Data { since, .. } | HarmKind::Move(since) => [*since; 2],
        }
    }

    /// Merges the outages of `other` into this harm if both have the same service and blame. Returns true if it did.
    pub(super) fn absorbs(&mut self, other: &Harm) -> bool {
        let (HarmKind::Outages(spans), HarmKind::Outages(more)) = (&mut self.kind, &other.kind) else {
            return false;
        };
        if (&self.service, self.blame) != (&other.service, other.blame) {
            return false;
        }
        spans.extend(more);
        spans.sort_indirect();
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

/// Some of the harms of a run, blamed by the rules.
pub(super) fn by_rules(recording: &Recording, selection: Selection) -> Vec<Harm> {
    let setup = &*recording.setup;
    let has_lost_requests = |service: &&ServiceImpact| {
        let mut sources = setup.traffic.iter().zip(&recording.tallies);
        sources.any(|(source, tally)| source.service == service.name && tally.total().failed() > 0)
    };
    let impact = recording.impact();
    let (told_by_requests, mut down): (Vec<_>, Vec<_>) =
        impact.iter().filter(|service| !service.outages.is_empty()).partition(has_lost_requests);
    let mut troubles = data::troubles(recording);
    let further_down = down.split_off(down.len().min(SERVICES_MAX));
    let further_troubles = troubles.split_off(troubles.len().min(SERVICES_MAX));
    let mut unstarted = Vec::new();
    if selection == Selection::Unlisted {
        down = [told_by_requests, further_down].concat();
        troubles = further_troubles;
        unstarted.extend(impact.iter().filter(|service| !service.failed_start.is_zero()));
    }
    if down.is_empty() && troubles.is_empty() && unstarted.is_empty() {
        return Vec::new();
    }
    let tasks = Tasks::of(recording, setup);
    let mut lives = LivesByService::new();
    for life in tasks.lives.values() {
        lives.entry(life.service).or_default().push(life);
    }
    let mut harms = Vec::new();
    harms.extend(down.iter().flat_map(|service| outage_harms(service, &lives, &tasks)));
    harms.extend(unstarted.iter().filter_map(|service| failed_start_harm(service, &lives, &tasks)));
    harms.extend(troubles.iter().map(|trouble| data_harm(trouble, &tasks)));
    harms.extend(troubles.iter().filter_map(|trouble| later_data_harm(trouble, &tasks)));
    harms
}

/// The tasks of each service that has had any, oldest first.
type LivesByService<'t, 'a> = SortedMap<ServiceId, Vec<&'t TaskLife<'a>>>;

/// The failed start of a service, blamed on what keeps its replicas from serving, or else on what has asked for them.
fn failed_start_harm(
    service: &ServiceImpact,
    lives: &LivesByService<'_, '_>,
    tasks: &Tasks<'_>,
) -> Option<Harm> {
    let span = failed_start(service, tasks.recording)?;
    let id = *service.ids.last()?;
    let blame =
        tasks.blame_for_outage(id, None, span[1], 0).or_else(|| Some(lives.get(&id)?.last()?.created.1));
    Some(Harm {
        service: service.name.clone(),
        blame: blame.unwrap_or_default(),
        kind: HarmKind::FailedStart(span),
    })
}

/// The outages of a service as one harm for each blame, the earliest first.
fn outage_harms(service: &ServiceImpact, lives: &LivesByService<'_, '_>, tasks: &Tasks<'_>) -> Vec<Harm> {
    // What can prolong an outage: a task that ends by a flaw of its release, or that a fault keeps from getting a node.
    let mut setbacks = SortedSet::new();
    for life in service.ids.iter().filter_map(|id| lives.get(id)).flatten() {
        let bad_release = life.retired.filter(|(_, blame)| blame.flaw.is_some() && blame.entry.is_some());
        setbacks.extend(bad_release.or(life.scheduling_blocked_by));
    }
    let mut by_blame = SortedMap::<Blame, Vec<[SimTime; 2]>>::new();
    for outage in &service.outages {
        let had_tasks =
            |id: &&ServiceId| lives.get(*id).is_some_and(|lives| lives[0].created.0 <= outage.start);
        let id = *service.ids.iter().rfind(had_tasks).unwrap_or(&service.ids[0]);
        for (blame, span) in phases(id, [outage.start, outage.end], &setbacks, tasks) {
            by_blame.entry(blame).or_default().push(span);
        }
    }
    let mut by_start: Vec<_> = by_blame.into_iter().collect();
    by_start.sort_indirect_by_key(|(_, spans)| spans[0]);
    let harm = |(blame, spans)| Harm { service: service.name.clone(), blame, kind: HarmKind::Outages(spans) };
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
    setbacks: &SortedSet<(SimTime, Blame)>,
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
        turning_points.filter(|(time, _)| start < *time && *time + SHIFT_MAX < end).collect::<SortedSet<_>>()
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
    let Some(note) = trouble.beginning(recording) else {
        let (_, replica) = trouble.deleted_with_task(recording)?;
        return tasks.lives.get(&replica.task)?.retired.map(|(_, blame)| blame);
    };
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

/// Measures the harm in `run`, which lacks some parts of the recorded run.
#[must_use]
pub fn counterfactual(without: Vec<Omitted>, run: &Recording) -> Counterfactual {
    let mut by_name = SortedMap::<String, Vec<_>>::new();
    for service in run.impact().iter().filter(|service| !service.unavailable_time().is_zero()) {
        let outages = service.outages.iter().map(|outage| [outage.start, outage.end]);
        by_name.insert(service.name.clone(), outages.chain(failed_start(service, run)).collect());
    }
    let moves = data::moves(run).map(|(service, note)| (note.time, service.to_owned())).collect();
    Counterfactual {
        without,
        moves,
        latencies: step_latencies(run),
        tallies: run.tallies.clone(),
        outages: by_name,
        data: data::fates_of_data(run),
    }
}

/// The span of time of a failed start, which ends with the run.
fn failed_start(service: &ServiceImpact, recording: &Recording) -> Option<[SimTime; 2]> {
    let start = SimTime::ZERO + recording.ended.since(SimTime::ZERO).saturating_sub(service.failed_start);
    (start < recording.ended).then_some([start, recording.ended])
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
            HarmKind::Outages(_) | HarmKind::FailedStart(_) => overlap_millis(self.spans(), self.spans()),
            HarmKind::Data { .. } | HarmKind::Move(_) => 1,
        }
    }

    fn is_final_state(&self) -> bool {
        matches!(self.kind, HarmKind::Data { .. })
    }

    fn is_large(&self) -> bool {
        self.spans().is_empty() || self.size() >= 1_000
    }

    fn end(&self) -> Option<SimTime> {
        match &self.kind {
            HarmKind::Outages(_) | HarmKind::FailedStart(_) => Some(self.period()[1]),
            HarmKind::Data { since, .. } | HarmKind::Move(since) => {
                Some(SimTime::from_nanos(since.as_nanos() + 1))
            }
        }
    }

    fn amount_in(&self, run: &Counterfactual) -> Amount {
        let spans = match &self.kind {
            HarmKind::Outages(_) | HarmKind::FailedStart(_) => self.spans(),
            HarmKind::Move(at) => {
                let is_near = |time: SimTime| time.max(*at).since(time.min(*at)) <= MOVE_SHIFT_MAX;
                let moves = u64::from(
                    run.moves.iter().any(|(time, service)| *service == self.service && is_near(*time)),
                );
                return Amount::timeless(moves);
            }
            HarmKind::Data { is_permanent, .. } => {
                let is_as_bad = |fate: &DataState| !is_permanent || *fate >= DataState::Destroyed;
                let lacks = u64::from(run.data.get(&self.service).is_some_and(is_as_bad));
                return Amount::timeless(lacks);
            }
        };
        let others = run.outages.get(&self.service).map_or(&[][..], Vec::as_slice);
        let whole = self.period();
        let total = overlap_millis(&[[SimTime::ZERO, SimTime::FAR_FUTURE]], others);
        let around = [
            SimTime::from_nanos(whole[0].as_nanos().saturating_sub(SHIFT_MAX.as_nanos())),
            whole[1] + SHIFT_MAX,
        ];
        Amount {
            total,
            total_alike: total,
            around: overlap_millis(&[around], others),
            in_span: overlap_millis(&[whole], others),
            at_same_times: overlap_millis(spans, others),
        }
    }
}
