//! `survive` and `size`: one cluster for all commands, and answers that their scenarios bear out.
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;
use sim_core::kernel::Stream;

use crate::common::{folder, run};

/// Workers with the default memory have room for one of its replicas each.
fn web(replicas: u64, memory: &str, update: &str) -> String {
    format!(
        "services: {{web: {{image: 'shop/web:1', deploy: {{replicas: {replicas}, update_config: {{{update}}},
           resources: {{reservations: {{memory: {memory}}}}}, placement: {{constraints: [node.role == worker]}}}}}}}}"
    )
}

fn with_stack(name: &str, stack: &str) -> PathBuf {
    let folder = folder(name);
    fs::write(folder.join("s.yml"), stack).expect("the folder is there");
    folder
}

/// The output of a command with this exit code.
#[track_caller]
fn output_of(folder: &Path, line: &str, code: i32) -> String {
    let ran = run(folder, &line.split(' ').collect::<Vec<_>>());
    assert_eq!(ran.code, code, "{line}: {}{}", ran.stdout, ran.stderr);
    ran.stdout + &ran.stderr
}

#[track_caller]
fn json(folder: &Path, line: &str) -> Value {
    let ran = run(folder, &format!("{line} --format json").split(' ').collect::<Vec<_>>());
    serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{line}: {ran:?}"))
}

#[track_caller]
fn assert_witnesses(folder: &Path) {
    output_of(folder, "test w/1-holds.yaml", 0);
    output_of(folder, "test w/2-fails.yaml", 1);
}

#[test]
fn survive_says_first_that_the_stack_does_not_run_in_full() {
    let folder = with_stack("too-large", &web(12, "5g", ""));
    let text = output_of(&folder, "survive s.yml --seeds 0..1 --orders 1", 0);
    let start =
        "Not all tasks run, even before any loss:\n  too-large_web runs 5 of 12 tasks: no suitable node";
    assert!(text.starts_with(start), "{text}");
    let half = json(&folder, "survive s.yml --seeds 0..1 --orders 1 --keep 50%");
    assert!(half["survives"].is_null() && half["incomplete"][0]["running"] == 5, "{half}");
}

#[test]
fn survive_keeps_a_number_or_a_share_of_the_replicas() {
    let folder = with_stack("keep", &web(5, "5g", ""));
    for (keep, survives) in [("1", 4), ("4", 1), ("50%", 2), ("9", 0)] {
        let answer = json(&folder, &format!("survive s.yml --seeds 0..1 --orders 1 --keep {keep}"));
        assert_eq!(answer["survives"], survives, "{keep}");
    }
    assert!(output_of(&folder, "survive s.yml --keep 0%", 2).contains("from 1% to 100%"));
}

#[test]
fn size_leaves_room_for_an_update() {
    let folder = with_stack("update-room", &web(2, "5g", "order: start-first"));
    let text = output_of(&folder, "size s.yml --keep 99.8% --scenarios w", 0);
    assert!(
        text.starts_with("3 workers are enough.\n") && text.contains("no room for update-room_web"),
        "{text}"
    );
    assert!(text.contains("each with 4 CPUs and 8g of memory"), "{text}");
    assert_witnesses(&folder);
    let text = output_of(&folder, "size s.yml --keep 99.8% --workers 2", 0);
    assert!(text.starts_with("2 workers are enough, except for updates.\nAn update of"), "{text}");
}

#[test]
fn size_does_not_count_on_a_lucky_placement() {
    let service = |name, replicas, memory| {
        format!(
            "  {name}: {{image: app, deploy: {{replicas: {replicas}, resources: {{reservations: {{memory: {memory}}}}}}}}}\n"
        )
    };
    let stack =
        ["services:\n".to_owned(), service("0big", 1, "7g"), service("a", 2, "3g"), service("b", 2, "3g")]
            .concat();
    let (folder, size) = (with_stack("lucky", &stack), "size s.yml --managers 1 --keep 99%");
    assert_eq!(json(&folder, &format!("{size} --ties by-id"))["workers"], 2);
    let workers = &json(&folder, &format!("{size} --scenarios w"))["workers"];
    assert_witnesses(&folder);
    let survive = |workers: &str| {
        output_of(&folder, &format!("survive s.yml --managers 1 --workers {workers} --orders 1"), 0)
    };
    assert!(survive("2").contains("With seed ") && !survive(&workers.to_string()).contains("Not all"));
}

