//! The notes that stand for extended faults in a released timeline.
//!
//! A note is recognized by its text, so equal set-ups give equal runs, and the entries of a timeline can be copied, moved and
//! left out like all others. If two notes would read alike, the later one gets a number, which its fact does not have.
use std::collections::BTreeMap;
use std::sync::Arc;

use super::faults::{ExtendedFault, released};
use crate::model::setup::{Extensions, Stimulus};
use crate::model::{FaultKind, Place};

/// The meaning of notes, by their texts in the timeline.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Notes(BTreeMap<Arc<str>, Meaning>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Meaning {
    /// The text of its fact.
    pub(super) text: Arc<str>,
    /// None for an author's note that merely reads like a fault.
    pub(super) fault: Option<Arc<ExtendedFault>>,
    /// For the end of a fault with a duration, the note of that fault.
    pub(super) ends: Option<Stimulus>,
}

impl Notes {
    pub(super) const NONE: Notes = Notes(BTreeMap::new());

    pub(super) fn get(&self, stimulus: &Stimulus) -> Option<&Meaning> {
        let Stimulus::Note(text) = stimulus else { return None };
        self.0.get(text)
    }

    fn add(&mut self, meaning: Meaning) -> Stimulus {
        let (mut key, mut number) = (Arc::clone(&meaning.text), self.0.len());
        while self.0.contains_key(&key) {
            number += 1;
            key = format!("{} ({number})", meaning.text).into();
        }
        self.0.insert(Arc::clone(&key), meaning);
        Stimulus::Note(key)
    }
}

impl Extensions {
    /// Returns the stimulus that applies a fault, for the timeline of this set-up and its clones. `name` gives the names of
    /// hosts and zones.
    pub fn add_fault(&mut self, fault: ExtendedFault, name: &dyn Fn(Place) -> String) -> Stimulus {
        self.notes.add(Meaning { text: fault.words(name).into(), fault: Some(Arc::new(fault)), ends: None })
    }

    /// Returns the stimulus that ends the fault of another one, and leaves other faults of the same targets in force. `None`
    /// if `of` is not an extended fault, or is a repair.
    pub fn add_end_of_fault(&mut self, of: &Stimulus, name: &dyn Fn(Place) -> String) -> Option<Stimulus> {
        let repair = self.fault_of(of)?.repair()?;
        let (text, ends) = (repair.words(name).into(), Some(of.clone()));
        Some(self.notes.add(Meaning { text, fault: Some(Arc::new(repair)), ends }))
    }

    /// The extended fault for which a stimulus stands, if any.
    #[must_use]
    pub fn fault_of(&self, stimulus: &Stimulus) -> Option<&ExtendedFault> {
        self.notes.get(stimulus)?.fault.as_deref()
    }

    /// True if a stimulus ends an extended fault that was given a duration.
    #[must_use]
    pub fn is_end_of_fault(&self, stimulus: &Stimulus) -> bool {
        self.notes.get(stimulus).is_some_and(|meaning| meaning.ends.is_some())
    }
}

/// The stimulus that applies a fault, for a timeline that goes with these extensions. `name` gives the names of hosts and zones.
pub fn fault_stimulus(
    fault: FaultKind,
    extensions: &mut Extensions,
    name: &dyn Fn(Place) -> String,
) -> Stimulus {
    match released(fault) {
        Ok(fault) => Stimulus::Fault(Arc::new(fault)),
        Err(fault) => extensions.add_fault(fault, name),
    }
}

/// The stimulus that ends the fault of another one, which has this index in the timeline. None if nothing ends it.
pub fn end_stimulus(
    (of, beginning): (usize, &Stimulus),
    extensions: &mut Extensions,
    name: &dyn Fn(Place) -> String,
) -> Option<Stimulus> {
    match released(fault_of(beginning, extensions)?.repair()?) {
        Ok(fault) => Some(Stimulus::Healing { of, fault: Arc::new(fault) }),
        Err(_) => extensions.add_end_of_fault(beginning, name),
    }
}

/// The stimulus for an author's note, which is never taken for a fault.
pub fn note_stimulus(text: &str, extensions: &mut Extensions) -> Stimulus {
    match text.starts_with("fault: ") || text.starts_with("repair: ") {
        true => extensions.notes.add(Meaning { text: text.into(), fault: None, ends: None }),
        false => Stimulus::Note(text.into()),
    }
}

/// The fault or repair that a stimulus applies, if any.
#[must_use]
pub fn fault_of(stimulus: &Stimulus, extensions: &Extensions) -> Option<FaultKind> {
    match stimulus {
        Stimulus::Fault(fault) | Stimulus::Healing { fault, .. } => Some((&**fault).into()),
        Stimulus::Note(_) => extensions.fault_of(stimulus).map(FaultKind::from),
        Stimulus::Commands { .. } | Stimulus::Traffic(_) => None,
    }
}
