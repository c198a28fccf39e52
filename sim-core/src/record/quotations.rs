//! Lets a reader conceal the settings that a recording quotes.
use super::Recording;
use crate::model::ExtendedRecord;
use crate::volumes::DataNote;

/// The extended facts and the notes on data. They quote flags, labels and the addresses of volumes.
pub fn quoting_facts(recording: &mut Recording) -> (&mut [ExtendedRecord], &mut [DataNote]) {
    (&mut recording.census.extended_facts, &mut recording.census.volumes.notes)
}
