//! Edits the text of a scenario as its author would, so that comments and layout stay as they are.
pub mod document;
pub mod editor;
pub mod yaml;

use std::borrow::Cow;
use std::ops::RangeInclusive;

use serde_json::Value;
use sim_core::kernel::SimTime;
use sim_core::model::setup::Ties;
use stacks::syntax::Form;

use self::document::{Document, ROOT};
use self::editor::{Edit, New, Splice, Style, apply, put, quoted};
use crate::error::{Location, Problem, ScenarioError, ScenarioErrors};
use crate::source::SourceText;
use crate::yaml::to_json;
use crate::{parse, units};

/// Adds an entry to the timeline, where its time belongs. `entry` is written as it is, such as
/// `{"at": "30s", "docker": "service ls"}`.
///
/// # Errors
/// If the text is not YAML, or has the key in a form that cannot be edited. Other mistakes are found when it is read as a scenario.
pub fn with_entry(text: &str, file_name: &str, entry: &Value) -> Result<String, ScenarioErrors> {
    with_entries(text, file_name, std::slice::from_ref(entry))
}

/// Like [`with_entry`], for several entries, which must be sorted by time.
///
/// # Errors
/// As for [`with_entry`].
pub fn with_entries(text: &str, file_name: &str, new: &[Value]) -> Result<String, ScenarioErrors> {
    let item = |entry: &Value| {
        let inline = yaml::inline(entry);
        New::Written(inline.clone(), script_block(entry).unwrap_or_else(|| vec![inline]))
    };
    let text = &*if new.is_empty() { text.into() } else { with_absolute_times(text) };
    edited(text, file_name, "timeline", |document| match document.written_entry(ROOT, "timeline") {
        _ if new.is_empty() => Some(Edit::default()),
        Some((key, list)) if !document.is_null(list) => {
            let Form::List(items) = document.form(list) else { return None };
            // An entry whose time depends on a parameter can be anywhere.
            let time = |item| units::duration(document.scalar(document.get(item, "at")?)?).ok();
            let mut index = 0;
            let place = |entry: &Value| {
                let at = entry["at"].as_str().and_then(|at| units::duration(at).ok());
                let is_later = |item: &usize| at.zip(time(*item)).is_some_and(|(at, time)| at < time);
                index += items[index..].iter().take_while(|item| !is_later(item)).count();
                (index, item(entry))
            };
            Edit::of_items(document, (key, list), &new.iter().map(place).collect::<Vec<_>>())
        }
        Some(_) | None => set(document, &["timeline"], New::List(new.iter().map(item).collect())),
    })
}

/// The text with the time since the start in each entry that counts from the one before, so that entries can be put between them.
pub(crate) fn with_absolute_times(text: &str) -> Cow<'_, str> {
    let absolute = || {
        let document = Document::of_scenario(text)?;
        let Form::List(items) = document.form(document.get(ROOT, "timeline")?) else { return None };
        let (mut before, mut splices) = ("0s".to_owned(), Vec::new());
        for at in items.iter().filter_map(|item| document.get(*item, "at")) {
            let written = document.scalar(at)?;
            let Some(span) = written.strip_prefix('+') else {
                written.clone_into(&mut before);
                continue;
            };
            // Durations add up when they are joined, also if one is a parameter.
            before.push_str(span);
            before = units::duration(&before).map_or(before.clone(), |sum| sum.to_string());
            splices.push(Splice { range: document.head(at), text: quoted(&before) });
        }
        apply(text, 0, &splices.iter().collect::<Vec<_>>())
    };
    text.contains('+').then(absolute).flatten().map_or(text.into(), Cow::Owned)
}

/// The YAML lines of an entry with a multi-line script, which is written as a `|` block. `None` for other entries, and
/// if a block would change the script.
fn script_block(entry: &Value) -> Option<Vec<String>> {
    let script = entry["script"]
        .as_str()
        .filter(|script| script.contains('\n') && !script.starts_with(char::is_whitespace))?;
    if script.contains(|c: char| {
        c.is_control() && c != '\n' || c.is_whitespace() && !c.is_ascii() || c == '\u{feff}'
    }) {
        return None;
    }
    let others = entry.as_object()?.iter().filter(|(key, _)| *key != "script");
    let others = others.map(|(key, value)| format!("{key}: {}", yaml::inline(value)));
    let lines = script.lines().map(|line| if line.is_empty() { String::new() } else { format!("  {line}") });
    // A comment at the end of a script would look like one of the next key.
    let last = script.lines().last()?.trim();
    (!last.is_empty() && !last.starts_with('#'))
        .then(|| others.chain(["script: |".to_owned()]).chain(lines).collect())
}

/// The lines of each entry of the timeline, counted from 1.
pub(crate) fn entry_lines(text: &str) -> Vec<RangeInclusive<usize>> {
    let Some(document) = Document::of_scenario(text) else { return Vec::new() };
    let timeline = document.get(ROOT, "timeline").map(|list| document.form(list));
    let Some(Form::List(items)) = timeline else { return Vec::new() };
    let lines = |item: &usize| {
        let start = document.head(*item).start;
        document.line_of(start) + 1..=document.line_of(document.end(*item).unwrap_or(start)) + 1
    };
    items.iter().map(lines).collect()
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
    edited(text, file_name, key, |document| {
        let may_be_json = document.is_flow(ROOT) && document.written_entry(ROOT, key).is_none();
        set(document, &[key], New::Value(if may_be_json { quoted(value) } else { value.to_owned() }))
    })
}

