//! The text of a scenario file, and the places that errors point at.
//!
//! Every value gets a place while the file is read. So creating a place only costs as much as the shown part of a line:
//! a file with one long line is read as fast as any other.
use std::sync::Arc;

use crate::bases::{BaseFile, Bases, Joined};
use crate::error::{FileText, Location};
use crate::source_file::{SourceFile, TextPosition};
use crate::yaml::YamlPosition;

/// Maximum length of a line in an error.
const EXCERPT_MAX: usize = 110;
/// Characters shown before the marked part if a line is longer.
const CONTEXT: usize = 40;

/// A scenario file, without a byte order mark.
#[derive(Clone, Debug)]
pub struct SourceText<'a> {
    name: &'a str,
    text: &'a str,
    shared: FileText,
    /// If it is a scenario with bases, their texts follow its own.
    bases: Option<Arc<Bases>>,
}

impl<'a> SourceText<'a> {
    /// The text of a file, with the name by which errors call it.
    pub fn new(name: &'a str, text: &'a str) -> Self {
        SourceText { name, text, shared: FileText(Some(text.into())), bases: None }
    }

    /// A scenario with its bases.
    pub(crate) fn joined(name: &'a str, joined: &'a Joined) -> Self {
        SourceText { bases: Some(Arc::clone(&joined.bases)), ..SourceText::new(name, &joined.text) }
    }

    pub(crate) fn bases(&self) -> Option<&Bases> {
        self.bases.as_deref()
    }

    /// A value that was typed as the argument of a flag or a command. Nothing in it can have come from another kind of file.
    pub(crate) fn typed(name: &'a str, text: &'a str) -> Self {
        SourceText { name, text, shared: FileText(None), bases: None }
    }

    /// The file as a whole.
    pub fn whole(&self) -> Location {
        Location { file: self.name.to_owned(), ..Location::default() }
    }

    /// A copy to keep.
    pub(crate) fn to_file(&self) -> SourceFile {
        SourceFile::new(self.name.to_owned(), self.text, TextPosition::Whole).with_bases(self.bases.clone())
    }

    /// A line by its number; empty if there is none.
    pub fn line(&self, number: usize) -> &'a str {
        number.checked_sub(1).and_then(|index| self.text.lines().nth(index)).unwrap_or_default()
    }

    /// A value as it is written.
    pub fn written(&self, position: YamlPosition) -> &'a str {
        self.text.get(position.bytes.0..position.bytes.1).unwrap_or_default()
    }

    /// A place reported by the YAML parser.
    pub fn location(&self, position: YamlPosition, pointer: &str) -> Location {
        let YamlPosition { line, column, bytes: (start, end), .. } = position;
        // A block mapping has a start, but no length. Counting the lines up to each one would be quadratic.
        let has_start = start < end || (1..self.text.len()).contains(&start);
        if has_start && self.text.get(start..end).is_some() {
            self.mark(line, column, start, end, pointer)
        } else {
            self.line_and_column(line, column, pointer)
        }
    }

    /// A place for which the YAML parser only knows line and column, as in syntax errors.
    fn line_and_column(&self, line: usize, column: usize, pointer: &str) -> Location {
        let mut lines = self.text.split_inclusive('\n');
        let line_start: usize = lines.by_ref().take(line.saturating_sub(1)).map(str::len).sum();
        let Some(text) = lines.next().filter(|_| line > 0) else {
            return self.in_own_file(Location { line, column, pointer: pointer.to_owned(), ..self.whole() });
        };
        let before: usize = text.chars().take(column.saturating_sub(1)).map(char::len_utf8).sum();
        self.mark(line, column, line_start + before, line_start + before, pointer)
    }

    /// The first occurrence of `part` within a place, or the whole place if the text does not contain it literally.
    pub fn narrowed(&self, location: &Location, part: &str) -> Location {
        let (start, end) = location.bytes;
        let inside = &self.text[start..end];
        let Some(offset) = inside.find(part).filter(|_| !part.is_empty()) else { return location.clone() };
        let before = &inside[..offset];
        let line = location.joined_line() + before.matches('\n').count();
        let column = match before.rsplit_once('\n') {
            Some((_, last_line)) => last_line.chars().count() + 1,
            None => location.column + before.chars().count(),
        };
        Location {
            pointer: location.pointer.clone(),
            ..self.mark(line, column, start + offset, start + offset + part.len(), "")
        }
    }

    /// One line of a `|` block, counted from 0 without blank lines at the beginning, and all lines after it. An alias of
    /// a block is a single place.
    pub fn row(&self, block: &Location, row: usize) -> Location {
        let (start, end) = block.bytes;
        let inside = &self.text[start..end];
        if inside.starts_with('*') {
            return block.clone();
        }
        let blank = &inside[..inside.len() - inside.trim_start().len()];
        let skipped = row + blank.matches('\n').count();
        let before: usize = inside.split_inclusive('\n').take(skipped).map(str::len).sum();
        let indentation = inside[before..].chars().take_while(|c| matches!(c, ' ' | '\t')).count();
        let column = if skipped == 0 { block.column } else { 1 };
        let row = self.mark(
            block.joined_line() + skipped,
            column + indentation,
            start + before + indentation,
            end,
            "",
        );
        Location { pointer: block.pointer.clone(), ..row }
    }

    /// The place of some bytes whose line and column are known.
    fn mark(&self, line: usize, column: usize, start: usize, end: usize, pointer: &str) -> Location {
        let (before, after) = self.text.split_at(start);
        let mut before = last_of_line(before, EXCERPT_MAX + 1);
        let mut after = first_of_line(after, EXCERPT_MAX + 1);
        let mut left = "";
        let mut right = "";
        if before.chars().count() + after.chars().count() > EXCERPT_MAX {
            let shown = last_of_line(before, CONTEXT);
            if shown.len() < before.len() {
                before = shown;
                left = "... ";
            }
            let shown = first_of_line(after, EXCERPT_MAX - before.chars().count());
            if shown.len() < after.len() {
                after = shown;
                right = " ...";
            }
        }
        let width = after[..after.len().min(end - start)].chars().count();
        let mut excerpt = [left, before, after, right].concat();
        if !excerpt.bytes().all(|byte| matches!(byte, b' '..=b'~')) {
            excerpt = excerpt.replace(char::is_control, " ");
        }
        self.in_own_file(Location {
            file: self.name.to_owned(),
            line,
            column,
            pointer: pointer.to_owned(),
            excerpt,
            mark: left.len() + before.chars().count(),
            width: width.max(1),
            bytes: (start, end),
            source: self.shared.clone(),
            lines_before: 0,
        })
    }

    /// Turns a place in the joined text into one in the file that has it.
    fn in_own_file(&self, mut location: Location) -> Location {
        let Some(bases) = self.bases() else { return location };
        if let Some(pointer) = bases.written_pointer(&location.pointer) {
            location.pointer = pointer;
        }
        let Some(BaseFile { name, lines_before, text }) = bases.file_of(location.line) else {
            return location;
        };
        let line = location.line - lines_before;
        Location { file: name.clone(), line, lines_before: *lines_before, source: text.clone(), ..location }
    }
}

