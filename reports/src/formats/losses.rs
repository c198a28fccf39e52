//! Lost requests and their remedies as JSON.
use serde_json::{Value, json};
use sim_core::kernel::SimTime;
use sim_core::metrics::ObjectIndex;
use sim_core::model::{FailureDetail, ProxyFailure, ProxyProblem};

use crate::analysis::answer::RunAnswer;
use crate::analysis::losses::{LossKey, LostRequests};
use crate::analysis::remedy::HarmMeasure;
use crate::wording::locale::Locale;
use crate::wording::proxy_words::proxy_name;

/// One JSON object for each group of requests that were lost in the same way.
pub(crate) fn losses_json(answer: &RunAnswer<'_>, locale: Locale) -> Vec<Value> {
    let losses = &answer.losses;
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
            "saved_by": answer.fixes_for_loss(key.reason).first().map(|fix| &fix.with),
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

/// One object for each reason and each tried fix that saves some of its requests. The numbers are those of the whole run.
pub(crate) fn avoidable_losses_json(answer: &RunAnswer<'_>) -> Vec<Value> {
    let mut objects = Vec::new();
    for reason in answer.losses.reasons() {
        for fix in answer.fixes_for_loss(reason) {
            let Some((all, failed)) =
                fix.figure(HarmMeasure::Requests).zip(fix.figure(HarmMeasure::FailedRequests))
            else {
                continue;
            };
            objects.push(json!({
                "because": answer.losses.heading(reason, Locale::ENGLISH),
                "source": null,
                "with": fix.with,
                "lost": failed.after,
                "instead_of": failed.before,
                "added": failed.after.saturating_sub(failed.before),
                "added_late": (all.after - failed.after).saturating_sub(all.before - failed.before),
            }));
        }
    }
    objects
}
