//! The incidents of a run: all the harm that has one trigger, with its cost and its reasons.
//!
//! The costs of all incidents add up to [`Recording::impact`](sim_core::Recording::impact). A cost whose cause is not proven is
//! never added to one whose cause is.
mod cost;
mod episodes;
mod exposure;
mod hindrances;
mod mechanisms;
mod origins;
mod parts;
mod reasons;

use std::cmp::Reverse;
use std::ops::Range;

use sim_core::kernel::{SimTime, SortIndirect, SortedMap, SortedSet};

use sim_core::metrics::obstacles::{ObstacleTime, Recovery};
use sim_core::model::{FactId, TrafficId};

pub(crate) use self::cost::{Cost, RequestLoss};
use self::episodes::{Episode, episodes};
pub(crate) use self::exposure::{CommonPlace, Exposure, Taker};
pub(crate) use self::hindrances::{Hindrance, Outcome};
pub(crate) use self::mechanisms::{Mechanism, Total, by_mechanism, by_trigger};
pub(crate) use self::parts::RequestPart;
use self::parts::{Part, parts_by_cause};
pub(crate) use self::reasons::{Reason, Unavailable, has_no_ready_node};
use crate::Run;
use crate::analysis::blame::{Attribution, Blame, Flaw, Unit};
use crate::analysis::data::{self, DataTrouble};
use crate::analysis::losses::Losses;
use crate::analysis::request_reasons::{ReasonShare, merged, reasons_of};
use crate::analysis::roles::{Role, Roles};
use crate::analysis::run::is_long_run;
use crate::analysis::setbacks::{Setback, is_plain_failover};

/// All the harm that has one trigger, and no quiet gap.
pub(crate) struct Incident {
    /// From the first harm to the last. Requests count in the second in which they were sent.
    pub(crate) period: Range<SimTime>,
    /// The harmed services.
    pub(crate) services: SortedSet<String>,
    /// The harmed sources of users' requests.
    pub(crate) sources: SortedSet<TrafficId>,
    pub(crate) cost: Cost,
    /// What is blamed for its worst harm.
    pub(crate) trigger: Attribution,
    /// What is blamed for each kind of its harm, the worst first. Empty if neither requests, uptime nor data were lost.
    pub(crate) attributions: Vec<Attribution>,
    /// True if queues were too long, and neither a fault nor a flaw explains that.
    pub(crate) is_overload: bool,
    /// What has held up its services, the most important first.
    pub(crate) hindrances: Vec<Hindrance>,
    /// What has become of the data that it has cost.
    pub(crate) data: Vec<Reason>,
    /// The users' requests that it has harmed, the worst first.
    pub(crate) requests: Vec<RequestPart>,
    /// The recorded reasons of the requests that failed although a replica served, most requests first.
    pub(crate) request_reasons: Vec<ReasonShare>,
    /// All its failed and late requests by the service at which they were harmed.
    pub(crate) requests_by_service: SortedMap<String, u64>,
    /// True if those reasons, and not missing replicas, explain most of its requests.
    pub(crate) is_about_requests: bool,
}

/// What the incidents of a run are derived from.
pub(crate) struct IncidentInput<'a> {
    pub(crate) run: &'a Run<'a>,
    pub(crate) losses: &'a Losses<'a>,
    pub(crate) roles: &'a Roles,
}

/// By service, the periods in which no replica served although one was wanted, in order.
type Outages = SortedMap<String, Vec<Range<SimTime>>>;

/// The incidents of a run, the most severe first, and the delays that are part of none. Slow periods are only found in a run with time series.
///
/// A recovery that `is_expected_back` sooner counts as a delay, however ordinary it is.
pub(crate) fn incidents(
    input: &IncidentInput<'_>,
    is_expected_back: &dyn Fn(&Recovery) -> bool,
) -> (Vec<Incident>, Vec<Hindrance>) {
    let run = input.run;
    let causes = parts_by_cause(input);
    let outages = outages(&causes);
    let troubles = data::troubles(run.recording);
    let mut incidents = Vec::new();
    let (episodes, mut others) =
        episodes(causes, Setback::all(run.recording, input.roles), &input.losses.faults, run);
    for episode in episodes {
        incidents.push(Incident::of(episode, &outages, &troubles, input));
    }
    incidents.sort_indirect_by_key(|incident| (Reverse(incident.cost.severity()), incident.period.start));
    // A long run is about what its faults have cost, and a program that is meant to end has its own sentence.
    let serves = |setback: &Setback| {
        setback.recovery().is_none_or(|recovery| input.roles.get(&recovery.service) == Role::Serves)
    };
    others.retain(|setback| {
        let is_late = setback.is_delay(run.recording) || setback.recovery().is_some_and(is_expected_back);
        !is_long_run(run.view.setup()) && serves(setback) && is_late
    });
    (incidents, others.into_iter().map(|setback| hindrances::of_delay(setback, run)).collect())
}

fn outages(causes: &[Vec<Part>]) -> Outages {
    let mut outages = Outages::new();
    for part in causes.iter().flatten() {
        for service in part.cost.downtime.keys().chain(part.cost.failed_starts.keys()) {
            outages.entry(service.clone()).or_default().extend(part.spans.iter().cloned());
        }
    }
    for periods in outages.values_mut() {
        periods.sort_indirect_by_key(|period| period.start);
    }
    outages
}

