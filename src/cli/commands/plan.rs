//! `swarm-sim plan`: what a deployment of a stack will do, before it is done.
mod checkout;
mod commit;
mod git;
pub(crate) mod names;
mod older;
mod past;
mod render;
mod sarif;
pub(crate) mod variables;

use std::path::Path;
use std::time::SystemTime;

use indicatif::ProgressBar;
use plans::internal::ScenarioFile;
use plans::{Inputs, Neighbour, PlanError, PlanOptions, PlanReport, PlanSet, Question, Target, Verdict};
use scenarios::dump::Dump;
use scenarios::limits::{self, Budget};
use stacks::{Client, StackFile};

use self::names::NamedStack;
use self::older::Older;
use self::variables::EnvFiles;
use super::import::read_dump;
use super::{fix, scenario_folder};
use crate::arguments::{FailOn, PlanArguments, PlanFormat};
use crate::failure::{CliError, catch_bug};
use crate::files::{STANDARD, Transaction, check_folder, label, read_input};
use crate::source::{client, read_images, refusal};
use crate::{ExitStatus, output, progress};

/// The last line of a comment that a job need not post.
const UNCHANGED_MARK: &str = "<!-- swarm-sim unchanged -->\n";

pub(crate) fn run(arguments: &PlanArguments) -> Result<ExitStatus, CliError> {
    let mut stacks = names::stacks(&arguments.compose_file, &arguments.stacks, arguments.stack.as_deref())?;
    check_inputs(arguments, &stacks)?;
    fix::check(stacks.iter().flat_map(|stack| &stack.files).filter(|_| arguments.fix))?;
    arguments.scenarios.iter().try_for_each(|folder| check_folder(folder, "the scenarios"))?;
    let mut older = Older::of(&arguments.was, arguments.render.as_deref(), stacks.len())?;
    let mut files = stacks.iter().map(|stack| read_files(&stack.files)).collect::<Result<Vec<_>, _>>()?;
    let env_files = EnvFiles::read(&arguments.env_file)?;
    let variables = env_files.variables()?;
    let old_sides =
        stacks.iter().zip(&files).map(|(stack, files)| older.read(&stack.files, files, &env_files));
    let old_sides = old_sides.collect::<Result<Vec<_>, _>>()?;
    // This removes its temporary files before the runs, which can take long.
    drop(older);
    if let Some(command) = &arguments.render {
        for (NamedStack { files: names, .. }, files) in stacks.iter().zip(&mut files) {
            *files = vec![render::run(command, Path::new("."), names, &variables, &names[names.len() - 1])?];
        }
    }
    let client_of = |stack: &NamedStack| Client { variables: variables.clone(), ..client(&stack.files[0]) };
    let dump = (!arguments.cluster.is_empty()).then(|| read_dump(&arguments.cluster)).transpose()?;
    let name = |path: &String| {
        Path::new(path).file_name().map_or_else(|| path.clone(), |name| name.to_string_lossy().into_owned())
    };
    let name = match arguments.cluster.as_slice() {
        [first, others @ ..] if !others.is_empty() => format!("{} and {} more", name(first), others.len()),
        files => files.iter().map(name).collect(),
    };
    let mut options = PlanOptions::default();
    options.inputs = Inputs::tolerant();
    options.ties = arguments.ties.rule().unwrap_or(options.ties);
    options.inputs.cluster = Some(plans::internal::ClusterFlags {
        resolve_image: arguments.resolve_image,
        ..arguments.nodes.flags()
    });
    options.writes_scenarios = arguments.scenarios.is_some();
    options.omits_details = arguments.format == PlanFormat::Text && !arguments.details;
    options.accept.clone_from(&arguments.accept);
    options.images = arguments.images.as_deref().map(read_images).transpose()?;
    if stacks.iter().any(|stack| stack.is_guessed) || stacks.len() > 1 {
        let read = |(stack, files): (&NamedStack, &Vec<StackFile>)| {
            Neighbour::read(stack.name.as_deref()?, files, &client_of(stack))
        };
        let mut neighbours: Vec<Option<Neighbour>> = stacks.iter().zip(&files).map(read).collect();
        if let Some(dump) = &dump {
            find_in_dump(&mut stacks, &mut neighbours, dump);
        }
        options.inputs.neighbours = neighbours.into_iter().flatten().collect();
        options.inputs.skips_unchanged = stacks.len() > 1;
    }
    let clients: Vec<Client<'_>> = stacks.iter().map(client_of).collect();
    let mut questions = Vec::new();
    for (((stack, files), old), client) in stacks.iter().zip(&files).zip(&old_sides).zip(&clients) {
        let mut options = options.clone();
        options.inputs.is_name_guessed = stack.is_guessed;
        old.describe(&mut options.inputs, &variables);
        let question = Question {
            files,
            client,
            stack: stack.name.as_deref(),
            cluster: match &dump {
                Some(dump) => Target::Dump { dump, name: &name },
                None => crate::source::STATED_NODES,
            },
            was: &old.files,
            images: None,
            load: arguments.load.iter().cloned().collect(),
            prune: arguments.prune,
            now: Some(SystemTime::now()),
        };
        questions.push((question, options));
    }
    let fix = arguments.fix.then(|| fix::Fix::find(&questions)).transpose()?;
    let fixed = fix.as_ref().map_or(&files, |fix| &fix.files);
    let files_of_all = files.concat();
    let mut reports = Vec::new();
    let mut is_untouched = true;
    for (((question, options), files), old) in questions.into_iter().zip(fixed).zip(&old_sides) {
        let before = question.files;
        let question = Question { files, ..question };
        let bar = progress::bar(0, "{pos} runs of the deployment, {elapsed}");
        let mut report = guarded(&bar, || plans::plan_report(&question, &options, &|| bar.inc(1)))?;
        report.offers_fix =
            !arguments.fix && arguments.render.is_none() && fix::can_edit(before, &files_of_all);
        old.qualify(&mut report);
        is_untouched &= old.is_untouched(question.files, &report);
        reports.push(report);
    }
    let set = PlanSet::new(reports);
    set.check_services(&arguments.accept).map_err(refusal)?;
    let mut outputs = Transaction::default();
    if let Some(folder) = &arguments.scenarios {
        let all = set.reports.iter().flat_map(PlanReport::scenarios);
        let files: Vec<_> = all.map(|file| (&*file.name, &*file.text)).collect();
        outputs = scenario_folder::stage(folder, ("plan", ScenarioFile::MARK), &files)?;
    }
    if let Some(fix) = &fix {
        fix.commit_with(outputs)?;
        for ((report, before), after) in set.reports.iter().zip(&files).zip(fixed) {
            fix::list_unwritten(report, before, after);
        }
    } else {
        outputs.commit()?;
    }
    match arguments.format {
        PlanFormat::Text => output::print(&set.to_text(arguments.details))?,
        PlanFormat::Markdown if is_untouched => output::print_plain(&(set.to_markdown() + UNCHANGED_MARK))?,
        PlanFormat::Markdown => output::print_plain(&set.to_markdown())?,
        PlanFormat::Json => output::print_plain(&format!("{:#}\n", set.to_json()))?,
        PlanFormat::Sarif => output::print_plain(&format!("{:#}\n", sarif::of(&set, &files)))?,
    }
    let has_failed = fails(&set, arguments.fail_on);
    if has_failed
        && !set.has_new_problem()
        && (arguments.format, arguments.fail_on) == (PlanFormat::Text, FailOn::Problem)
    {
        output::print_remark(
            "The exit code is 1 for a pre-existing problem. `--fail-on new` counts only new ones.",
        );
    }
    Ok(if has_failed { ExitStatus::Failed } else { ExitStatus::Passed })
}

