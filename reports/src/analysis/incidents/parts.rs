//! The parts of which incidents are made: each is one kind of harm with one cause.
use std::cmp::Reverse;
use std::ops::Range;

use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap};
use sim_core::metrics::impact::RequestOutcomes;
use sim_core::model::FactId;

use super::IncidentInput;
use super::cost::Cost;
use crate::analysis::blame::{
    AffectedRequests, Attribution, Blame, Harm, HarmKind, Measure, Selection, Unit, checked_delays,
    checked_harms,
};
use crate::analysis::losses::Reason as LossReason;

/// Requests of users that have failed, or were late or slow, with one cause.
#[derive(Clone)]
pub(crate) struct RequestPart {
    pub(crate) blame: Blame,
    pub(crate) requests: AffectedRequests,
    /// Empty for a slow period.
    pub(crate) outcomes: RequestOutcomes,
    /// The facts about failed requests, in order.
    pub(crate) facts: Vec<FactId>,
    /// The table of lost requests that has them. None for late and slow ones.
    pub(crate) loss: Option<LossReason>,
}

/// One kind of harm with one cause.
pub(super) struct Part {
    pub(super) attribution: Attribution,
    pub(super) cost: Cost,
    pub(super) period: Range<SimTime>,
    pub(super) requests: Option<RequestPart>,
    /// The periods of its downtime or its failed start.
    pub(super) spans: Vec<Range<SimTime>>,
}

/// The harm of a run by cause, each group with its worst part first. One command can bring several flaws, which are separate
/// causes.
pub(super) fn parts_by_cause(input: &IncidentInput<'_>) -> Vec<Vec<Part>> {
    let mut parts = of_requests(input);
    parts.extend(of_services(input));
    parts.sort_indirect_by_key(|part| Reverse(part.cost.severity()));
    let mut by_entry = SortedMap::<_, Vec<Vec<Part>>>::new();
    for part in parts {
        let Blame { entry, flaw } = part.attribution.blame;
        let groups = by_entry.entry((entry, part.attribution.proof())).or_default();
        let fits = |group: &&mut Vec<Part>| {
            let known = group[0].attribution.blame.flaw;
            known == flaw || entry.is_some() && (known.is_none() || flaw.is_none())
        };
        match groups.iter_mut().find(fits) {
            Some(group) => group.push(part),
            None => groups.push(vec![part]),
        }
    }
    by_entry.into_values().flatten().collect()
}

/// The failed, late and slow requests of users.
fn of_requests(input: &IncidentInput<'_>) -> Vec<Part> {
    let mut parts = Vec::new();
    let (failed, unexplained) = input.losses.of_users();
    for loss in failed {
        parts.push(Part::of_failures(loss.cause.attribution(), loss.requests, loss.facts, Some(loss.reason)));
    }
    if unexplained.count > 0 {
        let unknown =
            Attribution { blame: Blame::default(), checked: None, unit: Unit::Requests(Measure::Failed) };
        parts.push(Part::of_failures(unknown, unexplained, Vec::new(), None));
    }
    for delay in checked_delays(input.run.recording).0 {
        let (blame, outcomes) = (delay.blame, delay.outcomes);
        parts.push(Part {
            attribution: Attribution {
                blame,
                checked: delay.checked,
                unit: Unit::Requests(delay.requests.measure),
            },
            cost: Cost { requests: outcomes, latency: delay.rise, ..Cost::default() },
            period: delay.requests.period(),
            requests: Some(RequestPart {
                blame,
                requests: delay.requests,
                outcomes,
                facts: Vec::new(),
                loss: None,
            }),
            spans: Vec::new(),
        });
    }
    parts
}

/// The outages, failed starts and lost data of services. A program that is meant to end is not down when it has.
fn of_services(input: &IncidentInput<'_>) -> Vec<Part> {
    let mut parts = Vec::new();
    for selection in [Selection::Listed, Selection::Unlisted] {
        for (mut harm, checked) in checked_harms(input.run.recording, selection).0 {
            let is_outage =
                |[start, end]: &[SimTime; 2]| input.roles.is_outage(&harm.service, &(*start..*end));
            let is_harm = match &mut harm.kind {
                HarmKind::Outages(spans) => {
                    spans.retain(is_outage);
                    !spans.is_empty()
                }
                HarmKind::FailedStart(span) => is_outage(span),
                HarmKind::Data { .. } | HarmKind::Move(_) => true,
            };
            if is_harm {
                parts.push(Part::of_harm(
                    Attribution { blame: harm.blame, checked, unit: Unit::of(&harm) },
                    &harm,
                ));
            }
        }
    }
    parts
}

impl Part {
    fn of_failures(
        attribution: Attribution,
        requests: AffectedRequests,
        facts: Vec<FactId>,
        loss: Option<LossReason>,
    ) -> Self {
        let mut cost = Cost::default();
        cost.requests.failed = requests.count;
        let period = requests.period();
        let requests =
            RequestPart { blame: attribution.blame, requests, outcomes: cost.requests, facts, loss };
        Part { attribution, cost, period, requests: Some(requests), spans: Vec::new() }
    }

    fn of_harm(attribution: Attribution, harm: &Harm) -> Self {
        let service = harm.service.clone();
        let time = harm.spans().iter().fold(SimDuration::ZERO, |sum, [start, end]| sum + end.since(*start));
        let cost = match harm.kind {
            HarmKind::Outages(_) => Cost { downtime: [(service, time)].into(), ..Cost::default() },
            HarmKind::FailedStart(_) => Cost { failed_starts: [(service, time)].into(), ..Cost::default() },
            HarmKind::Data { .. } | HarmKind::Move(_) => {
                let has_damage = matches!(harm.kind, HarmKind::Data { is_damaged: true, .. });
                Cost { lost_data: [service].into(), has_damage, ..Cost::default() }
            }
        };
        let [start, end] = harm.period();
        let spans = harm.spans().iter().map(|[start, end]| *start..*end).collect();
        Part { attribution, cost, period: start..end, requests: None, spans }
    }

    /// True for the downtime or the failed start of this service.
    pub(super) fn is_about(&self, service: &str) -> bool {
        self.cost.downtime.contains_key(service) || self.cost.failed_starts.contains_key(service)
    }
}
