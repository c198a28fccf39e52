//! The scores of the scheduler that differ between nodes: spread, free capacity and balance.
//!
//! Kubernetes computes two of them with floating-point numbers, and the rounding decides ties. Only the basic operations are
//! used here, which give the same bits on every machine.
use std::collections::BTreeMap;

use crate::setup::{Kind, ZONE};
use crate::store::{Node, NodeId, Requested, SetId, Store};

const SPREAD_WEIGHT: u64 = 2;
/// `maxSkew` minus 1 of the built-in constraints.
const HOST_SKEW: f64 = 2.0;
const ZONE_SKEW: f64 = 4.0;

/// A spread constraint, with the pods that it counts.
struct Constraint {
    /// The number of the domain of each node. 0 stands for the nodes without the label.
    domains: Vec<usize>,
    /// The pods in each domain.
    pods: Vec<u32>,
    skew: f64,
}

impl Constraint {
    /// A constraint over a label, or over hosts.
    fn new(store: &Store, label: Option<&str>, skew: f64) -> Self {
        let mut numbers: BTreeMap<&str, usize> = BTreeMap::new();
        let mut domains = Vec::new();
        for (id, node) in store.nodes() {
            let next = numbers.len() + 1;
            domains.push(label.map_or(id.0 + 1, |label| {
                node.spec.labels.get(label).map_or(0, |value| *numbers.entry(value).or_insert(next))
            }));
        }
        let count = domains.iter().max().map_or(0, |highest| highest + 1);
        Constraint { domains, pods: vec![0; count], skew }
    }

    /// What one pod weighs: more if the nodes are in more domains.
    fn weight(&self, nodes: &[NodeId]) -> f64 {
        let mut is_seen = vec![false; self.pods.len()];
        let is_first = |node: &&NodeId| !std::mem::replace(&mut is_seen[self.domains[node.0]], true);
        logarithm(nodes.iter().filter(is_first).count() + 2)
    }
}

/// The scores for the pods of one set.
pub(super) struct Scores {
    request: Requested,
    constraints: Vec<Constraint>,
    /// True if the constraints are the pod's own. A node without one of their labels then gets no points for spread.
    are_own: bool,
}

impl Scores {
    pub(super) fn new(store: &Store, set: SetId) -> Self {
        let (template, workload) = (&store[set].template, store[set].workload);
        let (spec, are_own) = (&store[workload].spec, !template.spreads_over.is_empty());
        let constraints = if are_own {
            template.spreads_over.iter().map(|label| Constraint::new(store, Some(label), 0.0)).collect()
        } else if spec.has_service || matches!(spec.kind, Kind::Deployment(_)) {
            vec![Constraint::new(store, None, HOST_SKEW), Constraint::new(store, Some(ZONE), ZONE_SKEW)]
        } else {
            Vec::new()
        };
        let mut scores = Scores { request: Requested::of(template), constraints, are_own };
        // The built-in constraints do not count the pods of other sets.
        for counted in store[workload].sets.iter().filter(|other| are_own || **other == set) {
            for (node, pods) in
                store[*counted].crowds.iter().filter(|(node, _)| template.selects(&store[**node].spec.labels))
            {
                scores.add(*node, *pods);
            }
        }
        scores
    }

    /// Counts more pods on a node.
    pub(super) fn add(&mut self, node: NodeId, pods: u32) {
        for constraint in &mut self.constraints {
            constraint.pods[constraint.domains[node.0]] += pods;
        }
    }

    /// The `nodes` that share the highest total score.
    pub(super) fn highest(&self, store: &Store, nodes: Vec<NodeId>) -> Vec<NodeId> {
        let raw = self.raw_spread(&nodes);
        let (lowest, highest) = (raw.iter().flatten().min(), raw.iter().flatten().max());
        let (lowest, highest) = (lowest.copied().unwrap_or(0), highest.copied().unwrap_or(0));
        let (mut best, mut best_total) = (Vec::new(), 0);
        for (node, raw) in nodes.into_iter().zip(&raw) {
            let spread =
                raw.map_or(0, |raw| (100 * (highest + lowest - raw)).checked_div(highest).unwrap_or(100));
            let total = SPREAD_WEIGHT * spread + self.capacity(&store[node]);
            if total > best_total {
                best.clear();
                best_total = total;
            }
            if total == best_total {
                best.push(node);
            }
        }
        best
    }

    /// How crowded each node is. `None` for one that the constraints ignore.
    fn raw_spread(&self, nodes: &[NodeId]) -> Vec<Option<u64>> {
        let counts = |node: &NodeId| {
            !self.are_own || self.constraints.iter().all(|constraint| constraint.domains[node.0] != 0)
        };
        let counted: Vec<NodeId> = nodes.iter().copied().filter(counts).collect();
        let weights: Vec<f64> =
            self.constraints.iter().map(|constraint| constraint.weight(&counted)).collect();
        let raw = |node: &NodeId| {
            let mut sum = 0.0;
            for (constraint, weight) in self.constraints.iter().zip(&weights) {
                let domain = constraint.domains[node.0];
                if domain != 0 {
                    sum += f64::from(constraint.pods[domain]) * weight + constraint.skew;
                }
            }
            (sum + 0.5) as u64
        };
        nodes.iter().map(|node| counts(node).then(|| raw(node))).collect()
    }

    /// The scores for free capacity and for balance.
    fn capacity(&self, node: &Node) -> u64 {
        let (all, used) = (&node.spec.capacity, node.requested.combine(self.request, u64::saturating_add));
        let free =
            |used: u64, all: u64| all.saturating_sub(used).saturating_mul(100).checked_div(all).unwrap_or(0);
        let free = (free(used.assumed_cpu, all.cpu) + free(used.assumed_memory, all.memory)) / 2;
        if self.request.cpu == 0 && self.request.memory == 0 {
            return free;
        }
        let share = |used: u64, all: u64| (used as f64 / all as f64).min(1.0);
        let deviation = ((share(used.cpu, all.cpu) - share(used.memory, all.memory)) / 2.0).abs();
        free + ((1.0 - deviation) * 100.0) as u64
    }
}

/// The natural logarithm of a number above 0. The last bit of the library's function differs between platforms.
fn logarithm(number: usize) -> f64 {
    let doublings = number.ilog2();
    let mantissa = number as f64 / (1_u64 << doublings) as f64;
    let z = (mantissa - 1.0) / (mantissa + 1.0);
    let series = (0..18).rev().fold(0.0, |sum, term| sum * z * z + 1.0 / f64::from(2 * term + 1));
    f64::from(doublings) * std::f64::consts::LN_2 + 2.0 * z * series
}

#[cfg(test)]
mod tests {
    #[test]
    fn logarithms_agree_with_the_library() {
        for number in 1..20_000 {
            assert!((super::logarithm(number) - (number as f64).ln()).abs() < 1e-13, "{number}");
        }
    }
}
