//! An update fails and pauses.
use sim_core::model::UpdateState;

use crate::findings::{Kind, Level, Proof, ReportedFinding, Topic, claim, rollout};
use crate::trial::{End, Runs, ServiceOutcome, ServicePlan};

pub(crate) const KIND: Kind = Kind {
    code: "paused",
    level: Level::Problem,
    topic: Topic::Rollout,
    meaning: &["the update fails and pauses, or its rollback does"],
    find: |evidence| evidence.each_service(find),
};

fn find(runs: &Runs<'_>, service: &ServicePlan, seen: &[&ServiceOutcome]) -> Option<ReportedFinding> {
    let (first, often) = rollout::first_failure(seen, |end| *end == End::Paused)?;
    let (name, survivors) = (&service.name, rollout::survivors(service, first));
    let is_rollback = first.update == Some(UpdateState::RollbackPaused);
    let what = if is_rollback { "fails, and its rollback pauses" } else { "pauses" };
    let text = claim(format!("The update of {name} {what}{often} and waits for you"), &survivors);
    let undone = "The service has its old spec again, and a task fails during the rollback too.";
    let finding = KIND
        .finding(Some(name), text)
        .because([rollout::why_update_fails(service, first, seen)])
        .because(is_rollback.then_some(undone));
    Some(finding.shown_by(first, Proof::Ending).because(rollout::why_program_exits(runs, service, first)))
}
