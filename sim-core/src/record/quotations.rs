//! What facts quote of a user's input, and how it is concealed.
use std::borrow::Cow;

use super::Recording;
use crate::model::{Fact, FactRecord};
use crate::volumes::DataNote;

/// A fact as reports get it: the line of a command has no secrets. The hash of a run covers the line as it was typed.
#[must_use]
pub fn as_displayed(record: &FactRecord) -> Cow<'_, FactRecord> {
    if let Fact::Command { command, host, line } = &record.fact
        && let Cow::Owned(masked) = masking::mask(line)
    {
        let fact = Fact::Command { command: *command, host: *host, line: masked.into() };
        return Cow::Owned(FactRecord { fact, ..record.clone() });
    }
    Cow::Borrowed(record)
}

/// The facts and the notes on data. They quote flags, labels and the addresses of volumes.
pub fn quoting_facts(recording: &mut Recording) -> (&mut [FactRecord], &mut [DataNote]) {
    (&mut recording.facts, &mut recording.census.volumes.notes)
}
