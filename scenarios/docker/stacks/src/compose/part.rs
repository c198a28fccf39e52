//! Parts of a stack file: reading, merging and printing them.
use std::collections::BTreeMap;

use crate::error::ErrorKind;
use crate::printer;
use crate::source::{Fault, Position};
use crate::value::{Entries, Key, Node, Path, Value};
use crate::{Nanoseconds, units};

/// A part of a stack file.
pub(crate) trait Part: Default + PartialEq {
    /// Reads a value that is not null.
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self;

    /// Adds what a later file says. Most values are replaced, but not by an empty one: a later `false` changes nothing.
    fn merge_with(&mut self, later: Self) {
        if !later.is_empty() {
            *self = later;
        }
    }

    /// True if `docker stack config` leaves the part out.
    fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// As `docker stack config` prints it.
    fn print(&self) -> Value;

    /// Reads the value of a key, if the map has it.
    fn read_key(map: &Node, key: &str, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        match map.get(key) {
            Some(node) if node.value != Value::Null => Self::read(node, &path.key(key), reader),
            _ => Self::default(),
        }
    }

    fn print_key(&self, key: &str, entries: &mut Entries) {
        if !self.is_empty() {
            entries.push((Key::from(key), Node::from(self.print())));
        }
    }
}

/// Collects errors and warnings while a file is decoded.
pub(crate) struct Reader<'a> {
    /// What the client prints on its standard error.
    pub(crate) warnings: &'a mut Vec<String>,
    problems: Vec<(Position, String)>,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(warnings: &'a mut Vec<String>) -> Self {
        Reader { warnings, problems: Vec::new() }
    }

    /// The error of the client, if anything went wrong since the last call.
    pub(crate) fn finish(&mut self) -> Result<(), Fault> {
        let problems = std::mem::take(&mut self.problems);
        let Some((at, _)) = problems.first() else { return Ok(()) };
        let lines: Vec<&str> = problems.iter().map(|(_, problem)| problem.as_str()).collect();
        let message = format!("decoding failed due to the following error(s):\n\n{}", lines.join("\n"));
        Err(Fault::new(ErrorKind::Decode, message, *at))
    }

    /// Records a value that cannot be parsed.
    pub(crate) fn reject(&mut self, node: &Node, path: &Path<'_>, problem: &str) {
        self.problems.push((node.at, format!("error decoding '{}': {problem}", name(path))));
    }

    /// Records a value of the wrong type.
    pub(crate) fn mismatch(&mut self, node: &Node, path: &Path<'_>, expected: &str) {
        let name = name(path);
        let value = &node.value;
        let found = node.value.go_type();
        let is_number = matches!(value, Value::Int(_) | Value::Float(_));
        let problem = if is_number && expected.starts_with("uint") {
            format!("cannot parse '{name}', {value} overflows uint")
        } else {
            format!("'{name}' expected type '{expected}', got unconvertible type '{found}', value: '{value}'")
        };
        self.problems.push((node.at, problem));
    }

    pub(crate) fn expects_map(&mut self, node: &Node, path: &Path<'_>) -> bool {
        if !node.is_map() {
            let kind = if matches!(node.value, Value::List(_)) { "slice" } else { node.value.go_type() };
            self.problems.push((node.at, format!("'{}' expected a map, got '{kind}'", name(path))));
        }
        node.is_map()
    }
}

/// The path as the client writes it in these errors: with the names of its own fields.
fn name(path: &Path<'_>) -> String {
    match path {
        Path::Root => String::new(),
        Path::Item(parent, index) => format!("{}[{index}]", name(parent)),
        Path::Key(parent, key) => {
            let parent = name(parent);
            let separator = if parent.is_empty() || key.starts_with('[') { "" } else { "." };
            format!("{parent}{separator}{}", field(key))
        }
    }
}

