//! Compares the lost and late requests of one source: their numbers, their kinds and their windows.
use std::collections::BTreeSet;

use sim_core::model::FailureCause;

use super::recording::{Event, MeshRecording, Outcome, Source, Window};

/// Requests that were sent at most this far apart are in one window.
const GAP_MS: i64 = 1_000;
/// How far each end of a window may move for each replaced task.
const PER_TASK_MS: i64 = 500;
/// How long the recording machine took to open a port, on average.
const PORT_OPENING_MS: i64 = 300;
/// How much longer its engine took to start after a reboot.
const REBOOT_MS: i64 = 1_500;
/// How much later a health check passed there, because each check took time.
const HEALTHY_MS: i64 = 200;
/// How far the check that finds a sick task may move for the same reason: by one interval.
const SICK_MS: i64 = 2_000;
/// Requests by which any count may differ.
const COUNT_SLACK: u64 = 2;
/// When a port closes, the engine's placeholder socket resets a few connections within this time that would otherwise be
/// refused.
const PLACEHOLDER_MS: u32 = 500;
const PLACEHOLDER_RESETS_MAX: u32 = 4;

/// What became of a request, in the terms that both sides have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Late,
    Refused,
    Unanswered,
    Reset,
    Unresolved,
}

/// Requests of one kind, and when they were sent.
#[derive(Clone, Debug)]
pub(super) struct Span {
    pub(super) kind: Kind,
    /// The node that external requests were sent to.
    pub(super) entry: Option<String>,
    pub(super) first_ms: i64,
    pub(super) last_ms: i64,
    pub(super) count: u64,
}

/// The lost and late requests of one source.
#[derive(Clone, Debug)]
pub(super) struct Losses {
    pub(super) sent: u64,
    pub(super) spans: Vec<Span>,
}

impl Kind {
    pub(super) fn of_cause(cause: FailureCause) -> Kind {
        match cause {
            FailureCause::Refused => Kind::Refused,
            FailureCause::BlackHole | FailureCause::EntryDown | FailureCause::Timeout => Kind::Unanswered,
            FailureCause::Reset => Kind::Reset,
            FailureCause::Unresolved => Kind::Unresolved,
        }
    }

    fn name(self) -> &'static str {
        match self {
            Kind::Late => "late",
            Kind::Refused => "refused",
            Kind::Unanswered => "unanswered",
            Kind::Reset => "reset",
            Kind::Unresolved => "unresolved",
        }
    }
}

impl Losses {
    pub(super) fn recorded(recording: &MeshRecording, source: &Source) -> Losses {
        let requests = &recording.requests[&source.name];
        let is_placeholder = |window: &Window| {
            let mut removals =
                recording.times_of(Event::BackendRemoved).filter(|(_, node)| *node == window.entry);
            !source.keep_alive
                && window.count <= PLACEHOLDER_RESETS_MAX
                && window.took_ms.1 <= PLACEHOLDER_MS
                && removals.any(|(at, _)| at.abs_diff(window.first_ms) <= u64::from(PLACEHOLDER_MS))
        };
        let spans = requests.windows.iter().filter_map(|window| {
            let kind = match window.outcome {
                Outcome::Ok => return None,
                Outcome::Late => Kind::Late,
                Outcome::Refused | Outcome::RefusedLate => Kind::Refused,
                Outcome::Reset if is_placeholder(window) => Kind::Refused,
                Outcome::Reset | Outcome::Closed => Kind::Reset,
                Outcome::ConnectTimeout | Outcome::NoAnswer | Outcome::Unreachable => Kind::Unanswered,
                Outcome::Unresolved => Kind::Unresolved,
            };
            let entry = source.through.as_ref().map(|_| window.entry.clone());
            Some(Span {
                kind,
                entry,
                first_ms: window.first_ms,
                last_ms: window.last_ms,
                count: window.count.into(),
            })
        });
        Losses { sent: requests.sent.into(), spans: spans.collect() }
    }

    pub(super) fn lost(&self) -> u64 {
        total(&self.windows(|span| span.kind != Kind::Late))
    }

    pub(super) fn late(&self) -> u64 {
        total(&self.windows(|span| span.kind == Kind::Late))
    }

    /// Merges some of the spans into windows, in order of time.
    fn windows(&self, is_wanted: impl Fn(&Span) -> bool) -> Vec<Span> {
        let mut spans: Vec<&Span> = self.spans.iter().filter(|span| is_wanted(span)).collect();
        spans.sort_by_key(|span| span.first_ms);
        let mut windows: Vec<Span> = Vec::new();
        for span in spans {
            match windows.last_mut().filter(|window| span.first_ms - window.last_ms <= GAP_MS) {
                Some(window) => {
                    window.last_ms = window.last_ms.max(span.last_ms);
                    window.count += span.count;
                }
                None => windows.push(span.clone()),
            }
        }
        windows
    }
}

fn total(windows: &[Span]) -> u64 {
    windows.iter().map(|window| window.count).sum()
}

