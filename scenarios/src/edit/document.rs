//! The text of a scenario or a stack file with its syntax tree: where things are written.
use std::ops::Range;

use granit_parser::{Event, Parser, ScalarStyle};
use sim_core::kernel::{SortedMap, SortedSet};
use stacks::syntax::{self, Form};

/// The key that merges other maps into a map.
pub(super) const MERGE_KEY: &str = "<<";
/// The index of the top of a file.
pub const ROOT: usize = 0;

/// A YAML text that its reader has accepted, so that its aliases have no cycles. Nodes are named by their index.
pub struct Document<'a> {
    /// All of the file.
    pub text: &'a str,
    /// The [head](Document::head) and the content of each node.
    nodes: Vec<(Range<usize>, Form)>,
    /// The nodes that aliases refer to.
    shared: SortedSet<usize>,
    /// The first byte of each line.
    line_starts: Vec<usize>,
}

impl<'a> Document<'a> {
    /// A stack file, which has the YAML dialect of the docker client.
    pub fn of_stack(text: &'a str) -> Option<Self> {
        let body = text.strip_prefix('\u{feff}').unwrap_or(text);
        let offset = text.len() - body.len();
        let nodes = syntax::parse(body)?.into_iter();
        Some(Document::new(
            text,
            nodes.map(|node| (node.head.start + offset..node.head.end + offset, node.form)).collect(),
        ))
    }

    /// A scenario, which is YAML 1.2.
    #[expect(clippy::wildcard_enum_match_arm, reason = "all other events are about documents and comments")]
    pub(super) fn of_scenario(text: &'a str) -> Option<Self> {
        let mut nodes = Vec::<(Range<usize>, Form)>::new();
        let mut anchors = SortedMap::new();
        // The collections that are being read, each with its children so far.
        let mut open: Vec<(usize, Vec<usize>)> = Vec::new();
        for event in Parser::new_from_str(text) {
            let (event, span) = event.ok()?;
            let head =
                span.start.byte_offset().unwrap_or_default()..span.end.byte_offset().unwrap_or_default();
            let (form, anchor) = match event {
                Event::Scalar { value, style, anchor_id: anchor, .. } => {
                    let is_plain = matches!(style, ScalarStyle::Plain { .. });
                    let is_missing = is_plain && value == "~" && text.get(head.clone()) != Some("~");
                    (
                        Form::Scalar {
                            text: if is_missing { String::new() } else { value.into_owned() },
                            is_plain,
                        },
                        anchor,
                    )
                }
                Event::Alias { anchor_id: anchor, .. } => (Form::Alias(*anchors.get(&anchor)?), 0),
                Event::SequenceStart { anchor_id: anchor, .. } => (Form::List(Vec::new()), anchor),
                Event::MappingStart { anchor_id: anchor, .. } => (Form::Map(Vec::new()), anchor),
                Event::SequenceEnd { .. } | Event::MappingEnd { .. } => {
                    let (node, children) = open.pop()?;
                    nodes[node].1 = match event {
                        Event::SequenceEnd { .. } => Form::List(children),
                        _ => Form::Map(
                            children.as_chunks().0.iter().map(|&[key, value]| (key, value)).collect(),
                        ),
                    };
                    continue;
                }
                _ => continue,
            };
            anchors.insert(anchor, nodes.len());
            if let Some((_, siblings)) = open.last_mut() {
                siblings.push(nodes.len());
            }
            if matches!(form, Form::List(_) | Form::Map(_)) {
                open.push((nodes.len(), Vec::new()));
            }
            nodes.push((head, form));
        }
        Some(Document::new(text, nodes))
    }

    fn new(text: &'a str, mut nodes: Vec<(Range<usize>, Form)>) -> Self {
        if nodes.is_empty() {
            nodes.push((0..0, Form::Map(Vec::new())));
        }
        let target =
            |(_, form): &(_, Form)| if let Form::Alias(target) = form { Some(*target) } else { None };
        let breaks = text.match_indices('\n').map(|(at, _)| at + 1).filter(|at| *at < text.len());
        Document {
            text,
            shared: nodes.iter().filter_map(target).collect(),
            nodes,
            line_starts: std::iter::once(0).chain(breaks).collect(),
        }
    }

    /// The number of lines.
    pub fn line_count(&self) -> usize {
        self.line_starts.len()
    }

    /// The line of a byte, counted from 0.
    pub fn line_of(&self, byte: usize) -> usize {
        self.line_starts.partition_point(|start| *start <= byte) - 1
    }

    /// The first byte of a line, or the end of the text.
    pub fn line_start(&self, line: usize) -> usize {
        self.line_starts.get(line).copied().unwrap_or(self.text.len())
    }

