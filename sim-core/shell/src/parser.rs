//! Parses commands, in one pass over the text.
pub(crate) mod outline;
mod words;

use std::ops::Range;

use self::words::{Mode, ends_word};
pub use self::words::{SplitError, split};
use crate::state::{Dialect, Stream};
use crate::syntax::{Command, Condition, Kind, List, Part, Pipeline, Redirection, Script, Word, is_name};

/// How deep commands, expansions and calls may be nested.
pub const DEPTH_MAX: usize = 32;
/// The bytes that a script may have.
pub const LENGTH_MAX: usize = 4 << 20;
/// Words that end a list of commands.
const CLOSING: [&str; 7] = ["do", "done", "then", "elif", "else", "fi", "}"];
/// Words of other shells that this one lacks.
const UNSUPPORTED: [&str; 3] = ["case", "function", "select"];

/// Why a text is not a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SyntaxError {
    /// More lines have to follow.
    Incomplete,
    /// More lines have to follow, up to this one.
    InDocument(String),
    /// This token cannot stand where it does.
    Unexpected(String),
    /// `&` after a command.
    Background,
    /// Valid in other shells.
    Unsupported(String),
    /// See [`DEPTH_MAX`].
    TooDeep,
    /// See [`LENGTH_MAX`].
    TooLong,
}

type Parsed<T> = Result<T, SyntaxError>;

/// Parses a text. What it feeds to a command with the two words of `secret_reader` is left out of [`Script::shown`].
///
/// # Errors
/// If the text is wrong, unfinished, above a limit, or uses more of the language.
pub fn parse(text: &str, secret_reader: Option<[&str; 2]>) -> Parsed<Script> {
    if text.len() > LENGTH_MAX {
        return Err(SyntaxError::TooLong);
    }
    let mut parser = Parser { text, secret_reader, ..Parser::default() };
    let list = parser.whole()?;
    parser.hidden.sort_by_key(|(range, _)| range.start);
    let (mut shown, mut copied) = (String::new(), 0);
    for (range, mask) in parser.hidden {
        if range.start >= copied {
            shown.extend([&text[copied..range.start], mask]);
            copied = range.end;
        }
    }
    shown += &text[copied..];
    Ok(Script { list, needs: parser.needs, shown: shown.trim().to_owned() })
}

/// The length of the first lines of a text that form a script by themselves, or that lead up to an error. `None` if more
/// lines have to follow.
#[must_use]
pub fn first_lines(text: &str) -> Option<usize> {
    let mut parser = Parser { text, ends_with_line: true, ..Parser::default() };
    match parser.list() {
        Err(SyntaxError::Incomplete | SyntaxError::InDocument(_)) => None,
        Ok(_) if text[..parser.next].ends_with('\n') => Some(parser.next - 1),
        Ok(_) | Err(_) => Some(parser.next + parser.rest().find('\n').unwrap_or(parser.rest().len())),
    }
}

