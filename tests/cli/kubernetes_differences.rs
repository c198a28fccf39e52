//! The tables of `docs/swarm/kubernetes-differences.md` have the figures that the program gives, and those of Kubernetes lie where the
//! recordings put them. `UPDATE_EXPECT=1` rewrites the tables.
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use scenarios::kubernetes::{self, Comparison, End, Measure, Value};
use scenarios::{Scenario, ScenarioOptions, library};
use sim_core::kernel::SimTime;

use crate::common::{folder, run};

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/swarm/kubernetes-differences.md");
const SEEDS: u64 = 20;

fn scenario(name: &str, change: &str) -> Scenario {
    let sets = change.split_once('=').map(|(name, value)| (name.to_owned(), value.to_owned()));
    let options = ScenarioOptions { sets: sets.into_iter().collect(), ..Default::default() };
    let text = library::text(name).unwrap_or_else(|| panic!("the library lacks {name}"));
    Scenario::parse(text, name, &options).unwrap_or_else(|errors| panic!("{errors}"))
}

/// What `swarm-sim compare NAME CHANGE --also kubernetes` runs.
fn runs(scenario: &Scenario) -> Vec<Comparison> {
    (0..SEEDS)
        .map(|seed| kubernetes::compare(&Scenario { seed, ..scenario.clone() }, End::WhenSettled))
        .collect()
}

/// Seconds, or a count.
fn number(value: &Value) -> Option<f64> {
    if let Value::Time(time) = value {
        return Some(time.as_millis() as f64 / 1_000.0);
    }
    if let Value::Count(count) = value { Some(*count as f64) } else { None }
}

/// The range of the numbers among some values, and how often each other value comes.
fn cell(values: &[&Value]) -> String {
    let mut numbers: Vec<f64> = values.iter().filter_map(|value| number(value)).collect();
    numbers.sort_by(f64::total_cmp);
    let (decimals, unit) =
        if values.iter().any(|value| matches!(value, Value::Time(_))) { (1, " s") } else { (0, "") };
    let range = numbers.first().zip(numbers.last()).map(|(min, max)| {
        let (min, max) = (format!("{min:.decimals$}"), format!("{max:.decimals$}"));
        if min == max { format!("{min}{unit}") } else { format!("{min} to {max}{unit}") }
    });
    let mut others = BTreeMap::<String, u64>::new();
    for value in values.iter().filter(|value| number(value).is_none()) {
        *others.entry(value.regardless_of_order().to_string()).or_default() += 1;
    }
    let share =
        |(words, count)| if count == SEEDS { words } else { format!("{words} in {count} of {SEEDS}") };
    range.into_iter().chain(others.into_iter().map(share)).collect::<Vec<_>>().join(", ")
}

/// A row of a table is `| change | metric | subject | Swarm | Kubernetes |`, and belongs to the last command above it.
#[test]
fn the_page_has_the_figures_of_the_program() {
    let page = std::fs::read_to_string(PAGE).expect("the page exists");
    let (mut name, mut known, mut real) = ("", BTreeMap::new(), String::new());
    for line in page.lines() {
        if let Some(command) = line.strip_prefix("    swarm-sim compare ") {
            name = command.split(' ').next().expect("a scenario");
            assert!(command == format!("{name} --also kubernetes --seeds 0..{SEEDS}"), "{line}");
        }
        let cells: Vec<&str> = line.split('|').map(str::trim).collect();
        let row = match cells[..] {
            ["", change, label, subject, _, _, ""] if !["change", "---"].contains(&change) => {
                let runs = known
                    .entry((name, change))
                    .or_insert_with(|| runs(&scenario(name, change.trim_matches('`'))));
                let metrics = runs.iter().map(|run| {
                    let mut all = run.metrics().iter();
                    all.find(|metric| metric.measure.names().1 == label && metric.subject == subject)
                        .expect(line)
                });
                let (swarm, kubernetes): (Vec<_>, Vec<_>) =
                    metrics.map(|metric| (&metric.swarm, &metric.kubernetes)).unzip();
                format!("| {change} | {label} | {subject} | {} | {} |", cell(&swarm), cell(&kubernetes))
            }
            _ => line.to_owned(),
        };
        real += &(row + "\n");
    }
    let folder = folder("kubernetes-differences");
    for (name, change) in effort::rows(known.keys().filter(|(_, change)| *change != "none")) {
        let ran = run(
            &folder,
            &["compare", name, change.trim_matches('`'), "--also", "kubernetes", "--seeds", "0..2"],
        );
        assert_eq!(ran.code, 0, "{}", ran.stderr);
    }
    let topic = library::TOPICS
        .iter()
        .find(|topic| topic.scenarios.contains(&"kubernetes-drain"))
        .expect("the topic");
    for name in topic.scenarios {
        assert!(known.contains_key(&(name, "none")), "the page has no figures of {name}");
    }
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        return std::fs::write(PAGE, real).expect("written");
    }
    for (shown, real) in page.lines().zip(real.lines()) {
        assert_eq!(shown, real, "run this test with UPDATE_EXPECT=1, and read the text around the table");
    }
}

/// The runs of a scenario of the topic, of which only the side of Kubernetes counts.
struct Runs(Vec<Comparison>);

impl Runs {
    fn of(name: &str, change: &str) -> Self {
        Runs(runs(&scenario(&format!("kubernetes-{name}"), change)))
    }

    fn values(&self, measure: Measure, subject: &str) -> Vec<Value> {
        self.0
            .iter()
            .map(|run| run.metric(measure, subject).expect("the metric").kubernetes.clone())
            .collect()
    }

