//! What many long runs say about availability. Outages are rare, so means count here: the median run may have none.
mod nines;

use reports::document::{Block, Language};
use reports::internal::rounded_span;
use reports::phrases::joined;
use sim_core::internal::SortIndirect;
use sim_core::kernel::{SimDuration, SortedSet};

use crate::format::{percent, printable};
use crate::metrics::{AVAILABILITY, Metric, Subject, WITHOUT_LEADER, WITHOUT_QUORUM};
use crate::rows::Row;
use crate::statistics::{Mean, Share};

/// The most rows of a table, and the most that a sentence names.
const ROWS_MAX: usize = 24;
const LISTED_MAX: usize = 4;
/// An estimate is too uncertain if its confidence interval reaches further than this fraction of the harm to either side.
const RELATIVE_ERROR_MAX: f64 = 0.5;

/// The runs with the same values of the parameters.
pub(crate) struct Setting<'a> {
    /// Empty if there is only one setting.
    pub(crate) name: String,
    pub(crate) rows: &'a [&'a Row],
}

/// The mean of a metric in a setting.
struct Estimate<'a> {
    setting: &'a str,
    metric: Metric<'a>,
    mean: Mean,
}

/// True for the row of a long run.
fn is_long(row: &Row) -> bool {
    row.figures.contains_key(WITHOUT_QUORUM)
}

/// The tables and the chart. Empty unless all settings have long runs.
pub(crate) fn blocks(settings: &[Setting<'_>]) -> Vec<Block> {
    if settings.is_empty()
        || !settings.iter().all(|setting| setting.rows.first().is_some_and(|row| is_long(row)))
    {
        return Vec::new();
    }
    let availabilities: Vec<Estimate<'_>> = settings.iter().flat_map(Setting::availabilities).collect();
    let quorums: Vec<Estimate<'_>> =
        settings.iter().filter_map(|setting| setting.estimate(WITHOUT_QUORUM)).collect();
    let mut blocks = Vec::new();
    if !availabilities.is_empty() {
        blocks.extend([availability_table(&availabilities), Block::Gap]);
    }
    let charted = availabilities.iter().take(ROWS_MAX).map(|estimate| (estimate.label(), estimate.mean));
    if let Some(chart) = nines::chart(&charted.collect::<Vec<_>>()) {
        blocks.extend([Block::Code(Language::Text, chart), Block::Gap]);
    }
    blocks.extend([settings_table(settings, &quorums), Block::Gap]);
    blocks.extend(too_few("outages to estimate the availability", &availabilities));
    // If no fault has ever hit a leader, more seeds would not help.
    if settings
        .iter()
        .filter_map(|setting| setting.estimate(WITHOUT_LEADER))
        .any(|time| time.mean.value > 0.0)
    {
        blocks.extend(too_few("losses of the quorum to estimate their total time", &quorums));
    }
    blocks.push(Block::faint(
        "These are means with 95 % confidence intervals. An outage too rare for any of these runs is not in them.",
    ));
    blocks
}

impl<'a> Setting<'a> {
    fn estimate(&'a self, key: &'a str) -> Option<Estimate<'a>> {
        let values: Vec<f64> = self.rows.iter().filter_map(|row| row.figures.get(key).copied()).collect();
        let metric = Metric::from_key(key);
        (!values.is_empty()).then(|| Estimate { setting: &self.name, metric, mean: Mean::new(&values) })
    }

    /// The availability of each service, the lowest first.
    fn availabilities(&'a self) -> Vec<Estimate<'a>> {
        let is_of_service = |key: &&String| {
            let metric = Metric::from_key(key);
            metric.name == AVAILABILITY && metric.subject.is_some()
        };
        let keys: SortedSet<&String> =
            self.rows.iter().flat_map(|row| row.figures.keys()).filter(is_of_service).collect();
        let mut estimates: Vec<_> = keys.into_iter().filter_map(|key| self.estimate(key)).collect();
        estimates.sort_indirect_by(|left, right| left.mean.value.total_cmp(&right.mean.value));
        estimates
    }

    /// The proportion of runs that miss an expectation. None if there is no expectation.
    fn missed(&self) -> Option<Share> {
        let missed = self.rows.iter().filter(|row| !row.passed).count();
        self.rows.iter().any(|row| !row.expectations.is_empty()).then(|| Share::new(missed, self.rows.len()))
    }
}

impl Estimate<'_> {
    fn service(&self) -> String {
        printable(self.metric.subject.map_or("", Subject::name))
    }

    /// `web`, `managers=3` or `web with managers=3`.
    fn label(&self) -> String {
        let parts = [self.service(), self.setting.to_owned()];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" with ")
    }

    /// The confidence interval in words. Runs without any harm give none.
    fn interval(&self, format: impl Fn(f64) -> String) -> String {
        let most = if self.metric.name == AVAILABILITY { 1.0 } else { f64::MAX };
        match self.mean.interval.filter(|_| self.metric.harm(self.mean.value) > 0.0) {
            Some((low, high)) => [low, high].map(|bound| format(bound.clamp(0.0, most))).join(" to "),
            None => "-".to_owned(),
        }
    }

    fn is_uncertain(&self) -> bool {
        let harm = self.metric.harm(self.mean.value);
        harm <= 0.0
            || self.mean.interval.is_none_or(|(low, high)| (high - low) / 2.0 > RELATIVE_ERROR_MAX * harm)
    }
}

