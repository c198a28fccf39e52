//! Following the hint of an error gives a file that loads.
//!
//! `testdata/first-drafts.txt` has what newcomers write, under the name of its place in a file. The indented lines are generated:
//! each error with its hint, and after `=>` the draft with that hint applied.
use std::fs;
use std::ops::Range;
use std::path::Path;

use expect_test::expect_file;
use scenarios::{Problem, Scenario, ScenarioError, ScenarioOptions};

const CLUSTER: &str =
    "cluster: { managers: 3, workers: [worker-1, worker-2, { name: spare, swarm: false }] }";
const TIMELINE: &str = "until: 10m
timeline:
- { at: 0s, id: create, docker: [service create --name web -p 8080:80 nginx, service create --name db db] }
- { at: 5s, id: list, docker: service ls }
- { at: 9s, traffic: { name: users, to: 'web:8080', through: all, rate: 1/s } }";

/// Files in which `@` stands for a draft.
const PLACES: &[(&str, &str)] = &[
    ("file", "@"),
    ("top", "CLUSTER\n@"),
    ("cluster", "cluster: {\n @\n }"),
    ("host", "cluster: { managers: 1, workers: [{ name: w1,\n @\n }] }"),
    ("image", "CLUSTER\nTIMELINE\nimages: { nginx: {\n @\n } }"),
    ("entry", "CLUSTER\nTIMELINE\n- {\n   @\n  }"),
    ("fault", "CLUSTER\nTIMELINE\n- { at: 30s, fault: {\n   @\n  } }"),
    ("traffic", "CLUSTER\nTIMELINE\n- { at: 30s, traffic: { name: more,\n   @\n  } }"),
    ("failure", "CLUSTER\nTIMELINE\nfailures: [{\n @\n }]"),
    ("expectation", "CLUSTER\nTIMELINE\nexpect: [{\n @\n }]"),
];

/// Further files for examples that are only a part of a table, or a whole one.
const PLACES_OF_EXAMPLES: &[&str] = &[
    "CLUSTER\nTIMELINE\n@",
    "cluster: { managers: 1, @ }",
    "cluster: { managers: 1, workers: [@] }",
    "CLUSTER\nimages: { nginx: { exit: @ } }",
    "CLUSTER\nimages: { nginx: { health: @ } }",
    "CLUSTER\ntimeline: [@]",
    "CLUSTER\nTIMELINE\n- @",
    "CLUSTER\nTIMELINE\n- { at: 30s, @ }",
    "CLUSTER\ntimeline: [{ note: hello, @ }]",
    "CLUSTER\ntimeline: [{ at: 30s, fault: @ }]",
    "CLUSTER\ntimeline: [{ at: 30s, fault: { crash: worker-1, @ } }]",
    "CLUSTER\ntimeline: [{ at: 30s, fault: { block: [worker-1, all], @ } }]",
    "CLUSTER\nTIMELINE\n- { at: 30s, traffic: { name: more, through: all, rate: 1/s, @ } }",
    "CLUSTER\nTIMELINE\n- { at: 30s, traffic: { name: more, through: all, to: 'web:8080', @ } }",
    "CLUSTER\nTIMELINE\nexpect: [@]",
    "CLUSTER\nTIMELINE\nexpect: [{ at: 60s, cluster: @ }]",
    "CLUSTER\nTIMELINE\nexpect: [{ service: web, running: 1, @ }]",
];

#[test]
fn hints_lead_from_first_drafts_to_files_that_load() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("testdata/first-drafts.txt");
    let mut transcript = Transcript::default();
    let mut place = "";
    for line in fs::read_to_string(&path).expect("readable").lines().filter(|line| !line.starts_with(' ')) {
        transcript.text.push_str(&format!("{line}\n"));
        if let Some(name) = line.strip_prefix("# ") {
            place = PLACES.iter().find(|(known, _)| *known == name).expect("a place").1;
        } else if !line.is_empty() {
            transcript.follow_hints(place, line);
        }
    }
    expect_file![path].assert_eq(&transcript.text);
    assert!(transcript.defects.is_empty(), "{:#?}", transcript.defects);
}

#[test]
fn the_next_steps_of_the_tutorial_load() {
    let tutorial = include_str!("../../../docs/start/first-scenario.md");
    let (_, table) = tutorial.split_once("| goal | how |").expect("the last table");
    let mut transcript = Transcript::default();
    transcript.check_examples(table);
    assert!(transcript.defects.is_empty(), "{:#?}", transcript.defects);
}

