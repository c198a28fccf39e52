//! What all formats are written from. Its strings are plain text, never markup: each format escapes them.
use reports::Tone;
use serde_json::Value;
use stacks::Location;

use crate::findings::Level;

pub(super) struct Document {
    /// What it is about, by which a CI job finds its earlier comment: `plan: shop`.
    pub(super) name: String,
    pub(super) blocks: Vec<Block>,
}

pub(super) enum Block {
    Heading(String),
    Paragraph(Tone, String),
    /// An empty line on a terminal. Other formats separate all blocks.
    Gap,
    /// The sentences in small print at the end.
    Footnote(Vec<String>),
    List(Vec<Vec<Span>>),
    /// `more` says how many rows are left out. The header may be empty.
    Table {
        header: &'static [&'static str],
        rows: Vec<Vec<String>>,
        more: Option<String>,
    },
    /// What is added, changed or removed. A terminal shows signs instead of the header.
    Changes {
        header: [&'static str; 3],
        rows: Vec<Change>,
        more: Option<String>,
    },
    Code(Language, String),
    /// Entries that belong together.
    Entries(Vec<Entry>),
    /// Numbered entries. The header names their number, label and text, and the paragraphs of their bodies.
    Ranking {
        header: &'static [&'static str],
        entries: Vec<Entry>,
    },
    /// Blocks that open on a click on the title. A terminal shows only the blocks.
    Fold(String, Vec<Block>),
    /// A file that a page offers to save, and a terminal names.
    File {
        title: &'static str,
        name: String,
        text: String,
    },
    /// Another page, which only a page can show.
    Frame {
        title: String,
        page: String,
    },
}

impl Block {
    pub(super) fn plain(text: impl Into<String>) -> Self {
        Block::Paragraph(Tone::Plain, text.into())
    }
}

/// A part of a line.
pub(super) enum Span {
    Words(String),
    Strong(String),
    Code(String),
}

/// A line without its emphasis.
pub(super) fn words(line: &[Span]) -> String {
    line.iter().map(|(Span::Words(text) | Span::Strong(text) | Span::Code(text))| text.as_str()).collect()
}

#[derive(Clone, Copy)]
pub(super) enum Language {
    Text,
    Yaml,
    Diff,
    Shell,
}

pub(super) struct Change {
    pub(super) sign: (Tone, char),
    pub(super) name: String,
    pub(super) effect: String,
    pub(super) lines: Vec<Vec<Span>>,
}

/// Something that the reader should know, with its severity.
pub(super) struct Entry {
    pub(super) level: Level,
    pub(super) label: String,
    pub(super) text: String,
    /// `stack.yml:31`
    pub(super) place: Option<String>,
    /// The sentences that follow its text.
    pub(super) reasons: Vec<String>,
    pub(super) body: Vec<Block>,
    /// None if code scanning does not follow it.
    pub(super) alert: Option<Alert>,
}

/// What code scanning needs to follow an entry from commit to commit.
pub(super) struct Alert {
    pub(super) rule: &'static str,
    /// The key by which an alert is recognized. It has neither lines nor figures, so it stays when these change.
    pub(super) identity: String,
    pub(super) is_new: bool,
    pub(super) is_accepted: bool,
    pub(super) at: Option<Location>,
    pub(super) properties: Value,
}

/// A kind of alert.
pub(super) struct Rule {
    pub(super) id: &'static str,
    pub(super) level: Level,
    /// Its explanation: sentences without their full stops, of which the first can stand alone.
    pub(super) sentences: Vec<String>,
}
