//! Several services use one name in their labels, or ask for the same requests.
use from_stack::words::list;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::ProxyProblem;
use sim_core::model::setup::{ProxyKind, image_name};
use sim_core::proxy::traefik::keys::Section;
use sim_core::proxy::{DeclaredRoute, RouteKind};

use crate::findings::reach::{self, Layout, Routed, full_name};
use crate::findings::{Failing, Finding, Kind, Level, Statement, Topic, claim};

pub(crate) const KIND: Kind = Kind {
    code: "route-conflict",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &[
        "several services use one name for a router, middleware or service of Traefik, or have the same rule",
    ],
    find: |evidence| reach::in_plan(evidence, check),
};

/// Kinds of middlewares that hardly two sites define alike.
const SITE_SPECIFIC_MIDDLEWARES: [&str; 7] = [
    "addprefix",
    "basicauth",
    "digestauth",
    "redirectregex",
    "replacepath",
    "replacepathregex",
    "stripprefix",
];

pub(crate) fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<Finding> {
    let mut findings = same_names(after);
    findings.extend(same_rules(after));
    if !after.is_whole_cluster {
        findings
            .extend(after.routed.iter().filter_map(|routed| generic_middleware_name(routed, after, before)));
    }
    findings
}

/// A finding about several services, at the first of them that the files have.
fn conflict_finding(
    layout: &Layout<'_>,
    level: Level,
    rivals: &[&Routed<'_>],
    label: &str,
    (text, mut remedy): (Statement, String),
) -> Option<Finding> {
    if let Some(orphan) = rivals.iter().find(|routed| layout.is_orphan(routed.service)) {
        remedy = format!(
            "{} keeps running although the files no longer have it: deploy with --prune.",
            layout.name(orphan.service)
        );
    }
    let texts = (text, remedy);
    let candidates = rivals
        .iter()
        .map(|rival| layout.finding(&KIND, level, rival.service, &rival.place.keys(label), texts.clone()));
    candidates.min_by_key(|finding| finding.keys.is_empty())
}

fn names(layout: &Layout<'_>, rivals: &[&Routed<'_>]) -> String {
    list(&rivals.iter().map(|routed| layout.name(routed.service)).collect::<Vec<_>>())
}

