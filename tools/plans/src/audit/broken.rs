//! What does not work although nothing has happened.
use std::collections::BTreeSet;

use reports::plural;
use serde_json::json;

use super::dead::{Death, Symptom};
use super::model::{Model, Site};
use super::{Risk, RiskCase, RiskFix, room, scenario, trial};
use crate::doctor::{Diagnosis, Repair, Topic};
use crate::findings::causes::{UNHEALTHY, of_unseen_kill};
use crate::findings::{Level, ReportedFinding};
use crate::specs::existing;
use crate::trial::exits::unseen_kill;
use crate::words::{Names, grouped, plain};

pub(super) fn risks(model: &Model) -> Vec<Risk> {
    let mut by_code = grouped(model.unreachable.iter().map(|own| ((own.0.code, own.0.level), own)));
    by_code.sort_by_key(|(kind, _)| *kind);
    let mut by_death = grouped(model.dead.iter().map(|(name, death)| (death, name)));
    by_death.sort();
    let refused = model.input.refused.iter().map(|(stack, reason)| refused(model, stack, reason));
    let dead = by_death.iter().map(|(death, names)| dead(model, death, names));
    refused.chain(dead).chain(by_code.iter().map(|(_, findings)| unreachable(model, findings))).collect()
}

/// What `doctor` finds in the dump.
pub(super) fn diagnoses(model: &Model) -> Vec<Risk> {
    let row = |own: &Diagnosis| {
        // The codes of services without tasks are older than the diagnoses.
        let code = [(Topic::FailingTasks, "tasks-fail"), (Topic::WaitingTasks, "no-node")]
            .into_iter()
            .find(|(topic, _)| *topic == own.topic)
            .map_or(own.code, |(_, code)| code);
        let (text, is_of_data) = (
            format!("{}: {}", if own.level == Level::Problem { "Broken already" } else { "Now" }, own.text),
            own.topic == Topic::Data,
        );
        let causes: Vec<&str> = own.causes.iter().map(|cause| &*cause.text).collect();
        let possible = if causes.len() > 1 {
            "Possible causes, which `swarm-sim doctor` helps to tell apart: "
        } else {
            ""
        };
        let cause = format!("{}. {possible}{}", own.evidence.join(". "), causes.join(" "));
        let cause = own.notes.iter().fold(cause, |cause, note| format!("{cause} {note}"));
        let is_down = |name: &String| model.services.get(name).is_none_or(|service| service.hosts.is_empty());
        let harm = |name| {
            if is_of_data {
                "data-lost"
            } else if is_down(name) {
                "down"
            } else {
                "errors"
            }
        };
        let cases = own
            .services
            .iter()
            .map(|name| RiskCase {
                harm: harm(name),
                hosts: own.nodes.clone(),
                ..case(name, Vec::new(), text.clone())
            })
            .collect();
        let expectations = own
            .services
            .iter()
            .filter(|name| model.services.contains_key(*name) && is_down(name))
            .map(|name| json!({ "at": format!("{}s", model.settled_at), "service": name, "running": 0 }));
        let scenario = scenario::as_it_is(model, code, &text, Vec::new(), &expectations.collect::<Vec<_>>());
        let mut risk =
            Risk { level: own.level, is_of_data, ..risk(scenario, model, code, (text, cause), cases) };
        if let Some(Repair { text, commands, assumption, tried }) = own.repairs.first() {
            let assumed =
                assumption.as_ref().map(|clause| format!(", assuming {clause}")).unwrap_or_default();
            risk.fix = tried.as_ref().map(|tried| RiskFix {
                text: text[..1].to_lowercase() + text[1..].trim_end_matches('.'),
                remains: format!("{tried}{assumed}"),
                commands: commands.clone(),
            });
            risk.why_no_fix = if risk.fix.is_some() { String::new() } else { format!("Not tried: {text}") };
        }
        risk
    };
    model.input.diagnoses.iter().map(row).collect()
}

