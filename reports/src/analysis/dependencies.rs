//! What the answers of a service depend on: routes through proxies, calls and ports.
use sim_core::model::setup::{Origin, Traffic};
use sim_core::model::{Fact, HostId, ProxyFact, ServiceId, Subject};

use crate::Run;
use crate::analysis::blame::is_client;
use crate::analysis::losses::answered;

/// True if the answers of a service depend on a route through a proxy or on calls, and no recent requests have been answered.
pub(crate) fn is_untested(subject: Subject, run: &Run<'_>) -> bool {
    let Subject::Service(service) = subject else { return false };
    let is_routed = run.recording.details().any(|record| {
        let Fact::Proxy(
            ProxyFact::Lists { service: routed, .. } | ProxyFact::Notices { service: Some(routed), .. },
        ) = &record.fact
        else {
            return false;
        };
        *routed == service
    });
    (is_routed || calls(service, run).next().is_some()) && answered(service, run).is_none()
}

/// A target port that a service publishes, but on which its image does not listen.
pub(crate) fn unused_port(service: &str, run: &Run<'_>) -> Option<u16> {
    let spec = run.recording.specs.until(service, run.recording.ended).next_back()?;
    let open =
        run.view.setup().images.profile(&spec.task.container.image, HostId(0)).server.ports.as_ref()?;
    let mut published = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    published.find(|port| !open.contains(&(port.protocol, port.target_port))).map(|port| port.target_port)
}

/// The calls that the tasks of a service make to answer requests.
pub(crate) fn calls<'a>(service: ServiceId, run: &Run<'a>) -> impl Iterator<Item = &'a Traffic> {
    let spec = run
        .recording
        .specs
        .until(&run.recording.census.service_name(service), run.recording.ended)
        .next_back();
    let all = run.view.setup().traffic.iter().filter(|source| matches!(source.origin, Origin::Calls { .. }));
    all.filter(move |call| spec.is_some_and(|spec| is_client(spec, call)))
}
