//! Fast-forward against exact runs with the same failures, and against theory.
//!
//! With `--nocapture` and all cases, the tests print the errors that the manual gives.
mod each_scenario;
mod generator;
mod pools;

use std::collections::BTreeMap;

use reports::analysis::leadership::Leadership;
use scenarios::runner::{NoRunObserver, RunOptions, RunOutcome, run};
use scenarios::{Scenario, ScenarioOptions, library};
use sim_core::kernel::{SimDuration, Stream};

const TIMES: [&str; 3] = ["time_to_detect_ns", "time_to_lead_ns", "time_to_heal_ns"];

fn parse(text: &str, seed: u64, fast_forward: bool) -> Result<Scenario, scenarios::ScenarioErrors> {
    let sets = vec![("settings.fast_forward".to_owned(), fast_forward.to_string())];
    Scenario::parse(text, "test", &ScenarioOptions { seed: Some(seed), sets, until: None })
}

fn outcome(text: &str, seed: u64, fast_forward: bool) -> RunOutcome {
    let scenario = parse(text, seed, fast_forward).unwrap_or_else(|errors| panic!("{errors}\n{text}"));
    run(&scenario, RunOptions::default(), &mut NoRunObserver)
}

fn seconds(span: SimDuration) -> f64 {
    span.as_nanos() as f64 / 1e9
}

