//! Errors in stack files: what the docker client says, where the mistake is, and how to fix it.
use std::fmt;

use crate::limits::Exceeded;

/// An error in a stack file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StackError {
    /// The step at which the client aborts.
    pub kind: ErrorKind,
    /// What the client prints.
    pub message: String,
    /// Where the mistake is; none if it concerns no line.
    pub at: Option<Box<Location>>,
    /// How to fix it; empty if the message says enough.
    pub help: String,
    /// What programs need to know about its message. None for most errors.
    pub detail: Option<ErrorDetail>,
    /// What the help says, for other languages. None if the kind of the error is enough to know that.
    pub hint: Option<Box<Hint>>,
}

/// What a help says, without its words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hint {
    /// Its variant in the files of languages.
    pub kind: &'static str,
    /// The names or values that it offers.
    pub names: String,
}

/// How to fix an error: in English, and as a hint for other languages.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Help {
    pub(crate) text: String,
    pub(crate) hint: Option<Box<Hint>>,
}

impl Help {
    pub(crate) fn new(kind: &'static str, names: &str, text: impl Into<String>) -> Self {
        Help { text: text.into(), hint: Some(Box::new(Hint { kind, names: names.to_owned() })) }
    }
}

impl From<String> for Help {
    fn from(text: String) -> Self {
        Help { text, hint: None }
    }
}

impl From<&str> for Help {
    fn from(text: &str) -> Self {
        text.to_owned().into()
    }
}

/// What the message of an error means or contains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ErrorDetail {
    /// The input is above a limit of this program, which says nothing about docker.
    Limit(Exceeded),
    /// This passage of the message quotes a line of an env file, or a value that cannot be interpolated.
    Quotation(String),
}

/// The step at which the client aborts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    /// The file is not valid YAML.
    Yaml,
    /// The version of the format is unknown, or differs between files.
    Version,
    /// A variable is missing, or a `$` is misplaced.
    Interpolation,
    /// A key is unknown, or its value has the wrong type.
    Schema,
    /// A value of the right type cannot be understood, such as `10 parsecs` of memory.
    Decode,
    /// Two settings exclude each other.
    Conflict,
    /// The name of an image is missing or invalid.
    Image,
    /// A network, volume, config or secret is used but not defined.
    Reference,
    /// A file that the stack refers to cannot be read.
    File,
}

/// A location in a file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Location {
    /// The name of the file, as the user wrote it.
    pub file: String,
    /// The line, starting at 1.
    pub line: usize,
    /// The column in characters, starting at 1.
    pub column: usize,
    /// The line, or the part of a long line around the column.
    pub excerpt: String,
    /// The first marked character of the excerpt, starting at 0.
    pub mark: usize,
    /// The number of marked characters.
    pub width: usize,
}

impl ErrorKind {
    /// The name of the kind in recordings.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            ErrorKind::Yaml => "yaml",
            ErrorKind::Version => "version",
            ErrorKind::Interpolation => "interpolation",
            ErrorKind::Schema => "schema",
            ErrorKind::Decode => "decode",
            ErrorKind::Conflict => "conflict",
            ErrorKind::Image => "image",
            ErrorKind::Reference => "reference",
            ErrorKind::File => "file",
        }
    }
}

impl StackError {
    /// An error without details.
    pub(crate) fn new(kind: ErrorKind, message: String, at: Option<Box<Location>>, help: String) -> Self {
        StackError { kind, message, at, help, detail: None, hint: None }
    }

    /// The error with a detail.
    #[must_use]
    pub fn with(self, detail: ErrorDetail) -> StackError {
        StackError { detail: Some(detail), ..self }
    }

    /// An error that concerns no location in a file.
    #[must_use]
    pub fn plain(message: String) -> Self {
        StackError::new(ErrorKind::Decode, message, None, String::new())
    }
}

impl std::error::Error for StackError {}

/// The message of the client, then the line with a caret, then the help. Ends with a line break.
impl fmt::Display for StackError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", self.message)?;
        if let Some(Location { file, line, column, excerpt, mark, width }) = self.at.as_deref() {
            let margin = " ".repeat(line.to_string().len());
            let columns = |from: usize, count: usize| -> usize {
                excerpt.chars().skip(from).take(count).map(|c| if is_wide(c) { 2 } else { 1 }).sum()
            };
            let before = columns(0, *mark);
            let marked = columns(*mark, *width).max(1);
            writeln!(f, "{file}:{line}:{column}")?;
            writeln!(f, " {line} | {excerpt}")?;
            writeln!(f, " {margin} | {}{}", " ".repeat(before), "^".repeat(marked))?;
        }
        if self.help.is_empty() { Ok(()) } else { writeln!(f, "help: {}", self.help) }
    }
}

/// True for characters that take two columns on a terminal: East Asian scripts and emoji.
fn is_wide(c: char) -> bool {
    matches!(c, '\u{1100}'..='\u{115f}' | '\u{2e80}'..='\u{a4cf}' | '\u{ac00}'..='\u{d7a3}' | '\u{f900}'..='\u{faff}'
        | '\u{ff00}'..='\u{ff60}' | '\u{1f300}'..='\u{1f9ff}' | '\u{20000}'..='\u{3fffd}')
}
