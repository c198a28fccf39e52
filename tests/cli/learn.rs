//! `learn`: the course, a mission in a pipe, the solutions of a class, and a teacher's own mission.
mod levels;
mod marking;

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::path::Path;

use missions::course;
use reports::locale::Locale;
use serde_json::Value;

use crate::common::{ProgramOutput, command, finish, folder, run};

/// Runs `learn` with a text as its input.
fn learn(folder: &Path, arguments: &[&str], input: &str) -> ProgramOutput {
    fs::write(folder.join("input"), input).expect("the folder can be written to");
    let mut learn = command(folder, &[&["learn"], arguments].concat());
    learn.stdin(File::open(folder.join("input")).expect("it was written"));
    learn.env_remove("LC_ALL").env_remove("LC_MESSAGES").env("LANG", "C");
    finish(learn)
}

/// Asserts that an output has these parts in this order, however its lines are broken.
#[track_caller]
fn reads(ran: &ProgramOutput, parts: &[&str]) {
    let all = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut rest = all.as_str();
    for part in parts {
        let found = rest.split_once(part);
        rest = found.unwrap_or_else(|| panic!("no `{part}` in\n{}{}", ran.stdout, ran.stderr)).1;
    }
}

/// The mission of the manual.
fn own_mission() -> String {
    let page = fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/docs/reference/missions.md"))
        .expect("it exists");
    page.split("```yaml\n")
        .nth(1)
        .and_then(|rest| rest.split("```").next())
        .expect("it has a mission")
        .to_owned()
}

#[test]
fn each_mission_proves_its_answer_and_only_its_solution_reaches_the_goal() {
    let verify = |arguments: &[&str], missions: usize| {
        let ran = learn(&folder("learn-verify"), arguments, "");
        assert_eq!((ran.code, ran.stdout.lines().count()), (0, missions), "{}{}", ran.stdout, ran.stderr);
    };
    if effort::runs_all_named() {
        verify(&["--verify"], course::entries().count());
    } else {
        for name in effort::named(course::entries().map(|entry| entry.name)) {
            verify(&[name, "--verify"], 1);
        }
    }
}

#[test]
fn the_course_is_complete_in_every_language_and_no_letter_is_a_good_guess() {
    let mut rights = [0; 3];
    for entry in course::entries() {
        let mission = missions::Mission::parse(entry.text, entry.name);
        let mission = mission.unwrap_or_else(|errors| panic!("{errors}"));
        assert_eq!(
            (mission.name.as_str(), course::find(&entry.number.to_string())),
            (entry.name, Some(entry))
        );
        rights[mission.right] += 1;
    }
    for entry in effort::rows(course::entries()) {
        Locale::all().for_each(|locale| assert_eq!(entry.untranslated(locale), [""; 0]));
    }
    assert!(rights.iter().all(|count| (8..=11).contains(count)), "{rights:?}");
}

#[test]
fn each_mission_has_two_right_solutions_and_three_wrong_ones() {
    for entry in course::entries() {
        let mission = entry.mission(Locale::ENGLISH);
        let (right, wrong): (BTreeSet<_>, BTreeSet<_>) =
            (mission.solutions().collect(), mission.wrong_solutions().collect());
        assert!(right.len() >= 2 && wrong.len() >= 3, "{}", entry.name);
    }
}

#[test]
fn a_teacher_prints_the_answer_key_and_a_mission_to_adapt() {
    let folder = folder("learn-key");
    let key = learn(&folder, &["a-partition", "--answers"], "");
    reads(
        &key,
        &["a-partition: A node is cut off", "c) Two", "Solution 1:", "node.hostname==worker1", "Solution 2:"],
    );
    let names: Vec<&str> = course::entries().map(|entry| entry.name).collect();
    reads(&learn(&folder, &["--answers"], ""), &names);

    let copy = learn(&folder, &["a-partition", "--print"], "").stdout;
    fs::write(folder.join("mine.yaml"), copy.replace("db", "orders")).expect("it can be written");
    assert_eq!(learn(&folder, &["mine.yaml", "--verify"], "").code, 0);
    assert_eq!(learn(&folder, &["mine.yaml", "--print"], "").code, 2);
}

