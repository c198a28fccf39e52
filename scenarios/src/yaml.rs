//! A YAML document as a tree of values, each with its text as written and its place in the file.
//!
//! The events of the parser are read once and without types; `file` interprets the tree. Numbers, booleans and dates
//! remain text, so `1.10`, `007` and `off` keep their meaning.
pub(crate) mod hints;

use granit_parser::{Event, Parser, ScalarStyle, ScanError, Span, Tag};
use serde_json::Value;
use sim_core::kernel::SortedMap;

use crate::limits::{self, Budget, Exceeded};

/// Maximum depth of nesting, with aliases expanded.
const DEPTH_MAX: usize = limits::YAML_DEPTH.max as usize;

/// The place of a value. Lines and columns start at 1, bytes at 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct YamlPosition {
    /// Its first line.
    pub line: usize,
    /// Its first character in that line.
    pub column: usize,
    /// The first byte, and the one after the last.
    pub bytes: (usize, usize),
    /// True for a text in a `|` block, which keeps its lines.
    pub is_block: bool,
}

impl YamlPosition {
    /// Moves it behind a text with so many lines and bytes.
    pub(crate) fn shift(&mut self, lines: usize, bytes: usize) {
        self.line += lines;
        self.bytes = (self.bytes.0 + bytes, self.bytes.1 + bytes);
    }
}

/// A value and its place.
#[derive(Clone, Debug, Default)]
pub struct Spanned<T> {
    /// The value.
    pub value: T,
    /// Where it is in its file.
    pub at: YamlPosition,
}

/// A value of the document.
pub type YamlNode = Spanned<YamlValue>;
/// The entries of a table, in the order of the file.
pub type YamlEntries = Vec<(Spanned<String>, YamlNode)>;

/// A value of a document. A scalar has no type until a key asks for one.
#[derive(Clone, Debug, Default)]
pub enum YamlValue {
    /// Nothing, `~` or `null`.
    #[default]
    Empty,
    /// A scalar, with quotes and escapes resolved.
    Text(String),
    /// A sequence.
    List(Vec<YamlNode>),
    /// A mapping.
    Table(YamlEntries),
}

impl YamlValue {
    /// The text of a scalar. Empty for all other values.
    pub(crate) fn text(&self) -> &str {
        if let YamlValue::Text(text) = self { text } else { "" }
    }
}

impl YamlNode {
    /// The value of a key, if this is a table that has it.
    pub fn get(&self, key: &str) -> Option<&YamlNode> {
        let YamlValue::Table(entries) = &self.value else { return None };
        entries.iter().find(|(name, _)| name.value == key).map(|(_, value)| value)
    }

    /// The value of a key in a table, or the item of a list whose index is written in `key`.
    pub fn child(&self, key: &str) -> Option<&YamlNode> {
        let YamlValue::List(items) = &self.value else { return self.get(key) };
        items.get(key.parse::<usize>().ok()?)
    }
}

/// An error in a document, and its place.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct YamlError {
    pub(crate) at: YamlPosition,
    pub(crate) kind: YamlErrorKind,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum YamlErrorKind {
    /// Invalid YAML, with the message of the parser.
    Syntax(String),
    /// There is a second document.
    SecondDocument,
    /// A duplicate key in a table.
    DuplicateKey(String),
    /// Aliases that expand to too much, or too much nesting.
    TooComplex(String),
}

/// A YAML value as JSON, with all scalars as strings.
pub fn to_json(node: YamlNode) -> Value {
    match node.value {
        YamlValue::Empty => Value::Null,
        YamlValue::Text(text) => text.into(),
        YamlValue::List(items) => items.into_iter().map(to_json).collect(),
        YamlValue::Table(entries) => {
            Value::Object(entries.into_iter().map(|(key, value)| (key.value, to_json(value))).collect())
        }
    }
}

/// Reads the only document of a text. A text without a value is [`YamlValue::Empty`].
pub(crate) fn load(text: &str) -> Result<YamlNode, YamlError> {
    let mut builder = Builder {
        open: Vec::new(),
        anchors: SortedMap::new(),
        anchored: Budget::new(&limits::YAML_VALUES),
        aliased: Budget::new(&limits::ALIASED_VALUES),
        copied_text: Budget::new(&limits::EXPANDED_TEXT),
    };
    let mut root = None;
    for event in Parser::new_from_str(text) {
        let (event, span) = event.map_err(|error| syntax_error(&error))?;
        if let Some(node) = builder.take(event, &span)? {
            match root {
                None => root = Some(node),
                // A final `---` starts a document without a value.
                Some(_) if matches!(node.value, YamlValue::Empty) => {}
                Some(_) => return Err(YamlError { at: node.at, kind: YamlErrorKind::SecondDocument }),
            }
        }
    }
    Ok(root.unwrap_or_default())
}

