//! Runs the command of a container on a clock of its own, and collects the lines that it prints.
use std::collections::VecDeque;

use shell::{Dialect, Execution, Host, Outcome, Problem, Round, Scope, Stop, Stream, Work, assignment};

use super::check::Probe;
use super::{BYTES_PER_STEP, Ending, Printed, Program, Window};
use crate::kernel::{Digest, SimDuration, SimTime};

/// The exit code of a command, or another value.
pub(super) type Flow<T = u8> = Result<T, Stop<Ending>>;

pub(super) fn unknown(what: impl Into<String>) -> Stop<Ending> {
    Stop::Interrupted(Ending::Unknown(what.into()))
}

pub(super) struct Shell<'a> {
    pub(super) program: &'a Program,
    /// What `sh` is in its image.
    pub(super) sh: Dialect,
    pub(super) scope: Scope,
    pub(super) execution: Execution,
    window: Window,
    start: SimTime,
    now: SimTime,
    /// The line that has no end yet.
    line: String,
    lines: VecDeque<(SimTime, String)>,
    /// The number of all lines so far, also those outside the window.
    line_count: usize,
    is_cut: bool,
    pub(super) has_exit_trap: bool,
    /// True if only the end of the command is wanted, and nothing is known of its container.
    pub(super) seeks_end: bool,
    /// How many programs have run that take a moment before that end.
    pub(super) brief_programs: u64,
    /// What the command meets, if it is that of a health check.
    pub(super) probe: Option<Probe<'a>>,
}

impl<'a> Shell<'a> {
    pub(super) fn new(program: &'a Program, image: &str, start: SimTime, window: Window) -> Self {
        let hostname = ("HOSTNAME".to_owned(), program.hostname.clone());
        let variables = program.env.iter().filter_map(|variable| assignment(variable));
        let has_busybox = ["alpine", "busybox"].iter().any(|name| image.contains(name));
        Shell {
            program,
            sh: if has_busybox { Dialect::BusyBox } else { Dialect::Posix },
            // Without a shell, `echo` and `test` are programs, which have these extensions in every image.
            scope: Scope::new(std::iter::once(hostname).chain(variables).collect(), Dialect::BusyBox),
            execution: Execution::default(),
            window,
            start,
            now: start,
            line: String::new(),
            lines: VecDeque::new(),
            line_count: 0,
            is_cut: false,
            has_exit_trap: false,
            seeks_end: false,
            brief_programs: 0,
            probe: None,
        }
    }

    pub(super) fn run(mut self) -> Printed {
        let words: Vec<&str> = self.program.command.iter().map(String::as_str).collect();
        let ending = match self.execute(&words) {
            Err(Stop::Interrupted(ending)) => ending,
            _ if self.has_exit_trap => Ending::Unknown("`trap`".to_owned()),
            Ok(_) | Err(Stop::Break(_) | Stop::Continue(_) | Stop::Exit(_) | Stop::Abort(_)) => {
                // The engine logs a line without an end when the output is closed.
                if !self.line.is_empty() {
                    self.end_line();
                }
                Ending::Finished(self.now)
            }
        };
        Printed { lines: self.lines, is_cut: self.is_cut, has_printed: self.line_count > 0, ending }
    }

    fn end_line(&mut self) {
        self.line_count += 1;
        let line = std::mem::take(&mut self.line);
        if self.window.since <= self.now && self.now <= self.window.until {
            self.lines.push_back((self.now, line));
            if self.lines.len() > self.window.lines {
                self.lines.pop_front();
                self.is_cut = true;
            }
        }
    }

    pub(super) fn sleep(&mut self, span: SimDuration) -> Flow {
        if self.execution.is_piped() {
            return Err(unknown("a pipe from a command that takes time"));
        }
        let end = self.now.as_nanos().checked_add(span.as_nanos()).map(SimTime::from_nanos);
        self.now = end.filter(|end| *end <= self.window.until).ok_or(Stop::Interrupted(Ending::Runs))?;
        Ok(0)
    }

    /// Leaves out the rounds of an endless repetition that nobody asks for. Returns their number.
    pub(super) fn skip_rounds(&mut self, period: SimDuration, lines: usize) -> u64 {
        let rounds =
            if self.line.is_empty() { self.window.rounds_to_skip(self.now, period, lines) } else { 0 };
        self.now += period.times(rounds);
        rounds
    }

    /// True for `-e`, `-u` or both. `-x` only changes what is printed.
    pub(super) fn knows_options(&self, flags: &str) -> bool {
        let known = if self.seeks_end { "eux" } else { "eu" };
        flags.len() > 1 && flags.trim_end_matches(|letter| known.contains(letter)) == "-"
    }

