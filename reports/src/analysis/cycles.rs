//! Finds cycles in the graph of who needs whom.

use petgraph::algo::{astar, kosaraju_scc};
use petgraph::graph::{DiGraph, NodeIndex};
use sim_core::kernel::{SortIndirect, SortedMap};
use sim_core::model::ServiceId;

/// One cycle for each group of services that need each other, without the repeated service at its end. It is the shortest
/// through the oldest service of its group.
pub(crate) fn cycles(needs: impl Iterator<Item = (ServiceId, ServiceId)>) -> Vec<Vec<ServiceId>> {
    let mut graph = DiGraph::<ServiceId, ()>::new();
    let mut nodes = SortedMap::new();
    for (client, provider) in needs {
        let [from, to] = [client, provider].map(|id| *nodes.entry(id).or_insert_with(|| graph.add_node(id)));
        graph.update_edge(from, to, ());
    }
    let shortest = |group: Vec<NodeIndex>| {
        let first = *group.iter().min_by_key(|node| graph[**node])?;
        if group.len() == 1 && !graph.contains_edge(first, first) {
            return None;
        }
        let (_, path) = astar(&graph, first, |last| graph.contains_edge(last, first), |_| 1_u32, |_| 0)?;
        Some(path.into_iter().map(|node| graph[node]).collect())
    };
    let mut cycles: Vec<Vec<ServiceId>> = kosaraju_scc(&graph).into_iter().filter_map(shortest).collect();
    cycles.sort_indirect();
    cycles
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_group_has_its_shortest_cycle_and_those_who_only_wait_have_none() {
        let needs = [(9, 1), (1, 2), (2, 3), (3, 1), (2, 1), (5, 5), (6, 7)];
        let found =
            cycles(needs.into_iter().map(|(client, provider)| (ServiceId(client), ServiceId(provider))));
        assert_eq!(found, [vec![ServiceId(1), ServiceId(2)], vec![ServiceId(5)]]);
    }
}
