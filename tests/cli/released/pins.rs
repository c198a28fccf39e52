//! The files in `tests/compat/RELEASE` that list what a release does: a line `$ CALL`, and indented below it, the items of its result.
//!
//! Today's result must have every pinned item, and may have more. `PIN_RELEASE=RELEASE` writes the items instead.
use std::collections::{BTreeSet, HashSet};
use std::fs;

use serde_json::Value;

use super::{compat, corrected};

pub(super) type Items = BTreeSet<String>;

/// The keys whose values are pinned, and not only their types.
const RESULTS: [&str; 6] = ["schema", "hash", "trace", "passed", "verdict", "changed"];

/// Makes each call of a file with `items_of`, in order, and compares the result with the pinned one.
pub(super) fn check(release: &str, file: &str, mut items_of: impl FnMut(&str) -> Items) {
    let name = format!("{release}/{file}");
    let text = fs::read_to_string(compat().join(&name)).expect("the release has the file");
    if std::env::var("PIN_RELEASE").is_ok_and(|pinned| pinned == release) {
        return fs::write(compat().join(&name), pinned(&text, items_of)).expect("it can be written");
    }
    let (mut call, mut items) = ("", Items::new());
    let (mut changes, mut details) = (BTreeSet::new(), String::new());
    assert!(text.contains("\n  "), "{name} pins nothing");
    for (index, line) in text.lines().enumerate() {
        if let Some(next) = line.strip_prefix("$ ") {
            (call, items) = (next, items_of(next));
        } else if let Some(item) = line.strip_prefix("  ").filter(|item| !items.contains(*item)) {
            changes.insert(format!("{name}:{}", index + 1));
            details += &format!("`{call}` no longer has `{item}`\n");
        }
    }
    corrected::assert_listed(&name, &changes, &details);
}

/// The text with today's items, except for those that others imply, and keys that the same command has shown before.
fn pinned(text: &str, mut items_of: impl FnMut(&str) -> Items) -> String {
    let (mut pinned, mut shown) = (String::new(), HashSet::new());
    for line in text.lines().filter(|line| !line.starts_with("  ")) {
        pinned += &format!("{line}\n");
        let Some(call) = line.strip_prefix("$ ") else { continue };
        let command = call.split(' ').next().unwrap_or(call);
        let items = items_of(call);
        for item in &items {
            let mut longer = items.range(item.clone()..).map_while(|other| other.strip_prefix(item.as_str()));
            let is_implied = longer.any(|rest| rest.starts_with(['.', '[', ':']) || rest.starts_with(" = "));
            let is_key_of_file = item.starts_with("stdout ") || item.starts_with("out/");
            let is_repeated =
                is_key_of_file && !item.contains(" = ") && !shown.insert((command, item.clone()));
            if !is_implied && !is_repeated {
                pinned += &format!("  {item}\n");
            }
        }
    }
    pinned
}

/// Adds the path of each key in a value, with the type of each leaf. The entries of a list share one path.
pub(super) fn add_keys(path: &str, value: &Value, items: &mut Items) {
    items.insert(path.trim_end().to_owned());
    let kind = match value {
        Value::Object(object) => {
            return object.iter().for_each(|(key, value)| add_keys(&format!("{path}.{key}"), value, items));
        }
        Value::Array(list) => {
            return list.iter().for_each(|value| add_keys(&format!("{path}[]"), value, items));
        }
        Value::Null => return,
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
    };
    let is_result = !path.contains("[]") && path.rsplit('.').next().is_some_and(|key| RESULTS.contains(&key));
    items.insert(if is_result { format!("{path} = {value}") } else { format!("{path}: {kind}") });
}
