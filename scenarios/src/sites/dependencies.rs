//! The graph of which service needs which.
use petgraph::Direction;
use petgraph::graph::{DiGraph, NodeIndex};
use petgraph::visit::{Dfs, EdgeFiltered, EdgeRef, Walker};
use reports::analysis::sites::Need;
use sim_core::kernel::{SortedMap, SortedSet};

/// Services by their full names, with an edge from each to the services that it needs.
#[derive(Clone, Debug, Default)]
pub(super) struct Dependencies {
    graph: DiGraph<String, Link>,
    nodes: SortedMap<String, NodeIndex>,
}

#[derive(Clone, Debug)]
struct Link {
    is_assumed: bool,
    /// The services of which one is enough, including the target of the edge.
    any_of: Vec<String>,
}

impl Dependencies {
    /// Adds that `caller` needs one of some services. The first evidence about a pair of services counts.
    pub(super) fn add(&mut self, caller: &str, any_of: &[String], is_assumed: bool) {
        let from = self.node(caller);
        for service in any_of.iter().filter(|service| *service != caller) {
            let to = self.node(service);
            if !self.graph.contains_edge(from, to) {
                self.graph.add_edge(from, to, Link { is_assumed, any_of: any_of.to_vec() });
            }
        }
    }

    fn node(&mut self, service: &str) -> NodeIndex {
        *self.nodes.entry(service.to_owned()).or_insert_with(|| self.graph.add_node(service.to_owned()))
    }

    /// The services that need a service directly, each with whether that is assumed.
    pub(super) fn callers(&self, service: &str) -> SortedMap<String, bool> {
        let edges = self
            .nodes
            .get(service)
            .into_iter()
            .flat_map(|node| self.graph.edges_directed(*node, Direction::Incoming));
        edges.map(|edge| (self.graph[edge.source()].clone(), edge.weight().is_assumed)).collect()
    }

    /// A service, and all services to which a path leads from it.
    pub(super) fn reach(&self, service: &str) -> SortedSet<String> {
        self.reach_by(service, &|_| true)
    }

    fn reach_by(&self, service: &str, is_followed: &dyn Fn(&Link) -> bool) -> SortedSet<String> {
        let Some(start) = self.nodes.get(service) else { return SortedSet::from_iter([service.to_owned()]) };
        let graph = EdgeFiltered::from_fn(&self.graph, |edge| is_followed(edge.weight()));
        Dfs::new(&graph, *start).iter(&graph).map(|node| self.graph[node].clone()).collect()
    }

    /// All that a service needs, directly or not. Behind alternatives, only what all of them need counts.
    pub(super) fn needs(&self, service: &str) -> Vec<Need> {
        let required_by = |service: &str| self.reach_by(service, &|link| link.any_of.len() == 1);
        let mut required = required_by(service);
        let mut alternatives = SortedSet::new();
        let mut to_visit = Vec::from_iter(required.iter().cloned());
        while let Some(caller) = to_visit.pop() {
            for edge in self.nodes.get(&caller).into_iter().flat_map(|node| self.graph.edges(*node)) {
                let any_of = &edge.weight().any_of;
                if any_of.len() == 1 || !alternatives.insert(any_of.clone()) {
                    continue;
                }
                let behind: Vec<SortedSet<String>> =
                    any_of.iter().map(|member| required_by(member)).collect();
                for name in behind[0].iter().filter(|name| !any_of.contains(name)) {
                    if behind.iter().all(|names| names.contains(name)) && required.insert(name.clone()) {
                        to_visit.push(name.clone());
                    }
                }
            }
        }
        let shown = self.reach_by(service, &|link| !link.is_assumed);
        let single = required.iter().filter(|name| *name != service).map(|name| vec![name.clone()]);
        let open =
            alternatives.into_iter().filter(|any_of| any_of.iter().all(|name| !required.contains(name)));
        single
            .chain(open)
            .map(|services| Need { is_assumed: !shown.contains(&services[0]), services })
            .collect()
    }
}
