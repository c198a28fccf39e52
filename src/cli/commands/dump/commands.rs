//! Reads a cluster with one docker command after the other. That is slow, but works wherever docker does.
use std::collections::BTreeSet;
use std::time::Duration;

use dumps::DumpFile;
use indicatif::ProgressBar;
use scenarios::limits::{self, Budget};
use serde_json::Value;

use super::client::{Answer, Docker, Read};
use super::failure::Failure;
use super::parts::{Kind, id_of, is_info};

/// The most IDs in one command. They fit into the 32 767 characters that Windows allows.
const BATCH: usize = 250;

/// The state of reading the objects of one kind.
struct Reading<'a> {
    docker: &'a Docker,
    bar: &'a ProgressBar,
    /// What docker has printed.
    files: Vec<DumpFile>,
    size: Budget,
}

/// The output of `docker info`.
pub(super) fn info(docker: &Docker, timeout: Duration) -> Result<Value, Failure> {
    let answer = docker.run_within(timeout, Read::Info, &[])?;
    let info: Value = serde_json::from_slice(&answer.stdout).unwrap_or_default();
    // Some clients report a failed connection only here.
    if let Some(error) = info["ServerErrors"][0].as_str() {
        return Err(answer.failure_with(error));
    }
    if answer.has_succeeded && is_info(&info) { Ok(info) } else { Err(answer.failure()) }
}

/// What docker prints about all objects of a kind, as files of a dump.
pub(super) fn objects(docker: &Docker, kind: &Kind, bar: &ProgressBar) -> Result<Vec<DumpFile>, Failure> {
    let mut reading = Reading { docker, bar, files: Vec::new(), size: Budget::new(&limits::DUMP_FILES) };
    reading.objects(kind)?;
    Ok(reading.files)
}

impl Reading<'_> {
    fn keep(&mut self, answer: Answer) -> Result<(), Failure> {
        self.size.spend(answer.stdout.len())?;
        self.files
            .push(DumpFile { name: format!("the output of `{}`", answer.read), contents: answer.stdout });
        Ok(())
    }

    /// Reads all objects of a kind. One that docker does not describe must be gone from its list.
    fn objects(&mut self, &Kind { part, list, inspect, .. }: &Kind) -> Result<(), Failure> {
        let name = part.name();
        self.bar.set_message(format!("listing {name}"));
        let ids = self.list(list)?;
        let mut missing: Vec<(&String, Failure)> = Vec::new();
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

    fn check_gone(&self, list: Read, missing: Vec<(&String, Failure)>) -> Result<(), Failure> {
        if missing.is_empty() {
            return Ok(());
        }
        let listed = self.list(list)?;
        let still_listed = missing.into_iter().find(|(id, _)| listed.binary_search(id).is_ok());
        still_listed.map_or(Ok(()), |(_, failure)| Err(failure))
    }

    /// The sorted IDs of all objects of a kind.
    fn list(&self, list: Read) -> Result<Vec<String>, Failure> {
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
    fn tasks_of(&self, mut services: Vec<String>) -> Result<Vec<String>, Failure> {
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
    objects.iter().filter_map(id_of).map(str::to_owned).collect()
}
