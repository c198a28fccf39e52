//! Routers that use a middleware which does not exist, or which only another stack or a file can define.
use scenarios::suggest::closest;
use sim_core::kernel::SortedSet;
use sim_core::model::ProxyProblem;
use sim_core::proxy::traefik::keys::Section;
use sim_core::proxy::{DeclaredRoute, RouteKind};

use super::{MISSING, RouteCheck};
use crate::findings::reach::{LabelPlace, Layout, in_labels};
use crate::findings::{Failing, Finding, Level};

/// The names of the middlewares that the labels of any service define, before and after the change.
pub(super) struct Definitions<'a> {
    before: SortedSet<&'a str>,
    after: SortedSet<&'a str>,
}

impl<'a> Definitions<'a> {
    pub(super) fn of(before: &'a Layout<'a>, after: &'a Layout<'a>) -> Self {
        let names = |layout: &'a Layout<'a>| {
            let middlewares = layout.routed.iter().flat_map(|routed| &routed.declared.middlewares);
            middlewares.map(|(name, _)| name.as_str()).collect()
        };
        Definitions { before: names(before), after: names(after) }
    }

    /// True if labels define what a reference such as `auth@swarm` names, after the change.
    fn has(&self, reference: &str) -> bool {
        in_labels(reference).is_some_and(|name| self.after.contains(name))
    }
}

impl RouteCheck<'_> {
    /// One finding for each use of a middleware that is missing, or may be.
    pub(super) fn missing_middlewares(&self, definitions: &Definitions<'_>) -> Vec<Finding> {
        let unused = self.unused_middlewares();
        let mut findings = Vec::new();
        for route in self.routes() {
            for used in route.middlewares.iter().filter(|used| !self.layout.is_unknown(used)) {
                if let Some(finding) = self.rejected_middleware(route, used, definitions) {
                    findings.push(finding);
                } else if let Some(remedy) = self.remedy_if_doubtful(route, used, definitions, &unused) {
                    findings.extend(self.middleware_warning(route, used, remedy));
                }
            }
        }
        findings
    }

    /// The middlewares that the service defines, and that none of its routers uses.
    fn unused_middlewares(&self) -> Vec<&str> {
        let references = || self.routes().iter().flat_map(|route| &route.middlewares);
        let defined = self.routed.declared.middlewares.iter().map(|(name, _)| name.as_str());
        defined.filter(|name| !references().any(|used| in_labels(used) == Some(name))).collect()
    }

    /// Reports the middleware `used` of `route` if the proxy logs that it is missing, or the whole cluster lacks it.
    fn rejected_middleware(
        &self,
        route: &DeclaredRoute,
        used: &str,
        definitions: &Definitions<'_>,
    ) -> Option<Finding> {
        let notice = self.routed.notices.iter().find(|notice| {
            let logged_name =
                if notice.problem == ProxyProblem::MissingReference { in_labels(used) } else { Some(used) };
            MISSING.contains(&notice.problem)
                && logged_name.is_some_and(|name| name.eq_ignore_ascii_case(&notice.name))
        });
        // The proxy notices only the first flaw of a router.
        let is_absent = self.layout.is_whole_cluster
            && route.kind == RouteKind::Http
            && !definitions.has(used)
            && !used.contains('@');
        match notice {
            Some(notice) => self.explain_notice(notice.problem, &notice.name),
            None if is_absent => self.explain_notice(ProxyProblem::MissingReference, used),
            None => None,
        }
    }

    /// What to do about the middleware `used` of `route`, if something suggests that it does not exist. It may be a
    /// misspelling of one of the `unused` middlewares.
    fn remedy_if_doubtful(
        &self,
        route: &DeclaredRoute,
        used: &String,
        definitions: &Definitions<'_>,
        unused: &[&str],
    ) -> Option<String> {
        let RouteCheck { proxy, name, .. } = self;
        let is_defined = definitions.has(used);
        let old_routes = || self.old.iter().flat_map(|old| &old.declared.routes);
        let is_new = old_routes().any(|old| old.name == route.name)
            && old_routes().all(|old| !old.middlewares.contains(used));
        // In Traefik 3, `@docker` means the labels of containers.
        let is_for_own_labels = match self.routed.place {
            LabelPlace::Service => !used.ends_with("@docker") || proxy.settings.major == Some(2),
            LabelPlace::Containers => !used.ends_with("@swarm"),
        };
        Some(match in_labels(used) {
            // Which of `@swarm` and `@docker` works depends on the version.
            _ if is_defined && (proxy.service.is_some() || !is_new || !used.contains('@')) => {
                return None;
            }
            Some(bare_name) if is_defined => {
                format!("Write {bare_name}: labels are @swarm in Traefik 3, and @docker in Traefik 2.")
            }
            Some(bare_name) if definitions.before.contains(bare_name) => {
                "This change removes its definition.".to_owned()
            }
            Some(bare_name) if closest(bare_name, unused).is_some() => {
                format!("{name} defines {}: write that.", closest(bare_name, unused)?)
            }
            _ if is_new && !used.ends_with("@internal") => {
                format!("These files do not define it. Check that {used} exists before you deploy.")
            }
            Some(_) if proxy.service.is_some() && is_for_own_labels => {
                "These files have the proxy, but do not define it. \
                 Unless another stack does, requests get 404."
                    .to_owned()
            }
            _ => return None,
        })
    }

    /// Warns that `route` is dropped unless the middleware `used` exists.
    fn middleware_warning(&self, route: &DeclaredRoute, used: &String, remedy: String) -> Option<Finding> {
        let name = &self.name;
        let text =
            format!("Traefik drops the router {} of {name} unless the middleware {used} exists.", route.name);
        let label = Section::Routers.key(&route.name, "middlewares");
        let routes = self.routes().iter().filter(|route| route.middlewares.contains(used));
        let failing = Failing::at_proxy(&MISSING);
        Some(self.finding(Level::Warning, used, &label, (text, remedy))?.fails(failing.on(routes)))
    }
}
