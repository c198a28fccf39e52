//! Shell quoting: splits a command line into words, and quotes a word for one.
//!
//! There is no shell: variables, pipes and further commands are rejected, so that a pasted line is never misread.
mod hints;

use shell::{SplitError, assignment};

use self::hints::shell_error;
pub use self::hints::substitution_hint;
use crate::error::{CommandError, CommandProblem};

/// The rest of a line after `docker` or `sudo docker`.
pub(crate) fn after_docker(line: &str) -> Option<&str> {
    let word = |line: &str, word: &str| {
        let rest = line.strip_prefix(word)?;
        (rest.is_empty() || rest.starts_with(char::is_whitespace))
            .then(|| line.len() - rest.trim_start().len())
    };
    let line = word(line, "sudo").map_or(line, |end| &line[end..]);
    word(line, "docker").map(|end| &line[end..])
}

/// Quotes a word for a POSIX shell and for the command lines of scenarios. A word without special characters stays as it
/// is.
#[must_use]
pub fn quote(word: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_./:=,@+".contains(c);
    match !word.is_empty() && word.chars().all(is_plain) {
        true => word.to_owned(),
        false => format!("'{}'", word.replace('\'', r"'\''")),
    }
}

/// Quotes a word of a command that is printed for the user's shell. One with control characters is written as `$'...'`,
/// which the command lines of scenarios do not have.
#[must_use]
pub fn quote_for_terminal(word: &str) -> String {
    if word.contains(char::is_control) {
        format!("$'{}'", word.as_bytes().escape_ascii())
    } else {
        quote(word)
    }
}

/// The words of a line.
pub(crate) fn split(line: &str) -> Result<Vec<String>, CommandError> {
    let words = shell::split(line).map_err(|wrong| match wrong {
        SplitError::UnclosedQuote => {
            CommandError::new(CommandProblem::UnclosedQuote).with_help("add the matching ' or \"")
        }
        SplitError::Metacharacter(at, '\\') if at + 1 < line.len() => broken_line(),
        SplitError::Metacharacter(at, sign) => shell_error(&line[..at], sign, &line[at + sign.len_utf8()..]),
    })?;
    if words.is_empty() { Err(empty()) } else { Ok(words) }
}

/// Removes leading variable assignments such as `TAG=1.5`, and `docker` after them.
pub(crate) fn without_variables(mut words: Vec<String>) -> (Vec<(String, String)>, Vec<String>) {
    let variables: Vec<_> = words.iter().map_while(|word| assignment(word)).collect();
    words.drain(..variables.len());
    if !variables.is_empty() && words.first().is_some_and(|word| word == "docker") {
        words.remove(0);
    }
    (variables, words)
}

/// The error for a line without a command.
pub(crate) fn empty() -> CommandError {
    CommandError::new(CommandProblem::Empty).with_help("write a command, such as `service ls`")
}

/// A backslash that ended a line before YAML joined the lines.
fn broken_line() -> CommandError {
    let help = "write the command in a `|` block (`docker: |`), or leave out the backslash";
    CommandError::usage("this backslash is not at the end of a line").about("\\").with_help(help)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn words(line: &str) -> Vec<String> {
        split(line).expect("a good line")
    }

    #[test]
    fn words_are_those_of_a_shell() {
        assert_eq!(words(r#"a  'b c' "d e"f \g"#), ["a", "b c", "d ef", "g"]);
        assert_eq!(words(r#"--constraint 'node.role != manager'"#), ["--constraint", "node.role != manager"]);
        assert_eq!(words(r#"a "" ''"#), ["a", "", ""]);
        assert_eq!(words(r#""a\"b\\c\d" '\'"#), [r#"a"b\c\d"#, r"\"]);
        assert_eq!(words("a#b"), ["a#b"]);
    }

    #[test]
    fn what_only_a_shell_can_do_is_refused() {
        for line in ["service ls ; node ls", "service ls | wc", "a > b", "a $(b)", "a # b", "a &", r"a \"] {
            assert!(
                matches!(split(line), Err(CommandError { problem: CommandProblem::Shell(_), .. })),
                "{line}"
            );
        }
        assert_eq!(split("a 'b").map_err(|error| error.problem), Err(CommandProblem::UnclosedQuote));
        assert_eq!(split("a \"b\\").map_err(|error| error.problem), Err(CommandProblem::UnclosedQuote));
        assert_eq!(split("  ").map_err(|error| error.problem), Err(CommandProblem::Empty));
    }

    proptest! {
        #[test]
        fn quoted_words_come_back(words in proptest::collection::vec("[a-z$# ;|'\n\"\\\\]{0,8}|.{0,4}", 1..5)) {
            let line = words.iter().map(|word| quote(word)).collect::<Vec<_>>().join(" ");
            prop_assert_eq!(split(&line).expect("quoted"), words);
        }

        #[test]
        fn no_line_makes_it_panic(line in ".{0,80}") {
            let _ = split(&line);
        }
    }
}
