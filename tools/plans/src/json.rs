//! A plan as JSON. Times are in nanoseconds from the deployment on.
use serde_json::{Map, Value, json};
use sim_core::kernel::SimDuration;

use crate::advice::Advice;
use crate::fields::Field;
use crate::findings::Finding;
use crate::plan::{Plan, ServicePlan};
use crate::trial::RequestLoss;
use crate::what_if::WhatIf;

impl Plan {
    /// The plan as one JSON object. `docs/plans.md` lists its keys.
    #[must_use]
    pub fn to_json(&self) -> Value {
        let basis = &self.basis;
        let mut assumed = Vec::new();
        if basis.assumes_pull {
            assumed.push("pull");
        }
        if basis.cluster.is_none() {
            assumed.push("cluster");
        }
        json!({
            "schema": "swarm-sim/plan/1",
            "stack": self.stack,
            "verdict": self.verdict().name(),
            "changed": self.changes(),
            "based_on": {
                "cluster": basis.cluster,
                "taken_at": basis.taken_at.map(|time| humantime::format_rfc3339_seconds(time).to_string()),
                "managers": basis.nodes.0,
                "workers": basis.nodes.1,
                "runs": basis.runs,
                "requests_per_second": basis.load,
                "versions": basis.versions,
                "assumed": assumed,
            },
            "services": self.services.iter().map(service).collect::<Vec<_>>(),
            "new_networks": self.new_networks,
            "ignored_keys": self.ignored_keys,
            "findings": self.findings.iter().map(finding).collect::<Vec<_>>(),
            "what_if": self.what_if.iter().map(what_if).collect::<Vec<_>>(),
        })
    }
}

fn nanos(span: SimDuration) -> u64 {
    span.as_nanos()
}

fn service(service: &ServicePlan) -> Value {
    json!({
        "name": service.name,
        "action": service.action.name(),
        "image": service.image,
        "unchanged_tasks": service.kept,
        "new_tasks": service.new,
        "replaced_tasks": service.replaced,
        "stopped_tasks": service.stopped,
        "fields": service.fields.iter().map(field).collect::<Vec<_>>(),
        "nodes": service.nodes,
        "ports": service.ports,
        "converges": service.converges,
        "took_ns": { "min": nanos(service.took.0), "max": nanos(service.took.1) },
        "fewest_running": service.fewest,
        "requests_lost": service.lost,
    })
}

fn field(field: &Field) -> Value {
    let replaces_tasks = field.replaces_tasks;
    match &field.values {
        Some((before, after)) => {
            json!({ "path": field.path, "change": field.change.name(), "before": before, "after": after, "replaces_tasks": replaces_tasks })
        }
        None => {
            json!({ "path": field.path, "change": field.change.name(), "hidden": true, "replaces_tasks": replaces_tasks })
        }
    }
}

fn finding(finding: &Finding) -> Value {
    let mut object = Map::new();
    let mut set = |key: &str, value: Value| object.insert(key.to_owned(), value);
    set("code", finding.code.into());
    set("level", finding.level.name().into());
    set("service", json!(finding.service));
    set("accepted", finding.is_accepted.into());
    set("text", finding.text.clone().into());
    set("reasons", json!(finding.reasons));
    if let Some((from, to)) = finding.times {
        set("from_ns", nanos(from).into());
        set("to_ns", nanos(to).into());
    }
    if let Some(loss) = &finding.requests {
        set("requests", requests(loss));
    }
    if !finding.nodes.is_empty() {
        let nodes = finding
            .nodes
            .iter()
            .map(|reason| json!({ "names": reason.names, "reason": reason.filter, "detail": reason.detail }));
        set("nodes", nodes.collect());
    }
    set("advice", finding.advice.iter().map(advice).collect());
    Value::Object(object)
}

fn requests(loss: &RequestLoss) -> Value {
    json!({ "sent": loss.sent, "lost": loss.lost, "causes": loss.causes, "lasting": loss.is_lasting })
}

fn advice(advice: &Advice) -> Value {
    let set = advice.settings.iter().map(|setting| (setting.path.clone(), setting.value.clone().into()));
    json!({
        "set": set.collect::<Map<String, Value>>(),
        "tried": true,
        "lost": advice.lost,
        "took_ns": nanos(advice.took),
    })
}

fn what_if(case: &WhatIf) -> Value {
    json!({
        "case": case.case,
        "service": case.service,
        "outcome": case.outcome,
        "took_ns": nanos(case.took),
        "fewest_running": case.fewest,
        "requests": case.requests.as_ref().map(requests),
    })
}
