//! Splits YAML into tokens.
//!
//! A simple key is only recognized when its colon follows. Until then the scanner remembers where it may have begun,
//! and puts the tokens before it in later.
use std::collections::VecDeque;

use super::cursor::{Cursor, END, Mark, is_break, is_gap, is_word};
use super::wording;
use crate::source::Fault;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Token {
    /// The words of a directive (`%`).
    Directive(Vec<String>),
    DocumentStart,
    DocumentEnd,
    End,
    BlockListStart,
    BlockMapStart,
    BlockEnd,
    FlowListStart,
    FlowListEnd,
    FlowMapStart,
    FlowMapEnd,
    Dash,
    Comma,
    Key,
    Value,
    Alias(String),
    Anchor(String),
    Tag(String),
    Scalar {
        text: String,
        is_plain: bool,
    },
}

/// A token and its position.
#[derive(Clone, Debug)]
pub(super) struct PositionedToken {
    pub(super) token: Token,
    pub(super) start: Mark,
    pub(super) end: Mark,
}

/// A possible simple key.
#[derive(Clone, Copy)]
struct PossibleKey {
    /// The index of its token.
    token: usize,
    mark: Mark,
    /// True if a key is required there.
    is_required: bool,
    /// True if the token is held back until it is known to be a key or not.
    is_awaited: bool,
}

/// The lookahead in tokens. It decides which of several errors comes first.
const LOOKAHEAD: usize = 3;
/// The maximum length of a simple key.
const KEY_MAX: usize = 1024;

pub(super) struct Scanner<'a> {
    cursor: Cursor<'a>,
    tokens: VecDeque<PositionedToken>,
    /// The number of tokens handed to the parser.
    given: usize,
    /// The indentation stack.
    blocks: Vec<usize>,
    /// The possible simple key of each flow level.
    keys: Vec<Option<PossibleKey>>,
    allows_key: bool,
}

