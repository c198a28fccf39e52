//! Applies the rule for inherent outages to the findings of a plan.
use from_stack::trial::full_name;

use super::inherent::Outage;
use super::{Evidence, Finding, Level, Topic};

/// Marks the interruptions that come with the restart of a single replica with data. The baseline must have judged them.
pub(crate) fn mark_inherent(findings: &mut [Finding], evidence: &Evidence<'_>) {
    let runs = evidence.runs;
    for finding in findings.iter_mut().filter(|finding| finding.is_transient) {
        let service =
            evidence.services.iter().find(|service| Some(&service.name) == finding.service.as_ref());
        let Some(service) = service.filter(|service| service.restarts_only_task()) else { continue };
        let name = full_name(runs, &service.name);
        let Some(spec) = runs.of(&name).find_map(|run| run.after.as_deref()) else { continue };
        // If the outage is new, the old settings have avoided most of it.
        finding.is_inherent =
            Outage::Release { spec, is_avoidable: finding.is_new }.is_inherent(&runs.prepared.setup);
    }
}

/// Makes notes of inherent outages. This follows the search for advice, which can still shorten them.
pub(crate) fn lower_levels(findings: &mut [Finding]) {
    for finding in findings {
        if finding.is_inherent && finding.topic() == Some(Topic::Requests) && finding.level != Level::Note {
            finding.level = Level::Note;
            finding.reasons.push("This is inherent in a single replica with data.".to_owned());
        }
    }
}
