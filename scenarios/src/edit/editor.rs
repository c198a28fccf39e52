//! Writes values into the text of a scenario or a stack file as its author would, so that comments and layout stay.
//!
//! Nothing here proves that an edit means what it should: its caller reads the result again.
use std::ops::Range;

use serde_json::Value;
use sim_core::kernel::SortIndirect;
use stacks::syntax::Form;

use super::document::{Document, MERGE_KEY, ROOT};

/// Text that replaces some bytes of a file.
#[derive(Clone, Debug)]
pub struct Splice {
    /// The bytes.
    pub range: Range<usize>,
    /// Their replacement.
    pub text: String,
}

/// YAML that is to be written.
#[derive(Clone, Debug)]
pub enum New {
    /// A scalar or an alias, as it is written.
    Value(String),
    /// A list of scalars on one line.
    Words(Vec<String>),
    /// A value that is written already: for use in brackets, and as the lines after the dash of a block list.
    Written(String, Vec<String>),
    /// A list.
    List(Vec<New>),
    /// A map. Only its entries are set if the file has one.
    Map(Vec<(String, New)>),
}

/// The conventions of a kind of file.
#[derive(Clone, Copy)]
pub enum Style<'a> {
    /// New keys come last, and nested maps are blocks. A value with a variable is never replaced.
    Stack {
        /// True if the file has to stay JSON.
        is_json: bool,
        /// True if a diff may show the line with this index.
        may_show: &'a dyn Fn(usize) -> bool,
    },
    /// New keys come first, except in a block at the top level, whose lines keep their numbers. Nested maps are in brackets.
    Scenario,
}

/// Puts a value below some keys of a map.
pub fn put(entries: &mut Vec<(String, New)>, keys: &[&str], value: New) {
    let [key, inner_keys @ ..] = keys else { return };
    let index = entries.iter().position(|(name, _)| name == key).unwrap_or_else(|| {
        entries.push(((*key).to_owned(), New::Map(Vec::new())));
        entries.len() - 1
    });
    match &mut entries[index].1 {
        New::Map(inner) if !inner_keys.is_empty() => put(inner, inner_keys, value),
        slot @ (New::Map(_) | New::Value(_) | New::Words(_) | New::Written(..) | New::List(_)) => {
            *slot = value
        }
    }
}

/// A string in double quotes.
pub fn quoted(text: &str) -> String {
    Value::from(text).to_string()
}

/// The changes of one file.
#[derive(Clone, Debug, Default)]
pub struct Edit {
    /// Of several at one place, the earlier one comes first in the text.
    pub splices: Vec<Splice>,
    /// True if it changes something that an alias refers to.
    pub is_shared: bool,
    /// The keys of each scalar that it copies from elsewhere, from the top of the file.
    pub copied: Vec<Vec<String>>,
}

impl Edit {
    /// Sets values, given from the top of the file. None if that would lose something, such as a variable.
    pub fn of(document: &Document<'_>, style: Style<'_>, wanted: &[(String, New)]) -> Option<Self> {
        let mut editor = Editor::new(document, style);
        editor.set_in_map(ROOT, wanted)?;
        Some(editor.edit)
    }

    /// Inserts items into the list that a key of a scenario has, each before the item with its index.
    pub(super) fn of_items(
        document: &Document<'_>,
        (key, list): (usize, usize),
        new: &[(usize, New)],
    ) -> Option<Self> {
        let Form::List(items) = document.form(list) else { return None };
        let mut editor = Editor::new(document, Style::Scenario);
        let mut lines =
            (document.line_of(document.end(key)?)..document.line_count()).map(|line| document.line(line));
        let indent = lines.find_map(|line| line.find('-').filter(|dash| line[..*dash].trim().is_empty()));
        for group in new.chunk_by(|(left, _), (right, _)| left == right) {
            let index = group[0].0;
            let group: Vec<New> = group.iter().map(|(_, item)| item.clone()).collect();
            let previous = index.checked_sub(1).and_then(|index| document.end(items[index]));
            if !document.is_flow(list) {
                let mut lines = Vec::new();
                editor.write_block(&New::List(group), indent?, &mut lines);
                editor.insert_after(previous.or(document.end(key))?, &lines);
            } else if let Some(at) = items.get(index).map(|next| document.head(*next).start) {
                editor.splice(at..at, format!("{}, ", editor.inline_items(&group)));
            } else {
                editor.append_in_brackets(list, previous, &editor.inline_items(&group));
            }
        }
        Some(editor.edit)
    }
}

/// A text with splices applied, whose ranges count from `offset`. None if two of them overlap.
pub fn apply(text: &str, offset: usize, splices: &[&Splice]) -> Option<String> {
    let mut sorted = splices.to_vec();
    sorted.sort_indirect_by_key(|splice| splice.range.start);
    let mut edited = String::new();
    let mut done = 0;
    for splice in sorted {
        edited.push_str(text.get(done..splice.range.start - offset)?);
        edited.push_str(&splice.text);
        done = splice.range.end - offset;
    }
    Some(edited + text.get(done..)?)
}