impl<'a> Scanner<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        let cursor = Cursor::new(text);
        let tokens = VecDeque::new();
        let blocks = Vec::new();
        Scanner { cursor, tokens, given: 0, blocks, keys: vec![None], allows_key: true }
    }

    pub(super) fn text(&self) -> &'a str {
        self.cursor.text
    }

    pub(super) fn peek(&mut self) -> Result<&PositionedToken, Fault> {
        while self.tokens.len() < LOOKAHEAD || self.may_begin_key()? {
            self.scan()?;
        }
        Ok(&self.tokens[0])
    }

    pub(super) fn take(&mut self) -> Result<PositionedToken, Fault> {
        self.peek()?;
        self.given += 1;
        Ok(self.tokens.pop_front().expect("a token was peeked at"))
    }

    /// True if the next token may turn out to be a key.
    fn may_begin_key(&mut self) -> Result<bool, Fault> {
        let is_next =
            |key: &Option<PossibleKey>| key.is_some_and(|key| key.is_awaited && key.token == self.given);
        match self.keys.iter().position(is_next) {
            Some(depth) => Ok(self.possible_key(depth)?.is_some()),
            None => Ok(false),
        }
    }

    /// The possible key of a depth, unless its line is over.
    fn possible_key(&mut self, depth: usize) -> Result<Option<PossibleKey>, Fault> {
        let Some(key) = self.keys[depth] else { return Ok(None) };
        let Mark { line, index, .. } = self.cursor.mark;
        if key.mark.line == line && index <= key.mark.index + KEY_MAX {
            return Ok(Some(key));
        }
        self.give_up_key(depth)?;
        Ok(None)
    }

    fn give_up_key(&mut self, depth: usize) -> Result<(), Fault> {
        match self.keys[depth].take() {
            Some(key) if key.is_required => Err(self.fault("could not find expected ':'", key.mark)),
            _ => Ok(()),
        }
    }

    fn give_up_last_key(&mut self) -> Result<(), Fault> {
        self.give_up_key(self.keys.len() - 1)
    }

    /// Records that a key may begin here.
    fn note_key(&mut self) -> Result<(), Fault> {
        if self.allows_key {
            self.give_up_last_key()?;
            let mark = self.cursor.mark;
            let is_required = !self.is_in_brackets() && self.blocks.last() == Some(&mark.column);
            let token = self.given + self.tokens.len();
            *self.keys.last_mut().expect("there is a place for each depth") =
                Some(PossibleKey { token, mark, is_required, is_awaited: true });
        }
        Ok(())
    }

    fn is_in_brackets(&self) -> bool {
        self.keys.len() > 1
    }

    /// An error here, with the position at which its context began.
    fn fault(&self, problem: &str, start: Mark) -> Fault {
        wording::scanner_fault(self.cursor.text, problem, start, self.cursor.mark)
    }

    /// Reads at least one more token.
    fn scan(&mut self) -> Result<(), Fault> {
        let before = self.cursor.mark;
        self.skip_space();
        let start = self.cursor.mark;
        self.close_blocks(Some(start.column), before);
        let is_alone = is_gap(self.cursor.ahead(1));
        let is_in_brackets = self.is_in_brackets();
        match self.cursor.next() {
            END => self.scan_end(),
            '%' if start.column == 0 => self.scan_directive(),
            c if self.cursor.is_at_marker() => {
                self.close_document()?;
                self.push_sign(if c == '-' { Token::DocumentStart } else { Token::DocumentEnd }, 3)
            }
            '[' => self.open_bracket(Token::FlowListStart),
            '{' => self.open_bracket(Token::FlowMapStart),
            ']' => self.close_bracket(Token::FlowListEnd),
            '}' => self.close_bracket(Token::FlowMapEnd),
            ',' => {
                self.give_up_last_key()?;
                self.allows_key = true;
                self.push_sign(Token::Comma, 1)
            }
            '-' if is_alone => self.scan_dash(),
            '?' if is_in_brackets || is_alone => self.scan_question_mark(),
            ':' if is_in_brackets || is_alone => self.scan_colon(),
            '*' | '&' => self.scan_anchor(),
            '!' => self.scan_tag(),
            '|' | '>' if !is_in_brackets => self.scan_block(),
            '\'' | '"' => self.scan_quoted(),
            '|' | '>' | '%' | '@' | '`' | '\t' => {
                Err(self.fault("found character that cannot start any token", start))
            }
            _ => self.scan_plain(),
        }
    }

    /// Skips white space and comments. Before a key, a tab does not count as white space.
    fn skip_space(&mut self) {
        loop {
            if self.cursor.mark.column == 0 && self.cursor.next() == '\u{feff}' {
                self.cursor.take();
            }
            let allows_tab = self.is_in_brackets() || !self.allows_key;
            self.cursor.take_while(|c| c == ' ' || c == '\t' && allows_tab);
            if self.cursor.next() == '#' {
                self.skip_comments();
            }
            if !is_break(self.cursor.next()) {
                return;
            }
            self.cursor.take();
            self.allows_key |= !self.is_in_brackets();
        }
    }

    /// Skips a comment. If it has a line of its own, comments below it are skipped too, and may be indented with tabs.
    fn skip_comments(&mut self) {
        let before = &self.cursor.text[..self.cursor.mark.byte];
        let has_own_line = before.trim_end_matches([' ', '\t']).chars().next_back().is_none_or(is_break);
        loop {
            self.cursor.take_line();
            let rest = &self.cursor.text[self.cursor.mark.byte..];
            if !has_own_line || !rest.trim_start_matches(is_gap).starts_with('#') {
                return;
            }
            self.cursor.take_while(is_gap);
        }
    }

    fn push(&mut self, token: Token, start: Mark) {
        self.tokens.push_back(PositionedToken { token, start, end: self.cursor.mark });
    }

    /// Consumes an indicator of this length.
    fn push_sign(&mut self, token: Token, length: usize) -> Result<(), Fault> {
        let start = self.cursor.mark;
        for _ in 0..length {
            self.cursor.take();
        }
        self.push(token, start);
        Ok(())
    }

    /// Inserts a token before the one with this number, or adds it if that was already handed to the parser.
    fn insert(&mut self, token: Token, mark: Mark, before: usize) {
        let index = before.checked_sub(self.given).unwrap_or(self.tokens.len());
        self.tokens.insert(index, PositionedToken { token, start: mark, end: mark });
    }

    /// Opens a block at a column, unless the innermost one begins there. Its token goes before the given one.
    fn open_block(&mut self, token: Token, mark: Mark, before: usize) {
        if !self.is_in_brackets() && self.blocks.last().is_none_or(|column| *column < mark.column) {
            self.blocks.push(mark.column);
            self.insert(token, mark, before);
        }
    }

    /// Closes the blocks that are indented further than a column, or all.
    fn close_blocks(&mut self, column: Option<usize>, mark: Mark) {
        let is_inside = |block: &usize| column.is_none_or(|column| *block > column);
        while !self.is_in_brackets() && self.blocks.last().is_some_and(is_inside) {
            self.blocks.pop();
            self.tokens.push_back(PositionedToken { token: Token::BlockEnd, start: mark, end: mark });
        }
    }

    fn close_document(&mut self) -> Result<(), Fault> {
        self.close_blocks(None, self.cursor.mark);
        self.give_up_last_key()?;
        self.allows_key = false;
        Ok(())
    }

    fn scan_end(&mut self) -> Result<(), Fault> {
        if self.cursor.mark.column > 0 {
            self.cursor.mark.column = 0;
            self.cursor.mark.line += 1;
        }
        self.close_document()?;
        self.push_sign(Token::End, 0)
    }

    fn scan_directive(&mut self) -> Result<(), Fault> {
        self.close_document()?;
        let start = self.cursor.mark;
        self.cursor.take();
        let name = self.cursor.take_while(is_word);
        let problem = match name.as_str() {
            "" => "could not find expected directive name",
            _ if !is_gap(self.cursor.next()) => "found unexpected non-alphabetical character",
            "YAML" | "TAG" => "",
            _ => "found unknown directive name",
        };
        if !problem.is_empty() {
            return Err(self.fault(problem, start));
        }
        let line = self.cursor.take_line();
        let values = line.split(" #").next().unwrap_or_default().split_whitespace();
        let words = std::iter::once(name.as_str()).chain(values).map(str::to_owned).collect();
        self.push(Token::Directive(words), start);
        Ok(())
    }

    fn open_bracket(&mut self, token: Token) -> Result<(), Fault> {
        self.note_key()?;
        self.keys.push(None);
        self.allows_key = true;
        self.push_sign(token, 1)
    }

    fn close_bracket(&mut self, token: Token) -> Result<(), Fault> {
        self.give_up_last_key()?;
        if self.is_in_brackets() {
            self.keys.pop();
        }
        let last = self.tokens.back().map(|last| &last.token);
        if let (Some(Token::FlowListStart | Token::FlowMapStart), Some(Some(key))) =
            (last, self.keys.last_mut())
        {
            // A bug of the client, which shows in what it says about `[]name: value`.
            key.is_awaited = false;
        }
        self.allows_key = false;
        self.push_sign(token, 1)
    }

    /// Begins something that only a new line, or another such indicator before it, allows.
    fn begin_entry(&mut self, block: Token, problem: &str) -> Result<(), Fault> {
        if !self.is_in_brackets() {
            let mark = self.cursor.mark;
            if !self.allows_key {
                return Err(self.fault(problem, mark));
            }
            self.open_block(block, mark, self.given + self.tokens.len());
        }
        Ok(())
    }

    fn scan_dash(&mut self) -> Result<(), Fault> {
        self.begin_entry(Token::BlockListStart, "block sequence entries are not allowed in this context")?;
        self.give_up_last_key()?;
        self.allows_key = true;
        self.push_sign(Token::Dash, 1)
    }

    fn scan_question_mark(&mut self) -> Result<(), Fault> {
        self.begin_entry(Token::BlockMapStart, "mapping keys are not allowed in this context")?;
        self.give_up_last_key()?;
        self.allows_key = !self.is_in_brackets();
        self.push_sign(Token::Key, 1)
    }

    fn scan_colon(&mut self) -> Result<(), Fault> {
        let depth = self.keys.len() - 1;
        if let Some(PossibleKey { token, mark, .. }) = self.possible_key(depth)? {
            self.insert(Token::Key, mark, token);
            self.open_block(Token::BlockMapStart, mark, token);
            self.keys[depth] = None;
            self.allows_key = false;
        } else {
            self.begin_entry(Token::BlockMapStart, "mapping values are not allowed in this context")?;
            self.allows_key = !self.is_in_brackets();
        }
        self.push_sign(Token::Value, 1)
    }

    fn scan_anchor(&mut self) -> Result<(), Fault> {
        self.note_key()?;
        self.allows_key = false;
        let start = self.cursor.mark;
        let is_alias = self.cursor.take() == '*';
        let name = self.cursor.take_while(is_word);
        let next = self.cursor.next();
        if name.is_empty() || !is_gap(next) && !"?:,]}%@`".contains(next) {
            return Err(self.fault("did not find expected alphabetic or numeric character", start));
        }
        self.push(if is_alias { Token::Alias(name) } else { Token::Anchor(name) }, start);
        Ok(())
    }

    fn scan_tag(&mut self) -> Result<(), Fault> {
        self.note_key()?;
        self.allows_key = false;
        let start = self.cursor.mark;
        let tag = self.cursor.take_while(|c| is_word(c) || "!<>;/?:@&=+$,.~*'()[]%".contains(c));
        if !is_gap(self.cursor.next()) {
            return Err(self.fault("did not find expected whitespace or line break", start));
        }
        self.push(Token::Tag(tag), start);
        Ok(())
    }

    fn scan_block(&mut self) -> Result<(), Fault> {
        self.give_up_last_key()?;
        self.allows_key = true;
        let start = self.cursor.mark;
        let text = self.cursor.take_block(self.blocks.last().copied());
        let text = text.map_err(|problem| self.fault(problem, start))?;
        self.push(Token::Scalar { text, is_plain: false }, start);
        Ok(())
    }

    fn scan_quoted(&mut self) -> Result<(), Fault> {
        self.note_key()?;
        self.allows_key = false;
        let start = self.cursor.mark;
        let text = self.cursor.take_quoted().map_err(|problem| self.fault(problem, start))?;
        self.push(Token::Scalar { text, is_plain: false }, start);
        Ok(())
    }

    fn scan_plain(&mut self) -> Result<(), Fault> {
        self.note_key()?;
        let start = self.cursor.mark;
        let indent = self.blocks.last().map_or(0, |column| column + 1);
        let plain = self.cursor.take_plain(indent, self.is_in_brackets());
        let plain = plain.map_err(|problem| self.fault(problem, start))?;
        self.allows_key = plain.ends_line;
        let token = Token::Scalar { text: plain.text, is_plain: true };
        self.tokens.push_back(PositionedToken { token, start, end: plain.end });
        Ok(())
    }
}
