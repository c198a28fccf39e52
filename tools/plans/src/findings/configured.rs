//! A service as the rules about settings see it, in a plan or in an audit. Its old spec, its files and runs are all optional.
use docker_commands::unknown::Unknown;
use dumps::Dump;
use from_stack::dump::has_digest;
use from_stack::inputs::assumed::eligible;
use from_stack::inputs::{OwnData, Prepared, SourceView};
use from_stack::specs::{replicas, runs_once};
use from_stack::trial::ServiceOutcome;
use scenarios::known_images::{self, KnownImage};
use sim_core::model::{ContainerSpec, ServiceSpec, Setup};
use stacks::Stack;

use super::{Finding, Kind, Statement};

/// What the services of one stack share.
#[derive(Clone, Copy)]
pub(super) struct Context<'a> {
    pub(super) setup: &'a Setup,
    pub(super) unknown: &'a Unknown,
    /// The references that are described by known images.
    pub(super) known_images: &'a [String],
    pub(super) own_data: &'a OwnData,
    /// None if the services are read from a dump.
    pub(super) source: Option<SourceView<'a>>,
    /// The old files, if there are any.
    pub(super) was_stack: Option<&'a Stack>,
    /// The dump of the real cluster, if there is one.
    pub(super) dump: Option<&'a Dump>,
}

/// The settings of a service, with whatever is known about its past and its deployment.
pub(super) struct ConfiguredService<'a> {
    pub(super) context: Context<'a>,
    /// Its name in findings.
    pub(super) name: &'a str,
    /// Its name in the files.
    pub(super) key: &'a str,
    /// The old spec; `None` for a new service. After an update that has failed, the last spec that has worked.
    pub(super) before: Option<&'a ServiceSpec>,
    /// The spec to judge. In a plan it is that of the new files, also if the update is rolled back.
    pub(super) after: &'a ServiceSpec,
    /// The outcome of the service in each run of a plan. Empty in an audit.
    pub(super) outcomes: Vec<&'a ServiceOutcome>,
}

impl<'a> Context<'a> {
    pub(super) fn of_plan(prepared: &'a Prepared) -> Self {
        Context {
            setup: &prepared.setup,
            unknown: &prepared.unknown,
            known_images: &prepared.known_images,
            own_data: &prepared.own_data,
            source: Some(prepared.source()),
            was_stack: prepared.was_stack.as_deref(),
            dump: prepared.dump.as_deref(),
        }
    }
}

impl<'a> ConfiguredService<'a> {
    /// The spec that the cluster of a plan has now. It differs from [`Self::before`] after an update that has failed.
    pub(super) fn current_spec(&self) -> Option<&'a ServiceSpec> {
        self.outcomes.first()?.before.as_deref()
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
        known_images::of_reference(image).filter(|_| self.context.known_images.contains(image))
    }

    pub(super) fn runs_once(&self) -> bool {
        runs_once(self.after, self.context.setup)
    }

    /// The number of nodes that meet its constraints.
    pub(super) fn eligible_nodes(&self) -> usize {
        self.outcomes
            .first()
            .map_or_else(|| eligible(self.context.setup, self.after).len(), |run| run.eligible)
    }

    /// True if it wants tasks, and several nodes can take them.
    pub(super) fn has_choice_of_nodes(&self) -> bool {
        replicas(self.after) != Some(0) && self.eligible_nodes() > 1
    }

    /// True if it has to start its first tasks, and only its settings can show whether they do.
    pub(super) fn starts_without_runs(&self) -> bool {
        self.outcomes.is_empty() && self.before.is_none() && replicas(self.after) != Some(0)
    }

    /// True if a value has a placeholder, or is concealed by the dump that it comes from, so that nothing follows from it.
    pub(super) fn is_unknown(&self, text: &str) -> bool {
        self.context.unknown.is_in(text) || self.context.source.is_none() && has_digest(text)
    }

    /// True if a setting such as `deploy.replicas` has a placeholder.
    pub(super) fn is_unknown_setting(&self, path: &str) -> bool {
        self.context.source.is_some_and(|source| source.is_unknown_setting(self.key, path))
    }

    /// A finding about this service.
    pub(super) fn finding(&self, kind: &Kind, text: impl Into<Statement>, reasons: &[&str]) -> Finding {
        kind.finding(Some(self.name), text).because(reasons.iter().copied())
    }
}
