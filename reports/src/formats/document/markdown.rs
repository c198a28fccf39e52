//! Documents as comments on a pull request or an issue.
use super::{Block, Change, Document, Entry, Language, Span, terminal};
use crate::wording::text::shortened;

/// The most bytes of a comment. GitHub refuses more than 65 536 characters, and a job may add some.
const COMMENT_MAX: usize = 64_000;

/// The first of ever shorter versions that fits into a comment, or else the last one.
pub fn comment(versions: impl Iterator<Item = Document>) -> String {
    let mut text = String::new();
    for Document { name, blocks, .. } in versions {
        // Two dashes could end the HTML comment.
        let marker = shortened(&name).replace("--", "__");
        text = format!("<!-- swarm-sim {marker} -->\n{}", write(&blocks));
        if text.len() <= COMMENT_MAX {
            break;
        }
    }
    text
}

fn write(blocks: &[Block]) -> String {
    let write_block = |(index, block): (usize, &Block)| match block {
        Block::Heading(text) => format!("{} {}\n", if index == 0 { "###" } else { "####" }, escape(text)),
        Block::Paragraph(_, text) => format!("{}\n\n", escape(text)),
        Block::Labelled { label, text, .. } => {
            format!("{}\n\n", escape(format!("{} {text}", label.trim()).trim()))
        }
        Block::Nested(blocks) => write(blocks),
        Block::Gap | Block::File { .. } | Block::Frame { .. } | Block::Figures(_) | Block::Chart { .. } => {
            String::new()
        }
        Block::Footnote(sentences) => format!("<sub>{}</sub>\n", escape_and_join(sentences, " ")),
        Block::List(items) => list(items.iter().map(|item| line(item))),
        Block::Table { header, rows, more } if header.is_empty() => {
            list(rows.iter().map(|row| escape_and_join(row, ": ")).chain(more.clone()))
        }
        Block::Table { header, rows, more } => {
            let header: Vec<String> = header.iter().map(|name| escape(name)).collect();
            let header: Vec<&str> = header.iter().map(String::as_str).collect();
            table(&header, rows.iter().map(|row| escape_and_join(row, " | ")).chain(more.clone()))
        }
        Block::Changes { header, rows, more } => table(header, rows.iter().map(change).chain(more.clone())),
        Block::Code(Language::Text, text) => fenced("text", text),
        Block::Code(Language::Yaml, text) => fenced("yaml", text),
        Block::Code(Language::Diff, text) => fenced("diff", text),
        Block::Code(Language::Shell, text) => fenced("sh", text),
        Block::Entries(entries) => {
            let bodies: String = entries.iter().map(|entry| write(&entry.body)).collect();
            format!("{}\n\n{bodies}", entries.iter().map(labelled).collect::<Vec<_>>().join("<br>\n"))
        }
        Block::Ranking { header, entries } => ranking(header, entries),
        Block::Fold(title, blocks) => fold(title, blocks),
        Block::Fix(label, fix) => format!("{}\n\n", escape(&fix.after(label))),
        // Runs and sweeps are laid out in columns.
        Block::Section(_)
        | Block::Line(..)
        | Block::Definition(..)
        | Block::Prose(_)
        | Block::Command(_)
        | Block::Grid(_)
        | Block::Statement { .. }
        | Block::Verdict(_)
        | Block::Hashes(_)
        | Block::Checks(_)
        | Block::Incidents(_)
        | Block::IncidentTable(_)
        | Block::Warning(_)
        | Block::Recoveries(_)
        | Block::TerminalOnly(_) => fenced("text", &terminal::text(std::slice::from_ref(block)).to_string()),
    };
    blocks.iter().enumerate().map(write_block).collect()
}

fn escape_and_join(texts: &[String], separator: &str) -> String {
    texts.iter().map(|text| escape(text)).collect::<Vec<_>>().join(separator)
}

fn line(spans: &[Span]) -> String {
    let span = |span: &Span| match span {
        Span::Words(text) => escape(text),
        Span::Strong(text) => format!("**{}**", escape(text)),
        Span::Code(text) => code(text),
    };
    // The delimiters of two code spans must not touch.
    spans.iter().map(span).fold(String::new(), |line, next| {
        let gap = if line.ends_with('`') && next.starts_with('`') { " " } else { "" };
        line + gap + &next
    })
}

fn list(items: impl Iterator<Item = String>) -> String {
    items.map(|item| format!("- {item}\n")).collect::<String>() + "\n"
}

fn table(header: &[&str], rows: impl Iterator<Item = String>) -> String {
    let rows: String = rows.map(|row| format!("| {row} |\n")).collect();
    format!("| {} |\n{}|\n{rows}\n", header.join(" | "), "|---".repeat(header.len()))
}

fn fold(title: &str, blocks: &[Block]) -> String {
    // Markdown is not read in this line.
    let html = |text: &str| text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    let title = sentence(title, html, |value| format!("<code>{}</code>", html(value)));
    format!("<details><summary>{title}</summary>\n\n{}</details>\n\n", write(blocks))
}

