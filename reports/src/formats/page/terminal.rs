//! The lines of the lab shell for the page's terminal.
use std::sync::Arc;

use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::model::setup::{Exchange, Printed, ShellSession};
use sim_core::model::{Fact, FactId, ObjectId};

use super::json::{Json, object};
use super::{Indices, micros};
use crate::Run;
use crate::wording::locale::Locale;

/// How long the consequences of a line are followed. Those of a crash loop never end.
const CONSEQUENCES_MAX: SimDuration = SimDuration::from_secs(60);

/// What the terminal needs that the run does not have.
#[derive(Clone, Debug, Default)]
pub(super) struct Terminal {
    /// The words that it completes.
    pub(super) words: Vec<String>,
    /// The lines of a cluster that is served or live, whose set-up has none.
    pub(super) session: Option<Arc<ShellSession>>,
}

impl Terminal {
    pub(super) fn json(&self, run: &Run<'_>, indices: &Indices, locale: Locale) -> Json {
        let session = self.session.as_ref().or(run.view.setup().shell.as_ref());
        let exchanges = session.map_or(&[][..], |session| &session.exchanges);
        let exchange = |exchange: &Exchange| {
            let mut line = object! {
                "at": micros(exchange.at), "ended": micros(exchange.ended), "host": exchange.host.index(),
                "line": exchange.line.as_str(), "out": crate::formats::shell::output(exchange, locale).to_string(),
                "exit": exchange.exit,
            };
            if let Some(container) = &exchange.container {
                line = line.with("container", container.as_str());
            }
            if let Some(request) = exchange.request {
                let task = request.task.and_then(|task| indices.tasks.get(&task));
                let request = json!({ "entry": request.entry.index(), "port": request.port, "task": task });
                line = line.with("request", request);
            }
            let notes: Vec<Value> = exchange.output.iter().filter_map(note).collect();
            if notes.is_empty() { line } else { line.with("notes", notes) }
        };
        object! {
            "exchanges": exchanges.iter().map(exchange).collect::<Json>(),
            "host": session.and_then(|session| session.host).map_or(0, ObjectId::index),
            "container": session.and_then(|session| session.container.as_deref()),
            "words": &self.words[..],
            "calm": exchanges.last().map_or(0, |last| micros(last_consequence(run, last))),
        }
    }
}

/// The key and the values of a remark of the lab. The page reacts to some.
fn note(piece: &Printed) -> Option<Value> {
    let Printed::Note(key, values) = piece else { return None };
    let values: Value = values.iter().map(|(name, value)| (*name, value.as_str())).collect();
    Some(json!({ "key": key, "values": values }))
}

/// When the last thing happened that a line has caused, or else when it ended.
fn last_consequence(run: &Run<'_>, line: &Exchange) -> SimTime {
    let facts = &run.recording.facts;
    let later = facts[facts.partition_point(|record| record.time < line.at)..].iter();
    let mut caused = SortedSet::<FactId>::new();
    let mut last = line.ended;
    for record in later.take_while(|record| record.time <= line.ended + CONSEQUENCES_MAX) {
        let is_action_of_line = record.time <= line.ended
            && (matches!(record.fact, Fact::Command { .. }) || record.fact.fault().is_some());
        if is_action_of_line || caused.contains(&record.cause) {
            caused.insert(record.id);
            last = last.max(record.time);
        }
    }
    last
}
