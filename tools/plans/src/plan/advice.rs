//! The advice of `plan`: settings that were written into the stack files, read again and tried.
//!
//! [`search`] finds a remedy for each service, [`files`] writes them, and [`confirm`] judges the edited files as it would any
//! deployment. What did not help, or brought another finding, is never advised.
mod bad_release;
mod confirm;
mod diff;
mod document;
mod files;
mod remedy;
mod search;

use advice::DataRisk;
use advice::safety::{Situation, withheld};
use advice::search::Verdict;
use from_stack::trial::{End, full_name};
use from_stack::words::plain;
use reports::locale::Locale;
use scenarios::profile::keeps_data;

pub(crate) use self::bad_release::against_bad_release;
use self::confirm::{Confirmed, Goal};
pub(crate) use self::files::Files;
use self::files::{Edited, Patch, Unwritten};
use self::remedy::{Drafter, Remedy};
use self::search::{Found, impact, is_unmeasured};
use super::{AppliedAdvice, FixedFiles};
use crate::findings::data::{is_overlap, is_overlap_in_update};
use crate::findings::{Evidence, Finding, Level, in_words, kinds};
use crate::fixes::untried_repair;

/// The services that need a remedy, each with the index of its finding.
#[derive(Default)]
struct Cases {
    /// Services whose next task finds no node.
    stuck: Vec<(usize, String)>,
    /// Services whose tasks share data during an update.
    sharing: Vec<(usize, String)>,
    /// Services that lose requests.
    losing: Vec<(usize, String)>,
}

/// Gives advice to each finding that is not accepted, if any helps. With `is_for_files`, advice is left out unless it can be
/// written, and the result is the files with the advice that was tried together.
pub(crate) fn add_to(
    findings: &mut [Finding],
    evidence: &Evidence<'_>,
    files: &Files<'_>,
    is_for_files: bool,
) -> Option<FixedFiles> {
    let runs = evidence.runs;
    let cases = Cases::of(findings, evidence);
    let fixed =
        cases.all().next().and_then(|_| try_remedies(&cases, findings, evidence, files, is_for_files));
    for finding in
        findings.iter_mut().filter(|finding| finding.advice.is_empty() && is_overlap_in_update(finding, runs))
    {
        let untried =
            "With `order: stop-first`, the old task ends before the new one starts, at the price of a pause.";
        finding.reasons.push(untried.to_owned());
        let is_open =
            finding.level != Level::Note && !evidence.accepted.has(finding.service.as_deref(), finding.code);
        finding.unwritten = is_open.then_some("no run of this deployment has confirmed it");
    }
    for finding in findings.iter_mut().filter(|finding| finding.is_about_requests()) {
        explain_missing_advice(finding, evidence);
    }
    for finding in findings.iter_mut().filter(|finding| finding.code == kinds::never_converges::KIND.code) {
        let repair = manual_repair(finding, evidence);
        add_reasons(finding, repair);
    }
    fixed.filter(|_| is_for_files)
}

/// What the operator can do for a service that is certainly stuck, if no setting has helped.
fn manual_repair(finding: &Finding, evidence: &Evidence<'_>) -> Option<String> {
    let runs = evidence.runs;
    let name = finding
        .service
        .as_deref()
        .filter(|_| finding.advice.is_empty() && finding.level == Level::Problem)?;
    let service = full_name(runs, name);
    // For a task that the scheduler has dropped, the finding has the repair.
    let is_blocked = |end: &End| matches!(end, End::Stuck(blockage) if !blockage.is_dropped());
    let run = runs.of(&service).find(|run| is_blocked(&run.end))?;
    let has_data = run.before.iter().chain(&run.after).any(|spec| keeps_data(&runs.prepared.setup, spec));
    untried_repair(run.obstacle()?, &plain(&service), has_data)
}

