//! The confidence intervals of sweeps against designs whose unavailability has a closed form.
//!
//! `INTERVALS=N` makes so many intervals for each design. With `--nocapture`, the test prints their coverage and width.
//! `POOLS=N` generates so many pools of workers.
use effort::Pool;
use sim_core::kernel::Stream;
use stacks::Client;

use super::*;
use crate::estimates::for_means;
use crate::sweep::Sweep;

const SEEDS: u64 = 20;
const HOURS_PER_YEAR: f64 = 365.0 * 24.0;
const OF_WEB: &str = "availability_ratio{service=web}";
/// The mean time to detect the loss of a worker, and the restart delay and the start of a task.
const FAILOVER_HOURS: f64 = (13.1 + 5.4) / 3_600.0;

struct Design {
    name: &'static str,
    scenario: String,
    key: &'static str,
    /// The harm in theory, in the unit of the metric.
    harm: f64,
}

fn designs() -> Vec<Design> {
    let crashes = |target: &str, between: &str, repair: &str| {
        format!("{{ fault: {{ crash: {target} }}, between: {{ exponential: {between} }}, repair: {repair} }}")
    };
    let design = |name, workers: &str, flags: &str, failures: &[String], harm| {
        let scenario = format!(
            "name: design
cluster: {{ managers: 1, workers: {workers} }}
timeline: [{{ at: 0s, docker: service create -d --name web --constraint node.role==worker --replicas-max-per-node 1 {flags} app }}]
failures: [{}]
until: 365d",
            failures.join(", ")
        );
        Design { name, scenario, key: OF_WEB, harm }
    };
    let down = |days: f64, hours: f64| hours / (24.0 * days + hours);
    let (quarterly, of_workers) = (down(90.0, 4.0), [crashes("workers", "90d", "4h")]);
    let both = quarterly.powi(2);
    // A replica that is lost while the manager is down waits for half of its repair.
    let with_failover = both + both / 2.0 + FAILOVER_HOURS / (90.0 * 24.0);
    let in_one_zone = "[{ name: w1, zone: rack }, { name: w2, zone: rack }]";
    let with_zone = [of_workers[0].clone(), crashes("rack", "15000d", "8h")];
    let among_others = "[{ name: w1, labels: { web: a } }, { name: w2, labels: { web: a } }, w3, w4, w5, w6]";
    let heavy_tail = crashes("workers", "90d", "{ lognormal: { median: 30m, sigma: 2 } }");
    vec![
        design("one replica with failover", "2", "", &[crashes("all", "90d", "4h")], with_failover),
        design(
            "two replicas in a zone that rarely fails",
            in_one_zone,
            "--replicas 2",
            &with_zone,
            both + down(15_000.0, 8.0),
        ),
        design("two replicas", "2", "--replicas 2", &of_workers, both),
        design(
            "three replicas",
            "3",
            "--replicas 3",
            &[crashes("workers", "60d", "{ exponential: 8h }")],
            down(60.0, 8.0).powi(3),
        ),
        design(
            "two replicas on two of six workers",
            among_others,
            "--replicas 2 --constraint node.labels.web==a",
            &of_workers,
            both,
        ),
        design("one host with log-normal repairs", "1", "", &[heavy_tail], down(90.0, 0.5 * 2.0_f64.exp())),
        Design {
            name: "the quorum of three managers",
            scenario: format!(
                "{{ name: quorum, cluster: {{ managers: 3 }}, failures: [{}], until: 365d }}",
                crashes("all", "90d", "4h")
            ),
            key: WITHOUT_QUORUM,
            harm: (3.0 * both - 2.0 * quarterly.powi(3)) * HOURS_PER_YEAR * 3_600.0,
        },
    ]
}