#[test]
fn marking_knows_real_ports_and_says_what_the_lab_did_not_understand() {
    let folder = folder("learn-marking");
    let ports = ["2377 proto tcp", "7946", "4789 proto udp"];
    let rules = ports.map(|port| format!("ufw allow from 172.31.0.0/24 to any port {port}")).join("; ");
    let narrow_rules = format!("for host in manager1 worker1 worker2; do ssh $host '{rules}'; done");
    for (name, lines) in [
        ("1/a-lone-container.sh", "docker service create --name blog -p 8081:8081 nginx"),
        ("2/sometimes-no-answer.sh", &narrow_rules),
        ("3/sometimes-no-answer.sh", "ssh worker2 iptables -I INPUT -p udp --dport 4789 -j ACCEPT"),
    ] {
        let path = folder.join("class").join(name);
        fs::create_dir_all(path.parent().expect("it has a folder")).expect("it can be made");
        fs::write(path, lines).expect("it can be written");
    }
    let ran = learn(&folder, &["--check", "class"], "");
    let rows = [
        "1/a-lone-container.sh a-lone-container FAIL",
        "2/sometimes-no-answer.sh sometimes-no-answer pass",
        "3/sometimes-no-answer.sh sometimes-no-answer unclear",
    ];
    reads(
        &ran,
        &[&rows[..], &["did not understand `ssh worker2 iptables", "may work on a real cluster"]].concat(),
    );

    let json = learn(&folder, &["--check", "class", "--format", "json"], "").stdout;
    let json: Value = serde_json::from_str(&json).expect("it is JSON");
    let count = |solution: usize| json["solutions"][solution]["not_understood"].as_array().map(Vec::len);
    assert_eq!([count(0), count(1), count(2)], [Some(0), Some(0), Some(1)]);
}

/// The results of `--check` for these solutions of a mission, and all that it prints.
fn marks(mission: &str, solutions: &[&str]) -> (Vec<String>, ProgramOutput) {
    let folder = folder(&format!("learn-marks-{mission}"));
    fs::create_dir_all(folder.join("class")).expect("it can be made");
    for (number, lines) in solutions.iter().enumerate() {
        fs::write(folder.join(format!("class/{number:02}.sh")), lines).expect("it can be written");
    }
    let ran = learn(&folder, &[mission, "--check", "class"], "");
    let rows = ran.stdout.lines().skip(1).take(solutions.len());
    (rows.filter_map(|row| Some(row.split_whitespace().nth(1)?.to_owned())).collect(), ran)
}

#[test]
fn what_docker_refuses_fails_and_what_only_the_lab_refuses_is_unclear() {
    let by_docker = [
        "docker service update --mode global web",
        "docker service update --constraint node.role==worker web",
        "docker service update -p 80:2368 web",
        "docker service update --restart-delay 1 web",
        "docker node drain worker1",
        "docker service scale web",
    ];
    let by_lab = [
        "docker network create --driver macvlan lan",
        "docker service update --mount-add type=image,source=nginx,target=/image web",
        "docker service update --credential-spec file://spec.json web",
        "docker stack deploy -c on-my-laptop.yml shop",
        "docker stats",
    ];
    let (results, _) = marks("who-knows-the-swarm", &[&by_docker[..], &by_lab].concat());
    assert_eq!(results, [&["FAIL"; 6][..], &["unclear"; 5]].concat());
}

#[test]
fn the_first_failed_docker_line_is_named_unless_the_goal_is_reached() {
    let create = "docker service create --name cache --replicas 2 --reserve-memory 3g cache";
    let solutions = [
        "docker service scale one=2\ndocker service scale two=2",
        &format!("docker service scale three=2\n{create}"),
    ];
    let (results, ran) = marks("where-tasks-go", &solutions);
    assert_eq!(results, ["FAIL", "pass"]);
    reads(&ran, &["The line `docker service scale one=2` failed with"]);
    assert_eq!(ran.stdout.matches("failed with").count(), 1, "{}", ran.stdout);
}

#[test]
fn a_solution_must_leave_the_services_of_the_reference_solution() {
    let create = "docker service create --name cache --replicas 2 --reserve-memory 3g";
    let solutions = [
        format!("{create} docker.io/library/cache"),
        format!("{create} --publish 6379:6379 cache"),
        format!("{create} nginx"),
        format!("{create} cache; docker service create --name try nginx"),
    ];
    let (results, ran) = marks("where-tasks-go", &solutions.each_ref().map(String::as_str));
    assert_eq!(results, ["pass", "pass", "FAIL", "FAIL"]);
    reads(
        &ran,
        &["cache must have the image `cache:latest`, and has `nginx:latest`", "try is not part of the goal"],
    );
}

