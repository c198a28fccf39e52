//! Random clusters under random faults: a few storms, and those that failed once. `cargo long-tests` runs a thousand.
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use scenarios::runner::{self, NoRunObserver, RunOptions, Verdict};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::Keep;
use sim_core::model::{Defect, Sabotage};
use storms::{Excuse, Finding, StormPlan, first_finding, outcome, report_of, run};
use test_each_file::test_each_path;

test_each_path! { in "./scenarios/testdata/storms" as once_failed => passes }

/// A storm that failed once, reduced and named after the problem.
fn passes(file: &Path) {
    let text = fs::read_to_string(file).expect("readable");
    let scenario = Scenario::parse(&text, &file.to_string_lossy(), &ScenarioOptions::default());
    let scenario = scenario.unwrap_or_else(|errors| panic!("{errors}"));
    let options = RunOptions { check: true, ..RunOptions::default() };
    let outcome = runner::run(&scenario, options, &mut NoRunObserver);
    assert_eq!(outcome.simulation.violations(), []);
    let failed = outcome.judgements.iter().find(|judged| judged.verdict == Verdict::Failed);
    assert!(failed.is_none(), "{failed:?}");
}

#[test]
fn storms_of_an_hour_pass() {
    for seed in effort::sample(0..20) {
        assert_eq!(first_finding(&StormPlan::drawn(seed, 60), Sabotage::default()), None, "storm {seed}");
    }
}

#[test]
fn storms_with_an_application_and_work_for_the_scheduler_pass() {
    for seed in effort::sample(0..10) {
        let plan = StormPlan::with_scheduling(seed, 10);
        assert_eq!(first_finding(&plan, Sabotage::default()), None, "storm {seed}");
    }
}

#[test]
fn storms_with_jobs_pass_and_exercise_the_invariants_of_jobs() {
    let mut exercised = BTreeSet::new();
    for seed in effort::sample(0..20) {
        let report = report_of(StormPlan::drawn(seed, 10).with_jobs(), Sabotage::default());
        assert_eq!(report.outcome.failure.map(|failure| failure.finding), None, "storm {seed}");
        let checked = report.coverage.exercised.into_iter().filter(|(_, checks)| *checks > 0);
        exercised.extend(checked.map(|(invariant, _)| invariant));
    }
    for invariant in [
        "job concurrency",
        "job completions",
        "job retries",
        "a new run replaces the old one",
        "global jobs run once on each node",
    ] {
        assert!(exercised.contains(invariant), "{invariant}");
    }
}

#[test]
fn jobs_are_added_to_a_storm_without_changing_its_other_steps() {
    for plan in [StormPlan::drawn(3, 10), StormPlan::with_scheduling(3, 10)] {
        let (before, after) = (plan.text(), plan.with_jobs().text());
        let mut rest = after.lines();
        assert!(before.lines().all(|line| rest.any(|other| other == line)), "{after}");
        assert!(after.contains("batch-1") && !before.contains("batch"), "{after}");
    }
}

#[test]
fn a_record_from_before_a_restart_may_enable_a_backend_again() {
    let plan = StormPlan::with_scheduling(1_798_878_301_001, 10);
    assert_eq!(first_finding(&plan, Sabotage::default()), None);
}

#[test]
fn an_application_is_added_to_the_basic_storm() {
    let (basic, full) = (StormPlan::drawn(3, 60).text(), StormPlan::with_application(3, 60).text());
    assert!(basic.lines().all(|line| full.lines().any(|other| other == line)));
    for part in ["stack deploy", "stack rm", "secret rm", "network rm", "job-1", "registry:", "calls:"] {
        assert!(full.contains(part) && !basic.contains(part), "{part}");
    }
}

/// Storms that do not fully recover in time, as in the real system.
#[test]
fn storms_are_excused_for_what_the_real_system_does_as_well() {
    for (seed, minutes, excuse) in effort::rows([
        // For three minutes, managers that cannot win delay the only one that can.
        (6_182, 10, Excuse::LateLeader),
        // The leader drops the report that a node has returned.
        (2_248, 10, Excuse::KeepsOldState),
    ]) {
        let outcome = outcome(seed, minutes, Sabotage::default());
        assert!(outcome.failure.is_none(), "storm {seed}: {:?}", outcome.failure);
        assert_eq!(outcome.excuses.into_iter().collect::<Vec<_>>(), [excuse], "storm {seed}");
    }
}

#[test]
fn a_failed_storm_is_a_small_file_that_fails_again() {
    let sabotage = Sabotage::of(Defect::ForgetCommit);
    let failure = (0..20).find_map(|seed| run(seed, 8, sabotage)).expect("a storm finds it");
    let failure = failure.minimised(sabotage);
    let text = failure.plan.text();
    assert!(text.lines().count() < 20, "{text}");
    assert!(Scenario::parse(&text, "storm", &ScenarioOptions::default()).is_ok());
    let again = first_finding(&failure.plan, sabotage);
    assert!(matches!(again, Some(Finding::Violation { invariant: "monotone term and commit", .. })));
    assert_eq!(first_finding(&failure.plan, Sabotage::default()), None);
}

#[test]
fn storms_with_an_application_bring_about_every_kind_of_detail() {
    let mut kinds = BTreeSet::new();
    for seed in 0..3 {
        let text = StormPlan::with_application(seed, 10).text();
        let scenario =
            Scenario::parse(&text, "storm", &ScenarioOptions::default()).expect("a correct scenario");
        let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
        let recording = runner::run(&scenario, options, &mut NoRunObserver).recording;
        kinds.extend(recording.details().map(|record| record.fact.kind()));
    }
    assert_eq!(
        kinds,
        BTreeSet::from(["data", "infrastructure", "memory-in-use", "need", "out-of-memory", "proxy"])
    );
}
