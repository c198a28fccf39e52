//! Lists of what was assumed, and of what was left out.
use std::collections::BTreeSet;

use reports::{on_one_line, phrases};

/// Remarks in the order in which they first came up, each with the names of what it is about.
#[derive(Clone, Debug, Default)]
pub(crate) struct Notes(Vec<(String, BTreeSet<String>)>);

impl Notes {
    /// Adds a remark. The name is empty if it is about the whole run.
    pub(crate) fn add(&mut self, remark: &str, name: &str) {
        let place = self.0.iter().position(|(known, _)| known == remark).unwrap_or_else(|| {
            self.0.push((remark.to_owned(), BTreeSet::new()));
            self.0.len() - 1
        });
        self.0[place].1.extend(Some(name.to_owned()).filter(|name| !name.is_empty()));
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, &BTreeSet<String>)> {
        self.0.iter().map(|(remark, names)| (remark.as_str(), names))
    }

    /// Each remark with its names: `volumes (db and cache)`.
    pub(crate) fn phrases(&self) -> Vec<String> {
        let phrase = |(remark, names): (&str, &BTreeSet<String>)| match names.is_empty() {
            true => on_one_line(remark),
            false => on_one_line(&format!("{remark} ({})", phrases::list(names.iter().cloned()))),
        };
        self.iter().map(phrase).collect()
    }
}
