//! Compares recordings of whole Docker Engines with small simulated clusters: what a dead, stopped or killed engine
//! leaves behind, what cannot start, and what users see of it.
//!
//! A recording is one run of a variant. Each run is replayed as a scenario of its own, and every recorded outcome of a
//! variant is right.
mod asked;
mod compare;
mod history;
mod known;
mod outputs;
mod plan;
mod recording;
mod replay;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::ops::Range;
use std::path::{Path, PathBuf};

use rayon::prelude::*;
use serde_json::Value;

use self::compare::EngineDifference;
use self::history::{History, without_ids};
pub use self::known::KNOWN_DIFFERENCES;
pub use self::outputs::output_lines;
use self::plan::{Measure, Plan};
use self::recording::EngineRecording;
use self::replay::Replay;
pub use crate::distributions::KnownDifference;
use crate::recordings::RecordingError;

/// Options for the comparison of engines.
#[derive(Clone, Debug)]
pub struct EngineOptions {
    /// Seeds with which a run is replayed, until one of them gives what was recorded.
    pub seeds: Range<u64>,
}

impl Default for EngineOptions {
    /// Five seeds. Little is left to chance here, such as whether a node is Down just before it is back.
    fn default() -> Self {
        EngineOptions { seeds: 0..5 }
    }
}

/// How a variant compares.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Each simulated outcome was recorded.
    Agrees,
    /// What was recorded, and what is simulated.
    Differs(String),
    /// Why it cannot be replayed.
    NotCompared(String),
}

/// The result of one variant.
#[derive(Clone, Debug)]
pub struct VariantReport {
    /// The topic.
    pub topic: String,
    /// The variant.
    pub variant: String,
    /// Number of recorded runs.
    pub runs: usize,
    /// How it compares.
    pub verdict: Verdict,
    /// Why a part of it is not compared.
    pub left_out: Option<String>,
}

/// Runs with different seeds that a number is compared with if only chance decides it.
const CHANCES: u64 = 100;

/// The results of all variants.
#[derive(Clone, Debug, Default)]
pub struct EngineReport {
    /// In the order of topics, then in that of the recordings.
    pub variants: Vec<VariantReport>,
}

/// Compares all recordings in files or folders. Topics and variants that are not known are reported by name.
///
/// # Errors
/// If a file cannot be read, has no recording, or has one that is damaged.
pub fn run(paths: &[PathBuf], options: &EngineOptions) -> Result<EngineReport, RecordingError> {
    let mut variants: Vec<Vec<EngineRecording>> = Vec::new();
    for recording in recording::read(paths)? {
        let same = |runs: &&mut Vec<EngineRecording>| {
            runs[0].topic == recording.topic && runs[0].variant == recording.variant
        };
        match variants.iter_mut().find(same) {
            Some(runs) => runs.push(recording),
            None => variants.push(vec![recording]),
        }
    }
    variants.sort_by(|left, right| left[0].topic.cmp(&right[0].topic));
    let variants = variants.par_iter().map(|runs| {
        let (verdict, left_out) = compare(runs, options);
        let EngineRecording { topic, variant, .. } = &runs[0];
        VariantReport { topic: topic.clone(), variant: variant.clone(), runs: runs.len(), verdict, left_out }
    });
    Ok(EngineReport { variants: variants.collect() })
}

/// A recorded run that can be replayed.
struct Planned<'a> {
    recording: &'a EngineRecording,
    plans: Vec<Plan>,
}

/// Differences by service, or by what else was compared.
type Differences = BTreeMap<String, EngineDifference>;

/// How the runs of a variant compare, and why a part of them does not.
fn compare(runs: &[EngineRecording], options: &EngineOptions) -> (Verdict, Option<String>) {
    if let Some(verdict) = asked::compare(runs, &options.seeds) {
        return (verdict, None);
    }
    if runs[0].topic == "m-networks" {
        return outputs::compare(&runs[0], options);
    }
    let (mut planned, mut reasons) = (Vec::new(), BTreeSet::new());
    for recording in runs {
        match plan::plans(recording) {
            Ok(plans) => planned.push(Planned { recording, plans }),
            Err(reason) => {
                reasons.insert(reason);
            }
        }
    }
    let mut is_compared = false;
    let mut all: BTreeMap<EngineDifference, BTreeSet<String>> = BTreeMap::new();
    for run in &planned {
        match differences(run, &planned, options) {
            Ok(differences) => {
                is_compared = true;
                reasons.extend(run.plans.iter().flat_map(|plan| plan.left_out.values().cloned()));
                for (service, difference) in differences {
                    all.entry(difference).or_default().insert(run.role(&service));
                }
            }
            Err(reason) => {
                reasons.insert(reason);
            }
        }
    }
    match reasons.into_iter().next() {
        Some(reason) if !is_compared => (Verdict::NotCompared(reason), None),
        reason if all.is_empty() => (Verdict::Agrees, reason),
        reason => (Verdict::Differs(words(&all)), reason),
    }
}

