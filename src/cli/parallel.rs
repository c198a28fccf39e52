//! Runs work in parallel, with a progress bar.
use std::num::NonZero;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::LazyLock;

use indicatif::ProgressBar;
use rayon::iter::{IndexedParallelIterator, IntoParallelIterator, ParallelIterator};
use rayon::{ThreadPool, ThreadPoolBuilder};

use crate::failure::CliError;
use crate::{output, signals};

/// Runs never wait for anything, so more threads would only take memory.
const THREADS_PER_CPU_MAX: usize = 4;

/// The default thread pool. All phases of a command share it, because new threads first have to get their memory.
static ONE_PER_CPU: LazyLock<ThreadPool> = LazyLock::new(|| pool(0));

/// Runs work on this many threads, or on one per CPU. The workers advance the bar. If the system cannot start the
/// threads, the program exits with an error.
pub(crate) fn run<R: Send>(jobs: Option<u16>, bar: &ProgressBar, work: impl FnOnce() -> R + Send) -> R {
    let cpus = || std::thread::available_parallelism().map_or(1, NonZero::get);
    let sized_pool = jobs.map(|jobs| pool(usize::from(jobs).min(cpus() * THREADS_PER_CPU_MAX)));
    let result = sized_pool.as_ref().unwrap_or_else(|| &ONE_PER_CPU).install(work);
    bar.finish_and_clear();
    result
}

/// Does some work with one thread per CPU, and other work on this thread meanwhile.
pub(crate) fn beside<A: Send, B>(work: impl FnOnce() -> A + Send, meanwhile: impl FnOnce() -> B) -> (A, B) {
    let mut result = None;
    let local_result = ONE_PER_CPU.in_place_scope(|scope| {
        scope.spawn(|_| result = Some(work()));
        meanwhile()
    });
    (result.expect("a scope waits for its work"), local_result)
}

/// With 0, one thread per CPU.
fn pool(threads: usize) -> ThreadPool {
    ThreadPoolBuilder::new().num_threads(threads).build().unwrap_or_else(|error| {
        let help = "use fewer with --jobs, or with the environment variable RAYON_NUM_THREADS";
        let failure = CliError::refused(format!("cannot start threads: {error}"), help);
        output::print_failure(&failure);
        signals::exit(failure.exit_code())
    })
}

/// Makes further runs of a scenario in the current thread pool. One that trips an assertion of the simulator gives a
/// warning, which begins with what `variant` says, and no result.
pub(crate) fn further_runs<T: Send, R: Send>(
    all: Vec<T>,
    bar: &ProgressBar,
    variant: impl Fn(&T) -> String + Sync,
    run: impl Fn(T) -> Option<R> + Sync,
) -> Vec<Option<R>> {
    let run = |item: T| {
        let variant = variant(&item);
        let result = catch_unwind(AssertUnwindSafe(|| run(item))).unwrap_or_else(|_| {
            output::print_remark(&format!(
                "warning: {variant}, this run hits a defect of the simulator, so that outcome is not compared; please report it"
            ));
            None
        });
        bar.inc(1);
        result
    };
    all.into_par_iter().with_max_len(1).map(run).collect()
}
