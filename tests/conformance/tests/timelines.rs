//! The recorded timelines of whole clusters, and their requests, agree with simulated ones.
use conformance::mesh;
use conformance::timelines::{KNOWN_DIFFERENCES, TimelineOptions, data, run};

#[test]
fn recorded_timelines_agree_but_for_what_the_machine_of_the_recordings_decided() {
    let report = run(&[data()], &TimelineOptions::default()).expect("the recordings are readable");
    // A known difference that no longer occurs must be removed from the list.
    let known: Vec<&str> = KNOWN_DIFFERENCES.iter().map(|known| known.figure).collect();
    assert_eq!(report.differences(), known, "{}", report.text());
    assert!(report.passed());
}

#[test]
fn recorded_requests_agree() {
    let options = mesh::MeshOptions::default();
    let report = mesh::run(&[mesh::data()], &options).expect("the recordings are readable");
    assert!(report.passed(), "{}", report.text());
    // Where real engines lost nothing, no seed may lose anything.
    let mut lossless = report.runs.iter().filter(|run| run.lost == 0);
    assert!(lossless.all(|run| run.simulated_lost == Some(0..=0)), "{}", report.text());
}