/// What differs with every seed, as it is with the first one.
fn differences(
    run: &Planned<'_>,
    all: &[Planned<'_>],
    options: &EngineOptions,
) -> Result<Differences, String> {
    if run.plans[0].measure == Measure::Replacements {
        return replacements(run);
    }
    let mut left: Option<Differences> = None;
    for seed in options.seeds.clone() {
        let replay = replay::run(&run.plans, run.recording.history.watched_ms, seed)?;
        let found = differences_of(run, &replay, all);
        let still = match left {
            None => found,
            Some(before) => before.into_iter().filter(|(name, _)| found.contains_key(name)).collect(),
        };
        if still.is_empty() {
            return Ok(still);
        }
        left = Some(still);
    }
    Ok(left.unwrap_or_default())
}

/// The recorded number of updates that replaced tasks must be one that chance gives: of a hundred simulated runs, at
/// least one must have as few, and at least one as many.
fn replacements(run: &Planned<'_>) -> Result<Differences, String> {
    let recorded = run.recording.tables.get("replaced").and_then(Value::as_u64);
    let recorded = recorded.ok_or("the recording has no number of updates that replaced tasks")?;
    let simulated = (0..CHANCES).into_par_iter().map(|seed| {
        let replay = replay::run(&run.plans, run.recording.history.watched_ms, seed)?;
        Ok::<u64, String>(tasks_since_action(&replay.history, "web").len() as u64)
    });
    let simulated: Vec<u64> = simulated.collect::<Result<_, String>>()?;
    let (least, most) = (simulated.iter().min().copied(), simulated.iter().max().copied());
    let (least, most) = (least.unwrap_or_default(), most.unwrap_or_default());
    let mut found = Differences::new();
    if !(least..=most).contains(&recorded) {
        let difference =
            EngineDifference { recorded: recorded.to_string(), simulated: format!("{least} to {most}") };
        found.insert("updates that replaced the task".to_owned(), difference);
    }
    Ok(found)
}

/// Differences in words. Several services often differ in the same way, and runs in their times only, so that one
/// example for each set of services is enough.
fn words(differences: &BTreeMap<EngineDifference, BTreeSet<String>>) -> String {
    let mut covered_roles: BTreeSet<&String> = BTreeSet::new();
    let mut text = String::new();
    for (EngineDifference { recorded, simulated }, roles) in differences {
        if roles.iter().all(|role| covered_roles.contains(role)) {
            continue;
        }
        covered_roles.extend(roles);
        let separator = if text.is_empty() { "" } else { " | " };
        let roles: Vec<&str> = roles.iter().map(String::as_str).collect();
        write!(text, "{separator}{}: recorded {recorded}; simulated {simulated}", roles.join(" and "))
            .expect("a text takes everything");
    }
    text
}

/// The differences of one replay.
fn differences_of(run: &Planned<'_>, replay: &Replay, all: &[Planned<'_>]) -> Differences {
    let counted = |what: &str, name: &str, simulated: usize| {
        let recorded = usize::try_from(run.recording.tables.get(name)?.as_u64()?).ok()?;
        let difference =
            EngineDifference { recorded: recorded.to_string(), simulated: simulated.to_string() };
        (!compare::is_about(recorded, simulated)).then(|| (what.to_owned(), difference))
    };
    let simulated = &replay.history;
    match run.plans[0].measure {
        Measure::Tasks => tasks(run, simulated, all),
        Measure::TasksAndClient => {
            let mut found = tasks(run, simulated, all);
            found.extend(client(run, &replay.client, all));
            found
        }
        Measure::Job => {
            let job = tasks_since_action(simulated, "job");
            let complete = job.iter().filter(|ended| **ended).count();
            let tasks = counted("tasks of the job", "tasks", job.len());
            tasks.into_iter().chain(counted("completed tasks", "complete", complete)).collect()
        }
        Measure::Client => outputs(run, &replay.client).into_iter().collect(),
        Measure::Replacements => unreachable!("a hundred runs are compared together"),
    }
}

/// The tasks that a service got while it was watched, and whether each has completed.
fn tasks_since_action(history: &History, service: &str) -> Vec<bool> {
    let lives = history.services.get(service).into_iter().flat_map(BTreeMap::values).flatten();
    let is_new = |at: i64| (0..=history.watched_ms).contains(&at);
    lives
        .filter(|life| life.steps.first().is_some_and(|step| is_new(step.at)))
        .map(|life| {
            let mut steps = life.steps.iter().filter(|step| is_new(step.at));
            steps.any(|step| step.state == sim_core::model::TaskState::Complete)
        })
        .collect()
}

