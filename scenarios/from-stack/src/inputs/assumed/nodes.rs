//! The nodes of a cluster without a dump. They get what the stack asks of nodes, so that they are not the cause of a
//! problem.
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use reports::WritableMount;
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::model::command::StackDeploy;
use sim_core::model::constraint::{Operator, label_name};
use sim_core::model::setup::{HostSetup, SwarmPart};
use sim_core::model::{Constraint, PublishMode, ServiceMode, ServiceSpec, Setup};

use crate::assumption::Assumption;
use crate::specs::replicas;
use crate::words::{key, list, plain};

/// Keys whose values cannot be chosen for a simulated node. A label of the same name stands for each.
const LABELLED_KEYS: [&str; 2] = ["node.id", "node.ip"];
const LABELS: &str = "node.labels.";
/// Architectures as images name them. Nodes report other names, so a constraint with one of these is a mistake.
const IMAGE_ARCHITECTURES: [&str; 2] = ["amd64", "arm64"];

/// The values assumed for one node, by the keys of constraints.
type Claims = BTreeMap<String, String>;

/// Some constraints, and the number of nodes that have to meet them.
struct Requirement<'a> {
    spec: &'a ServiceSpec,
    constraints: Vec<Constraint>,
    count: u64,
}

/// True if a constraint asks for a value that an assumed node gets.
pub fn is_assumed(constraint: &Constraint) -> bool {
    let key = constraint.key().to_ascii_lowercase();
    let value = constraint.value().to_ascii_lowercase();
    let is_other_platform = match key.as_str() {
        "node.platform.os" => value == "windows",
        "node.platform.arch" => value != "x86_64" && !IMAGE_ARCHITECTURES.contains(&value.as_str()),
        _ => false,
    };
    let is_label = key.starts_with(LABELS) || key.starts_with("engine.labels.");
    constraint.operator() == Operator::Equal
        && (is_label || is_other_platform || key == "node.hostname" || LABELLED_KEYS.contains(&key.as_str()))
}

/// What a constraint asks for: `tier=front` for a label, else `node.hostname=db1`.
pub fn wanted(constraint: &Constraint) -> String {
    let key = label_name(constraint.key(), LABELS).unwrap_or(constraint.key());
    plain(&format!("{key}={}", constraint.value()))
}

/// The constraints of a service that ask for assumed values, and that it did not have before.
pub fn added(old: Option<&ServiceSpec>, new: &ServiceSpec) -> Vec<Constraint> {
    let known: Vec<String> = old.iter().flat_map(|old| old.task.constraints()).map(|old| id(&old)).collect();
    new.task.constraints().into_iter().filter(|new| is_assumed(new) && !known.contains(&id(new))).collect()
}

/// Gives as few nodes as possible the labels, names and platforms that constraints ask for. Where the new files add such a
/// constraint to a service, one node meets its old and its new ones, if any can. Returns the new constraints of these
/// services: their old tasks have to begin on such a node, or else they would only move because of the assumption.
pub(super) fn meet_constraints(
    setup: &mut Setup,
    deploy: &StackDeploy,
    was: Option<&StackDeploy>,
    is_open: &dyn Fn(&Constraint) -> bool,
    assumptions: &mut Vec<Assumption>,
) -> SortedMap<String, Vec<String>> {
    let old_specs = || was.iter().flat_map(|was| &was.services).map(|create| &create.spec);
    let old: SortedMap<&String, &ServiceSpec> =
        old_specs().map(|spec| (&spec.annotations.name, spec)).collect();
    let specs = || deploy.services.iter().map(|create| &create.spec);
    let mut claims: Vec<Claims> = setup.hosts.values().map(|_| Claims::new()).collect();
    let mut pins = SortedMap::new();
    for new in specs().filter(|spec| matches!(spec.mode, ServiceMode::Replicated { .. })) {
        // On stated nodes the scheduler places the old tasks, unless the author has chosen a node for its data.
        let has_data = WritableMount::of(new).is_some();
        let needs_pin = |old: &&&ServiceSpec| {
            added(Some(old), new).iter().any(|constraint| has_data || is_open(constraint))
        };
        let Some(old) = old.get(&new.annotations.name).filter(needs_pin) else {
            continue;
        };
        let constraints = [old.task.constraints(), new.task.constraints()].concat();
        let both = Requirement { spec: new, constraints, count: nodes_needed(old).max(nodes_needed(new)) };
        let mut tried = claims.clone();
        if both.claim(setup, is_open, &mut tried) {
            let constraints = new.task.placement.iter().flat_map(|placement| placement.constraints.clone());
            pins.insert(new.annotations.name.clone(), constraints.collect());
            claims = tried;
        }
    }
    let mut requirements: Vec<Requirement<'_>> = specs().chain(old_specs()).map(Requirement::of).collect();
    requirements.retain(|requirement| requirement.constraints.iter().any(is_open));
    // A proxy that polls its engine only works on a manager, so its labels go there, before others can ask for them.
    requirements.sort_indirect_by_key(|requirement| {
        (super::polling_kind(requirement.spec).is_none(), Reverse(requirement.constraints.len()))
    });
    for requirement in &requirements {
        requirement.claim(setup, is_open, &mut claims);
    }
    setup.hosts.values_mut().zip(&claims).for_each(|(host, claims)| apply(claims, host));
    let all = requirements
        .iter()
        .flat_map(|requirement| &requirement.constraints)
        .filter(|constraint| is_open(constraint));
    let subjects: Vec<String> = all.map(wanted).collect::<SortedSet<_>>().into_iter().collect();
    if !subjects.is_empty() {
        let text = format!("As few nodes as possible are assumed to have {}.", list(&subjects));
        assumptions.push(Assumption { code: "node-labels", subjects, text });
    }
    let subjects: Vec<String> = pins.keys().map(|name| plain(key(&deploy.stack, name))).collect();
    if !subjects.is_empty() {
        let text =
            format!("The nodes that run {} now are assumed to meet the new constraints.", list(&subjects));
        assumptions.push(Assumption { code: "placement", subjects, text });
    }
    pins
}

