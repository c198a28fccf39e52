//! The syntax tree.
use crate::state::{Dialect, Stream};

/// A text that parses.
#[derive(Clone, Debug)]
pub struct Script {
    pub(crate) list: List,
    /// The first shell that has all of its syntax.
    pub(crate) needs: Dialect,
    /// The text without here-documents and secrets.
    pub shown: String,
}

/// Pipelines in order, each with the condition under which it runs.
pub(crate) type List = Vec<(Condition, Pipeline)>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Condition {
    Always,
    /// After `&&`.
    Success,
    /// After `||`.
    Failure,
}

#[derive(Clone, Debug)]
pub(crate) struct Pipeline {
    pub(crate) is_negated: bool,
    pub(crate) earlier: Vec<Command>,
    pub(crate) last: Command,
}

#[derive(Clone, Debug)]
pub(crate) struct Command {
    pub(crate) kind: Kind,
    pub(crate) redirections: Vec<Redirection>,
}

#[derive(Clone, Debug)]
pub(crate) enum Kind {
    Simple {
        assignments: Vec<(String, Word)>,
        words: Vec<Word>,
    },
    For {
        name: String,
        values: Vec<Word>,
        body: List,
    },
    /// `while`, or `until` if it goes on while the condition fails. `step` is the last part of `for ((...))`.
    While {
        goes_on_if: bool,
        condition: List,
        body: List,
        step: List,
    },
    If {
        branches: Vec<(List, List)>,
        otherwise: List,
    },
    Group(List),
    /// `((...))`.
    Arithmetic(Word),
}

#[derive(Clone, Debug)]
pub(crate) enum Redirection {
    Write {
        stream: Stream,
        file: Word,
        appends: bool,
    },
    /// `2>&1` or `>&2`.
    Duplicate {
        stream: Stream,
        to: Stream,
    },
    Read(Word),
    /// A here-document or here-string.
    Text(Word),
}

/// The parts of a word, each with whether it is quoted.
#[derive(Clone, Debug, Default)]
pub(crate) struct Word(pub(crate) Vec<(Part, bool)>);

#[derive(Clone, Debug)]
pub(crate) enum Part {
    Text(String),
    /// `$NAME` or `${NAME:-default}`.
    Variable(String, Option<Word>),
    /// `$(...)` or backquotes.
    Output(List),
    /// `$((...))`.
    Arithmetic(Word),
}

impl Word {
    /// Its text, if it has neither quotes nor expansions.
    pub(crate) fn plain(&self) -> Option<&str> {
        if let [(Part::Text(text), false)] = &self.0[..] { Some(text) } else { None }
    }

    /// Its text without its expansions.
    pub(crate) fn literal(&self) -> String {
        self.0.iter().map(|(part, _)| if let Part::Text(text) = part { text.as_str() } else { "" }).collect()
    }

    /// The name and the value, if it is `NAME=VALUE`.
    pub(crate) fn assignment(&self) -> Option<(String, Word)> {
        let ((Part::Text(first), false), rest) = self.0.split_first()? else { return None };
        let (name, value) = assignment(first)?;
        Some((name, Word([&[(Part::Text(value), true)], rest].concat())))
    }
}

/// The name and the value in `NAME=VALUE`.
#[must_use]
pub fn assignment(text: &str) -> Option<(String, String)> {
    let (name, value) = text.split_once('=').filter(|(name, _)| is_name(name))?;
    Some((name.to_owned(), value.to_owned()))
}

/// True if a text can be the name of a variable.
pub(crate) fn is_name(text: &str) -> bool {
    text.starts_with(|c: char| !c.is_ascii_digit()) && first_token(text) == text
}

/// The name or number with which a text begins.
pub(crate) fn first_token(text: &str) -> &str {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next().unwrap_or_default()
}
