//! Traefik sends requests to the tasks that it has listed. The trials only send to published ports.
use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::plan::ServicePlan;
use crate::trial::ServiceOutcome;

pub(crate) const KIND: Kind = Kind {
    code: "behind-traefik",
    level: Level::Note,
    topic: Topic::Requests,
    meaning: "tasks end that Traefik [keeps listing until its next poll](reference/proxies.md); the plan does not count those requests",
    find: |evidence| evidence.each_deployed(|_, service, seen| behind_traefik(service, seen)),
};

fn behind_traefik(service: &ServicePlan, seen: &ServiceOutcome) -> Option<ReportedFinding> {
    let labels = &seen.before.as_ref()?.annotations.labels;
    let is_routed = labels.keys().any(|key| key.starts_with("traefik.http.routers."));
    let is_set = |(key, value): (&String, &String)| {
        key == "traefik.enable" && value == "false" || key.ends_with(".lbswarm") && value == "true"
    };
    if !is_routed || labels.iter().any(is_set) || seen.stopped + seen.replaced == 0 {
        return None;
    }
    let name = &service.name;
    let text = format!(
        "Traefik sends requests to the ended tasks of {name} until its next poll, by default for up to 15 s. \
         This plan does not count them."
    );
    let mut finding = KIND.finding(Some(name), text);
    finding
        .reasons
        .push("A scenario with `proxy: traefik` and `host` does, and tries what helps.".to_owned());
    Some(finding)
}
