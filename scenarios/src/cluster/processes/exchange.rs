//! The way of one request from a controller to an engine and back, with the interrupt that may hit it.
use reports::analysis::controllers::{ConnectionFailure, InterruptKind, Interruption, RequestSummary};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::Stimulus;
use sim_core::model::{CommandId, Fault, HostId, Place};
use sim_core::run::HostState;

use super::access::EngineAccess;
use super::seam::{ApiResponse, EngineApi, Progress, RequestKind, TIMEOUT};
use crate::cluster::{Cluster, Watcher, millis, secs};

const NANOSECOND: SimDuration = SimDuration::from_nanos(1);
/// What a client and an engine need to pass a message, besides the network.
const HANDLING: SimDuration = millis(1);
/// How long a docker client takes to start.
const CLIENT_START: SimDuration = millis(30);
/// How long the docker client waits for the answer to its first ping.
const HANDSHAKE_TIMEOUT: SimDuration = secs(2);
/// How often a connection is tried again.
const RETRY: SimDuration = secs(1);
/// The error of a request that an interrupt lets fail.
const INJECTED_ERROR: &str = "rpc error: code = DeadlineExceeded desc = context deadline exceeded";

/// A request that has no response yet.
pub(super) struct Exchange {
    client: HostId,
    engine: HostId,
    timeout: SimDuration,
    interrupt: Option<InterruptKind>,
    stage: Stage,
}

enum Stage {
    /// It leaves the client at this time.
    Held(SimTime),
    /// It leaves once the command of another client has ended, which was sent at this time.
    BehindRival(CommandId, SimTime),
    /// The client tries to reach the engine until this time.
    Connecting(SimTime),
    /// It arrives at this time.
    Travelling(SimTime),
    AtEngine,
    /// The engine tries to reach the client until this time.
    Replying(SimTime, ApiResponse),
    /// The client has the result at this time.
    Returning(SimTime, Result<ApiResponse, ConnectionFailure>),
}

/// What has become of an exchange.
pub(super) enum Outcome {
    /// Nothing changes before this time, unless a fault comes.
    Waiting(SimTime),
    /// The client has the result.
    Ended(Result<ApiResponse, ConnectionFailure>),
    /// An interrupt kills the process now.
    Killed,
    /// See [`Progress::NotSimulated`].
    NotSimulated(String),
}

impl Exchange {
    pub(super) fn new(
        client: HostId,
        engine: HostId,
        kind: &RequestKind,
        timeout: SimDuration,
        now: SimTime,
    ) -> Self {
        let (start, timeout) = match kind {
            RequestKind::Handshake => (CLIENT_START, HANDSHAKE_TIMEOUT),
            RequestKind::Auxiliary | RequestKind::Step(_) => (SimDuration::ZERO, timeout),
        };
        Exchange { client, engine, timeout, interrupt: None, stage: Stage::Held(now + start) }
    }

    /// Begins an interrupt before the request leaves. False if it has nothing to hit, such as a leader.
    pub(super) fn interrupt(
        &mut self,
        Interruption { kind, lasts }: Interruption,
        summary: &RequestSummary,
        cluster: &mut Cluster,
        watcher: &mut dyn Watcher,
    ) -> bool {
        let now = cluster.now();
        match kind {
            InterruptKind::Kill
            | InterruptKind::Fail
            | InterruptKind::LoseAnswer
            | InterruptKind::KillAfter => {}
            InterruptKind::Pause => self.stage = Stage::Held(now + lasts),
            InterruptKind::Change => {
                let rival = summary.rival_change.as_ref().and_then(|line| cluster.prepare(line).ok());
                let Some(command) = rival else { return false };
                self.stage = Stage::BehindRival(command.id, now);
                cluster.enter(Stimulus::Commands { host: None, commands: vec![command] }, watcher);
            }
            InterruptKind::Crash | InterruptKind::LoseLeader => {
                let crash = Fault::Crash { hosts: vec![self.client] };
                let faults =
                    if kind == InterruptKind::Crash { vec![crash] } else { cuts_around_leader(cluster) };
                if faults.is_empty() {
                    return false;
                }
                cluster.schedule_faults(NANOSECOND, faults, Some(lasts));
                self.stage = Stage::Held(now + HANDLING);
            }
        }
        self.interrupt = Some(kind);
        true
    }

