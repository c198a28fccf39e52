//! Divides the harm of each cause at quiet gaps, and gives each episode the setbacks that belong to it.
use std::cmp::Reverse;
use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::obstacles::{QUIET_GAP, Trigger};
use sim_core::model::obstacle::ObstacleKind;
use sim_core::model::{Fact, FactId, ObjectId, TrafficId};

use super::cost::Cost;
use super::parts::{Part, RequestPart};
use crate::Run;
use crate::analysis::fault_groups::FaultIndex;
use crate::analysis::run::is_long_run;
use crate::analysis::setbacks::{Setback, SetbackKind};

/// A setback belongs to an episode with the same trigger that is at most this far from it.
const NEAR: SimDuration = SimDuration::from_secs(60);

type Periods = Vec<Range<SimTime>>;

/// An incident before it is put into words.
#[derive(Default)]
pub(super) struct Episode {
    /// The worst first. Empty if neither requests, uptime nor data were lost.
    pub(super) parts: Vec<Part>,
    /// The most important first.
    pub(super) setbacks: Vec<Setback>,
    pub(super) entry: Option<FactId>,
    pub(super) period: Range<SimTime>,
    pub(super) cost: Cost,
    pub(super) sources: SortedSet<TrafficId>,
    /// The services of `sources`.
    pub(super) requested: SortedSet<String>,
    /// All harmed services.
    pub(super) services: SortedSet<String>,
}

/// The episodes of the parts of each cause, and those of the setbacks that are incidents by themselves. The setbacks
/// that belong to none are returned beside them.
pub(super) fn episodes(
    causes: Vec<Vec<Part>>,
    mut setbacks: Vec<Setback>,
    faults: &FaultIndex,
    run: &Run<'_>,
) -> (Vec<Episode>, Vec<Setback>) {
    let recording = run.recording;
    let harmful = harmful_periods(recording);
    let user_outages: SortedMap<String, Periods> = recording
        .impact()
        .iter()
        .map(|service| (service.name.clone(), recording.user_outages(service)))
        .collect();
    let mut episodes = Vec::new();
    for parts in causes.into_iter().flat_map(|parts| split(parts, &harmful, recording)) {
        let mut episode = Episode::of(parts, recording);
        episode.add_user_outages(&user_outages, recording);
        episodes.push(episode);
    }
    // The worst episode gets a setback that fits several.
    episodes.sort_indirect_by_key(|episode| episode.cost.severity());
    // A long run has many partitions, and its report is about what they have cost.
    for setback in
        setbacks.iter_mut().filter(|setback| matches!(setback.kind, SetbackKind::NeedlessRestart(_)))
    {
        setback.is_incident = !is_long_run(run.view.setup());
    }
    let others = attach(setbacks, &mut episodes, faults, recording);
    (episodes, others)
}

/// For each source, the periods in which it has sent requests that were not answered in time.
fn harmful_periods(recording: &Recording) -> Vec<Periods> {
    let mut all = Vec::new();
    for tally in &recording.tallies {
        let harmful = tally.periods().filter(|(_, counts)| counts.failed() + counts.late() > 0);
        all.push(joined(harmful.map(|(period, _)| period).collect()));
    }
    all
}

/// Joins the periods that have no quiet gap between them.
fn joined(mut periods: Periods) -> Periods {
    periods.sort_indirect_by_key(|period| period.start);
    periods.dedup_by(|next, period| {
        let is_near = next.start.since(period.end) < QUIET_GAP;
        if is_near {
            period.end = period.end.max(next.end);
        }
        is_near
    });
    periods
}

/// The parts of some ordered periods that lie within another one.
pub(super) fn within(periods: &[Range<SimTime>], bounds: &Range<SimTime>) -> Periods {
    let later = &periods[periods.partition_point(|period| period.end <= bounds.start)..];
    let overlapping = later.iter().take_while(|period| period.start < bounds.end);
    overlapping.map(|period| period.start.max(bounds.start)..period.end.min(bounds.end)).collect()
}