/// All differences beyond the tolerances, as sentences.
pub(super) fn differences(
    recorded: &Losses,
    simulated: &Losses,
    source: &Source,
    recording: &MeshRecording,
) -> Vec<String> {
    let tolerance = Tolerance::of(recording);
    let mut found = Vec::new();
    let mut compare = |what: &str, real: u64, replayed: u64, allowed: u64| {
        if real.abs_diff(replayed) > allowed {
            found.push(format!("{what}: recorded {real}, simulated {replayed}, tolerance {allowed}"));
        }
    };
    compare("sent", recorded.sent, simulated.sent, 1);
    let is_lost = |span: &Span| span.kind != Kind::Late;
    let of_all = tolerance.requests(&recorded.windows(is_lost));
    let is_lossless = recorded.lost() == 0 || simulated.lost() == 0;
    let allowed = if is_lossless { 0 } else { of_all.min(recorded.lost() / 2 + COUNT_SLACK) };
    compare("lost", recorded.lost(), simulated.lost(), allowed);
    // What the ends of a window gain or lose can all be of one kind, up to the requests of one second.
    let least = of_all.min(source.rate.into());
    let mut compare_counts = |what: &str, is_wanted: &dyn Fn(&Span) -> bool, least: u64| {
        let (real, replayed) = (recorded.windows(is_wanted), simulated.windows(is_wanted));
        let allowed = tolerance.requests(if real.is_empty() { &replayed } else { &real });
        compare(what, total(&real), total(&replayed), allowed.max(least));
    };
    let spans = || recorded.spans.iter().chain(&simulated.spans);
    let kinds: BTreeSet<Kind> = spans().map(|span| span.kind).collect();
    for kind in &kinds {
        compare_counts(kind.name(), &|span| span.kind == *kind, least);
    }
    let entries: BTreeSet<&String> = spans().filter_map(|span| span.entry.as_ref()).collect();
    for entry in &entries {
        let is_there = |span: &Span| is_lost(span) && span.entry.as_ref() == Some(*entry);
        compare_counts(&format!("lost through {entry}"), &is_there, least / entries.len() as u64);
    }
    for (side, losses, others) in [("recorded", recorded, simulated), ("simulated", simulated, recorded)] {
        for kind in kinds.iter().filter(|kind| **kind != Kind::Late) {
            let counterparts = others.windows(|span| span.kind == *kind);
            for window in losses.windows(|span| span.kind == *kind) {
                let is_minor = window.count * 4 < losses.lost() && tolerance.may_vanish(&window);
                if !is_minor && !tolerance.is_covered(&window, &counterparts) {
                    let Span { first_ms, last_ms, count, .. } = window;
                    found.push(format!(
                        "only {side}: {count} {} from {first_ms} to {last_ms} ms",
                        kind.name()
                    ));
                }
            }
        }
    }
    found.into_iter().map(|difference| format!("{}: {difference}", source.name)).collect()
}

/// How far the times of a run may differ.
struct Tolerance {
    /// When the containers of new tasks started.
    starts_ms: Vec<i64>,
    /// When nodes were switched on again.
    reboots_ms: Vec<i64>,
    /// Times from which everything may be shifted by health checks, and by how much.
    checks_ms: Vec<(i64, i64)>,
}

impl Tolerance {
    fn of(recording: &MeshRecording) -> Self {
        let reboots = recording.steps.iter().filter(|step| step.restart.is_some());
        let sick =
            recording.steps.iter().filter(|step| step.sick_task.is_some()).map(|step| (step.at_ms, SICK_MS));
        Tolerance {
            checks_ms: recording
                .times_of(Event::Healthy)
                .map(|(at, _)| (at, HEALTHY_MS))
                .chain(sick)
                .collect(),
            starts_ms: recording.times_of(Event::ContainerStarted).map(|(at, _)| at).collect(),
            reboots_ms: reboots.map(|step| step.at_ms).collect(),
        }
    }

    /// The allowance for the tasks that started within a period, at least that for one, and for the reboots in it.
    fn during(&self, from_ms: i64, to_ms: i64) -> i64 {
        let count =
            |times: &[i64]| times.iter().map(|at| i64::from((from_ms..=to_ms).contains(at))).sum::<i64>();
        PER_TASK_MS * count(&self.starts_ms).max(1) + REBOOT_MS * count(&self.reboots_ms)
    }

    /// How much longer or shorter a window may be.
    fn length(&self, window: &Span) -> i64 {
        2 * self.during(window.first_ms - GAP_MS, window.last_ms + GAP_MS)
    }

    fn may_vanish(&self, window: &Span) -> bool {
        window.last_ms - window.first_ms <= self.length(window)
    }

    /// The requests that windows gain or lose by being that much longer or shorter.
    fn requests(&self, windows: &[Span]) -> u64 {
        let of_window = |window: &Span| {
            let allowed = self.length(window).unsigned_abs();
            window.count * allowed / window.last_ms.abs_diff(window.first_ms).max(allowed)
        };
        windows.iter().map(of_window).sum::<u64>() + COUNT_SLACK
    }

    /// True if each moment of a window is near one of the others, which are in order of time. Delays add up, so all
    /// earlier tasks count.
    fn is_covered(&self, window: &Span, others: &[Span]) -> bool {
        let shift = |at_ms: i64| {
            let checks = self.checks_ms.iter().filter(|(from_ms, _)| *from_ms <= at_ms + GAP_MS);
            self.during(i64::MIN, at_ms + GAP_MS)
                + PORT_OPENING_MS
                + checks.map(|(_, shift)| shift).sum::<i64>()
        };
        let mut uncovered_from = window.first_ms;
        for other in others {
            if other.first_ms - shift(other.first_ms) <= uncovered_from {
                uncovered_from = uncovered_from.max(other.last_ms + shift(other.last_ms) + 1);
            }
        }
        uncovered_from > window.last_ms
    }
}
