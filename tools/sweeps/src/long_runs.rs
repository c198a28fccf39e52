//! What many long runs say about availability. Outages are rare, so means count here: the median run may have none.
mod nines;
#[cfg(test)]
mod tests;

use reports::document::{Block, Language};
use reports::phrases::joined;
use reports::wording::time::rounded_span;
use sim_core::kernel::{SimDuration, SortIndirect};

use crate::estimates::{OUTLASTS_REPAIR, OVERLAP_SECONDS, OVERLAP_SHARE};
use crate::format::{percent, printable};
use crate::headline::has_sites;
use crate::metrics::{AVAILABILITY, Metric, PERIODIC, Subject, WITHOUT_QUORUM};
use crate::rows::{Row, names};
use crate::statistics::{Mean, Share, float};

/// The most rows of a table, and the most that a sentence names.
const ROWS_MAX: usize = 24;
const LISTED_MAX: usize = 4;
/// An estimate is too uncertain if its confidence interval reaches further than this fraction of the harm to either side.
const RELATIVE_ERROR_MAX: f64 = 0.5;
/// The rule of three: what none of n trials has shown has a chance below 3 / n, with a confidence of 95 %.
const UNSEEN_OVERLAPS: f64 = 3.0;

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
    blocks.extend(settings_table(settings, &quorums).into_iter().flat_map(|table| [table, Block::Gap]));
    blocks.extend(too_few("outages to estimate the availability", &availabilities));
    if quorums.iter().any(|time| time.mean.value > 0.0) {
        blocks.extend(too_few("losses of the quorum to estimate their total time", &quorums));
    }
    if let Some(services) = flagged(settings, OUTLASTS_REPAIR) {
        blocks.push(Block::plain(format!(
            "After some rare failures, {services} stayed down although they were repaired. That time is missing here, so the availability may be much lower."
        )));
    }
    blocks.extend(
        flagged(settings, PERIODIC).map(|services| {
            Block::faint(format!("Meant to exit and restart, and so not listed: {services}."))
        }),
    );
    let has_estimates =
        settings.iter().flat_map(|setting| setting.rows).all(|row| row.figures.contains_key(OVERLAP_SHARE));
    blocks.push(Block::faint(match has_estimates {
        true => "These are means with 95 % confidence intervals. They include rare failures and overlaps, which further runs have sampled.",
        false => "These are means with 95 % confidence intervals. An outage too rare for any of these runs is not in them.",
    }));
    blocks
}

/// The services for which any run has this metric, as a list. None if there are none.
fn flagged(settings: &[Setting<'_>], name: &str) -> Option<String> {
    let keys = names(settings.iter().flat_map(|setting| setting.rows).map(|row| &row.figures));
    let metrics = keys.into_iter().map(|key| Metric::from_key(key)).filter(|metric| metric.name == name);
    let services: Vec<String> =
        metrics.filter_map(|metric| Some(printable(metric.subject?.name()))).collect();
    (!services.is_empty()).then(|| joined(&services, "and"))
}

impl<'a> Setting<'a> {
    fn mean(&self, key: &str) -> Option<Mean> {
        let values: Vec<f64> = self.rows.iter().filter_map(|row| row.figures.get(key).copied()).collect();
        (!values.is_empty()).then(|| Mean::new(&values))
    }

    /// The mean of a metric. Its interval also reaches as far as harmful overlaps could take it that no run has had.
    fn estimate(&'a self, key: &'a str) -> Option<Estimate<'a>> {
        let (metric, mut mean) = (Metric::from_key(key), self.mean(key)?);
        let resolution = self.mean(if metric.name == AVAILABILITY { OVERLAP_SHARE } else { OVERLAP_SECONDS });
        let unseen =
            resolution.map_or(0.0, |resolution| UNSEEN_OVERLAPS * resolution.value / float(self.rows.len()));
        if let Some((low, high)) = &mut mean.interval {
            let reach = (((*high - *low) / 2.0).powi(2) + unseen.powi(2)).sqrt();
            if metric.name == AVAILABILITY {
                *low = mean.value - reach;
            } else {
                *high = mean.value + reach;
            }
        }
        Some(Estimate { setting: &self.name, metric, mean })
    }

    /// The availability of each site or, without sites, of each service, the lowest first.
    fn availabilities(&'a self) -> Vec<Estimate<'a>> {
        let has_sites = self.rows.iter().any(|row| has_sites(row));
        let is_listed = |key: &&String| {
            let metric = Metric::from_key(key);
            metric.name == AVAILABILITY
                && metric.subject.is_some()
                && metric.is_of_site() == has_sites
                && self.mean(&Metric { name: PERIODIC, ..metric }.key()).is_none()
        };
        let keys = names(self.rows.iter().map(|row| &row.figures)).into_iter().filter(is_listed);
        let mut estimates: Vec<_> = keys.filter_map(|key| self.estimate(key)).collect();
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
    fn subject(&self) -> String {
        printable(self.metric.subject.map_or("", Subject::name))
    }

    /// `web`, `managers=3` or `web with managers=3`.
    fn label(&self) -> String {
        let parts = [self.subject(), self.setting.to_owned()];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" with ")
    }

    /// The confidence interval in words. Runs without any harm or overlap give none.
    fn interval(&self, format: impl Fn(f64) -> String) -> String {
        let most = if self.metric.name == AVAILABILITY { 1.0 } else { f64::MAX };
        match self.mean.interval.filter(|(low, high)| low < high || self.metric.harm(self.mean.value) > 0.0) {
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
            estimate.subject(),
            format(estimate.mean.value),
            estimate.interval(format),
        ]
    };
    let subject = match estimates.iter().filter(|estimate| estimate.metric.is_of_site()).count() {
        0 => "service",
        sites if sites == estimates.len() => "site",
        _ => "site or service",
    };
    table(&["settings", subject, "availability", "confidence interval"], estimates.iter().map(row).collect())
}

/// None if there are no objectives, and the quorum was never lost.
fn settings_table(settings: &[Setting<'_>], quorums: &[Estimate<'_>]) -> Option<Block> {
    let was_lost = quorums.iter().any(|time| time.mean.value > 0.0);
    let span = |seconds: f64| rounded_span(SimDuration::from_millis((seconds * 1_000.0) as u64));
    let row = |(setting, quorum): (&Setting<'_>, &Estimate<'_>)| {
        let missed = setting.missed().map(|Share { part, low, high }| {
            format!("{} ({} to {})", percent(part), percent(low), percent(high))
        });
        let [time, interval] =
            if was_lost { [span(quorum.mean.value), quorum.interval(span)] } else { Default::default() };
        vec![setting.name.clone(), missed.unwrap_or_default(), time, interval]
    };
    let header =
        ["settings", "chance of missing an objective", "time without a quorum", "confidence interval"];
    let has_objectives = settings.iter().any(|setting| setting.missed().is_some());
    (was_lost || has_objectives).then(|| table(&header, settings.iter().zip(quorums).map(row).collect()))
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
