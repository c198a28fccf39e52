//! The search of `plan`: tries the rules of [`scenarios::advice`] in further deployments, and ranks them by their worst
//! run. What did not help is never advised.
use std::sync::Arc;

use reports::WritableMount;
use scenarios::advice::{self, Change, Draft, RULES, Rule, ServiceOption, Symptom};
use scenarios::edit::yaml::scalar;
use scenarios::known_images;
use sim_core::kernel::SimDuration;

use crate::findings::{Finding, ReportedFinding, full_name, kinds};
use crate::plan::Runs;
use crate::trial::{End, Outcome, Trial};

/// The number of runs with each fix.
const RUNS: usize = 3;
/// The maximum number of rules in one fix.
const RULES_MAX: usize = 3;

/// Settings that help together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Advice {
    /// The settings below the service, each with its value and perhaps a remark.
    pub settings: Vec<Setting>,
    /// The number of requests that still fail, in the worst run.
    pub lost: u64,
    /// How long the service still does not answer, in the worst run.
    pub silence: SimDuration,
    /// How long the deployment of the service takes, in the slowest run.
    pub took: SimDuration,
    /// What remains with each of several changes alone: its name, and how long the service does not answer then.
    pub alone: Vec<(String, SimDuration)>,
}

/// A setting of a stack file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// Its path below the service: `deploy.update_config.order`.
    pub path: String,
    /// Its value as YAML.
    pub value: String,
    /// A comment for the stack file; may be empty.
    pub remark: String,
}

/// The impact of a deployment on a service, in the worst of some runs. Ordered by its fields: less is better.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Impact {
    /// The service does not converge, or docker refuses the deployment.
    is_stuck: bool,
    outage: SimDuration,
    failed_requests: u64,
}

impl Impact {
    /// None if a run does not have the service.
    fn worst_of(outcomes: &[Outcome], service: &str) -> Option<Self> {
        let mut worst = Impact::default();
        for outcome in outcomes {
            let service = outcome.services.get(service)?;
            worst.is_stuck |= service.end != End::Converged || outcome.refusal.is_some();
            worst.outage = worst.outage.max(service.outage());
            worst.failed_requests = worst.failed_requests.max(service.failed_requests());
        }
        Some(worst)
    }

    /// True if the service converges, with at most half of the outage and of the failed requests.
    fn halves(self, before: Impact) -> bool {
        !self.is_stuck
            && self.outage.times(2) <= before.outage
            && self.failed_requests * 2 <= before.failed_requests
    }
}

/// A rule, and what it writes into the stack file.
#[derive(Clone)]
struct Edit {
    rule: &'static Rule,
    settings: Vec<advice::Setting>,
}

/// Edits that were tried together, and their result.
#[derive(Clone)]
struct Fix {
    edits: Vec<Edit>,
    impact: Impact,
    /// The time until the service converged, in the slowest run.
    took: SimDuration,
}

impl Fix {
    fn rules(&self) -> impl Iterator<Item = &'static Rule> {
        self.edits.iter().map(|edit| edit.rule)
    }

    fn has(&self, wanted: &Rule) -> bool {
        self.rules().any(|rule| std::ptr::eq(rule, wanted))
    }

    /// `check` is the command for a health check of the service's image, if one is known.
    fn to_advice(&self, alone: Vec<(String, SimDuration)>, check: Option<&str>) -> Advice {
        let check = check.map(|command| format!("[CMD-SHELL, {}]", scalar(command)));
        let setting = |setting: &advice::Setting| {
            let (value, remark) = match &check {
                Some(check) if setting.option == ServiceOption::HealthTest => {
                    (check.as_str(), Some("for its usual port"))
                }
                Some(_) | None => setting.yaml(),
            };
            Setting {
                path: setting.option.stack_key().to_owned(),
                value: value.to_owned(),
                remark: remark.unwrap_or_default().to_owned(),
            }
        };
        Advice {
            settings: self.edits.iter().flat_map(|edit| &edit.settings).map(setting).collect(),
            lost: self.impact.failed_requests,
            silence: self.impact.outage,
            took: self.took,
            alone,
        }
    }
}

/// Searches for a fix of each finding that one may help against.
pub(crate) fn add_to(findings: &mut [ReportedFinding], runs: &Runs<'_>) {
    for finding in findings {
        let Some(name) = finding.service.clone() else { continue };
        let service = full_name(runs, &name);
        if !finding.nodes.is_empty() {
            let free_memory = runs.of(&service).find_map(|run| run.free_memory);
            finding.advice = against_unschedulable(runs, &service, free_memory);
        } else if finding.is_about_requests() {
            finding.advice.extend(against_outage(runs, &service));
            explain_missing_advice(finding, runs, &name);
        }
    }
}

/// If no fix saves all requests of a service with data, says why the usual ones are missing.
fn explain_missing_advice(finding: &mut Finding, runs: &Runs<'_>, name: &str) {
    let service = full_name(runs, name);
    let Some(worst) = runs.of(&service).max_by_key(|run| (run.outage(), run.failed_requests())) else {
        return;
    };
    let is_solved = finding.advice.iter().any(|advice| advice.lost == 0 && advice.silence.is_zero());
    if !is_solved
        && worst.replaced > 0
        && let Some(mount) = worst.after.iter().chain(&worst.before).find_map(|spec| WritableMount::of(spec))
    {
        finding.reasons.push(format!("{}.", mount.why_advice_is_withheld(name)));
    }
    let is_lasting = worst.requests.as_ref().map_or(worst.is_down, |requests| requests.is_lasting);
    if finding.code == kinds::outage::KIND.code && finding.advice.is_empty() && !is_lasting {
        let accept = "If the outage is intended, write `x-swarm-sim: {accept: [outage]}` in the service.";
        finding.reasons.push(accept.to_owned());
    }
}

