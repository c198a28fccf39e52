//! Starts proxies with their containers, and shows them the cluster when they poll. A poll takes no time, and changes
//! nothing in the cluster.
use std::net::Ipv4Addr;
use std::sync::Arc;

use super::{LeaderAnswer, Power, SimulatedCluster, View};
use crate::kernel::SimDuration;
use crate::model::{Fact, FactId, HostId, NetworkId, ProxyProblem, ServiceId, TaskId};
use crate::node::Engine;
use crate::protocol::{Effects, Event, NetworkOrder};
use crate::proxy::{Destination, Informant, ListedService, Owner, RunningProxy, Surroundings, catalog};

/// How soon a frozen proxy is asked again whether it can poll.
const FROZEN_PAUSE: SimDuration = SimDuration::from_secs(1);

/// What the proxies that listen to events have heard of services.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ServiceEvents {
    /// True once such a proxy has started.
    pub(super) are_heard: bool,
    /// The number of committed entries at the last look.
    committed: u64,
    /// The number of services then, and the sum of their versions.
    versions: (usize, u64),
}

/// The services that the latest poll has listed. Other polls get the same list until the store changes.
#[derive(Clone, Debug)]
pub(super) struct Listing {
    version: StoreVersion,
    services: Arc<[ListedService]>,
}

/// Tells the states of all stores apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct StoreVersion {
    leader: HostId,
    applied_index: u64,
    /// Of all logs, because a new swarm reuses the indices.
    committed_entries: u64,
}

impl SimulatedCluster {
    /// Follows an order to the network of a host: a proxy may start, and those on the host hear of a container.
    pub(super) fn proxies_follow(
        &mut self,
        host: HostId,
        because: FactId,
        order: &NetworkOrder,
        effects: &mut Effects,
    ) {
        if self.omits_proxies || self.setup.proxies.values().next().is_none() {
            return;
        }
        let now = effects.now();
        if let (NetworkOrder::Remove { task }, Some(capture)) = (order, &mut effects.capture) {
            capture.routes.set(now, *task, None);
        }
        if let NetworkOrder::Start { task, program, .. } = order
            && let Some(setup) = self.setup.proxy_of(&program.image)
            && setup.forwards()
            && !self.traffic.proxies.contains_key(task)
        {
            let (start, container) = ((effects.now(), because), &program.spec.container);
            let proxy = RunningProxy::new((*task, host), start, setup, container, self.seed);
            self.service_events.are_heard |= proxy.conduct.throttle.is_some();
            self.traffic.proxies.insert(*task, proxy);
            effects.queue.push(effects.now(), Event::Poll(*task));
        }
        if matches!(
            order,
            NetworkOrder::Attach { .. }
                | NetworkOrder::Start { .. }
                | NetworkOrder::Remove { .. }
                | NetworkOrder::Detach { .. }
        ) {
            self.notify_proxies(Some(host), effects);
        }
    }

    /// Tells the proxies that listen to events if a service has changed.
    #[cold]
    pub(super) fn proxies_follow_services(&mut self, effects: &mut Effects) {
        let committed = effects.history.committed();
        if std::mem::replace(&mut self.service_events.committed, committed) == committed {
            return;
        }
        let Some(store) = View::new(self).store() else { return };
        let versions =
            store.services().fold((0, 0), |(count, sum), service| (count + 1, sum + service.meta.version));
        if std::mem::replace(&mut self.service_events.versions, versions) != versions {
            self.notify_proxies(None, effects);
        }
    }

    /// Gives an event to the proxies of one host, or to all.
    fn notify_proxies(&mut self, on: Option<HostId>, effects: &mut Effects) {
        for (task, proxy) in self.traffic.proxies.iter_mut() {
            let hears = |host| host == proxy.host && proxy.conduct.asks == Informant::OwnEngine;
            if on.is_none_or(hears)
                && let Some(at) = proxy.on_event(effects.now())
            {
                effects.queue.push(at, Event::Poll(*task));
            }
        }
    }

    /// Lets a proxy poll, unless it has ended or its poll has been moved.
    pub(super) fn poll(&mut self, task: TaskId, effects: &mut Effects) {
        let now = effects.now();
        if self.omits_proxies
            || self.traffic.proxies.get(&task).is_none_or(|proxy| proxy.next_poll != Some(now))
        {
            return;
        }
        let mut proxy = self.traffic.proxies.remove(&task).expect("the proxy runs");
        let routes = self.fast_forward.is_some().then(|| proxy.routes());
        let facts = if self.host(proxy.host).frozen.is_some() {
            proxy.next_poll = Some(now + FROZEN_PAUSE);
            Vec::new()
        } else {
            let causes = &effects.history.causes;
            let changed_by =
                |service: ServiceId| causes.spec_change(service).map_or(FactId::START, |(id, _)| id);
            let committed = effects.history.committed();
            let services = self
                .informant(&proxy)
                .map(|leader| Some(self.list_services(leader?, committed, &changed_by)));
            let host = self.host(proxy.host);
            let is_attached = |network| host.mesh.is_attached(task, network);
            let on = proxy.host;
            let resolve = |name: &str| self.resolve_for(on, task, name, &changed_by);
            let seen = services.as_ref().map_err(|problem| *problem).map(|services| Surroundings {
                services: services.as_deref().unwrap_or_default(),
                is_attached: &is_attached,
                resolve: &resolve,
            });
            proxy.hindered_by = seen.as_ref().err().and_then(|problem| self.hindrance(on, *problem, effects));
            proxy.polled(now, seen)
        };
        let has_changed = routes.is_some_and(|routes| !facts.is_empty() || proxy.differs_from(&routes));
        for fact in facts {
            effects.because(proxy.hindered_by.unwrap_or(proxy.started_by), |effects| {
                effects.fact(Fact::Proxy(fact))
            });
        }
        if let Some(next) = proxy.next_poll {
            effects.queue.push(next, Event::Poll(task));
        }
        if let Some(capture) = &mut effects.capture {
            capture.routes.set(now, task, Some(proxy.listing()));
        }
        self.traffic.proxies.insert(task, proxy);
        if has_changed {
            self.traffic.before_change(now);
        }
    }

