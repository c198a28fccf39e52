//! How a host joins a swarm (spec control-plane 8.3).
//!
//! ```text
//! root certificate ──▶ certificate requested ──▶ certificate ──▶ agent, manager ──▶ ready
//! 5 attempts, 2 s      5 attempts, 2 s           asks until it is there
//! ```
//!
//! The client gets its answer when the node is ready, or an error after 20 s while the attempt continues in the
//! background. The fingerprint of the root certificate is compared with the one in the token as text.
use super::call::OpenCall;
use super::certificate::Backoff;
use super::{Activity, Components, Identity, Life, Phase, SwarmNode};
use crate::client::EngineError;
use crate::kernel::queue::TimerId;
use crate::kernel::{SimDuration, StateDigest};
use crate::model::command::RemoteAddress;
use crate::model::details::{ErrorKind, ErrorReason};
use crate::model::token::{digest_of_swarm, digest_of_token, hexadecimal, is_well_formed};
use crate::model::{Availability, ClusterId, HostId, NodeId, NodeRole};
use crate::protocol::{
    CaRequest, CallError, CallId, CallResult, CertificateRequest, Effects, EngineResponse, NodeTimer,
    Request, Response, Timer, Validity,
};
use crate::worker::Agent;

/// The port on which managers listen (spec control-plane 1.3).
pub(super) const MANAGER_PORT: u16 = 2377;
/// Timeout for one answer (spec control-plane 1.3).
const CALL_TIMEOUT: SimDuration = SimDuration::from_secs(5);
/// The number of failures after which the host gives up (spec control-plane 1.3).
const ATTEMPTS: u32 = 5;
/// Delay after each failure (spec control-plane 1.3).
const PAUSE: SimDuration = SimDuration::from_secs(2);
/// Delays between requests for a certificate that has not been signed yet (spec control-plane 8.3).
const STATUS_BACKOFF: Backoff = Backoff { base: SimDuration::from_secs(1), max: SimDuration::from_secs(30) };
/// The longest time that the client waits (spec control-plane 1.3).
const CLIENT_TIMEOUT: SimDuration = SimDuration::from_secs(20);
const TIMED_OUT: &str = "Timeout was reached before node joined. The attempt to join the swarm will continue in the background. Use the \"docker info\" command to see the current swarm status of your node.";

/// What a host has been given to join a swarm, and what it has learned so far.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct Join {
    /// The timer at the end of a delay.
    #[digest(skip = "it is in the event queue")]
    retry: Option<TimerId>,
    token: String,
    /// The host with the given address, if there is one.
    pub(super) remote: Option<HostId>,
    /// The address as the user gave it, with the port added if necessary.
    pub(super) address: String,
    port: u16,
    availability: Availability,
    /// The swarm whose root certificate was accepted.
    swarm: ClusterId,
    /// Failures in a row at the current step.
    failures: u32,
}

/// What a host without a certificate is waiting for.
#[derive(Clone, Debug, StateDigest)]
pub(super) enum Step {
    /// Asks for the root certificate. The call is missing if the given address belongs to no host.
    Root(Option<OpenCall>),
    /// The next attempt, or the end, after a failure with this error.
    Pause(Attempt, EngineError),
    /// The answer to its request for a certificate.
    Issue(OpenCall),
    /// The certificate of this node.
    Status(OpenCall, #[digest(skip = "added after the step")] NodeId),
}

/// The steps that may need several attempts.
#[derive(Clone, Copy, Debug, StateDigest)]
pub(super) enum Attempt {
    Root,
    Issue,
    Status(#[digest(skip = "added after the step")] NodeId),
}

impl Join {
    pub(super) fn new(token: String, remote: &RemoteAddress, availability: Availability) -> Self {
        let has_port = remote.text.contains(':');
        Join {
            retry: None,
            token,
            remote: remote.host,
            address: if has_port { remote.text.clone() } else { format!("{}:{MANAGER_PORT}", remote.text) },
            port: remote.port,
            availability,
            swarm: ClusterId::default(),
            failures: 0,
        }
    }

    /// The engine process has ended. The next one knows the manager, but not the token.
    pub(super) fn end_process(&mut self) {
        self.token.clear();
        (self.retry, self.failures) = (None, 0);
    }
}

impl Step {
    fn open_call(&self) -> Option<&OpenCall> {
        match self {
            Step::Root(call) => call.as_ref(),
            Step::Issue(call) | Step::Status(call, _) => Some(call),
            Step::Pause(..) => None,
        }
    }

