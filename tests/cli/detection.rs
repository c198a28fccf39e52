//! The time to detect counts from the fault that has cost the node, which a run without the later fault shows.
use crate::common::{folder, run};

/// The second of the fault to which the metrics attribute the loss of a node, if it was lost. The story must agree.
fn detected_from(node: &str, faults: &[(u64, &str)]) -> Option<u64> {
    let mut text = "name: a\nuntil: 190s\ncluster:
  managers: [{ name: m1, zone: a }, { name: m2, zone: b }, { name: m3, zone: c }]
  workers: [{ name: w1, zone: a }, { name: w2, zone: b }]\ntimeline:\n"
        .to_owned();
    for (second, fault) in faults {
        text += &format!("  - {{ at: {second}s, fault: {{ {fault} }} }}\n");
    }
    let folder = folder("detection");
    std::fs::write(folder.join("a.yaml"), text).expect("the file can be written");
    let ran = run(&folder, &["run", "a.yaml", "--no-advice", "--no-tie-check"]);
    assert_eq!(ran.code, 0, "{ran:?}");
    let has_row = |second: &u64| {
        ran.stdout
            .lines()
            .any(|line| line.contains("time to detect") && line.contains(&format!("at {second} s, {node} ")))
    };
    let second = faults.iter().map(|(second, _)| *second).find(has_row)?;
    let is_loss = |line: &&str| line.split_once(" Down: ").is_some_and(|(nodes, _)| nodes.contains(node));
    let told = ran.stdout.lines().find(is_loss).expect("the story tells the loss");
    assert!(told.ends_with(&format!(" at {second} s")), "{told}");
    Some(second)
}

#[test]
fn a_later_fault_is_only_blamed_if_the_node_survives_without_it() {
    for (node, first, later) in effort::rows([
        ("w1", "cut: [a, all]", (60, "crash: w1")),
        ("w1", "cut: [a, all]", (60, "crash: [w1, w2]")),
        ("w2", "cut: [a, all]", (60, "crash: [w1, w2]")),
        ("w2", "cut: [b, all]", (45, "freeze: w2")),
        ("w1", "block: [w1, all], port: 2377", (45, "cut: [w1, all]")),
        ("w1", "block: [all, w1], port: 2377, one_way: true", (45, "crash: w1")),
        ("w1", "cut: [all, w1], one_way: true", (50, "crash: w1")),
        ("w1", "loss: [w1, all], rate: 100%", (45, "crash: w1")),
        ("w1", "slow: [w1, all], by: 4s", (50, "crash: w1")),
        ("w1", "slow: [w1, all], by: 1s", (50, "crash: w1")),
        ("m3", "cut: [m3, m1]", (45, "crash: m3")),
        ("m3", "cut: [m3, m2]", (45, "crash: m3")),
        ("w1", "cut: [w1, m1]", (45, "crash: w1")),
        ("w1", "cut: [w1, m1]", (140, "cut: [w1, [m2, m3]]")),
        ("w1", "cut: [w1, [m2, m3]]", (140, "crash: m1")),
        ("w1", "crash: m1", (45, "crash: w1")),
    ]) {
        let cause = detected_from(node, &[(40, first)]).unwrap_or(later.0);
        assert_eq!(detected_from(node, &[(40, first), later]), Some(cause), "{first}, then {later:?}");
    }
}
