//! The differences between two sweeps with the same seeds: paired tests with a Bonferroni correction.

use reports::document::{Block, terminal};
use reports::phrases::joined;
use reports::{Tone, counted, plural};
use sim_core::kernel::{SortIndirect, SortedSet};

use crate::data_harm;
use crate::estimates;
use crate::format::{Unit, percent, printable};
use crate::headline::{Headline, OUTDATED};
use crate::long_runs::{self, Setting};
use crate::metrics::{
    AVAILABILITY, DOWNTIME, FAILURE_RATE, IMPACTS, JOB_COLUMNS, Metric, REQUESTS_FAILED_THROUGH,
    TIME_TO_DETECT, TIME_TO_HEAL, UNAVAILABLE, UNHEALED, USER_REQUESTS, UTILIZATION_COLUMNS,
};
use crate::outages::outage_counts;
use crate::ranking::{Advantage, Ranking, Verdict};
use crate::results::Results;
use crate::rows::Row;
use crate::statistics::{MIN_SAMPLES, difference_among, paired_means, share_difference_among};
use crate::summary::ties::{AT_RANDOM, TieEffect};
use crate::sweep::TIES_SETTING;

/// How many of the most important metrics are named although they do not differ significantly.
const NAMED_MAX: usize = 3;

/// The title of the share of runs without a failed expectation. A comparison is no test, so they have not passed.
const PASSED: &str = "expectations hold";

/// The rows of both sides, in the order of their seeds.
type Sides<'a> = [&'a [Row]; 2];

/// A value of both sides, paired by seed.
struct Paired<'a> {
    title: String,
    /// None for a proportion of the runs, which is 0 or 1 in each.
    metric: Option<Metric<'a>>,
    pairs: Vec<(f64, f64)>,
}

/// The significant differences between two sweeps with the same seeds, as text. `names` head their columns.
#[must_use]
pub fn compare(names: [&str; 2], rows: [&[Row]; 2]) -> String {
    terminal::text(&comparison(names, rows, None)).to_string()
}

/// The significant differences between two sweeps, as text. A first line says if runs with random ties give other figures.
#[must_use]
pub fn compare_results(names: [&str; 2], results: [&Results; 2]) -> String {
    terminal::text(&results_comparison(names, results)).to_string()
}

/// The content of [`compare_results`].
#[must_use]
pub fn results_comparison(names: [&str; 2], results: [&Results; 2]) -> Vec<Block> {
    let count = results.iter().map(|side| side.seeded_ties.len()).max().unwrap_or(0);
    // A side without such runs breaks ties at random already, or has none.
    let seeded = results.map(|side| match side.seeded_ties.is_empty() {
        true => &side.rows[..count.min(side.rows.len())],
        false => &side.seeded_ties[..],
    });
    let effects = results.map(|side| TieEffect::new(&side.rows, &side.seeded_ties));
    let mut first_rows = results.iter().filter_map(|side| side.rows.first());
    let is_about_ties = first_rows.any(|row| row.parameters.contains_key(TIES_SETTING));
    let remark = TieRemark::new(seeded, &effects).filter(|_| !is_about_ties);
    let rows = results.map(|side| data_harm::with_random_ties(&side.rows, &side.seeded_ties));
    comparison(names, [&rows[0][..], &rows[1][..]], remark)
}

/// The figures that differ if ties are broken at random.
struct TieRemark {
    sentence: String,
    /// True if the sides then differ significantly.
    has_differences: bool,
}