#[test]
fn without_input_a_mission_is_printed_up_to_its_goal() {
    let folder = folder("learn-printed");
    for entry in effort::rows(course::entries()) {
        let ran = learn(&folder, &[&entry.number.to_string()], "");
        assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
        reads(&ran, &["Step 1 of", "Why The answer is:", "Goal"]);
        let (_, prose) = ran.stdout.rsplit_once("\nWhy\n").expect("it explains");
        for line in prose.lines() {
            assert!(line.chars().count() <= 80 && line.matches('`').count() % 2 == 0, "{line}");
        }
    }
}

#[test]
fn a_learner_predicts_fails_takes_a_hint_and_succeeds() {
    let lines =
        "a\ndocker service scale web=9\ncheck\nhint\nreset\ncheck\nshow\ndocker service update --force web\n";
    let ran = learn(&folder("learn-played"), &["a-node-dies"], lines);
    let position = course::entries().position(|entry| entry.name == "a-node-dies").expect("it exists") + 1;
    reads(
        &ran,
        &[
            "Mission",
            &format!("{position} of {}: A node dies", course::entries().count()),
            "manager1$ crash worker2",
            "You predicted “Until worker2 is back”. The answer is: About 20 seconds",
            "✗ web has three replicas, all on workers Fails in 20 of 20 runs.",
            "`docker service ls` shows 9/9 for web.",
            "Hint 1 of 3",
            "✓ web has three replicas",
            "Fails in 7 of 20 runs. With seed 0 and worker1, at",
            "Containers of web that actually run: 0.",
            "What happens",
            "Goal reached, with all 20 seeds.",
            "Next: swarm-sim learn a-partition",
        ],
    );
    assert!(ran.code == 0 && !ran.stdout.contains("Hint 2"));
}

#[test]
fn a_goal_under_kubernetes_says_what_was_seen_there_and_shows_both_runs() {
    let lines = "check\nshow\nkubernetes toleration: 10s\ncheck\nkubernetes toleration: 1m\n";
    let folder = folder("learn-kubernetes");
    let ran = learn(&folder, &["24", "--goal"], lines);
    reads(
        &ran,
        &[
            "✗ Six pods serve again within three minutes Fails in 20 of 20 runs.",
            "Under Kubernetes, web lacked a replica for 3",
            "✓ Only the dead node's pods",
            "Swarm Kubernetes",
            "NotReady",
            "✓ Six pods serve again",
            "Pods of web that Kubernetes created: 11.",
            "Goal reached, with all 20 seeds.",
        ],
    );
    assert_eq!(ran.code, 0);
    // The last hint promises one to two minutes.
    assert_eq!(learn(&folder, &["24", "--goal"], "kubernetes toleration: 2m").code, 0);
}

#[test]
fn wrong_figures_under_kubernetes_are_errors_or_flaws_of_the_mission() {
    let folder = folder("learn-figures");
    for (figures, code, problem) in effort::rows([
        ("service: web, created: 1", 0, "the steps show what they claim"),
        ("service: web, created: 2", 1, "Pods of web that Kubernetes created: 1."),
        ("service: wep, created: 1", 1, "has no `created` for wep"),
        ("service: web", 2, "nothing is checked here"),
        ("node: worker1, created: 1", 2, "`service`"),
        ("service: web, downtime: { min: 2s, max: 1s }", 2, "these bounds are empty"),
        ("service: web, created: 1s", 2, "write a whole number"),
    ]) {
        let step = format!("    view: loop\n    kubernetes: [ {{ {figures} }} ]\n");
        fs::write(folder.join("own.yaml"), own_mission().replace("    view: loop\n", &step))
            .expect("the folder can be written to");
        let ran = learn(&folder, &["own.yaml", "--verify"], "");
        assert!(ran.code == code && format!("{}{}", ran.stdout, ran.stderr).contains(problem), "{ran:?}");
    }
}

#[test]
fn the_test_waits_for_a_slow_learner_and_sees_what_they_broke_meanwhile() {
    let folder = folder("learn-slow");
    let drain = "docker node update --availability drain worker1\nsleep 200\n";
    let ran = learn(&folder, &["maintenance", "--goal"], drain);
    reads(
        &ran,
        &["✓ worker1 is drained", "✗ No request is lost", "requests (users) failed.", "✓ shop has one"],
    );
    assert_eq!(ran.code, 1);
    let careful = format!("docker service scale shop=2\ndokcer ps\n{drain}docker service scale shop=1\n");
    assert_eq!(learn(&folder, &["maintenance", "--goal"], &careful).code, 0);
    reads(
        &learn(&folder, &["maintenance", "--goal"], "sleep 3000\nsleep 3000"),
        &["cannot be tested", "3600"],
    );
    reads(
        &learn(&folder, &["maintenance", "--goal"], "docker-machine create extra"),
        &["with the hosts that"],
    );
}

