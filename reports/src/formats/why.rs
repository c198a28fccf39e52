//! The answer of `why` as one JSON object (schema `swarm-sim/why/1`).
use serde_json::{Value, json};
use sim_core::kernel::Ratio;
use sim_core::metrics::impact::{RequestOutcomes, SlowPeriod};
use sim_core::model::FactRecord;

use crate::analysis::subject_impact::SubjectImpact;
use crate::formats::answer::finding_json;
use crate::formats::obstacles::{breakdown_json, recovery_json};
use crate::formats::trace::trace_object;
use crate::wording::answer::AnswerWords;
use crate::wording::why::{Answer, Reason};

impl Answer<'_> {
    /// The answer as JSON. Facts have the same form as in traces; causes come nearest first.
    #[must_use]
    pub fn json(&self) -> String {
        format!("{:#}\n", self.json_value())
    }

    /// The object that [`json`](Self::json) formats, for callers that add keys.
    #[must_use]
    pub fn json_value(&self) -> Value {
        let objects = &self.recording().census;
        let object = |record: &FactRecord| trace_object(record, objects);
        let reason = |reason: &Reason<'_>| {
            let links: Vec<u64> = reason.links.iter().map(|link| link.id.0).collect();
            json!({ "sentence": reason.sentence, "fact": reason.fact.id.0, "because": links })
        };
        let last = self.facts.last();
        let causes = last.map(|last| self.narrator.causes.steps(last).map(object).collect::<Vec<Value>>());
        let mut answer = json!({
            "schema": "swarm-sim/why/1",
            "scenario": self.run.scenario.name,
            "seed": self.run.scenario.seed,
            "at_ns": self.recording().ended.as_nanos(),
            "subject": objects.subject(self.subject),
            "summary": self.conclusions(),
            "impact": self.impact.as_ref().map(SubjectImpact::json),
            "reasons": self.reasons.iter().map(reason).collect::<Vec<_>>(),
            "now": self.now,
            "facts": self.facts.iter().map(|record| object(record)).collect::<Vec<_>>(),
            "causes": causes.unwrap_or_default(),
        });
        if let Some(name) = self.service_name() {
            let recoveries = self.recording().recoveries();
            answer["recoveries"] =
                recoveries.iter().filter(|recovery| recovery.service == name).map(recovery_json).collect();
            if let Some(of_run) = &self.of_run {
                let words = AnswerWords::new(of_run, self.narrator.locale);
                answer["findings"] =
                    self.findings().into_iter().map(|finding| finding_json(&words, finding)).collect();
            }
            answer["downtime_breakdown"] = match &self.impact {
                Some(SubjectImpact::Service { impact, .. }) => {
                    breakdown_json(&self.recording().obstacles().breakdown(&impact.ids, &impact.outages))
                }
                Some(SubjectImpact::Source { .. }) | None => json!([]),
            };
        }
        answer
    }
}

fn slow_period_json(slow: &SlowPeriod) -> Value {
    json!({
        "from_ns": slow.period.start.as_nanos(),
        "to_ns": slow.period.end.as_nanos(),
        "percentile": slow.rise.percentile,
        "usual_ns": slow.rise.from.as_nanos(),
        "raised_ns": slow.rise.to.as_nanos(),
    })
}

impl SubjectImpact {
    fn json(&self) -> Value {
        let common = |availability: Option<Ratio>, requests: RequestOutcomes| {
            let RequestOutcomes { in_time, late, failed, overdue, .. } = requests;
            json!({
                "availability": availability.map(Ratio::to_f64),
                "availability_of": availability.map(|_| if requests.total() > 0 { "requests" } else { "time" }),
                "requests": { "in_time": in_time, "late": late, "failed": failed, "overdue": overdue },
            })
        };
        match self {
            SubjectImpact::Service { impact, slow_periods } => {
                let mut object = common(impact.availability(), impact.requests());
                object["downtime_ns"] = impact.downtime().as_nanos().into();
                object["failed_start_ns"] = impact.failed_start.as_nanos().into();
                object["slow_periods"] = slow_periods.iter().map(slow_period_json).collect();
                object
            }
            SubjectImpact::Source { requests, slow_periods } => {
                let mut object = common(requests.availability(), *requests);
                object["slow_periods"] = slow_periods.iter().map(slow_period_json).collect();
                object
            }
        }
    }
}
