//! The kinds of harm that a run can end with.
use sim_core::kernel::{Ratio, SimTime};

/// Harm that goes on at the end of a run. It prints as one English clause.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LastingHarm {
    /// What kind of harm it is.
    pub kind: HarmKind,
    /// The name of the service, the traffic source or the site. Empty for a lost quorum.
    pub subject: String,
    pub(crate) since: SimTime,
    pub(crate) detail: Detail,
}

/// The kinds of [`LastingHarm`], the most serious first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum HarmKind {
    /// A replica lacks the data that its predecessor wrote.
    LostData,
    /// Two containers have damaged the data of a service, or still run for one replica that has data.
    TwoWriters,
    /// The managers have no quorum.
    LostQuorum,
    /// A service lacks replicas, its tasks keep failing, or its work stays undone.
    ShortOfSpec,
    /// An update or a rollback is paused or stuck.
    StuckUpdate,
    /// The last requests of a source have failed, although no service lacked replicas.
    FailingRequests,
    /// A site misses an objective that its service meets.
    MissedObjective,
}

/// What a sentence about the harm needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Detail {
    None,
    Replicas { serving: u64, desired: u64 },
    NoTask,
    KeepsFailing,
    WorkUndone,
    Damaged,
    Paused,
    Availability(Ratio),
}

impl HarmKind {
    /// Its name in JSON, such as `lost-data`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            HarmKind::LostData => "lost-data",
            HarmKind::TwoWriters => "two-writers",
            HarmKind::LostQuorum => "lost-quorum",
            HarmKind::ShortOfSpec => "short-of-spec",
            HarmKind::StuckUpdate => "stuck-update",
            HarmKind::FailingRequests => "failing-requests",
            HarmKind::MissedObjective => "missed-objective",
        }
    }
}

impl LastingHarm {
    /// A site that has only this availability.
    #[must_use]
    pub fn of_site(name: &str, availability: Ratio) -> Self {
        LastingHarm::new(HarmKind::MissedObjective, name, SimTime::ZERO, Detail::Availability(availability))
    }

    /// True if it is about work that is meant to end, for which a count of running tasks says nothing.
    #[must_use]
    pub fn is_of_work(&self) -> bool {
        self.detail == Detail::WorkUndone
    }

    /// What an expectation has seen before this time says nothing about it. Zero if the record has no time.
    #[must_use]
    pub fn since(&self) -> SimTime {
        self.since
    }

    pub(crate) fn new(kind: HarmKind, subject: &str, since: SimTime, detail: Detail) -> Self {
        LastingHarm { kind, subject: subject.to_owned(), since, detail }
    }
}
