//! Terms, roles and elections (spec control-plane 2.2 to 2.6): the timer, the campaign, the vote, the lease and the quorum check.
use crate::kernel::{StateDigest, Stream};
use crate::model::Defect;

use super::ready::OwnRecord;
use super::{Body, EntryData, EntryId, EntryPayload, Progress, Raft, RaftId, Term};

/// For how many skipped campaigns the timeouts are drawn. By then, the terms of two candidates differ by about 20, and a greater
/// difference no longer changes an election.
const SKIPPED_CAMPAIGNS_DRAWN: u64 = 10_000;

/// The present role of a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
pub(crate) enum Role {
    /// Follows a leader, or waits for one.
    Follower,
    /// Asks for votes.
    Candidate,
    /// Appends entries and replicates them.
    Leader,
}

/// The tick counters of a member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, StateDigest)]
pub(super) struct ElectionTimer {
    /// Since the last message from a leader, or the last vote that was granted; for a leader, since its last quorum
    /// check.
    pub(super) election_elapsed: u64,
    /// Since a leader's last heartbeat.
    pub(super) heartbeat_elapsed: u64,
    /// Ticks without a leader after which this member campaigns. Chosen at random whenever the role or the term is
    /// set.
    pub(super) randomized_timeout: u64,
}

/// Why a member campaigns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Campaign {
    /// Its election timeout has expired.
    Election,
    /// The leader asked it to take over. Voters then ignore their lease.
    Transfer,
}

/// The state of a campaign.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum VoteResult {
    Won,
    Lost,
    Open,
}

impl ElectionTimer {
    fn randomized(election_tick: u64, random: &mut Stream) -> Self {
        let randomized_timeout = election_tick + random.below(election_tick);
        ElectionTimer { election_elapsed: 0, heartbeat_elapsed: 0, randomized_timeout }
    }
}

impl<P: EntryPayload> Raft<P> {
    /// Starts a campaign now, if this member may campaign.
    pub(crate) fn campaign(&mut self) {
        self.campaign_if_allowed(Campaign::Election);
    }

    /// Raises the term of a candidate as if its campaigns had failed for `ticks`.
    ///
    /// Candidates that cannot reach each other drift apart in their terms, which makes the election longer when they meet again.
    pub(crate) fn skip_campaigns(&mut self, ticks: u64) {
        if self.role != Role::Candidate {
            return;
        }
        let (mut campaigns, mut ticks_left) = (0, ticks);
        while campaigns < SKIPPED_CAMPAIGNS_DRAWN {
            let timeout =
                ElectionTimer::randomized(self.config.election_tick, &mut self.random).randomized_timeout;
            let Some(left) = ticks_left.checked_sub(timeout) else { break };
            (campaigns, ticks_left) = (campaigns + 1, left);
        }
        if campaigns == SKIPPED_CAMPAIGNS_DRAWN {
            let two_mean_timeouts = 3 * self.config.election_tick - 1;
            campaigns += 2 * ticks_left / two_mean_timeouts;
        }
        self.term = Term(self.term.0 + campaigns);
    }

    pub(super) fn tick_election(&mut self) {
        self.timer.election_elapsed += 1;
        if self.is_promotable() && self.timer.election_elapsed >= self.timer.randomized_timeout {
            self.timer.election_elapsed = 0;
            self.campaign();
        }
    }

    pub(super) fn tick_leader(&mut self) {
        self.timer.heartbeat_elapsed += 1;
        self.timer.election_elapsed += 1;
        if self.timer.election_elapsed >= self.config.election_tick {
            self.timer.election_elapsed = 0;
            self.check_quorum();
            // A transfer that takes longer than an election timeout has failed, so proposals are accepted again.
            self.transferee = None;
        }
        if self.role == Role::Leader && self.timer.heartbeat_elapsed >= self.config.heartbeat_tick {
            self.timer.heartbeat_elapsed = 0;
            self.broadcast_heartbeat();
        }
    }

    /// Steps down if a majority has not answered since the last check, and begins the next period.
    fn check_quorum(&mut self) {
        if !self.config.check_quorum {
            return;
        }
        if !self.members.quorum_active() {
            self.become_follower(self.term, None);
        }
        for (_, progress) in self.members.iter_mut().filter(|(id, _)| *id != self.id) {
            progress.recent_active = false;
        }
    }

