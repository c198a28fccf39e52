//! `swarm-sim plan`, `new` and `import` on real files.
use std::fs;
use std::path::Path;

use crate::common::{folder, run};
use serde_json::Value;

/// A file of the example whose update was measured on real engines.
fn shop(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/shop").join(name);
    path.to_str().expect("the path is text").to_owned()
}

#[test]
fn the_plan_of_the_shop_has_the_figures_of_real_engines() {
    let (new, old, images) = (shop("docker-stack.yml"), shop("deployed.yml"), shop("images.yml"));
    let ran =
        run(&folder("shop-plan"), &["plan", "-c", &new, "--was", &old, "--images", &images, "--details"]);
    for figure in
        ["api does not answer for 17 to 18 s", "no request fails, the update takes 28 s instead of 18 s"]
    {
        assert!(ran.stdout.contains(figure), "{}", ran.stdout);
    }
}

#[test]
fn exit_codes_tell_problems_from_changes_and_errors() {
    let folder = folder("plan-codes");
    let (old, new) = (shop("deployed.yml"), shop("docker-stack.yml"));
    let code = |arguments: &[&str]| run(&folder, &[&["plan"], arguments].concat()).code;
    assert_eq!(code(&["-c", &old, "--was", &old]), 0);
    assert_eq!(code(&["-c", &old, "--was", &old, "--fail-on", "change"]), 0);
    assert_eq!(code(&["-c", &old, "--fail-on", "change"]), 1);
    assert_eq!(code(&["-c", &new, "--was", &old, "--fail-on", "never"]), 0);
    assert_eq!(code(&["-c", "missing.yml"]), 2);
    fs::write(folder.join("bad.yml"), "services: {web: {image: w, port: 80}}").expect("it can be written");
    let ran = run(&folder, &["plan", "-c", "bad.yml"]);
    assert!(ran.code == 1 && ran.stdout.contains("bad.yml:1"), "{ran:?}");
}

#[test]
fn a_file_of_images_has_their_key_and_no_calls() {
    let folder = folder("plan-images");
    let refused = |text: &str, problem: &str| {
        fs::write(folder.join("images.yml"), text).expect("it can be written");
        let ran = run(&folder, &["plan", "-c", &shop("deployed.yml"), "--images", "images.yml"]);
        assert!(ran.code == 2 && ran.stderr.contains(problem), "{}", ran.stderr);
    };
    refused("shop/web: { server: { listens_after: 2s } }", "does not have the key `images`");
    refused("# These images are slow.\nshop/web: { pull: 20s }", "does not have the key `images`");
    refused("images: { shop/web: { server: { calls: ['api:80'] } } }", "does not follow the calls");
    refused("images: { shop/web: { servers: {} } }", "unknown key `servers`");
}

#[test]
fn an_image_that_is_described_under_a_wrong_name_gets_a_warning() {
    let folder = folder("plan-misspelt-image");
    let stack =
        "services:\n  api: { image: 'shop/api:${TAG:-2}' }\n  web: { image: 'localhost:5000/shop/web:1' }\n";
    fs::write(folder.join("stack.yml"), stack).expect("it can be written");
    let cases = [
        ("shop/apy: {}", Some(("shop/apy", "shop/api"))),
        ("'shop/web:1': {}", Some(("shop/web:1", "localhost:5000/shop/web:1"))),
        ("'shop/api:1': {}", Some(("shop/api:1", "shop/api:2"))),
        // The file may also describe other versions, and the images of other stacks.
        ("'shop/api:1': {}, 'docker.io/shop/api:2': {}, blog/editor: {}", None),
        ("shop/api: {}, shop/app: {}", None),
    ];
    for (entries, mistake) in effort::rows(cases) {
        fs::write(folder.join("images.yml"), format!("images: {{ {entries} }}")).expect("it can be written");
        let expected = mistake.map(|(entry, image)| {
            format!("warning: images.yml:1: no service or container used the image `{entry}`. Did you mean `{image}`?")
        });
        for command in ["plan", "audit", "run"] {
            let ran = run(&folder, &[command, "-c", "stack.yml", "--images", "images.yml"]);
            let warnings: Vec<&str> = ran.stderr.lines().filter(|line| line.contains("images.yml")).collect();
            assert_eq!(warnings, expected.as_slice(), "{command} with {entries}: {ran:?}");
        }
    }
    fs::write(folder.join("images.yml"), "images: { 'shop/api:1': {} }").expect("it can be written");
    fs::write(folder.join("old.yml"), stack.replace("-2", "-1")).expect("it can be written");
    let update = run(&folder, &["plan", "-c", "stack.yml", "--was", "old.yml", "--images", "images.yml"]);
    assert!(update.stdout.contains("shop/api:1") && !update.stderr.contains("images.yml"), "{update:?}");
}

