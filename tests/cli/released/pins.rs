//! The files in `tests/compat/RELEASE` that list what a release does: a line `$ CALL`, and indented below it, the items of its result.
//!
//! Today's result must have every pinned item, and may have more. A release lists only the items that no earlier one has pinned.
//! `PIN_RELEASE=RELEASE` writes them.
use std::collections::{BTreeSet, HashMap, HashSet};
use std::fs;

use serde_json::Value;

use super::{PINNED, checked_releases, compat, corrected, releases_up_to};

pub(super) type Items = BTreeSet<String>;

/// The keys whose values are pinned, and not only their types.
const RESULTS: [&str; 6] = ["schema", "hash", "trace", "passed", "verdict", "changed"];

/// A command or request.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Call {
    pub text: String,
    /// The release whose stored files or served cluster the call uses.
    pub release: &'static str,
}

impl Call {
    /// A command that `release` lists. It equals the command of an earlier release unless a file that it names has been replaced.
    fn command(release: &'static str, text: &str) -> Call {
        let mut newest = PINNED[0];
        for release in releases_up_to(release) {
            let folder = compat().join(release);
            let has_file =
                |word: &str| folder.join("stored").join(word).is_file() || folder.join(word).is_file();
            if text.split(' ').any(has_file) {
                newest = release;
            }
        }
        Call { text: text.to_owned(), release: newest }
    }

    /// What makes a pin of `item` distinct. Keys are pinned once for a subcommand or route, and results once for a call.
    fn pin_id(&self, item: &str) -> String {
        let is_key = !item.contains(" = ");
        if is_key && (item.starts_with("stdout ") || item.starts_with("out/")) {
            format!("{} {item}", self.text.split(' ').next().unwrap_or_default())
        } else if is_key && item.starts_with("body ") {
            format!("{} {item}", self.text)
        } else {
            format!("{} {} {item}", self.release, self.text)
        }
    }
}

/// Checks `file` of each release with `items_of(release, command)`. A command that several releases list runs only for the first.
pub(super) fn check_commands(file: &str, mut items_of: impl FnMut(&str, &str) -> Items) {
    let mut results = HashMap::new();
    let mut pins = Pins::default();
    let mut earlier_calls = Vec::new();
    for release in checked_releases() {
        let calls = pins.check(release, file, &earlier_calls, |text| {
            let call = Call::command(release, text);
            let items = results.entry(call.clone()).or_insert_with(|| items_of(release, text));
            (call, items.clone())
        });
        earlier_calls.extend(calls);
    }
}

/// The pins of the releases that have been checked so far.
#[derive(Default)]
pub(super) struct Pins {
    /// The [`Call::pin_id`] of each pin that still holds.
    held: HashSet<String>,
}

impl Pins {
    /// Makes the calls of a file in order, compares their results with the pinned ones, and returns the calls.
    /// If the release is being pinned, it also gets what is new in the results of `earlier_calls`.
    pub(super) fn check(
        &mut self,
        release: &str,
        file: &str,
        earlier_calls: &[String],
        make_call: impl FnMut(&str) -> (Call, Items),
    ) -> Vec<String> {
        let name = format!("{release}/{file}");
        let text = fs::read_to_string(compat().join(&name)).expect("the release has the file");
        if std::env::var("PIN_RELEASE").is_ok_and(|pinned| pinned == release) {
            let pinned = self.with_new_items(&text, earlier_calls, make_call);
            fs::write(compat().join(&name), pinned).expect("it can be written");
        } else {
            self.compare(&name, &text, make_call);
        }
        text.lines().filter_map(|line| line.strip_prefix("$ ")).map(str::to_owned).collect()
    }

    fn compare(&mut self, name: &str, text: &str, mut make_call: impl FnMut(&str) -> (Call, Items)) {
        assert!(text.contains("\n  ") || !text.contains("$ "), "{name} has calls, but pins nothing");
        let mut result = None;
        let mut changes = BTreeSet::new();
        let mut details = String::new();
        for (index, line) in text.lines().enumerate() {
            if let Some(call) = line.strip_prefix("$ ") {
                result = Some(make_call(call));
            } else if let Some(item) = line.strip_prefix("  ") {
                let (call, items) = result.as_ref().expect("an item follows a call");
                if items.contains(item) {
                    self.hold(call, item);
                } else {
                    changes.insert(format!("{name}:{}", index + 1));
                    details += &format!("`{}` no longer has `{item}`\n", call.text);
                }
            }
        }
        corrected::assert_listed(name, &changes, &details);
    }

    /// Records a pin, and the keys above it, which it implies.
    fn hold(&mut self, call: &Call, item: &str) {
        self.held.insert(call.pin_id(item));
        for (end, _) in item.match_indices(['.', '[', ':']) {
            self.held.insert(call.pin_id(&item[..end]));
        }
    }

    /// The text with the new items of its calls, followed by those of `earlier_calls` that have new items.
    fn with_new_items(
        &mut self,
        text: &str,
        earlier_calls: &[String],
        mut make_call: impl FnMut(&str) -> (Call, Items),
    ) -> String {
        let mut pinned = String::new();
        for line in text.lines().filter(|line| !line.starts_with("  ")) {
            pinned += &format!("{line}\n");
            if let Some(call) = line.strip_prefix("$ ") {
                let (call, items) = make_call(call);
                pinned += &self.pin_new_items(&call, &items);
            }
        }
        for call in earlier_calls {
            let (call, items) = make_call(call);
            let lines = self.pin_new_items(&call, &items);
            if !lines.is_empty() {
                pinned += &format!("$ {}\n{lines}", call.text);
            }
        }
        pinned
    }

    /// Returns a line for each item that is neither pinned already nor implied by another one.
    fn pin_new_items(&mut self, call: &Call, items: &Items) -> String {
        let mut lines = String::new();
        for item in items {
            let mut longer = items.range(item.clone()..).map_while(|other| other.strip_prefix(item.as_str()));
            let is_implied = longer.any(|rest| rest.trim_start().starts_with(['.', '[', ':', '=']));
            if self.held.insert(call.pin_id(item)) && !is_implied {
                lines += &format!("  {item}\n");
            }
        }
        lines
    }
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
