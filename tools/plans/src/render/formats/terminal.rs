//! Documents as wrapped text with tones.
use reports::{Table, Text, Tone};

use crate::findings::Level;
use crate::render::document::{Block, Change, Entry, Language, words};
use crate::words::{WIDTH, plain, wrap};

/// The spaces between columns.
const GAP: usize = 3;
/// The width of the number and the label in a ranking.
const MARGIN: usize = 12;

pub(in crate::render) fn text(blocks: &[Block]) -> Text {
    let mut text = Text::new();
    write(blocks, 0, &mut text);
    text
}

fn write(blocks: &[Block], indent: usize, text: &mut Text) {
    for block in blocks {
        match block {
            Block::Heading(heading) => line(0, Tone::Heading, heading, text),
            Block::Paragraph(tone, sentences) => paragraph(indent, *tone, sentences, text),
            Block::Gap => text.end_line(),
            Block::Footnote(sentences) => paragraph(indent, Tone::Faint, &sentences.join(" "), text),
            Block::List(items) => {
                items.iter().for_each(|item| paragraph(indent, Tone::Faint, &words(item), text))
            }
            Block::Table { header, rows, more } => {
                let mut table = Table::new().indent(if indent == 0 { 2 } else { indent + 4 }).gap(GAP);
                if !header.is_empty() {
                    table.row(header.iter().copied());
                }
                rows.iter().for_each(|row| table.row(row));
                more.iter().for_each(|more| table.line(more.clone()));
                text.append(table.to_text());
            }
            Block::Changes { rows, more, .. } => {
                let mut table = changes(rows);
                more.iter().for_each(|more| table.line(more.clone()));
                text.append(table.to_text());
            }
            Block::Code(language, lines) => {
                lines.lines().for_each(|code_line| code(indent, *language, code_line, text))
            }
            Block::Entries(entries) => entries.iter().for_each(|entry| labelled(entry, text)),
            Block::Ranking { entries, .. } => {
                (1..).zip(entries).for_each(|(number, entry)| numbered(number, entry, text))
            }
            Block::Fold(_, blocks) => write(blocks, indent, text),
            Block::File { title, name, .. } => {
                paragraph(indent, Tone::Faint, &format!("{title}: {name}"), text)
            }
            Block::Frame { .. } => {}
        }
    }
}

fn line(indent: usize, tone: Tone, line: &str, text: &mut Text) {
    text.plain(" ".repeat(indent));
    text.push(tone, line);
    text.end_line();
}

fn paragraph(indent: usize, tone: Tone, sentences: &str, text: &mut Text) {
    wrap(sentences, WIDTH - indent).iter().for_each(|wrapped_line| line(indent, tone, wrapped_line, text));
}

fn code(indent: usize, language: Language, code: &str, text: &mut Text) {
    match (language, code.as_bytes()) {
        (Language::Yaml, _) => line(indent + 4, Tone::Plain, &plain(code), text),
        (Language::Shell, _) => line(indent + 2, Tone::Command, code, text),
        // A diff stands at the margin and keeps its spaces, so that `git apply` finds it in the output.
        (Language::Diff, [b'+', b'+', b'+', ..] | [b'-', b'-', b'-', ..] | [b'@', ..]) => {
            line(0, Tone::Faint, code, text)
        }
        (Language::Diff, [b'+', ..]) => line(0, Tone::Good, code, text),
        (Language::Diff, [b'-', ..]) => line(0, Tone::Bad, code, text),
        (Language::Diff | Language::Text, _) => line(0, Tone::Plain, code, text),
    }
}

/// The table of changes. The lines of a row are its last column if they all fit there, and otherwise follow it.
fn changes(rows: &[Change]) -> Table {
    let widest =
        |cell: fn(&Change) -> &str| rows.iter().map(|row| cell(row).chars().count()).max().unwrap_or(0);
    // The indent and the sign take four characters.
    let room = WIDTH.saturating_sub(4 + widest(|row| &row.name) + widest(|row| &row.effect) + 2 * GAP);
    let mut table = Table::new().indent(2).gap(GAP);
    for Change { sign: (tone, sign), name, effect, lines } in rows {
        let mut row = vec![(*tone, format!("{sign} {name}")), (Tone::Plain, effect.clone())];
        let mut lines = lines.iter().map(|line| words(line));
        if lines.clone().all(|line| line.chars().count() <= room) {
            row.extend(lines.next().map(|line| (Tone::Plain, line)));
            table.toned_row(row);
            lines.for_each(|line| table.row([String::new(), String::new(), line]));
        } else {
            table.toned_row(row);
            lines.for_each(|line| table.line(format!("      {line}")));
        }
    }
    table
}

fn labelled(entry: &Entry, text: &mut Text) {
    let label = entry.label.to_uppercase();
    let place = entry.place.as_ref().map(|place| format!("[{place}]")).unwrap_or_default();
    // The label is the first word, so that it counts towards the width with both of its spaces.
    let mut lines = wrap(&format!("{label}_ {} {place}", entry.text), WIDTH - 2);
    lines[0].replace_range(..=label.len(), " ");
    hanging(entry, &label, &lines, 2, text);
}

fn numbered(number: usize, entry: &Entry, text: &mut Text) {
    let margin = format!("{number:>2} {:<width$}", entry.label, width = MARGIN - 3);
    hanging(entry, &margin, &wrap(&entry.text, WIDTH - MARGIN), MARGIN, text);
}

/// An entry whose first line follows its margin. All the rest is indented.
fn hanging(entry: &Entry, margin: &str, lines: &[String], indent: usize, text: &mut Text) {
    let tone = match entry.level {
        Level::Problem => Tone::Bad,
        Level::Warning => Tone::Fault,
        Level::Note => Tone::Faint,
    };
    text.push(tone, margin);
    for (index, wrapped_line) in lines.iter().enumerate() {
        line(if index == 0 { 0 } else { indent }, Tone::Plain, wrapped_line, text);
    }
    paragraph(indent, Tone::Plain, &entry.reasons.join(" "), text);
    write(&entry.body, indent, text);
}