    pub(super) fn campaign_if_allowed(&mut self, campaign: Campaign) {
        // A committed but unapplied change may alter the set of voters, so that a campaign could split a majority.
        if self.role == Role::Leader || !self.is_promotable() || self.log.has_unapplied_conf_change() {
            return;
        }
        self.become_candidate();
        let body = Body::Vote { last: self.log.last(), transfer: campaign == Campaign::Transfer };
        for voter in self.members.ids().collect::<Vec<_>>() {
            if voter == self.id {
                self.outbox.own_records.push(OwnRecord::Vote { term: self.term });
            } else {
                self.send(voter, body.clone());
            }
        }
    }

    /// Vote requests for a higher term are ignored as long as the leader is considered alive, so that a member that
    /// merely missed its heartbeats cannot depose it (spec control-plane 2.4).
    pub(crate) fn lease_forbids(&self, body: &Body<P>) -> bool {
        let asks_for_election = matches!(body, Body::Vote { transfer: false, .. });
        asks_for_election && self.is_in_lease()
    }

    /// Answers a vote request of the current term (spec control-plane 2.5). It does not matter whether this member considers itself
    /// a voter: the candidate's configuration may be newer.
    pub(super) fn answer_vote(&mut self, candidate: RaftId, last: EntryId) {
        let is_free = self.vote == Some(candidate)
            || (self.vote.is_none() && self.leader.is_none())
            || self.config.sabotage.is(Defect::ReuseTerm);
        let is_complete =
            last.is_up_to_date_with(self.log.last()) || self.config.sabotage.is(Defect::VoteForShortLog);
        let granted = is_free && is_complete;
        self.send(candidate, Body::VoteResponse { granted });
        if granted {
            self.timer.election_elapsed = 0;
            self.vote = Some(candidate);
        }
    }

    pub(super) fn count_vote(&mut self, voter: RaftId, granted: bool) {
        self.votes.entry(voter).or_insert(granted);
        match self.tally() {
            VoteResult::Won => {
                self.become_leader();
                self.broadcast_append();
            }
            VoteResult::Lost => self.become_follower(self.term, None),
            VoteResult::Open => {}
        }
    }

    fn tally(&self) -> VoteResult {
        let count = |answer| self.members.ids().filter(|id| self.votes.get(id) == Some(&answer)).count();
        let (granted, rejected) = (count(true), count(false));
        if granted >= self.members.quorum() {
            VoteResult::Won
        } else if self.members.len() - rejected < self.members.quorum() {
            VoteResult::Lost
        } else {
            VoteResult::Open
        }
    }

    /// Accepts the sender of a message as the leader of the current term.
    pub(super) fn follow(&mut self, leader: RaftId) {
        if self.role == Role::Follower {
            self.timer.election_elapsed = 0;
            self.leader = Some(leader);
        } else {
            self.become_follower(self.term, Some(leader));
        }
    }

    pub(super) fn become_follower(&mut self, term: Term, leader: Option<RaftId>) {
        self.reset(term);
        self.leader = leader;
        self.role = Role::Follower;
    }

    fn become_candidate(&mut self) {
        assert_ne!(self.role, Role::Leader, "a leader does not campaign");
        let reuses = self.config.sabotage.is(Defect::ReuseTerm) && self.term > Term(0);
        self.reset(if reuses { self.term } else { self.term.next() });
        self.vote = Some(self.id);
        self.role = Role::Candidate;
    }

    fn become_leader(&mut self) {
        assert_ne!(self.role, Role::Follower, "a follower leads only after a campaign");
        self.reset(self.term);
        self.leader = Some(self.id);
        self.role = Role::Leader;
        let own_progress = self.members.progress_mut(self.id).expect("only a member campaigns");
        own_progress.become_replicate();
        own_progress.recent_active = true;
        // There may be a configuration change somewhere in the log. Instead of searching for it, the leader accepts
        // no new one until everything older is applied.
        self.pending_conf_index = self.log.last_index();
        self.append_own(EntryData::Empty);
    }

    /// The first step of every change of role or term (spec control-plane 2.1).
    fn reset(&mut self, term: Term) {
        if self.term != term {
            self.term = term;
            self.vote = None;
        }
        self.leader = None;
        self.timer = ElectionTimer::randomized(self.config.election_tick, &mut self.random);
        self.transferee = None;
        self.votes.clear();
        let last_index = self.log.last_index();
        for (id, progress) in self.members.iter_mut() {
            *progress = Progress::new(last_index + 1, self.config.max_inflight);
            if id == self.id {
                progress.matched = last_index;
            }
        }
        self.pending_conf_index = 0;
    }
}
