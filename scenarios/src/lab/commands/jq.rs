//! `jq` for the output of `inspect`: paths, pipes, `select`, comparisons, and new lists, objects and texts.
use serde_json::{Map, Value};

use super::super::job::{Job, Outcome};
use super::{Arguments, Flags};

const USAGE: &str = "jq [-rc] FILTER [FILE], with .a.b[0], .[], |, comma, //, ==, !=, and, or, [...], {...}, \"\\(...)\", select, map, length, keys, not";
/// The binary operators, from the lowest precedence to the highest.
const PRECEDENCE: [&[&str]; 6] = [&["|"], &[","], &["//"], &["or "], &["and "], &["==", "!="]];
/// The parts that a filter may have, which limits its depth.
const PARTS_MAX: usize = 100;
/// The exit code for an error while a filter runs.
const FAILED: u8 = 5;

enum Filter {
    Identity,
    Constant(Value),
    /// A field or an element of each result. The flag is jq's `?`: values that cannot be indexed are skipped.
    Index(Box<Filter>, Value, bool),
    /// `.[]`: all elements of each result. The flag is jq's `?`.
    Each(Box<Filter>, bool),
    Binary(Box<Filter>, &'static str, Box<Filter>),
    List(Box<Filter>),
    Object(Vec<(String, Filter)>),
    /// The parts of a text.
    Text(Vec<Filter>),
    Select(Box<Filter>),
    Function(&'static str),
}

/// A recursive descent parser. Its methods return `None` for what is invalid or not supported.
struct Parser<'a> {
    rest: &'a str,
    parts: usize,
}

impl<'a> Parser<'a> {
    /// Consumes `token` and the white space before it, if it comes next. An empty token always matches.
    fn eat(&mut self, token: &str) -> bool {
        self.rest.trim_start().strip_prefix(token).map(|rest| self.rest = rest).is_some()
    }

    fn name(&mut self) -> &'a str {
        let (name, rest) = self.rest.split_at(
            self.rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(self.rest.len()),
        );
        self.rest = rest;
        name
    }

    /// A name, or a plain text in quotes.
    fn key(&mut self) -> Option<String> {
        let Some(rest) = self.rest.strip_prefix('"') else {
            return Some(self.name().to_owned()).filter(|name| !name.is_empty());
        };
        let key;
        (key, self.rest) = rest.split_once('"').filter(|(key, _)| !key.contains('\\'))?;
        Some(key.to_owned())
    }

    /// Parses a filter with the operators from this index of [`PRECEDENCE`] on.
    fn filter(&mut self, level: usize) -> Option<Filter> {
        let Some(operators) = PRECEDENCE.get(level) else { return self.path() };
        let mut left = self.filter(level + 1)?;
        while let Some(token) = operators.iter().find(|token| self.eat(token)) {
            left = Filter::Binary(Box::new(left), token, Box::new(self.filter(level + 1)?));
        }
        Some(left)
    }

    /// Parses a whole filter, and the token `end` after it.
    fn filter_until(&mut self, end: &str) -> Option<Box<Filter>> {
        self.filter(0).filter(|_| self.eat(end)).map(Box::new)
    }

    /// Parses a primary filter with its suffixes: `.name`, `["name"]`, `[0]` and `[]`.
    fn path(&mut self) -> Option<Filter> {
        let mut filter = self.primary()?;
        loop {
            self.parts += 1;
            (self.parts <= PARTS_MAX).then_some(())?;
            let has_dot = self.rest.starts_with('.') && self.eat(".");
            let key: Option<Value> = match self.rest.starts_with('[') && self.eat("[") {
                true if self.eat("]") => None,
                true if self.rest.starts_with('"') => Some(self.key().filter(|_| self.eat("]"))?.into()),
                true => {
                    let token = if self.eat("-") { -1 } else { 1 };
                    Some((token * self.name().parse::<i64>().ok().filter(|_| self.eat("]"))?).into())
                }
                false
                    if has_dot && self.rest.starts_with(|c: char| c.is_alphabetic() || "_\"".contains(c)) =>
                {
                    Some(self.key()?.into())
                }
                false => return (!self.rest.starts_with('.')).then_some(filter),
            };
            let inner = Box::new(filter);
            let is_lenient = self.eat("?");
            filter = match key {
                Some(key) => Filter::Index(inner, key, is_lenient),
                None => Filter::Each(inner, is_lenient),
            };
        }
    }

