//! At which moments `swarm-sim storm FILE` has tried faults, and at which it has not.
use reports::counted;
use reports::phrases::joined;
use serde_json::{Value, json};
use sim_core::kernel::SimTime;
use storms::around::{PointCoverage, Report, Share, Window, exact_seconds};

/// Sentences on the moments of single faults, and on the crash points.
pub(super) fn sentences(report: &Report) -> Vec<String> {
    let PointCoverage { crashes, commits, task_states, span, while_starting, host_unavailable } =
        report.crash_points;
    let mut sentences = Vec::new();
    if !report.moments.is_empty() {
        let times: Vec<String> = report.moments.iter().copied().map(exact_seconds).collect();
        sentences.push(format!("The single faults began at {}.", joined(&times, "and")));
    }
    if let Some((first, last)) = span {
        let (first, last) = (first.in_seconds(), last.in_seconds());
        let when = if first == last { format!("at {first}") } else { format!("from {first} to {last}") };
        let victims =
            [hits("the leader", commits, "Raft commit"), hits("a task's host", task_states, "task change")];
        let victims: Vec<String> = victims.into_iter().flatten().collect();
        sentences.push(format!("The timed crashes, {when}, hit {}.", victims.join(", and ")));
    }
    if let Some(runs) = report.runs_for_all_points {
        let untried = crashes.all - crashes.tried;
        sentences.push(format!("Not tried: {untried} of the crashes timed to follow a Raft commit or a task change. Trying all takes {runs} runs (--runs)."));
    } else if crashes.tried == 0 && crashes.all > 0 {
        sentences.push("Not tried: crashes timed to follow a Raft commit or a task change, since other crashes already break everything.".to_owned());
    }
    let mut left_out = Vec::new();
    if while_starting > 0 {
        left_out.push("while services first start");
    }
    if host_unavailable > 0 {
        left_out.push("that would overlap the scenario's own fault of a host");
    }
    if !left_out.is_empty() {
        sentences.push(format!("Not tried: crashes {}.", joined(&left_out, "or")));
    }
    sentences
}

/// `the leader after 3 of 7 Raft commits`. None if there are no such changes.
fn hits(victim: &str, Share { tried, all }: Share, change: &str) -> Option<String> {
    (all > 0).then(|| format!("{victim} after {tried} of {}", counted(all as u64, change)))
}

pub(super) fn crash_points_json(points: &PointCoverage) -> Value {
    let share = |share: Share| json!({ "tried": share.tried, "all": share.all });
    json!({
        "crashes": share(points.crashes),
        "commits": share(points.commits),
        "task_changes": share(points.task_states),
        "from_ns": points.span.map(|(first, _)| first.as_nanos()),
        "to_ns": points.span.map(|(_, last)| last.as_nanos()),
        "left_out": points.while_starting + points.host_unavailable,
    })
}

pub(super) fn window_json(window: Window) -> Value {
    json!({
        "from_ns": window.from.as_nanos(),
        "to_ns": window.to.as_nanos(),
        "moments": window.moments,
        "harmful": window.harmful,
        "harmless_before_ns": window.harmless_before.map(SimTime::as_nanos),
        "harmless_after_ns": window.harmless_after.map(SimTime::as_nanos),
        "harmful_elsewhere": window.harmful_elsewhere,
    })
}
