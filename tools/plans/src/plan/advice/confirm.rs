//! The last trial of advice: the edited files are deployed, and all kinds of findings judge the result.
use advice::search::{Measurement, Verdict, confirm};
use from_stack::inputs::Prepared;
use from_stack::trial::{Runs, ServiceOutcome, WhatIf, what_if};
use sim_core::model::command::StackDeploy;

use super::files::{Edited, Files, Patch, Unwritten};
use super::remedy::{Remedy, with_remedies};
use super::search::{Found, Impact, impact, is_unmeasured, loss, seeds, tries, unresolved_if};
use crate::findings::data::is_overlap;
use crate::findings::{Advice, Evidence, Finding, Level, Topic};

/// The most runs if a service is behind a proxy. Each has the polls at another time.
const RUNS_BEHIND_PROXY_MAX: usize = 5;

/// What a remedy has to achieve.
#[derive(Clone, Copy)]
pub(super) enum Goal<'a> {
    /// The service converges.
    Convergence,
    /// It halves the loss of requests, as it did in the search.
    FewerFailures(&'a Found),
    /// No two tasks have the same data open. Failed requests are the price.
    OneWriter,
    /// No request fails if the new image is missing or broken.
    SurvivesBadRelease,
}

/// The trial in which all remedies have helped.
#[derive(Default)]
pub(super) struct Confirmed {
    /// The advice for each remedy in their order, with its patch or the reason why it has none.
    pub(super) advice: Vec<(Advice, Result<Patch, Unwritten>)>,
    /// The files with the remedies, if any can be written.
    pub(super) edited: Option<Edited>,
}

