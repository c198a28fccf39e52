//! kube-proxy in iptables mode: each node's own copy of the endpoints, which lags behind the API.
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use sim_core::kernel::trace::FactId;
use sim_core::kernel::{SimDuration, SimTime};

use crate::agenda::{Agenda, Work};
use crate::fact::Endpoint;
use crate::hosts::Hosts;
use crate::setup::{Port, Setup};
use crate::store::{NodeId, PodId, Store};

/// A change is applied at once, but no sooner than this after the last one.
const MIN_SYNC_PERIOD: SimDuration = SimDuration::from_secs(1);

/// The rules of a node for one Service.
#[derive(Debug, Default)]
pub(crate) struct Rule {
    pub(crate) node_ports: Vec<Port>,
    /// The ready endpoints or, without any, those that still serve while they terminate.
    pub(crate) pods: Vec<PodId>,
}

type Rules = Rc<[Rule]>;

/// The proxies of all nodes. They follow only the Services that get requests.
#[derive(Debug)]
pub(crate) struct KubeProxies {
    /// The names of the Services that get requests, each with the index of its rule.
    services: BTreeMap<String, usize>,
    /// The rules for what the API has, unless it has changed since.
    latest: Option<Rules>,
    /// The rules of each node, and the earliest time of its next sync.
    nodes: Vec<(Option<Rules>, SimTime)>,
    /// The proxies that have not been told of a change since their last sync.
    idle: BTreeSet<NodeId>,
}

impl KubeProxies {
    pub(crate) fn new(setup: &Setup) -> Self {
        let mut services: BTreeMap<String, usize> =
            setup.traffic.iter().map(|traffic| (traffic.service.clone(), 0)).collect();
        services.values_mut().enumerate().for_each(|(place, index)| *index = place);
        let (nodes, idle) = (0..setup.nodes.len()).map(|node| ((None, SimTime::ZERO), NodeId(node))).unzip();
        KubeProxies { services, latest: None, nodes, idle }
    }

    pub(crate) fn index_of(&self, service: &str) -> Option<usize> {
        self.services.get(service).copied()
    }

    pub(crate) fn rule(&self, node: NodeId, service: usize) -> Option<&Rule> {
        self.nodes[node.0].0.as_ref()?.get(service)
    }

    /// Tells all proxies that a Service or its endpoints have changed.
    pub(crate) fn notify(&mut self, store: &Store, agenda: &mut Agenda, cause: FactId, service: &str) {
        if self.services.contains_key(service) {
            self.latest = None;
            std::mem::take(&mut self.idle).into_iter().for_each(|node| self.wake(store, agenda, cause, node));
        }
    }

    pub(crate) fn wake(&self, store: &Store, agenda: &mut Agenda, cause: FactId, node: NodeId) {
        if !self.services.is_empty() {
            agenda.after(store.now.max(self.nodes[node.0].1), cause, Work::KubeProxy(node));
        }
    }

    /// A machine without power loses its rules.
    pub(crate) fn forget(&mut self, node: NodeId) {
        self.nodes[node.0].0 = None;
    }

    /// Brings the rules of a node up to date. One that cannot reach the API keeps what it has.
    pub(crate) fn sync(&mut self, store: &Store, hosts: &Hosts, node: NodeId) {
        self.idle.insert(node);
        if store[node].exists && hosts.reaches_api(node) {
            let rules = self
                .latest
                .get_or_insert_with(|| self.services.keys().map(|name| rule(store, name)).collect());
            self.nodes[node.0] = (Some(Rc::clone(rules)), store.now + MIN_SYNC_PERIOD);
        }
    }
}

fn rule(store: &Store, name: &str) -> Rule {
    let Some(id) = store.find(name) else { return Rule::default() };
    let with =
        |state| store.pods_of(id).filter(|pod| store[*pod].endpoint == Some(state)).collect::<Vec<_>>();
    let ready = with(Endpoint::Ready);
    let pods = if ready.is_empty() { with(Endpoint::Draining) } else { ready };
    Rule { node_ports: store[id].spec.node_ports.clone(), pods }
}
