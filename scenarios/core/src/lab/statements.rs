//! Splits a text into statements, as people paste it: with prompts, with the output between the commands, and with the
//! typographic characters of web pages.
use shell::internal::{Script, SyntaxError, assignment};

use super::commands;
use crate::docker;
use crate::limits::{self, Exceeded};

/// One line, or several that belong together.
#[derive(Debug)]
pub(super) struct Statement {
    /// Its first line in the text, counted from 0 without blank lines at the beginning.
    pub(super) row: usize,
    /// Its first line without the prompt.
    pub(super) first_line: String,
    /// The names or addresses of the host in its prompt.
    pub(super) host_names: Vec<String>,
    /// True if typographic characters were replaced.
    pub(super) is_straightened: bool,
    pub(super) parsed: Result<Script, Flaw>,
    /// The lines after it that were pasted with it, as its output.
    pub(super) pasted_output: Vec<String>,
    /// For the first statement of a text, the number of its lines that are taken for output.
    pub(super) skipped_lines: usize,
}

/// Why a statement cannot run.
#[derive(Debug)]
pub(super) enum Flaw {
    Syntax(SyntaxError),
    Limit(Exceeded),
}

/// The statements of a text. If any line has a prompt, a line without one is output, unless it begins with a command.
pub(super) fn split(text: &str) -> Vec<Statement> {
    let lines: Vec<&str> =
        text.trim_start_matches('\u{feff}').lines().skip_while(|line| line.is_empty()).collect();
    let is_text = |line: &&&str| !line.trim().is_empty();
    // `#` is the prompt of root if nothing is typed without it.
    let hash_is_prompt = lines.iter().find(is_text).is_some_and(|line| is_root_prompt(line))
        && !lines.iter().any(|line| begins_with_command(line) || has_other_prompt(line));
    let has_prompts = hash_is_prompt || lines.iter().any(|line| has_other_prompt(line));
    let (mut statements, mut next, mut names_above) = (Vec::<Statement>::new(), 0, Vec::new());
    let mut skipped = 0;
    while let Some(line) = lines.get(next) {
        let is_comment = line.trim_start().starts_with('#') && !(hash_is_prompt && is_root_prompt(line));
        let prompted = prompt(line).filter(|_| !is_comment);
        let is_output = has_prompts && prompted.is_none() && !is_comment && !begins_with_command(line);
        let (host_names, typed) = prompted.clone().unwrap_or((Vec::new(), line));
        if is_output || is_comment || typed.trim().is_empty() {
            skipped += usize::from(is_output && is_text(&line));
            names_above = docker::host_names_of_first_line(line);
            if let Some(last) = statements.last_mut().filter(|_| is_output && is_text(&line)) {
                last.pasted_output.push((*line).to_owned());
            }
            next += 1;
            continue;
        }
        let above = std::mem::take(&mut names_above);
        let mut statement = Statement {
            row: next,
            first_line: typed.trim().to_owned(),
            host_names: if host_names.is_empty() { above } else { host_names },
            is_straightened: false,
            parsed: Err(Flaw::Syntax(SyntaxError::Incomplete)),
            pasted_output: Vec::new(),
            skipped_lines: 0,
        };
        if typed.starts_with("Vagrant.configure") {
            let length = lines[next..]
                .iter()
                .position(|line| line.trim_end() == "end")
                .map_or(lines.len() - next, |last| last + 1);
            statement.parsed = parse(&commands::of_vagrantfile(&lines[next..next + length].join("\n")));
            next += length;
        } else {
            next += 1 + statement.read(typed, &lines[next + 1..], prompted.is_some());
        }
        statements.push(statement);
    }
    if let Some(first) = statements.first_mut() {
        first.skipped_lines = skipped;
    }
    statements
}

/// True if the last statement of a text needs more lines.
#[must_use]
pub fn is_incomplete(text: &str) -> bool {
    let is_open = |last: &Statement| {
        matches!(last.parsed, Err(Flaw::Syntax(SyntaxError::Incomplete | SyntaxError::InDocument(_))))
    };
    split(text).last().is_some_and(is_open)
}

impl Statement {
    /// Parses a line with as many of the following ones as it needs. Returns their number.
    fn read(&mut self, first: &str, following: &[&str], has_prompt: bool) -> usize {
        // The prompt of a continued line.
        let bare = |line: &'_ str| -> String {
            let rest = line.strip_prefix("> ").or(line.strip_prefix('>').filter(|rest| rest.is_empty()));
            rest.filter(|_| has_prompt).unwrap_or(line).to_owned()
        };
        let (mut text, mut used) = (self.straightened(first), 0);
        for attempt in 1.. {
            self.parsed = parse(&text);
            let Some(line) = following.get(used) else { break };
            if let Err(exceeded) = limits::SHELL_STATEMENT.check(attempt) {
                self.parsed = Err(Flaw::Limit(exceeded));
                return following.len();
            }
            match &self.parsed {
                Err(Flaw::Syntax(SyntaxError::Incomplete)) => {
                    text = text + "\n" + &self.straightened(&bare(line));
                    used += 1;
                }
                Err(Flaw::Syntax(SyntaxError::InDocument(end))) => {
                    for line in following[used..].iter().map(|line| bare(line)) {
                        text = text + "\n" + &line;
                        used += 1;
                        if line.trim() == end {
                            break;
                        }
                    }
                }
                Ok(_) | Err(_) => break,
            }
        }
        used
    }

    /// A line without typographic characters, and without invisible spaces after a backslash at its end.
    fn straightened(&mut self, line: &str) -> String {
        let line = Some(line.trim_end()).filter(|line| line.ends_with('\\')).unwrap_or(line);
        if line.is_ascii() {
            return line.to_owned();
        }
        let straight = docker::straightened(line);
        self.is_straightened |= straight != line;
        straight
    }
}

fn parse(text: &str) -> Result<Script, Flaw> {
    shell::internal::parse(text, Some(["secret", "create"])).map_err(Flaw::Syntax)
}

fn prompt(line: &str) -> Option<(Vec<String>, &str)> {
    docker::split_prompt(line.trim(), &begins_with_command).filter(|_| !begins_with_command(line.trim()))
}

fn is_root_prompt(line: &str) -> bool {
    line.strip_prefix("# ").is_some_and(|rest| rest.starts_with("docker ") || rest.starts_with("sudo "))
}

fn has_other_prompt(line: &str) -> bool {
    !line.trim_start().starts_with('#') && prompt(line).is_some()
}

/// True if a line begins with a command, a keyword or an assignment. Docker indents the commands that it suggests.
fn begins_with_command(line: &str) -> bool {
    let word = line.split([' ', '\t', ';']).next().unwrap_or_default();
    assignment(word).is_some() || ["for", "while", "until", "if"].contains(&word) || commands::exists(word)
}
