//! Plain, quoted and block scalars. Errors are those of the docker client.
use super::cursor::{Cursor, END, Mark, is_blank, is_break, is_gap};

/// A plain scalar.
pub(super) struct Plain {
    pub(super) text: String,
    pub(super) end: Mark,
    /// True if what follows is on another line.
    pub(super) ends_line: bool,
}

/// White space between two words: what becomes of it, and if it contains a line break.
#[derive(Default)]
struct Gap {
    text: String,
    has_break: bool,
}

impl Cursor<'_> {
    /// Consumes white space. One line break becomes a space; of several, the first is dropped.
    fn take_gap(&mut self, follows_escaped_break: bool, indent: usize) -> Result<Gap, &'static str> {
        let mut gap = Gap { text: String::new(), has_break: follows_escaped_break };
        let mut first = None;
        while is_blank(self.next()) || is_break(self.next()) {
            if gap.has_break && self.mark.column < indent && self.next() == '\t' {
                return Err("found a tab character that violates indentation");
            }
            let c = self.take();
            if is_blank(c) {
                if !gap.has_break {
                    gap.text.push(c);
                }
            } else if gap.has_break {
                gap.text.push(c);
            } else {
                gap = Gap { text: String::new(), has_break: true };
                first = Some(c);
            }
        }
        match first {
            Some('\n') if gap.text.is_empty() => gap.text.push(' '),
            None | Some('\n') => {}
            Some(other) => gap.text.insert(0, other),
        }
        Ok(gap)
    }

    /// Consumes a plain scalar. In a block, it ends at a line that is not indented so far.
    pub(super) fn take_plain(&mut self, indent: usize, is_in_brackets: bool) -> Result<Plain, &'static str> {
        let mut text = String::new();
        let mut end = self.mark;
        let mut gap = Gap::default();
        while !self.is_at_marker() && self.next() != '#' {
            while !is_gap(self.next()) {
                let is_colon = self.next() == ':' && is_gap(self.ahead(1));
                if is_colon || is_in_brackets && ",?[]{}".contains(self.next()) {
                    break;
                }
                text.push_str(&std::mem::take(&mut gap).text);
                text.push(self.take());
                end = self.mark;
            }
            if self.next() == END || !is_gap(self.next()) {
                break;
            }
            gap = self.take_gap(false, indent)?;
            if !is_in_brackets && self.mark.column < indent {
                break;
            }
        }
        Ok(Plain { text, end, ends_line: gap.has_break })
    }

    /// Consumes a quoted scalar.
    pub(super) fn take_quoted(&mut self) -> Result<String, &'static str> {
        let quote = self.take();
        let mut text = String::new();
        loop {
            if self.is_at_marker() {
                return Err("found unexpected document indicator");
            }
            if self.next() == END {
                return Err("found unexpected end of stream");
            }
            let mut follows_escaped_break = false;
            while !is_gap(self.next()) && !follows_escaped_break {
                let c = self.take();
                if c == quote && quote == '\'' && self.next() == quote {
                    text.push(self.take());
                } else if c == quote {
                    return Ok(text);
                } else if c == '\\' && quote == '"' {
                    follows_escaped_break = is_break(self.next());
                    match follows_escaped_break {
                        true => drop(self.take()),
                        false => text.push(self.take_escape()?),
                    }
                } else {
                    text.push(c);
                }
            }
            text.push_str(&self.take_gap(follows_escaped_break, 0)?.text);
        }
    }

    /// Consumes an escape sequence.
    fn take_escape(&mut self) -> Result<char, &'static str> {
        let digits = match self.take() {
            '0' => return Ok('\0'),
            'a' => return Ok('\u{7}'),
            'b' => return Ok('\u{8}'),
            't' | '\t' => return Ok('\t'),
            'n' => return Ok('\n'),
            'v' => return Ok('\u{b}'),
            'f' => return Ok('\u{c}'),
            'r' => return Ok('\r'),
            'e' => return Ok('\u{1b}'),
            'N' => return Ok('\u{85}'),
            '_' => return Ok('\u{a0}'),
            'L' => return Ok('\u{2028}'),
            'P' => return Ok('\u{2029}'),
            c @ (' ' | '"' | '\'' | '\\') => return Ok(c),
            'x' => 2,
            'u' => 4,
            'U' => 8,
            _ => return Err("found unknown escape character"),
        };
        let mut code = 0;
        for _ in 0..digits {
            let digit = self.next().to_digit(16).ok_or("did not find expected hexdecimal number")?;
            code = code << 4 | digit;
            self.take();
        }
        char::from_u32(code).ok_or("found invalid Unicode character escape code")
    }

    /// Consumes a block scalar after `|` or `>`. `outer` is the indentation of the list or map that contains it.
    pub(super) fn take_block(&mut self, outer: Option<usize>) -> Result<String, &'static str> {
        let is_folded = self.take() == '>';
        let mut chomping = None;
        let mut increment = None;
        loop {
            match self.next() {
                '+' | '-' if chomping.is_none() => chomping = Some(self.take()),
                '0' if increment.is_none() => return Err("found an indentation indicator equal to 0"),
                '1'..='9' if increment.is_none() => increment = self.take().to_digit(10),
                _ => break,
            }
        }
        self.take_while(is_blank);
        if self.next() == '#' {
            self.take_line();
        }
        if !is_break(self.next()) && self.next() != END {
            return Err("did not find expected comment or line break");
        }
        self.take();
        let mut indent = increment.map(|increment| outer.unwrap_or(0) + increment as usize);
        let mut breaks = self.take_indentation(&mut indent, outer)?;
        let mut text = String::new();
        let mut line_break = String::new();
        let mut was_indented = false;
        while Some(self.mark.column) == indent && self.next() != END {
            let is_indented = is_blank(self.next());
            if !is_folded || was_indented || is_indented || !line_break.starts_with('\n') {
                text.push_str(&line_break);
            } else if breaks.is_empty() {
                text.push(' ');
            }
            text.push_str(&breaks);
            text.push_str(&self.take_line());
            was_indented = is_indented;
            line_break = if self.next() == END { String::new() } else { self.take().to_string() };
            breaks = self.take_indentation(&mut indent, outer)?;
        }
        if chomping != Some('-') {
            text.push_str(&line_break);
        }
        if chomping == Some('+') {
            text.push_str(&breaks);
        }
        Ok(text)
    }

    /// Consumes empty lines and the indentation of the next one. The first such line decides how far a block is indented.
    fn take_indentation(
        &mut self,
        indent: &mut Option<usize>,
        outer: Option<usize>,
    ) -> Result<String, &'static str> {
        let mut breaks = String::new();
        let mut widest = 0;
        loop {
            while self.next() == ' ' && indent.is_none_or(|indent| self.mark.column < indent) {
                self.take();
            }
            widest = widest.max(self.mark.column);
            if self.next() == '\t' && indent.is_none_or(|indent| self.mark.column < indent) {
                return Err("found a tab character where an indentation space is expected");
            }
            if !is_break(self.next()) {
                break;
            }
            breaks.push(self.take());
        }
        indent.get_or_insert(widest.max(outer.map_or(1, |outer| outer + 1)));
        Ok(breaks)
    }
}