impl Incident {
    fn of(
        episode: Episode,
        outages: &Outages,
        troubles: &[DataTrouble<'_>],
        input: &IncidentInput<'_>,
    ) -> Self {
        let run = input.run;
        let blame = Blame { entry: episode.entry, flaw: None };
        let recorded = Attribution { blame, checked: None, unit: Unit::MillisecondsDown };
        let trigger = episode.parts.first().map_or(recorded, |part| part.attribution);
        let requests: Vec<RequestPart> =
            episode.parts.iter().filter_map(|part| part.requests.clone()).collect();

        // A slow period has the same late requests again.
        let harmed = requests.iter().filter(|part| part.outcomes.harmed() > 0);
        let shares = harmed.flat_map(|part| reasons_of(&part.requests, &part.facts, run));
        let shares = shares.map(|share| share.with_unresolved_name(run.recording));
        let (without_replica, mut request_reasons): (Vec<_>, Vec<_>) =
            shares.partition(|share| share.lacks_replica() || falls_in_outage(share, outages));
        let mut requests_by_service = SortedMap::new();
        for share in without_replica.iter().chain(&request_reasons) {
            if let Some(service) = &share.service {
                *requests_by_service.entry(service.clone()).or_default() += share.count;
            }
        }
        let count = |shares: &[ReasonShare]| shares.iter().map(|share| share.count).sum::<u64>();
        let has_failing_tasks = is_failure_of_tasks(trigger.blame.flaw)
            && episode.setbacks.iter().any(|setback| setback.failure.is_some());
        let is_about_requests = count(&request_reasons) > count(&without_replica) && !has_failing_tasks;
        // A service that was removed, scaled to zero or only just created has no obstacle that would say more.
        let hindrances = hindrances::of_episode(&episode, run);
        let is_unexplained = hindrances.iter().all(|hindrance| hindrance.reasons.is_empty());
        if is_unexplained {
            request_reasons.extend(without_replica);
        }

        Incident {
            hindrances,
            data: origins::of_lost_data(&episode, troubles, run),
            is_overload: episode.is_overload(&input.losses.faults),
            is_about_requests: is_about_requests || is_unexplained && !requests.is_empty(),
            attributions: episode.parts.iter().map(|part| part.attribution).collect(),
            request_reasons: merged(request_reasons),
            requests_by_service,
            requests,
            trigger,
            period: episode.period,
            services: episode.services,
            sources: episode.sources,
            cost: episode.cost,
        }
    }

    /// How many of its requests were harmed at the service of a hindrance, or at a service that has waited for that one.
    pub(crate) fn requests_at(&self, hindrance: &Hindrance) -> u64 {
        let mut count = self.requests_by_service.get(&hindrance.service).copied().unwrap_or(0);
        for other in self
            .hindrances
            .iter()
            .filter(|other| other.provider().is_some() && other.provider() == hindrance.setback.service)
        {
            count += self.requests_by_service.get(&other.service).copied().unwrap_or(0);
        }
        count
    }

    /// The command or fault that is blamed.
    pub(crate) fn entry(&self) -> Option<FactId> {
        self.trigger.blame.entry
    }

    /// The obstacle of its most important setback, with its service. None if no missing replica or update explains its harm.
    pub(crate) fn main_obstacle(&self) -> Option<(&str, ObstacleTime)> {
        let mut hindrances = self.hindrances.iter().filter(|hindrance| self.is_explained_by(hindrance));
        hindrances.find_map(|hindrance| Some((hindrance.service.as_str(), hindrance.obstacle?)))
    }

    /// False for a replacement that went as usual while the requests to its service failed for another reason.
    pub(crate) fn is_explained_by(&self, hindrance: &Hindrance) -> bool {
        let service = Some(&hindrance.service);
        let is_down_apart = self.cost.downtime.contains_key(&hindrance.service)
            && self.request_reasons.iter().all(|share| share.service.as_ref() != service);
        !self.is_about_requests
            || hindrance.setback.is_incident
            || hindrance.obstacle.is_some_and(|part| !is_plain_failover(&part))
            || is_down_apart
    }
}

/// True for the flaws that end tasks. The requests that are lost with them are only a symptom.
fn is_failure_of_tasks(flaw: Option<Flaw>) -> bool {
    use Flaw::{Exit, HostMemory, MemoryLimit, MissingImage, Need, Unhealthy};
    matches!(flaw, Some(Exit(_) | Unhealthy(_) | MissingImage(_) | Need(_) | MemoryLimit(..) | HostMemory(_)))
}

/// True if the service of some requests had no replica for most of their period, so that they would have failed in any case.
fn falls_in_outage(share: &ReasonShare, outages: &Outages) -> bool {
    let Some(periods) = share.service.as_ref().and_then(|service| outages.get(service)) else { return false };
    let down = episodes::length(&episodes::within(periods, &share.period));
    !down.is_zero() && down.times(2) >= share.period.end.since(share.period.start)
}
