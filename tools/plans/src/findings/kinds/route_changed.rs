//! A route that worked is gone, or now depends on something that the plan cannot check. That may be intended.
use from_stack::specs::replicas;
use from_stack::words::list;
use sim_core::kernel::SortedSet;
use sim_core::model::setup::RequestUrl;
use sim_core::proxy::traefik::keys::{ENABLE, Section};
use sim_core::proxy::{DeclaredRoute, RouteKind};

use crate::findings::reach::{self, LabelPlace, Layout, Routed, full_name};
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "route-changed",
    level: Level::Warning,
    topic: Topic::Reachability,
    meaning: &[
        "a host name or path loses its route, or a router loses TLS or moves to an entry point that may not exist",
    ],
    find: |evidence| reach::in_plan(evidence, check),
};

/// All routes that the labels of a service ask for, wherever they are.
fn routes<'a>(routed: &'a Routed<'_>) -> impl Iterator<Item = &'a DeclaredRoute> + Clone {
    let is_enabled = routed.is_enabled();
    routed.declared.routes.iter().chain(&routed.misplaced.routes).filter(move |_| is_enabled)
}

/// The host and the path of a URL, without a lone `/` after a host.
fn url_text(url: &RequestUrl) -> String {
    if url.path == "/" && !url.host.is_empty() {
        url.host.clone()
    } else {
        format!("{}{}", url.host, url.path)
    }
}

fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<Finding> {
    let urls = |layout: &Layout<'_>| -> SortedSet<String> {
        layout.routed.iter().flat_map(routes).flat_map(|route| &route.urls).map(url_text).collect()
    };
    let urls_before = urls(before);
    let urls_after = urls(after);
    let entry_points: SortedSet<&String> =
        before.routed.iter().flat_map(routes).flat_map(|route| &route.entry_points).collect();
    let check_service = |old: &Routed<'_>| {
        let service =
            after.service(full_name(old.service)).filter(|service| replicas(&service.spec) != Some(0))?;
        let new = after.counterpart(old);
        let name = after.name(service);
        let RouteChange { level, label, text, remedy } =
            lost_route(old, new, &name, [&urls_before, &urls_after], after)
                .or_else(|| altered_router(old, new?, &name, &entry_points, after))
                .or_else(|| no_longer_disabled(old, new, &name, after))?;
        let keys = new.map_or(old.place, |new| new.place).keys(&label);
        Some(after.finding(&KIND, level, service, &keys, (text, remedy)))
    };
    before.routed.iter().filter_map(check_service).collect()
}

/// A change of the routes of a service that is worth a finding.
struct RouteChange {
    level: Level,
    /// The label that the finding points at. Empty if none is left.
    label: String,
    text: String,
    remedy: String,
}

impl RouteChange {
    fn warning(label: &str, text: String, remedy: impl Into<String>) -> Self {
        RouteChange { level: Level::Warning, label: label.to_owned(), text, remedy: remedy.into() }
    }
}

/// Detects URLs, or a TCP or UDP router, that led to the service `name` and have no route now.
fn lost_route(
    old: &Routed<'_>,
    new: Option<&Routed<'_>>,
    name: &str,
    [urls_before, urls_after]: [&SortedSet<String>; 2],
    layout: &Layout<'_>,
) -> Option<RouteChange> {
    let new_routes: Vec<&DeclaredRoute> = new.into_iter().flat_map(routes).collect();
    let is_served = |url: &&RequestUrl| {
        new_routes.iter().any(|route| route.kind != RouteKind::Stream && route.may_match(url))
            || urls_after.contains(&url_text(url))
    };
    let added: Vec<&RequestUrl> = new_routes
        .iter()
        .flat_map(|route| &route.urls)
        .filter(|url| !urls_before.contains(&url_text(url)))
        .collect();
    // What is unknown may be what was written out before, and the other way round.
    let may_be_same = |old: &RequestUrl, new: &RequestUrl| match old.host == new.host {
        true => !layout.differ(&old.path, &new.path),
        false if old.host.is_empty() || new.host.is_empty() => {
            layout.is_unknown(&url_text(old)) || layout.is_unknown(&url_text(new))
        }
        false => !layout.differ(&old.host, &new.host),
    };
    let is_gone = |url: &&RequestUrl| !is_served(url) && !added.iter().any(|new| may_be_same(url, new));
    let gone: SortedSet<String> =
        routes(old).flat_map(|route| &route.urls).filter(is_gone).map(url_text).collect();
    let added: SortedSet<String> = added.into_iter().map(url_text).collect();
    let label = new_routes.first().map_or_else(String::new, |route| route.label.clone());
    if !gone.is_empty() {
        let text = format!("Requests for {} no longer reach {name}.", list(&Vec::from_iter(gone)));
        let remedy = match (added.is_empty(), new.is_some_and(|new| !new.is_enabled())) {
            (_, true) => format!("{ENABLE} is false now."),
            (true, false) => "If they should, keep the labels of that route.".to_owned(),
            (false, false) => format!(
                "Its routes are now for {}. To serve the old ones too, name both.",
                list(&Vec::from_iter(added))
            ),
        };
        return Some(RouteChange::warning(&label, text, remedy));
    }
    let is_stream = |route: &&DeclaredRoute| route.kind == RouteKind::Stream;
    let mut streams = routes(old).filter(is_stream);
    let has_fewer = streams.clone().count() > new_routes.iter().copied().filter(is_stream).count();
    let router =
        streams.find(|route| has_fewer && new_routes.iter().all(|other| other.label != route.label))?;
    let text = format!("Connections through the TCP or UDP router {} no longer reach {name}.", router.name);
    Some(RouteChange::warning(&label, text, "If they should, keep the labels of that router."))
}

