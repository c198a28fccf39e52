//! `swarm-sim compare --also kubernetes`: one scenario under both systems, over many seeds.

use rayon::prelude::*;
use reports::locale::Locale;
use reports::wording::lasting::unexpected_sentence;
use reports::{Table, Text, Tone, counted, on_one_line, plural};
use scenarios::kubernetes::{self, Comparison, End, Measure, Metric, Value};
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sweeps::Spread;
use sweeps::untested::UntestedRuns;

use super::super::{simulate, stack_for_both, take_cluster_values};
use crate::arguments::{CompareArguments, RunPurpose};
use crate::failure::CliError;
use crate::source::{Input, StackOptions};
use crate::{ExitStatus, output, parallel, progress};

/// The metrics of this many runs are kept at a time.
const BATCH: u64 = 1_024;

/// The values of each metric under both systems: services first, then sources of requests.
type Samples = SortedMap<(bool, String, Measure), [Sample; 2]>;

pub(super) fn run(
    arguments: &CompareArguments,
    input: &Input,
    mut changes: Vec<(String, String)>,
) -> Result<ExitStatus, CliError> {
    let CompareArguments { stacks, seeds, jobs, ties, .. } = arguments;
    let count = seeds.end - seeds.start;
    let nodes = take_cluster_values(input, stacks.nodes, &mut changes)?;
    let source = input.to_scenario(&StackOptions { nodes: Some(nodes), ..StackOptions::default() })?;
    source.remark_on_unknown();
    let options =
        ScenarioOptions { sets: changes.into_iter().chain(ties.setting()).collect(), ..Default::default() };
    let scenario = source.parse(&options)?;
    let compare = |seed| {
        let scenario = Scenario { seed, ..scenario.clone() };
        let scenario = stack_for_both(&source, &scenario, None)?.unwrap_or(scenario);
        simulate(&scenario, &source.label, || kubernetes::compare(&scenario, End::WhenSettled))
    };
    let bar = progress::bar(count, "{bar:40} {pos} of {len} seeds under both systems");
    let metrics = |seed| compare(seed).map(|comparison| comparable(&comparison)).inspect(|_| bar.inc(1));
    let sample = || {
        let mut samples = Samples::new();
        let mut withheld = SortedMap::<String, u64>::new();
        for first in seeds.clone().step_by(BATCH as usize) {
            let batch = (first..seeds.end.min(first.saturating_add(BATCH))).into_par_iter();
            let (runs, reasons): (Vec<Vec<Metric>>, Vec<Vec<String>>) =
                batch.map(metrics).collect::<Result<_, _>>()?;
            reasons.into_iter().flatten().for_each(|reason| *withheld.entry(reason).or_default() += 1);
            for Metric { measure, subject, swarm, kubernetes, .. } in runs.into_iter().flatten() {
                let [swarm_sample, kubernetes_sample] =
                    samples.entry((measure >= Measure::RequestsSent, subject, measure)).or_default();
                swarm_sample.add(&swarm);
                kubernetes_sample.add(&kubernetes);
            }
        }
        Ok::<_, CliError>((samples, withheld))
    };
    let ((samples, withheld), mut text) = (parallel::run(*jobs, &bar, sample)?, Text::new());
    for (reason, runs) in withheld {
        let share =
            if runs < count { format!(" That is so in {runs} of {count} runs.") } else { String::new() };
        for line in reports::phrases::wrap(&(reason + &share), output::width(), 0) {
            text.push(Tone::Bad, line);
            text.end_line();
        }
    }
    if !samples.is_empty() {
        text.append(table(samples, count));
        text.end_line();
    }
    let first = compare(seeds.start)?.with_details(arguments.also.details);
    text.append(first.assumptions(output::width()));
    output::print(&text)?;
    // Like the assumptions, the list is that of the first seed.
    let scenario = Scenario { seed: seeds.start, ..scenario.clone() };
    let outcome = simulate(&scenario, &source.label, || {
        runner::run(&scenario, RunOptions::default(), &mut NoRunObserver)
    })?;
    let file = outcome.untested().first().map(|entry| entry.file.clone()).unwrap_or_default();
    let gates = arguments.verdict.gates(RunPurpose::Exploration);
    let status =
        super::print_untested(&[(file, UntestedRuns::of_run(outcome.untested().to_vec()))], gates.untested)?;
    match unexpected_sentence(&outcome.unexpected_harm(&scenario), Locale::ENGLISH).filter(|_| gates.harm) {
        Some(sentence) => output::print_plain(&format!("{sentence}\n")).map(|()| ExitStatus::Failed),
        None => Ok(status),
    }
}

