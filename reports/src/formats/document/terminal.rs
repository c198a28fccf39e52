//! Documents as wrapped text with tones.
mod results;

use super::{Block, Change, Entry, Language, Section, WIDTH, words};
use crate::wording::locale::Locale;
use crate::wording::table::Table;
use crate::wording::text::{Text, Tone, on_one_line, wrap};

/// The spaces between columns.
const GAP: usize = 3;
/// The width of the number and the label in a ranking.
const MARGIN: usize = 12;
/// The narrowest column in which sentences are wrapped.
const COLUMN_MIN: usize = 20;

/// Blocks as lines of at most [`WIDTH`] characters, apart from tables and code.
#[must_use]
pub fn text(blocks: &[Block]) -> Text {
    text_of_width(blocks, WIDTH)
}

/// Blocks as lines of at most `width` characters, apart from tables and code.
#[must_use]
pub fn text_of_width(blocks: &[Block], width: usize) -> Text {
    let mut writer = Writer { text: Text::new(), width, locale: Locale::ENGLISH };
    writer.write(blocks, 0);
    writer.text
}

/// Sections in their order, in the language `locale`. [`ReportStyle::fit`](crate::wording::text::ReportStyle::fit) wraps
/// their lines.
#[must_use]
pub fn sections_text(sections: &[Section], locale: Locale) -> Text {
    let mut writer = Writer { text: Text::new(), width: WIDTH, locale };
    for section in sections {
        writer.section(section);
    }
    writer.text
}

struct Writer {
    text: Text,
    width: usize,
    locale: Locale,
}

impl Writer {
    fn write(&mut self, blocks: &[Block], indent: usize) {
        for block in blocks {
            self.block(block, indent);
        }
    }

    fn section(&mut self, section: &Section) {
        if let Some(title) = &section.title {
            self.text.section(title);
        }
        self.write(&section.blocks, 0);
    }

    fn block(&mut self, block: &Block, indent: usize) {
        let spaces = &" ".repeat(indent);
        match block {
            Block::Section(section) => self.section(section),
            Block::Heading(heading) => line(0, Tone::Heading, heading, &mut self.text),
            Block::Paragraph(tone, sentences) => self.paragraph(indent, *tone, sentences),
            Block::Labelled { tone, label, text } => {
                let margin = indent + label.chars().count();
                for (index, wrapped_line) in self.wrap(text, margin).into_iter().enumerate() {
                    match index {
                        0 => line(indent, *tone, &format!("{label}{wrapped_line}"), &mut self.text),
                        _ => line(margin, *tone, &wrapped_line, &mut self.text),
                    }
                }
            }
            Block::Nested(blocks) => self.write(blocks, indent + 2),
            Block::Gap => self.text.end_line(),
            Block::Footnote(sentences) => self.paragraph(indent, Tone::Faint, &sentences.join(" ")),
            Block::List(items) => {
                items.iter().for_each(|item| self.paragraph(indent, Tone::Faint, &words(item)))
            }
            Block::Table { header, rows, more } => {
                let mut table = Table::new().indent(if indent == 0 { 2 } else { indent + 4 }).gap(GAP);
                if !header.is_empty() {
                    table.row(header);
                }
                rows.iter().for_each(|row| table.row(row));
                more.iter().for_each(|more| table.line(more.clone()));
                self.text.append(table.to_text());
            }
            Block::Changes { rows, more, .. } => {
                let mut table = changes(rows, self.width);
                more.iter().for_each(|more| table.line(more.clone()));
                self.text.append(table.to_text());
            }
            Block::Code(language, lines) => {
                lines.lines().for_each(|code_line| code(indent, *language, code_line, &mut self.text));
            }
            Block::Entries(entries) => entries.iter().for_each(|entry| self.entry(entry)),
            Block::Ranking { entries, .. } => {
                (1..).zip(entries).for_each(|(number, entry)| self.numbered_entry(number, entry));
            }
            Block::Fold(_, blocks) => self.write(blocks, indent),
            Block::File { title, name, .. } => {
                self.paragraph(indent, Tone::Faint, &format!("{title}: {name}"))
            }
            Block::Fix(label, fix) => {
                let tone = if fix.is_tried { Tone::Good } else { Tone::Plain };
                self.paragraph(indent, tone, &fix.after(label));
            }

            Block::Line(tone, line) => self.text.line(*tone, format!("{spaces}{line}")),
            Block::Definition(term, text) => self.text.line(Tone::Plain, format!("{spaces}{term} {text}")),
            Block::Command(command) => self.text.command(spaces, command),
            Block::Prose(text) | Block::TerminalOnly(text) => self.text.append(text.clone()),
            Block::Grid(table) => self.text.append(table.to_text()),
            Block::Statement { claim, details } => {
                self.sentence(spaces, claim);
                for detail in details {
                    self.sentence(&format!("{spaces}  "), detail);
                }
            }
            Block::Verdict(verdict) => self.verdict(verdict),
            Block::Hashes(hashes) => {
                self.text.keep_line();
                self.text.line(Tone::Faint, hashes);
            }
            Block::Checks(checks) => checks.iter().for_each(|check| self.check(check, spaces)),
            Block::Incidents(incidents) => {
                for incident in incidents {
                    incident.finding.write(spaces, self.locale, &mut self.text);
                }
            }
            Block::IncidentTable(incidents) => self.incident_table(incidents, spaces),
            Block::Warning(warning) => warning.write(spaces, self.locale, &mut self.text),
            Block::Recoveries(recoveries) => {
                for recovery in recoveries {
                    self.text.line(Tone::Plain, format!("{spaces}{}", on_one_line(&recovery.sentence())));
                }
            }
            Block::Frame { .. } | Block::Figures(_) | Block::Chart { .. } => {}
        }
    }

