//! How many of its cases a test runs.
//!
//! | | case files, named cases and rows of tables | generated seeds |
//! |---|---|---|
//! | `cargo test` | a fifth | a tenth |
//! | `ALL_FILES=1`, which `.ci/run` sets | all | a fifth |
//! | `ALL_CASES=1`, which `.ci/full` sets | all | all |
mod files;
mod pool;

pub use self::files::{check_files, files, named, rows, runs_all_named, share_of_named};
pub use self::pool::Pool;

/// A sample has one of this many cases.
const STEP: usize = 5;

/// True if all cases run, so that a test can also check totals over them.
#[must_use]
pub fn runs_all() -> bool {
    std::env::var_os("ALL_CASES").is_some()
}

/// One of this many generated seeds runs.
fn step() -> usize {
    if runs_all() {
        1
    } else if runs_all_named() {
        STEP
    } else {
        2 * STEP
    }
}

/// The seeds to run. The first one is always among them.
pub fn sample<T: TryInto<u64>>(seeds: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    seeds.into_iter().step_by(step())
}

/// The part of a count over all seeds that a sample can be expected to reach.
#[must_use]
pub fn share(count: usize) -> usize {
    count / step()
}

/// How many of this many generated cases to run. `PROPTEST_CASES` takes precedence.
///
/// # Panics
/// If that variable is not a number.
#[must_use]
pub fn cases(all: u32) -> u32 {
    let asked = std::env::var("PROPTEST_CASES").map(|text| text.parse().expect("PROPTEST_CASES is a number"));
    asked.unwrap_or_else(|_| all.div_ceil(step() as u32))
}
