//! A thousand storms: basic ones of a virtual hour, and shorter ones with an application and work for the scheduler.
//! Every fifth is run again for ten minutes with more jobs. One of the `cargo long-tests`.
use sim_core::model::Sabotage;
use storms::{StormPlan, first_finding};

const STORMS: u64 = 1_000;

fn pass(seeds: impl Iterator<Item = u64>) {
    for seed in seeds {
        let plan =
            if seed < STORMS / 2 { StormPlan::drawn(seed, 60) } else { StormPlan::with_scheduling(seed, 10) };
        assert_eq!(first_finding(&plan, Sabotage::default()), None, "storm {seed}");
        if seed % 5 == 0 {
            let base = if seed < STORMS / 2 { StormPlan::drawn } else { StormPlan::with_scheduling };
            let plan = base(seed, 10).with_jobs();
            assert_eq!(first_finding(&plan, Sabotage::default()), None, "storm {seed} with jobs");
        }
    }
}

// Two tests, for two processors.

#[test]
fn every_even_storm_passes() {
    pass((0..STORMS).step_by(2));
}

#[test]
fn every_odd_storm_passes() {
    pass((1..STORMS).step_by(2));
}
