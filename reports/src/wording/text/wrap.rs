//! Breaks single lines at spaces: prose with a hanging indent, and commands so that they can still be pasted.
use std::ops::Range;

use super::grid::Cell;
use super::{Text, Tone, width};

/// How much further than its first line the rest of a sentence or a command is indented.
pub(super) const HANG: usize = 2;
/// Units that stay on the line of their number.
const UNITS: [&str; 7] = ["s", "ms", "min", "%", "KiB", "MiB", "GiB"];
/// What tells a shell that a command goes on.
const CONTINUED: &str = " \\";

/// Breaks plain text into lines of at most so many columns. The lines after the first are indented by `hang`. A number
/// keeps its unit, and a word that is too long has a line of its own.
#[must_use]
pub fn wrap(text: &str, columns: usize, hang: usize) -> Vec<String> {
    let spaces = text.match_indices(' ').map(|(at, _)| at);
    let gaps: Vec<usize> = spaces.filter(|at| is_gap(text, *at) && !is_before_unit(text, *at)).collect();

    let mut lines = Vec::new();
    for part in fill(text, &gaps, columns, columns.saturating_sub(hang)) {
        let indent = if lines.is_empty() { 0 } else { hang };
        lines.push(format!("{:indent$}{}", "", &text[part]));
    }
    lines
}

/// Writes a line of prose. Further lines are indented by `hang`, or by default a little more than the first.
pub(super) fn wrap_line(spans: &[Cell], hang: Option<usize>, columns: usize, text: &mut Text) {
    let line = joined(spans);
    let hang = hang.unwrap_or(line.len() - line.trim_start_matches(' ').len() + HANG);
    write_parts(spans, &break_prose(&line, columns, columns.saturating_sub(hang)), hang, "", text);
}

/// Writes a line that ends with a command, with a backslash before each break.
pub(super) fn wrap_command(spans: &[Cell], hang: usize, columns: usize, text: &mut Text) {
    let line = joined(spans);
    let start = line.len() - spans.last().map_or(0, |(_, command)| command.len());
    let mut gaps = Vec::new();
    if width(&line) > columns {
        gaps.extend(gaps_between_arguments(&line[start..]).into_iter().map(|at| start + at));
    }
    let room = columns.saturating_sub(CONTINUED.len());
    write_parts(spans, &fill(&line, &gaps, room, room.saturating_sub(hang)), hang, CONTINUED, text);
}

/// The byte ranges of the lines of a sentence. A number keeps its unit or its word `line`, and what stands in backticks is never broken.
pub(super) fn break_prose(line: &str, first_width: usize, later_width: usize) -> Vec<Range<usize>> {
    let mut gaps = Vec::new();
    if width(line) > first_width {
        let mut is_code = false;
        for (at, c) in line.char_indices() {
            if c == '`' {
                is_code = !is_code && line[at + 1..].contains('`');
            } else if c == ' ' && !is_code && is_gap(line, at) && !is_before_unit(line, at) {
                gaps.push(at);
            }
        }
    }
    fill(line, &gaps, first_width, later_width)
}

/// True if the space at a position is the first one after a word.
fn is_gap(line: &str, at: usize) -> bool {
    line[..at].ends_with(|c| c != ' ')
}

fn is_before_unit(line: &str, at: usize) -> bool {
    let next = line[at + 1..].split(' ').next().unwrap_or_default();
    line[..at].ends_with(|c: char| c.is_ascii_digit()) && is_unit(next) || line[..at].ends_with("(line")
}

/// True for a unit, with or without punctuation after it.
fn is_unit(word: &str) -> bool {
    UNITS.contains(&word.trim_end_matches(|c: char| c.is_ascii_punctuation() && c != '%'))
}

/// The spaces of a command at which a shell accepts a continuation line. A flag stays with the word after it.
fn gaps_between_arguments(command: &str) -> Vec<usize> {
    let (mut gaps, mut quote, mut is_escaped, mut word_start) = (Vec::new(), None, false, 0);
    for (at, c) in command.char_indices() {
        if std::mem::take(&mut is_escaped) {
            continue;
        }
        match (quote, c) {
            (None | Some('"'), '\\') => is_escaped = true,
            // Quotes can nest in a substitution, and a comment ends with its line.
            (Some('"'), '(' | '`') => break,
            (None, '#') if at == word_start => break,
            (Some(open), _) if open == c => quote = None,
            (None, '"' | '\'' | '`') => quote = Some(c),
            (None, ' ') => {
                let is_before_value =
                    command[word_start..].starts_with('-') && !command[at + 1..].starts_with('-');
                if is_gap(command, at) && !is_before_value {
                    gaps.push(at);
                }
                word_start = at + 1;
            }
            _ => {}
        }
    }
    gaps
}

/// Decides all line breaks: it fills lines greedily, and breaks only at `gaps`. A word that is too long for any line has one of its own.
fn fill(line: &str, gaps: &[usize], first_width: usize, later_width: usize) -> Vec<Range<usize>> {
    let (mut parts, mut start, mut room) = (Vec::new(), 0, first_width);
    for (index, gap) in gaps.iter().enumerate() {
        let word_start = line.len() - line[*gap..].trim_start_matches(' ').len();
        let word_end = gaps.get(index + 1).copied().unwrap_or(line.len());
        if word_start < word_end && width(&line[start..word_end]) > room {
            parts.push(start..*gap);
            (start, room) = (word_start, later_width);
        }
    }
    parts.push(start..line.len());
    parts
}

pub(super) fn joined(spans: &[Cell]) -> String {
    spans.iter().map(|(_, span)| span.as_str()).collect()
}

/// Writes byte ranges of the joined spans as lines, with their tones. All but the last one get `ending`.
fn write_parts(spans: &[Cell], parts: &[Range<usize>], hang: usize, ending: &str, text: &mut Text) {
    for (number, part) in parts.iter().enumerate() {
        if number > 0 {
            if !ending.is_empty() {
                text.push(Tone::Command, ending);
            }
            text.plain(format!("\n{:hang$}", ""));
        }
        let mut offset = 0;
        for (tone, span) in spans {
            let [from, to] = [part.start, part.end].map(|at| at.saturating_sub(offset).min(span.len()));
            if from < to {
                text.push(*tone, &span[from..to]);
            }
            offset += span.len();
        }
    }
    text.end_line();
}

#[cfg(test)]
mod tests {
    use super::wrap;

    #[test]
    fn lines_are_filled_by_columns_and_numbers_keep_their_units() {
        assert_eq!(wrap("one two  three", 7, 0), ["one two", "three"]);
        assert_eq!(wrap("for 17 s, or", 6, 0), ["for", "17 s,", "or"]);
        assert_eq!(wrap("서비스 서비스 a", 13, 2), ["서비스 서비스", "  a"]);
    }
}
