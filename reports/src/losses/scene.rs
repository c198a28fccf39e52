//! The circumstances of lost requests: the service and its clients as configured at that time.
use sim_core::kernel::SimTime;
use sim_core::model::setup::{Origin, Setup, Traffic, image_name};
use sim_core::model::{
    ContainerEvent, EndpointMode, Fact, FactRecord, Failure, FailureDetail, HostId, ObjectId, PortConfig,
    ServiceSpec, TaskSpec,
};
use sim_core::record::Existence;

use super::{Key, LostRequests};
use crate::Run;
use crate::causes::NewIngress;
use crate::locale::Locale;
use crate::say;

/// Requests that were lost in the same way, with their circumstances.
pub(super) struct LossContext<'a> {
    run: &'a Run<'a>,
    loss: &'a LostRequests,
    /// The source whose request failed.
    source: &'a Traffic,
}

impl<'a> LossContext<'a> {
    pub(super) fn new(key: &Key, loss: &'a LostRequests, run: &'a Run<'a>) -> Self {
        LossContext { run, loss, source: key.culprit(run) }
    }

    /// True if the node had no address on an ingress network that was created anew.
    pub(super) fn lacks_ingress(&self) -> bool {
        let recording = self.run.recording;
        let last = recording.fact(self.loss.last).map(|record| &record.fact);
        matches!(last, Some(Fact::RequestsFailed(failed)) if NewIngress::of(recording).cause_of(failed).is_some())
    }

    /// The network and subnet that swallowed the answers of these nodes, if that is the failure.
    pub(super) fn client_in_overlay(
        &self,
        detail: FailureDetail,
        nodes: &str,
        locale: Locale,
    ) -> Option<String> {
        let clients = self.run.view.setup().extensions().clients.get(&self.source.name)?;
        let address = clients.address.filter(|_| detail == FailureDetail::ClientInOverlay)?;
        // Networks that exist at the same time do not overlap, so it is the latest one.
        let networks = self.run.recording.allocated_networks().iter();
        let earlier = networks.filter(|known| known.created <= self.loss.last_sent);
        let containing = earlier.filter_map(|known| {
            let own = known.network.allocated.iter().flatten().find(|own| own.subnet.contains(address))?;
            Some((known.created, known.network.name(), own.subnet))
        });
        let (_, name, subnet) = containing.max()?;
        Some(say!(
            locale,
            "loss-client-in-overlay",
            address = address.to_string(),
            subnet = subnet.to_string(),
            name,
            nodes
        ))
    }

    /// True if clients kept using a task address that they had resolved earlier.
    pub(super) fn cached_the_address(&self) -> bool {
        let leads_to_tasks = self.source.address.starts_with("tasks.") || self.was_round_robin();
        self.source.client.keeps_addresses && leads_to_tasks
    }

    /// True if the service had no virtual IP at some time.
    fn was_round_robin(&self) -> bool {
        let mut specs = self.run.recording.specs.until(&self.source.service, self.loss.first_sent);
        specs.any(|spec| spec.endpoint.as_ref().is_some_and(|own| own.mode == EndpointMode::DnsRoundRobin))
    }

    /// True if containers of the service ran, but none had passed its health check: until then, no request reaches
    /// them, and their names do not resolve.
    pub(super) fn awaits_health(&self) -> bool {
        let (recording, until) = (self.run.recording, self.loss.last_sent);
        let Existence::Present(spec) = recording.specs.at(&self.source.service, until) else { return false };
        let service_of = |task| recording.census.service(recording.census.task(task)?.service?);
        let is_own = |task| service_of(task).is_some_and(|service| service.name == self.source.service);
        let happened = |wanted: ContainerEvent| {
            let facts = recording.facts.iter().take_while(|record| record.time <= until);
            facts.into_iter().any(|record| {
                matches!(record.fact, Fact::Container { task, event, .. } if event == wanted && is_own(task))
            })
        };
        has_check(&spec.task, self.run.view.setup())
            && happened(ContainerEvent::Started)
            && !happened(ContainerEvent::Healthy)
    }
}

/// True if a task has a health check, from its service or from its image.
pub(crate) fn has_check(spec: &TaskSpec, setup: &Setup) -> bool {
    let host = setup.hosts.ids().next().unwrap_or(HostId(0));
    let image = setup.images.profile(&spec.container.image, host).health.check.as_ref();
    let test = spec.container.health.as_ref().map(|health| &health.test).filter(|test| !test.is_empty());
    let test = test.or(image.map(|health| &health.test));
    test.and_then(|test| test.first()).is_some_and(|kind| kind != "NONE")
}

/// True if the tasks of a service send the requests of a source.
pub(crate) fn is_client(spec: &ServiceSpec, source: &Traffic) -> bool {
    let used = &spec.task.container.image;
    match &source.origin {
        Origin::Outside { .. } => false,
        Origin::Tasks { service } => spec.annotations.name == *service,
        Origin::Calls { image } => used == image || image_name(used) == image,
    }
}

/// The service of the clients of a source and the target service, if they shared no network at a time.
pub(super) fn without_common_network<'a>(
    source: &Traffic,
    time: SimTime,
    run: &Run<'a>,
) -> Option<[&'a str; 2]> {
    let client = run.recording.specs.present(time).find(|spec| is_client(spec, source))?;
    let Existence::Present(service) = run.recording.specs.at(&source.service, time) else { return None };
    let (asking, asked) = (&client.task.networks, &service.task.networks);
    let is_shared = asked.iter().any(|own| asking.iter().any(|other| other.network == own.network));
    (!is_shared).then_some([&client.annotations.name, &service.annotations.name])
}

/// True if a source outside the swarm sends to a port that the service did not publish at a time.
pub(super) fn lacks_port(source: &Traffic, time: SimTime, run: &Run<'_>) -> bool {
    let Existence::Present(spec) = run.recording.specs.at(&source.service, time) else { return false };
    // The swarm chooses a port for zero.
    let may_be = |port: &PortConfig| port.published_port == source.port || port.published_port == 0;
    let mut ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let is_published = ports.any(|port| port.protocol == source.protocol && may_be(port));
    matches!(source.origin, Origin::Outside { .. }) && !is_published
}

/// True if requests failed because their clients share no network with the service, or use a port that it does not
/// publish. No fault causes that.
pub(crate) fn is_misconfigured(record: &FactRecord, run: &Run<'_>) -> bool {
    let Fact::RequestsFailed(failed) = &record.fact else { return false };
    let source = &run.view.setup().traffic[failed.via.unwrap_or(failed.traffic).index()];
    let is_apart = || without_common_network(source, failed.first_sent, run).is_some();
    let is_unpublished = || lacks_port(source, failed.first_sent, run);
    failed.failure == Failure::NoName && is_apart()
        || failed.failure == Failure::PortClosed && failed.detail().is_none() && is_unpublished()
}
