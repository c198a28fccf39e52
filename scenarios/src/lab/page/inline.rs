//! The commands in the prose of a page: those that are steps for its reader, and a remark for each of the others.

use sim_core::kernel::SortedSet;

use super::super::prose;
use super::super::statements::{Statement, begins_with_command, of_lines, suggests_join};
use super::assign_place;
use super::fences::Fence;
use super::steps::{action, can_run, is_step, sole_command, stands_alone, typed, without_bullet};

/// The lines outside fences with their rows, each with the lines that continue it.
pub(super) fn prose_of(lines: &[&str], fences: &[Fence<'_>]) -> Vec<(usize, String)> {
    let fenced: SortedSet<usize> = fences.iter().flat_map(Fence::rows).collect();
    let mut found = Vec::new();
    let mut next = 0;
    while next < lines.len() {
        let is_continued = |row: &usize| lines[*row].trim_end().ends_with('\\') && !fenced.contains(row);
        let end = lines.len().min(next + 1 + (next..lines.len()).take_while(is_continued).count());
        if !fenced.contains(&next) {
            found.push((next, lines[next..end].join("\n")));
        }
        next = end;
    }
    found
}

/// What stands between backticks.
fn spans(text: &str) -> impl Iterator<Item = &str> {
    let parts = text.split('`').enumerate().filter(|(index, part)| *index == 0 || !part.is_empty());
    parts.skip(1).step_by(2).map(|(_, span)| span.trim().trim_start_matches("$ "))
}

/// The steps between backticks in those lines of prose that are wanted.
pub(super) fn steps(lines: &[&str], fences: &[Fence<'_>], is_wanted: fn(&str) -> bool) -> Vec<Statement> {
    let mut statements = Vec::new();
    for (row, text) in prose_of(lines, fences).into_iter().filter(|(_, text)| is_wanted(text)) {
        for span in spans(&text).filter(|span| {
            (is_step(span) || stands_alone(&text) && begins_with_command(typed(span)))
                && (can_run(span) || span.contains("swarm join "))
                && (!begins_with_command(text.trim_start()) || prose::is_sentence(&text))
        }) {
            let text_before = [text.split(span).next().unwrap_or_default()];
            let before = if stands_alone(&text) { &lines[row.saturating_sub(4)..row] } else { &text_before };
            let line = sole_command(&text).unwrap_or_else(|| span.to_owned());
            let mut steps = of_lines(&line.lines().collect::<Vec<_>>(), false);
            assign_place(action(&text).1.or_else(|| prose::of_paragraph(before)), &mut steps);
            let is_forbidden = before
                .iter()
                .rfind(|line| !line.trim().is_empty())
                .is_some_and(|line| prose::forbids(line) || suggests_join(line));
            statements
                .extend(steps.into_iter().filter(|_| !is_forbidden).map(|step| Statement { row, ..step }));
        }
    }
    statements
}

/// The command in a sentence without backticks: "Run docker service ps web to see its tasks".
fn command_in_sentence(text: &str) -> Option<&str> {
    let start =
        text.find(" docker ").filter(|start| !text.contains('`') && prose::tells_to_run(&text[..*start]))?;
    let command = [" to ", " and ", " on ", ", ", ". ", ": "]
        .iter()
        .try_fold(&text[start + 1..], |rest, end| rest.split(end).next())?;
    let words: Vec<String> = command.split_whitespace().skip(1).map(str::to_owned).collect();
    (!crate::docker::command_words(&words).is_empty()).then(|| command.trim_end_matches([':', '.', ' ']))
}

/// All docker commands that some lines contain, with their rows, whether they are steps, output or only mentioned.
pub(in crate::lab) fn docker_commands(lines: &[&str]) -> Vec<(usize, String)> {
    let mut found = Vec::new();
    for (row, text) in with_whole_spans(prose_of(lines, &[])) {
        let line = typed(without_bullet(text.trim_start_matches(['#', '>', ' ', '\t']))).trim_end();
        let call = docker_call(line);
        let commands = if (names_docker(line) || call.is_some() && begins_with_command(line))
            && !prose::is_sentence(line)
        {
            vec![line]
        } else if text.contains('`') {
            spans(&text).map(typed).collect()
        } else {
            Vec::from_iter(command_in_sentence(&text).or(call.filter(|_| !prose::is_sentence(line))))
        };
        for command in commands {
            if (names_docker(command) || docker_call(command).is_some()) && can_run(command) {
                found.push((row, command.to_owned()));
            }
        }
    }
    found
}

/// Lines of prose in which each code span has its two backticks: one that is wrapped takes the next line, and HTML's tags are replaced.
fn with_whole_spans(lines: Vec<(usize, String)>) -> Vec<(usize, String)> {
    let has_open_span = |text: &str| text.matches('`').count() % 2 == 1 && !text.contains("```");
    let mut whole: Vec<(usize, String)> = Vec::new();
    for (row, text) in lines {
        let text = text.replace("<code>", "`").replace("</code>", "`");
        match whole.last_mut().filter(|(_, last)| has_open_span(last) && has_open_span(&text)) {
            Some((_, last)) => *last = format!("{} {}", last.trim_end(), text.trim_start()),
            None => whole.push((row, text)),
        }
    }
    whole
}

/// True if a text begins with docker or Compose, by any path, and has a command that the simulator need not know.
fn names_docker(text: &str) -> bool {
    let words: Vec<&str> = text.trim_start_matches("sudo ").split_whitespace().take(3).collect();
    match words[..] {
        [program, command, _] if program.rsplit('/').next() == Some("docker") => {
            command.starts_with(|first: char| first == '-' || first.is_ascii_lowercase())
        }
        [program, _, ..] => program.rsplit('/').next() == Some("docker-compose"),
        _ => false,
    }
}

/// A line from its first call of docker on. None unless the word `docker` is followed by a command, and not just by a group of them.
fn docker_call(line: &str) -> Option<&str> {
    let mut calls = line.match_indices("docker ").filter(|(start, _)| {
        line[..*start]
            .chars()
            .next_back()
            .is_none_or(|before| !before.is_alphanumeric() && !"-_/.".contains(before))
    });
    let (start, _) = calls.find(|(start, _)| {
        let words: Vec<String> =
            line[*start..].split_whitespace().skip(1).take(3).map(str::to_owned).collect();
        crate::docker::next_words(&words).iter().all(|next| next.starts_with('-'))
    })?;
    Some(&line[start..])
}

/// Names the commands of the prose that are not run, except for those that only mention the statement before or after them. The
/// statements are in the order of their rows.
pub(super) fn note_left_out(lines: &[&str], fences: &[Fence<'_>], statements: &mut [Statement]) {
    let words = |text: &str| text.replace("\\\n", " ").split_whitespace().collect::<Vec<_>>().join(" ");
    let straight =
        |text: &str| if text.is_ascii() { text.to_owned() } else { crate::docker::straightened(text) };
    let plain = |text: &str| {
        words(&straight(text)).trim_start_matches("sudo ").trim_start_matches("docker ").to_owned()
    };
    for (row, text) in prose_of(lines, fences) {
        let bare = without_bullet(text.trim_start_matches(['#', '>', ' ', '\t']));
        let bare =
            bare.split_once(": ").map(|(_, rest)| rest).filter(|_| !is_step(bare)).unwrap_or(bare).trim();
        let bare =
            Some(bare).filter(|bare| bare.is_ascii() && !bare.contains('`') && !prose::is_sentence(bare));
        let next = statements.partition_point(|statement| statement.row < row);
        let after = statements.partition_point(|statement| statement.row <= row);
        let is_instruction = prose::tells_to_run(&text) || stands_alone(&text);
        if prose::asks_to_repeat(&text) {
            statements[next.min(statements.len() - 1)]
                .remarks
                .push(("shell-page-repeat", (row + 1).to_string()));
        }
        let is_command = |command: &&str| {
            is_step(command) && can_run(command)
                || (stands_alone(&text) || is_instruction && typed(command).contains(' '))
                    && begins_with_command(typed(command))
        };
        for command in spans(&text).chain(command_in_sentence(&text).or(bare)).filter(is_command).map(typed) {
            let is_meant = |statement: &Statement| {
                plain(&statement.text)
                    .strip_prefix(&plain(command))
                    .is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', '=']))
            };
            let mentioned = Statement::of(row, command);
            // The next block may be what is typed into an editor.
            let is_saved = mentioned.edited_file().is_some_and(|name| {
                statements
                    .get(next)
                    .is_some_and(|statement| statement.text.starts_with(&format!("cat > {name} <<")))
            });
            if !statements[next.saturating_sub(usize::from(!is_instruction))..statements.len().min(after + 1)]
                .iter()
                .any(is_meant)
                && !is_saved
            {
                // Reports have the remark, so it conceals a secret as a line does.
                let shown = mentioned.parsed.map_or_else(
                    |_| command.split(['"', '\'', '|']).next().unwrap_or_default().to_owned(),
                    |script| script.shown,
                );
                statements[next.min(statements.len() - 1)]
                    .remarks
                    .push(("shell-page-inline", words(&masking::mask(&shown))));
            }
        }
    }
}