fn syntax_error(error: &ScanError) -> YamlError {
    let marker = error.marker();
    let byte = marker.byte_offset().unwrap_or_default();
    let at =
        YamlPosition { line: marker.line(), column: marker.col() + 1, bytes: (byte, byte), is_block: false };
    YamlError { at, kind: YamlErrorKind::Syntax(error.info()) }
}

fn position(span: &Span) -> YamlPosition {
    let byte = |marker: granit_parser::Marker| marker.byte_offset().unwrap_or_default();
    YamlPosition {
        line: span.start.line(),
        column: span.start.col() + 1,
        bytes: (byte(span.start), byte(span.end)),
        is_block: false,
    }
}

/// A list or table that is still being read.
#[derive(Debug)]
struct OpenCollection {
    at: YamlPosition,
    anchor: usize,
    size: Size,
    kind: OpenKind,
}

/// The size of a value with its aliases expanded.
#[derive(Clone, Copy, Debug)]
struct Size {
    /// The depth of its deepest value, including itself.
    depth: usize,
    /// The number of its values, including itself.
    values: usize,
    /// The length of its scalars.
    bytes: usize,
}

impl Size {
    /// A value without content.
    const EMPTY: Size = Size { depth: 1, values: 1, bytes: 0 };
}

#[derive(Debug)]
enum OpenKind {
    /// A sequence.
    List(Vec<YamlNode>),
    Table {
        entries: YamlEntries,
        key: Option<Spanned<String>>,
        /// Values of `<<`, used for keys that the table itself lacks.
        merged: Vec<YamlNode>,
    },
}

#[derive(Debug)]
struct Builder {
    open: Vec<OpenCollection>,
    /// The values that aliases can refer to.
    anchors: SortedMap<usize, (YamlNode, Size)>,
    /// The values that were copied for anchors and for aliases, and the bytes of both.
    anchored: Budget,
    aliased: Budget,
    copied_text: Budget,
}

impl Builder {
    /// Processes an event. Returns the root of the document when it is complete.
    #[expect(clippy::wildcard_enum_match_arm, reason = "all other events are about documents and comments")]
    fn take(&mut self, event: Event<'_>, span: &Span) -> Result<Option<YamlNode>, YamlError> {
        let at = position(span);
        match event {
            Event::Scalar { value: text, style, anchor_id: anchor, tag, .. } => {
                check_tag(tag.as_deref(), at)?;
                let at = YamlPosition { is_block: matches!(style, ScalarStyle::Literal { .. }), ..at };
                let is_text = tag.is_some_and(|tag| tag.is_yaml_core_schema_tag("str"));
                let is_empty = matches!(style, ScalarStyle::Plain { .. })
                    && !is_text
                    && matches!(text.as_ref(), "" | "~" | "null" | "Null" | "NULL");
                let mut text = text.into_owned();
                // The line break at the end of a block does not belong to a text of one line, such as a name.
                // `!!str "a\n"` keeps it.
                let is_exact = is_text && matches!(style, ScalarStyle::DoubleQuoted { .. });
                if !is_exact && text.find('\n') == text.len().checked_sub(1) {
                    text.pop();
                }
                let size = Size { bytes: text.len(), ..Size::EMPTY };
                let value = if is_empty { YamlValue::Empty } else { YamlValue::Text(text) };
                self.complete(Spanned { value, at }, anchor, size)
            }
            Event::SequenceStart { anchor_id: anchor, tag, .. } => {
                check_tag(tag.as_deref(), at)?;
                self.begin(at, anchor, OpenKind::List(Vec::new()))
            }
            Event::MappingStart { anchor_id: anchor, tag, .. } => {
                check_tag(tag.as_deref(), at)?;
                self.begin(at, anchor, OpenKind::Table { entries: Vec::new(), key: None, merged: Vec::new() })
            }
            Event::SequenceEnd { .. } | Event::MappingEnd { .. } => {
                let open = self.open.pop().expect("the parser closes what it has opened");
                let value = match open.kind {
                    OpenKind::List(list) => YamlValue::List(list),
                    OpenKind::Table { entries, merged, .. } => YamlValue::Table(merge(entries, merged)?),
                };
                self.complete(Spanned { value, at: open.at }, open.anchor, open.size)
            }
            Event::Alias { anchor_id: id, .. } => {
                let Some(&(ref anchored, size)) = self.anchors.get(&id) else {
                    return Err(too_complex(at, "an alias refers to a value that contains it"));
                };
                self.aliased.spend(size.values).map_err(|Exceeded { limit, .. }| {
                    too_complex(at, format!("aliases expand to more than {} values", limit.max))
                })?;
                self.copied_text.spend(size.bytes).map_err(|exceeded| too_complex(at, exceeded))?;
                let at = YamlPosition { is_block: anchored.at.is_block, ..at };
                let node = Spanned { value: anchored.value.clone(), at };
                self.complete(node, 0, size)
            }
            _ => Ok(None),
        }
    }

