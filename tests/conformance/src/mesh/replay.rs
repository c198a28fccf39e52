//! Runs the scenario of a recording with its tasks on the recorded nodes, and reads the lost requests from the facts.
use scenarios::Scenario;
use scenarios::runner::{self, NoRunObserver, RunOptions};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::{Origin, Stimulus, TimelineEntry};
use sim_core::model::{Fact, ObjectId, TaskId, TrafficId};
use sim_core::{Keep, Recording};

use super::compare::{Kind, Losses, Span};
use super::recording::MeshRecording;
use super::scenario::ACTION_MS;

/// Seeds of the simulation that are tried for each seed of the comparison, until the tasks are placed as recorded.
const PLACEMENTS: u64 = 1_000;
/// The time in which the tasks of the set-up get their nodes.
const PLACING: SimDuration = SimDuration::from_secs(1);

/// What became of the requests.
pub(super) struct Replay {
    /// In the order of the recorded sources.
    pub(super) sources: Vec<Losses>,
    /// The error of the first command that failed.
    pub(super) failed_command: Option<String>,
}

/// Replays with one seed. `None` if the simulation never places the tasks as recorded.
pub(super) fn run(scenario: &Scenario, recorded: &MeshRecording, seed: u64) -> Option<Replay> {
    let mut trial = scenario.clone();
    let is_command = |entry: &&TimelineEntry| matches!(entry.stimulus, Stimulus::Commands { .. });
    trial.setup.until = scenario.setup.timeline.iter().find(is_command)?.at + PLACING;
    let seed =
        (0..PLACEMENTS).map(|attempt| seed.wrapping_mul(PLACEMENTS).wrapping_add(attempt)).find(|seed| {
            trial.seed = *seed;
            is_placed_as(recorded, &runner::run(&trial, RunOptions::default(), &mut NoRunObserver).recording)
        })?;
    (trial.seed, trial.setup.until) = (seed, scenario.setup.until);
    let outcome =
        runner::run(&trial, RunOptions { keep: Keep::Facts, ..RunOptions::default() }, &mut NoRunObserver);
    let sources = recorded.traffic.iter().map(|source| {
        let index = scenario.setup.traffic.iter().position(|plan| plan.name == source.name);
        losses(
            scenario,
            TrafficId::from_index(index.expect("the scenario has all sources")),
            &outcome.recording,
        )
    });
    let failed_command = outcome.recording.facts.iter().find_map(|record| {
        let Fact::Answer { exit, stderr, .. } = &record.fact else { return None };
        (*exit != 0).then(|| stderr.trim().to_owned())
    });
    Some(Replay { sources: sources.collect(), failed_command })
}

/// True if each service has its tasks on the recorded nodes, and each task that a step names is on its own.
fn is_placed_as(recorded: &MeshRecording, simulated: &Recording) -> bool {
    let census = &simulated.census;
    let is_named = |replica: &str| {
        let mut named = recorded.steps.iter().flat_map(|step| [&step.kill_task, &step.sick_task]).flatten();
        named.any(|name| name == replica)
    };
    // The other replicas of a service are interchangeable.
    let role = |replica: &str| match replica.split_once('.') {
        Some((service, _)) if !is_named(replica) => service.to_owned(),
        Some(_) | None => replica.to_owned(),
    };
    let host = |task: TaskId| Some(census.names().host(census.node(census.task(task)?.node?)?.host));
    let mut placed: Vec<_> =
        census.tasks().map(|(task, _)| (role(&census.task_name(task)), host(task))).collect();
    let mut wanted: Vec<_> =
        recorded.first_tasks().map(|(replica, task)| (role(replica), task.node.as_deref())).collect();
    placed.sort();
    wanted.sort();
    placed == wanted
}

fn losses(scenario: &Scenario, id: TrafficId, recording: &Recording) -> Losses {
    let (plan, tally) = (&scenario.setup.traffic[id.index()], &recording.tallies[id.index()]);
    let since_action = |time: SimTime| (time.as_nanos() / 1_000_000).cast_signed() - ACTION_MS;
    let is_outside = matches!(plan.origin, Origin::Outside { .. });
    let failures = recording.facts.iter().filter_map(|record| {
        let Fact::RequestsFailed(failed) = &record.fact else { return None };
        (failed.traffic == id).then(|| Span {
            kind: Kind::of_cause(failed.failure.cause()),
            entry: failed
                .entry
                .filter(|_| is_outside)
                .map(|host| recording.census.names().host(host).to_owned()),
            first_ms: since_action(failed.first_sent),
            last_ms: since_action(failed.last_sent),
            count: failed.count,
        })
    });
    // Late requests are only known by the second.
    let late = tally.seconds().filter(|(_, counts)| counts.late() > 0).map(|(start, counts)| Span {
        kind: Kind::Late,
        entry: None,
        first_ms: since_action(start) + 500,
        last_ms: since_action(start) + 500,
        count: counts.late(),
    });
    Losses { sent: tally.total().sent, spans: failures.chain(late).collect() }
}
