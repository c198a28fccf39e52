//! `sed` with the commands `s`, `p`, `d` and `q`, for all lines, one line, or a range.
use regex_lite::{Captures, Regex};

use super::super::job::{Job, Outcome};
use super::filters::{delimited, extended, prefers_shorter, regex};
use super::{Arguments, Flags};

const USAGE: &str = "sed [-nEi] '[LINE|/PATTERN/[,LINE|/PATTERN/]] s/OLD/NEW/[gip]|p|d|q' [FILE]";

enum Address {
    Line(usize),
    Last,
    Pattern(Regex),
}

enum Action {
    Print,
    Delete,
    Quit,
    Replace { old: Regex, new: String, is_global: bool, prints: bool },
}

struct Rule {
    addresses: Vec<Address>,
    is_negated: bool,
    action: Action,
    is_in_range: bool,
}

/// Compiles a basic or extended regular expression. `None` if it is invalid or empty.
fn compile(text: &str, is_extended: bool, ignores_case: bool) -> Option<Regex> {
    regex(&if is_extended { text.to_owned() } else { extended(text) }, ignores_case)
        .filter(|_| !text.is_empty())
}

/// Parses the rules of a script. `None` if it has anything that is not supported.
fn parse_rules(script: &str, is_extended: bool) -> Option<Vec<Rule>> {
    let mut rules = Vec::new();
    let mut rest = script;
    loop {
        rest = rest.trim_start_matches([' ', ';', '\n']);
        if rest.is_empty() {
            return Some(rules);
        }
        let (addresses, command) = parse_addresses(rest, is_extended)?;
        let is_negated = command.trim_start().starts_with('!');
        let (action, after) = parse_action(command.trim_start_matches([' ', '!']), is_extended)?;
        rules.push(Rule { addresses, is_negated, action, is_in_range: false });
        rest = Some(after.trim_start_matches(' '))
            .filter(|after| after.is_empty() || after.starts_with([';', '\n']))?;
    }
}

/// Parses up to two addresses. Returns them with the rest of the script.
fn parse_addresses(mut rest: &str, is_extended: bool) -> Option<(Vec<Address>, &str)> {
    let mut addresses = Vec::new();
    while addresses.is_empty() || addresses.len() == 1 && rest.starts_with(',') {
        let text = if addresses.is_empty() { rest } else { &rest[1..] };
        let digits = text.bytes().take_while(u8::is_ascii_digit).count();
        let (address, after) = match text.strip_prefix('/') {
            Some(text) => delimited(text, '/').and_then(|(pattern, after)| {
                Some((Address::Pattern(compile(&pattern, is_extended, false)?), after))
            })?,
            None if text.starts_with('$') => (Address::Last, &text[1..]),
            None if digits > 0 => {
                (Address::Line(text[..digits].parse().ok().filter(|line| *line > 0)?), &text[digits..])
            }
            None => break,
        };
        addresses.push(address);
        rest = after;
    }
    Some((addresses, rest))
}

/// Parses the command `p`, `d`, `q` or `s`. Returns it with the rest of the script.
fn parse_action(text: &str, is_extended: bool) -> Option<(Action, &str)> {
    let mut letters = text.chars();
    Some(match letters.next()? {
        'p' => (Action::Print, letters.as_str()),
        'd' => (Action::Delete, letters.as_str()),
        'q' => (Action::Quit, letters.as_str()),
        's' => {
            let end = letters.next()?;
            let (old, after) = delimited(letters.as_str(), end)?;
            let (new, after) = delimited(after, end)?;
            let (flags, after) =
                after.split_at(after.bytes().take_while(|flag| b"giIp".contains(flag)).count());
            let changes_case =
                ["\\U", "\\L", "\\u", "\\l", "\\E"].iter().any(|sign| new.replace("\\\\", "").contains(sign));
            let old = compile(&old, is_extended, flags.contains(['i', 'I']))
                .filter(|old| !changes_case && !prefers_shorter(old))?;
            (Action::Replace { old, new, is_global: flags.contains('g'), prints: flags.contains('p') }, after)
        }
        _ => return None,
    })
}

