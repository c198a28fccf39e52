//! Stories, answers and pages in Korean.
mod files;

use std::collections::BTreeSet;

use expect_test::{expect, expect_file};
use serde_json::{Value, json};

use crate::common::as_typed::{command, run};
use crate::common::{finish, folder};

/// The data of the page for a question.
pub fn page(question: Value) -> Value {
    let answer = viewer::answer(&question.to_string(), &stacks::Client::without_files());
    let mut answer: Value = serde_json::from_str(&answer).expect("an answer is JSON");
    assert_eq!(answer["problem"], Value::Null);
    answer["run"].take()
}

/// The items of a JSON list.
pub fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

#[test]
fn a_run_is_reported_in_korean() {
    let folder = folder("languages-run");
    let ran = run(&folder, &["run", "worker-crash", "--lang", "ko", "--no-advice", "--report", "out"]);
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    expect_file!["../testdata/languages/worker-crash.txt"].assert_eq(&ran.stdout);
    let page = std::fs::read_to_string(folder.join("out/report.html")).expect("the report has a page");
    assert!(page.contains("매니저는 아직 이 사실을 모릅니다.") && page.contains(r#""lang":"ko""#));
}

#[test]
fn why_answers_in_korean() {
    let folder = folder("languages-why");
    let questions: [&[&str]; 4] = [
        &["worker-failure", "web"],
        &["why-pending", "--at", "55s", "gold"],
        &["quorum-lost", "--at", "100s", "quorum"],
        &["bad-image-pauses", "web"],
    ];
    let answer = |question: &[&str]| {
        let ran = run(&folder, &[&["why", "--lang", "ko"], question].concat());
        assert_eq!(ran.code, 0, "{}", ran.stderr);
        format!("$ why {}\n{}", question.join(" "), ran.stdout)
    };
    expect_file!["../testdata/languages/why.txt"].assert_eq(&questions.map(answer).join("\n"));
}

/// Programs read what `run` prints.
#[test]
fn only_the_flag_changes_the_language_of_a_run() {
    let folder = folder("languages-environment");
    let mut korean = command(&folder, &["run", "hello-scale-remove"]);
    korean.env("LANG", "ko_KR.UTF-8").env("LC_ALL", "ko_KR.UTF-8");
    assert!(finish(korean).stdout.is_ascii());
    let unknown = run(&folder, &["run", "hello-scale-remove", "--lang", "fr"]);
    assert!(unknown.code == 2 && unknown.stderr.contains("[possible values: en, ko]"), "{}", unknown.stderr);
    let question = json!({ "ask": "run", "name": "hello-scale-remove", "lang": "fr" }).to_string();
    expect![[r#"{"problem":"unknown language `fr`: the languages are en, ko"}"#]]
        .assert_eq(&viewer::answer(&question, &stacks::Client::without_files()));
}

/// The sentences of a run, without commands and the notes of its author.
fn sentences<'a>(run: &'a Value, scenario: &str) -> Vec<&'a str> {
    let column = |list: &'a Value, index: usize| items(list).map(move |row| &row[index]);
    let mut all: Vec<&Value> = items(&run["summary"]).chain(column(&run["headlines"], 1)).collect();
    all.extend(items(&run["phases"]).flat_map(items));
    all.extend(items(&run["story"]).filter(|line| line[2] != "command").map(|line| &line[3]));
    let phrases = items(&run["phrases"]).filter(|phrase| phrase[4] != "command");
    all.extend(phrases.flat_map(|phrase| [0, 2, 3, 6].map(|index| &phrase[index])));
    all.extend(
        items(&run["hosts"]).flat_map(|host| column(&host["lines"], 1).chain(column(&host["lines"], 3))),
    );
    all.extend(items(&run["zones"]).flat_map(|zone| column(&zone["notes"], 1)));
    all.extend(items(&run["traffic"]).flat_map(|source| items(&source["causes"])));
    all.extend(items(&run["losses"]).map(|loss| &loss["because"]));
    all.extend(items(&run["expectations"]).map(|expectation| &expectation["seen"]));
    all.into_iter().filter_map(Value::as_str).filter(|text| !scenario.contains(text)).collect()
}

/// The runs of English words in a sentence, outside of quotes. One word alone is a name or a state.
fn english(sentence: &str) -> Vec<String> {
    let unquoted: Vec<&str> = sentence.split(['`', '"']).step_by(2).collect();
    let is_word = |word: &&str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_alphabetic());
    let parts = unquoted.into_iter().flat_map(|part| part.split([':', ';', ',', '(', ')']));
    let runs = parts.flat_map(|part| {
        let words: Vec<&str> = part.split(' ').collect();
        words
            .split(|word| !is_word(word))
            .filter(|run| run.len() > 1)
            .map(|run| run.join(" "))
            .collect::<Vec<_>>()
    });
    runs.collect()
}

/// What is left are docker's own messages.
#[test]
fn the_english_in_korean_pages_is_known() {
    let mut left = BTreeSet::new();
    for name in effort::named(scenarios::library::short_runs()) {
        let run = page(json!({ "ask": "run", "name": name, "lang": "ko" }));
        assert_eq!(run["lang"], "ko");
        for sentence in sentences(&run, scenarios::library::text(name).unwrap_or_default()) {
            assert!(!sentence.contains("{$") && !sentence.starts_with('{'), "{name}: {sentence}");
            left.extend(english(sentence));
        }
    }
    let known = expect_file!["../testdata/languages/english-in-korean.txt"];
    if !effort::runs_all_named() {
        // A sample can show new English, but not that a line of the file is obsolete.
        left.extend(known.data().lines().map(str::to_owned));
    }
    let lines: String = left.into_iter().map(|words| words + "\n").collect();
    known.assert_eq(&lines);
}

/// Errors stay English, as Docker's are. Each remark of the lab is Korean.
#[test]
fn the_hints_of_the_lab_are_korean() {
    let folder = folder("languages-hints");
    let typed = include_str!("../testdata/languages/hints.sh");
    let ran = crate::lab::shell(&folder, &["--lang", "ko", "--echo"], typed);
    let remarks: Vec<&str> = ran.stdout.lines().filter(|line| line.starts_with("# ")).collect();
    assert!(remarks.len() > 50, "{}", ran.stdout);
    for remark in remarks {
        assert!(english(remark).is_empty() && !remark.contains("{$"), "{remark}");
    }
    expect_file!["../testdata/languages/hints.txt"].assert_eq(&ran.stdout);
}
