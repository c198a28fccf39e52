//! `swarm-sim dump`: reads a real cluster through the user's docker client.
mod client;

use std::collections::BTreeSet;
use std::path::Path;

use indicatif::ProgressBar;
use plans::dump::{Digests, KEY_VARIABLE};
use plans::internal::{Checkup, conceal_with_engine};
use scenarios::dump::internal::LocalEngine;
use scenarios::dump::{Dump, DumpFile};
use scenarios::limits::{self, Budget};
use serde_json::Value;

use self::client::{Answer, Docker, Read};
use crate::arguments::{DumpArguments, EngineArguments};
use crate::failure::CliError;
use crate::files::{NewFile, STANDARD};
use crate::{ExitStatus, output, progress};

/// The most IDs in one command. They fit into the 32 767 characters that Windows allows.
const BATCH: usize = 250;

/// A kind of object: its name, and the commands that list and describe it.
type Kind = (&'static str, Read, Read);

/// Objects come before those that they refer to, which cannot be removed while they are in use.
const KINDS: [Kind; 6] = [
    ("services", Read::ListServices, Read::Services),
    ("tasks", Read::ListTasks, Read::Tasks),
    ("nodes", Read::ListNodes, Read::Nodes),
    ("networks", Read::ListNetworks, Read::Networks),
    ("configs", Read::ListConfigs, Read::Configs),
    ("secrets", Read::ListSecrets, Read::Secrets),
];

pub(crate) fn run(arguments: &DumpArguments) -> Result<ExitStatus, CliError> {
    let digests = digests()?;
    let mut file = NewFile::create_private(arguments.output.as_deref().unwrap_or(Path::new(STANDARD)))?;
    let (dump, engine) = ask(&arguments.engine)?;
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
    let files = Reading::all(&Docker::new(arguments), &bar);
    bar.finish_and_clear();
    crate::source::parse_with_engine(&files?)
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

/// The state of reading a cluster.
struct Reading<'a> {
    docker: &'a Docker,
    bar: &'a ProgressBar,
    /// What docker has printed.
    files: Vec<DumpFile>,
    size: Budget,
}

impl Reading<'_> {
    fn all(docker: &Docker, bar: &ProgressBar) -> Result<Vec<DumpFile>, CliError> {
        let mut reading = Reading { docker, bar, files: Vec::new(), size: Budget::new(&limits::DUMP_FILES) };
        let info = docker.run(Read::Info, &[])?;
        let knows_swarm = knows_swarm(&info)?;
        reading.keep(info)?;
        if !knows_swarm {
            return Ok(reading.files);
        }
        for kind in KINDS {
            reading.objects(kind)?;
        }
        Ok(reading.files)
    }

    fn keep(&mut self, answer: Answer) -> Result<(), CliError> {
        self.size.spend(answer.stdout.len())?;
        self.files
            .push(DumpFile { name: format!("the output of `{}`", answer.read), contents: answer.stdout });
        Ok(())
    }

    /// Reads all objects of a kind. One that docker does not describe must be gone from its list.
    fn objects(&mut self, (name, list, inspect): Kind) -> Result<(), CliError> {
        self.bar.set_message(format!("listing {name}"));
        let ids = self.list(list)?;
        let mut missing: Vec<(&String, CliError)> = Vec::new();
        for (index, batch) in ids.chunks(BATCH).enumerate() {
            self.bar.set_message(format!("reading {name}: {} of {}", index * BATCH, ids.len()));
            let answer = self.docker.run(inspect, batch)?;
            let described = described_ids(&answer);
            let is_described =
                |id: &String| described.range(id.clone()..).next().is_some_and(|full| full.starts_with(id));
            missing.extend(batch.iter().filter(|id| !is_described(id)).map(|id| (id, answer.failure())));
            if described.is_empty() {
                // The connection may be lost, and then the other batches need not be tried.
                self.check_gone(list, std::mem::take(&mut missing))?;
            } else {
                self.keep(answer)?;
            }
        }
        self.check_gone(list, missing)
    }

    fn check_gone(&self, list: Read, missing: Vec<(&String, CliError)>) -> Result<(), CliError> {
        if missing.is_empty() {
            return Ok(());
        }
        let listed = self.list(list)?;
        let still_listed = missing.into_iter().find(|(id, _)| listed.binary_search(id).is_ok());
        still_listed.map_or(Ok(()), |(_, failure)| Err(failure))
    }

    /// The sorted IDs of all objects of a kind.
    fn list(&self, list: Read) -> Result<Vec<String>, CliError> {
        let mut ids = Vec::new();
        if list == Read::ListTasks {
            for services in self.list(Read::ListServices)?.chunks(BATCH) {
                ids.extend(self.tasks_of(services.to_vec())?);
            }
        } else {
            ids = self.docker.run(list, &[])?.ids()?;
        }
        ids.sort_unstable();
        ids.dedup();
        Ok(ids)
    }

    /// The IDs of the tasks of those services that still exist.
    fn tasks_of(&self, mut services: Vec<String>) -> Result<Vec<String>, CliError> {
        while !services.is_empty() {
            let answer = self.docker.run(Read::ListTasks, &services)?;
            if answer.has_succeeded {
                return answer.ids();
            }
            let listed = self.list(Read::ListServices)?;
            let asked = services.len();
            services.retain(|id| listed.binary_search(id).is_ok());
            if services.len() == asked {
                return Err(answer.failure());
            }
        }
        Ok(Vec::new())
    }
}

/// The IDs in the output of an `inspect`, which has the objects that were found even if others were not.
fn described_ids(answer: &Answer) -> BTreeSet<String> {
    let objects: Vec<Value> = serde_json::from_slice(&answer.stdout).unwrap_or_default();
    let id = |object: &Value| Some(object["ID"].as_str().or(object["Id"].as_str())?.to_owned());
    objects.iter().filter_map(id).collect()
}

/// True if the output of `docker info` is that of a manager with a leader.
fn knows_swarm(answer: &Answer) -> Result<bool, CliError> {
    const CHOOSE: &str = "choose a manager with --context NAME or -H ssh://USER@HOST";
    let info: Value = serde_json::from_slice(&answer.stdout).unwrap_or_default();
    // Some clients report a failed connection only here.
    if let Some(error) = info["ServerErrors"][0].as_str() {
        return Err(answer.failure_with(error));
    }
    if !answer.has_succeeded || !info.is_object() {
        return Err(answer.failure());
    }
    let host = info["Name"].as_str().unwrap_or("docker's host");
    let swarm = &info["Swarm"];
    match swarm["LocalNodeState"].as_str() {
        Some("inactive" | "") | None => Err(CliError::refused(format!("{host} is not in a swarm"), CHOOSE)),
        Some(_) => Ok(swarm["ControlAvailable"] == true && swarm["Error"].as_str().is_none_or(str::is_empty)),
    }
}
