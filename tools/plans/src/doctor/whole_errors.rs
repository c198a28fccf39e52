//! The errors whose reason `doctor` does not know. An operator's terminal gets them in full.
use dumps::errors::ErrorClass;
use dumps::history::{ServiceHistory, TaskRecord};
use dumps::secrets::MaskedError;

use super::case::Case;

/// The classes that only say which step has failed.
const VAGUE: [ErrorClass; 5] =
    [ErrorClass::NotStarted, ErrorClass::Mount, ErrorClass::Network, ErrorClass::Logging, ErrorClass::Limit];

/// The error of a task, if its known phrases do not give the reason.
pub(super) fn of_task(
    case: &Case<'_>,
    service: &ServiceHistory<'_>,
    task: &TaskRecord<'_>,
) -> Option<MaskedError> {
    // The error of a templated secret can quote its content, which no spec has.
    let may_quote_file = ErrorClass::all_of(task.error()).any(|class| class == ErrorClass::Files);
    let is_known = task.class().is_some_and(|class| class.obstacle().is_some() && !VAGUE.contains(&class));
    if task.error().is_empty() || is_known || may_quote_file {
        return None;
    }
    MaskedError::of_task(task.task, &service.service.spec, case.dump)
}
