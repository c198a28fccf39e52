//! `run`, `why`, `plan` and `audit` mean the same by a crash loop.
use std::fs;

use expect_test::expect;
use serde_json::{Value, json};

use crate::common::as_typed::run;
use crate::common::folder;

/// What each command says about a stack whose service `web` has this image and restart policy.
fn answers(name: &str, image: &str, policy: &str) -> String {
    let folder = folder(&format!("crash-loop-{name}"));
    let images = format!("images: {{ app: {{ {image} }}, db: {{ server: {{ listens_after: 25s }} }} }}\n");
    let web = format!("{{ image: app, deploy: {{ restart_policy: {{ {policy} }} }} }}");
    let stack = format!("services: {{ db: {{ image: db }}, web: {web} }}");
    let timeline = "timeline: [ { at: 0s, docker: stack deploy -c shop.yml shop } ]\nuntil: 2m";
    let scenario = format!("name: a\ncluster: {{ managers: 1 }}\n{images}{timeline}");
    for (name, text) in [("shop.yml", stack), ("images.yml", images), ("a.yaml", scenario)] {
        fs::write(folder.join(name), text).expect("the folder is there");
    }
    let says = |line: &str, words: &[&str]| {
        let ran = run(&folder, &line.split(' ').collect::<Vec<_>>());
        assert!(ran.code < 2, "{line}: {}", ran.stderr);
        // `why` continues a long sentence on indented lines.
        let conclusions = ran.stdout.split_once("\nIn short\n").filter(|_| line.starts_with("why"));
        let output = conclusions.map_or(ran.stdout.clone(), |(_, rest)| rest.replace("\n    ", "; "));
        let found = output.lines().find(|line| words.iter().any(|word| line.contains(word)));
        format!("{}: {}\n", &line[..line.find(' ').unwrap_or(0)], found.map_or("-", str::trim))
    };
    let cluster = "--images images.yml --managers 1 --workers 0";
    [
        says("run a.yaml --no-advice --no-tie-check", &[" times, about every "]),
        says("why a.yaml shop_web --no-advice --no-tie-check", &["crash loop", "not replaced"]),
        says(&format!("plan -c shop.yml --stack shop --ties by-id {cluster}"), &["PROBLEM"]),
        says(&format!("audit shop=shop.yml {cluster}"), &["Broken already"]),
    ]
    .concat()
}

