//! Named random streams: one ChaCha8 generator per purpose and host.
//!
//! The numbers of a stream depend only on the run's seed and on the stream's name, so an additional draw in one
//! component does not affect any other. Only `next_u64` of the generator is used; ranges use our own
//! multiply-and-reject, because the range sampling of general libraries changes between versions.
use std::ops::Range;

use rand_chacha::ChaCha8Rng;
use rand_core::{Rng, SeedableRng};

use super::logarithm::{FRACTION_BITS, negative_logarithm};
use super::{Digest, SimDuration, SortedSet, StateDigest};

/// Creates the streams of one run.
#[derive(Clone, Debug)]
pub struct Streams {
    seed: u64,
    /// The numbers of the streams that have an owner.
    taken: SortedSet<u64>,
}

/// A source of random numbers, owned by the component that draws from it.
///
/// It fits into one cache line: large clusters have tens of thousands of streams, and each draw uses a different one.
/// The generator behind it is five times as large, and produces several numbers at a time. Most streams are never used,
/// so the first draw creates it.
#[derive(Clone, Debug, StateDigest)]
#[repr(align(64))]
pub struct Stream {
    /// The next numbers. The first `drawn % READY` of them have been drawn already. Until there is a generator, it begins
    /// with the seed and the number of the stream.
    #[digest(skip = "follows from the number of draws")]
    ready: [u64; READY],
    drawn: u64,
    #[digest(skip = "its position follows from the number of draws")]
    generator: Option<Box<ChaCha8Rng>>,
}

/// How many numbers the generator produces at a time.
const READY: usize = 6;

/// A probability in parts per million, from 0 to 1 000 000.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ppm(pub u32);

/// As scenario files write it: `0.1%`.
impl std::fmt::Display for Ppm {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "{}%", super::decimal::decimal(self.0.into(), 4))
    }
}

impl Streams {
    /// The streams of the run with this seed.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Streams { seed, taken: SortedSet::new() }
    }

    /// The seed of the run.
    #[must_use]
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// The stream of this name.
    ///
    /// # Panics
    /// If the name is already taken: two owners would draw the same numbers.
    pub fn stream(&mut self, name: &str) -> Stream {
        self.joined(&[name])
    }

    /// The stream `purpose/host`.
    pub(crate) fn of_host(&mut self, purpose: &str, host: &str) -> Stream {
        self.joined(&[purpose, "/", host])
    }

    fn joined(&mut self, name: &[&str]) -> Stream {
        let number = number_of(name);
        assert!(self.taken.insert(number), "stream {} is taken twice", name.concat());
        Stream::numbered(self.seed, number)
    }
}

impl Stream {
    /// The stream `name` of the run with this seed, without a check that it has only one owner.
    #[must_use]
    pub fn named(seed: u64, name: &str) -> Self {
        Stream::numbered(seed, number_of(&[name]))
    }

    fn numbered(seed: u64, number: u64) -> Self {
        Stream { ready: [seed, number, 0, 0, 0, 0], drawn: 0, generator: None }
    }

    /// How many numbers have been drawn so far.
    #[must_use]
    pub fn drawn(&self) -> u64 {
        self.drawn
    }

    /// The next 64 random bits.
    #[inline]
    pub fn next_u64(&mut self) -> u64 {
        let place = (self.drawn % READY as u64) as usize;
        if place == 0 {
            self.refill();
        }
        self.drawn += 1;
        self.ready[place]
    }

    #[inline(never)]
    fn refill(&mut self) {
        let generator = self.generator.get_or_insert_with(|| new_generator(self.ready));
        self.ready.fill_with(|| generator.next_u64());
    }

    /// A uniform number in `0..bound`.
    ///
    /// # Panics
    /// If `bound` is zero.
    #[inline]
    pub fn below(&mut self, bound: u64) -> u64 {
        assert!(bound > 0, "an empty range has no number to draw");
        loop {
            if let Some(number) = scaled(self.next_u64(), bound) {
                return number;
            }
        }
    }

    /// Draws as [`below`](Self::below) does, at least once, and until `take` returns false. For long series, this is faster.
    #[inline(always)]
    pub(crate) fn draw_while(&mut self, bound: u64, mut take: impl FnMut(u64) -> bool) {
        assert!(bound > 0, "an empty range has no number to draw");
        while !self.drawn.is_multiple_of(READY as u64) {
            if let Some(number) = scaled(self.next_u64(), bound)
                && !take(number)
            {
                return;
            }
        }
        let generator = &mut **self.generator.get_or_insert_with(|| new_generator(self.ready));
        let mut drawn = self.drawn;
        loop {
            drawn = drawn.wrapping_add(1);
            if let Some(number) = scaled(generator.next_u64(), bound)
                && !take(number)
            {
                break;
            }
        }
        self.drawn = drawn;
        let place = (drawn % READY as u64) as usize;
        if place > 0 {
            self.ready[place..].fill_with(|| generator.next_u64());
        }
    }

    /// A uniform span in `low..high`, or `low` if the range is empty.
    #[inline]
    pub fn span(&mut self, low: SimDuration, high: SimDuration) -> SimDuration {
        if high <= low {
            return low;
        }
        low + SimDuration::from_nanos(self.below(high.as_nanos() - low.as_nanos()))
    }

    /// An exponentially distributed span with this mean: the time until the next of many independent events.
    pub fn exponential(&mut self, mean: SimDuration) -> SimDuration {
        let nanos = u128::from(mean.as_nanos()) * u128::from(negative_logarithm(self.next_u64()));
        SimDuration::from_nanos(u64::try_from(nanos >> FRACTION_BITS).unwrap_or(u64::MAX))
    }

