//! The text of a stack file, and the positions that errors point at.
use encoding_rs::{Encoding, UTF_8};

use crate::error::{ErrorDetail, ErrorKind, Help, Location, StackError};
use crate::limits::Exceeded;

/// The maximum number of characters of a line that an error shows.
const EXCERPT_MAX: usize = 110;
/// Characters shown before the marked part if a line is longer.
const CONTEXT: usize = 40;

/// The position of a value. Lines and columns start at 1, bytes at 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Position {
    pub(crate) line: usize,
    pub(crate) column: usize,
    /// The first byte, and the one after the last.
    pub(crate) bytes: (usize, usize),
}

/// An error in a file whose name is added later.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fault {
    pub(crate) kind: ErrorKind,
    /// What the client prints.
    pub(crate) message: String,
    pub(crate) at: Position,
    pub(crate) help: Help,
    pub(crate) detail: Option<ErrorDetail>,
}

impl Fault {
    /// A fault without a hint or a detail.
    pub(crate) fn new(kind: ErrorKind, message: String, at: Position) -> Self {
        Fault { kind, message, at, help: Help::default(), detail: None }
    }

    pub(crate) fn with_help(self, help: impl Into<Help>) -> Self {
        Fault { help: help.into(), ..self }
    }

    pub(crate) fn of_limit(kind: ErrorKind, exceeded: Exceeded, at: Position) -> Self {
        let fault = Fault::new(kind, exceeded.to_string(), at).with_help(exceeded.help());
        Fault { detail: Some(ErrorDetail::Limit(exceeded)), ..fault }
    }
}

/// A file as text, without a byte order mark.
#[derive(Clone, Debug)]
pub(crate) struct Source {
    pub(crate) name: String,
    pub(crate) text: String,
}

impl Source {
    /// Reads UTF-8, or UTF-16 with a byte order mark, as PowerShell writes it.
    pub(crate) fn new(name: &str, bytes: &[u8]) -> Result<Self, StackError> {
        let (text, encoding, is_malformed) = UTF_8.decode(bytes);
        let problem = if is_malformed {
            malformation(bytes, encoding)
        } else if text.contains(is_forbidden) {
            "control characters are not allowed"
        } else {
            return Ok(Source { name: name.to_owned(), text: text.into_owned() });
        };

        let (at, help) = match first_unreadable(name, bytes) {
            Some((at, help)) => (Some(Box::new(at)), help),
            None => (None, format!("{name} is not a text file; save it as UTF-8")),
        };
        Err(StackError::new(ErrorKind::Yaml, format!("yaml: {problem}"), at, help))
    }

    /// The error with the name of this file and an excerpt.
    pub(crate) fn error(&self, fault: Fault) -> StackError {
        let Fault { kind, message, at, mut help, detail } = fault;
        let at = (at.line > 0).then(|| Box::new(self.location(at)));
        if let Some((name, code)) = at.as_ref().and_then(|at| suspicious(&at.excerpt)) {
            let (text, separator) = (&help.text, if help.text.is_empty() { "" } else { "; " });
            let text = format!("{text}{separator}this line contains {name} ({code}): type it again");
            help = Help::new("typographic", &code, text);
        } else if let Some(mut space) = self.special_space_after_key().filter(|_| at.is_some())
            && matches!(kind, ErrorKind::Yaml | ErrorKind::Schema)
        {
            if !help.text.is_empty() {
                space.text += &format!("; otherwise {}", help.text);
            }
            help = space;
        }
        StackError { kind, message, at, help: help.text, detail, hint: help.hint }
    }

    /// A hint at the first key whose colon is followed by something that only looks like a space. Such a line is not
    /// an entry, which the parser notices some lines later.
    fn special_space_after_key(&self) -> Option<Help> {
        self.text.lines().zip(1..).find_map(|(line, number)| {
            let (key, rest) = line.split_once(':')?;
            let next = rest.chars().next().filter(|c| c.is_whitespace() && !key.contains('#'))?;
            let (name, code) = suspicious(&next.to_string())?;
            let text = format!("line {number} has {name} ({code}) after its key: type it again");
            Some(Help::new("special-space", &number.to_string(), text))
        })
    }