#[test]
fn a_loop() {
    expect![[r#"
        run: 2.678 s    shop_web.1 has failed (exit 1) (16 times, about every 7 s, the last at 113.754 s)
        why: shop_web.1 is in a crash loop: 16 of its tasks have failed since 2.678 s (exit 1), and the restart policy replaces each after 5s, without a limit of attempts
        plan: PROBLEM  The new tasks of web are in a crash loop: they exit again and again. [shop.yml:1]
        audit: 1 PROBLEM  Broken already: web has no task that lasts.
    "#]].assert_eq(&answers("loop", "exit: { code: 1, after: 2s }", ""));
}

#[test]
fn a_single_failure() {
    expect![[r#"
        run: -
        why: shop_web did not finish; the restart condition of shop_web is `none`, so its task is not replaced
        plan: PROBLEM  The new tasks of web fail, and in the end the restart policy does not replace them.
        audit: -
    "#]]
    .assert_eq(&answers("single", "exit: { code: 1, after: 2s }", "condition: none"));
}

#[test]
fn tasks_that_exit_with_0() {
    expect![[r#"
        run: 2.678 s    shop_web.1 is complete (16 times, about every 7 s, the last at 113.754 s)
        why: -
        plan: PROBLEM  The new tasks of web exit with code 0, and are restarted again and again. [shop.yml:1]
        audit: -
    "#]]
    .assert_eq(&answers("complete", "exit: { code: 0, after: 2s }", ""));
}

#[test]
fn a_loop_that_ends_when_the_database_is_there() {
    expect![[r#"
        run: 0.778 s    shop_web.1 has failed (exit 1) (5 times, about every 6 s, the last at 22.799 s)
        why: -
        plan: -
        audit: -
    "#]]
    .assert_eq(&answers("over", "needs: ['db:5432']", ""));
}

#[test]
fn a_loop_that_the_restart_policy_ends() {
    expect![[r#"
        run: 2.678 s    shop_web.1 has failed (exit 1) (5 times, about every 7 s, the last at 32.299 s)
        why: no replica of shop_web serves, because the program of shop_web exits, introduced by `stack deploy shop` at 0 s; shop_web has used up its restart attempts (4 allowed), so its task is not replaced
        plan: PROBLEM  The new tasks of web fail, and in the end the restart policy does not replace them.
        audit: 1 PROBLEM  Broken already: web has no task.
    "#]].assert_eq(&answers("given-up", "exit: { code: 1, after: 2s }", "max_attempts: 4"));
}

/// True if `audit` takes a service for broken whose tasks have these slots and states in a dump, oldest first.
fn is_broken_in_dump(history: u32, tasks: &[(u32, &str)]) -> bool {
    let folder = folder("crash-loop-dump");
    let template = json!({ "ContainerSpec": { "Image": "app:1" } });
    let mode = json!({ "Replicated": { "Replicas": tasks.iter().map(|(slot, _)| *slot).max() } });
    let swarm =
        json!({ "Cluster": { "Spec": { "Orchestration": { "TaskHistoryRetentionLimit": history } } } });
    let mut objects: Vec<Value> = vec![
        json!({ "ServerVersion": "29.7.2", "Swarm": swarm }),
        json!({ "ID": "n", "Spec": { "Role": "manager" }, "Description": { "Hostname": "m1" }, "Status": { "State": "ready" } }),
        json!({ "ID": "s", "Spec": { "Name": "web", "TaskTemplate": template, "Mode": mode } }),
    ];
    objects.extend(tasks.iter().enumerate().map(|(index, (slot, state))| {
        json!({
            "ID": format!("t{index}"), "ServiceID": "s", "NodeID": "n", "Slot": slot, "Spec": template,
            "CreatedAt": format!("2026-01-01T00:00:0{index}Z"), "Status": { "State": state },
            "DesiredState": if *state == "ready" { "ready" } else { "shutdown" },
        })
    }));
    fs::write(folder.join("dump.json"), Value::from(objects).to_string()).expect("the folder is there");
    let ran = run(&folder, &["audit", "dump.json"]);
    assert!(ran.code < 2, "{}", ran.stderr);
    ran.stdout.contains("Broken already")
}

#[test]
fn the_tasks_of_a_dump() {
    let (failed, complete, ready) = ((1, "failed"), (1, "complete"), (1, "ready"));
    assert!(is_broken_in_dump(5, &[failed, failed, failed, ready]));
    assert!(!is_broken_in_dump(5, &[failed, failed, ready]));
    assert!(is_broken_in_dump(3, &[failed, failed, ready]), "the history has no room for a third failure");
    assert!(is_broken_in_dump(5, &[failed, failed]), "the restart policy has given up");
    assert!(
        !is_broken_in_dump(5, &[failed, (2, "failed"), ready, (2, "ready")]),
        "both replicas failed once"
    );
    assert!(
        is_broken_in_dump(2, &[failed, (2, "failed"), ready, (2, "ready")]),
        "each replica shows one failure at most"
    );
    assert!(!is_broken_in_dump(2, &[failed, ready]));
    assert!(is_broken_in_dump(5, &[complete, complete, complete, ready]), "it ends at once each time");
}

#[test]
fn an_audit_sees_a_loop_whether_or_not_a_task_runs_when_it_looks() {
    let folder = folder("crash-loop-phases");
    let services: Vec<String> =
        (1..=6).map(|seconds| format!("s{seconds}: {{ image: app{seconds} }}")).collect();
    let images: Vec<String> = (1..=6)
        .map(|seconds| format!("app{seconds}: {{ exit: {{ code: 1, after: {}ms }} }}", seconds * 500))
        .collect();
    fs::write(folder.join("shop.yml"), format!("services: {{ {} }}", services.join(", "))).expect("written");
    fs::write(folder.join("images.yml"), format!("images: {{ {} }}", images.join(", "))).expect("written");
    let ran = run(
        &folder,
        &["audit", "shop=shop.yml", "--images", "images.yml", "--managers", "1", "--workers", "0"],
    );
    let broken: Vec<&str> = ran.stdout.lines().filter(|line| line.contains("Broken already")).collect();
    expect![" 1 PROBLEM  Broken already: s1, s2, s3, s4 and 2 more have no task that lasts."]
        .assert_eq(&broken.join("\n"));
}

#[test]
fn tasks_that_are_stopped_as_unhealthy() {
    for (health, policy, end) in effort::rows([
        ("after: 1m", "", "are replaced again"),
        ("until: 20s", "", "are replaced again"),
        ("after: 1m", "condition: on-failure", "in the end are not replaced"),
    ]) {
        let output = answers("unhealthy", &format!("health: {{ {health}, interval: 2s }}"), policy);
        assert!(output.contains(&format!("web fail their health check, and {end}")), "{output}");
        assert!(output.contains("Broken already: web fails its health check."), "{output}");
    }
}

#[test]
fn leaks_that_fill_a_host_and_a_loop_with_a_long_delay() {
    let folder = folder("crash-loop-late");
    let plan = |deploy: &str, image: &str| {
        let stack = format!("services: {{ web: {{ image: 'app:2', deploy: {{ {deploy} }} }} }}");
        let images = format!("images: {{ 'app:2': {{ {image} }} }}");
        for (name, text) in
            [("old.yml", stack.replace(":2", ":1")), ("new.yml", stack), ("images.yml", images)]
        {
            fs::write(folder.join(name), text).expect("written");
        }
        let line = "plan -c new.yml --was old.yml --images images.yml --ties by-id --managers 1 --workers 0";
        let ran = run(&folder, &line.split(' ').collect::<Vec<_>>());
        ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    for output in [plan("", "memory: { grows: 4G/m }"), plan("replicas: 3", "memory: { grows: 700M/m }")] {
        assert!(output.contains("in a crash loop") && output.contains("runs out of its 8"), "{output}");
    }
    let output = plan("resources: { limits: { memory: 100M } }", "memory: { grows: 20M/s, in_child: true }");
    assert!(output.contains("The kernel kills a child process of web"), "{output}");
    let output = plan("resources: { limits: { memory: 100M } }", "memory: { grows: 5M/m }");
    assert!(
        output.contains("The kernel kills each task of web after 20 min, at its memory limit"),
        "{output}"
    );
    let output = plan("", "memory: { grows: 100M/m }");
    assert!(output.contains("assuming that it has a node of 8g to itself"), "{output}");
    let output = plan("replicas: 2, update_config: { failure_action: rollback }", "missing: true");
    assert!(output.contains(": 1 service changes and is rolled back."), "{output}");
    let output = plan("", "missing: true");
    assert!(output.contains("No task of web runs from") && output.contains("never recovers"), "{output}");
    let output = plan("", "exit: { code: 1, after: 1s }");
    assert!(output.contains("No task of web runs between its restarts"), "{output}");
    let output = plan("restart_policy: { delay: 2m }", "exit: { code: 1, after: 2s }");
    assert!(output.contains("Its successors fail too, in a crash loop."), "{output}");
}

/// What a command says about `new.yml`, whose service `web` has these keys. In `old.yml` it is an image that lasts.
pub(crate) fn output_for_web(name: &str, line: &str, keys: &str) -> String {
    let folder = folder(&format!("crash-loop-{name}"));
    let stack = |keys: &str| format!("services: {{ web: {{ image: app, {keys} }} }}");
    fs::write(folder.join("old.yml"), stack("")).expect("written");
    fs::write(folder.join("new.yml"), stack(keys)).expect("written");
    let line = format!("{line} --managers 1 --workers 0");
    let ran = run(&folder, &line.split(' ').collect::<Vec<_>>());
    (ran.stdout + &ran.stderr).split_whitespace().collect::<Vec<_>>().join(" ")
}

pub(crate) const FIRST_PLAN: &str = "plan -c new.yml --stack s --ties by-id";
pub(crate) const UPDATE_PLAN: &str = "plan -c new.yml --was old.yml --stack s --ties by-id";

#[test]
fn a_command_that_fails_after_a_while() {
    for line in ["audit new.yml", UPDATE_PLAN] {
        for script in ["sleep 200; exit 2", "echo hunter2; sleep 200; exit 2"] {
            let output = output_for_web("command", line, &format!("command: sh -c '{script}'"));
            assert!(output.contains("in a crash loop"), "{script}: {output}");
        }
    }
}

#[test]
fn a_loop_that_the_restart_policy_will_end() {
    let service = "command: sh -c 'sleep 100; exit 1', deploy: { restart_policy: { max_attempts: 20 } }";
    for line in ["audit new.yml", FIRST_PLAN] {
        let output = output_for_web("will-end", line, service);
        assert!(
            output.contains("crash loop")
                && output.contains("After 20 attempts, the restart policy gives up"),
            "{output}"
        );
    }
}

#[test]
fn a_job_that_keeps_failing_fails_its_run() {
    let folder = folder("crash-loop-job");
    let stack =
        "services: { a: { image: a, command: sh -c 'sleep 2; exit 1', deploy: { mode: replicated-job } } }";
    fs::write(folder.join("job.yml"), stack).expect("written");
    let ran = run(&folder, &["run", "job.yml"]);
    assert!(ran.code == 1 && ran.stdout.contains("completed at least 1"), "{}", ran.stdout);
}

#[test]
fn a_check_that_fails_after_a_long_start_period() {
    let output =
        output_for_web("start-period", "audit new.yml", "healthcheck: { test: exit 1, start_period: 5m }");
    assert!(output.contains("Broken already: web fails its health check."), "{output}");
    assert!(output.starts_with("1 service of new") && !output.contains("Fine: "), "{output}");
    let output =
        output_for_web("start-period", "audit new.yml", "healthcheck: { test: exit 1, start_period: 1h }");
    assert!(output.contains("no service keeps a task running"), "{output}");
}

#[test]
fn tasks_that_exit_with_0_and_are_not_replaced() {
    let keys = |policy: &str| format!("command: sleep 30, deploy: {{ restart_policy: {{ {policy} }} }}");
    let once = keys("condition: on-failure");
    for (line, keys) in [
        (UPDATE_PLAN, once.clone()),
        (UPDATE_PLAN, keys("max_attempts: 2")),
        (FIRST_PLAN, format!("{once}, ports: ['80:80']")),
    ] {
        let output = output_for_web("not-replaced", line, &keys);
        assert!(output.contains("exit with code 0, and in the end are not replaced"), "{output}");
        assert!(!output.contains("stops before the new one starts"), "{output}");
    }
    let output = output_for_web("not-replaced", FIRST_PLAN, &once);
    assert!(output.contains("is new") && !output.contains("PROBLEM"), "{output}");
}

#[test]
fn a_fast_loop_does_not_hide_a_slow_one() {
    for seconds in effort::rows([1, 40, 150]) {
        let keys = format!(
            "command: sh -c 'sleep 300; exit 1' }}, fast: {{ image: app, command: sh -c 'sleep {seconds}; exit 1'"
        );
        let output =
            output_for_web("two-loops", &format!("{FIRST_PLAN} --accept fast:never-converges"), &keys);
        assert!(output.contains("tasks of web are in a crash loop"), "{seconds}: {output}");
    }
}

#[test]
fn a_stack_whose_tasks_keep_failing_fails_its_run() {
    let folder = folder("crash-loop-run");
    for (script, code) in [("sleep 10; exit 1", 1), ("sleep 200; exit 1", 1), ("sleep 1d", 0)] {
        fs::write(
            folder.join("s.yml"),
            format!("services: {{ a: {{ image: a, command: sh -c '{script}' }} }}"),
        )
        .expect("written");
        let ran = run(&folder, &["run", "s.yml", "--no-tie-check"]);
        assert_eq!(ran.code, code, "{}", ran.stdout);
    }
}
