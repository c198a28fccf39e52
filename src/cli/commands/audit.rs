//! `swarm-sim audit`: what will hurt a cluster as it is.

use dumps::engine::LocalEngine;
use dumps::{Dump, DumpFile};
use plans::Level;
use plans::audit::{Audit, AuditOptions, AuditTarget, AuditedStack, Risk};
use rayon::iter::{IntoParallelRefIterator, ParallelIterator};
use scenarios::limits::{self, Budget};
use scenarios::unexpected::with_harm_named;
use sim_core::kernel::SortedMap;
use stacks::{Client, StackFile};
use viewer::RunSource;

use super::scenario_folder::ScenarioFolder;
use crate::arguments::{AuditArguments, AuditFailOn, AuditFormat};
use crate::failure::{CliError, catch_bug};
use crate::files::{self, Content, InputPaths, label, read_input};
use crate::source::names::{self, NamedStack};
use crate::source::{
    LoadedStack, Loader, ServiceNames, check_not_pasted, parse_dump, parse_with_engine, refusal,
};
use crate::{ExitStatus, output, parallel, progress};

/// The most rows whose runs a page has.
const RUNS_MAX: usize = 12;
/// The most bytes that they may take together.
const RUN_BYTES_MAX: usize = 16 << 20;

pub(crate) fn run(arguments: &AuditArguments) -> Result<ExitStatus, CliError> {
    let named = names::stacks(&arguments.stacks.compose_file, &arguments.files, None)?;
    let loader = Loader::new(&arguments.stacks, &named, &[])?;
    let files = read(&named)?;
    let inputs = InputPaths::new(named.iter().flat_map(|stack| &stack.files));
    let cluster = Some(arguments.stacks.nodes.flags());
    let mut options = AuditOptions { cluster, images: loader.images.clone(), ..AuditOptions::default() };
    arguments.scenarios.iter().try_for_each(|folder| files::check_folder(folder, "the scenarios"))?;
    // A template can look like anything.
    let (dump, engine) =
        if arguments.stacks.render.is_some() { None } else { dump(&files, &loader)? }.unzip();
    let stacks = if dump.is_some() { Vec::new() } else { loader.stacks(named, files)? };
    dump.iter().for_each(super::import::print_adjustments);
    // With several stacks, only the name of its stack tells one `web` from another.
    options.accept = match stacks.as_slice() {
        [stack] => super::plan::with_service_keys(&arguments.accept, &[ServiceNames::of(stack)]),
        _ => arguments.accept.clone(),
    };
    options.engine = engine.unwrap_or_default();
    let bar = progress::growing_bar("trials");
    let work = || {
        let clients: Vec<Client<'_>> = stacks.iter().map(LoadedStack::client).collect();
        let names: Vec<String> =
            stacks.iter().map(|stack| stack.name.clone().unwrap_or_else(|| stack.folder_name())).collect();
        let audited = stacks.iter().zip(&names).zip(&clients).map(|((stack, name), client)| {
            let mut audited = AuditedStack::new(name, &stack.files, client);
            audited.is_name_guessed = stack.is_guessed || stack.name.is_none();
            audited
        });
        let audited: Vec<AuditedStack<'_>> = audited.collect();
        let target = dump.as_ref().map_or(AuditTarget::Stacks(&audited), AuditTarget::Dump);
        let audit = progress::metered(&bar, |meter| plans::audit::metered_audit(target, &options, meter))?;
        let runs = if arguments.format == AuditFormat::Html { runs(&audit) } else { Vec::new() };
        Ok((audit, runs))
    };
    let result = parallel::run(arguments.jobs, &bar, || catch_bug("the files of the audit", work));
    let (audit, runs) = result?.map_err(refusal)?;
    if let Some(path) = &arguments.scenarios {
        let texts: Vec<String> = audit.risks.par_iter().map(|risk| with_harm_named(&risk.scenario)).collect();
        let files: Vec<_> =
            audit.risks.iter().zip(&texts).map(|(risk, text)| (&*risk.file_name, &**text)).collect();
        ScenarioFolder { path, inputs, mark: Audit::SCENARIO_MARK, content: Content::Public }
            .stage(&files)?
            .commit()?;
    }
    match arguments.format {
        AuditFormat::Text => output::print(&audit.to_text(arguments.details))?,
        AuditFormat::Markdown => output::print_plain(&audit.to_markdown())?,
        AuditFormat::Json => output::print_plain(&format!("{:#}\n", audit.to_json()))?,
        AuditFormat::Html => {
            crate::secrets::allow(viewer::PAGE);
            output::print_plain(&audit.to_html(&runs))?;
        }
    }
    let fails = |risk: &Risk| match arguments.fail_on {
        AuditFailOn::Warning => risk.level >= Level::Warning,
        AuditFailOn::Problem => risk.level == Level::Problem,
        AuditFailOn::Data => risk.level == Level::Problem && risk.is_of_data,
        AuditFailOn::Never => false,
    };
    Ok(if audit.risks.iter().filter(|risk| !risk.is_accepted).any(fails) {
        ExitStatus::Failed
    } else {
        ExitStatus::Passed
    })
}

