//! A plan as JSON. Times are in nanoseconds from the deployment on.
use from_stack::assumption::Assumption;
use from_stack::fields::Field;
use from_stack::trial::{NodeReason, RequestLoss, ServicePlan, WhatIf};
use from_stack::words::distinct;
use reports::formats::obstacles::breakdown_json;
use reports::formats::sites::site_json;
use serde_json::{Map, Value, json};

use crate::findings::{Advice, Finding, Setting};
use crate::plan::{Plan, PlanSet};

impl PlanSet {
    /// The plans as one JSON object, which has each under `plans`. For a single plan, it is that plan's object.
    #[must_use]
    pub fn to_json(&self) -> Value {
        if let [only] = self.reports.as_slice() {
            return only.to_json();
        }
        json!({
            "schema": "swarm-sim/plans/1",
            "verdict": self.verdict().name(),
            "changed": self.changes(),
            "new_problem": self.has_new_problem(),
            "plans": self.reports.iter().map(Plan::to_json).collect::<Vec<_>>(),
        })
    }
}

impl Plan {
    /// The plan as one JSON object. `docs/reference/formats.md` lists its keys.
    #[must_use]
    pub fn to_json(&self) -> Value {
        let basis = &self.basis;
        let assumed = [basis.assumes_pull.then_some("pull"), basis.cluster.is_none().then_some("cluster")];
        let start = (!self.known_images.is_empty()).then_some("start");
        let codes = self.assumptions.iter().map(|assumption| assumption.code);
        let assumed = distinct(assumed.into_iter().flatten().chain(codes).chain(start));
        let broken = self.broken.iter().map(|problem| {
            json!({
                "code": problem.diagnosis.code,
                "services": problem.diagnosis.services,
                "text": problem.text(),
                "repaired": problem.is_repaired,
                "assumed": problem.is_assumed,
            })
        });
        json!({
            "schema": "swarm-sim/plan/1",
            "stack": self.stack,
            "verdict": self.verdict().name(),
            "changed": self.changes(),
            "new_problem": self.has_new_problem(),
            "broken_now": broken.collect::<Value>(),
            "based_on": {
                "cluster": basis.cluster,
                "taken_at": basis.taken_at.map(|time| humantime::format_rfc3339_seconds(time).to_string()),
                "managers": basis.nodes.0,
                "workers": basis.nodes.1,
                "runs": basis.runs,
                "requests_per_second": basis.load,
                "versions": basis.versions,
                "assumed": assumed,
                "assumptions": self.assumptions.iter().map(assumption).collect::<Vec<_>>(),
                "known_images": self.known_images,
            },
            "services": self.services.iter().map(|service| service_json(self, service)).collect::<Vec<_>>(),
            "intended_services": self.intended.iter().map(|service| service_json(self, service)).collect::<Vec<_>>(),
            "sites": self.sites.as_ref().map(|list| list.sites.iter().map(site_json).collect::<Value>()),
            "left_out": self.sites.as_ref().map(|list| &list.left_out),
            "new_networks": self.new_networks,
            "ignored_keys": self.ignored_keys,
            "findings": self.findings.iter().map(|finding| finding_json(self, finding)).collect::<Vec<_>>(),
            "what_if": self.what_if.iter().map(|case| what_if(self, case)).collect::<Vec<_>>(),
        })
    }
}

fn assumption(assumption: &Assumption) -> Value {
    json!({ "code": assumption.code, "subjects": assumption.subjects, "text": assumption.text })
}

