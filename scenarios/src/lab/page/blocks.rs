//! Finds the blocks of code in a page of Markdown: fenced, indented, or on lines of their own.
use super::super::prose::{is_heading, is_sentence};
use super::super::statements::{begins_with_command, has_other_prompt, suggests_join};
use super::fences::Fence;
use super::steps::{stands_alone, without_bullet};

/// True for a text that is written for readers, and not as a script.
pub(super) fn is_prose(lines: &[&str]) -> bool {
    let is_underline = |line: &str| {
        line.len() >= 3 && line.trim_end().chars().all(|c| "=-".contains(c)) && !line.trim().is_empty()
    };
    let is_text = |line: &&str| {
        line.starts_with(|c: char| c.is_alphabetic() && !c.is_lowercase() || "*-".contains(c))
            && line.split_whitespace().count() > 2
            && !begins_with_command(line)
            && !line.contains("  ")
    };
    let has_prompts = lines.iter().any(|line| has_other_prompt(line) && !line.starts_with([' ', '\t', '>']));
    let is_title =
        |line: &&str| line.starts_with("## ") || is_underline(line) || !has_prompts && is_heading(line);
    let long_sentences =
        lines.iter().filter(|line| is_text(line) && line.split_whitespace().count() > 4).count();
    lines.iter().any(is_title)
        && (lines.iter().any(is_text)
            || lines.windows(2).any(|pair| is_gap(pair[0]) && is_indented_command(pair[1]))
                && !has_prompts
                && !lines.iter().any(|line| begins_with_command(line)))
        || !has_prompts && long_sentences > 1
        || lines.iter().any(|line| is_listed_command(line) && !line.starts_with(' '))
}

/// The lines with those of HTML comments made empty, since no reader sees them.
pub(super) fn without_comments<'a>(lines: &[&'a str]) -> Vec<&'a str> {
    let mut is_fenced = false;
    let mut is_hidden = false;
    let last_end = lines.iter().rposition(|line| line.contains("-->"));
    let shown = |(row, line): (usize, &&'a str)| {
        is_hidden |= !is_fenced && line.starts_with("<!--") && last_end >= Some(row);
        is_fenced ^= !is_hidden && line.trim_start().starts_with("```") && line.matches("```").count() == 1;
        let shown = if is_hidden { "" } else { *line };
        is_hidden &= !line.contains("-->");
        shown
    };
    lines.iter().enumerate().map(shown).collect()
}

/// The blocks of a page without fences: what is indented, and the paragraphs from their first command on.
pub(super) fn blocks<'a>(lines: &'a [&'a str]) -> Vec<Fence<'a>> {
    let indents_code = lines
        .iter()
        .filter(|line| is_docker_command(line))
        .map(|line| if is_indented(line) { 1 } else { -1 })
        .sum::<i32>()
        > 0;
    let is_start = |row: &usize| {
        let line = lines[*row].trim();
        let follows_gap = *row == 0 || is_gap(lines[row - 1]);
        has_other_prompt(line)
            || begins_with_command(line)
                && !is_sentence(line)
                && (!indents_code
                    || is_indented(lines[*row])
                    || is_docker_command(line) && line.contains(" -"))
            || is_listed_command(line)
            || follows_gap && is_indented(lines[*row]) && !line.is_empty() && !stands_alone(line)
    };
    let mut blocks = Vec::new();
    let mut next = 0;
    while let Some(row) = (next..lines.len()).find(is_start) {
        let continues_block = |line: &&&str| match is_indented(lines[row]) {
            true => is_indented(line) && !stands_alone(line) || line.trim().is_empty(),
            false => !line.trim().is_empty() && !line.starts_with("## "),
        };
        let block: Vec<&str> = lines[row..]
            .iter()
            .take_while(continues_block)
            .map(|line| if is_listed_command(line) { without_bullet(line.trim_start()) } else { line })
            .collect();
        let prose = &lines[next..row];
        let end = row + block.len();
        blocks.push(Fence { row, info: "", prose, lines: block });
        next = end;
    }
    blocks
}

/// True for a line after which an indented block can begin.
fn is_gap(line: &str) -> bool {
    line.trim().is_empty() || line.starts_with("##")
}

fn is_indented(line: &str) -> bool {
    line.starts_with("    ") || line.starts_with('\t')
}

fn begins_stack_file(line: &str) -> bool {
    is_indented(line) && ["version:", "services:"].iter().any(|key| line.trim_start().starts_with(key))
}

fn is_indented_command(line: &str) -> bool {
    is_indented(line) && (is_docker_command(line) || has_other_prompt(line) && line.contains("docker"))
}

fn is_docker_command(line: &str) -> bool {
    line.trim_start()
        .trim_start_matches("$ ")
        .trim_start_matches("sudo ")
        .strip_prefix("docker ")
        .is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_lowercase()))
}

