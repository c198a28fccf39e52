//! The memory that the program of an image uses (spec programs 2).
use super::{Setup, by_image};
use crate::kernel::SimDuration;

/// How much memory a program uses over time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct MemoryUse {
    /// The bytes that it takes when it starts.
    pub initial: u64,
    /// The bytes that it adds in an hour.
    pub growth_per_hour: u64,
    /// The bytes at which it stops growing. `None` if it never does.
    pub ceiling: Option<u64>,
    /// True if a child process uses the memory, whose end the container survives.
    pub in_child: bool,
}

impl Setup {
    /// The memory that the program of an image uses. An entry for the full reference takes precedence over one for the
    /// name.
    #[must_use]
    pub fn memory_of(&self, reference: &str) -> MemoryUse {
        by_image(&self.memory, reference).copied().unwrap_or_default()
    }
}

impl MemoryUse {
    /// A program that always uses this many bytes.
    #[must_use]
    pub fn fixed(bytes: u64) -> Self {
        MemoryUse { initial: bytes, ..MemoryUse::default() }
    }

    /// How long the program grows until it uses more than this many bytes, in whole seconds. `None` if it never does.
    #[must_use]
    pub fn time_to_exceed(&self, bytes: u64) -> Option<SimDuration> {
        if self.ceiling.is_some_and(|ceiling| ceiling <= bytes) {
            return None;
        }
        let Some(room) = bytes.checked_sub(self.initial) else { return Some(SimDuration::ZERO) };
        let seconds = (u128::from(room) * 3_600).checked_div(self.growth_per_hour.into())? + 1;
        u64::try_from(seconds * 1_000_000_000).ok().map(SimDuration::from_nanos)
    }

    /// True if the program never uses any.
    #[must_use]
    pub fn is_none(&self) -> bool {
        self.initial == 0 && self.growth_per_hour == 0
    }
}
