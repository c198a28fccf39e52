//! The model of sites in `sweep`, `compare`, `size`, `survive` and `storm`.
use std::fs;
use std::path::{Path, PathBuf};

use expect_test::expect;
use serde_json::{Value, json};

use crate::common::{ProgramOutput, folder, run};

const MONTH: &str = "--mtbf 10d --until 30d";

/// A proxy with unknown routes, the application behind it, and a service that no site needs.
const ASSUMED: &str = "x-swarm-sim: { managers: 3, workers: 2 }
services:
  front: { image: 'nginx:1.27', ports: ['80:80'], deploy: { replicas: 2, placement: { constraints: [node.role == manager] } } }
  backup: { image: tool, deploy: { placement: { constraints: [node.hostname == worker-1] } } }
  web: { image: app, deploy: { placement: { constraints: [node.hostname == worker-2] } } }";

fn example(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testdata/stacks-and-sites").join(name);
    fs::read_to_string(path).expect("the example exists")
}

/// A folder `shop` with some examples, and with `stack` as `s.yml`.
fn shop(test: &str, stack: &str) -> PathBuf {
    let folder = folder(&format!("sweep-sites-{test}/shop"));
    for name in ["mesh.yml", "hostport.yml", "site.yml", "site-pinned.yml"] {
        fs::write(folder.join(name), example(name)).expect("the folder is writable");
    }
    fs::write(folder.join("s.yml"), stack).expect("the folder is writable");
    folder
}

#[track_caller]
fn output(folder: &Path, line: &str) -> ProgramOutput {
    let ran = run(folder, &line.split_whitespace().collect::<Vec<_>>());
    assert!(ran.code <= 1, "{line}: {ran:?}");
    ran
}

#[track_caller]
fn answer(folder: &Path, line: &str) -> Value {
    serde_json::from_str(&output(folder, &format!("{line} --format json")).stdout).expect("it prints JSON")
}

#[test]
fn compare_ranks_designs_by_their_sites() {
    let folder = shop("compare", &example("mesh.yml").replace("replicas: 3", "replicas: 1"));
    for (worse, better) in effort::rows([("s.yml", "mesh.yml"), ("site.yml", "site-pinned.yml")]) {
        // With about one seed in fifteen, an election makes even the pinned database run twice, and no design is good.
        let ran = output(&folder, &format!("compare {worse} {better} {MONTH} --workers 1 --seeds 5..11"));
        let text = ran.stdout + &ran.stderr;
        assert!(text.starts_with(&format!("Better: {better}: ")), "{text}");
        assert!(
            text.contains("\nSite port 80: stack_web") && text.contains("\nThe nodes are assumed."),
            "{text}"
        );
        assert!(!text.contains("first deployments") && !text.contains("availability (stack_"), "{text}");
    }
}

#[test]
fn a_service_outside_of_all_sites_does_not_decide() {
    let backup = "  backup: { image: tool, volumes: ['old:/data'] }\nvolumes: { old: {} }";
    let folder = shop("outside", &(example("mesh.yml") + backup));
    let text =
        output(&folder, &format!("compare hostport.yml s.yml {MONTH} --workers 1 --seeds 0..6")).stdout;
    assert!(text.starts_with("Less bad: s.yml: availability (port 80) "), "{text}");
    assert!(text.contains("With s.yml: Left out of all sites: stack_backup."), "{text}");
}

#[test]
fn a_year_is_the_same_in_shards_after_a_pause_and_in_the_printed_command() {
    let stack = "networks: { edge: { external: true } }
services:
  api: { image: api, networks: [edge], deploy: { labels: ['traefik.http.routers.api.rule=Host(`${SHOP_HOST}`) && PathPrefix(`/api`)', traefik.enable=true, traefik.http.services.api.loadbalancer.server.port=80] } }
  web: { image: web, networks: [edge], deploy: { labels: ['traefik.http.routers.web.rule=Host(`${SHOP_HOST}`)', traefik.enable=true, traefik.http.services.web.loadbalancer.server.port=80] } }";
    let folder = shop("shards", stack);
    let sweep = format!("sweep s.yml {MONTH} --vary mtbf=20d --vary workers=1,2");
    output(&folder, &format!("{sweep} --seeds 0..1 --out runs"));
    let resumed = output(&folder, &format!("{sweep} --seeds 0..2 --out runs"));
    assert!(resumed.stderr.contains("2 runs are done already"), "{resumed:?}");
    output(&folder, &format!("{sweep} --seeds 0..2 --plan shards --shards 1"));
    output(&folder, "sweep --shard shards/shard-0000.json");
    assert_eq!(output(&folder, "sweep --merge shards").stdout, resumed.stdout);
    let summary = |of: &str| fs::read_to_string(folder.join(of).join("summary.csv")).expect("it was written");
    assert!(summary("runs").contains("time_without_quorum_seconds"));
    assert_eq!(summary("shards"), summary("runs"));

    let command =
        resumed.stdout.lines().find_map(|line| line.strip_prefix("  swarm-sim ")).expect("a command");
    let repeated = answer(&folder, command);
    let rows = fs::read_to_string(folder.join("runs/runs.jsonl")).expect("the sweep has written them");
    let mut rows = rows.lines().map(|line| serde_json::from_str::<Value>(line).expect("a row is JSON"));
    let row =
        rows.find(|row| command.contains(&format!("--seed {}", row["seed"]))).expect("the seed was run");
    let figure = |key: &str| row["figures"][key].as_f64().unwrap_or_else(|| panic!("{key} in {row}"));
    let [api, web] =
        ["api", "web"].map(|name| figure(&format!("availability_ratio{{site=${{SHOP_HOST}} ({name})}}")));
    assert!((api - repeated["sites"][0]["availability"].as_f64().expect("it is measured")).abs() < 1e-12);
    assert!((api.min(web) - figure("availability_ratio")).abs() < 1e-12);
}