/// Adds what helps to the findings. Returns the files with the first remedies that have helped together.
fn try_remedies(
    cases: &Cases,
    findings: &mut [Finding],
    evidence: &Evidence<'_>,
    files: &Files<'_>,
    is_for_files: bool,
) -> Option<FixedFiles> {
    let drafter = Drafter::new(evidence.runs);
    let losing: Vec<&str> = cases.losing.iter().map(|(_, service)| service.as_str()).collect();
    let found = search::against_outage(&drafter, &losing);
    let attempts = cases.attempts(&drafter, &found);
    let mut fixed = None;
    // Each round tries the next alternative of every finding, all in one deployment.
    for round in 0..attempts.iter().map(|attempt| attempt.alternatives.len()).max().unwrap_or(0) {
        let remaining: Vec<_> =
            attempts.iter().filter(|attempt| round < attempt.alternatives.len()).collect();
        let candidates: Vec<_> =
            remaining.iter().map(|attempt| (&attempt.alternatives[round], attempt.goal)).collect();
        let (verdicts, confirmed) = confirm::together(evidence, findings, files, &candidates, is_for_files);
        let Confirmed { advice, edited } = confirmed.unwrap_or_default();
        let mut helpful = advice.into_iter();
        let mut applied = Vec::new();
        for (attempt, verdict) in remaining.into_iter().zip(verdicts) {
            let finding = &mut findings[attempt.finding];
            let remedy = &attempt.alternatives[round];
            if let Verdict::Harms(side_effect) = verdict {
                add_reasons(finding, [explain_side_effect(remedy, attempt.goal, &side_effect)]);
            } else if verdict == Verdict::Helps
                && let Some((mut advice, patch)) = helpful.next()
            {
                if finding.advice.is_empty() {
                    add_diff(finding, evidence, files, remedy, attempt.goal, patch);
                }
                if let Goal::FewerFailures(found) = attempt.goal {
                    finding.reasons.extend(remedy.has_label().then(|| explain_late_label(found)));
                    advice.alone.clone_from(&found.alone);
                }
                applied
                    .push(AppliedAdvice { service: remedy.name.clone(), settings: advice.settings.clone() });
                finding.advice.push(advice);
            }
        }
        fixed = fixed.or(edited.map(|Edited { files, version, .. }| FixedFiles { files, applied, version }));
    }
    fixed
}

/// The remedies to try for one finding, and what they have to achieve.
struct Attempt<'a> {
    /// The index of the finding.
    finding: usize,
    goal: Goal<'a>,
    alternatives: Vec<Remedy>,
}

/// Gives a finding the diff for its first piece of advice, or the reasons why there is none.
fn add_diff(
    finding: &mut Finding,
    evidence: &Evidence<'_>,
    files: &Files<'_>,
    remedy: &Remedy,
    goal: Goal<'_>,
    patch: Result<Patch, Unwritten>,
) {
    let authored = confirm::is_left_to_author(evidence, files, (remedy, goal)).then_some(Unwritten::Authored);
    finding.unwritten = patch.as_ref().err().copied().or(authored).map(Unwritten::why);
    finding.diff = patch.as_ref().ok().and_then(|patch| files.diff(patch));
    if finding.diff.is_none() {
        add_reasons(finding, explain_missing_diff(files, patch.err(), remedy));
    }
}

/// Appends reasons to a finding. If it has a table of nodes, the reason that introduces the table stays the last.
fn add_reasons(finding: &mut Finding, reasons: impl IntoIterator<Item = String>) {
    let at = finding.reasons.len().saturating_sub(usize::from(!finding.nodes.is_empty()));
    finding.reasons.splice(at..at, reasons);
}

/// Says that a remedy was tried, and which new finding it has brought.
fn explain_side_effect(remedy: &Remedy, goal: Goal<'_>, side_effect: &str) -> String {
    let settings = in_words(&remedy.settings());
    match goal {
        Goal::Convergence => {
            format!("Tried: with {settings}, it finishes, but with a drawback. {side_effect}")
        }
        Goal::FewerFailures(_) | Goal::OneWriter | Goal::SurvivesBadRelease => {
            format!("Tried, and not advised: {settings}. {side_effect}")
        }
    }
}

