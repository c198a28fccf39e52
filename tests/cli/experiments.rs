//! One run is one draw, every problem is on the screen, and all forms of a result agree.
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::common::{as_typed, folder, with_advice};

fn cases() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testdata/answers")
}

fn text(arguments: &[&str]) -> String {
    with_advice::run(&cases(), arguments).stdout
}

fn json(arguments: &[&str]) -> Value {
    serde_json::from_str(&text(&[arguments, &["--format", "json"]].concat())).expect("it is JSON")
}

fn findings(arguments: &[&str]) -> Vec<Value> {
    json(arguments)["answer"]["findings"].as_array().expect("a list").clone()
}

fn unwrapped(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_range_is_that_of_runs_with_the_other_seeds() {
    let ran = as_typed::run(&cases(), &["run", "one-zone.yaml", "--no-advice", "--format", "json"]);
    let result: Value = serde_json::from_str(&ran.stdout).expect("it is JSON");
    let (seed, draws) = (result["scenario"]["seed"].as_u64().expect("a seed"), 20);
    assert_eq!(result["ties"]["draws"], draws);

    let (mut failed, mut downtimes) = (Vec::new(), Vec::new());
    for other in seed + 1..=seed + draws {
        let web = &json(&["run", "one-zone.yaml", "--no-advice", "--seed", &other.to_string()])["summary"]["services"]
            [0];
        failed.extend(web["requests"]["failed"].as_u64());
        downtimes.extend(web["downtime_ns"].as_u64());
    }

    for (range, mut amounts) in
        result["ties"]["ranges"].as_array().expect("a list").iter().zip([failed, downtimes])
    {
        amounts.retain(|amount| *amount > 0);
        assert_eq!(range["min"].as_u64(), amounts.iter().copied().min(), "{range}");
        assert_eq!(range["max"].as_u64(), amounts.iter().copied().max(), "{range}");
        assert_eq!(range["zeros"], draws - amounts.len() as u64, "{range}");
    }
    assert_eq!(result["ties"]["ranges"][1]["measure"], "downtime_ns");
}

#[test]
fn further_outputs_do_not_change_the_text() {
    let folder = folder("experiments-outputs");
    let run = |flags: &[&str]| {
        as_typed::run(&folder, &[&["run", "worker-failure", "--brief"], flags].concat()).stdout
    };
    let alone = run(&[]);
    assert!(alone.contains("With 20 other seeds: "), "{alone}");
    assert!(run(&["--json", "run.json", "--report", "report"]).starts_with(&alone));
}

#[test]
fn why_has_the_tried_fixes_of_run_also_in_json() {
    let fixes = &findings(&["run", "why-json.yaml"])[0]["fixes"];
    assert_eq!(fixes[0]["tried"], true);
    assert_eq!(&json(&["why", "why-json.yaml", "web"])["findings"][0]["fixes"], fixes);
}

#[test]
fn every_problem_is_on_the_screen_and_the_verdict_counts_the_findings() {
    for file in ["hidden-problem.yaml", "uncounted-warning.yaml", "long-day.yaml"] {
        let screen = text(&["run", file, "--brief", "--no-advice"]);
        let all = findings(&["run", file, "--no-advice"]);
        let problems = all.iter().filter(|finding| finding["severity"] == "problem").count();
        assert_eq!(screen.matches("PROBLEM ").count(), problems, "{screen}");
        assert!(screen.contains(&format!("; {problems} problem")), "{screen}");
        assert!(screen.contains(&format!(", {} warning", all.len() - problems)), "{screen}");
    }
}

#[test]
fn a_copy_that_outlasts_two_others_still_runs_twice() {
    let first = &findings(&["run", "still-twice.yaml", "--no-advice", "--ties", "by-id"])[0];
    assert_eq!((&first["cause"]["name"], &first["lasting"]), (&"ran-twice".into(), &true.into()), "{first}");
}

#[test]
fn a_fix_states_the_harm_that_it_leaves() {
    for file in ["fix-quorum.yaml", "fix-ran-twice.yaml"] {
        let first = &findings(&["run", file, "--ties", "by-id"])[0];
        let tried = first["fixes"].as_array().expect("a list").iter().filter(|fix| fix["tried"] == true);
        for fix in tried {
            let is_gone = fix["figures"][0]["after"] == 0;
            let sentence = fix["text"].as_str().expect("a text");
            assert_eq!(
                sentence.contains("keep their quorum") || sentence.contains("no replica of"),
                is_gone,
                "{fix}"
            );
        }
        assert_ne!(first["fixes"][0], Value::Null, "{first}");
    }
}

#[test]
fn the_parts_of_a_summary_agree() {
    let refused = findings(&["run", "scale-without-quorum.yaml", "--no-advice"]).pop().expect("a finding");
    assert_eq!(refused["services"], serde_json::json!(["web"]));

    let updated = text(&["run", "no-replica-lost.yaml", "--brief"]);
    assert!(
        updated.contains("no service was down.") && !updated.contains("no replica was lost"),
        "{updated}"
    );
}

#[test]
fn the_timeline_is_ascii_and_as_wide_as_the_summary() {
    let screen = text(&["run", "long-day.yaml", "--brief", "--no-advice"]);
    let drawing: Vec<&str> = screen
        .lines()
        .skip_while(|line| !line.contains("|0 s"))
        .take_while(|line| !line.is_empty())
        .collect();
    assert!(drawing.len() > 4 && drawing.iter().all(|line| line.is_ascii() && line.len() <= 100), "{screen}");
    assert!(drawing[0].contains("|10 min") && screen.contains("no quorum###"), "{screen}");
}

#[test]
fn compare_counts_the_runs_with_an_outage_and_draws_both_designs() {
    let folder = folder("experiments-compare");
    let packed = std::fs::read_to_string(cases().join("one-zone.yaml")).expect("it exists");
    let spread = packed.replace("--replicas 2", "--replicas 2 --placement-pref spread=node.labels.zone");
    std::fs::write(folder.join("packed.yaml"), packed).expect("written");
    std::fs::write(folder.join("spread.yaml"), spread).expect("written");

    let mut outages = 0;
    for seed in 0..20 {
        let web = &json(&["run", "one-zone.yaml", "--no-advice", "--seed", &seed.to_string()])["summary"]["services"]
            [0];
        outages += u32::from(web["downtime_ns"] != 0);
    }

    let compared =
        as_typed::run(&folder, &["compare", "packed.yaml", "spread.yaml", "--seeds", "0..20"]).stdout;
    let counts =
        format!("Runs with an outage: {outages} of 20 with packed.yaml, and 0 of 20 with spread.yaml.");
    assert!(outages > 0 && unwrapped(&compared).contains(&counts), "{compared}");
    let (first, second) = compared
        .split_once("\npacked.yaml\n")
        .and_then(|(_, rest)| rest.split_once("\nspread.yaml\n"))
        .expect("both are drawn");
    assert!(first.contains("-0###") && second.contains("-1~~~"), "{compared}");
}
