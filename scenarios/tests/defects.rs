//! Storms find every deliberate defect. One of the `cargo long-tests`.
use sim_core::model::{Defect, Sabotage};
use storms::{Finding, StormPlan, findings_until, first_finding};

/// Virtual minutes of faults per storm: few, because one of many short storms finds a defect sooner.
const MINUTES: u32 = 8;

/// True if one of the first storms violates an invariant when the cluster has a defect.
fn is_found(defect: Defect, invariant: &str) -> bool {
    let is_expected = |finding: &Finding| matches!(finding, Finding::Violation { invariant: broken, .. } if *broken == invariant);
    let found = |seed| findings_until(&StormPlan::drawn(seed, MINUTES), invariant, Sabotage::of(defect));
    (0..100).any(|seed| found(seed).iter().any(is_expected))
}

#[test]
fn a_second_election_in_a_term_is_found() {
    assert!(is_found(Defect::ReuseTerm, "election safety"));
}

#[test]
fn a_vote_for_an_incomplete_log_is_found() {
    assert!(is_found(Defect::VoteForShortLog, "leader completeness"));
}

#[test]
fn a_log_that_keeps_conflicts_is_found() {
    assert!(is_found(Defect::KeepConflicts, "log matching"));
}

#[test]
fn entries_that_were_committed_without_a_majority_are_found() {
    assert!(is_found(Defect::CommitAlone, "committed entries never change"));
}

#[test]
fn writes_that_were_acknowledged_without_a_majority_are_found() {
    assert!(is_found(Defect::CommitAlone, "no acknowledged write is lost"));
}

#[test]
fn a_store_that_skips_changes_is_found() {
    assert!(is_found(Defect::SkipChanges, "equal applied state"));
}

#[test]
fn a_disk_that_forgets_is_found() {
    assert!(is_found(Defect::ForgetCommit, "monotone term and commit"));
}

#[test]
fn tasks_without_addresses_are_found() {
    assert!(is_found(Defect::ForgetAddresses, "addresses and ports have one holder"));
}

#[test]
fn nodes_without_the_routing_mesh_are_found() {
    assert!(is_found(Defect::ForgetIngress, "nodes are attached to the routing mesh"));
}

#[test]
fn backends_that_come_back_to_life_are_found() {
    assert!(is_found(Defect::ReviveBackends, "backends were activated by their owners"));
}

#[test]
fn backends_that_stay_when_they_are_gone_are_found() {
    assert!(is_found(Defect::KeepBackends, "quiet nodes know all backends"));
}

#[test]
fn requests_that_are_forgotten_are_found() {
    assert!(is_found(Defect::ForgetRequests, "requests are conserved"));
}

#[test]
fn reasons_that_are_forgotten_are_found() {
    assert!(is_found(Defect::ForgetRequests, "failed and late requests have a reason"));
}

#[test]
fn containers_that_answer_after_their_end_are_found() {
    assert!(is_found(Defect::AnswerWhenDead, "requests are conserved"));
}

#[test]
fn causes_that_are_forgotten_are_found() {
    assert!(is_found(Defect::ForgetCause, "chains of causes have a root"));
}

#[test]
fn an_invented_cause_is_found() {
    let stops = |finding: &Finding| matches!(finding, Finding::Assertion { text, .. } if text.contains("claims to be caused by"));
    let found = |seed| first_finding(&StormPlan::drawn(seed, MINUTES), Sabotage::of(Defect::InventCause));
    assert!((0..20).any(|seed| found(seed).is_some_and(|finding| stops(&finding))));
}
