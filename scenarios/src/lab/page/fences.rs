//! What a block of code in a page has: commands, their output, or a file.

use sim_core::kernel::SortedSet;

use super::super::prose::{is_for_trouble, is_heading, last_paragraph};
use super::super::statements::{
    Statement, begins_with_command, has_other_prompt, is_root_prompt, of_lines, suggests_join,
};
use super::super::{commands, vagrantfile};
use super::steps::is_step;
use super::writing;

/// The languages of fences that may have commands.
const SHELLS: [&str; 15] = [
    "",
    "bash",
    "cmd",
    "console",
    "no-highlight",
    "powershell",
    "sh",
    "sh-session",
    "shell",
    "shell-session",
    "shellsession",
    "terminal",
    "text",
    "txt",
    "zsh",
];
/// The endings of the files that tutorials have their readers write.
const ENDINGS: [&str; 9] = [".yml", ".yaml", ".py", ".txt", ".conf", ".html", ".json", ".js", "Dockerfile"];

/// The number of lines after a stack file in which a command can give it its name.
const DEPLOYED_WITHIN: usize = 40;

/// A fenced block of code, with the prose before it.
pub(super) struct Fence<'a> {
    /// The row of its first line of code in the page, from 0.
    pub(super) row: usize,
    /// The info string after the opening fence, which usually names the language.
    pub(super) info: &'a str,
    pub(super) prose: &'a [&'a str],
    pub(super) lines: Vec<&'a str>,
}

/// True for a line that is neither blank nor a comment.
fn is_code(line: &str) -> bool {
    !line.trim().is_empty() && !line.trim_start().starts_with('#')
}

/// The file of the first `stack deploy` in some lines.
fn deployed_file<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let line = lines.iter().take(DEPLOYED_WITHIN).find(|line| line.contains("docker stack deploy "))?;
    line.split([' ', '=', '`']).find(|word| word.ends_with(".yml") || word.ends_with(".yaml"))
}