struct Editor<'a> {
    document: &'a Document<'a>,
    style: Style<'a>,
    edit: Edit,
    /// The path of keys from the top of the file to the value that is being edited.
    keys: Vec<String>,
    /// The indentation of one level.
    indent_step: usize,
}

impl<'a> Editor<'a> {
    fn new(document: &'a Document<'a>, style: Style<'a>) -> Self {
        Editor { document, style, edit: Edit::default(), keys: Vec::new(), indent_step: 2 }
    }

    fn is_scenario(&self) -> bool {
        matches!(self.style, Style::Scenario)
    }

    fn splice(&mut self, range: Range<usize>, text: String) {
        self.edit.splices.push(Splice { range, text });
    }

    /// Does `work` with `key` appended to the current path.
    fn with_key<R>(&mut self, key: &str, work: impl FnOnce(&mut Self) -> R) -> R {
        self.keys.push(key.to_owned());
        let result = work(self);
        self.keys.pop();
        result
    }

    /// Sets entries of a map: edits those that are written in it, and adds the others. `None` if one cannot be set safely.
    fn set_in_map(&mut self, map: usize, wanted: &[(String, New)]) -> Option<()> {
        let document = self.document;
        self.edit.is_shared |= document.is_shared(map);
        let mut added = Vec::new();
        for (key, new) in wanted {
            if let Some(entry) = document.written_entry(map, key) {
                self.with_key(key, |editor| editor.set_in_entry(map, entry, new))?;
            } else {
                added.push((
                    key.clone(),
                    self.with_key(key, |editor| editor.merge_with_old(document.get(map, key), new))?,
                ));
            }
        }
        if added.is_empty() { Some(()) } else { self.add_entries(map, added) }
    }

    /// Adds entries whose keys are not written in the map. `None` if the first key of a block does not begin its line.
    fn add_entries(&mut self, map: usize, mut added: Vec<(String, New)>) -> Option<()> {
        let document = self.document;
        let entries = document.entries(map);
        if document.is_flow(map) {
            // A scenario in braces may be JSON.
            for (key, _) in added.iter_mut().filter(|_| self.is_scenario() && map == ROOT) {
                *key = quoted(key);
            }
            let text = self.inline_entries(&added);
            let at = document.head(map).end;
            match entries.last().and_then(|entry| document.entry_end(*entry)) {
                Some(_) if self.is_scenario() => self.splice(at..at, format!(" {text},")),
                last => self.append_in_brackets(map, last, &text),
            }
            return Some(());
        }
        let margin = entries.first().map_or("", |(key, _)| document.margin(*key));
        if !margin.trim().is_empty() {
            return None;
        }
        let mut lines = Vec::new();
        self.write_block(&New::Map(added), margin.len(), &mut lines);
        if !self.is_scenario() || map != ROOT {
            return self.insert_lines(entries, &lines);
        }
        let text = document.text;
        let line_break = document.line_break();
        self.splice(
            text.trim_end().len()..text.len(),
            format!("{line_break}{}{line_break}", lines.join(line_break)),
        );
        Some(())
    }

    /// Sets the value of an entry that is written in `map`. `None` if its form does not fit, or a scalar has an anchor.
    fn set_in_entry(&mut self, map: usize, (key, value): (usize, usize), new: &New) -> Option<()> {
        let document = self.document;
        match (document.form(value), new) {
            (Form::Map(entries), New::Map(wanted)) => {
                if let Some((first, _)) = entries.first().filter(|_| !document.is_flow(value)) {
                    self.indent_step =
                        document.margin(*first).len().saturating_sub(document.margin(key).len()).max(1);
                }
                self.set_in_map(value, wanted)
            }
            (Form::List(items), New::Map(labels)) => self.append_labels(value, items, labels),
            (Form::Scalar { .. } | Form::Alias(_), _) if document.anchor(value).is_none() => {
                let new = self.merge_with_old(Some(document.resolve(value)), new)?;
                self.replace(map, (key, value), &new)
            }
            _ => None,
        }
    }

    /// Replaces a scalar or an alias.
    fn replace(&mut self, map: usize, (key, value): (usize, usize), new: &New) -> Option<()> {
        let document = self.document;
        let written = document.end(value).map(|end| document.head(value).start..end);
        if document.is_flow(map) || !matches!(new, New::List(_) | New::Map(_)) {
            let colon = document.end(key).filter(|end| document.text[*end..].starts_with(':'));
            match written {
                Some(written) => self.splice(written, self.inline(new)),
                None => self.splice(colon? + 1..colon? + 1, format!(" {}", self.inline(new))),
            }
            return Some(());
        }
        if let Some(Range { start, end }) = written {
            self.splice(document.text[..start].trim_end_matches([' ', '\t']).len()..end, String::new());
        }
        let mut lines = Vec::new();
        self.write_block(new, document.margin(key).len() + self.indent_step, &mut lines);
        self.insert_after(document.entry_end((key, value))?, &lines);
        Some(())
    }

