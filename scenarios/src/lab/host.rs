//! What the interpreter of the shell language sees of the lab: its commands, files and limits.
use shell::{self as language, Execution, Host, PathKind, Problem, Scope, Stream, SyntaxError, Work};

use super::commands;
use super::job::{Job, Outcome, Stop};
use super::shell::MissingHost;
use crate::{limits, suggest};

/// The exit code of a command that does not exist.
pub(super) const NOT_FOUND: u8 = 127;

const _: () = assert!(
    limits::SHELL_DEPTH.max == language::DEPTH_MAX as u64
        && limits::SHELL_SCRIPT.max == language::LENGTH_MAX as u64
);

impl Host for Job<'_> {
    type Interruption = MissingHost;

    fn scope(&mut self) -> &mut Scope {
        &mut self.shell.scope
    }

    fn execution(&mut self) -> &mut Execution {
        &mut self.execution
    }

    fn command(&mut self, name: &str, arguments: &[&str]) -> Outcome {
        // An earlier command of the statement may have made or removed the source of a bind mount.
        self.report_missing_paths()?;
        let is_program = ["/bin/", "/sbin/", "/usr/"].iter().any(|folder| name.starts_with(folder));
        let name = if is_program { language::file_name(name) } else { name };
        if let Some(command) = commands::find(name, self.shell.inside.is_some()) {
            return command(self, name, arguments);
        }
        let words = [&[name], arguments].concat();
        if language::UTILITIES.contains(&name) {
            return language::call(self, &words);
        } else if name.starts_with("./") {
            return self.command("sh", &words);
        }
        let problem = format!("sh: {name}: command not found");
        // Among short names, each is close to another.
        let known: Vec<&str> = commands::names().filter(|known| known.len() > 3 && name.len() > 3).collect();
        match suggest::closest(name, &known) {
            _ if self.shell.inside.is_some() => {
                self.mistake(&format!("sh: {name}: not simulated in a container"), "shell-exec", &[])
            }
            _ if !crate::docker::command_words(&commands::owned(&words)).is_empty() => {
                self.mistake(&problem, "shell-did-you-mean", &[("name", &format!("docker {name}"))])
            }
            Some(known) => self.mistake(&problem, "shell-did-you-mean", &[("name", known)]),
            None => self.mistake(&problem, "shell-see-help", &[]),
        };
        Ok(NOT_FOUND)
    }

    /// The shell never sees the environment of this machine.
    fn variable(&mut self, name: &str) -> Option<String> {
        Some(match (self.shell.scope.variables.get(name), name) {
            (Some(value), _) => value.clone(),
            (None, "HOSTNAME") => self.hostname(),
            (None, "USER") => "root".to_owned(),
            (None, "UID" | "EUID") => "0".to_owned(),
            (None, "HOME") => "/root".to_owned(),
            (None, "PWD") => self.working_directory(),
            (None, _) => {
                self.shell.unset_variables.insert(name.to_owned());
                return None;
            }
        })
    }

    fn show(&mut self, stream: Stream, text: &str) -> Result<(), Stop> {
        self.add_output(stream, text);
        Ok(())
    }

    fn read(&mut self, file: &str) -> Result<Option<String>, Stop> {
        Ok(self.read_file("sh", file))
    }

    fn write(&mut self, file: &str, text: &str, appends: bool) -> bool {
        self.write_file(file, text, appends)
    }

    fn has_path(&mut self, path: &str, kind: PathKind) -> Option<bool> {
        let answer = self.test_path(path, kind);
        if answer.is_none() {
            self.note(
                if self.shell.inside.is_some() { "shell-files-of-image" } else { "shell-files-of-host" },
                &[],
            );
        }
        answer
    }

    fn matching_paths(&mut self, pattern: &str) -> Option<Vec<String>> {
        Some(self.paths_matching(pattern))
    }

    fn spend(&mut self, work: Work) -> Result<(), Stop> {
        match work {
            Work::Command => self.count_command(),
            Work::Text(bytes) => {
                self.has_room_for(bytes);
                self.check_text()
            }
            Work::Numbers(count) => self.within(limits::SHELL_COMMANDS.check(count as u64)).map(drop),
            Work::Steps(_) => Ok(()),
        }
    }

    fn report(&mut self, problem: Problem<'_>) -> Result<(), Stop> {
        match problem {
            Problem::Syntax(error) => self.syntax_error(error),
            Problem::Usage { usage, .. } => self.usage(usage)?,
            Problem::Arithmetic(text) => {
                self.mistake(&format!("sh: {text}: cannot calculate this"), "shell-arithmetic", &[])
            }
        };
        Ok(())
    }

    /// The host or container to which a subshell moves does not last.
    fn subshell(&mut self, run: impl FnOnce(&mut Self) -> Outcome) -> Outcome {
        let before = (self.shell.host, self.shell.came_from.clone(), self.shell.inside.clone());
        let outcome = run(self);
        (self.shell.host, self.shell.came_from, self.shell.inside) = before;
        outcome
    }
}

impl Job<'_> {
    pub(super) fn syntax_error(&mut self, error: &SyntaxError) -> u8 {
        const UNFINISHED: &str = "sh: syntax error: unexpected end of file";
        match error {
            SyntaxError::Incomplete => self.mistake(UNFINISHED, "shell-incomplete", &[]),
            SyntaxError::InDocument(end) => self.mistake(UNFINISHED, "shell-open-document", &[("end", end)]),
            SyntaxError::Unexpected(token) => {
                let problem = format!("sh: syntax error near unexpected token `{token}'");
                let is_word = token.chars().all(char::is_alphanumeric) && token != "newline";
                self.mistake(
                    &problem,
                    if is_word { "shell-unexpected-word" } else { "shell-unexpected" },
                    &[],
                )
            }
            SyntaxError::Background => self.mistake("sh: `&` is not supported", "shell-background", &[]),
            SyntaxError::Unsupported(what) => {
                self.mistake(&format!("sh: `{what}` is not supported"), "shell-see-help", &[])
            }
            SyntaxError::TooDeep => self.refuse_excess(limits::SHELL_DEPTH.exceeded()),
            SyntaxError::TooLong => self.refuse_excess(limits::SHELL_SCRIPT.exceeded()),
        }
    }
}
