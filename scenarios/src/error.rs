//! Errors in scenario files: what is wrong, where, and how to fix it.
//!
//! Errors look like those of a compiler: location, problem, the line with a caret, help.
use std::borrow::Cow;
use std::fmt;
use std::sync::Arc;

pub use docker_commands::CommandProblem;
use masking::{HIDDEN, HIDDEN_LINE, SecretLine, SecretLines};
use reports::analysis::places::line_label;
use reports::{Text, Tone};
use sim_core::kernel::SortIndirect;

use crate::units::UnitError;

/// An error in a scenario file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError {
    /// Where it is.
    pub at: Location,
    /// What is wrong.
    pub problem: Problem,
    /// How to fix it; empty if the problem says enough.
    pub help: String,
    /// True if the help names the values from the command line that cause it.
    pub(crate) names_values: bool,
}

impl ScenarioError {
    /// An error with its place, and how to fix it.
    #[must_use]
    pub fn new(at: Location, problem: Problem, help: String) -> Self {
        Self { at, problem, help, names_values: false }
    }
}

/// All errors in a scenario, in the order of the file. There is at least one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioErrors(Vec<ScenarioError>);

/// A location in a scenario file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Location {
    /// Name of the file.
    pub file: String,
    /// Line, starting at 1; 0 for the whole file.
    pub line: usize,
    /// Column in characters, starting at 1.
    pub column: usize,
    /// Its JSON pointer, such as `/timeline/3/docker`; empty if unknown.
    pub pointer: String,
    /// The line, or the part of a long line around the column.
    pub excerpt: String,
    /// First marked character of the excerpt, starting at 0.
    pub mark: usize,
    /// Number of marked characters.
    pub width: usize,
    /// The marked bytes of the file: the first, and the one after the last.
    pub(crate) bytes: (usize, usize),
    /// The text of the file, by which an error decides whether it may show the line.
    pub(crate) source: FileText,
    /// In a base of the scenario: the number of lines that come before its file in the joined text.
    pub(crate) lines_before: usize,
}

impl Location {
    /// Its line in the joined text of a scenario and its bases. Unlike [`Location::line`], it tells their lines apart.
    #[doc(hidden)]
    #[must_use]
    pub fn joined_line(&self) -> usize {
        self.lines_before + self.line
    }

    /// Its line as it follows the word "line": `7`, or `7 (base.yaml)` in a base of the scenario.
    #[doc(hidden)]
    #[must_use]
    pub fn line_label(&self) -> String {
        line_label(self.line, self.base())
    }

    /// Its file, if that is a base of the scenario.
    #[doc(hidden)]
    #[must_use]
    pub fn base(&self) -> Option<&str> {
        (self.lines_before > 0).then_some(&self.file)
    }
}

/// A text that all locations in it share. It takes no part in comparisons, and is never printed.
#[derive(Clone, Default)]
pub(crate) struct FileText(pub(crate) Option<Arc<str>>);

impl fmt::Debug for FileText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("..")
    }
}

impl PartialEq for FileText {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for FileText {}

/// Kinds of objects that have names in a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NameKind {
    /// A host.
    Host,
    /// A zone.
    Zone,
    /// A host or a zone.
    Place,
    /// A service created in the timeline.
    Service,
    /// A docker command with an `id`.
    Command,
    /// A parameter of the scenario.
    Parameter,
    /// A source of traffic.
    Traffic,
}

