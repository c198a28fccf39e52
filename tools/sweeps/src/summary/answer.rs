//! The answer of a sweep in a few sentences: whether all is well, and which combinations do best and worst.
use std::cmp::Ordering;

use reports::counted;

use super::{Cell, Summary};
use crate::format::{percent, printable};
use crate::metrics::Metric;
use crate::statistics::{MIN_SAMPLES, Mean};

/// If combinations beat each other in a cycle, the search for the best one ends after so many steps.
const STEPS_MAX: usize = 20;

/// Combinations whose pass rate is lower by more than this are not as good, whatever else was measured.
const PASS_RATE_TOLERANCE: f64 = 0.05;

/// Means that differ by more than this fraction of the larger one are not similar, even without significance.
const MEAN_TOLERANCE: f64 = 0.2;

/// What a sweep says in a few sentences.
pub(crate) struct Answer {
    pub(crate) text: String,
    /// True if it counts combinations without a significant difference.
    pub(crate) counts_others: bool,
    /// The name of the best combination, if there is one.
    pub(crate) best: Option<String>,
}

/// Compares combinations, by pass rate and then by the metrics of impact that all their runs have. These count by their
/// mean: a median would hide an outage that hits less than half of the runs.
struct Ranking<'a> {
    summary: &'a Summary,
    impacts: Vec<String>,
}

impl Summary {
    /// The answer, whose first line is the verdict that is given.
    pub(crate) fn answer(&self, verdict: String) -> Answer {
        let plain = |text: String| Answer { text, counts_others: false, best: None };
        let ranking = Ranking::new(self);
        let (Some(best), Some(worst)) = (ranking.first(Ordering::Greater), ranking.first(Ordering::Less))
        else {
            return plain("There are no runs.".to_owned());
        };
        if self.cells.len() == 1 {
            return plain(verdict);
        }
        if self.expects_trouble && !has_similar_pass_rate(best, worst) {
            return plain(format!(
                "{verdict}\nThe combinations cannot be ranked: the scenario expects something to go wrong, so those that pass may be the worse ones."
            ));
        }
        let is_tie = best.passed.part.total_cmp(&worst.passed.part).is_eq();
        if is_tie && !self.undetected().is_empty() {
            return plain(format!(
                "{verdict}\nThe combinations cannot be ranked: with some, the loss of a node is not noticed before the end."
            ));
        }
        if ranking.by_significance(best, worst).is_eq() {
            return plain(
                match has_similar_pass_rate(best, worst) && ranking.has_similar_impact(best, worst) {
                    true => format!("{verdict}\nThe combinations do about equally well."),
                    false => format!(
                        "{verdict}\nThe combinations cannot be ranked: the runs are too few for significant differences. Try more seeds."
                    ),
                },
            );
        }
        let some_pass = self.cells.iter().any(|cell| !cell.expectations.is_empty() && cell.passed.part > 0.0);
        let ties = [ranking.count_ties(best, Ordering::Less), ranking.count_ties(worst, Ordering::Greater)];
        let best = ranking.first_of_equals(best, worst);
        let worst = ranking.first_of_equals(worst, best);
        let key = ranking.deciding_metric(best, worst);
        let describe = |cell: &Cell| {
            let share = format!("{} of the runs meet them", percent(cell.passed.part));
            let impact = key.map(|name| {
                let metric = Metric::from_key(name);
                format!(
                    "{} {} on average",
                    printable(&metric.title()),
                    metric.format(ranking.mean(cell, name).value)
                )
            });
            some_pass.then_some(share).into_iter().chain(impact).collect::<Vec<_>>().join(", ")
        };
        let mut text = format!(
            "{verdict}\nBest:  {}: {}\nWorst: {}: {}",
            best.name_with(ties[0]),
            describe(best),
            worst.name_with(ties[1]),
            describe(worst)
        );
        if let Some((cell, key)) = ranking.least_harmful(best) {
            let metric = Metric::from_key(key);
            let [less, more] = [cell, best].map(|cell| metric.format(ranking.mean(cell, key).value));
            text += &format!(
                "\nLeast harm: {}: {} {less} instead of {more} on average, but {} of the runs meet the expectations",
                cell.name(),
                printable(&metric.title()),
                percent(cell.passed.part)
            );
        }
        Answer { text, counts_others: ties != [0, 0], best: Some(best.name()) }
    }