    /// A line with its line break.
    pub fn line(&self, line: usize) -> &'a str {
        &self.text[self.line_start(line)..self.line_start(line + 1)]
    }

    /// Where the line of a byte ends, before its line break.
    pub(super) fn line_end(&self, byte: usize) -> usize {
        let line = self.line_of(byte);
        self.line_start(line) + self.line(line).trim_end_matches(['\r', '\n']).len()
    }

    /// What precedes a node on its line.
    pub(super) fn margin(&self, node: usize) -> &'a str {
        let start = self.head(node).start;
        &self.text[self.line_start(self.line_of(start))..start]
    }

    pub(super) fn line_break(&self) -> &'static str {
        if self.line(0).ends_with("\r\n") { "\r\n" } else { "\n" }
    }

    /// The kind and content of a node.
    pub fn form(&self, node: usize) -> &Form {
        &self.nodes[node].1
    }

    /// The byte range of a node's first token: all of a scalar or an alias, or the opening bracket of a flow collection.
    /// In a stack file, it begins at the node's anchor or tag, has nothing else of a block map, and is empty for a missing value.
    pub fn head(&self, node: usize) -> Range<usize> {
        self.nodes[node].0.clone()
    }

    /// The text of [`Document::head`].
    pub fn source(&self, node: usize) -> &'a str {
        &self.text[self.head(node)]
    }

    pub(super) fn is_shared(&self, node: usize) -> bool {
        self.shared.contains(&node)
    }

    pub(super) fn anchor(&self, node: usize) -> Option<&'a str> {
        let name = self.source(node).strip_prefix('&')?;
        name.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '_' | '-')).next()
    }

    /// The node itself, or the one that an alias stands for.
    pub(super) fn resolve(&self, node: usize) -> usize {
        if let Form::Alias(target) = self.form(node) { *target } else { node }
    }

    /// The text of a scalar, or of an alias for one.
    pub fn scalar(&self, node: usize) -> Option<&str> {
        if let Form::Scalar { text, .. } = self.form(self.resolve(node)) { Some(text) } else { None }
    }

    pub(super) fn is_null(&self, node: usize) -> bool {
        matches!(self.form(node), Form::Scalar { text, is_plain: true } if matches!(text.as_str(), "" | "~" | "null"))
    }

    /// True for a map or list in brackets.
    pub(super) fn is_flow(&self, node: usize) -> bool {
        matches!(self.form(node), Form::Map(_) | Form::List(_)) && self.source(node).ends_with(['{', '['])
    }

    /// The entries that are written in a map.
    pub(super) fn entries(&self, map: usize) -> &[(usize, usize)] {
        if let Form::Map(entries) = self.form(map) { entries } else { &[] }
    }

    /// The key node and value node of an entry that is written in the map itself, and not merged with `<<`.
    pub(super) fn written_entry(&self, map: usize, key: &str) -> Option<(usize, usize)> {
        self.entries(map).iter().copied().find(|(key_node, _)| self.scalar(*key_node) == Some(key))
    }

    /// The value of a key as the reader finds it: through aliases and `<<`.
    pub fn get(&self, map: usize, key: &str) -> Option<usize> {
        let map = self.resolve(map);
        if let Some((_, value)) = self.written_entry(map, key) {
            return Some(self.resolve(value));
        }
        let (_, merged) = self.written_entry(map, MERGE_KEY)?;
        match self.form(merged) {
            Form::List(maps) => maps.iter().find_map(|map| self.get(*map, key)),
            Form::Map(_) | Form::Alias(_) | Form::Scalar { .. } => self.get(merged, key),
        }
    }

    /// How many of these keys, from the top of the file, exist.
    pub fn depth(&self, keys: &[&str]) -> usize {
        let mut node = ROOT;
        keys.iter().map_while(|key| self.get(node, key).map(|next| node = next)).count()
    }

    /// The byte after a node. None if nothing is written for it.
    pub fn end(&self, node: usize) -> Option<usize> {
        let head = self.head(node);
        let last = match self.form(node) {
            Form::Scalar { text, is_plain: true } if text.is_empty() => return None,
            Form::Scalar { .. } | Form::Alias(_) => return Some(self.text[..head.end].trim_end().len()),
            Form::List(items) => items.iter().rev().find_map(|item| self.end(*item)),
            Form::Map(entries) => entries.last().and_then(|entry| self.entry_end(*entry)),
        };
        if !self.is_flow(node) {
            return last;
        }
        let mut at = last.unwrap_or(head.end);
        loop {
            at += self.text[at..].find(['#', ']', '}'])?;
            if !self.text[at..].starts_with('#') {
                return Some(at + 1);
            }
            at = self.line_end(at);
        }
    }

    pub(super) fn entry_end(&self, (key, value): (usize, usize)) -> Option<usize> {
        self.end(value).or_else(|| self.end(key))
    }

    /// True if a node ends with a scalar after `|` or `>`, whose last line break can be a part of its value.
    pub(super) fn ends_with_block_scalar(&self, node: usize) -> bool {
        match self.form(node) {
            Form::Scalar { is_plain, .. } => !is_plain && !self.source(node).ends_with(['"', '\'']),
            Form::List(items) => items.last().is_some_and(|item| self.ends_with_block_scalar(*item)),
            Form::Map(entries) => {
                entries.last().is_some_and(|(_, value)| self.ends_with_block_scalar(*value))
            }
            Form::Alias(_) => false,
        }
    }
}
