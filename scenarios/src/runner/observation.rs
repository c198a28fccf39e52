//! What an expectation sees at one instant: true, false, or nothing that could tell.
use reports::locale::Locale;

use super::text;
use crate::Bounds;
use crate::declared::Reason;
use crate::expect::UnmetGroup;
use crate::words::{Words, words};

/// The value of a condition, or of all conditions of an expectation together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Truth {
    True,
    False,
    /// There was nothing to observe. The verdict takes it for `counts_as`: no request has failed if none was sent.
    WithoutEvidence {
        counts_as: bool,
        reason: Box<Reason>,
    },
}

impl Truth {
    fn of(holds: bool) -> Self {
        if holds { Truth::True } else { Truth::False }
    }

    pub(super) fn holds(&self) -> bool {
        matches!(self, Truth::True | Truth::WithoutEvidence { counts_as: true, .. })
    }

    /// The conjunction of three-valued logic: one condition that was seen to be false decides it.
    fn and(self, other: Truth) -> Truth {
        let counts_as = self.holds() && other.holds();
        match (self, other) {
            (Truth::False, _) | (_, Truth::False) => Truth::False,
            (Truth::WithoutEvidence { reason, .. }, _) | (_, Truth::WithoutEvidence { reason, .. }) => {
                Truth::WithoutEvidence { counts_as, reason }
            }
            (Truth::True, Truth::True) => Truth::True,
        }
    }
}

/// The observation at one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Observation {
    pub(super) truth: Truth,
    /// The observed values in words: `5 tasks listed as running`.
    pub(super) seen: Words,
    /// The conditions that do not hold, in the same words. Empty if there was nothing to compare them with.
    pub(super) unmet: Vec<Words>,
    /// True if there is no result yet: the command has no answer, or its client is still waiting.
    pub(super) undecided: bool,
    /// The index of the first condition that does not hold, and the value that it saw. Extended conditions come last.
    pub(super) first_unmet: Option<(usize, String)>,
    pub(super) unmet_group: Option<UnmetGroup>,
}

impl Observation {
    /// A result that does not come from comparing conditions.
    pub(super) fn new(holds: bool, seen: Words) -> Self {
        Observation {
            truth: Truth::of(holds),
            seen,
            unmet: Vec::new(),
            undecided: false,
            first_unmet: None,
            unmet_group: None,
        }
    }

    /// The subject does not exist, so its conditions count as false.
    pub(super) fn missing(seen: Words, fix: Words) -> Self {
        Observation { truth: Check::missing(seen.clone(), fix).truth, ..Observation::new(false, seen) }
    }

    /// True if the conditions count as true.
    pub(super) fn holds(&self) -> bool {
        self.truth.holds()
    }

    /// A provisional result, for a command that has not ended.
    pub(super) fn undecided(holds: bool, seen: Words) -> Self {
        Observation { undecided: true, ..Observation::new(holds, seen) }
    }

    /// `expected no failed request, saw 131`
    pub(super) fn mismatch(&self) -> Words {
        if self.unmet.is_empty() { self.seen.clone() } else { Words::Joined("; ", self.unmet.clone()) }
    }
}

/// The result of one condition.
pub(super) struct Check {
    truth: Truth,
    seen: Words,
    /// What was expected and what was seen, if the condition does not hold.
    mismatch: Option<Words>,
    /// The value alone, if the condition does not hold.
    value: Option<String>,
    unmet_group: Option<UnmetGroup>,
}

impl Check {
    /// Compares one property, such as the `status` of a node.
    pub(super) fn property<E: Into<Words>>(
        holds: bool,
        name: Words,
        expected: impl FnOnce() -> E,
        seen: impl Into<Words>,
    ) -> Self {
        let value: Words = seen.into();
        let mismatch = (!holds).then(|| {
            words!(
                "seen-other-property",
                name = name.clone(),
                expected = expected().into(),
                value = value.clone()
            )
        });
        let unmet_value = (!holds).then(|| value.say(Locale::ENGLISH));
        Check {
            truth: Truth::of(holds),
            seen: words!("seen-property", name, value),
            mismatch,
            value: unmet_value,
            unmet_group: None,
        }
    }

