//! Sets `cluster.settings.ties` in the text of a scenario.
use sim_core::model::setup::Ties;

use super::{find, line_of, top_level, value};
use crate::yaml::{YamlNode, YamlValue};

/// The value of the setting `ties` that stands for a rule.
#[must_use]
pub fn ties_name(ties: Ties) -> &'static str {
    match ties {
        Ties::ById => "by-id",
        Ties::Seeded => "seeded",
    }
}

/// Sets how ties are broken. None if the text has no table `cluster`, or gives it in a form that cannot be edited in place,
/// such as an alias.
#[must_use]
pub fn with_ties(text: &str, ties: Ties) -> Option<String> {
    let name = ties_name(ties);
    let entries = top_level(text, "").ok()?;
    let (_, cluster) = find(&entries, "cluster")?;
    let edited = match child(cluster, "settings") {
        None => with_first_entry(text, cluster, &format!("settings: {{ ties: {name} }}"))?,
        Some(settings) => match child(settings, "ties") {
            None => with_first_entry(text, settings, &format!("ties: {name}"))?,
            Some(old) => format!("{}{name}{}", &text[..old.at.bytes.0], &text[old.at.bytes.1..]),
        },
    };
    (value(&edited)?["cluster"]["settings"]["ties"] == name).then_some(edited)
}

fn child<'a>(table: &'a YamlNode, key: &str) -> Option<&'a YamlNode> {
    let YamlValue::Table(entries) = &table.value else { return None };
    find(entries, key).map(|(_, value)| value)
}

/// Inserts an entry at the start of a table, in flow or block style.
fn with_first_entry(text: &str, table: &YamlNode, entry: &str) -> Option<String> {
    let YamlValue::Table(entries) = &table.value else { return None };
    let start = table.at.bytes.0;
    if let Some(rest) = text[start..].strip_prefix('{') {
        let comma = if entries.is_empty() { " " } else { "," };
        return Some(format!("{}{{ {entry}{comma}{rest}", &text[..start]));
    }
    let line = line_of(text, entries.first()?.0.at.bytes.0);
    let indent = &line[..line.len() - line.trim_start().len()];
    Some(format!("{}{indent}{entry}\n{line}", &text[..text.len() - line.len()]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_setting_is_added_or_replaced_in_any_style() {
        for (before, after) in [
            ("cluster: { managers: 1 } # é", "cluster: { settings: { ties: seeded }, managers: 1 } # é"),
            ("cluster: {}", "cluster: { settings: { ties: seeded } }"),
            (
                "# é\ncluster:\n  managers: 1\n",
                "# é\ncluster:\n  settings: { ties: seeded }\n  managers: 1\n",
            ),
            ("cluster:\n settings:\n   pull: 1s\n", "cluster:\n settings:\n   ties: seeded\n   pull: 1s\n"),
            ("cluster: { settings: { pull: 1s } }", "cluster: { settings: { ties: seeded, pull: 1s } }"),
            ("cluster: { settings: { ties: \"by-id\" } }", "cluster: { settings: { ties: seeded } }"),
            (
                "{\"cluster\": {\"workers\": 1}}",
                "{\"cluster\": { settings: { ties: seeded },\"workers\": 1}}",
            ),
        ] {
            assert_eq!(with_ties(before, Ties::Seeded).as_deref(), Some(after));
        }
        for text in ["name: a", "cluster: 3", "cluster: {", "cluster:\n  settings:\n"] {
            assert_eq!(with_ties(text, Ties::Seeded), None, "{text}");
        }
    }
}
