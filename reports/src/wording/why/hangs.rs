//! Which programs hang or have hung, and since when.

use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{TaskId, TaskSpec};

use crate::analysis::blame::has_health_check;
use crate::wording::story::Narrator;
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

/// Which of these tasks of one service hang at the end of the run, and which hung before their containers ended.
pub(super) fn hangs(tasks: &[TaskId], run: &Run<'_>, narrator: &Narrator<'_>) -> Vec<String> {
    let objects = &run.recording.census;
    let setup = run.view.setup();
    let hang = |task: TaskId| {
        let entry = objects.task(task)?;
        let spec: &TaskSpec = match run.view.store().and_then(|store| store.task(task)) {
            Some(stored) => &stored.spec,
            None => &narrator.spec_of(task)?.task,
        };
        let image = &spec.container.image;
        let host = objects.node(entry.node?)?.host;
        let hangs_after = setup.images.profile(image, host).server.hangs_after?;
        let is_over = objects.host_of_container(task).is_none();
        Some(HangKind {
            is_over,
            image: image.clone(),
            hangs_after,
            has_health_check: has_health_check(spec, setup),
        })
    };
    let mut beginnings = SortedMap::new();
    let service = tasks.first().and_then(|task| objects.task(*task)?.service);
    for gap in service.into_iter().flat_map(|service| run.recording.obstacles().gaps(service)) {
        for interval in gap.intervals.iter().filter(|interval| interval.obstacle == Obstacle::Hangs) {
            beginnings.entry(interval.task).or_insert(interval.period.start);
        }
    }
    let mut kinds = SortedMap::<HangKind, (SimTime, Vec<TaskId>)>::new();
    for &task in tasks {
        let Some(&since) = beginnings.get(&Some(task)) else { continue };
        let Some(kind) = hang(task) else { continue };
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
