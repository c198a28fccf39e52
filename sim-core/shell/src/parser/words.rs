//! Parses words: quotes, variables and substitutions.
use super::{Parsed, Parser, SyntaxError, unsupported};
use crate::syntax::{Part, Word, first_token, is_name};

/// What becomes of `$` and backquotes.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Mode {
    /// `$` and backquotes begin expansions.
    #[default]
    Script,
    /// Variables stay as text, and substitutions are refused.
    Split,
    /// Both stay as text.
    Outline,
}

/// Why a line is more than words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SplitError {
    /// A quote has no end.
    UnclosedQuote,
    /// This character at this byte begins an operator, a substitution or a comment, or is a backslash that ended a line.
    Metacharacter(usize, char),
}

/// The words of a line that no shell runs, without their quotes. `$NAME` stays as it is.
///
/// # Errors
/// If a shell would do more than split the line and replace variables.
pub fn split(line: &str) -> Result<Vec<String>, SplitError> {
    let (mut parser, mut words) = (Parser { text: line, mode: Mode::Split, ..Parser::default() }, Vec::new());
    loop {
        while parser.takes("\\\n") || parser.peek().is_some_and(char::is_whitespace) && parser.take().is_ok()
        {
        }
        match parser.peek() {
            None => return Ok(words),
            Some(c) if c == '#' || ends_word(c) => return Err(SplitError::Metacharacter(parser.next, c)),
            Some(_) => {}
        }
        // Only an open quote reads to the end of the line.
        let word = parser.word_until(|c| c.is_whitespace() || ends_word(c), false).map_err(|_| {
            parser.peek().map_or(SplitError::UnclosedQuote, |c| SplitError::Metacharacter(parser.next, c))
        })?;
        words.push(word.literal());
    }
}

/// True for a character that ends a word outside of quotes.
pub(super) fn ends_word(c: char) -> bool {
    matches!(c, ' ' | '\t' | '\n' | ';' | '|' | '&' | '<' | '>' | '(' | ')')
}

impl Word {
    /// True if it is empty so far, or `NAME=`.
    fn is_before_value(&self) -> bool {
        self.0.is_empty() || self.plain().and_then(|text| text.strip_suffix('=')).is_some_and(is_name)
    }

    fn push(&mut self, c: char, is_quoted: bool) {
        match self.0.last_mut() {
            Some((Part::Text(text), same)) if *same == is_quoted => text.push(c),
            _ => self.0.push((Part::Text(c.to_string()), is_quoted)),
        }
    }
}

