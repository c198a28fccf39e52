//! `swarm-sim list`.
use scenarios::library;

use crate::common::{command, finish, folder, run};

fn words(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_whole_library_is_listed_by_topic_within_the_width_of_the_terminal() {
    let folder = folder("list");
    for columns in [40, 80, 200] {
        let mut list = command(&folder, &["list"]);
        list.env("COLUMNS", columns.to_string());
        let list = finish(list);
        assert_eq!(list.code, 0, "{}", list.stderr);
        assert!(list.stdout.starts_with("First steps\n  hello-scale-remove"), "{}", list.stdout);
        assert!(list.stdout.lines().all(|line| line.chars().count() <= columns), "{}", list.stdout);
        let listed = words(&list.stdout);
        for name in library::names() {
            let about = library::about(name).expect("every scenario has a description");
            assert!(listed.contains(&format!("{name} {}", words(&about))), "{name} in {columns} columns");
        }
    }
}

#[test]
fn words_are_searched_in_names_topics_and_descriptions() {
    let folder = folder("list-words");
    for (searched, found) in [
        (&["dnsrr"][..], "vip-or-dnsrr"),
        (&["RAFT"], "leader-failover"),
        (&["binpack"], "classic-strategies"),
        (&["leader", "disk"], "slow-disk-leader"),
    ] {
        let list = run(&folder, &[&["list"], searched].concat());
        assert!(list.code == 0 && list.stdout.contains(found), "{searched:?}: {}", list.stdout);
        assert!(
            !list.stdout.contains("First steps") && !list.stdout.contains("global-job"),
            "{}",
            list.stdout
        );
    }
    assert!(!run(&folder, &["list", "leader", "disk"]).stdout.contains("leader-failover"));
    assert!(run(&folder, &["list", "update"]).stdout.starts_with("Rolling updates"));
    let none = run(&folder, &["list", "nomad"]);
    assert_eq!((none.code, none.stdout.as_str()), (2, ""));
    assert!(none.stderr.contains("no built-in scenario mentions `nomad`"), "{}", none.stderr);
}

#[test]
fn a_command_without_its_scenario_points_to_the_list() {
    let folder = folder("list-hint");
    for name in ["run", "why", "sweep", "compare", "survive"] {
        let ran = run(&folder, &[name]);
        assert!(ran.code == 2 && ran.stderr.contains("`swarm-sim list`"), "{name}: {}", ran.stderr);
        let suggested: Vec<&str> =
            ran.stderr.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next()).collect();
        assert!(
            !suggested.is_empty() && suggested.iter().all(|name| library::text(name).is_some()),
            "{suggested:?}"
        );
    }
}
