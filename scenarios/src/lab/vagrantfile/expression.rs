//! Computes the simple expressions of Ruby. Null stands for a value that is not known, and `false` for `nil` too.

use serde_json::{Map, Value};
use sim_core::kernel::SortedMap;

use crate::limits;

/// The most items of a range.
const RANGE_MAX: i64 = limits::VAGRANTFILE_RANGE.max as i64;
/// The binary operators, the weakest first.
const OPERATORS: [&[&str]; 6] =
    [&["...", ".."], &["||"], &["&&"], &["==", "!=", "<=", ">=", "<", ">"], &["+", "-"], &["*", "/", "%"]];

pub(super) type Variables = SortedMap<String, Value>;

pub(super) fn value_of(text: &str, variables: &Variables) -> Value {
    let mut parser = Parser { rest: text, variables, depth: 0 };
    parser.expression().filter(|_| parser.rest.trim().is_empty()).unwrap_or_default()
}

/// The values and the options of a call, with or without parentheses.
pub(super) fn arguments(text: &str, variables: &Variables) -> Option<(Vec<Value>, Map<String, Value>)> {
    let mut parser = Parser { rest: text, variables, depth: 0 };
    let end = if parser.eat("(") { ")" } else { "" };
    parser.items(end).filter(|_| parser.rest.trim().is_empty())
}

struct Parser<'a> {
    rest: &'a str,
    variables: &'a Variables,
    depth: u64,
}

impl<'a> Parser<'a> {
    /// Consumes `token` and the white space before it, if it comes next.
    fn eat(&mut self, token: &str) -> bool {
        self.rest.trim_start().strip_prefix(token).inspect(|rest| self.rest = rest).is_some()
    }

    fn word(&mut self) -> &'a str {
        let rest = self.rest.trim_start();
        let word;
        (word, self.rest) = rest
            .split_at(rest.find(|c: char| !c.is_alphanumeric() && !"_$@".contains(c)).unwrap_or(rest.len()));
        word
    }

    fn expression(&mut self) -> Option<Value> {
        self.depth += 1;
        limits::SHELL_DEPTH.check(self.depth).ok()?;
        let mut value = self.binary(0)?;
        if self.eat("? ") {
            let first = self.expression()?;
            let second = self.eat(":").then(|| self.expression())??;
            value = if value.is_null() {
                value
            } else if value == false {
                second
            } else {
                first
            };
        }
        self.depth -= 1;
        Some(value)
    }

    fn binary(&mut self, level: usize) -> Option<Value> {
        let Some(operators) = OPERATORS.get(level) else { return self.postfix() };
        let mut value = self.binary(level + 1)?;
        while let Some(token) = operators.iter().find(|token| self.eat(token)) {
            value = apply(token, value, self.binary(level + 1)?).unwrap_or_default();
        }
        Some(value)
    }

    fn postfix(&mut self) -> Option<Value> {
        let mut value = self.atom()?;
        loop {
            value = if self.rest.starts_with('[') && self.eat("[") {
                call(&value, "[]", &self.items("]")?.0)
            } else if !self.rest.starts_with("..") && self.rest.starts_with('.') && self.eat(".") {
                let name = self.word();
                self.rest = self.rest.strip_prefix('?').unwrap_or(self.rest);
                call(&value, name, &if self.eat("(") { self.items(")")?.0 } else { Vec::new() })
            } else {
                return Some(value);
            }
            .unwrap_or_default();
        }
    }

    fn atom(&mut self) -> Option<Value> {
        if self.eat("(") {
            self.expression().filter(|_| self.eat(")"))
        } else if self.eat("[") {
            Some(self.items("]")?.0.into())
        } else if self.eat("{") {
            Some(self.items("}")?.1.into())
        } else if self.eat("%w") {
            let (words, rest) = self.rest.get(1..)?.split_once([']', ')', '}'])?;
            self.rest = rest;
            Some(words.split_whitespace().collect())
        } else if self.eat("\"") || self.eat(":\"") {
            self.string()
        } else if self.eat("'") {
            let (text, rest) = self.rest.split_once('\'')?;
            self.rest = rest;
            Some(text.into())
        } else if self.eat(":") {
            Some(self.word().into())
        } else {
            Some(match self.word() {
                "" => return None,
                "true" => true.into(),
                "false" | "nil" => false.into(),
                // No environment variable is set.
                "ENV" => Map::new().into(),
                _ if self.rest.starts_with('(') && self.eat("(") => self.items(")").map(|_| Value::Null)?,
                word => word
                    .parse::<i64>()
                    .map(Value::from)
                    .ok()
                    .or_else(|| self.variables.get(word).cloned())
                    .unwrap_or_default(),
            })
        }
    }

    /// The rest of a string in double quotes.
    fn string(&mut self) -> Option<Value> {
        let mut text = Some(String::new());
        loop {
            let (plain, rest) = self.rest.split_at(self.rest.find(['"', '#', '\\'])?);
            self.rest = rest;
            let more = if self.eat("\"") {
                return Some(text.map(|text| text + plain).into());
            } else if self.eat("#{") {
                as_text(&self.expression().filter(|_| self.eat("}"))?)
            } else {
                self.rest = self.rest.get(if rest.starts_with('#') { 1 } else { 2 }..)?;
                None
            };
            text = text.zip(more).map(|(text, more)| text + plain + &more);
        }
    }

    /// Parses comma-separated values and key-value pairs up to the token `end`, or to the end of the text if that is empty.
    fn items(&mut self, end: &str) -> Option<(Vec<Value>, Map<String, Value>)> {
        let mut values = Vec::new();
        let mut pairs = Map::new();
        while !(if end.is_empty() { self.rest.trim().is_empty() } else { self.eat(end) }) {
            let before = self.rest;
            let word = self.word();
            if !word.is_empty() && self.rest.starts_with(':') && !self.rest.starts_with("::") && self.eat(":")
            {
                pairs.insert(word.to_owned(), self.expression()?);
            } else {
                self.rest = before;
                let value = self.expression()?;
                if self.eat("=>") || self.eat(":") {
                    pairs.insert(as_text(&value)?, self.expression()?);
                } else {
                    values.push(value);
                }
            }
            self.eat(",");
        }
        Some((values, pairs))
    }
}

