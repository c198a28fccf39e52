//! Lets virtual time pass in slices, between which clients get their answers.
use std::sync::Arc;
use std::time::{Duration, Instant};

use daemon::Session;
use sim_core::kernel::{SimDuration, SimTime};
use tokio::task::spawn_blocking;

use super::Served;
use super::clock::Clock;

/// A slice ends with the first step after this much real time.
const SLICE: Duration = Duration::from_millis(20);
/// The steps of a slice double from the first length to the second.
const STEP_MIN: SimDuration = SimDuration::from_millis(100);
const STEP_MAX: SimDuration = SimDuration::from_secs(600);
/// How often the cluster follows the clock if no request makes it do so.
const TICK: Duration = Duration::from_millis(100);

/// Runs towards a time for one slice. True if there is more to do.
fn slice(session: &mut Session, end: SimTime) -> bool {
    let began = Instant::now();
    let mut step = STEP_MIN;
    while session.cluster().now() < end && session.failure().is_none() {
        if began.elapsed() > SLICE {
            return true;
        }
        session.advance_to(end.min(session.cluster().now() + step));
        step = step.times(2).min(STEP_MAX);
    }
    false
}

/// Runs towards the time of the clock for one slice.
pub(super) fn catch_up(session: &mut Session, clock: &mut Clock) {
    clock.is_ahead = slice(session, clock.now());
}

/// Keeps the cluster at the time of the clock, or as close to it as the machine allows.
pub(super) async fn follow_clock(served: Arc<Served>) {
    loop {
        let served = Arc::clone(&served);
        let is_ahead = spawn_blocking(move || {
            let (session, clock) = &mut *served.lock();
            catch_up(session, clock);
            clock.is_ahead
        });
        if !is_ahead.await.unwrap_or(false) {
            tokio::time::sleep(TICK).await;
        }
    }
}

/// The rest of a `ctl run`.
#[derive(Clone, Copy)]
struct Jump {
    left: SimDuration,
    /// The clock's count of interruptions at the first slice. The run ends when that changes.
    interruptions: Option<u64>,
}

impl Jump {
    /// Runs one slice. Returns the answer for the client if it was the last one.
    fn proceed(&mut self, served: &Served) -> Option<Result<String, String>> {
        let (session, clock) = &mut *served.now();
        if *self.interruptions.get_or_insert(clock.interruptions) != clock.interruptions {
            let left = self.left.in_seconds();
            return Some(Err(format!("`pause` or `back` has ended this run {left} early")));
        }
        let end = session.cluster().now() + self.left;
        let has_more = slice(session, end);
        self.left = end.since(session.cluster().now());
        clock.set(session.cluster().now());
        (!has_more).then(|| session.control("run 0s").map_err(|error| error.to_string()))
    }
}

/// `ctl run`. It ends when the future is dropped, which happens once the client has gone. `None` after a panic.
pub(super) async fn jump(served: &Arc<Served>, span: SimDuration) -> Option<Result<String, String>> {
    let mut jump = Jump { left: span, interruptions: None };
    loop {
        let served = Arc::clone(served);
        let answer;
        (answer, jump) = spawn_blocking(move || (jump.proceed(&served), jump)).await.ok()?;
        if answer.is_some() {
            return answer;
        }
    }
}
