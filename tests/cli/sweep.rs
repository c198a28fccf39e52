//! `swarm-sim sweep` and its relatives from outside.
mod capacity;
mod certainty;
mod results;
mod sites;

use std::fs;
use std::path::Path;

use crate::common::{command, finish, folder, run};

const UPDATE: &str = r#"name: update
params: { order: stop-first, lost: 40s }
cluster: { managers: 3, workers: 3 }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 3 --publish 8080:80 --update-order ${order} app:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: manager-1, rate: 20/s, for: 20s } }
  - { at: 15s, docker: "service update --detach --image app:2 web" }
  - { at: "${lost}", fault: { crash: worker-1 } }
until: 90s
expect:
  - { at: 30s, traffic: users, failed: 0 }
"#;

fn file(folder: &Path, name: &str) -> String {
    fs::read_to_string(folder.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

#[test]
fn a_sweep_gives_the_same_results_however_it_is_run() {
    let folder = folder("sweep");
    fs::write(folder.join("update.yaml"), UPDATE).expect("the folder is there");
    let sweep =
        ["sweep", "update.yaml", "--seeds", "0..12", "--vary", "order=stop-first,start-first", "--vary"];
    let with = |others: &[&str]| run(&folder, &[&sweep, &["lost=30s..50s/10s"][..], others].concat());

    let whole = with(&["--out", "whole", "--jobs", "1"]);
    assert!(whole.stdout.contains("order=start-first"), "{}{}", whole.stdout, whole.stderr);
    let results =
        ["runs.jsonl", "runs.csv", "summary.csv", "distribution.svg", "heat-map.svg", "report.html"];

    // It was interrupted in the middle of a line.
    fs::create_dir(folder.join("halved")).expect("the folder is new");
    fs::copy(folder.join("whole/sweep.json"), folder.join("halved/sweep.json")).expect("it is there");
    let runs = file(&folder, "whole/runs.jsonl");
    fs::write(folder.join("halved/runs.jsonl"), &runs[..runs.len() / 2]).expect("the folder is there");
    let halved = with(&["--out", "halved"]);
    assert!(halved.stderr.contains("runs are done already"), "{}", halved.stderr);

    with(&["--plan", "parts", "--shards", "5"]);
    let early = run(&folder, &["sweep", "--merge", "parts"]);
    assert!(
        early.code == 2 && early.stderr.contains("sweep --shard parts/shard-0000.json"),
        "{}",
        early.stderr
    );
    for part in [4, 0, 2, 1, 3, 2] {
        assert_eq!(run(&folder, &["sweep", "--shard", &format!("parts/shard-000{part}.json")]).code, 0);
    }
    fs::rename(folder.join("parts/shard-0001.json"), folder.join("part")).expect("it is there");
    let incomplete = run(&folder, &["sweep", "--merge", "parts"]);
    assert!(incomplete.stderr.contains("parts/shard-0001.json is missing"), "{}", incomplete.stderr);
    fs::rename(folder.join("part"), folder.join("parts/shard-0001.json")).expect("it is there");
    let joined = run(&folder, &["sweep", "--merge", "parts"]);
    for (other, printed) in [("halved", halved.stdout), ("parts", joined.stdout)] {
        assert_eq!(printed, whole.stdout, "{other}");
        for name in results {
            assert_eq!(file(&folder, &format!("{other}/{name}")), file(&folder, &format!("whole/{name}")));
        }
        let parquet = |of: &str| fs::read(folder.join(of).join("runs.parquet")).expect("it is there");
        assert_eq!(parquet(other), parquet("whole"));
    }

    let command =
        whole.stdout.lines().find(|line| line.contains("swarm-sim run")).expect("a command to paste");
    let words: Vec<&str> = command.split_whitespace().skip(1).collect();
    assert_ne!(run(&folder, &words).code, 2, "{command}");
}

#[test]
fn a_folder_keeps_what_it_has() {
    let folder = folder("sweep-folder");
    fs::write(folder.join("update.yaml"), UPDATE).expect("the folder is there");
    let sweep = |others: &[&str]| run(&folder, &[&["sweep", "update.yaml", "--seeds"], others].concat());
    let refused = |others: &[&str], problem: &str| {
        let ran = sweep(others);
        assert!(ran.code == 2 && ran.stderr.contains(problem), "{others:?}: {}", ran.stderr);
    };
    refused(&["0..2", "--out", "."], ". has files that are not from a sweep");
    refused(&["0..2", "--plan", "."], ". has files that are not from a sweep");
    assert_eq!(sweep(&["0..2", "--out", "runs"]).code, 0);
    refused(&["1..3", "--out", "runs"], "runs has the runs with the seeds 0..2");
    refused(&["0..1", "--out", "runs"], "runs has the runs with the seeds 0..2");
    refused(
        &["0..2", "--vary", "settings.ties=seeded", "--out", "runs"],
        "runs has the runs of another sweep",
    );

    // Later seeds are added to the others.
    let two = file(&folder, "runs/runs.jsonl");
    let more = sweep(&["0..3", "--out", "runs"]);
    assert!(more.code == 0 && more.stderr.contains("2 runs are done already"), "{}", more.stderr);
    assert!(file(&folder, "runs/runs.jsonl").starts_with(&two));
    assert_eq!(sweep(&["0..3", "--out", "three"]).stdout, more.stdout);

    // New shards do not get the results of old ones.
    assert_eq!(sweep(&["0..2", "--plan", "parts", "--shards", "1"]).code, 0);
    assert_eq!(run(&folder, &["sweep", "--shard", "parts/shard-0000.json"]).code, 0);
    refused(&["0..2", "--plan", "parts"], "parts has the shards of this sweep already");
    assert_eq!(sweep(&["2..4", "--plan", "parts", "--shards", "1", "--force"]).code, 0);
    let joined = run(&folder, &["sweep", "--merge", "parts"]);
    assert!(joined.stderr.contains("1 shard is not done"), "{}", joined.stderr);
}

#[test]
fn a_shard_of_a_stack_keeps_only_the_variables_that_it_names() {
    let folder = folder("sweep-stack");
    fs::write(folder.join("stack.yaml"), "services: { web: { image: \"app:${TAG}\" } }\n")
        .expect("the folder is there");
    let sweep = |token: &str, target: &str, folder_name: &str| {
        let mut command =
            command(&folder, &["sweep", "--stack", "stack.yaml", "--seeds", "0..2", target, folder_name]);
        command.env("TAG", "tag-7").env("TOKEN", token);
        finish(command)
    };
    let ran = sweep("secret-1", "--out", "runs");
    assert!(ran.stdout.contains("swarm-sim run --stack stack.yaml --seed"), "{}{}", ran.stdout, ran.stderr);
    sweep("secret-1", "--plan", "parts");
    let planned = file(&folder, "parts/shard-0000.json");
    assert!(planned.contains("tag-7") && !planned.contains("secret-1"), "{planned}");
    assert_eq!(sweep("secret-2", "--out", "runs").stdout, ran.stdout);
}

#[test]
fn a_service_that_never_heals_is_not_the_best() {
    let folder = folder("sweep-heal");
    // A single worker has no other that takes its tasks, and not every run lasts until the other one has done so.
    let text = r#"name: heal
params: { workers: 1 }
cluster: { managers: 1, workers: "${workers}" }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 2 --constraint node.role==worker app:1" }
  - { at: 20s, fault: { crash: worker-1 } }
until: 39s
"#;
    fs::write(folder.join("one.yaml"), text).expect("the folder is there");
    fs::write(folder.join("two.yaml"), text.replace("workers: 1 }", "workers: 2 }"))
        .expect("the folder is there");
    let ran = run(&folder, &["sweep", "one.yaml", "--vary", "workers=1,2", "--seeds", "0..10"]);
    assert!(ran.stdout.contains("Best:  workers=2"), "{}{}", ran.stdout, ran.stderr);
    assert!(ran.stdout.contains("Worst: workers=1: availability (web) "), "{}", ran.stdout);
    let ran = run(&folder, &["compare", "one.yaml", "two.yaml", "--seeds", "0..10"]);
    assert!(ran.stdout.contains("With one.yaml, service web never heals in 10 of 10 runs"), "{}", ran.stdout);
    let healed =
        ran.stdout.lines().find_map(|line| line.trim_start().strip_prefix("runs with time to heal (web)"));
    assert!(
        healed.is_some_and(|cells| cells.trim_start().starts_with("0 %")),
        "{}{}",
        ran.stdout,
        ran.stderr
    );
}

#[test]
fn combinations_that_do_not_differ_have_no_best_one() {
    let folder = folder("sweep-equal");
    let text = UPDATE.replace("app:2", "app:${tag}").replace("{ order:", "{ tag: 2, order:");
    // Without the crash, which hits a task only with one of the orders.
    let text = text.replace("fault: { crash: worker-1 }", "note: nothing");
    fs::write(folder.join("update.yaml"), text).expect("the folder is there");
    let sweep = ["sweep", "update.yaml", "--seeds", "0..6", "--vary"];
    let said = |vary| run(&folder, &[&sweep, &[vary, "--out", vary][..]].concat()).stdout;
    let equal = said("tag=2,3");
    assert!(
        equal.contains("\nThe combinations do about equally well.\n") && !equal.contains("Best:"),
        "{equal}"
    );
    // Stop-first loses replica time, which no user notices.
    let unnoticed = said("order=stop-first,start-first");
    assert!(unnoticed.contains("replica time lost") && !unnoticed.contains("Best:"), "{unnoticed}");
}

#[test]
fn a_sweep_warns_of_failed_commands_and_of_equal_placements() {
    let folder = folder("sweep-common");
    // The update names no service that exists, so no run shows what it costs.
    fs::write(
        folder.join("wrong.yaml"),
        UPDATE
            .replace("app:2 web", "app:2 shop_web")
            .replace("workers: 3 }", "workers: 3, settings: { ties: by-id } }"),
    )
    .expect("written");
    let sweep = ["sweep", "wrong.yaml", "--seeds", "0..2", "--out", "a"];
    let said = run(&folder, &sweep).stdout;
    assert!(said.contains("a docker command failed: "), "{said}");
    assert!(said.contains("All runs place tasks alike."), "{said}");
    let tested = run(&folder, &["test", "wrong.yaml"]).stdout;
    assert!(
        tested.contains("a docker command failed: Error response from daemon: service shop_web not found")
    );

    fs::write(folder.join("right.yaml"), UPDATE).expect("written");
    let varied = ["sweep", "right.yaml", "--seeds", "0..2", "--out", "b", "--vary", "settings.ties=seeded"];
    let said = run(&folder, &varied).stdout;
    assert!(!said.contains("place tasks alike") && !said.contains("docker command"), "{said}");
}

#[test]
fn mistakes_are_explained() {
    let folder = folder("sweep-wrong");
    fs::write(folder.join("update.yaml"), UPDATE).expect("the folder is there");
    fs::write(folder.join("other.json"), "{}").expect("the folder is there");
    let cases: [(&[&str], &str); 8] = [
        (&["sweep"], "needs a scenario"),
        (&["sweep", "update.yaml", "--vary", "nope=1,2"], "nope"),
        (&["sweep", "update.yaml", "--vary", "lost=9s..1s"], "smaller end"),
        (&["sweep", "update.yaml", "--vary", "lost=soon"], "soon"),
        (&["sweep", "--shard", "other.json"], "not a sweep"),
        (&["sweep", "--merge", "."], "sweep.json"),
        (&["survive", "update.yaml", "--zones"], "all hosts of update.yaml are in one zone"),
        (&["size", "stack.yaml", "--keep", "0.999"], "write 99.9%"),
    ];
    for (arguments, problem) in cases {
        let ran = run(&folder, arguments);
        assert!(ran.code == 2 && ran.stderr.contains(problem), "{arguments:?}: {}", ran.stderr);
    }
}

#[test]
fn two_scenarios_are_compared_with_the_same_seeds() {
    let folder = folder("compare");
    fs::write(folder.join("one.yaml"), UPDATE).expect("the folder is there");
    fs::write(folder.join("other.yaml"), UPDATE.replace("stop-first", "start-first"))
        .expect("the folder is there");
    let ran = run(&folder, &["compare", "one.yaml", "other.yaml", "--seeds", "0..10"]);
    assert!(ran.stdout.contains("replica time listed as missing (web)"), "{}{}", ran.stdout, ran.stderr);
    let same = run(&folder, &["compare", "one.yaml", "one.yaml", "--seeds", "0..6"]);
    assert!(same.stdout.starts_with("No significant differences."), "{}", same.stdout);
    let few = run(&folder, &["compare", "one.yaml", "other.yaml", "--seeds", "0..5"]);
    assert!(few.code == 2 && few.stderr.contains("too few seeds"), "{}", few.stderr);
}

#[test]
fn settings_and_schedulers_are_compared() {
    let folder = folder("compare-settings");
    fs::write(folder.join("one.yaml"), UPDATE).expect("the folder is there");
    let compared =
        |others: &[&str]| run(&folder, &[&["compare", "one.yaml", "--seeds", "0..10"], others].concat());
    let ran = compared(&["order=start-first"]);
    assert!(ran.stdout.contains("one.yaml") && ran.stdout.contains("order=start-first"), "{}", ran.stdout);
    assert!(ran.stdout.contains("replica time listed as missing (web)"), "{}{}", ran.stdout, ran.stderr);
    let ran = compared(&["settings.persist=[1ms, 2ms],order=stop-first", "settings.persist=[80ms, 90ms]"]);
    assert!(ran.stdout.contains("settings.persist=[80ms, 90ms]"), "{}{}", ran.stdout, ran.stderr);
    let ran = compared(&["settings.scheduler=swarmkit"]);
    assert!(ran.stdout.starts_with("No significant differences."), "{}{}", ran.stdout, ran.stderr);
    let ran = compared(&["settings.scheduler=fastest"]);
    assert!(ran.code == 2 && ran.stderr.contains("classic-binpack"), "{}", ran.stderr);
    let ran = compared(&["scheduler=swarmkit"]);
    assert!(ran.code == 2 && ran.stderr.contains("`settings.scheduler=swarmkit`"), "{}", ran.stderr);
    let mistakes: [(&[&str], &str); 6] = [
        (&["order=start-first", "one.yaml"], "`one.yaml` is not NAME=VALUE"),
        (&["settings.heartbeat"], "`settings.heartbeat` has no value"),
        (&["settings.heartbeat=", "2s"], "`2s` is not NAME=VALUE"),
        (&["order=stop-first,start-first"], "`start-first` has no value"),
        (&["order=stop-first lost=30s"], "is not one value"),
        (&["setting.heartbeat=2s"], "begin with `settings.`"),
    ];
    for (others, problem) in mistakes {
        let ran = compared(others);
        assert!(ran.code == 2 && ran.stderr.contains(problem), "{others:?}: {}", ran.stderr);
    }
}

#[test]
fn stacks_are_compared_service_by_service() {
    let folder = folder("compare-stacks");
    for (name, replicas) in [("one", 2), ("other", 4)] {
        let stack = format!("services: {{ my_web: {{ image: app, deploy: {{ replicas: {replicas} }} }} }}\n");
        fs::create_dir_all(folder.join(name)).expect("the folder is new");
        fs::write(folder.join(name).join("stack.yml"), stack).expect("the folder is there");
    }
    let ran = run(&folder, &["compare", "--stack", "one/stack.yml", "other/stack.yml", "--seeds", "0..6"]);
    assert!(ran.stdout.contains("tasks desired (stack_my_web)"), "{}{}", ran.stdout, ran.stderr);
}

#[test]
fn a_scenario_is_not_read_as_a_stack_file() {
    let folder = folder("scenario-as-stack");
    fs::write(folder.join("scenario.yml"), UPDATE).expect("the folder is there");
    let wrong = run(&folder, &["run", "--stack", "scenario.yml"]);
    assert!(wrong.code == 2 && wrong.stderr.contains("is a scenario, not a stack file"), "{}", wrong.stderr);
}

#[test]
fn settings_apply_to_a_stack_file() {
    let folder = folder("stack-settings");
    fs::write(folder.join("stack.yml"), "services: { web: { image: app } }\n").expect("the folder is there");
    let running_at = |until: &str| {
        let ran = run(
            &folder,
            &["run", "stack.yml", "--set", "settings.pull=30s", "--until", until, "--format", "json"],
        );
        let json: serde_json::Value = serde_json::from_str(&ran.stdout).expect("it is JSON");
        let metrics = json["metrics"].as_array().expect("a run has metrics");
        metrics.iter().find(|metric| metric["name"] == "tasks_running").expect("it is measured")["value"]
            .clone()
    };
    assert_eq!(running_at("29s"), 0, "the image is still being pulled");
    assert_eq!(running_at("35s"), 1);
}

#[test]
fn a_fatal_loss_can_be_seen() {
    let folder = folder("survive");
    let ran = run(
        &folder,
        &["survive", "worker-failure", "--seeds", "0..2", "--orders", "5", "--out", "fatal.yaml"],
    );
    assert!(
        ran.stdout.contains("web survives the loss of any 4 hosts at once"),
        "{}{}",
        ran.stdout,
        ran.stderr
    );
    let fatal = run(&folder, &["run", "fatal.yaml", "--no-advice"]);
    let hosts = "manager-1, manager-2, manager-3, worker-1 and worker-3";
    assert!(ran.stdout.replace('\n', " ").contains(&format!("but not that of {hosts}")), "{}", ran.stdout);
    assert!(
        fatal.stdout.contains("fault: crash of manager-1 to manager-3, worker-1 and worker-3\n"),
        "{}{}",
        fatal.stdout,
        fatal.stderr
    );
}

#[test]
fn a_stack_needs_room_for_what_a_lost_host_ran() {
    let folder = folder("size");
    let stack = "services: { web: { image: app, deploy: { replicas: 6, placement: { constraints: [ node.role==worker ] },\n\
                 resources: { reservations: { memory: 3g } } } } }\n";
    fs::write(folder.join("stack.yaml"), stack).expect("the folder is there");
    let ran = run(&folder, &["size", "stack.yaml", "--keep", "99.99%", "--most", "8", "--memory", "8g"]);
    assert!(ran.stdout.starts_with("4 workers are enough"), "{}{}", ran.stdout, ran.stderr);
    assert!(ran.stdout.contains("2         not all tasks run"), "{}", ran.stdout);
    let comma = run(&folder, &["size", "stack.yaml", "--keep", "99,99 %", "--most", "8", "--memory", "8g"]);
    assert_eq!(comma.stdout, ran.stdout, "{}", comma.stderr);
}

#[test]
fn a_stack_file_needs_no_flag() {
    let folder = folder("stack-without-flag");
    fs::write(folder.join("web.yml"), "services: { web: { image: app } }\n").expect("the folder is there");
    for arguments in effort::rows([
        &["survive", "web.yml", "--seeds", "0..1", "--orders", "2"][..],
        &["compare", "web.yml", "web.yml", "--seeds", "0..6"],
        &["sweep", "web.yml", "--seeds", "0..2", "--force"],
    ]) {
        let (plain, flagged) = (run(&folder, arguments), run(&folder, &[arguments, &["--stack"]].concat()));
        assert!(!plain.stdout.is_empty(), "{arguments:?}: {}", plain.stderr);
        assert_eq!(plain.stdout, flagged.stdout);
    }
}

#[test]
fn a_fault_can_come_before_during_or_after_an_update() {
    let folder = folder("sweep-early");
    fs::write(folder.join("update.yaml"), UPDATE).expect("the folder is there");
    let ran = run(&folder, &["sweep", "update.yaml", "--seeds", "0..2", "--vary", "lost=5s..25s/10s"]);
    assert!(ran.code != 2 && ran.stdout.contains("\n5s "), "{}{}", ran.stdout, ran.stderr);
    let alone =
        UPDATE.replace("workers: 3", "workers: \"${workers}\"").replace("{ order:", "{ workers: 3, order:");
    fs::write(folder.join("alone.yaml"), alone).expect("the folder is there");
    let wrong = run(&folder, &["sweep", "alone.yaml", "--vary", "workers=0,1"]);
    assert!(wrong.code == 2 && wrong.stderr.contains("this happens with workers=0"), "{}", wrong.stderr);
}

#[test]
fn without_its_only_manager_a_service_does_not_come_back() {
    let folder = folder("survive-manager");
    let text = "{ name: one, cluster: { managers: 1, workers: 8 }, until: 10s, timeline: [ { at: 0s, docker: \"service \
                create --detach --name web --constraint node.role==worker app:1\" } ] }";
    fs::write(folder.join("one.yaml"), text).expect("the folder is there");
    let ran = run(&folder, &["survive", "one.yaml", "--seeds", "0..1", "--orders", "1"]);
    assert!(ran.stdout.contains("1 host                manager-1, worker-"), "{}{}", ran.stdout, ran.stderr);
}

#[test]
fn a_parameter_that_changes_nothing_is_named() {
    let folder = folder("sweep-idle");
    let text = "name: idle\nparams: { tasks: 1, unused: 0 }\ncluster: { managers: 1 }\ntimeline:\n  \
                - { at: 0s, docker: \"service create --name web --replicas ${tasks} web\" }\nuntil: 5s\n";
    fs::write(folder.join("idle.yaml"), text).expect("the folder is there");
    let ran = run(
        &folder,
        &["sweep", "idle.yaml", "--seeds", "0..2", "--vary", "tasks=1,2", "--vary", "unused=0,1"],
    );
    assert!(ran.stdout.contains("\nunused makes no difference: "), "{}", ran.stdout);
    assert!(!ran.stdout.contains("tasks makes no difference"), "{}", ran.stdout);
}

#[test]
fn two_managers_are_never_the_best() {
    let folder = folder("sweep-managers");
    let answer = |name| run(&folder, &["sweep", name, "--seeds", "0..10", "--vary", "managers=2,3"]).stdout;
    let wished = answer("enough-managers");
    assert!(
        wished.contains("Best:  managers=3: 100 %") && wished.contains("Worst: managers=2: 0 %"),
        "{wished}"
    );
    assert!(wished.contains("With managers=2, the lost node goes unnoticed.\n"), "{wished}");
    // This one shows what goes wrong with two, and passes only then.
    let feared = answer("how-many-managers");
    assert!(
        feared.contains("expects something to go wrong") && !feared.contains("Best:  managers=2"),
        "{feared}"
    );
}

#[test]
fn a_single_replica_is_not_the_best_because_most_crashes_miss_it() {
    let folder = folder("sweep-rare-outage");
    let scenario = r#"name: checkout
params: { replicas: 2, lost: 30s }
cluster: { managers: 3, workers: 4, settings: { ties: seeded } }
timeline:
  - { at: 0s, docker: "service create --detach --name pay --replicas ${replicas} --publish 443:8443 pay:3" }
  - { at: 15s, traffic: { name: buyers, to: "pay:443", through: manager-1, rate: 10/s, for: 80s } }
  - { at: "${lost}", fault: { crash: worker-2 } }
until: 2m
"#;
    fs::write(folder.join("pay.yaml"), scenario).expect("the folder is there");
    let ran = run(
        &folder,
        &["sweep", "pay.yaml", "--vary", "replicas=1,2,4,7", "--vary", "lost=20s..60s/20s", "--out", "runs"],
    );
    assert!(ran.stdout.contains("\nWorst: replicas=1, "), "{}{}", ran.stdout, ran.stderr);
    let map = fs::read_to_string(folder.join("runs/heat-map.svg")).expect("two parameters are varied");
    assert!(map.contains("downtime (pay) on average") && map.lines().any(|line| line == "2.0 s"), "{map}");
}

#[test]
fn the_weakest_service_is_the_one_with_the_lowest_availability() {
    let folder = folder("size-weakest");
    // Together, the tasks of web lose more seconds than the one of db.
    let stack = "services:
  web: { image: web, deploy: { replicas: 40 } }
  db: { image: db, healthcheck: { test: pg_isready, interval: 300s } }\n";
    fs::write(folder.join("stack.yaml"), stack).expect("the folder is there");
    let answer = |target: &str, workers: &str| {
        let ran =
            run(&folder, &["size", "stack.yaml", "--keep", target, "--days", "1", "--workers", workers]);
        let mut verdicts = ran.stdout.lines().filter(|line| !line.starts_with("There is nothing to size"));
        verdicts.next().map_or(ran.stderr.clone(), str::to_owned)
    };
    let hidden = answer("99.9%", "3");
    // It loses five minutes twice a day: with its own node, and when that node counts as down after the loss of the leader.
    assert!(
        hidden.starts_with("Not even 3 workers") && hidden.contains("db is available only 99.28"),
        "{hidden}"
    );
    let too_few = answer("99.999%", "1");
    assert!(
        too_few.starts_with("Not even 1 worker") && too_few.contains("db is available only"),
        "{too_few}"
    );
}

#[test]
fn traffic_that_only_one_side_has_is_named_in_quotes() {
    let folder = folder("compare-names");
    fs::write(folder.join("one.yaml"), UPDATE).expect("the folder is there");
    fs::write(folder.join("other.yaml"), UPDATE.replace("users", "guests")).expect("the folder is there");
    let ran = run(&folder, &["compare", "one.yaml", "other.yaml", "--seeds", "0..6"]);
    assert!(
        ran.stdout.contains("Only other.yaml has: traffic \"guests\".\n"),
        "{}{}",
        ran.stdout,
        ran.stderr
    );
}