impl Parser<'_> {
    fn take(&mut self) -> Parsed<char> {
        self.peek().inspect(|c| self.advance(c.len_utf8())).ok_or(SyntaxError::Incomplete)
    }

    /// Returns to the metacharacter that was just taken, and refuses it.
    fn refuse_taken(&mut self) -> SyntaxError {
        self.next -= 1;
        self.unexpected()
    }

    pub(super) fn word(&mut self) -> Parsed<Word> {
        self.word_until(ends_word, false)
    }

    pub(super) fn word_until(&mut self, ends: fn(char) -> bool, is_quoted: bool) -> Parsed<Word> {
        let mut word = Word::default();
        while self.peek().is_some_and(|c| !ends(c)) {
            match self.take()? {
                '\'' if !is_quoted => word.0.push((Part::Text(self.until('\'', &[])?), true)),
                '"' => word.0.extend(self.quoted_text(Some('"'))?.0),
                // These are left of a continued line that YAML has joined with the next.
                '\\' if self.mode == Mode::Split
                    && (self.peek().is_none() || self.sees(" --") || word.0.is_empty() && self.sees(" ")) =>
                {
                    return Err(self.refuse_taken());
                }
                '\\' => match self.take()? {
                    '\n' => {}
                    c if is_quoted && !"\\$`\"}".contains(c) => {
                        word.0.push((Part::Text(format!("\\{c}")), true))
                    }
                    escaped => word.push(escaped, true),
                },
                '~' if self.mode == Mode::Script
                    && !is_quoted
                    && word.is_before_value()
                    && self.peek().is_none_or(|c| c == '/' || ends(c)) =>
                {
                    word.0.push((Part::Variable("HOME".to_owned(), None), true));
                }
                c => self.expansion_or(c, &mut word, is_quoted)?,
            }
        }
        Ok(word)
    }

    /// The text up to a character, which is skipped. A backslash escapes the characters in `escaped`.
    fn until(&mut self, end: char, escaped: &[char]) -> Parsed<String> {
        let mut text = String::new();
        loop {
            match self.take()? {
                c if c == end => return Ok(text),
                '\\' if self.rest().starts_with(escaped) => text.push(self.take()?),
                c => text.push(c),
            }
        }
    }

    /// A text in which only `$`, backquotes and backslashes have a meaning, up to a character or to the end.
    pub(super) fn quoted_text(&mut self, end: Option<char>) -> Parsed<Word> {
        let mut word = Word::default();
        while self.peek() != end {
            match self.take()? {
                '\\' => match self.take()? {
                    '\n' => {}
                    c if matches!(c, '\\' | '$' | '`') || Some(c) == end => word.push(c, true),
                    other => ['\\', other].into_iter().for_each(|c| word.push(c, true)),
                },
                c => self.expansion_or(c, &mut word, true)?,
            }
        }
        self.advance(end.map_or(0, char::len_utf8));
        Ok(if word.0.is_empty() { Word(vec![(Part::Text(String::new()), true)]) } else { word })
    }

    /// Adds the expansion that begins with a character, or else the character.
    fn expansion_or(&mut self, c: char, word: &mut Word, is_quoted: bool) -> Parsed<()> {
        let part = match (c, self.mode) {
            ('`', Mode::Split) => return Err(self.refuse_taken()),
            ('$', Mode::Split) if !is_quoted && self.sees("(") => return Err(self.refuse_taken()),
            ('`', Mode::Script) => {
                let text = self.until('`', &['\\', '$', '`', if is_quoted { '"' } else { '`' }])?;
                Some(Part::Output(self.inside(&text, |parser| parser.whole())?))
            }
            ('$', Mode::Script) => self.after_dollar(is_quoted)?,
            ('$' | '`', Mode::Outline) => {
                let start = self.next - 1;
                self.nested(|parser| parser.skip_expansion(c))?;
                word.0.push((Part::Text(self.text[start..self.next].to_owned()), false));
                return Ok(());
            }
            _ => None,
        };
        match part {
            Some(part) => word.0.push((part, is_quoted)),
            None => word.push(c, is_quoted),
        }
        Ok(())
    }

    /// Skips the rest of `$(...)`, `${...}` or backquotes.
    fn skip_expansion(&mut self, first: char) -> Parsed<()> {
        let ends: fn(char) -> bool = match (first, self.peek()) {
            ('`', _) => |c| c == '`',
            (_, Some('(')) => |c| c == ')',
            (_, Some('{')) => |c| c == '}',
            _ => return Ok(()),
        };
        self.word_until(ends, false)?;
        self.take().map(drop)
    }

    /// `None` if the dollar sign stands for itself.
    fn after_dollar(&mut self, is_quoted: bool) -> Parsed<Option<Part>> {
        let lacking: &[&str] = if is_quoted { &["-", "[", "(<"] } else { &["-", "[", "(<", "'", "\""] };
        if let Some(start) = lacking.iter().find(|start| self.sees(start)) {
            return Err(unsupported(&format!("${start}...")));
        }
        Ok(Some(if self.takes("((") {
            Part::Arithmetic(self.arithmetic("))")?)
        } else if self.takes("(") {
            let list = self.list()?;
            if self.takes(")") { Part::Output(list) } else { return Err(self.unexpected()) }
        } else if self.takes("{") {
            self.nested(|parser| parser.in_braces(is_quoted))?
        } else {
            let name = self.parameter(false);
            return Ok((!name.is_empty()).then_some(Part::Variable(name, None)));
        }))
    }

    /// The name of a variable or a special parameter. Without braces, the number of an argument has one digit.
    fn parameter(&mut self, has_braces: bool) -> String {
        let is_single = |c: char| "?$#@*!".contains(c) || c.is_ascii_digit() && !has_braces;
        let name =
            if self.rest().starts_with(is_single) { &self.rest()[..1] } else { first_token(self.rest()) };
        self.advance(name.len());
        name.to_owned()
    }

    /// `NAME}` or `NAME:-DEFAULT}`.
    fn in_braces(&mut self, is_quoted: bool) -> Parsed<Part> {
        let name = self.parameter(true);
        let default = self.takes(":-").then(|| self.word_until(|c| c == '}', is_quoted)).transpose()?;
        match self.take()? {
            '}' if !name.is_empty() => Ok(Part::Variable(name, default)),
            other => Err(unsupported(&format!("${{{name}{other}...}}"))),
        }
    }

    /// An arithmetic expression up to its end, which is skipped.
    pub(super) fn arithmetic(&mut self, end: &str) -> Parsed<Word> {
        self.nested(|parser| {
            let (mut word, mut open) = (Word::default(), 0_usize);
            while open > 0 || !parser.takes(end) {
                let c = parser.take()?;
                open = if c == ')' { open.saturating_sub(1) } else { open + usize::from(c == '(') };
                parser.expansion_or(c, &mut word, true)?;
            }
            Ok(word)
        })
    }
}
