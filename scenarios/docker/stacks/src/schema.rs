//! Validates a file against the Compose schema, and chooses the error that the docker client shows.
//!
//! The client compares a file with a JSON schema and names the most specific of all errors. Where a value can have one
//! of several forms, the score of each form decides whose errors count.
mod format;
mod help;

use crate::error::{ErrorKind, Help};
use crate::ports;
use crate::source::{Fault, Position};
use crate::units;
use crate::value::{Entries, Node, Path, Value};

/// The newest version of the format is 3.13.
pub(crate) const NEWEST: u8 = 13;

/// What a value may be.
#[derive(Debug)]
struct Schema {
    /// All types, if there are none.
    types: &'static [Type],
    /// The known keys of a map.
    keys: &'static [Key],
    /// What other keys may hold.
    others: &'static [PatternKeys],
    /// `additionalProperties`.
    is_open: bool,
    required: &'static [&'static str],
    /// What the items of a list may be.
    items: Option<&'static Schema>,
    /// `uniqueItems`.
    is_set: bool,
    /// The alternatives of `oneOf`.
    forms: &'static [&'static Schema],
    format: Option<Format>,
    words: &'static [&'static str],
    minimum: Option<i128>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Type {
    Null,
    Boolean,
    Integer,
    Number,
    Text,
    List,
    Map,
}

#[derive(Clone, Copy, Debug)]
enum Format {
    Ports,
    Duration,
}

/// A key of a map, in the versions of the format that know it.
#[derive(Debug)]
struct Key {
    name: &'static str,
    schema: &'static Schema,
    since: u8,
    until: u8,
}

/// Keys that match a pattern (`patternProperties`).
#[derive(Debug)]
struct PatternKeys {
    fits: fn(&str) -> bool,
    schema: &'static Schema,
    since: u8,
}

/// One violation of the schema.
#[derive(Debug)]
struct Mismatch {
    field: String,
    at: Position,
    problem: Problem,
    help: Help,
}

#[derive(Debug)]
enum Problem {
    Type {
        expected: &'static [Type],
        given: Type,
    },
    /// `oneOf` is violated.
    Forms,
    UnknownKey(String),
    MissingKey(&'static str),
    Duplicate(usize, usize),
    Format(Format),
    Word(&'static [&'static str]),
    Minimum(i128),
}

/// The violations of a value, and its score.
#[derive(Default)]
struct Comparison {
    mismatches: Vec<Mismatch>,
    score: i32,
}

/// The first minor version that knows all keys of a path, as far as it leads through maps.
pub(crate) fn first_minor(keys: &[&str]) -> u8 {
    let mut schema = &format::FILE;
    let mut minor = 0;
    for name in keys {
        let known = schema.keys.iter().find(|key| key.name == *name).map(|key| (key.schema, key.since));
        let other = schema.others.iter().find(|others| (others.fits)(name));
        let Some((next, since)) = known.or(other.map(|others| (others.schema, others.since))) else { break };
        schema = next;
        minor = minor.max(since);
    }
    minor
}

/// The minor number of a version such as `3.8`.
pub(crate) fn minor(version: &str) -> Option<u8> {
    (0..=NEWEST).find(|minor| version.strip_prefix("3.") == Some(minor.to_string().as_str()))
}

/// The first minor version that allows `x-` keys below the top of a file.
pub(crate) const INNER_EXTENSIONS_SINCE: u8 = 7;

/// Checks a file against the format of a version.
pub(crate) fn check(file: &Node, minor: u8) -> Result<(), Fault> {
    check_json(file)?;
    let mut found = Comparison::default();
    found.compare(&format::FILE, file, &Path::Root, minor);
    let Some(chosen) = most_specific(&found.mismatches) else { return Ok(()) };
    let mismatch = &found.mismatches[chosen];
    let description = match (&mismatch.problem, found.mismatches.get(chosen + 1)) {
        (Problem::Forms, Some(inner)) => inner.problem.description(&inner.field),
        (Problem::Type { expected, .. }, _) => format!("must be a {}", readable(expected)),
        (problem, _) => problem.description(&mismatch.field),
    };
    let message = format!("{} {description}", mismatch.field);
    Err(Fault::new(ErrorKind::Schema, message, mismatch.at).with_help(mismatch.help.clone()))
}

