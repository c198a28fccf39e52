//! The recordings of Kubernetes agree with the model, and each kind of change to one is noticed.
use std::fs;
use std::path::{Path, PathBuf};

use conformance::kubernetes::{KubernetesOptions, run};
use expect_test::expect;
use serde_json::{Value, json};

fn data() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("data/kubernetes")
}

fn recorded(id: &str) -> Value {
    let file = data().join(format!("{}.jsonl", id.split('/').next().unwrap()));
    let text = fs::read_to_string(file).unwrap();
    serde_json::from_str(text.lines().find(|line| line.contains(&format!("\"{id}\""))).unwrap()).unwrap()
}

/// A new folder with these files.
fn folder(name: &str, files: &[(&str, String)]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("kubernetes").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    files.iter().for_each(|(name, text)| fs::write(folder.join(name), text).unwrap());
    folder
}

/// The differences after each part of the text of a recording has been replaced.
fn differences(id: &str, changes: &[(&str, &str)]) -> String {
    let mut line = recorded(id).to_string();
    for (from, to) in changes {
        assert!(line.contains(from), "{id} has {from}");
        line = line.replace(from, to);
    }
    let name = std::thread::current().name().unwrap().replace("::", "-");
    let options = KubernetesOptions { seeds: 0..30 };
    let report = run(&[folder(&name, &[("changed.jsonl", line)])], &options).unwrap();
    assert!(!report.passed(), "{id}: {changes:?}");
    let prefix = format!("differs: {id}: ");
    report.text().lines().filter_map(|line| Some(format!("{}\n", line.strip_prefix(&prefix)?))).collect()
}

