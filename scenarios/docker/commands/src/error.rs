//! Errors in command lines: what is wrong, in which part of the line, and how to fix it.
use std::fmt;

/// An error in a command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandError {
    /// What is wrong.
    pub problem: CommandProblem,
    /// The wrong part of the line; empty for the whole line.
    pub part: String,
    /// How to fix it; empty if the problem says enough.
    pub help: String,
    /// The key and values with which the lab shell translates `help`, if it can.
    pub hint: Option<Box<Hint>>,
    /// True if a value or a combination is refused although docker may accept it.
    is_limitation: bool,
}

/// The key of a hint in the files of languages, its variant, and the names that it offers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hint {
    pub key: &'static str,
    pub kind: &'static str,
    pub names: String,
}

/// A problem in a docker command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommandProblem {
    /// It is empty.
    Empty,
    /// A quote is not closed.
    UnclosedQuote,
    /// It uses shell syntax.
    Shell(char),
    /// Docker has no such command.
    UnknownCommand(String),
    /// Docker has the command, the simulator does not.
    UnsupportedCommand(String),
    /// The command has no such flag.
    UnknownFlag(String),
    /// Docker has the flag, the simulator does not.
    UnsupportedFlag(String),
    /// An invalid value of a flag or argument.
    BadValue {
        /// The flag or argument.
        flag: String,
        /// The value.
        value: String,
        /// Why it is invalid.
        reason: String,
    },
    /// The command line is incomplete or contradictory.
    Usage(String),
    /// The client refuses a stack file: where, and in its own words.
    StackFile(String),
}

impl CommandError {
    /// An error about the whole line, without a hint.
    pub(crate) fn new(problem: CommandProblem) -> Self {
        CommandError { problem, part: String::new(), help: String::new(), hint: None, is_limitation: false }
    }

    /// An invalid value of a flag.
    pub(crate) fn value(flag: &str, value: &str, reason: &str) -> Self {
        let problem = CommandProblem::BadValue {
            flag: flag.to_owned(),
            value: value.to_owned(),
            reason: reason.to_owned(),
        };
        CommandError::new(problem).about(value)
    }

    /// An invalid combination of words.
    #[must_use]
    pub fn usage(message: &str) -> Self {
        CommandError::new(CommandProblem::Usage(message.to_owned()))
    }

    /// Marks the error as the simulator's own: docker may accept the line.
    pub(crate) fn of_simulator(self) -> Self {
        CommandError { is_limitation: true, ..self }
    }

    /// True if docker refuses the line too. False if only the simulator is known to refuse it.
    #[must_use]
    pub fn is_of_docker(&self) -> bool {
        match self.problem {
            CommandProblem::Shell(_)
            | CommandProblem::UnsupportedCommand(_)
            | CommandProblem::UnsupportedFlag(_) => false,
            CommandProblem::Empty
            | CommandProblem::UnclosedQuote
            | CommandProblem::UnknownCommand(_)
            | CommandProblem::UnknownFlag(_)
            | CommandProblem::BadValue { .. }
            | CommandProblem::Usage(_)
            | CommandProblem::StackFile(_) => !self.is_limitation,
        }
    }

    /// Sets the part of the line that the error is about.
    pub(crate) fn about(self, part: &str) -> Self {
        CommandError { part: part.to_owned(), ..self }
    }

    /// Sets the help on how to fix the error, without a translation.
    #[must_use]
    pub fn with_help(self, help: &str) -> Self {
        CommandError { help: help.to_owned(), hint: None, ..self }
    }

    /// Sets the help, and the key of its translations.
    pub(crate) fn with_hint(self, key: &'static str, help: &str) -> Self {
        self.with_variant(Hint { key, ..Hint::default() }, help)
    }

    /// Sets the help, and the hint that selects a variant of its translations.
    pub(crate) fn with_variant(self, hint: Hint, help: &str) -> Self {
        CommandError { hint: Some(Box::new(hint)), ..self.with_help(help) }
    }

    /// Sets a help that says what to write instead.
    pub(crate) fn suggesting(self, text: &str) -> Self {
        let hint = Some(Box::new(Hint { key: "shell-hint-use", kind: "", names: format!("`{text}`") }));
        CommandError { hint, ..self.with_help(&format!("use `{text}`")) }
    }

    /// Sets a help that offers the `known` names in place of a wrong one.
    pub(crate) fn offering(self, wrong: &str, known: &[&str], what: &str) -> Self {
        let hint = Some(Box::new(match crate::suggest::closest(wrong, known) {
            Some(name) => Hint { key: "shell-hint-use", kind: "", names: format!("`{name}`") },
            None => Hint { key: "shell-hint-names", kind: "", names: known.join(", ") },
        }));
        CommandError { hint, ..self.with_help(&crate::suggest::help(wrong, known.iter().copied(), what)) }
    }
}

impl fmt::Display for CommandError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.problem.fmt(f)
    }
}

impl std::error::Error for CommandError {}

impl fmt::Display for CommandProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CommandProblem::Empty => write!(f, "the command line is empty"),
            CommandProblem::UnclosedQuote => write!(f, "the command line has an unclosed quote"),
            CommandProblem::Shell('`') => write!(f, "shell syntax (a backquote) is not supported"),
            CommandProblem::Shell(sign) => {
                write!(f, "shell syntax (`{sign}`) is not supported")
            }
            CommandProblem::UnknownCommand(command) => write!(f, "docker has no command `{command}`"),
            CommandProblem::UnsupportedCommand(command) => write!(f, "`docker {command}` is not supported"),
            CommandProblem::UnknownFlag(flag) => write!(f, "unknown flag `{flag}`"),
            CommandProblem::UnsupportedFlag(flag) => write!(f, "the flag `{flag}` is not supported"),
            CommandProblem::BadValue { flag, value, .. } if value.is_empty() => {
                write!(f, "{flag} needs a value")
            }
            CommandProblem::BadValue { flag, value, reason } => {
                write!(f, "invalid value `{value}` for {flag}: {reason}")
            }
            CommandProblem::Usage(message) | CommandProblem::StackFile(message) => write!(f, "{message}"),
        }
    }
}