#[derive(Default)]
struct Parser<'a> {
    text: &'a str,
    next: usize,
    depth: usize,
    mode: Mode,
    needs: Dialect,
    /// True if the outermost list ends with the first line that completes a command.
    ends_with_line: bool,
    /// The here-documents of the current line, which are skipped at its end.
    documents: Option<Range<usize>>,
    secret_reader: Option<[&'a str; 2]>,
    /// The parts of the text that are not shown, each with what replaces it.
    hidden: Vec<(Range<usize>, &'static str)>,
}

impl<'a> Parser<'a> {
    fn whole(&mut self) -> Parsed<List> {
        let list = self.list()?;
        if self.peek().is_some() { Err(self.unexpected()) } else { Ok(list) }
    }

    fn rest(&self) -> &'a str {
        &self.text[self.next..]
    }

    fn peek(&self) -> Option<char> {
        self.rest().chars().next()
    }

    fn sees(&self, text: &str) -> bool {
        self.rest().starts_with(text)
    }

    fn advance(&mut self, bytes: usize) {
        let next = self.next + bytes;
        self.next = self.documents.take_if(|lines| lines.start == next).map_or(next, |lines| lines.end);
    }

    fn takes(&mut self, text: &str) -> bool {
        self.sees(text).then(|| self.advance(text.len())).is_some()
    }

    fn sees_keyword(&self, keyword: &str) -> bool {
        self.rest().strip_prefix(keyword).is_some_and(|rest| rest.chars().next().is_none_or(ends_word))
    }

    fn takes_keyword(&mut self, keyword: &str) -> bool {
        self.sees_keyword(keyword) && self.takes(keyword)
    }

    fn expect(&mut self, keyword: &str) -> Parsed<()> {
        if self.takes_keyword(keyword) { Ok(()) } else { Err(self.unexpected()) }
    }

    fn unexpected(&self) -> SyntaxError {
        let word = self.rest().split(ends_word).next().unwrap_or_default();
        match self.peek() {
            None => SyntaxError::Incomplete,
            Some('\n') => SyntaxError::Unexpected("newline".to_owned()),
            Some(sign) if word.is_empty() => SyntaxError::Unexpected(sign.to_string()),
            Some(_) => SyntaxError::Unexpected(word.to_owned()),
        }
    }

    /// Skips spaces, continued lines and a comment.
    fn skip_blanks(&mut self) {
        while self.takes(" ") || self.takes("\t") || self.takes("\\\n") {}
        if self.sees("#") {
            self.advance(self.rest().find('\n').unwrap_or(self.rest().len()));
        }
    }

    fn skip_lines(&mut self) {
        self.skip_blanks();
        while self.takes("\n") {
            self.skip_blanks();
        }
    }

    /// Parses something one level deeper. The script itself does not count.
    fn nested<T>(&mut self, parse: impl FnOnce(&mut Self) -> Parsed<T>) -> Parsed<T> {
        self.depth += 1;
        let parsed = if self.depth > DEPTH_MAX + 1 { Err(SyntaxError::TooDeep) } else { parse(self) };
        self.depth -= 1;
        parsed
    }

    fn is_at_end_of_list(&self) -> bool {
        matches!(self.peek(), None | Some(')')) || CLOSING.iter().any(|keyword| self.sees_keyword(keyword))
    }

    /// Commands up to the end of the text, a closing keyword or a closing parenthesis.
    fn list(&mut self) -> Parsed<List> {
        self.nested(|parser| {
            let (mut list, mut condition) = (Vec::new(), Condition::Always);
            loop {
                if parser.ends_with_line && parser.depth == 1 && condition == Condition::Always {
                    parser.skip_blanks();
                    if parser.takes("\n") {
                        return Ok(list);
                    }
                }
                parser.skip_lines();
                if parser.is_at_end_of_list() {
                    return if condition == Condition::Always { Ok(list) } else { Err(parser.unexpected()) };
                }
                list.push((condition, parser.pipeline()?));
                condition = match () {
                    () if parser.takes("&&") => Condition::Success,
                    () if parser.takes("||") => Condition::Failure,
                    () if parser.sees("&") => return Err(SyntaxError::Background),
                    () if parser.takes(";") || parser.sees("\n") || parser.is_at_end_of_list() => {
                        Condition::Always
                    }
                    () => return Err(parser.unexpected()),
                };
            }
        })
    }

    /// A list that is not empty.
    fn commands(&mut self) -> Parsed<List> {
        let list = self.list()?;
        if list.is_empty() { Err(self.unexpected()) } else { Ok(list) }
    }

    fn commands_until(&mut self, keyword: &str) -> Parsed<List> {
        let list = self.commands()?;
        self.expect(keyword).map(|()| list)
    }

    fn pipeline(&mut self) -> Parsed<Pipeline> {
        let is_negated = self.takes_keyword("!");
        let (mut earlier, mut fed) = (Vec::new(), Vec::new());
        loop {
            self.skip_blanks();
            let start = self.next;
            let last = self.command(&mut fed)?;
            if let Kind::Simple { words, .. } = &last.kind {
                if let Some(name @ ("echo" | "printf")) = words.first().and_then(Word::plain) {
                    let name = if self.text[start..].starts_with(name) { name } else { "" };
                    fed.push(start + name.len()..self.next);
                }
                let reads = |reader: [&str; 2]| {
                    words.windows(2).any(|pair| [pair[0].plain(), pair[1].plain()] == reader.map(Some))
                };
                if self.secret_reader.is_some_and(reads) {
                    self.hidden.extend(fed.drain(..).map(|range| (range, " *** ")));
                }
            }
            if self.sees("||") || !self.takes("|") {
                return Ok(Pipeline { is_negated, earlier, last });
            }
            earlier.push(last);
            self.skip_lines();
        }
    }

    /// One command of a pipeline. Adds the places of its here-strings to `fed`.
    fn command(&mut self, fed: &mut Vec<Range<usize>>) -> Parsed<Command> {
        let compound = self.compound()?;
        let (mut words, mut redirections) = (Vec::new(), Vec::new());
        loop {
            self.skip_blanks();
            let is_word = |word: Option<&Word>, text| word.and_then(Word::plain) == Some(text);
            if is_word(words.first(), "[[")
                && !is_word(words.last(), "]]")
                && let Some(sign) = ["&&", "||", "<", ">", "("].into_iter().find(|sign| self.sees(sign))
            {
                return Err(unsupported(&format!("[[ ... {sign}")));
            }
            if self.redirection(&mut redirections, fed)? {
                continue;
            }
            if compound.is_some() || self.peek().is_none_or(ends_word) {
                break;
            }
            words.push(self.word()?);
        }
        if compound.is_none() && words.is_empty() && redirections.is_empty() {
            return Err(self.unexpected());
        }
        let assignments: Vec<_> = words.iter().map_while(Word::assignment).collect();
        words.drain(..assignments.len());
        Ok(Command { kind: compound.unwrap_or(Kind::Simple { assignments, words }), redirections })
    }

    fn compound(&mut self) -> Parsed<Option<Kind>> {
        if let Some(keyword) = UNSUPPORTED.iter().find(|keyword| self.sees_keyword(keyword)) {
            return Err(unsupported(keyword));
        }
        Ok(Some(if self.takes_keyword("for") {
            self.for_loop()?
        } else if self.sees_keyword("while") || self.sees_keyword("until") {
            let goes_on_if = self.takes("while") || !self.takes("until");
            Kind::While { goes_on_if, condition: self.commands()?, body: self.body()?, step: Vec::new() }
        } else if self.takes_keyword("if") {
            self.branches()?
        } else if self.takes_keyword("{") {
            Kind::Group(self.commands_until("}")?)
        } else if self.takes("((") {
            self.needs = Dialect::Bash;
            Kind::Arithmetic(self.arithmetic("))")?)
        } else if self.sees("(") {
            return Err(unsupported("(...)"));
        } else {
            return Ok(None);
        }))
    }

    fn for_loop(&mut self) -> Parsed<Kind> {
        self.skip_blanks();
        if self.takes("((") {
            self.needs = Dialect::Bash;
            let (mut first, condition, mut step) = (self.clause(";")?, self.clause(";")?, self.clause("))")?);
            // Their values are not failures for `set -e`.
            (first[0].1.is_negated, step[0].1.is_negated) = (true, true);
            first.extend(alone(Kind::While { goes_on_if: true, condition, body: self.body()?, step }));
            return Ok(Kind::Group(first));
        }
        let wrong = self.unexpected();
        let name = self.word()?.plain().filter(|name| is_name(name)).ok_or(wrong)?.to_owned();
        self.skip_lines();
        self.expect("in")?;
        let mut values = Vec::new();
        self.skip_blanks();
        while self.peek().is_some_and(|c| !ends_word(c)) {
            values.push(self.word()?);
            self.skip_blanks();
        }
        Ok(Kind::For { name, values, body: self.body()? })
    }

    /// A part of `for ((...))`. An empty one is true.
    fn clause(&mut self, end: &str) -> Parsed<List> {
        let is_empty = self.rest().trim_start().starts_with(end);
        let expression = self.arithmetic(end)?;
        Ok(alone(if is_empty { Kind::Group(Vec::new()) } else { Kind::Arithmetic(expression) }))
    }

    fn body(&mut self) -> Parsed<List> {
        self.skip_blanks();
        self.takes(";");
        self.skip_lines();
        self.expect("do")?;
        self.commands_until("done")
    }

    fn branches(&mut self) -> Parsed<Kind> {
        let mut branches = Vec::new();
        while branches.is_empty() || self.takes_keyword("elif") {
            branches.push((self.commands_until("then")?, self.commands()?));
        }
        let otherwise = if self.takes_keyword("else") { self.commands()? } else { Vec::new() };
        self.expect("fi").map(|()| Kind::If { branches, otherwise })
    }

    /// Reads a redirection, if one follows.
    fn redirection(&mut self, all: &mut Vec<Redirection>, fed: &mut Vec<Range<usize>>) -> Parsed<bool> {
        if self.takes("<<<") || self.takes("0<<<") {
            self.needs = Dialect::Bash;
            let start = self.next;
            let Word(mut parts) = self.target()?;
            fed.push(start..self.next);
            parts.push((Part::Text("\n".to_owned()), true));
            all.push(Redirection::Text(Word(parts)));
        } else if self.takes("<<") || self.takes("0<<") {
            all.push(Redirection::Text(self.document()?));
        } else if self.sees("<(") {
            return Err(unsupported("<(...)"));
        } else if self.takes("<") || self.takes("0<") {
            all.push(Redirection::Read(self.target()?));
        } else if let Some(sign) = [">", "1>", "2>", "&>"].into_iter().find(|sign| self.takes(sign)) {
            let stream = if sign == "2>" { Stream::Error } else { Stream::Out };
            all.push(match () {
                () if self.takes_keyword("&1") => Redirection::Duplicate { stream, to: Stream::Out },
                () if self.takes_keyword("&2") => Redirection::Duplicate { stream, to: Stream::Error },
                () => Redirection::Write { stream, appends: self.takes(">"), file: self.target()? },
            });
            if sign == "&>" {
                self.needs = self.needs.max(Dialect::BusyBox);
                all.push(Redirection::Duplicate { stream: Stream::Error, to: stream });
            }
        } else if let [b'0'..=b'9', b'>' | b'<', ..] = self.rest().as_bytes() {
            return Err(unsupported(&self.rest()[..2]));
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    fn target(&mut self) -> Parsed<Word> {
        self.skip_blanks();
        match self.peek() {
            None => Err(SyntaxError::Unexpected("newline".to_owned())),
            Some(_) if self.sees("<(") => Err(unsupported("<(...)")),
            Some(c) if ends_word(c) => Err(self.unexpected()),
            Some(_) => self.word(),
        }
    }

    /// Reads a here-document from the lines that follow the current one and its earlier documents.
    fn document(&mut self) -> Parsed<Word> {
        let strips_tabs = self.takes("-");
        let word = self.target()?;
        let delimiter = word.literal();
        let earlier = self.documents.take().unwrap_or_else(|| {
            let start = self.rest().find('\n').map_or(self.text.len(), |end| self.next + end + 1);
            start..start
        });
        let (mut body, mut end) = (String::new(), earlier.end);
        let mut lines = self.text[end..].split_inclusive('\n');
        loop {
            let Some(line) = lines.next() else { return Err(SyntaxError::InDocument(delimiter)) };
            end += line.len();
            if line.trim() == delimiter {
                break;
            }
            body += if strips_tabs { line.trim_start_matches('\t') } else { line };
        }
        self.hidden.push((earlier.end..end, ""));
        self.documents = Some(earlier.start..end);
        match word.plain() {
            Some(_) => self.inside(&body, |parser| parser.quoted_text(None)),
            None => Ok(Word(vec![(Part::Text(body), true)])),
        }
    }

    /// Parses an embedded text, to which no further lines can be added.
    fn inside<T>(&mut self, text: &str, parse: fn(&mut Parser<'_>) -> Parsed<T>) -> Parsed<T> {
        let mut inner = Parser { text, depth: self.depth, mode: self.mode, ..Parser::default() };
        let parsed = parse(&mut inner);
        self.needs = self.needs.max(inner.needs);
        parsed.map_err(|error| {
            let is_open = matches!(error, SyntaxError::Incomplete | SyntaxError::InDocument(_));
            if is_open { SyntaxError::Unexpected("end of file".to_owned()) } else { error }
        })
    }
}

fn unsupported(what: &str) -> SyntaxError {
    SyntaxError::Unsupported(what.to_owned())
}

/// A list of one command.
fn alone(kind: Kind) -> List {
    let last = Command { kind, redirections: Vec::new() };
    vec![(Condition::Always, Pipeline { is_negated: false, earlier: Vec::new(), last })]
}
