//! Answers the questions of a page that can run scenarios. Questions and answers are JSON.
//!
//! | question | answer |
//! |---|---|
//! | `{"ask": "library"}` | `{"scenarios": [{"name", "about"}], "topics", "grammar", "lessons": {"en": [...], "ko": [...]}}` |
//! | `{"ask": "run", "name"}` | a scenario of the library: `{"text", "label", "entries", "run"}` |
//! | `{"ask": "run", "text", "label", "seed", "add", "until"}` | the same for any text, after the edits |
//! | `{"ask": "without", "text", "label", "seed", "entries"}` | `{"run"}` without the entries of the timeline that have these indices |
//!
//! `add` is a list of entries for the timeline, and `lang` the language of the run's sentences. If something is wrong, the answer is `{"problem"}`.
use reports::locale::Locale;
use scenarios::internal::parse_without;
use scenarios::lessons::{Language, Lesson, all};
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions, edit, lab, library, units};
use serde::Deserialize;
use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SimTime};
use stacks::Client;

use crate::missions::{self, Which};
use crate::runs::{RunSource, locale, page_of, with_run};

/// How long a run goes on after a change, so that its consequences can be seen.
const AFTERWARDS: SimDuration = SimDuration::from_secs(60);

#[derive(Deserialize)]
#[serde(tag = "ask", rename_all = "lowercase", deny_unknown_fields)]
enum Question {
    Library,
    Missions(Which),
    Mission(Which),
    Check(Which),
    Run {
        name: Option<String>,
        text: Option<String>,
        label: Option<String>,
        seed: Option<u64>,
        #[serde(default)]
        add: Vec<Value>,
        /// The end of the run, such as `90s`.
        until: Option<String>,
        /// The language of its sentences, such as `ko`.
        lang: Option<String>,
    },
    Without {
        text: String,
        label: String,
        seed: Option<u64>,
        entries: Vec<usize>,
        lang: Option<String>,
    },
}

/// Answers a question of the page. Commands of scenarios see the files of `client`.
#[must_use]
pub fn answer(question: &str, client: &Client<'_>) -> String {
    let answered = match serde_json::from_str(question) {
        Ok(Question::Library) => Ok(library_json()),
        Ok(Question::Missions(which)) => missions::list(&which),
        Ok(Question::Mission(which)) => missions::mission(&which),
        Ok(Question::Check(which)) => missions::check(&which),
        Ok(Question::Run { name, text, label, seed, add, until, lang }) => {
            let known = name.as_deref().and_then(|name| {
                library::text(name).or((name == lab::PLAYGROUND_NAME).then_some(lab::PLAYGROUND))
            });
            match (text.as_deref().or(known), name) {
                (Some(text), name) => {
                    let label = label.or(name.map(|name| name + ".yaml")).unwrap_or("scenario".to_owned());
                    locale(lang.as_deref()).and_then(|locale| {
                        run(text, &label, seed, &add, until.as_deref(), client, locale)
                            .map_err(|errors| errors.to_string())
                    })
                }
                (None, Some(name)) => Err(format!("unknown scenario `{name}`: {}", library::help(&name))),
                (None, None) => Err("a run needs the name or the text of a scenario".to_owned()),
            }
        }
        Ok(Question::Without { text, label, seed, entries, lang }) => {
            locale(lang.as_deref()).and_then(|locale| {
                without(RunSource { text: &text, label: &label, seed }, &entries, client, locale)
                    .map_err(|errors| errors.to_string())
            })
        }
        Err(error) => Err(format!("this is not a question of the page: {error}")),
    };
    answered.unwrap_or_else(|problem| json!({ "problem": problem }).to_string())
}

/// Runs a text after some edits.
fn run(
    text: &str,
    label: &str,
    seed: Option<u64>,
    add: &[Value],
    until: Option<&str>,
    client: &Client<'_>,
    locale: Locale,
) -> Result<String, ScenarioErrors> {
    let mut text = text.to_owned();
    if until.is_some() || !add.is_empty() {
        let ends = Scenario::parse_beside(&text, label, &ScenarioOptions::default(), client)?.setup.until;
        let times = add.iter().filter_map(|entry| time(entry["at"].as_str()?));
        let needed = times.max().map(|last| last + AFTERWARDS).filter(|needed| *needed > ends);
        if let Some(until) = until.and_then(time).max(needed) {
            text = edit::with_end(&text, label, until)?;
        }
    }
    let mut entries = add.to_vec();
    entries.sort_by_key(|entry| entry["at"].as_str().and_then(time));
    // People mistype, and the terminal shows what the shell says to that.
    entries
        .iter_mut()
        .filter(|entry| entry["script"].is_string())
        .for_each(|entry| entry["allow_mistakes"] = true.into());
    text = edit::with_entries(&text, label, &entries)?;
    let mut scenario = Scenario::parse_beside(
        &text,
        label,
        &ScenarioOptions { seed, ..ScenarioOptions::default() },
        client,
    )?;
    let needed =
        lab::transcript(&scenario).last().filter(|_| !add.is_empty()).map(|last| last.ended + AFTERWARDS);
    if let Some(until) = needed.filter(|needed| *needed > scenario.setup.until) {
        scenario.setup.until = until;
        text = edit::with_end(&text, label, until)?;
    }
    lab::translate(&mut scenario, locale);
    Ok(with_run(&scenario, &text, label, locale))
}

