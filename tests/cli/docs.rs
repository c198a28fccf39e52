//! The sessions in the docs are real: each page is followed from top to bottom, as a reader would.
//!
//! | block | what the test does |
//! |---|---|
//! | `yaml` with a line `name: X`, or a first line `# X.yml` or `# X.yaml` | writes that file; if a command has written it already, both must be equal |
//! | `diff` | applies the change to that file |
//! | `text` that begins with `$ ` | runs the commands in bash and compares their output; `...` stands for any lines |
//!
//! Sessions with `--controller` need the docker client, so they are followed only with `REAL_DOCKER=1`.
#![cfg(unix)]
mod options;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use expect_test::expect_file;

use crate::common::{command, files, finish, folder, run};

/// Ends the output of each command of a session.
const SEPARATOR: char = '\u{1e}';

const CONTROLLERS: &str = "docs/guides/controllers.md";

fn has_docker() -> bool {
    std::env::var_os("REAL_DOCKER").is_some()
}

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

#[test]
fn the_readme_shows_real_output() {
    let (folder, commands) = follow("README.md");
    assert_eq!(commands, 2);
    let chart = fs::read_to_string(folder.join("out/tasks.svg")).expect("the report has the chart");
    expect_file!["../../docs/crash-tasks.svg"].assert_eq(&chart);
}

#[test]
fn each_guide_opens_with_a_command_and_its_output() {
    let mut guides = Vec::new();
    // These two have the tests of their languages.
    for page in pages("docs/guides").filter(|page| !page.ends_with("rust.md") && !page.ends_with("python.md"))
    {
        let text = read(&page);
        assert!(text.split("```").nth(1).is_some_and(|block| block.starts_with("text\n$ ")), "{page}");
        guides.extend((page != CONTROLLERS).then_some(page));
    }
    follow_all(guides);
}

#[test]
fn the_guide_to_controllers_shows_real_output() {
    assert_eq!(follow(CONTROLLERS).1 > 3, has_docker());
}

#[test]
fn the_other_pages_show_real_output() {
    let parts =
        files(&root().join("docs")).into_iter().filter(|name| !name.contains('.') && name != "guides");
    let all = parts.flat_map(|part| pages(&format!("docs/{part}"))).chain(pages("docs"));
    assert!(follow_all(all).1 > 15);
}

/// `UPDATE_EXPECT=1` rewrites the page.
#[test]
fn the_reference_of_the_commands_is_the_help() {
    const MARK: &str = "<!-- The rest is generated from the help of the program. -->\n";
    let folder = folder("docs-help");
    let help = |arguments: &[&str]| {
        run(&folder, arguments)
            .stdout
            .lines()
            .map(|line| format!("{}\n", line.trim_end()))
            .collect::<String>()
    };
    let text = read("docs/appendix/commands.md");
    let (introduction, _) = text.split_once(MARK).expect("the page has the mark");
    let helps: Vec<(String, String)> =
        crate::help::commands().into_iter().map(|(name, _)| (help(&["help", &name]), name)).collect();
    let page =
        format!("{introduction}{MARK}\n```text\n{}```\n{}", help(&["--help"]), options::sections(&helps));
    expect_file!["../../docs/appendix/commands.md"].assert_eq(&page);
}

#[test]
fn only_an_ellipsis_skips_lines() {
    let output = ["a", "b", "a", "c"];
    assert!(matches(&["...", "a", "c"], &output) && matches(&["a", "  ...", "c", "..."], &output));
    assert!(!matches(&["a", "c"], &output) && !matches(&["a", "b"], &output));
    assert!(!matches(&["...", "c", "...", "b", "..."], &output));
}

fn read(page: &str) -> String {
    fs::read_to_string(root().join(page)).expect("the page exists")
}

fn pages(folder: &str) -> impl Iterator<Item = String> + use<> {
    let (names, folder) = (files(&root().join(folder)), folder.to_owned());
    names.into_iter().filter(|name| name.ends_with(".md")).map(move |name| format!("{folder}/{name}"))
}

/// Follows a page in an empty folder, and returns that folder and the number of commands that it has run.
fn follow(page: &str) -> (PathBuf, usize) {
    follow_all([page.to_owned()])
}

