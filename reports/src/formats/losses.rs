//! Lost requests and their remedies as JSON.
use serde_json::{Value, json};
use sim_core::kernel::SimTime;
use sim_core::metrics::ObjectIndex;
use sim_core::model::{FailureDetail, ProxyFailure, ProxyProblem};

use crate::analysis::losses::{Advice, LossKey, Losses, LostRequests, Reason, Remedy};
use crate::wording::locale::Locale;
use crate::wording::proxy_words::proxy_name;

/// One JSON object for each group of requests that were lost in the same way.
pub(crate) fn losses_json(losses: &Losses<'_>, remedies: &[Remedy], locale: Locale) -> Vec<Value> {
    let objects = &losses.run.recording.census;
    let object = |(key, loss): &(LossKey, LostRequests)| {
        let update = losses.update_of(key, loss);
        let mut object = json!({
            "source": objects.names().traffic(key.traffic),
            "update": update.map(|update| json!({
                "service": objects.service_name(update.service),
                "began_ns": update.began.as_nanos(),
                "ended_ns": update.ended.map(SimTime::as_nanos),
            })),
            "because": losses.heading(key.reason, locale),
            "cause": key.failure.cause().name(),
            "failure": key.failure.name(),
            "detail": key.detail.map(FailureDetail::name),
            "via": key.via.map(|via| objects.names().traffic(via)),
            "requests": loss.sent.count,
            "first_sent_ns": loss.first_sent.as_nanos(),
            "last_sent_ns": loss.last_sent.as_nanos(),
            "tasks": loss.tasks.iter().map(|task| objects.task_name(*task)).collect::<Vec<_>>(),
            "nodes": loss.entries.iter().map(|host| objects.names().host(*host)).collect::<Vec<_>>(),
            "saved_by": losses.best_remedy(key, remedies).map(|advice| advice.with),
        });
        if let Some(evidence) = losses.cause(key.reason).evidence_json() {
            object["experiment"] = evidence;
        }
        if let Some(at_proxy) = losses.run.recording.proxy_failure(loss.last) {
            object["proxy"] = proxy_json(at_proxy, objects);
        }
        object
    };
    losses.by_key.iter().map(object).collect()
}

/// The part of a proxy in a loss, as JSON.
fn proxy_json(failure: &ProxyFailure, objects: &ObjectIndex) -> Value {
    json!({
        "name": proxy_name(failure.proxy, objects),
        "status": failure.status,
        "service": failure.service.map(|service| objects.service_name(service)),
        "problem": failure.problem.map(ProxyProblem::name),
    })
}

/// One object for each reason and each remedy that is worthwhile.
pub(crate) fn remedies_json(losses: &Losses<'_>, remedies: &[Remedy]) -> Vec<Value> {
    let names = losses.run.recording.census.names();
    let object = |reason: Reason, advice: &Advice<'_>| {
        json!({
            "because": losses.heading(reason, Locale::ENGLISH),
            "source": advice.source.map(|source| names.traffic(source)),
            "with": advice.with,
            "lost": advice.saving.with,
            "instead_of": advice.saving.without,
            "added": advice.saving.added,
            "added_late": advice.saving.delayed,
        })
    };
    let mut found = Vec::new();
    for reason in losses.reasons() {
        found.extend(losses.advice(reason, None, remedies).iter().map(|advice| object(reason, advice)));
    }
    found
}
