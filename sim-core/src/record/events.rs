//! The events of a recording, as one stream.
use super::Recording;
use crate::compat::events::event_of;
use crate::metrics::ObjectIndex;
use crate::model::{
    AppliedFault, ContainerEvent, Event, EventRecord, Fact, FactId, FactRecord, FaultKind, FaultLog, Setup,
};

/// What an [`ObjectIndex`] knows of faults.
pub trait Faults {
    /// All faults and repairs so far.
    fn faults(&self) -> &FaultLog;

    /// A fault in English words, as traces have it: `crash of worker-2`.
    fn fault_name(&self, fault: &FaultKind) -> String;

    /// The event that a fact records.
    #[inline]
    fn event<'a>(&'a self, record: &'a FactRecord) -> Event<'a> {
        self.faults().event(record).fact
    }

    /// The fault or repair that a fact records, if it is one.
    #[inline]
    fn fault<'a>(&'a self, record: &'a FactRecord) -> Option<&'a FaultKind> {
        if let Event::Fault(fault) = self.event(record) { Some(fault) } else { None }
    }
}

impl Faults for ObjectIndex {
    #[inline]
    fn faults(&self) -> &FaultLog {
        &self.faults
    }

    fn fault_name(&self, fault: &FaultKind) -> String {
        self.names().fault_name(fault)
    }
}

/// The events of a [`Recording`].
pub trait Events {
    /// The set-up of the run, with all that was added to it. None if a program has put the recording together itself.
    fn setup(&self) -> Option<&Setup>;

    /// All kept events, in order.
    fn events(&self) -> impl Iterator<Item = EventRecord<'_>>;

    /// The few events that have no [`Fact`]: all but [`Event::Core`], [`Event::Fault`] and [`Event::Note`].
    fn further_events(&self) -> impl Iterator<Item = EventRecord<'_>>;

    /// The nearest fault or repair in the chain of causes of a fact, which may be the fact itself.
    fn fault_behind(&self, fact: FactId) -> Option<&AppliedFault>;

    /// The event that explains a fact better than its cause does: for the end of a container, the kill by the kernel. The
    /// cause is hashed and has to be a released fact; the reason is neither.
    fn reason(&self, record: &FactRecord) -> Option<EventRecord<'_>>;
}

impl Events for Recording {
    fn setup(&self) -> Option<&Setup> {
        self.census.setup.as_deref()
    }

    fn events(&self) -> impl Iterator<Item = EventRecord<'_>> {
        let mut facts = self.facts.iter().map(|record| self.census.faults.event(record)).peekable();
        let mut further = self.further_events().peekable();
        std::iter::from_fn(move || {
            let before = further.peek().map(|next| next.id);
            facts.next_if(|fact| before.is_none_or(|before| fact.id < before)).or_else(|| further.next())
        })
    }

    fn further_events(&self) -> impl Iterator<Item = EventRecord<'_>> {
        self.extended_facts().iter().filter_map(event_of)
    }

    fn fault_behind(&self, fact: FactId) -> Option<&AppliedFault> {
        self.census.faults.get(self.origins.nearest_fault(fact)?)
    }

    fn reason(&self, record: &FactRecord) -> Option<EventRecord<'_>> {
        let Fact::Container { task, event: ContainerEvent::Exited { .. }, .. } = record.fact else {
            return None;
        };
        let further = self.extended_facts();
        let earlier = further[..further.partition_point(|event| event.id < record.id)].iter().rev();
        // No other fact comes between a kill and the end of its container (invariants/programs.rs).
        let adjacent = earlier.zip(1..).take_while(|(event, distance)| event.id.0 + distance == record.id.0);
        let is_kill = |event: &EventRecord<'_>| matches!(event.fact, Event::OutOfMemory(kill) if kill.task == task && !kill.is_child);
        adjacent.filter_map(|(event, _)| event_of(event)).find(is_kill)
    }
}
