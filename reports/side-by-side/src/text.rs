//! The comparison for a terminal: the verdict, the metrics, the story in two columns, the trials, and what was assumed.
mod story;

use reports::phrases::wrap;
use reports::{Table, Text, Tone, on_one_line};
use sim_core::kernel::{SimDuration, SimTime, SortIndirect};

use crate::trials::Trial;
use crate::words::{System, span, time};
use crate::{Comparison, Measure, Metric, Value, metrics};

/// Longer lines are hard to read.
const WIDTH_MAX: usize = 140;
const WIDTH_MIN: usize = 40;
const GAP: usize = 3;
const METRICS_MAX: usize = 16;
const NAMES_IN_LABEL_MAX: usize = 24;
const EFFECTS_MAX: usize = 4;
const CHART_STEPS: u64 = 18;
/// The most rows of the table without `--details`.
const BRIEF_METRICS_MAX: usize = 6;
const FROM_SOURCE: &str = "Its kubelet and kube-proxy follow the source code, not recordings.";

fn paragraph(text: &mut Text, tone: Tone, words: &str, columns: usize) {
    for line in wrap(words, columns, 2) {
        text.push(tone, line);
        text.end_line();
    }
}

impl Comparison {
    /// The comparison for a terminal with this many columns: the verdict, the main metrics and the story in brief. With fewer than 90, both stories share one column.
    #[must_use]
    pub fn text(&self, columns: usize) -> Text {
        let mut text = Text::new();
        let columns = columns.clamp(WIDTH_MIN, WIDTH_MAX);
        text.end_line();
        if !self.translation.gaps.withholds_all() {
            paragraph(&mut text, Tone::Heading, &self.verdict(), columns);
        }
        if let Some(caveat) = self.placement_caveat().filter(|_| !self.differences().is_empty()) {
            paragraph(&mut text, Tone::Plain, &caveat, columns);
        }
        self.write_warnings(&mut text, columns);
        if self.has_figures() {
            text.end_line();
            self.write_metrics(&mut text);
        }
        if self.has_details {
            self.write_chart(&mut text, columns);
        }
        if self.has_figures() || self.has_details {
            text.end_line();
            self.write_story(&mut text, columns);
        }
        text.end_line();
        for trial in &self.trials {
            paragraph(&mut text, Tone::Plain, &on_one_line(&self.describe_trial(trial)), columns);
        }
        if self.ended() > self.planned_end && (self.has_details || self.has_figures()) {
            let planned = time(self.planned_end);
            let ended = time(self.ended());
            let words = format!("Both run on after {planned}, until they have settled at {ended}.");
            paragraph(&mut text, Tone::Faint, &words, columns);
        }
        text.append(self.assumptions(columns));
        text
    }

    /// What has no figures, what was assumed and what was not translated, for a terminal with this many columns.
    #[must_use]
    pub fn notes(&self, columns: usize) -> Text {
        let mut text = Text::new();
        self.write_warnings(&mut text, columns.clamp(WIDTH_MIN, WIDTH_MAX));
        text.append(self.assumptions(columns));
        text
    }

    fn write_warnings(&self, text: &mut Text, columns: usize) {
        for warning in self.withheld().into_iter().chain(self.second_writer_warning()) {
            paragraph(text, Tone::Bad, &warning, columns);
        }
    }

    /// A warning if Kubernetes owes its figures to surplus containers of a service with data.
    pub(crate) fn second_writer_warning(&self) -> Option<String> {
        let had_surplus = |name: &&String| {
            self.kubernetes.services.get(*name).is_some_and(|run| !run.is_job && run.had_surplus())
        };
        let names: Vec<String> = self.translation.writers.iter().filter(had_surplus).cloned().collect();
        names.first()?;
        Some(on_one_line(&format!(
            "Do not copy this for {}: Kubernetes ran an old and a new container at the same time. Volumes are not simulated, \
             and two writers can damage real data.",
            reports::phrases::list(names)
        )))
    }

    /// The notes without their warnings.
    #[doc(hidden)]
    #[must_use]
    pub fn assumptions(&self, columns: usize) -> Text {
        let mut text = Text::new();
        let columns = columns.clamp(WIDTH_MIN, WIDTH_MAX);
        let [assumed, left_out] = [&self.translation.assumed, &self.translation.left_out]
            .map(|notes| notes.phrases(self.has_details).join("; "));
        if self.has_details {
            let words = format!("Assumed for Kubernetes: {assumed}; defaults for the rest. {FROM_SOURCE}");
            paragraph(&mut text, Tone::Faint, &words, columns);
            if !left_out.is_empty() {
                paragraph(&mut text, Tone::Faint, &format!("Not translated: {left_out}."), columns);
            }
            return text;
        }
        let lists = [("Assumed for Kubernetes", assumed), ("Not translated", left_out)];
        let lists = lists.iter().filter(|(_, list)| !list.is_empty() && self.has_figures());
        let lists: String = lists.map(|(title, list)| format!("{title}: {list}. ")).collect();
        paragraph(&mut text, Tone::Faint, &format!("{lists}`--details` has the rest."), columns);
        text
    }

