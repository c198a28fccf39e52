//! Chooses the fixes of a finding: first what removes its cause, then what could not be tried, then what only softens it.
use sim_core::kernel::SortIndirect;
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use sim_core::model::setup::Origin;
use sim_core::model::{ObjectId, ProxyProblem};

use super::RunAnswer;
use super::findings::{Finding, RootCause};
use crate::analysis::blame::{AffectedRequests, Measure};
use crate::analysis::fix::{ClientFix, EditKind, FixAction, FixStep, ProxyFix, ServiceFix, Trend};
use crate::analysis::incidents::Reason;
use crate::analysis::losses::{Remedy, TestedAdvice, WithheldAdvice};
use crate::analysis::repairs::{RepairEffect, RepairSubject, RepairVerdict};
use crate::analysis::request_reasons::{ReasonShare, RequestReason, RequestReasonKind};

/// What is known about the changes against a finding.
pub(crate) struct Repairs<'a> {
    /// The repairs of its obstacles, anomalies and data, by rank.
    pub(crate) steps: Vec<(&'a Remedy, RepairVerdict)>,
    /// The change that saves most of its requests.
    pub(crate) for_requests: Option<TestedAdvice<'a>>,
}

/// One thing to do.
pub(crate) enum Fix<'a> {
    /// A repair, with what it has done for the requests if it was also the best for those.
    /// `alike` has the same change for other services.
    Repair {
        remedy: &'a Remedy,
        verdict: RepairVerdict,
        saves: Option<TestedAdvice<'a>>,
        alike: Vec<&'a Remedy>,
    },
    /// A change that has saved requests.
    Saves(TestedAdvice<'a>),
    /// Untried advice that follows from the error of a command or from a reason alone, as the key of its message.
    Untried(&'static str),
    /// Another task might have helped in an update, and may be unsafe.
    Withheld(WithheldAdvice<'a>),
    /// No trial has saved these requests, so only their reason says what to do.
    ByReason { share: &'a ReasonShare, has_load_balancer: bool },
}

impl Finding {
    /// True if it still lasts, and the trial of a remedy has only rewritten what came before. That does not show whether the
    /// same change ends it now.
    pub(crate) fn is_only_prevented_by(&self, remedy: &Remedy) -> bool {
        let mut edits = remedy.steps.iter().flat_map(|step| &step.edits);
        self.is_lasting && edits.all(|edit| edit.kind != EditKind::Item)
    }

    /// The key of the advice if tasks fail because they have no command, or one that cannot succeed.
    fn repair_of_command(&self) -> Option<&'static str> {
        let RootCause::Obstacle(_, kind) = self.root else { return None };
        self.reasons.iter().find_map(|reason| match (kind, reason) {
            (ObstacleKind::Unhealthy, Reason::CheckNeverPasses { closed_port: None }) => {
                Some("repair-check-command")
            }
            (ObstacleKind::Unhealthy, Reason::CheckNeverPasses { closed_port: Some(_) }) => {
                Some("repair-check-port")
            }
            (ObstacleKind::Unhealthy, Reason::CheckLacksProgram(_)) => Some("repair-check-program"),
            (ObstacleKind::Exits, Reason::ProxyRejectsFlag { .. }) => Some("repair-proxy-flag"),
            (ObstacleKind::Exits, Reason::NoCommand { .. }) => Some("repair-no-command"),
            _ => None,
        })
    }

    /// True if the quorum is gone, and the swarm has had too few managers to lose any.
    fn has_too_few_managers(&self) -> bool {
        let is_too_few =
            |reason: &Reason| matches!(reason.obstacle(), Some(Obstacle::NoQuorum { members: 2, .. }));
        self.root == RootCause::NoQuorum && self.reasons.iter().any(is_too_few)
    }

    /// True for a change that would have prevented it, and does not end it now.
    pub(crate) fn is_too_late_for(&self, verdict: RepairVerdict) -> bool {
        use RepairEffect::{KeepsQuorum, RollsBack};
        self.is_lasting && matches!(verdict, RepairVerdict::Tested { effect: KeepsQuorum | RollsBack, .. })
    }
}

impl<'a> Fix<'a> {
    /// Its list of the repairs of other services, if a remedy makes the same change.
    fn alike_list(&mut self, other: &Remedy) -> Option<&mut Vec<&'a Remedy>> {
        let Fix::Repair { remedy, alike, .. } = self else { return None };
        (service_fix(remedy)? == service_fix(other)?).then_some(alike)
    }
}

/// The change of a remedy that has a single one, of a service.
fn service_fix(remedy: &Remedy) -> Option<&ServiceFix> {
    let [FixStep { action: FixAction::Service { fix, .. }, .. }] = &remedy.steps[..] else { return None };
    Some(fix)
}

/// True if a remedy leaves the failures as they are, and lets the clients try again.
fn only_retries(remedy: &Remedy) -> bool {
    remedy.steps.iter().all(|step| {
        matches!(
            step.action,
            FixAction::Clients {
                fix: ClientFix::Retries(Trend::Raise, _)
                    | ClientFix::QuickRetries { .. }
                    | ClientFix::Backoff(_),
                ..
            } | FixAction::Proxy { fix: ProxyFix::QuickRetries { .. }, .. }
        )
    })
}

fn rank(verdict: RepairVerdict) -> u8 {
    match verdict {
        RepairVerdict::Tested { effect, .. } if effect.removes_obstacle() => 0,
        RepairVerdict::Untested { .. } => 1,
        RepairVerdict::Tested { .. } => 2,
    }
}

/// True if two remedies ask for the same.
fn is_same(first: &Remedy, second: &Remedy) -> bool {
    let manual = |remedy: &Remedy| match remedy.repair?.verdict {
        RepairVerdict::Untested { repair, .. } => Some(repair.message),
        RepairVerdict::Tested { .. } => None,
    };
    match (manual(first), manual(second)) {
        (None, None) => first.steps == second.steps,
        (one, other) => one == other,
    }
}

impl<'a> RunAnswer<'a> {
    /// All that was found against a finding.
    pub(crate) fn repairs(&self, finding: &Finding) -> Repairs<'a> {
        let mut steps: Vec<(&Remedy, RepairVerdict)> = Vec::new();
        for (service, subject) in finding.subjects.iter().filter(|_| !self.remedies.is_empty()) {
            for remedy in self.remedies.iter().filter(|remedy| remedy.service == *service) {
                let Some(note) = remedy.repair.filter(|note| note.subject == *subject) else {
                    continue;
                };
                if !steps.iter().any(|(known, _)| is_same(known, remedy)) {
                    steps.push((remedy, note.verdict));
                }
            }
        }
        steps.sort_indirect_by_key(|(_, verdict)| (finding.is_too_late_for(*verdict), rank(*verdict)));
        Repairs { steps, for_requests: self.best_for_requests(finding) }
    }

    /// What to do about a finding, the best first.
    pub(crate) fn fixes<'f>(&self, finding: &'f Finding) -> Vec<Fix<'f>>
    where
        'a: 'f,
    {
        let Repairs { mut steps, mut for_requests } = self.repairs(finding);
        let has_trial = for_requests.is_some() || steps.iter().any(|(_, verdict)| rank(*verdict) == 0);
        let mut fixes = Vec::new();
        if let Some(message) = finding.repair_of_command() {
            // The general advice is about the program and its start time, which play no part.
            steps.retain(|(_, verdict)| matches!(verdict, RepairVerdict::Tested { .. }));
            fixes.push(Fix::Untried(message));
        }
        // Nothing is left to do about a registry that is back.
        if finding.reasons.iter().any(|reason| matches!(reason, Reason::RegistryBack(_))) {
            steps.retain(|(_, verdict)| !matches!(verdict, RepairVerdict::Untested { repair, .. } if repair.message == "repair-pull"));
        }
        for (remedy, verdict) in steps {
            let saves = for_requests.take_if(|advice| is_same(advice.remedy, remedy));
            match (fixes.iter_mut().find_map(|known: &mut Fix<'f>| known.alike_list(remedy)), verdict) {
                (Some(alike), RepairVerdict::Tested { .. }) => alike.push(remedy),
                (_, RepairVerdict::Tested { .. }) => {
                    fixes.push(Fix::Repair { remedy, verdict, saves, alike: Vec::new() })
                }
                (_, RepairVerdict::Untested { .. }) => fixes.push(Fix::Repair {
                    remedy,
                    verdict,
                    saves,
                    alike: self.needing_same(remedy, verdict, finding),
                }),
            }
        }
        let prevents_it =
            |fix: &Fix<'_>| matches!(fix, Fix::Repair { verdict: RepairVerdict::Tested { .. }, .. });
        if finding.has_too_few_managers() && !fixes.iter().any(prevents_it) {
            fixes.push(Fix::Untried("repair-two-managers"));
        }
        let main = finding.request_reasons.first();
        let hides_cause = fixes.is_empty()
            && for_requests.as_ref().is_some_and(|advice| only_retries(advice.remedy))
            && main.is_some_and(|share| !share.is_passing_loss());
        // The repair of a shared name says what the reason of its requests would.
        let is_repaired =
            finding.root == RootCause::Requests(None, RequestReasonKind::AmbiguousName) && !fixes.is_empty();
        if matches!(finding.root, RootCause::Requests(..)) && !is_repaired && (!has_trial || hides_cause) {
            let traffic = &self.run.view.setup().traffic;
            let has_load_balancer = finding.sources.iter().any(|source| {
                matches!(traffic[source.index()].origin, Origin::Outside { check: Some(_), .. })
            });
            // A proxy can have a mistake of its own for each service. That it knows no task follows from the main reason.
            let of_proxy = finding
                .request_reasons
                .iter()
                .skip(1)
                .filter(|share| matches!(share.reason(), RequestReason::Proxy { problem, .. } if *problem != ProxyProblem::NoTask));
            let shares = main.into_iter().chain(of_proxy.filter(|share| finding.tells(share)));
            fixes.extend(shares.map(|share| Fix::ByReason { share, has_load_balancer }));
        }
        fixes.extend(for_requests.map(Fix::Saves));
        if let Some(command) = finding.failed_commands.first() {
            fixes.extend(command.repair(self.run.recording).map(Fix::Untried));
        }
        if fixes.is_empty() {
            let mut withheld = finding.reasons.iter().filter_map(|reason| {
                let Reason::Obstacle { service, part, .. } = reason else { return None };
                WithheldAdvice::of(service, self.remedies)
                    .filter(|_| part.obstacle.kind() == ObstacleKind::OldTaskStopping)
            });
            fixes.extend(withheld.next().map(Fix::Withheld));
        }
        fixes
    }

    /// The remedies with which an untried repair is also advised for other services of a finding.
    fn needing_same(&self, repair: &Remedy, verdict: RepairVerdict, finding: &Finding) -> Vec<&'a Remedy> {
        let mut alike: Vec<&Remedy> = Vec::new();
        for remedy in self
            .remedies
            .iter()
            .filter(|remedy| !remedy.service.is_empty() && remedy.service != repair.service)
        {
            let Some(note) = remedy.repair else { continue };
            let is_of_finding = finding
                .subjects
                .iter()
                .any(|(service, subject)| *service == remedy.service && *subject == note.subject);
            // The repair of any other obstacle can be one of the whole swarm. A service with data can need another form of a repair.
            let is_for_each = matches!(note.subject, RepairSubject::Data | RepairSubject::Anomaly(..))
                || matches!(
                    finding.root,
                    RootCause::Obstacle(
                        _,
                        ObstacleKind::NeededService | ObstacleKind::Exits | ObstacleKind::Unhealthy
                    )
                );
            if is_of_finding && is_for_each && note.verdict == verdict {
                alike.push(remedy);
            }
        }
        alike
    }

    /// Of the remedies that are advised against some of its requests, the best one for all that were not answered in time. If
    /// there are no such requests, the best one for the worst slow period.
    fn best_for_requests(&self, finding: &Finding) -> Option<TestedAdvice<'a>> {
        let worst = finding.requests.first().filter(|_| !self.remedies.is_empty())?;
        let mut requests = worst.requests.clone();
        if finding.cost.requests.harmed() > 0 {
            let harmed = finding.requests.iter().filter(|part| part.outcomes.harmed() > 0);
            requests =
                harmed.fold(AffectedRequests::new(Measure::NotInTime), |all, part| all.join(&part.requests));
        }
        let mut advised: Vec<&'a Remedy> = Vec::new();
        for part in &finding.requests {
            match part.loss {
                Some(reason) => advised.extend(self.losses.advised(reason, self.remedies)),
                None => {
                    let tested = self.losses.tested_advice(part.blame, &part.requests, self.remedies);
                    advised.extend(tested.into_iter().map(|advice| advice.remedy));
                }
            }
        }
        self.losses.tested_advice(worst.blame, &requests, advised).into_iter().next()
    }
}
