//! `swarm-sim compare --also kubernetes`: one scenario under both systems, over many seeds.
use std::collections::BTreeMap;

use rayon::prelude::*;
use reports::{Table, Text, Tone, on_one_line};
use scenarios::kubernetes::{self, End, Measure, Metric, Value};
use scenarios::{Scenario, ScenarioOptions};
use sweeps::Spread;

use super::super::simulate;
use crate::arguments::CompareArguments;
use crate::failure::CliError;
use crate::source::{ScenarioSource, StackOptions};
use crate::{output, parallel, progress};

/// Every run keeps its metrics until all have ended.
const SEEDS_MAX: u64 = 100_000;

pub(super) fn run(arguments: &CompareArguments, changes: Vec<(String, String)>) -> Result<(), CliError> {
    let CompareArguments { file, stack, seeds, jobs, ties, .. } = arguments;
    let count = seeds.end - seeds.start;
    if count > SEEDS_MAX {
        let problem = format!("{count} seeds are too many for a comparison with Kubernetes");
        return Err(CliError::refused(problem, format!("use at most {SEEDS_MAX}")));
    }
    let source = ScenarioSource::find_with(file, &StackOptions::from_flag(*stack))?;
    let options =
        ScenarioOptions { sets: changes.into_iter().chain(ties.setting()).collect(), ..Default::default() };
    let scenario = source.parse(&options).map_err(|errors| CliError::Scenarios(vec![errors]))?;
    let compare = |seed| {
        let scenario = Scenario { seed, ..scenario.clone() };
        simulate(&scenario, &source.label, || kubernetes::compare(&scenario, End::WhenSettled))
    };
    let bar = progress::bar(count, "{bar:40} {pos} of {len} seeds under both systems");
    let metrics =
        |seed| compare(seed).map(|comparison| comparison.metrics().to_vec()).inspect(|_| bar.inc(1));
    let runs: Vec<Vec<Metric>> =
        parallel::run(*jobs, &bar, || seeds.clone().into_par_iter().map(metrics).collect::<Result<_, _>>())?;
    let mut text = table(&runs);
    text.end_line();
    text.append(compare(seeds.start)?.notes(output::width()));
    output::print(&text)
}

/// The metrics that differ between the systems.
fn table(runs: &[Vec<Metric>]) -> Text {
    let mut metrics: BTreeMap<(bool, &str, Measure), Vec<&Metric>> = BTreeMap::new();
    for metric in runs.iter().flatten().filter(|metric| metric.measure != Measure::RequestsSent) {
        let key = (metric.measure == Measure::RequestsLost, &*metric.subject, metric.measure);
        metrics.entry(key).or_default().push(metric);
    }
    let (mut table, mut equal) = (Table::new().gap(3), 0);
    table.toned_row(["", "", "Swarm", "Kubernetes"].map(|cell| (Tone::Heading, cell.to_owned())).into());
    for ((_, subject, measure), metrics) in metrics {
        let swarm = summary(metrics.iter().map(|metric| &metric.swarm));
        let kubernetes = summary(metrics.iter().map(|metric| &metric.kubernetes));
        match swarm == kubernetes && measure != Measure::RequestsLost {
            true => equal += 1,
            false => table.row([measure.names().1.to_owned(), on_one_line(subject), swarm, kubernetes]),
        }
    }
    let mut text = table.to_text();
    text.plain(format!(
        "\n{} runs of each: the median, and the lowest and highest value. {} the same.\n\
         Both run until Kubernetes has settled, up to 15 minutes beyond the end of the scenario.\n",
        runs.len(),
        if equal == 1 { "1 other metric is".to_owned() } else { format!("{equal} other metrics are") },
    ));
    text
}

/// The distribution of the numbers among some values, and the shares of the most frequent others.
fn summary<'a>(values: impl ExactSizeIterator<Item = &'a Value>) -> String {
    const OTHERS_MAX: usize = 2;
    let (all, mut numbers, mut others) = (values.len(), Vec::new(), BTreeMap::<String, usize>::new());
    let mut decimals = 0;
    for value in values {
        if let Value::Count(count) = value {
            numbers.push(*count as f64);
        } else if let Value::Time(time) = value {
            numbers.push(time.as_millis() as f64 / 1_000.0);
            decimals = 1;
        } else {
            *others.entry(value.regardless_of_order().to_string()).or_default() += 1;
        }
    }
    let unit = if decimals == 1 { " s" } else { "" };
    let numbers = Spread::new(numbers).map(|Spread { median, min, max, .. }| {
        let [median, min, max] = [median, min, max].map(|number| format!("{number:.decimals$}"));
        if min == max { format!("{median}{unit}") } else { format!("{median}{unit} ({min} to {max})") }
    });
    let mut others: Vec<(String, usize)> = others.into_iter().collect();
    others.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
    let share = |(words, count): &(String, usize)| {
        if *count == all { words.clone() } else { format!("{words} in {count} of {all}") }
    };
    numbers.into_iter().chain(others.iter().take(OTHERS_MAX).map(share)).collect::<Vec<_>>().join(", ")
}
