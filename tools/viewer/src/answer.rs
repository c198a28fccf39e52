//! Answers the questions of a page that can run scenarios. Questions and answers are JSON.
//!
//! | question | answer |
//! |---|---|
//! | `{"ask": "library"}` | `{"scenarios": [{"name", "about"}], "topics", "grammar", "lessons": {"en": [...], "ko": [...]}}` |
//! | `{"ask": "run", "name"}` | a scenario of the library: `{"text", "label", "entries", "run"}` |
//! | `{"ask": "run", "text", "label", "seed", "add", "until"}` | the same for any text, after the edits |
//! | `{"ask": "without", "text", "label", "seed", "entries"}` | `{"run"}` without the entries of the timeline that have these indices |
//! | `{"ask": "figure", "text"}` | `{"run"}` for a figure of the essay, which also has `messages` |
//! | `{"ask": "extract", "text", "label", "seed", "at", "pasted"}` | `{"commands": [{"host", "text", "is_skipped", "remarks"}]}` of a tutorial that is pasted at that time; `null` for plain commands |
//! | `{"ask": "embed", "text", "label"}` | `{"text"}` with the files that its commands read, or `null` if they read none |
//! | `{"ask": "secrets", "texts"}` | `{"secrets"}`: for each script or scenario, whether it may contain a secret |
//!
//! `live.rs`, `missions.rs` and `levels.rs` have further questions. `add` is a list of entries for the timeline, and `lang` the language of the run's sentences. If something is wrong, the answer is `{"problem"}`.
use reports::locale::Locale;
use scenarios::lessons::{Language, Lesson, all};
use scenarios::load::parse_without;
use scenarios::{ScenarioErrors, ScenarioOptions, lab, library};
use serde::Deserialize;
use serde_json::{Value, json};
use stacks::Client;

use crate::embedding::with_embedded_files;
use crate::levels::{self, TestQuestion};
use crate::live::{Asked, Sessions};
use crate::missions::{self, Which};
use crate::pasted::Pasted;
use crate::runs::{RunSource, edited, locale, page_of, page_with_messages, text_and_label, with_run};

#[derive(Deserialize)]
#[serde(tag = "ask", rename_all = "lowercase", deny_unknown_fields)]
enum Question {
    Library,
    Missions(Which),
    Mission(Which),
    Check(Which),
    Levels {
        lang: Option<String>,
    },
    Test(TestQuestion),
    Enter(Asked),
    Live(Asked),
    Run {
        name: Option<String>,
        text: Option<String>,
        label: Option<String>,
        #[serde(default)]
        earlier: bool,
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
    Figure {
        text: String,
        lang: Option<String>,
    },
    Extract(Pasted),
    Embed {
        text: String,
        label: String,
    },
    Secrets {
        texts: Vec<String>,
    },
}

/// Answers a request of the web UI, and keeps nothing. Commands of scenarios see the files of `client`.
#[must_use]
pub fn answer(question: &str, client: &Client<'_>) -> String {
    Sessions::default().answer(question, client)
}

impl Sessions {
    /// Answers a request of the web UI. Commands of scenarios see the files of `client`, which is the same in all calls.
    #[must_use]
    pub fn answer(&self, question: &str, client: &Client<'_>) -> String {
        let answered = match serde_json::from_str(question) {
            Ok(Question::Library) => Ok(library_json()),
            Ok(Question::Missions(which)) => missions::list(&which),
            Ok(Question::Mission(which)) => missions::mission(&which),
            Ok(Question::Check(which)) => missions::check(&which),
            Ok(Question::Levels { lang }) => levels::list(lang.as_deref()),
            Ok(Question::Test(question)) => self.tests.answer(question),
            Ok(Question::Enter(asked)) => self.enter(&asked, client),
            Ok(Question::Live(asked)) => self.show(&asked, client),
            Ok(Question::Run { name, text, label, earlier, seed, add, until, lang }) => {
                text_and_label((name.as_deref(), text.as_deref(), label.as_deref()), earlier).and_then(
                    |(text, label)| {
                        let (source, locale) =
                            (RunSource { text: &text, label: &label, seed }, locale(lang.as_deref())?);
                        let (mut scenario, text) = edited(source, &add, until.as_deref(), client)
                            .map_err(|errors| errors.to_string())?;
                        lab::translate(&mut scenario, locale);
                        Ok(with_run(&scenario, &text, &label, locale))
                    },
                )
            }
            Ok(Question::Without { text, label, seed, entries, lang }) => {
                locale(lang.as_deref()).and_then(|locale| {
                    without(RunSource { text: &text, label: &label, seed }, &entries, client, locale)
                        .map_err(|errors| errors.to_string())
                })
            }
            Ok(Question::Figure { text, lang }) => figure(&text, lang.as_deref(), client),
            Ok(Question::Extract(pasted)) => pasted.commands(client),
            Ok(Question::Embed { text, label }) => match with_embedded_files(&text, &label, client) {
                Ok(text) => Ok(json!({ "text": text }).to_string()),
                Err(errors) => Err(errors.to_string()),
            },
            Ok(Question::Secrets { texts }) => {
                let secrets: Vec<bool> = texts.iter().map(|text| masking::may_contain_secret(text)).collect();
                Ok(json!({ "secrets": secrets }).to_string())
            }
            Err(error) => Err(format!("this is not a request of the web UI: {error}")),
        };
        answered.unwrap_or_else(|problem| json!({ "problem": problem }).to_string())
    }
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

/// Runs the scenario of a figure of the essay.
fn figure(text: &str, lang: Option<&str>, client: &Client<'_>) -> Result<String, String> {
    let source = RunSource { text, label: "figure.yaml", seed: None };
    let scenario = source.parse(client).map_err(|errors| errors.to_string())?;
    Ok(format!("{{\"run\":{}}}", page_with_messages(&scenario, source.label, locale(lang)?)))
}

fn library_json() -> String {
    let scenarios = library::names().map(|name| {
        let text = library::text(name).unwrap_or_default();
        let about = text.lines().find_map(|line| line.strip_prefix("about: ")).unwrap_or_default();
        json!({ "name": name, "about": about.trim_matches('"') })
    });
    let topics =
        library::TOPICS.iter().map(|topic| json!({ "title": topic.title, "scenarios": topic.scenarios }));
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
    fn a_figure_has_the_messages_of_its_run_and_the_same_hash() {
        let text = "name: cut\ncluster: {managers: 1, workers: [node1]}\n\
                    timeline: [{at: 60s, fault: {cut: [node1, all]}}]\nuntil: 100s\n";
        let plain = &asked(json!({ "ask": "run", "text": text }))["run"];
        let figure = &asked(json!({ "ask": "figure", "text": text }))["run"];
        assert!(plain["hash"].is_string() && plain["messages"].is_null());
        assert_eq!(figure["hash"], plain["hash"]);
        let transfers = figure["messages"]["transfers"].as_array().expect("a list");
        let heartbeats = |outcome: &str| {
            transfers.iter().filter(|one| one["kind"] == "heartbeat" && one["outcome"] == outcome).count()
        };
        assert!((11..=13).contains(&heartbeats("delivered")), "one every five seconds");
        assert_eq!(heartbeats("cut"), 1, "the next one waits for the answer");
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