    /// How many runs or combinations meet all expectations.
    pub(crate) fn verdict(&self) -> String {
        let runs: usize = self.cells.iter().map(|cell| cell.runs).sum();
        let expects = self.cells.iter().any(|cell| !cell.expectations.is_empty());
        let all = self.cells.len();
        match self.cells.iter().filter(|cell| cell.passed.part >= 1.0).count() {
            _ if !expects => format!("{}.", counted(runs as u64, "run")),
            1 if runs == 1 => "The run meets all expectations.".to_owned(),
            good if good == all => format!("All {runs} runs meet all expectations."),
            _ if runs == 1 => "The run does not meet all expectations.".to_owned(),
            _ if all == 1 => {
                format!("{} of {runs} runs meet all expectations.", percent(self.cells[0].passed.part))
            }
            0 if self.cells.iter().all(|cell| cell.passed.part <= 0.0) => {
                "No run meets all expectations.".to_owned()
            }
            0 => "No combination meets all expectations in every run.".to_owned(),
            1 => format!("1 of {all} combinations meets all expectations in every run."),
            good => format!("{good} of {all} combinations meet all expectations in every run."),
        }
    }
}

impl<'a> Ranking<'a> {
    fn new(summary: &'a Summary) -> Self {
        let cells = &summary.cells[..];
        // What some runs lack would make them look better than they are.
        let is_everywhere = |name: &String| {
            cells.iter().all(|cell| cell.figures.get(name).is_some_and(|spread| spread.count == cell.runs))
        };
        Ranking { summary, impacts: summary.impact_columns().into_iter().filter(is_everywhere).collect() }
    }

    /// The first metric that is significantly lower in the best combination than in the worst, or else the first with a
    /// lower mean.
    fn deciding_metric(&self, best: &Cell, worst: &Cell) -> Option<&String> {
        let is_significant = |name: &&String| self.by_interval(name, best, worst).is_gt();
        let is_lower = |name: &&String| self.by_mean(name, best, worst).is_gt();
        self.impacts.iter().find(is_significant).or_else(|| self.impacts.iter().find(is_lower))
    }

