//! How events are stored and hashed: as a released [`Fact`], or as an [`ExtendedFact`] in a second list.
use std::sync::Arc;

use super::faults::{ExtendedFault, Fault, ReleasedFault};
use crate::kernel::SimTime;
use crate::kernel::trace::Record;
use crate::metrics::{Names, ObjectIndex, Origins};
use crate::model::{
    AppliedFault, Event, EventRecord, ExtendedFact, ExtendedRecord, Fact, FactId, FactRecord, FaultKind,
    FaultLog, InfrastructureEvent,
};
use crate::protocol::Effects;

impl ReleasedFault {
    /// Records the fault, and returns the number of its event. `ends` is the fault whose duration is over, if any.
    pub(crate) fn record(&self, ends: Option<FactId>, effects: &mut Effects) -> FactId {
        match self {
            ReleasedFault::Plain(fault) => {
                effects.set_cause(ends.unwrap_or(FactId::START));
                let fact = effects.fact(Fact::Fault { fault: Arc::clone(fault) });
                effects.set_cause(fact);
                fact
            }
            ReleasedFault::Noted(text, fault) => {
                let note = effects.fact(Fact::Note { text: Arc::clone(text) });
                let event = InfrastructureEvent::Fault { fault: Arc::clone(fault) };
                effects.because(note, |effects| effects.infrastructure_event(event));
                note
            }
        }
    }
}

/// Records a note by the author of the scenario.
pub(crate) fn record_note(text: &Arc<str>, effects: &mut Effects) {
    effects.fact(Fact::Note { text: Arc::clone(text) });
}

impl FaultLog {
    /// Learns a fault from its fact alone, for programs that pass facts without a view of the run.
    pub(crate) fn learn(&mut self, record: &FactRecord) {
        if let Fact::Fault { fault } = &record.fact {
            let (released, ends) =
                (ReleasedFault::Plain(Arc::clone(fault)), self.get(record.cause).map(|of| of.id));
            self.add(AppliedFault {
                id: record.id,
                time: record.time,
                kind: released.kind(),
                ends,
                entry: None,
                released,
            });
        }
    }

    /// The event that a fact records.
    #[inline]
    #[must_use]
    pub fn event<'a>(&'a self, record: &'a FactRecord) -> EventRecord<'a> {
        let FactRecord { id, time, cause, commit, fact } = record;
        let event = match (is_fault_or_note(fact).then(|| self.get(*id)).flatten(), fact) {
            (Some(fault), _) => Event::Fault(&fault.kind),
            (None, Fact::Note { text }) => Event::Note(text),
            (None, fact) => Event::Core(fact),
        };
        Record { id: *id, time: *time, cause: *cause, commit: *commit, fact: event }
    }
}

/// True for the facts that are no [`Event::Core`].
#[inline]
#[must_use]
pub fn is_fault_or_note(fact: &Fact) -> bool {
    matches!(fact, Fact::Fault { .. } | Fact::Note { .. })
}

/// The event that an extended fact records. None for a fault, whose event is the note before it.
pub fn event_of(record: &ExtendedRecord) -> Option<EventRecord<'_>> {
    let event = match &record.fact {
        ExtendedFact::Infrastructure { event } => match *event {
            InfrastructureEvent::Fault { .. } => return None,
            InfrastructureEvent::DiskNotFull { host } => Event::DiskNotFull { host },
            InfrastructureEvent::NoSpace { task, host } => Event::NoSpace { task, host },
            InfrastructureEvent::LogTorn { host, is_repairable } => Event::LogTorn { host, is_repairable },
            InfrastructureEvent::LogRepaired { host } => Event::LogRepaired { host },
            InfrastructureEvent::TokenExpired { task, host, issued, expired } => {
                Event::TokenExpired { task, host, issued, expired }
            }
            InfrastructureEvent::DataPathPort { host, port } => Event::DataPathPort { host, port },
        },
        ExtendedFact::Proxy(fact) => Event::Proxy(fact),
        ExtendedFact::OutOfMemory { kill } => Event::OutOfMemory(kill),
        ExtendedFact::MemoryInUse { share } => Event::MemoryInUse(share),
        ExtendedFact::Need { event } => Event::Need(event),
        ExtendedFact::Data(fact) => Event::Data(fact),
        ExtendedFact::Standalone(fact) => Event::Standalone(fact),
    };
    Some(Record { id: record.id, time: record.time, cause: record.cause, commit: record.commit, fact: event })
}

/// A fault that was applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultRecord {
    /// The fact that records it.
    pub id: FactId,
    /// When it was applied.
    pub time: SimTime,
    /// Its kind and its targets.
    pub fault: Arc<Fault>,
}

impl FaultRecord {
    pub(crate) fn of(record: &FactRecord) -> Option<Self> {
        let Fact::Fault { fault } = &record.fact else { return None };
        Some(FaultRecord { id: record.id, time: record.time, fault: Arc::clone(fault) })
    }
}

/// Lookups for the faults of the enum [`Fault`]. [`ObjectIndex::extended_fault`] has the other faults.
impl Origins {
    /// The fault that a fact leads back to, if any. This is the nearest one: the repair, if a fault caused a repair.
    #[must_use]
    pub fn fault_record(&self, fact: FactId) -> Option<&FaultRecord> {
        let index = self.released.binary_search_by_key(&self.nearest_fault(fact)?, |record| record.id);
        self.released.get(index.ok()?)
    }

    /// The fault that did the damage: the given one or, if that is a repair, the last fault before it that
    /// hit its hosts.
    #[must_use]
    pub fn damage(&self, fault_record: &FaultRecord) -> Option<&FaultRecord> {
        let before = self.released.partition_point(|earlier| earlier.id < fault_record.id);
        let fault = FaultKind::from(&*fault_record.fault);
        match fault.is_repair() {
            true => self.released[..before].iter().rfind(|earlier| fault.undoes(&(&*earlier.fault).into())),
            false => self.released.get(before),
        }
    }

    /// All faults, in order.
    #[must_use]
    pub fn fault_records(&self) -> &[FaultRecord] {
        &self.released
    }
}

impl ObjectIndex {
    /// The extended fault for which a note stands, if the fact is such a note.
    #[must_use]
    pub fn extended_fault(&self, note: FactId) -> Option<&ExtendedFault> {
        noted(self.faults.get(note)?)
    }

    /// All extended faults in order, each with its note and its time.
    pub fn extended_faults(&self) -> impl Iterator<Item = (FactId, SimTime, &ExtendedFault)> {
        self.faults.all().iter().filter_map(|fault| Some((fault.id, fault.time, noted(fault)?)))
    }
}

fn noted(fault: &AppliedFault) -> Option<&ExtendedFault> {
    if let ReleasedFault::Noted(_, fault) = &fault.released { Some(fault) } else { None }
}

impl Names {
    /// A fault in words: `crash of worker-2`.
    #[must_use]
    pub fn fault(&self, fault: &Fault) -> String {
        self.fault_name(&fault.into())
    }

    /// A fault in words, with `target` for its hosts, its task or its link (`between az1 and [az2, az3]`), so that one
    /// description can stand for several faults.
    #[must_use]
    pub fn fault_on(&self, fault: &Fault, target: &str) -> String {
        self.fault_name_on(&fault.into(), target)
    }
}
