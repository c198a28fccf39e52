//! What does not work although nothing has happened.
use std::collections::{BTreeMap, BTreeSet};

use reports::plural;
use serde_json::{Value, json};

use super::dead::Death;
use super::model::{Model, Site};
use super::{Risk, RiskCase, scenario, trial};
use crate::findings::{Finding, Level};
use crate::words::{list, plain};

pub(super) fn risks(model: &Model) -> Vec<Risk> {
    let mut by_code: BTreeMap<&str, Vec<&Finding>> = BTreeMap::new();
    model.unreachable.iter().for_each(|finding| by_code.entry(finding.code).or_default().push(finding));
    let mut by_death: BTreeMap<&Death, Vec<&String>> = BTreeMap::new();
    model.dead.iter().for_each(|(name, death)| by_death.entry(death).or_default().push(name));
    let refused = model.input.refused.iter().map(|(stack, reason)| refused(model, stack, reason));
    let dead = by_death.iter().map(|(death, names)| dead(model, death, names));
    refused.chain(dead).chain(by_code.values().map(|findings| unreachable(model, findings))).collect()
}

/// Sentences about what is left out because it does not work in the simulation, and may well in reality.
pub(super) fn caveats(model: &Model) -> Vec<String> {
    let idle = &model.idle;
    let unexplained = model.silent_sites.iter().filter(|site| {
        model.unreachable.iter().all(|finding| finding.service.as_ref() != Some(&site.service))
    });
    let silent: Vec<String> = unexplained.map(Site::name).collect::<BTreeSet<_>>().into_iter().collect();
    let cluster = if model.is_assumed { "on the assumed cluster" } else { "in the simulation" };
    let idle =
        (!idle.is_empty()).then(|| format!("Left out, because no task runs {cluster}: {}.", list(idle)));
    let silent = (!silent.is_empty())
        .then(|| format!("Left out, because requests fail {cluster} from the start: {}.", list(&silent)));
    let is_judged = |name: &String| model.services.get(name).is_some_and(|service| service.is_judged);
    let placed: Vec<&String> = model.input.without_tasks.iter().filter(|name| is_judged(name)).collect();
    let placed = (!placed.is_empty()).then(|| {
        format!("The dump has no running task of {}, so the nodes for that are assumed.", list(&placed))
    });
    let sites = model.sites.iter().chain(&model.silent_sites);
    let asked: BTreeSet<(String, String)> = sites.map(|site| (site.service.clone(), site.name())).collect();
    // One host name stands for all of a route.
    let unasked = model.routes.iter().filter(|(service, names)| {
        is_judged(service) && names.iter().all(|name| !asked.contains(&(service.clone(), name.clone())))
    });
    let unasked: BTreeSet<String> =
        unasked.map(|(service, names)| format!("{} of {service}", names[0])).collect();
    let unasked = Vec::from_iter(unasked);
    let unasked = (!unasked.is_empty() && !model.setup.without_gossip).then(|| {
        format!("No requests were sent to {}: the rule or the proxy is not simulated.", list(&unasked))
    });
    [placed, idle, silent, unasked].into_iter().flatten().collect()
}

/// A stack that cannot be deployed.
fn refused(model: &Model, stack: &str, reason: &str) -> Risk {
    let text = format!("Broken already: docker refuses the stack {stack}, which the audit leaves out.");
    let cases = vec![RiskCase { service: None, ..case(stack, Vec::new(), text.clone()) }];
    let cause = format!("Docker says: {}.", reason.trim_end_matches('.'));
    risk(model, "refused", (text, cause), cases, (Vec::new(), Vec::new()))
}

/// The services that have no task for one reason.
fn dead(model: &Model, death: &Death, names: &[&String]) -> Risk {
    let text = |names: &[&String]| {
        format!("Broken already: {} {} no task.", list(names), plural(names.len() as u64, "has", "have"))
    };
    let cases = names.iter().map(|name| case(name, Vec::new(), text(&[*name]))).collect();
    let now = format!("{}s", model.settled_at);
    let expectation = death.is_simulated.then(|| json!({ "at": now, "service": names[0], "running": 0 }));
    let (code, what) =
        if death.is_pending { ("no-node", "The task is pending") } else { ("tasks-fail", "New tasks fail") };
    let cause = match death.error.as_str() {
        "" => format!("{what}. `docker service ps --no-trunc` shows the error."),
        error => format!("{what}: {error}."),
    };
    risk(model, code, (text(names), cause), cases, (Vec::new(), expectation.into_iter().collect()))
}

/// Findings of one kind about routes, networks and ports. They come from rules, which requests may have confirmed.
fn unreachable(model: &Model, findings: &[&Finding]) -> Risk {
    let silent = |finding: &Finding| {
        model.silent_sites.iter().find(|site| finding.service.as_ref() == Some(&site.service))
    };
    let first = findings.iter().find(|finding| silent(finding).is_some()).unwrap_or(&findings[0]);
    let others = findings.iter().filter(|finding| !std::ptr::eq(**finding, *first));
    let cases = std::iter::once(first).chain(others).map(|finding| {
        let sites = silent(finding).map(Site::name).into_iter().collect();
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
        None => ("The settings show it; no request was sent.".to_owned(), Vec::new(), Vec::new()),
    };
    let others: Vec<&String> = cases[1..].iter().flat_map(|case| &case.service).collect();
    cause.extend(
        (!others.is_empty()).then(|| format!(" There is a mistake of this kind in {}, too.", list(&others))),
    );
    let texts = (format!("Broken already: {}", first.text), cause);
    let why_no_fix = format!("Not tried: {}", first.reasons.join(" "));
    Risk { why_no_fix, ..risk(model, first.code, texts, cases, (timeline, expectations)) }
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
    model: &Model,
    code: &'static str,
    (text, cause): (String, String),
    cases: Vec<RiskCase>,
    (timeline, expectations): (Vec<Value>, Vec<Value>),
) -> Risk {
    let services: BTreeSet<String> = cases.iter().flat_map(|case| case.service.clone()).collect();
    Risk {
        code,
        level: Level::Problem,
        is_of_data: false,
        is_noticed: services
            .iter()
            .any(|name| model.services.get(name).is_some_and(|service| service.is_noticed)),
        services: services.into_iter().collect(),
        scenario: scenario::as_it_is(model, code, &plain(&cases[0].text), timeline, &expectations),
        text,
        cause,
        fix: None,
        why_no_fix: "No fix tried.".to_owned(),
        cases,
        file_name: String::new(),
    }
}
