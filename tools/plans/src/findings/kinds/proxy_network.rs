//! The proxy has a route to a service, and uses an address that it cannot reach.
use from_stack::inputs::assumed;
use from_stack::words::list_with;
use sim_core::kernel::SortIndirect;
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::ProxyKind;
use sim_core::model::{ProxyProblem, PublishMode};
use sim_core::proxy::traefik::keys::Spelling;
use sim_core::proxy::traefik::labels::TraefikLabels;
use sim_core::proxy::traefik::version::Version;
use sim_core::proxy::{INGRESS, RouteKind};

use crate::findings::reach::{self, LabelPlace, Layout, Proxy, Routed, is_private, listening, networks};
use crate::findings::{Failing, Finding, Kind, Level, Statement, Topic, claim};

pub(crate) const KIND: Kind = Kind {
    code: "proxy-network",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &[
        "a service shares no network with its proxy, or is on several and no label names the right one",
    ],
    find: |evidence| reach::in_plan(evidence, check),
};

pub(crate) fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<Finding> {
    let check_service = |routed: &Routed<'_>| {
        let proxy = after.proxy_of(routed);
        let service_networks = networks(routed.service);
        let named = routed.declared.network.iter().map(|(_, name)| name).chain(&proxy.settings.networks);
        let mut involved = service_networks
            .iter()
            .copied()
            .chain(proxy.service.map(networks).unwrap_or_default())
            .chain(named.map(String::as_str));
        // Names that are partly unknown can only be compared with themselves.
        let is_labelled = routed
            .declared
            .network
            .as_ref()
            .is_some_and(|(_, name)| service_networks.contains(&name.as_str()));
        if involved
            .any(|name| name == "host" || after.is_unknown(name) && (!is_labelled || proxy.service.is_some()))
        {
            return None;
        }
        let check =
            NetworkCheck { layout: after, routed, proxy, service_networks, name: after.name(routed.service) };
        match proxy.service {
            Some(service) => check.with_known_proxy(&networks(service)),
            None => check.with_assumed_proxy(before),
        }
    };
    let is_reached = |routed: &&Routed<'_>| routed.is_enabled() && routed.leads_to_its_tasks();
    after.routed.iter().filter(is_reached).filter_map(check_service).collect()
}

/// The networks of a service of which Traefik takes one.
fn choices(service: &ServiceCreate) -> Vec<&str> {
    let has_mesh = listening::published(service).any(|port| port.publish_mode == PublishMode::Ingress);
    networks(service).into_iter().chain(has_mesh.then_some(INGRESS)).collect()
}

/// The inputs for checking whether a proxy can reach one service.
struct NetworkCheck<'a> {
    layout: &'a Layout<'a>,
    routed: &'a Routed<'a>,
    proxy: &'a Proxy<'a>,
    /// The full names of the networks of the service.
    service_networks: Vec<&'a str>,
    name: String,
}