    /// The best combination for `Greater`, the worst for `Less`; the first one of several. Significant differences count
    /// more than small ones in the pass rate.
    fn first(&self, wins: Ordering) -> Option<&'a Cell> {
        let among = |cells: &mut dyn Iterator<Item = &'a Cell>| {
            cells.reduce(|known, cell| if self.by_estimates(cell, known) == wins { cell } else { known })
        };
        let mut found = among(&mut self.summary.cells.iter())?;
        for _ in 0..STEPS_MAX {
            let better = among(
                &mut self.summary.cells.iter().filter(|cell| self.by_significance(cell, found) == wins),
            );
            let Some(better) = better else { break };
            found = better;
        }
        Some(found)
    }

    /// The first combination of the sweep that does not differ significantly from the best or the worst one, so that the answer
    /// does not change with the seeds. It has the same pass rate, and differs as significantly from the opposite one.
    fn first_of_equals(&self, cell: &'a Cell, opposite: &Cell) -> &'a Cell {
        let wins = self.by_significance(cell, opposite);
        let cells = &self.summary.cells;
        let is_equal = |other: &&Cell| {
            other.passed == cell.passed
                && self.has_similar_impact(other, cell)
                && self.by_significance(other, opposite) == wins
                && cells.iter().all(|third| self.by_significance(third, other) != wins)
        };
        cells.iter().find(is_equal).unwrap_or(cell)
    }

    /// The combination with the lowest first metric, if that is significantly lower than in the best one, which has the
    /// higher pass rate. Expectations may describe what happens with one setting, rather than what is wanted.
    fn least_harmful(&self, best: &Cell) -> Option<(&'a Cell, &String)> {
        let key = self.impacts.first().filter(|_| self.summary.undetected().is_empty())?;
        let cells = self.summary.cells.iter().filter(|cell| cell.passed.part < best.passed.part);
        let cells = cells.filter(|cell| self.by_interval(key, cell, best).is_gt());
        Some((cells.min_by(|cell, other| self.by_mean(key, other, cell))?, key))
    }

    /// How many others there are that a combination does not significantly beat, or lose to.
    fn count_ties(&self, cell: &Cell, beaten: Ordering) -> usize {
        let others = self.summary.cells.iter().filter(|other| !std::ptr::eq(*other, cell));
        others.filter(|other| self.by_significance(other, cell) != beaten).count()
    }

    /// Compares the point estimates.
    fn by_estimates(&self, cell: &Cell, other: &Cell) -> Ordering {
        let by_impact = || self.impacts.iter().map(|name| self.by_mean(name, cell, other));
        cell.passed
            .part
            .total_cmp(&other.passed.part)
            .then_with(|| by_impact().fold(Ordering::Equal, Ordering::then))
    }

    /// Whether the first is significantly better or worse: their confidence intervals do not overlap. With too few runs
    /// for intervals, the point estimates decide.
    fn by_significance(&self, cell: &Cell, other: &Cell) -> Ordering {
        if cell.runs < MIN_SAMPLES {
            return self.by_estimates(cell, other);
        }
        let [passed, others] = [cell, other].map(|cell| (cell.passed.low, cell.passed.high));
        let passes = compare_intervals(passed, others);
        if !has_similar_pass_rate(cell, other) {
            return passes;
        }
        passes.then_with(|| self.by_significant_impact(cell, other))
    }

    /// The first metric that differs significantly decides, unless a more important one points the other way.
    fn by_significant_impact(&self, cell: &Cell, other: &Cell) -> Ordering {
        let mut orders = self.impacts.iter().map(|name| self.by_interval(name, cell, other)).enumerate();
        let Some((index, order)) = orders.find(|(_, order)| order.is_ne()) else { return Ordering::Equal };
        let objects = |name: &String| self.by_large_difference(name, cell, other) == order.reverse();
        if self.impacts[..index].iter().any(objects) { Ordering::Equal } else { order }
    }

    fn has_similar_impact(&self, cell: &Cell, other: &Cell) -> bool {
        self.impacts.iter().all(|name| self.by_large_difference(name, cell, other).is_eq())
    }

    /// `Greater` if the first has a much lower mean, significantly or not.
    fn by_large_difference(&self, key: &str, cell: &Cell, other: &Cell) -> Ordering {
        let [mean, others] = [cell, other].map(|cell| self.mean(cell, key).value);
        let is_large = (mean - others).abs() > MEAN_TOLERANCE * mean.max(others);
        if is_large { self.by_mean(key, cell, other) } else { Ordering::Equal }
    }

    /// `Greater` if the first has the lower mean. Differences that round to zero are ignored.
    fn by_mean(&self, key: &str, cell: &Cell, other: &Cell) -> Ordering {
        let [mean, others] = [cell, other].map(|cell| self.mean(cell, key).value);
        let metric = Metric::from_key(key);
        if metric.format(mean) == metric.format(others) { Ordering::Equal } else { others.total_cmp(&mean) }
    }

    /// `Greater` if the first cell has the lower mean, but `Equal` unless the difference is significant.
    fn by_interval(&self, key: &str, cell: &Cell, other: &Cell) -> Ordering {
        if self.by_mean(key, cell, other).is_eq() {
            return Ordering::Equal;
        }
        let [interval, others] = [cell, other].map(|cell| self.mean(cell, key).interval);
        interval.zip(others).map_or(Ordering::Equal, |(interval, others)| compare_intervals(others, interval))
    }

    fn mean(&self, cell: &Cell, key: &str) -> Mean {
        self.summary.mean(cell, key).expect("only metrics that all runs have are ranked")
    }
}

/// Compares intervals, which are equal if they overlap.
fn compare_intervals(left: (f64, f64), right: (f64, f64)) -> Ordering {
    if left.0 > right.1 {
        Ordering::Greater
    } else if left.1 < right.0 {
        Ordering::Less
    } else {
        Ordering::Equal
    }
}