    /// The node whose certificate was requested.
    pub(super) fn requested(&self) -> Option<NodeId> {
        match self {
            Step::Status(_, node) | Step::Pause(Attempt::Status(node), _) => Some(*node),
            Step::Root(_) | Step::Issue(_) | Step::Pause(Attempt::Root | Attempt::Issue, _) => None,
        }
    }
}

impl Phase {
    /// The call of a joining host that has not been answered yet.
    pub(super) fn open_call(&self) -> Option<&OpenCall> {
        match self {
            Phase::Joining { step, .. } => step.open_call(),
            Phase::Outside { .. } | Phase::Member(_) => None,
        }
    }

    /// Ends an attempt to join.
    pub(super) fn give_up_join(&mut self, effects: &mut Effects) {
        if let Some(timer) = self.join().and_then(|join| join.retry) {
            effects.cancel_timer(timer);
        }
        if let Some(call) = self.open_call() {
            call.give_up(effects);
        }
        match self {
            Phase::Joining { .. } => *self = Phase::Outside { error: None },
            Phase::Member(member) => member.join = None,
            Phase::Outside { .. } => {}
        }
    }
}

impl SwarmNode {
    pub(super) fn begin_join(&mut self, client: CallId, join: Join, effects: &mut Effects) {
        if !is_well_formed(&join.token) {
            return self.life.clients.refuse(client, ErrorKind::Invalid, "invalid join token");
        }
        let limit = effects.set_timer(Timer::Node(NodeTimer::JoinTimeout), effects.now() + CLIENT_TIMEOUT);
        self.life.activity = Activity::Join { client, limit };
        self.life.phase = Phase::Joining { join, step: Step::Root(None) };
        self.ask_for_root(effects);
    }

    fn ask_for_root(&mut self, effects: &mut Effects) {
        let Phase::Joining { join, step } = &mut self.life.phase else { return };
        match join.remote {
            Some(remote) if join.port == MANAGER_PORT => {
                let request = Request::Ca(CaRequest::RootCertificate);
                let call = OpenCall::make(remote, request, CALL_TIMEOUT, effects);
                *step = Step::Root(Some(call));
            }
            // The machine exists, but nothing listens on that port.
            Some(_) => self.connection_failed(&CallError::Refused, effects),
            None => {
                let due = effects.now() + CALL_TIMEOUT;
                join.retry = Some(effects.set_timer(Timer::Node(NodeTimer::JoinRetry), due));
                *step = Step::Root(None);
            }
        }
    }

    /// Continues after the delay, or after the timeout for an address that no host has.
    pub(super) fn retry_join(&mut self, effects: &mut Effects) {
        let Phase::Joining { join, step } = &self.life.phase else { return };
        match step {
            Step::Root(None) => self.connection_failed(&CallError::TimedOut, effects),
            &Step::Pause(Attempt::Status(node), _) => self.ask_for_status(node, effects),
            Step::Pause(_, error) if join.failures >= ATTEMPTS => {
                let error = error.clone();
                self.fail_join(error, effects);
            }
            Step::Pause(Attempt::Root, _) => self.ask_for_root(effects),
            Step::Pause(Attempt::Issue, _) => self.ask_for_certificate_to_join(effects),
            Step::Root(Some(_)) | Step::Issue(_) | Step::Status(..) => {}
        }
    }

    /// Handles a failed connection to the manager.
    fn connection_failed(&mut self, error: &CallError, effects: &mut Effects) {
        let Phase::Joining { join: Join { remote, port, .. }, .. } = &self.life.phase else { return };
        let message = match (error, remote) {
            (CallError::Refused, Some(remote)) => format!(
                "rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while dialing: dial tcp {}:{port}: connect: connection refused\"",
                self.life.address_of(*remote, effects)
            ),
            (CallError::TimedOut, _) => format!("{error} while waiting for connections to become ready"),
            (CallError::Refused | CallError::Reset | CallError::Status(_), _) => error.to_string(),
        };
        self.attempt_failed(Attempt::Root, EngineError::new(error.status().code.kind(), message), effects);
    }

    fn attempt_failed(&mut self, attempt: Attempt, error: EngineError, effects: &mut Effects) {
        let Life { phase: Phase::Joining { join, step }, certificate, .. } = &mut *self.life else { return };
        join.failures += 1;
        let pause = match attempt {
            Attempt::Root | Attempt::Issue => PAUSE,
            Attempt::Status(_) => STATUS_BACKOFF.pause(join.failures, &mut certificate.stream),
        };
        *step = Step::Pause(attempt, error);
        join.retry = Some(effects.set_timer(Timer::Node(NodeTimer::JoinRetry), effects.now() + pause));
    }

