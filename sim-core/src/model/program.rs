//! What the command of a container prints: `ping`, `echo`, and the shell loops with which tutorials show that a service works.
//!
//! The command is interpreted when a client asks for logs, from the start of the container on. Only its `end` has an effect
//! on the run. The same shell runs the command of a health `check`.
pub mod check;
pub(crate) mod end;
pub mod image_defaults;
mod ping;
mod shell;
#[cfg(test)]
mod tests;
mod tools;
pub mod usual;

use std::collections::VecDeque;
use std::net::Ipv4Addr;
use std::sync::Arc;

use crate::kernel::{SimDuration, SimTime};

/// The command of a container, and what it sees there.
#[derive(Clone, Debug, Default)]
pub(crate) struct Program {
    pub(crate) command: Vec<String>,
    pub(crate) hostname: String,
    /// As `NAME=value`.
    pub(crate) env: Vec<String>,
    /// The names and virtual addresses of the services on its networks.
    pub(crate) services: Vec<(String, Ipv4Addr)>,
    /// The addresses of the hosts, which answer or not depending on faults.
    pub(crate) hosts: Arc<[Ipv4Addr]>,
    /// The paths and contents of its secrets and configs.
    pub(crate) files: Vec<(String, String)>,
    /// Determines `$RANDOM` and round-trip times.
    pub(crate) seed: u64,
}

/// Which lines are wanted, and how much work they may take.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Window {
    pub(crate) since: SimTime,
    pub(crate) until: SimTime,
    /// How many lines are wanted, counted from the end.
    pub(crate) lines: usize,
    /// Each command is a step, and so are each [`BYTES_PER_STEP`] bytes of text.
    pub(crate) steps: usize,
}

const BYTES_PER_STEP: usize = 32;

/// Why the interpretation has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    /// The program still ran at the end of the window.
    Runs,
    /// It had nothing more to do at this time.
    Finished(SimTime),
    /// It came to something that is not simulated: mostly the name of a program.
    Unknown(String),
    /// The steps were used up.
    TooLong,
}

/// The lines of a program within a window.
#[derive(Clone, Debug)]
pub(crate) struct Printed {
    pub(crate) lines: VecDeque<(SimTime, String)>,
    /// True if the window had more lines than were wanted.
    pub(crate) is_cut: bool,
    /// True if the program has printed anything, also before the window.
    pub(crate) has_printed: bool,
    pub(crate) ending: Ending,
}

impl Program {
    /// What it prints if it starts at this time, in a container of this image.
    pub(crate) fn printed(&self, image: &str, start: SimTime, window: Window) -> Printed {
        shell::Shell::new(self, image, start, window).run()
    }
}

impl Window {
    /// How many rounds of an endless repetition can be left out at `now` without losing a wanted line. Each takes `period`
    /// and prints `lines`.
    fn rounds_to_skip(self, now: SimTime, period: SimDuration, lines: usize) -> u64 {
        let rounds_until = |time: SimTime| {
            time.as_nanos().saturating_sub(now.as_nanos()).checked_div(period.as_nanos()).unwrap_or(0)
        };
        // One round more than the wanted lines need shows that there were earlier ones.
        let needed = self.lines.checked_div(lines).map_or(0, |rounds| rounds.saturating_add(2) as u64);
        let all = rounds_until(self.until);
        rounds_until(self.since).saturating_sub(1).max(all.saturating_sub(needed)).min(all)
    }
}