/// A problem in a scenario file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// The file is empty.
    Empty,
    /// The file is too large.
    TooLarge {
        /// Its size.
        bytes: usize,
    },
    /// The file is not UTF-8 text.
    NotText,
    /// The file is not valid YAML.
    Syntax(String),
    /// Too many aliases, or too much nesting.
    TooComplex(String),
    /// An unknown key.
    UnknownKey(String),
    /// A duplicate key.
    DuplicateKey(String),
    /// A missing key.
    MissingKey(&'static str),
    /// A key that is not allowed together with others.
    KeyNotAllowed {
        /// The key.
        key: String,
        /// Why not.
        reason: &'static str,
    },
    /// None or several of some keys of which exactly one is required.
    NotExactlyOne {
        /// The keys.
        of: Cow<'static, str>,
        /// The keys that were found.
        found: Vec<String>,
    },
    /// A value of the wrong type, such as a string instead of a list.
    WrongShape {
        /// What was expected.
        expected: String,
    },
    /// A text that is not one of the accepted words, or has the wrong format.
    Invalid {
        /// The expected kind of text.
        what: &'static str,
        /// What it is.
        text: String,
    },
    /// An invalid quantity.
    Unit(UnitError),
    /// A number that is too large.
    OutOfRange {
        /// The meaning of the number, such as `exit code`.
        what: &'static str,
        /// What it is.
        text: String,
        /// The maximum.
        max: u64,
    },
    /// An unknown name.
    UnknownName {
        /// The expected kind of object.
        kind: NameKind,
        /// The name.
        name: String,
    },
    /// A duplicate name.
    DuplicateName {
        /// The kind of the objects.
        kind: NameKind,
        /// The name.
        name: String,
    },
    /// A dollar sign without a parameter name.
    Placeholder,
    /// A time that is earlier than the previous one in the timeline.
    OutOfOrder {
        /// The previous time.
        after: String,
    },
    /// A time after the end of the run.
    AfterEnd {
        /// The end.
        until: String,
    },
    /// An interval that ends before it begins.
    EmptyInterval,
    /// A combination that makes no sense, although each part is valid.
    Contradiction(&'static str),
    /// What an engine would refuse, in its own words, or input above one of the [`limits`](crate::limits).
    Refused(String),
    /// An invalid docker command line.
    Command(CommandProblem),
}

impl ScenarioErrors {
    /// The errors in the order of the file, without what may be secret.
    #[doc(hidden)]
    pub fn new(mut errors: Vec<ScenarioError>) -> Self {
        assert!(!errors.is_empty(), "there is at least one error");
        errors.sort_indirect_by_key(|error| (error.at.joined_line(), error.at.column));
        errors.iter_mut().for_each(ScenarioError::hint_at_lookalikes);
        for of_one_file in errors.chunk_by_mut(|first, second| first.at.file == second.at.file) {
            let text = of_one_file.iter().find_map(|error| error.at.source.0.clone()).unwrap_or_default();
            let lines = SecretLines::of(&text);
            for error in of_one_file {
                error.mask(lines.get(error.at.line));
            }
        }
        ScenarioErrors(errors)
    }

    /// The errors in the order of the file.
    pub fn iter(&self) -> impl Iterator<Item = &ScenarioError> {
        self.0.iter()
    }

    /// Names the flag that was typed for values of parameters, instead of `--set`.
    #[must_use]
    pub fn typed_with(mut self, flag: &str) -> Self {
        for error in &mut self.0 {
            if let Some(value) = error.at.file.strip_prefix("--set ") {
                error.at.file = format!("{flag} {value}");
            }
        }
        self
    }

    /// Names the values of parameters that cause the errors, where these do not name them already.
    #[must_use]
    pub fn caused_by(mut self, sets: &[(String, String)]) -> Self {
        let values: Vec<String> =
            sets.iter().map(|(name, value)| format!("{name}={}", masking::mask_value(name, value))).collect();
        for error in self.0.iter_mut().filter(|error| !error.names_values) {
            let separator = if error.help.is_empty() { "" } else { "; " };
            error.help.push_str(&format!("{separator}this happens with {}", values.join(", ")));
        }
        self
    }
}

impl From<ScenarioError> for ScenarioErrors {
    fn from(error: ScenarioError) -> Self {
        ScenarioErrors::new(vec![error])
    }
}

/// The name of a character that looks like a plain space or like nothing.
fn invisible(c: char) -> Option<&'static str> {
    Some(match c {
        '\u{a0}' | '\u{2007}' | '\u{202f}' => "a no-break space",
        '\u{2000}'..='\u{2006}' | '\u{2008}'..='\u{200a}' => "a special space",
        '\u{200b}' | '\u{2060}' | '\u{feff}' => "a space without width",
        '\u{ad}' => "an invisible hyphen",
        _ => return None,
    })
}

/// The first invisible character of a line, with its name and code point.
pub(crate) fn invisible_character(line: &str) -> Option<String> {
    let (c, name) = line.chars().find_map(|c| Some((c, invisible(c)?)))?;
    Some(format!("{name} (U+{:04X})", u32::from(c)))
}

impl ScenarioError {
    /// Hides its line if that may contain a secret, and the secrets that it quotes.
    fn mask(&mut self, line: Option<SecretLine<'_>>) {
        let masked = |text: &str| match &line {
            Some(line) => line.mask(text),
            None => masking::without_secrets(text).into_owned(),
        };
        let problem = self.problem.to_string();
        if masked(&problem) != problem {
            self.problem = Problem::Refused(masked(&problem));
        }
        self.help = masked(&self.help);
        self.at.pointer = masked(&self.at.pointer);
        // A value from the command line has its flag as the name of its file.
        self.at.file = masking::without_secrets(&self.at.file).into_owned();

        if line.is_some() || !masking::find(&self.at.excerpt).is_empty() {
            HIDDEN_LINE.clone_into(&mut self.at.excerpt);
            (self.at.mark, self.at.width) = (0, HIDDEN.len());
        }
    }

    /// Adds a hint about invisible characters and typographic quotes in the marked line.
    fn hint_at_lookalikes(&mut self) {
        if let Some(found) = invisible_character(&self.at.excerpt) {
            let separator = if self.help.is_empty() { "" } else { "; " };
            self.help.push_str(&format!("{separator}this line contains {found}: type it again"));
        }
        // Word processors and chats replace quotes.
        let mut marked = self.at.excerpt.chars().skip(self.at.mark.saturating_sub(1)).take(2);
        if let Some(quote) = marked.find(|c| "“”„‟«»‘’‚".contains(*c)) {
            self.help = format!("`{quote}` is not a quote in YAML: write `\"` or `'`");
        }
    }
}

