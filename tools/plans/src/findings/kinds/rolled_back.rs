//! An update fails and is undone.
use from_stack::trial::{End, Runs, ServiceOutcome, ServicePlan};

use crate::findings::{Finding, Kind, Level, Proof, Topic, rollout};

pub(crate) const KIND: Kind = Kind {
    code: "rolled-back",
    level: Level::Problem,
    topic: Topic::Rollout,
    meaning: &["the update fails and is rolled back"],
    find: |evidence| evidence.each_service(find),
};

fn find(runs: &Runs<'_>, service: &ServicePlan, outcomes: &[&ServiceOutcome]) -> Option<Finding> {
    let (first, frequency) = rollout::first_failure(outcomes, |end| *end == End::RolledBack)?;
    let text = format!("The update of {} fails{frequency} and is rolled back.", service.name);
    let reason =
        ["The command reports success all the same.", &rollout::why_update_fails(service, first, outcomes)];
    let finding = KIND.finding(Some(&service.name), text).because(reason);
    Some(finding.shown_by(first, Proof::Ending).because(rollout::why_program_exits(runs, service, first)))
}
