//! Commands about single containers: `exec`, `inspect` and `run`.
//!
//! The simulator has no files. It knows which copy of data a container sees at a path, so the replay keeps the names of
//! the files that were put into each copy.
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;

use scenarios::cluster::TaskState;
use sim_core::model::spec::ContainerOptions;
use sim_core::model::{DataCopy, Storage, Task};

use super::StepVerdict;
use super::objects::tasks_of;
use super::outputs::Subnets;
use super::recording::CommandResult;
use super::replay::{HOST, Replay};

/// The length of the id of a container.
const CONTAINER_ID_LENGTH: usize = 64;

/// The names of the files in each folder.
#[derive(Debug, Default)]
pub(super) struct VolumeFiles(BTreeMap<Folder, BTreeSet<String>>);

/// A folder, wherever containers mount it.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Folder {
    OfHost(String),
    Copy(DataCopy),
    /// In a container without mounts, by the id of the container and its path there.
    OfContainer(String, String),
}

impl Replay<'_> {
    /// The verdict on a command that the simulated client does not have. None if it is another one.
    pub(super) fn container_command(
        &mut self,
        words: &[&str],
        recorded: &CommandResult,
    ) -> Option<StepVerdict> {
        let simulated = match words {
            ["exec", "<container", "of", "task", task, command @ ..] => {
                self.exec(task.trim_end_matches('>'), command)
            }
            ["exec", container, command @ ..] => self.exec(container, command),
            ["inspect", "-f" | "--format", template @ .., container] => {
                self.inspect(&template.join(" "), container)
            }
            ["run", arguments @ ..] => return Some(self.run_container(arguments)),
            _ => return None,
        };
        Some(match simulated {
            Ok(Some(simulated)) => Subnets::default().compare(recorded, &simulated, false).into(),
            Ok(None) => {
                StepVerdict::NotCompared("the simulator does not know this about a container".to_owned())
            }
            Err(problem) => StepVerdict::Differs(problem),
        })
    }

    /// A line such as `kill ID` with the id of the simulated container.
    pub(super) fn with_simulated_containers(&mut self, line: &str) -> String {
        let seed = self.cluster.simulation().view().seed();
        let word = |word: &str| {
            let is_id = word.len() == CONTAINER_ID_LENGTH && !line.starts_with("volume ");
            let task = is_id.then(|| self.task_for(word).ok()).flatten();
            task.map_or_else(|| word.to_owned(), |task| task.id.container_id(seed))
        };
        line.split(' ').map(word).collect::<Vec<_>>().join(" ")
    }

    /// The simulated task for the recorded id of a task or container. One that occurs for the first time is a running task of
    /// the service that no other id of its kind stands for.
    pub(super) fn task_for(&mut self, id: &str) -> Result<Arc<Task>, String> {
        let mut tasks = tasks_of(&self.cluster, &self.service);
        if let Some(known) = self.tasks.get(id) {
            let task = self.cluster.store().and_then(|store| store.task(*known).cloned());
            return task.ok_or_else(|| format!("the simulated task for {id} is gone"));
        }
        let is_taken =
            |task: &Task| self.tasks.iter().any(|(other, of)| *of == task.id && other.len() == id.len());
        let task = tasks.rfind(|task| task.status.state == TaskState::Running && !is_taken(task));
        let task =
            task.ok_or_else(|| format!("{id} is a new task, but no new task of {} runs", self.service))?;
        self.tasks.insert(id.to_owned(), task.id);
        Ok(task)
    }

    /// `ls FOLDER` or `touch FILE...` in a container. None for other commands.
    fn exec(&mut self, id: &str, command: &[&str]) -> Result<Option<CommandResult>, String> {
        let task = self.task_for(id)?;
        if !self.cluster.simulation().view().runs_task(HOST, task.id) {
            return Err(format!("the simulated container for {id} has ended"));
        }
        let mut result = CommandResult::default();
        match command {
            ["ls", folder] if folder.starts_with('/') => {
                let files = self.volume_files.0.get(&self.folder(&task, folder)).into_iter().flatten();
                result.output = files.map(|name| format!("{name}\n")).collect();
            }
            ["touch", files @ ..] if files.iter().all(|file| file.starts_with('/')) => {
                for file in files {
                    let (folder, name) = file.rsplit_once('/').expect("the path is absolute");
                    if is_read_only(&task, file) {
                        result.exit = 1;
                        result.output.push_str(&format!("touch: {file}: Read-only file system\n"));
                    } else {
                        let folder = self.folder(&task, folder);
                        self.volume_files.0.entry(folder).or_default().insert(name.to_owned());
                    }
                }
            }
            _ => return Ok(None),
        }
        Ok(Some(result))
    }

    fn folder(&self, task: &Task, path: &str) -> Folder {
        let view = self.cluster.simulation().view();
        match view.volumes().copy_at(task.id, path) {
            Some(copy) if copy.storage == Storage::HostPath => Folder::OfHost(copy.source.to_string()),
            Some(copy) => Folder::Copy(copy),
            None => {
                Folder::OfContainer(task.id.container_id(view.seed()), path.trim_end_matches('/').to_owned())
            }
        }
    }

    /// A template about the state of a container. None if it asks for anything else.
    fn inspect(&mut self, template: &str, id: &str) -> Result<Option<CommandResult>, String> {
        let task = self.task_for(id)?;
        let simulation = self.cluster.simulation();
        let id = task.id.container_id(simulation.view().seed());
        let container = simulation.engine(HOST).and_then(|engine| engine.container(&id));
        let container = container.map_err(|refusal| format!("simulated: {}", refusal.message))?;
        let fields = [
            ("OOMKilled", container.oom_killed.to_string()),
            ("ExitCode", container.exited.map_or(0, |(_, code)| code).to_string()),
            ("Running", (container.started_at.is_some() && container.exited.is_none()).to_string()),
            ("Health.Status", container.health.unwrap_or_default().to_owned()),
        ];
        let fill = |text: String, (field, value): &(&str, String)| {
            text.replace(&format!("{{{{.State.{field}}}}}"), value)
        };
        let output = fields.iter().fold(template.trim_matches(['"', '\'']).to_owned(), fill);
        Ok((!output.contains("{{")).then_some(CommandResult { exit: 0, output }))
    }

    /// A container outside the swarm that puts files into folders of the host: `run -v /srv:/a IMAGE touch /a/file`.
    fn run_container(&mut self, arguments: &[&str]) -> StepVerdict {
        const REASON: &str = "the replay does not start containers outside the swarm";
        let mounts = arguments.windows(2).filter(|pair| matches!(pair[0], "-v" | "--volume"));
        let mounts: Vec<(&str, &str)> = mounts.filter_map(|pair| pair[1].split_once(':')).collect();
        let mut files = arguments.iter().skip_while(|word| **word != "touch").skip(1).peekable();
        if files.peek().is_none() {
            return self.not_simulated(REASON.to_owned(), !arguments.contains(&"--rm"));
        }
        for file in files {
            let (folder, name) = file.rsplit_once('/').unwrap_or_default();
            let Some((source, _)) =
                mounts.iter().find(|(source, target)| source.starts_with('/') && *target == folder)
            else {
                return self.not_simulated(REASON.to_owned(), true);
            };
            self.volume_files
                .0
                .entry(Folder::OfHost((*source).to_owned()))
                .or_default()
                .insert(name.to_owned());
        }
        StepVerdict::NotCompared(format!("{REASON}; later steps see its files"))
    }
}

/// True if the innermost mount around a path is read-only, or else the container.
fn is_read_only(task: &Task, path: &str) -> bool {
    let container = &task.spec.container;
    let around = container.mounts.iter().filter(|mount| Path::new(path).starts_with(&mount.target));
    let innermost = around.max_by_key(|mount| mount.target.len());
    innermost.map_or_else(|| ContainerOptions::of(container).read_only, |mount| mount.read_only)
}
