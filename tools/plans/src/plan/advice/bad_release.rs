//! What keeps a service answering if its new image is missing or broken.
use advice::search::Verdict;
use advice::{ServiceOption, Symptom};
use from_stack::trial::{WhatIf, full_name};
use from_stack::words::distinct;
use sim_core::kernel::SortedMap;

use super::confirm::{Goal, together};
use super::files::Files;
use super::remedy::{Drafter, Remedy, sets};
use crate::findings::{Evidence, Finding, Setting};

/// The fewest runs that a plan must be able to afford before it spends three more on advice against a bad release.
const RUNS_MIN: usize = 6;
/// The options that decide what a bad release does.
const OPTIONS: [ServiceOption; 3] =
    [ServiceOption::UpdateOrder, ServiceOption::HealthTest, ServiceOption::UpdateFailureAction];

/// The settings with which a service, by its name in the files, loses no requests to a bad release. A good release was tried
/// with them too.
pub(crate) fn against_bad_release(
    cases: &[WhatIf],
    evidence: &Evidence<'_>,
    findings: &[Finding],
    files: &Files<'_>,
) -> SortedMap<String, Vec<Setting>> {
    let runs = evidence.runs;
    let loses = |case: &&WhatIf| case.requests.as_ref().is_some_and(|loss| !loss.is_small());
    let losing = cases.iter().filter(|case| case.is_bad_release()).filter(loses);
    let names = distinct(losing.map(|case| case.service.as_str()));
    if names.is_empty() || runs.outcomes.len() < RUNS_MIN {
        return SortedMap::new();
    }
    let drafter = Drafter::new(runs);
    let remedy = |name: &str| {
        let service = full_name(runs, name);
        let mut rules = drafter.rules(&service, Symptom::BadRelease);
        rules.retain(|rule| OPTIONS.iter().any(|option| sets(rule, *option)));
        drafter.remedy(&service, &rules).filter(|remedy| !rules.is_empty() && remedy.keeps_a_task())
    };
    let remedies: Vec<Remedy> = names.into_iter().filter_map(remedy).collect();
    let candidates: Vec<_> = remedies.iter().map(|remedy| (remedy, Goal::SurvivesBadRelease)).collect();
    let (verdicts, _) = together(evidence, findings, files, &candidates, false);
    let helpful = remedies.iter().zip(verdicts).filter(|(_, verdict)| *verdict == Verdict::Helps);
    helpful.map(|(remedy, _)| (remedy.name.clone(), remedy.settings())).collect()
}