impl Fence<'_> {
    /// The rows of the page that its code occupies.
    pub(super) fn rows(&self) -> std::ops::Range<usize> {
        self.row..self.row + self.lines.len()
    }

    /// Its language, if it begins with a docker command.
    pub(super) fn language_of_commands(&self) -> Option<&str> {
        let first = self.lines.iter().find(|line| !line.trim().is_empty())?;
        first.trim_start().trim_start_matches("sudo ").starts_with("docker ").then_some(self.info)
    }

    /// Adds what the block stands for to `statements`: its commands, a statement that saves it as a file, or the output of
    /// the last statement. Returns false if it is neither run nor saved.
    ///
    /// `shells` has the languages that its page uses for commands, and `after` the rest of the page.
    pub(super) fn add_to(
        &self,
        statements: &mut Vec<Statement>,
        shells: &SortedSet<&str>,
        after: &[&str],
    ) -> bool {
        let language = self.language();
        // Play with Docker names its terminals so.
        let terminal = language.strip_prefix(".term").map(|number| format!("node{number}"));
        let indent = self
            .lines
            .iter()
            .find(|line| is_code(line))
            .or(self.lines.iter().find(|line| !line.trim().is_empty()))
            .map_or("", |line| &line[..line.len() - line.trim_start().len()]);
        // After `web\`, only the indentation separates the words.
        let is_glued = |row: usize| {
            row > 0 && self.lines[row - 1].strip_suffix('\\').is_some_and(|rest| !rest.ends_with(' '))
        };
        let rows = self.lines.iter().enumerate();
        let lines: Vec<&str> = rows
            .map(|(row, line)| line.strip_prefix(indent).filter(|_| !is_glued(row)).unwrap_or(line))
            .collect();
        let label = label_of(&lines).map(|host| format!("# On {host}"));
        let lines: Vec<&str> = label
            .iter()
            .map(String::as_str)
            .chain(lines.into_iter().skip(usize::from(label.is_some())))
            .collect();
        // A file keeps an indentation that only some of its lines have.
        let is_common = self.lines.iter().filter(|line| is_code(line)).all(|line| line.starts_with(indent));
        let text = if is_common { &lines } else { &self.lines }.join("\n");
        if lines.iter().any(|line| vagrantfile::is_start(line))
            && !lines
                .iter()
                .any(|line| line.contains("cat ") && line.contains("Vagrantfile") && line.contains("<<"))
        {
            statements.extend(Statement::of_vagrantfile(self.row, &text));
            return true;
        }
        let is_edited = |last: &mut Statement| {
            last.edited_file().is_some_and(|name| name.ends_with(".sh") && !text.contains(name))
        };
        if let Some(editing) = statements.pop_if(is_edited) {
            statements.push(self.saved_as(editing.edited_file().unwrap_or_default(), &text));
            return true;
        }
        if let Some(name) = self.script_name() {
            statements.push(self.saved_as(name, &text));
            return true;
        }
        if let Some(last) = statements.last_mut().filter(|last| terminal.is_none() && self.is_output_of(last))
        {
            last.pasted_output.extend(lines.iter().map(|line| (*line).to_owned()));
            return false;
        }
        if terminal.is_some() || self.has_commands(&lines, shells) {
            self.add_commands(statements, &lines, terminal.as_deref())
        } else if let Some((name, replaces)) = self.file_name(statements.last(), language, &lines, after) {
            self.add_file(statements, &name, &text, replaces);
            true
        } else {
            let follows = self.is_announced_as_output() || !self.prose.iter().any(|line| is_heading(line));
            if let Some(last) = statements.last_mut().filter(|_| follows) {
                last.pasted_output.extend(lines.iter().map(|line| (*line).to_owned()));
            }
            false
        }
    }

    /// True if `lines`, the block without its indentation, are commands to run, and not output, a file or a diagram.
    fn has_commands(&self, lines: &[&str], shells: &SortedSet<&str>) -> bool {
        let first_code = lines.iter().find(|line| is_code(line));
        let is_yaml =
            first_code.is_some_and(|line| ["version:", "services:"].iter().any(|key| line.starts_with(key)));
        let is_diagram = lines.iter().any(|line| line.trim_start().starts_with('┌'))
            && !lines.first().is_some_and(|line| has_other_prompt(line));
        if is_yaml || is_diagram {
            return false;
        }
        // Pages give their commands all sorts of languages, such as `cmd` and `no-highlight`.
        let is_docker = |line: &&str| {
            has_other_prompt(line) && (line.contains("docker") || line.starts_with("$ "))
                || line.trim_start_matches("sudo ").split([' ', '-']).next() == Some("docker")
                    && begins_with_command(line)
        };
        if first_code.is_some_and(is_docker) {
            return true;
        }
        let shows_join = lines.iter().any(|line| suggests_join(line));
        let has_step = |line: &&str| {
            begins_with_command(line)
                && (line.trim_start_matches("sudo ").starts_with("docker ") || is_step(line))
                && !line.contains("   ")
                && !shows_join
        };
        let has_commands = lines.iter().any(has_step)
            || first_code.is_some_and(|line| begins_with_command(line))
            || lines.iter().any(|line| {
                has_other_prompt(line) || line.starts_with("# docker ") || may_be_container_command(line)
            });
        has_commands && (SHELLS.contains(&&*self.language().to_lowercase()) || shells.contains(self.info))
    }

    /// Adds the commands in `lines`, to be typed on the host `terminal` if the block names one. Returns false if there are
    /// none, or if they only repeat the last statements.
    fn add_commands(&self, statements: &mut Vec<Statement>, lines: &[&str], terminal: Option<&str>) -> bool {
        let commands = parse_commands(lines);
        // A page may repeat commands in order to show their output.
        let first = statements.len().saturating_sub(commands.len());
        if terminal.is_none()
            && self.is_announced_as_output()
            && commands.len() <= statements.len()
            && commands.iter().zip(&statements[first..]).all(|(shown, earlier)| repeats(shown, earlier))
        {
            for (earlier, shown) in statements[first..].iter_mut().zip(commands) {
                earlier.pasted_output.extend(shown.pasted_output);
            }
            return false;
        }
        let has_statements = !commands.is_empty();
        for command in commands {
            let Some(mut statement) = self.with_shown_file(command, statements) else { continue };
            statement.row += self.row;
            statement.host_names.splice(0..0, terminal.map(str::to_owned));
            statements.push(statement);
        }
        has_statements
    }

    /// Turns a command that only shows a file, or lets the reader type it, into one that writes or edits the file. `None`
    /// for a `cat > FILE` whose file the last of `statements` has already written.
    fn with_shown_file(&self, mut statement: Statement, statements: &[Statement]) -> Option<Statement> {
        // The reader types what follows, or pastes a file that the page shows before or after it.
        if let Some(name) =
            statement.text.strip_prefix("cat >").map(str::trim).filter(|name| !name.contains([' ', '<', '>']))
        {
            if statements.last().is_some_and(|last| last.text.starts_with(&format!("cat > {name} <<"))) {
                return None;
            }
            let typed = statement.pasted_output.iter().filter(|line| !line.starts_with(['^', '(']));
            let typed: Vec<&str> = typed.map(String::as_str).collect();
            statement = if typed.is_empty() {
                Statement::of(statement.row, &format!("nano {name}"))
            } else {
                Statement {
                    row: statement.row,
                    host_names: statement.host_names.clone(),
                    ..self.saved_as(name, &typed.join("\n"))
                }
            };
        }
        // A page can show a stack file as the output of `cat`.
        let is_stack = statement.pasted_output.iter().any(|line| line.trim_end() == "services:");
        if let Some(name) = statement.edited_file().or(statement.file_of(&["cat"])).filter(|_| is_stack) {
            let file = self.saved_as(name, &statement.pasted_output.join("\n"));
            statement = Statement { row: statement.row, host_names: statement.host_names.clone(), ..file };
        }
        Some(statement)
    }

    /// Adds a statement that saves `text` as a file. If `replaces`, it takes the place of the last one, which opened the file.
    fn add_file(&self, statements: &mut Vec<Statement>, name: &str, text: &str, replaces: bool) {
        // An editor may have been opened in a container.
        let file = Statement { saves_block: !replaces, ..self.saved_as(name, text) };
        statements.truncate(statements.len() - usize::from(replaces));
        // A page may show a stack file right after its deployment.
        let is_first_use = |statement: &Statement| {
            statement.text.contains(" stack deploy ") && statement.text.contains(name)
        };
        let is_deployed = statements.iter().rev().take(DEPLOYED_WITHIN).any(is_first_use);
        let first = is_deployed
            .then(|| statements.iter().position(|statement| statement.text.contains(name)))
            .flatten();
        let index = first.filter(|index| is_first_use(&statements[*index]));
        let row = index.map_or(self.row, |index| statements[index].row);
        statements.insert(index.unwrap_or(statements.len()), Statement { row, ..file });
    }

    /// The statement that writes `text` to a file, with a remark on the line of the block.
    fn saved_as(&self, name: &str, text: &str) -> Statement {
        let remarks = vec![("shell-page-file", (self.row + 1).to_string())];
        Statement { remarks, saves_block: true, ..Statement::of(self.row, &writing(name, text)) }
    }

    /// The remark for a block that is neither run nor saved although it looks like commands or a file: its key and value.
    pub(super) fn remark_if_doubtful(&self) -> Option<(&'static str, String)> {
        if self.is_for_trouble() {
            return Some(("shell-page-trouble", (self.row + 1).to_string()));
        }
        let may_be_command = |line: &&&str| {
            let (program, rest) = line.split_once(' ').unwrap_or_default();
            program.chars().all(|c| c.is_ascii_lowercase())
                && (["bash", "sh"].contains(&self.info) && !rest.is_empty() || rest.starts_with("http"))
                && !program.is_empty()
        };
        let unread =
            self.lines.iter().find(|line| calls_docker(line)).or(self.lines.first().filter(may_be_command));
        let is_key =
            |line: &&str| line.starts_with(char::is_lowercase) && line.ends_with(':') && !line.contains(' ');
        let is_file = !SHELLS.contains(&self.language()) && self.language() != "json"
            || self.lines.first().is_some_and(|line| is_key(&line.trim_start()));
        let doubt = unread
            .map(|line| ("shell-page-block", line.trim().to_owned()))
            .or(is_file.then(|| ("shell-page-no-file", (self.row + 1).to_string())));
        doubt.filter(|_| !self.is_announced_as_output() && !self.lines.iter().any(|line| suggests_join(line)))
    }

    /// True if the paragraph before the block is about troubleshooting.
    pub(super) fn is_for_trouble(&self) -> bool {
        is_for_trouble(&last_paragraph(self.prose))
    }

    fn language(&self) -> &str {
        self.info.split([' ', ',']).next().unwrap_or_default()
    }

    /// True if the sentence before it announces output.
    fn is_announced_as_output(&self) -> bool {
        let sentence = self.prose.iter().rfind(|line| !line.trim().is_empty() && !suggests_join(line));
        let sentence =
            sentence.and_then(|line| line.trim_end().rsplit(". ").next()).unwrap_or_default().to_lowercase();
        let announces = ["prints", "result", "returns", "you see", "will see", "should see"]
            .iter()
            .any(|words| sentence.contains(words));
        (sentence.contains("output") || announces && !sentence.contains("join"))
            && !["run", "copy", "paste", "execute", "use", "again"].iter().any(|verb| sentence.contains(verb))
    }

    /// True if it only shows the join that a statement has printed.
    fn is_output_of(&self, statement: &Statement) -> bool {
        (statement.calls_swarm("init") || statement.calls_swarm("join-token"))
            && self
                .lines
                .iter()
                .find(|line| !line.trim().is_empty())
                .is_some_and(|line| line.trim_start().starts_with("docker swarm join "))
            && (self.is_announced_as_output() || self.lines.iter().any(|line| suggests_join(line)))
    }

    /// The words of its info string and of the lines before it, the last one first, without URLs.
    fn words_before(&self) -> impl Iterator<Item = &str> {
        let prose = self.prose.iter().rev().filter(|line| !line.trim().is_empty()).take(3);
        let words = std::iter::once(&self.info)
            .chain(prose)
            .flat_map(|line| line.rsplit([' ', '`', '"', '\'', '*', '=', '(', ')', '[', ']']));
        words.map(|word| word.trim_end_matches([':', '.', ','])).filter(|word| !word.contains("//"))
    }

    /// The name of the script that it shows, if its page says to save that.
    fn script_name(&self) -> Option<&str> {
        let saves = |word: &str| ["create", "save", "file"].contains(&&*word.to_lowercase());
        let is_script = self.lines.first()?.trim_start().starts_with("#!") && self.words_before().any(saves);
        self.words_before().find(|word| is_script && word.ends_with(".sh"))
    }

    /// The name of the file that the block shows, and true if the statement `before` it has only opened that file.
    fn file_name(
        &self,
        before: Option<&Statement>,
        language: &str,
        lines: &[&str],
        after: &[&str],
    ) -> Option<(String, bool)> {
        let is_stack = lines.iter().any(|line| line.trim_end() == "services:");
        let fits = |name: &&str| (name.ends_with(".yml") || name.ends_with(".yaml")) == is_stack;
        // What `cat` prints follows it directly.
        let is_near = self.is_announced_as_output()
            || self.prose.iter().all(|line| line.split_whitespace().count() < 5);
        let opened = before.filter(|statement| statement.pasted_output.is_empty()).and_then(|statement| {
            statement
                .edited_file()
                .or(statement.file_of(&["cat"]).filter(|name| is_near && !is_generated(name)))
        });
        if let Some(name) = opened.filter(fits) {
            return Some((name.to_owned(), true));
        }
        if language.eq_ignore_ascii_case("dockerfile")
            || lines.first().is_some_and(|line| line.starts_with("FROM "))
        {
            let named = self.words_before().find(|word| word.contains("Dockerfile"));
            return Some((named.unwrap_or("Dockerfile").to_owned(), false));
        }
        // Its first line may be a comment with its name.
        let comment = lines.first().and_then(|line| line.strip_prefix('#')).filter(|_| is_stack);
        let named =
            comment.into_iter().flat_map(str::split_whitespace).chain(self.words_before()).find(|word| {
                ENDINGS.iter().any(|ending| word.ends_with(ending))
                    && fits(word)
                    && *word != "Node.js"
                    && !word.starts_with(".y")
            });
        let is_caption = |name: &str| {
            let last = self.prose.iter().rfind(|line| !line.trim().is_empty());
            last.is_some_and(|line| line.trim_matches(['#', '*', '`', ':', ' ']) == name)
        };
        let name =
            named.filter(|name| is_stack || !language.is_empty() || is_caption(name)).or(is_stack
                .then(|| deployed_file(lines).or(deployed_file(after)).unwrap_or("docker-compose.yml")))?;
        Some((name.to_owned(), false))
    }
}

