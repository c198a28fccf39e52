//! Divides an incident by root cause.
//!
//! An incident has one trigger, but may have several root causes: a crash costs some requests, leaves the data of one service
//! behind, and another service finds no node.
use std::cmp::Reverse;

use sim_core::Recording;
use sim_core::kernel::SortedSet;
use sim_core::model::OomScope;
use sim_core::model::obstacle::{Obstacle, ObstacleKind};

use super::findings::{Finding, RootCause, TOLD_DOWNTIME};
use crate::analysis::blame::Proof;
use crate::analysis::fault_groups::FaultIndex;
use crate::analysis::incidents::{Hindrance, Incident, Outcome, Reason, RequestLoss, has_no_ready_node};
use crate::analysis::repairs::RepairSubject;
use crate::analysis::request_reasons::RequestReasonKind;
use crate::analysis::setbacks::{SetbackKind, is_plain_failover};

/// The hindrances of an incident that have one root cause.
struct Group<'a> {
    root: RootCause,
    hindrances: Vec<&'a Hindrance>,
    /// True if requests of the incident were harmed at its services.
    is_on_path: bool,
}

/// The pieces of the incident with this index. Their costs add up to its cost.
pub(super) fn pieces(index: usize, incident: &Incident, recording: &Recording) -> Vec<Finding> {
    let mut whole = Finding::of_incident(index, incident, recording);
    let mut pieces = Vec::new();
    if incident.is_about_requests {
        let mut requests = whole.take_requests(index, recording);
        let on_path = incident
            .hindrances
            .iter()
            .filter(|hindrance| requests.requests_by_service.contains_key(&hindrance.service));
        requests.exposures = on_path.filter_map(|hindrance| hindrance.exposure.clone()).collect();
        let has_own_harm = incident.hindrances.iter().any(|hindrance| hindrance.outcome.is_some())
            || !incident.cost.lost_data.is_empty()
            || incident.cost.longest_outage() >= TOLD_DOWNTIME;
        if !has_own_harm {
            requests.cost.add(&whole.cost);
            return vec![requests];
        }
        pieces.push(requests);
    }
    let mut groups = groups(incident, recording);
    // The first group through whose services the requests have passed keeps them, unless lost data has them.
    let own = groups.iter().position(|group| group.root == whole.root);
    let first = groups.iter().position(|group| group.is_on_path || whole.requests_by_service.is_empty());
    if let Some(main) = own.or(first.filter(|_| incident.cost.lost_data.is_empty())) {
        whole.add_group(groups.remove(main), recording);
    }
    for group in groups {
        let mut piece = Finding::new(group.root.clone(), incident.period.clone());
        piece.cost = whole
            .cost
            .take_outages(|service| group.hindrances.iter().any(|hindrance| hindrance.service == service));
        piece.is_lasting = !piece.cost.failed_starts.is_empty();
        piece.triggers.clone_from(&whole.triggers);
        piece.incidents.push(index);
        piece.add_group(group, recording);
        whole.services.retain(|service| !piece.services.contains(service));
        pieces.push(piece);
    }
    let names = recording.census.names();
    whole.services.extend(whole.sources.iter().map(|source| names.traffic_service(*source).to_owned()));
    whole.is_lasting |= !whole.cost.lost_data.is_empty() || !whole.cost.failed_starts.is_empty();
    pieces.insert(0, whole);
    pieces
}

