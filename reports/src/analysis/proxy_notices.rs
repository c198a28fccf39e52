//! What proxies complain about, and whether they still do at the end of a run.
use std::sync::Arc;

use sim_core::cluster::view::has_proxy_notice;
use sim_core::model::{ProxyProblem, ServiceId};
use sim_core::proxy::traefik::labels::TraefikLabels;

use crate::Run;

/// A problem that a proxy has found in its own settings, or in the labels of a service.
#[derive(Clone, Debug)]
pub(crate) struct ProxyNotice {
    pub(crate) service: Option<ServiceId>,
    pub(crate) problem: ProxyProblem,
    /// The router, network, label or flag concerned. Empty if that is not known.
    pub(crate) name: Arc<str>,
}

impl ProxyNotice {
    /// True if it tells of harm or danger, and not only of a limit of the simulation or of something that is ignored.
    pub(crate) fn is_warning(&self) -> bool {
        !matches!(
            self.problem,
            ProxyProblem::ConfigurationFile
                | ProxyProblem::ConfigurationFolder
                | ProxyProblem::ContainersNotSimulated
                | ProxyProblem::Ignored
                | ProxyProblem::NotSimulated
        )
    }

    /// True if a proxy still finds the problem at the end of the run.
    pub(crate) fn lasts(&self, run: &Run<'_>) -> bool {
        let recording = run.recording;
        // Its advice would add a second spelling to a label that the next poll will find.
        let is_repaired = |service| {
            let spec =
                recording.specs.until(&recording.census.service_name(service), recording.ended).next_back();
            self.problem == ProxyProblem::RandomNetwork
                && spec.is_some_and(|spec| {
                    TraefikLabels::of(&spec.annotations.labels).option("network", Some(false)).is_some()
                })
        };
        has_proxy_notice(run.view, &(self.service, self.problem, self.name.clone()))
            && !self.service.is_some_and(is_repaired)
    }
}
