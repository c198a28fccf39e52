//! Programs that filter lines of text.

use regex_lite::{Regex, RegexBuilder};
use sim_core::kernel::{SortIndirect, SortedMap};

use super::super::job::{Job, Outcome};
use super::{Arguments, Flags};

impl Job<'_> {
    fn print_lines<T: AsRef<str>>(&mut self, lines: impl IntoIterator<Item = T>) {
        for line in lines {
            self.print(line.as_ref());
            self.print("\n");
        }
    }
}

pub(super) fn grep(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    const USAGE: &str = "grep [-icqvwoEF] [-A|-B|-C LINES] PATTERN [FILE]";
    let Some(mut options) = Arguments::read(arguments, "i c q v w o E F e= A= B= C= color", Flags::Anywhere)
    else {
        return job.usage(USAGE);
    };
    let mut patterns: Vec<&str> = options.values("e").collect();
    if patterns.is_empty() && !options.rest.is_empty() {
        patterns.push(options.rest.remove(0));
    }
    let context = |names| options.value(names).map_or(Ok(0), str::parse::<usize>);
    let (Ok(before), Ok(after), false) =
        (context("B C"), context("A C"), patterns.is_empty() || options.rest.len() > 1)
    else {
        return job.usage(USAGE);
    };
    let translated = |pattern: &&str| match (options.has("F"), options.has("E") || name == "egrep") {
        (true, _) => regex_lite::escape(pattern),
        (false, true) => (*pattern).to_owned(),
        (false, false) => extended(pattern),
    };
    let any = patterns.iter().map(translated).collect::<Vec<_>>().join("|");
    let any = if options.has("w") { format!(r"\b(?:{any})\b") } else { any };
    let Some(regex) = regex(&any, options.has("i")) else {
        return Ok(job.refuse("grep: invalid regular expression"));
    };
    if options.has("o") && prefers_shorter(&regex) {
        return job.usage("grep -o PATTERN, with the longer of its alternatives first");
    }
    let Some(text) = job.read_all(name, &options.rest) else { return Ok(2) };
    let lines: Vec<&str> = text.lines().collect();
    let found: Vec<usize> =
        (0..lines.len()).filter(|row| regex.is_match(lines[*row]) != options.has("v")).collect();
    if options.has("q") {
    } else if options.has("c") {
        job.print(&format!("{}\n", found.len()));
    } else if options.has("o") {
        let parts = found.iter().flat_map(|row| regex.find_iter(lines[*row]));
        job.print_lines(parts.map(|part| part.as_str()).filter(|part| !part.is_empty()));
    } else {
        let mut printed = 0;
        for row in &found {
            let from = row.saturating_sub(before).max(printed);
            if printed > 0 && from > printed && before.max(after) > 0 {
                job.print("--\n");
            }
            printed = (row + 1).saturating_add(after).min(lines.len());
            job.print_lines(&lines[from..printed]);
        }
    }
    Ok(u8::from(found.is_empty()))
}

/// An extended regular expression. Those of POSIX have no `\d`.
pub(super) fn regex(pattern: &str, ignores_case: bool) -> Option<Regex> {
    let regex = RegexBuilder::new(pattern).case_insensitive(ignores_case).size_limit(1 << 16).build();
    regex.ok().filter(|_| !pattern.replace(r"\\", "").contains(r"\d"))
}

/// True if an alternative of an expression begins a later one. POSIX would then take the longer match, and this takes the first.
pub(super) fn prefers_shorter(regex: &Regex) -> bool {
    let parts: Vec<&str> = regex.as_str().split('|').collect();
    parts.iter().enumerate().any(|(index, part)| {
        let alternative = part.rsplit("(?:").next().and_then(|rest| rest.rsplit('(').next()).unwrap_or(part);
        parts[index + 1..]
            .iter()
            .any(|later| later.starts_with(alternative) && later.trim_end_matches(')') != alternative)
    })
}

/// Splits a text at the first `end` that no backslash protects, and drops the backslashes before the others.
pub(super) fn delimited(text: &str, end: char) -> Option<(String, &str)> {
    let mut inside = String::new();
    let mut rest = text.chars();
    loop {
        match rest.next()? {
            c if c == end => return Some((inside, rest.as_str())),
            '\\' => inside.extend(
                rest.next().into_iter().flat_map(|c| (c != end).then_some('\\').into_iter().chain([c])),
            ),
            c => inside.push(c),
        }
    }
}

/// A basic regular expression as an extended one: some characters have their meaning only after a backslash, or in some places.
pub(super) fn extended(basic: &str) -> String {
    const SWAPPED: &str = "|+?(){}";
    let mut text = String::new();
    let mut rest = basic.chars();
    let mut before = None;
    while let Some(c) = rest.next() {
        let is_first = matches!(before, None | Some((_, Some('(' | '|'))));
        let is_literal = match c {
            '^' => !is_first && before != Some(('[', None)),
            '$' => !matches!(rest.as_str().as_bytes(), [] | [b'\\', b')' | b'|', ..]),
            '*' => is_first || text == "^",
            _ => SWAPPED.contains(c),
        };
        let escaped = (c == '\\').then(|| rest.next()).flatten();
        before = Some((c, escaped));
        match escaped {
            Some(escaped) if SWAPPED.contains(escaped) => text.push(escaped),
            Some(escaped) => text.extend([c, escaped]),
            None if is_literal => text.extend(['\\', c]),
            None => text.push(c),
        }
    }
    text
}

