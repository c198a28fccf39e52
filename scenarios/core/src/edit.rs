//! Edits the text of a scenario as its author would, so that comments and layout stay as they are.
mod ties;
pub mod yaml;

use serde_json::Value;
use sim_core::kernel::{SimDuration, SimTime};

pub use self::ties::{ties_name, with_ties};
use crate::error::ScenarioErrors;
use crate::parse;
use crate::source::SourceText;
use crate::units;
use crate::yaml::{YamlEntries, YamlNode, YamlValue, to_json};

/// Adds an entry to the timeline, where its time belongs. `entry` is written as it is, such as
/// `{"at": "30s", "docker": "service ls"}`.
///
/// # Errors
/// If the text is not YAML. Mistakes in its content are found when it is read as a scenario.
pub fn with_entry(text: &str, file_name: &str, entry: &Value) -> Result<String, ScenarioErrors> {
    with_entries(text, file_name, std::slice::from_ref(entry))
}

/// The same for any number of entries in the order of their times.
///
/// # Errors
/// As for [`with_entry`].
pub fn with_entries(text: &str, file_name: &str, new: &[Value]) -> Result<String, ScenarioErrors> {
    let entries = top_level(text, file_name)?;
    let in_block = |group: &[Value], indent: &str| -> String {
        group
            .iter()
            .map(|entry| {
                format!("\n{indent}- {}", script_block(entry, indent).unwrap_or_else(|| yaml::inline(entry)))
            })
            .collect()
    };
    let in_brackets = |group: &[Value]| group.iter().map(yaml::inline).collect::<Vec<_>>().join(", ");
    if new.is_empty() {
        return Ok(text.to_owned());
    }
    let Some((index, timeline)) = find(&entries, "timeline") else {
        return Ok(with_new_key(
            text,
            "timeline",
            &format!("[ {} ]", in_brackets(new)),
            &in_block(new, "  "),
        ));
    };
    let items = if let YamlValue::List(items) = &timeline.value { &items[..] } else { &[] };
    let (start, end) = (timeline.at.bytes.0, end_of_value(text, &entries, index));
    let first = items.first().map_or("", |first| line_of(text, first.at.bytes.0));
    let indent = first.find('-').map(|width| &first[..width]).filter(|indent| indent.trim().is_empty());
    let (mut edited, mut copied) = (String::new(), 0);
    for (group, next) in groups(new, items) {
        // The bytes that the group replaces, and its text.
        let (from, to, written) = if let Some(indent) = indent {
            let key = entries[index].0.at.bytes.0;
            let end =
                next.map_or(end, |next| end_of_content(text, key, text.len() - line_of(text, next).len()));
            (end, end, in_block(group, indent))
        } else if let Some(next) = next {
            (next, next, format!("{}, ", in_brackets(group)))
        } else if let Some(bracket) = text[start..end].rfind(']').map(|bracket| start + bracket) {
            let before = text[..bracket].trim_end();
            let comma = if items.is_empty() || before.ends_with(',') { "" } else { "," };
            (before.len(), bracket, format!("{comma} {} ", in_brackets(group)))
        } else {
            // Without a bracket there is no list yet.
            (end, end, in_block(group, "  "))
        };
        edited += &text[copied..from];
        edited += &written;
        copied = to;
    }
    Ok(edited + &text[copied..])
}

/// An entry whose script has several lines, with that as a `|` block. `None` for other entries, and if a block would change
/// the text.
fn script_block(entry: &Value, indent: &str) -> Option<String> {
    let script = entry["script"]
        .as_str()
        .filter(|script| script.contains('\n') && !script.starts_with(char::is_whitespace))?;
    if script.contains(|c: char| {
        c.is_control() && c != '\n' || c.is_whitespace() && !c.is_ascii() || c == '\u{feff}'
    }) {
        return None;
    }
    let others = entry.as_object()?.iter().filter(|(key, _)| *key != "script");
    let mut text: String =
        others.map(|(key, value)| format!("{key}: {}\n{indent}  ", yaml::inline(value))).collect();
    text += "script: |";
    // Comments at the end of a timeline would be taken for those of the next key.
    let lines: Vec<&str> = script.lines().collect();
    let last =
        lines.iter().rposition(|line| !line.trim().is_empty() && !line.trim_start().starts_with('#'))?;
    text.extend(
        lines
            .iter()
            .map(|line| if line.is_empty() { "\n".to_owned() } else { format!("\n{indent}    {line}") }),
    );
    (last + 1 == lines.len()).then_some(text)
}