    /// Adds labels to a list of `name=value`, quoted like the last one.
    fn append_labels(&mut self, list: usize, items: &[usize], labels: &[(String, New)]) -> Option<()> {
        let document = self.document;
        self.edit.is_shared |= document.is_shared(list);
        let last = items.last().copied();
        let quote = last.and_then(|last| document.source(last).matches(['"', '\'']).next());
        let quote = quote.filter(|quote| last.is_some_and(|last| document.source(last).starts_with(quote)));
        let quote = quote.unwrap_or_default();
        let added: Vec<String> =
            label_items(labels)?.iter().map(|item| format!("{quote}{item}{quote}")).collect();
        if document.is_flow(list) {
            let added: Vec<String> = added.iter().map(|item| self.flow_scalar(item)).collect();
            self.append_in_brackets(list, last.and_then(|last| document.end(last)), &added.join(", "));
            return Some(());
        }
        let margin = document.margin(last?);
        let lines: Vec<String> = added.iter().map(|item| format!("{margin}{item}")).collect();
        let entries: Vec<(usize, usize)> = items.iter().map(|item| (*item, *item)).collect();
        if margin.trim() != "-" {
            return None;
        }
        self.insert_lines(&entries, &lines)
    }

    /// Appends to a flow collection. `last_end` is the byte after its last item, or `None` if it is empty.
    fn append_in_brackets(&mut self, collection: usize, last_end: Option<usize>, text: &str) {
        let at = last_end.unwrap_or(self.document.head(collection).end);
        self.splice(at..at, if last_end.is_some() { format!(", {text}") } else { self.padded(text) });
    }

    /// Adds lines to a block: at its top in a scenario. In a stack file, they follow the last entry whose next line may be
    /// shown, because a diff needs that line as context.
    fn insert_lines(&mut self, entries: &[(usize, usize)], lines: &[String]) -> Option<()> {
        let document = self.document;
        let open = entries.iter().rev().filter(|(_, value)| !document.ends_with_block_scalar(*value));
        let ends: Vec<usize> = open.filter_map(|entry| document.entry_end(*entry)).collect();
        let first_line = document.line_of(document.head(entries.first()?.0).start);
        let end = match self.style {
            Style::Stack { may_show, .. } => {
                let shown = ends.iter().find(|end| may_show(document.line_of(**end) + 1));
                shown.or(ends.first().filter(|_| !may_show(first_line)))
            }
            Style::Scenario => None,
        };
        match end {
            Some(end) => self.insert_after(*end, lines),
            None => {
                let at = document.line_start(first_line);
                let line_break = document.line_break();
                self.splice(at..at, lines.join(line_break) + line_break);
            }
        }
        Some(())
    }

    /// Adds lines below the line that contains `byte`.
    fn insert_after(&mut self, byte: usize, lines: &[String]) {
        let (at, line_break) = (self.document.line_end(byte), self.document.line_break());
        self.splice(at..at, format!("{line_break}{}", lines.join(line_break)));
    }

    /// The value to write in place of `old`, which may be inherited through an alias or `<<`. A local map replaces an
    /// inherited map, so it must keep all inherited entries. `None` if a variable would be lost, or the forms do not fit.
    fn merge_with_old(&mut self, old: Option<usize>, new: &New) -> Option<New> {
        let document = self.document;
        let Some(old) = old.filter(|old| !document.is_null(*old)) else { return Some(new.clone()) };
        match (document.form(old), new) {
            (Form::Scalar { text, .. }, New::Value(_)) => {
                (self.is_scenario() || !text.contains('$')).then(|| new.clone())
            }
            (Form::List(items), New::Map(labels)) => {
                let mut all: Vec<New> = items.iter().map(|item| self.copy(*item)).collect();
                all.extend(label_items(labels)?.into_iter().map(New::Value));
                Some(New::List(all))
            }
            (Form::Map(written), New::Map(wanted)) => {
                let mut entries = Vec::new();
                if let Some(anchor) = document.anchor(old) {
                    entries.push((MERGE_KEY.to_owned(), New::Value(format!("*{anchor}"))));
                } else {
                    let stays = |(key, _): &&(usize, usize)| {
                        wanted.iter().all(|(name, _)| document.scalar(*key) != Some(name))
                    };
                    entries.extend(written.iter().filter(stays).map(|entry| self.copy_entry(*entry)));
                }
                for (key, new) in wanted {
                    entries.push((
                        key.clone(),
                        self.with_key(key, |editor| editor.merge_with_old(document.get(old, key), new))?,
                    ));
                }
                Some(New::Map(entries))
            }
            _ => None,
        }
    }

