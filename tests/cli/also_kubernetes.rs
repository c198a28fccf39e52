//! `--also kubernetes` from outside. Its manual is a transcript too: see `docs`.
use std::fs;

use expect_test::{expect, expect_file};
use serde_json::Value;

use crate::common::as_typed::command;
use crate::common::with_advice::run;
use crate::common::{files, finish, folder, scenario};

const ALSO: [&str; 2] = ["--also", "kubernetes"];

#[test]
fn both_stories_share_a_clock_in_two_columns_or_in_one() {
    let folder = folder("also-columns");
    let arguments = [&["run", "worker-failure"], &ALSO[..]].concat();
    expect_file!["../testdata/kubernetes/wide.txt"].assert_eq(&run(&folder, &arguments).stdout);
    let mut narrow = command(&folder, &arguments);
    narrow.env("COLUMNS", "80");
    expect_file!["../testdata/kubernetes/narrow.txt"].assert_eq(&finish(narrow).stdout);
    assert_eq!(files(&folder), [""; 0]);
}

#[test]
fn the_json_and_the_exit_code_of_swarm_stay_as_they_are() {
    let folder = folder("also-json");
    fs::write(folder.join("a.yaml"), scenario("{ at: 5s, service: web, running: 99 }")).expect("written");
    let arguments = ["run", "a.yaml", "--format", "json"];
    let (alone, beside) = (run(&folder, &arguments), run(&folder, &[&arguments[..], &ALSO].concat()));
    assert_eq!((alone.code, beside.code), (1, 1));
    let [alone, mut beside] =
        [alone, beside].map(|ran| serde_json::from_str::<Value>(&ran.stdout).expect("JSON"));
    let kubernetes =
        beside.as_object_mut().and_then(|object| object.shift_remove("kubernetes")).expect("the new key");
    assert_eq!(alone, beside);
    let manual = fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/docs/reference/kubernetes.md"))
        .expect("the manual");
    let metrics = kubernetes["metrics"]
        .as_array()
        .expect("a list")
        .iter()
        .filter_map(|metric| metric["metric"].as_str());
    for key in kubernetes.as_object().expect("an object").keys().map(String::as_str).chain(metrics) {
        assert!(manual.contains(&format!("`{key}`")), "the manual lacks `{key}`");
    }
    assert!(run(&folder, &["run", "a.yaml", "--also", "kubernetes"]).stdout.contains("running 99"));
}

#[test]
fn the_settings_change_no_hash_of_swarm() {
    let folder = folder("also-hashes");
    let hashes = |more: &[&str]| {
        let ran = run(&folder, &[&["run", "worker-failure", "--ties", "by-id"], more].concat());
        ran.stdout.lines().last().map(str::to_owned)
    };
    assert_eq!(hashes(&["--set", "kubernetes.toleration=10s", "--also", "kubernetes"]), hashes(&[]));
}

#[test]
fn until_ends_both_runs() {
    let ran = run(
        &folder("also-until"),
        &["run", "worker-failure", "--until", "100s", "--also", "kubernetes", "--format", "json"],
    );
    let json: Value = serde_json::from_str(&ran.stdout).expect("JSON");
    assert_eq!(json["kubernetes"]["ended_ns"], 100_000_000_000_u64);
    assert_eq!(json["kubernetes"]["metrics"][0]["kubernetes"], "unfinished");
}

