//! The spans of a run in which nothing new happens.
use std::ops::Range;

use crate::kernel::{SimDuration, SimTime, SortedMap};
use crate::metrics::ObjectIndex;
use crate::model::{AppliedFault, Fact, FactId, FactRecord, Fault, NeedFact, Place};

/// All facts remain for this long before and after something new, and before the end.
const MARGIN: SimDuration = SimDuration::from_secs(300);

/// The quiet spans, in order.
pub(super) struct QuietSpans(Vec<Range<SimTime>>);

impl QuietSpans {
    pub(super) fn of(facts: &[FactRecord], objects: &ObjectIndex, now: SimTime) -> Self {
        let mut changes_of_needs = changes_of_needs(facts, objects).into_iter().peekable();
        let (mut spans, mut latest, mut barriers) = (Vec::new(), SimTime::ZERO, Barriers::default());
        let mut end_span = |news: SimTime, barriers: &Barriers| {
            let start = std::mem::replace(&mut latest, news) + MARGIN;
            if barriers.0.is_empty() && start + MARGIN < news {
                spans.push(start..SimTime::from_nanos(news.as_nanos() - MARGIN.as_nanos()));
            }
        };
        for record in facts.iter().filter(|record| is_news(&record.fact)) {
            while let Some(time) = changes_of_needs.next_if(|time| *time <= record.time) {
                end_span(time, &barriers);
            }
            end_span(record.time, &barriers);
            if let Some(fault) = objects.faults.get(record.id) {
                barriers.learn(fault);
            }
        }
        changes_of_needs.chain([now]).for_each(|time| end_span(time, &barriers));
        QuietSpans(spans)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The span that a time is in.
    pub(super) fn at(&self, time: SimTime) -> Option<&Range<SimTime>> {
        self.0.get(self.0.partition_point(|span| span.end <= time)).filter(|span| span.start <= time)
    }

    /// The start of the span that both times are in.
    pub(super) fn around(&self, first: SimTime, last: SimTime) -> Option<SimTime> {
        self.at(first).filter(|span| span.contains(&last)).map(|span| span.start)
    }
}

fn is_news(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::Fault { .. }
            | Fact::Note { .. }
            | Fact::Command { .. }
            | Fact::Traffic { .. }
            | Fact::Leadership { .. }
            | Fact::NodeStatus { .. }
            | Fact::ServiceUpdateStatus { .. }
    )
}

/// When a service began or ceased to lack a need.
fn changes_of_needs(facts: &[FactRecord], objects: &ObjectIndex) -> Vec<SimTime> {
    let (mut lacks, mut changes) = (SortedMap::new(), Vec::new());
    for record in facts {
        if let Fact::Need(event) = &record.fact
            && let Some(service) = objects.task(event.task()).and_then(|task| task.service)
        {
            let is_missing = matches!(event, NeedFact::Missing(_));
            if lacks.insert(service, is_missing) != Some(is_missing) {
                changes.push(record.time);
            }
        }
    }
    changes
}

/// The cuts and closed ports that may be in force. Whether one is to blame for a lost request depends on where each task
/// has run, so no span is quiet meanwhile.
#[derive(Default)]
struct Barriers(Vec<(FactId, (Place, Place, bool))>);

impl Barriers {
    fn learn(&mut self, fault: &AppliedFault) {
        let Some(link) = fault.kind.link() else { return };
        if matches!(*fault.kind, Fault::Cut { .. } | Fault::Block { .. }) {
            self.0.push((fault.id, link));
        } else if fault.kind.is_repair() {
            // The end of a fault with a duration leaves the others in force.
            let ended = fault.ends.filter(|ended| self.0.iter().any(|(id, _)| id == ended));
            self.0.retain(|(id, other)| *other != link || ended.is_some_and(|ended| ended != *id));
        }
    }
}
