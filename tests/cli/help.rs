//! `--help` from outside.
use crate::common::{command, finish, folder, run};

/// The commands in the help of the program, each with its description if it has one there.
pub fn commands() -> Vec<(String, Option<String>)> {
    let mut help = command(&std::env::temp_dir(), &["--help"]);
    help.env("COLUMNS", "100");
    let help = finish(help).stdout;
    let (_, rest) = help.split_once("<COMMAND>\n").expect("the commands follow the usage");
    let (groups, _) = rest.split_once("\nOptions:").expect("the options follow the commands");
    let mut commands = Vec::new();
    // The questions about a stack stand between the commands, and begin with a capital.
    let is_question =
        |line: &str| line.strip_prefix("  ").is_some_and(|row| row.starts_with(char::is_uppercase));
    for line in groups.lines().filter(|line| !is_question(line)) {
        if let Some((name, about)) = line.strip_prefix("  ").and_then(|row| row.split_once(' ')) {
            commands.push((name.to_owned(), Some(about.trim().to_owned())));
        } else if let Some((_, names)) = line.split_once(": ") {
            commands.extend(names.split(',').map(|name| (name.trim().to_owned(), None)));
        }
    }
    commands
}

#[test]
fn the_help_of_a_command_begins_with_its_line_in_the_list_and_has_examples() {
    let folder = folder("help");
    let commands = commands();
    assert_eq!(commands.first().map(|(name, _)| name.as_str()), Some("new"));
    for (name, about) in commands {
        let help = run(&folder, &["help", &name]).stdout;
        assert!(about.is_none_or(|about| help.lines().next() == Some(&about)), "{name}");
        assert!(help.contains("\nExamples:\n  # "), "{help}");
    }
}

#[test]
fn the_help_fits_the_terminal() {
    let folder = folder("help-width");
    for columns in [60, 80] {
        let mut help = command(&folder, &["--help"]);
        help.env("COLUMNS", columns.to_string());
        let help = finish(help).stdout;
        assert!(help.lines().all(|line| line.len() <= columns), "{help}");
        assert!(!help.contains('\u{1b}'), "colours in a pipe: {help}");
    }
}

#[test]
fn the_help_of_ctl_lists_its_commands_without_a_server() {
    let help = run(&folder("help-ctl"), &["ctl", "--help"]);
    assert_eq!(help.code, 0, "{}", help.stderr);
    for line in daemon::CONTROL_HELP.lines() {
        assert!(help.stdout.contains(line), "{}", help.stdout);
    }
}
