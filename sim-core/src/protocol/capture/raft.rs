//! The managers as members of Raft: their roles, timers, logs and messages.
use std::collections::VecDeque;
use std::sync::Arc;

use super::Timeline;
use crate::kernel::{SimDuration, SimTime, SortedMap};
use crate::model::{HostId, RaftRole};
use crate::protocol::{CallId, StoreEntry};
use crate::raft::{AppendResponse, Body, EntryId, Message};
use crate::store::ChangeSet;

/// The number of log entries that are kept.
const ENTRIES_MAX: usize = 5_000;
/// The number of messages that are kept, of those that decide who leads and of the others.
const MESSAGES_MAX: usize = 40_000;
/// The number of runs of timers that are kept.
const TIMERS_MAX: usize = 10_000;
/// The number of messages whose arrival is awaited.
const AWAITED_MAX: usize = 4_096;
/// Restarts of a timer belong to one run if they are regular to within this time.
const REGULAR: SimDuration = SimDuration::from_millis(2);

/// All that was captured of Raft.
#[derive(Clone, Debug, Default)]
pub struct RaftCapture {
    /// The managers whose process runs.
    pub managers: Timeline<HostId, ManagerState>,
    /// The log of each host that has one, whether its manager runs or not.
    pub logs: Timeline<HostId, LogState>,
    /// The entries that any log has had, by the number of the log's history and their position.
    pub entries: SortedMap<(u32, Position), LogEntry>,
    /// The last entry that is no longer kept.
    forgotten: Option<(u32, Position)>,
    /// The messages that decide who leads, and the others.
    messages: [Messages; 2],
    /// For each message on its way, when it was sent and its number in its list. Heartbeats are in no list yet.
    awaited: SortedMap<CallId, (SimTime, Option<usize>)>,
    ended_timers: VecDeque<TimerRun>,
    timers: SortedMap<HostId, TimerRun>,
}

/// The place of an entry in a log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "these are Raft's names")]
pub struct Position {
    pub index: u64,
    pub term: u64,
}

/// A running manager, from its own point of view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ManagerState {
    /// Its role.
    pub role: RaftRole,
    /// Its term.
    pub term: u64,
    /// The candidate that it voted for in this term.
    pub vote: Option<HostId>,
    /// The leader that it knows.
    pub leader: Option<HostId>,
    /// The voters.
    pub voters: Vec<HostId>,
    /// The answers that it has got as a candidate; true for a vote.
    pub ballots: Vec<(HostId, bool)>,
}

/// How far the log of a host reaches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogState {
    /// The number of the log's history.
    pub log: u32,
    /// Its last entry in memory.
    pub last: Position,
    /// Its last entry on the disk.
    pub stored: Position,
    /// The last entry that it knows to be committed.
    pub commit: u64,
    /// The last entry of its snapshot.
    pub snapshot: u64,
}

/// An entry, whether it was committed or not.
#[derive(Clone, Debug)]
pub struct LogEntry {
    /// When a log first had it.
    pub at: SimTime,
    /// The host whose log first had the entry.
    pub host: HostId,
    /// The term of the entry before it.
    pub previous_term: u64,
    /// What it changes.
    pub content: EntryContent,
}

/// What an entry changes.
#[derive(Clone, Debug)]
pub enum EntryContent {
    /// Nothing, like the first entry of a leader.
    Empty,
    /// Objects of the store.
    Changes(Arc<ChangeSet>),
    /// A host becomes a voter.
    Adds(HostId),
    /// A voter is removed. `None` if the manager no longer knows its host.
    Removes(Option<HostId>),
    /// The address of a voter changes.
    Updates(HostId),
}

/// A message between two managers. Heartbeats are kept only if they tell the receiver something new, or come from a
/// leader that has been replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "most fields explain themselves")]
pub struct RaftMessage {
    pub sent: SimTime,
    /// When the receiver dealt with it.
    pub arrived: Option<SimTime>,
    pub from: HostId,
    pub to: HostId,
    /// The term of the sender.
    pub term: u64,
    pub body: MessageBody,
    pub fate: Fate,
}

