//! Compares runs on a real engine with the simulation, step by step: commands with their output, answers of the Engine
//! API, names, and files in volumes. `data/proxy/stacks.md` states the rules.
mod containers;
mod objects;
mod outputs;
mod programs;
mod recording;
mod redeployment;
mod replay;

use std::fmt::Write as _;
use std::path::PathBuf;

use reports::Table;
use serde_json::Value;

use self::recording::StackRecording;
use self::redeployment::Redeployment;
use crate::recordings::{self, RecordedLine, RecordingError};

/// The result of one recorded run.
#[derive(Clone, Debug)]
pub struct StackRun {
    /// Its case.
    pub case: String,
    /// Its variant; may be empty.
    pub variant: String,
    /// Each step that has a result, in a few words and with its verdict.
    pub steps: Vec<(String, StepVerdict)>,
}

/// Whether the simulation gives the recorded result of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepVerdict {
    /// The simulation agrees with the recording.
    Agrees,
    /// The simulation differs from the recording. The text has both results.
    Differs(String),
    /// The simulation has no such result, for this reason.
    NotCompared(String),
}

impl From<Result<(), String>> for StepVerdict {
    fn from(result: Result<(), String>) -> Self {
        result.map_or_else(StepVerdict::Differs, |()| StepVerdict::Agrees)
    }
}

impl StackRun {
    /// True if steps were compared, and none of them differs.
    #[must_use]
    pub fn agrees(&self) -> bool {
        let differs = |(_, verdict): &(String, StepVerdict)| matches!(verdict, StepVerdict::Differs(_));
        self.compared() > 0 && !self.steps.iter().any(differs)
    }

    /// The number of steps that were compared.
    #[must_use]
    pub fn compared(&self) -> usize {
        self.steps.iter().filter(|(_, verdict)| !matches!(verdict, StepVerdict::NotCompared(_))).count()
    }
}

/// True if a line of a recording is a run of this kind.
pub(super) fn is_run(line: &Value) -> bool {
    line.get("steps").is_some()
}

/// Replays a recorded run.
pub(super) fn compare_run(line: &RecordedLine) -> Result<StackRun, RecordingError> {
    let recording: StackRecording = line.parse()?;
    let steps = replay::run(&recording).map_err(|problem| line.place.problem(&problem))?;
    Ok(StackRun { case: recording.case, variant: recording.variant, steps })
}

/// Replays the folders that have a dump and its stack file: those among the paths, and those directly in them. Also returns
/// the paths that remain to be read as lines.
pub(super) fn compare_dumps(paths: &[PathBuf]) -> Result<(Vec<StackRun>, Vec<PathBuf>), RecordingError> {
    let (mut runs, mut others) = (Vec::new(), Vec::new());
    for path in paths {
        let mut inner: Vec<PathBuf> =
            std::fs::read_dir(path).into_iter().flatten().flatten().map(|entry| entry.path()).collect();
        inner.sort();
        let before = runs.len();
        for recording in inner.iter().chain([path]).filter_map(|folder| Redeployment::in_folder(folder)) {
            let run = recording.replay();
            runs.push(run.map_err(|problem| RecordingError {
                path: recording.folder,
                line: None,
                problem,
            })?);
        }
        if runs.len() == before || inner.iter().any(|file| recordings::has_lines(file)) {
            others.push(path.clone());
        }
    }
    Ok((runs, others))
}

/// A row per run, then the steps that differ or were not compared, and the totals.
pub(super) fn text(runs: &[StackRun]) -> String {
    let mut table = Table::with_header(["case", "variant", "steps", "compared", "verdict"]).align_right(2..4);
    let mut details = String::new();
    for run in runs {
        let StackRun { case, variant, steps } = run;
        let verdict = match run.compared() {
            0 => "not compared",
            _ if run.agrees() => "agrees",
            _ => "differs",
        };
        table.row([case, variant, &steps.len().to_string(), &run.compared().to_string(), verdict]);
        let mut heading = Some(if variant.is_empty() { case.clone() } else { format!("{case}, {variant}") });
        for (step, verdict) in steps {
            let remark = match verdict {
                StepVerdict::Agrees => continue,
                StepVerdict::Differs(text) => format!("differs:\n      {}", text.replace('\n', "\n      ")),
                StepVerdict::NotCompared(reason) => format!("not compared: {reason}"),
            };
            details.extend(heading.take().map(|heading| format!("\n{heading}:\n")));
            let _ = writeln!(details, "  {step}\n    {remark}");
        }
    }
    let agreeing = runs.iter().filter(|run| run.agrees()).count();
    let compared: usize = runs.iter().map(StackRun::compared).sum();
    let steps: usize = runs.iter().map(|run| run.steps.len()).sum();
    format!(
        "{table}{details}\n{agreeing} of {} runs of stacks agree ({compared} of {steps} steps compared)\n",
        runs.len()
    )
}
