//! What all runs say together, for each combination of values.
use std::cmp::Ordering;
use std::collections::BTreeMap;

use crate::answer::Answer;
use crate::rows::{Row, quoted};
use crate::statistics::{Mean, Share, Spread};
use crate::sweep::Sweep;
use crate::table::{Table, counted, figure, named, percent};
use crate::trouble::expects_trouble;

/// Figures that matter to the users of a cluster, the most important first. A table shows the first few that vary.
pub(crate) const HARMS: [&str; 7] = [
    "requests_failed_total",
    "unhealed_total",
    "time_to_heal_seconds",
    "replica_time_lost_seconds",
    "task_failures_total",
    "time_to_lead_seconds",
    "time_to_detect_seconds",
];
const SHOWN_MAX: usize = 3;
/// The figure of docker commands that fail without being expected to. Runs without them have none.
pub(crate) const FAILED_COMMANDS: &str = "commands_failed_total";

/// All runs with the same values of the parameters.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// The values, in the order of the sweep.
    pub values: Vec<(String, String)>,
    /// The number of runs.
    pub runs: usize,
    /// How many meet all expectations.
    pub passed: Share,
    /// How often each expectation held, of the runs that reached it.
    pub expectations: BTreeMap<String, Share>,
    /// The spread of each figure.
    pub figures: BTreeMap<String, Spread>,
    /// The seed of the worst run: with the most failed expectations, then with the largest harm.
    pub worst: u64,
    /// The seed with the largest value of each figure.
    pub largest: BTreeMap<String, u64>,
}

/// What a sweep says.
#[derive(Clone, Debug, PartialEq)]
pub struct Summary {
    label: String,
    is_stack: bool,
    /// True if tasks go to the same nodes with every seed.
    places_alike: bool,
    /// True if the scenario expects something to go wrong.
    pub(crate) expects_trouble: bool,
    /// The varied parameters whose values make no difference in any run.
    without_effect: Vec<String>,
    /// The mean of each figure, by the values of a combination.
    means: BTreeMap<Vec<(String, String)>, BTreeMap<String, Mean>>,
    /// One for each combination of values.
    pub cells: Vec<Cell>,
}

impl Summary {
    /// Sums up the rows of a sweep.
    #[must_use]
    pub fn new(sweep: &Sweep, rows: &[Row]) -> Self {
        let mut groups: BTreeMap<&BTreeMap<String, String>, Vec<&Row>> = BTreeMap::new();
        for row in rows {
            groups.entry(&row.parameters).or_default().push(row);
        }
        let mut means = BTreeMap::new();
        let cell = |values: Vec<(String, String)>| {
            let key: BTreeMap<String, String> = values.iter().cloned().collect();
            let rows = groups.get(&key)?;
            let figures = by_figure(rows).into_iter().map(|(name, all)| (name.clone(), Mean::new(&all)));
            means.insert(values.clone(), figures.collect());
            Some(Cell::new(values, rows))
        };
        let cells = sweep.cells().into_iter().filter_map(cell).collect();
        let scenario = sweep.first_scenario();
        let places_alike = scenario.as_ref().is_some_and(|scenario| sweep.places_alike(scenario));
        let expects_trouble =
            scenario.is_some_and(|scenario| scenario.expectations.iter().any(expects_trouble));
        let varied = sweep.vary.iter().filter(|varied| varied.values.len() > 1);
        let idle = varied.filter(|varied| has_no_effect(&varied.name, rows));
        let without_effect = idle.map(|varied| varied.name.clone()).collect();
        Summary {
            label: sweep.label.clone(),
            is_stack: sweep.is_stack,
            places_alike,
            expects_trouble,
            without_effect,
            means,
            cells,
        }
    }

    /// The mean of a figure in a combination. None if no run has the figure.
    pub(crate) fn mean(&self, cell: &Cell, figure: &str) -> Option<Mean> {
        self.means.get(&cell.values)?.get(figure).copied()
    }

