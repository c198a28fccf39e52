//! Runs trials on all cores.
use rayon::iter::{IndexedParallelIterator, IntoParallelIterator, ParallelIterator};

/// Runs trials on all cores, and calls `tick` after each. The results are in the order of the trials.
pub(crate) fn in_parallel<T: Send, R: Send>(
    trials: Vec<T>,
    tick: &(dyn Fn() + Sync),
    run: impl Fn(T) -> R + Sync,
) -> Vec<R> {
    trials.into_par_iter().with_max_len(1).map(&run).inspect(|_| tick()).collect()
}