#[test]
fn requests_need_a_published_port_and_constraints_two_equals_signs() {
    let folder = folder("plan-load");
    let stack = "services:\n  web: { image: w, ports: ['80:80'] }\n  cron: { image: d, deploy: { placement: { constraints: [node.role = manager] } } }\n";
    fs::write(folder.join("stack.yml"), stack).expect("it can be written");
    let ran = run(&folder, &["plan", "-c", "stack.yml", "--load", "cron=5"]);
    assert!(ran.code == 2 && ran.stderr.contains("`cron` publishes no port"), "{}", ran.stderr);
    let remedy = "write constraints such as `node.role == manager`";
    let ran = run(&folder, &["plan", "-c", "stack.yml", "--load", "web=5"]);
    let unwrapped = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(ran.code == 1 && unwrapped.contains(remedy), "{}", ran.stdout);
    let ran = run(&folder, &["run", "--stack", "stack.yml"]);
    assert!(ran.code == 2 && ran.stderr.contains(remedy), "{}", ran.stderr);
}

#[test]
fn programs_get_one_object() {
    let ran = run(&folder("plan-json"), &["plan", "-c", &shop("deployed.yml"), "--format", "json"]);
    let plan: Value = serde_json::from_str(&ran.stdout).expect("it is JSON");
    assert_eq!(plan["schema"], "swarm-sim/plan/1");
    assert_eq!(plan["services"].as_array().map(Vec::len), Some(3));
}

#[test]
fn a_new_scenario_runs_and_holds() {
    let folder = folder("new");
    fs::copy(shop("deployed.yml"), folder.join("stack.yml")).expect("it can be copied");
    let ran = run(&folder, &["new", "--stack", "stack.yml"]);
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    fs::write(folder.join("new.yaml"), ran.stdout).expect("it can be written");
    let ran = run(&folder, &["test", "new.yaml"]);
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    let ran = run(&folder, &["run", "--stack", "stack.yml"]);
    assert!(ran.code == 0 && ran.stdout.contains("Creating service new_web"), "{}", ran.stdout);
}

/// A small cluster with one service, as `docker inspect` shows it.
const DUMP: &str = r#"
[{"ID": "n1", "Spec": {"Role": "manager", "Availability": "active"}, "Description": {"Hostname": "one"}, "Status": {"State": "ready"}}]
[{"ID": "s1", "Version": {"Index": 9}, "Spec": {
    "Name": "web", "Mode": {"Replicated": {"Replicas": 1}},
    "TaskTemplate": {"ContainerSpec": {"Image": "web:1", "Env": ["TOKEN=hunter2"]}}
}}]
[{"ID": "t1", "ServiceID": "s1", "NodeID": "n1", "Slot": 1, "DesiredState": "running", "Status": {"State": "running"},
  "Spec": {"ContainerSpec": {"Image": "web:1", "Env": ["TOKEN=hunter2"]}}}]
"#;

#[test]
fn an_imported_cluster_goes_on_where_it_was() {
    let folder = folder("import");
    fs::write(folder.join("dump.json"), DUMP).expect("it can be written");
    let ran = run(&folder, &["import", "dump.json"]);
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    assert!(ran.stdout.contains("TOKEN=(removed)") && !ran.stdout.contains("hunter2"), "{}", ran.stdout);
    assert!(run(&folder, &["import", "dump.json", "--values"]).stdout.contains("hunter2"));
    let scenario = ran.stdout.replace("timeline: []", "timeline: [{at: 5s, docker: service ps web}]");
    fs::write(folder.join("cluster.yaml"), scenario).expect("it can be written");
    let ran = run(&folder, &["run", "cluster.yaml"]);
    assert!(
        ran.code == 0 && ran.stdout.contains("web.1") && !ran.stdout.contains("is created"),
        "{}",
        ran.stdout
    );
}

