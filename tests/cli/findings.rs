//! Each kind of finding against a run: what `plan` claims about stack files happens when they are deployed, and does not
//! happen with the corrected files.
//!
//! A case is `tests/testdata/findings/KIND.txt`: a stack file in which `<old|new|corrected>` marks what differs, or
//! `<new|corrected>` if the correction is the old text. The old file is deployed at 0 s, and the other one at 40 s. These
//! sections can follow, each after a line `--- NAME`:
//!
//! | section | content |
//! |---|---|
//! | `claim` | the finding as an expectation |
//! | `timeline` | further entries for the run, such as requests |
//! | `images` | how images behave, for the plan and the run |
//! | `known images` | entries that give the run what the plan knows by itself |
//! | `other` | another stack, which is deployed instead of the old file |
//! | `dump` | nothing: the plan gets a dump of the run at 30 s instead of the old file |
#![cfg(unix)]
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::common::{files, folder, run};
use crate::serve::Served;

/// The kinds that no run can show, and why.
const WITHOUT_RUN: [(&str, &str); 16] = [
    ("failed-before", "only the history in a dump shows it, and the runs assume that the cause is gone"),
    ("data-not-checked", "it says that no rule tells whether the data is readable, so a run has none either"),
    ("old-files-invalid", "it is about the input of the plan, not about the deployment"),
    ("file-missing", "it is about the files in Git; docker deploys nothing without the file"),
    ("not-mounted", "simulated programs open no files"),
    ("path-of-client", "simulated hosts have every path"),
    ("image-of-client", "it guesses where an image was built, and simulated hosts can pull it"),
    ("separate-stores", "simulated stores have no keys that a caller could miss"),
    ("image-suspect", "it guesses what the author meant"),
    ("memory-unbounded", "simulated programs do not size their heap by the node"),
    ("version-conflict", "simulated engines accept every version of the API"),
    ("user-changes", "simulated files have no owners"),
    ("variable-ignored", "simulated databases have no users or passwords"),
    ("variable-suspect", "it guesses what the author meant"),
    ("content-unknown", "it says what the dump lacks"),
    ("accept-ignored", "it is about an option of the plan"),
];

#[derive(Clone, Copy)]
enum Version {
    Old,
    New,
    Corrected,
}

#[test]
fn findings_are_seen_in_runs() {
    effort::check_files("tests/testdata/findings", ["txt"], |[file]| is_seen_in_a_run(file));
}

#[test]
fn every_kind_has_a_case_or_a_reason() {
    // A test of `plans` keeps this table equal to its list of kinds.
    let table =
        include_str!("../../docs/appendix/findings.md").lines().take_while(|line| !line.starts_with("## "));
    let rows = table.filter_map(|line| line.strip_prefix("| `"));
    let mut kinds: Vec<&str> = rows.filter_map(|row| row.split('`').next()).collect();
    let cases = files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testdata/findings"));
    let cases = cases.iter().map(|name| name.trim_end_matches(".txt"));
    let mut covered: Vec<&str> = cases.chain(WITHOUT_RUN.map(|(kind, _)| kind)).collect();
    kinds.sort_unstable();
    covered.sort_unstable();
    assert_eq!(covered, kinds);
}

fn is_seen_in_a_run(file: &Path) {
    let kind = file.file_stem().and_then(|name| name.to_str()).expect("names are text");
    let case = fs::read_to_string(file).expect("the case can be read");
    let folder = folder(&format!("finding-{kind}"));

    write_files(&case, Version::New, &folder);
    let found = planned(&case, kind, &folder);
    assert!(found.iter().any(|code| code == kind), "the plan has only {found:?}");
    let ran = run(&folder, &["test", "run.yaml", "--no-strict", "--fail-on", "expectations"]);
    assert_eq!(ran.code, 0, "the run contradicts the plan: {}{}", ran.stdout, ran.stderr);

    write_files(&case, Version::Corrected, &folder);
    let ran = run(&folder, &["test", "run.yaml"]);
    assert_eq!(ran.code, 1, "the claim holds for the corrected file too: {}{}", ran.stdout, ran.stderr);
}

/// The kinds of findings in the plan.
fn planned(case: &str, kind: &str, folder: &Path) -> Vec<String> {
    let sections = sections(case, Version::New);
    let inputs = if sections.contains_key("dump") {
        let scenario = folder.join("run.yaml");
        let served = Served::with(kind, &["--speed", "0", scenario.to_str().expect("the path is text")]);
        assert_eq!(served.ctl("run 30s").code, 0);
        let lists =
            ["nodes", "services", "tasks", "networks"].map(|list| served.ask(&format!("GET /{list}"), "").1);
        fs::write(folder.join("dump.json"), lists.join("\n")).expect("the folder is there");
        "-c new.yml --stack shop --cluster dump.json"
    } else if sections.contains_key("other") {
        "other=old.yml shop=new.yml --managers 1 --workers 2"
    } else {
        "-c new.yml --stack shop --was old.yml --managers 1 --workers 2"
    };
    let line = format!("plan {inputs} --images images.yml --ties by-id --format json");
    let ran = run(folder, &line.split(' ').collect::<Vec<_>>());
    let report: Value = serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}", ran.stderr));
    let plans = report["plans"].as_array().map_or(std::slice::from_ref(&report), Vec::as_slice);
    let findings = plans.iter().filter_map(|plan| plan["findings"].as_array()).flatten();
    findings.filter_map(|finding| Some(finding["code"].as_str()?.to_owned())).collect()
}

fn write_files(case: &str, version: Version, folder: &Path) {
    let (old, new) = (sections(case, Version::Old), sections(case, version));
    let lines = |name: &str| new.get(name).into_iter().flat_map(|text| text.lines());
    let indented = |name: &str| -> String { lines(name).map(|line| format!("  {line}\n")).collect() };
    let (stack, first) = new.get("other").map_or(("shop", &old["stack"]), |other| ("other", other));
    let start = format!("- {{ at: 0s, docker: stack deploy -c old.yml {stack} }}");
    let deploy = "- { at: 40s, id: deploy, docker: stack deploy -c new.yml shop }";
    let mut timeline: Vec<&str> = [&start, deploy].into_iter().chain(lines("timeline")).collect();
    timeline.sort_by_key(|entry| entry.split([' ', 's']).find_map(|word| word.parse::<u32>().ok()));
    let images = format!("images:\n{}", indented("images"));
    let scenario = format!(
        "name: case\ncluster: {{ managers: 1, workers: 2 }}\n{images}{}timeline:\n{}\nuntil: 100s\nexpect:\n- {}",
        indented("known images"),
        timeline.join("\n"),
        new["claim"]
    );
    for (name, text) in
        [("old.yml", first), ("new.yml", &new["stack"]), ("images.yml", &images), ("run.yaml", &scenario)]
    {
        fs::write(folder.join(name), text).expect("the folder is there");
    }
}

/// The sections of one version of a case, by name. The first one is `stack`.
fn sections(case: &str, version: Version) -> BTreeMap<String, String> {
    let mut text = "stack\n".to_owned();
    for (index, part) in case.split(['<', '>']).enumerate() {
        text += match (&part.split('|').collect::<Vec<_>>()[..], version) {
            _ if index % 2 == 0 => part,
            ([.., new, _], Version::New) => new,
            ([old, _, _], Version::Old) => old,
            ([.., corrected], _) => corrected,
            ([], _) => unreachable!("splitting gives at least one part"),
        };
    }
    let sections = text.split("--- ").map(|section| section.split_once('\n').expect("a section has a name"));
    sections.map(|(name, text)| (name.to_owned(), text.to_owned())).collect()
}
