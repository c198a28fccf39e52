//! Requests over TCP through the rules of kube-proxy. Links have no latency, and programs serve any number at once.
mod source;

use std::collections::BTreeMap;

use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::{ClientBehaviour, EntryCheck, Load, SynRetransmission};

pub(crate) use self::source::Source;
use crate::hosts::Hosts;
use crate::kube_proxy::KubeProxies;
use crate::kubelet::Kubelets;
use crate::setup::{OnSignal, Program};
use crate::store::{NodeId, PodId, Store};

/// A source of requests.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Traffic {
    /// The name of the workload for which the requests are meant.
    pub service: String,
    /// The port on the nodes or, from inside, that of the program.
    pub port: u16,
    /// Where they come from.
    pub origin: Origin,
    /// When the first one is sent.
    pub begins: SimTime,
    /// How long they are sent.
    pub lasts: SimDuration,
    /// How often. `OnDemand` sends none.
    pub load: Load,
    /// Timeouts, retries and kept connections.
    pub client: ClientBehaviour,
    /// When an unanswered SYN is sent again.
    pub retransmission: SynRetransmission,
}

impl Traffic {
    /// Clients with default behaviour, who send during a span of time.
    #[must_use]
    pub fn new(service: &str, port: u16, origin: Origin, load: Load, span: std::ops::Range<SimTime>) -> Self {
        Traffic {
            service: service.to_owned(),
            port,
            origin,
            begins: span.start,
            lasts: span.end.since(span.start),
            load,
            client: ClientBehaviour::default(),
            retransmission: SynRetransmission::default(),
        }
    }
}

/// Where requests come from.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Origin {
    /// From outside to these nodes in turn, perhaps through a load balancer that checks them.
    Outside(Vec<NodeId>, Option<EntryCheck>),
    /// From the running pods of the workload with this name, in turn.
    Pods(String),
}

/// Why a request was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Loss {
    /// The node to which it was sent does not answer.
    EntryLost,
    /// The node has no endpoint for the port.
    NoEndpoint,
    /// Its pod is on a node that cannot be reached.
    NodeLost,
    /// Its pod is stopping, or has stopped.
    Terminating,
    /// The program of its pod does not run, or does not listen.
    NotListening,
    /// The program did not answer in time.
    Timeout,
}

/// What became of the requests of one source.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Tally {
    /// How many were sent.
    pub sent: u64,
    /// How many were answered.
    pub answered: u64,
    /// How many were lost, by the second of the run in which they were sent, and by their reason.
    pub lost: BTreeMap<(u64, Loss), u64>,
}

/// The cluster as requests meet it.
pub(crate) struct World<'a> {
    pub(crate) store: &'a Store,
    pub(crate) hosts: &'a Hosts,
    pub(crate) kubelets: &'a Kubelets,
    pub(crate) proxies: &'a KubeProxies,
}

/// The way of a connection, which stays as its first packet has found it.
#[derive(Clone, Copy, Debug)]
struct Route {
    entry: NodeId,
    pod: PodId,
    node: NodeId,
    port: u16,
}

/// Why a connection was not made.
#[derive(Clone, Copy, Debug)]
enum Failure {
    Refused(Loss),
    Silence(Loss),
}

impl World<'_> {
    fn program(&self, route: Route) -> &Program {
        self.store.template(route.pod).program(route.node)
    }

    fn check_path(&self, route: Route) -> Result<(), Failure> {
        if !self.hosts[route.entry].answers() {
            return Err(Failure::Silence(Loss::EntryLost));
        }
        self.hosts.reaches(route.entry, route.node).then_some(()).ok_or(Failure::Silence(Loss::NodeLost))
    }

    /// Sends a SYN along a route. Returns when the process that accepts it has started.
    fn connect(&self, route: Route, now: SimTime) -> Result<SimTime, Failure> {
        self.check_path(route)?;
        let Some(process) = self.kubelets.process(route.pod) else {
            let has_address = self.kubelets.has_sandbox(route.pod);
            return Err(if has_address {
                Failure::Refused(Loss::NotListening)
            } else {
                Failure::Silence(Loss::Terminating)
            });
        };
        let program = self.program(route);
        if process.is_signalled && program.on_signal != OnSignal::KeepsServing {
            return Err(Failure::Refused(Loss::Terminating));
        }
        let listens = now >= process.started + program.listens_from
            && program.ports.as_ref().is_none_or(|ports| ports.contains(&route.port));
        listens.then_some(process.started).ok_or(Failure::Refused(Loss::NotListening))
    }

    /// Whether the process that has started at this time can send an answer.
    fn answer(&self, route: Route, started: SimTime) -> Result<(), Failure> {
        self.check_path(route)?;
        match self.kubelets.process(route.pod).filter(|process| process.started == started) {
            Some(process) if !process.is_signalled || self.program(route).on_signal != OnSignal::Dies => {
                Ok(())
            }
            _ if self.store[route.pod].deleted.is_some() => Err(Failure::Refused(Loss::Terminating)),
            _ => Err(Failure::Refused(Loss::NotListening)),
        }
    }
}