impl TieRemark {
    fn new(seeded: Sides<'_>, effects: &[TieEffect; 2]) -> Option<Self> {
        let (all, _) = pair_up(seeded);
        let is_changed = |paired: &&Paired<'_>| match paired.metric {
            Some(metric) => {
                effects.iter().flat_map(|effect| &effect.metric).any(|change| change.key == metric.key())
            }
            None => paired.title == PASSED && effects.iter().any(|effect| effect.changes_pass_rate),
        };
        let figure = |paired: &Paired<'_>| format!("{} {}", paired.title, paired.means().join(" and "));
        let figures: Vec<String> = all.iter().filter(is_changed).map(figure).collect();
        let tests = all.iter().filter(|paired| paired.differs()).count();
        (!figures.is_empty()).then(|| TieRemark {
            sentence: format!(
                "{AT_RANDOM}: {} ({} seeds). Add `--ties seeded` to compare those runs.",
                printable(&figures.join("; ")),
                seeded[0].len()
            ),
            has_differences: all.iter().any(|paired| paired.significant_row(tests).is_some()),
        })
    }
}

fn comparison(names: [&str; 2], rows: Sides<'_>, ties: Option<TieRemark>) -> Vec<Block> {
    let names = names.map(printable);
    let estimated = rows.map(estimates::for_means);
    let rows = [&estimated[0][..], &estimated[1][..]];
    let runs = rows[0].len();
    let settings = rows.map(|rows| rows.iter().collect::<Vec<_>>());
    let data_harms = names.iter().zip(&settings).filter_map(|(name, rows)| data_harm::warning(name, rows));
    let data_harms: Vec<Block> = data_harms.map(Block::plain).collect();
    if runs < MIN_SAMPLES {
        let too_few =
            Block::plain(format!("Too few seeds: a significance test needs at least {MIN_SAMPLES}."));
        return [too_few].into_iter().chain(data_harms).collect();
    }
    let headline = Headline::new(&settings.concat());
    let ranking = Ranking::new(&headline, &settings);
    let verdict = ranking.verdict(0, 1);
    let decides = |paired: &Paired<'_>| {
        verdict.advantages().iter().any(|advantage| Some(advantage.metric) == paired.metric)
    };
    let (mut all, one_sided) = pair_up(rows);
    all.retain(|paired| decides(paired) || !paired.is_redundant(&headline, rows));
    let tests = all.iter().filter(|paired| paired.differs()).count();
    let mut table = Vec::new();
    let mut insignificant = Vec::new();
    for paired in &all {
        match paired.significant_row(if decides(paired) { ranking.tests } else { tests }) {
            Some(row) => table.push(Vec::from(row)),
            None => insignificant.push(paired),
        }
    }
    let has_no_table = table.is_empty();
    let is_draw = has_no_table && verdict.advantages().is_empty() && data_harms.is_empty();
    let mut blocks = opening(ties, is_draw);
    if !is_draw {
        match headline.is_outdated {
            true => blocks.push(Block::plain(OUTDATED)),
            false => blocks.extend(describe_verdict(&ranking, verdict, &names, rows)),
        }
        blocks.extend(data_harms);
    }

    let named = [0, 1].map(|side| Setting { name: names[side].clone(), rows: &settings[side] });
    let of_long_runs = long_runs::blocks(&named);
    // Over months, every design has an outage.
    blocks.extend(outage_counts(&names, rows).filter(|_| of_long_runs.is_empty()));
    blocks.extend((!of_long_runs.is_empty()).then_some(Block::Gap));
    blocks.extend(of_long_runs);
    if !has_no_table {
        let header = ["", &names[0], &names[1], "difference", "95 % confidence interval"];
        blocks.extend([Block::Gap, Block::table(header, table)]);
    }
    let mut remarks: Vec<String> =
        names.iter().zip(&settings).filter_map(|(name, rows)| headline.never_served(name, rows)).collect();
    remarks.extend(describe_unhealed(&names, rows));
    for (name, only) in names.iter().zip(&one_sided).filter(|(_, only)| !only.is_empty()) {
        remarks.push(format!("Only {name} has: {}.", printable(&only.join(", "))));
    }
    blocks.extend((!has_no_table && !remarks.is_empty()).then_some(Block::Gap));
    blocks.extend(remarks.into_iter().map(Block::plain));
    let others = printable(&describe_insignificant(&insignificant, &headline, has_no_table));
    blocks.extend([Block::Gap, Block::faint(format!("{runs} runs of each with the same seeds. {others}"))]);
    blocks.push(Block::faint(headline.legend().join(" ")));
    blocks
}

