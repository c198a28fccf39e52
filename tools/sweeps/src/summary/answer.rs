//! The answer of a sweep in a few sentences: whether all is well, and which combinations do best and worst.

use reports::document::Block;
use reports::{Tone, counted};
use sim_core::kernel::{SortIndirect, SortedSet};

use super::standings::End;
use super::{Cell, LISTED_MAX, Summary, alternatives};
use crate::format::{Unit, percent, printable};
use crate::headline::OUTDATED;
use crate::metrics::Metric;
use crate::ranking::Verdict;
use crate::statistics::{MIN_SAMPLES, float};

/// Pass rates that differ by more than this are not similar, even without significance.
const PASS_RATE_TOLERANCE: f64 = 0.05;

impl Summary {
    /// The answer: the given verdict, the ranking of the runs in `ranked`, and which combinations pass or harm data.
    pub(super) fn answer(&self, verdict: String, ranked: &Summary) -> Vec<Block> {
        let Some([best, worst]) = ranked.extremes else { return vec![Block::line("There are no runs.")] };
        let verdict = reports::document::Verdict {
            tone: self.verdict_tone(),
            word: None,
            text: verdict,
            remarks: Vec::new(),
        };
        let mut lines = vec![Block::Verdict(verdict)];
        if ranked.best().is_some() {
            let availability = ranked.mean(&ranked.cells[best], &ranked.headline.availability);
            // Where a service is never available or data is harmed, the least harmful setting is still no good one.
            let is_useless =
                availability.is_some_and(|mean| mean.value <= 0.0) || self.data_harms.contains_key(&best);
            lines.extend(ranked.extremes_lines(
                if is_useless { "Least bad:" } else { "Best: " },
                best,
                worst,
            ));
        } else if self.cells.len() > 1 {
            lines.extend(ranked.why_unranked(best));
        }
        lines.extend(self.passing_line().map(Block::line));
        lines.extend(self.data_lines(best).into_iter().map(|line| Block::Line(Tone::Bad, line)));
        lines
    }

    /// Good if every run meets the expectations, however ties are broken, and bad if none does. Otherwise the words have to decide.
    fn verdict_tone(&self) -> Tone {
        let seeded = self.random_ties.iter().flat_map(|random| &random.summary.cells);
        let rates: Vec<f64> = self.cells.iter().chain(seeded).map(|cell| cell.passed.part).collect();
        if self.has_pass_rate() && rates.iter().all(|rate| *rate >= 1.0) {
            Tone::Good
        } else if rates.iter().all(|rate| *rate <= 0.0) {
            Tone::Bad
        } else {
            Tone::Plain
        }
    }

    /// The index of the best combination, if it is significantly better than the worst.
    pub(super) fn best(&self) -> Option<usize> {
        let [best, worst] = self.extremes?;
        (!self.headline.is_outdated && self.is_nearer(End::Best, best, worst)).then_some(best)
    }

    /// Names the combinations that harm data. The best one comes first, so that it is never left out.
    fn data_lines(&self, best: usize) -> Vec<String> {
        let mut harms: Vec<_> = self.data_harms.iter().collect();
        harms.sort_indirect_by_key(|(cell, _)| **cell != best);
        let mut lines: Vec<String> =
            harms.iter().take(LISTED_MAX).map(|(_, line)| line.trim_end().to_owned()).collect();
        let others: Vec<&Cell> = harms.iter().skip(LISTED_MAX).map(|(cell, _)| &self.cells[**cell]).collect();
        if !others.is_empty() {
            lines.push(format!("Data is also harmed with {}.", alternatives(&others)));
        }
        lines
    }

    /// The combinations whose runs all meet the expectations.
    fn passing(&self) -> Vec<&Cell> {
        self.cells.iter().filter(|cell| cell.passed.part >= 1.0).collect()
    }

    /// Names the combinations that meet the expectations, unless all or none do.
    fn passing_line(&self) -> Option<String> {
        let passing = self.passing();
        let mut robust = passing.clone();
        if let Some(random) = &self.random_ties {
            let with_random_ties: SortedSet<_> =
                random.summary.passing().into_iter().map(|cell| &cell.values).collect();
            robust.retain(|cell| with_random_ties.contains(&cell.values));
        }
        if self.cells.len() == 1 || passing.is_empty() || robust.len() == self.cells.len() {
            return None;
        }
        let ties = match robust.len() {
            0 => ", but not with random ties".to_owned(),
            count if count < passing.len() => {
                format!(". With random ties, only with {}", alternatives(&robust))
            }
            _ => String::new(),
        };
        let caveat =
            if self.expects_trouble { " But the scenario expects something to go wrong." } else { "" };
        Some(format!("Every run meets the expectations with {}{ties}.{caveat}", alternatives(&passing)))
    }