#[test]
fn what_is_not_an_answer_or_a_mission_reveals_nothing() {
    let folder = folder("learn-mistakes");
    let ran = learn(&folder, &["1"], "x\n");
    assert!(ran.code == 2 && ran.stderr.contains("a, b, c") && !ran.stdout.contains("Step"), "{ran:?}");
    for (name, help) in [("secret", "did you mean `secrets`?"), ("99", "lists all"), ("mesh", "lists all")] {
        let ran = learn(&folder, &[name], "");
        assert!(ran.code == 2 && ran.stderr.contains(help), "{ran:?}");
    }
    learn(&folder, &["1", "--goal"], "save stolen\n");
    assert!(!folder.join("stolen").exists());
}

#[test]
fn korean_is_chosen_by_flag_or_environment_and_stays_chosen() {
    let folder = folder("learn-korean");
    let ran = learn(
        &folder,
        &["6", "--lang", "ko"],
        "b\ncheck\ndocker service update --restart-condition any --restart-delay 1s api",
    );
    reads(
        &ran,
        &[
            "컨테이너가 죽으면",
            "예측이 맞았습니다",
            "컨테이너는 2개입니다",
            "다음: swarm-sim learn a-node-dies --lang ko",
        ],
    );
    let mut list = command(&folder, &["learn"]);
    list.env_remove("LC_ALL").env_remove("LC_MESSAGES").env("LANG", "ko_KR.UTF-8");
    reads(&finish(list), &["스웜 만들기", "노드가 죽으면"]);
}

#[test]
fn missions_are_listed_by_position_and_found_by_their_released_numbers() {
    let folder = folder("learn-positions");
    let list = learn(&folder, &[], "");
    for (index, entry) in course::entries().enumerate() {
        reads(&list, &[&format!(" {}. {} ", index + 1, entry.name)]);
    }
    reads(&list, &["Read first, in ten minutes: swarm-sim open reconciliation"]);
    reads(&learn(&folder, &["13", "--goal"], ""), &["The number 13 stands for `form-a-swarm`"]);
    assert!(!learn(&folder, &["form-a-swarm", "--goal"], "").stdout.contains("The number"));
}

#[test]
fn printed_ids_are_right_answers() {
    let folder = folder("learn-ids");
    let goal = ["who-knows-the-swarm", "--goal"];
    let listed = learn(&folder, &goal, "docker node ls --format 'id={{.ID}}' --filter role=worker").stdout;
    let ids: Vec<&str> = listed.lines().filter_map(|line| line.strip_prefix("id=")).collect();
    let ran = learn(&folder, &goal, &format!("docker node promote {} {}", ids[0], &ids[1][..8]));
    reads(&ran, &["Goal reached"]);
    assert_eq!(learn(&folder, &goal, &format!("docker node promote {0} {0}", ids[0])).code, 1);
}

#[test]
fn a_broken_cluster_does_not_explain_itself() {
    let lines = "for i in 1 2 3 4; do curl --max-time 2 manager1:8080; done\nwhy curl-2\nwhy web\nquit\n";
    let ran = learn(&folder("learn-hidden"), &["sometimes-no-answer", "--goal"], lines);
    reads(&ran, &["curl: (28)", "why: in this mission, the cause is yours to find"]);
    assert!(!ran.stdout.contains("4789") && !ran.stdout.contains("`why"), "{}", ran.stdout);
}

#[test]
fn one_command_checks_all_missions_and_no_solution_ends_it() {
    let folder = folder("learn-all");
    let stack = "cat > a.yml <<E\nservices: { a: { image: a, deploy: { replicas: 900000 } } }\nE\ndocker stack deploy -c a.yml a";
    for (name, lines) in [
        ("ana/who-knows-the-swarm (1).sh", "docker node promote worker1 worker2"),
        ("ana/a-node-dies.sh", "docker service update --force web"),
        ("ana/notes.txt", "docker service ls"),
        ("a-node-dies/ben.sh", "docker service scale web=1000000"),
        ("a-node-dies/cem.sh", stack),
        ("a-node-dies/dan.sh", "for i in $(seq 500); do docker service create -d --replicas 600 a; done"),
    ] {
        let path = folder.join("class").join(name);
        fs::create_dir_all(path.parent().expect("it has a folder")).expect("it can be made");
        fs::write(path, lines).expect("it can be written");
    }
    let ran = learn(&folder, &["--check", "class"], "");
    let too_many = "FAIL 0/3 These lines ask for more than";
    let rows =
        ["ben.sh", too_many, "cem.sh", too_many, "dan.sh", too_many, "a-node-dies.sh a-node-dies pass 3/3"];
    let rest = [
        "notes.txt - FAIL 0/0 Its path names no mission",
        "(1).sh who-knows-the-swarm pass 3/3",
        "2 of 6 solutions",
    ];
    reads(&ran, &[&rows[..], &rest].concat());
    assert_eq!(ran.code, 1);
}

