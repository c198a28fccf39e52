//! Classifies a single pasted line: whether it has a prompt, begins with a command, or is docker's output about a join.
use shell::assignment;
use sim_core::model::NodeRole;

use super::super::{commands, prose};
use crate::docker;

/// Splits a line into the host names in its prompt and the typed text. `None` if it has no prompt of a shell.
pub(super) fn prompt(line: &str) -> Option<(Vec<String>, &str)> {
    let line = line.trim();
    let is_bare = line.contains('@')
        && line.ends_with(['$', '#'])
        && (!line.contains(' ') || line.starts_with('[') && line[..line.len() - 1].ends_with(']'));
    if is_bare {
        return Some((Vec::new(), ""));
    }
    if let Some(typed) = line.strip_prefix("/ #").filter(|typed| begins_with_command(typed)) {
        return Some((Vec::new(), typed));
    }
    let line = line
        .strip_prefix("$ ")
        .filter(|rest| rest.split(' ').next().is_some_and(|word| word.contains('@')))
        .unwrap_or(line);
    // After `user@host:~$`, any word is a command.
    let is_sure = |(names, typed): &(Vec<String>, &str)| {
        let prompt = line[..line.len() - typed.len()].trim_end();
        !names.is_empty() && prompt.contains('@') && prompt.ends_with(['$', '#'])
    };
    let of_unknown =
        || docker::split_prompt(line, &|typed| typed.starts_with(char::is_alphabetic)).filter(is_sure);
    docker::split_prompt(line, &begins_with_command)
        .or_else(of_unknown)
        .filter(|_| !begins_with_command(line) && !has_prompt_of_database(line))
}

/// True for a line that is typed into psql and the like, and not into a shell.
fn has_prompt_of_database(line: &str) -> bool {
    let word = line.split(' ').next().unwrap_or_default();
    ["=#", "=>", "mysql>", "sqlite>", ":6379>"].iter().any(|end| word.ends_with(end))
}

/// True for the sentence with which docker introduces a join, in output that a page shows.
pub(in crate::lab) fn suggests_join(line: &str) -> bool {
    line.trim_start().starts_with("To add a ")
        || line.trim_end().ends_with("to this swarm, run the following command:")
}

/// The role in docker's answer to a join, which a page may show.
pub(in crate::lab) fn joined_as(line: &str) -> Option<NodeRole> {
    prose::role(line.split_once("joined a swarm as a ")?.1.trim_end_matches(['.', ' ']))
}

/// True for `# docker ...` and `# sudo ...`, where `#` may be the prompt of root and not a comment.
pub(in crate::lab) fn is_root_prompt(line: &str) -> bool {
    line.strip_prefix("# ").is_some_and(|rest| rest.starts_with("docker ") || rest.starts_with("sudo "))
}

/// True for a command after `#`, in a text in which that is the prompt.
pub(super) fn is_typed_by_root(line: &str) -> bool {
    is_root_prompt(line)
        || line.strip_prefix("# ").is_some_and(|rest| begins_with_command(rest) && !prose::is_sentence(rest))
}

/// True if a line has a prompt other than a bare `#`.
pub(in crate::lab) fn has_other_prompt(line: &str) -> bool {
    !line.trim_start().starts_with('#') && prompt(line).is_some()
}

/// True if a line begins with a command, a keyword or an assignment. Docker indents the commands that it suggests.
pub(in crate::lab) fn begins_with_command(line: &str) -> bool {
    let word = line
        .split([' ', '\t', ';'])
        .next()
        .filter(|_| !["[", ".", ":"].contains(&line.trim_end()))
        .unwrap_or_default();
    // A row of a table may begin with `docker |`, and one of a diagram with `docker run →`.
    if has_prompt_of_database(line)
        || line.split_whitespace().take(3).any(|word| word == "→") && word == "docker"
        || word == "docker" && line[word.len()..].trim_start().starts_with('|')
    {
        return false;
    }
    assignment(word).is_some()
        || ["for", "while", "until", "if"].contains(&word)
        || commands::exists(word)
        || word.starts_with("./")
}
