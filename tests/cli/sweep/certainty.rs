//! Many runs claim no more than they have shown: ties, assumed labels, sampled orders, and services that never heal.
use std::fs;
use std::path::{Path, PathBuf};

use super::file;
use crate::common::{folder, run};

/// By ID, the only replica is never on the host that crashes.
const ONE_REPLICA: &str = r#"name: one-replica
params: { replicas: 1 }
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --name db --replicas ${replicas} -p 5432:5432 shop/db" }
  - { at: 20s, traffic: { name: users, to: "db:5432", through: [manager-1], rate: 2/s, for: 20s } }
  - { at: 30s, fault: { crash: worker-1 } }
until: 60s
"#;
const EXPECT: &str = "expect: [{ at: 60s, traffic: users, failed: 0 }]\n";
const AT_RANDOM: &str = "With ties broken at random, as in a real swarm";

fn with_file(name: &str, text: &str) -> PathBuf {
    let folder = folder(name);
    fs::write(folder.join("s.yaml"), text).expect("the folder is there");
    folder
}

fn printed(folder: &Path, arguments: &str) -> String {
    let ran = run(folder, &arguments.split(' ').collect::<Vec<_>>());
    assert_ne!(ran.code, 2, "{}", ran.stderr);
    ran.stdout
}

#[test]
fn size_says_which_deployments_its_budget_has_left_out() {
    let sized = |replicas: u32, workers: u32| {
        let stack = format!("services: {{ web: {{ image: nginx, deploy: {{ replicas: {replicas} }} }} }}");
        printed(&with_file("size-budget", &stack), &format!("size s.yaml --workers {workers}"))
    };
    let (small, large) = (sized(2, 2), sized(2, 30));
    assert!(small.contains("lowest of 13 deployments") && !small.contains("Left out"), "{small}");
    assert!(large.contains("Left out to save time: ") && !large.contains("lowest of 13"), "{large}");
}

#[test]
fn the_first_line_has_the_pass_rate_with_random_ties() {
    let folder = with_file("sweep-ties", &format!("{ONE_REPLICA}{EXPECT}"));
    let seeded = printed(&folder, "sweep s.yaml --seeds 0..20 --ties seeded --out seeded");
    let (rate, _) = seeded.split_once(" of 20 runs meet").expect("some runs fail");
    assert!(!seeded.contains(AT_RANDOM) && !file(&folder, "seeded/runs.jsonl").contains("seeded_ties"));

    let plain = printed(&folder, "sweep s.yaml --seeds 0..20 --out plain");
    let first = plain.lines().next().expect("an answer");
    assert!(
        first.starts_with(&format!("{AT_RANDOM}, {rate} (")) && first.ends_with("by ID, 100 %."),
        "{plain}"
    );
    assert!(plain.contains("passed with random ties"), "{plain}");
    assert!(file(&folder, "plain/summary.csv").contains("\npassed with seeded ties,20,"));
    assert!(!file(&folder, "plain/runs.csv").contains("false"));

    printed(&folder, "sweep s.yaml --seeds 0..20 --plan p --shards 2");
    printed(&folder, "sweep --shard p/shard-0000.json");
    printed(&folder, "sweep --shard p/shard-0001.json");
    assert_eq!(printed(&folder, "sweep --merge p"), plain);

    let compared = printed(&folder, "compare s.yaml replicas=3 --seeds 0..20");
    assert!(compared.starts_with(&format!("{AT_RANDOM}: expectations hold {rate} and ")), "{compared}");
    for other in ["replicas=3 --ties seeded", "settings.ties=seeded"] {
        assert!(!printed(&folder, &format!("compare s.yaml {other} --seeds 0..6")).contains(AT_RANDOM));
    }
}