/// Differences in the lives of tasks. A service that lived as the one with the same role in another run agrees.
fn tasks(run: &Planned<'_>, simulated: &History, all: &[Planned<'_>]) -> Differences {
    let recorded = &run.recording.history;
    let services: BTreeSet<&String> = recorded.services.keys().chain(simulated.services.keys()).collect();
    let mut found = Differences::new();
    for service in services {
        if run.plans[0].left_out.contains_key(service) {
            continue;
        }
        let Some(difference) = compare::service(service, recorded, simulated) else { continue };
        let role = run.role(service);
        let agrees_with = |other: &Planned<'_>| {
            let mut names = other.recording.history.services.keys().filter(|name| other.role(name) == role);
            names.any(|name| {
                let renamed = simulated.with_name(service, name);
                compare::service(name, &other.recording.history, &renamed).is_none()
            })
        };
        if !all.iter().any(agrees_with) {
            found.insert(service.clone(), difference);
        }
    }
    found
}

/// What the docker client printed on one line, without ids.
fn plain(text: &str) -> String {
    let lines = without_ids(text);
    let lines = lines.lines().map(str::trim).filter(|line| !line.is_empty() && *line != "<id>");
    lines.collect::<Vec<_>>().join(" ")
}

/// The first output of a command that the simulated client does not print.
fn outputs(run: &Planned<'_>, printed: &str) -> Option<(String, EngineDifference)> {
    let simulated = plain(printed);
    let missing = run.recording.outputs().map(plain).find(|output| !simulated.contains(output.as_str()))?;
    let difference =
        EngineDifference { recorded: compare::short(&missing), simulated: compare::short(&simulated) };
    Some(("output of the client".to_owned(), difference))
}

/// A difference in what the docker client printed, without ids.
fn client(run: &Planned<'_>, printed: &str, all: &[Planned<'_>]) -> Option<(String, EngineDifference)> {
    let recorded = |run: &Planned<'_>| Some(plain(run.recording.tables.get("client")?.as_str()?));
    let simulated = plain(printed);
    if all.iter().any(|other| recorded(other).is_some_and(|text| text == simulated)) {
        return None;
    }
    let quoted = |text: &str| if text.is_empty() { "nothing".to_owned() } else { compare::short(text) };
    let difference = EngineDifference { recorded: quoted(&recorded(run)?), simulated: quoted(&simulated) };
    Some(("output of the client".to_owned(), difference))
}

impl Planned<'_> {
    /// What a service stands for in this run.
    fn role(&self, service: &str) -> String {
        self.plans[0].roles.get(service).cloned().unwrap_or_else(|| service.to_owned())
    }
}

impl EngineReport {
    /// The variants that differ, as [`KNOWN_DIFFERENCES`] names them.
    #[must_use]
    pub fn differences(&self) -> Vec<String> {
        let differ = self.variants.iter().filter(|variant| matches!(variant.verdict, Verdict::Differs(_)));
        differ.map(VariantReport::name).collect()
    }

    /// True if nothing differs but for what is known.
    #[must_use]
    pub fn passed(&self) -> bool {
        self.differences().iter().all(|name| known(name).is_some())
    }

    /// The report: a line for each variant, then the numbers for each topic.
    #[must_use]
    pub fn text(&self) -> String {
        let mut text = String::new();
        let mut topics: BTreeMap<&str, [usize; 4]> = BTreeMap::new();
        for variant in &self.variants {
            let name = variant.name();
            let (place, words) = match &variant.verdict {
                Verdict::Agrees => (0, "agrees".to_owned()),
                Verdict::Differs(difference) => match known(&name) {
                    Some(reason) => (2, format!("known difference: {reason}: {difference}")),
                    None => (1, format!("differs: {difference}")),
                },
                Verdict::NotCompared(reason) => (3, format!("not compared: {reason}")),
            };
            topics.entry(&variant.topic).or_default()[place] += 1;
            let left_out = variant.left_out.as_ref();
            let left_out =
                left_out.map_or_else(String::new, |reason| format!(" (partly not compared: {reason})"));
            writeln!(text, "{name}: {words}{left_out}").expect("a text takes everything");
        }
        let header = ["topic", "agree", "differ", "known", "not compared"];
        let mut table = reports::Table::with_header(header).align_right(1..5);
        for (topic, counts) in topics {
            table.row(std::iter::once(topic.to_owned()).chain(counts.map(|count| count.to_string())));
        }
        format!("{text}\n{table}")
    }
}

impl VariantReport {
    /// Topic and variant.
    fn name(&self) -> String {
        format!("{}, {}", self.topic, self.variant)
    }
}

fn known(name: &str) -> Option<&'static str> {
    KNOWN_DIFFERENCES.iter().find(|known| known.figure == name).map(|known| known.reason)
}

/// The folder with the project's recordings.
#[must_use]
pub fn data() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("data/engines")
}
