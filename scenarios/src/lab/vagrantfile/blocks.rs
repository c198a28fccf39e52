//! Splits Ruby into statements, each with the block that it opens.
use super::Unclear;
use crate::limits;

const OPENERS: [&str; 10] =
    ["begin", "case", "class", "def", "for", "if", "module", "unless", "until", "while"];

/// A statement without comments and here-documents.
#[derive(Debug, Default)]
pub(super) struct Line {
    /// The number of its first line, counted from 1.
    pub(super) number: usize,
    /// Without `do` and the parameters.
    pub(super) text: String,
    pub(super) parameters: Vec<String>,
    pub(super) body: Vec<Line>,
}

/// True for the line with which the settings of a Vagrantfile begin.
pub(in crate::lab) fn is_start(line: &str) -> bool {
    line.trim_start().starts_with("Vagrant.configure")
}

/// True if the first of these lines is Ruby that can begin a Vagrantfile. An assignment that a shell understands too
/// counts if Ruby follows.
pub(in crate::lab) fn begins_like_ruby(lines: &[&str]) -> bool {
    let is_neutral = |line: &&&str| {
        line.trim().is_empty()
            || line.starts_with('#')
            || shell::assignment(line.split(' ').next().unwrap_or_default()).is_some() && !is_only_ruby(line)
    };
    let mut next = lines.iter().take(limits::SHELL_STATEMENT.max as usize).skip_while(is_neutral);
    !lines[0].trim().is_empty()
        && !lines[0].starts_with('#')
        && next.next().is_some_and(|line| is_only_ruby(line))
}

fn is_only_ruby(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let first = words.next().unwrap_or_default();
    ["require", "def", "unless", "module"].contains(&first)
        || first.starts_with("Vagrant.")
        || first.starts_with("ENV[")
        || first.ends_with("=[")
        || first.starts_with('$') && first.contains('=')
        || first != "$" && words.next().is_some_and(|second| ["=", "||="].contains(&second))
}

/// How many of these lines belong to the Vagrantfile with which they begin.
pub(in crate::lab) fn length(lines: &[&str]) -> usize {
    read(lines, true).map_or(lines.len(), |(_, length)| length)
}

pub(super) fn parse(lines: &[&str]) -> Result<Vec<Line>, Unclear> {
    read(lines, false).map(|(all, _)| all)
}

/// The top-level statements, and the number of lines read. With `ends_with_settings`, it stops after `Vagrant.configure`.
fn read(lines: &[&str], ends_with_settings: bool) -> Result<(Vec<Line>, usize), Unclear> {
    let mut open = vec![Line::default()];
    let mut next = 0;
    while next < lines.len() {
        let number = next + 1;
        if lines[next].starts_with("=begin") {
            next +=
                lines[next..].iter().position(|line| line.starts_with("=end")).ok_or(Unclear(number))? + 1;
            continue;
        }
        let text = statement(lines, &mut next);
        let word = text.split([' ', '.']).next().unwrap_or_default();
        let line = if ["end", "}"].contains(&word) {
            open.pop().filter(|_| !open.is_empty()).ok_or(Unclear(number))?
        } else if let Some((head, parameters)) =
            block_head(&text).or(OPENERS.contains(&word).then_some((&text, "")))
        {
            let parameters = parameters
                .split(',')
                .map(|name| name.trim().to_owned())
                .filter(|name| !name.is_empty())
                .collect();
            open.push(Line { number, text: head.to_owned(), parameters, body: Vec::new() });
            limits::SHELL_DEPTH.check(open.len() as u64).map_err(|_| Unclear(number))?;
            continue;
        } else {
            with_modifier(number, &text)
        };
        let is_last = ends_with_settings && is_start(&line.text);
        open.last_mut().expect("the file itself stays open").body.extend((!text.is_empty()).then_some(line));
        if is_last {
            break;
        }
    }
    let last = open.pop().expect("the file itself stays open");
    if open.is_empty() { Ok((last.body, next)) } else { Err(Unclear(last.number)) }
}

/// Turns `STATEMENT if CONDITION` into a block.
fn with_modifier(number: usize, text: &str) -> Line {
    let line = |text: &str, body| Line { number, text: text.trim().to_owned(), parameters: Vec::new(), body };
    let mut offsets = unquoted_chars(text).map(|(offset, _)| offset);
    match offsets.find(|offset| [" if ", " unless "].iter().any(|word| text[*offset..].starts_with(word))) {
        Some(offset) => line(&text[offset..], vec![line(&text[..offset], Vec::new())]),
        None => line(text, Vec::new()),
    }
}

/// The text before the `do` or the brace with which a line opens a block, and the parameters of that.
fn block_head(text: &str) -> Option<(&str, &str)> {
    let (text, parameters) =
        text.strip_suffix('|').and_then(|text| text.rsplit_once('|')).unwrap_or((text, ""));
    let is_call = |head: &&str| head.ends_with(|c: char| c.is_alphanumeric() || ")\"'".contains(c));
    let head = text.trim_end().strip_suffix(" do").or(text
        .trim_end()
        .strip_suffix('{')
        .map(str::trim_end)
        .filter(is_call))?;
    Some((head.trim_end(), parameters))
}

/// The characters of a line that are outside its strings, with their byte offsets.
fn unquoted_chars(text: &str) -> impl Iterator<Item = (usize, char)> {
    let mut quote = None;
    let mut is_escaped = false;
    text.char_indices().filter(move |(_, c)| {
        let was_outside = quote.is_none();
        match quote {
            None => quote = Some(*c).filter(|c| "\"'".contains(*c)),
            Some(open) if open == *c && !is_escaped => quote = None,
            Some(_) => {}
        }
        is_escaped = !is_escaped && *c == '\\';
        was_outside && quote.is_none()
    })
}

/// The statement that begins at line `next`, which moves past it.
fn statement(lines: &[&str], next: &mut usize) -> String {
    let mut text = String::new();
    let mut depth = 0;
    while let Some(line) = lines.get(*next) {
        *next += 1;
        let line = line
            [..unquoted_chars(line).find(|(_, c)| *c == '#').map_or(line.len(), |(offset, _)| offset)]
            .trim();
        let document = unquoted_chars(line).find_map(|(offset, _)| {
            let word = line[offset..].strip_prefix("<<")?.trim_start_matches(['-', '~', '"', '\'']);
            word.split(|c: char| !c.is_alphanumeric() && c != '_')
                .next()
                .filter(|end| end.starts_with(char::is_alphabetic))
        });
        if let Some(end) = document {
            *next += lines[*next..].iter().position(|line| line.trim() == end).map_or(0, |last| last + 1);
        }
        let opens_block = depth == 0 && block_head(line).is_some();
        depth += unquoted_chars(line)
            .map(|(_, c)| i32::from("([{".contains(c)) - i32::from(")]}".contains(c)))
            .sum::<i32>();
        text = text + line.trim_end_matches('\\') + " ";
        if opens_block || depth <= 0 && !line.ends_with([',', '+', '\\', '=']) {
            break;
        }
    }
    text.trim().to_owned()
}