/// The statements in the lines of a block, with remarks on the lines that were taken for output or for comments.
fn parse_commands(lines: &[&str]) -> Vec<Statement> {
    let lines = with_container_prompts(lines);
    let mut commands = of_lines(&lines.iter().map(String::as_str).collect::<Vec<_>>(), true);
    if let Some(first) = commands.first_mut() {
        let unread = lines[..first.row].iter().find(|line| is_code(line) && !line.ends_with(':'));
        first.remarks.extend(unread.map(|line| ("shell-page-output", line.trim().to_owned())));
    }
    for (row, line) in lines.iter().enumerate().filter(|(_, line)| is_root_prompt(line)) {
        let next =
            commands.partition_point(|statement| statement.row < row).min(commands.len().saturating_sub(1));
        if let Some(statement) = commands.get_mut(next).filter(|statement| statement.row != row) {
            statement.remarks.push(("shell-page-comment", line[2..].trim().to_owned()));
        }
    }
    commands
}

/// True if a command that is shown with its output is the same as an earlier one.
fn repeats(shown: &Statement, earlier: &Statement) -> bool {
    // The long token of a join may be wrapped.
    let squeezed = |statement: &Statement| statement.text.replace([' ', '\\', '\n'], "");
    earlier.text == shown.text
        || earlier.calls_swarm("join")
            && (squeezed(earlier).starts_with(&squeezed(shown))
                || squeezed(shown).starts_with(&squeezed(earlier)))
}

