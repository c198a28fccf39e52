//! Slow checks that follow the facts of a run, and share no code with the model.
use std::collections::{BTreeMap, BTreeSet};

use kubernetes::fact::{NodeEvent, PodEvent, SetEvent};
use kubernetes::setup::Kind;
use kubernetes::{Fact, NodeId, Outcome, PodId, SetId, Setup};

/// No pod is bound to a node that a filter rejects.
pub fn check_bindings(setup: &Setup, outcome: &Outcome) {
    let store = &outcome.store;
    let (mut cordoned, mut lost) = (BTreeSet::new(), BTreeSet::new());
    let mut places: BTreeMap<PodId, NodeId> = BTreeMap::new();
    let mark = |nodes: &mut BTreeSet<NodeId>, node, is_in| {
        if is_in { nodes.insert(node) } else { nodes.remove(&node) }
    };
    for record in &outcome.facts {
        if let Fact::Node(node, NodeEvent::Cordoned(is_cordoned)) = record.fact {
            mark(&mut cordoned, node, is_cordoned);
        } else if let Fact::Node(node, NodeEvent::Ready(is_ready)) = record.fact {
            mark(&mut lost, node, !is_ready);
        } else if let Fact::Pod(pod, PodEvent::Gone | PodEvent::Finished(_)) = record.fact {
            places.remove(&pod);
        }
        let Fact::Pod(pod, PodEvent::Bound(node)) = record.fact else { continue };
        let (spec, template) = (&setup.nodes[node.0], store.template(pod));
        let others: Vec<PodId> =
            places.iter().filter(|(_, place)| **place == node).map(|(pod, _)| *pod).collect();
        let all = || others.iter().map(|other| store.template(*other)).chain([template]);
        let is_daemon = store[store.owner(pod)].spec.kind == Kind::DaemonSet;
        let rules = [
            ("cordon", is_daemon || !cordoned.contains(&node)),
            ("taint", !lost.contains(&node) && (!spec.is_tainted || template.tolerates_control_plane)),
            ("affinity", template.affinity.is_empty() || spec.labels.contains_key("ssd")),
            (
                "host port",
                template.host_ports.is_empty()
                    || all().filter(|other| !other.host_ports.is_empty()).count() == 1,
            ),
            ("cpu", all().map(|other| other.requests.cpu).sum::<u64>() <= spec.capacity.cpu),
            ("memory", all().map(|other| other.requests.memory).sum::<u64>() <= spec.capacity.memory),
            (
                "anti-affinity",
                !template.is_one_per_node
                    || others.iter().all(|other| store.owner(*other) != store.owner(pod)),
            ),
            ("once", places.insert(pod, node).is_none()),
        ];
        rules.iter().for_each(|(rule, holds)| assert!(holds, "{rule}: {record:?}"));
    }
}

/// The only Deployment never asks for more than `most` pods, and its rollouts leave `fewest` ready ones.
pub fn check_bounds(outcome: &Outcome, most: u64, fewest: u64) {
    let mut sizes: BTreeMap<SetId, u64> = BTreeMap::new();
    let (mut ready, mut deleted) = (BTreeSet::new(), BTreeSet::new());
    for record in &outcome.facts {
        if let Fact::Set(set, SetEvent::Size(size)) = record.fact {
            sizes.insert(set, size);
            assert!(sizes.values().sum::<u64>() <= most, "maxSurge: {record:?}");
        } else if let Fact::Pod(pod, PodEvent::Ready(true)) = record.fact {
            ready.extend((!deleted.contains(&pod)).then_some(pod));
        } else if let Fact::Pod(pod, PodEvent::Deleting(_)) = record.fact {
            deleted.insert(pod);
            assert!(!ready.remove(&pod) || ready.len() as u64 >= fewest, "maxUnavailable: {record:?}");
        }
    }
}