#[test]
fn without_expectations_the_first_line_has_the_harm_with_random_ties() {
    let folder = with_file("sweep-ties-harm", ONE_REPLICA);
    let output = printed(&folder, "sweep s.yaml --seeds 0..10");
    let first = output.lines().next().expect("an answer");
    assert!(first.starts_with(&format!("10 runs. {AT_RANDOM}: availability (db) ")), "{output}");
    assert!(first.ends_with(" instead of 100 % on average."), "{output}");
    // With a replica on each node, there is nothing to choose.
    assert!(
        printed(&folder, "sweep s.yaml --seeds 0..10 --vary replicas=3 --force").starts_with("10 runs.\n")
    );
}

#[test]
fn only_the_first_seeds_are_run_twice_also_in_shards() {
    let text = "{ name: a, cluster: { managers: 1, settings: { ties: by-id } }, until: 2s, timeline: [{ at: 0s, docker: service create -d web }] }";
    let folder = with_file("sweep-ties-sample", text);
    let whole = printed(&folder, "sweep s.yaml --seeds 10..220 --out o");
    assert!(whole.contains("Only the first 200 seeds were also run with random ties."), "{whole}");
    assert_eq!(file(&folder, "o/runs.jsonl").matches("seeded_ties").count(), 200);
    printed(&folder, "sweep s.yaml --seeds 10..220 --plan p --shards 2");
    printed(&folder, "sweep --shard p/shard-0000.json");
    printed(&folder, "sweep --shard p/shard-0001.json");
    assert_eq!(printed(&folder, "sweep --merge p"), whole);
    assert_eq!(file(&folder, "p/runs.jsonl"), file(&folder, "o/runs.jsonl"));
}

#[test]
fn assumed_labels_are_named() {
    let stack =
        "services: { db: { image: db, deploy: { placement: { constraints: [node.labels.disk == ssd] } } } }";
    let folder = with_file("assumed-labels", stack);
    for arguments in effort::rows([
        "survive s.yaml --seeds 0..1 --orders 1",
        "size s.yaml --most 1",
        "sweep s.yaml --seeds 0..1",
        "compare s.yaml s.yaml --seeds 0..6",
    ]) {
        let output = printed(&folder, arguments);
        assert_eq!(
            output.matches("are assumed to satisfy the constraints of the stack: disk=ssd on ").count(),
            1,
            "{output}"
        );
    }
}

#[test]
fn a_service_that_cannot_run_is_named_with_its_error() {
    let stack = "services: { web: { image: web, volumes: ['data:/data'] }, \
                 db: { image: db, deploy: { resources: { reservations: { memory: 9g } } } } }\n\
                 volumes: { data: { driver: rexray/ebs } }\n";
    let folder = with_file("too-large", stack);
    for arguments in ["size s.yaml --most 2", "survive s.yaml --seeds 0..1 --orders 1"] {
        let output = printed(&folder, arguments);
        assert!(
            output.contains("_db runs 0 of 1 task: no suitable node (insufficient resources on "),
            "{output}"
        );
        assert!(
            output.contains("plugins of the stack: rexray/ebs") && !output.contains("_web runs"),
            "{output}"
        );
    }
}

#[test]
fn few_orders_find_that_a_pinned_service_survives_no_loss() {
    let text = "{ name: a, cluster: { managers: 3, workers: 9 }, until: 10s, timeline: [{ at: 0s, docker: \"service \
                create -d --name web --constraint node.hostname==worker-4 web\" }] }";
    let output = printed(&with_file("survive-pinned", text), "survive s.yaml --seeds 0..1 --orders 1");
    assert!(output.contains("0 hosts               worker-4 (seed 0)"), "{output}");
    assert!(output.contains("The figures are upper bounds"), "{output}");
}

#[test]
fn compare_warns_of_a_swarm_that_never_heals() {
    let output =
        printed(&folder("compare-unhealed"), "compare enough-managers managers=1 managers=3 --seeds 0..6");
    let warning =
        "With managers=1, service web never heals in 6 of 6 runs, and the loss of a node is not noticed";
    assert!(output.contains(warning) && output.contains("cannot be ranked by their times"), "{output}");
    assert!(!output.contains("With managers=3") && !output.contains("something to heal"), "{output}");
}
