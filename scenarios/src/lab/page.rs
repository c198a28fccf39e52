//! Finds the commands and files in a tutorial that is pasted as a whole page, in Markdown or as plain text.
mod blocks;
mod fences;
mod inline;
mod placeholders;
mod steps;
mod swarm;

use sim_core::kernel::{SortIndirect, SortedSet};

use self::blocks::{blocks, fences, is_prose, without_comments};
use self::fences::Fence;
pub(super) use self::inline::docker_commands;
use self::inline::{note_left_out, steps};
use self::placeholders::{fill_in, placeholder};
use self::steps::{opens_shell, stops_host};
pub(super) use self::swarm::listed_nodes;
use super::prose::{self, Place};
use super::statements::{Flaw, Statement, begins_with_command, has_other_prompt, of_lines};
use super::vagrantfile;
use crate::shell::quote;

/// What stands for the container that the reader has just seen.
pub(super) const SOME_CONTAINER: &str = "yourcontainerid";
/// An address that no host has, which the shell replaces by the leader's.
pub(super) const SOME_ADDRESS: &str = "192.0.2.1:2377";
/// The token of a join whose own values are placeholders. The shell replaces it like that of any other swarm.
pub(super) const SOME_TOKEN: &str = "SWMTKN-TOKEN";

/// The statements of a page. `None` if the lines are no page.
pub(super) fn statements(lines: &[&str]) -> Option<Vec<Statement>> {
    let shown = without_comments(lines);
    let has_comments = shown != lines;
    let is_markdown = lines.iter().any(|line| {
        line.starts_with("## ") && has_comments || line.starts_with("##") && line.contains("# $ ")
    });
    let lines = &shown[..];
    let mut fences = fences(lines);
    let start = fences.first().map_or(lines, |first| first.prose);
    if start
        .iter()
        .any(|line| begins_with_command(line) && line.contains("<<") || vagrantfile::is_start(line))
    {
        return None;
    }
    if fences.is_empty() && (is_markdown || is_prose(lines) || is_plain_tutorial(lines)) {
        fences = blocks(lines);
    }
    let is_page = !fences.is_empty();
    let (mut statements, unused) = of_fences(lines, &fences);
    if !statements.iter().any(uses_docker) {
        let inline = steps(lines, &fences, |_| true);
        let has_only_prose = is_prose(lines)
            || lines.iter().any(|line| steps::action(line).0 != *line)
            || lines.iter().any(|line| line.starts_with("## "))
                && !lines.iter().any(|line| has_other_prompt(line) || begins_with_command(line.trim_start()));
        if !is_page
            && !has_only_prose
            && (inline.len() < 2
                || lines.iter().any(|line| has_other_prompt(line) || line.starts_with("docker ")))
        {
            return None;
        }
        statements.extend(inline);
    } else {
        // Some pages use backticks where most use fences.
        let alone = steps(lines, &fences, steps::stands_alone);
        if alone.len() > statements.len() {
            statements.extend(alone);
        }
    }
    statements.sort_indirect_by_key(|statement| statement.row);
    drop_editors_of_saved_files(&mut statements);
    if statements.is_empty() {
        return Some(vec![Statement { parsed: Err(Flaw::NoCommands), ..Statement::of(0, lines.first()?) }]);
    }
    note_unused(&unused, &mut statements);
    note_left_out(lines, &fences, &mut statements);
    mark_inside(&mut statements);
    fill_in(&mut statements);
    swarm::complete(&mut statements, lines, &fences);
    for statement in &mut statements {
        statement.is_of_page = true;
        statement.skipped_lines = 0;
    }
    if let Some(first) = statements.first_mut() {
        first.remarks.insert(0, ("shell-page", String::new()));
    }
    Some(statements)
}

/// True for a text that cannot be a script or a transcript: it has other lines than commands, and placeholders that no shell could run.
fn is_plain_tutorial(lines: &[&str]) -> bool {
    let has_placeholder = |statement: &Statement| {
        statement.text.trim_start_matches("sudo ").starts_with("docker ")
            && placeholder(&statement.text).is_some_and(|name| name.starts_with(['<', '{']))
    };
    let statements = of_lines(lines, false);
    statements.first().is_some_and(|first| first.skipped_lines > 0) && statements.iter().any(has_placeholder)
}

/// True for a docker command without placeholders, also if it runs through `ssh`.
fn uses_docker(statement: &Statement) -> bool {
    let is_remote = statement.first_line.split(' ').take(2).any(|word| word == "ssh")
        && statement.text.contains("docker ");
    (statement.text.trim_start_matches("sudo ").starts_with("docker ") || is_remote)
        && placeholder(&statement.text).is_none()
}

/// Removes each statement that opens an editor for a file which the next statement writes.
fn drop_editors_of_saved_files(statements: &mut Vec<Statement>) {
    // `dedup_by` removes the later of two, so they are swapped first.
    statements.dedup_by(|file, before| {
        let is_written =
            before.edited_file().is_some_and(|name| file.text.starts_with(&format!("cat > {name} <<")));
        if is_written {
            std::mem::swap(file, before);
        }
        is_written
    });
}

