//! The statistics of a sweep, for each combination of values.
mod answer;
mod columns;
mod report;
mod standings;
pub(crate) mod ties;

use std::cmp::Ordering;
use std::collections::BTreeMap;

use reports::analysis::untested::Untested;
use reports::document::Block;
use reports::phrases::joined;
use reports::{counted, csv_cell};
use sim_core::model::setup::PlacementStrategy;

use self::ties::{RandomTies, TieEffect};
use crate::assumptions::{self, run_length};
use crate::cells::combination_name;
use crate::data_harm;
use crate::estimates;
use crate::format::{percent, printable};
use crate::headline::Headline;
use crate::long_runs::{self, Setting};
use crate::metrics::{IMPACTS, Metric, TIME_TO_DETECT};
use crate::ranking::Ranking;
use crate::results::Results;
use crate::rows::Row;
use crate::statistics::{Mean, Share, Spread};
use crate::sweep::Sweep;
use crate::trouble::expects_trouble;

/// The maximum number of combinations that a sentence or a warning names.
const LISTED_MAX: usize = 5;
/// The maximum number of failed expectations, and of commands for the worst runs.
const LINES_MAX: usize = 20;

/// All runs with the same values of the parameters.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// The values, in the order of the sweep.
    pub values: Vec<(String, String)>,
    /// The number of runs.
    pub runs: usize,
    /// The pass rate: the proportion that meets all expectations.
    pub passed: Share,
    /// The pass rate of each expectation, among the runs that reached it.
    pub expectations: BTreeMap<String, Share>,
    /// The distribution of each metric, by key.
    pub figures: BTreeMap<String, Spread>,
    /// The seed of the worst run: with the worst harm to data, then the most failed expectations, then with the largest impact.
    pub worst: u64,
    /// The seed with the largest value of each metric.
    pub largest: BTreeMap<String, u64>,
}

/// The statistics of a sweep.
#[derive(Clone, Debug)]
pub struct Summary {
    label: String,
    is_stack: bool,
    is_generated: bool,
    /// The further words of a command that repeats a run.
    flags: Vec<String>,
    /// The sentence on the length of the runs. None if the sweep has only a digest of its scenario.
    length: Option<String>,
    /// True if tasks go to the same nodes with every seed.
    has_fixed_placement: bool,
    /// The statistics of the runs that were repeated with ties broken at random, if there are any.
    pub(crate) random_ties: Option<Box<RandomTies>>,
    /// The sites, and what was assumed about a stack or a dump.
    assumptions: Vec<String>,
    /// True if the scenario expects something to go wrong.
    pub(crate) expects_trouble: bool,
    /// The varied parameters whose values make no difference in any run.
    without_effect: Vec<String>,
    /// The mean of each metric, by the values of a combination.
    means: BTreeMap<Vec<(String, String)>, BTreeMap<String, Mean>>,
    headline: Headline,
    ranking: Ranking,
    /// The indices of the best and of the worst combination.
    extremes: Option<[usize; 2]>,
    /// A line for each combination in which a service never serves.
    never_served: Vec<String>,
    /// A line for each combination that harms data, by its index.
    data_harms: BTreeMap<usize, String>,
    /// The tables and the chart of availability. Empty unless the runs are long.
    of_long_runs: Vec<Block>,
    /// What the runs have not tested.
    untested: Vec<Untested>,
    /// The sentence about lasting harm that no expectation names.
    unexpected_harm: Option<String>,
    /// True if some run has failed although its expectations hold.
    fails_at_gates: bool,
    /// True if the runs end elsewhere than the scenario does, so that none can pass.
    is_exploration: bool,
    /// One for each combination of values.
    pub cells: Vec<Cell>,
}

