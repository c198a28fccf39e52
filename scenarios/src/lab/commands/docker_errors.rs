//! Reports a wrong docker command line in the words of the docker client, with a hint for someone at a prompt.
use super::super::job::Job;
use super::docker::Refusal;
use crate::docker::{self, CommandError, CommandProblem};
use crate::suggest;

/// The exit code of docker for a wrong flag.
const WRONG_USAGE: u8 = 125;

/// The last words of commands that are not simulated, each with the key of what to type instead.
const INSTEAD: [(&[&str], &str); 8] = [
    (&["context"], "shell-instead-context"),
    (&["events"], "shell-instead-journal"),
    (&["stats", "top", "cp", "diff", "export", "df"], "shell-instead-processes"),
    (&["pause", "unpause"], "shell-instead-pause"),
    (&["prune"], "shell-instead-prune"),
    (&["wait"], "shell-instead-wait"),
    (&["update"], "shell-instead-update"),
    (
        &["buildx", "builder", "commit", "history", "import", "load", "manifest", "save", "search", "trust"],
        "shell-instead-image",
    ),
];

impl Job<'_> {
    /// Prints docker's error for a command line that does not parse, and a hint. Returns the exit code.
    pub(super) fn docker_error(&mut self, refusal: &Refusal, words: &[String], has_input: bool) -> u8 {
        let Refusal { error, lacks_file } = refusal;
        let command = format!("docker {}", docker::command_words(words)).trim_end().to_owned();
        let problem = client_message(error, &command, words);
        let next = docker::next_words(words);
        let part = error.part.as_str();
        let next: Vec<&str> = next.iter().map(String::as_str).collect();
        let similar = similar_word(part, &next);
        let reads_input =
            !has_input && words.iter().any(|word| word == "-" || word == "-c-" || word.ends_with("=-"));
        let hint = match &error.problem {
            _ if *lacks_file => Some(("shell-no-file", "name", "")),
            CommandProblem::UnknownCommand(_) | CommandProblem::UnknownFlag(_) => {
                similar.map(|name| ("shell-did-you-mean", "name", name))
            }
            CommandProblem::UnsupportedCommand(_) => {
                let known = INSTEAD.iter().find(|(names, _)| names.contains(&part));
                Some((known.map_or("shell-docker-lacks", |(_, key)| key), "name", command.as_str()))
            }
            CommandProblem::UnsupportedFlag(_) if ["--context", "-c"].contains(&part) => {
                Some(("shell-instead-context", "name", ""))
            }
            CommandProblem::UnsupportedFlag(flag) => Some(("shell-flag-lacks", "name", flag.as_str())),
            CommandProblem::Usage(_) if docker::placeholder(words).as_ref() == Some(error) => {
                Some(("shell-placeholder", "name", part))
            }
            CommandProblem::Usage(_) | CommandProblem::StackFile(_) if reads_input => {
                Some(("shell-docker-input", "name", ""))
            }
            _ if error.help.is_empty() => None,
            _ if let Some(hint) = &error.hint => Some((hint.key, "names", hint.names.as_str())),
            CommandProblem::StackFile(_) | CommandProblem::BadValue { .. } | CommandProblem::Usage(_) => {
                Some(("shell-hint", "names", ""))
            }
            CommandProblem::Empty | CommandProblem::UnclosedQuote | CommandProblem::Shell(_) => None,
        };
        // The missing file may be on the user's own machine.
        if error.is_of_docker() && !lacks_file {
            self.report_mistake(&problem);
        } else {
            self.refuse(&problem);
        }
        if let Some((key, name, value)) = hint {
            let kind = error.hint.as_ref().map_or("", |hint| hint.kind);
            self.note(key, &[(name, value), ("kind", kind), ("hint", &error.help)]);
        }
        if matches!(error.problem, CommandProblem::UnknownFlag(_) | CommandProblem::BadValue { .. }) {
            WRONG_USAGE
        } else {
            1
        }
    }
}

/// The docker client's own message for an error. `command` is the known start of the line, such as `docker service create`.
fn client_message(error: &CommandError, command: &str, words: &[String]) -> String {
    let more = format!("\n\nRun '{command} --help' for more information");
    match &error.problem {
        CommandProblem::UnknownCommand(name) => format!("docker: unknown command: docker {name}{more}"),
        CommandProblem::UnknownFlag(flag) if flag.starts_with("--") => {
            format!("unknown flag: {flag}{more}")
        }
        CommandProblem::UnknownFlag(flag) => {
            // Docker shows the rest of a group of flags too.
            let letter = flag.trim_start_matches('-');
            let groups = words.iter().filter(|word| word.starts_with('-') && !word.starts_with("--"));
            let rest = groups.filter_map(|word| word.split_once(letter)).next().map_or("", |(_, rest)| rest);
            format!("unknown shorthand flag: '{letter}' in {flag}{rest}{more}")
        }
        CommandProblem::BadValue { flag, value, reason } if flag.starts_with('-') && !value.is_empty() => {
            format!("invalid argument \"{value}\" for \"{flag}\" flag: {reason}")
        }
        CommandProblem::StackFile(problem) => problem.clone(),
        CommandProblem::Empty
        | CommandProblem::UnclosedQuote
        | CommandProblem::Shell(_)
        | CommandProblem::UnsupportedCommand(_)
        | CommandProblem::UnsupportedFlag(_)
        | CommandProblem::BadValue { .. }
        | CommandProblem::Usage(_) => format!("docker: {}", error.problem),
    }
}

/// The flag or subcommand among `known` that was probably meant by `wrong`.
fn similar_word<'a>(wrong: &str, known: &[&'a str]) -> Option<&'a str> {
    let with_add = known.iter().find(|flag| flag.strip_prefix(wrong) == Some("-add"));
    let publish =
        known.iter().find(|flag| wrong == "--port" && ["--publish", "--publish-add"].contains(flag));
    with_add.or(publish).copied().or_else(|| suggest::closest(wrong, known))
}
