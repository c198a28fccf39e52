//! Files that docker refuses: errors without secrets, and the plans that need no runs.
use sim_core::kernel::SimTime;
use sim_core::model::command::StackDeploy;
use stacks::{Client, DetailedError, ErrorDetail, ErrorKind, StackError, StackFile};

use super::Inputs;
use crate::findings::ReportedFinding;
use crate::findings::kinds::refused;
use crate::hidden;
use crate::plan::Plan;
use crate::question::{Basis, PlanError, Prepared, Question, Target};
use crate::report::PlanReport;
use crate::unknown::Unknown;
use crate::words::{key, plain};

/// How many lines of docker's message a finding has.
const LINES_MAX: usize = 4;
/// Shorter values of variables are no secrets, and occur in messages by chance.
const SECRET_LENGTH_MIN: usize = 4;

/// An error without stand-ins and values that may be secret.
pub(super) fn printable(
    detailed: DetailedError,
    files: &[StackFile],
    client: &Client<'_>,
    unknown: &Unknown,
) -> StackError {
    let mut error = detailed.error;
    let quotation =
        if let Some(ErrorDetail::Quotation(text)) = &detailed.detail { Some(text.as_str()) } else { None };
    let line = error.at.as_ref().map(|at| at.excerpt.clone()).unwrap_or_default();
    hidden::in_error(&mut error, quotation, files.iter());
    let names = line.split('$').skip(1).map(|rest| rest.trim_start_matches('{'));
    let names = names.filter_map(|rest| rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next());
    let set = names.filter_map(|name| client.variables.get_key_value(name));
    for (name, value) in set.filter(|(_, value)| value.len() >= SECRET_LENGTH_MIN) {
        for text in [&mut error.message, &mut error.help] {
            *text = text.replace(value, &format!("${{{name}}}"));
        }
    }
    error.message = unknown.show(&error.message);
    error.help = unknown.show(&error.help);
    if let Some(at) = &mut error.at {
        at.excerpt = unknown.show(&at.excerpt);
    }
    error
}

/// Docker's message on one line. Files are named by their way from the folder of the stack.
pub(super) fn message(error: &StackError, client: &Client<'_>) -> String {
    let lines: Vec<&str> = error.message.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    let mut message = String::new();
    for line in lines.iter().take(LINES_MAX) {
        let gap = if message.is_empty() {
            ""
        } else if message.ends_with([':', '.']) {
            " "
        } else {
            "; "
        };
        message.extend([gap, line]);
    }
    let mut message = plain(message.trim_end_matches('.'));
    if lines.len() > LINES_MAX {
        message.push_str(&format!("; and {} more", lines.len() - LINES_MAX));
    }
    if client.folder.len() > 1 { message.replace(&format!("{}/", client.folder), "") } else { message }
}

/// The finding about new files that the client refuses.
fn finding(error: &StackError, client: &Client<'_>) -> ReportedFinding {
    let file = error.at.as_ref().map_or("the files".to_owned(), |at| plain(&at.file));
    let mut finding =
        refused::KIND.finding(None, format!("Docker refuses {file}: {}.", message(error, client)));
    if !error.help.is_empty() {
        finding.reasons.push(format!(
            "Help: {}{}",
            plain(&error.help),
            if error.help.ends_with('?') { "" } else { "." }
        ));
    }
    if error.kind == ErrorKind::Image && error.at.as_ref().is_some_and(|at| !at.excerpt.contains("image")) {
        finding.reasons.push("If this file extends another one, give both: `-c BASE -c FILE`.".to_owned());
    }
    finding.at = error.at.as_deref().cloned();
    finding
}

/// The error about an input that this program cannot read.
pub(super) fn unreadable(mut error: StackError) -> PlanError {
    let help = std::mem::take(&mut error.help);
    PlanError::Refused { problem: error.to_string().trim_end().to_owned(), help }
}

/// The answer for new files that the client refuses. Nothing is simulated.
pub(crate) fn report(question: &Question<'_>, error: &StackError) -> PlanReport {
    let finding = finding(error, question.client);
    let mut report =
        without_runs(question, question.stack.map_or_else(|| question.folder_name(), str::to_owned));
    report.plan.findings.push(finding.finding.clone());
    report.findings.push(finding);
    report
}

/// The answer for a stack whose files are the same on both sides, if that needs no runs.
pub(crate) fn unchanged(question: &Question<'_>, inputs: &Inputs, prepared: &Prepared) -> Option<PlanReport> {
    let was = prepared.was.as_ref().filter(|_| inputs.skips_unchanged)?;
    let has_same_text =
        question.files.iter().map(|file| &file.contents).eq(question.was.iter().map(|file| &file.contents));
    let is_same =
        has_same_text && StackDeploy { prune: prepared.deploy.prune, ..was.clone() } == prepared.deploy;
    let names = was.services.iter().map(|create| key(&was.stack, &create.spec.annotations.name).to_owned());
    is_same.then(|| PlanReport {
        skipped_services: names.collect(),
        ..without_runs(question, was.stack.clone())
    })
}

fn without_runs(question: &Question<'_>, stack: String) -> PlanReport {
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
