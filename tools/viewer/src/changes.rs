//! What turns one answer into the next. `changes.ts` of the page applies it.
//!
//! A change is `[path, value]`, or `[path, start, count, new]`, which replaces `count` items of a list or UTF-16 code units of
//! a text. A path is a list of keys and indices.
use reports::formats::page::{Json, Table};
use serde::Serialize;
use serde_json::{Value, json};

/// Shorter texts are replaced as a whole.
const LONG_TEXT: usize = 200;

/// A part of a path.
#[derive(Serialize)]
#[serde(untagged)]
enum Step<'a> {
    Key(&'a str),
    Index(usize),
}

/// The list of changes as JSON, in the order in which they are applied.
pub(crate) fn changes(old: &Json, new: &Json) -> String {
    let mut found = Vec::new();
    compare_parts(old, new, &mut Vec::new(), &mut found);
    format!("[{}]", found.join(","))
}

fn compare_parts<'a>(old: &Json, new: &'a Json, path: &mut Vec<Step<'a>>, found: &mut Vec<String>) {
    let mut descend = |step: Step<'a>, old: Option<&Json>, new: &'a Json| {
        path.push(step);
        match old {
            Some(old) => compare_parts(old, new, path, found),
            None => found.push(format!("[{},{new}]", json!(path))),
        }
        path.pop();
    };
    match (old, new) {
        (Json::Object(old), Json::Object(new))
            if old.len() <= new.len() && old.iter().zip(new).all(|(old, new)| old.0 == new.0) =>
        {
            for (place, (key, part)) in new.iter().enumerate() {
                descend(Step::Key(key), old.get(place).map(|(_, part)| part), part);
            }
        }
        (Json::List(old), Json::List(new)) => {
            let common = old.len().min(new.len());
            for place in (0..common).filter(|place| old[*place] != new[*place]) {
                descend(Step::Index(place), Some(&old[place]), &new[place]);
            }
            if old.len() != new.len() {
                let added: Vec<String> = new[common..].iter().map(Json::to_string).collect();
                found.push(format!(
                    "[{},{common},{},[{}]]",
                    json!(path),
                    old.len() - common,
                    added.join(",")
                ));
            }
        }
        (Json::Table(old), Json::Table(new)) => found.extend(splice(old, new, path)),
        (Json::Value(old), Json::Value(new)) => compare(old, new, path, found),
        _ => found.push(format!("[{},{new}]", json!(path))),
    }
}

/// The change of the rows between the common beginning and end of two tables.
fn splice(old: &Table, new: &Table, path: &[Step<'_>]) -> Option<String> {
    let start = old.common_rows(new);
    let (before, after) = (start..old.count(), start..new.count());
    let pairs = before.clone().rev().zip(after.clone().rev());
    let end = pairs.take_while(|(before, after)| old.row(*before) == new.row(*after)).count();
    let (removed, added) = (before.len() - end, start..after.end - end);
    (removed > 0 || !added.is_empty())
        .then(|| format!("[{},{start},{removed},{}]", json!(path), new.list(added)))
}

fn compare<'a>(old: &Value, new: &'a Value, path: &mut Vec<Step<'a>>, found: &mut Vec<String>) {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) if old.keys().all(|key| new.contains_key(key)) => {
            for (key, value) in new {
                path.push(Step::Key(key));
                match old.get(key) {
                    Some(before) => compare(before, value, path, found),
                    None => found.push(json!([path, value]).to_string()),
                }
                path.pop();
            }
        }
        (Value::Array(old), Value::Array(new)) => {
            let (mut start, mut old, mut new) = middle(old, new);
            // Hosts, tasks and the like stay in their places, and have lists of their own that grow.
            while let ([before, old_rest @ ..], [after, new_rest @ ..]) = (old, new)
                && has_lists(after)
            {
                path.push(Step::Index(start));
                compare(before, after, path, found);
                path.pop();
                (start, old, new) = (start + 1, old_rest, new_rest);
            }
            if !old.is_empty() || !new.is_empty() {
                found.push(json!([path, start, old.len(), new]).to_string());
            }
        }
        _ if old == new => {}
        (Value::String(old), Value::String(new)) if old.len() >= LONG_TEXT => {
            let [old, new] = [old, new].map(|text| text.chars().collect::<Vec<char>>());
            let units = |text: &[char]| text.iter().map(|letter| letter.len_utf16()).sum::<usize>();
            let (start, removed, added) = middle(&old, &new);
            found.push(
                json!([path, units(&old[..start]), units(removed), String::from_iter(added)]).to_string(),
            );
        }
        _ => found.push(json!([path, new]).to_string()),
    }
}

fn has_lists(item: &Value) -> bool {
    item.is_object() || item.as_array().is_some_and(|parts| parts.iter().any(Value::is_array))
}

/// Where two lists begin to differ, and both without their common beginning and end.
fn middle<'a, 'b, T: PartialEq>(old: &'a [T], new: &'b [T]) -> (usize, &'a [T], &'b [T]) {
    let start = old.iter().zip(new).take_while(|(old, new)| old == new).count();
    let (old, new) = (&old[start..], &new[start..]);
    let end = old.iter().rev().zip(new.iter().rev()).take_while(|(old, new)| old == new).count();
    (start, &old[..old.len() - end], &new[..new.len() - end])
}
