//! Sessions that keep their clusters from line to line.
//!
//! | question | answer |
//! |---|---|
//! | `{"ask": "enter", ...}` | `{"lines": [{"at", "ended", "host", "line", "out", "exit"}], "at", "acts", "edited", "prompt"}`: what the last script prints, when it has begun, whether it does more than to look, the `file` and `text` that it opens in the editor, and the `host` and `container` after it |
//! | `{"ask": "live", ...}` | that of `run`, or `{"changes"}` to the answer that the page `has` |
//!
//! Both name the whole session, as `run` does. What is kept only saves work: a session that does not continue the kept
//! one, as after Undo, is played from its start.
use std::sync::{Mutex, PoisonError};

use reports::formats::page::Json;
use reports::locale::Locale;
use scenarios::entries::WrittenEntry;
use scenarios::lab::{Exchange, PlayedScript, Printed};
use scenarios::runner::live::LiveRun;
use scenarios::{ScenarioErrors, edit, reporting};
use serde::Deserialize;
use serde_json::{Value, json};
use sim_core::kernel::SimTime;
use sim_core::kernel::decimal::decimal;
use stacks::Client;

use crate::changes::changes;
use crate::levels::Tests;
use crate::missions::{Typed, micros};
use crate::runs::{self, AFTERWARDS, PageObserver, RunSource};

/// The number of pages whose sessions are kept: those that have asked last.
const KEPT_MAX: usize = 4;

/// The sessions of the pages that ask one engine.
#[derive(Default)]
pub struct Sessions {
    kept: Mutex<Vec<Session>>,
    pub(crate) tests: Tests,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Asked {
    /// Tells this page from others.
    page: String,
    /// The number of this question among those of the page.
    number: u64,
    /// The number of the question whose answer the page shows. Without it, nothing that is kept is used.
    has: Option<u64>,
    name: Option<String>,
    text: Option<String>,
    label: Option<String>,
    /// True for the scenario of a link that an earlier version has made.
    #[serde(default)]
    earlier: bool,
    seed: Option<u64>,
    lang: Option<String>,
    /// True in a mission whose past the learner has to find out.
    #[serde(default)]
    hides_past: bool,
    add: Vec<Typed>,
}

/// All that decides a session but its lines.
#[derive(PartialEq)]
struct Base {
    text: String,
    label: String,
    seed: Option<u64>,
    locale: Locale,
    hides_past: bool,
}

struct Session {
    page: String,
    base: Base,
    /// The end of the scenario without the lines.
    ends: SimTime,
    typed: Vec<Typed>,
    run: LiveRun<PageObserver>,
    /// The `entries` of the last answer, if later lines cannot move them, and whether the end of that run was moved.
    settled_entries: Option<(bool, Value)>,
    /// The last answer to `live`, and the number of its question.
    shown: Option<(u64, Json)>,
    /// The number of the last question, if that was `enter`.
    entered: Option<u64>,
}

impl Sessions {
    pub(crate) fn enter(&self, asked: &Asked, client: &Client<'_>) -> Result<String, String> {
        let mut session = self.bring_up_to_date(asked, client)?;
        let entered = asked.add.last().and_then(|typed| runs::time(&typed.at));
        let PlayedScript { exchanges, has_acted, is_last } =
            entered.and_then(|at| session.run.script_at(at)).ok_or("no script was entered")?;

        // A script that has waited for the prompt counts as entered when it began. Behind it, nothing may have been due meanwhile.
        if let (Some(typed), Some(first)) = (session.typed.last_mut(), exchanges.first())
            && is_last
            && Some(first.at) > entered
        {
            typed.at = format!("{}s", decimal(micros(first.at), 6));
        }

        let line = |exchange: &Exchange| {
            json!({
                "at": micros(exchange.at), "ended": micros(exchange.ended), "host": session.run.name_of(exchange.host),
                "line": exchange.line, "exit": exchange.exit,
                "out": reports::shell::output(exchange, session.base.locale).to_string(),
            })
        };
        let shell = session.run.session();
        let host = shell.host.filter(|_| is_last).or(exchanges.last().map(|last| last.host));
        let answer = json!({
            "lines": exchanges.iter().map(line).collect::<Vec<_>>(),
            "at": session.typed.last().map(|typed| &typed.at),
            "acts": has_acted || runs::comparing_line(&exchanges).is_some(),
            "edited": exchanges.last().and_then(opened_file),
            "prompt": { "host": host.map(|host| session.run.name_of(host)), "container": shell.container.as_ref().filter(|_| is_last) },
        });
        session.entered = Some(asked.number);
        self.keep(session);
        Ok(answer.to_string())
    }

    pub(crate) fn show(&self, asked: &Asked, client: &Client<'_>) -> Result<String, String> {
        let mut session = self.bring_up_to_date(asked, client)?;
        let whole = session.whole_answer().map_err(|errors| errors.to_string())?;
        let answer = match session.shown.take().filter(|(number, _)| asked.has == Some(*number)) {
            Some((_, shown)) => format!("{{\"changes\":{}}}", changes(&shown, &whole)),
            None => whole.to_string(),
        };
        (session.shown, session.entered) = (Some((asked.number, whole)), None);
        self.keep(session);
        Ok(answer)
    }