/// True for a file that the system writes. A page that prints one shows a result, and not what to put there.
fn is_generated(name: &str) -> bool {
    ["/etc/resolv.conf", "/etc/hostname", "/etc/os-release", "/run/", "/proc/", "/sys/"]
        .iter()
        .any(|start| name.starts_with(start))
}

/// The host in a first line such as `[node1]`, if a command follows it.
fn label_of<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let (first, rest) = lines.split_first()?;
    let second = rest.iter().find(|line| !line.trim().is_empty() && !line.starts_with('#'))?;
    let is_command = commands::exists(second.split(' ').next().unwrap_or_default());
    first.trim_end().strip_prefix('[')?.strip_suffix(']').filter(|_| is_command)
}

/// True for a line with a docker command that no quotes mark as a mention.
fn calls_docker(line: &str) -> bool {
    let words =
        commands::owned(&line.split_whitespace().skip_while(|word| *word != "docker").collect::<Vec<_>>());
    words.len() > 2 && !crate::docker::command_words(&words[1..]).is_empty()
}

/// True for `# ping db` and the like, which is a comment or a line at the prompt of a container.
fn may_be_container_command(line: &str) -> bool {
    let program = line.trim_start().strip_prefix("# ").and_then(|rest| rest.split(' ').next());
    program.is_some_and(|program| program == "exit" || commands::INTERPRETED_PROGRAMS.contains(&program))
}

/// Gives lines like `# ping db` the prompt of a container, if an earlier line has entered one or the block has no other commands.
fn with_container_prompts(lines: &[&str]) -> Vec<String> {
    let is_command =
        |line: &&str| has_other_prompt(line) || begins_with_command(line) || is_root_prompt(line);
    let mut is_inside = !lines.iter().any(is_command);
    let mark = |line: &&str| {
        if is_command(line) && line.contains("docker ") {
            is_inside = line.split(' ').any(|word| ["attach", "-it", "-ti"].contains(&word));
        }
        if is_inside && may_be_container_command(line) || line.trim() == "# exit" {
            format!("/ {}", line.trim_start())
        } else {
            (*line).to_owned()
        }
    };
    lines.iter().map(mark).collect()
}