/// Tries remedies together. A side effect is the text of a finding that the plan lacks. With `is_for_files`, remedies that
/// cannot be written fail.
pub(super) fn together(
    evidence: &Evidence<'_>,
    known: &[Finding],
    files: &Files<'_>,
    candidates: &[(&Remedy, Goal<'_>)],
    is_for_files: bool,
) -> (Vec<Verdict<String>>, Option<Confirmed>) {
    let planned = evidence.runs;
    confirm(candidates.len(), |remaining| {
        remaining.retain(|index| !is_for_files || !is_left_to_author(evidence, files, candidates[*index]));
        let (patches, edited) =
            files.write(&remaining.iter().map(|index| candidates[*index].0).collect::<Vec<_>>());
        let writable =
            remaining.iter().copied().zip(patches).filter(|(_, patch)| patch.is_ok() || !is_for_files);
        let (indices, patches): (Vec<usize>, Vec<_>) = writable.unzip();
        *remaining = indices;
        let tried: Vec<(&Remedy, Goal<'_>)> = remaining.iter().map(|index| candidates[*index]).collect();
        let remedies = || tried.iter().map(|(remedy, _)| *remedy);
        let is_for_bad_release = matches!(tried.first()?.1, Goal::SurvivesBadRelease);
        let seeds = match remedies().any(|remedy| remedy.is_behind_proxy) {
            _ if is_for_bad_release => [1].into(),
            true => seeds(planned, (planned.outcomes.len() / 2).clamp(2, RUNS_BEHIND_PROXY_MAX), remedies()),
            false => seeds(planned, tries(planned), remedies()),
        };
        let prepared = prepare(planned.prepared, files, edited.as_ref(), remedies());
        let runs = planned.variant(&prepared, seeds);
        let services = runs.services();
        let findings = Evidence { runs: &runs, services: &services, ..*evidence }.findings();
        let bad_releases =
            if is_for_bad_release { what_if::cases(&runs, &services, false) } else { Vec::new() };
        let comparison = Comparison { planned, runs: &runs, tried: &tried, known, findings, bad_releases };
        let measurements = tried.iter().map(|(remedy, goal)| {
            let (before, after) = comparison.impacts(remedy, *goal);
            Measurement { before, after, side_effect: comparison.side_effect(remedy) }
        });
        let advice = remedies().map(|remedy| advice(remedy, &runs)).zip(patches).collect();
        Some((Confirmed { advice, edited }, measurements.collect()))
    })
}

/// True if a remedy replaces a value of the files, although no declared data is at risk.
pub(super) fn is_left_to_author(
    evidence: &Evidence<'_>,
    files: &Files<'_>,
    (remedy, goal): (&Remedy, Goal<'_>),
) -> bool {
    files.is_authored(remedy)
        && !(matches!(goal, Goal::OneWriter) && evidence.has_declared_data(&remedy.name))
}

/// A deployment with remedies, beside the planned one.
struct Comparison<'a> {
    planned: &'a Runs<'a>,
    runs: &'a Runs<'a>,
    tried: &'a [(&'a Remedy, Goal<'a>)],
    /// The findings of the plan.
    known: &'a [Finding],
    findings: Vec<Finding>,
    bad_releases: Vec<WhatIf>,
}

impl Comparison<'_> {
    /// The impact on the service of a remedy, without it and with it.
    fn impacts(&self, remedy: &Remedy, goal: Goal<'_>) -> (Impact, Impact) {
        let unresolved = unresolved_if(true, Impact::default());
        let with_remedy = impact(self.runs, &remedy.service);
        match goal {
            Goal::Convergence => (unresolved, with_remedy),
            Goal::FewerFailures(found) => {
                let before = loss(self.planned, &remedy.service);
                let with_remedy = unresolved_if(is_unmeasured(self.runs, &remedy.service), with_remedy);
                // The deployment that adds a label ends tasks before the proxy has read it, so it only has to lose less.
                let loses_less = with_remedy.kind == before.kind
                    && with_remedy.failed_requests < before.failed_requests
                    && with_remedy.outage.times(10) <= before.outage.times(11);
                (before, if remedy.has_label() && loses_less { found.impact } else { with_remedy })
            }
            Goal::OneWriter => {
                let overlaps = self
                    .findings
                    .iter()
                    .any(|finding| is_about(finding, remedy) && is_overlap(finding, self.runs));
                (unresolved, unresolved_if(overlaps, with_remedy))
            }
            Goal::SurvivesBadRelease => {
                let cases = self.bad_releases.iter().filter(|case| case.service == remedy.name);
                let lost = cases.map(|case| case.requests.as_ref().map_or(u64::MAX, |loss| loss.lost)).max();
                (unresolved, unresolved_if(lost != Some(0), Impact::default()))
            }
        }
    }

    /// The text of a new finding about the service of a remedy, or about one without a remedy: any may have caused that.
    fn side_effect(&self, remedy: &Remedy) -> Option<String> {
        let goal = |finding: &Finding| {
            self.tried.iter().find(|(tried_remedy, _)| is_about(finding, tried_remedy)).map(|(_, goal)| *goal)
        };
        let is_price =
            |finding: &Finding| finding.is_about_requests() && matches!(goal(finding), Some(Goal::OneWriter));
        let new =
            || self.findings.iter().filter(|finding| !is_known(finding, self.known) && !is_price(finding));
        let of_service = new().find(|finding| is_about(finding, remedy));
        Some(of_service.or_else(|| new().find(|finding| goal(finding).is_none()))?.text.clone())
    }
}

fn is_about(finding: &Finding, remedy: &Remedy) -> bool {
    finding.service.as_ref() == Some(&remedy.name)
}

/// The deployment with remedies, as the edited files have it. Remedies that the files lack are added.
fn prepare<'a>(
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

/// True if the plan already has a finding that the runs with remedies show. What remains of a loss of requests is
/// known, too.
fn is_known(new: &Finding, known: &[Finding]) -> bool {
    known.iter().filter(|old| old.service == new.service).any(|old| {
        let is_same = (old.code, &old.subject) == (new.code, &new.subject);
        let is_price_of_safe_data = old.is_transient && old.level == Level::Note;
        let is_remainder = is_price_of_safe_data || old.is_about_requests() && new.level < old.level;
        is_same && (new.level <= old.level || old.dormant_level.is_some())
            || new.topic() == Some(Topic::Requests) && is_remainder
    })
}

/// A remedy with the worst that its runs have shown.
fn advice(remedy: &Remedy, runs: &Runs<'_>) -> Advice {
    let outcomes = || runs.of(&remedy.service);
    Advice {
        settings: remedy.settings(),
        lost: outcomes().map(ServiceOutcome::failed_requests).max().unwrap_or_default(),
        silence: outcomes().map(ServiceOutcome::outage).max().unwrap_or_default(),
        took: outcomes().map(|run| run.took).max().unwrap_or_default(),
        alone: Vec::new(),
    }
}
