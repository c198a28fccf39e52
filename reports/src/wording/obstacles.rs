//! The record of obstacles in words. Every command words it through this module.
mod clauses;

use sim_core::kernel::SimDuration;
use sim_core::metrics::obstacles::{
    Breakdown, GapEnd, ObstacleTime, Recovery, Trigger, UpdateOutcome, UpdateReaction, UpdateRecord,
};
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use sim_core::{Recording, Store};

use crate::analysis::run::TimeUnit;
use crate::analysis::setbacks::{has_exited_cleanly, stuck_at};
use crate::wording::locale::Locale;
use crate::{Run, say};

/// Sentences round times to tenths of a second, and leave out shorter parts.
const PART_MIN: SimDuration = SimDuration::from_millis(50);

/// Puts the obstacles of one run into words. Without kept facts or a store, they have fewer details.
#[derive(Clone, Copy, Debug)]
pub struct ObstacleWords<'a> {
    /// The run.
    pub recording: &'a Recording,
    /// The store at its end, whose nodes explain the constraints of a task that is still pending.
    pub store: Option<&'a Store>,
    /// The language.
    pub locale: Locale,
}

impl<'a> ObstacleWords<'a> {
    /// The words for the obstacles of a finished run.
    pub(crate) fn of(run: &Run<'a>, locale: Locale) -> Self {
        ObstacleWords { recording: run.recording, store: run.view.store(), locale }
    }

    /// `web healed in 15.9 s: 10.5 s until the loss was noticed, 5.0 s restart delay, 0.4 s start`. `is_dated` adds when it began.
    #[must_use]
    pub fn recovery(&self, recovery: &Recovery, is_dated: bool) -> String {
        let heading = recovery_heading(recovery, self.recording, is_dated, self.locale);
        format!("{heading}: {}", breakdown_text(&recovery.breakdown, self.locale))
    }

    /// How an update has ended, as a clause: `the update of web was paused`.
    #[must_use]
    pub fn update_outcome(&self, service: &str, update: &UpdateRecord) -> String {
        let locale = self.locale;
        let has_acted = update.failure.is_some_and(|failure| failure.reaction == UpdateReaction::Acted);
        let is_rollback = update.is_manual_rollback
            || has_acted && update.outcome == UpdateOutcome::InProgress
            || update.outcome == UpdateOutcome::RollbackPaused;
        let subject = say!(locale, "outcome-subject", service, is_rollback);
        if let Some(last) = stuck_at(update) {
            let is_over = update.outcome == UpdateOutcome::Superseded;
            return say!(locale, "outcome-stuck", subject, is_over, time = tenths(last.time, locale));
        }
        let key = match update.outcome {
            UpdateOutcome::InProgress => "outcome-in-progress",
            UpdateOutcome::Completed if update.failure.is_some() => "outcome-completed-badly",
            UpdateOutcome::Completed => "outcome-completed",
            UpdateOutcome::Paused | UpdateOutcome::RollbackPaused => "outcome-paused",
            UpdateOutcome::RolledBack => "outcome-rolled-back",
            UpdateOutcome::Superseded => "outcome-superseded",
        };
        say!(locale, key, subject)
    }

    /// Why a failed task has not stopped an update, or what else than a failure has, as a clause.
    #[must_use]
    pub fn update_reaction(&self, update: &UpdateRecord) -> Option<String> {
        let (locale, failed) = (self.locale, update.failure?);
        let task = self.recording.census.task_name(failed.task);
        Some(match failed.reaction {
            UpdateReaction::Acted
                if failed.failure.is_some_and(|failure| failure.obstacle != Obstacle::Exits { code: 0 }) =>
            {
                return None;
            }
            UpdateReaction::Acted if has_exited_cleanly(update, self.recording) => {
                say!(locale, "reaction-exited", task)
            }
            UpdateReaction::Acted => say!(locale, "reaction-ended", task),
            UpdateReaction::Tolerated => say!(locale, "reaction-tolerated", task),
            UpdateReaction::Ignored => say!(locale, "reaction-ignored", task),
            UpdateReaction::AfterMonitor { ran_for, monitor } => {
                say!(
                    locale,
                    "reaction-after-monitor",
                    task,
                    time = tenths(ran_for, locale),
                    monitor = locale.short_span(monitor)
                )
            }
            UpdateReaction::NewLeader => say!(locale, "reaction-new-leader", task),
            UpdateReaction::NotCounted => say!(locale, "reaction-not-counted", task),
        })
    }
}

/// `web healed in 15.9 s`
pub(crate) fn recovery_heading(
    recovery: &Recovery,
    recording: &Recording,
    is_dated: bool,
    locale: Locale,
) -> String {
    let (total, length) = (recovery.breakdown.total(), recovery.period.end.since(recovery.period.start));
    let end = recovery.period.end;
    let lacks_others =
        recording.obstacles().gaps_during(recovery.id, &(end..end)).any(|gap| gap.end == GapEnd::Open);
    let key = match recovery.end {
        _ if total + PART_MIN < length => "recovery-repeated",
        GapEnd::Healed if recovery.trigger == Trigger::FirstStart => "recovery-started",
        GapEnd::Healed if recovery.trigger == Trigger::Replacement => "recovery-replaced",
        GapEnd::Healed if lacks_others => "recovery-partly",
        GapEnd::Healed => "recovery-healed",
        GapEnd::Dropped => "recovery-dropped",
        GapEnd::Open => "recovery-open",
    };
    let what = say!(locale, key, service = recovery.service, time = tenths(total, locale));
    let since = is_dated.then(|| locale.time(recovery.period.start));
    say!(locale, "recovery-heading", what, since)
}

