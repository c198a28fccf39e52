//! Explanations as readable tables: one line per node, beginning with the nodes that could have got the task.
use std::fmt::Write as _;

use super::{Explanation, NodeExplanation, PlacementOutcome, WonBy};
use crate::kernel::SortIndirect;
use crate::model::NodeId;

/// Columns before those of preferences and filters.
const RANK_COLUMNS: [&str; 4] = ["NODE", "FAILURES", "TASKS OF SERVICE", "ALL TASKS"];
/// Spaces between two columns.
const GAP: usize = 2;

impl Explanation {
    /// The whole explanation: the time, the table and the decision. A task of a global service is named after its node, or,
    /// while it waits, after its slot 0, since the decision does not say for which node it is. `Cluster::explain` knows that.
    #[must_use]
    pub fn text(&self, name_of: impl Fn(NodeId) -> String) -> String {
        let confirmed_node =
            if let PlacementOutcome::Confirmed { node } = self.outcome { Some(node) } else { None };
        let place = confirmed_node.map_or_else(|| self.slot.0.to_string(), &name_of);
        self.text_about(&format!("{}.{place}", self.service), name_of)
    }

    /// The whole explanation, like [`Self::text`], with `task` as the name of the task.
    #[doc(hidden)]
    pub fn text_about(&self, task: &str, name_of: impl Fn(NodeId) -> String) -> String {
        let mut text = format!("{task} at {}\n", self.time);
        for line in self.table(&name_of).lines() {
            let _ = writeln!(text, "  {line}");
        }
        let _ = writeln!(text, "  {}", self.decision(&name_of));
        text
    }

    /// One line per node: recent failures of this version of the service, its active tasks, all active tasks, then
    /// the branch of each preference and the verdict of each filter. The nodes that pass all filters come first, best
    /// rank first; `>` marks the one that got the task.
    #[must_use]
    pub fn table(&self, name_of: impl Fn(NodeId) -> String) -> String {
        let chosen = match self.outcome {
            PlacementOutcome::Placed { node, .. } | PlacementOutcome::Confirmed { node } => Some(node),
            PlacementOutcome::Refused { .. } => None,
        };
        let mut rows = vec![self.headers()];
        for node in self.by_rank() {
            let mark = if Some(node.node) == chosen { ">" } else { " " };
            rows.push(node.cells(format!("{mark} {}", name_of(node.node))));
        }
        aligned(&rows)
    }

    /// The decision and its reason: `goes to w1: fewer tasks of the service than w2`.
    #[must_use]
    pub fn decision(&self, name_of: impl Fn(NodeId) -> String) -> String {
        match &self.outcome {
            PlacementOutcome::Placed { node, won_by } => {
                format!("goes to {}: {}", name_of(*node), won_by.text(&name_of))
            }
            PlacementOutcome::Confirmed { node } => {
                format!("goes to {}, the node that it was created for", name_of(*node))
            }
            PlacementOutcome::Refused { err } => format!("waits: {err}"),
        }
    }

    fn headers(&self) -> Vec<String> {
        let mut headers: Vec<String> = RANK_COLUMNS.map(str::to_owned).into();
        headers[0] = format!("  {}", headers[0]);
        headers.extend(self.levels.iter().cloned());
        headers.extend(self.filters.iter().map(|filter| filter.to_uppercase()));
        headers
    }

    /// The nodes in the order in which the scheduler prefers them, followed by those that fail a filter.
    fn by_rank(&self) -> Vec<&NodeExplanation> {
        let mut nodes: Vec<&NodeExplanation> = self.nodes.iter().collect();
        nodes.sort_indirect_by_key(|node| {
            (!node.passes(), node.ranked_failures, node.tasks_of_service, node.tasks, node.node)
        });
        nodes
    }
}

impl NodeExplanation {
    fn cells(&self, name: String) -> Vec<String> {
        let NodeExplanation { recent_failures, tasks_of_service, tasks, branch, verdicts, .. } = self;
        let mut cells = vec![name];
        cells.extend([*recent_failures, *tasks_of_service, *tasks].map(|count| count.to_string()));
        cells.extend(branch.iter().map(|(value, tasks)| match value.as_str() {
            "" => format!("(none): {tasks}"),
            value => format!("{value}: {tasks}"),
        }));
        cells.extend(verdicts.iter().map(|verdict| {
            let word = if verdict.passes { "ok" } else { "rejected" };
            format!("{word}: {}", verdict.detail)
        }));
        cells
    }
}

impl WonBy {
    /// The reason in words: `fewer tasks of the service than w2`.
    #[must_use]
    pub fn text(self, name_of: impl Fn(NodeId) -> String) -> String {
        match self {
            WonBy::OnlyNode => "no other node passes the filters".to_owned(),
            WonBy::OnlyNodeOfBranch => {
                "the placement preference chose its group of nodes, in which no other node passes the filters"
                    .to_owned()
            }
            WonBy::FewerFailures(other) => format!("fewer recent failures than {}", name_of(other)),
            WonBy::FewerTasksOfService(other) => {
                format!("fewer tasks of the service than {}", name_of(other))
            }
            WonBy::FewerTasks(other) => {
                format!("as many tasks of the service as {}, and fewer tasks in total", name_of(other))
            }
            WonBy::Tie(other) => format!("tied with {}", name_of(other)),
            WonBy::OrderOfGroup(other) => {
                format!(
                    "next in the round robin of this batch, although {} has fewer tasks now",
                    name_of(other)
                )
            }
            WonBy::ClassicStrategy => "ranked first by the strategy of standalone Swarm".to_owned(),
        }
    }
}

/// Formats rows of equal length as aligned lines. The last column is not padded.
fn aligned(rows: &[Vec<String>]) -> String {
    let columns = rows[0].len();
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..columns).map(width).collect();
    let mut text = String::new();
    for row in rows {
        let mut line = String::new();
        for (cell, width) in row.iter().zip(&widths) {
            line.push_str(cell);
            line.extend(std::iter::repeat_n(' ', width - cell.chars().count() + GAP));
        }
        text.push_str(line.trim_end());
        text.push('\n');
    }
    text
}
