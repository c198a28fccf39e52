//! Adds up the incidents of a long run: by how they did harm, and by what triggered them.
use std::cmp::Reverse;
use std::mem::{Discriminant, discriminant};

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SortIndirect};
use sim_core::model::command::{DockerCommand, ServiceCommand};
use sim_core::model::obstacle::ObstacleKind;
use sim_core::model::{Fact, FactId, Fault, TrafficId};

use super::Incident;
use crate::analysis::blame::Flaw;
use crate::analysis::fault_groups::FaultIndex;
use crate::analysis::request_reasons::RequestReasonKind;

/// How an incident has done its harm, without hosts or times.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Mechanism {
    Obstacle(ObstacleKind),
    Data,
    Overload,
    LateAnswers,
    Requests(RequestReasonKind),
}

/// What incidents have cost together.
pub(crate) struct Total<'a> {
    /// The worst of them, which gives the sum its name.
    pub(crate) example: &'a Incident,
    pub(crate) incidents: u64,
    /// Of each incident, the longest downtime of any service counts.
    pub(crate) downtime: SimDuration,
    /// The requests that were not answered in time.
    pub(crate) requests: u64,
    loses_data: bool,
}

/// A trigger without its time. It is equal for causes that recur.
#[derive(PartialEq)]
enum Recurring<'a> {
    Overload,
    Flaw(Flaw),
    Faults(Vec<&'a Fault>),
    ServiceCommand(Discriminant<ServiceCommand>, &'a [String]),
    Command(&'a str),
    Traffic(TrafficId),
    Nothing,
}

impl Incident {
    /// Its mechanism, and the services that it concerns. None if only its trigger is known.
    pub(crate) fn mechanism(&self) -> Option<(Mechanism, Vec<&str>)> {
        let is_outage = !self.cost.longest_outage().is_zero()
            && (!self.is_about_requests || self.main_obstacle().is_some());
        if is_outage || self.attributions.is_empty() {
            let (service, main) = self.main_obstacle()?;
            let services = Vec::from_iter(Some(service).filter(|name| !name.is_empty()));
            return Some((Mechanism::Obstacle(main.kind), services));
        }
        let mechanism = if !self.cost.lost_data.is_empty() {
            Mechanism::Data
        } else if self.is_overload {
            Mechanism::Overload
        } else if let Some(share) = self.request_reasons.first() {
            Mechanism::Requests(share.kind())
        } else if self.cost.requests.failed > 0 {
            Mechanism::Requests(RequestReasonKind::NoReplica)
        } else {
            Mechanism::LateAnswers
        };
        Some((mechanism, self.services.iter().map(String::as_str).collect()))
    }

    fn recurring<'a>(&self, recording: &'a Recording, faults: &FaultIndex) -> Recurring<'a> {
        let flaw = self.trigger.blame.flaw;
        if self.is_overload {
            Recurring::Overload
        } else if let Some(flaw) =
            flaw.filter(|flaw| !matches!(flaw, Flaw::Access | Flaw::Overload | Flaw::Unproven))
        {
            Recurring::Flaw(flaw)
        } else {
            self.entry()
                .and_then(|entry| recurring_entry(entry, recording, faults))
                .unwrap_or(Recurring::Nothing)
        }
    }
}

fn recurring_entry<'a>(
    entry: FactId,
    recording: &'a Recording,
    faults: &FaultIndex,
) -> Option<Recurring<'a>> {
    let (record, names) = (recording.fact(entry)?, recording.census.names());
    if let Fact::Command { command, line, .. } = &record.fact {
        return Some(match names.command(*command) {
            Some(DockerCommand::Service(kind)) => {
                Recurring::ServiceCommand(discriminant(kind), names.services_of(*command))
            }
            _ => Recurring::Command(line),
        });
    }
    if let Fact::Traffic { traffic } = record.fact {
        return Some(Recurring::Traffic(traffic));
    }
    let applied = faults.find(entry)?.facts.iter().filter_map(|fact| recording.census.faults().get(*fact));
    Some(Recurring::Faults(applied.map(|fault| &*fault.kind).collect()))
}

/// The totals of the incidents with one mechanism, or else with one trigger, the worst first.
pub(crate) fn by_mechanism<'a>(
    incidents: &'a [Incident],
    recording: &Recording,
    faults: &FaultIndex,
) -> Vec<Total<'a>> {
    totals(incidents, |incident| incident.mechanism().ok_or_else(|| incident.recurring(recording, faults)))
}

/// The totals of the incidents with one trigger, the worst first.
pub(crate) fn by_trigger<'a>(
    incidents: &'a [Incident],
    recording: &Recording,
    faults: &FaultIndex,
) -> Vec<Total<'a>> {
    totals(incidents, |incident| incident.recurring(recording, faults))
}

fn totals<'a, K: PartialEq>(incidents: &'a [Incident], key_of: impl Fn(&'a Incident) -> K) -> Vec<Total<'a>> {
    let (mut keys, mut totals) = (Vec::new(), Vec::new());
    for incident in incidents {
        let key = key_of(incident);
        let index = keys.iter().position(|known| *known == key).unwrap_or_else(|| {
            keys.push(key);
            let downtime = SimDuration::ZERO;
            totals.push(Total { example: incident, incidents: 0, downtime, requests: 0, loses_data: false });
            totals.len() - 1
        });
        let (total, cost) = (&mut totals[index], &incident.cost);
        total.incidents += 1;
        total.downtime = total.downtime + cost.longest_outage();
        total.requests += cost.requests.harmed();
        total.loses_data |= !cost.lost_data.is_empty();
    }
    totals.sort_indirect_by_key(|total| Reverse((total.loses_data, total.requests, total.downtime)));
    totals
}