fn service_json(report: &Plan, service: &ServicePlan) -> Value {
    json!({
        "name": service.name,
        "action": service.action.name(),
        "outcome": report.endings.get(&service.name).filter(|_| !service.stays()).map(|ending| ending.name()),
        "runs_by_outcome": report.ends.get(&service.name).map(|ends| Value::from_iter(ends.clone())),
        "image": service.image,
        "unchanged_tasks": service.kept,
        "new_tasks": service.new,
        "replaced_tasks": service.replaced,
        "stopped_tasks": service.stopped,
        "fields": service.fields.iter().map(field).collect::<Vec<_>>(),
        "nodes": service.nodes,
        "ports": service.ports,
        "converges": service.converges,
        "took_ns": { "min": service.took.0.as_nanos(), "max": service.took.1.as_nanos() },
        "downtime_ns": report.downtimes.get(&service.name).map(|downtime| json!({ "min": downtime.min.as_nanos(), "max": downtime.max.as_nanos() })),
        "obstacle": report.downtimes.get(&service.name).and_then(|downtime| Some(downtime.obstacle?.kind().name())),
        "breakdown": report.downtimes.get(&service.name).map(|downtime| breakdown_json(&downtime.breakdown)),
        "fewest_running": service.fewest,
        "requests_lost": service.lost,
        "was_sent_requests": report.requested.as_ref().map(|requested| requested.contains(&service.name)),
    })
}

fn field(field: &Field) -> Value {
    let mut object = json!({ "path": field.path, "change": field.change.name() });
    match field.present_values() {
        Some((before, after)) => (object["before"], object["after"]) = (json!(before), json!(after)),
        None => object["hidden"] = true.into(),
    }
    if let Some(items) = field.items() {
        object["added"] = json!(items.added);
        object["removed"] = json!(items.removed);
    }
    object["replaces_tasks"] = field.replaces_tasks.into();
    object
}

fn finding_json(report: &Plan, finding: &Finding) -> Value {
    let mut object = Map::new();
    let mut set = |key: &str, value: Value| object.insert(key.to_owned(), value);
    set("code", finding.code.into());
    set("level", finding.level.name().into());
    set("service", json!(finding.service));
    set("other_services", json!(finding.other_services));
    set("seed", json!(finding.seed()));
    set("scenario", json!(finding.scenario.as_ref().map(|file| &file.name)));
    set("assumed_nodes", finding.rests_on_assumed_nodes.into());
    set("accepted", finding.is_accepted.into());
    set("new", finding.is_new.into());
    set("inherent", finding.is_inherent.into());
    set("file", json!(finding.at.as_ref().map(|at| &at.file)));
    set("line", json!(finding.at.as_ref().map(|at| at.line)));
    set("text", finding.text.clone().into());
    set("reasons", json!(finding.reasons));
    if let Some((from, to)) = finding.times {
        set("from_ns", from.as_nanos().into());
        set("to_ns", to.as_nanos().into());
        set("partial_loss_ns", json!(finding.partial_loss.map(|length| length.as_nanos())));
        set("assumed_times", report.rests_on_assumed_times(finding).into());
    }
    if let Some(loss) = &finding.requests {
        set("requests", requests(loss));
    }
    if !finding.nodes.is_empty() {
        let node = |reason: &NodeReason| json!({ "names": reason.names, "reason": reason.filter, "detail": reason.detail });
        set("nodes", finding.nodes.iter().map(node).collect());
    }
    // Only the first piece of advice has a diff.
    let diffs = std::iter::once(finding.diff.as_deref()).chain(std::iter::repeat(None));
    set("advice", finding.advice.iter().zip(diffs).map(|(advice, diff)| advice_json(advice, diff)).collect());
    set("diff", json!(finding.diff));
    Value::Object(object)
}

fn requests(loss: &RequestLoss) -> Value {
    json!({ "sent": loss.sent, "lost": loss.lost, "causes": loss.causes, "lasting": loss.is_lasting })
}

fn advice_json(advice: &Advice, diff: Option<&str>) -> Value {
    json!({
        "set": settings(&advice.settings),
        "diff": diff,
        "tried": true,
        "lost": advice.lost,
        "took_ns": advice.took.as_nanos(),
    })
}

fn settings(settings: &[Setting]) -> Map<String, Value> {
    settings.iter().map(|setting| (setting.path.clone(), setting.value.clone().into())).collect()
}

fn what_if(report: &Plan, case: &WhatIf) -> Value {
    let remedy = report.against_bad_release.get(&case.service).filter(|_| case.is_bad_release());
    json!({
        "case": case.case,
        "service": case.service,
        "outcome": case.outcome,
        "took_ns": case.took.as_nanos(),
        "fewest_running": case.fewest,
        "prevented_by": remedy.map(|remedy| settings(remedy)),
        "requests": case.requests.as_ref().map(requests),
    })
}
