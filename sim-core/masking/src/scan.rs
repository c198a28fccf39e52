//! Finds secrets in command lines, scripts, env files and YAML, word by word.
//!
//! A name decides wherever it stands: `PASSWORD=x`, `--token x`, `api_key: x`. So does the login of a URL. A value is judged by its
//! looks only where a user has made it up, as in a variable or an argument of a program: docker's own ids and digests look random too.
use std::ops::Range;

use crate::flags::{COMMAND_FLAGS, PAIR_FLAGS, PASSWORD_FLAGS, REFERENCE_FLAGS, SWITCHES};
use crate::values::{
    calls_itself_secret, has_qualifier, is_credential_file, is_credential_name, is_placeholder,
    is_unmistakable, looks_random, may_be_secret,
};
use crate::words::{is_connection_string, is_name_char, password_of_login, split, unquoted};

/// How deep quotes within quotes are followed.
const DEPTH_MAX: usize = 6;
/// How many words `echo` is followed to its target.
const ARGUMENTS_MAX: usize = 64;

/// Where a text has a secret, in bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Secret {
    /// The secret, without its quotes.
    pub value: Range<usize>,
    /// Where the name begins that announces it, as in `PASSWORD=`. The start of the value if nothing does.
    pub name_start: usize,
}

/// The secrets of a text in order. None overlaps another, or has a line break.
#[must_use]
pub fn find(text: &str) -> Vec<Secret> {
    let mut scanner = Scanner { text, found: Vec::new() };
    let mut command = Command::default();
    let mut start = 0;
    for line in text.split_inclusive(['\n', '\r']) {
        let content = line.trim_end();
        let continued = content.strip_suffix('\\');
        scanner.scan(start..start + continued.unwrap_or(content).len(), &mut command, 0);
        start += line.len();

        // The arguments of a program can be a list in YAML, with one on each line.
        let goes_on = continued.is_some() || content.is_empty() || command.expects_secret.is_some();
        if !goes_on {
            command = Command::default();
        }
    }
    merged(scanner.found)
}

/// What the words so far say about the next ones.
#[derive(Clone, Default)]
struct Command<'a> {
    stage: Stage,
    /// The previous word, if it is a flag that may take this one as its value.
    flag: Option<&'a str>,
    /// Where the flag begins whose value is a credential, if that value is next.
    expects_secret: Option<usize>,
    /// The short flag with which the program takes a password.
    password_flag: Option<&'static str>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Stage {
    /// Any text, and docker's commands that start no program.
    #[default]
    Other,
    /// The flags of `service create`, `run` or `exec`.
    BeforeImage,
    /// A program of the user with its arguments.
    Program,
}

struct Scanner<'a> {
    text: &'a str,
    found: Vec<Secret>,
}

impl<'a> Scanner<'a> {
    /// Scans a line, or what stands between quotes.
    fn scan(&mut self, range: Range<usize>, command: &mut Command<'a>, depth: usize) {
        let words = split(self.text, range.clone());
        // A file with a password has nothing else.
        if let [word] = &words[..]
            && depth == 0
            && !self.text[word.clone()].contains(['/', '.', ':', '=', '@', '"', '('])
            && looks_random(&self.text[word.clone()])
        {
            return self.add(word.start, word.clone());
        }

        let mut next = 0;
        while let Some(word) = words.get(next) {
            let inner = unquoted(self.text, word.clone());
            let previous = next.checked_sub(1).map(|index| &self.text[words[index].clone()]);
            next += 1;

            let is_list_marker = previous.is_none() && &self.text[word.clone()] == "-";
            let may_be_key = previous.is_none_or(|before| before == "-" || before.ends_with(['{', ',']))
                || self.text[word.clone()].starts_with('{');
            // Prose in quotes can begin with the name of a service: `"auth: must run"`.
            let is_prose = depth > 0
                && !is_unmistakable(&self.text[word.clone()])
                && self.text[word.clone()].bytes().all(|byte| byte == b':' || byte.is_ascii_lowercase());
            if is_list_marker {
                continue;
            }
            if may_be_key
                && !is_prose
                && let Some(end) = self.entry(word.clone(), range.end, previous.is_some())
            {
                command.expects_secret = None;
                next += words[next..].iter().take_while(|later| later.start < end).count();
                continue;
            }
            let written = &self.text[inner.clone()];
            let is_json = ["{\"", "{\\\""].iter().any(|start| written.starts_with(start))
                && written.contains("\":")
                || !written.contains(char::is_whitespace) && written.contains("\",\"");
            if is_json {
                self.json(inner, depth);
                continue;
            }
            if matches!(written.trim_start_matches('('), "echo" | "printf") {
                self.printed(&words[next..]);
            }
            self.word(inner.clone(), previous, command, depth);
            let following = words.get(next).map(|word| &self.text[word.clone()]);
            if command.expects_secret.is_none() && announces_next(written, following, previous) {
                command.expects_secret = Some(inner.start);
            }
        }
    }

