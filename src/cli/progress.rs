//! Progress bars on standard error, if that is a terminal.
mod forecast;

use std::io::IsTerminal;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle, WeakProgressBar};
pub(crate) use reports::progress::Unit;
use reports::progress::listen;
use scenarios::Scenario;
use scenarios::budget::Meter;
use scenarios::runner::{RunObserver, StateHashes};
use sim_core::Simulation;
use sim_core::kernel::SimTime;
use sim_core::metrics::time_series::SeriesOptions;

use self::forecast::Forecast;

/// A command that ends sooner shows no progress.
const DELAY: Duration = Duration::from_secs(1);
const REDRAW_INTERVAL: Duration = Duration::from_millis(100);
/// After this many seconds of work, an unoptimized program says how to get a fast one.
const SLOW_SECONDS: u32 = 5;
const UNOPTIMIZED: &str = "note: this build of swarm-sim is not optimized. For a program that is several times as fast, use \
    `cargo run --release` or `cargo install --locked --path .`";

/// When the first bar was created. The delay applies to the whole command, which may have many short phases.
static START: LazyLock<Instant> = LazyLock::new(Instant::now);

/// A bar with a spinner in front of an `indicatif` template. It appears after [`DELAY`], and is then redrawn by a thread
/// of its own, so it moves even while the work reports nothing.
pub(crate) fn bar(length: u64, template: &str) -> ProgressBar {
    let bar = ProgressBar::with_draw_target(Some(length), ProgressDrawTarget::hidden());
    if !std::io::stderr().is_terminal() {
        return bar;
    }
    let style = ProgressStyle::with_template(&format!("{{spinner}} {template}"));
    bar.set_style(style.expect("the template is valid").progress_chars("=> "));
    let weak = bar.downgrade();
    let delay = DELAY.saturating_sub(START.elapsed());
    // If no thread can be started, the work goes on without a bar.
    let _ = std::thread::Builder::new().spawn(move || {
        std::thread::sleep(delay);
        if let Some(bar) = weak.upgrade().filter(|bar| !bar.is_finished()) {
            bar.set_draw_target(ProgressDrawTarget::stderr());
            bar.enable_steady_tick(REDRAW_INTERVAL);
        }
        if env!("OPT_LEVEL") == "0" {
            note_slow_build(&weak);
        }
    });
    bar
}

/// Counts the seconds for which bars are shown, so that waiting for the user or a client does not count as work.
fn note_slow_build(bar: &WeakProgressBar) {
    static WORKED: AtomicU32 = AtomicU32::new(1);
    while WORKED.load(Ordering::Relaxed) < SLOW_SECONDS {
        std::thread::sleep(Duration::from_secs(1));
        let Some(bar) = bar.upgrade().filter(|bar| !bar.is_finished()) else { return };
        if WORKED.fetch_add(1, Ordering::Relaxed) + 1 == SLOW_SECONDS {
            bar.suspend(|| crate::output::print_remark(UNOPTIMIZED));
        }
    }
}

/// A bar for runs whose total grows. `what` names them.
pub(crate) fn growing_bar(what: &str) -> ProgressBar {
    bar(0, &format!("{{bar:30}} {{pos}} of {{len}} {what}, {{elapsed}}"))
}

/// Does work that reports its progress to a bar.
pub(crate) fn metered<R>(bar: &ProgressBar, work: impl FnOnce(Meter<'_>) -> R) -> R {
    work(Meter { expect: &|count| bar.inc_length(count), tick: &|| bar.inc(1) })
}

/// A spinner for work of unknown length.
pub(crate) fn spinner(what: &str) -> ProgressBar {
    bar(0, "{msg} {elapsed}").with_message(what.to_owned())
}

/// Does work on this thread that prints nothing, and shows how many of `unit` it has done.
pub(crate) fn counting<R>(what: &str, unit: Unit, work: impl FnOnce() -> R) -> R {
    let counted = match unit {
        Unit::VirtualSeconds => " virtual seconds",
        Unit::Services => " services",
        // The learner's language has no word here.
        Unit::Steps => "",
    };
    let spinner = spinner(what);
    let (shown, what) = (spinner.clone(), what.to_owned());
    let show = move |count, total| shown.set_message(format!("{what} ({count}/{total}{counted})"));
    let result = if std::io::stderr().is_terminal() { listen(unit, show, work) } else { work() };
    spinner.finish_and_clear();
    result
}

/// Numbers the steps of work that has nothing finer to count.
pub(crate) struct Steps {
    begun: u32,
    total: u32,
}

impl Steps {
    pub(crate) fn new(total: u32) -> Self {
        Steps { begun: 0, total }
    }

    /// Does the next step, which prints nothing.
    pub(crate) fn next<R>(&mut self, what: &str, work: impl FnOnce() -> R) -> R {
        self.begun += 1;
        during(&format!("{what} (step {} of {})", self.begun, self.total), work)
    }
}

/// Does work that prints nothing and has no known length, such as waiting for another program, and shows a spinner meanwhile.
pub(crate) fn during<R>(what: &str, work: impl FnOnce() -> R) -> R {
    let spinner = spinner(what);
    let result = work();
    spinner.finish_and_clear();
    result
}

/// Shows the virtual time of a single run, until it is dropped.
pub(crate) struct RunBar(ProgressBar, Forecast);

impl RunBar {
    pub(crate) fn new(until: SimTime) -> Self {
        let position =
            if seconds(until) < 86_400 { "{pos} of {len} virtual seconds" } else { "{percent} % of the run" };
        RunBar(bar(seconds(until), &format!("{{bar:30}} {position}, {{elapsed}}")), Forecast::default())
    }
}

impl RunObserver for RunBar {
    fn reached(&mut self, time: SimTime) {
        self.0.set_position(seconds(time));
    }

    fn slice_over(&mut self, simulation: &Simulation) {
        if let Some(note) = self.1.note(simulation) {
            self.0.suspend(|| crate::output::print_remark(&note));
        }
    }
}

impl Drop for RunBar {
    fn drop(&mut self) {
        self.0.finish_and_clear();
    }
}

/// Adds the time series to the progress and the omissions of another observer, if there are requests whose latency they show. No
/// state is hashed.
pub(crate) struct WithLatency<O>(pub(crate) O);

impl<O: RunObserver> RunObserver for WithLatency<O> {
    fn reached(&mut self, time: SimTime) {
        self.0.reached(time);
    }

    fn slice_over(&mut self, simulation: &Simulation) {
        self.0.slice_over(simulation);
    }

    fn state_hashes(&self) -> StateHashes {
        StateHashes::None
    }

    fn omits_repetitions_from(&self) -> Option<usize> {
        self.0.omits_repetitions_from()
    }

    fn series(&self, scenario: &Scenario) -> Option<SeriesOptions> {
        (!scenario.setup.traffic.is_empty()).then(|| scenario.default_series().without_task_table())
    }
}

/// Shows the virtual time of one of several runs as the `{msg}` of their bar.
pub(crate) struct VirtualTime<'a>(pub(crate) &'a ProgressBar);

impl RunObserver for VirtualTime<'_> {
    fn state_hashes(&self) -> StateHashes {
        StateHashes::Last
    }

    fn reached(&mut self, time: SimTime) {
        if !self.0.is_hidden() {
            self.0.set_message(format!("(a run is at {} virtual seconds)", seconds(time)));
        }
    }
}

fn seconds(time: SimTime) -> u64 {
    time.as_nanos() / 1_000_000_000
}
