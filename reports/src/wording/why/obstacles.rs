//! The obstacles that the record has for a service at the end of the run, each with the evidence for its kind.
use sim_core::Recording;
use sim_core::model::obstacle::{Obstacle, PlacementFilter};
use sim_core::model::{FactId, ServiceId, Subject, TaskId, TaskState};

use super::{quorum, starts, waits};
use crate::analysis::open_obstacles::{OpenObstacle, tasks_of};
use crate::wording::address_shortage;
use crate::wording::locale::Locale;
use crate::wording::obstacles::ObstacleWords;
use crate::wording::remarks::{Remark, latest_warnings};
use crate::wording::story::Narrator;
use crate::{Run, say};

/// Maximum number of recent warnings about a service.
const WARNINGS_MAX: usize = 3;

impl OpenObstacle {
    /// The obstacle in the words that every command has for it.
    pub(super) fn clause(&self, run: &Run<'_>, locale: Locale) -> String {
        let name = run.recording.census.service_name(self.service);
        match &self.failure {
            Some(failure) => ObstacleWords::of(run, locale).failure(&name, failure),
            None => ObstacleWords::of(run, locale).clause(&name, self.obstacle, self.task),
        }
    }

    /// What the run shows about the obstacle beyond its clause, apart from other services.
    pub(super) fn evidence(&self, run: &Run<'_>, narrator: &Narrator<'_>) -> Vec<String> {
        let (recording, locale) = (run.recording, narrator.locale);
        let Some(task) = self.task else { return Vec::new() };
        let warning = || Vec::from_iter(recent_warnings(self.service, recording, locale).pop());
        let state = || Vec::from_iter(waits::now(Subject::Task(task), run, locale).into_iter().take(1));
        match self.obstacle {
            Obstacle::NoLeader | Obstacle::NoQuorum { .. } => [state(), quorum::now(run, narrator)].concat(),
            Obstacle::NoAddress => {
                let shortages = address_shortage::of_task(task, run, locale);
                if shortages.is_empty() { state() } else { shortages }
            }
            // The clause has the nodes that each constraint matches.
            Obstacle::NoSuitableNode(refusal) if refusal.filter == PlacementFilter::Constraints => Vec::new(),
            Obstacle::NoSuitableNode(refusal) => {
                let mut sentences = starts::without_node(task, run, narrator);
                sentences.extend(place_of_old_task(task, refusal.filter, narrator));
                sentences
            }
            Obstacle::PullFails | Obstacle::Rejected(_) => {
                [warning(), starts::rejection(task, &tasks_of(self.service, recording), run, narrator)]
                    .concat()
            }
            Obstacle::Unhealthy { was_listening: false, .. } => {
                Vec::from_iter(self.slow_start(run, narrator))
            }
            Obstacle::NeededService { .. } | Obstacle::OutOfMemory { .. } | Obstacle::UnusableData { .. } => {
                warning()
            }
            Obstacle::Undetected { .. }
            | Obstacle::NoSession { .. }
            | Obstacle::StrandedJob { .. }
            | Obstacle::OldTaskStopping
            | Obstacle::RestartDelay
            | Obstacle::NetworkJoin
            | Obstacle::Pull
            | Obstacle::HealthCheck => state(),
            Obstacle::NodeUnavailable { .. }
            | Obstacle::NoTask
            | Obstacle::RestartsGivenUp(_)
            | Obstacle::Scheduling
            | Obstacle::Start
            | Obstacle::NotListening
            | Obstacle::Exits { .. }
            | Obstacle::Unhealthy { .. }
            | Obstacle::Hangs
            | Obstacle::UpdateDelay
            | Obstacle::UpdateMonitor => Vec::new(),
        }
    }

    /// Compares the time that a program takes to listen with the time that its health check has allowed it.
    fn slow_start(&self, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
        let (objects, locale, failure) = (&run.recording.census, narrator.locale, self.failure?);
        let host = objects.node(objects.task(failure.task)?.node?)?.host;
        let image = &narrator.spec_of(failure.task)?.task.container.image;
        let needed = run.view.setup().images.profile(image, host).server.listens_after;
        let allowed = failure.age.filter(|age| *age < needed)?;
        Some(say!(
            locale,
            "why-slow-start",
            needed = locale.short_span(needed),
            allowed = locale.short_span(allowed)
        ))
    }
}

/// Says that a new task competes with its predecessor, if that is still wanted and counts for the filter.
fn place_of_old_task(task: TaskId, filter: PlacementFilter, narrator: &Narrator<'_>) -> Option<String> {
    let old = narrator.predecessor(task)?;
    let is_kept = narrator.recording.census.task(old)?.desired == TaskState::Running;
    (is_kept && filter.counts_tasks())
        .then(|| say!(narrator.locale, "why-old-keeps-place", name = narrator.tasks.name(old)))
}

/// The latest warnings of the story about the present tasks of a service, and about the one that ended last.
pub(super) fn recent_warnings(service: ServiceId, recording: &Recording, locale: Locale) -> Vec<String> {
    let tasks = || recording.census.tasks().filter(|(_, task)| task.service == Some(service));
    let last_end = tasks().filter_map(|(_, task)| task.ended).max();
    let is_recent = |ended: Option<FactId>| ended.is_none() || ended == last_end;
    let recent: Vec<Subject> =
        tasks().filter(|(_, task)| is_recent(task.ended)).map(|(task, _)| Subject::Task(task)).collect();
    let is_about_them = |remark: &Remark| remark.about.iter().any(|about| recent.contains(about));
    latest_warnings(WARNINGS_MAX, is_about_them, recording, locale)
}
