//! Checks that all recorded cases of the scheduler agree.
use std::path::PathBuf;

use conformance::scheduler::{CaseOptions, run};

fn recordings() -> Vec<PathBuf> {
    vec![PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("data/scheduler")]
}

#[test]
fn every_recorded_case_passes_with_ties_by_id() {
    let report = run(&recordings(), &CaseOptions::default()).expect("the recordings can be read");
    assert!(report.passed(), "{report}");
    assert_eq!(report.cases(), 539);
}

#[test]
fn every_recorded_case_passes_with_drawn_ties() {
    let report = run(&recordings(), &CaseOptions { seeds: Some(2..2 + u64::from(effort::cases(3))) })
        .expect("the recordings can be read");
    assert!(report.passed(), "{report}");
    assert_eq!(report.warnings(), 0, "{report}");
}
