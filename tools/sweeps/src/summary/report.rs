//! The summary of a sweep as a document, from which its text and its page are written.
use reports::document::terminal::{self, sections_text};
use reports::document::{Block, Document, Section, Topic};
use reports::formats::untested::{UNTESTED_MAX, nothing_untested, untested_topic};
use reports::locale::Locale;
use reports::{Table, Tone, counted, say};
use scenarios::shell::quote_for_terminal;
use sim_core::kernel::SortIndirect;

use super::{Cell, LINES_MAX, LISTED_MAX, Summary, alternatives};
use crate::format::{COLUMN_GAP, percent, printable};
use crate::metrics::Metric;

/// Sweeps have no other language.
const LOCALE: Locale = Locale::ENGLISH;

impl Summary {
    /// The answer in one sentence, a table of the cells, and how to repeat the worst runs.
    #[must_use]
    pub fn text(&self) -> String {
        sections_text(&self.sections(), LOCALE).to_string()
    }

    /// The document for its page: the sections of its text, and these charts.
    pub(crate) fn report(&self, charts: Vec<Block>) -> Document {
        let mut sections = vec![
            Section::new(Topic::Assumptions, vec![Block::line(say!(LOCALE, "report-simulated"))]),
            Section::new(Topic::Charts, charts),
        ];
        sections.extend(self.sections());
        sections.extend(self.untested.is_empty().then(|| nothing_untested(LOCALE)));
        let runs: usize = self.cells.iter().map(|cell| cell.runs).sum();
        let mut setup = counted(runs as u64, "run");
        if self.cells.len() > 1 {
            setup += &format!(" of {} combinations", self.cells.len());
        }
        let name =
            if self.is_piped() { "Sweep".to_owned() } else { format!("Sweep of {}", printable(&self.label)) };
        Document { setup, ..Document::new(name, sections.into_iter().map(Block::Section).collect()) }
    }

    fn sections(&self) -> Vec<Section> {
        let lines =
            |topic, lines: Vec<String>| Section::new(topic, lines.into_iter().map(Block::line).collect());
        let mut sections = vec![
            Section::new(Topic::Verdict, self.answer_with_ties()),
            lines(
                Topic::Caveats,
                self.unexpected_harm.iter().cloned().chain(self.never_served_lines()).collect(),
            ),
        ];
        sections.extend(untested_topic(&self.untested, UNTESTED_MAX, LOCALE));
        let mut results = vec![Block::Gap];
        results.extend(if self.of_long_runs.is_empty() { self.tables() } else { self.long_run_parts() });
        results.extend(self.headline.legend().into_iter().map(Block::faint_line));
        let without_effect =
            |name| format!("{name} makes no difference: the runs are the same with all its values.");
        sections.extend([
            Section::new(Topic::Results, results),
            lines(Topic::Assumptions, Vec::from_iter(self.length.clone())),
            lines(Topic::Results, self.objective_hint().into_iter().chain(self.undetected_line()).collect()),
            lines(Topic::Assumptions, self.assumption_lines()),
            lines(Topic::Results, self.without_effect.iter().map(without_effect).collect()),
            Section::new(Topic::Failures, self.failures()),
            Section::new(Topic::WorstRuns, self.worst_runs()),
        ]);
        sections
    }

    fn never_served_lines(&self) -> Vec<String> {
        let mut lines: Vec<String> =
            self.never_served.iter().take(LISTED_MAX).map(|line| line.trim_end().to_owned()).collect();
        if self.never_served.len() > LISTED_MAX {
            let others = counted((self.never_served.len() - LISTED_MAX) as u64, "other combination");
            lines.push(format!("A service never served with {others} too."));
        }
        lines
    }

    fn undetected_line(&self) -> Option<String> {
        let undetected = self.undetected();
        (!undetected.is_empty())
            .then(|| format!("With {}, the lost node goes unnoticed.", alternatives(&undetected)))
    }

    /// How ties were broken, and what was assumed about a stack or a dump.
    fn assumption_lines(&self) -> Vec<String> {
        let mut lines = Vec::new();
        if self.has_fixed_placement {
            lines.push("All runs place tasks alike. Real swarms choose among equal nodes at random: remove `ties: by-id`, or add `--ties seeded`.".to_owned());
        }
        if let Some(random) = self.random_ties.as_ref().filter(|random| random.is_sample) {
            let seeds = random.summary.cells.first().map_or(0, |cell| cell.runs);
            lines.push(format!("Only the first {seeds} seeds were also run with random ties."));
        }
        lines.extend(self.assumptions.iter().cloned());
        lines
    }

    /// The tables of long runs. Their code is a chart made of characters, instead of which a page has SVG.
    fn long_run_parts(&self) -> Vec<Block> {
        let part = |block: &Block| match matches!(block, Block::Code(..)) {
            true => Block::TerminalOnly(terminal::text(std::slice::from_ref(block))),
            false => block.clone(),
        };
        self.of_long_runs.iter().map(part).collect()
    }