/// The client converts the file to JSON, which has neither keys such as `1` nor infinite numbers.
fn check_json(node: &Node) -> Result<(), Fault> {
    let fault = |message, at, help: Help| Err(Fault::new(ErrorKind::Schema, message, at).with_help(help));
    if let Some(key) = node.odd_key() {
        let is_port = key.text.parse::<u16>().is_ok();
        let port =
            if is_port { "; in a port such as `8080:80`, leave out the space after the colon" } else { "" };
        let help = Help::new("odd-key", "", format!("write the key in quotes: '{}'{port}", key.text));
        return fault("json: unsupported type: map[interface {}]interface {}".to_owned(), key.at, help);
    }
    match &node.value {
        Value::Float(value) if !value.is_finite() => fault(
            format!("json: unsupported value: {}", node.value),
            node.at,
            Help::new("quote", "", "write the value in quotes"),
        ),
        Value::List(items) => items.iter().try_for_each(check_json),
        Value::Map(entries) => entries.iter().try_for_each(|(_, node)| check_json(node)),
        Value::Null | Value::Bool(_) | Value::Int(_) | Value::Float(_) | Value::Text(_) | Value::Time(_) => {
            Ok(())
        }
    }
}

/// The error for the deepest field. Among equals, a wrong type comes first.
fn most_specific(mismatches: &[Mismatch]) -> Option<usize> {
    let depth = |index: usize| mismatches[index].field.split('.').count();
    let is_type = |index: usize| matches!(mismatches[index].problem, Problem::Type { .. });
    (0..mismatches.len()).reduce(|best, next| {
        let is_better =
            depth(next) > depth(best) || depth(next) == depth(best) && is_type(next) && !is_type(best);
        if is_better { next } else { best }
    })
}

impl Comparison {
    fn compare(&mut self, schema: &Schema, node: &Node, path: &Path<'_>, minor: u8) {
        let given = Type::of(&node.value);
        let fits = |wanted: &Type| *wanted == given || *wanted == Type::Number && given == Type::Integer;
        if !schema.types.is_empty() && !schema.types.iter().any(fits) {
            let problem = Problem::Type { expected: schema.types, given };
            return self.add(path, node.at, problem, help::of_type(schema, node, path));
        }
        self.compare_forms(schema, node, path, minor);
        match &node.value {
            Value::List(items) => self.compare_items(schema, node, items, path, minor),
            Value::Map(entries) => self.compare_keys(schema, node, entries, path, minor),
            Value::Text(_) | Value::Time(_) | Value::Int(_) | Value::Float(_) => {
                self.compare_scalar(schema, node, path);
            }
            Value::Null | Value::Bool(_) => {}
        }
        if !schema.words.is_empty() && !node.text().is_some_and(|text| schema.words.contains(&text)) {
            self.add(path, node.at, Problem::Word(schema.words), Help::default());
        }
        self.score += 1;
        for (key, child) in node.entries() {
            if let Some(known) = schema.keys.iter().find(|known| known.is(&key.text, minor)) {
                self.compare(known.schema, child, &path.key(&key.text), minor);
            }
        }
        self.score += 1;
    }

    fn add(&mut self, path: &Path<'_>, at: Position, problem: Problem, help: Help) {
        let field = path.joined(|index| index.to_string());
        let field = if field.is_empty() { "(root)".to_owned() } else { field };
        self.mismatches.push(Mismatch { field, at, problem, help });
        self.score -= 2;
    }

    fn join(&mut self, other: Comparison) {
        self.mismatches.extend(other.mismatches);
        self.score += other.score;
    }

    fn compare_forms(&mut self, schema: &Schema, node: &Node, path: &Path<'_>, minor: u8) {
        let mut fitting = 0;
        let mut best: Option<Comparison> = None;
        for form in schema.forms {
            let mut found = Comparison::default();
            found.compare(form, node, path, minor);
            if found.mismatches.is_empty() {
                fitting += 1;
            } else if fitting == 0 && best.as_ref().is_none_or(|best| found.score > best.score) {
                best = Some(found);
            }
        }
        if !schema.forms.is_empty() && fitting != 1 {
            self.add(path, node.at, Problem::Forms, Help::default());
            self.join(best.filter(|_| fitting == 0).unwrap_or_default());
        }
        self.score += 1;
    }

    fn compare_items(&mut self, schema: &Schema, list: &Node, items: &[Node], path: &Path<'_>, minor: u8) {
        if let Some(wanted) = schema.items {
            for (index, item) in items.iter().enumerate() {
                self.compare(wanted, item, &path.item(index), minor);
            }
        }
        for (index, item) in items.iter().enumerate().filter(|_| schema.is_set) {
            if let Some(earlier) = items[..index].iter().rposition(|other| is_same(&other.value, &item.value))
            {
                let at = if item.at.line > 0 { item.at } else { list.at };
                self.add(
                    path,
                    at,
                    Problem::Duplicate(earlier, index),
                    Help::new("duplicate", "", "remove one of the two"),
                );
            }
        }
        self.score += 1;
    }