    /// True with this probability.
    pub fn chance(&mut self, chance: Ppm) -> bool {
        chance.0 > 0 && self.below(1_000_000) < u64::from(chance.0)
    }

    /// Puts `items` in a uniformly random order (Fisher-Yates).
    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            let chosen = self.below(last as u64 + 1) as usize;
            items.swap(last, chosen);
        }
    }

    /// Reorders `items` as iteration over a Go map appears to: a list of at most eight entries keeps its order and
    /// starts at a random place, a longer one is shuffled (spec orchestration 17).
    pub fn map_order<T>(&mut self, items: &mut [T]) {
        if items.len() > 8 {
            self.shuffle(items);
        } else if items.len() > 1 {
            let start = self.below(items.len() as u64) as usize;
            items.rotate_left(start);
        }
    }
}

/// The number of the stream whose name has these parts.
fn number_of(name: &[&str]) -> u64 {
    let mut number = Digest::new();
    name.iter().for_each(|part| number.bytes(part.as_bytes()));
    number.finish()
}

#[cold]
fn new_generator([seed, number, ..]: [u64; READY]) -> Box<ChaCha8Rng> {
    let mut generator = Box::new(ChaCha8Rng::seed_from_u64(seed));
    generator.set_stream(number);
    generator
}

/// Random bits as a uniform number in `0..bound`, or None if others must be drawn.
///
/// Lemire's method: the high half of a 128-bit product, rejecting the few low halves that would make some results more likely
/// than others. The exact rejection limit is below the bound and costs a division.
#[inline]
fn scaled(bits: u64, bound: u64) -> Option<u64> {
    let product = u128::from(bits) * u128::from(bound);
    let low = product as u64;
    (low >= bound || low >= bound.wrapping_neg() % bound).then_some((product >> 64) as u64)
}

/// Parses a range of seeds as users write it: `0..50` is fifty seeds.
///
/// # Errors
/// If the text is not a range, or if the range is empty.
pub fn seed_range(text: &str) -> Result<Range<u64>, String> {
    let parse = |number: &str| number.parse::<u64>().ok();
    let bounds = text.split_once("..").and_then(|(first, end)| Some((parse(first)?, parse(end)?)));
    match bounds {
        Some((first, end)) if first < end => Ok(first..end),
        Some(_) => Err("this range of seeds is empty".to_owned()),
        None => Err("write a range of seeds as 0..50, which is fifty seeds".to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_of_seeds_are_half_open_and_not_empty() {
        assert_eq!(seed_range("0..50"), Ok(0..50));
        assert!(seed_range("5..5").is_err());
        assert!(seed_range("5").is_err());
        assert!(seed_range("a..b").is_err());
    }

    #[test]
    fn a_stream_does_not_depend_on_draws_from_others() {
        let mut first = Streams::new(7);
        let mut a = first.stream("backoff/w1");
        let numbers: Vec<u64> = (0..4).map(|_| a.next_u64()).collect();
        let mut second = Streams::new(7);
        let mut other = second.stream("backoff/w2");
        other.next_u64();
        let mut b = second.stream("backoff/w1");
        assert_eq!(numbers, (0..4).map(|_| b.next_u64()).collect::<Vec<_>>());
    }

    #[test]
    #[should_panic(expected = "taken twice")]
    fn taking_a_name_twice_panics() {
        let mut streams = Streams::new(1);
        let _ = streams.stream("x");
        let _ = streams.stream("x");
    }

    #[test]
    fn below_returns_every_number_of_the_range_and_no_other() {
        let mut stream = Stream::named(3, "test");
        let mut seen = [0u32; 10];
        for _ in 0..10_000 {
            seen[stream.below(10) as usize] += 1;
        }
        assert!(seen.iter().all(|count| (850..1150).contains(count)), "{seen:?}");
    }

    #[test]
    fn a_series_has_the_numbers_of_single_draws_and_leaves_the_stream_as_they_do() {
        // Almost half of the draws for the second bound are rejected.
        for bound in [1_000, u64::MAX / 2 + 9] {
            let (mut single, mut series) = (Stream::named(3, "test"), Stream::named(3, "test"));
            for length in (1..40).chain([1; 8]) {
                let mut numbers = Vec::new();
                series.draw_while(bound, |number| {
                    numbers.push(number);
                    numbers.len() < length
                });
                assert_eq!(numbers, (0..length).map(|_| single.below(bound)).collect::<Vec<_>>());
                assert_eq!((series.drawn(), series.next_u64()), (single.drawn(), single.next_u64()));
            }
        }
    }

    #[test]
    fn exponential_spans_have_their_mean_and_their_tail() {
        let mut stream = Stream::named(5, "test");
        let mean = SimDuration::from_micros(1_000);
        let spans: Vec<u64> = (0..20_000).map(|_| stream.exponential(mean).as_nanos()).collect();
        let average = spans.iter().sum::<u64>() / spans.len() as u64;
        assert!((980_000..1_020_000).contains(&average), "{average}");
        let longer_than_twice = spans.iter().filter(|span| **span > 2_000_000).count();
        assert!((2_550..2_860).contains(&longer_than_twice), "{longer_than_twice} for 2707");
    }

    #[test]
    fn short_lists_are_rotated_and_long_ones_shuffled() {
        let mut stream = Stream::named(3, "test");
        for _ in 0..50 {
            let mut short = [0, 1, 2, 3];
            stream.map_order(&mut short);
            assert!((0..4).all(|i| short[(i + 1) % 4] == (short[i] + 1) % 4), "{short:?} is not a rotation");
        }
    }
}