/// The bounds of each interval of harm, as multiples of the harm in theory.
fn intervals(design: &Design, count: u64) -> Vec<[f64; 2]> {
    let sweep = Sweep::new(&design.scenario, "test", &Client::without_files(), Vec::new(), 0..count * SEEDS);
    let mut rows = Vec::new();
    sweep
        .and_then(|sweep| sweep.run(&mut |more| rows.extend(more)))
        .unwrap_or_else(|error| panic!("{error}"));
    let interval = |rows: &[Row]| {
        let setting = Setting { name: String::new(), rows: &Vec::from_iter(rows) };
        let Estimate { metric, mean, .. } = setting.estimate(design.key).expect("the runs have the metric");
        let (low, high) = mean.interval.expect("there are enough seeds");
        let [first, second] = [low, high].map(|bound| metric.harm(bound) / design.harm);
        [first.min(second), first.max(second)]
    };
    for_means(&rows).chunks(SEEDS as usize).map(interval).collect()
}

#[test]
fn nine_in_ten_intervals_cover_the_closed_form_and_are_of_its_order() {
    let count = std::env::var("INTERVALS").ok().map(|count| count.parse().expect("INTERVALS is a number"));
    let mut failed = Vec::new();
    for design in designs().iter().take(if count.is_some() { usize::MAX } else { 2 }) {
        let mut intervals = intervals(design, count.unwrap_or(1));
        let covering = intervals.iter().filter(|[low, high]| (*low..=*high).contains(&1.0)).count();
        intervals.sort_indirect_by(|first, second| (first[1] - first[0]).total_cmp(&(second[1] - second[0])));
        let [low, high] = intervals[intervals.len() / 2];
        println!(
            "{}: {covering} of {} cover; that of median width is {low:.2} to {high:.2} times the harm",
            design.name,
            intervals.len()
        );
        failed.extend((10 * covering < 9 * intervals.len() || high > 20.0).then_some(design.name));
    }
    assert!(failed.is_empty(), "{failed:?}");
}

/// A pool with 0.001 % to 10 % of late requests, and the number of requests in each of its runs.
fn generated_pool(number: u64) -> (Pool, f64) {
    let mut random = Stream::named(number, "pool");
    let workers = [1, 2, 4, 8, 16][random.below(5) as usize];
    let seconds = f64::from(workers) * [0.12, 0.25, 0.5][random.below(3) as usize];
    let share = 10.0_f64.powf(-1.0 - random.below(4_001) as f64 / 1_000.0);
    let pool = Pool::with_late_share(workers, seconds, share);
    // A long run has at least a day. One pool in twenty has so many requests that its samples are copied.
    let requests = if number % 20 == 19 { (90_000.0 / share).min(3e6) } else { 20_000.0 };
    (pool, requests.clamp(86_400.0 * pool.rate, 3_650.0 * 86_400.0 * pool.rate))
}

#[test]
fn nine_in_ten_intervals_of_pools_cover_erlangs_formula_c_or_say_that_they_cannot_tell() {
    let default_count = if effort::runs_all_named() { 2 } else { 1 };
    let count =
        std::env::var("POOLS").map_or(default_count, |count| count.parse().expect("POOLS is a number"));
    let (mut covering, mut uncertain, mut wrong) = (0, 0, Vec::new());
    for (pool, requests) in (0..count).map(generated_pool) {
        let sweep =
            Sweep::new(&pool.scenario(requests), "test", &Client::without_files(), Vec::new(), 0..SEEDS);
        let mut rows = Vec::new();
        sweep
            .and_then(|sweep| sweep.run(&mut |more| rows.extend(more)))
            .unwrap_or_else(|error| panic!("{error}"));
        assert!(rows.iter().all(is_long), "{pool:?}");
        let setting = Setting { name: String::new(), rows: &Vec::from_iter(&rows) };
        let estimate = setting.estimate(OF_WEB).expect("the runs have the metric");
        let (low, high) = estimate.mean.interval.expect("there are enough seeds");
        if (low..=high).contains(&(1.0 - pool.late_share())) {
            covering += 1;
        } else if estimate.is_uncertain() {
            uncertain += 1;
        } else {
            wrong.push(format!(
                "{pool:?}: {:e} is not within {:e} to {:e}",
                pool.late_share(),
                1.0 - high,
                1.0 - low
            ));
        }
    }
    println!(
        "of {count} pools, {covering} are covered, and {uncertain} more are called uncertain\n{wrong:#?}"
    );
    assert!(10 * wrong.len() as u64 <= count, "{wrong:#?}");
    assert!(covering > uncertain, "most sweeps can tell");
}