/// Adds the blocks of docker commands that stand in some prose, which begins at a row. Returns the prose after them.
fn add_unfenced<'a>(
    prose: &'a [&'a str],
    row: usize,
    is_command: fn(&str) -> bool,
    fences: &mut Vec<Fence<'a>>,
) -> &'a [&'a str] {
    let mut next = 0;
    let is_start = |at: &usize| {
        let before = prose[..*at].iter().rev().take(2).find(|line| !line.trim().is_empty());
        (prose[at - 1].trim().is_empty() || is_heading(prose[at - 1]) || !is_indented(prose[*at]))
            && (is_command(prose[*at]) || begins_stack_file(prose[*at]))
            && !before.is_some_and(|line| suggests_join(line))
    };
    while let Some(start) = (next.max(1)..prose.len()).find(is_start) {
        let lines: Vec<&str> = prose[start..]
            .iter()
            .take_while(|line| match begins_stack_file(prose[start]) {
                true => line.trim().is_empty() || is_indented(line) && !is_indented_command(line),
                false => is_indented(line) || is_command(line) || line.starts_with("  "),
            })
            .copied()
            .collect();
        let end = start + lines.len();
        fences.push(Fence { row: row + start, info: "", prose: &prose[next..start], lines });
        next = end;
    }
    &prose[next..]
}

/// True for an item of a list that is a docker command.
fn is_listed_command(line: &str) -> bool {
    let item = without_bullet(line.trim_start());
    let is_group = item.split_whitespace().count() == 2 && super::needs_manager(item)
        || item.trim_end() == "docker swarm";
    item.len() < line.trim_start().len()
        && !is_group
        && !is_sentence(item)
        && item.trim_start_matches("sudo ").starts_with("docker ")
}

/// The fences of a page, and its indented docker commands. If these have none, the docker commands in its prose too.
pub(super) fn fences<'a>(lines: &'a [&'a str]) -> Vec<Fence<'a>> {
    let found = fences_with(lines, is_indented_command);
    let has_docker = found.iter().flat_map(|fence| &fence.lines).any(|line| line.contains("docker "));
    if has_docker || !lines.iter().any(|line| is_docker_command(line)) {
        found
    } else {
        fences_with(lines, |line| {
            (is_docker_command(line) || begins_with_command(line)) && !is_sentence(line)
        })
    }
}

/// The fenced blocks of a page, and if it has any, the unfenced blocks whose first line satisfies `is_command`
/// or begins an indented stack file.
fn fences_with<'a>(lines: &'a [&'a str], is_command: fn(&str) -> bool) -> Vec<Fence<'a>> {
    let is_html = |row: usize| {
        lines[row].trim_start().starts_with("<pre")
            && lines[row].trim_end().ends_with('>')
            && !lines[row].contains("</")
    };
    let mut fences = Vec::new();
    let mut next = 0;
    while let Some((start, (indent, info))) = (next..lines.len())
        .find_map(|row| Some((row, fence_marker(lines[row]).or(is_html(row).then_some(("", "")))?)))
    {
        // A fence ends with at least as many of its own signs.
        let closes_fence = |row: usize| {
            ['~', '`'].iter().all(|sign| {
                lines[row].matches(*sign).count()
                    >= lines[start].chars().skip_while(|c| c != sign).take_while(|c| c == sign).count()
            })
        };
        let end = (start + 1..lines.len())
            .find(|row| {
                if is_html(start) {
                    lines[*row].contains("</pre>")
                } else {
                    fence_marker(lines[*row]).is_some() && closes_fence(*row)
                }
            })
            .unwrap_or(lines.len());
        let last = lines.get(end).filter(|_| is_html(start)).and_then(|line| line.split("</").next());
        let inside =
            lines[start + 1..end].iter().map(|line| line.strip_prefix(indent).unwrap_or(line)).chain(last);
        let prose = add_unfenced(&lines[next..start], next, is_command, &mut fences);
        fences.push(Fence { row: start + 1, info, prose, lines: inside.collect() });
        // A line with a language begins the next fence if that has an end. The page has then left this one open.
        let mut marks = lines[end..].iter().filter_map(|line| Some(fence_marker(line)?.1.is_empty()));
        let is_open = !is_html(start) && (marks.next(), marks.next()) == (Some(false), Some(true));
        next = lines.len().min(end + usize::from(!is_open));
    }
    if next > 0 {
        add_unfenced(&lines[next..], next, is_command, &mut fences);
    }
    fences
}

/// If a line opens or closes a fence: the text before the marker, and the info string after it.
fn fence_marker(line: &str) -> Option<(&str, &str)> {
    let text = without_bullet(line.trim_start_matches([' ', '\t', '>']));
    // Blogs that are made with Jekyll have tags in place of fences.
    let tag = text.strip_prefix("{% highlight").or(text.strip_prefix("{% endhighlight"));
    let info = text
        .strip_prefix("```")
        .or(text
            .strip_prefix("~~~")
            .map(|info| info.trim_start_matches('~'))
            .filter(|info| !info.contains('~')))
        .or(tag)
        .filter(|info| !info.contains("```"))?;
    Some((&line[..line.len() - text.len()], info.trim_matches(['`', ' ', '{', '}', '%', '[', ']'])))
}
