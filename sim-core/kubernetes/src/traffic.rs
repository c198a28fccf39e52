//! Requests over TCP through the rules of kube-proxy. Links have no latency, and programs serve any number at once.
mod source;

use std::collections::BTreeMap;

use sim_core::kernel::SimTime;

pub(crate) use self::source::Source;
use crate::hosts::Hosts;
use crate::kube_proxy::KubeProxies;
use crate::kubelet::Kubelets;
pub use crate::setup::traffic::{Origin, Traffic};
use crate::setup::{OnSignal, Program};
use crate::store::{NodeId, PodId, Store};

/// Why a request was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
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
