//! Applies the advice of a plan to the stack files.
use from_stack::error::PlanError;
use from_stack::inputs::Question;
use from_stack::words::plain;
use scenarios::budget::Meter;
use stacks::StackFile;

use crate::findings::{Setting, in_words};
use crate::plan::{PlanOptions, metered_plan};

/// The most plans of one fix. Advice can uncover a finding that further advice helps against.
const ROUNDS_MAX: usize = 4;

/// The files of a stack with advice in them.
#[derive(Clone, Debug)]
pub struct FixedFiles {
    /// All files of the question in their order, edited or not.
    pub files: Vec<StackFile>,
    /// What was written.
    pub applied: Vec<AppliedAdvice>,
    /// The `version` to which the files were raised, if a key needed that.
    pub version: Option<String>,
}

/// Settings that were written for a service.
#[derive(Clone, Debug)]
pub struct AppliedAdvice {
    /// The service, as the files name it.
    pub service: String,
    /// The settings.
    pub settings: Vec<Setting>,
}

impl FixedFiles {
    /// What has changed, a line for each service. No value in them can be secret.
    #[must_use]
    pub fn lines(&self) -> Vec<String> {
        let line =
            |advice: &AppliedAdvice| format!("{}: {}", plain(&advice.service), in_words(&advice.settings));
        let version = self.version.iter().map(|version| format!("version: {version}, which these keys need"));
        self.applied.iter().map(line).chain(version).collect()
    }
}

/// The files of a question with the advice for all findings that are not accepted, as far as it can be written. Comments and
/// layout stay, and all edits were tried together. Nothing is written to disk.
///
/// # Errors
/// As for [`plan`](crate::plan).
pub fn fix(
    question: &Question<'_>,
    options: &PlanOptions,
    tick: &(dyn Fn() + Sync),
) -> Result<FixedFiles, PlanError> {
    metered_fix(question, options, Meter::of_ticks(tick))
}

/// Like [`fix`], with a total of the runs.
pub fn metered_fix(
    question: &Question<'_>,
    options: &PlanOptions,
    meter: Meter<'_>,
) -> Result<FixedFiles, PlanError> {
    let options = PlanOptions { is_for_files: true, ..options.clone() };
    let mut result = FixedFiles { files: question.files.to_vec(), applied: Vec::new(), version: None };
    for _ in 0..ROUNDS_MAX {
        let report = metered_plan(&Question { files: &result.files, ..question.clone() }, &options, meter)?;
        let Some(fixed) = report.fixed else { break };
        result.applied.extend(fixed.applied);
        result.files = fixed.files;
        result.version = fixed.version.or(result.version);
    }
    Ok(result)
}
