//! The advice of `plan`: settings that were written into the stack files, read again and tried.
//!
//! [`search`] finds a remedy for each service, [`files`] writes them, and [`trial`] judges the edited files as it would any
//! deployment. What did not help, or brought another finding, is never advised.
mod bad_release;
mod diff;
mod document;
mod edit;
mod files;
mod remedy;
mod search;
mod trial;

use reports::WritableMount;
use scenarios::advice::{Symptom, keeps_data};
use sim_core::kernel::SimDuration;

pub(crate) use self::bad_release::against_bad_release;
pub(crate) use self::files::Files;
use self::files::{Edited, Unwritten};
use self::remedy::{Drafter, Remedy};
use self::search::Impact;
use self::trial::{Candidate, Goal, Verdict};
use crate::findings::data::{is_overlap, is_overlap_in_update};
use crate::findings::{Advice, Evidence, Finding, Level, ReportedFinding, in_words, kinds};
use crate::plan::{AppliedAdvice, FixedFiles};
use crate::safety::must_run_once;
use crate::trial::{End, full_name};

/// A finding that remedies may help against.
struct Case {
    /// Its index.
    finding: usize,
    goal: Goal,
    alternatives: Vec<Remedy>,
    alone: Vec<(String, SimDuration)>,
    /// What remains if the label for the proxy is deployed before the release.
    with_label_first: Option<Impact>,
}

/// Gives advice to each finding that is not accepted, if any helps. With `is_for_files`, advice is left out unless it can be
/// written, and the result is the files with the advice that was tried together.
pub(crate) fn add_to(
    findings: &mut [ReportedFinding],
    evidence: &Evidence<'_>,
    files: &Files<'_>,
    is_for_files: bool,
) -> Option<FixedFiles> {
    let runs = evidence.runs;
    let cases = cases(findings, evidence);
    let mut fixed = None;
    for round in 0..cases.iter().map(|case| case.alternatives.len()).max().unwrap_or(0) {
        let cases: Vec<&Case> = cases.iter().filter(|case| round < case.alternatives.len()).collect();
        let candidates: Vec<Candidate<'_>> = cases
            .iter()
            .map(|case| Candidate { remedy: &case.alternatives[round], goal: case.goal })
            .collect();
        let tried = trial::together(evidence, findings, files, &candidates, is_for_files);
        let mut applied = Vec::new();
        for (case, verdict) in cases.into_iter().zip(tried.verdicts) {
            let (finding, remedy) = (&mut findings[case.finding], &case.alternatives[round]);
            match verdict {
                Verdict::Helps(advice, patch) => {
                    if finding.advice.is_empty() {
                        finding.diff = patch.as_ref().ok().and_then(|patch| files.diff(patch));
                        if finding.diff.is_none() {
                            finding.reasons.extend(explain_missing_diff(files, patch.err(), remedy));
                        }
                    }
                    finding
                        .reasons
                        .extend(case.with_label_first.filter(|_| remedy.has_label()).map(explain_late_label));
                    applied.push(AppliedAdvice {
                        service: remedy.name.clone(),
                        settings: advice.settings.clone(),
                    });
                    finding.advice.push(Advice { alone: case.alone.clone(), ..advice });
                }
                Verdict::Brings(text) => {
                    finding
                        .reasons
                        .push(format!("Tried, and not advised: {}. {text}", in_words(&remedy.settings())));
                }
                Verdict::Fails => {}
            }
        }
        let result = |edited: Edited| FixedFiles { files: edited.files, applied, version: edited.version };
        fixed = fixed.or(tried.edited.filter(|_| is_for_files).map(result));
    }
    for finding in findings.iter_mut().filter(|own| own.advice.is_empty() && is_overlap_in_update(own, runs))
    {
        let untried =
            "With `order: stop-first`, the old task ends before the new one starts, at the price of a pause.";
        finding.reasons.push(untried.to_owned());
    }
    findings
        .iter_mut()
        .filter(|finding| finding.is_about_requests())
        .for_each(|finding| explain_missing_advice(finding, evidence));
    fixed
}

