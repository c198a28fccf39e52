//! Rules of Traefik whose host names no request can have.
use sim_core::model::ProxyProblem;
use sim_core::proxy::{DeclaredRoute, RouteKind};

use super::RouteCheck;
use crate::findings::{Failing, Finding, Level, claim};

impl RouteCheck<'_> {
    /// Reports the first rule that can never match: its host name has a port, a scheme or a path, or it asks for two at once.
    pub(super) fn never_matches(&self) -> Option<Finding> {
        let is_dead = |route: &&DeclaredRoute| {
            route.kind != RouteKind::Stream
                && !route.urls.is_empty()
                && !route.urls.iter().any(|url| route.may_match(url))
        };
        let route =
            self.routes().iter().filter(|route| !self.layout.is_unknown(&route.rule)).find(is_dead)?;
        let host = &route.urls[0].host;
        let (why, remedy) = match route.urls.iter().any(|url| url.host != *host) && route.rule.contains("&&")
        {
            true => {
                ("no request has two host names", "Join the host names with || instead of &&.".to_owned())
            }
            false => (
                "Traefik compares one bare host name, without a scheme, a port or a path",
                format!(
                    "Write only {host} in Host. The entry point decides on the port, and PathPrefix on the path."
                ),
            ),
        };
        let text = claim(
            format!("The rule of the router {} of {} never matches", route.name, self.name),
            &format!(": {why}."),
        );
        // Whatever else the proxy does with such a request, this route does not get it.
        let failing = Failing::at_proxy(&[ProxyProblem::NoRoute, ProxyProblem::NotSimulated]).on([route]);
        Some(self.finding(Level::Problem, "host", &route.label, (text, remedy))?.fails(failing))
    }
}
