//! `swarm-sim dump`: reads a real cluster through the user's docker client.
mod api;
mod client;
mod commands;
mod connection;
mod failure;
pub(super) mod key;
mod parts;
mod reader;

use std::path::Path;

use dumps::Dump;
use dumps::engine::LocalEngine;
use dumps::unread::Part;
use from_stack::dump::{Digests, conceal_with_engine, is_concealed};
use plans::doctor::Checkup;
use scenarios::budget::Meter;
use scenarios::limits;

use self::client::Docker;
use crate::arguments::{DumpArguments, EngineArguments};
use crate::failure::CliError;
use crate::files::{self, Output, STANDARD};
use crate::{ExitStatus, output, progress};

pub(crate) fn run(arguments: &DumpArguments) -> Result<ExitStatus, CliError> {
    let path = arguments.output.as_deref().unwrap_or(Path::new(STANDARD));
    let file = Output::dump(path).recognized(is_concealed(files::head(path).as_bytes()));
    files::check_output_file(&file, "")?;
    let digests = digests(&key::for_new_dump()?)?;
    let (dump, engine) = ask(&arguments.engine)?;
    if let Some((part, reason)) = engine.gaps().find(|(part, _)| part.is_essential()) {
        let problem = if part == Part::Engine {
            "the engine does not answer".to_owned()
        } else {
            format!("the {} could not be read: {reason}", part.name())
        };
        return Err(CliError::refused(
            problem,
            "`swarm-sim doctor` diagnoses what can be read; or choose another manager with --context or -H",
        ));
    }
    if dump.nodes.is_empty() {
        output::print_remark(
            "docker shows neither nodes nor services here, so only `swarm-sim doctor` reads this dump:",
        );
        output::print_remark(
            Checkup::of_dump(&dump, &engine, Meter::SILENT).to_text(true).to_string().trim_end(),
        );
    }
    dump.remarks.iter().for_each(|remark| output::print_remark(remark));
    let text = progress::during("computing digests", || conceal_with_engine(dump, &engine, &digests));
    limits::DUMP_FILES.check(text.len() as u64)?;
    files::write(file, &text)?;
    Ok(ExitStatus::Passed)
}

/// Reads a cluster, with all its values.
pub(super) fn ask(arguments: &EngineArguments) -> Result<(Dump, LocalEngine), CliError> {
    let bar = progress::spinner("asking docker");
    let cluster = reader::read(&Docker::new(arguments), &bar);
    bar.finish_and_clear();
    cluster
}

pub(super) fn digests(key: &str) -> Result<Digests, CliError> {
    Digests::with_new_salt(Some(key)).ok_or_else(|| {
        CliError::refused("the system has no random numbers for a salt", "make the dump on another machine")
    })
}
