//! `swarm-sim completions` and `swarm-sim man`.
use std::fs;

use crate::common::{files, folder, run};
use crate::help::commands;

#[test]
fn every_shell_gets_all_commands_with_their_options() {
    let folder = folder("completions");
    let commands = commands();
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        let script = run(&folder, &["completions", shell]);
        assert_eq!((script.code, script.stderr.as_str()), (0, ""), "{shell}");
        for word in commands.iter().map(|(name, _)| name.as_str()).chain(["no-advice", "compose-file"]) {
            assert!(script.stdout.contains(word), "{shell} lacks {word}");
        }
    }
    assert_eq!(run(&folder, &["completions", "cmd"]).code, 2);
}

#[cfg(target_os = "linux")]
#[test]
fn bash_completes_commands_options_and_names_of_the_library() {
    let folder = folder("completions-bash");
    fs::write(folder.join("script"), run(&folder, &["completions", "bash"]).stdout).expect("written");
    for (typed, completed) in
        [("surv", "survive"), ("run --expl", "--explain"), ("new --from quor", "quorum-lost")]
    {
        let press_tab = format!(
            "source ./script; COMP_WORDS=(swarm-sim {typed}); COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1)); \
             _swarm__sim swarm-sim \"${{COMP_WORDS[-1]}}\" \"${{COMP_WORDS[-2]}}\"; echo \"${{COMPREPLY[@]}}\""
        );
        let mut bash = std::process::Command::new("bash");
        bash.args(["-c", &press_tab]).current_dir(&folder);
        let bash = crate::common::finish(bash);
        assert_eq!(bash.stdout.trim(), completed, "{}", bash.stderr);
    }
}

#[test]
fn there_is_a_man_page_for_the_program_and_for_each_command() {
    let folder = folder("man");
    assert_eq!(run(&folder, &["man", "--out", "man/man1"]).code, 0);
    let page = |name: &str| {
        let text = fs::read_to_string(folder.join("man/man1").join(name)).expect("the page exists");
        text.rsplit_once(".\\\" swarm-sim receipt").expect("it ends with its receipt").0.to_owned()
    };
    let (program, commands) = (run(&folder, &["man"]).stdout, commands());
    assert_eq!(program, page("swarm-sim.1"));
    assert!(program.contains("\n.TH SWARM-SIM 1 ") && program.contains(".SH \"EXIT STATUS\""), "{program}");
    assert_eq!(files(&folder.join("man/man1")).len(), 1 + commands.len());
    for (name, _) in commands {
        assert!(program.contains(&format!("swarm\\-sim\\-{name}\\fR(1)")), "{name}");
        assert!(page(&format!("swarm-sim-{name}.1")).contains(".SH EXAMPLES"), "{name}");
    }
    let of_run = run(&folder, &["man", "run"]).stdout;
    assert!(of_run == page("swarm-sim-run.1") && of_run.contains("\\-\\-explain"), "{of_run}");
    let unknown = run(&folder, &["man", "rnu"]);
    assert!(unknown.code == 2 && unknown.stderr.contains("did you mean `run`?"), "{}", unknown.stderr);
}
