//! `swarm-sim why` from outside.
mod conclusions;
mod record;

use std::fs;
use std::path::Path;

use crate::common::as_typed::run;
use crate::common::{ProgramOutput, files, folder, scenario};
use expect_test::expect_file;

/// Runs `why` for the scenario in which a node crashes during an update.
fn ask(name: &str, words: &[&str]) -> ProgramOutput {
    let folder = folder(name);
    fs::write(folder.join("update.yaml"), include_str!("../testdata/why/update.yaml")).expect("written");
    run(&folder, &[&["why", "update.yaml"], words].concat())
}

fn answer(name: &str, words: &[&str]) -> String {
    let ran = ask(name, words);
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    ran.stdout
}

#[test]
fn a_task_names_the_fault_behind_the_fault_of_its_predecessor() {
    let text = answer("why-task", &["web.2"]);
    expect_file!["../testdata/why/task.txt"].assert_eq(&text);
}

#[test]
fn a_task_that_loses_its_node_during_the_restart_delay_is_replaced_because_of_that_node() {
    let folder = folder("why-postponed");
    let losses = [
        ("{ at: 33s, fault: { crash: w2 } }", "the crash of w2"),
        ("{ at: 44s, docker: node update --availability drain w2 }", "--availability drain w2"),
    ];
    for (loss, reason) in losses {
        let text = format!(
            "name: two\nseed: 3\ncluster: {{ managers: [m1], workers: [w1, w2, w3], settings: {{ ties: by-id }} }}\nuntil: 120s\ntimeline:
  - {{ at: 0s, docker: service create --name web --constraint node.role==worker nginx }}
  - {{ at: 30s, fault: {{ crash: w1 }} }}
  - {loss}\n"
        );
        fs::write(folder.join("two.yaml"), text).expect("the file can be written");
        let why = |task| run(&folder, &["why", "two.yaml", task]).stdout;
        let line = |text: &str, start| text.lines().find(|line| line.contains(start)).expect(text).to_owned();
        let (second, third) = (why("web.1#2"), why("web.1#3"));
        assert!(line(&second, "web.1#2 was created at 42.").contains("the crash of w1"), "{second}");
        assert!(line(&second, "web.1#2 was told to stop at 47.").contains(reason), "{second}");
        assert!(line(&third, "web.1#3 was created at 47.").contains(reason), "{third}");
        assert!(!third.contains("the crash of w1"), "{third}");
    }
}

#[test]
fn a_task_that_never_ran_did_not_stop() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/testdata/story/never-ran.yaml");
    // The name refers to the newer task; the older one is found by its id.
    let ran = run(&folder("why-never-ran"), &["why", file, "sjqxz67w88j6"]);
    let (why, _) = ran.stdout.split_once("\n\nRight now").expect("it is kept as history");
    expect_test::expect![[r#"
        web.1#1, task sjqxz67w88j6vswvhzl594u88 at 60 s
        one of 2 tasks named web.1; see also web.1#2

        In short
          web.1#1 ended without ever running at 30.053 s, because of the command `docker service update --detach --force web` on manager-1 at 30 s

        Why
          web.1#1 was created at 0.001 s, because of the command `docker service create --detach --name web --constraint node.labels.x==1 app` on manager-1 at 0 s
          web.1#1 was told to stop at 30.002 s, because of the command `docker service update --detach --force web` on manager-1 at 30 s
          web.1#1 ended without ever running at 30.053 s, because of the command `docker service update --detach --force web` on manager-1 at 30 s
          `swarm-sim run` with `--explain web.1` shows how the scheduler rated each node"#]]
    .assert_eq(why);
}

#[test]
fn tasks_of_one_name_are_told_apart_and_what_one_did_by_itself_ends_the_chain() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testdata/story");
    let mut text = String::new();
    for (task, at) in [("web.1", "10.5s"), ("web.1", "55s"), ("web", "64s"), ("web.3", "80s")] {
        let ran = run(&folder, &["why", "failing-update.yaml", task, "--at", at]);
        let (why, _) = ran.stdout.split_once("\n\nRight now").expect("something is waited for");
        text.push_str(&format!("{why}\n\n"));
    }
    expect_file!["../testdata/why/same-name.txt"].assert_eq(&text);
}

