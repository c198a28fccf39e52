//! JSON as `docker inspect` prints it: indented by four spaces, and without most of the empty fields. Templates of
//! `--format` also see the fields that are left out.
use std::fmt;

use super::calendar::timestamp;
use crate::kernel::{SimDuration, SimTime};

/// A JSON value.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the variants explain themselves")]
pub enum Json {
    Null,
    Text(String),
    /// A number in its textual form.
    Number(String),
    Bool(bool),
    Time(SimTime),
    Duration(SimDuration),
    List(Vec<Json>),
    Object(Object),
}

/// A JSON object. The fields of a struct keep the order in which they were set, and the keys of a map are sorted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Object {
    fields: Vec<Field>,
    kind: Kind,
}

/// What an object is in Go.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Kind {
    #[default]
    Struct,
    /// A struct whose type is named in errors.
    Named(&'static str),
    /// Its names are data, such as those of labels.
    Map,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Field {
    name: String,
    value: Json,
    /// True if only templates see it.
    is_left_out: bool,
}

impl Object {
    pub(crate) fn new() -> Self {
        Object::default()
    }

    /// An object whose names are data.
    pub(crate) fn map() -> Self {
        Object { fields: Vec::new(), kind: Kind::Map }
    }

    /// A struct of the type with this name.
    pub(crate) fn named(type_name: &'static str) -> Self {
        Object { fields: Vec::new(), kind: Kind::Named(type_name) }
    }

    pub(crate) fn is_map(&self) -> bool {
        self.kind == Kind::Map
    }

    /// Its type in the errors of templates.
    pub(crate) fn type_name(&self) -> &'static str {
        match self.kind {
            Kind::Named(name) => name,
            Kind::Struct | Kind::Map => "map[string]interface {}",
        }
    }

    /// The value of a field, even of one that is left out.
    pub(crate) fn get(&self, name: &str) -> Option<&Json> {
        self.fields.iter().find(|field| field.name == name).map(|field| &field.value)
    }

    /// True for a list or map that is left out because it is empty. Docker's client has `nil` there.
    pub(crate) fn is_nil(&self, name: &str) -> bool {
        let field = self.fields.iter().find(|field| field.name == name).filter(|field| field.is_left_out);
        field.is_some_and(|field| [Json::List(Vec::new()), Object::map().into()].contains(&field.value))
    }

    /// The fields that are printed.
    pub fn printed(&self) -> impl Iterator<Item = (&str, &Json)> {
        self.fields.iter().filter(|field| !field.is_left_out).map(|field| (&*field.name, &field.value))
    }

    /// Sets a field, even if the value is empty.
    pub(crate) fn set(self, name: &str, value: impl Into<Json>) -> Self {
        self.add(name, value.into(), false)
    }

    /// Sets a field unless the value is zero, false, or an empty string, list or object.
    pub(crate) fn set_unless_empty(self, name: &str, value: impl Into<Json>) -> Self {
        let value = value.into();
        let empty = match &value {
            Json::Null => true,
            Json::Text(text) => text.is_empty(),
            Json::Number(number) => number == "0",
            Json::Bool(value) => !value,
            Json::Time(_) => false,
            Json::Duration(duration) => duration.is_zero(),
            Json::List(items) => items.is_empty(),
            Json::Object(object) => object.printed().next().is_none(),
        };
        self.add(name, value, empty)
    }

    /// Sets a list unless it is empty.
    pub(crate) fn set_list(self, name: &str, items: impl IntoIterator<Item: Into<Json>>) -> Self {
        self.set_unless_empty(name, Json::from_iter(items))
    }

    /// Sets an object unless it is empty and need not be shown. Docker's client then has a `nil` pointer.
    pub(crate) fn set_block(self, name: &str, block: Object, shows_empty: bool) -> Self {
        let is_shown = shows_empty || block.printed().next().is_some();
        self.set_some(name, is_shown.then_some(block))
    }

    /// Sets a field if there is a value, even an empty one.
    pub(crate) fn set_some(self, name: &str, value: Option<impl Into<Json>>) -> Self {
        let is_left_out = value.is_none();
        self.add(name, value.map_or(Json::Null, Into::into), is_left_out)
    }

    /// Sets another name under which templates find a value, because docker's client calls it so.
    pub(crate) fn alias(self, name: &str, value: impl Into<Json>) -> Self {
        self.add(name, value.into(), true)
    }

    /// Sets a field before the one called `next`, or else at the end.
    pub(crate) fn set_before(mut self, next: &str, name: &str, value: impl Into<Json>) -> Self {
        let place = self.fields.iter().position(|field| field.name == next).unwrap_or(self.fields.len());
        self.fields.insert(place, Field { name: name.to_owned(), value: value.into(), is_left_out: false });
        self
    }

    fn add(mut self, name: &str, value: Json, is_left_out: bool) -> Self {
        let place = self.fields.partition_point(|field| self.kind != Kind::Map || *field.name <= *name);
        self.fields.insert(place, Field { name: name.to_owned(), value, is_left_out });
        self
    }
}

