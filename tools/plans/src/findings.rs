//! What a deployment does to the users of the services, and what else an operator should know before it.
mod causes;
mod rules;

use sim_core::kernel::SimDuration;

use crate::advice::{self, Advice};
use crate::plan::{Action, Runs, ServicePlan, replicas};
use crate::trial::{End, NodeReason, Obstacle, RequestLoss, ServiceOutcome};
use crate::words::{count, list, plain, span, spans};

/// Something that an operator should know.
#[derive(Clone, Debug)]
pub struct Finding {
    /// Its kind, for programs: `outage`. Stack files accept it by this word.
    pub code: &'static str,
    /// How bad it is.
    pub level: Level,
    /// The service that it concerns, as the file names it.
    pub service: Option<String>,
    /// True if the stack file accepts it.
    pub is_accepted: bool,
    /// It in one sentence.
    pub text: String,
    /// Why, in further sentences.
    pub reasons: Vec<String>,
    /// Why nodes cannot get a task.
    pub nodes: Vec<NodeReason>,
    /// Its begin and end, counted from the deployment.
    pub times: Option<(SimDuration, SimDuration)>,
    /// The requests that are lost.
    pub requests: Option<RequestLoss>,
    /// What helps, as runs have shown.
    pub advice: Vec<Advice>,
}

/// How bad something is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Good to know.
    Note,
    /// It may hurt.
    Warning,
    /// It hurts.
    Problem,
}

impl Level {
    /// In lower case: `problem`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Level::Note => "note",
            Level::Warning => "warning",
            Level::Problem => "problem",
        }
    }
}

impl Finding {
    pub(crate) fn new(code: &'static str, level: Level, service: Option<&str>, text: String) -> Self {
        Finding {
            code,
            level,
            service: service.map(str::to_owned),
            is_accepted: false,
            text,
            reasons: Vec::new(),
            nodes: Vec::new(),
            times: None,
            requests: None,
            advice: Vec::new(),
        }
    }
}

/// All findings, the worst first.
pub(crate) fn all(runs: &Runs<'_>, services: &[ServicePlan], is_new: bool) -> Vec<Finding> {
    let mut findings = Vec::new();
    findings.extend(refusal(runs));
    for service in services {
        let full = full_name(runs, &service.name);
        let seen: Vec<&ServiceOutcome> = runs.of(&full).collect();
        findings.extend(ending(runs, service, &seen));
        findings.extend(loss(runs, service, &seen));
        findings.extend(rules::of_service(runs, service, &seen));
    }
    findings.extend(rules::of_stack(runs, services, is_new));
    for finding in &mut findings {
        let service = finding.service.as_deref().unwrap_or_default();
        finding.is_accepted = runs.prepared.accepts(service, finding.code);
    }
    findings.sort_by_key(|finding| (finding.is_accepted, std::cmp::Reverse(finding.level)));
    // What several findings share is told once.
    let mut told: Vec<String> = Vec::new();
    for finding in &mut findings {
        finding.reasons.retain(|reason| !told.contains(reason));
        told.extend(finding.reasons.iter().cloned());
    }
    findings
}

/// The name of a service in the cluster.
pub(crate) fn full_name(runs: &Runs<'_>, service: &str) -> String {
    format!("{}_{service}", runs.prepared.deploy.stack)
}

/// ` in 3 of 20 runs`, or nothing if it was so in all of them.
pub(crate) fn how_often(times: usize, runs: usize) -> String {
    if times == runs { String::new() } else { format!(" in {times} of {runs} runs") }
}

/// Docker gives up.
fn refusal(runs: &Runs<'_>) -> Option<Finding> {
    let refused: Vec<_> = runs.outcomes.iter().filter_map(|outcome| outcome.refusal.as_ref()).collect();
    let first = refused.first()?;
    let often = how_often(refused.len(), runs.outcomes.len());
    let error = match first.error.split_once(": Error response from daemon: ") {
        Some((what, why)) => format!("{what}: {}", why.split_once(" desc = ").map_or(why, |(_, why)| why)),
        None => first.error.clone(),
    };
    let text = format!("Docker refuses the deployment{often}: {}.", plain(error.trim_end_matches('.')));
    let mut finding = Finding::new("refused", Level::Problem, None, text);
    finding.reasons.push(done_by_then(&first.steps));
    finding.reasons.extend(remedy(&first.error).map(|remedy| format!("To avoid it, {remedy}.")));
    Some(finding)
}

/// What to do about an error of docker that does not say it.
pub(crate) fn remedy(error: &str) -> Option<&'static str> {
    let is_constraint = error.contains("constraint expected one operator from ==, !=");
    is_constraint.then_some("write constraints such as `node.role == manager`, with two equals signs")
}

/// What docker has done before it gives up. The last line announces what was refused.
fn done_by_then(steps: &[String]) -> String {
    let done = &steps[..steps.len().saturating_sub(1)];
    let number = |start: &str| done.iter().filter(|step| step.starts_with(start)).count() as u64;
    let parts = [
        ("removed", number("Removing service "), "service"),
        ("created", number("Creating network "), "network"),
        ("created", number("Creating service "), "service"),
        ("updated", number("Updating service "), "service"),
    ];
    let parts = parts.into_iter().filter(|(_, times, _)| *times > 0);
    let parts: Vec<String> =
        parts.map(|(verb, times, thing)| format!("{verb} {}", count(times, thing))).collect();
    match parts.is_empty() {
        true => "Nothing has changed by then.".to_owned(),
        false => format!("By then it has {}. The rest stays as it is.", list(&parts)),
    }
}