/// What comes before the verdict: the effect of ties, and the whole answer if the sides do not differ.
fn opening(ties: Option<TieRemark>, is_draw: bool) -> Vec<Block> {
    let sentences = match (ties, is_draw) {
        (None, true) => vec!["No significant differences.".to_owned()],
        (None, false) => Vec::new(),
        (Some(TieRemark { sentence, has_differences: false }), true) => {
            vec![format!("No significant differences. {sentence}")]
        }
        (Some(TieRemark { sentence, .. }), true) => {
            vec![sentence, "With ties broken by ID, there are no significant differences.".to_owned()]
        }
        (Some(TieRemark { sentence, .. }), false) => vec![sentence],
    };
    sentences.into_iter().map(Block::plain).collect()
}

/// Which side does less harm, and in which metric.
fn describe_verdict(
    ranking: &Ranking,
    verdict: Verdict<'_>,
    names: &[String; 2],
    sides: Sides<'_>,
) -> Vec<Block> {
    let heading = |text: String| Block::Paragraph(Tone::Heading, text);
    let describe = |advantage: Advantage<'_>| format!("{}: {}", names[advantage.winner], advantage.phrase());
    match verdict {
        Verdict::Better(advantage) => {
            let passed = sides.map(|rows| rows.iter().filter(|row| row.passed).count());
            let passes_less = passed[advantage.winner] < passed[1 - advantage.winner];
            let caveat = if passes_less { ", but it meets the expectations less often" } else { "" };
            let label =
                if sides[advantage.winner].iter().any(data_harm::is_in) { "Less bad" } else { "Better" };
            let faster = ranking.latency_drawback(advantage.winner, 1 - advantage.winner);
            let faster = faster.map(|faster| Block::plain(format!("But much faster: {}.", describe(faster))));
            [heading(format!("{label}: {}{caveat}.", describe(advantage)))]
                .into_iter()
                .chain(faster)
                .collect()
        }
        Verdict::TradeOff(advantages) => vec![
            heading("Neither is better in every respect.".to_owned()),
            Block::Nested(advantages.map(|advantage| Block::plain(describe(advantage))).into()),
        ],
        Verdict::TooFewRuns => {
            vec![heading("The runs are too few to say which is better. Try more seeds.".to_owned())]
        }
        Verdict::Similar => {
            vec![heading("Neither is clearly better in availability, downtime or latency.".to_owned())]
        }
    }
}

/// A warning for each side whose runs end before a service has healed, or before a loss is noticed that the other side
/// notices. Its times are missing or cut off, and would look better than they are.
fn describe_unhealed(names: &[String; 2], sides: Sides<'_>) -> Vec<String> {
    fn unhealed(row: &Row) -> impl Iterator<Item = Metric<'_>> {
        let metrics =
            row.figures.iter().filter(|(_, count)| **count > 0.0).map(|(key, _)| Metric::from_key(key));
        metrics.filter(|metric| metric.name == UNHEALED)
    }
    let detects = sides.map(|rows| rows.iter().any(|row| row.figures.contains_key(TIME_TO_DETECT)));
    let mut sentences = Vec::new();
    for (side, (name, rows)) in names.iter().zip(sides).enumerate() {
        let runs = rows.iter().filter(|row| unhealed(row).next().is_some()).count();
        if runs == 0 {
            continue;
        }
        let subjects: SortedSet<String> =
            rows.iter().flat_map(unhealed).filter_map(|metric| Some(metric.subject?.phrase())).collect();
        let subjects: Vec<String> = subjects.into_iter().collect();
        let is_unnoticed = !detects[side] && detects[1 - side];
        sentences.push(format!(
            "With {name}, {} never {} in {runs} of {} runs{}.",
            joined(&subjects, "and"),
            plural(subjects.len() as u64, "heals", "heal"),
            rows.len(),
            if is_unnoticed { ", and the loss of a node is not noticed before the end" } else { "" }
        ));
    }
    if !sentences.is_empty() {
        sentences.push("The sides cannot be ranked by their times: such runs have no time to heal, and their losses go on after the end.".to_owned());
    }
    sentences
}