    /// The service that loses the most replica time in either system, if that is at least a second.
    fn worst_service(&self) -> Option<&String> {
        let lost = |value: &Value| if let Value::Time(time) = value { *time } else { SimDuration::ZERO };
        let metrics = self.metrics.iter().filter(|metric| {
            metric.measure == Measure::ReplicaTimeLost && metric.kubernetes != Value::NotSimulated
        });
        let worst =
            metrics.map(|metric| (lost(&metric.swarm).max(lost(&metric.kubernetes)), &metric.subject)).max();
        worst.filter(|(lost, _)| lost.as_secs() > 0).map(|(_, name)| name)
    }

    /// Writes how many replicas serve over time, for the service that loses the most.
    fn write_chart(&self, text: &mut Text, columns: usize) {
        let Some(name) = self.worst_service() else { return };
        let (Some(swarm), Some(kubernetes)) =
            (self.swarm.services.get(name), self.kubernetes.services.get(name))
        else {
            return;
        };
        let first_loss =
            [swarm, kubernetes].iter().filter_map(|run| run.lost.0.first()).map(|(time, _)| *time).min();
        let digits = swarm.desired.0.iter().map(|(_, desired)| desired.to_string().len()).max().unwrap_or(1);
        let cells_max = CHART_STEPS.min(((columns - 14) / (digits + 1)) as u64).max(1);
        let from = first_loss.unwrap_or_default().since(SimTime::ZERO).as_secs();
        let length = self.ended().since(SimTime::from_secs(from)).as_secs().max(1);
        // Each cell spans a round number of seconds, or else whole minutes.
        let round_step = [1, 2, 5, 10, 20, 30, 60].into_iter().find(|step| step * cells_max >= length);
        let step = round_step.unwrap_or_else(|| length.div_ceil(cells_max * 60) * 60);
        text.end_line();
        let step_words = span(SimDuration::from_secs(step));
        let from_words = time(SimTime::from_secs(from));
        paragraph(
            text,
            Tone::Plain,
            &format!("Replicas of {name} that serve, the fewest in each {step_words} from {from_words} on"),
            columns,
        );
        for (system, run) in [("Swarm", swarm), ("Kubernetes", kubernetes)] {
            text.plain(format!("  {system:10} "));
            for second in (0..length.div_ceil(step)).map(|cell| from + cell * step) {
                let begins = SimTime::from_secs(second);
                let ends = SimTime::from_secs(second + step);
                let fewest = run.serving.lowest(begins, ends);
                let tone = if fewest < run.desired.lowest(begins, ends) { Tone::Bad } else { Tone::Faint };
                text.push(tone, format!(" {fewest:>digits$}"));
            }
            text.end_line();
        }
    }

    /// True if the table of `--details` shows a metric: mostly if it differs and does not repeat another row.
    fn is_in_detailed_table(&self, metric: &Metric) -> bool {
        let is_single = self.swarm.services.len() == 1;
        let same_as =
            |measure| self.metric(measure, &metric.subject).is_some_and(|other| other.has_values_of(metric));
        let differs = metric.swarm.to_string() != metric.kubernetes.to_string();
        match metric.measure {
            _ if metric.kubernetes == Value::NotSimulated => false,
            Measure::RequestsLost | Measure::Completions | Measure::TimeToUpdate => true,
            Measure::ServingAtEnd | Measure::PerNode if is_single => true,
            Measure::RequestsSent | Measure::ReplicaTimeLost => false,
            Measure::PerNode => metric.swarm.differs(&metric.kubernetes),
            Measure::Starts => differs && !same_as(Measure::Created),
            Measure::Downtime => differs && !same_as(Measure::TimeToHeal),
            Measure::FewestServing => differs && !same_as(Measure::ServingAtEnd),
            Measure::TimeToHeal | Measure::MostAtOnce | Measure::Created | Measure::ServingAtEnd => differs,
        }
    }

    /// Writes the table of the metrics that differ, and for a single service also how it ends.
    fn write_metrics(&self, text: &mut Text) {
        let is_single = self.swarm.services.len() == 1;
        let mut shown: Vec<&Metric> = if self.has_details {
            self.metrics.iter().filter(|metric| self.is_in_detailed_table(metric)).collect()
        } else {
            self.main_metrics()
        };
        // Where replicas run matters least.
        shown.sort_indirect_by_key(|metric| !is_single && metric.measure == Measure::PerNode);
        let rows_max = if self.has_details { METRICS_MAX } else { BRIEF_METRICS_MAX };
        let mut table = Table::new().indent(2).gap(GAP).align_right(2..4);
        table.toned_row(["", "", "Swarm", "Kubernetes"].map(|cell| (Tone::Heading, cell.to_owned())).into());
        for metric in shown.iter().take(rows_max) {
            let (label, legend) = self.label(metric);
            let [swarm, kubernetes] = System::BOTH.map(|system| self.cell(metric, system));
            table.row([label, on_one_line(&metric.subject), swarm, kubernetes]);
            if let Some(legend) = legend {
                table.line(legend);
            }
        }
        if shown.len() > rows_max {
            let hint = if self.has_details { ", which --format json has" } else { "" };
            table.line(format!("and {} more{hint}", shown.len() - rows_max));
        }
        if shown.is_empty() {
            return text.plain("No metric differs.\n");
        }
        text.append(table.to_text());
    }