/// The name of the client's field for a key.
fn field(key: &str) -> String {
    match key {
        "dns" | "uid" | "gid" => key.to_uppercase(),
        "healthcheck" => "HealthCheck".to_owned(),
        "cpus" | "memory" | "pids" | "isolation" | "nocopy" | "subpath" => key.to_owned(),
        _ if key.contains(['_', '-', '[']) => key.to_owned(),
        _ => key[..1].to_uppercase() + &key[1..],
    }
}

impl Part for String {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        let text = node.text().map(str::to_owned);
        text.unwrap_or_else(|| {
            reader.mismatch(node, path, "string");
            String::new()
        })
    }

    fn print(&self) -> Value {
        Value::Text(self.clone())
    }
}

impl Part for bool {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        if let Value::Bool(value) = node.value {
            return value;
        }
        reader.mismatch(node, path, "bool");
        false
    }

    fn print(&self) -> Value {
        Value::Bool(*self)
    }
}

/// Numbers: the type, its name in Go, how it is printed, and if a later zero counts.
macro_rules! numbers {
    ($($type:ident $name:literal $printed:ident $zero_counts:literal,)*) => {$(
        impl Part for $type {
            fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
                let is_signed = $type::MIN != 0 as $type;
                if let Value::Int(value) = node.value && (is_signed || value >= 0) {
                    return value as $type;
                }
                if let Value::Float(value) = node.value && (is_signed || value >= 0.0) {
                    return value as $type;
                }
                reader.mismatch(node, path, $name);
                Self::default()
            }

            fn merge_with(&mut self, later: Self) {
                if $zero_counts || !later.is_empty() {
                    *self = later;
                }
            }

            fn print(&self) -> Value {
                Value::$printed(self.to_string().parse().expect("a number is printed as one"))
            }
        }
    )*};
}

numbers! {
    i64 "int64" Int false,
    u32 "uint32" Int false,
    u64 "uint64" Int true,
    f32 "float32" Float false,
}

impl Part for Nanoseconds {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        units::duration(&node.value.to_string()).unwrap_or_else(|error| {
            reader.reject(node, path, &error.to_string());
            Nanoseconds::default()
        })
    }

    fn print(&self) -> Value {
        Value::Text(self.to_string())
    }
}

/// A value that may be absent. It is present even if it is zero or has no keys.
impl<T: Part> Part for Option<T> {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        Some(T::read(node, path, reader))
    }

    fn merge_with(&mut self, later: Self) {
        let Some(later) = later else { return };
        match self {
            Some(earlier) => earlier.merge_with(later),
            None => *self = Some(later),
        }
    }

    fn print(&self) -> Value {
        self.as_ref().map_or(Value::Null, Part::print)
    }
}

/// A list; a single string is a list of one. Later files append.
impl<T: Part> Part for Vec<T> {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        let Value::List(items) = &node.value else { return vec![T::read(node, path, reader)] };
        items.iter().enumerate().map(|(index, item)| T::read(item, &path.item(index), reader)).collect()
    }

    fn merge_with(&mut self, later: Self) {
        self.extend(later);
    }

    fn print(&self) -> Value {
        Value::List(self.iter().map(|item| Node::from(item.print())).collect())
    }
}

/// A map with arbitrary keys; a list of strings is a map without values.
impl<T: Part> Part for BTreeMap<String, T> {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        if let Value::List(items) = &node.value {
            return items.iter().map(|item| (item.value.to_string(), T::default())).collect();
        }
        let entries = if reader.expects_map(node, path) { node.entries() } else { &[] };
        let read = |(key, node): &(Key, Node)| {
            let name = format!("[{}]", key.text);
            let value = if node.value == Value::Null {
                T::default()
            } else {
                T::read(node, &path.key(&name), reader)
            };
            (key.text.clone(), value)
        };
        entries.iter().map(read).collect()
    }

    fn merge_with(&mut self, later: Self) {
        for (key, later) in later {
            self.entry(key).or_default().merge_with(later);
        }
    }

    fn print(&self) -> Value {
        printer::map(
            self.iter().map(|(key, value)| (Key::from(key.as_str()), Node::from(value.print()))).collect(),
        )
    }
}
