//! The outages of two designs: in how many runs each has one, and a drawing of the seed with which they differ most.
use reports::analysis::answer::RunAnswer;
use reports::analysis::run::is_long_run;
use reports::document::Block;
use reports::locale::Locale;
use reports::{ScenarioInfo, Timeline};
use scenarios::Scenario;
use scenarios::reporting::{answer_input, finished_run};
use scenarios::runner::further::variant;
use scenarios::runner::{NoRunObserver, RunOptions, RunOutcome, run};
use sim_core::record::Keep;

use crate::metrics::{FAILURE_RATE, UNAVAILABLE};
use crate::rows::Row;

/// `Runs with an outage: 5 of 60 with a.yaml, 0 of 60 with b.yaml.` None if no run has one.
pub(crate) fn outage_counts(names: &[String; 2], sides: [&[Row]; 2]) -> Option<Block> {
    let counts = sides.map(|rows| rows.iter().filter(|row| figure(row, UNAVAILABLE) > 0.0).count());
    let [first, second] =
        [0, 1].map(|side| format!("{} of {} with {}", counts[side], sides[side].len(), names[side]));
    (counts != [0, 0]).then(|| Block::plain(format!("Runs with an outage: {first}, and {second}.")))
}

/// The timelines of both designs with one seed, on one axis. Empty for long runs, and if they never differ in outages or failed requests.
#[must_use]
pub fn timelines(
    names: [&str; 2],
    scenarios: [&Scenario; 2],
    sides: [&[Row]; 2],
    columns: usize,
) -> Vec<Block> {
    let is_long = scenarios.iter().any(|scenario| is_long_run(&scenario.setup));
    let Some(seed) = most_telling_seed(sides).filter(|_| !is_long) else { return Vec::new() };

    let options = || RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let runs = scenarios.map(|scenario| {
        let scenario = variant(scenario, seed.wrapping_sub(scenario.seed));
        let outcome = run(&scenario, options(), &mut NoRunObserver);
        (scenario, outcome)
    });

    // A service that is harmed on one side is drawn on both.
    let services =
        runs.each_ref().map(|(scenario, outcome)| timeline(scenario, outcome, &[]).services()).concat();
    let [first, second] = runs.each_ref().map(|(scenario, outcome)| timeline(scenario, outcome, &services));
    let drawing = Timeline::together(&[(names[0], &first), (names[1], &second)], columns);

    if drawing.is_empty() {
        return Vec::new();
    }
    let title = format!("With seed {seed}, where the outages and failed requests differ most:");
    vec![Block::Gap, Block::plain(title), Block::Prose(drawing), Block::Gap]
}

fn timeline(scenario: &Scenario, outcome: &RunOutcome, services: &[String]) -> Timeline {
    let info = ScenarioInfo::default();
    let run = finished_run(&info, outcome, &[]);
    Timeline::of(&RunAnswer::new(&run, answer_input(scenario, outcome)), services, Locale::ENGLISH)
}

/// The first seed with the greatest difference in downtime, or else in failed requests. None if the sides never differ in those.
fn most_telling_seed(sides: [&[Row]; 2]) -> Option<u64> {
    let (mut greatest, mut seed) = ([0.0; 2], None);
    for (first, second) in sides[0].iter().zip(sides[1]) {
        let differences =
            [UNAVAILABLE, FAILURE_RATE].map(|key| (figure(first, key) - figure(second, key)).abs());
        if differences > greatest {
            (greatest, seed) = (differences, Some(first.seed));
        }
    }
    seed
}

fn figure(row: &Row, key: &str) -> f64 {
    row.figures.get(key).copied().unwrap_or(0.0)
}
