//! Completes clap's definition of the command line: commands in groups, examples and exit codes.
//!
//! `--help`, the man pages and the completion scripts are all made from [`command`].
mod pages;

use std::fmt::Write as _;

use clap::builder::{StyledStr, Styles};
use clap::{Command, CommandFactory};
use reports::wording::text::wrap;

pub(crate) use self::pages::{EXIT_CODES, Example, FIRST_EXAMPLES, GROUPS, Page, QUESTIONS};
use crate::arguments::Arguments;
use crate::output;

/// The name of the program.
pub(crate) const PROGRAM: &str = "swarm-sim";

const STYLES: Styles = Styles::styled();

/// The whole command line.
pub(crate) fn command() -> Command {
    let program = Arguments::command().mut_subcommands(|command| match page(command.get_name()) {
        Some(page) => command.after_help(page_end(page)),
        None => command,
    });
    // Clap cannot put commands under several headings, so they are part of the template.
    let header = STYLES.get_header();
    let template = format!(
        "{{about}}\n\n{{usage-heading}} {{usage}}\n\n{}{}\n{}\n{header}Options:{header:#}\n{{options}}{{after-help}}",
        described_commands(&program),
        questions(),
        named_commands()
    );
    program.help_template(template).after_help(program_end())
}

/// What the help of a command has beyond its arguments.
pub(crate) fn page(command: &str) -> Option<&'static Page> {
    GROUPS.iter().flat_map(|group| group.commands).find(|page| page.command == command)
}

/// The line that describes a command.
pub(crate) fn about(command: &Command) -> String {
    command.get_about().map(StyledStr::to_string).unwrap_or_default()
}

/// The questions about a stack. They follow the last described group, whose commands answer them.
fn questions() -> String {
    let literal = STYLES.get_literal();
    let width = QUESTIONS.iter().map(|(question, _)| question.len()).max().unwrap_or_default();
    let short = |line: &'static str| line.trim_start_matches(PROGRAM).trim_start();
    let fits = QUESTIONS.iter().all(|(_, line)| 2 + width + 2 + short(line).len() <= output::width());
    let mut text = String::new();
    for (question, line) in QUESTIONS {
        let line = short(line);
        let _ = match fits {
            true => writeln!(text, "  {question:width$}  {literal}{line}{literal:#}"),
            false => writeln!(text, "  {question}\n    {literal}{line}{literal:#}"),
        };
    }
    text
}

/// A line for each group whose commands are only named.
fn named_commands() -> String {
    let header = STYLES.get_header();
    let literal = STYLES.get_literal();
    let groups = || GROUPS.iter().filter(|group| !group.is_described);
    let width = groups().map(|group| group.title.len()).max().unwrap_or_default();
    let mut text = String::new();
    for group in groups() {
        let names: Vec<&str> = group.commands.iter().map(|page| page.command).collect();
        let gap = " ".repeat(width - group.title.len());
        let _ = writeln!(
            text,
            "{header}{}:{header:#}{gap}  {literal}{}{literal:#}",
            group.title,
            names.join(", ")
        );
    }
    text
}

fn described_commands(program: &Command) -> String {
    let header = STYLES.get_header();
    let literal = STYLES.get_literal();
    let groups = || GROUPS.iter().filter(|group| group.is_described);
    let name_width =
        groups().flat_map(|group| group.commands).map(|page| page.command.len()).max().unwrap_or_default();
    let indent = 2 + name_width + 2;
    let about_width = output::width().saturating_sub(indent);
    let mut text = String::new();
    for group in groups() {
        let _ = writeln!(text, "{header}{}:{header:#}", group.title);
        for command in group.commands.iter().filter_map(|page| program.find_subcommand(page.command)) {
            let name = command.get_name();
            let about = wrap(&about(command), about_width, 0).join(&format!("\n{}", " ".repeat(indent)));
            let _ = writeln!(text, "  {literal}{name:name_width$}{literal:#}  {about}");
        }
        text.push('\n');
    }
    text
}

/// What follows the options of the program.
fn program_end() -> String {
    let header = STYLES.get_header();
    let mut text = examples(FIRST_EXAMPLES);
    let _ = writeln!(text, "\n{header}Exit codes:{header:#}");
    for (code, meaning) in EXIT_CODES {
        let _ = writeln!(text, "  {code:<3}  {meaning}");
    }
    text + "\n`swarm-sim help COMMAND` shows the options and examples of a command."
}

/// What follows the options of a command.
fn page_end(page: &Page) -> String {
    let header = STYLES.get_header();
    let mut text = String::new();
    if let Some(table) = page.commands {
        let _ = writeln!(text, "{header}Commands:{header:#}");
        text.extend(table.lines().map(|line| format!("  {line}\n")));
        text.push('\n');
    }
    text + &examples(page.examples)
}

fn examples(examples: &[Example]) -> String {
    let header = STYLES.get_header();
    let literal = STYLES.get_literal();
    let mut text = format!("{header}Examples:{header:#}\n");
    for (purpose, line) in examples {
        let _ = writeln!(text, "  # {purpose}\n  {literal}{line}{literal:#}");
    }
    text
}

#[cfg(test)]
mod tests {
    use clap::FromArgMatches;

    use super::*;

    #[test]
    fn the_definition_of_the_arguments_is_consistent() {
        let mut program = command();
        program.build();
        program.debug_assert();
    }

    #[test]
    fn every_command_is_in_exactly_one_group() {
        let program = command();
        let mut defined: Vec<&str> = program.get_subcommands().map(Command::get_name).collect();
        let mut grouped: Vec<&str> =
            GROUPS.iter().flat_map(|group| group.commands).map(|page| page.command).collect();
        defined.sort_unstable();
        grouped.sort_unstable();
        assert_eq!(defined, grouped);
    }

    /// Parses the call of the program at a place in a line for the shell, and returns its command.
    fn parse(line: &str, start: usize) -> String {
        let call = &line[start..];
        let call = call.split(['|', '>', ')']).next().expect("a split has a first part");
        let matches = command().try_get_matches_from(call.split_whitespace());
        let matches = matches.unwrap_or_else(|error| panic!("{line}\n{error}"));
        Arguments::from_arg_matches(&matches).unwrap_or_else(|error| panic!("{line}\n{error}"));
        matches.subcommand_name().expect("a command is required").to_owned()
    }

    /// The commands of all calls of the program in an example.
    fn commands(line: &str) -> Vec<String> {
        line.match_indices(&format!("{PROGRAM} ")).map(|(start, _)| parse(line, start)).collect()
    }

    #[test]
    fn every_command_has_examples_that_the_parser_accepts() {
        for page in GROUPS.iter().flat_map(|group| group.commands) {
            assert!(!page.examples.is_empty(), "{} has no example", page.command);
            for (_, line) in page.examples {
                assert!(commands(line).iter().any(|command| command == page.command), "{line}");
            }
        }
        for (_, line) in QUESTIONS.iter().chain(FIRST_EXAMPLES) {
            assert!(!commands(line).is_empty(), "{line}");
        }
    }

    #[test]
    fn no_example_is_wrapped_in_a_terminal_of_80_columns() {
        let pages = GROUPS.iter().flat_map(|group| group.commands);
        for (purpose, line) in pages.flat_map(|page| page.examples).chain(FIRST_EXAMPLES) {
            assert!(purpose.len() <= 76 && line.len() <= 78, "{purpose}\n{line}");
        }
    }
}