fn as_text(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned).or(value.as_i64().map(|number| number.to_string()))
}

fn range(first: i64, last: i64) -> Option<Value> {
    (last.checked_sub(first)? < RANGE_MAX).then(|| (first..=last).collect())
}

/// The result of a binary operator. `None` if it is not known.
fn apply(token: &str, left: Value, right: Value) -> Option<Value> {
    match (token, left, right) {
        (_, Value::Null, _) => None,
        ("||" | "&&", left, right) => Some(if (left == false) == (token == "||") { right } else { left }),
        (_, _, Value::Null) => None,
        ("==" | "!=", left, right) => Some(((left == right) == (token == "==")).into()),
        ("+", Value::String(left), Value::String(right)) => Some((left + &right).into()),
        ("+", Value::Array(left), Value::Array(right)) => Some([left, right].concat().into()),
        (_, left, right) => {
            let (left, right) = (left.as_i64()?, right.as_i64()?);
            Some(match token {
                ".." => range(left, right)?,
                "..." => range(left, right.checked_sub(1)?)?,
                "<" | ">=" => ((left < right) == (token == "<")).into(),
                ">" | "<=" => ((left > right) == (token == ">")).into(),
                "+" => left.checked_add(right)?.into(),
                "-" => left.checked_sub(right)?.into(),
                "*" => left.checked_mul(right)?.into(),
                "/" => left.checked_div_euclid(right)?.into(),
                _ => left.checked_rem_euclid(right)?.into(),
            })
        }
    }
}

/// The result of a method call. `None` if it is not known.
fn call(value: &Value, method: &str, arguments: &[Value]) -> Option<Value> {
    Some(match (value, method, arguments) {
        (Value::Object(table), "[]", [key]) => table.get(&as_text(key)?).cloned().unwrap_or(false.into()),
        (Value::Object(table), "fetch", [key, other]) => table.get(&as_text(key)?).unwrap_or(other).clone(),
        (Value::Array(items), "[]", [index]) => items.get(usize::try_from(index.as_u64()?).ok()?)?.clone(),
        (Value::Array(items), "first", []) => items.first()?.clone(),
        (Value::Array(items), "last", []) => items.last()?.clone(),
        (Value::Array(items), "length" | "size" | "count", []) => items.len().into(),
        (_, "freeze" | "to_a", []) if !value.is_object() || method == "freeze" => value.clone(),
        (_, "to_s" | "to_sym", []) => as_text(value)?.into(),
        (_, "to_i", []) => as_text(value)?.parse::<i64>().ok()?.into(),
        (_, "times", []) => range(0, value.as_i64()?.checked_sub(1)?)?,
        (_, "upto", [last]) => range(value.as_i64()?, last.as_i64()?)?,
        _ => return None,
    })
}