#[test]
fn size_tells_a_race_for_a_node_from_a_lack_of_nodes() {
    let stack = "services:
  app: {image: app, deploy: {replicas: 3, resources: {reservations: {memory: 3g}}}}
  db: {image: db, deploy: {resources: {reservations: {memory: 6g}}, placement: {constraints: [node.labels.db == true]}}}";
    let text = output_of(&with_stack("race", stack), "size s.yml --managers 1 --most 3", 1);
    assert!(text.contains("2         not all tasks run in "), "{text}");
    assert!(
        text.starts_with("Even with 3 workers, not all tasks run in ") && text.contains("placed first"),
        "{text}"
    );
}

#[test]
fn a_global_service_is_down_without_its_only_node() {
    let stack = "services: {db: {image: db, deploy: {mode: global, placement: {constraints: [node.role == worker]}}}}";
    let text = output_of(&with_stack("global", stack), "size s.yml --managers 1 --keep 99.99%", 0);
    assert!(text.starts_with("2 workers are enough") && text.contains("1         99.8611 %"), "{text}");
}

#[test]
fn all_commands_take_the_same_cluster() {
    let folder = with_stack("one-cluster", &web(3, "12g", ""));
    let large = "--managers 1 --workers 3 --cpus 2 --memory 16g";
    assert_eq!(json(&folder, "size s.yml --keep 99% --managers 1 --cpus 2 --memory 16g")["workers"], 3);
    assert_eq!(json(&folder, &format!("survive s.yml --seeds 0..1 {large}"))["survives"], 2);
    for command in ["run s.yml", "plan -c s.yml"] {
        output_of(&folder, &format!("{command} {large}"), 0);
        output_of(&folder, &format!("{command} {}", large.replace("16g", "8g")), 1);
    }
    let audit = |flags: &str| output_of(&folder, &format!("audit s.yml --fail-on never {flags}"), 0);
    assert_ne!(audit(large), audit(&large.replace("16g", "8g")));
    for (line, error) in [
        ("run worker-failure --memory 8g", "are for stack files"),
        ("sweep worker-failure --cpus 8", "are for stack files"),
        ("sweep s.yml --workers 2 --vary workers=3,4", "workers is given twice"),
        ("sweep s.yml --vary memory=much", "invalid value for memory"),
    ] {
        assert!(output_of(&folder, line, 2).contains(error), "{line}");
    }
}

#[test]
fn a_sweep_varies_the_cluster_and_prints_a_command_that_repeats_its_worst_run() {
    let folder = with_stack("vary-cluster", &web(3, "12g", ""));
    let ran = run(
        &folder,
        &"sweep s.yml --seeds 0..2 --memory 16g --vary workers=2,3".split(' ').collect::<Vec<_>>(),
    );
    assert!(ran.stdout.starts_with("1 of 2 combinations"), "{ran:?}");
    let worst = ran.stdout.lines().find_map(|line| line.split_once("swarm-sim run ")).expect("a command").1;
    output_of(&folder, &format!("run {worst}"), 1);
    output_of(&folder, &format!("run {}", worst.replace("workers=2", "workers=3")), 0);
}

#[test]
fn zones_can_be_stated_in_a_stack_file() {
    let nodes = "x-swarm-sim: {workers: [{name: a, labels: {zone: a}}, {name: b, labels: {zone: b}}]}";
    let folder = with_stack("stated-zones", &format!("{nodes}\n{}", web(2, "5g", "")));
    let text = output_of(&folder, "survive s.yml --zones --seeds 0..1", 0);
    assert!(text.contains("any 1 zone") && !text.contains("is assumed"), "{text}");
}