impl NetworkCheck<'_> {
    /// A finding that points at the network label if `subject` is `label`, and else at `networks`. Always `Some`, as
    /// the rules return it.
    fn finding(&self, level: Level, subject: &str, texts: (impl Into<Statement>, String)) -> Option<Finding> {
        let keys = match &self.routed.declared.network {
            Some((label, _)) if subject == "label" => self.routed.place.keys(label),
            _ => vec!["networks"],
        };
        let failing = Failing::at_proxy(&[
            ProxyProblem::OtherNetwork,
            ProxyProblem::RandomNetwork,
            ProxyProblem::UnknownNetwork,
        ]);
        Some(
            self.layout
                .finding(&KIND, level, self.routed.service, &keys, texts)
                .about(subject)
                .fails(failing),
        )
    }

    fn network_list(&self, names: &[&str], conjunction: &str) -> String {
        list_with(&names.iter().map(|name| self.layout.short(name)).collect::<Vec<_>>(), conjunction)
    }

    /// Advises the label that makes Traefik use `network`.
    fn label_remedy(&self, network: &str) -> String {
        let labels = TraefikLabels::of(self.routed.labels());
        let label = labels.spelling(self.proxy.settings.reads_swarm_labels).key("network");
        let prefix =
            if is_private(self.routed.service, network) { ", with the prefix of the stack" } else { "" };
        format!("Write {label}={network} in {}{prefix}.", self.routed.place.key())
    }

    /// True if the proxy is too old for a label.
    fn is_unread(&self, label: &str) -> bool {
        Spelling::Swarm.is_of(label) && self.proxy.settings.reads_swarm_labels == Some(false)
    }

    /// A clause that says why Traefik does not know which network of the service to use.
    fn ambiguity(&self) -> String {
        let name = &self.name;
        let choices = choices(self.routed.service);
        let mesh = if choices.len() > self.service_networks.len() { " (for its published port)" } else { "" };
        let on = format!("{name} is on {}{mesh}", self.network_list(&choices, "and"));
        match &self.routed.declared.network {
            None => format!("{on}, and no label says which network to use"),
            Some((label, _)) if self.is_unread(label) && self.routed.place == LabelPlace::Containers => {
                format!("{on}, and Traefik does not read {label} from containers")
            }
            Some((label, _)) if self.is_unread(label) => {
                format!("{on}, and Traefik reads {label} only from {} on", Version::SWARM_LABELS)
            }
            Some((label, named)) => {
                format!("{on}, and {label} names {named}, which is the full name of none of them")
            }
        }
    }

    /// Checks the service against a proxy of the files or the dump, which is on `proxy_networks`.
    fn with_known_proxy(&self, proxy_networks: &[&str]) -> Option<Finding> {
        let NetworkCheck { proxy, name, .. } = self;
        let proxy_name = proxy.name();
        let wanted = &proxy.settings.networks;
        let is_usable = |network: &&str| {
            proxy.kind == ProxyKind::Traefik || wanted.is_empty() || wanted.iter().any(|name| name == network)
        };
        let shared: Vec<&str> = self
            .service_networks
            .iter()
            .copied()
            .filter(|network| proxy_networks.contains(network))
            .collect();
        let Some(common) = shared.iter().copied().find(is_usable) else {
            let usable: Vec<&str> = proxy_networks.iter().copied().filter(is_usable).collect();
            let text = format!(
                "{proxy_name} cannot reach {name}, which is only on {}.",
                self.network_list(&self.service_networks, "and")
            );
            let remedy = match (shared.first(), &usable[..]) {
                (Some(network), _) => {
                    format!("Add {network} to CADDY_INGRESS_NETWORKS, which takes full names.")
                }
                (None, []) => format!("Add a network of the proxy to services.{name}.networks."),
                (None, [only]) => format!("Add {} to services.{name}.networks.", self.layout.short(only)),
                (None, _) => {
                    format!("Add one of {} to services.{name}.networks.", self.network_list(&usable, "and"))
                }
            };
            return self.finding(Level::Problem, "apart", (text, remedy));
        };
        self.wrong_choice(&shared, common)
    }

    /// Reports that Traefik uses a network other than the `shared` ones, or may do so. The remedy names `common`.
    fn wrong_choice(&self, shared: &[&str], common: &str) -> Option<Finding> {
        let NetworkCheck { routed, proxy, name, .. } = self;
        let wanted = &proxy.settings.networks;
        let label = routed.declared.network.as_ref();
        let is_unread = label.is_some_and(|(key, _)| self.is_unread(key));
        let named = label.filter(|_| !is_unread).map(|(_, name)| name).or(wanted.first());
        let subject = if label.is_some() { "label" } else { "several" };
        let level =
            if (proxy.is_known || label.is_some()) && !is_unread { Level::Problem } else { Level::Warning };
        let has_noticed = [ProxyProblem::OtherNetwork, ProxyProblem::RandomNetwork]
            .iter()
            .any(|problem| routed.notice(*problem).is_some());
        let may_pick_at_random =
            !proxy.is_known && named.is_none() && choices(self.routed.service).len() > shared.len();
        if proxy.kind != ProxyKind::Traefik
            || !has_noticed && !may_pick_at_random
            || routed.has_route(RouteKind::Frontend) && !may_pick_at_random
        {
            return None;
        }
        let text = match named.filter(|named| self.service_networks.contains(&named.as_str())) {
            Some(named) => format!(
                "Traefik is told to reach {name} over {}, and is not on that network.",
                self.layout.short(named)
            )
            .into(),
            None => claim(
                self.ambiguity(),
                &format!(
                    ". {}Traefik draws one at each poll, and requests time out unless it is {}.",
                    if may_pick_at_random { "If its configuration names none, " } else { "" },
                    self.network_list(shared, "or")
                ),
            ),
        };
        self.finding(level, subject, (text, self.label_remedy(common)))
    }

    /// The networks of a service that a proxy in another stack may be on, the likeliest first.
    fn candidates<'r>(&self, routed: &'r Routed<'_>) -> Vec<&'r str> {
        let running = self.layout.setup.initial.existing.services.iter().map(|service| &service.create);
        let is_front = |service: &&ServiceCreate| {
            reach::full_name(service) != reach::full_name(routed.service)
                && listening::published(service).any(|port| [80, 443].contains(&port.published_port))
        };
        let fronts = running
            .filter(|service| assumed::is_proxy(&service.spec))
            .chain(self.layout.services.iter().copied().filter(is_front));
        let proxy_networks: Vec<&str> = fronts.flat_map(networks).collect();
        let mut service_networks = networks(routed.service);
        service_networks.sort_indirect_by_key(|network| !proxy_networks.contains(network));
        match routed
            .declared
            .network
            .as_ref()
            .and_then(|(_, named)| service_networks.iter().find(|network| *network == named))
        {
            Some(named)
                if !is_private(routed.service, named)
                    || service_networks.iter().all(|network| is_private(routed.service, network)) =>
            {
                vec![*named]
            }
            _ => service_networks
                .into_iter()
                .filter(|network| !is_private(routed.service, network) || proxy_networks.contains(network))
                .collect(),
        }
    }

    /// Checks the service against a proxy in another stack, whose networks and flags are unknown.
    fn with_assumed_proxy(&self, before: &Layout<'_>) -> Option<Finding> {
        let NetworkCheck { routed, proxy, name, .. } = self;
        let old = before.counterpart(routed);
        let proxy_name = proxy.name();
        let candidates = self.candidates(routed);
        let old_candidates = old.map(|old| self.candidates(old)).unwrap_or_default();
        let label = routed.declared.network.as_ref();
        let Some(likely) =
            candidates.iter().find(|network| old_candidates.contains(network)).or(candidates.first())
        else {
            return self.only_private_networks(before, &old_candidates);
        };
        let left: Vec<&str> = old_candidates
            .iter()
            .copied()
            .filter(|network| !self.service_networks.contains(network) && !self.layout.is_unknown(network))
            .collect();
        if !left.is_empty() && (label.is_none() || !old_candidates.contains(likely)) {
            let text = format!(
                "{name} leaves {}. {proxy_name} now reaches it only if it is on {}.",
                self.network_list(&left, "and"),
                self.network_list(&candidates, "or")
            );
            return self.finding(
                Level::Warning,
                "left",
                (text, "Check the networks of the proxy, or plan with a dump.".to_owned()),
            );
        }
        if proxy.kind != ProxyKind::Traefik || choices(self.routed.service).len() < 2 {
            return None;
        }
        self.doubtful_label(old, &candidates, likely)
    }

    /// Reports a service that has no network on which a proxy of another stack is likely to be. `old_candidates` are
    /// those that it had before the change.
    fn only_private_networks(&self, before: &Layout<'_>, old_candidates: &[&str]) -> Option<Finding> {
        let NetworkCheck { routed, proxy, name, .. } = self;
        let old = before.counterpart(routed);
        let proxy_name = proxy.name();
        let label = routed.declared.network.as_ref();
        // The proxy has probably joined a network of the stack, if that is how it reaches services already.
        let is_precedent = |other: &Routed<'_>| {
            other.is_enabled()
                && networks(other.service).iter().all(|network| self.service_networks.contains(network))
        };
        let has_precedent = old.is_none() && before.routed.iter().any(is_precedent);
        let text = format!(
            "{name} is only on {}, so {proxy_name} cannot reach it from another stack unless it joins such a network.",
            self.network_list(&self.service_networks, "and")
        );
        let remedy = match old_candidates.first().copied().or(label.map(|(_, named)| named.as_str())) {
            Some(network) => format!("Add {} to services.{name}.networks.", self.layout.short(network)),
            None => {
                format!("Add the proxy's network to services.{name}.networks, and declare it as external.")
            }
        };
        let level = if has_precedent { Level::Note } else { Level::Warning };
        self.finding(level, "apart", (text, remedy))
    }

    /// Reports a network label that is missing, names none of the `candidates`, or changes its spelling, for a service
    /// on several networks. `likely` is the best guess at the network of the assumed Traefik.
    fn doubtful_label(&self, old: Option<&Routed<'_>>, candidates: &[&str], likely: &str) -> Option<Finding> {
        let NetworkCheck { routed, proxy, name, .. } = self;
        let proxy_name = proxy.name();
        let label = routed.declared.network.as_ref();
        let remedy = self.label_remedy(likely);
        let Some((key, named)) = label else {
            let rest = format!(
                ". Unless {proxy_name} has a default network, it draws one at each poll, and requests may time out."
            );
            let text = claim(self.ambiguity(), &rest);
            // Many proxies have a default network. This one may have none if labels are in use, or were not needed so far.
            let needed_none =
                |old: &Routed<'_>| old.declared.network.is_some() || choices(old.service).len() < 2;
            let is_doubtful = old.is_some_and(needed_none)
                || self.layout.routed.iter().any(|other| other.declared.network.is_some());
            return self.finding(
                if is_doubtful { Level::Warning } else { Level::Note },
                "several",
                (text, remedy),
            );
        };
        if !self.service_networks.contains(&named.as_str()) {
            let text = claim(
                self.ambiguity(),
                &format!(". {proxy_name} then draws one at each poll, and requests may time out."),
            );
            return self.finding(Level::Warning, "label", (text, remedy));
        }
        if !candidates.contains(&named.as_str()) {
            let text = format!(
                "{key} tells {proxy_name} to reach {name} over {}, a network of this stack only.",
                self.layout.short(named)
            );
            return self.finding(Level::Warning, "label", (text, remedy));
        }
        let (old_key, _) = old?.declared.network.as_ref().filter(|(old_key, _)| old_key != key)?;
        let effect = match Spelling::Swarm.is_of(key) {
            true => format!("Traefik reads from {} on", Version::SWARM_LABELS),
            false => format!("is deprecated since Traefik {}", Version::SWARM_LABELS),
        };
        let text = format!("{name} replaces {old_key} by {key}, which {effect}.");
        self.finding(Level::Note, "label", (text, "Check the version of the proxy.".to_owned()))
    }
}