#[test]
fn a_teacher_writes_a_mission_and_checks_a_class() {
    let folder = folder("learn-class");
    fs::write(folder.join("own.yaml"), own_mission()).expect("it can be written");
    assert_eq!(learn(&folder, &["own.yaml", "--verify"], "").code, 0);
    fs::create_dir_all(folder.join("class/late")).expect("it can be made");
    let files: [(&str, &[u8]); 5] = [
        ("ana.sh", b"#!/bin/sh\r\ndocker service scale web=2\r\n"),
        ("ben.sh", b""),
        ("late/cem.sh", b"docker service scale web=3"),
        ("dan.png", b"\x89PNG\0"),
        (".DS_Store", b"\0"),
    ];
    files.iter().for_each(|(name, bytes)| {
        fs::write(folder.join("class").join(name), bytes).expect("it can be written")
    });
    let ran = learn(&folder, &["own.yaml", "--check", "class"], "");
    let rows = [
        "ana.sh pass 1/1",
        "ben.sh FAIL 0/1 One or two",
        "dan.png FAIL 0/1 The file is not text",
        "cem.sh FAIL",
    ];
    reads(
        &ran,
        &[&rows[..], &["Fails in 10 of 20 runs. With seed 0 and web.1", "1 of 4 solutions"]].concat(),
    );
    assert_eq!(ran.code, 1);
    assert_eq!(learn(&folder, &["own.yaml", "--check", "class/ana.sh"], "").code, 0);

    let json = learn(&folder, &["own.yaml", "--check", "class/ben.sh", "--format", "json"], "").stdout;
    let json: Value = serde_json::from_str(&json).expect("it is JSON");
    let scenario =
        json["solutions"][0]["checks"][0]["failure"]["scenario"].as_str().expect("the run is there");
    fs::write(folder.join("failed.yaml"), scenario).expect("it can be written");
    assert_eq!(run(&folder, &["run", "failed.yaml"]).code, 1);
}

#[test]
fn mistakes_in_a_mission_are_shown_in_its_own_file() {
    let (folder, mission) = (folder("learn-own"), own_mission());
    let changed = |old: &str, new: &str| {
        assert!(mission.contains(old), "{old}");
        fs::write(folder.join("own.yaml"), mission.replace(old, new)).expect("it can be written");
        let line = mission.lines().position(|line| line.contains(old)).unwrap_or_default() + 1;
        (learn(&folder, &["own.yaml", "--verify"], ""), line)
    };
    for (old, new, problem) in effort::rows([
        ("right: b", "right: c", "invalid answer `c`"),
        ("view: loop", "view: lop", "did you mean `loop`"),
        ("hints:", "hint:", "unknown key `hint`"),
        ("workers:", "wrokers:", "unknown key `wrokers`"),
        ("--publish", "--pubish", "--pubish"),
        ("service: web, alive", "service: wbe, alive", "unknown service `wbe`"),
        ("start, 30s", "start, 30", "30"),
        ("kill_task: \"${task}\"", "crash: worker9", "worker9"),
        ("sleep 1", "slep 1", "slep"),
        ("solution: docker", "solution: dokcer", "dokcer"),
    ]) {
        let (ran, line) = changed(old, new);
        let is_said = ran.stderr.contains(&format!("own.yaml:{line}:")) && ran.stderr.contains(problem);
        assert!(ran.code == 2 && is_said, "{new}: {}{}", ran.stdout, ran.stderr);
    }
    for (old, new, flaw) in effort::rows([
        ("curl: (7)", "Hello", "do not print what it claims"),
        ("scale web=2", "scale web=1", "The solution fails"),
        ("min: 1, max: 2", "max: 2", "doing nothing"),
        ("min: 1, max: 2", "min: 1", "This wrong solution reaches the goal"),
    ]) {
        let (ran, _) = changed(old, new);
        assert!(ran.code == 1 && ran.stdout.contains(flaw), "{new}: {}{}", ran.stdout, ran.stderr);
    }
}
