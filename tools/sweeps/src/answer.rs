//! The answer of a sweep in a few sentences: whether all is well, and which combinations do best and worst.
use std::cmp::Ordering;

use crate::statistics::{FEWEST, Mean};
use crate::summary::{Cell, Summary};
use crate::table::{counted, figure, named, percent};

/// If combinations beat each other in a circle, the search for the best one ends after so many steps.
const STEPS_MAX: usize = 20;

/// Combinations that pass less often by more than this are not as good, whatever else was measured.
const PASSES_ALIKE: f64 = 0.05;

/// Means that differ by more than this part of the larger one are not alike, even if chance may explain it.
const MEANS_ALIKE: f64 = 0.2;

/// What a sweep says in a few sentences.
pub(crate) struct Answer {
    pub(crate) text: String,
    /// True if it counts combinations that differ no more than by chance.
    pub(crate) counts_others: bool,
}

/// Compares combinations, by how often they pass and then by the harms that all their runs have. Harms count by their
/// mean: a median would hide an outage that hits less than half of the runs.
struct Ranking<'a> {
    summary: &'a Summary,
    harms: Vec<String>,
}

impl Summary {
    pub(crate) fn answer(&self) -> Answer {
        let plain = |text: String| Answer { text, counts_others: false };
        let ranking = Ranking::new(self);
        let (Some(best), Some(worst)) = (ranking.first(Ordering::Greater), ranking.first(Ordering::Less))
        else {
            return plain("There are no runs.".to_owned());
        };
        let verdict = self.verdict();
        if self.cells.len() == 1 {
            return plain(verdict);
        }
        if self.expects_trouble && !pass_alike(best, worst) {
            return plain(format!(
                "{verdict}\nThe combinations cannot be ranked: the scenario expects something to go wrong, so those that pass may be the worse ones."
            ));
        }
        let is_tie = best.passed.part.total_cmp(&worst.passed.part).is_eq();
        if is_tie && !self.unaware().is_empty() {
            return plain(format!(
                "{verdict}\nThe combinations cannot be ranked: with some, the loss of a node is not noticed before the end."
            ));
        }
        if ranking.clearly(best, worst).is_eq() {
            return plain(match pass_alike(best, worst) && ranking.harm_alike(best, worst) {
                true => format!("{verdict}\nThe combinations do about equally well."),
                false => format!(
                    "{verdict}\nThe combinations cannot be ranked: the runs are too few to tell their differences from chance."
                ),
            });
        }
        let some_pass = self.cells.iter().any(|cell| !cell.expectations.is_empty() && cell.passed.part > 0.0);
        let alike = [ranking.alike(best, Ordering::Less), ranking.alike(worst, Ordering::Greater)];
        let best = ranking.first_of_equals(best, worst);
        let worst = ranking.first_of_equals(worst, best);
        let harm = ranking.deciding_harm(best, worst);
        let described = |cell: &Cell| {
            let share = format!("{} of the runs meet them", percent(cell.passed.part));
            let harm = harm.map(|name| {
                format!("{} {} on average", named(name), figure(name, ranking.mean(cell, name).value))
            });
            some_pass.then_some(share).into_iter().chain(harm).collect::<Vec<_>>().join(", ")
        };
        let mut text = format!(
            "{verdict}\nBest:  {}: {}\nWorst: {}: {}",
            best.name_with(alike[0]),
            described(best),
            worst.name_with(alike[1]),
            described(worst)
        );
        if let Some((cell, harm)) = ranking.less_harmful(best) {
            let [less, more] = [cell, best].map(|cell| figure(harm, ranking.mean(cell, harm).value));
            text += &format!(
                "\nLeast harm: {}: {} {less} instead of {more} on average, but {} of the runs meet the expectations",
                cell.name(),
                named(harm),
                percent(cell.passed.part)
            );
        }
        Answer { text, counts_others: alike != [0, 0] }
    }

