//! Only running programs have data open, and one that cannot use its data never becomes healthy (spec volumes 3).

use super::Invariant;
use crate::kernel::SortedSet;
use crate::model::{ContainerEvent, DataEvent, DataFact, Fact, FactRecord, TaskId};

/// Follows the facts about containers and their data.
#[derive(Clone, Debug, Default)]
pub(super) struct OpenData {
    /// The tasks whose processes have ended.
    ended: SortedSet<TaskId>,
    /// The tasks whose present process cannot use its data.
    refused: SortedSet<TaskId>,
}

impl Invariant for OpenData {
    fn after_fact(&mut self, record: &FactRecord) -> Result<(), String> {
        if let Fact::Data(fact) = &record.fact {
            return self.after_data(fact);
        }
        let Fact::Container { task, event, .. } = record.fact else { return Ok(()) };
        if event == ContainerEvent::Started {
            self.ended.remove(&task);
            self.refused.remove(&task);
        } else if matches!(event, ContainerEvent::Exited { .. } | ContainerEvent::Lost) {
            self.ended.insert(task);
        } else if event == ContainerEvent::Healthy && self.refused.contains(&task) {
            return Err(format!("{task:?} is healthy although it cannot use its data"));
        }
        Ok(())
    }
}

impl OpenData {
    fn after_data(&mut self, fact: &DataFact) -> Result<(), String> {
        if let DataEvent::SecondWriter { first, .. } = fact.event
            && (self.ended.contains(&first) || self.refused.contains(&first))
        {
            return Err(format!("{:?} meets {first:?}, which has no data open", fact.task));
        }
        if fact.event.ends_the_program() {
            self.refused.insert(fact.task);
        }
        Ok(())
    }
}
