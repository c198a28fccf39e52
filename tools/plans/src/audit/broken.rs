//! What does not work although nothing has happened.
use from_stack::specs::existing;
use from_stack::trial::exits::unseen_kill;
use from_stack::words::{Names, grouped, plain};
use reports::plural;
use serde_json::json;
use sim_core::kernel::{SortIndirect, SortedSet};
use sim_core::metrics::obstacles::Breakdown;
use sim_core::model::obstacle::ObstacleKind;

use super::dead::{Symptom, TaskFailure};
use super::model::{Model, Site};
use super::settings::SettingsProblem;
use super::{Risk, RiskCase, RiskFix, room, scenario, trial};
use crate::doctor::{Diagnosis, Repair, Topic};
use crate::findings::causes::{UNHEALTHY, of_unseen_kill};
use crate::findings::{Finding, Level, risks};
use crate::fixes::untried_repair;

const REFUSED: &str = "refused";

/// The risks for stacks that docker refuses, services without tasks, and mistakes in settings. A mistake that makes tasks fail is
/// added to the risk of those tasks, which may be among the `diagnosed` ones.
pub(super) fn risks(model: &Model, diagnosed: &mut [Risk]) -> Vec<Risk> {
    let mut risks = Vec::new();
    for (stack, reason) in &model.input.refused {
        risks.push(refused_stack(model, stack, reason));
    }
    let mut by_failure = grouped(model.dead.iter().map(|(name, failure)| (failure, name)));
    by_failure.sort_indirect();
    for (failure, names) in &by_failure {
        risks.push(services_without_tasks(model, failure, names));
    }
    let mut problems = Vec::new();
    for problem in &model.unreachable {
        let mut failing = diagnosed
            .iter_mut()
            .chain(&mut risks)
            .filter(|risk| risk.code == risks::TASKS_FAIL.code && risk.level == Level::Problem);
        let Some(risk) = failing.find(|risk| problem.explains_failure_of(&risk.services)) else {
            problems.push(problem);
            continue;
        };
        for sentence in std::iter::once(&problem.finding.text).chain(&problem.finding.reasons) {
            risk.cause.push_str(&format!(" {sentence}"));
        }
    }
    let mut by_kind =
        grouped(problems.into_iter().map(|problem| ((problem.finding.code, problem.finding.level), problem)));
    by_kind.sort_indirect_by_key(|(kind, _)| *kind);
    for (_, problems) in &by_kind {
        risks.push(misconfigured_services(model, problems));
    }
    risks
}

/// A risk for each diagnosis that `doctor` has made of the dump.
pub(super) fn diagnoses(model: &Model) -> Vec<Risk> {
    model.input.diagnoses.iter().map(|diagnosis| diagnosed_risk(model, diagnosis)).collect()
}

fn diagnosed_risk(model: &Model, diagnosis: &Diagnosis) -> Risk {
    // The codes of services without tasks are older than the diagnoses.
    let code = [(Topic::FailingTasks, risks::TASKS_FAIL.code), (Topic::WaitingTasks, risks::NO_NODE.code)]
        .into_iter()
        .find(|(topic, _)| *topic == diagnosis.topic)
        .map_or(diagnosis.code, |(_, code)| code);
    let opening = if diagnosis.level == Level::Problem { "Broken already" } else { "Now" };
    let text = format!("{opening}: {}", diagnosis.text);
    let is_of_data = diagnosis.topic == Topic::Data;

    let mut cases = Vec::new();
    let mut expectations = Vec::new();
    for name in &diagnosis.services {
        let service = model.services.get(name);
        let is_down = service.is_none_or(|service| service.hosts.is_empty());
        let harm = match (is_of_data, is_down) {
            (true, _) => "data-lost",
            (false, true) => "down",
            (false, false) => "errors",
        };
        cases.push(RiskCase {
            harm,
            hosts: diagnosis.nodes.clone(),
            ..down_case(name, Vec::new(), text.clone())
        });
        if service.is_some() && is_down {
            expectations
                .push(json!({ "at": format!("{}s", model.settled_at), "service": name, "running": 0 }));
        }
    }
    let scenario = scenario::without_event(model, code, &text, Vec::new(), &expectations);
    let cause = diagnosed_cause(diagnosis);
    let mut risk = Risk {
        level: diagnosis.level,
        is_of_data,
        ..problem_without_fix(scenario, model, code, text, cause, cases)
    };
    if let Some(repair) = diagnosis.repairs.first() {
        risk.fix = tried_fix(repair);
        let commands = repair.commands.iter().map(|command| format!(" `{command}`")).collect::<String>();
        risk.why_no_fix =
            if risk.fix.is_some() { String::new() } else { format!("Not tried: {}{commands}", repair.text) };
    }
    risk
}

