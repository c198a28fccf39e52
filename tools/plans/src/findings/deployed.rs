//! A service of the files beside what it was before, for the kinds of findings that follow from its settings.
use std::ops::Deref;

use from_stack::inputs::Prepared;
use from_stack::specs::{existing, replicas};
use from_stack::trial::{ServiceOutcome, ServicePlan, full_name};
use sim_core::model::command::ServiceCreate;

use super::configured::{ConfiguredService, Context};
use super::{Evidence, Finding};

/// A service of the new files, with its old spec and its outcome in each run.
pub(super) struct DeployedService<'a> {
    pub(super) prepared: &'a Prepared,
    pub(super) plan: &'a ServicePlan,
    /// Its specs, and its outcomes in at least one run.
    pub(super) configured: ConfiguredService<'a>,
}

/// The services of the files.
pub(super) fn all<'a>(evidence: &Evidence<'a>) -> Vec<DeployedService<'a>> {
    let runs = evidence.runs;
    let prepared = evidence.runs.prepared;
    let deployed = |plan: &'a ServicePlan| {
        let name = full_name(runs, &plan.name);
        let mut specs = prepared.deploy.services.iter().map(|create| &create.spec);
        let after = specs.find(|spec| spec.annotations.name == name)?;
        let outcomes: Vec<&ServiceOutcome> = runs.of(&name).collect();
        let before = prepared.last_working(&name).or(outcomes.first()?.before.as_deref());
        let context = Context::of_plan(prepared);
        let configured =
            ConfiguredService { context, name: &plan.name, key: &plan.name, before, after, outcomes };
        Some(DeployedService { prepared, plan, configured })
    };
    evidence.services.iter().filter_map(deployed).collect()
}

/// The services of the cluster, and then those of the old files.
pub(super) fn earlier_services(prepared: &Prepared) -> impl Iterator<Item = &ServiceCreate> {
    existing(&prepared.setup).chain(prepared.was.iter().flat_map(|was| &was.services))
}

/// Calls `find` for each service of the new files, and collects the findings.
pub(super) fn each<F: IntoIterator<Item = Finding>>(
    evidence: &Evidence<'_>,
    find: impl Fn(&DeployedService<'_>) -> F,
) -> Vec<Finding> {
    all(evidence).iter().flat_map(find).collect()
}

impl DeployedService<'_> {
    /// True if the service has tasks before the deployment, or is scaled up from 0 and so may have data from earlier.
    pub(super) fn may_have_data(&self) -> bool {
        self.plan.before() > 0 || self.is_resumed()
    }

    /// True if the service is scaled up from 0. Its owner may have stopped it in order to copy or convert its data.
    pub(super) fn is_resumed(&self) -> bool {
        self.before.is_some_and(|before| replicas(before) == Some(0)) && replicas(self.after) != Some(0)
    }
}

impl<'a> Deref for DeployedService<'a> {
    type Target = ConfiguredService<'a>;

    fn deref(&self) -> &Self::Target {
        &self.configured
    }
}