/// Splits new entries into those that stand together. Each group comes with the first byte of the item that follows it.
fn groups<'a>(mut new: &'a [Value], items: &[YamlNode]) -> Vec<(&'a [Value], Option<usize>)> {
    let at = |entry: &Value| entry["at"].as_str().and_then(|at| units::duration(at).ok());
    let mut groups = Vec::new();
    for (time, item) in items.iter().filter_map(|item| Some((time_of(item)?, item))) {
        let earlier = new.iter().take_while(|entry| at(entry).is_some_and(|at| at < time)).count();
        let group;
        (group, new) = new.split_at(earlier);
        groups.push((group, Some(item.at.bytes.0)));
    }
    groups.push((new, None));
    groups.retain(|(group, _)| !group.is_empty());
    groups
}

/// When an entry of the timeline happens. None if that depends on a parameter: such entries can be anywhere.
fn time_of(item: &YamlNode) -> Option<SimDuration> {
    let YamlValue::Table(fields) = &item.value else { return None };
    let (_, value) = find(fields, "at")?;
    if let YamlValue::Text(text) = &value.value { units::duration(text).ok() } else { None }
}

/// Sets the end of the run.
///
/// # Errors
/// As for [`with_entry`].
pub fn with_end(text: &str, file_name: &str, until: SimTime) -> Result<String, ScenarioErrors> {
    with_scalar(text, file_name, "until", &until.to_string().replace(' ', ""))
}

/// Sets the seed.
///
/// # Errors
/// As for [`with_entry`].
pub fn with_seed(text: &str, file_name: &str, seed: u64) -> Result<String, ScenarioErrors> {
    with_scalar(text, file_name, "seed", &seed.to_string())
}

fn with_scalar(text: &str, file_name: &str, key: &str, value: &str) -> Result<String, ScenarioErrors> {
    match find(&top_level(text, file_name)?, key) {
        Some((_, known)) => {
            let (start, end) = known.at.bytes;
            Ok(format!("{}{value}{}", &text[..start], &text[end..]))
        }
        None => Ok(with_new_key(text, key, &format!("\"{value}\""), &format!(" {value}"))),
    }
}

/// A YAML text as a value, with all scalars as texts. None if it is not YAML.
#[must_use]
pub fn value(text: &str) -> Option<Value> {
    parse::tree(text, &SourceText::new("", text)).ok().map(to_json)
}

/// The keys of the whole file with their values.
fn top_level(text: &str, file_name: &str) -> Result<YamlEntries, ScenarioErrors> {
    let root = parse::tree(text, &SourceText::new(file_name, text))?;
    Ok(if let YamlValue::Table(entries) = root.value { entries } else { Vec::new() })
}

/// The line in which a byte lies, from its start.
fn line_of(text: &str, byte: usize) -> &str {
    let start = text[..byte].rfind('\n').map_or(0, |at| at + 1);
    &text[start..]
}

fn find<'a>(entries: &'a YamlEntries, name: &str) -> Option<(usize, &'a YamlNode)> {
    entries
        .iter()
        .enumerate()
        .find(|(_, (key, _))| key.value == name)
        .map(|(index, (_, value))| (index, value))
}

/// The end of a value at the top level, without the comments before the next key.
fn end_of_value(text: &str, entries: &YamlEntries, index: usize) -> usize {
    let own = entries[index].0.at.bytes.0;
    let next = entries.iter().map(|(key, _)| key.at.bytes.0).filter(|start| *start > own).min();
    end_of_content(
        text,
        own,
        next.map_or(text.len(), |next| text[..next].trim_end_matches(['"', '\'']).len()),
    )
}

/// The end of the last line before `end` that is not a comment, but not before the line of `key`.
fn end_of_content(text: &str, key: usize, mut end: usize) -> usize {
    loop {
        let kept = text[..end].trim_end().len();
        let line = text[..kept].rfind('\n').map_or(0, |at| at + 1);
        if line <= key || !text[line..kept].trim_start().starts_with('#') {
            return kept;
        }
        end = line;
    }
}

/// Adds a top-level key that the file lacks. `value` is YAML in flow style. The other lines keep their numbers.
#[must_use]
pub fn with_key(text: &str, key: &str, value: &str) -> String {
    with_new_key(text, key, value, &format!(" {value}"))
}

