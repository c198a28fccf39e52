//! Sources of requests. One whose outcome depends on something that the model lacks gets no figure, rather than a wrong one.

use kubernetes::traffic::{Origin, Traffic};
use reports::Tone;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::model::setup::{self, Load, ServerBehaviour};
use sim_core::model::{EndpointMode, TrafficId};

use super::Translator;
use super::nodes::node_of;

/// A request that takes this long can be lost when its container stops.
const SLOW_REQUEST: SimDuration = SimDuration::from_millis(200);
/// How often a connection and its request pass a link: two round trips, of two hops each.
const LINK_CROSSINGS: u64 = 8;

impl Translator<'_> {
    /// Adds a source of requests to the story, and translates it unless the model lacks something that it depends on.
    pub(super) fn traffic(&mut self, id: TrafficId) {
        let Some(source) = self.swarm.traffic.get(id.0 as usize) else { return };
        let load = match source.load {
            _ if self.has_varying_rate(source) => "requests".to_owned(),
            Load::Constant(interval) | Load::Poisson(interval) if interval.as_nanos() <= 1_000_000_000 => {
                format!(
                    "{} requests a second",
                    (1_000_000_000 + interval.as_nanos() / 2) / interval.as_nanos().max(1)
                )
            }
            Load::Users { users, .. } => reports::counted(users.into(), "user"),
            Load::Constant(_) | Load::Poisson(_) | Load::OnDemand => "requests".to_owned(),
        };
        let text = format!("traffic {}: {load} to {}:{}", source.name, source.service, source.port);
        self.add_story_input(self.now, Tone::Command, &text);
        let origin = match &source.origin {
            setup::Origin::Outside { through, check } => {
                Origin::Outside(through.iter().copied().map(node_of).collect(), *check)
            }
            setup::Origin::Tasks { service } => Origin::Pods(service.clone()),
            setup::Origin::Calls { .. } => return,
        };
        if let Some(missing_feature) = self.missing_feature(source, id) {
            self.output
                .gaps
                .withhold_requests(&source.name, &format!("the model of Kubernetes lacks {missing_feature}"));
            return self.output.left_out.add(missing_feature, &source.name);
        }
        let specs = || self.recording.specs.until(&source.service, SimTime::FAR_FUTURE);
        let is_headless = specs().any(|spec| {
            spec.endpoint.as_ref().is_some_and(|endpoint| endpoint.mode == EndpointMode::DnsRoundRobin)
        });
        if matches!(origin, Origin::Pods(_)) && (is_headless || source.address.starts_with("tasks.")) {
            self.output.assumed.add("DNS follows the endpoints as fast as kube-proxy does", &source.name);
        }
        if matches!(origin, Origin::Pods(_)) {
            self.output.left_out.add(super::NETWORKS, "");
        }
        let span = self.now..self.now + source.lasts;
        let mut traffic = Traffic::new(&source.service, source.port, origin, source.load.clone(), span);
        traffic.client = source.client;
        traffic.retransmission =
            self.swarm.client_networks.get(&source.name).copied().unwrap_or_default().retransmission;
        self.output.setup.traffic.push(traffic);
        self.output.sources.push(source.name.clone());
    }

    fn has_varying_rate(&self, source: &setup::Traffic) -> bool {
        self.swarm.rate_curves.contains_key(&source.name)
    }

    /// True unless a single replica could serve all sources of a service in time, even four standard deviations above their mean.
    fn can_overload(&self, source: &setup::Traffic, server: &ServerBehaviour) -> bool {
        let slowdown = server.slow_start.map_or(1, |start| u64::from(start.times));
        let in_progress = |other: &setup::Traffic| match other.load {
            Load::Constant(interval) | Load::Poisson(interval) => {
                server.takes.mean().times(slowdown).as_nanos().div_ceil(interval.as_nanos().max(1))
            }
            Load::Users { users, .. } => users.into(),
            Load::OnDemand => u64::MAX,
        };
        let sources = self.swarm.traffic.iter().filter(|other| other.service == source.service);
        let peak = || {
            let mean = sources.map(in_progress).fold(0, u64::saturating_add);
            mean.saturating_add(4 * (mean.isqrt() + 1))
        };
        server.at_once.is_some_and(|at_once| peak() > u64::from(at_once))
            || (slowdown > 1
                && server.takes.longest().times(slowdown) >= source.client.timeout.min(SLOW_REQUEST))
    }

    /// True if the tasks that send the requests do not always share a network with those that answer them.
    fn is_isolated(&self, source: &setup::Traffic) -> bool {
        let setup::Origin::Tasks { service: sender } = &source.origin else { return false };
        let networks = |name| {
            let specs = self.recording.specs.until(name, SimTime::FAR_FUTURE);
            specs
                .map(|spec| spec.task.networks.iter().map(|attachment| attachment.network).collect())
                .collect::<SortedSet<SortedSet<_>>>()
        };
        let server_networks = networks(&source.service);
        networks(sender).iter().any(|client| server_networks.iter().any(|server| client.is_disjoint(server)))
    }

    /// The first feature that decides the outcome of a source and that the model of Kubernetes lacks.
    fn missing_feature(&self, source: &setup::Traffic, id: TrafficId) -> Option<&'static str> {
        let specs = || self.recording.specs.until(&source.service, SimTime::FAR_FUTURE);
        let images = || specs().map(|spec| &spec.task.container.image);
        let hosts = || self.swarm.images.listed.values().flat_map(|image| image.on.keys().copied());
        let profiles = |image| {
            hosts().map(move |host| self.swarm.images.profile(image, host)).chain([self.profile(image)])
        };
        let servers = || images().flat_map(|image| profiles(image.as_str())).map(|profile| &profile.server);
        let timeout = source.client.timeout.min(source.client.connect_timeout);
        let is_inside = matches!(source.origin, setup::Origin::Tasks { .. });
        let mut ports = specs().flat_map(|spec| &spec.endpoint).flat_map(|endpoint| &endpoint.ports);
        let clients = self.swarm.client_networks.get(&source.name).copied().unwrap_or_default();
        let has_losses =
            self.recording.tallies.get(id.0 as usize).is_some_and(|tally| tally.total().failed() > 0);
        let features = [
            (self.is_isolated(source), "isolation by overlay networks"),
            (
                has_losses && (clients.address.is_some() || clients.addresses.is_some()),
                "the addresses and ports of clients",
            ),
            (clients.backoff.is_some() && source.client.retries > 0, "retries with backoff"),
            (
                images().any(|image| self.swarm.error_rate_of(image) != setup::ErrorRate::default()),
                "requests to a program that answers with errors",
            ),
            (self.has_varying_rate(source), "a rate of requests that varies"),
            (source.sends_datagrams(), "requests over UDP"),
            (images().any(|image| self.swarm.proxy_of(image).is_some()), "requests through a proxy"),
            (servers().any(|server| !server.calls.is_empty()), "requests that cause further calls"),
            (
                servers().any(|server| self.can_overload(source, server)),
                "requests to a program that can be overloaded",
            ),
            (is_inside && source.client.kept_connections > 0, "connections that containers keep open"),
            (
                has_losses && self.max_latency().times(LINK_CROSSINGS) >= timeout,
                "the latency of links, which exceeds the timeout",
            ),
            (source.client.keeps_addresses, "requests of clients that cache addresses"),
            (
                is_inside && specs().any(|spec| spec.task.container.hostname.contains("{{")),
                "requests to a service whose tasks have names of their own",
            ),
            (
                !is_inside && ports.any(|port| port.published_port == 0),
                "requests to a port that Swarm chooses",
            ),
        ];
        features.into_iter().find(|(applies, _)| *applies).map(|(_, missing_feature)| missing_feature)
    }
}
