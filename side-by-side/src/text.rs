//! The comparison for a terminal: the story in two columns, the metrics, the trials, and what was assumed.
use reports::phrases::wrap;
use reports::{Table, Text, Tone, on_one_line, width};
use sim_core::kernel::{SimDuration, SimTime};

use crate::trials::Trial;
use crate::words::{Line, System, rounded, span, time};
use crate::{Comparison, Measure, Metric, Value, metrics};

/// A narrower terminal gets one column.
const TWO_COLUMNS_MIN: usize = 90;
/// Longer lines are hard to read.
const WIDTH_MAX: usize = 140;
const WIDTH_MIN: usize = 40;
const GAP: usize = 3;
const STORY_LINES_MAX: usize = 60;
const METRICS_MAX: usize = 16;
const NAMES_IN_LABEL_MAX: usize = 24;
const EFFECTS_MAX: usize = 4;
const CHART_STEPS: u64 = 18;
const NOT_COMPARABLE: &str =
    "Not comparable: Kubernetes does not get all faults and repairs. See \"Not translated\" below.";
const FROM_SOURCE: &str = "Its kubelet and kube-proxy follow the source code, not recordings.";

fn paragraph(text: &mut Text, tone: Tone, words: &str, columns: usize) {
    for line in hanging(words, columns) {
        text.push(tone, line);
        text.end_line();
    }
}

/// How containers are spread, whichever nodes have them.
fn spread(value: &Value) -> Vec<u64> {
    let Value::PerNode(counts) = value.regardless_of_order() else { return Vec::new() };
    counts.into_iter().filter(|count| *count > 0).collect()
}

/// Inputs keep their tenths of a second.
fn shown_at(line: &Line) -> SimTime {
    if line.system == System::Both { line.at } else { rounded(line.at) }
}

/// A line that has at most so many columns.
fn cut(line: &str, columns: usize) -> String {
    if line.chars().count() <= columns {
        line.to_owned()
    } else {
        line.chars().take(columns - 3).chain("...".chars()).collect()
    }
}

impl Comparison {
    /// The comparison for a terminal with this many columns. With fewer than 90, both stories share one column.
    #[must_use]
    pub fn text(&self, columns: usize) -> Text {
        let (mut text, columns) = (Text::new(), columns.clamp(WIDTH_MIN, WIDTH_MAX));
        if self.ended() > self.planned_end {
            let (planned, ended) = (time(self.planned_end), time(self.ended()));
            let words = format!("Both run on after {planned}, until they have settled at {ended}.");
            paragraph(&mut text, Tone::Faint, &words, columns);
        }
        if self.translation.misses_faults {
            paragraph(&mut text, Tone::Bad, NOT_COMPARABLE, columns);
        }
        text.end_line();
        self.write_story(&mut text, columns);
        self.write_chart(&mut text, columns);
        text.end_line();
        self.write_metrics(&mut text);
        if !self.trials.is_empty() {
            text.section("Further runs under Kubernetes");
        }
        for row in
            self.trials.iter().flat_map(|trial| hanging(&on_one_line(&self.trial_words(trial)), columns - 2))
        {
            text.plain(format!("  {row}\n"));
        }
        text.end_line();
        self.write_notes(&mut text, columns);
        text
    }

    /// What was assumed and what was not translated, for a terminal with this many columns.
    #[must_use]
    pub fn notes(&self, columns: usize) -> Text {
        let (mut text, columns) = (Text::new(), columns.clamp(WIDTH_MIN, WIDTH_MAX));
        if self.translation.misses_faults {
            paragraph(&mut text, Tone::Bad, NOT_COMPARABLE, columns);
        }
        self.write_notes(&mut text, columns);
        text
    }

