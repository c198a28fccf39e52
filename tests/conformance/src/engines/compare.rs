//! Compares the recorded lives of tasks with the simulated ones.
//!
//! Polls miss what is short, and the recording machine was busy. So a short state may be missing on either side, and
//! times need to agree in their order of magnitude only.
use std::collections::BTreeMap;

use sim_core::model::TaskState;

use super::history::{History, Row, Step, TaskLife};

/// A state that lasts less may be missing on one side.
const SHORT_MS: i64 = 2_000;
/// Rows of a table that are younger may look different a moment later.
const STEADY_MS: i64 = 5_000;

/// A difference between a recording and its replay.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct EngineDifference {
    pub(super) recorded: String,
    pub(super) simulated: String,
}

/// The latest time that agrees with a time: three times as much, and two seconds.
pub(super) fn latest(ms: i64) -> i64 {
    3 * ms.max(0) + 2_000
}

/// True if two times have the same order of magnitude.
pub(super) fn is_close(left: i64, right: i64) -> bool {
    left <= latest(right) && right <= latest(left)
}

/// True if two numbers of tasks have the same order of magnitude.
pub(super) fn is_about(left: usize, right: usize) -> bool {
    left <= 3 * right && right <= 3 * left
}

/// True if something that happened at this time in the simulation may have come after the end of the recording.
fn is_late(at: i64, watched_ms: i64) -> bool {
    2 * at + 2_000 > watched_ms
}

/// The first difference in the life of a service.
pub(super) fn service(name: &str, recorded: &History, simulated: &History) -> Option<EngineDifference> {
    let watched = recorded.watched_ms;
    let none = BTreeMap::new();
    let mut left: Vec<&Vec<TaskLife>> = simulated.services.get(name).unwrap_or(&none).values().collect();
    let mut unmatched = Vec::new();
    // Which slot gets which node is chance, so that any of them may be the one that was recorded.
    for lives in recorded.services.get(name).unwrap_or(&none).values() {
        match left.iter().position(|other| agree(lives, other, watched)) {
            Some(place) => {
                left.remove(place);
            }
            None => unmatched.push(lives),
        }
    }
    // The slot with most tasks says most.
    let first = unmatched.iter().max_by_key(|lives| lives.len()).map(|lives| story(lives, watched));
    // Tasks to which nothing happened may be missing in a recording.
    let happened = |lives: &&&Vec<TaskLife>| {
        let steps = lives.iter().flat_map(|life| &life.steps);
        steps.filter(|step| step.at >= 0).any(|step| !is_late(step.at, watched))
    };
    let second = left.iter().filter(happened).max_by_key(|lives| lives.len());
    let second = second.or(left.first().filter(|_| first.is_some()));
    let second = second.map(|lives| story(lives, watched));
    if first.is_some() || second.is_some() {
        let no_task = || "no such task".to_owned();
        return Some(EngineDifference {
            recorded: first.unwrap_or_else(no_task),
            simulated: second.unwrap_or_else(no_task),
        });
    }
    let no_rows = Vec::new();
    let rows = |history: &'_ History| history.tables.get(name).cloned();
    let (recorded_rows, simulated_rows) = (rows(recorded)?, rows(simulated).unwrap_or(no_rows));
    table(&recorded_rows, &simulated_rows)
}

/// True if the tasks of a slot lived alike.
fn agree(recorded: &[TaskLife], simulated: &[TaskLife], watched: i64) -> bool {
    let both =
        recorded.iter().zip(simulated).all(|(recorded, simulated)| lives_agree(recorded, simulated, watched));
    let created = |life: &TaskLife| life.steps.first().map_or(0, |step| step.at);
    both && simulated.len() >= recorded.len()
        && simulated[recorded.len()..].iter().all(|life| is_late(created(life), watched))
}

/// The steps from the action on, with the state at that time.
fn after_action(life: &TaskLife) -> &[Step] {
    let begun = life.steps.iter().take_while(|step| step.at < 0).count();
    &life.steps[begun.saturating_sub(1)..]
}

/// How long a task was in each of its states.
fn durations(life: &TaskLife, end: i64) -> impl Iterator<Item = (&Step, i64)> {
    let steps = after_action(life);
    let last = life.deleted.unwrap_or(end);
    steps.iter().enumerate().map(move |(place, step)| {
        let next = steps.get(place + 1).map_or(last, |next| next.at);
        (step, next - step.at.max(0))
    })
}

