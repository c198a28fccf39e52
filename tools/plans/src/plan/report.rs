//! The plan of a stack, and the plans of several stacks.
use docker_commands::suggest::closest;
use from_stack::assumption::Assumption;
use from_stack::error::PlanError;
use from_stack::inputs::Basis;
use from_stack::inputs::shown::{UNKNOWN, listing};
use from_stack::trial::{Action, Downtime, Ending, NodeMemory, ServicePlan, WhatIf};
use from_stack::words::{list, plain};
use reports::locale::Locale;
use scenarios::sites::SiteList;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};

use crate::findings::accept::Acceptance;
use crate::findings::{Finding, Level, ScenarioFile, Setting, Topic, summarize_settings};
use crate::plan::{FixedFiles, Verdict};

/// What a deployment will do. All formats are printed from it.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The name of the stack.
    pub stack: String,
    /// True if the cluster does not have it yet.
    pub is_new: bool,
    /// Its services by name, those that the files no longer have included.
    pub services: Vec<ServicePlan>,
    /// The number of networks that are created.
    pub new_networks: u64,
    /// Keys of the files that docker ignores: `services.api.depends_on`.
    pub ignored_keys: Vec<String>,
    /// What the deployment does to the users of the services, the worst first.
    pub findings: Vec<Finding>,
    /// What happens if something else goes wrong.
    pub what_if: Vec<WhatIf>,
    /// What happens second by second in one of the runs.
    pub story: String,
    /// When the deployment begins in this story.
    pub begins: SimTime,
    /// The memory of the nodes in this run.
    pub memory: Vec<NodeMemory>,
    /// Its inputs and assumptions.
    pub basis: Basis,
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
    pub offers_fix: bool,
    /// The lowest level at which a pre-existing finding gives the exit code 1, if any does.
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

impl Plan {
    /// The plan of a stack for which nothing was simulated.
    pub(crate) fn empty(stack: String, basis: Basis) -> Self {
        Plan {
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
            known_images: Vec::new(),
            fixed: None,
            endings: SortedMap::new(),
            ends: SortedMap::new(),
            downtimes: SortedMap::new(),
            offers_fix: true,
            fails_from: None,
            sites: None,
            story_seed: None,
            knows_nodes: basis.cluster.is_some(),
            refuses_edit: false,
            broken: Vec::new(),
            intended: Vec::new(),
            skipped_services: Vec::new(),
            against_bad_release: SortedMap::new(),
            assumptions: Vec::new(),
            requested: None,
            assumed_times: SortedSet::new(),
            basis,
        }
    }