    /// The answer in one sentence, a table of the cells, and how to repeat the worst runs.
    #[must_use]
    pub fn text(&self) -> String {
        let Answer { text, counts_others } = self.answer();
        let mut text = text + "\n\n";
        let shown = self.shown();
        let varied = self.cells.first().map_or(Vec::new(), |cell| cell.values.clone());
        let headings = varied.iter().map(|(name, _)| name.clone()).chain(["passed".to_owned()]);
        let mut table = Table::new(headings.chain(shown.iter().map(|name| named(name))).collect());
        for cell in &self.cells {
            let values = cell.values.iter().map(|(_, value)| value.clone());
            let passed = format!(
                "{} ({} to {})",
                percent(cell.passed.part),
                percent(cell.passed.low),
                percent(cell.passed.high)
            );
            let spread = |name: &String| {
                cell.figures.get(name).map_or("-".to_owned(), |spread| {
                    let [median, low, high] =
                        [spread.median, spread.p5, spread.p95].map(|value| figure(name, value));
                    let text = if low == high { median } else { format!("{median} ({low} to {high})") };
                    let is_everywhere = spread.count == cell.runs;
                    let runs = format!(" in {} of {} runs", spread.count, cell.runs);
                    if is_everywhere { text } else { text + &runs }
                })
            };
            table.add(values.chain([passed]).chain(shown.iter().map(spread)).collect());
        }
        text += &table.text();
        text += "\n`passed` is shown with its 95 % interval";
        if !shown.is_empty() {
            text += ", the other columns with their median and the range of nine runs out of ten";
        }
        text += ".\n";
        if counts_others {
            text += "Combinations that differ no more than by chance are counted together.\n";
        }
        if let [first, others @ ..] = &self.unaware()[..]
            && shown.iter().any(|name| name.starts_with("replica_time_lost"))
        {
            text += &format!(
                "Replica time lost counts what the managers know. They notice no lost node with {}.\n",
                first.name_with(others.len())
            );
        }
        if self.places_alike {
            text += "All runs place tasks alike. Real swarms choose among equal nodes at random: add `--vary settings.ties=seeded`.\n";
        }
        for name in &self.without_effect {
            text += &format!("{name} makes no difference: the runs are the same with all its values.\n");
        }
        text += &self.failed_commands();
        text += &self.failures();
        text += &self.worst_runs();
        text
    }

    /// The combinations in which managers notice no loss of a node, although they do in others.
    pub(crate) fn unaware(&self) -> Vec<&Cell> {
        let notices = |cell: &&Cell| cell.figures.contains_key("time_to_detect_seconds");
        let (aware, unaware): (Vec<_>, Vec<_>) = self.cells.iter().partition(notices);
        if aware.is_empty() { Vec::new() } else { unaware }
    }

    /// How many runs have docker commands that fail, which is easy to overlook.
    fn failed_commands(&self) -> String {
        let failed = self.cells.iter().filter_map(|cell| cell.figures.get(FAILED_COMMANDS));
        let some: usize = failed.map(|failed| failed.count).sum();
        let all: usize = self.cells.iter().map(|cell| cell.runs).sum();
        match some {
            0 => String::new(),
            _ if some == all => "A docker command fails in every run. `run` shows which.\n".to_owned(),
            _ => format!("A docker command fails in {some} of {all} runs. `run` shows which.\n"),
        }
    }

