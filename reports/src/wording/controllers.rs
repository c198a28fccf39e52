//! The requests of controllers and their interrupts in words.
use crate::analysis::controllers::{
    ConnectionFailure, InterruptKind, Interruption, LoggedRequest, RequestResult, TickEnd,
};
use crate::say;
use crate::wording::locale::Locale;

/// What an interrupt does to the request that it hits: `its answer is lost`.
#[must_use]
pub fn interruption_clause(interruption: Interruption, locale: Locale) -> String {
    let time = locale.rounded_span(interruption.lasts);
    match interruption.kind {
        InterruptKind::Kill => say!(locale, "controller-kill"),
        InterruptKind::Fail => say!(locale, "controller-fail"),
        InterruptKind::LoseAnswer => say!(locale, "controller-lose-answer"),
        InterruptKind::KillAfter => say!(locale, "controller-kill-after"),
        InterruptKind::Change => say!(locale, "controller-change"),
        InterruptKind::Pause => say!(locale, "controller-pause", time),
        InterruptKind::Crash => say!(locale, "controller-crash", time),
        InterruptKind::LoseLeader => say!(locale, "controller-lose-leader", time),
    }
}

/// What has become of a request, beginning with its interrupt.
pub(crate) fn request_outcome(request: &LoggedRequest, locale: Locale) -> String {
    let result = match &request.result {
        RequestResult::None => say!(locale, "controller-no-answer"),
        RequestResult::Ok => say!(locale, "controller-ok"),
        RequestResult::Error(error) => say!(locale, "controller-error", error = &**error),
        RequestResult::Failed(ConnectionFailure::Refused) => say!(locale, "controller-refused"),
        RequestResult::Failed(ConnectionFailure::Unreachable) => say!(locale, "controller-unreachable"),
        RequestResult::Failed(ConnectionFailure::AnswerLost) => say!(locale, "controller-answer-lost"),
    };
    let Some(interruption) = request.interrupt else { return result };
    let clause = interruption_clause(interruption, locale);
    match interruption.kind {
        InterruptKind::Change | InterruptKind::Pause | InterruptKind::LoseLeader => {
            format!("{clause}; {result}")
        }
        InterruptKind::Kill
        | InterruptKind::Fail
        | InterruptKind::LoseAnswer
        | InterruptKind::KillAfter
        | InterruptKind::Crash => clause,
    }
}

/// None if a tick has ended well, or if the line of its interrupt says how.
pub(crate) fn tick_end(end: &TickEnd, locale: Locale) -> Option<String> {
    Some(match end {
        TickEnd::Exited { code: 0, .. } | TickEnd::Killed => return None,
        TickEnd::Exited { code, .. } => say!(locale, "controller-exit", code = code.to_string()),
        TickEnd::Unfinished => say!(locale, "controller-unfinished"),
        TickEnd::HostLost => say!(locale, "controller-host-lost"),
        TickEnd::HostDown => say!(locale, "controller-host-down"),
        TickEnd::Busy => say!(locale, "controller-busy"),
    })
}