    /// Parses a filter without operators and suffixes. A leading dot is left for [`Parser::path`].
    fn primary(&mut self) -> Option<Filter> {
        self.rest = self.rest.trim_start();
        self.parts += 1;
        (self.parts <= PARTS_MAX).then_some(())?;
        if self.rest.starts_with('.') {
            return Some(Filter::Identity);
        }
        Some(
            match ["(", "[", "{", "\"", "select(", "map(", ""].into_iter().find(|token| self.eat(token))? {
                "(" => *self.filter_until(")")?,
                "[" => Filter::List(self.filter_until("]")?),
                "select(" => Filter::Select(self.filter_until(")")?),
                "map(" => Filter::List(Box::new(Filter::Binary(
                    Box::new(Filter::Each(Box::new(Filter::Identity), false)),
                    "|",
                    self.filter_until(")")?,
                ))),
                "{" => self.object()?,
                "\"" => self.string()?,
                _ => {
                    let name = self.name();
                    let function = ["length", "keys", "not"]
                        .into_iter()
                        .find(|known| *known == name)
                        .map(Filter::Function);
                    function.or_else(|| serde_json::from_str(name).ok().map(Filter::Constant))?
                }
            },
        )
    }

    /// Parses an object after its opening brace.
    fn object(&mut self) -> Option<Filter> {
        let mut fields = Vec::new();
        while !self.eat("}") {
            if !fields.is_empty() && !self.eat(",") {
                return None;
            }
            self.rest = self.rest.trim_start();
            let key = self.key()?;
            let value = if self.eat(":") {
                self.filter(2)?
            } else {
                Filter::Index(Box::new(Filter::Identity), key.as_str().into(), false)
            };
            fields.push((key, value));
        }
        Some(Filter::Object(fields))
    }

    /// Parses a string after its opening quote, with escapes and `\(...)`.
    fn string(&mut self) -> Option<Filter> {
        let mut parts = Vec::new();
        loop {
            let (plain, rest) = self.rest.split_at(self.rest.find(['"', '\\'])?);
            parts.push(Filter::Constant(plain.into()));
            if let Some(rest) = rest.strip_prefix('"') {
                self.rest = rest;
                return Some(Filter::Text(parts));
            }
            self.rest = rest.get(2..)?;
            parts.push(if rest.starts_with("\\(") {
                *self.filter_until(")")?
            } else {
                Filter::Constant(serde_json::from_str(&format!("\"{}\"", &rest[..2])).ok()?)
            });
        }
    }
}

fn is_truthy(value: &Value) -> bool {
    !matches!(value, Value::Null | Value::Bool(false))
}

fn kind(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

fn raw(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// The outputs of a filter, or jq's error. Their size counts towards the statement's limit on text.
fn evaluate(job: &mut Job<'_>, filter: &Filter, input: &Value) -> Result<Vec<Value>, String> {
    let mut outputs = Vec::new();
    let charge = |job: &mut Job<'_>, value: &Value| {
        job.has_room_for(value.to_string().len()).then_some(()).ok_or_else(String::new)
    };
    match filter {
        Filter::Identity => outputs.push(input.clone()),
        Filter::Constant(value) => outputs.push(value.clone()),
        Filter::Index(inner, key, is_lenient) => {
            for value in evaluate(job, inner, input)? {
                match index(&value, key) {
                    Ok(element) => outputs.push(element),
                    Err(_) if *is_lenient => {}
                    Err(error) => return Err(error),
                }
            }
        }
        Filter::Each(inner, is_lenient) => {
            for value in evaluate(job, inner, input)? {
                match value {
                    Value::Array(items) => outputs.extend(items),
                    Value::Object(table) => outputs.extend(table.into_values()),
                    Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) if *is_lenient => {}
                    Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {
                        return Err(format!("Cannot iterate over {}", kind(&value)));
                    }
                }
            }
        }
        Filter::Binary(left, operator, right) => {
            outputs = evaluate_binary(job, left, operator, right, input)?
        }
        Filter::List(inner) => outputs.push(evaluate(job, inner, input)?.into()),
        Filter::Object(fields) => {
            outputs.push(Map::new().into());
            for (key, filter) in fields {
                let values = evaluate(job, filter, input)?;
                for (mut object, value) in std::mem::take(&mut outputs)
                    .iter()
                    .flat_map(|object| values.iter().map(|value| (object.clone(), value)))
                {
                    object[key] = value.clone();
                    charge(job, &object)?;
                    outputs.push(object);
                }
            }
        }
        Filter::Text(parts) => {
            outputs.push("".into());
            for part in parts {
                let values = evaluate(job, part, input)?;
                let starts = std::mem::take(&mut outputs);
                for text in values
                    .iter()
                    .flat_map(|value| starts.iter().map(|start| Value::from(raw(start) + &raw(value))))
                {
                    charge(job, &text)?;
                    outputs.push(text);
                }
            }
        }
        Filter::Select(condition) => outputs.extend(
            evaluate(job, condition, input)?.iter().filter(|value| is_truthy(value)).map(|_| input.clone()),
        ),
        Filter::Function(name) => outputs.push(call_function(name, input)?),
    }
    outputs.iter().try_for_each(|value| charge(job, value)).map(|()| outputs)
}