    /// Goes on as far as the present allows.
    pub(super) fn advance(
        &mut self,
        api: &mut dyn EngineApi,
        cluster: &mut Cluster,
        watcher: &mut dyn Watcher,
    ) -> Outcome {
        let now = cluster.now();
        loop {
            self.stage = match &self.stage {
                Stage::Held(time) | Stage::Travelling(time) | Stage::Returning(time, _) if now < *time => {
                    return Outcome::Waiting(*time);
                }
                Stage::Held(_) if self.interrupt == Some(InterruptKind::Kill) => return Outcome::Killed,
                Stage::Held(_) if self.interrupt == Some(InterruptKind::Fail) => {
                    Stage::Returning(now + HANDLING, Ok(ApiResponse::error(500, INJECTED_ERROR)))
                }
                Stage::Held(_) => Stage::Connecting(now + self.timeout),
                Stage::BehindRival(command, sent) => {
                    let deadline = *sent + TIMEOUT;
                    if cluster.answer_to(*command, *sent).is_none() && now < deadline {
                        return Outcome::Waiting(cluster.simulation.after_next_instant(deadline));
                    }
                    Stage::Held(now + CLIENT_START)
                }
                Stage::Connecting(deadline) => match self.delay(cluster) {
                    Some(delay) => Stage::Travelling(now + delay),
                    None if now < *deadline => return Outcome::Waiting((*deadline).min(now + RETRY)),
                    None => Stage::Returning(now, Err(ConnectionFailure::Unreachable)),
                },
                Stage::Travelling(_) if cluster.simulation.view().is_silent(self.engine) => {
                    Stage::Connecting(now + self.timeout)
                }
                Stage::Travelling(_) if cluster.simulation.engine(self.engine).is_err() => {
                    Stage::Returning(now + HANDLING, Err(ConnectionFailure::Refused))
                }
                Stage::Travelling(_) => Stage::AtEngine,
                Stage::AtEngine => match self.serve(api, cluster, watcher) {
                    Ok(stage) => stage,
                    Err(outcome) => return outcome,
                },
                Stage::Replying(..) if self.interrupt == Some(InterruptKind::KillAfter) => {
                    return Outcome::Killed;
                }
                Stage::Replying(..) if self.interrupt == Some(InterruptKind::LoseAnswer) => {
                    Stage::Returning(now + HANDLING, Err(ConnectionFailure::AnswerLost))
                }
                Stage::Replying(deadline, response) => match self.delay(cluster) {
                    Some(delay) => Stage::Returning(now + delay, Ok(response.clone())),
                    None if now < *deadline => return Outcome::Waiting((*deadline).min(now + RETRY)),
                    None => Stage::Returning(now, Err(ConnectionFailure::AnswerLost)),
                },
                Stage::Returning(_, result) => return Outcome::Ended(result.clone()),
            };
        }
    }

    /// Lets the engine work on the request. Returns the next stage, or else why there is none yet.
    fn serve(
        &self,
        api: &mut dyn EngineApi,
        cluster: &mut Cluster,
        watcher: &mut dyn Watcher,
    ) -> Result<Stage, Outcome> {
        let now = cluster.now();
        let lost = |after| Ok(Stage::Returning(now + after, Err(ConnectionFailure::AnswerLost)));
        let state = cluster.simulation.host_state(self.engine);
        if state == HostState::Frozen {
            return Err(Outcome::Waiting(now + RETRY));
        }
        if cluster.simulation.engine(self.engine).is_err() {
            return lost(if state == HostState::Off { self.timeout } else { HANDLING });
        }
        match api.poll(&mut EngineAccess { cluster, watcher, host: self.engine }) {
            Progress::Done(response) => Ok(Stage::Replying(now + self.timeout, response)),
            Progress::Waiting(until) => Err(Outcome::Waiting(cluster.simulation.after_next_instant(until))),
            Progress::NotSimulated(reason) => Err(Outcome::NotSimulated(reason)),
        }
    }

    /// The time that a message takes between the client and the engine. None if it does not get through now.
    fn delay(&self, cluster: &Cluster) -> Option<SimDuration> {
        if cluster.simulation.view().is_silent(self.engine) {
            return None;
        }
        let round_trip = cluster.simulation.host_view(self.client).round_trip_to(self.engine)?;
        Some(HANDLING + SimDuration::from_nanos(round_trip.as_nanos() / 2))
    }
}

/// The cuts between the leader and the other managers. Empty if there is no leader, or no other manager.
fn cuts_around_leader(cluster: &Cluster) -> Vec<Fault> {
    let view = cluster.simulation.view();
    let Some(leader) = view.leader() else { return Vec::new() };
    let mut cuts = Vec::new();
    for listing in view.node_listings() {
        if listing.manager.is_some() && listing.node.host != leader {
            cuts.push(Fault::Cut {
                from: Place::Host(leader),
                to: Place::Host(listing.node.host),
                one_way: false,
            });
        }
    }
    cuts
}
