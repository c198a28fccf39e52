//! The fixes that `run` tries: their sentences, and that their edits give the run that was tried.
mod generated;
mod paste;
mod tree;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use advice::remedies::candidates;
use advice::{RULES, Trial};
use expect_test::expect_file;
use reports::analysis::fix::FixStep;
use reports::locale::Locale;
use reports::wording::fixes::{edit_lines, fix_sentence};
use scenarios::runner::{NoRunObserver, RunOptions, RunOutcome, run};
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions, library};
use sim_core::kernel::SimTime;
use sim_core::model::Fact;
use sim_core::record::Keep;
use stacks::{Client, FileError};

/// The name of each scenario.
const SCENARIO: &str = "a.yaml";
/// The most commands or tables on one line that an edit may be meant for.
const CHOICES_MAX: usize = 8;
/// The rules that only `plan` and `audit` try, by their names.
const NOT_FOR_RUNS: [&str; 1] = ["lbswarm"];

/// A scenario and the stack files beside it, by their names.
type Files = BTreeMap<String, String>;

/// The cases of a file. `---` begins a scenario, and `--- NAME` one of its stack files.
fn cases_in(path: &str) -> Vec<Files> {
    let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).expect("it can be read");
    let (mut cases, mut name) = (vec![Files::new()], SCENARIO);
    for line in text.lines() {
        if line == "---" {
            cases.push(Files::new());
            name = SCENARIO;
        } else if let Some(file) = line.strip_prefix("--- ") {
            name = file;
        } else {
            *cases.last_mut().unwrap().entry(name.to_owned()).or_default() += &format!("{line}\n");
        }
    }
    cases
}

/// The scenarios of a folder.
fn cases_of(folder: &str) -> Vec<Files> {
    let entries = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)).expect("it is a folder");
    let paths: BTreeSet<_> = entries.map(|entry| entry.expect("it can be read").path()).collect();
    let scenarios = paths.iter().filter(|path| path.extension().is_some_and(|extension| extension == "yaml"));
    scenarios.map(|path| alone(&fs::read_to_string(path).expect("it can be read"))).collect()
}

fn alone(scenario: &str) -> Files {
    Files::from([(SCENARIO.to_owned(), scenario.to_owned())])
}

fn read(files: &Files, until: Option<SimTime>) -> Result<Scenario, ScenarioErrors> {
    let file = |path: &str| {
        let text = files.get(path.rsplit(['/', '\\']).next().unwrap_or(path));
        text.map(|text| text.clone().into_bytes()).ok_or(FileError::NotFound)
    };
    let client = Client { files: &file, ..Client::without_files() };
    Scenario::parse_beside(
        &files[SCENARIO],
        SCENARIO,
        &ScenarioOptions { until, ..Default::default() },
        &client,
    )
}

fn outcome(scenario: &Scenario) -> RunOutcome {
    run(scenario, RunOptions { keep: Keep::Facts, ..RunOptions::default() }, &mut NoRunObserver)
}

/// What has happened to tasks and requests. The hashes would also differ in the text of commands.
fn events(outcome: &RunOutcome) -> Vec<String> {
    let mut events = Vec::new();
    for record in &outcome.recording.facts {
        if matches!(record.fact, Fact::TaskState { .. } | Fact::Container { .. } | Fact::NodeStatus { .. }) {
            events.push(format!("{} {:?}", record.time, record.fact));
        }
    }
    events.extend(outcome.recording.tallies.iter().map(|tally| format!("{:?}", tally.total())));
    events
}

/// The sentence of a fix, and its lines.
fn shown(steps: &[FixStep], locale: Locale) -> String {
    let mut text = format!("  {}\n", fix_sentence(steps, locale));
    for (line, place) in edit_lines(steps, locale) {
        text += &format!("    {line}{}\n", place.map(|place| format!("    {place}")).unwrap_or_default());
    }
    text
}

fn assert_has_sentences(steps: &[FixStep]) {
    let [english, korean] = ["en", "ko"].map(|code| fix_sentence(steps, Locale::named(code).unwrap()));
    assert!(english.starts_with(char::is_uppercase) && english.ends_with('.'), "{english}");
    assert!(korean.ends_with("세요."), "{korean}");
    assert!(!english.contains('{') && !korean.contains('{'), "{english} {korean}");
}

