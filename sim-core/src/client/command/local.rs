//! Runs `docker run` and the other commands that only concern the client's own engine.
use super::CommandRun;
use crate::model::DockerCommand;
use crate::model::standalone::LocalCommand;
use crate::protocol::{ContainerListing, ContainerState, HostRequest, LocalAnswer};

pub(super) const PRUNE_WARNING: &str =
    "WARNING! This will remove all stopped containers.\nAre you sure you want to continue? [y/N] y\n";

impl CommandRun {
    /// Removes the containers that have no process.
    pub(super) fn prune(&mut self, containers: &[ContainerListing]) {
        let stopped = containers
            .iter()
            .filter(|container| container.state != ContainerState::Running && !container.is_restarting());
        let seed = self.seed;
        self.waiting.extend(stopped.map(|container| {
            HostRequest::RemoveContainer(container.task.id.container_id(seed), false).into()
        }));
        self.stdout.extend((!self.waiting.is_empty()).then_some("Deleted Containers:\n"));
    }

    pub(super) fn local_answered(&mut self, answer: LocalAnswer) {
        let LocalAnswer { stdout, stderr, errors, exit, created, remarks } = answer;
        self.stdout += &stdout;
        self.local.stderr += &stderr;
        self.errors.extend(errors);
        (self.local.exit, self.local.created) = (exit, created);
        self.remark_on_output(remarks);
    }

    /// Prints the last lines of a command.
    pub(super) fn end_local(&mut self) {
        if let Some(DockerCommand::Local(command)) = self.docker()
            && matches!(**command, LocalCommand::Prune { .. })
            && self.errors.is_empty()
        {
            let has_list = !self.stdout.is_empty() && self.stdout != PRUNE_WARNING;
            self.stdout +=
                if has_list { "\nTotal reclaimed space: 0B\n" } else { "Total reclaimed space: 0B\n" };
        }
    }
}
