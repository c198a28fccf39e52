//! An update fails and pauses.
use crate::findings::{Kind, Level, Proof, ReportedFinding, Topic, claim, rollout};
use crate::trial::{End, Runs, ServiceOutcome, ServicePlan};

pub(crate) const KIND: Kind = Kind {
    code: "paused",
    level: Level::Problem,
    topic: Topic::Rollout,
    meaning: &["the update fails and pauses"],
    find: |evidence| evidence.each_service(find),
};

fn find(runs: &Runs<'_>, service: &ServicePlan, seen: &[&ServiceOutcome]) -> Option<ReportedFinding> {
    let (first, often) = rollout::first_failure(seen, |end| *end == End::Paused)?;
    let (name, survivors) = (&service.name, rollout::survivors(service, first));
    let text = claim(format!("The update of {name} pauses{often} and waits for you"), &survivors);
    let finding = KIND.finding(Some(name), text).because([rollout::why_update_fails(service, first, seen)]);
    Some(finding.shown_by(first, Proof::Ending).because(rollout::why_program_exits(runs, service, first)))
}
