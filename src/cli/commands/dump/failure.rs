//! Why a request or a docker command has not returned its part of a cluster.
use dumps::unread::Unread;
use scenarios::limits::Exceeded;

use crate::failure::CliError;

/// How much of the message of an engine or of docker is quoted.
const MESSAGE_CHARS_MAX: usize = 600;
const HELP: &str = "check that the engine runs and that you may use it; --context NAME or -H ssh://USER@HOST chooses a manager";

pub(super) struct Failure {
    /// What a dump records.
    pub(super) reason: Unread,
    /// What the user is told, on one line. It may quote the engine.
    pub(super) message: String,
    pub(super) help: &'static str,
}

impl Failure {
    pub(super) fn new(reason: Unread, message: &str) -> Self {
        let line = message.split_whitespace().collect::<Vec<_>>().join(" ");
        let message = line.chars().filter(|c| !c.is_control()).take(MESSAGE_CHARS_MAX).collect();
        Failure { reason, message, help: HELP }
    }
}

impl From<Unread> for Failure {
    fn from(reason: Unread) -> Self {
        Failure::new(reason, &reason.to_string())
    }
}

impl From<Exceeded> for Failure {
    fn from(exceeded: Exceeded) -> Self {
        Failure::new(Unread::TooLarge, &exceeded.to_string())
    }
}

impl From<Failure> for CliError {
    fn from(failure: Failure) -> Self {
        CliError::refused(failure.message, failure.help)
    }
}
