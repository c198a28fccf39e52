//! A mission has one placement with every seed: a solution names the hosts on which the learner has seen its tasks, and is marked
//! with several seeds.
use scenarios::yaml::{Spanned, YamlNode, YamlValue};

/// Adds `ties: by-id` to the settings of a `cluster`, unless they have that key.
pub(super) fn fix_in(cluster: &mut YamlNode) {
    if let Some(settings) = entry(cluster, "settings", YamlValue::Table(Vec::new())) {
        entry(settings, "ties", YamlValue::Text("by-id".to_owned()));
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
