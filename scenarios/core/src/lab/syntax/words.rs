//! Parses words: quotes, variables and substitutions.
use super::{Parser, Part, SyntaxError, Word};

/// True for a character that ends a word outside of quotes.
pub(super) fn ends_word(c: char) -> bool {
    matches!(c, ' ' | '\t' | '\n' | ';' | '|' | '&' | '<' | '>' | '(' | ')')
}

/// The error of a text to which no further lines can be added.
pub(super) fn closed(error: SyntaxError) -> SyntaxError {
    let is_open = matches!(error, SyntaxError::Incomplete | SyntaxError::InDocument(_));
    if is_open { SyntaxError::Unexpected("end of file".to_owned()) } else { error }
}

impl Word {
    fn push(&mut self, c: char, is_quoted: bool) {
        match self.0.last_mut() {
            Some((Part::Text(text), same)) if *same == is_quoted => text.push(c),
            _ => self.0.push((Part::Text(c.to_string()), is_quoted)),
        }
    }
}

impl Parser {
    fn take(&mut self) -> Result<char, SyntaxError> {
        let c = self.peek().ok_or(SyntaxError::Incomplete)?;
        self.next += 1;
        Ok(c)
    }

    pub(super) fn word(&mut self) -> Result<Word, SyntaxError> {
        self.word_until(ends_word)
    }

    fn word_until(&mut self, ends: fn(char) -> bool) -> Result<Word, SyntaxError> {
        let mut word = Word::default();
        while self.peek().is_some_and(|c| !ends(c)) {
            match self.take()? {
                '\'' => {
                    let text = self.until('\'')?;
                    word.0.push((Part::Text(text), true));
                }
                '"' => word.0.extend(self.quoted_text(Some('"'))?.0),
                '\\' => match self.take()? {
                    '\n' => {}
                    escaped => word.push(escaped, true),
                },
                c => self.expansion_or(c, &mut word, false)?,
            }
        }
        Ok(word)
    }

    /// The text up to a character, which is skipped.
    fn until(&mut self, end: char) -> Result<String, SyntaxError> {
        let text: String = self.text[self.next..].iter().take_while(|c| **c != end).collect();
        self.next += text.chars().count();
        self.take()?;
        Ok(text)
    }

    /// A text in which only `$`, backquotes and backslashes have a meaning, up to a character or to the end.
    pub(super) fn quoted_text(&mut self, end: Option<char>) -> Result<Word, SyntaxError> {
        let mut word = Word(vec![(Part::Text(String::new()), true)]);
        while self.peek() != end {
            match self.take()? {
                '\\' => match self.take()? {
                    '\n' => {}
                    escaped if matches!(escaped, '\\' | '$' | '`') || Some(escaped) == end => {
                        word.push(escaped, true)
                    }
                    other => ['\\', other].into_iter().for_each(|c| word.push(c, true)),
                },
                c => self.expansion_or(c, &mut word, true)?,
            }
        }
        self.next += usize::from(end.is_some());
        Ok(word)
    }

    /// Adds the expansion that begins with a character, or else the character.
    fn expansion_or(&mut self, c: char, word: &mut Word, is_quoted: bool) -> Result<(), SyntaxError> {
        let part = match c {
            '`' => {
                let text = self.until('`')?;
                Part::Output(Parser::new(&text, self.depth).whole().map_err(closed)?)
            }
            '$' if self.takes("((") => {
                let sum = self.nested(Self::arithmetic)?;
                Part::Arithmetic(sum)
            }
            '$' if self.takes("(") => {
                let list = self.list()?;
                if !self.takes(")") {
                    return Err(self.unexpected());
                }
                Part::Output(list)
            }
            '$' if self.takes("{") => self.nested(Self::in_braces)?,
            '$' if self.takes("?") => Part::Variable { name: "?".to_owned(), default: None },
            '$' if !is_quoted && self.sees("'") => return Err(SyntaxError::Unsupported("$'...'".to_owned())),
            '$' if self.peek().is_some_and(is_in_name) => Part::Variable { name: self.name(), default: None },
            _ => {
                word.push(c, is_quoted);
                return Ok(());
            }
        };
        word.0.push((part, is_quoted));
        Ok(())
    }

    fn name(&mut self) -> String {
        let name: String = self.text[self.next..].iter().copied().take_while(|c| is_in_name(*c)).collect();
        self.next += name.len();
        name
    }

    /// `NAME}` or `NAME:-DEFAULT}`.
    fn in_braces(&mut self) -> Result<Part, SyntaxError> {
        let name = self.name();
        let default = if self.takes(":-") { Some(self.word_until(|c| c == '}')?) } else { None };
        match self.take()? {
            '}' if !name.is_empty() => Ok(Part::Variable { name, default }),
            other => Err(SyntaxError::Unsupported(format!("${{{name}{other}...}}"))),
        }
    }

    /// What stands before `))`.
    fn arithmetic(&mut self) -> Result<Word, SyntaxError> {
        let (mut word, mut open) = (Word::default(), 0_usize);
        while open > 0 || !self.takes("))") {
            let c = self.take()?;
            open = if c == ')' { open.saturating_sub(1) } else { open + usize::from(c == '(') };
            self.expansion_or(c, &mut word, true)?;
        }
        Ok(word)
    }
}

fn is_in_name(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}