/// The field or element of a value; null if it is missing. A negative index counts from the end.
fn index(value: &Value, key: &Value) -> Result<Value, String> {
    match (value, key.as_str()) {
        (Value::Null, _) => Ok(Value::Null),
        (Value::Object(table), Some(name)) => Ok(table.get(name).cloned().unwrap_or_default()),
        (Value::Array(items), None) => {
            let position =
                key.as_i64().map(|index| if index < 0 { index + items.len() as i64 } else { index });
            let item = position.and_then(|position| items.get(usize::try_from(position).ok()?));
            Ok(item.cloned().unwrap_or_default())
        }
        (_, Some(name)) => Err(format!("Cannot index {} with \"{name}\"", kind(value))),
        (_, None) => Err(format!("Cannot index {} with number", kind(value))),
    }
}

/// The outputs of `left operator right`.
fn evaluate_binary(
    job: &mut Job<'_>,
    left: &Filter,
    operator: &str,
    right: &Filter,
    input: &Value,
) -> Result<Vec<Value>, String> {
    let left_values = evaluate(job, left, input)?;
    match operator {
        "," => return Ok([left_values, evaluate(job, right, input)?].concat()),
        "//" if left_values.iter().any(is_truthy) => {
            return Ok(left_values.into_iter().filter(is_truthy).collect());
        }
        "//" => return evaluate(job, right, input),
        _ => {}
    }
    let mut outputs = Vec::new();
    for left_value in left_values {
        match operator {
            "|" => outputs.extend(evaluate(job, right, &left_value)?),
            "or " if is_truthy(&left_value) => outputs.push(true.into()),
            "and " if !is_truthy(&left_value) => outputs.push(false.into()),
            _ => {
                for right_value in evaluate(job, right, input)? {
                    outputs.push(Value::Bool(match operator {
                        "==" => left_value == right_value,
                        "!=" => left_value != right_value,
                        _ => is_truthy(&right_value),
                    }));
                }
            }
        }
    }
    Ok(outputs)
}

/// The result of `not`, `length` or `keys`.
fn call_function(name: &str, input: &Value) -> Result<Value, String> {
    Ok(match (name, input) {
        ("not", _) => (!is_truthy(input)).into(),
        ("length", Value::Null) => 0.into(),
        ("length", Value::String(text)) => text.chars().count().into(),
        ("length", Value::Array(items)) => items.len().into(),
        ("length", Value::Object(table)) => table.len().into(),
        ("keys", Value::Array(items)) => (0..items.len()).collect(),
        ("keys", Value::Object(table)) => {
            table.keys().cloned().collect::<std::collections::BTreeSet<_>>().into_iter().collect()
        }
        _ => return Err(format!("{} has no {name}", kind(input))),
    })
}

pub(super) fn jq(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    let Some(options) = Arguments::read(arguments, "r c M C raw-output compact-output", Flags::Anywhere)
    else {
        return job.usage(USAGE);
    };
    let mut parser = Parser { rest: options.rest.first().unwrap_or(&"."), parts: 0 };
    let Some(filter) = parser.filter_until("").filter(|_| parser.rest.trim().is_empty()) else {
        return job.usage(USAGE);
    };
    let Some(text) = job.read_all(name, options.rest.get(1..).unwrap_or_default()) else { return Ok(2) };
    let mut exit = 0;
    for input in serde_json::Deserializer::from_str(&text).into_iter::<Value>() {
        let outcome =
            input.map_err(|error| error.to_string()).and_then(|input| evaluate(job, &filter, &input));
        job.check_text()?;
        exit = match outcome {
            Ok(values) => {
                for value in values {
                    job.print(&match value.as_str() {
                        Some(text) if options.has("r raw-output") => format!("{text}\n"),
                        _ if options.has("c compact-output") => format!("{value}\n"),
                        _ => format!("{value:#}\n"),
                    });
                }
                0
            }
            Err(problem) => job.fail(&format!("jq: error: {problem}")).max(FAILED),
        };
    }
    Ok(exit)
}