    /// The time, for a program whose result depends on it.
    pub(super) fn clock(&mut self) -> SimTime {
        self.execution.readings += 1;
        self.now
    }

    /// A number that depends on the container, the time and `of`.
    pub(super) fn random(&self, of: u64) -> u64 {
        let mut digest = Digest::new();
        [self.program.seed, self.now.as_nanos(), of].into_iter().for_each(|part| digest.u64(part));
        digest.finish()
    }
}

impl Host for Shell<'_> {
    type Interruption = Ending;

    fn scope(&mut self) -> &mut Scope {
        &mut self.scope
    }

    fn execution(&mut self) -> &mut Execution {
        &mut self.execution
    }

    fn command(&mut self, name: &str, arguments: &[&str]) -> Flow {
        match (name, arguments) {
            ("trap", _) => {
                self.has_exit_trap |= arguments.iter().any(|signal| ["EXIT", "0"].contains(signal));
                Ok(0)
            }
            ("exec", [_, ..]) => Err(Stop::Exit(self.execute(arguments)?)),
            ("set", [flags]) if self.knows_options(flags) => {
                self.scope.exits_on_error |= flags.contains('e');
                self.scope.exits_on_unset |= flags.contains('u');
                Ok(0)
            }
            _ => self.execute(&[&[name], arguments].concat()),
        }
    }

    fn skips(&mut self, name: &str, is_plain: bool) -> bool {
        self.distrust_test(name);
        self.seeks_end && self.passes_over(name, is_plain)
    }

    fn variable(&mut self, name: &str) -> Option<String> {
        match (name, self.scope.dialect) {
            ("RANDOM" | "SECONDS" | "HOSTNAME", _) if self.seeks_end => {
                self.execution.decisions += 1;
                None
            }
            _ if self.seeks_end && !self.scope.variables.contains_key(name) => {
                // The service or the image may set it.
                self.execution.readings += 1;
                None
            }
            ("RANDOM", Dialect::BusyBox | Dialect::Bash) => {
                // The numbers depend on how many were drawn, so no round may be left out.
                self.execution.changes += 1;
                Some((self.random(self.execution.changes) % 32_768).to_string())
            }
            ("SECONDS", Dialect::Bash) => Some(self.clock().since(self.start).as_secs().to_string()),
            _ => self.scope.variables.get(name).cloned(),
        }
    }

    fn show(&mut self, _: Stream, text: &str) -> Flow<()> {
        for (number, piece) in text.split('\n').enumerate() {
            if number > 0 {
                self.spend(Work::Steps(1))?;
                self.end_line();
            }
            self.line.push_str(piece);
        }
        Ok(())
    }

    fn read(&mut self, file: &str) -> Flow<Option<String>> {
        if file == "/dev/null" { Ok(Some(String::new())) } else { Err(unknown("reading a file")) }
    }

    fn write(&mut self, file: &str, _: &str, _: bool) -> bool {
        // Writing to a device such as `/dev/tcp/db/5432` can fail.
        self.execution.decisions +=
            u64::from(self.seeks_end && file.starts_with("/dev/") && file != "/dev/null");
        true
    }

    fn spend(&mut self, work: Work) -> Flow<()> {
        let steps = match work {
            Work::Command => 1,
            Work::Text(bytes) => 1 + bytes / BYTES_PER_STEP,
            Work::Numbers(count) | Work::Steps(count) => count,
        };
        self.window.steps = self.window.steps.checked_sub(steps).ok_or(Stop::Interrupted(Ending::TooLong))?;
        Ok(())
    }

    fn report(&mut self, problem: Problem<'_>) -> Flow<()> {
        Err(match problem {
            Problem::Syntax(_) => unknown("this script"),
            Problem::Usage { name, .. } => unknown(format!("this use of `{name}`")),
            Problem::Arithmetic(_) => unknown("this arithmetic"),
        })
    }

    fn subshell(&mut self, run: impl FnOnce(&mut Self) -> Flow) -> Flow {
        let Scope { variables, exported, arguments, .. } = &self.scope;
        let copied = variables.iter().flat_map(<[_; 2]>::from).chain(exported).chain(arguments);
        self.spend(Work::Text(copied.map(|text| text.len() + 1).sum()))?;
        run(self)
    }

    fn round(&mut self, run: impl FnOnce(&mut Self) -> Flow<Round>) -> Outcome<Self, Round> {
        let (began, before) = (self.now, self.line_count);
        let round = run(self)?;
        if round == Round::Same && !self.execution.is_piped() {
            let (period, lines) = (self.now.since(began), self.line_count - before);
            if self.seeks_end || period.is_zero() && lines == 0 && self.line.is_empty() {
                return Err(Stop::Interrupted(Ending::Runs));
            }
            self.skip_rounds(period, lines);
        }
        Ok(round)
    }
}
