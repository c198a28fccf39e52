//! Runs the command of a health check in the shell of its container, before and after the program listens.
//!
//! Requests to the container's own ports are simulated. Any other program may succeed or fail, so the command is run
//! with each combination of their exit codes. A result is only known if all of these runs agree.
mod requests;

use shell::{Host, Stop, Stream, file_name, print};

use super::shell::{Flow, Shell, unknown};
use super::{Ending, Program, Window};
use crate::kernel::{SimDuration, SimTime};

/// The most unknown programs in one run of a command.
const GUESSES_MAX: u32 = 4;
/// The steps that one run may cost, beside those for the text of the command and the environment.
const STEPS_MAX: usize = 500;
/// Commands that change the shell, so that nothing after them is known.
const SHELL_COMMANDS: [&str; 12] = [
    ".", "alias", "declare", "exec", "local", "read", "readonly", "return", "set", "shift", "shopt", "source",
];
/// The exit code of a shell for a program that does not exist.
const NOT_FOUND: u8 = 127;
/// Stands for output that is not known.
const SOME_OUTPUT: &str = "?\n";

/// What the command of a health check says about the program in its container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CheckVerdict {
    /// The command is not evaluated: the check passes when the `health` of the image says so.
    Described,
    /// It passes whether or not the program listens.
    AlwaysPasses {
        /// The time that the command sleeps.
        takes: SimDuration,
    },
    /// It passes once the program listens.
    AsksProgram {
        /// The ports that have to answer.
        ports: Vec<u16>,
    },
    /// It fails whatever the program does.
    NeverPasses {
        /// The port that it asks in vain, if that is the reason.
        closed_port: Option<u16>,
    },
    /// It depends on something that is not simulated. It is assumed to pass once the program listens.
    Unknown,
}

/// Whether a program that has started accepts connections on a port.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PortState {
    Open,
    Closed,
    Doubtful,
}

/// The command of a health check in its container.
pub(crate) struct CheckCommand<'a> {
    /// The program and its arguments.
    pub(crate) words: &'a [&'a str],
    pub(crate) image: &'a str,
    /// As `NAME=value`.
    pub(crate) env: &'a [String],
    pub(crate) timeout: SimDuration,
    pub(crate) port_state: &'a dyn Fn(u16) -> PortState,
    /// True for the file name of a program that the image is known to lack.
    pub(crate) lacks: &'a dyn Fn(&str) -> bool,
}

/// What a command meets in one run.
pub(super) struct Probe<'a> {
    port_state: &'a dyn Fn(u16) -> PortState,
    lacks: &'a dyn Fn(&str) -> bool,
    is_listening: bool,
    /// The exit codes of the unknown programs in the order of their calls, one bit for each.
    guesses: u32,
    guess_count: u32,
    /// The ports of the container that were asked.
    asked: Vec<u16>,
}

/// How one run ends.
struct Attempt {
    passes: bool,
    takes: SimDuration,
    asked: Vec<u16>,
}

impl CheckCommand<'_> {
    /// Compares the results before and after the program listens.
    pub(crate) fn verdict(&self) -> CheckVerdict {
        let (Some(before), Some(after)) = (self.attempts(false), self.attempts(true)) else {
            return CheckVerdict::Unknown;
        };
        let all_pass = |attempts: &[Attempt]| attempts.iter().all(|attempt| attempt.passes);
        let all_fail = |attempts: &[Attempt]| attempts.iter().all(|attempt| !attempt.passes);
        let asked = after.iter().flat_map(|attempt| attempt.asked.iter().copied());
        let asked_with = |state| asked.clone().filter(move |port| (self.port_state)(*port) == state);
        let takes = before[0].takes;
        if all_fail(&before) && all_fail(&after) {
            CheckVerdict::NeverPasses { closed_port: asked_with(PortState::Closed).next() }
        } else if all_fail(&before) && all_pass(&after) {
            CheckVerdict::AsksProgram { ports: asked_with(PortState::Open).collect() }
        } else if before.iter().chain(&after).all(|attempt| attempt.passes && attempt.takes == takes) {
            CheckVerdict::AlwaysPasses { takes }
        } else {
            CheckVerdict::Unknown
        }
    }

    /// One run for each combination of the exit codes of unknown programs. None if a run cannot be simulated.
    fn attempts(&self, is_listening: bool) -> Option<Vec<Attempt>> {
        let mut attempts = Vec::new();
        let mut most_guesses = 0;
        let mut guesses = 0;
        while guesses < 1 << most_guesses {
            let CheckCommand { port_state, lacks, .. } = *self;
            let probe = Probe { port_state, lacks, is_listening, guesses, guess_count: 0, asked: Vec::new() };
            let (attempt, guess_count) = self.attempt(probe)?;
            attempts.push(attempt);
            most_guesses = guess_count.max(most_guesses);
            guesses += 1;
        }
        Some(attempts)
    }

    /// Runs the command once. Also returns the number of unknown programs that it has called.
    fn attempt(&self, probe: Probe<'_>) -> Option<(Attempt, u32)> {
        let program = Program { env: self.env.to_vec(), ..Program::default() };
        let texts = self.words.iter().copied().chain(self.env.iter().map(String::as_str));
        let steps = STEPS_MAX + 4 * texts.map(str::len).sum::<usize>();
        let until = SimTime::from_nanos(self.timeout.as_nanos().saturating_sub(1));
        let window = Window { since: SimTime::ZERO, until, lines: 0, steps };
        let mut shell = Shell::new(&program, self.image, SimTime::ZERO, window);
        shell.seeks_end = true;
        shell.probe = Some(probe);
        let outcome = if shell.skips(self.words.first()?, true) { Ok(0) } else { shell.execute(self.words) };
        let passes = match outcome {
            _ if shell.execution.decisions > 0 || shell.execution.has_compared => return None,
            _ if shell.has_exit_trap => return None,
            Ok(code) => code == 0,
            Err(Stop::Interrupted(Ending::Runs)) => false,
            Err(_) => return None,
        };
        let takes = shell.clock().since(SimTime::ZERO);
        let Probe { asked, guess_count, .. } = shell.probe?;
        Some((Attempt { passes, takes, asked }, guess_count))
    }
}

