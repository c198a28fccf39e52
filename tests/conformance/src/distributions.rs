//! Compares the figures of recorded runs with those of simulated ones.
mod statistics;

use std::fmt;
use std::fmt::Write as _;

use self::statistics::{Agreement, Summary};

/// A value that is derived from a run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Figure {
    /// Milliseconds.
    Time(f64),
    Count(i64),
    /// Anything else, as canonical text.
    Text(String),
}

impl Figure {
    /// The value, if it is a time.
    pub(crate) fn time(&self) -> Option<f64> {
        match self {
            Figure::Time(time) => Some(*time),
            Figure::Count(_) | Figure::Text(_) => None,
        }
    }

    /// The value, if it is a time or a count.
    pub(crate) fn number(&self) -> Option<f64> {
        match self {
            Figure::Time(time) => Some(*time),
            Figure::Count(count) => Some(*count as f64),
            Figure::Text(_) => None,
        }
    }
}

impl fmt::Display for Figure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Figure::Time(time) => write!(f, "{time:.1}"),
            Figure::Count(count) => write!(f, "{count}"),
            Figure::Text(text) => f.write_str(text),
        }
    }
}

/// One figure of one group of runs: recorded and simulated.
#[derive(Clone, Debug)]
pub(crate) struct FigureRow {
    name: String,
    recorded: Summary,
    simulated: Summary,
    verdict: Agreement,
}

/// A figure that is known to differ.
#[derive(Clone, Copy, Debug)]
pub struct KnownDifference {
    /// Group and name, as [`DistributionReport::differences`] returns them.
    pub figure: &'static str,
    /// Why it differs.
    pub reason: &'static str,
}

/// The outcome of a comparison.
#[derive(Clone, Debug)]
pub struct DistributionReport {
    groups: Vec<(String, usize, Vec<FigureRow>)>,
    known: &'static [KnownDifference],
    notes: Vec<String>,
}

/// The runs over which a figure is compared.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RunGroup {
    /// Number of recorded runs.
    pub(crate) runs: usize,
    /// Number of simulated runs in which the figure occurs.
    pub(crate) simulated_runs: usize,
    /// Whether the figure has one value per run, so that its absence from a run is significant.
    pub(crate) every_run: bool,
}

impl DistributionReport {
    /// An empty report.
    pub(crate) fn new(known: &'static [KnownDifference]) -> Self {
        DistributionReport { groups: Vec::new(), known, notes: Vec::new() }
    }

    /// Adds a group of recorded runs.
    pub(crate) fn add(&mut self, group: String, runs: usize, rows: Vec<FigureRow>) {
        self.groups.push((group, runs, rows));
    }

    /// Adds a line about something that was not compared.
    pub(crate) fn note(&mut self, note: String) {
        self.notes.push(note);
    }

    /// True if every group has figures, and all of them agree except for the known differences.
    #[must_use]
    pub fn passed(&self) -> bool {
        let compared = !self.groups.is_empty() && self.groups.iter().all(|(_, _, rows)| !rows.is_empty());
        compared && self.differences().iter().all(|figure| self.known(figure).is_some())
    }

    fn known(&self, figure: &str) -> Option<&'static KnownDifference> {
        self.known.iter().find(|known| known.figure == figure)
    }

    /// The figures that differ, as group and name.
    #[must_use]
    pub fn differences(&self) -> Vec<String> {
        let differs = |row: &&FigureRow| row.verdict != Agreement::Agrees;
        let of_group = |(group, _, rows): &(String, usize, Vec<FigureRow>)| -> Vec<String> {
            rows.iter().filter(differs).map(|row| figure(group, row)).collect()
        };
        self.groups.iter().flat_map(of_group).collect()
    }

    /// A table for each group of runs, with minimum, median and maximum of the recorded and simulated values,
    /// and a verdict.
    #[must_use]
    pub fn text(&self) -> String {
        let mut text = String::new();
        for (name, runs, rows) in &self.groups {
            let _ = writeln!(text, "{name} ({runs} recorded runs)");
            let header = ["figure", "recorded min/median/max", "simulated min/median/max", "verdict"];
            let mut table = reports::Table::with_header(header).indent(2).align_right(1..3);
            for FigureRow { name, recorded, simulated, verdict } in rows {
                table.row([
                    name.to_string(),
                    recorded.to_string(),
                    simulated.to_string(),
                    verdict.to_string(),
                ]);
            }
            text.push_str(&table.to_string());
            text.push('\n');
        }
        for note in &self.notes {
            let _ = writeln!(text, "{note}");
        }
        self.tell_differences(&mut text);
        let rows = self.groups.iter().flat_map(|(_, _, rows)| rows);
        let (total, agree) = rows.fold((0, 0), |(total, agree), row| {
            (total + 1, agree + usize::from(row.verdict == Agreement::Agrees))
        });
        let _ = writeln!(text, "{agree} of {total} figures agree");
        text
    }

    /// Writes a line for each figure that differs, with the reason if it is known.
    fn tell_differences(&self, text: &mut String) {
        for figure in self.differences() {
            let _ = match self.known(&figure) {
                Some(known) => writeln!(text, "known: {figure}: {}", known.reason),
                None => writeln!(text, "NEW: {figure}"),
            };
        }
    }
}

fn figure(group: &str, row: &FigureRow) -> String {
    format!("{group}: {}", row.name)
}

/// Compares the recorded values of a figure with the simulated ones of each round. A figure that was never
/// recorded, and that hardly ever occurs in the simulation, gets no row.
pub(crate) fn row(
    name: &str,
    group: RunGroup,
    recorded: Vec<Figure>,
    simulated: Vec<Vec<Figure>>,
) -> Option<FigureRow> {
    let verdict = statistics::verdict(group, &recorded, &simulated);
    if recorded.is_empty() && verdict == Agreement::Agrees {
        return None;
    }
    let all: Vec<Figure> = simulated.into_iter().flatten().collect();
    Some(FigureRow {
        name: name.to_owned(),
        recorded: Summary::of(&recorded),
        simulated: Summary::of(&all),
        verdict,
    })
}
