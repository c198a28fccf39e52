//! `--help` from outside.
use crate::common::{folder, run};

#[test]
fn the_help_of_a_command_begins_with_its_line_in_the_list_of_commands() {
    let folder = folder("help");
    let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let list = run(&folder, &["--help"]).stdout;
    let list = list.split("\n\n").find_map(|part| part.strip_prefix("Commands:\n")).expect("there is a list");
    let names = list.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    for name in names.filter(|name| !["", "help", "conform"].contains(name)) {
        let help = run(&folder, &[name, "--help"]).stdout;
        let (about, _) = help.split_once("\n\n").expect("the usage follows");
        assert!(words(list).contains(&format!("{name} {}", words(about))), "{name}: {about}");
    }
}
