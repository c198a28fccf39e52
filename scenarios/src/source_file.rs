//! The text of a scenario or a stack file, kept so that the lines of its keys can be looked up after a run.
use std::sync::{Arc, OnceLock};

use reports::analysis::places::Place;

use crate::bases::Bases;
use crate::yaml::{self, YamlNode, YamlPosition, YamlValue};

/// A YAML text in one of the user's files.
#[derive(Debug, Default)]
pub(crate) struct SourceFile {
    /// The name of the file in messages.
    name: String,
    text: String,
    position: TextPosition,
    /// Few runs ask for a key, so the text is only parsed then. It is empty if that fails.
    root: OnceLock<YamlNode>,
    /// If it is a scenario with bases, their texts follow its own.
    bases: Option<Arc<Bases>>,
}

/// Where a text is in its file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum TextPosition {
    /// It is the whole file.
    #[default]
    Whole,
    /// It is a `|` block, whose first line that is not blank has this number.
    Block(usize),
    /// It is a string that begins on this line.
    String(usize),
}

/// A value in one of the user's files.
#[derive(Clone, Copy)]
pub struct SourceValue<'a> {
    file: &'a SourceFile,
    /// The position of its key, or its own if it has none.
    head: YamlPosition,
    /// What is written.
    pub node: &'a YamlNode,
}

impl SourceFile {
    pub(crate) fn new(name: String, text: &str, position: TextPosition) -> Self {
        let text = text.strip_prefix('\u{feff}').unwrap_or(text).to_owned();
        SourceFile { name, text, position, root: OnceLock::new(), bases: None }
    }

    pub(crate) fn with_bases(self, bases: Option<Arc<Bases>>) -> Self {
        SourceFile { bases, ..self }
    }

    pub(crate) fn bases(&self) -> Option<&Bases> {
        self.bases.as_deref()
    }

    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    /// The top of the text.
    pub(crate) fn root(&self) -> SourceValue<'_> {
        let node = match self.bases() {
            Some(bases) => &bases.root,
            None => self.root.get_or_init(|| yaml::load(&self.text).unwrap_or_default()),
        };
        SourceValue { file: self, head: node.at, node }
    }

    /// The place of a line of the text.
    pub(crate) fn place(&self, line: usize) -> Place {
        let line = match self.position {
            TextPosition::Whole => line,
            TextPosition::Block(first) => {
                let blank_lines = self.text.len() - self.text.trim_start_matches('\n').len();
                first + line.saturating_sub(1 + blank_lines)
            }
            TextPosition::String(line) => line,
        };
        let base = self.bases().and_then(|bases| bases.file_of(line));
        let (file, line) = base.map_or((&self.name, line), |base| (&base.name, line - base.lines_before));
        Place { file: file.clone(), line: u32::try_from(line).unwrap_or(u32::MAX) }
    }
}

impl<'a> SourceValue<'a> {
    /// The line of its key, or its own if it has none.
    #[must_use]
    pub fn place(&self) -> Place {
        self.file.place(self.head.line)
    }

    /// The value below some keys, which are separated by dots. It may come from an anchor.
    #[must_use]
    pub fn get(&self, path: &str) -> Option<SourceValue<'a>> {
        path.split('.').try_fold(*self, |value, key| value.entry(key))
    }

    /// The value of one key, which may have dots.
    #[must_use]
    pub fn entry(&self, key: &str) -> Option<SourceValue<'a>> {
        self.entries().find(|(name, _)| *name == key).map(|(_, value)| value)
    }

    /// The keys and values of a table. Other values have none.
    pub fn entries(&self) -> impl Iterator<Item = (&'a str, SourceValue<'a>)> + use<'a> {
        let file = self.file;
        let entries = if let YamlValue::Table(entries) = &self.node.value { &entries[..] } else { &[] };
        entries.iter().map(move |(key, node)| (key.value.as_str(), SourceValue { file, head: key.at, node }))
    }

    /// The items of a list. Other values have none.
    pub fn items(&self) -> impl Iterator<Item = SourceValue<'a>> + use<'a> {
        let file = self.file;
        let items = if let YamlValue::List(items) = &self.node.value { &items[..] } else { &[] };
        items.iter().map(move |node| SourceValue { file, head: node.at, node })
    }

    /// The text of a scalar. Empty for all other values.
    #[must_use]
    pub fn text(&self) -> &'a str {
        self.node.value.text()
    }

    /// A scalar as its file has it.
    pub(crate) fn as_written(&self) -> &'a str {
        let (start, end) = self.node.at.bytes;
        self.file.text.get(start..end).unwrap_or_default()
    }

    /// True if it has keys.
    #[must_use]
    pub fn is_table(&self) -> bool {
        matches!(self.node.value, YamlValue::Table(_))
    }

    /// Where to edit a value below this one: on its line, unless it is missing or comes from an anchor that others may use too.
    #[must_use]
    pub fn place_for(&self, inner: Option<SourceValue<'_>>) -> Place {
        // An anchor stands before its aliases.
        let own = inner.filter(|inner| inner.head.line >= self.head.line);
        own.map_or_else(|| self.place(), |inner| inner.place())
    }

    /// The position of its key, or its own if it has none.
    pub(crate) fn head(&self) -> YamlPosition {
        self.head
    }
}