    /// Judges `key: value` in YAML, JSON or an HTTP header. Returns the end of the value if it is secret.
    fn entry(&mut self, key: Range<usize>, line_end: usize, may_be_in_flow: bool) -> Option<usize> {
        let written = self.text[key.clone()].strip_suffix(':')?;
        if !is_credential_name(written) || !written.trim_matches(['{', '"', '\'']).chars().all(is_name_char) {
            return None;
        }
        let rest = self.text[key.end..line_end].trim_start();
        if rest.starts_with(['[', '{']) && rest.contains([']', '}'])
            || matches!(rest, "|" | ">" | "|-" | ">-")
        {
            return None;
        }

        let start = line_end - rest.len();
        let is_in_flow = may_be_in_flow && !self.text[..key.start].trim_end().ends_with('-');
        let length = match rest.chars().next()? {
            '"' | '\'' => split(self.text, start..line_end).first()?.len(),
            _ if is_in_flow || written.starts_with('{') => rest.find([',', '}']).unwrap_or(rest.len()),
            _ => rest.find(" #").unwrap_or(rest.len()),
        };
        let value = unquoted(self.text, start..start + rest[..length].trim_end().len());
        may_be_secret(written, &self.text[value.clone()]).then(|| {
            self.add(key.start, value);
            start + length
        })
    }

    /// Judges each string of JSON without white space by itself, so that no secret seems to go on into the next one.
    fn json(&mut self, range: Range<usize>, depth: usize) {
        let mut command = Command::default();
        let mut key = range.start..range.start;
        let mut start = range.start;
        let mut separator = "";
        let mut pieces = self.text[range].split('"').peekable();
        while let Some(piece) = pieces.next() {
            let text = piece.trim_end_matches('\\');
            let string = start..start + text.len();
            start += piece.len() + 1;
            if text.starts_with([':', ',', '{', '[', ']', '}']) {
                separator = text.trim_end();
            } else if pieces.peek().is_some_and(|next| next.starts_with(':')) {
                let is_program = matches!(text, "Args" | "Command" | "Cmd" | "Test" | "Env");
                command = Command {
                    stage: if is_program { Stage::Program } else { Stage::Other },
                    ..Command::default()
                };
                key = string;
            } else if separator == ":"
                && is_credential_name(&self.text[key.clone()])
                && may_be_secret("password", text)
            {
                self.add(key.start, string);
            } else {
                self.word(string, None, &mut command, depth + 1);
            }
        }
    }

    /// Judges what `echo` prints by where it goes.
    fn printed(&mut self, words: &[Range<usize>]) {
        let text = self.text;
        let written = |word: &Range<usize>| &text[word.clone()];
        let ends_command = |word: &Range<usize>| written(word).starts_with(['|', '>', ';', '&']);
        let Some(count) = words.iter().take(ARGUMENTS_MAX).position(ends_command) else { return };
        let (arguments, rest) = words.split_at(count);
        let target: Vec<&str> = rest.iter().take(ARGUMENTS_MAX).map(written).collect();
        let takes_secret = match target[..] {
            ["|", ..] => {
                target.iter().any(|word| word.starts_with("secret") || word.starts_with("config"))
                    || target.contains(&"--password-stdin")
            }
            [">" | ">>", file, ..] => is_credential_file(file),
            [redirection, ..] if redirection.starts_with('>') => is_credential_file(redirection),
            _ => return,
        };

        for argument in arguments.iter().filter(|argument| !matches!(written(argument), "-n" | "-e")) {
            let value = unquoted(text, argument.clone());
            let is_for_file = target[0].starts_with('>');
            let content = written(&value);
            if takes_secret && !is_placeholder(content) || is_for_file && may_be_secret("", content) {
                self.add(value.start, value);
            }
        }
    }