/// Adds a key to a file that is a block, or to one in braces, such as JSON.
fn with_new_key(text: &str, key: &str, in_braces: &str, in_block: &str) -> String {
    let is_content = |line: &str| !matches!(line.trim(), "" | "---") && !line.trim_start().starts_with('#');
    let start: usize = text.split_inclusive('\n').take_while(|line| !is_content(line)).map(str::len).sum();
    if let Some(rest) = text[start..].trim_start().strip_prefix('{') {
        return format!("{} \"{key}\": {in_braces},{rest}", &text[..text.len() - rest.len()]);
    }
    format!("{}\n{key}:{in_block}\n", text.trim_end())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn scaled(text: &str) -> String {
        let entry = json!({ "at": "30s", "docker": "service scale web=9" });
        with_entry(text, "file", &entry).expect("the text is YAML")
    }

    #[test]
    fn an_entry_is_added_where_the_timeline_ends() {
        let text = "name: a\ntimeline:\n  - at: 1s\n    note: x # first\n\n# The end\nuntil: 1m\n";
        let expected = "name: a\ntimeline:\n  - at: 1s\n    note: x # first\n  \
                        - { at: 30s, docker: \"service scale web=9\" }\n\n# The end\nuntil: 1m\n";
        assert_eq!(scaled(text), expected);
        assert_eq!(
            scaled("timeline:\n- { at: 1s }"),
            "timeline:\n- { at: 1s }\n- { at: 30s, docker: \"service scale web=9\" }"
        );
    }

    #[test]
    fn an_entry_stands_where_its_time_belongs() {
        let text = "timeline:\n  - at: 1s\n    note: x\n  - { at: \"${lost}\", note: y }\n  # Then\n  - { at: 40s, note: z }\n";
        let expected = "timeline:\n  - at: 1s\n    note: x\n  - { at: \"${lost}\", note: y }\n  \
                        - { at: 30s, docker: \"service scale web=9\" }\n  # Then\n  - { at: 40s, note: z }\n";
        assert_eq!(scaled(text), expected);
        let first = "timeline:\n  - { at: 31s }\n";
        assert_eq!(
            scaled(first),
            "timeline:\n  - { at: 30s, docker: \"service scale web=9\" }\n  - { at: 31s }\n"
        );
        assert_eq!(
            scaled("timeline: [ { at: 1s }, { at: 1m } ]"),
            "timeline: [ { at: 1s }, { at: 30s, docker: \"service scale web=9\" }, { at: 1m } ]"
        );
    }

    #[test]
    fn many_entries_at_once_stand_where_each_would() {
        let new = [0, 1, 5, 6, 9, 20, 21].map(|at| json!({ "at": format!("{at}s"), "note": "new" }));
        for text in [
            "name: a\n",
            "{ name: a }",
            "timeline:\nuntil: 1m\n",
            "timeline: []",
            "timeline: [ { at: 1s }, { at: 9s }, { at: 3s }, ]",
            "timeline:\n  - at: 1s\n    note: x\n  # Then\n  - { at: 9s }\n  - { at: 3s }\nuntil: 1m\n",
        ] {
            let one_by_one =
                new.iter().fold(text.to_owned(), |text, entry| with_entry(&text, "", entry).unwrap());
            assert_eq!(with_entries(text, "", &new).unwrap(), one_by_one);
        }
    }

    #[test]
    fn a_list_in_brackets_stays_one() {
        assert_eq!(
            scaled("timeline: [ { at: 1s } ]\nuntil: 1m"),
            "timeline: [ { at: 1s }, { at: 30s, docker: \"service scale web=9\" } ]\nuntil: 1m"
        );
        assert_eq!(scaled("timeline: []"), "timeline: [ { at: 30s, docker: \"service scale web=9\" } ]");
        assert_eq!(
            scaled("{ \"timeline\": [ { \"at\": \"1s\" } ], \"until\": \"1m\" }"),
            "{ \"timeline\": [ { \"at\": \"1s\" }, { at: 30s, docker: \"service scale web=9\" } ], \"until\": \"1m\" }"
        );
    }

    #[test]
    fn a_file_without_a_timeline_gets_one() {
        assert_eq!(
            scaled("name: a\n"),
            "name: a\ntimeline:\n  - { at: 30s, docker: \"service scale web=9\" }\n"
        );
        assert_eq!(
            scaled("{ \"name\": \"a\" }"),
            "{ \"timeline\": [ { at: 30s, docker: \"service scale web=9\" } ], \"name\": \"a\" }"
        );
        assert_eq!(
            scaled("timeline:\nname: a\n"),
            "timeline:\n  - { at: 30s, docker: \"service scale web=9\" }\nname: a\n"
        );
    }

    #[test]
    fn the_end_is_replaced_or_added() {
        let set = |text: &str| with_end(text, "file", SimTime::from_secs(90)).expect("the text is YAML");
        assert_eq!(set("until: 1m # soon\nname: a\n"), "until: 90s # soon\nname: a\n");
        assert_eq!(set("until: \"1m\"\n"), "until: 90s\n");
        assert_eq!(set("name: a"), "name: a\nuntil: 90s\n");
    }
}
