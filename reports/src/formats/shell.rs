//! What the lab shell has printed, for terminals, for the report and as JSON.
use serde_json::{Value, json};
use sim_core::model::setup::{Exchange, Printed};

use crate::wording::locale::Locale;
use crate::wording::text::ReportStyle;
use crate::{Run, Text, Tone};

/// The report shows this many lines of a script's output at most; `--details`, its JSON and the page have all.
const LINES_MAX: usize = 300;

/// The sentence of a remark of the lab.
#[must_use]
pub fn note(key: &str, values: &[(&str, String)], locale: Locale) -> String {
    locale.say(key, &values.iter().map(|(name, value)| (*name, value.into())).collect::<Vec<_>>())
}

/// A piece of output. Remarks of the lab are comments, so that they cannot be taken for what a real machine prints.
#[must_use]
pub fn printed(piece: &Printed, locale: Locale) -> Text {
    let mut text = Text::new();
    if let Printed::Out(part) | Printed::Error(part) = piece {
        text.plain(part);
    } else if let Printed::Note(key, values) = piece {
        note(key, values, locale).lines().for_each(|line| text.push(Tone::Faint, format!("# {line}\n")));
    }
    text
}

/// All that a terminal shows after a line. It is empty, or ends with a line break.
#[must_use]
pub fn output(exchange: &Exchange, locale: Locale) -> Text {
    let mut text = Text::new();
    let mut is_open = false;
    for piece in &exchange.output {
        if is_open && matches!(piece, Printed::Note(..)) {
            text.end_line();
        }
        is_open = matches!(piece, Printed::Out(part) | Printed::Error(part) if !part.ends_with('\n'));
        text.append(printed(piece, locale));
    }
    if is_open {
        text.end_line();
    }
    text
}

fn exchanges<'a>(run: &Run<'a>) -> impl Iterator<Item = &'a Exchange> {
    let session = run.view.setup().shell.as_ref();
    let end = run.recording.ended;
    session.into_iter().flat_map(|session| &session.exchanges).filter(move |exchange| exchange.ended <= end)
}

/// The lines of a run's scripts, each with its time, its prompt and its output.
pub(crate) fn transcript(run: &Run<'_>, style: ReportStyle) -> Text {
    let (mut text, mut lines, lines_max) = (Text::new(), 0, style.limit(LINES_MAX));
    let margin = " ".repeat(13);
    for exchange in exchanges(run) {
        let prompt = sim_core::model::setup::shell::prompt(
            run.recording.census.names().host(exchange.host),
            exchange.container.as_deref(),
        );
        let typed: Vec<&str> = exchange.line.lines().take(lines_max.saturating_sub(lines)).collect();
        if !typed.is_empty() {
            text.push(Tone::Faint, format!("{:>11}  ", exchange.at.in_seconds()));
            text.command(&prompt, &typed.join(&format!("\n{margin}> ")));
        }
        lines += exchange.line.lines().count();
        let printed = output(exchange, style.locale).to_string();
        text.output(&margin, Tone::Plain, printed.lines().take(lines_max.saturating_sub(lines)));
        lines += printed.lines().count();
    }
    if lines > lines_max {
        let more = crate::say!(style.locale, "shell-more-lines", count = lines - lines_max);
        text.line(Tone::Faint, format!("{margin}{more}"));
    }
    text
}

/// The lines of a run's scripts and their output as a JSON list. `None` if the run has no script.
pub(crate) fn transcript_json(run: &Run<'_>) -> Option<Value> {
    let line = |exchange: &Exchange| {
        let mut stdout = String::new();
        let mut stderr = String::new();
        let mut notes = Vec::new();
        for piece in &exchange.output {
            if let Printed::Out(text) = piece {
                stdout += text;
            } else if let Printed::Error(text) = piece {
                stderr += text;
            } else if let Printed::Note(key, values) = piece {
                notes.push(note(key, values, Locale::ENGLISH));
            }
        }
        json!({
            "at_ns": exchange.at.as_nanos(), "ended_ns": exchange.ended.as_nanos(),
            "host": run.recording.census.names().host(exchange.host), "line": exchange.line,
            "exit": exchange.exit, "stdout": stdout, "stderr": stderr, "notes": notes,
        })
    };
    run.view.setup().shell.as_ref().map(|_| exchanges(run).map(line).collect())
}
