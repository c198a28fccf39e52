//! Services that a deployment leaves alone, and that cannot start. They are notes, which a plan always mentions.
use from_stack::specs::has_cluster_volume;
use from_stack::trial::{Runs, ServiceOutcome, TaskEnd};
use reports::locale::Locale;
use reports::wording::obstacles::obstacle_label;
use sim_core::model::obstacle::ObstacleKind;

use super::deployed::{self, DeployedService};
use super::kinds::never_converges;
use super::{Evidence, Finding, Level, causes, rollout};

/// Adds a note for each unchanged service that has no working task before and after any run, unless a finding says why. With a
/// dump, the diagnoses of the real cluster name such services.
pub(crate) fn add_broken(findings: &mut Vec<Finding>, evidence: &Evidence<'_>) {
    if evidence.runs.prepared.dump.is_some() {
        return;
    }
    for service in deployed::all(evidence) {
        let Some(note) = without_tasks(&service, evidence.runs) else { continue };
        let explains = |finding: &Finding| {
            finding.service == note.service && (finding.is_broken_already() || finding.code == note.code)
        };
        if !findings.iter().any(explains) {
            findings.push(note);
        }
    }
}

fn without_tasks(service: &DeployedService<'_>, runs: &Runs<'_>) -> Option<Finding> {
    let never_works =
        |run: &&ServiceOutcome| run.was_down && run.was_failing && !run.is_healthy && !run.is_unreached;
    let is_simulated = !service.runs_once() && !has_cluster_volume(service.after);
    if !service.plan.stays() || !is_simulated || !service.outcomes.iter().all(never_works) {
        return None;
    }
    let (run, obstacle) = service.outcomes.iter().find_map(|run| Some((*run, run.remaining?.kind())))?;
    let error = match &run.task_end {
        // A failure for an unknown value proves nothing.
        Some(TaskEnd::Failed(error)) if service.is_unknown(error) => return None,
        Some(TaskEnd::Failed(error)) => Some(causes::docker_says(error)),
        Some(TaskEnd::Unhealthy) => Some(causes::UNHEALTHY.to_owned()),
        Some(TaskEnd::Completed) | None => None,
    };
    let text =
        format!("{} has no working task: {}.", service.name, obstacle_label(obstacle, Locale::ENGLISH));
    let mut note = service
        .finding(&never_converges::KIND, text, &[])
        .because(error)
        .because(rollout::why_program_exits(runs, service.plan, run))
        .at_level(Level::Note)
        .assumed_if(obstacle == ObstacleKind::NoSuitableNode);
    note.is_new = false;
    note.dormant_level = Some(Level::Problem);
    Some(note)
}