/// True if services run one program, as when requests are shared between two releases on purpose.
fn run_same_image(rivals: &[&Routed<'_>]) -> bool {
    let images = rivals.iter().map(|routed| image_name(&routed.service.spec.task.container.image));
    images.collect::<SortedSet<_>>().len() == 1
}

/// Reports each router, middleware or Traefik service whose name several services define.
#[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
fn same_names(layout: &Layout<'_>) -> Vec<Finding> {
    let mut conflicts: SortedMap<(ProxyProblem, &str), Vec<&Routed<'_>>> = SortedMap::new();
    for routed in layout.routed.iter().filter(|routed| routed.is_enabled()) {
        for notice in routed.notices.iter().filter(|notice| !layout.is_unknown(&notice.name)) {
            let is_conflict = match notice.problem {
                ProxyProblem::RouterConflict | ProxyProblem::DefinitionConflict => true,
                ProxyProblem::SharedService => routed.used_ports().any(|port| port.name == notice.name),
                _ => false,
            };
            if is_conflict {
                conflicts.entry((notice.problem, &notice.name)).or_default().push(routed);
            }
        }
    }
    conflicts
        .into_iter()
        .filter_map(|((problem, name), rivals)| name_conflict(layout, problem, name, &rivals))
        .collect()
}

/// The finding for `rivals` whose labels all use `name`, which the proxy reports as `problem`.
#[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
fn name_conflict(
    layout: &Layout<'_>,
    problem: ProxyProblem,
    name: &str,
    rivals: &[&Routed<'_>],
) -> Option<Finding> {
    let proxy = layout.proxy_of(rivals[0]).name();
    let rival_names = names(layout, rivals);
    let (level, text) = match problem {
        ProxyProblem::RouterConflict => (
            Level::Problem,
            format!("{proxy} drops the router {name}, because {rival_names} define it differently."),
        ),
        ProxyProblem::DefinitionConflict => (
            Level::Problem,
            format!(
                "{proxy} drops the routers of {rival_names} that use {name}, because several services define it differently."
            ),
        ),
        _ => (
            if run_same_image(rivals) { Level::Warning } else { Level::Problem },
            format!(
                "{proxy} spreads the requests for {rival_names} over all services whose labels define the service {name}."
            ),
        ),
    };
    let remedy = format!(
        "All stacks share the names in Traefik's labels: replace {name} by a name of its own in each service."
    );
    let routes = rivals.iter().flat_map(|rival| rival.routes_with(problem, name));
    let label = Section::Routers.key(name, "rule");
    Some(
        conflict_finding(layout, level, rivals, &label, (text.into(), remedy))?
            .about(&format!("{} {name}", problem.name()))
            .fails(Failing::at_proxy(&[problem]).on(routes)),
    )
}

/// Reports services whose HTTP routes have the same rule, entry points, TLS setting and priority.
fn same_rules(layout: &Layout<'_>) -> Vec<Finding> {
    let mut by_rule: SortedMap<_, Vec<(&Routed<'_>, &DeclaredRoute)>> = SortedMap::new();
    for routed in layout.routed.iter().filter(|routed| routed.is_enabled()) {
        for route in routed.declared.routes.iter().filter(|route| routed.leads_here(route)) {
            let Some(url) = route.urls.first().filter(|url| !url.host.is_empty()) else { continue };
            if route.kind == RouteKind::Http && !layout.is_unknown(&route.rule) {
                let rule =
                    (&url.host, &url.path, &route.rule, &route.entry_points, route.has_tls, &route.priority);
                by_rule.entry((routed.kind.name(), rule)).or_default().push((routed, route));
            }
        }
    }
    let finding = |mut routes: Vec<(&Routed<'_>, &DeclaredRoute)>| {
        routes.dedup_by_key(|(routed, _)| full_name(routed.service).to_owned());
        let rivals = routes.iter().map(|(routed, _)| *routed).collect::<Vec<_>>();
        let (first, route) = routes[0];
        let is_traefik = first.kind == ProxyKind::Traefik;
        // Routers of one name are merged or dropped.
        if rivals.len() < 2 || is_traefik && routes.iter().all(|(_, other)| other.name == route.name) {
            return None;
        }
        let rival_names = names(layout, &rivals);
        let host = &route.urls[0].host;
        let effect =
            if is_traefik { "Only one of them gets the requests" } else { "Caddy mixes their answers" };
        let texts = (
            claim(format!("{rival_names} have the same rule for {host}"), &format!(". {effect}.")),
            "Give each its own host name or path.".to_owned(),
        );
        Some(conflict_finding(layout, Level::Warning, &rivals, &route.label, texts)?.about(host))
    };
    by_rule.into_values().filter_map(finding).collect()
}

/// Reports a new site-specific middleware whose name says nothing of the site, so that another stack may use the name
/// too.
fn generic_middleware_name(routed: &Routed<'_>, after: &Layout<'_>, before: &Layout<'_>) -> Option<Finding> {
    let old = before.counterpart(routed).filter(|_| after.proxy_of(routed).service.is_none())?;
    let words = |text: &str| -> Vec<String> {
        text.split(|c: char| !c.is_alphanumeric())
            .filter(|word| word.len() > 2)
            .map(str::to_lowercase)
            .collect()
    };
    let image = image_name(&routed.service.spec.task.container.image);
    let routers = routed.declared.routes.iter().map(|route| route.name.as_str());
    let site_words: Vec<String> = routers.chain([full_name(routed.service), image]).flat_map(words).collect();
    let (name, _) = routed.declared.middlewares.iter().find(|(name, kind)| {
        SITE_SPECIFIC_MIDDLEWARES.contains(&kind.as_str())
            && old.declared.middlewares.iter().all(|(known, _)| known != name)
            && !site_words.iter().any(|word| name.contains(word))
            && !after.is_unknown(name)
    })?;
    let text = format!(
        "{} defines the middleware {name}. If another stack has one of that name, Traefik drops both and their routers.",
        after.name(routed.service)
    );
    let remedy = format!(
        "Name it {}-{name}, or plan with a dump to check.",
        full_name(routed.service).replace('_', "-")
    );
    Some(
        after
            .finding(&KIND, Level::Warning, routed.service, &["deploy", "labels"], (text, remedy))
            .about(name),
    )
}
