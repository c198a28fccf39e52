//! Plays a plan, and reads the lives of its tasks from the facts.
#![allow(clippy::wildcard_enum_match_arm)] // Few kinds of facts are about tasks.
use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;
use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::model::{Fact, FactRecord, TaskId, TaskState};

use super::history::{History, Row, Step, TaskLife, without_ids};
use super::plan::Plan;

/// Elections to try until one goes as recorded.
const ELECTIONS: u64 = 10;

/// What a plan has led to.
#[derive(Clone, Debug)]
pub(super) struct Replay {
    pub(super) history: History,
    /// What docker clients printed from the action on.
    pub(super) client: String,
}

/// Plays the first plan that goes as recorded. The run lasts longer than the recording, since a busy machine may have
/// been slower than the simulation, and the other way round.
pub(super) fn run(plans: &[Plan], watched_ms: i64, seed: u64) -> Result<Replay, String> {
    for attempt in 0..ELECTIONS {
        for plan in plans {
            let watched_ms = plan.watched_ms.unwrap_or(watched_ms);
            let recording = play(plan, watched_ms, seed + attempt)?;
            if !plan.leads_again || leads_again(&recording, plan.action_ms) {
                return Ok(read(&recording, plan, watched_ms));
            }
        }
    }
    Err("no simulated manager led for the second time".to_owned())
}

fn play(plan: &Plan, watched_ms: i64, seed: u64) -> Result<Recording, String> {
    let mut scenario = plan.scenario.clone();
    let end = plan.action_ms + super::compare::latest(watched_ms);
    scenario["until"] = json!(format!("{end}ms"));
    Ok(crate::scenario::record(&crate::scenario::parse_seeded(&scenario, seed)?))
}

/// True if the leader at the action has lost the leadership before.
fn leads_again(recording: &Recording, action_ms: i64) -> bool {
    let (mut lost, mut again) = (BTreeSet::new(), false);
    for record in recording.facts.iter().take_while(|record| since(record.time, action_ms) < 0) {
        let Fact::Leadership { host, active } = record.fact else { continue };
        if active {
            again = lost.contains(&host);
        } else {
            lost.insert(host);
        }
    }
    again
}

/// Milliseconds since the action.
fn since(time: SimTime, action_ms: i64) -> i64 {
    (time.as_nanos() / 1_000_000).cast_signed() - action_ms
}

/// The lives of all tasks, and the tables when the recorded ones were read.
fn read(recording: &Recording, plan: &Plan, watched_ms: i64) -> Replay {
    let action_ms = plan.action_ms;
    let mut lives: BTreeMap<TaskId, TaskLife> = BTreeMap::new();
    let mut tables = None;
    let mut client = String::new();
    let mut early = BTreeSet::new();
    for record in recording.facts.iter().filter(|record| !recording.census.is_elsewhere(record)) {
        let at = since(record.time, action_ms);
        if at > watched_ms && tables.is_none() {
            tables = Some(rows(recording, &lives, watched_ms));
        }
        learn(&mut lives, record, at);
        match &record.fact {
            Fact::Command { command, .. } if at < 0 => {
                early.insert(*command);
            }
            Fact::Answer { command, stdout, stderr, .. } if !early.contains(command) => {
                client.push_str(stdout);
                client.push('\n');
                client.push_str(stderr);
                client.push('\n');
            }
            _ => {}
        }
    }
    let tables = tables.unwrap_or_else(|| rows(recording, &lives, watched_ms));
    let mut history = History { tables, watched_ms, ..History::default() };
    for (task, life) in lives {
        let (service, slot) = place(recording, task);
        history.services.entry(service).or_default().entry(slot).or_default().push(life);
    }
    for lives in history.services.values_mut().flat_map(BTreeMap::values_mut) {
        lives.sort_by_key(|life| life.steps.first().map(|step| step.at));
    }
    if let Some((name, recorded)) = &plan.renamed {
        client = client.replace(name, recorded);
        let lives = history.services.values_mut().flat_map(BTreeMap::values_mut).flatten();
        let steps = lives.flat_map(|life| &mut life.steps).map(|step| &mut step.error);
        let rows = history.tables.values_mut().flatten().map(|row| &mut row.error);
        steps.chain(rows).for_each(|error| *error = error.replace(name, recorded));
    }
    Replay { history, client }
}

/// The service and the slot of a task.
fn place(recording: &Recording, task: TaskId) -> (String, String) {
    let name = recording.census.task_name(task);
    let (service, slot) = name.rsplit_once('.').unwrap_or((&name, ""));
    (service.to_owned(), slot.to_owned())
}

/// Adds a fact to the life of its task.
fn learn(lives: &mut BTreeMap<TaskId, TaskLife>, record: &FactRecord, at: i64) {
    match &record.fact {
        Fact::TaskCreated { task, desired, .. } => {
            let first = Step { state: TaskState::New, desired: *desired, error: String::new(), at };
            lives.entry(*task).or_default().add(first);
        }
        Fact::TaskState { task, to, err, .. } => {
            let life = lives.entry(*task).or_default();
            let desired = life.steps.last().map_or(TaskState::Running, |step| step.desired);
            life.add(Step { state: *to, desired, error: without_ids(err), at });
        }
        Fact::TaskDesired { task, to, .. } => {
            if let Some(last) = lives.get_mut(task).and_then(|life| life.steps.last_mut()) {
                last.desired = *to;
            }
        }
        Fact::TaskRemoved { task } => {
            if let Some(life) = lives.get_mut(task) {
                life.deleted = Some(at);
            }
        }
        _ => {}
    }
}

/// The tables that `docker service ps` would print now.
fn rows(recording: &Recording, lives: &BTreeMap<TaskId, TaskLife>, now: i64) -> BTreeMap<String, Vec<Row>> {
    let mut tables: BTreeMap<String, Vec<Row>> = BTreeMap::new();
    for (task, life) in lives.iter().filter(|(_, life)| life.deleted.is_none()) {
        let Some(last) = life.steps.last() else { continue };
        let (service, slot) = place(recording, *task);
        let node = recording.census.task(*task).and_then(|entry| entry.node);
        let node = node.map(|node| recording.census.node_name(node)).unwrap_or_default();
        tables.entry(service).or_default().push(Row {
            slot,
            node,
            desired: last.desired,
            state: last.state,
            error: last.error.clone(),
            age_ms: now - last.at,
        });
    }
    tables
}
