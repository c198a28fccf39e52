//! The requests that an audit sends to the entrances of its sites.
use from_stack::trial::Cause;
use scenarios::sites::SiteModel;
use sim_core::kernel::SortedSet;
use sim_core::model::PublishMode;
use sim_core::model::setup::RequestUrl;

use crate::findings::Finding;

/// A host name behind a proxy, or a published port.
#[derive(Clone)]
pub(super) struct Site {
    /// The name of its source of requests.
    pub(super) source: String,
    /// The service that answers.
    pub(super) service: String,
    /// The service that publishes the port: the one that answers, or its proxy.
    pub(super) entry: String,
    pub(super) port: u16,
    pub(super) is_host_port: bool,
    /// True if a load balancer finds the nodes that have its port in host mode.
    pub(super) follows_tasks: bool,
    pub(super) url: Option<RequestUrl>,
    /// Why its requests fail although nothing has happened.
    pub(super) causes: Vec<Cause>,
}

impl Site {
    pub(super) fn mode(&self) -> PublishMode {
        if self.is_host_port { PublishMode::Host } else { PublishMode::Ingress }
    }

    /// True if its users know only the nodes that have a task when they begin.
    pub(super) fn has_fixed_nodes(&self) -> bool {
        self.is_host_port && !self.follows_tasks
    }

    /// True if its requests fail because of a finding.
    pub(super) fn confirms(&self, finding: &Finding) -> bool {
        let (Some(failing), Some(url)) = (&finding.failing, &self.url) else { return false };
        let is_same_service = finding.service.as_ref() == Some(&self.service);
        self.causes.iter().any(|cause| {
            is_same_service && failing.includes(url, *cause)
                || failing.includes_other(&self.service, url, *cause)
        })
    }

    /// `shop.example` or `port 8080`. A path may be secret, and is left out.
    pub(super) fn name(&self) -> String {
        self.url.as_ref().map_or_else(|| format!("port {}", self.port), |url| url.host.clone())
    }
}

/// One site for each port, and for each host name of a service.
pub(super) fn sites(model: &SiteModel) -> Vec<Site> {
    let mut seen = SortedSet::new();
    let mut sites = Vec::new();
    for source in &model.entrances {
        let Some((entry, port)) = source.entry() else { continue };
        let url = source.route().map(|route| route.url.clone());
        let site = Site {
            source: format!("users-{}", sites.len() + 1),
            service: source.service.clone(),
            entry: entry.clone(),
            port: port.published,
            is_host_port: port.mode == PublishMode::Host,
            follows_tasks: model.follows_tasks(port.mode),
            url,
            causes: Vec::new(),
        };
        sites.extend(seen.insert((site.service.clone(), site.name())).then_some(site));
    }
    sites
}
