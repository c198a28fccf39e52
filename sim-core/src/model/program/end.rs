//! The ends of commands that do the same in every container, such as `sleep 5` or `sh -c 'sleep 5; exit 3'`.
//!
//! They are computed in advance, without the start time, the host name and the environment. An end that depends on one of
//! these is not known.
use shell::{Stop, file_name, is_shell};

use super::shell::Shell;
use super::{Ending, Program, Window};
use crate::kernel::{SimDuration, SimTime};

/// How long a program takes that has nothing to do.
pub(crate) const AT_ONCE: SimDuration = SimDuration::from_millis(50);
/// The programs that take that long.
pub(crate) const BRIEF: [&str; 4] = ["date", "echo", "false", "true"];
/// The steps that each start of a container may cost, beside those for the text of its command.
const STEPS_MAX: usize = 2_000;

/// What becomes of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum End {
    /// It ends with this code, so long after its start.
    Exits(u8, SimDuration),
    /// It still runs at the time limit.
    Runs,
    Unknown,
}

impl End {
    /// True if it is known not to succeed in time.
    pub(crate) fn is_failure(self) -> bool {
        matches!(self, End::Exits(1.., _) | End::Runs)
    }
}

/// What becomes of a command in a container of this image, in less time than `limit`.
pub(crate) fn end(command: &[&str], image: &str, limit: SimDuration) -> End {
    let Some(path) = command.first() else { return End::Unknown };
    let name = file_name(path);
    // Other words, such as `test`, may be meant for the entry point of the image.
    if !is_shell(path) && name != "sleep" && !BRIEF.contains(&name) {
        return End::Unknown;
    }
    let steps = STEPS_MAX + 4 * command.iter().map(|word| word.len()).sum::<usize>();
    let until = SimTime::from_nanos(limit.as_nanos().saturating_sub(1));
    let (program, window) = (Program::default(), Window { since: SimTime::ZERO, until, lines: 0, steps });
    let mut shell = Shell::new(&program, image, SimTime::ZERO, window);
    shell.seeks_end = true;
    let outcome = if shell.passes_over(path, true) { Ok(0) } else { shell.execute(command) };
    let least = if name == "sleep" { SimDuration::ZERO } else { AT_ONCE };
    let after = (shell.clock().since(SimTime::ZERO) + AT_ONCE.times(shell.brief_programs)).max(least);
    match outcome {
        // A text may stand for a variable of a stack file whose value a plan does not have.
        _ if shell.execution.decisions > 0 || shell.execution.has_compared => End::Unknown,
        Ok(code) if !shell.has_exit_trap => End::Exits(code, after),
        Err(Stop::Interrupted(Ending::Runs)) => End::Runs,
        Ok(_) | Err(_) => End::Unknown,
    }
}

impl Shell<'_> {
    /// Counts the time of a brief program. True if it only prints for the log, which no end depends on.
    pub(super) fn passes_over(&mut self, name: &str, is_plain: bool) -> bool {
        // In a loop, so generous a time would add up to far too much.
        self.brief_programs += u64::from(BRIEF.contains(&name) && self.scope.loops == 0);
        matches!(name, "echo" | "date") && is_plain && self.execution.is_direct()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ends(words: &[&str]) -> Option<(u8, u64)> {
        match end(words, "debian", SimDuration::from_nanos(u64::MAX)) {
            End::Exits(code, after) => Some((code, after.as_millis())),
            End::Runs | End::Unknown => None,
        }
    }

    #[test]
    fn small_programs_end_as_in_a_shell() {
        assert_eq!(ends(&["sleep", "5"]), Some((0, 5_000)));
        assert_eq!(ends(&["sleep", "0"]), Some((0, 0)));
        assert_eq!(ends(&["date", "--any"]), Some((0, 50)));
        assert_eq!(ends(&["/usr/local/bin/bash", "-c", "exit 3"]), Some((3, 50)));
        for (script, code, millis) in [
            ("sleep 5; false && sleep 9; sleep 1", 0, 6_050),
            ("sleep 2 && exit 4; sleep 9", 4, 2_000),
            ("echo 'a; exit 3'\nsleep \"2\" # ; exit 4\n", 0, 2_050),
            ("true || exit 2; false || exit 3", 3, 100),
            ("echo -e '\\033' *** ~ $HOME; date -d now", 0, 100),
            ("false || { echo $(date) >&2; exit 1; }", 1, 150),
            ("export N=3; for i in $(seq $N); do echo $i; sleep 1; done", 0, 3_000),
        ] {
            assert_eq!(ends(&["/bin/sh", "-c", script]), Some((code, millis)), "{script}");
        }
        assert_eq!(ends(&["exit", "3"]), None, "only a shell knows it");
        assert_eq!(ends(&["test"]), None, "an entry point may know it");
    }

    #[test]
    fn no_end_is_guessed() {
        for script in [
            "while true; do sleep 1; done",
            "i=0; while true; do i=$((i+1)); done",
            "sleep infinity",
            "nginx",
            "sleep 5 | cat",
            "sleep 5 &",
            "echo 'a",
            "echo `nginx`",
            "ping -c 1 docker.com",
            "sleep $DELAY",
            "[ -n \"$KEY\" ] || exit 1",
            "[ $(hostname) = a ]",
            "[ $HOSTNAME = a ]",
            "[ placeholder = prod ] || exit 1",
            "[ $(date +%H) = 00 ]",
            "let n=DELAY; sleep $n",
            "echo $((n=RANDOM)); exit $((n%2))",
            "until echo > /dev/tcp/db/5432; do sleep 1; done",
            "trap nginx EXIT",
        ] {
            assert_eq!(ends(&["bash", "-c", script]), None, "{script}");
        }
    }
}