/// Follows some pages, and reports all outputs that differ at once. Returns the last folder, and the number of all commands.
fn follow_all(pages: impl IntoIterator<Item = String>) -> (PathBuf, usize) {
    let (mut last, mut commands, mut wrong) = (PathBuf::new(), 0, Vec::new());
    for page in pages {
        let (folder, count) = compare(&page, &mut wrong);
        (last, commands) = (folder, commands + count);
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    (last, commands)
}

fn compare(page: &str, wrong: &mut Vec<String>) -> (PathBuf, usize) {
    let folder = folder(&page.replace(['/', '.'], "-"));
    let (mut file, mut commands) = (PathBuf::new(), 0);
    for block in read(page).split("```").skip(1).step_by(2) {
        match block.split_once('\n').expect("a block has lines") {
            ("yaml", text) => {
                let Some(name) = file_name(text) else { continue };
                file = folder.join(&name);
                match fs::read_to_string(&file) {
                    Ok(written) => assert_eq!(written, text, "{page} shows another {name}"),
                    Err(_) => fs::write(&file, text).expect("written"),
                }
            }
            ("diff", diff) => apply(diff, &file),
            ("text", session) if session.contains("--controller") && !has_docker() => {}
            ("text", session) if session.starts_with("$ ") => {
                let session = format!("\n{session}");
                let steps: Vec<Vec<&str>> =
                    session.split("\n$ ").skip(1).map(|step| step.lines().collect()).collect();
                let outputs = execute(&folder, &steps);
                assert_eq!(outputs.matches(SEPARATOR).count(), steps.len(), "{page}: {outputs}");
                for (step, output) in steps.iter().zip(outputs.split(SEPARATOR)) {
                    let is_real = matches(&step[1..], &output.lines().map(str::trim_end).collect::<Vec<_>>());
                    wrong.extend((!is_real).then(|| {
                        format!("{page} shows\n$ {}\nbut the output is\n{output}", step.join("\n"))
                    }));
                }
                commands += steps.len();
            }
            (_, text) => assert!(!text.starts_with("$ "), "{page} has a session that is not marked as text"),
        }
    }
    (folder, commands)
}

fn file_name(yaml: &str) -> Option<String> {
    let comment = yaml
        .lines()
        .next()?
        .strip_prefix("# ")
        .filter(|name| !name.contains(' ') && (name.ends_with(".yml") || name.ends_with(".yaml")));
    let of_scenario = || yaml.lines().find_map(|line| Some(format!("{}.yaml", line.strip_prefix("name: ")?)));
    comment.map(str::to_owned).or_else(of_scenario)
}

fn apply(diff: &str, file: &Path) {
    let without = |sign: char| -> String {
        diff.lines().filter(|line| !line.starts_with(sign)).map(|line| format!("{}\n", &line[1..])).collect()
    };
    let (text, old) = (fs::read_to_string(file).expect("the page has shown the file"), without('+'));
    assert_eq!(text.matches(&old).count(), 1, "the change does not fit:\n{diff}");
    fs::write(file, text.replace(&old, &without('-'))).expect("written");
}

/// Runs the first line of each step, and returns what a terminal would show. The lab shell gets the lines behind its prompts.
fn execute(folder: &Path, steps: &[Vec<&str>]) -> String {
    // The simulated client stands in for the real one, which `examples/served/test.sh` tries.
    let mut script = "exec 2>&1; docker() { swarm-sim ctl docker \"$@\"; }\n".to_owned();
    for step in steps {
        let line = step[0].replace("cargo run --", "swarm-sim");
        script += &line;

        // On a terminal, `run` prints its summary unless the line asks for something else.
        let asks_for_more = ["|", ">", ";", "--details", "--format", "--brief", "--without", "--also"];
        if line.starts_with("swarm-sim run ") && !asks_for_more.iter().any(|word| line.contains(word)) {
            script += " --brief";
        }
        if step[0] == "swarm-sim shell" {
            let typed = step[1..].iter().filter_map(|line| line.strip_prefix("manager1$ "));
            script += &format!(" --echo <<'END'\n{}\nEND", typed.collect::<Vec<_>>().join("\n"));
        }
        script += &format!("\nprintf '{SEPARATOR}'\n");
    }
    let program = PathBuf::from(command(folder, &[]).get_program());
    let path = format!(
        "{}:{}",
        program.parent().expect("a folder").display(),
        std::env::var("PATH").unwrap_or_default()
    );
    let mut bash = Command::new("bash");
    bash.args(["-c", &script]).current_dir(folder).env_clear().env("PATH", path).env("HOME", folder);
    finish(bash).stdout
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
