//! The section "Requests lost" of reports: one scenario and its expected text for each way to lose requests.
use std::fs;
use std::path::Path;

use crate::common::with_advice::run;
use crate::common::{folder, section};
use expect_test::expect_file;
use serde_json::Value;

#[test]
fn losses_have_their_causes() {
    effort::check_files("tests/testdata/losses", ["yaml", "txt"], check_losses);
}

fn check_losses([file, expected]: [&Path; 2]) {
    expect_file![expected].assert_eq(&section("Requests lost", file, run));
}

#[test]
fn failed_commands_and_requests_to_a_wrong_port_are_named_for_what_they_are() {
    let folder = folder("wrong-names");
    let text = "name: wrong\ncluster: { managers: 1 }\ntimeline:\n  \
                - { at: 0s, docker: \"service create --name web --publish 8080:80 web:1\" }\n  \
                - { at: 5s, traffic: { name: users, to: \"web:80\", through: all, rate: 10/s, for: 20s } }\n  \
                - { at: 10s, docker: \"service update --image web:2 web\" }\n  \
                - { at: 12s, docker: \"service rm wbe\" }\nuntil: 30s\n";
    fs::write(folder.join("wrong.yaml"), text).expect("the file can be written");
    let ran = run(&folder, &["run", "wrong.yaml"]);
    assert!(ran.stdout.contains(
        "wrong.yaml:7: a docker command failed: Error response from daemon: service wbe not found\n"
    ));
    let losses = ran.stdout.split("\n\n").find(|part| part.starts_with("Requests lost"));
    expect_test::expect![[r#"
        Requests lost
          because of `service create web` at 0 s
            source  sent from            failed      cause    why
            users   5.000 s to 24.900 s  200 of 200  refused  nothing listens there: web does not publish this port
            without any fault or later change: 200 failed all the same"#]].assert_eq(losses.expect("there are losses"));
    assert_eq!(run(&folder, &["run", "wrong.yaml", "--format", "json"]).stderr, "");
}

/// The section of a run of this scenario, and the fixes of its findings and incidents.
fn losses(name: &str, scenario: &str) -> String {
    let file = folder(&format!("losses-of-{name}")).join(format!("{name}.yaml"));
    fs::write(&file, scenario).expect("the file can be written");
    let ran =
        run(file.parent().expect("it is in a folder"), &["run", &format!("{name}.yaml"), "--format", "json"]);
    let result: Value = serde_json::from_str(&ran.stdout).expect("it is JSON");

    let mut text = section("Requests lost", &file, run);
    for (list, key) in [(&result["answer"]["findings"], "fixes"), (&result["incidents"], "repairs")] {
        text.extend(list.as_array().expect("a list").iter().map(|item| format!("{}\n", item[key])));
    }
    text
}

#[test]
fn a_change_that_only_moves_losses_to_other_users_is_not_advised() {
    let scenario = r#"
name: zones
seed: 7
cluster:
  managers: [{ name: m1, zone: east }, { name: m2, zone: east }, { name: m3, zone: west }]
  workers:
    - { name: e1, zone: east, labels: { zone: east } }
    - { name: e2, zone: east, labels: { zone: east } }
    - { name: w1, zone: west, labels: { zone: west } }
    - { name: w2, zone: west, labels: { zone: west } }
  settings: { ties: by-id }
images:
  acme/api: { pull: 4s, server: { listens_after: 3s, takes: 20ms } }
timeline:
  - at: 0s
    docker: service create --name api --replicas 6 -p 80:3000 --constraint node.role==worker --placement-pref spread=node.labels.zone --update-delay 5s --health-cmd "curl -f localhost:3000" --health-interval 5s acme/api:1
  - { at: 30s, traffic: { name: east-users, to: "api:80", through: [e1, e2], rate: 20/s, for: 200s } }
  - { at: 30s, traffic: { name: west-users, to: "api:80", through: [w1, w2], rate: 20/s, for: 200s } }
  - { at: 40s, docker: "service update --image acme/api:2 api" }
  - { at: 60s, fault: { cut: [east, west], for: 60s } }
until: 240s
"#;

    // Updating three tasks at a time saves the 65 requests of the east, and costs the west 61 more.
    let text = losses("zones", scenario);
    let followed =
        losses("zones", &scenario.replace("service update", "service update --update-parallelism 3"));
    assert!(text.contains(" 81 of ") && followed.contains(" 142 of "), "{text}{followed}");
    assert!(!text.contains("--update-parallelism 3"), "{text}");
}

#[test]
fn run_and_plan_agree_on_what_is_safe_for_the_same_files() {
    for (name, mount, is_safe) in effort::rows([
        ("volume", "data:/data", false),
        ("bind", "/srv/db:/data", false),
        ("read-only", "data:/data:ro", true),
    ]) {
        let folder = folder(&format!("run-and-plan-{name}"));
        for (file, tag) in [("old.yml", 16), ("new.yml", 17)] {
            let service =
                format!("{{image: 'shop/files:{tag}', ports: ['5432:5432'], volumes: ['{mount}']}}");
            let stack = format!("services: {{files: {service}}}\nvolumes: {{data: {{}}}}\nversion: '3.9'\n");
            fs::write(folder.join(file), stack).expect("the file can be written");
        }
        let scenario = "name: update\ncluster: { managers: 1, workers: 2 }\nuntil: 45s\ntimeline:
  - { at: 0s, docker: stack deploy -c old.yml shop }
  - { at: 15s, traffic: { name: users, to: 'shop_files:5432', through: all, rate: 20/s, for: 25s } }
  - { at: 20s, docker: stack deploy -c new.yml shop }\n";
        fs::write(folder.join("update.yaml"), scenario).expect("the file can be written");
        let story = run(&folder, &["run", "update.yaml"]).stdout;
        let plan =
            run(&folder, &["plan", "-c", "new.yml", "--was", "old.yml", "--stack", "shop", "--details"])
                .stdout;
        for output in [story, plan] {
            let output = output.split_whitespace().collect::<Vec<_>>().join(" ");
            assert_eq!(output.contains("order: start-first"), is_safe, "{name}: {output}");
            assert_eq!(
                output.contains("more of its tasks at once is not advised"),
                !is_safe,
                "{name}: {output}"
            );
            assert!(is_safe || !output.contains("replicas: 2"), "{name}: {output}");
        }
    }
}

#[test]
fn data_is_protected_however_the_service_got_its_mount() {
    let create = "service create --detach --name db --publish 5432:5432";
    let update = "service update --detach --update-order stop-first --image db:2";
    let mount = "type=volume,source=data,target=/data";
    let imported = ", services: [ { tasks: [worker-1], spec: { Name: db, EndpointSpec: { Ports: [ { TargetPort: 5432, PublishedPort: 5432 } ] }, \
        TaskTemplate: { ContainerSpec: { Image: 'db:1', Mounts: [ { Type: volume, Source: data, Target: /data } ] } } } } ]";
    let with_mount = format!("{create} --mount {mount} db:1");
    let nothing = || "service ls".to_owned();
    let cases = [
        ("created", "", [with_mount.clone(), nothing(), format!("{update} db")]),
        ("added", "", [format!("{create} db:1"), nothing(), format!("{update} --mount-add {mount} db")]),
        ("rolled-back", "", [with_mount, format!("{update} db"), "service rollback db".to_owned()]),
        ("imported", imported, [nothing(), nothing(), format!("{update} db")]),
    ];
    for (name, cluster, [first, second, third]) in cases {
        let scenario = format!(
            "name: {name}\ncluster: {{ managers: 1, workers: 2{cluster} }}\nuntil: 60s\ntimeline:
  - {{ at: 0s, docker: \"{first}\" }}
  - {{ at: 10s, docker: \"{second}\" }}
  - {{ at: 25s, traffic: {{ name: users, to: 'db:5432', through: all, rate: 20/s, for: 25s }} }}
  - {{ at: 30s, docker: \"{third}\" }}\n"
        );
        let losses = losses(name, &scenario);
        assert!(!losses.contains("start-first") && !losses.contains("--replicas"), "{name}: {losses}");
        assert!(losses.contains("db can write to the volume data"), "{name}: {losses}");
    }
}

#[test]
fn a_retry_that_only_puts_failures_off_beyond_the_end_is_not_advised() {
    let scenario = "name: cut-off\ncluster: { managers: 1 }\nuntil: 30s\ntimeline:\n  \
                    - { at: 0s, docker: \"service create --name web -p 80:80 nginx\" }\n  \
                    - { at: 10s, traffic: { name: users, to: \"web:80\", through: all, rate: 5/s, for: 60s } }\n  \
                    - { at: 20s, fault: { crash: all } }\n";
    let section = losses("cut-off", scenario);
    assert!(section.contains("25 of 25") && !section.contains("Tried"), "{section}");
    assert!(section.contains("1 more request failed in the last second of the run"), "{section}");
}

#[test]
fn a_program_that_must_run_once_gets_no_second_task() {
    let scenario = "name: once\ncluster: { managers: 1, workers: 1 }\nuntil: 30s\ntimeline:
  - { at: 0s, docker: 'service create --name NAME -p 80:80 app:1' }
  - { at: 10s, traffic: { name: users, to: 'NAME:80', through: all, rate: 10/s, for: 15s } }
  - { at: 12s, docker: 'service update -d --image app:2 NAME' }\n";
    for (name, is_advised) in [("web", true), ("scheduler", false)] {
        let text = losses(&format!("once-{name}"), &scenario.replace("NAME", name));
        assert!(text.contains("during the update"), "{text}");
        assert_eq!(text.contains("--replicas 2") || text.contains("start-first"), is_advised, "{text}");
    }
}

#[test]
fn a_change_after_which_a_task_starts_without_its_data_is_not_advised() {
    let scenario = "name: moved\ncluster: { managers: 1, workers: 2 }\nuntil: 80s\ntimeline:
  - { at: 0s, docker: 'service create --name cache -p 80:80 --constraint node.role==worker MOUNT app:1' }
  - { at: 10s, traffic: { name: users, to: 'cache:80', through: [manager-1], rate: 5/s, for: 65s } }
  - { at: 12s, fault: { block: [worker-2, all], port: 2377 } }
  - { at: 40s, docker: 'node update --availability drain worker-1' }\n";
    for (name, mount, is_advised) in
        [("stateless", "", true), ("volume", "--mount source=data,target=/data", false)]
    {
        let text = losses(&format!("moved-{name}"), &scenario.replace("MOUNT", mount));
        assert!(text.contains("has no backends") && text.contains("port 2377 open") == is_advised, "{text}");
    }
}