/// SCH-088: a task that the scheduler dropped waits for more than a node.
#[test]
fn a_task_that_was_given_up_says_what_gets_it_out() {
    let ran = run(&folder("why-given-up"), &["why", "scaling-forgets-waiting-tasks", "web.5", "--at", "45s"]);
    let now = ran.stdout.split("\n\n").find(|part| part.starts_with("Right now"));
    expect_test::expect![[r#"
        Right now
          web.5 found no node, and the scheduler dropped it because its service had a newer spec: it waits until `docker service update --force` replaces it or another leader takes over"#]]
    .assert_eq(now.expect("the section is there"));
}

#[test]
fn a_full_network_explains_tasks_without_a_node_and_tasks_on_a_node() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/testdata/why/full-network.yaml");
    let now = |task, at| {
        let ran = run(&folder("why-full-network"), &["why", file, task, "--at", at]);
        let now = ran.stdout.split("\n\n").find_map(|part| part.strip_prefix("Right now\n"));
        now.expect("the section is there").trim().to_owned()
    };
    assert_eq!(now("wiki.2", "20s"), "wiki.2 has waited since 10.003 s for a free address on small");
    assert_eq!(
        now("shop.1", "50s"),
        "shop.1#2 waits until m1 has an address on small, and is rejected after 30 s without one"
    );
}

#[test]
fn a_service_says_what_its_update_waits_for_at_that_time() {
    let mut text = String::new();
    for at in ["20.001s", "21s", "25s", "60s", "102s", "240s"] {
        let output = answer("why-service", &["web", "--at", at]);
        let (summary, _history) = output.split_once("\nWhat happened\n").expect("there is a history");
        text.push_str(summary);
        text.push('\n');
    }
    expect_file!["../testdata/why/service.txt"].assert_eq(&text);
}

#[test]
fn a_task_that_is_not_replaced_names_the_rule_and_its_client_waits_in_vain() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/testdata/why/gives-up.yaml");
    let mut text = String::new();
    for subject in ["api", "api.1", "run"] {
        let ran = run(&folder("why-gives-up"), &["why", file, subject]);
        let (summary, _history) = ran.stdout.split_once("\nWhat happened\n").expect("there is a history");
        text.push_str(summary);
        text.push('\n');
    }
    expect_file!["../testdata/why/gives-up.txt"].assert_eq(&text);
}

#[test]
fn a_node_tells_of_its_host_too() {
    expect_file!["../testdata/why/node.txt"].assert_eq(&answer("why-node", &["worker-2"]));
}

#[test]
fn a_command_tells_its_answer_and_what_followed() {
    let text = answer("why-command", &["up"]) + &answer("why-command", &["typo"]);
    expect_file!["../testdata/why/command.txt"].assert_eq(&text);
}

