//! A deadline that is postponed often and reached rarely.
//!
//! Each of ten thousand heartbeats per second postpones the end of a session. A timer that is set for an
//! earlier instant is kept: when it fires too early, it is set again for the current deadline.
use crate::kernel::queue::TimerId;
use crate::kernel::{SimDuration, SimTime, StateDigest};
use crate::manager::loops::Context;
use crate::protocol::LoopTimer;

/// A time that can be moved until it is reached.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct Deadline {
    due: Option<SimTime>,
    /// The timer that checks the deadline, with the time at which it fires.
    #[digest(skip = "timers that fire too early change nothing")]
    armed: Option<(SimTime, TimerId)>,
}

/// A deadline that is moved ahead of time, in nanoseconds since the start.
pub(super) struct Ahead {
    pub(super) due: u64,
    /// When its timer fires, and how often that was too early.
    fires: u64,
    early: u64,
}

impl Ahead {
    /// Moves the deadline at a time before it.
    #[inline]
    pub(super) fn set(&mut self, now: u64, due: u64) {
        // Without branches: whether a timer comes too early cannot be predicted.
        let is_early = self.fires < now;
        self.early = self.early.wrapping_add(u64::from(is_early));
        self.fires = std::hint::select_unpredictable(is_early, self.due, self.fires).min(due);
        self.due = due;
    }
}

impl Deadline {
    /// A deadline without a timer, for places that cannot set one. [`Deadline::arm`] sets it later.
    pub(super) fn at(due: SimTime) -> Self {
        Deadline { due: Some(due), armed: None }
    }

    /// See `Host::prefetch`.
    pub(super) fn prefetch(&self) -> u64 {
        self.due.map_or(0, SimTime::as_nanos) ^ self.armed.map_or(0, |(at, _)| at.as_nanos())
    }

    pub(super) fn due(&self) -> Option<SimTime> {
        self.due
    }

    /// True if the deadline is at or before the given time.
    pub(super) fn is_due_by(&self, time: SimTime) -> bool {
        self.due.is_some_and(|due| due <= time)
    }

    /// Moves the deadline, to an earlier or a later time.
    pub(super) fn set(&mut self, due: SimTime, timer: LoopTimer, context: &mut Context<'_>) {
        self.due = Some(due);
        self.arm(timer, context);
    }

    /// Lets `moves` move the deadline again and again while nothing else happens. Returns how often the timer would have
    /// fired too early.
    #[inline]
    pub(super) fn run_ahead(
        &mut self,
        timer: LoopTimer,
        context: &mut Context<'_>,
        moves: impl FnOnce(&mut Ahead),
    ) -> u64 {
        let (Some(due), Some((armed, id))) = (self.due, self.armed) else { return 0 };
        let mut ahead = Ahead { due: due.as_nanos(), fires: armed.as_nanos(), early: 0 };
        moves(&mut ahead);
        let Ahead { due, fires, early } = ahead;
        self.due = Some(SimTime::from_nanos(due));
        let fires = SimTime::from_nanos(fires);
        if fires != armed {
            context.cancel_timer(id);
            self.armed = Some((fires, context.set_timer(timer, fires)));
        }
        early
    }

    /// Ensures that a timer fires at or before the deadline, or now if the deadline has passed.
    pub(super) fn arm(&mut self, timer: LoopTimer, context: &mut Context<'_>) {
        let Some(due) = self.due else { return };
        match self.armed {
            Some((at, _)) if at <= due => return,
            Some((_, early)) => context.cancel_timer(early),
            None => {}
        }
        let at = due.max(context.now());
        self.armed = Some((at, context.set_timer(timer, at)));
    }

    /// Handles the timer. True if the deadline is reached, which clears it; otherwise the timer is set again.
    pub(super) fn is_reached(&mut self, timer: LoopTimer, context: &mut Context<'_>) -> bool {
        let now = context.now();
        if self.armed.is_none_or(|(at, _)| at > now) {
            return false;
        }
        self.armed = None;
        if self.due.is_some_and(|due| due <= now) {
            self.due = None;
            return true;
        }
        self.arm(timer, context);
        false
    }

    /// Moves the deadline along with its timer, which the caller postpones.
    pub(super) fn postpone(&mut self, by: SimDuration) {
        self.due = self.due.map(|due| due + by);
        self.armed = self.armed.map(|(at, timer)| (at + by, timer));
    }

    /// Clears the deadline. Its timer stays and will find nothing to do.
    pub(super) fn forget(&mut self) {
        self.due = None;
    }

    /// Cancels the timer as well.
    pub(super) fn cancel(self, context: &mut Context<'_>) {
        if let Some((_, timer)) = self.armed {
            context.cancel_timer(timer);
        }
    }
}