    /// The services in the store of a leader.
    fn list_services(
        &mut self,
        leader: HostId,
        committed_entries: u64,
        changed_by: &dyn Fn(ServiceId) -> FactId,
    ) -> Arc<[ListedService]> {
        let manager = self.host(leader).node.manager.as_ref().expect("a leader is a manager");
        let version =
            StoreVersion { leader, applied_index: manager.raft().applied_index(), committed_entries };
        if let Some(listing) = self.listing.as_ref().filter(|listing| listing.version == version) {
            return Arc::clone(&listing.services);
        }
        let services: Arc<[ListedService]> = catalog(manager.store(), changed_by).into();
        self.listing = Some(Listing { version, services: Arc::clone(&services) });
        services
    }

    /// The fault that makes a poll on a host fail.
    fn hindrance(&self, id: HostId, problem: ProxyProblem, effects: &Effects) -> Option<FactId> {
        let between = |manager| effects.outages.cause(id, manager, effects.now());
        let of_managers = || self.manager_hosts().into_iter().filter_map(between).max();
        if problem == ProxyProblem::NotOnManager {
            None
        } else if self.host(id).engine() == Engine::Down {
            self.host(id).node.ended_by
        } else {
            of_managers()
        }
    }

    /// The leader that answers the poll of a proxy. None if it asks no engine.
    fn informant(&self, proxy: &RunningProxy) -> Result<Option<HostId>, ProxyProblem> {
        match proxy.conduct.asks {
            Informant::Resolver => Ok(None),
            Informant::OwnEngine => self.answering_leader(proxy.host).map(Some),
            Informant::AnyManager => {
                let reachable =
                    self.managers().filter(|(host, _)| self.net.data_link(proxy.host, *host).is_ok());
                let mut answers = reachable.map(|(host, _)| self.answering_leader(host));
                let first = answers.next().unwrap_or(Err(ProxyProblem::NoEngine));
                first.or_else(|problem| answers.find_map(Result::ok).ok_or(problem)).map(Some)
            }
        }
    }

    /// The leader that answers the engine of a host.
    fn answering_leader(&self, id: HostId) -> Result<HostId, ProxyProblem> {
        let host = self.host(id);
        let problem = match self.reach(id) {
            LeaderAnswer::Answered => {
                let leader = host.node.manager.as_ref().and_then(|manager| manager.answering_host());
                return leader
                    .filter(|leader| self.host(*leader).node.manager.is_some())
                    .ok_or(ProxyProblem::NoLeader);
            }
            LeaderAnswer::Refused(_) if host.power != Power::On || host.engine() == Engine::Down => {
                ProxyProblem::NoEngine
            }
            LeaderAnswer::Refused(_) if host.engine() != Engine::StartingManager => {
                ProxyProblem::NotOnManager
            }
            LeaderAnswer::Refused(_) | LeaderAnswer::Leaderless => ProxyProblem::NoLeader,
            LeaderAnswer::Silent => ProxyProblem::NoEngine,
        };
        Err(problem)
    }

    /// The addresses of a name for a task, and the service that the name stands for.
    fn resolve_for(
        &self,
        host: HostId,
        task: TaskId,
        name: &str,
        changed_by: &dyn Fn(ServiceId) -> FactId,
    ) -> (Vec<Destination>, Option<Owner>) {
        let mesh = &self.host(host).mesh;
        let destination = |network: NetworkId, address: Ipv4Addr| match mesh.endpoint_at(network, address) {
            Some(target) => Destination::Task { task: target.task, host: target.host, network, address },
            None => Destination::VirtualIp { network, address },
        };
        let destinations: Vec<Destination> =
            mesh.addresses(task, name).map_or_else(Vec::new, |(network, list)| {
                list.into_iter().map(|address| destination(network, address)).collect()
            });
        let owner = View::new(self).store().and_then(|store| {
            let service = match destinations.first() {
                Some(Destination::Task { task, .. }) => store.service(store.task(*task)?.service?),
                Some(Destination::VirtualIp { address, .. }) => store.services().find(|service| {
                    let mut virtual_ips = service.endpoint.iter().flat_map(|endpoint| &endpoint.virtual_ips);
                    virtual_ips.any(|ip| ip.address == Some(*address))
                }),
                Some(Destination::Name(_) | Destination::Elsewhere { .. }) | None => {
                    store.service_by_name(name.strip_prefix("tasks.").unwrap_or(name))
                }
            }?;
            Some(Owner {
                id: service.id,
                spec: Arc::clone(&service.spec),
                changed_by: changed_by(service.id),
            })
        });
        (destinations, owner)
    }
}