    /// The tables of pass rates and metrics, with their legend.
    fn tables(&self) -> Vec<Block> {
        let workloads = self.workload_columns();
        let columns = self.impact_columns();
        const MEDIANS: &str = "with their median and the middle 90 % of the runs";
        let rate = self.rate_title();
        let legend = match (self.has_pass_rate(), columns.is_empty() && workloads.is_empty()) {
            (true, true) => format!("`{rate}` is shown with its 95 % confidence interval."),
            (true, false) => {
                format!("`{rate}` is shown with its 95 % confidence interval, the other columns {MEDIANS}.")
            }
            (false, true) => "The scenario has no expectations, and no metric of harm varies.".to_owned(),
            (false, false) => format!("The scenario has no expectations. Metrics are shown {MEDIANS}."),
        };
        let mut parts = Vec::new();
        if self.has_pass_rate() || !columns.is_empty() {
            parts.extend([Block::Grid(self.table(&columns, self.has_pass_rate())), Block::Gap]);
        }
        for columns in &workloads {
            parts.extend([Block::Grid(self.table(columns, false)), Block::Gap]);
        }
        parts.push(Block::faint_line(legend));
        parts
    }

    /// The heading of the share of runs that have not failed.
    fn rate_title(&self) -> &'static str {
        if self.is_exploration { "held" } else { "passed" }
    }

    /// A row for each cell, with the metrics of these keys.
    fn table(&self, columns: &[String], has_pass_rate: bool) -> Table {
        let parameters =
            self.cells.iter().take(1).flat_map(|cell| &cell.values).map(|(name, _)| printable(name));
        let random =
            self.random_ties.as_ref().filter(|random| has_pass_rate && random.effect.changes_pass_rate);
        let rate = self.rate_title();
        let rates =
            [has_pass_rate.then(|| rate.to_owned()), random.map(|_| format!("{rate} with random ties"))];
        let titles = columns.iter().map(|key| printable(&Metric::from_key(key).title()));
        let header = parameters.chain(rates.into_iter().flatten()).chain(titles);
        let mut table = Table::with_header(header).gap(COLUMN_GAP);
        for (index, cell) in self.cells.iter().enumerate() {
            let mut row: Vec<_> =
                cell.values.iter().map(|(_, value)| (Tone::Plain, printable(value))).collect();
            let seeded = random.and_then(|random| random.summary.cells.get(index));
            for rated in [has_pass_rate.then_some(cell), seeded].into_iter().flatten() {
                row.push((if rated.passed.part < 1.0 { Tone::Bad } else { Tone::Good }, rated.pass_rate()));
            }
            row.extend(columns.iter().map(|key| (Tone::Plain, cell.distribution(key))));
            table.toned_row(row);
        }
        table
    }

    /// The expectations that do not always hold, with the cells in which they do not, by ascending pass rate.
    fn failures(&self) -> Vec<Block> {
        let mut failures = Vec::new();
        for cell in &self.cells {
            let failing = cell.expectations.iter().filter(|(_, share)| share.part < 1.0);
            failures.extend(failing.map(|(expectation, share)| (share.part, cell, expectation)));
        }
        failures.sort_indirect_by(|(rate, ..), (other_rate, ..)| rate.total_cmp(other_rate));
        let mut table = Table::with_header(["pass rate", "settings", "expectation"]).gap(COLUMN_GAP);
        for (rate, cell, expectation) in failures.iter().take(LINES_MAX) {
            table.row([percent(*rate), cell.name(), printable(expectation)]);
        }
        if failures.len() > LINES_MAX {
            table.line(format!("and {} more in summary.csv", failures.len() - LINES_MAX));
        }
        if table.is_empty() { Vec::new() } else { vec![Block::Gap, Block::Grid(table)] }
    }

    /// The commands that repeat the worst runs.
    fn worst_runs(&self) -> Vec<Block> {
        let mut commands: Vec<Block> =
            self.cells.iter().take(LINES_MAX).map(|cell| Block::Command(self.command(cell))).collect();
        if self.cells.len() > LINES_MAX {
            commands.push(Block::line("and so on: summary.csv has them all"));
        }
        let expects = self.cells.iter().any(|cell| !cell.expectations.is_empty());
        let mut order = Vec::new();
        order.extend((!self.data_harms.is_empty()).then(|| "harm to data".to_owned()));
        order.extend(expects.then(|| "failed expectations".to_owned()));
        order.extend(self.main_metric().map(|key| Metric::from_key(&key).title()));
        let order =
            if order.is_empty() { String::new() } else { format!(", by {}", order.join(", then by ")) };
        let each = if self.cells.len() > 1 { " of each setting" } else { "" };
        let mut parts = vec![
            Block::Gap,
            Block::line(format!("The worst run{each}{}:", printable(&order))),
            Block::Nested(commands),
        ];
        if self.is_piped() {
            parts
                .push(Block::line("The input came from a pipe: save it, and put its path in place of FILE."));
        }
        parts
    }

    /// The command that repeats the worst run of a cell.
    fn command(&self, cell: &Cell) -> String {
        let looks_like_flag = self.label.starts_with('-') && !self.is_piped();
        let scenario = if looks_like_flag { format!("./{}", self.label) } else { self.label.clone() };
        let mut command = format!(
            "swarm-sim run {}{}",
            if self.is_stack { "--stack " } else { "" },
            quote_for_terminal(&scenario)
        );
        for word in &self.flags {
            command += &format!(" {}", quote_for_terminal(word));
        }
        command += &format!(" --seed {}", cell.worst);
        for (name, value) in &cell.values {
            command += &format!(" --set {}", quote_for_terminal(&format!("{name}={value}")));
        }
        if self.is_piped() { command + " < FILE" } else { command }
    }

    fn is_piped(&self) -> bool {
        self.label == "-"
    }
}