/// The index of the last period that has begun at a time.
fn index_of(time: SimTime, periods: &[Range<SimTime>]) -> usize {
    periods.partition_point(|period| period.start <= time).saturating_sub(1)
}

pub(super) fn length(periods: &[Range<SimTime>]) -> SimDuration {
    periods.iter().fold(SimDuration::ZERO, |sum, period| sum + period.end.since(period.start))
}

/// Divides the parts of one cause at the gaps in which none of them has done harm.
fn split(parts: Vec<Part>, harmful: &[Periods], recording: &Recording) -> Vec<Vec<Part>> {
    let mut periods = Vec::new();
    for part in &parts {
        periods.extend(part.spans.iter().cloned());
        periods.extend((!part.can_be_split()).then(|| part.period.clone()));
        for source in part.sources() {
            periods.extend(within(&harmful[source.index()], &part.period));
        }
    }
    let periods = joined(periods);
    if periods.len() < 2 {
        return vec![parts];
    }
    let mut episodes = SortedMap::<usize, Vec<Part>>::new();
    for part in parts {
        let pieces = if part.can_be_split() { part.pieces(&periods, recording) } else { vec![part] };
        for piece in pieces {
            episodes.entry(index_of(piece.period.start, &periods)).or_default().push(piece);
        }
    }
    episodes.into_values().collect()
}

impl Part {
    /// False for a slow period, a failed start or lost data, which happen once.
    fn can_be_split(&self) -> bool {
        self.cost.requests.harmed() > 0 || !self.cost.downtime.is_empty()
    }

    fn sources(&self) -> impl Iterator<Item = TrafficId> {
        self.requests.iter().flat_map(|part| part.requests.spans().into_keys())
    }

    /// Its requests or its downtime in each episode.
    fn pieces(&self, periods: &[Range<SimTime>], recording: &Recording) -> Vec<Part> {
        let (mut pieces, attribution) = (Vec::new(), self.attribution);
        for spans in
            self.spans.chunk_by(|first, next| index_of(first.start, periods) == index_of(next.start, periods))
        {
            let downtime =
                self.cost.downtime.keys().map(|service| (service.clone(), length(spans))).collect();
            let (cost, period) =
                (Cost { downtime, ..Cost::default() }, spans[0].start..spans[spans.len() - 1].end);
            pieces.push(Part { attribution, cost, period, requests: None, spans: spans.to_vec() });
        }
        let Some(whole) = &self.requests else { return pieces };
        let mut facts = facts_by_episode(&whole.facts, periods, recording);
        let mut late_left = self.cost.requests.late;
        for requests in whole.requests.split(periods, &recording.tallies) {
            let mut cost = Cost::default();
            if self.cost.requests.failed > 0 {
                cost.requests.failed = requests.count;
            } else {
                // The overdue requests are the last ones.
                cost.requests.late = requests.count.min(late_left);
                cost.requests.overdue = requests.count - cost.requests.late;
                late_left -= cost.requests.late;
            }
            let period = requests.period();
            let facts = facts.remove(&index_of(period.start, periods)).unwrap_or_default();
            let requests = RequestPart {
                blame: whole.blame,
                requests,
                outcomes: cost.requests,
                facts,
                loss: whole.loss,
            };
            pieces.push(Part { attribution, cost, period, requests: Some(requests), spans: Vec::new() });
        }
        pieces
    }
}

/// Facts about failed requests by the indices of the periods in which those were sent. A long run has facts that span several.
fn facts_by_episode(
    facts: &[FactId],
    periods: &[Range<SimTime>],
    recording: &Recording,
) -> SortedMap<usize, Vec<FactId>> {
    let mut by_episode = SortedMap::<usize, Vec<FactId>>::new();
    for record in facts.iter().filter_map(|fact| recording.fact(*fact)) {
        if let Fact::RequestsFailed(failed) = &record.fact {
            for index in index_of(failed.first_sent, periods)..=index_of(failed.last_sent, periods) {
                by_episode.entry(index).or_default().push(record.id);
            }
        }
    }
    by_episode
}

