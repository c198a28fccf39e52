//! Prints a failure once: findings that only follow from another finding become its reasons.
use sim_core::kernel::{SortedMap, SortedSet};

use crate::findings::{Finding, Level, Topic, kinds};
use crate::plan::Plan;

/// The findings to print, in their order. A finding that only follows from another one of its service becomes a reason
/// of that one: a failed update is printed under its cause, and so are the requests that it loses.
pub(super) fn folded<'a>(report: &Plan, findings: impl Iterator<Item = &'a Finding>) -> Vec<Finding> {
    let findings: Vec<&Finding> = findings.collect();
    let mut positions_by_service: SortedMap<Option<&str>, Vec<usize>> = SortedMap::new();
    for (position, finding) in findings.iter().enumerate() {
        positions_by_service.entry(finding.service.as_deref()).or_default().push(position);
    }
    let failed = report.services.iter().filter(|service| !service.converges);
    let failed_services: SortedSet<&str> = failed.map(|service| service.name.as_str()).collect();

    // A finding is None here once it has become a reason.
    let mut printed: Vec<Option<Finding>> = findings.iter().copied().cloned().map(Some).collect();
    for (service, positions) in positions_by_service {
        let has_update_failed = service.is_some_and(|name| failed_services.contains(name));
        for &effect in positions.iter().rev() {
            if !can_be_folded(findings[effect]) {
                continue;
            }
            for &candidate in &positions {
                if let Some(cause) = &mut printed[candidate]
                    && is_cause_of(cause, findings[effect], has_update_failed)
                {
                    cause.reasons.insert(0, format!("{}.", findings[effect].claim));
                    printed[effect] = None;
                    break;
                }
            }
        }
    }
    printed.into_iter().flatten().collect()
}

/// True if a finding may have a cause, and has neither advice nor a table of nodes, for which a reason has no room.
fn can_be_folded(finding: &Finding) -> bool {
    finding.advice.is_empty()
        && finding.nodes.is_empty()
        && failure_stage(finding).is_some_and(|stage| stage > FailureStage::TasksEnd)
}

/// True if `cause` explains `effect` and is at least as severe. Both are about the same service.
fn is_cause_of(cause: &Finding, effect: &Finding, has_update_failed: bool) -> bool {
    (has_update_failed || cause.code == kinds::data_damaged::KIND.code)
        && cause.level >= effect.level
        && failure_stage(cause).zip(failure_stage(effect)).is_some_and(|(earlier, later)| earlier < later)
}

/// The stages of a failed deployment. Each causes the next.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum FailureStage {
    TasksEnd,
    UpdateFails,
    RequestsLost,
}

/// The stage of a failed deployment that a finding reports, if any.
fn failure_stage(finding: &Finding) -> Option<FailureStage> {
    let causes = [
        &kinds::data_unusable::KIND,
        &kinds::data_damaged::KIND,
        &kinds::variable_missing::KIND,
        &kinds::check_fails::KIND,
        &kinds::volume_suspect::KIND,
        &kinds::placeholder_check::KIND,
    ];
    match finding.topic()? {
        _ if causes.iter().any(|kind| kind.code == finding.code) => {
            (finding.level == Level::Problem).then_some(FailureStage::TasksEnd)
        }
        Topic::Rollout => finding.witness.map(|_| FailureStage::UpdateFails),
        Topic::Requests => finding.is_about_requests().then_some(FailureStage::RequestsLost),
        Topic::Refusal | Topic::Data | Topic::Reachability | Topic::Settings => None,
    }
}
