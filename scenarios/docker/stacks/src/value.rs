//! Values of a stack file, typed as the docker client types them, each with its source position.
use std::fmt;

use crate::go;
use crate::source::{Position, Source};
use crate::timestamp::Timestamp;

/// Files as they were read, for locations in errors.
pub(crate) type Sources = Vec<(Source, Node)>;

/// A value and its position.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Node {
    pub(crate) value: Value,
    pub(crate) at: Position,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Value {
    #[default]
    Null,
    Bool(bool),
    /// Any `i64` or `u64`.
    Int(i128),
    Float(f64),
    Text(String),
    Time(Timestamp),
    List(Vec<Node>),
    Map(Entries),
}

/// The entries of a map, in the order of the file.
pub(crate) type Entries = Vec<(Key, Node)>;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Key {
    pub(crate) text: String,
    pub(crate) at: Position,
    /// False for keys like `1`, `true` or `null` without quotes.
    pub(crate) is_text: bool,
}

/// The path of a value, as a linked list up to the root.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Path<'a> {
    Root,
    Key(&'a Path<'a>, &'a str),
    Item(&'a Path<'a>, usize),
}

impl Node {
    pub(crate) fn get(&self, key: &str) -> Option<&Node> {
        self.entries().iter().find(|(entry_key, _)| entry_key.text == key).map(|(_, node)| node)
    }

    /// The position of the value of a key, or else that of the map.
    pub(crate) fn position_of(&self, key: &str) -> Position {
        self.get(key).unwrap_or(self).at
    }

    pub(crate) fn is_map(&self) -> bool {
        matches!(self.value, Value::Map(_))
    }

    /// The entries of a map; none for any other value.
    pub(crate) fn entries(&self) -> &[(Key, Node)] {
        if let Value::Map(entries) = &self.value { entries } else { &[] }
    }

    /// The items of a list; none for any other value.
    pub(crate) fn items(&self) -> &[Node] {
        if let Value::List(items) = &self.value { items } else { &[] }
    }

    pub(crate) fn text(&self) -> Option<&str> {
        if let Value::Text(text) = &self.value { Some(text) } else { None }
    }

    /// The first key of a map that is not a string. The client cannot use such a map.
    pub(crate) fn odd_key(&self) -> Option<&Key> {
        self.entries().iter().map(|(key, _)| key).find(|key| !key.is_text)
    }
}

impl From<Value> for Node {
    fn from(value: Value) -> Self {
        Node { value, at: Position::default() }
    }
}

impl From<&str> for Key {
    fn from(text: &str) -> Self {
        Key { text: text.to_owned(), at: Position::default(), is_text: true }
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Value::Text(text.to_owned())
    }
}

impl Value {
    /// The name of its type in Go.
    pub(crate) fn go_type(&self) -> &'static str {
        match self {
            Value::Null => "<nil>",
            Value::Bool(_) => "bool",
            Value::Int(_) => "int",
            Value::Float(_) => "float64",
            Value::Text(_) => "string",
            Value::Time(_) => "time.Time",
            Value::List(_) => "[]interface {}",
            Value::Map(_) => "map[string]interface {}",
        }
    }
}

/// As Go prints a value by default.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Null => write!(f, "<nil>"),
            Value::Bool(value) => write!(f, "{value}"),
            Value::Int(value) => write!(f, "{value}"),
            Value::Float(value) => write!(f, "{}", go::float(&format!("{value:e}"))),
            Value::Text(value) => write!(f, "{value}"),
            Value::Time(value) => write!(f, "{value}"),
            Value::List(items) => {
                let items: Vec<String> = items.iter().map(|item| item.value.to_string()).collect();
                write!(f, "[{}]", items.join(" "))
            }
            Value::Map(entries) => {
                let mut entries: Vec<String> =
                    entries.iter().map(|(key, node)| format!("{}:{}", key.text, node.value)).collect();
                entries.sort();
                write!(f, "map[{}]", entries.join(" "))
            }
        }
    }
}

impl Path<'_> {
    pub(crate) fn key<'a>(&'a self, key: &'a str) -> Path<'a> {
        Path::Key(self, key)
    }

    pub(crate) fn item(&self, index: usize) -> Path<'_> {
        Path::Item(self, index)
    }

    /// The path from the root, joined by dots, such as `services.web.ports.0`.
    pub(crate) fn joined(&self, item: fn(usize) -> String) -> String {
        let (parent, step) = match self {
            Path::Root => return String::new(),
            Path::Key(parent, key) => (parent, (*key).to_owned()),
            Path::Item(parent, index) => (parent, item(*index)),
        };
        match parent {
            Path::Root => step,
            Path::Key(..) | Path::Item(..) => format!("{}.{step}", parent.joined(item)),
        }
    }
}
