//! A plan together with what [`Plan`] has no field for, and the plans of several stacks.
use docker_commands::suggest::closest;
use reports::locale::Locale;
use scenarios::sites::SiteList;
use sim_core::kernel::{SortedMap, SortedSet};

use from_stack::assumption::Assumption;
use from_stack::error::PlanError;
use crate::findings::accept::Acceptance;
use crate::findings::{Level, ReportedFinding, ScenarioFile, Setting, Topic, summarize_settings};
use from_stack::inputs::shown::{UNKNOWN, listing};
use crate::plan::{FixedFiles, Plan, Verdict};
use from_stack::trial::{Downtime, Action, Ending, ServicePlan, WhatIf};
use from_stack::words::{list, plain};

/// The answer of [`plan_report`](crate::plan_report). All formats are printed from it.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct PlanReport {
    /// What the deployment will do.
    pub plan: Plan,
    /// The findings of the plan, in the same order.
    pub findings: Vec<ReportedFinding>,
    /// The images of the stack that were described by [known images](scenarios::known_images).
    pub known_images: Vec<String>,
    /// What is wrong before the deployment.
    pub(crate) broken: Vec<super::present::Broken>,
    /// What becomes of each service, by its name in the files.
    pub(crate) endings: SortedMap<String, Ending>,
    /// For each service, the number of runs with each kind of end.
    pub(crate) ends: SortedMap<String, SortedMap<&'static str, usize>>,
    /// The downtime of each service in the runs.
    pub(crate) downtimes: SortedMap<String, Downtime>,
    /// False if `--fix` cannot edit the files, or has just done so.
    #[doc(hidden)]
    pub offers_fix: bool,
    /// The lowest level at which a pre-existing finding gives the exit code 1, if any does.
    #[doc(hidden)]
    pub fails_from: Option<Level>,
    /// The sites of the new files. None if nothing was simulated.
    pub(crate) sites: Option<SiteList>,
    pub(crate) story_seed: Option<u64>,
    /// False if the numbers of nodes are assumed.
    pub(crate) knows_nodes: bool,
    /// True if docker refuses an edited config or secret.
    pub(crate) refuses_edit: bool,
    /// What the files change, if docker refuses them.
    pub(crate) intended: Vec<ServicePlan>,
    /// The names of the services of an unchanged stack, which was not simulated.
    pub(crate) skipped_services: Vec<String>,
    /// What becomes of the update in each case of [`Plan::what_if`], in words.
    pub(crate) what_if_endings: Vec<String>,
    /// The settings with which a service loses no requests if its new image is missing or broken.
    pub(crate) against_bad_release: SortedMap<String, Vec<Setting>>,
    /// The files with its advice, if they were asked for and any can be written.
    pub(crate) fixed: Option<FixedFiles>,
    /// What it takes for granted, besides what [`Plan::basis`] says.
    pub(crate) assumptions: Vec<Assumption>,
    /// The services that were sent requests. None if that is not known.
    pub(crate) requested: Option<SortedSet<String>>,
    /// The services whose new tasks take an assumed time to pull their image or to start.
    pub(crate) assumed_times: SortedSet<String>,
}

impl PlanReport {
    /// The report of a plan about which nothing else is known. All its findings are new.
    pub(crate) fn of(plan: Plan) -> Self {
        let assumed = plan
            .services
            .iter()
            .filter(|service| plan.basis.assumes_pull && service.new + service.replaced > 0);
        PlanReport {
            findings: plan.findings.iter().cloned().map(ReportedFinding::from).collect(),
            known_images: Vec::new(),
            fixed: None,
            endings: SortedMap::new(),
            ends: SortedMap::new(),
            downtimes: SortedMap::new(),
            offers_fix: true,
            fails_from: None,
            sites: None,
            story_seed: None,
            knows_nodes: plan.basis.cluster.is_some(),
            refuses_edit: false,
            broken: Vec::new(),
            intended: Vec::new(),
            skipped_services: Vec::new(),
            what_if_endings: plan.what_if.iter().map(WhatIf::ending).collect(),
            against_bad_release: SortedMap::new(),
            assumptions: Vec::new(),
            requested: None,
            assumed_times: assumed.map(|service| service.name.clone()).collect(),
            plan,
        }
    }

