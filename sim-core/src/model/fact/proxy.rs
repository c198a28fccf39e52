//! What proxies learn, what they complain about, and why they lose requests (spec proxies).
use std::sync::Arc;

use super::FactPart;
use crate::kernel::{SimTime, StateDigest};
use crate::model::{NetworkId, ServiceId, TaskId};

/// Something that the task of a proxy has done.
#[derive(Clone, Debug, PartialEq, Eq, FactPart)]
#[non_exhaustive]
#[expect(missing_docs, reason = "most fields explain themselves")]
pub enum ProxyFact {
    /// From now on it sends the requests for a service to these tasks.
    Lists { proxy: TaskId, service: ServiceId, tasks: Arc<[TaskId]> },
    /// A poll has failed, unlike the one before.
    PollFails { proxy: TaskId, problem: ProxyProblem, keeps_routes: bool },
    /// A poll has succeeded, unlike the one before.
    PollSucceeds { proxy: TaskId },
    /// A poll has found a problem that the one before had not. `name` is the router, network, label or flag concerned.
    Notices { proxy: TaskId, service: Option<ServiceId>, problem: ProxyProblem, name: Arc<str> },
    /// More about the failed requests of the fact before it.
    Loses(ProxyFailure),
}

/// The part of a proxy in failed requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, FactPart, StateDigest)]
#[non_exhaustive]
pub struct ProxyFailure {
    /// The task of the proxy.
    pub proxy: TaskId,
    /// The HTTP status of its answer. None if it gave none, or the client had given up before.
    pub status: Option<u16>,
    /// The service for which the requests were meant, if that is known.
    pub service: Option<ServiceId>,
    /// What was wrong with the route. None if the failure happened on the way to the task, or there.
    pub problem: Option<ProxyProblem>,
    /// The network that the proxy has chosen and cannot use.
    pub network: Option<NetworkId>,
    /// True if the proxy had the address of the task itself, and not a virtual IP or a name.
    pub is_direct: bool,
    /// When the program of the upstream task had ended.
    #[fact(key = "ended_ns")]
    pub ended: Option<SimTime>,
    /// When the proxy was to poll next, as the requests arrived. None if it never does, or if its polls were failing.
    #[fact(key = "next_poll_ns")]
    pub next_poll: Option<SimTime>,
    /// True if an event of its engine can make it poll sooner.
    pub hears_events: bool,
    /// Why its polls were failing.
    pub poll_problem: Option<ProxyProblem>,
}

/// Why a proxy has no working route.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, FactPart)]
#[non_exhaustive]
pub enum ProxyProblem {
    /// Its engine is not a manager.
    NotOnManager,
    /// The managers have no leader.
    NoLeader,
    /// Its engine does not answer.
    NoEngine,
    /// No route matches the request.
    NoRoute,
    /// The port that the request came to is none of its entry points.
    NoEntryPoint,
    /// Its last poll found no running task of the service.
    NoTask,
    /// All addresses are out of use after failures.
    AllFailed,
    /// The name of the service did not resolve.
    NoName,
    /// The labels are on the containers, and not on the service.
    LabelsOnContainers,
    /// The service lacks the label that enables it.
    NotEnabled,
    /// The labels of the service do not meet the constraints of the proxy.
    Constrained,
    /// No label names the port.
    PortMissing,
    /// The service has labels in the spellings for both Docker and Swarm.
    BothSpellings,
    /// The value of a label or flag is invalid.
    InvalidValue,
    /// Several services define a router differently.
    RouterConflict,
    /// Several services define a middleware, or one of the proxy's services, differently.
    DefinitionConflict,
    /// A router has several of the proxy's services to choose from.
    AmbiguousService,
    /// A router refers to a service, middleware or entry point that does not exist.
    MissingReference,
    /// Several services of the swarm use one name for the proxy's service, so each gets requests for all.
    SharedService,
    /// The tasks are not on the network that a label or flag names.
    UnknownNetwork,
    /// Each poll chooses a network at random, and some of them do not work.
    RandomNetwork,
    /// The address of the task is on a network that the proxy cannot use.
    OtherNetwork,
    /// The proxy does not read the labels of services.
    NoSwarmProvider,
    /// It has a configuration file, which is not read. Defaults are assumed.
    ConfigurationFile,
    /// The folder of its configuration file is mounted. What is in it is unknown.
    ConfigurationFolder,
    /// It exits at its start, because its version no longer has a flag.
    FlagRemoved,
    /// It exits at its start, because its version does not have a flag yet.
    FlagTooNew,
    /// A label has a field that does not exist.
    UnknownLabel,
    /// A router refers to a service or middleware of a provider that does not run.
    MissingProvider,
    /// It has neither the Docker socket nor another endpoint. The socket is assumed.
    NoSocket,
    /// The labels are on the containers, where a provider that is not simulated may read them.
    ContainersNotSimulated,
    /// A label or flag is not simulated, and requests are forwarded as without it.
    Ignored,
    /// A label or flag is not simulated, and without it the route of a request is unknown.
    NotSimulated,
    /// It exits at its start, because it has no such flag.
    UnknownFlag,
    /// It exits at its start, because a flag needs port 8080, which one of its entry points has.
    PortTaken,
}

impl ProxyProblem {
    /// Its name in traces and JSON.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.word()
    }
}