#[test]
fn a_command_says_how_its_client_ended_that_waited() {
    let folder = folder("why-client");
    let scenario = "name: client\ncluster: { managers: 1 }\nimages: { \"app:2\": { exit: { code: 1, after: 1s } } }\n\
        timeline:\n  - { at: 0s, docker: \"service create --name app app:1\" }\n  \
        - { at: 30s, id: up, docker: \"service update --image app:2 app\" }\n";
    fs::write(folder.join("client.yaml"), scenario).expect("the file can be written");
    let ran = run(&folder, &["why", "client.yaml", "up"]);
    let answers: Vec<&str> =
        ran.stdout.lines().filter(|line| line.contains("answered")).map(str::trim).collect();
    expect_test::expect![[r#"
        it was answered at 30 s, after 0.000 s; its client waited until 32.8 s and failed with exit code 1: service update paused: update paused due to failure or early termination of task j0bm7yapoy7h41k1xss96ab2w
        30.000 s  command "up" is answered after 0.000 s; its client waited until 32.8 s and failed with exit code 1: service update paused: update paused due to failure or early termination of task j0bm7yapoy7h41k1xss96ab2w"#]].assert_eq(&answers.join("\n"));
}

#[test]
fn an_update_says_how_many_slots_it_takes_at_a_time() {
    let folder = folder("why-parallel");
    let scenario = "name: parallel\ncluster: { managers: 1 }\ntimeline:\n  \
        - { at: 0s, docker: \"service create -d --name web --replicas 8 --update-parallelism 4 app:1\" }\n  \
        - { at: 20s, docker: \"service update -d --image app:2 web\" }\n";
    fs::write(folder.join("parallel.yaml"), scenario).expect("the file can be written");
    let ran = run(&folder, &["why", "parallel.yaml", "web", "--at", "20.003s"]);
    assert!(
        ran.stdout.contains("\n  the update processes 4 slots at a time: 0 of 8 slots done"),
        "{}",
        ran.stdout
    );
}

#[test]
fn a_source_that_has_sent_nothing_says_why() {
    let folder = folder("why-silent");
    let scenario = "name: silent\ncluster: { managers: 1 }\ntimeline:\n  \
        - { at: 0s, docker: \"service create -d --name api app:1\" }\n  \
        - { at: 5s, traffic: { name: inner, to: \"api:80\", from: web, rate: 10/s, for: 10s } }\n  \
        - { at: 60s, docker: \"service create -d --name web app:1\" }\n";
    fs::write(folder.join("silent.yaml"), scenario).expect("the file can be written");
    let ran = run(&folder, &["why", "silent.yaml", "inner", "--at", "30s"]);
    let now = "Right now\n  nothing was sent: there is no service web\n";
    assert!(ran.stdout.contains(now), "{}", ran.stdout);
}

#[test]
fn names_of_traces_and_beginnings_of_ids_are_understood() {
    let folder = "why-names";
    assert_eq!(answer(folder, &["task/web.2"]), answer(folder, &["web.2"]));
    let text = answer(folder, &["web.2"]);
    let id = text.split_whitespace().nth(2).expect("the heading has the id");
    assert_eq!(answer(folder, &[&id[..6]]), text);
}

#[test]
fn each_printed_name_of_a_task_is_a_question() {
    let heading = |name: &str| {
        let text = answer("why-printed-names", &[name]);
        text.split_once(" at ").expect("the heading has a time").0.to_owned()
    };
    let (newest, first) = (heading("web.2"), heading("web.2#1"));
    let (name, id) = newest.split_once(", task ").expect("the heading has the id");
    assert_eq!((name, &first[..7]), ("web.2#3", "web.2#1"));
    for question in effort::rows([name, "the new web.2", &format!("web.2.{id}")]) {
        assert_eq!(heading(question), newest, "{question}");
    }
    assert_eq!(heading("the old web.2"), heading("web.2#2"));
    assert_eq!(heading("the old web.2#1"), first);
    assert_eq!(ask("why-printed-names", &["web.2#4"]).code, 2);
    assert_eq!(ask("why-printed-names", &["the old web.2", "--at", "10s"]).code, 2);
}

#[test]
fn programs_get_the_same_with_the_facts_behind_each_sentence() {
    let text = answer("why-json", &["web.2", "--at", "45s", "--format", "json"]);
    let json: serde_json::Value = serde_json::from_str(&text).expect("JSON");
    assert_eq!((&json["schema"], &json["at_ns"]), (&"swarm-sim/why/1".into(), &45_000_000_000_u64.into()));
    let facts = json["facts"].as_array().expect("facts");
    assert!(facts.iter().all(|fact| fact["subject"] == "task/web.2"), "{text}");
    assert_eq!(json["reasons"][0]["fact"], facts[0]["id"]);
    let causes = json["causes"].as_array().expect("causes");
    assert_eq!(causes.last().expect("the chain has an end")["fault"], "crash of worker-2");
}

#[test]
fn what_nobody_is_called_gets_a_hint() {
    let ran = ask("why-unknown", &["wbe"]);
    assert_eq!((ran.code, ran.stdout.as_str()), (2, ""));
    expect_file!["../testdata/why/unknown.txt"].assert_eq(&ran.stderr);
    assert_eq!(ask("why-unknown", &["web.2", "--at", "0s"]).code, 2, "there is no task yet");
}

#[test]
fn expectations_play_no_part_and_nothing_is_written() {
    let folder = folder("why-expectations");
    let text = scenario("{ at: 35s, node: worker-2, availability: Drain }");
    fs::write(folder.join("small.yaml"), text).expect("the file can be written");
    assert_eq!(run(&folder, &["run", "small.yaml"]).code, 1);
    assert_eq!(run(&folder, &["why", "small.yaml", "worker-2"]).code, 0);
    assert_eq!(files(&folder), ["small.yaml"]);
}

#[test]
fn a_time_after_the_end_is_refused() {
    let ran = ask("why-late", &["web", "--at", "241s"]);
    assert_eq!((ran.code, ran.stdout.as_str()), (2, ""));
    assert!(ran.stderr.contains("use --until to extend the run"), "{}", ran.stderr);
    assert_eq!(ask("why-late", &["web", "--at", "241s", "--until", "5m"]).code, 0);
}

#[test]
fn failed_requests_name_their_backend_and_how_long_it_was_one() {
    let mut text = String::new();
    for at in ["123s", "127s"] {
        let ran = run(&folder("why-traffic"), &["why", "stale-backends", "users", "--at", at]);
        assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
        text.push_str(&ran.stdout);
    }
    expect_file!["../testdata/why/traffic.txt"].assert_eq(&text);
}

#[test]
fn a_source_tells_all_that_was_lost_like_that_and_when_it_was_sent() {
    let cases = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testdata/why");
    let ran = run(&cases, &["why", "crash.yaml", "users"]);
    let (summary, _) = ran.stdout.split_once("\nWhat happened\n").expect("there is a history");
    expect_file!["../testdata/why/crash.txt"].assert_eq(summary);
}

#[test]
fn a_source_that_loses_requests_again_and_again_tells_the_last_times_and_how_many_it_leaves_out() {
    let cases = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testdata/why");
    let ran = run(&cases, &["why", "many.yaml", "users"]);
    let (summary, _) = ran.stdout.split_once("\nRequests lost\n").expect("requests are lost");
    expect_file!["../testdata/why/many.txt"].assert_eq(summary);
}

#[test]
fn a_join_that_timed_out_names_the_closed_port() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/testdata/why/join.yaml");
    let ran = run(&folder("why-join"), &["why", file, "join", "--at", "30s"]);
    let why = ran.stdout.split("\n\n").nth(1).expect("the section is there");
    expect_file!["../testdata/why/join.txt"].assert_eq(why);
}

/// The sections before the history, for each subject.
fn explained(file: &str, subjects: &[&str]) -> String {
    let folder = folder(&format!("why-{file}-{}", subjects[0]));
    let file = format!("{}/tests/testdata/why/{file}.yaml", env!("CARGO_MANIFEST_DIR"));
    let mut text = String::new();
    for subject in subjects {
        let ran = run(&folder, &["why", &file, subject]);
        assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
        let (why, _) = ran.stdout.split_once("\n\nWhat happened").expect("it has a history");
        text.push_str(&format!("{why}\n\n"));
    }
    text
}

#[test]
fn an_election_names_the_manager_that_gave_the_swarm_its_majority_again() {
    expect_file!["../testdata/why/majority.txt"]
        .assert_eq(&explained("majority", &["manager-2", "manager-3"]));
}

#[test]
fn a_global_service_says_on_which_paused_nodes_it_lacks_a_task() {
    expect_file!["../testdata/why/paused.txt"]
        .assert_eq(&explained("majority", &["monitor", "logger", "monitor.worker-1"]));
}

#[test]
fn the_first_command_of_a_list_names_the_others() {
    expect_file!["../testdata/why/list.txt"].assert_eq(&explained("majority", &["deploy", "command/1"]));
}

#[test]
fn an_update_tells_that_it_was_rolled_back() {
    expect_file!["../testdata/why/rolled-back.txt"].assert_eq(&explained("rolled-back", &["update"]));
}

#[test]
fn the_first_task_of_a_job_slot_replaces_none() {
    expect_file!["../testdata/why/job.txt"].assert_eq(&explained("job", &["backup"]));
}

/// One section of the answer about a scenario of the library, without its heading.
fn library_section(heading: &str, arguments: &[&str]) -> String {
    let ran = run(&folder(&format!("why-{}-{heading}", arguments[0])), &[&["why"], arguments].concat());
    let section = ran.stdout.split("\n\n").find_map(|part| part.strip_prefix(heading));
    section
        .unwrap_or_else(|| panic!("no section {heading}: {}{}", ran.stdout, ran.stderr))
        .trim_matches('\n')
        .to_owned()
}

/// A section without its indentation, which an expected text in the code cannot have.
fn dedent(section: &str) -> String {
    section.lines().map(|line| line.strip_prefix("  ").unwrap_or(line)).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_task_says_why_it_got_its_node() {
    expect_test::expect![[r#"
        web.3#2 was created at 40.533 s, because worker-2 went Down at 40.53 s: its heartbeats stopped because of the crash of worker-2 at 30 s
        web.3#2 went to worker-1 at 40.586 s: tied with manager-1
        `swarm-sim run` with `--explain web.3` shows how the scheduler rated each node"#]].assert_eq(&dedent(&library_section("Why", &["worker-failure", "web.3"])));
}

#[test]
fn traffic_without_failures_gives_its_result() {
    expect_test::expect![[r#"
        6 requests were sent to web-alb: 6 answered, 0 failed
        the answers came from web-alb.2 and web-alb.1#1"#]]
    .assert_eq(&dedent(&library_section("Right now", &["routing-mesh-any-node", "at-master"])));
}

#[test]
fn a_crash_loop_is_explained_and_keeps_dockers_message() {
    let sections =
        ["Right now", "What happened"].map(|heading| library_section(heading, &["crash-loop", "a"]));
    expect_test::expect![[r#"
        1 of 1 task is listed as running
        a.1 is in a crash loop: 31 of its tasks have failed since 1.757 s (exit 1), and the restart policy replaces each after 5s, without a limit of attempts
          1.757 s  a.1 has failed (exit 1) (31 times, about every 6 s, the last at 193.947 s)
                   | task: non-zero exit (1)"#]]
    .assert_eq(&dedent(&sections.join("\n")));
}

#[test]
fn reasons_are_in_order_of_time() {
    let why = library_section("Why", &["update-stalls", "web"]);
    let position = |event: &str| why.find(event).unwrap_or_else(|| panic!("{event}: {why}"));
    assert!(position("replaced at 51.577 s") < position("got a new spec at 330 s"), "{why}");
}

#[test]
fn line_feeds_do_not_break_the_heading_of_a_report() {
    let folder = folder("heading-line-feeds");
    let text =
        "name: a\nabout: \"one\\ntwo\\n\"\nparams: { p: \"x\\ny\" }\ncluster: { managers: 1 }\nuntil: 1s\n";
    fs::write(folder.join("a.yaml"), text).expect("the folder is writable");
    let ran = run(&folder, &["run", "a.yaml"]);
    assert!(ran.stdout.starts_with("a: one two\n1 manager, seed 0, p=x y\n"), "{}{}", ran.stdout, ran.stderr);
}