    fn copy_entry(&mut self, (key, value): (usize, usize)) -> (String, New) {
        let name = self.document.scalar(key).unwrap_or_default();
        (self.document.source(key).to_owned(), self.with_key(name, |editor| editor.copy(value)))
    }

    /// A node as a value to write elsewhere: an alias if it has an anchor. Records copied scalars in [`Edit::copied`].
    fn copy(&mut self, node: usize) -> New {
        let document = self.document;
        let source = self.document.source(node);
        if let Some(anchor) = document.anchor(node) {
            return New::Value(format!("*{anchor}"));
        }
        match document.form(node) {
            Form::List(items) => New::List(items.iter().map(|item| self.copy(*item)).collect()),
            Form::Map(entries) => New::Map(entries.iter().map(|entry| self.copy_entry(*entry)).collect()),
            Form::Scalar { text, .. } => {
                self.edit.copied.push(self.keys.clone());
                New::Value(if source.contains('\n') { quoted(text) } else { source.to_owned() })
            }
            Form::Alias(_) => New::Value(source.to_owned()),
        }
    }

    /// Appends a value to `lines` in block style, indented by `indent` spaces.
    fn write_block(&self, new: &New, indent: usize, lines: &mut Vec<String>) {
        let margin = " ".repeat(indent);
        let one_line = |new: &New| match new {
            New::Value(value) => value.clone(),
            New::Words(_) | New::Written(..) | New::List(_) | New::Map(_) => self.inline(new),
        };
        match new {
            New::Value(_) | New::Words(_) | New::Written(..) => {
                lines.push(format!("{margin}{}", one_line(new)))
            }
            New::List(items) => {
                for item in items {
                    let item_lines = if let New::Written(_, written) = item {
                        written.clone()
                    } else {
                        vec![one_line(item)]
                    };
                    let starts = std::iter::once("- ").chain(std::iter::repeat("  "));
                    let indented = |(start, line): (_, String)| {
                        if line.is_empty() { line } else { format!("{margin}{start}{line}") }
                    };
                    lines.extend(starts.zip(item_lines).map(indented));
                }
            }
            New::Map(entries) => {
                for (key, value) in entries {
                    let is_block = matches!(value, New::List(items) if !items.is_empty() && key != MERGE_KEY)
                        || matches!(value, New::Map(entries) if !entries.is_empty() && !self.is_scenario());
                    if is_block {
                        lines.push(format!("{margin}{key}:"));
                        self.write_block(value, indent + self.indent_step, lines);
                    } else {
                        lines.push(format!("{margin}{key}: {}", one_line(value)).trim_end().to_owned());
                    }
                }
            }
        }
    }

    /// A value in flow style, on one line.
    fn inline(&self, new: &New) -> String {
        match new {
            New::Value(value) => self.flow_scalar(value),
            New::Words(words) => self.inline(&New::List(words.iter().cloned().map(New::Value).collect())),
            New::Written(text, _) => text.clone(),
            New::List(items) => format!("[{}]", self.padded(&self.inline_items(items))),
            New::Map(entries) => format!("{{{}}}", self.padded(&self.inline_entries(entries))),
        }
    }

    /// The text as it stands between brackets: scenarios have a space on each side.
    fn padded(&self, text: &str) -> String {
        if self.is_scenario() { format!(" {text} ") } else { text.to_owned() }
    }

    fn inline_items(&self, items: &[New]) -> String {
        items.iter().map(|item| self.inline(item)).collect::<Vec<_>>().join(", ")
    }

    fn inline_entries(&self, entries: &[(String, New)]) -> String {
        let entries =
            entries.iter().map(|(key, value)| format!("{}: {}", self.flow_scalar(key), self.inline(value)));
        entries.collect::<Vec<_>>().join(", ")
    }

    /// A scalar as it has to be written in brackets. A file in JSON stays JSON.
    fn flow_scalar(&self, written: &str) -> String {
        let is_json =
            matches!(self.style, Style::Stack { is_json: true, .. }) && written.parse::<u64>().is_err();
        let needs_quotes = is_json || written.contains([',', '?', '[', ']', '{', '}']);
        if needs_quotes && !written.starts_with(['"', '\'']) { quoted(written) } else { written.to_owned() }
    }
}

/// Labels as `name=value`.
fn label_items(labels: &[(String, New)]) -> Option<Vec<String>> {
    let item = |(name, value): &(String, New)| {
        if let New::Value(value) = value { Some(format!("{name}={}", value.trim_matches('"'))) } else { None }
    };
    labels.iter().map(item).collect()
}
