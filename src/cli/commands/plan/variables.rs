//! The files of `--env-file`, in the syntax of Docker Compose. No error quotes them, because they hold passwords.
use std::collections::BTreeMap;

use scenarios::limits::{self, Budget};
use stacks::StackFile;

use super::read_files;
use crate::failure::CliError;
use crate::source::variables;

pub(crate) type Variables = BTreeMap<String, String>;

/// Files with variables. Later ones override earlier ones, and the environment overrides all.
pub(crate) struct EnvFiles(Vec<StackFile>);

impl EnvFiles {
    pub(crate) fn read(names: &[String]) -> Result<Self, CliError> {
        read_files(names).map(EnvFiles)
    }

    /// The variables of the files and of the environment.
    pub(crate) fn variables(&self) -> Result<Variables, CliError> {
        self.parse(true)
    }

    /// The variables with the old content of each file, if it is known. Lines that have been repaired since are skipped.
    pub(super) fn old_variables(
        &self,
        old_content: impl Fn(&str) -> Result<Option<Vec<u8>>, CliError>,
    ) -> Result<Variables, CliError> {
        let old = |file: &StackFile| {
            let contents = old_content(&file.name)?.unwrap_or_else(|| file.contents.clone());
            Ok(StackFile { name: file.name.clone(), contents })
        };
        EnvFiles(self.0.iter().map(old).collect::<Result<_, CliError>>()?).parse(false)
    }

    fn parse(&self, is_strict: bool) -> Result<Variables, CliError> {
        let environment = variables();
        let mut total = Budget::new(&limits::EXPANDED_TEXT);
        let mut all = environment.clone();
        for file in &self.0 {
            let text = String::from_utf8_lossy(&file.contents).replace("\r\n", "\n");
            let mut rest = text.trim_start_matches('\u{feff}').trim_start();
            while !rest.is_empty() {
                let next_line = rest.split_once('\n').map_or("", |(_, next)| next);
                rest = match entry(rest) {
                    Ok(Some((name, value, next))) => {
                        if !environment.contains_key(name) {
                            match value.expand(&all, &mut total)? {
                                Some(value) => all.insert(name.to_owned(), value),
                                None => all.remove(name),
                            };
                        }
                        next
                    }
                    Err(problem) if is_strict => {
                        let line = text[..text.len() - rest.len()].matches('\n').count() + 1;
                        let help = "write one NAME=value on each line, in UTF-8";
                        return Err(CliError::refused(format!("{}:{line}: {problem}", file.name), help));
                    }
                    Ok(None) | Err(_) => next_line,
                };
                rest = rest.trim_start();
            }
        }
        Ok(all)
    }
}

/// A value as it is written, without its quotes.
struct Written<'a> {
    text: &'a str,
    quote: Option<char>,
}

fn is_in_name(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// The variable with which a text begins, and the lines after it. None for a comment or a name without a value.
fn entry(text: &str) -> Result<Option<(&str, Written<'_>, &str)>, &'static str> {
    const BLANKS: [char; 2] = [' ', '\t'];
    let text = text.strip_prefix("export ").unwrap_or(text).trim_start_matches(BLANKS);
    let (name, rest) =
        text.split_at(text.find(|c| !is_in_name(c) && c != '.' && c != '-').unwrap_or(text.len()));
    let rest = rest.trim_start_matches(BLANKS);
    if rest.is_empty() || rest.starts_with(['#', '\n']) {
        return Ok(None);
    }
    let rest =
        rest.strip_prefix(['=', ':']).filter(|_| !name.is_empty()).ok_or("this line sets no variable")?;
    let Some(quote) = rest.trim_start_matches(BLANKS).chars().next().filter(|c| matches!(c, '"' | '\''))
    else {
        let (line, next) = rest.split_once('\n').unwrap_or((rest, ""));
        let text = line.split(" #").next().unwrap_or_default().trim();
        return Ok(Some((name, Written { text, quote: None }, next)));
    };
    let inner = &rest.trim_start_matches(BLANKS)[1..];
    let mut is_escaped = false;
    let is_end = |c: char| {
        let is_end = c == quote && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        is_end
    };
    let end = inner.find(is_end).ok_or("a quote is not closed")?;
    Ok(Some((name, Written { text: &inner[..end], quote: Some(quote) }, &inner[end + 1..])))
}

impl Written<'_> {
    /// The value with its escapes and variables replaced. None if one of these is unset: then it is unknown too.
    fn expand(&self, variables: &Variables, total: &mut Budget) -> Result<Option<String>, CliError> {
        if self.quote == Some('\'') {
            return Ok(Some(self.text.replace("\\'", "'")));
        }
        let mut value = String::new();
        let mut rest = self.text;
        while let Some(at) = rest.find(|c| c == '$' || c == '\\' && self.quote.is_some()) {
            value.push_str(&rest[..at]);
            let (mark, after) = rest[at..].split_at(1);
            let braced = after.strip_prefix('{').and_then(|inner| inner.split_once('}'));
            let (part, next) = match (mark, after.chars().next(), braced) {
                ("\\", Some('n'), _) => (Some("\n"), &after[1..]),
                ("\\", Some('r'), _) => (Some("\r"), &after[1..]),
                ("\\", Some('t'), _) => (Some("\t"), &after[1..]),
                ("\\", Some('"' | '\\' | '$'), _) | ("$", Some('$'), _) => (Some(&after[..1]), &after[1..]),
                ("$", _, Some((expression, next))) => (evaluate(expression, variables), next),
                ("$", Some('a'..='z' | 'A'..='Z' | '_'), _) => {
                    let (name, next) = after.split_at(after.find(|c| !is_in_name(c)).unwrap_or(after.len()));
                    (evaluate(name, variables), next)
                }
                _ => (Some(mark), after),
            };
            let Some(part) = part else { return Ok(None) };
            total.spend(part.len())?;
            value.push_str(part);
            rest = next;
        }
        Ok(Some(value + rest))
    }
}

/// The value of `NAME`, `NAME:-default` and the like. None if it is unknown.
fn evaluate<'a>(expression: &'a str, variables: &'a Variables) -> Option<&'a str> {
    let (name, rest) = expression.split_at(expression.find(|c| !is_in_name(c)).unwrap_or(expression.len()));
    let value =
        variables.get(name).map(String::as_str).filter(|value| !value.is_empty() || !rest.starts_with(':'));
    match rest.strip_prefix(':').unwrap_or(rest).split_at_checked(1) {
        Some((_, other)) if other.contains('$') => None,
        Some(("-", default)) => value.or(Some(default)),
        Some(("+", other)) => Some(value.map_or("", |_| other)),
        _ => value,
    }
}