/// The first line of a text, or its first characters if it has more than `max_chars`.
fn first_of_line(text: &str, max_chars: usize) -> &str {
    let bytes = text.as_bytes();
    let mut end = 0;
    let mut count = 0;
    while end < bytes.len() && !matches!(bytes[end], b'\n' | b'\r') {
        if begins_character(bytes[end]) {
            if count == max_chars {
                break;
            }
            count += 1;
        }
        end += 1;
    }
    &text[..end]
}

/// The last line of a text, or its last characters if it has more than `max_chars`.
fn last_of_line(text: &str, max_chars: usize) -> &str {
    let bytes = text.as_bytes();
    let mut start = text.len();
    let mut count = 0;
    while start > 0 && count < max_chars && !matches!(bytes[start - 1], b'\n' | b'\r') {
        start -= 1;
        count += usize::from(begins_character(bytes[start]));
    }
    &text[start..]
}

/// False for the further bytes of a character in UTF-8.
fn begins_character(byte: u8) -> bool {
    byte & 0xc0 != 0x80
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_of_a_line_are_counted_in_characters() {
        assert_eq!([0, 2, 9].map(|max_chars| first_of_line("é한x\r\nb", max_chars)), ["", "é한", "é한x"]);
        assert_eq!([0, 2, 9].map(|max_chars| last_of_line("a\nxé한", max_chars)), ["", "é한", "xé한"]);
    }

    #[test]
    fn a_place_shows_its_line_and_a_long_line_only_around_the_mark() {
        let long = format!("{}x{}", "a".repeat(300), "b".repeat(300));
        let text = format!("one: 1\r\n{long}\n");
        let source = SourceText::new("f.yaml", &text);
        let short = source.mark(1, 6, 5, 6, "/one");
        assert_eq!((short.excerpt.as_str(), short.mark, short.width), ("one: 1", 5, 1));
        let place = source.mark(2, 301, 308, 309, "");
        assert_eq!(place.excerpt.chars().nth(place.mark), Some('x'));
        assert!(place.excerpt.starts_with("... a") && place.excerpt.ends_with("b ..."), "{}", place.excerpt);
    }

    #[test]
    fn a_part_is_found_inside_its_place_only() {
        let text = "- { web: \"scale wéb\n   web\" }";
        let source = SourceText::new("f.yaml", text);
        let place = source.mark(1, 10, 9, text.len() - 2, "");
        let found = source.narrowed(&place, "web");
        assert_eq!((found.line, found.column, found.excerpt.as_str()), (2, 4, "   web\" }"));
        let found = source.narrowed(&place, "wéb");
        assert_eq!((found.line, found.column, found.mark, found.width), (1, 17, 16, 3));
        assert_eq!(source.narrowed(&place, "db"), place);
        assert_eq!(source.narrowed(&source.whole(), "web"), source.whole());
    }
}
