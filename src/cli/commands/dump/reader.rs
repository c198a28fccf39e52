//! Chooses how each part of a cluster is read. A part that cannot be read is recorded, and does not spoil the others.
//!
//! Requests on one connection are fast, but lack what docker adds to its own: the host and path of the address, and the
//! headers of its configuration. A proxy may refuse them or route them elsewhere, so docker's commands have the last word.
use std::collections::BTreeSet;
use std::time::Duration;

use dumps::engine::LocalEngine;
use dumps::errors::ErrorClass;
use dumps::history::histories;
use dumps::unread::{Part, Unread, note_unread};
use dumps::{Dump, DumpFile};
use indicatif::ProgressBar;
use scenarios::limits::{self, Budget};
use serde_json::{Value, json};

use super::api::{Api, Listing};
use super::client::{Docker, TIMEOUT};
use super::commands;
use super::failure::Failure;
use super::parts::{KINDS, Kind};
use crate::failure::CliError;
use crate::source::parse_with_engine;

/// For `docker info` if the connection was silent, so that a frozen engine is reported within half a minute.
const TIMEOUT_AFTER_SILENCE: Duration = Duration::from_secs(8);
/// After so many timeouts, nothing more is asked.
const TIMEOUTS_MAX: usize = 2;
/// The most images that registries are asked about.
const IMAGES_MAX: usize = 5;

struct Reader<'a> {
    docker: &'a Docker,
    bar: &'a ProgressBar,
    /// None if only docker's commands reach the engine.
    api: Option<Api<'a>>,
    info_timeout: Duration,
    gaps: Vec<(Part, Failure)>,
}

/// Reads the cluster of the engine that docker talks to.
pub(super) fn read(docker: &Docker, bar: &ProgressBar) -> Result<(Dump, LocalEngine), CliError> {
    let api = Api::connect(docker);
    let info_timeout = if matches!(api, Err(Unread::Timeout)) { TIMEOUT_AFTER_SILENCE } else { TIMEOUT * 2 };
    let mut reader = Reader { docker, bar, api: api.ok(), info_timeout, gaps: Vec::new() };
    let (dump, mut engine) = parse_with_engine(&reader.files()?)?;
    if !reader.has_given_up()
        && let Some(api) = &mut reader.api
    {
        engine.registry = api.ask_registries(images_without_reason(&dump));
    }
    for (part, failure) in reader.gaps {
        engine.refusals.push((part, failure.message));
    }
    Ok((dump, engine))
}

impl Reader<'_> {
    /// What the engine answers, as the files of a dump.
    fn files(&mut self) -> Result<Vec<DumpFile>, CliError> {
        let mut info = json!({ "ServerVersion": "", "Swarm": {} });
        let has_lists = match self.info() {
            Ok(answer) => {
                info = answer;
                knows_swarm(&info)?
            }
            Err(failure) if self.api.is_some() => {
                self.gaps.push((Part::Info, failure));
                true
            }
            Err(failure) if failure.reason == Unread::Timeout => {
                self.gaps.push((Part::Engine, failure));
                false
            }
            Err(failure) => return Err(failure.into()),
        };
        let mut files = Vec::new();
        let mut size = Budget::new(&limits::DUMP_FILES);
        for kind in KINDS.iter().filter(|_| has_lists) {
            for file in self.objects(kind) {
                size.spend(file.contents.len())?;
                files.push(file);
            }
        }
        note_unread(&mut info, &self.gaps.iter().map(|(part, failure)| (*part, failure.reason)).collect());
        files.insert(0, file_of("/info", &info));
        Ok(files)
    }

    /// The engine's description of itself. Closes the connection unless it leads to the same engine as docker's commands.
    fn info(&mut self) -> Result<Value, Failure> {
        let Some(api) = &mut self.api else { return commands::info(self.docker, self.info_timeout) };
        match api.info() {
            Ok(info) => self.confirm_engine(info),
            Err(failure) if failure.reason == Unread::Timeout => Err(failure),
            Err(of_request) => {
                let info = commands::info(self.docker, self.info_timeout)
                    .map_err(|of_command| more_telling(of_request, of_command))?;
                self.api = None;
                Ok(info)
            }
        }
    }

    /// Compares the answer on the connection with that of `docker info`, and returns the one that counts.
    fn confirm_engine(&mut self, info: Value) -> Result<Value, Failure> {
        if identity(&info) == ["", ""] {
            // There is nothing to compare.
            return Ok(info);
        }
        let scheme = self.docker.scheme();
        // Over ssh, both end at the same socket, and a command would cost another login.
        if scheme.as_deref() == Some("ssh") {
            return Ok(info);
        }
        match commands::info(self.docker, self.info_timeout) {
            Ok(of_command) if identity(&of_command) == identity(&info) => Ok(info),
            // The client may be too old for the engine. Only TCP has a host and a path that could mean another engine.
            Err(_) if scheme.as_deref() != Some("tcp") => Ok(info),
            of_command => {
                self.api = None;
                of_command
            }
        }
    }

    /// All objects of a kind, or as much of them as can be read.
    fn objects(&mut self, kind: &Kind) -> Vec<DumpFile> {
        if self.has_given_up() {
            self.gaps.push((kind.part, Unread::Timeout.into()));
            return Vec::new();
        }
        let Some(api) = &mut self.api else {
            return commands::objects(self.docker, kind, self.bar).unwrap_or_else(|failure| {
                self.gaps.push((kind.part, failure));
                Vec::new()
            });
        };
        self.bar.set_message(format!("reading {}", kind.part.name()));
        let Listing { objects, gap } = api.objects(kind);
        match gap {
            None => {}
            // A command would do no better.
            Some((part, failure)) if matches!(failure.reason, Unread::Timeout | Unread::TooLarge) => {
                self.gaps.push((part, failure));
            }
            Some((part, of_request)) => match commands::objects(self.docker, kind, self.bar) {
                Ok(files) => return files,
                Err(of_command) => self.gaps.push((part, more_telling(of_request, of_command))),
            },
        }
        vec![file_of(kind.path, &objects.into())]
    }

    fn has_given_up(&self) -> bool {
        self.gaps.iter().filter(|(_, failure)| failure.reason == Unread::Timeout).count() >= TIMEOUTS_MAX
    }
}

/// The failure of the command, which the user can repeat, unless docker has given no reason.
fn more_telling(of_request: Failure, of_command: Failure) -> Failure {
    if of_command.reason == Unread::Invalid { of_request } else { of_command }
}

/// The IDs of an engine and of its node. Cloned machines share the first.
fn identity(info: &Value) -> [&str; 2] {
    [&info["ID"], &info["Swarm"]["NodeID"]].map(|id| id.as_str().unwrap_or_default())
}

fn file_of(path: &str, document: &Value) -> DumpFile {
    DumpFile {
        name: format!("the engine's answer to GET {path}"),
        contents: document.to_string().into_bytes(),
    }
}

/// The images that tasks cannot pull, with an error that does not say why.
fn images_without_reason(dump: &Dump) -> BTreeSet<&str> {
    let services = histories(dump);
    let failing =
        services.iter().flat_map(|service| &service.replicas).filter(|replica| replica.keeps_failing());
    let tasks =
        failing.map(|replica| replica.witness()).filter(|task| task.class() == Some(ErrorClass::NoImage));
    let images: BTreeSet<&str> = tasks.map(|record| &*record.task.spec.container_spec.image).collect();
    images.into_iter().take(IMAGES_MAX).collect()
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