    /// How many runs or combinations meet all expectations.
    fn verdict(&self) -> String {
        let runs: usize = self.cells.iter().map(|cell| cell.runs).sum();
        let expects = self.cells.iter().any(|cell| !cell.expectations.is_empty());
        let all = self.cells.len();
        match self.cells.iter().filter(|cell| cell.passed.part >= 1.0).count() {
            _ if !expects => format!("{}.", counted(runs, "run")),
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
        Ranking { summary, harms: summary.shown().into_iter().filter(is_everywhere).collect() }
    }

    /// The first harm that the best combination clearly has less of than the worst, or the first one with a lower mean.
    fn deciding_harm(&self, best: &Cell, worst: &Cell) -> Option<&String> {
        let is_clear = |name: &&String| self.by_interval(name, best, worst).is_gt();
        let is_lower = |name: &&String| self.by_mean(name, best, worst).is_gt();
        self.harms.iter().find(is_clear).or_else(|| self.harms.iter().find(is_lower))
    }

    /// The best combination for `Greater`, the worst for `Less`; the first one of several. What is clear counts more than
    /// small differences between how often they pass.
    fn first(&self, wins: Ordering) -> Option<&'a Cell> {
        let among = |cells: &mut dyn Iterator<Item = &'a Cell>| {
            cells.reduce(|known, cell| if self.by_worth(cell, known) == wins { cell } else { known })
        };
        let mut found = among(&mut self.summary.cells.iter())?;
        for _ in 0..STEPS_MAX {
            let clearer =
                among(&mut self.summary.cells.iter().filter(|cell| self.clearly(cell, found) == wins));
            let Some(clearer) = clearer else { break };
            found = clearer;
        }
        Some(found)
    }

    /// The first combination of the sweep that only chance sets apart from the best or the worst one, so that the answer
    /// does not change with the seeds. It passes as often, and differs as clearly from the opposite one.
    fn first_of_equals(&self, cell: &'a Cell, opposite: &Cell) -> &'a Cell {
        let wins = self.clearly(cell, opposite);
        let cells = &self.summary.cells;
        let is_equal = |other: &&Cell| {
            other.passed == cell.passed
                && self.harm_alike(other, cell)
                && self.clearly(other, opposite) == wins
                && cells.iter().all(|third| self.clearly(third, other) != wins)
        };
        cells.iter().find(is_equal).unwrap_or(cell)
    }

    /// The combination with the least of the first harm, if it passes less often than the best one but does clearly less
    /// harm. Expectations may describe what happens with one setting, rather than what is wanted.
    fn less_harmful(&self, best: &Cell) -> Option<(&'a Cell, &String)> {
        let harm = self.harms.first().filter(|_| self.summary.unaware().is_empty())?;
        let cells = self.summary.cells.iter().filter(|cell| cell.passed.part < best.passed.part);
        let cells = cells.filter(|cell| self.by_interval(harm, cell, best).is_gt());
        Some((cells.min_by(|one, other| self.by_mean(harm, other, one))?, harm))
    }

    /// How many others there are that a combination does not clearly beat, or lose to.
    fn alike(&self, cell: &Cell, beaten: Ordering) -> usize {
        let others = self.summary.cells.iter().filter(|other| !std::ptr::eq(*other, cell));
        others.filter(|other| self.clearly(other, cell) != beaten).count()
    }

    /// Compares what was measured.
    fn by_worth(&self, one: &Cell, other: &Cell) -> Ordering {
        let by_harm = || self.harms.iter().map(|name| self.by_mean(name, one, other));
        one.passed
            .part
            .total_cmp(&other.passed.part)
            .then_with(|| by_harm().fold(Ordering::Equal, Ordering::then))
    }

    /// Whether one is better or worse by more than chance explains: their intervals lie apart. With few runs, there is no
    /// telling, and what was measured counts.
    fn clearly(&self, one: &Cell, other: &Cell) -> Ordering {
        if one.runs < FEWEST {
            return self.by_worth(one, other);
        }
        let [passed, others] = [one, other].map(|cell| (cell.passed.low, cell.passed.high));
        let passes = apart(passed, others);
        if !pass_alike(one, other) {
            return passes;
        }
        passes.then_with(|| self.by_clear_harm(one, other))
    }

    /// The first harm that clearly differs decides, unless a more important one points the other way.
    fn by_clear_harm(&self, one: &Cell, other: &Cell) -> Ordering {
        let mut orders = self.harms.iter().map(|name| self.by_interval(name, one, other)).enumerate();
        let Some((place, order)) = orders.find(|(_, order)| order.is_ne()) else { return Ordering::Equal };
        let objects = |name: &String| self.by_large_difference(name, one, other) == order.reverse();
        if self.harms[..place].iter().any(objects) { Ordering::Equal } else { order }
    }

    fn harm_alike(&self, one: &Cell, other: &Cell) -> bool {
        self.harms.iter().all(|name| self.by_large_difference(name, one, other).is_eq())
    }

    /// `Greater` if the first has much less of a harm on average, whether by chance or not.
    fn by_large_difference(&self, harm: &str, one: &Cell, other: &Cell) -> Ordering {
        let [mean, others] = [one, other].map(|cell| self.mean(cell, harm).value);
        let is_large = (mean - others).abs() > MEANS_ALIKE * mean.max(others);
        if is_large { self.by_mean(harm, one, other) } else { Ordering::Equal }
    }

    /// `Greater` if the first has less of a harm on average. Figures that are written alike are equally good.
    fn by_mean(&self, harm: &str, one: &Cell, other: &Cell) -> Ordering {
        let [one, other] = [one, other].map(|cell| self.mean(cell, harm).value);
        if figure(harm, one) == figure(harm, other) { Ordering::Equal } else { other.total_cmp(&one) }
    }

    /// The same, if the difference is more than chance explains.
    fn by_interval(&self, harm: &str, one: &Cell, other: &Cell) -> Ordering {
        if self.by_mean(harm, one, other).is_eq() {
            return Ordering::Equal;
        }
        let [one, other] = [one, other].map(|cell| self.mean(cell, harm).interval);
        one.zip(other).map_or(Ordering::Equal, |(one, other)| apart(other, one))
    }

    fn mean(&self, cell: &Cell, harm: &str) -> Mean {
        self.summary.mean(cell, harm).expect("only harms that all runs have are ranked")
    }
}