/// The hindrances of an incident by root cause, the most important first. Those of one service stay together, and join those of
/// a service that it waits for.
fn groups<'a>(incident: &'a Incident, recording: &Recording) -> Vec<Group<'a>> {
    let mut hindrances: Vec<&Hindrance> = incident.hindrances.iter().collect();
    let has_reasons = |service| {
        incident
            .hindrances
            .iter()
            .any(|other| other.setback.service == Some(service) && !other.reasons.is_empty())
    };
    let requests = |hindrance: &Hindrance| incident.requests_at(hindrance);
    hindrances.sort_by_cached_key(|hindrance| {
        (hindrance.provider().is_some_and(has_reasons), Reverse(requests(hindrance)))
    });
    let mut groups: Vec<Group<'_>> = Vec::new();
    for hindrance in hindrances {
        let is_measured = incident.cost.downtime.contains_key(&hindrance.service)
            || incident.cost.failed_starts.contains_key(&hindrance.service);
        if hindrance.reasons.is_empty() && hindrance.outcome.is_none() && !is_measured {
            continue;
        }
        let is_on_path = !incident.is_about_requests && requests(hindrance) > 0;
        let lost_data = &incident.cost.lost_data;
        let root = if lost_data.contains(&hindrance.service) {
            Some(RootCause::Data(lost_data.clone()))
        } else {
            root_of(hindrance, is_on_path, recording)
        };
        let related = [hindrance.setback.service, hindrance.provider()];
        let belongs = |group: &Group<'_>| {
            let mut services = group.hindrances.iter().map(|other| other.setback.service);
            let is_related = services.any(|service| service.is_some() && related.contains(&service));

            // The cause of the whole cluster is one for all services. Otherwise those that requests have not passed through stay apart.
            let is_of_cluster = root.as_ref().is_some_and(|root| *root == group.root && root.is_of_cluster());
            let is_alike = is_on_path == group.is_on_path
                && root.as_ref().is_none_or(|root| has_same_mechanism(root, &group.root));
            is_related && root != Some(RootCause::NoQuorum) || is_of_cluster || is_alike
        };
        match (groups.iter().position(belongs), root.clone()) {
            (Some(known), _) => {
                groups[known].hindrances.push(hindrance);
                groups[known].is_on_path |= is_on_path;
            }
            (None, root) => {
                let root =
                    root.unwrap_or(RootCause::Obstacle(hindrance.service.clone(), ObstacleKind::Start));
                groups.push(Group { root, hindrances: vec![hindrance], is_on_path });
            }
        }
    }
    groups
}

/// True if one trigger has held up two services in the same way.
fn has_same_mechanism(first: &RootCause, second: &RootCause) -> bool {
    match (first, second) {
        (RootCause::Obstacle(_, kind), RootCause::Obstacle(_, other)) => kind == other,
        (RootCause::Replacement(..), RootCause::Replacement(..)) => true,
        _ => first == second,
    }
}

/// None if the record has no obstacle that has done harm.
fn root_of(hindrance: &Hindrance, is_on_path: bool, recording: &Recording) -> Option<RootCause> {
    let (setback, service) = (&hindrance.setback, hindrance.service.clone());
    if let Some(Outcome::NodesOut(hosts)) = &hindrance.outcome {
        return Some(RootCause::NodesOut(hosts.clone()));
    }
    if setback.is_lasting && setback.obstacle.is_some_and(|part| part.kind == ObstacleKind::NoQuorum) {
        return Some(RootCause::NoQuorum);
    }
    if let Some(failure) = setback.failure.filter(|_| !setback.is_failure_secondary()) {
        let subject = if let Obstacle::OutOfMemory { scope: OomScope::Host, host, .. } = failure.obstacle {
            recording.census.names().host(host).to_owned()
        } else {
            service
        };
        return Some(RootCause::Obstacle(subject, failure.obstacle.kind()));
    }
    match hindrance.obstacle {
        Some(part) if part.kind == ObstacleKind::NoQuorum => {
            Some(RootCause::Obstacle(String::new(), part.kind))
        }
        Some(part) if is_plain_failover(&part) && hindrance.outcome.is_none() => {
            Some(RootCause::Replacement(part.kind, is_on_path))
        }
        Some(part) if has_no_ready_node(part.obstacle) => Some(RootCause::Obstacle(String::new(), part.kind)),
        Some(part) if part.kind == ObstacleKind::NoAddress => {
            let network = only_network(&service, recording).filter(|_| setback.is_lasting);
            Some(RootCause::Obstacle(network.unwrap_or(service), part.kind))
        }
        Some(part) => Some(RootCause::Obstacle(service, part.kind)),
        None => {
            matches!(setback.kind, SetbackKind::NeedlessRestart(_)).then_some(RootCause::MissedHeartbeats)
        }
    }
}

/// The name of the network of a service that needs addresses on no other one.
fn only_network(service: &str, recording: &Recording) -> Option<String> {
    let spec = recording.specs.until(service, recording.ended).next_back()?;
    let [only] = &spec.task.networks[..] else { return None };
    recording.census.network_name(only.network).filter(|_| !spec.publishes_ingress_port()).map(str::to_owned)
}

impl RootCause {
    /// True if it is no property of any one service.
    fn is_of_cluster(&self) -> bool {
        matches!(self, RootCause::NoQuorum)
            || matches!(self, RootCause::Obstacle(subject, _) if subject.is_empty())
    }
}