    /// True if a metric shows something that the users of a service would notice.
    fn is_noticeable(&self, metric: &Metric) -> bool {
        match metric.measure {
            Measure::RequestsLost => metric.kubernetes != Value::NotSimulated,
            Measure::Created
            | Measure::PerNode
            | Measure::Starts
            | Measure::ReplicaTimeLost
            | Measure::MostAtOnce
            | Measure::RequestsSent => false,
            Measure::FewestServing => self.swarm.services.len() == 1 && self.is_significant(metric),
            Measure::TimeToUpdate if [&metric.swarm, &metric.kubernetes] == [&Value::Unfinished; 2] => true,
            // A long outage is news even if both systems have it.
            Measure::TimeToHeal => {
                let is_long = [&metric.swarm, &metric.kubernetes]
                    .map(|value| value.differs(&Value::Time(SimDuration::ZERO)));
                self.is_significant(metric)
                    || is_long == [true; 2]
                        && metric.kubernetes != Value::NotSimulated
                        && !self.keeps_failing(&metric.subject)
            }
            Measure::TimeToUpdate | Measure::Downtime | Measure::Completions | Measure::ServingAtEnd => {
                self.is_significant(metric)
            }
        }
    }

    /// The rows of the brief table: the metrics of the verdict, or how the services end if none differs, and then
    /// the other noticeable metrics.
    fn main_metrics(&self) -> Vec<&Metric> {
        let mut main = self.differences();
        let others: Vec<&Metric> = self
            .metrics
            .iter()
            .filter(|metric| self.is_noticeable(metric) && !main.contains(metric))
            .collect();
        if main.is_empty() && self.placement_caveat().is_none() {
            let is_end =
                |metric: &&Metric| matches!(metric.measure, Measure::ServingAtEnd | Measure::Completions);
            main.extend(
                self.metrics.iter().filter(is_end).filter(|metric| metric.kubernetes != Value::NotSimulated),
            );
        }
        main.extend(others);
        main
    }

    /// The label of a row, and the legend that it needs.
    fn label(&self, metric: &Metric) -> (String, Option<String>) {
        if metric.measure == Measure::TimeToHeal && self.is_shortfall_from_update(&metric.subject) {
            return ("replica missing".to_owned(), None);
        }
        let label = metric.measure.names().1.to_owned();
        let hosts = self.hosts(&metric.subject);
        let names = on_one_line(&hosts.join("/"));
        match metric.measure == Measure::PerNode && (1..=metrics::NODES_LISTED_MAX).contains(&hosts.len()) {
            true if names.len() <= NAMES_IN_LABEL_MAX => (format!("running on {names}"), None),
            true => (label, Some(format!("  ({names})"))),
            false => (label, None),
        }
    }

    /// The table cell for a metric under `system`, such as `15 s`, `2 of 3` or `not hit`.
    fn cell(&self, metric: &Metric, system: System) -> String {
        let side = self.side(system);
        let value = metric.value(system);
        let is_unhurt = matches!(metric.measure, Measure::TimeToHeal | Measure::Downtime)
            && *value == Value::Time(SimDuration::ZERO);
        if is_unhurt && self.spared_system(&metric.subject) == Some(system) {
            return "not hit".to_owned();
        }
        let total = if metric.measure == Measure::RequestsLost {
            side.sources.get(&metric.subject).map(|source| source.sent)
        } else {
            side.services
                .get(&metric.subject)
                .filter(|_| metric.measure == Measure::ServingAtEnd)
                .map(|run| run.desired.last())
        };
        total.map_or(value.to_string(), |total| format!("{value} of {total}"))
    }

    /// A sentence with the change of a trial and its effects, followed by its remark.
    pub(crate) fn describe_trial(&self, trial: &Trial) -> String {
        let effect = |(metric, before): &(Metric, Value)| {
            let is_clear = self.swarm.services.len() == 1
                && (metric.measure != Measure::RequestsLost || self.swarm.sources.len() == 1);
            let subject = if is_clear { String::new() } else { format!(" ({})", metric.subject) };
            format!("{}{subject} {} instead of {before}", metric.measure.names().1, metric.kubernetes)
        };
        let mut effects: Vec<String> = trial.effects.iter().take(EFFECTS_MAX).map(effect).collect();
        if trial.effects.len() > EFFECTS_MAX {
            effects.push(format!("{} more", trial.effects.len() - EFFECTS_MAX));
        }
        let effects = if effects.is_empty() { String::new() } else { format!(": {}", effects.join("; ")) };
        format!("{}{effects}. {}", trial.change, trial.remark).trim_end().to_owned()
    }
}
