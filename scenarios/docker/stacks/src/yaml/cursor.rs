//! A cursor over a text, with lookahead.

/// A position between two characters. All numbers start at 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Mark {
    pub(super) line: usize,
    pub(super) column: usize,
    /// The number of characters before it.
    pub(super) index: usize,
    /// The number of bytes before it.
    pub(super) byte: usize,
}

/// Reads a text character by character.
pub(super) struct Cursor<'a> {
    pub(super) text: &'a str,
    pub(super) mark: Mark,
}

/// The sentinel for the end of the input. No text contains it.
pub(super) const END: char = '\0';

pub(super) fn is_blank(c: char) -> bool {
    matches!(c, ' ' | '\t')
}

pub(super) fn is_break(c: char) -> bool {
    matches!(c, '\r' | '\n' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

/// True for white space and for the end of the text.
pub(super) fn is_gap(c: char) -> bool {
    is_blank(c) || is_break(c) || c == END
}

/// True for characters of names.
pub(super) fn is_word(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '_' | '-')
}

impl<'a> Cursor<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Cursor { text, mark: Mark::default() }
    }

    /// The next character.
    pub(super) fn next(&self) -> char {
        self.ahead(0)
    }

    /// The character at this lookahead.
    pub(super) fn ahead(&self, count: usize) -> char {
        self.text[self.mark.byte..].chars().nth(count).unwrap_or(END)
    }

    /// Consumes a character. Every line break counts as one, and most are the same one.
    pub(super) fn take(&mut self) -> char {
        let c = self.next();
        if c == END {
            return c;
        }
        let is_pair = c == '\r' && self.ahead(1) == '\n';
        self.mark.byte += c.len_utf8() + usize::from(is_pair);
        self.mark.index += 1 + usize::from(is_pair);
        self.mark.column += 1;
        if is_break(c) {
            self.mark.column = 0;
            self.mark.line += 1;
        }
        if matches!(c, '\r' | '\u{85}') { '\n' } else { c }
    }

    pub(super) fn take_while(&mut self, fits: impl Fn(char) -> bool) -> String {
        let mut taken = String::new();
        while self.next() != END && fits(self.next()) {
            taken.push(self.take());
        }
        taken
    }

    /// Consumes the rest of the line, without its end.
    pub(super) fn take_line(&mut self) -> String {
        self.take_while(|c| !is_break(c))
    }

    /// True before `---` and `...` at the beginning of a line, which end a document.
    pub(super) fn is_at_marker(&self) -> bool {
        let rest = &self.text[self.mark.byte..];
        self.mark.column == 0 && (rest.starts_with("---") || rest.starts_with("...")) && is_gap(self.ahead(3))
    }
}
