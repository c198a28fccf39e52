//! The labels of a service ask for a route, and the proxy does not make one of them.
mod dependents;

use std::collections::BTreeSet;

use reports::proxy_sentence;
use scenarios::dump::internal::{is_readable_label, readable_name};
use scenarios::suggest::closest;
use sim_core::internal::traefik::{ENABLE, PORT, Section, Spelling, TraefikLabels};
use sim_core::model::ProxyProblem;
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::ProxyKind;
use sim_core::proxy::{DeclaredRoute, RouteKind};

use crate::findings::reach::{self, Layout, Proxy, Routed, in_labels, listening};
use crate::findings::{Failing, Kind, Level, ReportedFinding, Statement, Topic, claim};
use crate::inputs::labels;
use crate::words::list;

pub(crate) const KIND: Kind = Kind {
    code: "no-route",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &[
        "the proxy does not see the labels of a service, or drops them: they are on the container, lack the port or \
              `traefik.enable`, are misspelt or for another version, or name something that does not exist",
    ],
    find: |evidence| reach::in_plan(evidence, check),
};

/// What the proxy says of a name that leads nowhere.
const MISSING: [ProxyProblem; 2] = [ProxyProblem::MissingReference, ProxyProblem::MissingProvider];

pub(crate) fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<ReportedFinding> {
    let middlewares = [before, after].map(|layout| {
        let all = layout.routed.iter().flat_map(|routed| &routed.declared.middlewares);
        all.map(|(name, _)| name.as_str()).collect::<BTreeSet<&str>>()
    });
    let judge = |routed| {
        let (old, proxy) = (before.counterpart(routed), after.proxy_of(routed));
        let case = Case { layout: after, routed, old, proxy, name: after.name(routed.service) };
        let first = (case.misspelt())
            .or_else(|| case.misplaced())
            .or_else(|| case.other_version())
            .or_else(|| routed.notices.iter().find_map(|notice| case.noticed(notice.problem, &notice.name)))
            .or_else(|| case.enable_lost())
            .or_else(|| case.old_syntax());
        let all = first.into_iter().chain(case.missing_middlewares(&middlewares));
        let mut subjects = BTreeSet::new();
        let all: Vec<ReportedFinding> =
            all.filter(|finding| subjects.insert(finding.subject.clone())).collect();
        if all.is_empty() { Vec::from_iter(case.missing_resolver()) } else { all }
    };
    let mut findings = after.routed.iter().filter(|routed| routed.is_meant()).flat_map(judge).collect();
    dependents::merge(&mut findings, after, before);
    findings
}

/// The subject of the finding for a notice of the proxy.
fn subject(problem: ProxyProblem, about: &str) -> String {
    match MISSING.contains(&problem) {
        true => format!("{} {}", problem.name(), about.to_ascii_lowercase()),
        false => problem.name().to_owned(),
    }
}

/// True if a finding is about a middleware that one of these services uses.
pub(crate) fn is_about_middleware(finding: &ReportedFinding, services: &[&ServiceCreate]) -> bool {
    let uses = |service: &&ServiceCreate| {
        let labels = TraefikLabels::of(&service.spec.annotations.labels);
        labels.used_middlewares().any(|name| name.eq_ignore_ascii_case(&finding.subject))
    };
    finding.code == KIND.code && services.iter().any(uses)
}

/// One service with labels.
struct Case<'a> {
    layout: &'a Layout<'a>,
    routed: &'a Routed<'a>,
    /// Its labels before the change.
    old: Option<&'a Routed<'a>>,
    proxy: &'a Proxy<'a>,
    name: String,
}