/// Appends to the list `expect`. None if the text gives it in a form that cannot be edited.
pub(crate) fn with_expectation(text: &str, expectation: &Value) -> Option<String> {
    let item = New::Written(yaml::inline(expectation), vec![yaml::inline(expectation)]);
    let edit = |document: &Document<'_>| match document.written_entry(ROOT, "expect") {
        Some((key, list)) if let Form::List(items) = document.form(list) => {
            Edit::of_items(document, (key, list), &[(items.len(), item)])
        }
        Some(_) | None => set(document, &["expect"], New::List(vec![item])),
    };
    edited(text, "", "expect", edit).ok()
}

/// Adds a top-level key that the file lacks. `value` is YAML in flow style. The other lines keep their numbers, and a text that
/// is not YAML stays as it is.
#[must_use]
pub fn with_key(text: &str, key: &str, value: &str) -> String {
    let edit = |document: &Document<'_>| set(document, &[key], New::Written(value.to_owned(), Vec::new()));
    edited(text, "", key, edit).unwrap_or_else(|_| text.to_owned())
}

/// The value of the setting `ties` that stands for a rule.
#[must_use]
pub fn ties_name(ties: Ties) -> &'static str {
    match ties {
        Ties::ById => "by-id",
        Ties::Seeded => "seeded",
    }
}

/// Sets how ties are broken. None if the text has neither a table `cluster` nor a base, or gives it in a form that cannot be edited.
#[must_use]
pub fn with_ties(text: &str, ties: Ties) -> Option<String> {
    let name = ties_name(ties);
    value(text).filter(|file| file["cluster"].is_object() || file["extends"].is_string())?;
    let edit = |document: &Document<'_>| {
        set(document, &["cluster", "settings", "ties"], New::Value(name.to_owned()))
    };
    let edited = edited(text, "", "cluster", edit).ok()?;
    (value(&edited)?["cluster"]["settings"]["ties"] == name).then_some(edited)
}

fn set(document: &Document<'_>, keys: &[&str], value: New) -> Option<Edit> {
    let mut wanted = Vec::new();
    put(&mut wanted, keys, value);
    Edit::of(document, Style::Scenario, &wanted)
}

/// A text with an edit of one of its top-level keys.
fn edited(
    text: &str,
    file_name: &str,
    key: &str,
    edit: impl FnOnce(&Document<'_>) -> Option<Edit>,
) -> Result<String, ScenarioErrors> {
    parse::tree(text, &SourceText::new(file_name, text))?;
    let edit = Document::of_scenario(text).and_then(|document| edit(&document));
    edit.and_then(|edit| apply(text, 0, &edit.splices.iter().collect::<Vec<_>>())).ok_or_else(|| {
        let at = Location { file: file_name.to_owned(), ..Location::default() };
        let problem = Problem::WrongShape { expected: format!("a value of `{key}` that can be edited") };
        ScenarioError::new(at, problem, "write it in its usual form, without an alias".to_owned()).into()
    })
}

/// A YAML text as a value, with all scalars as texts. None if it is not YAML.
#[must_use]
pub fn value(text: &str) -> Option<Value> {
    parse::tree(text, &SourceText::new("", text)).ok().map(to_json)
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
        assert_eq!(set("until:\nname: a\n"), "until: 90s\nname: a\n");
        assert_eq!(set("until: ${end}\n"), "until: 90s\n");
        assert_eq!(set("{\"name\": \"a\"}"), "{ \"until\": \"90s\",\"name\": \"a\"}");
        assert_eq!(set("name: a"), "name: a\nuntil: 90s\n");
    }

    #[test]
    fn comments_in_a_script_or_before_a_bracket_stay_where_they_are() {
        let new = "{ at: 30s, docker: \"service scale web=9\" }";
        let script = "timeline:\n  - at: 1s\n    script: |\n      ls\n      # done\n";
        assert_eq!(scaled(script), format!("{script}  - {new}\n"));
        assert_eq!(
            scaled("timeline: [\n  { at: 1s } # one\n]"),
            format!("timeline: [\n  {{ at: 1s }}, {new} # one\n]")
        );
    }

    #[test]
    fn the_rule_for_ties_is_added_or_replaced_in_any_style() {
        for (before, after) in [
            ("cluster: { managers: 1 } # é", "cluster: { settings: { ties: seeded }, managers: 1 } # é"),
            ("cluster: {}", "cluster: { settings: { ties: seeded } }"),
            (
                "# é\ncluster:\n  managers: 1\n",
                "# é\ncluster:\n  settings: { ties: seeded }\n  managers: 1\n",
            ),
            ("cluster:\n settings:\n   pull: 1s\n", "cluster:\n settings:\n   ties: seeded\n   pull: 1s\n"),
            ("cluster:\n  settings:\n", "cluster:\n  settings:\n    ties: seeded\n"),
            ("cluster: { settings: { pull: 1s } }", "cluster: { settings: { ties: seeded, pull: 1s } }"),
            ("cluster: { settings: { ties: \"by-id\" } }", "cluster: { settings: { ties: seeded } }"),
            (
                "{\"cluster\": {\"workers\": 1}}",
                "{\"cluster\": { settings: { ties: seeded },\"workers\": 1}}",
            ),
        ] {
            assert_eq!(with_ties(before, Ties::Seeded).as_deref(), Some(after));
        }
        for text in ["name: a", "cluster: 3", "cluster: {"] {
            assert_eq!(with_ties(text, Ties::Seeded), None, "{text}");
        }
    }
}
