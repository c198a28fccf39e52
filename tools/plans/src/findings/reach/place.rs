//! The two places of a stack file from which a proxy can read labels.
use std::sync::Arc;

use sim_core::model::Labels;
use sim_core::model::command::ServiceCreate;

/// Whose labels a proxy reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LabelPlace {
    /// `deploy.labels`, of the services of the whole swarm.
    Service,
    /// `labels`, of the containers on its own node. That is what Traefik's provider for Docker does.
    Containers,
}

impl LabelPlace {
    /// Its key below a service, for sentences.
    pub(crate) fn key(self) -> &'static str {
        match self {
            LabelPlace::Service => "deploy.labels",
            LabelPlace::Containers => "labels",
        }
    }

    /// The keys of a label below a service.
    pub(crate) fn keys(self, label: &str) -> Vec<&str> {
        self.key().split('.').chain([label]).collect()
    }

    pub(crate) fn labels(self, service: &ServiceCreate) -> &Labels {
        match self {
            LabelPlace::Service => &service.spec.annotations.labels,
            LabelPlace::Containers => &service.spec.task.container.labels,
        }
    }

    pub(super) fn labels_mut(self, service: &mut ServiceCreate) -> &mut Labels {
        match self {
            LabelPlace::Service => &mut service.spec.annotations.labels,
            LabelPlace::Containers => &mut Arc::make_mut(&mut service.spec.task).container.labels,
        }
    }
}
