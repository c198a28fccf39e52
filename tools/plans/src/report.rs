//! A plan together with what [`Plan`] has no field for, and the plans of several stacks.
use crate::assumption::Assumption;
use crate::findings::{Level, ReportedFinding};
use crate::fix::FixedFiles;
use crate::plan::{Plan, Verdict};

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
    /// The files with its advice, if they were asked for and any can be written.
    pub(crate) fixed: Option<FixedFiles>,
    /// What it takes for granted, besides what [`Plan::basis`] says.
    pub(crate) assumptions: Vec<Assumption>,
}

impl PlanReport {
    /// The report of a plan about which nothing else is known. All its findings are new.
    pub(crate) fn of(plan: Plan) -> Self {
        PlanReport {
            findings: plan.findings.iter().cloned().map(ReportedFinding::from).collect(),
            known_images: Vec::new(),
            fixed: None,
            assumptions: Vec::new(),
            plan,
        }
    }

    /// True if the change brings about a problem that is not accepted.
    #[must_use]
    pub fn has_new_problem(&self) -> bool {
        self.news().any(|finding| finding.level == Level::Problem)
    }

    /// The findings that the change brings about and that are not accepted, the worst first.
    pub(crate) fn news(&self) -> impl Iterator<Item = &ReportedFinding> {
        self.findings.iter().filter(|finding| finding.is_new && !finding.is_accepted)
    }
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

    /// True if any stack changes.
    #[must_use]
    pub fn changes(&self) -> bool {
        self.reports.iter().any(|report| report.plan.changes())
    }
}
