//! Progress bars on standard error, if that is a terminal.
use std::io::IsTerminal;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use sim_core::kernel::SimTime;

/// A bar that only appears for longer work.
pub(crate) fn bar(length: u64, template: &str) -> ProgressBar {
    if !std::io::stderr().is_terminal() {
        return ProgressBar::hidden();
    }
    let bar = ProgressBar::with_draw_target(Some(length), ProgressDrawTarget::stderr_with_hz(10));
    let style = ProgressStyle::with_template(template).expect("the template is right");
    bar.set_style(style.progress_chars("=> "));
    bar
}

/// A spinner for work of unknown length.
pub(crate) fn spinner(what: &str) -> ProgressBar {
    let spinner = bar(0, "{spinner} {msg} {elapsed}").with_message(what.to_owned());
    spinner.enable_steady_tick(Duration::from_millis(100));
    spinner
}

/// The elapsed virtual time, for the bar of a single run.
pub(crate) struct RunBar {
    bar: ProgressBar,
    started: std::time::Instant,
}

/// Shorter runs have no bar.
const BAR_DELAY: Duration = Duration::from_millis(300);

impl RunBar {
    pub(crate) fn new(until: SimTime) -> Self {
        let bar = bar(until.as_nanos() / 1_000_000_000, "{bar:40} {pos} of {len} virtual seconds");
        RunBar { bar, started: std::time::Instant::now() }
    }

    pub(crate) fn reached(&self, time: SimTime) {
        if self.started.elapsed() > BAR_DELAY {
            self.bar.set_position(time.as_nanos() / 1_000_000_000);
        }
    }

    pub(crate) fn finish(&self) {
        self.bar.finish_and_clear();
    }
}