/// Sentences about what is left out because it does not work in the simulation, and may well in reality.
pub(super) fn caveats(model: &Model) -> Vec<String> {
    let names = model.names();
    let is_explained = |site: &Site| model.unreachable.iter().any(|own| site.confirms(&own.0));
    let silent: BTreeSet<String> =
        model.silent_sites.iter().filter(|site| !is_explained(site)).map(Site::name).collect();
    let is_judged = |name: &String| model.services.get(name).is_some_and(|service| service.is_judged);
    let placed: Vec<&String> = model.input.without_tasks.iter().filter(|name| is_judged(name)).collect();
    let sites = model.sites.iter().chain(&model.silent_sites);
    let asked: BTreeSet<(String, String)> = sites.map(|site| (site.service.clone(), site.name())).collect();
    // One host name stands for all of a route.
    let unasked = model.routes.iter().filter(|(service, names)| {
        let is_asked = names.iter().any(|name| asked.contains(&(service.clone(), name.clone())));
        is_judged(service) && !is_asked && !model.setup.without_gossip
    });
    let unasked: BTreeSet<String> =
        unasked.map(|(service, routes)| format!("{} of {}", routes[0], names.of(service))).collect();
    let cluster = if model.is_assumed { "on the assumed cluster" } else { "in the simulation" };
    let unseen_kills =
        existing(&model.setup).map(|create| &create.spec).filter(|spec| is_judged(&spec.annotations.name));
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
            .any(&silent)
            .map(|list| format!("Left out, because requests fail {cluster} from the start: {list}.")),
        Names(None)
            .any(&unasked)
            .map(|list| format!("No requests were sent to {list}: the rule or the proxy is not simulated.")),
    ];
    sentences.into_iter().flatten().collect()
}

/// The row of those of these services whose update finds no node.
pub(super) fn hanging_updates(model: &Model, services: Vec<String>) -> Option<Risk> {
    services.first()?;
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
        ..case(name, Vec::new(), text(model.names(), &[name]))
    };
    let names: Vec<&String> = hanging.iter().collect();
    let is_assumed = names.iter().any(|name| model.input.assumes_nodes_of(&model.services[*name].spec));
    let starts_first = names.iter().all(|name| model.services[*name].starts_first());
    let cause = format!(
        "{} node can take the new task{}.",
        if starts_first { "With start-first, the old task keeps its place, and no" } else { "No" },
        if is_assumed { " (on the assumed nodes)" } else { "" }
    );
    let or =
        if starts_first { ", or use order: stop-first, which takes each replica down first" } else { "" };
    let code = "update-hangs";
    let scenario =
        scenario::of_hanging_update(model, (code, &plain(&text(Names(None), &[first]))), &outcome, first);
    Some(Risk {
        level: Level::Warning,
        why_no_fix: format!("Not tried: add a node that can take the task{or}."),
        ..risk(
            scenario,
            model,
            code,
            (text(model.names(), &names), cause),
            hanging.iter().map(case).collect(),
        )
    })
}

/// A stack that cannot be deployed.
fn refused(model: &Model, stack: &str, reason: &str) -> Risk {
    let text = format!("Broken already: docker refuses the stack {stack}, which the audit leaves out.");
    let cases = vec![RiskCase { service: None, ..case(stack, Vec::new(), text.clone()) }];
    let cause = format!("Docker says: {}.", reason.trim_end_matches('.'));
    let scenario = scenario::as_it_is(model, "refused", &plain(&text), Vec::new(), &[]);
    risk(scenario, model, "refused", (text, cause), cases)
}