#[test]
fn a_dump_that_is_none_says_what_is_wrong() {
    let folder = folder("bad-dump");
    let half = &DUMP[..DUMP.len() / 2];
    for (name, text) in [("cut.json", half), ("table.txt", "ID    HOSTNAME   STATUS\nn1 *  one   Ready\n")] {
        fs::write(folder.join(name), text).expect("it can be written");
        let ran = run(&folder, &["import", name]);
        assert_eq!((ran.code, ran.stdout.as_str()), (2, ""), "{name}");
        assert!(ran.stderr.contains(name) && ran.stderr.contains("help"), "{}", ran.stderr);
    }
}

#[test]
fn a_file_of_images_says_what_the_stop_signal_does() {
    let folder = folder("plan-on-stop");
    let stack = "services: { web: { image: 'w:1', ports: ['80:80'], deploy: { replicas: 2 } } }";
    fs::write(folder.join("old.yml"), stack).expect("it can be written");
    fs::write(folder.join("new.yml"), stack.replace("w:1", "w:2")).expect("it can be written");
    let lost = |on_stop: &str| {
        let images = format!("images: {{ w: {{ {on_stop} stop: 8s, server: {{ takes: 4s }} }} }}");
        fs::write(folder.join("images.yml"), images).expect("it can be written");
        let line = "plan -c new.yml --was old.yml --images images.yml --load web=5 --format json";
        let ran = run(&folder, &line.split(' ').collect::<Vec<_>>());
        let plan: Value = serde_json::from_str(&ran.stdout).expect("it is JSON");
        plan["services"][0]["requests_lost"].as_u64().expect("it is a number")
    };
    assert_eq!(lost(""), 0);
    assert!(lost("on_stop: die,") > 0);
}

#[test]
fn a_leak_is_a_crash_loop_but_failing_until_the_database_is_up_is_none() {
    let folder = folder("plan-needs");
    let stack = "services:
  db: { image: 'store:1' }
  web: { image: 'web:1' }
  leak: { image: 'leak:1', deploy: { resources: { limits: { memory: 50M } } } }";
    let images = "images:
  store: { server: { listens_after: 9s } }
  web: { needs: ['db:5432'] }
  leak: { memory: { start: 30M, grows: 1M/s } }";
    fs::write(folder.join("stack.yml"), stack).expect("it can be written");
    fs::write(folder.join("images.yml"), images).expect("it can be written");
    let plan = run(&folder, &["plan", "-c", "stack.yml", "--images", "images.yml"]).stdout;
    assert!(plan.contains("The new tasks of leak are in a crash loop"), "{plan}");
    assert_eq!(plan.matches("PROBLEM").count(), 1, "{plan}");
}

#[test]
fn an_update_names_its_loops_however_fast_they_are() {
    let folder = folder("plan-loops");
    let stack = "services: { slow: { image: 'slow:1' }, fast: { image: 'fast:1' }, tock: { image: 'tock:1' },
        hourly: { image: 'tock:1', deploy: { restart_policy: { delay: 1h } } } }";
    let images = "images:
  'slow:2': { exit: { code: 1, after: 25s } }
  'fast:2': { exit: { code: 1, after: 1s } }
  'tock:2': { exit: { code: 0, after: 25s } }";
    for (name, text) in [("old.yml", stack), ("new.yml", &stack.replace(":1", ":2")), ("images.yml", images)]
    {
        fs::write(folder.join(name), text).expect("it can be written");
    }
    let plan = |arguments: &[&str]| {
        let ran = run(&folder, &[&["plan", "-c", "new.yml", "--images", "images.yml"], arguments].concat());
        ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    let update = plan(&["--was", "old.yml"]);
    for part in [
        "~ slow 1 of 1 task replaced",
        "The new tasks of slow are in a crash loop",
        "No task of slow runs between its restarts.",
        "A new task of fast fails. Docker says: task: non-zero exit (1). Its successors fail too, in a crash loop.",
    ] {
        assert!(update.contains(part), "`{part}` is not in {update}");
    }
    // A new service with a long restart delay is a cron job.
    for (plan, is_hourly_a_loop) in [(update, true), (plan(&[]), false)] {
        let loops = |name| plan.contains(&format!("The new tasks of {name} exit with code 0, and are"));
        assert!(loops("tock") && loops("hourly") == is_hourly_a_loop, "{plan}");
    }
}
