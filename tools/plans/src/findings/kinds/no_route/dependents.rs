//! When Traefik skips a service, it also drops the routers of other services that use what its labels define.
use from_stack::words::{Names, distinct, list, plain};
use reports::plural;
use sim_core::kernel::SortedSet;
use sim_core::model::ProxyProblem::MissingReference;

use super::subject;
use crate::findings::reach::{Layout, Routed, full_name};
use crate::findings::{Failing, Finding};

/// The other services that refer to a definition of `owner` which the proxy misses, each with the name of the
/// definition.
fn dependents_of<'a>(owner: &Routed<'_>, layout: &'a Layout<'a>) -> Vec<(&'a Routed<'a>, &'a str)> {
    let others = layout
        .routed
        .iter()
        .filter(|other| other.is_enabled() && full_name(other.service) != full_name(owner.service));
    let notices = others.flat_map(|other| other.notices.iter().map(move |notice| (other, notice)));
    let missing = notices.filter(|(_, notice)| {
        notice.problem == MissingReference && definition_kind(owner, &notice.name).is_some()
    });
    missing.map(|(other, notice)| (other, notice.name.as_str())).collect()
}

/// Whether the labels of `owner` define `name` as a `middleware` or a `service`. `None` if they do not define it.
fn definition_kind(owner: &Routed<'_>, name: &str) -> Option<&'static str> {
    if owner.declared.middlewares.iter().any(|(defined, _)| defined.eq_ignore_ascii_case(name)) {
        return Some("middleware");
    }
    owner.declared.ports.iter().any(|port| port.name.eq_ignore_ascii_case(name)).then_some("service")
}

/// Adds the dropped routers to the finding about the skipped service, in place of findings of their own.
pub(super) fn merge(findings: &mut Vec<Finding>, after: &Layout<'_>, before: &Layout<'_>) {
    let mut explained = SortedSet::new();
    for owner in after.routed.iter().filter(|routed| !routed.notices.is_empty()) {
        let name = Some(after.name(owner.service));
        let Some(finding) = findings.iter_mut().find(|finding| finding.service == name) else { continue };
        let dependents = dependents_of(owner, after);
        let Some(failing) = finding.failing.as_mut().filter(|_| !dependents.is_empty()) else { continue };
        let mut routers = SortedSet::new();
        let mut hosts = SortedSet::new();
        for (other, used) in &dependents {
            let routes = other.routes_with(MissingReference, used);
            routers.extend(routes.iter().map(|route| &route.name));
            hosts.extend(routes.iter().flat_map(|route| &route.urls).map(|url| url.host.as_str()));
            failing.add(full_name(other.service), Failing::at_proxy(&[MissingReference]).on(routes));
            explained.insert((Some(after.name(other.service)), subject(MissingReference, used)));
        }
        hosts.remove("");
        let definitions = dependents
            .iter()
            .filter_map(|(_, used)| Some(format!("{} {used}", definition_kind(owner, used)?)));
        finding.text += &plain(&format!(
            " Without its {}, Traefik drops {} of {}{}.",
            list(&distinct(definitions)),
            plural(routers.len() as u64, "a router", "routers"),
            list(&distinct(dependents.iter().map(|(other, _)| after.name(other.service)))),
            Names(None).any(hosts).map(|hosts| format!(" ({hosts})")).unwrap_or_default(),
        ));
        // A router that is dropped from now on makes an old mistake a new finding.
        let was_dropped = |(other, used): &(&Routed<'_>, &str)| {
            let count = |routed: &Routed<'_>| routed.routes_with(MissingReference, used).len();
            before
                .counterpart(other)
                .is_some_and(|old| old.notice(MissingReference).is_some() && count(old) >= count(other))
        };
        if !dependents.iter().all(was_dropped) {
            finding.subject += " with further routers";
        }
    }
    findings.retain(|finding| !explained.contains(&(finding.service.clone(), finding.subject.clone())));
}