#[test]
fn a_stack_is_updated_and_loses_a_node_in_both() {
    let (folder, file) =
        (folder("also-stack"), concat!(env!("CARGO_MANIFEST_DIR"), "/examples/blog/deployed.yml"));
    let output_of = |first: &[&str]| run(&folder, &[first, &ALSO].concat()).stdout;
    let story = output_of(&["run", file, "--no-tie-check"]);
    expect![[r#"
        Both systems then update every service, and lose a node. Expectations cover only the deployment.

        Swarm heals blog_app in 24.2 s; Kubernetes heals it in 355.7 s.
        No figures for blog_proxy: the model of Kubernetes lacks proxies and their routes.

                                        Swarm   Kubernetes
          time to heal      blog_app   24.2 s      355.7 s
          replica missing   blog_db     7.6 s        5.6 s

                 Swarm                                          Kubernetes 1.34
           76 s  docker service update --detach --force blog_app (and 2 more)
           96 s                                                 blog_app has only new replicas
           97 s  blog_app has only new replicas
          106 s  fault: crash of worker-2
          119 s  worker-2 is Down: three heartbeats missed
          130 s  blog_app: 2 of 2 serve, on manager-2 and
                   manager-3
          157 s                                                 worker-2 is NotReady: no lease for 50 s
                                                                worker-2 is tainted: pods tolerate 300 s
          462 s                                                 blog_app: 2 of 2 serve, on worker-4 and
                                                                  worker-5

        A shorter toleration was not tried. If the node is only cut off, it can give blog_db a second
          writer.
        Assumed for Kubernetes: pods avoid the managers, which are tainted. `--details` has the rest.
    "#]]
    .assert_eq(
        story.split_once("seed 0\n").and_then(|(_, rest)| rest.split("Swarm: ").next()).expect(&story),
    );
    assert!(output_of(&["why", file, "blog_app"]).contains("is evicted: its toleration of 300 s is over"));
    let medians = output_of(&["compare", file, "--seeds", "0..2"]);
    assert!(
        medians.starts_with("No figures for blog_proxy") && medians.contains("time to update"),
        "{medians}"
    );
}

#[test]
fn many_seeds_leave_out_the_runs_in_which_only_one_system_was_hit() {
    let ran =
        run(&folder("also-luck"), &[&["compare", "leader-crash", "--seeds", "0..3"], &ALSO[..]].concat());
    assert!(
        ran.stdout.starts_with("No figures of outages for web") && !ran.stdout.contains("time to heal"),
        "{ran:?}"
    );
}

#[test]
fn details_have_the_whole_story_and_all_assumptions() {
    let folder = folder("also-details");
    let ran = run(&folder, &[&["run", "worker-failure", "--details"], &ALSO[..]].concat());
    expect_file!["../testdata/kubernetes/details.txt"].assert_eq(&ran.stdout);
    assert_eq!(run(&folder, &["why", "worker-failure", "web", "--details"]).code, 2);
}

#[test]
fn why_answers_for_a_pod_at_any_time() {
    let folder = folder("also-why");
    let why = |more: &[&str]| run(&folder, &[&["why", "worker-failure"], more, &ALSO].concat());
    let json: Value =
        serde_json::from_str(&why(&["worker-2", "--at", "50s", "--format", "json"]).stdout).expect("JSON");
    expect![[r#"["The node is listed as Ready.","It has web-2 and web-4."]"#]]
        .assert_eq(&json["kubernetes"]["summary"].to_string());
    let answers = ["50s", "100s", "130s"].map(|at| {
        let json: Value =
            serde_json::from_str(&why(&["web-2", "--at", at, "--format", "json"]).stdout).expect("JSON");
        format!("{}\n", json["kubernetes"]["summary"])
    });
    expect![[r#"
        ["It is a pod of the Deployment web, with nginx:1.27. It is listed as ready on worker-2, although its container was lost with the host."]
        ["It is a pod of the Deployment web, with nginx:1.27. It is on worker-2, which is NotReady; its toleration ends at 376.9 s."]
        ["It is a pod of the Deployment web, with nginx:1.27. It is listed as ready on worker-2.","Its container has had 1 restart in this pod."]
    "#]].assert_eq(&answers.concat());
    let unknown = why(&["web-9"]);
    assert_eq!(unknown.code, 2);
    assert!(unknown.stderr.contains("web-6"), "{}", unknown.stderr);
}

#[test]
fn mistakes_are_explained() {
    let folder = folder("also-mistakes");
    let file = "name: a\ncluster: { managers: 1 }\nkubernetes:\n  toleration: 1.5s\n  budget: { min_available: 120% }\nuntil: 1s\n";
    fs::write(folder.join("a.yaml"), file).expect("written");
    let errors = [
        &["run", "a.yaml"][..],
        &["run", "worker-failure", "--set", "kubernetes.tolerance=5s"],
        &["run", "worker-failure", "--set", "kubernetes.budget={}"],
        &["run", "worker-failure", "--also", "mesos"],
        &["compare", "worker-failure", "leader-crash", "--also", "kubernetes"],
    ]
    .map(|arguments| {
        let ran = run(&folder, arguments);
        assert_eq!((ran.code, ran.stdout.as_str()), (2, ""));
        ran.stderr
    });
    expect![[r#"
        error: a.yaml:4:15: invalid number of seconds `1.5s`
         4 |   toleration: 1.5s
           |               ^^^^
           = in /kubernetes/toleration
        help: Kubernetes takes whole seconds, such as `5s`

        error: a.yaml:5:28: 120 is too large: the maximum percentage is 100
         5 |   budget: { min_available: 120% }
           |                            ^^^^
           = in /kubernetes/budget/min_available
        error: --set kubernetes.tolerance=5s: unknown key `tolerance`
        help: valid keys: toleration, min_ready, budget, pre_stop
        error: --set kubernetes.budget={}: one of `max_unavailable` or `min_available` is required, with a value
        help: write `{ max_unavailable: 1 }` or `{ min_available: 2 }`
        error: invalid value 'mesos' for '--also <SYSTEM>'
          [possible values: kubernetes]

        For more information, try '--help'.
        error: with `--also`, the other side is the other system
        help: give one scenario, and perhaps one list of changes, such as `kubernetes.toleration=30s`
    "#]].assert_eq(&errors.concat());
}

#[test]
fn the_verdict_does_not_blame_one_service_for_the_requests_to_another() {
    let ran = run(&folder("also-two-services"), &[&["run", "rolling-update-defaults"], &ALSO[..]].concat());
    let verdict = "Swarm updates web in 11.7 s and loses 133 requests from of-one to one in the whole run;";
    assert!(ran.stdout.contains(verdict), "{ran:?}");
}
