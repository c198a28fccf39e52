//! Runs trials on all cores.
use rayon::iter::{IndexedParallelIterator, IntoParallelIterator, ParallelIterator};
use scenarios::budget::Meter;

/// Runs trials on all cores. The results are in the order of the trials.
pub fn in_parallel<T: Send, R: Send>(
    trials: Vec<T>,
    meter: Meter<'_>,
    run: impl Fn(T) -> R + Sync,
) -> Vec<R> {
    (meter.expect)(trials.len() as u64);
    trials.into_par_iter().with_max_len(1).map(&run).inspect(|_| (meter.tick)()).collect()
}
