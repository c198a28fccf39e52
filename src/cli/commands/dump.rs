//! `swarm-sim dump`: reads a real cluster through the user's docker client.
mod api;
mod client;
mod commands;
mod connection;

use std::path::Path;

use plans::dump::{Digests, KEY_VARIABLE};
use plans::internal::{Checkup, conceal_with_engine};
use scenarios::dump::Dump;
use scenarios::dump::internal::{ErrorClass, LocalEngine, Part, histories};
use scenarios::limits;
use serde_json::Value;
use sim_core::kernel::SortedSet;

use self::api::Api;
use self::client::Docker;
use crate::arguments::{DumpArguments, EngineArguments};
use crate::failure::CliError;
use crate::files::{NewFile, STANDARD};
use crate::source::parse_with_engine;
use crate::{ExitStatus, output, progress};

/// The most images that registries are asked about.
const IMAGES_MAX: usize = 5;

pub(crate) fn run(arguments: &DumpArguments) -> Result<ExitStatus, CliError> {
    let digests = digests()?;
    let mut file = NewFile::create_private(arguments.output.as_deref().unwrap_or(Path::new(STANDARD)))?;
    let (dump, engine) = ask(&arguments.engine)?;
    if let Some((part, reason)) = engine.unread.iter().find(|(part, _)| part.is_essential()) {
        let problem = if *part == Part::Engine {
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
        output::print_remark(Checkup::of_dump(&dump, &engine, &|| ()).to_text(true).to_string().trim_end());
    }
    dump.remarks.iter().for_each(|remark| output::print_remark(remark));
    let text = progress::during("computing digests", || conceal_with_engine(dump, &engine, &digests));
    limits::DUMP_FILES.check(text.len() as u64)?;
    file.write(&text);
    file.finish()?;
    Ok(ExitStatus::Passed)
}

/// Reads a cluster, with all its values.
pub(super) fn ask(arguments: &EngineArguments) -> Result<(Dump, LocalEngine), CliError> {
    let bar = progress::spinner("asking docker");
    let docker = Docker::new(arguments);
    let read = || {
        let Some(mut api) = Api::connect(&docker) else {
            return parse_with_engine(&commands::read(&docker, &bar)?);
        };
        let (dump, mut engine) = parse_with_engine(&api.read(&bar)?)?;
        engine.registry = api.ask_registries(images_without_reason(&dump));
        Ok((dump, engine))
    };
    let cluster = read();
    bar.finish_and_clear();
    cluster
}

/// The images that tasks cannot pull, with an error that does not say why.
fn images_without_reason(dump: &Dump) -> SortedSet<&str> {
    let services = histories(dump);
    let failing =
        services.iter().flat_map(|service| &service.replicas).filter(|replica| replica.keeps_failing());
    let tasks =
        failing.map(|replica| replica.witness()).filter(|task| task.class() == Some(ErrorClass::NoImage));
    let images: SortedSet<&str> = tasks.map(|record| &*record.task.spec.container_spec.image).collect();
    images.into_iter().take(IMAGES_MAX).collect()
}

pub(super) fn digests() -> Result<Digests, CliError> {
    let key = std::env::var_os(KEY_VARIABLE).map(|key| key.into_string().ok().filter(|key| !key.is_empty()));
    if key == Some(None) {
        let help = "set it to a long random text, or unset it for a dump without a key";
        return Err(CliError::refused(format!("{KEY_VARIABLE} is empty or not Unicode"), help));
    }
    Digests::with_new_salt(key.flatten().as_deref()).ok_or_else(|| {
        CliError::refused("the system has no random numbers for a salt", "make the dump on another machine")
    })
}

/// True if the output of `docker info` is that of a manager with a leader.
fn knows_swarm(info: &Value) -> Result<bool, CliError> {
    const CHOOSE: &str = "choose a manager with --context NAME or -H ssh://USER@HOST";
    let host = info["Name"].as_str().unwrap_or("docker's host");
    let swarm = &info["Swarm"];
    match swarm["LocalNodeState"].as_str() {
        Some("inactive" | "") | None => Err(CliError::refused(format!("{host} is not in a swarm"), CHOOSE)),
        Some(_) => Ok(swarm["ControlAvailable"] == true && swarm["Error"].as_str().is_none_or(str::is_empty)),
    }
}
