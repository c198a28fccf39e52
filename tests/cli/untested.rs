//! All commands give the same list of what was not tested, and tests fail for it.
use std::fs;
use std::path::{Path, PathBuf};

use expect_test::expect;
use serde_json::Value;

use crate::common::{ProgramOutput, files, folder, run};

const BAD_RELEASE: &str = include_str!("../../scenarios/testdata/untested/bad-release.yaml");

fn folder_with(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = folder(name);
    for (file, text) in files {
        fs::write(folder.join(file), text).expect("it can be written");
    }
    folder
}

fn typed(folder: &Path, line: &str) -> ProgramOutput {
    run(folder, &line.split(' ').collect::<Vec<_>>())
}

#[test]
fn every_command_has_the_list_and_tests_fail_for_it() {
    let folder = folder_with("untested-commands", &[("a.yaml", BAD_RELEASE)]);
    let tested = typed(&folder, "test a.yaml").stdout;
    expect![[r#"
        FAIL bad-release (seed 0)
          a.yaml:6: no service or container used the image `shop/web:2`
            Did you mean `ghcr.io/shop/web:2`?
          To replay it: swarm-sim run a.yaml
        Something was not tested in 1 run. Correct it, or add `allow_no_effect: true` to an entry that is meant so.
        0 passed, 1 failed
    "#]]
    .assert_eq(&tested);
    let entry: String = tested.split_inclusive('\n').skip(1).take(2).collect();
    typed(&folder, "sweep a.yaml --seeds 0..2 --plan shards --shards 1");
    typed(&folder, "sweep --shard shards/shard-0000.json");
    // The second sweep finds its runs done.
    for command in [
        "run a.yaml",
        "run a.yaml --also kubernetes",
        "test a.yaml",
        "sweep a.yaml --seeds 0..2",
        "sweep --merge shards",
        "compare a.yaml settings.heartbeat=2s --seeds 0..10",
        "compare a.yaml --also kubernetes --seeds 0..2",
    ] {
        for (flag, code) in
            [("", i32::from(!command.starts_with("compare"))), (" --no-strict", 0), (" --strict", 1)]
        {
            let ran = typed(&folder, &format!("{command}{flag}"));
            assert_eq!((ran.code, ran.stdout.matches(&entry).count()), (code, 1), "{command}{flag}: {ran:?}");
        }
    }
    let json = |text: &str| serde_json::from_str::<Value>(text).expect("it is JSON");
    let read = |file: &str| fs::read_to_string(folder.join("sweep-a").join(file)).expect("the sweep has it");
    let mut of_run = json(&typed(&folder, "run a.yaml --strict --format json").stdout);
    assert_eq!((&of_run["passed"], &of_run["untested"][0]["line"]), (&false.into(), &6.into()));
    assert!(read("runs.jsonl").lines().all(|row| json(row)["untested"] == of_run["untested"]));
    of_run["untested"][0]["runs"] = 2.into();
    assert_eq!(json(&read("untested.json")), of_run["untested"]);
}

#[test]
fn a_sweep_counts_the_runs_without_an_effect_and_may_choose_among_images() {
    let scenario = "name: a\nparams: { slot: 1, tag: 1 }\ncluster: { managers: 1 }\nimages: { 'web:1': {}, 'web:2': {} }\ntimeline:\n\
        - { at: 0s, docker: 'service create --name web web:${tag}' }\n- { at: 9s, fault: { kill_task: 'web.${slot}' } }\n";
    let folder = folder_with("untested-sweep", &[("a.yaml", scenario)]);
    let ran = typed(&folder, "sweep a.yaml --seeds 0..2 --vary slot=1,2,3 --vary tag=1,2");
    let section = ran.stdout.split("\n\n").find(|part| part.starts_with("Not tested"));
    expect![[r#"
        Not tested
          a.yaml:7: this fault had no effect: web.2 has no running container (in 8 of 12 runs)
            Name a replica that exists, at a time when its container runs."#]]
    .assert_eq(section.expect("there is a list"));
}

#[test]
fn the_examples_and_new_scenarios_pass_with_strict() {
    let stack = "services:\n  web:\n    image: docker.io/library/nginx\n    deploy:\n      \
        placement: { preferences: [spread: node.labels.zone], constraints: [node.labels.busy != yes] }\n";
    let folder = folder_with("untested-new", &[("spread.yml", stack)]);
    typed(&folder, "new --examples");
    let stacks = [
        "",
        " spread.yml",
        " spread.yml --images examples/shop/images.yml",
        " examples/web-stack.yml",
        " examples/blog/docker-stack.yml",
        " examples/shop/docker-stack.yml --images examples/shop/images.yml",
    ];
    for (number, stack) in stacks.into_iter().enumerate() {
        let scenario = typed(&folder, &format!("new{stack}")).stdout;
        assert_eq!(scenario.contains("# Not tested: "), stack.contains("spread"), "{scenario}");
        fs::write(folder.join(format!("new-{number}.yaml")), scenario).expect("it can be written");
    }
    let examples = files(&folder.join("examples")).into_iter().map(|name| format!("examples/{name}"));
    for file in examples.chain(files(&folder)).filter(|name| name.ends_with(".yaml")) {
        let ran = typed(&folder, &format!("test --strict {file}"));
        assert_eq!(ran.code, 0, "{ran:?}");
    }
}

#[test]
fn the_spelling_of_an_image_changes_no_verdict_about_a_stack() {
    let verdicts = |key_prefix: &str, prefix: &str| {
        let stack = format!(
            "services:\n  web: {{ image: '{prefix}shop/web:2' }}\n  db: {{ image: '{prefix}postgres:16' }}\n  \
             front: {{ image: '{prefix}nginx', ports: ['80:80'] }}\n"
        );
        let images = format!("images: {{ '{key_prefix}shop/web:2': {{ exit: {{ code: 7, after: 1s }} }} }}");
        let folder = folder_with("untested-spelling", &[("stack.yml", &stack), ("images.yml", &images)]);
        ["plan", "test"].map(|command| {
            let ran = typed(&folder, &format!("{command} -c stack.yml --images images.yml"));
            (ran.code, ran.stdout.replace("docker.io/", "").split_whitespace().collect::<Vec<_>>().join(" "))
        })
    };
    let plain = verdicts("", "");
    assert!(plain.iter().all(|(code, _)| *code == 1) && plain[0].1.contains("exit (7)"), "{plain:?}");
    assert_eq!(verdicts("docker.io/", ""), plain);
    assert_eq!(verdicts("", "docker.io/"), plain);
}