    /// Takes the session of a page, with all lines of the question played. One in which the engine panics is thus forgotten.
    fn bring_up_to_date(&self, asked: &Asked, client: &Client<'_>) -> Result<Session, String> {
        let (text, label) = runs::text_and_label(
            (asked.name.as_deref(), asked.text.as_deref(), asked.label.as_deref()),
            asked.earlier,
        )?;
        let text = &RunSource { text: &text, label: &label, seed: asked.seed }
            .seeded()
            .map_err(|errors| errors.to_string())?;
        let (seed, locale, hides_past) = (asked.seed, runs::locale(asked.lang.as_deref())?, asked.hides_past);
        let base = Base { text: text.to_owned(), label, seed, locale, hides_past };
        let mut shown = None;
        if let Some(mut kept) = self.take(&asked.page) {
            // The first `live` of a session follows an `enter`, and has no answer yet.
            let is_wanted = asked.has.is_some() || kept.entered == Some(asked.number);
            if is_wanted && kept.base == base && kept.continue_with(&asked.add, client).is_some() {
                return Ok(kept);
            }
            shown = kept.shown;
        }
        let source = RunSource { text, label: &base.label, seed };
        let read = || {
            let ends = source.parse(client)?.setup.until;
            Ok::<_, ScenarioErrors>((ends, runs::edited(source, &entries(&asked.add), None, client)?))
        };
        let (ends, (scenario, text)) = read().map_err(|errors| errors.to_string())?;
        let run = LiveRun::new(scenario, &text, locale, hides_past, client);
        let (page, typed) = (asked.page.clone(), asked.add.clone());
        Ok(Session { page, base, ends, typed, run, settled_entries: None, shown, entered: None })
    }

    fn take(&self, page: &str) -> Option<Session> {
        let mut all = self.kept.lock().unwrap_or_else(PoisonError::into_inner);
        let place = all.iter().position(|session| session.page == page)?;
        Some(all.remove(place))
    }

    fn keep(&self, session: Session) {
        let mut all = self.kept.lock().unwrap_or_else(PoisonError::into_inner);
        all.insert(0, session);
        all.truncate(KEPT_MAX);
    }
}

impl Session {
    /// Plays those of the lines that are new. `None` if they do not continue this session, which is then of no use.
    fn continue_with(&mut self, all: &[Typed], client: &Client<'_>) -> Option<()> {
        for typed in all.strip_prefix(&self.typed[..])? {
            self.run.play(runs::time(&typed.at)?, &typed.script, client)?;
            self.typed.push(typed.clone());
        }
        Some(())
    }

    /// What `run` answers for the text in this answer.
    fn whole_answer(&mut self) -> Result<Json, ScenarioErrors> {
        let Base { text, label, locale, .. } = &self.base;
        let session = self.run.session();
        let times = self.typed.iter().filter_map(|typed| runs::time(&typed.at));
        let last = times.chain(session.exchanges.last().map(|last| last.ended)).max().unwrap_or_default();
        let needed = SimTime::from_secs((last + AFTERWARDS).as_nanos().div_ceil(1_000_000_000));
        let until = if self.typed.is_empty() { self.ends } else { self.ends.max(needed) };
        let text = if until > self.ends { edit::with_end(text, label, until)? } else { text.clone() };
        let text = runs::with_entries(&text, label, &entries(&self.typed))?;
        let comparison = runs::comparing_line(&session.exchanges)
            .map(|line| runs::comparison(&self.run.scenario(until), line));
        let end = comparison.as_ref().map_or(until, |comparison| until.max(comparison.ended()));
        let (outcome, observer) = self.run.run(end, *locale);
        let scenario = self.run.as_read();
        let mut run = observer.page(&outcome, &reporting::describe(scenario, label), Some(session), *locale);
        if let Some(comparison) = comparison {
            run = run.with("kubernetes", comparison.page_json());
        }
        let is_extended = until > self.ends;
        let entries = match &self.settled_entries {
            Some((was_extended, entries)) if *was_extended == is_extended => entries.clone(),
            Some(_) | None => {
                let written = WrittenEntry::all(&text, scenario);
                // Lines come in the order of their times, and stand behind all entries that are not later.
                let typed = self.typed.last().and_then(|typed| runs::time(&typed.at));
                let is_settled = written.iter().all(|entry| Some(entry.at) <= typed);
                let entries = runs::entries(written);
                self.settled_entries = is_settled.then(|| (is_extended, entries.clone()));
                entries
            }
        };
        Ok(Json::Object(vec![
            ("text", text.into()),
            ("label", label.as_str().into()),
            ("entries", entries.into()),
            ("run", run),
        ]))
    }
}

fn opened_file(exchange: &Exchange) -> Option<Value> {
    exchange.output.iter().find_map(|piece| {
        let Printed::Note("shell-editor", values) = piece else { return None };
        Some(values.iter().map(|(name, value)| (*name, value.as_str())).collect())
    })
}

/// Lines as entries of a timeline.
fn entries(typed: &[Typed]) -> Vec<Value> {
    typed.iter().map(|Typed { at, script }| json!({ "at": at, "script": script })).collect()
}
