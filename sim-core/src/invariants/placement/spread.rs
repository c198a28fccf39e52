//! The HA spread: among the suitable nodes with the same values for its preferences, a task goes to one with the fewest
//! replicas of its service, and among those to one with the fewest tasks (spec scheduler 8.2, 8.4).
use std::collections::VecDeque;

use crate::invariants::Exception;
use crate::invariants::ledger::{Candidate, Group, Ledger, Rank};
use crate::invariants::rule::{Rule, Tally, Verdict};
use crate::kernel::{SortedMap, SortedSet};
use crate::model::{NodeId, Task};

#[derive(Clone, Debug, Default)]
pub(crate) struct Spread;

impl Rule for Spread {
    fn group(&mut self, group: &Group<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        if tally.excuses(Exception::OtherScheduler, !ledger.settings.has_swarmkit_ranking) {
            return Ok(());
        }
        let mut leaves = SortedMap::<&[String], Leaf>::new();
        for (id, candidate) in group.nodes.iter().filter(|(_, candidate)| candidate.fits) {
            leaves.entry(&candidate.branch).or_default().unused.insert((candidate.rank, *id));
        }
        let mut ranks = SortedMap::new();
        for task in group.tasks {
            // The invariants of the filters report a node that does not fit.
            let Some(chosen) = task.node.and_then(|node| group.nodes.get(&node)).filter(|chosen| chosen.fits)
            else {
                return Ok(());
            };
            let leaf = leaves.get_mut(&&chosen.branch[..]).expect("a suitable node has a leaf");
            let rank = ranks.entry(chosen.node.id).or_insert(chosen.rank);
            if let Some(better) = leaf.better_than(chosen, *rank, tally) {
                let (name, better) = (ledger.name(task), group.nodes[&better].node.hostname());
                return Err(format!(
                    "{name} joins {} replicas and {} tasks in all, although {better} comes first",
                    rank.replicas, rank.tasks
                ));
            }
            leaf.give(task, chosen, rank);
        }
        Ok(())
    }
}

/// The suitable nodes with the same values for all preferences.
#[derive(Default)]
struct Leaf {
    /// The nodes without a task of the group, best first.
    unused: SortedSet<(Rank, NodeId)>,
    /// The other nodes, unless the group fills them up, best first.
    used: SortedSet<(Rank, NodeId)>,
    /// The nodes of `used`, in the order of their latest tasks.
    turns: VecDeque<NodeId>,
}

impl Leaf {
    /// A node that should have got the task instead.
    fn better_than(&self, chosen: &Candidate, rank: Rank, tally: &mut Tally) -> Option<NodeId> {
        if self.unused.len() + self.used.len() > 1 {
            tally.exercise();
        }
        if let Some((_, node)) = self.unused.first().filter(|(best, _)| *best < rank) {
            return Some(*node);
        }
        let worst = self.unused.last().map_or(rank, |(worst, _)| *worst);
        tally.excuses(
            Exception::FailingNode,
            worst.failures > rank.failures && worst.replicas < rank.replicas,
        );
        let (_, better) = self.used.first().filter(|(best, _)| *best < rank)?;
        // With preferences, the scheduler can come back to a leaf, and then begins a new round.
        let takes_turns = self.unused.is_empty() && chosen.branch.is_empty() && chosen.has_room_left;
        let is_in_order = !takes_turns || self.turns.front() == Some(&chosen.node.id);
        (!tally.excuses(Exception::UnevenBatch, is_in_order)).then_some(*better)
    }

    fn give(&mut self, task: &Task, chosen: &Candidate, rank: &mut Rank) {
        let id = chosen.node.id;
        self.unused.remove(&(*rank, id));
        self.used.remove(&(*rank, id));
        rank.replicas += i64::from(task.is_active());
        rank.tasks += i64::from(task.is_active());
        if chosen.has_room_left {
            self.used.insert((*rank, id));
            self.turns.pop_front_if(|first| *first == id);
            self.turns.pop_back_if(|last| *last == id);
            self.turns.push_back(id);
        }
    }
}
