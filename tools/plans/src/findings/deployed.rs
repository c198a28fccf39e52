//! A service of the files beside what it was before, for the kinds of findings that follow from its settings.
use scenarios::known_images::{self, KnownImage};
use sim_core::model::command::ServiceCreate;
use sim_core::model::{ContainerSpec, RestartCondition, ServiceSpec};

use super::{Evidence, Kind, ReportedFinding, Statement};
use crate::inputs::Prepared;
use crate::specs::{existing, replicas, restart_policy};
use crate::trial::{ServiceOutcome, ServicePlan, full_name};

/// A service of the new files, with its old spec and its outcome in each run.
pub(super) struct DeployedService<'a> {
    pub(super) prepared: &'a Prepared,
    pub(super) plan: &'a ServicePlan,
    /// Its name in the files.
    pub(super) name: &'a str,
    /// The old spec; `None` for a new service. After an update that has failed, the last spec that has worked.
    pub(super) before: Option<&'a ServiceSpec>,
    /// The spec as the new files have it, also if the update is rolled back.
    pub(super) after: &'a ServiceSpec,
    /// The outcome of the service in each run. Never empty.
    pub(super) outcomes: Vec<&'a ServiceOutcome>,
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
        Some(DeployedService { prepared, plan, name: &plan.name, before, after, outcomes })
    };
    evidence.services.iter().filter_map(deployed).collect()
}

/// The services of the cluster, and then those of the old files.
pub(super) fn earlier_services(prepared: &Prepared) -> impl Iterator<Item = &ServiceCreate> {
    existing(&prepared.setup).chain(prepared.was.iter().flat_map(|was| &was.services))
}

/// Calls `find` for each service of the new files, and collects the findings.
pub(super) fn each<F: IntoIterator<Item = ReportedFinding>>(
    evidence: &Evidence<'_>,
    find: impl Fn(&DeployedService<'_>) -> F,
) -> Vec<ReportedFinding> {
    all(evidence).iter().flat_map(find).collect()
}

impl<'a> DeployedService<'a> {
    /// True if the service has tasks before the deployment, or is scaled up from 0 and so may have data from earlier.
    pub(super) fn may_have_data(&self) -> bool {
        self.plan.before() > 0 || self.is_resumed()
    }

    /// True if the service is scaled up from 0. Its owner may have stopped it in order to copy or convert its data.
    pub(super) fn is_resumed(&self) -> bool {
        self.before.is_some_and(|before| replicas(before) == Some(0)) && replicas(self.after) != Some(0)
    }

    /// The spec that the cluster has now. It differs from [`Self::before`] after an update that has failed.
    pub(super) fn current_spec(&self) -> Option<&'a ServiceSpec> {
        self.outcomes[0].before.as_deref()
    }

    pub(super) fn container(&self) -> &'a ContainerSpec {
        &self.after.task.container
    }

    pub(super) fn old_container(&self) -> Option<&'a ContainerSpec> {
        self.before.map(|spec| &spec.task.container)
    }

    /// The known image that it runs, unless the user has described the image.
    pub(super) fn known_image(&self) -> Option<&'static KnownImage> {
        let image = &self.container().image;
        known_images::of_reference(image).filter(|_| self.prepared.known_images.contains(image))
    }

    /// True for a job, and for a service whose tasks are never restarted.
    pub(super) fn runs_once(&self) -> bool {
        self.after.mode.is_job() || restart_policy(&self.after.task).condition == RestartCondition::None
    }

    /// True if a value has a placeholder, so that nothing follows from it.
    pub(super) fn is_unknown(&self, text: &str) -> bool {
        self.prepared.unknown.is_in(text)
    }

    /// True if a setting such as `deploy.replicas` has a placeholder.
    pub(super) fn is_unknown_setting(&self, path: &str) -> bool {
        self.prepared.unknown.is_setting(self.name, path)
    }

    /// A finding about this service.
    pub(super) fn finding(
        &self,
        kind: &Kind,
        text: impl Into<Statement>,
        reasons: &[&str],
    ) -> ReportedFinding {
        kind.finding(Some(self.name), text).because(reasons.iter().copied())
    }
}
