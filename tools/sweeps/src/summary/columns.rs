//! Chooses the metrics that the tables and charts of a sweep show.

use sim_core::kernel::{SortIndirect, SortedMap};

use super::Summary;
use crate::format::Unit;
use crate::metrics::{
    AVAILABILITY, DOWNTIME, JOB_COLUMNS, LATENCY_P90, Metric, UNAVAILABLE, UTILIZATION_COLUMNS,
};
use crate::ranking::Verdict;

/// Metrics that merely vary fill the main table up to this number.
const COLUMNS_MAX: usize = 3;

impl Summary {
    /// The key of the metric that charts show: the one that sets the best combination apart from the worst, or else the most
    /// important one that varies. None if no metric of impact varies.
    #[must_use]
    pub fn main_metric(&self) -> Option<String> {
        self.deciding_metric().or_else(|| self.varying_metrics().into_iter().next())
    }

    /// The keys of the main table: availability, downtime if there is any, latency, and what else differs most.
    pub(super) fn impact_columns(&self) -> Vec<String> {
        let headline = &self.headline;
        let maximum = |key: &String| {
            self.cells.iter().filter_map(|cell| Some(cell.figures.get(key)?.max)).reduce(f64::max)
        };
        let mut columns = Vec::new();
        columns.extend(maximum(&headline.availability).map(|_| headline.availability.clone()));
        if maximum(&headline.unavailable).is_some_and(|time| time > 0.0) {
            columns.push(headline.unavailable.clone());
        }
        columns.extend(headline.latency.clone());
        let has_own_table = |key: &String| JOB_COLUMNS.contains(&Metric::from_key(key).name);
        columns.extend(self.main_metric().filter(|key| !columns.contains(key) && !has_own_table(key)));
        for key in self.varying_metrics() {
            if columns.len() < COLUMNS_MAX && !columns.contains(&key) {
                columns.push(key);
            }
        }
        columns
    }

    /// The keys of each further table: one of utilization, and one of jobs.
    pub(super) fn workload_columns(&self) -> Vec<Vec<String>> {
        let keys = |names: &[&str]| -> Vec<String> {
            names.iter().flat_map(|name| self.headline.metrics(name)).map(Metric::key).collect()
        };
        [keys(&UTILIZATION_COLUMNS), keys(&JOB_COLUMNS)]
            .into_iter()
            .filter(|columns| !columns.is_empty())
            .collect()
    }

    /// The key of the metric in which the best combination beats the worst, if it has a distribution to show.
    fn deciding_metric(&self) -> Option<String> {
        let [best, worst] = self.extremes?;
        let Verdict::Better(advantage) = self.ranking.verdict(best, worst) else { return None };
        (advantage.metric.unit() != Unit::Flag).then(|| advantage.metric.key())
    }

    /// The keys of the metrics of impact that vary. Those whose means differ between cells come first, then the most
    /// important ones, and among services the one that differs most.
    fn varying_metrics(&self) -> Vec<String> {
        let mut ranges: SortedMap<&String, (f64, f64)> = SortedMap::new();
        for (key, spread) in self.cells.iter().flat_map(|cell| &cell.figures) {
            let (min, max) = ranges.entry(key).or_insert((spread.min, spread.max));
            (*min, *max) = (min.min(spread.min), max.max(spread.max));
        }
        let mut columns = Vec::new();
        for (key, (min, max)) in ranges {
            let metric = Metric::from_key(key);
            let is_shown = match metric.name {
                AVAILABILITY => *key == self.headline.availability,
                UNAVAILABLE | DOWNTIME => *key == self.headline.unavailable || self.headline.is_outdated,
                LATENCY_P90 => {
                    Some(key) == self.headline.latency.as_ref() && metric.is_relevant_difference(min, max)
                }
                _ => true,
            };
            let Some(rank) = metric.impact_rank().filter(|_| is_shown && min < max) else { continue };
            let means = || self.cells.iter().filter_map(|cell| Some(self.mean(cell, key)?.value));
            let difference = means().fold(f64::MIN, f64::max) - means().fold(f64::MAX, f64::min);
            columns.push(((difference <= 0.0, rank), difference, key));
        }
        columns.sort_indirect_by(|(order, difference, _), (other_order, other_difference, _)| {
            order.cmp(other_order).then(other_difference.total_cmp(difference))
        });
        columns.into_iter().map(|(.., key)| key.clone()).collect()
    }
}
