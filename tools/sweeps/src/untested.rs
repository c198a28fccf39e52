//! What the runs of a sweep have not tested, as one list.
use reports::Text;
use reports::analysis::untested::{Untested, UntestedKind};
use reports::formats::untested::{UNTESTED_MAX, untested_section};
use reports::locale::Locale;
use serde_json::Value;
use sim_core::kernel::SortedMap;

/// The lists of several runs of one file. An entry is worded as in the first run that has it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct UntestedRuns {
    runs: usize,
    /// Each entry with the number of its runs, by line, kind, subject, and its place among the entries of a run that share these.
    entries: SortedMap<(usize, UntestedKind, String, usize), (Untested, usize)>,
}

impl UntestedRuns {
    /// The list of a single run.
    #[must_use]
    pub fn of_run(list: Vec<Untested>) -> Self {
        let mut places: SortedMap<_, usize> = SortedMap::new();
        let mut entries = SortedMap::new();
        for entry in list {
            let place = places.entry((entry.line, entry.kind, entry.subject.clone())).or_default();
            *place += 1;
            entries.insert((entry.line, entry.kind, entry.subject.clone(), *place), (entry, 1));
        }
        UntestedRuns { runs: 1, entries }
    }

    /// Adds further runs of the same file.
    pub fn append(&mut self, later: UntestedRuns) {
        self.runs += later.runs;
        for (key, (entry, runs)) in later.entries {
            self.entries.entry(key).or_insert((entry, 0)).1 += runs;
        }
    }

    /// A sweep may choose among images, and draws rare failures only with some seeds. So these are not even listed if any run has
    /// used them.
    fn listed(&self) -> impl Iterator<Item = &(Untested, usize)> {
        let may_vary = |kind| matches!(kind, UntestedKind::Image | UntestedKind::FailureProcess);
        self.entries.values().filter(move |(entry, runs)| *runs == self.runs || !may_vary(entry.kind))
    }

    /// True if no run has tested what this entry is about.
    #[must_use]
    pub fn is_in_every_run(&self, entry: &Untested) -> bool {
        let first = (entry.line, entry.kind, entry.subject.clone(), 1);
        self.entries.get(&first).is_some_and(|(_, runs)| *runs == self.runs)
    }

    /// True if there is something that no run has tested.
    #[must_use]
    pub fn has_gap(&self) -> bool {
        self.entries.values().any(|(_, runs)| *runs == self.runs)
    }

    /// The section `Not tested`, for the file with this name. Empty if the list is.
    #[must_use]
    pub fn text(&self, file: &str) -> Text {
        untested_section(&self.entries(file), UNTESTED_MAX, Locale::ENGLISH)
    }

    /// The list for the file with this name. An entry that only some runs have says how many.
    pub(crate) fn entries(&self, file: &str) -> Vec<Untested> {
        let mut entries = Vec::new();
        for (mut entry, runs) in self.listed().cloned() {
            if !entry.is_inherited {
                file.clone_into(&mut entry.file);
            }
            if runs < self.runs {
                entry.problem += &format!(" (in {runs} of {} runs)", self.runs);
            }
            entries.push(entry);
        }
        entries
    }

    /// The text of `untested.json`.
    #[must_use]
    pub fn json(&self) -> String {
        let mut objects = Vec::new();
        for (entry, runs) in self.listed() {
            let mut object = entry.json();
            object["runs"] = (*runs).into();
            objects.push(object);
        }
        format!("{:#}\n", Value::Array(objects))
    }
}