impl Summary {
    /// Sums up the rows of a sweep.
    #[must_use]
    pub fn new(sweep: &Sweep, rows: &[Row]) -> Self {
        let estimated = estimates::for_means(rows);
        let (groups, estimated) = (by_parameters(rows), by_parameters(&estimated));
        let mut means = BTreeMap::new();
        let (mut settings, mut for_means) = (Vec::new(), Vec::new());
        let cell = |values: Vec<(String, String)>| {
            let key: BTreeMap<String, String> = values.iter().cloned().collect();
            let rows = groups.get(&key)?;
            let cell_means =
                by_metric(&estimated[&key]).into_iter().map(|(name, all)| (name.clone(), Mean::new(&all)));
            means.insert(values.clone(), cell_means.collect());
            settings.push(rows.clone());
            for_means.push(estimated[&key].clone());
            Some(Cell::new(values, rows))
        };
        let cells: Vec<Cell> = sweep.cells().into_iter().filter_map(cell).collect();
        let headline = Headline::new(&settings.concat());
        let never_served =
            cells.iter().zip(&settings).filter_map(|(cell, rows)| headline.never_served(&cell.name(), rows));
        let data_harms = cells
            .iter()
            .enumerate()
            .filter_map(|(index, cell)| Some((index, data_harm::warning(&cell.name(), &settings[index])?)));
        let name = |cell: &Cell| if cells.len() > 1 { cell.name() } else { String::new() };
        let named: Vec<_> =
            cells.iter().zip(&for_means).map(|(cell, rows)| Setting { name: name(cell), rows }).collect();
        let of_long_runs = long_runs::blocks(&named);
        let scenarios = sweep.scenarios().unwrap_or_default();
        let scenario = scenarios.first();
        let has_fixed_placement = sweep.seeds().nth(1).is_some()
            && scenario.is_some_and(|scenario| sweep.has_fixed_ties(scenario))
            && !places_at_random(sweep);
        let expects_trouble =
            scenario.is_some_and(|scenario| scenario.expectations.iter().any(expects_trouble));
        let varied = sweep.vary.iter().filter(|varied| varied.values.len() > 1);
        let idle = varied.filter(|varied| has_no_effect(&varied.name, rows));
        let without_effect = idle.map(|varied| varied.name.clone()).collect();
        let mut summary = Summary {
            label: sweep.label.clone(),
            is_stack: sweep.is_stack,
            is_generated: sweep.is_generated(),
            flags: sweep.flags_of_run(),
            length: run_length(scenarios.iter()),
            has_fixed_placement,
            random_ties: None,
            assumptions: assumptions::of_sweep(sweep, &scenarios),
            expects_trouble,
            without_effect,
            means,
            ranking: Ranking::new(&headline, &for_means),
            extremes: None,
            never_served: never_served.collect(),
            data_harms: data_harms.collect(),
            headline,
            of_long_runs,
            untested: Vec::new(),
            unexpected_harm: None,
            fails_at_gates: rows
                .iter()
                .any(|row| !row.passed && !row.expectations.values().any(|held| *held == Some(false))),
            is_exploration: sweep.has_other_end(),
            cells,
        };
        summary.extremes = summary.find_extremes();
        let main_metric = summary.main_metric();
        for (cell, rows) in summary.cells.iter_mut().zip(&settings) {
            cell.worst = worst_seed(rows, main_metric.as_deref());
        }
        summary
    }

    /// Sums up the results of a sweep, and compares them with the runs that break ties at random.
    #[must_use]
    pub fn of_results(sweep: &Sweep, results: &Results) -> Self {
        // Shards of version 0.1.0 do not know the first seed of their sweep, so they repeat more.
        let count = results.seeded_ties.partition_point(|row| row.seed < sweep.tie_seeds().end);
        let seeded = &results.seeded_ties[..count];
        let random_ties = (!seeded.is_empty()).then(|| RandomTies {
            summary: Summary::new(sweep, seeded),
            effect: TieEffect::new(&results.rows, seeded),
            is_sample: seeded.len() < results.rows.len(),
        });
        let rows = data_harm::with_random_ties(&results.rows, seeded);
        let untested = results.untested.entries(&sweep.scenario_label());
        // Without expectations, the figures are the answer, unless the harm has failed runs.
        let is_check = results.rows.iter().any(|row| !row.expectations.is_empty() || !row.passed);
        let unexpected_harm = results.harm_sentence().filter(|_| is_check);
        Summary {
            random_ties: random_ties.map(Box::new),
            untested,
            unexpected_harm,
            ..Summary::new(sweep, &rows)
        }
    }

    /// The mean of a metric in a combination. None if no run has the metric.
    pub(crate) fn mean(&self, cell: &Cell, key: &str) -> Option<Mean> {
        self.means.get(&cell.values)?.get(key).copied()
    }

    /// How to ask which settings suffice, if users send requests and the scenario does not say what they need.
    fn objective_hint(&self) -> Option<String> {
        let source = Metric::from_key(self.headline.latency.as_ref()?).subject?.name();
        let objective = format!("{{ traffic: {}, availability: {{ min: 99% }} }}", serde_json::json!(source));
        (self.cells.len() > 1 && !self.has_pass_rate() && !self.is_generated).then(|| {
            format!("To see which settings suffice, add an objective: `expect: [{}]`.", printable(&objective))
        })
    }

