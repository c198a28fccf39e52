//! Traefik's provider for Docker sees only the containers on its own node, and no labels of services.
use from_stack::inputs::assumed::eligible;
use from_stack::words::list;
use sim_core::model::command::ServiceCreate;
use sim_core::model::{ProxyProblem, ServiceMode};

use super::{Flaw, ProxyCheck};
use crate::findings::reach::{LabelPlace, Routed, full_name};
use crate::findings::{Level, claim};

impl ProxyCheck<'_> {
    /// Reports that the proxy lacks the provider for Swarm, if services need that or may.
    pub(super) fn without_swarm_provider(&self) -> Option<Flaw> {
        let ProxyCheck { layout, proxy, name, .. } = self;
        let has_routes_in = |place| self.services_with_routes().any(|routed| routed.place == place);
        let is_needed = has_routes_in(LabelPlace::Service);
        let had_provider = self.old.is_some_and(|old| old.reads_its_labels());
        // Without any route, nothing shows where the labels of other stacks are.
        let may_be_needed = !has_routes_in(LabelPlace::Containers) && layout.setup.hosts.len() > 1;
        if !is_needed && !had_provider && !may_be_needed {
            return None;
        }
        let of_same_kind = layout.proxies.iter().filter(|other| other.kind == proxy.kind);
        let is_alone = of_same_kind.filter(|other| other.place == LabelPlace::Service).count() == 1;
        let text =
            format!("{name} reads only the labels of containers on its own node, and no deploy.labels.");
        Some(Flaw {
            level: if is_needed && is_alone && proxy.is_known { Level::Problem } else { Level::Warning },
            subject: ProxyProblem::NoSwarmProvider.name(),
            key: "command",
            text: text.into(),
            remedy: format!("Add {} to its command.", self.flag_for_swarm()),
        })
    }

    /// Reports services whose routes the proxy reads from their containers, and which can run on another node.
    pub(super) fn on_other_nodes(&self) -> Option<Flaw> {
        let ProxyCheck { layout, proxy, name, .. } = self;
        let is_read_here = |routed: &&Routed<'_>| {
            let reader = layout.proxy_of(routed).service;
            routed.place == LabelPlace::Containers && reader.map(full_name) == Some(full_name(self.service))
        };
        let services = self.services_with_routes().filter(is_read_here).map(|routed| routed.service);
        let apart: Vec<String> = services
            .filter(|service| self.can_be_apart(service))
            .map(|service| layout.name(service))
            .collect();
        if apart.is_empty() || !proxy.is_known {
            return None;
        }
        let text = format!(
            "{name} reads the labels of containers only on its own node, and {} can run on another one",
            list(&apart)
        );
        let flag = match proxy.reads_its_labels() {
            true => String::new(),
            false => format!(" and add {}", self.flag_for_swarm()),
        };
        Some(Flaw {
            level: Level::Warning,
            subject: "other-node",
            key: "command",
            text: claim(text, ". Requests then get 404."),
            remedy: format!(
                "Keep them on one node with a constraint, or move the labels to deploy.labels{flag}."
            ),
        })
    }

    /// True if a task of the proxy can be on a node that has no task of `service`.
    fn can_be_apart(&self, service: &ServiceCreate) -> bool {
        let of_proxy = eligible(self.layout.setup, &self.service.spec);
        let of_service = eligible(self.layout.setup, &service.spec);
        let is_on_all_its_nodes = service.spec.mode == ServiceMode::Global || of_service.len() == 1;
        let is_beside_proxy = is_on_all_its_nodes && of_proxy.iter().all(|node| of_service.contains(node));
        !is_beside_proxy && full_name(service) != full_name(self.service)
    }

    fn services_with_routes(&self) -> impl Iterator<Item = &Routed<'_>> {
        self.layout.routed.iter().filter(|routed| routed.is_enabled() && !routed.declared.routes.is_empty())
    }

    fn flag_for_swarm(&self) -> &'static str {
        if self.proxy.settings.major == Some(2) {
            "--providers.docker.swarmMode"
        } else {
            "--providers.swarm"
        }
    }
}
