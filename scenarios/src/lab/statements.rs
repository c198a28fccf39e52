//! Splits a text into statements, as people paste it: with prompts, with the output between the commands, and with the
//! typographic characters of web pages.
mod lines;

use shell::{LENGTH_MAX, Script, SyntaxError, assignment, first_lines};
use sim_core::kernel::SortedSet;
use sim_core::model::NodeRole;

pub(super) use self::lines::{
    begins_with_command, has_other_prompt, is_root_prompt, joined_as, suggests_join,
};
use self::lines::{is_typed_by_root, prompt};
use super::prose::{self, Place};
use super::{commands, page, vagrantfile};
use crate::docker;
use crate::limits::{self, Exceeded};

/// One line, or several that belong together.
#[derive(Debug)]
pub(super) struct Statement {
    /// Its first line in the text, counted from 0 without blank lines at the beginning.
    pub(super) row: usize,
    /// The number of lines that it has there.
    pub(super) height: usize,
    /// Its first line without the prompt.
    pub(super) first_line: String,
    /// All its lines.
    pub(super) text: String,
    /// The names or addresses of the host in its prompt.
    pub(super) host_names: Vec<String>,
    /// Where the comment above it, or the prose of its page, tells the reader to type it.
    pub(super) place: Option<Place>,
    /// For a join, the role that its page gives the new node.
    pub(super) joins_as: Option<NodeRole>,
    /// True if the text has a join on the host that it names, which is thus not yet in the swarm.
    pub(super) is_on_joiner: bool,
    /// True if typographic characters were replaced.
    pub(super) is_straightened: bool,
    pub(super) parsed: Result<Script, Flaw>,
    /// The lines after it that were pasted with it, as its output.
    pub(super) pasted_output: Vec<String>,
    /// For the first statement of a text, the number of its lines that are taken for output.
    pub(super) skipped_lines: usize,
    /// True if it was taken from a page, whose prose may say on which host it belongs and what its ids stand for.
    pub(super) is_of_page: bool,
    /// The swarm that it needs, and that its page never creates.
    pub(super) needs_swarm: Option<Members>,
    /// True if the other hosts are to join after it, because its page leaves that to the reader.
    pub(super) joins_others: bool,
    /// True for the last join of a page, if no other hosts follow it.
    pub(super) is_last_join: bool,
    /// True if its prompt is that of a container: `/ #` or `root@3f2a9c01d4e7:/#`.
    pub(super) has_container_prompt: bool,
    /// True if its page has gone into a container before it.
    pub(super) is_for_container: bool,
    /// True if it saves a block of its page.
    pub(super) saves_block: bool,
    /// Remarks on how it was read.
    pub(super) remarks: Vec<(&'static str, String)>,
}

/// The hosts of a swarm that a page takes for granted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Members {
    All,
    /// The page lets the others join, or has no others.
    OneManager,
}

/// Why a statement cannot run.
#[derive(Debug)]
pub(super) enum Flaw {
    Syntax(SyntaxError),
    Limit(Exceeded),
    /// A line of a page has this in place of a value.
    Placeholder(String),
    /// It defines a function.
    Function,
    /// A page has only prose.
    NoCommands,
}

/// The statements of a text: those of its code if it is a page in Markdown, else all of it.
pub(super) fn split(text: &str) -> Vec<Statement> {
    let lines = lines_of(text);
    let mut statements = page::statements(&lines).unwrap_or_else(|| of_lines(&lines, false));
    let joins = statements.iter().filter(|statement| statement.calls_swarm("join"));
    let joiners: SortedSet<String> = joins.filter_map(|join| join.host_names.first().cloned()).collect();
    for statement in &mut statements {
        statement.is_on_joiner = statement.host_names.first().is_some_and(|name| joiners.contains(name));
    }
    statements
}

/// True for a page in Markdown, of which only the code is run.
#[must_use]
pub fn is_page(text: &str) -> bool {
    page::statements(&lines_of(text)).is_some()
}

/// True if the shell has to guess which lines of a text are commands: in a page, or beside prose or output.
#[must_use]
pub fn needs_guessing(text: &str) -> bool {
    split(text).first().is_some_and(|first| first.is_of_page || first.skipped_lines > 0)
}

/// The lines of a text, as the rows of statements count them.
pub(super) fn lines_of(text: &str) -> Vec<&str> {
    text.trim_start_matches('\u{feff}').lines().skip_while(|line| line.is_empty()).collect()
}

