//! Runs the commands of `docker volume`.
use super::CommandRun;
use crate::client::EngineError;
use crate::client::volume::{filtered, volume_json, volume_table};
use crate::model::command::VolumeCommand;
use crate::model::json::Json;
use crate::model::{DockerCommand, Volume};
use crate::volumes::VolumeError;

impl CommandRun {
    /// Prints the volumes that a prune has removed. No bytes are simulated.
    pub(super) fn volumes_pruned(&mut self, names: Vec<String>) {
        if !names.is_empty() {
            self.stdout += &format!("Deleted Volumes:\n{}\n\n", names.join("\n"));
        }
        self.stdout += "Total reclaimed space: 0B\n";
        self.volumes = names;
    }

    /// Prints the volumes of the host.
    pub(super) fn volumes_answered(&mut self, volumes: &[Volume]) {
        let command = self.command.clone();
        let Some(DockerCommand::Volume(command)) = command.as_deref() else {
            unreachable!("only `docker volume` asks for volumes")
        };
        match command {
            VolumeCommand::List(listing) => match filtered(volumes, listing) {
                Ok(volumes) => self.print_list(volume_table(volumes, listing)),
                Err(error) => self.errors.push(error.details()),
            },
            VolumeCommand::Inspect { volumes: names, format } => {
                let mut found = Vec::new();
                for name in names {
                    match volumes.iter().find(|volume| volume.spec.name == *name) {
                        Some(volume) => found.push(Ok(volume_json(volume))),
                        None => self.errors.push(EngineError::from(&VolumeError::missing(name)).details()),
                    }
                }
                self.print_json(found, format, Json::clone);
            }
            VolumeCommand::Create(_) | VolumeCommand::Remove { .. } | VolumeCommand::Prune { .. } => {
                unreachable!("{command:?} lists nothing")
            }
        }
    }
}
