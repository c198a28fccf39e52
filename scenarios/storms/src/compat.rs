//! Names of earlier versions, kept so that existing programs still compile.

/// The old name of [`StormPlan`](crate::StormPlan).
#[deprecated(note = "renamed to StormPlan")]
pub type Plan = crate::StormPlan;

/// The old name of [`StormFailure`](crate::StormFailure).
#[deprecated(note = "renamed to StormFailure")]
pub type Failure = crate::StormFailure;
