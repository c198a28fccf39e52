//! Missions evaluate the commands of health checks, and accept no solution whose check only might work.
use scenarios::health_checks::{BY_COMMAND, SETTING, is_unknown};
use scenarios::lab::Lab;
use scenarios::yaml::{Spanned, YamlNode, YamlValue};

/// Adds `health_checks: by-command` to the settings of a `cluster`, unless they have that key.
pub(super) fn evaluate_in(cluster: &mut YamlNode) {
    let settings = entry(cluster, "settings", YamlValue::Table(Vec::new()));
    if let Some(settings) = settings {
        entry(settings, SETTING, YamlValue::Text(BY_COMMAND.to_owned()));
    }
}

/// The value of a key, which is set to `default` if it is missing or empty. None if `table` is no table: the scenario
/// reports that.
fn entry<'a>(table: &'a mut YamlNode, key: &str, default: YamlValue) -> Option<&'a mut YamlNode> {
    let at = table.at;
    let YamlValue::Table(entries) = &mut table.value else { return None };
    if entries.iter().all(|(name, _)| name.value != key) {
        entries.push((Spanned { value: key.to_owned(), at }, Spanned { value: YamlValue::Empty, at }));
    }
    let (_, node) = entries.iter_mut().find(|(name, _)| name.value == key)?;
    if matches!(node.value, YamlValue::Empty) {
        node.value = default;
    }
    Some(node)
}

/// The name of a service of the lab whose health check cannot be evaluated, if there is one.
pub(super) fn service_with_unknown_check(lab: &Lab) -> Option<String> {
    let cluster = lab.cluster();
    let setup = cluster.simulation().view().setup();
    let service = cluster.store()?.services().find(|service| is_unknown(&service.spec, setup))?;
    Some(service.spec.annotations.name.clone())
}
