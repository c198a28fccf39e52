//! The renewal of a node's certificate (spec control-plane 8.4).
//!
//! A node renews its certificate when it has become old, and half a second after the agent has received a new desired
//! role. The new certificate may still contain the old role, because the role of the node object is written by another
//! component. In that case the node renews it again, after a random delay that grows with each attempt. The same delays
//! follow a renewal that has failed.
use super::call::OpenCall;
use super::{Identity, Life, SwarmNode};
use crate::kernel::queue::TimerId;
use crate::kernel::{SimDuration, StateDigest, Stream};
use crate::model::{HostId, NodeRole};
use crate::protocol::{
    CaRequest, CallId, CallResult, CertificateRequest, Effects, NodeTimer, Request, Response, Timer, Validity,
};

/// Delay before a requested renewal (spec control-plane 11).
const RENEWAL_PAUSE: SimDuration = SimDuration::from_millis(500);
/// Timeout for one answer (spec control-plane 1.3).
const CALL_TIMEOUT: SimDuration = SimDuration::from_secs(5);
/// Attempts per request before the renewal counts as failed.
const ATTEMPTS: u32 = 5;
/// The delay after a failed renewal.
const RENEWAL_BACKOFF: Backoff =
    Backoff { base: SimDuration::from_secs(5), max: SimDuration::from_secs(3_600) };

/// Random delays that grow with each failure in a row.
#[derive(Clone, Copy, Debug)]
pub(super) struct Backoff {
    /// The upper bound of the first delay is twice this value. The second half doubles with each further failure.
    pub(super) base: SimDuration,
    /// The upper limit of all delays.
    pub(super) max: SimDuration,
}

impl Backoff {
    /// A random delay after this many failures.
    pub(super) fn pause(self, failures: u32, random: &mut Stream) -> SimDuration {
        let Backoff { base, max } = self;
        let factor = 1u64.checked_shl(failures.saturating_sub(1)).unwrap_or(u64::MAX);
        let bound = if factor > max.as_secs() { max } else { base + base.times(factor) };
        random.span(SimDuration::ZERO, bound.min(max))
    }
}

/// The renewal of one certificate.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct Renewal {
    /// For all delays between attempts to get a certificate.
    pub(super) stream: Stream,
    /// The desired role of the node, as last received.
    #[digest(value = expected.map_or(0, |role| role as u8 + 1))]
    expected: Option<NodeRole>,
    /// The number of renewals in a row that did not bring that role.
    failures: u32,
    step: Step,
    /// True if another renewal was requested while one was in progress.
    again: bool,
    /// The renewal because of age. `None` if it is due after the end of the run.
    #[digest(skip = "it is in the event queue")]
    aged: Option<TimerId>,
}

#[derive(Clone, Debug, StateDigest)]
enum Step {
    Idle,
    Paused(#[digest(skip = "it is in the event queue")] TimerId),
    Asking { call: OpenCall, attempt: u32 },
}

impl Renewal {
    pub(super) fn new(stream: Stream) -> Self {
        Renewal { stream, expected: None, failures: 0, step: Step::Idle, again: false, aged: None }
    }

    /// Sets the role of the current certificate as the desired one.
    pub(super) fn expect(&mut self, role: NodeRole) {
        self.expected = Some(role);
    }

    pub(super) fn end_process(&mut self) {
        (self.step, self.failures, self.again, self.aged) = (Step::Idle, 0, false, None);
    }

    /// Cancels the renewal, because the host is leaving its swarm or becoming another node.
    pub(super) fn cancel(&mut self, effects: &mut Effects) {
        self.cancel_aged(effects);
        match std::mem::replace(&mut self.step, Step::Idle) {
            Step::Idle => {}
            Step::Paused(timer) => effects.cancel_timer(timer),
            Step::Asking { call, .. } => call.give_up(effects),
        }
    }

    fn cancel_aged(&mut self, effects: &mut Effects) {
        if let Some(timer) = self.aged.take() {
            effects.cancel_timer(timer);
        }
    }

    /// The call that has not been answered yet.
    pub(super) fn open_call(&self) -> Option<&OpenCall> {
        match &self.step {
            Step::Asking { call, .. } => Some(call),
            Step::Idle | Step::Paused(_) => None,
        }
    }

    pub(super) fn is_for(&self, call: CallId) -> bool {
        self.open_call().is_some_and(|open| open.is(call))
    }

    /// Requests a renewal after a short delay.
    pub(super) fn request(&mut self, effects: &mut Effects) {
        match self.step {
            Step::Asking { .. } => self.again = true,
            Step::Paused(timer) => {
                effects.cancel_timer(timer);
                self.pause(RENEWAL_PAUSE, effects);
            }
            Step::Idle => self.pause(RENEWAL_PAUSE, effects),
        }
    }