/// The services that have no task for one reason.
fn dead(model: &Model, death: &Death, names: &[&String]) -> Risk {
    let (code, one, several, what) = match death.symptom {
        Symptom::Wait => ("no-node", "has no task", "have no task", "The task is pending"),
        Symptom::Fail => ("tasks-fail", "has no task", "have no task", "New tasks fail"),
        Symptom::Loop => (
            "tasks-fail",
            "has no task that lasts",
            "have no task that lasts",
            "New tasks fail, in a crash loop",
        ),
        Symptom::Crash => ("tasks-fail", "is in a crash loop", "are in a crash loop", "New tasks fail"),
        Symptom::Complete => ("tasks-fail", "keeps exiting", "keep exiting", "New tasks exit with code 0"),
        Symptom::Unhealthy => ("tasks-fail", "fails its health check", "fail their health checks", UNHEALTHY),
    };
    let text = |style: Names<'_>, names: &[&String]| {
        format!("Broken already: {} {}.", style.list(names), plural(names.len() as u64, one, several))
    };
    let cases = names.iter().map(|name| case(name, Vec::new(), text(model.names(), &[*name]))).collect();
    let [now, end] = [model.settled_at, model.watched_until].map(|second| format!("{second}s"));
    let expectation = match model.services[names[0]].hosts.len() {
        0 => json!({ "at": now, "service": names[0], "running": 0 }),
        all => json!({ "sometimes": [now, end], "service": names[0], "running": { "max": all - 1 } }),
    };
    let cause = match death.error.as_str() {
        "" if death.symptom == Symptom::Unhealthy => what.to_owned(),
        "" if death.symptom == Symptom::Complete => format!("{what}, and are restarted again and again."),
        "" => format!("{what}. `docker service ps --no-trunc` shows the error."),
        error => format!("{what}: {error}."),
    };
    let cause = death.kill.iter().chain(&death.end).fold(cause, |cause, more| format!("{cause} {more}"));
    let about = plain(&text(Names(None), &names[..1]));
    let scenario = scenario::as_it_is(model, code, &about, Vec::new(), &[expectation]);
    risk(scenario, model, code, (text(model.names(), names), cause), cases)
}

/// Findings of one kind and level about routes, networks and ports. They come from rules, which requests may have confirmed.
fn unreachable(model: &Model, findings: &[&(ReportedFinding, String)]) -> Risk {
    let silent = |finding: &ReportedFinding| model.silent_sites.iter().find(|site| site.confirms(finding));
    let (first, about) = findings.iter().find(|own| silent(&own.0).is_some()).unwrap_or(&findings[0]);
    let others = findings.iter().map(|own| &own.0).filter(|finding| !std::ptr::eq(*finding, first));
    let cases = std::iter::once(first).chain(others).map(|finding| {
        let sites = model.silent_sites.iter().filter(|site| site.confirms(finding)).map(Site::name).collect();
        case(finding.service.as_deref().unwrap_or_default(), sites, finding.text.clone())
    });
    let cases: Vec<RiskCase> = cases.collect();
    let (start, seconds) = (model.settled_at, trial::probe_time(model).as_secs());
    let (mut cause, timeline, expectations) = match silent(first) {
        Some(site) => (
            format!("Requests to {} fail in the simulation.", site.name()),
            vec![scenario::traffic(site, &model.services[&site.entry].hosts, start, seconds)],
            vec![
                json!({ "at": format!("{}s", start + seconds), "traffic": site.source, "failed": { "min": 1 } }),
            ],
        ),
        None => ("The settings show it; no request confirms it.".to_owned(), Vec::new(), Vec::new()),
    };
    let (own, others): (Vec<_>, Vec<_>) = cases[1..].iter().partition(|case| case.service == first.service);
    cause.extend(own.iter().map(|case| format!(" Also: {}", case.text)));
    let others = model.names().any(others.iter().flat_map(|case| &case.service).collect::<BTreeSet<_>>());
    cause.extend(others.map(|others| format!(" There is a mistake of this kind in {others}, too.")));
    let texts = (format!("Broken already: {}", first.text), cause);
    let why_no_fix = format!("Not tried: {}", first.reasons.join(" "));
    let scenario = scenario::as_it_is(model, first.code, &plain(about), timeline, &expectations);
    Risk { level: first.level, why_no_fix, ..risk(scenario, model, first.code, texts, cases) }
}

fn case(service: &str, sites: Vec<String>, text: String) -> RiskCase {
    RiskCase {
        event: "none",
        lacks_registry: false,
        hosts: Vec::new(),
        zone: None,
        service: Some(service.to_owned()),
        harm: "down",
        seconds: None,
        until: Some("operator"),
        is_until_assumed: false,
        sites,
        text,
    }
}

fn risk(
    scenario: String,
    model: &Model,
    code: &'static str,
    (text, cause): (String, String),
    cases: Vec<RiskCase>,
) -> Risk {
    let services: BTreeSet<String> = cases.iter().flat_map(|case| case.service.clone()).collect();
    let is_noticed = |name| model.services.get(name).is_some_and(|service| service.is_noticed);
    Risk {
        code,
        level: Level::Problem,
        is_of_data: false,
        is_inherent: false,
        is_noticed: services.iter().any(is_noticed),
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
