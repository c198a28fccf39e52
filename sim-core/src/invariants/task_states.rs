//! Neither the observed nor the desired state of a task ever decreases (spec control-plane 10, I-S4).
use super::Invariant;
use crate::model::{Fact, FactRecord};

/// Checks every state change of a task.
#[derive(Clone, Debug)]
pub(super) struct TaskStates;

impl Invariant for TaskStates {
    fn after_fact(&mut self, record: &FactRecord) -> Result<(), String> {
        let (Fact::TaskState { task, from, to, .. } | Fact::TaskDesired { task, from, to }) = &record.fact
        else {
            return Ok(());
        };
        if to < from {
            return Err(format!("{task:?} went back from {from} to {to}"));
        }
        Ok(())
    }
}
