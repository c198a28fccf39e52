//! The answer of a run and its incidents as JSON, as `docs/reference/formats.md` describes them. The words must be English.
use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SortedMap};
use sim_core::model::FactId;

use crate::analysis::answer::{Finding, Repairs, RootCause};
use crate::analysis::blame::{Measure, Proof};
use crate::analysis::incidents::Reason;
use crate::analysis::losses::TestedAdvice;
use crate::analysis::repairs::RepairVerdict;
use crate::formats::anomalies::{anomaly_json, outcome_json};
use crate::wording::answer::{AnswerWords, Emphasis};
use crate::wording::display;
use crate::wording::losses::drawbacks_text;
use crate::wording::obstacles::filter_name;

/// The value of the key `answer`.
pub(crate) fn answer_json(words: &AnswerWords<'_>) -> Value {
    let answer = words.answer;
    json!({
        "summary": words.capitalized(&words.lead()),
        "findings": answer.findings.iter().map(|finding| finding_json(words, finding)).collect::<Value>(),
        "work": answer.work.iter().map(outcome_json).collect::<Value>(),
    })
}

pub(crate) fn finding_json(words: &AnswerWords<'_>, finding: &Finding) -> Value {
    let (text, cost) = (words.finding(finding, Emphasis::Share), &finding.cost);
    let (kind, detail) = cause(finding);
    json!({
        "severity": finding.severity.name(),
        "lasting": finding.is_lasting,
        "cause": { "kind": kind, "name": detail },
        "services": Vec::from_iter(&finding.services),
        "began_ns": finding.period.start.as_nanos(),
        "ended_ns": finding.period.end.as_nanos(),
        "failed": cost.requests.failed,
        "late": cost.requests.late,
        "overdue": cost.requests.overdue,
        "downtime_ns": nanoseconds(&cost.downtime),
        "triggers": finding.triggers.iter().map(|entry| trigger_json(words, *entry)).collect::<Value>(),
        "incidents": finding.incidents,
        "anomalies": finding.anomalies.iter().map(|anomaly| anomaly_json(anomaly, words.answer.run)).collect::<Value>(),
        "summary": ([Some(text.headline), text.further_costs].into_iter().flatten().collect::<Vec<_>>().join(" ")),
        "why": text.why,
        "fixes": text.fixes.iter().map(fix_json).collect::<Value>(),
    })
}

/// The kind and the name of the deepest cause of a finding.
fn cause(finding: &Finding) -> (&'static str, Option<&'static str>) {
    if let Some(anomaly) = finding.anomalies.first() {
        return ("anomaly", Some(anomaly.kind.name()));
    }
    if let Some(Reason::UpdateReaction { .. }) = finding.reasons.first() {
        return ("update", None);
    }
    match &finding.root {
        RootCause::NoQuorum => ("obstacle", Some("no-quorum")),
        RootCause::NodesOut(_) => ("nodes", None),
        RootCause::Obstacle(_, kind) | RootCause::Replacement(kind) => ("obstacle", Some(kind.name())),
        RootCause::MissedHeartbeats => ("heartbeats", None),
        RootCause::Data(_) => ("data", None),
        RootCause::Requests(_, kind) => ("requests", Some(kind.name())),
        RootCause::Anomaly(name, _) => ("anomaly", Some(*name)),
        RootCause::Command(_) => ("command", None),
        RootCause::Trigger(_) => ("trigger", None),
    }
}

fn trigger_json(words: &AnswerWords<'_>, entry: FactId) -> Value {
    let place = words.answer.input.places.of_entry(entry);
    json!({
        "time_ns": words.recording.fact(entry).map(|record| record.time.as_nanos()),
        "file": place.map(|place| &place.file),
        "line": place.map(|place| place.line),
    })
}

fn fix_json(fix: &display::Fix) -> Value {
    let mut edits = Vec::new();
    for (text, place) in &fix.edits {
        let place = place.as_ref();
        edits.push(json!({ "text": text, "file": place.map(|place| &place.file), "line": place.map(|place| place.line) }));
    }
    json!({ "text": fix.sentence, "tried": fix.is_tried, "edits": edits })
}

