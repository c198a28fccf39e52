//! `--help` from outside.
use crate::common::{command, finish, folder, run};

/// The commands in the help of the program, each with its description.
pub fn commands() -> Vec<(String, String)> {
    let mut help = command(&std::env::temp_dir(), &["--help"]);
    help.env("COLUMNS", "100");
    let help = finish(help).stdout;
    let (groups, _) = help.split_once("\nOptions:").expect("the options follow the commands");
    let rows = groups.lines().filter_map(|line| line.strip_prefix("  ")?.split_once(' '));
    rows.map(|(name, about)| (name.to_owned(), about.trim().to_owned())).collect()
}

#[test]
fn the_help_of_a_command_begins_with_its_line_in_the_list_and_has_examples() {
    let folder = folder("help");
    let commands = commands();
    assert_eq!(commands.first().map(|(name, _)| name.as_str()), Some("learn"));
    for (name, about) in commands {
        let help = run(&folder, &["help", &name]).stdout;
        assert_eq!(help.lines().next(), Some(about.as_str()), "{name}");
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
