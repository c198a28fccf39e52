//! The plans that need no runs: the client refuses the files, or they have not changed.
use sim_core::kernel::SimTime;
use sim_core::model::command::StackDeploy;
use stacks::{Client, ErrorKind, StackError};

use super::{Plan, PlanReport};
use crate::findings::ReportedFinding;
use crate::findings::kinds::refused;
use crate::inputs::refusal::message;
use crate::inputs::{Basis, Inputs, Prepared, Question, Target};
use crate::words::{key, plain};

/// The answer for new files that the client refuses. Nothing is simulated.
pub(super) fn of_refusal(question: &Question<'_>, error: &StackError) -> PlanReport {
    let finding = finding(error, question.client);
    let mut report =
        empty_report(question, question.stack.map_or_else(|| question.folder_name(), str::to_owned));
    report.plan.findings.push(finding.finding.clone());
    report.findings.push(finding);
    report
}

/// The answer for a stack whose files are the same on both sides, if that needs no runs.
pub(super) fn unchanged(question: &Question<'_>, inputs: &Inputs, prepared: &Prepared) -> Option<PlanReport> {
    let was = prepared.was.as_ref().filter(|_| inputs.skips_unchanged)?;
    let has_same_text =
        question.files.iter().map(|file| &file.contents).eq(question.was.iter().map(|file| &file.contents));
    let is_same =
        has_same_text && StackDeploy { prune: prepared.deploy.prune, ..was.clone() } == prepared.deploy;
    let names = was.services.iter().map(|create| key(&was.stack, &create.spec.annotations.name).to_owned());
    is_same.then(|| PlanReport {
        skipped_services: names.collect(),
        ..empty_report(question, was.stack.clone())
    })
}

fn empty_report(question: &Question<'_>, stack: String) -> PlanReport {
    let mut basis =
        Basis { has_older_files: !question.was.is_empty(), has_requests: true, ..Basis::default() };
    match question.cluster {
        Target::Dump { name, .. } => basis.cluster = Some(name.to_owned()),
        Target::Nodes { managers, workers } => basis.nodes = (managers.into(), workers.into()),
    }
    PlanReport::of(Plan {
        stack,
        is_new: false,
        services: Vec::new(),
        new_networks: 0,
        ignored_keys: Vec::new(),
        findings: Vec::new(),
        what_if: Vec::new(),
        story: String::new(),
        begins: SimTime::ZERO,
        memory: Vec::new(),
        basis,
    })
}

/// The finding about new files that the client refuses.
fn finding(error: &StackError, client: &Client<'_>) -> ReportedFinding {
    let file = error.at.as_ref().map_or("the files".to_owned(), |at| plain(&at.file));
    let mut finding =
        refused::KIND.finding(None, format!("Docker refuses {file}: {}.", message(error, client)));
    if !error.help.is_empty() {
        let end = if error.help.ends_with('?') { "" } else { "." };
        finding.reasons.push(format!("Help: {}{end}", plain(&error.help)));
    }
    if error.kind == ErrorKind::Image && error.at.as_ref().is_some_and(|at| !at.excerpt.contains("image")) {
        finding.reasons.push("If this file extends another one, give both: `-c BASE -c FILE`.".to_owned());
    }
    finding.at = error.at.as_deref().cloned();
    finding
}