fn nanoseconds(times: &SortedMap<String, SimDuration>) -> Value {
    times.iter().map(|(service, time)| (service.clone(), time.as_nanos())).collect()
}

/// The incident with this index, for the key `incidents`.
pub(crate) fn incident_json(words: &AnswerWords<'_>, index: usize) -> Value {
    let (incident, whole) = (&words.answer.incidents[index], words.whole(index));
    let (cost, main) = (&incident.cost, incident.main_obstacle().map(|(_, main)| main));
    let proof = match incident.trigger.proof() {
        Proof::Proven => "proven",
        Proof::Unchecked => "unchecked",
        Proof::NotFound => "not_found",
    };
    let mut obstacles = Vec::new();
    for hindrance in incident.hindrances.iter().filter(|hindrance| incident.is_explained_by(hindrance)) {
        Reason::add_new(&mut obstacles, hindrance.reasons.iter().cloned());
    }
    let repairs = words.answer.repairs(&whole);
    json!({
        "summary": words.finding(&whole, Emphasis::Share).paragraph(),
        "began_ns": incident.period.start.as_nanos(),
        "ended_ns": incident.period.end.as_nanos(),
        "services": Vec::from_iter(&incident.services),
        "failed": cost.requests.failed,
        "late": cost.requests.late,
        "overdue": cost.requests.overdue,
        "downtime_ns": nanoseconds(&cost.downtime),
        "failed_start_ns": nanoseconds(&cost.failed_starts),
        "latency": cost.latency.map(|rise| json!({
            "percentile": rise.percentile, "from_ns": rise.from.as_nanos(), "to_ns": rise.to.as_nanos(),
        })),
        "lost_data": Vec::from_iter(&cost.lost_data),
        "user_outage_ns": nanoseconds(&cost.user_outages),
        "obstacle": main.map(|main| main.kind.name()),
        "filter": main.as_ref().and_then(filter_name),
        "obstacles": obstacles.iter().filter_map(|reason| words.clause(reason)).collect::<Value>(),
        "because": words.because(incident),
        "proof": proof,
        "experiment": words.cause(incident.trigger).evidence_json(),
        "repairs": repairs_json(words, &whole, &repairs),
        "advice": repairs.for_requests.as_ref().map(|advice| advice_json(words, advice)),
    })
}

fn repairs_json(words: &AnswerWords<'_>, whole: &Finding, repairs: &Repairs<'_>) -> Value {
    let is_service_obvious = whole.subjects.iter().all(|(service, _)| *service == whole.subjects[0].0);
    let mut objects = Vec::new();
    for (remedy, verdict) in &repairs.steps {
        let (effect, with, result) = match *verdict {
            RepairVerdict::Untested { repair, has_data } => {
                ("untested", repair.text(&remedy.service, has_data, words.locale), None)
            }
            RepairVerdict::Tested { effect, caveat } => {
                let with = if is_service_obvious { &remedy.with } else { &remedy.with_service };
                let name = if effect.removes_obstacle() { "removes" } else { "softens" };
                (name, with.clone(), Some(words.effect(remedy, effect, caveat)))
            }
        };
        let service = (!remedy.service.is_empty()).then_some(&remedy.service);
        objects.push(json!({ "service": service, "with": with, "effect": effect, "result": result }));
    }
    objects.into()
}

fn advice_json(words: &AnswerWords<'_>, advice: &TestedAdvice<'_>) -> Value {
    let limit = if let Measure::SlowerThan(limit) = advice.measure { Some(limit.as_nanos()) } else { None };
    json!({
        "with": advice.with(), "requests": advice.after, "instead_of": advice.before, "slower_than_ns": limit,
        "drawback": drawbacks_text(&advice.drawbacks, words.recording.census.names(), words.locale),
    })
}