    /// False without expectations: every run would pass, whatever happens in it.
    fn has_pass_rate(&self) -> bool {
        self.cells.iter().any(|cell| !cell.expectations.is_empty() || cell.passed.part < 1.0)
    }

    /// The combinations in which managers detect no loss of a node, although they do in others.
    pub(crate) fn undetected(&self) -> Vec<&Cell> {
        let (detected, undetected): (Vec<_>, Vec<_>) =
            self.cells.iter().partition(|cell| cell.figures.contains_key(TIME_TO_DETECT));
        if detected.is_empty() { Vec::new() } else { undetected }
    }

    /// Every expectation and metric of every cell, with its distribution and confidence intervals.
    #[must_use]
    pub fn csv(&self) -> String {
        let varied = self.cells.first().map_or(Vec::new(), |cell| cell.values.clone());
        let names: String = varied.iter().map(|(name, _)| csv_cell(name) + ",").collect();
        let mut csv =
            format!("{names}measure,runs,median_or_share,low,high,p5,p95,min,max,worst_seed,largest_seed\n");
        for (index, cell) in self.cells.iter().enumerate() {
            let values: String = cell.values.iter().map(|(_, value)| csv_cell(value) + ",").collect();
            let passed = ("passed".to_owned(), cell.passed);
            let holds = cell.expectations.iter().map(|(name, share)| (format!("holds: {name}"), *share));
            for (name, Share { part, low, high }) in std::iter::once(passed).chain(holds) {
                csv += &format!(
                    "{values}{},{},{part},{low},{high},,,,,{},\n",
                    csv_cell(&name),
                    cell.runs,
                    cell.worst
                );
            }
            if let Some(seeded) = self.random_ties.as_ref().and_then(|random| random.summary.cells.get(index))
            {
                let (Share { part, low, high }, runs) = (seeded.passed, seeded.runs);
                csv += &format!(
                    "{values}passed with seeded ties,{runs},{part},{low},{high},,,,,{},\n",
                    seeded.worst
                );
            }
            for (name, Spread { count, median, interval, p5, p95, min, max }) in &cell.figures {
                let interval = interval.map_or(",".to_owned(), |(low, high)| format!("{low},{high}"));
                csv += &format!(
                    "{values}{},{count},{median},{interval},{p5},{p95},{min},{max},{},{}\n",
                    csv_cell(name),
                    cell.worst,
                    cell.largest[name]
                );
            }
        }
        csv
    }
}

impl Cell {
    fn new(values: Vec<(String, String)>, rows: &[&Row]) -> Self {
        let mut expectations: BTreeMap<&String, (usize, usize)> = BTreeMap::new();
        let mut largest: BTreeMap<&String, (f64, u64)> = BTreeMap::new();
        for row in rows {
            for (name, held) in &row.expectations {
                let (count, all) = expectations.entry(name).or_default();
                *count += usize::from(*held == Some(true));
                *all += usize::from(held.is_some());
            }
            for (name, value) in &row.figures {
                let known = largest.entry(name).or_insert((*value, row.seed));
                if *value > known.0 {
                    *known = (*value, row.seed);
                }
            }
        }
        let reached = expectations.into_iter().filter(|(_, (_, all))| *all > 0);
        Cell {
            values,
            runs: rows.len(),
            passed: Share::new(rows.iter().filter(|row| row.passed).count(), rows.len()),
            expectations: reached
                .map(|(name, (count, all))| (name.clone(), Share::new(count, all)))
                .collect(),
            figures: by_metric(rows)
                .into_iter()
                .filter_map(|(name, all)| Some((name.clone(), Spread::new(all)?)))
                .collect(),
            // It depends on the main metric, which is chosen from all cells.
            worst: 0,
            largest: largest.into_iter().map(|(name, (_, seed))| (name.clone(), seed)).collect(),
        }
    }

    /// The pass rate with its confidence interval: `100 % (96.3 % to 100 %)`.
    pub(crate) fn pass_rate(&self) -> String {
        let [rate, low, high] = [self.passed.part, self.passed.low, self.passed.high].map(percent);
        format!("{rate} ({low} to {high})")
    }