    /// True if the change brings about a problem that is not accepted.
    #[must_use]
    pub fn has_new_problem(&self) -> bool {
        self.news().any(|finding| finding.is_new && finding.level == Level::Problem)
    }

    /// The advice that [`fix`](crate::fix) does not write, a line with the reason for each service.
    #[doc(hidden)]
    #[must_use]
    pub fn unwritten_advice(&self) -> Vec<String> {
        let line = |finding: &ReportedFinding| {
            Some(format!(
                "{}: {} ({})",
                plain(finding.service.as_ref()?),
                // The only advice that is given without a trial.
                finding
                    .advice
                    .first()
                    .map_or("stop-first".to_owned(), |advice| summarize_settings(&advice.settings)),
                finding.unwritten?
            ))
        };
        let unclear = |finding: &ReportedFinding| {
            let (service, why) =
                finding.service.as_ref().zip(finding.withheld.as_ref().filter(|why| why.is_unclear))?;
            let clue = why.clue.clause("it", &self.plan.stack, Locale::ENGLISH);
            Some(format!(
                "{}: start-first or a second replica (it is unclear whether two tasks may run at once: {clue})",
                plain(service)
            ))
        };
        self.findings.iter().flat_map(|finding| [line(finding), unclear(finding)]).flatten().collect()
    }

    /// The scenarios of its findings, if they were asked for.
    #[doc(hidden)]
    pub fn scenarios(&self) -> impl Iterator<Item = &ScenarioFile> {
        self.findings.iter().filter_map(|finding| finding.scenario.as_ref())
    }

    /// The findings that a plan leads with and that are not accepted, the worst first.
    pub(crate) fn news(&self) -> impl Iterator<Item = &ReportedFinding> {
        self.findings.iter().filter(|finding| is_news(finding) && !finding.is_accepted)
    }

    /// The pre-existing findings that are not accepted, the worst first.
    pub(crate) fn standing(&self) -> impl Iterator<Item = &ReportedFinding> {
        self.findings.iter().filter(|finding| !is_news(finding) && !finding.is_accepted)
    }

    /// The pre-existing findings that decide the exit code. Empty if a new finding does.
    pub(crate) fn decisive(&self) -> Vec<&ReportedFinding> {
        let fails = |finding: &&ReportedFinding| self.fails_from.is_some_and(|level| finding.level >= level);
        if self.news().any(|finding| fails(&finding)) {
            return Vec::new();
        }
        self.standing().filter(fails).collect()
    }

    /// True if anything changes, docker refuses the stack, or there is a new finding.
    pub(crate) fn has_news(&self) -> bool {
        self.plan.changes()
            || self.is_refused()
            || self.broken.iter().any(|problem| problem.is_repaired.is_some())
            || self.news().next().is_some()
    }

    /// The services that change. If docker refuses the files, the services that they would change.
    pub(crate) fn changed_services(&self) -> Vec<&ServicePlan> {
        let all = if self.intended.is_empty() { &self.plan.services } else { &self.intended };
        all.iter().filter(|service| service.action != Action::None).collect()
    }

    /// True if docker refuses the deployment in at least one run. It may have changed a part of the stack by then.
    pub(crate) fn is_refused(&self) -> bool {
        self.findings.iter().any(|finding| finding.topic() == Some(Topic::Refusal))
    }

    pub(crate) fn service(&self, name: Option<&str>) -> Option<&ServicePlan> {
        self.plan.services.iter().find(|service| Some(service.name.as_str()) == name)
    }

    /// True if the runs have sent requests to a service.
    pub(crate) fn was_sent_requests(&self, service: Option<&str>) -> bool {
        let has_counted =
            |finding: &ReportedFinding| finding.service.as_deref() == service && finding.requests.is_some();
        match &self.requested {
            Some(requested) => service.is_some_and(|service| requested.contains(service)),
            None => self.findings.iter().any(has_counted),
        }
    }