fn change(row: &Change) -> String {
    let lines: Vec<String> = row.lines.iter().map(|spans| line(spans)).collect();
    format!("{} | {} | {}", escape(&row.name), escape(&row.effect), lines.join("<br>"))
}

fn labelled(entry: &Entry) -> String {
    let place = entry.finding.place.as_ref().map(|place| format!(" ({})", code(place))).unwrap_or_default();
    let sentences = [std::slice::from_ref(&entry.finding.headline), &entry.finding.why].concat();
    format!("**{}**{place}: {}", entry.finding.label, escape_and_join(&sentences, " "))
}

/// A table with the paragraphs of the entries. Their folds follow it.
fn ranking(header: &[&str], entries: &[Entry]) -> String {
    let mut rows = Vec::new();
    let mut folds = String::new();
    for (number, entry) in (1..).zip(entries) {
        let mut cells = vec![entry.finding.headline_with_place()];
        for block in &entry.body {
            if let Block::Paragraph(_, text) = block {
                cells.push(text.clone());
            } else if let Block::Fix(label, fix) = block {
                cells.push(fix.after(label));
            } else if let Block::Fold(title, blocks) = block {
                folds.push_str(&fold(&format!("{number}: {title}"), blocks));
            }
        }
        rows.push(format!("{number} | **{}** | {}", entry.finding.label, escape_and_join(&cells, " | ")));
    }
    table(header, rows.into_iter()) + &folds
}

/// A block of code. Its fence is longer than any in the text, which therefore cannot close it.
fn fenced(language: &str, text: &str) -> String {
    let fence = "`".repeat(longest_run(text, '`').max(2) + 1);
    format!("{fence}{language}\n{}\n{fence}\n\n", text.trim_end_matches('\n'))
}

/// A value as code, also inside a table. Its delimiter is longer than any in the value.
fn code(value: &str) -> String {
    let value = shortened(value).replace('|', "\\|");
    let ticks = "`".repeat(longest_run(&value, '`') + 1);
    let gap = if value.contains('`') { " " } else { "" };
    format!("{ticks}{gap}{value}{gap}{ticks}")
}

/// A sentence as Markdown that shows exactly its text, with paths and other values as code.
fn escape(text: &str) -> String {
    sentence(text, escape_all, code)
}

/// Writes the code spans of a sentence and the values in it as code, where they are neither mentions nor links.
fn sentence(mut text: &str, words: impl Fn(&str) -> String, code: impl Fn(&str) -> String) -> String {
    const CLOSING: [char; 6] = ['.', ',', ':', ';', '?', ')'];
    let mut written = String::new();
    while let Some(start) = text.find(|c: char| !c.is_whitespace() && c != '(') {
        written.push_str(&text[..start]);
        text = &text[start..];
        let ends_word =
            |rest: &str| rest.trim_start_matches(CLOSING).chars().next().is_none_or(char::is_whitespace);
        let span = text.strip_prefix('`').and_then(|rest| rest.split_once('`'));
        if let Some((value, rest)) = span.filter(|(value, rest)| !value.is_empty() && ends_word(rest)) {
            written.push_str(&code(value));
            text = rest;
            continue;
        }
        let (word, rest) = text.split_at(text.find(char::is_whitespace).unwrap_or(text.len()));
        let value = word.trim_end_matches(CLOSING);
        written.push_str(&if is_value(value) { code(value) + &word[value.len()..] } else { words(word) });
        text = rest;
    }
    written + text
}

/// True for a path, an address or an image, and for what GitHub or GitLab may take for a mention, a reference or a formula.
fn is_value(word: &str) -> bool {
    let lower = word.to_ascii_lowercase();
    word.trim_end_matches(['%', '!'])
        .trim_end_matches("/s")
        .contains(['@', '#', '/', ':', '$', '!', '%', '&', '~', '`'])
        || lower.contains("www.")
        || lower.split("gh-").skip(1).any(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
}

/// Escapes Markdown and HTML.
fn escape_all(text: &str) -> String {
    let mut escaped = String::new();
    for c in text.chars() {
        match c {
            '\\' | '`' | '*' | '_' | '[' | ']' | '|' | '~' => escaped.extend(['\\', c]),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '&' => escaped.push_str("&amp;"),
            _ => escaped.push(c),
        }
    }
    escaped
}

/// The length of the longest run of one ASCII character in a text.
fn longest_run(text: &str, wanted: char) -> usize {
    text.split(|c| c != wanted).map(str::len).max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_users_write_stays_text() {
        assert_eq!(
            escape("<b>*a* @all, (#12) GH-1 https://a.test."),
            "&lt;b&gt;\\*a\\* `@all`, (`#12`) `GH-1` `https://a.test`."
        );
        assert!(fold("<b>@all", &[]).contains("<code>&lt;b&gt;@all</code>"));
        assert_eq!(escape("pass `--a_b` to x_y"), "pass `--a_b` to x\\_y");
        assert_eq!(escape("a `<b>` `a`@b"), "a `<b>` `` `a`@b ``");
        assert_eq!(code("a`b|c"), "`` a`b\\|c ``");
        assert_eq!(longest_run("a ``` b ` c", '`'), 3);
    }
}
