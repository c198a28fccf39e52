//! Checks the condition `data` of a service.
use sim_core::View;
use sim_core::model::DataState;

use crate::DataCondition;
use crate::words::{Words, words};

/// Whether one of the conditions holds for the service with this name, and the state of its data in a word. A service whose tasks
/// run without any data meets no condition, so that a missing volume does not pass for data that is kept.
pub(super) fn check(
    conditions: &[DataCondition],
    service: &str,
    is_alive: bool,
    view: View<'_>,
) -> (bool, Words) {
    let Some(state) = view.volumes().state_of(service) else {
        return match is_alive {
            true => (false, words!("seen-no-data")),
            false => (conditions.contains(&DataCondition::Kept), words!("seen-no-data-yet")),
        };
    };
    let holds = |condition: &DataCondition| match condition {
        DataCondition::Kept => state == DataState::Kept,
        DataCondition::Lost => !matches!(state, DataState::Kept | DataState::Damaged),
        DataCondition::Empty => state == DataState::Empty,
        DataCondition::Older => state == DataState::Older,
        DataCondition::Damaged => state == DataState::Damaged,
    };
    (conditions.iter().any(holds), state.name().into())
}
