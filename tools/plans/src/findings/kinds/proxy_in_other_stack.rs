//! The proxy is in another of the given stacks, and a service that asks for it is on none of its networks.
use from_stack::inputs::Neighbour;
use from_stack::inputs::assumed::polling_kind;
use from_stack::words::{key, list, plain};
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::{ProxyKind, ProxySetup};
use sim_core::proxy::requests_for;
use sim_core::proxy::traefik::keys::Section;
use sim_core::proxy::traefik::labels::TraefikLabels;

use crate::findings::reach::{full_name, is_private, networks};
use crate::findings::{Evidence, Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "proxy-in-other-stack",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &["a service shares no network with its proxy, which is in another of the given stacks"],
    find,
};

fn find(evidence: &Evidence<'_>) -> Vec<Finding> {
    let prepared = evidence.runs.prepared;
    let deploy = &prepared.deploy;
    // The runs have the proxies of a dump and of the stack itself.
    if prepared.basis.cluster.is_some()
        || deploy.services.iter().any(|create| polling_kind(&create.spec).is_some())
    {
        return Vec::new();
    }
    let finding = |service: &ServiceCreate| {
        let all_proxies = prepared
            .neighbours
            .iter()
            .flat_map(|other| other.proxies.iter().map(move |proxy| (other, proxy)));
        let proxies: Vec<_> = all_proxies.filter(|(_, proxy)| is_asked_for(proxy, service)).collect();
        let service_networks = networks(service);
        let is_reachable = proxies.iter().any(|(other, proxy)| may_reach(proxy, other, service));
        // A service with nothing but networks of its own stack has a finding without this knowledge.
        let is_exempt = service_networks.iter().any(|name| *name == "host" || prepared.unknown.is_in(name))
            || service_networks.iter().all(|name| is_private(service, name));
        let (_, proxy) = proxies.first().filter(|_| !is_reachable && !is_exempt)?;
        let name = plain(key(&deploy.stack, full_name(service)));
        let text = format!(
            "{name} shares no network with its proxy {}, which is on {}.",
            plain(full_name(proxy)),
            plain(&list(&networks(proxy)))
        );
        let remedy =
            format!("Add a network of the proxy to services.{name}.networks, and declare it as external.");
        Some(KIND.finding(Some(&name), text).at_keys(&["networks"]).because([remedy]))
    };
    deploy.services.iter().filter_map(finding).collect()
}

/// True if `proxy`, which belongs to the stack `neighbour`, may share a network with `service`.
fn may_reach(proxy: &ServiceCreate, neighbour: &Neighbour, service: &ServiceCreate) -> bool {
    networks(proxy).into_iter().any(|proxy_network| {
        // The private networks of the proxy begin with the name of its stack, which may be a guess.
        let suffix = format!("_{}", key(&neighbour.stack, proxy_network));
        let may_be_same = |network: &str| {
            network == proxy_network
                || is_private(proxy, proxy_network)
                    && !is_private(service, network)
                    && network.ends_with(&suffix)
        };
        proxy_network == "host"
            || neighbour.unknown.is_in(proxy_network)
            || networks(service).into_iter().any(may_be_same)
    })
}

/// True if the labels of a service give it a route in a proxy. A default route does not count.
fn is_asked_for(proxy: &ServiceCreate, service: &ServiceCreate) -> bool {
    polling_kind(&proxy.spec).is_some_and(|kind| {
        let labels = &service.spec.annotations.labels;
        (kind != ProxyKind::Traefik || TraefikLabels::of(labels).all(Section::Routers).next().is_some())
            && !requests_for(&ProxySetup::new(kind), &proxy.spec.task.container, &service.spec).is_empty()
    })
}