/// The parts that are long enough to be named: a hundredth of the whole, or 0.3 s.
pub(crate) fn shown_parts(breakdown: &Breakdown) -> impl Iterator<Item = &ObstacleTime> {
    let least =
        SimDuration::from_nanos(breakdown.total().as_nanos() / 100).clamp(PART_MIN, PART_MIN.times(6));
    breakdown.parts.iter().filter(move |part| part.time >= least || breakdown.main() == Some(**part))
}

/// The name of a kind in tables and legends: `restart delay`.
#[must_use]
pub fn obstacle_label(kind: ObstacleKind, locale: Locale) -> String {
    say!(locale, &format!("obstacle-{}", kind.name()))
}

/// `10.5 s until the loss was noticed, 5.0 s restart delay, 0.4 s start`
#[must_use]
pub fn breakdown_text(breakdown: &Breakdown, locale: Locale) -> String {
    let parts: Vec<String> = segments(breakdown, locale).into_iter().map(|segment| segment.words).collect();
    parts.join(", ")
}

/// The failures of a task. The time of one that repeats includes the restart delays after it.
const FAILURES: [ObstacleKind; 6] = [
    ObstacleKind::PullFails,
    ObstacleKind::Rejected,
    ObstacleKind::Exits,
    ObstacleKind::Unhealthy,
    ObstacleKind::OutOfMemory,
    ObstacleKind::UnusableData,
];

/// The time and the words of each part that is long enough to be named.
pub(crate) fn segments(breakdown: &Breakdown, locale: Locale) -> Vec<Segment> {
    if let [ObstacleTime { kind: kind @ ObstacleKind::Undetected, time, .. }] = breakdown.parts[..] {
        let words = say!(locale, "obstacle-never-noticed", time = tenths(time, locale));
        return vec![Segment { kind, time, words }];
    }
    let has_repeated_failure = shown_parts(breakdown).any(|part| FAILURES.contains(&part.kind));
    let mut parts = Vec::new();
    for part in shown_parts(breakdown) {
        let time = tenths(part.time, locale);
        let text = say!(locale, &format!("obstacle-{}.time", part.kind.name()), time = &*time);
        let words = match filter_name(part) {
            // Nobody has looked again, so a node may long have been suitable.
            _ if matches!(part.obstacle, Obstacle::NoSuitableNode(refusal) if refusal.is_final) => {
                say!(locale, "obstacle-dropped", time)
            }
            Some(filter) => {
                let (reason, is_part) = (ruled_out(filter, locale), part.has_other_refusals);
                let filter = say!(locale, "obstacle-at-times", reason, is_part);
                say!(locale, "obstacle-filter", text, filter)
            }
            None if part.kind == ObstacleKind::RestartDelay && has_repeated_failure => {
                say!(locale, "obstacle-restart-delay.first", time)
            }
            None => text,
        };
        parts.push(Segment { kind: part.kind, time: part.time, words });
    }
    parts
}

/// `5.0 s`, or `2 h 3 min` from an hour on. If the scenario counts in minutes, that form begins at two minutes.
#[must_use]
pub fn tenths(time: SimDuration, locale: Locale) -> String {
    let tenths = (time + PART_MIN).as_millis() / 100;
    match tenths {
        0 => locale.short_span(time),
        1_200.. if locale.time_unit() > TimeUnit::Seconds => locale.rounded_span(time),
        1..36_000 => say!(locale, "time-seconds", number = format!("{}.{}", tenths / 10, tenths % 10)),
        _ => locale.rounded_span(time),
    }
}

/// What the filter of the scheduler with this name has found, in an operator's words: `host port in use`.
pub(crate) fn ruled_out(filter: &str, locale: Locale) -> String {
    // A filter with another name belongs to a user's placement policy.
    locale
        .find(&format!("ruled-out-{}", filter.replace(' ', "-")))
        .unwrap_or_else(|| say!(locale, "ruled-out-policy"))
}

/// The filter of the scheduler, if the obstacle is that no node is suitable.
pub(crate) fn filter_name(part: &ObstacleTime) -> Option<&'static str> {
    if let Obstacle::NoSuitableNode(refusal) = part.obstacle { Some(refusal.filter.name()) } else { None }
}

/// The time of a recovery that went to one kind of obstacle.
#[derive(Clone, Debug)]
pub(crate) struct Segment {
    pub(crate) kind: ObstacleKind,
    pub(crate) time: SimDuration,
    /// `5.0 s restart delay`
    pub(crate) words: String,
}