impl Case<'_> {
    fn finding(
        &self,
        level: Level,
        subject: &str,
        label: &str,
        texts: (impl Into<Statement>, String),
    ) -> Option<ReportedFinding> {
        Some(
            self.layout
                .finding(&KIND, level, self.routed.service, &["deploy", "labels", label], texts)
                .about(subject),
        )
    }

    fn routes(&self) -> &[DeclaredRoute] {
        &self.routed.declared.routes
    }

    /// The value of a label, in whatever case its key is written.
    fn label(&self, key: &str) -> Option<&str> {
        let mut labels = self.routed.service.spec.annotations.labels.iter();
        labels.find(|(own, _)| own.eq_ignore_ascii_case(key)).map(|(_, value)| value.as_str())
    }

    fn misspelt(&self) -> Option<ReportedFinding> {
        let own = Some(&self.routed.service.spec.annotations.labels)
            .filter(|_| self.proxy.kind == ProxyKind::Traefik);
        let (label, meant) = labels::misspelt(own?).filter(|(label, _)| !self.layout.is_unknown(label))?;
        let (shown, meant) = (readable_name(label), readable_name(&meant));
        let text = format!("Traefik does not know the label {shown} of {}.", self.name);
        self.finding(Level::Warning, &shown, label, (text, format!("Write {meant}.")))
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
    fn misplaced(&self) -> Option<ReportedFinding> {
        let Case { routed, proxy, name, .. } = self;
        if !self.routes().is_empty() || routed.misplaced.routes.is_empty() {
            return None;
        }
        let has_moved = self.old.is_some_and(|old| !old.declared.routes.is_empty());
        let is_unseen = routed.notice(ProxyProblem::LabelsOnContainers).is_some();
        let (level, effect) = match proxy.kind {
            ProxyKind::Traefik if is_unseen && (proxy.is_known || has_moved) => {
                (Level::Problem, format!("{} reads only deploy.labels", proxy.name()))
            }
            ProxyKind::Traefik if proxy.service.is_none() || has_moved => {
                (Level::Warning, "Traefik's provider for Swarm reads only deploy.labels".to_owned())
            }
            ProxyKind::Caddy => (Level::Warning, format!("{} sees them only on its own node", proxy.name())),
            _ => return None,
        };
        let text = format!("The labels for the route to {name} are on its containers, and {effect}.");
        let remedy = format!("Move them from services.{name}.labels to services.{name}.deploy.labels.");
        let finding = self.layout.finding(&KIND, level, routed.service, &["labels"], (text, remedy));
        Some(finding.about("container").fails(Failing::at_proxy(&[ProxyProblem::LabelsOnContainers])))
    }

    fn other_version(&self) -> Option<ReportedFinding> {
        let (route, name) = (self.routes().first()?, &self.name);
        let [has_old, has_new] = [RouteKind::Frontend, RouteKind::Http].map(|kind| self.routed.has(kind));
        let (text, remedy) = match self.proxy.settings.major {
            Some(1) if has_new && !has_old => (
                format!("Traefik 1 does not read the labels of {name}, which are for Traefik 2 and 3.")
                    .into(),
                "Write traefik.frontend.rule and traefik.port, or run a newer Traefik.",
            ),
            Some(major @ 2..) if has_old && !has_new => (
                format!("Traefik {major} does not read the labels of {name}, which are for Traefik 1.")
                    .into(),
                "Write traefik.http.routers.NAME.rule and traefik.http.services.NAME.loadbalancer.server.port.",
            ),
            _ if has_old && self.routed.declared.ports.is_empty() => (
                claim(format!("Traefik 1 skips {name}"), ": no label names its port."),
                "Add traefik.port=PORT to deploy.labels.",
            ),
            _ => return None,
        };
        self.finding(Level::Problem, "version", &route.label, (text, remedy.to_owned()))
    }

    /// What the proxy itself logs.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
    fn noticed(&self, problem: ProxyProblem, about: &str) -> Option<ReportedFinding> {
        let Case { layout, routed, proxy, name, .. } = self;
        let has_labels = routed.has(RouteKind::Http) || !routed.declared.middlewares.is_empty();
        let is_unknown =
            layout.is_unknown(about) || self.label(about).is_some_and(|value| layout.is_unknown(value));
        if !has_labels || is_unknown || routed.has(RouteKind::Frontend) || proxy.settings.major == Some(1) {
            return None;
        }
        let if_known = if proxy.is_known { Level::Problem } else { Level::Warning };
        let route = self.routes().iter().find(|route| route.name == about || route.rule == about);
        let mut label = route.or(self.routes().first()).map_or("", |route| &route.label).to_owned();
        let (mut shown, readable) = (about, readable_name(about));
        let (level, remedy) = match problem {
            ProxyProblem::NotEnabled if routed.declared.enable.is_none() => {
                (if_known, format!("Add {ENABLE}=true to deploy.labels."))
            }
            ProxyProblem::Constrained => {
                let constraints =
                    proxy.settings.constraints.as_ref().filter(|text| !layout.is_unknown(text))?;
                let labels = &routed.service.spec.annotations.labels;
                if labels.iter().any(|(key, value)| constraints.contains(key) && layout.is_unknown(value)) {
                    return None;
                }
                // The labels may be for another Traefik.
                let level = if layout.is_whole { if_known } else { Level::Warning };
                (level, format!("Add the label that {constraints} asks for to deploy.labels."))
            }
            ProxyProblem::PortMissing => {
                shown = self
                    .routes()
                    .first()
                    .map_or(about, |route| route.service.as_deref().unwrap_or(&route.name));
                shown = if routed.declared.ports.is_empty() { shown.split('@').next()? } else { about };
                (Level::Problem, self.port_remedy(shown))
            }
            ProxyProblem::BothSpellings => {
                (if_known, format!("Remove the labels {}.", Spelling::Docker.key("*")))
            }
            ProxyProblem::UnknownLabel => {
                (label, shown) = (about.to_owned(), &readable);
                let how = if shown == about { "Correct its spelling" } else { "Write it as name=value" };
                (Level::Problem, format!("{how}: one unknown field voids all labels of the service."))
            }
            ProxyProblem::InvalidValue if route.is_some() => {
                shown = if is_readable_label(&label, about) { about } else { "" };
                let remedy = match route?.needs_old_syntax {
                    true => "Traefik 3 takes one argument: write Host(`a`) || Host(`b`).",
                    false => {
                        "Write the rule like Host(`shop.example`) && PathPrefix(`/api`), with backticks."
                    }
                };
                (Level::Problem, remedy.to_owned())
            }
            ProxyProblem::InvalidValue => {
                label = if self.label(about).is_some() { about.to_owned() } else { label };
                (
                    Level::Problem,
                    "Correct the value. In a list of labels, quotes after the = are a part of it.".to_owned(),
                )
            }
            ProxyProblem::AmbiguousService => {
                let names: Vec<&str> = routed.declared.ports.iter().map(|port| port.name.as_str()).collect();
                let remedy =
                    format!("Add {}, with one of {}.", Section::Routers.key(about, "service"), list(&names));
                (Level::Problem, format!("{remedy} Each router of {name} needs such a label."))
            }
            ProxyProblem::MissingReference => self.missing_reference(about)?,
            ProxyProblem::MissingProvider if proxy.service.is_some() => {
                (if_known, "Without the @ and what follows it, the name means what labels define.".to_owned())
            }
            _ => return None,
        };
        let proxy = proxy.name();
        let text = proxy_sentence(problem, &proxy, Some(name), shown) + ".";
        let text = match problem {
            ProxyProblem::PortMissing => {
                format!("{proxy} skips {name}, because no label names its port.").into()
            }
            ProxyProblem::BothSpellings | ProxyProblem::UnknownLabel => {
                Statement { claim: format!("{proxy} skips {name}"), text }
            }
            ProxyProblem::AmbiguousService => {
                Statement { claim: format!("{proxy} drops the router \"{about}\" of {name}"), text }
            }
            ProxyProblem::MissingReference | ProxyProblem::MissingProvider => {
                Statement { claim: format!("{proxy} drops a router of {name}"), text }
            }
            _ => text.into(),
        };
        let routes = routed.routes_with(problem, about);
        // The proxy does not know which requests a router that it cannot read was meant for.
        let is_unread = problem == ProxyProblem::InvalidValue && !routes.is_empty();
        let failing =
            Failing::at_proxy(&[if is_unread { ProxyProblem::NoRoute } else { problem }]).on(routes);
        Some(self.finding(level, &subject(problem, about), &label, (text, remedy))?.fails(failing))
    }

    fn port_remedy(&self, service: &str) -> String {
        let Case { layout, routed, .. } = self;
        let earlier = self.old.iter().flat_map(|old| &old.declared.ports).chain(&routed.misplaced.ports);
        let port = (earlier.filter_map(|port| port.port).next())
            .or_else(|| listening::of_image(routed.service, layout)?.first().copied())
            .or_else(|| layout.ignored(routed.service).expose.first()?.parse().ok())
            .or_else(|| Some(listening::of_settings(routed.service).first()?.0));
        let port = port.map_or_else(|| "PORT".to_owned(), |port| port.to_string());
        let any =
            if self.routes().is_empty() { " If it only defines middlewares, any port will do." } else { "" };
        format!("Add {}={port} to deploy.labels.{any}", Section::Services.key(service, PORT))
    }

    /// A service, middleware or entry point that no known labels or flags define.
    fn missing_reference(&self, missing: &str) -> Option<(Level, String)> {
        let Case { layout, routed, proxy, .. } = self;
        let first = missing.split(',').next().unwrap_or_default().trim();
        let missing = missing.to_ascii_lowercase();
        let known = &proxy.settings.entry_points;
        let is_lacking = !known.is_empty() && known.iter().all(|name| name != first);
        if is_lacking && self.routes().iter().any(|route| route.entry_points.iter().any(|name| name == first))
        {
            let remedy = format!("Its entry points are {}: use one of them.", list(known));
            return proxy.is_known.then_some((Level::Problem, remedy));
        }
        let names = |reference: &String| in_labels(reference) == Some(&missing);
        if self.routes().iter().any(|route| route.service.iter().any(names)) {
            // The service that defines it may be skipped for a reason of its own.
            if layout.routed.iter().flat_map(|other| &other.declared.ports).any(|port| port.name == missing) {
                return None;
            }
            let own: Vec<&str> = routed.declared.ports.iter().map(|port| port.name.as_str()).collect();
            let is_certain = layout.is_whole || routed.used_ports().next().is_none();
            let remedy = format!(
                "The labels of {} define {} under {}: use that name.",
                self.name,
                list(&own),
                Section::Services.path()
            );
            let is_known = !own.iter().any(|name| layout.is_unknown(name));
            return is_known.then_some((if is_certain { Level::Problem } else { Level::Warning }, remedy));
        }
        let remedy =
            format!("Define it under {}.{missing}, or correct the name.", Section::Middlewares.path());
        layout.is_whole.then_some((Level::Problem, remedy))
    }

    fn enable_lost(&self) -> Option<ReportedFinding> {
        let route = self
            .routes()
            .first()
            .filter(|_| self.routed.declared.enable.is_none() && !self.proxy.is_known)?;
        let is_enabled = |other: &Routed<'_>| other.is_meant() && other.declared.enable.is_some();
        let is_usual = match self.old.filter(|old| !old.declared.routes.is_empty()) {
            Some(old) => is_enabled(old),
            None => self.layout.routed.iter().any(is_enabled),
        };
        let text = format!("{} has routers but lacks {ENABLE}=true", self.name);
        let text = claim(text, ": Traefik skips it if exposedByDefault is false, as is usual.");
        let remedy = format!("Add {ENABLE}=true to deploy.labels.");
        self.finding(Level::Warning, "enable", &route.label, (text, remedy))
            .filter(|_| is_usual && self.proxy.kind == ProxyKind::Traefik)
    }

    fn old_syntax(&self) -> Option<ReportedFinding> {
        let route = self
            .routes()
            .iter()
            .find(|route| route.needs_old_syntax && !self.layout.is_unknown(&route.rule))?;
        let had_none =
            self.old.is_some_and(|old| old.declared.routes.iter().all(|route| !route.needs_old_syntax));
        let (level, effect) = match self.proxy.settings.major {
            _ if self.proxy.settings.has_new_rules => (Level::Problem, "which Traefik 3 does not understand"),
            None | Some(3..) if had_none && !self.proxy.is_known => {
                (Level::Warning, "which fails if the proxy is Traefik 3")
            }
            _ => return None,
        };
        let text = format!(
            "The rule of the router {} of {} has the syntax of Traefik 2, {effect}.",
            route.name, self.name
        );
        let remedy = "Write Host(`a`) || Host(`b`) for lists, HostRegexp(`.+`) for placeholders, and Header for Headers.";
        let failing = Failing::at_proxy(&[ProxyProblem::NoRoute]).on([route]);
        Some(self.finding(level, "syntax", &route.label, (text, remedy.to_owned()))?.fails(failing))
    }

    /// The middlewares that do not exist, and those that only another stack or a file can define, where that is in doubt.
    fn missing_middlewares(&self, [defined_before, defined]: &[BTreeSet<&str>; 2]) -> Vec<ReportedFinding> {
        let Case { layout, routed, proxy, name, .. } = self;
        let old_routes = || self.old.iter().flat_map(|old| &old.declared.routes);
        let uses =
            self.routes().iter().flat_map(|route| route.middlewares.iter().map(move |used| (route, used)));
        let is_used = |own: &&str| uses.clone().any(|(_, used)| in_labels(used) == Some(own));
        let own = routed.declared.middlewares.iter().map(|(own, _)| own.as_str());
        let unused: Vec<&str> = own.filter(|own| !is_used(own)).collect();
        uses.clone().filter(|(_, used)| !layout.is_unknown(used)).filter_map(|(route, used)| {
            let plain = in_labels(used);
            let is_defined = plain.is_some_and(|plain| defined.contains(plain));
            let mut notices = routed.notices.iter().map(|notice| (notice.problem, notice.name.as_str()));
            let notice = notices.find(|(problem, about)| {
                let meant = if *problem == ProxyProblem::MissingReference { plain } else { Some(used.as_str()) };
                MISSING.contains(problem) && meant.is_some_and(|meant| meant.eq_ignore_ascii_case(about))
            });
            // The proxy notices only the first flaw of a router.
            let is_absent = layout.is_whole && route.kind == RouteKind::Http && !is_defined && !used.contains('@');
            let notice = notice.or(is_absent.then_some((ProxyProblem::MissingReference, used.as_str())));
            if let Some(finding) = notice.and_then(|(problem, about)| self.noticed(problem, about)) {
                return Some(finding);
            }
            let is_new = old_routes().any(|old| old.name == route.name)
                && old_routes().all(|old| !old.middlewares.contains(used));
            let remedy = match plain {
                // Which of `@swarm` and `@docker` works depends on the version.
                _ if is_defined && (proxy.service.is_some() || !is_new || !used.contains('@')) => {
                    return None;
                }
                Some(plain) if is_defined => {
                    format!("Write {plain}: labels are @swarm in Traefik 3, and @docker in Traefik 2.")
                }
                Some(plain) if defined_before.contains(plain) => {
                    "This change removes its definition.".to_owned()
                }
                Some(plain) if closest(plain, &unused).is_some() => {
                    format!("{name} defines {}: write that.", closest(plain, &unused)?)
                }
                _ if is_new && !used.ends_with("@internal") => {
                    format!("These files do not define it. Check that {used} exists before you deploy.")
                }
                // In Traefik 3, `@docker` means the labels of containers.
                Some(_) if proxy.service.is_some() && (!used.ends_with("@docker") || proxy.settings.major == Some(2)) => {
                    "These files have the proxy, but do not define it. Unless another stack does, requests get 404.".to_owned()
                }
                _ => return None,
            };
            let text = format!(
                "Traefik drops the router {} of {name} unless the middleware {used} exists.",
                route.name
            );
            let label = Section::Routers.key(&route.name, "middlewares");
            let routes = self.routes().iter().filter(|route| route.middlewares.contains(used));
            let failing = Failing::at_proxy(&MISSING);
            Some(self.finding(Level::Warning, used, &label, (text, remedy))?.fails(failing.on(routes)))
        })
        .collect()
    }

    fn missing_resolver(&self) -> Option<ReportedFinding> {
        let known = Some(&self.proxy.settings.resolvers).filter(|_| self.proxy.is_known)?;
        let is_missing = |name: &&String| !known.contains(name) && !self.layout.is_unknown(name);
        let (route, resolver) = self
            .routes()
            .iter()
            .find_map(|route| Some((route, route.resolver.as_ref().filter(is_missing)?)))?;
        let text = format!(
            "Traefik has no certificate resolver {resolver}, so it gets no certificate for the router {} of {}.",
            route.name, self.name
        );
        let remedy = match known.is_empty() {
            true => format!("Give Traefik the flags --certificatesresolvers.{resolver}.acme.*."),
            false => format!("It has {}: use that name.", list(known)),
        };
        let label = Section::Routers.key(&route.name, "tls.certresolver");
        self.finding(Level::Warning, resolver, &label, (text, remedy))
    }
}
