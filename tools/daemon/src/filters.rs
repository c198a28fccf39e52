//! The parameter `filters` of list requests.
use serde_json::Value;
use sim_core::model::Labels;

use crate::http::{Request, Response};

/// Pairs of a filter's name and one of its values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Filters(pub(crate) Vec<(String, String)>);

impl Filters {
    /// Reads either form that clients send: `{"name": ["web"]}` or `{"name": {"web": true}}`.
    pub(crate) fn of(request: &Request) -> Result<Self, Response> {
        let Some(text) = request.parameter("filters") else { return Ok(Filters::default()) };
        let invalid = || Response::error(400, "invalid filter");
        let Ok(Value::Object(names)) = serde_json::from_str(text) else { return Err(invalid()) };
        let mut filters = Vec::new();
        for (name, values) in names {
            let values: Vec<String> = match values {
                Value::Array(list) => list.iter().filter_map(Value::as_str).map(str::to_owned).collect(),
                Value::Object(set) => {
                    set.into_iter().filter(|(_, is_set)| *is_set != false).map(|(value, _)| value).collect()
                }
                Value::String(value) => vec![value],
                Value::Null | Value::Bool(_) | Value::Number(_) => return Err(invalid()),
            };
            filters.extend(values.into_iter().map(|value| (name.clone(), value)));
        }
        Ok(Filters(filters))
    }

    /// Reads the filters of a request that supports only these.
    pub(crate) fn among(request: &Request, known: &[&str]) -> Result<Self, Response> {
        let filters = Filters::of(request)?;
        match filters.0.iter().find(|(name, _)| !known.contains(&name.as_str())) {
            Some((name, _)) => Err(Response::error(400, &format!("invalid filter '{name}'"))),
            None => Ok(filters),
        }
    }

    /// Reads the filters of a prune request, of which only `label` is simulated.
    pub(crate) fn of_prune(request: &Request) -> Result<Self, Response> {
        let filters = Filters::of(request)?;
        match filters.0.iter().find(|(name, _)| name != "label") {
            Some((name, _)) => {
                Err(Response::error(501, &format!("the filter {name:?} is not simulated here")))
            }
            None => Ok(filters),
        }
    }

    pub(crate) fn contains(&self, name: &str) -> bool {
        self.0.iter().any(|(known, _)| known == name)
    }

    pub(crate) fn values<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        self.0.iter().filter(move |(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    /// Refuses the values of a filter that are not valid.
    pub(crate) fn check(&self, name: &str, is_valid: impl Fn(&str) -> bool) -> Result<(), Response> {
        match self.values(name).find(|value| !is_valid(value)) {
            Some(value) => Err(Response::error(400, &format!("invalid filter '{name}={value}'"))),
            None => Ok(()),
        }
    }

    pub(crate) fn check_boolean(&self, name: &str) -> Result<(), Response> {
        self.check(name, |value| matches!(value, "true" | "1" | "false" | "0"))
    }

    /// True if an object matches every label, and at least one value of each other filter.
    pub(crate) fn accept(&self, matches: impl Fn(&str, &str) -> bool) -> bool {
        self.0.iter().all(|(name, value)| match name.as_str() {
            "label" => matches(name, value),
            _ => self.0.iter().any(|(other, value)| other == name && matches(name, value)),
        })
    }
}

/// Evaluates a label filter: `NAME` or `NAME=VALUE`.
pub(crate) fn has_label(labels: &Labels, filter: &str) -> bool {
    match filter.split_once('=') {
        Some((name, value)) => labels.get(name).is_some_and(|label| label == value),
        None => labels.contains_key(filter),
    }
}

/// Matches a substring with the optional anchors `^` and `$`. In docker, names of containers begin with a slash.
pub(crate) fn name_matches(name: &str, pattern: &str) -> bool {
    let (from_start, pattern) = pattern.strip_prefix('^').map_or((false, pattern), |rest| (true, rest));
    let pattern = pattern.trim_start_matches('/');
    let (to_end, pattern) = pattern.strip_suffix('$').map_or((false, pattern), |rest| (true, rest));
    match (from_start, to_end) {
        (true, true) => name == pattern,
        (true, false) => name.starts_with(pattern),
        (false, true) => name.ends_with(pattern),
        (false, false) => name.contains(pattern),
    }
}

/// Parses the value of a boolean filter.
pub(crate) fn is_true(value: &str) -> bool {
    matches!(value, "true" | "1")
}
