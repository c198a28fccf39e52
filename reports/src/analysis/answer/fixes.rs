//! Orders the fixes of a finding: first what resolves it, then what could not be tried, then what only softens it.
use sim_core::kernel::SortIndirect;
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use sim_core::model::setup::Origin;
use sim_core::model::{ObjectId, ProxyProblem};

use super::RunAnswer;
use super::findings::{Finding, RootCause};
use crate::analysis::fix::FixAction;
use crate::analysis::incidents::Reason;
use crate::analysis::losses::Reason as LossReason;
use crate::analysis::profile::Withheld;
use crate::analysis::remedy::{HarmMeasure, ManualFix, Remedy, TriedFix};
use crate::analysis::request_reasons::{ReasonShare, RequestReason, RequestReasonKind};

/// One thing to do.
pub(crate) enum Fix<'a> {
    Tried(&'a TriedFix),
    /// A sentence of the table of repairs, and the other services that it is for.
    Manual {
        fix: &'a ManualFix,
        alike: Vec<&'a str>,
    },
    /// Untried advice that follows from the error of a command or from a reason alone, as the key of its message.
    Untried(&'static str),
    /// Another task might have helped, and may be unsafe.
    Withheld {
        service: &'a str,
        why: &'a Withheld,
    },
    /// No trial has saved these requests, so only their reason says what to do.
    ByReason {
        share: &'a ReasonShare,
        has_load_balancer: bool,
    },
}

impl Finding {
    /// The key of the advice if tasks fail because they have no command, or one that cannot succeed.
    fn repair_of_command(&self) -> Option<&'static str> {
        let RootCause::Obstacle(_, kind) = self.root else { return None };
        self.reasons.iter().find_map(|reason| match (kind, reason) {
            (
                ObstacleKind::Unhealthy | ObstacleKind::HealthCheck,
                Reason::CheckNeverPasses { closed_port },
            ) => Some(if closed_port.is_some() { "repair-check-port" } else { "repair-check-command" }),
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
}

impl<'a> RunAnswer<'a> {
    /// The tried fixes of a finding or, for a whole incident, of the findings that have a part of it.
    pub(crate) fn tried_fixes(&self, finding: &Finding) -> Vec<&'a TriedFix> {
        let is_listed = self.findings.as_ptr_range().contains(&std::ptr::from_ref(finding));
        let is_meant = |other: &Finding| match is_listed {
            true => std::ptr::eq(other, finding),
            false => finding.incidents.iter().any(|incident| other.incidents.contains(incident)),
        };
        self.all_tried_fixes().filter(|fix| is_meant(&self.findings[fix.finding])).collect()
    }

    /// The tried fixes that save some of the requests that were lost for one reason.
    pub(crate) fn fixes_for_loss(&self, reason: LossReason) -> Vec<&'a TriedFix> {
        let saves_them = |fix: &&TriedFix| {
            let is_of_reason =
                self.findings[fix.finding].requests.iter().any(|part| part.loss == Some(reason));
            is_of_reason
                && fix.figure(HarmMeasure::Requests).is_some_and(|figure| figure.after < figure.before)
        };
        self.all_tried_fixes().filter(saves_them).collect()
    }

    fn all_tried_fixes(&self) -> impl Iterator<Item = &'a TriedFix> + use<'a> {
        self.remedies
            .iter()
            .filter_map(|remedy| if let Remedy::Tried(fix) = remedy { Some(fix) } else { None })
    }

    /// What to do about a finding, the best first.
    pub(crate) fn fixes<'f>(&self, finding: &'f Finding) -> Vec<Fix<'f>>
    where
        'a: 'f,
    {
        let (mut resolving, softening): (Vec<_>, Vec<_>) =
            self.tried_fixes(finding).into_iter().partition(|fix| fix.resolves && !fix.is_for_clients);
        // Whoever tries a round of maintenance asks for its pace first.
        let is_pause =
            |fix: &TriedFix| fix.steps.iter().any(|step| matches!(step.action, FixAction::Pause { .. }));
        resolving.sort_indirect_by_key(|fix| {
            (!is_pause(fix), fix.figure(HarmMeasure::Requests).map(|figure| figure.after))
        });
        let is_resolved = !resolving.is_empty();

        // What still has to be done now comes before what would have prevented it.
        let (urgent, others): (Vec<_>, Vec<_>) =
            self.manual_fixes(finding).into_iter().partition(|fix| fix.is_urgent);
        let mut fixes = Vec::new();
        if let Some(message) = finding.repair_of_command() {
            // The general advice is about the program and its start time, which play no part.
            fixes.push(Fix::Untried(message));
        } else {
            // While harm lasts, a change that would have prevented it leaves its cause in place, unless it is the repair of that cause.
            let is_replaced =
                |fix: &ManualFix, tried: &TriedFix| match finding.is_lasting && tried.is_prevention {
                    true => tried.replaces.contains(&fix.repair),
                    false => tried.service == fix.service || tried.service.is_empty(),
                };
            let due = others
                .into_iter()
                .filter(|fix| !resolving.iter().any(|tried| is_replaced(fix, tried)))
                .collect();
            let removes_cause = |tried: &TriedFix| {
                !tried.replaces.is_empty() && tried.figures.iter().all(|figure| figure.after == 0)
            };
            let (repairs, precautions): (Vec<&TriedFix>, Vec<_>) = resolving
                .iter()
                .partition(|tried| !finding.is_lasting || !tried.is_prevention || removes_cause(tried));

            fixes.extend(merged(urgent));
            fixes.extend(repairs.into_iter().map(Fix::Tried));
            fixes.extend(merged(due));
            fixes.extend(precautions.into_iter().map(Fix::Tried));
        }

        if finding.has_too_few_managers() && !is_resolved {
            fixes.push(Fix::Untried("repair-two-managers"));
        }
        if finding.reasons.iter().any(|reason| matches!(reason, Reason::UnusableBranch { value: None, .. })) {
            fixes.push(Fix::Untried("repair-label-all"));
        }

        // Retries only hide a cause, unless the requests have met a node or a task that had just gone.
        let is_passing = finding.request_reasons.first().is_some_and(ReasonShare::is_passing_loss);
        if !is_resolved && (softening.is_empty() || !is_passing) {
            fixes.extend(self.fixes_by_reason(finding, !fixes.is_empty()));
        }
        fixes.extend(softening.into_iter().map(Fix::Tried));

        if let Some(command) = finding.failed_commands.first() {
            fixes.extend(command.repair(self.run.recording).map(Fix::Untried));
        }
        // Getting data back says nothing about the outage, against which a reader might add a task.
        let has_repair = fixes.iter().any(|fix| matches!(fix, Fix::Manual { .. }));
        if !is_resolved && (!has_repair || !finding.cost.lost_data.is_empty()) {
            fixes.extend(self.withheld(finding));
        }
        fixes
    }

    /// The sentences of the table of repairs for the subjects of a finding.
    pub(crate) fn manual_fixes(&self, finding: &Finding) -> Vec<&'a ManualFix> {
        // Nothing is left to do about a registry that is back.
        let is_registry_back = finding.reasons.iter().any(|reason| matches!(reason, Reason::RegistryBack(_)));

        let mut fixes = Vec::new();
        for (service, subject) in finding.subjects.iter().filter(|_| !self.remedies.is_empty()) {
            for remedy in self.remedies {
                let Remedy::Manual(fix) = remedy else { continue };
                let is_needless = is_registry_back && fix.repair.message == "repair-pull";
                if fix.service == *service && fix.subject == *subject && !is_needless {
                    fixes.push(fix);
                }
            }
        }
        fixes
    }

    fn fixes_by_reason<'f>(&self, finding: &'f Finding, has_other_fix: bool) -> Vec<Fix<'f>> {
        // The repair of a shared name says what the reason of its requests would.
        let is_repaired =
            has_other_fix && finding.root == RootCause::Requests(None, RequestReasonKind::AmbiguousName);
        if !matches!(finding.root, RootCause::Requests(..)) || is_repaired {
            return Vec::new();
        }

        let traffic = &self.run.view.setup().traffic;
        let is_balanced = |origin: &Origin| matches!(origin, Origin::Outside { check: Some(_), .. });
        let has_load_balancer =
            finding.sources.iter().any(|source| is_balanced(&traffic[source.index()].origin));

        // A proxy can have a mistake of its own for each service. That it knows no task follows from the main reason.
        let mut fixes = Vec::new();
        for (rank, share) in finding.request_reasons.iter().enumerate() {
            let is_of_proxy = matches!(share.reason(), RequestReason::Proxy { problem, .. } if *problem != ProxyProblem::NoTask);
            if rank == 0 || is_of_proxy && finding.tells(share) {
                fixes.push(Fix::ByReason { share, has_load_balancer });
            }
        }
        fixes
    }

    /// Why a service that an update has taken down gets no further task.
    fn withheld(&self, finding: &Finding) -> Option<Fix<'a>> {
        self.remedies.iter().find_map(|remedy| {
            let Remedy::Withheld { service, why } = remedy else { return None };
            let is_taken_down = |reason: &Reason| {
                matches!(reason, Reason::Exposure(exposure) if exposure.service == *service && exposure.taker.is_planned())
            };
            finding.reasons.iter().any(is_taken_down).then_some(Fix::Withheld { service, why })
        })
    }
}

/// One fix for each sentence. A service with data can need another form of it.
fn merged(manual: Vec<&ManualFix>) -> Vec<Fix<'_>> {
    let mut merged: Vec<(&ManualFix, Vec<&str>)> = Vec::new();
    for fix in manual {
        match merged
            .iter_mut()
            .find(|(known, _)| (known.repair, known.has_data) == (fix.repair, fix.has_data))
        {
            None => merged.push((fix, Vec::new())),
            Some((known, alike)) => {
                let is_new = known.service != fix.service && !alike.contains(&fix.service.as_str());
                if is_new && !known.service.is_empty() && !fix.service.is_empty() {
                    alike.push(&fix.service);
                }
            }
        }
    }
    merged.into_iter().map(|(fix, alike)| Fix::Manual { fix, alike }).collect()
}
