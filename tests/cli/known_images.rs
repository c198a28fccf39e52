//! Stack files use known images without asking, and say so.
use std::fs;
use std::path::PathBuf;

use crate::common::{folder, run};

const SAYS_SO: &str = "Known images, with ports and data as in their docs";

/// A folder with these files.
fn with_files(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = folder(name);
    files.iter().for_each(|(name, text)| fs::write(folder.join(name), text).expect("written"));
    folder
}

fn database(tag: &str) -> String {
    format!(
        "services:\n  db:\n    image: postgres:{tag}\n    environment: [POSTGRES_PASSWORD=x]\n    volumes: ['db:/var/lib/postgresql/data']\n    \
         deploy: {{ placement: {{ constraints: [node.labels.db==yes] }} }}\nvolumes: {{ db: {{}} }}\n"
    )
}

#[test]
fn every_command_names_them() {
    let folder = with_files("known-named", &[("stack.yml", &database("16"))]);
    let commands: [&[&str]; 7] = [
        &["plan", "-c", "stack.yml", "--details"],
        &["run", "stack.yml"],
        &["new", "--stack", "stack.yml"],
        &["why", "stack.yml", "leader"],
        &["test", "stack.yml"],
        &["sweep", "stack.yml", "--seeds", "0..2"],
        &["survive", "stack.yml", "--seeds", "0..1"],
    ];
    for command in commands {
        let ran = run(&folder, command);
        let output = format!("{}{}", ran.stdout, ran.stderr).replace('\n', " ");
        assert!(output.contains(SAYS_SO) && output.contains("postgres:16 (5 s)"), "{command:?}: {output}");
    }
    let scenario = run(&folder, &["new", "stack.yml"]).stdout;
    assert!(scenario.contains("postgres:16: {like: postgres, cached: none}"), "{scenario}");
}

#[test]
fn a_plan_finds_a_version_that_cannot_read_the_data_unless_the_image_is_overridden() {
    let files = [
        ("old.yml", &*database("16")),
        ("new.yml", &database("17")),
        ("own.yml", "images: { postgres: {} }"),
    ];
    let folder = with_files("known-upgrade", &files);
    let plan = |more: &[&str]| {
        run(&folder, &[&["plan", "-c", "new.yml", "--was", "old.yml", "--format", "json"], more].concat())
    };
    let (known, overridden) = (plan(&[]).stdout, plan(&["--images", "own.yml"]).stdout);
    assert!(known.contains("\"converges\": false") && known.contains("\"start\""), "{known}");
    assert!(
        overridden.contains("\"converges\": true") && overridden.contains("\"known_images\": []"),
        "{overridden}"
    );
    assert!(!run(&folder, &["run", "new.yml", "--images", "own.yml"]).stdout.contains(SAYS_SO));
}

#[test]
fn a_plan_has_all_properties_of_images() {
    let stack = "services: { web: { image: app, deploy: { resources: { limits: { memory: 100M } } } } }";
    let folder = with_files("known-properties", &[("stack.yml", stack)]);
    for (keys, converges) in
        effort::rows([("memory: 50M", true), ("memory: 200M", false), ("needs: ['db:5432']", false)])
    {
        fs::write(folder.join("images.yml"), format!("images: {{ app: {{ {keys} }} }}")).expect("written");
        let plan = run(&folder, &["plan", "-c", "stack.yml", "--images", "images.yml", "--format", "json"]);
        assert!(
            plan.stdout.contains(&format!("\"converges\": {converges}")),
            "{keys}: {}{}",
            plan.stdout,
            plan.stderr
        );
    }
}

#[test]
fn a_scenario_does_not_take_the_flag() {
    let folder = with_files("known-flag", &[("images.yml", "images: {}")]);
    let ran = run(&folder, &["run", "worker-failure", "--images", "images.yml"]);
    assert!(ran.code == 2 && ran.stderr.contains("--images is for stack files"), "{}", ran.stderr);
}

#[test]
fn an_unchanged_stack_changes_nothing_in_its_real_dump() {
    let recording = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/conformance/data/proxy/unchanged-redeploy");
    let plan = run(
        recording.as_ref(),
        &["plan", "-c", "stack.yml", "--cluster", "cluster.json", "--format", "json"],
    );
    assert!(plan.stdout.contains("\"verdict\": \"unchanged\""), "{}{}", plan.stdout, plan.stderr);
}

#[test]
fn the_hosts_of_an_images_file_are_those_of_the_planned_cluster() {
    let stack = "services: { web: { image: web, deploy: { placement: { constraints: [node.hostname==worker-2] } } } }";
    for (cluster, cached, is_missed) in [
        ("", "all", false),
        ("cluster: { managers: 1, workers: 9 }", "[worker-2, worker-9]", false),
        ("cluster: { managers: 1, workers: 9 }", "[worker-4]", true),
    ] {
        let images = format!("{cluster}\nimages: {{ web: {{ missing: true, cached: {cached} }} }}");
        let folder = with_files("images-hosts", &[("stack.yml", stack), ("images.yml", &images)]);
        let plan = run(&folder, &["plan", "-c", "stack.yml", "--images", "images.yml"]);
        assert!(plan.code != 2, "{}", plan.stderr);
        assert_eq!(plan.stdout.contains("PROBLEM"), is_missed, "{}", plan.stdout);
    }
}

#[test]
fn plan_and_audit_quote_the_same_error_for_a_missing_image() {
    for (entry, error) in [("web", "denied"), ("web:1", "resolve")] {
        let images = format!("images: {{ '{entry}': {{ missing: true }} }}");
        let folder = with_files(
            "images-missing",
            &[("s.yml", "services: { web: { image: 'web:1' } }"), ("i.yml", &images)],
        );
        for command in ["plan", "audit"] {
            let output = run(&folder, &[command, "s.yml", "--images", "i.yml"]).stdout;
            assert!(output.contains(error), "{output}");
        }
    }
}
