//! The swarm that a page takes for granted, and the joins that it leaves to its reader.
use sim_core::model::NodeRole;

use super::super::prose::{self, Place};
use super::super::statements::{Members, Statement, suggests_join};
use super::fences::Fence;
use super::{inline, needs_manager};

/// Marks the statements before which the shell creates a swarm, and those after which other hosts join.
pub(super) fn complete(statements: &mut [Statement], lines: &[&str], fences: &[Fence<'_>]) {
    let prose = inline::prose_of(lines, fences);
    let mentions =
        |word: &str| prose.iter().any(|(_, line)| line.to_lowercase().contains(word) && !suggests_join(line));
    let has_one_node = shows_one_node(statements);
    let init = statements.iter().position(|statement| {
        statement.calls_swarm("init")
            && statement.parsed.is_ok()
            && !statement.text.contains("--force-new-cluster")
    });
    let has_join = statements.iter().any(|statement| statement.calls_swarm("join"));
    // A page may begin with an example that takes the swarm for granted, and create one in a later example.
    let creates = |statement: &Statement| {
        needs_manager(&statement.text)
            && (statement.text.contains(" create ") || statement.text.contains(" deploy "))
            && statement.parsed.is_ok()
            && statement.pasted_output.iter().all(|line| !line.contains("Error"))
    };
    match init {
        Some(index) if !statements[..index].iter().any(creates) => {
            let tokens = statements[index + 1..]
                .iter()
                .take_while(|statement| statement.calls_swarm("join-token"))
                .count();
            statements[index + tokens].joins_others = !has_join
                && !has_one_node
                && !["won't add", "will not add"].into_iter().any(mentions)
                && (tokens > 0
                    || ["join", "each worker", "add worker", "add node"].into_iter().any(mentions));
            let prints_both = statements
                .iter()
                .any(|statement| statement.calls_swarm("join-token") && statement.text.contains("worker"));
            let role = lines
                .iter()
                .filter(|line| {
                    !suggests_join(line)
                        && ["join", "add"].iter().any(|verb| line.to_lowercase().contains(verb))
                })
                .find_map(|line| prose::role_of_joiners(line));
            statements[index + tokens].joins_as = role.or(prints_both.then_some(NodeRole::Worker));
        }
        Some(_) if has_join => {}
        _ => {
            let members = if has_join || has_one_node { Members::OneManager } else { Members::All };
            mark_first_use_of_swarm(statements, members);
        }
    }
    if let Some(last) =
        statements.iter_mut().rfind(|statement| statement.calls_swarm("join") && statement.parsed.is_ok())
    {
        last.joins_others |= last.place == Some(Place::Workers);
        last.is_last_join = !last.joins_others;
    }
}

/// Marks the first statement that needs or shows a swarm, so that one is created before it. Does nothing if none needs one.
fn mark_first_use_of_swarm(statements: &mut [Statement], members: Members) {
    let needs_swarm = |statement: &Statement| needs_manager(&statement.text) || statement.calls_swarm("join");
    let is_needed = statements.iter().any(needs_swarm);
    let shows_swarm = |statement: &Statement| {
        matches!(
            statement.text.trim_start_matches("sudo ").split(' ').take(2).collect::<Vec<_>>()[..],
            ["docker", "info" | "network"]
        )
    };
    let first = statements
        .iter_mut()
        .find(|statement| is_needed && (needs_swarm(statement) || shows_swarm(statement)));
    if let Some(first) = first {
        first.needs_swarm = Some(members);
    }
}

/// True if the page shows the output of `docker node ls`, and never with more than one node.
fn shows_one_node(statements: &[Statement]) -> bool {
    statements.iter().filter_map(listed_nodes).max() == Some(1)
}

/// The number of nodes in the output that a page shows for `docker node ls`.
pub(in crate::lab) fn listed_nodes(statement: &Statement) -> Option<usize> {
    let rows = statement
        .pasted_output
        .iter()
        .filter(|row| [" Active", " Drain", " Pause"].iter().any(|status| row.contains(status)));
    Some(rows.count()).filter(|count| *count > 0 && statement.text.ends_with("docker node ls"))
}
