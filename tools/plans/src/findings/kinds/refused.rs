//! Docker gives up.
use reports::counted;
use sim_core::model::details::{self, ObjectChange};

use crate::findings::{Kind, Level, ReportedFinding, Topic, how_often};
use crate::plan::Runs;
use crate::trial::Refusal;
use crate::words::{key, plain};

pub(crate) const KIND: Kind = Kind {
    code: "refused",
    level: Level::Problem,
    topic: Topic::Refusal,
    meaning: "docker gives up; the plan says what it has changed by then",
    find: |evidence| refusal(evidence.runs).into_iter().collect(),
};

fn refusal(runs: &Runs<'_>) -> Option<ReportedFinding> {
    let refusals: Vec<&Refusal> =
        runs.outcomes.iter().filter_map(|outcome| outcome.refusal.as_ref()).collect();
    // Docker takes the services in a random order. The run in which it gets furthest leaves the most behind.
    let steps = |refusal: &Refusal| if let Refusal::Errors { done, .. } = refusal { done.len() } else { 0 };
    let first = refusals.iter().min_by_key(|refusal| std::cmp::Reverse(steps(refusal)))?;
    let often = how_often(refusals.len(), runs.outcomes.len());
    let text =
        format!("Docker refuses the deployment{often}: {}.", plain(first.to_string().trim_end_matches('.')));
    let mut finding = KIND.finding(None, text);
    if let Refusal::Errors { errors, done } = first {
        if let Some(attempt) = errors.iter().find_map(|error| error.attempt.as_ref()) {
            let section = format!("{}s", attempt.kind);
            finding = finding.at_keys(&[&section, key(&runs.prepared.deploy.stack, &attempt.name)]);
        }
        finding.reasons.push(done_by_then(done));
    }
    finding.reasons.extend(first.remedy().map(|remedy| format!("To avoid it, {remedy}.")));
    Some(finding)
}

/// What docker has done before it gives up, in the order of its first step of each kind.
fn done_by_then(done: &[ObjectChange]) -> String {
    let mut parts = Vec::new();
    for (index, step) in done.iter().enumerate() {
        let is_same = |other: &&ObjectChange| (other.action, other.kind) == (step.action, step.kind);
        if done[..index].iter().any(|earlier| is_same(&earlier)) {
            continue;
        }
        let verb = match step.action {
            details::Action::Create => "created",
            details::Action::Update => "updated",
            details::Action::Remove => "removed",
            _ => "changed",
        };
        parts.push(format!(
            "{verb} {}",
            counted(done.iter().filter(is_same).count() as u64, &step.kind.to_string())
        ));
    }
    match parts.split_last() {
        None => "Nothing has changed by then.".to_owned(),
        Some((only, [])) => format!("By then it has {only}. The rest stays as it is."),
        Some((last, others)) => {
            format!("By then it has {} and {last}. The rest stays as it is.", others.join(", "))
        }
    }
}
