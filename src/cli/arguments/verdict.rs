//! The flags that say what fails a run besides its expectations.
use clap::{Args, ValueEnum};
use reports::analysis::verdict_notes::Gates;

#[derive(Args, Clone, Copy, Debug, Default)]
pub(crate) struct VerdictArguments {
    /// Fail if an input had no effect, or an expectation passed without evidence. This is the default of a test
    #[arg(long)]
    pub(crate) strict: bool,
    /// Only list what was not tested
    #[arg(long, conflicts_with = "strict")]
    no_strict: bool,
    /// What fails a run [default: harm in a test, and otherwise expectations]
    #[arg(long, value_name = "WHAT", value_enum)]
    fail_on: Option<RunFailOn>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum RunFailOn {
    /// A failed expectation, and harm that goes on at the end of a run and that no expectation names
    Harm,
    /// Only a failed expectation
    Expectations,
}

/// What a command is run for. It decides the gates that no flag sets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RunPurpose {
    Test,
    /// The test of an objective in a generated year, in which the user can name no harm.
    TestOfYear,
    Exploration,
}

impl RunPurpose {
    /// The purpose of `run` and `sweep`. `has_other_end` is true with `--until`.
    pub(crate) fn of(has_expectations: bool, kind: InputKind, has_other_end: bool) -> Self {
        match kind {
            _ if has_other_end => RunPurpose::Exploration,
            InputKind::FirstDeployment => RunPurpose::Test,
            InputKind::Scenario if has_expectations => RunPurpose::Test,
            InputKind::GeneratedYear if has_expectations => RunPurpose::TestOfYear,
            InputKind::Scenario | InputKind::GeneratedYear => RunPurpose::Exploration,
        }
    }
}

/// Where the scenario of a run comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum InputKind {
    Scenario,
    FirstDeployment,
    GeneratedYear,
}

impl InputKind {
    pub(crate) fn of(is_stack: bool, is_year: bool) -> Self {
        match (is_stack, is_year) {
            (_, true) => InputKind::GeneratedYear,
            (true, false) => InputKind::FirstDeployment,
            (false, false) => InputKind::Scenario,
        }
    }
}

impl VerdictArguments {
    pub(crate) fn gates(self, purpose: RunPurpose) -> Gates {
        Gates {
            untested: self.strict || !self.no_strict && purpose != RunPurpose::Exploration,
            harm: self.fail_on.map_or(purpose == RunPurpose::Test, |fail_on| fail_on == RunFailOn::Harm),
        }
    }
}