    fn word(&mut self, range: Range<usize>, previous: Option<&str>, command: &mut Command<'a>, depth: usize) {
        let word = &self.text[range.clone()];
        let flag = command.flag.take();
        let announced = command.expects_secret.take();
        if matches!(word, "|" | "||" | "&&" | ";") {
            let stage =
                if depth > 0 && command.stage == Stage::Program { Stage::Program } else { Stage::Other };
            *command = Command { stage, ..Command::default() };
            return;
        }

        if announced.is_some() && matches!(word, "=" | ":" | "=>") {
            command.expects_secret = announced;
            return;
        }
        // A password may begin with one hyphen.
        if let Some(name_start) = announced.filter(|_| !word.starts_with("--") && !word.ends_with(':')) {
            let is_short_flag = word.len() == 2 && word.starts_with('-');
            if !is_short_flag && may_be_secret("password", word) {
                return self.add(name_start, range);
            }
        }
        if word.starts_with('-') && flag.is_none_or(|flag| !COMMAND_FLAGS.contains(&flag)) {
            return self.flag(range, command, depth);
        }
        if let Some(flag) = flag {
            return self.value_of_flag(flag, range, command, depth);
        }

        let program = word.rsplit('/').next().unwrap_or(word);
        if let Some((_, flag)) = PASSWORD_FLAGS.iter().find(|(name, _)| program.starts_with(name)) {
            command.password_flag = Some(flag);
        }
        match command.stage {
            Stage::Program => self.argument(range, depth),
            Stage::BeforeImage => {
                command.stage = Stage::Program;
                self.named_parts(range);
            }
            Stage::Other => {
                let is_subcommand = match word {
                    "create" => matches!(previous, Some("service" | "container" | "docker") | None),
                    "run" | "exec" => matches!(previous, Some("container" | "docker" | "-") | None),
                    _ => false,
                };
                if is_subcommand {
                    command.stage = Stage::BeforeImage;
                } else if matches!(word, "curl" | "wget") {
                    command.stage = Stage::Program;
                }
                self.any_text(range, depth);
            }
        }
    }

    fn flag(&mut self, range: Range<usize>, command: &mut Command<'a>, depth: usize) {
        let word = &self.text[range.clone()];
        let (flag, attached) = match word.split_once('=') {
            Some((flag, _)) => (flag, Some(range.start + flag.len() + 1..range.end)),
            None => (word, None),
        };
        if let Some(short) = command.password_flag.filter(|short| word.starts_with(short)) {
            match range.start + short.len()..range.end {
                value if value.is_empty() => command.expects_secret = Some(range.start),
                value if !is_placeholder(&self.text[value.clone()]) => self.add(range.start, value),
                _ => {}
            }
            return;
        }
        if !flag.chars().all(is_name_char) {
            return self.argument(range, depth);
        }

        let of_docker = command.stage != Stage::Program;
        let is_reference = of_docker && REFERENCE_FLAGS.contains(&flag.trim_end_matches("-add"));
        let takes_credential = !is_reference && is_credential_name(flag);
        match attached.map(|value| unquoted(self.text, value)) {
            Some(value) if takes_credential && may_be_secret(flag, &self.text[value.clone()]) => {
                self.add(range.start, value);
            }
            Some(value) => self.value_of_flag(flag, value, command, depth),
            None if takes_credential => command.expects_secret = Some(range.start),
            None if of_docker && SWITCHES.contains(&flag) => {}
            None if !of_docker && !flag.starts_with("--") && looks_random(flag) => {
                self.add(range.start, range.start + 2..range.end);
            }
            None => command.flag = Some(flag),
        }
    }

    fn value_of_flag(&mut self, flag: &str, value: Range<usize>, command: &Command<'a>, depth: usize) {
        let written = &self.text[value.clone()];
        if command.stage == Stage::Program {
            // Short flags can be joined, as in `curl -fsu`.
            let takes_login = !flag.starts_with("--") && flag.ends_with('u') || flag.ends_with("-user");
            match written.split_once(':').filter(|_| takes_login) {
                Some((user, password)) if !is_placeholder(password) => {
                    self.add(value.start, value.start + user.len() + 1..value.end);
                }
                _ if has_qualifier(flag) && !looks_random(written) => self.named_parts(value),
                _ => self.argument(value, depth),
            }
        } else if COMMAND_FLAGS.contains(&flag) {
            self.quoted(value, Stage::Program, depth);
        } else if PAIR_FLAGS.contains(&flag.trim_end_matches("-add")) {
            self.pair(value, depth);
        } else {
            self.named_parts(value);
        }
    }

    /// A word that is no part of a known command: an assignment, a quoted command line, or prose.
    fn any_text(&mut self, range: Range<usize>, depth: usize) {
        let word = &self.text[range.clone()];
        let (name, rest) = word.split_at(word.find(['=', ':']).unwrap_or(word.len()));
        let is_variable = !name.is_empty()
            && name.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_');
        if is_variable && (rest.starts_with('=') || is_credential_name(name)) {
            self.pair(range, depth);
        } else if word.contains(char::is_whitespace) {
            self.quoted(range, Stage::Other, depth);
        } else {
            self.named_parts(range);
        }
    }

