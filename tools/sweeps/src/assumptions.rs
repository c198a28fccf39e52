//! The assumptions behind the cluster that was generated for a stack.

use reports::phrases::{joined, list};
use reports::wording::time::rounded_span;
use scenarios::{Scenario, health_checks, known_images};
use sim_core::kernel::{SimTime, SortedMap, SortedSet};

use crate::cells::combination_name;
use crate::format::printable;
use crate::sites::long_run_sites;
use crate::sweep::Sweep;

/// What is assumed about the nodes and the images of a stack, a line for each. None if nothing is.
#[must_use]
pub fn assumptions(scenario: &Scenario) -> Option<String> {
    let lines = assumption_lines(scenario, true);
    (!lines.is_empty()).then(|| lines.join("\n"))
}

/// A sentence for each assumption about the nodes and images of a stack. Node labels count only with `has_assumed_labels`.
#[must_use]
pub fn assumption_lines(scenario: &Scenario, has_assumed_labels: bool) -> Vec<String> {
    let setup = &scenario.setup;
    let specs = known_images::services_of(setup);
    let images = known_images::sentence(setup, setup.images.listed.keys(), &specs);
    let checks = health_checks::notes(specs.iter().map(|spec| (spec.annotations.name.as_str(), spec)), setup);
    let labels = assumed_labels(scenario).filter(|_| has_assumed_labels);
    labels.into_iter().chain(assumed_plugins(scenario)).chain(images).chain(checks).collect()
}

/// The sites of a sweep and its assumptions, a line for each. `scenarios` are those of its combinations.
pub(crate) fn of_sweep(sweep: &Sweep, scenarios: &[Scenario]) -> Vec<String> {
    let names = sweep.cells().into_iter().map(|values| combination_name(&values));
    let mut lines = merged_sentences(&Vec::from_iter(names.zip(scenarios.iter().map(long_run_sites))));
    lines.extend(sweep.year_assumptions.iter().flatten().map(|sentence| printable(sentence)));
    if let Some(first) = scenarios.first().filter(|_| sweep.is_stack) {
        lines.extend(assumption_lines(first, sweep.year_assumptions.is_none()));
    }
    lines
}

/// A sentence with the plugins that the nodes were given. None if there are none.
fn assumed_plugins(scenario: &Scenario) -> Option<String> {
    let all = scenario.setup.hosts.values().flat_map(|host| &host.plugins);
    let names: SortedSet<String> = all.map(|(_, name)| printable(name)).collect();
    let names: Vec<String> = names.into_iter().collect();
    (!names.is_empty()).then(|| {
        format!("Every node is assumed to have the plugins of the stack: {}.", joined(&names, "and"))
    })
}

/// A sentence with the labels and hostnames that the nodes were given to meet the constraints of a stack. None if there
/// are none.
#[must_use]
pub fn assumed_labels(scenario: &Scenario) -> Option<String> {
    let mut hosts: SortedMap<String, Vec<String>> = SortedMap::new();
    for host in scenario.setup.hosts.values() {
        let labels = host.labels.iter().map(|(name, value)| format!("{name}={value}"));
        for label in labels.chain(host.hostname.iter().map(|name| format!("hostname {name}"))) {
            hosts.entry(label).or_default().push(host.name.clone());
        }
    }
    let describe = |(label, hosts): (&String, &Vec<String>)| match hosts.len() {
        ..=3 => format!("{label} on {}", joined(hosts, "and")),
        count => format!("{label} on {count} nodes"),
    };
    let labels = printable(&hosts.iter().map(describe).collect::<Vec<_>>().join("; "));
    (!hosts.is_empty())
        .then(|| format!("Nodes are assumed to satisfy the constraints of the stack: {labels}."))
}

/// A sentence on how much virtual time the runs of some scenarios cover. None without scenarios.
pub fn run_length<'a>(scenarios: impl Iterator<Item = &'a Scenario>) -> Option<String> {
    let lengths: Vec<_> = scenarios.map(|scenario| scenario.setup.until.since(SimTime::ZERO)).collect();
    let mut range = vec![rounded_span(*lengths.iter().min()?), rounded_span(*lengths.iter().max()?)];
    range.dedup();
    Some(format!("Each run simulates {}.", range.join(" to ")))
}

/// The sentences of several named settings, each once. A sentence that only some settings have begins with their names.
#[must_use]
pub fn merged_sentences(settings: &[(String, Vec<String>)]) -> Vec<String> {
    let mut owners: SortedMap<&String, SortedSet<usize>> = SortedMap::new();
    for (index, (_, sentences)) in settings.iter().enumerate() {
        for sentence in sentences {
            owners.entry(sentence).or_default().insert(index);
        }
    }
    let mut merged = Vec::new();
    for sentence in settings.iter().flat_map(|(_, sentences)| sentences) {
        let Some(indices) = owners.remove(&sentence) else { continue };
        if indices.len() == settings.len() {
            merged.push(sentence.clone());
        } else {
            let names = list(indices.iter().map(|index| printable(&settings[*index].0)));
            merged.push(format!("With {names}: {sentence}"));
        }
    }
    merged
}
