//! The node description that an agent sends to its manager.
use crate::kernel::SortIndirect;
use crate::model::setup::HostSetup;
use crate::model::version::ENGINE_VERSION;
use crate::model::{EngineDescription, NodeDescription};

/// The log, network and volume drivers that every engine reports.
const ENGINE_PLUGINS: [(&str, &str); 16] = [
    ("Log", "awslogs"),
    ("Log", "fluentd"),
    ("Log", "gcplogs"),
    ("Log", "gelf"),
    ("Log", "journald"),
    ("Log", "json-file"),
    ("Log", "local"),
    ("Log", "splunk"),
    ("Log", "syslog"),
    ("Network", "bridge"),
    ("Network", "host"),
    ("Network", "ipvlan"),
    ("Network", "macvlan"),
    ("Network", "null"),
    ("Network", "overlay"),
    ("Volume", "local"),
];

/// Describes a host as its agent would.
pub(crate) fn describe(setup: &HostSetup) -> NodeDescription {
    let built_in = ENGINE_PLUGINS.map(|(kind, name)| (kind.to_owned(), name.to_owned()));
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
