//! Writes YAML as `docker stack config` does.
#![expect(clippy::wildcard_enum_match_arm, reason = "all other values fit on a line")]
use std::cmp::Ordering;

use crate::value::{Entries, Node, Value};
use crate::yaml::is_text;

/// Longer keys are written as explicit keys (`?`).
const KEY_MAX: usize = 128;

/// A map, with its entries on lines of their own.
pub(crate) fn print(map: &Value) -> String {
    let mut text = String::new();
    if let Value::Map(entries) = map {
        write_entries(entries, 0, &mut text);
    }
    text
}

/// A map with arbitrary keys. They are printed in order.
pub(crate) fn map(entries: Entries) -> Value {
    Value::Map(ordered(entries))
}

fn ordered(mut entries: Entries) -> Entries {
    entries.sort_by(|(left, _), (right, _)| natural_order(&left.text, &right.text));
    entries
}

/// The entries in order, and those of all maps inside them.
pub(crate) fn sorted(entries: Entries) -> Entries {
    fn sort(node: Node) -> Node {
        let value = match node.value {
            Value::Map(entries) => Value::Map(sorted(entries)),
            Value::List(items) => Value::List(items.into_iter().map(sort).collect()),
            value => value,
        };
        Node { value, at: node.at }
    }
    ordered(entries.into_iter().map(|(key, node)| (key, sort(node))).collect())
}

/// Natural order: letters come after anything else, and numbers are compared by their value.
fn natural_order(left: &str, right: &str) -> Ordering {
    let (left, right): (Vec<char>, Vec<char>) = (left.chars().collect(), right.chars().collect());
    let Some(at) = left.iter().zip(&right).position(|(a, b)| a != b) else {
        return left.len().cmp(&right.len());
    };
    let a = left[at];
    let b = right[at];
    let follows_digit = at > 0 && left[at - 1].is_numeric();
    match (a.is_alphabetic(), b.is_alphabetic()) {
        (true, true) => return a.cmp(&b),
        (false, false) => {}
        (is_letter, _) => return if is_letter == follows_digit { Ordering::Less } else { Ordering::Greater },
    }
    // Zeros only count after other digits.
    let mut before = left[..at].iter().rev().take_while(|c| c.is_numeric());
    let is_inside = (a == '0' || b == '0') && before.any(|c| *c != '0');
    let number = |text: &[char]| {
        let digits = text[at..].iter().map_while(|c| c.to_digit(10));
        let start = (i64::from(is_inside), 0);
        digits.fold(start, |(value, count), digit| {
            (value.wrapping_mul(10).wrapping_add(digit.into()), count + 1)
        })
    };
    number(&left).cmp(&number(&right)).then(a.cmp(&b))
}

fn write_entries(entries: &Entries, indent: usize, text: &mut String) {
    for (index, (key, node)) in entries.iter().enumerate() {
        if index > 0 {
            text.push_str(&" ".repeat(indent));
        }
        if key.text.len() <= KEY_MAX && !key.text.contains('\n') {
            text.push_str(&format!("{}:", scalar(&key.text, None)));
        } else {
            text.push_str(&format!("? {}\n{}:", scalar(&key.text, Some(indent + 2)), " ".repeat(indent)));
        }
        write_value(node, indent, text);
    }
}

/// Writes what follows a colon or a dash, up to the end of the line.
fn write_value(node: &Node, indent: usize, text: &mut String) {
    let inner = indent + 2;
    match &node.value {
        Value::Map(entries) if !entries.is_empty() => {
            text.push_str(&format!("\n{}", " ".repeat(inner)));
            write_entries(entries, inner, text);
        }
        Value::List(items) if !items.is_empty() => {
            text.push('\n');
            text.push_str(&" ".repeat(inner));
            write_items(items, inner, text);
        }
        value => text.push_str(&format!(" {}\n", leaf(value, indent))),
    }
}

fn write_items(items: &[Node], indent: usize, text: &mut String) {
    for (index, item) in items.iter().enumerate() {
        if index > 0 {
            text.push_str(&" ".repeat(indent));
        }
        text.push_str("- ");
        match &item.value {
            Value::Map(entries) if !entries.is_empty() => write_entries(entries, indent + 2, text),
            Value::List(items) if !items.is_empty() => write_items(items, indent + 2, text),
            value => text.push_str(&format!("{}\n", leaf(value, indent))),
        }
    }
}

fn leaf(value: &Value, indent: usize) -> String {
    match value {
        Value::Null => "null".to_owned(),
        Value::List(_) => "[]".to_owned(),
        Value::Map(_) => "{}".to_owned(),
        Value::Time(time) => time.rfc3339(),
        Value::Text(text) => scalar(text, Some(indent + 2)),
        Value::Bool(_) | Value::Int(_) | Value::Float(_) => value.to_string(),
    }
}

