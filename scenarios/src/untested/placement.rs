//! Constraints and placement preferences that apply to no node, and labels and platforms of hosts that nothing can match.
use reports::analysis::untested::UntestedKind;
use sim_core::Store;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::constraint::{Constraint, Operator, label_name};
use sim_core::model::setup::HostSetup;
use sim_core::model::{Node, ServiceSpec};

use super::Finished;
use crate::declared::{Gap, Reason};
use crate::specs::specs_after;
use crate::suggest;
use crate::words::{Words, words};

const NODE_LABELS: &str = "node.labels.";
const ENGINE_LABELS: &str = "engine.labels.";
const SYSTEMS: [&str; 2] = ["linux", "windows"];
/// As kernels report them, and as images name them.
const ARCHITECTURES: [&str; 17] = [
    "x86_64",
    "aarch64",
    "armv6l",
    "armv7l",
    "armv8l",
    "i386",
    "i686",
    "loongarch64",
    "mips64",
    "ppc64",
    "ppc64le",
    "riscv64",
    "s390x",
    "386",
    "amd64",
    "arm",
    "arm64",
];

/// The constraints and preferences that services have had.
#[derive(Clone, Default)]
pub(super) struct Rules {
    /// The expression of every constraint and preference seen so far, such as `node.role!=manager`.
    known: SortedSet<String>,
    /// The node attributes that constraints and preferences read, such as `node.labels.zone`.
    keys: SortedSet<String>,
    /// The `!=` constraints that have excluded no node so far, and the preferences whose label no node has had, by expression.
    idle: SortedMap<String, Rule>,
}

#[derive(Clone)]
enum Rule {
    /// A constraint with `!=`. One with `==` that matches no node has an effect: it keeps tasks pending.
    Exclusion(Constraint),
    /// A preference, with its descriptor.
    Spread(String),
}

impl Rule {
    fn key(&self) -> &str {
        match self {
            Rule::Exclusion(constraint) => constraint.key(),
            Rule::Spread(key) => key,
        }
    }

    fn applies_to(&self, node: &Node, seed: u64) -> bool {
        match self {
            Rule::Exclusion(constraint) => !constraint.holds_for(node, seed),
            Rule::Spread(key) => {
                label_name(key, NODE_LABELS).is_some_and(|label| !node.label(label).is_empty())
                    || label_name(key, ENGINE_LABELS)
                        .is_some_and(|label| !node.engine_label(label).is_empty())
            }
        }
    }
}

impl Rules {
    /// Adds the rules of a service that the store has accepted.
    pub(super) fn add(&mut self, spec: &ServiceSpec, store: &Store, seed: u64) {
        for text in texts(spec).filter(|text| self.known.insert((*text).clone())) {
            let constraint = Constraint::parse(text).ok();
            self.keys.insert(constraint.as_ref().map_or(text.as_str(), Constraint::key).to_owned());
            let rule = match constraint {
                Some(constraint) if constraint.operator() == Operator::Equal => continue,
                Some(constraint) => Rule::Exclusion(constraint),
                None => Rule::Spread(text.clone()),
            };
            if !store.nodes().any(|node| rule.applies_to(node, seed)) {
                self.idle.insert(text.clone(), rule);
            }
        }
    }

    pub(super) fn node_changed(&mut self, node: &Node, seed: u64) {
        self.idle.retain(|_, rule| !rule.applies_to(node, seed));
    }
}

fn texts(spec: &ServiceSpec) -> impl Iterator<Item = &String> {
    spec.task
        .placement
        .iter()
        .flat_map(|placement| placement.constraints.iter().chain(&placement.preferences))
}

pub(super) fn gaps(run: &Finished<'_>) -> Vec<Gap> {
    let mut gaps = idle_rules(run);
    // A rule that applies to no node is listed itself, so its key is no model for the labels of hosts.
    let rules = &run.usage.rules;
    let idle: SortedSet<String> = rules.idle.values().map(|rule| rule.key().to_owned()).collect();
    let models: Vec<&String> = rules.keys.difference(&idle).collect();
    for host in run.scenario.setup.hosts.values() {
        if let Some(line) = run.declared.hosts.get(&host.name) {
            gaps.extend(unknown_platform(host, *line));
            gaps.extend(misspelt_labels(host, *line, &rules.keys, &models));
        }
    }
    gaps
}