/// The indices of the nodes that meet the constraints of a service.
pub fn eligible(setup: &Setup, spec: &ServiceSpec) -> Vec<usize> {
    let constraints = spec.task.constraints();
    setup
        .hosts
        .values()
        .enumerate()
        .filter(|(_, host)| meets(host, &constraints))
        .map(|(index, _)| index)
        .collect()
}

impl<'a> Requirement<'a> {
    fn of(spec: &'a ServiceSpec) -> Self {
        Requirement { spec, constraints: spec.task.constraints(), count: nodes_needed(spec) }
    }

    /// Adds to `claims` the values with which the best nodes meet the constraints. False if too few nodes can.
    fn claim(&self, setup: &Setup, is_open: &dyn Fn(&Constraint) -> bool, claims: &mut [Claims]) -> bool {
        let open: Vec<&Constraint> =
            self.constraints.iter().filter(|constraint| is_open(constraint)).collect();
        let preferred_role = super::polling_kind(self.spec).map_or(SwarmPart::Worker, |_| SwarmPart::Manager);
        let mut candidates = Vec::new();
        for (index, (host, known)) in setup.hosts.values().zip(&*claims).enumerate() {
            let mut extended = known.clone();
            for constraint in &open {
                extended.entry(claim_key(constraint)).or_insert_with(|| constraint.value().to_owned());
            }
            let mut changed = host.clone();
            apply(&extended, &mut changed);
            let is_namesake = |other: &HostSetup| other.name != host.name && other.name == changed.hostname();
            let claims_hostname =
                |other: &Claims| other.get("node.hostname") == extended.get("node.hostname");
            let is_hostname_taken = changed.hostname.is_some()
                && (setup.hosts.values().any(is_namesake)
                    || !claims_hostname(known) && claims.iter().any(claims_hostname));
            if meets(&changed, &self.constraints) && !is_hostname_taken {
                candidates.push(Candidate {
                    added_claims: extended.len() - known.len(),
                    has_other_role: host.part != preferred_role,
                    earlier_claims: known.len(),
                    index,
                    claims: extended,
                });
            }
        }
        candidates.sort_indirect();
        let names_one_node = open.iter().any(|constraint| {
            matches!(claim_key(constraint).as_str(), "node.hostname" | "node.labels.node.id")
        });
        let count = if names_one_node { 1 } else { usize::try_from(self.count).unwrap_or(usize::MAX) };
        let is_enough = candidates.len() >= count;
        for candidate in candidates.into_iter().take(count) {
            claims[candidate.index] = candidate.claims;
        }
        is_enough
    }
}

/// A node that can meet a requirement. The order of the fields sorts the best one first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Candidate {
    added_claims: usize,
    has_other_role: bool,
    earlier_claims: usize,
    index: usize,
    /// The earlier and the added claims together.
    claims: Claims,
}

fn meets(host: &HostSetup, constraints: &[Constraint]) -> bool {
    constraints.iter().all(|constraint| constraint.compares([value_of(host, constraint.key())]))
}