/// The files of each argument.
fn read(stacks: &[NamedStack]) -> Result<Vec<Vec<StackFile>>, CliError> {
    let mut total = Budget::new(&limits::DUMP_FILES);
    let mut read = |name: &String| {
        let contents = read_input(name, &limits::DUMP_FILES)?;
        total.spend(contents.len())?;
        if !is_dump(&contents) {
            check_not_pasted(label(name), &contents)?;
            limits::STACK_FILE.check(contents.len() as u64)?;
        }
        Ok(StackFile { name: label(name).to_owned(), contents })
    };
    stacks.iter().map(|stack| stack.files.iter().map(&mut read).collect()).collect()
}

/// True for JSON that is not a stack file, and for an empty file, as a failed `swarm-sim dump` leaves it.
fn is_dump(contents: &[u8]) -> bool {
    let first = contents.iter().find(|byte| byte.is_ascii_graphic());
    first.is_none_or(|byte| *byte == b'[' || *byte == b'{' && !scenarios::is_stack_file(contents))
}

/// The dump in the files. None if they are stack files.
fn dump(files: &[Vec<StackFile>], loader: &Loader<'_>) -> Result<Option<(Dump, LocalEngine)>, CliError> {
    let (dumps, stacks): (Vec<_>, Vec<_>) = files.iter().flatten().partition(|file| is_dump(&file.contents));
    let Some(first) = dumps.first() else { return Ok(None) };
    if let Some(stack) = stacks.first() {
        let problem = format!("{} is a dump, and {} is not", first.name, stack.name);
        return Err(CliError::refused(problem, "give a dump or stack files; `swarm-sim plan` takes both"));
    }
    loader.check_without_stack(&first.name)?;
    let file = |file: &&StackFile| DumpFile { name: file.name.clone(), contents: file.contents.clone() };
    let files: Vec<DumpFile> = dumps.iter().map(file).collect();
    check_one_snapshot(&files)?;
    match parse_with_engine(&files)? {
        (dump, engine) if dump.nodes.is_empty() => Ok(Some((parse_dump(&files)?, engine))),
        both => Ok(Some(both)),
    }
}

/// Refuses files that are not parts of one dump: two whole ones, or two with the same service.
pub(super) fn check_one_snapshot(files: &[DumpFile]) -> Result<(), CliError> {
    let refusal = |one: &str, other: &str| {
        let problem = format!("{one} and {other} are two dumps, not parts of one");
        Err(CliError::refused(problem, "give each of them alone"))
    };
    let mut whole = files.iter().filter(|file| from_stack::dump::is_concealed(&file.contents));
    if let (Some(one), Some(other)) = (whole.next(), whole.next()) {
        return refusal(&one.name, &other.name);
    }
    let mut owners = SortedMap::new();
    for file in files.iter().filter(|_| files.len() > 1) {
        // A part with tasks or networks only is not a dump by itself.
        let Ok(part) = Dump::read(std::slice::from_ref(file)) else { continue };
        for service in part.services {
            if let Some(owner) = owners.insert(service.spec.name, &file.name) {
                return refusal(owner, &file.name);
            }
        }
    }
    Ok(())
}

/// The page of the run of each of the first rows, as long as there is room.
fn runs(audit: &Audit) -> Vec<Option<String>> {
    let page = |risk: &Risk| {
        viewer::report_of(RunSource { text: &risk.scenario, label: &risk.file_name, seed: None }).ok()
    };
    let pages: Vec<Option<String>> =
        audit.risks[..audit.risks.len().min(RUNS_MAX)].par_iter().map(page).collect();
    let mut room = RUN_BYTES_MAX;
    let fits = |page: Option<String>| {
        room = room.checked_sub(page.as_ref()?.len())?;
        page
    };
    pages.into_iter().map(fits).collect()
}
