//! What changes if ties are broken at random, as in a real swarm, instead of by ID.
use std::collections::BTreeMap;

use reports::counted;
use reports::document::Block;
use sim_core::kernel::SortedSet;

use super::Summary;
use crate::format::{percent, printable};
use crate::metrics::Metric;
use crate::ranking::Verdict;
use crate::rows::Row;
use crate::statistics::{difference_among, float, paired_means};

/// Introduces the figures of the second runs.
pub(crate) const AT_RANDOM: &str = "With ties broken at random, as in a real swarm";
/// Means that differ by less than this fraction of the larger one are not worth a mention.
const MEAN_TOLERANCE: f64 = 0.1;

/// The runs of a sweep that break ties at random.
#[derive(Clone, Debug)]
pub(crate) struct RandomTies {
    pub(crate) summary: Summary,
    pub(crate) effect: TieEffect,
    /// True if they have only some of the seeds.
    pub(crate) is_sample: bool,
}

/// How runs with random ties differ from those with the same seeds and ties by ID.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TieEffect {
    /// True if some combination passes more or less often.
    pub(crate) changes_pass_rate: bool,
    /// The most important metric of impact that changes.
    pub(crate) metric: Option<MetricChange>,
}

/// The means of a metric in one combination.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MetricChange {
    pub(crate) key: String,
    parameters: BTreeMap<String, String>,
    by_id: f64,
    seeded: f64,
}

impl TieEffect {
    /// Compares the runs that both have. Both are in the order of their seeds and combinations.
    pub(crate) fn new(by_id: &[Row], seeded: &[Row]) -> Self {
        let seeds: SortedSet<u64> = seeded.iter().map(|row| row.seed).collect();
        let mut passes: BTreeMap<_, i64> = BTreeMap::new();
        let mut samples: BTreeMap<_, Vec<(f64, f64)>> = BTreeMap::new();
        for (by_id, seeded) in by_id.iter().filter(|row| seeds.contains(&row.seed)).zip(seeded) {
            *passes.entry(&by_id.parameters).or_default() +=
                i64::from(seeded.passed) - i64::from(by_id.passed);
            for (key, value) in &by_id.figures {
                let metric = Metric::from_key(key);
                if let (Some(rank), Some(other)) = (metric.impact_rank(), seeded.figures.get(key))
                    && !metric.is_total()
                {
                    samples.entry((rank, key, &by_id.parameters)).or_default().push((*value, *other));
                }
            }
        }
        let changes = samples.iter().filter_map(|((rank, key, parameters), pairs)| {
            let (by_id, seeded) = changed_means(Metric::from_key(key), pairs, samples.len())?;
            Some((
                *rank,
                MetricChange { key: (*key).clone(), parameters: (*parameters).clone(), by_id, seeded },
            ))
        });
        let size = |change: &MetricChange| (change.seeded - change.by_id).abs();
        let most_important = changes.min_by(|(rank, change), (other_rank, other)| {
            rank.cmp(other_rank).then(size(other).total_cmp(&size(change)))
        });
        TieEffect {
            changes_pass_rate: passes.values().any(|difference| *difference != 0),
            metric: most_important.map(|(_, change)| change),
        }
    }
}

/// The means of paired values, if they differ significantly as one of so many tests, or if only random ties ever do harm.
fn changed_means(metric: Metric<'_>, pairs: &[(f64, f64)], tests: usize) -> Option<(f64, f64)> {
    let [by_id, seeded] = paired_means(pairs);
    let is_significant = difference_among(pairs, tests).is_some_and(|(_, low, high)| low > 0.0 || high < 0.0);
    let is_large = (seeded - by_id).abs() > MEAN_TOLERANCE * metric.harm(by_id).max(metric.harm(seeded))
        && metric.is_relevant_difference(by_id, seeded);
    (is_large && (is_significant || metric.harm(by_id) <= 0.0)).then_some((by_id, seeded))
}

impl Summary {
    /// The answer. Its first line and its ranking are those with random ties, where these differ.
    pub(crate) fn answer_with_ties(&self) -> Vec<Block> {
        let Some(random) = &self.random_ties else { return self.answer(self.verdict(), self) };
        let verdict = random.first_line(self);
        // What harms data is not recommended, however well it does with random ties.
        let may_harm_data = match random.summary.best() {
            Some(best) => self.data_harms.contains_key(&best),
            None => !self.data_harms.is_empty(),
        };
        let has_effect = random.effect.changes_pass_rate || random.effect.metric.is_some();
        let luck = self.best().and_then(|best| random.luck_of(best));
        let changes_ranking = luck.is_some() || has_effect && random.summary.best() != self.best();
        if may_harm_data || !changes_ranking {
            return self.answer(verdict, self);
        }
        let mut lines = self.answer(verdict, &random.summary);
        lines.push(Block::line(
            "The ranking uses random ties, as in a real swarm. The table breaks ties by ID.",
        ));
        lines.extend(luck.map(Block::line));
        lines
    }

    /// The number of runs, and the proportion of them that passes.
    fn total(&self) -> (usize, f64) {
        let runs: usize = self.cells.iter().map(|cell| cell.runs).sum();
        let passed: f64 = self.cells.iter().map(|cell| cell.passed.part * float(cell.runs)).sum();
        (runs, passed.round() / float(runs.max(1)))
    }
}

impl RandomTies {
    /// A warning if the combination that is best with ties broken by ID does much worse than another with random ones.
    fn luck_of(&self, best_by_id: usize) -> Option<String> {
        let Summary { cells, ranking, extremes, .. } = &self.summary;
        let [best, _] = (*extremes)?;
        let lucky = cells.get(best_by_id)?.name();
        let (advantage, certainty) = match ranking.verdict(best, best_by_id) {
            Verdict::Better(advantage) => (advantage, "owes"),
            Verdict::TooFewRuns => (ranking.favourite(best, best_by_id)?, "may owe"),
            Verdict::TradeOff(_) | Verdict::Similar => return None,
        };
        (advantage.winner == best).then(|| {
            let (best, phrase) = (cells[best].name(), advantage.phrase());
            format!("There, {lucky} {certainty} its lead to a lucky placement. With random ties, {best} is ahead: {phrase}.")
        })
    }

    fn first_line(&self, by_id: &Summary) -> String {
        if self.effect.changes_pass_rate {
            let (runs, rate) = self.summary.total();
            let rate = match &self.summary.cells[..] {
                [only] => only.pass_rate(),
                _ => percent(rate),
            };
            let runs = counted(runs as u64, "run");
            let by_id = percent(by_id.total().1);
            return format!(
                "{AT_RANDOM}, {rate} of {runs} meet all expectations; with ties broken by ID, {by_id}."
            );
        }
        let Some(MetricChange { key, parameters, by_id: before, seeded }) = &self.effect.metric else {
            return by_id.verdict();
        };
        let metric = Metric::from_key(key);
        let values: Vec<String> = parameters.iter().map(|(name, value)| format!("{name}={value}")).collect();
        let cell = if values.is_empty() { String::new() } else { format!(" with {}", values.join(", ")) };
        let [seeded, before] = [seeded, before].map(|mean| metric.format(*mean));
        let change = printable(&format!("{} {seeded} instead of {before} on average{cell}", metric.title()));
        format!("{} {AT_RANDOM}: {change}.", by_id.verdict())
    }
}
