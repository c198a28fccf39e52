//! What the program of an image needs from other services (spec programs 1).
use std::fmt;

use super::{Setup, by_image};
use crate::kernel::SimDuration;

/// All that a program needs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Needs {
    /// What it looks for, in this order, before it begins its work.
    pub start: Vec<StartNeed>,
    /// What its health check asks for. It has no effect without a check.
    pub health: Vec<Need>,
}

/// A name that has to resolve, and perhaps a TCP port behind it that has to accept a connection.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Need {
    /// The name, as the container looks it up.
    pub name: String,
    /// The port. `None` if the name is enough.
    pub port: Option<u16>,
}

/// A need of a program that starts.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct StartNeed {
    /// What it needs.
    pub need: Need,
    /// The pause between its attempts. `None` if it exits after the first one.
    pub retry_every: Option<SimDuration>,
    /// How long it tries before it exits. `None` if it never gives up.
    pub gives_up_after: Option<SimDuration>,
}

impl Setup {
    /// What the program of an image needs. An entry for the full reference takes precedence over one for the name.
    #[must_use]
    pub fn needs_of(&self, reference: &str) -> &Needs {
        static NONE: Needs = Needs { start: Vec::new(), health: Vec::new() };
        by_image(&self.needs, reference).unwrap_or(&NONE)
    }
}

impl Needs {
    /// True if the program needs nothing.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.start.is_empty() && self.health.is_empty()
    }
}

impl Need {
    /// The shortest pause between two attempts, or between two health checks that depend on other services.
    pub const PAUSE_MIN: SimDuration = SimDuration::from_millis(100);

    /// A need for a name, with or without a port.
    #[must_use]
    pub fn new(name: &str, port: Option<u16>) -> Self {
        Need { name: name.to_owned(), port }
    }
}

impl fmt::Display for Need {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name)?;
        self.port.map_or(Ok(()), |port| write!(f, ":{port}"))
    }
}

impl StartNeed {
    /// The exit code of a program that does not get what it needs.
    pub const EXIT_CODE: u8 = 1;

    /// The program exits if the need is not met at once.
    #[must_use]
    pub fn or_exit(need: Need) -> Self {
        StartNeed { need, retry_every: None, gives_up_after: None }
    }

    /// The program tries again and again, with this pause.
    #[must_use]
    pub fn or_wait(need: Need, every: SimDuration) -> Self {
        StartNeed { need, retry_every: Some(every), gives_up_after: None }
    }
}