/// The statements in some lines. If any line has a prompt, or if `mixed` says that they may contain output, a line without
/// a prompt is output unless it begins with a command.
pub(super) fn of_lines(lines: &[&str], mixed: bool) -> Vec<Statement> {
    let is_text = |line: &&&str| !line.trim().is_empty();
    let hash_is_prompt = hash_is_prompt(lines, mixed);
    let shows_prompts = hash_is_prompt || lines.iter().any(|line| has_other_prompt(line));
    let has_prompts = mixed || shows_prompts;
    let mut statements: Vec<Statement> = Vec::new();
    let mut next = 0;
    let mut skipped = 0;
    // The host in the first line of a prompt of two lines.
    let mut names_above = Vec::new();
    let mut directions = Directions::default();
    let last_vagrantfile = lines.iter().rposition(|line| vagrantfile::is_start(line));
    while let Some(line) = lines.get(next) {
        if last_vagrantfile >= Some(next) && vagrantfile::begins_like_ruby(&lines[next..]) {
            let length = vagrantfile::length(&lines[next..]);
            statements.extend(Statement::of_vagrantfile(next, &lines[next..next + length].join("\n")));
            next += length;
            continue;
        }
        let is_comment = line.trim_start().starts_with('#') && !(hash_is_prompt && is_typed_by_root(line));
        let prompted = prompt(line).filter(|_| !is_comment);
        let is_output = has_prompts
            && prompted.is_none()
            && !is_comment
            && !is_typed(line, statements.last(), mixed, shows_prompts);
        let (host_names, typed) = prompted.clone().unwrap_or((Vec::new(), line));
        if is_output || is_comment || typed.trim().is_empty() {
            skipped += usize::from(is_output && is_text(&line));
            if (is_comment || is_output && !shows_prompts && line.trim_end().ends_with(':')) && mixed {
                directions.read(line);
            }
            names_above = docker::host_names_of_first_line(line);
            if let Some(last) = statements.last_mut().filter(|_| is_comment) {
                last.joins_as = joined_as(line).or(last.joins_as);
                last.pasted_output.extend(line.contains("SWMTKN").then(|| (*line).to_owned()));
            }
            if let Some(last) = statements.last_mut().filter(|_| is_output && is_text(&line)) {
                // Without prompts, it may as well be a command that is not known.
                if (!shows_prompts
                    || mixed
                        && begins_with_command(line)
                        && line.contains(' ')
                        && !is_suggested_join(line, last))
                    && last.pasted_output.is_empty()
                {
                    last.remarks.push(("shell-page-output", line.trim().to_owned()));
                }
                last.pasted_output.push((*line).to_owned());
            }
            next += 1;
            continue;
        }
        let above = std::mem::take(&mut names_above);
        let host_names = if host_names.is_empty() { above } else { host_names };
        let has_container_prompt = prompted.is_some() && is_container_prompt(line, &host_names);
        let mut statement =
            Statement { host_names, has_container_prompt, ..Statement::of(next, typed.trim()) };
        let above = lines[..next].iter().rfind(is_text);
        if mixed && above.is_some_and(|line| prose::begins_alternative(line)) {
            statement.remarks.push(("shell-page-offered", String::new()));
        }
        statement.height = 1 + statement.read(typed, &lines[next + 1..], prompted.is_some());
        next += statement.height;
        let copies = directions.apply_to(&mut statement);
        statements.push(statement);
        statements.extend(copies);
    }
    if let Some(first) = statements.first_mut() {
        first.skipped_lines = skipped;
    }
    statements
}

/// What comments and labels such as `# On node2 and node3` have said about the commands below them.
#[derive(Default)]
struct Directions {
    place: Option<Place>,
    /// The hosts that were listed after the one in `place`.
    further_hosts: Vec<String>,
    /// The role for the next statement, if it is a join.
    joins_as: Option<NodeRole>,
}

impl Directions {
    /// Takes the place and the role from a comment or label, as far as it names them.
    fn read(&mut self, line: &str) {
        if let Some(place) = prose::of_title(line) {
            self.further_hosts =
                if let Place::Host(first) = &place { prose::further_hosts(line, first) } else { Vec::new() };
            self.place = Some(place);
        }
        self.joins_as = prose::role_of_joiners(line).filter(|_| joined_as(line).is_none()).or(self.joins_as);
    }

