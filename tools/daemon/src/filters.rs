//! Filters of lists.
use serde_json::Value;

use crate::http::{Request, Response};

/// True if an object matches one value of each filter, and all labels.
pub(crate) fn matches(filters: &[(String, String)], matches_one: impl Fn(&str, &str) -> bool) -> bool {
    filters.iter().all(|(filter, value)| {
        let mut values = filters.iter().filter(|(other, _)| other == filter);
        if filter == "label" {
            matches_one(filter, value)
        } else {
            values.any(|(_, value)| matches_one(filter, value))
        }
    })
}

/// True if there is a label as a filter describes it: `NAME` or `NAME=VALUE`.
pub(crate) fn has_label(labels: &Value, wanted: &str) -> bool {
    let (name, value) = wanted.split_once('=').map_or((wanted, None), |(name, value)| (name, Some(value)));
    labels.get(name).is_some_and(|label| value.is_none_or(|value| label == value))
}

/// The filters of a request that removes what nothing uses. Only labels are simulated there.
pub(crate) fn of_prune(request: &Request) -> Result<Vec<(String, String)>, Response> {
    let filters = request.filters()?;
    match filters.iter().find(|(filter, _)| filter != "label") {
        Some((filter, _)) => {
            Err(Response::error(501, &format!("the filter {filter:?} is not simulated here")))
        }
        None => Ok(filters),
    }
}

/// Refuses filters that are not among the known ones.
pub(crate) fn check(filters: &[(String, String)], known: &[&str]) -> Result<(), Response> {
    match filters.iter().find(|(filter, _)| !known.contains(&&**filter)) {
        Some((filter, _)) => Err(Response::error(400, &format!("invalid filter '{filter}'"))),
        None => Ok(()),
    }
}