fn availability_table(estimates: &[Estimate<'_>]) -> Block {
    let row = |estimate: &Estimate<'_>| {
        let format = |share| estimate.metric.format(share);
        vec![
            estimate.setting.to_owned(),
            estimate.service(),
            format(estimate.mean.value),
            estimate.interval(format),
        ]
    };
    table(
        &["settings", "service", "availability", "confidence interval"],
        estimates.iter().map(row).collect(),
    )
}

fn settings_table(settings: &[Setting<'_>], quorums: &[Estimate<'_>]) -> Block {
    let span = |seconds: f64| rounded_span(SimDuration::from_millis((seconds * 1_000.0) as u64));
    let row = |(setting, quorum): (&Setting<'_>, &Estimate<'_>)| {
        let missed = setting.missed().map(|Share { part, low, high }| {
            format!("{} ({} to {})", percent(part), percent(low), percent(high))
        });
        vec![setting.name.clone(), missed.unwrap_or_default(), span(quorum.mean.value), quorum.interval(span)]
    };
    let header =
        ["settings", "chance of missing an objective", "time without a quorum", "confidence interval"];
    table(&header, settings.iter().zip(quorums).map(row).collect())
}

/// A table without the columns that are empty.
fn table(header: &[&str], mut rows: Vec<Vec<String>>) -> Block {
    let filled: Vec<usize> =
        (0..header.len()).filter(|column| rows.iter().any(|row| !row[*column].is_empty())).collect();
    let more = (rows.len() > ROWS_MAX).then(|| format!("and {} more", rows.len() - ROWS_MAX));
    rows.truncate(ROWS_MAX);
    let rows = rows.iter().map(|row| filled.iter().map(|column| row[*column].clone()).collect()).collect();
    Block::Table { header: filled.iter().map(|column| header[*column].to_owned()).collect(), rows, more }
}

/// The warning about the estimates that rest on too few events, if there are any.
fn too_few(what: &str, estimates: &[Estimate<'_>]) -> Option<Block> {
    let uncertain = estimates.iter().filter(|estimate| estimate.is_uncertain());
    let mut labels: Vec<String> = uncertain.map(Estimate::label).collect();
    if labels.len() > LISTED_MAX {
        let others = labels.split_off(LISTED_MAX - 1).len();
        labels.push(format!("{others} others"));
    }
    let subject = match labels.first()?.as_str() {
        "" => String::new(),
        _ => format!(" for {}", joined(&labels, "and")),
    };
    Some(Block::plain(format!("There were too few {what}{subject}. Run more seeds.")))
}
