//! The texts of missions in a terminal.
use reports::wording::text::wrap;
use reports::{Text, Tone};

use crate::output;

/// The widest line of a paragraph.
const COLUMNS: usize = 80;
/// Stands for a space inside a command while lines are broken.
const TIED: char = '\u{e000}';

/// A paragraph that begins with `lead`, such as `  a  `, and is indented by as much. Commands are never broken.
pub(super) fn paragraph(lead: &str, words: &str) -> Text {
    let is_command = |index: usize| index % 2 == 1;
    let words = words.replace('\n', " ");
    let tie = |(index, part): (usize, &str)| match is_command(index) {
        true => part.replace(' ', &TIED.to_string()),
        false => part.to_owned(),
    };
    let tied = words.split('`').enumerate().map(tie).collect::<Vec<_>>().join("`");
    let indent = lead.chars().count();
    let lines = wrap(&tied, output::width().min(COLUMNS).saturating_sub(indent), 0);
    let lines = lines.join(&format!("\n{:indent$}", "")).replace(TIED, " ");
    let mut text = Text::new();
    text.plain(lead);
    let parts: Vec<&str> = lines.split('`').collect();
    for (index, part) in parts.iter().enumerate() {
        match is_command(index) {
            true if index + 1 < parts.len() => text.push(Tone::Command, format!("`{part}`")),
            true => text.plain(format!("`{part}")),
            false => text.plain(part),
        }
    }
    text.end_line();
    text
}

/// Paragraphs, each followed by an empty line.
pub(super) fn paragraphs<'a>(all: impl IntoIterator<Item = &'a String>) -> Text {
    let mut text = Text::new();
    for words in all {
        text.append(paragraph("", words));
        text.end_line();
    }
    text
}

pub(super) fn heading(words: &str) -> Text {
    let mut text = Text::new();
    text.push(Tone::Heading, format!("{words}\n"));
    text
}

/// What a command printed, indented.
pub(super) fn quoted(output: &str, indent: usize) -> Text {
    let mut text = Text::new();
    output.lines().for_each(|line| text.push(Tone::Faint, format!("{:indent$}{line}\n", "")));
    text
}

/// A story whose long lines are broken, and go on below its sentences.
pub(super) fn story(story: &Text) -> Text {
    const INDENT: usize = 13;
    let mut text = Text::new();
    for line in story.to_string().lines().flat_map(|line| wrap(line, output::width().min(COLUMNS), INDENT)) {
        text.plain(format!("{line}\n"));
    }
    text
}
