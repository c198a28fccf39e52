//! The error of fast-forward in single scenarios: within 10 % of an exact run, or within the spread between exact runs.
//!
//! `SCENARIOS=A..B` chooses the generated scenarios. With `--nocapture`, the test prints the median and the worst errors.
use std::collections::BTreeMap;
use std::fs;

use scenarios::runner::{RunObserver, RunOptions, run};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::kernel::SimDuration;
use sim_core::metrics::impact::RequestOutcomes;
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::model::{ObjectId, TrafficId};
use stacks::Client;

use super::{generator, median, seconds};

const ERROR_MAX: f64 = 0.1;
/// The mean of a few hundred exponential times has a standard error of 6 %, and one sample can stand for hours.
const UTILIZATION_ERROR_MAX: f64 = 0.25;
const DOWNTIME: &str = "downtime";
const UTILIZATION: &str = "utilization by hour";
/// The most exact runs of one scenario. Further ones are only made while an error exceeds the spread so far.
const EXACT_RUNS_MAX: u64 = 30;
const SIMULATED: &str = "share of the requests that were simulated";

/// A total or an hourly series, by what it measures and by the name of its service or source.
type Figures = BTreeMap<(&'static str, String), Vec<f64>>;

struct Hourly;

impl RunObserver for Hourly {
    fn series(&self, _: &Scenario) -> Option<SeriesOptions> {
        SeriesOptions::with_step(SimDuration::from_secs(3_600), None, 1).ok()
    }
}

/// The figures of a run, and the share of its requests that it has simulated.
fn measure(text: &str, seed: u64, fast_forward: bool) -> (Figures, f64) {
    let client = Client { files: &|_| Ok(generator::LOAD_FILE.into()), ..Client::without_files() };
    let sets = vec![("settings.fast_forward".to_owned(), fast_forward.to_string())];
    let scenario = Scenario::parse_beside(
        text,
        "test",
        &ScenarioOptions { seed: Some(seed), sets, until: None },
        &client,
    );
    let scenario = scenario.unwrap_or_else(|errors| panic!("{errors}\n{text}"));
    let outcome = run(&scenario, RunOptions { check: fast_forward, ..RunOptions::default() }, &mut Hourly);
    assert!(outcome.simulation.violations().is_empty(), "{:?}\n{text}", outcome.simulation.violations());
    let recording = outcome.recording;
    let (series, mut figures) = (recording.series().expect("it was asked for"), Figures::new());
    for impact in recording.impact() {
        figures.insert((DOWNTIME, impact.name.clone()), vec![seconds(impact.unavailable_time())]);
        figures.insert(("lost requests", impact.name.clone()), vec![impact.requests().harmed() as f64]);
        for (source, _) in &impact.sources {
            let lost = series.traffic(*source).map(|hour| RequestOutcomes::of(&hour.counts).harmed() as f64);
            figures.insert(
                ("lost requests by hour", scenario.setup.traffic[source.index()].name.clone()),
                lost.collect(),
            );
        }
    }
    for (index, source) in scenario.setup.traffic.iter().enumerate() {
        let sent = series.traffic(TrafficId::from_index(index)).map(|hour| hour.counts.sent as f64);
        figures.insert(("requests by hour", source.name.clone()), sent.collect());
    }
    for service in series.services() {
        let hours = series.service(service).map(|hour| hour.load.utilization.unwrap_or_default().to_f64());
        figures.insert((UTILIZATION, service.name.clone()), hours.collect());
    }
    let sent: u64 = recording.tallies.iter().map(|tally| tally.total().sent).sum();
    let copies: u64 = recording.tallies.iter().map(sim_core::traffic::Tally::counted_in_bulk).sum();
    (figures, 1.0 - copies as f64 / sent as f64)
}

/// The sum of the absolute differences, so that an error in one hour cannot make up for another.
fn distance(first: &[f64], second: &[f64]) -> f64 {
    first.iter().zip(second).map(|(first, second)| (first - second).abs()).sum()
}

/// What the comparisons have found.
#[derive(Default)]
struct Errors {
    /// For each kind of figure, its largest relative error in each scenario in which it is not zero.
    relative: BTreeMap<&'static str, Vec<(f64, String)>>,
    too_large: Vec<String>,
}

impl Errors {
    fn compare(&mut self, name: &str, text: &str) {
        let ((fast, simulated), mut exact) = (measure(text, 0, true), vec![measure(text, 0, false).0]);
        let mut worst = BTreeMap::from([(SIMULATED, (simulated, name.to_owned()))]);
        for (key @ (kind, subject), values) in &fast {
            let (error, total) = (distance(values, &exact[0][key]), exact[0][key].iter().sum::<f64>());
            let allowed = match *kind {
                UTILIZATION => UTILIZATION_ERROR_MAX * total,
                DOWNTIME => ERROR_MAX * total,
                // Whether a single request meets a fault depends on the phase of its source, which a seed need not change.
                _ => (ERROR_MAX * total).max(1.0),
            };
            let mut spread = 0.0_f64;
            for seed in 1..EXACT_RUNS_MAX {
                if error <= spread.max(allowed) {
                    break;
                }
                if exact.len() as u64 == seed {
                    exact.push(measure(text, seed, false).0);
                }
                spread = exact
                    .iter()
                    .map(|other| distance(&other[key], &exact[seed as usize][key]))
                    .fold(spread, f64::max);
            }
            let case = format!("{name}, {subject}: off by {error:.3} of {total:.3}");
            if error > spread.max(allowed) {
                self.too_large.push(format!(
                    "{kind} of {case}, spread {spread:.3}\n{values:.3?}\n{:.3?}\n{text}",
                    exact[0][key]
                ));
            }
            if total > 0.0 && worst.get(kind).is_none_or(|(known, _)| *known < error / total) {
                worst.insert(kind, (error / total, case));
            }
        }
        worst.into_iter().for_each(|(kind, error)| self.relative.entry(kind).or_default().push(error));
    }

    fn values(&self, kind: &str) -> Vec<f64> {
        self.relative[kind].iter().map(|(value, _)| *value).collect()
    }

    fn check(&self) {
        for (kind, errors) in &self.relative {
            let (worst, case) =
                errors.iter().max_by(|first, second| first.0.total_cmp(&second.0)).expect("it has one");
            let within = errors.iter().filter(|(error, _)| *error <= ERROR_MAX).count();
            let [median, worst] = [median(&self.values(kind)), *worst].map(|share| 100.0 * share);
            println!(
                "{kind}: median {median:.2} %, {within} of {} within 10 %, worst {worst:.1} % ({case})",
                errors.len()
            );
        }
        assert!(self.too_large.is_empty(), "{}", self.too_large.join("\n\n"));
    }
}

#[test]
fn generated_scenarios_stay_near_their_exact_runs() {
    let range = std::env::var("SCENARIOS").unwrap_or_else(|_| "0..4".to_owned());
    let numbers: Vec<u64> =
        range.split("..").map(|number| number.parse().expect("SCENARIOS is A..B")).collect();
    let mut errors = Errors::default();
    for number in numbers[0]..numbers[1] {
        errors.compare(&format!("scenario {number}"), &generator::scenario(number).to_string());
    }
    errors.check();
}

#[test]
fn peaks_caches_and_kept_connections_cost_what_they_do_in_exact_runs() {
    let mut errors = Errors::default();
    for name in
        ["busy-workers", "cached-dns", "idle-pool", "kept-connections", "slow-health-check", "sticky-backend"]
    {
        errors.compare(
            name,
            &fs::read_to_string(format!("tests/fast_forward/{name}.yaml")).expect("the case exists"),
        );
    }
    errors.check();
    assert!(median(&errors.values(SIMULATED)) < 0.5, "most requests are counted in bulk");
}
