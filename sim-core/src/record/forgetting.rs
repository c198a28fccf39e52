//! Forgets removed tasks and services, so that a run without an end needs little more memory than its cluster.
//!
//! An object is forgotten as a whole, with all its facts. What remains reads like a run in which it never existed.
use super::{Recorder, Recording, place};
use crate::kernel::{BitSet, SimTime};
use crate::metrics::ObjectIndex;
use crate::model::{Fact, FactId, FactRecord, ObjectId, Subject};

/// How many causes of a fact are remembered. In a crash loop, the chain would otherwise lead through all earlier tasks.
const CAUSES_MAX: u8 = 32;

/// The objects that are remembered, by their numbers.
#[derive(Default)]
struct Remembered {
    tasks: BitSet,
    services: BitSet,
    commands: BitSet,
}

impl Recorder {
    /// Forgets the tasks and services that were removed before `horizon`, with their facts, metrics and commands, unless
    /// they are near causes of something that remains. All facts from `horizon` on stay. No hash changes.
    pub fn forget_before(&mut self, horizon: SimTime) {
        let recent = self.facts.partition_point(|record| record.time < horizon);
        let remembered = Remembered::among(&self.facts, recent, self.objects());
        self.facts.retain(|record| {
            record.time >= horizon || record.fact.is_detail() || remembered.has(&record.fact)
        });

        // A detail stays as long as its cause does.
        let lacks_cause =
            |record: &&FactRecord| record.fact.is_detail() && place(&self.facts, record.cause).is_none();
        let orphans: Vec<FactId> = self
            .facts
            .iter()
            .take_while(|record| record.time < horizon)
            .filter(lacks_cause)
            .map(|record| record.id)
            .collect();
        self.facts.retain(|record| orphans.binary_search(&record.id).is_err());

        self.specs.retain(|service| remembered.services.contains(service.index()));
        self.metrics.retain(horizon, &remembered.tasks, &remembered.services);
    }
}

impl Recording {
    /// The time before which removed tasks and services are missing, if [`Recorder::forget_before`] was called.
    #[must_use]
    pub fn horizon(&self) -> Option<SimTime> {
        self.census.horizon()
    }
}

impl Remembered {
    /// The objects that exist, those of the facts from the index `recent` on, and the causes of both.
    fn among(facts: &[FactRecord], recent: usize, objects: &ObjectIndex) -> Self {
        let mut remembered = Remembered::default();
        let exists =
            |task| objects.is_present(Subject::Task(task)) || objects.host_of_container(task).is_some();
        for (task, _) in objects.tasks().filter(|(task, _)| exists(*task)) {
            remembered.insert(Subject::Task(task), objects);
        }
        for (service, _) in objects.services().filter(|(_, entry)| !entry.removed) {
            remembered.insert(Subject::Service(service), objects);
        }
        // For each fact, how much of the chain that begins with it is needed.
        let mut needed = vec![0; facts.len()];
        for (index, record) in facts.iter().enumerate().rev().filter(|(_, record)| !record.fact.is_detail()) {
            let subject = record.fact.subject();
            let is_current = index >= recent || matches!(subject, Subject::Task(task) if exists(task));
            let length = if is_current { CAUSES_MAX + 1 } else { needed[index] };
            if length > 0 {
                remembered.insert(subject, objects);
                if let Some(cause) = place(facts, record.cause) {
                    needed[cause] = needed[cause].max(length - 1);
                }
            }
        }
        remembered.insert_commands(facts);
        remembered
    }

    fn insert(&mut self, subject: Subject, objects: &ObjectIndex) {
        match subject {
            Subject::Task(task) => {
                self.tasks.insert(task.index());
                if let Some(service) = objects.task(task).and_then(|entry| entry.service) {
                    self.services.insert(service.index());
                }
            }
            Subject::Service(service) => self.services.insert(service.index()),
            Subject::Command(command) => self.commands.insert(command.0 as usize),
            Subject::Run
            | Subject::Host(_)
            | Subject::Node(_)
            | Subject::Network(_)
            | Subject::Traffic(_) => {}
        }
    }

    /// Adds the commands that have caused a remembered fact, or that still wait for their answer.
    fn insert_commands(&mut self, facts: &[FactRecord]) {
        let (mut answered, mut is_cause) = (BitSet::default(), vec![false; facts.len()]);
        for (index, record) in facts.iter().enumerate().rev() {
            if let Fact::Answer { command, .. } = record.fact {
                answered.insert(command.0 as usize);
            } else if let Fact::Command { command, .. } = record.fact {
                if is_cause[index] || !answered.contains(command.0 as usize) {
                    self.commands.insert(command.0 as usize);
                }
            } else if !record.fact.is_detail()
                && self.has(&record.fact)
                && let Some(cause) = place(facts, record.cause)
            {
                is_cause[cause] = true;
            }
        }
    }

    fn has(&self, fact: &Fact) -> bool {
        if let Fact::Backends { tasks, .. } = fact {
            return tasks.iter().any(|task| self.tasks.contains(task.index()));
        }
        match fact.subject() {
            Subject::Task(task) => self.tasks.contains(task.index()),
            Subject::Service(service) => self.services.contains(service.index()),
            Subject::Command(command) => self.commands.contains(command.0 as usize),
            Subject::Run
            | Subject::Host(_)
            | Subject::Node(_)
            | Subject::Network(_)
            | Subject::Traffic(_) => true,
        }
    }
}