impl From<Object> for Json {
    fn from(object: Object) -> Self {
        Json::Object(object)
    }
}

impl From<&str> for Json {
    fn from(text: &str) -> Self {
        Json::Text(text.to_owned())
    }
}

impl From<&String> for Json {
    fn from(text: &String) -> Self {
        Json::Text(text.clone())
    }
}

impl From<String> for Json {
    fn from(text: String) -> Self {
        Json::Text(text)
    }
}

impl From<bool> for Json {
    fn from(value: bool) -> Self {
        Json::Bool(value)
    }
}

impl From<u64> for Json {
    fn from(number: u64) -> Self {
        Json::Number(number.to_string())
    }
}

impl From<i64> for Json {
    fn from(number: i64) -> Self {
        Json::Number(number.to_string())
    }
}

impl From<SimTime> for Json {
    fn from(time: SimTime) -> Self {
        Json::Time(time)
    }
}

impl From<SimDuration> for Json {
    fn from(duration: SimDuration) -> Self {
        Json::Duration(duration)
    }
}

impl<T: Into<Json>> FromIterator<T> for Json {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        // A loop is much less code for each kind of iterator than `collect`.
        let mut list = Vec::new();
        for item in items {
            list.push(item.into());
        }
        Json::List(list)
    }
}

impl Json {
    /// Shifts all times in it.
    pub(crate) fn delay(&mut self, by: SimDuration) {
        match self {
            Json::Time(time) => *time += by,
            Json::List(items) => items.iter_mut().for_each(|item| item.delay(by)),
            Json::Object(object) => object.fields.iter_mut().for_each(|field| field.value.delay(by)),
            Json::Null | Json::Text(_) | Json::Number(_) | Json::Bool(_) | Json::Duration(_) => {}
        }
    }

    /// The text without white space.
    pub(crate) fn compact(&self) -> String {
        format!("{self:#}")
    }
}

/// The alternate form has no white space.
impl fmt::Display for Json {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        print(self, (!f.alternate()).then_some(0), f)
    }
}

/// Prints a value at this depth, or without white space.
fn print(value: &Json, depth: Option<usize>, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let inner = depth.map(|depth| depth + 1);
    match value {
        Json::Null => f.write_str("null"),
        Json::Text(text) => print_text(text, f),
        Json::Number(number) => f.write_str(number),
        Json::Bool(value) => write!(f, "{value}"),
        Json::Time(time) => write!(f, "\"{}\"", timestamp(*time)),
        Json::Duration(duration) => write!(f, "{}", duration.as_nanos()),
        Json::List(items) => print_block(('[', ']'), items.iter(), depth, f, |item, f| print(item, inner, f)),
        Json::Object(object) => print_block(('{', '}'), object.printed(), depth, f, |(name, value), f| {
            print_text(name, f)?;
            f.write_str(if depth.is_some() { ": " } else { ":" })?;
            print(value, inner, f)
        }),
    }
}

fn print_block<T>(
    (open, close): (char, char),
    items: impl Iterator<Item = T>,
    depth: Option<usize>,
    f: &mut fmt::Formatter<'_>,
    print_item: impl Fn(T, &mut fmt::Formatter<'_>) -> fmt::Result,
) -> fmt::Result {
    let new_line = |depth: usize| format!("\n{}", "    ".repeat(depth));
    let mut is_empty = true;
    write!(f, "{open}")?;
    for item in items {
        let comma = if is_empty { "" } else { "," };
        write!(f, "{comma}{}", depth.map_or(String::new(), |depth| new_line(depth + 1)))?;
        print_item(item, f)?;
        is_empty = false;
    }
    let last = depth.filter(|_| !is_empty).map_or(String::new(), new_line);
    write!(f, "{last}{close}")
}

fn print_text(text: &str, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    f.write_str("\"")?;
    for character in text.chars() {
        match character {
            '"' | '\\' => write!(f, "\\{character}")?,
            '\n' => f.write_str("\\n")?,
            '\r' => f.write_str("\\r")?,
            '\t' => f.write_str("\\t")?,
            control if control < ' ' => write!(f, "\\u{:04x}", control as u32)?,
            other => write!(f, "{other}")?,
        }
    }
    f.write_str("\"")
}