pub(super) fn head_or_tail(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    let usage = format!("{name} [-n LINES] [FILE]");
    // `-3` stands for `-n 3`.
    let short = arguments
        .first()
        .and_then(|first| first.strip_prefix('-'))
        .filter(|count| count.parse::<usize>().is_ok());
    let Some(options) =
        Arguments::read(&arguments[usize::from(short.is_some())..], "n= lines=", Flags::Anywhere)
    else {
        return job.usage(&usage);
    };
    let given = options.value("n lines").or(short).unwrap_or("10");
    let (Ok(count), ..=1) = (given.parse::<usize>(), options.rest.len()) else { return job.usage(&usage) };
    let Some(text) = job.read_all(name, &options.rest) else { return Ok(1) };
    let lines: Vec<&str> = text.split_inclusive('\n').collect();
    let shown = match name {
        "head" => &lines[..count.min(lines.len())],
        _ if given.starts_with('+') => &lines[count.saturating_sub(1).min(lines.len())..],
        _ => &lines[lines.len().saturating_sub(count)..],
    };
    job.print(&shown.concat());
    Ok(0)
}

pub(super) fn wc(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    let ["-l"] = arguments else { return job.usage("wc -l") };
    let Some(text) = job.read_all(name, &[]) else { return Ok(1) };
    job.print(&format!("{}\n", text.matches('\n').count()));
    Ok(0)
}

pub(super) fn sort(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    let Some(options) = Arguments::read(arguments, "n r u", Flags::Anywhere) else {
        return job.usage("sort [-nru] [FILE]");
    };
    let Some(text) = job.read_all(name, &options.rest) else { return Ok(1) };
    // The number with which a line begins, or zero.
    let number = |line: &str| {
        let line = line.trim_start();
        let length = line.bytes().take_while(|byte| byte.is_ascii_digit() || b"-.".contains(byte)).count();
        (1..=length.min(40)).rev().find_map(|end| line[..end].parse::<f64>().ok()).unwrap_or_default() + 0.0
    };
    let order = |left: &&str, right: &&str| match options.has("n") {
        true => number(left).total_cmp(&number(right)),
        false => left.cmp(right),
    };
    let mut lines: Vec<&str> = text.lines().collect();
    if options.has("u") {
        lines.sort_indirect_by(order);
        lines.dedup_by(|left, right| order(left, right).is_eq());
    }
    lines.sort_indirect_by(|left, right| order(left, right).then(left.cmp(right)));
    if options.has("r") {
        lines.reverse();
    }
    job.print_lines(lines);
    Ok(0)
}

pub(super) fn uniq(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    let Some(options) = Arguments::read(arguments, "c", Flags::Anywhere) else {
        return job.usage("uniq [-c] [FILE]");
    };
    let Some(text) = job.read_all(name, &options.rest) else { return Ok(1) };
    let lines: Vec<&str> = text.lines().collect();
    let line = |same: &[&str]| {
        if options.has("c") { format!("{:7} {}", same.len(), same[0]) } else { same[0].to_owned() }
    };
    job.print_lines(lines.chunk_by(|left, right| left == right).map(line));
    Ok(0)
}

/// The program that cuts fields out of lines. Without flags, the name is that of a fault.
pub(super) fn cut(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    const USAGE: &str = "cut [-d SEPARATOR] -f LIST [FILE], cut -c LIST [FILE], with a list such as 1,3-5,7-";
    let Some(options) = Arguments::read(arguments, "d= f= c=", Flags::Anywhere) else {
        return job.usage(USAGE);
    };
    let range = |text: &str| {
        let (first, last) = text.split_once('-').unwrap_or((text, text));
        let number = |text: &str, absent| {
            if text.is_empty() { Some(absent) } else { text.parse().ok().filter(|number| *number > 0) }
        };
        (!["", "-"].contains(&text)).then_some(number(first, 1)?..=number(last, usize::MAX)?)
    };
    let ranges: Option<Vec<_>> = options.value("f c").and_then(|list| list.split(',').map(range).collect());
    let (Some(ranges), separator) = (ranges, options.value("d").unwrap_or("\t")) else {
        return job.usage(USAGE);
    };
    let is_kept = |number: usize| ranges.iter().any(|range| range.contains(&number));
    let fields = |line: &str| {
        if options.has("c") {
            return (1..).zip(line.chars()).filter(|(number, _)| is_kept(*number)).map(|(_, c)| c).collect();
        }
        let kept = (1..)
            .zip(line.split(separator))
            .filter(|(number, _)| is_kept(*number) || !line.contains(separator));
        kept.map(|(_, field)| field).collect::<Vec<_>>().join(separator)
    };
    Ok(job.read_each(name, &options.rest, |job, text| job.print_lines(text.lines().map(&fields))))
}

/// `tr`, for characters that are listed one by one: ranges and classes are refused.
pub(super) fn tr(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let set = |text: &str| -> Vec<char> {
        text.replace("\\n", "\n").replace("\\r", "\r").replace("\\t", "\t").chars().collect()
    };
    let is_listed =
        |text: &str| text.len() == 1 || !text.is_empty() && !set(text).iter().any(|c| "-[\\".contains(*c));
    let (from, to) = match *arguments {
        ["-d", from] if is_listed(from) => (set(from), Vec::new()),
        [from, to] if is_listed(from) && is_listed(to) => (set(from), set(to)),
        _ => return job.usage("tr CHARACTERS CHARACTERS, tr -d CHARACTERS (list them instead of a range)"),
    };
    let replacements: SortedMap<char, Option<char>> =
        from.iter().enumerate().map(|(index, c)| (*c, to.get(index).or(to.last()).copied())).collect();
    let text = job.execution.input.take().unwrap_or_default();
    job.print(
        &text.chars().filter_map(|c| replacements.get(&c).copied().unwrap_or(Some(c))).collect::<String>(),
    );
    Ok(0)
}