    #[track_caller]
    fn within(&self, measure: Measure, subject: &str, range: RangeInclusive<f64>) -> &Self {
        let values = self.values(measure, subject);
        let is_within = |value| number(value).is_some_and(|number| range.contains(&number));
        assert!(values.iter().all(is_within), "{measure:?} is not within {range:?}: {values:?}");
        self
    }

    #[track_caller]
    fn always(&self, measure: Measure, value: Value) -> &Self {
        assert_eq!(self.values(measure, "web"), vec![value; SEEDS as usize], "{measure:?}");
        self
    }

    #[track_caller]
    fn sometimes(&self, measure: Measure, value: Value) -> &Self {
        let values: Vec<Value> = self.values(measure, "web").iter().map(Value::regardless_of_order).collect();
        assert!(values.contains(&value), "{measure:?} is never {value:?}: {values:?}");
        self
    }
}

fn per_node(counts: &[u64]) -> Value {
    Value::PerNode(counts.to_vec())
}

/// The last lease is up to 10 s older than the fault. Recorded: 50 to 61 s from it to NotReady, and up to 2 s more than the
/// toleration from there to the eviction.
#[test]
fn a_dead_node_costs_the_grace_period_and_the_toleration() {
    Runs::of("node-dies", "").within(Measure::TimeToHeal, "web", 340.0..=364.0).within(
        Measure::RequestsLost,
        "users",
        1_200.0..=2_200.0,
    );
    Runs::of("node-dies", "kubernetes.toleration=30s").within(Measure::TimeToHeal, "web", 70.0..=94.0);
}

#[test]
fn pods_ride_out_a_cut() {
    for outage in ["outage=30s", "outage=120s"] {
        Runs::of("node-cut-off", outage)
            .always(Measure::Created, Value::Count(6))
            .always(Measure::PerNode, per_node(&[2, 2, 2]));
    }
}

/// Recorded: 2 or 4 of the 6 lost pods were replaced.
#[test]
fn the_brake_leaves_pods_unreplaced() {
    Runs::of("most-nodes-die", "")
        .always(Measure::TimeToHeal, Value::Unfinished)
        .sometimes(Measure::Created, Value::Count(8 + 2))
        .sometimes(Measure::Created, Value::Count(8 + 4));
}

#[test]
fn an_update_surges() {
    Runs::of("update", "")
        .within(Measure::TimeToUpdate, "web", 7.0..=14.0)
        .always(Measure::FewestServing, Value::Count(5));
    Runs::of("update", "replicas=1").within(Measure::Downtime, "web", 0.0..=0.0);
}

#[test]
fn an_update_without_room_is_stuck() {
    Runs::of("full-nodes", "")
        .always(Measure::TimeToUpdate, Value::Unfinished)
        .always(Measure::Created, Value::Count(4));
    Runs::of("full-nodes", "flags=--update-order stop-first").within(
        Measure::TimeToUpdate,
        "web",
        9.0..=30.0,
    );
}

/// Recorded: 5 good and 3 unready pods, and a condition 599 to 604 s after the update at 20 s.
#[test]
fn an_unhealthy_version_stays() {
    let runs = Runs::of("never-healthy", "on_failure=rollback");
    runs.always(Measure::ServingAtEnd, Value::Count(5)).always(Measure::Created, Value::Count(6 + 3));
    assert!(
        runs.0.iter().all(|run| (SimTime::from_secs(619)..=SimTime::from_secs(640)).contains(&run.ended()))
    );
}

/// Recorded: at most 3 good pods were left, and once none. The source gives 8 starts in 11 minutes, or one fewer if the
/// kubelet looks late.
#[test]
fn a_crashing_version_takes_good_pods_with_it() {
    Runs::of("crashing-update", "")
        .within(Measure::FewestServing, "web", 0.0..=3.0)
        .sometimes(Measure::FewestServing, Value::Count(0));
    Runs::of("crashing-update", "kubernetes.min_ready=5s").always(Measure::FewestServing, Value::Count(5));
    let mut crash_loop = scenario("crash-loop", "");
    crash_loop.setup.until = SimTime::from_secs(660);
    Runs(runs(&crash_loop)).within(Measure::Starts, "a", 7.0..=8.0).within(Measure::Created, "a", 1.0..=1.0);
}

#[test]
fn scores_decide_among_unlike_nodes() {
    Runs::of("unlike-nodes", "").always(Measure::PerNode, per_node(&[3, 4, 5]));
    Runs::of("unlike-nodes", "flags=--reserve-cpu 0").always(Measure::PerNode, per_node(&[4, 4, 4]));
    for value in Runs::of("unlike-zones", "").values(Measure::PerNode, "web") {
        assert!(matches!(&value, Value::PerNode(counts) if counts[0] == 4), "the lone node of {value:?}");
    }
}

#[test]
fn scaling_down_can_empty_a_node() {
    Runs::of("scale-down", "")
        .sometimes(Measure::PerNode, per_node(&[0, 1, 2]))
        .sometimes(Measure::PerNode, per_node(&[1, 1, 1]));
}

#[test]
fn a_budget_slows_or_blocks_a_drain() {
    Runs::of("drain", "").always(Measure::FewestServing, Value::Count(6)).within(
        Measure::ServingAtEnd,
        "agent",
        3.0..=3.0,
    );
    Runs::of("drain", "kubernetes.budget={ max_unavailable: 1 }")
        .always(Measure::FewestServing, Value::Count(8))
        .always(Measure::Created, Value::Count(9 + 3));
    Runs::of("drain", "kubernetes.budget={ max_unavailable: 0 }")
        .always(Measure::PerNode, per_node(&[3, 3, 3]));
}