impl Rule {
    /// True if the rule applies to the line with this number. Lines must come in order, because it tracks its range.
    fn applies(&mut self, number: usize, is_last: bool, line: &str) -> bool {
        let meets = |address: &Address| match address {
            Address::Line(wanted) => *wanted == number,
            Address::Last => is_last,
            Address::Pattern(pattern) => pattern.is_match(line),
        };
        let is_meant = match &self.addresses[..] {
            [] => true,
            [only] => meets(only),
            [first, last, ..] => {
                let was_in_range = self.is_in_range;
                let begins = meets(first);
                let ends =
                    if let Address::Line(end) = last { *end <= number } else { was_in_range && meets(last) };
                self.is_in_range = (was_in_range || begins) && !ends;
                was_in_range || begins
            }
        };
        is_meant != self.is_negated
    }
}

/// The replacement of one match, in which `&` and `\1` stand for its parts.
fn replacement(new: &str, found: &Captures<'_>) -> String {
    let mut text = String::new();
    let mut rest = new.chars();
    while let Some(c) = rest.next() {
        match (c, (c == '\\').then(|| rest.next()).flatten()) {
            ('&', _) => text += &found[0],
            (_, Some(digit @ '0'..='9')) => {
                text += found.get(digit as usize - '0' as usize).map_or("", |part| part.as_str())
            }
            (_, Some('n')) => text.push('\n'),
            (_, Some('t')) => text.push('\t'),
            (c, escaped) => text.push(escaped.unwrap_or(c)),
        }
    }
    text
}

pub(super) fn sed(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    let Some(mut options) = Arguments::read(arguments, "n E r i e=", Flags::Anywhere) else {
        return job.usage(USAGE);
    };
    let mut script: Vec<&str> = options.values("e").collect();
    if script.is_empty() && !options.rest.is_empty() {
        script.push(options.rest.remove(0));
    }
    let is_complete = !script.is_empty() && (!options.has("i") || options.rest.len() == 1);
    let Some(mut rules) = parse_rules(&script.join("\n"), options.has("E r")).filter(|_| is_complete) else {
        return job.usage(USAGE);
    };
    let Some(text) = job.read_all(name, &options.rest) else { return Ok(2) };
    let count = text.lines().count();
    let mut output = String::new();
    for (number, line) in (1..).zip(text.lines()) {
        let mut line = line.to_owned();
        let mut is_kept = !options.has("n");
        let mut quits = false;
        for rule in &mut rules {
            if !rule.applies(number, number == count, &line) {
                continue;
            }
            let mut prints = matches!(rule.action, Action::Print);
            if let Action::Replace { old, new, is_global, prints: wanted } = &rule.action {
                prints = *wanted && old.is_match(&line);
                let each = |found: &Captures<'_>| {
                    Some(replacement(new, found))
                        .filter(|text| job.has_room_for(text.len()))
                        .unwrap_or_default()
                };
                line = old.replacen(&line, usize::from(!is_global), each).into_owned();
            }
            if prints && job.has_room_for(line.len()) {
                output += &format!("{line}\n");
            }
            job.check_text()?;
            is_kept = is_kept && !matches!(rule.action, Action::Delete);
            quits = matches!(rule.action, Action::Quit);
            if matches!(rule.action, Action::Delete | Action::Quit) {
                break;
            }
        }
        output.extend(is_kept.then(|| line + if number < count || text.ends_with('\n') { "\n" } else { "" }));
        if quits {
            break;
        }
    }
    if options.has("i") {
        return Ok(if job.write_file(options.rest[0], &output, false) { 0 } else { 4 });
    }
    job.print(&output);
    Ok(0)
}
