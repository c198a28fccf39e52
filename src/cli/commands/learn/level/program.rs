//! A learner's program as a process that answers each line of JSON on its standard input with one on its standard output.
use std::io::{self, BufRead, BufReader, Read, Write};
use std::path::Path;
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender, SyncSender};
use std::thread;
use std::time::Duration;

use indicatif::ProgressBar;
use levels::{Answer, CASES, Level, Progress, Test, Verdict};
use scenarios::limits;
use serde_json::Value;

use crate::signals::Cleanup;

/// The characters that an error quotes of a line.
const QUOTED_MAX: usize = 80;

/// Why a program could not be tested.
pub(super) struct ProgramError {
    pub(super) problem: String,
    pub(super) help: &'static str,
}

/// What the shell runs.
pub(super) enum Invocation<'a> {
    /// The learner's own command, whose standard error is shown.
    Command(&'a str),
    /// A teacher's runner with a file as its last argument.
    Runner(&'a str, &'a Path),
}

struct Program {
    child: Child,
    kill: Option<Cleanup>,
    calls: Sender<String>,
    answers: Receiver<Vec<u8>>,
}

/// Tests a program, and shows the progress in a bar.
pub(super) fn test(
    level: &'static Level,
    invocation: &Invocation<'_>,
    bar: &ProgressBar,
) -> Result<Verdict, ProgramError> {
    let program = Program::start(invocation).map_err(|error| ProgramError {
        problem: format!("the program cannot start: {error}"),
        help: "its command is run by the system's shell, from the current folder",
    })?;
    let mut test = Test::new(level, CASES);
    bar.set_length(test.cases());
    loop {
        if let Some(verdict) = test.verdict() {
            return Ok(verdict.clone());
        }
        if let Progress::Searching(passed) = test.progress() {
            bar.set_position(passed);
        }
        let mut answers = Vec::new();
        for call in test.calls() {
            let answer = program.ask(call)?;
            let has_timed_out = answer.is_none();
            answers.push(answer.unwrap_or_else(Answer::timeout));
            if has_timed_out {
                break;
            }
        }
        test.answer(answers);
    }
}

impl Program {
    fn start(invocation: &Invocation<'_>) -> io::Result<Self> {
        let mut command = shell(invocation);
        let errors =
            if matches!(invocation, Invocation::Command(_)) { Stdio::inherit() } else { Stdio::null() };
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(errors);
        let (mut child, kill) = spawn(&mut command)?;
        let (input, output) = child.stdin.take().zip(child.stdout.take()).expect("both are piped");
        // A program that does not read, or never stops writing, must block only these threads.
        let ((calls, lines), (answered, answers)) = (mpsc::channel(), mpsc::sync_channel(1));
        let program = Program { child, kill: Some(kill), calls, answers };
        thread::Builder::new().spawn(move || write_lines(input, &lines))?;
        thread::Builder::new().spawn(move || read_lines(output, &answered))?;
        Ok(program)
    }

    /// None if the answer does not come in time.
    fn ask(&self, call: &str) -> Result<Option<Answer>, ProgramError> {
        // If it has ended, the answer is missing too.
        let _ = self.calls.send(format!("{call}\n"));
        match self.answers.recv_timeout(Duration::from_secs(limits::LEVEL_SECONDS.max)) {
            Ok(line) => read_answer(&line).map(Some),
            Err(RecvTimeoutError::Timeout) => Ok(None),
            Err(RecvTimeoutError::Disconnected) => Err(ProgramError {
                problem: "the program has ended without an answer".to_owned(),
                help: "check its command and its syntax; it must answer each line of its input, as the files of `--starter` do",
            }),
        }
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        self.kill = None;
        let _ = self.child.wait();
    }
}

fn read_answer(line: &[u8]) -> Result<Answer, ProgramError> {
    if let Err(exceeded) = limits::LEVEL_ANSWER.check(line.len() as u64) {
        return Err(ProgramError { problem: exceeded.to_string(), help: limits::LEVEL_ANSWER.help });
    }
    match serde_json::from_slice::<Value>(line) {
        Ok(answer) if answer.get("orders").or(answer.get("error")).is_some() => Ok(Answer::read(&answer)),
        Ok(_) | Err(_) => {
            let quoted: String = String::from_utf8_lossy(line).trim().chars().take(QUOTED_MAX).collect();
            Err(ProgramError {
                problem: format!(
                    "the program has printed a line that is not an answer: {}",
                    reports::on_one_line(&quoted)
                ),
                help: "an answer is a JSON object with `orders`; print anything else inside `reconcile`, or to standard error",
            })
        }
    }
}

fn write_lines(mut input: ChildStdin, lines: &Receiver<String>) -> io::Result<()> {
    lines.iter().try_for_each(|line| input.write_all(line.as_bytes()))
}

fn read_lines(output: ChildStdout, lines: &SyncSender<Vec<u8>>) {
    let mut output = BufReader::new(output);
    loop {
        let mut line = Vec::new();
        let read = output.by_ref().take(limits::LEVEL_ANSWER.max + 1).read_until(b'\n', &mut line);
        if !matches!(read, Ok(1..)) || lines.send(line).is_err() {
            return;
        }
    }
}

/// The name of a student's file is an argument of the shell, and never a part of its script.
#[cfg(unix)]
fn shell(invocation: &Invocation<'_>) -> Command {
    let mut command = crate::children::shell();
    match invocation {
        Invocation::Command(line) => command.arg("-c").arg(line),
        Invocation::Runner(line, file) => {
            command.arg("-c").arg(format!("{line} \"$1\"")).arg("sh").arg(Path::new(".").join(file))
        }
    };
    command
}

/// The name of a student's file reaches the shell in a variable, and is never a part of its script.
#[cfg(windows)]
fn shell(invocation: &Invocation<'_>) -> Command {
    use std::os::windows::process::CommandExt;

    let mut command = Command::new("cmd");
    match invocation {
        Invocation::Command(line) => command.raw_arg(format!("/S /C \"{line}\"")),
        Invocation::Runner(line, file) => command
            .raw_arg(format!("/S /C \"{line} \"%SWARM_SIM_FILE%\"\""))
            .env("SWARM_SIM_FILE", Path::new(".").join(file)),
    };
    command
}

#[cfg(unix)]
fn spawn(command: &mut Command) -> io::Result<(Child, Cleanup)> {
    crate::children::process_group::spawn(command, std::sync::Arc::default())
}

#[cfg(windows)]
fn spawn(command: &mut Command) -> io::Result<(Child, Cleanup)> {
    let child = command.spawn()?;
    let kill = Cleanup::of_child(&child);
    Ok((child, kill))
}
