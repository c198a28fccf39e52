//! The texts with which a session fails, and their classification.
use std::borrow::Cow;

use crate::model::node::CallFailure;
use crate::protocol::{CallError, CallResult, Status, StatusCode};

/// The agent knows no manager to connect to.
pub(super) const NO_MANAGERS: &str = "no remote hosts provided";
/// The first item of the session did not arrive in time.
pub(super) const OPENING_TIMED_OUT: &str = "session initiation timed out";

/// The error text for the end of a stream. A stream that the dispatcher closes without an error ends with `EOF`.
pub(super) fn stream_error(answer: &CallResult) -> Cow<'static, str> {
    match answer {
        Ok(_) => "EOF".into(),
        Err(error) => error.to_string().into(),
    }
}

/// The error text for a failed heartbeat. `NotFound` is quoted without its code.
pub(super) fn heartbeat_error(error: &CallError) -> Cow<'static, str> {
    match error {
        CallError::Status(status) if status.code == StatusCode::NotFound => "node not registered".into(),
        CallError::Status(_) | CallError::Refused | CallError::Reset | CallError::TimedOut => {
            error.to_string().into()
        }
    }
}

impl CallFailure {
    /// Classifies the error of a failed session or node, by its gRPC status code if it has one.
    ///
    /// This is the only reader of that text, which is all that `SessionEvent::Failed` and `Fact::NodeFailed` have. It compares
    /// with what the types of the errors print, so the two cannot drift apart.
    #[must_use]
    pub fn of(error: &str) -> Self {
        let has_code = |code| error.starts_with(&Status::new(code, "").to_string());
        let timed_out = error == OPENING_TIMED_OUT || error.starts_with(&CallError::TimedOut.to_string());
        if timed_out || error == NO_MANAGERS || has_code(StatusCode::Unavailable) {
            CallFailure::Unreachable
        } else if has_code(StatusCode::Unknown) {
            CallFailure::NoLeader
        } else if has_code(StatusCode::PermissionDenied) {
            CallFailure::Denied
        } else {
            CallFailure::Other
        }
    }
}
