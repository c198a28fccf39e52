//! The answer of a command, from which all its formats are written. Its strings are plain text, never markup: each format is the only
//! place that escapes for its medium. The formats know nothing of the commands.
pub mod html;
pub mod markdown;
mod results;
mod section;
pub mod terminal;

use serde_json::Value;

pub use self::results::{Check, Figure, Incident, RecoveryEntry, Verdict};
pub use self::section::{Section, Topic};
pub use crate::analysis::level::Level;
pub use crate::wording::display::{Finding, Fix};
use crate::wording::locale::Locale;
use crate::wording::table::Table;
use crate::wording::text::{Text, Tone};

/// The longest line of a document whose reader has not said otherwise.
pub const WIDTH: usize = 100;

/// The `svg` elements of a chart that this program has drawn. Their texts are escaped.
#[derive(Clone, Debug)]
pub struct Svg {
    /// For files, paper and desktops.
    pub wide: String,
    /// For phones. Without it, the wide one scrolls sideways.
    pub narrow: Option<String>,
}

/// An answer with a name.
pub struct Document {
    /// What it is about, by which a CI job finds its earlier comment: `plan: shop`. For a run, its scenario.
    pub name: String,
    /// Its description. May be empty.
    pub about: String,
    /// What was run: `3 managers, 2 workers, seed 0`. May be empty.
    pub setup: String,
    /// The language of its sentences.
    pub locale: Locale,
    /// Its content.
    pub blocks: Vec<Block>,
}

impl Document {
    /// An English document without a description.
    #[must_use]
    pub fn new(name: String, blocks: Vec<Block>) -> Self {
        Document { name, about: String::new(), setup: String::new(), locale: Locale::ENGLISH, blocks }
    }

    /// Adds sections at its end.
    pub fn add_sections(&mut self, sections: impl IntoIterator<Item = Section>) {
        self.blocks.extend(sections.into_iter().map(Block::Section));
    }
}

/// A part of a document.
#[derive(Clone, Debug)]
pub enum Block {
    /// Blocks with one topic. Only at the top of a document.
    Section(Section),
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
    /// What helps against the entry whose body it is in, after a label such as `Fix:`, which may be empty.
    Fix(String, Fix),

    // The blocks of runs and sweeps. Their lines are wrapped later, to the screen of their reader.
    /// Sentences on one line, whose rest is indented.
    Line(Tone, String),
    /// A term such as `Best:`, padded to the width of its neighbours, and its sentences.
    Definition(&'static str, String),
    /// Whole lines with several tones.
    Prose(Text),
    /// A command to paste into a shell.
    Command(String),
    /// A table with tones, alignment and an indent of its own.
    Grid(Table),
    /// A statement with the sentences that explain it.
    Statement {
        /// The statement and its tone.
        claim: (Tone, String),
        /// The sentences and their tones.
        details: Vec<(Tone, String)>,
    },
    /// The verdict.
    Verdict(Verdict),
    /// The hashes of a run, which a terminal never wraps.
    Hashes(String),
    /// Expectations with their results.
    Checks(Vec<Check>),
    /// Incidents, which a terminal shows in full.
    Incidents(Vec<Incident>),
    /// Incidents, of which a terminal shows one row each.
    IncidentTable(Vec<Incident>),
    /// A finding that has no time.
    Warning(Finding),
    /// Where the time of recoveries went.
    Recoveries(Vec<RecoveryEntry>),
    /// Figures of a table that a page repeats in large type.
    Figures(Vec<Figure>),
    /// A chart, which only a page can show.
    Chart {
        /// What it shows, in one sentence.
        meaning: String,
        /// The drawing.
        svg: Svg,
    },
    /// What only a terminal shows, such as a chart made of characters.
    TerminalOnly(Text),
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

    /// A line without emphasis.
    pub fn line(text: impl Into<String>) -> Self {
        Block::Line(Tone::Plain, text.into())
    }

    /// A line in small print.
    pub fn faint_line(text: impl Into<String>) -> Self {
        Block::Line(Tone::Faint, text.into())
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

/// A finding with what follows it.
#[derive(Clone, Debug)]
pub struct Entry {
    /// What the reader should know.
    pub finding: Finding,
    /// The blocks below it.
    pub body: Vec<Block>,
    /// None if code scanning does not follow it.
    pub alert: Option<Alert>,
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
