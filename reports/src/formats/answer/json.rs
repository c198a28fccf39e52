//! The answer of a run and its incidents as JSON, as `docs/reference/formats.md` describes them. The words must be English.
use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SortedMap};
use sim_core::model::FactId;

use crate::analysis::answer::{Finding, RootCause};
use crate::analysis::blame::Proof;
use crate::analysis::incidents::Reason;
use crate::analysis::places::Places;
use crate::analysis::remedy::{Figure, HarmMeasure, TriedFix};
use crate::formats::anomalies::{anomaly_json, outcome_json};
use crate::wording::answer::{AnswerWords, Emphasis};
use crate::wording::display;

use crate::wording::obstacles::filter_name;

/// The value of the key `answer`.
pub(crate) fn answer_json(words: &AnswerWords<'_>) -> Value {
    let answer = words.answer;
    let findings = answer.findings.iter().map(|finding| finding_json(words, finding));
    json!({
        "summary": words.capitalized(&words.lead()),
        "findings": findings.chain(words.warnings().iter().map(|warning| warning_json(words, &warning.finding))).collect::<Value>(),
        "work": answer.work.iter().map(outcome_json).collect::<Value>(),
    })
}

pub(crate) fn finding_json(words: &AnswerWords<'_>, finding: &Finding) -> Value {
    let (text, cost) = (words.finding(finding, Emphasis::Share), &finding.cost);
    let (kind, detail) = cause(finding);
    let fixes: Value = words
        .fixes(finding)
        .iter()
        .map(|(fix, tried)| fix_json(fix, *tried, &words.answer.input.places))
        .collect();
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
        "fixes": fixes,
    })
}

/// A warning that belongs to no finding, with the keys of a finding. It is about the end of the run.
fn warning_json(words: &AnswerWords<'_>, warning: &display::Finding) -> Value {
    let ended = words.recording.ended.as_nanos();
    json!({
        "severity": warning.level.name(),
        "lasting": false,
        "cause": { "kind": "warning", "name": null },
        "services": [],
        "began_ns": ended,
        "ended_ns": ended,
        "failed": 0,
        "late": 0,
        "overdue": 0,
        "downtime_ns": {},
        "triggers": [],
        "incidents": [],
        "anomalies": [],
        "summary": warning.headline,
        "why": [],
        "fixes": warning.fixes.iter().map(|fix| fix_json(fix, None, &words.answer.input.places)).collect::<Value>(),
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
        RootCause::Obstacle(_, kind) | RootCause::Replacement(kind, _) => ("obstacle", Some(kind.name())),
        RootCause::MissedHeartbeats => ("heartbeats", None),
        RootCause::Data(_) => ("data", None),
        RootCause::Requests(_, kind) => ("requests", Some(kind.name())),
        RootCause::Anomaly(name, _) => ("anomaly", Some(*name)),
        RootCause::Command(_) => ("command", None),
        RootCause::Expectation(_) => ("expectation", None),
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

fn fix_json(fix: &display::Fix, tried: Option<&TriedFix>, places: &Places) -> Value {
    let mut edits = Vec::new();
    for (text, place) in &fix.edits {
        let place = place.as_ref();
        edits.push(json!({ "text": text, "file": place.map(|place| &place.file), "line": place.map(|place| place.line) }));
    }
    let figures = tried.into_iter().flat_map(|tried| tried.figures.iter().chain(&tried.drawbacks));
    json!({
        "text": fix.sentence,
        "tried": fix.is_tried,
        "edits": edits,
        "figures": figures.map(|figure| figure_json(figure, places)).collect::<Value>(),
        "other_seeds": tried.map_or(0, |tried| tried.other_seeds),
    })
}

fn figure_json(figure: &Figure, places: &Places) -> Value {
    json!({
        "measure": figure.measure.name(),
        "services": Vec::from_iter(figure.services.iter().filter(|service| !service.is_empty())),
        "line": if let HarmMeasure::Expectation(line) = figure.measure { Some(places.of_expectation(line).0) } else { None },
        "before": figure.before,
        "after": figure.after,
        "worst": figure.worst,
    })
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
        "repairs": repairs_json(words, &whole),
        "advice": advice_json(words, &whole),
    })
}

fn repairs_json(words: &AnswerWords<'_>, whole: &Finding) -> Value {
    let named = |service: &str| (!service.is_empty()).then(|| service.to_owned());
    let mut objects = Vec::new();
    for fix in words.answer.tried_fixes(whole).into_iter().filter(|fix| !fix.is_for_clients) {
        let effect =
            if fix.figures.first().is_some_and(|figure| figure.after == 0) { "removes" } else { "softens" };
        objects.push(json!({ "service": named(&fix.service), "with": fix.with, "effect": effect, "result": words.result(fix) }));
    }
    for fix in words.answer.manual_fixes(whole) {
        let with = fix.repair.text(&fix.service, fix.has_data, words.locale);
        objects.push(
            json!({ "service": named(&fix.service), "with": with, "effect": "untested", "result": null }),
        );
    }
    objects.dedup();
    objects.into()
}

/// The tried fix that leaves the fewest requests of an incident failed or late.
fn advice_json(words: &AnswerWords<'_>, whole: &Finding) -> Option<Value> {
    let fixes = words.answer.tried_fixes(whole).into_iter();
    let with_requests = fixes.filter_map(|fix| Some((fix, fix.figure(HarmMeasure::Requests)?)));
    let (fix, figure) = with_requests
        .filter(|(_, figure)| figure.after < figure.before)
        .min_by_key(|(_, figure)| figure.after)?;
    Some(json!({
        "with": fix.with,
        "requests": figure.after,
        "instead_of": figure.before,
        "slower_than_ns": null,
        "drawback": words.drawbacks(fix),
    }))
}
