//! The shell language is the same in the lab and in the command of a container.
use scenarios::ScenarioOptions;
use scenarios::lab::{Lab, PLAYGROUND, Printed};
use scenarios::shell::quote;
use stacks::Client;

const CASES: &str = include_str!("../../sim-core/shell/testdata/expressions.txt");

/// A lab with a swarm.
fn lab() -> Lab {
    let lab = Lab::new(PLAYGROUND, "playground", &ScenarioOptions::default(), &Client::without_files());
    let mut lab = lab.expect("it is correct");
    typed(&mut lab, "docker swarm init");
    lab
}

/// What lines print on both streams, and a line for each remark that a log is not known.
fn typed(lab: &mut Lab, lines: &str) -> String {
    let output = lab.enter(lines, &Client::without_files()).into_iter().flat_map(|exchange| exchange.output);
    let text = |piece| {
        if let Printed::Note("shell-logs-stuck" | "shell-logs-unknown", _) = piece {
            return "swarm-sim: not known\n".to_owned();
        }
        if let Printed::Out(text) | Printed::Error(text) = piece { text } else { String::new() }
    };
    output.map(text).collect()
}

/// The log of a container that runs a script. `shell` is an image with its program.
fn logged(mut lab: Lab, shell: &str, script: &str) -> String {
    let script = quote(&format!("{script}\nsleep infinity"));
    typed(&mut lab, &format!("docker service create -d --name it {shell} -c {script}; sleep 10"));
    typed(&mut lab, "docker service logs --raw it")
}

/// The scripts below a title of the table, each with its lines.
fn cases(title: &str) -> Vec<(String, String)> {
    let part = CASES.split("\n## ").find(|part| part.starts_with(title)).expect("the table has this part");
    let case = |text: &str| {
        let text = text.split("\n\n#").next().unwrap_or(text).trim_end().replace("\n> ", "\0") + "\n";
        let (script, lines) = text.split_once('\n').expect("it ends with a line break");
        (script.replace('\0', "\n"), lines.to_owned())
    };
    let cases: Vec<_> = part.split("\n$ ").skip(1).map(case).collect();
    assert!(cases.len() > 5, "{title}");
    cases
}

fn is_refusal(log: &str) -> bool {
    log.lines().any(|line| line.starts_with("swarm-sim: ") && line.contains("known"))
}

#[test]
fn scripts_print_what_real_shells_print() {
    let (lab, shells) = (lab(), ["debian bash", "alpine sh", "debian sh"]);
    for (title, count) in [("All", 3), ("Not dash", 2), ("Only bash", 1), ("Only the lab", 0)] {
        for (script, lines) in cases(title) {
            assert_eq!(typed(&mut lab.clone(), &script), lines, "in the lab: {script}");
            for shell in &shells[..count] {
                assert_eq!(logged(lab.clone(), shell, &script), lines, "in the log of {shell}: {script}");
            }
        }
    }
}

#[test]
fn a_missing_file_does_not_hide_the_others() {
    let printed = typed(&mut lab(), "echo a > g; { cat g none g; echo $?; cut -f1 none g; } 2>/dev/null");
    assert_eq!(printed, "a\na\n1\na\n");
}

#[test]
fn a_container_ends_when_its_command_does() {
    let lab = lab();
    for (command, state) in [
        ("sh -c 'sleep 0.5; exit 1'", "exit (1)"),
        ("sh -c 'sleep 1m; exit 2'", "exit (2)"),
        ("sh -c 'set -ex; echo start; sleep 2; false; sleep 1h'", "exit (1)"),
        ("sh -c 'exec sleep 5'", "Complete"),
        ("sh -c 'false; exit'", "exit (1)"),
        ("sh -c '[ 1 -eq 2 ] || exit 7'", "exit (7)"),
        ("sh -c 'for i in 1 2 3; do echo $i; sleep 1; done'", "Complete"),
        ("sh -c sleep 1000", "exit (1)"),
        ("/bin/false", "exit (1)"),
        ("bash -c 'trap \"exit 3\" ERR; false; exit 0'", "Running"),
        ("sh -c '[ -n \"$PATH\" ] || exit 1; sleep 1h'", "Running"),
    ] {
        let create = format!("docker service create -d --name it --restart-condition none alpine {command}");
        let printed = typed(&mut lab.clone(), &format!("{create}; sleep 70; docker service ps it"));
        assert!(printed.contains(state), "{command}: {printed}");
    }
}

