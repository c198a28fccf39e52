//! The recorded gossip of real engines agrees with simulated gossip.
use conformance::gossip::{GossipOptions, KNOWN_DIFFERENCES, data, run};

/// Larger clusters take too long for a test. The command line compares all of them.
const NODES_MAX: u32 = 5;

#[test]
fn recorded_gossip_agrees_but_for_what_is_known() {
    let options = GossipOptions { nodes_max: NODES_MAX, ..GossipOptions::all() };
    let report = run(&[data()], &options).expect("the recordings are readable");
    assert!(report.passed(), "{}", report.text());
    // A known difference that no longer occurs must be removed from the list.
    let is_small = |figure: &str| (2..=NODES_MAX).any(|nodes| figure.contains(&format!(", {nodes} nodes: ")));
    let known = KNOWN_DIFFERENCES.iter().map(|known| known.figure).filter(|figure| is_small(figure));
    assert_eq!(report.differences(), known.collect::<Vec<_>>());
}
