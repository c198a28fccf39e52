//! Runs work in parallel, with a progress bar.
use indicatif::ProgressBar;
use rayon::ThreadPoolBuilder;

/// Runs work on this many threads, or on one per CPU. The workers advance the bar.
pub(crate) fn run<R: Send>(jobs: Option<u16>, bar: &ProgressBar, work: impl FnOnce() -> R + Send) -> R {
    let threads = jobs.map_or(0, usize::from);
    let pool = ThreadPoolBuilder::new().num_threads(threads).build().expect("threads can be started");
    let result = pool.install(work);
    bar.finish_and_clear();
    result
}
