//! What a shell remembers: its variables, and the streams of the commands in progress.
use std::collections::{BTreeMap, BTreeSet};

/// Which shell runs a script. Each has the extensions of the one before.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Dialect {
    /// `sh`, which may be any shell, or `dash`. What shells do differently is refused.
    #[default]
    Posix,
    /// The `ash` of BusyBox: `echo -e`, `[[`, `==`, `let`, `++`, `&>` and `$RANDOM`.
    BusyBox,
    /// `bash`: `{1..5}`, `((...))` and `<<<`.
    Bash,
}

/// What lasts from one script to the next. A subshell works on a copy.
#[derive(Clone, Debug, Default)]
pub struct Scope {
    /// The variables that have a value.
    pub variables: BTreeMap<String, String>,
    /// The names of the exported variables, which programs see.
    pub exported: BTreeSet<String>,
    /// `$1`, `$2` and so on.
    pub arguments: Vec<String>,
    /// `$?`.
    pub status: u8,
    /// The kind of shell.
    pub dialect: Dialect,
    /// `set -e`.
    pub exits_on_error: bool,
    /// `set -u`.
    pub exits_on_unset: bool,
    /// The number of conditions in progress, whose failures do not end the shell.
    pub conditions: usize,
    /// The number of loops in progress.
    pub loops: usize,
}

impl Scope {
    /// The scope of a shell that has just started with these environment variables.
    #[must_use]
    pub fn new(environment: BTreeMap<String, String>, dialect: Dialect) -> Self {
        Scope {
            exported: environment.keys().cloned().collect(),
            variables: environment,
            dialect,
            ..Scope::default()
        }
    }

    /// The exported variables.
    #[must_use]
    pub fn environment(&self) -> BTreeMap<String, String> {
        let exported = self.variables.iter().filter(|(name, _)| self.exported.contains(*name));
        exported.map(|(name, value)| (name.clone(), value.clone())).collect()
    }
}

/// An output stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stream {
    /// Standard output.
    Out,
    /// Standard error.
    Error,
}

/// Where a stream goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sink {
    Host(Stream),
    /// The buffer with this index.
    Buffer(usize),
}

/// One script while it runs.
#[derive(Debug)]
pub struct Execution {
    /// The standard input of the next command.
    pub input: Option<String>,
    /// How often a variable has changed. The host counts its own changes here too.
    pub changes: u64,
    /// How often the host has read its clock or the like. If that only affects what is printed, a loop can still be [`Round::Same`].
    ///
    /// [`Round::Same`]: crate::host::Round::Same
    pub readings: u64,
    /// How many of the `readings` have affected more than what is printed.
    pub decisions: u64,
    /// True once `test` has compared two texts.
    pub has_compared: bool,
    /// The exit code of the last `$(...)` in the current command.
    pub(crate) substituted: Option<u8>,
    /// Where each [`Stream`] goes.
    pub(crate) sinks: [Sink; 2],
    /// The output for each pipe, substitution or file in progress.
    pub(crate) buffers: Vec<String>,
    pub(crate) pipes: usize,
    pub(crate) depth: usize,
}

impl Default for Execution {
    fn default() -> Self {
        let sinks = [Sink::Host(Stream::Out), Sink::Host(Stream::Error)];
        Execution {
            input: None,
            changes: 0,
            readings: 0,
            decisions: 0,
            has_compared: false,
            substituted: None,
            sinks,
            buffers: Vec::new(),
            pipes: 0,
            depth: 0,
        }
    }
}

impl Execution {
    /// Writes to a stream. Unless a buffer takes the text, returns the stream of the host that has to show it.
    pub fn write(&mut self, stream: Stream, text: &str) -> Option<Stream> {
        match self.sinks[stream as usize] {
            Sink::Host(stream) => return Some(stream),
            Sink::Buffer(index) => self.buffers[index] += text,
        }
        None
    }

    /// True if standard output is not redirected.
    #[must_use]
    pub fn is_direct(&self) -> bool {
        self.sinks[Stream::Out as usize] == Sink::Host(Stream::Out)
    }

    /// True if the next command of a pipeline waits for the current one to end. In a real shell they run side by side.
    #[must_use]
    pub fn is_piped(&self) -> bool {
        self.pipes > 0
    }

    /// Sends a stream to a new buffer.
    pub(crate) fn capture(&mut self, stream: Stream) {
        self.sinks[stream as usize] = Sink::Buffer(self.buffers.len());
        self.buffers.push(String::new());
    }
}