/// Refuses arguments that do not go together, before anything is read.
fn check_inputs(arguments: &PlanArguments, stacks: &[NamedStack]) -> Result<(), CliError> {
    if stacks.len() > 1 && !arguments.load.is_empty() {
        return Err(CliError::refused("--load names a service of one stack", "plan that stack alone"));
    }
    let mut sources = stacks.iter().flat_map(|stack| &stack.files).chain(&arguments.was);
    let is_stream =
        |name: &String| name == STANDARD || Path::new(name).metadata().is_ok_and(|data| !data.is_file());
    if arguments.render.is_some() && sources.any(is_stream) {
        return Err(CliError::refused("--render needs regular files", "give the path of the template"));
    }
    let others = [&arguments.was, &arguments.env_file, &arguments.cluster].into_iter().flatten();
    let names = stacks.iter().flat_map(|stack| &stack.files).chain(others);
    match names.filter(|name| *name == STANDARD).count() {
        0 | 1 => Ok(()),
        _ => Err(CliError::refused("only one file can come from standard input", "save the others as files")),
    }
}

/// Gives stacks that are named after their files the names under which a cluster runs them.
fn find_in_dump(stacks: &mut [NamedStack], neighbours: &mut [Option<Neighbour>], dump: &Dump) {
    let mut taken: Vec<String> = stacks.iter().filter_map(|stack| stack.name.clone()).collect();
    for (stack, neighbour) in stacks.iter_mut().zip(neighbours).filter(|(stack, _)| stack.is_guessed) {
        if let Some(name) = neighbour.as_mut().and_then(|neighbour| neighbour.rename_as_in(dump, &taken)) {
            taken.push(name.clone());
            stack.name = Some(name);
        }
    }
}

/// Makes plans, and then removes their progress bar. A panic becomes an error.
pub(super) fn guarded<R>(
    bar: &ProgressBar,
    plan: impl FnOnce() -> Result<R, PlanError>,
) -> Result<R, CliError> {
    let result = catch_bug("the files of the plan", plan);
    bar.finish_and_clear();
    result?.map_err(refusal)
}

fn fails(set: &PlanSet, fail_on: FailOn) -> bool {
    match fail_on {
        FailOn::New => set.has_new_problem(),
        FailOn::Never => false,
        FailOn::Change => set.verdict() > Verdict::Unchanged,
        FailOn::Warning => set.verdict() >= Verdict::Warning,
        FailOn::Problem => set.verdict() == Verdict::Problem,
    }
}

/// Reads stack files. One of them can be standard input.
pub(crate) fn read_files(names: &[String]) -> Result<Vec<StackFile>, CliError> {
    let mut total = Budget::new(&limits::REFERENCED_FILES);
    let read = |name: &String| {
        let contents = read_input(name, &limits::STACK_FILE)?;
        crate::source::check_not_pasted(label(name), &contents)?;
        total.spend(contents.len())?;
        Ok(StackFile { name: label(name).to_owned(), contents })
    };
    names.iter().map(read).collect()
}