/// The metrics of a run that compare the systems, and sentences about those that are left out or that chance decides.
fn comparable(comparison: &Comparison) -> (Vec<Metric>, Vec<String>) {
    let all = comparison.metrics().iter().filter(|metric| metric.kubernetes != Value::NotSimulated);
    let (lucky, fair): (Vec<&Metric>, Vec<&Metric>) =
        all.partition(|metric| comparison.hit_in_one(metric).is_some());
    let services: SortedSet<&str> =
        lucky.into_iter().filter_map(|metric| comparison.hit_in_one(metric)).collect();
    let reason = |service| {
        on_one_line(&format!(
            "No figures of outages for {service} where a fault has met it in only one system."
        ))
    };
    (
        fair.into_iter().cloned().collect(),
        comparison
            .withheld()
            .into_iter()
            .chain(services.into_iter().map(reason))
            .chain(comparison.lone_pulls())
            .collect(),
    )
}

/// The metrics that differ between the systems.
fn table(samples: Samples, runs: u64) -> Text {
    let mut table = Table::new().gap(3);
    let mut equal = 0;
    table.toned_row(["", "", "Swarm", "Kubernetes"].map(|cell| (Tone::Heading, cell.to_owned())).into());
    for ((_, subject, measure), samples) in samples {
        let [swarm, kubernetes] = samples.map(Sample::summary);
        match swarm == kubernetes && measure != Measure::RequestsLost {
            true => equal += 1,
            false => table.row([measure.names().1.to_owned(), on_one_line(&subject), swarm, kubernetes]),
        }
    }
    let mut text = table.to_text();
    text.plain(format!(
        "\n{} of each: the median, and the lowest and highest value. {} the same.\n\
         Both run until they have settled, up to 15 minutes beyond the end of the scenario.\n",
        counted(runs, "run"),
        format_args!("{} {}", counted(equal, "other metric"), plural(equal, "is", "are")),
    ));
    text
}

/// The values of one metric under one system.
#[derive(Default)]
struct Sample {
    numbers: Vec<f64>,
    is_time: bool,
    /// How often each other value came.
    others: SortedMap<String, usize>,
    /// How often each distribution of containers came: the counts of the nodes that have any, in ascending order.
    spreads: SortedMap<Vec<u64>, usize>,
    /// The most nodes that have had a container.
    nodes: usize,
}

impl Sample {
    fn add(&mut self, value: &Value) {
        if let Value::Count(count) = value {
            self.numbers.push(*count as f64);
        } else if let Value::Time(time) = value {
            self.numbers.push(time.as_millis() as f64 / 1_000.0);
            self.is_time = true;
        } else if let Value::PerNode(mut counts) = value.regardless_of_order() {
            self.nodes = self.nodes.max(counts.len());
            counts.retain(|count| *count > 0);
            *self.spreads.entry(counts).or_default() += 1;
        } else {
            *self.others.entry(value.to_string()).or_default() += 1;
        }
    }

    /// The distribution of the numbers, and how often the most frequent other values came.
    fn summary(mut self) -> String {
        const OTHERS_MAX: usize = 2;
        for (counts, times) in self.spreads {
            let padded = std::iter::repeat_n(0, self.nodes - counts.len()).chain(counts).collect();
            *self.others.entry(Value::PerNode(padded).to_string()).or_default() += times;
        }
        let all = self.numbers.len() + self.others.values().sum::<usize>();
        let share = |words: String, count: usize| {
            if count == all { words } else { format!("{words} in {count} of {all}") }
        };
        let (decimals, unit) = if self.is_time { (1, " s") } else { (0, "") };
        let count = self.numbers.len();
        let numbers = Spread::new(self.numbers).map(|Spread { median, min, max, .. }| {
            let [median, min, max] = [median, min, max].map(|number| format!("{number:.decimals$}"));
            share(
                if min == max {
                    format!("{median}{unit}")
                } else {
                    format!("{median}{unit} ({min} to {max})")
                },
                count,
            )
        });
        let mut others: Vec<(String, usize)> = self.others.into_iter().collect();
        others.sort_indirect_by_key(|(_, count)| std::cmp::Reverse(*count));
        let others = others.into_iter().take(OTHERS_MAX).map(|(words, count)| share(words, count));
        numbers.into_iter().chain(others).collect::<Vec<_>>().join(", ")
    }
}