#[test]
fn the_recordings_agree() {
    let files: Vec<PathBuf> = effort::named(effort::files(data(), "jsonl")).collect();
    let report = run(&files, &KubernetesOptions::default()).unwrap();
    assert!(report.passed(), "{}", report.text());
    if !effort::runs_all_named() {
        return;
    }
    expect![[r#"
                                 compared  agree
        bindings                     2724   2724
        pods that fit nowhere          50     50
        sizes of sets                1227   1227
        victims of scaling down       688    688

        4689 of 4689 decisions and 282 of 282 runs agree.
        The kubelet and kube-proxy are known from source only: no recording has them.
    "#]]
    .assert_eq(&report.text());
}

#[test]
fn a_wrong_node_is_noticed() {
    expect![[r#"
        at 601 ms, web-2 was bound to n3; the model says n2
        at 665 ms, web-3 was bound to n1; the model says n2
        at 908 ms, web-4 was bound to n3; the model says n2
        at 8156 ms, web-8 was bound to n3; the model says n2
        at 7016 ms, the pods with web:1 on equal nodes of web: recorded 1/2/3; none of 30 seeds gives that, and seed 0 gives 2/2/2
        at 16966 ms, the pods with web:1 on equal nodes of web: recorded 0/2/4; none of 30 seeds gives that, and seed 0 gives 0/3/3
        at 22968 ms, the pods with web:1 on equal nodes of web: recorded 0/2/4; none of 30 seeds gives that, and seed 0 gives 0/3/3
    "#]]
        .assert_eq(&differences("drain/plain/1", &[(r#""web-2","bound","n2""#, r#""web-2","bound","n3""#)]));
    expect![[r#"
        at 16966 ms, the pods with web:1 on equal nodes of web: recorded 1/2/3; none of 30 seeds gives that, and seed 0 gives 0/3/3
        at 22968 ms, the pods with web:1 on equal nodes of web: recorded 1/2/3; none of 30 seeds gives that, and seed 0 gives 0/3/3
    "#]]
        .assert_eq(&differences("drain/plain/1", &[(r#""web-7","bound","n2""#, r#""web-7","bound","n1""#)]));
}

#[test]
fn a_wrong_reason_for_a_pending_pod_is_noticed() {
    expect![[r#"
        at 996 ms, web-3 got `0/2 nodes are available: 1 Insufficient memory, 1 node(s) were unschedulable.`; the model says `0/2 nodes are available: 1 Insufficient cpu, 1 node(s) were unschedulable.`
        at 2362 ms, the reasons for Pending pods of web: recorded 0/2 nodes are available: 1 Insufficient memory, 1 node(s) were unschedulable.; none of 30 seeds gives that, and seed 0 gives 0/2 nodes are available: 1 Insufficient cpu, 1 node(s) were unschedulable.
    "#]].assert_eq(&differences("placement/cordoned/1", &[("Insufficient cpu", "Insufficient memory")]));
}

#[test]
fn a_wrong_size_is_noticed() {
    expect![[r#"
        at 5011 ms, the set of web with web:never got the size 4; the model says 3
        at 4790 ms, the first sizes of the update: recorded new=2 old=5 new=4; the model gives new=2 old=5 new=3
        at 644793 ms, the sizes of the sets of web: recorded web:1=5 web:never=4; seed 0 gives web:1=5 web:never=3
    "#]].assert_eq(&differences("bad-update/never-ready-600/1", &[(r#""size",3"#, r#""size",4"#)]));
    expect![[r#"
        at 11785 ms, the set of web with web:1 got the size 12; the model says 11
        at 19706 ms, the sizes of the sets of web: recorded web:1=12 web:never=7; seed 0 gives web:1=11 web:never=7
    "#]].assert_eq(&differences("overlap/scale-stuck-10/1", &[(r#""size",11"#, r#""size",12"#)]));
}

#[test]
fn a_wrong_victim_is_noticed() {
    let changes =
        [(r#""web-7","deleting""#, r#""web-1","deleting""#), (r#""web-7","gone""#, r#""web-1","gone""#)];
    expect![[r#"
        at 12947 ms, web-1 was deleted; the model would have kept it
    "#]]
    .assert_eq(&differences("scale/down-unready/1", &changes));
}

#[test]
fn a_wrong_time_is_noticed() {
    expect![[r#"
        at 52000 ms, from the last renewal to Unknown: recorded 39013 ms, where the rules give 50000 to 61000
    "#]]
    .assert_eq(&differences("node-loss/tolerate-30/2", &[("[68673,", "[52000,")]));
    expect![[r#"
        at 100572 ms, from the taint to the eviction: recorded 30283 ms, where the rules give 20000 to 22000
        at 100711 ms, from the taint to the eviction: recorded 30422 ms, where the rules give 20000 to 22000
    "#]]
    .assert_eq(&differences("node-loss/tolerate-30/2", &[(r#""tolerate":30000"#, r#""tolerate":20000"#)]));
    expect![[r#"
        at 9793 ms, from the last renewal to the next leader: recorded 5985 ms, where the rules give 15000 to 24000
    "#]].assert_eq(&differences("leader/kill-then-scale/1", &[("[19793,", "[9793,")]));
    expect![[r#"
        at 304868 ms, from the update to its deadline: recorded 300078 ms, where the rules give 599000 to 604852
    "#]].assert_eq(&differences("bad-update/never-ready-600/1", &[("[604868,", "[304868,")]));
    expect![[r#"
        at 0 ms, the job: recorded 15990 ms; the model takes 18174 ms
    "#]]
    .assert_eq(&differences("job/ok-6-by-2/1", &[(r#""after":3000"#, r#""after":4500"#)]));
}

#[test]
fn a_wrong_outcome_is_noticed() {
    let condition = (r#""False","ProgressDeadlineExceeded""#, r#""True","NewReplicaSetAvailable""#);
    expect![[r#"
        at 644793 ms, the condition Progressing of web: recorded NewReplicaSetAvailable; seed 0 gives ProgressDeadlineExceeded
    "#]].assert_eq(&differences("bad-update/never-ready-600/1", &[condition]));
    expect![[r#"
        at 35553 ms, the created pods of batch: recorded 3; none of 30 seeds gives that, and seed 0 gives 2
    "#]]
    .assert_eq(&differences("job/bad-limit-2/1", &[(r#""backoff_limit":2"#, r#""backoff_limit":1"#)]));
    expect![[r#"
        at 76806 ms, the revisions of web: recorded web:1=3 web:2=2; none of 30 seeds gives that, and seed 0 gives web:1=3 web:2=4
    "#]].assert_eq(&differences("overlap/undo-twice/1", &[(r#""revision",4"#, r#""revision",2"#)]));
    let budget = (r#""min_available":3"#, r#""min_available":2"#);
    expect![[r#"
        at 32743 ms, the pods with web:1 on equal nodes of web: recorded 1/1/1; none of 30 seeds gives that, and seed 0 gives 0/1/2
        at 32743 ms, the drained nodes: recorded none; none of 30 seeds gives that, and seed 0 gives 1
    "#]].assert_eq(&differences("drain/budget-blocks/1", &[budget]));
}

#[test]
fn other_files_are_skipped_and_are_no_pass_alone() {
    let other = json!({ "experiment": "crash", "scenario": {} }).to_string();
    let files = [
        ("job.jsonl", recorded("job/flaky/1").to_string()),
        ("other.jsonl", other),
        ("README.md", "# Runs".into()),
    ];
    let folder = folder("skipped", &files);
    let report = run(std::slice::from_ref(&folder), &KubernetesOptions::default()).unwrap();
    assert!(report.passed());
    expect![[r#"
        note: skipped ./other.jsonl, which has no recording of Kubernetes

                  compared  agree
        bindings         5      5

        5 of 5 decisions and 1 of 1 runs agree.
        The kubelet and kube-proxy are known from source only: no recording has them.
    "#]]
    .assert_eq(&report.text().replace(folder.to_str().unwrap(), "."));
    let error = run(&[folder.join("other.jsonl"), folder.join("README.md")], &KubernetesOptions::default())
        .unwrap_err();
    assert_eq!(error.problem, "the file has no recording of Kubernetes");
}

#[test]
fn a_broken_line_is_an_error_with_its_place() {
    let (good, mut problems) = (recorded("drain/plain/1").to_string(), String::new());
    for (from, to) in [
        (r#""until":22968,"#, ""),
        (r#""until":22968"#, r#""until":10"#),
        (r#""do":"drain""#, r#""do":"taint""#),
        (r#""replicas":6"#, r#""replicas":6,"priority":1"#),
        (r#""replicas":6"#, r#""replicas":4000000"#),
        (r#""node":"n1""#, r#""node":"n9""#),
        (r#""web-3","gone""#, r#""web-30","gone""#),
        (r#""web-3","gone""#, r#""web-3","vanished""#),
        (&*good, r#"{"id":"#),
        (&*good, "{}"),
    ] {
        let folder = folder("broken", &[("runs.jsonl", format!("{good}\n{}\n", good.replace(from, to)))]);
        let error = run(std::slice::from_ref(&folder), &KubernetesOptions::default()).unwrap_err();
        assert_eq!((error.path, error.line), (folder.join("runs.jsonl"), Some(2)));
        problems += &format!("{}\n", error.problem.split(", expected").next().unwrap());
    }
    expect![[r#"
        missing field `until` at line 1 column 4091
        the steps must be in order of time, and before `until`
        unknown variant `taint`
        unknown field `priority`
        4000000 pods are more than can be replayed
        unknown node: n9
        event [8068,"pod","web-30","gone"]: web-30 has not been created
        event [8068,"pod","web-3","vanished"]: it is of no known kind
        EOF while parsing a value at line 1 column 6
        missing field `id` at line 1 column 2
    "#]]
    .assert_eq(&problems);
}
