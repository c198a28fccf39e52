//! `swarm-sim doctor`: what is wrong with a cluster now, and what repairs it.
use dumps::engine::LocalEngine;
use dumps::pasted::Pasted;
use dumps::syntax::separate_json;
use dumps::{Dump, DumpFile};
use plans::doctor::Checkup;

use super::{dump, import, open};
use crate::arguments::{DoctorArguments, DoctorFormat};
use crate::failure::{CliError, catch_bug};
use crate::source::{Input, StackOptions, parse_with_engine};
use crate::{ExitStatus, output, parallel, progress};

pub(crate) fn run(arguments: &DoctorArguments) -> Result<ExitStatus, CliError> {
    let mut files =
        if arguments.files.is_empty() { Vec::new() } else { import::read_files(&arguments.files)? };
    let (checkup, dump) = match &files[..] {
        [file] if !is_json(&file.contents) => (Checkup::of_text(&pasted(file)?), None),
        [] => of_dump(dump::ask(&arguments.engine)?)?,
        _ => {
            super::audit::check_one_snapshot(&files)?;
            match parse_with_engine(&files) {
                Ok(parsed) => of_dump(parsed)?,
                Err(error) => match Pasted::read_files(&files) {
                    Some(pasted) => (Checkup::of_text(&pasted), None),
                    None => of_transcripts(&mut files)?.ok_or(error)?,
                },
            }
        }
    };
    match arguments.format {
        DoctorFormat::Text if files.is_empty() && output::screen().is_some() => {
            output::print(&checkup.with_whole_errors().to_text(arguments.details))?
        }
        DoctorFormat::Text => output::print(&checkup.to_text(arguments.details))?,
        DoctorFormat::Markdown => output::print_plain(&checkup.to_markdown())?,
        DoctorFormat::Json => output::print_plain(&format!("{:#}\n", checkup.to_json()))?,
    }
    if arguments.open {
        let dump = dump.ok_or_else(|| {
            CliError::refused(
                "there is no cluster to show",
                "--open needs a manager with a leader, or its dump",
            )
        })?;
        let contents = match files
            .pop()
            .filter(|file| files.is_empty() && from_stack::dump::is_concealed(&file.contents))
        {
            Some(file) => file.contents,
            // Nothing is compared with these digests, so nobody needs their key.
            None => from_stack::dump::conceal(dump, &dump::digests(&crate::random::token()?)?).into_bytes(),
        };
        let input = Input::of_dump(DumpFile { name: "cluster.yaml".to_owned(), contents }, None)?;
        open::show(
            input.to_scenario(&StackOptions::default())?,
            checkup.to_text(arguments.details).to_string(),
        )?;
    }
    Ok(if checkup.has_problem() { ExitStatus::Failed } else { ExitStatus::Passed })
}

/// The checkup of a cluster, and its dump if there is a cluster to show.
fn of_dump((dump, engine): (Dump, LocalEngine)) -> Result<(Checkup, Option<Dump>), CliError> {
    let mut checkup = examine(&dump, &engine)?;
    checkup.require_whole_cluster(&dump, &engine);
    Ok((checkup, Some(dump).filter(|dump| !dump.nodes.is_empty())))
}

/// Examines the output of `inspect` between prompts and other lines, and removes those lines from the files. None if the JSON
/// is damaged.
fn of_transcripts(files: &mut [DumpFile]) -> Result<Option<(Checkup, Option<Dump>)>, CliError> {
    let mut other_lines = String::new();
    for file in files.iter_mut() {
        let Some((json, lines)) = separate_json(file) else { return Ok(None) };
        *file = json;
        other_lines += &lines;
    }
    let Ok(parsed) = parse_with_engine(files) else { return Ok(None) };
    super::audit::check_one_snapshot(files)?;
    let (mut checkup, dump) = of_dump(parsed)?;
    checkup.add_text(&other_lines);
    Ok(Some((checkup, dump)))
}

pub(super) fn examine(dump: &Dump, engine: &LocalEngine) -> Result<Checkup, CliError> {
    let bar = progress::growing_bar("diagnoses");
    let work = || progress::metered(&bar, |meter| Checkup::of_dump(dump, engine, meter));
    parallel::run(None, &bar, || catch_bug("the dump", work))
}

/// True if a line begins an object, as in a dump after a login banner. A prompt may begin with a bracket too.
fn is_json(contents: &[u8]) -> bool {
    contents.split(|byte| *byte == b'\n').any(|line| {
        let start: Vec<u8> = line.iter().copied().filter(u8::is_ascii_graphic).take(2).collect();
        matches!(&start[..], b"[" | b"[{" | b"{" | b"{\"")
    })
}

fn pasted(file: &DumpFile) -> Result<Pasted, CliError> {
    let is_ours = scenarios::keys(&file.contents)
        .is_some_and(|keys| keys.iter().any(|key| key == "cluster" || key == "services"));
    if is_ours {
        let problem =
            format!("{} is a scenario or a stack file, which does not show what is wrong now", file.name);
        return Err(CliError::refused(
            problem,
            "`swarm-sim why` explains a scenario, and `swarm-sim audit` examines a stack file",
        ));
    }
    Pasted::read(&file.contents).ok_or_else(|| {
        let help = "give a dump, or the output of `docker service ps --no-trunc SERVICE`, `docker service ls`, `docker node ls` or `docker info`";
        CliError::refused(format!("{} has no table or error of docker that is known", file.name), help)
    })
}
