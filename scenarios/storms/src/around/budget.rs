//! How long a search goes on, and with which seed. A nightly run sets that in the environment.
use std::env::{self, VarError};
use std::time::{Duration, Instant};

use scenarios::units;

const SEED: &str = "SWARM_SIM_SEED";
const RUNS: &str = "SWARM_SIM_RUNS";
const TIME: &str = "SWARM_SIM_TIME";

/// The most cases of a search that only time limits, and the most that the environment can ask for.
const RUNS_MAX: usize = 100_000_000;

/// The limits of a search.
#[derive(Clone, Copy, Debug)]
pub struct Budget {
    /// The seed of its random choices, and of its first generated case.
    pub seed: u64,
    /// The most cases.
    pub runs: usize,
    deadline: Option<Instant>,
    is_from_environment: bool,
}

impl Budget {
    /// So many cases with the seed 0.
    #[must_use]
    pub fn of_runs(runs: usize) -> Self {
        Budget { seed: 0, runs, deadline: None, is_from_environment: false }
    }

    /// What the environment says, or else so many cases with the seed 0. The time begins now.
    ///
    /// # Errors
    /// A variable with a wrong value, and what it takes.
    pub fn from_environment(runs: usize) -> Result<Self, String> {
        let seed =
            variable(SEED, "a whole number of up to 19 digits, such as 20270110", |text| text.parse().ok())?;
        let count = variable(RUNS, &format!("a number of cases from 1 to {RUNS_MAX}"), |text| {
            text.parse().ok().filter(|count| (1..=RUNS_MAX).contains(count))
        })?;
        let deadline =
            variable(TIME, "a duration above zero and below a century, such as 90s or 10m", |text| {
                let time = units::duration(text).ok().filter(|time| !time.is_zero())?;
                Instant::now().checked_add(Duration::from_nanos(time.as_nanos()))
            })?;

        Ok(Budget {
            seed: seed.unwrap_or(0),
            runs: count.unwrap_or(if deadline.is_some() { RUNS_MAX } else { runs }),
            deadline,
            is_from_environment: seed.is_some() || count.is_some() || deadline.is_some(),
        })
    }

    /// True once the time is up. A search asks between batches, so time only decides where the same sequence of cases ends.
    #[must_use]
    pub fn is_out_of_time(&self) -> bool {
        self.deadline.is_some_and(|deadline| Instant::now() >= deadline)
    }

    /// The variables that repeat a search without a time limit. It tries the same cases with any budget from `needed` runs on. None if
    /// the environment has not changed the search.
    #[must_use]
    pub fn to_repeat(&self, needed: usize) -> Option<String> {
        let runs = if self.deadline.is_some() { needed.clamp(1, self.runs) } else { self.runs };
        self.is_from_environment.then(|| format!("{SEED}={} {RUNS}={runs}", self.seed))
    }
}

/// The value of a variable. None if it is unset or empty, as a CI system leaves it when an input is missing.
fn variable<T>(name: &str, expected: &str, parse: impl Fn(&str) -> Option<T>) -> Result<Option<T>, String> {
    match env::var(name) {
        Err(VarError::NotPresent) => Ok(None),
        Ok(text) if text.trim().is_empty() => Ok(None),
        Ok(text) if let Some(value) = parse(text.trim()) => Ok(Some(value)),
        Ok(text) => Err(format!("{name} is `{}`, but it takes {expected}", text.escape_debug())),
        Err(VarError::NotUnicode(_)) => Err(format!("{name} is not text, but it takes {expected}")),
    }
}
