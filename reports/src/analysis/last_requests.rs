//! Whether a source of requests was still failing when it ended.
use std::ops::Range;

use sim_core::kernel::SimTime;
use sim_core::traffic::{Counts, Tally};

/// A source ends with failing requests if each of its last so many batches fails.
const LAST_BATCHES: u64 = 3;
/// A batch fails if at least one in so many of its requests does.
const FAILED_ONE_IN: u64 = 100;
/// The least requests in a batch of whole seconds. Small batches find a short, complete outage, and large ones a share of failures.
const BATCH_SIZES: [u64; 2] = [1, 10];

/// A share of failures is steady once it has come in so many separate bursts.
const STEADY_BURSTS: u64 = 20;
/// So many answers in a row end a steady share of failures. At one failure in 100, they have a chance below 1 %.
const ANSWERS_OF_RECOVERY: u64 = 500;

type Period<'a> = (Range<SimTime>, &'a Counts);

/// The first and the last second of the failures with which a source ends.
pub(crate) fn failing_at_end(tally: &Tally) -> Option<(SimTime, SimTime)> {
    if tally.total().failed() == 0 {
        return None;
    }
    // Requests that are still in flight may yet fail.
    let is_decided = |counts: &Counts| counts.failed() > 0 || counts.answered > 0 && counts.under_way() == 0;
    let periods: Vec<Period<'_>> = tally.periods().filter(|(_, counts)| is_decided(counts)).collect();
    failing_batches(&periods, tally).or_else(|| steady_failures(&periods))
}

/// Failures that are too rare to be in each batch, but have kept coming: the answers since the last one are no sign of an end.
fn steady_failures(periods: &[Period<'_>]) -> Option<(SimTime, SimTime)> {
    let last = periods.last()?.0.start;
    let (mut first, mut bursts, mut failed, mut decided) = (last, 0, 0, 0);
    // The answers in periods without failures: since the last burst, in the current pause, and in the longest one.
    let (mut tail, mut pause, mut longest_pause) = (0, 0, 0);
    for (period, counts) in periods.iter().rev() {
        if counts.failed() == 0 {
            pause += counts.answered;
            if pause > ANSWERS_OF_RECOVERY {
                break;
            }
            continue;
        }
        if bursts == 0 {
            tail = pause;
        } else {
            longest_pause = longest_pause.max(pause);
        }
        bursts += u64::from(bursts == 0 || pause > 0);
        (failed, decided) = (failed + counts.failed(), decided + pause + counts.answered + counts.failed());
        (first, pause) = (period.start, 0);
    }
    let is_steady = bursts >= STEADY_BURSTS && failed * FAILED_ONE_IN >= decided;
    (is_steady && tail <= 2 * longest_pause).then_some((first, last))
}

fn failing_batches(periods: &[Period<'_>], tally: &Tally) -> Option<(SimTime, SimTime)> {
    let last = periods.last()?.0.start;
    BATCH_SIZES.into_iter().find_map(|size| {
        let (mut batches, mut batch, mut first) = (0, (0, 0), last);
        for (period, counts) in periods.iter().rev() {
            batch = (batch.0 + counts.answered + counts.failed(), batch.1 + counts.failed());
            if batch.0 < size {
                continue;
            }
            if batch.1 * FAILED_ONE_IN < batch.0 {
                return None;
            }
            // Fast-forward keeps many equal seconds as one period.
            let worth = period.end.since(period.start).as_secs().min(batch.0 / size);
            (batches, batch, first) = (batches + worth.max(1), (0, 0), period.start);
            if batches >= LAST_BATCHES {
                return Some((first, last));
            }
        }
        // Of very few requests, all must have failed.
        (tally.total().answered == 0).then_some((first, last))
    })
}
