//! Tasks run, but their program waits for good or hangs.
use from_stack::trial::{Runs, ServiceOutcome, ServicePlan};
use reports::{counted, plural};

use crate::findings::{Finding, Kind, Level, Topic, causes, how_often};

pub(crate) const KIND: Kind = Kind {
    code: "not-serving",
    level: Level::Problem,
    topic: Topic::Rollout,
    meaning: &["tasks run, but their program hangs or never gets what it `needs`"],
    find: |evidence| evidence.each_service(find),
};

fn find(runs: &Runs<'_>, service: &ServicePlan, outcomes: &[&ServiceOutcome]) -> Option<Finding> {
    // An outage without end is a finding of its own.
    let is_unreported =
        |run: &&ServiceOutcome| run.not_serving > 0 && (run.outage().is_zero() || !run.stays_down());
    let affected: Vec<&ServiceOutcome> = outcomes.iter().copied().filter(is_unreported).collect();
    let worst = affected.iter().max_by_key(|run| run.not_serving)?;
    let idle = worst.not_serving;
    let total = counted(worst.kept + worst.replaced + worst.new, "task");
    let name = &service.name;
    let verbs = plural(idle, "runs but does", "run but do");
    let text = format!(
        "{idle} of {total} of {name} {verbs} not serve{}.",
        how_often(affected.len(), outcomes.len())
    );
    Some(KIND.finding(Some(name), text).because(causes::of_idle_program(runs, worst)))
}