    /// The lines about the best and the worst combination, which differ significantly.
    fn extremes_lines(&self, best_label: &'static str, best: usize, worst: usize) -> Vec<Block> {
        let deciding = if let Verdict::Better(advantage) = self.ranking.verdict(best, worst) {
            Some(advantage)
        } else {
            None
        };
        let as_good = self.equals(End::Best, best);
        let mut as_bad = self.equals(End::Worst, worst);
        as_bad.retain(|cell| as_good.binary_search(cell).is_err());
        let latency = self.headline.latency.as_ref().filter(|key| {
            let means = self.mean(&self.cells[best], key).zip(self.mean(&self.cells[worst], key));
            means.is_some_and(|(best, worst)| {
                Metric::from_key(key).is_relevant_difference(best.value, worst.value)
            })
        });
        let line = |label: &'static str, cell: &Cell, equals: &[usize], side: usize| {
            let deciding = deciding.map(|advantage| (advantage.metric, advantage.means[side]));
            let text =
                format!("{}: {}", cell.name_with(equals.len()), self.describe(cell, latency, deciding));
            Block::Definition(label, text)
        };
        let mut lines = vec![
            line(best_label, &self.cells[best], &as_good, 0),
            line("Worst:", &self.cells[worst], &as_bad, 1),
        ];
        if !as_good.is_empty() {
            let cells: Vec<&Cell> = as_good.iter().map(|cell| &self.cells[*cell]).collect();
            lines.push(Block::line(format!(
                "Not significantly worse than the best: {}.",
                alternatives(&cells)
            )));
        }
        if self.cells[best].runs < MIN_SAMPLES && !deciding.is_some_and(|lead| lead.metric.is_data_harm()) {
            lines.push(Block::line(format!(
                "This may be chance: a significance test needs at least {MIN_SAMPLES} seeds."
            )));
        }
        lines
    }

    /// The pass rate and availability of a combination, its latency if a key is given, and its mean of the metric that decides.
    fn describe(&self, cell: &Cell, latency: Option<&String>, deciding: Option<(Metric<'_>, f64)>) -> String {
        let mut parts = Vec::new();
        if self.cells.iter().any(|cell| !cell.expectations.is_empty() && cell.passed.part > 0.0) {
            parts.push(format!("{} of the runs meet them", percent(cell.passed.part)));
        }
        let keys = [&self.headline.availability].into_iter().chain(latency);
        let mut means: Vec<_> =
            keys.filter_map(|key| Some((Metric::from_key(key), self.mean(cell, key)?.value))).collect();
        let mut flag = None;
        match deciding {
            Some((metric, share)) if metric.unit() == Unit::Flag => {
                let is_telling = share > 0.0 || means.is_empty();
                flag = is_telling.then(|| format!("{} in {} of the runs", metric.title(), percent(share)));
            }
            Some((metric, mean)) if means.iter().all(|(shown, _)| *shown != metric) => {
                means.push((metric, mean))
            }
            Some(_) | None => {}
        }
        let means: Vec<String> = means
            .iter()
            .map(|(metric, mean)| format!("{} {}", metric.title(), metric.format(*mean)))
            .collect();
        if !means.is_empty() {
            parts.push(format!("{} on average", means.join(", ")));
        }
        parts.extend(flag);
        printable(&parts.join(", "))
    }

    /// Why no combination is called better than another. `favourite` has the best means.
    fn why_unranked(&self, favourite: usize) -> Vec<Block> {
        if self.headline.is_outdated {
            return vec![Block::line(OUTDATED)];
        }
        let mut has_doubts = false;
        let mut has_other_pass_rate = false;
        for (index, cell) in self.cells.iter().enumerate() {
            match self.ranking.verdict(favourite, index) {
                Verdict::TradeOff(advantages) => {
                    let sides = advantages.map(|advantage| {
                        Block::line(format!(
                            "{}: {}",
                            self.cells[advantage.winner].name(),
                            advantage.phrase()
                        ))
                    });
                    return vec![
                        Block::line("No combination is best in every respect."),
                        Block::Nested(sides.into()),
                    ];
                }
                Verdict::Better(_) | Verdict::TooFewRuns => has_doubts = true,
                Verdict::Similar => {}
            }
            has_other_pass_rate |=
                (cell.passed.part - self.cells[favourite].passed.part).abs() > PASS_RATE_TOLERANCE;
        }
        let reason = if has_other_pass_rate && self.expects_trouble {
            "the scenario expects something to go wrong, so those that pass may be the worse ones"
        } else if has_doubts || has_other_pass_rate {
            "the runs are too few for significant differences. Try more seeds"
        } else if !self.undetected().is_empty() {
            "with some, the loss of a node is not noticed before the end"
        } else if self.never_served.is_empty() && self.data_harms.is_empty() {
            return vec![Block::line("The combinations do about equally well.")];
        } else {
            "they do about equally badly"
        };
        vec![Block::line(format!("The combinations cannot be ranked: {reason}."))]
    }

    /// How many runs or combinations meet all expectations.
    pub(crate) fn verdict(&self) -> String {
        let runs: usize = self.cells.iter().map(|cell| cell.runs).sum();
        let expects = self.cells.iter().any(|cell| !cell.expectations.is_empty());
        let all = self.cells.len();
        match self.cells.iter().filter(|cell| cell.passed.part >= 1.0).count() {
            _ if self.fails_at_gates => {
                let passed: f64 = self.cells.iter().map(|cell| cell.passed.part * float(cell.runs)).sum();
                let reason = if self.unexpected_harm.is_some() {
                    "harm lasts that no expectation names"
                } else {
                    "something was not tested"
                };
                format!("{} of {} pass: {reason}.", passed.round(), counted(runs as u64, "run"))
            }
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::metrics::{AVAILABILITY, UNAVAILABLE};
    use crate::rows::Row;
    use crate::{Sweep, Varied};
    use stacks::Client;

    /// The answer for two values, each with how many of a hundred runs pass and how many of 1 000 requests each run loses.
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
                figures: [(AVAILABILITY.to_owned(), 1.0 - failed / 1_000.0), (UNAVAILABLE.to_owned(), 0.0)]
                    .into(),
            }
        };
        let rows: Vec<Row> = (0..100)
            .flat_map(|seed| (0..values).map(move |x| (seed, x)))
            .map(|(seed, x)| row(seed, x))
            .collect();
        let answer = reports::document::Section::new(
            reports::document::Topic::Verdict,
            Summary::new(&sweep, &rows).answer_with_ties(),
        );
        reports::formats::document::terminal::sections_text(&[answer], reports::locale::Locale::ENGLISH)
            .to_string()
            .trim_end()
            .to_owned()
    }

    #[test]
    fn less_harm_is_best_even_if_its_runs_fail() {
        let text = answer([(100, 200.0), (0, 0.0)]);
        assert!(
            text.contains("Best:  x=1: 0 % of the runs meet them, availability 99.95 % on average"),
            "{text}"
        );
        assert!(text.ends_with("Every run meets the expectations with x=0."), "{text}");
    }

    #[test]
    fn noise_among_many_combinations_is_no_verdict() {
        let noise = |seed: u64, x: usize| (seed * 31 + x as u64 + 1_000).pow(3) % 10_007 % 100;
        let text = answer_to(30, |seed, x| (true, noise(seed, x) as f64));
        assert!(text.starts_with("All 3000 runs meet all expectations.\nThe combinations "), "{text}");
        assert_eq!(text.lines().count(), 2, "{text}");
    }

    #[test]
    fn the_first_of_equally_good_combinations_is_named() {
        let text =
            answer_to(3, |seed, x| (true, [10.5, 10.0, 200.0][x] + if seed < 50 { 20.0 } else { 0.0 }));
        assert!(text.contains("Best:  x=0, and 1 other: ") && text.contains("Worst: x=2: "), "{text}");
    }

    #[test]
    fn an_outage_counts_even_if_most_runs_are_spared() {
        let text = answer_to(2, |seed, x| (true, [if seed < 40 { 100.0 } else { 0.0 }, 17.0][x]));
        assert!(
            text.contains("Best:  x=1: 100 % of the runs meet them, availability 98.3 % on average"),
            "{text}"
        );
        assert!(
            text.contains("Worst: x=0: 100 % of the runs meet them, availability 96 % on average"),
            "{text}"
        );
    }

    #[test]
    fn clear_harm_counts_more_than_a_chance_difference_in_passes() {
        let text = answer([(97, 200.0), (95, 0.0)]);
        assert!(text.contains("Best:  x=1: 95 %"), "{text}");
        assert!(answer([(97, 5.0), (60, 5.0)]).contains("Best:  x=0: 97 %"));
        assert!(answer([(97, 5.0), (95, 5.0)]).contains("do about equally well"));
        let text = answer([(0, 200.0), (0, 0.0)]);
        assert!(
            text.contains("No run meets all expectations.\nBest:  x=1: availability 99.95 % on average\n"),
            "{text}"
        );
        let text = answer([(90, 5.0), (83, 5.0)]);
        assert!(text.contains("the runs are too few"), "{text}");
    }
}