    pub(crate) fn location(&self, at: Position) -> Location {
        let line = self.text.split('\n').nth(at.line.saturating_sub(1)).unwrap_or_default();
        let line: Vec<char> = line.trim_end_matches('\r').chars().collect();
        let column = at.column.saturating_sub(1).min(line.len());
        let marked = self.text.get(at.bytes.0..at.bytes.1).unwrap_or_default();
        let width = marked.chars().take_while(|c| !matches!(c, '\n' | '\r')).count();
        let start = if line.len() > EXCERPT_MAX { column.saturating_sub(CONTEXT) } else { 0 };
        let shown = line.iter().skip(start).take(EXCERPT_MAX);
        Location {
            file: self.name.clone(),
            line: at.line,
            column: at.column,
            excerpt: shown.map(|c| if c.is_control() { ' ' } else { *c }).collect(),
            mark: column - start,
            width: width.clamp(1, EXCERPT_MAX),
        }
    }
}

/// The first byte that is not UTF-8 or is a forbidden character, with a hint. None for UTF-16 and binary files.
fn first_unreadable(name: &str, bytes: &[u8]) -> Option<(Location, String)> {
    if bytes.contains(&0) {
        return None;
    }
    let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    let valid = bytes.utf8_chunks().next()?;
    let (start, help) = match valid.invalid().first() {
        Some(byte) => (
            valid.valid().len(),
            format!(
                "the byte 0x{byte:02X} is from another encoding, such as Windows-1252: save the file as UTF-8"
            ),
        ),
        None => {
            let (start, c) = valid.valid().char_indices().find(|(_, c)| is_forbidden(*c))?;
            (start, format!("remove the character U+{:04X}", u32::from(c)))
        }
    };
    let before = &valid.valid()[..start];
    let column = before.chars().rev().take_while(|c| *c != '\n').count() + 1;
    let at = Position { line: before.matches('\n').count() + 1, column, bytes: (start, start) };
    let source = Source { name: name.to_owned(), text: String::from_utf8_lossy(bytes).into_owned() };
    Some((source.location(at), help))
}

/// What docker's YAML parser says about bytes that are not valid in their encoding.
fn malformation(bytes: &[u8], encoding: &Encoding) -> &'static str {
    if encoding != UTF_8 {
        let is_cut_off = !bytes.len().is_multiple_of(2);
        return if is_cut_off { "incomplete UTF-16 character" } else { "unexpected low surrogate area" };
    }
    let error = std::str::from_utf8(bytes).expect_err("the bytes are malformed");
    match (error.error_len(), bytes[error.valid_up_to()]) {
        (None, _) => "incomplete UTF-8 octet sequence",
        (_, 0xc0..=0xf7) => "invalid trailing UTF-8 octet",
        _ => "invalid leading UTF-8 octet",
    }
}

/// True for characters that YAML forbids.
fn is_forbidden(c: char) -> bool {
    let is_allowed =
        matches!(c, '\t' | '\n' | '\r' | ' '..='~' | '\u{85}' | '\u{a0}'..='\u{fffd}' | '\u{10000}'..);
    !is_allowed
}

/// The first typographic character of a line, such as a curly quote: its name and its code point.
fn suspicious(line: &str) -> Option<(&'static str, String)> {
    let name = |c| match c {
        '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' => Some("a special space"),
        '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{ad}' => Some("an invisible character"),
        '\u{2018}'..='\u{201f}' => Some("a curly quote"),
        '\u{2010}'..='\u{2015}' => Some("a long dash"),
        _ => None,
    };
    line.chars().find_map(|c| name(c).map(|name| (name, format!("U+{:04X}", u32::from(c)))))
}
