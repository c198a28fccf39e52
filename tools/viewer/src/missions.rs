//! The page's questions about missions. Times are microseconds.
//!
//! | question | answer |
//! |---|---|
//! | `{"ask": "missions", "lang"}` | `{"chapters": [{"title", "missions": [{"number", "position", "name", "title"}]}]}` |
//! | `{"ask": "mission", "name" or "text", "lang"}` | its texts and its two scenarios, without its solution |
//! | `{"ask": "check", "name" or "text", "add", "seed", "lang"}` | whether the lines in `add` reach its goal, and what failed |
use missions::course::{self, CHAPTERS, Entry};
use missions::{CheckResult, Mission, Opening, RUNS, Session, Step};
use reports::locale::Locale;
use scenarios::{limits, units};
use serde::Deserialize;
use serde_json::json;
use sim_core::kernel::SimTime;

/// A mission of the course, or the text of one.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Which {
    name: Option<String>,
    text: Option<String>,
    lang: Option<String>,
    /// The seed with which the learner has seen the cluster.
    seed: Option<u64>,
    /// What the learner has entered.
    #[serde(default)]
    add: Vec<Typed>,
}

/// Lines that were entered together.
#[derive(Clone, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Typed {
    pub(crate) at: String,
    pub(crate) script: String,
}

impl Which {
    fn locale(&self) -> Result<Locale, String> {
        crate::runs::locale(self.lang.as_deref())
    }

    fn find(&self) -> Result<(Mission, Option<Entry>), String> {
        match (&self.text, &self.name) {
            (Some(text), name) => {
                let mission = Mission::parse(text, name.as_deref().unwrap_or("mission"));
                Ok((mission.map_err(|errors| errors.to_string())?, None))
            }
            (None, Some(name)) => {
                let entry = course::find(name)
                    .ok_or_else(|| format!("unknown mission `{name}`: {}", course::help(name)))?;
                Ok((entry.mission(self.locale()?), Some(entry)))
            }
            (None, None) => Err("this needs the name or the text of a mission".to_owned()),
        }
    }
}

pub(crate) fn micros(time: SimTime) -> u64 {
    time.as_nanos() / 1_000
}

pub(crate) fn list(which: &Which) -> Result<String, String> {
    let locale = which.locale()?;
    let entry = |entry: &Entry| json!({ "number": entry.number, "position": entry.position(), "name": entry.name, "title": entry.mission(locale).title });
    let chapters = CHAPTERS.iter().map(|chapter| {
        json!({ "title": chapter.title(locale), "missions": chapter.entries.iter().map(entry).collect::<Vec<_>>() })
    });
    Ok(json!({ "chapters": chapters.collect::<Vec<_>>() }).to_string())
}

pub(crate) fn mission(which: &Which) -> Result<String, String> {
    let (mission, entry) = which.find()?;
    let opening = |opening: Opening| json!({ "text": opening.scenario, "begins": micros(opening.begins) });
    let step = |step: &Step| {
        json!({
            "say": step.say,
            "commands": step.commands,
            "wait": step.wait.as_nanos() / 1_000,
            "pauses_at_decision": step.pauses_at_decision,
            "view": step.view,
            "select": step.select,
            "see": step.see,
        })
    };
    let answer = json!({
        "name": mission.name,
        "number": entry.map(|entry| entry.number),
        "next": entry.and_then(|entry| entry.next()).map(|next| next.name),
        "title": mission.title,
        "hides_past": mission.hides_past,
        "opening": opening(mission.opening()),
        "intro": mission.intro,
        "question": mission.question,
        "answers": mission.answers,
        "right": mission.right,
        "steps": mission.steps.iter().map(step).collect::<Vec<_>>(),
        "explanation": mission.explanation,
        "goal": {
            "say": mission.goal.say,
            "checks": mission.goal.checks.iter().map(|check| &check.say).collect::<Vec<_>>(),
            "opening": opening(mission.goal_opening()),
            "runs": RUNS,
        },
        "hints": mission.hints,
    });
    Ok(answer.to_string())
}

pub(crate) fn check(which: &Which) -> Result<String, String> {
    let ((mission, _), locale) = (which.find()?, which.locale()?);
    let size = which.add.iter().map(|typed| typed.script.len() as u64).sum();
    limits::SOLUTION_FILE.check(size).map_err(|exceeded| exceeded.to_string())?;
    let entered = which.add.iter().map(|Typed { at, script }| {
        Ok((SimTime::ZERO + units::duration(at).map_err(|error| error.to_string())?, script.clone()))
    });
    let scripts = entered.collect::<Result<Vec<_>, String>>()?;
    let report = mission.check_session(&Session { seed: which.seed, scripts }, locale);
    let failure = |result: &CheckResult| {
        let failure = result.failure.as_ref()?;
        Some(json!({
            "run": failure.run_in_words(result.failed_runs, locale),
            "seen": failure.seen,
            "output": failure.output,
            "seed": failure.seed,
            "at": micros(failure.at),
            "text": failure.scenario,
        }))
    };
    let answer = json!({
        "passed": report.passed(),
        "refusal": report.refusal,
        "differences": report.differences,
        "doubt": report.doubt(locale),
        "failures": report.checks.iter().map(failure).collect::<Vec<_>>(),
        "done": mission.goal.done.as_ref().filter(|_| report.passed()),
        "failed_command": report.failed_command(locale),
    });
    Ok(answer.to_string())
}