/// Each rule that has applied to no node, at the first command that has it.
fn idle_rules(run: &Finished<'_>) -> Vec<Gap> {
    let mut idle = run.usage.rules.idle.clone();
    let mut gaps = Vec::new();
    if idle.is_empty() {
        return gaps;
    }
    for (time, command) in run.commands() {
        let Some((line, _)) = run.line_of(command.id, time) else { continue };
        // Applied to a spec without rules, an update leaves those that it adds.
        for spec in specs_after(&command.command, &|name| Some(ServiceSpec::replicated(name, "", 1))) {
            for text in texts(&spec) {
                if let Some(rule) = idle.remove(text) {
                    gaps.push(reason(&rule, &spec.annotations.name, run).about(
                        UntestedKind::Placement,
                        text,
                        line,
                    ));
                }
            }
        }
    }
    gaps
}

fn reason(rule: &Rule, service: &str, run: &Finished<'_>) -> Reason {
    match rule {
        Rule::Spread(key) => {
            Reason::new(words!("untested-spread", service, key = &**key), missing_label(key, run))
        }
        Rule::Exclusion(constraint) => {
            let view = run.simulation.view();
            let nodes = view.store().into_iter().flat_map(Store::nodes);
            let values: SortedSet<String> =
                nodes.map(|node| constraint.found_on(node, view.seed())).collect();
            let values: Vec<&str> =
                values.iter().map(String::as_str).filter(|value| !value.is_empty()).collect();
            let fix = match values.is_empty() {
                true => missing_label(constraint.key(), run),
                false => words!("untested-constraint.fix", values = suggest::listed(&values)),
            };
            Reason::new(words!("untested-constraint", service, constraint = constraint.to_string()), fix)
        }
    }
}

/// The fix for a key for which no node has a value.
fn missing_label(key: &str, run: &Finished<'_>) -> Words {
    let mut known: SortedSet<String> = run.scenario.setup.hosts.values().flat_map(label_keys).collect();
    for node in run.simulation.view().store().into_iter().flat_map(Store::nodes) {
        known.extend(node.spec.annotations.labels.keys().map(|label| format!("{NODE_LABELS}{label}")));
    }
    if let Some(similar) = known.iter().find(|other| *other != key && resembles(key, other)) {
        return words!("untested-did-you-mean", similar = &**similar);
    }
    match (label_name(key, NODE_LABELS), label_name(key, ENGINE_LABELS)) {
        (Some(label), _) => words!("untested-label.add", example = format!("labels: {{ {label}: VALUE }}")),
        (_, Some(label)) => {
            words!("untested-label.add", example = format!("engine_labels: {{ {label}: VALUE }}"))
        }
        (None, None) => words!("untested-spread.fix"),
    }
}

/// The labels of a host that no rule reads, and that resemble one of the `models` that the host lacks.
fn misspelt_labels(host: &HostSetup, line: usize, read: &SortedSet<String>, models: &[&String]) -> Vec<Gap> {
    let labels = label_keys(host);
    let mut gaps = Vec::new();
    for label in labels.iter().filter(|label| !read.contains(*label)) {
        if let Some(key) = models.iter().copied().find(|key| !labels.contains(key) && resembles(label, key)) {
            let problem = words!("untested-label", host = &*host.name, key = &**label);
            let reason = Reason::new(problem, words!("untested-label.fix", key = &**key));
            gaps.push(reason.about(UntestedKind::Placement, label, line));
        }
    }
    gaps
}

fn label_keys(host: &HostSetup) -> Vec<String> {
    let of_node = host.labels.keys().map(|label| format!("{NODE_LABELS}{label}"));
    of_node.chain(host.engine_labels.keys().map(|label| format!("{ENGINE_LABELS}{label}"))).collect()
}

/// True if two keys differ only by their prefix or by one typo. Numbered labels, such as `db1` and `db2`, differ on purpose.
fn resembles(left: &str, right: &str) -> bool {
    let [left, right] =
        [left, right].map(|key| key.trim_start_matches(NODE_LABELS).trim_start_matches(ENGINE_LABELS));
    let [left_stem, right_stem] = [left, right].map(|name| name.replace(|c: char| c.is_ascii_digit(), ""));
    left == right || left_stem != right_stem && suggest::is_typo(left, right)
}

fn unknown_platform(host: &HostSetup, line: usize) -> Option<Gap> {
    let (os, architecture) = (host.platform.os.as_str(), host.platform.architecture.as_str());
    if SYSTEMS.contains(&os) && ARCHITECTURES.contains(&architecture) {
        return None;
    }
    let fix = match suggest::closest(os, &SYSTEMS).zip(suggest::closest(architecture, &ARCHITECTURES)) {
        Some((os, architecture)) => words!("untested-did-you-mean", similar = format!("{os}/{architecture}")),
        None => words!("untested-platform.fix"),
    };
    let platform = format!("{os}/{architecture}");
    let problem = words!("untested-platform", host = &*host.name, platform = &*platform);
    Some(Reason::new(problem, fix).about(UntestedKind::Placement, &platform, line))
}