    /// A warning if Kubernetes owes its figures to surplus containers of a service with data.
    pub(crate) fn second_writers(&self) -> Option<String> {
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

    fn write_notes(&self, text: &mut Text, columns: usize) {
        if let Some(warning) = self.second_writers() {
            paragraph(text, Tone::Bad, &warning, columns);
        }
        let assumed = self.translation.assumed.phrases().join("; ");
        let words = format!("Assumed for Kubernetes: {assumed}; defaults for the rest. {FROM_SOURCE}");
        paragraph(text, Tone::Faint, &words, columns);
        let left_out = self.translation.left_out.phrases();
        let (tone, list) = if left_out.is_empty() {
            (Tone::Faint, "nothing".to_owned())
        } else {
            (Tone::Plain, left_out.join("; "))
        };
        paragraph(text, tone, &format!("Not translated: {list}."), columns);
    }

    fn write_story(&self, text: &mut Text, columns: usize) {
        let lines = self.story();
        let shown = &lines[..lines.len().min(STORY_LINES_MAX)];
        let indent = shown.iter().map(|line| time(shown_at(line)).len()).max().unwrap_or(0) + 2;
        let room = columns - indent - 2;
        let column = (columns >= TWO_COLUMNS_MIN).then_some((room - GAP) / 2);
        if let Some(column) = column {
            let before = indent + 2;
            text.push(
                Tone::Heading,
                format!("{:before$}{:column$}{:GAP$}Kubernetes {}", "", "Swarm", "", kubernetes::VERSION),
            );
            text.end_line();
        }
        let is_alike = |one: &Line, next: &Line| {
            shown_at(one) == shown_at(next) && one.system != System::Both && next.system != System::Both
        };
        let mut latest = None;
        for moment in shown.chunk_by(is_alike) {
            let rows: Vec<String> = match column {
                _ if moment[0].system == System::Both => vec![cut(&moment[0].text, room)],
                Some(column) => two_columns(moment, column),
                None => moment.iter().flat_map(|line| one_column(line, room)).collect(),
            };
            for row in rows {
                let at = Some(shown_at(&moment[0])).filter(|at| latest < Some(*at));
                latest = latest.max(at);
                let at = at.map(time).unwrap_or_default();
                text.push(Tone::Faint, format!("{at:>indent$}  "));
                text.push(moment[0].tone, row);
                text.end_line();
            }
        }
        if let Some(last) = lines.last().filter(|_| lines.len() > shown.len()) {
            let (more, until) = (lines.len() - shown.len(), time(last.at));
            text.push(
                Tone::Faint,
                format!("{:indent$}  and {more} more lines until {until}, which --format json has\n", ""),
            );
        }
    }

    /// How many replicas serve over time, for the service that loses the most.
    fn write_chart(&self, text: &mut Text, columns: usize) {
        let lost = |value: &Value| if let Value::Time(time) = value { *time } else { SimDuration::ZERO };
        let metrics = self.metrics.iter().filter(|metric| metric.measure == Measure::ReplicaTimeLost);
        let worst =
            metrics.map(|metric| (lost(&metric.swarm).max(lost(&metric.kubernetes)), &metric.subject)).max();
        let Some((_, name)) = worst.filter(|(lost, _)| lost.as_secs() > 0) else { return };
        let (Some(swarm), Some(kubernetes)) =
            (self.swarm.services.get(name), self.kubernetes.services.get(name))
        else {
            return;
        };
        let first_loss =
            [swarm, kubernetes].iter().filter_map(|run| run.lost.0.first()).map(|(time, _)| *time).min();
        let digits = swarm.desired.0.iter().map(|(_, desired)| desired.to_string().len()).max().unwrap_or(1);
        let steps = CHART_STEPS.min(((columns - 14) / (digits + 1)) as u64).max(1);
        let from = first_loss.unwrap_or_default().since(SimTime::ZERO).as_secs();
        let length = self.ended().since(SimTime::from_secs(from)).as_secs().max(1);
        let round = [1, 2, 5, 10, 20, 30, 60].into_iter().find(|step| step * steps >= length);
        let step = round.unwrap_or_else(|| length.div_ceil(steps * 60) * 60);
        text.end_line();
        let (step_words, from_words) = (span(SimDuration::from_secs(step)), time(SimTime::from_secs(from)));
        paragraph(
            text,
            Tone::Plain,
            &format!("Replicas of {name} that serve, the fewest in each {step_words} from {from_words} on"),
            columns,
        );
        for (system, run) in [("Swarm", swarm), ("Kubernetes", kubernetes)] {
            text.plain(format!("  {system:10} "));
            for begins in (0..length.div_ceil(step)).map(|number| from + number * step) {
                let (begins, ends) = (SimTime::from_secs(begins), SimTime::from_secs(begins + step));
                let fewest = run.serving.lowest(begins, ends);
                let tone = if fewest < run.desired.lowest(begins, ends) { Tone::Bad } else { Tone::Faint };
                text.push(tone, format!(" {fewest:>digits$}"));
            }
            text.end_line();
        }
    }

    /// The metrics that differ, and for a single service also how it ends.
    fn write_metrics(&self, text: &mut Text) {
        let is_single = self.swarm.services.len() == 1;
        let is_shown = |metric: &&Metric| {
            let same_as = |measure| {
                self.metric(measure, &metric.subject).is_some_and(|other| {
                    (&other.swarm, &other.kubernetes) == (&metric.swarm, &metric.kubernetes)
                })
            };
            let differs = metric.swarm.to_string() != metric.kubernetes.to_string();
            match metric.measure {
                Measure::RequestsLost | Measure::Completions | Measure::TimeToUpdate => true,
                Measure::ServingAtEnd | Measure::PerNode if is_single => true,
                Measure::RequestsSent | Measure::ReplicaTimeLost => false,
                Measure::PerNode => {
                    spread(&metric.swarm) != spread(&metric.kubernetes)
                        && metric.kubernetes != Value::NotSimulated
                }
                _ if metric.kubernetes == Value::NotSimulated => false,
                Measure::Starts => differs && !same_as(Measure::Created),
                Measure::Downtime => differs && !same_as(Measure::TimeToHeal),
                Measure::FewestServing => differs && !same_as(Measure::ServingAtEnd),
                Measure::TimeToHeal | Measure::MostAtOnce | Measure::Created | Measure::ServingAtEnd => {
                    differs
                }
            }
        };
        let mut shown: Vec<&Metric> = self.metrics.iter().filter(is_shown).collect();
        // Where replicas run matters least.
        shown.sort_by_key(|metric| !is_single && metric.measure == Measure::PerNode);
        let mut table = Table::new().indent(2).gap(GAP).align_right(2..4);
        table.toned_row(["", "", "Swarm", "Kubernetes"].map(|cell| (Tone::Heading, cell.to_owned())).into());
        for metric in shown.iter().take(METRICS_MAX) {
            let (label, legend) = self.label(metric);
            table.row([label, on_one_line(&metric.subject), self.cell(metric, 0), self.cell(metric, 1)]);
            legend.into_iter().for_each(|legend| table.line(legend));
        }
        if shown.len() > METRICS_MAX {
            table
                .line(format!("and {} more that differ, which --format json has", shown.len() - METRICS_MAX));
        }
        if shown.is_empty() {
            return text.plain("No metric differs.\n");
        }
        text.append(table.to_text());
    }

    /// The label of a row, and the legend that it needs.
    fn label(&self, metric: &Metric) -> (String, Option<String>) {
        let (label, hosts) = (metric.measure.names().1.to_owned(), self.hosts(&metric.subject));
        let names = on_one_line(&hosts.join("/"));
        match metric.measure == Measure::PerNode && (1..=metrics::NODES_LISTED_MAX).contains(&hosts.len()) {
            true if names.len() <= NAMES_IN_LABEL_MAX => (format!("running on {names}"), None),
            true => (label, Some(format!("  ({names})"))),
            false => (label, None),
        }
    }

    /// The value of a metric under the first or the second system.
    fn cell(&self, metric: &Metric, system: usize) -> String {
        let (side, value) = [(&self.swarm, &metric.swarm), (&self.kubernetes, &metric.kubernetes)][system];
        let all = if metric.measure == Measure::RequestsLost {
            side.sources.get(&metric.subject).map(|source| source.sent)
        } else {
            side.services
                .get(&metric.subject)
                .filter(|_| metric.measure == Measure::ServingAtEnd)
                .map(|run| run.desired.last())
        };
        all.map_or(value.to_string(), |all| format!("{value} of {all}"))
    }

    pub(crate) fn trial_words(&self, trial: &Trial) -> String {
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

fn two_columns(moment: &[Line], column: usize) -> Vec<String> {
    let [left, right] = [System::Swarm, System::Kubernetes].map(|system| {
        let lines = moment.iter().filter(|line| line.system == system);
        lines.flat_map(|line| hanging(&line.text, column)).collect::<Vec<String>>()
    });
    let row = |number: usize| {
        let (left, right) =
            (left.get(number).map_or("", String::as_str), right.get(number).map_or("", String::as_str));
        format!("{left}{}{right}", " ".repeat(column.saturating_sub(width(left)) + GAP)).trim_end().to_owned()
    };
    (0..left.len().max(right.len())).map(row).collect()
}

fn one_column(line: &Line, room: usize) -> Vec<String> {
    let system = if line.system == System::Swarm { "swarm" } else { "k8s" };
    let rows = hanging(&line.text, room - 7).into_iter().enumerate();
    rows.map(|(number, row)| format!("{:7}{row}", if number == 0 { system } else { "" })).collect()
}

/// A sentence in a column. All its lines but the first are indented.
fn hanging(sentence: &str, column: usize) -> Vec<String> {
    let first = wrap(sentence, column).into_iter().next().unwrap_or_default();
    let rest: Vec<&str> = sentence.split_whitespace().skip(first.split_whitespace().count()).collect();
    let rest = wrap(&rest.join(" "), column - 2).into_iter().map(|row| format!("  {row}"));
    [first].into_iter().chain(rest).collect()
}
