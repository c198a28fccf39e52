//! Runs the program in a separate folder for each test.
//!
//! Advice and the tie check are most of the cost of `run` and `why`, so [`run`] and [`command`] turn them off. A test that is about
//! them, or about their absence, uses [`with_advice`] or [`as_typed`].
use std::fs;
use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use std::process::Command;

/// The result of a run of the program.
#[derive(Debug)]
pub struct ProgramOutput {
    /// Exit code.
    pub code: i32,
    /// Standard output.
    pub stdout: String,
    /// Standard error.
    pub stderr: String,
}

/// An empty folder inside cargo's temporary folder, named after the test.
pub fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("the folder can be made");
    folder
}

/// The program with arguments, ready to run in a folder, as in a pipe.
pub fn command(folder: &Path, arguments: &[&str]) -> Command {
    command_with(&["--no-advice", "--no-tie-check"], folder, arguments)
}

/// Runs the program with advice, but without the tie check.
pub mod with_advice {
    use super::{Path, ProgramOutput, command_with, finish};

    pub fn run(folder: &Path, arguments: &[&str]) -> ProgramOutput {
        finish(command_with(&["--no-tie-check"], folder, arguments))
    }
}

/// Runs the program with exactly the given arguments.
pub mod as_typed {
    use super::{Command, Path, ProgramOutput, command_with, finish};

    pub fn command(folder: &Path, arguments: &[&str]) -> Command {
        command_with(&[], folder, arguments)
    }

    pub fn run(folder: &Path, arguments: &[&str]) -> ProgramOutput {
        finish(command(folder, arguments))
    }
}

/// Gives `run` and `why` those of the flags that their arguments lack.
fn command_with(flags: &[&str], folder: &Path, arguments: &[&str]) -> Command {
    let mut words = arguments.to_vec();
    if let ["run" | "why", _, ..] = arguments {
        words.splice(1..1, flags.iter().copied().filter(|flag| !arguments.contains(flag)));
    }
    let program = std::env::var_os("TESTED_PROGRAM").unwrap_or(env!("CARGO_BIN_EXE_swarm-sim").into());
    let mut command = Command::new(program);
    command
        .args(words)
        .current_dir(folder)
        .env("SWARM_SIM_CHECK_MESSAGES", "1")
        // Keys and receipts stay out of the home of whoever runs the tests.
        .env("XDG_CONFIG_HOME", Path::new(env!("CARGO_TARGET_TMPDIR")).join("configuration"))
        .env("XDG_DATA_HOME", Path::new(env!("CARGO_TARGET_TMPDIR")).join("data"))
        // The tests' controllers use only `DOCKER_HOST`.
        .env("SWARM_SIM_ALLOW_REAL_ENGINE", "1")
        .env_remove("NO_COLOR")
        .env_remove("COLUMNS")
        .env_remove("CARGO")
        .env_remove("CLICOLOR_FORCE");
    command
}

/// Runs the program.
pub fn run(folder: &Path, arguments: &[&str]) -> ProgramOutput {
    finish(command(folder, arguments))
}

/// Runs a scenario file and returns one section of the report, without its heading.
pub fn section(heading: &str, file: &Path, run: fn(&Path, &[&str]) -> ProgramOutput) -> String {
    let name = file.file_stem().and_then(|name| name.to_str()).expect("names are text");
    let ran = run(
        &folder(&format!("{heading}-{name}")),
        &["run", file.to_str().expect("the path is text"), "--no-strict", "--fail-on", "expectations"],
    );
    assert!(ran.code == 0 && ran.stderr.is_empty(), "{}", ran.stderr);
    let (_, section) = ran.stdout.split_once(&format!("\n{heading}\n")).expect("the report has the section");
    let section = section.split("\n\n").next().unwrap_or(section).trim_end();
    format!("{section}\n")
}

/// Runs a command to its end.
pub fn finish(mut command: Command) -> ProgramOutput {
    let output = command.output().expect("the program runs");
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("the program prints text");
    ProgramOutput {
        code: output.status.code().expect("the program ends by itself"),
        stdout: text(output.stdout),
        stderr: text(output.stderr),
    }
}

/// The names of all files in a folder, in order.
pub fn files(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).expect("the folder can be read");
    let mut names: Vec<String> = entries
        .map(|entry| entry.expect("the folder can be read").file_name().to_string_lossy().into())
        .collect();
    names.sort();
    names
}

/// A small scenario, with one expectation.
pub fn scenario(expectation: &str) -> String {
    format!(
        "name: small\nseed: 7\ncluster: {{ managers: 1, workers: 2 }}\ntimeline:\n  \
         - {{ at: 0s, id: create, docker: \"service create --name web --replicas 4 nginx\" }}\n  \
         - {{ at: 10s, fault: {{ crash: worker-1 }} }}\nuntil: 40s\nexpect:\n  - {expectation}\n"
    )
}

/// Sends a request over a connection, and returns the status and body of the answer.
pub fn exchange(mut stream: impl Read + Write, line: &str, headers: &str, body: &str) -> (u16, String) {
    let length = body.len();
    let kind = if body.starts_with('{') && !headers.contains("Content-Type") {
        "Content-Type: application/json\r\n"
    } else {
        ""
    };
    write!(
        stream,
        "{line} HTTP/1.1\r\nConnection: close\r\nContent-Length: {length}\r\n{kind}{headers}\r\n{body}"
    )
    .expect("it reads");
    let mut answer = String::new();
    stream.read_to_string(&mut answer).expect("it answers");
    let (head, body) = answer.split_once("\r\n\r\n").expect("an answer has a head");
    (head.split(' ').nth(1).expect("a status").parse().expect("a number"), body.to_owned())
}
