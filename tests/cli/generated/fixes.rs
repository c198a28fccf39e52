//! After `--fix` of stacks that share a file, docker accepts each, none has a new finding, and a second run changes nothing.
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use scenarios::edit::yaml;
use serde_json::{Value, json};
use stacks::{Client, Stack, StackFile};

use super::stacks::{Dice, Pair, images};
use super::{check_all, items, plan, seeds};
use crate::common::folder;

const FILES: [&str; 3] = ["base.yml", "prod.yml", "test.yml"];

#[test]
fn a_fix_harms_no_stack_and_needs_no_second_run() {
    let edited = std::sync::atomic::AtomicBool::new(false);
    check_all(seeds(15), |seed| {
        let (wrong, has_edited) = check(seed);
        edited.fetch_or(has_edited, std::sync::atomic::Ordering::Relaxed);
        wrong
    });
    assert!(edited.into_inner() || seeds(15).count() < 15, "no fix has changed a file");
}

/// What is wrong, and whether a file was changed.
fn check(seed: u64) -> (Vec<String>, bool) {
    let (dice, folder) = (&mut Dice(seed), folder(&format!("fixed-pair-{seed}")));
    let mut pair = Pair::of(dice);
    // Few changes have advice by chance. This one has: a release of a service whose order of updates is not written.
    if seed.is_multiple_of(2) {
        let replicas = 1 + dice.below(2);
        for (side, image) in [(&mut pair.old, "app:1"), (&mut pair.new, "app:2")] {
            let check = json!({ "test": "/check", "interval": "2s" });
            let web = json!({ "image": image, "ports": ["80:80"], "healthcheck": check, "deploy": { "replicas": replicas } });
            side.insert("web".to_owned(), web);
        }
    }
    let write = |name: &str, text: &str| fs::write(folder.join(name), text).expect("the folder is there");
    let overrides = [
        json!({ "volumes": ["files:/files"] }),
        json!({ "environment": { "STAGE": "2" } }),
        json!({ "deploy": { "update_config": { "order": "stop-first" } } }),
        json!({ "deploy": { "update_config": { "parallelism": 2 } } }),
    ];
    for name in &FILES[1..] {
        write(name, &yaml::entry("services", &json!({ "web": overrides[dice.below(overrides.len())] })));
    }
    write("images.yml", &json!({ "images": images() }).to_string());
    write("base.yml", &pair.file(&pair.old));
    for line in ["init", "add .", "-c user.name=test -c user.email=test@example.com commit -m old"] {
        let git = Command::new("git").args(line.split(' ')).current_dir(&folder).output();
        assert!(git.expect("git runs").status.success());
    }
    write("base.yml", &pair.file(&pair.new));
    let stacks = [("prod", &FILES[..2]), ("test", &[FILES[0], FILES[2]]), ("plain", &FILES[..1])];
    let stacks = [&stacks[..2], &stacks[1..], &stacks[2..]][dice.below(3)];
    let names: Vec<String> =
        stacks.iter().map(|(name, files)| format!("{name}={}", files.join(","))).collect();
    let arguments = format!("{} --was git:HEAD", names.join(" "));
    let texts = || FILES.map(|name| fs::read(folder.join(name)).expect("it is there"));

    let (unfixed, before) = (texts(), harms(&plan(&folder, &arguments).0));
    let (after, fixed) = (harms(&plan(&folder, &format!("{arguments} --fix")).0), texts());
    let mut wrong: Vec<String> =
        after.difference(&before).map(|finding| format!("the fix brings {finding:?}")).collect();
    if fixed != unfixed {
        wrong.extend(
            stacks
                .iter()
                .filter(|(_, files)| !is_accepted(&folder, files))
                .map(|(name, _)| format!("docker refuses {name}")),
        );
        wrong.extend(
            (harms(&plan(&folder, &format!("{arguments} --fix")).0) != after)
                .then(|| "the files have another plan".to_owned()),
        );
        wrong.extend((texts() != fixed).then(|| "a second fix changes the files".to_owned()));
    }
    if wrong.is_empty() {
        let _ = fs::remove_dir_all(&folder);
    }
    (wrong, fixed != unfixed)
}

/// The stack, service and kind of each new problem and warning.
fn harms(json: &Value) -> BTreeSet<[String; 3]> {
    let plans = json["plans"].as_array().map_or(std::slice::from_ref(json), Vec::as_slice);
    let findings = plans.iter().flat_map(|plan| items(&plan["findings"]).map(move |finding| (plan, finding)));
    let new = findings.filter(|(_, finding)| finding["new"] == true && finding["level"] != "note");
    // An outage that has become a partial loss counts as the same harm.
    let kind = |finding: &Value| {
        if finding["code"] == "requests-lost" { json!("outage") } else { finding["code"].clone() }
    };
    new.map(|(plan, finding)| [&plan["stack"], &finding["service"], &kind(finding)].map(Value::to_string))
        .collect()
}

fn is_accepted(folder: &Path, names: &[&str]) -> bool {
    let read = |name: &&str| StackFile {
        name: (*name).to_owned(),
        contents: fs::read(folder.join(name)).expect("it is there"),
    };
    let client = Client::without_files();
    Stack::read(&names.iter().map(read).collect::<Vec<_>>(), &client)
        .and_then(|stack| stack.objects("s", &client))
        .is_ok()
}
