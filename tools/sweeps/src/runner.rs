//! Runs a sweep, and writes and reads its results.
use std::ops::{ControlFlow, Range};
use std::sync::{Mutex, PoisonError};

use rayon::iter::{ParallelBridge, ParallelIterator};
use scenarios::Scenario;
use scenarios::runner::{Alike, families};
use sim_core::kernel::SortedMap;
use sim_core::model::Sabotage;

use crate::estimates;
use crate::metrics::workload;
use crate::results::{CheckedResults, Results, RowNotes};
use crate::rows::Row;
use crate::sweep::{Sweep, SweepError, seeded_setting};

/// The values of the varied parameters in one combination.
type Values = Vec<(String, String)>;

/// A sweep whose scenarios are parsed.
#[derive(Clone, Debug)]
pub struct Runner {
    sweep: Sweep,
    digest: String,
    cells: Vec<Values>,
    /// The scenario of each cell; none for storms.
    scenarios: Vec<Scenario>,
    /// The scenario of each cell with ties broken at random. Empty if these runs are not needed.
    seeded: Vec<Scenario>,
}

impl Runner {
    /// Parses the scenario of each combination.
    ///
    /// # Errors
    /// If one of them is wrong, or if the sweep has only a digest of its scenario.
    pub fn new(sweep: Sweep) -> Result<Self, SweepError> {
        let (scenarios, digest) = sweep.scenarios_and_digest()?;
        let seeded = match scenarios.iter().any(|scenario| sweep.has_fixed_ties(scenario)) {
            true => sweep.scenarios_with(&[seeded_setting()], &mut |_| {})?,
            false => Vec::new(),
        };
        Ok(Runner { cells: sweep.cells(), sweep, digest, scenarios, seeded })
    }

    /// The sweep.
    #[must_use]
    pub fn sweep(&self) -> &Sweep {
        &self.sweep
    }

    /// The number of runs for each seed, at least 1.
    #[must_use]
    pub fn cell_count(&self) -> u64 {
        self.cells.len() as u64
    }

    /// The scenario of the first combination. None for storms.
    #[must_use]
    pub fn first_scenario(&self) -> Option<&Scenario> {
        self.scenarios.first()
    }

    /// The text of `sweep.json`. It has a digest instead of the scenario, its files and its environment variables, which
    /// may be secret.
    #[must_use]
    pub fn manifest(&self) -> String {
        self.sweep.without_inputs(&self.digest).json()
    }

    /// True if another sweep, or its [manifest](Self::manifest), has the same scenario, files, environment variables and
    /// varied values. Its seeds and the paths of its files may differ.
    #[must_use]
    pub fn has_inputs_of(&self, other: &Sweep) -> bool {
        if let Some(digest) = other.stored_digest() {
            return digest == self.digest;
        }
        let Ok((scenarios, digest)) = other.scenarios_and_digest() else { return false };
        // Versions differ in the scenario that they generate for a stack, but it always begins with the deployment.
        let deploys_the_same = |(ours, theirs): (&Scenario, &Scenario)| {
            ours.setup.timeline.first() == theirs.setup.timeline.first()
        };
        let is_same_stack = self.sweep.is_stack
            && other.is_stack
            && self.sweep.vary == other.vary
            && self.scenarios.iter().zip(&scenarios).all(deploys_the_same);
        digest == self.digest || is_same_stack
    }

    /// Runs all cells with these seeds on the threads of the current pool. `done` gets the results of each seed in order,
    /// as soon as all earlier seeds are done. Once it breaks, no further seed is started.
    pub fn run(&self, seeds: Range<u64>, done: &mut (dyn FnMut(Results) -> ControlFlow<()> + Send)) {
        let plain = families(&self.scenarios);
        let seeded = families(&self.seeded);
        let tie_seeds = self.sweep.tie_seeds();
        let run = |seed| {
            let SeedRuns { rows, notes, has_tasks } = self.rows(seed, &plain, &self.scenarios);
            // Ties are only ever broken between tasks, or between the nodes for one.
            let needs_draw = has_tasks && !seeded.is_empty() && tie_seeds.contains(&seed);
            let seeded_rows = if needs_draw { self.rows(seed, &seeded, &[]).rows } else { Vec::new() };
            Results::of_seed(&self.digest, &rows, &notes, &seeded_rows)
        };
        in_order(seeds, &run, done);
    }

    /// Reads the contents of a file of results, which should have these seeds.
    #[must_use]
    pub fn read(&self, bytes: &[u8], seeds: Range<u64>) -> CheckedResults {
        CheckedResults::new(bytes, &self.digest, &self.cells, &self.sweep.spellings_of_cells(), seeds)
    }

