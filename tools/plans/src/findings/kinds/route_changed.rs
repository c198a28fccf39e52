//! A route that worked is gone, or now depends on something that the plan cannot check. That may be intended.
use std::collections::BTreeSet;

use sim_core::internal::traefik::{ENABLE, Section};
use sim_core::model::setup::RequestUrl;
use sim_core::proxy::{DeclaredRoute, RouteKind};

use crate::findings::reach::{self, Layout, Routed, full_name};
use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::specs::replicas;
use crate::words::list;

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
    let is_meant = routed.is_meant();
    routed.declared.routes.iter().chain(&routed.misplaced.routes).filter(move |_| is_meant)
}

fn shown(url: &RequestUrl) -> String {
    if url.path == "/" && !url.host.is_empty() {
        url.host.clone()
    } else {
        format!("{}{}", url.host, url.path)
    }
}

fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<ReportedFinding> {
    let urls = |layout: &Layout<'_>| -> BTreeSet<String> {
        layout.routed.iter().flat_map(routes).flat_map(|route| &route.urls).map(shown).collect()
    };
    let (urls_before, urls_after) = (urls(before), urls(after));
    let entry_points: BTreeSet<&String> =
        before.routed.iter().flat_map(routes).flat_map(|route| &route.entry_points).collect();
    let judge = |old: &Routed<'_>| {
        let service =
            after.service(full_name(old.service)).filter(|service| replicas(&service.spec) != Some(0))?;
        let (new, name) = (after.counterpart(old), after.name(service));
        let (level, label, texts) = lost(old, new, &name, [&urls_before, &urls_after], after)
            .or_else(|| altered(old, new?, &name, &entry_points, after))
            .or_else(|| no_longer_disabled(old, new, &name, after))?;
        Some(after.finding(&KIND, level, service, &["deploy", "labels", &label], texts))
    };
    before.routed.iter().filter_map(judge).collect()
}

/// The level, the label concerned, the finding and its remedy.
type Change = (Level, String, (String, String));

/// Requests that a service got, and that no route is for now.
fn lost(
    old: &Routed<'_>,
    new: Option<&Routed<'_>>,
    name: &str,
    [urls_before, urls_after]: [&BTreeSet<String>; 2],
    layout: &Layout<'_>,
) -> Option<Change> {
    let now: Vec<&DeclaredRoute> = new.into_iter().flat_map(routes).collect();
    let is_served = |url: &&RequestUrl| {
        now.iter().any(|route| route.kind != RouteKind::Stream && route.may_match(url))
            || urls_after.contains(&shown(url))
    };
    let added: Vec<&RequestUrl> =
        now.iter().flat_map(|route| &route.urls).filter(|url| !urls_before.contains(&shown(url))).collect();
    // What is unknown may be what was written out before, and the other way round.
    let may_be_same = |old: &RequestUrl, new: &RequestUrl| match old.host == new.host {
        true => !layout.differ(&old.path, &new.path),
        false if old.host.is_empty() || new.host.is_empty() => {
            layout.is_unknown(&shown(old)) || layout.is_unknown(&shown(new))
        }
        false => !layout.differ(&old.host, &new.host),
    };
    let is_gone = |url: &&RequestUrl| !is_served(url) && !added.iter().any(|new| may_be_same(url, new));
    let gone: BTreeSet<String> =
        routes(old).flat_map(|route| &route.urls).filter(is_gone).map(shown).collect();
    let added: BTreeSet<String> = added.into_iter().map(shown).collect();
    let label = now.first().map_or_else(String::new, |route| route.label.clone());
    if !gone.is_empty() {
        let text = format!("Requests for {} no longer reach {name}.", list(&Vec::from_iter(gone)));
        let remedy = match (added.is_empty(), new.is_some_and(|new| !new.is_meant())) {
            (_, true) => format!("{ENABLE} is false now."),
            (true, false) => "If they should, keep the labels of that route.".to_owned(),
            (false, false) => format!(
                "Its routes are now for {}. To serve the old ones too, name both.",
                list(&Vec::from_iter(added))
            ),
        };
        return Some((Level::Warning, label, (text, remedy)));
    }
    let is_stream = |route: &&DeclaredRoute| route.kind == RouteKind::Stream;
    let mut streams = routes(old).filter(is_stream);
    let has_fewer = streams.clone().count() > now.iter().copied().filter(is_stream).count();
    let router = streams.find(|route| has_fewer && now.iter().all(|other| other.label != route.label))?;
    let text = format!("Connections through the TCP or UDP router {} no longer reach {name}.", router.name);
    Some((Level::Warning, label, (text, "If they should, keep the labels of that router.".to_owned())))
}

