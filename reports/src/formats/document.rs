//! The answer of a command, from which all its formats are written. Its strings are plain text, never markup: each format is the only
//! place that escapes for its medium. The formats know nothing of the commands.
pub mod html;
pub mod markdown;
pub mod report;
pub mod terminal;

use serde_json::Value;

use crate::wording::text::Tone;

/// The longest line of a document whose reader has not said otherwise.
pub const WIDTH: usize = 100;

/// The severity of a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Good to know.
    Note,
    /// It may cause harm.
    Warning,
    /// It causes harm.
    Problem,
}

impl Level {
    /// In lower case: `problem`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Level::Note => "note",
            Level::Warning => "warning",
            Level::Problem => "problem",
        }
    }
}

/// An answer with a name.
pub struct Document {
    /// What it is about, by which a CI job finds its earlier comment: `plan: shop`.
    pub name: String,
    /// Its content.
    pub blocks: Vec<Block>,
}

/// A part of a document.
#[derive(Clone, Debug, PartialEq)]
pub enum Block {
    /// A title on a line of its own.
    Heading(String),
    /// Sentences, which a terminal wraps.
    Paragraph(Tone, String),
    /// Sentences after a short label, such as `1.` or `why:`. A terminal aligns them with their first line.
    Labelled {
        /// The tone of the label and the sentences.
        tone: Tone,
        /// The label, with the spaces around it on a terminal.
        label: String,
        /// The sentences.
        text: String,
    },
    /// Blocks that belong to the one before. A terminal indents them.
    Nested(Vec<Block>),
    /// An empty line on a terminal. Other formats separate all blocks.
    Gap,
    /// The sentences in small print at the end.
    Footnote(Vec<String>),
    /// Items of one line each.
    List(Vec<Vec<Span>>),
    /// Rows of cells.
    Table {
        /// The names of the columns. May be empty.
        header: Vec<String>,
        /// The cells of each row.
        rows: Vec<Vec<String>>,
        /// A line that says how many rows are left out.
        more: Option<String>,
    },
    /// What is added, changed or removed.
    Changes {
        /// The names of the columns. A terminal shows signs instead.
        header: [&'static str; 3],
        /// The changes.
        rows: Vec<Change>,
        /// A line that says how many rows are left out.
        more: Option<String>,
    },
    /// Lines that are never wrapped.
    Code(Language, String),
    /// Entries that belong together.
    Entries(Vec<Entry>),
    /// Numbered entries.
    Ranking {
        /// The names for their number, label and text, and for the paragraphs of their bodies.
        header: &'static [&'static str],
        /// The entries, the first one first.
        entries: Vec<Entry>,
    },
    /// Blocks that open on a click on the title. A terminal shows only the blocks.
    Fold(String, Vec<Block>),
    /// A file that a page offers to save, and a terminal names.
    File {
        /// What the file is.
        title: &'static str,
        /// The name under which it is saved.
        name: String,
        /// Its content.
        text: String,
    },
    /// Another page, which only a page can show.
    Frame {
        /// What the page is.
        title: String,
        /// Its HTML.
        page: String,
    },
}

impl Block {
    /// A paragraph without emphasis.
    pub fn plain(text: impl Into<String>) -> Self {
        Block::Paragraph(Tone::Plain, text.into())
    }

    /// A paragraph in small print.
    pub fn faint(text: impl Into<String>) -> Self {
        Block::Paragraph(Tone::Faint, text.into())
    }

    /// A table with all its rows.
    pub fn table<S: Into<String>>(header: impl IntoIterator<Item = S>, rows: Vec<Vec<String>>) -> Self {
        Block::Table { header: header.into_iter().map(Into::into).collect(), rows, more: None }
    }
}

/// A part of a line.
#[derive(Clone, Debug, PartialEq)]
pub enum Span {
    /// Words without emphasis.
    Words(String),
    /// Words in bold.
    Strong(String),
    /// A value or a command.
    Code(String),
}

/// A line without its emphasis.
#[must_use]
pub fn words(line: &[Span]) -> String {
    line.iter().map(|(Span::Words(text) | Span::Strong(text) | Span::Code(text))| text.as_str()).collect()
}

/// The language of a block of code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Language {
    /// Output of a program.
    Text,
    /// A part of a stack file.
    Yaml,
    /// A unified diff.
    Diff,
    /// Commands.
    Shell,
}

/// A row of a table of changes.
#[derive(Clone, Debug, PartialEq)]
pub struct Change {
    /// `+`, `~` or `-`, with its tone.
    pub sign: (Tone, char),
    /// What changes.
    pub name: String,
    /// What happens to it.
    pub effect: String,
    /// Its settings that differ.
    pub lines: Vec<Vec<Span>>,
}

/// Something that the reader should know.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// Its severity.
    pub level: Level,
    /// The word before its text: `problem`.
    pub label: String,
    /// Its first sentence.
    pub text: String,
    /// Where it is in a file: `stack.yml:31`.
    pub place: Option<String>,
    /// The sentences that follow its text.
    pub reasons: Vec<String>,
    /// The blocks below it.
    pub body: Vec<Block>,
    /// None if code scanning does not follow it.
    pub alert: Option<Alert>,
}

impl Entry {
    /// `The rule never matches. [stack.yml:9]`
    fn text_with_place(&self) -> String {
        self.place.as_ref().map_or_else(|| self.text.clone(), |place| format!("{} [{place}]", self.text))
    }
}

/// What code scanning needs to follow an entry from commit to commit.
#[derive(Clone, Debug, PartialEq)]
pub struct Alert {
    /// The code of its kind.
    pub rule: &'static str,
    /// The key by which an alert is recognized. It has neither lines nor figures, so it stays when these change.
    pub identity: String,
    /// True if the old files do not have it.
    pub is_new: bool,
    /// True if the user has accepted it.
    pub is_accepted: bool,
    /// What it marks in a file.
    pub at: Option<Region>,
    /// Further keys for programs, as a JSON object.
    pub properties: Value,
}

/// Characters in one line of a file.
#[derive(Clone, Debug, PartialEq)]
pub struct Region {
    /// The name of the file, as the user wrote it.
    pub file: String,
    /// The line, starting at 1.
    pub line: usize,
    /// The column of the first character, starting at 1.
    pub column: usize,
    /// The number of characters.
    pub width: usize,
}
