//! An update fails and is undone.
use crate::findings::{Kind, Level, Proof, ReportedFinding, Topic, rollout};
use crate::trial::{End, Runs, ServiceOutcome, ServicePlan};

pub(crate) const KIND: Kind = Kind {
    code: "rolled-back",
    level: Level::Problem,
    topic: Topic::Rollout,
    meaning: &["the update fails and is rolled back"],
    find: |evidence| evidence.each_service(find),
};

fn find(runs: &Runs<'_>, service: &ServicePlan, seen: &[&ServiceOutcome]) -> Option<ReportedFinding> {
    let (first, often) = rollout::first_failure(seen, |end| *end == End::RolledBack)?;
    let text = format!("The update of {} fails{often} and is rolled back.", service.name);
    let why = ["The command reports success all the same.", &rollout::why_update_fails(service, first, seen)];
    let finding = KIND.finding(Some(&service.name), text).because(why);
    Some(finding.shown_by(first, Proof::Ending).because(rollout::why_program_exits(runs, service, first)))
}
