//! How the manager of a host starts and ends with the role in the certificate (spec control-plane 8.4).
//!
//! A manager without data first joins the Raft cluster through another manager. Until its empty log is on disk and
//! its Raft starts, it only responds to health checks. A manager that was removed from the Raft cluster ends at once
//! and waits for a worker's certificate. If none arrives, it assumes that it was promoted again, and joins anew.
use super::call::OpenCall;
use super::{Identity, SwarmNode};
use crate::kernel::queue::TimerId;
use crate::kernel::{SimDuration, SimTime, StateDigest};
use crate::manager::Manager;
use crate::model::{Fact, Loss, NodeRole};
use crate::protocol::{CallResult, Effects, JoinResponse, Member, NodeTimer, Request, Response, Timer};
use crate::raft::RaftId;

/// Timeout for joining the Raft cluster: 5 s and two election timeouts (spec control-plane 1.1).
const JOIN_TIMEOUT: SimDuration = SimDuration::from_secs(25);
/// Interval between two checks whether the manager serves requests.
const READY_POLL: SimDuration = SimDuration::from_millis(500);
/// How long a removed manager waits for another role (spec control-plane 1.1).
pub(super) const ROLE_TIMEOUT: SimDuration = SimDuration::from_secs(16);

/// How long a manager takes to end while its host keeps running: 25 to 110 ms in recorded runs.
const END_SHORTEST: SimDuration = SimDuration::from_millis(25);
const END_LONGEST: SimDuration = SimDuration::from_millis(110);

