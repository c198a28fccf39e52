//! A service that ran gets no replicas.
use from_stack::specs::replicas;

use crate::findings::deployed::{self, DeployedService};
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "scaled-to-zero",
    level: Level::Warning,
    topic: Topic::Rollout,
    meaning: &["a service that ran gets no replicas", "A problem if it publishes a port"],
    find: |evidence| deployed::each(evidence, find),
};

fn find(service: &DeployedService<'_>) -> Option<Finding> {
    if replicas(service.after) != Some(0)
        || service.plan.before() == 0
        || service.runs_once()
        || service.is_unknown_setting("deploy.replicas")
    {
        return None;
    }
    let port = service.plan.ports.first();
    let effect = port.map_or(String::new(), |port| format!(", and port {port} no longer answers"));
    let text = format!("{} is scaled to zero: all its tasks stop{effect}.", service.name);
    Some(service.finding(&KIND, text, &[]).at_keys(&["deploy", "replicas"]).problem_if(port.is_some()))
}
