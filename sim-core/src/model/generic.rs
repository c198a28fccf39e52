//! Arithmetic on lists of generic resources (spec scheduler 6.3 to 6.6).
//!
//! A list describes what a node has, what of it is free, or what a task holds: one discrete entry per kind, or one
//! named entry per item. Lists that mix the two are treated as SwarmKit treats them, because they occur when a node's
//! description changes while tasks run.
use std::fmt;

use super::GenericResource;
use super::GenericResource::{Discrete, Named};
use super::csv::{QuoteError, csv_fields};

/// Subtracts `taken` from `available`. A discrete entry that is used up disappears; an entry whose type has changed
/// in the meantime stays as it is.
pub fn consume(available: &mut Vec<GenericResource>, taken: &[GenericResource]) {
    available.retain_mut(|entry| !taken.iter().any(|taken| take_from(entry, taken)));
}

/// Returns true if the entry is to be removed.
fn take_from(entry: &mut GenericResource, taken: &GenericResource) -> bool {
    match (entry, taken) {
        (Discrete { kind, value }, Discrete { kind: taken_kind, value: amount }) if kind == taken_kind => {
            *value -= amount;
            *value <= 0
        }
        (entry @ Named { .. }, taken @ Named { .. }) => entry == taken,
        (Discrete { .. } | Named { .. }, _) => false,
    }
}

/// True if `available` can satisfy one entry of a reservation. A named entry cannot be reserved, and a kind that the
/// node lacks does not satisfy even the amount 0. The first entry of a kind determines its type.
#[must_use]
pub fn has_enough(available: &[GenericResource], wanted: &GenericResource) -> bool {
    let Discrete { kind, value: amount } = wanted else { return false };
    match entries(available, kind).next() {
        None => false,
        Some(Discrete { value, .. }) => amount <= value,
        Some(Named { .. }) => *amount <= entries(available, kind).count() as i64,
    }
}

/// True if the node still has what a task holds. The constraint enforcer checks this.
#[must_use]
pub fn has_resource(available: &[GenericResource], held: &GenericResource) -> bool {
    for entry in entries(available, held.kind()) {
        match (entry, held) {
            (Discrete { value, .. }, Discrete { value: amount, .. }) => return amount <= value,
            (Named { value, .. }, Named { value: name, .. }) if value != name => {}
            (Named { .. }, Named { .. }) => return true,
            (Discrete { .. } | Named { .. }, _) => return false,
        }
    }
    false
}

/// Takes the reserved resources from `available` and returns them. If one entry cannot be satisfied at all, nothing
/// is taken for any entry, and the task holds nothing.
pub fn claim(available: &mut Vec<GenericResource>, reserved: &[GenericResource]) -> Vec<GenericResource> {
    let mut selected = Vec::new();
    for wanted in reserved {
        let Some(entries) = select(available, wanted) else { return Vec::new() };
        selected.extend(entries);
    }
    consume(available, &selected);
    selected
}

/// The resources for one entry of a reservation. The entries before it have not been subtracted from `available` yet.
fn select(available: &[GenericResource], wanted: &GenericResource) -> Option<Vec<GenericResource>> {
    let Discrete { kind, value: amount } = wanted else { return None };
    let mut selected = Vec::new();
    for entry in entries(available, kind) {
        match entry {
            Discrete { value, .. } => {
                if value >= amount && *amount != 0 {
                    selected.push(wanted.clone());
                }
                return Some(selected);
            }
            Named { .. } => {
                selected.push(entry.clone());
                // Compared after the push, so the amount 0 takes all entries of the kind.
                if selected.len() as i64 == *amount {
                    return Some(selected);
                }
            }
        }
    }
    (!selected.is_empty()).then_some(selected)
}

/// Returns what a task held, then brings the list in line with the node's description.
pub fn reclaim(
    available: &mut Vec<GenericResource>,
    held: &[GenericResource],
    described: &[GenericResource],
) {
    give_back(available, held);
    sanitize(available, described);
}

/// Returns what a task held. A kind whose type has changed is skipped; named entries may become duplicates.
pub fn give_back(available: &mut Vec<GenericResource>, held: &[GenericResource]) {
    for returned in held {
        let Discrete { kind, value: amount } = returned else {
            available.push(returned.clone());
            continue;
        };
        match entries(available, kind).count() {
            0 => available.push(returned.clone()),
            1 => {
                let entry = available.iter_mut().find(|entry| entry.kind() == kind).expect("counted above");
                if let Discrete { value, .. } = entry {
                    *value += amount;
                }
            }
            _ => {}
        }
    }
}