/// What the manager of a host is waiting for.
#[derive(Clone, Debug, StateDigest)]
pub(super) enum ManagerPhase {
    /// Nothing: it is running, or there is none.
    Settled,
    /// The answer to its request to join the Raft cluster.
    Joining(OpenCall),
    /// To serve requests. Its process is running.
    Opening(#[digest(skip = "it is in the event queue")] TimerId),
    /// A new role in the certificate, after its removal from the Raft cluster. `forced` is true if a renewal was
    /// requested for this reason.
    Removed {
        #[digest(skip = "it is in the event queue")]
        timer: TimerId,
        forced: bool,
    },
    /// Its empty log to be written to disk. `members` are those of the Raft cluster.
    Writing {
        #[digest(skip = "it is in the event queue")]
        timer: TimerId,
        #[digest(items = members.iter().map(|(id, _)| id))]
        members: Vec<(RaftId, Member)>,
    },
    /// A new role in the certificate, after it has stopped because it could not write. If none arrives, it starts again.
    Stopped(#[digest(skip = "it is in the event queue")] TimerId),
}

impl ManagerPhase {
    /// The call that has not been answered yet.
    pub(super) fn open_call(&self) -> Option<&OpenCall> {
        match self {
            ManagerPhase::Joining(call) => Some(call),
            ManagerPhase::Settled
            | ManagerPhase::Writing { .. }
            | ManagerPhase::Opening(_)
            | ManagerPhase::Stopped(_)
            | ManagerPhase::Removed { .. } => None,
        }
    }

    /// True while the manager's process is running but does not serve requests yet.
    pub(super) fn is_opening(&self) -> bool {
        matches!(self, ManagerPhase::Opening(_))
    }

    /// Cancels everything that the manager is waiting for.
    pub(super) fn close(&mut self, effects: &mut Effects) {
        match std::mem::replace(self, ManagerPhase::Settled) {
            ManagerPhase::Settled => {}
            ManagerPhase::Joining(call) => call.give_up(effects),
            ManagerPhase::Writing { timer, .. }
            | ManagerPhase::Opening(timer)
            | ManagerPhase::Stopped(timer)
            | ManagerPhase::Removed { timer, .. } => effects.cancel_timer(timer),
        }
    }
}

impl SwarmNode {
    /// Starts or ends the manager according to the role in the certificate.
    pub(super) fn follow_role(&mut self, effects: &mut Effects) {
        let Some(identity) = self.identity() else { return };
        match (identity.role, &self.life.manager) {
            (NodeRole::Manager, ManagerPhase::Settled) if self.manager.is_none() => {
                self.start_manager(effects)
            }
            (NodeRole::Manager, _) => {}
            (NodeRole::Worker, _) => self.drop_manager(effects),
        }
    }

    /// Starts the manager. If the host is still joining the swarm, the manager joins the Raft cluster again to get
    /// the current list of members.
    fn start_manager(&mut self, effects: &mut Effects) {
        if let Some(error) = self.life.addresses.cannot_listen.clone() {
            return self.fail(&error, effects);
        }
        if let Some(error) = self.repair_log(effects) {
            return self.fail(error, effects);
        }
        let joins_through = self.life.phase.join().and_then(|join| join.remote);
        if joins_through.is_none()
            && let Some(disk) = self.manager_disk.take()
        {
            self.manager = Some(Box::new(Manager::start(*disk, effects)));
            return self.use_local_manager(true);
        }
        let Identity { node, cluster, .. } = self.identity().expect("a manager has a node");
        let join_address = self.life.phase.member().and_then(|member| member.join_address);
        let known = joins_through.or(join_address);
        let Some(manager) = known.or_else(|| self.contact(true)) else {
            return self.fail("no remote hosts provided", effects);
        };
        let request = Request::JoinRaft { member: Member { node, host: self.life.host }, cluster };
        self.life.manager = ManagerPhase::Joining(OpenCall::make(manager, request, JOIN_TIMEOUT, effects));
    }

    /// True while the manager only responds to health checks.
    pub(crate) fn manager_joins(&self) -> bool {
        matches!(self.life.manager, ManagerPhase::Joining(_) | ManagerPhase::Writing { .. })
    }

    pub(super) fn raft_join_answered(&mut self, answer: CallResult, effects: &mut Effects) {
        let ManagerPhase::Joining(call) = self.life.manager else { return };
        call.close(&answer, effects);
        self.life.manager = ManagerPhase::Settled;
        match answer {
            Ok(Response::JoinedRaft(join_response)) => self.joined(*join_response, effects),
            Ok(response) => unreachable!("unexpected {response:?}"),
            Err(error) => {
                self.fail(&format!("manager stopped: can't initialize raft node: {error}"), effects);
            }
        }
    }

    fn joined(&mut self, join_response: JoinResponse, effects: &mut Effects) {
        let node = self.identity().expect("a manager has a node").node;
        let mut disk = match self.manager_disk.take() {
            Some(disk) if disk.raft_id == join_response.id => disk,
            disk => {
                disk.into_iter().for_each(|disk| self.life.resources.wipe(*disk));
                Box::new(self.life.resources.joined_disk(node, &join_response))
            }
        };
        let timer = effects
            .set_timer(Timer::Node(NodeTimer::ManagerWritten), effects.now() + disk.resources.write_time());
        self.manager_disk = Some(disk);
        self.life.manager = ManagerPhase::Writing { timer, members: join_response.members };
    }

    /// Starts the new manager, whose empty log is now on disk.
    pub(super) fn begin_manager(&mut self, effects: &mut Effects) {
        let ManagerPhase::Writing { members, .. } = &mut self.life.manager else { return };
        let members = std::mem::take(members);
        let disk = self.manager_disk.take().expect("it was written");
        if disk.resources.has_forgotten {
            effects.fact(Fact::Lost { host: self.life.host, loss: Loss::Log });
        }
        self.manager = Some(Box::new(Manager::join(*disk, &members, effects)));
        self.use_local_manager(true);
        self.await_ready(effects);
    }

    pub(super) fn await_ready(&mut self, effects: &mut Effects) {
        let timer = effects.set_timer(Timer::Node(NodeTimer::ManagerReady), effects.now() + READY_POLL);
        self.life.manager = ManagerPhase::Opening(timer);
    }

    /// Handles the manager's readiness to serve requests.
    pub(super) fn manager_ready(&mut self, effects: &mut Effects) {
        if !self.life.manager.is_opening() {
            return;
        }
        self.life.manager = ManagerPhase::Settled;
        self.continue_init(effects);
        self.finish_start(effects);
    }

    /// Removes the manager and its data.
    pub(super) fn drop_manager(&mut self, effects: &mut Effects) {
        self.life.manager.close(effects);
        self.stop_manager(effects);
        if let Some(disk) = self.manager_disk.take() {
            self.life.resources.wipe(*disk);
            self.unlist(effects);
        }
    }

    /// Ends a manager that was removed from the Raft cluster, and deletes its data.
    pub(super) fn manager_removed(&mut self, effects: &mut Effects) {
        effects.set_cause(effects.history.causes.membership(self.life.host).unwrap_or(effects.cause()));
        if let ManagerPhase::Opening(timer) = self.life.manager {
            effects.cancel_timer(timer);
        }
        self.stop_manager(effects);
        self.await_role(false, effects);
    }

    fn await_role(&mut self, forced: bool, effects: &mut Effects) {
        let timer = effects.set_timer(Timer::Node(NodeTimer::RoleTimeout), effects.now() + ROLE_TIMEOUT);
        self.life.manager = ManagerPhase::Removed { timer, forced };
    }

    /// Handles a missing role change: requests a renewal the first time, and lets the manager join again the second
    /// time.
    pub(super) fn role_overdue(&mut self, effects: &mut Effects) {
        if let ManagerPhase::Stopped(_) = self.life.manager {
            self.life.manager = ManagerPhase::Settled;
            return self.follow_role(effects);
        }
        let ManagerPhase::Removed { forced, .. } = self.life.manager else { return };
        let desired_role =
            self.identity().and_then(|identity| effects.history.causes.desired_role(identity.node));
        effects.set_cause(desired_role.unwrap_or(effects.cause()));
        if forced {
            self.life.manager = ManagerPhase::Settled;
            self.follow_role(effects);
        } else {
            self.life.certificate.request(effects);
            self.await_role(true, effects);
        }
    }

    fn stop_manager(&mut self, effects: &mut Effects) {
        if let Some(disk) = self.shut_down_manager(effects) {
            self.life.resources.wipe(disk);
            self.unlist(effects);
            self.use_local_manager(false);
            let takes = self.life.ending.span(END_SHORTEST, END_LONGEST);
            self.life.manager_ends = effects.now() + takes;
        }
    }

    /// True while the manager is shutting down. Requests over the host's own socket get no answer in that time, not
    /// even a refusal.
    pub(crate) fn manager_ends(&self, now: SimTime) -> bool {
        now < self.life.manager_ends
    }

    pub(super) fn use_local_manager(&mut self, local: bool) {
        if let Some(agent) = &mut self.agent {
            agent.session.set_local_manager(local);
        }
    }
}