/// The evidence, the possible causes and the notes of a diagnosis as one paragraph.
fn diagnosed_cause(diagnosis: &Diagnosis) -> String {
    let causes: Vec<&str> = diagnosis.causes.iter().map(|cause| &*cause.text).collect();
    let introduction =
        if causes.len() > 1 { "Possible causes, which `swarm-sim doctor` helps to tell apart: " } else { "" };
    let mut paragraph = format!("{}. {introduction}{}", diagnosis.evidence.join(". "), causes.join(" "));
    paragraph.extend(diagnosis.notes.iter().map(|note| format!(" {note}")));
    paragraph
}

/// A repair by `doctor` as the fix of a risk. None if it was not tried.
fn tried_fix(repair: &Repair) -> Option<RiskFix> {
    let result = repair.tried.as_ref()?;
    let assumed = repair.assumption.as_ref().map(|clause| format!(", assuming {clause}")).unwrap_or_default();
    let text = repair.text[..1].to_lowercase() + repair.text[1..].trim_end_matches('.');
    Some(RiskFix {
        text_outside_audit: text.clone(),
        text,
        remains: format!("{result}{assumed}"),
        commands: repair.commands.clone(),
        tried: Vec::new(),
    })
}

/// Sentences about what is left out because it does not work in the simulation, and may well in reality.
pub(super) fn caveats(model: &Model) -> Vec<String> {
    let names = model.names();
    let is_explained = |site: &Site| model.unreachable.iter().any(|problem| site.confirms(&problem.finding));
    let unexplained_sites: SortedSet<String> =
        model.broken_sites.iter().filter(|site| !is_explained(site)).map(Site::name).collect();
    let placed: Vec<&String> =
        model.input.without_tasks.iter().filter(|name| model.is_judged(name)).collect();
    let cluster = if model.is_assumed { "on the assumed cluster" } else { "in the simulation" };
    let unseen_kills = existing(&model.setup)
        .map(|create| &create.spec)
        .filter(|spec| model.is_judged(&spec.annotations.name));
    let unseen_kills = unseen_kills.filter_map(|spec| {
        Some(of_unseen_kill(names.of(&spec.annotations.name), unseen_kill(&model.setup, spec)?))
    });
    let sentences = [
        names
            .any(model.input.broken_services())
            .map(|list| format!("Not tried against faults until repaired: {list}.")),
        unseen_kills.reduce(|all, next| format!("{all} {next}")),
        names.any(&placed).map(|list| {
            format!("The dump has no running task of {list}, so the nodes for that are assumed.")
        }),
        names.any(&model.idle).map(|list| format!("Left out, because no task runs {cluster}: {list}.")),
        names
            .any(&model.repeating)
            .map(|list| format!("Left out, because tasks exit with code 0 and are restarted: {list}.")),
        Names(None)
            .any(&unexplained_sites)
            .map(|list| format!("Left out, because requests fail {cluster} from the start: {list}.")),
        Names(None)
            .any(routes_without_requests(model))
            .map(|list| format!("No requests were sent to {list}: the rule or the proxy is not simulated.")),
    ];
    sentences.into_iter().flatten().collect()
}

/// The routes of judged services to which no requests were sent, each as `shop.example of web`. Empty for a cluster
/// that is too large for any requests.
fn routes_without_requests(model: &Model) -> SortedSet<String> {
    let sites = model.sites.iter().chain(&model.broken_sites);
    let requested: SortedSet<(String, String)> =
        sites.map(|site| (site.service.clone(), site.name())).collect();
    let mut routes = SortedSet::new();
    for (service, host_names) in &model.routes {
        // One host name stands for all of a route.
        let is_requested = host_names.iter().any(|name| requested.contains(&(service.clone(), name.clone())));
        let has_row =
            model.unreachable.iter().any(|problem| problem.finding.service.as_ref() == Some(service));
        if model.is_judged(service) && !is_requested && !has_row && !model.is_large {
            routes.insert(format!("{} of {}", host_names[0], model.names().of(service)));
        }
    }
    routes
}

