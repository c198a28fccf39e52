//! A dump of a real cluster beside the stack file from which its services were deployed. The real engine changed nothing
//! when the file was deployed again.
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use dumps::{Dump, DumpFile, Values};
use scenarios::cluster::{Cluster, secs};
use scenarios::{Scenario, ScenarioOptions, is_stack_file, shell};
use sim_core::model::command::STACK_LABEL;
use sim_core::model::{TaskId, TaskState};
use sim_core::record::Keep;
use stacks::{Client, limits};

use super::{StackRun, StepVerdict};

/// The files of such a recording.
#[derive(Debug)]
pub(super) struct Redeployment {
    pub(super) folder: PathBuf,
    stack_file: PathBuf,
    dump: Dump,
}

impl Redeployment {
    /// The recording in a folder, if it has a stack file and a dump with services.
    pub(super) fn in_folder(folder: &Path) -> Option<Self> {
        let mut paths: Vec<PathBuf> =
            std::fs::read_dir(folder).ok()?.flatten().map(|entry| entry.path()).collect();
        paths.sort();
        let read = |path: PathBuf| {
            let file = std::fs::File::open(&path).ok().filter(|_| path.is_file())?;
            Some((limits::SCENARIO_FILE.read(file).ok()?, path))
        };
        let files: Vec<(Vec<u8>, PathBuf)> = paths.into_iter().filter_map(read).collect();
        let (_, stack_file) = files.iter().find(|(contents, _)| is_stack_file(contents))?;
        let dump = files.iter().find_map(|(contents, path)| {
            let file = DumpFile { name: path.display().to_string(), contents: contents.clone() };
            Dump::read(&[file]).ok().filter(|dump| !dump.services.is_empty())
        })?;
        Some(Redeployment { folder: folder.to_owned(), stack_file: stack_file.clone(), dump })
    }

    /// Deploys the file to the cluster of the dump.
    pub(super) fn replay(&self) -> Result<StackRun, String> {
        let stacks: BTreeSet<&String> =
            self.dump.services.iter().filter_map(|service| service.spec.labels.get(STACK_LABEL)).collect();
        let [stack] = stacks.into_iter().collect::<Vec<_>>()[..] else {
            return Err("the dump must have exactly one stack".to_owned());
        };
        let text = self.dump.to_scenario(Values::Keep).text;
        let scenario = Scenario::parse(&text, "the dump", &ScenarioOptions::default());
        let mut cluster =
            Cluster::new(scenario.map_err(|errors| errors.to_string())?.setup.into(), 0, Keep::Facts);
        cluster.run_for(secs(1));
        let before = tasks(&cluster);
        let folder = std::path::absolute(&self.folder).map_err(|error| error.to_string())?;
        let name = self.stack_file.file_name().unwrap_or_default().to_string_lossy();
        let line = format!(
            "stack deploy -d --resolve-image changed -c {} {}",
            shell::quote(&name),
            shell::quote(stack)
        );
        let command = cluster.parse_command_beside(&line, None, &Client::on_disk(&folder.to_string_lossy()));
        let deployed = cluster.run_command(None, &line, command.map_err(|failure| failure.to_string())?);
        cluster.run_for(secs(30));
        let verdict = match deployed {
            Err(failure) => StepVerdict::Differs(format!("the deployment fails: {failure}")),
            Ok(_) if tasks(&cluster) != before => {
                StepVerdict::Differs("tasks are added, stopped or replaced".to_owned())
            }
            Ok(_) => StepVerdict::Agrees,
        };
        let case = folder.file_name().unwrap_or_default().to_string_lossy().into_owned();
        Ok(StackRun {
            case,
            variant: "from a dump".to_owned(),
            steps: vec![(format!("docker {line}"), verdict)],
        })
    }
}

/// All tasks, each with the state that the managers want.
fn tasks(cluster: &Cluster) -> Vec<(TaskId, TaskState)> {
    cluster.objects().tasks().map(|(id, task)| (id, task.desired)).collect()
}
