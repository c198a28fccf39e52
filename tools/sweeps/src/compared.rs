//! What differs between two sweeps with the same seeds.
use std::collections::BTreeSet;

use crate::rows::Row;
use crate::statistics::{FEWEST, difference_among, share_difference_among};
use crate::summary::HARMS;
use crate::table::{Table, counted, figure, named, percent};

/// Figures without a significant difference that are named all the same, because they matter most.
const NAMED_MAX: usize = 3;

/// A figure of both sides.
struct Compared {
    title: String,
    /// The name of the figure. None: a share of the runs, which is 0 or 1 in each.
    figure: Option<String>,
    pairs: Vec<(f64, f64)>,
}

/// The significant differences between two sweeps with the same seeds.
#[must_use]
pub fn compared(names: [&str; 2], rows: [&[Row]; 2]) -> String {
    let runs = rows[0].len();
    if runs < FEWEST {
        return format!("Too few seeds: differences can only be told from chance with at least {FEWEST}.\n");
    }
    let (all, alone) = collected(rows);
    let differing = all.iter().filter(|compared| compared.pairs.iter().any(|(one, other)| one != other));
    let intervals = differing.count();
    let headings = ["", names[0], names[1], "difference", "95 % interval"];
    let mut table = Table::new(headings.map(str::to_owned).into());
    let mut alike = Vec::new();
    for compared in &all {
        match compared.line(intervals) {
            Some(line) => table.add(line),
            None => alike.push(compared),
        }
    }
    let alone: String = (names.iter().zip(&alone))
        .filter(|(_, figures)| !figures.is_empty())
        .map(|(name, figures)| format!("Only {name} has: {}.\n", figures.join(", ")))
        .collect();
    let answer = if table.is_empty() { "No significant differences.\n".to_owned() } else { table.text() };
    format!(
        "{answer}{alone}\n{runs} runs of each with the same seeds. {}\n",
        without_difference(&alike, table.is_empty())
    )
}

/// The figures of both sides, the most important first, and those that only one side has.
fn collected(rows: [&[Row]; 2]) -> (Vec<Compared>, [Vec<String>; 2]) {
    let pairs = |value: &dyn Fn(&Row) -> Option<f64>| {
        let both = rows[0].iter().zip(rows[1]).filter_map(|(one, other)| Some((value(one)?, value(other)?)));
        both.collect::<Vec<(f64, f64)>>()
    };
    let share = |title: String, holds: &dyn Fn(&Row) -> bool| {
        let pairs = pairs(&|row| Some(f64::from(u8::from(holds(row)))));
        Compared { title, figure: None, pairs }
    };
    let mut all = vec![share("passed".to_owned(), &|row| row.passed)];
    let known: BTreeSet<&String> =
        rows.iter().copied().flatten().flat_map(|row| row.figures.keys()).collect();
    let mut known: Vec<&String> = known.into_iter().collect();
    known.sort_by_key(|name| importance(name));
    let mut alone = [Vec::new(), Vec::new()];
    for name in known {
        let figure = Some(name.clone());
        let pairs = pairs(&|row| row.figures.get(name).copied());
        // With a single entry, the requests that failed through it are all that failed.
        let is_repeated =
            name.starts_with("requests_failed_through") && all.iter().any(|other| other.pairs == pairs);
        if pairs.len() >= FEWEST && !is_repeated {
            all.push(Compared { title: named(name), figure, pairs });
        }
        let has = |row: &Row| row.figures.contains_key(name);
        let sides = rows.map(|rows| rows.iter().any(has));
        // A service that does not heal has no time to heal. Other figures are missing if there is nothing to measure.
        if !name.starts_with("time_to_") && sides.contains(&false) {
            // All that one side has of a service or source is named together.
            let label = label(name);
            let is_unknown = |row: &Row| row.figures.keys().all(|other| self::label(other) != label);
            let other = rows[usize::from(sides[0])];
            let whole = label.filter(|_| other.iter().all(is_unknown));
            let kind = whole.map_or_else(|| named(name), str::to_owned);
            let known = &mut alone[usize::from(sides[1])];
            if !known.contains(&kind) {
                known.push(kind);
            }
        } else if !rows.iter().copied().flatten().all(has) {
            // Unless a service stayed as it was until the end, nothing happened to it.
            let unhealed = name.replace("time_to_heal_seconds", "unhealed_total");
            let healed = |row: &Row| row.figures.get(&unhealed).is_some_and(|count| *count <= 0.0);
            let title = if name.starts_with("time_to_heal") && rows.iter().copied().flatten().all(healed) {
                named(name).replacen("time", "something", 1)
            } else {
                named(name)
            };
            all.push(share(format!("runs with {title}"), &has));
        }
    }
    (all, alone)
}

/// The service or source that a figure is about.
fn label(name: &str) -> Option<&str> {
    let (_, labels) = name.split_once('{')?;
    Some(labels.trim_end_matches('}').split(',').next()?.split_once('=')?.1)
}

/// The place of a figure in the table.
fn importance(name: &str) -> usize {
    let name = name.split('{').next();
    HARMS.iter().position(|harm| Some(*harm) == name).unwrap_or(HARMS.len())
}

/// Names the most important figures that do not differ, and counts the others.
fn without_difference(alike: &[&Compared], is_all: bool) -> String {
    let matters = |compared: &&&Compared| {
        let is_harm = compared.figure.as_deref().is_some_and(|name| importance(name) < HARMS.len());
        is_harm && compared.pairs.iter().any(|(one, other)| one != other)
    };
    let shown: Vec<String> = alike.iter().filter(matters).take(NAMED_MAX).map(|it| it.means()).collect();
    let others = alike.len() - shown.len();
    match (shown.is_empty(), others) {
        (true, 0) => String::new(),
        (true, _) if is_all => format!("{} were compared.", counted(others, "figure")),
        (true, 1) => "1 other figure does not differ significantly.".to_owned(),
        (true, _) => format!("{others} other figures do not differ significantly."),
        (false, 0) => format!("No significant difference: {}.", shown.join("; ")),
        (false, _) => {
            format!("No significant difference: {}; {}.", shown.join("; "), counted(others, "other figure"))
        }
    }
}

impl Compared {
    fn show(&self, value: f64) -> String {
        self.figure.as_ref().map_or_else(|| percent(value), |name| figure(name, value))
    }

    fn both(&self) -> [String; 2] {
        let mean = |value: fn(&(f64, f64)) -> f64| {
            #[expect(clippy::cast_precision_loss, reason = "there are far fewer than 2^53 runs")]
            let count = self.pairs.len().max(1) as f64;
            self.show(self.pairs.iter().map(value).sum::<f64>() / count)
        };
        [mean(|(one, _)| *one), mean(|(_, other)| *other)]
    }

    /// `requests failed (users) 161 and 172`.
    fn means(&self) -> String {
        let [one, other] = self.both();
        format!("{} {one} and {other}", self.title)
    }

    /// The line of a significant difference.
    fn line(&self, intervals: usize) -> Option<Vec<String>> {
        let difference = if self.figure.is_some() { difference_among } else { share_difference_among };
        let (difference, low, high) = difference(&self.pairs, intervals)?;
        let [one, other] = self.both();
        // Nobody notices what is too small to be written.
        if low <= 0.0 && high >= 0.0 || one == other {
            return None;
        }
        let signed = |value: f64| {
            if value > 0.0 { format!("+{}", self.show(value)) } else { format!("-{}", self.show(-value)) }
        };
        let interval = format!("{} to {}", signed(low), signed(high));
        Some(vec![self.title.clone(), one, other, signed(difference), interval])
    }
}