impl std::error::Error for ScenarioError {}
impl std::error::Error for ScenarioErrors {}

impl ScenarioErrors {
    /// The first twenty errors with tones for a terminal. Each begins with `label`, such as `error: `.
    #[must_use]
    pub fn to_text(&self, label: &Text) -> Text {
        const SHOWN: usize = 20;
        let mut text = Text::new();
        for (index, error) in self.0.iter().take(SHOWN).enumerate() {
            if index > 0 {
                text.end_line();
            }
            text.append(label.clone());
            text.append(error.to_text());
        }
        if self.0.len() > SHOWN {
            text.plain(format!("\n... and {} more errors\n", self.0.len() - SHOWN));
        }
        text
    }
}

impl ScenarioError {
    fn to_text(&self) -> Text {
        let Location { file, line, column, pointer, excerpt, mark, width, .. } = &self.at;
        // A value can contain line breaks, after which the message would look like a second one.
        let problem = self.problem.to_string().replace("\n`", "`").replace('\n', " ");
        let position = if *line == 0 { String::new() } else { format!(":{line}:{column}") };
        let mut text = Text::new();
        text.push(Tone::Heading, format!("{file}{position}: {problem}"));
        text.end_line();
        if *line > 0 {
            let margin = " ".repeat(line.to_string().len());
            let columns = |from: usize, count: usize| -> usize {
                excerpt.chars().skip(from).take(count).map(reports::char_width).sum()
            };
            let before = columns(0, *mark);
            let marked = columns(*mark, *width);
            text.plain(format!(" {line} | {excerpt}\n {margin} |"));
            text.push(Tone::Bad, format!(" {}{}", " ".repeat(before), "^".repeat(marked.max(1))));
            text.end_line();
            if !pointer.is_empty() {
                text.plain(format!(" {margin} = in {pointer}\n"));
            }
        }
        if !self.help.is_empty() {
            text.push(Tone::Command, "help");
            text.plain(format!(": {}\n", self.help));
        }
        text
    }
}

/// All errors, or the first twenty.
impl fmt::Display for ScenarioErrors {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_text(&Text::new()).fmt(f)
    }
}

/// `worker.yaml:14:5: there is no host ...`, the line with a caret, and the help; ends with a line break.
impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_text().fmt(f)
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Problem::Empty => write!(f, "the file is empty"),
            // Of a large file, only the beginning is read, so the number of bytes can be too small.
            Problem::TooLarge { .. } => write!(f, "the file is too large"),
            Problem::NotText => write!(f, "the file is not UTF-8 text"),
            Problem::Syntax(message) => write!(f, "invalid YAML: {message}"),
            Problem::TooComplex(message) => write!(f, "the file is too complex: {message}"),
            Problem::UnknownKey(key) => write!(f, "unknown key `{key}`"),
            Problem::DuplicateKey(key) => write!(f, "duplicate key `{key}`"),
            Problem::MissingKey(key) => write!(f, "missing key `{key}`"),
            Problem::KeyNotAllowed { key, reason } => {
                write!(f, "the key `{key}` cannot be used here: {reason}")
            }
            Problem::NotExactlyOne { of, found } if found.is_empty() => {
                write!(f, "one of {of} is required, with a value")
            }
            Problem::NotExactlyOne { of, found } => {
                write!(f, "{} cannot be used together", found.join(" and "))?;
                if found.join(" or ") == *of { Ok(()) } else { write!(f, ": use only one of {of}") }
            }
            Problem::WrongShape { expected } => write!(f, "expected {expected}"),
            Problem::Invalid { what, text } => write!(f, "invalid {what} `{text}`"),
            Problem::Unit(error) => error.fmt(f),
            Problem::OutOfRange { what, text, max } => {
                write!(f, "{text} is too large: the maximum {what} is {max}")
            }
            Problem::UnknownName { kind, name } => write!(f, "unknown {} `{name}`", kind.word()),
            Problem::DuplicateName { kind: NameKind::Place, name } => {
                write!(f, "there is both a host and a zone named `{name}`")
            }
            Problem::DuplicateName { kind, name } => {
                write!(f, "there are two {}s named `{name}`", kind.word())
            }
            Problem::Placeholder => write!(f, "`$` is not followed by a parameter name"),
            Problem::OutOfOrder { after } => {
                write!(f, "this time is earlier than the previous entry at {after}")
            }
            Problem::AfterEnd { until } => write!(f, "this time is after the end of the run at {until}"),
            Problem::EmptyInterval => write!(f, "this interval ends before it begins"),
            Problem::Contradiction(text) => write!(f, "{text}"),
            Problem::Refused(text) => write!(f, "{text}"),
            Problem::Command(problem) => problem.fmt(f),
        }
    }
}

impl NameKind {
    fn word(self) -> &'static str {
        match self {
            NameKind::Host => "host",
            NameKind::Zone => "zone",
            NameKind::Place => "host or zone",
            NameKind::Service => "service",
            NameKind::Command => "command",
            NameKind::Parameter => "parameter",
            NameKind::Traffic => "traffic source",
        }
    }
}
