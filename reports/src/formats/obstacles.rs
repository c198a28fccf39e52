//! The record of obstacles as JSON, and its recoveries as entries of a report.
use serde_json::{Value, json};
use sim_core::Recording;
use sim_core::metrics::obstacles::{Breakdown, ObstacleTime, Recovery, UpdateReaction};

use crate::analysis::setbacks::stuck_at;
use crate::formats::document::RecoveryEntry;
use crate::wording::obstacles::{ObstacleWords, filter_name, recovery_heading, segments};

/// A list of objects with `obstacle`, `filter` and `time_ns`.
#[must_use]
pub fn breakdown_json(breakdown: &Breakdown) -> Value {
    let object = |part: &ObstacleTime| json!({ "obstacle": part.kind.name(), "filter": filter_name(part), "time_ns": part.time.as_nanos() });
    breakdown.parts.iter().map(object).collect()
}

/// A recovery as `docs/reference/formats.md` describes it.
#[must_use]
pub fn recovery_json(recovery: &Recovery) -> Value {
    json!({
        "service": recovery.service,
        "trigger": recovery.trigger_name(),
        "began_ns": recovery.period.start.as_nanos(),
        "ended_ns": recovery.period.end.as_nanos(),
        "replicas": recovery.replicas,
        "healed": recovery.is_healed(),
        "obstacle": recovery.breakdown.main().map(|part| part.kind.name()),
        "remaining": recovery.remaining.map(|part| part.kind.name()),
        "breakdown": breakdown_json(&recovery.breakdown),
    })
}

/// The updates of all services, as `docs/reference/formats.md` describes them.
pub(crate) fn updates_json(recording: &Recording) -> Value {
    let mut objects = Vec::new();
    for (id, service) in recording.census.services() {
        for update in recording.obstacles().updates(id) {
            let failure = update.failure.map(|failed| {
                json!({
                    "task": recording.census.task_name(failed.task), "time_ns": failed.time.as_nanos(),
                    "obstacle": failed.failure.map(|failure| failure.obstacle.kind().name()),
                    "reaction": reaction_name(failed.reaction),
                })
            });
            objects.push(json!({
                "service": service.name,
                "began_ns": update.period.start.as_nanos(),
                "ended_ns": update.period.end.as_nanos(),
                "outcome": update.outcome.name(),
                "stuck_at": stuck_at(update).map(|last| last.obstacle.kind().name()),
                "failure": failure,
                "breakdown": breakdown_json(&Breakdown::of(&update.intervals)),
            }));
        }
    }
    objects.into()
}

fn reaction_name(reaction: UpdateReaction) -> &'static str {
    match reaction {
        UpdateReaction::Acted => "acted",
        UpdateReaction::Tolerated => "tolerated",
        UpdateReaction::Ignored => "ignored",
        UpdateReaction::AfterMonitor { .. } => "after-monitor",
        UpdateReaction::NewLeader => "new-leader",
        UpdateReaction::NotCounted => "not-counted",
    }
}

impl ObstacleWords<'_> {
    /// A recovery with its breakdown, for a report.
    pub(crate) fn recovery_entry(&self, recovery: &Recovery, is_dated: bool) -> RecoveryEntry {
        RecoveryEntry {
            service: recovery.service.clone(),
            period: recovery.period.clone(),
            heading: recovery_heading(recovery, self.recording, is_dated, self.locale),
            cause: None,
            breakdown: segments(&recovery.breakdown, self.locale),
        }
    }
}
