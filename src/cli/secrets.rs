//! Masks the secrets of the command's inputs wherever an output quotes them.
//!
//! The lines of commands and errors are masked where they are made. But a secret also travels alone, as in an error of docker or the
//! address of a volume. So every input that the program reads is searched by the rule of `masking`, and all that it prints or writes
//! for display passes through [`Masked`].
mod known;

use std::borrow::Cow;
use std::io::{self, Write};
use std::sync::{Mutex, MutexGuard, PoisonError};

use masking::Secret;
use scenarios::Scenario;
use scenarios::lab::{Exchange, Printed};
use scenarios::runner::RunOutcome;
use sim_core::model::{Fact, FactRecord};

use self::known::Known;

/// A writer masks and passes on what it has collected once that is so long.
const BUFFER_BYTES: usize = 1 << 16;

static KNOWN: Mutex<Known> = Mutex::new(Known::new());

/// Notes the secrets of a file that the program has read.
pub(crate) fn learn_file(bytes: &[u8]) {
    // That is enough of UTF-16 for names and most passwords.
    learn(&String::from_utf8_lossy(bytes).replace('\0', ""));
}

/// Notes the secrets of the commands of a scenario, which may come from its parameters.
pub(crate) fn learn_scenario(scenario: &Scenario) {
    learn(&scenario.typed_lines().join("\n"));
    if masking::is_revealed() {
        return;
    }

    // A script can put a secret anywhere into its commands, so those make nothing public.
    let mut known = known();
    for line in scenario.expanded_lines() {
        for Secret { value, name_start } in masking::find(line) {
            known.add(&line[name_start..value.start], &line[value]);
        }
        known.add_expanded(line);
    }
}

/// Notes the secrets of any input, and of the environment variables that it refers to.
pub(crate) fn learn(text: &str) {
    if masking::is_revealed() {
        return;
    }
    let secrets = masking::find_in_file(text);
    let public = masking::replaced(text, &secrets).into_owned();
    let mut known = known();
    for Secret { value, name_start } in secrets {
        known.add(&text[name_start..value.start], &text[value]);
    }
    for reference in text.split('$').skip(1).map(|rest| rest.trim_start_matches('{')) {
        let name =
            reference.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next().unwrap_or_default();
        if masking::is_credential_name(name)
            && let Ok(value) = std::env::var(name)
            && masking::may_be_secret(name, &value)
        {
            known.add("", &value);
        }
    }
    known.add_public(&public);
}

/// Lets outputs show a text as it is: one that the user has asked for, or the code of the page.
pub(crate) fn allow(text: &str) {
    known().allow(text);
}

/// Lets outputs show what the commands and scripts of a run have asked the simulated docker to print.
pub(crate) fn allow_output_of(outcome: &RunOutcome) {
    if !known().is_empty() {
        outcome.recording.facts.iter().for_each(allow_answer);
        let session = outcome.simulation.view().setup().shell.as_ref();
        allow_printed(session.map_or(&[], |session| &session.exchanges));
    }
}

/// Likewise for one command.
pub(crate) fn allow_answer(record: &FactRecord) {
    if let Fact::Answer { stdout, .. } = &record.fact {
        allow(stdout);
    }
}

/// Likewise for the lab shell.
pub(crate) fn allow_printed(exchanges: &[Exchange]) {
    for piece in exchanges.iter().flat_map(|exchange| &exchange.output) {
        if let Printed::Out(text) = piece {
            allow(text);
        }
    }
}

/// True if a scenario or a script may contain a secret, by the rule or because an input had it as one.
pub(crate) fn are_in(text: &str) -> bool {
    masking::may_contain_secret(text) || matches!(mask(text), Cow::Owned(_))
}

/// A text without the known secrets.
pub(crate) fn mask(text: &str) -> Cow<'_, str> {
    match masked(text.as_bytes()) {
        Some(masked) => Cow::Owned(String::from_utf8_lossy(&masked).into_owned()),
        None => Cow::Borrowed(text),
    }
}

fn known() -> MutexGuard<'static, Known> {
    KNOWN.lock().unwrap_or_else(PoisonError::into_inner)
}

/// `None` if there is nothing to mask.
fn masked(text: &[u8]) -> Option<Vec<u8>> {
    if masking::is_revealed() { None } else { known().mask(text) }
}

/// A buffered writer that masks the known secrets. Flush it only at the end of a line or of the text.
pub(crate) struct Masked<W: Write> {
    inner: W,
    pending: Vec<u8>,
}

impl<W: Write> Masked<W> {
    pub(crate) fn new(inner: W) -> Self {
        Masked { inner, pending: Vec::new() }
    }

    fn pass_on(&mut self, length: usize) -> io::Result<()> {
        let text = &self.pending[..length];
        let written = self.inner.write_all(masked(text).as_deref().unwrap_or(text));
        self.pending.drain(..length);
        written
    }
}

impl<W: Write> Write for Masked<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.pending.extend_from_slice(bytes);
        // No secret has a line break, so none is cut in two there.
        if self.pending.len() >= BUFFER_BYTES
            && let Some(last_break) = bytes.iter().rposition(|byte| *byte == b'\n')
        {
            self.pass_on(self.pending.len() - bytes.len() + last_break + 1)?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.pass_on(self.pending.len())?;
        self.inner.flush()
    }
}
