//! Builds a tree from the tokens of a document.
#![expect(clippy::wildcard_enum_match_arm, reason = "any other token ends a list or map, or is a mistake")]
use std::collections::BTreeMap;

use super::cursor::Mark;
use super::scanner::{PositionedToken, Scanner, Token};
use super::{DEPTH_MAX, wording};
use crate::error::Help;
use crate::limits::{self, Budget};
use crate::preprocessed::RENDER;
use crate::source::{Fault, Position};

/// A node of the syntax tree. Others refer to it by its index.
pub(crate) struct Written {
    pub(crate) at: Position,
    pub(crate) content: Content,
}

pub(crate) enum Content {
    Scalar { text: String, is_plain: bool, tag: Option<String> },
    Alias { name: String, target: usize },
    List(Vec<usize>),
    Map(Vec<(usize, usize)>),
}

/// The context of a node.
#[derive(Clone, Copy, PartialEq)]
enum Place {
    Brackets,
    /// An item of a list, or the whole document.
    Item,
    /// A key or a value of a map. A list there need not be indented.
    Entry,
}

/// The first document of a text. The root comes first; nothing if the text has no document.
pub(crate) fn parse(text: &str) -> Result<Vec<Written>, Fault> {
    let prefixes = BTreeMap::from([("!!".to_owned(), "tag:yaml.org,2002:".to_owned())]);
    let scanner = Scanner::new(text);
    let mut parser = Parser {
        scanner,
        written: Vec::new(),
        anchors: BTreeMap::new(),
        prefixes,
        depth: 0,
        tags: Budget::new(&limits::EXPANDED_TEXT),
    };
    parser.document()?;
    Ok(parser.written)
}

struct Parser<'a> {
    scanner: Scanner<'a>,
    written: Vec<Written>,
    anchors: BTreeMap<String, usize>,
    /// The prefixes of tag handles.
    prefixes: BTreeMap<String, String>,
    depth: usize,
    /// The bytes of all tags, whose handles can stand for long prefixes.
    tags: Budget,
}