/// Names every block that is neither run nor saved: a doubtful one where it stands, and the others at the beginning.
fn note_unused(unused: &[&Fence<'_>], statements: &mut [Statement]) {
    let mut rows = Vec::new();
    for fence in unused.iter().filter(|fence| fence.lines.iter().any(|line| !line.trim().is_empty())) {
        let before = statements.partition_point(|statement| statement.row < fence.row).saturating_sub(1);
        match fence.remark_if_doubtful() {
            Some(remark) => statements[before].remarks.push(remark),
            None => rows.push((fence.row + 1).to_string()),
        }
    }
    if !rows.is_empty() {
        statements[0].remarks.insert(0, ("shell-page-unused", rows.join(", ")));
    }
}

/// The statements of the fences, each with the place and the role that the prose gives it, and the fences that have none.
fn of_fences<'a>(lines: &[&str], fences: &'a [Fence<'a>]) -> (Vec<Statement>, Vec<&'a Fence<'a>>) {
    let mut statements = Vec::new();
    let mut unused = Vec::new();
    let shells: SortedSet<&str> = fences.iter().filter_map(Fence::language_of_commands).collect();
    let last_join = lines.iter().rposition(|line| line.contains("swarm join "));
    let mut heading_place = None;
    let mut title = "";
    for fence in fences {
        if let Some(heading) = fence.prose.iter().rfind(|line| prose::is_heading(line)) {
            heading_place = prose::of_title(heading);
            title = *heading;
        }
        let after = lines.get(fence.rows().end..).unwrap_or_default();
        let place =
            after.first().and_then(|end| steps::action(end).1).or_else(|| prose::of_paragraph(fence.prose));
        let first = statements.len();
        heading_place.take_if(|_| place.is_some());
        let paragraph = prose::last_paragraph(fence.prose);
        if fence.is_for_trouble() || !fence.add_to(&mut statements, &shells, after) {
            unused.push(fence);
        }
        let added = statements.get_mut(first..).unwrap_or_default();
        for statement in
            added.iter_mut().filter(|statement| stops_host(&statement.text) && statement.place.is_none())
        {
            statement.place = place.clone().or_else(|| prose::victim(&paragraph));
        }
        if !assign_place(place.or(heading_place.clone()), added) {
            heading_place = None;
        }
        for statement in added.iter_mut().filter(|statement| {
            stops_host(&statement.text) && statement.place.is_none() && statement.host_names.is_empty()
        }) {
            statement.remarks.push(("shell-page-no-host", String::new()));
        }
        if let Some(statement) = added.first_mut().filter(|_| prose::offers(&paragraph)) {
            statement.remarks.push(("shell-page-offered", String::new()));
        }
        if let Some([join]) = statements.get(first..)
            && let Some(Place::Host(name)) = join.place.as_ref().filter(|_| join.calls_swarm("join"))
            && last_join < Some(fence.rows().end)
        {
            let further: Vec<Statement> =
                prose::further_hosts(&paragraph, name).iter().map(|name| join.again_on(name)).collect();
            statements.extend(further);
        }
        for join in statements.iter_mut().skip(first).filter(|statement| statement.calls_swarm("join")) {
            join.joins_as = (join.joins_as)
                .or_else(|| prose::role_of_host(&paragraph, join.host_names.first()?))
                .or_else(|| prose::role_of_joiners(&paragraph))
                .or_else(|| prose::role_of_joiners(title));
        }
    }
    (statements, unused)
}

/// Marks the statements that are typed in the shell of a container, so that none runs on the host if that fails.
fn mark_inside(statements: &mut [Statement]) {
    let mut is_inside = false;
    for statement in statements {
        statement.is_for_container = is_inside && statement.host_names.is_empty() && !statement.needs_host();
        is_inside =
            statement.is_for_container && !statement.text.starts_with("exit") || opens_shell(&statement.text);
    }
}

/// Gives the statements of a fence the place that its prose names, unless they have one. Returns false if a statement
/// changes the host by itself (`ssh`, `eval`, `exit`); the place does not apply from there on.
fn assign_place(mut place: Option<Place>, statements: &mut [Statement]) -> bool {
    let mut stays = true;
    for statement in statements {
        let words: Vec<&str> = statement.text.split_whitespace().take(2).collect();
        if words.iter().any(|word| ["ssh", "eval", "exit"].contains(word)) {
            place = None;
            statement.place = None;
            stays = false;
        }
        statement.place = statement.place.take().or(place.clone());
        if let Some(Place::Host(name)) = &statement.place
            && statement.host_names.is_empty()
            && !needs_manager(&statement.text)
            && !["docker-machine", "vagrant"].contains(&words[0])
        {
            statement.host_names.push(name.clone());
        }
    }
    stays
}

/// True for a command that only a manager answers.
pub(super) fn needs_manager(text: &str) -> bool {
    let is_prefix = |word: &&str| {
        ["sudo", "watch"].contains(word) || word.starts_with(|c: char| c == '-' || c.is_ascii_digit())
    };
    text.split('|').any(|text| {
        match text
            .split_whitespace()
            .map(|word| word.trim_matches(['"', '\'']))
            .skip_while(is_prefix)
            .collect::<Vec<_>>()[..]
        {
            ["docker", "node" | "service" | "stack" | "secret" | "config", ..]
            | ["docker", "swarm", "join-token", ..] => true,
            ["docker", "network", "create", ..] => text.contains("overlay"),
            _ => false,
        }
    })
}

/// The shell command that writes `text` to the file `name`, with a here-document.
#[must_use]
pub fn writing(name: &str, text: &str) -> String {
    let mut end = "END".to_owned();
    while text.lines().any(|line| line.trim() == end) {
        end.push('_');
    }
    format!("cat > {} <<'{end}'\n{}\n{end}", quote(name), text.strip_suffix('\n').unwrap_or(text))
}
