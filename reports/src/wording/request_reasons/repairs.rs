//! What an operator can do about a reason of failed or late requests, if no rule of the advice has helped in a trial.
//!
//! These sentences are not simulated, so none of them adds, moves or replaces tasks without saying what to save first.
use sim_core::kernel::SimDuration;
use sim_core::model::ProxyProblem;

use super::ReasonWords;
use crate::analysis::request_reasons::{Dropped, Ending, ReasonShare, RequestReason};
use crate::wording::locale::Locale;
use crate::{Run, say};

/// Gossip that gets through has told all nodes of a task within this time.
const GOSSIP_TIME_MAX: SimDuration = SimDuration::from_secs(15);

/// An imperative sentence. None if the reason passes by itself, has a deeper cause with a repair of its own, or says all that advice could.
pub(crate) fn manual_repair(
    share: &ReasonShare,
    has_load_balancer: bool,
    run: &Run<'_>,
    locale: Locale,
) -> Option<String> {
    let words = ReasonWords::new(share, run.recording, locale);
    let (service, nodes) = (words.service, &words.nodes.text);
    let key = &format!("reason-{}.repair", share.kind().name());
    Some(match share.reason() {
        RequestReason::HostPort { port, .. }
        | RequestReason::PortNotPublished { port, .. }
        | RequestReason::OtherProtocol { port, .. } => say!(locale, key, service, port),
        RequestReason::WrongPort { client, published, port, listens_on } => {
            let same_protocol = listens_on.iter().filter(|(protocol, _)| *protocol == port.0);
            match same_protocol.map(|(_, number)| *number).collect::<Vec<u16>>()[..] {
                [right] => say!(locale, key, service, client, published, port = right),
                _ => say!(locale, "reason-wrong-port.repair-any", service, port = port.1),
            }
        }
        RequestReason::UnknownName { client, .. } | RequestReason::NoSharedNetwork { client, .. } => {
            say!(locale, key, service, client)
        }
        RequestReason::AmbiguousName { name, .. } => say!(locale, key, name),
        RequestReason::StaleLookup { proxy: keeper }
        | RequestReason::StalePoll { proxy: keeper, poll_problem: None }
        | RequestReason::StaleDnsCache { client: keeper } => say!(locale, key, keeper),
        RequestReason::Proxy { proxy: client, .. } if share.separate_networks(run.recording).is_some() => {
            say!(locale, "reason-no-shared-network.repair", service, client)
        }
        RequestReason::Proxy { proxy, problem, .. }
        | RequestReason::StalePoll { proxy, poll_problem: Some(problem) } => {
            say!(locale, repair_of_proxy(*problem, service.is_some())?, proxy, service)
        }
        RequestReason::Firewall(Dropped::DataPort(port)) => say!(locale, key, port),
        RequestReason::Firewall(Dropped::GossipPort) => say!(locale, "reason-firewall.repair-gossip"),
        RequestReason::Firewall(Dropped::Esp) => say!(locale, "reason-firewall.repair-esp"),

        RequestReason::NodeDown | RequestReason::EngineStopped if has_load_balancer => {
            say!(locale, "reason-node-down.repair-checks")
        }
        RequestReason::NodeDown | RequestReason::EngineStopped => say!(locale, "reason-node-down.repair"),
        RequestReason::ConnectionExpired | RequestReason::FlowExpired | RequestReason::StaleNode => {
            say!(locale, "reason-stale-node.repair")
        }
        RequestReason::ClientInOverlay
        | RequestReason::NotListening
        | RequestReason::StoppedListening
        | RequestReason::EndedMidRequest(Ending::Stopped)
        | RequestReason::Overloaded { .. }
        | RequestReason::CallLimit
        | RequestReason::ManyShortWaits
        | RequestReason::ConnectionIdle
        | RequestReason::FlowTooOld => say!(locale, key, service, nodes),
        RequestReason::TasksUnknown if share.period.end.since(share.period.start) >= GOSSIP_TIME_MAX => {
            say!(locale, key)
        }
        RequestReason::GossipLost
        | RequestReason::LinkCut
        | RequestReason::LinkLossy
        | RequestReason::LinkSlow
        | RequestReason::NoService
        | RequestReason::SlowProgram
        | RequestReason::Hang
        | RequestReason::ErrorResponse
        | RequestReason::PortMoving { .. }
        | RequestReason::NameLost { .. }
        | RequestReason::NoRoutingMesh
        | RequestReason::NoReplica { .. }
        | RequestReason::TasksUnknown
        | RequestReason::NodeFrozen
        | RequestReason::NoEntryNode
        | RequestReason::EndedMidRequest(Ending::Exited | Ending::WithHost)
        | RequestReason::ClientEnded => return None,
    })
}

/// The key of the repair for a problem of a proxy. Most repairs need the name of the service behind it.
fn repair_of_proxy(problem: ProxyProblem, has_service: bool) -> Option<&'static str> {
    use ProxyProblem as Of;
    let of_proxy: &[(&[Of], &str)] = &[
        (&[Of::NotOnManager], "reason-proxy.repair-manager"),
        (&[Of::NoRoute], "reason-proxy.repair-route"),
        (&[Of::NoEntryPoint], "reason-proxy.repair-entry-point"),
        (&[Of::NoName], "reason-proxy.repair-name"),
        (&[Of::NoTask], "reason-proxy.repair-poll"),
    ];
    let of_service: &[(&[Of], &str)] = &[
        (&[Of::LabelsOnContainers], "reason-proxy.repair-deploy-labels"),
        (&[Of::MissingProvider], "reason-proxy.repair-provider"),
        (&[Of::MissingReference], "reason-proxy.repair-reference"),
        (&[Of::NotEnabled], "reason-proxy.repair-enable"),
        (&[Of::PortMissing], "reason-proxy.repair-port"),
        (&[Of::OtherNetwork, Of::UnknownNetwork, Of::RandomNetwork], "reason-proxy.repair-network"),
        (&[Of::RouterConflict, Of::DefinitionConflict, Of::SharedService], "reason-proxy.repair-names"),
        (
            &[Of::Constrained, Of::BothSpellings, Of::InvalidValue, Of::AmbiguousService, Of::UnknownLabel],
            "reason-proxy.repair-labels",
        ),
    ];
    let mut rows = of_proxy.iter().chain(of_service.iter().filter(|_| has_service));
    rows.find(|(problems, _)| problems.contains(&problem)).map(|(_, key)| *key)
}
