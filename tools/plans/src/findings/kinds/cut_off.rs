//! The runs show that a route or a call fails for good, and no rule says why.
use from_stack::inputs::Prepared;
use from_stack::trial::{Cause, DeclaredIn};
use reports::proxy_sentence;
use scenarios::sites::Way;

use crate::findings::reach::shown::{self, CutOff};
use crate::findings::reach::{self, variable};
use crate::findings::{Evidence, Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "cut-off",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &[
        "requests through a proxy or from another service keep failing although all tasks run, for a reason that no other \
              kind names",
        "A warning if the proxy is assumed, or if the call is assumed from an env file that several services load",
    ],
    find,
};

fn find(evidence: &Evidence<'_>) -> Vec<Finding> {
    let prepared = evidence.runs.prepared;
    let mut cuts = shown::cut_off(evidence.runs);
    cuts.retain(|cut| cut.way.declared_in == DeclaredIn::Both);
    if cuts.is_empty() {
        return Vec::new();
    }
    let mut rule_findings: Vec<Finding> =
        reach::CHECKS.iter().flat_map(|check| reach::in_plan(evidence, *check)).collect();
    rule_findings.retain(|finding| finding.level != Level::Note);
    cuts.retain(|cut| !rule_findings.iter().any(|other| explains(other, cut)));
    cuts.iter().filter_map(|cut| finding(cut, prepared)).collect()
}

/// True if `other`, a finding of another kind, already says why the way is cut off.
fn explains(other: &Finding, cut: &CutOff<'_>) -> bool {
    let source = &cut.way.source;
    // A broken proxy and a conflict of names concern several services.
    let concerns_several_services =
        |code| [super::proxy_settings::KIND.code, super::route_conflict::KIND.code].contains(&code);
    let is_dependent = source
        .route()
        .zip(other.failing.as_ref())
        .is_some_and(|(route, failing)| failing.includes_other(&source.service, &route.url, cut.cause));
    other.service.as_ref() == Some(&cut.owner)
        || is_dependent
        || source.route().is_some() && concerns_several_services(other.code)
}

/// The finding for a route or call that is cut off. `None` if the failure may come from a value that the plan does not
/// know.
fn finding(cut: &CutOff<'_>, prepared: &Prepared) -> Option<Finding> {
    let source = &cut.way.source;
    let service =
        |name: &str| prepared.deploy.services.iter().find(|create| reach::full_name(create) == name);
    let rests_on_unknown = match &source.way {
        Way::Call(call) => {
            service(&call.caller).and_then(|caller| variable(caller, &call.variable)).is_none()
        }
        Way::Route(_) => {
            let mut labels = service(&source.service)?.spec.annotations.labels.iter();
            labels.any(|(key, value)| !key.ends_with(".rule") && prepared.unknown.is_in(value))
        }
        Way::Port(_) => return None,
    };
    if rests_on_unknown {
        return None;
    }
    let is_assumed = source.route().is_some_and(|route| route.is_assumed);
    let mut finding = KIND.finding(Some(&cut.owner), cut.sentence.clone()).about(&source.service);
    let is_shared = matches!(&source.way, Way::Call(call) if prepared.source().is_shared_variable(&call.caller, &call.variable));
    finding.level = if is_assumed || is_shared { Level::Warning } else { Level::Problem };
    finding.witness = Some(cut.witness);
    finding.requests = Some(cut.way.loss.clone());
    if let Cause::Proxy(problem) = cut.cause {
        finding.reasons.push(proxy_sentence(problem, "The proxy", Some(&cut.owner), "") + ".");
    }
    Some(finding)
}
