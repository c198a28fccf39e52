//! Env files in the syntax of Docker Compose, with quotes, escapes and variables. The `env_file` of a stack's service has
//! docker's plainer syntax. No error quotes a file, because these files hold passwords.
use std::collections::BTreeMap;

use crate::limits::{self, Budget, Exceeded};

/// What becomes of a value that names an unset variable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnsetVariable {
    /// The variable counts as empty, as in Docker Compose.
    Empty,
    /// The value is unknown, so its own variable is unset too.
    Unknown,
}

/// A line that was skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvalidLine {
    /// Its number, from one.
    pub number: usize,
    /// What is wrong with it.
    pub problem: &'static str,
}

/// The variables of some env files. Later files override earlier ones.
#[derive(Debug)]
pub struct Dotenv<'a> {
    /// Where a value names a variable, these come before those of the files.
    environment: &'a BTreeMap<String, String>,
    unset: UnsetVariable,
    values: BTreeMap<String, String>,
    expanded: Budget,
}

impl<'a> Dotenv<'a> {
    /// Begins without files.
    #[must_use]
    pub fn new(environment: &'a BTreeMap<String, String>, unset: UnsetVariable) -> Self {
        Dotenv { environment, unset, values: BTreeMap::new(), expanded: Budget::new(&limits::EXPANDED_TEXT) }
    }

    /// Adds the valid lines of a file, and returns the first invalid one.
    ///
    /// # Errors
    /// If its variables expand to too much text.
    pub fn add(&mut self, contents: &[u8]) -> Result<Option<InvalidLine>, Exceeded> {
        let text = String::from_utf8_lossy(contents).replace("\r\n", "\n");
        // Old Macs end their lines with a carriage return alone.
        let text = if text.contains('\n') { text } else { text.replace('\r', "\n") };
        let mut first_invalid = None;
        let mut rest = text.trim_start_matches('\u{feff}').trim_start();
        while !rest.is_empty() {
            let mut next = rest.split_once('\n').map_or("", |(_, next)| next);
            match entry(rest) {
                Ok(Some((name, written, after))) => {
                    match self.expand(&written)? {
                        Some(value) => self.values.insert(name.to_owned(), value),
                        None => self.values.remove(name),
                    };
                    next = after;
                }
                Err(problem) if first_invalid.is_none() => {
                    let number = text[..text.len() - rest.len()].matches('\n').count() + 1;
                    first_invalid = Some(InvalidLine { number, problem });
                }
                Ok(None) | Err(_) => {}
            }
            rest = next.trim_start();
        }
        Ok(first_invalid)
    }

    /// The variables that the files set.
    #[must_use]
    pub fn into_values(self) -> BTreeMap<String, String> {
        self.values
    }

    /// The variables of the files and of the environment, which overrides them.
    #[must_use]
    pub fn with_environment(mut self) -> BTreeMap<String, String> {
        self.values.extend(self.environment.clone());
        self.values
    }

    /// A value with its escapes and variables replaced. None if it is unknown.
    fn expand(&mut self, written: &Written<'_>) -> Result<Option<String>, Exceeded> {
        if written.quote == Some('\'') {
            return Ok(Some(written.text.replace("\\'", "'")));
        }
        let lookup = |name: &str| self.environment.get(name).or_else(|| self.values.get(name));
        let mut value = String::new();
        let mut rest = written.text;
        while let Some(at) = rest.find(|c| c == '$' || c == '\\' && written.quote.is_some()) {
            value.push_str(&rest[..at]);
            let (mark, after) = rest[at..].split_at(1);
            let braced = after.strip_prefix('{').and_then(|inner| inner.split_once('}'));
            let (part, next) = match (mark, after.chars().next(), braced) {
                ("\\", Some('n'), _) => (Some("\n"), &after[1..]),
                ("\\", Some('r'), _) => (Some("\r"), &after[1..]),
                ("\\", Some('t'), _) => (Some("\t"), &after[1..]),
                ("\\", Some('"' | '\\' | '$'), _) | ("$", Some('$'), _) => (Some(&after[..1]), &after[1..]),
                ("$", _, Some((expression, next))) => (evaluate(expression, &lookup), next),
                ("$", Some('a'..='z' | 'A'..='Z' | '_'), _) => {
                    let (name, next) = after.split_at(after.find(|c| !is_in_name(c)).unwrap_or(after.len()));
                    (evaluate(name, &lookup), next)
                }
                _ => (Some(mark), after),
            };
            let Some(part) = part.or((self.unset == UnsetVariable::Empty).then_some("")) else {
                return Ok(None);
            };
            self.expanded.spend(part.len())?;
            value.push_str(part);
            rest = next;
        }
        Ok(Some(value + rest))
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

/// The value of `NAME`, `NAME:-default` and the like. None if it is unknown.
fn evaluate<'a>(expression: &'a str, lookup: &dyn Fn(&str) -> Option<&'a String>) -> Option<&'a str> {
    let (name, rest) = expression.split_at(expression.find(|c| !is_in_name(c)).unwrap_or(expression.len()));
    let value = lookup(name).map(String::as_str).filter(|value| !value.is_empty() || !rest.starts_with(':'));
    match rest.strip_prefix(':').unwrap_or(rest).split_at_checked(1) {
        Some((_, other)) if other.contains('$') => None,
        Some(("-", default)) => value.or(Some(default)),
        Some(("+", other)) => Some(value.map_or("", |_| other)),
        _ => value,
    }
}
