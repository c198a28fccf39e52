//! The text of a stack file with its syntax tree: where things are written, and which lines may be shown.
use std::collections::BTreeSet;
use std::ops::Range;

use scenarios::dump::internal::may_be_shown;
use stacks::StackFile;
use stacks::syntax::{self, Form, Written};

const BYTE_ORDER_MARK: char = '\u{feff}';
pub(super) const MERGE_KEY: &str = "<<";
/// The index of the top of a file.
pub(super) const ROOT: usize = 0;

/// A stack file that the stack reader has accepted, so that its aliases have no cycles.
pub(super) struct Document<'a> {
    pub(super) name: &'a str,
    pub(super) text: &'a str,
    nodes: Vec<Written>,
    /// The nodes that aliases refer to.
    shared: BTreeSet<usize>,
    /// The first byte of each line.
    line_starts: Vec<usize>,
    /// The lines, counted from 0, with a value that may be secret.
    secret_lines: BTreeSet<usize>,
}

impl<'a> Document<'a> {
    /// None if the file is not YAML in UTF-8 with lines as `patch` counts them.
    pub(super) fn of(file: &'a StackFile) -> Option<Self> {
        let text = str::from_utf8(&file.contents).ok()?;
        if text.replace("\r\n", "").contains(['\r', '\u{85}', '\u{2028}', '\u{2029}']) {
            return None;
        }
        let body = text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text);
        let mut nodes = syntax::parse(body).filter(|nodes| !nodes.is_empty())?;
        let (offset, mut shared) = (text.len() - body.len(), BTreeSet::new());
        for node in &mut nodes {
            node.head = node.head.start + offset..node.head.end + offset;
            if let Form::Alias(target) = node.form {
                shared.insert(target);
            }
        }
        let breaks = text.match_indices('\n').map(|(at, _)| at + 1).filter(|at| *at < text.len());
        let line_starts = std::iter::once(0).chain(breaks).collect();
        let mut document =
            Document { name: &file.name, text, nodes, shared, line_starts, secret_lines: BTreeSet::new() };
        let mut secret_lines = BTreeSet::new();
        document.find_secrets(ROOT, &mut Vec::new(), &mut secret_lines);
        // Further documents are not read.
        let unread = document.line_of(document.end(ROOT)?) + 1..document.line_count();
        secret_lines.extend(unread.filter(|line| !document.line(*line).trim().is_empty()));
        document.secret_lines = secret_lines;
        Some(document)
    }

    fn find_secrets<'b>(&'b self, node: usize, keys: &mut Vec<&'b str>, lines: &mut BTreeSet<usize>) {
        let hide = |node: usize, lines: &mut BTreeSet<usize>| {
            let start = self.line_of(self.head(node).start);
            lines.extend(self.end(node).into_iter().flat_map(|end| start..=self.line_of(end)));
        };
        match self.form(node) {
            Form::Scalar { .. } if !may_be_shown(keys) => hide(node, lines),
            Form::Scalar { .. } | Form::Alias(_) => {}
            Form::List(items) => items.iter().for_each(|item| self.find_secrets(*item, keys, lines)),
            Form::Map(entries) => {
                for (key, value) in entries {
                    let name = self.scalar(*key).unwrap_or_default();
                    // `{PASSWORD=secret}` is a key.
                    if name.contains(['=', ' ', ':']) {
                        hide(*key, lines);
                    }
                    keys.push(name);
                    self.find_secrets(*value, keys, lines);
                    keys.pop();
                }
            }
            _ => hide(node, lines),
        }
    }

    /// True if a line has neither a value that may be secret, nor a comment that may once have been one.
    pub(super) fn may_show(&self, line: usize) -> bool {
        let is_remark = |(before, comment): (&str, &str)| {
            !before.trim_start_matches(BYTE_ORDER_MARK).trim().is_empty() && !comment.contains(['=', ':'])
        };
        !self.secret_lines.contains(&line) && self.line(line).split_once('#').is_none_or(is_remark)
    }

    pub(super) fn line_count(&self) -> usize {
        self.line_starts.len()
    }

    /// The line of a byte, counted from 0.
    pub(super) fn line_of(&self, byte: usize) -> usize {
        self.line_starts.partition_point(|start| *start <= byte) - 1
    }

    /// The first byte of a line, or the end of the text.
    pub(super) fn line_start(&self, line: usize) -> usize {
        self.line_starts.get(line).copied().unwrap_or(self.text.len())
    }

    /// A line with its line break.
    pub(super) fn line(&self, line: usize) -> &'a str {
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

    pub(super) fn form(&self, node: usize) -> &Form {
        &self.nodes[node].form
    }

    pub(super) fn head(&self, node: usize) -> Range<usize> {
        self.nodes[node].head.clone()
    }

    /// The text of [`Document::head`].
    pub(super) fn source(&self, node: usize) -> &'a str {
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

    pub(super) fn scalar(&self, node: usize) -> Option<&str> {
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

    /// The entry of a key that is written in a map.
    pub(super) fn own(&self, map: usize, key: &str) -> Option<(usize, usize)> {
        self.entries(map).iter().copied().find(|(own, _)| self.scalar(*own) == Some(key))
    }

    /// The value of a key as the reader finds it: through aliases and `<<`.
    pub(super) fn get(&self, map: usize, key: &str) -> Option<usize> {
        let map = self.resolve(map);
        if let Some((_, value)) = self.own(map, key) {
            return Some(self.resolve(value));
        }
        let (_, merged) = self.own(map, MERGE_KEY)?;
        match self.form(merged) {
            Form::List(maps) => maps.iter().find_map(|map| self.get(*map, key)),
            Form::Map(_) | Form::Alias(_) | Form::Scalar { .. } | _ => self.get(merged, key),
        }
    }

    /// How many of these keys, from the top of the file, exist.
    pub(super) fn depth(&self, keys: &[&str]) -> usize {
        let mut node = ROOT;
        keys.iter().map_while(|key| self.get(node, key).map(|next| node = next)).count()
    }

    /// The byte after a node. None if nothing is written for it.
    pub(super) fn end(&self, node: usize) -> Option<usize> {
        let head = self.head(node);
        let last = match self.form(node) {
            Form::Scalar { text, is_plain: true } if text.is_empty() => return None,
            Form::Scalar { .. } | Form::Alias(_) => return Some(self.text[..head.end].trim_end().len()),
            Form::List(items) => items.iter().rev().find_map(|item| self.end(*item)),
            Form::Map(entries) => entries.last().and_then(|entry| self.entry_end(*entry)),
            _ => return None,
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
            Form::Alias(_) | _ => false,
        }
    }
}
