//! The node description that an agent sends to its manager.
use crate::kernel::SortIndirect;
use crate::model::setup::HostSetup;
use crate::model::version::ENGINE_VERSION;
use crate::model::{EngineDescription, NodeDescription};

/// Describes a host as its agent would.
pub(crate) fn describe(setup: &HostSetup) -> NodeDescription {
    let built_in = HostSetup::BUILT_IN_PLUGINS.map(|(kind, name)| (kind.to_owned(), name.to_owned()));
    let mut plugins: Vec<(String, String)> =
        built_in.into_iter().chain(setup.plugins.iter().cloned()).collect();
    plugins.sort_indirect();
    NodeDescription {
        hostname: setup.hostname().to_owned(),
        platform: Some(setup.platform.clone()),
        resources: Some(setup.resources.clone()),
        engine: Some(EngineDescription {
            version: ENGINE_VERSION.to_owned(),
            labels: setup.engine_labels.clone(),
            plugins,
        }),
    }
}
