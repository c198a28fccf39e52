//! The last trial of advice: the edited files are deployed, and all kinds of findings judge the result.
use sim_core::model::command::StackDeploy;

use super::files::{Edited, Files, Patch, Unwritten};
use super::remedy::{Remedy, with_remedies};
use super::search::{Impact, last_seeds};
use crate::findings::data::is_overlap;
use crate::findings::{Advice, Evidence, Level, ReportedFinding, Topic};
use crate::inputs::Prepared;
use crate::trial::{Runs, ServiceOutcome};

/// How often the remedies that remain are tried again after others have failed.
const ATTEMPTS_MAX: usize = 3;

/// A remedy on trial.
pub(super) struct Candidate<'a> {
    pub(super) remedy: &'a Remedy,
    pub(super) goal: Goal,
}

/// What a remedy has to achieve.
#[derive(Clone, Copy)]
pub(super) enum Goal {
    /// The service converges.
    Convergence,
    /// It halves this impact.
    Half(Impact),
    /// No two tasks have the same data open. Failed requests are the price.
    OneWriter,
}

/// What has become of a remedy.
pub(super) enum Verdict {
    Helps(Advice, Result<Patch, Unwritten>),
    /// It helps, but brings a finding with this text.
    Brings(String),
    Fails,
}

/// The result of a trial of several remedies.
pub(super) struct Tried {
    /// In the order of the candidates.
    pub(super) verdicts: Vec<Verdict>,
    /// The files with those that help, if any can be written.
    pub(super) edited: Option<Edited>,
}

/// Tries remedies together until all that remain help. With `is_for_files`, those that cannot be written fail.
pub(super) fn together(
    evidence: &Evidence<'_>,
    findings: &[ReportedFinding],
    files: &Files<'_>,
    candidates: &[Candidate<'_>],
    is_for_files: bool,
) -> Tried {
    let mut verdicts: Vec<Verdict> = candidates.iter().map(|_| Verdict::Fails).collect();
    let mut open: Vec<usize> = (0..candidates.len()).collect();
    for _ in 0..ATTEMPTS_MAX {
        let remedies: Vec<&Remedy> = open.iter().map(|index| candidates[*index].remedy).collect();
        let (patches, edited) = files.write(&remedies);
        let mut tried: Vec<(usize, Result<Patch, Unwritten>)> = open.iter().copied().zip(patches).collect();
        tried.retain(|(_, patch)| patch.is_ok() || !is_for_files);
        if tried.is_empty() {
            break;
        }
        let remedies = tried.iter().map(|(index, _)| candidates[*index].remedy);
        let prepared = prepare(evidence.runs.prepared, files, edited.as_ref(), remedies);
        let has_proxy = tried.iter().any(|(index, _)| candidates[*index].remedy.is_behind_proxy);
        let runs = evidence.runs.variant(&prepared, last_seeds(evidence.runs, has_proxy));
        let is_about = |finding: &ReportedFinding, index: usize| {
            finding.service.as_ref() == Some(&candidates[index].remedy.name)
        };
        let mut added = findings_of(evidence, &runs);
        let overlapping: Vec<String> =
            added.iter().filter(|own| is_overlap(own, &runs)).filter_map(|own| own.service.clone()).collect();
        let is_price = |finding: &ReportedFinding| {
            let mut own = tried.iter().map(|(index, _)| *index).filter(|index| is_about(finding, *index));
            finding.is_about_requests() && own.any(|index| matches!(candidates[index].goal, Goal::OneWriter))
        };
        added.retain(|finding| !is_known(finding, findings) && !is_price(finding));
        // Any of the remedies may have caused a finding about another service.
        let of_others =
            added.iter().find(|finding| tried.iter().all(|(index, _)| !is_about(finding, *index)));
        open.clear();
        for (index, _) in &tried {
            let Candidate { remedy, goal } = candidates[*index];
            let impact = Impact::worst_of(&runs.outcomes, &remedy.service);
            let helps = match goal {
                Goal::Convergence => !impact.is_stuck,
                // The search has seen it halve the impact once the proxy has read its label.
                Goal::Half(before) if remedy.has_label() => impact.is_below(before),
                Goal::Half(before) => impact.halves(before),
                Goal::OneWriter => !impact.is_stuck && !overlapping.contains(&remedy.name),
            };
            match added.iter().find(|finding| is_about(finding, *index)).or(of_others) {
                _ if !helps => {}
                Some(finding) => verdicts[*index] = Verdict::Brings(finding.text.clone()),
                None => open.push(*index),
            }
        }
        if open.len() == tried.len() {
            for (index, patch) in tried {
                verdicts[index] = Verdict::Helps(advice(candidates[index].remedy, &runs), patch);
            }
            return Tried { verdicts, edited };
        }
    }
    Tried { verdicts, edited: None }
}

/// The deployment with remedies, as the edited files have it. Those that they lack are added.
pub(super) fn prepare<'a>(
    prepared: &Prepared,
    files: &Files<'_>,
    edited: Option<&Edited>,
    remedies: impl Iterator<Item = &'a Remedy>,
) -> Prepared {
    let mut deploy: StackDeploy = with_remedies(&prepared.deploy, remedies);
    if let Some((unedited, edited)) = files.unedited().zip(edited) {
        let readings = prepared.deploy.services.iter().zip(&unedited.services).zip(&edited.deploy.services);
        for (create, ((planned, old), new)) in deploy.services.iter_mut().zip(readings) {
            // A service whose unknown values the plan has filled in keeps them, and gets the same settings.
            if planned == old && old != new {
                create.clone_from(new);
            }
        }
    }
    Prepared { deploy, ..prepared.clone() }
}

fn findings_of(evidence: &Evidence<'_>, runs: &Runs<'_>) -> Vec<ReportedFinding> {
    Evidence { runs, services: &runs.services(), ..*evidence }.findings()
}

/// The findings of other runs that the plan does not have.
pub(super) fn added_findings(
    evidence: &Evidence<'_>,
    known: &[ReportedFinding],
    runs: &Runs<'_>,
) -> Vec<ReportedFinding> {
    findings_of(evidence, runs).into_iter().filter(|new| !is_known(new, known)).collect()
}

/// True if the plan has a finding of other runs. What remains of a loss of requests is not another finding.
fn is_known(new: &ReportedFinding, known: &[ReportedFinding]) -> bool {
    known.iter().filter(|old| old.service == new.service).any(|old| {
        let is_same = (old.code, &old.subject) == (new.code, &new.subject);
        let is_excused = old.is_passing && old.level == Level::Note;
        let is_remainder = is_excused || old.is_about_requests() && new.level < old.level;
        is_same && new.level <= old.level || new.topic() == Some(Topic::Requests) && is_remainder
    })
}

/// A remedy with the worst that its runs have shown.
fn advice(remedy: &Remedy, runs: &Runs<'_>) -> Advice {
    let seen = || runs.of(&remedy.service);
    Advice {
        settings: remedy.settings(),
        lost: seen().map(ServiceOutcome::failed_requests).max().unwrap_or_default(),
        silence: seen().map(ServiceOutcome::outage).max().unwrap_or_default(),
        took: seen().map(|run| run.took).max().unwrap_or_default(),
        alone: Vec::new(),
    }
}