    /// Handles the answer to [`Phase::open_call`].
    pub(super) fn join_step_answered(&mut self, answer: CallResult, effects: &mut Effects) {
        let Phase::Joining { join, step } = &mut self.life.phase else { return };
        if let Some(call) = step.open_call() {
            call.close(&answer, effects);
        }
        match (&*step, answer) {
            (Step::Root(..), Ok(Response::RootCertificate(swarm))) => self.compare_root(swarm, effects),
            (Step::Root(..), Err(error)) => self.connection_failed(&error, effects),
            (Step::Issue(_), Ok(Response::CertificateRequested { node })) => {
                join.failures = 0;
                self.ask_for_status(node, effects);
            }
            (Step::Issue(_), Err(error)) => {
                self.attempt_failed(Attempt::Issue, EngineError::from(&error), effects)
            }
            (&Step::Status(_, node), Ok(Response::Certificate { role, validity })) => {
                self.admitted(node, role, validity, effects);
            }
            (&Step::Status(_, node), Err(error)) => {
                self.attempt_failed(Attempt::Status(node), EngineError::from(&error), effects);
            }
            (step, answer) => unreachable!("unexpected {answer:?} in {step:?}"),
        }
    }

    fn compare_root(&mut self, swarm: ClusterId, effects: &mut Effects) {
        let Life { phase: Phase::Joining { join, .. }, seed, .. } = &mut *self.life else { return };
        // Without a token there is nothing to compare. The manager will reject the request.
        let expected = (!join.token.is_empty()).then(|| digest_of_token(&join.token));
        if let Some(expected) = expected.filter(|digest| *digest != digest_of_swarm(swarm, *seed)) {
            let error = format!("remote CA does not match fingerprint. Expected: {}", hexadecimal(expected));
            return self.attempt_failed(Attempt::Root, EngineError::new(ErrorKind::Other, error), effects);
        }
        (join.failures, join.swarm) = (0, swarm);
        self.ask_for_certificate_to_join(effects);
    }

    fn ask_for_certificate_to_join(&mut self, effects: &mut Effects) {
        let Life { phase: Phase::Joining { join, step }, host, .. } = &mut *self.life else { return };
        let (host, availability) = (*host, join.availability);
        let request = CertificateRequest::Join { host, token: join.token.clone(), availability };
        let remote = join.remote.expect("the remote has answered");
        *step = Step::Issue(OpenCall::make(
            remote,
            Request::Ca(CaRequest::IssueCertificate(request)),
            CALL_TIMEOUT,
            effects,
        ));
    }

    fn ask_for_status(&mut self, node: NodeId, effects: &mut Effects) {
        let Phase::Joining { join, step } = &mut self.life.phase else { return };
        let remote = join.remote.expect("the remote has answered");
        let request = Request::Ca(CaRequest::CertificateStatus { node });
        *step = Step::Status(OpenCall::make(remote, request, CALL_TIMEOUT, effects), node);
    }

    /// Starts the agent of the new node, and its manager if the token was for managers.
    fn admitted(&mut self, node: NodeId, role: NodeRole, validity: Validity, effects: &mut Effects) {
        let Phase::Joining { join, .. } = &self.life.phase else { return };
        let (join, cluster) = (join.clone(), join.swarm);
        let remote = join.remote.expect("the remote has answered");
        let member = self.life.certify(Identity { cluster, node, role, validity });
        (member.join, member.join_address) = (Some(join), Some(remote));
        self.agent = Some(self.life.new_agent(node, false, &[remote]));
        self.start_components(effects);
    }

    /// The node is ready as soon as the agent has a session and the manager, if there is one, serves requests. This
    /// also clears earlier errors.
    pub(super) fn finish_start(&mut self, effects: &mut Effects) {
        let Some(Identity { role, .. }) = self.identity() else { return };
        let registered = self.agent.as_ref().is_some_and(Agent::is_registered);
        let complete = role == NodeRole::Worker || self.manager_serves();
        if !registered || !complete {
            return;
        }
        self.life.serve_clients(effects);
        if let Some(member) = self.life.phase.member_mut() {
            (member.components, member.join) = (Components::Ready, None);
        }
        if let Activity::Join { client, limit } = self.life.activity {
            effects.cancel_timer(limit);
            self.life.activity = Activity::Idle;
            self.life.clients.answer(client, Ok(EngineResponse::Joined(role)));
        } else if let Activity::Unlock { client } = self.life.activity {
            self.life.activity = Activity::Idle;
            self.life.clients.answer(client, Ok(EngineResponse::Unlocked));
        }
    }

    /// Reports the timeout to the client. The attempt continues in the background.
    pub(super) fn join_takes_long(&mut self) {
        if let Activity::Join { client, .. } = self.life.activity {
            self.life.activity = Activity::Idle;
            let error =
                EngineError::new(ErrorKind::TimedOut, TIMED_OUT).with_reason(ErrorReason::JoinTimeout);
            self.life.clients.answer(client, Err(error.into()));
        }
    }
}