    /// Gives a statement its place and role; a comment at its own end takes precedence. For a join or leave, returns its
    /// copies for the further hosts.
    fn apply_to(&mut self, statement: &mut Statement) -> Vec<Statement> {
        let comment = statement.text.rsplit_once(" #").map_or("", |(_, comment)| comment);
        statement.place =
            prose::of_title(comment).filter(|_| !comment.contains(['\n', '"', '\''])).or(self.place.clone());
        statement.joins_as = prose::role_of_joiners(comment).or(self.joins_as.take());
        let is_for_each = (statement.calls_swarm("join") || statement.calls_swarm("leave"))
            && statement.host_names.is_empty()
            && statement.place == self.place;
        if !is_for_each {
            return Vec::new();
        }
        self.further_hosts.iter().map(|name| statement.again_on(name)).collect()
    }
}

/// True if `#` is the prompt of root in these lines, and begins no comment: nothing is typed without it. Unless they are
/// `mixed` with output, the first line must have it.
fn hash_is_prompt(lines: &[&str], mixed: bool) -> bool {
    let mut candidates =
        lines.iter().filter(|line| !line.trim().is_empty()).take(if mixed { usize::MAX } else { 1 });
    let is_typed_otherwise =
        |line: &&str| begins_with_command(line) || has_other_prompt(line) && !line.starts_with("/ #");
    candidates.any(|line| is_root_prompt(line)) && !lines.iter().any(is_typed_otherwise)
}

/// True if the prompt of a line looks like `/ #`, or has the id of a container as its host name.
fn is_container_prompt(line: &str, host_names: &[String]) -> bool {
    let is_id = |name: &String| name.len() == 12 && name.bytes().all(|digit| digit.is_ascii_hexdigit());
    line.trim_start().starts_with('/') && line.contains(" #") || host_names.iter().any(is_id)
}

/// True if a line is the join that docker suggests in the output of the previous statement.
fn is_suggested_join(line: &str, previous: &Statement) -> bool {
    let is_announced = match previous.pasted_output.last() {
        Some(output) => suggests_join(output),
        None => previous.calls_swarm("init") || previous.calls_swarm("join-token"),
    };
    line.starts_with("docker swarm join ") && is_announced
}

/// True if a line without a prompt is a command, and not output of the previous statement. `mixed` is as for
/// [`of_lines`], and `shows_prompts` is true if other lines have prompts.
fn is_typed(line: &str, previous: Option<&Statement>, mixed: bool, shows_prompts: bool) -> bool {
    // Output can look like a command: the join that docker suggests, and `depth=1`.
    let last_output = previous.and_then(|last| last.pasted_output.last());
    let is_suggested = previous.is_some_and(|last| is_suggested_join(line, last));
    let is_field = line.starts_with(char::is_lowercase)
        && assignment(line.split(' ').next().unwrap_or_default()).is_some();
    let is_variable = previous.is_some_and(|last| last.text.ends_with("env")) && assignment(line).is_some();
    let is_indented_join = mixed
        && line.trim_start().starts_with("docker swarm join ")
        && last_output.is_none()
        && previous.is_some_and(|last| !last.calls_swarm("init") && !last.calls_swarm("join-token"));
    // Docker indents only commands of `docker swarm` in what it prints.
    let is_indented = mixed
        && begins_with_command(line.trim_start())
        && line.trim_start().strip_prefix("docker ").is_some_and(|rest| {
            let words = commands::owned(&rest.split_whitespace().collect::<Vec<_>>());
            !rest.starts_with("swarm ") && !rest.contains('[') && !docker::command_words(&words).is_empty()
        });
    match previous.is_none() || !shows_prompts {
        true => begins_with_command(line) || is_indented_join || is_indented && !shows_prompts,
        // A page has a prompt before all that it types, and at most forgets it before docker.
        false if mixed => {
            line.trim_start_matches("sudo ").starts_with("docker ")
                && begins_with_command(line)
                && !is_suggested
        }
        false => {
            begins_with_command(line) && !(is_suggested || is_variable || is_field && last_output.is_some())
        }
    }
}

/// True if the last statement of a text needs more lines.
#[must_use]
pub fn is_incomplete(text: &str) -> bool {
    let is_open = |last: &Statement| {
        matches!(last.parsed, Err(Flaw::Syntax(SyntaxError::Incomplete | SyntaxError::InDocument(_))))
    };
    split(text).last().is_some_and(is_open)
}

