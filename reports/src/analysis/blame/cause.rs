//! The blame for an effect, together with what the runs without it show.
use sim_core::Recording;
use sim_core::metrics::counterfactual::Counterfactual;

use super::{Blame, Checked, Delay, Evidence, Flaw, Harm, HarmKind, Measure, Selection, checked_harms};
use crate::analysis::fault_groups::FaultIndex;

/// What the figures of an experiment count.
#[derive(Clone, Copy)]
pub(crate) enum Unit {
    Requests(Measure),
    MillisecondsDown,
    /// 1 if data is missing or damaged, else 0. For data that cannot be recovered, only such data counts.
    DataLost {
        is_permanent: bool,
    },
    /// 1 if data is left behind at a certain time, else 0.
    DataLeft,
}

impl Unit {
    pub(crate) fn of(harm: &Harm) -> Self {
        match harm.kind {
            HarmKind::Outages(_) | HarmKind::FailedStart(_) => Unit::MillisecondsDown,
            HarmKind::Move(_) => Unit::DataLeft,
            HarmKind::Data { is_permanent, .. } => Unit::DataLost { is_permanent },
        }
    }
}

/// How far a cause is established.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Proof {
    /// Further runs confirm it, or the scenario has nothing else that could be the cause.
    Proven,
    /// The runs that could tell were not made.
    Unchecked,
    /// No run has shown a cause.
    NotFound,
}

/// The blame for an effect.
#[derive(Clone, Copy)]
pub(crate) struct Cause<'a> {
    pub(crate) blame: Blame,
    /// The amount of the effect, and what other runs show. None if no run was asked for.
    pub(crate) checked: Option<Checked>,
    pub(crate) unit: Unit,
    pub(crate) recording: &'a Recording,
    pub(crate) faults: &'a FaultIndex,
}

/// What is blamed for some harm, and what further runs show about that.
#[derive(Clone, Copy)]
pub(crate) struct Attribution {
    pub(crate) blame: Blame,
    /// None if no run was asked for.
    pub(crate) checked: Option<Checked>,
    pub(crate) unit: Unit,
}

impl Attribution {
    pub(crate) fn cause<'a>(self, recording: &'a Recording, faults: &'a FaultIndex) -> Cause<'a> {
        Cause { blame: self.blame, checked: self.checked, unit: self.unit, recording, faults }
    }

    fn evidence(self) -> Option<Evidence> {
        self.checked.map(|checked| checked.evidence)
    }

    pub(crate) fn proof(self) -> Proof {
        match self.evidence() {
            None | Some(Evidence::Unchecked) => Proof::Unchecked,
            Some(Evidence::Refuted { .. } | Evidence::Shifts { is_cause: false, .. }) => Proof::NotFound,
            Some(_) if self.blame == Blame::default() || self.blame.flaw == Some(Flaw::Unproven) => {
                Proof::NotFound
            }
            Some(_) => Proof::Proven,
        }
    }

    /// True if the experiments only show that the harm comes from the set-up, and no flaw of that is known.
    pub(crate) fn is_only_setup(self) -> bool {
        self.blame.flaw.is_none()
            && matches!(self.evidence(), Some(Evidence::Evident | Evidence::Inherent { .. }))
    }

    /// True if the harm comes without any fault or later change.
    pub(crate) fn is_inherent(self) -> bool {
        self.blame.flaw == Some(Flaw::Setup)
            || matches!(
                self.evidence(),
                Some(Evidence::Evident | Evidence::Inherent { .. } | Evidence::Recurs { .. })
            )
    }

    /// True for a slow period.
    pub(crate) fn is_about_latency(self) -> bool {
        matches!(self.unit, Unit::Requests(Measure::SlowerThan(_)))
    }
}

impl<'a> Cause<'a> {
    pub(crate) fn of_harm(
        harm: &Harm,
        checked: Option<Checked>,
        recording: &'a Recording,
        faults: &'a FaultIndex,
    ) -> Self {
        Cause { blame: harm.blame, checked, unit: Unit::of(harm), recording, faults }
    }

    pub(crate) fn of_delay(delay: &Delay, recording: &'a Recording, faults: &'a FaultIndex) -> Self {
        let unit = Unit::Requests(delay.requests.measure);
        Cause { blame: delay.blame, checked: delay.checked, unit, recording, faults }
    }

    pub(crate) fn evidence(&self) -> Option<Evidence> {
        self.checked.map(|checked| checked.evidence)
    }

    pub(crate) fn proof(&self) -> Proof {
        self.attribution().proof()
    }

    /// What it says, apart from its run.
    pub(crate) fn attribution(&self) -> Attribution {
        Attribution { blame: self.blame, checked: self.checked, unit: self.unit }
    }

    /// True if a run without retries has shown that they do most of the harm.
    pub(crate) fn is_retry_storm(&self) -> bool {
        self.checked.is_some_and(|checked| checked.without_retries.is_some())
    }
}

/// The outages and losses of data that a report lists, with what other runs show. Empty unless the causes of the run are checked.
pub(crate) fn listed_harms(recording: &Recording) -> Vec<(Harm, Option<Checked>)> {
    Counterfactual::all(recording).map(|_| checked_harms(recording, Selection::Listed).0).unwrap_or_default()
}
