//! What stack files say about their services beyond the specs, for the rules about settings.
use std::sync::Arc;

use docker_commands::unknown::{Unknown, UnknownSetting};
use sim_core::model::ServiceSpec;
use sim_core::model::command::{ServiceCreate, StackDeploy};
use stacks::{Location, Stack};

use super::ReadStack;
use super::config_files::{self, ConfigFile};
use super::nearby::NearbyFiles;
use crate::words::{belongs, key};

/// The files of a stack that was read on its own.
#[derive(Clone)]
pub struct StackSource {
    stack: Arc<Stack>,
    pub deploy: StackDeploy,
    nearby: NearbyFiles,
    unknown_settings: Vec<UnknownSetting>,
}

/// A view of the files of one stack, from a [`StackSource`] or from the new side of a plan.
#[derive(Clone, Copy)]
pub struct SourceView<'a> {
    pub stack: &'a Stack,
    pub deploy: &'a StackDeploy,
    pub(super) nearby: &'a NearbyFiles,
    pub(super) unknown: &'a Unknown,
    pub(super) unknown_settings: &'a [UnknownSetting],
}

impl StackSource {
    /// Keeps a stack that has just been read. The settings in `unknown` must be those of this stack alone.
    pub fn new(read: &ReadStack, nearby: NearbyFiles, unknown: &Unknown) -> Self {
        StackSource {
            stack: Arc::clone(&read.stack),
            deploy: read.deploy.clone(),
            nearby,
            unknown_settings: unknown.settings.clone(),
        }
    }

    /// The line of a key path within a service, however the path names that. None if it is not a service of this stack.
    pub fn locate(&self, service: &str, keys: &[String]) -> Option<Location> {
        self.deploy.services.iter().find(|create| create.spec.annotations.name == service)?;
        let mut keys = keys.to_vec();
        key(&self.deploy.stack, service).clone_into(keys.get_mut(1)?);
        self.stack.location(&keys)
    }

    pub fn view<'a>(&'a self, unknown: &'a Unknown) -> SourceView<'a> {
        let StackSource { stack, deploy, nearby, unknown_settings } = self;
        SourceView { stack, deploy, nearby, unknown, unknown_settings }
    }
}

impl<'a> SourceView<'a> {
    /// True if a service is a part of this stack.
    pub fn has(self, spec: &ServiceSpec) -> bool {
        belongs(&spec.annotations.labels, &self.deploy.stack)
    }

    /// The configuration files of a service whose text is known.
    pub fn config_files(self, service: &'a ServiceCreate) -> Vec<ConfigFile<'a>> {
        config_files::of(service, self.deploy, self.nearby, self.unknown)
    }

    /// True if the service with this full name has a variable from an env file that other services load too. Such a
    /// variable does not show that the service uses it.
    pub fn is_shared_variable(self, service: &str, variable: &str) -> bool {
        self.stack.is_from_shared_env_file(key(&self.deploy.stack, service), variable)
    }

    /// True if a setting such as `deploy.replicas` has a placeholder. The service has its name in the files.
    pub fn is_unknown_setting(self, service: &str, path: &str) -> bool {
        self.unknown_settings.iter().any(|setting| setting.service == service && setting.path == path)
    }
}
