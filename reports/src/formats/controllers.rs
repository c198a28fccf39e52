//! The requests of controllers as lines of text, and as JSON.
use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SimTime, SortIndirect};

use crate::analysis::controllers::{
    ConnectionFailure, ControllerLog, LoggedRequest, RequestResult, Tick, TickEnd,
};
use crate::say;
use crate::wording::controllers::{request_outcome, tick_end};
use crate::wording::locale::Locale;
use crate::wording::text::{Text, Tone, on_one_line, width};

/// The lines that a short answer has for each controller.
pub const CONTROLLER_LINES_MAX: usize = 14;

/// A line about a tick.
struct Line {
    tick: SimTime,
    text: String,
    weight: Weight,
}

/// Which lines stay if there is no room for all, the most important first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    Interrupt,
    Failure,
    Write,
    Read,
}

/// A title for each controller, and at most so many lines with its requests and their results.
#[must_use]
pub fn controllers_text(logs: &[ControllerLog], lines_max: usize, locale: Locale) -> Text {
    let mut text = Text::new();
    for log in logs {
        text.line(Tone::Heading, say!(locale, "controller-title", name = &*log.name, host = &*log.host));
        let lines = lines(log, locale);
        let shown = most_important(&lines, lines_max);
        let margin = lines.last().map_or(0, |last| width(&locale.column_time(last.tick))) + 2;
        let mut last_tick = None;
        for Line { tick, text: sentence, weight } in shown.iter().map(|index| &lines[*index]) {
            let is_first = last_tick.replace(*tick) != Some(*tick);
            let time = if is_first { locale.column_time(*tick) } else { String::new() };
            text.push(Tone::Faint, format!("{}{time}  ", " ".repeat(margin.saturating_sub(width(&time)))));
            text.begin_sentence();
            text.line(
                if *weight <= Weight::Failure { Tone::Fault } else { Tone::Plain },
                on_one_line(sentence),
            );
        }
        if let count @ 1.. = lines.len() - shown.len() {
            text.line(Tone::Faint, format!("  {}", say!(locale, "controller-more", count)));
        }
    }
    text
}

/// The lines of all ticks. Of equal ticks in a row, only the first has its requests.
fn lines(log: &ControllerLog, locale: Locale) -> Vec<Line> {
    let mut lines = Vec::new();
    for equal in log.ticks.chunk_by(Tick::is_like) {
        let tick = &equal[0];
        let before = lines.len();
        for (request, number) in tick.requests.iter().zip(1..) {
            let engine = request.engine.as_ref().map(|host| format!("-H {host} ")).unwrap_or_default();
            let text =
                format!("{number}. {engine}{}: {}", request.summary.words, request_outcome(request, locale));
            lines.push(Line { tick: tick.at, text, weight: weight_of(request) });
        }
        match tick_end(&tick.end, locale) {
            Some(text) => lines.push(Line { tick: tick.at, text, weight: Weight::Failure }),
            None if lines.len() > before => {}
            None => lines.push(Line {
                tick: tick.at,
                text: say!(locale, "controller-idle"),
                weight: Weight::Read,
            }),
        }
        if let Some(second) = equal.get(1) {
            let weight = lines[before..].iter().map(|line| line.weight).min().unwrap_or(Weight::Read);
            let text = say!(locale, "controller-same", count = equal.len() - 1);
            lines.push(Line { tick: second.at, text, weight });
        }
    }
    lines
}

fn weight_of(request: &LoggedRequest) -> Weight {
    if request.interrupt.is_some() {
        Weight::Interrupt
    } else if request.result != RequestResult::Ok {
        Weight::Failure
    } else if request.summary.is_write {
        Weight::Write
    } else {
        Weight::Read
    }
}

/// The indices of at most so many lines, in order. Among lines of one weight, those near the first of the most important stay.
fn most_important(lines: &[Line], max: usize) -> Vec<usize> {
    let centre = (0..lines.len()).min_by_key(|index| lines[*index].weight).unwrap_or(0);
    let mut indices: Vec<usize> = (0..lines.len()).collect();
    indices.sort_indirect_by_key(|index| (lines[*index].weight, index.abs_diff(centre)));
    indices.truncate(max);
    indices.sort_indirect();
    indices
}

/// All ticks and requests. `docs/reference/controllers.md` lists the keys.
#[must_use]
pub fn controllers_json(logs: &[ControllerLog]) -> Value {
    let controller = |log: &ControllerLog| json!({ "name": log.name, "host": log.host, "ticks": log.ticks.iter().map(tick_json).collect::<Value>() });
    logs.iter().map(controller).collect()
}

fn tick_json(tick: &Tick) -> Value {
    let (end, exit) = match tick.end {
        TickEnd::Exited { code, .. } => ("exited", Some(code)),
        TickEnd::Unfinished => ("unfinished", None),
        TickEnd::Killed => ("killed", None),
        TickEnd::HostLost => ("host-lost", None),
        TickEnd::HostDown => ("host-down", None),
        TickEnd::Busy => ("busy", None),
    };
    let requests: Value = tick.requests.iter().map(request_json).collect();
    json!({ "at_ns": tick.at.as_nanos(), "end": end, "exit": exit, "requests": requests })
}

fn request_json(request: &LoggedRequest) -> Value {
    let (result, error) = match &request.result {
        RequestResult::None => ("none", None),
        RequestResult::Ok => ("ok", None),
        RequestResult::Error(message) => ("error", Some(message)),
        RequestResult::Failed(ConnectionFailure::Refused) => ("refused", None),
        RequestResult::Failed(ConnectionFailure::Unreachable) => ("unreachable", None),
        RequestResult::Failed(ConnectionFailure::AnswerLost) => ("answer-lost", None),
    };
    let interrupt = request.interrupt.map(|interrupt| {
        let lasts = interrupt.kind.has_duration().then_some(interrupt.lasts).map(SimDuration::as_nanos);
        json!({ "by": interrupt.kind.word(), "for_ns": lasts })
    });
    json!({
        "at_ns": request.at.as_nanos(),
        "command": request.summary.words,
        "writes": request.summary.is_write,
        "engine": request.engine,
        "interrupt": interrupt,
        "result": result,
        "error": error,
    })
}