    /// The median of a metric and the middle 90 % of its values: `19.4 s (18.1 s to 21.0 s) in 44 of 100 runs`.
    fn distribution(&self, key: &str) -> String {
        let Some(spread) = self.figures.get(key) else { return "-".to_owned() };
        let [median, low, high] =
            [spread.median, spread.p5, spread.p95].map(|value| Metric::from_key(key).format(value));
        let text = if low == high { median } else { format!("{median} ({low} to {high})") };
        if spread.count == self.runs {
            text
        } else {
            format!("{text} in {} of {} runs", spread.count, self.runs)
        }
    }

    /// The values of the varied parameters: `lost_at=10s`.
    #[must_use]
    pub fn name(&self) -> String {
        let name = printable(&combination_name(&self.values));
        if name.is_empty() { "the scenario as it is".to_owned() } else { name }
    }

    /// The name of the cell, and a number of other combinations: `lost_at=10s, and 2 others`.
    pub(crate) fn name_with(&self, others: usize) -> String {
        if others == 0 {
            self.name()
        } else {
            format!("{}, and {}", self.name(), counted(others as u64, "other"))
        }
    }
}

/// True if the scheduler of some combination draws nodes at random, however ties are broken.
fn places_at_random(sweep: &Sweep) -> bool {
    let mut scenarios = sweep.scenarios().into_iter().flatten();
    scenarios.any(|scenario| scenario.setup.settings.scheduler == PlacementStrategy::ClassicRandom)
}

/// The seed of the first run with the worst harm to data, then with the most failed expectations, then with the most harm in
/// the main metric, then in the others.
fn worst_seed(rows: &[&Row], main_metric: Option<&str>) -> u64 {
    let harms = |row: &Row| {
        let failed = row.expectations.values().filter(|held| **held == Some(false)).count();
        let main = main_metric.and_then(|key| Some(Metric::from_key(key).harm(*row.figures.get(key)?)));
        let mut others = [0.0; IMPACTS.len()];
        for (key, value) in &row.figures {
            let metric = Metric::from_key(key);
            if let Some(rank) = metric.impact_rank() {
                others[rank] += metric.harm(*value);
            }
        }
        (data_harm::severity(row), failed, main, others)
    };
    let runs = rows.iter().rev().map(|row| (row.seed, harms(row)));
    let worst = runs.max_by(|(_, harms), (_, others)| harms.partial_cmp(others).unwrap_or(Ordering::Equal));
    worst.map_or(0, |(seed, _)| seed)
}

fn by_parameters(rows: &[Row]) -> BTreeMap<&BTreeMap<String, String>, Vec<&Row>> {
    let mut groups = BTreeMap::<_, Vec<&Row>>::new();
    for row in rows {
        groups.entry(&row.parameters).or_default().push(row);
    }
    groups
}

/// The values of each metric, in the order of the runs that have it.
fn by_metric<'a>(rows: &[&'a Row]) -> BTreeMap<&'a String, Vec<f64>> {
    let mut values: BTreeMap<&String, Vec<f64>> = BTreeMap::new();
    for (name, value) in rows.iter().flat_map(|row| &row.figures) {
        values.entry(name).or_default().push(*value);
    }
    values
}

/// True if runs that differ only in the value of a parameter are the same.
fn has_no_effect(name: &str, rows: &[Row]) -> bool {
    let mut hashes: BTreeMap<(u64, Vec<&String>), &String> = BTreeMap::new();
    rows.iter().all(|row| {
        let others = row.parameters.iter().filter(|(other, _)| *other != name).map(|(_, value)| value);
        *hashes.entry((row.seed, others.collect())).or_insert(&row.hash) == &row.hash
    })
}

/// Several combinations in a sentence: `managers=1 or 2`, or `a=1, b=2 and 3 other combinations`.
fn alternatives(cells: &[&Cell]) -> String {
    let Some((first, others)) = cells.split_first() else { return String::new() };
    match &first.values[..] {
        [(name, _)] if cells.len() <= LINES_MAX => {
            let values: Vec<String> = cells.iter().map(|cell| printable(&cell.values[0].1)).collect();
            format!("{}={}", printable(name), joined(&values, "or"))
        }
        _ if cells.len() <= LISTED_MAX => {
            cells.iter().map(|cell| cell.name()).collect::<Vec<_>>().join("; or ")
        }
        _ => format!("{} and {}", first.name(), counted(others.len() as u64, "other combination")),
    }
}