/// Updates `services` on a fork, and reports the ones whose new task finds no node. None if all updates end.
pub(super) fn hanging_updates(model: &Model, services: Vec<String>) -> Option<Risk> {
    if services.is_empty() {
        return None;
    }
    let (hanging, outcome) = room::hanging_updates(model, &model.base, services);
    let first = hanging.first()?;
    let text = |style: Names<'_>, names: &[&String]| {
        format!(
            "If {} {} updated, the update hangs.",
            style.list(names),
            plural(names.len() as u64, "is", "are")
        )
    };
    let case = |name: &String| RiskCase {
        event: "update",
        harm: "update-hangs",
        obstacle: Some(ObstacleKind::NoSuitableNode),
        ..down_case(name, Vec::new(), text(model.names(), &[name]))
    };
    let names: Vec<&String> = hanging.iter().collect();
    let is_assumed = names.iter().any(|name| model.input.assumes_nodes_of(&model.services[*name].spec));
    let starts_first = names.iter().all(|name| model.services[*name].starts_first());
    let cause = format!(
        "{} node can take the new task{}.",
        if starts_first { "With start-first, the old task keeps its place, and no" } else { "No" },
        if is_assumed { " (on the assumed nodes)" } else { "" }
    );
    let alternative =
        if starts_first { ", or use order: stop-first, which takes each replica down first" } else { "" };
    let code = risks::UPDATE_HANGS.code;
    let scenario =
        scenario::of_hanging_update(model, code, &plain(&text(Names(None), &[first])), &outcome, first);
    Some(Risk {
        level: Level::Warning,
        why_no_fix: format!("Not tried: add a node that can take the task{alternative}."),
        ..problem_without_fix(
            scenario,
            model,
            code,
            text(model.names(), &names),
            cause,
            hanging.iter().map(case).collect(),
        )
    })
}

/// The risk for a stack that cannot be deployed.
fn refused_stack(model: &Model, stack: &str, reason: &str) -> Risk {
    let text = format!("Broken already: docker refuses the stack {stack}, which the audit leaves out.");
    let cases = vec![RiskCase { service: None, ..down_case(stack, Vec::new(), text.clone()) }];
    let cause = format!("Docker says: {}.", reason.trim_end_matches('.'));
    let scenario = scenario::without_event(model, REFUSED, &plain(&text), Vec::new(), &[]);
    problem_without_fix(scenario, model, REFUSED, text, cause, cases)
}

/// The risk for services that all have the same failure.
fn services_without_tasks(model: &Model, failure: &TaskFailure, names: &[&String]) -> Risk {
    let (code, singular_claim, plural_claim, explanation) = match failure.symptom {
        Symptom::Wait => (risks::NO_NODE.code, "has no task", "have no task", "The task is pending"),
        Symptom::Fail => (risks::TASKS_FAIL.code, "has no task", "have no task", "New tasks fail"),
        Symptom::Loop => (
            risks::TASKS_FAIL.code,
            "has no task that lasts",
            "have no task that lasts",
            "New tasks fail, in a crash loop",
        ),
        Symptom::Crash => {
            (risks::TASKS_FAIL.code, "is in a crash loop", "are in a crash loop", "New tasks fail")
        }
        Symptom::Complete => {
            (risks::TASKS_FAIL.code, "keeps exiting", "keep exiting", "New tasks exit with code 0")
        }
        Symptom::Unhealthy => {
            (risks::TASKS_FAIL.code, "fails its health check", "fail their health checks", UNHEALTHY)
        }
    };
    let text = |style: Names<'_>, names: &[&String]| {
        format!(
            "Broken already: {} {}.",
            style.list(names),
            plural(names.len() as u64, singular_claim, plural_claim)
        )
    };
    let mut cases = Vec::new();
    for name in names {
        let obstacle = model.obstacles.get(*name).map(|remaining| remaining.kind);
        cases.push(RiskCase { obstacle, ..down_case(name, Vec::new(), text(model.names(), &[*name])) });
    }
    let [now, end] = [model.settled_at, model.watched_until].map(|second| format!("{second}s"));
    let expectation = match model.services[names[0]].hosts.len() {
        0 => json!({ "at": now, "service": names[0], "running": 0 }),
        task_count => {
            json!({ "sometimes": [now, end], "service": names[0], "running": { "max": task_count - 1 } })
        }
    };
    let cause = match failure.error.as_str() {
        "" if failure.symptom == Symptom::Unhealthy => explanation.to_owned(),
        "" if failure.symptom == Symptom::Complete => {
            format!("{explanation}, and are restarted again and again.")
        }
        "" => format!("{explanation}. `docker service ps --no-trunc` shows the error."),
        error => format!("{explanation}: {error}."),
    };
    let cause = failure.kill.iter().chain(&failure.end).fold(cause, |cause, more| format!("{cause} {more}"));
    let about = plain(&text(Names(None), &names[..1]));
    let scenario = scenario::without_event(model, code, &about, Vec::new(), &[expectation]);
    let mut risk = problem_without_fix(scenario, model, code, text(model.names(), names), cause, cases);
    let has_data = names.iter().any(|name| model.services[*name].has_data);
    if let Some(repair) = model
        .obstacles
        .get(names[0])
        .and_then(|remaining| untried_repair(remaining.obstacle, names[0], has_data))
    {
        risk.why_no_fix = repair;
    }
    risk
}

