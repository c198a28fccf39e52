//! An audit for programs.
use reports::formats::obstacles::breakdown_json;
use reports::formats::sites::site_json;
use serde_json::{Value, json};
use sim_core::kernel::SimDuration;
use sim_core::model::obstacle::ObstacleKind;

use crate::audit::{Audit, ProfileText, Risk, RiskCase, SingleNode};
use crate::findings::Level;

impl Audit {
    /// The audit as one JSON object. Times are nanoseconds, as in plans.
    #[must_use]
    pub fn to_json(&self) -> Value {
        json!({
            "schema": "swarm-sim/audit/1",
            "verdict": self.level().filter(|level| *level > Level::Note).map_or("fine", |level| level.name()),
            "based_on": {
                "assumed_cluster": self.is_assumed,
                "stack": self.stack,
                "managers": self.managers,
                "workers": self.workers,
                "services": self.services,
                "without_requests": self.without_requests,
                "trials": self.trials,
                "caveats": self.caveats,
                "assumptions": self.assumptions,
            },
            "sites": self.sites.sites.iter().map(site_json).collect::<Vec<_>>(),
            "left_out": self.sites.left_out,
            "load_balancer": self.load_balancer,
            "profiles": self.profiles.iter().map(profile).collect::<Vec<_>>(),
            "risks": self.risks.iter().enumerate().map(|(index, one)| risk(one, self.is_on_single_node(index))).collect::<Vec<_>>(),
            "fine": self.fine,
        })
    }

    /// Whether the risk with this index remains on a single node. None if that was not tried.
    fn is_on_single_node(&self, index: usize) -> Option<bool> {
        let risk = &self.risks[index];
        let SingleNode::Without(gone) = self.single_node.as_ref()? else { return None };
        (!risk.is_inherent && !risk.is_accepted).then(|| !gone.contains(&index))
    }
}

fn profile(profile: &ProfileText) -> Value {
    let mut object = json!({ "service": profile.service });
    for part in &profile.parts {
        object[part.key] = json!({ "value": part.value, "evidence": part.evidence });
    }
    object
}

fn risk(risk: &Risk, is_on_single_node: Option<bool>) -> Value {
    json!({
        "code": risk.code,
        "level": risk.level.name(),
        "data": risk.is_of_data,
        "noticed": risk.is_noticed,
        "need_assumed": risk.is_need_assumed,
        "inherent": risk.is_inherent,
        "accepted": risk.is_accepted,
        "on_single_node": is_on_single_node,
        "services": risk.services,
        "at": risk.at.as_ref().map(|at| json!({ "file": at.file, "line": at.line })),
        "text": risk.text,
        "cause": risk.cause,
        "obstacle": risk.cases.first().and_then(|case| case.obstacle).map(ObstacleKind::name),
        "breakdown": risk.cases.first().map_or(json!([]), |case| breakdown_json(&case.breakdown)),
        "fix": risk.fix.as_ref().map(|fix| json!({ "text": fix.text, "remains": fix.remains, "commands": fix.commands })),
        "why_no_fix": risk.fix.is_none().then_some(&risk.why_no_fix),
        "cases": risk.cases.iter().map(case).collect::<Vec<_>>(),
        "scenario": { "file": risk.file_name, "text": risk.scenario },
    })
}

fn case(case: &RiskCase) -> Value {
    json!({
        "event": case.event,
        "registry_away": case.lacks_registry,
        "hosts": case.hosts,
        "zone": case.zone,
        "service": case.service,
        "harm": case.harm,
        "lasts": case.seconds.map(|seconds| seconds * 1_000_000_000),
        "lasts_range_ns": case.seconds_range.map(|(min, max)| json!({ "min": min * 1_000_000_000, "max": max * 1_000_000_000 })),
        "seeds": case.seeds,
        "harmful_seeds": case.harmful_seeds,
        "downtime_ns": case.downtime.map(SimDuration::as_nanos),
        "obstacle": case.obstacle.map(ObstacleKind::name),
        "breakdown": breakdown_json(&case.breakdown),
        "unfinished": case.is_unfinished,
        "on_leader": case.is_on_leader,
        "until": case.until,
        "until_assumed": case.is_until_assumed,
        "sites": case.sites,
        "text": case.text,
    })
}