fn has_similar_pass_rate(cell: &Cell, other: &Cell) -> bool {
    (cell.passed.part - other.passed.part).abs() <= PASS_RATE_TOLERANCE
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rows::Row;
    use crate::{Sweep, Varied};
    use stacks::Client;

    /// The answer for two values, each with how many of a hundred runs pass and how many requests each run loses.
    fn answer(cells: [(u64, f64); 2]) -> String {
        answer_to(2, |seed, x| (seed < cells[x].0, cells[x].1 + f64::from(u8::from(seed.is_multiple_of(2)))))
    }

    /// The answer for `values` values. `run` says whether the run of a seed and a value passes, and how many requests it loses.
    fn answer_to(values: usize, run: impl Fn(u64, usize) -> (bool, f64)) -> String {
        let text = "{ name: a, params: { x: 0 }, cluster: { managers: 1 }, until: 10s, expect: [ { at: 9s, cluster: { ready: 1 } } ] }";
        let varied = Varied { name: "x".to_owned(), values: (0..values).map(|x| x.to_string()).collect() };
        let sweep = Sweep::new(text, "a", &Client::without_files(), vec![varied], 0..100);
        let sweep = sweep.expect("the scenario is right");
        let row = |seed: u64, x: usize| {
            let (passed, failed) = run(seed, x);
            Row {
                seed,
                parameters: [("x".to_owned(), x.to_string())].into(),
                hash: String::new(),
                passed,
                expectations: [("all ready".to_owned(), Some(passed))].into(),
                figures: [("requests_failed_total".to_owned(), failed)].into(),
            }
        };
        let rows: Vec<Row> = (0..100)
            .flat_map(|seed| (0..values).map(move |x| (seed, x)))
            .map(|(seed, x)| row(seed, x))
            .collect();
        Summary::new(&sweep, &rows).answer_with_ties().text
    }

    #[test]
    fn less_harm_is_named_even_if_its_runs_fail() {
        let text = answer([(100, 200.0), (0, 0.0)]);
        let line =
            "\nLeast harm: x=1: requests failed 0.5 instead of 200 on average, but 0 % of the runs meet";
        assert!(text.contains("Best:  x=0: ") && text.contains(line), "{text}");
        assert!(!answer([(100, 0.0), (0, 200.0)]).contains("Least harm"));
    }

    #[test]
    fn the_first_of_equally_good_combinations_is_named() {
        let text =
            answer_to(3, |seed, x| (true, [11.0, 10.0, 200.0][x] + if seed < 50 { 20.0 } else { 0.0 }));
        assert!(text.contains("Best:  x=0, and 1 other: ") && text.contains("Worst: x=2: "), "{text}");
    }

    #[test]
    fn an_outage_counts_even_if_most_runs_are_spared() {
        let text = answer_to(2, |seed, x| (true, [if seed < 40 { 100.0 } else { 0.0 }, 17.0][x]));
        assert!(
            text.contains("Best:  x=1: 100 % of the runs meet them, requests failed 17 on average"),
            "{text}"
        );
        assert!(
            text.contains("Worst: x=0: 100 % of the runs meet them, requests failed 40 on average"),
            "{text}"
        );
    }

    #[test]
    fn clear_harm_counts_more_than_a_chance_difference_in_passes() {
        let text = answer([(97, 200.0), (95, 0.0)]);
        assert!(text.contains("Best:  x=1: 95 %"), "{text}");
        assert!(answer([(97, 200.0), (60, 0.0)]).contains("Best:  x=0: 97 %"));
        assert!(answer([(97, 5.0), (95, 5.0)]).contains("do about equally well"));
        let text = answer([(0, 200.0), (0, 0.0)]);
        assert!(
            text.contains("No run meets all expectations.\nBest:  x=1: requests failed 0.5 on average\n"),
            "{text}"
        );
        let text = answer([(90, 5.0), (83, 0.0)]);
        assert!(text.contains("the runs are too few"), "{text}");
    }
}
