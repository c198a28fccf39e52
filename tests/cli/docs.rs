//! The sessions in the docs are real: each page is followed from top to bottom, as a reader would.
//!
//! | block | what the test does |
//! |---|---|
//! | `yaml` with a line `name: X` | writes `X.yaml`; if a command has written it already, both must be equal |
//! | `diff` | applies the change to that file |
//! | `text` that begins with `$ ` | runs the commands and compares their output; `...` stands for any lines |
use std::fs;
use std::path::{Path, PathBuf};

use crate::common::{folder, run};

#[test]
fn the_readme_shows_real_output() {
    assert_eq!(follow("README.md"), 1);
}

#[test]
fn the_first_scenario_works_step_by_step() {
    assert_eq!(follow("docs/first-scenario.md"), 5);
}

#[test]
fn the_reference_of_the_commands_shows_real_output() {
    assert!(follow("docs/commands.md") >= 5);
}

#[test]
fn the_manual_of_the_comparison_with_kubernetes_shows_real_output() {
    assert_eq!(follow("docs/also-kubernetes.md"), 3);
}

#[test]
fn the_manual_of_storms_shows_real_output() {
    assert_eq!(follow("docs/storm.md"), 1);
}

#[test]
fn the_reference_has_every_command() {
    let reference = read("docs/commands.md");
    let (table, _) = reference.split_once("\n## ").expect("sections follow the table");
    for (name, _) in crate::help::commands() {
        assert!(table.contains(&format!("`{name}`")), "docs/commands.md lacks `{name}`");
    }
}

#[test]
fn only_an_ellipsis_skips_lines() {
    let output = ["a", "b", "a", "c"];
    assert!(matches(&["...", "a", "c"], &output) && matches(&["a", "  ...", "c", "..."], &output));
    assert!(!matches(&["a", "c"], &output) && !matches(&["a", "b"], &output));
    assert!(!matches(&["...", "c", "...", "b", "..."], &output));
}

fn read(page: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(page)).expect("the page exists")
}

/// Follows a page in an empty folder, and returns the number of commands that it has run.
fn follow(page: &str) -> usize {
    let folder = folder(&page.replace(['/', '.'], "-"));
    let (mut scenario, mut commands) = (PathBuf::new(), 0);
    for block in read(page).split("```").skip(1).step_by(2) {
        match block.split_once('\n').expect("a block has lines") {
            ("yaml", text) => {
                let name =
                    text.lines().find_map(|line| line.strip_prefix("name: ")).expect("a scenario has a name");
                scenario = folder.join(format!("{name}.yaml"));
                match fs::read_to_string(&scenario) {
                    Ok(written) => assert_eq!(written, text, "{page} shows another {name}.yaml"),
                    Err(_) => fs::write(&scenario, text).expect("written"),
                }
            }
            ("diff", diff) => apply(diff, &scenario),
            ("text", session) if session.starts_with("$ ") => {
                for step in format!("\n{session}").split("\n$ ").skip(1) {
                    let lines: Vec<&str> = step.lines().collect();
                    let output = execute(&folder, lines[0]);
                    let is_real = matches(&lines[1..], &output.lines().collect::<Vec<_>>());
                    assert!(is_real, "{page} shows\n$ {step}\nbut the output is\n{output}");
                    commands += 1;
                }
            }
            _ => {}
        }
    }
    commands
}

fn apply(diff: &str, file: &Path) {
    let without = |sign: char| -> String {
        diff.lines().filter(|line| !line.starts_with(sign)).map(|line| format!("{}\n", &line[1..])).collect()
    };
    let (text, old) = (fs::read_to_string(file).expect("the page has shown the file"), without('+'));
    assert_eq!(text.matches(&old).count(), 1, "the change does not fit:\n{diff}");
    fs::write(file, text.replace(&old, &without('-'))).expect("written");
}

/// Runs a line of a session, and returns what a terminal would show.
fn execute(folder: &Path, line: &str) -> String {
    match line.split(' ').collect::<Vec<_>>()[..] {
        ["swarm-sim", ref arguments @ .., ">", file] => {
            let ran = run(folder, arguments);
            fs::write(folder.join(file), ran.stdout).expect("written");
            ran.stderr
        }
        ["swarm-sim", ref arguments @ ..] => {
            let ran = run(folder, arguments);
            ran.stdout + &ran.stderr
        }
        ["head", "-3", file] => {
            let text = fs::read_to_string(folder.join(file)).expect("a command has written the file");
            text.split_inclusive('\n').take(3).collect()
        }
        _ => panic!("the test cannot run `{line}`"),
    }
}

/// True if the output has the shown lines, and others only where `...` is shown.
fn matches(shown: &[&str], output: &[&str]) -> bool {
    match shown {
        [] => output.is_empty(),
        [first, rest @ ..] if first.trim() == "..." => {
            (0..=output.len()).any(|skipped| matches(rest, &output[skipped..]))
        }
        [first, rest @ ..] => output.first() == Some(first) && matches(rest, &output[1..]),
    }
}