/// At most one for each service. A task without a node comes first, since it is the cause of any outage. Requests are not
/// saved for a service whose tasks share data.
fn cases(findings: &[ReportedFinding], evidence: &Evidence<'_>) -> Vec<Case> {
    let runs = evidence.runs;
    let (mut stuck, mut losing, mut sharing) = (Vec::new(), Vec::new(), Vec::new());
    let overlaps: Vec<&ReportedFinding> = findings.iter().filter(|own| is_overlap(own, runs)).collect();
    for (index, finding) in findings.iter().enumerate() {
        let Some(name) = finding.service.as_deref() else { continue };
        let service = full_name(runs, name);
        let is_known = stuck.iter().chain(&losing).chain(&sharing).any(|(_, known)| *known == service);
        if is_known || finding.level == Level::Note || evidence.accepted.has(Some(name), finding.code) {
            continue;
        }
        if !finding.nodes.is_empty() {
            stuck.push((index, service));
        } else if overlaps.iter().any(|overlap| overlap.service == finding.service) {
            // Only an update that replaces tasks shows what stop-first costs.
            let is_updated = runs
                .of(&service)
                .any(|run| run.replaced > 0 || matches!(run.end, End::Paused | End::RolledBack));
            if is_updated && is_overlap_in_update(finding, runs) {
                sharing.push((index, service));
            }
        } else if finding.is_about_requests() && Impact::worst_of(&runs.outcomes, &service).loses_requests() {
            losing.push((index, service));
        }
    }
    if stuck.is_empty() && losing.is_empty() && sharing.is_empty() {
        return Vec::new();
    }
    let drafter = Drafter::new(runs);
    let mut cases = Vec::new();
    for (finding, service) in &stuck {
        let rules = drafter.rules(service, Symptom::Unschedulable);
        let alternatives = rules.into_iter().filter_map(|rule| drafter.remedy(service, &[rule])).collect();
        cases.push(Case {
            finding: *finding,
            goal: Goal::Convergence,
            alternatives,
            alone: Vec::new(),
            with_label_first: None,
        });
    }
    for (finding, service) in &sharing {
        cases.push(Case {
            finding: *finding,
            goal: Goal::OneWriter,
            alternatives: drafter.stop_first(service).into_iter().collect(),
            alone: Vec::new(),
            with_label_first: None,
        });
    }
    let services: Vec<&str> = losing.iter().map(|(_, service)| service.as_str()).collect();
    for ((finding, service), search) in losing.iter().zip(search::against_outage(&drafter, &services)) {
        let goal = Goal::Half(Impact::worst_of(&runs.outcomes, service));
        let alternatives = search.best().cloned().into_iter().collect();
        cases.push(Case {
            finding: *finding,
            goal,
            alternatives,
            alone: search.alone(),
            with_label_first: Some(search.best_impact()),
        });
    }
    cases
}

fn explain_late_label(impact: Impact) -> String {
    let result = if impact.loses_requests() {
        "at most half as many requests fail"
    } else {
        "hardly any request fails"
    };
    format!(
        "Traefik reads lbswarm only at its next poll, so deploy that label first, on its own: then {result} (tried)."
    )
}

/// Says what the settings of advice without a diff leave open.
fn explain_missing_diff(files: &Files<'_>, unwritten: Option<Unwritten>, remedy: &Remedy) -> Vec<String> {
    let name = &remedy.name;
    let secret = || format!("A diff for {name} would show lines that may be secret; --fix makes the edit.");
    let version =
        files.version_for(remedy).map(|version| format!("The settings need `version: \"{version}\"`."));
    [unwritten.map_or_else(secret, |why| why.sentence(name))].into_iter().chain(version).collect()
}

/// If no remedy saves all requests of a service, says why the usual ones are missing.
fn explain_missing_advice(finding: &mut Finding, evidence: &Evidence<'_>) {
    let runs = evidence.runs;
    let Some(name) = finding.service.clone() else { return };
    let service = full_name(runs, &name);
    let Some(worst) = runs.of(&service).max_by_key(|run| (run.outage(), run.failed_requests())) else {
        return;
    };
    let is_solved = finding.advice.iter().any(|advice| advice.lost == 0 && advice.silence.is_zero());
    if !is_solved && worst.replaced > 0 {
        let specs = || worst.after.iter().chain(&worst.before);
        let why =
            |cause: &str| format!("{name} {cause}, so running more of its tasks at once is not advised.");
        if let Some(mount) = specs().find_map(|spec| WritableMount::of(spec)) {
            finding.reasons.push(format!("{}.", mount.why_advice_is_withheld(&name)));
        } else if specs().any(|spec| keeps_data(&runs.prepared.setup, spec)) {
            finding.reasons.push(why("keeps data"));
        } else if specs().any(|spec| must_run_once(spec, &runs.prepared.setup)) {
            finding.reasons.push(why("looks like a program that must run only once"));
        }
    }
    let is_lasting = worst.requests.as_ref().map_or(worst.is_down, |requests| requests.is_lasting);
    if finding.code == kinds::outage::KIND.code && finding.advice.is_empty() && !is_lasting {
        let hint = evidence.accepted.hint(&name, finding.code);
        finding.reasons.push(format!("If the outage is intended, {hint}."));
    }
}