/// The values that both sides have, the most important first, and for each side what only it has.
fn pair_up(sides: Sides<'_>) -> (Vec<Paired<'_>>, [Vec<String>; 2]) {
    let all_rows = || sides.into_iter().flatten();
    let keys: SortedSet<&String> = all_rows().flat_map(|row| row.figures.keys()).collect();
    let mut keys: Vec<&String> = keys
        .into_iter()
        .filter(|key| {
            !Metric::from_key(key).is_data_harm() && !estimates::is_auxiliary(Metric::from_key(key))
        })
        .collect();
    keys.sort_indirect_by_key(|key| Metric::from_key(key).impact_rank().unwrap_or(IMPACTS.len()));
    let mut all = vec![Paired::proportion(PASSED.to_owned(), sides, &|row| row.passed)];
    let mut one_sided = [Vec::new(), Vec::new()];
    for key in keys {
        let metric = Metric::from_key(key);
        let pairs = pairs(sides, &|row| row.figures.get(key).copied());
        // With a single entry node, the requests that failed through it are all that failed.
        let is_duplicate =
            metric.name == REQUESTS_FAILED_THROUGH && all.iter().any(|other| other.pairs == pairs);
        if pairs.len() >= MIN_SAMPLES && !is_duplicate {
            all.push(Paired { title: metric.title(), metric: Some(metric), pairs });
        }
        let has_it = |row: &Row| row.figures.contains_key(key);
        // That an event never occurs is a result. Other metrics are missing if there is nothing to measure.
        let lacking =
            sides.iter().position(|rows| !rows.iter().any(has_it)).filter(|_| !metric.is_time_to_event());
        if lacking.is_some() && (metric.is_total() || [USER_REQUESTS, FAILURE_RATE].contains(&metric.name)) {
            // The service or the traffic that is missing is named.
            continue;
        }
        if let Some(lacking) = lacking {
            let missing = describe_missing(metric, sides[lacking]);
            if !one_sided[1 - lacking].contains(&missing) {
                one_sided[1 - lacking].push(missing);
            }
        } else if !all_rows().all(has_it) {
            // If every service recovered, a run without a time to heal had nothing to heal.
            let unhealed = Metric { name: UNHEALED, ..metric }.key();
            let has_healed = |row: &Row| row.figures.get(&unhealed).is_some_and(|count| *count <= 0.0);
            let title = match metric.name == TIME_TO_HEAL && all_rows().all(has_healed) {
                true => metric.title_with("something to heal"),
                false => metric.title(),
            };
            all.push(Paired::proportion(format!("runs with {title}"), sides, &has_it));
        }
    }
    (all, one_sided)
}

/// The values of the seeds for which both sides have one.
fn pairs(sides: Sides<'_>, value: &dyn Fn(&Row) -> Option<f64>) -> Vec<(f64, f64)> {
    sides[0].iter().zip(sides[1]).filter_map(|(left, right)| Some((value(left)?, value(right)?))).collect()
}

/// What these rows lack: the whole service or traffic source of a metric, or only the metric.
fn describe_missing(metric: Metric<'_>, rows: &[Row]) -> String {
    let mut keys = rows.iter().flat_map(|row| row.figures.keys());
    match metric.subject {
        Some(subject) if !keys.any(|key| Metric::from_key(key).subject == metric.subject) => subject.phrase(),
        Some(_) | None => metric.title(),
    }
}