impl Episode {
    fn of(parts: Vec<Part>, recording: &Recording) -> Self {
        let mut episode = Episode {
            entry: parts[0].attribution.blame.entry,
            period: parts[0].period.clone(),
            ..Episode::default()
        };
        for part in &parts {
            episode.extend_to(&part.period);
            episode.cost.add(&part.cost);
            episode.sources.extend(part.sources());
        }
        episode.period.end = episode.period.end.min(recording.ended);
        let (names, cost) = (recording.census.names(), &episode.cost);
        episode.requested =
            episode.sources.iter().map(|source| names.traffic_service(*source).to_owned()).collect();
        let harmed = cost.downtime.keys().chain(cost.failed_starts.keys()).chain(&cost.lost_data);
        episode.services = harmed.chain(&episode.requested).cloned().collect();
        Episode { parts, ..episode }
    }

    fn extend_to(&mut self, period: &Range<SimTime>) {
        self.period = self.period.start.min(period.start)..self.period.end.max(period.end);
    }

    /// Adds the outages that users saw in its period, if it has most of the requests that failed in them.
    fn add_user_outages(&mut self, outages: &SortedMap<String, Periods>, recording: &Recording) {
        for service in &self.requested {
            let periods = outages.get(service).map(|all| within(all, &self.period)).unwrap_or_default();
            let mut failed = 0;
            for source in self
                .sources
                .iter()
                .filter(|source| recording.census.names().traffic_service(**source) == service)
            {
                let tally = &recording.tallies[source.index()];
                failed += periods
                    .iter()
                    .map(|period| tally.between(period.start, period.end).failed())
                    .sum::<u64>();
            }
            if length(&periods) >= SimDuration::from_secs(1) && self.cost.requests.failed * 2 > failed {
                self.cost.user_outages.insert(service.clone(), length(&periods));
            }
        }
    }

    /// True if it has taken all replicas of a service.
    pub(super) fn is_down(&self, service: &str) -> bool {
        self.parts.iter().any(|part| part.is_about(service))
    }

    /// True if a setback of one of its services, at the same time, is a part of it.
    fn is_harmed_by(&self, setback: &Setback, service: &str, has_same_trigger: bool) -> bool {
        let has_failed_alike = |known: &Setback| {
            let kind = |setback: &Setback| setback.failure.map(|failure| failure.obstacle.kind());
            known.service == setback.service && kind(known).is_some() && kind(known) == kind(setback)
        };
        let blames_program = self.parts.first().is_some_and(|part| part.attribution.blame.flaw.is_some());
        let mut downtime =
            self.parts.iter().filter(|part| part.is_about(service)).flat_map(|part| &part.spans);
        let is_down = downtime.any(|span| span.start < setback.period.end && setback.period.start < span.end);
        has_same_trigger
            || self.precedes_start(setback, service)
            || setback.recovery().is_some() && is_down
            || setback.entry.is_none() && (blames_program || self.setbacks.iter().any(has_failed_alike))
    }

    /// True if its users met an outage of a service whose first replicas were starting in this setback.
    pub(super) fn precedes_start(&self, setback: &Setback, service: &str) -> bool {
        setback.recovery().is_some_and(|recovery| recovery.trigger == Trigger::FirstStart)
            && self.parts.first().is_some_and(|part| part.attribution.is_only_setup())
            && self.cost.user_outages.contains_key(service)
            && setback.period.contains(&self.period.start)
    }

    /// True if queues were too long, and neither a fault nor a flaw explains that. Only further runs can blame load, so
    /// without them the rules blame the latest command.
    pub(super) fn is_overload(&self, faults: &FaultIndex) -> bool {
        let Some(blame) = self.parts.first().map(|part| part.attribution.blame) else { return false };
        let is_fault = blame.entry.is_some_and(|entry| faults.find(entry).is_some());
        let mut requests = self.parts.iter().filter_map(|part| part.requests.as_ref());
        blame.flaw.is_none() && !is_fault && requests.any(|part| part.requests.has_overload_failure)
    }

