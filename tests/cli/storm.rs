//! Storms from outside: by themselves, and as a sweep.
use std::fs;

use expect_test::expect;
use storms::StormPlan;

use crate::common::{folder, run};

#[test]
fn storms_say_the_same_by_themselves_in_a_sweep_and_in_parts() {
    let folder = folder("storms");
    let typed = |line: &str| run(&folder, &line.split(' ').collect::<Vec<_>>());
    let file = |name: &str| fs::read_to_string(folder.join(name)).expect("it is there");

    let basic = typed("storm --seeds 6182..6183 --minutes 10 --basic").stdout;
    assert!(basic.contains("reached it late (1 storm: 6182)\n"), "{basic}");
    let (_, idle) = basic.split_once("Never exercised (").expect("a basic storm has no placement rules");
    assert!(idle.contains("\n  reservations fit\n") && !idle.contains("slots match replicas"), "{basic}");

    let alone = typed("storm --seeds 6178..6184 --minutes 2 --strict").stdout;
    for part in [
        "6 storms passed\n6 of 6 storms ran tasks, ",
        "  recovery, because operators",
        "invariants of scheduling were exercised",
        "\n  paused-update  ",
    ] {
        assert!(alone.contains(part), "{alone}");
    }

    typed("sweep --storms --seeds 6178..6180 --minutes 2");
    let resumed = typed("sweep --storms --seeds 6178..6184 --minutes 2");
    assert!(resumed.stderr.contains("2 runs are done already"), "{}", resumed.stderr);
    assert_eq!((resumed.code, &resumed.stdout), (0, &alone));
    assert_eq!(typed("sweep --storms --seeds 6178..6184 --minutes 5").code, 2, "these are other storms");

    typed("sweep --storms --seeds 6178..6184 --minutes 2 --plan parts --shards 2");
    typed("sweep --shard parts/shard-0001.json");
    typed("sweep --shard parts/shard-0000.json --jobs 1");
    assert_eq!(typed("sweep --merge parts").stdout, alone);
    assert_eq!(file("parts/runs.csv"), file("sweep-storms/runs.csv"));

    // A shard in which the second storm has failed, with the checksum that such a row has.
    let rows = file("parts/shard-0001.jsonl");
    let row = rows.lines().nth(1).expect("the shard has three storms");
    let (start, _) = row.rsplit_once(",\"checksum\"").expect("a row ends with its checksum");
    let start = start.replace(
        r#""passed":true,"expectations":{}"#,
        r#""passed":false,"expectations":{"two leaders":false}"#,
    );
    let mut checksum = sim_core::kernel::Digest::new();
    checksum.bytes(start.as_bytes());
    let failed = rows.replace(row, &format!("{start},\"checksum\":\"{:016x}\"}}", checksum.finish()));
    fs::write(folder.join("parts/shard-0001.jsonl"), failed).expect("the folder is there");
    let joined = typed("sweep --merge parts");
    let expected = "FAIL storm-6182: two leaders\n  swarm-sim storm --seeds 6182..6183 --minutes 2\n5 storms passed, 1 failed\n";
    assert!(joined.code == 1 && joined.stdout.starts_with(expected), "{}", joined.stdout);
}

#[test]
fn storms_take_no_scenario_and_scenarios_no_minutes() {
    let folder = folder("storms-refused");
    for line in
        ["sweep worker-failure --storms", "sweep --storms --vary a=1", "sweep worker-failure --minutes 5"]
    {
        assert_eq!(run(&folder, &line.split(' ').collect::<Vec<_>>()).code, 2, "{line}");
    }
}

#[test]
fn outages_of_zones_are_added_to_the_steps_of_a_seed() {
    let mut outages = 0;
    for seed in effort::rows(0..20) {
        let plain = StormPlan::with_scheduling(seed, 10);
        let (before, after) = (plain.text(), plain.with_zone_outages().text());
        let (added, kept): (Vec<&str>, Vec<&str>) = after.lines().partition(|line| line.contains("crash: ["));
        assert_eq!(kept, before.lines().collect::<Vec<_>>());
        outages += added.len();
    }
    assert!(outages > effort::share_of_named(20), "{outages}");
}

#[test]
fn storms_say_what_has_happened_in_them_and_an_empty_batch_fails() {
    let folder = folder("storms-strict");
    let typed = |line: &str| run(&folder, &line.split(' ').collect::<Vec<_>>());
    let zones = typed("storm --seeds 0..4 --minutes 2 --zones");
    expect!["4 of 4 storms ran tasks, 4 had a fault, 4 lost a zone."]
        .assert_eq(zones.stdout.lines().nth(1).expect("it follows the verdict"));
    assert_eq!(zones.code, 0);

    let calm = typed("storm --seeds 0..2 --minutes 1 --basic");
    assert!(calm.code == 1 && calm.stdout.contains("Not tested: no fault took effect"), "{}", calm.stdout);
    assert_eq!(
        typed("sweep --storms --seeds 0..1 --minutes 1 --strict").code,
        1,
        "one storm exercises little"
    );
}