    /// Compares a property that must have one value. `name` is the key of its name, and `say` puts a value into words.
    pub(super) fn equal<T: PartialEq, W: Into<Words>>(
        name: &'static str,
        wanted: T,
        seen: T,
        say: impl Fn(T) -> W,
    ) -> Self {
        Check::property(wanted == seen, words!(name), || say(wanted), say(seen))
    }

    /// Like [`Check::equal`], for a value that may be any of several.
    pub(super) fn one_of<T: PartialEq + Copy, W: Into<String>>(
        name: &'static str,
        wanted: &[T],
        seen: T,
        say: impl Fn(T) -> W,
    ) -> Self {
        Check::property(
            wanted.contains(&seen),
            words!(name),
            || text::any_state(wanted, &say),
            say(seen).into(),
        )
    }

    /// Compares a count of things. `noun` is the key of their name.
    pub(super) fn count(bounds: Bounds, noun: &'static str, count: u64) -> Self {
        let mismatch = (!bounds.contain(count))
            .then(|| words!("seen-other-count", expected = text::amount(bounds, noun), count));
        let value = mismatch.is_some().then(|| count.to_string());
        let check = Check {
            truth: Truth::of(mismatch.is_none()),
            seen: text::amount(Bounds::exactly(count), noun),
            mismatch,
            value,
            unmet_group: None,
        };
        check.without_evidence((bounds == Bounds { min: 0, max: u64::MAX }).then(allows_everything))
    }

    /// Compares a count in each group of nodes. `counts` lists them.
    pub(super) fn groups(
        bounds: Bounds,
        expected: Words,
        counts: Words,
        unmet_group: Option<UnmetGroup>,
    ) -> Self {
        let mismatch =
            unmet_group.is_some().then(|| words!("seen-other-groups", expected, counts = counts.clone()));
        let value = unmet_group.is_some().then(|| counts.say(Locale::ENGLISH));
        let check =
            Check { truth: Truth::of(mismatch.is_none()), seen: counts, mismatch, value, unmet_group };
        check.without_evidence((bounds == Bounds { min: 0, max: u64::MAX }).then(allows_everything))
    }

    /// The condition does not hold because there is nothing to compare.
    pub(super) fn missing(seen: Words, fix: Words) -> Self {
        let reason = Reason::new(seen.clone(), fix);
        Check { truth: Truth::False, mismatch: Some(seen.clone()), seen, value: None, unmet_group: None }
            .without_evidence(Some(reason))
    }

    /// Marks the result as one without evidence, if there is a reason for that.
    pub(super) fn without_evidence(self, reason: Option<Reason>) -> Self {
        let Some(reason) = reason else { return self };
        Check {
            truth: Truth::WithoutEvidence { counts_as: self.truth.holds(), reason: Box::new(reason) },
            ..self
        }
    }
}

/// The reason for bounds that no value can break.
pub(super) fn allows_everything() -> Reason {
    Reason::new(words!("untested-any-value"), words!("untested-any-value.fix"))
}

/// Combines conditions: all must hold, and the observed value of each is shown.
pub(super) fn combine(checks: impl Iterator<Item = Check>) -> Observation {
    let mut truth = Truth::True;
    let mut seen = Vec::new();
    let mut unmet = Vec::new();
    let mut first_unmet = None;
    let mut unmet_group = None;
    for (index, check) in checks.enumerate() {
        first_unmet = first_unmet.or(check.value.map(|value| (index, value)));
        unmet_group = unmet_group.or(check.unmet_group);
        truth = truth.and(check.truth);
        seen.push(check.seen);
        unmet.extend(check.mismatch);
    }
    unmet.dedup();
    Observation { truth, seen: Words::Joined(", ", seen), unmet, undecided: false, first_unmet, unmet_group }
}
