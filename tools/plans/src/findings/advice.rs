//! The advice of a finding.
use from_stack::words::full_list;
use sim_core::kernel::SimDuration;

const LABELS: &str = "deploy.labels.";

/// Settings that help together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Advice {
    /// The settings below the service, each with its value and perhaps a remark.
    pub settings: Vec<Setting>,
    /// The number of requests that still fail, in the worst run.
    pub lost: u64,
    /// How long the service still does not answer, in the worst run.
    pub silence: SimDuration,
    /// How long the deployment of the service takes, in the slowest run.
    pub took: SimDuration,
    /// What remains with each of several changes alone: its name, and how long the service does not answer then.
    pub alone: Vec<(String, SimDuration)>,
}

/// A setting of a stack file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// Its path below the service: `deploy.update_config.order`.
    pub path: String,
    /// Its value as YAML.
    pub value: String,
    /// A comment for the stack file; may be empty.
    pub remark: String,
}

impl Setting {
    /// True if it sets a label of the service.
    pub(crate) fn is_label(&self) -> bool {
        self.path.starts_with(LABELS)
    }

    /// Its keys below the service. The name of a label is one key, although it has dots.
    pub(crate) fn keys(&self) -> Vec<&str> {
        let label = self.path.strip_prefix(LABELS);
        label.map_or_else(|| self.path.split('.').collect(), |label| vec!["deploy", "labels", label])
    }
}

/// Summarizes settings for a sentence: `a health check, start-first and traefik.swarm.lbswarm=true`.
pub(crate) fn summarize_settings(settings: &[Setting]) -> String {
    let words = |setting: &Setting| match setting.keys().as_slice() {
        ["healthcheck", "test"] => Some("a health check".to_owned()),
        ["healthcheck", ..] | [] => None,
        ["deploy", "labels", label] => Some(format!("{label}={}", setting.value)),
        [.., "order"] => Some(setting.value.clone()),
        [.., last] => Some(format!("{last}: {}", setting.value)),
    };
    full_list(&settings.iter().filter_map(words).collect::<Vec<_>>())
}

/// Lists settings with their paths and values: `deploy.replicas: 2, deploy.update_config.delay: 5s`.
pub(crate) fn in_words(settings: &[Setting]) -> String {
    let settings = settings.iter().map(|setting| format!("{}: {}", setting.path, setting.value));
    settings.collect::<Vec<_>>().join(", ")
}
