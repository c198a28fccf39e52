//! `learn --check` fails solutions that disarm the test, and passes right ones however they are named or encoded.
use std::fs;

use super::{learn, marks, own_mission, reads};
use crate::common::folder;

#[test]
fn a_solution_must_leave_the_nodes_and_settings_of_the_reference_solution() {
    let pin = "docker service update --constraint-add node.hostname==worker1 db";
    let additions = [
        "docker swarm update --task-history-limit 2",
        "docker service update --restart-condition on-failure --restart-delay 8s db",
        "docker node update --availability pause worker2; docker node update --availability active worker2",
        "ssh worker2 reboot",
        "ssh worker2 poweroff",
        "ssh worker2 docker swarm leave",
        "docker node update --availability pause worker2",
        "docker service update --restart-max-attempts 9 db",
        "docker service update --restart-delay 20s db",
        "docker swarm update --dispatcher-heartbeat 1h",
    ];
    let solutions = additions.map(|line| format!("{pin}\n{line}"));
    let (results, ran) = marks("a-partition", &solutions.each_ref().map(String::as_str));
    assert_eq!(results, [&["pass"; 4][..], &["FAIL"; 6]].concat(), "{}", ran.stdout);
    reads(
        &ran,
        &[
            "worker2, which has no power",
            "it has left the swarm",
            "must have the availability `active`, and has `pause`",
            "its restart attempts are limited",
            "waits 20 s before it replaces a task",
            "must stay at 5 s, and is 3600 s",
        ],
    );
}

#[test]
fn a_goal_can_free_each_aspect_and_its_other_right_solutions_count() {
    let folder = folder("learn-free");
    let lines = "docker service update --replicas 2 --restart-max-attempts 3 web; \
                 docker swarm update --dispatcher-heartbeat 9s; docker node update --availability pause worker2";
    fs::write(folder.join("solution.sh"), lines).expect("it can be written");
    let passes = |mission: String| {
        fs::write(folder.join("own.yaml"), mission).expect("it can be written");
        learn(&folder, &["own.yaml", "--check", "solution.sh"], "").code == 0
    };
    let freeing =
        |aspects: &str| own_mission().replace("\ngoal:\n", &format!("\ngoal:\n  free: [ {aspects} ]\n"));
    for aspects in
        effort::rows(["nodes, restart-policies", "nodes, swarm-settings", "restart-policies, swarm-settings"])
    {
        assert!(!passes(freeing(aspects)), "{aspects}");
    }
    assert!(passes(freeing("nodes, restart-policies, swarm-settings")));
    assert!(passes(format!("{}\nalso_right: [ \"{lines}\" ]\n", own_mission())));
}

#[test]
fn a_timer_that_outlasts_one_fault_fails_the_checks_themselves() {
    let folder = folder("learn-timers");
    for name in effort::rows(["a-partition", "data-stays-behind"]) {
        let mission = learn(&folder, &[name, "--print"], "").stdout;
        let freed = mission.replace("\ngoal:\n", "\ngoal:\n  free: [ swarm-settings ]\n");
        fs::write(folder.join("freed.yaml"), freed).expect("it can be written");
        let ran = learn(
            &folder,
            &["freed.yaml", "--goal"],
            "docker swarm update --dispatcher-heartbeat 60s; sleep 10",
        );
        assert_eq!(ran.code, 1, "{}", ran.stdout);
    }
}

#[test]
fn the_table_names_the_mission_and_comments_may_be_in_any_encoding() {
    let folder = folder("learn-right");
    let korean = b"# \xb0\xfa\xc1\xa6 1\r\ndocker service scale web=4 batch=0\r\n";
    let files: [(&str, &[u8]); 4] = [
        (
            "a-partition/with-constraints.sh",
            b"docker service update --constraint-add node.hostname==worker1 db",
        ),
        ("desired-state/cp949.sh", korean),
        ("desired-state/windows-1252.sh", b"docker service scale web=4 batch=0 # gr\xf6\xdfer\r\n"),
        ("stacks/ana-desired-state.sh", b"docker service scale web=4 batch=0"),
    ];
    for (name, bytes) in files {
        let path = folder.join("class").join(name);
        fs::create_dir_all(path.parent().expect("it has a folder")).expect("it can be made");
        fs::write(path, bytes).expect("it can be written");
    }
    let rows = [
        "solution mission result",
        "with-constraints.sh a-partition pass",
        "cp949.sh desired-state pass",
        "windows-1252.sh desired-state pass",
        "ana-desired-state.sh desired-state pass",
    ];
    reads(&learn(&folder, &["--check", "class"], ""), &rows);
}
