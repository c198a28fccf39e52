//! What the programs of an image print.
use crate::kernel::{SimDuration, SimTime};

/// The lines that a program prints.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ImageLogs {
    /// Lines that the program prints once, when it starts.
    AtStart(Vec<String>),
    /// A line that the program prints periodically, for the first time when it starts.
    Every {
        /// Time from one line to the next.
        interval: SimDuration,
        /// The line.
        line: String,
    },
}

impl ImageLogs {
    /// The lines of a program that ran from `start` to `end`, as far as they were printed from `since` to `until`. Only
    /// the last `tail` of them.
    pub(crate) fn between(
        &self,
        start: SimTime,
        end: SimTime,
        since: SimTime,
        until: SimTime,
        tail: Option<usize>,
    ) -> Vec<(SimTime, &str)> {
        let tail = tail.unwrap_or(usize::MAX);
        match self {
            ImageLogs::AtStart(lines) if since <= start && start <= until => {
                let skipped = lines.len().saturating_sub(tail);
                lines[skipped..].iter().map(|line| (start, line.as_str())).collect()
            }
            ImageLogs::AtStart(_) => Vec::new(),
            ImageLogs::Every { interval, line } => {
                let last = end.min(until);
                if last < start {
                    return Vec::new();
                }
                let count = last.since(start).as_nanos() / interval.as_nanos() + 1;
                let early = if since > start {
                    since.since(start).as_nanos().div_ceil(interval.as_nanos())
                } else {
                    0
                };
                let first = early.max(count.saturating_sub(tail as u64));
                (first..count).map(|number| (start + interval.times(number), line.as_str())).collect()
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(logs: &ImageLogs, since: u64, until: u64, tail: Option<usize>) -> Vec<u64> {
        let at = SimTime::from_secs;
        let lines = logs.between(at(10), at(60), at(since), at(until), tail);
        lines.iter().map(|(time, _)| time.as_nanos() / 1_000_000_000).collect()
    }

    #[test]
    fn a_line_is_repeated_until_the_program_ends() {
        let logs = ImageLogs::Every { interval: SimDuration::from_secs(20), line: "tick".to_owned() };
        assert_eq!(seconds(&logs, 0, 100, None), [10, 30, 50]);
        assert_eq!(seconds(&logs, 30, 49, None), [30]);
        assert_eq!(seconds(&logs, 0, 100, Some(1)), [50]);
        assert_eq!(seconds(&logs, 0, 9, None), [0; 0]);
        let logs = ImageLogs::AtStart(vec!["a".to_owned(), "b".to_owned()]);
        assert_eq!(seconds(&logs, 0, 100, Some(1)), [10]);
        assert_eq!(seconds(&logs, 11, 100, None), [0; 0]);
    }
}