/// The number of nodes that the tasks of a service need, because of a limit for each node or a port in host mode.
fn nodes_needed(spec: &ServiceSpec) -> u64 {
    let mut ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let has_host_port = ports.any(|port| port.publish_mode == PublishMode::Host && port.published_port > 0);
    let limit = spec.task.placement.as_ref().map_or(0, |placement| placement.max_replicas);
    let limit = if has_host_port { 1 } else { limit };
    replicas(spec).filter(|_| limit > 0).map_or(1, |replicas| replicas.div_ceil(limit).max(1))
}

/// A key that is equal for equivalent constraints.
fn id(constraint: &Constraint) -> String {
    format!("{} {:?} {}", claim_key(constraint), constraint.operator(), constraint.value().to_lowercase())
}

/// The key under which a node gets what a constraint asks for. Only the names of labels are case-sensitive.
fn claim_key(constraint: &Constraint) -> String {
    normal_key(constraint.key())
}

fn normal_key(key: &str) -> String {
    let label = |prefix: &str| Some(format!("{prefix}{}", label_name(key, prefix)?));
    let fixed = key.to_ascii_lowercase();
    let fixed = if LABELLED_KEYS.contains(&fixed.as_str()) { format!("{LABELS}{fixed}") } else { fixed };
    label(LABELS).or_else(|| label("engine.labels.")).unwrap_or(fixed)
}

/// The value that a host has for the key of a constraint; empty if it has none.
fn value_of<'a>(host: &'a HostSetup, key: &str) -> &'a str {
    match normal_key(key).as_str() {
        "node.hostname" => host.hostname(),
        "node.role" if host.part == SwarmPart::Manager => "manager",
        "node.role" => "worker",
        "node.platform.os" => &host.platform.os,
        "node.platform.arch" => &host.platform.architecture,
        key => {
            let of_engine = key.strip_prefix("engine.labels.").and_then(|name| host.engine_labels.get(name));
            let of_node = key.strip_prefix(LABELS).and_then(|name| host.labels.get(name));
            of_engine.or(of_node).map_or("", String::as_str)
        }
    }
}

/// Gives a host the labels, platform and host name that are assumed for it.
fn apply(claims: &Claims, host: &mut HostSetup) {
    for (key, value) in claims {
        let value = value.clone();
        if let Some(name) = key.strip_prefix(LABELS) {
            host.labels.insert(name.to_owned(), value);
        } else if let Some(name) = key.strip_prefix("engine.labels.") {
            host.engine_labels.insert(name.to_owned(), value);
        } else if key == "node.platform.os" {
            host.platform.os = value;
        } else if key == "node.platform.arch" {
            host.platform.architecture = value;
        } else {
            host.hostname = Some(value);
        }
    }
}

/// A deployment as the simulated cluster gets it: its constraints name the labels that stand for ids and addresses.
pub fn as_simulated(setup: &Setup, deploy: &StackDeploy) -> StackDeploy {
    let mut deploy = deploy.clone();
    for key in LABELLED_KEYS
        .into_iter()
        .filter(|key| setup.hosts.values().any(|host| host.labels.contains_key(*key)))
    {
        for create in &mut deploy.services {
            let has_key =
                |text: &str| Constraint::parse(text).is_ok_and(|constraint| constraint.key() == key);
            rewrite(&mut create.spec, |text| has_key(text).then(|| format!("{LABELS}{}", text.trim_start())));
        }
    }
    deploy
}

/// The spec of a simulated service with its constraints as the files have them.
pub(crate) fn as_written(spec: &Arc<ServiceSpec>) -> Arc<ServiceSpec> {
    let original = |text: &str| {
        let rest = text.strip_prefix(LABELS)?;
        Constraint::parse(rest)
            .is_ok_and(|constraint| LABELLED_KEYS.contains(&constraint.key()))
            .then(|| rest.to_owned())
    };
    let mut written = ServiceSpec::clone(spec);
    if rewrite(&mut written, original) { Arc::new(written) } else { Arc::clone(spec) }
}

/// Replaces the constraints for which `change` has another text. True if there are any.
fn rewrite(spec: &mut ServiceSpec, change: impl Fn(&str) -> Option<String>) -> bool {
    let has_any = spec
        .task
        .placement
        .iter()
        .flat_map(|placement| &placement.constraints)
        .any(|text| change(text).is_some());
    if has_any {
        for text in Arc::make_mut(&mut spec.task)
            .placement
            .iter_mut()
            .flat_map(|placement| &mut placement.constraints)
        {
            *text = change(text).unwrap_or_else(|| text.clone());
        }
    }
    has_any
}
