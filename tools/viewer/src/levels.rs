//! The page's questions about "Write the loop".
//!
//! | question | answer |
//! |---|---|
//! | `{"ask": "levels", "lang"}` | `{"starter", "answer_call", "header", "footer", "silence", "levels": [{"name", "texts", "solution"}]}` |
//! | `{"ask": "test", "id", "level", "cases", "lang"}` | begins a test: `{"calls", "passed", "cases"}`, where `passed` is null while it shrinks |
//! | `{"ask": "test", "id", "answers", "lang"}` | its next calls, or `{"verdict"}` |
//!
//! Calls and answers are the lines of JSON that a program in a terminal reads and writes. `{"timeout": true}` stands for a call that has not returned.
use std::sync::{Mutex, PoisonError};

use levels::{
    ANSWER_CALL, Answer, CASES, LEVELS, Level, NODE_FOOTER, NODE_HEADER, Progress, SILENCE, STARTER, Step,
    Test, Verdict,
};
use reports::locale::Locale;
use reports::say;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::runs::locale;

/// The document in which the page runs a learner's code. It is served beside the page, as `sandbox.html`.
pub const SANDBOX: &str = include_str!("../assets/sandbox.html");

/// The number of unfinished tests that are kept: those that were asked about last.
const KEPT_MAX: usize = 4;
const CASES_MAX: u64 = 1_000;

/// The unfinished tests of the pages that ask one engine, with their ids .
#[derive(Default)]
pub(crate) struct Tests(Mutex<Vec<(String, Test)>>);

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TestQuestion {
    id: String,
    level: Option<String>,
    cases: Option<u64>,
    #[serde(default)]
    answers: Vec<String>,
    lang: Option<String>,
}

pub(crate) fn list(lang: Option<&str>) -> Result<String, String> {
    let locale = locale(lang)?;
    let level = |level: &Level| json!({ "name": level.name, "texts": level.texts(locale), "solution": level.solution });
    let levels: Vec<Value> = LEVELS.iter().map(level).collect();
    Ok(json!({ "starter": STARTER, "answer_call": ANSWER_CALL, "header": NODE_HEADER, "footer": NODE_FOOTER, "silence": SILENCE, "levels": levels }).to_string())
}

impl Tests {
    pub(crate) fn answer(&self, question: TestQuestion) -> Result<String, String> {
        let TestQuestion { id, level, cases, answers, lang } = question;
        let locale = locale(lang.as_deref())?;
        let test = match level {
            Some(name) => {
                let level = Level::find(&name).ok_or_else(|| format!("unknown level `{name}`"))?;
                let cases = cases.unwrap_or(CASES).clamp(1, CASES_MAX);
                Test::new(level, cases)
            }
            None => {
                let (_, mut test) = self.take(&id).ok_or("this test has ended; start another one")?;
                test.answer(answers.iter().map(|line| read(line)).collect::<Result<_, _>>()?);
                test
            }
        };
        if let Some(verdict) = test.verdict() {
            return Ok(json!({ "verdict": verdict_json(verdict, locale) }).to_string());
        }
        let passed = if let Progress::Searching(passed) = test.progress() { Some(passed) } else { None };
        let answer = json!({ "calls": test.calls(), "passed": passed, "cases": test.cases() }).to_string();
        let mut kept = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        kept.insert(0, (id, test));
        kept.truncate(KEPT_MAX);
        Ok(answer)
    }

    fn take(&self, id: &str) -> Option<(String, Test)> {
        let mut kept = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let index = kept.iter().position(|(known, ..)| known == id)?;
        Some(kept.remove(index))
    }
}

fn read(line: &str) -> Result<Answer, String> {
    let answer = serde_json::from_str(line)
        .map_err(|error| format!("the answer of the function is not JSON: {error}"))?;
    Ok(Answer::read(&answer))
}

fn verdict_json(verdict: &Verdict, locale: Locale) -> Value {
    match verdict {
        Verdict::Passed { cases, comparison, log } => json!({
            "log": log,
            "passed": true,
            "summary": say!(locale, "level-passed", cases = *cases),
            "comparison": comparison.map(|figures| json!({ "table": figures.table(locale), "method": figures.method(locale) })),
        }),
        Verdict::Failed(failure) => json!({
            "passed": false,
            "summary": failure.summary(locale),
            "remark": failure.remark(locale),
            "line": failure.line(),
            "step": failure.step,
            "steps": failure.steps.iter().map(|step| step_json(step, locale)).collect::<Vec<_>>(),
        }),
    }
}

fn step_json(step: &Step, locale: Locale) -> Value {
    let mut orders = Vec::new();
    for sent in step.exchange.iter().flat_map(|exchange| &exchange.orders) {
        let mut order = json!(sent.order);
        (order["delivery"], order["words"]) = (json!(sent.delivery), sent.in_words(locale).into());
        order["is_late_or_lost"] = sent.is_late_or_lost().into();
        orders.push(order);
    }
    json!({
        "now": step.now,
        "desired": step.desired,
        "events": step.events_in_words(locale),
        "nodes": step.nodes,
        "call": step.exchange.as_ref().map(|exchange| &exchange.call),
        "log": step.exchange.as_ref().map_or(&[][..], |exchange| &exchange.log),
        "orders": orders,
    })
}
