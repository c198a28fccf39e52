//! The parameter `filters` of list requests.
use regex_lite::Regex;
use serde_json::{Map, Value};
pub(crate) use sim_core::client::container::has_label;

use crate::http::{Request, Response};

/// Pairs of a filter's name and one of its values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Filters(pub(crate) Vec<(String, String)>);

impl Filters {
    /// Reads either form that clients send: `{"name": ["web"]}` or `{"name": {"web": true}}`.
    pub(crate) fn of(request: &Request) -> Result<Self, Response> {
        let Some(text) = request.parameter("filters") else { return Ok(Filters::default()) };
        let invalid = || Response::error(400, "invalid filter");
        let names: Option<Map<String, Value>> = serde_json::from_str(text).map_err(|_| invalid())?;
        let mut filters = Vec::new();
        for (name, values) in names.unwrap_or_default() {
            let values: Option<Vec<String>> = match values {
                Value::Array(list) => list.iter().map(|value| value.as_str().map(str::to_owned)).collect(),
                Value::Object(set) => {
                    let chosen = set.into_iter().filter(|(_, is_set)| *is_set != false);
                    chosen.map(|(value, is_set)| is_set.is_boolean().then_some(value)).collect()
                }
                Value::Null => Some(Vec::new()),
                Value::String(_) | Value::Bool(_) | Value::Number(_) => None,
            };
            filters.extend(values.ok_or_else(invalid)?.into_iter().map(|value| (name.clone(), value)));
        }
        Ok(Filters(filters))
    }

    /// Reads the filters of a request that supports only these.
    pub(crate) fn among(request: &Request, known: &[&str]) -> Result<Self, Response> {
        let filters = Filters::of(request)?;
        if let Some((name, _)) = filters.0.iter().find(|(name, _)| !known.contains(&name.as_str())) {
            return Err(Response::error(400, &format!("invalid filter '{name}'")));
        }
        Ok(filters)
    }

    /// Reads the filters of a request to prune containers or networks.
    pub(crate) fn of_prune(request: &Request) -> Result<Self, Response> {
        let filters = Filters::among(request, &["label", "label!", "until"])?;
        match filters.contains("until") {
            true => Err(Response::error(501, "the filter \"until\" is not simulated here")),
            false => Ok(filters),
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
        let is_first_true = self.values(name).next().is_some_and(is_true);
        self.check(name, |value| {
            matches!(value, "true" | "1" | "false" | "0") && is_true(value) == is_first_true
        })
    }

    /// True if an object matches every `label`, not every `label!`, and at least one value of each other filter.
    pub(crate) fn accept(&self, matches: impl Fn(&str, &str) -> bool) -> bool {
        self.0.iter().all(|(name, value)| match name.as_str() {
            "label" => matches(name, value),
            "label!" => !self.values(name).all(|value| matches(name, value)),
            _ => self.0.iter().any(|(other, value)| other == name && matches(name, value)),
        })
    }
}

/// True if a part of the name matches a regular expression. As in docker, an invalid one matches nothing.
pub(crate) fn name_matches(name: &str, pattern: &str) -> bool {
    Regex::new(pattern).is_ok_and(|pattern| pattern.is_match(name))
}

/// Parses the value of a boolean filter.
pub(crate) fn is_true(value: &str) -> bool {
    matches!(value, "true" | "1")
}