#[derive(Default)]
struct Transcript {
    text: String,
    defects: Vec<String>,
}

impl Transcript {
    /// Applies hints until the draft loads. Only the first hint may leave the choice to the author, with a list or examples.
    fn follow_hints(&mut self, place: &str, first_draft: &str) {
        let mut draft = first_draft.to_owned();
        for step in 0..4 {
            let Some(error) = first_error(place, &draft) else { return };
            self.text.push_str(&format!("    {}: {}\n", error.problem, error.help.replace('\n', "\n    ")));
            match followed(place, &draft, &error) {
                Some(next) => draft = next,
                None if step == 0 && !error.help.is_empty() => return self.check_examples(&error.help),
                None => break,
            }
            self.text.push_str(&format!("    => {draft}\n"));
        }
        self.defects.push(format!("a dead end: {first_draft}"));
    }

    fn check_examples(&mut self, help: &str) {
        let quotations = help.split('`').skip(1).step_by(2);
        for example in quotations.filter(|text| text.contains(": ") && !text.contains("...")) {
            let example = example.replace("[w1, all]", "[worker-1, all]");
            let example =
                example.replace("-c shop.yml shop", "-c - shop, input: 'services: { a: { image: a } }'");
            let mut places = PLACES.iter().map(|(_, place)| place).chain(PLACES_OF_EXAMPLES);
            if !places.any(|place| first_error(place, &example).is_none()) {
                self.defects.push(format!("an example that loads nowhere: {example}"));
            }
        }
    }
}

/// The first error, but an unknown key before the missing one that it may stand for.
fn first_error(place: &str, draft: &str) -> Option<ScenarioError> {
    let text = place.replace("CLUSTER", CLUSTER).replace("TIMELINE", TIMELINE).replace('@', draft);
    let errors =
        Scenario::parse(&format!("name: a\n{text}\n"), "a.yaml", &ScenarioOptions::default()).err()?;
    errors.iter().min_by_key(|error| matches!(error.problem, Problem::MissingKey(_))).cloned()
}

/// The draft with a hint applied. None if the hint is no instruction.
fn followed(place: &str, draft: &str, error: &ScenarioError) -> Option<String> {
    let indentation = place.lines().find_map(|line| line.find('@'))?;
    let start = error.at.column.checked_sub(1 + indentation).filter(|start| *start < draft.len())?;
    let pair = pair_around(draft, start);
    let replaced =
        |range: Range<usize>, new: &str| [&draft[..range.start], new, &draft[range.end..]].concat();
    let quoted_after = |words: &str| error.help.split_once(&format!("{words} `"))?.1.split('`').next();
    let without_pair = replaced(pair.clone(), "@").replace(", @", "").replace("@, ", "").replace('@', "");
    if let Some(word) = quoted_after("did you mean").or(quoted_after("use")) {
        Some(replaced(start..start + error.at.width, word))
    } else if let Some(new) = quoted_after("write").or(quoted_after("in brackets:")) {
        Some(if new.starts_with(['{', '[']) { replaced(start..pair.end, new) } else { replaced(pair, new) })
    } else if let Some(parent) = quoted_after("move it into") {
        let value = draft[pair.clone()].split_once(": ")?.1;
        let moved = quoted_after(":")?.replace("...", value);
        let opening = format!("{parent}: {{");
        Some(match draft.contains(&opening) {
            true => without_pair.replace(&opening, &format!("{},", moved.strip_suffix(" }")?)),
            false => replaced(pair, &moved),
        })
    } else if quoted_after("move it out of").is_some() {
        Some(format!("{}, {without_pair}", &draft[pair]))
    } else {
        error.help.starts_with("remove it").then_some(without_pair)
    }
}

/// The key and the value, one of which begins at `start`.
fn pair_around(draft: &str, start: usize) -> Range<usize> {
    let before = draft[..start].trim_end_matches(": ");
    let key = before.rfind(' ').map_or(0, |space| space + 1);
    let (mut depth, mut is_quoted) = (0, false);
    for (index, character) in draft.char_indices().skip(start) {
        match character {
            '"' => is_quoted = !is_quoted,
            '{' | '[' => depth += 1,
            ',' | '}' | ']' if depth == 0 && !is_quoted => return key..draft[..index].trim_end().len(),
            '}' | ']' => depth -= 1,
            _ => {}
        }
    }
    key..draft.len()
}