/// The risk for problems of one kind and level in the settings. They come from rules. A problem that
/// failed requests confirm is named first.
fn misconfigured_services(model: &Model, problems: &[&SettingsProblem]) -> Risk {
    let confirming_site = |finding: &Finding| model.broken_sites.iter().find(|site| site.confirms(finding));
    let confirmed = problems.iter().find(|problem| confirming_site(&problem.finding).is_some());
    let SettingsProblem { finding: first, text_with_full_names } = confirmed.unwrap_or(&problems[0]);
    let others =
        problems.iter().map(|problem| &problem.finding).filter(|finding| !std::ptr::eq(*finding, first));
    let cases = std::iter::once(first).chain(others).map(|finding| {
        let sites = model.broken_sites.iter().filter(|site| site.confirms(finding)).map(Site::name).collect();
        down_case(finding.service.as_deref().unwrap_or_default(), sites, finding.text.clone())
    });
    let cases: Vec<RiskCase> = cases.collect();
    let start = model.settled_at;
    let seconds = trial::probe_time(model).as_secs();
    let (mut cause, timeline, expectations) = match confirming_site(first) {
        Some(site) => (
            format!("Requests to {} fail in the simulation.", site.name()),
            vec![scenario::traffic(site, &model.services[&site.entry].hosts, start, seconds)],
            vec![
                json!({ "at": format!("{}s", start + seconds), "traffic": site.source, "failed": { "min": 1 } }),
            ],
        ),
        None => ("The settings show it; no request confirms it.".to_owned(), Vec::new(), Vec::new()),
    };
    let (of_same_service, others): (Vec<_>, Vec<_>) =
        cases[1..].iter().partition(|case| case.service == first.service);
    cause.extend(of_same_service.iter().map(|case| format!(" Also: {}", case.text)));
    let others = model.names().any(others.iter().flat_map(|case| &case.service).collect::<SortedSet<_>>());
    cause.extend(others.map(|others| format!(" There is a mistake of this kind in {others}, too.")));
    let text = format!("Broken already: {}", first.text);
    let why_no_fix = match first.reasons.as_slice() {
        [] => "No fix tried.".to_owned(),
        reasons => format!("Not tried: {}", reasons.join(" ")),
    };
    let scenario =
        scenario::without_event(model, first.code, &plain(text_with_full_names), timeline, &expectations);
    Risk {
        level: first.level,
        at: first.at.clone(),
        why_no_fix,
        ..problem_without_fix(scenario, model, first.code, text, cause, cases)
    }
}

/// The case of a service that is down without any event, until an operator acts.
pub(super) fn down_case(service: &str, sites: Vec<String>, text: String) -> RiskCase {
    RiskCase {
        event: "none",
        lacks_registry: false,
        hosts: Vec::new(),
        zone: None,
        service: Some(service.to_owned()),
        harm: "down",
        seconds: None,
        seconds_range: None,
        seeds: 1,
        harmful_seeds: 1,
        downtime: None,
        obstacle: None,
        breakdown: Breakdown::default(),
        is_unfinished: false,
        is_on_leader: false,
        until: Some("operator"),
        is_until_assumed: false,
        sites,
        text,
    }
}

/// A risk at the level of a problem, about the services of `cases`. Callers override what differs.
pub(super) fn problem_without_fix(
    scenario: String,
    model: &Model,
    code: &'static str,
    text: String,
    cause: String,
    cases: Vec<RiskCase>,
) -> Risk {
    let services: SortedSet<String> = cases.iter().flat_map(|case| case.service.clone()).collect();
    let is_noticed = |name| model.services.get(name).is_some_and(|service| service.is_noticed);
    Risk {
        code,
        level: Level::Problem,
        is_of_data: false,
        is_inherent: false,
        inherent: None,
        is_minor: false,
        assumption: None,
        at: None,
        is_accepted: code != REFUSED && model.input.accepted.has_all(&services, code),
        is_noticed: services.iter().any(is_noticed),
        is_need_assumed: model.is_need_assumed(services.iter().map(String::as_str)),
        services: services.into_iter().collect(),
        scenario,
        text,
        cause,
        fix: None,
        why_no_fix: "No fix tried.".to_owned(),
        cases,
        file_name: String::new(),
    }
}