    /// The lines of sentences that begin in the column `indent`.
    fn wrap(&self, sentences: &str, indent: usize) -> Vec<String> {
        let words: Vec<&str> = sentences.split_whitespace().collect();
        if words.is_empty() {
            return Vec::new();
        }
        wrap(&words.join(" "), self.width.saturating_sub(indent).max(COLUMN_MIN), 0)
    }

    fn paragraph(&mut self, indent: usize, tone: Tone, sentences: &str) {
        for wrapped_line in self.wrap(sentences, indent) {
            line(indent, tone, &wrapped_line, &mut self.text);
        }
    }

    fn entry(&mut self, entry: &Entry) {
        let label = entry.finding.label.to_uppercase();
        let place = entry.finding.place.as_ref().map(|place| format!("[{place}]")).unwrap_or_default();
        // The label is the first word, so that it counts towards the width with both of its spaces.
        let mut lines = self.wrap(&format!("{label}_ {} {place}", entry.finding.headline), 2);
        lines[0].replace_range(..=label.len(), " ");
        self.hanging(entry, &label, &lines, 2);
    }

    fn numbered_entry(&mut self, number: usize, entry: &Entry) {
        let margin = format!("{number:>2} {:<width$}", entry.finding.label, width = MARGIN - 3);
        self.hanging(entry, &margin, &self.wrap(&entry.finding.headline_with_place(), MARGIN), MARGIN);
    }

    /// An entry whose first line follows its margin. All the rest is indented.
    fn hanging(&mut self, entry: &Entry, margin: &str, lines: &[String], indent: usize) {
        self.text.push(entry.finding.tone(), margin);
        for (index, wrapped_line) in lines.iter().enumerate() {
            line(if index == 0 { 0 } else { indent }, Tone::Plain, wrapped_line, &mut self.text);
        }
        self.paragraph(indent, Tone::Plain, &entry.finding.why.join(" "));
        self.write(&entry.body, indent);
    }
}

fn line(indent: usize, tone: Tone, line: &str, text: &mut Text) {
    text.plain(" ".repeat(indent));
    text.push(tone, line);
    text.end_line();
}

fn code(indent: usize, language: Language, code: &str, text: &mut Text) {
    match (language, code.as_bytes()) {
        (Language::Yaml, _) => line(indent + 4, Tone::Plain, &on_one_line(code), text),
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
fn changes(rows: &[Change], width: usize) -> Table {
    let widest =
        |cell: fn(&Change) -> &str| rows.iter().map(|row| cell(row).chars().count()).max().unwrap_or(0);
    // The indent and the sign take four characters.
    let room = width.saturating_sub(4 + widest(|row| &row.name) + widest(|row| &row.effect) + 2 * GAP);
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