    /// An argument of a program, or the value of a variable.
    fn argument(&mut self, range: Range<usize>, depth: usize) {
        let word = &self.text[range.clone()];
        let is_pair = word.split_once('=').is_some_and(|(name, _)| name.chars().all(is_name_char));
        if is_pair {
            self.pair(range, depth);
        } else if word.contains(char::is_whitespace) {
            self.quoted(range, Stage::Program, depth);
        } else {
            let count = self.found.len();
            self.named_parts(range.clone());
            // `passwd` and `DB_PASSWORD` are names of programs, keywords or variables.
            let looks_secret = looks_random(word) || word.contains('-') && calls_itself_secret(word);
            if self.found.len() == count
                && looks_secret
                && !word.contains(crate::HIDDEN)
                && !is_placeholder(word)
            {
                self.add(range.start, range);
            }
        }
    }

    /// Scans what a shell or a program will split into words again.
    fn quoted(&mut self, range: Range<usize>, stage: Stage, depth: usize) {
        if self.text[range.clone()].starts_with("{\"") && depth < DEPTH_MAX {
            return self.json(range, depth + 1);
        }
        let is_one_word = split(self.text, range.clone()) == [range.clone()];
        let inner_quote = self.text[range.clone()].find(['"', '\'']).filter(|_| is_one_word);
        if inner_quote.is_some() || depth >= DEPTH_MAX {
            self.named_parts(range.clone());
        }
        if depth < DEPTH_MAX {
            let inside =
                inner_quote.map_or(range.clone(), |at| unquoted(self.text, range.start + at..range.end));
            self.scan(inside, &mut Command { stage, ..Command::default() }, depth + 1);
        }
    }

    /// `NAME=VALUE`, or `NAME:VALUE` by mistake.
    fn pair(&mut self, range: Range<usize>, depth: usize) {
        let word = &self.text[range.clone()];
        let Some(separator) = word.find(['=', ':', ' ']) else { return };
        let value = unquoted(self.text, range.start + separator + 1..range.end);
        let (name, written) = (&word[..separator], &self.text[value.clone()]);
        if may_be_secret(name, written) {
            self.add(range.start, value);
        } else if is_connection_string(written) {
            // Its password may have a space.
            self.named_parts(value.clone());
            self.quoted(value, Stage::Program, depth);
        } else if written.contains(['=', '@', '"']) || written.contains(char::is_whitespace) {
            self.quoted(value, Stage::Program, depth);
        }
    }

    /// The parts of a word that something announces: the password of a URL, and `password=x` in a list of options.
    fn named_parts(&mut self, range: Range<usize>) {
        let word = &self.text[range.clone()];
        let absolute = |part: Range<usize>| range.start + part.start..range.start + part.end;
        if let Some((login_start, password)) = password_of_login(word) {
            self.add(range.start + login_start, absolute(password));
        }
        for (at, _) in word.match_indices('=') {
            let name = &word[..at];
            let name_start = name.trim_end_matches(is_name_char).len();
            let is_comparison = word[at + 1..].starts_with('=');
            if is_comparison || !is_credential_name(&name[name_start..]) {
                continue;
            }
            let value = unquoted(self.text, absolute(at + 1..word.len()));
            if may_be_secret(&name[name_start..], &self.text[value.clone()]) {
                return self.add(range.start + name_start, value);
            }
        }
    }

    fn add(&mut self, name_start: usize, value: Range<usize>) {
        if !value.is_empty() {
            self.found.push(Secret { value, name_start });
        }
    }
}

/// True for a name whose value is the next word: `PASSWORD = x` and `PASSWORD: x` by mistake, or `PASSWORD 'x'` in SQL.
fn announces_next(word: &str, following: Option<&str>, previous: Option<&str>) -> bool {
    let Some(following) = following else { return false };
    if following.starts_with('\'') && word.eq_ignore_ascii_case("by") {
        return previous.is_some_and(|previous| previous.eq_ignore_ascii_case("identified"));
    }
    if ["=Bearer", "=Basic"].iter().any(|scheme| word.ends_with(scheme)) {
        return true;
    }
    let name = word.trim_end_matches(['=', ':']);
    let has_separator = name.len() < word.len() || matches!(following, "=" | "=>");
    let is_keyword = word.eq_ignore_ascii_case("password") && following.starts_with('\'');
    let is_variable = !name.contains(char::is_lowercase) || following == "=";
    is_keyword || has_separator && is_variable && !name.contains('=') && is_credential_name(name)
}

/// Puts secrets in order, and joins those that touch.
pub(crate) fn merged(mut secrets: Vec<Secret>) -> Vec<Secret> {
    secrets.sort_by_key(|secret| secret.value.start);
    secrets.dedup_by(|later, earlier| {
        let overlaps = later.value.start <= earlier.value.end;
        if overlaps {
            earlier.value.end = earlier.value.end.max(later.value.end);
        }
        overlaps
    });
    secrets
}

#[cfg(test)]
mod tests;
