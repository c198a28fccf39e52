//! Storms from outside: by themselves, and as a sweep.
use std::fs;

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

    let alone = typed("storm --seeds 6170..6190 --minutes 2").stdout;
    for part in [
        "20 storms passed\n",
        "  recovery, because operators",
        "invariants of scheduling were exercised",
        "\n  paused-update  ",
    ] {
        assert!(alone.contains(part), "{alone}");
    }

    typed("sweep --storms --seeds 6170..6175 --minutes 2");
    let resumed = typed("sweep --storms --seeds 6170..6190 --minutes 2");
    assert!(resumed.stderr.contains("5 runs are done already"), "{}", resumed.stderr);
    assert_eq!((resumed.code, &resumed.stdout), (0, &alone));
    assert_eq!(typed("sweep --storms --seeds 6170..6190 --minutes 5").code, 2, "these are other storms");

    typed("sweep --storms --seeds 6170..6190 --minutes 2 --plan parts --shards 2");
    typed("sweep --shard parts/shard-0001.json");
    typed("sweep --shard parts/shard-0000.json --jobs 1");
    assert_eq!(typed("sweep --merge parts").stdout, alone);
    assert_eq!(file("parts/runs.csv"), file("sweep-storms/runs.csv"));

    // A shard in which the second storm has failed, with the checksum that such a row has.
    let rows = file("parts/shard-0001.jsonl");
    let row = rows.lines().nth(1).expect("the shard has ten storms");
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
    let expected = "FAIL storm-6181: two leaders\n  swarm-sim storm --seeds 6181..6182 --minutes 2\n19 storms passed, 1 failed\n";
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