/// The best fix against an outage or failed requests, if one halves them. `service` is a full name.
///
/// The search is greedy: it starts with the best single rule, and adds the best further one as long as that helps.
fn against_outage(runs: &Runs<'_>, service: &str) -> Option<Advice> {
    let search = Search { runs, service, free_memory: None };
    let before = Impact::worst_of(&runs.outcomes[..search.run_count()], service)?;
    let singles = search.try_each_rule(Symptom::Outage);
    let mut best = best_below(&singles, before)?;
    while best.impact != Impact::default() && best.edits.len() < RULES_MAX {
        let others = singles.iter().filter(|single| !single.rules().any(|rule| best.has(rule)));
        let combinations = others.map(|other| best.rules().chain(other.rules()).collect());
        let Some(better) = best_below(&search.try_all(combinations.collect()), best.impact) else { break };
        best = better;
    }
    if !best.impact.halves(before) {
        return None;
    }
    // In the order of options, which keeps keys with a common parent together.
    best.edits.sort_by_key(|edit| edit.settings.first().map(|setting| setting.option));
    let alone = best.rules().filter(|_| best.edits.len() > 1).filter_map(|rule| {
        let single = singles.iter().find(|single| single.has(rule))?;
        Some((rule.name.to_owned(), single.impact.outage))
    });
    Some(best.to_advice(alone.collect(), known_check(runs, service)))
}

/// Each rule with which a service converges whose next task finds no node. `free_memory` is the most that an eligible
/// node has, in bytes.
fn against_unschedulable(runs: &Runs<'_>, service: &str, free_memory: Option<i64>) -> Vec<Advice> {
    let fixes = Search { runs, service, free_memory }.try_each_rule(Symptom::Unschedulable);
    fixes.iter().filter(|fix| !fix.impact.is_stuck).map(|fix| fix.to_advice(Vec::new(), None)).collect()
}

/// The health check that suits the known image of a service.
fn known_check(runs: &Runs<'_>, service: &str) -> Option<&'static str> {
    let create =
        runs.prepared.deploy.services.iter().find(|create| create.spec.annotations.name == service)?;
    let image =
        runs.prepared.known_images.iter().find(|image| **image == create.spec.task.container.image)?;
    known_images::of_reference(image)?.health_check(image)
}

/// The first fix with the least impact, if that is below a limit.
fn best_below(fixes: &[Fix], limit: Impact) -> Option<Fix> {
    fixes.iter().filter(|fix| fix.impact < limit).min_by_key(|fix| fix.impact).cloned()
}

struct Search<'a> {
    runs: &'a Runs<'a>,
    service: &'a str,
    free_memory: Option<i64>,
}

impl<'a> Search<'a> {
    fn run_count(&self) -> usize {
        RUNS.min(self.runs.outcomes.len())
    }

    fn try_each_rule(&self, symptom: Symptom) -> Vec<Fix> {
        self.try_all(
            RULES.iter().filter(|rule| rule.symptom == Some(symptom)).map(|rule| vec![rule]).collect(),
        )
    }

    /// Tries combinations of rules. Those that do not apply are left out, and so are those with which docker
    /// gives up before it has created the service.
    fn try_all(&self, combinations: Vec<Vec<&'static Rule>>) -> Vec<Fix> {
        let edited: Vec<(Vec<Edit>, Trial<'_>)> =
            combinations.iter().filter_map(|rules| self.edit(rules)).collect();
        let mut trials = Vec::new();
        for (_, trial) in &edited {
            trials.extend((1..=self.run_count() as u64).map(|seed| Trial { seed, ..trial.clone() }));
        }
        let outcomes = self.runs.all(trials);
        let mut fixes = Vec::new();
        for ((edits, _), outcomes) in edited.into_iter().zip(outcomes.chunks(self.run_count())) {
            let Some(impact) = Impact::worst_of(outcomes, self.service) else { continue };
            let took = outcomes.iter().map(|outcome| outcome.services[self.service].took).max();
            fixes.push(Fix { edits, impact, took: took.unwrap_or_default() });
        }
        fixes
    }

    /// The deployment after these rules. None if one of them does not apply, or cannot be written in a stack file.
    fn edit(&self, rules: &[&'static Rule]) -> Option<(Vec<Edit>, Trial<'a>)> {
        let trial = self.runs.trial(1);
        let before = self.runs.outcomes.first()?.services.get(self.service)?.before.as_deref();
        let mut draft =
            Draft::of_plan((*trial.setup).clone(), trial.deploy.clone(), self.service, self.free_memory)
                .replacing(before);
        let mut edits = Vec::new();
        for &rule in rules {
            let Change::Settings(settings) = rule.apply(&mut draft)? else { return None };
            edits.push(Edit { rule, settings });
        }
        let (setup, deploy) = draft.into_parts();
        Some((edits, Trial { setup: Arc::new(setup), deploy: deploy?, ..trial }))
    }
}
