//! The proxy is in another of the given stacks, and a service that asks for it is on none of its networks.
use sim_core::internal::traefik::{Section, TraefikLabels};
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::{ProxyKind, ProxySetup};
use sim_core::proxy::requests_for;

use crate::findings::reach::{full_name, is_private, networks};
use crate::findings::{Evidence, Kind, Level, ReportedFinding, Topic};
use crate::inputs::assumed::polling_kind;
use crate::words::{key, list, plain};

pub(crate) const KIND: Kind = Kind {
    code: "proxy-in-other-stack",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &["a service shares no network with its proxy, which is in another of the given stacks"],
    find,
};

fn find(evidence: &Evidence<'_>) -> Vec<ReportedFinding> {
    let prepared = evidence.runs.prepared;
    let deploy = &prepared.deploy;
    // The runs have the proxies of a dump and of the stack itself.
    if prepared.basis.cluster.is_some() || deploy.services.iter().any(|own| polling_kind(&own.spec).is_some())
    {
        return Vec::new();
    }
    let finding = |service: &ServiceCreate| {
        let all = prepared
            .neighbours
            .iter()
            .flat_map(|other| other.proxies.iter().map(move |proxy| (other, proxy)));
        let proxies: Vec<_> = all.filter(|(_, proxy)| is_asked_for(proxy, service)).collect();
        let own = networks(service);
        let may_reach = proxies.iter().any(|(other, proxy)| {
            // The names of its own networks begin with that of its stack, which may be a guess.
            let is_same = |theirs: &str, ours: &str| {
                ours == theirs
                    || is_private(proxy, theirs) && ours.ends_with(&format!("_{}", key(&other.stack, theirs)))
            };
            let theirs = networks(proxy);
            theirs.iter().any(|theirs| {
                *theirs == "host"
                    || own
                        .iter()
                        .any(|ours| !is_private(service, ours) && is_same(theirs, ours) || ours == theirs)
            }) || theirs.iter().any(|theirs| other.unknown.is_in(theirs))
        });
        // A service with nothing but networks of its own stack has a finding without this knowledge.
        let is_open = own.iter().any(|name| *name == "host" || prepared.unknown.is_in(name))
            || own.iter().all(|name| is_private(service, name));
        let (_, proxy) = proxies.first().filter(|_| !may_reach && !is_open)?;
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

/// True if the labels of a service give it a route in a proxy. A default route does not count.
fn is_asked_for(proxy: &ServiceCreate, service: &ServiceCreate) -> bool {
    polling_kind(&proxy.spec).is_some_and(|kind| {
        let labels = &service.spec.annotations.labels;
        (kind != ProxyKind::Traefik || TraefikLabels::of(labels).all(Section::Routers).next().is_some())
            && !requests_for(&ProxySetup::new(kind), &proxy.spec.task.container, &service.spec).is_empty()
    })
}
