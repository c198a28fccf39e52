//! The rules about settings that need neither an old version nor a run. Plans and audits apply the same ones.
//!
//! Stack files are judged as a first deployment, and the services of a dump as deployed over themselves. A plan also gives the
//! rules its old specs and its runs, with which they find more.
use docker_commands::unknown::Unknown;
use dumps::Dump;
use from_stack::inputs::{OwnData, SourceView, StackSource};
use from_stack::words::{grouped, key};
use scenarios::sites::name_in_stack;
use sim_core::model::command::{STACK_LABEL, ServiceCreate};
use sim_core::model::{ServiceSpec, Setup};

use super::configured::{ConfiguredService, Context};
use super::reach::{self, Layout};
use super::{Evidence, Finding, deployed, kinds};

/// A rule about the services of one stack.
pub(super) type Rule = fn(&[ConfiguredService<'_>]) -> Vec<Finding>;

/// All rules but those about routes, networks and ports, which are [`reach::CHECKS`].
const RULES: [Rule; 16] = [
    kinds::placeholder_check::rule,
    kinds::check_fails::rule,
    kinds::check_too_strict::rule,
    kinds::not_mounted::rule,
    kinds::volume_suspect::rule,
    kinds::separate_stores::rule,
    kinds::image_of_client::rule,
    kinds::path_of_client::rule,
    kinds::version_conflict::rule,
    kinds::variable_missing::rule,
    kinds::variable_suspect::rule,
    kinds::command_suspect::rule,
    kinds::migration_repeats::rule,
    kinds::memory_too_low::rule,
    kinds::memory_unbounded::rule,
    kinds::key_ignored::rule,
];

/// Services as they are, without a change.
#[derive(Clone, Copy)]
pub(crate) struct Settings<'a> {
    /// The services of all stacks, with the values of their variables.
    pub(crate) services: &'a [&'a ServiceCreate],
    pub(crate) setup: &'a Setup,
    pub(crate) unknown: &'a Unknown,
    /// The references that are described by known images.
    pub(crate) known_images: &'a [String],
    /// The files of each stack. Empty for a dump.
    pub(crate) sources: &'a [StackSource],
    /// The dump of a real cluster. None if the cluster is assumed.
    pub(crate) dump: Option<&'a Dump>,
}

impl Settings<'_> {
    /// The findings of all rules. They name services without the prefix of `stack`, which may be empty, and which does not
    /// affect their number or order.
    pub(crate) fn findings(&self, stack: &str) -> Vec<Finding> {
        let sources: Vec<SourceView<'_>> =
            self.sources.iter().map(|source| source.view(self.unknown)).collect();
        let mut layout =
            Layout::new(stack, self.services.to_vec(), self.dump.is_some(), self.setup, self.unknown);
        layout.sources.clone_from(&sources);
        let mut findings = reach::of_layout(&layout);
        for source in sources {
            findings.extend(self.of_stack(stack, &Vec::from_iter(&source.deploy.services), Some(source)));
        }
        if self.sources.is_empty() {
            let by_stack =
                self.services.iter().map(|create| (create.spec.annotations.labels.get(STACK_LABEL), *create));
            for (_, services) in grouped(by_stack) {
                findings.extend(self.of_stack(stack, &services, None));
            }
        }
        findings
    }

    /// Applies [`RULES`] to the services of one stack. Findings name them without `prefix`.
    fn of_stack(
        &self,
        prefix: &str,
        services: &[&ServiceCreate],
        source: Option<SourceView<'_>>,
    ) -> Vec<Finding> {
        let Settings { setup, unknown, known_images, dump, .. } = *self;
        let specs: Vec<ServiceSpec> = services.iter().map(|create| create.spec.clone()).collect();
        let own_data = &OwnData::of(setup, &specs, known_images);
        let context = Context { setup, unknown, known_images, own_data, source, was_stack: None, dump };
        let mut configured = Vec::new();
        for spec in &specs {
            configured.push(ConfiguredService {
                context,
                name: key(prefix, &spec.annotations.name),
                key: name_in_stack(spec),
                before: source.is_none().then_some(spec),
                after: spec,
                outcomes: Vec::new(),
            });
        }
        RULES.iter().flat_map(|rule| rule(&configured)).collect()
    }
}

/// Applies one of [`RULES`] to the new files of a plan.
pub(super) fn in_plan(evidence: &Evidence<'_>, rule: Rule) -> Vec<Finding> {
    let services: Vec<_> = deployed::all(evidence).into_iter().map(|service| service.configured).collect();
    rule(&services)
}