/// Drops or replaces entries that contradict the node's description, since a user may have changed it. Replacements
/// go to the end, once per kind.
pub fn sanitize(available: &mut Vec<GenericResource>, described: &[GenericResource]) {
    let mut replaced: Vec<String> = Vec::new();
    let mut replacements = Vec::new();
    available.retain(|entry| {
        let fate = verdict(entry, described);
        if fate != EntryFate::Sane && !replaced.iter().any(|kind| kind == entry.kind()) {
            replaced.push(entry.kind().to_owned());
            if fate == EntryFate::Replace {
                replacements.extend(entries(described, entry.kind()).cloned());
            }
        }
        fate == EntryFate::Sane
    });
    available.append(&mut replacements);
}

/// What happens to an available entry.
#[derive(PartialEq)]
enum EntryFate {
    Sane,
    Drop,
    Replace,
}

fn verdict(entry: &GenericResource, described: &[GenericResource]) -> EntryFate {
    let mut of_kind = entries(described, entry.kind());
    match entry {
        Discrete { value, .. } => match (of_kind.next(), of_kind.next()) {
            (Some(Discrete { value: whole, .. }), None) if value <= whole => EntryFate::Sane,
            _ => EntryFate::Replace,
        },
        Named { value, .. } => {
            for candidate in of_kind {
                match candidate {
                    Discrete { .. } => return EntryFate::Replace,
                    Named { value: name, .. } if name == value => return EntryFate::Sane,
                    Named { .. } => {}
                }
            }
            EntryFate::Drop
        }
    }
}

fn entries<'a>(list: &'a [GenericResource], kind: &str) -> impl Iterator<Item = &'a GenericResource> {
    list.iter().filter(move |entry| entry.kind() == kind)
}

/// Why a text does not describe generic resources.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GenericResourceError(String);

impl fmt::Display for GenericResourceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "could not parse GenericResource: {}", self.0)
    }
}

impl std::error::Error for GenericResourceError {}

/// Parses `gpu=2,fpga=a,fpga=b`, the form used on a command line: one record of comma-separated values. Kinds keep
/// the order in which they first occur.
pub fn parse(text: &str) -> Result<Vec<GenericResource>, GenericResourceError> {
    if text.contains('\n') {
        return error("a line break is not allowed");
    }
    if text.is_empty() {
        return error("it is empty");
    }
    let terms = csv_fields(text).or_else(|wrong| match wrong {
        QuoteError::InsideField => error("a quote stands inside a field"),
        QuoteError::TextBehind => error("a quoted field goes on behind its closing quote"),
        QuoteError::Unclosed => error("a quoted field has no closing quote"),
    })?;
    let mut kinds: Vec<(String, Vec<String>)> = Vec::new();
    for term in terms {
        let Some((kind, value)) = term.split_once('=').filter(|(_, value)| !value.contains('=')) else {
            return error(&format!("'{term}' is not of the form kind=value"));
        };
        let (kind, value) = (kind.trim(), value.trim().to_owned());
        match kinds.iter_mut().find(|(known, _)| known == kind) {
            Some((_, values)) => values.push(value),
            None => kinds.push((kind.to_owned(), vec![value])),
        }
    }
    let lists = kinds.into_iter().map(|(kind, values)| resources_of(&kind, &values));
    lists.collect::<Result<Vec<_>, _>>().map(|lists| lists.concat())
}

fn resources_of(kind: &str, values: &[String]) -> Result<Vec<GenericResource>, GenericResourceError> {
    let integers = values.iter().filter_map(|value| value.parse::<i64>().ok()).collect::<Vec<_>>();
    match (integers.as_slice(), values.len()) {
        ([value], 1) if *value < 0 => error(&format!("the amount of '{kind}' is negative")),
        ([value], 1) => Ok(vec![Discrete { kind: kind.to_owned(), value: *value }]),
        ([], _) => {
            let name = |value: &String| Named { kind: kind.to_owned(), value: value.clone() };
            Ok(values.iter().map(name).collect())
        }
        _ => error(&format!("'{kind}' has both an amount and further values")),
    }
}

fn error<T>(problem: &str) -> Result<T, GenericResourceError> {
    Err(GenericResourceError(problem.to_owned()))
}

#[cfg(test)]
mod tests;