#[test]
fn a_health_check_fails_with_its_command_or_by_its_timeout() {
    let lab = lab();
    // Three checks that hang take 21 s, and three that fail at once 15 s. The program then obeys the stop signal.
    for (check, states) in [
        ("/bin/false", ["Complete", "Complete"]),
        ("sleep 10", ["Starting", "Complete"]),
        ("sleep 1", ["Running", "Running"]),
    ] {
        let mut lab = lab.clone();
        let health = format!("--health-cmd '{check}' --health-interval 5s --health-timeout 2s");
        typed(
            &mut lab,
            &format!("docker service create -d --name it --restart-condition none {health} nginx"),
        );
        for state in states {
            let printed = typed(&mut lab, "sleep 19; docker service ps --format '{{.CurrentState}}' it");
            assert!(printed.starts_with(state), "{check}: {printed}");
        }
    }
}

#[test]
fn a_shell_refuses_the_extensions_that_it_may_lack() {
    let lab = lab();
    let of_bash = ["((1))", "cat <<< a", "echo `((1))`", "echo *** start ***"]
        .map(|script| ("alpine sh", script.to_owned()));
    let others = cases("Not dash").into_iter().map(|(script, _)| ("debian sh", script));
    for (shell, script) in others.chain(of_bash) {
        let log = logged(lab.clone(), shell, &script);
        assert!(is_refusal(&log), "in the log of {shell}: {script}: {log}");
    }
}

#[test]
fn sh_is_not_taken_for_bash() {
    let lab = lab();
    assert_eq!(logged(lab.clone(), "debian sh", "false; echo $(echo $?) $?"), "1 1\n");
    assert_eq!(logged(lab.clone(), "alpine sh", "trap 'exit 3' SIGTERM INT; echo $?"), "0\n");
    for script in ["x=1 :; echo $x", "a=2 eval 'echo $a'", "trap 'exit 3' SIGTERM; echo $?"] {
        assert!(is_refusal(&logged(lab.clone(), "debian sh", script)), "{script}");
    }
}

#[test]
fn the_other_scripts_of_the_table_are_refused() {
    let lab = lab();
    for (script, _) in cases("Refused") {
        let exchanges = lab.clone().enter(&script, &Client::without_files());
        assert!(exchanges.iter().any(|exchange| exchange.is_mistake), "in the lab: {script}");
        assert!(is_refusal(&logged(lab.clone(), "debian bash", &script)), "in the log: {script}");
    }
}

#[test]
fn what_is_not_understood_is_refused_in_both() {
    let deep = |open: &str, close: &str| format!("echo {}1{}", open.repeat(5_000), close.repeat(5_000));
    let lab = lab();
    for (script, error) in effort::rows([
        ("echo $((1/0))".to_owned(), "1/0: cannot calculate this"),
        ("echo $((08))".to_owned(), "08: cannot calculate this"),
        ("echo $((1<<2))".to_owned(), "1<<2: cannot calculate this"),
        ("echo $((9223372036854775807+1))".to_owned(), "cannot calculate this"),
        ("echo ${a%b}".to_owned(), "`${a%...}` is not supported"),
        ("echo a 3>b".to_owned(), "`3>` is not supported"),
        ("IFS=,; a=b,c; echo $a".to_owned(), "`IFS` is not supported"),
        ("[[ ab == a* ]]".to_owned(), "Usage: ["),
        ("printf %d a".to_owned(), "Usage: printf"),
        ("while true; do done".to_owned(), "unexpected token `done'"),
        ("a='eval $a'; eval $a".to_owned(), "maximum nesting depth"),
        (deep("$(", ")"), "maximum nesting depth"),
        (deep("${a:-", "}"), "maximum nesting depth"),
        (deep("$((", "))"), "maximum nesting depth"),
        (format!("echo $(({}1))", "- ".repeat(5_000)), "cannot calculate this"),
        (format!("echo {}", "{a,b}".repeat(40)), "maximum size of the words"),
        ("seq -9223372036854775808 9223372036854775807".to_owned(), "maximum number of commands"),
    ]) {
        let (printed, log) = (typed(&mut lab.clone(), &script), logged(lab.clone(), "debian bash", &script));
        assert!(printed.contains(error), "{script:.40}: {printed:.200}");
        assert!(log.starts_with("swarm-sim: ") && log.contains("known"), "{script:.40}: {log:.200}");
    }
    let long = format!("cat <<END\n{}\nEND", "a".repeat(4 << 20));
    assert!(typed(&mut lab.clone(), &long).contains("one statement or script of the lab shell is 4 MiB"));
}

#[test]
fn appending_keeps_what_a_file_beside_the_scenario_has() {
    let files = |_: &str| Ok(b"old".to_vec());
    let client = Client { folder: "/lab".to_owned(), files: &files, ..Client::without_files() };
    for line in [
        "printf a >> f; printf b >> f; test $(cat f) = oldab",
        "printf a | tee -a f; test $(cat f) = olda",
        "printf a > f; test $(cat f) = a",
        "printf a >> ../f; test $(cat ../f) = a",
    ] {
        assert_eq!(lab().enter(line, &client).last().map(|last| last.exit), Some(0), "{line}");
    }
}