/// Runs a text without some entries, for as long as its full run.
fn without(
    source: RunSource<'_>,
    entries: &[usize],
    client: &Client<'_>,
    locale: Locale,
) -> Result<String, ScenarioErrors> {
    let until = Some(source.parse(client)?.setup.until);
    let options = ScenarioOptions { seed: source.seed, until, ..ScenarioOptions::default() };
    let scenario = parse_without(source.text, source.label, &options, client, entries)?;
    Ok(format!("{{\"run\":{}}}", page_of(&scenario, source.label, locale)))
}

fn time(text: &str) -> Option<SimTime> {
    units::duration(text).ok().map(|span| SimTime::ZERO + span)
}

fn library_json() -> String {
    let scenarios = library::names().map(|name| {
        let text = library::text(name).unwrap_or_default();
        let about = text.lines().find_map(|line| line.strip_prefix("about: ")).unwrap_or_default();
        json!({ "name": name, "about": about.trim_matches('"') })
    });
    let topics = library::TOPICS.iter().map(|one| json!({ "title": one.title, "scenarios": one.scenarios }));
    let lessons = |language| all(language).iter().map(lesson_json).collect::<Vec<_>>();
    json!({
        "scenarios": scenarios.collect::<Vec<_>>(),
        "grammar": lab::grammar(),
        "topics": topics.collect::<Vec<_>>(),
        "lessons": { "en": lessons(Language::English), "ko": lessons(Language::Korean) },
    })
    .to_string()
}

fn lesson_json(lesson: &Lesson) -> Value {
    let answers = lesson.answers.iter().map(|(text, is_right)| json!([text, is_right]));
    json!({
        "title": lesson.title,
        "scenario": lesson.scenario,
        "shows": [lesson.shows.0, lesson.shows.1],
        "question": lesson.question,
        "answers": answers.collect::<Vec<_>>(),
        "reasons": lesson.reasons,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn asked(question: Value) -> Value {
        let answer = answer(&question.to_string(), &Client::without_files());
        serde_json::from_str(&answer).expect("an answer is JSON")
    }

    #[test]
    fn a_change_is_written_into_the_scenario_and_runs() {
        let first = asked(json!({ "ask": "run", "name": "hello-scale-remove" }));
        let ended = first["run"]["ended"].as_u64().expect("a run has an end");
        let change =
            json!({ "at": format!("{}s", ended / 1_000_000), "docker": "service create --name late nginx" });
        let text = &first["text"];
        let second = asked(json!({ "ask": "run", "text": text, "label": "mine.yaml", "add": [change] }));
        assert_eq!(second["run"]["ended"], ended + 60_000_000, "{}", second["problem"]);
        let services = second["run"]["services"].as_array().expect("a list");
        assert!(services.iter().any(|service| service["name"] == "late"));
        assert!(
            second["text"].as_str().expect("a text").contains("docker: \"service create --name late nginx\"")
        );
        let again = asked(json!({ "ask": "run", "text": second["text"], "label": "mine.yaml" }));
        assert_eq!(again["run"]["hash"], second["run"]["hash"]);
    }

    #[test]
    fn what_is_wrong_is_said() {
        let change = json!({ "at": "1s", "docker": "service creat web" });
        let problem = asked(json!({ "ask": "run", "name": "hello-scale-remove", "add": [change] }));
        let problem = problem["problem"].as_str().expect("there is a problem").to_owned();
        assert!(problem.contains("creat") && problem.contains("create"), "{problem}");
        for question in [json!({ "ask": "run" }), json!({ "ask": "run", "name": "x" }), json!({}), json!(7)] {
            assert!(asked(question.clone())["problem"].is_string(), "{question}");
        }
    }

    #[test]
    fn the_library_has_scenarios_and_lessons() {
        let library = asked(json!({ "ask": "library" }));
        assert!(library["scenarios"][0]["about"].as_str().is_some_and(|about| !about.is_empty()));
        assert_eq!(library["lessons"]["en"].as_array().map(Vec::len), Some(12));
    }
}
