//! The incidents of a run: for each cause, all that it has cost, and the best advice against it.
//!
//! The costs of all incidents add up to [`Recording::impact`](sim_core::Recording::impact). A cost whose cause is not proven is
//! never added to one whose cause is.
mod wording;

use std::cmp::Reverse;
use std::ops::Range;

use serde_json::Value;
use sim_core::internal::SortIndirect;
use sim_core::internal::measure::{LatencyRise, RequestOutcomes};
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::model::{FactId, TrafficId};

pub(crate) use crate::blame::Proof;
use crate::blame::{
    AffectedRequests, Blame, Cause, Harm, HarmKind, Measure, Selection, StartObstacle, Starts, Unit,
    checked_delays, checked_harms,
};
use crate::fault_groups::FaultIndex;
use crate::locale::Locale;
use crate::losses::{Losses, Remedy, TestedAdvice, UsersLoss};
use crate::{Run, say};

/// All the harm that has one cause.
#[derive(Clone, Debug)]
pub(crate) struct Incident {
    /// From the first harm to the last. Requests count in the second in which they were sent.
    pub(crate) period: Range<SimTime>,
    /// The harmed services, sorted.
    pub(crate) services: Vec<String>,
    /// The harmed sources of users' requests, sorted.
    pub(crate) sources: Vec<TrafficId>,
    pub(crate) cost: Cost,
    pub(crate) proof: Proof,
    /// `because of the crash of w2 at 30 s`, or `after the crash of w2 at 30 s (cause not checked)`.
    pub(crate) because: String,
    /// The cause without its time: `crash of w2`.
    pub(crate) cause: String,
    /// The command or fault that is blamed.
    pub(crate) entry: Option<FactId>,
    pub(crate) advice: Option<TestedAdvice>,
    /// The services of `sources`.
    requested: SortedSet<String>,
    /// What further runs show about its worst harm, as JSON.
    experiment: Option<Value>,
}

/// What an incident has cost. Services are given by name.
#[derive(Clone, Debug, Default)]
pub(crate) struct Cost {
    /// The requests of users that were not answered in time.
    pub(crate) requests: RequestOutcomes,
    pub(crate) downtime: SortedMap<String, SimDuration>,
    pub(crate) failed_starts: SortedMap<String, SimDuration>,
    /// The highest rise among its slow periods.
    pub(crate) latency: Option<LatencyRise>,
    /// The services whose data is left behind, destroyed or damaged.
    pub(crate) lost_data: SortedSet<String>,
}

/// One kind of harm with one cause.
struct Part<'a> {
    cause: Cause<'a>,
    cost: Cost,
    period: Range<SimTime>,
    requests: AffectedRequests,
    /// How most of its requests have failed.
    symptom: Option<String>,
    advised: Vec<&'a Remedy>,
}

/// The incidents of a run, the most severe first. Slow periods are only found in a run with time series.
pub(crate) fn incidents(run: &Run<'_>, remedies: &[Remedy], locale: Locale) -> Vec<Incident> {
    let recording = run.recording;
    let losses = Losses::collect(run, locale);
    let faults = FaultIndex::of(recording, locale);
    let cause = |blame, checked, unit| Cause { blame, checked, unit, recording, faults: &faults, locale };

    let (failed, unexplained) = losses.of_users(remedies);
    let mut parts: Vec<Part<'_>> = failed.into_iter().map(Part::of_failures).collect();
    if unexplained.count > 0 {
        let unknown = cause(Blame::default(), None, Unit::Requests(Measure::Failed));
        parts.push(Part::of_failures(UsersLoss {
            cause: unknown,
            requests: unexplained,
            symptom: None,
            advised: Vec::new(),
        }));
    }
    for delay in checked_delays(recording).0 {
        let advice = losses.tested_advice(delay.blame, &delay.requests, remedies);
        parts.push(Part {
            cause: cause(delay.blame, delay.checked, Unit::Requests(delay.requests.measure)),
            cost: Cost { requests: delay.outcomes, latency: delay.rise, ..Cost::default() },
            period: delay.requests.period(),
            requests: delay.requests,
            symptom: None,
            advised: advice.into_iter().map(|(remedy, _)| remedy).collect(),
        });
    }
    for selection in [Selection::Listed, Selection::Unlisted] {
        for (harm, checked) in checked_harms(recording, selection).0 {
            parts.push(Part::of_harm(cause(harm.blame, checked, Unit::of(&harm)), &harm));
        }
    }

    let starts = Starts::of(recording);
    let mut incidents: Vec<Incident> =
        by_cause(parts).iter().map(|parts| Incident::of(parts, &losses, &starts)).collect();
    incidents.sort_indirect_by_key(|incident| (Reverse(incident.cost.severity()), incident.period.start));
    incidents
}

/// Groups the parts by cause, each group with its worst part first. One command can bring several flaws, which are separate causes.
fn by_cause(mut parts: Vec<Part<'_>>) -> Vec<Vec<Part<'_>>> {
    parts.sort_indirect_by_key(|part| Reverse(part.cost.severity()));
    let mut by_entry = SortedMap::<_, Vec<Vec<Part<'_>>>>::new();
    for part in parts {
        let Blame { entry, flaw } = part.cause.blame;
        let groups = by_entry.entry((entry, part.cause.proof())).or_default();
        let fits = |group: &&mut Vec<Part<'_>>| {
            let known = group[0].cause.blame.flaw;
            known == flaw || entry.is_some() && (known.is_none() || flaw.is_none())
        };
        match groups.iter_mut().find(fits) {
            Some(group) => group.push(part),
            None => groups.push(vec![part]),
        }
    }
    by_entry.into_values().flatten().collect()
}

