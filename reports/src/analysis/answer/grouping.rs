//! Joins the harm of a run that has the same root cause, so that each cause is told once, and ranks the findings.
use std::cmp::Reverse;
use std::mem::discriminant;

use sim_core::Recording;
use sim_core::invariants::Exception;
use sim_core::kernel::SortedMap;
use sim_core::model::NeedReaction;
use sim_core::model::obstacle::{Obstacle, ObstacleKind};

use super::commands::{CommandRun, distinct_entries};
use super::findings::{Finding, RootCause};
use super::pieces::pieces;
use super::{AnswerInput, expectations};
use crate::analysis::anomalies::{Anomaly, AnomalyKind};
use crate::analysis::fault_groups::FaultIndex;
use crate::analysis::incidents::{Hindrance, Incident, Reason};
use crate::analysis::level::Level;
use crate::analysis::repairs::RepairSubject;
use crate::analysis::request_reasons::{ReasonShare, RequestReason, RequestReasonKind};

/// The most failed expectations whose reasons are looked for.
const EXPLAINED_CLAIMS_MAX: usize = 20;

/// All kinds of harm in a run.
pub(super) struct Harms<'a> {
    pub(super) incidents: &'a [Incident],
    pub(super) delays: Vec<Hindrance>,
    pub(super) anomalies: Vec<Anomaly>,
    pub(super) failed_commands: Vec<CommandRun>,
}

/// The findings of a run. The main reason of each failed expectation comes first. The others are ranked by lasting harm, by a
/// lost quorum, and by their cost.
pub(super) fn findings(
    harms: Harms<'_>,
    input: &AnswerInput,
    faults: &FaultIndex,
    recording: &Recording,
) -> Vec<Finding> {
    let mut findings = Findings::default();
    for (index, incident) in harms.incidents.iter().enumerate() {
        pieces(index, incident, recording).into_iter().for_each(|piece| findings.add(piece));
    }
    for delay in &harms.delays {
        Finding::of_delay(delay, recording).into_iter().for_each(|finding| findings.add(finding));
    }
    for anomaly in harms.anomalies {
        findings.add_anomaly(anomaly, faults, recording);
    }
    let mut findings = findings.list;
    join_waiting_services(&mut findings, recording);
    for command in of_commands(harms.failed_commands, recording) {
        add_refusal(&mut findings, command);
    }
    findings.iter_mut().for_each(|finding| finding.finish(faults, recording));
    findings.sort_by_cached_key(|finding| {
        let is_lasting_problem = finding.is_lasting && finding.severity == Level::Problem;
        let rank = (is_lasting_problem, finding.has_lost_quorum(), finding.severity, finding.is_lasting);
        (Reverse((rank, finding.cost.severity(), !finding.anomalies.is_empty())), finding.period.start)
    });

    let mut reasons: Vec<Finding> = Vec::new();
    for claim in input.failed_claims.iter().take(EXPLAINED_CLAIMS_MAX) {
        if reasons.iter().any(|finding| finding.explains(claim, recording)) {
            continue;
        }
        let related = (0..findings.len()).filter(|index| findings[*index].explains(claim, recording));
        if let Some(costliest) = related.rev().max_by_key(|index| findings[*index].cost.severity()) {
            reasons.push(findings.remove(costliest));
        } else if let Some(mut finding) = expectations::explain(claim, &input.decisions, recording) {
            finding.triggers = distinct_entries(finding.triggers, faults, recording);

            // Several expectations about one placement have one reason.
            let is_repeated = |known: &Finding| {
                matches!(known.root, RootCause::Expectation(_))
                    && (&known.services, known.period.start) == (&finding.services, finding.period.start)
            };
            reasons.extend((!reasons.iter().any(is_repeated)).then_some(finding));
        }
    }

    reasons.iter_mut().for_each(|finding| finding.severity = Level::Problem);
    reasons.extend(findings);
    reasons
}

/// A refused command takes over the requests to the services that it was to create.
fn add_refusal(findings: &mut Vec<Finding>, mut command: Finding) {
    let is_symptom = |finding: &mut Finding| {
        let is_later = finding.period.end >= command.period.start;
        matches!(&finding.root, RootCause::Requests(Some(service), RequestReasonKind::NoService) if is_later && command.services.contains(service))
    };
    for mut symptom in findings.extract_if(.., is_symptom).collect::<Vec<_>>() {
        symptom.triggers.clear();
        command.join(symptom);
    }
    findings.push(command);
}

/// Findings in the order in which they were begun, and an index by root cause.
#[derive(Default)]
struct Findings {
    list: Vec<Finding>,
    by_root: SortedMap<RootCause, usize>,
}

impl Findings {
    fn add(&mut self, finding: Finding) {
        if let Some(index) = self.by_root.get(&finding.root) {
            self.list[*index].join(finding);
        } else {
            self.by_root.insert(finding.root.clone(), self.list.len());
            self.list.push(finding);
        }
    }