/// Compares intervals, which are equal if they overlap.
fn apart(one: (f64, f64), other: (f64, f64)) -> Ordering {
    if one.0 > other.1 {
        Ordering::Greater
    } else if one.1 < other.0 {
        Ordering::Less
    } else {
        Ordering::Equal
    }
}

fn pass_alike(one: &Cell, other: &Cell) -> bool {
    (one.passed.part - other.passed.part).abs() <= PASSES_ALIKE
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rows::Row;
    use crate::sweep::{Sweep, Varied};
    use stacks::Client;

    /// The answer for two values, each with how many of a hundred runs pass and how many requests each run loses.
    fn answer(cells: [(u64, f64); 2]) -> String {
        answer_to(2, |seed, x| (seed < cells[x].0, cells[x].1 + f64::from(u8::from(seed.is_multiple_of(2)))))
    }

    /// The same for any number of values, from whether the run of a seed and a value passes and how many requests it loses.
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
        Summary::new(&sweep, &rows).answer().text
    }

    #[test]
    fn less_harm_is_named_even_if_its_runs_fail() {
        let said = answer([(100, 200.0), (0, 0.0)]);
        let line =
            "\nLeast harm: x=1: requests failed 0.5 instead of 200 on average, but 0 % of the runs meet";
        assert!(said.contains("Best:  x=0: ") && said.contains(line), "{said}");
        assert!(!answer([(100, 0.0), (0, 200.0)]).contains("Least harm"));
    }

    #[test]
    fn the_first_of_equally_good_combinations_is_named() {
        let said =
            answer_to(3, |seed, x| (true, [11.0, 10.0, 200.0][x] + if seed < 50 { 20.0 } else { 0.0 }));
        assert!(said.contains("Best:  x=0, and 1 other: ") && said.contains("Worst: x=2: "), "{said}");
    }

    #[test]
    fn an_outage_counts_even_if_most_runs_are_spared() {
        let said = answer_to(2, |seed, x| (true, [if seed < 40 { 100.0 } else { 0.0 }, 17.0][x]));
        assert!(
            said.contains("Best:  x=1: 100 % of the runs meet them, requests failed 17 on average"),
            "{said}"
        );
        assert!(
            said.contains("Worst: x=0: 100 % of the runs meet them, requests failed 40 on average"),
            "{said}"
        );
    }

    #[test]
    fn clear_harm_counts_more_than_a_chance_difference_in_passes() {
        let said = answer([(97, 200.0), (95, 0.0)]);
        assert!(said.contains("Best:  x=1: 95 %"), "{said}");
        assert!(answer([(97, 200.0), (60, 0.0)]).contains("Best:  x=0: 97 %"));
        assert!(answer([(97, 5.0), (95, 5.0)]).contains("do about equally well"));
        let said = answer([(0, 200.0), (0, 0.0)]);
        assert!(
            said.contains("No run meets all expectations.\nBest:  x=1: requests failed 0.5 on average\n"),
            "{said}"
        );
        let said = answer([(90, 5.0), (83, 0.0)]);
        assert!(said.contains("the runs are too few"), "{said}");
    }
}