/// What a message says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the variants explain their fields")]
pub enum MessageBody {
    /// A candidate whose log ends at this index asks for a vote.
    Vote { last: u64 },
    /// The answer to it.
    Ballot { granted: bool },
    /// This many entries after an index, and the leader's commit index.
    Append { previous: u64, count: u64, commit: u64 },
    /// The follower's log agrees up to this index. Zero tells a leader that its term is over.
    Accepted { index: u64 },
    /// The follower's log does not match at this index.
    Rejected { index: u64 },
    /// The leader is alive.
    Heartbeat { commit: u64 },
    /// The state up to this index, in place of entries.
    Snapshot { last: u64 },
    /// The leader hands over.
    TimeoutNow,
}

/// What has become of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It has not arrived.
    Missing,
    /// It was not sent, for lack of a connection.
    Unsent,
    /// Raft has handled it.
    Handled,
    /// It came from an earlier term.
    Stale,
    /// A request for a vote was ignored, because the receiver considers its leader alive.
    InLease,
    /// A request for a vote was ignored, because the receiver cannot reach the candidate.
    Unverified,
    /// It came from a removed member, or was meant for an earlier member on that host.
    Refused,
}

/// The timer of a manager: the election timeout, or the next quorum check of a leader. It was set, and then set again at
/// regular intervals, each time to fire that much later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerRun {
    /// The host of the manager.
    pub host: HostId,
    /// When it was first set.
    pub set: SimTime,
    /// When it was to fire then.
    pub fires: SimTime,
    /// Its full length.
    pub length: SimDuration,
    /// The interval.
    pub every: SimDuration,
    /// How often it was set again.
    pub repeats: u64,
}

/// The latest messages of one kind.
#[derive(Clone, Debug, Default)]
struct Messages {
    list: VecDeque<RaftMessage>,
    dropped: usize,
    since: SimTime,
}

impl From<EntryId> for Position {
    fn from(id: EntryId) -> Self {
        Position { index: id.index, term: id.term.0 }
    }
}

impl MessageBody {
    /// True for the messages that decide who leads.
    #[must_use]
    pub fn is_about_leadership(self) -> bool {
        match self {
            MessageBody::Vote { .. }
            | MessageBody::Ballot { .. }
            | MessageBody::Heartbeat { .. }
            | MessageBody::TimeoutNow
            | MessageBody::Accepted { index: 0 } => true,
            MessageBody::Append { .. }
            | MessageBody::Accepted { .. }
            | MessageBody::Rejected { .. }
            | MessageBody::Snapshot { .. } => false,
        }
    }

    fn of(body: &Body<StoreEntry>) -> Option<Self> {
        Some(match *body {
            Body::Vote { last, .. } => MessageBody::Vote { last: last.index },
            Body::VoteResponse { granted } => MessageBody::Ballot { granted },
            Body::Append { previous, ref entries, commit } => {
                MessageBody::Append { previous: previous.index, count: entries.len() as u64, commit }
            }
            Body::AppendResponse(AppendResponse::Accepted { index }) => MessageBody::Accepted { index },
            Body::AppendResponse(AppendResponse::Rejected { rejected, .. }) => {
                MessageBody::Rejected { index: rejected }
            }
            Body::Heartbeat { commit } => MessageBody::Heartbeat { commit },
            Body::HeartbeatResponse => return None,
            Body::Snapshot(ref snapshot) => MessageBody::Snapshot { last: snapshot.last.index },
            Body::TimeoutNow => MessageBody::TimeoutNow,
        })
    }
}

impl RaftMessage {
    /// A message that has not arrived. `None` for the answer to a heartbeat.
    pub(crate) fn of(sent: SimTime, from: HostId, to: HostId, message: &Message<StoreEntry>) -> Option<Self> {
        let (term, body) = (message.term.0, MessageBody::of(&message.body)?);
        Some(RaftMessage { sent, arrived: None, from, to, term, body, fate: Fate::Missing })
    }

    fn is_heartbeat(&self) -> bool {
        matches!(self.body, MessageBody::Heartbeat { .. })
    }
}