/// Detects labels that are now for another version of Traefik, or a router with risky new settings. `entry_points`
/// are those that any route used before.
fn altered_router(
    old: &Routed<'_>,
    new: &Routed<'_>,
    name: &str,
    entry_points: &SortedSet<&String>,
    layout: &Layout<'_>,
) -> Option<RouteChange> {
    if new.has_route(RouteKind::Frontend) != old.has_route(RouteKind::Frontend)
        && new.has_route(RouteKind::Http) != old.has_route(RouteKind::Http)
        && layout.proxy_of(new).settings.major.is_none()
    {
        let version = if new.has_route(RouteKind::Frontend) { "Traefik 1" } else { "Traefik 2 or 3" };
        let text =
            format!("The labels of {name} are now for {version}, and other versions do not read them.");
        return Some(RouteChange::warning(
            &routes(new).next()?.label,
            text,
            "Check the version of the proxy.",
        ));
    }
    new.declared.routes.iter().filter(|_| new.is_enabled()).find_map(|route| {
        let is_same = |other: &&DeclaredRoute| other.kind == route.kind && other.name == route.name;
        compare_router(routes(old).find(is_same)?, route, new, name, entry_points, layout)
    })
}

/// Detects a router that needs an entry point outside `entry_points`, loses TLS, or loses its certificate resolver.
/// `route` is one of the routes of `new`.
fn compare_router(
    old_route: &DeclaredRoute,
    route: &DeclaredRoute,
    new: &Routed<'_>,
    name: &str,
    entry_points: &SortedSet<&String>,
    layout: &Layout<'_>,
) -> Option<RouteChange> {
    let is_proxy_known = layout.proxy_of(new).is_known;
    let router = &route.name;
    let is_untried = |point: &&String| !entry_points.contains(point) && !layout.is_unknown(point);
    let has_other_with_tls = routes(new).any(|other| other.has_tls && other.rule == route.rule);
    let was_known =
        !old_route.entry_points.iter().chain(&old_route.resolver).any(|name| layout.is_unknown(name));
    let (text, remedy) = if let Some(point) =
        route.entry_points.iter().find(is_untried).filter(|_| !is_proxy_known && was_known)
    {
        (
            format!(
                "The router {router} of {name} now needs the entry point {point}. Traefik drops it if that does not exist."
            ),
            format!("Check that the proxy has --entrypoints.{point}.address, or plan with a dump."),
        )
    } else if old_route.has_tls && !has_other_with_tls {
        (
            format!(
                "The router {router} of {name} no longer has TLS. Requests over HTTPS get 404, unless its entry point has TLS."
            ),
            format!("To keep it, write {}=true.", Section::Routers.key(router, "tls")),
        )
    } else {
        let is_known = was_known && !route.resolver.iter().any(|name| layout.is_unknown(name));
        let is_changed = old_route.resolver != route.resolver
            && route.has_tls
            && (!is_proxy_known || route.resolver.is_none());
        let resolver = old_route.resolver.as_ref().filter(|_| is_known && is_changed)?;
        (
            format!(
                "The router {router} of {name} no longer gets its certificate from the resolver {resolver}."
            ),
            "Check that it gets one elsewhere: browsers refuse Traefik's default certificate.".to_owned(),
        )
    };
    Some(RouteChange::warning(&route.label, text, remedy))
}

/// Detects a service that had `traefik.enable=false`, and now has no labels for Traefik.
fn no_longer_disabled(
    old: &Routed<'_>,
    new: Option<&Routed<'_>>,
    name: &str,
    layout: &Layout<'_>,
) -> Option<RouteChange> {
    let mut proxies = layout.proxies.iter().filter(|proxy| proxy.place == LabelPlace::Service);
    let may_expose = old.place == LabelPlace::Service
        && proxies.any(|proxy| proxy.kind == old.kind && !proxy.settings.needs_enable);
    let text = format!(
        "{name} loses {ENABLE}=false. Unless exposedByDefault is false, Traefik logs \"port is missing\" for it at each poll."
    );
    let remedy = "Keep the label in deploy.labels.".to_owned();
    let was_disabled = old.declared.enable.is_some() && !old.is_enabled();
    (was_disabled && new.is_none() && may_expose).then_some(RouteChange {
        level: Level::Note,
        label: String::new(),
        text,
        remedy,
    })
}