impl Shell<'_> {
    /// Makes the result of a health check unknown if it calls `test`. The texts that it compares may stand for
    /// variables of a stack file whose values a plan does not have.
    pub(super) fn distrust_test(&mut self, name: &str) {
        let is_test = matches!(file_name(name), "test" | "[" | "[[");
        self.execution.decisions += u64::from(is_test && self.probe.is_some());
    }

    /// Runs a program of a health check that is none of the small ones.
    pub(super) fn execute_in_check(&mut self, name: &str, arguments: &[&str]) -> Flow {
        if SHELL_COMMANDS.contains(&name) {
            return Err(unknown(format!("`{name}`")));
        }
        let program = file_name(name);
        if self.probe.as_ref().is_some_and(|probe| (probe.lacks)(program)) {
            self.execution.readings += 1;
            self.execution.write(Stream::Error, SOME_OUTPUT);
            return Ok(NOT_FOUND);
        }
        if let Some(port) = requests::local_port(program, arguments) {
            return self.request(port, requests::prints_on_failure(program, arguments));
        }
        let has_no_input = self.execution.input.as_deref() == Some("");
        if program == "grep" && has_no_input && searches_input(arguments) {
            return Ok(1);
        }
        self.guess()
    }

    /// Connects to a port of the container itself.
    fn request(&mut self, port: u16, prints_on_failure: bool) -> Flow {
        let probe = self.probe.as_mut().ok_or_else(|| unknown("a request"))?;
        probe.asked.push(port);
        let state = if probe.is_listening { (probe.port_state)(port) } else { PortState::Closed };
        match state {
            PortState::Open => self.print_unknown().map(|_| 0),
            PortState::Doubtful => self.guess(),
            PortState::Closed if prints_on_failure => self.print_unknown().map(|_| 1),
            PortState::Closed => {
                self.execution.readings += 1;
                self.execution.write(Stream::Error, SOME_OUTPUT);
                Ok(1)
            }
        }
    }

    /// Stands in for a program of which nothing is known.
    fn guess(&mut self) -> Flow {
        let probe = self.probe.as_mut().filter(|probe| probe.guess_count < GUESSES_MAX);
        let probe = probe.ok_or_else(|| unknown("so many programs"))?;
        let fails = (probe.guesses >> probe.guess_count) & 1 == 1;
        probe.guess_count += 1;
        self.print_unknown()?;
        Ok(u8::from(fails))
    }

    /// Prints a text on which nothing may depend. A command that expands it has no known result.
    fn print_unknown(&mut self) -> Flow {
        self.execution.readings += 1;
        self.execution.write(Stream::Error, SOME_OUTPUT);
        print(self, SOME_OUTPUT)
    }
}

/// True if these arguments of `grep` are a pattern and short flags without values, so that it reads no file.
fn searches_input(arguments: &[&str]) -> bool {
    let is_switch = |word: &str| {
        word.strip_prefix('-')
            .is_some_and(|letters| letters.chars().all(|letter| "EFioqsvwx".contains(letter)))
    };
    let mut others = arguments.iter().filter(|word| !is_switch(word));
    others.next().is_some_and(|pattern| !pattern.starts_with('-')) && others.next().is_none()
}