    /// True if running the first seed of some results again gives the same rows. It need not if another build of the same
    /// version has written them, or if a stack that mounts relative paths has moved.
    #[must_use]
    pub fn reproduces(&self, results: &Results) -> bool {
        let Some(first) = results.rows.first() else { return true };
        let SeedRuns { rows, .. } = self.rows(first.seed, &families(&self.scenarios), &self.scenarios);
        results.rows.starts_with(&Results::of_seed(&self.digest, &rows, &[], &[]).rows)
    }

    fn rows(&self, seed: u64, families: &[Alike<'_>], estimated: &[Scenario]) -> SeedRuns {
        rows_of_seed(&self.sweep, &self.cells, families, estimated, seed)
    }
}

impl Sweep {
    /// Runs all cells with all seeds on the threads of the current pool, in the order of the seeds. `done` gets the rows
    /// of each seed as soon as those of all earlier seeds are done.
    ///
    /// # Errors
    /// If the scenario of a cell is wrong.
    pub fn run(&self, done: &mut (dyn FnMut(Vec<Row>) + Send)) -> Result<(), SweepError> {
        let scenarios = if self.storm_minutes().is_some() { Vec::new() } else { self.scenarios()? };
        let families = families(&scenarios);
        let cells = self.cells();
        let run = |seed| Results {
            rows: rows_of_seed(self, &cells, &families, &scenarios, seed).rows,
            ..Results::default()
        };
        in_order(self.seeds(), &run, &mut |results| {
            done(results.rows);
            ControlFlow::Continue(())
        });
        Ok(())
    }
}

/// The runs of all cells with one seed.
struct SeedRuns {
    rows: Vec<Row>,
    /// One for each run. Empty for a storm.
    notes: Vec<RowNotes>,
    /// True if any of the runs had a task.
    has_tasks: bool,
}

/// `estimated` has the scenario of each cell if the rows are to get estimates and lasting harm, and is empty otherwise.
fn rows_of_seed(
    sweep: &Sweep,
    cells: &[Values],
    families: &[Alike<'_>],
    estimated: &[Scenario],
    seed: u64,
) -> SeedRuns {
    if let Some(minutes) = sweep.storm_minutes() {
        let report =
            storms::report_of(storms::StormPlan::with_scheduling(seed, minutes), Sabotage::default());
        return SeedRuns { rows: vec![Row::of_storm(seed, &report)], notes: Vec::new(), has_tasks: true };
    }
    let mut rows: Vec<Option<Row>> = vec![None; cells.len()];
    let mut notes = vec![RowNotes::default(); cells.len()];
    let mut has_tasks = false;
    for family in families {
        family.run_for_figures(seed, workload::series, &mut |index, outcome| {
            has_tasks |= outcome.recording.census.tasks().next().is_some();
            notes[index].untested = outcome.untested().to_vec();
            let row = rows[index].insert(Row::new(seed, &cells[index], outcome));
            if let Some(scenario) = estimated.get(index) {
                estimates::add(&mut row.figures, scenario, seed, outcome);
                notes[index].unexpected = outcome.unexpected_harm(scenario);
            }
        });
    }
    SeedRuns { rows: rows.into_iter().flatten().collect(), notes, has_tasks }
}

/// Runs seeds in parallel, and passes their results on in order until `done` breaks.
fn in_order(
    seeds: Range<u64>,
    run: &(dyn Fn(u64) -> Results + Sync),
    done: &mut (dyn FnMut(Results) -> ControlFlow<()> + Send),
) {
    let queue = Mutex::new((seeds.start, SortedMap::new(), done));
    let _ = seeds.par_bridge().try_for_each(|seed| {
        let results = run(seed);
        let mut queue = queue.lock().unwrap_or_else(PoisonError::into_inner);
        let (next, early, done) = &mut *queue;
        early.insert(seed, results);
        // After a break, `next` stays at a seed that has been removed, so nothing more is passed on.
        while let Some(results) = early.remove(next) {
            done(results)?;
            *next += 1;
        }
        ControlFlow::Continue(())
    });
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU64, Ordering};

    use super::*;

    #[test]
    fn no_seed_is_started_after_a_break() {
        let started = AtomicU64::new(0);
        let mut passed_on = 0;
        let run = |_| {
            started.fetch_add(1, Ordering::Relaxed);
            std::thread::sleep(std::time::Duration::from_millis(1));
            Results::default()
        };
        let pool = rayon::ThreadPoolBuilder::new().num_threads(2).build().expect("threads start");
        pool.install(|| {
            in_order(0..5_000, &run, &mut |_| {
                passed_on += 1;
                if passed_on == 3 { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
            });
        });
        assert_eq!(passed_on, 3);
        assert!(started.into_inner() < 2_500);
    }
}
