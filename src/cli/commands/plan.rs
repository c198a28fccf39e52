//! `swarm-sim plan`: what a deployment of a stack will do, before it is done.
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::time::SystemTime;

use indicatif::ProgressBar;
use plans::{Level, PlanError, PlanOptions, PlanReport, PlanSet, Question, Target, Verdict};
use scenarios::ScenarioError;
use scenarios::known_images::ImagesFile;
use scenarios::limits::{self, Budget};
use stacks::{Client, StackFile};

use super::import::read_dump;
use crate::arguments::{FailOn, PlanArguments, PlanFormat};
use crate::failure::CliError;
use crate::files::{client_in, read_input};
use crate::source::{STANDARD, label, variables};
use crate::{ExitStatus, output, progress};

pub(crate) fn run(arguments: &PlanArguments) -> Result<ExitStatus, CliError> {
    let files = read_files(&arguments.compose_file)?;
    let was = read_files(&arguments.was)?;
    let dump = match arguments.cluster.as_slice() {
        [] => None,
        files => Some(read_dump(files)?),
    };
    let name = |path: &String| {
        Path::new(path).file_name().map_or_else(|| path.clone(), |name| name.to_string_lossy().into_owned())
    };
    let name = match arguments.cluster.as_slice() {
        [first, others @ ..] if !others.is_empty() => format!("{} and {} more", name(first), others.len()),
        files => files.iter().map(name).collect(),
    };
    let client = client(&arguments.compose_file[0]);
    let mut options = PlanOptions::default();
    options.inputs = plans::Inputs::tolerant();
    options.ties = arguments.ties.rule().unwrap_or(options.ties);
    options.images = arguments.images.as_deref().map(read_images).transpose()?;
    let question = Question {
        files: &files,
        client: &client,
        stack: arguments.stack.as_deref(),
        cluster: match &dump {
            Some(dump) => Target::Dump { dump, name: &name },
            None => Target::Nodes { managers: arguments.managers, workers: arguments.workers },
        },
        was: &was,
        images: None,
        load: arguments.load.iter().cloned().collect::<BTreeMap<String, u64>>(),
        prune: arguments.prune,
        now: Some(SystemTime::now()),
    };
    let bar = progress::bar(0, "{pos} runs of the deployment, {elapsed}");
    let set = PlanSet::new(vec![simulate(&question, &options, &bar)?]);
    match arguments.format {
        PlanFormat::Text => output::print(&set.to_text(arguments.details))?,
        PlanFormat::Markdown => output::print_plain(&set.to_markdown())?,
        PlanFormat::Json => output::print_plain(&format!("{:#}\n", set.to_json()))?,
        PlanFormat::Sarif => output::print_plain(&format!("{:#}\n", set.to_sarif()))?,
    }
    let has_failed = set.reports.iter().any(|report| fails(report, arguments.fail_on));
    Ok(if has_failed { ExitStatus::Failed } else { ExitStatus::Passed })
}

fn simulate(
    question: &Question<'_>,
    options: &PlanOptions,
    bar: &ProgressBar,
) -> Result<PlanReport, CliError> {
    let plan = || plans::plan_report(question, options, &|| bar.inc(1));
    let result = catch_unwind(AssertUnwindSafe(plan));
    bar.finish_and_clear();
    let bug = || CliError::Bug { run: "please report this with the files of the plan".to_owned() };
    result.map_err(|_| bug())?.map_err(refusal)
}

/// Why there is no plan, as an error of the command.
pub(crate) fn refusal(error: PlanError) -> CliError {
    match error {
        PlanError::Stack(mut error) => {
            let help = std::mem::take(&mut error.help);
            CliError::refused(error.to_string().trim_end(), help)
        }
        PlanError::Cluster(errors) => CliError::Scenarios(vec![errors]),
        PlanError::Refused { problem, help } => CliError::refused(problem, help),
    }
}

fn fails(report: &PlanReport, fail_on: FailOn) -> bool {
    let plan = &report.plan;
    match fail_on {
        FailOn::New => report.has_new_problem(),
        FailOn::Never => false,
        FailOn::Change => plan.changes() || plan.verdict() > Verdict::Fine,
        FailOn::Warning => plan.verdict() >= Verdict::Warning,
        FailOn::Problem => {
            plan.findings.iter().any(|finding| finding.level == Level::Problem && !finding.is_accepted)
        }
    }
}

/// A docker client as it would be here: with the environment variables of this process, and in the folder of the first file.
pub(crate) fn client(first: &str) -> Client<'static> {
    let here = std::env::current_dir().unwrap_or_default();
    let mut client = client_in(&here);
    client.variables = variables();
    if first != STANDARD {
        client.folder = client.folder_of(first);
    }
    client
}

/// Reads stack files. One of them can be standard input.
pub(crate) fn read_files(names: &[String]) -> Result<Vec<StackFile>, CliError> {
    let mut total = Budget::new(&limits::REFERENCED_FILES);
    let read = |name: &String| {
        let contents = read_input(name, &limits::STACK_FILE)?;
        total.spend(contents.len())?;
        Ok(StackFile { name: label(name).to_owned(), contents })
    };
    names.iter().map(read).collect()
}

/// The images of a scenario, or of a file that has nothing but `images`.
pub(crate) fn read_images(path: &Path) -> Result<ImagesFile, CliError> {
    let path = path.to_string_lossy();
    let (name, bytes) = (label(&path), read_input(&path, &limits::SCENARIO_FILE)?);
    let text = scenarios::text_of(&bytes, name).map_err(|errors| CliError::Scenarios(vec![errors]))?;
    // A file that is not YAML has no keys, and the parser explains its mistake.
    if scenarios::keys(text.as_bytes()).is_some_and(|keys| keys.iter().all(|key| key != "images")) {
        let help = "write them below `images:`, as in scenario files";
        return Err(CliError::refused(format!("{name} does not have the key `images`"), help));
    }
    let is_call = |error: &ScenarioError| error.at.pointer.contains("/server/calls/");
    match ImagesFile::parse(&text, name) {
        Ok(images) => Ok(images),
        Err(errors) if errors.iter().all(is_call) => {
            let problem = format!("{name}: a plan does not follow the calls between services");
            Err(CliError::refused(problem, "leave out `calls`"))
        }
        Err(errors) => Err(CliError::Scenarios(vec![errors])),
    }
}