impl Finding {
    /// A whole incident, whatever its root causes are.
    pub(crate) fn of_whole(
        index: usize,
        incident: &Incident,
        faults: &FaultIndex,
        recording: &Recording,
    ) -> Self {
        let mut pieces = pieces(index, incident, recording).into_iter();
        let mut whole = pieces.next().expect("an incident has a piece");
        pieces.for_each(|piece| whole.join(piece));
        whole.finish(faults, recording);
        whole
    }

    /// A delay that is part of no incident.
    pub(super) fn of_delay(delay: &Hindrance, recording: &Recording) -> Option<Self> {
        let root = root_of(delay, false, recording)?;
        let mut finding = Finding::new(root.clone(), delay.setback.period.clone());
        finding.triggers.extend(delay.setback.entry);
        finding.add_group(Group { root, hindrances: vec![delay], is_on_path: false }, recording);
        Some(finding)
    }

    /// The measured harm of an incident, without its setbacks.
    fn of_incident(index: usize, incident: &Incident, recording: &Recording) -> Self {
        let cost = incident.cost.clone();
        let has_lost_data = !cost.lost_data.is_empty();
        let root =
            if has_lost_data { RootCause::Data(cost.lost_data.clone()) } else { RootCause::Trigger(index) };
        let is_cleared = incident.trigger.checked.is_some() && incident.trigger.proof() == Proof::NotFound;
        let loss = RequestLoss::of(&incident.requests, &cost, recording);
        Finding {
            services: incident.services.clone(),
            sources: incident.sources.clone(),
            triggers: Vec::from_iter(
                incident.entry().filter(|_| !is_cleared && !incident.trigger.is_inherent()),
            ),
            attribution: incident.attributions.first().copied(),
            reasons: incident.data.clone(),
            incidents: vec![index],
            requests: incident.requests.clone(),
            request_reasons: incident.request_reasons.clone(),
            requests_by_service: incident.requests_by_service.clone(),
            subjects: cost.lost_data.iter().map(|service| (service.clone(), RepairSubject::Data)).collect(),
            loss,
            cost,
            ..Finding::new(root, incident.period.clone())
        }
    }

    /// Moves its requests into a finding of their own.
    fn take_requests(&mut self, index: usize, recording: &Recording) -> Finding {
        let main = self.request_reasons.first();
        let root = main.map_or(RootCause::Trigger(index), |share| {
            // Whichever of its services a shared name has led to, the name is the cause.
            let service = share.service.clone().filter(|_| share.kind() != RequestReasonKind::AmbiguousName);
            RootCause::Requests(service, share.kind())
        });
        let (names, loss) = (recording.census.names(), self.loss.take());
        let mut services: SortedSet<String> =
            self.sources.iter().map(|id| names.traffic_service(*id).to_owned()).collect();
        services.extend(self.request_reasons.iter().filter_map(|share| share.service.clone()));
        let period = loss.as_ref().map_or(&self.period, |loss| &loss.period).clone();
        Finding {
            is_lasting: loss.as_ref().is_some_and(|loss| loss.is_lasting),
            sources: std::mem::take(&mut self.sources),
            cost: self.cost.take_requests(),
            triggers: self.triggers.clone(),
            attribution: self.attribution.take(),
            incidents: vec![index],
            requests: std::mem::take(&mut self.requests),
            request_reasons: std::mem::take(&mut self.request_reasons),
            requests_by_service: std::mem::take(&mut self.requests_by_service),
            services,
            loss,
            ..Finding::new(root, period)
        }
    }

    fn add_group(&mut self, group: Group<'_>, recording: &Recording) {
        self.root = group.root;
        for hindrance in group.hindrances {
            let (setback, service) = (&hindrance.setback, &hindrance.service);
            self.is_lasting |= setback.is_lasting && setback.is_incident;
            self.services.extend(setback.service.map(|id| recording.census.service_name(id)));
            self.add_outcomes(hindrance.outcome.iter().map(|outcome| (service.clone(), outcome.clone())));
            self.subjects.push((service.clone(), RepairSubject::of(setback)));
            self.exposures.extend(hindrance.exposure.clone());
            // The worst service stands for all that were replaced as usual.
            let is_first = self.subjects[0].0 == *service;
            if is_first || !matches!(self.root, RootCause::Replacement(..)) {
                Reason::add_new(&mut self.reasons, hindrance.reasons.iter().cloned());
            }
        }
    }
}
