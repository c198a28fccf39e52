//! The last trial of advice: the edited files are deployed, and all kinds of findings judge the result.
use sim_core::model::command::StackDeploy;

use super::Advice;
use super::files::{Edited, Files, Patch, Unwritten};
use super::remedy::{Remedy, with_remedies};
use super::search::{Impact, last_seeds};
use crate::findings::{Evidence, ReportedFinding, Topic};
use crate::plan::{self, Runs};
use crate::question::Prepared;
use crate::trial::ServiceOutcome;

/// How often the remedies that remain are tried again after others have failed.
const ATTEMPTS_MAX: usize = 3;

/// A remedy on trial.
pub(super) struct Candidate<'a> {
    pub(super) remedy: &'a Remedy,
    /// The impact that it has to halve. None if the service only has to converge.
    pub(super) before: Option<Impact>,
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
        let runs = run(evidence.runs, &prepared, last_seeds(evidence.runs, has_proxy));
        let added = added_findings(evidence, findings, &runs);
        let is_about = |finding: &ReportedFinding, index: usize| {
            finding.service.as_ref() == Some(&candidates[index].remedy.name)
        };
        // Any of the remedies may have caused a finding about another service.
        let of_others =
            added.iter().find(|finding| tried.iter().all(|(index, _)| !is_about(finding, *index)));
        open.clear();
        for (index, _) in &tried {
            let Candidate { remedy, before } = candidates[*index];
            let impact = Impact::worst_of(&runs.outcomes, &remedy.service);
            let helps = before.map_or(!impact.is_stuck, |before| {
                // The search has seen it halve the impact once the proxy has read its label.
                if remedy.has_label() { impact.is_below(before) } else { impact.halves(before) }
            });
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

/// The runs of another deployment.
pub(super) fn run<'a>(runs: &Runs<'a>, prepared: &'a Prepared, seeds: impl Iterator<Item = u64>) -> Runs<'a> {
    let mut other = Runs { prepared, outcomes: Vec::new(), tick: runs.tick };
    other.outcomes = other.all(seeds.map(|seed| other.trial(seed)).collect());
    other
}

/// The findings of other runs that the plan does not have. What remains of a loss of requests is not another finding.
pub(super) fn added_findings(
    evidence: &Evidence<'_>,
    known: &[ReportedFinding],
    runs: &Runs<'_>,
) -> Vec<ReportedFinding> {
    let mut findings = Evidence { runs, services: &plan::services(runs), is_new: evidence.is_new }.findings();
    let covers = |old: &ReportedFinding, new: &ReportedFinding| {
        let is_same = (old.code, &old.subject) == (new.code, &new.subject);
        let is_remainder =
            old.is_about_requests() && new.topic() == Some(Topic::Requests) && new.level < old.level;
        old.service == new.service && (is_same && new.level <= old.level || is_remainder)
    };
    findings.retain(|new| !known.iter().any(|old| covers(old, new)));
    findings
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
