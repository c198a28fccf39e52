//! `swarm-sim plan`: what a deployment of a stack will do, before it is done.
mod checkout;
mod commit;
mod git;
mod older;
mod past;
mod sarif;

use std::path::Path;
use std::time::SystemTime;

use dumps::Dump;
use from_stack::error::PlanError;
use from_stack::inputs::{Neighbour, Question, Target};
use indicatif::ProgressBar;
use plans::findings::ScenarioFile;
use plans::{Acceptance, Inputs, Level, Plan, PlanOptions, PlanSet, Verdict};
use stacks::{Client, StackFile};

use self::older::Older;
use super::fix;
use super::import::read_dump;
use super::scenario_folder::ScenarioFolder;
use crate::arguments::{FailOn, PlanArguments, PlanFormat};
use crate::failure::{CliError, catch_bug};
use crate::files::{Content, InputPaths, Transaction, check_folder};
use crate::source::{LoadedStack, Loader, ServiceNames, names, read_files, refusal};
use crate::{ExitStatus, output, progress};

/// The last line of a comment that a job need not post.
const UNCHANGED_MARK: &str = "<!-- swarm-sim unchanged -->\n";

pub(crate) fn run(arguments: &PlanArguments) -> Result<ExitStatus, CliError> {
    let named = names::stacks(&arguments.stacks.compose_file, &arguments.files, arguments.stack.as_deref())?;
    if named.len() > 1 && !arguments.load.is_empty() {
        return Err(CliError::refused("--load names a service of one stack", "plan that stack alone"));
    }
    fix::check(named.iter().flat_map(|stack| &stack.files).filter(|_| arguments.fix))?;
    arguments.scenarios.iter().try_for_each(|folder| check_folder(folder, "the scenarios"))?;
    let mut older = Older::of(&arguments.was, arguments.stacks.render.as_deref(), named.len())?;
    let mut loader =
        Loader::new(&arguments.stacks, &named, &[&arguments.was[..], &arguments.cluster].concat())?;
    loader.has_earlier_release = !arguments.was.is_empty() || !arguments.cluster.is_empty();
    let sources = named.iter().map(|stack| read_files(&stack.files)).collect::<Result<Vec<_>, _>>()?;
    // The old side comes first, so that it does not find what the rendering of the new one leaves in ignored files.
    let old_sides =
        named.iter().zip(&sources).map(|(stack, new)| older.read(&stack.files, new, &loader.env_files));
    let old_sides = old_sides.collect::<Result<Vec<_>, _>>()?;
    // This removes its temporary files before the runs, which can take long.
    drop(older);
    let inputs = InputPaths::new(named.iter().flat_map(|stack| &stack.files));
    let mut stacks = loader.stacks(named, sources)?;
    let files: Vec<Vec<StackFile>> = stacks.iter().map(|stack| stack.files.clone()).collect();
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
    options.inputs.cluster = Some(from_stack::inputs::stated::ClusterFlags {
        resolve_image: arguments.resolve_image,
        ..arguments.stacks.nodes.flags()
    });
    if dump.is_some() {
        options.inputs.stored_dump_key = super::dump::key::stored()?.map(dumps::secrets::Secret::new);
    }
    options.writes_scenarios = arguments.scenarios.is_some();
    options.omits_details = arguments.format == PlanFormat::Text && !arguments.details;
    options.images.clone_from(&loader.images);
    if stacks.iter().any(|stack| stack.is_guessed) || stacks.len() > 1 {
        let read =
            |stack: &LoadedStack| Neighbour::read(stack.name.as_deref()?, &stack.files, &stack.client());
        let mut neighbours: Vec<Option<Neighbour>> = stacks.iter().map(read).collect();
        if let Some(dump) = &dump {
            find_in_dump(&mut stacks, &mut neighbours, dump);
        }
        options.inputs.neighbours = neighbours.into_iter().flatten().collect();
        options.inputs.skips_unchanged = stacks.len() > 1;
    }
    let clients: Vec<Client<'_>> = stacks.iter().map(LoadedStack::client).collect();
    // Finding the services takes another reading of the files.
    let names_services =
        !arguments.load.is_empty() || arguments.accept.iter().any(|kind| kind.service.is_some());
    let services_of = |stack| if names_services { ServiceNames::of(stack) } else { ServiceNames::default() };
    let services: Vec<ServiceNames> = stacks.iter().map(services_of).collect();
    let mut questions = Vec::new();
    for (((stack, services), old), client) in stacks.iter().zip(&services).zip(&old_sides).zip(&clients) {
        let mut options = options.clone();
        options.inputs.is_name_guessed = stack.is_guessed;
        options.accept = with_service_keys(&arguments.accept, std::slice::from_ref(services));
        old.describe(&mut options.inputs, &loader.variables);
        let load_by_key =
            |(name, rate): &(String, u64)| (services.key(name).unwrap_or(name).to_owned(), *rate);
        let question = Question {
            files: &stack.files,
            client,
            stack: stack.name.as_deref(),
            cluster: match &dump {
                Some(dump) => Target::Dump { dump, name: &name },
                None => crate::source::STATED_NODES,
            },
            was: &old.files,
            images: None,
            load: arguments.load.iter().map(load_by_key).collect(),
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
        let bar = progress::growing_bar("runs of the deployment");
        let mut report = guarded(&bar, || {
            progress::metered(&bar, |meter| plans::plan::metered_plan(&question, &options, meter))
        })?;
        report.fails_from = failing_level(arguments.fail_on);
        report.offers_fix =
            !arguments.fix && arguments.stacks.render.is_none() && fix::can_edit(before, &files_of_all);
        old.qualify(&mut report);
        is_untouched &= old.is_untouched(question.files, &report);
        reports.push(report);
    }
    let set = PlanSet::new(reports);
    set.check_services(&with_service_keys(&arguments.accept, &services)).map_err(refusal)?;
    let mut outputs = Transaction::default();
    if let Some(path) = &arguments.scenarios {
        let all = set.reports.iter().flat_map(Plan::scenarios);
        let files: Vec<_> = all.map(|file| (&*file.name, &*file.text)).collect();
        outputs = ScenarioFolder { path, inputs, mark: ScenarioFile::MARK, content: Content::Public }
            .stage(&files)?;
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
    Ok(if fails(&set, arguments.fail_on) { ExitStatus::Failed } else { ExitStatus::Passed })
}

/// Names the service of each acceptance as the files do, if one of the stacks has it.
pub(super) fn with_service_keys(accepted: &[Acceptance], stacks: &[ServiceNames]) -> Vec<Acceptance> {
    let mut accepted = accepted.to_vec();
    for service in accepted.iter_mut().filter_map(|kind| kind.service.as_mut()) {
        if let Some(key) = stacks.iter().find_map(|names| names.key(service)) {
            key.clone_into(service);
        }
    }
    accepted
}

/// Gives stacks that are named after their files the names under which a cluster runs them.
fn find_in_dump(stacks: &mut [LoadedStack], neighbours: &mut [Option<Neighbour>], dump: &Dump) {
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

/// The lowest level at which a pre-existing finding decides the exit code.
fn failing_level(fail_on: FailOn) -> Option<Level> {
    match fail_on {
        FailOn::New | FailOn::Never | FailOn::Change => None,
        FailOn::Warning => Some(Level::Warning),
        FailOn::Problem => Some(Level::Problem),
    }
}
