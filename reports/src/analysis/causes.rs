//! The walk along the chains of causes, which gives each fact the reason that the story and `why` name.
//!
//! The *trigger* of a fact is its nearest cause of a kind that readers accept as a reason. It is also the *reason*, unless
//! `rules` finds it incidental. Where `rules` or the blame know a command or fault outside the chain, that is both.
mod late;
mod postponed;
mod replacements;
mod rules;

use std::iter::successors;
use std::sync::OnceLock;

use sim_core::Recording;
use sim_core::model::{ContainerEvent, Fact, FactId, FactRecord};

pub(crate) use self::late::{is_heartbeat_timeout, late_effect};
use self::postponed::PostponedReplacements;
use self::replacements::Replacements;
use crate::analysis::blame::{Blames, Flaw};
use crate::analysis::fact_kinds::kind_of;

/// The triggers and reasons of the facts of a run.
pub(crate) struct Causes<'a> {
    pub(crate) recording: &'a Recording,
    pub(crate) replacements: Replacements,
    postponed: PostponedReplacements,
    /// One for each kept fact, in their order.
    links: OnceLock<Vec<Link>>,
}

/// Where the walk leads from one fact.
#[derive(Clone, Copy)]
struct Link {
    trigger: Option<FactId>,
    /// False if the chain of causes tells another story.
    follows_chain: bool,
    /// True if the fact is the trigger of what it causes. Otherwise it passes on its own.
    is_notable: bool,
}

impl<'a> Causes<'a> {
    pub(crate) fn of(recording: &'a Recording) -> Self {
        let replacements = Replacements::of(recording);
        let postponed = PostponedReplacements::of(recording, &replacements);
        Causes { recording, replacements, postponed, links: OnceLock::new() }
    }

    /// The reason of a fact, the reason of that, and so on.
    pub(crate) fn reasons(&self, record: &FactRecord) -> impl Iterator<Item = &'a FactRecord> {
        successors(self.reason(record), |reason| self.reason(reason))
    }

    /// The fact that explains another one, if any does.
    pub(crate) fn reason(&self, record: &FactRecord) -> Option<&'a FactRecord> {
        let link = self.link(record)?;
        let trigger = link.trigger?;
        if link.follows_chain && rules::is_incidental(record, trigger, self.recording) {
            return None;
        }
        self.recording.fact(trigger)
    }

    /// The trigger of a fact, the trigger of that, and so on.
    pub(crate) fn triggers(&self, record: &FactRecord) -> impl Iterator<Item = &'a FactRecord> {
        let trigger_of = |record: &FactRecord| self.recording.fact(self.link(record)?.trigger?);
        successors(trigger_of(record), move |trigger| trigger_of(trigger))
    }

    /// Every step of the chain of a fact, nearest first. A postponed replacement leads to the loss of its node.
    pub(crate) fn steps(&self, record: &FactRecord) -> impl Iterator<Item = &'a FactRecord> {
        let cause_of = |record: &FactRecord| {
            self.recording.fact(self.postponed.cause(record)).filter(|cause| cause.id != record.id)
        };
        successors(cause_of(record), move |record| cause_of(record)).filter(|cause| cause.id.0 > 0)
    }

    /// False if the reason of a fact is not to be found among its [`steps`](Self::steps).
    pub(crate) fn follows_chain(&self, record: &FactRecord) -> bool {
        self.link(record).is_none_or(|link| link.follows_chain)
    }

    fn link(&self, record: &FactRecord) -> Option<Link> {
        Some(self.links.get_or_init(|| self.walk())[self.recording.place(record.id)?])
    }

    /// Causes come before their effects, so one pass links all facts.
    fn walk(&self) -> Vec<Link> {
        let recording = self.recording;
        let blames = Blames::of(recording);
        let mut links = Vec::with_capacity(recording.facts.len());
        for record in &recording.facts {
            let (trigger, follows_chain) = if record.fact.is_detail() {
                (None, false)
            } else if let Some(fault) = rules::underlying_fault(record, recording) {
                (Some(fault), false)
            } else if let Some(blame) = blames.apart_from_chain(record.id) {
                (blame.entry.filter(|entry| *entry < record.id && blame.flaw != Some(Flaw::Unproven)), false)
            } else {
                (self.trigger_in_chain(record, &links), true)
            };
            links.push(Link {
                trigger,
                follows_chain,
                is_notable: kind_of(record, &recording.census).is_reason(),
            });
        }
        links
    }

    fn trigger_in_chain(&self, record: &FactRecord, earlier: &[Link]) -> Option<FactId> {
        let cause = self.postponed.cause(record);
        let link = earlier.get(self.recording.place(cause)?)?;
        let trigger = if link.is_notable { cause } else { link.trigger? };
        Some(rules::skipped_end(record, trigger, self.recording, &self.replacements).unwrap_or(trigger))
    }
}

/// True if a container has exited, or was lost with its host.
pub(crate) fn ends_container(fact: &Fact) -> bool {
    matches!(fact, Fact::Container { event: ContainerEvent::Exited { .. } | ContainerEvent::Lost, .. })
}
