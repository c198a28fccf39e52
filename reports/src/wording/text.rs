//! Text with a tone for each part, so that a terminal can show colours.
mod grid;
mod layout;
mod prose;
mod wrap;

use std::fmt;

use unicode_width::UnicodeWidthChar;

pub(crate) use self::grid::{Grid, Row};
use self::layout::Mark;
pub use self::layout::{ReportStyle, Screen};
pub use self::prose::shortened;
pub use self::wrap::wrap;

/// The meaning of a part of a text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    /// Nothing special.
    #[default]
    Plain,
    /// The title of a section.
    Heading,
    /// Less important than the rest, such as a time.
    Faint,
    /// A docker command.
    Command,
    /// A fault of the scenario.
    Fault,
    /// A good result.
    Good,
    /// A problem.
    Bad,
}

/// What a user has written, with a space for each control character, so that it stays on its line and has no escape
/// sequences.
#[must_use]
pub fn on_one_line(text: &str) -> String {
    text.replace(char::is_control, " ")
}

/// The number of columns that a character takes on a terminal.
#[must_use]
pub fn char_width(c: char) -> usize {
    // Control characters are shown as spaces.
    c.width().unwrap_or(1)
}

/// The number of columns that a text takes on a terminal.
#[must_use]
pub fn width(text: &str) -> usize {
    if text.is_ascii() { text.len() } else { text.chars().map(char_width).sum() }
}

/// A text with a tone for each part. Without colours it prints as plain text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    spans: Vec<(Tone, String)>,
    /// How to wrap it, by the index of a span, in order.
    marks: Vec<(usize, Mark)>,
}

impl Text {
    /// An empty text.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a part.
    pub fn push(&mut self, tone: Tone, text: impl fmt::Display) {
        self.spans.push((tone, text.to_string()));
    }

    /// Adds a plain part.
    pub fn plain(&mut self, text: impl fmt::Display) {
        self.push(Tone::Plain, text);
    }

    /// Ends the line.
    pub fn end_line(&mut self) {
        self.plain('\n');
    }

    /// Adds a part, and ends the line.
    pub(crate) fn line(&mut self, tone: Tone, text: impl fmt::Display) {
        self.push(tone, text);
        self.end_line();
    }

    /// An empty line, then a title on a line of its own.
    pub fn section(&mut self, title: &str) {
        self.end_line();
        self.line(Tone::Heading, title);
    }

    /// Adds all parts of another text.
    pub fn append(&mut self, other: Text) {
        let offset = self.spans.len();
        self.marks.extend(other.marks.into_iter().map(|(index, mark)| (offset + index, mark)));
        self.spans.extend(other.spans);
    }

    /// All parts in order.
    pub fn spans(&self) -> impl Iterator<Item = (Tone, &str)> {
        self.spans.iter().map(|(tone, text)| (*tone, text.as_str()))
    }

    /// True if nothing was added.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.spans.is_empty()
    }
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.spans.iter().try_for_each(|(_, text)| f.write_str(text))
    }
}

/// What a function writes, which must be UTF-8.
pub(crate) fn written(write: impl FnOnce(&mut dyn std::io::Write) -> std::io::Result<()>) -> String {
    let mut bytes = Vec::new();
    write(&mut bytes).expect("writing to memory does not fail");
    String::from_utf8(bytes).expect("only text was written")
}
