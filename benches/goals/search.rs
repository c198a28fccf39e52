//! Measures property tests: the speed of the guide's first test, and how soon a search finds bugs that need three conditions.
#[expect(dead_code, reason = "only the tests reach the bugs by hand")]
#[path = "../../tests/cli/library/guided/bugs.rs"]
mod bugs;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering::Relaxed};
use std::time::Instant;

use swarm_sim::cases::{CheckFailure, ClusterCases, Coverage, FaultKind};
use swarm_sim::{Cluster, Harness, RunFailure, secs};

use self::bugs::{BUGS, Bug, FIVE_HOSTS};

fn main() {
    let is_wanted = |load: &str| std::env::args().nth(1).is_none_or(|named| named == load);
    if is_wanted("guide") {
        first_test_of_guide();
    }
    if is_wanted("bugs") {
        three_conditions();
    }
}

fn first_test_of_guide() {
    let harness =
        Harness::new().recovers("app-1 heals", secs(60), |swarm| swarm.service("app-1").is_complete());
    let cases = ClusterCases::new().workers(1..=3).faults(&[FaultKind::Crash]);
    let start = Instant::now();
    let coverage = cases.service_options(&[]).spare_managers().runs(1_024).check(&harness).expect("it heals");
    println!(
        "the guide's first test: {:.0} cases a second",
        coverage.runs as f64 / start.elapsed().as_secs_f64()
    );
}

fn three_conditions() {
    println!("thousands of events until the bug shows; in brackets if it never does\ngenerated   around");
    let around = ClusterCases::around_text(FIVE_HOSTS).expect("it is a scenario");
    for bug in BUGS {
        let generated = events(bug, |harness| ClusterCases::new().check(harness));
        println!("{generated:>9} {:>8}  {}", events(bug, |harness| around.check(harness)), bug.name());
    }
}

/// The events that a search simulates until the bug shows for the first time. Shrinking does not count.
fn events(bug: &'static Bug, search: impl Fn(&Harness) -> Result<Coverage, CheckFailure>) -> String {
    let (total, has_shown) = (Arc::new(AtomicU64::new(0)), Arc::new(AtomicBool::new(false)));
    let (sum, mut counted) = (Arc::clone(&total), 0);
    let is_sound = move |swarm: &Cluster| {
        let new = swarm.simulation().events() - counted;
        counted += new;
        let shows = bug.shows(swarm);
        if !has_shown.fetch_or(shows, Relaxed) {
            sum.fetch_add(new, Relaxed);
        }
        !shows
    };

    let result = search(&bug.hinted(Harness::new()).always("no bug", is_sound));
    let is_found = result.is_err_and(|found| matches!(*found.failure, RunFailure::Invariant(_)));
    let thousands = total.load(Relaxed) / 1_000;
    if is_found { thousands.to_string() } else { format!("({thousands})") }
}