/// Makes the edits of a trial, and compares the run with the `tried` one.
fn check_edits(files: &Files, trial: &Trial, tried: &[String]) -> Result<(), String> {
    let (steps, until) = (&trial.fix, trial.scenario.setup.until);
    let mut first_problem = None;
    let mut seen = BTreeSet::new();
    for choice in 0..CHOICES_MAX {
        let edited = paste::edited(files, steps, choice)?;
        if !seen.insert(edited.clone()) {
            break;
        }
        let problem = match read(&edited, Some(until)).map(|scenario| events(&outcome(&scenario))) {
            Ok(pasted) if pasted == tried => return Ok(()),
            Ok(pasted) => format!("{:?}", tried.iter().zip(&pasted).find(|(tried, pasted)| tried != pasted)),
            Err(errors) => errors.to_string(),
        };
        first_problem.get_or_insert(problem);
    }
    Err(first_problem.unwrap_or_default())
}

#[test]
fn each_rule_has_its_sentences_and_edits_that_give_the_run_that_was_tried() {
    let mut cases = cases_in("testdata/fixes/cases.txt");
    let own_cases = cases.len();
    cases.extend(cases_in("../tests/testdata/repairs/cases.txt"));
    cases.extend(cases_of("../tests/testdata/losses"));
    if effort::runs_all() {
        cases.extend(cases_of("../tests/testdata/causes"));
        cases.extend(library::short_runs().filter_map(library::text).map(alone));
    }
    let (mut confirmed, mut wrong) = (BTreeSet::new(), Vec::new());
    for (index, files) in cases.iter().enumerate() {
        let scenario = read(files, None).unwrap_or_else(|errors| panic!("{errors}"));
        let first = outcome(&scenario);
        for trial in candidates(&scenario, &first).trials() {
            let steps = &trial.fix;
            assert_has_sentences(steps);
            let rules: Vec<&str> = trial.rules().map(|rule| rule.explanation).collect();
            let is_due =
                index < own_cases || effort::runs_all() && rules.len() == 1 || !confirmed.contains(&rules);
            // A trial keeps the times of a script, which the edited script works out again.
            let has_script = scenario.setup.shell.is_some();
            if !is_due || has_script && index >= own_cases {
                continue;
            }
            let tried = events(&outcome(&trial.scenario));
            match check_edits(files, &trial, &tried) {
                // A change without any effect would also pass with wrong edits.
                Ok(()) => confirmed.extend((tried != events(&first)).then_some(rules)),
                Err(problem) => {
                    wrong.push(format!("{}:\n{}  {problem}", scenario.name, shown(steps, Locale::ENGLISH)));
                }
            }
        }
    }
    let rules = RULES.iter().filter(|rule| !NOT_FOR_RUNS.contains(&rule.name));
    let untried = rules.map(|rule| vec![rule.explanation]).filter(|rule| !confirmed.contains(rule));
    wrong.extend(untried.map(|rule| format!("no case for {rule:?}")));
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn fixes_are_written_in_the_syntax_of_their_lines() {
    let korean = Locale::named("ko").expect("reports have Korean");
    let mut transcript = String::new();
    let mut seen = BTreeSet::new();
    for files in cases_in("testdata/fixes/cases.txt") {
        let scenario = read(&files, None).unwrap_or_else(|errors| panic!("{errors}"));
        transcript += &format!("{}\n", scenario.name);
        for trial in candidates(&scenario, &outcome(&scenario)).trials() {
            let steps = &trial.fix;
            let texts: Vec<String> =
                edit_lines(steps, Locale::ENGLISH).into_iter().map(|(text, _)| text).collect();
            if seen.insert(texts) {
                transcript +=
                    &format!("  {}\n{}", fix_sentence(steps, korean), shown(steps, Locale::ENGLISH));
            }
        }
    }
    expect_file!["../testdata/fixes/fixes.txt"].assert_eq(&transcript);
}
