//! With `--placement-pref`, no value of a label gets tasks beyond its share of the replicas while the other values have
//! room (spec scheduler 8.3).
use crate::invariants::Exception;
use crate::invariants::ledger::{Group, Ledger};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::kernel::{SortedMap, SortedSet};
use crate::model::constraint::label_name;
use crate::model::{Node, Task};

#[derive(Clone, Debug, Default)]
pub(crate) struct Preferences;

impl Rule for Preferences {
    fn group(&mut self, group: &Group<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        let has_preferences = group.nodes.values().any(|node| !node.branch.is_empty());
        // If all nodes fill up, there was no choice.
        let had_choice = has_preferences && group.nodes.values().any(|node| node.has_room_left);
        if !had_choice || tally.excuses(Exception::OtherScheduler, !ledger.settings.has_swarmkit_ranking) {
            return Ok(());
        }
        let mut root = Branch::default();
        for node in group.nodes.values() {
            root.add(&node.branch, node.rank.replicas, 0, node.has_room_left);
        }
        for node in group.tasks.iter().filter_map(|task| group.nodes.get(&task.node?)) {
            root.add(&node.branch, 0, 1, false);
        }
        let service = &group.tasks[0].service_annotations.name;
        root.check(root.before + root.added, true, tally)
            .map_err(|problem| format!("in {service}, {problem}"))
    }
}

/// The values of a node for the labels that a task prefers to be spread over.
pub(super) fn branch(task: &Task, node: &Node) -> Vec<String> {
    let mut values = Vec::new();
    for preference in task.spec.placement.iter().flat_map(|placement| &placement.preferences) {
        values.extend(label_name(preference, "node.labels.").map(|label| node.label(label).to_owned()));
        values.extend(
            label_name(preference, "engine.labels.").map(|label| node.engine_label(label).to_owned()),
        );
    }
    values
}

/// The nodes with the same values for the first preferences.
#[derive(Default)]
struct Branch<'a> {
    /// Their replicas before the group.
    before: i64,
    /// Their tasks of the group.
    added: i64,
    has_room: bool,
    children: SortedMap<&'a str, Branch<'a>>,
}

impl<'a> Branch<'a> {
    fn add(&mut self, path: &'a [String], before: i64, added: i64, has_room: bool) {
        self.before += before;
        self.added += added;
        self.has_room |= has_room;
        if let [value, rest @ ..] = path {
            self.children.entry(value).or_default().add(rest, before, added, has_room);
        }
    }

    /// Checks how a total number of replicas is divided among the children.
    fn check(&self, total: i64, is_root: bool, tally: &mut Tally) -> Verdict {
        let all_have_room = self.children.values().all(|child| child.has_room);
        for (value, child) in self.children.iter().filter(|(_, child)| child.added > 0) {
            if self.children.len() > 1 {
                tally.exercise();
            }
            let share = self.largest_share(total, value);
            let is_single_pass = is_root && all_have_room && child.children.is_empty();
            let holds = child.before + child.added <= share
                || tally.excuses(Exception::StaleBranchCounts, child.before < share && !is_single_pass);
            ensure(holds, || {
                format!(
                    "the nodes with the label value '{value}' have {} replicas and get {} more, but their share is {share}",
                    child.before, child.added
                )
            })?;
            child.check(share, false, tally)?;
        }
        Ok(())
    }

    /// The share of a child, rounded up. Other children without room leave theirs to the rest, if they have less.
    fn largest_share(&self, total: i64, value: &str) -> i64 {
        let full = self.children.iter().filter(|(other, child)| **other != value && !child.has_room);
        let emptiest_first: SortedSet<(i64, &str)> =
            full.map(|(other, child)| (child.before, *other)).collect();
        let (mut total, mut sharers) = (total, self.children.len() as i64);
        for (replicas, _) in emptiest_first {
            if replicas * sharers <= total {
                (total, sharers) = (total - replicas, sharers - 1);
            }
        }
        (total + sharers - 1) / sharers
    }
}
