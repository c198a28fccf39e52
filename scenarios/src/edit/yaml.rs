//! Writes values as the YAML of scenario files: short ones in flow style, long ones in block style.
use serde_json::{Map, Value};

use crate::yaml::{YamlNode, to_json};

/// The widest line.
const WIDTH: usize = 110;

/// How a string is written.
type WriteString = fn(&str) -> String;

/// A top-level key with its value. A map or list that is not empty starts on the next line. Ends with a line break.
#[must_use]
pub fn entry(key: &str, value: &Value) -> String {
    let mut text = format!("{}:", scalar(key));
    write(value, 2, WIDTH, scalar, &mut text);
    text
}

/// A whole file from the [`value`](super::value) of its text. Parameters and doubled dollar signs stay as they were written.
#[must_use]
pub fn file(keys: &Value) -> String {
    let mut text = String::new();
    for (key, value) in keys.as_object().into_iter().flatten() {
        text += &format!("{}:", verbatim(key));
        write(value, 2, WIDTH, verbatim, &mut text);
    }
    text
}

/// A whole file from its tree.
pub(crate) fn of_tree(root: &YamlNode) -> String {
    file(&to_json(root.clone()))
}

/// A value after a key or a dash. `indent` is the number of spaces before the lines that follow, `used` the width of
/// what is already on the first line. Ends with a line break.
fn write(value: &Value, indent: usize, used: usize, scalar: WriteString, text: &mut String) {
    let is_scalar = !matches!(value, Value::Object(_) | Value::Array(_));
    let inline = match is_scalar || is_empty(value) {
        true => Some(flow(value, scalar)),
        false => flow_within(value, scalar, WIDTH.saturating_sub(used + 1)),
    };
    if let Some(inline) = inline {
        text.push(' ');
        text.push_str(&inline);
        text.push('\n');
        return;
    }
    let margin = " ".repeat(indent);
    match value {
        Value::Object(fields) => {
            text.push('\n');
            for (name, value) in fields {
                let (name, scalar) = (scalar(name), writer_for_field(fields, name, scalar));
                text.extend([&margin, &name, ":"]);
                write(value, indent + 2, indent + name.chars().count() + 1, scalar, text);
            }
        }
        Value::Array(items) if items.iter().all(|item| item.is_string() || item.is_number()) => {
            write_words(items, &margin, scalar, text);
        }
        Value::Array(items) => {
            text.push('\n');
            for item in items {
                text.extend([&margin, "-"]);
                write_item(item, indent + 2, scalar, text);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => unreachable!("written above"),
    }
}

/// An item of a list. The first field of a long object stands behind the dash.
fn write_item(item: &Value, indent: usize, scalar: WriteString, text: &mut String) {
    let Value::Object(fields) = item else { return write(item, indent, indent, scalar, text) };
    if fields.is_empty() || flow_within(item, scalar, WIDTH.saturating_sub(indent)).is_some() {
        return write(item, indent, indent, scalar, text);
    }
    let margin = " ".repeat(indent);
    for (index, (name, value)) in fields.iter().enumerate() {
        let (name, scalar) = (scalar(name), writer_for_field(fields, name, scalar));
        let before = if index == 0 { " " } else { &margin };
        text.extend([before, &name, ":"]);
        write(value, indent + 2, indent + name.chars().count() + 1, scalar, text);
    }
}

/// A long list of words, as many on a line as fit.
fn write_words(items: &[Value], margin: &str, scalar: WriteString, text: &mut String) {
    text.push_str(" [\n");
    let mut line = margin.to_owned();
    for item in items {
        let word = flow(item, scalar);
        if line.len() + word.len() + 2 > WIDTH && line.len() > margin.len() {
            text.push_str(line.trim_end());
            text.push('\n');
            margin.clone_into(&mut line);
        }
        line.push_str(&word);
        line.push_str(", ");
    }
    text.push_str(line.trim_end());
    text.push_str(&format!("\n{}]\n", &margin[2.min(margin.len())..]));
}

/// A value in flow style, on one line.
#[must_use]
pub fn inline(value: &Value) -> String {
    flow(value, scalar)
}

fn flow(value: &Value, scalar: WriteString) -> String {
    let mut text = String::new();
    write_flow(value, scalar, &mut text);
    text
}

/// A value in flow style, if that has at most `width` characters.
fn flow_within(value: &Value, scalar: WriteString, width: usize) -> Option<String> {
    // Without this estimate, each level of a large value would write all levels below it.
    width_left(value, width)?;
    Some(flow(value, scalar)).filter(|text| text.chars().count() <= width)
}

/// What remains of a width after the keys and strings of a value, which are a part of its flow style. None if they exceed it.
fn width_left(value: &Value, width: usize) -> Option<usize> {
    match value {
        Value::Object(fields) => fields.iter().try_fold(width, |left, (name, value)| {
            width_left(value, left.checked_sub(name.chars().count() + ": , ".len())?)
        }),
        Value::Array(items) => {
            items.iter().try_fold(width, |left, item| width_left(item, left.checked_sub(2)?))
        }
        Value::String(text) => width.checked_sub(text.chars().count()),
        Value::Null | Value::Bool(_) | Value::Number(_) => Some(width),
    }
}

fn write_flow(value: &Value, scalar: WriteString, text: &mut String) {
    match value {
        Value::Object(fields) if fields.is_empty() => text.push_str("{}"),
        Value::Object(fields) => {
            for (index, (name, value)) in fields.iter().enumerate() {
                text.extend([if index == 0 { "{ " } else { ", " }, &scalar(name), ": "]);
                write_flow(value, writer_for_field(fields, name, scalar), text);
            }
            text.push_str(" }");
        }
        Value::Array(items) => {
            text.push('[');
            for (index, item) in items.iter().enumerate() {
                text.push_str(if index == 0 { "" } else { ", " });
                write_flow(item, scalar, text);
            }
            text.push(']');
        }
        Value::String(string) => text.push_str(&scalar(string)),
        Value::Null | Value::Bool(_) | Value::Number(_) => text.push_str(&value.to_string()),
    }
}

/// How to write the strings of one field. Scripts and the input of a command keep their dollar signs, because they have
/// shell variables and are read verbatim.
fn writer_for_field(fields: &Map<String, Value>, name: &str, scalar: WriteString) -> WriteString {
    let is_verbatim =
        name == "input" && fields.contains_key("docker") || name == "script" && fields.contains_key("at");
    if is_verbatim && fields[name].is_string() { verbatim } else { scalar }
}

fn is_empty(value: &Value) -> bool {
    value.as_object().is_some_and(Map::is_empty) || value.as_array().is_some_and(Vec::is_empty)
}

/// A string, quoted if it could be read as something else. Dollar signs are doubled, because a single one begins a
/// parameter.
#[must_use]
pub fn scalar(text: &str) -> String {
    if text.contains('$') { verbatim(&text.replace('$', "$$")) } else { verbatim(text) }
}

/// A string, quoted if it could be read as something else. Unlike [`scalar`], it does not double dollar signs.
#[must_use]
pub fn verbatim(text: &str) -> String {
    let is_plain =
        |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '/' | '-' | '+' | '=' | ':');
    let begins = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '/');
    let is_word = !matches!(text, "null" | "Null" | "NULL" | "true" | "false");
    if text.starts_with(begins) && text.chars().all(is_plain) && !text.ends_with(':') && is_word {
        return text.to_owned();
    }
    // JSON allows more characters in a string than YAML does.
    let mut quoted = String::with_capacity(text.len() + 2);
    for c in Value::from(text).to_string().chars() {
        match c {
            '\u{7f}'..='\u{9f}' | '\u{2028}' | '\u{2029}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}' => {
                quoted += &format!("\\u{:04x}", u32::from(c));
            }
            _ => quoted.push(c),
        }
    }
    // Without the tag, a text of one line loses its line break.
    if text.find('\n').is_some_and(|at| at + 1 == text.len()) { format!("!!str {quoted}") } else { quoted }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn short_values_stay_on_one_line() {
        assert_eq!(inline(&json!({"a": 1, "b": ["x y", "null", ""]})), r#"{ a: 1, b: ["x y", "null", ""] }"#);
        assert_eq!(scalar("a\u{7f}\u{85}é"), r#""a\u007f\u0085é""#);
        assert_eq!(scalar("nginx:1.27"), "nginx:1.27");
        assert_eq!(scalar("$HOME"), "\"$$HOME\"");
    }

    #[test]
    fn an_input_keeps_its_dollar_signs_however_long_it_is() {
        for input in ["$A".to_owned(), "$A".repeat(WIDTH)] {
            let text = entry("timeline", &json!([{"at": "0s", "docker": "$B", "input": input}]));
            assert!(text.contains(&format!("input: \"{input}\"")) && text.contains("$$B"), "{text}");
        }
    }

    #[test]
    fn long_values_become_blocks() {
        let long = "x".repeat(WIDTH);
        let mut text = String::new();
        write(&json!({"a": {"b": long}, "list": [{"c": long, "d": 1}]}), 2, 0, scalar, &mut text);
        assert_eq!(text, format!("\n  a:\n    b: {long}\n  list:\n    - c: {long}\n      d: 1\n"));
    }
}
