//! When a rise in latency is large enough to be reported: between two runs, or within one.
use std::ops::Range;

use crate::kernel::{SimDuration, SimTime};
use crate::traffic::{LatencyHistogram, Tally};

/// A large rise multiplies a percentile by at least this, and adds at least [`RISE_MIN`].
const FACTOR_MIN: u64 = 2;
const RISE_MIN: SimDuration = SimDuration::from_millis(50);
/// A percentile is only compared if this many answers lie above it, so that a single slow one proves nothing.
const TAIL_MIN: u64 = 5;
/// Within a run, this percentile is compared in blocks of at least [`BLOCK_MIN`] and [`BLOCK_ANSWERS_MIN`].
const BLOCK_PERCENTILE: u8 = 90;
const BLOCK_MIN: SimDuration = SimDuration::from_secs(5);
const BLOCK_ANSWERS_MIN: u64 = 20;
/// Busy queues fluctuate, so a slow period of a single block must multiply the percentile by this.
const SPIKE_FACTOR: u64 = 5;

/// A percentile of latency that has at least doubled, and grown by 50 ms or more.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LatencyRise {
    /// The percentile: 50, 90 or 99.
    pub percentile: u8,
    /// Its usual value.
    pub from: SimDuration,
    /// Its raised value.
    pub to: SimDuration,
}

impl LatencyRise {
    /// The rise of one percentile, if it is large.
    #[must_use]
    pub fn of(percentile: u8, from: SimDuration, to: SimDuration) -> Option<Self> {
        (to >= from.times(FACTOR_MIN).max(from + RISE_MIN)).then_some(LatencyRise { percentile, from, to })
    }

    /// The large rise from the requests of one run to those of another, in the lowest percentile that has one.
    #[must_use]
    pub fn between(usual: &Tally, raised: &Tally) -> Option<Self> {
        let answers = usual.total().answered.min(raised.total().answered);
        let has_tail = |percentile: &u8| answers * u64::from(100 - percentile) >= TAIL_MIN * 100;
        let rise =
            |percentile| LatencyRise::of(percentile, usual.latency(percentile)?, raised.latency(percentile)?);
        [50, 90, 99].into_iter().filter(has_tail).find_map(rise)
    }
}

/// A part of a run in which the answers of one source were much slower than before.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SlowPeriod {
    /// When the requests were sent, in whole steps.
    pub period: Range<SimTime>,
    /// The 90th percentile before and in the period.
    pub rise: LatencyRise,
}

/// The period and the latencies of one step.
pub(in crate::metrics) type Step = (Range<SimTime>, LatencyHistogram);

impl SlowPeriod {
    /// The slow periods among consecutive steps. Each block of steps is compared with all earlier ones that were not slow.
    pub(in crate::metrics) fn find(steps: &[Step]) -> Vec<SlowPeriod> {
        let (mut usual, mut periods) = (LatencyHistogram::default(), Vec::new());
        let mut slow_blocks = Vec::new();
        for block in blocks(steps) {
            let latencies = merged(&steps[block.clone()]);
            if rise(&usual, &latencies).is_some() {
                slow_blocks.push(block);
                continue;
            }
            periods.extend(SlowPeriod::of_blocks(&std::mem::take(&mut slow_blocks), steps, &usual));
            // A start that was slow itself must not hide later rises.
            if rise(&latencies, &usual).is_some_and(is_spike) {
                usual = LatencyHistogram::default();
            }
            usual.merge(&latencies);
        }
        periods.extend(SlowPeriod::of_blocks(&slow_blocks, steps, &usual));
        periods
    }

    /// The period from the first to the last slow step of consecutive slow blocks.
    fn of_blocks(blocks: &[Range<usize>], steps: &[Step], usual: &LatencyHistogram) -> Option<SlowPeriod> {
        let steps = &steps[blocks.first()?.start..blocks.last()?.end];
        let is_slow = |(_, latencies): &Step| rise(usual, latencies).is_some();
        let (first, last) = (steps.iter().position(is_slow)?, steps.iter().rposition(is_slow)?);
        let rise =
            rise(usual, &merged(&steps[first..=last])).filter(|rise| blocks.len() > 1 || is_spike(*rise))?;
        Some(SlowPeriod { period: steps[first].0.start..steps[last].0.end, rise })
    }
}

/// The rise of the 90th percentile, if it is large and goes beyond the usual 99th.
fn rise(usual: &LatencyHistogram, raised: &LatencyHistogram) -> Option<LatencyRise> {
    let rise = LatencyRise::of(
        BLOCK_PERCENTILE,
        usual.percentile(BLOCK_PERCENTILE)?,
        raised.percentile(BLOCK_PERCENTILE)?,
    )?;
    (is_spike(rise) || rise.to > usual.percentile(99)?).then_some(rise)
}

fn is_spike(rise: LatencyRise) -> bool {
    rise.to >= rise.from.times(SPIKE_FACTOR)
}

/// Groups the steps, by index, into blocks that are long enough to compare. The last block takes what is left over.
fn blocks(steps: &[Step]) -> Vec<Range<usize>> {
    let (mut blocks, mut start, mut answers) = (Vec::new(), 0, 0);
    for (index, (period, latencies)) in steps.iter().enumerate() {
        answers += latencies.count();
        if answers == 0 {
            start = index + 1;
        } else if answers >= BLOCK_ANSWERS_MIN && period.end.since(steps[start].0.start) >= BLOCK_MIN {
            blocks.push(start..index + 1);
            (start, answers) = (index + 1, 0);
        }
    }
    if let Some(last) = blocks.last_mut() {
        last.end = steps.len();
    }
    blocks
}

fn merged(steps: &[Step]) -> LatencyHistogram {
    let mut all = LatencyHistogram::default();
    steps.iter().for_each(|(_, latencies)| all.merge(latencies));
    all
}