impl RaftCapture {
    /// The messages, in no particular order.
    pub fn messages(&self) -> impl Iterator<Item = &RaftMessage> {
        self.messages.iter().flat_map(|messages| &messages.list)
    }

    /// The time from which no message is missing: of those that decide who leads, and of the others.
    #[must_use]
    pub fn messages_since(&self) -> [SimTime; 2] {
        [self.messages[0].since, self.messages[1].since]
    }

    /// The runs of timers. Those of one host are in order.
    pub fn timers(&self) -> impl Iterator<Item = &TimerRun> {
        self.ended_timers.iter().chain(self.timers.values())
    }

    fn list(&mut self, body: MessageBody) -> &mut Messages {
        &mut self.messages[usize::from(!body.is_about_leadership())]
    }

    /// Keeps a message, and returns its number in its list.
    fn keep(&mut self, message: RaftMessage) -> usize {
        let messages = self.list(message.body);
        if messages.list.len() == MESSAGES_MAX
            && let Some(oldest) = messages.list.pop_front()
        {
            (messages.dropped, messages.since) = (messages.dropped + 1, oldest.sent);
        }
        messages.list.push_back(message);
        messages.dropped + messages.list.len() - 1
    }

    /// Notes a message that leaves its sender in a call, or that cannot leave.
    #[cold]
    pub(crate) fn sent(&mut self, message: RaftMessage, call: Option<CallId>) {
        let fate = if call.is_some() { Fate::Missing } else { Fate::Unsent };
        let number = (!message.is_heartbeat()).then(|| self.keep(RaftMessage { fate, ..message }));
        self.awaited.extend(call.map(|call| (call, (message.sent, number))));
        if self.awaited.len() > AWAITED_MAX {
            self.awaited.pop_first();
        }
    }

    /// Notes what the receiver has done with the message of a call. A heartbeat is kept only if it `is_news`.
    #[cold]
    pub(crate) fn arrived(&mut self, message: RaftMessage, call: CallId, is_news: bool) {
        let Some(&(sent, number)) = self.awaited.get(&call) else { return };
        // The check of the candidate may still succeed.
        if message.fate != Fate::Unverified {
            self.awaited.remove(&call);
        }
        let message = RaftMessage { sent, ..message };
        if let Some(number) = number {
            let Messages { list, dropped, .. } = self.list(message.body);
            if let Some(kept) = number.checked_sub(*dropped).and_then(|place| list.get_mut(place)) {
                *kept = message;
            }
        } else if is_news {
            self.keep(message);
        }
    }

    /// Notes when the timer of a manager fires unless it is set again.
    pub(crate) fn timer(&mut self, now: SimTime, host: HostId, fires: SimTime, length: SimDuration) {
        if let Some(run) = self.timers.get_mut(&host).filter(|run| run.length == length) {
            let later = run.every.times(run.repeats);
            if fires == run.fires + later {
                return;
            }
            if fires > run.fires + later {
                let step = fires.since(run.fires + later);
                let due = run.set + later + step;
                if (run.repeats == 0 || step == run.every) && now.max(due).since(now.min(due)) <= REGULAR {
                    (run.every, run.repeats) = (step, run.repeats + 1);
                    return;
                }
            }
        }
        let run = TimerRun { host, set: now, fires, length, every: SimDuration::ZERO, repeats: 0 };
        self.ended_timers.extend(self.timers.insert(host, run));
        if self.ended_timers.len() > TIMERS_MAX {
            self.ended_timers.pop_front();
        }
    }

    /// True if an entry was noted before.
    pub(crate) fn has_seen(&self, key: (u32, Position)) -> bool {
        self.forgotten.is_some_and(|last| key <= last) || self.entries.contains_key(&key)
    }

    pub(crate) fn add_entry(&mut self, key: (u32, Position), entry: LogEntry) {
        self.entries.insert(key, entry);
        if self.entries.len() > ENTRIES_MAX {
            self.forgotten = self.entries.pop_first().map(|(key, _)| key);
        }
    }
}