    /// The harms that differ between runs or cells: those that differ between cells first, then the most important ones,
    /// and among services the one that differs most.
    pub(crate) fn shown(&self) -> Vec<String> {
        let all = self.cells.iter().flat_map(|cell| &cell.figures);
        let mut ranges: BTreeMap<&String, (f64, f64)> = BTreeMap::new();
        for (name, spread) in all {
            let range = ranges.entry(name).or_insert((spread.min, spread.max));
            *range = (range.0.min(spread.min), range.1.max(spread.max));
        }
        let varies = |name: &&&String| ranges[**name].0 < ranges[**name].1;
        let between = |name: &String| {
            let means = self.cells.iter().filter_map(|cell| Some(self.mean(cell, name)?.value));
            let (low, high) =
                means.fold((f64::MAX, f64::MIN), |(low, high), one| (low.min(one), high.max(one)));
            (high - low).max(0.0)
        };
        let of = |harm: &'static str| ranges.keys().filter(move |name| name.split('{').next() == Some(harm));
        let mut names: Vec<(f64, &String)> = Vec::new();
        for harm in HARMS {
            let mut alike: Vec<_> = of(harm).filter(varies).map(|name| (between(name), *name)).collect();
            alike.sort_by(|(one, _), (other, _)| other.total_cmp(one));
            names.extend(alike);
        }
        names.sort_by_key(|(difference, _)| *difference <= 0.0);
        names.into_iter().take(SHOWN_MAX).map(|(_, name)| name.clone()).collect()
    }

    /// The expectations that do not always hold, with the cells in which they do not. Those that hold least often come first.
    fn failures(&self) -> String {
        const SHOWN_MAX: usize = 20;
        let expectations =
            self.cells.iter().flat_map(|cell| cell.expectations.iter().map(move |it| (it, cell)));
        let mut failures: Vec<_> = expectations.filter(|((_, share), _)| share.part < 1.0).collect();
        failures.sort_by(|((_, one), _), ((_, other), _)| one.part.total_cmp(&other.part));
        let mut table = Table::new(["holds in only", "with", "expectation"].map(str::to_owned).into());
        for ((name, share), cell) in failures.iter().take(SHOWN_MAX) {
            table.add(vec![percent(share.part), cell.name(), (*name).clone()]);
        }
        let more = match failures.len().saturating_sub(SHOWN_MAX) {
            0 => String::new(),
            more => format!("and {more} more in summary.csv\n"),
        };
        if table.is_empty() { String::new() } else { format!("\n{}{more}", table.text()) }
    }

    fn worst_runs(&self) -> String {
        let command = |cell: &Cell| {
            let sets = cell
                .values
                .iter()
                .map(|(name, value)| format!(" --set {}", shell(&format!("{name}={value}"))));
            format!(
                "  swarm-sim run {}{} --seed {}{}\n",
                if self.is_stack { "--stack " } else { "" },
                shell(&self.label),
                cell.worst,
                sets.collect::<String>()
            )
        };
        let few = self.cells.iter().take(20).map(command).collect::<String>();
        let more = if self.cells.len() > 20 { "  and so on: summary.csv has them all\n" } else { "" };
        let expects = self.cells.iter().any(|cell| !cell.expectations.is_empty());
        let expects = expects.then(|| "failed expectations".to_owned());
        let order: Vec<String> =
            expects.into_iter().chain(self.shown().first().map(|name| named(name))).collect();
        let order =
            if order.is_empty() { String::new() } else { format!(", by {}", order.join(", then by ")) };
        format!("\nThe worst run of each{order}:\n{few}{more}")
    }

    /// Every expectation and figure of every cell, with its spread and intervals.
    #[must_use]
    pub fn csv(&self) -> String {
        let varied = self.cells.first().map_or(Vec::new(), |cell| cell.values.clone());
        let names: String = varied.iter().map(|(name, _)| quoted(name) + ",").collect();
        let mut csv =
            format!("{names}measure,runs,median_or_share,low,high,p5,p95,min,max,worst_seed,largest_seed\n");
        for cell in &self.cells {
            let values: String = cell.values.iter().map(|(_, value)| quoted(value) + ",").collect();
            let passed = ("passed".to_owned(), cell.passed);
            let holds = cell.expectations.iter().map(|(name, share)| (format!("holds: {name}"), *share));
            for (name, Share { part, low, high }) in std::iter::once(passed).chain(holds) {
                csv += &format!(
                    "{values}{},{},{part},{low},{high},,,,,{},\n",
                    quoted(&name),
                    cell.runs,
                    cell.worst
                );
            }
            for (name, Spread { count, median, interval, p5, p95, min, max }) in &cell.figures {
                let interval = interval.map_or(",".to_owned(), |(low, high)| format!("{low},{high}"));
                csv += &format!(
                    "{values}{},{count},{median},{interval},{p5},{p95},{min},{max},{},{}\n",
                    quoted(name),
                    cell.worst,
                    cell.largest[name]
                );
            }
        }
        csv
    }

    /// The figure that charts show: the first harm that varies, or the share of the runs that pass.
    #[must_use]
    pub fn main_figure(&self) -> Option<String> {
        self.shown().into_iter().next()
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
        let failed = |row: &Row| row.expectations.values().filter(|held| **held == Some(false)).count();
        let harm = |row: &Row, harm: &str| {
            let figures = row.figures.iter().filter(|(name, _)| name.split('{').next() == Some(harm));
            figures.map(|(_, value)| value).sum::<f64>()
        };
        // The first of equally bad runs.
        let worse = |one: &&&Row, other: &&&Row| {
            let harms = HARMS.iter().map(|name| harm(one, name).total_cmp(&harm(other, name)));
            failed(one).cmp(&failed(other)).then_with(|| harms.fold(Ordering::Equal, Ordering::then))
        };
        let worst = rows.iter().rev().max_by(worse).map_or(0, |row| row.seed);
        let reached = expectations.into_iter().filter(|(_, (_, all))| *all > 0);
        Cell {
            values,
            runs: rows.len(),
            passed: Share::new(rows.iter().filter(|row| row.passed).count(), rows.len()),
            expectations: reached
                .map(|(name, (count, all))| (name.clone(), Share::new(count, all)))
                .collect(),
            figures: by_figure(rows)
                .into_iter()
                .filter_map(|(name, all)| Some((name.clone(), Spread::new(all)?)))
                .collect(),
            worst,
            largest: largest.into_iter().map(|(name, (_, seed))| (name.clone(), seed)).collect(),
        }
    }

    /// Its values: `lost_at=10s`.
    #[must_use]
    pub fn name(&self) -> String {
        let values: Vec<String> = self.values.iter().map(|(name, value)| format!("{name}={value}")).collect();
        if values.is_empty() { "the scenario as it is".to_owned() } else { values.join(", ") }
    }

    /// The same with a number of other combinations: `lost_at=10s, and 2 others`.
    pub(crate) fn name_with(&self, others: usize) -> String {
        if others == 0 { self.name() } else { format!("{}, and {}", self.name(), counted(others, "other")) }
    }
}

/// The values of each figure, in the order of the runs that have it.
fn by_figure<'a>(rows: &[&'a Row]) -> BTreeMap<&'a String, Vec<f64>> {
    let mut figures: BTreeMap<&String, Vec<f64>> = BTreeMap::new();
    for (name, value) in rows.iter().flat_map(|row| &row.figures) {
        figures.entry(name).or_default().push(*value);
    }
    figures
}

/// True if runs that differ only in the value of a parameter are the same.
fn has_no_effect(name: &str, rows: &[Row]) -> bool {
    let mut hashes: BTreeMap<(u64, Vec<&String>), &String> = BTreeMap::new();
    rows.iter().all(|row| {
        let others = row.parameters.iter().filter(|(other, _)| *other != name).map(|(_, value)| value);
        *hashes.entry((row.seed, others.collect())).or_insert(&row.hash) == &row.hash
    })
}

/// A word of a command line.
fn shell(word: &str) -> String {
    let is_plain = |c: char| c.is_alphanumeric() || "-_.:/=@+,%".contains(c);
    if word.chars().all(is_plain) { word.to_owned() } else { format!("'{}'", word.replace('\'', "'\\''")) }
}
