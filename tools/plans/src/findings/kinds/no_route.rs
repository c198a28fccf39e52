//! The labels of a service ask for a route, and the proxy does not make one of them.
mod dependents;
mod hosts;
mod middlewares;

use dumps::secrets::{is_readable_label, readable_name};
use from_stack::inputs::labels;
use from_stack::words::list;
use reports::proxy_sentence;
use sim_core::kernel::SortedSet;
use sim_core::model::ProxyProblem;
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::ProxyKind;
use sim_core::proxy::traefik::keys::{ENABLE, PORT, Section, Spelling};
use sim_core::proxy::traefik::labels::TraefikLabels;
use sim_core::proxy::{DeclaredRoute, RouteKind};

use crate::findings::reach::{self, LabelPlace, Layout, Proxy, Routed, in_labels, listening};
use crate::findings::{Failing, Finding, Kind, Level, Statement, Topic, claim};

pub(crate) const KIND: Kind = Kind {
    code: "no-route",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &[
        "the proxy does not see the labels of a service, or drops them: they are on the container, lack the port or \
              `traefik.enable`, are misspelt or for another version, have a rule that never matches, or name something that does not exist",
    ],
    find: |evidence| reach::in_plan(evidence, check),
};

/// The problems that the proxy reports for a name that nothing defines.
const MISSING: [ProxyProblem; 2] = [ProxyProblem::MissingReference, ProxyProblem::MissingProvider];

pub(crate) fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<Finding> {
    let definitions = middlewares::Definitions::of(before, after);
    let mut findings = Vec::new();
    for routed in after.routed.iter().filter(|routed| routed.is_enabled()) {
        let check = RouteCheck {
            layout: after,
            routed,
            old: before.counterpart(routed),
            proxy: after.proxy_of(routed),
            name: after.name(routed.service),
        };
        findings.extend(check.findings(&definitions));
    }
    dependents::merge(&mut findings, after, before);
    findings
}

/// The subject of the finding for a notice of the proxy.
fn subject(problem: ProxyProblem, culprit: &str) -> String {
    match MISSING.contains(&problem) {
        true => format!("{} {}", problem.name(), culprit.to_ascii_lowercase()),
        false => problem.name().to_owned(),
    }
}

/// True if a finding is about a middleware that one of these services uses.
pub(crate) fn is_about_middleware(finding: &Finding, services: &[&ServiceCreate]) -> bool {
    let uses = |service: &&ServiceCreate| {
        [LabelPlace::Service, LabelPlace::Containers].into_iter().any(|place| {
            let labels = TraefikLabels::of(place.labels(service));
            labels.used_middlewares().any(|name| name.eq_ignore_ascii_case(&finding.subject))
        })
    };
    finding.code == KIND.code && services.iter().any(uses)
}

/// The inputs for checking the proxy labels of one service.
struct RouteCheck<'a> {
    layout: &'a Layout<'a>,
    routed: &'a Routed<'a>,
    /// Its labels before the change.
    old: Option<&'a Routed<'a>>,
    proxy: &'a Proxy<'a>,
    name: String,
}

