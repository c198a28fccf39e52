//! Recordings that are not about the lives of tasks: the answers of engines that are asked for names, managers and nodes,
//! and the datagrams that reach a service.
//!
//! Each topic has its own figures. A figure agrees if one of the seeds gives what was recorded.
mod address;
mod cut;
mod flow;
mod names;

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use scenarios::Scenario;
use serde_json::Value;
use sim_core::kernel::SimTime;
use sim_core::model::{CommandId, Fact, FactRecord, HostId};
use sim_core::{Observer, Simulation, View};

use super::Verdict;
use super::recording::EngineRecording;

/// Seeds for what depends on chance, such as the time at which gossip finds a lost node again.
const SEEDS_OF_CHANCE: u64 = 100;

/// Replays a run with a seed and compares its figures. An error is the reason why that is impossible.
type ReplayFigures = fn(&EngineRecording, u64) -> Result<Vec<Figure>, String>;

/// A recorded value and its replay.
#[derive(Clone, Debug)]
struct Figure {
    what: String,
    recorded: String,
    simulated: String,
    agrees: bool,
}

impl Figure {
    /// Two texts that must be equal.
    fn equal(what: impl Into<String>, recorded: impl Into<String>, simulated: impl Into<String>) -> Self {
        let (what, recorded, simulated) = (what.into(), recorded.into(), simulated.into());
        Figure { agrees: recorded == simulated, what, recorded, simulated }
    }
}

/// Compares the runs of a variant. `None` if its topic is about the lives of tasks.
pub(super) fn compare(runs: &[EngineRecording], seeds: &Range<u64>) -> Option<Verdict> {
    let by_chance = seeds.start..seeds.end.max(seeds.start + SEEDS_OF_CHANCE);
    let (replay, seeds): (ReplayFigures, _) = match runs.first()?.topic.as_str() {
        "i-names-after-cut" => (cut::replay, by_chance),
        "m-names-of-tasks" => (names::replay, seeds.clone()),
        "m-udp-flow-older-than-port" => (flow::replay, seeds.clone()),
        "m-wrong-advertise-address" => (address::replay, seeds.clone()),
        _ => return None,
    };
    let mut differences = Vec::new();
    for run in runs {
        match never_recorded(run, seeds.clone(), replay) {
            Ok(left) => differences.extend(left),
            Err(reason) => return Some(Verdict::NotCompared(reason)),
        }
    }
    let words = differences.iter().map(|Figure { what, recorded, simulated, .. }| {
        format!("{what}: recorded {recorded}; simulated {simulated}")
    });
    Some(match differences.is_empty() {
        true => Verdict::Agrees,
        false => Verdict::Differs(words.collect::<Vec<_>>().join(" | ")),
    })
}

/// The figures that differ with every seed, as they are with the last one.
fn never_recorded(
    run: &EngineRecording,
    seeds: Range<u64>,
    replay: ReplayFigures,
) -> Result<Vec<Figure>, String> {
    let mut left: Option<BTreeMap<String, Figure>> = None;
    for seed in seeds {
        let found = replay(run, seed)?.into_iter().filter(|figure| !figure.agrees);
        let mut found: BTreeMap<String, Figure> = found.map(|figure| (figure.what.clone(), figure)).collect();
        if let Some(before) = left {
            found.retain(|what, _| before.contains_key(what));
        }
        if found.is_empty() {
            return Ok(Vec::new());
        }
        left = Some(found);
    }
    Ok(left.unwrap_or_default().into_values().collect())
}

/// A scenario that runs until it is asked something.
struct Replica {
    scenario: Scenario,
    simulation: Simulation,
    answers: Answers,
}

/// What the docker clients printed.
#[derive(Debug, Default)]
struct Answers(BTreeMap<CommandId, String>);

impl Observer for Answers {
    fn fact(&mut self, record: &FactRecord, _: View<'_>) {
        if let Fact::Answer { command, stdout, stderr, .. } = &record.fact {
            self.0.insert(*command, format!("{stdout}{stderr}"));
        }
    }

    fn instant_over(&mut self, _: SimTime, _: View<'_>) {}
}

impl Replica {
    /// Begins a scenario, which is given as JSON.
    fn new(scenario: &Value, seed: u64) -> Result<Self, String> {
        let scenario = crate::scenario::parse_seeded(scenario, seed)?;
        let simulation = Simulation::new(Arc::new(scenario.setup.clone()), seed);
        Ok(Replica { scenario, simulation, answers: Answers::default() })
    }

    /// The cluster after this many milliseconds.
    fn after(&mut self, ms: i64) -> View<'_> {
        let time = SimTime::from_millis(ms.max(0).unsigned_abs());
        self.simulation.run_until(time, &mut self.answers);
        self.simulation.view()
    }

    fn host(&self, name: &str) -> Result<HostId, String> {
        let mut hosts = self.scenario.setup.hosts.iter();
        let found = hosts.find(|(_, host)| host.name == name).map(|(id, _)| id);
        found.ok_or_else(|| format!("the recording has no host {name}"))
    }

    /// What the commands of an entry of the timeline have printed so far.
    fn printed(&self, id: &str) -> String {
        let commands = self.scenario.command_names.get(id).into_iter().flatten();
        commands.filter_map(|command| self.answers.0.get(command)).cloned().collect()
    }
}