    /// True if one of its services lacks a quorum at the end of the run.
    fn waits_for_quorum(&self) -> bool {
        let mut remaining = self.setbacks.iter().filter_map(|setback| setback.recovery()?.remaining);
        remaining.any(|obstacle| obstacle.kind == ObstacleKind::NoQuorum)
    }
}

/// Gives each setback to the episodes in which its service was down, or else to one with its trigger. If there is none, a
/// setback that is an incident by itself begins a new one. Returns the others.
fn attach(
    mut setbacks: Vec<Setback>,
    episodes: &mut Vec<Episode>,
    faults: &FaultIndex,
    recording: &Recording,
) -> Vec<Setback> {
    let mut others = Vec::new();
    let grouped = |entry: Option<FactId>| entry.map(|entry| faults.first_of_group(entry));
    let mut by_service = SortedMap::<String, Vec<usize>>::new();
    let mut by_entry = SortedMap::<Option<FactId>, Vec<usize>>::new();
    for (index, episode) in episodes.iter().enumerate() {
        by_entry.entry(grouped(episode.entry)).or_default().push(index);
        for service in &episode.services {
            by_service.entry(service.clone()).or_default().push(index);
        }
    }
    // An update comes first, so that the failures of its tasks can join it.
    setbacks.sort_indirect_by_key(|setback| {
        (!setback.is_incident, !matches!(setback.kind, SetbackKind::Update(_)))
    });
    for setback in setbacks {
        let name = setback.service.map(|service| recording.census.service_name(service)).unwrap_or_default();
        let entry = grouped(setback.entry);
        let overlapping = |indices: Option<&Vec<usize>>| -> Vec<usize> {
            let overlaps = |period: &Range<SimTime>| {
                period.start <= setback.period.end + NEAR && setback.period.start <= period.end + NEAR
            };
            indices
                .into_iter()
                .flatten()
                .copied()
                .filter(|index| overlaps(&episodes[*index].period))
                .collect()
        };
        let mut chosen = overlapping(by_service.get(&name));
        chosen.retain(|index| {
            episodes[*index].is_harmed_by(&setback, &name, entry == grouped(episodes[*index].entry))
        });
        if setback.is_incident && setback.service.is_none() {
            chosen.extend(episodes.iter().rposition(Episode::waits_for_quorum));
        }
        if chosen.is_empty() && setback.is_incident && entry.is_some() {
            chosen.extend(overlapping(by_entry.get(&entry)).pop());
        }
        if chosen.is_empty() && setback.is_incident {
            chosen.push(episodes.len());
            by_entry.entry(entry).or_default().push(episodes.len());
            episodes.push(Episode { entry, period: setback.period.clone(), ..Episode::default() });
        }
        if chosen.is_empty() {
            others.push(setback);
            continue;
        }
        // Only one episode counts it among its costs.
        let owner = chosen.iter().copied().max_by_key(|index| entry == grouped(episodes[*index].entry));
        for index in chosen {
            let episode = &mut episodes[index];
            if episode.parts.is_empty() {
                episode.extend_to(&setback.period);
            }
            if setback.service.is_some() && episode.services.insert(name.clone()) {
                by_service.entry(name.clone()).or_default().push(index);
            }
            episode.setbacks.push(Setback {
                is_incident: setback.is_incident && owner == Some(index),
                ..setback.clone()
            });
        }
    }
    for episode in episodes {
        let mut setbacks = std::mem::take(&mut episode.setbacks);
        setbacks.sort_indirect_by_key(|setback| {
            let name =
                setback.service.map(|service| recording.census.service_name(service)).unwrap_or_default();
            let (is_down, has_users) = (episode.is_down(&name), episode.requested.contains(&name));
            let lasts_for_users = is_down && has_users && setback.is_lasting;
            Reverse((
                is_down,
                setback.is_incident,
                lasts_for_users,
                setback.obstacle.map(|obstacle| obstacle.time),
            ))
        });
        episode.setbacks = setbacks;
    }
    others
}