/// A stack of one to three services with random replicas, reservations, placement and updates.
fn generated(rng: &mut Stream) -> String {
    let mut stack = "services:\n".to_owned();
    for name in ["a", "b", "c"].into_iter().take(1 + rng.below(3) as usize) {
        let mut pick = |choices: &[&'static str]| choices[rng.below(choices.len() as u64) as usize];
        let mode = pick(&["replicas: 1", "replicas: 2", "replicas: 3", "replicas: 4", "mode: global"]);
        let memory = if mode.starts_with("mode") { "500m" } else { pick(&["1g", "3g", "5g"]) };
        let placement =
            pick(&["", "constraints: [node.role == worker]", "constraints: [node.role == worker]"]);
        let update = pick(&["", "order: start-first", "order: start-first, parallelism: 2"]);
        stack += &format!(
            "  {name}: {{image: app, deploy: {{{mode}, update_config: {{{update}}}, placement: {{{placement}}},
                resources: {{reservations: {{memory: {memory}}}}}}}}}\n"
        );
    }
    stack
}

#[test]
fn the_scenarios_of_an_answer_hold_at_it_and_fail_beyond_it() {
    let mut failing = 0;
    for seed in effort::sample(0..16) {
        let rng = &mut Stream::named(seed, "stack");
        let folder = with_stack(&format!("witness-{seed}"), &generated(rng));
        let target = ["99.5%", "99.9%"][rng.below(2) as usize];
        let _ = fs::remove_dir_all(folder.join("w"));
        let workers = &json(&folder, &format!("size s.yml --keep {target} --scenarios w"))["workers"];
        output_of(&folder, "test w/1-holds.yaml", 0);
        if folder.join("w/2-fails.yaml").exists() {
            assert_witnesses(&folder);
            failing += 1;
        }
        let keep = ["1", "2", "75%"][rng.below(3) as usize];
        fs::remove_dir_all(folder.join("w")).expect("`size` has written it");
        let answer = json(
            &folder,
            &format!("survive s.yml --workers {workers} --keep {keep} --seeds 0..2 --orders 1 --scenarios w"),
        );
        assert_eq!(answer["incomplete"], Value::Array(Vec::new()), "seed {seed}");
        if !answer["survives"].is_null() {
            assert_witnesses(&folder);
        }
    }
    assert!(failing > 0);
}

#[test]
fn size_reports_the_worst_placement_and_the_data_that_any_leaves_behind() {
    let stack = "services:
  db: {image: 'postgres:16', environment: {POSTGRES_PASSWORD: x}, volumes: ['data:/var/lib/postgresql/data']}
  web: {image: app}
volumes: {data: {}}";
    let (folder, size) =
        (with_stack("worst-placement", stack), "size s.yml --managers 1 --workers 2 --keep 99%");
    let [lucky, worst] = [" --ties by-id", ""].map(|ties| json(&folder, &format!("{size}{ties}")));
    assert_eq!(
        [&lucky, &worst].map(|answer| answer["without_data"].as_array().map(Vec::len)),
        [Some(0), Some(1)]
    );
    let availability = |answer: &Value| answer["attempts"][0]["availability"].as_f64();
    assert!(availability(&worst) < availability(&lucky), "{worst} {lucky}");
}

#[test]
fn size_and_survive_both_name_data_in_an_anonymous_volume() {
    let folder = with_stack("anonymous-data", "services: {cache: {image: 'redis:7'}}");
    assert!(output_of(&folder, "size s.yml", 0).contains("can start without its data: anonymous-data_cache"));
    assert_eq!(json(&folder, "size s.yml")["without_data"][0], "anonymous-data_cache");
    assert!(
        json(&folder, "survive s.yml --workers 1 --seeds 0..1")["services"][0]["without_data"].is_object()
    );
}
