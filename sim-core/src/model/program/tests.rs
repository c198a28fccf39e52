use super::*;

const WINDOW: Window =
    Window { since: SimTime::ZERO, until: SimTime::from_secs(15), lines: 100, steps: 100_000 };

fn printed(shell: &str, script: &str, window: Window) -> Printed {
    let program = Program {
        command: [shell, "-c", script].map(str::to_owned).into(),
        hostname: "box".to_owned(),
        env: vec!["WHO=you  two".to_owned()],
        services: vec![("db".to_owned(), Ipv4Addr::new(10, 0, 1, 2))],
        ..Program::default()
    };
    program.printed("alpine", SimTime::from_secs(10), window)
}

/// The lines, each after its second.
fn transcript(printed: &Printed) -> String {
    let lines = printed.lines.iter().map(|(at, line)| format!("{} {line}", at.as_nanos() / 1_000_000_000));
    lines.collect::<Vec<_>>().join("|")
}

#[test]
fn scripts_print_what_a_shell_prints() {
    for (script, lines) in [
        ("while true; do echo hello world; sleep 3; done", "10 hello world|13 hello world"),
        (
            "while :\ndo\n  echo \"$(hostname): `date +%T`\" # now\n  sleep 4s\ndone",
            "10 box: 00:00:10|14 box: 00:00:14",
        ),
        ("while sleep 5; do date; done", "15 Thu Jan  1 00:00:15 UTC 2026"),
        ("i=0; while true; do i=$((i+1)); echo \"n $i\"; sleep 2.5; done", "10 n 1|12 n 2|15 n 3"),
        ("while [ ${i:-0} -lt 2 ]; do echo $((i++)); done; echo end", "10 0|10 1|10 end"),
        ("i=5; until [ $i -eq 7 ]; do i=`expr $i + 1`; let n+=i; done; echo $n", "10 13"),
        ("for i in $(seq 1 3); do [ $i = 2 ] && continue; printf '%s-%d\\n' a $i; done", "10 a-1|10 a-3"),
        ("for i in {1..2}; do echo $i; done; for ((i=0;i<2;i++)); do echo $i; done", "10 1|10 2|10 0|10 1"),
        ("echo $WHO \"$WHO\" '$WHO' \\$WHO ${HOSTNAME}x", "10 you two you  two $WHO $WHO boxx"),
        ("echo a > /tmp/a; echo b >&2; echo -n c; echo d 2>/dev/null", "10 b|10 cd"),
        ("if false; then echo a; elif true; then echo b; else echo c; fi; exit; echo d", "10 b"),
        ("set -e; false || echo a; false; echo b", "10 a"),
        ("echo ready && sleep infinity; echo never", "10 ready"),
    ] {
        assert_eq!(transcript(&printed("bash", script, WINDOW)), lines, "{script}");
    }
    assert_eq!(transcript(&printed("sh", "echo {1..2}", WINDOW)), "10 {1..2}");
}

#[test]
fn ping_answers_for_the_internet_and_for_virtual_addresses() {
    let lines = transcript(&printed("sh", "ping -c 2 db", WINDOW));
    assert!(
        lines.starts_with("10 PING db (10.0.1.2): 56 data bytes|10 64 bytes from 10.0.1.2: seq=0 ttl=64")
    );
    assert!(lines.contains("|11 2 packets transmitted, 2 packets received, 0% packet loss|"), "{lines}");
    assert_eq!(printed("sh", "ping docker.com", WINDOW).lines.len(), 7);
    for name in ["worker1", "tasks.db", "10.0.1.9", "db.back"] {
        let ending = printed("sh", &format!("ping {name}"), WINDOW).ending;
        assert_eq!(ending, Ending::Unknown(format!("`ping {name}`")));
    }
}

#[test]
fn rounds_that_are_left_out_change_no_line() {
    let all = Window { until: SimTime::from_secs(500), lines: usize::MAX, ..WINDOW };
    for script in [
        "ping 8.8.8.8",
        "while true; do date; sleep 2; echo b; sleep 1; done",
        "while true; do echo $RANDOM; sleep $((RANDOM % 3 + 1)); done",
        "while [ $(date +%M) != 05 ]; do echo a; sleep 1; done",
    ] {
        let whole = Vec::from(printed("sh", script, all).lines);
        let tail = printed("sh", script, Window { lines: 3, ..all });
        assert!(tail.is_cut && tail.lines == &whole[whole.len() - 3..], "{script}");
        let since = SimTime::from_secs(200);
        let late: Vec<_> = whole.iter().filter(|(at, _)| *at >= since).cloned().collect();
        assert_eq!(printed("sh", script, Window { since, ..all }).lines, late, "{script}");
    }
}

#[test]
fn the_work_is_bounded() {
    let year = Window { until: SimTime::from_secs(365 * 86_400), lines: 1, ..WINDOW };
    let last = printed("sh", "while true; do date +%F; sleep 1; done", year);
    assert_eq!(transcript(&last), "31536000 2027-01-01");
    for script in ["while true; do echo a; done", "a=a; while true; do a=$a$a; done", "seq 9000000000000"] {
        assert_eq!(printed("sh", script, year).ending, Ending::TooLong, "{script}");
    }
    let deep = ["$(".repeat(9_999), format!("echo $(({}", "(".repeat(9_999)), "! ".repeat(999) + "true"];
    let wrong = [
        "export a='sh -c \"$a\"'; sh -c \"$a\"",
        "ping 8.8.8.8 | cat",
        "echo 'a",
        "trap 'echo bye' EXIT",
        "while true; do",
        "echo $((1/0))",
    ];
    for script in deep.iter().map(String::as_str).chain(wrong) {
        let roomy = Window { steps: 1_000_000, ..WINDOW };
        assert!(matches!(printed("sh", script, roomy).ending, Ending::Unknown(_)), "{script:.40}");
    }
}
