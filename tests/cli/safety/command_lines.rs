//! Every command with every output.
//!
//! A command that is missing in [`PLAIN`] fails the tests. An option that takes a path counts as an output unless [`READ_ONLY`] lists it.
//! So a new command, format or output is tested without anybody thinking of it.
use std::path::Path;

use crate::common::as_typed;

/// The shortest useful lines of each command. `INPUT` is a file of any kind, and `out` is an output.
const PLAIN: &[&str] = &[
    "run INPUT --details",
    "run INPUT --also kubernetes --brief --no-advice",
    "run - --no-advice --no-tie-check < INPUT",
    "run -c INPUT --no-advice --no-tie-check",
    "run stack.yml --env-file INPUT --no-advice --no-tie-check",
    "run stack.yml --images INPUT --no-advice --no-tie-check",
    "why INPUT web",
    "test INPUT",
    "storm INPUT --faults crash --runs 4",
    "storm - --faults crash --runs 4 < INPUT",
    "sweep INPUT --seeds 0..2 --out out",
    "sweep INPUT --seeds 0..2 --vary db_password=MARKER70x,MARKER71x --out out",
    "sweep INPUT --seeds 0..2 --shards 2 --plan out",
    "compare INPUT settings.heartbeat=2s --seeds 0..10 --until 20s",
    "survive INPUT --seeds 0..1",
    "size INPUT --workers 2",
    "plan INPUT --details",
    "plan stack.yml --was INPUT",
    "plan stack.yml --cluster INPUT",
    "audit INPUT --details",
    "doctor INPUT --details",
    "import INPUT",
    "new INPUT",
    "dump",
    "shell < INPUT",
    "learn a-node-dies --check INPUT",
    "learn INPUT --answers",
    "open INPUT --no-browser --port PORT",
    "serve INPUT --port PORT",
    "ctl status",
    "ctl why web",
    "ctl why missing",
    "ctl save out",
    "man",
];
/// They read no input of the user, and write no file.
const WITHOUT_FILES: [&str; 5] = ["completions", "conform", "help", "list", "schema"];
/// The options whose paths are inputs. `--sockets` only takes a new folder. The tests of sweeps have `--shard` and `--merge`.
const READ_ONLY: [&str; 13] = [
    "--compose-file",
    "--env-file",
    "--images",
    "--cluster",
    "--was",
    "--check",
    "--stack",
    "--tlscacert",
    "--tlscert",
    "--tlskey",
    "--sockets",
    "--shard",
    "--merge",
];

/// The plain lines of all commands.
pub(super) fn plain() -> Vec<String> {
    let listed = |command: &String| PLAIN.iter().any(|line| line.split(' ').next() == Some(command));
    let untested: Vec<String> = commands()
        .into_iter()
        .filter(|command| !listed(command) && !WITHOUT_FILES.contains(&command.as_str()))
        .collect();
    assert!(untested.is_empty(), "add a line to PLAIN for {untested:?}");
    PLAIN.iter().map(|line| (*line).to_owned()).collect()
}

/// The first plain line of each command with each of its formats.
pub(super) fn with_formats() -> Vec<String> {
    let mut lines = Vec::new();
    for command in commands() {
        let help = help_of(&command);
        let section = help
            .split("--format <")
            .nth(1)
            .unwrap_or_default()
            .split("\n      --")
            .next()
            .unwrap_or_default();
        for choice in section.lines().filter_map(|line| line.trim().strip_prefix("- ")?.split_once(':')) {
            lines.push(extended(&command, &format!("--format {}", choice.0)));
        }
    }
    lines
}

/// A line for each option of each command that writes files.
pub(super) fn with_files() -> Vec<String> {
    let mut lines: Vec<String> = plain().into_iter().filter(|line| line.ends_with(" out")).collect();
    for command in commands() {
        for option in help_of(&command).lines().filter_map(path_option) {
            let is_listed = lines
                .iter()
                .any(|line| line.starts_with(&command) && line.ends_with(&format!("{option} out")));
            if !READ_ONLY.contains(&option) && !is_listed {
                lines.push(extended(&command, &format!("{option} out")));
            }
        }
    }
    lines
}

/// True if a command has this flag.
pub(super) fn has_flag(line: &str, flag: &str) -> bool {
    let command = line.split(' ').next().unwrap_or_default();
    help_of(command).lines().any(|line| line.split_whitespace().next() == Some(flag))
}

/// A line with more words, before its redirection.
pub(super) fn with_words(line: &str, words: &str) -> String {
    match line.split_once(" < ") {
        Some((start, file)) => format!("{start} {words} < {file}"),
        None => format!("{line} {words}"),
    }
}

fn extended(command: &str, words: &str) -> String {
    let line = PLAIN.iter().find(|line| line.split(' ').next() == Some(command));
    with_words(line.unwrap_or_else(|| panic!("add a line to PLAIN for {command}, which has {words}")), words)
}

/// The name of the option that a line of the help introduces, if it takes a path.
fn path_option(line: &str) -> Option<&str> {
    let mut words = line.split_whitespace().skip_while(|word| word.len() == 3 && word.ends_with(','));
    let (option, value) = (words.next()?, words.next()?);
    let takes_path = ["<FILE>", "<DIR>", "<PATH>", "<DUMP>"].iter().any(|name| value.contains(name));
    (option.starts_with("--") && takes_path).then_some(option)
}

/// The completions know even the commands that the help leaves out.
fn commands() -> Vec<String> {
    let script = as_typed::run(Path::new("."), &["completions", "bash"]).stdout;
    let names = script.lines().filter_map(|line| line.trim().strip_prefix("swarm__sim,")?.strip_suffix(')'));
    let names: Vec<String> = names.map(str::to_owned).collect();
    assert!(names.len() > 20, "{names:?}");
    names
}

fn help_of(command: &str) -> String {
    as_typed::run(Path::new("."), &["help", command]).stdout
}