impl<'a> Part<'a> {
    fn of_failures(UsersLoss { cause, requests, symptom, advised }: UsersLoss<'a>) -> Self {
        let mut cost = Cost::default();
        cost.requests.failed = requests.count;
        Part { cause, cost, period: requests.period(), requests, symptom, advised }
    }

    fn of_harm(cause: Cause<'a>, harm: &Harm) -> Self {
        let service = harm.service.clone();
        let time = harm.spans().iter().fold(SimDuration::ZERO, |sum, [start, end]| sum + end.since(*start));
        let cost = match harm.kind {
            HarmKind::Outages(_) => Cost { downtime: [(service, time)].into(), ..Cost::default() },
            HarmKind::FailedStart(_) => Cost { failed_starts: [(service, time)].into(), ..Cost::default() },
            HarmKind::Data { .. } | HarmKind::Move(_) => {
                Cost { lost_data: [service].into(), ..Cost::default() }
            }
        };
        let [start, end] = harm.period();
        Part {
            cause,
            cost,
            period: start..end,
            requests: AffectedRequests::default(),
            symptom: None,
            advised: Vec::new(),
        }
    }
}

impl Incident {
    /// Adds up the parts of one cause. The first one gives it its words.
    fn of(parts: &[Part<'_>], losses: &Losses<'_>, starts: &Starts<'_>) -> Self {
        let cause = &parts[0].cause;
        let mut period = parts[0].period.clone();
        let mut cost = Cost::default();
        let mut sources = SortedSet::new();
        for part in parts {
            period = period.start.min(part.period.start)
                ..period.end.max(part.period.end).min(cause.recording.ended);
            cost.add(&part.cost);
            sources.extend(part.requests.spans().into_keys());
        }
        let names = cause.recording.census.names();
        let requested: SortedSet<String> =
            sources.iter().map(|source| names.traffic_service(*source).to_owned()).collect();
        let mut services = requested.clone();
        services
            .extend(cost.downtime.keys().chain(cost.failed_starts.keys()).chain(&cost.lost_data).cloned());
        let obstacle = common_obstacle(cause, &services, &period, starts);
        Incident {
            period,
            services: services.into_iter().collect(),
            sources: sources.into_iter().collect(),
            advice: best_advice(parts, &cost, losses),
            cost,
            proof: cause.proof(),
            because: wording::because(parts, obstacle),
            cause: label(&parts[0]),
            entry: cause.blame.entry,
            requested,
            experiment: cause.evidence_json(),
        }
    }
}

/// The cause of the worst part of an incident, without its time. Only further runs can blame load, so without them the rules blame
/// the latest command for a full queue.
fn label(part: &Part<'_>) -> String {
    let Cause { blame, faults, locale, .. } = part.cause;
    let is_fault = blame.entry.is_some_and(|entry| faults.find(entry).is_some());
    if part.requests.has_overload_failure && blame.flaw.is_none() && !is_fault {
        return say!(locale, "long-cause-overload");
    }
    part.cause.label()
}

/// What has kept all these services from starting, if they have that in common and the cause names no flaw.
fn common_obstacle(
    cause: &Cause<'_>,
    services: &SortedSet<String>,
    period: &Range<SimTime>,
    starts: &Starts<'_>,
) -> Option<StartObstacle> {
    if cause.blame.flaw.is_some() || cause.proof() != Proof::Proven {
        return None;
    }
    let mut obstacles = services.iter().map(|service| starts.obstacle(service, cause.blame, period));
    let first = obstacles.next()?;
    first.filter(|_| obstacles.all(|other| other == first))
}

/// Of the remedies that are advised against some part, the best one for all requests that were not answered in time. If there
/// are no such requests, the best one for the worst slow period.
fn best_advice(parts: &[Part<'_>], cost: &Cost, losses: &Losses<'_>) -> Option<TestedAdvice> {
    let requests = if cost.requests.harmed() > 0 {
        let harmed = parts.iter().filter(|part| part.cost.requests.harmed() > 0);
        harmed.fold(AffectedRequests::new(Measure::NotInTime), |all, part| all.join(&part.requests))
    } else {
        parts.iter().find(|part| part.cost.latency.is_some())?.requests.clone()
    };
    let advised = parts.iter().flat_map(|part| part.advised.iter().copied());
    let (_, best) = losses.tested_advice(parts[0].cause.blame, &requests, advised).into_iter().next()?;
    Some(best)
}

impl Cost {
    fn add(&mut self, other: &Cost) {
        self.requests.add(&other.requests);
        for (sums, times) in
            [(&mut self.downtime, &other.downtime), (&mut self.failed_starts, &other.failed_starts)]
        {
            for (service, time) in times {
                let sum = sums.entry(service.clone()).or_default();
                *sum = *sum + *time;
            }
        }
        self.latency = self.latency.into_iter().chain(other.latency).max_by_key(|rise| rise.to);
        self.lost_data.extend(other.lost_data.iter().cloned());
    }

    /// The longest time for which any one service was down or failed to start.
    pub(crate) fn longest_outage(&self) -> SimDuration {
        self.downtime.values().chain(self.failed_starts.values()).max().copied().unwrap_or_default()
    }

    /// A key to sort by: lost data, then requests, unavailable time and latency.
    fn severity(&self) -> [u64; 4] {
        let times = self.downtime.values().chain(self.failed_starts.values());
        let unavailable = times.map(|time| time.as_millis()).sum();
        let latency = self.latency.map_or(0, |rise| rise.to.as_nanos());
        [self.lost_data.len() as u64, self.requests.harmed(), unavailable, latency]
    }
}