/// Twelve hours of a cluster with some kinds of failures.
fn generated(seed: u64) -> String {
    let mut random = Stream::named(seed, "scenario");
    let mut one_of = |options: &[&'static str]| options[random.below(options.len() as u64) as usize];
    let faults =
        ["stop: all", "kill: all", "freeze: all", "cut: [all, all]", "crash: managers", "disk_full: workers"];
    format!(
        "name: generated
cluster: {{ managers: {managers}, workers: {workers}, settings: {{ heartbeat: {heartbeat} }} }}
images:
  db: {{ server: {{ listens_after: 8s }} }}
timeline:
  - at: 0s
    docker:
      - network create -d overlay net
      - service create --name db --network net {pinned} db
      - service create --name web --network net --replicas {replicas} -p 80:80 web
  - {{ at: 2h, every: 4h, docker: service update --detach --force web }}
failures:
  - {{ fault: {{ crash: all }}, between: {{ exponential: 8h }}, repair: {{ uniform: [5m, 40m] }} }}
  - {{ fault: {{ {fault} }}, between: {{ exponential: 12h }}, repair: {{ exponential: 20m }} }}
until: 12h",
        managers = one_of(&["1", "3", "3", "5"]),
        workers = one_of(&["2", "3", "4"]),
        heartbeat = one_of(&["2s", "5s", "5s", "20s"]),
        pinned = one_of(&["", "", "--constraint node.hostname==worker-1"]),
        replicas = one_of(&["1", "2", "4"]),
        fault = one_of(&faults),
    )
}

/// The Kolmogorov-Smirnov distance of two samples, and the one that equal distributions exceed in one of a thousand cases.
fn distance(left: &[f64], right: &[f64]) -> (f64, f64) {
    let share = |sample: &[f64], limit: f64| {
        sample.iter().filter(|value| **value <= limit).count() as f64 / sample.len() as f64
    };
    let gaps = left.iter().chain(right).map(|limit| (share(left, *limit) - share(right, *limit)).abs());
    (gaps.fold(0.0, f64::max), 1.95 * (1.0 / left.len() as f64 + 1.0 / right.len() as f64).sqrt())
}

fn median(values: &[f64]) -> f64 {
    let mut values = values.to_vec();
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

#[test]
fn recoveries_take_as_long_as_in_exact_runs_with_the_same_failures() {
    let mut times = [(); 2].map(|()| BTreeMap::<&str, Vec<f64>>::new());
    let mut events = [0, 0];
    for seed in effort::sample(0..if effort::runs_all() { 60 } else { 30 }) {
        for (side, fast_forward) in [false, true].into_iter().enumerate() {
            let outcome = outcome(&generated(seed), seed, fast_forward);
            for measurement in &outcome.recording.measurements {
                let values = times[side].entry(measurement.kind().name).or_default();
                values.extend(measurement.value.map(|nanos| nanos as f64 / 1e9));
            }
            events[side] += outcome.simulation.events();
        }
    }
    assert!(events[1] < events[0] / 2, "it jumps: {events:?}");
    for name in TIMES {
        let (exact, fast) = (&times[0][name], &times[1][name]);
        let (distance, critical) = distance(exact, fast);
        let medians = format!("{:.2} s and {:.2} s", median(exact), median(fast));
        println!(
            "{name}: {} and {} values, medians {medians}, distance {distance:.3}",
            exact.len(),
            fast.len()
        );
        assert!(distance < critical, "{name}");
    }
}

#[test]
fn a_fault_and_its_repair_meet_the_timers_in_every_phase() {
    for (heartbeat, kind) in
        effort::rows([("5s", "time_until_listed_as_healed_ns"), ("20s", "time_to_detect_ns")])
    {
        let text = format!(
            "name: phase
cluster: {{ managers: 1, workers: 1, settings: {{ heartbeat: {heartbeat} }} }}
timeline:
  - {{ at: 0s, docker: service create -d --name web --constraint node.role==worker web }}
  - {{ at: 5m, fault: {{ cut: [worker-1, all], for: 6m }} }}
until: 12m"
        );
        let [exact, fast] = [false, true].map(|fast_forward| {
            let time = |seed| {
                let measurements = outcome(&text, seed, fast_forward).recording.measurements;
                let measurement = measurements.iter().find(|measurement| measurement.kind().name == kind);
                measurement.and_then(|measurement| measurement.value).expect("it is measured") as f64
            };
            (0..500).map(time).collect::<Vec<_>>()
        });
        let (distance, critical) = distance(&exact, &fast);
        assert!(distance < critical, "{kind} with a heartbeat of {heartbeat}: distance {distance:.3}");
    }
}

/// Asserts that the mean of some runs is within four standard errors of what theory says.
#[track_caller]
fn assert_mean(what: &str, values: &[f64], expected: f64) {
    let count = values.len() as f64;
    let mean = values.iter().sum::<f64>() / count;
    let error =
        (values.iter().map(|value| (value - mean).powi(2)).sum::<f64>() / (count - 1.0) / count).sqrt();
    println!(
        "{what}: {:.3} % with a standard error of {:.3}, in theory {:.3} %",
        100.0 * mean,
        100.0 * error,
        100.0 * expected
    );
    assert!((mean - expected).abs() < 4.0 * error && error < 0.15 * expected, "{what}");
}

fn seeds() -> std::ops::Range<u64> {
    0..if effort::runs_all() { 200 } else { 12 }
}

#[test]
fn a_pinned_replica_is_down_for_mttr_of_mtbf_plus_mttr() {
    let text = "name: pinned
cluster: { managers: 1, workers: 1 }
timeline: [{ at: 0s, docker: service create --name db --constraint node.role==worker db }]
failures: [{ fault: { crash: workers }, between: { weibull: { mean: 9d, shape: 1.5 } }, repair: { exponential: 1d } }]
until: 365d";
    let unavailable =
        |seed| 1.0 - outcome(text, seed, true).recording.impact()[0].availability().expect("it ran").to_f64();
    assert_mean("a pinned replica is down", &seeds().map(unavailable).collect::<Vec<_>>(), 0.1);
}

#[test]
fn a_swarm_lacks_a_leader_while_fewer_than_k_of_n_managers_are_up() {
    let (down, up) = (0.25_f64, 0.75_f64);
    let of_three = down.powi(3) + 3.0 * down.powi(2) * up;
    let of_five = down.powi(5) + 5.0 * down.powi(4) * up + 10.0 * down.powi(3) * up.powi(2);
    for (managers, expected) in effort::rows([(3, of_three), (5, of_five)]) {
        let text = format!(
            "name: quorum
cluster: {{ managers: {managers} }}
failures: [{{ fault: {{ crash: managers }}, between: {{ exponential: 3d }}, repair: 1d }}]
until: 100d"
        );
        let mut shares = Vec::new();
        for seed in seeds() {
            let leadership = Leadership::of(&outcome(&text, seed, true).recording);
            // One comes from the elections of the run, the other from its faults.
            let [without_leader, without_quorum] =
                [leadership.without_leader, leadership.without_quorum()].map(seconds);
            assert!(
                (0.0..3_600.0).contains(&(without_leader - without_quorum)),
                "seed {seed}: {leadership:?}"
            );
            shares.push(without_leader / (100.0 * 86_400.0));
        }
        assert_mean(&format!("{managers} managers have no leader"), &shares, expected);
    }
}

#[test]
fn a_long_election_is_simulated_and_a_hopeless_one_is_skipped_in_the_end() {
    let simulated = |faults: &str| {
        let text = format!(
            "name: election\ncluster: {{ managers: [m1, m2, m3] }}\ntimeline: [{faults}]\nuntil: 10h"
        );
        let skipped = outcome(&text, 1, true).simulation.skipped_time().expect("it has fast-forward");
        36_000 - skipped.as_secs()
    };
    let without_majority = simulated("{ at: 10s, fault: { crash: [m1, m2] } }");
    assert!(without_majority < 400, "{without_majority} s");
    // Each manager looks for the others at their old addresses.
    let moves = (1..=3).map(|n| format!("{{ at: 60s, fault: {{ restart: m{n}, ip: 10.9.0.{n} }} }}"));
    let moves = moves.collect::<Vec<_>>().join(", ");
    let with_majority = simulated(&format!("{{ at: 10s, fault: {{ crash: all }} }}, {moves}"));
    assert!((960..1_300).contains(&with_majority), "{with_majority} s");
}

#[test]
fn long_timers_fire_as_in_an_exact_run() {
    let text = "name: timers
cluster: { managers: 1, workers: 2 }
images:
  leaky: { memory: { start: 100M, grows: 100M/h } }
  private: { token_lasts: 5h, cached: none }
  tired: { health: { until: 7h, interval: 30s } }
timeline:
  - { at: 0s, docker: service create -d --name leaky --constraint node.role==manager --limit-memory 500m leaky }
  - { at: 0s, docker: service create -d --name tired --constraint node.role==manager tired }
  - { at: 0s, docker: service create -d --name agent --mode global app }
  - { at: 0s, docker: service create -d --name private --with-registry-auth --restart-max-attempts 1 --constraint node.hostname==worker-2 --replicas 0 private }
  - { at: 1h, fault: { crash: worker-1 } }
  - { at: 6h, docker: service scale -d private=1 }
until: 26h";
    let tasks = |fast_forward| {
        let outcome = outcome(text, 1, fast_forward);
        let objects = &outcome.recording.census;
        let tasks = objects.tasks().map(|(id, task)| format!("{} {:?}", objects.task_name(id), task.state));
        (tasks.collect::<Vec<_>>(), outcome.simulation.skipped_time())
    };
    let ((exact, _), (fast, skipped)) = (tasks(false), tasks(true));
    assert_eq!(fast, exact);
    assert!(skipped > Some(SimDuration::from_secs(22 * 3_600)), "{skipped:?}");
    for state in ["Orphaned", "Rejected", "Failed"] {
        assert!(exact.iter().any(|task| task.ends_with(state)), "no task is {state}: {exact:?}");
    }
}

#[test]
fn certificates_are_renewed_and_those_of_a_host_that_is_off_expire() {
    let text = "name: certificates
cluster: { managers: 3, workers: 2 }
timeline: [{ at: 1d, fault: { crash: worker-1, for: 200d } }, { at: 2d, fault: { crash: worker-2, for: 20d } }]
until: 365d
expect:
  - { at: 365d, node: worker-1, status: Down }
  - { always: [23d, 365d], cluster: { ready: 4 } }";
    let outcome = outcome(text, 1, true);
    assert!(outcome.passed(), "{:?}", outcome.judgements);
}

#[test]
fn the_requests_that_are_counted_in_bulk_add_up_to_the_rate() {
    for load in ["rate: 20/s", "rates: [{ at: 0s, rate: 0/s }, { at: 30m, rate: 40/s }], repeat: 1h"] {
        let text = format!(
            "name: count
cluster: {{ managers: 1, workers: 1 }}
timeline:
  - {{ at: 0s, docker: service create --name web --constraint node.role==worker -p 80:80 web }}
  - {{ at: 1h, traffic: {{ name: users, to: \"web:80\", through: manager-1, {load} }} }}
failures: [{{ fault: {{ crash: workers }}, between: 2h, repair: 100m }}]
until: 25h"
        );
        let tally = &outcome(&text, 1, true).recording.tallies[0];
        assert!(
            tally.counted_in_bulk() > 800_000 && tally.total().sent.abs_diff(20 * 86_400) < 60,
            "{:?}",
            tally.total()
        );
    }
}

#[test]
fn an_overloaded_service_is_simulated_request_by_request() {
    let text = "name: overload
cluster: { managers: 1 }
images: { web: { server: { takes: 100ms, at_once: 1, queue: 20 } } }
timeline:
  - { at: 0s, docker: service create --name web -p 80:80 web }
  - at: 10s
    traffic:
      name: users
      to: web:80
      through: all
      arrivals: poisson
      rates: [{ at: 0s, rate: 1/s }, { at: 4h, rate: 1/s }, { at: 5h, rate: 14/s }, { at: 6h, rate: 1/s }]
until: 12h";
    let [exact, fast] = [false, true].map(|fast_forward| outcome(text, 1, fast_forward).recording);
    let [lost, lost_fast] = [&exact, &fast].map(|recording| recording.impact()[0].requests().harmed());
    assert!(lost > 1_000 && lost.abs_diff(lost_fast) < lost / 10, "{lost_fast} instead of {lost}");
    assert!(fast.tallies[0].counted_in_bulk() > 5_000, "the quiet hours are counted in bulk");
}

#[test]
fn a_change_costs_only_what_it_touches() {
    let text = |links: &str, service: &str| {
        format!(
            "name: unrelated
cluster: {{ managers: [{{ name: m1, zone: a }}], workers: [{{ name: w1, zone: b }}], links: [{links}] }}
timeline:
  - {{ at: 0s, docker: [service create -d --name web -p 80:80 web, service create -d --name other {service}] }}
  - {{ at: 1m, traffic: {{ name: users, to: \"web:80\", through: all, rate: 5/s }} }}
until: 6h"
        )
    };
    let percentages = |links, service| {
        let outcome = outcome(&text(links, service), 1, true);
        let tally = &outcome.recording.tallies[0];
        let skipped = outcome.simulation.skipped_time().expect("it has fast-forward").as_secs();
        (100 * skipped / (6 * 3_600), 100 * tally.counted_in_bulk() / tally.total().sent)
    };
    assert!(matches!(percentages("", "--restart-delay 5m alpine sleep 20"), (90.., 95..)));
    assert!(matches!(percentages("", "alpine false"), (0, 95..)));
    assert!(matches!(percentages("{ between: [a, b], loss: 0.01% }", "app"), (95.., 0)));
    assert!(matches!(percentages("{ between: [a, b], loss: 1% }", "app"), (0, _)));
}

#[test]
fn a_partial_loss_is_no_outage_and_a_rare_source_is_simulated_beside_the_copies() {
    let text = "name: partial
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: service create -d --name web --constraint node.role==manager -p 80:80 web }
  - { at: 1m, traffic: { name: users, to: \"web:80\", through: all, rate: 4/s } }
  - { at: 1m, traffic: { name: monitor, to: \"web:80\", through: manager-1, rate: 1/h } }
  - { at: 6h, fault: { crash: worker-1, for: 4h } }
until: 1d";
    let recording = outcome(text, 1, true).recording;
    assert_eq!(recording.user_outages(&recording.impact()[0]), []);
    let [users, monitor] = &recording.tallies[..] else { panic!("there are two sources") };
    assert!(users.total().failed().abs_diff(19_200) < 100, "{:?}", users.total());
    assert!(users.counted_in_bulk() > users.total().sent * 3 / 4);
    assert_eq!((monitor.total().answered, monitor.counted_in_bulk()), (24, 0));
}

#[test]
fn the_expectations_of_the_library_hold_with_it() {
    for name in effort::named(library::short_runs()) {
        // Scripts cannot be combined with it.
        let Ok(scenario) = parse(library::text(name).expect("the library has it"), 0, true) else { continue };
        let seed = Scenario::parse(
            library::text(name).expect("the library has it"),
            name,
            &ScenarioOptions::default(),
        );
        let scenario = Scenario { seed: seed.expect("it is valid").seed, ..scenario };
        let outcome = run(&scenario, RunOptions::default(), &mut NoRunObserver);
        assert!(outcome.passed(), "{name}: {:?}", outcome.judgements);
    }
}
