//! Routes that a proxy drops or cannot follow, and other ways to a service that its settings close.
use docker_commands::unknown::Unknown;
use from_stack::inputs::NODES_WITH_REQUESTS;
use from_stack::specs::existing;
use scenarios::known_images;
use scenarios::sites::{Source, label_proxy, published_ports, request_sources};
use sim_core::proxy::Reviewer;
use sim_core::proxy::traefik::keys::{ENABLE, PORT, Section};
use sim_core::proxy::traefik::labels::TraefikLabels;

use crate::doctor::Topic;
use crate::doctor::case::Case;
use crate::doctor::commands::words;
use crate::doctor::draft::{Advice, Candidate, Draft, Kind};
use crate::findings::kinds::{no_route, proxy_network};
use crate::findings::{Finding, Level, reach};

pub(super) const KIND: Kind = Kind {
    code: "no-route",
    topic: Topic::Routes,
    errors: &[],
    text: "Requests do not reach {service}.",
    causes: &[("A label, a network or a port is wrong. The row names it, by the rules of `plan`.", "")],
    advice: Advice::Text("Correct the setting that the row names."),
};

/// A row for each finding of `plan` about routes and ports that holds for the services as they are.
pub(super) fn find(case: &Case<'_>) -> Vec<Draft> {
    let Some(copy) = &case.copy else { return Vec::new() };
    let services: Vec<_> = existing(&copy.setup).collect();
    // The copy lacks the ports of known images.
    let mut setup = copy.setup.clone();
    known_images::describe(
        &mut setup,
        &services.iter().map(|service| service.spec.clone()).collect::<Vec<_>>(),
        &|_| false,
    );
    let findings = reach::of_services("", &services, true, &setup, &Unknown::default());
    let is_present = |finding: &Finding| {
        finding.level == Level::Problem
            || finding.level == Level::Warning
                && (finding.code == proxy_network::KIND.code
                    || no_route::is_about_middleware(finding, &services))
    };
    let draft = |finding: Finding| {
        let mut draft = KIND.draft(&Vec::new());
        draft.row.level = finding.level;
        draft.row.text = finding.text.clone();
        draft.row.evidence.push(
            "docker service inspect: its labels, ports and networks, and those of the proxy".to_owned(),
        );
        draft.row.services.extend(finding.service.clone());
        draft.row.causes.clear();
        draft.advice = finding.reasons.join(" ");
        draft.candidates.extend(
            finding
                .service
                .as_ref()
                .filter(|_| [proxy_network::KIND.code, no_route::KIND.code].contains(&finding.code))
                .and_then(|name| candidate(case, name)),
        );
        draft
    };
    findings.into_iter().filter(is_present).map(draft).collect()
}

/// Gives a service what it lacks of a network of the proxy, the label for that, the label for its port, and `traefik.enable`.
fn candidate(case: &Case<'_>, name: &str) -> Option<Candidate> {
    let setup = &case.copy.as_ref().filter(|_| case.dump.nodes.len() <= NODES_WITH_REQUESTS)?.setup;
    let create = case.create(name)?;
    let route = request_sources("", &[create], setup).iter().find_map(Source::route)?.clone();
    let proxy = case.create(&route.proxy)?;
    let labels = TraefikLabels::of(&create.spec.annotations.labels);
    let reads = Reviewer::new(label_proxy(&proxy.spec, setup)?, &proxy.spec.task.container)
        .settings()
        .reads_swarm_labels;
    let shared = proxy
        .networks
        .iter()
        .find(|of_proxy| create.networks.iter().any(|attachment| attachment.network == of_proxy.network));
    let named = labels.option("network", reads);
    let users = |network: &String| {
        existing(setup)
            .filter(|other| other.networks.iter().any(|attachment| attachment.network == *network))
            .count()
    };
    let network = &shared
        .or(proxy.networks.iter().max_by_key(|attachment| {
            (named.is_some_and(|(_, name)| name == attachment.network), users(&attachment.network))
        }))?
        .network;
    let key = named.map_or_else(|| labels.spelling(reads).key("network"), |(key, _)| key.to_owned());
    let ports = published_ports(&create.spec);
    let has_choice = create.networks.len() + ports.len() + usize::from(shared.is_none()) > 1;
    let port = labels.ports().next().is_none().then(|| ports.first().map_or(80, |port| port.target));
    let added = [
        (named.map_or(has_choice, |(_, name)| name != network)).then(|| format!("{key}={network}")),
        port.map(|port| {
            format!(
                "{}={port}",
                Section::Services
                    .key(labels.all(Section::Services).next().map_or(name, |(declared, _)| declared), PORT)
            )
        }),
        (!create.spec.annotations.labels.contains_key(ENABLE)).then(|| format!("{ENABLE}=true")),
    ];
    let flags: Vec<&str> = added.iter().flatten().flat_map(|label| ["--label-add", label]).collect();
    let command = match shared {
        Some(_) if flags.is_empty() => return None,
        Some(_) => words(&[&["service", "update"], &flags[..], &[name]].concat()),
        None => case.update(
            case.services.iter().find(|service| service.name() == name)?,
            &[&["--network-add", network], &flags[..]].concat(),
        ),
    };
    let source = name.to_owned();
    let url = route.url.clone();
    let mut candidate =
        Candidate::new("Give the service what the proxy needs.", [command]).changing(move |setup| {
            setup.expects_traffic = true;
            setup.without_gossip = false;
            setup.urls.insert(source.clone(), url.clone());
        });
    candidate.repair.assumption = port.map(|port| format!("the program listens on port {port}"));
    Some(Candidate { route: Some(route), ..candidate })
}