/// A line that [`Statement::read`] has appended to the text of a statement.
struct AppendedLine {
    /// The offset of its end in the text.
    end: usize,
    /// True if typographic characters were replaced in it.
    is_straightened: bool,
    /// The number of lines up to and including it that are outside here-documents.
    code_lines: u64,
}

impl Statement {
    /// The statement of a text that needs no cleaning.
    pub(super) fn of(row: usize, text: &str) -> Self {
        Statement {
            row,
            height: 1,
            first_line: text.lines().next().unwrap_or_default().to_owned(),
            host_names: Vec::new(),
            is_straightened: false,
            parsed: parse(text),
            pasted_output: Vec::new(),
            skipped_lines: 0,
            is_of_page: false,
            needs_swarm: None,
            joins_others: false,
            is_last_join: false,
            has_container_prompt: false,
            saves_block: false,
            is_for_container: false,
            remarks: Vec::new(),
            place: None,
            joins_as: None,
            is_on_joiner: false,
            text: text.to_owned(),
        }
    }

    /// A copy of the statement for another host that its page lists.
    pub(super) fn again_on(&self, host: &str) -> Self {
        let host_names = vec![host.to_owned()];
        let place = Some(Place::Host(host.to_owned()));
        Statement { host_names, place, joins_as: self.joins_as, ..Statement::of(self.row, &self.text) }
    }

    /// The two statements that save a pasted Vagrantfile and create its hosts.
    pub(super) fn of_vagrantfile(row: usize, text: &str) -> [Self; 2] {
        [page::writing("Vagrantfile", text).as_str(), "vagrant up"].map(|line| Statement::of(row, line))
    }

    /// True if it calls `docker swarm` with this verb, also through `ssh`. It may have placeholders, and then does not parse.
    pub(super) fn calls_swarm(&self, verb: &str) -> bool {
        let words: Vec<&str> = self.text.split(|c: char| c.is_whitespace() || "\"'();".contains(c)).collect();
        let swarm = words.windows(2).position(|pair| pair == ["swarm", verb]);
        swarm.is_some_and(|index| words[..index].contains(&"docker") && !words[..index].contains(&"run"))
    }

    /// True if it cannot be meant for a container.
    pub(super) fn needs_host(&self) -> bool {
        let begins_stage = |stage: &str| {
            stage.split_whitespace().find(|word| *word != "sudo").is_some_and(commands::needs_host)
        };
        self.saves_block || self.first_line.split('|').any(begins_stage)
    }

    /// True if it begins like `HOSTS=(a b)`.
    pub(super) fn assigns_array(&self) -> bool {
        assignment(&self.text).is_some()
            && self.text.split_once('=').is_some_and(|(_, value)| value.starts_with('('))
    }

    /// The file that it opens in an editor, if that is all that it does.
    pub(super) fn edited_file(&self) -> Option<&str> {
        self.file_of(&["nano", "vi", "vim"])
    }

    /// The file that it gives to one of these programs, if that is all that it does.
    pub(super) fn file_of(&self, programs: &[&str]) -> Option<&str> {
        let (program, name) = self.text.trim_start_matches("sudo ").split_once(' ')?;
        (programs.contains(&program) && !name.contains([' ', '<', '>', '|'])).then_some(name)
    }