/// A text, with quotes if it needs them. Several lines become a block, indented by so many spaces.
fn scalar(text: &str, block_indent: Option<usize>) -> String {
    if text.contains('\n') {
        return match block_indent {
            Some(indent) if allows_block(text) => block(text, indent),
            _ => double_quoted(text),
        };
    }
    if !is_text(text) || text.contains(is_special) {
        double_quoted(text)
    } else if allows_plain(text) {
        text.to_owned()
    } else {
        format!("'{}'", text.replace('\'', "''"))
    }
}

fn allows_plain(text: &str) -> bool {
    let starts_as_syntax = text.starts_with(|c: char| "#,[]{}&*!|>'\"%@`".contains(c))
        || text.starts_with("---")
        || text.starts_with("...")
        || matches!(text, "-" | "?")
        || text.starts_with("- ")
        || text.starts_with("? ");
    let has_syntax = text.ends_with(':') || text.contains(": ") || text.contains(" #");
    !starts_as_syntax && !has_syntax && text.trim_matches(' ') == text
}

fn allows_block(text: &str) -> bool {
    let is_forbidden = |c| is_special(c) && !matches!(c, '\n' | '\t');
    !text.ends_with(' ') && !text.contains(" \n") && !text.contains(is_forbidden)
}

/// True for characters that need an escape.
fn is_special(c: char) -> bool {
    c.is_control() || matches!(c, '\u{2028}' | '\u{2029}' | '\u{feff}' | '\u{10000}'..)
}

fn block(text: &str, indent: usize) -> String {
    let hint = if text.starts_with([' ', '\n']) { "2" } else { "" };
    let chomping = match text.strip_suffix('\n') {
        None => "-",
        Some(rest) if rest.is_empty() || rest.ends_with('\n') => "+",
        Some(_) => "",
    };
    // The client loses an empty first line.
    let text = text.strip_prefix('\n').unwrap_or(text);
    let mut block = format!("|{hint}{chomping}");
    for line in text.strip_suffix('\n').unwrap_or(text).split('\n').filter(|_| !text.is_empty()) {
        block.push('\n');
        if !line.is_empty() {
            block.push_str(&" ".repeat(indent));
        }
        block.push_str(line);
    }
    block
}

fn double_quoted(text: &str) -> String {
    let mut quoted = String::from("\"");
    for c in text.chars() {
        match c {
            '"' | '\\' => quoted.extend(['\\', c]),
            '\0' => quoted.push_str("\\0"),
            '\u{7}' => quoted.push_str("\\a"),
            '\u{8}' => quoted.push_str("\\b"),
            '\t' => quoted.push_str("\\t"),
            '\n' => quoted.push_str("\\n"),
            '\u{b}' => quoted.push_str("\\v"),
            '\u{c}' => quoted.push_str("\\f"),
            '\r' => quoted.push_str("\\r"),
            '\u{1b}' => quoted.push_str("\\e"),
            '\u{85}' => quoted.push_str("\\N"),
            '\u{2028}' => quoted.push_str("\\L"),
            '\u{2029}' => quoted.push_str("\\P"),
            '\u{feff}' => quoted.push_str("\\uFEFF"),
            '\u{10000}'.. => quoted.push_str(&format!("\\U{:08X}", u32::from(c))),
            _ if c.is_control() => quoted.push_str(&format!("\\x{:02X}", u32::from(c))),
            _ => quoted.push(c),
        }
    }
    quoted + "\""
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::value::Key;
    use crate::yaml;

    proptest! {
        #[test]
        fn a_printed_text_is_read_back(text in "[-?:,#&*!|>'\"%@`{}\\[\\]a1.~ \\\\\t\né\u{a0}]{0,12}|true|~|0x1|on|\\PC*") {
            // What the client prints for these cannot be read back.
            prop_assume!(text != "<<");
            let text = if text.contains('\n') { text.trim_start_matches(['\n', '\t']).to_owned() } else { text };
            let item = || Node::from(Value::Text(text.clone()));
            let list = Node::from(Value::List(vec![item(), item()]));
            let map = Value::Map(vec![(Key::from("first"), item()), (Key::from(text.as_str()), list)]);
            let read = yaml::parse(&print(&map)).expect("it is valid YAML");
            let texts: Vec<&Node> = read.entries().iter().flat_map(|(_, node)| node.items()).collect();
            prop_assert_eq!(&read.entries()[1].0.text, &text, "{}", print(&map));
            prop_assert_eq!(read.entries()[0].1.text(), Some(text.as_str()));
            prop_assert!(texts.iter().all(|node| node.text() == Some(&text)) && texts.len() == 2);
        }
    }
}
