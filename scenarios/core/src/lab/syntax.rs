//! The language of the lab shell, a part of the POSIX shell's: its tree, and the parser of its commands.
mod words;

use std::ops::Range;

use crate::limits::{self, Exceeded};

/// Words that end a list of commands.
const CLOSING: [&str; 7] = ["do", "done", "then", "elif", "else", "fi", "}"];
/// Words of the POSIX shell that this one lacks.
const UNSUPPORTED: [&str; 3] = ["case", "function", "select"];

/// Pipelines in order, each with the condition under which it runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct List(pub(super) Vec<(Condition, Pipeline)>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Condition {
    Always,
    /// After `&&`.
    Success,
    /// After `||`.
    Failure,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Pipeline {
    pub(super) is_negated: bool,
    pub(super) commands: Vec<Command>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Command {
    pub(super) kind: Kind,
    pub(super) redirections: Vec<Redirection>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Simple(Vec<Word>),
    For {
        name: String,
        values: Vec<Word>,
        body: List,
    },
    /// `while`, or `until` if it goes on while the condition fails.
    While {
        goes_on_if: bool,
        condition: List,
        body: List,
    },
    If {
        branches: Vec<(List, List)>,
        otherwise: List,
    },
    Group(List),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Redirection {
    Write {
        stream: Stream,
        file: Word,
        appends: bool,
    },
    /// `2>&1` or `>&2`: this stream goes where the other one goes.
    Join(Stream),
    Read(Word),
    /// A here-document or here-string.
    Text(Word),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stream {
    Out,
    Error,
}

/// The parts of a word, each with whether it is quoted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Word(pub(super) Vec<(Part, bool)>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Text(String),
    Variable {
        name: String,
        default: Option<Word>,
    },
    /// `$(...)` or backquotes.
    Output(List),
    /// `$((...))`.
    Arithmetic(Word),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SyntaxError {
    /// More lines have to follow.
    Incomplete,
    /// More lines have to follow, up to this one.
    InDocument(String),
    Unexpected(String),
    /// Valid in other shells.
    Unsupported(String),
    Limit(Exceeded),
}

/// A text that parses.
#[derive(Clone, Debug)]
pub(super) struct Parsed {
    pub(super) list: List,
    /// The text without here-documents, and without what is piped into a secret.
    pub(super) shown: String,
}

pub(super) fn parse(text: &str) -> Result<Parsed, SyntaxError> {
    let mut parser = Parser::new(text, 0);
    let list = parser.whole()?;
    parser.hidden.sort_by_key(|range| range.start);
    let (mut shown, mut copied) = (String::new(), 0);
    for range in &parser.hidden {
        if range.start >= copied {
            shown.extend(&parser.text[copied..range.start]);
            shown += " *** ";
            copied = range.end;
        }
    }
    shown.extend(&parser.text[copied..]);
    Ok(Parsed { list, shown: shown.trim().to_owned() })
}

/// True if a text can be the name of a variable.
pub(super) fn is_name(text: &str) -> bool {
    text.starts_with(|c: char| !c.is_ascii_digit())
        && text.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}

impl Word {
    /// Its text, if it has neither quotes nor expansions.
    pub(super) fn plain(&self) -> Option<&str> {
        if let [(Part::Text(text), false)] = &self.0[..] { Some(text) } else { None }
    }
}

impl Command {
    fn words(&self) -> &[Word] {
        if let Kind::Simple(words) = &self.kind { words } else { &[] }
    }

    fn creates_secret(&self) -> bool {
        self.words()
            .windows(2)
            .any(|pair| (pair[0].plain(), pair[1].plain()) == (Some("secret"), Some("create")))
    }
}

struct Parser {
    text: Vec<char>,
    next: usize,
    depth: u64,
    /// The parts of the text that are the content of a secret.
    hidden: Vec<Range<usize>>,
}

impl Parser {
    fn new(text: &str, depth: u64) -> Self {
        Parser { text: text.chars().collect(), next: 0, depth, hidden: Vec::new() }
    }

    fn whole(&mut self) -> Result<List, SyntaxError> {
        let list = self.list()?;
        if self.peek().is_some() { Err(self.unexpected()) } else { Ok(list) }
    }

    fn peek(&self) -> Option<char> {
        self.text.get(self.next).copied()
    }

    fn sees(&self, text: &str) -> bool {
        text.chars().enumerate().all(|(index, c)| self.text.get(self.next + index) == Some(&c))
    }

    fn takes(&mut self, text: &str) -> bool {
        let is_there = self.sees(text);
        self.next += if is_there { text.chars().count() } else { 0 };
        is_there
    }

    fn sees_keyword(&self, keyword: &str) -> bool {
        self.sees(keyword) && self.text.get(self.next + keyword.len()).is_none_or(|c| words::ends_word(*c))
    }

    fn takes_keyword(&mut self, keyword: &str) -> bool {
        self.sees_keyword(keyword) && self.takes(keyword)
    }

    fn expect(&mut self, keyword: &str) -> Result<(), SyntaxError> {
        if self.takes_keyword(keyword) { Ok(()) } else { Err(self.unexpected()) }
    }

    fn unexpected(&self) -> SyntaxError {
        let word: String = self.text[self.next..].iter().take_while(|c| !words::ends_word(**c)).collect();
        match self.peek() {
            None => SyntaxError::Incomplete,
            Some('\n') => SyntaxError::Unexpected("newline".to_owned()),
            Some(sign) if word.is_empty() => SyntaxError::Unexpected(sign.to_string()),
            Some(_) => SyntaxError::Unexpected(word),
        }
    }

    /// Skips spaces, continued lines and a comment.
    fn skip_blanks(&mut self) {
        while self.takes(" ") || self.takes("\t") || self.takes("\\\n") {}
        if self.peek() == Some('#') {
            self.next += self.text[self.next..].iter().take_while(|c| **c != '\n').count();
        }
    }

    fn skip_lines(&mut self) {
        self.skip_blanks();
        while self.takes("\n") {
            self.skip_blanks();
        }
    }

    /// Parses something one level deeper.
    fn nested<T>(
        &mut self,
        parse: impl FnOnce(&mut Self) -> Result<T, SyntaxError>,
    ) -> Result<T, SyntaxError> {
        self.depth = limits::SHELL_DEPTH.check(self.depth + 1).map_err(SyntaxError::Limit)?;
        let parsed = parse(self);
        self.depth -= 1;
        parsed
    }

    /// Commands up to the end of the text, a closing keyword or a closing parenthesis.
    fn list(&mut self) -> Result<List, SyntaxError> {
        self.nested(|parser| {
            let (mut list, mut condition) = (Vec::new(), Condition::Always);
            loop {
                parser.skip_lines();
                let is_closed = CLOSING.iter().any(|keyword| parser.sees_keyword(keyword));
                if is_closed || matches!(parser.peek(), None | Some(')')) {
                    return if condition == Condition::Always {
                        Ok(List(list))
                    } else {
                        Err(parser.unexpected())
                    };
                }
                list.push((condition, parser.pipeline()?));
                condition = match parser.peek() {
                    _ if parser.takes("&&") => Condition::Success,
                    _ if parser.takes("||") => Condition::Failure,
                    Some('&') => return Err(SyntaxError::Unsupported("&".to_owned())),
                    _ if parser.takes(";") => Condition::Always,
                    None | Some('\n' | ')') => Condition::Always,
                    Some(_) => return Err(parser.unexpected()),
                };
            }
        })
    }

    fn pipeline(&mut self) -> Result<Pipeline, SyntaxError> {
        let is_negated = self.takes_keyword("!");
        let (mut commands, mut printed) = (Vec::new(), Vec::new());
        loop {
            self.skip_blanks();
            let start = self.next;
            let command = self.command(&mut printed)?;
            let name = command.words().first().and_then(Word::plain);
            printed.extend(
                name.filter(|name| ["echo", "printf"].contains(name))
                    .map(|name| start + name.len()..self.next),
            );
            if command.creates_secret() {
                self.hidden.append(&mut printed);
            }
            commands.push(command);
            if self.sees("||") || !self.takes("|") {
                return Ok(Pipeline { is_negated, commands });
            }
            self.skip_lines();
        }
    }

    /// One command of a pipeline. Adds the places of its here-strings to `texts`.
    fn command(&mut self, texts: &mut Vec<Range<usize>>) -> Result<Command, SyntaxError> {
        let compound = self.compound()?;
        let (mut words, mut redirections) = (Vec::new(), Vec::new());
        loop {
            self.skip_blanks();
            if self.redirection(&mut redirections, texts)? {
                continue;
            }
            if compound.is_some() || self.peek().is_none_or(words::ends_word) {
                break;
            }
            words.push(self.word()?);
        }
        if compound.is_none() && words.is_empty() && redirections.is_empty() {
            return Err(self.unexpected());
        }
        Ok(Command { kind: compound.unwrap_or(Kind::Simple(words)), redirections })
    }

    fn compound(&mut self) -> Result<Option<Kind>, SyntaxError> {
        if let Some(keyword) = UNSUPPORTED.iter().find(|keyword| self.sees_keyword(keyword)) {
            return Err(SyntaxError::Unsupported((*keyword).to_owned()));
        }
        let kind = if self.takes_keyword("for") {
            self.for_loop()?
        } else if self.sees_keyword("while") || self.sees_keyword("until") {
            let goes_on_if = self.takes("while") || !self.takes("until");
            Kind::While { goes_on_if, condition: self.list()?, body: self.body()? }
        } else if self.takes_keyword("if") {
            self.branches()?
        } else if self.takes_keyword("{") {
            let list = self.list()?;
            self.expect("}")?;
            Kind::Group(list)
        } else if self.sees("(") {
            return Err(SyntaxError::Unsupported("(...)".to_owned()));
        } else {
            return Ok(None);
        };
        Ok(Some(kind))
    }

    fn for_loop(&mut self) -> Result<Kind, SyntaxError> {
        self.skip_blanks();
        if self.sees("((") {
            return Err(SyntaxError::Unsupported("for ((...))".to_owned()));
        }
        let wrong = self.unexpected();
        let name = self.word()?.plain().filter(|name| is_name(name)).ok_or(wrong)?.to_owned();
        self.skip_lines();
        self.expect("in")?;
        let mut values = Vec::new();
        self.skip_blanks();
        while self.peek().is_some_and(|c| !words::ends_word(c)) {
            values.push(self.word()?);
            self.skip_blanks();
        }
        self.takes(";");
        self.skip_lines();
        Ok(Kind::For { name, values, body: self.body()? })
    }

    fn body(&mut self) -> Result<List, SyntaxError> {
        self.expect("do")?;
        let body = self.list()?;
        self.expect("done")?;
        Ok(body)
    }

    fn branches(&mut self) -> Result<Kind, SyntaxError> {
        let mut branches = Vec::new();
        while branches.is_empty() || self.takes_keyword("elif") {
            let condition = self.list()?;
            self.expect("then")?;
            branches.push((condition, self.list()?));
        }
        let otherwise = if self.takes_keyword("else") { self.list()? } else { List::default() };
        self.expect("fi")?;
        Ok(Kind::If { branches, otherwise })
    }

    /// Reads a redirection, if one follows.
    fn redirection(
        &mut self,
        all: &mut Vec<Redirection>,
        texts: &mut Vec<Range<usize>>,
    ) -> Result<bool, SyntaxError> {
        if self.takes("2>&1") {
            all.push(Redirection::Join(Stream::Error));
        } else if self.takes(">&2") || self.takes("1>&2") {
            all.push(Redirection::Join(Stream::Out));
        } else if self.takes("<<<") {
            let start = self.next;
            let Word(mut parts) = self.target()?;
            texts.push(start..self.next);
            parts.push((Part::Text("\n".to_owned()), true));
            all.push(Redirection::Text(Word(parts)));
        } else if self.takes("<<") {
            all.push(Redirection::Text(self.document()?));
        } else if self.sees("<(") {
            return Err(SyntaxError::Unsupported("<(...)".to_owned()));
        } else if self.takes("<") {
            all.push(Redirection::Read(self.target()?));
        } else if let Some(sign) = [">", "1>", "2>", "&>"].into_iter().find(|sign| self.takes(sign)) {
            let stream = if sign == "2>" { Stream::Error } else { Stream::Out };
            let appends = self.takes(">");
            all.push(Redirection::Write { stream, file: self.target()?, appends });
            all.extend((sign == "&>").then_some(Redirection::Join(Stream::Error)));
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    fn target(&mut self) -> Result<Word, SyntaxError> {
        self.skip_blanks();
        match self.peek() {
            None => Err(SyntaxError::Unexpected("newline".to_owned())),
            Some(c) if words::ends_word(c) => Err(self.unexpected()),
            Some(_) => self.word(),
        }
    }

    /// Cuts a here-document out of the lines that follow.
    fn document(&mut self) -> Result<Word, SyntaxError> {
        let strips_tabs = self.takes("-");
        let word = self.target()?;
        let text_of =
            |(part, _): &(Part, bool)| if let Part::Text(text) = part { text.clone() } else { String::new() };
        let delimiter: String = word.0.iter().map(text_of).collect();
        let start = self.next + self.text[self.next..].iter().take_while(|c| **c != '\n').count();
        let (mut body, mut end) = (String::new(), start);
        loop {
            let Some(rest) = self.text.get(end + 1..) else { return Err(SyntaxError::InDocument(delimiter)) };
            let line: String = rest.iter().take_while(|c| **c != '\n').collect();
            end += 1 + line.chars().count();
            if line.trim() == delimiter {
                break;
            }
            body += if strips_tabs { line.trim_start_matches('\t') } else { &line };
            body.push('\n');
        }
        self.text.drain(start..end);
        match word.plain() {
            Some(_) => Parser::new(&body, self.depth).quoted_text(None).map_err(words::closed),
            None => Ok(Word(vec![(Part::Text(body), true)])),
        }
    }
}