impl RouteCheck<'_> {
    /// The first flaw of the labels and all missing middlewares, or else a missing certificate resolver.
    fn findings(&self, definitions: &middlewares::Definitions<'_>) -> Vec<Finding> {
        let routed = self.routed;
        let first_flaw = self
            .misspelt()
            .or_else(|| self.misplaced())
            .or_else(|| self.other_version())
            .or_else(|| {
                routed.notices.iter().find_map(|notice| self.explain_notice(notice.problem, &notice.name))
            })
            .or_else(|| self.never_matches())
            .or_else(|| self.enable_lost())
            .or_else(|| self.old_syntax());
        let mut findings = Vec::from_iter(first_flaw);
        findings.extend(self.missing_middlewares(definitions));
        let mut subjects = SortedSet::new();
        findings.retain(|finding| subjects.insert(finding.subject.clone()));
        if findings.is_empty() {
            findings.extend(self.missing_resolver());
        }
        findings
    }

    /// A finding that points at `label`. `texts` are its statement and its remedy. Always `Some`, as the rules return it.
    fn finding(
        &self,
        level: Level,
        subject: &str,
        label: &str,
        texts: (impl Into<Statement>, String),
    ) -> Option<Finding> {
        Some(
            self.layout
                .finding(&KIND, level, self.routed.service, &self.routed.place.keys(label), texts)
                .about(subject),
        )
    }

    fn routes(&self) -> &[DeclaredRoute] {
        &self.routed.declared.routes
    }

    /// The value of a label, in whatever case its key is written.
    fn label(&self, key: &str) -> Option<&str> {
        let mut labels = self.routed.labels().iter();
        labels.find(|(written_key, _)| written_key.eq_ignore_ascii_case(key)).map(|(_, value)| value.as_str())
    }

    /// Reports a label that looks like a misspelling of one of Traefik's.
    fn misspelt(&self) -> Option<Finding> {
        let traefik_labels = (self.proxy.kind == ProxyKind::Traefik).then_some(self.routed.labels());
        let (label, intended) =
            labels::misspelt(traefik_labels?).filter(|(label, _)| !self.layout.is_unknown(label))?;
        let printable = readable_name(label);
        let intended = readable_name(&intended);
        let text = format!("Traefik does not know the label {printable} of {}.", self.name);
        self.finding(Level::Warning, &printable, label, (text, format!("Write {intended}.")))
    }

    /// Reports routes that are in the labels of the containers, and not in `deploy.labels`.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
    fn misplaced(&self) -> Option<Finding> {
        let RouteCheck { routed, proxy, name, .. } = self;
        let is_in_doubt = match routed.place {
            LabelPlace::Service => self.routes().is_empty() && !routed.misplaced.routes.is_empty(),
            // A configuration file may lack the provider for Docker.
            LabelPlace::Containers => !self.routes().is_empty() && !proxy.is_known,
        };
        if !is_in_doubt {
            return None;
        }
        let has_moved =
            self.old.is_some_and(|old| old.place == LabelPlace::Service && !old.declared.routes.is_empty());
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

    /// Reports labels for another major version of Traefik, and labels for Traefik 1 without a port.
    fn other_version(&self) -> Option<Finding> {
        let route = self.routes().first()?;
        let name = &self.name;
        let [has_v1_labels, has_v2_labels] =
            [RouteKind::Frontend, RouteKind::Http].map(|kind| self.routed.has_route(kind));
        let lacks_port = self.routed.place == LabelPlace::Service && self.routed.declared.ports.is_empty();
        let (text, remedy) = match self.proxy.settings.major {
            Some(1) if has_v2_labels && !has_v1_labels => (
                format!("Traefik 1 does not read the labels of {name}, which are for Traefik 2 and 3.")
                    .into(),
                "Write traefik.frontend.rule and traefik.port, or run a newer Traefik.",
            ),
            Some(major @ 2..) if has_v1_labels && !has_v2_labels => (
                format!("Traefik {major} does not read the labels of {name}, which are for Traefik 1.")
                    .into(),
                "Write traefik.http.routers.NAME.rule and traefik.http.services.NAME.loadbalancer.server.port.",
            ),
            _ if has_v1_labels && lacks_port => (
                claim(format!("Traefik 1 skips {name}"), ": no label names its port."),
                "Add traefik.port=PORT to deploy.labels.",
            ),
            _ => return None,
        };
        self.finding(Level::Problem, "version", &route.label, (text, remedy.to_owned()))
    }

    /// Turns what the proxy logs into a finding with a remedy. `culprit` is the name, label or value in the log line.
    /// `None` if the problem belongs to another kind of finding, or may come from an unknown value.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
    fn explain_notice(&self, problem: ProxyProblem, culprit: &str) -> Option<Finding> {
        let RouteCheck { layout, routed, proxy, name, .. } = self;
        let has_labels = routed.has_route(RouteKind::Http) || !routed.declared.middlewares.is_empty();
        let is_unknown =
            layout.is_unknown(culprit) || self.label(culprit).is_some_and(|value| layout.is_unknown(value));
        if !has_labels
            || is_unknown
            || routed.has_route(RouteKind::Frontend)
            || proxy.settings.major == Some(1)
        {
            return None;
        }
        let level_if_known = if proxy.is_known { Level::Problem } else { Level::Warning };
        let route = self.routes().iter().find(|route| route.name == culprit || route.rule == culprit);
        let mut label = route.or(self.routes().first()).map_or("", |route| &route.label).to_owned();
        let mut printable = culprit;
        let readable = readable_name(culprit);
        let (level, remedy) = match problem {
            ProxyProblem::NotEnabled if routed.declared.enable.is_none() => {
                (level_if_known, self.enable_remedy())
            }
            ProxyProblem::Constrained => {
                // The labels may be for another Traefik.
                let level = if layout.is_whole_cluster { level_if_known } else { Level::Warning };
                (level, self.constraint_remedy()?)
            }
            ProxyProblem::PortMissing => {
                printable = self
                    .routes()
                    .first()
                    .map_or(culprit, |route| route.service.as_deref().unwrap_or(&route.name));
                printable =
                    if routed.declared.ports.is_empty() { printable.split('@').next()? } else { culprit };
                (Level::Problem, self.port_remedy(printable))
            }
            ProxyProblem::BothSpellings => {
                (level_if_known, format!("Remove the labels {}.", Spelling::Docker.key("*")))
            }
            ProxyProblem::UnknownLabel => {
                label = culprit.to_owned();
                printable = &readable;
                let how =
                    if printable == culprit { "Correct its spelling" } else { "Write it as name=value" };
                (Level::Problem, format!("{how}: one unknown field voids all labels of the service."))
            }
            ProxyProblem::InvalidValue if route.is_some() => {
                printable = if is_readable_label(&label, culprit) { culprit } else { "" };
                let remedy = match route?.needs_old_syntax {
                    _ if !culprit.is_ascii() => {
                        "Traefik takes only ASCII in a host name: write it in Punycode, which begins with xn--."
                    }
                    true => "Traefik 3 takes one argument: write Host(`a`) || Host(`b`).",
                    false => {
                        "Write the rule like Host(`shop.example`) && PathPrefix(`/api`), with backticks."
                    }
                };
                (Level::Problem, remedy.to_owned())
            }
            ProxyProblem::InvalidValue => {
                label = if self.label(culprit).is_some() { culprit.to_owned() } else { label };
                (
                    Level::Problem,
                    "Correct the value. In a list of labels, quotes after the = are a part of it.".to_owned(),
                )
            }
            ProxyProblem::AmbiguousService => {
                let names: Vec<&str> = routed.declared.ports.iter().map(|port| port.name.as_str()).collect();
                let remedy = format!(
                    "Add {}, with one of {}.",
                    Section::Routers.key(culprit, "service"),
                    list(&names)
                );
                (Level::Problem, format!("{remedy} Each router of {name} needs such a label."))
            }
            ProxyProblem::MissingReference => self.missing_reference(culprit)?,
            ProxyProblem::MissingProvider if proxy.service.is_some() => (
                level_if_known,
                "Without the @ and what follows it, the name means what labels define.".to_owned(),
            ),
            _ => return None,
        };
        let text = self.notice_statement(problem, culprit, printable);
        let routes = routed.routes_with(problem, culprit);
        // The proxy does not know which requests a router that it cannot read was meant for.
        let is_unread = problem == ProxyProblem::InvalidValue && !routes.is_empty();
        let failing =
            Failing::at_proxy(&[if is_unread { ProxyProblem::NoRoute } else { problem }]).on(routes);
        Some(self.finding(level, &subject(problem, culprit), &label, (text, remedy))?.fails(failing))
    }

    /// The text of the finding for a notice about `culprit`, of which the sentence quotes only `printable`.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
    fn notice_statement(&self, problem: ProxyProblem, culprit: &str, printable: &str) -> Statement {
        let name = &self.name;
        let proxy = self.proxy.name();
        let text = proxy_sentence(problem, &proxy, Some(name), printable) + ".";
        match problem {
            ProxyProblem::PortMissing => {
                format!("{proxy} skips {name}, because no label names its port.").into()
            }
            ProxyProblem::BothSpellings | ProxyProblem::UnknownLabel => {
                Statement { claim: format!("{proxy} skips {name}"), text }
            }
            ProxyProblem::AmbiguousService => {
                Statement { claim: format!("{proxy} drops the router \"{culprit}\" of {name}"), text }
            }
            ProxyProblem::MissingReference | ProxyProblem::MissingProvider => {
                Statement { claim: format!("{proxy} drops a router of {name}"), text }
            }
            _ => text.into(),
        }
    }

    fn enable_remedy(&self) -> String {
        format!("Add {ENABLE}=true to {}.", self.routed.place.key())
    }

    /// How to meet the constraints of the proxy. `None` if they, or a label that they read, have an unknown value.
    fn constraint_remedy(&self) -> Option<String> {
        let RouteCheck { layout, routed, proxy, .. } = self;
        let constraints = proxy.settings.constraints.as_ref().filter(|text| !layout.is_unknown(text))?;
        let labels = routed.labels();
        if labels.iter().any(|(key, value)| constraints.contains(key) && layout.is_unknown(value)) {
            return None;
        }
        Some(format!("Add the label that {constraints} asks for to {}.", routed.place.key()))
    }

    /// Advises the port label for the Traefik service `service`. The port is guessed from old or misplaced labels,
    /// the image, `expose` or the settings.
    fn port_remedy(&self, service: &str) -> String {
        let RouteCheck { layout, routed, .. } = self;
        let earlier = self.old.iter().flat_map(|old| &old.declared.ports).chain(&routed.misplaced.ports);
        let port = (earlier.filter_map(|port| port.port).next())
            .or_else(|| listening::of_image(routed.service, layout)?.first().copied())
            .or_else(|| layout.ignored(routed.service).expose.first()?.parse().ok())
            .or_else(|| Some(listening::of_settings(routed.service).first()?.0));
        let port = port.map_or_else(|| "PORT".to_owned(), |port| port.to_string());
        let hint =
            if self.routes().is_empty() { " If it only defines middlewares, any port will do." } else { "" };
        format!("Add {}={port} to {}.{hint}", Section::Services.key(service, PORT), routed.place.key())
    }

    /// The level and the remedy for a service, middleware or entry point that no known label or flag defines. `None`
    /// if it may be defined where the plan cannot see.
    fn missing_reference(&self, missing: &str) -> Option<(Level, String)> {
        let RouteCheck { layout, routed, proxy, .. } = self;
        let first = missing.split(',').next().unwrap_or_default().trim();
        let missing = missing.to_ascii_lowercase();
        let entry_points = &proxy.settings.entry_points;
        let is_lacking = !entry_points.is_empty() && entry_points.iter().all(|name| name != first);
        if is_lacking && self.routes().iter().any(|route| route.entry_points.iter().any(|name| name == first))
        {
            let remedy = format!("Its entry points are {}: use one of them.", list(entry_points));
            return proxy.is_known.then_some((Level::Problem, remedy));
        }
        let refers_to_missing = |reference: &String| in_labels(reference) == Some(&missing);
        if self.routes().iter().any(|route| route.service.iter().any(refers_to_missing)) {
            // The service that defines it may be skipped for a reason of its own.
            if layout.routed.iter().flat_map(|other| &other.declared.ports).any(|port| port.name == missing) {
                return None;
            }
            let defined_services: Vec<&str> =
                routed.declared.ports.iter().map(|port| port.name.as_str()).collect();
            let is_certain = layout.is_whole_cluster || routed.used_ports().next().is_none();
            if defined_services.is_empty() {
                // The provider for Docker needs no port label, and then derives a name from that of the container.
                return Some((Level::Warning, self.port_remedy(&missing)));
            }
            let remedy = format!(
                "The labels of {} define {} under {}: use that name.",
                self.name,
                list(&defined_services),
                Section::Services.path()
            );
            let is_known = !defined_services.iter().any(|name| layout.is_unknown(name));
            return is_known.then_some((if is_certain { Level::Problem } else { Level::Warning }, remedy));
        }
        let remedy =
            format!("Define it under {}.{missing}, or correct the name.", Section::Middlewares.path());
        layout.is_whole_cluster.then_some((Level::Problem, remedy))
    }

    /// Reports routers without `traefik.enable` if the settings of the proxy are unknown, and the old labels or other
    /// services suggest that it is needed.
    fn enable_lost(&self) -> Option<Finding> {
        let route = self
            .routes()
            .first()
            .filter(|_| self.routed.declared.enable.is_none() && !self.proxy.is_known)?;
        let has_enable_label = |other: &Routed<'_>| other.is_enabled() && other.declared.enable.is_some();
        let is_usual = match self.old.filter(|old| !old.declared.routes.is_empty()) {
            Some(old) => has_enable_label(old),
            None => self.layout.routed.iter().any(has_enable_label),
        };
        let text = format!("{} has routers but lacks {ENABLE}=true", self.name);
        let text = claim(text, ": Traefik skips it if exposedByDefault is false, as is usual.");
        self.finding(Level::Warning, "enable", &route.label, (text, self.enable_remedy()))
            .filter(|_| is_usual && self.proxy.kind == ProxyKind::Traefik)
    }

    /// Reports a rule in the syntax of Traefik 2 if the proxy is Traefik 3, or may be.
    fn old_syntax(&self) -> Option<Finding> {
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

    /// Reports a router whose certificate resolver the proxy is known to lack.
    fn missing_resolver(&self) -> Option<Finding> {
        let known = self.proxy.is_known.then_some(&self.proxy.settings.resolvers)?;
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