/// True if a state may be missing on the other side. The end of a task may not, unless the task was deleted at once.
fn is_missable(life: &TaskLife, step: &Step, lasted: i64) -> bool {
    lasted < SHORT_MS && (!step.state.is_terminal() || life.deleted.is_some())
}

/// True if the end of the recording may have hidden how short a state was.
fn is_cut_off(step: &Step, watched: i64) -> bool {
    !step.state.is_terminal() && step.at + STEADY_MS > watched
}

fn lives_agree(recorded: &TaskLife, simulated: &TaskLife, watched: i64) -> bool {
    let same = |recorded: &Step, simulated: &Step| {
        recorded.state == simulated.state && recorded.error == simulated.error
    };
    let seen = durations(recorded, watched).all(|(step, lasted)| {
        let other = after_action(simulated).iter().find(|other| same(step, other));
        match other {
            Some(other) => is_close(step.at, other.at),
            None => is_missable(recorded, step, lasted) || is_cut_off(step, watched),
        }
    });
    let simulated_end = latest(watched);
    seen && durations(simulated, simulated_end).all(|(step, lasted)| {
        after_action(recorded).iter().any(|other| same(step, other))
            || is_missable(simulated, step, lasted)
            || is_late(step.at, watched)
    })
}

/// The first row that stands in one table only.
fn table(recorded: &[Row], simulated: &[Row]) -> Option<EngineDifference> {
    let alone = |row: &&Row, others: &[Row], age: i64| {
        let same =
            |other: &Row| (other.desired, other.state, &other.error) == (row.desired, row.state, &row.error);
        row.age_ms >= age && !others.iter().any(same)
    };
    let words = |row: &Row| {
        let Row { desired, state, error, .. } = row;
        let error = if error.is_empty() { String::new() } else { format!(": {}", short(error)) };
        format!("a row {desired}, {state}{error}")
    };
    let only_recorded = recorded.iter().find(|row| alone(row, simulated, STEADY_MS)).map(words);
    // The simulation may be ahead.
    let only_simulated = simulated.iter().find(|row| alone(row, recorded, 2 * STEADY_MS)).map(words);
    let no_row = || "no such row".to_owned();
    (only_recorded.is_some() || only_simulated.is_some()).then(|| EngineDifference {
        recorded: only_recorded.unwrap_or_else(no_row),
        simulated: only_simulated.unwrap_or_else(no_row),
    })
}

/// The lives of the tasks of a slot in words: `RUNNING, 6.1 s FAILED (task: non-zero exit (255)); then 6.3 s RUNNING`.
fn story(lives: &[TaskLife], watched: i64) -> String {
    // Words, the same without what depends on polls, and the number of tasks in a row that lived like this.
    let mut parts: Vec<(String, String, usize)> = Vec::new();
    for life in lives {
        let steps: Vec<(&Step, i64)> =
            durations(life, watched).filter(|(step, _)| step.at <= watched).collect();
        if steps.is_empty() {
            continue;
        }
        let (words, plain) = life_in_words(&steps);
        match parts.last_mut() {
            Some((_, last, number)) if *last == plain => *number += 1,
            _ => parts.push((words, plain, 1)),
        }
    }
    let parts = parts.into_iter().map(|(words, _, number)| match number {
        1 => words,
        _ => format!("{words}, {number} times in a row"),
    });
    parts.collect::<Vec<_>>().join("; then ")
}

/// The states of a task with their times, and those that no poll misses without.
fn life_in_words(steps: &[(&Step, i64)]) -> (String, String) {
    let (mut words, mut plain) = (Vec::new(), Vec::new());
    for (place, (step, lasted)) in steps.iter().enumerate() {
        let error = if step.error.is_empty() { String::new() } else { format!(" ({})", short(&step.error)) };
        let word = format!("{}{error}", step.state);
        let is_last = place + 1 == steps.len();
        if *lasted >= SHORT_MS || is_last || step.state >= TaskState::Running {
            let at = format!("{}.{} s ", step.at / 1_000, step.at % 1_000 / 100);
            words.push(if step.at < 0 { word.clone() } else { at + &word });
        }
        if step.state >= TaskState::Running {
            plain.push(word);
        }
    }
    (words.join(", "), plain.join(", "))
}

/// A long error text without its middle: its beginning and end say what failed, and why.
pub(super) fn short(error: &str) -> String {
    const SIDE: usize = 60;
    let letters: Vec<char> = error.chars().collect();
    if letters.len() <= 2 * SIDE + 5 {
        return error.to_owned();
    }
    let start: String = letters[..SIDE].iter().collect();
    let end: String = letters[letters.len() - SIDE..].iter().collect();
    format!("{start} ... {end}")
}