    /// Parses a line with as many of the following ones as it needs, and returns their number. Each attempt doubles the
    /// number of lines, so that a long statement is not parsed once for each line.
    fn read(&mut self, first: &str, following: &[&str], has_prompt: bool) -> usize {
        let mut text = String::new();
        let mut taken = 0;
        let mut code_lines = 0;
        let mut appended: Vec<AppendedLine> = Vec::new();
        // The delimiter of the here-document that is open.
        let mut document: Option<String> = None;
        let mut lines = std::iter::once(first).chain(following.iter().map(|line| {
            // The prompt of a continued line.
            let rest = line.strip_prefix("> ").or(line.strip_prefix('>').filter(|rest| rest.is_empty()));
            rest.filter(|rest| has_prompt || rest.starts_with("  ")).unwrap_or(line)
        }));
        let end = loop {
            for line in lines.by_ref().take(taken.max(1)) {
                text.extend((taken > 0).then_some('\n'));
                let clean = if document.is_some() { line.to_owned() } else { straightened(line) };
                code_lines += u64::from(document.is_none());
                document = document.map_or_else(
                    || end_of_document(&clean),
                    |end| Some(end).filter(|end| end != line.trim()),
                );
                text += &clean;
                appended.push(AppendedLine {
                    end: text.len(),
                    is_straightened: !line.is_ascii() && clean != line,
                    code_lines,
                });
                taken += 1;
            }
            match first_lines(&text) {
                Some(end) => break end,
                None if taken > following.len() || text.len() > LENGTH_MAX => break text.len(),
                None => {}
            }
        };
        appended.truncate(appended.partition_point(|line| line.end < end) + 1);
        text.truncate(end);
        self.is_straightened = appended.iter().any(|line| line.is_straightened);
        if let Err(exceeded) =
            limits::SHELL_STATEMENT.check(appended.last().map_or(0, |line| line.code_lines))
        {
            self.parsed = Err(Flaw::Limit(exceeded));
            return following.len();
        }
        self.parsed = parse(&text);
        self.text = text;
        let taken = appended.len() - 1;
        if !matches!(
            self.parsed,
            Err(Flaw::Syntax(
                SyntaxError::Unexpected(_) | SyntaxError::Unsupported(_) | SyntaxError::Background
            ))
        ) {
            return taken;
        }
        if is_function(first) {
            self.parsed = Err(Flaw::Function);
        }
        rest_of_compound(first, following).unwrap_or_default().max(taken)
    }
}

fn is_function(line: &str) -> bool {
    let rest = line.trim_start().trim_start_matches(|c: char| c.is_alphanumeric() || "_-:".contains(c));
    line.trim_start().starts_with("function ")
        || rest.len() < line.trim_start().len() && rest.replace(' ', "").starts_with("()")
}

/// How many of the following lines belong to the function, loop or condition that a line begins. A command that cannot be
/// parsed is left out whole, so that no part of its body runs by itself.
fn rest_of_compound(first: &str, following: &[&str]) -> Option<usize> {
    let change = |part: &str| {
        let mut words = part.split_whitespace().skip_while(|word| ["do", "then", "else", "!"].contains(word));
        let of_keyword = match words.next().unwrap_or_default() {
            "case" | "for" | "if" | "select" | "until" | "while" | "(" => 1,
            "done" | "esac" | "fi" | "}" | ")" => -1,
            _ => 0,
        };
        let is_closed =
            of_keyword == 1 && part.trim_start().starts_with('(') && part.trim_end().ends_with(')');
        of_keyword - i32::from(is_closed)
            + i32::from(part.split_whitespace().any(|word| word == "{" || word.ends_with("){")))
    };
    let mut depth = 0;
    let mut lines = std::iter::once(&first).chain(following).take(limits::SHELL_STATEMENT.max as usize);
    lines.position(|line| {
        let code =
            line.split(" #").next().filter(|code| !code.trim_start().starts_with('#')).unwrap_or_default();
        depth += code.split([';', '|', '&']).map(change).sum::<i32>();
        depth <= 0 && (code.contains('{') || !is_function(code))
    })
}

/// The line that ends the here-document which a line seems to begin.
fn end_of_document(line: &str) -> Option<String> {
    let word = line.split_once("<<")?.1.trim_start_matches(['-', ' ', '\'', '"', '\\']);
    let word: String = word.chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect();
    word.starts_with(|c: char| !c.is_ascii_digit()).then_some(word)
}

/// A line without typographic characters, and without invisible spaces after a backslash at its end.
fn straightened(line: &str) -> String {
    let line = Some(line.trim_end()).filter(|line| line.ends_with('\\')).unwrap_or(line);
    let line = if line.is_ascii() { line.to_owned() } else { docker::straightened(line) };
    // A placeholder in double brackets is not a here-document.
    let name = line.split_once("<<").and_then(|(_, rest)| rest.split_once(">>")).map(|(name, _)| name);
    match name.filter(|name| name.trim() == *name && line.contains("docker ") && !line.starts_with("cat")) {
        Some(_) => line.replace("<<", "<").replace(">>", ">"),
        None => line,
    }
}

fn parse(text: &str) -> Result<Script, Flaw> {
    shell::parse(text, Some(["secret", "create"])).map_err(Flaw::Syntax)
}
