//! Clients that cannot reach a service because of its ports or networks.
use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::model::setup::by_image::has_image_key;
use sim_core::model::setup::{Origin, Traffic};
use sim_core::model::{Fact, FactRecord, Failure, ObjectId, PortConfig, RequestsFailed, ServiceSpec};
use sim_core::proxy::Reviewer;
use sim_core::record::Existence;

/// True if the tasks of a service send the requests of a source.
pub(crate) fn is_client(spec: &ServiceSpec, source: &Traffic) -> bool {
    let used = &spec.task.container.image;
    match &source.origin {
        Origin::Outside { .. } => false,
        Origin::Tasks { service } => spec.annotations.name == *service,
        Origin::Calls { image } => has_image_key(used, &mut |key| key == image),
    }
}

/// The names of the client service and the target service of a source, if they shared no network at `time`.
pub(crate) fn without_common_network<'a>(
    source: &Traffic,
    time: SimTime,
    recording: &'a Recording,
) -> Option<[&'a str; 2]> {
    let client = recording.specs.present(time).find(|spec| is_client(spec, source))?;
    let Existence::Present(service) = recording.specs.at(&source.service, time) else { return None };
    let client_networks = &client.task.networks;
    let target_networks = &service.task.networks;
    let is_shared = target_networks
        .iter()
        .any(|of_target| client_networks.iter().any(|of_client| of_client.network == of_target.network));
    (!is_shared).then_some([&client.annotations.name, &service.annotations.name])
}

/// True if a source outside the swarm sends to a port that the service did not publish at a time.
fn lacks_port(source: &Traffic, time: SimTime, recording: &Recording) -> bool {
    let Existence::Present(spec) = recording.specs.at(&source.service, time) else { return false };
    // The swarm chooses a port for zero.
    let may_match = |port: &PortConfig| port.published_port == source.port || port.published_port == 0;
    let mut ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let is_published = ports.any(|port| port.protocol == source.protocol && may_match(port));
    matches!(source.origin, Origin::Outside { .. }) && !is_published
}

/// True if requests failed because their clients share no network with the service, or use a port that it does not
/// publish. No fault causes that.
pub(crate) fn is_misconfigured(record: &FactRecord, recording: &Recording) -> bool {
    matches!(&record.fact, Fact::RequestsFailed(failed) if lacks_access(failed, failed.first_sent, recording))
}

/// True if requests like `failed` would fail at `time` for lack of a common network or of a published port.
pub(super) fn lacks_access(failed: &RequestsFailed, time: SimTime, recording: &Recording) -> bool {
    let setup = &*recording.setup;
    let source = &setup.traffic[failed.via.unwrap_or(failed.traffic).index()];
    let is_apart = || without_common_network(source, time, recording).is_some();
    let is_unpublished = || lacks_port(source, time, recording);
    failed.failure == Failure::NoName && is_apart()
        || failed.failure == Failure::PortClosed && failed.detail().is_none() && is_unpublished()
}

/// Whether the labels of a service ask for the requests that a source sends to a proxy. None if it sends to no proxy.
pub(crate) fn has_route(spec: &ServiceSpec, source: &Traffic, recording: &Recording) -> Option<bool> {
    let container = &recording.specs.until(&source.service, recording.ended).next_back()?.task.container;
    let declared = Reviewer::new(recording.setup.proxy_of(&container.image)?, container)
        .declared(&spec.annotations.labels);
    Some(
        recording
            .setup
            .urls
            .get(&source.name)
            .is_some_and(|url| declared.routes.iter().any(|route| route.may_match(url))),
    )
}
