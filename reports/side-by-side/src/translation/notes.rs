//! Lists of what was assumed, what was left out, and what gets no figures.

use reports::{on_one_line, phrases};
use sim_core::kernel::SortedSet;

/// A remark, with the names of what it is about.
#[derive(Clone, Debug)]
struct Note {
    remark: String,
    names: SortedSet<String>,
    /// True if it can decide a figure of this run. The others are details.
    is_highlighted: bool,
}

/// Remarks in the order in which they first came up.
#[derive(Clone, Debug, Default)]
pub(crate) struct Notes(Vec<Note>);

impl Notes {
    /// Adds a detail. The name is empty if it is about the whole run.
    pub(crate) fn add(&mut self, remark: &str, name: &str) {
        self.note(remark, name);
    }

    /// Adds a remark that every reader has to see.
    pub(crate) fn highlight(&mut self, remark: &str, name: &str) {
        self.note(remark, name).is_highlighted = true;
    }

    /// Finds or adds the note with this remark, and adds `name` to it unless that is empty.
    fn note(&mut self, remark: &str, name: &str) -> &mut Note {
        let index = self.0.iter().position(|known| known.remark == remark).unwrap_or_else(|| {
            self.0.push(Note { remark: remark.to_owned(), names: SortedSet::new(), is_highlighted: false });
            self.0.len() - 1
        });
        self.0[index].names.extend(Some(name.to_owned()).filter(|name| !name.is_empty()));
        &mut self.0[index]
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// True if a remark is about this name.
    pub(crate) fn mentions(&self, name: &str) -> bool {
        self.0.iter().any(|note| note.names.contains(name))
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, &SortedSet<String>)> {
        self.0.iter().map(|note| (note.remark.as_str(), &note.names))
    }

    /// Each remark with its names: `volumes (db and cache)`.
    pub(crate) fn phrases(&self, with_details: bool) -> Vec<String> {
        let phrase = |Note { remark, names, .. }: &Note| match names.is_empty() {
            true => on_one_line(remark),
            false => on_one_line(&format!("{remark} ({})", phrases::list(names.iter().cloned()))),
        };
        self.0.iter().filter(|note| with_details || note.is_highlighted).map(phrase).collect()
    }
}
