//! Turns words into text: variables, substitutions, arithmetic and ranges.
use std::iter::Peekable;
use std::str::SplitWhitespace;

use super::job::{Job, Stop};
use super::syntax::{Part, Word};
use crate::limits;

/// The operators of arithmetic, from the loosest to the tightest.
const OPERATORS: [&[&str]; 2] = [&["+", "-"], &["*", "/", "%"]];

impl Job<'_> {
    /// The arguments that words become: what is expanded outside of quotes is split at white space.
    pub(super) fn fields(&mut self, words: &[Word]) -> Result<Vec<String>, Stop> {
        let mut fields = Vec::new();
        for word in words {
            if let Some(words) = word.plain().map_or(Ok(None), |word| self.alternatives(word))? {
                fields.extend(words);
                continue;
            }
            let mut field: Option<String> = None;
            for (part, is_quoted) in &word.0 {
                let text = self.expanded(part)?;
                if *is_quoted || matches!(part, Part::Text(_)) {
                    field.get_or_insert_default().push_str(&text);
                    continue;
                }
                for c in text.chars() {
                    match c.is_ascii_whitespace() {
                        true => fields.extend(field.take()),
                        false => field.get_or_insert_default().push(c),
                    }
                }
            }
            fields.extend(field);
        }
        Ok(fields)
    }

    /// The words that `worker{1..3}`, `node{01..03}` or `worker{1,2}` stands for. `None` for any other word.
    fn alternatives(&mut self, word: &str) -> Result<Option<Vec<String>>, Stop> {
        let parts = word.split_once('{').and_then(|(before, rest)| Some((before, rest.split_once('}')?)));
        let Some((before, (inside, after))) = parts.filter(|(_, (inside, _))| !inside.contains('{')) else {
            return Ok(None);
        };
        let ends = inside
            .split_once("..")
            .and_then(|(first, last)| Some((first, first.parse().ok()?, last.parse().ok()?)));
        let middles: Vec<String> = match ends {
            Some((written, first, last)) => {
                let width = if written.starts_with('0') { written.len().min(20) } else { 0 };
                let numbers = self.numbers(first, if first <= last { 1 } else { -1 }, last)?;
                numbers.into_iter().map(|number| format!("{number:0width$}")).collect()
            }
            None if inside.contains(',') => inside.split(',').map(str::to_owned).collect(),
            None => return Ok(None),
        };
        self.has_room_for(middles.len().saturating_mul(before.len() + after.len()));
        self.check_text()?;
        Ok(Some(middles.into_iter().map(|middle| format!("{before}{middle}{after}")).collect()))
    }

    /// The numbers from one to another in steps, which must not be zero.
    pub(super) fn numbers(&mut self, first: i64, step: i64, last: i64) -> Result<Vec<i64>, Stop> {
        let is_inside = |number: &i64| if step > 0 { *number <= last } else { *number >= last };
        let all = std::iter::successors(Some(first), |number| number.checked_add(step)).take_while(is_inside);
        let numbers: Vec<i64> = all.take(limits::SHELL_COMMANDS.max as usize + 1).collect();
        self.within(limits::SHELL_COMMANDS.check(numbers.len() as u64))?;
        Ok(numbers)
    }

    /// A word as one text.
    pub(super) fn text_of(&mut self, word: &Word) -> Result<String, Stop> {
        word.0.iter().map(|(part, _)| self.expanded(part)).collect()
    }

    fn expanded(&mut self, part: &Part) -> Result<String, Stop> {
        let text = match part {
            Part::Text(text) => text.clone(),
            Part::Variable { name, .. } if name == "RANDOM" && !self.shell.variables.contains_key(name) => {
                return Err(Stop::Exit(self.mistake(
                    "sh: `$RANDOM` is not supported",
                    "shell-see-help",
                    &[],
                )));
            }
            Part::Variable { name, default } => match (self.variable(name), default) {
                (value, Some(default)) if value.is_empty() => self.text_of(default)?,
                (value, _) => value,
            },
            Part::Output(list) => {
                let input = self.input.take();
                let (exit, text) = self.captured(|job| job.in_child(|job| job.list(list)))?;
                (self.shell.exit, self.input) = (exit, input);
                text.trim_end_matches('\n').to_owned()
            }
            Part::Arithmetic(word) => {
                let text = self.text_of(word)?;
                let problem = format!("sh: {}: cannot calculate this", text.trim());
                let value = self.calculated(&text);
                value.ok_or_else(|| Stop::Exit(self.mistake(&problem, "shell-arithmetic", &[])))?.to_string()
            }
        };
        self.has_room_for(text.len());
        self.check_text()?;
        Ok(text)
    }

    /// The value of a variable. The shell never sees the environment of this machine.
    fn variable(&self, name: &str) -> String {
        match (self.shell.variables.get(name), name) {
            (Some(value), _) => value.clone(),
            (None, "?") => self.shell.exit.to_string(),
            (None, "HOSTNAME") => self.hostname(),
            (None, "USER") => "root".to_owned(),
            (None, "HOME" | "PWD") => "/root".to_owned(),
            (None, _) => String::new(),
        }
    }

    fn calculated(&self, text: &str) -> Option<i64> {
        let spaced = |c: char| if "+-*/%()".contains(c) { format!(" {c} ") } else { c.to_string() };
        let text: String = text.chars().map(spaced).collect();
        let mut tokens = text.split_whitespace().peekable();
        self.operation(&mut tokens, 0, 0).filter(|_| tokens.peek().is_none())
    }

    /// Operands that the operators of one level join.
    fn operation(&self, tokens: &mut Peekable<SplitWhitespace<'_>>, level: usize, depth: u64) -> Option<i64> {
        let Some(operators) = OPERATORS.get(level) else { return self.operand(tokens, depth) };
        let mut value = self.operation(tokens, level + 1, depth)?;
        while let Some(operator) = tokens.next_if(|token| operators.contains(token)) {
            let other = self.operation(tokens, level + 1, depth)?;
            value = match operator {
                "+" => value.checked_add(other),
                "-" => value.checked_sub(other),
                "*" => value.checked_mul(other),
                "/" => value.checked_div(other),
                _ => value.checked_rem(other),
            }?;
        }
        Some(value)
    }

    fn operand(&self, tokens: &mut Peekable<SplitWhitespace<'_>>, depth: u64) -> Option<i64> {
        let depth = limits::SHELL_DEPTH.check(depth + 1).ok()?;
        match tokens.next()? {
            "-" => self.operand(tokens, depth)?.checked_neg(),
            "(" => self.operation(tokens, 0, depth).filter(|_| tokens.next() == Some(")")),
            name if super::syntax::is_name(name) => {
                let value = self.variable(name);
                if value.is_empty() { Some(0) } else { value.trim().parse().ok() }
            }
            number => i64::from_str_radix(number, if number.starts_with('0') { 8 } else { 10 }).ok(),
        }
    }
}