impl Cases {
    /// Chooses at most one finding for each service. A task without a node comes first, since it is the cause of any
    /// outage. Requests are not saved for a service whose tasks share data.
    fn of(findings: &[Finding], evidence: &Evidence<'_>) -> Self {
        let runs = evidence.runs;
        let mut cases = Cases::default();
        let overlaps: Vec<&Finding> = findings.iter().filter(|finding| is_overlap(finding, runs)).collect();
        for (index, finding) in findings.iter().enumerate() {
            let Some(name) = finding.service.as_deref() else { continue };
            let service = full_name(runs, name);
            let is_known = cases.all().any(|(_, known)| *known == service);
            if is_known || finding.level == Level::Note || evidence.accepted.has(Some(name), finding.code) {
                continue;
            }
            if !finding.nodes.is_empty() {
                cases.stuck.push((index, service));
            } else if overlaps.iter().any(|overlap| overlap.service == finding.service) {
                // Only an update that replaces tasks shows what stop-first costs.
                let is_updated = runs.of(&service).any(|run| {
                    run.stopped > 0 && run.has_new_task_run
                        || run.replaced > 0
                        || matches!(run.end, End::Paused | End::RolledBack)
                });
                if is_updated && is_overlap_in_update(finding, runs) {
                    cases.sharing.push((index, service));
                }
            } else if finding.is_about_requests()
                && !is_unmeasured(runs, &service)
                // A new service has no update that settings could improve.
                && runs.of(&service).all(|run| run.before.is_some())
                // A setting would only help if it happened to keep the tasks off the nodes where they fail.
                && runs.of(&service).all(|run| run.not_serving == 0 && run.ended_on.is_empty())
                && impact(runs, &service).failed_requests > 0
            {
                cases.losing.push((index, service));
            }
        }
        cases
    }

    /// The remedies to try for each case. `found` has the result of the search for each service that loses requests.
    fn attempts<'a>(&self, drafter: &Drafter<'_>, found: &'a [Option<Found>]) -> Vec<Attempt<'a>> {
        let mut attempts = Vec::new();
        for (finding, service) in &self.stuck {
            let alternatives = drafter.against_blockage(service);
            attempts.push(Attempt { finding: *finding, goal: Goal::Convergence, alternatives });
        }
        for (finding, service) in &self.sharing {
            let alternatives = drafter.stop_first(service).into_iter().collect();
            attempts.push(Attempt { finding: *finding, goal: Goal::OneWriter, alternatives });
        }
        for ((finding, _), found) in self.losing.iter().zip(found) {
            let Some(found) = found else { continue };
            let alternatives = vec![found.remedy.clone()];
            attempts.push(Attempt { finding: *finding, goal: Goal::FewerFailures(found), alternatives });
        }
        attempts
    }

    fn all(&self) -> impl Iterator<Item = &(usize, String)> {
        self.stuck.iter().chain(&self.sharing).chain(&self.losing)
    }
}

fn explain_late_label(found: &Found) -> String {
    let result = if found.impact.failed_requests > 0 {
        "at most half as many requests fail"
    } else {
        "hardly any request fails"
    };
    format!(
        "Traefik reads lbswarm only at its next poll, so deploy that label first, on its own: then {result} (tried)."
    )
}

/// Says why advice has no diff, and which `version` its settings need.
fn explain_missing_diff(files: &Files<'_>, unwritten: Option<Unwritten>, remedy: &Remedy) -> Vec<String> {
    let name = &remedy.name;
    let secret = || format!("A diff for {name} would show lines that may be secret.");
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
        let profile = runs.prepared.profiles.get(&service);
        let why = profile.and_then(|profile| withheld(DataRisk::Concurrency, profile, Situation::default()));
        if let Some(why) = &why {
            let reason = why.clause(&name, &runs.prepared.deploy.stack, Locale::ENGLISH) + ".";
            let correction = why.correction(Locale::ENGLISH).map(|how| format!(" {how}"));
            finding.reasons.push(reason + &correction.unwrap_or_default());
        }
        finding.withheld = why.filter(|_| !evidence.accepted.has(Some(&name), finding.code));
    }
    if finding.code == kinds::outage::KIND.code
        && finding.advice.is_empty()
        && !worst.stays_down()
        && !finding.is_inherent
    {
        let hint = evidence.accepted.hint(&name, finding.code);
        finding.reasons.push(format!("If the outage is intended, {hint}."));
    }
}