    /// An anomaly joins the finding that it explains, or that is another side of it.
    fn add_anomaly(&mut self, anomaly: Anomaly, faults: &FaultIndex, recording: &Recording) {
        let trigger = distinct_entries(anomaly.entry, faults, recording).pop();
        let root = RootCause::Anomaly(anomaly.kind.name(), trigger.ok_or_else(|| anomaly.service.clone()));
        let mut finding = Finding::new(root, anomaly.period.clone());
        finding.is_lasting = anomaly.is_lasting;
        finding.services.insert(anomaly.service.clone());
        finding.triggers.extend(anomaly.entry);
        finding.subjects.push((anomaly.service.clone(), RepairSubject::of_anomaly(&anomaly)));
        finding.reasons.push(Reason::Anomaly(anomaly.clone()));
        let related = self.list.iter_mut().find(|known| is_side_of(known, &anomaly, faults, recording));
        finding.anomalies.push(anomaly);
        match related {
            // The anomaly is the deeper cause, so its reasons and repairs come first.
            Some(known) if known.anomalies.is_empty() => {
                let mut symptoms = std::mem::replace(known, finding);
                // What shortens an ordinary restart would read as a fix of the anomaly.
                if matches!(symptoms.root, RootCause::Replacement(..)) && symptoms.loss.is_none() {
                    symptoms.subjects.clear();
                }
                (known.root, known.attribution) = (symptoms.root.clone(), symptoms.attribution);
                known.join(symptoms);
            }
            Some(known) => known.join(finding),
            None => self.add(finding),
        }
    }
}

/// A service that only waits for another one joins the finding that keeps that one down. So does each member of a cycle.
fn join_waiting_services(findings: &mut Vec<Finding>, recording: &Recording) {
    let mut index = findings.len();
    while index > 0 {
        index -= 1;
        let Some(provider) = findings[index].awaited_service().map(|id| recording.census.service_name(id))
        else {
            continue;
        };
        let keeps_down = |finding: &Finding| finding.is_lasting && finding.ends_down(&provider);
        if keeps_down(&findings[index]) || !findings.iter().any(keeps_down) {
            continue;
        }
        let mut waiting = findings.remove(index);
        // Its repair is that of the other service, unless its own health check asks for that.
        let is_of_check = |reason: &Reason| {
            matches!(
                reason.obstacle(),
                Some(Obstacle::NeededService { reaction: NeedReaction::FailsCheck, .. })
            )
        };
        if !waiting.reasons.iter().any(is_of_check) {
            waiting.subjects.clear();
        }
        findings.iter_mut().find(|finding| keeps_down(finding)).expect("it was found").join(waiting);
    }
}

/// True if an anomaly explains a finding, or if both tell of the same event.
fn is_side_of(finding: &Finding, anomaly: &Anomaly, faults: &FaultIndex, recording: &Recording) -> bool {
    if let AnomalyKind::SharedName(shared) = &anomaly.kind {
        let is_its_name = |share: &ReasonShare| matches!(share.reason(), RequestReason::AmbiguousName { name, .. } if **name == *shared.name);
        if finding.root == RootCause::Requests(None, RequestReasonKind::AmbiguousName)
            && finding.request_reasons.iter().any(is_its_name)
        {
            return true;
        }
    }
    if !finding.services.contains(&anomaly.service)
        || matches!(finding.root, RootCause::Anomaly(..) | RootCause::NoQuorum)
    {
        return false;
    }
    let overlaps = finding.period.start <= anomaly.period.end && anomaly.period.start <= finding.period.end;
    let triggers = distinct_entries(finding.triggers.iter().copied(), faults, recording);
    let is_after_same =
        distinct_entries(anomaly.entry, faults, recording).iter().any(|entry| triggers.contains(entry));
    if let AnomalyKind::Idle(_) = anomaly.kind {
        return overlaps && matches!(finding.root, RootCause::Requests(_, RequestReasonKind::Overloaded));
    }
    if let AnomalyKind::RanTwice(_) = anomaly.kind {
        // A second copy explains no failed request.
        let is_of_update = anomaly.exception().is_some_and(|exception| finding.has_exception(exception));
        let is_of_long_stop = anomaly.exception() == Some(Exception::StopTimeout)
            && matches!(finding.root, RootCause::Obstacle(_, ObstacleKind::OldTaskStopping));
        return is_of_update
            || is_of_long_stop && is_after_same && finding.loss.is_none()
            || (overlaps || is_after_same) && matches!(finding.root, RootCause::MissedHeartbeats)
            || overlaps && matches!(finding.root, RootCause::Data(_));
    }
    is_after_same || overlaps && triggers.is_empty()
}

/// One finding for the commands that docker has refused for each kind of reason.
fn of_commands(commands: Vec<CommandRun>, recording: &Recording) -> Vec<Finding> {
    let mut findings: Vec<(_, Finding)> = Vec::new();
    for command in commands {
        let error = recording.command_details(command.id).errors.first();
        let reason = error.map(|error| (error.kind, error.reason.as_ref().map(discriminant)));
        let verb = recording.census.names().command(command.id).map(discriminant);
        // Without a leader, all commands fail alike.
        let kind = (!command.met_no_leader).then(|| (reason, verb, command.repair(recording)));
        let index = findings.iter().position(|(known, _)| *known == kind).unwrap_or_else(|| {
            findings.push((kind, Finding::new(RootCause::Command(command.fact), command.time..command.time)));
            findings.len() - 1
        });
        let finding = &mut findings[index].1;
        finding.period.end = command.time;
        finding.services.extend(recording.census.names().services_of(command.id).iter().cloned());
        finding.failed_commands.push(command);
    }
    findings.into_iter().map(|(_, finding)| finding).collect()
}
