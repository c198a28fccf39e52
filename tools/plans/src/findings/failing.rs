//! Which failed requests are proof of a finding.
use from_stack::trial::Cause;
use sim_core::model::ProxyProblem;
use sim_core::model::setup::RequestUrl;
use sim_core::proxy::DeclaredRoute;

/// The requests to its service that a finding makes fail.
#[derive(Clone, Debug)]
pub(crate) struct Failing {
    /// The problems that the proxy reports for the requests. Empty if it forwards them, and they fail at the task.
    problems: Vec<ProxyProblem>,
    /// The URLs of the requests. `None` for all routes.
    urls: Option<Vec<RequestUrl>>,
    /// The requests to other services that fail with them, by full name.
    others: Vec<(String, Failing)>,
}

impl Failing {
    /// All requests that the proxy fails with one of `problems`.
    pub(crate) fn at_proxy(problems: &[ProxyProblem]) -> Self {
        Failing { problems: problems.to_vec(), urls: None, others: Vec::new() }
    }

    /// All requests that the proxy forwards, and that fail at the task.
    pub(crate) fn at_task() -> Self {
        Failing::at_proxy(&[])
    }

    /// Restricts the requests to the URLs of `routes`. Without routes, nothing changes.
    pub(crate) fn on<'a>(mut self, routes: impl IntoIterator<Item = &'a DeclaredRoute>) -> Self {
        for route in routes {
            self.urls.get_or_insert_default().extend_from_slice(&route.urls);
        }
        self
    }

    /// Adds requests to another service.
    pub(crate) fn add(&mut self, service: &str, requests: Failing) {
        self.others.push((service.to_owned(), requests));
    }

    /// True if the finding explains why requests for `url` to another `service` have failed with `cause`.
    pub(crate) fn includes_other(&self, service: &str, url: &RequestUrl, cause: Cause) -> bool {
        self.others.iter().any(|(name, requests)| name == service && requests.includes(url, cause))
    }

    /// True if the finding explains why requests for `url` have failed with `cause`.
    pub(crate) fn includes(&self, url: &RequestUrl, cause: Cause) -> bool {
        let is_same = |affected: &RequestUrl| {
            (affected.host.is_empty() || affected.host == url.host) && affected.path == url.path
        };
        self.urls.as_ref().is_none_or(|urls| urls.iter().any(is_same))
            && match cause {
                Cause::Proxy(problem) => self.problems.contains(&problem),
                Cause::Other(_) => self.problems.is_empty(),
                Cause::StillListed | Cause::NotListed => false,
            }
    }
}
