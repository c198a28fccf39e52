//! How long the shell waits after a docker command: for the services of its client, and as the reader of a page.
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::command::{NetworkCommand, StackCommand};
use sim_core::model::{CommandId, DockerCommand, ServiceId, Task, TaskState, UpdateState};
use sim_core::progress::{ProgressEnd, ServiceProgress};

use super::super::job::{INTERRUPTED, Job, Stop};
use super::super::shell::TYPING;
use crate::cluster::Cluster;

/// How long the shell lets a client wait for a service that makes no progress, before it presses Ctrl-C.
const WAIT_TIMEOUT: SimDuration = SimDuration::from_secs(60);
/// The pause of a page after `network rm`. Containers that are stopping keep the subnet in use, which a reader would not notice.
const PAUSE_AFTER_NETWORK_RM: SimDuration = SimDuration::from_secs(15);
/// The pause of a page after a change of a node. A new manager is unreachable for a moment.
const PAUSE_AFTER_NODE_CHANGE: SimDuration = SimDuration::from_secs(3);
/// The longest wait for a rolling update that goes on.
const UPDATE_MAX: SimDuration = SimDuration::from_secs(3_600);

impl Job<'_> {
    /// Lets a command of a tutorial take effect, as it would while a person reads on.
    pub(super) fn pause_as_reader(&mut self, id: CommandId, command: &DockerCommand) -> Result<(), Stop> {
        if matches!(command, DockerCommand::Stack(StackCommand::Deploy(_))) {
            self.wait_for_tasks()
        } else if matches!(command, DockerCommand::Network(NetworkCommand::Remove { .. })) {
            self.pass(PAUSE_AFTER_NETWORK_RM)
        } else if matches!(command, DockerCommand::Node(_))
            && !self.cluster().command_details(id).changes.is_empty()
        {
            self.pass(PAUSE_AFTER_NODE_CHANGE)
        } else {
            Ok(())
        }
    }

    /// Lets time pass until the client no longer waits for a service, or that has made no progress for [`WAIT_TIMEOUT`].
    pub(super) fn wait_for_services(&mut self, command: CommandId) -> Result<(), Stop> {
        let mut last_progress = None;
        let mut changed_at = self.now();
        self.wait_for(UPDATE_MAX, |cluster| {
            let waits = cluster.waits_of(command);
            let Some(ServiceProgress { service, .. }) = waits.last().filter(|wait| wait.end.is_none()) else {
                return Some(());
            };
            let (progress, pause) = progress(cluster, *service);
            if last_progress.replace((*service, progress)) != Some((*service, progress)) {
                changed_at = cluster.now();
            }
            (cluster.now() >= changed_at + WAIT_TIMEOUT + pause).then_some(())
        })?;
        Ok(())
    }

    /// Waits as the reader of a tutorial does, until no task is about to start or to be replaced.
    fn wait_for_tasks(&mut self) -> Result<(), Stop> {
        self.pass(TYPING)?;
        let is_starting =
            |task: &Task| task.desired_state <= TaskState::Running && task.status.state != TaskState::Running;
        self.wait_for(WAIT_TIMEOUT, |cluster| {
            cluster.store().is_none_or(|store| !store.tasks().any(|task| is_starting(task))).then_some(())
        })?;
        self.note("shell-page-waited", &[]);
        Ok(())
    }

    /// Reports how a client's wait for a service has ended, and returns the exit code.
    pub(super) fn end_of_wait(&mut self, wait: &ServiceProgress, sent: SimTime) -> u8 {
        match wait.end.as_ref().map(|(_, end)| end) {
            Some(ProgressEnd::Converged | ProgressEnd::JobComplete | ProgressEnd::UpdateOver) => 0,
            Some(ProgressEnd::Failed(problem)) => self.fail(problem),
            Some(ProgressEnd::Lost) => 1,
            None => {
                let service =
                    self.cluster().objects().service(wait.service).map(|service| service.name.clone());
                let seconds = self.now().since(sent).as_secs().to_string();
                self.note(
                    "shell-still-waiting",
                    &[("service", &service.unwrap_or_default()), ("seconds", &seconds)],
                );
                INTERRUPTED
            }
        }
    }
}

/// A number that changes as a service's rolling update goes on, and how long the update may pause by its settings.
fn progress(cluster: &Cluster, id: ServiceId) -> (Option<u32>, SimDuration) {
    let of_update = || {
        let store = cluster.store()?;
        let service = store.service(id)?;
        let config = match service.update_status.as_ref()?.state {
            UpdateState::Updating => &service.spec.update,
            UpdateState::RollbackStarted => &service.spec.rollback,
            UpdateState::Paused
            | UpdateState::Completed
            | UpdateState::RollbackPaused
            | UpdateState::RollbackCompleted => return None,
        };
        let pause = config
            .as_ref()
            .map_or(SimDuration::ZERO, |config| config.delay + config.monitor.unwrap_or_default());
        Some((store.tasks_of_service(id).map(|task| task.id.0).max(), pause))
    };
    of_update().unwrap_or((None, SimDuration::ZERO))
}
