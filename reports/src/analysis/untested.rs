//! The list of what a run has not tested.

/// An input of a scenario that had no effect, an expectation that passed without evidence, or a situation that no case of a search has
/// reached. It prints as one line.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Untested {
    /// What kind of input it is.
    pub kind: UntestedKind,
    /// Its name, such as the key of an image. Empty for faults, commands and expectations.
    pub subject: String,
    /// The file that has it.
    pub file: String,
    /// Its line, counted from 1. It is 0, and the file is empty, if no single line is to blame.
    pub line: usize,
    /// What the run has recorded about it.
    pub problem: String,
    /// The likely fix.
    pub fix: String,
    /// True if the file is a base of the scenario.
    pub is_inherited: bool,
}

/// The kinds of input that a run can leave untested.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum UntestedKind {
    /// An entry of `images`.
    Image,
    /// A fault or a repair of the timeline.
    Fault,
    /// An entry of `failures`.
    FailureProcess,
    /// A docker command.
    Command,
    /// A constraint, a placement preference, or a label or the platform of a host.
    Placement,
    /// A parameter, or a reference to one.
    Parameter,
    /// A traffic source or its load curve.
    Traffic,
    /// An expectation.
    Expectation,
    /// A service that never ran in a search, or that none of its faults has hit.
    Service,
    /// A controller that never acted in a search.
    Controller,
    /// A round of maintenance that has not finished.
    Maintenance,
}

impl UntestedKind {
    pub(crate) const ALL: [Self; 11] = [
        Self::Image,
        Self::Fault,
        Self::FailureProcess,
        Self::Command,
        Self::Placement,
        Self::Parameter,
        Self::Traffic,
        Self::Expectation,
        Self::Service,
        Self::Controller,
        Self::Maintenance,
    ];

    /// Its name in JSON, such as `failure_process`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Image => "image",
            Self::Fault => "fault",
            Self::FailureProcess => "failure_process",
            Self::Command => "command",
            Self::Placement => "placement",
            Self::Parameter => "parameter",
            Self::Traffic => "traffic",
            Self::Expectation => "expectation",
            Self::Service => "service",
            Self::Controller => "controller",
            Self::Maintenance => "maintenance",
        }
    }
}

impl Untested {
    /// What was not tested, where the file declares it, and how to get it tested.
    #[must_use]
    pub fn new(
        kind: UntestedKind,
        subject: String,
        file: String,
        line: usize,
        problem: String,
        fix: String,
    ) -> Self {
        Untested { kind, subject, file, line, problem, fix, is_inherited: false }
    }
}
