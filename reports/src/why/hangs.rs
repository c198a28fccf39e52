//! Programs that hang. No fact says so: it follows from the start of a container and `hangs_after` of its image.

use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::model::{TaskId, TaskSpec, TaskState};

use super::history::{Lifetime, lifetimes};
use crate::blame::has_health_check;

use crate::story::Narrator;
use crate::{Run, say};

/// What the hanging tasks of one sentence have in common.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct HangKind {
    /// True if their containers have ended.
    is_over: bool,
    image: String,
    hangs_after: SimDuration,
    has_health_check: bool,
}

/// Which of these tasks hang at the end of the run, and which hung before their containers ended.
pub(super) fn hangs(tasks: &[TaskId], run: &Run<'_>, narrator: &Narrator<'_>) -> Vec<String> {
    let objects = &run.recording.census;
    let setup = run.view.setup();
    let lifetimes = lifetimes(run.recording);
    let hang = |task: TaskId| {
        let Lifetime { start, end } = lifetimes.get(&task).copied().unwrap_or_default();
        let entry = objects.task(task)?;
        let end = end.map(|end| end.time);
        // A container that the run began with has no fact for its start.
        let is_initial = entry.has_run && (entry.state == TaskState::Running || end.is_some());
        let start = start.map(|start| start.time).or(is_initial.then_some(SimTime::ZERO))?;
        let spec: &TaskSpec = match run.view.store().and_then(|store| store.task(task)) {
            Some(stored) => &stored.spec,
            None => &narrator.spec_of(task)?.task,
        };
        let image = &spec.container.image;
        let host = objects.node(entry.node?)?.host;
        let hangs_after = setup.images.profile(image, host).server.hangs_after?;
        let since = start + hangs_after;
        end.map_or(since <= run.recording.ended, |end| since < end).then(|| {
            let has_health_check = has_health_check(spec, setup);
            (HangKind { is_over: end.is_some(), image: image.clone(), hangs_after, has_health_check }, since)
        })
    };
    let mut kinds = SortedMap::<HangKind, (SimTime, Vec<TaskId>)>::new();
    for &task in tasks {
        let Some((kind, since)) = hang(task) else { continue };
        let (first, members) = kinds.entry(kind).or_insert((since, Vec::new()));
        *first = since.min(*first);
        members.push(task);
    }
    kinds.into_iter().map(|(kind, (first, tasks))| sentence(&kind, first, tasks, narrator)).collect()
}

/// Says that `tasks` hang or hung, and why. `first` is when the first of them began to.
fn sentence(kind: &HangKind, first: SimTime, tasks: Vec<TaskId>, narrator: &Narrator<'_>) -> String {
    let locale = narrator.locale;
    let HangKind { is_over, image, hangs_after, has_health_check } = kind;
    let count = tasks.len() as u64;
    let first = locale.time(first);
    let names = narrator.tasks.list(tasks, locale).text;
    let state = say!(locale, "why-hanging", names, count, first, over = is_over);
    let sentence = say!(locale, "why-hangs", state, after = hangs_after.to_string(), image);
    if *is_over || *has_health_check { sentence } else { say!(locale, "why-hang-unnoticed", sentence, count) }
}