#[test]
fn size_stops_at_an_obstacle_that_is_not_room() {
    let stacks = [
        example("site-pinned.yml"),
        example("site.yml"),
        "services: { db: { image: 'postgres:16' } }".to_owned(),
        "services: { proxy: { image: 'traefik:v3.1', command: --providers.docker.swarmMode=true, ports: ['80:80'] } }".to_owned(),
        "services: { big: { image: app, deploy: { resources: { reservations: { memory: 9g } } } } }".to_owned(),
        "services: { edge: { image: app, deploy: { mode: global, placement: { constraints: [node.labels.edge == yes] } } } }".to_owned(),
        "services: { web: { image: app, deploy: { replicas: 4, placement: { max_replicas_per_node: 1, constraints: [node.role == manager] } } } }".to_owned(),
    ];
    let mut transcript = String::new();
    for stack in stacks {
        let size = answer(&shop("size", &stack), "size s.yml --most 5");
        let attempts = size["attempts"].as_array().map_or(0, Vec::len);
        transcript += &format!("{attempts} tried: {}\n", size["obstacle"]["text"]);
    }
    expect![[r#"
        1 tried: "when worker-1 fails, no node can take shop_db: worker-1 is down, drained or paused, and its constraints exclude other nodes; shop_web is then without shop_db"
        1 tried: "when worker-1 fails, shop_db starts elsewhere without its data; shop_web is then without the data of shop_db"
        1 tried: "shop_db exits because it cannot read or initialize its data"
        1 tried: "the program of shop_proxy exits with code 1"
        1 tried: "no node can take shop_big: its reservation does not fit on the 4 eligible nodes"
        2 tried: "when worker-1 fails, shop_edge waits for worker-1, which is down or takes no tasks"
        1 tried: "no node can take shop_web: it has reached its maximum of replicas per node on the 3 eligible nodes, and its constraints exclude other nodes"
    "#]].assert_eq(&transcript);
}

#[test]
fn size_still_finds_the_room_for_a_site_with_a_pinned_database() {
    let large = "replicas: 4, resources: { reservations: { memory: 5g } }";
    let folder = shop("room", &example("site-pinned.yml").replace("replicas: 2", large));
    let text = output(&folder, "size s.yml --ties by-id").stdout;
    assert!(text.contains("With 2 workers, no task waits for room"), "{text}");
}

#[test]
fn size_goes_on_while_a_further_worker_can_meet_a_constraint() {
    let stack = "services:
  a: { image: app, deploy: { placement: { constraints: [node.role == worker, node.hostname == a] } } }
  b: { image: app, deploy: { placement: { constraints: [node.role == worker, node.hostname == b] } } }";
    assert_eq!(answer(&shop("constraints", stack), "size s.yml --keep 99% --ties by-id")["workers"], 2);
}

#[test]
fn a_site_survives_no_more_than_what_it_needs() {
    let folder = shop("survive", ASSUMED);
    let survive = "--seeds 0..1 --orders 1";
    let text = output(&folder, &format!("survive s.yml {survive}")).stdout;
    assert!(text.contains("without shop_web (an assumed need): no suitable node"), "{text}");
    assert!(text.contains("Site port 80: shop_front; needs shop_web (assumed)."), "{text}");
    let web = &answer(&folder, &format!("survive site.yml {survive}"))["services"][1];
    assert_eq!([&web["at_once"]["then"], &web["in_turn"]["then"]], ["no-needed-service", "no-data"]);
    assert_eq!(web["in_turn"]["missing"], json!({ "services": ["shop_db"], "assumed": false }));
}

#[test]
fn storm_begins_with_what_takes_a_site_down() {
    let folder = shop("storm", ASSUMED);
    let storm = "storm s.yml --faults crash --at-once 1 --runs 10";
    let text = output(&folder, storm).stdout;
    let is_kept = |line: &&str| line.contains("one replica") || line.to_lowercase().contains("site");
    expect![[r#"
        1. shop_web, which has one replica, is down for 61 s
           site:  port 80 goes down, if it needs shop_web as assumed
        2. shop_backup, which has one replica, is down for 61 s
        Site port 80: shop_front; needs shop_web (assumed).
        Left out of all sites: shop_backup."#]]
    .assert_eq(&text.lines().filter(is_kept).collect::<Vec<_>>().join("\n"));
    let first = &answer(&folder, storm)["findings"][0];
    assert_eq!(first["sites"], json!([{ "name": "port 80", "loses_data": false, "assumed": true }]));
    let saved = fs::read_to_string(folder.join("storms/1-shop.yaml")).expect("the search has written it");
    assert!(saved.contains("crash: worker-2"), "{saved}");
}