/// Names the most important metrics that do not differ significantly, and counts the others.
fn describe_insignificant(insignificant: &[&Paired<'_>], headline: &Headline, is_all: bool) -> String {
    let (main, rest): (Vec<&Paired<'_>>, Vec<_>) =
        insignificant.iter().copied().partition(|paired| paired.is_always_shown(headline));
    let important = rest
        .iter()
        .filter(|paired| paired.metric.and_then(Metric::impact_rank).is_some() && paired.differs());
    let mut parts = Vec::new();
    for paired in main.iter().take(2 * NAMED_MAX).chain(important.take(NAMED_MAX.saturating_sub(main.len())))
    {
        let [left, right] = paired.means();
        parts.push(format!("{} {left} and {right}", paired.title));
    }
    let others = (insignificant.len() - parts.len()) as u64;
    match (parts.is_empty(), others) {
        (true, 0) => String::new(),
        (true, _) if is_all => {
            format!("{} {} compared.", counted(others, "metric"), plural(others, "was", "were"))
        }
        (true, _) => {
            format!(
                "{} {} not differ significantly.",
                counted(others, "other metric"),
                plural(others, "does", "do")
            )
        }
        (false, 0) => format!("No significant difference: {}.", parts.join("; ")),
        (false, _) => {
            format!("No significant difference: {}; {}.", parts.join("; "), counted(others, "other metric"))
        }
    }
}

impl Paired<'_> {
    /// The proportion of runs for which something holds.
    fn proportion(title: String, sides: Sides<'_>, holds: &dyn Fn(&Row) -> bool) -> Self {
        Paired { title, metric: None, pairs: pairs(sides, &|row| Some(f64::from(u8::from(holds(row))))) }
    }

    /// True for availability, latency, any downtime, and the figures of utilization and jobs.
    fn is_always_shown(&self, headline: &Headline) -> bool {
        let Some(metric) = self.metric else { return false };
        let key = metric.key();
        key == headline.availability
            || key == headline.unavailable && self.pairs.iter().any(|(left, right)| left + right > 0.0)
            || Some(key) == headline.latency
            || UTILIZATION_COLUMNS.contains(&metric.name)
            || JOB_COLUMNS.contains(&metric.name)
    }

    /// True if other rows or warnings say the same.
    fn is_redundant(&self, headline: &Headline, sides: Sides<'_>) -> bool {
        let Some(metric) = self.metric else { return false };
        if [&headline.availability, &headline.unavailable].contains(&&metric.key()) {
            return false;
        }
        let downtime = Metric { name: DOWNTIME, ..metric }.key();
        metric.is_total()
            || headline.has_sites && metric.name == AVAILABILITY && !metric.is_of_site()
            || metric.unit() == Unit::Flag
            || [USER_REQUESTS, FAILURE_RATE].contains(&metric.name)
            || metric.name == UNAVAILABLE
                && self.pairs == pairs(sides, &|row| row.figures.get(&downtime).copied())
    }

    fn differs(&self) -> bool {
        self.pairs.iter().any(|(left, right)| left != right)
    }

    fn format(&self, value: f64) -> String {
        self.metric.map_or_else(|| percent(value), |metric| metric.format(value))
    }

    /// The formatted mean of each side.
    fn means(&self) -> [String; 2] {
        paired_means(&self.pairs).map(|mean| self.format(mean))
    }

    /// The table row of this difference, if it is significant after the Bonferroni correction for `tests` tests.
    fn significant_row(&self, tests: usize) -> Option<[String; 5]> {
        let difference = if self.metric.is_some() { difference_among } else { share_difference_among };
        let (difference, low, high) = difference(&self.pairs, tests)?;
        let [left, right] = self.means();
        // Ignore differences that round to zero.
        if low <= 0.0 && high >= 0.0 || left == right {
            return None;
        }
        let signed =
            |value: f64| format!("{}{}", if value > 0.0 { '+' } else { '-' }, self.format(value.abs()));
        Some([
            printable(&self.title),
            left,
            right,
            signed(difference),
            format!("{} to {}", signed(low), signed(high)),
        ])
    }
}