    /// The plan in one word. What the files accept does not count.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        let levels = self.findings.iter().filter(|finding| !finding.is_accepted).map(|finding| finding.level);
        match levels.max() {
            Some(Level::Problem) => Verdict::Problem,
            Some(Level::Warning) => Verdict::Warning,
            Some(Level::Note) | None if self.changes() => Verdict::Fine,
            Some(Level::Note) | None => Verdict::Unchanged,
        }
    }

    /// True if the deployment creates, updates or removes a service, or creates a network. Configs and secrets alone do not
    /// count, nor does a service that the files no longer have but that keeps running.
    #[must_use]
    pub fn changes(&self) -> bool {
        self.new_networks > 0 || !self.services.iter().all(ServicePlan::stays)
    }

    /// True if the change brings about a problem that is not accepted.
    #[must_use]
    pub fn has_new_problem(&self) -> bool {
        self.news().any(|finding| finding.is_new && finding.level == Level::Problem)
    }

    /// The advice that [`fix`](crate::fix) does not write, a line with the reason for each service.
    #[must_use]
    pub fn unwritten_advice(&self) -> Vec<String> {
        let line = |finding: &Finding| {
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
        let unclear = |finding: &Finding| {
            let (service, why) =
                finding.service.as_ref().zip(finding.withheld.as_ref().filter(|why| why.is_unclear))?;
            let clue = why.clue.clause("it", &self.stack, Locale::ENGLISH);
            Some(format!(
                "{}: start-first or a second replica (it is unclear whether two tasks may run at once: {clue})",
                plain(service)
            ))
        };
        self.findings.iter().flat_map(|finding| [line(finding), unclear(finding)]).flatten().collect()
    }

    /// The scenarios of its findings, if they were asked for.
    pub fn scenarios(&self) -> impl Iterator<Item = &ScenarioFile> {
        self.findings.iter().filter_map(|finding| finding.scenario.as_ref())
    }

    /// The findings that a plan leads with and that are not accepted, the worst first.
    pub(crate) fn news(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|finding| is_news(finding) && !finding.is_accepted)
    }

    /// The pre-existing findings that are not accepted, the worst first.
    pub(crate) fn standing(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|finding| !is_news(finding) && !finding.is_accepted)
    }

    /// The pre-existing findings that decide the exit code. Empty if a new finding does.
    pub(crate) fn decisive(&self) -> Vec<&Finding> {
        let fails = |finding: &&Finding| self.fails_from.is_some_and(|level| finding.level >= level);
        if self.news().any(|finding| fails(&finding)) {
            return Vec::new();
        }
        self.standing().filter(fails).collect()
    }

    /// True if anything changes, docker refuses the stack, or there is a new finding.
    pub(crate) fn has_news(&self) -> bool {
        self.changes()
            || self.is_refused()
            || self.broken.iter().any(|problem| problem.is_repaired.is_some())
            || self.news().next().is_some()
    }

    /// The services that change. If docker refuses the files, the services that they would change.
    pub(crate) fn changed_services(&self) -> Vec<&ServicePlan> {
        let all = if self.intended.is_empty() { &self.services } else { &self.intended };
        all.iter().filter(|service| service.action != Action::None).collect()
    }

    /// True if docker refuses the deployment in at least one run. It may have changed a part of the stack by then.
    pub(crate) fn is_refused(&self) -> bool {
        self.findings.iter().any(|finding| finding.topic() == Some(Topic::Refusal))
    }

    pub(crate) fn service(&self, name: Option<&str>) -> Option<&ServicePlan> {
        self.services.iter().find(|service| Some(service.name.as_str()) == name)
    }

    /// True if the runs have sent requests to a service.
    pub(crate) fn was_sent_requests(&self, service: Option<&str>) -> bool {
        let has_counted =
            |finding: &Finding| finding.service.as_deref() == service && finding.requests.is_some();
        match &self.requested {
            Some(requested) => service.is_some_and(|service| requested.contains(service)),
            None => self.findings.iter().any(has_counted),
        }
    }

    /// True if the length of a passing harm depends on times that no input gives.
    pub(crate) fn rests_on_assumed_times(&self, finding: &Finding) -> bool {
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
pub(crate) fn is_calm(findings: &[Finding]) -> bool {
    !findings
        .iter()
        .any(|finding| is_news(finding) && !finding.is_accepted && finding.level == Level::Problem)
}

/// True for a finding that is printed in full.
fn is_news(finding: &Finding) -> bool {
    finding.is_new || finding.topic() == Some(Topic::Refusal)
}

/// The plans of several stacks, which are printed together. A single one is printed as it is alone.
#[derive(Clone, Debug)]
pub struct PlanSet {
    /// A report for each stack.
    pub reports: Vec<Plan>,
}

impl PlanSet {
    /// The set of these reports.
    #[must_use]
    pub fn new(reports: Vec<Plan>) -> Self {
        PlanSet { reports }
    }

    /// The worst verdict of its plans.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        self.reports.iter().map(|report| report.verdict()).max().unwrap_or(Verdict::Unchanged)
    }

    /// True if any stack has a new problem.
    #[must_use]
    pub fn has_new_problem(&self) -> bool {
        self.reports.iter().any(Plan::has_new_problem)
    }

    /// True if any stack creates, updates or removes a service, or creates a network. Configs and secrets alone do not
    /// count, nor does a service that the files no longer have but that keeps running.
    #[must_use]
    pub fn changes(&self) -> bool {
        self.reports.iter().any(|report| report.changes())
    }

    /// Checks that each service that is named belongs to one of the stacks. A refused file may have any service.
    ///
    /// # Errors
    /// If none of them has it.
    pub fn check_services(&self, accepted: &[Acceptance]) -> Result<(), PlanError> {
        let services = self.reports.iter().flat_map(|report| &report.services);
        let skipped = self.reports.iter().flat_map(|report| &report.skipped_services);
        let known: Vec<&str> =
            services.map(|service| &service.name).chain(skipped).map(String::as_str).collect();
        let mut named = accepted.iter().filter_map(|kind| kind.service.as_deref());
        match named.find(|service| !known.contains(service)) {
            Some(unknown) if !self.reports.iter().any(Plan::is_refused) => Err(PlanError::Refused {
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
pub(crate) fn merged(reports: &[&Plan]) -> Vec<Assumption> {
    let mut all: Vec<Assumption> = reports.iter().flat_map(|report| report.assumptions.clone()).collect();
    let lines = || all.iter().filter(|assumption| assumption.code == UNKNOWN);
    let subjects: SortedSet<String> = lines().flat_map(|line| line.subjects.clone()).collect();
    if lines().count() > 1 && !subjects.is_empty() {
        let subjects: Vec<String> = subjects.into_iter().collect();
        let has_before = reports.iter().any(|report| !report.is_new);
        let text = format!("{}.", listing(&subjects, subjects.len(), has_before));
        all.retain(|assumption| assumption.code != UNKNOWN);
        all.insert(0, Assumption { code: UNKNOWN, subjects, text });
    }
    all
}