/// A router that stays, with settings that the proxy may not have.
fn altered(
    old: &Routed<'_>,
    new: &Routed<'_>,
    name: &str,
    entry_points: &BTreeSet<&String>,
    layout: &Layout<'_>,
) -> Option<Change> {
    let is_checked = layout.proxy_of(new).is_known;
    if new.has(RouteKind::Frontend) != old.has(RouteKind::Frontend)
        && new.has(RouteKind::Http) != old.has(RouteKind::Http)
        && layout.proxy_of(new).settings.major.is_none()
    {
        let version = if new.has(RouteKind::Frontend) { "Traefik 1" } else { "Traefik 2 or 3" };
        let text =
            format!("The labels of {name} are now for {version}, and other versions do not read them.");
        return Some((
            Level::Warning,
            routes(new).next()?.label.clone(),
            (text, "Check the version of the proxy.".to_owned()),
        ));
    }
    new.declared.routes.iter().filter(|_| new.is_meant()).find_map(|route| {
        let is_same = |other: &&DeclaredRoute| other.kind == route.kind && other.name == route.name;
        let (was, router) = (routes(old).find(is_same)?, &route.name);
        let is_untried = |point: &&String| !entry_points.contains(point) && !layout.is_unknown(point);
        let has_other_with_tls = routes(new).any(|other| other.has_tls && other.rule == route.rule);
        let was_known = !was.entry_points.iter().chain(&was.resolver).any(|name| layout.is_unknown(name));
        let texts = if let Some(point) = route.entry_points.iter().find(is_untried).filter(|_| !is_checked && was_known) {
            (
                format!("The router {router} of {name} now needs the entry point {point}. Traefik drops it if that does not exist."),
                format!("Check that the proxy has --entrypoints.{point}.address, or plan with a dump."),
            )
        } else if was.has_tls && !has_other_with_tls {
            (
                format!("The router {router} of {name} no longer has TLS. Requests over HTTPS get 404, unless its entry point has TLS."),
                format!("To keep it, write {}=true.", Section::Routers.key(router, "tls")),
            )
        } else {
            let is_known = was_known && !route.resolver.iter().any(|name| layout.is_unknown(name));
            let is_changed = was.resolver != route.resolver && route.has_tls && (!is_checked || route.resolver.is_none());
            let resolver = was.resolver.as_ref().filter(|_| is_known && is_changed)?;
            (
                format!("The router {router} of {name} no longer gets its certificate from the resolver {resolver}."),
                "Check that it gets one elsewhere: browsers refuse Traefik's default certificate.".to_owned(),
            )
        };
        Some((Level::Warning, route.label.clone(), texts))
    })
}

/// A service that turned Traefik away, and now has no labels for it.
fn no_longer_disabled(
    old: &Routed<'_>,
    new: Option<&Routed<'_>>,
    name: &str,
    layout: &Layout<'_>,
) -> Option<Change> {
    let may_expose =
        layout.proxies.iter().any(|proxy| proxy.kind == old.kind && !proxy.settings.needs_enable);
    let text = format!(
        "{name} loses {ENABLE}=false. Unless exposedByDefault is false, Traefik logs \"port is missing\" for it at each poll."
    );
    let remedy = "Keep the label in deploy.labels.".to_owned();
    (old.declared.enable.is_some() && !old.is_meant() && new.is_none() && may_expose).then_some((
        Level::Note,
        String::new(),
        (text, remedy),
    ))
}