    fn begin(
        &mut self,
        at: YamlPosition,
        anchor: usize,
        kind: OpenKind,
    ) -> Result<Option<YamlNode>, YamlError> {
        self.open.push(OpenCollection { at, anchor, size: Size::EMPTY, kind });
        if self.open.len() > DEPTH_MAX {
            return Err(too_deep(at));
        }
        Ok(None)
    }

    /// Adds a complete value to its parent.
    fn complete(&mut self, node: YamlNode, anchor: usize, size: Size) -> Result<Option<YamlNode>, YamlError> {
        if anchor > 0 {
            let spent = self.anchored.spend(size.values).and(self.copied_text.spend(size.bytes));
            spent.map_err(|exceeded| too_complex(node.at, exceeded))?;
            self.anchors.insert(anchor, (node.clone(), size));
        }
        if self.open.len() + size.depth > DEPTH_MAX {
            return Err(too_deep(node.at));
        }
        let Some(outer) = self.open.last_mut() else { return Ok(Some(node)) };
        outer.size.depth = outer.size.depth.max(size.depth + 1);
        outer.size.values += size.values;
        outer.size.bytes += size.bytes;
        match &mut outer.kind {
            OpenKind::List(list) => list.push(node),
            OpenKind::Table { entries, key, merged } => match key.take() {
                None => *key = Some(key_of(node)?),
                Some(key) if key.value == "<<" => merged.push(node),
                Some(key) => entries.push((key, node)),
            },
        }
        Ok(None)
    }
}

/// Rejects all tags except those of YAML's own types. Only `!!str` has an effect, because every scalar keeps its text.
fn check_tag(tag: Option<&Tag>, at: YamlPosition) -> Result<(), YamlError> {
    match tag {
        Some(tag) if !tag.is_yaml_core_schema() && tag.original() != "!" => {
            let message = format!("unknown tag `{}`", tag.original());
            Err(YamlError { at, kind: YamlErrorKind::Syntax(message) })
        }
        _ => Ok(()),
    }
}

fn key_of(node: YamlNode) -> Result<Spanned<String>, YamlError> {
    let value = match node.value {
        YamlValue::Text(text) => text,
        YamlValue::Empty => String::new(),
        YamlValue::List(_) | YamlValue::Table(_) => {
            let message = "a key must be a string, not a list or a table".to_owned();
            return Err(YamlError { at: node.at, kind: YamlErrorKind::Syntax(message) });
        }
    };
    Ok(Spanned { value, at: node.at })
}

fn too_complex(at: YamlPosition, what: impl ToString) -> YamlError {
    YamlError { at, kind: YamlErrorKind::TooComplex(what.to_string()) }
}

fn too_deep(at: YamlPosition) -> YamlError {
    too_complex(at, format!("values are nested more than {DEPTH_MAX} levels deep"))
}

/// The entries of a table, merged with those of its `<<`. Its own entries take precedence, then those of the first
/// table that has the key.
fn merge(mut entries: YamlEntries, merged: Vec<YamlNode>) -> Result<YamlEntries, YamlError> {
    let mut keys = SortedMap::new();
    for (key, _) in &entries {
        if keys.insert(key.value.clone(), ()).is_some() {
            return Err(YamlError { at: key.at, kind: YamlErrorKind::DuplicateKey(key.value.clone()) });
        }
    }
    for node in merged {
        let tables = match node.value {
            YamlValue::List(list) => list,
            value @ (YamlValue::Empty | YamlValue::Text(_) | YamlValue::Table(_)) => {
                vec![Spanned { value, at: node.at }]
            }
        };
        for table in tables {
            let YamlValue::Table(inherited) = table.value else {
                let message = "`<<` needs a table or a list of tables".to_owned();
                return Err(YamlError { at: table.at, kind: YamlErrorKind::Syntax(message) });
            };
            let mut is_new = |key: &Spanned<String>| keys.insert(key.value.clone(), ()).is_none();
            entries.extend(inherited.into_iter().filter(|(key, _)| is_new(key)));
        }
    }
    Ok(entries)
}

#[cfg(test)]
mod tests;