    fn compare_keys(&mut self, schema: &Schema, map: &Node, entries: &Entries, path: &Path<'_>, minor: u8) {
        for required in schema.required {
            match map.get(required) {
                Some(_) => self.score += 1,
                None => self.add(path, map.at, Problem::MissingKey(required), Help::default()),
            }
        }
        for (key, node) in entries {
            let mut is_known = schema.keys.iter().any(|known| known.is(&key.text, minor));
            for others in
                schema.others.iter().filter(|pattern| pattern.since <= minor && (pattern.fits)(&key.text))
            {
                self.compare(others.schema, node, &path.key(&key.text), minor);
                self.score += 1;
                is_known = true;
            }
            if !is_known && !schema.is_open {
                let help = help::of_key(schema, &key.text, node, minor);
                self.add(path, key.at, Problem::UnknownKey(key.text.clone()), help);
            }
        }
        self.score += 1;
    }

    fn compare_scalar(&mut self, schema: &Schema, node: &Node, path: &Path<'_>) {
        if let (Some(minimum), Value::Int(value)) = (schema.minimum, &node.value)
            && *value < minimum
        {
            self.add(path, node.at, Problem::Minimum(minimum), Help::default());
        }
        if let Some(format) = schema.format.filter(|format| !format.fits(&node.value)) {
            self.add(path, node.at, Problem::Format(format), help::of_format(format));
        }
        self.score += 1;
    }
}

/// True for values that are the same in JSON, wherever they stand.
fn is_same(left: &Value, right: &Value) -> bool {
    match (left, right) {
        (Value::Int(int), Value::Float(float)) | (Value::Float(float), Value::Int(int)) => {
            *int as f64 == *float
        }
        (Value::List(left), Value::List(right)) => {
            left.len() == right.len()
                && left.iter().zip(right).all(|(left, right)| is_same(&left.value, &right.value))
        }
        (Value::Map(left), Value::Map(right)) => {
            let has = |entries: &Entries, key: &str, node: &Node| {
                entries.iter().any(|(right, value)| right.text == key && is_same(&value.value, &node.value))
            };
            left.len() == right.len() && left.iter().all(|(key, node)| has(right, &key.text, node))
        }
        _ => left == right,
    }
}

impl Type {
    fn of(value: &Value) -> Self {
        match value {
            Value::Null => Type::Null,
            Value::Bool(_) => Type::Boolean,
            Value::Int(_) => Type::Integer,
            Value::Float(value) if value.fract() == 0.0 => Type::Integer,
            Value::Float(_) => Type::Number,
            Value::Text(_) | Value::Time(_) => Type::Text,
            Value::List(_) => Type::List,
            Value::Map(_) => Type::Map,
        }
    }

    /// The name in messages for users, and in those of the JSON schema.
    fn names(self) -> (&'static str, &'static str) {
        match self {
            Type::Null => ("null", "null"),
            Type::Boolean => ("boolean", "boolean"),
            Type::Integer => ("integer", "integer"),
            Type::Number => ("number", "number"),
            Type::Text => ("string", "string"),
            Type::List => ("list", "array"),
            Type::Map => ("mapping", "object"),
        }
    }
}

/// `string, number or null`
fn readable(types: &[Type]) -> String {
    let names: Vec<&str> = types.iter().map(|kind| kind.names().0).collect();
    match names.split_last() {
        Some((last, before)) if !before.is_empty() => format!("{} or {last}", before.join(", ")),
        _ => names.concat(),
    }
}

impl Format {
    fn name(self) -> &'static str {
        match self {
            Format::Ports => "ports",
            Format::Duration => "duration",
        }
    }

    fn fits(self, value: &Value) -> bool {
        match self {
            Format::Ports => ports::parse(&value.to_string()).is_some(),
            Format::Duration => matches!(value, Value::Text(text) if units::duration(text).is_ok()),
        }
    }
}

impl Key {
    fn is(&self, name: &str, minor: u8) -> bool {
        self.name == name && (self.since..=self.until).contains(&minor)
    }
}

impl Problem {
    fn description(&self, field: &str) -> String {
        match self {
            Problem::Type { expected, given } => {
                let names: Vec<&str> = expected.iter().map(|kind| kind.names().1).collect();
                let expected =
                    if names.len() == 1 { names.concat() } else { format!("[{}]", names.join(",")) };
                format!("Invalid type. Expected: {expected}, given: {}", given.names().1)
            }
            Problem::Forms => "Must validate one and only one schema (oneOf)".to_owned(),
            Problem::UnknownKey(key) => format!("Additional property {key} is not allowed"),
            Problem::MissingKey(key) => format!("{key} is required"),
            Problem::Duplicate(first, second) => format!("array items[{first},{second}] must be unique"),
            Problem::Format(format) => format!("Does not match format '{}'", format.name()),
            Problem::Word(words) => {
                format!("{field} must be one of the following: \"{}\"", words.join("\", \""))
            }
            Problem::Minimum(minimum) => format!("Must be greater than or equal to {minimum}"),
        }
    }
}
