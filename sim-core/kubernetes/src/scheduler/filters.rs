//! The filters of the scheduler. The first one that rejects a node gives its reason.
use std::collections::BTreeMap;
use std::sync::Arc;

use crate::setup::{Kind, Template};
use crate::store::{Node, NodeId, PodId, SetId, Store, WorkloadId};

const PODS_MAX: usize = 110;

/// Why a node is rejected.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reason<'a> {
    Cordoned,
    Taint,
    Affinity,
    HostPort,
    TooManyPods,
    Insufficient(&'a str),
    AntiAffinity,
    OtherNode,
}

impl Reason<'_> {
    fn text(self) -> String {
        match self {
            Reason::Cordoned => "node(s) were unschedulable",
            Reason::Taint => "node(s) had untolerated taint(s)",
            Reason::Affinity => "node(s) didn't match Pod's node affinity/selector",
            Reason::HostPort => "node(s) didn't have free ports for the requested pod ports",
            Reason::TooManyPods => "Too many pods",
            Reason::Insufficient(resource) => return format!("Insufficient {resource}"),
            Reason::AntiAffinity => "node(s) didn't match pod anti-affinity rules",
            Reason::OtherNode => "node(s) didn't satisfy plugin(s) [NodeAffinity]",
        }
        .to_owned()
    }
}

/// True if a node has a taint that keeps new pods of a template away, apart from a cordon.
pub(crate) fn is_repelled(node: &Node, template: &Template) -> bool {
    !node.is_ready || (node.spec.is_tainted && !template.tolerates_control_plane)
}

/// The filters for the pods of one set.
pub(super) struct Filters {
    workload: WorkloadId,
    template: Arc<Template>,
    /// The nodes of the cluster, each with the verdict of the filters that do not depend on its pods.
    nodes: Vec<(NodeId, Option<Reason<'static>>)>,
}

impl Filters {
    pub(super) fn new(store: &Store, set: SetId) -> Self {
        let (workload, template) = (store[set].workload, Arc::clone(&store[set].template));
        let tolerates_cordon = store[workload].spec.kind == Kind::DaemonSet;
        let verdict = |node: &Node| {
            if node.is_cordoned && !tolerates_cordon {
                Some(Reason::Cordoned)
            } else if is_repelled(node, &template) {
                Some(Reason::Taint)
            } else {
                (!template.selects(&node.spec.labels)).then_some(Reason::Affinity)
            }
        };
        let nodes =
            store.nodes().filter(|(_, node)| node.exists).map(|(id, node)| (id, verdict(node))).collect();
        Filters { workload, template, nodes }
    }

    /// The nodes that pass, or the scheduler's message if none does.
    pub(super) fn fitting(&self, store: &Store, only: Option<NodeId>) -> Result<Vec<NodeId>, Arc<str>> {
        let tried = match only.map(|only| self.nodes.binary_search_by_key(&only, |(id, _)| *id)) {
            None => &self.nodes[..],
            Some(Ok(place)) => &self.nodes[place..=place],
            Some(Err(_)) => &[],
        };
        let (mut fitting, mut reasons) = (Vec::with_capacity(tried.len()), Vec::new());
        for (id, verdict) in tried {
            let before = reasons.len();
            match verdict {
                Some(reason) => reasons.push(*reason),
                None => self.check_pods(store, &store[*id], &mut reasons),
            }
            if reasons.len() == before {
                fitting.push(*id);
            }
        }
        if fitting.is_empty() {
            reasons.extend(std::iter::repeat_n(Reason::OtherNode, self.nodes.len() - tried.len()));
            return Err(self.message(reasons).into());
        }
        Ok(fitting)
    }

    /// Adds the reasons that come from the pods of a node. Terminating ones still count.
    fn check_pods<'a>(&'a self, store: &Store, node: &Node, reasons: &mut Vec<Reason<'a>>) {
        let Template { host_ports, requests, is_one_per_node, .. } = &*self.template;
        let holds =
            |pod: &PodId, port: u16| store.template(*pod).host_ports.iter().any(|held| held.outside == port);
        if host_ports.iter().any(|port| node.pods.iter().any(|pod| holds(pod, port.outside))) {
            return reasons.push(Reason::HostPort);
        }
        let (before, capacity) = (reasons.len(), &node.spec.capacity);
        if node.pods.len() >= PODS_MAX {
            reasons.push(Reason::TooManyPods);
        }
        let mut check = |resource, request: u64, used: u64, all: u64| {
            if request > all.saturating_sub(used) {
                reasons.push(Reason::Insufficient(resource));
            }
        };
        check("cpu", requests.cpu, node.requested.cpu, capacity.cpu);
        check("memory", requests.memory, node.requested.memory, capacity.memory);
        for (name, request) in &requests.extended {
            let used =
                node.pods.iter().filter_map(|pod| store.template(*pod).requests.extended.get(name)).sum();
            check(name, *request, used, capacity.extended.get(name).copied().unwrap_or(0));
        }
        let is_sibling = |pod: &PodId| store.owner(*pod) == self.workload;
        if reasons.len() == before && *is_one_per_node && node.pods.iter().any(is_sibling) {
            reasons.push(Reason::AntiAffinity);
        }
    }

    fn message(&self, reasons: Vec<Reason<'_>>) -> String {
        if self.nodes.is_empty() {
            return "no nodes available to schedule pods".to_owned();
        }
        let mut counts: BTreeMap<Reason<'_>, usize> = BTreeMap::new();
        for reason in reasons {
            *counts.entry(reason).or_default() += 1;
        }
        let mut parts: Vec<String> =
            counts.into_iter().map(|(reason, count)| format!("{count} {}", reason.text())).collect();
        parts.sort_unstable();
        format!("0/{} nodes are available: {}.", self.nodes.len(), parts.join(", "))
    }
}