/// A service does not get all its tasks.
fn ending(runs: &Runs<'_>, service: &ServicePlan, seen: &[&ServiceOutcome]) -> Option<Finding> {
    let bad: Vec<&&ServiceOutcome> = seen.iter().filter(|one| one.end != End::Settled).collect();
    let first = bad.first()?;
    let name = &service.name;
    let often = how_often(bad.len(), seen.len());
    let is_update = service.before() > 0;
    let answers = match (first.fewest, service.before()) {
        (_, 0) | (0, _) => String::new(),
        (fewest, all) if fewest >= all => " All its tasks go on running.".to_owned(),
        (fewest, all) => format!(" {fewest} of {all} tasks go on running."),
    };
    let problem = |code, text: String| Finding::new(code, Level::Problem, Some(name), text);
    let mut finding = match &first.end {
        End::Settled => return None,
        End::Paused => {
            let text = format!("The update of {name} pauses{often} and waits for you.{answers}");
            problem("paused", text)
        }
        End::RolledBack => {
            let text = format!("The update of {name} fails{often} and is rolled back.");
            let mut finding = problem("rolled-back", text);
            finding.reasons.push("The command reports success all the same.".to_owned());
            finding
        }
        End::Failing(error) => {
            let text = format!("The new tasks of {name} end again and again.");
            let mut finding = problem("never-converges", text);
            finding.reasons.push(format!("Docker says: {}.", plain(error)));
            if is_update {
                finding.reasons.push("The update is complete by then, so nothing is rolled back.".to_owned());
            }
            finding
        }
        End::Stuck(obstacle) => {
            let text = match is_update && service.fields.iter().any(|field| field.replaces_tasks) {
                true => format!("The update of {name} never ends{often}.{answers}"),
                false => format!("{name} never gets all its tasks{often}: {}.", tasks_of(first)),
            };
            let mut finding = problem("never-converges", text);
            finding.reasons.push(causes::of_obstacle(obstacle, first));
            finding.nodes.clone_from(&obstacle.nodes);
            finding
        }
    };
    if let End::Stuck(Obstacle { waits_for_node: true, .. }) = first.end {
        finding.advice = advice::against_obstacle(runs, &full_name(runs, name), first);
    }
    Some(finding)
}

/// `1 of 3 run`.
fn tasks_of(seen: &ServiceOutcome) -> String {
    let running = seen.kept + seen.replaced + seen.new;
    match seen.after.as_deref().and_then(replicas) {
        Some(all) => format!("{running} of {all} run"),
        None => format!("{} run", count(running, "task")),
    }
}

/// Users of a service get no answer, or none of its tasks runs.
fn loss(runs: &Runs<'_>, service: &ServicePlan, seen: &[&ServiceOutcome]) -> Option<Finding> {
    let wants_none = seen.iter().any(|one| one.after.as_deref().and_then(replicas) == Some(0));
    if wants_none || matches!(service.action, Action::Create | Action::Remove | Action::Orphan) {
        return None;
    }
    let name = &service.name;
    let silence = |one: &&&ServiceOutcome| advice::silence(one);
    let silent: Vec<&&ServiceOutcome> = seen.iter().filter(|one| !silence(one).is_zero()).collect();
    if let Some(worst) = silent.iter().max_by_key(|one| silence(one)) {
        let often = how_often(silent.len(), seen.len());
        let shortest = silent.iter().map(silence).min().unwrap_or_default();
        let is_lasting = worst.requests.as_ref().map_or(worst.is_down, |requests| requests.is_lasting);
        let what = match worst.requests {
            Some(_) => format!("{name} does not answer"),
            None => format!("No task of {name} runs"),
        };
        let from = match (&worst.requests, worst.down) {
            (_, Some((from, _))) => from,
            (Some(requests), None) => requests.span.0,
            (None, None) => SimDuration::ZERO,
        };
        let text = match is_lasting {
            true => format!("{what} from {} on, without end{often}.", span(from)),
            false => format!("{what} for {}{often}.", spans(shortest, silence(worst))),
        };
        let mut finding = Finding::new("outage", Level::Problem, Some(name), text);
        finding.reasons = causes::of_outage(runs, service, worst);
        finding.times = Some((from, from + silence(worst)));
        finding.requests.clone_from(&worst.requests);
        finding.advice = advice::against_loss(runs, &full_name(runs, name), seen);
        if finding.advice.is_empty() && !is_lasting {
            let accept = "If that is meant, write `x-swarm-sim: {accept: [outage]}` in the service.";
            finding.reasons.push(accept.to_owned());
        }
        return Some(finding);
    }
    let lost = |one: &&&ServiceOutcome| one.requests.as_ref().map_or(0, |requests| requests.lost);
    let hurts = |one: &&&ServiceOutcome| one.requests.as_ref().is_some_and(|requests| !requests.is_small());
    let losing: Vec<&&ServiceOutcome> = seen.iter().filter(hurts).collect();
    let worst = losing.iter().max_by_key(|one| lost(one))?;
    let requests = worst.requests.as_ref()?;
    let often = how_often(losing.len(), seen.len());
    let share = (requests.lost * 100).div_ceil(requests.sent.max(1));
    let (from, to) = requests.span;
    let text = match requests.is_lasting {
        true => format!(
            "{share} % of the requests to {name} are lost from {} on, without end{often}.",
            span(from)
        ),
        false => {
            format!("{share} % of the requests to {name} are lost for {}{often}.", span(requests.length()))
        }
    };
    let mut finding = Finding::new("requests-lost", Level::Warning, Some(name), text);
    finding.reasons = causes::of_loss(worst);
    finding.times = Some((from, to));
    finding.requests = Some(requests.clone());
    finding.advice = advice::against_loss(runs, &full_name(runs, name), seen);
    Some(finding)
}