    fn pause(&mut self, pause: SimDuration, effects: &mut Effects) {
        let timer = effects.set_timer(Timer::Node(NodeTimer::Renew), effects.now() + pause);
        self.step = Step::Paused(timer);
    }

    /// Schedules the next attempt after a renewal that did not bring the desired role.
    fn failed(&mut self, effects: &mut Effects) {
        self.failures += 1;
        let pause = RENEWAL_BACKOFF.pause(self.failures, &mut self.stream);
        self.pause(pause, effects);
    }
}

impl SwarmNode {
    /// Requests a renewal if the agent has received a new desired role.
    pub(super) fn observe_node(&mut self, effects: &mut Effects) {
        let Some(object) = self.agent.as_ref().and_then(|agent| agent.session.node_object()) else { return };
        let (node, desired) = (object.id, object.spec.desired_role);
        let certificate = &mut self.life.certificate;
        if certificate.expected != Some(desired) {
            certificate.expected = Some(desired);
            let cause = effects.history.causes.desired_role(node).unwrap_or(effects.cause());
            effects.because(cause, |effects| certificate.request(effects));
        }
    }

    /// Starts the renewal after the delay. The timer may no longer apply if it expired while the engine was frozen.
    pub(super) fn renew(&mut self, effects: &mut Effects) {
        if let Step::Paused(_) = self.life.certificate.step {
            self.request_certificate(0, effects);
        }
    }

    /// Schedules the renewal that the age of the certificate will require. An expired one is renewed at once.
    pub(crate) fn schedule_renewal(&mut self, effects: &mut Effects) {
        let Some(Identity { validity, .. }) = self.identity() else { return };
        let Life { setup, host, seed, certificate, .. } = &mut *self.life;
        certificate.cancel_aged(effects);
        let now = effects.now();
        if validity.first_renewal() > setup.until {
            return;
        }
        let name = &setup.hosts[*host].name;
        let mut random = Stream::named(*seed, &format!("certificate/{name}/{}", now.as_nanos()));
        let due = if validity.has_expired(now) { now } else { validity.renewal(&mut random).max(now) };
        certificate.aged = Some(effects.set_timer(Timer::Node(NodeTimer::CertificateAged), due));
    }

    /// Renews the certificate because of its age, unless a renewal is in progress.
    pub(super) fn certificate_aged(&mut self, effects: &mut Effects) {
        let certificate = &mut self.life.certificate;
        if certificate.aged.take().is_some() && matches!(certificate.step, Step::Idle) {
            self.request_certificate(0, effects);
        }
    }

    /// Sends the request. The first attempt goes to the host's own manager, if there is one. Later ones go to others,
    /// which may be more up to date.
    fn request_certificate(&mut self, attempt: u32, effects: &mut Effects) {
        let node = self.identity().expect("only a node renews its certificate").node;
        match self.contact(attempt > 0) {
            Some(manager) if attempt < ATTEMPTS => {
                let request = CaRequest::IssueCertificate(CertificateRequest::Renew { node });
                self.ask_for_certificate(manager, request, attempt, effects);
            }
            Some(_) | None => self.life.certificate.failed(effects),
        }
    }

    fn ask_for_certificate(
        &mut self,
        manager: HostId,
        request: CaRequest,
        attempt: u32,
        effects: &mut Effects,
    ) {
        let call = OpenCall::make(manager, Request::Ca(request), CALL_TIMEOUT, effects);
        self.life.certificate.step = Step::Asking { call, attempt };
    }

    pub(super) fn certificate_answered(&mut self, answer: CallResult, effects: &mut Effects) {
        let Step::Asking { call, attempt } = self.life.certificate.step else { return };
        call.close(&answer, effects);
        self.life.certificate.step = Step::Idle;
        match answer {
            Ok(Response::CertificateRequested { node }) => match self.contact(attempt > 0) {
                Some(manager) => {
                    let request = CaRequest::CertificateStatus { node };
                    self.ask_for_certificate(manager, request, attempt, effects);
                }
                None => self.life.certificate.failed(effects),
            },
            Ok(Response::Certificate { role, validity }) => self.certified(role, validity, effects),
            Ok(response) => unreachable!("{response:?} is not about a certificate"),
            Err(_) => self.request_certificate(attempt + 1, effects),
        }
    }

    /// Handles a new certificate. The node follows its role only if it is the desired one.
    fn certified(&mut self, role: NodeRole, validity: Validity, effects: &mut Effects) {
        let Some(member) = self.life.phase.member_mut() else { return };
        member.identity.validity = validity;
        self.schedule_renewal(effects);
        let certificate = &mut self.life.certificate;
        let is_expected = certificate.expected == Some(role);
        if is_expected {
            certificate.failures = 0;
        } else {
            certificate.failed(effects);
        }
        if std::mem::take(&mut certificate.again) {
            certificate.request(effects);
        }
        if is_expected && let Some(member) = self.life.phase.member_mut() {
            member.identity.role = role;
            self.follow_role(effects);
        }
    }
}