impl Parser<'_> {
    fn peek(&mut self) -> Result<&Token, Fault> {
        Ok(&self.scanner.peek()?.token)
    }

    /// The error that the next token is wrong, with the position at which its context began.
    fn unexpected<T>(&mut self, problem: &str, start: Mark) -> Result<T, Fault> {
        let at = self.scanner.peek()?.start;
        Err(wording::parser_fault(self.scanner.text(), problem, start, at))
    }

    fn document(&mut self) -> Result<(), Fault> {
        let mut is_explicit = false;
        while let Token::Directive(words) = self.peek()?.clone() {
            is_explicit = true;
            match words.as_slice() {
                [name, version] if name == "YAML" && version != "1.1" => {
                    return self.unexpected("found incompatible YAML document", Mark::default());
                }
                [name, handle, prefix] if name == "TAG" => {
                    self.prefixes.insert(handle.clone(), prefix.clone());
                }
                _ => {}
            }
            self.scanner.take()?;
        }
        match self.peek()? {
            Token::DocumentStart => {
                let start = self.scanner.take()?.end;
                match self.peek()? {
                    Token::Directive(_) | Token::DocumentStart | Token::DocumentEnd | Token::End => {
                        self.empty(start);
                    }
                    _ => drop(self.value(Place::Item)?),
                }
            }
            _ if is_explicit => {
                return self.unexpected("did not find expected <document start>", Mark::default());
            }
            Token::End => return Ok(()),
            _ => drop(self.value(Place::Item)?),
        }
        // An error right after the document is still found.
        self.peek().map(drop)
    }

    /// Adds a value without content.
    fn empty(&mut self, mark: Mark) -> usize {
        let content = Content::Scalar { text: String::new(), is_plain: true, tag: None };
        self.written.push(Written { at: wording::position(mark, mark), content });
        self.written.len() - 1
    }

    /// Reads a value, unless one of these tokens follows.
    fn optional(&mut self, place: Place, ends: &[Token]) -> Result<usize, Fault> {
        let PositionedToken { token, start, .. } = self.scanner.peek()?;
        if ends.contains(token) {
            let start = *start;
            return Ok(self.empty(start));
        }
        self.value(place)
    }

    fn value(&mut self, place: Place) -> Result<usize, Fault> {
        let start = self.scanner.peek()?.start;
        let mut anchor = None;
        let mut tag = None;
        loop {
            match self.peek()? {
                Token::Anchor(name) if anchor.is_none() => anchor = Some(name.clone()),
                Token::Tag(name) if tag.is_none() => tag = Some(name.clone()),
                _ => break,
            }
            self.scanner.take()?;
        }
        let has_properties = anchor.is_some() || tag.is_some();
        let tag = match tag {
            Some(tag) => match self.full_tag(&tag) {
                None => return self.unexpected("found undefined tag handle", start),
                tag => tag,
            },
            None => None,
        };
        let index = self.empty(start);
        let counted = limits::YAML_VALUES.check(index as u64);
        let counted = counted.and(self.tags.spend(tag.as_ref().map_or(0, String::len)));
        counted.map_err(|exceeded| super::too_large(self.written[index].at, exceeded))?;
        if let Some(anchor) = anchor {
            self.anchors.insert(anchor, index);
        }
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err(super::too_deep(self.written[index].at));
        }
        let PositionedToken { token, end, .. } = self.scanner.peek()?.clone();
        let is_block = place != Place::Brackets;
        let content = match token {
            Token::Alias(name) if !has_properties => {
                self.scanner.take()?;
                let Some(target) = self.anchors.get(&name).copied() else {
                    let help = format!(
                        "define `&{name}` above, or if this file gets its anchors from another one, {RENDER}"
                    );
                    let at = wording::position(start, end);
                    return Err(super::fault(
                        at,
                        &format!("unknown anchor '{name}' referenced"),
                        Help::new("anchor", &name, help),
                    ));
                };
                Content::Alias { name, target }
            }
            Token::Scalar { text, is_plain } => {
                self.scanner.take()?;
                Content::Scalar { text, is_plain, tag }
            }
            Token::Dash if place == Place::Entry => Content::List(self.flat_list()?),
            Token::FlowListStart => Content::List(self.flow_list()?),
            Token::FlowMapStart => Content::Map(self.flow_map()?),
            Token::BlockListStart if is_block => Content::List(self.block_list()?),
            Token::BlockMapStart if is_block => Content::Map(self.block_map()?),
            _ if has_properties => Content::Scalar { text: String::new(), is_plain: true, tag },
            _ => return self.unexpected("did not find expected node content", start),
        };
        self.depth -= 1;
        self.written[index] = Written { at: wording::position(start, end), content };
        Ok(index)
    }

    /// A tag with its handle expanded. None if that is unknown.
    fn full_tag(&self, tag: &str) -> Option<String> {
        if let Some(tag) = tag.strip_prefix("!<") {
            return Some(tag.trim_end_matches('>').to_owned());
        }
        let Some(end) = tag[1..].find('!') else { return Some(tag.to_owned()) };
        let (handle, suffix) = tag.split_at(end + 2);
        self.prefixes.get(handle).map(|prefix| format!("{prefix}{suffix}"))
    }

    fn block_list(&mut self) -> Result<Vec<usize>, Fault> {
        let start = self.scanner.take()?.start;
        let mut items = Vec::new();
        loop {
            match self.peek()? {
                Token::Dash => {
                    self.scanner.take()?;
                    items.push(self.optional(Place::Item, &[Token::Dash, Token::BlockEnd])?);
                }
                Token::BlockEnd => {
                    self.scanner.take()?;
                    return Ok(items);
                }
                _ => return self.unexpected("did not find expected '-' indicator", start),
            }
        }
    }

    /// A list in a map that is indented no further than its key.
    fn flat_list(&mut self) -> Result<Vec<usize>, Fault> {
        let mut items = Vec::new();
        while *self.peek()? == Token::Dash {
            self.scanner.take()?;
            let ends = [Token::Dash, Token::Key, Token::Value, Token::BlockEnd];
            items.push(self.optional(Place::Item, &ends)?);
        }
        Ok(items)
    }

    fn block_map(&mut self) -> Result<Vec<(usize, usize)>, Fault> {
        let start = self.scanner.take()?.start;
        let mut entries = Vec::new();
        loop {
            match self.peek()? {
                Token::Key => {
                    entries.push(self.entry(Place::Entry, &[Token::Key, Token::Value, Token::BlockEnd])?);
                }
                Token::BlockEnd => {
                    self.scanner.take()?;
                    return Ok(entries);
                }
                _ => return self.unexpected("did not find expected key", start),
            }
        }
    }

    /// Reads a key and its value. Both may be missing.
    fn entry(&mut self, place: Place, ends: &[Token]) -> Result<(usize, usize), Fault> {
        self.scanner.take()?;
        let key = self.optional(place, ends)?;
        let PositionedToken { token, start, .. } = self.scanner.peek()?.clone();
        if token != Token::Value {
            return Ok((key, self.empty(start)));
        }
        self.scanner.take()?;
        // In brackets, a second colon is a mistake.
        let ends = if place == Place::Brackets { &ends[1..] } else { ends };
        Ok((key, self.optional(place, ends)?))
    }

    /// Skips the comma before any value but the first. True at the end of the list or map.
    fn ends_flow(&mut self, is_first: bool, end: &Token, problem: &str, start: Mark) -> Result<bool, Fault> {
        if !is_first && self.peek()? != end {
            if *self.peek()? != Token::Comma {
                return self.unexpected(problem, start);
            }
            self.scanner.take()?;
        }
        let is_end = self.peek()? == end;
        if is_end {
            self.scanner.take()?;
        }
        Ok(is_end)
    }

    fn flow_list(&mut self) -> Result<Vec<usize>, Fault> {
        let start = self.scanner.take()?.start;
        let mut items = Vec::new();
        let problem = "did not find expected ',' or ']'";
        while !self.ends_flow(items.is_empty(), &Token::FlowListEnd, problem, start)? {
            let PositionedToken { token, start, .. } = self.scanner.peek()?.clone();
            items.push(match token {
                // `[a: b]` is a list of maps with one entry.
                Token::Key => {
                    let map = self.empty(start);
                    let ends = [Token::Value, Token::Comma, Token::FlowListEnd];
                    self.written[map].content = Content::Map(vec![self.entry(Place::Brackets, &ends)?]);
                    map
                }
                _ => self.value(Place::Brackets)?,
            });
        }
        Ok(items)
    }

    fn flow_map(&mut self) -> Result<Vec<(usize, usize)>, Fault> {
        let start = self.scanner.take()?.start;
        let mut entries = Vec::new();
        let problem = "did not find expected ',' or '}'";
        while !self.ends_flow(entries.is_empty(), &Token::FlowMapEnd, problem, start)? {
            entries.push(match self.peek()? {
                Token::Key => {
                    self.entry(Place::Brackets, &[Token::Value, Token::Comma, Token::FlowMapEnd])?
                }
                _ => {
                    let key = self.value(Place::Brackets)?;
                    let end = self.scanner.peek()?.start;
                    (key, self.empty(end))
                }
            });
        }
        Ok(entries)
    }
}