    /// True if the length of a passing harm depends on times that no input gives.
    pub(crate) fn rests_on_assumed_times(&self, finding: &ReportedFinding) -> bool {
        if !finding.is_transient {
            return false;
        }
        match self.service(finding.service.as_deref()) {
            Some(service) if service.new + service.replaced > 0 => self.assumed_times.contains(&service.name),
            // A service that gets no new task waits for the tasks of others.
            Some(_) | None => !self.assumed_times.is_empty(),
        }
    }
}

/// True if all problems are pre-existing or accepted. Only then does a plan go on to what a bad release would do.
pub(crate) fn is_calm(findings: &[ReportedFinding]) -> bool {
    !findings
        .iter()
        .any(|finding| is_news(finding) && !finding.is_accepted && finding.level == Level::Problem)
}

/// True for a finding that is printed in full.
fn is_news(finding: &ReportedFinding) -> bool {
    finding.is_new || finding.topic() == Some(Topic::Refusal)
}

/// The plans of several stacks, which are printed together. A single one is printed as it is alone.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct PlanSet {
    /// A report for each stack.
    pub reports: Vec<PlanReport>,
}

impl PlanSet {
    /// The set of these reports.
    #[must_use]
    pub fn new(reports: Vec<PlanReport>) -> Self {
        PlanSet { reports }
    }

    /// The worst verdict of its plans.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        self.reports.iter().map(|report| report.plan.verdict()).max().unwrap_or(Verdict::Unchanged)
    }

    /// True if any stack has a new problem.
    #[doc(hidden)]
    #[must_use]
    pub fn has_new_problem(&self) -> bool {
        self.reports.iter().any(PlanReport::has_new_problem)
    }

    /// True if any stack creates, updates or removes a service, or creates a network. Configs and secrets alone do not
    /// count, nor does a service that the files no longer have but that keeps running.
    #[must_use]
    pub fn changes(&self) -> bool {
        self.reports.iter().any(|report| report.plan.changes())
    }

    /// Checks that each service that is named belongs to one of the stacks. A refused file may have any service.
    ///
    /// # Errors
    /// If none of them has it.
    pub fn check_services(&self, accepted: &[Acceptance]) -> Result<(), PlanError> {
        let services = self.reports.iter().flat_map(|report| &report.plan.services);
        let skipped = self.reports.iter().flat_map(|report| &report.skipped_services);
        let known: Vec<&str> =
            services.map(|service| &service.name).chain(skipped).map(String::as_str).collect();
        let mut named = accepted.iter().filter_map(|kind| kind.service.as_deref());
        match named.find(|service| !known.contains(service)) {
            Some(unknown) if !self.reports.iter().any(PlanReport::is_refused) => Err(PlanError::Refused {
                problem: format!("there is no service `{}` to accept findings of", plain(unknown)),
                help: match closest(unknown, &known) {
                    Some(name) => format!("did you mean `{name}`?"),
                    None => format!("name it as the file does: {}", list(&known)),
                },
            }),
            Some(_) | None => Ok(()),
        }
    }
}

/// The assumptions of several plans, with one line for all that is unknown in them.
pub(crate) fn merged(reports: &[&PlanReport]) -> Vec<Assumption> {
    let mut all: Vec<Assumption> = reports.iter().flat_map(|report| report.assumptions.clone()).collect();
    let lines = || all.iter().filter(|assumption| assumption.code == UNKNOWN);
    let subjects: SortedSet<String> = lines().flat_map(|line| line.subjects.clone()).collect();
    if lines().count() > 1 && !subjects.is_empty() {
        let subjects: Vec<String> = subjects.into_iter().collect();
        let has_before = reports.iter().any(|report| !report.plan.is_new);
        let text = format!("{}.", listing(&subjects, subjects.len(), has_before));
        all.retain(|assumption| assumption.code != UNKNOWN);
        all.insert(0, Assumption { code: UNKNOWN, subjects, text });
    }
    all
}
