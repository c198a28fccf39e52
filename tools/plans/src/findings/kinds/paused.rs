//! An update fails and pauses.
use from_stack::trial::{End, Runs, ServiceOutcome, ServicePlan};
use sim_core::model::UpdateState;

use crate::findings::{Finding, Kind, Level, Proof, Topic, claim, rollout};

pub(crate) const KIND: Kind = Kind {
    code: "paused",
    level: Level::Problem,
    topic: Topic::Rollout,
    meaning: &["the update fails and pauses, or its rollback does"],
    find: |evidence| evidence.each_service(find),
};

fn find(runs: &Runs<'_>, service: &ServicePlan, outcomes: &[&ServiceOutcome]) -> Option<Finding> {
    let (first, frequency) = rollout::first_failure(outcomes, |end| *end == End::Paused)?;
    let name = &service.name;
    let survivors = rollout::survivors(service, first);
    let is_rollback = first.update == Some(UpdateState::RollbackPaused);
    let predicate = if is_rollback { "fails, and its rollback pauses" } else { "pauses" };
    let text = claim(format!("The update of {name} {predicate}{frequency} and waits for you"), &survivors);
    let undone = "The service has its old spec again, and a task fails during the rollback too.";
    let finding = KIND
        .finding(Some(name), text)
        .because([rollout::why_update_fails(service, first, outcomes)])
        .because(is_rollback.then_some(undone));
    Some(finding.shown_by(first, Proof::Ending).because(rollout::why_program_exits(runs, service, first)))
}
