//! The plans that need no runs: the client refuses the files, or they have not changed. Also what no run has compared.
use docker_commands::unknown::Missing;
use from_stack::assumption::Assumption;
use from_stack::inputs::refusal::message;
use from_stack::inputs::{Basis, Inputs, Prepared, Question, Target, has_same_refusal, shown};
use from_stack::trial::Ending;
use from_stack::words::{key, list, plain};
use sim_core::model::command::StackDeploy;
use stacks::{Client, ErrorKind, StackError};

use super::Plan;
use crate::findings::Finding;
use crate::findings::kinds::refused;

/// The code of the assumption that lists the files whose old version is unknown.
const UNCOMPARED: &str = "uncompared-files";

/// The answer for new files that the client refuses. Nothing is simulated.
pub(super) fn of_refusal(question: &Question<'_>, inputs: &Inputs, error: &StackError) -> Plan {
    let name = question.stack.map_or_else(|| question.folder_name(), str::to_owned);
    let mut finding = finding(error, question.client);
    if has_same_refusal(&name, [question.files, question.was], question.client, inputs) {
        finding.is_new = false;
        finding
            .reasons
            .push("It refuses the old files for the same reason, so nothing was compared.".to_owned());
    }
    let mut report = empty_report(question, name);
    report.findings.push(finding);
    report
}

/// The answer for a stack whose files are the same on both sides, if that needs no runs.
pub(super) fn unchanged(question: &Question<'_>, inputs: &Inputs, prepared: &Prepared) -> Option<Plan> {
    let was = prepared.was.as_ref().filter(|_| inputs.skips_unchanged)?;
    let has_same_text =
        question.files.iter().map(|file| &file.contents).eq(question.was.iter().map(|file| &file.contents));
    let is_same =
        has_same_text && StackDeploy { prune: prepared.deploy.prune, ..was.clone() } == prepared.deploy;
    let names = was.services.iter().map(|create| key(&was.stack, &create.spec.annotations.name).to_owned());
    let lacks_file = prepared.unknown.all().iter().any(|missing| matches!(missing, Missing::File(_)));
    is_same.then(|| Plan {
        assumptions: shown::summary(&prepared.unknown, true).filter(|_| lacks_file).into_iter().collect(),
        skipped_services: names.collect(),
        ..empty_report(question, was.stack.clone())
    })
}

impl Plan {
    /// Names the files whose old version is unknown, and the stack files that only the old side has.
    pub fn add_uncompared(&mut self, unknown: &[String], deleted: &[String]) {
        if !unknown.is_empty() {
            let subjects: Vec<String> = unknown.iter().map(|name| plain(name)).collect();
            let text = format!("Unknown on the old side, and not compared: {}.", list(&subjects));
            self.assumptions.push(Assumption { code: UNCOMPARED, subjects, text });
        }
        for name in deleted.iter().map(|name| plain(name)) {
            let text =
                format!("{name} was deleted. If it was deployed, its services run until you remove them.");
            self.assumptions.push(Assumption { code: "deleted-file", subjects: vec![name], text });
        }
    }

    pub(crate) fn has_uncompared(&self) -> bool {
        self.assumptions.iter().any(|assumption| assumption.code == UNCOMPARED)
    }

    /// True if nothing changes and no finding is new. Of refused files, only the text can be compared.
    #[must_use]
    pub fn is_uneventful(&self, has_same_text: bool) -> bool {
        // A job runs again with any deployment.
        let is_same = |service: &from_stack::trial::ServicePlan| {
            service.stays()
                || service.fields.is_empty() && self.endings.get(&service.name) == Some(&Ending::RunsAgain)
        };
        let only_runs_jobs =
            self.changes() && self.services.iter().all(is_same) && self.news().next().is_none();
        if self.is_refused() || only_runs_jobs {
            has_same_text && !self.has_new_problem()
        } else {
            !self.has_news()
        }
    }
}

fn empty_report(question: &Question<'_>, stack: String) -> Plan {
    let mut basis =
        Basis { has_older_files: !question.was.is_empty(), has_requests: true, ..Basis::default() };
    match question.cluster {
        Target::Dump { name, .. } => basis.cluster = Some(name.to_owned()),
        Target::Nodes { managers, workers } => basis.nodes = (managers.into(), workers.into()),
    }
    Plan::empty(stack, basis)
}

/// The finding about new files that the client refuses.
fn finding(error: &StackError, client: &Client<'_>) -> Finding {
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
